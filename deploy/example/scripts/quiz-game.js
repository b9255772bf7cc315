// The quiz as an ordinary boardgame.io game. It also runs on boardgame.io's own server.
import { ActivePlayers, INVALID_MOVE, PlayerView } from "boardgame.io/core";

const GUESSES = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10];

/** @type {import("boardgame.io").Game<{ left: number, points: number[], answer: number, secret: number[] }>} */
export const Quiz = {
  name: "quiz", minPlayers: 2, maxPlayers: 12,
  setup: ({ ctx }, data) => ({ left: data?.questions ?? 3, points: Array(ctx.numPlayers).fill(0), answer: 0, secret: Array(ctx.numPlayers).fill(0) }),
  turn: { activePlayers: ActivePlayers.ALL_ONCE },
  moves: {
    guess: {
      client: false, redact: true, ignoreStaleStateID: true,
      move({ G, playerID, random, events }, guess) {
        if (!GUESSES.includes(guess)) return INVALID_MOVE;
        G.secret[Number(playerID)] = guess;
        if (G.secret.includes(0)) return;
        G.answer = random.D10();
        G.left--;
        const misses = G.secret.map((guess) => Math.abs(guess - G.answer));
        G.points = G.points.map((points, seat) => points + Number(misses[seat] === Math.min(...misses)));
        G.secret.fill(0);
        events.endTurn();
      },
    },
  },
  events: { endTurn: false, pass: false, endPhase: false, setPhase: false, endStage: false, setStage: false, setActivePlayers: false },
  playerView: PlayerView.STRIP_SECRETS,
  endIf: ({ G }) => G.left === 0 && { scores: G.points },
  ai: { enumerate: () => GUESSES.map((guess) => ({ move: "guess", args: [guess] })) },
};
