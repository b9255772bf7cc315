// The game's page. It shows what the rules put into this seat's view, and sends the player's moves.
import { Code, connect } from "./teahouse.js";

/** @typedef {{ left: number, points: number[], answer: number, guess: number }} View */

/** @param {string} id */
const byId = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

/**
 * Returns a new element. The text is never read as HTML, so it may be a player's name.
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {string} text
 */
function element(tag, text) {
  return Object.assign(document.createElement(tag), { textContent: text });
}

/** @param {string} text */
function showStatus(text) {
  byId("status").textContent = text;
}

// A call that the cluster refuses throws an error with a code. Its message is for developers, and goes to the console.
const refusals = new Map([
  [Code.AT_TABLE, "You are already at a table."],
  [Code.BANNED, "You are banned from this server."],
  [Code.BARRED, "You left several games early. Please wait before you play again."],
  [Code.MAINTENANCE, "The server is under maintenance. Please try again later."],
  [Code.QUEUE_FULL, "Too many players are waiting. Please try again later."],
  [Code.UNAVAILABLE, "The server is not responding. Please try again later."],
]);

/** @param {{ code: Code } | undefined} error */
function showError(error) {
  showStatus((error && refusals.get(error.code)) ?? "Something went wrong. If this lasts, reload the page.");
}

addEventListener("unhandledrejection", ({ reason }) => showError(reason));
addEventListener("error", ({ error }) => showError(error));

// The player is a guest, and stays the same after a reload. With `standby`, a second tab does not interrupt a game in the first.
/** @type {import("./teahouse.js").GameClient<View, number>} */
const client = await connect(location.origin, { standby: true });
const title = document.title;
showStatus("");

// The client reconnects by itself.
client.on("connection", ({ stage }) => {
  byId("offline").hidden = stage === "online" || !!client.standby;
  showButtons();
});

client.on("standby", (standby) => {
  byId("standby").hidden = !standby;
  byId("game").hidden = !!standby;
  document.title = standby?.turns ? `(${standby.turns}) ${title}` : title; // turns in correspondence matches
  for (const id of ["status", "points", "results"]) if (standby) byId(id).replaceChildren();
});

const waits = { joining: "Waiting to join the queue…", waiting: "Waiting for players…", matched: "Starting…" };
client.on("queue", (stage) => {
  if (stage) showStatus(waits[stage]);
  else if (Object.values(waits).includes(byId("status").textContent ?? "")) showStatus("");
  showButtons();
});

// Auto-play takes over from a player who runs out of time.
client.on("autoPlay", (on) => {
  byId("auto").hidden = !on;
});

client.on("table", showButtons);

function showButtons() {
  const { queueStage, table } = client;
  const playing = !!table && !table.ended && !table.released;
  byId("cancel").hidden = queueStage !== "joining" && queueStage !== "waiting";
  byId("again").hidden = playing || !!queueStage;
  byId("again").textContent = table ? "Play again" : "Play";
}

client.on("view", (view, table) => {
  const previous = view.answer ? `The number was ${view.answer}. ` : "";
  const next = view.guess ? `You guessed ${view.guess}. Waiting for the others…` : `Guess the number. Questions left: ${view.left}.`;
  showStatus(previous + (view.left > 0 ? next : ""));
  byId("points").replaceChildren(...table.seats.map(({ seat, name }) => element("li", `${name}: ${view.points[seat]}`)));
});

// The prompt lists the legal moves. It is undefined while the player may not move.
client.on("prompt", (prompt) => {
  const buttons = (prompt?.moves ?? []).map((number) => {
    const button = element("button", `${number}`);
    button.onclick = () => client.move(number);
    return button;
  });
  byId("moves").replaceChildren(...buttons);
});

client.on("end", ({ standings, voided }) => {
  const lines = standings.map(({ name, score, place }) => Object.assign(element("li", `${name}: ${score}`), { value: place }));
  showStatus(voided ? "The round was aborted." : "The round is over.");
  byId("points").replaceChildren();
  byId("results").replaceChildren(...lines);
});

async function play() {
  localStorage.removeItem("canceled");
  byId("results").replaceChildren();
  try {
    await client.join("quiz"); // a queue in queues.json
  } catch (error) {
    const { code } = /** @type {import("./teahouse.js").Refused} */ (error);
    if (code !== Code.NO_TICKET && code !== Code.ALREADY_QUEUED) throw error; // the player has canceled, or has reloaded while waiting
  }
}

byId("again").onclick = play;
byId("cancel").onclick = () => {
  localStorage.setItem("canceled", "yes"); // a reload or a second tab then waits for Play
  return client.cancel();
};
byId("stop").onclick = () => client.setAutoPlay(false);
byId("here").onclick = () => client.takeOver();
if (localStorage.getItem("canceled")) showButtons();
else if (!client.standby) await play();
