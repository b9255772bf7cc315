// Plays every kind of ending and seating at once, and prints the trace of each scenario as JSON. TestReleasedPrograms runs it.
import { readFileSync } from "node:fs";
import { Stage, until } from "./stage.mjs";

const { url, backend, log, games } = JSON.parse(process.argv[2]);

const draw = (player) => player.offerDraw();
const abort = (player) => player.abort();
const idle = () => {};
const zero = (player) => player.pick("", 0);
const resign = (player) => player.resign().then(() => (player.gone = true));
const leave = (player) => player.leave().then(() => (player.gone = true));
const ended = (players, rounds = 1) => until(() => players.every((player) => player.gone || player.count("end") >= rounds));
const prompted = (player, times) => until(() => player.count("prompt") >= times);
const stranded = (player) => until(() => player.table?.tooFew && player.table.between);

async function start([host, ...guests]) {
  for (const guest of guests) await guest.ready();
  await host.start();
}

async function room({ game }, players, settings) {
  const { code } = await players[0].createRoom({ game, hands: 2, seats: players.length, ...settings });
  for (const guest of players.slice(1)) await guest.joinRoom(code);
  if (game.endsWith("teams")) await Promise.all(players.map((player, seat) => player.chooseSeat(seat)));
  await start(players);
}

/** A round of two hands in a room. */
const round = (...plans) => async (stage) => {
  await room(stage, await stage.cast(...plans));
  await ended(stage.players);
};

/** An open table, until Ann's second prompt. */
const open = (first, ...plans) => async (stage) => {
  await room(stage, await stage.cast([first, idle], ...plans), { openSeats: true });
  await prompted(stage.players[0], 2);
};

async function openMatches(players) {
  for (const player of players.toReversed()) { // Ann moves first
    let match;
    await until(async () => (match = (await player.matches()).matches.find(({ state }) => state === "open")));
    await player.openMatch(match.id);
  }
  await ended(players);
}

/** Leaves Ann and Cy alone at two open tables of a queue. Cy has a total, so only Ann may be moved. */
async function strand(stage, queue, annsMove) {
  const [ann, bob, cy, di] = await stage.cast([annsMove, idle], [leave], [], [idle]);
  for (const pair of [[cy, di], [ann, bob]]) {
    await Promise.all(pair.map((player) => player.join(`${stage.game}-${queue}`)));
    await prompted(pair[1], 1);
  }
  await stranded(ann);
  await di.leave();
  await until(() => cy.table?.between || cy.table?.hand > 1);
  return ann;
}

const endings = {
  "result": round([], ["carried"]),
  "round over": round([], ["last"]),
  "deal": round([], ["deal"]),
  "timeout": round(["timeout"], []),
  "phase": round(["pause"], []),
  "forfeit": round(["forfeit"], []),
  "forfeit of one in three": round(["forfeit"], [], []),
  "resignation": round([], [resign]),
  "resignation of one in three": round([], [resign], []),
  "resignation that ends a hand": round([], [], [resign]),
  "draw": round([], [draw]),
  "abort": round([abort], []),
  "fault": round(["fault"], []),
  "open forfeit": open("forfeit", []),
  "open departure": open("", [], [leave]),
};

const plain = {
  ...endings,
  "draw that fails roundOver": round(["strict"], [draw]),
  "draw that ends the round": round(["last"], [draw]),
  "open sitting out": open("", [(bob) => bob.sitOut().then(() => bob.pick())], []),
  async "finished seat"(stage) {
    const finish = (ann) => ann.pick("finish").then(() => until(() => ann.table.seats[ann.table.seat].finished)).then(() => leave(ann));
    const [ann] = await stage.cast([finish], [(bob) => until(() => ann.gone).then(() => bob.pick())], []);
    await room(stage, stage.players, { hands: 1 });
    await ended(stage.players);
    await until(() => ann.count("result"));
  },
  async "bot"(stage) {
    await room(stage, await stage.cast([]), { seats: 2, bots: true, hands: 1 });
    await ended(stage.players);
  },
  async "bot in a queue"(stage) {
    const [ann] = await stage.cast([]);
    await ann.join(`${stage.game}-bots`);
    await ended([ann]);
  },
  async "queue and rematch"(stage) {
    const [ann, bob] = await stage.cast([], []);
    await Promise.all([ann.join(`${stage.game}-live`), bob.join(`${stage.game}-live`)]);
    await until(() => ann.table?.released && bob.table?.released);
    await ann.rematch();
    await until(() => bob.count("rematch"));
    await bob.rematch();
    await start([ann, bob]);
    await ended([ann, bob], 2);
  },
  async "party"(stage) {
    const [ann, bob] = await stage.cast([], []);
    await bob.joinRoom((await ann.createParty(`${stage.game}-party`)).code);
    await start([ann, bob]);
    await ended([ann, bob]);
  },
  async "backend"(stage) {
    const players = (await stage.cast([], [])).map(({ player }) => `${player.id}`);
    await fetch(backend, { method: "POST", body: JSON.stringify({ idempotency_key: stage.game, game: stage.game, hands: 1, players }) });
    await ended(stage.players);
  },
  async "match from a queue"(stage) {
    for (const player of await stage.cast([], [resign])) await player.joinMatch(`${stage.game}-match`);
    await openMatches(stage.players);
  },
  async "match from a challenge"(stage) {
    const [ann, bob] = await stage.cast([], [draw]);
    const { id } = await ann.sendChallenge({ players: [bob.player.id], settings: { game: stage.game, hands: 2 } });
    await bob.acceptChallenge(id);
    await openMatches([ann, bob]);
  },
  async "open arrival"(stage) {
    const admit = (ann) => cy.joinRoom(ann.room.code).then(() => until(() => cy.table)).then(() => ann.pick());
    const [ann, bob, cy] = await stage.cast([admit], [], [idle]);
    await room(stage, [ann, bob], { openSeats: true, seats: 3 });
    await prompted(cy, 1);
  },
  async "open finished seat"(stage) {
    await open("", ["finish"], [])(stage);
    await ended([stage.players[1]]);
  },
  async "open removal"(stage) {
    await open("", [(bob) => stage.players[0].kick(bob.player.id)], [])(stage);
    await ended([stage.players[1]]);
  },
  async "open move"(stage) {
    const ann = await strand(stage, "move", zero);
    await prompted(ann, 2);
  },
  async "open offer"(stage) {
    const ann = await strand(stage, "offer", "");
    await until(() => ann.table.moveOffered);
    await ann.changeTable();
    await prompted(ann, 2);
  },
};

const teams = { "result": round([], [], [], []), "forfeit": round(["forfeit"], [], [], []), "resignation": round([], [resign], [], []) };

// The webhook turn.started needs a turn that lasts a second, which no scenario guarantees. This untraced match gets no move.
const [challenger, opponent] = await new Stage(url).cast([], []);
const unplayed = await challenger.sendChallenge({ players: [opponent.player.id], settings: { game: "js-plain", hands: 2 } });
await opponent.acceptChallenge(unplayed.id);

const runs = games.flatMap((game) => {
  const [language, variant] = game.split("-");
  return Object.entries({ plain, teams, after: endings }[variant]).map(([name, play]) => ({ language, name: `${variant} ${name}`, play, stage: new Stage(url, game) }));
});
const patience = new Promise((_, fail) => setTimeout(fail, 150_000, new Error("the scenario does not end")));
await Promise.all(runs.map(({ language, name, play, stage }) => Promise.race([play(stage), patience]).catch((err) => {
  console.error(`${language} ${name}: ${err.message}`, stage.trace([]));
  process.exitCode = 1;
})));

const calls = readFileSync(`${log}.jsonl`, "utf8").trim().split("\n").map((line) => JSON.parse(line));
const traces = runs.map(({ language, name, stage }) => ({
  language, name, lines: stage.trace(calls), rounds: [...stage.rounds], players: Object.fromEntries(stage.players.map(({ player, name }) => [player.id, name])),
}));
process.stdout.write(JSON.stringify(traces), () => process.exit());
