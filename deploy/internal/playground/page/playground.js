// The playground's page. It polls the overview, shows it, and sends commands. The frames have connections of their own.
import { changeList, compare, element, parse, tree } from "./changes.js";

/**
 * The types of api.go.
 * @typedef {{ name: string, minSeats: number, maxSeats: number, bots: boolean, options: string }} Game
 * @typedef {{ game: string, seats: number, dealer: number, seed: string, options?: unknown, data?: unknown, seat_data?: unknown,
 *   hand?: number, totals?: number[] }} Setup
 * @typedef {{ text: string, bot?: boolean, failure?: string, faulty?: boolean }} Move
 * @typedef {{ player: number, name: string }} Player
 * @typedef {{ number: number, kind: string, text: string }} Line
 * @typedef {{ revision: number, games: Game[], ownPage: boolean, setup: Setup, table: number, failure: string,
 *   seats: (Player & { bot: boolean, status: string, signalTo: string, chatTo: string })[], enforced: boolean, moves: Move[], position: number, over: boolean, last: boolean,
 *   ending: string, guests: (Player & { seat: number, sitsOut: boolean })[] | null,
 *   state: string, before: string, console: Line[] }} Overview
 */

const $ = (/** @type {string} */ id) => /** @type {HTMLElement} */ (document.getElementById(id));
const input = (/** @type {string} */ id) => /** @type {HTMLInputElement} */ ($(id));
const dialog = (/** @type {string} */ id) => /** @type {HTMLDialogElement} */ ($(id));

const given = new URLSearchParams(location.hash.slice(1)).get("token");
if (given) {
  sessionStorage.setItem("teahouse.playground", given);
  history.replaceState(null, "", location.pathname);
}
addEventListener("hashchange", () => location.reload());
const headers = { Authorization: `Bearer ${sessionStorage.getItem("teahouse.playground")}` };
// Every frame would play the built-in table's sounds.
if (!localStorage.getItem("teahouse.settings")) localStorage.setItem("teahouse.settings", JSON.stringify({ sound: 0 }));

/** @type {Overview | undefined} */
let shown;
let cleared = 0; // the number of the last console line that is hidden

/** Sends a command, and shows its error. @param {object} command @returns {Promise<{ path?: string } | undefined>} undefined after an error */
async function send(command, errors = $("notice")) {
  errors.textContent = "";
  try {
    const outcome = await (await fetch("command", { method: "POST", headers, body: JSON.stringify(command) })).json();
    if (!outcome.error) return outcome;
    errors.textContent = outcome.error;
  } catch {
    errors.textContent = "The playground does not answer.";
  }
  return undefined;
}

const SPECTATOR = { player: 2 ** 40, name: "Spectator" };

/** @param {Player} player @param {number} seat -1 = the spectator */
function pane({ player, name }, seat) {
  const title = seat < 0 ? "Spectator" : `Seat ${seat}`;
  const frame = element("iframe", { title });
  Object.assign(frame.dataset, { seat, player, name });
  const bot = element("input", { type: "checkbox", ariaLabel: `Bot plays seat ${seat}`, onchange: () => void send({ do: "bot", seat, on: bot.checked }) });
  const status = element("span", { className: "status" });
  const hearers = element("p", { className: "hearers" });
  const value = element("input", { ariaLabel: `Signal of seat ${seat}`, placeholder: "Signal (JSON)", required: true, autocomplete: "off" });
  const signals = element("form", {}, value, element("button", { ariaLabel: `Send signal of seat ${seat}` }, "Send"));
  signals.onsubmit = (event) => {
    event.preventDefault();
    void send({ do: "signal", seat, signal: value.value });
  };
  const section = element("section", { className: "pane", ariaLabel: title },
    element("header", {}, element("h2", {}, title), status, ...(seat < 0 ? [] : [element("label", {}, bot, "Bot")])),
    element("div", {}, frame), hearers, signals);
  return { seat, player, section, frame, bot, status, hearers, signals, loaded: "" };
}

/** @type {ReturnType<typeof pane>[]} */
let panes = [];

/** @param {Overview} now */
function showPanes(now) {
  const viewers = now.table === 0 ? [] : [...now.seats, SPECTATOR];
  if (panes.map(({ player }) => player).join() !== viewers.map(({ player }) => player).join()) {
    panes = viewers.map((viewer, i) => pane(viewer, viewer === SPECTATOR ? -1 : i));
    $("panes").replaceChildren(...panes.map(({ section }) => section));
  }
  const bots = now.games.find(({ name }) => name === now.setup.game)?.bots;
  for (const p of panes) {
    // The built-in table follows to the next table. The author's page starts afresh, because it may not expect to go back.
    const own = p.seat >= 0 && now.ownPage && input("own").checked;
    const wanted = own ? `table ${now.table}` : "built-in";
    if (p.loaded !== wanted) p.frame.contentWindow?.location.replace(own ? "/" : `/_playground/table#/${p.seat < 0 ? "watch/1" : "table"}`);
    p.loaded = wanted;
    const { bot = false, status = "", signalTo = "", chatTo = "" } = now.seats[p.seat] ?? {};
    Object.assign(p.bot, { checked: bot, disabled: !bots, title: bots ? "" : "The game has neither a list of moves nor a bot function" });
    p.status.textContent = status;
    p.hearers.textContent = [signalTo && `Signals → ${signalTo}`, chatTo && `Chat → ${chatTo}`].filter(Boolean).join("\n");
    p.hearers.hidden = !signalTo && !chatTo;
    p.signals.hidden = !signalTo;
    p.section.classList.toggle("active", status.includes("move"));
  }
}

/** @param {Overview["guests"]} guests */
function showGuests(guests) {
  const focused = document.activeElement?.ariaLabel;
  $("chairs").hidden = !guests;
  $("guests").replaceChildren(...(guests ?? []).map(({ player, name, seat, sitsOut }) => element("li", {},
    element("b", {}, name), element("small", {}, seat < 0 ? "not dealt in" : `seat ${seat}`),
    element("label", {}, element("input", { type: "checkbox", checked: sitsOut, ariaLabel: `Sit out: ${name}`, onchange: () => void send({ do: "sit_out", player, on: !sitsOut }) }), "Sit out"),
    element("button", { type: "button", ariaLabel: `Leave: ${name}`, onclick: () => void send({ do: "leave", player }) }, "Leave"))));
  [...$("guests").querySelectorAll("input")].find(({ ariaLabel }) => ariaLabel === focused)?.focus();
}

/** @param {Overview} now */
function showMoves({ moves, position, table }) {
  const focused = $("moves").contains(document.activeElement);
  /** @type {Move[]} */
  const all = [{ text: "setup" }, ...moves];
  $("moves").replaceChildren(...all.map(({ text, bot, failure }, n) => element("li", {},
    element("button", { className: failure ? "failed" : n > position ? "later" : "", ariaCurrent: n === position ? "step" : null, onclick: () => void send({ do: "go", position: n }) },
      element("small", {}, `${n}`), element("span", {}, text), ...(failure || bot ? [element("em", {}, failure ? "failed" : "bot")] : [])))));
  const [current, next] = [position, position + 1].map((n) => $("moves").children[n]?.querySelector("button"));
  for (const button of [next, current]) button?.scrollIntoView({ block: "nearest" });
  if (focused) current?.focus();
  input("back").disabled = position === 0;
  input("forward").disabled = table === 0 || position === moves.length;
}

/** @param {Overview} now */
function showBanner({ moves, position, failure, table }) {
  const next = moves[position];
  $("banner").hidden = table !== 0 && !next;
  $("banner").classList.toggle("failed", !!(failure || next?.failure));
  const trace = failure || next?.failure || "";
  if (trace !== $("trace").textContent) {
    $("trace").textContent = trace;
    $("trace").scrollTop = trace.includes("Traceback") ? $("trace").scrollHeight : 0; // Python puts the cause last
  }
  $("continue").hidden = table === 0;
  if (table === 0) $("situation").textContent = "No hand could be dealt. Save a fix, or change the setup under New table.";
  else if (next?.failure) $("situation").textContent = `Move ${position + 1} failed: ${next.text}. This is the position before it. Save a fix, or play something else.`;
  else $("situation").textContent = `Paused ${position === 0 ? "at the setup" : `after move ${position}`}. Click a later move to replay it. A new move replaces the later ones.`;
}

/** @param {Line[]} lines */
function showConsole(lines) {
  $("console").replaceChildren(...lines.filter(({ number }) => number > cleared).map(({ kind, text }) => element("li", { className: kind }, text)));
  $("console").lastElementChild?.scrollIntoView({ block: "nearest" });
}

/** @param {Overview} now */
function show(now) {
  const last = shown;
  shown = now;
  $("title").textContent = `${now.setup.game} · seed ${now.setup.seed}${now.setup.totals ? ` · hand ${now.setup.hand ?? 1} · totals ${now.setup.totals.join(", ")}` : ""}`;
  input("next").disabled = !now.over || now.last;
  $("own-page").hidden = !now.ownPage;
  input("enforce").checked = now.enforced;
  input("timeout").disabled = now.table === 0 || now.over;
  input("open-save").disabled = now.table === 0;
  $("ending").textContent = now.ending;
  if (now.setup.seed !== last?.setup.seed) $("notice").textContent = ""; // it was about the previous hand
  if (JSON.stringify(now.guests) !== JSON.stringify(last?.guests)) showGuests(now.guests);
  showPanes(now);
  showBanner(now);
  if (now.table !== last?.table || now.position !== last.position || now.moves.length !== last.moves.length) {
    showMoves(now);
    const state = parse(now.state);
    const changes = now.position === 0 ? [] : compare(parse(now.before), state);
    $("changes-title").textContent = now.position === 0 ? "Changes" : `Changes of move ${now.position}`;
    $("changes").replaceChildren(...changeList(changes));
    $("state").replaceChildren(...tree(state, changes));
  }
  if (now.console.at(-1)?.number !== last?.console.at(-1)?.number) showConsole(now.console);
}

/** Fills the form for a new table. @param {string} name */
function offer(name) {
  const game = shown?.games.find((game) => game.name === name);
  if (!shown || !game) return;
  /** @type {Setup} */
  const setup = name === shown.setup.game ? shown.setup : { game: name, seats: game.minSeats, dealer: 0, seed: "" };
  const text = (/** @type {unknown} */ value) => (value === undefined ? "" : JSON.stringify(value));
  $("game").replaceChildren(...shown.games.map((other) => element("option", { selected: other === game }, other.name)));
  Object.assign(input("seats"), { min: game.minSeats, max: game.maxSeats, value: setup.seats });
  input("dealer").value = `${setup.dealer}`;
  for (const id of ["seed", "hand", "totals", "carried"]) input(id).value = "";
  input("options").value = text(setup.options) || game.options;
  input("data").value = text(setup.data);
  input("seat_data").value = text(setup.seat_data);
}

$("game").onchange = () => offer(input("game").value);
$("open-new").onclick = () => {
  offer(shown?.games.find(({ name }) => name === shown?.setup.game)?.name ?? shown?.games[0]?.name ?? "");
  $("new-error").textContent = "";
  dialog("new").showModal();
};
$("new").onsubmit = async (event) => {
  event.preventDefault();
  /** @type {Record<string, unknown>} */
  const setup = { game: input("game").value, seats: input("seats").valueAsNumber, dealer: input("dealer").valueAsNumber, seed: input("seed").value };
  for (const id of ["options", "data", "seat_data", "hand", "totals", "carried"]) {
    try {
      if (input(id).value.trim() !== "") setup[id] = JSON.parse(input(id).value);
    } catch (err) {
      $("new-error").textContent = `${input(id).labels?.[0].firstChild?.textContent}: ${/** @type {Error} */ (err).message}`;
      return;
    }
  }
  if (await send({ do: "new", setup }, $("new-error"))) dialog("new").close();
};

$("chairs").onsubmit = (event) => {
  event.preventDefault();
  try {
    const text = input("newcomer").value.trim();
    void send({ do: "arrive", data: text === "" ? undefined : JSON.parse(text) });
  } catch (err) {
    $("notice").textContent = `Seat data: ${/** @type {Error} */ (err).message}`;
  }
};

$("open-save").onclick = () => {
  if (!shown) return;
  const { position, moves } = shown;
  $("save-what").textContent = moves[position]?.faulty
    ? `The case ends with move ${position + 1}, so the tests fail until the rules can play it.`
    : `The case has the seed and ${position} ${position === 1 ? "move" : "moves"}. The tests replay it and expect the state that is shown.`;
  $("save-error").textContent = "";
  dialog("save").showModal();
};
$("save").onsubmit = async (event) => {
  event.preventDefault();
  const saved = await send({ do: "save", name: input("name").value }, $("save-error"));
  if (!saved) return;
  dialog("save").close();
  $("notice").textContent = `Saved ${saved.path}`;
};

for (const button of document.querySelectorAll("[data-close]")) button.addEventListener("click", () => button.closest("dialog")?.close());
$("own").onchange = () => shown && showPanes(shown);
$("enforce").onchange = () => send({ do: "enforce", on: input("enforce").checked });
$("timeout").onclick = () => send({ do: "timeout" });
$("next").onclick = () => send({ do: "next" });
$("continue").onclick = () => send({ do: "continue" });
$("back").onclick = () => shown && send({ do: "go", position: shown.position - 1 });
$("forward").onclick = () => shown && send({ do: "go", position: shown.position + 1 });
$("clear").onclick = () => {
  cleared = shown?.console.at(-1)?.number ?? 0;
  showConsole([]);
};

// A restarted playground has another address and token, so there is no point in retrying.
for (;;) {
  const reply = await fetch(`overview?after=${shown?.revision}`, { headers }).catch(() => undefined);
  const body = await reply?.json().catch(() => undefined);
  if (!reply?.ok || !body) {
    const why = body?.error ? `No access: ${body.error}.` : "The playground has stopped. Start it again, and open the address that it prints.";
    document.body.replaceChildren(element("main", { className: "stopped" }, element("h1", {}, "Playground"), element("p", { role: "alert" }, why)));
    break;
  }
  show(body);
}
