import { Socket } from "node:net";
import { createHash } from "node:crypto";
import { inspect } from "node:util";
import { Worker } from "node:worker_threads";
/** Words that authors use in place of ours. */
var SYNONYMS = [
	[/players?/, "seats"],
	[/^(num)?seats$/, "maxseats"],
	[/^on/, ""],
	[/^(turn|move|time)(limit|time)?(ms)?$|^timeoutms$/, "limitms"],
	[/^(limit|reserve|increment)$/, "$1ms"],
	[/^rounds$/, "hands"],
	[/^(description|rules)$/, "help"],
	[/^(legal|valid)moves$/, "moves"]
];
/** Reports whether one insertion, deletion, replacement or swap turns a into b. */
function oneEditApart(a, b) {
	let i = 0;
	while (i < a.length && a[i] === b[i]) i++;
	const sameRest = (skipA, skipB) => a.slice(i + skipA) === b.slice(i + skipB);
	return sameRest(1, 1) || sameRest(1, 0) || sameRest(0, 1) || a[i] === b[i + 1] && a[i + 1] === b[i] && sameRest(2, 2);
}
function methodsOf(game) {
	const prototype = Object.getPrototypeOf(game);
	return prototype && prototype !== Object.prototype ? Object.getOwnPropertyNames(prototype) : [];
}
/** Reports whether the source of one of the game's functions, besides the named one, has a text. */
function mentions(game, besides, text) {
	return [...Object.keys(game), ...methodsOf(game)].filter((key) => key !== besides).map((key) => Reflect.get(game, key)).some((f) => typeof f === "function" && String(f).includes(text));
}
/** Reports whether a function's first parameter is named state. */
function takesStateFirst(member) {
	return /^[^(]*\(\s*state\b|^(async\s+)?state\s*=>/.test(String(member));
}
/**
* Describes each key of a game that has no effect. A key in capitals or with a leading underscore is the author's own. So is one that
* resembles no setting that the game lacks, if it is a function or the game reads it, and any function that the game calls.
*/
function misspelt(game, functions, settings) {
	const methods = methodsOf(game);
	const known = [...functions, ...settings];
	return [...Object.keys(game), ...methods].filter((key) => !known.includes(key) && !/^_|^[A-Z0-9_]+$/.test(key)).flatMap((key) => {
		const isFunction = methods.includes(key) || typeof Reflect.get(game, key) === "function";
		if (isFunction && mentions(game, key, `.${key}(`)) return [];
		const missing = (isFunction ? functions : settings).filter((name) => !(name in game));
		const plain = key.toLowerCase().replaceAll("_", "");
		const translated = SYNONYMS.reduce((name, [theirs, ours]) => name.replace(theirs, ours), plain);
		const meant = missing.find((name) => name.toLowerCase() === translated) ?? missing.find((name) => oneEditApart(name.toLowerCase(), plain));
		if (meant) return [`"${key}" is not a setting; did you mean "${meant}"? If it is your own, name it "_${key}"`];
		return isFunction || mentions(game, key, `.${key}`) ? [] : [`"${key}" is not a setting. If it is your own, name it "_${key}"`];
	});
}
/** Describes each key of an object of settings that is not among the known ones. */
function unknownKeys(what, object, known) {
	return Object.keys(object).filter((key) => !known.includes(key)).map((key) => `${what}: "${key}" is not a setting; use ${known.join(", ")}`);
}
/** Throws if there are any mistakes, and names all of them. */
function refuse(mistakes) {
	if (mistakes.length > 0) throw new TypeError(mistakes.join("\n"));
}
var WITHOUT_BRACES = /^(async\s*)?\([^)]*\)\s*=>\s*[^\s{]/;
/**
* Throws if a function that must change the state in place has returned what may be a refusal or a new state. An arrow function
* without braces cannot help returning a value, such as the length after a push or what it has assigned.
*/
function checkReturned(name, member, returned, state) {
	if (returned === void 0 || returned === null || returned === true || returned === state) return;
	if ((typeof returned === "number" || returned !== false && contains(state, returned)) && WITHOUT_BRACES.test(String(member))) return;
	throw new TypeError(`${name} must change the state in place and return nothing${name === "move" ? "; to refuse a move, throw new Reject(\"reason\")" : ""}`);
}
function contains(value, part, depth = 8) {
	return value === part || depth > 0 && typeof value === "object" && value !== null && Object.values(value).some((member) => contains(member, part, depth - 1));
}
/** The optional functions, with their parameters. */
var PARAMETERS = {
	moves: ["state", "seat"],
	bot: [
		"view",
		"moves",
		"random"
	],
	timeout: [
		"table",
		"state",
		"seat"
	],
	resign: [
		"table",
		"state",
		"seat"
	],
	stage: ["state"],
	prompt: ["state", "seat"],
	phase: ["state"],
	expire: ["table", "state"],
	validate: ["table"],
	unrated: ["state"],
	carry: ["table", "state"],
	roundOver: ["table", "state"],
	finished: ["state", "seat"],
	afterHand: [
		"table",
		"state",
		"ending"
	],
	signalTo: ["state", "seat"],
	chatTo: ["state", "seat"]
};
var NAMES = Object.keys(PARAMETERS);
var isRecord = (value) => typeof value === "object" && value !== null && !Array.isArray(value);
/** phase and expire count only together. */
var group = (name) => name === "phase" || name === "expire" ? ["phase", "expire"] : [name];
function needs(name) {
	const signatures = group(name).map((each) => `${each}(${PARAMETERS[each].join(", ")})`);
	return `${signatures.length > 1 ? "the functions" : "a function"} ${signatures.join(" and ")}`;
}
function fits(game, name) {
	const member = game[name];
	return typeof member === "function" && member.length <= PARAMETERS[name].length && !(PARAMETERS[name][0] === "table" && takesStateFirst(member));
}
/** Returns the functions of PARAMETERS that a game has. It throws for a member that cannot be the function of its name. */
function findFunctions(game) {
	const found = { has: {} };
	for (const name of NAMES.filter((each) => game[each])) {
		if (!group(name).every((each) => fits(game, each))) throw new TypeError(`"${name}" needs ${needs(name)}; if it is your own, rename it`);
		found.has[name] = true;
	}
	if (isRecord(game.inventory) && isRecord(game.inventory.initial)) found.inventory = true;
	if (found.has.afterHand && (found.has.carry || found.has.roundOver)) throw new TypeError("\"afterHand\" replaces \"carry\" and \"roundOver\", so the game cannot have both");
	return found;
}
var REQUESTS = 3;
/** Writes the first line, answers each further line in order, and exits the process when the other end closes. flag names the option that starts the worker. */
function answerLines(flag, first, answer) {
	let requests, replies;
	try {
		requests = new Socket({
			fd: REQUESTS,
			readable: true,
			writable: false
		});
		replies = new Socket({
			fd: 4,
			readable: false,
			writable: true
		});
	} catch (cause) {
		throw new Error(`file descriptors 3 and 4 are not pipes; ${flag} must run node directly, because npm and npx close them`, { cause });
	}
	replies.on("error", () => process.exit(0));
	replies.write(`${first}\n`);
	let partial = "";
	let previous = Promise.resolve();
	requests.setEncoding("utf8").on("data", (chunk) => {
		const lines = chunk.split("\n");
		lines[0] = partial + lines[0];
		partial = lines.pop();
		for (const line of lines) previous = previous.then(async () => replies.write(`${await answer(line)}\n`));
	});
	requests.on("close", () => process.exit(0));
}
var FROM_THE_END = [...[
	"at",
	"slice",
	"splice"
].map((method) => ({
	owner: Array.prototype,
	method
})), ...["at", "slice"].map((method) => ({
	owner: String.prototype,
	method
}))].map(({ owner, method }) => ({
	owner,
	method,
	original: owner[method]
}));
/** Runs a function with a spy, until it returns or first awaits. */
function spied(run, spy) {
	for (const { owner, method, original } of FROM_THE_END) owner[method] = function(...args) {
		if (!(typeof args[0] === "number" && spy(method, this, args[0]))) return original.apply(this, args);
		return original.apply(typeof this === "string" ? "" : [], args);
	};
	try {
		return run();
	} finally {
		for (const { owner, method, original } of FROM_THE_END) owner[method] = original;
	}
}
var textOf = (value) => JSON.stringify(value, (_key, part) => typeof part === "bigint" ? `${part}` : part);
var alike = (call, method, items) => call.method === method && call.items === textOf(items);
/** Returns those of the spectators' calls whose index moves in equal steps with the seat. */
async function bySeat(view, seats, calls) {
	const steps = [];
	for (let seat = 0; seat < Math.min(seats, 2); seat++) {
		const seen = calls.map(() => /* @__PURE__ */ new Set());
		await spied(() => view(seat), (method, items, index) => {
			for (const [i, call] of calls.entries()) if (index > call.index && alike(call, method, items)) seen[i].add((index - call.index) / (seat + 1));
			return false;
		});
		steps.push(seen);
	}
	return calls.filter((_, i) => [...steps[0][i]].some((step) => steps.every((seen) => seen[i].has(step))));
}
/** Returns the spectators' view, and a warning if it has treated them as a seat. `view` must use a new copy of the state each time. */
async function publicView(view, seats) {
	const advice = "Spectators are seat -1, so test for seat === PUBLIC first";
	try {
		const calls = [];
		const plain = await spied(() => view(-1), (method, items, index) => {
			if (index < 0) calls.push({
				method,
				items: textOf(items),
				index
			});
			return false;
		});
		const mistakes = calls.length > 0 ? await bySeat(view, seats, calls) : [];
		if (mistakes.length === 0) return { shown: plain };
		const shown = await spied(() => view(-1), (method, items, index) => mistakes.some((call) => call.index === index && alike(call, method, items)));
		if (textOf(shown) === textOf(plain)) return { shown };
		return {
			shown,
			warning: `view uses the spectators' seat as an index in ${mistakes[0].method}(), which finds nothing. ${advice}`
		};
	} catch (err) {
		return {
			shown: {},
			warning: `view failed for spectators, so their view is empty. ${advice}\n${inspect(err)}`
		};
	}
}
/** The seat of spectators in Game.view, and in the lists of Game.signalTo and Game.chatTo. */
var PUBLIC = -1;
/** Throw this in Game.move, Game.validate or Inventory.change to refuse a move, a setup or a request. The changes are discarded and the player is shown the message. */
var Reject = class extends Error {
	name = "Reject";
};
var REQUIRED = [
	"setup",
	"active",
	"move",
	"view",
	"result"
];
var ROUND_SETTINGS = [
	"openSeats",
	"drawOffers",
	"perfectInformation",
	"openReplays"
];
var SETTINGS = [
	"name",
	"title",
	"help",
	"minSeats",
	"maxSeats",
	"version",
	"scoring",
	"limitMs",
	"reserveMs",
	"incrementMs",
	"hands",
	"teams",
	"absence",
	"untimedRooms",
	"hiddenClocks",
	"noSpectators",
	"botStrength",
	"moveShape"
];
var isText = (value) => typeof value === "string";
var isTeam = (value) => Array.isArray(value) && value.every(Number.isInteger);
var FLAG = ["true or false", (value) => typeof value === "boolean"];
/** The types of settings whose names an author may take for a constant. The node checks the others. */
var SHAPES = {
	title: ["a string", isText],
	help: ["a string", isText],
	hands: ["a whole number", Number.isInteger],
	teams: ["an array of arrays of seats", (value) => Array.isArray(value) && value.every(isTeam)],
	botStrength: ["\"weak\", \"middle\" or \"strong\"", (value) => value === "weak" || value === "middle" || value === "strong"],
	moveShape: ["names of types, such as { bid: \"integer\" }", (value) => !notJSON(value)],
	openSeats: FLAG,
	drawOffers: FLAG,
	perfectInformation: FLAG,
	openReplays: FLAG
};
var OPTION_KEYS = [
	"default",
	"label",
	"min",
	"max",
	"choices"
];
/** Describes a setting's value if it has the wrong type, or if JSON would drop it. */
function misshapen(game, name) {
	const value = Reflect.get(game, name);
	const [type, fits] = SHAPES[name] ?? [];
	if (value === void 0) return [];
	if (typeof value === "function") return [`"${name}" needs a value, not a function; if it is your own, rename it`];
	if (typeof value === "number" && !Number.isFinite(value)) return [`"${name}" cannot be ${value}`];
	return fits && !fits(value) ? [`"${name}" needs ${type}; if it is your own, rename it`] : [];
}
/** @internal For adapters: marks a timeout function that plays for the seat, so that a correspondence match resigns the seat instead. */
function asBot(timeout) {
	return Object.assign(timeout, { playsAsBot: true });
}
var snakeCase = (name) => name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);
/** Returns the first line that a worker writes. The node validates the settings. */
function description(game, found = findFunctions(game)) {
	for (const name of REQUIRED) if (typeof game[name] !== "function") throw new TypeError(`the game needs a function "${name}"`);
	refuse([
		...misspelt(game, [
			...REQUIRED,
			...Object.keys(PARAMETERS),
			"encode"
		], [
			...SETTINGS,
			...ROUND_SETTINGS,
			"options",
			"partialMoves",
			"inventory",
			"warnings"
		]),
		...[...SETTINGS, ...ROUND_SETTINGS].flatMap((name) => misshapen(game, name)),
		...Object.entries(game.options ?? {}).flatMap(([key, option]) => isRecord(option) ? unknownKeys(`option "${key}"`, option, OPTION_KEYS) : []),
		...inventoryMistakes(game.inventory, found)
	]);
	const { signalTo, chatTo } = found.has;
	let protocol = found.inventory ? 3 : 1;
	if (signalTo || chatTo) protocol = 4;
	return JSON.stringify({
		protocol,
		signal_to: signalTo,
		chat_to: chatTo,
		check: true,
		...Object.fromEntries(SETTINGS.map((name) => [snakeCase(name), game[name]])),
		options: Object.entries(game.options ?? {}).map(([key, option]) => ({
			key,
			...option
		})),
		moves: !!game.moves,
		partial_moves: !!game.partialMoves,
		bot: !!game.bot,
		timeout: !!game.timeout,
		resign: !!game.resign,
		bot_timeout: typeof game.timeout === "function" && "playsAsBot" in game.timeout || void 0,
		...Object.fromEntries(ROUND_SETTINGS.filter((name) => game[name] === true).map((name) => [snakeCase(name), true])),
		carries: found.has.carry ?? found.has.afterHand,
		ends_round: found.has.roundOver ?? found.has.afterHand,
		after_hand: found.has.afterHand,
		inventory: found.inventory && declaration(game.inventory),
		validate: found.has.validate,
		warnings: game.warnings?.length ? game.warnings : void 0
	});
}
/** Completes a player's inventory, which the table may have read before the game gained a key. */
function filled(player, initial) {
	if (!player?.inventory || !initial) return player;
	return {
		...player,
		inventory: {
			...structuredClone(initial),
			...player.inventory
		}
	};
}
function inventoryMistakes(inventory, found) {
	if (inventory === void 0) return [];
	if (!found.inventory) return ["\"inventory\" needs an object such as { initial: { coins: 0 } }; if it is your own, rename it"];
	return misspelt(inventory, ["change"], [
		"initial",
		"hostedChanges",
		"fill"
	]).map((mistake) => `inventory: ${mistake}`);
}
function declaration({ initial, change, hostedChanges }) {
	return {
		initial: JSON.parse(encode("inventory.initial", initial)),
		change: !!change,
		hosted_changes: hostedChanges,
		fill: true
	};
}
/** Returns the reply to a request line. An exception in the game becomes an error reply. */
async function answer(game, line, found = findFunctions(game)) {
	const request = JSON.parse(line);
	try {
		return `{"id":${request.id},${await perform(game, found, request)}}`;
	} catch (err) {
		const standard = {
			move: "illegal move",
			validate: "invalid setup",
			inventory: "invalid request"
		}[request.op];
		return JSON.stringify(err instanceof Reject && standard ? {
			id: request.id,
			reject: err.message || standard
		} : {
			id: request.id,
			error: inspect(err)
		});
	}
}
/** Returns the members of a reply other than its id. */
async function perform(game, found, request) {
	const { op, seats, dealer, version, state, seat } = request;
	if (op === "inventory" && game.inventory?.change) {
		const changed = await game.inventory.change(request.inventory, request.request);
		if (!isRecord(changed)) throw new TypeError("inventory.change must return the new inventory, or throw Reject");
		return `"inventory":${encode("inventory", changed)}`;
	}
	const options = request.options ?? {};
	for (const key in game.options) options[key] ??= game.options[key].default;
	let forfeited = false;
	let noIncrement = false;
	const table = {
		seats,
		dealer,
		version,
		options,
		random: seeded(request.seed),
		players: Array.from({ length: seats }, (_, seat) => ({
			id: "",
			name: "",
			team: seat,
			chair: seat + 1,
			...filled(request.players?.[seat], game.inventory?.initial)
		})),
		data: request.data,
		untimed: !!request.untimed,
		elapsedMs: request.elapsed_ms ?? 0,
		late: request.late ?? (op === "timeout" ? [seat] : []),
		forfeit() {
			if (op !== "timeout") throw new Error("only timeout may call table.forfeit");
			forfeited = true;
		},
		hand: request.hand ?? 0,
		totals: request.totals ?? new Array(seats).fill(0),
		carried: request.carried,
		openSeats: !!request.open_seats,
		...request.origin && { origin: request.origin },
		noIncrement() {
			noIncrement = op === "move";
		}
	};
	if (op === "setup") return position(game, found, seats, await game.setup(table));
	if (op === "check") return position(game, found, seats, state, undefinedAsNull);
	if (op === "conclude" && found.has.afterHand) return outcome(found, seats, await game.afterHand(table, state, endingOf(request)));
	if (op === "conclude") return conclusion(game, found, table, state, !!request.cut_short);
	if (op === "bot" && game.bot) return `"move":${encode("move", await game.bot(request.view, request.moves ?? [], table.random))}`;
	if (op === "validate" && game.validate) {
		const verdict = await game.validate(table);
		if (verdict !== void 0 && verdict !== true) throw new TypeError("validate must return nothing, or throw Reject");
		return "\"reject\":null";
	}
	let returned;
	if (op === "move") returned = await game.move(table, state, seat, request.move);
	else if (op === "timeout" && game.timeout) returned = await game.timeout(table, state, seat);
	else if (op === "resign" && game.resign) returned = await game.resign(table, state, seat);
	else if (op === "expire" && game.expire) returned = await game.expire(table, state);
	else throw new Error(`unsupported request "${op}"`);
	checkReturned(op, game[op], returned, state);
	if (forfeited) return "\"forfeit\":true";
	const reply = await position(game, found, seats, state) + (noIncrement ? ",\"no_increment\":true" : "");
	const warnings = game.warnings?.splice(0) ?? [];
	return warnings.length > 0 ? `${reply},"warnings":${JSON.stringify(warnings)}` : reply;
}
/** A table that began before the script had afterHand says only whether a forfeit has cut the hand short. */
function endingOf({ ending, cut_short }) {
	const { reason = cut_short ? "forfeit" : "result", seats = [], scores = [], resigned = [] } = ending ?? {};
	return {
		reason,
		seats,
		scores,
		resigned
	};
}
var isScores = (value, seats) => Array.isArray(value) && value.length === seats && Array.from(value).every(Number.isSafeInteger);
/** Checks and encodes what afterHand has returned. */
function outcome(found, seats, returned) {
	const keys = [
		"carry",
		"roundOver",
		"places",
		...found.inventory ? ["changes"] : []
	];
	const value = returned || {};
	const expected = `afterHand must return nothing or an object with the keys ${keys.join(", ")}`;
	if (typeof value !== "object" || Array.isArray(value)) throw new TypeError(`${expected}, not ${Array.isArray(value) ? "an array" : inspect(value)}`);
	const unknown = Object.keys(value).find((key) => !keys.includes(key));
	if (unknown !== void 0) throw new TypeError(`${expected}; "${unknown}" is not one of them`);
	const { carry = null, roundOver, places = null, changes = null } = value;
	if (typeof (roundOver ?? false) !== "boolean") throw new TypeError(`roundOver must be true or false, not ${inspect(roundOver)}`);
	if (places !== null && !isScores(places, seats)) throw new TypeError(`places must be ${seats} whole numbers, not ${inspect(places)}`);
	const reply = `"ends_round":${!!roundOver},"carry":${encode("carry", carry)},"places":${JSON.stringify(places)}`;
	if (changes === null) return reply;
	if (!Array.isArray(changes) || changes.length !== seats) throw new TypeError(`changes must be an array with a change or null for each of the ${seats} seats`);
	return `${reply},"inventory_changes":${encode("changes", Array.from(changes, (change) => change || null))}`;
}
/** Calls carry and roundOver. */
async function conclusion(game, { has }, table, state, cutShort) {
	const ends = has.roundOver && await game.roundOver(table, structuredClone(state));
	const carried = has.carry && !cutShort ? await game.carry(table, state) : null;
	return `"ends_round":${!!ends},"carry":${encode("carry", carried ?? null)}`;
}
async function finishedSeats(game, seats, state) {
	const finished = [];
	for (let seat = 0; seat < seats; seat++) if (await game.finished(state, seat)) finished.push(seat);
	return finished;
}
async function encodeViews(game, seats, state, replacer) {
	const saved = encode("state", state);
	const views = [];
	const view = (seat) => game.view(JSON.parse(saved), seat);
	const { shown, warning } = await publicView(view, seats);
	for (let seat = -1; seat < seats; seat++) {
		const text = encode("view", seat === -1 ? shown : await view(seat), replacer);
		if (text[0] !== "{") throw new TypeError(`the view of seat ${seat} must be an object`);
		views.push(text);
	}
	return {
		state: saved,
		public: views.shift(),
		views,
		warning
	};
}
async function position(game, found, seats, state, replacer) {
	if (typeof state !== "object" || state === null) throw new TypeError(`setup must return an object or an array, not ${inspect(state)}`);
	const texts = game.encode?.(state) ?? await encodeViews(game, seats, state, replacer);
	const views = texts.views.map((own) => own === texts.public ? "null" : own);
	let reply = `"state":${texts.state},"public":${texts.public}`;
	if (texts.warning) reply += `,"warnings":${JSON.stringify([texts.warning])}`;
	if (views.some((own) => own !== "null")) reply += `,"views":[${views.join()}]`;
	if (found.has.finished) reply += `,"finished_seats":[${(await finishedSeats(game, seats, state)).join()}]`;
	const result = await game.result(state);
	if (result !== void 0 && result !== null && result !== false) {
		if (!isScores(result, seats)) throw new TypeError(`result must return ${seats} whole numbers, not ${inspect(result)}`);
		return `${reply},"active":[],"result":[${result.join()}]${found.has.unrated && await game.unrated(state) ? ",\"unrated\":true" : ""}`;
	}
	const active = [];
	const moves = new Array(seats).fill("null");
	const prompts = [...moves];
	for (let seat = 0; seat < seats; seat++) {
		if (!await game.active(state, seat)) continue;
		active.push(seat);
		const prompt = found.has.prompt && await game.prompt(state, seat);
		if (prompt) prompts[seat] = terms("prompt", prompt, [
			"limitMs",
			"optional",
			"secret"
		]);
		if (!game.moves) continue;
		const list = await game.moves(state, seat);
		if (!Array.isArray(list)) throw new TypeError(`moves must return an array, not ${inspect(list)}`);
		moves[seat] = encode("moves", list);
	}
	const phase = found.has.phase && await game.phase(state);
	if (active.length === 0 && !phase) throw new Error("the hand has no result, and no seat is active");
	reply += `,"active":[${active.join()}]`;
	if (phase) reply += `,"phase":${terms("phase", phase, [
		"key",
		"limitMs",
		"keepPrompts"
	])}`;
	if (prompts.some((prompt) => prompt !== "null")) reply += `,"prompts":[${prompts.join()}]`;
	if (game.moves) reply += `,"moves":[${moves.join()}]`;
	for (const name of ["signalTo", "chatTo"]) if (found.has[name]) reply += `,"${snakeCase(name)}":${await audiences(name, seats, (seat) => game[name](state, seat))}`;
	if (game.stage) {
		const stage = await game.stage(state);
		if (!Number.isSafeInteger(stage)) throw new TypeError(`stage must return a whole number, not ${inspect(stage)}`);
		reply += `,"stage":${stage}`;
	}
	return reply;
}
/** Checks and encodes what signalTo or chatTo returns for each seat. */
async function audiences(name, seats, listOf) {
	const isSeat = (value) => Number.isInteger(value) && Number(value) >= -1 && Number(value) < seats;
	const lists = [];
	for (let seat = 0; seat < seats; seat++) {
		const list = await listOf(seat);
		if (!Array.isArray(list) || !Array.from(list).every(isSeat)) throw new TypeError(`${name} must return an array of seats from 0 to ${seats - 1}, or PUBLIC, but for seat ${seat} it returned ${inspect(list)}`);
		lists.push(`[${list.join()}]`);
	}
	return `[${lists.join()}]`;
}
/** Checks and encodes a prompt or a phase. A misspelt key is an error, because it could make a secret prompt public. */
function terms(name, value, keys) {
	if (typeof value !== "object" || Object.keys(value).some((key) => !keys.includes(key))) throw new TypeError(`${name} must return nothing or an object with the keys ${keys.join(", ")}, not ${inspect(value)}`);
	const { key, limitMs, optional, secret, keepPrompts } = value;
	if ((name === "phase" || limitMs !== void 0) && !Number.isSafeInteger(limitMs)) throw new TypeError(`limitMs of a ${name} must be a whole number, not ${inspect(limitMs)}`);
	if (name === "prompt") return JSON.stringify({
		limit_ms: limitMs,
		optional: !!optional,
		secret: !!secret
	});
	if (typeof key !== "string" && !Number.isFinite(key)) throw new TypeError(`the key of a phase must be a string or a number, not ${inspect(key)}`);
	return JSON.stringify({
		key: `${key}`,
		limit_ms: limitMs,
		keep_prompts: !!keepPrompts
	});
}
/** Lets the node tell a view field that has lost its value from one that the view no longer has. */
var undefinedAsNull = (_, value) => value ?? null;
/** JSON.stringify for values that survive it unchanged, apart from undefined properties. */
function encode(name, value, replacer) {
	const problem = notJSON(value);
	if (problem) throw new TypeError(`${name}${problem}, which JSON cannot hold`);
	return JSON.stringify(value, replacer);
}
var MAX_DEPTH = 200;
/** Returns the path and kind of the first part of value that JSON would change, or "". */
function notJSON(value, depth = 0) {
	if (value === null || typeof value === "string" || typeof value === "boolean" || Number.isFinite(value)) return "";
	if (typeof value !== "object") return ` is ${inspect(value)}`;
	if (depth > MAX_DEPTH) return ` is circular or more than ${MAX_DEPTH} levels deep`;
	if (Array.isArray(value)) {
		for (let i = 0; i < value.length; i++) {
			const problem = notJSON(value[i], depth + 1);
			if (problem) return `[${i}]${problem}`;
		}
		return "";
	}
	const prototype = Object.getPrototypeOf(value);
	if (prototype !== null && prototype !== Object.prototype) return ` is an instance of ${prototype.constructor?.name}`;
	for (const key in value) {
		const member = value[key];
		const problem = member === void 0 ? "" : notJSON(member, depth + 1);
		if (problem) return `.${key}${problem}`;
	}
	return "";
}
/** SHA-256 in counter mode, so that a player's own cards reveal nothing about the rest of a shuffle. */
function seeded(seed) {
	let block;
	let drawn = 0;
	function float() {
		const slot = drawn++ % 5;
		if (slot === 0) block = createHash("sha256").update(`${seed}:${drawn}`).digest();
		return block.readUIntBE(slot * 6, 6) / 2 ** 48;
	}
	function int(n) {
		if (!Number.isSafeInteger(n) || n < 1) throw new RangeError(`random.int needs a positive whole number, not ${inspect(n)}`);
		return Math.floor(float() * n);
	}
	function shuffle(items) {
		const out = [...items];
		for (let i = out.length - 1; i > 0; i--) {
			const j = int(i + 1);
			[out[i], out[j]] = [out[j], out[i]];
		}
		return out;
	}
	return {
		float,
		int,
		shuffle
	};
}
var WATCHDOG = `
const { Session } = process.getBuiltinModule("node:inspector");
const { writeSync } = process.getBuiltinModule("node:fs");
const { busy, replies } = process.getBuiltinModule("node:worker_threads").workerData;
const files = new Map();
let looks = 0;
let session;
let restsUntil = 0; // because a stack costs the script time

function report({ params }) {
  const line = ({ functionName, location: at }) => "at " + (functionName || "<anonymous>") + " (" + files.get(at.scriptId) + ":" + (at.lineNumber + 1) + ")";
  if (Atomics.load(busy, 0)) writeSync(replies, JSON.stringify({ stack: params.callFrames.slice(0, 10).map(line).join("\\n") }) + "\\n");
  session.disconnect();
  session = undefined;
}

setInterval(() => {
  looks = Atomics.load(busy, 0) ? looks + 1 : 0;
  if (looks < 4 || session || performance.now() < restsUntil) return;
  restsUntil = performance.now() + 4000;
  session = new Session();
  session.connectToMainThread();
  session.on("Debugger.scriptParsed", ({ params }) => files.set(params.scriptId, params.url));
  session.once("Debugger.paused", report);
  session.post("Debugger.enable");
  session.post("Debugger.pause");
}, 200);
`;
/** Returns answer, watched by a thread that reports its stack while it keeps the process busy. */
function watchForSlowness(answer) {
	const busy = new Int32Array(new SharedArrayBuffer(4));
	new Worker(WATCHDOG, {
		eval: true,
		execArgv: [],
		workerData: {
			busy,
			replies: 4
		}
	}).on("error", (error) => console.error("stacks of slow calls are not available:", error)).unref();
	return (line) => {
		Atomics.store(busy, 0, 1);
		const reply = answer(line);
		Atomics.store(busy, 0, 0);
		return reply;
	};
}
/** Returns the function that answers a request of bench. */
function answerer(decide) {
	const players = /* @__PURE__ */ new Map();
	function act({ id, seed, place, view, prompt, signals = [] }) {
		if (seed) players.set(id, {
			id,
			memory: {},
			random: seeded(seed)
		});
		const action = decide(Object.assign(players.get(id), place, view !== void 0 && { view }, {
			prompt,
			signals
		}));
		if (action instanceof Promise) throw new TypeError("the function must not be async; to wait, return { wakeMs }");
		return JSON.stringify(action || null);
	}
	return (line) => {
		try {
			return `{"actions":[${JSON.parse(line).map(act).join()}]}`;
		} catch (error) {
			return JSON.stringify({ error: inspect(error) });
		}
	};
}
/**
* Makes this script the players of `bench swarm --player`. decide is called for a player when its view has changed, when it has thought
* about a prompt for the swarm's pace, and after Action.wakeMs.
*/
function play(decide) {
	if (typeof decide !== "function") throw new TypeError(`play needs a function, not ${inspect(decide)}`);
	if (!process.env.TEAHOUSE_WORKER) {
		console.error(`This script is a Teahouse player script. Start it with: teahouse-bench swarm --player "node ${process.argv[1]}"`);
		process.exit(2);
	}
	answerLines("--player", `{"player":1}`, watchForSlowness(answerer(decide)));
}
/**
* Answers the node's requests with the game's functions, and exits the process when the node closes the pipe.
* Each documented name of the game means its function, whatever api says.
*/
function serve(typed, settings = {}) {
	refuse(unknownKeys("serve", settings, ["api"]));
	if (![
		1,
		2,
		3
	].includes(settings.api ?? 2)) throw new TypeError(`this version of teahouse-client supports api 1 to 3, not ${JSON.stringify(settings.api)}`);
	const game = typed;
	const found = findFunctions(game);
	const first = description(game, found);
	if (!process.env.TEAHOUSE_WORKER) {
		console.error(`This script is a Teahouse game. Start it with: teahouse-local --game "node ${process.argv[1]}"`);
		process.exit(2);
	}
	answerLines("--game", first, (line) => answer(game, line, found));
}
export { asBot as a, Reject as i, play as n, notJSON as o, PUBLIC as r, serve as t };
