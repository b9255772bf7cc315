import { createRequire } from "node:module";
import { inspect } from "node:util";
import { a as asBot, i as Reject, o as notJSON, t as serve } from "./worker-TGXV8Rlc.js";
/** `require` is needed because Node.js cannot import boardgame.io's subpaths, which are directories. */
function loadEngine(require, name = "boardgame.io") {
	const { version } = require(`${name}/package.json`);
	if (!/^0\.(49|50)\./.test(version)) throw new Error(`boardgame.io ${version} is installed, but teahouse-client supports 0.49 and 0.50`);
	return {
		...require(`${name}/internal`),
		version,
		positional: version.startsWith("0.49.")
	};
}
/** Calls a game's playerView or undoable. */
function callWith(engine, fn, G, ctx, playerID) {
	const call = fn;
	return engine.positional ? call(G, ctx, playerID) : call({
		G,
		ctx,
		playerID
	});
}
var [POSITIONAL, DESTRUCTURED] = [/^[\w$\s]*\(\s*(_?G\s*[,)]|[\w$]+\s*,\s*ctx\s*[,)])|^G\s*=>/, /^[\w$\s]*\(\s*\{[^}]*\b(G|ctx|playerID|events)\b[^}]*\}/];
/** The source of a game's moves and hooks. */
function sources(config) {
	if (typeof config === "function") return [`${config}`];
	if (typeof config !== "object" || config === null) return [];
	const { moves = {}, phases = {}, stages = {}, move, turn, endIf, onBegin, onEnd, onMove } = config;
	return [
		...[
			moves,
			phases,
			stages
		].flatMap((map) => Object.values(map ?? {})),
		move,
		turn,
		endIf,
		onBegin,
		onEnd,
		onMove
	].flatMap(sources);
}
/**
* Tries one setup, and returns its exception if it has one. It throws if the game was written for the other version. That often
* fails only at the first move, so the functions' parameters and the properties that setup reads are evidence too.
*/
function trySetup(engine, game, numPlayers, setupData) {
	let [own, other] = [0, 0];
	for (const source of sources(game)) {
		const positional = DESTRUCTURED.test(source) ? false : POSITIONAL.test(source) || void 0;
		if (positional === engine.positional) own++;
		else if (positional !== void 0) other++;
	}
	const read = /* @__PURE__ */ new Set();
	const setup = game.setup && ((context, data) => game.setup(new Proxy(context, { get: (target, key) => (read.add(key), Reflect.get(target, key)) }), data));
	let failure;
	try {
		engine.InitializeGame({
			game: {
				...game,
				setup
			},
			numPlayers,
			setupData: setupData()
		});
	} catch (err) {
		failure = err ?? "undefined";
	}
	const [readsContext, readsCtx] = [read.has("ctx"), read.has("numPlayers") || read.has("playOrder")];
	if (readsContext !== readsCtx) {
		if (readsCtx === engine.positional) own++;
		else other++;
	}
	if (other > own) {
		const [version, form] = engine.positional ? ["0.50", "({ G, ctx })"] : ["0.49", "(G, ctx)"];
		throw new Error(`version mismatch: the game is written for boardgame.io ${version}, whose functions take ${form}, but ${engine.version} is installed. Run: npm install boardgame.io@${version}`, { cause: failure });
	}
	return failure;
}
function pack({ action: { type, payload }, _stateID, turn, phase, automatic, metadata, redact }) {
	const packed = [
		_stateID,
		turn,
		phase,
		automatic ? "a" : {
			MAKE_MOVE: "m",
			GAME_EVENT: "e",
			UNDO: "u",
			REDO: "r"
		}[type],
		payload.type
	];
	if (metadata !== void 0 || redact !== void 0) packed.push(payload.playerID, payload.args, {
		metadata,
		redact
	});
	else if (payload.args !== void 0) packed.push(payload.playerID, payload.args);
	return packed;
}
var text = (entries) => JSON.stringify(entries.map(pack)).slice(1, -1);
var shared = (action) => typeof action === "string" ? action : action[0];
/** Adds the entries of an action, and drops the oldest actions beyond `limit` characters. */
function appended(log, entries, seat, limit) {
	if (limit === 0) return [];
	if (entries.length === 0) return log;
	const redacted = (entry) => entry.redact !== true ? entry : {
		...entry,
		redact: void 0,
		action: {
			...entry.action,
			payload: {
				...entry.action.payload,
				args: null
			}
		}
	};
	log = [...log, entries.some((entry) => entry.redact === true) ? [
		text(entries.map(redacted)),
		seat,
		text(entries)
	] : text(entries)];
	let [first, size] = [log.length - 1, shared(log.at(-1)).length];
	while (first > 0 && (size += shared(log[first - 1]).length) <= limit) first--;
	return first > 0 ? log.slice(first) : log;
}
/** Returns the JSON array of the entries that a seat may see. */
function logFor(log, seat) {
	return `[${log.map((action) => typeof action === "string" ? action : action[action[1] === seat ? 2 : 0]).join()}]`;
}
var hasSecrets = (log, seat) => log.some((action) => typeof action !== "string" && action[1] === seat);
var isTree = (value) => typeof value === "object" && value !== null;
/**
* Reports whether `shown` holds nothing that is kept from a player. Each part of it must be in every view of `seen`, or be a mask:
* the players who do not see that part of `truth` are shown the same, such as a card's back.
*/
function isCommon(shown, seen, truth) {
	if (shown === void 0 || shown === null || seen.every((view) => view === shown)) return true;
	if (isTree(shown) && seen.every(isTree)) {
		const common = (key) => isCommon(shown[key], seen.map((view) => view[key]), truth?.[key]);
		if (Object.keys(shown).every(common)) return true;
	}
	if (truth === void 0) return false;
	const others = seen.filter((view) => !contains(view, truth));
	return others.length > 0 && others.length < seen.length && others.every((view) => contains(view, shown));
}
function contains(view, part) {
	if (part === void 0 || view === part) return true;
	return isTree(part) && isTree(view) && Object.keys(part).every((key) => contains(view[key], part[key]));
}
var MAX_STATE_BYTES = 262144;
/** Returns the JSON text of a state. The oldest undo steps and log entries give way, so that they never void a table. */
function encodeState(state) {
	for (;;) {
		const text = JSON.stringify(state);
		if (text.length * 3 <= MAX_STATE_BYTES || Buffer.byteLength(text) <= MAX_STATE_BYTES) return text;
		if (state.undo?.length) state.undo = state.undo.slice(1);
		else if (state.redo?.length) state.redo = state.redo.slice(1);
		else if (state.log?.length) state.log = state.log.slice(Math.ceil(state.log.length / 2));
		else return text;
	}
}
/** Converts as boardgame.io's transport does: undefined in an array and NaN become null. */
var copy = (value) => value === void 0 ? value : JSON.parse(JSON.stringify(value));
/** Copies plain objects and arrays, in a fraction of the time of copy. */
function clone(value) {
	if (typeof value !== "object" || value === null) return value;
	if (Array.isArray(value)) return value.map(clone);
	if (Object.getPrototypeOf(value) !== Object.prototype) return copy(value);
	const out = { ...value };
	for (const key in out) if (typeof out[key] === "object") out[key] = clone(out[key]);
	return out;
}
/** Per seat and hand. Otherwise a losing player could undo and redo until the hand exceeds its limits and is voided. */
var MAX_UNDOS = 200;
/** Stands for the undo stack in the reducer, which empties it when a turn ends. */
var SAME_TURN = [{}];
var Master = class {
	/** With disableUndo, because the reducer's stack would repeat G in every state. */
	game;
	#engine;
	#reduce;
	#undoEnabled;
	#logBytes;
	constructor(engine, game, logBytes) {
		this.game = engine.ProcessGameConfig({
			...game,
			disableUndo: true
		});
		this.#engine = engine;
		this.#reduce = engine.CreateGameReducer({ game: this.game });
		this.#undoEnabled = !game.disableUndo;
		this.#logBytes = logBytes;
	}
	active({ G, ctx }, seat) {
		return this.game.flow.isPlayerActive(G, ctx, `${seat}`);
	}
	/** getMove alone also finds the members of Object.prototype, and "constructor" would copy the plugins' secrets into G. */
	move(ctx, seat, name) {
		return this.game.moveNames.includes(name) && this.game.flow.getMove(ctx, name, `${seat}`) || void 0;
	}
	allowed({ ctx }, seat, action) {
		if ("move" in action) return !!this.move(ctx, seat, action.move);
		if ("event" in action) return this.game.flow.enabledEventNames.includes(action.event);
		if ("plugin" in action) return this.game.plugins.some((plugin) => plugin.name === action.plugin && plugin.action);
		return this.#undoEnabled;
	}
	/** Applies an action to the state, or throws and leaves it unchanged. */
	apply(state, seat, action) {
		const name = nameOf(action);
		if (state.ctx.gameover !== void 0 || !this.active(state, seat)) throw new Reject("it is not your turn");
		if (!this.allowed(state, seat, action)) throw new Reject(`${name} is not allowed now`);
		const move = "move" in action ? this.move(state.ctx, seat, name) : void 0;
		if ((action.stateID ?? state._stateID) !== state._stateID && !move?.ignoreStaleStateID) throw new Reject(`${name} was based on an earlier state, and the game does not set ignoreStaleStateID for it`);
		if ("undo" in action || "redo" in action) return this.#revert(state, seat, "undo" in action);
		const { G, ctx, plugins, _stateID } = state;
		const type = move ? "MAKE_MOVE" : "event" in action ? "GAME_EVENT" : "PLUGIN";
		const payload = {
			type: name,
			args: action.args ?? [],
			playerID: `${seat}`
		};
		const next = this.#reduce({
			G,
			ctx: clone(ctx),
			plugins: clone(plugins),
			_stateID,
			_undo: SAME_TURN,
			_redo: []
		}, {
			type,
			payload
		});
		if (next.transients?.error) throw new Reject("invalid move");
		if (isTree(G) && !isTree(next.G)) throw new TypeError("a move must return nothing, a new G or INVALID_MOVE");
		if (!move && same(next.ctx, ctx) && same(next.G, G) && (type !== "PLUGIN" || same(next.plugins, plugins))) throw new Reject(`${name} has no effect now`);
		if (next.ctx.gameover === void 0 && !everySeat(ctx).some((other) => this.active(next, other))) throw new Reject(`${name} would leave no player active`);
		if (type !== "PLUGIN") {
			state.undo = this.#undoEnabled && next._undo.length > 0 && this.#alone(next, seat) && this.#undoable(move, next) ? [...state.undo ?? [], {
				G,
				ctx,
				plugins,
				seat
			}] : void 0;
			state.redo = void 0;
		}
		this.#advance(state, seat, next, next._stateID, next.deltalog ?? []);
	}
	#undoable(move, { G, ctx }) {
		const { undoable = true } = move ?? {};
		try {
			return !!(typeof undoable === "function" ? callWith(this.#engine, undoable, G, ctx) : undoable);
		} catch {
			return false;
		}
	}
	#alone(position, seat) {
		return this.active(position, seat) && Object.keys(position.ctx.activePlayers ?? {}).length <= 1;
	}
	#revert(state, seat, undo) {
		const [from, to] = undo ? ["undo", "redo"] : ["redo", "undo"];
		const step = state[from]?.at(-1);
		if (step?.seat !== seat || !this.#alone(state, seat)) throw new Reject(`you have nothing to ${from}`);
		if (undo) {
			const count = (state.undone?.[seat] ?? 0) + 1;
			if (count > MAX_UNDOS) throw new Reject(`a player may undo at most ${MAX_UNDOS} times in a match`);
			state.undone = {
				...state.undone,
				[seat]: count
			};
		}
		const { G, ctx, plugins, _stateID } = state;
		state[from] = state[from].slice(0, -1);
		state[to] = [...state[to] ?? [], {
			G,
			ctx,
			plugins,
			seat
		}];
		const action = {
			type: undo ? "UNDO" : "REDO",
			payload: {
				type: null,
				args: null,
				playerID: `${seat}`
			}
		};
		this.#advance(state, seat, step, _stateID + 1, [{
			action,
			_stateID,
			turn: ctx.turn,
			phase: ctx.phase
		}]);
	}
	#advance(state, seat, { G, ctx, plugins }, _stateID, entries) {
		Object.assign(state, {
			G,
			ctx,
			plugins,
			_stateID,
			log: appended(state.log ?? [], entries, seat, this.#logBytes)
		});
	}
};
var SEATS = Array.from({ length: 16 }, (_, seat) => seat);
var everySeat = (ctx) => SEATS.slice(0, ctx.numPlayers);
var nameOf = (action) => "move" in action ? action.move : "event" in action ? action.event : "plugin" in action ? action.plugin : "undo" in action ? "undo" : "redo";
var same = (a, b) => a === b || JSON.stringify(a) === JSON.stringify(b);
function parse(input) {
	const { args = [], stateID, ...rest } = Object(input);
	const [kind, ...others] = [
		"move",
		"event",
		"plugin",
		"undo",
		"redo"
	].filter((key) => rest[key] !== void 0);
	if ((kind === "undo" || kind === "redo" ? rest[kind] === true : typeof rest[kind] === "string") && others.length === 0 && Array.isArray(args) && (stateID === void 0 || typeof stateID === "number")) return {
		[kind]: rest[kind],
		args,
		stateID
	};
	throw new Reject("a move is {\"move\":NAME,\"args\":[...]}, the same with \"event\" or \"plugin\", {\"undo\":true} or {\"redo\":true}");
}
/** Returns the scores by seat, or undefined if the value does not state a result beyond doubt. */
function scoresOf(gameover, seats, scoring) {
	const points = pointsOf(gameover, Array.from({ length: seats }, (_, seat) => seat));
	return points && inScoring(points, scoring);
}
/** Converts points, of which more is better. */
function inScoring(points, scoring) {
	if (scoring === "ranks") return points.map((own) => 1 + points.filter((other) => other > own).length);
	const sum = points.reduce((a, b) => a + b);
	return scoring === "zero_sum" && sum !== 0 ? points.map((own) => own * points.length - sum) : points;
}
var saysDraw = (value) => typeof value === "string" && /^(draw|tie)$/i.test(value);
function pointsOf(gameover, seats) {
	const over = typeof gameover === "string" ? { winner: gameover } : Object(gameover);
	const [winners, losers] = [over.winner ?? over.winners, over.loser ?? over.losers].map((ids) => [ids ?? []].flat());
	const named = (ids) => ids.every((id) => seats.some((seat) => id === seat || id === `${seat}`)) ? seats.map((seat) => ids.includes(seat) || ids.includes(`${seat}`)) : void 0;
	const draw = over.draw === true || over.tie === true || over.isDraw === true;
	if (winners.length === 1 && saysDraw(winners[0])) return seats.map(() => 0);
	if (draw && winners.length < 2) return winners.length === 1 && named(winners) ? void 0 : seats.map(() => 0);
	if (winners.length > 0) return named(winners)?.map(Number);
	if (losers.length > 0) return named(losers)?.map((lost) => Number(!lost));
	const given = Object(over.scores);
	const scores = seats.map((seat) => given[seat]);
	if (Object.keys(given).length !== seats.length || !scores.every(Number.isFinite)) return void 0;
	const rounded = scores.map((score) => Math.round(score) + 0);
	return new Set(rounded).size === new Set(scores).size && rounded.every((score) => Math.abs(score) <= 1e7) ? rounded : scores.map((own) => scores.filter((other) => other < own).length);
}
var MAX_SEATS = 16;
var EVENTS = [
	"endTurn",
	"pass",
	"endPhase",
	"setPhase",
	"endStage",
	"setStage",
	"setActivePlayers",
	"endGame"
];
/** Throws for a value that the node does not check. */
function checkSettings({ events = [], spectatorView = "checked", idleMs = 1, logBytes = 0 }) {
	if (!Array.isArray(events) || !events.every((event) => EVENTS.includes(event))) throw new TypeError(`events must be an array of ${EVENTS.join(", ")}`);
	if (![
		"checked",
		"playerView",
		"empty"
	].includes(spectatorView)) throw new TypeError("spectatorView must be \"checked\", \"playerView\" or \"empty\"");
	if (!Number.isSafeInteger(idleMs) || idleMs < 1) throw new TypeError("idleMs must be a positive whole number");
	if (!Number.isSafeInteger(logBytes) || logBytes < 0) throw new TypeError("logBytes must be a whole number from 0");
}
/** Returns the name and the seats, and a warning for each that neither the game nor the settings declare. */
function identity(game, settings) {
	const [name, least, most] = [
		settings.name ?? game.name,
		settings.minSeats ?? game.minPlayers,
		settings.maxSeats ?? game.maxPlayers
	];
	const minSeats = least ?? Math.min(2, most ?? 2);
	const maxSeats = settings.maxSeats ?? Math.min(MAX_SEATS, most ?? minSeats);
	const warnings = [];
	if (name === void 0) warnings.push("the game has no name, so it is called \"default\"; set name in the launcher");
	if (least === void 0 || most !== maxSeats) {
		const why = most !== void 0 && most > MAX_SEATS ? `a table has at most ${MAX_SEATS} seats` : `the game declares no ${[least === void 0 && "minPlayers", most === void 0 && "maxPlayers"].filter(Boolean).join(" and no ")}`;
		warnings.push(`${why}, so it gets ${minSeats === maxSeats ? minSeats : `${minSeats} to ${maxSeats}`} seats; set minSeats and maxSeats in the launcher`);
	}
	return {
		name: name ?? "default",
		minSeats,
		maxSeats,
		warnings
	};
}
var [MAX_VIEW_BYTES, OLD_MAX_VIEW_BYTES] = [262144, 32768];
/** `secretive` says whether the game has a playerView of its own. */
function viewer(engine, game, secretive, spectatorView, warnOnce) {
	const plugins = game.plugins;
	const personal = secretive || plugins.some((plugin) => plugin.playerView);
	return (state) => {
		const { ctx, log = [] } = state;
		const seats = everySeat(ctx);
		const truth = {
			G: state.G,
			plugins: plugins.length > 0 ? Object.fromEntries(plugins.map(({ name }) => [name, state.plugins[name]?.data])) : void 0
		};
		/** Each call gets a copy, because a playerView may redact in place. */
		function filtered(playerID) {
			const own = clone(truth);
			for (const { name, playerView } of plugins) if (playerView) own.plugins[name] = playerView({
				G: own.G,
				ctx,
				game,
				data: own.plugins[name] ?? {},
				playerID
			});
			if (secretive) own.G = callWith(engine, game.playerView, own.G, ctx, playerID);
			return own;
		}
		/** Many games never had a spectator: their playerView throws for null, or returns everything for play on one device. */
		function spectated(seen, texts) {
			let failure;
			for (const playerID of spectatorView === "playerView" ? [null] : [null, `${ctx.numPlayers}`]) try {
				const text = JSON.stringify(filtered(playerID));
				if (spectatorView === "playerView" || texts.every((own) => own === text) || isCommon(JSON.parse(text), seen, truth)) return text;
			} catch (err) {
				failure ??= err;
			}
			if (failure) warnOnce("playerView failed for a spectator, so spectators see an empty G", failure);
			else warnOnce("playerView shows spectators something that a player does not see, so they see an empty G. To allow it, set spectatorView: \"playerView\"");
		}
		const rest = `"ctx":${JSON.stringify(ctx)},"stateID":${state._stateID}${state.idle ? ",\"idle\":true" : ""}`;
		const publicLog = logFor(log, -1);
		const limit = state.policy ? MAX_VIEW_BYTES : OLD_MAX_VIEW_BYTES;
		function complete(part, seat) {
			const start = `${part === "{}" ? "{" : `${part.slice(0, -1)},`}${rest},"log":`;
			let text = `${start}${hasSecrets(log, seat) ? logFor(log, seat) : publicLog}}`;
			for (let kept = log.length; kept > 0 && text.length * 3 > limit && Buffer.byteLength(text) > limit;) {
				kept >>= 1;
				text = `${start}${logFor(log.slice(log.length - kept), seat)}}`;
			}
			return text;
		}
		const seen = personal ? seats.map((seat) => filtered(`${seat}`)) : void 0;
		const whole = seen ? "" : JSON.stringify(truth);
		const texts = seen?.map((own) => JSON.stringify(own)) ?? seats.map(() => whole);
		const shown = spectatorView === "empty" ? void 0 : seen ? spectated(seen, texts) : whole;
		const spectators = complete(shown ?? "{\"G\":{},\"hidden\":true}", -1);
		return {
			public: spectators,
			views: texts.map((text, seat) => text === shown && !hasSecrets(log, seat) ? spectators : complete(text, seat)),
			G: seats.map((seat) => seen ? seen[seat].G : state.G)
		};
	};
}
var MAX_LISTED_BYTES = 20480;
var UNTIMED_IDLE_MS = 864e5;
function adapt(engine, original, settings) {
	if (typeof original !== "object" || original === null) throw new TypeError(`expected a boardgame.io Game object, not ${typeof original}`);
	checkSettings(settings);
	const { setupData, result, events = [], spectatorView, mustMove, idleMs = 6e5, logBytes = 16384, ...common } = settings;
	const { warnings, ...declared } = identity(original, settings);
	const scoring = settings.scoring ?? "points";
	const dataFor = (options, seats, data) => setupData ? setupData(options, seats, data) : data ?? (settings.options && options);
	const defaults = Object.fromEntries(Object.entries(settings.options ?? {}).map(([key, option]) => [key, option.default]));
	const failure = trySetup(engine, original, declared.minSeats, () => dataFor(defaults, declared.minSeats));
	if (failure) warnings.push(`a trial setup for ${declared.minSeats} players on boardgame.io ${engine.version} failed; check the seats, setupData and that version: ${failure}`);
	const warned = /* @__PURE__ */ new Set();
	function warnOnce(text, detail) {
		if (!warned.has(text)) warnings.push(detail === void 0 ? text : `${text}: ${detail}`);
		warned.add(text);
	}
	const master = new Master(engine, original, logBytes);
	const { game } = master;
	const { ai } = game;
	const viewsOf = viewer(engine, game, !!original.playerView, spectatorView, warnOnce);
	/** The views that encode has just computed, which moves needs next. */
	let last;
	const views = (state) => last?.state === state && last.position === state.ctx ? last.views : viewsOf(state);
	function view(state, seat) {
		const all = viewsOf(state);
		return JSON.parse(seat === -1 ? all.public : all.views[seat]);
	}
	function enumerate(state, G, seat) {
		const actions = ai.enumerate(G, state.ctx, `${seat}`).map((entry) => {
			const given = "payload" in entry ? entry.payload.args : entry.args;
			const args = given === void 0 || Array.isArray(given) ? given : [given];
			if ("payload" in entry) return entry.type === "MAKE_MOVE" ? {
				move: entry.payload.type,
				args
			} : {
				event: entry.payload.type,
				args
			};
			return "move" in entry ? {
				move: entry.move,
				args
			} : {
				event: entry.event,
				args
			};
		}).filter((action) => master.allowed(state, seat, action));
		return notJSON(actions) ? copy(actions) : actions;
	}
	/** The seat is sent this list, so it must follow from the seat's view alone. */
	function moves(state, seat) {
		let actions;
		try {
			const G = views(state).G[seat];
			actions = enumerate(state, G === state.G ? copy(G) : G, seat);
		} catch (err) {
			warnOnce("ai.enumerate failed on a player's view of G, so the player gets no list of moves", err);
			return [];
		}
		while (Buffer.byteLength(JSON.stringify(actions)) > MAX_LISTED_BYTES) actions = actions.filter((_, i) => i % 2 === 1);
		return actions;
	}
	/**
	* Reports whether a player may send an event. boardgame.io enables them all by default, but with endGame a player could declare
	* any result, and with setStage or endTurn({ next }) keep the turn forever.
	*/
	function offered(state, seat, { event, args = [] }) {
		if (events.includes(event) || game.events?.[event] === true) return true;
		if (args.length === 0 && (event === "endTurn" || event === "endStage")) return true;
		const text = JSON.stringify(args);
		return !!ai && moves(state, seat).some((listed) => "event" in listed && listed.event === event && JSON.stringify(listed.args ?? []) === text);
	}
	/**
	* Lists the seats that the match waits for. Games keep players active who are only waiting, so among several that can move this
	* is certain only if each has a number of moves to make.
	*/
	function required(state) {
		const { G, ctx } = state;
		const active = everySeat(ctx).filter((seat) => master.active(state, seat));
		if (!state.policy) return active;
		if (mustMove) return active.filter((seat) => mustMove({
			G,
			ctx,
			playerID: `${seat}`
		}));
		if (active.length === 1) return active;
		if (state.overdue?.length) return state.overdue;
		const able = active.filter((seat) => game.moveNames.some((name) => master.move(ctx, seat, name)));
		const counted = (seat) => !!ctx._activePlayersMaxMoves?.[seat] || (ctx._activePlayersNumMoves?.[seat] ?? 0) < (ctx._activePlayersMinMoves?.[seat] ?? 0);
		return able.length === 1 || able.every(counted) ? able : [];
	}
	/** Reports whether the rules accept one of the actions that ai.enumerate lists for a seat. */
	function canMove(state, seat) {
		if (!ai || !master.active(state, seat)) return false;
		return moves(state, seat).some((action) => {
			try {
				master.apply({ ...state }, seat, action);
				return true;
			} catch {
				return false;
			}
		});
	}
	function play(state, seat, action) {
		master.apply(state, seat, action);
		state.overdue &&= state.overdue.filter((other) => other !== seat && canMove(state, other));
	}
	/** Returns the scores of a match that is over, or undefined if they are unknown. */
	function scores({ G, ctx, forfeit, idle }) {
		if (forfeit !== void 0) return inScoring(everySeat(ctx).map((seat) => Number(seat !== forfeit)), scoring);
		if (idle) return void 0;
		if (result) return result({
			G,
			ctx
		}) ?? void 0;
		const known = scoresOf(copy(ctx.gameover), ctx.numPlayers, scoring);
		if (!known) warnOnce("ctx.gameover names neither a seat as winner nor a draw, so such matches are unrated. Set result in the launcher. The first was", inspect(ctx.gameover, {
			depth: 1,
			maxArrayLength: 16,
			maxStringLength: 64,
			breakLength: 1e400
		}));
		return known;
	}
	const over = ({ ctx, forfeit, idle }) => ctx.gameover !== void 0 || forfeit !== void 0 || !!idle;
	return {
		hands: settings.openSeats ? void 0 : 1,
		untimedRooms: true,
		absence: "wait",
		...common,
		...declared,
		warnings,
		validate({ options, seats, data }) {
			const given = dataFor(options, seats, data);
			const problem = game.validateSetupData?.(given, seats);
			if (problem !== void 0) throw new Reject(`${problem}`);
			try {
				engine.InitializeGame({
					game,
					numPlayers: seats,
					setupData: given
				});
			} catch (err) {
				console.error("setup threw, so the table was not started:", err);
				throw new Reject(`the game cannot be set up for ${seats} players with this data`);
			}
		},
		setup({ seats, options, random, data, players, untimed }) {
			const given = dataFor(options, seats, data);
			const problem = game.validateSetupData?.(given, seats);
			if (problem !== void 0) throw new Error(`validateSetupData: ${problem}`);
			const seed = game.seed ?? [
				random.float(),
				random.float(),
				random.float()
			].join();
			const { G, ctx, plugins, _stateID } = engine.InitializeGame({
				game: {
					...game,
					seed
				},
				numPlayers: seats,
				setupData: given
			});
			return {
				G,
				ctx,
				plugins,
				_stateID,
				...players.some(({ id }) => id) && { policy: true },
				...untimed && { untimed }
			};
		},
		active: (state, seat) => master.active(state, seat),
		move(_table, state, seat, input) {
			const action = parse(input);
			if ("event" in action && !offered(state, seat, action)) throw new Reject(`${action.event} is not allowed unless the launcher's or the game's events enable it, or ai.enumerate lists it`);
			try {
				play(state, seat, action);
			} catch (err) {
				if (err instanceof Reject) throw err;
				console.error(`${JSON.stringify(nameOf(action))} threw and was rejected:`, err);
				throw new Reject("invalid move");
			}
		},
		view,
		encode(state) {
			const text = encodeState(state);
			if (this.view !== view) return void Object.assign(state, JSON.parse(text));
			last = {
				state,
				position: state.ctx,
				views: viewsOf(state)
			};
			return {
				state: text,
				public: last.views.public,
				views: last.views.views
			};
		},
		result: (state) => over(state) && (scores(state) ?? inScoring(everySeat(state.ctx).map(() => 0), scoring)),
		unrated: (state) => over(state) && !scores(state),
		stage: ({ ctx }) => ctx.turn,
		prompt: (state, seat) => required(state).includes(seat) ? void 0 : { optional: true },
		phase: (state) => required(state).length > 0 ? void 0 : {
			key: `${state._stateID}`,
			limitMs: state.untimed ? UNTIMED_IDLE_MS : idleMs,
			keepPrompts: true
		},
		expire(_table, state) {
			const overdue = mustMove || state.untimed ? [] : everySeat(state.ctx).filter((seat) => canMove(state, seat));
			Object.assign(state, overdue.length > 0 ? { overdue } : { idle: true });
		},
		partialMoves: true,
		moves: ai && moves,
		timeout: ai && asBot((table, state, seat) => {
			if (state.overdue?.includes(seat)) return table.forfeit();
			const late = required(state).includes(seat);
			const skip = { event: state.ctx.activePlayers ? "endStage" : "endTurn" };
			for (const action of [...table.random.shuffle(enumerate(state, copy(state.G), seat)), ...late ? [skip] : []]) try {
				return play(state, seat, action);
			} catch (err) {
				if (!(err instanceof Reject)) throw err;
			}
			if (!late) return;
			console.error(`player ${seat} forfeits: ai.enumerate lists no valid move, and ${skip.event} is not possible`);
			table.forfeit();
		})
	};
}
/** Runs a boardgame.io game as a worker. */
function serveBoardgame(game, settings = {}) {
	serve(fromBoardgame(game, settings));
}
/** Returns the definition that serveBoardgame serves. Add a bot or a resign function to it, and pass it to serve. */
function fromBoardgame(game, settings = {}) {
	return adapt(loadEngine(createRequire(import.meta.url)), game, settings);
}
export { fromBoardgame, serveBoardgame };
