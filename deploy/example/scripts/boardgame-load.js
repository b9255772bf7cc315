// Measures the CPU per move of boardgame.io's own server, with its in-memory store, for quiz-game.js on loopback:
// NODE_ENV=production node boardgame-load.js [PLAYERS [SEATS [PACE_MS [SECONDS]]]]
import "teahouse-client/resolve";
import { fork } from "node:child_process";
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { io } from "socket.io-client"; // a dependency of boardgame.io

if (process.send) {
  const [{ Server }, { Quiz }] = [await import("boardgame.io/server"), await import("./quiz-game.js")];
  // Server.run has no host parameter, but passes its port on to net.Server.listen.
  const port = /** @type {never} */ ({ host: "127.0.0.1", port: 0 });
  const { appServer } = await Server({ games: [Quiz], origins: false }).run({ port });
  process.on("message", () => process.send?.(process.cpuUsage())).on("disconnect", () => process.exit());
  process.send(appServer.address() ?? {});
} else {
  const [players = 320, seats = 4, pace = 200, seconds = 30] = process.argv.slice(2).map(Number);
  const server = fork(process.argv[1]);
  const url = `http://127.0.0.1:${(await once(server, "message"))[0].port}`;
  let moves = 0;

  /** @type {(path: string, body: object) => Promise<Record<string, string>>} */
  const post = async (path, body) => {
    const response = await fetch(`${url}/games/quiz/${path}`, { method: "POST", headers: { "content-type": "application/json" }, body: JSON.stringify(body) });
    if (!response.ok) throw new Error(`${path}: ${response.status}`);
    return response.json();
  };

  /** @type {(socket: import("socket.io-client").Socket, matchID: string, playerID: string) => Promise<void>} */
  const play = async (socket, matchID, playerID) => {
    const { playerCredentials: credentials } = await post(`${matchID}/join`, { playerID, playerName: playerID });
    let answered = 0;
    await new Promise((over) => {
      /** @type {(state: import("boardgame.io").State) => Promise<void>} */
      const react = async ({ ctx, _stateID }) => {
        if (ctx.gameover) return over(undefined);
        if (ctx.turn === answered) return;
        answered = ctx.turn;
        await sleep(pace * (0.5 + Math.random()));
        const payload = { type: "guess", args: [1 + Math.floor(Math.random() * 10)], playerID, credentials };
        socket.emit("update", { type: "MAKE_MOVE", payload }, _stateID, matchID, playerID);
        moves++;
      };
      socket.off().on("sync", (_, { state }) => react(state)).on("update", (_, state) => react(state));
      socket.emit("sync", matchID, playerID, credentials, seats);
    });
  };

  const table = async () => {
    const sockets = Array.from({ length: seats }, () => io(`${url}/quiz`, { transports: ["websocket"], forceNew: true }));
    for (;;) {
      const { matchID } = await post("create", { numPlayers: seats });
      await Promise.all(sockets.map((socket, seat) => play(socket, matchID, `${seat}`)));
    }
  };
  for (let seated = seats; seated <= players; seated += seats) table();

  /** @type {(ms: number) => Promise<{ cpu: number, moves: number }>} */
  const sampleAfter = async (ms) => {
    await sleep(ms);
    server.send("cpu");
    const [{ user, system }] = await once(server, "message");
    return { cpu: user + system, moves };
  };
  const [start, end] = [await sampleAfter(5000), await sampleAfter(seconds * 1000)];
  const count = end.moves - start.moves;
  console.log(`${Math.round(count / seconds)} moves/s, ${Math.round((end.cpu - start.cpu) / count)} µs of server CPU per move`);
  process.exit();
}
