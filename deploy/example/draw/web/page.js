// The game's page, except for the picture: the queue, the word, the guesses and the chat.
import { sharePicture } from "./picture.js";
import { connect } from "./teahouse.js";

/** @typedef {import("../rules.js").View} View */
/** @typedef {import("./teahouse.js").TableState} Table */

/** @param {string} id */
const byId = (id) => /** @type {HTMLInputElement} */ (document.getElementById(id));
const canvas = /** @type {HTMLCanvasElement} */ (document.querySelector("canvas"));

/**
 * The text is never read as HTML, so it may come from a player.
 * @param {string} text
 */
const item = (text) => Object.assign(document.createElement("li"), { textContent: text });

/** @param {string} text */
function showProblem(text) {
  byId("problem").textContent = text;
}

addEventListener("unhandledrejection", ({ reason }) => showProblem(reason.message));

/**
 * Each tab is a player of its own, who stays the same after a reload. So one person can try the game in two tabs.
 * @param {string} [token]
 * @returns {Promise<import("./teahouse.js").GameClient<View, { guess: string }>>}
 */
const logIn = (token) => connect(location.origin, { cookie: false, token });

const saved = sessionStorage.getItem("token");
const client = await (saved ? logIn(saved).catch(() => logIn()) : logIn()); // a new cluster refuses the token of an old one

client.on("connection", ({ stage }) => {
  sessionStorage.setItem("token", client.token);
  showProblem(stage === "online" ? "" : "Not connected. If this lasts, reload the page.");
});
client.on("signalsDropped", (reason) => {
  if (reason === "KEPT_FULL") showProblem("The picture is full, so the others miss your strokes. Clear it to go on.");
});

const clearPicture = sharePicture(client, canvas, () => byId("colour").value);

/** @returns {Table | undefined} The table at which the player still sits. */
function ownTable() {
  const { table } = client;
  return table?.ended || table?.released ? undefined : table;
}

function show() {
  const table = ownTable();
  const view = /** @type {View | undefined} */ (table?.view);
  byId("play").hidden = !!table || !!client.queueStage;
  byId("game").hidden = !view;
  byId("status").textContent = statusOf(table, view);
  byId("word").textContent = view?.word ?? "";
  if (!table || !view) return;

  const draws = !view.over && table.seat === view.drawer;
  const knows = draws || (!view.over && view.solved.includes(table.seat));
  canvas.classList.toggle("mine", draws);
  byId("tools").hidden = !draws;
  byId("guessing").hidden = view.over || knows || table.seat < 0;
  byId("audience").textContent = knows ? "Chat with those who know the word" : "Chat";
  byId("players").replaceChildren(...table.seats.map(({ seat, name, total }) => {
    const marks = [seat === table.seat && "you", seat === view.drawer && "draws", view.solved.includes(seat) && "has the word"].filter(Boolean);
    return item(`${name}: ${total}${marks.length > 0 ? ` (${marks.join(", ")})` : ""}`);
  }));
  byId("players").append(...(table.bystanders ?? []).map(({ name, total }) => item(`${name}: ${total} (waits)`)));
  byId("wrong").replaceChildren(...view.wrong.map(({ seat, text }) => item(`${table.seats[seat]?.name}: ${text}`)));
}

/** @type {(table?: Table, view?: View) => string} */
function statusOf(table, view) {
  if (!table && !client.queueStage) return "One player draws a word, and the others guess it.";
  if (!table || !view || table.tooFew) return "Waiting for another player. To try it alone, open this address in a second tab.";
  if (view.over) return "The word was";
  if (table.seat < 0) return "You play from the next picture on.";
  if (table.seat === view.drawer) return "Draw this:";
  return view.solved.includes(table.seat) ? "You have found it:" : "Guess the word:";
}

client.on("table", show);
client.on("queue", show);
show();

setInterval(() => {
  const deadline = ownTable()?.turn?.phaseEnds;
  byId("clock").textContent = deadline ? `${Math.max(0, Math.ceil((deadline - Date.now()) / 1000))} s` : "";
}, 250);

client.on("chat", ({ name, text }) => {
  byId("lines").append(item(`${name}: ${text}`));
  byId("lines").scrollTop = byId("lines").scrollHeight;
});

/**
 * Passes the text of a form's field to a function, and empties the field.
 * @param {string} form
 * @param {string} field
 * @param {(text: string) => Promise<unknown>} use
 */
function onSubmit(form, field, use) {
  byId(form).onsubmit = async (event) => {
    event.preventDefault();
    const text = byId(field).value.trim();
    byId(field).value = "";
    showProblem("");
    if (text) await use(text);
  };
}

onSubmit("guessing", "guess", (guess) => client.move({ guess }));
onSubmit("chat", "line", (text) => client.say(text));
byId("play").onclick = () => client.join("draw");
byId("leave").onclick = () => client.resign();
byId("clear").onclick = () => {
  clearPicture();
  showProblem("");
};
