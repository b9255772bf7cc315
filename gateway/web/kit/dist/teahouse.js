var e = Object.defineProperty, t = (e, t, n) => () => {
	if (n) throw n[0];
	try {
		return e && (t = e(e = 0)), t;
	} catch (e) {
		throw n = [e], e;
	}
}, n = (t, n) => {
	let r = {};
	for (var i in t) e(r, i, {
		get: t[i],
		enumerable: !0
	});
	return n || e(r, Symbol.toStringTag, { value: "Module" }), r;
}, r, i = t((() => {
	r = /* @__PURE__ */ function(e) {
		return e[e.OK = 0] = "OK", e[e.INTERNAL = 1] = "INTERNAL", e[e.BAD_FRAME = 2] = "BAD_FRAME", e[e.FRAME_TOO_LONG = 3] = "FRAME_TOO_LONG", e[e.VERSION_UNSUPPORTED = 4] = "VERSION_UNSUPPORTED", e[e.HANDSHAKE_TIMEOUT = 5] = "HANDSHAKE_TIMEOUT", e[e.IDLE_TIMEOUT = 6] = "IDLE_TIMEOUT", e[e.TOO_SLOW = 7] = "TOO_SLOW", e[e.SHUTTING_DOWN = 8] = "SHUTTING_DOWN", e[e.SERVER_FULL = 9] = "SERVER_FULL", e[e.BAD_REQUEST = 20] = "BAD_REQUEST", e[e.UNKNOWN_METHOD = 21] = "UNKNOWN_METHOD", e[e.NOT_LOGGED_IN = 22] = "NOT_LOGGED_IN", e[e.ALREADY_LOGGED_IN = 23] = "ALREADY_LOGGED_IN", e[e.TOKEN_INVALID = 24] = "TOKEN_INVALID", e[e.TOKEN_EXPIRED = 25] = "TOKEN_EXPIRED", e[e.SUPERSEDED = 26] = "SUPERSEDED", e[e.BUSY = 27] = "BUSY", e[e.OUTCOME_UNKNOWN = 28] = "OUTCOME_UNKNOWN", e[e.NOT_SENT = 29] = "NOT_SENT", e[e.NOT_LEADER = 30] = "NOT_LEADER", e[e.MOVED = 31] = "MOVED", e[e.NOT_FOUND = 32] = "NOT_FOUND", e[e.UNAVAILABLE = 33] = "UNAVAILABLE", e[e.SESSION_FORGOTTEN = 34] = "SESSION_FORGOTTEN", e[e.TOO_OFTEN = 35] = "TOO_OFTEN", e[e.LOGGED_OUT = 36] = "LOGGED_OUT", e[e.LEVEL_LOW = 37] = "LEVEL_LOW", e[e.QUEUE_UNKNOWN = 40] = "QUEUE_UNKNOWN", e[e.ALREADY_QUEUED = 41] = "ALREADY_QUEUED", e[e.AT_TABLE = 42] = "AT_TABLE", e[e.NO_TICKET = 43] = "NO_TICKET", e[e.QUEUE_FULL = 44] = "QUEUE_FULL", e[e.STAKE_UNKNOWN = 45] = "STAKE_UNKNOWN", e[e.HANDS_UNKNOWN = 46] = "HANDS_UNKNOWN", e[e.WAS_AWAY = 47] = "WAS_AWAY", e[e.QUEUE_CLOSED = 48] = "QUEUE_CLOSED", e[e.POINTS_LOW = 49] = "POINTS_LOW", e[e.ROOM_UNKNOWN = 80] = "ROOM_UNKNOWN", e[e.ROOM_FULL = 81] = "ROOM_FULL", e[e.IN_ROOM = 82] = "IN_ROOM", e[e.NO_ROOM = 83] = "NO_ROOM", e[e.NOT_HOST = 84] = "NOT_HOST", e[e.ROOM_UNREADY = 85] = "ROOM_UNREADY", e[e.ROOM_CHANGED = 86] = "ROOM_CHANGED", e[e.ROOM_TRIES = 87] = "ROOM_TRIES", e[e.KICKED = 88] = "KICKED", e[e.PARTY_ENDED = 89] = "PARTY_ENDED", e[e.ROOM_GONE = 140] = "ROOM_GONE", e[e.ROOM_LIST_FULL = 141] = "ROOM_LIST_FULL", e[e.MAINTENANCE = 110] = "MAINTENANCE", e[e.BARRED = 111] = "BARRED", e[e.NAME_TAKEN = 50] = "NAME_TAKEN", e[e.NAME_INVALID = 51] = "NAME_INVALID", e[e.PASSWORD_WEAK = 52] = "PASSWORD_WEAK", e[e.LOGIN_WRONG = 53] = "LOGIN_WRONG", e[e.HAS_ACCOUNT = 54] = "HAS_ACCOUNT", e[e.NO_ACCOUNT = 55] = "NO_ACCOUNT", e[e.BANNED = 56] = "BANNED", e[e.BOTS_FULL = 57] = "BOTS_FULL", e[e.TABLE_GONE = 60] = "TABLE_GONE", e[e.TABLE_UNAVAILABLE = 61] = "TABLE_UNAVAILABLE", e[e.NOT_SEATED = 62] = "NOT_SEATED", e[e.NUMBER_REUSED = 63] = "NUMBER_REUSED", e[e.ALREADY_DECIDED = 64] = "ALREADY_DECIDED", e[e.NUMBER_GAP = 65] = "NUMBER_GAP", e[e.PROMPT_UNKNOWN = 66] = "PROMPT_UNKNOWN", e[e.PROMPT_GONE = 67] = "PROMPT_GONE", e[e.RESUME_INVALID = 68] = "RESUME_INVALID", e[e.MOVE_IN_FLIGHT = 69] = "MOVE_IN_FLIGHT", e[e.MOVE_MALFORMED = 70] = "MOVE_MALFORMED", e[e.NOT_OFFERED = 71] = "NOT_OFFERED", e[e.TILE_NOT_HELD = 72] = "TILE_NOT_HELD", e[e.MUST_DISCARD_VOID = 73] = "MUST_DISCARD_VOID", e[e.SETTLEMENT_DELAYED = 74] = "SETTLEMENT_DELAYED", e[e.RULES_INVALID = 75] = "RULES_INVALID", e[e.NOT_OVER = 76] = "NOT_OVER", e[e.NOT_PRACTICE = 77] = "NOT_PRACTICE", e[e.RECORD_INVALID = 78] = "RECORD_INVALID", e[e.TABLE_FULL = 79] = "TABLE_FULL", e[e.MUTED = 90] = "MUTED", e[e.FRIENDS_FULL = 91] = "FRIENDS_FULL", e[e.MATCHES_FULL = 130] = "MATCHES_FULL", e[e.MATCHES_ADDRESS_FULL = 131] = "MATCHES_ADDRESS_FULL", e[e.MATCHES_CLUSTER_FULL = 132] = "MATCHES_CLUSTER_FULL", e[e.CHALLENGE_GONE = 133] = "CHALLENGE_GONE", e[e.CHALLENGES_FULL = 134] = "CHALLENGES_FULL", e[e.APP_REFUSED = 120] = "APP_REFUSED", e[e.INVENTORY_CHANGED = 121] = "INVENTORY_CHANGED", e;
	}({});
}));
function a(e) {
	let t = !1, n = [];
	for (let r = 0; r < e.length; r++) {
		let i = e.charAt(r);
		switch (i) {
			case "_":
				t = !0;
				break;
			case "0":
			case "1":
			case "2":
			case "3":
			case "4":
			case "5":
			case "6":
			case "7":
			case "8":
			case "9":
				n.push(i), t = !1;
				break;
			default: t && (t = !1, i = i.toUpperCase()), n.push(i);
		}
	}
	return n.join("");
}
function o(e) {
	return s.has(e) ? e + "$" : e;
}
var s, c = t((() => {
	s = /* @__PURE__ */ new Set([
		"constructor",
		"toString",
		"toJSON",
		"valueOf"
	]);
}));
function l() {
	let e = this.buf, t = this.pos, n = 0, r = 0;
	for (let i = 0; i < 28; i += 7) {
		let a = e[t++];
		if (n |= (a & 127) << i, !(a & 128)) {
			this.pos = t, this.assertBounds(), this.varint64Lo = n, this.varint64Hi = r;
			return;
		}
	}
	let i = e[t++];
	if (n |= (i & 15) << 28, r = (i & 112) >> 4, !(i & 128)) this.pos = t, this.assertBounds(), this.varint64Lo = n, this.varint64Hi = r;
	else {
		for (let i = 3; i <= 31; i += 7) {
			let a = e[t++];
			if (r |= (a & 127) << i, !(a & 128)) {
				this.pos = t, this.assertBounds(), this.varint64Lo = n, this.varint64Hi = r;
				return;
			}
		}
		throw Error("invalid varint");
	}
}
function u(e) {
	let t = e[0] === "-";
	t && (e = e.slice(1));
	let n = 1e6, r = 0, i = 0;
	function a(t, a) {
		let o = Number(e.slice(t, a));
		i *= n, r = r * n + o, r >= ie && (i += r / ie | 0, r %= ie);
	}
	return a(-24, -18), a(-18, -12), a(-12, -6), a(-6), t ? ne(r, i) : te(r, i);
}
function d(e, t) {
	let n = te(e, t), r = n.hi & 2147483648;
	r && (n = ne(n.lo, n.hi));
	let i = f(n.lo, n.hi);
	return r ? "-" + i : i;
}
function f(e, t) {
	if ({lo: e, hi: t} = ee(e, t), t <= 2097151) return String(ie * t + e);
	let n = e & 16777215, r = (e >>> 24 | t << 8) & 16777215, i = t >> 16 & 65535, a = n + r * 6777216 + i * 6710656, o = r + i * 8147497, s = i * 2, c = 1e7;
	return a >= c && (o += Math.floor(a / c), a %= c), o >= c && (s += Math.floor(o / c), o %= c), s.toString() + ae(o) + ae(a);
}
function ee(e, t) {
	return {
		lo: e >>> 0,
		hi: t >>> 0
	};
}
function te(e, t) {
	return {
		lo: e | 0,
		hi: t | 0
	};
}
function ne(e, t) {
	return t = ~t, e ? e = ~e + 1 : t += 1, te(e, t);
}
function p(e, t) {
	if (e >>> 0 < 128) t.push(e);
	else if (e >= 0) {
		for (; e > 127;) t.push(e & 127 | 128), e >>>= 7;
		t.push(e);
	} else {
		for (let n = 0; n < 9; n++) t.push(e & 127 | 128), e >>= 7;
		t.push(1);
	}
}
function re() {
	let e = this.buf[this.pos++];
	if (!(e & 128)) return this.assertBounds(), e;
	let t = e & 127;
	if (e = this.buf[this.pos++], t |= (e & 127) << 7, !(e & 128) || (e = this.buf[this.pos++], t |= (e & 127) << 14, !(e & 128)) || (e = this.buf[this.pos++], t |= (e & 127) << 21, !(e & 128))) return this.assertBounds(), t;
	e = this.buf[this.pos++], t |= (e & 15) << 28;
	for (let t = 5; e & 128 && t < 10; t++) e = this.buf[this.pos++];
	if (e & 128) throw Error("invalid varint");
	return this.assertBounds(), t >>> 0;
}
var ie, ae, oe = t((() => {
	ie = 4294967296, ae = (e) => {
		let t = String(e);
		return "0000000".slice(t.length) + t;
	};
}));
function se() {
	let e = /* @__PURE__ */ new DataView(/* @__PURE__ */ new ArrayBuffer(8));
	if (typeof BigInt == "function" && typeof e.getBigInt64 == "function" && typeof e.getBigUint64 == "function" && typeof e.setBigInt64 == "function" && typeof e.setBigUint64 == "function" && (globalThis.Deno || globalThis.Bun || typeof process != "object" || typeof process.env != "object" || process.env.BUF_BIGINT_DISABLE !== "1")) {
		let t = BigInt("-9223372036854775808"), n = BigInt("9223372036854775807"), r = BigInt("0"), i = BigInt("18446744073709551615");
		return {
			zero: BigInt(0),
			supported: !0,
			parse(e) {
				let r = typeof e == "bigint" ? e : BigInt(e);
				if (r > n || r < t) throw Error(`invalid int64: ${e}`);
				return r;
			},
			uParse(e) {
				let t = typeof e == "bigint" ? e : BigInt(e);
				if (t > i || t < r) throw Error(`invalid uint64: ${e}`);
				return t;
			},
			enc(t) {
				return e.setBigInt64(0, this.parse(t), !0), {
					lo: e.getInt32(0, !0),
					hi: e.getInt32(4, !0)
				};
			},
			uEnc(t) {
				return e.setBigInt64(0, this.uParse(t), !0), {
					lo: e.getInt32(0, !0),
					hi: e.getInt32(4, !0)
				};
			},
			dec(t, n) {
				return e.setInt32(0, t, !0), e.setInt32(4, n, !0), e.getBigInt64(0, !0);
			},
			uDec(t, n) {
				return e.setInt32(0, t, !0), e.setInt32(4, n, !0), e.getBigUint64(0, !0);
			}
		};
	}
	return {
		zero: "0",
		supported: !1,
		parse(e) {
			return typeof e != "string" && (e = e.toString()), ce(e), e;
		},
		uParse(e) {
			return typeof e != "string" && (e = e.toString()), le(e), e;
		},
		enc(e) {
			return typeof e != "string" && (e = e.toString()), ce(e), u(e);
		},
		uEnc(e) {
			return typeof e != "string" && (e = e.toString()), le(e), u(e);
		},
		dec(e, t) {
			return d(e, t);
		},
		uDec(e, t) {
			return f(e, t);
		}
	};
}
function ce(e) {
	if (!/^-?[0-9]+$/.test(e)) throw Error("invalid int64: " + e);
}
function le(e) {
	if (!/^[0-9]+$/.test(e)) throw Error("invalid uint64: " + e);
}
var m, ue = t((() => {
	oe(), m = /*@__PURE__*/ se();
})), h, g = t((() => {
	(function(e) {
		e[e.DOUBLE = 1] = "DOUBLE", e[e.FLOAT = 2] = "FLOAT", e[e.INT64 = 3] = "INT64", e[e.UINT64 = 4] = "UINT64", e[e.INT32 = 5] = "INT32", e[e.FIXED64 = 6] = "FIXED64", e[e.FIXED32 = 7] = "FIXED32", e[e.BOOL = 8] = "BOOL", e[e.STRING = 9] = "STRING", e[e.BYTES = 12] = "BYTES", e[e.UINT32 = 13] = "UINT32", e[e.SFIXED32 = 15] = "SFIXED32", e[e.SFIXED64 = 16] = "SFIXED64", e[e.SINT32 = 17] = "SINT32", e[e.SINT64 = 18] = "SINT64";
	})(h ||= {});
}));
function de(e, t) {
	switch (e) {
		case h.STRING: return "";
		case h.BOOL: return !1;
		case h.DOUBLE:
		case h.FLOAT: return 0;
		case h.INT64:
		case h.UINT64:
		case h.SFIXED64:
		case h.FIXED64:
		case h.SINT64: return t ? "0" : m.zero;
		case h.BYTES: return /* @__PURE__ */ new Uint8Array();
		default: return 0;
	}
}
function fe(e, t) {
	switch (e) {
		case h.BOOL: return t === !1;
		case h.STRING: return t === "";
		case h.BYTES: return t instanceof Uint8Array && !t.byteLength;
		case h.DOUBLE:
		case h.FLOAT: return Object.is(t, 0);
		default: return t == 0;
	}
}
var pe = t((() => {
	ue(), g();
}));
function me(e, t) {
	let n = e[t.localName].case;
	return n === void 0 ? n : t.fields.find((e) => e.localName === n);
}
function he(e, t) {
	let n = t.localName;
	if (t.oneof) return e[t.oneof.localName].case === n;
	if (t.presence != Se) return e[n] !== void 0 && Object.prototype.hasOwnProperty.call(e, n);
	switch (t.fieldKind) {
		case "list": return e[n].length > 0;
		case "map": return Object.keys(e[n]).length > 0;
		case "scalar": return !fe(t.scalar, e[n]);
		case "enum": return e[n] !== t.enum.values[0].number;
	}
	throw Error("message field with implicit presence");
}
function ge(e, t) {
	return Object.prototype.hasOwnProperty.call(e, t) && e[t] !== void 0;
}
function _e(e, t) {
	if (t.oneof) {
		let n = e[t.oneof.localName];
		return n.case === t.localName ? n.value : void 0;
	}
	return e[t.localName];
}
function ve(e, t, n) {
	t.oneof ? e[t.oneof.localName] = {
		case: t.localName,
		value: n
	} : e[t.localName] = n;
}
function ye(e, t, n) {
	t === "__proto__" ? Object.defineProperty(e, "__proto__", {
		value: n,
		writable: !0,
		enumerable: !0,
		configurable: !0
	}) : e[t] = n;
}
function be(e, t) {
	return Object.prototype.hasOwnProperty.call(e, t) ? e[t] : void 0;
}
function xe(e, t) {
	let n = t.localName;
	if (t.oneof) {
		let r = t.oneof.localName;
		e[r].case === n && (e[r] = { case: void 0 });
	} else if (t.presence != Se) delete e[n];
	else switch (t.fieldKind) {
		case "map":
			e[n] = {};
			break;
		case "list":
			e[n] = [];
			break;
		case "enum":
			e[n] = t.enum.values[0].number;
			break;
		case "scalar": e[n] = de(t.scalar, t.longAsString);
	}
}
var Se, _, Ce = t((() => {
	pe(), Se = 2, _ = Symbol.for("reflect unsafe local");
}));
function we(e) {
	for (let t of e.field) ge(t, "jsonName") || (t.jsonName = a(t.name));
	e.nestedType.forEach(we);
}
var Te = t((() => {
	c(), Ce();
}));
function Ee(e, t) {
	let n = e.values.find((e) => e.name === t);
	if (!n) throw Error(`cannot parse ${e} default value: ${t}`);
	return n.number;
}
function De(e, t) {
	switch (e) {
		case h.STRING: return t;
		case h.BYTES: {
			let n = Oe(t);
			if (n === !1) throw Error(`cannot parse ${h[e]} default value: ${t}`);
			return n;
		}
		case h.INT64:
		case h.SFIXED64:
		case h.SINT64: return m.parse(t);
		case h.UINT64:
		case h.FIXED64: return m.uParse(t);
		case h.DOUBLE:
		case h.FLOAT: switch (t) {
			case "inf": return Infinity;
			case "-inf": return -Infinity;
			case "nan": return NaN;
			default: return parseFloat(t);
		}
		case h.BOOL: return t === "true";
		case h.INT32:
		case h.UINT32:
		case h.SINT32:
		case h.FIXED32:
		case h.SFIXED32: return parseInt(t, 10);
	}
}
function Oe(e) {
	let t = [], n = {
		tail: e,
		c: "",
		next() {
			return this.tail.length != 0 && (this.c = this.tail[0], this.tail = this.tail.substring(1), !0);
		},
		take(e) {
			if (this.tail.length >= e) {
				let t = this.tail.substring(0, e);
				return this.tail = this.tail.substring(e), t;
			}
			return !1;
		}
	};
	for (; n.next();) switch (n.c) {
		case "\\":
			if (n.next()) switch (n.c) {
				case "\\":
					t.push(n.c.charCodeAt(0));
					break;
				case "b":
					t.push(8);
					break;
				case "f":
					t.push(12);
					break;
				case "n":
					t.push(10);
					break;
				case "r":
					t.push(13);
					break;
				case "t":
					t.push(9);
					break;
				case "v":
					t.push(11);
					break;
				case "0":
				case "1":
				case "2":
				case "3":
				case "4":
				case "5":
				case "6":
				case "7": {
					let e = n.c, r = n.take(2);
					if (r === !1) return !1;
					let i = parseInt(e + r, 8);
					if (Number.isNaN(i)) return !1;
					t.push(i);
					break;
				}
				case "x": {
					let e = n.c, r = n.take(2);
					if (r === !1) return !1;
					let i = parseInt(e + r, 16);
					if (Number.isNaN(i)) return !1;
					t.push(i);
					break;
				}
				case "u": {
					let e = n.c, r = n.take(4);
					if (r === !1) return !1;
					let i = parseInt(e + r, 16);
					if (Number.isNaN(i)) return !1;
					let a = /* @__PURE__ */ new Uint8Array(4);
					new DataView(a.buffer).setInt32(0, i, !0), t.push(a[0], a[1], a[2], a[3]);
					break;
				}
				case "U": {
					let e = n.c, r = n.take(8);
					if (r === !1) return !1;
					let i = m.uEnc(e + r), a = /* @__PURE__ */ new Uint8Array(8), o = new DataView(a.buffer);
					o.setInt32(0, i.lo, !0), o.setInt32(4, i.hi, !0), t.push(a[0], a[1], a[2], a[3], a[4], a[5], a[6], a[7]);
					break;
				}
			}
			break;
		default: t.push(n.c.charCodeAt(0));
	}
	return new Uint8Array(t);
}
var ke = t((() => {
	g(), ue();
}));
function* Ae(e) {
	switch (e.kind) {
		case "file":
			for (let t of e.messages) yield t, yield* Ae(t);
			yield* e.enums, yield* e.services, yield* e.extensions;
			break;
		case "message":
			for (let t of e.nestedMessages) yield t, yield* Ae(t);
			yield* e.nestedEnums, yield* e.nestedExtensions;
	}
}
var je = t((() => {}));
function Me(e) {
	Fe = Object.assign(Object.assign({}, e), { encodeUtf8Into: e.encodeUtf8Into ?? Pe(e.encodeUtf8.bind(e)) });
}
function Ne() {
	if (!Fe) {
		let e = globalThis;
		if (!e.TextEncoder || !e.TextDecoder) throw Error("encoding API missing: install TextEncoder and TextDecoder on globalThis");
		let t = new e.TextEncoder(), n = new e.TextDecoder("utf-8", { ignoreBOM: !0 }), r, i = {
			encodeUtf8(e) {
				return t.encode(e);
			},
			decodeUtf8(t, i) {
				return i ? (r ||= new e.TextDecoder("utf-8", {
					fatal: !0,
					ignoreBOM: !0
				}), r.decode(t)) : n.decode(t);
			},
			checkUtf8(e) {
				try {
					return !0;
				} catch {
					return !1;
				}
			}
		};
		t.encodeInto && (i.encodeUtf8Into = t.encodeInto.bind(t));
		let a = String.prototype.isWellFormed;
		a && (i.checkUtf8 = (e) => a.call(e)), Me(i);
	}
	return Fe;
}
function Pe(e) {
	return (t, n) => {
		let r = e(t);
		return n.set(r), { written: r.byteLength };
	};
}
var Fe, Ie = t((() => {}));
function Le(e) {
	return e < 128 ? 1 : e < 16384 ? 2 : e < 2097152 ? 3 : e < 268435456 ? 4 : 5;
}
function Re(e) {
	if (typeof e == "string") e = Number(e);
	else if (typeof e != "number") throw Error("invalid int32: " + typeof e);
	if (!Number.isInteger(e) || e > 2147483647 || e < -2147483648) throw Error("invalid int32: " + e);
}
function ze(e) {
	if (typeof e == "string") e = Number(e);
	else if (typeof e != "number") throw Error("invalid uint32: " + typeof e);
	if (!Number.isInteger(e) || e > 4294967295 || e < 0) throw Error("invalid uint32: " + e);
}
function Be(e) {
	if (typeof e == "string") {
		let t = e;
		if (e = Number(e), Number.isNaN(e) && t !== "NaN") throw Error("invalid float32: " + t);
	} else if (typeof e != "number") throw Error("invalid float32: " + typeof e);
	if (!Number.isFinite(Math.fround(e)) && Number.isFinite(e)) throw Error("invalid float32: " + e);
}
var v, Ve, He, Ue, We, Ge, Ke, qe, Je = t((() => {
	oe(), ue(), Ie(), (function(e) {
		e[e.Varint = 0] = "Varint", e[e.Bit64 = 1] = "Bit64", e[e.LengthDelimited = 2] = "LengthDelimited", e[e.StartGroup = 3] = "StartGroup", e[e.EndGroup = 4] = "EndGroup", e[e.Bit32 = 5] = "Bit32";
	})(v ||= {}), Ve = class {
		constructor(e) {
			this.stackPos = [], this.encodeUtf8Into = e ? Pe(e) : Ne().encodeUtf8Into, this.buffer = We, this.viewCache = Ge, this.pos = 0;
		}
		ensureCapacity(e) {
			let t = this.pos + e;
			if (t > this.buffer.length) {
				let e = this.buffer.length || He;
				for (; e < t;) e *= 2;
				let n = new Uint8Array(e);
				this.pos > 0 && n.set(this.buffer), this.buffer = n;
			}
		}
		view() {
			let e = this.buffer, t = this.viewCache;
			if (t.byteLength === e.byteLength) return t;
			let n = new DataView(e.buffer);
			return this.viewCache = n, n;
		}
		finish() {
			let e = this.buffer.slice(0, this.pos);
			return this.pos = 0, this.stackPos = [], e;
		}
		fork() {
			return this.stackPos.push(this.pos), this.ensureCapacity(Ue), this.buffer[this.pos++] = 0, this;
		}
		join() {
			let e = this.stackPos.pop();
			if (e === void 0) throw Error("invalid state, fork stack empty");
			let t = this.pos - e - Ue, n = Le(t);
			return n > Ue && (this.ensureCapacity(n - Ue), this.buffer.copyWithin(e + n, e + Ue, this.pos)), this.pos = e, this.uint32(t), this.pos += t, this;
		}
		tag(e, t) {
			return this.uint32((e << 3 | t) >>> 0);
		}
		raw(e) {
			return this.ensureCapacity(e.length), this.buffer.set(e, this.pos), this.pos += e.length, this;
		}
		uint32(e) {
			if (ze(e), this.ensureCapacity(5), e < 128) return this.buffer[this.pos++] = e, this;
			for (; e > 127;) this.buffer[this.pos++] = e & 127 | 128, e >>>= 7;
			return this.buffer[this.pos++] = e, this;
		}
		int32(e) {
			if (Re(e), e >= 0) return this.uint32(e);
			this.ensureCapacity(10);
			for (let t = 0; t < 9; t++) this.buffer[this.pos++] = e & 127 | 128, e >>= 7;
			return this.buffer[this.pos++] = 1, this;
		}
		bool(e) {
			return this.ensureCapacity(1), this.buffer[this.pos++] = +!!e, this;
		}
		bytes(e) {
			return this.uint32(e.byteLength), this.raw(e);
		}
		string(e) {
			typeof e != "string" && (e = String(e));
			let t = e.length;
			if (t <= Ke) {
				this.ensureCapacity(t + 1);
				let n = this.buffer, r = this.pos;
				n[r++] = t;
				let i = 0;
				for (; i < t; i++) {
					let t = e.charCodeAt(i);
					if (t > 127) break;
					n[r++] = t;
				}
				if (i == t) return this.pos = r, this;
			}
			this.ensureCapacity(t * 3 + 5);
			let n = Le(t), r = this.buffer, i = this.pos, { written: a } = this.encodeUtf8Into(e, r.subarray(i + n)), o = Le(a);
			return o != n && r.copyWithin(i + o, i + n, i + n + a), this.uint32(a), this.pos += a, this;
		}
		float(e) {
			return Be(e), this.ensureCapacity(4), this.view().setFloat32(this.pos, e, !0), this.pos += 4, this;
		}
		double(e) {
			return this.ensureCapacity(8), this.view().setFloat64(this.pos, e, !0), this.pos += 8, this;
		}
		fixed32(e) {
			return ze(e), this.ensureCapacity(4), this.view().setUint32(this.pos, e, !0), this.pos += 4, this;
		}
		sfixed32(e) {
			return Re(e), this.ensureCapacity(4), this.view().setInt32(this.pos, e, !0), this.pos += 4, this;
		}
		sint32(e) {
			return Re(e), this.uint32((e << 1 ^ e >> 31) >>> 0);
		}
		sfixed64(e) {
			let t = m.enc(e);
			this.ensureCapacity(8);
			let n = this.view();
			return n.setInt32(this.pos, t.lo, !0), n.setInt32(this.pos + 4, t.hi, !0), this.pos += 8, this;
		}
		fixed64(e) {
			let t = m.uEnc(e);
			this.ensureCapacity(8);
			let n = this.view();
			return n.setInt32(this.pos, t.lo, !0), n.setInt32(this.pos + 4, t.hi, !0), this.pos += 8, this;
		}
		int64(e) {
			let t = m.enc(e);
			return this.writeVarint64(t.lo, t.hi);
		}
		sint64(e) {
			let t = m.enc(e), n = t.hi >> 31, r = t.lo << 1 ^ n, i = (t.hi << 1 | t.lo >>> 31) ^ n;
			return this.writeVarint64(r, i);
		}
		uint64(e) {
			let t = m.uEnc(e);
			return this.writeVarint64(t.lo, t.hi);
		}
		writeVarint64(e, t) {
			this.ensureCapacity(10);
			let n = this.buffer, r = this.pos;
			for (let i = 0; i < 28; i += 7) {
				let a = e >>> i, o = !(!(a >>> 7) && t == 0);
				if (n[r++] = (o ? a | 128 : a) & 255, !o) return this.pos = r, this;
			}
			let i = e >>> 28 & 15 | (t & 7) << 4, a = !!(t >> 3);
			if (n[r++] = (a ? i | 128 : i) & 255, !a) return this.pos = r, this;
			for (let e = 3; e < 31; e += 7) {
				let i = t >>> e, a = !!(i >>> 7);
				if (n[r++] = (a ? i | 128 : i) & 255, !a) return this.pos = r, this;
			}
			return n[r++] = t >>> 31 & 1, this.pos = r, this;
		}
	}, He = 128, Ue = 1, We = /* @__PURE__ */ new Uint8Array(), Ge = new DataView(We.buffer), Ke = 32, qe = class {
		constructor(e, t = Ne().decodeUtf8) {
			this.decodeUtf8 = t, this.varint64Lo = 0, this.varint64Hi = 0, this.varint64 = l, this.uint32 = re, this.buf = e, this.len = e.length, this.pos = 0, this.view = new DataView(e.buffer, e.byteOffset, e.byteLength);
		}
		tag() {
			let e = this.pos, t = this.uint32(), n = this.pos - e;
			if (n > 5 || n == 5 && this.buf[this.pos - 1] > 15) throw Error("illegal tag: varint overflows uint32");
			let r = t >>> 3, i = t & 7;
			if (r <= 0 || i > 5) throw Error("illegal tag: field no " + r + " wire type " + i);
			return [r, i];
		}
		skip(e, t, n = 100) {
			let r = this.pos;
			switch (e) {
				case v.Varint:
					for (; this.buf[this.pos++] & 128;);
					break;
				case v.Bit64: this.pos += 4;
				case v.Bit32:
					this.pos += 4;
					break;
				case v.LengthDelimited:
					let r = this.uint32();
					this.pos += r;
					break;
				case v.StartGroup:
					if (n <= 0) throw Error("maximum recursion depth reached");
					for (;;) {
						let [e, r] = this.tag();
						if (r === v.EndGroup) {
							if (t !== void 0 && e !== t) throw Error("invalid end group tag");
							break;
						}
						this.skip(r, e, n - 1);
					}
					break;
				default: throw Error("cant skip wire type " + e);
			}
			return this.assertBounds(), this.buf.subarray(r, this.pos);
		}
		assertBounds() {
			if (this.pos > this.len) throw RangeError("premature EOF");
		}
		int32() {
			return this.uint32() | 0;
		}
		sint32() {
			let e = this.uint32();
			return e >>> 1 ^ -(e & 1);
		}
		int64() {
			return this.varint64(), m.dec(this.varint64Lo, this.varint64Hi);
		}
		uint64() {
			return this.varint64(), m.uDec(this.varint64Lo, this.varint64Hi);
		}
		sint64() {
			this.varint64();
			let e = this.varint64Lo, t = this.varint64Hi, n = -(e & 1);
			return e = (e >>> 1 | (t & 1) << 31) ^ n, t = t >>> 1 ^ n, m.dec(e, t);
		}
		bool() {
			let e = this.buf[this.pos];
			return e < 128 ? (this.pos++, e !== 0) : (this.varint64(), this.varint64Lo !== 0 || this.varint64Hi !== 0);
		}
		fixed32() {
			return this.view.getUint32((this.pos += 4) - 4, !0);
		}
		sfixed32() {
			return this.view.getInt32((this.pos += 4) - 4, !0);
		}
		fixed64() {
			return m.uDec(this.sfixed32(), this.sfixed32());
		}
		sfixed64() {
			return m.dec(this.sfixed32(), this.sfixed32());
		}
		float() {
			return this.view.getFloat32((this.pos += 4) - 4, !0);
		}
		double() {
			return this.view.getFloat64((this.pos += 8) - 8, !0);
		}
		bytes() {
			let e = this.uint32(), t = this.pos;
			return this.pos += e, this.assertBounds(), this.buf.subarray(t, t + e);
		}
		string(e) {
			let t = this.uint32(), n = this.pos;
			this.pos += t, this.assertBounds();
			let r = this.buf;
			if (t <= Ke) {
				let i = Array(t);
				for (let a = 0; a < t; a++) {
					let t = r[n + a];
					if (t > 127) return this.decodeUtf8(r.subarray(n, this.pos), e);
					i[a] = t;
				}
				return String.fromCharCode.apply(String, i);
			}
			return this.decodeUtf8(r.subarray(n, this.pos), e);
		}
	};
}));
function Ye(e, t) {
	return Xe([e, t]);
}
function Xe(e, t) {
	let n = Ze();
	if (!e.length) return n;
	if ("$typeName" in e[0] && e[0].$typeName == "google.protobuf.FileDescriptorSet") {
		for (let r of e[0].file) t?.(r), Qe(r, n);
		return n;
	}
	if ("$typeName" in e[0]) {
		let r = e[0], i = e[1], a = /* @__PURE__ */ new Set();
		function o(e) {
			let t = [];
			for (let r of e.dependency) {
				if (n.getFile(r) != null || a.has(r)) continue;
				let o = i(r);
				if (!o) throw Error(`Unable to resolve ${r}, imported by ${e.name}`);
				"kind" in o ? n.addFile(o, !1, !0) : (a.add(o.name), t.push(o));
			}
			return t.concat(...t.map(o));
		}
		for (let e of [r, ...o(r)].reverse()) t?.(e), Qe(e, n);
	} else for (let t of e) for (let e of t.files) n.addFile(e);
	return n;
}
function Ze() {
	let e = /* @__PURE__ */ new Map(), t = /* @__PURE__ */ new Map(), n = /* @__PURE__ */ new Map();
	return {
		kind: "registry",
		types: e,
		extendees: t,
		[Symbol.iterator]() {
			return e.values();
		},
		get files() {
			return n.values();
		},
		addFile(e, t, r) {
			if (n.set(e.proto.name, e), !t) for (let t of Ae(e)) this.add(t);
			if (r) for (let n of e.dependencies) this.addFile(n, t, r);
		},
		add(n) {
			if (n.kind == "extension") {
				let e = t.get(n.extendee.typeName);
				e || t.set(n.extendee.typeName, e = /* @__PURE__ */ new Map()), e.set(n.number, n);
			}
			e.set(n.typeName, n);
		},
		get(t) {
			return e.get(t);
		},
		getFile(e) {
			return n.get(e);
		},
		getMessage(t) {
			let n = e.get(t);
			return n?.kind == "message" ? n : void 0;
		},
		getEnum(t) {
			let n = e.get(t);
			return n?.kind == "enum" ? n : void 0;
		},
		getExtension(t) {
			let n = e.get(t);
			return n?.kind == "extension" ? n : void 0;
		},
		getExtensionFor(e, n) {
			return t.get(e.typeName)?.get(n);
		},
		getService(t) {
			let n = e.get(t);
			return n?.kind == "service" ? n : void 0;
		}
	};
}
function Qe(e, t) {
	let n = {
		kind: "file",
		proto: e,
		deprecated: e.options?.deprecated ?? !1,
		edition: st(e),
		name: e.name.replace(/\.proto$/, ""),
		dependencies: ct(e, t),
		enums: [],
		messages: [],
		extensions: [],
		services: [],
		toString() {
			return `file ${e.name}`;
		}
	}, r = /* @__PURE__ */ new Map(), i = {
		get(e) {
			return r.get(e);
		},
		add(e) {
			b(e.proto.options?.mapEntry === !0), r.set(e.typeName, e);
		}
	};
	for (let r of e.enumType) tt(r, n, void 0, t);
	for (let r of e.messageType) nt(r, n, void 0, t, i);
	for (let r of e.service) rt(r, n, t);
	$e(n, t);
	for (let e of r.values()) et(e, t, i);
	for (let e of n.messages) et(e, t, i), $e(e, t);
	t.addFile(n, !0);
}
function $e(e, t) {
	switch (e.kind) {
		case "file":
			for (let n of e.proto.extension) {
				let r = ot(n, e, t);
				e.extensions.push(r), t.add(r);
			}
			break;
		case "message":
			for (let n of e.proto.extension) {
				let r = ot(n, e, t);
				e.nestedExtensions.push(r), t.add(r);
			}
			for (let n of e.nestedMessages) $e(n, t);
	}
}
function et(e, t, n) {
	let r = e.proto.oneofDecl.map((t) => at(t, e)), i = /* @__PURE__ */ new Set();
	for (let a of e.proto.field) {
		let o = pt(a, r), s = ot(a, e, t, o, n);
		e.fields.push(s), e.field[s.localName] = s, o === void 0 ? e.members.push(s) : (o.fields.push(s), i.has(o) || (i.add(o), e.members.push(o)));
	}
	for (let t of r.filter((e) => i.has(e))) e.oneofs.push(t);
	for (let r of e.nestedMessages) et(r, t, n);
}
function tt(e, t, n, r) {
	var i, a;
	let s = lt(e.name, e.value), c = {
		kind: "enum",
		proto: e,
		deprecated: e.options?.deprecated ?? !1,
		file: t,
		parent: n,
		open: !0,
		name: e.name,
		typeName: ft(e, n, t),
		value: {},
		values: [],
		sharedPrefix: s,
		toString() {
			return `enum ${this.typeName}`;
		}
	};
	c.open = _t(c), r.add(c);
	for (let t of e.value) {
		let e = t.name, n = {
			kind: "enum_value",
			proto: t,
			deprecated: t.options?.deprecated ?? !1,
			parent: c,
			name: e,
			localName: o(s == null ? e : e.substring(s.length)),
			number: t.number,
			jsonName: ut(t) ?? e,
			toString() {
				return `enum value ${c.typeName}.${e}`;
			}
		};
		c.values.push(n), (i = c.value)[a = t.number] ?? (i[a] = n);
	}
	(n?.nestedEnums ?? t.enums).push(c);
}
function nt(e, t, n, r, i) {
	let a = {
		kind: "message",
		proto: e,
		deprecated: e.options?.deprecated ?? !1,
		file: t,
		parent: n,
		name: e.name,
		typeName: ft(e, n, t),
		fields: [],
		field: {},
		oneofs: [],
		members: [],
		nestedEnums: [],
		nestedMessages: [],
		nestedExtensions: [],
		toString() {
			return `message ${this.typeName}`;
		}
	};
	e.options?.mapEntry === !0 ? i.add(a) : ((n?.nestedMessages ?? t.messages).push(a), r.add(a));
	for (let n of e.enumType) tt(n, t, a, r);
	for (let n of e.nestedType) nt(n, t, a, r, i);
}
function rt(e, t, n) {
	let r = {
		kind: "service",
		proto: e,
		deprecated: e.options?.deprecated ?? !1,
		file: t,
		name: e.name,
		typeName: ft(e, void 0, t),
		methods: [],
		method: {},
		toString() {
			return `service ${this.typeName}`;
		}
	};
	t.services.push(r), n.add(r);
	for (let t of e.method) {
		let e = it(t, r, n);
		r.methods.push(e), r.method[e.localName] = e;
	}
}
function it(e, t, n) {
	let r;
	r = e.clientStreaming && e.serverStreaming ? "bidi_streaming" : e.clientStreaming ? "client_streaming" : e.serverStreaming ? "server_streaming" : "unary";
	let i = n.getMessage(y(e.inputType)), a = n.getMessage(y(e.outputType));
	b(i, `invalid MethodDescriptorProto: input_type ${e.inputType} not found`), b(a, `invalid MethodDescriptorProto: output_type ${e.inputType} not found`);
	let s = e.name;
	return {
		kind: "rpc",
		proto: e,
		deprecated: e.options?.deprecated ?? !1,
		parent: t,
		name: s,
		localName: o(s.length ? o(s[0].toLowerCase() + s.substring(1)) : s),
		methodKind: r,
		input: i,
		output: a,
		idempotency: e.options?.idempotencyLevel ?? Mt,
		toString() {
			return `rpc ${t.typeName}.${s}`;
		}
	};
}
function at(e, t) {
	return {
		kind: "oneof",
		proto: e,
		deprecated: !1,
		parent: t,
		fields: [],
		name: e.name,
		localName: o(a(e.name)),
		toString() {
			return `oneof ${t.typeName}.${this.name}`;
		}
	};
}
function ot(e, t, n, r, i) {
	let s = i === void 0, c = {
		kind: "field",
		proto: e,
		deprecated: e.options?.deprecated ?? !1,
		name: e.name,
		number: e.number,
		scalar: void 0,
		message: void 0,
		enum: void 0,
		presence: mt(e, r, s, t),
		utf8Validation: yt(e, t),
		listKind: void 0,
		mapKind: void 0,
		mapKey: void 0,
		delimitedEncoding: void 0,
		packed: void 0,
		longAsString: !1,
		getDefaultValue: void 0
	}, l;
	if (s) {
		let r = t.kind == "file" ? t : t.file, i = t.kind == "file" ? void 0 : t, a = ft(e, i, r);
		c.kind = "extension", c.file = r, c.parent = i, c.oneof = void 0, c.typeName = a, c.jsonName = `[${a}]`, l = () => `extension ${a}`;
		let o = n.getMessage(y(e.extendee));
		b(o, `invalid FieldDescriptorProto: extendee ${e.extendee} not found`), c.extendee = o;
	} else {
		let n = t;
		b(n.kind == "message"), c.parent = n, c.oneof = r, c.localName = r ? a(e.name) : o(a(e.name)), c.jsonName = e.jsonName, l = () => `field ${n.typeName}.${e.name}`;
	}
	Object.defineProperty(c, "toString", {
		value: l,
		writable: !0,
		enumerable: !0,
		configurable: !0
	});
	let u = e.label, d = e.type, f = e.options?.jstype;
	if (u === kt) {
		let r = d == Et ? i?.get(y(e.typeName)) : void 0;
		if (r) {
			c.fieldKind = "map";
			let { key: e, value: t } = gt(r);
			return c.mapKey = e.scalar, c.mapKind = t.fieldKind, c.message = t.message, c.delimitedEncoding = !1, c.enum = t.enum, c.scalar = t.scalar, c;
		}
		switch (c.fieldKind = "list", d) {
			case Et:
			case Tt:
				c.listKind = "message", c.message = n.getMessage(y(e.typeName)), b(c.message), c.delimitedEncoding = vt(e, t);
				break;
			case Ot:
				c.listKind = "enum", c.enum = n.getEnum(y(e.typeName)), b(c.enum);
				break;
			default: c.listKind = "scalar", c.scalar = d, c.longAsString = f == jt;
		}
		return c.packed = ht(e, t), c;
	}
	switch (d) {
		case Et:
		case Tt:
			c.fieldKind = "message", c.message = n.getMessage(y(e.typeName)), b(c.message, `invalid FieldDescriptorProto: type_name ${e.typeName} not found`), c.delimitedEncoding = vt(e, t), c.getDefaultValue = () => void 0;
			break;
		case Ot: {
			let t = n.getEnum(y(e.typeName));
			b(t !== void 0, `invalid FieldDescriptorProto: type_name ${e.typeName} not found`), c.fieldKind = "enum", c.enum = n.getEnum(y(e.typeName)), c.getDefaultValue = () => ge(e, "defaultValue") ? Ee(t, e.defaultValue) : void 0;
			break;
		}
		default: c.fieldKind = "scalar", c.scalar = d, c.longAsString = f == jt, c.getDefaultValue = () => ge(e, "defaultValue") ? De(d, e.defaultValue) : void 0;
	}
	return c;
}
function st(e) {
	switch (e.syntax) {
		case "":
		case "proto2": return xt;
		case "proto3": return St;
		case "editions":
			if (e.edition === Ct) return Bt;
			if (e.edition in Vt) return e.edition;
			throw Error(`${e.name}: unsupported edition`);
		default: throw Error(`${e.name}: unsupported syntax "${e.syntax}"`);
	}
}
function ct(e, t) {
	return e.dependency.map((n) => {
		let r = t.getFile(n);
		if (!r) throw Error(`Cannot find ${n}, imported by ${e.name}`);
		return r;
	});
}
function lt(e, t) {
	let n = dt(e) + "_";
	for (let e of t) {
		if (!e.name.toLowerCase().startsWith(n)) return;
		let t = e.name.substring(n.length);
		if (t.length == 0 || /^\d/.test(t)) return;
	}
	return n;
}
function ut(e) {
	let t;
	for (let n of e.options?.$unknown ?? []) {
		if (n.no !== 998 || n.wireType !== v.LengthDelimited) continue;
		let e = new qe(new qe(n.data).bytes());
		for (; e.pos < e.len;) {
			let [n, r] = e.tag();
			n === 1 && r === v.LengthDelimited ? t = e.string() : e.skip(r, n);
		}
	}
	return t;
}
function dt(e) {
	return (e.substring(0, 1) + e.substring(1).replace(/[A-Z]/g, (e) => "_" + e)).toLowerCase();
}
function ft(e, t, n) {
	let r;
	return r = t ? `${t.typeName}.${e.name}` : n.proto.package.length > 0 ? `${n.proto.package}.${e.name}` : `${e.name}`, r;
}
function y(e) {
	return e.startsWith(".") ? e.substring(1) : e;
}
function pt(e, t) {
	if (!ge(e, "oneofIndex") || e.proto3Optional) return;
	let n = t[e.oneofIndex];
	return b(n, `invalid FieldDescriptorProto: oneof #${e.oneofIndex} for field #${e.number} not found`), n;
}
function mt(e, t, n, r) {
	if (e.label == At) return Ft;
	if (e.label == kt) return Pt;
	if (t || e.proto3Optional || n) return Nt;
	let i = bt("fieldPresence", {
		proto: e,
		parent: r
	});
	return i == Pt && (e.type == Et || e.type == Tt) ? Nt : i;
}
function ht(e, t) {
	if (e.label != kt) return !1;
	switch (e.type) {
		case wt:
		case Dt:
		case Tt:
		case Et: return !1;
	}
	let n = e.options;
	return n && ge(n, "packed") ? n.packed : It == bt("repeatedFieldEncoding", {
		proto: e,
		parent: t
	});
}
function gt(e) {
	let t = e.fields.find((e) => e.number === 1), n = e.fields.find((e) => e.number === 2);
	return b(t && t.fieldKind == "scalar" && t.scalar != h.BYTES && t.scalar != h.FLOAT && t.scalar != h.DOUBLE && n && n.fieldKind != "list" && n.fieldKind != "map"), {
		key: t,
		value: n
	};
}
function _t(e) {
	return Rt == bt("enumType", {
		proto: e.proto,
		parent: e.parent ?? e.file
	});
}
function vt(e, t) {
	return e.type == Tt || Lt == bt("messageEncoding", {
		proto: e,
		parent: t
	});
}
function yt(e, t) {
	return zt == bt("utf8Validation", {
		proto: e,
		parent: t
	});
}
function bt(e, t) {
	let n = t.proto.options?.features;
	if (n) {
		let t = n[e];
		if (t != 0) return t;
	}
	if ("kind" in t) {
		if (t.kind == "message") return bt(e, t.parent ?? t.file);
		let n = Vt[t.edition];
		if (!n) throw Error(`feature default for edition ${t.edition} not found`);
		return n[e];
	}
	return bt(e, t.parent);
}
function b(e, t) {
	if (!e) throw Error(t);
}
var xt, St, Ct, wt, Tt, Et, Dt, Ot, kt, At, jt, Mt, Nt, Pt, Ft, It, Lt, Rt, zt, Bt, Vt, Ht = t((() => {
	g(), ke(), je(), Ce(), c(), Je(), xt = 998, St = 999, Ct = 9999, wt = 9, Tt = 10, Et = 11, Dt = 12, Ot = 14, kt = 3, At = 2, jt = 1, Mt = 0, Nt = 1, Pt = 2, Ft = 3, It = 1, Lt = 2, Rt = 1, zt = 2, Bt = 1002, Vt = {
		998: {
			fieldPresence: 1,
			enumType: 2,
			repeatedFieldEncoding: 2,
			utf8Validation: 3,
			messageEncoding: 1,
			jsonFormat: 2,
			enforceNamingStyle: 2,
			defaultSymbolVisibility: 1,
			enforceProtoLimits: 1
		},
		999: {
			fieldPresence: 2,
			enumType: 1,
			repeatedFieldEncoding: 1,
			utf8Validation: 2,
			messageEncoding: 1,
			jsonFormat: 1,
			enforceNamingStyle: 2,
			defaultSymbolVisibility: 1,
			enforceProtoLimits: 1
		},
		1e3: {
			fieldPresence: 1,
			enumType: 1,
			repeatedFieldEncoding: 1,
			utf8Validation: 2,
			messageEncoding: 1,
			jsonFormat: 1,
			enforceNamingStyle: 2,
			defaultSymbolVisibility: 1,
			enforceProtoLimits: 1
		},
		1001: {
			fieldPresence: 1,
			enumType: 1,
			repeatedFieldEncoding: 1,
			utf8Validation: 2,
			messageEncoding: 1,
			jsonFormat: 1,
			enforceNamingStyle: 1,
			defaultSymbolVisibility: 2,
			enforceProtoLimits: 1
		},
		1002: {
			fieldPresence: 1,
			enumType: 1,
			repeatedFieldEncoding: 1,
			utf8Validation: 2,
			messageEncoding: 1,
			jsonFormat: 1,
			enforceNamingStyle: 3,
			defaultSymbolVisibility: 4,
			enforceProtoLimits: 2
		}
	};
}));
function Ut(e) {
	let t = Wt(e);
	return t.messageType.forEach(we), Ye(t, () => void 0).getFile(t.name);
}
function Wt(e) {
	return Object.assign(Object.create({
		syntax: "",
		edition: 0
	}), Object.assign(Object.assign({
		$typeName: "google.protobuf.FileDescriptorProto",
		dependency: [],
		publicDependency: [],
		weakDependency: [],
		optionDependency: [],
		service: [],
		extension: []
	}, e), {
		messageType: e.messageType.map(Gt),
		enumType: e.enumType.map(Jt)
	}));
}
function Gt(e) {
	return Object.assign(Object.create({ visibility: 0 }), {
		$typeName: "google.protobuf.DescriptorProto",
		name: e.name,
		field: e.field?.map(Kt) ?? [],
		extension: [],
		nestedType: e.nestedType?.map(Gt) ?? [],
		enumType: e.enumType?.map(Jt) ?? [],
		extensionRange: e.extensionRange?.map((e) => Object.assign({ $typeName: "google.protobuf.DescriptorProto.ExtensionRange" }, e)) ?? [],
		oneofDecl: [],
		reservedRange: [],
		reservedName: []
	});
}
function Kt(e) {
	return Object.assign(Object.create({
		label: 1,
		typeName: "",
		extendee: "",
		defaultValue: "",
		oneofIndex: 0,
		jsonName: "",
		proto3Optional: !1
	}), Object.assign(Object.assign({ $typeName: "google.protobuf.FieldDescriptorProto" }, e), { options: e.options ? qt(e.options) : void 0 }));
}
function qt(e) {
	return Object.assign(Object.create({
		ctype: 0,
		packed: !1,
		jstype: 0,
		lazy: !1,
		unverifiedLazy: !1,
		deprecated: !1,
		weak: !1,
		debugRedact: !1,
		retention: 0
	}), Object.assign(Object.assign({ $typeName: "google.protobuf.FieldOptions" }, e), {
		targets: e.targets ?? [],
		editionDefaults: e.editionDefaults?.map((e) => Object.assign({ $typeName: "google.protobuf.FieldOptions.EditionDefault" }, e)) ?? [],
		uninterpretedOption: []
	}));
}
function Jt(e) {
	return Object.assign(Object.create({ visibility: 0 }), {
		$typeName: "google.protobuf.EnumDescriptorProto",
		name: e.name,
		reservedName: [],
		reservedRange: [],
		value: e.value.map((e) => Object.assign({ $typeName: "google.protobuf.EnumValueDescriptorProto" }, e))
	});
}
var Yt = t((() => {
	Te(), Ht();
}));
function Xt(e, t) {
	return t.parent.typeName == e.$typeName && he(e, t);
}
var Zt = t((() => {
	Ce();
}));
function Qt(e) {
	let t = e.length, n = t - (t + 3 >> 2);
	!(t & 3) && e[t - 1] == "=" && (n -= e[t - 2] == "=" ? 2 : 1);
	let r = new Uint8Array(n), i = -1;
	if (nn) try {
		let n = nn.call(r, e);
		n.read == t && (i = n.written);
	} catch {}
	return i < 0 && (i = $t(r, e)), i == n ? r : r.subarray(0, i);
}
function $t(e, t) {
	let n = tn(), r = 0, i = 0, a, o = 0;
	for (let s = 0; s < t.length; s++) {
		if (a = n[t.charCodeAt(s)], a === void 0) switch (t[s]) {
			case "=": i = 0;
			case "\n":
			case "\r":
			case "	":
			case " ": continue;
			default: throw Error("invalid base64 string");
		}
		switch (i) {
			case 0:
				o = a, i = 1;
				break;
			case 1:
				e[r++] = o << 2 | (a & 48) >> 4, o = a, i = 2;
				break;
			case 2:
				e[r++] = (o & 15) << 4 | (a & 60) >> 2, o = a, i = 3;
				break;
			case 3: e[r++] = (o & 3) << 6 | a, i = 0;
		}
	}
	if (i == 1) throw Error("invalid base64 string");
	return r;
}
function en(e) {
	return rn || (rn = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/".split(""), an = rn.slice(0, -2).concat("-", "_")), e == "url" ? an : rn;
}
function tn() {
	if (!on) {
		on = [];
		let e = en("std");
		for (let t = 0; t < e.length; t++) on[e[t].charCodeAt(0)] = t;
		on[45] = e.indexOf("+"), on[95] = e.indexOf("/");
	}
	return on;
}
var nn, rn, an, on, sn = t((() => {
	nn = Uint8Array.prototype.setFromBase64, Uint8Array.prototype.toBase64;
})), cn, ln = t((() => {
	cn = class extends Error {
		constructor(e, t, n = "FieldValueInvalidError") {
			super(t), this.name = n, this.field = () => e;
		}
	};
}));
function un(e, t) {
	return typeof e == "object" && e && "$typeName" in e && typeof e.$typeName == "string" ? t === void 0 || t.typeName === e.$typeName : !1;
}
var dn = t((() => {}));
function fn(e) {
	return typeof e == "object" && !!e && !Array.isArray(e);
}
function pn(e, t) {
	if (fn(e) && _ in e && "add" in e && "field" in e && typeof e.field == "function") {
		if (t !== void 0) {
			let n = t, r = e.field();
			return n.listKind == r.listKind && n.scalar === r.scalar && n.message?.typeName === r.message?.typeName && n.enum?.typeName === r.enum?.typeName;
		}
		return !0;
	}
	return !1;
}
function mn(e, t) {
	if (fn(e) && _ in e && "has" in e && "field" in e && typeof e.field == "function") {
		if (t !== void 0) {
			let n = t, r = e.field();
			return n.mapKey === r.mapKey && n.mapKind == r.mapKind && n.scalar === r.scalar && n.message?.typeName === r.message?.typeName && n.enum?.typeName === r.enum?.typeName;
		}
		return !0;
	}
	return !1;
}
function hn(e, t) {
	return fn(e) && _ in e && "desc" in e && fn(e.desc) && e.desc.kind === "message" && (t === void 0 || e.desc.typeName == t.typeName);
}
var gn = t((() => {
	Ce();
}));
function _n(e) {
	return yn(e.$typeName);
}
function vn(e) {
	let t = e.fields[0];
	return yn(e.typeName) && t !== void 0 && t.fieldKind == "scalar" && t.name == "value" && t.number == 1;
}
function yn(e) {
	return bn.has(e);
}
var bn, xn = t((() => {
	bn = /*@__PURE__*/ new Set([
		"google.protobuf.DoubleValue",
		"google.protobuf.FloatValue",
		"google.protobuf.Int64Value",
		"google.protobuf.UInt64Value",
		"google.protobuf.Int32Value",
		"google.protobuf.UInt32Value",
		"google.protobuf.BoolValue",
		"google.protobuf.StringValue",
		"google.protobuf.BytesValue"
	]);
}));
function x(e, t) {
	return un(t, e) ? t : Sn(e)(t);
}
function Sn(e) {
	let t = Nn.get(e);
	return t === void 0 && (t = Cn(e), Nn.set(e, t)), t;
}
function Cn(e) {
	let t = e.typeName, { properties: n, prototype: r } = wn(e);
	return (e) => {
		let i;
		r === void 0 ? i = { $typeName: t } : (i = Object.create(r), i.$typeName = t);
		for (let t = 0; t < n.length; t++) {
			let r = n[t], a = r.name, o = e?.[a];
			switch (r.kind) {
				case Pn:
					o == null ? r.constant !== void 0 && (i[a] = r.constant) : i[a] = r.convert === void 0 ? o : r.convert(o);
					break;
				case Fn:
					i[a] = r.convert !== void 0 && Array.isArray(o) ? o.map(r.convert) : o ?? [];
					break;
				case In:
					if (r.convert === void 0 || !fn(o)) i[a] = o ?? {};
					else {
						let e = {}, t = Object.keys(o);
						for (let n = 0; n < t.length; n++) ye(e, t[n], r.convert(o[t[n]]));
						i[a] = e;
					}
					break;
				case Ln: {
					let e = o;
					if (e?.case != null) {
						let t = r.convert.get(e.case);
						if (t !== void 0) {
							i[a] = {
								case: e.case,
								value: t(e.value)
							};
							break;
						}
					}
					i[a] = { case: void 0 };
					break;
				}
			}
		}
		return i;
	};
}
function wn(e) {
	let t = [], n = {}, r = On(e);
	for (let i of e.members) {
		let e = i.localName;
		if (i.kind == "oneof") t.push({
			name: e,
			kind: Ln,
			constant: void 0,
			convert: Tn(i)
		});
		else switch (i.fieldKind) {
			case "message":
				t.push({
					name: e,
					kind: Pn,
					constant: void 0,
					convert: En(i)
				});
				break;
			case "list":
				t.push({
					name: e,
					kind: Fn,
					constant: void 0,
					convert: i.listKind == "message" ? En(i) ?? ((e) => e) : i.scalar == h.BYTES ? Dn : void 0
				});
				break;
			case "map":
				t.push({
					name: e,
					kind: In,
					constant: void 0,
					convert: i.mapKind == "message" ? En(i) ?? ((e) => e) : i.scalar == h.BYTES ? Dn : void 0
				});
				break;
			default: {
				let a = kn(i);
				t.push({
					name: e,
					kind: Pn,
					constant: i.presence == Mn ? a : void 0,
					convert: i.fieldKind == "scalar" && i.scalar == h.BYTES ? Dn : void 0
				}), r && (n[e] = a);
				break;
			}
		}
	}
	return {
		properties: t,
		prototype: r ? n : void 0
	};
}
function Tn(e) {
	let t = /* @__PURE__ */ new Map();
	for (let n of e.fields) {
		let e;
		n.fieldKind == "message" ? e = En(n) : n.fieldKind == "scalar" && n.scalar == h.BYTES && (e = Dn), t.set(n.localName, e ?? ((e) => e));
	}
	return t;
}
function En(e) {
	if (e.fieldKind == "message" && !e.oneof && vn(e.message)) return e.message.fields[0].scalar == h.BYTES ? Dn : void 0;
	if (e.message.typeName == "google.protobuf.Struct" && e.parent.typeName !== "google.protobuf.Value") return;
	let t = e.message, n;
	return (e) => !fn(e) || un(e, t) ? e : (n ??= Sn(t), n(e));
}
function Dn(e) {
	return Array.isArray(e) ? new Uint8Array(e) : e;
}
function On(e) {
	switch (e.file.edition) {
		case An: return !1;
		case jn: return !0;
		default: return e.fields.some((e) => e.presence != Mn && e.fieldKind != "message" && !e.oneof);
	}
}
function kn(e) {
	let t = e.getDefaultValue();
	return t === void 0 ? e.fieldKind == "scalar" ? de(e.scalar, e.longAsString) : e.enum.values[0].number : e.fieldKind == "scalar" && e.longAsString ? t.toString() : t;
}
var An, jn, Mn, Nn, Pn, Fn, In, Ln, Rn = t((() => {
	dn(), g(), pe(), gn(), Ce(), xn(), An = 999, jn = 998, Mn = 2, Nn = /* @__PURE__ */ new WeakMap(), Pn = 0, Fn = 1, In = 2, Ln = 3;
}));
function zn(e) {
	if (Bn(e)) return {
		toMessage: (e) => Vn(e),
		toLocal: (e) => Hn(e)
	};
	if (e.fieldKind == "message" && !e.oneof && vn(e.message)) {
		let t = e.message, n = t.fields[0].localName;
		return {
			toMessage: (e) => {
				let r = x(t);
				return e !== void 0 && (r[n] = e), r;
			},
			toLocal: (e) => e[n]
		};
	}
	let t = e.message;
	return {
		toMessage: (e) => e === void 0 ? x(t) : e,
		toLocal: (e) => e
	};
}
function Bn(e) {
	return e.message.typeName == "google.protobuf.Struct" && e.parent.typeName != "google.protobuf.Value";
}
function Vn(e) {
	let t = {
		$typeName: "google.protobuf.Struct",
		fields: {}
	};
	if (fn(e)) for (let n of Object.keys(e)) ye(t.fields, n, Wn(e[n]));
	return t;
}
function Hn(e) {
	let t = {};
	for (let n of Object.keys(e.fields)) ye(t, n, Un(e.fields[n]));
	return t;
}
function Un(e) {
	switch (e.kind.case) {
		case "structValue": return Hn(e.kind.value);
		case "listValue": return e.kind.value.values.map(Un);
		case "nullValue":
		case void 0: return null;
		default: return e.kind.value;
	}
}
function Wn(e) {
	let t = {
		$typeName: "google.protobuf.Value",
		kind: { case: void 0 }
	};
	switch (typeof e) {
		case "number":
			t.kind = {
				case: "numberValue",
				value: e
			};
			break;
		case "string":
			t.kind = {
				case: "stringValue",
				value: e
			};
			break;
		case "boolean":
			t.kind = {
				case: "boolValue",
				value: e
			};
			break;
		case "object": if (e === null) t.kind = {
			case: "nullValue",
			value: Gn
		};
		else if (Array.isArray(e)) {
			let n = {
				$typeName: "google.protobuf.ListValue",
				values: []
			};
			if (Array.isArray(e)) for (let t of e) n.values.push(Wn(t));
			t.kind = {
				case: "listValue",
				value: n
			};
		} else t.kind = {
			case: "structValue",
			value: Vn(e)
		};
	}
	return t;
}
var Gn, Kn = t((() => {
	Rn(), gn(), Ce(), xn(), Gn = 0;
}));
function qn(e) {
	return e ? Object.assign(Object.assign({}, lr), e) : lr;
}
function S(e, t, n) {
	let r = new Ve();
	return Jn(e)(r, qn(n), t), r.finish();
}
function Jn(e) {
	let t = ur.get(e);
	return t === void 0 && (t = Yn(e)), t;
}
function Yn(e) {
	let t = e.typeName, n = e.fields.concat().sort((e, t) => e.number - t.number), r = n[0], i = [], a = (e, n, a) => {
		if (a.$typeName !== t && r !== void 0) throw new cn(r, `cannot use ${r} with message ${a.$typeName}`, "ForeignFieldError");
		for (let t = 0; t < i.length; t++) i[t](e, n, a);
		let o = a.$unknown;
		if (o !== void 0 && n.writeUnknownFields) for (let t = 0; t < o.length; t++) {
			let { no: n, wireType: r, data: i } = o[t];
			e.tag(n, r).raw(i);
		}
	};
	ur.set(e, a);
	for (let e of n) i.push(Xn(e));
	return a;
}
function Xn(e) {
	switch (e.fieldKind) {
		case "message":
		case "scalar":
		case "enum": return Zn(e);
		case "list": return $n(e);
		case "map": return er(e);
	}
}
function Zn(e) {
	let t = Qn(e), n = e.localName;
	if (e.oneof) {
		let r = e.oneof.localName;
		return (e, i, a) => {
			let o = a[r];
			o.case === n && t(e, i, o.value);
		};
	}
	if (e.presence != sr) {
		let r = e.presence == cr ? `cannot encode ${e} to binary: required field not set` : void 0;
		return (e, i, a) => {
			let o = a[n];
			if (o !== void 0 && Object.prototype.hasOwnProperty.call(a, n)) t(e, i, o);
			else if (r !== void 0) throw Error(r);
		};
	}
	if (e.fieldKind == "enum") {
		let r = e.enum.values[0].number;
		return (e, i, a) => {
			let o = a[n];
			o !== r && t(e, i, o);
		};
	}
	switch (e.scalar) {
		case h.BOOL: return (e, r, i) => {
			let a = i[n];
			a !== !1 && t(e, r, a);
		};
		case h.STRING: return (e, r, i) => {
			let a = i[n];
			a !== "" && t(e, r, a);
		};
		case h.BYTES: return (e, r, i) => {
			let a = i[n];
			(!(a instanceof Uint8Array) || a.byteLength > 0) && t(e, r, a);
		};
		case h.DOUBLE:
		case h.FLOAT: return (e, r, i) => {
			let a = i[n];
			Object.is(a, 0) || t(e, r, a);
		};
		default: return (e, r, i) => {
			let a = i[n];
			a != 0 && t(e, r, a);
		};
	}
}
function Qn(e) {
	switch (e.fieldKind) {
		case "message": {
			let { toMessage: t } = zn(e), n = ar(e);
			return (e, r, i) => {
				n(e, r, t(i));
			};
		}
		case "scalar":
		case "enum": {
			let t = e.fieldKind == "enum" ? h.INT32 : e.scalar, n = e.number, r = or(t), i = rr(t, e.parent.typeName, e.name);
			return (e, t, a) => {
				e.tag(n, r), i(e, a);
			};
		}
	}
}
function $n(e) {
	let t = e.localName, n = e.number;
	switch (e.listKind) {
		case "message": {
			let { toMessage: n } = zn(e), r = ar(e);
			return (e, i, a) => {
				let o = a[t];
				for (let t = 0; t < o.length; t++) r(e, i, n(o[t]));
			};
		}
		case "scalar":
		case "enum": {
			let r = e.listKind == "enum" ? h.INT32 : e.scalar, i = rr(r, e.parent.typeName, e.name);
			if (e.packed) return (e, r, a) => {
				let o = a[t];
				if (o.length != 0) {
					e.tag(n, v.LengthDelimited).fork();
					for (let t = 0; t < o.length; t++) i(e, o[t]);
					e.join();
				}
			};
			let a = or(r);
			return (e, r, o) => {
				let s = o[t];
				for (let t = 0; t < s.length; t++) e.tag(n, a), i(e, s[t]);
			};
		}
	}
}
function er(e) {
	let t = e.localName, n = e.number, r = tr(e);
	if (e.mapKind == "message") {
		let { toMessage: i } = zn(e), a = Jn(e.message);
		return (e, o, s) => {
			let c = s[t], l = Object.keys(c);
			for (let t = 0; t < l.length; t++) {
				let s = l[t];
				e.tag(n, v.LengthDelimited).fork(), r(e, s), e.tag(2, v.LengthDelimited).fork(), a(e, o, i(c[s])), e.join(), e.join();
			}
		};
	}
	let i = e.mapKind == "enum" ? h.INT32 : e.scalar, a = or(i), o = rr(i, e.parent.typeName, e.name);
	return (e, i, s) => {
		let c = s[t], l = Object.keys(c);
		for (let t = 0; t < l.length; t++) {
			let i = l[t];
			e.tag(n, v.LengthDelimited).fork(), r(e, i), e.tag(2, a), o(e, c[i]), e.join();
		}
	};
}
function tr(e) {
	let t = or(e.mapKey), n = rr(e.mapKey, e.parent.typeName, e.name), r = nr(e.mapKey);
	return (e, i) => {
		e.tag(1, t), n(e, r(i));
	};
}
function nr(e) {
	switch (e) {
		case h.STRING: return (e) => e;
		case h.BOOL: return (e) => e === "true" || e !== "false" && e;
		case h.UINT64:
		case h.FIXED64: return (e) => {
			try {
				return m.uParse(e);
			} catch {
				return e;
			}
		};
		case h.INT64:
		case h.SFIXED64:
		case h.SINT64: return (e) => {
			try {
				return m.parse(e);
			} catch {
				return e;
			}
		};
		default: return (e) => {
			let t = Number.parseInt(e);
			return Number.isFinite(t) ? t : e;
		};
	}
}
function rr(e, t, n) {
	let r = ir(e);
	return (e, i) => {
		try {
			r(e, i);
		} catch (e) {
			throw e instanceof Error ? Error(`cannot encode field ${t}.${n} to binary: ${e.message}`) : e;
		}
	};
}
function ir(e) {
	switch (e) {
		case h.STRING: return (e, t) => e.string(t);
		case h.BOOL: return (e, t) => e.bool(t);
		case h.DOUBLE: return (e, t) => e.double(t);
		case h.FLOAT: return (e, t) => e.float(t);
		case h.INT32: return (e, t) => e.int32(t);
		case h.INT64: return (e, t) => e.int64(t);
		case h.UINT64: return (e, t) => e.uint64(t);
		case h.FIXED64: return (e, t) => e.fixed64(t);
		case h.BYTES: return (e, t) => e.bytes(t);
		case h.FIXED32: return (e, t) => e.fixed32(t);
		case h.SFIXED32: return (e, t) => e.sfixed32(t);
		case h.SFIXED64: return (e, t) => e.sfixed64(t);
		case h.SINT64: return (e, t) => e.sint64(t);
		case h.UINT32: return (e, t) => e.uint32(t);
		case h.SINT32: return (e, t) => e.sint32(t);
	}
}
function ar(e) {
	let t = e.number, n = Jn(e.message);
	return e.delimitedEncoding ? (e, r, i) => {
		e.tag(t, v.StartGroup), n(e, r, i), e.tag(t, v.EndGroup);
	} : (e, r, i) => {
		e.tag(t, v.LengthDelimited).fork(), n(e, r, i), e.join();
	};
}
function or(e) {
	switch (e) {
		case h.BYTES:
		case h.STRING: return v.LengthDelimited;
		case h.DOUBLE:
		case h.FIXED64:
		case h.SFIXED64: return v.Bit64;
		case h.FIXED32:
		case h.SFIXED32:
		case h.FLOAT: return v.Bit32;
		default: return v.Varint;
	}
}
var sr, cr, lr, ur, dr = t((() => {
	Je(), g(), ln(), Kn(), ue(), sr = 2, cr = 3, lr = { writeUnknownFields: !0 }, ur = /* @__PURE__ */ new WeakMap();
}));
function fr(e, t) {
	let n = e.fieldKind == "list" ? pn(t, e) : e.fieldKind == "map" ? mn(t, e) : hr(e, t);
	if (n === !0) return;
	let r;
	switch (e.fieldKind) {
		case "list":
			r = `expected ${br(e)}, got ${vr(t)}`;
			break;
		case "map":
			r = `expected ${xr(e)}, got ${vr(t)}`;
			break;
		default: r = _r(e, t, n);
	}
	return new cn(e, r);
}
function pr(e, t, n) {
	let r = hr(e, n);
	if (r !== !0) return new cn(e, `list item #${t + 1}: ${_r(e, n, r)}`);
}
function mr(e, t, n) {
	let r = gr(e.mapKey)(t);
	if (r !== !0) return new cn(e, `invalid map key: ${_r({ scalar: e.mapKey }, t, r)}`);
	let i = hr(e, n);
	if (i !== !0) return new cn(e, `map entry ${vr(t)}: ${_r(e, n, i)}`);
}
function hr(e, t) {
	return e.scalar === void 0 ? e.enum === void 0 ? hn(t, e.message) : e.enum.open ? gr(h.INT32)(t) : e.enum.values.some((e) => e.number === t) : gr(e.scalar)(t);
}
function gr(e) {
	switch (e) {
		case h.DOUBLE: return (e) => typeof e == "number";
		case h.FLOAT: return (e) => typeof e == "number" ? !Number.isFinite(Math.fround(e)) && Number.isFinite(e) ? `${e.toFixed()} out of range` : !0 : !1;
		case h.INT32:
		case h.SFIXED32:
		case h.SINT32: return (e) => typeof e != "number" || !Number.isInteger(e) ? !1 : e > 2147483647 || e < -2147483648 ? `${e.toFixed()} out of range` : !0;
		case h.FIXED32:
		case h.UINT32: return (e) => typeof e != "number" || !Number.isInteger(e) ? !1 : e > 4294967295 || e < 0 ? `${e.toFixed()} out of range` : !0;
		case h.BOOL: return (e) => typeof e == "boolean";
		case h.STRING: return (e) => typeof e == "string" ? Ne().checkUtf8(e) || "invalid UTF8" : !1;
		case h.BYTES: return (e) => e instanceof Uint8Array;
		case h.INT64:
		case h.SFIXED64:
		case h.SINT64: return (e) => {
			if (typeof e == "bigint" || typeof e == "number" || typeof e == "string" && e.length > 0) try {
				return m.parse(e), !0;
			} catch {
				return `${e} out of range`;
			}
			return !1;
		};
		case h.FIXED64:
		case h.UINT64: return (e) => {
			if (typeof e == "bigint" || typeof e == "number" || typeof e == "string" && e.length > 0) try {
				return m.uParse(e), !0;
			} catch {
				return `${e} out of range`;
			}
			return !1;
		};
	}
}
function _r(e, t, n) {
	return n = typeof n == "string" ? `: ${n}` : `, got ${vr(t)}`, e.scalar === void 0 ? e.enum === void 0 ? `expected ${yr(e.message)}` + n : `expected ${e.enum.toString()}` + n : `expected ${Sr(e.scalar)}` + n;
}
function vr(e) {
	switch (typeof e) {
		case "object": return e === null ? "null" : e instanceof Uint8Array ? `Uint8Array(${e.length})` : Array.isArray(e) ? `Array(${e.length})` : pn(e) ? br(e.field()) : mn(e) ? xr(e.field()) : hn(e) ? yr(e.desc) : un(e) ? `message ${e.$typeName}` : "object";
		case "string": return e.length > 30 ? "string" : `"${e.split("\"").join("\\\"")}"`;
		case "boolean": return String(e);
		case "number": return String(e);
		case "bigint": return String(e) + "n";
		default: return typeof e;
	}
}
function yr(e) {
	return `ReflectMessage (${e.typeName})`;
}
function br(e) {
	switch (e.listKind) {
		case "message": return `ReflectList (${e.message.toString()})`;
		case "enum": return `ReflectList (${e.enum.toString()})`;
		case "scalar": return `ReflectList (${h[e.scalar]})`;
	}
}
function xr(e) {
	switch (e.mapKind) {
		case "message": return `ReflectMap (${h[e.mapKey]}, ${e.message.toString()})`;
		case "enum": return `ReflectMap (${h[e.mapKey]}, ${e.enum.toString()})`;
		case "scalar": return `ReflectMap (${h[e.mapKey]}, ${h[e.scalar]})`;
	}
}
function Sr(e) {
	switch (e) {
		case h.STRING: return "string";
		case h.BOOL: return "boolean";
		case h.INT64:
		case h.SINT64:
		case h.SFIXED64: return "bigint (int64)";
		case h.UINT64:
		case h.FIXED64: return "bigint (uint64)";
		case h.BYTES: return "Uint8Array";
		case h.DOUBLE: return "number (float64)";
		case h.FLOAT: return "number (float32)";
		case h.FIXED32:
		case h.UINT32: return "number (uint32)";
		case h.INT32:
		case h.SFIXED32:
		case h.SINT32: return "number (int32)";
	}
}
var Cr = t((() => {
	g(), dn(), ln(), gn(), Je(), Ie(), ue();
}));
function wr(e, t, n = !0) {
	return new Lr(e, t, n);
}
function Tr(e, t) {
	if (t.parent.typeName !== e.$typeName) throw new cn(t, `cannot use ${t.toString()} with message ${e.$typeName}`, "ForeignFieldError");
}
function Er(e, t) {
	return hn(t) ? _n(t.message) && !e.oneof && e.fieldKind == "message" ? t.message.value : t.desc.typeName == "google.protobuf.Struct" && e.parent.typeName != "google.protobuf.Value" ? Hn(t.message) : t.message : t;
}
function Dr(e, t, n) {
	return t !== void 0 && (vn(e.message) && !e.oneof && e.fieldKind == "message" ? t = {
		$typeName: e.message.typeName,
		value: Pr(e.message.fields[0], t)
	} : e.message.typeName == "google.protobuf.Struct" && e.parent.typeName != "google.protobuf.Value" && fn(t) && (t = Vn(t))), new Lr(e.message, t, n);
}
function Or(e, t) {
	return e.listKind == "message" ? Er(e, t) : Fr(e, t);
}
function kr(e, t, n) {
	return e.listKind == "message" ? Dr(e, t, n) : Pr(e, t);
}
function Ar(e, t) {
	return e.mapKind == "message" ? Er(e, t) : Fr(e, t);
}
function jr(e, t, n) {
	return e.mapKind == "message" ? Dr(e, t, n) : t;
}
function Mr(e) {
	return typeof e == "string" || typeof e == "number" ? e : String(e);
}
function Nr(e, t) {
	switch (t) {
		case h.STRING: return e;
		case h.INT32:
		case h.FIXED32:
		case h.UINT32:
		case h.SFIXED32:
		case h.SINT32: {
			let t = Number.parseInt(e);
			if (Number.isFinite(t)) return t;
			break;
		}
		case h.BOOL:
			switch (e) {
				case "true": return !0;
				case "false": return !1;
			}
			break;
		case h.UINT64:
		case h.FIXED64:
			try {
				return m.uParse(e);
			} catch {}
			break;
		default: try {
			return m.parse(e);
		} catch {}
	}
	return e;
}
function Pr(e, t) {
	switch (e.scalar) {
		case h.INT64:
		case h.SFIXED64:
		case h.SINT64:
			"longAsString" in e && e.longAsString && typeof t == "string" && (t = m.parse(t));
			break;
		case h.FIXED64:
		case h.UINT64: "longAsString" in e && e.longAsString && typeof t == "string" && (t = m.uParse(t));
	}
	return t;
}
function Fr(e, t) {
	switch (e.scalar) {
		case h.INT64:
		case h.SFIXED64:
		case h.SINT64:
			"longAsString" in e && e.longAsString ? t = String(t) : (typeof t == "string" || typeof t == "number") && (t = m.parse(t));
			break;
		case h.FIXED64:
		case h.UINT64: "longAsString" in e && e.longAsString ? t = String(t) : (typeof t == "string" || typeof t == "number") && (t = m.uParse(t));
	}
	return t;
}
var Ir, Lr, Rr, zr, Br = t((() => {
	g(), Cr(), ln(), Ce(), Rn(), xn(), pe(), ue(), gn(), Kn(), Ir = /* @__PURE__ */ new WeakMap(), Lr = class {
		get sortedFields() {
			let e = Ir.get(this.desc);
			if (e) return e;
			let t = this.desc.fields.concat().sort((e, t) => e.number - t.number);
			return Ir.set(this.desc, t), t;
		}
		constructor(e, t, n = !0) {
			this.lists = /* @__PURE__ */ new Map(), this.maps = /* @__PURE__ */ new Map(), this.check = n, this.desc = e, this.message = this[_] = t ?? x(e), this.fields = e.fields, this.oneofs = e.oneofs, this.members = e.members;
		}
		findNumber(e) {
			return this._fieldsByNumber ||= new Map(this.desc.fields.map((e) => [e.number, e])), this._fieldsByNumber.get(e);
		}
		oneofCase(e) {
			return Tr(this.message, e), me(this.message, e);
		}
		isSet(e) {
			return Tr(this.message, e), he(this.message, e);
		}
		clear(e) {
			Tr(this.message, e), xe(this.message, e);
		}
		get(e) {
			Tr(this.message, e);
			let t = _e(this.message, e);
			switch (e.fieldKind) {
				case "list":
					let n = this.lists.get(e);
					return n && n[_] === t || this.lists.set(e, n = new Rr(e, t, this.check)), n;
				case "map":
					let r = this.maps.get(e);
					return r && r[_] === t || this.maps.set(e, r = new zr(e, t, this.check)), r;
				case "message": return Dr(e, t, this.check);
				case "scalar": return t === void 0 ? de(e.scalar, !1) : Pr(e, t);
				case "enum": return t ?? e.enum.values[0].number;
			}
		}
		set(e, t) {
			if (Tr(this.message, e), this.check) {
				let n = fr(e, t);
				if (n) throw n;
			}
			let n;
			n = e.fieldKind == "message" ? Er(e, t) : mn(t) || pn(t) ? t[_] : Fr(e, t), ve(this.message, e, n);
		}
		getUnknown() {
			return this.message.$unknown;
		}
		setUnknown(e) {
			this.message.$unknown = e;
		}
	}, Rr = class {
		field() {
			return this._field;
		}
		get size() {
			return this._arr.length;
		}
		constructor(e, t, n) {
			this._field = e, this._arr = this[_] = t, this.check = n;
		}
		get(e) {
			let t = this._arr[e];
			return t === void 0 ? void 0 : kr(this._field, t, this.check);
		}
		set(e, t) {
			if (e < 0 || e >= this._arr.length) throw new cn(this._field, `list item #${e + 1}: out of range`);
			if (this.check) {
				let n = pr(this._field, e, t);
				if (n) throw n;
			}
			this._arr[e] = Or(this._field, t);
		}
		add(e) {
			if (this.check) {
				let t = pr(this._field, this._arr.length, e);
				if (t) throw t;
			}
			this._arr.push(Or(this._field, e));
		}
		clear() {
			this._arr.splice(0, this._arr.length);
		}
		[Symbol.iterator]() {
			return this.values();
		}
		keys() {
			return this._arr.keys();
		}
		*values() {
			for (let e of this._arr) yield kr(this._field, e, this.check);
		}
		*entries() {
			for (let e = 0; e < this._arr.length; e++) yield [e, kr(this._field, this._arr[e], this.check)];
		}
	}, zr = class {
		constructor(e, t, n = !0) {
			this.obj = this[_] = t ?? {}, this.check = n, this._field = e;
		}
		field() {
			return this._field;
		}
		set(e, t) {
			if (this.check) {
				let n = mr(this._field, e, t);
				if (n) throw n;
			}
			return ye(this.obj, Mr(e), Ar(this._field, t)), this;
		}
		delete(e) {
			let t = Mr(e), n = Object.prototype.hasOwnProperty.call(this.obj, t);
			return n && delete this.obj[t], n;
		}
		clear() {
			for (let e of Object.keys(this.obj)) delete this.obj[e];
		}
		get(e) {
			let t = be(this.obj, Mr(e));
			return t !== void 0 && (t = jr(this._field, t, this.check)), t;
		}
		has(e) {
			return Object.prototype.hasOwnProperty.call(this.obj, Mr(e));
		}
		*keys() {
			for (let e of Object.keys(this.obj)) yield Nr(e, this._field.mapKey);
		}
		*entries() {
			for (let e of Object.entries(this.obj)) yield [Nr(e[0], this._field.mapKey), jr(this._field, e[1], this.check)];
		}
		[Symbol.iterator]() {
			return this.entries();
		}
		get size() {
			return Object.keys(this.obj).length;
		}
		*values() {
			for (let e of Object.values(this.obj)) yield jr(this._field, e, this.check);
		}
		forEach(e, t) {
			for (let n of this.entries()) e.call(t, n[1], n[0], this);
		}
	};
}));
function Vr(e, t) {
	return Hr(wr(e, t)).message;
}
function Hr(e) {
	let t = wr(e.desc);
	for (let n of e.fields) if (e.isSet(n)) switch (n.fieldKind) {
		case "list":
			let r = t.get(n);
			for (let t of e.get(n)) r.add(Ur(n, t));
			break;
		case "map":
			let i = t.get(n);
			for (let t of e.get(n).entries()) i.set(t[0], Ur(n, t[1]));
			break;
		default: t.set(n, Ur(n, e.get(n)));
	}
	let n = e.getUnknown();
	return n && n.length > 0 && t.setUnknown([...n]), t;
}
function Ur(e, t) {
	return e.message !== void 0 && hn(t) ? Hr(t) : e.scalar == h.BYTES && t instanceof Uint8Array ? t.slice() : t;
}
var Wr = t((() => {
	g(), Br(), gn();
}));
function C(e, t, ...n) {
	return n.reduce((e, t) => e.nestedMessages[t], e.messages[t]);
}
var Gr = t((() => {}));
function w(e, t, ...n) {
	if (n.length == 0) return e.enums[t];
	let r = n.pop();
	return n.reduce((e, t) => e.nestedMessages[t], e.messages[t]).nestedEnums[r];
}
var Kr = t((() => {})), qr, Jr, Yr, Xr, Zr, Qr, $r, ei, ti, ni, ri, ii, ai, oi, si, ci, li, ui, di, fi, pi, mi, hi, gi = t((() => {
	Yt(), Gr(), qr = /*@__PURE__*/ Ut({
		name: "google/protobuf/descriptor.proto",
		package: "google.protobuf",
		messageType: [
			{
				name: "FileDescriptorSet",
				field: [{
					name: "file",
					number: 1,
					type: 11,
					label: 3,
					typeName: ".google.protobuf.FileDescriptorProto"
				}],
				extensionRange: [{
					start: 536e6,
					end: 536000001
				}]
			},
			{
				name: "FileDescriptorProto",
				field: [
					{
						name: "name",
						number: 1,
						type: 9,
						label: 1
					},
					{
						name: "package",
						number: 2,
						type: 9,
						label: 1
					},
					{
						name: "dependency",
						number: 3,
						type: 9,
						label: 3
					},
					{
						name: "public_dependency",
						number: 10,
						type: 5,
						label: 3
					},
					{
						name: "weak_dependency",
						number: 11,
						type: 5,
						label: 3
					},
					{
						name: "option_dependency",
						number: 15,
						type: 9,
						label: 3
					},
					{
						name: "message_type",
						number: 4,
						type: 11,
						label: 3,
						typeName: ".google.protobuf.DescriptorProto"
					},
					{
						name: "enum_type",
						number: 5,
						type: 11,
						label: 3,
						typeName: ".google.protobuf.EnumDescriptorProto"
					},
					{
						name: "service",
						number: 6,
						type: 11,
						label: 3,
						typeName: ".google.protobuf.ServiceDescriptorProto"
					},
					{
						name: "extension",
						number: 7,
						type: 11,
						label: 3,
						typeName: ".google.protobuf.FieldDescriptorProto"
					},
					{
						name: "options",
						number: 8,
						type: 11,
						label: 1,
						typeName: ".google.protobuf.FileOptions"
					},
					{
						name: "source_code_info",
						number: 9,
						type: 11,
						label: 1,
						typeName: ".google.protobuf.SourceCodeInfo"
					},
					{
						name: "syntax",
						number: 12,
						type: 9,
						label: 1
					},
					{
						name: "edition",
						number: 14,
						type: 14,
						label: 1,
						typeName: ".google.protobuf.Edition"
					}
				]
			},
			{
				name: "DescriptorProto",
				field: [
					{
						name: "name",
						number: 1,
						type: 9,
						label: 1
					},
					{
						name: "field",
						number: 2,
						type: 11,
						label: 3,
						typeName: ".google.protobuf.FieldDescriptorProto"
					},
					{
						name: "extension",
						number: 6,
						type: 11,
						label: 3,
						typeName: ".google.protobuf.FieldDescriptorProto"
					},
					{
						name: "nested_type",
						number: 3,
						type: 11,
						label: 3,
						typeName: ".google.protobuf.DescriptorProto"
					},
					{
						name: "enum_type",
						number: 4,
						type: 11,
						label: 3,
						typeName: ".google.protobuf.EnumDescriptorProto"
					},
					{
						name: "extension_range",
						number: 5,
						type: 11,
						label: 3,
						typeName: ".google.protobuf.DescriptorProto.ExtensionRange"
					},
					{
						name: "oneof_decl",
						number: 8,
						type: 11,
						label: 3,
						typeName: ".google.protobuf.OneofDescriptorProto"
					},
					{
						name: "options",
						number: 7,
						type: 11,
						label: 1,
						typeName: ".google.protobuf.MessageOptions"
					},
					{
						name: "reserved_range",
						number: 9,
						type: 11,
						label: 3,
						typeName: ".google.protobuf.DescriptorProto.ReservedRange"
					},
					{
						name: "reserved_name",
						number: 10,
						type: 9,
						label: 3
					},
					{
						name: "visibility",
						number: 11,
						type: 14,
						label: 1,
						typeName: ".google.protobuf.SymbolVisibility"
					}
				],
				nestedType: [{
					name: "ExtensionRange",
					field: [
						{
							name: "start",
							number: 1,
							type: 5,
							label: 1
						},
						{
							name: "end",
							number: 2,
							type: 5,
							label: 1
						},
						{
							name: "options",
							number: 3,
							type: 11,
							label: 1,
							typeName: ".google.protobuf.ExtensionRangeOptions"
						}
					]
				}, {
					name: "ReservedRange",
					field: [{
						name: "start",
						number: 1,
						type: 5,
						label: 1
					}, {
						name: "end",
						number: 2,
						type: 5,
						label: 1
					}]
				}]
			},
			{
				name: "ExtensionRangeOptions",
				field: [
					{
						name: "uninterpreted_option",
						number: 999,
						type: 11,
						label: 3,
						typeName: ".google.protobuf.UninterpretedOption"
					},
					{
						name: "declaration",
						number: 2,
						type: 11,
						label: 3,
						typeName: ".google.protobuf.ExtensionRangeOptions.Declaration",
						options: { retention: 2 }
					},
					{
						name: "features",
						number: 50,
						type: 11,
						label: 1,
						typeName: ".google.protobuf.FeatureSet"
					},
					{
						name: "verification",
						number: 3,
						type: 14,
						label: 1,
						typeName: ".google.protobuf.ExtensionRangeOptions.VerificationState",
						defaultValue: "UNVERIFIED",
						options: { retention: 2 }
					}
				],
				nestedType: [{
					name: "Declaration",
					field: [
						{
							name: "number",
							number: 1,
							type: 5,
							label: 1
						},
						{
							name: "full_name",
							number: 2,
							type: 9,
							label: 1
						},
						{
							name: "type",
							number: 3,
							type: 9,
							label: 1
						},
						{
							name: "reserved",
							number: 5,
							type: 8,
							label: 1
						},
						{
							name: "repeated",
							number: 6,
							type: 8,
							label: 1
						}
					]
				}],
				enumType: [{
					name: "VerificationState",
					value: [{
						name: "DECLARATION",
						number: 0
					}, {
						name: "UNVERIFIED",
						number: 1
					}]
				}],
				extensionRange: [{
					start: 990,
					end: 999
				}, {
					start: 1e3,
					end: 536870912
				}]
			},
			{
				name: "FieldDescriptorProto",
				field: [
					{
						name: "name",
						number: 1,
						type: 9,
						label: 1
					},
					{
						name: "number",
						number: 3,
						type: 5,
						label: 1
					},
					{
						name: "label",
						number: 4,
						type: 14,
						label: 1,
						typeName: ".google.protobuf.FieldDescriptorProto.Label"
					},
					{
						name: "type",
						number: 5,
						type: 14,
						label: 1,
						typeName: ".google.protobuf.FieldDescriptorProto.Type"
					},
					{
						name: "type_name",
						number: 6,
						type: 9,
						label: 1
					},
					{
						name: "extendee",
						number: 2,
						type: 9,
						label: 1
					},
					{
						name: "default_value",
						number: 7,
						type: 9,
						label: 1
					},
					{
						name: "oneof_index",
						number: 9,
						type: 5,
						label: 1
					},
					{
						name: "json_name",
						number: 10,
						type: 9,
						label: 1
					},
					{
						name: "options",
						number: 8,
						type: 11,
						label: 1,
						typeName: ".google.protobuf.FieldOptions"
					},
					{
						name: "proto3_optional",
						number: 17,
						type: 8,
						label: 1
					}
				],
				enumType: [{
					name: "Type",
					value: [
						{
							name: "TYPE_DOUBLE",
							number: 1
						},
						{
							name: "TYPE_FLOAT",
							number: 2
						},
						{
							name: "TYPE_INT64",
							number: 3
						},
						{
							name: "TYPE_UINT64",
							number: 4
						},
						{
							name: "TYPE_INT32",
							number: 5
						},
						{
							name: "TYPE_FIXED64",
							number: 6
						},
						{
							name: "TYPE_FIXED32",
							number: 7
						},
						{
							name: "TYPE_BOOL",
							number: 8
						},
						{
							name: "TYPE_STRING",
							number: 9
						},
						{
							name: "TYPE_GROUP",
							number: 10
						},
						{
							name: "TYPE_MESSAGE",
							number: 11
						},
						{
							name: "TYPE_BYTES",
							number: 12
						},
						{
							name: "TYPE_UINT32",
							number: 13
						},
						{
							name: "TYPE_ENUM",
							number: 14
						},
						{
							name: "TYPE_SFIXED32",
							number: 15
						},
						{
							name: "TYPE_SFIXED64",
							number: 16
						},
						{
							name: "TYPE_SINT32",
							number: 17
						},
						{
							name: "TYPE_SINT64",
							number: 18
						}
					]
				}, {
					name: "Label",
					value: [
						{
							name: "LABEL_OPTIONAL",
							number: 1
						},
						{
							name: "LABEL_REPEATED",
							number: 3
						},
						{
							name: "LABEL_REQUIRED",
							number: 2
						}
					]
				}]
			},
			{
				name: "OneofDescriptorProto",
				field: [{
					name: "name",
					number: 1,
					type: 9,
					label: 1
				}, {
					name: "options",
					number: 2,
					type: 11,
					label: 1,
					typeName: ".google.protobuf.OneofOptions"
				}]
			},
			{
				name: "EnumDescriptorProto",
				field: [
					{
						name: "name",
						number: 1,
						type: 9,
						label: 1
					},
					{
						name: "value",
						number: 2,
						type: 11,
						label: 3,
						typeName: ".google.protobuf.EnumValueDescriptorProto"
					},
					{
						name: "options",
						number: 3,
						type: 11,
						label: 1,
						typeName: ".google.protobuf.EnumOptions"
					},
					{
						name: "reserved_range",
						number: 4,
						type: 11,
						label: 3,
						typeName: ".google.protobuf.EnumDescriptorProto.EnumReservedRange"
					},
					{
						name: "reserved_name",
						number: 5,
						type: 9,
						label: 3
					},
					{
						name: "visibility",
						number: 6,
						type: 14,
						label: 1,
						typeName: ".google.protobuf.SymbolVisibility"
					}
				],
				nestedType: [{
					name: "EnumReservedRange",
					field: [{
						name: "start",
						number: 1,
						type: 5,
						label: 1
					}, {
						name: "end",
						number: 2,
						type: 5,
						label: 1
					}]
				}]
			},
			{
				name: "EnumValueDescriptorProto",
				field: [
					{
						name: "name",
						number: 1,
						type: 9,
						label: 1
					},
					{
						name: "number",
						number: 2,
						type: 5,
						label: 1
					},
					{
						name: "options",
						number: 3,
						type: 11,
						label: 1,
						typeName: ".google.protobuf.EnumValueOptions"
					}
				]
			},
			{
				name: "ServiceDescriptorProto",
				field: [
					{
						name: "name",
						number: 1,
						type: 9,
						label: 1
					},
					{
						name: "method",
						number: 2,
						type: 11,
						label: 3,
						typeName: ".google.protobuf.MethodDescriptorProto"
					},
					{
						name: "options",
						number: 3,
						type: 11,
						label: 1,
						typeName: ".google.protobuf.ServiceOptions"
					}
				]
			},
			{
				name: "MethodDescriptorProto",
				field: [
					{
						name: "name",
						number: 1,
						type: 9,
						label: 1
					},
					{
						name: "input_type",
						number: 2,
						type: 9,
						label: 1
					},
					{
						name: "output_type",
						number: 3,
						type: 9,
						label: 1
					},
					{
						name: "options",
						number: 4,
						type: 11,
						label: 1,
						typeName: ".google.protobuf.MethodOptions"
					},
					{
						name: "client_streaming",
						number: 5,
						type: 8,
						label: 1,
						defaultValue: "false"
					},
					{
						name: "server_streaming",
						number: 6,
						type: 8,
						label: 1,
						defaultValue: "false"
					}
				]
			},
			{
				name: "FileOptions",
				field: [
					{
						name: "java_package",
						number: 1,
						type: 9,
						label: 1
					},
					{
						name: "java_outer_classname",
						number: 8,
						type: 9,
						label: 1
					},
					{
						name: "java_multiple_files",
						number: 10,
						type: 8,
						label: 1,
						defaultValue: "false",
						options: {}
					},
					{
						name: "java_generate_equals_and_hash",
						number: 20,
						type: 8,
						label: 1,
						options: { deprecated: !0 }
					},
					{
						name: "java_string_check_utf8",
						number: 27,
						type: 8,
						label: 1,
						defaultValue: "false"
					},
					{
						name: "optimize_for",
						number: 9,
						type: 14,
						label: 1,
						typeName: ".google.protobuf.FileOptions.OptimizeMode",
						defaultValue: "SPEED"
					},
					{
						name: "go_package",
						number: 11,
						type: 9,
						label: 1
					},
					{
						name: "cc_generic_services",
						number: 16,
						type: 8,
						label: 1,
						defaultValue: "false"
					},
					{
						name: "java_generic_services",
						number: 17,
						type: 8,
						label: 1,
						defaultValue: "false"
					},
					{
						name: "py_generic_services",
						number: 18,
						type: 8,
						label: 1,
						defaultValue: "false"
					},
					{
						name: "deprecated",
						number: 23,
						type: 8,
						label: 1,
						defaultValue: "false"
					},
					{
						name: "cc_enable_arenas",
						number: 31,
						type: 8,
						label: 1,
						defaultValue: "true",
						options: {}
					},
					{
						name: "objc_class_prefix",
						number: 36,
						type: 9,
						label: 1
					},
					{
						name: "csharp_namespace",
						number: 37,
						type: 9,
						label: 1
					},
					{
						name: "swift_prefix",
						number: 39,
						type: 9,
						label: 1
					},
					{
						name: "php_class_prefix",
						number: 40,
						type: 9,
						label: 1
					},
					{
						name: "php_namespace",
						number: 41,
						type: 9,
						label: 1
					},
					{
						name: "php_metadata_namespace",
						number: 44,
						type: 9,
						label: 1
					},
					{
						name: "ruby_package",
						number: 45,
						type: 9,
						label: 1
					},
					{
						name: "features",
						number: 50,
						type: 11,
						label: 1,
						typeName: ".google.protobuf.FeatureSet"
					},
					{
						name: "uninterpreted_option",
						number: 999,
						type: 11,
						label: 3,
						typeName: ".google.protobuf.UninterpretedOption"
					}
				],
				enumType: [{
					name: "OptimizeMode",
					value: [
						{
							name: "SPEED",
							number: 1
						},
						{
							name: "CODE_SIZE",
							number: 2
						},
						{
							name: "LITE_RUNTIME",
							number: 3
						}
					]
				}],
				extensionRange: [{
					start: 990,
					end: 999
				}, {
					start: 1e3,
					end: 536870912
				}]
			},
			{
				name: "MessageOptions",
				field: [
					{
						name: "message_set_wire_format",
						number: 1,
						type: 8,
						label: 1,
						defaultValue: "false"
					},
					{
						name: "no_standard_descriptor_accessor",
						number: 2,
						type: 8,
						label: 1,
						defaultValue: "false"
					},
					{
						name: "deprecated",
						number: 3,
						type: 8,
						label: 1,
						defaultValue: "false"
					},
					{
						name: "map_entry",
						number: 7,
						type: 8,
						label: 1
					},
					{
						name: "deprecated_legacy_json_field_conflicts",
						number: 11,
						type: 8,
						label: 1,
						options: { deprecated: !0 }
					},
					{
						name: "features",
						number: 12,
						type: 11,
						label: 1,
						typeName: ".google.protobuf.FeatureSet"
					},
					{
						name: "uninterpreted_option",
						number: 999,
						type: 11,
						label: 3,
						typeName: ".google.protobuf.UninterpretedOption"
					}
				],
				extensionRange: [{
					start: 990,
					end: 999
				}, {
					start: 1e3,
					end: 536870912
				}]
			},
			{
				name: "FieldOptions",
				field: [
					{
						name: "ctype",
						number: 1,
						type: 14,
						label: 1,
						typeName: ".google.protobuf.FieldOptions.CType",
						defaultValue: "STRING"
					},
					{
						name: "packed",
						number: 2,
						type: 8,
						label: 1
					},
					{
						name: "jstype",
						number: 6,
						type: 14,
						label: 1,
						typeName: ".google.protobuf.FieldOptions.JSType",
						defaultValue: "JS_NORMAL"
					},
					{
						name: "lazy",
						number: 5,
						type: 8,
						label: 1,
						defaultValue: "false"
					},
					{
						name: "unverified_lazy",
						number: 15,
						type: 8,
						label: 1,
						defaultValue: "false"
					},
					{
						name: "deprecated",
						number: 3,
						type: 8,
						label: 1,
						defaultValue: "false"
					},
					{
						name: "weak",
						number: 10,
						type: 8,
						label: 1,
						defaultValue: "false",
						options: { deprecated: !0 }
					},
					{
						name: "debug_redact",
						number: 16,
						type: 8,
						label: 1,
						defaultValue: "false"
					},
					{
						name: "retention",
						number: 17,
						type: 14,
						label: 1,
						typeName: ".google.protobuf.FieldOptions.OptionRetention"
					},
					{
						name: "targets",
						number: 19,
						type: 14,
						label: 3,
						typeName: ".google.protobuf.FieldOptions.OptionTargetType"
					},
					{
						name: "edition_defaults",
						number: 20,
						type: 11,
						label: 3,
						typeName: ".google.protobuf.FieldOptions.EditionDefault"
					},
					{
						name: "features",
						number: 21,
						type: 11,
						label: 1,
						typeName: ".google.protobuf.FeatureSet"
					},
					{
						name: "feature_support",
						number: 22,
						type: 11,
						label: 1,
						typeName: ".google.protobuf.FieldOptions.FeatureSupport"
					},
					{
						name: "uninterpreted_option",
						number: 999,
						type: 11,
						label: 3,
						typeName: ".google.protobuf.UninterpretedOption"
					}
				],
				nestedType: [{
					name: "EditionDefault",
					field: [{
						name: "edition",
						number: 3,
						type: 14,
						label: 1,
						typeName: ".google.protobuf.Edition"
					}, {
						name: "value",
						number: 2,
						type: 9,
						label: 1
					}]
				}, {
					name: "FeatureSupport",
					field: [
						{
							name: "edition_introduced",
							number: 1,
							type: 14,
							label: 1,
							typeName: ".google.protobuf.Edition"
						},
						{
							name: "edition_deprecated",
							number: 2,
							type: 14,
							label: 1,
							typeName: ".google.protobuf.Edition"
						},
						{
							name: "deprecation_warning",
							number: 3,
							type: 9,
							label: 1
						},
						{
							name: "edition_removed",
							number: 4,
							type: 14,
							label: 1,
							typeName: ".google.protobuf.Edition"
						},
						{
							name: "removal_error",
							number: 5,
							type: 9,
							label: 1
						}
					]
				}],
				enumType: [
					{
						name: "CType",
						value: [
							{
								name: "STRING",
								number: 0
							},
							{
								name: "CORD",
								number: 1
							},
							{
								name: "STRING_PIECE",
								number: 2
							}
						]
					},
					{
						name: "JSType",
						value: [
							{
								name: "JS_NORMAL",
								number: 0
							},
							{
								name: "JS_STRING",
								number: 1
							},
							{
								name: "JS_NUMBER",
								number: 2
							}
						]
					},
					{
						name: "OptionRetention",
						value: [
							{
								name: "RETENTION_UNKNOWN",
								number: 0
							},
							{
								name: "RETENTION_RUNTIME",
								number: 1
							},
							{
								name: "RETENTION_SOURCE",
								number: 2
							}
						]
					},
					{
						name: "OptionTargetType",
						value: [
							{
								name: "TARGET_TYPE_UNKNOWN",
								number: 0
							},
							{
								name: "TARGET_TYPE_FILE",
								number: 1
							},
							{
								name: "TARGET_TYPE_EXTENSION_RANGE",
								number: 2
							},
							{
								name: "TARGET_TYPE_MESSAGE",
								number: 3
							},
							{
								name: "TARGET_TYPE_FIELD",
								number: 4
							},
							{
								name: "TARGET_TYPE_ONEOF",
								number: 5
							},
							{
								name: "TARGET_TYPE_ENUM",
								number: 6
							},
							{
								name: "TARGET_TYPE_ENUM_ENTRY",
								number: 7
							},
							{
								name: "TARGET_TYPE_SERVICE",
								number: 8
							},
							{
								name: "TARGET_TYPE_METHOD",
								number: 9
							}
						]
					}
				],
				extensionRange: [{
					start: 990,
					end: 999
				}, {
					start: 1e3,
					end: 536870912
				}]
			},
			{
				name: "OneofOptions",
				field: [{
					name: "features",
					number: 1,
					type: 11,
					label: 1,
					typeName: ".google.protobuf.FeatureSet"
				}, {
					name: "uninterpreted_option",
					number: 999,
					type: 11,
					label: 3,
					typeName: ".google.protobuf.UninterpretedOption"
				}],
				extensionRange: [{
					start: 990,
					end: 999
				}, {
					start: 1e3,
					end: 536870912
				}]
			},
			{
				name: "EnumOptions",
				field: [
					{
						name: "allow_alias",
						number: 2,
						type: 8,
						label: 1
					},
					{
						name: "deprecated",
						number: 3,
						type: 8,
						label: 1,
						defaultValue: "false"
					},
					{
						name: "deprecated_legacy_json_field_conflicts",
						number: 6,
						type: 8,
						label: 1,
						options: { deprecated: !0 }
					},
					{
						name: "features",
						number: 7,
						type: 11,
						label: 1,
						typeName: ".google.protobuf.FeatureSet"
					},
					{
						name: "uninterpreted_option",
						number: 999,
						type: 11,
						label: 3,
						typeName: ".google.protobuf.UninterpretedOption"
					}
				],
				extensionRange: [{
					start: 990,
					end: 999
				}, {
					start: 1e3,
					end: 536870912
				}]
			},
			{
				name: "EnumValueOptions",
				field: [
					{
						name: "deprecated",
						number: 1,
						type: 8,
						label: 1,
						defaultValue: "false"
					},
					{
						name: "features",
						number: 2,
						type: 11,
						label: 1,
						typeName: ".google.protobuf.FeatureSet"
					},
					{
						name: "debug_redact",
						number: 3,
						type: 8,
						label: 1,
						defaultValue: "false"
					},
					{
						name: "feature_support",
						number: 4,
						type: 11,
						label: 1,
						typeName: ".google.protobuf.FieldOptions.FeatureSupport"
					},
					{
						name: "uninterpreted_option",
						number: 999,
						type: 11,
						label: 3,
						typeName: ".google.protobuf.UninterpretedOption"
					}
				],
				extensionRange: [{
					start: 990,
					end: 999
				}, {
					start: 1e3,
					end: 536870912
				}]
			},
			{
				name: "ServiceOptions",
				field: [
					{
						name: "features",
						number: 34,
						type: 11,
						label: 1,
						typeName: ".google.protobuf.FeatureSet"
					},
					{
						name: "deprecated",
						number: 33,
						type: 8,
						label: 1,
						defaultValue: "false"
					},
					{
						name: "uninterpreted_option",
						number: 999,
						type: 11,
						label: 3,
						typeName: ".google.protobuf.UninterpretedOption"
					}
				],
				extensionRange: [{
					start: 990,
					end: 999
				}, {
					start: 1e3,
					end: 536870912
				}]
			},
			{
				name: "MethodOptions",
				field: [
					{
						name: "deprecated",
						number: 33,
						type: 8,
						label: 1,
						defaultValue: "false"
					},
					{
						name: "idempotency_level",
						number: 34,
						type: 14,
						label: 1,
						typeName: ".google.protobuf.MethodOptions.IdempotencyLevel",
						defaultValue: "IDEMPOTENCY_UNKNOWN"
					},
					{
						name: "features",
						number: 35,
						type: 11,
						label: 1,
						typeName: ".google.protobuf.FeatureSet"
					},
					{
						name: "uninterpreted_option",
						number: 999,
						type: 11,
						label: 3,
						typeName: ".google.protobuf.UninterpretedOption"
					}
				],
				enumType: [{
					name: "IdempotencyLevel",
					value: [
						{
							name: "IDEMPOTENCY_UNKNOWN",
							number: 0
						},
						{
							name: "NO_SIDE_EFFECTS",
							number: 1
						},
						{
							name: "IDEMPOTENT",
							number: 2
						}
					]
				}],
				extensionRange: [{
					start: 990,
					end: 999
				}, {
					start: 1e3,
					end: 536870912
				}]
			},
			{
				name: "UninterpretedOption",
				field: [
					{
						name: "name",
						number: 2,
						type: 11,
						label: 3,
						typeName: ".google.protobuf.UninterpretedOption.NamePart"
					},
					{
						name: "identifier_value",
						number: 3,
						type: 9,
						label: 1
					},
					{
						name: "positive_int_value",
						number: 4,
						type: 4,
						label: 1
					},
					{
						name: "negative_int_value",
						number: 5,
						type: 3,
						label: 1
					},
					{
						name: "double_value",
						number: 6,
						type: 1,
						label: 1
					},
					{
						name: "string_value",
						number: 7,
						type: 12,
						label: 1
					},
					{
						name: "aggregate_value",
						number: 8,
						type: 9,
						label: 1
					}
				],
				nestedType: [{
					name: "NamePart",
					field: [{
						name: "name_part",
						number: 1,
						type: 9,
						label: 2
					}, {
						name: "is_extension",
						number: 2,
						type: 8,
						label: 2
					}]
				}]
			},
			{
				name: "FeatureSet",
				field: [
					{
						name: "field_presence",
						number: 1,
						type: 14,
						label: 1,
						typeName: ".google.protobuf.FeatureSet.FieldPresence",
						options: {
							retention: 1,
							targets: [4, 1],
							editionDefaults: [
								{
									value: "EXPLICIT",
									edition: 900
								},
								{
									value: "IMPLICIT",
									edition: 999
								},
								{
									value: "EXPLICIT",
									edition: 1e3
								}
							]
						}
					},
					{
						name: "enum_type",
						number: 2,
						type: 14,
						label: 1,
						typeName: ".google.protobuf.FeatureSet.EnumType",
						options: {
							retention: 1,
							targets: [6, 1],
							editionDefaults: [{
								value: "CLOSED",
								edition: 900
							}, {
								value: "OPEN",
								edition: 999
							}]
						}
					},
					{
						name: "repeated_field_encoding",
						number: 3,
						type: 14,
						label: 1,
						typeName: ".google.protobuf.FeatureSet.RepeatedFieldEncoding",
						options: {
							retention: 1,
							targets: [4, 1],
							editionDefaults: [{
								value: "EXPANDED",
								edition: 900
							}, {
								value: "PACKED",
								edition: 999
							}]
						}
					},
					{
						name: "utf8_validation",
						number: 4,
						type: 14,
						label: 1,
						typeName: ".google.protobuf.FeatureSet.Utf8Validation",
						options: {
							retention: 1,
							targets: [4, 1],
							editionDefaults: [{
								value: "NONE",
								edition: 900
							}, {
								value: "VERIFY",
								edition: 999
							}]
						}
					},
					{
						name: "message_encoding",
						number: 5,
						type: 14,
						label: 1,
						typeName: ".google.protobuf.FeatureSet.MessageEncoding",
						options: {
							retention: 1,
							targets: [4, 1],
							editionDefaults: [{
								value: "LENGTH_PREFIXED",
								edition: 900
							}]
						}
					},
					{
						name: "json_format",
						number: 6,
						type: 14,
						label: 1,
						typeName: ".google.protobuf.FeatureSet.JsonFormat",
						options: {
							retention: 1,
							targets: [
								3,
								6,
								1
							],
							editionDefaults: [{
								value: "LEGACY_BEST_EFFORT",
								edition: 900
							}, {
								value: "ALLOW",
								edition: 999
							}]
						}
					},
					{
						name: "enforce_naming_style",
						number: 7,
						type: 14,
						label: 1,
						typeName: ".google.protobuf.FeatureSet.EnforceNamingStyle",
						options: {
							retention: 2,
							targets: [
								1,
								2,
								3,
								4,
								5,
								6,
								7,
								8,
								9
							],
							editionDefaults: [
								{
									value: "STYLE_LEGACY",
									edition: 900
								},
								{
									value: "STYLE2024",
									edition: 1001
								},
								{
									value: "STYLE2026",
									edition: 1002
								}
							]
						}
					},
					{
						name: "default_symbol_visibility",
						number: 8,
						type: 14,
						label: 1,
						typeName: ".google.protobuf.FeatureSet.VisibilityFeature.DefaultSymbolVisibility",
						options: {
							retention: 2,
							targets: [1],
							editionDefaults: [
								{
									value: "EXPORT_ALL",
									edition: 900
								},
								{
									value: "EXPORT_TOP_LEVEL",
									edition: 1001
								},
								{
									value: "STRICT",
									edition: 1002
								}
							]
						}
					},
					{
						name: "enforce_proto_limits",
						number: 9,
						type: 14,
						label: 1,
						typeName: ".google.protobuf.FeatureSet.ProtoLimitsFeature.EnforceProtoLimits",
						options: {
							retention: 2,
							targets: [
								6,
								3,
								4,
								5
							],
							editionDefaults: [{
								value: "LEGACY_NO_EXPLICIT_LIMITS",
								edition: 900
							}, {
								value: "PROTO_LIMITS2026",
								edition: 1002
							}]
						}
					}
				],
				nestedType: [{
					name: "VisibilityFeature",
					enumType: [{
						name: "DefaultSymbolVisibility",
						value: [
							{
								name: "DEFAULT_SYMBOL_VISIBILITY_UNKNOWN",
								number: 0
							},
							{
								name: "EXPORT_ALL",
								number: 1
							},
							{
								name: "EXPORT_TOP_LEVEL",
								number: 2
							},
							{
								name: "LOCAL_ALL",
								number: 3
							},
							{
								name: "STRICT",
								number: 4
							}
						]
					}]
				}, {
					name: "ProtoLimitsFeature",
					enumType: [{
						name: "EnforceProtoLimits",
						value: [
							{
								name: "PROTO_LIMITS_UNKNOWN",
								number: 0
							},
							{
								name: "LEGACY_NO_EXPLICIT_LIMITS",
								number: 1
							},
							{
								name: "PROTO_LIMITS2026",
								number: 2
							}
						]
					}]
				}],
				enumType: [
					{
						name: "FieldPresence",
						value: [
							{
								name: "FIELD_PRESENCE_UNKNOWN",
								number: 0
							},
							{
								name: "EXPLICIT",
								number: 1
							},
							{
								name: "IMPLICIT",
								number: 2
							},
							{
								name: "LEGACY_REQUIRED",
								number: 3
							}
						]
					},
					{
						name: "EnumType",
						value: [
							{
								name: "ENUM_TYPE_UNKNOWN",
								number: 0
							},
							{
								name: "OPEN",
								number: 1
							},
							{
								name: "CLOSED",
								number: 2
							}
						]
					},
					{
						name: "RepeatedFieldEncoding",
						value: [
							{
								name: "REPEATED_FIELD_ENCODING_UNKNOWN",
								number: 0
							},
							{
								name: "PACKED",
								number: 1
							},
							{
								name: "EXPANDED",
								number: 2
							}
						]
					},
					{
						name: "Utf8Validation",
						value: [
							{
								name: "UTF8_VALIDATION_UNKNOWN",
								number: 0
							},
							{
								name: "VERIFY",
								number: 2
							},
							{
								name: "NONE",
								number: 3
							}
						]
					},
					{
						name: "MessageEncoding",
						value: [
							{
								name: "MESSAGE_ENCODING_UNKNOWN",
								number: 0
							},
							{
								name: "LENGTH_PREFIXED",
								number: 1
							},
							{
								name: "DELIMITED",
								number: 2
							}
						]
					},
					{
						name: "JsonFormat",
						value: [
							{
								name: "JSON_FORMAT_UNKNOWN",
								number: 0
							},
							{
								name: "ALLOW",
								number: 1
							},
							{
								name: "LEGACY_BEST_EFFORT",
								number: 2
							}
						]
					},
					{
						name: "EnforceNamingStyle",
						value: [
							{
								name: "ENFORCE_NAMING_STYLE_UNKNOWN",
								number: 0
							},
							{
								name: "STYLE2024",
								number: 1
							},
							{
								name: "STYLE_LEGACY",
								number: 2
							},
							{
								name: "STYLE2026",
								number: 3
							}
						]
					}
				],
				extensionRange: [
					{
						start: 1e3,
						end: 9995
					},
					{
						start: 9995,
						end: 1e4
					},
					{
						start: 1e4,
						end: 10001
					}
				]
			},
			{
				name: "FeatureSetDefaults",
				field: [
					{
						name: "defaults",
						number: 1,
						type: 11,
						label: 3,
						typeName: ".google.protobuf.FeatureSetDefaults.FeatureSetEditionDefault"
					},
					{
						name: "minimum_edition",
						number: 4,
						type: 14,
						label: 1,
						typeName: ".google.protobuf.Edition"
					},
					{
						name: "maximum_edition",
						number: 5,
						type: 14,
						label: 1,
						typeName: ".google.protobuf.Edition"
					}
				],
				nestedType: [{
					name: "FeatureSetEditionDefault",
					field: [
						{
							name: "edition",
							number: 3,
							type: 14,
							label: 1,
							typeName: ".google.protobuf.Edition"
						},
						{
							name: "overridable_features",
							number: 4,
							type: 11,
							label: 1,
							typeName: ".google.protobuf.FeatureSet"
						},
						{
							name: "fixed_features",
							number: 5,
							type: 11,
							label: 1,
							typeName: ".google.protobuf.FeatureSet"
						}
					]
				}]
			},
			{
				name: "SourceCodeInfo",
				field: [{
					name: "location",
					number: 1,
					type: 11,
					label: 3,
					typeName: ".google.protobuf.SourceCodeInfo.Location"
				}],
				nestedType: [{
					name: "Location",
					field: [
						{
							name: "path",
							number: 1,
							type: 5,
							label: 3,
							options: { packed: !0 }
						},
						{
							name: "span",
							number: 2,
							type: 5,
							label: 3,
							options: { packed: !0 }
						},
						{
							name: "leading_comments",
							number: 3,
							type: 9,
							label: 1
						},
						{
							name: "trailing_comments",
							number: 4,
							type: 9,
							label: 1
						},
						{
							name: "leading_detached_comments",
							number: 6,
							type: 9,
							label: 3
						}
					]
				}],
				extensionRange: [{
					start: 536e6,
					end: 536000001
				}]
			},
			{
				name: "GeneratedCodeInfo",
				field: [{
					name: "annotation",
					number: 1,
					type: 11,
					label: 3,
					typeName: ".google.protobuf.GeneratedCodeInfo.Annotation"
				}],
				nestedType: [{
					name: "Annotation",
					field: [
						{
							name: "path",
							number: 1,
							type: 5,
							label: 3,
							options: { packed: !0 }
						},
						{
							name: "source_file",
							number: 2,
							type: 9,
							label: 1
						},
						{
							name: "begin",
							number: 3,
							type: 5,
							label: 1
						},
						{
							name: "end",
							number: 4,
							type: 5,
							label: 1
						},
						{
							name: "semantic",
							number: 5,
							type: 14,
							label: 1,
							typeName: ".google.protobuf.GeneratedCodeInfo.Annotation.Semantic"
						}
					],
					enumType: [{
						name: "Semantic",
						value: [
							{
								name: "NONE",
								number: 0
							},
							{
								name: "SET",
								number: 1
							},
							{
								name: "ALIAS",
								number: 2
							}
						]
					}]
				}]
			}
		],
		enumType: [{
			name: "Edition",
			value: [
				{
					name: "EDITION_UNKNOWN",
					number: 0
				},
				{
					name: "EDITION_LEGACY",
					number: 900
				},
				{
					name: "EDITION_PROTO2",
					number: 998
				},
				{
					name: "EDITION_PROTO3",
					number: 999
				},
				{
					name: "EDITION_2023",
					number: 1e3
				},
				{
					name: "EDITION_2024",
					number: 1001
				},
				{
					name: "EDITION_2026",
					number: 1002
				},
				{
					name: "EDITION_UNSTABLE",
					number: 9999
				},
				{
					name: "EDITION_1_TEST_ONLY",
					number: 1
				},
				{
					name: "EDITION_2_TEST_ONLY",
					number: 2
				},
				{
					name: "EDITION_99997_TEST_ONLY",
					number: 99997
				},
				{
					name: "EDITION_99998_TEST_ONLY",
					number: 99998
				},
				{
					name: "EDITION_99999_TEST_ONLY",
					number: 99999
				},
				{
					name: "EDITION_MAX",
					number: 2147483647
				}
			]
		}, {
			name: "SymbolVisibility",
			value: [
				{
					name: "VISIBILITY_UNSET",
					number: 0
				},
				{
					name: "VISIBILITY_LOCAL",
					number: 1
				},
				{
					name: "VISIBILITY_EXPORT",
					number: 2
				}
			]
		}]
	}), Jr = /*@__PURE__*/ C(qr, 1), (function(e) {
		e[e.DECLARATION = 0] = "DECLARATION", e[e.UNVERIFIED = 1] = "UNVERIFIED";
	})(Yr ||= {}), (function(e) {
		e[e.DOUBLE = 1] = "DOUBLE", e[e.FLOAT = 2] = "FLOAT", e[e.INT64 = 3] = "INT64", e[e.UINT64 = 4] = "UINT64", e[e.INT32 = 5] = "INT32", e[e.FIXED64 = 6] = "FIXED64", e[e.FIXED32 = 7] = "FIXED32", e[e.BOOL = 8] = "BOOL", e[e.STRING = 9] = "STRING", e[e.GROUP = 10] = "GROUP", e[e.MESSAGE = 11] = "MESSAGE", e[e.BYTES = 12] = "BYTES", e[e.UINT32 = 13] = "UINT32", e[e.ENUM = 14] = "ENUM", e[e.SFIXED32 = 15] = "SFIXED32", e[e.SFIXED64 = 16] = "SFIXED64", e[e.SINT32 = 17] = "SINT32", e[e.SINT64 = 18] = "SINT64";
	})(Xr ||= {}), (function(e) {
		e[e.OPTIONAL = 1] = "OPTIONAL", e[e.REPEATED = 3] = "REPEATED", e[e.REQUIRED = 2] = "REQUIRED";
	})(Zr ||= {}), (function(e) {
		e[e.SPEED = 1] = "SPEED", e[e.CODE_SIZE = 2] = "CODE_SIZE", e[e.LITE_RUNTIME = 3] = "LITE_RUNTIME";
	})(Qr ||= {}), (function(e) {
		e[e.STRING = 0] = "STRING", e[e.CORD = 1] = "CORD", e[e.STRING_PIECE = 2] = "STRING_PIECE";
	})($r ||= {}), (function(e) {
		e[e.JS_NORMAL = 0] = "JS_NORMAL", e[e.JS_STRING = 1] = "JS_STRING", e[e.JS_NUMBER = 2] = "JS_NUMBER";
	})(ei ||= {}), (function(e) {
		e[e.RETENTION_UNKNOWN = 0] = "RETENTION_UNKNOWN", e[e.RETENTION_RUNTIME = 1] = "RETENTION_RUNTIME", e[e.RETENTION_SOURCE = 2] = "RETENTION_SOURCE";
	})(ti ||= {}), (function(e) {
		e[e.TARGET_TYPE_UNKNOWN = 0] = "TARGET_TYPE_UNKNOWN", e[e.TARGET_TYPE_FILE = 1] = "TARGET_TYPE_FILE", e[e.TARGET_TYPE_EXTENSION_RANGE = 2] = "TARGET_TYPE_EXTENSION_RANGE", e[e.TARGET_TYPE_MESSAGE = 3] = "TARGET_TYPE_MESSAGE", e[e.TARGET_TYPE_FIELD = 4] = "TARGET_TYPE_FIELD", e[e.TARGET_TYPE_ONEOF = 5] = "TARGET_TYPE_ONEOF", e[e.TARGET_TYPE_ENUM = 6] = "TARGET_TYPE_ENUM", e[e.TARGET_TYPE_ENUM_ENTRY = 7] = "TARGET_TYPE_ENUM_ENTRY", e[e.TARGET_TYPE_SERVICE = 8] = "TARGET_TYPE_SERVICE", e[e.TARGET_TYPE_METHOD = 9] = "TARGET_TYPE_METHOD";
	})(ni ||= {}), (function(e) {
		e[e.IDEMPOTENCY_UNKNOWN = 0] = "IDEMPOTENCY_UNKNOWN", e[e.NO_SIDE_EFFECTS = 1] = "NO_SIDE_EFFECTS", e[e.IDEMPOTENT = 2] = "IDEMPOTENT";
	})(ri ||= {}), (function(e) {
		e[e.DEFAULT_SYMBOL_VISIBILITY_UNKNOWN = 0] = "DEFAULT_SYMBOL_VISIBILITY_UNKNOWN", e[e.EXPORT_ALL = 1] = "EXPORT_ALL", e[e.EXPORT_TOP_LEVEL = 2] = "EXPORT_TOP_LEVEL", e[e.LOCAL_ALL = 3] = "LOCAL_ALL", e[e.STRICT = 4] = "STRICT";
	})(ii ||= {}), (function(e) {
		e[e.PROTO_LIMITS_UNKNOWN = 0] = "PROTO_LIMITS_UNKNOWN", e[e.LEGACY_NO_EXPLICIT_LIMITS = 1] = "LEGACY_NO_EXPLICIT_LIMITS", e[e.PROTO_LIMITS2026 = 2] = "PROTO_LIMITS2026";
	})(ai ||= {}), (function(e) {
		e[e.FIELD_PRESENCE_UNKNOWN = 0] = "FIELD_PRESENCE_UNKNOWN", e[e.EXPLICIT = 1] = "EXPLICIT", e[e.IMPLICIT = 2] = "IMPLICIT", e[e.LEGACY_REQUIRED = 3] = "LEGACY_REQUIRED";
	})(oi ||= {}), (function(e) {
		e[e.ENUM_TYPE_UNKNOWN = 0] = "ENUM_TYPE_UNKNOWN", e[e.OPEN = 1] = "OPEN", e[e.CLOSED = 2] = "CLOSED";
	})(si ||= {}), (function(e) {
		e[e.REPEATED_FIELD_ENCODING_UNKNOWN = 0] = "REPEATED_FIELD_ENCODING_UNKNOWN", e[e.PACKED = 1] = "PACKED", e[e.EXPANDED = 2] = "EXPANDED";
	})(ci ||= {}), (function(e) {
		e[e.UTF8_VALIDATION_UNKNOWN = 0] = "UTF8_VALIDATION_UNKNOWN", e[e.VERIFY = 2] = "VERIFY", e[e.NONE = 3] = "NONE";
	})(li ||= {}), (function(e) {
		e[e.MESSAGE_ENCODING_UNKNOWN = 0] = "MESSAGE_ENCODING_UNKNOWN", e[e.LENGTH_PREFIXED = 1] = "LENGTH_PREFIXED", e[e.DELIMITED = 2] = "DELIMITED";
	})(ui ||= {}), (function(e) {
		e[e.JSON_FORMAT_UNKNOWN = 0] = "JSON_FORMAT_UNKNOWN", e[e.ALLOW = 1] = "ALLOW", e[e.LEGACY_BEST_EFFORT = 2] = "LEGACY_BEST_EFFORT";
	})(di ||= {}), (function(e) {
		e[e.ENFORCE_NAMING_STYLE_UNKNOWN = 0] = "ENFORCE_NAMING_STYLE_UNKNOWN", e[e.STYLE2024 = 1] = "STYLE2024", e[e.STYLE_LEGACY = 2] = "STYLE_LEGACY", e[e.STYLE2026 = 3] = "STYLE2026";
	})(fi ||= {}), (function(e) {
		e[e.NONE = 0] = "NONE", e[e.SET = 1] = "SET", e[e.ALIAS = 2] = "ALIAS";
	})(pi ||= {}), (function(e) {
		e[e.EDITION_UNKNOWN = 0] = "EDITION_UNKNOWN", e[e.EDITION_LEGACY = 900] = "EDITION_LEGACY", e[e.EDITION_PROTO2 = 998] = "EDITION_PROTO2", e[e.EDITION_PROTO3 = 999] = "EDITION_PROTO3", e[e.EDITION_2023 = 1e3] = "EDITION_2023", e[e.EDITION_2024 = 1001] = "EDITION_2024", e[e.EDITION_2026 = 1002] = "EDITION_2026", e[e.EDITION_UNSTABLE = 9999] = "EDITION_UNSTABLE", e[e.EDITION_1_TEST_ONLY = 1] = "EDITION_1_TEST_ONLY", e[e.EDITION_2_TEST_ONLY = 2] = "EDITION_2_TEST_ONLY", e[e.EDITION_99997_TEST_ONLY = 99997] = "EDITION_99997_TEST_ONLY", e[e.EDITION_99998_TEST_ONLY = 99998] = "EDITION_99998_TEST_ONLY", e[e.EDITION_99999_TEST_ONLY = 99999] = "EDITION_99999_TEST_ONLY", e[e.EDITION_MAX = 2147483647] = "EDITION_MAX";
	})(mi ||= {}), (function(e) {
		e[e.VISIBILITY_UNSET = 0] = "VISIBILITY_UNSET", e[e.VISIBILITY_LOCAL = 1] = "VISIBILITY_LOCAL", e[e.VISIBILITY_EXPORT = 2] = "VISIBILITY_EXPORT";
	})(hi ||= {});
})), _i = t((() => {})), vi = t((() => {}));
function yi(e) {
	return Object.assign(Object.assign({
		readUnknownFields: !0,
		recursionLimit: 100
	}, e), { depth: 0 });
}
function T(e, t, n) {
	let r = x(e);
	return bi(e).read(r, new qe(t), yi(n), t.byteLength), r;
}
function bi(e) {
	let t = Mi.get(e);
	return t === void 0 && (t = xi(e)), t;
}
function xi(e) {
	let t = String(e), n = /* @__PURE__ */ new Map(), r = {
		read: Si(t, n),
		readGroup: Ci(t, n)
	};
	Mi.set(e, r);
	for (let t of e.fields) n.set(t.number, wi(t));
	return r;
}
function Si(e, t) {
	return (n, r, i, a) => {
		if (++i.depth > i.recursionLimit) throw Error(`cannot decode ${e} from binary: maximum recursion depth of ${i.recursionLimit} reached`);
		let o = r.pos + a, s = n.$unknown ?? [];
		for (; r.pos < o;) {
			let [e, a] = r.tag(), o = t.get(e);
			if (o === void 0) {
				let t = r.skip(a, e, i.recursionLimit - i.depth);
				i.readUnknownFields && s.push({
					no: e,
					wireType: a,
					data: t
				});
			} else o(n, r, i, a);
		}
		s.length > 0 && (n.$unknown = s), i.depth--;
	};
}
function Ci(e, t) {
	return (n, r, i, a) => {
		if (++i.depth > i.recursionLimit) throw Error(`cannot decode ${e} from binary: maximum recursion depth of ${i.recursionLimit} reached`);
		let o, s, c = n.$unknown ?? [];
		for (; r.pos < r.len && ([o, s] = r.tag(), s != v.EndGroup);) {
			let e = t.get(o);
			if (e === void 0) {
				let e = r.skip(s, o, i.recursionLimit - i.depth);
				i.readUnknownFields && c.push({
					no: o,
					wireType: s,
					data: e
				});
			} else e(n, r, i, s);
		}
		if (s != v.EndGroup || o !== a) throw Error("invalid end group tag");
		c.length > 0 && (n.$unknown = c), i.depth--;
	};
}
function wi(e) {
	switch (e.fieldKind) {
		case "scalar": return Ti(e);
		case "enum": return Ei(e);
		case "message": return Di(e);
		case "list": return ki(e);
		case "map": return Ai(e);
	}
}
function Ti(e) {
	let t = ji(e.scalar, e.utf8Validation, e.longAsString), n = e.localName;
	if (e.oneof) {
		let r = e.oneof.localName;
		return (e, i) => {
			e[r] = {
				case: n,
				value: t(i)
			};
		};
	}
	return (e, r) => {
		e[n] = t(r);
	};
}
function Ei(e) {
	let t = e.localName, n = e.oneof?.localName;
	if (e.enum.open) return n === void 0 ? (e, n) => {
		e[t] = n.int32();
	} : (e, r) => {
		e[n] = {
			case: t,
			value: r.int32()
		};
	};
	let r = e.enum.values, i = e.number;
	return (e, a, o, s) => {
		let c = a.int32();
		if (r.some((e) => e.number === c)) n === void 0 ? e[t] = c : e[n] = {
			case: t,
			value: c
		};
		else if (o.readUnknownFields) {
			let t = [];
			p(c, t);
			let n = e.$unknown ?? [];
			n.push({
				no: i,
				wireType: s,
				data: new Uint8Array(t)
			}), e.$unknown = n;
		}
	};
}
function Di(e) {
	let t = e.localName, { toMessage: n, toLocal: r } = zn(e), i = Oi(e);
	if (e.oneof) {
		let a = e.oneof.localName;
		return (e, o, s) => {
			let c = e[a], l = n(c.case === t ? c.value : void 0);
			i(l, o, s), e[a] = {
				case: t,
				value: r(l)
			};
		};
	}
	return (e, a, o) => {
		let s = n(e[t]);
		i(s, a, o), e[t] = r(s);
	};
}
function Oi(e) {
	let t = bi(e.message);
	if (e.delimitedEncoding) {
		let n = e.number;
		return (e, r, i) => t.readGroup(e, r, i, n);
	}
	return (e, n, r) => t.read(e, n, r, n.uint32());
}
function ki(e) {
	let t = e.localName;
	if (e.listKind == "message") {
		let { toMessage: n, toLocal: r } = zn(e), i = Oi(e);
		return (e, a, o) => {
			let s = n(void 0);
			i(s, a, o), e[t].push(r(s));
		};
	}
	let n = e.listKind == "enum" ? h.INT32 : e.scalar, r = e.listKind == "scalar" && e.longAsString, i = ji(n, e.utf8Validation, r), a = n != h.STRING && n != h.BYTES;
	return (e, n, r, o) => {
		let s = e[t];
		if (o == v.LengthDelimited && a) {
			let e = n.uint32() + n.pos;
			for (; n.pos < e;) s.push(i(n));
		} else s.push(i(n));
	};
}
function Ai(e) {
	let t = e.localName, n = ji(e.mapKey, e.utf8Validation, !1), r = de(e.mapKey, !1), i, a;
	switch (e.mapKind) {
		case "scalar": {
			let t = e.scalar, n = ji(t, e.utf8Validation, !1);
			if (i = (e) => n(e), t == h.BYTES) a = () => /* @__PURE__ */ new Uint8Array();
			else {
				let e = de(t, !1);
				a = () => e;
			}
			break;
		}
		case "enum": {
			let t = e.enum.values[0].number;
			i = (e) => e.int32(), a = () => t;
			break;
		}
		case "message": {
			let { toMessage: t, toLocal: n } = zn(e), r = bi(e.message).read;
			i = (e, i, a) => {
				let o = t(a);
				return r(o, e, i, e.uint32()), n(o);
			}, a = () => n(t(void 0));
			break;
		}
	}
	return (e, o, s) => {
		let c = e[t], l, u, d = o.uint32(), f = o.pos + d;
		for (; o.pos < f;) {
			let [e, t] = o.tag();
			switch (e) {
				case 1:
					l = n(o);
					break;
				case 2:
					u = i(o, s, u);
					break;
				default: o.skip(t, e, s.recursionLimit - s.depth);
			}
		}
		l === void 0 && (l = r), u === void 0 && (u = a()), ye(c, l, u);
	};
}
function ji(e, t, n) {
	switch (e) {
		case h.STRING: return (e) => e.string(t);
		case h.BOOL: return (e) => e.bool();
		case h.DOUBLE: return (e) => e.double();
		case h.FLOAT: return (e) => e.float();
		case h.INT32: return (e) => e.int32();
		case h.INT64: return n ? (e) => String(e.int64()) : (e) => e.int64();
		case h.UINT64: return n ? (e) => String(e.uint64()) : (e) => e.uint64();
		case h.FIXED64: return n ? (e) => String(e.fixed64()) : (e) => e.fixed64();
		case h.BYTES: return (e) => e.bytes();
		case h.FIXED32: return (e) => e.fixed32();
		case h.SFIXED32: return (e) => e.sfixed32();
		case h.SFIXED64: return n ? (e) => String(e.sfixed64()) : (e) => e.sfixed64();
		case h.SINT64: return n ? (e) => String(e.sint64()) : (e) => e.sint64();
		case h.UINT32: return (e) => e.uint32();
		case h.SINT32: return (e) => e.sint32();
	}
}
var Mi, Ni = t((() => {
	g(), pe(), Ce(), Kn(), Rn(), Je(), oe(), Mi = /* @__PURE__ */ new WeakMap();
}));
function E(e, t) {
	let n = T(Jr, Qt(e));
	return n.messageType.forEach(we), n.dependency = t?.map((e) => e.proto.name) ?? [], Ye(n, (e) => t?.find((t) => t.proto.name === e)).getFile(n.name);
}
var Pi = t((() => {
	sn(), gi(), Ht(), Te(), Ni();
}));
function Fi(e, t, ...n) {
	if (n.length > 0) throw Error();
	return e.services[t];
}
var Ii = t((() => {})), Li = t((() => {})), Ri = t((() => {})), zi = t((() => {})), D = t((() => {
	Yt(), _i(), Kr(), vi(), Pi(), Gr(), Ii(), Li(), Ri(), zi(), Ht();
})), O, Bi, Vi, Hi, Ui, Wi, Gi, Ki, qi, Ji, Yi, Xi, Zi, Qi, $i, ea, ta, na, ra, ia, aa, oa, sa, ca, la = t((() => {
	D(), O = /*@__PURE__*/ E("Ch5wa2cvd2lyZS93aXJlcGIvZW52ZWxvcGUucHJvdG8SC3RlYWhvdXNlLnYxIuACCghFbnZlbG9wZRIjCgVoZWxsbxgBIAEoCzISLnRlYWhvdXNlLnYxLkhlbGxvSAASJwoHd2VsY29tZRgCIAEoCzIULnRlYWhvdXNlLnYxLldlbGNvbWVIABIhCgRwaW5nGAMgASgLMhEudGVhaG91c2UudjEuUGluZ0gAEiEKBHBvbmcYBCABKAsyES50ZWFob3VzZS52MS5Qb25nSAASIQoEY2FsbBgFIAEoCzIRLnRlYWhvdXNlLnYxLkNhbGxIABIjCgVyZXBseRgGIAEoCzISLnRlYWhvdXNlLnYxLlJlcGx5SAASIQoEcHVzaBgHIAEoCzIRLnRlYWhvdXNlLnYxLlB1c2hIABIfCgNieWUYCCABKAsyEC50ZWFob3VzZS52MS5CeWVIABIsCgpnb2luZ19hd2F5GAkgASgLMhYudGVhaG91c2UudjEuR29pbmdBd2F5SABCBgoEYm9keSLOAQoFSGVsbG8SDwoHdmVyc2lvbhgBIAEoDRIOCgZjbGllbnQYAiABKAkSGAoLdmlld19kZWx0YXMYAyABKAhIAIgBARIXCgpqc29uX3ZpZXdzGAQgASgISAGIAQESGAoLb3Blbl90YWJsZXMYBSABKAhIAogBARIYCgt0YWJsZV9tb3ZlcxgGIAEoCEgDiAEBQg4KDF92aWV3X2RlbHRhc0INCgtfanNvbl92aWV3c0IOCgxfb3Blbl90YWJsZXNCDgoMX3RhYmxlX21vdmVzImUKB1dlbGNvbWUSDwoHdmVyc2lvbhgBIAEoDRIPCgdnYXRld2F5GAIgASgJEhQKDGhlYXJ0YmVhdF9tcxgDIAEoDRIPCgdpZGxlX21zGAQgASgNEhEKCW1heF9mcmFtZRgFIAEoDSIVCgRQaW5nEg0KBW5vbmNlGAEgASgEIiYKBFBvbmcSDQoFbm9uY2UYASABKAQSDwoHdGltZV9tcxgCIAEoBCJCCgRDYWxsEgoKAmlkGAEgASgEEg4KBm1ldGhvZBgCIAEoCRINCgV0YWJsZRgDIAEoBBIPCgdwYXlsb2FkGAQgASgMIlUKBVJlcGx5EgoKAmlkGAEgASgEEh8KBGNvZGUYAiABKA4yES50ZWFob3VzZS52MS5Db2RlEg4KBmRldGFpbBgDIAEoCRIPCgdwYXlsb2FkGAQgASgMIpQCCgRQdXNoEiQKBGtpbmQYASABKA4yFi50ZWFob3VzZS52MS5QdXNoLktpbmQSDQoFdGFibGUYAiABKAQSDgoGbnVtYmVyGAMgASgEEg8KB3BheWxvYWQYBCABKAwSDwoHdGltZV9tcxgFIAEoBBItCgZjb2RpbmcYBiABKA4yGC50ZWFob3VzZS52MS5QdXNoLkNvZGluZ0gAiAEBIkEKBEtpbmQSFAoQS0lORF9VTlNQRUNJRklFRBAAEgkKBUVWRU5UEAESDAoIU05BUFNIT1QQAhIKCgZOT1RJQ0UQAyIoCgZDb2RpbmcSCQoFUExBSU4QABIICgRCQVNFEAESCQoFREVMVEEQAkIJCgdfY29kaW5nIhoKCUdvaW5nQXdheRINCgVpbl9tcxgBIAEoDSJbCgNCeWUSHwoEY29kZRgBIAEoDjIRLnRlYWhvdXNlLnYxLkNvZGUSDgoGZGV0YWlsGAIgASgJEhEKCXJlY29ubmVjdBgDIAEoCBIQCghhZnRlcl9tcxgEIAEoDSI6CgVUZXJtcxIhCgZlcnJvcnMYASADKA4yES50ZWFob3VzZS52MS5Db2RlEg4KBmxpbWl0cxgCIAEoCSJeCgRIdHRwEg0KA2dldBgBIAEoCUgAEg4KBHBvc3QYAiABKAlIABIPCgdyZXF1ZXN0GAMgASgJEg0KBXJlcGx5GAQgASgJEg8KB2FueWJvZHkYBSABKAhCBgoEdmVyYiqgDAoEQ29kZRIGCgJPSxAAEgwKCElOVEVSTkFMEAESDQoJQkFEX0ZSQU1FEAISEgoORlJBTUVfVE9PX0xPTkcQAxIXChNWRVJTSU9OX1VOU1VQUE9SVEVEEAQSFQoRSEFORFNIQUtFX1RJTUVPVVQQBRIQCgxJRExFX1RJTUVPVVQQBhIMCghUT09fU0xPVxAHEhEKDVNIVVRUSU5HX0RPV04QCBIPCgtTRVJWRVJfRlVMTBAJEg8KC0JBRF9SRVFVRVNUEBQSEgoOVU5LTk9XTl9NRVRIT0QQFRIRCg1OT1RfTE9HR0VEX0lOEBYSFQoRQUxSRUFEWV9MT0dHRURfSU4QFxIRCg1UT0tFTl9JTlZBTElEEBgSEQoNVE9LRU5fRVhQSVJFRBAZEg4KClNVUEVSU0VERUQQGhIICgRCVVNZEBsSEwoPT1VUQ09NRV9VTktOT1dOEBwSDAoITk9UX1NFTlQQHRIOCgpOT1RfTEVBREVSEB4SCQoFTU9WRUQQHxINCglOT1RfRk9VTkQQIBIPCgtVTkFWQUlMQUJMRRAhEhUKEVNFU1NJT05fRk9SR09UVEVOECISDQoJVE9PX09GVEVOECMSDgoKTE9HR0VEX09VVBAkEg0KCUxFVkVMX0xPVxAlEhEKDVFVRVVFX1VOS05PV04QKBISCg5BTFJFQURZX1FVRVVFRBApEgwKCEFUX1RBQkxFECoSDQoJTk9fVElDS0VUECsSDgoKUVVFVUVfRlVMTBAsEhEKDVNUQUtFX1VOS05PV04QLRIRCg1IQU5EU19VTktOT1dOEC4SDAoIV0FTX0FXQVkQLxIQCgxRVUVVRV9DTE9TRUQQMBIOCgpQT0lOVFNfTE9XEDESEAoMUk9PTV9VTktOT1dOEFASDQoJUk9PTV9GVUxMEFESCwoHSU5fUk9PTRBSEgsKB05PX1JPT00QUxIMCghOT1RfSE9TVBBUEhAKDFJPT01fVU5SRUFEWRBVEhAKDFJPT01fQ0hBTkdFRBBWEg4KClJPT01fVFJJRVMQVxIKCgZLSUNLRUQQWBIPCgtQQVJUWV9FTkRFRBBZEg4KCVJPT01fR09ORRCMARITCg5ST09NX0xJU1RfRlVMTBCNARIPCgtNQUlOVEVOQU5DRRBuEgoKBkJBUlJFRBBvEg4KCk5BTUVfVEFLRU4QMhIQCgxOQU1FX0lOVkFMSUQQMxIRCg1QQVNTV09SRF9XRUFLEDQSDwoLTE9HSU5fV1JPTkcQNRIPCgtIQVNfQUNDT1VOVBA2Eg4KCk5PX0FDQ09VTlQQNxIKCgZCQU5ORUQQOBINCglCT1RTX0ZVTEwQORIOCgpUQUJMRV9HT05FEDwSFQoRVEFCTEVfVU5BVkFJTEFCTEUQPRIOCgpOT1RfU0VBVEVEED4SEQoNTlVNQkVSX1JFVVNFRBA/EhMKD0FMUkVBRFlfREVDSURFRBBAEg4KCk5VTUJFUl9HQVAQQRISCg5QUk9NUFRfVU5LTk9XThBCEg8KC1BST01QVF9HT05FEEMSEgoOUkVTVU1FX0lOVkFMSUQQRBISCg5NT1ZFX0lOX0ZMSUdIVBBFEhIKDk1PVkVfTUFMRk9STUVEEEYSDwoLTk9UX09GRkVSRUQQRxIRCg1USUxFX05PVF9IRUxEEEgSFQoRTVVTVF9ESVNDQVJEX1ZPSUQQSRIWChJTRVRUTEVNRU5UX0RFTEFZRUQQShIRCg1SVUxFU19JTlZBTElEEEsSDAoITk9UX09WRVIQTBIQCgxOT1RfUFJBQ1RJQ0UQTRISCg5SRUNPUkRfSU5WQUxJRBBOEg4KClRBQkxFX0ZVTEwQTxIJCgVNVVRFRBBaEhAKDEZSSUVORFNfRlVMTBBbEhEKDE1BVENIRVNfRlVMTBCCARIZChRNQVRDSEVTX0FERFJFU1NfRlVMTBCDARIZChRNQVRDSEVTX0NMVVNURVJfRlVMTBCEARITCg5DSEFMTEVOR0VfR09ORRCFARIUCg9DSEFMTEVOR0VTX0ZVTEwQhgESDwoLQVBQX1JFRlVTRUQQeBIVChFJTlZFTlRPUllfQ0hBTkdFRBB5KnYKBVdoZXJlEhUKEVdIRVJFX1VOU1BFQ0lGSUVEEAASCgoGSU5fQllFEAESDAoISU5fUkVQTFkQAhIMCghJTl9MT0dJThADEg4KCklOX1NFU1NJT04QBBILCgdJTl9QVVNIEAUSEQoNQkVUV0VFTl9OT0RFUxAGKkMKBVNjb3BlEhUKEVNDT1BFX1VOU1BFQ0lGSUVEEAASCwoHU0VTU0lPThABEgkKBVRBQkxFEAISCwoHQ0xVU1RFUhADKjQKCVRpbGVGaWVsZBILCgdOT19USUxFEAASCwoHVElMRV9JRBABEg0KCVRJTEVfS0lORBACQiFaH3RlYWhvdXNlL3BrZy93aXJlL3dpcmVwYjt3aXJlcGJiBnByb3RvMw"), Bi = /*@__PURE__*/ C(O, 0), Vi = /*@__PURE__*/ C(O, 1), Hi = /*@__PURE__*/ C(O, 2), Ui = /*@__PURE__*/ C(O, 3), Wi = /*@__PURE__*/ C(O, 4), Gi = /*@__PURE__*/ C(O, 5), Ki = /*@__PURE__*/ C(O, 6), qi = /*@__PURE__*/ C(O, 7), Ji = /* @__PURE__ */ function(e) {
		return e[e.KIND_UNSPECIFIED = 0] = "KIND_UNSPECIFIED", e[e.EVENT = 1] = "EVENT", e[e.SNAPSHOT = 2] = "SNAPSHOT", e[e.NOTICE = 3] = "NOTICE", e;
	}({}), Yi = /*@__PURE__*/ w(O, 7, 0), Xi = /* @__PURE__ */ function(e) {
		return e[e.PLAIN = 0] = "PLAIN", e[e.BASE = 1] = "BASE", e[e.DELTA = 2] = "DELTA", e;
	}({}), Zi = /*@__PURE__*/ w(O, 7, 1), Qi = /*@__PURE__*/ C(O, 8), $i = /*@__PURE__*/ C(O, 9), ea = /*@__PURE__*/ C(O, 10), ta = /*@__PURE__*/ C(O, 11), na = /*@__PURE__*/ w(O, 0), ra = /* @__PURE__ */ function(e) {
		return e[e.WHERE_UNSPECIFIED = 0] = "WHERE_UNSPECIFIED", e[e.IN_BYE = 1] = "IN_BYE", e[e.IN_REPLY = 2] = "IN_REPLY", e[e.IN_LOGIN = 3] = "IN_LOGIN", e[e.IN_SESSION = 4] = "IN_SESSION", e[e.IN_PUSH = 5] = "IN_PUSH", e[e.BETWEEN_NODES = 6] = "BETWEEN_NODES", e;
	}({}), ia = /*@__PURE__*/ w(O, 1), aa = /* @__PURE__ */ function(e) {
		return e[e.SCOPE_UNSPECIFIED = 0] = "SCOPE_UNSPECIFIED", e[e.SESSION = 1] = "SESSION", e[e.TABLE = 2] = "TABLE", e[e.CLUSTER = 3] = "CLUSTER", e;
	}({}), oa = /*@__PURE__*/ w(O, 2), sa = /* @__PURE__ */ function(e) {
		return e[e.NO_TILE = 0] = "NO_TILE", e[e.TILE_ID = 1] = "TILE_ID", e[e.TILE_KIND = 2] = "TILE_KIND", e;
	}({}), ca = /*@__PURE__*/ w(O, 3);
})), k, ua, da, fa, pa, ma, ha, ga, _a, va, ya, ba = t((() => {
	D(), k = /*@__PURE__*/ E("Chxwa2cvd2lyZS93aXJlcGIvcGVvcGxlLnByb3RvEgt0ZWFob3VzZS52MSImCgZQZXJzb24SDgoGcGxheWVyGAEgASgEEgwKBG5hbWUYAiABKAkigAIKBkZyaWVuZBIOCgZwbGF5ZXIYASABKAQSDAoEbmFtZRgCIAEoCRIoCgVzdGF0ZRgDIAEoDjIZLnRlYWhvdXNlLnYxLkZyaWVuZC5TdGF0ZRIuCghwcmVzZW5jZRgEIAEoDjIcLnRlYWhvdXNlLnYxLkZyaWVuZC5QcmVzZW5jZRINCgV0YWJsZRgFIAEoBCIzCgVTdGF0ZRIICgROT05FEAASCQoFQVNLRUQQARIICgRBU0tTEAISCwoHRlJJRU5EUxADIjoKCFByZXNlbmNlEggKBEFXQVkQABIKCgZPTkxJTkUQARILCgdXQUlUSU5HEAISCwoHUExBWUlORxADIjgKB0ludml0ZWQSHwoCYnkYASABKAsyEy50ZWFob3VzZS52MS5QZXJzb24SDAoEcm9vbRgCIAEoDSJfCgROZXdzEgoKAmlkGAEgASgEEgoKAmVuGAIgASgJEgoKAnpoGAMgASgJEg8KB3RpbWVfbXMYBCABKAMSEAoIdW50aWxfbXMYBSABKAMSEAoIYXRfbG9naW4YBiABKAgiNgoHUmVtb3ZlZBIOCgZwbGF5ZXIYASABKAQSDQoFbG9iYnkYAiABKAQSDAoEbmV3cxgDIAEoBCJXCglNb2RlcmF0ZWQSGAoObXV0ZWRfdW50aWxfbXMYASABKANIABImCgdyZW5hbWVkGAIgASgLMhMudGVhaG91c2UudjEuUGVyc29uSABCCAoGYWN0aW9uQiFaH3RlYWhvdXNlL3BrZy93aXJlL3dpcmVwYjt3aXJlcGJiBnByb3RvMw"), ua = /*@__PURE__*/ C(k, 0), da = /*@__PURE__*/ C(k, 1), fa = /* @__PURE__ */ function(e) {
		return e[e.NONE = 0] = "NONE", e[e.ASKED = 1] = "ASKED", e[e.ASKS = 2] = "ASKS", e[e.FRIENDS = 3] = "FRIENDS", e;
	}({}), pa = /*@__PURE__*/ w(k, 1, 0), ma = /* @__PURE__ */ function(e) {
		return e[e.AWAY = 0] = "AWAY", e[e.ONLINE = 1] = "ONLINE", e[e.WAITING = 2] = "WAITING", e[e.PLAYING = 3] = "PLAYING", e;
	}({}), ha = /*@__PURE__*/ w(k, 1, 1), ga = /*@__PURE__*/ C(k, 2), _a = /*@__PURE__*/ C(k, 3), va = /*@__PURE__*/ C(k, 4), ya = /*@__PURE__*/ C(k, 5);
})), A, xa, Sa, Ca, wa, Ta, Ea, Da, Oa, ka, Aa, ja, Ma, Na, Pa, Fa, Ia, La, Ra, za, Ba, Va, Ha, Ua, Wa, Ga, Ka, qa, Ja = t((() => {
	D(), la(), ba(), A = /*@__PURE__*/ E("Chpwa2cvd2lyZS93aXJlcGIvcm9vbS5wcm90bxILdGVhaG91c2UudjEihgIKBFJvb20SDAoEY29kZRgBIAEoDRIQCghyZXZpc2lvbhgCIAEoBBIoCgdtZW1iZXJzGAMgAygLMhcudGVhaG91c2UudjEuUm9vbU1lbWJlchIjCgRwbGF5GAQgASgLMhUudGVhaG91c2UudjEuUm9vbVBsYXkSFQoNcGxheV9yZXZpc2lvbhgFIAEoBBIOCgZ0aWNrZXQYBiABKAQSDQoFdGFibGUYCCABKAQSHwoEbGVmdBgHIAEoDjIRLnRlYWhvdXNlLnYxLkNvZGUSDgoGbGlzdGVkGAkgASgIEigKC2Fic2VudF9ob3N0GAogASgLMhMudGVhaG91c2UudjEuUGVyc29uIlsKCFJvb21MZWZ0EiEKBnJlYXNvbhgBIAEoDjIRLnRlYWhvdXNlLnYxLkNvZGUSDAoEY29kZRgCIAEoDRIMCgRob3N0GAMgASgIEhAKCHJldmlzaW9uGAQgASgEInQKClJvb21NZW1iZXISDgoGcGxheWVyGAEgASgEEgwKBG5hbWUYAiABKAkSDQoFcmVhZHkYAyABKAgSDAoEYXdheRgEIAEoCBIPCgdwbGF5aW5nGAUgASgIEhEKBHNlYXQYBiABKA1IAIgBAUIHCgVfc2VhdCLaAwoIUm9vbVBsYXkSDAoEZ2FtZRgBIAEoCRINCgVydWxlcxgCIAEoDBINCgVoYW5kcxgDIAEoDRIMCgRib3RzGAQgASgIEg0KBXNlYXRzGAUgASgNEg0KBXF1ZXVlGAYgASgJEgwKBG1vZGUYByABKAkSDQoFc3Rha2UYCCABKA0SDwoHd2F0Y2hfcxgJIAEoDRIRCgl1bndhdGNoZWQYCiABKAgSEQoJbWluX3NlYXRzGAsgASgNEhQKB3VudGltZWQYDCABKAhIAIgBARIUCgd0dXJuX21zGA0gASgNSAGIAQESFwoKcmVzZXJ2ZV9tcxgOIAEoDUgCiAEBEhkKDGluY3JlbWVudF9tcxgPIAEoDUgDiAEBEgwKBGRhdGEYECABKAwSDQoFdGVhbXMYESADKA0SDQoFdGl0bGUYEiABKAkSDAoEaGVscBgTIAEoCRIQCghoYXNfZGF0YRgUIAEoCBIWCg5jb3JyZXNwb25kZW5jZRgVIAEoCBIXCgpvcGVuX3NlYXRzGBYgASgISASIAQFCCgoIX3VudGltZWRCCgoIX3R1cm5fbXNCDQoLX3Jlc2VydmVfbXNCDwoNX2luY3JlbWVudF9tc0INCgtfb3Blbl9zZWF0cyIsCglSb29tUmVwbHkSHwoEcm9vbRgBIAEoCzIRLnRlYWhvdXNlLnYxLlJvb20iSAoRUm9vbUNyZWF0ZVJlcXVlc3QSDgoGbnVtYmVyGAEgASgEEiMKBHBsYXkYAiABKAsyFS50ZWFob3VzZS52MS5Sb29tUGxheSJAChBSb29tRW50ZXJSZXF1ZXN0Eg4KBm51bWJlchgBIAEoBBIMCgRjb2RlGAIgASgNEg4KBmxpc3RlZBgDIAEoCCI0ChJSb29tUHVibGlzaFJlcXVlc3QSDgoGbnVtYmVyGAEgASgEEg4KBmxpc3RlZBgCIAEoCCI+Cg9Sb29tTGlzdFJlcXVlc3QSDAoEZ2FtZRgBIAEoCRIOCgZvZmZzZXQYAiABKA0SDQoFbGltaXQYAyABKA0iVAoNUm9vbUxpc3RSZXBseRImCgVyb29tcxgBIAMoCzIXLnRlYWhvdXNlLnYxLkxpc3RlZFJvb20SDQoFdG90YWwYAiABKA0SDAoEbmV4dBgDIAEoDSKHAQoKTGlzdGVkUm9vbRIMCgRjb2RlGAEgASgNEiEKBGhvc3QYAiABKAsyEy50ZWFob3VzZS52MS5QZXJzb24SDQoFdGFrZW4YAyABKA0SIwoEcGxheRgEIAEoCzIVLnRlYWhvdXNlLnYxLlJvb21QbGF5EhQKDG1vcmVfb3B0aW9ucxgFIAEoCCIlChVSb29tSW52aXRhdGlvblJlcXVlc3QSDAoEY29kZRgBIAEoDSJAChNSb29tSW52aXRhdGlvblJlcGx5EgwKBGhvc3QYASABKAkSDAoEZ2FtZRgCIAEoCRINCgV0aXRsZRgDIAEoCSIiChBSb29tTGVhdmVSZXF1ZXN0Eg4KBm51bWJlchgBIAEoBCJeChBSb29tUmVhZHlSZXF1ZXN0Eg4KBm51bWJlchgBIAEoBBIVCg1wbGF5X3JldmlzaW9uGAIgASgEEgsKA25vdBgDIAEoCBIWCg5jb3JyZXNwb25kZW5jZRgEIAEoCCJIChFSb29tQ2hhbmdlUmVxdWVzdBIOCgZudW1iZXIYASABKAQSIwoEcGxheRgCIAEoCzIVLnRlYWhvdXNlLnYxLlJvb21QbGF5Ij0KD1Jvb21TZWF0UmVxdWVzdBIOCgZudW1iZXIYASABKAQSEQoEc2VhdBgCIAEoDUgAiAEBQgcKBV9zZWF0IjEKD1Jvb21LaWNrUmVxdWVzdBIOCgZudW1iZXIYASABKAQSDgoGcGxheWVyGAIgASgEIk8KEFJvb21TdGFydFJlcXVlc3QSDgoGbnVtYmVyGAEgASgEEhYKDmNvcnJlc3BvbmRlbmNlGAIgASgIEhMKC21pbl9tZW1iZXJzGAMgASgNIjMKElJvb21SZW1hdGNoUmVxdWVzdBIOCgZudW1iZXIYASABKAQSDQoFdGFibGUYAiABKAQiIwoSUm9vbURlY2xpbmVSZXF1ZXN0Eg0KBXRhYmxlGAEgASgEIhIKEFJvb21EZWNsaW5lUmVwbHkiIAoOUm9vbVNpdFJlcXVlc3QSDgoGbnVtYmVyGAEgASgEIhEKD1Jvb21TaG93UmVxdWVzdCJjCgZTY3JlZW4SDAoEbGluaxgBIAEoCRIMCgRzdGVwGAIgASgNEg0KBXNwZWVkGAMgASgNEg4KBnBsYXllchgEIAEoBBIQCghzaW5jZV9tcxgFIAEoDRIMCgRjbGlwGAYgASgJIjQKDVNjcmVlblJlcXVlc3QSIwoGc2NyZWVuGAEgASgLMhMudGVhaG91c2UudjEuU2NyZWVuIjIKC1NjcmVlblJlcGx5EiMKBnNjcmVlbhgBIAEoCzITLnRlYWhvdXNlLnYxLlNjcmVlbkIhWh90ZWFob3VzZS9wa2cvd2lyZS93aXJlcGI7d2lyZXBiYgZwcm90bzM", [O, k]), xa = /*@__PURE__*/ C(A, 0), Sa = /*@__PURE__*/ C(A, 1), Ca = /*@__PURE__*/ C(A, 2), wa = /*@__PURE__*/ C(A, 3), Ta = /*@__PURE__*/ C(A, 4), Ea = /*@__PURE__*/ C(A, 5), Da = /*@__PURE__*/ C(A, 6), Oa = /*@__PURE__*/ C(A, 7), ka = /*@__PURE__*/ C(A, 8), Aa = /*@__PURE__*/ C(A, 9), ja = /*@__PURE__*/ C(A, 10), Ma = /*@__PURE__*/ C(A, 11), Na = /*@__PURE__*/ C(A, 12), Pa = /*@__PURE__*/ C(A, 13), Fa = /*@__PURE__*/ C(A, 14), Ia = /*@__PURE__*/ C(A, 15), La = /*@__PURE__*/ C(A, 16), Ra = /*@__PURE__*/ C(A, 17), za = /*@__PURE__*/ C(A, 18), Ba = /*@__PURE__*/ C(A, 19), Va = /*@__PURE__*/ C(A, 20), Ha = /*@__PURE__*/ C(A, 21), Ua = /*@__PURE__*/ C(A, 22), Wa = /*@__PURE__*/ C(A, 23), Ga = /*@__PURE__*/ C(A, 24), Ka = /*@__PURE__*/ C(A, 25), qa = /*@__PURE__*/ C(A, 26);
})), j, Ya, Xa, Za, Qa, $a, eo, to = t((() => {
	D(), j = /*@__PURE__*/ E("Chpwa2cvd2lyZS93aXJlcGIvY2hhdC5wcm90bxILdGVhaG91c2UudjEi8QEKCENoYXRMaW5lEg4KBm51bWJlchgBIAEoBBIOCgZwbGF5ZXIYAiABKAQSDAoEbmFtZRgDIAEoCRIMCgR0ZXh0GAQgASgJEioKBWVtb3RlGAUgASgOMhsudGVhaG91c2UudjEuQ2hhdExpbmUuRW1vdGUSDwoHdGltZV9tcxgGIAEoAxILCgNrZXkYByABKAYiXwoFRW1vdGUSFQoRRU1PVEVfVU5TUEVDSUZJRUQQABIKCgZQUkFJU0UQARIKCgZUSEFOS1MQAhIJCgVIVVJSWRADEgcKA1RFQRAEEgkKBUxBVUdIEAUSCAoEUElUWRAGInkKBFNhaWQSIwoEbGluZRgBIAEoCzIVLnRlYWhvdXNlLnYxLkNoYXRMaW5lEg8KBWxvYmJ5GAIgASgISAASEQoHcHJpdmF0ZRgDIAEoBEgAEg8KBXRhYmxlGAQgASgESAASDgoEcm9vbRgFIAEoDUgAQgcKBXBsYWNlIoMBCgtUYWxrUmVxdWVzdBIMCgR0ZXh0GAEgASgJEioKBWVtb3RlGAIgASgOMhsudGVhaG91c2UudjEuQ2hhdExpbmUuRW1vdGUSCwoDa2V5GAMgASgGEg0KBWFmdGVyGAQgASgEEg4KBnJlcG9ydBgFIAEoBBIOCgZyZWFzb24YBiABKAkiaAoJVGFsa1JlcGx5EiMKBGxpbmUYASABKAsyFS50ZWFob3VzZS52MS5DaGF0TGluZRIkCgVsaW5lcxgCIAMoCzIVLnRlYWhvdXNlLnYxLkNoYXRMaW5lEhAKCHJlcG9ydGVkGAMgASgIQiFaH3RlYWhvdXNlL3BrZy93aXJlL3dpcmVwYjt3aXJlcGJiBnByb3RvMw"), Ya = /*@__PURE__*/ C(j, 0), Xa = /* @__PURE__ */ function(e) {
		return e[e.EMOTE_UNSPECIFIED = 0] = "EMOTE_UNSPECIFIED", e[e.PRAISE = 1] = "PRAISE", e[e.THANKS = 2] = "THANKS", e[e.HURRY = 3] = "HURRY", e[e.TEA = 4] = "TEA", e[e.LAUGH = 5] = "LAUGH", e[e.PITY = 6] = "PITY", e;
	}({}), Za = /*@__PURE__*/ w(j, 0, 0), Qa = /*@__PURE__*/ C(j, 1), $a = /*@__PURE__*/ C(j, 2), eo = /*@__PURE__*/ C(j, 3);
})), M, no, ro, N, io, ao, oo, so, co, lo, uo, fo, po, mo, ho, go, _o, vo, yo, bo, xo, So, Co, wo, To, Eo, Do, Oo, ko, Ao, jo, Mo, No, Po, Fo, Io, Lo, Ro, zo, Bo, Vo, Ho, Uo, Wo, Go, Ko, qo, Jo, Yo, Xo, Zo, Qo, $o, es, ts, ns, rs, is, as, os, ss, cs, ls, us, ds = t((() => {
	D(), to(), la(), ba(), Ja(), M = /*@__PURE__*/ E("Chtwa2cvd2lyZS93aXJlcGIvdGFibGUucHJvdG8SC3RlYWhvdXNlLnYxItsICgZOb3RpY2USJwoHbWF0Y2hlZBgBIAEoCzIULnRlYWhvdXNlLnYxLk1hdGNoZWRIABIpCghkZXRhY2hlZBgCIAEoCzIVLnRlYWhvdXNlLnYxLkRldGFjaGVkSAASKQoIdW5xdWV1ZWQYAyABKAsyFS50ZWFob3VzZS52MS5VbnF1ZXVlZEgAEicKB3dhaXRpbmcYBCABKAsyFC50ZWFob3VzZS52MS5XYWl0aW5nSAASJQoGbW92aW5nGAUgASgLMhMudGVhaG91c2UudjEuTW92aW5nSAASKQoIcHJvZ3Jlc3MYBiABKAsyFS50ZWFob3VzZS52MS5Qcm9ncmVzc0gAEicKB3JlbmV3ZWQYByABKAsyFC50ZWFob3VzZS52MS5SZW5ld2VkSAASIQoEc2FpZBgIIAEoCzIRLnRlYWhvdXNlLnYxLlNhaWRIABIlCgZtaXNzZWQYCSABKAsyEy50ZWFob3VzZS52MS5NaXNzZWRIABIhCgRyb29tGAogASgLMhEudGVhaG91c2UudjEuUm9vbUgAEiUKBmZyaWVuZBgLIAEoCzITLnRlYWhvdXNlLnYxLkZyaWVuZEgAEicKB2ludml0ZWQYDCABKAsyFC50ZWFob3VzZS52MS5JbnZpdGVkSAASIQoEbmV3cxgNIAEoCzIRLnRlYWhvdXNlLnYxLk5ld3NIABIvCgttYWludGVuYW5jZRgOIAEoCzIYLnRlYWhvdXNlLnYxLk1haW50ZW5hbmNlSAASJwoHd2F0Y2hlZBgPIAEoCzIULnRlYWhvdXNlLnYxLldhdGNoZWRIABIlCgZzY3JlZW4YECABKAsyEy50ZWFob3VzZS52MS5TY3JlZW5IABInCgdyZW1vdmVkGBQgASgLMhQudGVhaG91c2UudjEuUmVtb3ZlZEgAEisKCW1vZGVyYXRlZBgVIAEoCzIWLnRlYWhvdXNlLnYxLk1vZGVyYXRlZEgAEjIKDW1hdGNoX2NoYW5nZWQYFiABKAsyGS50ZWFob3VzZS52MS5NYXRjaENoYW5nZWRIABIwCgxyb3VuZF9yZXN1bHQYFyABKAsyGC50ZWFob3VzZS52MS5Sb3VuZFJlc3VsdEgAEjYKD3JlbWF0Y2hfb2ZmZXJlZBgYIAEoCzIbLnRlYWhvdXNlLnYxLlJlbWF0Y2hPZmZlcmVkSAASOgoRY2hhbGxlbmdlX2NoYW5nZWQYGSABKAsyHS50ZWFob3VzZS52MS5DaGFsbGVuZ2VDaGFuZ2VkSAASLAoKbWF0Y2hfbmV3cxgaIAEoCzIWLnRlYWhvdXNlLnYxLk1hdGNoTmV3c0gAEjgKEHJlbWF0Y2hfZGVjbGluZWQYGyABKAsyHC50ZWFob3VzZS52MS5SZW1hdGNoRGVjbGluZWRIABItCgp1bnBsYXlhYmxlGBwgASgLMhcudGVhaG91c2UudjEuVW5wbGF5YWJsZUgAQgYKBGJvZHki+AEKDE1hdGNoQ2hhbmdlZBIsCgRraW5kGAEgASgOMh4udGVhaG91c2UudjEuTWF0Y2hDaGFuZ2VkLktpbmQSCgoCaWQYAiABKAQSDQoFdGFibGUYAyABKAQSGAoQZGVhZGxpbmVfdW5peF9tcxgEIAEoAxIOCgZ0aWNrZXQYBSABKAQSHwoEY29kZRgGIAEoDjIRLnRlYWhvdXNlLnYxLkNvZGUiVAoES2luZBIUChBLSU5EX1VOU1BFQ0lGSUVEEAASCwoHU1RBUlRFRBABEg0KCVlPVVJfVFVSThACEgwKCEZJTklTSEVEEAMSDAoIVU5RVUVVRUQQBCJ/CglNYXRjaE5ld3MSCgoCaWQYASABKAQSJQoEc2FpZBgCIAEoCzIVLnRlYWhvdXNlLnYxLkNoYXRMaW5lSAASHwoDb3V0GAMgASgOMhAudGVhaG91c2UudjEuT3V0SAASFgoMZHJhd19vZmZlcmVkGAQgASgISABCBgoEYm9keSLkAQoQQ2hhbGxlbmdlQ2hhbmdlZBIwCgRraW5kGAEgASgOMiIudGVhaG91c2UudjEuQ2hhbGxlbmdlQ2hhbmdlZC5LaW5kEgoKAmlkGAIgASgEEh8KAmJ5GAMgASgLMhMudGVhaG91c2UudjEuUGVyc29uEg0KBXRpdGxlGAQgASgJImIKBEtpbmQSFAoQS0lORF9VTlNQRUNJRklFRBAAEgwKCFJFQ0VJVkVEEAESDAoIQUNDRVBURUQQAhIMCghERUNMSU5FRBADEg0KCVdJVEhEUkFXThAEEgsKB0VYUElSRUQQBSLMAQoLUm91bmRSZXN1bHQSDQoFdGFibGUYASABKAQSDAoEZ2FtZRgCIAEoCRINCgV0aXRsZRgDIAEoCRIkCgVzZWF0cxgEIAMoCzIVLnRlYWhvdXNlLnYxLlNlYXRJbmZvEgwKBHNlYXQYBSABKA0SDgoGdG90YWxzGAYgAygDEg4KBnBsYWNlcxgHIAMoDRIOCgZ2b2lkZWQYCCABKAgSLQoMc2VhdF9yZXN1bHRzGAkgAygLMhcudGVhaG91c2UudjEuU2VhdFJlc3VsdCJACg5SZW1hdGNoT2ZmZXJlZBINCgV0YWJsZRgBIAEoBBIfCgJieRgCIAEoCzITLnRlYWhvdXNlLnYxLlBlcnNvbiI+Cg9SZW1hdGNoRGVjbGluZWQSDQoFdGFibGUYASABKAQSDgoGcGxheWVyGAIgASgEEgwKBGxlZnQYAyABKAgipQEKB1dhdGNoZWQSDQoFdGFibGUYASABKAQSDAoEaGFuZBgCIAEoDRIMCgRmcm9tGAMgASgNEicKBWl0ZW1zGAQgAygLMhgudGVhaG91c2UudjEuV2F0Y2hlZEl0ZW0SDAoEb3ZlchgFIAEoCBIjCgRzYWlkGAYgAygLMhUudGVhaG91c2UudjEuQ2hhdExpbmUSEwoLdHVybl9hZ2VfbXMYByABKA0iZwoLV2F0Y2hlZEl0ZW0SJgoEdmlldxgBIAEoCzIWLnRlYWhvdXNlLnYxLlRhYmxlVmlld0gAEigKBWV2ZW50GAIgASgLMhcudGVhaG91c2UudjEuVGFibGVFdmVudEgAQgYKBGJvZHkiCAoGTWlzc2VkIioKC01haW50ZW5hbmNlEg0KBWluX21zGAEgASgNEgwKBG92ZXIYAiABKAgiGAoHUmVuZXdlZBINCgV0b2tlbhgBIAEoCSImCgdXYWl0aW5nEg0KBXRhYmxlGAEgASgEEgwKBG92ZXIYAiABKAgiFwoGTW92aW5nEg0KBXRhYmxlGAEgASgEIhsKClVucGxheWFibGUSDQoFdGFibGUYASABKAQiygEKCFByb2dyZXNzEg4KBnRpY2tldBgBIAEoBBIRCgl3YWl0ZWRfbXMYAiABKA0SDgoGcGVvcGxlGAMgASgNEg0KBXNlYXRzGAQgASgNEhIKCmJvdHNfaW5fbXMYBSABKA0SDwoHd2FpdF9tcxgGIAEoDRIRCgltaW5fc2VhdHMYByABKA0SFAoMc3RhcnRzX2luX21zGAggASgNEgwKBGZ1bGwYCSABKAgSDQoFcGxhY2UYCiABKA0SEQoJdW5zZXR0bGVkGAsgASgIIjYKB01hdGNoZWQSDgoGdGlja2V0GAEgASgEEg0KBXRhYmxlGAIgASgEEgwKBG9wZW4YAyABKAgiOwoIVW5xdWV1ZWQSDgoGdGlja2V0GAEgASgEEh8KBGNvZGUYAiABKA4yES50ZWFob3VzZS52MS5Db2RlIjoKCERldGFjaGVkEg0KBXRhYmxlGAEgASgEEh8KBGNvZGUYAiABKA4yES50ZWFob3VzZS52MS5Db2RlIr0HCgpUYWJsZUV2ZW50EiUKBm9wZW5lZBgBIAEoCzITLnRlYWhvdXNlLnYxLk9wZW5lZEgAEjAKDGhhbmRfc3RhcnRlZBgCIAEoCzIYLnRlYWhvdXNlLnYxLkhhbmRTdGFydGVkSAASDgoEZ2FtZRgDIAEoDEgAEiUKBnByb21wdBgEIAEoCzITLnRlYWhvdXNlLnYxLlByb21wdEgAEjEKCWF1dG9fcGxheRgFIAEoCzIcLnRlYWhvdXNlLnYxLkF1dG9QbGF5Q2hhbmdlZEgAEiwKCmhhbmRfZW5kZWQYBiABKAsyFi50ZWFob3VzZS52MS5IYW5kRW5kZWRIABIwCgxoYW5kX3NldHRsZWQYByABKAsyGC50ZWFob3VzZS52MS5IYW5kU2V0dGxlZEgAEi4KC3JvdW5kX2VuZGVkGAggASgLMhcudGVhaG91c2UudjEuUm91bmRFbmRlZEgAEikKCHJlbGVhc2VkGAkgASgLMhUudGVhaG91c2UudjEuUmVsZWFzZWRIABIrCgljb21taXR0ZWQYCiABKAsyFi50ZWFob3VzZS52MS5Db21taXR0ZWRIABInCgdkZWxheWVkGAsgASgLMhQudGVhaG91c2UudjEuRGVsYXllZEgAEjAKDHNlYXRfY2hhbmdlZBgMIAEoCzIYLnRlYWhvdXNlLnYxLlNlYXRDaGFuZ2VkSAASIwoFcmVhZHkYDSABKAsyEi50ZWFob3VzZS52MS5SZWFkeUgAEisKCXByb2xvbmdlZBgOIAEoCzIWLnRlYWhvdXNlLnYxLlByb2xvbmdlZEgAEikKCHJlc2lnbmVkGBAgASgLMhUudGVhaG91c2UudjEuUmVzaWduZWRIABIlCgZjbG9zZWQYESABKAsyEy50ZWFob3VzZS52MS5DbG9zZWRIABIlCgZwYXVzZWQYEiABKAsyEy50ZWFob3VzZS52MS5QYXVzZWRIABInCgdzZWF0aW5nGBMgASgLMhQudGVhaG91c2UudjEuU2VhdGluZ0gAEi4KC3NlYXRfc3RhdHVzGBQgASgLMhcudGVhaG91c2UudjEuU2VhdFN0YXR1c0gAEiwKCmRyYXdfb2ZmZXIYFSABKAsyFi50ZWFob3VzZS52MS5EcmF3T2ZmZXJIABIuCgtlbmRfZGVsYXllZBgWIAEoCzIXLnRlYWhvdXNlLnYxLkVuZERlbGF5ZWRIABIfCgR0dXJuGA8gASgLMhEudGVhaG91c2UudjEuVHVybkIGCgRib2R5IvICCgZPcGVuZWQSDAoEZ2FtZRgBIAEoCRINCgVydWxlcxgCIAEoDBIkCgVzZWF0cxgDIAMoCzIVLnRlYWhvdXNlLnYxLlNlYXRJbmZvEg0KBWhhbmRzGAQgASgNEg0KBXN0YWtlGAUgASgNEiIKBmxpbWl0cxgGIAMoCzISLnRlYWhvdXNlLnYxLkxpbWl0EhIKCnJlc2VydmVfbXMYByABKA0SDAoEanNvbhgIIAEoCBIPCgdzY29yaW5nGAkgASgJEhQKDGluY3JlbWVudF9tcxgKIAEoDRINCgV0aXRsZRgLIAEoCRINCgV3YWl0cxgMIAEoCBINCgVtYXRjaBgNIAEoBBITCgtkcmF3X29mZmVycxgOIAEoCBIOCgZhYm9ydHMYDyABKAgSEgoKb3Blbl9lbmRlZBgQIAEoCBIOCgZjaGFpcnMYESABKA0SEQoJbWluX3NlYXRzGBIgASgNEhEKCXVud2F0Y2hlZBgaIAEoCCI7CgVMaW1pdBIQCghxdWVzdGlvbhgBIAEoCRIQCghsaW1pdF9tcxgCIAEoDRIOCgZzZWNyZXQYAyABKAgiZwoIU2VhdEluZm8SDgoGcGxheWVyGAEgASgEEgwKBG5hbWUYAiABKAkSEAoIc3RyZW5ndGgYAyABKA0SDgoGcmF0aW5nGAQgASgDEgwKBHRlYW0YBSABKA0SDQoFY2hhaXIYBiABKA0iKQoLU2VhdENoYW5nZWQSDAoEc2VhdBgBIAEoDRIMCgRoZXJlGAIgASgIIsABCgdTZWF0aW5nEiQKBXNlYXRzGAEgAygLMhUudGVhaG91c2UudjEuU2VhdEluZm8SDgoGdG90YWxzGAIgAygDEhEKBHNlYXQYAyABKA1IAIgBARIQCghyZXNlYXRlZBgEIAEoCBIqCgpieXN0YW5kZXJzGAUgAygLMhYudGVhaG91c2UudjEuQnlzdGFuZGVyEg8KB3Rvb19mZXcYBiABKAgSFAoMbW92ZV9vZmZlcmVkGAcgASgIQgcKBV9zZWF0IlEKCUJ5c3RhbmRlchIjCgRpbmZvGAEgASgLMhUudGVhaG91c2UudjEuU2VhdEluZm8SDQoFdG90YWwYAiABKAMSEAoIc2l0c19vdXQYAyABKAgiWwoKU2VhdFN0YXR1cxIMCgRzZWF0GAEgASgNEhAKCGZpbmlzaGVkGAIgASgIEgwKBGxlZnQYAyABKAgSEAoIc2l0c19vdXQYBCABKAgSDQoFbW92ZWQYBSABKAgiRAoJRHJhd09mZmVyEg0KBXNlYXRzGAEgAygNEhgKC2RlY2xpbmVkX2J5GAIgASgNSACIAQFCDgoMX2RlY2xpbmVkX2J5IiMKBVJlYWR5EgwKBHNlYXQYASABKA0SDAoEaGFuZBgCIAEoDSIYCgZDbG9zZWQSDgoGcHJvbXB0GAEgASgEIhYKBlBhdXNlZBIMCgRvdmVyGAEgASgIIhgKCFJlc2lnbmVkEgwKBHNlYXQYASABKA0iiwEKBFR1cm4SDQoFc2VhdHMYASADKA0SEAoIbGltaXRfbXMYAiABKA0SEgoKcmVzZXJ2ZV9tcxgDIAEoDRImCgZjbG9ja3MYBCADKAsyFi50ZWFob3VzZS52MS5TZWF0Q2xvY2sSEAoIcGhhc2VfbXMYBSABKA0SFAoMcmVjb25uZWN0aW5nGAYgAygNIkIKCVNlYXRDbG9jaxIQCghsaW1pdF9tcxgBIAEoDRISCgpyZXNlcnZlX21zGAIgASgNEg8KB3J1bm5pbmcYAyABKAgiQQoJUHJvbG9uZ2VkEg4KBnByb21wdBgBIAEoBBIQCghsaW1pdF9tcxgCIAEoDRISCgpyZXNlcnZlX21zGAMgASgNIj4KCUNvbW1pdHRlZBIMCgRoYW5kGAEgASgNEhIKCmNvbW1pdG1lbnQYAiABKAwSDwoHd2FpdF9tcxgDIAEoDSIqCgdEZWxheWVkEh8KBGNvZGUYASABKA4yES50ZWFob3VzZS52MS5Db2RlIgwKCkVuZERlbGF5ZWQiKwoLSGFuZFN0YXJ0ZWQSDAoEaGFuZBgBIAEoDRIOCgZkZWFsZXIYAiABKA0iTgoGUHJvbXB0EhAKCGxpbWl0X21zGAEgASgNEgwKBGdhbWUYAiABKAwSEgoKcmVzZXJ2ZV9tcxgDIAEoDRIQCghvcHRpb25hbBgEIAEoCCKzAQoPQXV0b1BsYXlDaGFuZ2VkEgwKBHNlYXQYASABKA0SCgoCb24YAiABKAgSMwoGcmVhc29uGAMgASgOMiMudGVhaG91c2UudjEuQXV0b1BsYXlDaGFuZ2VkLlJlYXNvbiJRCgZSZWFzb24SFgoSUkVBU09OX1VOU1BFQ0lGSUVEEAASCQoFQVNLRUQQARIICgRBV0FZEAISDAoIVElNRU9VVFMQAxIMCghBTlNXRVJFRBAEImUKCUhhbmRFbmRlZBIMCgRoYW5kGAEgASgNEg4KBnNjb3JlcxgCIAMoAxIOCgZ0b3RhbHMYAyADKAMSDAoEZ2FtZRgEIAEoDBINCgVyYW5rcxgFIAMoDRINCgVkcmF3bhgGIAEoCCIbCgtIYW5kU2V0dGxlZBIMCgRoYW5kGAEgASgNIrYCCgpSb3VuZEVuZGVkEg4KBnRvdGFscxgBIAMoAxIOCgZ2b2lkZWQYAiABKAgSJwoIcmV2ZWFsZWQYAyADKAsyFS50ZWFob3VzZS52MS5SZXZlYWxlZBIOCgZwbGFjZXMYBCADKA0SDgoGcmVhc29uGAUgASgJEiMKBmVuZGluZxgGIAEoDjITLnRlYWhvdXNlLnYxLkVuZGluZxIMCgR2aWV3GAcgASgMEg8KB3VucmF0ZWQYCCABKAgSDQoFZHJhd24YCSABKAgSDwoHYWJvcnRlZBgKIAEoCBIWCg51bnJhdGVkX3JlYXNvbhgLIAEoCRIUCgxsb3N0X29uX3RpbWUYDCADKA0SLQoMc2VhdF9yZXN1bHRzGA0gAygLMhcudGVhaG91c2UudjEuU2VhdFJlc3VsdCJ/CgpTZWF0UmVzdWx0EhAKCHJlc2lnbmVkGAEgASgIEhEKCWZvcmZlaXRlZBgCIAEoCBINCgVtb3ZlcxgDIAEoDRISCgphdXRvX21vdmVzGAQgASgNEikKBnJhdGluZxgFIAEoCzIZLnRlYWhvdXNlLnYxLlJhdGluZ0NoYW5nZSItCgxSYXRpbmdDaGFuZ2USDgoGYmVmb3JlGAEgASgDEg0KBWFmdGVyGAIgASgDIkYKCFJldmVhbGVkEgwKBGhhbmQYASABKA0SDAoEc2VlZBgCIAEoDBIOCgZub25jZXMYAyADKAwSDgoGZGVhbGVyGAQgASgNIioKCFJlbGVhc2VkEg4KBnJlYXNvbhgBIAEoCRIOCgZ0aWNrZXQYAiABKAQiKQoIVW5zZWF0ZWQSDQoFdGFibGUYASABKAQSDgoGcmVhc29uGAIgASgJIvMHCglUYWJsZVZpZXcSIwoGb3BlbmVkGAEgASgLMhMudGVhaG91c2UudjEuT3BlbmVkEgwKBGhhbmQYAiABKA0SDgoGZGVhbGVyGAMgASgNEg4KBnRvdGFscxgEIAMoAxIRCglhdXRvX3BsYXkYBSADKAgSDAoEZ2FtZRgGIAEoDBInCgZwcm9tcHQYByABKAsyFy50ZWFob3VzZS52MS5PcGVuUHJvbXB0EhMKC3JvdW5kX2VuZGVkGAggASgIEhAKCHJlbGVhc2VkGAkgASgIEgwKBHNlYXQYCiABKA0SEwoLbmV4dF9udW1iZXIYCyABKAQSDgoGdm9pZGVkGAwgASgIEikKCWNvbW1pdHRlZBgNIAEoCzIWLnRlYWhvdXNlLnYxLkNvbW1pdHRlZBInCghyZXZlYWxlZBgOIAMoCzIVLnRlYWhvdXNlLnYxLlJldmVhbGVkEiUKB2RlbGF5ZWQYDyABKAsyFC50ZWFob3VzZS52MS5EZWxheWVkEgwKBGhlcmUYECADKAgSDQoFcmVhZHkYESADKAgSHwoEdHVybhgSIAEoCzIRLnRlYWhvdXNlLnYxLlR1cm4SEAoIcmVzaWduZWQYEyADKAgSDgoGcmVhc29uGBQgASgJEiMKBmVuZGluZxgVIAEoDjITLnRlYWhvdXNlLnYxLkVuZGluZxIOCgZwbGFjZXMYFiADKA0SEgoKZmluYWxfdmlldxgXIAEoDBIPCgd1bnJhdGVkGBggASgIEhgKEHJlc3RvcmVkX3VuaXhfbXMYGSABKAMSDgoGcGF1c2VkGBogASgIEiUKB3NlYXRpbmcYGyABKAsyFC50ZWFob3VzZS52MS5TZWF0aW5nEikKCHN0YXR1c2VzGBwgAygLMhcudGVhaG91c2UudjEuU2VhdFN0YXR1cxIqCgpkcmF3X29mZmVyGB0gASgLMhYudGVhaG91c2UudjEuRHJhd09mZmVyEg0KBWRyYXduGB4gASgIEg8KB2Fib3J0ZWQYHyABKAgSKwoIcHJldmlvdXMYICABKAsyGS50ZWFob3VzZS52MS5QcmV2aW91c0hhbmQSJgoHcmVsZWFzZRghIAEoCzIVLnRlYWhvdXNlLnYxLlJlbGVhc2VkEhYKDnVucmF0ZWRfcmVhc29uGCIgASgJEhQKDGxvc3Rfb25fdGltZRgjIAMoDRIrCghmaW5pc2hlZBgkIAEoCzIZLnRlYWhvdXNlLnYxLkZpbmlzaGVkSGFuZBItCgxzZWF0X3Jlc3VsdHMYJSADKAsyFy50ZWFob3VzZS52MS5TZWF0UmVzdWx0EhMKC2VuZF9kZWxheWVkGCYgASgIIkYKDEZpbmlzaGVkSGFuZBIlCgVlbmRlZBgBIAEoCzIWLnRlYWhvdXNlLnYxLkhhbmRFbmRlZBIPCgdzZXR0bGVkGAIgASgIIkEKCk9wZW5Qcm9tcHQSDgoGbnVtYmVyGAEgASgEEiMKBnByb21wdBgCIAEoCzITLnRlYWhvdXNlLnYxLlByb21wdCJDCgxQcmV2aW91c0hhbmQSJQoFZW5kZWQYASABKAsyFi50ZWFob3VzZS52MS5IYW5kRW5kZWQSDAoEdmlldxgCIAEoDCpPCgNPdXQSEwoPT1VUX1VOU1BFQ0lGSUVEEAASEAoMT1VUX1JFU0lHTkVEEAESDwoLT1VUX1RJTUVPVVQQAhIQCgxPVVRfRklOSVNIRUQQAypyCgZFbmRpbmcSFgoSRU5ESU5HX1VOU1BFQ0lGSUVEEAASEQoNRU5ESU5HX1BMQVlFRBABEhIKDkVORElOR19USU1FT1VUEAISFgoSRU5ESU5HX1JFU0lHTkFUSU9OEAMSEQoNRU5ESU5HX1ZPSURFRBAEQiFaH3RlYWhvdXNlL3BrZy93aXJlL3dpcmVwYjt3aXJlcGJiBnByb3RvMw", [
		j,
		O,
		k,
		A
	]), no = /*@__PURE__*/ C(M, 0), ro = /*@__PURE__*/ C(M, 1), N = /* @__PURE__ */ function(e) {
		return e[e.KIND_UNSPECIFIED = 0] = "KIND_UNSPECIFIED", e[e.STARTED = 1] = "STARTED", e[e.YOUR_TURN = 2] = "YOUR_TURN", e[e.FINISHED = 3] = "FINISHED", e[e.UNQUEUED = 4] = "UNQUEUED", e;
	}({}), io = /*@__PURE__*/ w(M, 1, 0), ao = /*@__PURE__*/ C(M, 2), oo = /*@__PURE__*/ C(M, 3), so = /* @__PURE__ */ function(e) {
		return e[e.KIND_UNSPECIFIED = 0] = "KIND_UNSPECIFIED", e[e.RECEIVED = 1] = "RECEIVED", e[e.ACCEPTED = 2] = "ACCEPTED", e[e.DECLINED = 3] = "DECLINED", e[e.WITHDRAWN = 4] = "WITHDRAWN", e[e.EXPIRED = 5] = "EXPIRED", e;
	}({}), co = /*@__PURE__*/ w(M, 3, 0), lo = /*@__PURE__*/ C(M, 4), uo = /*@__PURE__*/ C(M, 5), fo = /*@__PURE__*/ C(M, 6), po = /*@__PURE__*/ C(M, 7), mo = /*@__PURE__*/ C(M, 8), ho = /*@__PURE__*/ C(M, 9), go = /*@__PURE__*/ C(M, 10), _o = /*@__PURE__*/ C(M, 11), vo = /*@__PURE__*/ C(M, 12), yo = /*@__PURE__*/ C(M, 13), bo = /*@__PURE__*/ C(M, 14), xo = /*@__PURE__*/ C(M, 15), So = /*@__PURE__*/ C(M, 16), Co = /*@__PURE__*/ C(M, 17), wo = /*@__PURE__*/ C(M, 18), To = /*@__PURE__*/ C(M, 19), Eo = /*@__PURE__*/ C(M, 20), Do = /*@__PURE__*/ C(M, 21), Oo = /*@__PURE__*/ C(M, 22), ko = /*@__PURE__*/ C(M, 23), Ao = /*@__PURE__*/ C(M, 24), jo = /*@__PURE__*/ C(M, 25), Mo = /*@__PURE__*/ C(M, 26), No = /*@__PURE__*/ C(M, 27), Po = /*@__PURE__*/ C(M, 28), Fo = /*@__PURE__*/ C(M, 29), Io = /*@__PURE__*/ C(M, 30), Lo = /*@__PURE__*/ C(M, 31), Ro = /*@__PURE__*/ C(M, 32), zo = /*@__PURE__*/ C(M, 33), Bo = /*@__PURE__*/ C(M, 34), Vo = /*@__PURE__*/ C(M, 35), Ho = /*@__PURE__*/ C(M, 36), Uo = /*@__PURE__*/ C(M, 37), Wo = /*@__PURE__*/ C(M, 38), Go = /*@__PURE__*/ C(M, 39), Ko = /*@__PURE__*/ C(M, 40), qo = /* @__PURE__ */ function(e) {
		return e[e.REASON_UNSPECIFIED = 0] = "REASON_UNSPECIFIED", e[e.ASKED = 1] = "ASKED", e[e.AWAY = 2] = "AWAY", e[e.TIMEOUTS = 3] = "TIMEOUTS", e[e.ANSWERED = 4] = "ANSWERED", e;
	}({}), Jo = /*@__PURE__*/ w(M, 40, 0), Yo = /*@__PURE__*/ C(M, 41), Xo = /*@__PURE__*/ C(M, 42), Zo = /*@__PURE__*/ C(M, 43), Qo = /*@__PURE__*/ C(M, 44), $o = /*@__PURE__*/ C(M, 45), es = /*@__PURE__*/ C(M, 46), ts = /*@__PURE__*/ C(M, 47), ns = /*@__PURE__*/ C(M, 48), rs = /*@__PURE__*/ C(M, 49), is = /*@__PURE__*/ C(M, 50), as = /*@__PURE__*/ C(M, 51), os = /*@__PURE__*/ C(M, 52), ss = /* @__PURE__ */ function(e) {
		return e[e.UNSPECIFIED = 0] = "UNSPECIFIED", e[e.RESIGNED = 1] = "RESIGNED", e[e.TIMEOUT = 2] = "TIMEOUT", e[e.FINISHED = 3] = "FINISHED", e;
	}({}), cs = /*@__PURE__*/ w(M, 0), ls = /* @__PURE__ */ function(e) {
		return e[e.UNSPECIFIED = 0] = "UNSPECIFIED", e[e.PLAYED = 1] = "PLAYED", e[e.TIMEOUT = 2] = "TIMEOUT", e[e.RESIGNATION = 3] = "RESIGNATION", e[e.VOIDED = 4] = "VOIDED", e;
	}({}), us = /*@__PURE__*/ w(M, 1);
})), P, fs, ps, ms, hs, gs, _s, vs, ys, bs, xs, Ss, Cs, ws, Ts, Es, Ds, Os, ks, As, js, Ms, Ns, Ps, Fs, Is, Ls, Rs, zs, Bs, Vs, Hs, Us, Ws, Gs, Ks, qs, Js, Ys, Xs, Zs, Qs, $s, ec, tc, nc, rc, ic, ac, oc, sc, cc, lc, uc, dc, fc, pc, mc, hc, gc, _c, vc, yc, bc, xc, Sc, Cc, wc, Tc, Ec, Dc, Oc, kc, Ac, jc, Mc, Nc, Pc, F, Fc, Ic, Lc, Rc, zc, Bc = t((() => {
	D(), ba(), Ja(), ds(), P = /*@__PURE__*/ E("Ch1wa2cvd2lyZS93aXJlcGIvbWV0aG9kcy5wcm90bxILdGVhaG91c2UudjEiHAoMR3Vlc3RSZXF1ZXN0EgwKBG5hbWUYASABKAkiTgoNUmVzdW1lUmVxdWVzdBINCgV0b2tlbhgBIAEoCRIOCgZkZXZpY2UYAiABKAYSDwoHYXR0ZW1wdBgDIAEoBBINCgVlcG9jaBgEIAEoBCI+CgxMb2dpblJlcXVlc3QSDAoEbmFtZRgBIAEoCRIQCghwYXNzd29yZBgCIAEoCRIOCgZkZXZpY2UYAyABKAkiTAoLT2lkY1JlcXVlc3QSEAoIaWRfdG9rZW4YASABKAkSDgoGZGV2aWNlGAIgASgJEg0KBXRva2VuGAMgASgJEgwKBG5hbWUYBSABKAkiSAoISHR0cE9pZGMSEAoIaWRfdG9rZW4YASABKAkSDgoGZGV2aWNlGAIgASgJEgwKBGxpbmsYBCABKAgSDAoEbmFtZRgFIAEoCSJQChBBdXRob3JpemVSZXF1ZXN0Eg4KBmlzc3VlchgBIAEoCRIUCgxyZWRpcmVjdF91cmkYAiABKAkSFgoOcmVhdXRoZW50aWNhdGUYAyABKAgiLwoOQXV0aG9yaXplUmVwbHkSCwoDdXJsGAEgASgJEhAKCHZlcmlmaWVyGAIgASgJIlsKD0V4Y2hhbmdlUmVxdWVzdBIOCgZpc3N1ZXIYASABKAkSFAoMcmVkaXJlY3RfdXJpGAIgASgJEhAKCHZlcmlmaWVyGAMgASgJEhAKCHJlc3BvbnNlGAQgASgJIi8KDUV4Y2hhbmdlUmVwbHkSEAoIaWRfdG9rZW4YASABKAkSDAoEbmFtZRgCIAEoCSJACgxPaWRjUHJvdmlkZXISDgoGaXNzdWVyGAEgASgJEg0KBWxhYmVsGAIgASgJEhEKCWxvZ2luX3VybBgDIAEoCSIUChJBdXRoT3B0aW9uc1JlcXVlc3QirQEKEEF1dGhPcHRpb25zUmVwbHkSDQoFZ3Vlc3QYASABKAgSEAoIcGFzc3dvcmQYAiABKAgSDAoEb2lkYxgDIAEoCBISCgpvaWRjX2xhYmVsGAQgASgJEhYKDm9pZGNfbG9naW5fdXJsGAUgASgJEhAKCGRpc2FibGVkGAYgAygJEiwKCXByb3ZpZGVycxgKIAMoCzIZLnRlYWhvdXNlLnYxLk9pZGNQcm92aWRlciIzCgpBcHBSZXF1ZXN0EgwKBGpzb24YASABKAkSFwoPaWRlbXBvdGVuY3lfa2V5GAIgASgJIhgKCEFwcFJlcGx5EgwKBGpzb24YASABKAkitQIKCkxvZ2luUmVwbHkSDgoGcGxheWVyGAEgASgEEgwKBG5hbWUYAiABKAkSDQoFdG9rZW4YAyABKAkSDQoFZXBvY2gYBCABKAQSDgoGdGlja2V0GAUgASgEEg0KBXRhYmxlGAYgASgEEicKCHVucXVldWVkGAkgASgLMhUudGVhaG91c2UudjEuVW5xdWV1ZWQSDAoEcm9vbRgLIAEoDRIRCgllbmRzX3VuaXgYCiABKAMSJwoIdW5zZWF0ZWQYDCABKAsyFS50ZWFob3VzZS52MS5VbnNlYXRlZBIoCglsZWZ0X3Jvb20YDSABKAsyFS50ZWFob3VzZS52MS5Sb29tTGVmdBIvCg1taXNzZWRfcmVzdWx0GA4gASgLMhgudGVhaG91c2UudjEuUm91bmRSZXN1bHQiDAoKSHR0cFJlc3VtZSI+CgxIdHRwUmVnaXN0ZXISDAoEbmFtZRgBIAEoCRIQCghwYXNzd29yZBgCIAEoCRIOCgZkZXZpY2UYAyABKAkiiAEKCUh0dHBMb2dpbhIOCgZwbGF5ZXIYASABKAQSDAoEbmFtZRgCIAEoCRITCgZhY2Nlc3MYAyABKAlIAIgBARIbCg5hY2Nlc3Nfc2Vjb25kcxgEIAEoDUgBiAEBEg0KBWd1ZXN0GAUgASgIQgkKB19hY2Nlc3NCEQoPX2FjY2Vzc19zZWNvbmRzIhEKD1NldHRpbmdzUmVxdWVzdCJ6Cg1TZXR0aW5nc1JlcGx5EgwKBG5hbWUYASABKAkSFAoMY3JlYXRlZF91bml4GAIgASgDEg0KBWNvZGVzGAMgASgNEiQKB2RldmljZXMYBCADKAsyEy50ZWFob3VzZS52MS5EZXZpY2USEAoIZXh0ZXJuYWwYBSABKAgiRAoGRGV2aWNlEgoKAmlkGAEgASgEEgwKBG5hbWUYAiABKAkSEgoKc2luY2VfdW5peBgDIAEoAxIMCgRoZXJlGAQgASgIIi8KDVJlbmFtZVJlcXVlc3QSDAoEbmFtZRgBIAEoCRIQCghwYXNzd29yZBgCIAEoCSIbCgtSZW5hbWVSZXBseRIMCgRuYW1lGAEgASgJIjEKD1Bhc3N3b3JkUmVxdWVzdBIQCghwYXNzd29yZBgBIAEoCRIMCgRuZXh0GAIgASgJIg8KDVBhc3N3b3JkUmVwbHkiIAoMQ29kZXNSZXF1ZXN0EhAKCHBhc3N3b3JkGAEgASgJIhsKCkNvZGVzUmVwbHkSDQoFY29kZXMYASADKAkiIAoOU2lnbk91dFJlcXVlc3QSDgoGZGV2aWNlGAEgASgEIg4KDFNpZ25PdXRSZXBseSIhCg1EZWxldGVSZXF1ZXN0EhAKCHBhc3N3b3JkGAEgASgJIg0KC0RlbGV0ZVJlcGx5Ig0KC0JvdHNSZXF1ZXN0IisKCUJvdHNSZXBseRIeCgRib3RzGAEgAygLMhAudGVhaG91c2UudjEuQm90IksKA0JvdBIOCgZwbGF5ZXIYASABKAQSDAoEbmFtZRgCIAEoCRIUCgxjcmVhdGVkX3VuaXgYAyABKAMSEAoIcHJvZ3JhbXMYBCABKA0iHgoOTWFrZUJvdFJlcXVlc3QSDAoEbmFtZRgBIAEoCSIpCgxNYWtlQm90UmVwbHkSDAoEbmFtZRgBIAEoCRILCgNrZXkYAiABKAkiIAoORHJvcEJvdFJlcXVlc3QSDgoGcGxheWVyGAEgASgEIg4KDERyb3BCb3RSZXBseSIPCg1Mb2dvdXRSZXF1ZXN0Ig0KC0xvZ291dFJlcGx5IlgKC0pvaW5SZXF1ZXN0Eg4KBm51bWJlchgBIAEoBBINCgVxdWV1ZRgCIAEoCRIMCgRtb2RlGAMgASgJEg0KBXN0YWtlGAQgASgNEg0KBWhhbmRzGAUgASgNIloKCUpvaW5SZXBseRIOCgZ0aWNrZXQYASABKAQSDQoFdGFibGUYAiABKAQSDQoFZmxvb3IYAyABKAQSDgoGcG9pbnRzGAQgASgDEg8KB3dhaXRfbXMYBSABKA0iLwoNQ2FuY2VsUmVxdWVzdBIOCgZudW1iZXIYASABKAQSDgoGdGlja2V0GAIgASgEIhwKC0NhbmNlbFJlcGx5Eg0KBXRhYmxlGAEgASgEIhEKD1dpdGhkcmF3UmVxdWVzdCIPCg1XaXRoZHJhd1JlcGx5IhAKDkJpbmRpbmdSZXF1ZXN0In8KDEJpbmRpbmdSZXBseRIOCgZ0aWNrZXQYASABKAQSDQoFdGFibGUYAiABKAQSJwoIcHJvZ3Jlc3MYAyABKAsyFS50ZWFob3VzZS52MS5Qcm9ncmVzcxInCgh1bnF1ZXVlZBgEIAEoCzIVLnRlYWhvdXNlLnYxLlVucXVldWVkIg0KC0xpc3RSZXF1ZXN0ImMKCUxpc3RSZXBseRImCgZxdWV1ZXMYASADKAsyFi50ZWFob3VzZS52MS5RdWV1ZUluZm8SLgoOY29ycmVzcG9uZGVuY2UYAiADKAsyFi50ZWFob3VzZS52MS5RdWV1ZUluZm8iiQIKCVF1ZXVlSW5mbxIMCgRuYW1lGAEgASgJEiQKBW1vZGVzGAIgAygLMhUudGVhaG91c2UudjEuTW9kZUluZm8SFQoNYm90c19hZnRlcl9tcxgFIAEoDRIOCgZzdGFrZXMYBiADKA0SDQoFaGFuZHMYByADKA0SDQoFYWxvbmUYCCABKAgSDwoHdW50aW1lZBgJIAEoCBIUCgxvcGVuX3RvX2JvdHMYCiABKAgSFgoOc3RhcnRfYWZ0ZXJfbXMYCyABKA0SDwoHdHVybl9tcxgMIAEoDRINCgVyYXRlZBgNIAEoCBIYChByYXRlZF9jaGFsbGVuZ2VzGA4gASgISgQIAxAESgQIBBAFIoIDCghNb2RlSW5mbxIMCgRuYW1lGAEgASgJEgwKBGdhbWUYAiABKAkSDQoFc2VhdHMYAyABKA0SDQoFcnVsZXMYBCABKAwSDwoHd2FpdGluZxgFIAEoDRIPCgdwbGF5aW5nGAYgASgNEiUKB2Zvcm1pbmcYByADKAsyFC50ZWFob3VzZS52MS5Gb3JtaW5nEg0KBWZsb29yGAggASgNEhEKCW1pbl9zZWF0cxgJIAEoDRIMCgRqc29uGAogASgIEg8KB3Njb3JpbmcYCyABKAkSDwoHbm9fYm90cxgMIAEoCBINCgV0aXRsZRgNIAEoCRIMCgRoZWxwGA4gASgJEg0KBWhhbmRzGA8gASgNEg0KBXRlYW1zGBAgAygNEhUKDXVudGltZWRfcm9vbXMYESABKAgSEgoKdGFrZXNfZGF0YRgSIAEoCBITCgtyYXRpbmdfbW9kZRgTIAEoCRISCgpvcGVuX3NlYXRzGBQgASgIEhIKCm9wZW5fZW5kZWQYFSABKAgiWQoHRm9ybWluZxINCgVzdGFrZRgBIAEoDRINCgVoYW5kcxgCIAEoDRIPCgd3YWl0aW5nGAMgASgNEg4KBnBlb3BsZRgEIAEoDRIPCgd3YWl0X21zGAUgASgNIiMKDUF0dGFjaFJlcXVlc3QSEgoKbGFzdF9ldmVudBgBIAEoBCJlCgtBdHRhY2hSZXBseRIMCgRzZWF0GAEgASgNEhMKC25leHRfbnVtYmVyGAIgASgEEhIKCmxhc3RfZXZlbnQYAyABKAQSDQoFbWF0Y2gYBCABKAQSEAoId2F0Y2hpbmcYBSABKAgiDwoNRGV0YWNoUmVxdWVzdCINCgtEZXRhY2hSZXBseSLLAQoLTW92ZVJlcXVlc3QSDgoGbnVtYmVyGAEgASgEEg4KBnByb21wdBgCIAEoBBIMCgRtb3ZlGAMgASgMEigKCWF1dG9fcGxheRgEIAEoDjIVLnRlYWhvdXNlLnYxLkF1dG9QbGF5Eg0KBW5vbmNlGAUgASgMEgwKBGhhbmQYBiABKA0SDQoFcmVhZHkYByABKA0SDgoGcmVzaWduGAggASgIEigKBmFjdGlvbhgJIAEoDjIYLnRlYWhvdXNlLnYxLlRhYmxlQWN0aW9uIiAKCU1vdmVSZXBseRITCgtuZXh0X251bWJlchgBIAEoBCI5Cg1SZXBvcnRSZXF1ZXN0EgwKBHNlYXQYASABKA0SDAoEaGFuZBgCIAEoDRIMCgR0ZXh0GAMgASgJIg0KC1JlcG9ydFJlcGx5Ig4KDFdhdGNoUmVxdWVzdCJFCgpXYXRjaFJlcGx5EiUKB3dhdGNoZWQYASABKAsyFC50ZWFob3VzZS52MS5XYXRjaGVkEhAKCGRlbGF5X21zGAIgASgNIhAKDlVud2F0Y2hSZXF1ZXN0Ig4KDFVud2F0Y2hSZXBseSIOCgxMZWF2ZVJlcXVlc3QiDAoKTGVhdmVSZXBseSIQCg5Qcm9maWxlUmVxdWVzdCJqCgxQcm9maWxlUmVwbHkSDgoGcGxheWVyGAEgASgEEgwKBG5hbWUYAiABKAkSDgoGcmF0aW5nGAMgASgDEg0KBXNjb3JlGAQgASgDEg0KBWhhbmRzGAUgASgEEg4KBnBvaW50cxgGIAEoAyItCgxIYW5kc1JlcXVlc3QSDQoFbGltaXQYASABKA0SDgoGYmVmb3JlGAIgASgEIjIKCkhhbmRzUmVwbHkSJAoFaGFuZHMYASADKAsyFS50ZWFob3VzZS52MS5IYW5kTGluZSL7AQoISGFuZExpbmUSCgoCaWQYASABKAQSDQoFdGFibGUYAiABKAQSDAoEaGFuZBgDIAEoDRIMCgRzZWF0GAQgASgNEg0KBXNjb3JlGAUgASgDEhgKEGZpbmlzaGVkX3VuaXhfbXMYBiABKAMSDQoFcXVldWUYByABKAkSDAoEZ2FtZRgIIAEoCRImCglvcHBvbmVudHMYCSADKAsyEy50ZWFob3VzZS52MS5QZXJzb24SDQoFcGxhY2UYCiABKA0SGgoNcmF0aW5nX2NoYW5nZRgLIAEoEkgAiAEBEg0KBW1hdGNoGAwgASgEQhAKDl9yYXRpbmdfY2hhbmdlIncKDEJvYXJkUmVxdWVzdBINCgVib2FyZBgBIAEoCRIMCgRtb2RlGAIgASgJEgwKBGZyb20YAyABKA0SDQoFbGltaXQYBCABKA0SDgoGYXJvdW5kGAUgASgNEg0KBWFtb25nGAYgASgJEg4KBmJlZm9yZRgHIAEoDSLEAQoKQm9hcmRSZXBseRIlCgVsaW5lcxgBIAMoCzIWLnRlYWhvdXNlLnYxLkJvYXJkTGluZRIPCgdwbGF5ZXJzGAIgASgEEiMKA293bhgDIAEoCzIWLnRlYWhvdXNlLnYxLkJvYXJkTGluZRINCgVtb2RlcxgEIAMoCRIVCg11bnRpbF91bml4X21zGAUgASgDEg8KB3BhcnRpYWwYBiABKAgSDwoHZWFybGllchgHIAEoDRIRCglmaXJzdF9kYXkYCCABKA0iRwoJQm9hcmRMaW5lEg0KBXBsYWNlGAEgASgEEg4KBnBsYXllchgCIAEoBBIMCgRuYW1lGAMgASgJEg0KBXZhbHVlGAQgASgDIkoKC0hhbmRSZXF1ZXN0Eg0KBXRhYmxlGAEgASgEEgwKBGhhbmQYAiABKA0SEwoGb2Zmc2V0GAMgASgNSACIAQFCCQoHX29mZnNldCI6CglIYW5kUmVwbHkSDwoHYXJjaGl2ZRgBIAEoDBIMCgRzaXplGAIgASgNEg4KBnNoYTI1NhgDIAEoDCqMAQoLVGFibGVBY3Rpb24SFgoSQUNUSU9OX1VOU1BFQ0lGSUVEEAASDgoKT0ZGRVJfRFJBVxABEg8KC0FDQ0VQVF9EUkFXEAISEAoMREVDTElORV9EUkFXEAMSCQoFQUJPUlQQBBILCgdTSVRfT1VUEAUSCgoGU0lUX0lOEAYSDgoKTU9WRV9UQUJMRRAHKjkKCEF1dG9QbGF5EhIKDkFVVE9fVU5DSEFOR0VEEAASCwoHQVVUT19PThABEgwKCEFVVE9fT0ZGEAIySAoFQm9hcmQSPwoEU2hvdxIZLnRlYWhvdXNlLnYxLkJvYXJkUmVxdWVzdBoXLnRlYWhvdXNlLnYxLkJvYXJkUmVwbHkiA5ACATI9CgNBcHASNgoEQ2FsbBIXLnRlYWhvdXNlLnYxLkFwcFJlcXVlc3QaFS50ZWFob3VzZS52MS5BcHBSZXBseUIhWh90ZWFob3VzZS9wa2cvd2lyZS93aXJlcGI7d2lyZXBiYgZwcm90bzM", [
		k,
		A,
		M
	]), fs = /*@__PURE__*/ C(P, 0), ps = /*@__PURE__*/ C(P, 1), ms = /*@__PURE__*/ C(P, 2), hs = /*@__PURE__*/ C(P, 3), gs = /*@__PURE__*/ C(P, 4), _s = /*@__PURE__*/ C(P, 5), vs = /*@__PURE__*/ C(P, 6), ys = /*@__PURE__*/ C(P, 7), bs = /*@__PURE__*/ C(P, 8), xs = /*@__PURE__*/ C(P, 9), Ss = /*@__PURE__*/ C(P, 10), Cs = /*@__PURE__*/ C(P, 11), ws = /*@__PURE__*/ C(P, 12), Ts = /*@__PURE__*/ C(P, 13), Es = /*@__PURE__*/ C(P, 14), Ds = /*@__PURE__*/ C(P, 15), Os = /*@__PURE__*/ C(P, 16), ks = /*@__PURE__*/ C(P, 17), As = /*@__PURE__*/ C(P, 18), js = /*@__PURE__*/ C(P, 19), Ms = /*@__PURE__*/ C(P, 20), Ns = /*@__PURE__*/ C(P, 21), Ps = /*@__PURE__*/ C(P, 22), Fs = /*@__PURE__*/ C(P, 23), Is = /*@__PURE__*/ C(P, 24), Ls = /*@__PURE__*/ C(P, 25), Rs = /*@__PURE__*/ C(P, 26), zs = /*@__PURE__*/ C(P, 27), Bs = /*@__PURE__*/ C(P, 28), Vs = /*@__PURE__*/ C(P, 29), Hs = /*@__PURE__*/ C(P, 30), Us = /*@__PURE__*/ C(P, 31), Ws = /*@__PURE__*/ C(P, 32), Gs = /*@__PURE__*/ C(P, 33), Ks = /*@__PURE__*/ C(P, 34), qs = /*@__PURE__*/ C(P, 35), Js = /*@__PURE__*/ C(P, 36), Ys = /*@__PURE__*/ C(P, 37), Xs = /*@__PURE__*/ C(P, 38), Zs = /*@__PURE__*/ C(P, 39), Qs = /*@__PURE__*/ C(P, 40), $s = /*@__PURE__*/ C(P, 41), ec = /*@__PURE__*/ C(P, 42), tc = /*@__PURE__*/ C(P, 43), nc = /*@__PURE__*/ C(P, 44), rc = /*@__PURE__*/ C(P, 45), ic = /*@__PURE__*/ C(P, 46), ac = /*@__PURE__*/ C(P, 47), oc = /*@__PURE__*/ C(P, 48), sc = /*@__PURE__*/ C(P, 49), cc = /*@__PURE__*/ C(P, 50), lc = /*@__PURE__*/ C(P, 51), uc = /*@__PURE__*/ C(P, 52), dc = /*@__PURE__*/ C(P, 53), fc = /*@__PURE__*/ C(P, 54), pc = /*@__PURE__*/ C(P, 55), mc = /*@__PURE__*/ C(P, 56), hc = /*@__PURE__*/ C(P, 57), gc = /*@__PURE__*/ C(P, 58), _c = /*@__PURE__*/ C(P, 59), vc = /*@__PURE__*/ C(P, 60), yc = /*@__PURE__*/ C(P, 61), bc = /*@__PURE__*/ C(P, 62), xc = /*@__PURE__*/ C(P, 63), Sc = /*@__PURE__*/ C(P, 64), Cc = /*@__PURE__*/ C(P, 65), wc = /*@__PURE__*/ C(P, 66), Tc = /*@__PURE__*/ C(P, 67), Ec = /*@__PURE__*/ C(P, 68), Dc = /*@__PURE__*/ C(P, 69), Oc = /*@__PURE__*/ C(P, 70), kc = /*@__PURE__*/ C(P, 71), Ac = /*@__PURE__*/ C(P, 72), jc = /*@__PURE__*/ C(P, 73), Mc = /*@__PURE__*/ C(P, 74), Nc = /*@__PURE__*/ C(P, 75), Pc = /*@__PURE__*/ C(P, 76), F = /* @__PURE__ */ function(e) {
		return e[e.ACTION_UNSPECIFIED = 0] = "ACTION_UNSPECIFIED", e[e.OFFER_DRAW = 1] = "OFFER_DRAW", e[e.ACCEPT_DRAW = 2] = "ACCEPT_DRAW", e[e.DECLINE_DRAW = 3] = "DECLINE_DRAW", e[e.ABORT = 4] = "ABORT", e[e.SIT_OUT = 5] = "SIT_OUT", e[e.SIT_IN = 6] = "SIT_IN", e[e.MOVE_TABLE = 7] = "MOVE_TABLE", e;
	}({}), Fc = /*@__PURE__*/ w(P, 0), Ic = /* @__PURE__ */ function(e) {
		return e[e.AUTO_UNCHANGED = 0] = "AUTO_UNCHANGED", e[e.AUTO_ON = 1] = "AUTO_ON", e[e.AUTO_OFF = 2] = "AUTO_OFF", e;
	}({}), Lc = /*@__PURE__*/ w(P, 1), Rc = /*@__PURE__*/ Fi(P, 0), zc = /*@__PURE__*/ Fi(P, 1);
})), Vc, Hc, Uc, Wc, Gc, Kc, qc = t((() => {
	D(), Vc = /*@__PURE__*/ E("Ch1wa2cvd2lyZS93aXJlcGIvYXJjaGl2ZS5wcm90bxILdGVhaG91c2UudjEi6gEKC0hhbmRBcmNoaXZlEg8KB3ZlcnNpb24YASABKA0SDQoFdGFibGUYAiABKAQSDAoEaGFuZBgDIAEoDRIQCghzbmFwc2hvdBgEIAEoDBIMCgRzZWVkGAUgASgMEioKB2VudHJpZXMYBiADKAsyGS50ZWFob3VzZS52MS5BcmNoaXZlRW50cnkSJQoFcGxhaW4YByABKAsyFi50ZWFob3VzZS52MS5QbGFpbkhhbmQSEgoKdHJhbnNjcmlwdBgIIAEoDBIWCg5jb21taXR0ZWRfc2VlZBgJIAEoDBIOCgZub25jZXMYCiADKAwiigEKCVBsYWluSGFuZBIMCgRnYW1lGAEgASgJEhQKDGdhbWVfdmVyc2lvbhgCIAEoDRINCgVydWxlcxgDIAEoDBIOCgZkZWFsZXIYBCABKA0SDQoFc3Rha2UYBSABKA0SDgoGdG90YWxzGAYgAygDEgwKBHdhbGwYByABKAwSDQoFc2VhdHMYCCABKA0ilQIKDEFyY2hpdmVFbnRyeRIsCgRraW5kGAEgASgOMh4udGVhaG91c2UudjEuQXJjaGl2ZUVudHJ5LktpbmQSDgoGbG9nX21zGAIgASgEEgwKBHRlcm0YAyABKAQSDAoEc2VhdBgEIAEoDRIOCgZudW1iZXIYBSABKAQSDgoGcHJvbXB0GAYgASgEEg8KB2NvbW1hbmQYByABKAwiegoES2luZBIUChBLSU5EX1VOU1BFQ0lGSUVEEAASCAoETU9WRRABEgkKBVRJTUVSEAISBwoDQk9UEAMSCgoGQVRUQUNIEAQSCgoGREVUQUNIEAUSDQoJVE9PS19PVkVSEAYSCQoFT1RIRVIQBxIMCghSRVNUT1JFRBAIQiFaH3RlYWhvdXNlL3BrZy93aXJlL3dpcmVwYjt3aXJlcGJiBnByb3RvMw"), Hc = /*@__PURE__*/ C(Vc, 0), Uc = /*@__PURE__*/ C(Vc, 1), Wc = /*@__PURE__*/ C(Vc, 2), Gc = /* @__PURE__ */ function(e) {
		return e[e.KIND_UNSPECIFIED = 0] = "KIND_UNSPECIFIED", e[e.MOVE = 1] = "MOVE", e[e.TIMER = 2] = "TIMER", e[e.BOT = 3] = "BOT", e[e.ATTACH = 4] = "ATTACH", e[e.DETACH = 5] = "DETACH", e[e.TOOK_OVER = 6] = "TOOK_OVER", e[e.OTHER = 7] = "OTHER", e[e.RESTORED = 8] = "RESTORED", e;
	}({}), Kc = /*@__PURE__*/ w(Vc, 2, 0);
})), I = t((() => {
	i(), la(), Bc(), Ja(), ds(), qc();
}));
I();
var L = class extends Error {
	code;
	detail;
	constructor(e, t = "", n) {
		super(`${r[e] ?? e}: ${t}`, n), this.code = e, this.detail = t;
	}
}, Jc = class extends Error {};
function R(e) {
	return e instanceof L ? e.code : r.OK;
}
var Yc = /* @__PURE__ */ new Set([
	r.NOT_SENT,
	r.BUSY,
	r.MOVE_IN_FLIGHT,
	r.NOT_LEADER,
	r.MOVED,
	r.NOT_LOGGED_IN,
	r.SHUTTING_DOWN,
	r.SERVER_FULL,
	r.UNAVAILABLE,
	r.TABLE_UNAVAILABLE,
	r.SESSION_FORGOTTEN,
	r.TOO_OFTEN
]);
function Xc(e) {
	return [
		r.NOT_LOGGED_IN,
		r.TOKEN_INVALID,
		r.TOKEN_EXPIRED,
		r.LOGGED_OUT
	].includes(e);
}
var Zc = (e) => e === r.OUTCOME_UNKNOWN;
function Qc(e) {
	let t = R(e);
	return Zc(t) || Yc.has(t);
}
function $c(e) {
	let t = e.seats[e.seat];
	return t && il(t) && !e.ended && !e.released ? t : void 0;
}
function el(e) {
	let t = e.seats.some((e) => e.player === 0n && il(e));
	return !!e.drawOffers && !!$c(e) && !e.between && !e.drawOffer && !t;
}
function tl(e) {
	return !!$c(e) && !!e.drawOffer && !e.drawOffer.includes(e.seat);
}
function nl(e) {
	let t = $c(e);
	return !!e.aborts && !!t && !t.moved && e.hand <= 1;
}
function rl(e) {
	return e.ended || e.released || !!e.chairs || !!e.seats[e.seat]?.finished;
}
var il, al = t((() => {
	il = (e) => !e.resigned && !e.finished && !e.left;
}));
al();
function ol(e, t) {
	let n = e.running ? Math.max(0, t - e.at) : 0, r = Math.max(0, n - e.limitMs);
	return {
		limitMs: Math.max(0, e.limitMs - n),
		reserveMs: Math.max(0, e.reserveMs - r)
	};
}
function sl(e, t, n) {
	let r = (e) => e && e + n, { question: i, turn: a, committed: o } = e;
	if (i && i === t.question && (e = {
		...e,
		question: {
			...i,
			askedAt: r(i.askedAt),
			deadline: r(i.deadline),
			reserveUntil: r(i.reserveUntil)
		}
	}), o && o === t.committed && (e = {
		...e,
		committed: {
			...o,
			dealBy: r(o.dealBy)
		}
	}), !a || a !== t.turn) return e;
	let s = {
		...a,
		since: r(a.since),
		deadline: r(a.deadline),
		reserveUntil: r(a.reserveUntil)
	};
	return a.phaseEnds && (s.phaseEnds = r(a.phaseEnds)), a.clocks && (s.clocks = a.clocks.map((e) => ({
		...e,
		at: r(e.at)
	}))), {
		...e,
		turn: s
	};
}
var cl = t((() => {})), ll = t((() => {})), ul = t((() => {})), dl = t((() => {})), fl = t((() => {})), pl = t((() => {})), z = t((() => {
	cl(), dn(), Rn(), Wr(), g(), ll(), Zt(), Ht(), dr(), Ni(), ul(), dl(), fl(), Rn(), Br(), pe(), Je(), xn(), ue(), pl();
}));
z(), I();
var ml = class {
	e;
	next = 0n;
	lane = [];
	news;
	table = 0n;
	newest = 0n;
	ticket = 0n;
	announced = 0n;
	early = 0n;
	lost = !1;
	why = r.OK;
	unseated;
	missed;
	constructor(e) {
		this.e = e;
	}
	loggedIn(e) {
		this.next = 1n, this.table = e.table, this.ticket !== 0n && e.ticket !== this.ticket && e.table === 0n && this.lose(e.unqueued), this.ticket = e.ticket, this.unseated = e.unseated, this.missed = e.missedResult, this.newest = e.table || this.newest;
	}
	ofRoom(e, t) {
		e !== 0n && this.ticket === 0n && this.table === 0n && (this.ticket = e, this.lost = !1), t !== 0n && t !== this.newest && (this.early = t, this.bound(t));
	}
	lose(e) {
		this.lost = !0, this.why = e?.ticket === this.ticket ? e.code : r.OK;
	}
	unqueued(e) {
		e.ticket === this.ticket && this.table === 0n && (this.lose(e), this.ticket = 0n, this.e.changed());
	}
	progressed(e) {
		this.ticket !== 0n && e.ticket === this.ticket && (this.news = e, this.e.changed());
	}
	get progress() {
		return this.ticket !== 0n && this.news?.ticket === this.ticket ? this.news : void 0;
	}
	matched({ ticket: e, table: t }) {
		e !== this.announced && t !== this.early && this.e.endStay(t), this.early = 0n, this.announced = e, this.bound(t);
	}
	bound(e) {
		this.table = this.newest = e, this.ticket = 0n, this.lost = !1, this.unseated = this.missed = this.e.rooms.removal = void 0, this.e.changed();
	}
	moved(e, t) {
		this.table === e && (this.table = 0n, this.ticket = t, this.e.changed());
	}
	join(e, t) {
		let n = Vr(Qs, e), i = this.table;
		return this.lost = !1, this.unseated = void 0, this.e.out.changed = !0, this.command("queue.join", (e) => (n.number = e, S(Qs, n)), $s, (e, n, a) => {
			let o = R(n);
			n === void 0 || o === r.ALREADY_QUEUED ? (this.table === i && this.announced !== a?.ticket || this.table === 0n) && (this.table = 0n, this.ticket = a?.ticket ?? 0n, this.lost = !1) : o === r.AT_TABLE && this.bound(a?.table ?? 0n), e && (o === r.ALREADY_QUEUED || o === r.AT_TABLE) && (n = void 0), this.e.out.changed = !0, this.e.later(() => t(n, a));
		});
	}
	get joining() {
		return this.lane.some((e) => e.joins);
	}
	withdraw(e) {
		e.withdraw() && this.e.call("queue.withdraw", 0n, /* @__PURE__ */ new Uint8Array(), rc, () => {});
	}
	cancel(e, t) {
		let n = e === 0n ? this.lane.filter((e) => e.joins).reverse() : [];
		for (let e of n) this.withdraw(e);
		let i;
		return this.command("queue.cancel", (t) => S(ec, x(ec, {
			number: t,
			ticket: i ??= e || this.ticket
		})), tc, (e, i, a) => {
			let o = R(i);
			o === r.AT_TABLE ? this.bound(a?.table ?? 0n) : (i === void 0 || o === r.NO_TICKET) && (this.ticket = 0n), (e || n.some((e) => e.withdrawn)) && o === r.NO_TICKET && (i = void 0), this.e.out.changed = !0, this.e.later(() => t(i));
		});
	}
	command(e, t, n, r) {
		let i = 0, a = 0n, o = !1, s = !1;
		return this.early = 0n, this.e.ask({
			method: e,
			table: 0n,
			reply: n,
			lane: this.lane,
			ready: () => this.e.online,
			payload: () => (i !== this.e.gen && (i = this.e.gen, a = this.next++, o ||= s, s = !1), t(a)),
			open: (e) => {
				s ||= Zc(R(e));
			},
			done: (e, t) => r(o, e, t)
		});
	}
}, hl = /* @__PURE__ */ "challenge.show,match.list,match.result,inventory.get,auth.options,queue.binding,queue.list,table.hints,account.profile,account.hands,board.show,chat.lines,chat.said,chat.talks,chat.blocked,friend.list,player.profile,news.list,account.settings,bot.list,archive.hand,archive.events,archive.analyse,archive.again,archive.links,archive.shared,daily.get,ladder.show,bench.echo,room.list,room.invitation,room.show".split(",");
I();
var gl = [
	r.INTERNAL,
	r.UNKNOWN_METHOD,
	r.LEVEL_LOW,
	r.SUPERSEDED,
	r.LOGGED_OUT,
	r.TABLE_GONE,
	r.NOT_SEATED
], _l = [
	r.NOT_FOUND,
	r.NO_ACCOUNT,
	r.LOGIN_WRONG,
	r.MUTED,
	r.AT_TABLE,
	r.NO_TICKET,
	r.NO_ROOM,
	r.CHALLENGE_GONE,
	r.QUEUE_UNKNOWN,
	r.HANDS_UNKNOWN,
	r.RULES_INVALID
], vl = (e) => !hl.includes(e) && e !== "table.attach" && e !== "table.watch";
function yl(e, t, n = !1) {
	let i = R(t), a = e === "table.leave" && i === r.TABLE_GONE;
	if (!vl(e) || Zc(i) || a) return t;
	let o = !n && _l.includes(i);
	return Qc(t) || gl.includes(i) || o ? bl(e, t) : t;
}
function bl(e, t) {
	return new L(r.OUTCOME_UNKNOWN, `${e} was given up, and may have taken effect`, { cause: t });
}
z(), I();
var xl = 5, Sl = 500, Cl = 250, wl = class {
	e;
	q;
	id = 0n;
	flying = !1;
	pausing = !1;
	ended = !1;
	unknown = !1;
	tries = 0;
	withdrawing = !1;
	withdrawn = !1;
	sent = !1;
	replied = !1;
	constructor(e, t) {
		this.e = e, this.q = t;
	}
	start() {
		return this.e.open.push(this), this.q.lane?.push(this), this.advance(), this;
	}
	advance() {
		let { e, q: t } = this;
		if (this.ended || this.flying || this.pausing || t.lane && t.lane[0] !== this) return;
		let n;
		try {
			let r = t.ready();
			if (e.err) throw e.err;
			if (!r || e.held && !this.sent) return;
			n = t.payload();
		} catch (e) {
			this.unknown ? this.end(bl(t.method, e)) : this.end(e instanceof L ? e : new L(r.NOT_SENT, `${t.method}: ${e instanceof Error ? e.message : e}`, { cause: e }));
			return;
		}
		this.id = e.nextID(), this.flying = this.sent = !0, e.calls.set(this.id, this), e.out.calls.push(x(Gi, {
			id: this.id,
			method: t.method,
			table: t.table,
			payload: n
		}));
	}
	get unsure() {
		return this.tries > 0 && !this.ended;
	}
	get isPlainWrite() {
		return !!this.q.plain && vl(this.q.method);
	}
	isOf(e) {
		return this.flying && e.get(this.id) === this;
	}
	answered(e) {
		let t, n;
		try {
			(e.code === r.OK || e.payload.length > 0) && (t = T(this.q.reply, e.payload)), e.code !== r.OK && (n = new L(e.code, `${this.q.method}: ${e.detail}`));
		} catch (e) {
			n = Error(`reply to ${this.q.method}`, { cause: e });
		}
		this.outcome(n, t, !0);
	}
	lost(e) {
		this.outcome(e, void 0, !1);
	}
	outcome(e, t, n) {
		if (this.flying = !1, this.q.once || !Qc(e)) {
			this.replied = n && (e === void 0 || R(e) !== r.OK);
			let i = !!this.q.lane;
			this.end(this.unknown ? yl(this.q.method, e, i) : e, t);
			return;
		}
		if (this.unknown ||= Zc(R(e)), this.q.open?.(e), this.endIfWithdrawn()) return;
		let i = Math.min(xl * 2 ** Math.min(this.tries, 10), Sl);
		if (this.tries++, this.e.out.changed = !0, R(e) === r.TOO_OFTEN) i = Math.max(i, Cl);
		else if (this.tries === 1) {
			this.advance();
			return;
		}
		this.pausing = !0, this.e.out.timers.push({
			after: i,
			fire: () => {
				this.pausing = !1, this.advance();
			}
		});
	}
	end(e, t) {
		this.ended || (this.leave(), this.q.done(e, t), this.q.lane?.[0]?.advance());
	}
	get joins() {
		return this.q.method === "queue.join" || this.q.method === "room.start";
	}
	withdraw() {
		return this.withdrawing = !0, this.endIfWithdrawn(), this.flying;
	}
	endIfWithdrawn() {
		return this.withdrawn = this.withdrawing && !this.flying && !this.unknown, this.withdrawn && this.end(new L(r.NO_TICKET, `${this.q.method}: canceled before it had a ticket`)), this.withdrawn;
	}
	cancel() {
		this.ended || (this.leave(), this.sent && this.q.doubt?.(), this.q.lane?.[0]?.advance());
	}
	leave() {
		this.ended = !0, this.flying && this.e.calls.delete(this.id), this.flying = !1, Tl(this.e.open, this), this.e.held && (this.e.out.changed = !0), this.q.lane && Tl(this.q.lane, this), this.q.ended?.();
	}
};
function Tl(e, t) {
	let n = e.indexOf(t);
	n >= 0 && e.splice(n, 1);
}
z(), I();
var El = {
	create: [Ea, [r.IN_ROOM]],
	enter: [Da, [r.IN_ROOM]],
	rematch: [Ba, [r.IN_ROOM]],
	leave: [Pa, [r.NO_ROOM]],
	ready: [Fa, []],
	seat: [La, []],
	change: [Ia, []],
	publish: [Oa, []],
	kick: [Ra, [r.NOT_FOUND]],
	start: [za, [r.ALREADY_QUEUED, r.AT_TABLE]],
	sit: [Ua, [r.ALREADY_QUEUED, r.AT_TABLE]]
}, Dl = class {
	e;
	known;
	removal;
	constructor(e) {
		this.e = e;
	}
	get room() {
		return this.known?.code ? this.known : void 0;
	}
	get left() {
		return this.known?.left ?? r.OK;
	}
	loggedIn({ room: e, leftRoom: t }) {
		e === 0 && this.known && (this.known = {
			...this.known,
			code: 0
		}), this.removal = t;
	}
	take(e) {
		if (this.known && e.revision < this.known.revision) return;
		this.known = e, e.code !== 0 && (this.removal = void 0);
		let t = e.members.find((e) => e.player === this.e.player.id);
		this.e.queue.ofRoom(e.play?.correspondence ? 0n : e.ticket, t?.playing ? e.table : 0n), this.e.changed();
	}
	ask(e, t, n) {
		let [i, a] = El[e], o = x(i, t), s = (e) => (o.number = e, S(i, o)), c = e === "start" && !!this.room?.play?.correspondence, { queue: l } = this.e, { announced: u } = l;
		return this.e.out.changed = !0, l.command(`room.${e}`, s, Ta, (t, i, s) => {
			e === "sit" && i === void 0 && l.announced === u && (l.table = 0n), s?.room && this.take(s.room), R(i) === r.ROOM_UNKNOWN && this.removal?.code === o.code && this.removal && (this.removal = {
				...this.removal,
				code: 0,
				host: !1
			});
			let d = e !== "enter" || s?.room?.code === o.code;
			t && d && a.includes(R(i)) && (i = void 0), t && c && R(i) === r.NO_ROOM && (i = new L(r.OUTCOME_UNKNOWN, "the room has closed: the list of matches shows whether its match has started")), this.e.out.changed = !0, this.e.later(() => n(i));
		});
	}
};
D(), Ja(), ds();
var B = /*@__PURE__*/ E("Ch9wa2cvd2lyZS93aXJlcGIvY2hhbGxlbmdlLnByb3RvEgt0ZWFob3VzZS52MSL2AgoJQ2hhbGxlbmdlEgoKAmlkGAEgASgEEisKBXN0YXRlGAIgASgOMhwudGVhaG91c2UudjEuQ2hhbGxlbmdlLlN0YXRlEikKBXNlYXRzGAMgAygLMhoudGVhaG91c2UudjEuQ2hhbGxlbmdlU2VhdBIjCgRwbGF5GAQgASgLMhUudGVhaG91c2UudjEuUm9vbVBsYXkSDQoFcmF0ZWQYBSABKAgSDAoEbGluaxgGIAEoCRIXCg9leHBpcmVzX3VuaXhfbXMYByABKAMSDwoHcmVtYXRjaBgIIAEoBBINCgVtYXRjaBgJIAEoBBIzCgdvdXRjb21lGAogASgOMiIudGVhaG91c2UudjEuQ2hhbGxlbmdlQ2hhbmdlZC5LaW5kEhAKCGVuZGVkX2J5GAsgASgEIkMKBVN0YXRlEhUKEVNUQVRFX1VOU1BFQ0lGSUVEEAASCwoHV0FJVElORxABEgsKB1NUQVJURUQQAhIJCgVFTkRFRBADIk8KDUNoYWxsZW5nZVNlYXQSDgoGcGxheWVyGAEgASgEEgwKBG5hbWUYAiABKAkSEAoIYWNjZXB0ZWQYAyABKAgSDgoGcmF0aW5nGAQgASgDIosBChRDaGFsbGVuZ2VTZW5kUmVxdWVzdBILCgNrZXkYASABKAYSDwoHcGxheWVycxgCIAMoBBINCgVuYW1lcxgDIAMoCRISCgpsaW5rX3NlYXRzGAQgASgNEiMKBHBsYXkYBSABKAsyFS50ZWFob3VzZS52MS5Sb29tUGxheRINCgVyYXRlZBgGIAEoCCIuChNNYXRjaFJlbWF0Y2hSZXF1ZXN0EgsKA2tleRgBIAEoBhIKCgJpZBgCIAEoBCIsChBDaGFsbGVuZ2VSZXF1ZXN0EgoKAmlkGAEgASgEEgwKBGxpbmsYAiABKAkiOwoOQ2hhbGxlbmdlUmVwbHkSKQoJY2hhbGxlbmdlGAEgASgLMhYudGVhaG91c2UudjEuQ2hhbGxlbmdlQiFaH3RlYWhvdXNlL3BrZy93aXJlL3dpcmVwYjt3aXJlcGJiBnByb3RvMw", [A, M]), Ol = /*@__PURE__*/ C(B, 0), kl = /* @__PURE__ */ function(e) {
	return e[e.STATE_UNSPECIFIED = 0] = "STATE_UNSPECIFIED", e[e.WAITING = 1] = "WAITING", e[e.STARTED = 2] = "STARTED", e[e.ENDED = 3] = "ENDED", e;
}({}), Al = /*@__PURE__*/ w(B, 0, 0), jl = /*@__PURE__*/ C(B, 1), Ml = /*@__PURE__*/ C(B, 2), Nl = /*@__PURE__*/ C(B, 3), Pl = /*@__PURE__*/ C(B, 4), Fl = /*@__PURE__*/ C(B, 5);
D(), to(), ds();
var V = /*@__PURE__*/ E("CiRwa2cvd2lyZS93aXJlcGIvY29ycmVzcG9uZGVuY2UucHJvdG8SC3RlYWhvdXNlLnYxIsUFCgVNYXRjaBIKCgJpZBgBIAEoBBINCgV0YWJsZRgCIAEoBBInCgVzdGF0ZRgDIAEoDjIYLnRlYWhvdXNlLnYxLk1hdGNoLlN0YXRlEgwKBGdhbWUYBCABKAkSDQoFdGl0bGUYBSABKAkSDQoFcXVldWUYBiABKAkSJAoFc2VhdHMYByADKAsyFS50ZWFob3VzZS52MS5TZWF0SW5mbxIMCgRzZWF0GAggASgNEgwKBGhhbmQYCSABKA0SDQoFaGFuZHMYCiABKA0SDgoGdG90YWxzGAsgAygDEhEKCXlvdXJfdHVybhgMIAEoCBIMCgR0dXJuGA0gAygNEhgKEGRlYWRsaW5lX3VuaXhfbXMYDiABKAMSGAoQcmVzdG9yZWRfdW5peF9tcxgPIAEoAxIOCgZwbGFjZXMYECADKA0SIwoGZW5kaW5nGBEgASgOMhMudGVhaG91c2UudjEuRW5kaW5nEg4KBnJlYXNvbhgSIAEoCRIVCg1lbmRlZF91bml4X21zGBMgASgDEg0KBWRyYXduGBQgASgIEg8KB2Fib3J0ZWQYFSABKAgSGgoNcmF0aW5nX2NoYW5nZRgWIAEoEkgAiAEBEhQKDGxvc3Rfb25fdGltZRgbIAMoDRItCgxzZWF0X3Jlc3VsdHMYHCADKAsyFy50ZWFob3VzZS52MS5TZWF0UmVzdWx0Eg0KBXJhdGVkGBcgASgIEg4KBnVucmVhZBgYIAEoDRIdCgNvdXQYGSABKA4yEC50ZWFob3VzZS52MS5PdXQSFAoMZHJhd19vZmZlcmVkGBogASgIIlMKBVN0YXRlEhUKEVNUQVRFX1VOU1BFQ0lGSUVEEAASCAoET1BFThABEgoKBlBBVVNFRBACEg8KC1VOUkVBQ0hBQkxFEAMSDAoIRklOSVNIRUQQBEIQCg5fcmF0aW5nX2NoYW5nZSJqCgtNYXRjaFRpY2tldBIOCgZ0aWNrZXQYASABKAQSDQoFcXVldWUYAiABKAkSDAoEbW9kZRgDIAEoCRIMCgRnYW1lGAQgASgJEg0KBWhhbmRzGAUgASgNEhEKCXdhaXRlZF9tcxgGIAEoDSI0ChBNYXRjaExpc3RSZXF1ZXN0EhAKCGZpbmlzaGVkGAEgASgIEg4KBmJlZm9yZRgCIAEoBCL1AQoOTWF0Y2hMaXN0UmVwbHkSIwoHbWF0Y2hlcxgBIAMoCzISLnRlYWhvdXNlLnYxLk1hdGNoEikKB3RpY2tldHMYAiADKAsyGC50ZWFob3VzZS52MS5NYXRjaFRpY2tldBIbChNyZXN1bHRzX3VuYXZhaWxhYmxlGAMgASgIEhgKEHJlc3RvcmVkX3VuaXhfbXMYBCABKAMSKgoKY2hhbGxlbmdlcxgFIAMoCzIWLnRlYWhvdXNlLnYxLkNoYWxsZW5nZRIwChBlbmRlZF9jaGFsbGVuZ2VzGAYgAygLMhYudGVhaG91c2UudjEuQ2hhbGxlbmdlIksKEE1hdGNoSm9pblJlcXVlc3QSCwoDa2V5GAEgASgGEg0KBXF1ZXVlGAIgASgJEgwKBG1vZGUYAyABKAkSDQoFaGFuZHMYBCABKA0iIAoOTWF0Y2hKb2luUmVwbHkSDgoGdGlja2V0GAEgASgEIiQKEk1hdGNoQ2FuY2VsUmVxdWVzdBIOCgZ0aWNrZXQYASABKAQiEgoQTWF0Y2hDYW5jZWxSZXBseSIgChJNYXRjaFJlc3VsdFJlcXVlc3QSCgoCaWQYASABKAQiWwoQTWF0Y2hSZXN1bHRSZXBseRIkCgR2aWV3GAEgASgLMhYudGVhaG91c2UudjEuVGFibGVWaWV3EiEKBW1hdGNoGAIgASgLMhIudGVhaG91c2UudjEuTWF0Y2giHgoQTWF0Y2hTZWVuUmVxdWVzdBIKCgJpZBgBIAEoBCIQCg5NYXRjaFNlZW5SZXBseSJGChBNYXRjaFRhbGtSZXF1ZXN0EgoKAmlkGAEgASgEEiYKBHRhbGsYAiABKAsyGC50ZWFob3VzZS52MS5UYWxrUmVxdWVzdDLGAwoHTWF0Y2hlcxJHCgRMaXN0Eh0udGVhaG91c2UudjEuTWF0Y2hMaXN0UmVxdWVzdBobLnRlYWhvdXNlLnYxLk1hdGNoTGlzdFJlcGx5IgOQAgESRwoESm9pbhIdLnRlYWhvdXNlLnYxLk1hdGNoSm9pblJlcXVlc3QaGy50ZWFob3VzZS52MS5NYXRjaEpvaW5SZXBseSIDkAICEk0KBkNhbmNlbBIfLnRlYWhvdXNlLnYxLk1hdGNoQ2FuY2VsUmVxdWVzdBodLnRlYWhvdXNlLnYxLk1hdGNoQ2FuY2VsUmVwbHkiA5ACAhJNCgZSZXN1bHQSHy50ZWFob3VzZS52MS5NYXRjaFJlc3VsdFJlcXVlc3QaHS50ZWFob3VzZS52MS5NYXRjaFJlc3VsdFJlcGx5IgOQAgESQgoEVGFsaxIdLnRlYWhvdXNlLnYxLk1hdGNoVGFsa1JlcXVlc3QaFi50ZWFob3VzZS52MS5UYWxrUmVwbHkiA5ACAhJHCgRTZWVuEh0udGVhaG91c2UudjEuTWF0Y2hTZWVuUmVxdWVzdBobLnRlYWhvdXNlLnYxLk1hdGNoU2VlblJlcGx5IgOQAgJCIVofdGVhaG91c2UvcGtnL3dpcmUvd2lyZXBiO3dpcmVwYmIGcHJvdG8z", [
	B,
	j,
	M
]), Il = /*@__PURE__*/ C(V, 0), H = /* @__PURE__ */ function(e) {
	return e[e.STATE_UNSPECIFIED = 0] = "STATE_UNSPECIFIED", e[e.OPEN = 1] = "OPEN", e[e.PAUSED = 2] = "PAUSED", e[e.UNREACHABLE = 3] = "UNREACHABLE", e[e.FINISHED = 4] = "FINISHED", e;
}({}), Ll = /*@__PURE__*/ w(V, 0, 0), Rl = /*@__PURE__*/ C(V, 1), zl = /*@__PURE__*/ C(V, 2), Bl = /*@__PURE__*/ C(V, 3), Vl = /*@__PURE__*/ C(V, 4), Hl = /*@__PURE__*/ C(V, 5), Ul = /*@__PURE__*/ C(V, 6), Wl = /*@__PURE__*/ C(V, 7), Gl = /*@__PURE__*/ C(V, 8), Kl = /*@__PURE__*/ C(V, 9), ql = /*@__PURE__*/ C(V, 10), Jl = /*@__PURE__*/ C(V, 11), Yl = /*@__PURE__*/ C(V, 12), Xl = /*@__PURE__*/ Fi(V, 0);
z(), I();
var Zl = class extends Error {}, Ql = class extends L {
	constructor() {
		super(r.BAD_REQUEST, "the client has detached from the table");
	}
}, $l = -1;
function eu({ kind: e, payload: t }) {
	try {
		if (e === Ji.SNAPSHOT) return T(rs, t);
		let { body: n } = T(To, t);
		return n.case === "released" ? { release: n.value } : n.case === "seating" ? { seating: n.value } : {};
	} catch {
		return {};
	}
}
var tu = 100, [nu, ru] = [2, 4], iu = 2n ** 63n, au = /* @__PURE__ */ new Set([
	r.NUMBER_REUSED,
	r.ALREADY_DECIDED,
	r.NUMBER_GAP
]), ou = class {
	e;
	id;
	wakeUp;
	match;
	last = 0n;
	events = [];
	behind = !1;
	attached = 0;
	pending = 0;
	doubtful = !1;
	faults = 0;
	reseats = !1;
	moves;
	err;
	seat = 0;
	newest = 0n;
	waiting = !1;
	constructor(e, t, n, r) {
		this.e = e, this.id = t, this.wakeUp = n, this.match = r, this.moves = e.moves.get(t) ?? {
			lane: [],
			next: 0n
		};
	}
	ready() {
		if (this.err) throw this.err;
		return this.e.online && this.attached === this.e.gen;
	}
	unattached() {
		return !this.err && this.attached !== this.e.gen;
	}
	asks() {
		return this.pending === this.e.gen;
	}
	attach() {
		let e = this.e;
		if (!e.online || e.held || this.pending === e.gen || this.attached === e.gen && !this.behind || e.current !== this) return;
		let t = e.gen, n = S(dc, x(dc, { lastEvent: this.last }));
		this.pending = t, this.behind = this.doubtful = !1, e.ask({
			method: "table.attach",
			table: this.id,
			reply: fc,
			once: !0,
			payload: () => n,
			ready: () => e.online,
			done: (e, n) => this.answered(t, e, n)
		});
	}
	answered(e, t, n) {
		let i = this.e;
		if (this.pending === e && (this.pending = 0), e === i.gen && i.online && i.seats.get(this.id) === this) {
			if (t === void 0 || R(t) === r.RESUME_INVALID) {
				if (this.reseats || (this.seat = n?.watching ? $l : n?.seat ?? 0), this.match = n?.match || this.match, this.newest = n?.lastEvent ?? 0n, this.waiting && (this.waiting = !1, i.out.notices.push(x(no, { body: {
					case: "waiting",
					value: {
						table: this.id,
						over: !0
					}
				} }))), n && n.nextNumber > this.moves.next && (this.moves.next = n.nextNumber), this.doubtful) {
					this.attach();
					return;
				}
				if (this.attached = e, i.current === this) for (let e of [...i.seats.values()]) e !== this && e.close(new Ql());
				this.behind && this.wake(), i.changed();
			} else Qc(t) ? (this.behind ||= this.attached === e, this.match !== 0n && R(t) === r.TABLE_UNAVAILABLE ? this.findMatch() : this.attachLater()) : this.end(t);
		}
	}
	attachLater() {
		this.e.out.timers.push({
			after: tu,
			fire: () => this.attach()
		});
	}
	findMatch() {
		this.e.ask({
			method: "match.list",
			table: 0n,
			reply: Bl,
			once: !0,
			payload: () => /* @__PURE__ */ new Uint8Array(),
			ready: () => this.e.online,
			done: (e, t) => e === void 0 && !t?.matches.some((e) => e.table === this.id) ? this.lost() : this.attachLater()
		});
	}
	matchChanged({ kind: e, id: t, table: n }) {
		e === N.STARTED && t !== 0n && t === this.match && n !== 0n && n !== this.id && this.lost();
	}
	lost() {
		this.end(new L(r.TABLE_GONE, `match ${this.match} is no longer played at table ${this.id}`));
	}
	push(e) {
		let { stats: t } = this.e, n = e.kind === Ji.EVENT;
		if (!this.behind) {
			if (n && e.number <= this.last) t.duplicates++;
			else {
				if (n && e.number > this.last + 1n) {
					if (this.pending === this.e.gen) return;
					t.gaps++, this.behind = !0;
				} else if (!n && e.kind !== Ji.SNAPSHOT) return;
				else this.events.length >= this.e.cfg.maxEvents ? (t.overflows++, this.behind = !0) : this.accept(e);
				this.wake();
			}
		}
	}
	accept(e) {
		this.events.push(e), this.last = e.number, this.faults = 0;
		let { seating: t, release: n } = eu(e);
		n?.ticket && this.e.queue.moved(this.id, n.ticket), t && (this.seat = t.seat ?? $l, this.reseats = this.moves.open = !0);
	}
	receive() {
		let e = this.events.shift();
		if (e) return e;
		if (this.err) throw this.err;
		if (this.e.err) throw this.e.err;
		this.behind && this.attach();
	}
	fault(e) {
		this.faults++, this.faults >= ru ? this.end(new L(r.BAD_FRAME, "the table's events cannot be decoded", { cause: e })) : this.faults >= nu && (this.last = iu);
	}
	startOver() {
		this.events = [], this.last = iu, this.behind = !0, this.attach();
	}
	move(e, t) {
		let n = Vr(hc, e), r, { e: i, moves: a } = this, o = () => void (a.over || i.seats.get(this.id)?.doubt()), s = () => void (a.lane.length === 0 && i.moves.get(this.id) === a && i.moves.delete(this.id));
		this.err || i.moves.set(this.id, a);
		let c = new wl(i, {
			method: "table.move",
			table: this.id,
			reply: gc,
			lane: a.lane,
			ended: s,
			ready: () => {
				if (a.over) throw new Ql();
				return c.sent && this.err instanceof Ql ? i.online : this.ready();
			},
			payload: () => (r ||= (n.number = a.next, S(hc, n)), r),
			doubt: o,
			done: (e) => {
				e === void 0 ? n.number >= a.next && (a.next = n.number + 1n) : (c.replied ? au.has(R(e)) : !this.err && !this.e.err) && o(), this.e.later(() => t(n.number, e));
			}
		});
		return c.start();
	}
	doubt() {
		this.attached = 0, this.doubtful = this.asks(), this.attach();
	}
	leave(e) {
		let t = S(Cc, x(Cc));
		return this.e.leaving.add(this), this.e.ask({
			method: "table.leave",
			table: this.id,
			reply: wc,
			payload: () => t,
			ended: () => this.e.leaving.delete(this),
			ready: () => {
				if (this.moves.over) throw new Ql();
				return this.e.online;
			},
			done: (t) => {
				this.end(new Zl("the table was left")), this.e.later(() => e(this.moves.over || R(t) === r.TABLE_GONE ? void 0 : t));
			}
		});
	}
	detach() {
		let { e } = this, { gen: t } = e;
		e.seats.get(this.id) === this && (this.close(new Ql()), e.ask({
			method: "table.detach",
			table: this.id,
			reply: mc,
			payload: () => /* @__PURE__ */ new Uint8Array(),
			done: () => void 0,
			ready: () => {
				if (!e.online || e.gen !== t || e.seats.size > 0) throw new Ql();
				return !0;
			}
		}));
	}
	end(e) {
		this.moves.over || this.e.unbind(this.id), this.close(e);
	}
	close(e) {
		let { e: t } = this;
		this.err ??= e;
		let n = t.current === this;
		t.seats.get(this.id) === this && t.seats.delete(this.id), n && t.current?.doubt(), this.wake(), this.e.changed();
	}
	released() {
		this.attached !== this.e.gen && this.attach(), this.behind && this.wake();
	}
	wake() {
		this.e.later(this.wakeUp);
	}
};
z(), I();
var su = () => ({
	calls: [],
	timers: [],
	done: [],
	changed: !1,
	notices: []
}), cu = class extends Error {
	bye;
	constructor(e) {
		super(`the gateway said goodbye: ${r[e.code] ?? e.code} ${e.detail}`), this.bye = e;
	}
}, lu = class {
	cfg;
	stats = {
		disconnects: 0,
		resumes: 0,
		departures: 0,
		duplicates: 0,
		gaps: 0,
		overflows: 0
	};
	queue = new ml(this);
	rooms = new Dl(this);
	err;
	online = !1;
	held = !1;
	gen = 0;
	calls = /* @__PURE__ */ new Map();
	open = [];
	seats = /* @__PURE__ */ new Map();
	moves = /* @__PURE__ */ new Map();
	leaving = /* @__PURE__ */ new Set();
	out = su();
	late = !1;
	login;
	logins = 0n;
	lastID = 0n;
	constructor(e) {
		this.cfg = e, this.login = x(Es, { token: e.token });
	}
	take() {
		let e = this.out;
		return this.out = su(), e;
	}
	loginCall() {
		this.logins++;
		let { name: e, password: t, idToken: n } = this.cfg;
		if (this.login.token === "" && n !== void 0) return x(Gi, {
			method: "auth.oidc",
			payload: S(hs, x(hs, { idToken: n }))
		});
		if (this.login.token === "" && t !== void 0) return x(Gi, {
			method: "auth.login",
			payload: S(ms, x(ms, {
				name: e,
				password: t
			}))
		});
		if (!this.cfg.cookie && this.login.token === "") {
			let t = S(fs, x(fs, { name: e }));
			return x(Gi, {
				method: "auth.guest",
				payload: t
			});
		}
		let r = x(ps, {
			token: this.login.token,
			device: this.cfg.device,
			attempt: this.logins,
			epoch: this.login.epoch
		});
		return x(Gi, {
			method: this.late ? "auth.return" : "auth.resume",
			payload: S(ps, r)
		});
	}
	static loggedIn(e) {
		if (e.code !== r.OK) throw new L(e.code, `the login: ${e.detail}`);
		return T(Es, e.payload);
	}
	up(e) {
		this.online ? (this.stats.departures++, this.lose("another one has taken its place")) : this.gen > 0 && this.stats.resumes++, this.gen++, this.online = !0, this.late = !1, this.login = {
			...e,
			token: e.token || this.login.token
		}, this.queue.loggedIn(e), this.rooms.loggedIn(e);
		for (let e of [...this.seats.values()]) e.attach();
		this.changed();
	}
	down(e) {
		this.stats.disconnects++, this.lose(e), this.changed();
	}
	lose(e) {
		this.online = this.held = !1, this.out.calls = [];
		let t = this.calls;
		this.calls = /* @__PURE__ */ new Map();
		let n = new L(r.OUTCOME_UNKNOWN, `connection lost: ${e}`);
		for (let e of this.open.filter((e) => e.isOf(t))) e.lost(n);
	}
	hold() {
		this.held = this.online;
	}
	quiet() {
		return !this.open.some((e) => e.sent);
	}
	release() {
		if (this.held) {
			this.held = !1;
			for (let e of [...this.seats.values()]) e.released();
			this.changed();
		}
	}
	end(e) {
		this.online = !1, this.err = e;
		for (let e of this.open.filter((e) => e.isPlainWrite && e.isOf(this.calls))) e.lost(new L(r.OUTCOME_UNKNOWN, "the session has ended"));
		for (let e of [...this.seats.values()]) e.wake();
		this.changed();
	}
	reply(e) {
		let t = this.calls.get(e.id);
		this.calls.delete(e.id), t?.answered(e);
	}
	push(e) {
		e.kind === Ji.NOTICE ? this.notice(e) : this.seats.get(e.table)?.push(e);
	}
	notice(e) {
		let t;
		try {
			t = T(no, e.payload);
		} catch {
			return;
		}
		let n = t.body;
		switch (n.case) {
			case "matched": return this.queue.matched(n.value);
			case "progress": return this.queue.progressed(n.value);
			case "unqueued": return this.queue.unqueued(n.value);
			case "room": return this.rooms.take(n.value);
			case "renewed":
				n.value.token ? this.login.token = n.value.token : this.cfg.cookie && this.out.notices.push(t);
				return;
			case "waiting": {
				let e = this.seats.get(n.value.table);
				e && e.waiting === n.value.over && (e.waiting = !n.value.over, this.out.notices.push(t));
				return;
			}
			case "matchChanged":
				for (let e of [...this.seats.values()]) e.matchChanged(n.value);
				this.out.notices.push(t);
				return;
			case "said":
			case "missed":
			case "friend":
			case "invited":
			case "news":
			case "removed":
			case "moderated":
			case "maintenance":
			case "watched":
			case "screen":
			case "roundResult":
			case "rematchOffered":
			case "rematchDeclined":
			case "challengeChanged":
			case "matchNews":
				this.out.notices.push(t);
				return;
			case "moving":
			case "unplayable":
				this.seats.has(n.value.table) && this.out.notices.push(t);
				return;
			case "detached": {
				let e = this.seats.get(n.value.table);
				e && !e.asks() && e.end(new L(n.value.code, `the gateway could not attach to table ${e.id} again`));
			}
		}
	}
	comeBack(e) {
		if (e instanceof cu) {
			let { code: t, detail: n, reconnect: r, afterMs: i } = e.bye;
			return r ? { wait: i } : {
				wait: 0,
				final: new L(t, `the gateway ended the session: ${n}`)
			};
		}
		switch (R(e)) {
			case r.TOO_OFTEN: return { wait: 1e3 };
			case r.TOKEN_EXPIRED: return this.late || this.login.token === "" && !this.cfg.cookie ? {
				wait: 0,
				final: e
			} : (this.late = !0, { wait: 0 });
			case r.TOKEN_INVALID:
			case r.BAD_REQUEST:
			case r.SUPERSEDED:
			case r.LOGGED_OUT:
			case r.LOGIN_WRONG:
			case r.BANNED:
			case r.HAS_ACCOUNT:
			case r.NAME_TAKEN:
			case r.NAME_INVALID:
			case r.VERSION_UNSUPPORTED:
			case r.UNKNOWN_METHOD: return {
				wait: 0,
				final: e
			};
		}
		return { wait: 0 };
	}
	get player() {
		return {
			id: this.login.player,
			name: this.login.name
		};
	}
	rename(e) {
		this.login.name = e;
	}
	get token() {
		return this.login.token;
	}
	use(e, t, n = 0n) {
		let r = this.seats.get(e) ?? new ou(this, e, t, n), i = this.current !== r;
		return this.seats.delete(e), this.seats.set(e, r), i ? r.doubt() : r.attach(), r;
	}
	get current() {
		return [...this.seats.values()].at(-1);
	}
	call(e, t, n, r, i) {
		return this.plain(e, t, n, r, i, !0);
	}
	repeat(e, t, n, r, i) {
		return this.plain(e, t, n, r, i, !1);
	}
	plain(e, t, n, r, i, a) {
		return this.ask({
			method: e,
			table: t,
			reply: r,
			once: a,
			plain: !0,
			payload: () => n,
			ready: () => this.online,
			done: (e, t) => this.later(() => i(e, t))
		});
	}
	ask(e) {
		return new wl(this, e).start();
	}
	nextID() {
		return ++this.lastID;
	}
	endStay(e) {
		let t = this.seats.get(e), n = [...this.leaving].filter(({ id: t }) => t === e).map(({ moves: e }) => e), r = [
			t?.moves,
			this.moves.get(e),
			...n
		].filter((e) => e?.open);
		if (r.length !== 0) {
			for (let e of r) e.over = !0;
			this.moves.delete(e), t?.close(new Zl("the player has returned to the table"));
		}
	}
	unbind(e) {
		this.queue.table === e && (this.queue.table = 0n);
	}
	changed() {
		this.out.changed = !0;
		for (let e of [...this.open]) e.advance();
	}
	later(e) {
		this.out.done.push(e);
	}
}, uu = Date.now(), du = 1e3, U = () => uu + Math.round(performance.now()), fu = (e) => e + Date.now() - U(), pu = class {
	jumped;
	lead = fu(0);
	offset;
	jump;
	constructor(e) {
		this.jumped = e;
	}
	check() {
		let e = fu(0) - this.lead;
		return this.lead += e, Math.abs(e) < du ? !1 : (this.jump ??= {
			by: 0,
			correct: this.jumped()
		}, this.jump.by += e, !0);
	}
	measured(e) {
		let { jump: t } = this, n = e === void 0 ? 0 : (this.offset ?? e) - e;
		this.offset = e, this.jump = void 0, t && (t.by > 0 && n > t.by / 2 || t.correct(t.by));
	}
};
function mu(e, t) {
	return (e) => t({
		opened: () => {
			e.opened();
		},
		received: (t) => e.received(t),
		progressed: () => e.progressed?.(),
		closed: (t) => {
			e.closed(t);
		}
	});
}
I();
var hu = class {
	base;
	constructor(e) {
		this.base = e;
	}
	guest(e) {
		return this.login("guest", { name: e });
	}
	async enter(e, t) {
		let n = await this.ask(`auth/${e}`, bu(t));
		return {
			player: await yu(n),
			live: n.headers.has("Teahouse-Live")
		};
	}
	async mine(e, t) {
		return (await this.ask(`me/${e}`, t ? bu(t) : {})).json();
	}
	async resume() {
		let e = await this.ask("auth/resume", {
			method: "POST",
			headers: { Accept: "application/json; login=optional" }
		});
		if (e.status === 204) throw new L(r.NOT_LOGGED_IN, "log in first");
		return yu(e);
	}
	async logout() {
		await this.ask("auth/logout", bu({}));
	}
	queues() {
		return this.read("queues");
	}
	async read(e) {
		let t = await this.ask(e, { headers: { Accept: "application/protobuf" } });
		return new Uint8Array(await t.arrayBuffer());
	}
	async json(e) {
		return (await this.ask(e, {})).json();
	}
	async change(e, t) {
		return (await this.ask(e, bu(t))).json();
	}
	async login(e, t) {
		return yu(await this.ask(`auth/${e}`, bu(t)));
	}
	async ask(e, t) {
		let n = t.method === "POST" && (!e.startsWith("auth/") || e === "auth/recover") ? r.OUTCOME_UNKNOWN : r.UNAVAILABLE, i = (t) => {
			throw new L(n, e, { cause: t });
		}, a = await vu(`${this.base}/api/v1/${e}`, {
			...t,
			credentials: "include",
			cache: "no-store"
		}).catch(i);
		if (a.ok) return a;
		let o = await a.json().catch(() => ({})), s = r[o.code];
		throw s ? new L(s, o.detail) : a.status === 401 ? new L(r.TOKEN_INVALID) : (a.status === 403 && o.detail && o.detail, new L(a.status >= 500 ? n : r.UNAVAILABLE, `${e}: ${a.status}`));
	}
}, gu = 15e3, _u = 3;
async function vu(e, t) {
	let n = new AbortController(), r, i = (e) => {
		clearTimeout(r), r = setTimeout(() => n.abort(new DOMException("the gateway is silent", "TimeoutError")), e);
	};
	try {
		i(gu + new Blob([t.body ?? ""]).size / _u);
		let r = await fetch(e, {
			...t,
			signal: n.signal
		});
		if (r.status === 204 || !r.body) return r;
		let a = r.body.getReader(), o = [];
		for (;;) {
			i(gu);
			let { done: e, value: t } = await a.read();
			if (e) return new Response(new Blob(o), {
				status: r.status,
				headers: r.headers
			});
			o.push(t);
		}
	} finally {
		clearTimeout(r);
	}
}
async function yu(e) {
	let t = await e.json();
	return {
		...t,
		id: BigInt(t.player)
	};
}
var bu = (e) => ({
	method: "POST",
	headers: { "Content-Type": "application/json" },
	body: JSON.stringify(e)
});
function xu(e, t) {
	for (let n of [...e]) try {
		n(t);
	} catch (e) {
		queueMicrotask(() => {
			throw e;
		});
	}
}
I();
var Su = () => ({
	connection: {
		stage: "starting",
		since: Date.now(),
		tries: 0,
		nextTry: 0,
		code: r.OK,
		ping: 0
	},
	queues: [],
	bound: 0n,
	notices: []
});
to(), I();
var Cu = () => crypto.getRandomValues(/* @__PURE__ */ new BigUint64Array(1))[0] | 1n, wu = class {
	repeat;
	dismissed = /* @__PURE__ */ new Set();
	constructor(e) {
		this.repeat = e;
	}
	async list() {
		let e = new Set(this.dismissed), t = await this.repeat("match.list", zl, {}, Bl);
		return {
			...t,
			matches: t.matches.filter((t) => !e.has(t.id) && !this.dismissed.has(t.id))
		};
	}
	async finished(e) {
		let { matches: t } = await this.repeat("match.list", zl, {
			finished: !0,
			before: e
		}, Bl), n = t.filter((e) => e.state === H.FINISHED);
		return n.slice(1 + n.findIndex((t) => t.id === e));
	}
	async summary(e) {
		return (await this.repeat("match.result", Gl, { id: e }, Kl)).match;
	}
	async join({ queue: e, mode: t, hands: n }, i) {
		let { ticket: a } = await this.repeat("match.join", Vl, {
			key: Cu(),
			queue: e,
			mode: t,
			hands: n
		}, Hl, i);
		if (!i?.aborted) return a;
		throw await this.cancel(a), new L(r.NO_TICKET, "match.join: canceled");
	}
	async cancel(e) {
		await this.repeat("match.cancel", Ul, { ticket: e }, Wl);
	}
	sendChallenge(e) {
		return this.challengeCall("challenge.send", Ml, {
			...e,
			key: Cu()
		});
	}
	challengeRematch(e) {
		return this.challengeCall("match.rematch", Nl, {
			id: e,
			key: Cu()
		});
	}
	challenge(e, t) {
		return this.challengeCall(`challenge.${e}`, Pl, t);
	}
	async dismissChallenge(e) {
		await this.repeat("challenge.dismiss", Pl, { id: e }, Fl);
	}
	async challengeCall(e, t, n) {
		let { challenge: i } = await this.repeat(e, t, n, Fl);
		if (!i) throw new L(r.BAD_FRAME, "the reply has no challenge");
		return i;
	}
	talk(e, t) {
		let n = !!(t.text || t.emote);
		return this.repeat("match.talk", Yl, {
			id: e,
			talk: {
				...t,
				key: t.key || (n ? Cu() : 0n)
			}
		}, eo);
	}
	async dismiss(e, t = Promise.resolve(r.OK)) {
		this.dismissed.add(e);
		try {
			await t === r.OK && await this.repeat("match.seen", ql, { id: e }, Jl);
		} finally {
			this.dismissed.delete(e);
		}
	}
	async locate(e) {
		let t = (await this.list()).matches.find((t) => t.id === e);
		if (t && t.state !== H.FINISHED) return t.table;
		let { view: n } = await this.repeat("match.result", Gl, { id: e }, Kl);
		if (!n?.opened) throw new L(r.BAD_FRAME, "the result has no view");
		return {
			...n,
			opened: {
				...n.opened,
				match: e
			},
			game: n.game.length > 0 ? n.game : n.finalView,
			roundEnded: !0,
			released: !0
		};
	}
}, Tu = 5e3, Eu = class {
	id;
	bound;
	on;
	table;
	opened;
	settled = !1;
	resolve;
	searches = 0;
	misses = 0;
	timer;
	constructor(e, t, n) {
		this.id = e, this.bound = t, this.on = n, this.opened = new Promise((e) => this.resolve = e);
	}
	search() {
		let e = this.stop(), t = () => this.on.locate().then((t) => {
			e === this.searches && (t === 0n ? this.search() : this.on.found(t));
		}).catch((t) => {
			e === this.searches && this.on.failed(t);
		});
		this.misses++ === 0 ? t() : this.timer = setTimeout(t, Math.min(100 * 2 ** this.misses, Tu));
	}
	settle(e) {
		this.stop(), this.misses = 0, this.settled = !0, this.resolve(e);
	}
	stop() {
		return clearTimeout(this.timer), ++this.searches;
	}
};
z();
var Du = {
	"account.hands": "me/hands",
	"account.profile": "me",
	"board.show": "boards",
	"chat.blocked": "chat/blocked",
	"friend.list": "friends",
	"ladder.show": "ladder",
	"match.list": "me/matches",
	"match.result": "me/matches/result",
	"player.profile": "players",
	"queue.list": "queues",
	"room.list": "rooms"
}, Ou = (e) => Object.hasOwn(Du, e);
async function ku(e, t, n, r, i) {
	let a = x(n, r), o = n.fields.filter((e) => Xt(a, e)), s = new URLSearchParams(o.map((e) => [e.jsonName, String(a[e.localName])]));
	return T(i, await e.read(o.length > 0 ? `${Du[t]}?${s}` : Du[t]));
}
I();
var Au = 1e3, ju = class {
	s;
	old;
	line;
	timer;
	stage = "waiting";
	failures = 0;
	lost;
	doubt = !1;
	constructor(e, t) {
		this.s = e, this.old = t, this.after(e.cfg.random() * Math.max(0, t.away - U()) * .75);
	}
	after(e) {
		this.timer = setTimeout(() => this.try(), e);
	}
	try() {
		this.stage = "greeting", this.line = this.s.dial({
			welcomed: (e) => this.welcomed(e),
			answered: (e, t) => {
				let n;
				try {
					n = lu.loggedIn(t);
				} catch (t) {
					e.close(), this.failed(t);
					return;
				}
				this.stage = "over", this.s.moved(e, n);
			},
			ended: (e, t) => this.failed(t)
		});
	}
	welcomed(e) {
		let t = e.welcome?.gateway;
		t && t === this.old.welcome?.gateway ? (e.close(), this.failed(/* @__PURE__ */ Error("it is the same gateway"))) : (this.stage = "quieting", this.s.engine.hold(), this.s.settle(), this.timer = setTimeout(() => {
			e.close(), this.failed(/* @__PURE__ */ Error("calls are unanswered"));
		}, Au), this.changed());
	}
	changed() {
		this.stage === "quieting" && this.s.engine.quiet() && (clearTimeout(this.timer), this.stage = "resuming", this.line.login(this.s.engine.loginCall()));
	}
	failed(e) {
		let t = this.stage === "resuming";
		this.stage !== "over" && (clearTimeout(this.timer), this.doubt ||= t && (R(e) === r.OK || Zc(R(e))), this.line = void 0, this.stage = "waiting", this.lost === void 0 ? (this.s.engine.release(), this.s.settle(), U() < this.old.away ? this.after(this.s.pause(this.failures++)) : this.stage = "over") : (this.stage = "over", this.s.lost(this.old, this.reason(this.lost))));
	}
	ended(e) {
		if (this.stage === "resuming") this.lost = e;
		else return this.stop(), this.reason(e);
	}
	reason(e) {
		return this.doubt && e instanceof cu && !e.bye.reconnect ? Error("lost while it changed gateways", { cause: e }) : e;
	}
	stop() {
		this.stage = "over", clearTimeout(this.timer), this.line?.close();
	}
}, Mu = (e) => e.back - e.sent, Nu = (e) => e.sent + Mu(e) / 2, Pu = 10, Fu = 864e5, Iu = 2 ** 32, Lu = 2 ** 43, Ru = class {
	last = 0n;
	asked = /* @__PURE__ */ new Map();
	trips = [];
	askedAt = -Infinity;
	ping(e) {
		return this.askedAt = e, this.asked.set(++this.last, e), this.asked.delete(this.last - 4n), this.last;
	}
	pong(e, t) {
		let n = this.asked.get(e.nonce);
		if (n === void 0 || t < n) return;
		this.asked.delete(e.nonce);
		let r = Number(e.timeMs);
		if (r === 0 || r > Lu) return;
		let i = {
			sent: n,
			back: t,
			time: r
		}, a = this.best();
		a && zu(a, i) && (this.trips = []), this.trips = [...this.trips.slice(-7), i];
	}
	best() {
		return this.trips.reduce((e, t) => !e || Mu(t) <= Mu(e) ? t : e, void 0);
	}
	roundTrip() {
		let e = this.best();
		return e && Mu(e);
	}
	offset() {
		let e = this.best();
		return e && Nu(e) - e.time;
	}
	local(e) {
		let t = this.best(), n = Number(e);
		if (!(!t || n === 0 || n > Lu || n - t.time > Fu || t.time - n > Iu)) return Nu(t) + n - t.time;
	}
};
function zu(e, t) {
	return Math.abs(Nu(t) - Nu(e) - (t.time - e.time)) > (Mu(e) + Mu(t)) / 2 + Pu;
}
var Bu = 16 << 20;
function Vu(e, t) {
	let n = () => /* @__PURE__ */ Error("a damaged view delta"), r = 0;
	function i(e) {
		for (let n = 0, i = 1; r < t.length; i *= 128) {
			let a = t[r++];
			if (n += (a & 127) * i, !(n <= e)) break;
			if (a < 128) return n;
		}
		throw n();
	}
	let a = new Uint8Array(i(Bu)), o = 0;
	function s(e) {
		return a.set(e, o), o += e.length, e.length;
	}
	for (;;) {
		let n = i(a.length - o);
		s(t.subarray(r, r += n));
		let c = i(a.length - o);
		if (c === 0) break;
		let l = o + c, u = i(e.length + o - 1);
		for (u += s(e.subarray(u, u + c)) - e.length; o < l;) s(a.subarray(u, Math.min(o, u + l - o)));
	}
	if (o !== a.length || r !== t.length) throw n();
	return a;
}
z(), I();
var Hu = 2, Uu = 16384, Wu = 8e3, Gu = 3e3, Ku = 5e3, qu = 2e3, Ju = 3e4, Yu = class {
	owner;
	clock = new Ru();
	welcome;
	away = 0;
	socket;
	timer;
	base = /* @__PURE__ */ new Uint8Array();
	over = !1;
	heard = U();
	sent = U();
	open = 0;
	probed = 0;
	watched = !1;
	due = 0;
	every;
	quiet;
	idle;
	constructor(e, t, n, r, i = !1) {
		this.owner = t, this.every = this.quiet = this.idle = r, this.socket = e({
			opened: () => {
				this.over || (this.send({
					case: "hello",
					value: {
						$typeName: "teahouse.v1.Hello",
						version: Hu,
						client: n,
						openTables: !0,
						tableMoves: !0,
						...i && { viewDeltas: i }
					}
				}), t.opened?.(this));
			},
			received: (e) => this.received(e),
			progressed: () => this.hear(),
			closed: (e) => this.end(e)
		}), this.timer = setTimeout(() => this.end(/* @__PURE__ */ Error("the gateway does not answer")), Math.min(Wu, r));
	}
	login(e) {
		this.ping(), this.call(e);
	}
	watch() {
		clearTimeout(this.timer);
		let e = this.welcome?.heartbeatMs || 1e4;
		this.idle = this.welcome?.idleMs || 3e4, this.every = Math.min(e, this.idle / 2), this.quiet = e / 2 + qu, this.watched = !0, this.due = U(), this.beat();
	}
	beat() {
		if (this.over) return;
		clearTimeout(this.timer), this.timer = void 0;
		let e = U();
		if (e - this.heard >= this.idle) {
			this.end(/* @__PURE__ */ Error("the gateway is silent"));
			return;
		}
		let t = e - this.due > 1e3;
		this.heard > this.probed && (this.probed = 0);
		let n = e - this.sent >= this.every || e - this.clock.askedAt >= Ju, r = this.heard + this.quiet, i = this.open > 0 && this.open <= r - qu;
		e >= r && !i && (this.open = r - qu, n = !0);
		let a = this.open ? e - this.open : 0;
		if (a >= Gu && (!this.probed || t)) this.probed = e, n = !0, this.owner.doubted?.();
		else if (a >= Gu && e - this.probed >= Ku) {
			this.end(/* @__PURE__ */ Error("the line is dead"));
			return;
		}
		n && this.ping(), this.lookIn(this.every - Math.min(e - this.sent, this.every)), e < r && this.lookIn(r - e), this.probed ? this.lookIn(this.probed + Ku - e) : this.open && this.lookIn(this.open + Gu - e);
	}
	get doubtful() {
		return this.probed > 0 && this.open > 0;
	}
	probe() {
		this.open ||= U() - Gu, this.beat();
	}
	lookIn(e) {
		let t = U() + Math.max(e, 0);
		this.timer !== void 0 && this.due > U() && this.due <= t || (clearTimeout(this.timer), this.due = t, this.timer = setTimeout(() => {
			this.timer = void 0, this.beat();
		}, t - U()));
	}
	call(e) {
		return this.send({
			case: "call",
			value: e
		});
	}
	close() {
		this.over = !0, clearTimeout(this.timer), this.socket.close();
	}
	end(e) {
		this.over || (this.close(), this.owner.ended(this, e));
	}
	ping() {
		this.send({
			case: "ping",
			value: {
				$typeName: "teahouse.v1.Ping",
				nonce: this.clock.ping(U())
			}
		});
	}
	send(e) {
		let t = S(Bi, x(Bi, { body: e }));
		if (t.length > (this.welcome?.maxFrame || Uu)) return !1;
		this.sent = U();
		let n = e.case !== "pong";
		return this.watched && !this.open && n && (this.open = this.sent, this.lookIn(Gu)), this.socket.send(t), !0;
	}
	hear() {
		let { doubtful: e } = this;
		this.heard = U(), this.open = this.probed = 0, e && this.owner.doubted?.();
	}
	received(e) {
		if (this.over) return;
		this.hear();
		let t;
		try {
			({body: t} = T(Bi, e)), t.case === "push" && this.expand(t.value);
		} catch (e) {
			this.end(new Jc("the gateway sent a message that cannot be decoded", { cause: e }));
			return;
		}
		switch (t.case) {
			case "ping":
				this.send({
					case: "pong",
					value: {
						$typeName: "teahouse.v1.Pong",
						nonce: t.value.nonce,
						timeMs: 0n
					}
				});
				return;
			case "pong":
				this.clock.pong(t.value, this.heard), this.owner.measured?.(this);
				return;
			case "bye":
				this.end(new cu(t.value));
				return;
			case "goingAway":
				this.away === 0 && (this.away = this.heard + t.value.inMs, this.owner.goingAway(this));
				return;
			case "welcome":
				if (this.welcome) break;
				this.welcome = t.value, clearTimeout(this.timer), this.timer = setTimeout(() => this.end(/* @__PURE__ */ Error("the gateway does not let anybody in")), this.idle), this.owner.welcomed(this);
				return;
			case "reply":
				if (!this.welcome) break;
				this.owner.answered(this, t.value);
				return;
			case "push":
				if (!this.welcome) break;
				this.owner.pushed(this, t.value);
				return;
		}
		this.end(/* @__PURE__ */ Error(`the gateway sent an unexpected ${t.case ?? "message"}`));
	}
	expand(e) {
		e.coding === Xi.DELTA && (e.payload = Vu(this.base, e.payload)), e.coding && (this.base = e.payload);
	}
	when(e) {
		let { heard: t } = this;
		return () => Math.min(this.clock.local(e.timeMs) ?? t, t);
	}
};
z(), I();
var Xu = 50, Zu = 5e3, Qu = 1e3, $u = 1500, ed = class {
	engine;
	cfg;
	stage = "connecting";
	since = Date.now();
	failures = 0;
	nextTry = 0;
	lastEnd;
	line;
	departure;
	timer;
	settling = !1;
	faults = 0;
	times = /* @__PURE__ */ new WeakMap();
	doubtTimer;
	shownPing = 0;
	steps = new pu(() => this.cfg.clockJumped?.() ?? (() => void 0));
	clockTimer;
	constructor(e) {
		this.cfg = {
			connectTimeout: 2e4,
			random: Math.random,
			...e
		};
		let t = BigInt(Math.floor(this.cfg.random() * 2 ** 52)) + 1n;
		this.engine = new lu({
			name: e.name,
			password: e.password,
			idToken: e.idToken,
			token: e.token,
			cookie: e.cookie,
			device: t,
			maxEvents: e.maxEvents ?? 1024
		}), this.connect(), this.clockTimer = setInterval(() => this.checkClock(), Qu);
	}
	do(e) {
		let t = e(this.engine);
		return this.settle(), t;
	}
	when(e) {
		return fu(this.times.get(e)?.() ?? U());
	}
	get timesInDoubt() {
		return this.doubtTimer !== void 0;
	}
	get ping() {
		return this.line?.clock.roundTrip() ?? 0;
	}
	get responsive() {
		return this.stage === "online" && this.line?.doubtful === !1;
	}
	now() {
		this.nextTry > 0 ? this.connect() : this.stage === "online" && this.line?.probe();
	}
	close() {
		this.stop(/* @__PURE__ */ Error("the client was closed"));
	}
	checkClock() {
		this.steps.check() && this.stage === "online" && (this.doubtTimer ??= setTimeout(() => this.endDoubt(), $u), this.line?.probe());
	}
	endDoubt() {
		this.timesInDoubt && (clearTimeout(this.doubtTimer), this.doubtTimer = void 0, this.cfg.timesKnown?.());
	}
	measured(e) {
		e === this.line && (this.steps.check(), this.steps.measured(e.clock.offset()), this.endDoubt(), this.ping !== this.shownPing && (this.shownPing = this.ping, this.cfg.changed()));
	}
	stop(e) {
		clearInterval(this.clockTimer), clearTimeout(this.doubtTimer), clearTimeout(this.timer), this.departure?.stop(), this.line?.close(), this.line = this.departure = void 0, this.nextTry = 0, this.stage = "ended", this.engine.end(e), this.settle();
	}
	connect() {
		clearTimeout(this.timer), this.nextTry = 0, this.stage = "connecting", this.line = this.dial({
			opened: () => {
				this.stage = "greeting", this.cfg.changed();
			},
			welcomed: (e) => {
				this.stage = "resuming", e.login(this.engine.loginCall()), this.cfg.changed();
			},
			answered: (e, t) => {
				let n;
				try {
					n = lu.loggedIn(t);
				} catch (t) {
					e.close(), this.lost(e, t);
					return;
				}
				this.up(e, n);
			},
			ended: (e, t) => this.lost(e, t)
		}), this.cfg.changed();
	}
	dial(e) {
		return new Yu((e) => this.cfg.open(e, this.failures), {
			...e,
			answered: (t, n) => t === this.line && this.stage === "online" ? this.do((e) => e.reply(n)) : e.answered(t, n),
			ended: (t, n) => t === this.line ? this.lost(t, n) : e.ended(t, n),
			pushed: (e, t) => {
				this.checkClock(), e === this.line && (this.times.set(t, e.when(t)), this.do((e) => e.push(t)));
			},
			doubted: () => this.cfg.changed(),
			measured: (e) => this.measured(e),
			goingAway: (e) => {
				e === this.line && this.stage === "online" && (this.departure ??= new ju(this, e));
			}
		}, this.cfg.program, this.cfg.connectTimeout, this.cfg.viewDeltas);
	}
	up(e, t) {
		this.line = e, this.stage = "online", this.failures = 0, this.since = Date.now(), this.lastEnd = void 0, e.watch(), this.do((e) => e.up(t)), e.away > 0 && (this.departure = new ju(this, e));
	}
	moved(e, t) {
		let n = this.line;
		this.departure = void 0, this.up(e, t), n?.close();
	}
	lost(e, t) {
		if (e !== this.line) return;
		if (this.departure) {
			if (t = this.departure.ended(t), t === void 0) return;
			this.departure = void 0;
		}
		this.line = void 0, this.lastEnd = t, this.stage === "online" && (this.since = Date.now(), this.engine.down(t instanceof Error ? t.message : String(t)), t instanceof Jc ? (this.engine.current?.fault(t), this.failures = this.faults++) : this.faults = 0);
		let { wait: n, final: r } = this.engine.comeBack(t);
		if (r) {
			this.stop(r);
			return;
		}
		let i = n + this.pause(this.failures++);
		this.stage = "connecting", this.nextTry = Date.now() + i, this.timer = setTimeout(() => this.connect(), i), this.settle(), this.cfg.changed();
	}
	pause(e) {
		return this.cfg.random() * Math.min(Xu * 2 ** Math.min(e, 20), Zu);
	}
	settle() {
		if (this.settling) return;
		this.settling = !0;
		let e = !1;
		try {
			for (;;) {
				let t = this.engine.take();
				if (e ||= t.changed, t.calls.length + t.timers.length + t.done.length + t.notices.length === 0) break;
				for (let e of t.calls) this.line?.call(e) === !1 && this.engine.reply(x(Ki, {
					id: e.id,
					code: r.FRAME_TOO_LONG,
					detail: "longer than the gateway accepts"
				}));
				for (let e of t.timers) setTimeout(() => {
					e.fire(), this.settle();
				}, e.after);
				for (let e of t.done) e();
				for (let e of t.notices) this.cfg.told?.(e);
			}
		} finally {
			this.settling = !1;
		}
		e && (this.departure?.changed(), this.cfg.changed());
	}
}, td = 1e3, nd = 3, rd = 2e3, id = 6e4, ad = class {
	holds = !1;
	lost;
	attended = !1;
	returnedAt = -Infinity;
	notBefore = -Infinity;
	wish;
	get due() {
		return this.wish?.at;
	}
	opened(e, t) {
		this.attended ||= t, this.holds ? this.returnedAt = e : this.want(e, nd, t);
	}
	touched(e) {
		this.attended = !0, this.needed(e);
	}
	needed(e) {
		this.attended && this.want(e, 1, !0);
	}
	abandoned(e, t, n) {
		this.wish?.displaces || (this.wish = void 0), this.want(e + rd + (t ? 0 : 1e3) + n * 1e3, nd, !1);
	}
	checked(e, t, n) {
		let { wish: r } = this;
		if (!r) return !1;
		let i = r.displaces && n.visible;
		if (t === "nobody" || i && this.mayDisplace(t, n.needsSession)) return !0;
		this.notBefore = e + td;
		let a = t === "live" && this.lost === "live", o = t === "unknown" || a;
		return this.wish = r.checks > 1 ? {
			at: this.notBefore,
			checks: r.checks - 1,
			displaces: r.displaces && o
		} : void 0, !1;
	}
	mayDisplace(e, t) {
		return e === "idle" ? t || this.lost !== void 0 : e === "hidden" && t && this.lost === "live";
	}
	took() {
		this.holds = !0, this.wish = void 0;
	}
	superseded(e, t, n) {
		this.lost = t;
		let r = e - this.returnedAt < (n ? id : td), { attended: i } = this;
		this.holds = this.attended = !1, this.returnedAt = -Infinity, this.notBefore = n ? e : e + td, r ? this.opened(e, !0) : i && this.want(e + td, nd, !1);
	}
	want(e, t, n) {
		if (this.holds) return;
		let { wish: r } = this;
		this.wish = {
			at: Math.max(Math.min(e, r?.at ?? e), this.notBefore),
			checks: Math.max(t, r?.checks ?? 0),
			displaces: n || !!r?.displaces
		};
	}
};
D(), to(), ba();
var W = /*@__PURE__*/ E("Chxwa2cvd2lyZS93aXJlcGIvc29jaWFsLnByb3RvEgt0ZWFob3VzZS52MSIhChBFbnRlckNoYXRSZXF1ZXN0Eg0KBWxpbWl0GAEgASgNIlcKDkVudGVyQ2hhdFJlcGx5EiQKBWxpbmVzGAEgAygLMhUudGVhaG91c2UudjEuQ2hhdExpbmUSDAoEbGFzdBgCIAEoBBIRCglmb3JnZXRmdWwYAyABKAgiEgoQTGVhdmVDaGF0UmVxdWVzdCIQCg5MZWF2ZUNoYXRSZXBseSJfCgpTYXlSZXF1ZXN0EgoKAnRvGAEgASgEEgwKBHRleHQYAiABKAkSKgoFZW1vdGUYAyABKA4yGy50ZWFob3VzZS52MS5DaGF0TGluZS5FbW90ZRILCgNrZXkYBCABKAYiLwoIU2F5UmVwbHkSIwoEbGluZRgBIAEoCzIVLnRlYWhvdXNlLnYxLkNoYXRMaW5lIkoKDExpbmVzUmVxdWVzdBIMCgR3aXRoGAEgASgEEg0KBWFmdGVyGAIgASgEEg4KBmJlZm9yZRgDIAEoBBINCgVsaW1pdBgEIAEoDSJPCgpMaW5lc1JlcGx5EiQKBWxpbmVzGAEgAygLMhUudGVhaG91c2UudjEuQ2hhdExpbmUSDQoFdW50aWwYAiABKAQSDAoEbGFzdBgDIAEoBCIvCgtTYWlkUmVxdWVzdBIMCgRmcm9tGAEgASgGEhIKCmluX21hdGNoZXMYAiABKAgiUAoJU2FpZFJlcGx5EiQKBWxpbmVzGAEgAygLMhUudGVhaG91c2UudjEuQ2hhdExpbmUSDAoEbmV4dBgCIAEoBhIPCgdtYXRjaGVzGAMgAygEIi0KDFRhbGtzUmVxdWVzdBIPCgd0aW1lX21zGAEgASgDEgwKBHdpdGgYAiABKAQiRgoKVGFsa3NSZXBseRIgCgV0YWxrcxgBIAMoCzIRLnRlYWhvdXNlLnYxLlRhbGsSFgoObXV0ZWRfdW50aWxfbXMYAiABKAMiUQoEVGFsaxIMCgR3aXRoGAEgASgEEgwKBG5hbWUYAiABKAkSDAoEbGFzdBgDIAEoBBIOCgZ1bnJlYWQYBCABKA0SDwoHdGltZV9tcxgFIAEoAyIfCg9SZWFkVGFsa1JlcXVlc3QSDAoEd2l0aBgBIAEoBCIPCg1SZWFkVGFsa1JlcGx5IiwKDEJsb2NrUmVxdWVzdBIOCgZwbGF5ZXIYASABKAQSDAoEdW5kbxgCIAEoCCIMCgpCbG9ja1JlcGx5IhAKDkJsb2NrZWRSZXF1ZXN0IjQKDEJsb2NrZWRSZXBseRIkCgdwbGF5ZXJzGAEgAygLMhMudGVhaG91c2UudjEuUGVyc29uIj8KEVJlcG9ydExpbmVSZXF1ZXN0EgwKBHdpdGgYASABKAQSDgoGbnVtYmVyGAIgASgEEgwKBHRleHQYAyABKAkiEQoPUmVwb3J0TGluZVJlcGx5IhAKDkZyaWVuZHNSZXF1ZXN0IjQKDEZyaWVuZHNSZXBseRIkCgdmcmllbmRzGAEgAygLMhMudGVhaG91c2UudjEuRnJpZW5kIjAKEEFza0ZyaWVuZFJlcXVlc3QSDgoGcGxheWVyGAEgASgEEgwKBG5hbWUYAiABKAkiEAoOQXNrRnJpZW5kUmVwbHkiIwoRRHJvcEZyaWVuZFJlcXVlc3QSDgoGcGxheWVyGAEgASgEIhEKD0Ryb3BGcmllbmRSZXBseSItCg1JbnZpdGVSZXF1ZXN0Eg4KBnBsYXllchgBIAEoBBIMCgRyb29tGAIgASgNIhwKC0ludml0ZVJlcGx5Eg0KBXRoZXJlGAEgASgIIh8KDVBlcnNvblJlcXVlc3QSDgoGcGxheWVyGAEgASgEIuABCgtQZXJzb25SZXBseRIOCgZwbGF5ZXIYASABKAQSDAoEbmFtZRgCIAEoCRIOCgZyYXRpbmcYAyABKAMSDQoFc2NvcmUYBCABKAMSDQoFaGFuZHMYBSABKAQSJgoFbW9kZXMYBiADKAsyFy50ZWFob3VzZS52MS5Nb2RlUmVjb3JkEicKBnJlY2VudBgHIAMoCzIXLnRlYWhvdXNlLnYxLlB1YmxpY0hhbmQSIwoGZnJpZW5kGAggASgLMhMudGVhaG91c2UudjEuRnJpZW5kEg8KB2Jsb2NrZWQYCSABKAgiOQoKTW9kZVJlY29yZBIMCgRtb2RlGAEgASgJEg4KBnJhdGluZxgCIAEoAxINCgVzY29yZRgDIAEoAyJECgpQdWJsaWNIYW5kEg0KBXF1ZXVlGAEgASgJEg0KBXNjb3JlGAIgASgDEhgKEGZpbmlzaGVkX3VuaXhfbXMYAyABKAMiDQoLTmV3c1JlcXVlc3QiLAoJTmV3c1JlcGx5Eh8KBG5ld3MYASADKAsyES50ZWFob3VzZS52MS5OZXdzQiFaH3RlYWhvdXNlL3BrZy93aXJlL3dpcmVwYjt3aXJlcGJiBnByb3RvMw", [j, k]), od = /*@__PURE__*/ C(W, 0), sd = /*@__PURE__*/ C(W, 1), cd = /*@__PURE__*/ C(W, 2), ld = /*@__PURE__*/ C(W, 3), ud = /*@__PURE__*/ C(W, 4), dd = /*@__PURE__*/ C(W, 5), fd = /*@__PURE__*/ C(W, 6), pd = /*@__PURE__*/ C(W, 7), md = /*@__PURE__*/ C(W, 8), hd = /*@__PURE__*/ C(W, 9), gd = /*@__PURE__*/ C(W, 10), _d = /*@__PURE__*/ C(W, 11), vd = /*@__PURE__*/ C(W, 12), yd = /*@__PURE__*/ C(W, 13), bd = /*@__PURE__*/ C(W, 14), xd = /*@__PURE__*/ C(W, 15), Sd = /*@__PURE__*/ C(W, 16), Cd = /*@__PURE__*/ C(W, 17), wd = /*@__PURE__*/ C(W, 18), Td = /*@__PURE__*/ C(W, 19), Ed = /*@__PURE__*/ C(W, 20), Dd = /*@__PURE__*/ C(W, 21), Od = /*@__PURE__*/ C(W, 22), kd = /*@__PURE__*/ C(W, 23), Ad = /*@__PURE__*/ C(W, 24), jd = /*@__PURE__*/ C(W, 25), Md = /*@__PURE__*/ C(W, 26), Nd = /*@__PURE__*/ C(W, 27), Pd = /*@__PURE__*/ C(W, 28), Fd = /*@__PURE__*/ C(W, 29), Id = /*@__PURE__*/ C(W, 30), Ld = /*@__PURE__*/ C(W, 31), Rd = /*@__PURE__*/ C(W, 32), zd = /*@__PURE__*/ C(W, 33), Bd = /*@__PURE__*/ C(W, 34);
z(), ba(), I();
var Vd = 150, Hd = 3e3, Ud = 3e3, Wd = 5e3, Gd = 15e3, Kd = (e) => new Promise((t) => setTimeout(t, e)), qd = class {
	tab;
	api;
	owner;
	claim = new ad();
	player = 0n;
	standby;
	sibling;
	reports = 0;
	checking = !1;
	waiting = [];
	loginChanged = !1;
	givesWayUntil = 0;
	checkTimer;
	timers = [];
	deafen;
	constructor(e, t, n) {
		this.tab = e, this.api = t, this.owner = n, this.deafen = e.listen((e) => this.happened(e), (e) => this.received(e));
	}
	get waits() {
		return this.player !== 0n && !this.claim.holds;
	}
	async begin(e, t) {
		if (e !== this.player) {
			if (this.reset(e), this.claim.opened(U(), t && this.tab.visible()), U() < this.givesWayUntil) return this.show("live"), this.schedule();
			if (this.tab.inherits(`${e}`)) return this.owner.start();
			await this.nextCheck();
		}
	}
	giveWay(e) {
		this.givesWayUntil = U() + Wd, this.reset(0n), this.begin(e, !0), this.announce("wait");
	}
	async demand() {
		this.claim.needed(U()), this.claim.due !== void 0 && await this.nextCheck();
	}
	took(e) {
		this.player = e, this.givesWayUntil = 0, this.claim.took(), this.stop(), this.report();
	}
	superseded(e, t) {
		this.claim.superseded(U(), e, t), this.show(e), this.schedule(), this.loginChanged && this.owner.identify(), this.loginChanged = !1;
	}
	loggedOut() {
		let { loginChanged: e } = this;
		this.reset(0n), e && this.owner.identify();
	}
	announce(e) {
		this.tab.post({
			kind: e,
			player: `${this.player}`
		});
	}
	close() {
		this.claim.holds && this.announce("closed"), this.reset(0n), this.deafen();
	}
	reset(e) {
		this.stop(), this.player = e, this.claim = new ad(), this.loginChanged = !1;
	}
	stop() {
		clearTimeout(this.checkTimer);
		for (let e of this.timers.splice(0)) clearInterval(e);
		this.standby = this.sibling = void 0, this.wake();
	}
	wake() {
		for (let e of this.waiting.splice(0)) e();
	}
	happened(e) {
		if (this.player !== 0n) {
			if (e === "closing") return this.release();
			e === "shown" && this.claim.opened(U(), !0), e === "touched" && this.claim.touched(U()), e === "navigated" && this.claim.needed(U()), this.schedule();
		}
	}
	release() {
		this.claim.holds && (this.owner.stake() !== "unknown" && this.tab.bequeath(`${this.player}`), this.announce("closed"));
	}
	received(e) {
		e.kind === "wait" && !this.claim.holds && (this.givesWayUntil = U() + Wd + td / 2, this.schedule()), e.kind === "login" && (this.loginChanged = this.claim.holds, this.claim.holds || this.owner.identify()), e.player === `${this.player}` && (e.kind === "who" && this.claim.holds && this.report(), e.kind === "holds" && (this.sibling = e.holder, this.reports++), e.kind === "closed" && this.abandoned(), e.kind === "news" && this.standby && this.list());
	}
	report() {
		let e = this.owner.stake(), t = e === "live" && !this.tab.visible() ? "hidden" : e;
		this.tab.post({
			kind: "holds",
			player: `${this.player}`,
			holder: t
		});
	}
	abandoned() {
		this.sibling = void 0, this.claim.abandoned(U(), this.tab.visible(), Math.random()), this.schedule();
	}
	nextCheck() {
		return this.schedule(), new Promise((e) => this.waiting.push(e));
	}
	schedule() {
		clearTimeout(this.checkTimer);
		let { due: e } = this.claim;
		e !== void 0 && !this.checking && (this.checkTimer = setTimeout(() => void this.check(), Math.max(e, this.givesWayUntil) - U()));
	}
	async check() {
		let { claim: e } = this;
		this.checking = !0;
		let t = await this.findHolder();
		if (this.checking = !1, e === this.claim && this.waits) {
			let n = this.waiting.length > 0 && !!this.standby, r = {
				visible: this.tab.visible(),
				needsSession: n || this.tab.needsSession()
			};
			e.checked(U(), t, r) ? this.owner.start() : this.show(t), this.wake();
		}
		this.schedule();
	}
	async findHolder() {
		let { reports: e } = this, t = this.sibling ? void 0 : this.askCluster(), n = await this.askTabs() ? "unknown" : await (t ?? this.askCluster());
		return this.reports === e ? n : this.sibling ?? "unknown";
	}
	async askTabs() {
		let { reports: e } = this;
		return this.announce("who"), await Kd(Vd), this.reports !== e;
	}
	async rollCall() {
		this.sibling && (await this.askTabs() ? await this.updateReason() : this.abandoned());
	}
	async updateReason() {
		let { timers: e } = this;
		if (!this.tab.visible() || U() < this.givesWayUntil) return;
		let t = this.sibling ?? await this.askCluster("unknown");
		this.standby && e === this.timers && this.standby.reason !== Yd[t] && this.show(t);
	}
	askCluster(e = "nobody") {
		let t = ku(this.api, "player.profile", Fd, { player: this.player }, Id).then(({ friend: t }) => t ? Jd[t.presence] ?? "live" : e, (t) => {
			let n = R(t);
			return Xc(n) && this.owner.identify(), n === r.NOT_FOUND || n === r.UNKNOWN_METHOD ? e : "unknown";
		});
		return new Promise((e) => {
			let n = setTimeout(() => e("unknown"), Hd);
			t.then(e).finally(() => clearTimeout(n));
		});
	}
	show(e) {
		let t = !this.standby;
		this.standby = {
			turns: 0,
			...this.standby,
			reason: Yd[e]
		}, this.owner.show(this.standby), t && (this.timers = [setInterval(() => void Promise.all([this.list(), this.updateReason()]), Gd), setInterval(() => void this.rollCall(), Ud)], this.list());
	}
	async list() {
		let { timers: e } = this, t;
		try {
			t = await ku(this.api, "match.list", zl, {}, Bl);
		} catch (e) {
			Xc(R(e)) && this.owner.identify();
			return;
		}
		if (!this.standby || e !== this.timers) return;
		let n = this.standby.list;
		this.standby = {
			...this.standby,
			list: t,
			turns: t.matches.filter(Xd).length
		}, this.owner.show(this.standby);
		for (let e of n ? Zd(n, t) : []) this.owner.tell(e);
	}
}, Jd = {
	[ma.AWAY]: "nobody",
	[ma.ONLINE]: "idle"
}, Yd = {
	nobody: "closed",
	idle: "elsewhere",
	hidden: "playing",
	live: "playing",
	unknown: "unknown"
}, Xd = (e) => e.state === H.OPEN && e.yourTurn;
function Zd(e, t) {
	return t.matches.flatMap((t) => {
		let n = e.matches.find(({ id: e }) => e === t.id), r = (e) => [{
			case: "matchChanged",
			value: x(ro, {
				kind: e,
				id: t.id,
				deadlineUnixMs: t.deadlineUnixMs
			})
		}];
		if (t.state === H.FINISHED) return n && n.state !== H.FINISHED ? r(N.FINISHED) : [];
		let i = Xd(t) && !(n && Xd(n));
		return [...n ? [] : r(N.STARTED), ...i ? r(N.YOUR_TURN) : []];
	});
}
var Qd = "teahouse.v1", $d = 43, ef = 46, tf = 16 << 20;
function nf(e) {
	let t = [], n = 0;
	return (r) => {
		if (r[0] !== $d && r[0] !== ef) return e.received(r), !0;
		if (n += r.length - 1, n > tf) return !1;
		if (t.push(r.subarray(1)), r[0] === $d) return e.progressed?.(), !0;
		let i = new Uint8Array(n), a = 0;
		for (let e of t) i.set(e, a), a += e.length;
		return [t, n] = [[], 0], e.received(i), !0;
	};
}
function rf(e, t = (e, t) => new WebSocket(e, t)) {
	return (n) => {
		let r = t(`${e}${e.includes("?") ? "&" : "?"}parts=1`, Qd), i = nf(n);
		r.binaryType = "arraybuffer", r.onopen = () => n.opened(), r.onmessage = (e) => {
			e.data instanceof ArrayBuffer && i(new Uint8Array(e.data)) || r.close();
		};
		let a;
		return r.onclose = (e) => n.closed(Error(e.reason || a || "the connection broke")), r.onerror = (e) => a = e.message, {
			send: (e) => {
				r.readyState === 1 && r.send(e);
			},
			close: () => {
				r.onopen = r.onmessage = r.onclose = null, r.close();
			}
		};
	};
}
var af, of, sf, cf, lf = t((() => {
	D(), af = /*@__PURE__*/ E("CiBwa2cvZ29tb2t1L2dvbW9rdXBiL2dvbW9rdS5wcm90bxISdGVhaG91c2UuZ29tb2t1LnYxImoKBE1vdmUSKgoFcGxhY2UYASABKAsyGS50ZWFob3VzZS5nb21va3UudjEuUG9pbnRIABIsCgZyZXNpZ24YAiABKAsyGi50ZWFob3VzZS5nb21va3UudjEuUmVzaWduSABCCAoGYW5zd2VyIh0KBVBvaW50EgkKAXgYASABKA0SCQoBeRgCIAEoDSIICgZSZXNpZ24ikwEKBUV2ZW50EioKBWJlZ3VuGAEgASgLMhkudGVhaG91c2UuZ29tb2t1LnYxLkJlZ3VuSAASLAoGcGxhY2VkGAIgASgLMhoudGVhaG91c2UuZ29tb2t1LnYxLlBsYWNlZEgAEigKBG92ZXIYAyABKAsyGC50ZWFob3VzZS5nb21va3UudjEuT3ZlckgAQgYKBGJvZHkiJAoFQmVndW4SDAoEc2l6ZRgBIAEoDRINCgVibGFjaxgCIAEoDSJACgZQbGFjZWQSDAoEc2VhdBgBIAEoDRIoCgVwb2ludBgCIAEoCzIZLnRlYWhvdXNlLmdvbW9rdS52MS5Qb2ludCLSAQoET3ZlchIvCgZyZWFzb24YASABKA4yHy50ZWFob3VzZS5nb21va3UudjEuT3Zlci5SZWFzb24SEwoGd2lubmVyGAIgASgNSACIAQESJwoEbGluZRgDIAMoCzIZLnRlYWhvdXNlLmdvbW9rdS52MS5Qb2ludCJQCgZSZWFzb24SFgoSUkVBU09OX1VOU1BFQ0lGSUVEEAASBwoDUk9XEAESCAoERlVMTBACEgwKCFJFU0lHTkVEEAMSDQoJVElNRURfT1VUEARCCQoHX3dpbm5lciIOCgZQcm9tcHRKBAgBEAIioQEKBFZpZXcSDAoEc2l6ZRgBIAEoDRINCgVibGFjaxgCIAEoDRIpCgZzdG9uZXMYAyADKAsyGS50ZWFob3VzZS5nb21va3UudjEuUG9pbnQSEQoEdHVybhgEIAEoDUgAiAEBEg0KBWV4YWN0GAUgASgIEiYKBG92ZXIYBiABKAsyGC50ZWFob3VzZS5nb21va3UudjEuT3ZlckIHCgVfdHVybiJpCgVTdGF0ZRINCgVydWxlcxgBIAEoCRIOCgZkZWFsZXIYAiABKA0SDgoGc3RvbmVzGAMgAygNEjEKCGdpdmVuX3VwGAQgASgOMh8udGVhaG91c2UuZ29tb2t1LnYxLk92ZXIuUmVhc29uQidaJXRlYWhvdXNlL3BrZy9nb21va3UvZ29tb2t1cGI7Z29tb2t1cGJiBnByb3RvMw"), of = /*@__PURE__*/ C(af, 0), sf = /*@__PURE__*/ C(af, 3), cf = /*@__PURE__*/ C(af, 8);
})), uf = t((() => {
	lf();
})), df, ff, pf, G, mf, hf, gf, K, _f, vf, yf = t((() => {
	D(), df = /*@__PURE__*/ E("Ci1wa2cvbWFoam9uZy90YWJsZWdhbWUvbWFoam9uZ3BiL21haGpvbmcucHJvdG8SE3RlYWhvdXNlLm1haGpvbmcudjEixQEKBE1vdmUSKQoEc3dhcBgBIAEoCzIZLnRlYWhvdXNlLm1haGpvbmcudjEuU3dhcEgAEg4KBHZvaWQYAiABKA1IABIUCgpkaXNjYXJkX2lkGAMgASgNSAASEQoHYW5fZ2FuZxgEIAEoDUgAEhEKB2J1X2dhbmcYBSABKA1IABIpCgRjYWxsGAYgASgOMhkudGVhaG91c2UubWFoam9uZy52MS5DYWxsSAASEQoHZGlzY2FyZBgHIAEoDUgAQggKBmFuc3dlciIiCgRTd2FwEgsKA2lkcxgBIAMoDRINCgV0aWxlcxgCIAMoDSLwBAoFRXZlbnQSKQoEZGVhbBgBIAEoCzIZLnRlYWhvdXNlLm1haGpvbmcudjEuRGVhbEgAEjEKCGFuc3dlcmVkGAIgASgLMh0udGVhaG91c2UubWFoam9uZy52MS5BbnN3ZXJlZEgAEi8KB3N3YXBwZWQYAyABKAsyHC50ZWFob3VzZS5tYWhqb25nLnYxLlN3YXBwZWRIABIrCgV2b2lkcxgEIAEoCzIaLnRlYWhvdXNlLm1haGpvbmcudjEuVm9pZHNIABIpCgRkcmF3GAUgASgLMhkudGVhaG91c2UubWFoam9uZy52MS5EcmF3SAASLwoHZGlzY2FyZBgGIAEoCzIcLnRlYWhvdXNlLm1haGpvbmcudjEuRGlzY2FyZEgAEikKBHBlbmcYByABKAsyGS50ZWFob3VzZS5tYWhqb25nLnYxLlBlbmdIABI/ChBidV9nYW5nX2RlY2xhcmVkGAggASgLMiMudGVhaG91c2UubWFoam9uZy52MS5CdUdhbmdEZWNsYXJlZEgAEikKBGdhbmcYCSABKAsyGS50ZWFob3VzZS5tYWhqb25nLnYxLkdhbmdIABInCgN3aW4YCiABKAsyGC50ZWFob3VzZS5tYWhqb25nLnYxLldpbkgAEjIKCWhhbmRfb3ZlchgLIAEoCzIdLnRlYWhvdXNlLm1haGpvbmcudjEuSGFuZE92ZXJIABIpCgRsZWZ0GAwgASgLMhkudGVhaG91c2UubWFoam9uZy52MS5MZWZ0SAASKAoFaXRlbXMYDyADKAsyGS50ZWFob3VzZS5tYWhqb25nLnYxLkl0ZW1CBgoEYm9keSIkCgREZWFsEg4KBmRlYWxlchgBIAEoDRIMCgRoYW5kGAIgAygNIjMKCEFuc3dlcmVkEicKBG1vdmUYASABKAsyGS50ZWFob3VzZS5tYWhqb25nLnYxLk1vdmUiSwoHU3dhcHBlZBIRCglkaXJlY3Rpb24YASABKA0SDQoFZ2l2ZW4YAiADKA0SEAoIcmVjZWl2ZWQYAyADKA0SDAoEaGFuZBgEIAMoDSIWCgVWb2lkcxINCgVzdWl0cxgBIAMoDSJTCgREcmF3EgwKBHNlYXQYASABKA0SEQoEdGlsZRgCIAEoDUgAiAEBEhMKC3JlcGxhY2VtZW50GAMgASgIEgwKBHdhbGwYBCABKA1CBwoFX3RpbGUiMwoHRGlzY2FyZBIMCgRzZWF0GAEgASgNEhEKBHRpbGUYAiABKA1IAIgBAUIHCgVfdGlsZSJZCgRQZW5nEgwKBHNlYXQYASABKA0SJwoEbWVsZBgCIAEoCzIZLnRlYWhvdXNlLm1haGpvbmcudjEuTWVsZBIRCgR0aWxlGAMgASgNSACIAQFCBwoFX3RpbGUiOgoOQnVHYW5nRGVjbGFyZWQSDAoEc2VhdBgBIAEoDRIRCgR0aWxlGAIgASgNSACIAQFCBwoFX3RpbGUiPQoER2FuZxIMCgRzZWF0GAEgASgNEicKBG1lbGQYAiABKAsyGS50ZWFob3VzZS5tYWhqb25nLnYxLk1lbGQijwEKCEhhbmRPdmVyEiUKA2VuZBgBIAEoCzIYLnRlYWhvdXNlLm1haGpvbmcudjEuRW5kEi0KBWhhbmRzGAIgAygLMh4udGVhaG91c2UubWFoam9uZy52MS5TaG93bkhhbmQSLQoFbWVsZHMYAyADKAsyHi50ZWFob3VzZS5tYWhqb25nLnYxLlNlYXRNZWxkcyIUCgRMZWZ0EgwKBHNlYXQYASABKA0iGgoJU2hvd25IYW5kEg0KBXRpbGVzGAEgAygNIsIBCgRNZWxkEiwKBHR5cGUYASABKA4yHi50ZWFob3VzZS5tYWhqb25nLnYxLk1lbGQuVHlwZRIRCgRraW5kGAIgASgNSACIAQESEQoEZnJvbRgDIAEoDUgBiAEBIk4KBFR5cGUSFAoQVFlQRV9VTlNQRUNJRklFRBAAEggKBFBFTkcQARIMCghaSElfR0FORxACEgsKB0JVX0dBTkcQAxILCgdBTl9HQU5HEARCBwoFX2tpbmRCBwoFX2Zyb21KBAgEEAUinQIKA1dpbhIMCgRzZWF0GAEgASgNEgwKBGZyb20YAiABKA0SEQoEdGlsZRgDIAEoDUgAiAEBEikKA2hvdxgEIAEoDjIcLnRlYWhvdXNlLm1haGpvbmcudjEuV2luLkhvdxIqCgRmYW5zGAUgAygLMhwudGVhaG91c2UubWFoam9uZy52MS5GYW5JdGVtEgsKA3JhdxgGIAEoBRILCgNmYW4YByABKAUSDgoGcG9pbnRzGAggASgDEgwKBGhhbmQYCSADKA0SDQoFdGl0bGUYCiABKAkiQAoDSG93EhMKD0hPV19VTlNQRUNJRklFRBAAEggKBFpJTU8QARILCgdESUFOUEFPEAISDQoJUUlBTkdHQU5HEANCBwoFX3RpbGUiPAoHRmFuSXRlbRIkCgJpZBgBIAEoDjIYLnRlYWhvdXNlLm1haGpvbmcudjEuRmFuEgsKA2ZhbhgCIAEoBSLvAQoESXRlbRIqCgN3aHkYASABKA4yHS50ZWFob3VzZS5tYWhqb25nLnYxLkl0ZW0uV2h5EgwKBGZyb20YAiABKA0SCgoCdG8YAyABKA0SDgoGcG9pbnRzGAQgASgDEg0KBWV2ZW50GAUgASgNIoEBCgNXaHkSEwoPV0hZX1VOU1BFQ0lGSUVEEAASBwoDV0lOEAESDAoIWkhJX0dBTkcQAhILCgdCVV9HQU5HEAMSCwoHQU5fR0FORxAEEgwKCFRSQU5TRkVSEAUSCwoHSFVBX1pIVRAGEgwKCFRVSV9TSFVJEAcSCwoHREFfSklBTxAIIqsCCgNFbmQSLwoGcmVhc29uGAEgASgOMh8udGVhaG91c2UubWFoam9uZy52MS5FbmQuUmVhc29uEi8KBnN0YXR1cxgCIAMoDjIfLnRlYWhvdXNlLm1haGpvbmcudjEuRW5kLlN0YXR1cxIOCgZzY29yZXMYAyADKAMSEwoLbmV4dF9kZWFsZXIYBCABKA0iTQoGUmVhc29uEhYKElJFQVNPTl9VTlNQRUNJRklFRBAAEg0KCVRIUkVFX1dPThABEg4KCldBTExfRU1QVFkQAhIMCghPTkVfTEVGVBADIk4KBlN0YXR1cxIPCgtOT1RfQ0hFQ0tFRBAAEgcKA1dPThABEgcKA1BJRxACEgkKBVJFQURZEAMSDQoJTk9UX1JFQURZEAQSBwoDT1VUEAUi1wIKBlByb21wdBIuCgRraW5kGAEgASgOMiAudGVhaG91c2UubWFoam9uZy52MS5Qcm9tcHQuS2luZBIKCgJodRgCIAEoCBIPCgdhbl9nYW5nGAMgAygNEg8KB2J1X2dhbmcYBCADKA0SDwoHZGlzY2FyZBgFIAMoDRIMCgRnYW5nGAYgASgIEgwKBHBlbmcYByABKAgSEQoEdGlsZRgIIAEoDUgAiAEBEhEKBGZyb20YCSABKA1IAYgBARIuCghwcmV2aWV3cxgMIAMoCzIcLnRlYWhvdXNlLm1haGpvbmcudjEuUHJldmlldyJOCgRLaW5kEhQKEEtJTkRfVU5TUEVDSUZJRUQQABIICgRTV0FQEAESCAoEVk9JRBACEggKBFRVUk4QAxIJCgVDTEFJTRAEEgcKA1JPQhAFQgcKBV90aWxlQgcKBV9mcm9tSgQIChALSgQICxAMIqsCCgdQcmV2aWV3EjMKBmFuc3dlchgBIAEoDjIjLnRlYWhvdXNlLm1haGpvbmcudjEuUHJldmlldy5BbnN3ZXISEQoEa2luZBgCIAEoDUgAiAEBEioKBGZhbnMYAyADKAsyHC50ZWFob3VzZS5tYWhqb25nLnYxLkZhbkl0ZW0SCwoDZmFuGAQgASgFEg0KBXRpdGxlGAUgASgJEioKBnBheWVycxgGIAMoCzIaLnRlYWhvdXNlLm1haGpvbmcudjEuUGF5ZXISDQoFbGF0ZXIYByABKAgiTAoGQW5zd2VyEhYKEkFOU1dFUl9VTlNQRUNJRklFRBAAEgYKAkhVEAESCAoER0FORxACEgsKB0FOX0dBTkcQAxILCgdCVV9HQU5HEARCBwoFX2tpbmQiJQoFUGF5ZXISDAoEc2VhdBgBIAEoDRIOCgZwb2ludHMYAiABKAMi2QMKBFZpZXcSEQoEc2VhdBgBIAEoDUgAiAEBEg4KBmRlYWxlchgCIAEoDRIuCgVwaGFzZRgDIAEoDjIfLnRlYWhvdXNlLm1haGpvbmcudjEuVmlldy5QaGFzZRIRCgR0dXJuGAQgASgNSAGIAQESEQoEb3BlbhgFIAEoDUgCiAEBEgwKBHdhbGwYBiABKA0SFgoOc3dhcF9kaXJlY3Rpb24YByABKA0SDAoEaGFuZBgIIAMoDRISCgVkcmF3bhgJIAEoDUgDiAEBEg0KBWdpdmVuGAogAygNEhAKCHJlY2VpdmVkGAsgAygNEhEKBHZvaWQYDCABKA1IBIgBARIsCgVzZWF0cxgNIAMoCzIdLnRlYWhvdXNlLm1haGpvbmcudjEuU2VhdFZpZXcSJQoDZW5kGA4gASgLMhgudGVhaG91c2UubWFoam9uZy52MS5FbmQiWQoFUGhhc2USFQoRUEhBU0VfVU5TUEVDSUZJRUQQABIICgRTV0FQEAESCAoEVk9JRBACEggKBFRVUk4QAxIJCgVDTEFJTRAEEgcKA1JPQhAFEgcKA0VORBAGQgcKBV9zZWF0QgcKBV90dXJuQgcKBV9vcGVuQggKBl9kcmF3bkIHCgVfdm9pZCLoAQoIU2VhdFZpZXcSEQoJY29uY2VhbGVkGAEgASgNEigKBW1lbGRzGAIgAygLMhkudGVhaG91c2UubWFoam9uZy52MS5NZWxkEg0KBXJpdmVyGAMgAygNEhIKCmNsYWltZWRfYnkYBCADKA0SEQoEdm9pZBgFIAEoDUgAiAEBEgsKA291dBgGIAEoCBIOCgZsb2NrZWQYByABKAgSJgoEd2lucxgIIAMoCzIYLnRlYWhvdXNlLm1haGpvbmcudjEuV2luEg0KBXNjb3JlGAkgASgDEgwKBGhhbmQYCiADKA1CBwoFX3ZvaWQi4AEKB1N1bW1hcnkSJQoDZW5kGAEgASgLMhgudGVhaG91c2UubWFoam9uZy52MS5FbmQSKAoFaXRlbXMYAiADKAsyGS50ZWFob3VzZS5tYWhqb25nLnYxLkl0ZW0SJgoEd2lucxgDIAMoCzIYLnRlYWhvdXNlLm1haGpvbmcudjEuV2luEi0KBWhhbmRzGAQgAygLMh4udGVhaG91c2UubWFoam9uZy52MS5TaG93bkhhbmQSLQoFbWVsZHMYBSADKAsyHi50ZWFob3VzZS5tYWhqb25nLnYxLlNlYXRNZWxkcyI1CglTZWF0TWVsZHMSKAoFbWVsZHMYASADKAsyGS50ZWFob3VzZS5tYWhqb25nLnYxLk1lbGQqQgoEQ2FsbBIUChBDQUxMX1VOU1BFQ0lGSUVEEAASBgoCSFUQARIICgRHQU5HEAISCAoEUEVORxADEggKBFBBU1MQBCqyAgoDRmFuEhMKD0ZBTl9VTlNQRUNJRklFRBAAEgsKB1BJTkdfSFUQARIOCgpEVUlfRFVJX0hVEAISCgoGUUlfRFVJEAMSDwoLREFJX1lBT19KSVUQBBINCglKSUFOR19EVUkQBRIQCgxKSU5fR09VX0RJQU8QBhIOCgpRSU5HX1lJX1NFEAcSBwoDR0VOEAgSDAoITUVOX1FJTkcQCRIPCgtaSE9OR19aSEFORxAKEgwKCFpJTU9fRkFOEAsSEgoOR0FOR19TSEFOR19IVUEQDBISCg5HQU5HX1NIQU5HX1BBTxANEhEKDVFJQU5HX0dBTkdfSFUQDhISCg5IQUlfRElfTEFPX1lVRRAPEg4KCkhBSV9ESV9QQU8QEBILCgdUSUFOX0hVEBESCQoFRElfSFUQEkI0WjJ0ZWFob3VzZS9wa2cvbWFoam9uZy90YWJsZWdhbWUvbWFoam9uZ3BiO21haGpvbmdwYmIGcHJvdG8z"), ff = /*@__PURE__*/ C(df, 0), pf = /*@__PURE__*/ C(df, 2), G = /* @__PURE__ */ function(e) {
		return e[e.TYPE_UNSPECIFIED = 0] = "TYPE_UNSPECIFIED", e[e.PENG = 1] = "PENG", e[e.ZHI_GANG = 2] = "ZHI_GANG", e[e.BU_GANG = 3] = "BU_GANG", e[e.AN_GANG = 4] = "AN_GANG", e;
	}({}), mf = /* @__PURE__ */ function(e) {
		return e[e.HOW_UNSPECIFIED = 0] = "HOW_UNSPECIFIED", e[e.ZIMO = 1] = "ZIMO", e[e.DIANPAO = 2] = "DIANPAO", e[e.QIANGGANG = 3] = "QIANGGANG", e;
	}({}), hf = /*@__PURE__*/ C(df, 20), gf = /*@__PURE__*/ C(df, 23), K = /* @__PURE__ */ function(e) {
		return e[e.PHASE_UNSPECIFIED = 0] = "PHASE_UNSPECIFIED", e[e.SWAP = 1] = "SWAP", e[e.VOID = 2] = "VOID", e[e.TURN = 3] = "TURN", e[e.CLAIM = 4] = "CLAIM", e[e.ROB = 5] = "ROB", e[e.END = 6] = "END", e;
	}({}), _f = /*@__PURE__*/ C(df, 24), vf = /*@__PURE__*/ C(df, 25);
})), bf = t((() => {
	yf();
}));
function xf(e, t, n, r) {
	if (t.body.case === "deal") return Cf(t.body.value, n, r);
	if (e?.seats.length !== 4) throw new q("an event before the deal");
	let i = wf(e, t, n, r);
	if (t.items.length === 0) return i;
	let a = i.seats.map((e) => e.score);
	for (let e of t.items) a[Sf(e.from)] -= e.points, a[Sf(e.to)] += e.points;
	return {
		...i,
		seats: i.seats.map((e, t) => e.score === a[t] ? e : {
			...e,
			score: a[t]
		})
	};
}
function Sf(e) {
	if (e >= 4) throw new q(`no seat ${e}`);
	return e;
}
function Cf(e, t, n) {
	return x(gf, {
		seat: t < 0 ? void 0 : t,
		dealer: Sf(e.dealer),
		phase: n.swap === !1 ? K.VOID : K.SWAP,
		wall: 55,
		hand: e.hand,
		seats: Array.from({ length: 4 }, (t, n) => x(_f, { concealed: n === e.dealer ? 14 : 13 }))
	});
}
function wf(e, t, n, r) {
	let i = t.body;
	switch (i.case) {
		case "answered": {
			let t = i.value.move?.answer;
			return t?.case === "swap" ? {
				...e,
				given: If(t.value.tiles)
			} : t?.case === "void" ? {
				...e,
				void: t.value
			} : e;
		}
		case "swapped": return {
			...e,
			phase: K.VOID,
			swapDirection: i.value.direction,
			given: i.value.given,
			received: i.value.received,
			hand: i.value.hand
		};
		case "voids": {
			let t = i.value.suits;
			if (t.length !== 4) throw new q(`${t.length} void suits`);
			return Ef({
				...e,
				seats: e.seats.map((e, n) => ({
					...e,
					void: t[n]
				}))
			}, e.dealer);
		}
		case "draw": return Of(e, i.value, n);
		case "discard": return kf(e, i.value, n);
		case "buGangDeclared": return Df(e, K.ROB, Sf(i.value.seat), i.value.tile);
		case "peng":
		case "gang": return Ef(Mf(e, i.value.seat, i.value.meld, n), i.value.seat);
		case "win": return Pf(e, i.value, n, r.mode === "xueliu");
		case "left": return Tf(e, i.value.seat, () => ({ out: !0 }));
		case "handOver": return Ff(e, i.value);
	}
	throw new q("an event of no kind");
}
function Tf(e, t, n) {
	return Sf(t), {
		...e,
		seats: e.seats.map((e, r) => r === t ? {
			...e,
			...n(e)
		} : e)
	};
}
function Ef(e, t) {
	return {
		...e,
		phase: K.TURN,
		turn: t,
		open: void 0,
		drawn: void 0
	};
}
function Df(e, t, n, r) {
	return {
		...e,
		phase: t,
		turn: n,
		open: r,
		drawn: void 0
	};
}
function Of(e, t, n) {
	if (e = Ef(Tf(e, t.seat, (e) => ({ concealed: e.concealed + 1 })), t.seat), e.wall = t.wall, t.seat !== n) return e;
	if (t.tile === void 0) throw new q("an own draw without a tile");
	return {
		...e,
		drawn: t.tile,
		hand: If([...e.hand, t.tile])
	};
}
function kf(e, t, n) {
	let r = t.tile;
	if (r === void 0) throw new q("a discard without a tile");
	return e = Tf(Af(e, t.seat, r, 1, n), t.seat, (e) => ({
		river: [...e.river, r],
		claimedBy: [...e.claimedBy, 0]
	})), Df(e, K.CLAIM, t.seat, r);
}
function Af(e, t, n, r, i) {
	if (e = Tf(e, t, (e) => {
		if (e.concealed < r) throw new q(`seat ${t} has no ${r} tiles`);
		return { concealed: e.concealed - r };
	}), t !== i) return e;
	let a = jf(e.hand, n, r);
	if (a.length !== e.hand.length - r) throw new q(`the hand has no ${r} of kind ${n}`);
	return {
		...e,
		hand: a
	};
}
function jf(e, t, n) {
	return e.filter((e) => e !== t || n-- <= 0);
}
function Mf(e, t, n, r) {
	let i = {
		[G.TYPE_UNSPECIFIED]: 0,
		[G.PENG]: 2,
		[G.ZHI_GANG]: 3,
		[G.BU_GANG]: 1,
		[G.AN_GANG]: 4
	}, a = n && i[n.type];
	if (!n || !a || n.kind === void 0 && n.type !== G.AN_GANG) throw new q("a meld of nothing");
	let o = n.kind ?? 0;
	return e = Af(e, t, o, a, r), (n.type === G.ZHI_GANG || n.type === G.AN_GANG) && (e = Tf(e, t, (e) => ({ hand: jf(e.hand, o, 3) }))), (n.type === G.PENG || n.type === G.ZHI_GANG) && (e = Nf(e, n.from ?? 0, t)), Tf(e, t, (e) => {
		if (n.type !== G.BU_GANG) return { melds: [...e.melds, n] };
		let t = e.melds.findIndex((e) => e.type === G.PENG && e.kind === o);
		if (t < 0) throw new q("a bu-gang without its peng");
		return { melds: e.melds.with(t, n) };
	});
}
function Nf(e, t, n) {
	return Tf(e, t, (e) => {
		let r = e.claimedBy.length - 1;
		if (r < 0) throw new q(`seat ${t} has discarded nothing`);
		return e.claimedBy[r] === 0 ? { claimedBy: e.claimedBy.with(r, n + 1) } : {};
	});
}
function Pf(e, t, n, r) {
	if (t.tile === void 0) throw new q("a win without a tile");
	if (e.turn === void 0) throw new q("a win before the first turn");
	return t.how === mf.DIANPAO && (e = Nf(e, t.from, t.seat)), t.how === mf.QIANGGANG && e.phase === K.ROB && (e = Af(e, t.from, t.tile, 1, n)), t.how === mf.ZIMO && r && (e = Af(e, t.seat, t.tile, 1, n)), Tf(Ef(e, e.turn), t.seat, (e) => ({
		out: !r || e.out,
		locked: r,
		hand: t.hand,
		wins: [...e.wins, {
			...t,
			hand: []
		}]
	}));
}
function Ff(e, t) {
	if (t.hands.length !== 4 || t.melds.length !== 4) throw new q("an end without all hands");
	return {
		...e,
		phase: K.END,
		turn: void 0,
		open: void 0,
		drawn: void 0,
		end: t.end,
		seats: e.seats.map((e, n) => ({
			...e,
			hand: t.hands[n].tiles,
			melds: t.melds[n].melds
		}))
	};
}
function If(e) {
	return e.toSorted((e, t) => e - t);
}
var q, Lf = t((() => {
	z(), bf(), q = class extends Error {};
}));
function Rf(e) {
	return Promise.all(e.revealed.map((t) => zf(e, t, e.deals.find((e) => e.hand === t.hand))));
}
async function zf(e, t, n) {
	let r = {
		hand: t.hand,
		committed: !1,
		mixed: !1,
		tiles: !1,
		whole: !1
	};
	if (n?.commitment) {
		if (!Kf(await Hf(t.seed, e.match ?? e.id, t.hand), n.commitment)) return {
			...r,
			wrong: "commitment"
		};
		r.committed = !0;
	}
	let i = e.chairs ? n?.seat ?? -1 : e.seat;
	if (i < 0) return {
		...r,
		mixed: t.nonces.some((e) => !!n?.nonce && Kf(e, n.nonce))
	};
	if (n?.nonce) {
		if (!Kf(t.nonces[i] ?? /* @__PURE__ */ new Uint8Array(), n.nonce)) return {
			...r,
			wrong: "nonce"
		};
		r.mixed = !0;
	}
	if (n?.tiles && e.game === "mahjong") {
		let { wall: a, direction: o } = Wf(await Uf(t.seed, t.nonces));
		return Gf(a, t.dealer, i).join() === n.tiles.join() ? !e.rules.swap_dir && n.direction !== 0 && n.direction !== o ? {
			...r,
			wrong: "direction"
		} : {
			...r,
			tiles: !0,
			...Bf(a, t.dealer, i, e.rules.mode === "xueliu", n.events ?? [])
		} : {
			...r,
			wrong: "tiles"
		};
	}
	return r;
}
function Bf(e, t, n, r, i) {
	let a = Array.from({ length: 4 }, (n, r) => Gf(e, t, r)), o = a.map((e) => [...e]), s = a.map(() => []), c = o.flat().length, l, u;
	for (let { body: t } of i) if (t.case === "draw") {
		let n = Math.floor(e[c++] / 4);
		if ((t.value.tile ?? n) !== n) return {
			whole: !1,
			wrong: "draws"
		};
		o[t.value.seat].push(n);
	} else t.case === "discard" || t.case === "buGangDeclared" || t.case === "win" && r && t.value.how === mf.ZIMO ? s[t.value.seat].push(t.value.tile) : t.case === "swapped" ? l = t.value : t.case === "handOver" && (u = t.value);
	if (!u) return { whole: !1 };
	for (let [e, t] of s.entries()) {
		t.push(...u.hands[e].tiles);
		for (let { type: n, kind: r } of u.melds[e].melds) t.push(...Array(n === G.AN_GANG ? 4 : n === G.ZHI_GANG ? 3 : 2).fill(r));
	}
	let d = (e, t) => {
		let n = t && Vf([...o[e], ...t], s[e]);
		return n && n.length === t.length && Vf(a[e], n) ? n : void 0;
	}, f = (e, t) => {
		let [n, r] = [e, t];
		do
			r = d(n, r), n = (n + (l?.direction ?? 1)) % 4;
		while (n !== e);
		return r?.join() === If(t).join();
	};
	return (l?.direction !== 2 || Yf(a[(n + 3) % 4]).some((e) => f((n + 1) % 4, e))) && f(n, l?.received ?? []) ? { whole: !0 } : {
		whole: !1,
		wrong: "hands"
	};
}
function Vf(e, t) {
	let n = t.reduce((e, t) => jf(e, t, 1), If(e));
	return n.length === e.length - t.length ? n : void 0;
}
async function Hf(e, t, n) {
	let r = new Uint8Array(e.length + 12);
	r.set(e);
	let i = new DataView(r.buffer, e.length);
	return i.setBigUint64(0, t), i.setUint32(8, n), new Uint8Array(await crypto.subtle.digest("SHA-256", r));
}
async function Uf(e, t) {
	let n = await crypto.subtle.importKey("raw", new Uint8Array(e), {
		name: "HMAC",
		hash: "SHA-256"
	}, !1, ["sign"]), r = Uint8Array.from(t.flatMap((e) => [e.length, ...e]));
	return new Uint8Array(await crypto.subtle.sign("HMAC", n, r));
}
function Wf(e) {
	let t = qf(e), n = (e) => {
		let n = 2n ** 64n % BigInt(e);
		for (;;) {
			let r = t.next().value;
			if (r >= n) return Number(r % BigInt(e));
		}
	}, r = Array.from({ length: 108 }, (e, t) => t);
	for (let e = 107; e > 0; e--) {
		let t = n(e + 1);
		[r[e], r[t]] = [r[t], r[e]];
	}
	return {
		wall: r,
		direction: 1 + n(3)
	};
}
function Gf(e, t, n) {
	let r = (n - t + 4) % 4, i = [
		0,
		1,
		2
	].flatMap((e) => [
		0,
		1,
		2,
		3
	].map((t) => e * 16 + r * 4 + t));
	return i.push(48 + r), r === 0 && i.push(52), If(i.map((t) => Math.floor(e[t] / 4)));
}
function Kf(e, t) {
	return e.length === t.length && e.every((e, n) => e === t[n]);
}
function* qf(e) {
	let t = new DataView(e.buffer, e.byteOffset), n = Uint32Array.from({ length: 8 }, (e, n) => t.getUint32(4 * n, !0));
	for (;;) {
		let e = /* @__PURE__ */ new Uint32Array(256);
		for (let t = 0; t < 16; t++) {
			let r = Jf(n, t), i = Math.floor(t / Xf) * Zf;
			for (let n = 0; n < 16; n++) e[i + n * Xf + t % Xf] = r[n];
		}
		for (let t = 0; t < e.length - Qf; t += 2) yield BigInt(e[t]) | BigInt(e[t + 1]) << 32n;
		n = e.slice(-8);
	}
}
function Jf(e, t) {
	let n = /* @__PURE__ */ new Uint32Array(16);
	n.set([
		1634760805,
		857760878,
		2036477234,
		1797285236
	]), n.set(e, 4), n[12] = t;
	let r = (e, t, r, i) => {
		n[e] = n[e] + n[t];
		let a = n[r] ^ n[e];
		n[r] = a << i | a >>> 32 - i;
	}, i = (e, t, n, i) => {
		r(e, t, i, 16), r(n, i, t, 12), r(e, t, i, 8), r(n, i, t, 7);
	};
	for (let e = 0; e < 4; e++) {
		for (let e = 0; e < 4; e++) i(e, 4 + e, 8 + e, 12 + e);
		for (let e = 0; e < 4; e++) i(e, 4 + (e + 1) % 4, 8 + (e + 2) % 4, 12 + (e + 3) % 4);
	}
	for (let t = 0; t < 8; t++) n[4 + t] = n[4 + t] + e[t];
	return n;
}
var Yf, Xf, Zf, Qf, $f = t((() => {
	bf(), Lf(), Yf = (e) => e.flatMap((t, n) => e.slice(0, n).flatMap((n, r) => e.slice(0, r).map((e) => [
		t,
		n,
		e
	]))), Xf = 4, Zf = 64, Qf = 8;
}));
function ep(e, t, n) {
	let r = t.body;
	if (r.case === "begun") return x(cf, {
		size: r.value.size,
		black: r.value.black,
		turn: r.value.black,
		exact: n
	});
	if (!e) throw new q("an event before the game");
	if (r.case === "placed" && r.value.point && r.value.seat < 2) return {
		...e,
		stones: [...e.stones, r.value.point],
		turn: 1 - r.value.seat
	};
	if (r.case === "over") return {
		...e,
		over: r.value,
		turn: void 0
	};
	throw new q("an event of no kind");
}
var tp = t((() => {
	z(), uf(), Lf();
}));
function np(e, t) {
	let n = (e) => !e || e.resigned ? -Infinity : e.total + e.score;
	return e.places?.[t] ?? 1 + e.seats.filter((r) => n(r) > n(e.seats[t])).length;
}
function rp({ resigned: e, forfeited: t, moves: n, autoMoves: r, rating: i }) {
	return {
		moves: n,
		autoMoves: r,
		...e && { resigned: e },
		...t && { forfeited: t },
		...i && {
			ratingBefore: Number(i.before),
			ratingAfter: Number(i.after)
		}
	};
}
var ip, ap = t((() => {
	I(), ip = {
		[ls.PLAYED]: "played",
		[ls.TIMEOUT]: "timeout",
		[ls.RESIGNATION]: "resignation",
		[ls.VOIDED]: "voided"
	};
}));
function op(e, t) {
	return {
		id: e,
		seat: t,
		game: "",
		rules: {},
		stake: 1,
		hands: 0,
		reserveMs: 0,
		seats: [],
		hand: 0,
		dealer: 0,
		between: !0,
		log: [],
		results: [],
		deals: [],
		revealed: [],
		waiting: !1,
		moving: !1,
		ended: !1,
		voided: !1,
		released: !1
	};
}
function sp(e, t, n) {
	return t.kind === Ji.SNAPSHOT ? Ip(e, T(rs, t.payload), n) : t.kind === Ji.EVENT ? cp(e, T(To, t.payload), t.number, n) : e;
}
function cp(e, t, n, r) {
	return e = bp(e, t, n, r), t.turn ? {
		...e,
		turn: Tp(t.turn, r.at)
	} : e;
}
function lp(e, t) {
	let n = t.rules.length > 0 ? Bp(t.rules) : {};
	return {
		...e,
		game: t.game,
		rules: n,
		hands: t.hands,
		stake: t.stake,
		reserveMs: t.reserveMs,
		untimed: t.reserveMs === 0 && t.limits.length > 0 && t.limits.every((e) => e.limitMs === 0),
		...t.match !== 0n && { match: t.match },
		...t.json && { json: !0 },
		...t.scoring && { scoring: t.scoring },
		...t.title && { title: t.title },
		...t.incrementMs > 0 && { incrementMs: t.incrementMs },
		...t.waits && { waits: !0 },
		...t.drawOffers && { drawOffers: !0 },
		...t.aborts && { aborts: !0 },
		...t.openEnded && { openEnded: !0 },
		...t.chairs > 0 && {
			chairs: t.chairs,
			minSeats: t.minSeats
		},
		...t.unwatched && { unwatched: !0 },
		seats: t.seats.map(up)
	};
}
function up(e, t) {
	return {
		seat: t,
		player: e.player,
		name: e.name,
		strength: e.strength,
		rating: Number(e.rating),
		here: e.player === 0n,
		ready: !1,
		autoPlay: !1,
		autoPlayWhy: qo.REASON_UNSPECIFIED,
		total: 0,
		score: 0,
		...e.team > 0 && { team: e.team },
		...e.chair > 0 && { chair: e.chair }
	};
}
function dp(e, t) {
	let n = (n, r) => {
		let i = e.seats[r];
		return {
			...!t.reseated && i?.player === n.player ? i : up(n, r),
			total: Number(t.totals[r] ?? 0n)
		};
	};
	return {
		...e,
		seat: t.seat ?? -1,
		seats: t.seats.map(n),
		tooFew: t.tooFew || void 0,
		moveOffered: t.moveOffered || void 0,
		bystanders: t.bystanders.flatMap(({ info: e, total: t, sitsOut: n }) => e ? [{
			player: e.player,
			name: e.name,
			chair: e.chair,
			total: Number(t),
			sitsOut: n
		}] : [])
	};
}
function fp(e, t, n) {
	let r = e;
	return e = dp(e, t), t.reseated && (e = J(e, n, { kind: "reseated" }), e = {
		...e,
		log: e.log.slice(-1),
		view: void 0,
		mahjong: void 0,
		gomoku: void 0,
		lastDiscard: void 0,
		question: void 0,
		turn: void 0,
		drawOffer: void 0
	}), r.bystanders ? pp(r, e, n) : e;
}
function pp(e, t, n) {
	let r = ({ seats: e, bystanders: t = [] }) => [...e.filter((e) => e.player !== 0n && !e.left), ...t], [i, a] = [r(e), r(t)];
	for (let [e, r, o] of [[
		"departed",
		i,
		a
	], [
		"arrived",
		a,
		i
	]]) for (let { player: i, name: a } of r) o.some((e) => e.player === i) || (t = J(t, n, {
		kind: e,
		player: i,
		name: a
	}));
	return t;
}
function mp(e, { seat: t, finished: n, left: r, sitsOut: i, moved: a }) {
	return Sp(e, t, {
		finished: n || void 0,
		left: r || void 0,
		sitsOut: i || void 0,
		moved: a || void 0
	});
}
function hp(e, t, n) {
	let r = e;
	return e = mp(e, t), t.left && t.seat === e.seat && (e = {
		...e,
		question: void 0
	}), t.finished && !r.seats[t.seat].finished && (e = J(e, n, {
		kind: "finished",
		seat: t.seat
	})), e.chairs ? pp(r, e, n) : e;
}
function gp(e, t, n) {
	let r = e.drawOffer ? void 0 : t.seats[0];
	return e = {
		...e,
		drawOffer: Hp(t)
	}, t.declinedBy === void 0 ? r === void 0 ? e : J(e, n, {
		kind: "draw-offered",
		seat: r
	}) : J(e, n, {
		kind: "draw-declined",
		seat: t.declinedBy
	});
}
function _p(e, { hand: t, scores: n, totals: r, game: i, drawn: a }) {
	return {
		hand: t,
		scores: n.map(Number),
		totals: r.map(Number),
		settled: !1,
		mahjong: e.game === "mahjong" ? T(vf, i) : void 0,
		...a && { drawn: a },
		...e.chairs && { seats: e.seats }
	};
}
function vp(e, { ended: t, view: n }) {
	if (!t) return;
	let r = _p(e, t);
	return n.length > 0 && e.json && (r.view = Bp(n)), n.length > 0 && e.game === "gomoku" && (r.gomoku = T(cf, n)), r;
}
function yp(e, t, n) {
	let r = e.results.at(-1), i = e.match && r?.hand === t - 1 ? {
		...r,
		view: e.view,
		gomoku: e.gomoku
	} : void 0;
	return e.chairs && (e = Cp(e, t, () => ({ seat: e.seat }))), {
		...e,
		hand: t,
		dealer: n,
		between: !1,
		delayed: void 0,
		question: void 0,
		lastDiscard: void 0,
		drawn: void 0,
		previous: i,
		gapAfter: void 0,
		mahjong: void 0,
		gomoku: void 0,
		seats: e.seats.map((e) => ({
			...e,
			ready: !1,
			score: 0
		})),
		log: e.log.filter((e) => e.hand >= t - 1)
	};
}
function bp(e, t, n, r) {
	let i = t.body;
	switch (i.case) {
		case "opened": return lp(e, i.value);
		case "handStarted": return yp(e, i.value.hand, i.value.dealer);
		case "seating": return fp(e, i.value, r);
		case "seatStatus": return hp(e, i.value, r);
		case "drawOffer": return gp(e, i.value, r);
		case "game": return kp(e, i.value, r);
		case "prompt": return {
			...e,
			question: Ep(e, n, i.value, r.at)
		};
		case "closed": return e.question?.number === i.value.prompt ? Up(e) : e;
		case "resigned": {
			let { seat: t } = i.value;
			return e = Sp(t === e.seat ? {
				...e,
				question: void 0
			} : e, t, { resigned: !0 }), J(e, r, {
				kind: "resigned",
				seat: t
			});
		}
		case "autoPlay": {
			let { seat: t, on: n, reason: a } = i.value;
			return e = Sp(e, t, {
				autoPlay: n,
				autoPlayWhy: a
			}), J(e, r, {
				kind: "auto-play",
				seat: t,
				on: n,
				why: a
			});
		}
		case "handEnded": {
			let t = _p(e, i.value);
			return {
				...e,
				between: !0,
				question: void 0,
				turn: void 0,
				results: [...e.results, t].slice(-16),
				drawOffer: void 0,
				drawn: t.drawn,
				previous: void 0,
				seats: e.seats.map((e, n) => ({
					...e,
					total: t.totals[n] ?? e.total,
					score: 0
				}))
			};
		}
		case "handSettled": {
			let t = i.value.hand;
			return e = {
				...e,
				results: e.results.map((e) => e.hand === t ? {
					...e,
					settled: !0
				} : e)
			}, J(e, r, {
				kind: "settled",
				hand: t
			});
		}
		case "roundEnded": return Op(e, i.value, r);
		case "paused": return {
			...e,
			paused: !i.value.over || void 0
		};
		case "released": return {
			...e,
			released: !0,
			...Vp(i.value)
		};
		case "committed": {
			let { hand: t, commitment: n, waitMs: a } = i.value;
			return e = {
				...e,
				committed: {
					hand: t,
					commitment: n,
					dealBy: r.at + a
				}
			}, e = Cp(e, t, (e) => e.commitment ? {} : { commitment: n }), J(e, r, { kind: "committed" });
		}
		case "delayed": return J({
			...e,
			delayed: i.value.code
		}, r, {
			kind: "delayed",
			code: i.value.code
		});
		case "endDelayed": return {
			...e,
			...zp
		};
		case "seatChanged": {
			let { seat: t, here: n } = i.value;
			return e = Sp(n ? e : xp(e, t), t, { here: n }), J(e, r, {
				kind: "here",
				seat: t,
				here: n
			});
		}
		case "ready": return J(Sp(e, i.value.seat, { ready: !0 }), r, {
			kind: "ready",
			seat: i.value.seat,
			hand: i.value.hand
		});
		case "prolonged": {
			let { prompt: t, limitMs: n, reserveMs: a } = i.value, o = wp(r.at, n, a);
			return t === 0n ? e.turn ? {
				...e,
				turn: {
					...e.turn,
					since: r.at,
					...o
				}
			} : e : e.question?.number === t ? {
				...e,
				question: {
					...e.question,
					askedAt: r.at,
					...o
				}
			} : e;
		}
	}
	return t.turn ? e : J(e, r, { kind: "unknown" });
}
function xp(e, t) {
	if (!e.turn?.reconnecting?.includes(t)) return e;
	let n = e.turn.reconnecting.filter((e) => e !== t);
	return {
		...e,
		turn: {
			...e.turn,
			reconnecting: n.length > 0 ? n : void 0
		}
	};
}
function Sp(e, t, n) {
	if (t >= e.seats.length) throw new q(`no seat ${t}`);
	return {
		...e,
		seats: e.seats.map((e, r) => r === t ? {
			...e,
			...n
		} : e)
	};
}
function Cp(e, t, n) {
	let r = e.deals.find((e) => e.hand === t);
	if (r) return {
		...e,
		deals: e.deals.map((e) => e === r ? {
			...e,
			...n(e)
		} : e)
	};
	let i = {
		hand: t,
		dealer: 0,
		direction: 0
	};
	return {
		...e,
		deals: [...e.deals.slice(-16), {
			...i,
			...n(i)
		}]
	};
}
function J(e, t, n, r = []) {
	let i = {
		id: (e.log.at(-1)?.id ?? 0) + 1,
		...t,
		hand: e.hand,
		what: n,
		items: r
	};
	return {
		...e,
		log: [...e.log.length < Rp ? e.log : e.log.slice(-399), i]
	};
}
function wp(e, t, n) {
	return t === 0 && n === 0 ? {
		deadline: 0,
		reserveUntil: 0
	} : {
		deadline: e + t,
		reserveUntil: e + t + n
	};
}
function Tp(e, t) {
	let n = {
		seats: e.seats,
		since: t,
		...wp(t, e.limitMs, e.reserveMs)
	};
	return e.clocks.length > 0 && (n.clocks = e.clocks.map(({ limitMs: e, reserveMs: n, running: r }) => ({
		at: t,
		limitMs: e,
		reserveMs: n,
		running: r
	}))), e.phaseMs > 0 && (n.phaseEnds = t + e.phaseMs), e.reconnecting.length > 0 && (n.reconnecting = e.reconnecting), n;
}
function Ep({ game: e, json: t }, n, r, i) {
	let a = {
		number: n,
		askedAt: i,
		...wp(i, r.limitMs, r.reserveMs)
	};
	return r.optional && (a.optional = !0), e === "mahjong" && (a.mahjong = T(hf, r.game)), e === "gomoku" && (a.gomoku = !0), t && (a.moves = Bp(r.game).moves), a;
}
function Dp(e, { ending: t, places: n, unrated: r, unratedReason: i, lostOnTime: a, seatResults: o, drawn: s, aborted: c }, l) {
	return {
		...ip[t] && { ending: ip[t] },
		...n.length > 0 && { places: n },
		...r && { unrated: r },
		...i && { unratedReason: i },
		...a.length > 0 && { lostOnTime: a },
		...o.length > 0 && { seatResults: o.map(rp) },
		...s && { drawn: s },
		...c && { aborted: c },
		...e.json && l.length > 0 && { finalView: Bp(l) }
	};
}
function Op(e, t, n) {
	let r = t.totals.map(Number);
	return e = {
		...e,
		ended: !0,
		voided: t.voided,
		...t.reason && { reason: t.reason },
		between: !0,
		revealed: t.revealed,
		question: void 0,
		turn: void 0,
		delayed: void 0,
		endDelayed: void 0,
		drawOffer: void 0,
		drawn: void 0,
		previous: void 0,
		...Dp(e, t, t.view),
		...t.voided && !e.between && { unfinished: !0 },
		seats: e.seats.map((e, t) => ({
			...e,
			total: r[t] ?? e.total,
			score: 0
		}))
	}, J(e, n, {
		kind: "ended",
		totals: r,
		voided: t.voided
	});
}
function kp(e, t, n) {
	if (e.json) return J({
		...e,
		view: Bp(t)
	}, n, { kind: "view" });
	if (e.game === "gomoku") {
		let r = T(sf, t), i = ep(e.gomoku, r, e.rules.exact === !0);
		return J({
			...Up(e),
			gomoku: i,
			turn: void 0
		}, n, {
			kind: "gomoku",
			event: r
		});
	}
	if (e.game !== "mahjong") return J({
		...e,
		question: void 0,
		turn: void 0
	}, n, { kind: "unknown" });
	let r = T(pf, t), i = xf(e.mahjong, r, e.seat, e.rules);
	if (e = Ap({
		...Up(e),
		mahjong: i
	}), r.body.case !== "answered" && (e.turn = void 0), e.lastDiscard = jp(e.lastDiscard, i, r), r.body.case === "deal") {
		let { dealer: t, hand: n } = r.body.value;
		e = Cp(e, e.hand, () => ({
			dealer: t,
			tiles: n,
			events: [],
			gap: !1
		}));
	} else e.deals.some((t) => t.hand === e.hand && t.events && !t.gap) && (e = Cp(e, e.hand, (e) => ({ events: [...e.events, r] })));
	if (r.body.case === "swapped") {
		let { direction: t } = r.body.value;
		e = Cp(e, e.hand, () => ({ direction: t }));
	}
	return J(e, n, Np(r), r.items);
}
function Ap(e) {
	let t = (t) => e.between ? 0 : Number(e.mahjong?.seats[t]?.score ?? 0n) * e.stake;
	return e.seats.every((e, n) => e.score === t(n)) ? e : {
		...e,
		seats: e.seats.map((e, n) => e.score === t(n) ? e : {
			...e,
			score: t(n)
		})
	};
}
function jp(e, t, n) {
	if (n.body.case === "discard") return Mp(t);
	if (e && t.seats[e.seat]?.claimedBy[e.index] === 0) return e.open && n.body.case !== "answered" ? {
		...e,
		open: !1
	} : e;
}
function Mp(e) {
	let t = e.turn === void 0 ? void 0 : e.seats[e.turn]?.river;
	if (e.phase === K.CLAIM && t?.length) return {
		seat: e.turn,
		tile: t.at(-1),
		index: t.length - 1,
		open: !0
	};
}
function Np(e) {
	let t = e.body;
	switch (t.case) {
		case "deal": return {
			kind: "dealt",
			dealer: t.value.dealer
		};
		case "answered": return { kind: "answered" };
		case "swapped": return {
			kind: "swapped",
			direction: t.value.direction,
			given: t.value.given,
			received: t.value.received
		};
		case "voids": return {
			kind: "voids",
			suits: t.value.suits
		};
		case "draw": return {
			kind: "drew",
			seat: t.value.seat,
			tile: t.value.tile,
			replacement: t.value.replacement,
			wall: t.value.wall
		};
		case "discard": return {
			kind: "discarded",
			seat: t.value.seat,
			tile: t.value.tile
		};
		case "peng": return {
			kind: "peng",
			seat: t.value.seat,
			tile: t.value.meld.kind,
			from: t.value.meld.from ?? 0
		};
		case "buGangDeclared": return {
			kind: "declared",
			seat: t.value.seat,
			tile: t.value.tile ?? 0
		};
		case "gang": return {
			kind: "gang",
			seat: t.value.seat,
			meld: t.value.meld
		};
		case "win": return {
			kind: "won",
			win: t.value
		};
		case "left": return {
			kind: "left",
			seat: t.value.seat
		};
		case "handOver": return t.value.end ? {
			kind: "over",
			end: t.value.end
		} : { kind: "unknown" };
	}
	return {
		kind: "unknown",
		event: e
	};
}
function Pp(e, t, { finished: n, roundEnded: r }) {
	let i = t.filter((t) => t.hand < e.hand || t.hand === e.hand && e.between).map((e) => e.settled ? e : {
		...e,
		settled: r,
		stale: !r
	});
	if (!n?.ended) return i;
	let a = {
		..._p(e, n.ended),
		settled: n.settled
	};
	return [...i.filter((e) => e.hand !== a.hand), a].slice(-16);
}
function Fp(e, t) {
	let n = t.seats.every((t, n) => t.player === e.seats[n]?.player) ? t.log : [];
	return {
		log: n,
		gapAfter: e.hand === 0 || t.hand === e.hand && t.between ? t.gapAfter : n.at(-1)?.id ?? 0
	};
}
function Ip(e, t, n) {
	if (!t.opened) throw new q("a view of no table");
	let r = e;
	if (e = lp(op(e.id, e.seat === -1 ? -1 : t.seat), t.opened), t.seating && (e = dp(e, t.seating)), e = t.statuses.reduce(mp, e), e = {
		...e,
		hand: t.hand,
		dealer: t.dealer,
		waiting: r.waiting,
		moving: r.moving,
		...t.paused && { paused: !0 },
		...t.restoredUnixMs > 0n && { restoredAt: Number(t.restoredUnixMs) },
		drawOffer: Hp(t.drawOffer),
		previous: t.previous && vp(e, t.previous),
		...r.places && { places: r.places },
		...Dp(e, t, t.finalView),
		deals: r.deals.map((e) => e.events ? {
			...e,
			gap: !0
		} : e),
		ended: t.roundEnded,
		voided: t.voided,
		...t.reason && { reason: t.reason },
		released: t.released,
		...Vp(t.release),
		revealed: t.revealed,
		delayed: t.delayed?.code,
		...t.endDelayed && zp,
		seats: e.seats.map((e, n) => ({
			...e,
			total: Number(t.totals[n] ?? e.total),
			autoPlay: t.autoPlay[n] ?? !1,
			here: t.here[n] ?? !0,
			ready: t.ready[n] ?? !1,
			...t.resigned[n] && { resigned: !0 },
			autoPlayWhy: t.autoPlay[n] && r.seats[n]?.autoPlay ? r.seats[n].autoPlayWhy : qo.REASON_UNSPECIFIED
		}))
	}, t.committed) {
		let { hand: r, commitment: i, waitMs: a } = t.committed;
		e.committed = {
			hand: r,
			commitment: i,
			dealBy: n.at + a
		}, r > t.hand && (e = Cp(e, r, (e) => e.commitment ? {} : { commitment: i }));
	}
	e.between = t.hand === 0 || t.roundEnded || t.finished !== void 0 || (t.committed?.hand ?? 0) > t.hand, t.game.length > 0 && e.game === "mahjong" ? (e.mahjong = T(gf, t.game), e.between ||= e.mahjong.phase === K.END, e.lastDiscard = Mp(e.mahjong), e = Ap(e)) : t.game.length > 0 && e.game === "gomoku" ? (e.gomoku = T(cf, t.game), e.between ||= e.gomoku.over !== void 0) : t.game.length > 0 && e.json && (e.view = Bp(t.game)), e = {
		...e,
		...Fp(e, r),
		results: Pp(e, r.results, t)
	};
	let i = t.hand === 0 || t.finished !== void 0 || e.results.at(-1)?.hand === t.hand;
	return t.voided && !i && (e.unfinished = !0), t.prompt?.prompt && (e.question = Ep(e, t.prompt.number, t.prompt.prompt, n.at)), t.turn && (e.turn = Tp(t.turn, n.at)), e;
}
function Lp(e, t) {
	return {
		...e,
		...t
	};
}
var Rp, zp, Bp, Vp, Hp, Up, Wp = t((() => {
	z(), uf(), bf(), I(), tp(), Lf(), ap(), Rp = 400, zp = {
		delayed: r.SETTLEMENT_DELAYED,
		endDelayed: !0
	}, Bp = (e) => JSON.parse(new TextDecoder().decode(e)), Vp = (e) => e?.reason ? {
		unseated: e.reason,
		moveOffered: void 0
	} : {}, Hp = (e) => e?.seats.length ? e.seats : void 0, Up = (e) => e.question ? {
		...e,
		question: void 0,
		previous: void 0
	} : e;
})), Gp = /* @__PURE__ */ n({
	answered: () => Kp,
	dealt: () => Cp,
	mayLeave: () => rl,
	paused: () => Lp,
	placed: () => qp,
	shown: () => Ip,
	sitDown: () => op,
	take: () => sp,
	verify: () => Rf
}), Kp, qp, Jp = t((() => {
	z(), uf(), bf(), $f(), Wp(), Kp = (e) => S(ff, x(ff, { answer: e })), qp = (e) => S(of, x(of, { answer: e ? {
		case: "place",
		value: e
	} : {
		case: "resign",
		value: {}
	} }));
})), Yp, Xp, Zp = t((() => {
	D(), yf(), Yp = /*@__PURE__*/ E("Cipwa2cvbWFoam9uZy90YWJsZWdhbWUvbWFoam9uZ3BiL2hpbnQucHJvdG8SE3RlYWhvdXNlLm1haGpvbmcudjEi5wMKBEhpbnQSJwoEbW92ZRgBIAEoCzIZLnRlYWhvdXNlLm1haGpvbmcudjEuTW92ZRItCgN3aHkYAiABKA4yIC50ZWFob3VzZS5tYWhqb25nLnYxLkhpbnQuUmVhc29uEhEKBHN1aXQYAyABKA1IAIgBARIUCgdpbnN0ZWFkGAQgASgNSAGIAQESDQoFd2FpdHMYBSADKA0SDQoFdGlsZXMYBiABKA0SDAoEYXdheRgHIAEoDRIlCgNhaW0YCCADKA4yGC50ZWFob3VzZS5tYWhqb25nLnYxLkZhbhILCgNub3cYCSABKAMSDQoFbGF0ZXIYCiABKAMi2QEKBlJlYXNvbhIWChJSRUFTT05fVU5TUEVDSUZJRUQQABINCglQUk9NSVNJTkcQARIKCgZGT1JDRUQQAhIKCgZMT0NLRUQQAxIOCgpMRUFTVF9TVUlUEAQSDgoKVk9JRF9GSVJTVBAFEgkKBVNBRkVSEAYSCQoFUkVBRFkQBxIKCgZORUFSRVIQCBIKCgZISUdIRVIQCRILCgdXSU5fTk9XEAoSCwoHUExBWV9PThALEg0KCUZSRUVfR0FORxAMEg0KCVBBSURfR0FORxANEgoKBkNMT1NFRBAOQgcKBV9zdWl0QgoKCF9pbnN0ZWFkIooBCgZSZXZpZXcSJwoEaGludBgBIAEoCzIZLnRlYWhvdXNlLm1haGpvbmcudjEuSGludBIpCgZwbGF5ZWQYAiABKAsyGS50ZWFob3VzZS5tYWhqb25nLnYxLk1vdmUSLAoHb3B0aW9ucxgDIAMoCzIbLnRlYWhvdXNlLm1haGpvbmcudjEuT3B0aW9uIl8KBk9wdGlvbhInCgRtb3ZlGAEgASgLMhkudGVhaG91c2UubWFoam9uZy52MS5Nb3ZlEg0KBXZhbHVlGAIgASgDEg0KBXNoYXJlGAMgASgNEg4KBmRhbmdlchgEIAEoA0I0WjJ0ZWFob3VzZS9wa2cvbWFoam9uZy90YWJsZWdhbWUvbWFoam9uZ3BiO21haGpvbmdwYmIGcHJvdG8z", [df]), Xp = /*@__PURE__*/ C(Yp, 0);
})), Qp, $p, em, tm = t((() => {
	D(), Qp = /*@__PURE__*/ E("Chtwa2cvd2lyZS93aXJlcGIvaGludHMucHJvdG8SC3RlYWhvdXNlLnYxIh4KDEhpbnRzUmVxdWVzdBIOCgZwcm9tcHQYASABKAQiGgoKSGludHNSZXBseRIMCgRoaW50GAEgASgMQiFaH3RlYWhvdXNlL3BrZy93aXJlL3dpcmVwYjt3aXJlcGJiBnByb3RvMw"), $p = /*@__PURE__*/ C(Qp, 0), em = /*@__PURE__*/ C(Qp, 1);
})), nm = t((() => {
	Zp(), tm();
})), rm = /* @__PURE__ */ n({
	HintsReplySchema: () => em,
	HintsRequestSchema: () => $p,
	read: () => im
}), im, am = t((() => {
	z(), nm(), im = (e) => T(Xp, e);
}));
z(), I();
var om = 1e3;
function sm(e) {
	return new gm(e);
}
var cm = 1500, lm = 1e3, um = 3e3, dm = 2e3, fm = 5, pm = 3, mm = /* @__PURE__ */ new Set([
	r.OK,
	r.PROMPT_GONE,
	r.SUPERSEDED,
	r.LOGGED_OUT
]), hm = {
	offerDraw: F.OFFER_DRAW,
	acceptDraw: F.ACCEPT_DRAW,
	declineDraw: F.DECLINE_DRAW,
	abort: F.ABORT,
	sitOut: F.SIT_OUT,
	sitIn: F.SIT_IN,
	changeTable: F.MOVE_TABLE
}, gm = class {
	options;
	api;
	runs = /* @__PURE__ */ new Set();
	ears = /* @__PURE__ */ new Set();
	correspondence = new wu((e, t, n, r, i) => this.repeat(e, t, n, r, 0n, i));
	sharing;
	match;
	session;
	seat;
	games;
	loading;
	table;
	sending;
	leaving;
	entering = !1;
	wish;
	deferredJoins = 0;
	cancels = 0;
	nonces = 0;
	watching = 0;
	polling;
	moving;
	noticed = 0;
	logins = 0;
	returning = !1;
	nonsense = 0;
	undecodable = 0n;
	published = !1;
	closed = !1;
	state = Su();
	constructor(e) {
		this.options = e, this.api = new hu(e.url), e.tab && !e.socket && (this.sharing = new qd(e.tab, this.api, {
			stake: () => this.session?.stage === "online" ? this.stake(this.session) : "unknown",
			start: () => this.start(),
			show: (e) => this.showStandby(e),
			tell: (e) => this.hear(e),
			identify: () => void this.identify()
		}));
	}
	get token() {
		return this.session?.engine.token ?? this.options.token ?? "";
	}
	subscribe(e) {
		return this.runs.add(e), e(this.state), () => this.runs.delete(e);
	}
	show(e) {
		this.state = {
			...this.state,
			...e
		}, this.published || (this.published = !0, queueMicrotask(() => {
			this.published = !1;
			for (let e of [...this.runs]) xu([e], this.state);
		}));
	}
	notice(e, t, n = {}) {
		if (mm.has(e) || Zc(e)) return;
		let r = this.state.notices.filter((n) => n.code !== e || n.about !== t);
		this.show({ notices: [...r, {
			id: ++this.noticed,
			code: e,
			about: t,
			at: Date.now(),
			...n
		}].slice(-8) });
	}
	dismiss(e) {
		this.show({ notices: this.state.notices.filter((t) => t.id !== e) });
	}
	dismissRoundResult() {
		this.show({ roundResult: void 0 });
	}
	async guest(e) {
		if (this.options.socket) return this.start({ name: e }), r.OK;
		try {
			return this.show({ player: await this.api.guest(e) }), this.start(), this.sharing?.announce("login"), r.OK;
		} catch (e) {
			let t = this.loginFailed(e);
			return this.notice(t, "login"), t;
		}
	}
	loginFailed(e) {
		return this.show({ connection: {
			...this.state.connection,
			detail: Y(e)
		} }), R(e) || r.UNAVAILABLE;
	}
	async enter(e, t) {
		if (this.options.socket) return e !== "login" && e !== "oidc" ? r.UNKNOWN_METHOD : (this.start(t), r.OK);
		let n, i;
		this.entering = !0;
		try {
			({player: n, live: i} = await this.api.enter(e, {
				...t,
				device: ym()
			}));
		} catch (e) {
			return this.entering = !1, this.session?.stage === "ended" && this.start(), this.loginFailed(e);
		}
		this.entering = !1, n.id !== this.state.player?.id && this.out(r.OK), this.show({ player: n });
		let a = e === "login" || e === "oidc";
		return this.sharing && i && a && !this.session ? this.sharing.giveWay(n.id) : this.start(), this.sharing?.announce("login"), r.OK;
	}
	async mine(e, t) {
		let n = await this.api.mine(e, t);
		return e === "name" && this.show({ player: {
			...this.state.player,
			...n
		} }), n;
	}
	async resume() {
		if (this.options.socket) return this.token ? (this.start(), r.OK) : this.out(r.OK);
		for (let e = 0; !this.closed; e++) try {
			let e = this.options.known ?? this.api.resume();
			return this.options.known = void 0, await this.continueAs(await e, !0), r.OK;
		} catch (t) {
			let n = R(t);
			if (Xc(n)) return this.out(n === r.NOT_LOGGED_IN ? r.OK : n, n === r.LOGGED_OUT ? Y(t) : void 0);
			let i = Math.min(500 * 2 ** e, 5e3) * (.5 + Math.random() / 2);
			this.show({ connection: {
				...this.state.connection,
				stage: "connecting",
				tries: e + 1,
				nextTry: Date.now() + i
			} }), await new Promise((e) => setTimeout(e, i));
		}
		return r.UNAVAILABLE;
	}
	async continueAs(e, t) {
		this.sharing && this.state.player && this.state.player.id !== e.id && this.out(r.OK), this.show({ player: e }), this.sharing ? this.closed || await this.sharing.begin(e.id, t) : this.start();
	}
	async identify() {
		try {
			let e = await this.api.resume();
			!this.session && !this.closed && await this.continueAs(e, !1);
		} catch (e) {
			let t = R(e);
			Xc(t) && this.sharing?.waits && this.out(t === r.NOT_LOGGED_IN ? r.OK : t, Y(e));
		}
	}
	out(e, t) {
		return this.drop(), this.sharing?.loggedOut(), this.endMatch(r.NOT_LOGGED_IN), this.table = this.wish = void 0, this.show({
			connection: {
				stage: "out",
				since: Date.now(),
				tries: 0,
				nextTry: 0,
				code: e,
				detail: t,
				ping: 0
			},
			player: void 0,
			table: void 0,
			joining: void 0,
			ticket: void 0,
			unqueued: void 0,
			sending: void 0,
			bound: 0n,
			room: void 0,
			roundResult: void 0,
			rematchOffer: void 0,
			tableMoves: void 0,
			standby: void 0,
			leftRoom: void 0,
			missedResult: void 0,
			lastEnded: void 0
		}), e === r.OK ? r.TOKEN_INVALID : e;
	}
	drop() {
		let { session: e } = this;
		this.session = this.seat = this.sending = void 0, this.leaving?.finish(r.OUTCOME_UNKNOWN), e?.close();
	}
	async logout() {
		try {
			this.options.socket ? await this.repeat("auth.logout", Xs, {}, Zs) : await this.api.logout();
		} catch (e) {
			if (!Xc(R(e))) {
				let t = R(e) || r.UNAVAILABLE;
				return this.notice(t, "login"), t;
			}
		}
		return this.out(r.OK), this.sharing?.announce("login"), r.OK;
	}
	takeOver() {
		(this.session?.stage === "ended" || this.sharing?.waits) && this.start();
	}
	stake({ engine: { queue: e, rooms: t } }) {
		let n = this.table?.id === e.table && this.table.ended;
		return e.table !== 0n && !n || e.ticket !== 0n || e.joining || t.room ? "live" : "idle";
	}
	standBy(e, t) {
		let n = this.stake(e);
		this.drop(), this.table = void 0, this.show({
			table: void 0,
			joining: void 0,
			ticket: void 0,
			sending: void 0,
			bound: 0n,
			room: void 0,
			rematchOffer: void 0,
			tableMoves: void 0,
			leftRoom: void 0,
			missedResult: void 0
		}), t.superseded(n, !(e.lastEnd instanceof cu));
	}
	showStandby(e) {
		this.state.standby || this.show({ connection: {
			stage: "ended",
			since: Date.now(),
			tries: 0,
			nextTry: 0,
			code: r.SUPERSEDED,
			ping: 0
		} }), this.show({ standby: e });
	}
	get sessionless() {
		return this.sharing?.waits ? r.SUPERSEDED : r.NOT_LOGGED_IN;
	}
	now() {
		this.session?.now();
	}
	start(e) {
		let { token: t, state: { standby: n } } = this;
		this.drop(), this.logins = 0, this.undecodable = 0n, this.show({
			sending: void 0,
			standby: void 0
		}), this.session = new ed({
			viewDeltas: this.options.viewDeltas,
			program: this.options.program ?? "teahouse-web",
			name: e?.name,
			password: e?.password,
			idToken: e?.idToken,
			token: e ? "" : t,
			cookie: !this.options.socket,
			open: this.options.socket ?? mu(this.options.url, rf(`${this.options.url.replace(/^http/, "ws")}/ws`)),
			changed: () => {
				this.session && this.changed();
			},
			told: (e) => this.told(e),
			clockJumped: () => this.correction(),
			timesKnown: () => this.seat && this.read()
		}), this.sharing?.took(this.state.player.id), n && this.match?.settled && !this.match.table && this.match.search(), this.changed();
	}
	correction() {
		let { table: e, state: { ticket: t, maintenance: n } } = this;
		return (r) => {
			let { table: i, state: a } = this, o = i && e && sl(i, e, r);
			o && o !== i && this.update(o), t && a.ticket?.since === t.since && this.show({ ticket: {
				...a.ticket,
				since: t.since + r
			} }), n && a.maintenance === n && this.show({ maintenance: n + r });
		};
	}
	changed() {
		let e = this.session, { engine: t } = e, { queue: n } = t;
		if (e.stage === "ended" && this.entering) {
			this.show({ connection: {
				...this.state.connection,
				stage: "connecting",
				since: Date.now(),
				ping: 0
			} });
			return;
		}
		if (e.stage === "ended") {
			let n = R(t.err);
			if (Xc(n)) {
				this.out(n, Y(t.err));
				return;
			}
			if (this.match?.settle(n || r.NOT_SENT), n === r.SUPERSEDED && this.sharing) return this.standBy(e, this.sharing);
		}
		this.logins !== t.gen && (this.logins = t.gen, this.returning = !0, this.sharing?.took(t.player.id), this.show({ maintenance: void 0 }));
		let i = this.sending;
		i?.request && i.request.unsure !== i.about.unsure && (i.about = {
			...i.about,
			unsure: i.request.unsure
		});
		let a = t.rooms.room?.play, o = this.wish ?? (a?.queue ? {
			...a,
			since: Date.now()
		} : void 0), s = this.state.room, c = n.table === this.undecodable ? 0n : n.table;
		if (this.show({ connection: {
			stage: e.stage,
			since: e.since,
			tries: e.failures,
			nextTry: e.nextTry,
			code: Sm(e.stage === "ended" ? t.err : e.lastEnd),
			detail: Y(t.err),
			ping: e.responsive ? Math.max(1, Math.round(e.ping)) : 0
		} }), t.gen === 0) return;
		this.match && n.table !== 0n && n.table !== this.match.bound && this.endMatch(r.AT_TABLE), t.online && n.table === 0n && !this.seat && !this.match && this.state.table && (this.table = void 0, this.show({ table: void 0 })), this.show({
			player: t.player.id ? {
				...this.state.player,
				...t.player
			} : this.state.player,
			unseated: n.unseated,
			joining: n.joining || void 0,
			ticket: n.ticket === 0n ? void 0 : {
				id: n.ticket,
				queue: o?.queue ?? "",
				mode: o?.mode ?? "",
				stake: o?.stake ?? 0,
				hands: o?.hands ?? 0,
				since: n.progress ? Math.min(this.state.ticket?.since ?? Infinity, Date.now() - n.progress.waitedMs) : this.state.ticket?.since ?? o?.since ?? Date.now(),
				progress: n.progress
			},
			unqueued: n.lost ? { code: n.why } : void 0,
			bound: c === this.leaving?.id ? 0n : c,
			sending: i?.about,
			room: t.rooms.room,
			leftRoom: t.rooms.removal,
			missedResult: this.missedResult()
		}), t.rooms.room && this.state.rematchOffer && !s && this.show({ rematchOffer: void 0 }), s && !t.rooms.room && this.notice(t.rooms.left, "room"), t.online && this.load();
		let l = this.match?.table ?? c;
		t.online && l !== 0n && l !== this.seat?.id && l !== this.leaving?.id && this.sit(l), this.returning &&= t.online && !!this.seat?.unattached(), this.returning && this.show({ connection: {
			...this.state.connection,
			returning: !0
		} });
	}
	missedResult() {
		let { missed: e, table: t } = this.session.engine.queue;
		return e && [
			this.state.lastEnded,
			this.seat?.id,
			t
		].includes(e.table) ? void 0 : e;
	}
	hear(e) {
		xu(this.ears, e);
	}
	told({ body: e }) {
		this.hear(e), (e.case === "matchChanged" || e.case === "challengeChanged") && this.sharing?.announce("news"), e.case === "renewed" && this.api.resume().catch(() => void 0), e.case === "moderated" && e.value.action.case === "renamed" && this.renamed(e.value.action.value), e.case === "maintenance" && this.show({ maintenance: e.value.over ? void 0 : Date.now() + e.value.inMs }), e.case === "roundResult" && (this.show({ lastEnded: e.value.table }), this.show({
			roundResult: e.value,
			missedResult: this.missedResult()
		})), e.case === "rematchOffered" && this.show({ rematchOffer: e.value }), this.table && (e.case === "waiting" && e.value.table === this.table.id && this.update(this.games.paused(this.table, {
			waiting: !e.value.over,
			moving: !1
		})), e.case === "moving" && e.value.table === this.table.id && this.showMoving(this.table));
	}
	showMoving(e) {
		this.update(this.games.paused(e, { moving: !0 })), clearTimeout(this.moving), this.moving = setTimeout(() => {
			this.table?.moving && this.update(this.games.paused(this.table, { moving: !1 }));
		}, lm);
	}
	renamed({ player: e, name: t }) {
		e === this.state.player?.id && (this.session?.engine.rename(t), this.show({ player: {
			...this.state.player,
			name: t
		} }), this.options.socket || this.api.resume().catch(() => void 0));
	}
	matches() {
		return this.correspondence.list();
	}
	finishedMatches(e = 0n) {
		return this.correspondence.finished(e);
	}
	finishedMatch(e) {
		return this.correspondence.summary(e);
	}
	joinMatch(e, t) {
		return this.correspondence.join(e, t);
	}
	dismissChallenge(e) {
		return this.correspondence.dismissChallenge(e);
	}
	cancelMatch(e) {
		return this.correspondence.cancel(e);
	}
	sendChallenge(e) {
		return this.correspondence.sendChallenge(e);
	}
	challengeRematch(e) {
		return this.correspondence.challengeRematch(e);
	}
	challenge(e, t) {
		return this.correspondence.challenge(e, t);
	}
	talkInMatch(e, t) {
		return this.correspondence.talk(e, t);
	}
	dismissMatch(e) {
		return this.correspondence.dismiss(e);
	}
	openMatch(e, t) {
		if (this.sharing?.waits) return this.sharing.demand().then(() => this.session ? this.openMatch(e, t) : this.sessionless);
		if (!this.session) return Promise.resolve(r.NOT_LOGGED_IN);
		if (this.match?.id === e && this.state.match === e) return this.match.opened;
		let n = this.match;
		!n && (this.table?.ended || this.table?.released) && this.leave();
		let i = this.leaving?.done, a = new Eu(e, this.session.engine.queue.table, {
			locate: async () => (await Promise.all([
				this.correspondence.locate(e),
				this.load(),
				i && vm(um, i)
			]))[0],
			found: (e) => this.showMatch(a, e),
			failed: (e) => {
				let n = xm(e, t);
				a.settled && this.tableLost(n, this.table), this.endMatch(n), this.session && this.changed();
			}
		});
		return this.match = a, n?.settle(r.NOT_SENT), n?.table !== void 0 && (a.table = 0n, this.leaving || this.detach()), this.show({ match: e }), a.search(), a.opened;
	}
	closeMatch() {
		this.state.match !== void 0 && (this.endMatch(r.NOT_SENT), this.session && this.changed());
	}
	showMatch(e, t) {
		e.table = typeof t == "bigint" ? t : 0n, this.stopLeaving(), this.detach(), typeof t != "bigint" && (this.update(this.games.shown(this.games.sitDown(e.id, t.seat), t, {
			at: Date.now(),
			late: !0
		})), e.settle(r.OK)), this.session && this.changed();
	}
	endMatch(e) {
		let { match: t } = this;
		t && (this.match = void 0, t.settle(e), this.show({ match: void 0 }), t.table !== void 0 && !this.leaving && this.detach());
	}
	matchLost(e, t, n) {
		e.table = 0n, n?.ended || n?.released ? this.update({
			...n,
			released: !0
		}) : t === r.TABLE_GONE || t === r.NOT_SEATED ? e.search() : (e.settled && this.tableLost(t, n), this.endMatch(t || r.OUTCOME_UNKNOWN));
	}
	tableLost(e, t) {
		this.notice(e, "table"), !t?.ended && !t?.released && this.show({ lost: new L(e, "the table's events have stopped") });
	}
	detach() {
		let { seat: e, session: t } = this;
		this.seat = this.table = this.sending = void 0, this.show({
			table: void 0,
			sending: void 0
		}), e && t?.do(() => e.detach());
	}
	stopLeaving() {
		this.leaving?.finish(this.leaving.send ? r.OUTCOME_UNKNOWN : r.OK);
	}
	sit(e) {
		let t = this.table;
		!t?.chairs || t.ended || t.released || this.leaving || t.id === e || this.match || this.countMove(), this.table = void 0, this.nonces = 0, this.match || (this.wish = void 0), !this.match && this.state.rematchOffer?.table !== e && this.show({ rematchOffer: void 0 }), this.session.do((t) => {
			this.stopLeaving(), this.seat?.close(new Ql()), this.seat = t.use(e, () => this.read(), this.match?.table === e ? this.match.id : 0n);
		});
	}
	update(e) {
		this.table = e;
		let t = e.ended && !e.match ? e.id : this.state.lastEnded, n = e.seats.length > 0 || !!e.bystanders;
		this.show({
			table: n && this.leaving?.id !== e.id ? e : void 0,
			lastEnded: t
		});
	}
	load() {
		return this.loading ??= this.importGames();
	}
	async importGames() {
		for (; !this.games && !this.closed;) try {
			this.games = await Promise.resolve().then(() => (Jp(), Gp));
		} catch {
			await new Promise((e) => setTimeout(e, 1e3));
		}
		this.read();
	}
	read() {
		let { seat: e, games: t } = this;
		if (!t) this.load();
		else for (; e && e === this.seat && !this.session?.timesInDoubt;) {
			let n;
			try {
				n = e.receive();
			} catch (t) {
				if (this.session.engine.err) return;
				let { table: n, match: i } = this;
				t instanceof L && t.cause instanceof Jc && (this.undecodable = e.id), this.seat = this.table = this.sending = void 0, this.show({
					table: void 0,
					sending: void 0,
					missedResult: this.missedResult()
				}), i?.table === e.id && !this.leaving ? this.matchLost(i, R(t), n) : !(t instanceof Zl) && !this.leaving && this.tableLost(R(t), n), this.leaving?.finish(r.OK);
				return;
			}
			if (!n) return;
			let i = this.session.when(n);
			try {
				let r = this.table?.id === e.id ? this.table : t.sitDown(e.id, e.seat), a = {
					at: i,
					late: Date.now() - i > cm,
					replayed: n.number <= e.newest
				};
				if (this.table = {
					...t.take(r, n, a),
					moving: !1
				}, this.table.unseated === "moved" && !this.leaving) return this.followMove(e.id);
				n.number >= e.newest && this.update(this.table);
			} catch (t) {
				console.error("teahouse: the table does not make sense", t), ++this.nonsense < pm ? e.startOver() : e.end(new L(r.BAD_FRAME, "the table does not make sense", { cause: t }));
				continue;
			}
			this.nonsense = 0, this.match?.table === e.id && this.state.table === this.table && this.match.settle(r.OK), this.mix(), this.table?.released && this.leaving?.send?.();
		}
	}
	followMove(e) {
		this.session.do((t) => t.queue.moved(e, 0n)), this.countMove(), this.detach();
	}
	countMove() {
		this.show({ tableMoves: (this.state.tableMoves ?? 0) + 1 });
	}
	mix() {
		let e = this.table, t = e.committed?.hand ?? 0;
		if (t <= e.hand || t <= this.nonces || e.ended) return;
		this.nonces = t;
		let n = crypto.getRandomValues(/* @__PURE__ */ new Uint8Array(16));
		this.move({
			hand: t,
			nonce: n
		}).then(({ code: i }) => {
			i === r.OK && this.table?.id === e.id && this.update(this.games.dealt(this.table, t, () => ({ nonce: n })));
		});
	}
	move(e) {
		let { seat: t, session: n } = this;
		return !t || !n ? Promise.resolve({ code: r.NOT_SEATED }) : new Promise((i) => {
			n.do((n) => {
				let a = t.move(x(hc, e), (e, t) => i({
					code: t instanceof Ql ? r.NOT_SENT : xm(t),
					detail: Y(t)
				}));
				return this.sending && !this.sending.request && !e.nonce && (this.sending.request = a), n;
			});
		});
	}
	async send(e, t) {
		if (this.sending) return r.MOVE_IN_FLIGHT;
		let { code: n } = await this.submit(e, t);
		return this.notice(n, "move"), n;
	}
	async submit(e, t) {
		let n = { about: {
			since: Date.now(),
			unsure: !1,
			...t
		} };
		this.sending = n, this.show({ sending: n.about });
		let i = this.table?.previous, a = await this.move(e);
		return this.sending === n && (this.sending = void 0, this.show({ sending: void 0 }), a.code === r.OK && this.match && this.sharing?.announce("news"), a.code === r.OK && this.table?.restoredAt && this.update({
			...this.table,
			restoredAt: void 0
		}), a.code === r.OK && e.prompt && i && this.table?.previous === i && this.update({
			...this.table,
			previous: void 0
		})), a;
	}
	async play(e) {
		let t = JSON.stringify(e);
		if (t === void 0) throw new L(r.MOVE_MALFORMED, "a move must be a JSON value");
		let n = this.table?.question;
		if (!n) throw new L(r.PROMPT_GONE, "no prompt is open");
		let { code: i, detail: a } = await this.submit({
			prompt: n.number,
			move: new TextEncoder().encode(t)
		}, {});
		if (i !== r.OK) throw new L(i, a);
	}
	async app(e, t, { idempotencyKey: n } = {}) {
		this.sharing?.waits && await this.sharing.demand();
		let { session: r } = this;
		if (!r) throw new L(this.sessionless);
		let i = S(ws, x(ws, {
			json: JSON.stringify(t),
			idempotencyKey: n
		})), a = await new Promise((t, n) => {
			r.do((r) => r.call(`app.${e}`, 0n, i, Ts, (e, r) => r && e === void 0 ? t(r.json) : n(new L(xm(e), Y(e), { cause: e }))));
		});
		return JSON.parse(a || "null");
	}
	answer(e) {
		let t = this.table?.question;
		return t ? this.send({
			prompt: t.number,
			move: this.games.answered(e)
		}, { answer: e }) : Promise.resolve(r.PROMPT_GONE);
	}
	place(e) {
		let t = this.table?.question;
		return t ? this.send({
			prompt: t.number,
			move: this.games.placed(e)
		}, {}) : Promise.resolve(r.PROMPT_GONE);
	}
	async hint() {
		let { id: e, question: t } = this.table ?? {};
		if (t?.mahjong) try {
			let n = await Promise.resolve().then(() => (am(), rm)), r = await this.repeat("table.hints", n.HintsRequestSchema, { prompt: t.number }, n.HintsReplySchema, e);
			return n.read(r.hint);
		} catch {
			return;
		}
	}
	autoPlay(e) {
		return this.send({ autoPlay: e ? Ic.AUTO_ON : Ic.AUTO_OFF }, { autoPlay: e });
	}
	async ready() {
		if (!this.table) return r.NOT_SEATED;
		let { code: e } = await this.move({ ready: this.table.hand + 1 });
		return e === r.NOT_OFFERED ? r.OK : e;
	}
	async act(e, t) {
		let { code: n, detail: r } = await this.move(e === "resign" ? { resign: !0 } : { action: hm[e] });
		return r && t?.(r), this.notice(n, "move"), n;
	}
	leave(e) {
		let { seat: t, session: n, table: i } = this;
		if (this.leaving) return this.leaving.done;
		if (i?.match && i.released && !t && (i.ended && this.correspondence.dismiss(i.match).catch(() => void 0), this.closeMatch()), !t || !n || !i) return Promise.resolve(r.OK);
		if (!this.games.mayLeave(i)) return this.notice(r.NOT_OVER, "table"), Promise.resolve(r.NOT_OVER);
		let a = this.depart(t, n, i, e);
		return i.ended || a.send?.(), a.done;
	}
	async resign(e) {
		let { seat: t, session: n, table: i } = this;
		if (!t || !n || !i || this.games.mayLeave(i) || i.id === this.leaving?.id) return this.leave(e);
		let a = this.depart(t, n, i, e), { code: o, detail: s } = await this.move({ resign: !0 });
		return o !== r.OK && this.leaving === a && this.table && !this.table.ended ? (s && e?.(s), a.finish(o, !0), this.update(this.table), this.changed(), this.notice(o, "table")) : o === r.OK && this.table?.paused && setTimeout(() => a.send && a.finish(r.OK), om), a.done;
	}
	depart(e, t, n, r) {
		let i = n.match ? this.match : void 0, a, o = {
			id: e.id,
			done: new Promise((e) => a = e),
			finish: (e, t) => {
				a(e), this.leaving === o && (this.leaving = void 0, i && this.match === i && (t ? this.show({ match: i.id }) : this.endMatch(e)));
			},
			send: () => {
				o.send = void 0, t.do(() => e.leave((e) => o.finish(xm(e, r))));
			}
		};
		return this.leaving = o, this.show(i ? {
			table: void 0,
			match: void 0
		} : {
			table: void 0,
			bound: 0n
		}), i && n.ended && this.correspondence.dismiss(i.id, o.done).catch(() => void 0), n.released && o.send?.(), o;
	}
	verify() {
		return this.table ? this.games.verify(this.table) : Promise.resolve([]);
	}
	watchQueues() {
		let e = !0;
		return this.watching++ === 0 && this.poll(), () => {
			e && --this.watching === 0 && clearTimeout(this.polling), e = !1;
		};
	}
	async poll() {
		clearTimeout(this.polling);
		try {
			let { queues: e, correspondence: t } = this.session || this.options.socket ? await this.repeat("queue.list", oc, {}, sc) : T(sc, await this.api.queues());
			this.show({
				queues: e,
				correspondence: t
			});
		} catch {}
		this.pollLater();
	}
	pollLater() {
		clearTimeout(this.polling), this.watching === 0 || this.closed || (this.polling = setTimeout(() => {
			!this.session && this.options.tab?.visible() === !1 ? this.pollLater() : this.poll();
		}, dm));
	}
	async join(e, t) {
		let n = this.sharing?.waits ? this.sharing.demand() : this.leaving?.done;
		if (n) {
			let e = this.cancels;
			if (this.deferredJoins++, await n, this.deferredJoins--, e !== this.cancels) return r.NO_TICKET;
		}
		let { session: i } = this;
		return i ? (this.wish = {
			...e,
			since: Date.now()
		}, new Promise((n) => {
			i.do((i) => i.queue.join(x(Qs, e), (e, i) => {
				let a = xm(e, t);
				a !== r.NO_TICKET && this.notice(a, "queue", a === r.POINTS_LOW ? {
					floor: Number(i?.floor),
					points: Number(i?.points)
				} : {}), n(a);
			}));
		})) : this.sessionless;
	}
	cancel(e) {
		let { session: t } = this, n = t?.engine.queue;
		return this.cancels++, !t || !(n?.ticket || n?.joining) ? Promise.resolve(this.deferredJoins > 0 ? r.OK : r.NO_TICKET) : new Promise((n) => {
			t.do((t) => t.queue.cancel(0n, (t) => {
				let r = xm(t, e);
				this.notice(r, "queue"), n(r);
			}));
		});
	}
	async room(e, t, n) {
		e === "sit" && this.table?.released && this.leave(), this.leaving && e !== "leave" && await this.leaving.done, this.sharing?.waits && await this.sharing.demand();
		let { session: i } = this;
		return i ? new Promise((a) => {
			i.do((i) => i.rooms.ask(e, t, (o) => {
				let s = xm(o, n);
				s === r.IN_ROOM && "code" in t && t.code === i.rooms.room?.code && (s = r.OK);
				let c = s === r.NO_ROOM && e === "leave", l = t.play?.game || i.rooms.room?.play?.game;
				s !== r.NO_TICKET && !c && this.notice(s, "room", s === r.RULES_INVALID ? {
					detail: Y(o),
					game: l
				} : {}), a(s);
			}));
		}) : this.sessionless;
	}
	profile() {
		return this.repeat("account.profile", Tc, {}, Ec);
	}
	async hands(e, t = 0n) {
		return (await this.repeat("account.hands", Dc, {
			limit: e,
			before: t
		}, Oc)).hands;
	}
	board(e) {
		return this.repeat("board.show", Ac, e, jc);
	}
	async report(e, t) {
		let { table: n } = this;
		if (!n) return r.NOT_SEATED;
		try {
			return await this.repeat("table.report", _c, {
				seat: e,
				hand: n.hand,
				text: t
			}, vc, n.id), r.OK;
		} catch (e) {
			return xm(e);
		}
	}
	async ask(e, t, n, r, i = 0n) {
		let a = bm(t, n), o = this.state.player?.id, s = !1;
		for (let c = 1;; c++) {
			if (this.readsOverHTTP(e)) return ku(this.api, e, t, n, r);
			this.sharing?.waits && await this.sharing.demand();
			let l = this.sessionFor(e, o, s);
			try {
				return await new Promise((t, n) => {
					l.do((o) => o.call(e, i, a, r, (e, r) => r && e === void 0 ? t(r) : n(e)));
				});
			} catch (t) {
				let n = Zc(R(t));
				if (s ||= n && vl(e), this.replaced(l, o) || this.readsOverHTTP(e)) continue;
				if (!n || c >= fm) throw s ? _m(e, t, l) : t;
			}
		}
	}
	listen(e) {
		return this.ears.add(e), () => this.ears.delete(e);
	}
	async repeat(e, t, n, r, i = 0n, a) {
		let o, s = !1;
		for (;;) {
			if (this.readsOverHTTP(e)) return ku(this.api, e, t, n, r);
			this.sharing?.waits && await this.sharing.demand();
			let c = this.sessionFor(e, o, s);
			o = this.state.player?.id;
			try {
				return await new Promise((o, s) => {
					let l = c.do((a) => a.repeat(e, i, bm(t, n), r, (e, t) => t && e === void 0 ? o(t) : s(e)));
					a?.addEventListener("abort", () => c.do((e) => e.queue.withdraw(l)));
				});
			} catch (t) {
				if (!(this.replaced(c, o) || this.readsOverHTTP(e))) throw s ? _m(e, t, c) : t;
				s ||= Zc(R(t)) && vl(e);
			}
		}
	}
	sessionFor(e, t, n) {
		let { session: r } = this, i = t !== void 0 && this.state.player?.id !== t;
		if (n && (!r || i)) throw bl(e, new L(this.sessionless));
		if (!r) throw new L(this.sessionless);
		return r;
	}
	readsOverHTTP(e) {
		return !!this.sharing?.waits && Ou(e);
	}
	replaced(e, t) {
		return this.session !== void 0 && this.session !== e && this.state.player?.id === t;
	}
	close() {
		this.closed = !0, clearTimeout(this.polling), clearTimeout(this.moving), this.sharing?.close(), this.session?.close(), this.runs.clear();
	}
};
function _m(e, t, n) {
	return n.engine.err ? bl(e, t) : yl(e, t);
}
async function vm(e, t) {
	let n;
	await Promise.race([t, new Promise((t) => n = setTimeout(t, e))]), clearTimeout(n);
}
function ym() {
	let e = (e) => e.exec(navigator.userAgent)?.[0] ?? "";
	return [e(/Edg|Firefox|Chrome|Safari/), e(/Android|iPhone|iPad|Windows|Mac|Linux/)].filter(Boolean).join(", ");
}
function bm(e, t) {
	try {
		return S(e, x(e, t));
	} catch (e) {
		throw new L(r.NOT_SENT, Y(e), { cause: e });
	}
}
function Y(e) {
	return e instanceof L ? e.detail.replace(/^(\w+\.[\w.-]+|the login): /, "").replace(`${r[e.code]}: `, "") : e instanceof Error ? e.message : void 0;
}
function xm(e, t) {
	let n = Y(e);
	return n && t?.(n), e === void 0 ? r.OK : R(e) || r.OUTCOME_UNKNOWN;
}
function Sm(e) {
	return e instanceof cu ? e.bye.code : R(e);
}
var Cm = 2e3;
function wm(e, t = () => !0) {
	let n = `teahouse.session ${e}`, r = () => document.visibilityState === "visible", i;
	return {
		visible: r,
		needsSession: t,
		listen(e, t) {
			let a = new AbortController(), o = {
				capture: !0,
				signal: a.signal
			};
			for (let [t, n] of Object.entries({
				click: "touched",
				keydown: "touched",
				popstate: "navigated",
				pagehide: "closing"
			})) addEventListener(t, () => e(n), o);
			return addEventListener("focus", () => e("touched"), { signal: a.signal }), document.addEventListener("visibilitychange", () => r() && e("shown"), o), "BroadcastChannel" in globalThis && (i = new BroadcastChannel(n)), i?.addEventListener("message", ({ data: e }) => t(e)), () => {
				a.abort(), i?.close(), i = void 0;
			};
		},
		post: (e) => i?.postMessage(e),
		bequeath(e) {
			try {
				sessionStorage.setItem(n, `${e} ${Date.now()}`);
			} catch {}
		},
		inherits(e) {
			try {
				let [t, r] = sessionStorage.getItem(n)?.split(" ") ?? [];
				sessionStorage.removeItem(n);
				let i = Date.now(), a = i - performance.now();
				return t === e && Number(r) > a - Cm && Number(r) <= i + Cm;
			} catch {
				return !1;
			}
		}
	};
}
to(), ba(), D();
var Tm = /*@__PURE__*/ E("Ch9wa2cvd2lyZS93aXJlcGIvaW52ZW50b3J5LnByb3RvEgt0ZWFob3VzZS52MSIgChBJbnZlbnRvcnlSZXF1ZXN0EgwKBGdhbWUYASABKAkiTQoWSW52ZW50b3J5Q2hhbmdlUmVxdWVzdBIMCgRnYW1lGAEgASgJEgwKBGpzb24YAiABKAkSFwoPaWRlbXBvdGVuY3lfa2V5GAMgASgJIh4KDkludmVudG9yeVJlcGx5EgwKBGpzb24YASABKAlCIVofdGVhaG91c2UvcGtnL3dpcmUvd2lyZXBiO3dpcmVwYmIGcHJvdG8z"), Em = /*@__PURE__*/ C(Tm, 0), Dm = /*@__PURE__*/ C(Tm, 1), Om = /*@__PURE__*/ C(Tm, 2), km = 40n, Am = 24n;
function jm(e) {
	if (/^\d{1,20}$/.test(e)) return Mm(BigInt(e), 64n);
	let t = /^(\d{1,8})-(\d{1,13})$/.exec(e);
	if (!t) return 0n;
	let n = Mm(BigInt(t[1]), Am), r = Mm(BigInt(t[2]), km);
	return n && r && n << km | r;
}
var Mm = (e, t) => e >> t === 0n ? e : 0n;
I();
var Nm = { [r.NOT_SEATED]: "the player is not at a table" };
async function X(e, t, n = {}) {
	let i, a = await t((e) => i = e);
	if (a !== r.OK) throw new L(a, i ?? [`${e} was rejected`, n[a] ?? Nm[a]].filter(Boolean).join(": "));
}
async function Z(e, t) {
	try {
		return await t;
	} catch (t) {
		throw new L(t instanceof L ? t.code : r.OUTCOME_UNKNOWN, Y(t) || `${e} was rejected`, { cause: t });
	}
}
function Q(e, t) {
	let n = ["table", "match"].includes(e) && jm(`${t}`);
	if (n) return n;
	if (!/^[1-9]\d*$/.test(`${t}`)) throw new L(r.NOT_SENT, `"${t}" is not a ${e} id`);
	return BigInt(t);
}
I();
var Pm = (e) => `${e}`.padStart(6, "0"), Fm = [
	"game",
	"rules",
	"data",
	"seats",
	"minSeats",
	"hands",
	"bots",
	"untimed",
	"correspondence",
	"turnMs",
	"reserveMs",
	"incrementMs",
	"unwatched",
	"watchDelayS",
	"openSeats"
];
function Im(e) {
	if (typeof e?.game != "string") throw new L(r.NOT_SENT, "the room's settings need the name of a game");
	let t = Object.keys(e).find((e) => !Fm.includes(e));
	if (t) throw new L(r.NOT_SENT, `"${t}" is not a room setting; they are ${Fm.join(", ")}`);
	let { rules: n, data: i, watchDelayS: a, ...o } = e;
	return {
		...o,
		watchS: a,
		rules: Lm("rules", n),
		data: Lm("data", i)
	};
}
function Lm(e, t) {
	try {
		return t === void 0 ? void 0 : new TextEncoder().encode(JSON.stringify(t));
	} catch (t) {
		throw new L(r.NOT_SENT, `${e} is not JSON: ${t}`, { cause: t });
	}
}
function Rm(e) {
	let { game: t, rules: n, seats: r, minSeats: i, hands: a, bots: o, untimed: s, turnMs: c, reserveMs: l, incrementMs: u, unwatched: d, watchS: f, correspondence: ee, openSeats: te } = e;
	return {
		game: t,
		rules: JSON.parse(new TextDecoder().decode(n) || "{}"),
		seats: r,
		minSeats: i || r,
		hands: a,
		bots: o,
		untimed: s,
		turnMs: c,
		reserveMs: l,
		incrementMs: u,
		unwatched: d,
		watchDelayS: f || void 0,
		...ee && { correspondence: ee },
		...te !== void 0 && { openSeats: te }
	};
}
function zm({ room: e, player: t }) {
	if (e?.play) return {
		code: Pm(e.code),
		isHost: e.members[0]?.player === t?.id,
		members: e.members.map(({ player: e, name: t, ready: n, away: r, playing: i, seat: a }) => ({
			player: e,
			name: t,
			ready: n,
			away: r,
			playing: i,
			seat: a
		})),
		settings: Rm(e.play),
		queue: e.play.queue || void 0,
		table: e.table || void 0,
		...e.listed && { listed: !0 },
		...e.absentHost && { absentHost: {
			player: e.absentHost.player,
			name: e.absentHost.name
		} }
	};
}
function Bm({ rooms: e, total: t, next: n }) {
	return {
		rooms: e.map(({ code: e, host: t, taken: n, play: r, moreOptions: i }) => ({
			code: Pm(e),
			host: {
				player: t?.player ?? 0n,
				name: t?.name ?? ""
			},
			title: r?.title || r?.game || "",
			taken: n,
			settings: r ? Rm(r) : { game: "" },
			moreOptions: i
		})),
		total: t,
		...n > 0 && { next: n }
	};
}
function Vm({ reason: e, code: t, host: n }) {
	return {
		reason: e === r.KICKED ? "kicked" : "away",
		...t > 0 && { code: Pm(t) },
		isHost: n
	};
}
I();
var Hm = [
	"players",
	"names",
	"linkSeats",
	"settings",
	"queue",
	"rated"
];
function Um(e) {
	let t = Object.keys(e).find((e) => !Hm.includes(e));
	if (t) throw new L(r.NOT_SENT, `"${t}" is not part of a challenge, which has ${Hm.join(", ")}`);
	let { players: n, names: i, linkSeats: a, settings: o, queue: s, rated: c } = e;
	if (!o == !s) throw new L(r.NOT_SENT, "a challenge needs either settings or a queue");
	let l = typeof s == "string" ? {
		queue: s,
		watchDelayS: void 0
	} : s, u = {
		...l,
		watchS: l?.watchDelayS
	};
	return {
		players: n?.map((e) => Q("player", e)),
		names: i,
		linkSeats: a,
		rated: c,
		play: o ? Im(o) : u
	};
}
var Wm = (e) => typeof e == "object" ? { link: e.link } : { id: Q("challenge", e) }, Gm = {
	[kl.WAITING]: "waiting",
	[kl.STARTED]: "started"
}, Km = {
	[so.DECLINED]: "declined",
	[so.WITHDRAWN]: "withdrawn",
	[so.EXPIRED]: "expired"
};
function qm({ id: e, state: t, seats: n, play: r, rated: i, link: a, expiresUnixMs: o, rematch: s, match: c, outcome: l, endedBy: u }) {
	return {
		id: e,
		state: Gm[t] ?? "ended",
		seats: n.map(({ player: e, name: t, accepted: n, rating: r }) => ({
			player: e,
			name: t,
			accepted: n,
			rating: Number(r)
		})),
		title: r?.title || r?.game || "",
		settings: r ? Rm(r) : { game: "" },
		queue: r?.queue || void 0,
		rated: i,
		link: a || void 0,
		expiresAt: Number(o),
		rematch: s || void 0,
		match: c || void 0,
		outcome: Km[l],
		endedBy: u || void 0
	};
}
var Jm = {
	[so.RECEIVED]: "received",
	[so.ACCEPTED]: "accepted",
	...Km
};
function Ym({ kind: e, id: t, by: n, title: r }) {
	return Jm[e] && {
		kind: Jm[e],
		id: t,
		by: n && {
			player: n.player,
			name: n.name
		},
		title: r
	};
}
I();
function Xm({ key: e, number: t, player: n, name: r, text: i, emote: a, timeMs: o }, s, c) {
	let l = c?.seats.find((e) => e.player === n)?.seat;
	return {
		id: `${n}-${e || t}`,
		place: s,
		player: n,
		name: r,
		text: i,
		time: Number(o),
		...s === "match" && { number: t },
		...l !== void 0 && { seat: l },
		...a && { emote: Xa[a]?.toLowerCase() }
	};
}
function Zm(e, t, n, r) {
	return Z(t, e.ask(t, $a, n, eo, r));
}
function Qm(e) {
	if (typeof e != "string" || e === "") throw new L(r.NOT_SENT, "a chat message must be a non-empty string");
}
async function $m(e, t, n, r) {
	return Qm(n), (await Zm(e, t, {
		text: n,
		key: crypto.getRandomValues(/* @__PURE__ */ new BigUint64Array(1))[0]
	}, r)).line;
}
var eh = {
	[fa.FRIENDS]: "friend",
	[fa.ASKS]: "incoming"
}, th = {
	[ma.ONLINE]: "online",
	[ma.WAITING]: "queued",
	[ma.PLAYING]: "playing"
};
function nh({ player: e, name: t, state: n, presence: r, table: i }) {
	return eh[n] && {
		player: e,
		name: t,
		state: eh[n],
		presence: th[r] ?? "offline",
		...i !== 0n && { table: i }
	};
}
function rh({ by: e, room: t }) {
	return {
		by: {
			player: e?.player ?? 0n,
			name: e?.name ?? ""
		},
		code: `${t}`.padStart(6, "0")
	};
}
ap(), I();
var ih = {
	[ss.RESIGNED]: "resigned",
	[ss.TIMEOUT]: "timeout",
	[ss.FINISHED]: "finished"
}, ah = {
	[H.OPEN]: "open",
	[H.PAUSED]: "paused",
	[H.FINISHED]: "finished"
}, oh = {
	[N.STARTED]: "started",
	[N.YOUR_TURN]: "turn",
	[N.FINISHED]: "finished",
	[N.UNQUEUED]: "unqueued"
}, sh = (e) => Number(e) || void 0;
function ch(e) {
	let { id: t, game: n, queue: r, seat: i, hand: a, hands: o } = e, { yourTurn: s, turn: c } = e.state === H.PAUSED ? {
		yourTurn: !1,
		turn: []
	} : e;
	return {
		id: t,
		state: ah[e.state] ?? "unreachable",
		game: n,
		title: e.title || n,
		queue: r,
		seat: i,
		hand: a,
		hands: o,
		yourTurn: s,
		turn: c,
		seats: e.seats.map(({ player: t, name: n, team: r, rating: i }, a) => ({
			seat: a,
			player: t,
			name: n,
			score: Number(e.totals[a] ?? 0n),
			place: e.places[a],
			team: r || void 0,
			rating: Number(i) || void 0,
			...e.seatResults[a] && rp(e.seatResults[a])
		})),
		drawn: e.drawn || void 0,
		aborted: e.aborted || void 0,
		rated: e.rated || void 0,
		unread: e.unread || void 0,
		out: ih[e.out],
		drawOffered: e.drawOffered || void 0,
		ratingChange: e.ratingChange === void 0 ? void 0 : Number(e.ratingChange),
		deadline: sh(e.deadlineUnixMs),
		restoredAt: sh(e.restoredUnixMs),
		ending: ip[e.ending],
		reason: e.reason || void 0,
		endedAt: sh(e.endedUnixMs),
		...e.lostOnTime.length > 0 && { lostOnTime: e.lostOnTime }
	};
}
function lh({ matches: e, tickets: t, challenges: n, endedChallenges: r, resultsUnavailable: i }) {
	return {
		matches: e.map(ch),
		challenges: n.map(qm),
		endedChallenges: r.map(qm),
		resultsUnavailable: i,
		tickets: t.map(({ ticket: e, queue: t, mode: n, game: r, hands: i, waitedMs: a }) => ({
			ticket: e,
			queue: t,
			mode: n,
			game: r,
			hands: i,
			waitedMs: a
		}))
	};
}
function uh({ kind: e, id: t, deadlineUnixMs: n, ticket: r, code: i }) {
	return oh[e] && {
		kind: oh[e],
		id: t || void 0,
		deadline: sh(n),
		ticket: r || void 0,
		code: i || void 0
	};
}
function dh({ id: e, body: t }) {
	if (t.case === "said") return {
		id: e,
		message: Xm(t.value, "match")
	};
	if (t.case === "drawOffered") return {
		id: e,
		drawOffered: !0
	};
	let n = t.case === "out" ? ih[t.value] : void 0;
	return n && {
		id: e,
		out: n
	};
}
ap();
function fh({ table: e, game: t, title: n, seats: r, seat: i, totals: a, places: o, voided: s, seatResults: c }) {
	let l = c.map(rp), u = o.map((e, t) => ({
		seat: t,
		name: r[t]?.name ?? "",
		score: Number(a[t] ?? 0n),
		place: e,
		...r[t]?.team && { team: r[t].team },
		...l[t]
	}));
	return {
		table: e,
		game: t,
		title: n || t,
		seat: i,
		standings: u.sort((e, t) => e.place - t.place),
		voided: s
	};
}
function ph(e) {
	let { voided: t, aborted: n, drawn: r, reason: i, ending: a, unrated: o, unratedReason: s, lostOnTime: c, finalView: l } = e, u = (e.ended ? e.seats : []).map(({ seat: t, name: n, total: r, team: i }) => ({
		seat: t,
		name: n,
		score: r,
		place: np(e, t),
		...i && { team: i },
		...e.seatResults?.[t]
	}));
	return {
		seat: e.seat,
		standings: u.sort((e, t) => e.place - t.place),
		voided: t,
		...i && { reason: i },
		...a && { ending: a },
		...l !== void 0 && { view: l },
		...o && { unrated: o },
		...s && { unratedReason: s },
		...c && { lostOnTime: c },
		...n && { aborted: n },
		...r && e.ended && { drawn: r },
		...e.unseated && { unseated: e.unseated }
	};
}
Lf(), Wp();
function mh(e, t, n) {
	if (e?.hand !== t.hand) {
		if (t.from > 0) return;
		e = {
			hand: t.hand,
			items: 0,
			over: !1,
			table: e?.table ?? op(t.table, -1)
		};
	}
	if (t.from > e.items) return;
	let r = e.table, i = t.items.slice(e.items - t.from), a = {
		at: n,
		late: i.length > 8
	}, o = {
		...a,
		at: n - t.turnAgeMs
	};
	for (let { body: e } of i) {
		let t = e.value?.turn ? o : a;
		if (e.case === "view") r = Ip(r, e.value, t);
		else if (e.case === "event") r = cp(r, e.value, 0n, t);
		else throw new q("an item of no kind");
	}
	return {
		hand: e.hand,
		items: e.items + i.length,
		over: t.over || e.over,
		table: r
	};
}
function hh(e, t, n) {
	let r = e.hand === t.hand ? Math.max(0, e.items - t.from) : 0, i = [];
	for (let a = r; a < t.items.length || i.length === 0; a++) {
		let r = t.items.slice(a, a + 1), o = mh(i.at(-1) ?? e, {
			...t,
			from: t.from + a,
			items: r,
			over: t.over && a >= t.items.length - 1
		}, n);
		if (!o) return;
		i.push(o);
	}
	return i;
}
I();
var gh = 1e3, _h = [
	r.OUTCOME_UNKNOWN,
	r.NOT_SENT,
	r.BUSY,
	r.UNAVAILABLE,
	r.TABLE_UNAVAILABLE,
	r.TOO_OFTEN,
	r.SHUTTING_DOWN
], vh = /* @__PURE__ */ new WeakMap(), yh = class e {
	id;
	#e;
	#t = /* @__PURE__ */ new Set();
	#n = /* @__PURE__ */ new Set();
	#r = [];
	#i;
	#a = 0;
	#o = !1;
	#s = !1;
	#c = !1;
	#l = !1;
	#u;
	constructor(e, t) {
		this.id = t, this.#e = e;
	}
	static async open(t, n) {
		let r = vh.get(t);
		r && r.#d();
		let i = new e(t, n);
		vh.set(t, i), i.#f();
		try {
			await i.#p();
		} catch (e) {
			throw i.#d(), e;
		}
		return i.#o = !0, i;
	}
	get table() {
		let e = this.#i?.table;
		return e?.seats.length || e?.chairs ? e : void 0;
	}
	get delayMs() {
		return this.#a;
	}
	on(e, t) {
		let n = {
			name: e,
			run: t
		};
		return this.#t.add(n), this.#_(void 0, [n]), () => void this.#t.delete(n);
	}
	async say(e) {
		return this.#g(await $m(this.#e, "table.cheer", e, this.id));
	}
	close() {
		this.#s || (this.#d(), this.#e.ask("table.unwatch", xc, {}, Sc, this.id).catch(() => {}));
	}
	#d() {
		this.#s = !0, clearTimeout(this.#u);
		for (let e of this.#r.splice(0)) e();
	}
	#f() {
		let e = !0;
		this.#r = [this.#e.listen((e) => {
			e.case === "watched" && e.value.table === this.id && this.#h(e.value), e.case === "missed" && this.#m();
		}), this.#e.subscribe(({ connection: { stage: t } }) => {
			t === "online" && !e && this.#m(), e = t === "online";
		})];
	}
	async #p() {
		[this.#c, this.#l] = [!0, !1];
		let { watched: e, delayMs: t } = await Z(`watching table ${this.id}`, this.#e.ask("table.watch", yc, {}, bc, this.id)).finally(() => this.#c = !1);
		this.#s || (this.#a = t, e && this.#h(e), this.#l && this.#m());
	}
	#m() {
		this.#l = !0, this.#c || this.#s || this.#i?.over || (clearTimeout(this.#u), this.#p().catch((e) => {
			this.#s || (_h.includes(e.code) && this.#e.state.connection.stage !== "ended" ? this.#u = setTimeout(() => this.#m(), gh) : (this.#d(), this.#v("error", [e])));
		}));
	}
	#h(e) {
		for (let t of e.said) this.#g(t);
		let t;
		try {
			t = this.#i ? hh(this.#i, e, Date.now()) : [mh(void 0, e, Date.now())];
		} catch (e) {
			let t = new L(r.BAD_FRAME, "the table's events cannot be decoded", { cause: e });
			if (!this.#o) throw t;
			return this.close(), this.#v("error", [t]);
		}
		if (!t?.[0]) return this.#m();
		for (let e of t) {
			let t = this.table;
			this.#i = e, this.#_(t);
		}
	}
	#g(e) {
		let t = Xm(e, "spectators");
		return this.#n.has(t.id) || this.#v("chat", [t]), this.#n.add(t.id), this.#n.size > 100 && this.#n.delete(this.#n.values().next().value), t;
	}
	#_(e, t = [...this.#t]) {
		let { table: n } = this;
		n && n !== e && (this.#v("table", [n], t), n.view !== e?.view && n.view !== void 0 && this.#v("view", [n.view, n], t), n.ended && !e?.ended && this.#v("end", [ph(n)], t));
	}
	#v(e, t, n = [...this.#t]) {
		for (let { name: r, run: i } of n) r === e && queueMicrotask(() => i(...t));
	}
};
al(), I();
var bh = class {
	core;
	#e = /* @__PURE__ */ new Set();
	#t = 0n;
	#n = 0n;
	#r = !1;
	constructor(e) {
		this.core = e;
	}
	get player() {
		return this.core.state.player;
	}
	get table() {
		return this.core.state.table;
	}
	get unseated() {
		let { unseated: e } = this.core.state;
		return e && {
			table: e.table,
			reason: e.reason
		};
	}
	get leftRoom() {
		let { leftRoom: e } = this.core.state;
		return e && Vm(e);
	}
	get missedResult() {
		let { missedResult: e } = this.core.state;
		return e && fh(e);
	}
	get room() {
		return zm(this.core.state);
	}
	get queueStage() {
		return Sh(this.core.state);
	}
	get capacityWait() {
		return Ch(this.core.state);
	}
	get inventoryWait() {
		return wh(this.core.state);
	}
	get autoPlay() {
		return Th(this.core.state);
	}
	get standby() {
		return Eh(this.core.state);
	}
	takeOver() {
		this.core.takeOver();
	}
	get resignedFrom() {
		return this.#n;
	}
	get token() {
		return this.core.token;
	}
	on(e, t) {
		if (e === "chat") return this.#i(t);
		if (e === "match" && (this.#r = !0), e in Dh) return this.#a(Dh[e], t);
		let n = e === "lost" ? kh.lost(this.core.state)[0] : void 0;
		return this.core.subscribe((r) => {
			let [i, ...a] = kh[e](r);
			i !== n && (n = i, (i !== void 0 || Oh.includes(e)) && queueMicrotask(() => t(...a)));
		});
	}
	#i(e) {
		let t = (t) => queueMicrotask(() => e(t));
		this.#e.add(t);
		let n = this.core.listen(({ case: e, value: n }) => {
			if (e !== "said" || !n.line || n.line.player === this.player?.id) return;
			let { place: r, line: i } = n;
			r.case === "room" && t(Xm(i, "room")), r.case === "table" && r.value === this.table?.id && (t(Xm(i, "table", this.table)), this.table.match && this.core.talkInMatch(this.table.match, { after: i.number }).catch(() => void 0));
		});
		return () => {
			this.#e.delete(t), n();
		};
	}
	#a(e, t) {
		return this.core.listen((n) => {
			let r = e(n);
			r && queueMicrotask(() => t(r));
		});
	}
	async queues() {
		return (await Z("listing the queues", this.core.ask("queue.list", oc, {}, sc))).queues.map(xh);
	}
	async matchQueues() {
		return (await Z("listing the queues", this.core.ask("queue.list", oc, {}, sc))).correspondence.map(xh);
	}
	async matches() {
		return this.#r = !0, lh(await Z("listing the matches", this.core.matches()));
	}
	async finishedMatches(e) {
		return (await Z("listing the finished matches", this.core.finishedMatches(e ? Q("match", e) : 0n))).map(ch);
	}
	joinMatch(e) {
		let t = typeof e == "string" ? { queue: e } : e;
		return Z(`joining the correspondence queue "${t.queue}"`, this.core.joinMatch(t));
	}
	async cancelMatch(e) {
		await Z(`withdrawing ticket ${e}`, this.core.cancelMatch(Q("ticket", e)));
	}
	async sendChallenge(e) {
		return qm(await Z("sending the challenge", this.core.sendChallenge(Um(e))));
	}
	async challengeRematch(e) {
		return qm(await Z(`the rematch of match ${e}`, this.core.challengeRematch(Q("match", e))));
	}
	showChallenge(e) {
		return this.#o("show", e);
	}
	acceptChallenge(e) {
		return this.#o("accept", e);
	}
	declineChallenge(e) {
		return this.#o("decline", e);
	}
	withdrawChallenge(e) {
		return this.#o("withdraw", e);
	}
	async dismissChallenge(e) {
		await Z(`dismissing challenge ${e}`, this.core.dismissChallenge(Q("challenge", e)));
	}
	async #o(e, t) {
		return qm(await Z(`${e}Challenge`, this.core.challenge(e, Wm(t))));
	}
	async sayInMatch(e, t) {
		return Qm(t), Xm((await Z("sayInMatch", this.core.talkInMatch(Q("match", e), { text: t }))).line, "match");
	}
	async matchChat(e, t = 0n) {
		return (await Z("matchChat", this.core.talkInMatch(Q("match", e), { after: t }))).lines.map((e) => Xm(e, "match"));
	}
	async openMatch(e) {
		let t = Q("match", e);
		if (this.table?.match !== t && (this.table?.ended || this.table?.released) && this.leave().catch(() => void 0), await X(`opening match ${t}`, (e) => this.core.openMatch(t, e)), this.table?.match !== t) throw new L(r.NOT_SENT, `match ${t} was closed while it was loading`);
		return this.table;
	}
	closeMatch() {
		this.core.closeMatch();
	}
	async dismissMatch(e) {
		await Z(`dismissing match ${e}`, this.core.dismissMatch(Q("match", e)));
	}
	async join(e) {
		let t = typeof e == "string" ? { queue: e } : e, n = { canceled: !1 }, i = async () => {
			if (await this.#l(), n.canceled) throw new L(r.NO_TICKET, `joining the queue "${t.queue}" was canceled`);
			await X(`joining the queue "${t.queue}"`, (e) => this.core.join(t, e));
		};
		this.#s.add(n);
		try {
			await i();
		} catch (e) {
			if (!(e instanceof L && e.code === r.AT_TABLE)) throw e;
			this.closeMatch();
			let n = (await this.queues()).find(({ name: e }) => e === t.queue)?.modes, a = t.mode ? n?.find(({ name: e }) => e === t.mode) : n?.[0], o = await this.#c();
			if (!o || o.ended || o.released) await i();
			else if (o.game !== a?.game) throw new L(r.AT_TABLE, `the player is at a table of ${o.game}; finish that round or resign first`);
		} finally {
			this.#s.delete(n);
		}
	}
	#s = /* @__PURE__ */ new Set();
	get joining() {
		return this.#s.size > 0;
	}
	#c() {
		return new Promise((e) => {
			let t = this.core.subscribe(({ bound: n, table: r, connection: { stage: i } }) => {
				(n === 0n || r?.id === n || i === "ended" || i === "out") && (queueMicrotask(() => t()), e(r));
			});
		});
	}
	async #l() {
		let { table: e } = this;
		(e?.ended || e?.released || e?.seats[e.seat]?.finished) && await this.leave();
	}
	cancel() {
		let { joining: e } = this;
		for (let e of this.#s) e.canceled = !0;
		return X("cancel", async (t) => {
			let n = await this.core.cancel(t);
			return e && n === r.NO_TICKET ? r.OK : n;
		});
	}
	async move(e) {
		try {
			return await this.core.play(e), !0;
		} catch (e) {
			if (e instanceof L && e.code === r.PROMPT_GONE) return !1;
			throw e;
		}
	}
	setAutoPlay(e) {
		return X("setAutoPlay", () => this.core.autoPlay(e), { [r.NOT_OFFERED]: "this seat has no auto-play now, and a correspondence match never has" });
	}
	async resign() {
		this.table && !this.table.ended && (this.#n = this.table.id), this.#t = this.table?.id ?? this.#t;
		try {
			await X("resign", (e) => this.core.resign(e));
		} catch (e) {
			throw this.#n = 0n, e;
		}
	}
	offerDraw() {
		return this.#u("offerDraw");
	}
	acceptDraw() {
		return this.#u("acceptDraw");
	}
	declineDraw() {
		return this.#u("declineDraw");
	}
	abort() {
		return this.#u("abort");
	}
	sitOut() {
		return this.#u("sitOut");
	}
	sitIn() {
		return this.#u("sitIn");
	}
	changeTable() {
		return this.#u("changeTable");
	}
	#u(e) {
		return X(e, (t) => this.core.act(e, t));
	}
	leave() {
		return this.#t = this.table?.id ?? this.#t, X("leave", (e) => this.core.leave(e));
	}
	createRoom(e) {
		return this.#p("createRoom", (t) => this.core.room("create", { play: this.#d(e) }, t));
	}
	createParty(e) {
		return this.#p("createParty", (t) => this.core.room("create", { play: typeof e == "string" ? { queue: e } : e }, t));
	}
	publishRoom(e = !0) {
		return this.#p("publishRoom", (t) => this.core.room("publish", { listed: e }, t));
	}
	async listRooms(e = {}) {
		return Bm(await Z("listing the rooms", this.core.ask("room.list", ka, e, Aa)));
	}
	async joinRoom(e) {
		let t = typeof e == "object" && !!e?.host, n = t ? e.code : e;
		if (!/^\d{1,6}$/.test(`${n}`.trim())) throw new L(r.NOT_SENT, "a room code has six digits");
		return this.#p("joinRoom", (e) => this.core.room("enter", {
			code: Number(n),
			listed: t
		}, e));
	}
	async rematch() {
		let e = this.table?.id ?? this.#t;
		if (this.table && !this.table.ended && !this.table.released) throw new L(r.NOT_OVER, "the round is still running");
		if (!this.room && e === 0n) throw new L(r.NOT_SENT, "the player has not been at a table yet");
		return this.#p("rematch", async (t) => {
			let n = !!this.room, i = e === 0n ? r.OK : await this.core.room("rematch", { table: e }, t);
			return n ? r.OK : i;
		});
	}
	takeSeat() {
		return X("takeSeat", (e) => this.core.room("sit", {}, e));
	}
	#d(e) {
		return this.#r ||= !!e?.correspondence, Im(e);
	}
	#f() {
		if (this.core.state.room?.play?.correspondence && !this.#r) throw new L(r.NOT_SENT, "the room starts a correspondence match: first listen for \"match\" events or call matches()");
		return this.#r;
	}
	async #p(e, t) {
		await X(e, t), await this.#l();
		let { room: n } = this;
		if (!n) throw new L(r.NO_ROOM, "the player was removed from the room");
		return n;
	}
	changeRoom(e) {
		return this.#p("changeRoom", (t) => this.core.room("change", { play: "queue" in e ? e : this.#d(e) }, t));
	}
	chooseSeat(e) {
		return X("chooseSeat", (t) => this.core.room("seat", { seat: e }, t));
	}
	async ready(e = !0) {
		let t = this.core.state.room?.playRevision, n = e && this.#f();
		await this.#l(), await X("ready", (r) => this.core.room("ready", {
			playRevision: t,
			not: !e,
			correspondence: n
		}, r));
	}
	async start() {
		let e = this.#f();
		await this.#l(), await X("start", (t) => this.core.room("start", { correspondence: e }, t));
	}
	kick(e) {
		return X("kick", (t) => this.core.room("kick", { player: e }, t));
	}
	leaveRoom() {
		return X("leaveRoom", (e) => this.core.room("leave", {}, e));
	}
	async say(e, t = this.table ? "table" : "room") {
		let n = this.#m(t), r = Xm(await $m(this.core, `${t}.talk`, e, n?.id), t, n);
		for (let e of [...this.#e]) e(r);
		return r;
	}
	async chatHistory(e = this.table ? "table" : "room") {
		let t = this.#m(e);
		return (await Zm(this.core, `${e}.talk`, {}, t?.id)).lines.map((n) => Xm(n, e, t));
	}
	#m(e) {
		if (e === "table" && !this.table) throw new L(r.NOT_SEATED, "the player is at no table");
		return e === "table" ? this.table : void 0;
	}
	async friends() {
		let { friends: e } = await Z("listing the friends", this.core.ask("friend.list", Dd, {}, Od));
		return e.flatMap((e) => nh(e) ?? []);
	}
	async addFriend(e) {
		await Z("addFriend", this.core.ask("friend.ask", kd, { player: Q("player", e) }, Ad));
	}
	async addFriendByName(e) {
		if (typeof e != "string" || e === "") throw new L(r.NOT_SENT, "an account's name must be a non-empty string");
		await Z("addFriendByName", this.core.ask("friend.ask", kd, { name: e }, Ad));
	}
	async removeFriend(e) {
		await Z("removeFriend", this.core.ask("friend.drop", jd, { player: Q("player", e) }, Md));
	}
	async inviteFriend(e) {
		let t = {
			player: Q("player", e),
			room: this.core.state.room?.code
		};
		if (!t.room) throw new L(r.NO_ROOM, "the player is in no room");
		return (await Z("inviteFriend", this.core.ask("friend.invite", Nd, t, Pd))).there;
	}
	block(e) {
		return this.#h(e, !1);
	}
	unblock(e) {
		return this.#h(e, !0);
	}
	async #h(e, t) {
		await Z(t ? "unblock" : "block", this.core.ask("chat.block", xd, {
			player: Q("player", e),
			undo: t
		}, Sd));
	}
	async blocked() {
		let { players: e } = await Z("blocked", this.core.ask("chat.blocked", Cd, {}, wd));
		return e.map(({ player: e, name: t }) => ({
			player: e,
			name: t
		}));
	}
	async watch(e) {
		return yh.open(this.core, Q("table", e));
	}
	async leaderboard(e = {}) {
		let { lines: t, own: n, players: r, modes: i, partial: a } = await Z("reading the leaderboard", this.core.board(e)), o = ({ place: e, player: t, name: n, value: r }) => ({
			place: Number(e),
			player: t,
			name: n,
			value: Number(r)
		});
		return {
			lines: t.map(o),
			...n && { own: o(n) },
			players: Number(r),
			modes: i,
			partial: a
		};
	}
	async inventory(e) {
		return JSON.parse((await Z("reading the inventory", this.core.ask("inventory.get", Em, { game: e }, Om))).json);
	}
	async changeInventory(e, t, n) {
		let r = n?.idempotencyKey ?? crypto.getRandomValues(/* @__PURE__ */ new BigUint64Array(1)).join(), i = this.core.ask("inventory.change", Dm, {
			game: e,
			json: JSON.stringify(t),
			idempotencyKey: r
		}, Om);
		return JSON.parse((await Z("changing the inventory", i)).json);
	}
	app(e, t, n) {
		return this.core.app(e, t, n);
	}
	close() {
		this.core.close();
	}
};
function xh({ name: e, stakes: t, hands: n, untimed: r, modes: i, turnMs: a, rated: o, ratedChallenges: s }) {
	return {
		name: e,
		stakes: t,
		hands: n,
		untimed: r,
		...a > 0 && { turnMs: a },
		...o && { rated: o },
		...s && { ratedChallenges: s },
		modes: i.map(({ name: e, game: t, minSeats: n, seats: r, waiting: i, playing: a, openSeats: o, openEnded: s, ratingMode: c }) => ({
			name: e,
			game: t,
			minSeats: n || r,
			maxSeats: r,
			waiting: i,
			playing: a,
			...o && { openSeats: o },
			...s && { openEnded: s },
			...c && { ratingMode: c }
		}))
	};
}
function Sh({ joining: e, ticket: t, bound: n, table: r, match: i }) {
	return e ? "joining" : t ? "waiting" : n !== 0n && !r && i === void 0 ? "matched" : void 0;
}
function Ch({ ticket: e }) {
	return e?.progress?.full ? { place: e.progress.place } : void 0;
}
var wh = ({ ticket: e }) => !!e?.progress?.unsettled;
function Th({ table: e }) {
	let t = e?.seats[e.seat];
	return !(e?.ended || e?.released || t?.resigned || t?.left) && !!t?.autoPlay;
}
var Eh = ({ standby: e }) => e && {
	reason: e.reason,
	turns: e.turns
}, Dh = {
	match: (e) => e.case === "matchChanged" && uh(e.value),
	matchNews: (e) => e.case === "matchNews" && dh(e.value),
	challenge: (e) => e.case === "challengeChanged" && Ym(e.value),
	friend: (e) => e.case === "friend" && nh(e.value),
	invited: (e) => e.case === "invited" && rh(e.value),
	result: (e) => e.case === "roundResult" && fh(e.value),
	rematch: ({ case: e, value: t }) => e === "rematchOffered" && {
		table: t.table,
		player: t.by?.player ?? 0n,
		name: t.by?.name ?? ""
	}
}, Oh = [
	"prompt",
	"turn",
	"room",
	"leftRoom",
	"table",
	"draw",
	"queue",
	"capacityWait",
	"inventoryWait",
	"autoPlay",
	"standby"
], kh = {
	view: ({ table: e }) => [
		e?.view,
		e?.view,
		e
	],
	prompt: ({ table: e }) => {
		let t = e?.question;
		return t && !e.paused ? [`${e.id}/${t.number}`, {
			view: e.view,
			moves: t.moves,
			deadline: t.reserveUntil,
			...t.optional && { optional: !0 }
		}] : [];
	},
	turn: ({ table: e }) => e?.paused ? [] : [e?.turn, e?.turn],
	table: ({ table: e }) => [e, e],
	draw: ({ table: e }) => e && tl(e) ? [`${e.id}/${e.drawOffer[0]}`, e.drawOffer] : [],
	end: ({ table: e }) => e?.ended || e?.released ? [e.id, ph(e)] : [],
	lost: ({ lost: e }) => e ? [e, e] : [],
	room: (e) => [e.room, zm(e)],
	leftRoom: ({ leftRoom: e }) => e ? [`${e.revision}/${e.code}`, Vm(e)] : [],
	missedResult: ({ missedResult: e }) => e ? [e.table, fh(e)] : [],
	queue: (e) => [Sh(e), Sh(e)],
	capacityWait: (e) => [Ch(e)?.place, Ch(e)],
	inventoryWait: (e) => [wh(e) || void 0, wh(e)],
	autoPlay: (e) => [Th(e) || void 0, Th(e)],
	standby: (e) => e.standby ? [`${e.standby.reason}/${e.standby.turns}`, Eh(e)] : [],
	connection: ({ connection: e }) => [e.stage, e]
};
D();
var Ah = /*@__PURE__*/ E("Chtwa2cvd2lyZS93aXJlcGIvZGFpbHkucHJvdG8SC3RlYWhvdXNlLnYxIhsKDERhaWx5UmVxdWVzdBILCgNkYXkYASABKA0inQIKCkRhaWx5UmVwbHkSCwoDZGF5GAEgASgNEg0KBXRvZGF5GAIgASgNEg8KB2VuZHNfbXMYAyABKAQSEAoIb3BlbnNfbXMYBCABKAQSEgoKY29tbWl0bWVudBgFIAEoDBIXCg9uZXh0X2NvbW1pdG1lbnQYBiABKAwSDAoEc2VlZBgHIAEoDBImCgRtaW5lGAggASgLMhgudGVhaG91c2UudjEuRGFpbHlSZXN1bHQSJgoFZmllbGQYCSABKAsyFy50ZWFob3VzZS52MS5EYWlseUZpZWxkEigKBnJlY2VudBgKIAMoCzIYLnRlYWhvdXNlLnYxLkRhaWx5UmVzdWx0EgwKBGdhbWUYCyABKAkSDQoFcnVsZXMYDCABKAwiSAoLRGFpbHlSZXN1bHQSCwoDZGF5GAEgASgNEgwKBGRvbmUYAiABKAgSDgoGcG9pbnRzGAMgASgDEg4KBnN0cmVhaxgEIAEoDSJcCgpEYWlseUZpZWxkEg8KB3BsYXllcnMYASABKA0SDQoFYmVsb3cYAiABKA0SDAoEc2FtZRgDIAEoDRISCgptZWFuX2NlbnRzGAQgASgDEgwKBGJlc3QYBSABKAMiWwoQRGFpbHlQbGF5UmVxdWVzdBILCgNkYXkYASABKA0SDAoEbGFzdBgCIAEoBBIOCgZudW1iZXIYAyABKAQSDgoGcHJvbXB0GAQgASgEEgwKBG1vdmUYBSABKAwiTgoORGFpbHlQbGF5UmVwbHkSJwoGZXZlbnRzGAEgAygLMhcudGVhaG91c2UudjEuRGFpbHlFdmVudBITCgtuZXh0X251bWJlchgCIAEoBCIrCgpEYWlseUV2ZW50Eg4KBm51bWJlchgBIAEoBBINCgVldmVudBgCIAEoDEIhWh90ZWFob3VzZS9wa2cvd2lyZS93aXJlcGI7d2lyZXBiYgZwcm90bzM"), jh = /*@__PURE__*/ C(Ah, 0), Mh = /*@__PURE__*/ C(Ah, 1), Nh = /*@__PURE__*/ C(Ah, 2), Ph = /*@__PURE__*/ C(Ah, 3), Fh = /*@__PURE__*/ C(Ah, 4), Ih = /*@__PURE__*/ C(Ah, 5), Lh = /*@__PURE__*/ C(Ah, 6);
D();
var Rh = /*@__PURE__*/ E("Chxwa2cvd2lyZS93aXJlcGIvbGFkZGVyLnByb3RvEgt0ZWFob3VzZS52MSIPCg1MYWRkZXJSZXF1ZXN0Ii8KC0xhZGRlclJlcGx5EiAKBXJ1bmdzGAEgAygLMhEudGVhaG91c2UudjEuUnVuZyJPCgRSdW5nEg4KBnBsYXllchgBIAEoBBIMCgRuYW1lGAIgASgJEg0KBWRlYWxzGAMgASgEEgwKBG1lYW4YBCABKAMSDAoEc3VyZRgFIAEoAyIvChFMYWRkZXJQbGF5UmVxdWVzdBIMCgR0dXJuGAEgASgEEgwKBG1vdmUYAiABKAwiegoPTGFkZGVyUGxheVJlcGx5EgwKBHR1cm4YASABKAQSDAoEZ2FtZRgCIAEoCRINCgVydWxlcxgDIAEoDBIMCgR2aWV3GAQgASgMEg4KBnByb21wdBgFIAEoDBIeCgNvd24YBiABKAsyES50ZWFob3VzZS52MS5SdW5nQiFaH3RlYWhvdXNlL3BrZy93aXJlL3dpcmVwYjt3aXJlcGJiBnByb3RvMw"), zh = /*@__PURE__*/ C(Rh, 0), Bh = /*@__PURE__*/ C(Rh, 1), Vh = /*@__PURE__*/ C(Rh, 2), Hh = /*@__PURE__*/ C(Rh, 3), Uh = /*@__PURE__*/ C(Rh, 4);
D(), ds();
var $ = /*@__PURE__*/ E("Chxwa2cvd2lyZS93aXJlcGIvcmVwbGF5LnByb3RvEgt0ZWFob3VzZS52MSJsCg1FdmVudHNSZXF1ZXN0Eg0KBXRhYmxlGAEgASgEEgwKBGhhbmQYAiABKA0SDAoEZnJvbRgDIAEoDRITCgZkZWx0YXMYBCABKA1IAIgBARIQCghvd25fc2VhdBgFIAEoCEIJCgdfZGVsdGFzImkKC0V2ZW50c1JlcGx5EiMKBGhhbmQYASABKAsyFS50ZWFob3VzZS52MS5IYW5kSW5mbxINCgV0b3RhbBgCIAEoDRImCgZldmVudHMYAyADKAsyFi50ZWFob3VzZS52MS5IYW5kRXZlbnQirAEKCEhhbmRJbmZvEg0KBXRhYmxlGAEgASgEEgwKBGhhbmQYAiABKA0SIwoGb3BlbmVkGAMgASgLMhMudGVhaG91c2UudjEuT3BlbmVkEg4KBmRlYWxlchgEIAEoDRIOCgZzY29yZXMYBSADKAMSDgoGdG90YWxzGAYgAygDEg8KB3N1bW1hcnkYByABKAwSDAoEc2VhdBgIIAEoDRIPCgdwYXJ0aWFsGAkgASgIIn8KCUhhbmRFdmVudBINCgVhdF9tcxgBIAEoDRIMCgRzdGVwGAIgASgNEiQKBHRvbGQYAyADKAsyFi50ZWFob3VzZS52MS5TZWF0c1RvbGQSLwoJYXV0b19wbGF5GAQgASgLMhwudGVhaG91c2UudjEuQXV0b1BsYXlDaGFuZ2VkIkYKCVNlYXRzVG9sZBINCgVzZWF0cxgBIAMoDRIMCgRnYW1lGAIgASgMEhIKBWRlbHRhGAMgASgMSACIAQFCCAoGX2RlbHRhIisKDFNoYXJlUmVxdWVzdBINCgV0YWJsZRgBIAEoBBIMCgRoYW5kGAIgASgNIkcKClNoYXJlUmVwbHkSDAoEbGluaxgBIAEoCRIOCgZoaWRkZW4YAiABKAgSDAoEZnVsbBgDIAEoCBINCgVlbmRlZBgEIAEoCCIOCgxMaW5rc1JlcXVlc3QiPgoKTGlua3NSZXBseRIgCgVsaW5rcxgBIAMoCzIRLnRlYWhvdXNlLnYxLkxpbmsSDgoGaGlkZGVuGAIgASgIIkIKBExpbmsSDAoEbGluaxgBIAEoCRINCgV0YWJsZRgCIAEoBBIMCgRoYW5kGAMgASgNEg8KB3RpbWVfbXMYBCABKAMiHgoOVW5zaGFyZVJlcXVlc3QSDAoEbGluaxgBIAEoCSIOCgxVbnNoYXJlUmVwbHkiSwoNU2hhcmVkUmVxdWVzdBIMCgRsaW5rGAEgASgJEgwKBGZyb20YAiABKA0SEwoGZGVsdGFzGAMgASgNSACIAQFCCQoHX2RlbHRhcyIdCgtIaWRlUmVxdWVzdBIOCgZoaWRkZW4YASABKAgiCwoJSGlkZVJlcGx5IjsKDkFuYWx5c2VSZXF1ZXN0Eg0KBXRhYmxlGAEgASgEEgwKBGhhbmQYAiABKA0SDAoEc2VhdBgDIAEoDSJdCgxBbmFseXNlUmVwbHkSEAoIYWNjdXJhY3kYASABKA0SDwoHY2hvaWNlcxgCIAEoDRIqCgpqdWRnZW1lbnRzGAMgAygLMhYudGVhaG91c2UudjEuSnVkZ2VtZW50IjYKCUp1ZGdlbWVudBIMCgRzdGVwGAEgASgNEg0KBXdvcnN0GAIgASgNEgwKBGdhbWUYAyABKAwiVgoMQWdhaW5SZXF1ZXN0Eg0KBXRhYmxlGAEgASgEEgwKBGhhbmQYAiABKA0SDAoEc2VhdBgDIAEoDRIMCgRzdGVwGAQgASgNEg0KBW1vdmVzGAUgAygMIm8KCkFnYWluUmVwbHkSDAoEdmlldxgBIAEoDBIOCgZldmVudHMYAiADKAwSDgoGcHJvbXB0GAMgASgMEgwKBGhpbnQYBCABKAwSJQoFZW5kZWQYBSABKAsyFi50ZWFob3VzZS52MS5IYW5kRW5kZWQiHQoNVXBsb2FkUmVxdWVzdBIMCgRmaWxlGAEgASgMIioKC1VwbG9hZFJlcGx5Eg0KBXRhYmxlGAEgASgEEgwKBGhhbmQYAiABKA1CIVofdGVhaG91c2UvcGtnL3dpcmUvd2lyZXBiO3dpcmVwYmIGcHJvdG8z", [M]), Wh = /*@__PURE__*/ C($, 0), Gh = /*@__PURE__*/ C($, 1), Kh = /*@__PURE__*/ C($, 2), qh = /*@__PURE__*/ C($, 3), Jh = /*@__PURE__*/ C($, 4), Yh = /*@__PURE__*/ C($, 5), Xh = /*@__PURE__*/ C($, 6), Zh = /*@__PURE__*/ C($, 7), Qh = /*@__PURE__*/ C($, 8), $h = /*@__PURE__*/ C($, 9), eg = /*@__PURE__*/ C($, 10), tg = /*@__PURE__*/ C($, 11), ng = /*@__PURE__*/ C($, 12), rg = /*@__PURE__*/ C($, 13), ig = /*@__PURE__*/ C($, 14), ag = /*@__PURE__*/ C($, 15), og = /*@__PURE__*/ C($, 16), sg = /*@__PURE__*/ C($, 17), cg = /*@__PURE__*/ C($, 18), lg = /*@__PURE__*/ C($, 19), ug = /*@__PURE__*/ C($, 20), dg = /*@__PURE__*/ C($, 21), fg = /* @__PURE__ */ n({
	AgainReplySchema: () => lg,
	AgainRequestSchema: () => cg,
	AnalyseReplySchema: () => og,
	AnalyseRequestSchema: () => ag,
	App: () => zc,
	AppReplySchema: () => Ts,
	AppRequestSchema: () => ws,
	ArchiveEntrySchema: () => Wc,
	ArchiveEntry_Kind: () => Gc,
	ArchiveEntry_KindSchema: () => Kc,
	AskFriendReplySchema: () => Ad,
	AskFriendRequestSchema: () => kd,
	AttachReplySchema: () => fc,
	AttachRequestSchema: () => dc,
	AuthOptionsReplySchema: () => Cs,
	AuthOptionsRequestSchema: () => Ss,
	AuthorizeReplySchema: () => vs,
	AuthorizeRequestSchema: () => _s,
	AutoPlay: () => Ic,
	AutoPlayChangedSchema: () => Ko,
	AutoPlayChanged_Reason: () => qo,
	AutoPlayChanged_ReasonSchema: () => Jo,
	AutoPlaySchema: () => Lc,
	BindingReplySchema: () => ac,
	BindingRequestSchema: () => ic,
	BlockReplySchema: () => Sd,
	BlockRequestSchema: () => xd,
	BlockedReplySchema: () => wd,
	BlockedRequestSchema: () => Cd,
	Board: () => Rc,
	BoardLineSchema: () => Mc,
	BoardReplySchema: () => jc,
	BoardRequestSchema: () => Ac,
	BotSchema: () => Gs,
	BotsReplySchema: () => Ws,
	BotsRequestSchema: () => Us,
	ByeSchema: () => $i,
	BystanderSchema: () => jo,
	CallSchema: () => Gi,
	CancelReplySchema: () => tc,
	CancelRequestSchema: () => ec,
	ChallengeChangedSchema: () => oo,
	ChallengeChanged_Kind: () => so,
	ChallengeChanged_KindSchema: () => co,
	ChallengeReplySchema: () => Fl,
	ChallengeRequestSchema: () => Pl,
	ChallengeSchema: () => Ol,
	ChallengeSeatSchema: () => jl,
	ChallengeSendRequestSchema: () => Ml,
	Challenge_State: () => kl,
	Challenge_StateSchema: () => Al,
	ChatLineSchema: () => Ya,
	ChatLine_Emote: () => Xa,
	ChatLine_EmoteSchema: () => Za,
	ClosedSchema: () => Fo,
	Code: () => r,
	CodeSchema: () => na,
	CodesReplySchema: () => Rs,
	CodesRequestSchema: () => Ls,
	CommittedSchema: () => Vo,
	DailyEventSchema: () => Lh,
	DailyFieldSchema: () => Ph,
	DailyPlayReplySchema: () => Ih,
	DailyPlayRequestSchema: () => Fh,
	DailyReplySchema: () => Mh,
	DailyRequestSchema: () => jh,
	DailyResultSchema: () => Nh,
	DelayedSchema: () => Ho,
	DeleteReplySchema: () => Hs,
	DeleteRequestSchema: () => Vs,
	DetachReplySchema: () => mc,
	DetachRequestSchema: () => pc,
	DetachedSchema: () => wo,
	DeviceSchema: () => Ms,
	DrawOfferSchema: () => No,
	DropBotReplySchema: () => Ys,
	DropBotRequestSchema: () => Js,
	DropFriendReplySchema: () => Md,
	DropFriendRequestSchema: () => jd,
	EndDelayedSchema: () => Uo,
	Ending: () => ls,
	EndingSchema: () => us,
	EnterChatReplySchema: () => sd,
	EnterChatRequestSchema: () => od,
	EnvelopeSchema: () => Bi,
	EventsReplySchema: () => Gh,
	EventsRequestSchema: () => Wh,
	ExchangeReplySchema: () => bs,
	ExchangeRequestSchema: () => ys,
	FinishedHandSchema: () => is,
	FormingSchema: () => uc,
	FriendSchema: () => da,
	Friend_Presence: () => ma,
	Friend_PresenceSchema: () => ha,
	Friend_State: () => fa,
	Friend_StateSchema: () => pa,
	FriendsReplySchema: () => Od,
	FriendsRequestSchema: () => Dd,
	GoingAwaySchema: () => Qi,
	GuestRequestSchema: () => fs,
	HandArchiveSchema: () => Hc,
	HandEndedSchema: () => Yo,
	HandEventSchema: () => qh,
	HandInfoSchema: () => Kh,
	HandLineSchema: () => kc,
	HandReplySchema: () => Pc,
	HandRequestSchema: () => Nc,
	HandSettledSchema: () => Xo,
	HandStartedSchema: () => Wo,
	HandsReplySchema: () => Oc,
	HandsRequestSchema: () => Dc,
	HelloSchema: () => Vi,
	HideReplySchema: () => ig,
	HideRequestSchema: () => rg,
	HintsReplySchema: () => em,
	HintsRequestSchema: () => $p,
	HttpLoginSchema: () => ks,
	HttpOidcSchema: () => gs,
	HttpRegisterSchema: () => Os,
	HttpResumeSchema: () => Ds,
	HttpSchema: () => ta,
	InventoryChangeRequestSchema: () => Dm,
	InventoryReplySchema: () => Om,
	InventoryRequestSchema: () => Em,
	InviteReplySchema: () => Pd,
	InviteRequestSchema: () => Nd,
	InvitedSchema: () => ga,
	JoinReplySchema: () => $s,
	JoinRequestSchema: () => Qs,
	JudgementSchema: () => sg,
	LadderPlayReplySchema: () => Uh,
	LadderPlayRequestSchema: () => Hh,
	LadderReplySchema: () => Bh,
	LadderRequestSchema: () => zh,
	LeaveChatReplySchema: () => ld,
	LeaveChatRequestSchema: () => cd,
	LeaveReplySchema: () => wc,
	LeaveRequestSchema: () => Cc,
	LimitSchema: () => Do,
	LinesReplySchema: () => pd,
	LinesRequestSchema: () => fd,
	LinkSchema: () => $h,
	LinksReplySchema: () => Qh,
	LinksRequestSchema: () => Zh,
	ListReplySchema: () => sc,
	ListRequestSchema: () => oc,
	ListedRoomSchema: () => ja,
	LoginReplySchema: () => Es,
	LoginRequestSchema: () => ms,
	LogoutReplySchema: () => Zs,
	LogoutRequestSchema: () => Xs,
	MaintenanceSchema: () => go,
	MakeBotReplySchema: () => qs,
	MakeBotRequestSchema: () => Ks,
	MatchCancelReplySchema: () => Wl,
	MatchCancelRequestSchema: () => Ul,
	MatchChangedSchema: () => ro,
	MatchChanged_Kind: () => N,
	MatchChanged_KindSchema: () => io,
	MatchJoinReplySchema: () => Hl,
	MatchJoinRequestSchema: () => Vl,
	MatchListReplySchema: () => Bl,
	MatchListRequestSchema: () => zl,
	MatchNewsSchema: () => ao,
	MatchRematchRequestSchema: () => Nl,
	MatchResultReplySchema: () => Kl,
	MatchResultRequestSchema: () => Gl,
	MatchSchema: () => Il,
	MatchSeenReplySchema: () => Jl,
	MatchSeenRequestSchema: () => ql,
	MatchTalkRequestSchema: () => Yl,
	MatchTicketSchema: () => Rl,
	Match_State: () => H,
	Match_StateSchema: () => Ll,
	MatchedSchema: () => So,
	Matches: () => Xl,
	MissedSchema: () => ho,
	ModeInfoSchema: () => lc,
	ModeRecordSchema: () => Ld,
	ModeratedSchema: () => ya,
	MoveReplySchema: () => gc,
	MoveRequestSchema: () => hc,
	MovingSchema: () => yo,
	NewsReplySchema: () => Bd,
	NewsRequestSchema: () => zd,
	NewsSchema: () => _a,
	NoticeSchema: () => no,
	OidcProviderSchema: () => xs,
	OidcRequestSchema: () => hs,
	OpenPromptSchema: () => as,
	OpenedSchema: () => Eo,
	Out: () => ss,
	OutSchema: () => cs,
	PasswordReplySchema: () => Is,
	PasswordRequestSchema: () => Fs,
	PausedSchema: () => Io,
	PersonReplySchema: () => Id,
	PersonRequestSchema: () => Fd,
	PersonSchema: () => ua,
	PingSchema: () => Ui,
	PlainHandSchema: () => Uc,
	PongSchema: () => Wi,
	PreviousHandSchema: () => os,
	ProfileReplySchema: () => Ec,
	ProfileRequestSchema: () => Tc,
	ProgressSchema: () => xo,
	ProlongedSchema: () => Bo,
	PromptSchema: () => Go,
	PublicHandSchema: () => Rd,
	PushSchema: () => qi,
	Push_Coding: () => Xi,
	Push_CodingSchema: () => Zi,
	Push_Kind: () => Ji,
	Push_KindSchema: () => Yi,
	QueueInfoSchema: () => cc,
	RatingChangeSchema: () => $o,
	ReadTalkReplySchema: () => bd,
	ReadTalkRequestSchema: () => yd,
	ReadySchema: () => Po,
	ReleasedSchema: () => ts,
	RematchDeclinedSchema: () => fo,
	RematchOfferedSchema: () => uo,
	RemovedSchema: () => va,
	RenameReplySchema: () => Ps,
	RenameRequestSchema: () => Ns,
	RenewedSchema: () => _o,
	ReplySchema: () => Ki,
	ReportLineReplySchema: () => Ed,
	ReportLineRequestSchema: () => Td,
	ReportReplySchema: () => vc,
	ReportRequestSchema: () => _c,
	ResignedSchema: () => Lo,
	ResumeRequestSchema: () => ps,
	RevealedSchema: () => es,
	RoomChangeRequestSchema: () => Ia,
	RoomCreateRequestSchema: () => Ea,
	RoomDeclineReplySchema: () => Ha,
	RoomDeclineRequestSchema: () => Va,
	RoomEnterRequestSchema: () => Da,
	RoomInvitationReplySchema: () => Na,
	RoomInvitationRequestSchema: () => Ma,
	RoomKickRequestSchema: () => Ra,
	RoomLeaveRequestSchema: () => Pa,
	RoomLeftSchema: () => Sa,
	RoomListReplySchema: () => Aa,
	RoomListRequestSchema: () => ka,
	RoomMemberSchema: () => Ca,
	RoomPlaySchema: () => wa,
	RoomPublishRequestSchema: () => Oa,
	RoomReadyRequestSchema: () => Fa,
	RoomRematchRequestSchema: () => Ba,
	RoomReplySchema: () => Ta,
	RoomSchema: () => xa,
	RoomSeatRequestSchema: () => La,
	RoomShowRequestSchema: () => Wa,
	RoomSitRequestSchema: () => Ua,
	RoomStartRequestSchema: () => za,
	RoundEndedSchema: () => Zo,
	RoundResultSchema: () => lo,
	RungSchema: () => Vh,
	SaidReplySchema: () => hd,
	SaidRequestSchema: () => md,
	SaidSchema: () => Qa,
	SayReplySchema: () => dd,
	SayRequestSchema: () => ud,
	Scope: () => aa,
	ScopeSchema: () => oa,
	ScreenReplySchema: () => qa,
	ScreenRequestSchema: () => Ka,
	ScreenSchema: () => Ga,
	SeatChangedSchema: () => ko,
	SeatClockSchema: () => zo,
	SeatInfoSchema: () => Oo,
	SeatResultSchema: () => Qo,
	SeatStatusSchema: () => Mo,
	SeatingSchema: () => Ao,
	SeatsToldSchema: () => Jh,
	SettingsReplySchema: () => js,
	SettingsRequestSchema: () => As,
	ShareReplySchema: () => Xh,
	ShareRequestSchema: () => Yh,
	SharedRequestSchema: () => ng,
	SignOutReplySchema: () => Bs,
	SignOutRequestSchema: () => zs,
	TableAction: () => F,
	TableActionSchema: () => Fc,
	TableEventSchema: () => To,
	TableViewSchema: () => rs,
	TalkReplySchema: () => eo,
	TalkRequestSchema: () => $a,
	TalkSchema: () => vd,
	TalksReplySchema: () => _d,
	TalksRequestSchema: () => gd,
	TermsSchema: () => ea,
	TileField: () => sa,
	TileFieldSchema: () => ca,
	TurnSchema: () => Ro,
	UnplayableSchema: () => bo,
	UnqueuedSchema: () => Co,
	UnseatedSchema: () => ns,
	UnshareReplySchema: () => tg,
	UnshareRequestSchema: () => eg,
	UnwatchReplySchema: () => Sc,
	UnwatchRequestSchema: () => xc,
	UploadReplySchema: () => dg,
	UploadRequestSchema: () => ug,
	WaitingSchema: () => vo,
	WatchReplySchema: () => bc,
	WatchRequestSchema: () => yc,
	WatchedItemSchema: () => mo,
	WatchedSchema: () => po,
	WelcomeSchema: () => Hi,
	Where: () => ra,
	WhereSchema: () => ia,
	WithdrawReplySchema: () => rc,
	WithdrawRequestSchema: () => nc,
	file_pkg_wire_wirepb_archive: () => Vc,
	file_pkg_wire_wirepb_challenge: () => B,
	file_pkg_wire_wirepb_chat: () => j,
	file_pkg_wire_wirepb_correspondence: () => V,
	file_pkg_wire_wirepb_daily: () => Ah,
	file_pkg_wire_wirepb_envelope: () => O,
	file_pkg_wire_wirepb_hints: () => Qp,
	file_pkg_wire_wirepb_inventory: () => Tm,
	file_pkg_wire_wirepb_ladder: () => Rh,
	file_pkg_wire_wirepb_methods: () => P,
	file_pkg_wire_wirepb_people: () => k,
	file_pkg_wire_wirepb_replay: () => $,
	file_pkg_wire_wirepb_room: () => A,
	file_pkg_wire_wirepb_social: () => W,
	file_pkg_wire_wirepb_table: () => M
});
tm(), I(), al(), I(), i();
async function pg(e, t = {}) {
	if (!/^(http|ws)s?:\/\//.test(e)) throw TypeError(`"${e}" is not a gateway URL such as http://127.0.0.1:7700`);
	e = new URL(e.replace(/^ws/, "http")).origin;
	let { token: n, idToken: i, name: a = "", password: o, timeout: s = 3e4, program: c = "teahouse-client" } = t, l = typeof location < "u", u = t.cookie ?? (l && !n), d = t.WebSocket ?? WebSocket, f = rf(`${e.replace(/^http/, "ws")}/ws`, (e, t) => new d(e, t)), ee = "", te = u ? void 0 : (e) => f({
		...e,
		closed: (t) => {
			ee = `: ${t.message}`, e.closed(t);
		}
	}), ne = t.standby && u && typeof document < "u" ? wm(e, t.needsSession) : void 0, p = sm({
		url: e,
		program: c,
		token: n,
		socket: te,
		tab: ne,
		viewDeltas: t.viewDeltas
	});
	async function re() {
		return n && !u ? p.resume() : i === void 0 ? o === void 0 ? u && await p.resume() === r.OK ? r.OK : p.guest(a) : p.enter("login", {
			name: a,
			password: o
		}) : p.enter("oidc", { idToken: i });
	}
	let ie, ae;
	try {
		await new Promise((t, n) => {
			let i = l && location.origin !== e ? `; does the gateway have --origin ${location.origin}?` : "";
			ie = setTimeout(() => n(new L(r.UNAVAILABLE, `no login at ${e} within ${s} ms${ee}${i}`)), s), re().then((e) => {
				if (e !== r.OK) return n(new L(e, p.state.connection.detail ?? "the login failed"));
				ae = p.subscribe(({ connection: { stage: e, code: r, detail: i }, standby: a }) => {
					if (e === "online" || a) return t();
					(e === "out" || e === "ended") && n(new L(r, i || "the login failed"));
				});
			}, n);
		});
	} catch (e) {
		throw p.close(), e;
	} finally {
		clearTimeout(ie), ae?.();
	}
	return new bh(p);
}
export { r as Code, bh as GameClient, L as Refused, pg as connect, nl as mayAbort, tl as mayAcceptDraw, rl as mayLeave, el as mayOfferDraw, sm as openClient, fg as protocol, ol as timeLeft, rf as webSocket };
