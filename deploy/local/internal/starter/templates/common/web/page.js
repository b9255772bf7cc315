// The game's page. It shows what the rules put into this seat's view, and sends the player's moves.
import { Code, connect } from "./teahouse.js";

/** @typedef {{ left: number, points: number[], answer: number, guess: number }} View */
/** @typedef {import("./teahouse.js").TableState} Table */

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

/**
 * @param {string} text
 * @param {() => unknown} onclick
 */
function button(text, onclick) {
  return Object.assign(element("button", text), { onclick });
}

/**
 * Returns a line of the scores, and marks the player's own.
 * @param {{ seat: number, name: string, score: number, place?: number }} line
 * @param {number} ownSeat
 */
function scoreLine({ seat, name, score, place }, ownSeat) {
  return Object.assign(element("li", `${name}: ${score}`), { className: seat === ownSeat ? "own" : "", value: place });
}

/** @param {string} text */
function showStatus(text) {
  byId("status").textContent = text;
}

/** @param {number | string} time */
const when = (time) => new Date(time).toLocaleString(document.documentElement.lang, { dateStyle: "medium", timeStyle: "short" });

// A call that the cluster refuses throws an error with a code. Its message is for developers, and goes to the console.
const refusals = new Map([
  [Code.AT_TABLE, "You are still in a game. Please try again when it has ended."],
  [Code.BARRED, "You left several games early. Please wait before you play again."],
  [Code.IN_ROOM, "You are already in a room."],
  [Code.INTERNAL, "The game has a fault. The server log has the details."],
  [Code.LOGGED_OUT, "You are no longer logged in."],
  [Code.MAINTENANCE, "The server is under maintenance. Please try again later."],
  [Code.NOT_SEATED, "This table does not admit spectators."],
  [Code.QUEUE_CLOSED, "The queue has closed. Please try again later."],
  [Code.QUEUE_FULL, "Too many players are waiting. Please try again later."],
  [Code.ROOM_FULL, "That room is full."],
  [Code.ROOM_GONE, "That room is no longer open."],
  [Code.ROOM_LIST_FULL, "Your network has too many open rooms."],
  [Code.ROOM_UNKNOWN, "That room has closed."],
  [Code.KICKED, "The host removed you from that room."],
  [Code.ROOM_UNREADY, "Not all players are ready."],
  [Code.TABLE_GONE, "That table has closed."],
  [Code.UNAVAILABLE, "The server is not responding. Please try again later."],
  [Code.WAS_AWAY, "You lost your place in the queue while you were offline."],
]);

const banned = /banned (?:until (\S+)|indefinitely)$/;

/**
 * Returns the text for a refused call or an ended session, if this page has one.
 * @param {{ code: Code, detail?: string }} error
 */
function explain({ code, detail = "" }) {
  if (code === Code.APP_REFUSED) return detail; // your own text, as from an inventory's change function
  const ban = banned.exec(detail);
  if (ban) return ban[1] ? `You are banned until ${when(ban[1])}.` : "You are banned permanently.";
  return refusals.get(code);
}

/** @param {{ code: Code, detail?: string } | undefined} error */
function showError(error) {
  showStatus((error && explain(error)) ?? "Something went wrong. If this lasts, reload the page.");
  byId("busy").hidden = true;
}

/**
 * Says why the player is not logged in, and offers another attempt.
 * @param {{ code: Code, detail?: string }} why
 */
function showOut(why) {
  byId("why").textContent = explain(why) ?? "Your session has ended.";
  byId("login").textContent = banned.test(why.detail ?? "") ? "Try again" : "Log in again";
  byId("login").onclick = () => location.reload();
  byId("out").hidden = false;
  byId("game").hidden = true;
}

/**
 * Removes a refusal whose cause has passed.
 * @param {Code} code
 */
function retract(code) {
  if (byId("status").textContent === refusals.get(code)) showStatus("");
}

addEventListener("unhandledrejection", (event) => {
  showError(event.reason);
  if (!event.reason || !explain(event.reason)) return;
  event.preventDefault(); // the page has handled it
  console.warn(event.reason);
});
addEventListener("error", ({ error }) => showError(error));

// The dashboard's Watch link is /#/watch/TABLE, and a room's link is /room/CODE.
const [, linkKind, linkTarget] = /\/(watch|room)\/([\d-]+)/.exec(location.pathname + location.hash) ?? [];
const watching = linkKind === "watch";
document.body.classList.toggle("watching", watching);
byId("lobby").hidden = !watching;
addEventListener("hashchange", () => location.reload());

/**
 * Logs in as a guest, who stays the same after a reload. With `standby`, a second tab does not interrupt a game in the first.
 * @returns {Promise<import("./teahouse.js").GameClient<View, number>>}
 */
async function logIn() {
  for (;;) {
    try {
      return await connect(location.origin, { standby: true });
    } catch (error) {
      const refused = /** @type {import("./teahouse.js").Refused} */ (error);
      if (!explain(refused)) throw error;
      console.warn(error);
      if (refused.code === Code.UNAVAILABLE) continue; // connect has tried until its timeout
      showOut(refused);
      return new Promise(() => {}); // the next attempt is a reload
    }
  }
}

const slowLogin = setTimeout(showStatus, 5000, "The server cannot be reached or is full. Still trying…");
const client = await logIn().finally(() => clearTimeout(slowLogin));
const title = document.title;
let hasList = false; // the cluster offers a list of open rooms
showStatus("");
byId("busy").hidden = true;

// The client reconnects by itself.
client.on("connection", (connection) => {
  const over = connection.stage === "out" || connection.stage === "ended";
  byId("offline").hidden = connection.stage === "online" || over || !!client.standby;
  byId("out").hidden = true;
  byId("game").hidden = !!client.standby;
  if (over && !client.standby) showOut(connection);
  if (connection.stage !== "online") retract(Code.UNAVAILABLE); // the notice of the connection replaces it
  showButtons();
});

// The operator's messages: `admin announce` and `admin maintenance`.
client.on("announcement", ({ en, zh }) => {
  const item = element("li", navigator.language.startsWith("zh") ? zh : en);
  item.append(button("Dismiss", () => item.remove()));
  byId("announcements").append(item);
});

client.on("maintenance", (starts) => {
  const from = starts && starts > Date.now() ? ` from about ${when(Math.round(starts / 60_000) * 60_000)}` : "";
  byId("maintenance").hidden = !starts;
  byId("maintenance").textContent = `Maintenance${from}: no new games start. Running games continue.`;
  if (!starts || from) retract(Code.MAINTENANCE);
});

client.on("standby", (standby) => {
  byId("standby").hidden = !standby;
  byId("game").hidden = !!standby;
  document.title = standby?.turns ? `(${standby.turns}) ${title}` : title; // turns in correspondence matches
  for (const id of ["status", "points", "results"]) if (standby) byId(id).replaceChildren();
});

const waits = { joining: "Waiting to join the queue…", waiting: "Waiting for players…", matched: "Starting…" };
let shownWait = "";
client.on("queue", showWait);
client.on("capacityWait", showWait);
client.on("inventoryWait", showWait);
client.on("unqueued", (code) => showError({ code }));

function showWait() {
  const { queueStage, capacityWait, inventoryWait } = client;
  let wait = queueStage ? waits[queueStage] : "";
  if (capacityWait) wait = `The servers are full. You are number ${capacityWait.place} in line.`;
  if (inventoryWait) wait = "Waiting for the results of another table or match of this game…";
  if (wait || byId("status").textContent === shownWait) showStatus(wait); // the end of a wait clears no other status
  shownWait = wait;
  byId("busy").hidden = !wait;
  showButtons();
}

// Auto-play takes over from a player who runs out of time.
client.on("autoPlay", (on) => {
  byId("auto").hidden = !on;
});

/** @param {Table | undefined} table */
function showTable(table) {
  const numbered = !!table?.hand && table.hands > 1;
  const openEnded = table?.openEnded || table?.chairs;
  byId("hand").textContent = numbered ? `Hand ${table.hand}${openEnded ? "" : ` of ${table.hands}`}` : "";
  byId("turn").textContent = table ? awaited(table) : "";
  byId("credit").hidden = !table?.turn?.reconnecting?.some((seat) => seat !== table.seat);
  byId("delayed").hidden = !table?.delayed && !table?.waiting; // the cluster waits for its database, or replaces a failed node
  byId("delayed").textContent = table?.endDelayed
    ? "Saving the result is taking longer than usual. It is safe, and will appear here."
    : "Waiting for the server. Play will continue automatically.";
  if (!isPlaying()) retract(Code.AT_TABLE);
  showButtons();
}

/**
 * Says what a table waits for, unless that is this player's move.
 * @param {Table} table
 */
function awaited({ ended, released, question, hand, between, tooFew, turn, seats, seat }) {
  if (ended || released || question) return "";
  if (tooFew) return "Waiting for more players…";
  if (watching && !hand) return "Play appears here after the delay.";
  if (between) return `Waiting for the ${hand ? "next" : "first"} hand…`;
  const names = seats.filter((other) => other.seat !== seat && turn?.seats.includes(other.seat)).map(({ name }) => name);
  return names.length > 0 ? `Waiting for ${names.join(", ")}…` : "";
}

function isPlaying() {
  const { table } = client;
  return !!table && !table.ended && !table.released;
}

function showButtons() {
  const { player, queueStage, room, table } = client;
  const playing = isPlaying();
  const isNewcomer = !!player?.name.startsWith("guest-") && !table && !queueStage && !room;
  byId("player").textContent = playing ? "" : (player?.name ?? "");
  byId("naming").hidden = !isNewcomer;
  byId("resign").hidden = !playing;
  byId("cancel").hidden = queueStage !== "joining" && queueStage !== "waiting";
  byId("again").hidden = playing || !!queueStage || !!room;
  byId("again").textContent = table ? "Play again" : "Play";
  byId("room").hidden = playing || !room;
  byId("list").hidden = playing || !!room || !hasList;
}

/**
 * @param {View} view
 * @param {Table} table
 */
function showView(view, table) {
  if (!table.ended) byId("results").replaceChildren();
  const previous = view.answer ? `The number was ${view.answer}. ` : "";
  const task = table.seat < 0 ? "" : "Guess the number. ";
  const next = view.guess ? `You guessed ${view.guess}.` : `${task}Questions left: ${view.left}.`;
  showStatus(previous + (view.left > 0 ? next : ""));
  byId("points").replaceChildren(...table.seats.map(({ seat, name }) => scoreLine({ seat, name, score: view.points[seat] }, table.seat)));
}

// The prompt lists the legal moves. It is undefined while the player may not move.
client.on("prompt", (prompt) => {
  const buttons = (prompt?.moves ?? []).map((number) => button(`${number}`, () => client.move(number)));
  byId("moves").replaceChildren(...buttons);
  showClock();
});

// The deadline can move while a prompt is open, as after a server failure.
function showClock() {
  const deadline = client.table?.question?.deadline;
  byId("clock").textContent = deadline ? `${Math.max(0, Math.ceil((deadline - Date.now()) / 1000))} s` : "";
}
setInterval(showClock, 250);

/** @param {import("./teahouse.js").Result<View>} result */
function showResult(result) {
  const { seat, standings, voided, view } = result;
  const isDraw = !voided && standings.length > 1 && standings.every(({ place }) => place === standings[0].place);
  const answer = view?.left === 0 ? `The number was ${view.answer}. ` : "";
  showStatus(answer + ending(result, isDraw));
  byId("points").replaceChildren();
  byId("results").classList.toggle("unranked", isDraw || voided);
  byId("results").replaceChildren(...standings.map((line) => scoreLine(line, seat)));
}

/** @param {import("./teahouse.js").Result<View>} result */
function keepResult(result) {
  sessionStorage.setItem("result", JSON.stringify({ table: `${client.table?.id}`, result }));
}

/**
 * A login reports the last round without the reason for its ending. A tab that has seen the end shows the result that it has kept,
 * or none once the player has asked for another round.
 * @param {import("./teahouse.js").LateResult} missed
 */
function showMissedResult(missed) {
  const kept = JSON.parse(sessionStorage.getItem("result") ?? "{}");
  const result = kept.table === `${missed.table}` ? kept.result : missed;
  if (result) showResult(result);
}

/**
 * Says why the round is over for this player.
 * @param {import("./teahouse.js").Result<View>} result
 * @param {boolean} isDraw
 */
function ending({ aborted, voided, reason, unseated, drawn, ending, lostOnTime }, isDraw) {
  if (aborted) return "The round was aborted before all players had moved.";
  if (voided) return `The round was canceled${reason ? `: ${reason}` : "."}`; // the operator's or the server's words
  if (unseated === "timeout" || unseated === "absent") return "You lost your seat because you were away.";
  if (unseated) return unseated === "closed" ? "The table has closed." : "You are no longer at the table.";
  const over = isDraw ? "The round is a draw" : "The round is over";
  if (ending === "timeout" || lostOnTime?.length) return `${over}: a player ran out of time.`;
  if (ending === "resignation") return `${over}: a player resigned.`;
  return drawn && isDraw ? `${over} by agreement.` : `${over}.`;
}

// A room's players meet without the queue. Its host starts each round once the others are ready.
client.on("room", (room) => {
  const members = room?.members ?? [];
  const lines = members.map(({ name, ready, away }, i) => `${name}: ${away ? "offline" : i === 0 ? "host" : ready ? "ready" : "not ready"}`);
  byId("members").replaceChildren(...lines.map((line) => element("li", line)));
  byId("start").hidden = !room?.isHost;
  byId("ready").hidden = !!room?.isHost || members.some(({ player, ready }) => player === client.player?.id && ready);
  retract(Code.ROOM_UNREADY);
  if (!room) retract(Code.IN_ROOM);
  showButtons();
});

client.on("leftRoom", (left) => {
  const code = left?.code;
  byId("left").hidden = !left;
  byId("left").textContent = left?.reason === "kicked" ? "The host removed you from the room. " : "You left your room while you were offline. ";
  if (code) byId("left").append(button("Return to the room", () => enter(code)));
});

/**
 * Enters a room. A player that is refused stays in the present room or queue.
 * @param {Parameters<typeof client.joinRoom>[0]} room
 */
async function enter(room) {
  if (client.queueStage === "joining") await client.cancel(); // the entry would wait behind the join
  showStatus("");
  await client.joinRoom(room);
}

async function openRoom() {
  if (client.queueStage) await client.cancel();
  showStatus("");
  await client.createRoom({ game: "quiz", bots: true });
  try {
    await client.publishRoom();
  } catch (error) {
    await client.leaveRoom(); // no player could find it
    throw error;
  }
}

// The list has no event, so the page reads it every few seconds. It stays hidden on a cluster with --disable room-list.
async function showRooms() {
  const wanted = !document.hidden && !watching && !client.room && !isPlaying();
  if (wanted) {
    const list = await client.listRooms({ game: "quiz" }).catch(() => undefined);
    const items = (list?.rooms ?? []).map((room) => {
      const options = Object.entries(room.settings.rules ?? {}).map(([name, value]) => `, ${name}: ${value}`);
      const item = element("li", `${room.host.name}: ${room.taken} of ${room.settings.seats} seats${options.join("")} `);
      item.append(button("Join", () => enter(room)));
      item.dataset.code = room.code;
      return item;
    });
    const changed = items.map((item) => item.outerHTML).join("") !== byId("rooms").innerHTML;
    if (changed) byId("rooms").replaceChildren(...items); // otherwise a button keeps its focus
    hasList = !!list;
    showButtons();
  }
  setTimeout(showRooms, 3000);
}

/** @param {string} id */
async function watch(id) {
  const spectator = await client.watch(id);
  const { delayMs, table } = spectator;
  byId("lag").textContent = delayMs ? `Spectators see play, and its end, ${Math.round(delayMs / 1000)} s late.` : "";
  byId("watching").hidden = false;
  byId("points").replaceChildren(...(table?.seats ?? []).map(({ name }) => element("li", name))); // until the first view
  spectator.on("table", showTable);
  spectator.on("view", showView);
  spectator.on("end", showResult);
  spectator.on("error", showError);
}

async function followLink() {
  if (watching) return watch(linkTarget);
  history.replaceState(null, "", "/"); // so that a reload does not enter the room again
  await enter(linkTarget);
}

async function play() {
  const last = client.table?.id ?? client.missedResult?.table;
  if (last) sessionStorage.setItem("result", JSON.stringify({ table: `${last}` }));
  byId("results").replaceChildren();
  try {
    await client.join("quiz"); // a queue in queues.json
  } catch (error) {
    const { code } = /** @type {import("./teahouse.js").Refused} */ (error);
    if (code !== Code.NO_TICKET) throw error; // otherwise the player has canceled
  }
}

async function resign() {
  if (!confirm(client.table?.hands === 1 ? "Give up this round?" : "Give up the whole round, with all its remaining hands?")) return;
  await client.resign();
  showStatus("You resigned.");
  byId("points").replaceChildren();
}

// A guest cannot be renamed, so this starts a new guest. To keep a player's progress, register the guest instead.
byId("naming").onsubmit = async (event) => {
  event.preventDefault();
  const code = await client.core.guest(/** @type {HTMLInputElement} */ (byId("name")).value);
  if (code === Code.OK) location.reload();
  else if (code === Code.BAD_REQUEST) showStatus("That name is taken or not allowed.");
  else showError({ code });
};

if (!watching) {
  client.on("table", showTable);
  client.on("view", showView);
  client.on("end", showResult);
  client.on("end", keepResult);
  client.on("missedResult", showMissedResult); // the last round ended before this page was loaded, or while it was offline
  client.on("lost", showError);
}

// A page on standby follows its link once it has the session.
let hasLink = !!linkKind;
client.on("connection", async ({ stage }) => {
  if (stage !== "online" || !hasLink) return;
  hasLink = false;
  await followLink();
});

byId("again").onclick = play;
byId("resign").onclick = resign;
byId("cancel").onclick = () => client.cancel();
byId("stop").onclick = () => client.setAutoPlay(false);
byId("here").onclick = () => client.takeOver();
byId("host").onclick = openRoom;
byId("ready").onclick = () => client.ready();
byId("start").onclick = () => client.start();
byId("leave").onclick = () => client.leaveRoom();
showButtons();
showRooms();
