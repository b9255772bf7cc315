var hg = Object.defineProperty, e = (e, t, n) => () => {
	if (n) throw n[0];
	try {
		return e && (t = e(e = 0)), t;
	} catch (e) {
		throw n = [e], e;
	}
}, t = (e, t) => {
	let n = Object.setPrototypeOf({}, null);
	for (var r in e) hg(n, r, {
		get: e[r],
		enumerable: !0
	});
	return t & 1 || hg(n, Symbol.toStringTag, { value: "Module" }), t & 2 ? n : Object.preventExtensions(n);
}, z, i = e((() => {
	z = /* @__PURE__ */ function(e) {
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
var s, c = e((() => {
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
	let n = 0, r = 0;
	function i(t, i) {
		let a = Number(e.slice(t, i));
		r *= 1e6, (n = n * 1e6 + a) >= ne && (r += n / ne | 0, n %= ne);
	}
	return i(-24, -18), i(-18, -12), i(-12, -6), i(-6), t ? ee(n, r) : f(n, r);
}
function d(e, t) {
	if ({lo: e, hi: t} = function(e, t) {
		return {
			lo: e >>> 0,
			hi: t >>> 0
		};
	}(e, t), t <= 2097151) return String(ne * t + e);
	let n = e & 0xffffff, r = (e >>> 24 | t << 8) & 0xffffff, i = t >> 16 & 65535, a = n + r * 6777216 + i * 6710656, o = r + i * 8147497, s = i * 2;
	return a >= 1e7 && (o += Math.floor(a / 1e7), a %= 1e7), o >= 1e7 && (s += Math.floor(o / 1e7), o %= 1e7), s.toString() + re(o) + re(a);
}
function f(e, t) {
	return {
		lo: e | 0,
		hi: t | 0
	};
}
function ee(e, t) {
	return t = ~t, e ? e = ~e + 1 : t += 1, f(e, t);
}
function te() {
	let e = this.buf[this.pos++];
	if (!(e & 128)) return this.assertBounds(), e;
	let t = e & 127;
	if (e = this.buf[this.pos++], t |= (e & 127) << 7, !(e & 128) || (e = this.buf[this.pos++], t |= (e & 127) << 14, !(e & 128)) || (e = this.buf[this.pos++], t |= (e & 127) << 21, !(e & 128))) return this.assertBounds(), t;
	e = this.buf[this.pos++], t |= (e & 15) << 28;
	for (let t = 5; e & 128 && t < 10; t++) e = this.buf[this.pos++];
	if (e & 128) throw Error("invalid varint");
	return this.assertBounds(), t >>> 0;
}
var ne, re, ie = e((() => {
	ne = 4294967296, re = (e) => {
		let t = String(e);
		return "0000000".slice(t.length) + t;
	};
}));
function ae(e) {
	if (!/^-?[0-9]+$/.test(e)) throw Error("invalid int64: " + e);
}
function oe(e) {
	if (!/^[0-9]+$/.test(e)) throw Error("invalid uint64: " + e);
}
var p, se = e((() => {
	ie(), p = /*@__PURE__*/ function() {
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
				return typeof e != "string" && (e = e.toString()), ae(e), e;
			},
			uParse(e) {
				return typeof e != "string" && (e = e.toString()), oe(e), e;
			},
			enc(e) {
				return typeof e != "string" && (e = e.toString()), ae(e), u(e);
			},
			uEnc(e) {
				return typeof e != "string" && (e = e.toString()), oe(e), u(e);
			},
			dec(e, t) {
				return function(e, t) {
					let n = f(e, t), r = n.hi & 0x80000000;
					r && (n = ee(n.lo, n.hi));
					let i = d(n.lo, n.hi);
					return r ? "-" + i : i;
				}(e, t);
			},
			uDec(e, t) {
				return d(e, t);
			}
		};
	}();
})), m, h = e((() => {
	{
		let e = m ||= {};
		e[e.DOUBLE = 1] = "DOUBLE", e[e.FLOAT = 2] = "FLOAT", e[e.INT64 = 3] = "INT64", e[e.UINT64 = 4] = "UINT64", e[e.INT32 = 5] = "INT32", e[e.FIXED64 = 6] = "FIXED64", e[e.FIXED32 = 7] = "FIXED32", e[e.BOOL = 8] = "BOOL", e[e.STRING = 9] = "STRING", e[e.BYTES = 12] = "BYTES", e[e.UINT32 = 13] = "UINT32", e[e.SFIXED32 = 15] = "SFIXED32", e[e.SFIXED64 = 16] = "SFIXED64", e[e.SINT32 = 17] = "SINT32", e[e.SINT64 = 18] = "SINT64";
	}
}));
function ce(e, t) {
	switch (e) {
		case m.STRING: return "";
		case m.BOOL: return !1;
		case m.DOUBLE:
		case m.FLOAT: return 0;
		case m.INT64:
		case m.UINT64:
		case m.SFIXED64:
		case m.FIXED64:
		case m.SINT64: return t ? "0" : p.zero;
		case m.BYTES: return /* @__PURE__ */ new Uint8Array();
		default: return 0;
	}
}
function le(e, t) {
	switch (e) {
		case m.BOOL: return t === !1;
		case m.STRING: return t === "";
		case m.BYTES: return t instanceof Uint8Array && !t.byteLength;
		case m.DOUBLE:
		case m.FLOAT: return Object.is(t, 0);
		default: return t == 0;
	}
}
var ue = e((() => {
	se(), h();
}));
function de(e, t) {
	let n = t.localName;
	if (t.oneof) return e[t.oneof.localName].case === n;
	if (t.presence != me) return e[n] !== void 0 && Object.prototype.hasOwnProperty.call(e, n);
	switch (t.fieldKind) {
		case "list": return e[n].length > 0;
		case "map": return Object.keys(e[n]).length > 0;
		case "scalar": return !le(t.scalar, e[n]);
		case "enum": return e[n] !== t.enum.values[0].number;
	}
	throw Error("message field with implicit presence");
}
function fe(e, t) {
	return Object.prototype.hasOwnProperty.call(e, t) && e[t] !== void 0;
}
function pe(e, t, n) {
	t === "__proto__" ? Object.defineProperty(e, "__proto__", {
		value: n,
		writable: !0,
		enumerable: !0,
		configurable: !0
	}) : e[t] = n;
}
var me, g, he = e((() => {
	ue(), me = 2, g = Symbol.for("reflect unsafe local");
}));
function ge(e) {
	for (let t of e.field) fe(t, "jsonName") || (t.jsonName = a(t.name));
	e.nestedType.forEach(ge);
}
var _e = e((() => {
	c(), he();
}));
function ve(e, t) {
	let n = e.values.find((e) => e.name === t);
	if (!n) throw Error(`cannot parse ${e} default value: ${t}`);
	return n.number;
}
function ye(e, t) {
	switch (e) {
		case m.STRING: return t;
		case m.BYTES: {
			let n = be(t);
			if (n === !1) throw Error(`cannot parse ${m[e]} default value: ${t}`);
			return n;
		}
		case m.INT64:
		case m.SFIXED64:
		case m.SINT64: return p.parse(t);
		case m.UINT64:
		case m.FIXED64: return p.uParse(t);
		case m.DOUBLE:
		case m.FLOAT: switch (t) {
			case "inf": return 1e400;
			case "-inf": return -1e400;
			case "nan": return NaN;
			default: return parseFloat(t);
		}
		case m.BOOL: return t === "true";
		case m.INT32:
		case m.UINT32:
		case m.SINT32:
		case m.FIXED32:
		case m.SFIXED32: return parseInt(t, 10);
	}
}
function be(e) {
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
	for (; n.next();) if (n.c === "\\") {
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
				let i = p.uEnc(e + r), a = /* @__PURE__ */ new Uint8Array(8), o = new DataView(a.buffer);
				o.setInt32(0, i.lo, !0), o.setInt32(4, i.hi, !0), t.push(a[0], a[1], a[2], a[3], a[4], a[5], a[6], a[7]);
			}
		}
	} else t.push(n.c.charCodeAt(0));
	return new Uint8Array(t);
}
var xe = e((() => {
	h(), se();
}));
function* Se(e) {
	switch (e.kind) {
		case "file":
			for (let t of e.messages) yield t, yield* Se(t);
			yield* e.enums, yield* e.services, yield* e.extensions;
			break;
		case "message":
			for (let t of e.nestedMessages) yield t, yield* Se(t);
			yield* e.nestedEnums, yield* e.nestedExtensions;
	}
}
function Ce() {
	if (!Te) {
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
				})).decode(t) : n.decode(t);
			},
			checkUtf8(e) {
				try {
					return encodeURIComponent(e), !0;
				} catch {
					return !1;
				}
			}
		};
		t.encodeInto && (i.encodeUtf8Into = t.encodeInto.bind(t));
		let a = String.prototype.isWellFormed;
		a && (i.checkUtf8 = (e) => a.call(e)), function(e) {
			Te = Object.assign(Object.assign({}, e), { encodeUtf8Into: e.encodeUtf8Into ?? we(e.encodeUtf8.bind(e)) });
		}(i);
	}
	return Te;
}
function we(e) {
	return (t, n) => {
		let r = e(t);
		return n.set(r), { written: r.byteLength };
	};
}
var Te, Ee = e((() => {}));
function et(e) {
	return e < 128 ? 1 : e < 16384 ? 2 : e < 2097152 ? 3 : e < 268435456 ? 4 : 5;
}
function tt(e) {
	if (typeof e == "string") e = Number(e);
	else if (typeof e != "number") throw Error("invalid int32: " + typeof e);
	if (!Number.isInteger(e) || e > 0x7fffffff || e < -0x80000000) throw Error("invalid int32: " + e);
}
function nt(e) {
	if (typeof e == "string") e = Number(e);
	else if (typeof e != "number") throw Error("invalid uint32: " + typeof e);
	if (!Number.isInteger(e) || e > 0xffffffff || e < 0) throw Error("invalid uint32: " + e);
}
var _, rt, it, at, ot, st, ct, lt, ut = e((() => {
	ie(), se(), Ee();
	{
		let e = _ ||= {};
		e[e.Varint = 0] = "Varint", e[e.Bit64 = 1] = "Bit64", e[e.LengthDelimited = 2] = "LengthDelimited", e[e.StartGroup = 3] = "StartGroup", e[e.EndGroup = 4] = "EndGroup", e[e.Bit32 = 5] = "Bit32";
	}
	rt = class {
		constructor(e) {
			this.stackPos = [], this.encodeUtf8Into = e ? we(e) : Ce().encodeUtf8Into, this.buffer = ot, this.viewCache = st, this.pos = 0;
		}
		ensureCapacity(e) {
			let t = this.pos + e;
			if (t > this.buffer.length) {
				let e = this.buffer.length || it;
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
			return this.stackPos.push(this.pos), this.ensureCapacity(at), this.buffer[this.pos++] = 0, this;
		}
		join() {
			let e = this.stackPos.pop();
			if (e === void 0) throw Error("invalid state, fork stack empty");
			let t = this.pos - e - at, n = et(t);
			return n > at && (this.ensureCapacity(n - at), this.buffer.copyWithin(e + n, e + at, this.pos)), this.pos = e, this.uint32(t), this.pos += t, this;
		}
		tag(e, t) {
			return this.uint32((e << 3 | t) >>> 0);
		}
		raw(e) {
			return this.ensureCapacity(e.length), this.buffer.set(e, this.pos), this.pos += e.length, this;
		}
		uint32(e) {
			if (nt(e), this.ensureCapacity(5), e < 128) return this.buffer[this.pos++] = e, this;
			for (; e > 127;) this.buffer[this.pos++] = e & 127 | 128, e >>>= 7;
			return this.buffer[this.pos++] = e, this;
		}
		int32(e) {
			if (tt(e), e >= 0) return this.uint32(e);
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
			if (t <= ct) {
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
			let n = et(t), r = this.buffer, i = this.pos, { written: a } = this.encodeUtf8Into(e, r.subarray(i + n)), o = et(a);
			return o != n && r.copyWithin(i + o, i + n, i + n + a), this.uint32(a), this.pos += a, this;
		}
		float(e) {
			return function(e) {
				if (typeof e == "string") {
					let t = e;
					if (e = Number(e), Number.isNaN(e) && t !== "NaN") throw Error("invalid float32: " + t);
				} else if (typeof e != "number") throw Error("invalid float32: " + typeof e);
				if (!Number.isFinite(Math.fround(e)) && Number.isFinite(e)) throw Error("invalid float32: " + e);
			}(e), this.ensureCapacity(4), this.view().setFloat32(this.pos, e, !0), this.pos += 4, this;
		}
		double(e) {
			return this.ensureCapacity(8), this.view().setFloat64(this.pos, e, !0), this.pos += 8, this;
		}
		fixed32(e) {
			return nt(e), this.ensureCapacity(4), this.view().setUint32(this.pos, e, !0), this.pos += 4, this;
		}
		sfixed32(e) {
			return tt(e), this.ensureCapacity(4), this.view().setInt32(this.pos, e, !0), this.pos += 4, this;
		}
		sint32(e) {
			return tt(e), this.uint32((e << 1 ^ e >> 31) >>> 0);
		}
		sfixed64(e) {
			let t = p.enc(e);
			this.ensureCapacity(8);
			let n = this.view();
			return n.setInt32(this.pos, t.lo, !0), n.setInt32(this.pos + 4, t.hi, !0), this.pos += 8, this;
		}
		fixed64(e) {
			let t = p.uEnc(e);
			this.ensureCapacity(8);
			let n = this.view();
			return n.setInt32(this.pos, t.lo, !0), n.setInt32(this.pos + 4, t.hi, !0), this.pos += 8, this;
		}
		int64(e) {
			let t = p.enc(e);
			return this.writeVarint64(t.lo, t.hi);
		}
		sint64(e) {
			let t = p.enc(e), n = t.hi >> 31, r = t.lo << 1 ^ n, i = (t.hi << 1 | t.lo >>> 31) ^ n;
			return this.writeVarint64(r, i);
		}
		uint64(e) {
			let t = p.uEnc(e);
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
	}, it = 128, at = 1, ot = /* @__PURE__ */ new Uint8Array(), st = new DataView(ot.buffer), ct = 32, lt = class {
		constructor(e, t = Ce().decodeUtf8) {
			this.decodeUtf8 = t, this.varint64Lo = 0, this.varint64Hi = 0, this.varint64 = l, this.uint32 = te, this.buf = e, this.len = e.length, this.pos = 0, this.view = new DataView(e.buffer, e.byteOffset, e.byteLength);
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
				case _.Varint:
					for (; this.buf[this.pos++] & 128;);
					break;
				case _.Bit64: this.pos += 4;
				case _.Bit32:
					this.pos += 4;
					break;
				case _.LengthDelimited:
					let r = this.uint32();
					this.pos += r;
					break;
				case _.StartGroup:
					if (n <= 0) throw Error("maximum recursion depth reached");
					for (;;) {
						let [e, r] = this.tag();
						if (r === _.EndGroup) {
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
			return this.varint64(), p.dec(this.varint64Lo, this.varint64Hi);
		}
		uint64() {
			return this.varint64(), p.uDec(this.varint64Lo, this.varint64Hi);
		}
		sint64() {
			this.varint64();
			let e = this.varint64Lo, t = this.varint64Hi, n = -(e & 1);
			return e = (e >>> 1 | (t & 1) << 31) ^ n, t = t >>> 1 ^ n, p.dec(e, t);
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
			return p.uDec(this.sfixed32(), this.sfixed32());
		}
		sfixed64() {
			return p.dec(this.sfixed32(), this.sfixed32());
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
			if (t <= ct) {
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
function dt(e, t) {
	return function(e, t) {
		let n = function() {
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
					if (n.set(e.proto.name, e), !t) for (let t of Se(e)) this.add(t);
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
		}();
		if (!e.length) return n;
		if ("$typeName" in e[0] && e[0].$typeName == "google.protobuf.FileDescriptorSet") {
			for (let t of e[0].file) ft(t, n);
			return n;
		}
		if ("$typeName" in e[0]) {
			let t = e[0], r = e[1], i = /* @__PURE__ */ new Set();
			function a(e) {
				let t = [];
				for (let a of e.dependency) {
					if (n.getFile(a) != null || i.has(a)) continue;
					let o = r(a);
					if (!o) throw Error(`Unable to resolve ${a}, imported by ${e.name}`);
					"kind" in o ? n.addFile(o, !1, !0) : (i.add(o.name), t.push(o));
				}
				return t.concat(...t.map(a));
			}
			for (let e of [t, ...a(t)].reverse()) ft(e, n);
		} else for (let t of e) for (let e of t.files) n.addFile(e);
		return n;
	}([e, t]);
}
function ft(e, t) {
	let n = {
		kind: "file",
		proto: e,
		deprecated: e.options?.deprecated ?? !1,
		edition: function(e) {
			switch (e.syntax) {
				case "":
				case "proto2": return Tt;
				case "proto3": return Et;
				case "editions":
					if (e.edition === en) return vn;
					if (e.edition in yn) return e.edition;
					throw Error(`${e.name}: unsupported edition`);
				default: throw Error(`${e.name}: unsupported syntax "${e.syntax}"`);
			}
		}(e),
		name: e.name.replace(/\.proto$/, ""),
		dependencies: function(e, t) {
			return e.dependency.map((n) => {
				let r = t.getFile(n);
				if (!r) throw Error(`Cannot find ${n}, imported by ${e.name}`);
				return r;
			});
		}(e, t),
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
			y(e.proto.options?.mapEntry === !0), r.set(e.typeName, e);
		}
	};
	for (let r of e.enumType) ht(r, n, void 0, t);
	for (let r of e.messageType) gt(r, n, void 0, t, i);
	for (let r of e.service) _t(r, n, t);
	pt(n, t);
	for (let e of r.values()) mt(e, t, i);
	for (let e of n.messages) mt(e, t, i), pt(e, t);
	t.addFile(n, !0);
}
function pt(e, t) {
	switch (e.kind) {
		case "file":
			for (let n of e.proto.extension) {
				let r = yt(n, e, t);
				e.extensions.push(r), t.add(r);
			}
			break;
		case "message":
			for (let n of e.proto.extension) {
				let r = yt(n, e, t);
				e.nestedExtensions.push(r), t.add(r);
			}
			for (let n of e.nestedMessages) pt(n, t);
	}
}
function mt(e, t, n) {
	let r = e.proto.oneofDecl.map((t) => function(e, t) {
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
	}(t, e)), i = /* @__PURE__ */ new Set();
	for (let a of e.proto.field) {
		let o = St(a, r), s = yt(a, e, t, o, n);
		e.fields.push(s), e.field[s.localName] = s, o === void 0 ? e.members.push(s) : (o.fields.push(s), i.has(o) || (i.add(o), e.members.push(o)));
	}
	for (let t of r.filter((e) => i.has(e))) e.oneofs.push(t);
	for (let r of e.nestedMessages) mt(r, t, n);
}
function ht(e, t, n, r) {
	var i, a;
	let s = function(e, t) {
		let n = (e.substring(0, 1) + e.substring(1).replace(/[A-Z]/g, (e) => "_" + e)).toLowerCase() + "_";
		for (let e of t) {
			if (!e.name.toLowerCase().startsWith(n)) return;
			let t = e.name.substring(n.length);
			if (t.length == 0 || /^\d/.test(t)) return;
		}
		return n;
	}(e.name, e.value), c = {
		kind: "enum",
		proto: e,
		deprecated: e.options?.deprecated ?? !1,
		file: t,
		parent: n,
		open: !0,
		name: e.name,
		typeName: xt(e, n, t),
		value: {},
		values: [],
		sharedPrefix: s,
		toString() {
			return `enum ${this.typeName}`;
		}
	};
	c.open = gn == wt("enumType", {
		proto: c.proto,
		parent: c.parent ?? c.file
	}), r.add(c);
	for (let t of e.value) {
		let e = t.name, n = {
			kind: "enum_value",
			proto: t,
			deprecated: t.options?.deprecated ?? !1,
			parent: c,
			name: e,
			localName: o(s == null ? e : e.substring(s.length)),
			number: t.number,
			jsonName: bt(t) ?? e,
			toString() {
				return `enum value ${c.typeName}.${e}`;
			}
		};
		c.values.push(n), (i = c.value)[a = t.number] ?? (i[a] = n);
	}
	(n?.nestedEnums ?? t.enums).push(c);
}
function gt(e, t, n, r, i) {
	let a = {
		kind: "message",
		proto: e,
		deprecated: e.options?.deprecated ?? !1,
		file: t,
		parent: n,
		name: e.name,
		typeName: xt(e, n, t),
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
	for (let n of e.enumType) ht(n, t, a, r);
	for (let n of e.nestedType) gt(n, t, a, r, i);
}
function _t(e, t, n) {
	let r = {
		kind: "service",
		proto: e,
		deprecated: e.options?.deprecated ?? !1,
		file: t,
		name: e.name,
		typeName: xt(e, void 0, t),
		methods: [],
		method: {},
		toString() {
			return `service ${this.typeName}`;
		}
	};
	t.services.push(r), n.add(r);
	for (let t of e.method) {
		let e = vt(t, r, n);
		r.methods.push(e), r.method[e.localName] = e;
	}
}
function vt(e, t, n) {
	let r;
	r = e.clientStreaming && e.serverStreaming ? "bidi_streaming" : e.clientStreaming ? "client_streaming" : e.serverStreaming ? "server_streaming" : "unary";
	let i = n.getMessage(v(e.inputType)), a = n.getMessage(v(e.outputType));
	y(i, `invalid MethodDescriptorProto: input_type ${e.inputType} not found`), y(a, `invalid MethodDescriptorProto: output_type ${e.inputType} not found`);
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
		idempotency: e.options?.idempotencyLevel ?? un,
		toString() {
			return `rpc ${t.typeName}.${s}`;
		}
	};
}
function yt(e, t, n, r, i) {
	let s = i === void 0, c = {
		kind: "field",
		proto: e,
		deprecated: e.options?.deprecated ?? !1,
		name: e.name,
		number: e.number,
		scalar: void 0,
		message: void 0,
		enum: void 0,
		presence: function(e, t, n, r) {
			if (e.label == cn) return pn;
			if (e.label == sn) return fn;
			if (t || e.proto3Optional || n) return dn;
			let i = wt("fieldPresence", {
				proto: e,
				parent: r
			});
			return i == fn && (e.type == rn || e.type == nn) ? dn : i;
		}(e, r, s, t),
		utf8Validation: _n == wt("utf8Validation", {
			proto: e,
			parent: t
		}),
		listKind: void 0,
		mapKind: void 0,
		mapKey: void 0,
		delimitedEncoding: void 0,
		packed: void 0,
		longAsString: !1,
		getDefaultValue: void 0
	}, l;
	if (s) {
		let r = t.kind == "file" ? t : t.file, i = t.kind == "file" ? void 0 : t, a = xt(e, i, r);
		c.kind = "extension", c.file = r, c.parent = i, c.oneof = void 0, c.typeName = a, c.jsonName = `[${a}]`, l = () => `extension ${a}`;
		let o = n.getMessage(v(e.extendee));
		y(o, `invalid FieldDescriptorProto: extendee ${e.extendee} not found`), c.extendee = o;
	} else {
		let n = t;
		y(n.kind == "message"), c.parent = n, c.oneof = r, c.localName = r ? a(e.name) : o(a(e.name)), c.jsonName = e.jsonName, l = () => `field ${n.typeName}.${e.name}`;
	}
	Object.defineProperty(c, "toString", {
		value: l,
		writable: !0,
		enumerable: !0,
		configurable: !0
	});
	let u = e.label, d = e.type, f = e.options?.jstype;
	if (u === sn) {
		let r = d == rn ? i?.get(v(e.typeName)) : void 0;
		if (r) {
			c.fieldKind = "map";
			let { key: e, value: t } = function(e) {
				let t = e.fields.find((e) => e.number === 1), n = e.fields.find((e) => e.number === 2);
				return y(t && t.fieldKind == "scalar" && t.scalar != m.BYTES && t.scalar != m.FLOAT && t.scalar != m.DOUBLE && n && n.fieldKind != "list" && n.fieldKind != "map"), {
					key: t,
					value: n
				};
			}(r);
			return c.mapKey = e.scalar, c.mapKind = t.fieldKind, c.message = t.message, c.delimitedEncoding = !1, c.enum = t.enum, c.scalar = t.scalar, c;
		}
		switch (c.fieldKind = "list", d) {
			case rn:
			case nn:
				c.listKind = "message", c.message = n.getMessage(v(e.typeName)), y(c.message), c.delimitedEncoding = Ct(e, t);
				break;
			case on:
				c.listKind = "enum", c.enum = n.getEnum(v(e.typeName)), y(c.enum);
				break;
			default: c.listKind = "scalar", c.scalar = d, c.longAsString = f == ln;
		}
		return c.packed = function(e, t) {
			if (e.label != sn) return !1;
			switch (e.type) {
				case tn:
				case an:
				case nn:
				case rn: return !1;
			}
			let n = e.options;
			return n && fe(n, "packed") ? n.packed : mn == wt("repeatedFieldEncoding", {
				proto: e,
				parent: t
			});
		}(e, t), c;
	}
	switch (d) {
		case rn:
		case nn:
			c.fieldKind = "message", c.message = n.getMessage(v(e.typeName)), y(c.message, `invalid FieldDescriptorProto: type_name ${e.typeName} not found`), c.delimitedEncoding = Ct(e, t), c.getDefaultValue = () => void 0;
			break;
		case on: {
			let t = n.getEnum(v(e.typeName));
			y(t !== void 0, `invalid FieldDescriptorProto: type_name ${e.typeName} not found`), c.fieldKind = "enum", c.enum = n.getEnum(v(e.typeName)), c.getDefaultValue = () => fe(e, "defaultValue") ? ve(t, e.defaultValue) : void 0;
			break;
		}
		default: c.fieldKind = "scalar", c.scalar = d, c.longAsString = f == ln, c.getDefaultValue = () => fe(e, "defaultValue") ? ye(d, e.defaultValue) : void 0;
	}
	return c;
}
function bt(e) {
	let t;
	for (let n of e.options?.$unknown ?? []) {
		if (n.no !== 998 || n.wireType !== _.LengthDelimited) continue;
		let e = new lt(new lt(n.data).bytes());
		for (; e.pos < e.len;) {
			let [n, r] = e.tag();
			n === 1 && r === _.LengthDelimited ? t = e.string() : e.skip(r, n);
		}
	}
	return t;
}
function xt(e, t, n) {
	return t ? `${t.typeName}.${e.name}` : n.proto.package.length > 0 ? `${n.proto.package}.${e.name}` : `${e.name}`;
}
function v(e) {
	return e.startsWith(".") ? e.substring(1) : e;
}
function St(e, t) {
	if (!fe(e, "oneofIndex") || e.proto3Optional) return;
	let n = t[e.oneofIndex];
	return y(n, `invalid FieldDescriptorProto: oneof #${e.oneofIndex} for field #${e.number} not found`), n;
}
function Ct(e, t) {
	return e.type == nn || hn == wt("messageEncoding", {
		proto: e,
		parent: t
	});
}
function wt(e, t) {
	let n = t.proto.options?.features;
	if (n) {
		let t = n[e];
		if (t != 0) return t;
	}
	if ("kind" in t) {
		if (t.kind == "message") return wt(e, t.parent ?? t.file);
		let n = yn[t.edition];
		if (!n) throw Error(`feature default for edition ${t.edition} not found`);
		return n[e];
	}
	return wt(e, t.parent);
}
function y(e, t) {
	if (!e) throw Error(t);
}
var Tt, Et, en, tn, nn, rn, an, on, sn, cn, ln, un, dn, fn, pn, mn, hn, gn, _n, vn, yn, bn = e((() => {
	h(), xe(), he(), c(), ut(), Tt = 998, Et = 999, en = 9999, tn = 9, nn = 10, rn = 11, an = 12, on = 14, sn = 3, cn = 2, ln = 1, un = 0, dn = 1, fn = 2, pn = 3, mn = 1, hn = 2, gn = 1, _n = 2, vn = 1002, yn = {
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
function xn(e) {
	return Object.assign(Object.create({ visibility: 0 }), {
		$typeName: "google.protobuf.DescriptorProto",
		name: e.name,
		field: e.field?.map(Sn) ?? [],
		extension: [],
		nestedType: e.nestedType?.map(xn) ?? [],
		enumType: e.enumType?.map(Cn) ?? [],
		extensionRange: e.extensionRange?.map((e) => Object.assign({ $typeName: "google.protobuf.DescriptorProto.ExtensionRange" }, e)) ?? [],
		oneofDecl: [],
		reservedRange: [],
		reservedName: []
	});
}
function Sn(e) {
	var t;
	return Object.assign(Object.create({
		label: 1,
		typeName: "",
		extendee: "",
		defaultValue: "",
		oneofIndex: 0,
		jsonName: "",
		proto3Optional: !1
	}), Object.assign(Object.assign({ $typeName: "google.protobuf.FieldDescriptorProto" }, e), { options: e.options ? (t = e.options, Object.assign(Object.create({
		ctype: 0,
		packed: !1,
		jstype: 0,
		lazy: !1,
		unverifiedLazy: !1,
		deprecated: !1,
		weak: !1,
		debugRedact: !1,
		retention: 0
	}), Object.assign(Object.assign({ $typeName: "google.protobuf.FieldOptions" }, t), {
		targets: t.targets ?? [],
		editionDefaults: t.editionDefaults?.map((e) => Object.assign({ $typeName: "google.protobuf.FieldOptions.EditionDefault" }, e)) ?? [],
		uninterpretedOption: []
	}))) : void 0 }));
}
function Cn(e) {
	return Object.assign(Object.create({ visibility: 0 }), {
		$typeName: "google.protobuf.EnumDescriptorProto",
		name: e.name,
		reservedName: [],
		reservedRange: [],
		value: e.value.map((e) => Object.assign({ $typeName: "google.protobuf.EnumValueDescriptorProto" }, e))
	});
}
var wn = e((() => {
	_e(), bn();
})), Tn = e((() => {
	he();
})), En, er, tr, nr = e((() => {
	En = Uint8Array.prototype.setFromBase64;
})), rr, ir = e((() => {
	rr = class extends Error {
		constructor(e, t, n = "FieldValueInvalidError") {
			super(t), this.name = n, this.field = () => e;
		}
	};
}));
function ar(e, t) {
	return typeof e == "object" && e && "$typeName" in e && typeof e.$typeName == "string" ? t === void 0 || t.typeName === e.$typeName : !1;
}
function or(e) {
	return typeof e == "object" && !!e && !Array.isArray(e);
}
function sr(e, t) {
	if (or(e) && g in e && "add" in e && "field" in e && typeof e.field == "function") {
		if (t !== void 0) {
			let n = e.field();
			return t.listKind == n.listKind && t.scalar === n.scalar && t.message?.typeName === n.message?.typeName && t.enum?.typeName === n.enum?.typeName;
		}
		return !0;
	}
	return !1;
}
function cr(e, t) {
	if (or(e) && g in e && "has" in e && "field" in e && typeof e.field == "function") {
		if (t !== void 0) {
			let n = e.field();
			return t.mapKey === n.mapKey && t.mapKind == n.mapKind && t.scalar === n.scalar && t.message?.typeName === n.message?.typeName && t.enum?.typeName === n.enum?.typeName;
		}
		return !0;
	}
	return !1;
}
function lr(e, t) {
	return or(e) && g in e && "desc" in e && or(e.desc) && e.desc.kind === "message" && (t === void 0 || e.desc.typeName == t.typeName);
}
var ur = e((() => {
	he();
}));
function dr(e) {
	let t = e.fields[0];
	return fr(e.typeName) && t !== void 0 && t.fieldKind == "scalar" && t.name == "value" && t.number == 1;
}
function fr(e) {
	return pr.has(e);
}
var pr, mr = e((() => {
	pr = /*@__PURE__*/ new Set([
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
function b(e, t) {
	return ar(t, e) ? t : hr(e)(t);
}
function hr(e) {
	let t = Cr.get(e);
	return t === void 0 && (t = function(e) {
		let t = e.typeName, { properties: n, prototype: r } = function(e) {
			let t = [], n = {}, r = function(e) {
				switch (e.file.edition) {
					case br: return !1;
					case xr: return !0;
					default: return e.fields.some((e) => e.presence != Sr && e.fieldKind != "message" && !e.oneof);
				}
			}(e);
			for (let i of e.members) {
				let e = i.localName;
				if (i.kind == "oneof") t.push({
					name: e,
					kind: ei,
					constant: void 0,
					convert: gr(i)
				});
				else switch (i.fieldKind) {
					case "message":
						t.push({
							name: e,
							kind: wr,
							constant: void 0,
							convert: _r(i)
						});
						break;
					case "list":
						t.push({
							name: e,
							kind: Tr,
							constant: void 0,
							convert: i.listKind == "message" ? _r(i) ?? ((e) => e) : i.scalar == m.BYTES ? vr : void 0
						});
						break;
					case "map":
						t.push({
							name: e,
							kind: Er,
							constant: void 0,
							convert: i.mapKind == "message" ? _r(i) ?? ((e) => e) : i.scalar == m.BYTES ? vr : void 0
						});
						break;
					default: {
						let a = yr(i);
						t.push({
							name: e,
							kind: wr,
							constant: i.presence == Sr ? a : void 0,
							convert: i.fieldKind == "scalar" && i.scalar == m.BYTES ? vr : void 0
						}), r && (n[e] = a);
					}
				}
			}
			return {
				properties: t,
				prototype: r ? n : void 0
			};
		}(e);
		return (e) => {
			let i;
			r === void 0 ? i = { $typeName: t } : (i = Object.create(r), i.$typeName = t);
			for (let t = 0; t < n.length; t++) {
				let r = n[t], a = r.name, o = e?.[a];
				switch (r.kind) {
					case wr:
						o == null ? r.constant !== void 0 && (i[a] = r.constant) : i[a] = r.convert === void 0 ? o : r.convert(o);
						break;
					case Tr:
						i[a] = r.convert !== void 0 && Array.isArray(o) ? o.map(r.convert) : o ?? [];
						break;
					case Er:
						if (r.convert === void 0 || !or(o)) i[a] = o ?? {};
						else {
							let e = {}, t = Object.keys(o);
							for (let n = 0; n < t.length; n++) pe(e, t[n], r.convert(o[t[n]]));
							i[a] = e;
						}
						break;
					case ei:
						if (o?.case != null) {
							let e = r.convert.get(o.case);
							if (e !== void 0) {
								i[a] = {
									case: o.case,
									value: e(o.value)
								};
								break;
							}
						}
						i[a] = { case: void 0 };
				}
			}
			return i;
		};
	}(e), Cr.set(e, t)), t;
}
function gr(e) {
	let t = /* @__PURE__ */ new Map();
	for (let n of e.fields) {
		let e;
		n.fieldKind == "message" ? e = _r(n) : n.fieldKind == "scalar" && n.scalar == m.BYTES && (e = vr), t.set(n.localName, e ?? ((e) => e));
	}
	return t;
}
function _r(e) {
	if (e.fieldKind == "message" && !e.oneof && dr(e.message)) return e.message.fields[0].scalar == m.BYTES ? vr : void 0;
	if (e.message.typeName == "google.protobuf.Struct" && e.parent.typeName !== "google.protobuf.Value") return;
	let t = e.message, n;
	return (e) => !or(e) || ar(e, t) ? e : (n ??= hr(t), n(e));
}
function vr(e) {
	return Array.isArray(e) ? new Uint8Array(e) : e;
}
function yr(e) {
	let t = e.getDefaultValue();
	return t === void 0 ? e.fieldKind == "scalar" ? ce(e.scalar, e.longAsString) : e.enum.values[0].number : e.fieldKind == "scalar" && e.longAsString ? t.toString() : t;
}
var br, xr, Sr, Cr, wr, Tr, Er, ei, ti = e((() => {
	h(), ue(), ur(), he(), mr(), br = 999, xr = 998, Sr = 2, Cr = /* @__PURE__ */ new WeakMap(), wr = 0, Tr = 1, Er = 2, ei = 3;
}));
function ni(e) {
	if (e.message.typeName == "google.protobuf.Struct" && e.parent.typeName != "google.protobuf.Value") return {
		toMessage: (e) => ri(e),
		toLocal: (e) => ii(e)
	};
	if (e.fieldKind == "message" && !e.oneof && dr(e.message)) {
		let t = e.message, n = t.fields[0].localName;
		return {
			toMessage: (e) => {
				let r = b(t);
				return e !== void 0 && (r[n] = e), r;
			},
			toLocal: (e) => e[n]
		};
	}
	let t = e.message;
	return {
		toMessage: (e) => e === void 0 ? b(t) : e,
		toLocal: (e) => e
	};
}
function ri(e) {
	let t = {
		$typeName: "google.protobuf.Struct",
		fields: {}
	};
	if (or(e)) for (let n of Object.keys(e)) pe(t.fields, n, oi(e[n]));
	return t;
}
function ii(e) {
	let t = {};
	for (let n of Object.keys(e.fields)) pe(t, n, ai(e.fields[n]));
	return t;
}
function ai(e) {
	switch (e.kind.case) {
		case "structValue": return ii(e.kind.value);
		case "listValue": return e.kind.value.values.map(ai);
		case "nullValue":
		case void 0: return null;
		default: return e.kind.value;
	}
}
function oi(e) {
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
			value: si
		};
		else if (Array.isArray(e)) {
			let n = {
				$typeName: "google.protobuf.ListValue",
				values: []
			};
			if (Array.isArray(e)) for (let t of e) n.values.push(oi(t));
			t.kind = {
				case: "listValue",
				value: n
			};
		} else t.kind = {
			case: "structValue",
			value: ri(e)
		};
	}
	return t;
}
var si, ci = e((() => {
	ti(), ur(), he(), mr(), si = 0;
}));
function x(e, t, n) {
	let r = new rt();
	return li(e)(r, n ? Object.assign(Object.assign({}, yi), n) : yi, t), r.finish();
}
function li(e) {
	let t = bi.get(e);
	return t === void 0 && (t = function(e) {
		let t = e.typeName, n = e.fields.concat().sort((e, t) => e.number - t.number), r = n[0], i = [], a = (e, n, a) => {
			if (a.$typeName !== t && r !== void 0) throw new rr(r, `cannot use ${r} with message ${a.$typeName}`, "ForeignFieldError");
			for (let t = 0; t < i.length; t++) i[t](e, n, a);
			let o = a.$unknown;
			if (o !== void 0 && n.writeUnknownFields) for (let t = 0; t < o.length; t++) {
				let { no: n, wireType: r, data: i } = o[t];
				e.tag(n, r).raw(i);
			}
		};
		bi.set(e, a);
		for (let e of n) i.push(ui(e));
		return a;
	}(e)), t;
}
function ui(e) {
	switch (e.fieldKind) {
		case "message":
		case "scalar":
		case "enum": return di(e);
		case "list": return fi(e);
		case "map": return pi(e);
	}
}
function di(e) {
	let t = function(e) {
		switch (e.fieldKind) {
			case "message": {
				let { toMessage: t } = ni(e), n = hi(e);
				return (e, r, i) => {
					n(e, r, t(i));
				};
			}
			case "scalar":
			case "enum": {
				let t = e.fieldKind == "enum" ? m.INT32 : e.scalar, n = e.number, r = gi(t), i = mi(t, e.parent.typeName, e.name);
				return (e, t, a) => {
					e.tag(n, r), i(e, a);
				};
			}
		}
	}(e), n = e.localName;
	if (e.oneof) {
		let r = e.oneof.localName;
		return (e, i, a) => {
			let o = a[r];
			o.case === n && t(e, i, o.value);
		};
	}
	if (e.presence != _i) {
		let r = e.presence == vi ? `cannot encode ${e} to binary: required field not set` : void 0;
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
		case m.BOOL: return (e, r, i) => {
			let a = i[n];
			a !== !1 && t(e, r, a);
		};
		case m.STRING: return (e, r, i) => {
			let a = i[n];
			a !== "" && t(e, r, a);
		};
		case m.BYTES: return (e, r, i) => {
			let a = i[n];
			(!(a instanceof Uint8Array) || a.byteLength > 0) && t(e, r, a);
		};
		case m.DOUBLE:
		case m.FLOAT: return (e, r, i) => {
			let a = i[n];
			Object.is(a, 0) || t(e, r, a);
		};
		default: return (e, r, i) => {
			let a = i[n];
			a != 0 && t(e, r, a);
		};
	}
}
function fi(e) {
	let t = e.localName, n = e.number;
	switch (e.listKind) {
		case "message": {
			let { toMessage: n } = ni(e), r = hi(e);
			return (e, i, a) => {
				let o = a[t];
				for (let t = 0; t < o.length; t++) r(e, i, n(o[t]));
			};
		}
		case "scalar":
		case "enum": {
			let r = e.listKind == "enum" ? m.INT32 : e.scalar, i = mi(r, e.parent.typeName, e.name);
			if (e.packed) return (e, r, a) => {
				let o = a[t];
				if (o.length != 0) {
					e.tag(n, _.LengthDelimited).fork();
					for (let t = 0; t < o.length; t++) i(e, o[t]);
					e.join();
				}
			};
			let a = gi(r);
			return (e, r, o) => {
				let s = o[t];
				for (let t = 0; t < s.length; t++) e.tag(n, a), i(e, s[t]);
			};
		}
	}
}
function pi(e) {
	let t = e.localName, n = e.number, r = function(e) {
		let t = gi(e.mapKey), n = mi(e.mapKey, e.parent.typeName, e.name), r = function(e) {
			switch (e) {
				case m.STRING: return (e) => e;
				case m.BOOL: return (e) => e === "true" || e !== "false" && e;
				case m.UINT64:
				case m.FIXED64: return (e) => {
					try {
						return p.uParse(e);
					} catch {
						return e;
					}
				};
				case m.INT64:
				case m.SFIXED64:
				case m.SINT64: return (e) => {
					try {
						return p.parse(e);
					} catch {
						return e;
					}
				};
				default: return (e) => {
					let t = Number.parseInt(e);
					return Number.isFinite(t) ? t : e;
				};
			}
		}(e.mapKey);
		return (e, i) => {
			e.tag(1, t), n(e, r(i));
		};
	}(e);
	if (e.mapKind == "message") {
		let { toMessage: i } = ni(e), a = li(e.message);
		return (e, o, s) => {
			let c = s[t], l = Object.keys(c);
			for (let t = 0; t < l.length; t++) {
				let s = l[t];
				e.tag(n, _.LengthDelimited).fork(), r(e, s), e.tag(2, _.LengthDelimited).fork(), a(e, o, i(c[s])), e.join(), e.join();
			}
		};
	}
	let i = e.mapKind == "enum" ? m.INT32 : e.scalar, a = gi(i), o = mi(i, e.parent.typeName, e.name);
	return (e, i, s) => {
		let c = s[t], l = Object.keys(c);
		for (let t = 0; t < l.length; t++) {
			let i = l[t];
			e.tag(n, _.LengthDelimited).fork(), r(e, i), e.tag(2, a), o(e, c[i]), e.join();
		}
	};
}
function mi(e, t, n) {
	let r = function(e) {
		switch (e) {
			case m.STRING: return (e, t) => e.string(t);
			case m.BOOL: return (e, t) => e.bool(t);
			case m.DOUBLE: return (e, t) => e.double(t);
			case m.FLOAT: return (e, t) => e.float(t);
			case m.INT32: return (e, t) => e.int32(t);
			case m.INT64: return (e, t) => e.int64(t);
			case m.UINT64: return (e, t) => e.uint64(t);
			case m.FIXED64: return (e, t) => e.fixed64(t);
			case m.BYTES: return (e, t) => e.bytes(t);
			case m.FIXED32: return (e, t) => e.fixed32(t);
			case m.SFIXED32: return (e, t) => e.sfixed32(t);
			case m.SFIXED64: return (e, t) => e.sfixed64(t);
			case m.SINT64: return (e, t) => e.sint64(t);
			case m.UINT32: return (e, t) => e.uint32(t);
			case m.SINT32: return (e, t) => e.sint32(t);
		}
	}(e);
	return (e, i) => {
		try {
			r(e, i);
		} catch (e) {
			throw e instanceof Error ? Error(`cannot encode field ${t}.${n} to binary: ${e.message}`) : e;
		}
	};
}
function hi(e) {
	let t = e.number, n = li(e.message);
	return e.delimitedEncoding ? (e, r, i) => {
		e.tag(t, _.StartGroup), n(e, r, i), e.tag(t, _.EndGroup);
	} : (e, r, i) => {
		e.tag(t, _.LengthDelimited).fork(), n(e, r, i), e.join();
	};
}
function gi(e) {
	switch (e) {
		case m.BYTES:
		case m.STRING: return _.LengthDelimited;
		case m.DOUBLE:
		case m.FIXED64:
		case m.SFIXED64: return _.Bit64;
		case m.FIXED32:
		case m.SFIXED32:
		case m.FLOAT: return _.Bit32;
		default: return _.Varint;
	}
}
var _i, vi, yi, bi, xi = e((() => {
	ut(), h(), ir(), ci(), se(), _i = 2, vi = 3, yi = { writeUnknownFields: !0 }, bi = /* @__PURE__ */ new WeakMap();
}));
function Si(e, t, n) {
	let r = Ci(e, n);
	if (r !== !0) return new rr(e, `list item #${t + 1}: ${Ti(e, n, r)}`);
}
function Ci(e, t) {
	return e.scalar === void 0 ? e.enum === void 0 ? lr(t, e.message) : e.enum.open ? wi(m.INT32)(t) : e.enum.values.some((e) => e.number === t) : wi(e.scalar)(t);
}
function wi(e) {
	switch (e) {
		case m.DOUBLE: return (e) => typeof e == "number";
		case m.FLOAT: return (e) => typeof e == "number" ? !Number.isFinite(Math.fround(e)) && Number.isFinite(e) ? `${e.toFixed()} out of range` : !0 : !1;
		case m.INT32:
		case m.SFIXED32:
		case m.SINT32: return (e) => typeof e != "number" || !Number.isInteger(e) ? !1 : e > 0x7fffffff || e < -0x80000000 ? `${e.toFixed()} out of range` : !0;
		case m.FIXED32:
		case m.UINT32: return (e) => typeof e != "number" || !Number.isInteger(e) ? !1 : e > 0xffffffff || e < 0 ? `${e.toFixed()} out of range` : !0;
		case m.BOOL: return (e) => typeof e == "boolean";
		case m.STRING: return (e) => typeof e == "string" ? Ce().checkUtf8(e) || "invalid UTF8" : !1;
		case m.BYTES: return (e) => e instanceof Uint8Array;
		case m.INT64:
		case m.SFIXED64:
		case m.SINT64: return (e) => {
			if (typeof e == "bigint" || typeof e == "number" || typeof e == "string" && e.length > 0) try {
				return p.parse(e), !0;
			} catch {
				return `${e} out of range`;
			}
			return !1;
		};
		case m.FIXED64:
		case m.UINT64: return (e) => {
			if (typeof e == "bigint" || typeof e == "number" || typeof e == "string" && e.length > 0) try {
				return p.uParse(e), !0;
			} catch {
				return `${e} out of range`;
			}
			return !1;
		};
	}
}
function Ti(e, t, n) {
	return n = typeof n == "string" ? `: ${n}` : `, got ${Ei(t)}`, e.scalar === void 0 ? e.enum === void 0 ? `expected ${ea(e.message)}` + n : `expected ${e.enum.toString()}` + n : `expected ${function(e) {
		switch (e) {
			case m.STRING: return "string";
			case m.BOOL: return "boolean";
			case m.INT64:
			case m.SINT64:
			case m.SFIXED64: return "bigint (int64)";
			case m.UINT64:
			case m.FIXED64: return "bigint (uint64)";
			case m.BYTES: return "Uint8Array";
			case m.DOUBLE: return "number (float64)";
			case m.FLOAT: return "number (float32)";
			case m.FIXED32:
			case m.UINT32: return "number (uint32)";
			case m.INT32:
			case m.SFIXED32:
			case m.SINT32: return "number (int32)";
		}
	}(e.scalar)}` + n;
}
function Ei(e) {
	switch (typeof e) {
		case "object": return e === null ? "null" : e instanceof Uint8Array ? `Uint8Array(${e.length})` : Array.isArray(e) ? `Array(${e.length})` : sr(e) ? ta(e.field()) : cr(e) ? na(e.field()) : lr(e) ? ea(e.desc) : ar(e) ? `message ${e.$typeName}` : "object";
		case "string": return e.length > 30 ? "string" : `"${e.split("\"").join("\\\"")}"`;
		case "boolean":
		case "number": return String(e);
		case "bigint": return String(e) + "n";
		default: return typeof e;
	}
}
function ea(e) {
	return `ReflectMessage (${e.typeName})`;
}
function ta(e) {
	switch (e.listKind) {
		case "message": return `ReflectList (${e.message.toString()})`;
		case "enum": return `ReflectList (${e.enum.toString()})`;
		case "scalar": return `ReflectList (${m[e.scalar]})`;
	}
}
function na(e) {
	switch (e.mapKind) {
		case "message": return `ReflectMap (${m[e.mapKey]}, ${e.message.toString()})`;
		case "enum": return `ReflectMap (${m[e.mapKey]}, ${e.enum.toString()})`;
		case "scalar": return `ReflectMap (${m[e.mapKey]}, ${m[e.scalar]})`;
	}
}
var ra = e((() => {
	h(), ir(), ur(), ut(), Ee(), se();
}));
function ia(e, t, n = !0) {
	return new ga(e, t, n);
}
function aa(e, t) {
	if (t.parent.typeName !== e.$typeName) throw new rr(t, `cannot use ${t.toString()} with message ${e.$typeName}`, "ForeignFieldError");
}
function oa(e, t) {
	return lr(t) ? function(e) {
		return fr(e.$typeName);
	}(t.message) && !e.oneof && e.fieldKind == "message" ? t.message.value : t.desc.typeName == "google.protobuf.Struct" && e.parent.typeName != "google.protobuf.Value" ? ii(t.message) : t.message : t;
}
function sa(e, t, n) {
	return t !== void 0 && (dr(e.message) && !e.oneof && e.fieldKind == "message" ? t = {
		$typeName: e.message.typeName,
		value: pa(e.message.fields[0], t)
	} : e.message.typeName == "google.protobuf.Struct" && e.parent.typeName != "google.protobuf.Value" && or(t) && (t = ri(t))), new ga(e.message, t, n);
}
function ca(e, t) {
	return e.listKind == "message" ? oa(e, t) : ma(e, t);
}
function la(e, t, n) {
	return e.listKind == "message" ? sa(e, t, n) : pa(e, t);
}
function ua(e, t, n) {
	return e.mapKind == "message" ? sa(e, t, n) : t;
}
function da(e) {
	return typeof e == "string" || typeof e == "number" ? e : String(e);
}
function fa(e, t) {
	switch (t) {
		case m.STRING: return e;
		case m.INT32:
		case m.FIXED32:
		case m.UINT32:
		case m.SFIXED32:
		case m.SINT32: {
			let t = Number.parseInt(e);
			if (Number.isFinite(t)) return t;
			break;
		}
		case m.BOOL:
			switch (e) {
				case "true": return !0;
				case "false": return !1;
			}
			break;
		case m.UINT64:
		case m.FIXED64:
			try {
				return p.uParse(e);
			} catch {}
			break;
		default: try {
			return p.parse(e);
		} catch {}
	}
	return e;
}
function pa(e, t) {
	switch (e.scalar) {
		case m.INT64:
		case m.SFIXED64:
		case m.SINT64:
			"longAsString" in e && e.longAsString && typeof t == "string" && (t = p.parse(t));
			break;
		case m.FIXED64:
		case m.UINT64: "longAsString" in e && e.longAsString && typeof t == "string" && (t = p.uParse(t));
	}
	return t;
}
function ma(e, t) {
	switch (e.scalar) {
		case m.INT64:
		case m.SFIXED64:
		case m.SINT64:
			"longAsString" in e && e.longAsString ? t = String(t) : (typeof t == "string" || typeof t == "number") && (t = p.parse(t));
			break;
		case m.FIXED64:
		case m.UINT64: "longAsString" in e && e.longAsString ? t = String(t) : (typeof t == "string" || typeof t == "number") && (t = p.uParse(t));
	}
	return t;
}
var ha, ga, _a, va, ya = e((() => {
	h(), ra(), ir(), he(), ti(), mr(), ue(), se(), ur(), ci(), ha = /* @__PURE__ */ new WeakMap(), ga = class {
		get sortedFields() {
			let e = ha.get(this.desc);
			if (e) return e;
			let t = this.desc.fields.concat().sort((e, t) => e.number - t.number);
			return ha.set(this.desc, t), t;
		}
		constructor(e, t, n = !0) {
			this.lists = /* @__PURE__ */ new Map(), this.maps = /* @__PURE__ */ new Map(), this.check = n, this.desc = e, this.message = this[g] = t ?? b(e), this.fields = e.fields, this.oneofs = e.oneofs, this.members = e.members;
		}
		findNumber(e) {
			return this._fieldsByNumber ||= new Map(this.desc.fields.map((e) => [e.number, e])), this._fieldsByNumber.get(e);
		}
		oneofCase(e) {
			return aa(this.message, e), function(e, t) {
				let n = e[t.localName].case;
				return n === void 0 ? n : t.fields.find((e) => e.localName === n);
			}(this.message, e);
		}
		isSet(e) {
			return aa(this.message, e), de(this.message, e);
		}
		clear(e) {
			aa(this.message, e), function(e, t) {
				let n = t.localName;
				if (t.oneof) {
					let r = t.oneof.localName;
					e[r].case === n && (e[r] = { case: void 0 });
				} else if (t.presence != me) delete e[n];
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
					case "scalar": e[n] = ce(t.scalar, t.longAsString);
				}
			}(this.message, e);
		}
		get(e) {
			aa(this.message, e);
			let t = function(e, t) {
				if (t.oneof) {
					let n = e[t.oneof.localName];
					return n.case === t.localName ? n.value : void 0;
				}
				return e[t.localName];
			}(this.message, e);
			switch (e.fieldKind) {
				case "list":
					let n = this.lists.get(e);
					return n && n[g] === t || this.lists.set(e, n = new _a(e, t, this.check)), n;
				case "map":
					let r = this.maps.get(e);
					return r && r[g] === t || this.maps.set(e, r = new va(e, t, this.check)), r;
				case "message": return sa(e, t, this.check);
				case "scalar": return t === void 0 ? ce(e.scalar, !1) : pa(e, t);
				case "enum": return t ?? e.enum.values[0].number;
			}
		}
		set(e, t) {
			if (aa(this.message, e), this.check) {
				let n = function(e, t) {
					let n = e.fieldKind == "list" ? sr(t, e) : e.fieldKind == "map" ? cr(t, e) : Ci(e, t), r;
					if (n !== !0) {
						switch (e.fieldKind) {
							case "list":
								r = `expected ${ta(e)}, got ${Ei(t)}`;
								break;
							case "map":
								r = `expected ${na(e)}, got ${Ei(t)}`;
								break;
							default: r = Ti(e, t, n);
						}
						return new rr(e, r);
					}
				}(e, t);
				if (n) throw n;
			}
			let n;
			n = e.fieldKind == "message" ? oa(e, t) : cr(t) || sr(t) ? t[g] : ma(e, t), function(e, t, n) {
				t.oneof ? e[t.oneof.localName] = {
					case: t.localName,
					value: n
				} : e[t.localName] = n;
			}(this.message, e, n);
		}
		getUnknown() {
			return this.message.$unknown;
		}
		setUnknown(e) {
			this.message.$unknown = e;
		}
	}, _a = class {
		field() {
			return this._field;
		}
		get size() {
			return this._arr.length;
		}
		constructor(e, t, n) {
			this._field = e, this._arr = this[g] = t, this.check = n;
		}
		get(e) {
			let t = this._arr[e];
			return t === void 0 ? void 0 : la(this._field, t, this.check);
		}
		set(e, t) {
			if (e < 0 || e >= this._arr.length) throw new rr(this._field, `list item #${e + 1}: out of range`);
			if (this.check) {
				let n = Si(this._field, e, t);
				if (n) throw n;
			}
			this._arr[e] = ca(this._field, t);
		}
		add(e) {
			if (this.check) {
				let t = Si(this._field, this._arr.length, e);
				if (t) throw t;
			}
			this._arr.push(ca(this._field, e));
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
			for (let e of this._arr) yield la(this._field, e, this.check);
		}
		*entries() {
			for (let e = 0; e < this._arr.length; e++) yield [e, la(this._field, this._arr[e], this.check)];
		}
	}, va = class {
		constructor(e, t, n = !0) {
			this.obj = this[g] = t ?? {}, this.check = n, this._field = e;
		}
		field() {
			return this._field;
		}
		set(e, t) {
			if (this.check) {
				let n = function(e, t, n) {
					let r = wi(e.mapKey)(t);
					if (r !== !0) return new rr(e, `invalid map key: ${Ti({ scalar: e.mapKey }, t, r)}`);
					let i = Ci(e, n);
					if (i !== !0) return new rr(e, `map entry ${Ei(t)}: ${Ti(e, n, i)}`);
				}(this._field, e, t);
				if (n) throw n;
			}
			return pe(this.obj, da(e), function(e, t) {
				return e.mapKind == "message" ? oa(e, t) : ma(e, t);
			}(this._field, t)), this;
		}
		delete(e) {
			let t = da(e), n = Object.prototype.hasOwnProperty.call(this.obj, t);
			return n && delete this.obj[t], n;
		}
		clear() {
			for (let e of Object.keys(this.obj)) delete this.obj[e];
		}
		get(e) {
			let t = function(e, t) {
				return Object.prototype.hasOwnProperty.call(e, t) ? e[t] : void 0;
			}(this.obj, da(e));
			return t !== void 0 && (t = ua(this._field, t, this.check)), t;
		}
		has(e) {
			return Object.prototype.hasOwnProperty.call(this.obj, da(e));
		}
		*keys() {
			for (let e of Object.keys(this.obj)) yield fa(e, this._field.mapKey);
		}
		*entries() {
			for (let e of Object.entries(this.obj)) yield [fa(e[0], this._field.mapKey), ua(this._field, e[1], this.check)];
		}
		[Symbol.iterator]() {
			return this.entries();
		}
		get size() {
			return Object.keys(this.obj).length;
		}
		*values() {
			for (let e of Object.values(this.obj)) yield ua(this._field, e, this.check);
		}
		forEach(e, t) {
			for (let n of this.entries()) e.call(t, n[1], n[0], this);
		}
	};
}));
function ba(e, t) {
	return xa(ia(e, t)).message;
}
function xa(e) {
	let t = ia(e.desc);
	for (let n of e.fields) if (e.isSet(n)) switch (n.fieldKind) {
		case "list":
			let r = t.get(n);
			for (let t of e.get(n)) r.add(Sa(n, t));
			break;
		case "map":
			let i = t.get(n);
			for (let t of e.get(n).entries()) i.set(t[0], Sa(n, t[1]));
			break;
		default: t.set(n, Sa(n, e.get(n)));
	}
	let n = e.getUnknown();
	return n && n.length > 0 && t.setUnknown([...n]), t;
}
function Sa(e, t) {
	return e.message !== void 0 && lr(t) ? xa(t) : e.scalar == m.BYTES && t instanceof Uint8Array ? t.slice() : t;
}
var Ca = e((() => {
	h(), ya(), ur();
}));
function S(e, t, ...n) {
	return n.reduce((e, t) => e.nestedMessages[t], e.messages[t]);
}
function C(e, t, ...n) {
	if (n.length == 0) return e.enums[t];
	let r = n.pop();
	return n.reduce((e, t) => e.nestedMessages[t], e.messages[t]).nestedEnums[r];
}
var wa, Ta, Ea, eo, to, no, ro, io, ao, oo, so, co, lo, uo, fo, po, mo, ho, go, _o, vo, yo, bo, xo = e((() => {
	wn(), wa = /*@__PURE__*/ function(e) {
		let t = Object.assign(Object.create({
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
			messageType: e.messageType.map(xn),
			enumType: e.enumType.map(Cn)
		}));
		return t.messageType.forEach(ge), dt(t, () => void 0).getFile(t.name);
	}({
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
					number: 0x7fffffff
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
	}), Ta = /*@__PURE__*/ S(wa, 1);
	{
		let e = Ea ||= {};
		e[e.DECLARATION = 0] = "DECLARATION", e[e.UNVERIFIED = 1] = "UNVERIFIED";
	}
	{
		let e = eo ||= {};
		e[e.DOUBLE = 1] = "DOUBLE", e[e.FLOAT = 2] = "FLOAT", e[e.INT64 = 3] = "INT64", e[e.UINT64 = 4] = "UINT64", e[e.INT32 = 5] = "INT32", e[e.FIXED64 = 6] = "FIXED64", e[e.FIXED32 = 7] = "FIXED32", e[e.BOOL = 8] = "BOOL", e[e.STRING = 9] = "STRING", e[e.GROUP = 10] = "GROUP", e[e.MESSAGE = 11] = "MESSAGE", e[e.BYTES = 12] = "BYTES", e[e.UINT32 = 13] = "UINT32", e[e.ENUM = 14] = "ENUM", e[e.SFIXED32 = 15] = "SFIXED32", e[e.SFIXED64 = 16] = "SFIXED64", e[e.SINT32 = 17] = "SINT32", e[e.SINT64 = 18] = "SINT64";
	}
	{
		let e = to ||= {};
		e[e.OPTIONAL = 1] = "OPTIONAL", e[e.REPEATED = 3] = "REPEATED", e[e.REQUIRED = 2] = "REQUIRED";
	}
	{
		let e = no ||= {};
		e[e.SPEED = 1] = "SPEED", e[e.CODE_SIZE = 2] = "CODE_SIZE", e[e.LITE_RUNTIME = 3] = "LITE_RUNTIME";
	}
	{
		let e = ro ||= {};
		e[e.STRING = 0] = "STRING", e[e.CORD = 1] = "CORD", e[e.STRING_PIECE = 2] = "STRING_PIECE";
	}
	{
		let e = io ||= {};
		e[e.JS_NORMAL = 0] = "JS_NORMAL", e[e.JS_STRING = 1] = "JS_STRING", e[e.JS_NUMBER = 2] = "JS_NUMBER";
	}
	{
		let e = ao ||= {};
		e[e.RETENTION_UNKNOWN = 0] = "RETENTION_UNKNOWN", e[e.RETENTION_RUNTIME = 1] = "RETENTION_RUNTIME", e[e.RETENTION_SOURCE = 2] = "RETENTION_SOURCE";
	}
	{
		let e = oo ||= {};
		e[e.TARGET_TYPE_UNKNOWN = 0] = "TARGET_TYPE_UNKNOWN", e[e.TARGET_TYPE_FILE = 1] = "TARGET_TYPE_FILE", e[e.TARGET_TYPE_EXTENSION_RANGE = 2] = "TARGET_TYPE_EXTENSION_RANGE", e[e.TARGET_TYPE_MESSAGE = 3] = "TARGET_TYPE_MESSAGE", e[e.TARGET_TYPE_FIELD = 4] = "TARGET_TYPE_FIELD", e[e.TARGET_TYPE_ONEOF = 5] = "TARGET_TYPE_ONEOF", e[e.TARGET_TYPE_ENUM = 6] = "TARGET_TYPE_ENUM", e[e.TARGET_TYPE_ENUM_ENTRY = 7] = "TARGET_TYPE_ENUM_ENTRY", e[e.TARGET_TYPE_SERVICE = 8] = "TARGET_TYPE_SERVICE", e[e.TARGET_TYPE_METHOD = 9] = "TARGET_TYPE_METHOD";
	}
	{
		let e = so ||= {};
		e[e.IDEMPOTENCY_UNKNOWN = 0] = "IDEMPOTENCY_UNKNOWN", e[e.NO_SIDE_EFFECTS = 1] = "NO_SIDE_EFFECTS", e[e.IDEMPOTENT = 2] = "IDEMPOTENT";
	}
	{
		let e = co ||= {};
		e[e.DEFAULT_SYMBOL_VISIBILITY_UNKNOWN = 0] = "DEFAULT_SYMBOL_VISIBILITY_UNKNOWN", e[e.EXPORT_ALL = 1] = "EXPORT_ALL", e[e.EXPORT_TOP_LEVEL = 2] = "EXPORT_TOP_LEVEL", e[e.LOCAL_ALL = 3] = "LOCAL_ALL", e[e.STRICT = 4] = "STRICT";
	}
	{
		let e = lo ||= {};
		e[e.PROTO_LIMITS_UNKNOWN = 0] = "PROTO_LIMITS_UNKNOWN", e[e.LEGACY_NO_EXPLICIT_LIMITS = 1] = "LEGACY_NO_EXPLICIT_LIMITS", e[e.PROTO_LIMITS2026 = 2] = "PROTO_LIMITS2026";
	}
	{
		let e = uo ||= {};
		e[e.FIELD_PRESENCE_UNKNOWN = 0] = "FIELD_PRESENCE_UNKNOWN", e[e.EXPLICIT = 1] = "EXPLICIT", e[e.IMPLICIT = 2] = "IMPLICIT", e[e.LEGACY_REQUIRED = 3] = "LEGACY_REQUIRED";
	}
	{
		let e = fo ||= {};
		e[e.ENUM_TYPE_UNKNOWN = 0] = "ENUM_TYPE_UNKNOWN", e[e.OPEN = 1] = "OPEN", e[e.CLOSED = 2] = "CLOSED";
	}
	{
		let e = po ||= {};
		e[e.REPEATED_FIELD_ENCODING_UNKNOWN = 0] = "REPEATED_FIELD_ENCODING_UNKNOWN", e[e.PACKED = 1] = "PACKED", e[e.EXPANDED = 2] = "EXPANDED";
	}
	{
		let e = mo ||= {};
		e[e.UTF8_VALIDATION_UNKNOWN = 0] = "UTF8_VALIDATION_UNKNOWN", e[e.VERIFY = 2] = "VERIFY", e[e.NONE = 3] = "NONE";
	}
	{
		let e = ho ||= {};
		e[e.MESSAGE_ENCODING_UNKNOWN = 0] = "MESSAGE_ENCODING_UNKNOWN", e[e.LENGTH_PREFIXED = 1] = "LENGTH_PREFIXED", e[e.DELIMITED = 2] = "DELIMITED";
	}
	{
		let e = go ||= {};
		e[e.JSON_FORMAT_UNKNOWN = 0] = "JSON_FORMAT_UNKNOWN", e[e.ALLOW = 1] = "ALLOW", e[e.LEGACY_BEST_EFFORT = 2] = "LEGACY_BEST_EFFORT";
	}
	{
		let e = _o ||= {};
		e[e.ENFORCE_NAMING_STYLE_UNKNOWN = 0] = "ENFORCE_NAMING_STYLE_UNKNOWN", e[e.STYLE2024 = 1] = "STYLE2024", e[e.STYLE_LEGACY = 2] = "STYLE_LEGACY", e[e.STYLE2026 = 3] = "STYLE2026";
	}
	{
		let e = vo ||= {};
		e[e.NONE = 0] = "NONE", e[e.SET = 1] = "SET", e[e.ALIAS = 2] = "ALIAS";
	}
	{
		let e = yo ||= {};
		e[e.EDITION_UNKNOWN = 0] = "EDITION_UNKNOWN", e[e.EDITION_LEGACY = 900] = "EDITION_LEGACY", e[e.EDITION_PROTO2 = 998] = "EDITION_PROTO2", e[e.EDITION_PROTO3 = 999] = "EDITION_PROTO3", e[e.EDITION_2023 = 1e3] = "EDITION_2023", e[e.EDITION_2024 = 1001] = "EDITION_2024", e[e.EDITION_2026 = 1002] = "EDITION_2026", e[e.EDITION_UNSTABLE = 9999] = "EDITION_UNSTABLE", e[e.EDITION_1_TEST_ONLY = 1] = "EDITION_1_TEST_ONLY", e[e.EDITION_2_TEST_ONLY = 2] = "EDITION_2_TEST_ONLY", e[e.EDITION_99997_TEST_ONLY = 99997] = "EDITION_99997_TEST_ONLY", e[e.EDITION_99998_TEST_ONLY = 99998] = "EDITION_99998_TEST_ONLY", e[e.EDITION_99999_TEST_ONLY = 99999] = "EDITION_99999_TEST_ONLY", e[e.EDITION_MAX = 0x7fffffff] = "EDITION_MAX";
	}
	{
		let e = bo ||= {};
		e[e.VISIBILITY_UNSET = 0] = "VISIBILITY_UNSET", e[e.VISIBILITY_LOCAL = 1] = "VISIBILITY_LOCAL", e[e.VISIBILITY_EXPORT = 2] = "VISIBILITY_EXPORT";
	}
})), So = e((() => {}));
function w(e, t, n) {
	let r = b(e);
	return Co(e).read(r, new lt(t), function(e) {
		return Object.assign(Object.assign({
			readUnknownFields: !0,
			recursionLimit: 100
		}, e), { depth: 0 });
	}(n), t.byteLength), r;
}
function Co(e) {
	let t = as.get(e);
	return t === void 0 && (t = function(e) {
		let t = String(e), n = /* @__PURE__ */ new Map(), r = {
			read: function(e, t) {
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
			}(t, n),
			readGroup: function(e, t) {
				return (n, r, i, a) => {
					if (++i.depth > i.recursionLimit) throw Error(`cannot decode ${e} from binary: maximum recursion depth of ${i.recursionLimit} reached`);
					let o, s, c = n.$unknown ?? [];
					for (; r.pos < r.len && ([o, s] = r.tag(), s != _.EndGroup);) {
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
					if (s != _.EndGroup || o !== a) throw Error("invalid end group tag");
					c.length > 0 && (n.$unknown = c), i.depth--;
				};
			}(t, n)
		};
		as.set(e, r);
		for (let t of e.fields) n.set(t.number, wo(t));
		return r;
	}(e)), t;
}
function wo(e) {
	switch (e.fieldKind) {
		case "scalar": return To(e);
		case "enum": return Eo(e);
		case "message": return es(e);
		case "list": return ns(e);
		case "map": return rs(e);
	}
}
function To(e) {
	let t = is(e.scalar, e.utf8Validation, e.longAsString), n = e.localName;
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
function Eo(e) {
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
			{
				let e = c;
				if (e >>> 0 < 128) t.push(e);
				else if (e >= 0) {
					for (; e > 127;) t.push(e & 127 | 128), e >>>= 7;
					t.push(e);
				} else {
					for (let n = 0; n < 9; n++) t.push(e & 127 | 128), e >>= 7;
					t.push(1);
				}
			}
			let n = e.$unknown ?? [];
			n.push({
				no: i,
				wireType: s,
				data: new Uint8Array(t)
			}), e.$unknown = n;
		}
	};
}
function es(e) {
	let t = e.localName, { toMessage: n, toLocal: r } = ni(e), i = ts(e);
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
function ts(e) {
	let t = Co(e.message);
	if (e.delimitedEncoding) {
		let n = e.number;
		return (e, r, i) => t.readGroup(e, r, i, n);
	}
	return (e, n, r) => t.read(e, n, r, n.uint32());
}
function ns(e) {
	let t = e.localName;
	if (e.listKind == "message") {
		let { toMessage: n, toLocal: r } = ni(e), i = ts(e);
		return (e, a, o) => {
			let s = n(void 0);
			i(s, a, o), e[t].push(r(s));
		};
	}
	let n = e.listKind == "enum" ? m.INT32 : e.scalar, r = e.listKind == "scalar" && e.longAsString, i = is(n, e.utf8Validation, r), a = n != m.STRING && n != m.BYTES;
	return (e, n, r, o) => {
		let s = e[t];
		if (o == _.LengthDelimited && a) {
			let e = n.uint32() + n.pos;
			for (; n.pos < e;) s.push(i(n));
		} else s.push(i(n));
	};
}
function rs(e) {
	let t = e.localName, n = is(e.mapKey, e.utf8Validation, !1), r = ce(e.mapKey, !1), i, a;
	switch (e.mapKind) {
		case "scalar": {
			let t = e.scalar, n = is(t, e.utf8Validation, !1);
			if (i = (e) => n(e), t == m.BYTES) a = () => /* @__PURE__ */ new Uint8Array();
			else {
				let e = ce(t, !1);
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
			let { toMessage: t, toLocal: n } = ni(e), r = Co(e.message).read;
			i = (e, i, a) => {
				let o = t(a);
				return r(o, e, i, e.uint32()), n(o);
			}, a = () => n(t(void 0));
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
		l === void 0 && (l = r), u === void 0 && (u = a()), pe(c, l, u);
	};
}
function is(e, t, n) {
	switch (e) {
		case m.STRING: return (e) => e.string(t);
		case m.BOOL: return (e) => e.bool();
		case m.DOUBLE: return (e) => e.double();
		case m.FLOAT: return (e) => e.float();
		case m.INT32: return (e) => e.int32();
		case m.INT64: return n ? (e) => String(e.int64()) : (e) => e.int64();
		case m.UINT64: return n ? (e) => String(e.uint64()) : (e) => e.uint64();
		case m.FIXED64: return n ? (e) => String(e.fixed64()) : (e) => e.fixed64();
		case m.BYTES: return (e) => e.bytes();
		case m.FIXED32: return (e) => e.fixed32();
		case m.SFIXED32: return (e) => e.sfixed32();
		case m.SFIXED64: return n ? (e) => String(e.sfixed64()) : (e) => e.sfixed64();
		case m.SINT64: return n ? (e) => String(e.sint64()) : (e) => e.sint64();
		case m.UINT32: return (e) => e.uint32();
		case m.SINT32: return (e) => e.sint32();
	}
}
var as, os = e((() => {
	h(), ue(), he(), ci(), ti(), ut(), ie(), as = /* @__PURE__ */ new WeakMap();
}));
function T(e, t) {
	let n = w(Ta, function(e) {
		let t = e.length, n = t - (t + 3 >> 2);
		!(t & 3) && e[t - 1] == "=" && (n -= e[t - 2] == "=" ? 2 : 1);
		let r = new Uint8Array(n), i = -1;
		if (En) try {
			let n = En.call(r, e);
			n.read == t && (i = n.written);
		} catch {}
		return i < 0 && (i = function(e, t) {
			let n = function() {
				if (!tr) {
					tr = [];
					let e = (er || (er = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/".split("")).slice(0, -2).concat("-", "_"), er);
					for (let t = 0; t < e.length; t++) tr[e[t].charCodeAt(0)] = t;
					tr[45] = e.indexOf("+"), tr[95] = e.indexOf("/");
				}
				return tr;
			}(), r = 0, i = 0, a, o = 0;
			for (let s = 0; s < t.length; s++) {
				if ((a = n[t.charCodeAt(s)]) === void 0) switch (t[s]) {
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
		}(r, e)), i == n ? r : r.subarray(0, i);
	}(e));
	return n.messageType.forEach(ge), n.dependency = t?.map((e) => e.proto.name) ?? [], dt(n, (e) => t?.find((t) => t.proto.name === e)).getFile(n.name);
}
var ss = e((() => {
	nr(), xo(), bn(), _e(), os();
}));
function cs(e, t, ...n) {
	if (n.length > 0) throw Error();
	return e.services[t];
}
var ls = e((() => {})), us = e((() => {})), E = e((() => {
	wn(), So(), ss(), ls(), us(), bn();
})), D, ds, fs, ps, ms, hs, gs, _s, vs, ys, bs, xs, Ss, Cs, ws, Ts, Es, ec, tc, nc, rc, ic, ac, oc, sc, cc, lc, uc, dc = e((() => {
	E(), D = /*@__PURE__*/ T("Ch5wa2cvd2lyZS93aXJlcGIvZW52ZWxvcGUucHJvdG8SC3RlYWhvdXNlLnYxIr8DCghFbnZlbG9wZRIjCgVoZWxsbxgBIAEoCzISLnRlYWhvdXNlLnYxLkhlbGxvSAASJwoHd2VsY29tZRgCIAEoCzIULnRlYWhvdXNlLnYxLldlbGNvbWVIABIhCgRwaW5nGAMgASgLMhEudGVhaG91c2UudjEuUGluZ0gAEiEKBHBvbmcYBCABKAsyES50ZWFob3VzZS52MS5Qb25nSAASIQoEY2FsbBgFIAEoCzIRLnRlYWhvdXNlLnYxLkNhbGxIABIjCgVyZXBseRgGIAEoCzISLnRlYWhvdXNlLnYxLlJlcGx5SAASIQoEcHVzaBgHIAEoCzIRLnRlYWhvdXNlLnYxLlB1c2hIABIfCgNieWUYCCABKAsyEC50ZWFob3VzZS52MS5CeWVIABIsCgpnb2luZ19hd2F5GAkgASgLMhYudGVhaG91c2UudjEuR29pbmdBd2F5SAASJQoGc2lnbmFsGAogASgLMhMudGVhaG91c2UudjEuU2lnbmFsSAASNgoPc2lnbmFsc19kcm9wcGVkGAsgASgLMhsudGVhaG91c2UudjEuU2lnbmFsc0Ryb3BwZWRIAEIGCgRib2R5IpoCCgVIZWxsbxIPCgd2ZXJzaW9uGAEgASgNEg4KBmNsaWVudBgCIAEoCRIYCgt2aWV3X2RlbHRhcxgDIAEoCEgAiAEBEhcKCmpzb25fdmlld3MYBCABKAhIAYgBARIYCgtvcGVuX3RhYmxlcxgFIAEoCEgCiAEBEhgKC3RhYmxlX21vdmVzGAYgASgISAOIAQESFAoHc2lnbmFscxgHIAEoCEgEiAEBEhgKC2pzb25fZGVsdGFzGAggASgISAWIAQFCDgoMX3ZpZXdfZGVsdGFzQg0KC19qc29uX3ZpZXdzQg4KDF9vcGVuX3RhYmxlc0IOCgxfdGFibGVfbW92ZXNCCgoIX3NpZ25hbHNCDgoMX2pzb25fZGVsdGFzIo0BCgdXZWxjb21lEg8KB3ZlcnNpb24YASABKA0SDwoHZ2F0ZXdheRgCIAEoCRIUCgxoZWFydGJlYXRfbXMYAyABKA0SDwoHaWRsZV9tcxgEIAEoDRIRCgltYXhfZnJhbWUYBSABKA0SFwoKbWF4X3NpZ25hbBgGIAEoDUgAiAEBQg0KC19tYXhfc2lnbmFsIhUKBFBpbmcSDQoFbm9uY2UYASABKAQiJgoEUG9uZxINCgVub25jZRgBIAEoBBIPCgd0aW1lX21zGAIgASgEIkIKBENhbGwSCgoCaWQYASABKAQSDgoGbWV0aG9kGAIgASgJEg0KBXRhYmxlGAMgASgEEg8KB3BheWxvYWQYBCABKAwiVQoFUmVwbHkSCgoCaWQYASABKAQSHwoEY29kZRgCIAEoDjIRLnRlYWhvdXNlLnYxLkNvZGUSDgoGZGV0YWlsGAMgASgJEg8KB3BheWxvYWQYBCABKAwilAIKBFB1c2gSJAoEa2luZBgBIAEoDjIWLnRlYWhvdXNlLnYxLlB1c2guS2luZBINCgV0YWJsZRgCIAEoBBIOCgZudW1iZXIYAyABKAQSDwoHcGF5bG9hZBgEIAEoDBIPCgd0aW1lX21zGAUgASgEEi0KBmNvZGluZxgGIAEoDjIYLnRlYWhvdXNlLnYxLlB1c2guQ29kaW5nSACIAQEiQQoES2luZBIUChBLSU5EX1VOU1BFQ0lGSUVEEAASCQoFRVZFTlQQARIMCghTTkFQU0hPVBACEgoKBk5PVElDRRADIigKBkNvZGluZxIJCgVQTEFJThAAEggKBEJBU0UQARIJCgVERUxUQRACQgkKB19jb2RpbmcicQoGU2lnbmFsEg0KBXZhbHVlGAEgASgMEg0KBWNsZWFyGAIgASgIEgwKBGtlZXAYAyABKAgSDQoFYWZ0ZXIYBCABKAQSDAoEc2VhdBgFIAEoDRIOCgZudW1iZXIYBiABKAQSDgoGc2VyaWVzGAcgASgEItsBCg5TaWduYWxzRHJvcHBlZBIyCgZyZWFzb24YASABKA4yIi50ZWFob3VzZS52MS5TaWduYWxzRHJvcHBlZC5SZWFzb24SDQoFY291bnQYAiABKA0ihQEKBlJlYXNvbhIWChJSRUFTT05fVU5TUEVDSUZJRUQQABIICgRSQVRFEAESCAoEU0laRRACEg0KCU1BTEZPUk1FRBADEg0KCUtFUFRfRlVMTBAEEg8KC05PVF9BTExPV0VEEAUSDwoLVU5SRUFDSEFCTEUQBhIPCgtTTE9XX1JFQURFUhAHIhoKCUdvaW5nQXdheRINCgVpbl9tcxgBIAEoDSJbCgNCeWUSHwoEY29kZRgBIAEoDjIRLnRlYWhvdXNlLnYxLkNvZGUSDgoGZGV0YWlsGAIgASgJEhEKCXJlY29ubmVjdBgDIAEoCBIQCghhZnRlcl9tcxgEIAEoDSI6CgVUZXJtcxIhCgZlcnJvcnMYASADKA4yES50ZWFob3VzZS52MS5Db2RlEg4KBmxpbWl0cxgCIAEoCSJeCgRIdHRwEg0KA2dldBgBIAEoCUgAEg4KBHBvc3QYAiABKAlIABIPCgdyZXF1ZXN0GAMgASgJEg0KBXJlcGx5GAQgASgJEg8KB2FueWJvZHkYBSABKAhCBgoEdmVyYiqgDAoEQ29kZRIGCgJPSxAAEgwKCElOVEVSTkFMEAESDQoJQkFEX0ZSQU1FEAISEgoORlJBTUVfVE9PX0xPTkcQAxIXChNWRVJTSU9OX1VOU1VQUE9SVEVEEAQSFQoRSEFORFNIQUtFX1RJTUVPVVQQBRIQCgxJRExFX1RJTUVPVVQQBhIMCghUT09fU0xPVxAHEhEKDVNIVVRUSU5HX0RPV04QCBIPCgtTRVJWRVJfRlVMTBAJEg8KC0JBRF9SRVFVRVNUEBQSEgoOVU5LTk9XTl9NRVRIT0QQFRIRCg1OT1RfTE9HR0VEX0lOEBYSFQoRQUxSRUFEWV9MT0dHRURfSU4QFxIRCg1UT0tFTl9JTlZBTElEEBgSEQoNVE9LRU5fRVhQSVJFRBAZEg4KClNVUEVSU0VERUQQGhIICgRCVVNZEBsSEwoPT1VUQ09NRV9VTktOT1dOEBwSDAoITk9UX1NFTlQQHRIOCgpOT1RfTEVBREVSEB4SCQoFTU9WRUQQHxINCglOT1RfRk9VTkQQIBIPCgtVTkFWQUlMQUJMRRAhEhUKEVNFU1NJT05fRk9SR09UVEVOECISDQoJVE9PX09GVEVOECMSDgoKTE9HR0VEX09VVBAkEg0KCUxFVkVMX0xPVxAlEhEKDVFVRVVFX1VOS05PV04QKBISCg5BTFJFQURZX1FVRVVFRBApEgwKCEFUX1RBQkxFECoSDQoJTk9fVElDS0VUECsSDgoKUVVFVUVfRlVMTBAsEhEKDVNUQUtFX1VOS05PV04QLRIRCg1IQU5EU19VTktOT1dOEC4SDAoIV0FTX0FXQVkQLxIQCgxRVUVVRV9DTE9TRUQQMBIOCgpQT0lOVFNfTE9XEDESEAoMUk9PTV9VTktOT1dOEFASDQoJUk9PTV9GVUxMEFESCwoHSU5fUk9PTRBSEgsKB05PX1JPT00QUxIMCghOT1RfSE9TVBBUEhAKDFJPT01fVU5SRUFEWRBVEhAKDFJPT01fQ0hBTkdFRBBWEg4KClJPT01fVFJJRVMQVxIKCgZLSUNLRUQQWBIPCgtQQVJUWV9FTkRFRBBZEg4KCVJPT01fR09ORRCMARITCg5ST09NX0xJU1RfRlVMTBCNARIPCgtNQUlOVEVOQU5DRRBuEgoKBkJBUlJFRBBvEg4KCk5BTUVfVEFLRU4QMhIQCgxOQU1FX0lOVkFMSUQQMxIRCg1QQVNTV09SRF9XRUFLEDQSDwoLTE9HSU5fV1JPTkcQNRIPCgtIQVNfQUNDT1VOVBA2Eg4KCk5PX0FDQ09VTlQQNxIKCgZCQU5ORUQQOBINCglCT1RTX0ZVTEwQORIOCgpUQUJMRV9HT05FEDwSFQoRVEFCTEVfVU5BVkFJTEFCTEUQPRIOCgpOT1RfU0VBVEVEED4SEQoNTlVNQkVSX1JFVVNFRBA/EhMKD0FMUkVBRFlfREVDSURFRBBAEg4KCk5VTUJFUl9HQVAQQRISCg5QUk9NUFRfVU5LTk9XThBCEg8KC1BST01QVF9HT05FEEMSEgoOUkVTVU1FX0lOVkFMSUQQRBISCg5NT1ZFX0lOX0ZMSUdIVBBFEhIKDk1PVkVfTUFMRk9STUVEEEYSDwoLTk9UX09GRkVSRUQQRxIRCg1USUxFX05PVF9IRUxEEEgSFQoRTVVTVF9ESVNDQVJEX1ZPSUQQSRIWChJTRVRUTEVNRU5UX0RFTEFZRUQQShIRCg1SVUxFU19JTlZBTElEEEsSDAoITk9UX09WRVIQTBIQCgxOT1RfUFJBQ1RJQ0UQTRISCg5SRUNPUkRfSU5WQUxJRBBOEg4KClRBQkxFX0ZVTEwQTxIJCgVNVVRFRBBaEhAKDEZSSUVORFNfRlVMTBBbEhEKDE1BVENIRVNfRlVMTBCCARIZChRNQVRDSEVTX0FERFJFU1NfRlVMTBCDARIZChRNQVRDSEVTX0NMVVNURVJfRlVMTBCEARITCg5DSEFMTEVOR0VfR09ORRCFARIUCg9DSEFMTEVOR0VTX0ZVTEwQhgESDwoLQVBQX1JFRlVTRUQQeBIVChFJTlZFTlRPUllfQ0hBTkdFRBB5KnYKBVdoZXJlEhUKEVdIRVJFX1VOU1BFQ0lGSUVEEAASCgoGSU5fQllFEAESDAoISU5fUkVQTFkQAhIMCghJTl9MT0dJThADEg4KCklOX1NFU1NJT04QBBILCgdJTl9QVVNIEAUSEQoNQkVUV0VFTl9OT0RFUxAGKkMKBVNjb3BlEhUKEVNDT1BFX1VOU1BFQ0lGSUVEEAASCwoHU0VTU0lPThABEgkKBVRBQkxFEAISCwoHQ0xVU1RFUhADKjQKCVRpbGVGaWVsZBILCgdOT19USUxFEAASCwoHVElMRV9JRBABEg0KCVRJTEVfS0lORBACQiFaH3RlYWhvdXNlL3BrZy93aXJlL3dpcmVwYjt3aXJlcGJiBnByb3RvMw"), ds = /*@__PURE__*/ S(D, 0), fs = /*@__PURE__*/ S(D, 1), ps = /*@__PURE__*/ S(D, 2), ms = /*@__PURE__*/ S(D, 3), hs = /*@__PURE__*/ S(D, 4), gs = /*@__PURE__*/ S(D, 5), _s = /*@__PURE__*/ S(D, 6), vs = /*@__PURE__*/ S(D, 7), ys = /* @__PURE__ */ function(e) {
		return e[e.KIND_UNSPECIFIED = 0] = "KIND_UNSPECIFIED", e[e.EVENT = 1] = "EVENT", e[e.SNAPSHOT = 2] = "SNAPSHOT", e[e.NOTICE = 3] = "NOTICE", e;
	}({}), bs = /*@__PURE__*/ C(D, 7, 0), xs = /* @__PURE__ */ function(e) {
		return e[e.PLAIN = 0] = "PLAIN", e[e.BASE = 1] = "BASE", e[e.DELTA = 2] = "DELTA", e;
	}({}), Ss = /*@__PURE__*/ C(D, 7, 1), Cs = /*@__PURE__*/ S(D, 8), ws = /*@__PURE__*/ S(D, 9), Ts = /* @__PURE__ */ function(e) {
		return e[e.REASON_UNSPECIFIED = 0] = "REASON_UNSPECIFIED", e[e.RATE = 1] = "RATE", e[e.SIZE = 2] = "SIZE", e[e.MALFORMED = 3] = "MALFORMED", e[e.KEPT_FULL = 4] = "KEPT_FULL", e[e.NOT_ALLOWED = 5] = "NOT_ALLOWED", e[e.UNREACHABLE = 6] = "UNREACHABLE", e[e.SLOW_READER = 7] = "SLOW_READER", e;
	}({}), Es = /*@__PURE__*/ C(D, 9, 0), ec = /*@__PURE__*/ S(D, 10), tc = /*@__PURE__*/ S(D, 11), nc = /*@__PURE__*/ S(D, 12), rc = /*@__PURE__*/ S(D, 13), ic = /*@__PURE__*/ C(D, 0), ac = /* @__PURE__ */ function(e) {
		return e[e.WHERE_UNSPECIFIED = 0] = "WHERE_UNSPECIFIED", e[e.IN_BYE = 1] = "IN_BYE", e[e.IN_REPLY = 2] = "IN_REPLY", e[e.IN_LOGIN = 3] = "IN_LOGIN", e[e.IN_SESSION = 4] = "IN_SESSION", e[e.IN_PUSH = 5] = "IN_PUSH", e[e.BETWEEN_NODES = 6] = "BETWEEN_NODES", e;
	}({}), oc = /*@__PURE__*/ C(D, 1), sc = /* @__PURE__ */ function(e) {
		return e[e.SCOPE_UNSPECIFIED = 0] = "SCOPE_UNSPECIFIED", e[e.SESSION = 1] = "SESSION", e[e.TABLE = 2] = "TABLE", e[e.CLUSTER = 3] = "CLUSTER", e;
	}({}), cc = /*@__PURE__*/ C(D, 2), lc = /* @__PURE__ */ function(e) {
		return e[e.NO_TILE = 0] = "NO_TILE", e[e.TILE_ID = 1] = "TILE_ID", e[e.TILE_KIND = 2] = "TILE_KIND", e;
	}({}), uc = /*@__PURE__*/ C(D, 3);
})), O, fc, pc, mc, hc, gc, _c, vc, yc = e((() => {
	E(), O = /*@__PURE__*/ T("Chtwa2cvd2lyZS93aXJlcGIvZGFpbHkucHJvdG8SC3RlYWhvdXNlLnYxIhsKDERhaWx5UmVxdWVzdBILCgNkYXkYASABKA0inQIKCkRhaWx5UmVwbHkSCwoDZGF5GAEgASgNEg0KBXRvZGF5GAIgASgNEg8KB2VuZHNfbXMYAyABKAQSEAoIb3BlbnNfbXMYBCABKAQSEgoKY29tbWl0bWVudBgFIAEoDBIXCg9uZXh0X2NvbW1pdG1lbnQYBiABKAwSDAoEc2VlZBgHIAEoDBImCgRtaW5lGAggASgLMhgudGVhaG91c2UudjEuRGFpbHlSZXN1bHQSJgoFZmllbGQYCSABKAsyFy50ZWFob3VzZS52MS5EYWlseUZpZWxkEigKBnJlY2VudBgKIAMoCzIYLnRlYWhvdXNlLnYxLkRhaWx5UmVzdWx0EgwKBGdhbWUYCyABKAkSDQoFcnVsZXMYDCABKAwiSAoLRGFpbHlSZXN1bHQSCwoDZGF5GAEgASgNEgwKBGRvbmUYAiABKAgSDgoGcG9pbnRzGAMgASgDEg4KBnN0cmVhaxgEIAEoDSJcCgpEYWlseUZpZWxkEg8KB3BsYXllcnMYASABKA0SDQoFYmVsb3cYAiABKA0SDAoEc2FtZRgDIAEoDRISCgptZWFuX2NlbnRzGAQgASgDEgwKBGJlc3QYBSABKAMiWwoQRGFpbHlQbGF5UmVxdWVzdBILCgNkYXkYASABKA0SDAoEbGFzdBgCIAEoBBIOCgZudW1iZXIYAyABKAQSDgoGcHJvbXB0GAQgASgEEgwKBG1vdmUYBSABKAwiTgoORGFpbHlQbGF5UmVwbHkSJwoGZXZlbnRzGAEgAygLMhcudGVhaG91c2UudjEuRGFpbHlFdmVudBITCgtuZXh0X251bWJlchgCIAEoBCIrCgpEYWlseUV2ZW50Eg4KBm51bWJlchgBIAEoBBINCgVldmVudBgCIAEoDEIhWh90ZWFob3VzZS9wa2cvd2lyZS93aXJlcGI7d2lyZXBiYgZwcm90bzM"), fc = /*@__PURE__*/ S(O, 0), pc = /*@__PURE__*/ S(O, 1), mc = /*@__PURE__*/ S(O, 2), hc = /*@__PURE__*/ S(O, 3), gc = /*@__PURE__*/ S(O, 4), _c = /*@__PURE__*/ S(O, 5), vc = /*@__PURE__*/ S(O, 6);
})), k, bc, xc, Sc, Cc, wc, Tc, Ec, el, tl, nl, rl = e((() => {
	E(), k = /*@__PURE__*/ T("Chxwa2cvd2lyZS93aXJlcGIvcGVvcGxlLnByb3RvEgt0ZWFob3VzZS52MSImCgZQZXJzb24SDgoGcGxheWVyGAEgASgEEgwKBG5hbWUYAiABKAkigAIKBkZyaWVuZBIOCgZwbGF5ZXIYASABKAQSDAoEbmFtZRgCIAEoCRIoCgVzdGF0ZRgDIAEoDjIZLnRlYWhvdXNlLnYxLkZyaWVuZC5TdGF0ZRIuCghwcmVzZW5jZRgEIAEoDjIcLnRlYWhvdXNlLnYxLkZyaWVuZC5QcmVzZW5jZRINCgV0YWJsZRgFIAEoBCIzCgVTdGF0ZRIICgROT05FEAASCQoFQVNLRUQQARIICgRBU0tTEAISCwoHRlJJRU5EUxADIjoKCFByZXNlbmNlEggKBEFXQVkQABIKCgZPTkxJTkUQARILCgdXQUlUSU5HEAISCwoHUExBWUlORxADIjgKB0ludml0ZWQSHwoCYnkYASABKAsyEy50ZWFob3VzZS52MS5QZXJzb24SDAoEcm9vbRgCIAEoDSJfCgROZXdzEgoKAmlkGAEgASgEEgoKAmVuGAIgASgJEgoKAnpoGAMgASgJEg8KB3RpbWVfbXMYBCABKAMSEAoIdW50aWxfbXMYBSABKAMSEAoIYXRfbG9naW4YBiABKAgiNgoHUmVtb3ZlZBIOCgZwbGF5ZXIYASABKAQSDQoFbG9iYnkYAiABKAQSDAoEbmV3cxgDIAEoBCJXCglNb2RlcmF0ZWQSGAoObXV0ZWRfdW50aWxfbXMYASABKANIABImCgdyZW5hbWVkGAIgASgLMhMudGVhaG91c2UudjEuUGVyc29uSABCCAoGYWN0aW9uQiFaH3RlYWhvdXNlL3BrZy93aXJlL3dpcmVwYjt3aXJlcGJiBnByb3RvMw"), bc = /*@__PURE__*/ S(k, 0), xc = /*@__PURE__*/ S(k, 1), Sc = /* @__PURE__ */ function(e) {
		return e[e.NONE = 0] = "NONE", e[e.ASKED = 1] = "ASKED", e[e.ASKS = 2] = "ASKS", e[e.FRIENDS = 3] = "FRIENDS", e;
	}({}), Cc = /*@__PURE__*/ C(k, 1, 0), wc = /* @__PURE__ */ function(e) {
		return e[e.AWAY = 0] = "AWAY", e[e.ONLINE = 1] = "ONLINE", e[e.WAITING = 2] = "WAITING", e[e.PLAYING = 3] = "PLAYING", e;
	}({}), Tc = /*@__PURE__*/ C(k, 1, 1), Ec = /*@__PURE__*/ S(k, 2), el = /*@__PURE__*/ S(k, 3), tl = /*@__PURE__*/ S(k, 4), nl = /*@__PURE__*/ S(k, 5);
})), A, il, al, ol, sl, cl, ll, ul, dl, fl, pl, ml, hl, gl, _l, vl, yl, bl, xl, Sl, Cl, wl, Tl, El, eu, tu, nu, ru, iu = e((() => {
	E(), dc(), rl(), A = /*@__PURE__*/ T("Chpwa2cvd2lyZS93aXJlcGIvcm9vbS5wcm90bxILdGVhaG91c2UudjEihgIKBFJvb20SDAoEY29kZRgBIAEoDRIQCghyZXZpc2lvbhgCIAEoBBIoCgdtZW1iZXJzGAMgAygLMhcudGVhaG91c2UudjEuUm9vbU1lbWJlchIjCgRwbGF5GAQgASgLMhUudGVhaG91c2UudjEuUm9vbVBsYXkSFQoNcGxheV9yZXZpc2lvbhgFIAEoBBIOCgZ0aWNrZXQYBiABKAQSDQoFdGFibGUYCCABKAQSHwoEbGVmdBgHIAEoDjIRLnRlYWhvdXNlLnYxLkNvZGUSDgoGbGlzdGVkGAkgASgIEigKC2Fic2VudF9ob3N0GAogASgLMhMudGVhaG91c2UudjEuUGVyc29uIlsKCFJvb21MZWZ0EiEKBnJlYXNvbhgBIAEoDjIRLnRlYWhvdXNlLnYxLkNvZGUSDAoEY29kZRgCIAEoDRIMCgRob3N0GAMgASgIEhAKCHJldmlzaW9uGAQgASgEInQKClJvb21NZW1iZXISDgoGcGxheWVyGAEgASgEEgwKBG5hbWUYAiABKAkSDQoFcmVhZHkYAyABKAgSDAoEYXdheRgEIAEoCBIPCgdwbGF5aW5nGAUgASgIEhEKBHNlYXQYBiABKA1IAIgBAUIHCgVfc2VhdCLaAwoIUm9vbVBsYXkSDAoEZ2FtZRgBIAEoCRINCgVydWxlcxgCIAEoDBINCgVoYW5kcxgDIAEoDRIMCgRib3RzGAQgASgIEg0KBXNlYXRzGAUgASgNEg0KBXF1ZXVlGAYgASgJEgwKBG1vZGUYByABKAkSDQoFc3Rha2UYCCABKA0SDwoHd2F0Y2hfcxgJIAEoDRIRCgl1bndhdGNoZWQYCiABKAgSEQoJbWluX3NlYXRzGAsgASgNEhQKB3VudGltZWQYDCABKAhIAIgBARIUCgd0dXJuX21zGA0gASgNSAGIAQESFwoKcmVzZXJ2ZV9tcxgOIAEoDUgCiAEBEhkKDGluY3JlbWVudF9tcxgPIAEoDUgDiAEBEgwKBGRhdGEYECABKAwSDQoFdGVhbXMYESADKA0SDQoFdGl0bGUYEiABKAkSDAoEaGVscBgTIAEoCRIQCghoYXNfZGF0YRgUIAEoCBIWCg5jb3JyZXNwb25kZW5jZRgVIAEoCBIXCgpvcGVuX3NlYXRzGBYgASgISASIAQFCCgoIX3VudGltZWRCCgoIX3R1cm5fbXNCDQoLX3Jlc2VydmVfbXNCDwoNX2luY3JlbWVudF9tc0INCgtfb3Blbl9zZWF0cyIsCglSb29tUmVwbHkSHwoEcm9vbRgBIAEoCzIRLnRlYWhvdXNlLnYxLlJvb20iSAoRUm9vbUNyZWF0ZVJlcXVlc3QSDgoGbnVtYmVyGAEgASgEEiMKBHBsYXkYAiABKAsyFS50ZWFob3VzZS52MS5Sb29tUGxheSJAChBSb29tRW50ZXJSZXF1ZXN0Eg4KBm51bWJlchgBIAEoBBIMCgRjb2RlGAIgASgNEg4KBmxpc3RlZBgDIAEoCCI0ChJSb29tUHVibGlzaFJlcXVlc3QSDgoGbnVtYmVyGAEgASgEEg4KBmxpc3RlZBgCIAEoCCI+Cg9Sb29tTGlzdFJlcXVlc3QSDAoEZ2FtZRgBIAEoCRIOCgZvZmZzZXQYAiABKA0SDQoFbGltaXQYAyABKA0iVAoNUm9vbUxpc3RSZXBseRImCgVyb29tcxgBIAMoCzIXLnRlYWhvdXNlLnYxLkxpc3RlZFJvb20SDQoFdG90YWwYAiABKA0SDAoEbmV4dBgDIAEoDSKHAQoKTGlzdGVkUm9vbRIMCgRjb2RlGAEgASgNEiEKBGhvc3QYAiABKAsyEy50ZWFob3VzZS52MS5QZXJzb24SDQoFdGFrZW4YAyABKA0SIwoEcGxheRgEIAEoCzIVLnRlYWhvdXNlLnYxLlJvb21QbGF5EhQKDG1vcmVfb3B0aW9ucxgFIAEoCCIlChVSb29tSW52aXRhdGlvblJlcXVlc3QSDAoEY29kZRgBIAEoDSJAChNSb29tSW52aXRhdGlvblJlcGx5EgwKBGhvc3QYASABKAkSDAoEZ2FtZRgCIAEoCRINCgV0aXRsZRgDIAEoCSIiChBSb29tTGVhdmVSZXF1ZXN0Eg4KBm51bWJlchgBIAEoBCJeChBSb29tUmVhZHlSZXF1ZXN0Eg4KBm51bWJlchgBIAEoBBIVCg1wbGF5X3JldmlzaW9uGAIgASgEEgsKA25vdBgDIAEoCBIWCg5jb3JyZXNwb25kZW5jZRgEIAEoCCJIChFSb29tQ2hhbmdlUmVxdWVzdBIOCgZudW1iZXIYASABKAQSIwoEcGxheRgCIAEoCzIVLnRlYWhvdXNlLnYxLlJvb21QbGF5Ij0KD1Jvb21TZWF0UmVxdWVzdBIOCgZudW1iZXIYASABKAQSEQoEc2VhdBgCIAEoDUgAiAEBQgcKBV9zZWF0IjEKD1Jvb21LaWNrUmVxdWVzdBIOCgZudW1iZXIYASABKAQSDgoGcGxheWVyGAIgASgEIk8KEFJvb21TdGFydFJlcXVlc3QSDgoGbnVtYmVyGAEgASgEEhYKDmNvcnJlc3BvbmRlbmNlGAIgASgIEhMKC21pbl9tZW1iZXJzGAMgASgNIjMKElJvb21SZW1hdGNoUmVxdWVzdBIOCgZudW1iZXIYASABKAQSDQoFdGFibGUYAiABKAQiIwoSUm9vbURlY2xpbmVSZXF1ZXN0Eg0KBXRhYmxlGAEgASgEIhIKEFJvb21EZWNsaW5lUmVwbHkiIAoOUm9vbVNpdFJlcXVlc3QSDgoGbnVtYmVyGAEgASgEIhEKD1Jvb21TaG93UmVxdWVzdCJjCgZTY3JlZW4SDAoEbGluaxgBIAEoCRIMCgRzdGVwGAIgASgNEg0KBXNwZWVkGAMgASgNEg4KBnBsYXllchgEIAEoBBIQCghzaW5jZV9tcxgFIAEoDRIMCgRjbGlwGAYgASgJIjQKDVNjcmVlblJlcXVlc3QSIwoGc2NyZWVuGAEgASgLMhMudGVhaG91c2UudjEuU2NyZWVuIjIKC1NjcmVlblJlcGx5EiMKBnNjcmVlbhgBIAEoCzITLnRlYWhvdXNlLnYxLlNjcmVlbkIhWh90ZWFob3VzZS9wa2cvd2lyZS93aXJlcGI7d2lyZXBiYgZwcm90bzM", [D, k]), il = /*@__PURE__*/ S(A, 0), al = /*@__PURE__*/ S(A, 1), ol = /*@__PURE__*/ S(A, 2), sl = /*@__PURE__*/ S(A, 3), cl = /*@__PURE__*/ S(A, 4), ll = /*@__PURE__*/ S(A, 5), ul = /*@__PURE__*/ S(A, 6), dl = /*@__PURE__*/ S(A, 7), fl = /*@__PURE__*/ S(A, 8), pl = /*@__PURE__*/ S(A, 9), ml = /*@__PURE__*/ S(A, 10), hl = /*@__PURE__*/ S(A, 11), gl = /*@__PURE__*/ S(A, 12), _l = /*@__PURE__*/ S(A, 13), vl = /*@__PURE__*/ S(A, 14), yl = /*@__PURE__*/ S(A, 15), bl = /*@__PURE__*/ S(A, 16), xl = /*@__PURE__*/ S(A, 17), Sl = /*@__PURE__*/ S(A, 18), Cl = /*@__PURE__*/ S(A, 19), wl = /*@__PURE__*/ S(A, 20), Tl = /*@__PURE__*/ S(A, 21), El = /*@__PURE__*/ S(A, 22), eu = /*@__PURE__*/ S(A, 23), tu = /*@__PURE__*/ S(A, 24), nu = /*@__PURE__*/ S(A, 25), ru = /*@__PURE__*/ S(A, 26);
})), j, au, ou, su, cu, lu, uu, du = e((() => {
	E(), j = /*@__PURE__*/ T("Chpwa2cvd2lyZS93aXJlcGIvY2hhdC5wcm90bxILdGVhaG91c2UudjEiggIKCENoYXRMaW5lEg4KBm51bWJlchgBIAEoBBIOCgZwbGF5ZXIYAiABKAQSDAoEbmFtZRgDIAEoCRIMCgR0ZXh0GAQgASgJEioKBWVtb3RlGAUgASgOMhsudGVhaG91c2UudjEuQ2hhdExpbmUuRW1vdGUSDwoHdGltZV9tcxgGIAEoAxILCgNrZXkYByABKAYSDwoHdW5oZWFyZBgIIAEoCCJfCgVFbW90ZRIVChFFTU9URV9VTlNQRUNJRklFRBAAEgoKBlBSQUlTRRABEgoKBlRIQU5LUxACEgkKBUhVUlJZEAMSBwoDVEVBEAQSCQoFTEFVR0gQBRIICgRQSVRZEAYieQoEU2FpZBIjCgRsaW5lGAEgASgLMhUudGVhaG91c2UudjEuQ2hhdExpbmUSDwoFbG9iYnkYAiABKAhIABIRCgdwcml2YXRlGAMgASgESAASDwoFdGFibGUYBCABKARIABIOCgRyb29tGAUgASgNSABCBwoFcGxhY2UikQEKC1RhbGtSZXF1ZXN0EgwKBHRleHQYASABKAkSKgoFZW1vdGUYAiABKA4yGy50ZWFob3VzZS52MS5DaGF0TGluZS5FbW90ZRILCgNrZXkYAyABKAYSDQoFYWZ0ZXIYBCABKAQSDgoGcmVwb3J0GAUgASgEEg4KBnJlYXNvbhgGIAEoCRIMCgRzZWVuGAcgASgEImgKCVRhbGtSZXBseRIjCgRsaW5lGAEgASgLMhUudGVhaG91c2UudjEuQ2hhdExpbmUSJAoFbGluZXMYAiADKAsyFS50ZWFob3VzZS52MS5DaGF0TGluZRIQCghyZXBvcnRlZBgDIAEoCEIhWh90ZWFob3VzZS9wa2cvd2lyZS93aXJlcGI7d2lyZXBiYgZwcm90bzM"), au = /*@__PURE__*/ S(j, 0), ou = /* @__PURE__ */ function(e) {
		return e[e.EMOTE_UNSPECIFIED = 0] = "EMOTE_UNSPECIFIED", e[e.PRAISE = 1] = "PRAISE", e[e.THANKS = 2] = "THANKS", e[e.HURRY = 3] = "HURRY", e[e.TEA = 4] = "TEA", e[e.LAUGH = 5] = "LAUGH", e[e.PITY = 6] = "PITY", e;
	}({}), su = /*@__PURE__*/ C(j, 0, 0), cu = /*@__PURE__*/ S(j, 1), lu = /*@__PURE__*/ S(j, 2), uu = /*@__PURE__*/ S(j, 3);
})), M, fu, pu, N, mu, hu, gu, _u, vu, yu, bu, xu, Su, Cu, wu, Tu, Eu, ed, td, nd, rd, id, ad, od, sd, cd, ld, ud, dd, fd, pd, md, hd, gd, _d, vd, yd, bd, xd, Sd, Cd, wd, Td, Ed, ef, tf, nf, rf, af, of, sf, cf, lf, uf, df, ff, pf, mf, hf, gf, _f, vf, yf, bf, xf = e((() => {
	E(), du(), dc(), rl(), iu(), M = /*@__PURE__*/ T("Chtwa2cvd2lyZS93aXJlcGIvdGFibGUucHJvdG8SC3RlYWhvdXNlLnYxItsICgZOb3RpY2USJwoHbWF0Y2hlZBgBIAEoCzIULnRlYWhvdXNlLnYxLk1hdGNoZWRIABIpCghkZXRhY2hlZBgCIAEoCzIVLnRlYWhvdXNlLnYxLkRldGFjaGVkSAASKQoIdW5xdWV1ZWQYAyABKAsyFS50ZWFob3VzZS52MS5VbnF1ZXVlZEgAEicKB3dhaXRpbmcYBCABKAsyFC50ZWFob3VzZS52MS5XYWl0aW5nSAASJQoGbW92aW5nGAUgASgLMhMudGVhaG91c2UudjEuTW92aW5nSAASKQoIcHJvZ3Jlc3MYBiABKAsyFS50ZWFob3VzZS52MS5Qcm9ncmVzc0gAEicKB3JlbmV3ZWQYByABKAsyFC50ZWFob3VzZS52MS5SZW5ld2VkSAASIQoEc2FpZBgIIAEoCzIRLnRlYWhvdXNlLnYxLlNhaWRIABIlCgZtaXNzZWQYCSABKAsyEy50ZWFob3VzZS52MS5NaXNzZWRIABIhCgRyb29tGAogASgLMhEudGVhaG91c2UudjEuUm9vbUgAEiUKBmZyaWVuZBgLIAEoCzITLnRlYWhvdXNlLnYxLkZyaWVuZEgAEicKB2ludml0ZWQYDCABKAsyFC50ZWFob3VzZS52MS5JbnZpdGVkSAASIQoEbmV3cxgNIAEoCzIRLnRlYWhvdXNlLnYxLk5ld3NIABIvCgttYWludGVuYW5jZRgOIAEoCzIYLnRlYWhvdXNlLnYxLk1haW50ZW5hbmNlSAASJwoHd2F0Y2hlZBgPIAEoCzIULnRlYWhvdXNlLnYxLldhdGNoZWRIABIlCgZzY3JlZW4YECABKAsyEy50ZWFob3VzZS52MS5TY3JlZW5IABInCgdyZW1vdmVkGBQgASgLMhQudGVhaG91c2UudjEuUmVtb3ZlZEgAEisKCW1vZGVyYXRlZBgVIAEoCzIWLnRlYWhvdXNlLnYxLk1vZGVyYXRlZEgAEjIKDW1hdGNoX2NoYW5nZWQYFiABKAsyGS50ZWFob3VzZS52MS5NYXRjaENoYW5nZWRIABIwCgxyb3VuZF9yZXN1bHQYFyABKAsyGC50ZWFob3VzZS52MS5Sb3VuZFJlc3VsdEgAEjYKD3JlbWF0Y2hfb2ZmZXJlZBgYIAEoCzIbLnRlYWhvdXNlLnYxLlJlbWF0Y2hPZmZlcmVkSAASOgoRY2hhbGxlbmdlX2NoYW5nZWQYGSABKAsyHS50ZWFob3VzZS52MS5DaGFsbGVuZ2VDaGFuZ2VkSAASLAoKbWF0Y2hfbmV3cxgaIAEoCzIWLnRlYWhvdXNlLnYxLk1hdGNoTmV3c0gAEjgKEHJlbWF0Y2hfZGVjbGluZWQYGyABKAsyHC50ZWFob3VzZS52MS5SZW1hdGNoRGVjbGluZWRIABItCgp1bnBsYXlhYmxlGBwgASgLMhcudGVhaG91c2UudjEuVW5wbGF5YWJsZUgAQgYKBGJvZHki+AEKDE1hdGNoQ2hhbmdlZBIsCgRraW5kGAEgASgOMh4udGVhaG91c2UudjEuTWF0Y2hDaGFuZ2VkLktpbmQSCgoCaWQYAiABKAQSDQoFdGFibGUYAyABKAQSGAoQZGVhZGxpbmVfdW5peF9tcxgEIAEoAxIOCgZ0aWNrZXQYBSABKAQSHwoEY29kZRgGIAEoDjIRLnRlYWhvdXNlLnYxLkNvZGUiVAoES2luZBIUChBLSU5EX1VOU1BFQ0lGSUVEEAASCwoHU1RBUlRFRBABEg0KCVlPVVJfVFVSThACEgwKCEZJTklTSEVEEAMSDAoIVU5RVUVVRUQQBCJ/CglNYXRjaE5ld3MSCgoCaWQYASABKAQSJQoEc2FpZBgCIAEoCzIVLnRlYWhvdXNlLnYxLkNoYXRMaW5lSAASHwoDb3V0GAMgASgOMhAudGVhaG91c2UudjEuT3V0SAASFgoMZHJhd19vZmZlcmVkGAQgASgISABCBgoEYm9keSLkAQoQQ2hhbGxlbmdlQ2hhbmdlZBIwCgRraW5kGAEgASgOMiIudGVhaG91c2UudjEuQ2hhbGxlbmdlQ2hhbmdlZC5LaW5kEgoKAmlkGAIgASgEEh8KAmJ5GAMgASgLMhMudGVhaG91c2UudjEuUGVyc29uEg0KBXRpdGxlGAQgASgJImIKBEtpbmQSFAoQS0lORF9VTlNQRUNJRklFRBAAEgwKCFJFQ0VJVkVEEAESDAoIQUNDRVBURUQQAhIMCghERUNMSU5FRBADEg0KCVdJVEhEUkFXThAEEgsKB0VYUElSRUQQBSLMAQoLUm91bmRSZXN1bHQSDQoFdGFibGUYASABKAQSDAoEZ2FtZRgCIAEoCRINCgV0aXRsZRgDIAEoCRIkCgVzZWF0cxgEIAMoCzIVLnRlYWhvdXNlLnYxLlNlYXRJbmZvEgwKBHNlYXQYBSABKA0SDgoGdG90YWxzGAYgAygDEg4KBnBsYWNlcxgHIAMoDRIOCgZ2b2lkZWQYCCABKAgSLQoMc2VhdF9yZXN1bHRzGAkgAygLMhcudGVhaG91c2UudjEuU2VhdFJlc3VsdCJACg5SZW1hdGNoT2ZmZXJlZBINCgV0YWJsZRgBIAEoBBIfCgJieRgCIAEoCzITLnRlYWhvdXNlLnYxLlBlcnNvbiI+Cg9SZW1hdGNoRGVjbGluZWQSDQoFdGFibGUYASABKAQSDgoGcGxheWVyGAIgASgEEgwKBGxlZnQYAyABKAgiywEKB1dhdGNoZWQSDQoFdGFibGUYASABKAQSDAoEaGFuZBgCIAEoDRIMCgRmcm9tGAMgASgNEicKBWl0ZW1zGAQgAygLMhgudGVhaG91c2UudjEuV2F0Y2hlZEl0ZW0SDAoEb3ZlchgFIAEoCBIjCgRzYWlkGAYgAygLMhUudGVhaG91c2UudjEuQ2hhdExpbmUSEwoLdHVybl9hZ2VfbXMYByABKA0SJAoHc2lnbmFscxgIIAMoCzITLnRlYWhvdXNlLnYxLlNpZ25hbCJnCgtXYXRjaGVkSXRlbRImCgR2aWV3GAEgASgLMhYudGVhaG91c2UudjEuVGFibGVWaWV3SAASKAoFZXZlbnQYAiABKAsyFy50ZWFob3VzZS52MS5UYWJsZUV2ZW50SABCBgoEYm9keSIICgZNaXNzZWQiKgoLTWFpbnRlbmFuY2USDQoFaW5fbXMYASABKA0SDAoEb3ZlchgCIAEoCCIYCgdSZW5ld2VkEg0KBXRva2VuGAEgASgJIiYKB1dhaXRpbmcSDQoFdGFibGUYASABKAQSDAoEb3ZlchgCIAEoCCIXCgZNb3ZpbmcSDQoFdGFibGUYASABKAQiGwoKVW5wbGF5YWJsZRINCgV0YWJsZRgBIAEoBCLKAQoIUHJvZ3Jlc3MSDgoGdGlja2V0GAEgASgEEhEKCXdhaXRlZF9tcxgCIAEoDRIOCgZwZW9wbGUYAyABKA0SDQoFc2VhdHMYBCABKA0SEgoKYm90c19pbl9tcxgFIAEoDRIPCgd3YWl0X21zGAYgASgNEhEKCW1pbl9zZWF0cxgHIAEoDRIUCgxzdGFydHNfaW5fbXMYCCABKA0SDAoEZnVsbBgJIAEoCBINCgVwbGFjZRgKIAEoDRIRCgl1bnNldHRsZWQYCyABKAgiNgoHTWF0Y2hlZBIOCgZ0aWNrZXQYASABKAQSDQoFdGFibGUYAiABKAQSDAoEb3BlbhgDIAEoCCI7CghVbnF1ZXVlZBIOCgZ0aWNrZXQYASABKAQSHwoEY29kZRgCIAEoDjIRLnRlYWhvdXNlLnYxLkNvZGUiOgoIRGV0YWNoZWQSDQoFdGFibGUYASABKAQSHwoEY29kZRgCIAEoDjIRLnRlYWhvdXNlLnYxLkNvZGUivQcKClRhYmxlRXZlbnQSJQoGb3BlbmVkGAEgASgLMhMudGVhaG91c2UudjEuT3BlbmVkSAASMAoMaGFuZF9zdGFydGVkGAIgASgLMhgudGVhaG91c2UudjEuSGFuZFN0YXJ0ZWRIABIOCgRnYW1lGAMgASgMSAASJQoGcHJvbXB0GAQgASgLMhMudGVhaG91c2UudjEuUHJvbXB0SAASMQoJYXV0b19wbGF5GAUgASgLMhwudGVhaG91c2UudjEuQXV0b1BsYXlDaGFuZ2VkSAASLAoKaGFuZF9lbmRlZBgGIAEoCzIWLnRlYWhvdXNlLnYxLkhhbmRFbmRlZEgAEjAKDGhhbmRfc2V0dGxlZBgHIAEoCzIYLnRlYWhvdXNlLnYxLkhhbmRTZXR0bGVkSAASLgoLcm91bmRfZW5kZWQYCCABKAsyFy50ZWFob3VzZS52MS5Sb3VuZEVuZGVkSAASKQoIcmVsZWFzZWQYCSABKAsyFS50ZWFob3VzZS52MS5SZWxlYXNlZEgAEisKCWNvbW1pdHRlZBgKIAEoCzIWLnRlYWhvdXNlLnYxLkNvbW1pdHRlZEgAEicKB2RlbGF5ZWQYCyABKAsyFC50ZWFob3VzZS52MS5EZWxheWVkSAASMAoMc2VhdF9jaGFuZ2VkGAwgASgLMhgudGVhaG91c2UudjEuU2VhdENoYW5nZWRIABIjCgVyZWFkeRgNIAEoCzISLnRlYWhvdXNlLnYxLlJlYWR5SAASKwoJcHJvbG9uZ2VkGA4gASgLMhYudGVhaG91c2UudjEuUHJvbG9uZ2VkSAASKQoIcmVzaWduZWQYECABKAsyFS50ZWFob3VzZS52MS5SZXNpZ25lZEgAEiUKBmNsb3NlZBgRIAEoCzITLnRlYWhvdXNlLnYxLkNsb3NlZEgAEiUKBnBhdXNlZBgSIAEoCzITLnRlYWhvdXNlLnYxLlBhdXNlZEgAEicKB3NlYXRpbmcYEyABKAsyFC50ZWFob3VzZS52MS5TZWF0aW5nSAASLgoLc2VhdF9zdGF0dXMYFCABKAsyFy50ZWFob3VzZS52MS5TZWF0U3RhdHVzSAASLAoKZHJhd19vZmZlchgVIAEoCzIWLnRlYWhvdXNlLnYxLkRyYXdPZmZlckgAEi4KC2VuZF9kZWxheWVkGBYgASgLMhcudGVhaG91c2UudjEuRW5kRGVsYXllZEgAEh8KBHR1cm4YDyABKAsyES50ZWFob3VzZS52MS5UdXJuQgYKBGJvZHki8gIKBk9wZW5lZBIMCgRnYW1lGAEgASgJEg0KBXJ1bGVzGAIgASgMEiQKBXNlYXRzGAMgAygLMhUudGVhaG91c2UudjEuU2VhdEluZm8SDQoFaGFuZHMYBCABKA0SDQoFc3Rha2UYBSABKA0SIgoGbGltaXRzGAYgAygLMhIudGVhaG91c2UudjEuTGltaXQSEgoKcmVzZXJ2ZV9tcxgHIAEoDRIMCgRqc29uGAggASgIEg8KB3Njb3JpbmcYCSABKAkSFAoMaW5jcmVtZW50X21zGAogASgNEg0KBXRpdGxlGAsgASgJEg0KBXdhaXRzGAwgASgIEg0KBW1hdGNoGA0gASgEEhMKC2RyYXdfb2ZmZXJzGA4gASgIEg4KBmFib3J0cxgPIAEoCBISCgpvcGVuX2VuZGVkGBAgASgIEg4KBmNoYWlycxgRIAEoDRIRCgltaW5fc2VhdHMYEiABKA0SEQoJdW53YXRjaGVkGBogASgIIjsKBUxpbWl0EhAKCHF1ZXN0aW9uGAEgASgJEhAKCGxpbWl0X21zGAIgASgNEg4KBnNlY3JldBgDIAEoCCJnCghTZWF0SW5mbxIOCgZwbGF5ZXIYASABKAQSDAoEbmFtZRgCIAEoCRIQCghzdHJlbmd0aBgDIAEoDRIOCgZyYXRpbmcYBCABKAMSDAoEdGVhbRgFIAEoDRINCgVjaGFpchgGIAEoDSIpCgtTZWF0Q2hhbmdlZBIMCgRzZWF0GAEgASgNEgwKBGhlcmUYAiABKAgiwAEKB1NlYXRpbmcSJAoFc2VhdHMYASADKAsyFS50ZWFob3VzZS52MS5TZWF0SW5mbxIOCgZ0b3RhbHMYAiADKAMSEQoEc2VhdBgDIAEoDUgAiAEBEhAKCHJlc2VhdGVkGAQgASgIEioKCmJ5c3RhbmRlcnMYBSADKAsyFi50ZWFob3VzZS52MS5CeXN0YW5kZXISDwoHdG9vX2ZldxgGIAEoCBIUCgxtb3ZlX29mZmVyZWQYByABKAhCBwoFX3NlYXQiUQoJQnlzdGFuZGVyEiMKBGluZm8YASABKAsyFS50ZWFob3VzZS52MS5TZWF0SW5mbxINCgV0b3RhbBgCIAEoAxIQCghzaXRzX291dBgDIAEoCCJbCgpTZWF0U3RhdHVzEgwKBHNlYXQYASABKA0SEAoIZmluaXNoZWQYAiABKAgSDAoEbGVmdBgDIAEoCBIQCghzaXRzX291dBgEIAEoCBINCgVtb3ZlZBgFIAEoCCJECglEcmF3T2ZmZXISDQoFc2VhdHMYASADKA0SGAoLZGVjbGluZWRfYnkYAiABKA1IAIgBAUIOCgxfZGVjbGluZWRfYnkiIwoFUmVhZHkSDAoEc2VhdBgBIAEoDRIMCgRoYW5kGAIgASgNIhgKBkNsb3NlZBIOCgZwcm9tcHQYASABKAQiFgoGUGF1c2VkEgwKBG92ZXIYASABKAgiGAoIUmVzaWduZWQSDAoEc2VhdBgBIAEoDSKLAQoEVHVybhINCgVzZWF0cxgBIAMoDRIQCghsaW1pdF9tcxgCIAEoDRISCgpyZXNlcnZlX21zGAMgASgNEiYKBmNsb2NrcxgEIAMoCzIWLnRlYWhvdXNlLnYxLlNlYXRDbG9jaxIQCghwaGFzZV9tcxgFIAEoDRIUCgxyZWNvbm5lY3RpbmcYBiADKA0iQgoJU2VhdENsb2NrEhAKCGxpbWl0X21zGAEgASgNEhIKCnJlc2VydmVfbXMYAiABKA0SDwoHcnVubmluZxgDIAEoCCJBCglQcm9sb25nZWQSDgoGcHJvbXB0GAEgASgEEhAKCGxpbWl0X21zGAIgASgNEhIKCnJlc2VydmVfbXMYAyABKA0iPgoJQ29tbWl0dGVkEgwKBGhhbmQYASABKA0SEgoKY29tbWl0bWVudBgCIAEoDBIPCgd3YWl0X21zGAMgASgNIioKB0RlbGF5ZWQSHwoEY29kZRgBIAEoDjIRLnRlYWhvdXNlLnYxLkNvZGUiDAoKRW5kRGVsYXllZCIrCgtIYW5kU3RhcnRlZBIMCgRoYW5kGAEgASgNEg4KBmRlYWxlchgCIAEoDSJOCgZQcm9tcHQSEAoIbGltaXRfbXMYASABKA0SDAoEZ2FtZRgCIAEoDBISCgpyZXNlcnZlX21zGAMgASgNEhAKCG9wdGlvbmFsGAQgASgIIrMBCg9BdXRvUGxheUNoYW5nZWQSDAoEc2VhdBgBIAEoDRIKCgJvbhgCIAEoCBIzCgZyZWFzb24YAyABKA4yIy50ZWFob3VzZS52MS5BdXRvUGxheUNoYW5nZWQuUmVhc29uIlEKBlJlYXNvbhIWChJSRUFTT05fVU5TUEVDSUZJRUQQABIJCgVBU0tFRBABEggKBEFXQVkQAhIMCghUSU1FT1VUUxADEgwKCEFOU1dFUkVEEAQiZQoJSGFuZEVuZGVkEgwKBGhhbmQYASABKA0SDgoGc2NvcmVzGAIgAygDEg4KBnRvdGFscxgDIAMoAxIMCgRnYW1lGAQgASgMEg0KBXJhbmtzGAUgAygNEg0KBWRyYXduGAYgASgIIhsKC0hhbmRTZXR0bGVkEgwKBGhhbmQYASABKA0itgIKClJvdW5kRW5kZWQSDgoGdG90YWxzGAEgAygDEg4KBnZvaWRlZBgCIAEoCBInCghyZXZlYWxlZBgDIAMoCzIVLnRlYWhvdXNlLnYxLlJldmVhbGVkEg4KBnBsYWNlcxgEIAMoDRIOCgZyZWFzb24YBSABKAkSIwoGZW5kaW5nGAYgASgOMhMudGVhaG91c2UudjEuRW5kaW5nEgwKBHZpZXcYByABKAwSDwoHdW5yYXRlZBgIIAEoCBINCgVkcmF3bhgJIAEoCBIPCgdhYm9ydGVkGAogASgIEhYKDnVucmF0ZWRfcmVhc29uGAsgASgJEhQKDGxvc3Rfb25fdGltZRgMIAMoDRItCgxzZWF0X3Jlc3VsdHMYDSADKAsyFy50ZWFob3VzZS52MS5TZWF0UmVzdWx0In8KClNlYXRSZXN1bHQSEAoIcmVzaWduZWQYASABKAgSEQoJZm9yZmVpdGVkGAIgASgIEg0KBW1vdmVzGAMgASgNEhIKCmF1dG9fbW92ZXMYBCABKA0SKQoGcmF0aW5nGAUgASgLMhkudGVhaG91c2UudjEuUmF0aW5nQ2hhbmdlIi0KDFJhdGluZ0NoYW5nZRIOCgZiZWZvcmUYASABKAMSDQoFYWZ0ZXIYAiABKAMiRgoIUmV2ZWFsZWQSDAoEaGFuZBgBIAEoDRIMCgRzZWVkGAIgASgMEg4KBm5vbmNlcxgDIAMoDBIOCgZkZWFsZXIYBCABKA0iKgoIUmVsZWFzZWQSDgoGcmVhc29uGAEgASgJEg4KBnRpY2tldBgCIAEoBCIpCghVbnNlYXRlZBINCgV0YWJsZRgBIAEoBBIOCgZyZWFzb24YAiABKAki8wcKCVRhYmxlVmlldxIjCgZvcGVuZWQYASABKAsyEy50ZWFob3VzZS52MS5PcGVuZWQSDAoEaGFuZBgCIAEoDRIOCgZkZWFsZXIYAyABKA0SDgoGdG90YWxzGAQgAygDEhEKCWF1dG9fcGxheRgFIAMoCBIMCgRnYW1lGAYgASgMEicKBnByb21wdBgHIAEoCzIXLnRlYWhvdXNlLnYxLk9wZW5Qcm9tcHQSEwoLcm91bmRfZW5kZWQYCCABKAgSEAoIcmVsZWFzZWQYCSABKAgSDAoEc2VhdBgKIAEoDRITCgtuZXh0X251bWJlchgLIAEoBBIOCgZ2b2lkZWQYDCABKAgSKQoJY29tbWl0dGVkGA0gASgLMhYudGVhaG91c2UudjEuQ29tbWl0dGVkEicKCHJldmVhbGVkGA4gAygLMhUudGVhaG91c2UudjEuUmV2ZWFsZWQSJQoHZGVsYXllZBgPIAEoCzIULnRlYWhvdXNlLnYxLkRlbGF5ZWQSDAoEaGVyZRgQIAMoCBINCgVyZWFkeRgRIAMoCBIfCgR0dXJuGBIgASgLMhEudGVhaG91c2UudjEuVHVybhIQCghyZXNpZ25lZBgTIAMoCBIOCgZyZWFzb24YFCABKAkSIwoGZW5kaW5nGBUgASgOMhMudGVhaG91c2UudjEuRW5kaW5nEg4KBnBsYWNlcxgWIAMoDRISCgpmaW5hbF92aWV3GBcgASgMEg8KB3VucmF0ZWQYGCABKAgSGAoQcmVzdG9yZWRfdW5peF9tcxgZIAEoAxIOCgZwYXVzZWQYGiABKAgSJQoHc2VhdGluZxgbIAEoCzIULnRlYWhvdXNlLnYxLlNlYXRpbmcSKQoIc3RhdHVzZXMYHCADKAsyFy50ZWFob3VzZS52MS5TZWF0U3RhdHVzEioKCmRyYXdfb2ZmZXIYHSABKAsyFi50ZWFob3VzZS52MS5EcmF3T2ZmZXISDQoFZHJhd24YHiABKAgSDwoHYWJvcnRlZBgfIAEoCBIrCghwcmV2aW91cxggIAEoCzIZLnRlYWhvdXNlLnYxLlByZXZpb3VzSGFuZBImCgdyZWxlYXNlGCEgASgLMhUudGVhaG91c2UudjEuUmVsZWFzZWQSFgoOdW5yYXRlZF9yZWFzb24YIiABKAkSFAoMbG9zdF9vbl90aW1lGCMgAygNEisKCGZpbmlzaGVkGCQgASgLMhkudGVhaG91c2UudjEuRmluaXNoZWRIYW5kEi0KDHNlYXRfcmVzdWx0cxglIAMoCzIXLnRlYWhvdXNlLnYxLlNlYXRSZXN1bHQSEwoLZW5kX2RlbGF5ZWQYJiABKAgiRgoMRmluaXNoZWRIYW5kEiUKBWVuZGVkGAEgASgLMhYudGVhaG91c2UudjEuSGFuZEVuZGVkEg8KB3NldHRsZWQYAiABKAgiQQoKT3BlblByb21wdBIOCgZudW1iZXIYASABKAQSIwoGcHJvbXB0GAIgASgLMhMudGVhaG91c2UudjEuUHJvbXB0IkMKDFByZXZpb3VzSGFuZBIlCgVlbmRlZBgBIAEoCzIWLnRlYWhvdXNlLnYxLkhhbmRFbmRlZBIMCgR2aWV3GAIgASgMKk8KA091dBITCg9PVVRfVU5TUEVDSUZJRUQQABIQCgxPVVRfUkVTSUdORUQQARIPCgtPVVRfVElNRU9VVBACEhAKDE9VVF9GSU5JU0hFRBADKnIKBkVuZGluZxIWChJFTkRJTkdfVU5TUEVDSUZJRUQQABIRCg1FTkRJTkdfUExBWUVEEAESEgoORU5ESU5HX1RJTUVPVVQQAhIWChJFTkRJTkdfUkVTSUdOQVRJT04QAxIRCg1FTkRJTkdfVk9JREVEEARCIVofdGVhaG91c2UvcGtnL3dpcmUvd2lyZXBiO3dpcmVwYmIGcHJvdG8z", [
		j,
		D,
		k,
		A
	]), fu = /*@__PURE__*/ S(M, 0), pu = /*@__PURE__*/ S(M, 1), N = /* @__PURE__ */ function(e) {
		return e[e.KIND_UNSPECIFIED = 0] = "KIND_UNSPECIFIED", e[e.STARTED = 1] = "STARTED", e[e.YOUR_TURN = 2] = "YOUR_TURN", e[e.FINISHED = 3] = "FINISHED", e[e.UNQUEUED = 4] = "UNQUEUED", e;
	}({}), mu = /*@__PURE__*/ C(M, 1, 0), hu = /*@__PURE__*/ S(M, 2), gu = /*@__PURE__*/ S(M, 3), _u = /* @__PURE__ */ function(e) {
		return e[e.KIND_UNSPECIFIED = 0] = "KIND_UNSPECIFIED", e[e.RECEIVED = 1] = "RECEIVED", e[e.ACCEPTED = 2] = "ACCEPTED", e[e.DECLINED = 3] = "DECLINED", e[e.WITHDRAWN = 4] = "WITHDRAWN", e[e.EXPIRED = 5] = "EXPIRED", e;
	}({}), vu = /*@__PURE__*/ C(M, 3, 0), yu = /*@__PURE__*/ S(M, 4), bu = /*@__PURE__*/ S(M, 5), xu = /*@__PURE__*/ S(M, 6), Su = /*@__PURE__*/ S(M, 7), Cu = /*@__PURE__*/ S(M, 8), wu = /*@__PURE__*/ S(M, 9), Tu = /*@__PURE__*/ S(M, 10), Eu = /*@__PURE__*/ S(M, 11), ed = /*@__PURE__*/ S(M, 12), td = /*@__PURE__*/ S(M, 13), nd = /*@__PURE__*/ S(M, 14), rd = /*@__PURE__*/ S(M, 15), id = /*@__PURE__*/ S(M, 16), ad = /*@__PURE__*/ S(M, 17), od = /*@__PURE__*/ S(M, 18), sd = /*@__PURE__*/ S(M, 19), cd = /*@__PURE__*/ S(M, 20), ld = /*@__PURE__*/ S(M, 21), ud = /*@__PURE__*/ S(M, 22), dd = /*@__PURE__*/ S(M, 23), fd = /*@__PURE__*/ S(M, 24), pd = /*@__PURE__*/ S(M, 25), md = /*@__PURE__*/ S(M, 26), hd = /*@__PURE__*/ S(M, 27), gd = /*@__PURE__*/ S(M, 28), _d = /*@__PURE__*/ S(M, 29), vd = /*@__PURE__*/ S(M, 30), yd = /*@__PURE__*/ S(M, 31), bd = /*@__PURE__*/ S(M, 32), xd = /*@__PURE__*/ S(M, 33), Sd = /*@__PURE__*/ S(M, 34), Cd = /*@__PURE__*/ S(M, 35), wd = /*@__PURE__*/ S(M, 36), Td = /*@__PURE__*/ S(M, 37), Ed = /*@__PURE__*/ S(M, 38), ef = /*@__PURE__*/ S(M, 39), tf = /*@__PURE__*/ S(M, 40), nf = /* @__PURE__ */ function(e) {
		return e[e.REASON_UNSPECIFIED = 0] = "REASON_UNSPECIFIED", e[e.ASKED = 1] = "ASKED", e[e.AWAY = 2] = "AWAY", e[e.TIMEOUTS = 3] = "TIMEOUTS", e[e.ANSWERED = 4] = "ANSWERED", e;
	}({}), rf = /*@__PURE__*/ C(M, 40, 0), af = /*@__PURE__*/ S(M, 41), of = /*@__PURE__*/ S(M, 42), sf = /*@__PURE__*/ S(M, 43), cf = /*@__PURE__*/ S(M, 44), lf = /*@__PURE__*/ S(M, 45), uf = /*@__PURE__*/ S(M, 46), df = /*@__PURE__*/ S(M, 47), ff = /*@__PURE__*/ S(M, 48), pf = /*@__PURE__*/ S(M, 49), mf = /*@__PURE__*/ S(M, 50), hf = /*@__PURE__*/ S(M, 51), gf = /*@__PURE__*/ S(M, 52), _f = /* @__PURE__ */ function(e) {
		return e[e.UNSPECIFIED = 0] = "UNSPECIFIED", e[e.RESIGNED = 1] = "RESIGNED", e[e.TIMEOUT = 2] = "TIMEOUT", e[e.FINISHED = 3] = "FINISHED", e;
	}({}), vf = /*@__PURE__*/ C(M, 0), yf = /* @__PURE__ */ function(e) {
		return e[e.UNSPECIFIED = 0] = "UNSPECIFIED", e[e.PLAYED = 1] = "PLAYED", e[e.TIMEOUT = 2] = "TIMEOUT", e[e.RESIGNATION = 3] = "RESIGNATION", e[e.VOIDED = 4] = "VOIDED", e;
	}({}), bf = /*@__PURE__*/ C(M, 1);
})), P, Sf, Cf, wf, Tf, Ef, ep, tp, np, rp, ip, ap, op, sp, cp, lp, up, dp, fp, pp, mp, hp, gp, _p, vp, yp, bp, xp, Sp, Cp, wp, Tp, Ep, em, tm, nm, rm, im, am, om, sm, cm, lm, um, dm, fm, pm, mm, hm, gm, _m, vm, ym, bm, xm, Sm, Cm, wm, Tm, Em, eh, th, nh, rh, ih, ah, oh, sh, ch, lh, uh, dh, fh, ph, mh, hh, gh, _h, vh, yh, bh, xh, Sh, F, Ch, wh, Th, Eh, eg, tg = e((() => {
	E(), yc(), rl(), iu(), xf(), P = /*@__PURE__*/ T("Ch1wa2cvd2lyZS93aXJlcGIvbWV0aG9kcy5wcm90bxILdGVhaG91c2UudjEiHAoMR3Vlc3RSZXF1ZXN0EgwKBG5hbWUYASABKAkiTgoNUmVzdW1lUmVxdWVzdBINCgV0b2tlbhgBIAEoCRIOCgZkZXZpY2UYAiABKAYSDwoHYXR0ZW1wdBgDIAEoBBINCgVlcG9jaBgEIAEoBCI+CgxMb2dpblJlcXVlc3QSDAoEbmFtZRgBIAEoCRIQCghwYXNzd29yZBgCIAEoCRIOCgZkZXZpY2UYAyABKAkiTAoLT2lkY1JlcXVlc3QSEAoIaWRfdG9rZW4YASABKAkSDgoGZGV2aWNlGAIgASgJEg0KBXRva2VuGAMgASgJEgwKBG5hbWUYBSABKAkiSAoISHR0cE9pZGMSEAoIaWRfdG9rZW4YASABKAkSDgoGZGV2aWNlGAIgASgJEgwKBGxpbmsYBCABKAgSDAoEbmFtZRgFIAEoCSJQChBBdXRob3JpemVSZXF1ZXN0Eg4KBmlzc3VlchgBIAEoCRIUCgxyZWRpcmVjdF91cmkYAiABKAkSFgoOcmVhdXRoZW50aWNhdGUYAyABKAgiLwoOQXV0aG9yaXplUmVwbHkSCwoDdXJsGAEgASgJEhAKCHZlcmlmaWVyGAIgASgJIlsKD0V4Y2hhbmdlUmVxdWVzdBIOCgZpc3N1ZXIYASABKAkSFAoMcmVkaXJlY3RfdXJpGAIgASgJEhAKCHZlcmlmaWVyGAMgASgJEhAKCHJlc3BvbnNlGAQgASgJIi8KDUV4Y2hhbmdlUmVwbHkSEAoIaWRfdG9rZW4YASABKAkSDAoEbmFtZRgCIAEoCSJACgxPaWRjUHJvdmlkZXISDgoGaXNzdWVyGAEgASgJEg0KBWxhYmVsGAIgASgJEhEKCWxvZ2luX3VybBgDIAEoCSIUChJBdXRoT3B0aW9uc1JlcXVlc3QirQEKEEF1dGhPcHRpb25zUmVwbHkSDQoFZ3Vlc3QYASABKAgSEAoIcGFzc3dvcmQYAiABKAgSDAoEb2lkYxgDIAEoCBISCgpvaWRjX2xhYmVsGAQgASgJEhYKDm9pZGNfbG9naW5fdXJsGAUgASgJEhAKCGRpc2FibGVkGAYgAygJEiwKCXByb3ZpZGVycxgKIAMoCzIZLnRlYWhvdXNlLnYxLk9pZGNQcm92aWRlciIzCgpBcHBSZXF1ZXN0EgwKBGpzb24YASABKAkSFwoPaWRlbXBvdGVuY3lfa2V5GAIgASgJIhgKCEFwcFJlcGx5EgwKBGpzb24YASABKAki6gIKCkxvZ2luUmVwbHkSDgoGcGxheWVyGAEgASgEEgwKBG5hbWUYAiABKAkSDQoFdG9rZW4YAyABKAkSDQoFZXBvY2gYBCABKAQSDgoGdGlja2V0GAUgASgEEg0KBXRhYmxlGAYgASgEEicKCHVucXVldWVkGAkgASgLMhUudGVhaG91c2UudjEuVW5xdWV1ZWQSDAoEcm9vbRgLIAEoDRIRCgllbmRzX3VuaXgYCiABKAMSJwoIdW5zZWF0ZWQYDCABKAsyFS50ZWFob3VzZS52MS5VbnNlYXRlZBIoCglsZWZ0X3Jvb20YDSABKAsyFS50ZWFob3VzZS52MS5Sb29tTGVmdBIvCg1taXNzZWRfcmVzdWx0GA4gASgLMhgudGVhaG91c2UudjEuUm91bmRSZXN1bHQSMwoOcmVtYXRjaF9vZmZlcnMYDyADKAsyGy50ZWFob3VzZS52MS5SZW1hdGNoT2ZmZXJlZCIMCgpIdHRwUmVzdW1lIj4KDEh0dHBSZWdpc3RlchIMCgRuYW1lGAEgASgJEhAKCHBhc3N3b3JkGAIgASgJEg4KBmRldmljZRgDIAEoCSKIAQoJSHR0cExvZ2luEg4KBnBsYXllchgBIAEoBBIMCgRuYW1lGAIgASgJEhMKBmFjY2VzcxgDIAEoCUgAiAEBEhsKDmFjY2Vzc19zZWNvbmRzGAQgASgNSAGIAQESDQoFZ3Vlc3QYBSABKAhCCQoHX2FjY2Vzc0IRCg9fYWNjZXNzX3NlY29uZHMiEQoPU2V0dGluZ3NSZXF1ZXN0InoKDVNldHRpbmdzUmVwbHkSDAoEbmFtZRgBIAEoCRIUCgxjcmVhdGVkX3VuaXgYAiABKAMSDQoFY29kZXMYAyABKA0SJAoHZGV2aWNlcxgEIAMoCzITLnRlYWhvdXNlLnYxLkRldmljZRIQCghleHRlcm5hbBgFIAEoCCJECgZEZXZpY2USCgoCaWQYASABKAQSDAoEbmFtZRgCIAEoCRISCgpzaW5jZV91bml4GAMgASgDEgwKBGhlcmUYBCABKAgiLwoNUmVuYW1lUmVxdWVzdBIMCgRuYW1lGAEgASgJEhAKCHBhc3N3b3JkGAIgASgJIhsKC1JlbmFtZVJlcGx5EgwKBG5hbWUYASABKAkiMQoPUGFzc3dvcmRSZXF1ZXN0EhAKCHBhc3N3b3JkGAEgASgJEgwKBG5leHQYAiABKAkiDwoNUGFzc3dvcmRSZXBseSIgCgxDb2Rlc1JlcXVlc3QSEAoIcGFzc3dvcmQYASABKAkiGwoKQ29kZXNSZXBseRINCgVjb2RlcxgBIAMoCSIgCg5TaWduT3V0UmVxdWVzdBIOCgZkZXZpY2UYASABKAQiDgoMU2lnbk91dFJlcGx5IiEKDURlbGV0ZVJlcXVlc3QSEAoIcGFzc3dvcmQYASABKAkiDQoLRGVsZXRlUmVwbHkiDQoLQm90c1JlcXVlc3QiKwoJQm90c1JlcGx5Eh4KBGJvdHMYASADKAsyEC50ZWFob3VzZS52MS5Cb3QiSwoDQm90Eg4KBnBsYXllchgBIAEoBBIMCgRuYW1lGAIgASgJEhQKDGNyZWF0ZWRfdW5peBgDIAEoAxIQCghwcm9ncmFtcxgEIAEoDSIeCg5NYWtlQm90UmVxdWVzdBIMCgRuYW1lGAEgASgJIikKDE1ha2VCb3RSZXBseRIMCgRuYW1lGAEgASgJEgsKA2tleRgCIAEoCSIgCg5Ecm9wQm90UmVxdWVzdBIOCgZwbGF5ZXIYASABKAQiDgoMRHJvcEJvdFJlcGx5Ig8KDUxvZ291dFJlcXVlc3QiDQoLTG9nb3V0UmVwbHkiWAoLSm9pblJlcXVlc3QSDgoGbnVtYmVyGAEgASgEEg0KBXF1ZXVlGAIgASgJEgwKBG1vZGUYAyABKAkSDQoFc3Rha2UYBCABKA0SDQoFaGFuZHMYBSABKA0iWgoJSm9pblJlcGx5Eg4KBnRpY2tldBgBIAEoBBINCgV0YWJsZRgCIAEoBBINCgVmbG9vchgDIAEoBBIOCgZwb2ludHMYBCABKAMSDwoHd2FpdF9tcxgFIAEoDSIvCg1DYW5jZWxSZXF1ZXN0Eg4KBm51bWJlchgBIAEoBBIOCgZ0aWNrZXQYAiABKAQiHAoLQ2FuY2VsUmVwbHkSDQoFdGFibGUYASABKAQiEQoPV2l0aGRyYXdSZXF1ZXN0Ig8KDVdpdGhkcmF3UmVwbHkiEAoOQmluZGluZ1JlcXVlc3QifwoMQmluZGluZ1JlcGx5Eg4KBnRpY2tldBgBIAEoBBINCgV0YWJsZRgCIAEoBBInCghwcm9ncmVzcxgDIAEoCzIVLnRlYWhvdXNlLnYxLlByb2dyZXNzEicKCHVucXVldWVkGAQgASgLMhUudGVhaG91c2UudjEuVW5xdWV1ZWQiDQoLTGlzdFJlcXVlc3QiYwoJTGlzdFJlcGx5EiYKBnF1ZXVlcxgBIAMoCzIWLnRlYWhvdXNlLnYxLlF1ZXVlSW5mbxIuCg5jb3JyZXNwb25kZW5jZRgCIAMoCzIWLnRlYWhvdXNlLnYxLlF1ZXVlSW5mbyKJAgoJUXVldWVJbmZvEgwKBG5hbWUYASABKAkSJAoFbW9kZXMYAiADKAsyFS50ZWFob3VzZS52MS5Nb2RlSW5mbxIVCg1ib3RzX2FmdGVyX21zGAUgASgNEg4KBnN0YWtlcxgGIAMoDRINCgVoYW5kcxgHIAMoDRINCgVhbG9uZRgIIAEoCBIPCgd1bnRpbWVkGAkgASgIEhQKDG9wZW5fdG9fYm90cxgKIAEoCBIWCg5zdGFydF9hZnRlcl9tcxgLIAEoDRIPCgd0dXJuX21zGAwgASgNEg0KBXJhdGVkGA0gASgIEhgKEHJhdGVkX2NoYWxsZW5nZXMYDiABKAhKBAgDEARKBAgEEAUiggMKCE1vZGVJbmZvEgwKBG5hbWUYASABKAkSDAoEZ2FtZRgCIAEoCRINCgVzZWF0cxgDIAEoDRINCgVydWxlcxgEIAEoDBIPCgd3YWl0aW5nGAUgASgNEg8KB3BsYXlpbmcYBiABKA0SJQoHZm9ybWluZxgHIAMoCzIULnRlYWhvdXNlLnYxLkZvcm1pbmcSDQoFZmxvb3IYCCABKA0SEQoJbWluX3NlYXRzGAkgASgNEgwKBGpzb24YCiABKAgSDwoHc2NvcmluZxgLIAEoCRIPCgdub19ib3RzGAwgASgIEg0KBXRpdGxlGA0gASgJEgwKBGhlbHAYDiABKAkSDQoFaGFuZHMYDyABKA0SDQoFdGVhbXMYECADKA0SFQoNdW50aW1lZF9yb29tcxgRIAEoCBISCgp0YWtlc19kYXRhGBIgASgIEhMKC3JhdGluZ19tb2RlGBMgASgJEhIKCm9wZW5fc2VhdHMYFCABKAgSEgoKb3Blbl9lbmRlZBgVIAEoCCJZCgdGb3JtaW5nEg0KBXN0YWtlGAEgASgNEg0KBWhhbmRzGAIgASgNEg8KB3dhaXRpbmcYAyABKA0SDgoGcGVvcGxlGAQgASgNEg8KB3dhaXRfbXMYBSABKA0iIwoNQXR0YWNoUmVxdWVzdBISCgpsYXN0X2V2ZW50GAEgASgEImUKC0F0dGFjaFJlcGx5EgwKBHNlYXQYASABKA0SEwoLbmV4dF9udW1iZXIYAiABKAQSEgoKbGFzdF9ldmVudBgDIAEoBBINCgVtYXRjaBgEIAEoBBIQCgh3YXRjaGluZxgFIAEoCCIPCg1EZXRhY2hSZXF1ZXN0Ig0KC0RldGFjaFJlcGx5IssBCgtNb3ZlUmVxdWVzdBIOCgZudW1iZXIYASABKAQSDgoGcHJvbXB0GAIgASgEEgwKBG1vdmUYAyABKAwSKAoJYXV0b19wbGF5GAQgASgOMhUudGVhaG91c2UudjEuQXV0b1BsYXkSDQoFbm9uY2UYBSABKAwSDAoEaGFuZBgGIAEoDRINCgVyZWFkeRgHIAEoDRIOCgZyZXNpZ24YCCABKAgSKAoGYWN0aW9uGAkgASgOMhgudGVhaG91c2UudjEuVGFibGVBY3Rpb24iIAoJTW92ZVJlcGx5EhMKC25leHRfbnVtYmVyGAEgASgEIjkKDVJlcG9ydFJlcXVlc3QSDAoEc2VhdBgBIAEoDRIMCgRoYW5kGAIgASgNEgwKBHRleHQYAyABKAkiDQoLUmVwb3J0UmVwbHkiDgoMV2F0Y2hSZXF1ZXN0IkUKCldhdGNoUmVwbHkSJQoHd2F0Y2hlZBgBIAEoCzIULnRlYWhvdXNlLnYxLldhdGNoZWQSEAoIZGVsYXlfbXMYAiABKA0iEAoOVW53YXRjaFJlcXVlc3QiDgoMVW53YXRjaFJlcGx5Ig4KDExlYXZlUmVxdWVzdCIMCgpMZWF2ZVJlcGx5IhAKDlJlY29yZHNSZXF1ZXN0Ir4BCgxSZWNvcmRzUmVwbHkSLwoLaW52ZW50b3JpZXMYASADKAsyGi50ZWFob3VzZS52MS5HYW1lSW52ZW50b3J5EigKB3JhdGluZ3MYAiADKAsyFy50ZWFob3VzZS52MS5Nb2RlUmF0aW5nEicKBWRhaWx5GAMgAygLMhgudGVhaG91c2UudjEuRGFpbHlSZXN1bHQSKgoGbG9naW5zGAQgAygLMhoudGVhaG91c2UudjEuUHJvdmlkZXJMb2dpbiIrCg1HYW1lSW52ZW50b3J5EgwKBGdhbWUYASABKAkSDAoEanNvbhgCIAEoCSIqCgpNb2RlUmF0aW5nEgwKBG1vZGUYASABKAkSDgoGcmF0aW5nGAIgASgDIjAKDVByb3ZpZGVyTG9naW4SDgoGaXNzdWVyGAEgASgJEg8KB3N1YmplY3QYAiABKAkiEAoOUHJvZmlsZVJlcXVlc3QiagoMUHJvZmlsZVJlcGx5Eg4KBnBsYXllchgBIAEoBBIMCgRuYW1lGAIgASgJEg4KBnJhdGluZxgDIAEoAxINCgVzY29yZRgEIAEoAxINCgVoYW5kcxgFIAEoBBIOCgZwb2ludHMYBiABKAMiLQoMSGFuZHNSZXF1ZXN0Eg0KBWxpbWl0GAEgASgNEg4KBmJlZm9yZRgCIAEoBCIyCgpIYW5kc1JlcGx5EiQKBWhhbmRzGAEgAygLMhUudGVhaG91c2UudjEuSGFuZExpbmUiiwIKCEhhbmRMaW5lEgoKAmlkGAEgASgEEg0KBXRhYmxlGAIgASgEEgwKBGhhbmQYAyABKA0SDAoEc2VhdBgEIAEoDRINCgVzY29yZRgFIAEoAxIYChBmaW5pc2hlZF91bml4X21zGAYgASgDEg0KBXF1ZXVlGAcgASgJEgwKBGdhbWUYCCABKAkSJgoJb3Bwb25lbnRzGAkgAygLMhMudGVhaG91c2UudjEuUGVyc29uEg0KBXBsYWNlGAogASgNEhoKDXJhdGluZ19jaGFuZ2UYCyABKBJIAIgBARIOCgZwbGFjZXMYDSADKA0SDQoFbWF0Y2gYDCABKARCEAoOX3JhdGluZ19jaGFuZ2UidwoMQm9hcmRSZXF1ZXN0Eg0KBWJvYXJkGAEgASgJEgwKBG1vZGUYAiABKAkSDAoEZnJvbRgDIAEoDRINCgVsaW1pdBgEIAEoDRIOCgZhcm91bmQYBSABKA0SDQoFYW1vbmcYBiABKAkSDgoGYmVmb3JlGAcgASgNIsQBCgpCb2FyZFJlcGx5EiUKBWxpbmVzGAEgAygLMhYudGVhaG91c2UudjEuQm9hcmRMaW5lEg8KB3BsYXllcnMYAiABKAQSIwoDb3duGAMgASgLMhYudGVhaG91c2UudjEuQm9hcmRMaW5lEg0KBW1vZGVzGAQgAygJEhUKDXVudGlsX3VuaXhfbXMYBSABKAMSDwoHcGFydGlhbBgGIAEoCBIPCgdlYXJsaWVyGAcgASgNEhEKCWZpcnN0X2RheRgIIAEoDSJHCglCb2FyZExpbmUSDQoFcGxhY2UYASABKAQSDgoGcGxheWVyGAIgASgEEgwKBG5hbWUYAyABKAkSDQoFdmFsdWUYBCABKAMiSgoLSGFuZFJlcXVlc3QSDQoFdGFibGUYASABKAQSDAoEaGFuZBgCIAEoDRITCgZvZmZzZXQYAyABKA1IAIgBAUIJCgdfb2Zmc2V0IjoKCUhhbmRSZXBseRIPCgdhcmNoaXZlGAEgASgMEgwKBHNpemUYAiABKA0SDgoGc2hhMjU2GAMgASgMKowBCgtUYWJsZUFjdGlvbhIWChJBQ1RJT05fVU5TUEVDSUZJRUQQABIOCgpPRkZFUl9EUkFXEAESDwoLQUNDRVBUX0RSQVcQAhIQCgxERUNMSU5FX0RSQVcQAxIJCgVBQk9SVBAEEgsKB1NJVF9PVVQQBRIKCgZTSVRfSU4QBhIOCgpNT1ZFX1RBQkxFEAcqOQoIQXV0b1BsYXkSEgoOQVVUT19VTkNIQU5HRUQQABILCgdBVVRPX09OEAESDAoIQVVUT19PRkYQAjJICgVCb2FyZBI/CgRTaG93EhkudGVhaG91c2UudjEuQm9hcmRSZXF1ZXN0GhcudGVhaG91c2UudjEuQm9hcmRSZXBseSIDkAIBMj0KA0FwcBI2CgRDYWxsEhcudGVhaG91c2UudjEuQXBwUmVxdWVzdBoVLnRlYWhvdXNlLnYxLkFwcFJlcGx5QiFaH3RlYWhvdXNlL3BrZy93aXJlL3dpcmVwYjt3aXJlcGJiBnByb3RvMw", [
		O,
		k,
		A,
		M
	]), Sf = /*@__PURE__*/ S(P, 0), Cf = /*@__PURE__*/ S(P, 1), wf = /*@__PURE__*/ S(P, 2), Tf = /*@__PURE__*/ S(P, 3), Ef = /*@__PURE__*/ S(P, 4), ep = /*@__PURE__*/ S(P, 5), tp = /*@__PURE__*/ S(P, 6), np = /*@__PURE__*/ S(P, 7), rp = /*@__PURE__*/ S(P, 8), ip = /*@__PURE__*/ S(P, 9), ap = /*@__PURE__*/ S(P, 10), op = /*@__PURE__*/ S(P, 11), sp = /*@__PURE__*/ S(P, 12), cp = /*@__PURE__*/ S(P, 13), lp = /*@__PURE__*/ S(P, 14), up = /*@__PURE__*/ S(P, 15), dp = /*@__PURE__*/ S(P, 16), fp = /*@__PURE__*/ S(P, 17), pp = /*@__PURE__*/ S(P, 18), mp = /*@__PURE__*/ S(P, 19), hp = /*@__PURE__*/ S(P, 20), gp = /*@__PURE__*/ S(P, 21), _p = /*@__PURE__*/ S(P, 22), vp = /*@__PURE__*/ S(P, 23), yp = /*@__PURE__*/ S(P, 24), bp = /*@__PURE__*/ S(P, 25), xp = /*@__PURE__*/ S(P, 26), Sp = /*@__PURE__*/ S(P, 27), Cp = /*@__PURE__*/ S(P, 28), wp = /*@__PURE__*/ S(P, 29), Tp = /*@__PURE__*/ S(P, 30), Ep = /*@__PURE__*/ S(P, 31), em = /*@__PURE__*/ S(P, 32), tm = /*@__PURE__*/ S(P, 33), nm = /*@__PURE__*/ S(P, 34), rm = /*@__PURE__*/ S(P, 35), im = /*@__PURE__*/ S(P, 36), am = /*@__PURE__*/ S(P, 37), om = /*@__PURE__*/ S(P, 38), sm = /*@__PURE__*/ S(P, 39), cm = /*@__PURE__*/ S(P, 40), lm = /*@__PURE__*/ S(P, 41), um = /*@__PURE__*/ S(P, 42), dm = /*@__PURE__*/ S(P, 43), fm = /*@__PURE__*/ S(P, 44), pm = /*@__PURE__*/ S(P, 45), mm = /*@__PURE__*/ S(P, 46), hm = /*@__PURE__*/ S(P, 47), gm = /*@__PURE__*/ S(P, 48), _m = /*@__PURE__*/ S(P, 49), vm = /*@__PURE__*/ S(P, 50), ym = /*@__PURE__*/ S(P, 51), bm = /*@__PURE__*/ S(P, 52), xm = /*@__PURE__*/ S(P, 53), Sm = /*@__PURE__*/ S(P, 54), Cm = /*@__PURE__*/ S(P, 55), wm = /*@__PURE__*/ S(P, 56), Tm = /*@__PURE__*/ S(P, 57), Em = /*@__PURE__*/ S(P, 58), eh = /*@__PURE__*/ S(P, 59), th = /*@__PURE__*/ S(P, 60), nh = /*@__PURE__*/ S(P, 61), rh = /*@__PURE__*/ S(P, 62), ih = /*@__PURE__*/ S(P, 63), ah = /*@__PURE__*/ S(P, 64), oh = /*@__PURE__*/ S(P, 65), sh = /*@__PURE__*/ S(P, 66), ch = /*@__PURE__*/ S(P, 67), lh = /*@__PURE__*/ S(P, 68), uh = /*@__PURE__*/ S(P, 69), dh = /*@__PURE__*/ S(P, 70), fh = /*@__PURE__*/ S(P, 71), ph = /*@__PURE__*/ S(P, 72), mh = /*@__PURE__*/ S(P, 73), hh = /*@__PURE__*/ S(P, 74), gh = /*@__PURE__*/ S(P, 75), _h = /*@__PURE__*/ S(P, 76), vh = /*@__PURE__*/ S(P, 77), yh = /*@__PURE__*/ S(P, 78), bh = /*@__PURE__*/ S(P, 79), xh = /*@__PURE__*/ S(P, 80), Sh = /*@__PURE__*/ S(P, 81), F = /* @__PURE__ */ function(e) {
		return e[e.ACTION_UNSPECIFIED = 0] = "ACTION_UNSPECIFIED", e[e.OFFER_DRAW = 1] = "OFFER_DRAW", e[e.ACCEPT_DRAW = 2] = "ACCEPT_DRAW", e[e.DECLINE_DRAW = 3] = "DECLINE_DRAW", e[e.ABORT = 4] = "ABORT", e[e.SIT_OUT = 5] = "SIT_OUT", e[e.SIT_IN = 6] = "SIT_IN", e[e.MOVE_TABLE = 7] = "MOVE_TABLE", e;
	}({}), Ch = /*@__PURE__*/ C(P, 0), wh = /* @__PURE__ */ function(e) {
		return e[e.AUTO_UNCHANGED = 0] = "AUTO_UNCHANGED", e[e.AUTO_ON = 1] = "AUTO_ON", e[e.AUTO_OFF = 2] = "AUTO_OFF", e;
	}({}), Th = /*@__PURE__*/ C(P, 1), Eh = /*@__PURE__*/ cs(P, 0), eg = /*@__PURE__*/ cs(P, 1);
})), ng, rg, ig, ag, og, sg, cg = e((() => {
	E(), ng = /*@__PURE__*/ T("Ch1wa2cvd2lyZS93aXJlcGIvYXJjaGl2ZS5wcm90bxILdGVhaG91c2UudjEi6gEKC0hhbmRBcmNoaXZlEg8KB3ZlcnNpb24YASABKA0SDQoFdGFibGUYAiABKAQSDAoEaGFuZBgDIAEoDRIQCghzbmFwc2hvdBgEIAEoDBIMCgRzZWVkGAUgASgMEioKB2VudHJpZXMYBiADKAsyGS50ZWFob3VzZS52MS5BcmNoaXZlRW50cnkSJQoFcGxhaW4YByABKAsyFi50ZWFob3VzZS52MS5QbGFpbkhhbmQSEgoKdHJhbnNjcmlwdBgIIAEoDBIWCg5jb21taXR0ZWRfc2VlZBgJIAEoDBIOCgZub25jZXMYCiADKAwiigEKCVBsYWluSGFuZBIMCgRnYW1lGAEgASgJEhQKDGdhbWVfdmVyc2lvbhgCIAEoDRINCgVydWxlcxgDIAEoDBIOCgZkZWFsZXIYBCABKA0SDQoFc3Rha2UYBSABKA0SDgoGdG90YWxzGAYgAygDEgwKBHdhbGwYByABKAwSDQoFc2VhdHMYCCABKA0ilQIKDEFyY2hpdmVFbnRyeRIsCgRraW5kGAEgASgOMh4udGVhaG91c2UudjEuQXJjaGl2ZUVudHJ5LktpbmQSDgoGbG9nX21zGAIgASgEEgwKBHRlcm0YAyABKAQSDAoEc2VhdBgEIAEoDRIOCgZudW1iZXIYBSABKAQSDgoGcHJvbXB0GAYgASgEEg8KB2NvbW1hbmQYByABKAwiegoES2luZBIUChBLSU5EX1VOU1BFQ0lGSUVEEAASCAoETU9WRRABEgkKBVRJTUVSEAISBwoDQk9UEAMSCgoGQVRUQUNIEAQSCgoGREVUQUNIEAUSDQoJVE9PS19PVkVSEAYSCQoFT1RIRVIQBxIMCghSRVNUT1JFRBAIQiFaH3RlYWhvdXNlL3BrZy93aXJlL3dpcmVwYjt3aXJlcGJiBnByb3RvMw"), rg = /*@__PURE__*/ S(ng, 0), ig = /*@__PURE__*/ S(ng, 1), ag = /*@__PURE__*/ S(ng, 2), og = /* @__PURE__ */ function(e) {
		return e[e.KIND_UNSPECIFIED = 0] = "KIND_UNSPECIFIED", e[e.MOVE = 1] = "MOVE", e[e.TIMER = 2] = "TIMER", e[e.BOT = 3] = "BOT", e[e.ATTACH = 4] = "ATTACH", e[e.DETACH = 5] = "DETACH", e[e.TOOK_OVER = 6] = "TOOK_OVER", e[e.OTHER = 7] = "OTHER", e[e.RESTORED = 8] = "RESTORED", e;
	}({}), sg = /*@__PURE__*/ C(ng, 2, 0);
})), I = e((() => {
	i(), dc(), tg(), iu(), xf(), cg();
}));
I();
var L = class extends Error {
	code;
	detail;
	constructor(e, t = "", n) {
		super(`${z[e] ?? e}: ${t}`, n), this.code = e, this.detail = t;
	}
}, lg = class extends Error {};
function R(e) {
	return e instanceof L ? e.code : z.OK;
}
var ug = /* @__PURE__ */ new Set([
	z.NOT_SENT,
	z.BUSY,
	z.MOVE_IN_FLIGHT,
	z.NOT_LEADER,
	z.MOVED,
	z.NOT_LOGGED_IN,
	z.SHUTTING_DOWN,
	z.SERVER_FULL,
	z.UNAVAILABLE,
	z.TABLE_UNAVAILABLE,
	z.SESSION_FORGOTTEN,
	z.TOO_OFTEN
]);
function dg(e) {
	return [
		z.NOT_LOGGED_IN,
		z.TOKEN_INVALID,
		z.TOKEN_EXPIRED,
		z.LOGGED_OUT
	].includes(e);
}
var fg = (e) => e === z.OUTCOME_UNKNOWN;
function pg(e) {
	let t = R(e);
	return fg(t) || ug.has(t);
}
function mg(e) {
	let t = e.seats[e.seat];
	return t && vg(t) && !e.ended && !e.released ? t : void 0;
}
function n(e) {
	let t = e.seats.some((e) => e.player === 0n && vg(e));
	return !!e.drawOffers && !!mg(e) && !e.between && !e.drawOffer && !t;
}
function gg(e) {
	return !!mg(e) && !!e.drawOffer && !e.drawOffer.includes(e.seat);
}
function r(e) {
	let t = mg(e);
	return !!e.aborts && !!t && !t.moved && e.hand <= 1;
}
function _g(e) {
	return e.ended || e.released || !!e.chairs || !!e.seats[e.seat]?.finished;
}
var vg, yg = e((() => {
	vg = (e) => !e.resigned && !e.finished && !e.left;
}));
yg();
function bg(e, t) {
	let n = e.running ? Math.max(0, t - e.at) : 0, r = Math.max(0, n - e.limitMs);
	return {
		limitMs: Math.max(0, e.limitMs - n),
		reserveMs: Math.max(0, e.reserveMs - r)
	};
}
var xg = e((() => {})), Sg = e((() => {})), Cg = e((() => {})), wg = e((() => {})), B = e((() => {
	ti(), Ca(), h(), xg(), Tn(), bn(), xi(), os(), Sg(), Cg(), wg(), ya(), ue(), ut(), mr(), se();
}));
B(), I();
var Tg = class {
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
	why = z.OK;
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
		this.lost = !0, this.why = e?.ticket === this.ticket ? e.code : z.OK;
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
		let n = ba(cm, e), r = this.table;
		return this.lost = !1, this.unseated = void 0, this.e.out.changed = !0, this.command("queue.join", (e) => (n.number = e, x(cm, n)), lm, (e, n, i) => {
			let a = R(n);
			n === void 0 || a === z.ALREADY_QUEUED ? (this.table === r && this.announced !== i?.ticket || this.table === 0n) && (this.table = 0n, this.ticket = i?.ticket ?? 0n, this.lost = !1) : a === z.AT_TABLE && this.bound(i?.table ?? 0n), e && (a === z.ALREADY_QUEUED || a === z.AT_TABLE) && (n = void 0), this.e.out.changed = !0, this.e.later(() => t(n, i));
		});
	}
	get joining() {
		return this.lane.some((e) => e.joins);
	}
	withdraw(e) {
		e.withdraw() && this.e.call("queue.withdraw", 0n, /* @__PURE__ */ new Uint8Array(), pm, () => {});
	}
	cancel(e, t) {
		let n = e === 0n ? this.lane.filter((e) => e.joins).reverse() : [];
		for (let e of n) this.withdraw(e);
		let r;
		return this.command("queue.cancel", (t) => x(um, b(um, {
			number: t,
			ticket: r ??= e || this.ticket
		})), dm, (e, r, i) => {
			let a = R(r);
			a === z.AT_TABLE ? this.bound(i?.table ?? 0n) : (r === void 0 || a === z.NO_TICKET) && (this.ticket = 0n), (e || n.some((e) => e.withdrawn)) && a === z.NO_TICKET && (r = void 0), this.e.out.changed = !0, this.e.later(() => t(r));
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
				s ||= fg(R(e));
			},
			done: (e, t) => r(o, e, t)
		});
	}
}, Eg = /* @__PURE__ */ "challenge.show,match.list,match.result,inventory.get,auth.options,queue.binding,queue.list,table.hints,account.profile,account.hands,account.records,board.show,chat.lines,chat.said,chat.talks,chat.blocked,friend.list,player.profile,news.list,account.settings,bot.list,archive.hand,archive.events,archive.analyse,archive.again,archive.links,archive.shared,daily.get,ladder.show,bench.echo,room.list,room.invitation,room.show".split(",");
I();
var e_ = [
	z.INTERNAL,
	z.UNKNOWN_METHOD,
	z.LEVEL_LOW,
	z.SUPERSEDED,
	z.LOGGED_OUT,
	z.TABLE_GONE,
	z.NOT_SEATED
], t_ = [
	z.NOT_FOUND,
	z.NO_ACCOUNT,
	z.LOGIN_WRONG,
	z.MUTED,
	z.AT_TABLE,
	z.NO_TICKET,
	z.NO_ROOM,
	z.CHALLENGE_GONE,
	z.QUEUE_UNKNOWN,
	z.HANDS_UNKNOWN,
	z.RULES_INVALID
], n_ = (e) => !Eg.includes(e) && e !== "table.attach" && e !== "table.watch";
function r_(e, t, n = !1) {
	let r = R(t), i = e === "table.leave" && r === z.TABLE_GONE;
	if (!n_(e) || fg(r) || i) return t;
	let a = !n && t_.includes(r);
	return pg(t) || e_.includes(r) || a ? i_(e, t) : t;
}
function i_(e, t) {
	return new L(z.OUTCOME_UNKNOWN, `${e} was given up, and may have taken effect`, { cause: t });
}
B(), I();
var a_ = 5, o_ = 500, s_ = 250, c_ = class {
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
		let { e, q: t } = this, n;
		if (!(this.ended || this.flying || this.pausing || t.lane && t.lane[0] !== this)) {
			try {
				let r = t.ready();
				if (e.err) throw e.err;
				if (!r || e.held && !this.sent) return;
				n = t.payload();
			} catch (e) {
				this.unknown ? this.end(i_(t.method, e)) : this.end(e instanceof L ? e : new L(z.NOT_SENT, `${t.method}: ${e instanceof Error ? e.message : e}`, { cause: e }));
				return;
			}
			this.id = e.nextID(), this.flying = this.sent = !0, e.calls.set(this.id, this), e.out.calls.push(b(gs, {
				id: this.id,
				method: t.method,
				table: t.table,
				payload: n
			}));
		}
	}
	get unsure() {
		return this.tries > 0 && !this.ended;
	}
	abandon() {
		this.unknown ||= this.flying && n_(this.q.method), this.e.calls.delete(this.id), this.flying = this.pausing = !1, this.advance();
	}
	isOf(e) {
		return this.flying && e.get(this.id) === this;
	}
	answered(e) {
		let t, n;
		try {
			(e.code === z.OK || e.payload.length > 0) && (t = w(this.q.reply, e.payload)), e.code !== z.OK && (n = new L(e.code, `${this.q.method}: ${e.detail}`));
		} catch (e) {
			n = Error(`reply to ${this.q.method}`, { cause: e });
		}
		this.outcome(n, t, !0);
	}
	lost(e) {
		this.outcome(e, void 0, !1);
	}
	outcome(e, t, n) {
		if (this.flying = !1, this.q.once || !pg(e)) {
			this.replied = n && (e === void 0 || R(e) !== z.OK);
			let r = !!this.q.lane;
			this.end(this.unknown ? r_(this.q.method, e, r) : e, t);
			return;
		}
		if (this.unknown ||= fg(R(e)), this.q.open?.(e), this.endIfWithdrawn()) return;
		let r = Math.min(a_ * 2 ** Math.min(this.tries, 10), o_);
		if (this.tries++, this.e.out.changed = !0, R(e) === z.TOO_OFTEN) r = Math.max(r, s_);
		else if (this.tries === 1) {
			this.advance();
			return;
		}
		this.pausing = !0, this.e.out.timers.push({
			after: r,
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
		return this.withdrawn = this.withdrawing && !this.flying && !this.unknown, this.withdrawn && this.end(new L(z.NO_TICKET, `${this.q.method}: canceled before it had a ticket`)), this.withdrawn;
	}
	cancel() {
		this.ended || (this.leave(), this.sent && this.q.doubt?.(), this.q.lane?.[0]?.advance());
	}
	leave() {
		this.ended = !0, this.flying && this.e.calls.delete(this.id), this.flying = !1, l_(this.e.open, this), this.e.held && (this.e.out.changed = !0), this.q.lane && l_(this.q.lane, this), this.q.ended?.();
	}
};
function l_(e, t) {
	let n = e.indexOf(t);
	n >= 0 && e.splice(n, 1);
}
B(), I();
var u_ = {
	create: [ll, [z.IN_ROOM]],
	enter: [ul, [z.IN_ROOM]],
	rematch: [Cl, [z.IN_ROOM]],
	leave: [_l, [z.NO_ROOM]],
	ready: [vl, []],
	seat: [bl, []],
	change: [yl, []],
	publish: [dl, []],
	kick: [xl, [z.NOT_FOUND]],
	start: [Sl, [z.ALREADY_QUEUED, z.AT_TABLE]],
	sit: [El, [z.ALREADY_QUEUED, z.AT_TABLE]]
}, d_ = class {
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
		return this.known?.left ?? z.OK;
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
		let [r, i] = u_[e], a = b(r, t), o = (e) => (a.number = e, x(r, a)), s = e === "start" && !!this.room?.play?.correspondence, { queue: c } = this.e, { announced: l } = c;
		return this.e.out.changed = !0, c.command(`room.${e}`, o, cl, (t, r, o) => {
			e === "sit" && r === void 0 && c.announced === l && (c.table = 0n), e === "enter" && r === void 0 && o?.room?.ticket !== c.ticket && (c.ticket = 0n), o?.room && this.take(o.room), R(r) === z.ROOM_UNKNOWN && this.removal?.code === a.code && this.removal && (this.removal = {
				...this.removal,
				code: 0,
				host: !1
			});
			let u = e !== "enter" || o?.room?.code === a.code;
			t && u && i.includes(R(r)) && (r = void 0), t && s && R(r) === z.NO_ROOM && (r = new L(z.OUTCOME_UNKNOWN, "the room has closed: the list of matches shows whether its match has started")), this.e.out.changed = !0, this.e.later(() => n(r));
		});
	}
};
E(), iu(), xf();
var V = /*@__PURE__*/ T("Ch9wa2cvd2lyZS93aXJlcGIvY2hhbGxlbmdlLnByb3RvEgt0ZWFob3VzZS52MSL2AgoJQ2hhbGxlbmdlEgoKAmlkGAEgASgEEisKBXN0YXRlGAIgASgOMhwudGVhaG91c2UudjEuQ2hhbGxlbmdlLlN0YXRlEikKBXNlYXRzGAMgAygLMhoudGVhaG91c2UudjEuQ2hhbGxlbmdlU2VhdBIjCgRwbGF5GAQgASgLMhUudGVhaG91c2UudjEuUm9vbVBsYXkSDQoFcmF0ZWQYBSABKAgSDAoEbGluaxgGIAEoCRIXCg9leHBpcmVzX3VuaXhfbXMYByABKAMSDwoHcmVtYXRjaBgIIAEoBBINCgVtYXRjaBgJIAEoBBIzCgdvdXRjb21lGAogASgOMiIudGVhaG91c2UudjEuQ2hhbGxlbmdlQ2hhbmdlZC5LaW5kEhAKCGVuZGVkX2J5GAsgASgEIkMKBVN0YXRlEhUKEVNUQVRFX1VOU1BFQ0lGSUVEEAASCwoHV0FJVElORxABEgsKB1NUQVJURUQQAhIJCgVFTkRFRBADIk8KDUNoYWxsZW5nZVNlYXQSDgoGcGxheWVyGAEgASgEEgwKBG5hbWUYAiABKAkSEAoIYWNjZXB0ZWQYAyABKAgSDgoGcmF0aW5nGAQgASgDIosBChRDaGFsbGVuZ2VTZW5kUmVxdWVzdBILCgNrZXkYASABKAYSDwoHcGxheWVycxgCIAMoBBINCgVuYW1lcxgDIAMoCRISCgpsaW5rX3NlYXRzGAQgASgNEiMKBHBsYXkYBSABKAsyFS50ZWFob3VzZS52MS5Sb29tUGxheRINCgVyYXRlZBgGIAEoCCIuChNNYXRjaFJlbWF0Y2hSZXF1ZXN0EgsKA2tleRgBIAEoBhIKCgJpZBgCIAEoBCIsChBDaGFsbGVuZ2VSZXF1ZXN0EgoKAmlkGAEgASgEEgwKBGxpbmsYAiABKAkiOwoOQ2hhbGxlbmdlUmVwbHkSKQoJY2hhbGxlbmdlGAEgASgLMhYudGVhaG91c2UudjEuQ2hhbGxlbmdlQiFaH3RlYWhvdXNlL3BrZy93aXJlL3dpcmVwYjt3aXJlcGJiBnByb3RvMw", [A, M]), f_ = /*@__PURE__*/ S(V, 0), p_ = /* @__PURE__ */ function(e) {
	return e[e.STATE_UNSPECIFIED = 0] = "STATE_UNSPECIFIED", e[e.WAITING = 1] = "WAITING", e[e.STARTED = 2] = "STARTED", e[e.ENDED = 3] = "ENDED", e;
}({}), m_ = /*@__PURE__*/ C(V, 0, 0), h_ = /*@__PURE__*/ S(V, 1), g_ = /*@__PURE__*/ S(V, 2), __ = /*@__PURE__*/ S(V, 3), v_ = /*@__PURE__*/ S(V, 4), y_ = /*@__PURE__*/ S(V, 5);
E(), du(), xf();
var H = /*@__PURE__*/ T("CiRwa2cvd2lyZS93aXJlcGIvY29ycmVzcG9uZGVuY2UucHJvdG8SC3RlYWhvdXNlLnYxIsUFCgVNYXRjaBIKCgJpZBgBIAEoBBINCgV0YWJsZRgCIAEoBBInCgVzdGF0ZRgDIAEoDjIYLnRlYWhvdXNlLnYxLk1hdGNoLlN0YXRlEgwKBGdhbWUYBCABKAkSDQoFdGl0bGUYBSABKAkSDQoFcXVldWUYBiABKAkSJAoFc2VhdHMYByADKAsyFS50ZWFob3VzZS52MS5TZWF0SW5mbxIMCgRzZWF0GAggASgNEgwKBGhhbmQYCSABKA0SDQoFaGFuZHMYCiABKA0SDgoGdG90YWxzGAsgAygDEhEKCXlvdXJfdHVybhgMIAEoCBIMCgR0dXJuGA0gAygNEhgKEGRlYWRsaW5lX3VuaXhfbXMYDiABKAMSGAoQcmVzdG9yZWRfdW5peF9tcxgPIAEoAxIOCgZwbGFjZXMYECADKA0SIwoGZW5kaW5nGBEgASgOMhMudGVhaG91c2UudjEuRW5kaW5nEg4KBnJlYXNvbhgSIAEoCRIVCg1lbmRlZF91bml4X21zGBMgASgDEg0KBWRyYXduGBQgASgIEg8KB2Fib3J0ZWQYFSABKAgSGgoNcmF0aW5nX2NoYW5nZRgWIAEoEkgAiAEBEhQKDGxvc3Rfb25fdGltZRgbIAMoDRItCgxzZWF0X3Jlc3VsdHMYHCADKAsyFy50ZWFob3VzZS52MS5TZWF0UmVzdWx0Eg0KBXJhdGVkGBcgASgIEg4KBnVucmVhZBgYIAEoDRIdCgNvdXQYGSABKA4yEC50ZWFob3VzZS52MS5PdXQSFAoMZHJhd19vZmZlcmVkGBogASgIIlMKBVN0YXRlEhUKEVNUQVRFX1VOU1BFQ0lGSUVEEAASCAoET1BFThABEgoKBlBBVVNFRBACEg8KC1VOUkVBQ0hBQkxFEAMSDAoIRklOSVNIRUQQBEIQCg5fcmF0aW5nX2NoYW5nZSJqCgtNYXRjaFRpY2tldBIOCgZ0aWNrZXQYASABKAQSDQoFcXVldWUYAiABKAkSDAoEbW9kZRgDIAEoCRIMCgRnYW1lGAQgASgJEg0KBWhhbmRzGAUgASgNEhEKCXdhaXRlZF9tcxgGIAEoDSI0ChBNYXRjaExpc3RSZXF1ZXN0EhAKCGZpbmlzaGVkGAEgASgIEg4KBmJlZm9yZRgCIAEoBCL1AQoOTWF0Y2hMaXN0UmVwbHkSIwoHbWF0Y2hlcxgBIAMoCzISLnRlYWhvdXNlLnYxLk1hdGNoEikKB3RpY2tldHMYAiADKAsyGC50ZWFob3VzZS52MS5NYXRjaFRpY2tldBIbChNyZXN1bHRzX3VuYXZhaWxhYmxlGAMgASgIEhgKEHJlc3RvcmVkX3VuaXhfbXMYBCABKAMSKgoKY2hhbGxlbmdlcxgFIAMoCzIWLnRlYWhvdXNlLnYxLkNoYWxsZW5nZRIwChBlbmRlZF9jaGFsbGVuZ2VzGAYgAygLMhYudGVhaG91c2UudjEuQ2hhbGxlbmdlIksKEE1hdGNoSm9pblJlcXVlc3QSCwoDa2V5GAEgASgGEg0KBXF1ZXVlGAIgASgJEgwKBG1vZGUYAyABKAkSDQoFaGFuZHMYBCABKA0iIAoOTWF0Y2hKb2luUmVwbHkSDgoGdGlja2V0GAEgASgEIiQKEk1hdGNoQ2FuY2VsUmVxdWVzdBIOCgZ0aWNrZXQYASABKAQiEgoQTWF0Y2hDYW5jZWxSZXBseSIgChJNYXRjaFJlc3VsdFJlcXVlc3QSCgoCaWQYASABKAQiWwoQTWF0Y2hSZXN1bHRSZXBseRIkCgR2aWV3GAEgASgLMhYudGVhaG91c2UudjEuVGFibGVWaWV3EiEKBW1hdGNoGAIgASgLMhIudGVhaG91c2UudjEuTWF0Y2giHgoQTWF0Y2hTZWVuUmVxdWVzdBIKCgJpZBgBIAEoBCIQCg5NYXRjaFNlZW5SZXBseSJGChBNYXRjaFRhbGtSZXF1ZXN0EgoKAmlkGAEgASgEEiYKBHRhbGsYAiABKAsyGC50ZWFob3VzZS52MS5UYWxrUmVxdWVzdDLGAwoHTWF0Y2hlcxJHCgRMaXN0Eh0udGVhaG91c2UudjEuTWF0Y2hMaXN0UmVxdWVzdBobLnRlYWhvdXNlLnYxLk1hdGNoTGlzdFJlcGx5IgOQAgESRwoESm9pbhIdLnRlYWhvdXNlLnYxLk1hdGNoSm9pblJlcXVlc3QaGy50ZWFob3VzZS52MS5NYXRjaEpvaW5SZXBseSIDkAICEk0KBkNhbmNlbBIfLnRlYWhvdXNlLnYxLk1hdGNoQ2FuY2VsUmVxdWVzdBodLnRlYWhvdXNlLnYxLk1hdGNoQ2FuY2VsUmVwbHkiA5ACAhJNCgZSZXN1bHQSHy50ZWFob3VzZS52MS5NYXRjaFJlc3VsdFJlcXVlc3QaHS50ZWFob3VzZS52MS5NYXRjaFJlc3VsdFJlcGx5IgOQAgESQgoEVGFsaxIdLnRlYWhvdXNlLnYxLk1hdGNoVGFsa1JlcXVlc3QaFi50ZWFob3VzZS52MS5UYWxrUmVwbHkiA5ACAhJHCgRTZWVuEh0udGVhaG91c2UudjEuTWF0Y2hTZWVuUmVxdWVzdBobLnRlYWhvdXNlLnYxLk1hdGNoU2VlblJlcGx5IgOQAgJCIVofdGVhaG91c2UvcGtnL3dpcmUvd2lyZXBiO3dpcmVwYmIGcHJvdG8z", [
	V,
	j,
	M
]), b_ = /*@__PURE__*/ S(H, 0), x_ = /* @__PURE__ */ function(e) {
	return e[e.STATE_UNSPECIFIED = 0] = "STATE_UNSPECIFIED", e[e.OPEN = 1] = "OPEN", e[e.PAUSED = 2] = "PAUSED", e[e.UNREACHABLE = 3] = "UNREACHABLE", e[e.FINISHED = 4] = "FINISHED", e;
}({}), S_ = /*@__PURE__*/ C(H, 0, 0), C_ = /*@__PURE__*/ S(H, 1), w_ = /*@__PURE__*/ S(H, 2), T_ = /*@__PURE__*/ S(H, 3), E_ = /*@__PURE__*/ S(H, 4), e1 = /*@__PURE__*/ S(H, 5), t1 = /*@__PURE__*/ S(H, 6), n1 = /*@__PURE__*/ S(H, 7), r1 = /*@__PURE__*/ S(H, 8), i1 = /*@__PURE__*/ S(H, 9), a1 = /*@__PURE__*/ S(H, 10), o1 = /*@__PURE__*/ S(H, 11), s1 = /*@__PURE__*/ S(H, 12), c1 = /*@__PURE__*/ cs(H, 0), l1 = 1 << 20, u1 = (e) => e + 64, d1 = class {
	hand = 0;
	marks = /* @__PURE__ */ new Map();
	unread = [];
	bytes = 0;
	follow(e, t) {
		(t || e !== this.hand) && this.marks.clear(), this.hand = e;
	}
	add(e, t) {
		let n = e.number !== 0n, r = this.marks.get(e.seat);
		if (n && r && !f1(e, r)) return !0;
		let i = u1(e.value.length);
		return this.bytes + i > (n ? l1 : l1 / 2) ? !1 : (n && this.marks.set(e.seat, e), this.unread.push({
			signal: e,
			position: t
		}), this.bytes += i, !0);
	}
	get empty() {
		return this.unread.length === 0;
	}
	next(e) {
		let t = this.unread[0];
		if (!(!t || t.position > e)) return this.unread.shift(), this.bytes -= u1(t.signal.value.length), t.signal;
	}
}, f1 = (e, t) => e.series === t.series ? e.number > t.number : e.series > t.series;
B(), I();
var p1 = class extends Error {}, m1 = class extends L {
	constructor() {
		super(z.BAD_REQUEST, "the client has detached from the table");
	}
}, h1 = ({ spent: e, asked: t = 0n }, n) => n !== 0n && (n === e || n < t), g1 = -1;
function _1({ kind: e, payload: t }) {
	try {
		if (e === ys.SNAPSHOT) return w(pf, t);
		let { body: n } = w(sd, t);
		return n.case === "handStarted" ? { hand: n.value.hand } : n.case === "released" ? { release: n.value } : n.case === "seating" ? { seating: n.value } : {};
	} catch {
		return {};
	}
}
var v1 = 100, [y1, b1] = [2, 4], x1 = 2n ** 63n, S1 = /* @__PURE__ */ new Set([
	z.NUMBER_REUSED,
	z.ALREADY_DECIDED,
	z.NUMBER_GAP
]), C1 = class {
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
	heard = new d1();
	buffered = 0;
	deaf = !1;
	lacks = !1;
	read = 0n;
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
		let e = this.e, t = this.attached === e.gen && !this.behind && !this.lacks;
		if (!e.online || e.held || this.pending === e.gen || t || e.current !== this) return;
		let n = e.gen, r = x(xm, b(xm, { lastEvent: this.last }));
		this.pending = n, this.behind = this.lacks = this.doubtful = !1, e.ask({
			method: "table.attach",
			table: this.id,
			reply: Sm,
			once: !0,
			payload: () => r,
			ready: () => e.online,
			done: (e, t) => this.answered(n, e, t)
		});
	}
	answered(e, t, n) {
		let r = this.e;
		if (this.pending === e && (this.pending = 0), e === r.gen && r.online && r.seats.get(this.id) === this) {
			if (t === void 0 || R(t) === z.RESUME_INVALID) {
				if (this.reseats || (this.seat = n?.watching ? g1 : n?.seat ?? 0), r.listener = this, this.deaf = this.behind, this.lacks = !1, this.moves.spent = void 0, this.match = n?.match || this.match, this.newest = n?.lastEvent ?? 0n, this.waiting && (this.waiting = !1, r.out.notices.push(b(fu, { body: {
					case: "waiting",
					value: {
						table: this.id,
						over: !0
					}
				} }))), n && n.nextNumber > this.moves.next && (this.moves.next = n.nextNumber), this.doubtful) {
					this.attach();
					return;
				}
				if (this.attached = e, r.current === this) for (let e of [...r.seats.values()]) e !== this && e.close(new m1());
				this.behind && this.wake(), r.changed();
			} else pg(t) ? (this.behind ||= this.attached === e, this.match !== 0n && R(t) === z.TABLE_UNAVAILABLE ? this.findMatch() : this.attachLater()) : this.end(t);
		}
	}
	attachLater() {
		this.e.out.timers.push({
			after: v1,
			fire: () => this.attach()
		});
	}
	findMatch() {
		this.e.ask({
			method: "match.list",
			table: 0n,
			reply: T_,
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
		this.end(new L(z.TABLE_GONE, `match ${this.match} is no longer played at table ${this.id}`));
	}
	push(e) {
		let { stats: t } = this.e, n = e.kind === ys.EVENT;
		if (!this.behind) {
			if (n && e.number <= this.last) t.duplicates++;
			else {
				if (n && e.number > this.last + 1n) {
					if (this.pending === this.e.gen) return;
					t.gaps++, this.behind = this.deaf = !0;
				} else if (!n && e.kind !== ys.SNAPSHOT) return;
				else this.events.length >= this.e.cfg.maxEvents ? (t.overflows++, this.behind = this.deaf = !0) : this.accept(e);
				this.wake();
			}
		}
	}
	accept(e) {
		this.events.push(e), this.buffered++, this.last = e.number, this.faults = 0;
		let { hand: t, seating: n, release: r } = _1(e);
		t !== void 0 && this.heard.follow(t, e.kind === ys.EVENT), r?.ticket && this.e.queue.moved(this.id, r.ticket), n && (this.seat = n.seat ?? g1, this.reseats = this.moves.open = !0);
	}
	receive() {
		let e = this.events.shift();
		if (e) return this.read = e.number, e;
		if (this.err) throw this.err;
		if (this.e.err) throw this.e.err;
		this.behind && this.attach();
	}
	hear(e) {
		let { stats: t, firstEpoch: n } = this.e, r = e.number !== 0n;
		r && e.seat === this.seat && e.series >= n || this.deaf || this.err || (this.heard.add(e, this.buffered) || (r ? this.deaf = this.lacks = !0 : t.missedSignals = (t.missedSignals ?? 0) + 1), this.wake());
	}
	receiveSignal() {
		return this.lacks && this.heard.empty && this.attach(), this.heard.next(this.buffered - this.events.length);
	}
	get signalAfter() {
		let { e } = this;
		return e.online && !e.held && e.listener === this && !this.err && e.current === this ? this.read : void 0;
	}
	fault(e) {
		this.faults++, this.faults >= b1 ? this.end(new L(z.BAD_FRAME, "the table's events cannot be decoded", { cause: e })) : this.faults >= y1 && (this.last = x1);
	}
	startOver() {
		this.events = [], this.last = x1, this.behind = this.deaf = !0, this.attach();
	}
	move(e, t) {
		let n = ba(Tm, e), r, { e: i, moves: a } = this, o = () => void (a.over || i.seats.get(this.id)?.doubt()), s = () => void (a.lane.length === 0 && i.moves.get(this.id) === a && i.moves.delete(this.id));
		a.asked = n.prompt || a.asked, this.err || i.moves.set(this.id, a);
		let c = new c_(i, {
			method: "table.move",
			table: this.id,
			reply: Em,
			lane: a.lane,
			ended: s,
			ready: () => {
				if (a.over) throw new m1();
				if (!c.sent && h1(a, n.prompt)) throw new L(z.PROMPT_GONE, `prompt ${n.prompt} is closed`);
				return c.sent && this.err instanceof m1 ? i.online : this.ready();
			},
			payload: () => r ||= (n.number = a.next, x(Tm, n)),
			doubt: o,
			done: (e) => {
				(e === void 0 || R(e) === z.PROMPT_GONE) && c.replied && (a.spent = n.prompt || a.spent), e === void 0 ? n.number >= a.next && (a.next = n.number + 1n) : (c.replied ? S1.has(R(e)) : c.sent && !this.err && !this.e.err) && o(), this.e.later(() => t(n.number, e));
			}
		});
		return c.start();
	}
	doubt() {
		this.attached = 0, this.doubtful = this.asks(), this.attach();
	}
	leave(e) {
		let t = x(oh, b(oh));
		return this.e.leaving.add(this), this.e.ask({
			method: "table.leave",
			table: this.id,
			reply: sh,
			payload: () => t,
			ended: () => this.e.leaving.delete(this),
			ready: () => {
				if (this.moves.over) throw new m1();
				return this.e.online;
			},
			done: (t) => {
				this.end(new p1("the table was left")), this.e.later(() => e(this.moves.over || R(t) === z.TABLE_GONE ? void 0 : t));
			}
		});
	}
	detach() {
		let { e } = this, { gen: t } = e;
		e.seats.get(this.id) === this && (this.close(new m1()), e.ask({
			method: "table.detach",
			table: this.id,
			reply: wm,
			payload: () => /* @__PURE__ */ new Uint8Array(),
			done: () => void 0,
			ready: () => {
				if (!e.online || e.gen !== t || e.seats.size > 0) throw new m1();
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
		this.attached !== this.e.gen && this.attach(), (this.behind || this.lacks) && this.wake();
	}
	wake() {
		this.e.later(this.wakeUp);
	}
};
B(), I();
var w1 = () => ({
	calls: [],
	timers: [],
	done: [],
	changed: !1,
	notices: []
}), T1 = class extends Error {
	bye;
	constructor(e) {
		super(`the gateway said goodbye: ${z[e.code] ?? e.code} ${e.detail}`), this.bye = e;
	}
	get rejected() {
		return [
			z.BAD_FRAME,
			z.FRAME_TOO_LONG,
			z.INTERNAL
		].includes(this.bye.code);
	}
}, E1 = class {
	cfg;
	stats = {
		disconnects: 0,
		resumes: 0,
		departures: 0,
		duplicates: 0,
		gaps: 0,
		overflows: 0
	};
	queue = new Tg(this);
	rooms = new d_(this);
	err;
	online = !1;
	held = !1;
	gen = 0;
	calls = /* @__PURE__ */ new Map();
	open = [];
	seats = /* @__PURE__ */ new Map();
	moves = /* @__PURE__ */ new Map();
	leaving = /* @__PURE__ */ new Set();
	listener;
	firstEpoch = 0n;
	out = w1();
	late = !1;
	login;
	logins = 0n;
	lastID = 0n;
	series = /* @__PURE__ */ new Map();
	constructor(e) {
		this.cfg = e, this.login = b(lp, { token: e.token });
	}
	take() {
		let e = this.out;
		return this.out = w1(), e;
	}
	loginCall() {
		this.logins++;
		let { name: e, password: t, idToken: n } = this.cfg;
		if (this.login.token === "" && n !== void 0) return b(gs, {
			method: "auth.oidc",
			payload: x(Tf, b(Tf, { idToken: n }))
		});
		if (this.login.token === "" && t !== void 0) return b(gs, {
			method: "auth.login",
			payload: x(wf, b(wf, {
				name: e,
				password: t
			}))
		});
		if (!this.cfg.cookie && this.login.token === "") {
			let t = x(Sf, b(Sf, { name: e }));
			return b(gs, {
				method: "auth.guest",
				payload: t
			});
		}
		let r = b(Cf, {
			token: this.login.token,
			device: this.cfg.device,
			attempt: this.logins,
			epoch: this.login.epoch
		});
		return b(gs, {
			method: this.late ? "auth.return" : "auth.resume",
			payload: x(Cf, r)
		});
	}
	static loggedIn(e) {
		if (e.code !== z.OK) throw new L(e.code, `the login: ${e.detail}`);
		return w(lp, e.payload);
	}
	up(e) {
		this.online ? (this.stats.departures++, this.lose("another one has taken its place")) : this.gen > 0 && this.stats.resumes++, this.gen === 0 && (this.firstEpoch = e.epoch), this.gen++, this.online = !0, this.late = !1, this.login = {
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
		this.online = this.held = !1, this.listener = void 0, this.series.clear(), this.out.calls = [];
		let t = this.calls;
		this.calls = /* @__PURE__ */ new Map();
		let n = new L(z.OUTCOME_UNKNOWN, `connection lost: ${e}`);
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
		for (let e of [...this.open]) e.abandon();
		for (let e of [...this.seats.values()]) e.wake();
		this.changed();
	}
	reply(e) {
		let t = this.calls.get(e.id);
		this.calls.delete(e.id), t?.answered(e);
	}
	push(e) {
		e.kind === ys.NOTICE ? this.notice(e) : this.seats.get(e.table)?.push(e);
	}
	signal(e) {
		e.series === 0n ? e.series = this.series.get(e.seat) ?? 0n : this.series.set(e.seat, e.series), this.listener?.hear(e);
	}
	notice(e) {
		let t;
		try {
			t = w(fu, e.payload);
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
		if (e instanceof T1) {
			let { code: t, detail: n, reconnect: r, afterMs: i } = e.bye, a = this.gen > 0 && e.rejected;
			return r || a ? { wait: i } : {
				wait: 0,
				final: new L(t, `the gateway ended the session: ${n}`)
			};
		}
		switch (R(e)) {
			case z.TOO_OFTEN: return { wait: 1e3 };
			case z.TOKEN_EXPIRED: return this.late || this.login.token === "" && !this.cfg.cookie ? {
				wait: 0,
				final: e
			} : (this.late = !0, { wait: 0 });
			case z.TOKEN_INVALID:
			case z.BAD_REQUEST:
			case z.SUPERSEDED:
			case z.LOGGED_OUT:
			case z.LOGIN_WRONG:
			case z.BANNED:
			case z.HAS_ACCOUNT:
			case z.NAME_TAKEN:
			case z.NAME_INVALID:
			case z.VERSION_UNSUPPORTED:
			case z.UNKNOWN_METHOD: return {
				wait: 0,
				final: e
			};
		}
		return { wait: 0 };
	}
	get roomAtLogin() {
		return this.login.room;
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
		let r = this.seats.get(e) ?? new C1(this, e, t, n), i = this.current !== r;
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
			payload: () => n,
			ready: () => this.online,
			done: (e, t) => this.later(() => i(e, t))
		});
	}
	ask(e) {
		return new c_(this, e).start();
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
			this.moves.delete(e), t?.close(new p1("the player has returned to the table"));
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
};
async function e0(e) {
	let t = await e.json().catch(() => void 0);
	return t?.status === e.status && typeof t.request == "string" && /^[A-Z2-7]{26}$/.test(t.request) ? t : void 0;
}
var t0 = Date.now(), n0 = 1e3, U = () => t0 + Math.round(performance.now()), r0 = (e) => e + Date.now() - U(), i0 = class {
	jumped;
	lead = r0(0);
	offset;
	jump;
	constructor(e) {
		this.jumped = e;
	}
	check() {
		let e = r0(0) - this.lead;
		return this.lead += e, Math.abs(e) < n0 ? !1 : (this.jump ??= {
			by: 0,
			correct: this.jumped()
		}, this.jump.by += e, !0);
	}
	measured(e) {
		let { jump: t } = this, n = e === void 0 ? 0 : (this.offset ?? e) - e;
		this.offset = e, this.jump = void 0, t && (t.by > 0 && n > t.by / 2 || t.correct(t.by));
	}
};
I();
var a0 = class {
	base;
	timeouts = 0;
	constructor(e) {
		this.base = e;
	}
	guest(e) {
		return this.login("guest", { name: e });
	}
	async enter(e, t) {
		let n = await this.ask(`auth/${e}`, p0(t));
		return {
			player: await f0(n),
			live: n.headers.has("Teahouse-Live")
		};
	}
	async mine(e, t) {
		return (await this.ask(`me/${e}`, t ? p0(t) : {})).json();
	}
	async resume() {
		let e = await this.ask("auth/resume", {
			method: "POST",
			headers: { Accept: "application/json; login=optional" }
		});
		if (e.status !== 204) return f0(e);
		if (s0(e)) throw new L(z.NOT_LOGGED_IN, "log in first");
		return f0(await this.ask("auth/resume", { method: "POST" }));
	}
	async logout() {
		await this.ask("auth/logout", p0({}));
	}
	queues() {
		return this.read("queues");
	}
	async read(e) {
		let t = await this.ask(e, { headers: { Accept: o0 } });
		return new Uint8Array(await t.arrayBuffer());
	}
	async json(e) {
		return (await this.ask(e, {})).json();
	}
	async change(e, t) {
		return (await this.ask(e, p0(t))).json();
	}
	async login(e, t) {
		return f0(await this.ask(`auth/${e}`, p0(t)));
	}
	async ask(e, t) {
		let n = t.method === "POST" && (!e.startsWith("auth/") || e === "auth/recover") ? z.OUTCOME_UNKNOWN : z.UNAVAILABLE, r = this.timeouts % 2 == 0 ? l0 : 3 * l0, i = (t) => {
			throw t instanceof DOMException && t.name === "TimeoutError" && this.timeouts++, new L(n, e, { cause: t });
		}, a = await d0(`${this.base}/api/v1/${e}`, {
			...t,
			credentials: "include",
			cache: "no-store"
		}, r).catch(i);
		if (this.timeouts = 0, s0(a) && c0.add(this.base), a.status === 204 && e === "auth/resume") return a;
		if (a.ok) {
			let e = new Headers(t.headers).get("Accept") === o0 ? o0 : "application/json";
			return a.headers.get("Content-Type")?.startsWith(e) && (s0(a) || !c0.has(this.base)) ? a : i(/* @__PURE__ */ Error("the answer is not the gateway's"));
		}
		let o = await e0(a), s = z[o?.code];
		throw s ? new L(s, o?.detail) : (a.status === 403 && o?.detail && o.detail, new L(a.status >= 500 ? n : z.UNAVAILABLE, `${e}: ${a.status}`));
	}
}, o0 = "application/protobuf", s0 = (e) => /\b[A-Z2-7]{26}\b/.test(e.headers.get("X-Request-Id") ?? ""), c0 = /* @__PURE__ */ new Set(), l0 = 15e3, u0 = 3;
async function d0(e, t, n) {
	let r = new AbortController(), i, a = (e) => {
		clearTimeout(i), i = setTimeout(() => r.abort(new DOMException("the gateway is silent", "TimeoutError")), e);
	};
	try {
		a(n + new Blob([t.body ?? ""]).size / u0);
		let i = await fetch(e, {
			...t,
			signal: r.signal
		});
		if (i.status === 204 || !i.body) return i;
		let o = i.body.getReader(), s = [];
		for (;;) {
			a(l0);
			let { done: e, value: t } = await o.read();
			if (e) return new Response(new Blob(s), {
				status: i.status,
				headers: i.headers
			});
			s.push(t);
		}
	} finally {
		clearTimeout(i);
	}
}
async function f0(e) {
	let t = await e.json().catch(() => void 0);
	if (!t || !/^\d+$/.test(t.player)) throw new L(z.UNAVAILABLE, "the answer is not the gateway's");
	return {
		...t,
		id: BigInt(t.player)
	};
}
var p0 = (e) => ({
	method: "POST",
	headers: { "Content-Type": "application/json" },
	body: JSON.stringify(e)
});
function m0(e, t) {
	for (let n of [...e]) try {
		n(t);
	} catch (e) {
		queueMicrotask(() => {
			throw e;
		});
	}
}
I(), du(), I();
var h0 = () => crypto.getRandomValues(/* @__PURE__ */ new BigUint64Array(1))[0] | 1n, g0 = class {
	repeat;
	dismissed = /* @__PURE__ */ new Set();
	constructor(e) {
		this.repeat = e;
	}
	async list() {
		let e = new Set(this.dismissed), t = await this.repeat("match.list", w_, {}, T_);
		return {
			...t,
			matches: t.matches.filter((t) => !e.has(t.id) && !this.dismissed.has(t.id))
		};
	}
	async finished(e) {
		let { matches: t } = await this.repeat("match.list", w_, {
			finished: !0,
			before: e
		}, T_);
		return t;
	}
	async summary(e) {
		return (await this.repeat("match.result", r1, { id: e }, i1)).match;
	}
	async join({ queue: e, mode: t, hands: n }, r) {
		let { ticket: i } = await this.repeat("match.join", E_, {
			key: h0(),
			queue: e,
			mode: t,
			hands: n
		}, e1, r);
		if (!r?.aborted) return i;
		throw await this.cancel(i), new L(z.NO_TICKET, "match.join: canceled");
	}
	async cancel(e) {
		await this.repeat("match.cancel", t1, { ticket: e }, n1);
	}
	sendChallenge(e) {
		return this.challengeCall("challenge.send", g_, {
			...e,
			key: h0()
		});
	}
	challengeRematch(e) {
		return this.challengeCall("match.rematch", __, {
			id: e,
			key: h0()
		});
	}
	challenge(e, t) {
		return this.challengeCall(`challenge.${e}`, v_, t);
	}
	async dismissChallenge(e) {
		await this.repeat("challenge.dismiss", v_, { id: e }, y_);
	}
	async challengeCall(e, t, n) {
		let { challenge: r } = await this.repeat(e, t, n, y_);
		if (!r) throw new L(z.BAD_FRAME, "the reply has no challenge");
		return r;
	}
	talk(e, t) {
		let n = !!(t.text || t.emote);
		return this.repeat("match.talk", s1, {
			id: e,
			talk: {
				...t,
				key: t.key || (n ? h0() : 0n)
			}
		}, uu);
	}
	async dismiss(e, t = Promise.resolve(z.OK)) {
		this.dismissed.add(e);
		try {
			await t === z.OK && await this.repeat("match.seen", a1, { id: e }, o1);
		} finally {
			this.dismissed.delete(e);
		}
	}
	async locate(e) {
		let t = (await this.list()).matches.find((t) => t.id === e);
		if (t && t.state !== x_.FINISHED) return t.table;
		let { view: n } = await this.repeat("match.result", r1, { id: e }, i1);
		if (!n?.opened) throw new L(z.BAD_FRAME, "the result has no view");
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
}, _0 = 5e3, v0 = class {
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
		this.misses++ === 0 ? t() : this.timer = setTimeout(t, Math.min(100 * 2 ** this.misses, _0));
	}
	settle(e) {
		this.stop(), this.misses = 0, this.settled = !0, this.resolve(e);
	}
	stop() {
		return clearTimeout(this.timer), ++this.searches;
	}
};
B();
var y0 = {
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
};
async function b0(e, t, n, r, i) {
	let a = b(n, r), o = n.fields.filter((e) => function(e, t) {
		return t.parent.typeName == e.$typeName && de(e, t);
	}(a, e)), s = new URLSearchParams(o.map((e) => [e.jsonName, String(a[e.localName])]));
	return w(i, await e.read(o.length > 0 ? `${y0[t]}?${s}` : y0[t]));
}
I();
var x0 = 1e3, S0 = class {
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
					n = E1.loggedIn(t);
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
		}, x0), this.changed());
	}
	changed() {
		this.stage === "quieting" && this.s.engine.quiet() && (clearTimeout(this.timer), this.stage = "resuming", this.line.login(this.s.engine.loginCall()));
	}
	failed(e) {
		let t = this.stage === "resuming";
		this.stage !== "over" && (clearTimeout(this.timer), this.doubt ||= t && (R(e) === z.OK || fg(R(e))), this.line = void 0, this.stage = "waiting", this.lost === void 0 ? (this.s.engine.release(), this.s.settle(), U() < this.old.away ? this.after(this.s.pause(this.failures++)) : this.stage = "over") : (this.stage = "over", this.s.lost(this.old, this.reason(this.lost))));
	}
	ended(e) {
		if (this.stage === "resuming") this.lost = e;
		else return this.stop(), this.reason(e);
	}
	reason(e) {
		return this.doubt && e instanceof T1 && !e.bye.reconnect ? Error("lost while it changed gateways", { cause: e }) : e;
	}
	stop() {
		this.stage = "over", clearTimeout(this.timer), this.line?.close();
	}
}, C0 = (e) => e.back - e.sent, w0 = (e) => e.sent + C0(e) / 2, T0 = 10, E0 = 864e5, ev = 2 ** 32, tv = 2 ** 43, nv = class {
	last = 0n;
	asked = /* @__PURE__ */ new Map();
	trips = [];
	askedAt = -1e400;
	ping(e) {
		return this.askedAt = e, this.asked.set(++this.last, e), this.asked.delete(this.last - 4n), this.last;
	}
	pong(e, t) {
		let n = this.asked.get(e.nonce);
		if (n === void 0 || t < n) return;
		this.asked.delete(e.nonce);
		let r = Number(e.timeMs);
		if (r === 0 || r > tv) return;
		let i = {
			sent: n,
			back: t,
			time: r
		}, a = this.best();
		a && Math.abs(w0(i) - w0(a) - (i.time - a.time)) > (C0(a) + C0(i)) / 2 + T0 && (this.trips = []), this.trips = [...this.trips.slice(-7), i];
	}
	best() {
		return this.trips.reduce((e, t) => !e || C0(t) <= C0(e) ? t : e, void 0);
	}
	roundTrip() {
		let e = this.best();
		return e && C0(e);
	}
	offset() {
		let e = this.best();
		return e && w0(e) - e.time;
	}
	local(e) {
		let t = this.best(), n = Number(e);
		if (!(!t || n === 0 || n > tv || n - t.time > E0 || t.time - n > ev)) return w0(t) + n - t.time;
	}
}, rv = 16 << 20, iv = 0n, [av, ov, sv, cv] = [
	32,
	2048,
	4096,
	65536
], lv = 250, uv = class {
	fastest;
	size = cv;
	unconfirmed = 0;
	probed = 0;
	probing = !1;
	sent = 0;
	constructor(e) {
		this.fastest = e;
	}
	admit(e) {
		return this.unconfirmed >= this.size ? !1 : (this.unconfirmed += e + av, !0);
	}
	wantsProbe() {
		return this.probing || this.unconfirmed < ov ? !1 : (this.probing = !0, !0);
	}
	probe(e) {
		this.probed = this.unconfirmed, this.sent = e;
	}
	confirm(e) {
		if (this.probed === 0) return;
		let t = e - this.sent;
		this.fastest = Math.min(this.fastest, t);
		let n = Math.min((this.fastest + lv) / t, 1.25);
		this.size = Math.min(Math.max(n * this.size, sv), cv), this.unconfirmed -= this.probed, this.probed = 0, this.probing = !1;
	}
};
B(), I();
var dv = 2, fv = 16384, pv = 8e3, mv = 3e3, hv = 5e3, gv = 2e3, _v = 3e4, vv = class {
	owner;
	clock = new nv();
	welcome;
	away = 0;
	socket;
	timer;
	base = /* @__PURE__ */ new Uint8Array();
	allowance;
	probeTimer;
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
	constructor(e, t, n, r, i = !0) {
		this.owner = t, this.every = this.quiet = this.idle = r, this.socket = e({
			opened: () => {
				this.over || (this.timer = setTimeout(() => this.end(/* @__PURE__ */ Error("the gateway does not answer")), Math.min(pv, r)), this.send({
					case: "hello",
					value: {
						$typeName: "teahouse.v1.Hello",
						version: dv,
						client: n,
						openTables: !0,
						tableMoves: !0,
						signals: !0,
						...i && { viewDeltas: i }
					}
				}), t.opened?.(this));
			},
			received: (e) => this.received(e),
			progressed: () => this.hear(),
			closed: (e) => this.end(e)
		});
	}
	login(e) {
		this.ping(), this.call(e);
	}
	watch() {
		clearTimeout(this.timer);
		let e = this.welcome?.heartbeatMs || 1e4;
		this.idle = this.welcome?.idleMs || 3e4, this.every = Math.min(e, this.idle / 2), this.quiet = e / 2 + gv, this.watched = !0, this.due = U(), this.beat();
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
		let n = e - this.sent >= this.every || e - this.clock.askedAt >= _v, r = this.heard + this.quiet, i = this.open > 0 && this.open <= r - gv;
		e >= r && !i && (this.open = r - gv, n = !0);
		let a = this.open ? e - this.open : 0;
		if (a >= mv && (!this.probed || t)) this.probed = e, n = !0, this.owner.doubted?.();
		else if (a >= mv && e - this.probed >= hv) {
			this.end(/* @__PURE__ */ Error("the line is dead"));
			return;
		}
		n && this.ping(), this.lookIn(this.every - Math.min(e - this.sent, this.every)), e < r && this.lookIn(r - e), this.probed ? this.lookIn(this.probed + hv - e) : this.open && this.lookIn(this.open + mv - e);
	}
	get doubtful() {
		return this.probed > 0 && this.open > 0;
	}
	probe() {
		this.open ||= U() - mv, this.beat();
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
	signal(e) {
		let [t, n] = [e.value.length, this.welcome?.maxSignal];
		if (n === void 0) return !1;
		if (t > n) throw new L(z.BAD_REQUEST, `the signal has ${t} bytes, but the gateway allows ${n}`);
		return this.allowance ??= new uv(this.clock.roundTrip() ?? 0), this.allowance.admit(t) ? (this.probeLater(this.allowance), this.send({
			case: "signal",
			value: e
		})) : !1;
	}
	probeLater(e) {
		e.wantsProbe() && (this.probeTimer = setTimeout(() => {
			e.probe(U()), this.send({
				case: "ping",
				value: {
					$typeName: "teahouse.v1.Ping",
					nonce: iv
				}
			});
		}, 100));
	}
	close() {
		this.over = !0, clearTimeout(this.probeTimer), clearTimeout(this.timer), this.socket.close();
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
		let t = x(ds, b(ds, { body: e }));
		if (t.length > (this.welcome?.maxFrame || fv)) return !1;
		this.sent = U();
		let n = e.case !== "pong";
		return this.watched && !this.open && n && (this.open = this.sent, this.lookIn(mv)), this.socket.send(t), !0;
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
			({body: t} = w(ds, e)), t.case === "push" && this.expand(t.value);
		} catch (e) {
			this.end(new lg("the gateway sent a message that cannot be decoded", { cause: e }));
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
				if (t.value.nonce === 0n && this.allowance) {
					this.allowance.confirm(this.heard), this.probeLater(this.allowance);
					return;
				}
				this.clock.pong(t.value, this.heard), this.owner.measured?.(this);
				return;
			case "bye":
				this.end(new T1(t.value));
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
			case "signal":
				this.owner.signaled?.(this, t.value);
				return;
			case "signalsDropped":
				this.owner.signalsDropped?.(t.value);
				return;
		}
		this.end(/* @__PURE__ */ Error(`the gateway sent an unexpected ${t.case ?? "message"}`));
	}
	expand(e) {
		e.coding === xs.DELTA && (e.payload = function(e, t) {
			let n = () => /* @__PURE__ */ Error("a damaged view delta"), r = 0;
			function i(e) {
				for (let n = 0, i = 1; r < t.length; i *= 128) {
					let a = t[r++];
					if (!((n += (a & 127) * i) <= e)) break;
					if (a < 128) return n;
				}
				throw n();
			}
			let a = new Uint8Array(i(rv)), o = 0;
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
		}(this.base, e.payload)), e.coding && (this.base = e.payload);
	}
	when(e) {
		let { heard: t } = this;
		return () => Math.min(this.clock.local(e.timeMs) ?? t, t);
	}
}, yv = 8e3, bv = 4e4, xv = 2, Sv = 2e3, Cv = () => /* @__PURE__ */ Error("the gateway does not answer");
B(), I();
var wv = 50, Tv = 5e3, Ev = 3e4, ey = 1e3, ty = 1500, ny = class {
	engine;
	cfg;
	stage = "connecting";
	since = Date.now();
	failures = 0;
	nextTry = 0;
	lastEnd;
	open;
	line;
	departure;
	timer;
	settling = !1;
	faults = 0;
	rejections = 0;
	lastRejection = -1e400;
	times = /* @__PURE__ */ new WeakMap();
	doubtTimer;
	shownPing = 0;
	steps = new i0(() => this.cfg.clockJumped?.() ?? (() => void 0));
	clockTimer;
	constructor(e) {
		this.cfg = {
			connectTimeout: 2e4,
			random: Math.random,
			...e
		}, this.open = e.site === void 0 ? function(e) {
			return (t) => {
				let n = /* @__PURE__ */ new Set(), r, i, a = 50, o = /* @__PURE__ */ new Map(), s = (e) => {
					clearTimeout(o.get(e)), o.delete(e), n.delete(e);
				}, c = (e) => {
					s(e), e.close();
				}, l = () => {
					clearTimeout(i), n.forEach(c);
				}, u, d = (e, o) => {
					n.has(e) && (c(e), n.size === 0 ? (l(), t.closed(o)) : e === r && (clearTimeout(i), i = setTimeout(f, a), a = Math.min(2 * a, yv)));
				}, f = () => {
					let a = e({
						...t,
						opened: () => {
							n.has(a) && (u = a, s(a), l(), t.opened());
						},
						closed: (e) => a === u ? t.closed(e) : d(a, e)
					});
					r = a, n.add(a), o.set(a, setTimeout(() => d(a, Cv()), bv)), i = setTimeout(() => {
						n.size > xv && c(a), f();
					}, yv);
				};
				return f(), {
					send: (e) => (u ?? r).send(e),
					close: () => {
						l(), u?.close();
					}
				};
			};
		}(e.open) : function(e, t) {
			let n = yv, r = !1, i = async () => {
				if (r) return;
				r = !0;
				let t = U(), i = await fetch(`${e}/version`, {
					cache: "no-store",
					credentials: "include",
					signal: AbortSignal.timeout(bv)
				}).catch(() => void 0);
				r = !1, i?.ok && (n = Math.min(Math.max(yv, 5 * (U() - t)), bv));
			};
			return (e) => {
				let r = U(), a = () => {
					U() - r < n ? o = setTimeout(a, Math.min(Sv, r + n - U())) : (s.close(), e.closed(Cv()));
				}, o = setTimeout(() => {
					i(), a();
				}, Sv), s = t({
					...e,
					opened: () => {
						clearTimeout(o), e.opened();
					},
					closed: (t) => {
						clearTimeout(o), e.closed(t);
					}
				});
				return {
					send: (e) => s.send(e),
					close: () => {
						clearTimeout(o), s.close();
					}
				};
			};
		}(e.site, e.open);
		let t = BigInt(Math.floor(this.cfg.random() * 2 ** 52)) + 1n;
		this.engine = new E1({
			name: e.name,
			password: e.password,
			idToken: e.idToken,
			token: e.token,
			cookie: e.cookie,
			device: t,
			maxEvents: e.maxEvents ?? 1024
		}), this.connect(), this.clockTimer = setInterval(() => this.checkClock(), ey);
	}
	do(e) {
		let t = e(this.engine);
		return this.settle(), t;
	}
	signal(e, t) {
		let n = e.signalAfter;
		return n !== void 0 && !!this.line?.signal(b(Cs, {
			...t,
			after: n
		}));
	}
	when(e) {
		return r0(this.times.get(e)?.() ?? U());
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
		this.steps.check() && this.stage === "online" && (this.doubtTimer ??= setTimeout(() => this.endDoubt(), ty), this.line?.probe());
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
					n = E1.loggedIn(t);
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
		return new vv(this.open, {
			...e,
			answered: (t, n) => t === this.line && this.stage === "online" ? this.do((e) => e.reply(n)) : e.answered(t, n),
			ended: (t, n) => t === this.line ? this.lost(t, n) : e.ended(t, n),
			pushed: (e, t) => {
				this.checkClock(), e === this.line && (this.times.set(t, e.when(t)), this.do((e) => e.push(t)));
			},
			signaled: (e, t) => {
				e === this.line && this.do((e) => e.signal(t));
			},
			signalsDropped: this.cfg.signalsDropped,
			doubted: () => this.cfg.changed(),
			measured: (e) => this.measured(e),
			goingAway: (e) => {
				e === this.line && this.stage === "online" && (this.departure ??= new S0(this, e));
			}
		}, this.cfg.program, this.cfg.connectTimeout, this.cfg.viewDeltas);
	}
	up(e, t) {
		this.line = e, this.stage = "online", this.failures = 0, this.since = Date.now(), this.lastEnd = void 0, e.watch(), this.do((e) => e.up(t)), e.away > 0 && (this.departure = new S0(this, e));
	}
	moved(e, t) {
		let n = this.line;
		this.departure = void 0, this.up(e, t), n?.close();
	}
	lost(e, t) {
		if (e !== this.line) return;
		if (this.departure) {
			if ((t = this.departure.ended(t)) === void 0) return;
			this.departure = void 0;
		}
		this.line = void 0, this.lastEnd = t, this.stage === "online" && (this.since = Date.now(), this.engine.down(t instanceof Error ? t.message : String(t)), t instanceof lg ? (this.engine.current?.fault(t), this.failures = this.faults++) : this.faults = 0);
		let { wait: n, final: r } = this.engine.comeBack(t);
		if (r) {
			this.stop(r);
			return;
		}
		let i = t instanceof T1 && t.rejected ? this.afterRejection() : 0, a = Math.max(n, i) + this.pause(this.failures++);
		this.stage = "connecting", this.nextTry = Date.now() + a, this.timer = setTimeout(() => this.connect(), a), this.settle(), this.cfg.changed();
	}
	afterRejection() {
		return U() - this.lastRejection > Ev && (this.rejections = 0), this.lastRejection = U(), this.rejections++, Math.min(125 * 2 ** this.rejections, Tv);
	}
	pause(e) {
		return this.cfg.random() * Math.min(wv * 2 ** Math.min(e, 20), Tv);
	}
	settle() {
		if (this.settling) return;
		this.settling = !0;
		let e = !1;
		try {
			for (;;) {
				let t = this.engine.take();
				if (e ||= t.changed, t.calls.length + t.timers.length + t.done.length + t.notices.length === 0) break;
				for (let e of t.calls) this.line?.call(e) === !1 && this.engine.reply(b(_s, {
					id: e.id,
					code: z.FRAME_TOO_LONG,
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
};
I();
var ry = 4 << 20, iy = new TextDecoder(), ay = class {
	announce;
	listeners = /* @__PURE__ */ new Set();
	kept = [];
	bytes = 0;
	constructor(e) {
		this.announce = e;
	}
	listen(e) {
		for (let { seat: t, text: n } of this.kept) m0([e], {
			kind: "signal",
			value: JSON.parse(n),
			seat: t,
			kept: !0
		});
		return this.listeners.add(e), () => this.listeners.delete(e);
	}
	received({ seat: e, value: t, clear: n, number: r }) {
		if (n) {
			this.forget(e), this.tell({
				kind: "cleared",
				seat: e
			});
			return;
		}
		let [i, a] = [iy.decode(t), r !== 0n], o;
		try {
			o = JSON.parse(i);
		} catch {
			return;
		}
		this.announce(), a && this.keep(e, i), m0(this.listeners, {
			kind: "signal",
			value: o,
			seat: e,
			kept: a
		});
	}
	dropped({ reason: e, count: t }) {
		this.tell({
			kind: "dropped",
			reason: Ts[e] ?? "UNREACHABLE",
			count: t
		});
	}
	keep(e, t) {
		this.bytes > ry || (this.kept.push({
			seat: e,
			text: t
		}), this.bytes += u1(t.length));
	}
	forget(e) {
		this.kept = this.kept.filter((t) => t.seat !== e), this.bytes = this.kept.reduce((e, { text: t }) => e + u1(t.length), 0);
	}
	end() {
		let e = new Set(this.kept.map(({ seat: e }) => e));
		[this.kept, this.bytes] = [[], 0];
		for (let t of e) m0(this.listeners, {
			kind: "cleared",
			seat: t
		});
	}
	tell(e) {
		this.announce(), m0(this.listeners, e);
	}
}, oy = 1e3, sy = 3, cy = 2e3, ly = 6e4, uy = class {
	holds = !1;
	lost;
	attended = !1;
	returnedAt = -1e400;
	notBefore = -1e400;
	wish;
	get due() {
		return this.wish?.at;
	}
	opened(e, t) {
		this.attended ||= t, this.holds ? this.returnedAt = e : this.want(e, sy, t);
	}
	touched(e) {
		this.attended = !0, this.needed(e);
	}
	needed(e) {
		this.attended && this.want(e, 1, !0);
	}
	abandoned(e, t, n) {
		this.wish?.displaces || (this.wish = void 0), this.want(e + cy + (t ? 0 : 1e3) + n * 1e3, sy, !1);
	}
	checked(e, t, n) {
		let { wish: r } = this;
		if (!r) return !1;
		let i = r.displaces && n.visible;
		if (t === "nobody" || i && this.mayDisplace(t, n.needsSession)) return !0;
		this.notBefore = e + oy;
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
		let r = e - this.returnedAt < (n ? ly : oy), { attended: i } = this;
		this.holds = this.attended = !1, this.returnedAt = -1e400, this.notBefore = n ? e : e + oy, r ? this.opened(e, !0) : i && this.want(e + oy, sy, !1);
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
E(), du(), rl();
var W = /*@__PURE__*/ T("Chxwa2cvd2lyZS93aXJlcGIvc29jaWFsLnByb3RvEgt0ZWFob3VzZS52MSIhChBFbnRlckNoYXRSZXF1ZXN0Eg0KBWxpbWl0GAEgASgNIlcKDkVudGVyQ2hhdFJlcGx5EiQKBWxpbmVzGAEgAygLMhUudGVhaG91c2UudjEuQ2hhdExpbmUSDAoEbGFzdBgCIAEoBBIRCglmb3JnZXRmdWwYAyABKAgiEgoQTGVhdmVDaGF0UmVxdWVzdCIQCg5MZWF2ZUNoYXRSZXBseSJfCgpTYXlSZXF1ZXN0EgoKAnRvGAEgASgEEgwKBHRleHQYAiABKAkSKgoFZW1vdGUYAyABKA4yGy50ZWFob3VzZS52MS5DaGF0TGluZS5FbW90ZRILCgNrZXkYBCABKAYiLwoIU2F5UmVwbHkSIwoEbGluZRgBIAEoCzIVLnRlYWhvdXNlLnYxLkNoYXRMaW5lIkoKDExpbmVzUmVxdWVzdBIMCgR3aXRoGAEgASgEEg0KBWFmdGVyGAIgASgEEg4KBmJlZm9yZRgDIAEoBBINCgVsaW1pdBgEIAEoDSJPCgpMaW5lc1JlcGx5EiQKBWxpbmVzGAEgAygLMhUudGVhaG91c2UudjEuQ2hhdExpbmUSDQoFdW50aWwYAiABKAQSDAoEbGFzdBgDIAEoBCIvCgtTYWlkUmVxdWVzdBIMCgRmcm9tGAEgASgGEhIKCmluX21hdGNoZXMYAiABKAgiUAoJU2FpZFJlcGx5EiQKBWxpbmVzGAEgAygLMhUudGVhaG91c2UudjEuQ2hhdExpbmUSDAoEbmV4dBgCIAEoBhIPCgdtYXRjaGVzGAMgAygEIi0KDFRhbGtzUmVxdWVzdBIPCgd0aW1lX21zGAEgASgDEgwKBHdpdGgYAiABKAQiRgoKVGFsa3NSZXBseRIgCgV0YWxrcxgBIAMoCzIRLnRlYWhvdXNlLnYxLlRhbGsSFgoObXV0ZWRfdW50aWxfbXMYAiABKAMiUQoEVGFsaxIMCgR3aXRoGAEgASgEEgwKBG5hbWUYAiABKAkSDAoEbGFzdBgDIAEoBBIOCgZ1bnJlYWQYBCABKA0SDwoHdGltZV9tcxgFIAEoAyIfCg9SZWFkVGFsa1JlcXVlc3QSDAoEd2l0aBgBIAEoBCIPCg1SZWFkVGFsa1JlcGx5IiwKDEJsb2NrUmVxdWVzdBIOCgZwbGF5ZXIYASABKAQSDAoEdW5kbxgCIAEoCCIMCgpCbG9ja1JlcGx5IhAKDkJsb2NrZWRSZXF1ZXN0IjQKDEJsb2NrZWRSZXBseRIkCgdwbGF5ZXJzGAEgAygLMhMudGVhaG91c2UudjEuUGVyc29uIj8KEVJlcG9ydExpbmVSZXF1ZXN0EgwKBHdpdGgYASABKAQSDgoGbnVtYmVyGAIgASgEEgwKBHRleHQYAyABKAkiEQoPUmVwb3J0TGluZVJlcGx5IhAKDkZyaWVuZHNSZXF1ZXN0IjQKDEZyaWVuZHNSZXBseRIkCgdmcmllbmRzGAEgAygLMhMudGVhaG91c2UudjEuRnJpZW5kIjAKEEFza0ZyaWVuZFJlcXVlc3QSDgoGcGxheWVyGAEgASgEEgwKBG5hbWUYAiABKAkiEAoOQXNrRnJpZW5kUmVwbHkiIwoRRHJvcEZyaWVuZFJlcXVlc3QSDgoGcGxheWVyGAEgASgEIhEKD0Ryb3BGcmllbmRSZXBseSItCg1JbnZpdGVSZXF1ZXN0Eg4KBnBsYXllchgBIAEoBBIMCgRyb29tGAIgASgNIhwKC0ludml0ZVJlcGx5Eg0KBXRoZXJlGAEgASgIIh8KDVBlcnNvblJlcXVlc3QSDgoGcGxheWVyGAEgASgEIuABCgtQZXJzb25SZXBseRIOCgZwbGF5ZXIYASABKAQSDAoEbmFtZRgCIAEoCRIOCgZyYXRpbmcYAyABKAMSDQoFc2NvcmUYBCABKAMSDQoFaGFuZHMYBSABKAQSJgoFbW9kZXMYBiADKAsyFy50ZWFob3VzZS52MS5Nb2RlUmVjb3JkEicKBnJlY2VudBgHIAMoCzIXLnRlYWhvdXNlLnYxLlB1YmxpY0hhbmQSIwoGZnJpZW5kGAggASgLMhMudGVhaG91c2UudjEuRnJpZW5kEg8KB2Jsb2NrZWQYCSABKAgiOQoKTW9kZVJlY29yZBIMCgRtb2RlGAEgASgJEg4KBnJhdGluZxgCIAEoAxINCgVzY29yZRgDIAEoAyJECgpQdWJsaWNIYW5kEg0KBXF1ZXVlGAEgASgJEg0KBXNjb3JlGAIgASgDEhgKEGZpbmlzaGVkX3VuaXhfbXMYAyABKAMiDQoLTmV3c1JlcXVlc3QiLAoJTmV3c1JlcGx5Eh8KBG5ld3MYASADKAsyES50ZWFob3VzZS52MS5OZXdzQiFaH3RlYWhvdXNlL3BrZy93aXJlL3dpcmVwYjt3aXJlcGJiBnByb3RvMw", [j, k]), dy = /*@__PURE__*/ S(W, 0), fy = /*@__PURE__*/ S(W, 1), py = /*@__PURE__*/ S(W, 2), my = /*@__PURE__*/ S(W, 3), hy = /*@__PURE__*/ S(W, 4), gy = /*@__PURE__*/ S(W, 5), _y = /*@__PURE__*/ S(W, 6), vy = /*@__PURE__*/ S(W, 7), yy = /*@__PURE__*/ S(W, 8), by = /*@__PURE__*/ S(W, 9), xy = /*@__PURE__*/ S(W, 10), Sy = /*@__PURE__*/ S(W, 11), Cy = /*@__PURE__*/ S(W, 12), wy = /*@__PURE__*/ S(W, 13), Ty = /*@__PURE__*/ S(W, 14), Ey = /*@__PURE__*/ S(W, 15), e2 = /*@__PURE__*/ S(W, 16), t2 = /*@__PURE__*/ S(W, 17), n2 = /*@__PURE__*/ S(W, 18), r2 = /*@__PURE__*/ S(W, 19), i2 = /*@__PURE__*/ S(W, 20), a2 = /*@__PURE__*/ S(W, 21), o2 = /*@__PURE__*/ S(W, 22), s2 = /*@__PURE__*/ S(W, 23), c2 = /*@__PURE__*/ S(W, 24), l2 = /*@__PURE__*/ S(W, 25), u2 = /*@__PURE__*/ S(W, 26), d2 = /*@__PURE__*/ S(W, 27), f2 = /*@__PURE__*/ S(W, 28), p2 = /*@__PURE__*/ S(W, 29), m2 = /*@__PURE__*/ S(W, 30), h2 = /*@__PURE__*/ S(W, 31), g2 = /*@__PURE__*/ S(W, 32), _2 = /*@__PURE__*/ S(W, 33), v2 = /*@__PURE__*/ S(W, 34);
B(), rl(), I();
var y2 = 150, b2 = 3e3, x2 = 3e3, S2 = 5e3, C2 = 15e3, w2 = class {
	tab;
	api;
	owner;
	claim = new uy();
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
		this.givesWayUntil = U() + S2, this.reset(0n), this.begin(e, !0), this.announce("wait");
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
		this.stop(), this.player = e, this.claim = new uy(), this.loginChanged = !1;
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
		e.kind === "wait" && !this.claim.holds && (this.givesWayUntil = U() + S2 + oy / 2, this.schedule()), e.kind === "login" && (this.loginChanged = this.claim.holds, this.claim.holds || this.owner.identify()), e.player === `${this.player}` && (e.kind === "who" && this.claim.holds && this.report(), e.kind === "holds" && (this.sibling = e.holder, this.reports++), e.kind === "closed" && this.abandoned(), e.kind === "news" && this.standby && this.list());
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
		return this.announce("who"), await ((e) => new Promise((t) => setTimeout(t, e)))(y2), this.reports !== e;
	}
	async rollCall() {
		this.sibling && (await this.askTabs() ? await this.updateReason() : this.abandoned());
	}
	async updateReason() {
		let { timers: e } = this;
		if (!this.tab.visible() || U() < this.givesWayUntil) return;
		let t = this.sibling ?? await this.askCluster("unknown");
		this.standby && e === this.timers && this.standby.reason !== E2[t] && this.show(t);
	}
	askCluster(e = "nobody") {
		let t = b0(this.api, "player.profile", p2, { player: this.player }, m2).then(({ friend: t }) => t ? T2[t.presence] ?? "live" : e, (t) => {
			let n = R(t);
			return dg(n) && this.owner.identify(), n === z.NOT_FOUND || n === z.UNKNOWN_METHOD ? e : "unknown";
		});
		return new Promise((e) => {
			let n = setTimeout(() => e("unknown"), b2);
			t.then(e).finally(() => clearTimeout(n));
		});
	}
	show(e) {
		let t = !this.standby;
		this.standby = {
			turns: 0,
			...this.standby,
			reason: E2[e]
		}, this.owner.show(this.standby), t && (this.timers = [setInterval(() => void Promise.all([this.list(), this.updateReason()]), C2), setInterval(() => void this.rollCall(), x2)], this.list());
	}
	async list() {
		let { timers: e } = this, t;
		try {
			t = await b0(this.api, "match.list", w_, {}, T_);
		} catch (e) {
			dg(R(e)) && this.owner.identify();
			return;
		}
		if (!this.standby || e !== this.timers) return;
		let n = this.standby.list;
		this.standby = {
			...this.standby,
			list: t,
			turns: t.matches.filter(e4).length
		}, this.owner.show(this.standby);
		for (let e of n ? t4(n, t) : []) this.owner.tell(e);
	}
}, T2 = {
	[wc.AWAY]: "nobody",
	[wc.ONLINE]: "idle"
}, E2 = {
	nobody: "closed",
	idle: "elsewhere",
	hidden: "playing",
	live: "playing",
	unknown: "unknown"
}, e4 = (e) => e.state === x_.OPEN && e.yourTurn;
function t4(e, t) {
	return t.matches.flatMap((t) => {
		let n = e.matches.find(({ id: e }) => e === t.id), r = (e) => [{
			case: "matchChanged",
			value: b(pu, {
				kind: e,
				id: t.id,
				deadlineUnixMs: t.deadlineUnixMs
			})
		}];
		if (t.state === x_.FINISHED) return n && n.state !== x_.FINISHED ? r(N.FINISHED) : [];
		let i = e4(t) && !(n && e4(n));
		return [...n ? [] : r(N.STARTED), ...i ? r(N.YOUR_TURN) : []];
	});
}
var n4 = "teahouse.v1", r4 = 500, i4 = 43, a4 = 46, o4 = 16 << 20;
function s4(e, t = (e, t) => new WebSocket(e, t)) {
	return (n) => {
		let r = t(`${e}${e.includes("?") ? "&" : "?"}parts=1`, n4), i = function(e) {
			let t = [], n = 0;
			return (r) => {
				if (r[0] !== i4 && r[0] !== a4) return e.received(r), !0;
				if ((n += r.length - 1) > o4) return !1;
				if (t.push(r.subarray(1)), r[0] === i4) return e.progressed?.(), !0;
				let i = new Uint8Array(n), a = 0;
				for (let e of t) i.set(e, a), a += e.length;
				return [t, n] = [[], 0], e.received(i), !0;
			};
		}(n), a = () => {
			r.close(), r.terminate && setTimeout(() => r.terminate?.(), r4).unref?.();
		};
		r.binaryType = "arraybuffer", r.onopen = () => n.opened(), r.onmessage = (e) => {
			e.data instanceof ArrayBuffer && i(new Uint8Array(e.data)) || (o("the gateway sent a message that cannot be decoded"), a());
		};
		let o = (e) => {
			r.onclose && (r.onopen = r.onmessage = r.onclose = null, n.closed(Error(e || "the connection broke")));
		};
		return r.onclose = (e) => o(e.reason), r.onerror = (e) => o(e.message), {
			send: (e) => {
				r.readyState === 1 && r.send(e);
			},
			close: () => {
				r.onopen = r.onmessage = r.onclose = null, a();
			}
		};
	};
}
var c4, l4, u4, d4, f4 = e((() => {
	E(), c4 = /*@__PURE__*/ T("CiBwa2cvZ29tb2t1L2dvbW9rdXBiL2dvbW9rdS5wcm90bxISdGVhaG91c2UuZ29tb2t1LnYxImoKBE1vdmUSKgoFcGxhY2UYASABKAsyGS50ZWFob3VzZS5nb21va3UudjEuUG9pbnRIABIsCgZyZXNpZ24YAiABKAsyGi50ZWFob3VzZS5nb21va3UudjEuUmVzaWduSABCCAoGYW5zd2VyIh0KBVBvaW50EgkKAXgYASABKA0SCQoBeRgCIAEoDSIICgZSZXNpZ24ikwEKBUV2ZW50EioKBWJlZ3VuGAEgASgLMhkudGVhaG91c2UuZ29tb2t1LnYxLkJlZ3VuSAASLAoGcGxhY2VkGAIgASgLMhoudGVhaG91c2UuZ29tb2t1LnYxLlBsYWNlZEgAEigKBG92ZXIYAyABKAsyGC50ZWFob3VzZS5nb21va3UudjEuT3ZlckgAQgYKBGJvZHkiJAoFQmVndW4SDAoEc2l6ZRgBIAEoDRINCgVibGFjaxgCIAEoDSJACgZQbGFjZWQSDAoEc2VhdBgBIAEoDRIoCgVwb2ludBgCIAEoCzIZLnRlYWhvdXNlLmdvbW9rdS52MS5Qb2ludCLSAQoET3ZlchIvCgZyZWFzb24YASABKA4yHy50ZWFob3VzZS5nb21va3UudjEuT3Zlci5SZWFzb24SEwoGd2lubmVyGAIgASgNSACIAQESJwoEbGluZRgDIAMoCzIZLnRlYWhvdXNlLmdvbW9rdS52MS5Qb2ludCJQCgZSZWFzb24SFgoSUkVBU09OX1VOU1BFQ0lGSUVEEAASBwoDUk9XEAESCAoERlVMTBACEgwKCFJFU0lHTkVEEAMSDQoJVElNRURfT1VUEARCCQoHX3dpbm5lciIOCgZQcm9tcHRKBAgBEAIioQEKBFZpZXcSDAoEc2l6ZRgBIAEoDRINCgVibGFjaxgCIAEoDRIpCgZzdG9uZXMYAyADKAsyGS50ZWFob3VzZS5nb21va3UudjEuUG9pbnQSEQoEdHVybhgEIAEoDUgAiAEBEg0KBWV4YWN0GAUgASgIEiYKBG92ZXIYBiABKAsyGC50ZWFob3VzZS5nb21va3UudjEuT3ZlckIHCgVfdHVybiJpCgVTdGF0ZRINCgVydWxlcxgBIAEoCRIOCgZkZWFsZXIYAiABKA0SDgoGc3RvbmVzGAMgAygNEjEKCGdpdmVuX3VwGAQgASgOMh8udGVhaG91c2UuZ29tb2t1LnYxLk92ZXIuUmVhc29uQidaJXRlYWhvdXNlL3BrZy9nb21va3UvZ29tb2t1cGI7Z29tb2t1cGJiBnByb3RvMw"), l4 = /*@__PURE__*/ S(c4, 0), u4 = /*@__PURE__*/ S(c4, 3), d4 = /*@__PURE__*/ S(c4, 8);
})), p4 = e((() => {
	f4();
})), m4, h4, g4, G, _4, v4, y4, K, b4, x4, S4 = e((() => {
	E(), m4 = /*@__PURE__*/ T("Ci1wa2cvbWFoam9uZy90YWJsZWdhbWUvbWFoam9uZ3BiL21haGpvbmcucHJvdG8SE3RlYWhvdXNlLm1haGpvbmcudjEixQEKBE1vdmUSKQoEc3dhcBgBIAEoCzIZLnRlYWhvdXNlLm1haGpvbmcudjEuU3dhcEgAEg4KBHZvaWQYAiABKA1IABIUCgpkaXNjYXJkX2lkGAMgASgNSAASEQoHYW5fZ2FuZxgEIAEoDUgAEhEKB2J1X2dhbmcYBSABKA1IABIpCgRjYWxsGAYgASgOMhkudGVhaG91c2UubWFoam9uZy52MS5DYWxsSAASEQoHZGlzY2FyZBgHIAEoDUgAQggKBmFuc3dlciIiCgRTd2FwEgsKA2lkcxgBIAMoDRINCgV0aWxlcxgCIAMoDSLwBAoFRXZlbnQSKQoEZGVhbBgBIAEoCzIZLnRlYWhvdXNlLm1haGpvbmcudjEuRGVhbEgAEjEKCGFuc3dlcmVkGAIgASgLMh0udGVhaG91c2UubWFoam9uZy52MS5BbnN3ZXJlZEgAEi8KB3N3YXBwZWQYAyABKAsyHC50ZWFob3VzZS5tYWhqb25nLnYxLlN3YXBwZWRIABIrCgV2b2lkcxgEIAEoCzIaLnRlYWhvdXNlLm1haGpvbmcudjEuVm9pZHNIABIpCgRkcmF3GAUgASgLMhkudGVhaG91c2UubWFoam9uZy52MS5EcmF3SAASLwoHZGlzY2FyZBgGIAEoCzIcLnRlYWhvdXNlLm1haGpvbmcudjEuRGlzY2FyZEgAEikKBHBlbmcYByABKAsyGS50ZWFob3VzZS5tYWhqb25nLnYxLlBlbmdIABI/ChBidV9nYW5nX2RlY2xhcmVkGAggASgLMiMudGVhaG91c2UubWFoam9uZy52MS5CdUdhbmdEZWNsYXJlZEgAEikKBGdhbmcYCSABKAsyGS50ZWFob3VzZS5tYWhqb25nLnYxLkdhbmdIABInCgN3aW4YCiABKAsyGC50ZWFob3VzZS5tYWhqb25nLnYxLldpbkgAEjIKCWhhbmRfb3ZlchgLIAEoCzIdLnRlYWhvdXNlLm1haGpvbmcudjEuSGFuZE92ZXJIABIpCgRsZWZ0GAwgASgLMhkudGVhaG91c2UubWFoam9uZy52MS5MZWZ0SAASKAoFaXRlbXMYDyADKAsyGS50ZWFob3VzZS5tYWhqb25nLnYxLkl0ZW1CBgoEYm9keSIkCgREZWFsEg4KBmRlYWxlchgBIAEoDRIMCgRoYW5kGAIgAygNIjMKCEFuc3dlcmVkEicKBG1vdmUYASABKAsyGS50ZWFob3VzZS5tYWhqb25nLnYxLk1vdmUiSwoHU3dhcHBlZBIRCglkaXJlY3Rpb24YASABKA0SDQoFZ2l2ZW4YAiADKA0SEAoIcmVjZWl2ZWQYAyADKA0SDAoEaGFuZBgEIAMoDSIWCgVWb2lkcxINCgVzdWl0cxgBIAMoDSJTCgREcmF3EgwKBHNlYXQYASABKA0SEQoEdGlsZRgCIAEoDUgAiAEBEhMKC3JlcGxhY2VtZW50GAMgASgIEgwKBHdhbGwYBCABKA1CBwoFX3RpbGUiMwoHRGlzY2FyZBIMCgRzZWF0GAEgASgNEhEKBHRpbGUYAiABKA1IAIgBAUIHCgVfdGlsZSJZCgRQZW5nEgwKBHNlYXQYASABKA0SJwoEbWVsZBgCIAEoCzIZLnRlYWhvdXNlLm1haGpvbmcudjEuTWVsZBIRCgR0aWxlGAMgASgNSACIAQFCBwoFX3RpbGUiOgoOQnVHYW5nRGVjbGFyZWQSDAoEc2VhdBgBIAEoDRIRCgR0aWxlGAIgASgNSACIAQFCBwoFX3RpbGUiPQoER2FuZxIMCgRzZWF0GAEgASgNEicKBG1lbGQYAiABKAsyGS50ZWFob3VzZS5tYWhqb25nLnYxLk1lbGQijwEKCEhhbmRPdmVyEiUKA2VuZBgBIAEoCzIYLnRlYWhvdXNlLm1haGpvbmcudjEuRW5kEi0KBWhhbmRzGAIgAygLMh4udGVhaG91c2UubWFoam9uZy52MS5TaG93bkhhbmQSLQoFbWVsZHMYAyADKAsyHi50ZWFob3VzZS5tYWhqb25nLnYxLlNlYXRNZWxkcyIUCgRMZWZ0EgwKBHNlYXQYASABKA0iGgoJU2hvd25IYW5kEg0KBXRpbGVzGAEgAygNIsIBCgRNZWxkEiwKBHR5cGUYASABKA4yHi50ZWFob3VzZS5tYWhqb25nLnYxLk1lbGQuVHlwZRIRCgRraW5kGAIgASgNSACIAQESEQoEZnJvbRgDIAEoDUgBiAEBIk4KBFR5cGUSFAoQVFlQRV9VTlNQRUNJRklFRBAAEggKBFBFTkcQARIMCghaSElfR0FORxACEgsKB0JVX0dBTkcQAxILCgdBTl9HQU5HEARCBwoFX2tpbmRCBwoFX2Zyb21KBAgEEAUinQIKA1dpbhIMCgRzZWF0GAEgASgNEgwKBGZyb20YAiABKA0SEQoEdGlsZRgDIAEoDUgAiAEBEikKA2hvdxgEIAEoDjIcLnRlYWhvdXNlLm1haGpvbmcudjEuV2luLkhvdxIqCgRmYW5zGAUgAygLMhwudGVhaG91c2UubWFoam9uZy52MS5GYW5JdGVtEgsKA3JhdxgGIAEoBRILCgNmYW4YByABKAUSDgoGcG9pbnRzGAggASgDEgwKBGhhbmQYCSADKA0SDQoFdGl0bGUYCiABKAkiQAoDSG93EhMKD0hPV19VTlNQRUNJRklFRBAAEggKBFpJTU8QARILCgdESUFOUEFPEAISDQoJUUlBTkdHQU5HEANCBwoFX3RpbGUiPAoHRmFuSXRlbRIkCgJpZBgBIAEoDjIYLnRlYWhvdXNlLm1haGpvbmcudjEuRmFuEgsKA2ZhbhgCIAEoBSLvAQoESXRlbRIqCgN3aHkYASABKA4yHS50ZWFob3VzZS5tYWhqb25nLnYxLkl0ZW0uV2h5EgwKBGZyb20YAiABKA0SCgoCdG8YAyABKA0SDgoGcG9pbnRzGAQgASgDEg0KBWV2ZW50GAUgASgNIoEBCgNXaHkSEwoPV0hZX1VOU1BFQ0lGSUVEEAASBwoDV0lOEAESDAoIWkhJX0dBTkcQAhILCgdCVV9HQU5HEAMSCwoHQU5fR0FORxAEEgwKCFRSQU5TRkVSEAUSCwoHSFVBX1pIVRAGEgwKCFRVSV9TSFVJEAcSCwoHREFfSklBTxAIIqsCCgNFbmQSLwoGcmVhc29uGAEgASgOMh8udGVhaG91c2UubWFoam9uZy52MS5FbmQuUmVhc29uEi8KBnN0YXR1cxgCIAMoDjIfLnRlYWhvdXNlLm1haGpvbmcudjEuRW5kLlN0YXR1cxIOCgZzY29yZXMYAyADKAMSEwoLbmV4dF9kZWFsZXIYBCABKA0iTQoGUmVhc29uEhYKElJFQVNPTl9VTlNQRUNJRklFRBAAEg0KCVRIUkVFX1dPThABEg4KCldBTExfRU1QVFkQAhIMCghPTkVfTEVGVBADIk4KBlN0YXR1cxIPCgtOT1RfQ0hFQ0tFRBAAEgcKA1dPThABEgcKA1BJRxACEgkKBVJFQURZEAMSDQoJTk9UX1JFQURZEAQSBwoDT1VUEAUi1wIKBlByb21wdBIuCgRraW5kGAEgASgOMiAudGVhaG91c2UubWFoam9uZy52MS5Qcm9tcHQuS2luZBIKCgJodRgCIAEoCBIPCgdhbl9nYW5nGAMgAygNEg8KB2J1X2dhbmcYBCADKA0SDwoHZGlzY2FyZBgFIAMoDRIMCgRnYW5nGAYgASgIEgwKBHBlbmcYByABKAgSEQoEdGlsZRgIIAEoDUgAiAEBEhEKBGZyb20YCSABKA1IAYgBARIuCghwcmV2aWV3cxgMIAMoCzIcLnRlYWhvdXNlLm1haGpvbmcudjEuUHJldmlldyJOCgRLaW5kEhQKEEtJTkRfVU5TUEVDSUZJRUQQABIICgRTV0FQEAESCAoEVk9JRBACEggKBFRVUk4QAxIJCgVDTEFJTRAEEgcKA1JPQhAFQgcKBV90aWxlQgcKBV9mcm9tSgQIChALSgQICxAMIqsCCgdQcmV2aWV3EjMKBmFuc3dlchgBIAEoDjIjLnRlYWhvdXNlLm1haGpvbmcudjEuUHJldmlldy5BbnN3ZXISEQoEa2luZBgCIAEoDUgAiAEBEioKBGZhbnMYAyADKAsyHC50ZWFob3VzZS5tYWhqb25nLnYxLkZhbkl0ZW0SCwoDZmFuGAQgASgFEg0KBXRpdGxlGAUgASgJEioKBnBheWVycxgGIAMoCzIaLnRlYWhvdXNlLm1haGpvbmcudjEuUGF5ZXISDQoFbGF0ZXIYByABKAgiTAoGQW5zd2VyEhYKEkFOU1dFUl9VTlNQRUNJRklFRBAAEgYKAkhVEAESCAoER0FORxACEgsKB0FOX0dBTkcQAxILCgdCVV9HQU5HEARCBwoFX2tpbmQiJQoFUGF5ZXISDAoEc2VhdBgBIAEoDRIOCgZwb2ludHMYAiABKAMi2QMKBFZpZXcSEQoEc2VhdBgBIAEoDUgAiAEBEg4KBmRlYWxlchgCIAEoDRIuCgVwaGFzZRgDIAEoDjIfLnRlYWhvdXNlLm1haGpvbmcudjEuVmlldy5QaGFzZRIRCgR0dXJuGAQgASgNSAGIAQESEQoEb3BlbhgFIAEoDUgCiAEBEgwKBHdhbGwYBiABKA0SFgoOc3dhcF9kaXJlY3Rpb24YByABKA0SDAoEaGFuZBgIIAMoDRISCgVkcmF3bhgJIAEoDUgDiAEBEg0KBWdpdmVuGAogAygNEhAKCHJlY2VpdmVkGAsgAygNEhEKBHZvaWQYDCABKA1IBIgBARIsCgVzZWF0cxgNIAMoCzIdLnRlYWhvdXNlLm1haGpvbmcudjEuU2VhdFZpZXcSJQoDZW5kGA4gASgLMhgudGVhaG91c2UubWFoam9uZy52MS5FbmQiWQoFUGhhc2USFQoRUEhBU0VfVU5TUEVDSUZJRUQQABIICgRTV0FQEAESCAoEVk9JRBACEggKBFRVUk4QAxIJCgVDTEFJTRAEEgcKA1JPQhAFEgcKA0VORBAGQgcKBV9zZWF0QgcKBV90dXJuQgcKBV9vcGVuQggKBl9kcmF3bkIHCgVfdm9pZCLoAQoIU2VhdFZpZXcSEQoJY29uY2VhbGVkGAEgASgNEigKBW1lbGRzGAIgAygLMhkudGVhaG91c2UubWFoam9uZy52MS5NZWxkEg0KBXJpdmVyGAMgAygNEhIKCmNsYWltZWRfYnkYBCADKA0SEQoEdm9pZBgFIAEoDUgAiAEBEgsKA291dBgGIAEoCBIOCgZsb2NrZWQYByABKAgSJgoEd2lucxgIIAMoCzIYLnRlYWhvdXNlLm1haGpvbmcudjEuV2luEg0KBXNjb3JlGAkgASgDEgwKBGhhbmQYCiADKA1CBwoFX3ZvaWQi4AEKB1N1bW1hcnkSJQoDZW5kGAEgASgLMhgudGVhaG91c2UubWFoam9uZy52MS5FbmQSKAoFaXRlbXMYAiADKAsyGS50ZWFob3VzZS5tYWhqb25nLnYxLkl0ZW0SJgoEd2lucxgDIAMoCzIYLnRlYWhvdXNlLm1haGpvbmcudjEuV2luEi0KBWhhbmRzGAQgAygLMh4udGVhaG91c2UubWFoam9uZy52MS5TaG93bkhhbmQSLQoFbWVsZHMYBSADKAsyHi50ZWFob3VzZS5tYWhqb25nLnYxLlNlYXRNZWxkcyI1CglTZWF0TWVsZHMSKAoFbWVsZHMYASADKAsyGS50ZWFob3VzZS5tYWhqb25nLnYxLk1lbGQqQgoEQ2FsbBIUChBDQUxMX1VOU1BFQ0lGSUVEEAASBgoCSFUQARIICgRHQU5HEAISCAoEUEVORxADEggKBFBBU1MQBCqyAgoDRmFuEhMKD0ZBTl9VTlNQRUNJRklFRBAAEgsKB1BJTkdfSFUQARIOCgpEVUlfRFVJX0hVEAISCgoGUUlfRFVJEAMSDwoLREFJX1lBT19KSVUQBBINCglKSUFOR19EVUkQBRIQCgxKSU5fR09VX0RJQU8QBhIOCgpRSU5HX1lJX1NFEAcSBwoDR0VOEAgSDAoITUVOX1FJTkcQCRIPCgtaSE9OR19aSEFORxAKEgwKCFpJTU9fRkFOEAsSEgoOR0FOR19TSEFOR19IVUEQDBISCg5HQU5HX1NIQU5HX1BBTxANEhEKDVFJQU5HX0dBTkdfSFUQDhISCg5IQUlfRElfTEFPX1lVRRAPEg4KCkhBSV9ESV9QQU8QEBILCgdUSUFOX0hVEBESCQoFRElfSFUQEkI0WjJ0ZWFob3VzZS9wa2cvbWFoam9uZy90YWJsZWdhbWUvbWFoam9uZ3BiO21haGpvbmdwYmIGcHJvdG8z"), h4 = /*@__PURE__*/ S(m4, 0), g4 = /*@__PURE__*/ S(m4, 2), G = /* @__PURE__ */ function(e) {
		return e[e.TYPE_UNSPECIFIED = 0] = "TYPE_UNSPECIFIED", e[e.PENG = 1] = "PENG", e[e.ZHI_GANG = 2] = "ZHI_GANG", e[e.BU_GANG = 3] = "BU_GANG", e[e.AN_GANG = 4] = "AN_GANG", e;
	}({}), _4 = /* @__PURE__ */ function(e) {
		return e[e.HOW_UNSPECIFIED = 0] = "HOW_UNSPECIFIED", e[e.ZIMO = 1] = "ZIMO", e[e.DIANPAO = 2] = "DIANPAO", e[e.QIANGGANG = 3] = "QIANGGANG", e;
	}({}), v4 = /*@__PURE__*/ S(m4, 20), y4 = /*@__PURE__*/ S(m4, 23), K = /* @__PURE__ */ function(e) {
		return e[e.PHASE_UNSPECIFIED = 0] = "PHASE_UNSPECIFIED", e[e.SWAP = 1] = "SWAP", e[e.VOID = 2] = "VOID", e[e.TURN = 3] = "TURN", e[e.CLAIM = 4] = "CLAIM", e[e.ROB = 5] = "ROB", e[e.END = 6] = "END", e;
	}({}), b4 = /*@__PURE__*/ S(m4, 24), x4 = /*@__PURE__*/ S(m4, 25);
})), C4 = e((() => {
	S4();
}));
function w4(e) {
	if (e >= 4) throw new q(`no seat ${e}`);
	return e;
}
function T4(e, t, n) {
	return w4(t), {
		...e,
		seats: e.seats.map((e, r) => r === t ? {
			...e,
			...n(e)
		} : e)
	};
}
function E4(e, t) {
	return {
		...e,
		phase: K.TURN,
		turn: t,
		open: void 0,
		drawn: void 0
	};
}
function e3(e, t, n, r) {
	return {
		...e,
		phase: t,
		turn: n,
		open: r,
		drawn: void 0
	};
}
function t3(e, t, n) {
	if (e = E4(T4(e, t.seat, (e) => ({ concealed: e.concealed + 1 })), t.seat), e.wall = t.wall, t.seat !== n) return e;
	if (t.tile === void 0) throw new q("an own draw without a tile");
	return {
		...e,
		drawn: t.tile,
		hand: l3([...e.hand, t.tile])
	};
}
function n3(e, t, n) {
	let r = t.tile;
	if (r === void 0) throw new q("a discard without a tile");
	return e = T4(r3(e, t.seat, r, 1, n), t.seat, (e) => ({
		river: [...e.river, r],
		claimedBy: [...e.claimedBy, 0]
	})), e3(e, K.CLAIM, t.seat, r);
}
function r3(e, t, n, r, i) {
	if (e = T4(e, t, (e) => {
		if (e.concealed < r) throw new q(`seat ${t} has no ${r} tiles`);
		return { concealed: e.concealed - r };
	}), t !== i) return e;
	let a = i3(e.hand, n, r);
	if (a.length !== e.hand.length - r) throw new q(`the hand has no ${r} of kind ${n}`);
	return {
		...e,
		hand: a
	};
}
function i3(e, t, n) {
	return e.filter((e) => e !== t || n-- <= 0);
}
function a3(e, t, n, r) {
	let i = {
		[G.TYPE_UNSPECIFIED]: 0,
		[G.PENG]: 2,
		[G.ZHI_GANG]: 3,
		[G.BU_GANG]: 1,
		[G.AN_GANG]: 4
	}, a = n && i[n.type];
	if (!n || !a || n.kind === void 0 && n.type !== G.AN_GANG) throw new q("a meld of nothing");
	let o = n.kind ?? 0;
	return e = r3(e, t, o, a, r), (n.type === G.ZHI_GANG || n.type === G.AN_GANG) && (e = T4(e, t, (e) => ({ hand: i3(e.hand, o, 3) }))), (n.type === G.PENG || n.type === G.ZHI_GANG) && (e = o3(e, n.from ?? 0, t)), T4(e, t, (e) => {
		if (n.type !== G.BU_GANG) return { melds: [...e.melds, n] };
		let t = e.melds.findIndex((e) => e.type === G.PENG && e.kind === o);
		if (t < 0) throw new q("a bu-gang without its peng");
		return { melds: e.melds.with(t, n) };
	});
}
function o3(e, t, n) {
	return T4(e, t, (e) => {
		let r = e.claimedBy.length - 1;
		if (r < 0) throw new q(`seat ${t} has discarded nothing`);
		return e.claimedBy[r] === 0 ? { claimedBy: e.claimedBy.with(r, n + 1) } : {};
	});
}
function s3(e, t, n, r) {
	if (t.tile === void 0) throw new q("a win without a tile");
	if (e.turn === void 0) throw new q("a win before the first turn");
	return t.how === _4.DIANPAO && (e = o3(e, t.from, t.seat)), t.how === _4.QIANGGANG && e.phase === K.ROB && (e = r3(e, t.from, t.tile, 1, n)), t.how === _4.ZIMO && r && (e = r3(e, t.seat, t.tile, 1, n)), T4(E4(e, e.turn), t.seat, (e) => ({
		out: !r || e.out,
		locked: r,
		hand: t.hand,
		wins: [...e.wins, {
			...t,
			hand: []
		}]
	}));
}
function c3(e, t) {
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
function l3(e) {
	return e.toSorted((e, t) => e - t);
}
var q, u3 = e((() => {
	B(), C4(), q = class extends Error {};
}));
function d3(e) {
	return Promise.all(e.revealed.map((t) => f3(e, t, e.deals.find((e) => e.hand === t.hand))));
}
async function f3(e, t, n) {
	let r = {
		hand: t.hand,
		committed: !1,
		mixed: !1,
		tiles: !1,
		whole: !1
	};
	if (n?.commitment) {
		if (!_3(await m3(t.seed, e.match ?? e.id, t.hand), n.commitment)) return {
			...r,
			wrong: "commitment"
		};
		r.committed = !0;
	}
	let i = e.chairs ? n?.seat ?? -1 : e.seat;
	if (i < 0) return {
		...r,
		mixed: t.nonces.some((e) => !!n?.nonce && _3(e, n.nonce))
	};
	if (n?.nonce) {
		if (!_3(t.nonces[i] ?? /* @__PURE__ */ new Uint8Array(), n.nonce)) return {
			...r,
			wrong: "nonce"
		};
		r.mixed = !0;
	}
	if (n?.tiles && e.game === "mahjong") {
		let { wall: a, direction: o } = function(e) {
			let t = v3(e), n = (e) => {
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
		}(await h3(t.seed, t.nonces));
		return g3(a, t.dealer, i).join() === n.tiles.join() ? !e.rules.swap_dir && n.direction !== 0 && n.direction !== o ? {
			...r,
			wrong: "direction"
		} : {
			...r,
			tiles: !0,
			...function(e, t, n, r, i) {
				let a = Array.from({ length: 4 }, (n, r) => g3(e, t, r)), o = a.map((e) => [...e]), s = a.map(() => []), c = o.flat().length, l, u;
				for (let { body: t } of i) if (t.case === "draw") {
					let n = Math.floor(e[c++] / 4);
					if ((t.value.tile ?? n) !== n) return {
						whole: !1,
						wrong: "draws"
					};
					o[t.value.seat].push(n);
				} else t.case === "discard" || t.case === "buGangDeclared" || t.case === "win" && r && t.value.how === _4.ZIMO ? s[t.value.seat].push(t.value.tile) : t.case === "swapped" ? l = t.value : t.case === "handOver" && (u = t.value);
				if (!u) return { whole: !1 };
				for (let [e, t] of s.entries()) {
					t.push(...u.hands[e].tiles);
					for (let { type: n, kind: r } of u.melds[e].melds) t.push(...Array(n === G.AN_GANG ? 4 : n === G.ZHI_GANG ? 3 : 2).fill(r));
				}
				let d = (e, t) => {
					let n = t && p3([...o[e], ...t], s[e]);
					return n && n.length === t.length && p3(a[e], n) ? n : void 0;
				}, f = (e, t) => {
					let [n, r] = [e, t];
					do
						r = d(n, r), n = (n + (l?.direction ?? 1)) % 4;
					while (n !== e);
					return r?.join() === l3(t).join();
				};
				return (l?.direction !== 2 || b3(a[(n + 3) % 4]).some((e) => f((n + 1) % 4, e))) && f(n, l?.received ?? []) ? { whole: !0 } : {
					whole: !1,
					wrong: "hands"
				};
			}(a, t.dealer, i, e.rules.mode === "xueliu", n.events ?? [])
		} : {
			...r,
			wrong: "tiles"
		};
	}
	return r;
}
function p3(e, t) {
	let n = t.reduce((e, t) => i3(e, t, 1), l3(e));
	return n.length === e.length - t.length ? n : void 0;
}
async function m3(e, t, n) {
	let r = new Uint8Array(e.length + 12);
	r.set(e);
	let i = new DataView(r.buffer, e.length);
	return i.setBigUint64(0, t), i.setUint32(8, n), new Uint8Array(await crypto.subtle.digest("SHA-256", r));
}
async function h3(e, t) {
	let n = await crypto.subtle.importKey("raw", new Uint8Array(e), {
		name: "HMAC",
		hash: "SHA-256"
	}, !1, ["sign"]), r = Uint8Array.from(t.flatMap((e) => [e.length, ...e]));
	return new Uint8Array(await crypto.subtle.sign("HMAC", n, r));
}
function g3(e, t, n) {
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
	return i.push(48 + r), r === 0 && i.push(52), l3(i.map((t) => Math.floor(e[t] / 4)));
}
function _3(e, t) {
	return e.length === t.length && e.every((e, n) => e === t[n]);
}
function* v3(e) {
	let t = new DataView(e.buffer, e.byteOffset), n = Uint32Array.from({ length: 8 }, (e, n) => t.getUint32(4 * n, !0));
	for (;;) {
		let e = /* @__PURE__ */ new Uint32Array(256);
		for (let t = 0; t < 16; t++) {
			let r = y3(n, t), i = Math.floor(t / x3) * S3;
			for (let n = 0; n < 16; n++) e[i + n * x3 + t % x3] = r[n];
		}
		for (let t = 0; t < e.length - C3; t += 2) yield BigInt(e[t]) | BigInt(e[t + 1]) << 32n;
		n = e.slice(-8);
	}
}
function y3(e, t) {
	let n = /* @__PURE__ */ new Uint32Array(16);
	n.set([
		0x61707865,
		857760878,
		0x79622d32,
		0x6b206574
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
var b3, x3, S3, C3, w3 = e((() => {
	C4(), u3(), b3 = (e) => e.flatMap((t, n) => e.slice(0, n).flatMap((n, r) => e.slice(0, r).map((e) => [
		t,
		n,
		e
	]))), x3 = 4, S3 = 64, C3 = 8;
})), T3 = e((() => {
	B(), p4(), u3();
}));
function E3({ resigned: e, forfeited: t, moves: n, autoMoves: r, rating: i }) {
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
var e6, t6 = e((() => {
	I(), e6 = {
		[yf.PLAYED]: "played",
		[yf.TIMEOUT]: "timeout",
		[yf.RESIGNATION]: "resignation",
		[yf.VOIDED]: "voided"
	};
}));
function n6(e, t) {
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
function r6(e, t, n) {
	return t.kind === ys.SNAPSHOT ? tb(e, w(pf, t.payload), n) : t.kind === ys.EVENT ? i6(e, w(sd, t.payload), t.number, n) : e;
}
function i6(e, t, n, r) {
	return e = function(e, t, n, r) {
		let i = t.body;
		switch (i.case) {
			case "opened": return a6(e, i.value);
			case "handStarted": return h6(e, i.value.hand, i.value.dealer);
			case "seating": return c6(e, i.value, r);
			case "seatStatus": return d6(e, i.value, r);
			case "drawOffer": return f6(e, i.value, r);
			case "game": return w6(e, i.value, r);
			case "prompt": return {
				...e,
				question: x6(e, n, i.value, r.at)
			};
			case "closed": return e.question?.number === i.value.prompt ? cb(e) : e;
			case "resigned": {
				let { seat: t } = i.value;
				return e = _6(t === e.seat ? {
					...e,
					question: void 0
				} : e, t, { resigned: !0 }), J(e, r, {
					kind: "resigned",
					seat: t
				});
			}
			case "autoPlay": {
				let { seat: t, on: n, reason: a } = i.value;
				return e = _6(e, t, {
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
				let t = p6(e, i.value);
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
			case "roundEnded": return C6(e, i.value, r);
			case "paused": return {
				...e,
				paused: !i.value.over || void 0
			};
			case "released": return {
				...e,
				released: !0,
				...ob(i.value)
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
				}, e = v6(e, t, (e) => e.commitment ? {} : { commitment: n }), J(e, r, { kind: "committed" });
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
				...ib
			};
			case "seatChanged": {
				let { seat: t, here: n } = i.value;
				return e = _6(n ? e : g6(e, t), t, { here: n }), J(e, r, {
					kind: "here",
					seat: t,
					here: n
				});
			}
			case "ready": return J(_6(e, i.value.seat, { ready: !0 }), r, {
				kind: "ready",
				seat: i.value.seat,
				hand: i.value.hand
			});
			case "prolonged": {
				let { prompt: t, limitMs: n, reserveMs: a } = i.value, o = y6(r.at, n, a);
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
	}(e, t, n, r), t.turn ? {
		...e,
		turn: b6(t.turn, r.at)
	} : e;
}
function a6(e, t) {
	let n = t.rules.length > 0 ? ab(t.rules) : {};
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
		seats: t.seats.map(o6)
	};
}
function o6(e, t) {
	return {
		seat: t,
		player: e.player,
		name: e.name,
		strength: e.strength,
		rating: Number(e.rating),
		here: e.player === 0n,
		ready: !1,
		autoPlay: !1,
		autoPlayWhy: nf.REASON_UNSPECIFIED,
		total: 0,
		score: 0,
		...e.team > 0 && { team: e.team },
		...e.chair > 0 && { chair: e.chair }
	};
}
function s6(e, t) {
	let n = (n, r) => {
		let i = e.seats[r];
		return {
			...!t.reseated && i?.player === n.player ? i : o6(n, r),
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
function c6(e, t, n) {
	let r = e;
	return e = s6(e, t), t.reseated && (e = J(e, n, { kind: "reseated" }), e = {
		...e,
		log: e.log.slice(-1),
		view: void 0,
		mahjong: void 0,
		gomoku: void 0,
		lastDiscard: void 0,
		question: void 0,
		turn: void 0,
		drawOffer: void 0
	}), r.bystanders ? l6(r, e, n) : e;
}
function l6(e, t, n) {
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
function u6(e, { seat: t, finished: n, left: r, sitsOut: i, moved: a }) {
	return _6(e, t, {
		finished: n || void 0,
		left: r || void 0,
		sitsOut: i || void 0,
		moved: a || void 0
	});
}
function d6(e, t, n) {
	let r = e;
	return e = u6(e, t), t.left && t.seat === e.seat && (e = {
		...e,
		question: void 0
	}), t.finished && !r.seats[t.seat].finished && (e = J(e, n, {
		kind: "finished",
		seat: t.seat
	})), e.chairs ? l6(r, e, n) : e;
}
function f6(e, t, n) {
	let r = e.drawOffer ? void 0 : t.seats[0];
	return e = {
		...e,
		drawOffer: sb(t)
	}, t.declinedBy === void 0 ? r === void 0 ? e : J(e, n, {
		kind: "draw-offered",
		seat: r
	}) : J(e, n, {
		kind: "draw-declined",
		seat: t.declinedBy
	});
}
function p6(e, { hand: t, scores: n, totals: r, game: i, drawn: a }) {
	return {
		hand: t,
		scores: n.map(Number),
		totals: r.map(Number),
		settled: !1,
		mahjong: e.game === "mahjong" ? w(x4, i) : void 0,
		...a && { drawn: a },
		...e.chairs && { seats: e.seats }
	};
}
function m6(e, { ended: t, view: n }) {
	if (!t) return;
	let r = p6(e, t);
	return n.length > 0 && e.json && (r.view = ab(n)), n.length > 0 && e.game === "gomoku" && (r.gomoku = w(d4, n)), r;
}
function h6(e, t, n) {
	let r = e.results.at(-1), i = e.match && r?.hand === t - 1 ? {
		...r,
		view: e.view,
		gomoku: e.gomoku
	} : void 0;
	return e.chairs && (e = v6(e, t, () => ({ seat: e.seat }))), {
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
function g6(e, t) {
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
function _6(e, t, n) {
	if (t >= e.seats.length) throw new q(`no seat ${t}`);
	return {
		...e,
		seats: e.seats.map((e, r) => r === t ? {
			...e,
			...n
		} : e)
	};
}
function v6(e, t, n) {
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
		log: [...e.log.length < rb ? e.log : e.log.slice(-399), i]
	};
}
function y6(e, t, n) {
	return t === 0 && n === 0 ? {
		deadline: 0,
		reserveUntil: 0
	} : {
		deadline: e + t,
		reserveUntil: e + t + n
	};
}
function b6(e, t) {
	let n = {
		seats: e.seats,
		since: t,
		...y6(t, e.limitMs, e.reserveMs)
	};
	return e.clocks.length > 0 && (n.clocks = e.clocks.map(({ limitMs: e, reserveMs: n, running: r }) => ({
		at: t,
		limitMs: e,
		reserveMs: n,
		running: r
	}))), e.phaseMs > 0 && (n.phaseEnds = t + e.phaseMs), e.reconnecting.length > 0 && (n.reconnecting = e.reconnecting), n;
}
function x6({ game: e, json: t }, n, r, i) {
	let a = {
		number: n,
		askedAt: i,
		...y6(i, r.limitMs, r.reserveMs)
	};
	return r.optional && (a.optional = !0), e === "mahjong" && (a.mahjong = w(v4, r.game)), e === "gomoku" && (a.gomoku = !0), t && (a.moves = ab(r.game).moves), a;
}
function S6(e, { ending: t, places: n, unrated: r, unratedReason: i, lostOnTime: a, seatResults: o, drawn: s, aborted: c }, l) {
	return {
		...e6[t] && { ending: e6[t] },
		...n.length > 0 && { places: n },
		...r && { unrated: r },
		...i && { unratedReason: i },
		...a.length > 0 && { lostOnTime: a },
		...o.length > 0 && { seatResults: o.map(E3) },
		...s && { drawn: s },
		...c && { aborted: c },
		...e.json && l.length > 0 && { finalView: ab(l) }
	};
}
function C6(e, t, n) {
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
		...S6(e, t, t.view),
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
function w6(e, t, n) {
	if (e.json) return J({
		...e,
		view: ab(t)
	}, n, { kind: "view" });
	if (e.game === "gomoku") {
		let r = w(u4, t), i = function(e, t, n) {
			let r = t.body;
			if (r.case === "begun") return b(d4, {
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
		}(e.gomoku, r, e.rules.exact === !0);
		return J({
			...cb(e),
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
	let r = w(g4, t), i = function(e, t, n, r) {
		if (t.body.case === "deal") return function(e, t, n) {
			return b(y4, {
				seat: t < 0 ? void 0 : t,
				dealer: w4(e.dealer),
				phase: n.swap === !1 ? K.VOID : K.SWAP,
				wall: 55,
				hand: e.hand,
				seats: Array.from({ length: 4 }, (t, n) => b(b4, { concealed: n === e.dealer ? 14 : 13 }))
			});
		}(t.body.value, n, r);
		if (e?.seats.length !== 4) throw new q("an event before the deal");
		let i = function(e, t, n, r) {
			let i = t.body;
			switch (i.case) {
				case "answered": {
					let t = i.value.move?.answer;
					return t?.case === "swap" ? {
						...e,
						given: l3(t.value.tiles)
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
					return E4({
						...e,
						seats: e.seats.map((e, n) => ({
							...e,
							void: t[n]
						}))
					}, e.dealer);
				}
				case "draw": return t3(e, i.value, n);
				case "discard": return n3(e, i.value, n);
				case "buGangDeclared": return e3(e, K.ROB, w4(i.value.seat), i.value.tile);
				case "peng":
				case "gang": return E4(a3(e, i.value.seat, i.value.meld, n), i.value.seat);
				case "win": return s3(e, i.value, n, r.mode === "xueliu");
				case "left": return T4(e, i.value.seat, () => ({ out: !0 }));
				case "handOver": return c3(e, i.value);
			}
			throw new q("an event of no kind");
		}(e, t, n, r);
		if (t.items.length === 0) return i;
		let a = i.seats.map((e) => e.score);
		for (let e of t.items) a[w4(e.from)] -= e.points, a[w4(e.to)] += e.points;
		return {
			...i,
			seats: i.seats.map((e, t) => e.score === a[t] ? e : {
				...e,
				score: a[t]
			})
		};
	}(e.mahjong, r, e.seat, e.rules);
	if (e = T6({
		...cb(e),
		mahjong: i
	}), r.body.case !== "answered" && (e.turn = void 0), e.lastDiscard = function(e, t, n) {
		if (n.body.case === "discard") return E6(t);
		if (e && t.seats[e.seat]?.claimedBy[e.index] === 0) return e.open && n.body.case !== "answered" ? {
			...e,
			open: !1
		} : e;
	}(e.lastDiscard, i, r), r.body.case === "deal") {
		let { dealer: t, hand: n } = r.body.value;
		e = v6(e, e.hand, () => ({
			dealer: t,
			tiles: n,
			events: [],
			gap: !1
		}));
	} else e.deals.some((t) => t.hand === e.hand && t.events && !t.gap) && (e = v6(e, e.hand, (e) => ({ events: [...e.events, r] })));
	if (r.body.case === "swapped") {
		let { direction: t } = r.body.value;
		e = v6(e, e.hand, () => ({ direction: t }));
	}
	return J(e, n, function(e) {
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
	}(r), r.items);
}
function T6(e) {
	let t = (t) => e.between ? 0 : Number(e.mahjong?.seats[t]?.score ?? 0n) * e.stake;
	return e.seats.every((e, n) => e.score === t(n)) ? e : {
		...e,
		seats: e.seats.map((e, n) => e.score === t(n) ? e : {
			...e,
			score: t(n)
		})
	};
}
function E6(e) {
	let t = e.turn === void 0 ? void 0 : e.seats[e.turn]?.river;
	if (e.phase === K.CLAIM && t?.length) return {
		seat: e.turn,
		tile: t.at(-1),
		index: t.length - 1,
		open: !0
	};
}
function eb(e, t, { finished: n, roundEnded: r }) {
	let i = t.filter((t) => t.hand < e.hand || t.hand === e.hand && e.between).map((e) => e.settled ? e : {
		...e,
		settled: r,
		stale: !r
	});
	if (!n?.ended) return i;
	let a = {
		...p6(e, n.ended),
		settled: n.settled
	};
	return [...i.filter((e) => e.hand !== a.hand), a].slice(-16);
}
function tb(e, t, n) {
	if (!t.opened) throw new q("a view of no table");
	let r = e;
	if (e = a6(n6(e.id, e.seat === -1 ? -1 : t.seat), t.opened), t.seating && (e = s6(e, t.seating)), e = t.statuses.reduce(u6, e), e = {
		...e,
		hand: t.hand,
		dealer: t.dealer,
		waiting: r.waiting,
		moving: r.moving,
		...t.paused && { paused: !0 },
		...t.restoredUnixMs > 0n && { restoredAt: Number(t.restoredUnixMs) },
		drawOffer: sb(t.drawOffer),
		previous: t.previous && m6(e, t.previous),
		...r.places && { places: r.places },
		...S6(e, t, t.finalView),
		deals: r.deals.map((e) => e.events ? {
			...e,
			gap: !0
		} : e),
		ended: t.roundEnded,
		voided: t.voided,
		...t.reason && { reason: t.reason },
		released: t.released,
		...ob(t.release),
		revealed: t.revealed,
		delayed: t.delayed?.code,
		...t.endDelayed && ib,
		seats: e.seats.map((e, n) => ({
			...e,
			total: Number(t.totals[n] ?? e.total),
			autoPlay: t.autoPlay[n] ?? !1,
			here: t.here[n] ?? !0,
			ready: t.ready[n] ?? !1,
			...t.resigned[n] && { resigned: !0 },
			autoPlayWhy: t.autoPlay[n] && r.seats[n]?.autoPlay ? r.seats[n].autoPlayWhy : nf.REASON_UNSPECIFIED
		}))
	}, t.committed) {
		let { hand: r, commitment: i, waitMs: a } = t.committed;
		e.committed = {
			hand: r,
			commitment: i,
			dealBy: n.at + a
		}, r > t.hand && (e = v6(e, r, (e) => e.commitment ? {} : { commitment: i }));
	}
	e.between = t.hand === 0 || t.roundEnded || t.finished !== void 0 || (t.committed?.hand ?? 0) > t.hand, t.game.length > 0 && e.game === "mahjong" ? (e.mahjong = w(y4, t.game), e.between ||= e.mahjong.phase === K.END, e.lastDiscard = E6(e.mahjong), e = T6(e)) : t.game.length > 0 && e.game === "gomoku" ? (e.gomoku = w(d4, t.game), e.between ||= e.gomoku.over !== void 0) : t.game.length > 0 && e.json && (e.view = ab(t.game)), e = {
		...e,
		...function(e, t) {
			let n = t.seats.every((t, n) => t.player === e.seats[n]?.player) ? t.log : [];
			return {
				log: n,
				gapAfter: e.hand === 0 || t.hand === e.hand && t.between ? t.gapAfter : n.at(-1)?.id ?? 0
			};
		}(e, r),
		results: eb(e, r.results, t)
	};
	let i = t.hand === 0 || t.finished !== void 0 || e.results.at(-1)?.hand === t.hand;
	return t.voided && !i && (e.unfinished = !0), t.prompt?.prompt && (e.question = x6(e, t.prompt.number, t.prompt.prompt, n.at)), t.turn && (e.turn = b6(t.turn, n.at)), e;
}
function nb(e, t) {
	return {
		...e,
		...t
	};
}
var rb, ib, ab, ob, sb, cb, lb = e((() => {
	B(), p4(), C4(), I(), T3(), u3(), t6(), rb = 400, ib = {
		delayed: z.SETTLEMENT_DELAYED,
		endDelayed: !0
	}, ab = (e) => JSON.parse(new TextDecoder().decode(e)), ob = (e) => e?.reason ? {
		unseated: e.reason,
		moveOffered: void 0
	} : {}, sb = (e) => e?.seats.length ? e.seats : void 0, cb = (e) => e.question ? {
		...e,
		question: void 0,
		previous: void 0
	} : e;
})), ub = /* @__PURE__ */ t({
	answered: () => db,
	dealt: () => v6,
	mayLeave: () => _g,
	paused: () => nb,
	placed: () => fb,
	shown: () => tb,
	sitDown: () => n6,
	take: () => r6,
	verify: () => d3
}), db, fb, pb = e((() => {
	B(), p4(), C4(), w3(), lb(), db = (e) => x(h4, b(h4, { answer: e })), fb = (e) => x(l4, b(l4, { answer: e ? {
		case: "place",
		value: e
	} : {
		case: "resign",
		value: {}
	} }));
})), mb, hb, gb = e((() => {
	E(), S4(), mb = /*@__PURE__*/ T("Cipwa2cvbWFoam9uZy90YWJsZWdhbWUvbWFoam9uZ3BiL2hpbnQucHJvdG8SE3RlYWhvdXNlLm1haGpvbmcudjEi5wMKBEhpbnQSJwoEbW92ZRgBIAEoCzIZLnRlYWhvdXNlLm1haGpvbmcudjEuTW92ZRItCgN3aHkYAiABKA4yIC50ZWFob3VzZS5tYWhqb25nLnYxLkhpbnQuUmVhc29uEhEKBHN1aXQYAyABKA1IAIgBARIUCgdpbnN0ZWFkGAQgASgNSAGIAQESDQoFd2FpdHMYBSADKA0SDQoFdGlsZXMYBiABKA0SDAoEYXdheRgHIAEoDRIlCgNhaW0YCCADKA4yGC50ZWFob3VzZS5tYWhqb25nLnYxLkZhbhILCgNub3cYCSABKAMSDQoFbGF0ZXIYCiABKAMi2QEKBlJlYXNvbhIWChJSRUFTT05fVU5TUEVDSUZJRUQQABINCglQUk9NSVNJTkcQARIKCgZGT1JDRUQQAhIKCgZMT0NLRUQQAxIOCgpMRUFTVF9TVUlUEAQSDgoKVk9JRF9GSVJTVBAFEgkKBVNBRkVSEAYSCQoFUkVBRFkQBxIKCgZORUFSRVIQCBIKCgZISUdIRVIQCRILCgdXSU5fTk9XEAoSCwoHUExBWV9PThALEg0KCUZSRUVfR0FORxAMEg0KCVBBSURfR0FORxANEgoKBkNMT1NFRBAOQgcKBV9zdWl0QgoKCF9pbnN0ZWFkIooBCgZSZXZpZXcSJwoEaGludBgBIAEoCzIZLnRlYWhvdXNlLm1haGpvbmcudjEuSGludBIpCgZwbGF5ZWQYAiABKAsyGS50ZWFob3VzZS5tYWhqb25nLnYxLk1vdmUSLAoHb3B0aW9ucxgDIAMoCzIbLnRlYWhvdXNlLm1haGpvbmcudjEuT3B0aW9uIl8KBk9wdGlvbhInCgRtb3ZlGAEgASgLMhkudGVhaG91c2UubWFoam9uZy52MS5Nb3ZlEg0KBXZhbHVlGAIgASgDEg0KBXNoYXJlGAMgASgNEg4KBmRhbmdlchgEIAEoA0I0WjJ0ZWFob3VzZS9wa2cvbWFoam9uZy90YWJsZWdhbWUvbWFoam9uZ3BiO21haGpvbmdwYmIGcHJvdG8z", [m4]), hb = /*@__PURE__*/ S(mb, 0);
})), _b, vb, yb, bb = e((() => {
	E(), _b = /*@__PURE__*/ T("Chtwa2cvd2lyZS93aXJlcGIvaGludHMucHJvdG8SC3RlYWhvdXNlLnYxIh4KDEhpbnRzUmVxdWVzdBIOCgZwcm9tcHQYASABKAQiGgoKSGludHNSZXBseRIMCgRoaW50GAEgASgMQiFaH3RlYWhvdXNlL3BrZy93aXJlL3dpcmVwYjt3aXJlcGJiBnByb3RvMw"), vb = /*@__PURE__*/ S(_b, 0), yb = /*@__PURE__*/ S(_b, 1);
})), xb = e((() => {
	gb(), bb();
})), Sb = /* @__PURE__ */ t({
	HintsReplySchema: () => yb,
	HintsRequestSchema: () => vb,
	read: () => Cb
}), Cb, wb = e((() => {
	B(), xb(), Cb = (e) => w(hb, e);
}));
B(), I();
var Tb = 1e3;
function Eb(e) {
	return new c8(e);
}
var e8 = 1500, t8 = 1e3, n8 = 3e3, r8 = 2e3, i8 = 5, a8 = 3, o8 = /* @__PURE__ */ new Set([
	z.OK,
	z.PROMPT_GONE,
	z.SUPERSEDED,
	z.LOGGED_OUT
]), s8 = {
	offerDraw: F.OFFER_DRAW,
	acceptDraw: F.ACCEPT_DRAW,
	declineDraw: F.DECLINE_DRAW,
	abort: F.ABORT,
	sitOut: F.SIT_OUT,
	sitIn: F.SIT_IN,
	changeTable: F.MOVE_TABLE
}, c8 = class {
	options;
	api;
	runs = /* @__PURE__ */ new Set();
	ears = /* @__PURE__ */ new Set();
	correspondence = new g0((e, t, n, r, i) => this.repeat(e, t, n, r, 0n, i));
	sharing;
	signals = new ay(() => this.publish());
	signalsAt = {};
	match;
	session;
	seat;
	seen = 0n;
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
	state = {
		connection: {
			stage: "starting",
			since: Date.now(),
			tries: 0,
			nextTry: 0,
			code: z.OK,
			ping: 0
		},
		queues: [],
		bound: 0n,
		notices: []
	};
	constructor(e) {
		this.options = e, this.api = new a0(e.url), e.tab && !e.socket && (this.sharing = new w2(e.tab, this.api, {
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
			this.followHand(), this.publish();
		}));
	}
	publish() {
		if (this.published) {
			this.published = !1;
			for (let e of [...this.runs]) m0([e], this.state);
		}
	}
	notice(e, t, n = {}) {
		if (o8.has(e) || fg(e)) return;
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
		if (this.options.socket) return this.start({ name: e }), z.OK;
		try {
			return this.show({ player: await this.api.guest(e) }), this.start(), this.sharing?.announce("login"), z.OK;
		} catch (e) {
			let t = this.loginFailed(e);
			return this.notice(t, "login"), t;
		}
	}
	loginFailed(e) {
		return this.show({ connection: {
			...this.state.connection,
			detail: Y(e)
		} }), R(e) || z.UNAVAILABLE;
	}
	async enter(e, t) {
		if (this.options.socket) return e !== "login" && e !== "oidc" ? z.UNKNOWN_METHOD : (this.start(t), z.OK);
		let n, r;
		this.entering = !0;
		try {
			({player: n, live: r} = await this.api.enter(e, {
				...t,
				device: d8()
			}));
		} catch (e) {
			return this.entering = !1, this.session?.stage === "ended" && this.start(), this.loginFailed(e);
		}
		this.entering = !1, n.id !== this.state.player?.id && this.out(z.OK), this.show({ player: n });
		let i = e === "login" || e === "oidc";
		return this.sharing && r && i && !this.session ? this.sharing.giveWay(n.id) : this.start(), this.sharing?.announce("login"), z.OK;
	}
	async mine(e, t) {
		let n = await this.api.mine(e, t);
		return e === "name" && this.show({ player: {
			...this.state.player,
			...n
		} }), n;
	}
	async resume() {
		if (this.options.socket) return this.token ? (this.start(), z.OK) : this.out(z.OK);
		for (let e = 0; !this.closed; e++) try {
			let e = this.options.known ?? this.api.resume();
			return this.options.known = void 0, await this.continueAs(await e, !0), z.OK;
		} catch (t) {
			let n = R(t);
			if (dg(n)) return this.out(n === z.NOT_LOGGED_IN ? z.OK : n, n === z.LOGGED_OUT ? Y(t) : void 0);
			let r = Math.min(500 * 2 ** e, 5e3) * (.5 + Math.random() / 2);
			this.show({ connection: {
				...this.state.connection,
				stage: "connecting",
				tries: e + 1,
				nextTry: Date.now() + r
			} }), await new Promise((e) => setTimeout(e, r));
		}
		return z.UNAVAILABLE;
	}
	async continueAs(e, t) {
		this.sharing && this.state.player && this.state.player.id !== e.id && this.out(z.OK), this.show({ player: e }), this.sharing ? this.closed || await this.sharing.begin(e.id, t) : this.start();
	}
	async identify() {
		try {
			let e = await this.api.resume();
			!this.session && !this.closed && await this.continueAs(e, !1);
		} catch (e) {
			let t = R(e);
			dg(t) && this.sharing?.waits && this.out(t === z.NOT_LOGGED_IN ? z.OK : t, Y(e));
		}
	}
	out(e, t) {
		return this.drop(), this.sharing?.loggedOut(), this.endMatch(z.NOT_LOGGED_IN), this.table = this.wish = void 0, this.show({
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
		}), e === z.OK ? z.TOKEN_INVALID : e;
	}
	drop() {
		let { session: e } = this;
		this.session = this.seat = this.sending = void 0, this.leaving?.finish(z.OUTCOME_UNKNOWN), e?.close();
	}
	async logout() {
		try {
			this.options.socket ? await this.repeat("auth.logout", om, {}, sm) : await this.api.logout();
		} catch (e) {
			if (!dg(R(e))) {
				let t = R(e) || z.UNAVAILABLE;
				return this.notice(t, "login"), t;
			}
		}
		return this.out(z.OK), this.sharing?.announce("login"), z.OK;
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
		}), t.superseded(n, !(e.lastEnd instanceof T1));
	}
	showStandby(e) {
		this.state.standby || this.show({ connection: {
			stage: "ended",
			since: Date.now(),
			tries: 0,
			nextTry: 0,
			code: z.SUPERSEDED,
			ping: 0
		} }), this.show({ standby: e });
	}
	get sessionless() {
		return this.sharing?.waits ? z.SUPERSEDED : z.NOT_LOGGED_IN;
	}
	now() {
		this.session?.now();
	}
	start(e) {
		if (this.closed) return;
		let { token: t, state: { standby: n } } = this;
		this.drop(), this.logins = 0, this.undecodable = 0n, this.show({
			sending: void 0,
			standby: void 0
		}), this.session = new ny({
			viewDeltas: this.options.viewDeltas,
			program: this.options.program ?? "teahouse-web",
			name: e?.name,
			password: e?.password,
			idToken: e?.idToken,
			token: e ? "" : t,
			cookie: !this.options.socket,
			open: this.options.socket ?? function(e, t) {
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
			}(this.options.url, s4(`${this.options.url.replace(/^http/, "ws")}/ws`)),
			site: typeof location > "u" ? void 0 : this.options.url,
			changed: () => {
				this.session && this.changed();
			},
			told: (e) => this.told(e),
			signalsDropped: (e) => this.signals.dropped(e),
			clockJumped: () => this.correction(),
			timesKnown: () => this.seat && this.read()
		}), this.sharing?.took(this.state.player.id), n && this.match?.settled && !this.match.table && this.match.search(), this.changed();
	}
	correction() {
		let { table: e, state: { ticket: t, maintenance: n } } = this;
		return (r) => {
			let { table: i, state: a } = this, o = i && e && function(e, t, n) {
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
			}(i, e, r);
			o && o !== i && this.update(o), t && a.ticket?.since === t.since && this.show({ ticket: {
				...a.ticket,
				since: t.since + r
			} }), n && a.maintenance === n && this.show({ maintenance: n + r });
		};
	}
	changed() {
		var e;
		let t = this.session, { engine: n } = t, { queue: r } = n;
		if (t.stage === "ended" && this.entering) {
			this.show({ connection: {
				...this.state.connection,
				stage: "connecting",
				since: Date.now(),
				ping: 0
			} });
			return;
		}
		if (t.stage === "ended") {
			let e = R(n.err);
			if (dg(e)) {
				this.out(e, Y(n.err));
				return;
			}
			if (this.match?.settle(e || z.NOT_SENT), e === z.SUPERSEDED && this.sharing) return this.standBy(t, this.sharing);
		}
		this.logins !== n.gen && (this.logins = n.gen, this.returning = !0, this.sharing?.took(n.player.id), this.show({ maintenance: void 0 }));
		let i = this.sending;
		i?.request && i.request.unsure !== i.about.unsure && (i.about = {
			...i.about,
			unsure: i.request.unsure
		});
		let a = n.rooms.room?.play, o = this.wish ?? (a?.queue ? {
			...a,
			since: Date.now()
		} : void 0), s = this.state.room, c = r.table === this.undecodable ? 0n : r.table;
		if (this.show({ connection: {
			stage: t.stage,
			since: t.since,
			tries: t.failures,
			nextTry: t.nextTry,
			code: (e = t.stage === "ended" ? n.err : t.lastEnd) instanceof T1 ? e.bye.code : R(e),
			detail: Y(n.err),
			ping: t.responsive ? Math.max(1, Math.round(t.ping)) : 0
		} }), n.gen === 0) return;
		this.match && r.table !== 0n && r.table !== this.match.bound && this.endMatch(z.AT_TABLE), n.online && r.table === 0n && !this.seat && !this.match && this.state.table && (this.table = void 0, this.show({ table: void 0 })), this.show({
			player: n.player.id ? {
				...this.state.player,
				...n.player
			} : this.state.player,
			unseated: r.unseated,
			joining: r.joining || void 0,
			ticket: r.ticket === 0n ? void 0 : {
				id: r.ticket,
				queue: o?.queue ?? "",
				mode: o?.mode ?? "",
				stake: o?.stake ?? 0,
				hands: o?.hands ?? 0,
				since: r.progress ? Math.min(this.state.ticket?.since ?? 1e400, Date.now() - r.progress.waitedMs) : this.state.ticket?.since ?? o?.since ?? Date.now(),
				progress: r.progress
			},
			unqueued: r.lost ? { code: r.why } : void 0,
			bound: c === this.leaving?.id ? 0n : c,
			sending: i?.about,
			room: n.rooms.room,
			leftRoom: n.rooms.removal,
			missedResult: this.missedResult()
		}), !s && n.rooms.room && n.rooms.room.code !== n.roomAtLogin && this.state.rematchOffer && this.show({ rematchOffer: void 0 }), s && !n.rooms.room && this.notice(n.rooms.left, "room"), n.online && this.load();
		let l = this.match?.table ?? c;
		n.online && l !== 0n && l !== this.seat?.id && l !== this.leaving?.id && this.sit(l), this.returning &&= n.online && !!this.seat?.unattached(), this.returning && this.show({ connection: {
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
		m0(this.ears, e);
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
		}, t8);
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
		if (!this.session) return Promise.resolve(z.NOT_LOGGED_IN);
		if (this.match?.id === e && this.state.match === e) return this.match.opened;
		let n = this.match;
		!n && (this.table?.ended || this.table?.released) && this.leave();
		let r = this.leaving?.done, i = new v0(e, this.session.engine.queue.table, {
			locate: async () => (await Promise.all([
				this.correspondence.locate(e),
				this.load(),
				r && u8(n8, r)
			]))[0],
			found: (e) => this.showMatch(i, e),
			failed: (e) => {
				let n = p8(e, t);
				i.settled && this.tableLost(n, this.table), this.endMatch(n), this.session && this.changed();
			}
		});
		return this.match = i, n?.settle(z.NOT_SENT), n?.table !== void 0 && (i.table = 0n, this.leaving || this.detach()), this.show({ match: e }), i.search(), i.opened;
	}
	closeMatch() {
		this.state.match !== void 0 && (this.endMatch(z.NOT_SENT), this.session && this.changed());
	}
	showMatch(e, t) {
		e.table = typeof t == "bigint" ? t : 0n, this.stopLeaving(), this.detach(), typeof t != "bigint" && (this.update(this.games.shown(this.games.sitDown(e.id, t.seat), t, {
			at: Date.now(),
			late: !0
		})), e.settle(z.OK)), this.session && this.changed();
	}
	endMatch(e) {
		let { match: t } = this;
		t && (this.match = void 0, t.settle(e), this.show({ match: void 0 }), t.table !== void 0 && !this.leaving && this.detach());
	}
	matchLost(e, t, n) {
		e.table = 0n, n?.ended || n?.released ? this.update({
			...n,
			released: !0
		}) : t === z.TABLE_GONE || t === z.NOT_SEATED ? e.search() : (e.settled && this.tableLost(t, n), this.endMatch(t || z.OUTCOME_UNKNOWN));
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
		this.leaving?.finish(this.leaving.send ? z.OUTCOME_UNKNOWN : z.OK);
	}
	sit(e) {
		let t = this.table;
		!t?.chairs || t.ended || t.released || this.leaving || t.id === e || this.match || this.countMove(), this.table = void 0, this.nonces = 0, this.match || (this.wish = void 0), !this.match && this.state.rematchOffer?.table !== e && this.show({ rematchOffer: void 0 }), this.session.do((t) => {
			this.stopLeaving(), this.seat?.close(new m1()), this.seat = t.use(e, () => this.read(), this.match?.table === e ? this.match.id : 0n);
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
			this.games = await Promise.resolve().then(() => (pb(), ub));
		} catch {
			await new Promise((e) => setTimeout(e, 1e3));
		}
		this.read();
	}
	read() {
		let { seat: e, games: t } = this;
		if (!t) this.load();
		else for (; e && e === this.seat && !this.session?.timesInDoubt;) {
			let n = e.receiveSignal(), r;
			if (n) {
				this.followHand(), this.signals.received(n);
				continue;
			}
			try {
				r = e.receive();
			} catch (t) {
				if (this.session.engine.err) return this.leaving?.finish(z.OUTCOME_UNKNOWN);
				let { table: n, match: r } = this;
				t instanceof L && t.cause instanceof lg && (this.undecodable = e.id), this.seat = this.table = this.sending = void 0, this.show({
					table: void 0,
					sending: void 0,
					missedResult: this.missedResult()
				}), r?.table === e.id && !this.leaving ? this.matchLost(r, R(t), n) : !(t instanceof p1) && !this.leaving && this.tableLost(R(t), n), this.leaving?.finish(z.OK);
				return;
			}
			if (!r) return;
			let i = this.session.when(r);
			try {
				let n = this.table?.id === e.id ? this.table : t.sitDown(e.id, e.seat), a = {
					at: i,
					late: Date.now() - i > e8,
					replayed: r.number <= e.newest
				};
				if (this.table = {
					...t.take(n, r, a),
					moving: !1
				}, this.table.unseated === "moved" && !this.leaving) return this.followMove(e.id);
				if (r.number < e.newest) continue;
				this.seen = r.number, this.update(this.table);
			} catch (t) {
				console.error("teahouse: the table does not make sense", t), ++this.nonsense < a8 ? e.startOver() : e.end(new L(z.BAD_FRAME, "the table does not make sense", { cause: t }));
				continue;
			}
			this.nonsense = 0, this.match?.table === e.id && this.state.table === this.table && this.match.settle(z.OK), this.mix(), this.table?.released && this.leaving?.send?.();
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
		}).then(({ code: r }) => {
			r === z.OK && this.table?.id === e.id && this.update(this.games.dealt(this.table, t, () => ({ nonce: n })));
		});
	}
	move(e) {
		let { seat: t, session: n } = this;
		return !t || !n ? Promise.resolve({ code: z.NOT_SEATED }) : new Promise((r) => {
			n.do((n) => {
				let i = t.move(b(Tm, e), (e, t) => r({
					code: t instanceof m1 ? z.NOT_SENT : p8(t),
					detail: Y(t)
				}));
				return this.sending && !this.sending.request && !e.nonce && (this.sending.request = i), n;
			});
		});
	}
	async send(e, t) {
		if (this.sending) return z.MOVE_IN_FLIGHT;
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
		let r = this.table?.previous, i = await this.move(e);
		return this.sending === n && (this.sending = void 0, this.show({ sending: void 0 }), i.code === z.OK && this.match && this.sharing?.announce("news"), i.code === z.OK && this.table?.restoredAt && this.update({
			...this.table,
			restoredAt: void 0
		}), i.code === z.OK && e.prompt && r && this.table?.previous === r && this.update({
			...this.table,
			previous: void 0
		})), i;
	}
	async play(e) {
		let t = JSON.stringify(e);
		if (t === void 0) throw new L(z.MOVE_MALFORMED, "a move must be a JSON value");
		let n = this.table?.question;
		if (!n) throw new L(z.PROMPT_GONE, "no prompt is open");
		let { code: r, detail: i } = await this.submit({
			prompt: n.number,
			move: new TextEncoder().encode(t)
		}, {});
		if (r !== z.OK) throw new L(r, i);
	}
	signal(e, t = !1) {
		let n = JSON.stringify(e);
		if (n === void 0) throw new L(z.BAD_REQUEST, "a signal must be a JSON value");
		let { seat: r, session: i, table: a } = this;
		return !r || !a || !i?.signal(r, {
			value: new TextEncoder().encode(n),
			keep: t
		}) ? !1 : (this.followHand(), t && this.signals.keep(a.seat, n), !0);
	}
	clearSignals() {
		let { seat: e, session: t, table: n } = this;
		return !e || !n || !t?.signal(e, { clear: !0 }) ? !1 : (this.signals.forget(n.seat), !0);
	}
	listenToSignals(e) {
		return this.followHand(), this.signals.listen(e);
	}
	followHand() {
		let [e, t] = [this.seat, this.table?.hand];
		(this.signalsAt.seat !== e || this.signalsAt.hand !== t) && (this.signalsAt = {
			seat: e,
			hand: t
		}, this.signals.end());
	}
	async app(e, t, { idempotencyKey: n } = {}) {
		this.sharing?.waits && await this.sharing.demand();
		let { session: r } = this;
		if (!r) throw new L(this.sessionless);
		let i = x(sp, b(sp, {
			json: JSON.stringify(t),
			idempotencyKey: n
		})), a = await new Promise((t, n) => {
			r.do((r) => r.call(`app.${e}`, 0n, i, cp, (e, r) => r && e === void 0 ? t(r.json) : n(new L(p8(e), Y(e), { cause: e }))));
		});
		return JSON.parse(a || "null");
	}
	answer(e) {
		let t = this.table?.question;
		return t ? this.send({
			prompt: t.number,
			move: this.games.answered(e)
		}, { answer: e }) : Promise.resolve(z.PROMPT_GONE);
	}
	place(e) {
		let t = this.table?.question;
		return t ? this.send({
			prompt: t.number,
			move: this.games.placed(e)
		}, {}) : Promise.resolve(z.PROMPT_GONE);
	}
	async hint() {
		let { id: e, question: t } = this.table ?? {};
		if (t?.mahjong) try {
			let n = await Promise.resolve().then(() => (wb(), Sb)), r = await this.repeat("table.hints", n.HintsRequestSchema, { prompt: t.number }, n.HintsReplySchema, e);
			return n.read(r.hint);
		} catch {}
	}
	autoPlay(e) {
		return this.send({ autoPlay: e ? wh.AUTO_ON : wh.AUTO_OFF }, { autoPlay: e });
	}
	async ready() {
		if (!this.table) return z.NOT_SEATED;
		let { code: e } = await this.move({ ready: this.table.hand + 1 });
		return e === z.NOT_OFFERED ? z.OK : e;
	}
	async act(e, t) {
		let { code: n, detail: r } = await this.move(e === "resign" ? { resign: !0 } : { action: s8[e] });
		return r && t?.(r), this.notice(n, "move"), n;
	}
	leave(e) {
		let { seat: t, session: n, table: r } = this;
		if (this.leaving) return this.leaving.done;
		if (r?.match && r.released && !t && (r.ended && this.correspondence.dismiss(r.match).catch(() => void 0), this.closeMatch()), !t || !n || !r) return Promise.resolve(z.OK);
		if (!this.games.mayLeave(r)) return this.notice(z.NOT_OVER, "table"), Promise.resolve(z.NOT_OVER);
		let i = this.depart(t, n, r, e);
		return r.ended || i.send?.(), i.done;
	}
	async resign(e) {
		let { seat: t, session: n, table: r } = this;
		if (!t || !n || !r || this.games.mayLeave(r) || r.id === this.leaving?.id) return this.leave(e);
		let i = this.depart(t, n, r, e), { code: a, detail: o } = await this.move({ resign: !0 });
		return a !== z.OK && this.leaving === i && this.table && !this.table.ended ? (o && e?.(o), i.finish(a, !0), this.update(this.table), this.changed(), this.notice(a, "table")) : a === z.OK && this.table?.paused && setTimeout(() => i.send && i.finish(z.OK), Tb), i.done;
	}
	depart(e, t, n, r) {
		let i = n.match ? this.match : void 0, a, o = {
			id: e.id,
			done: new Promise((e) => a = e),
			finish: (e, t) => {
				a(e), this.leaving === o && (this.leaving = void 0, i && this.match === i && (t ? this.show({ match: i.id }) : this.endMatch(e)));
			},
			send: () => {
				o.send = void 0, t.do(() => e.leave((e) => o.finish(p8(e, r))));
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
			let { queues: e, correspondence: t } = this.session || this.options.socket ? await this.repeat("queue.list", gm, {}, _m) : w(_m, await this.api.queues());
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
		}, r8));
	}
	async join(e, t) {
		let n = this.sharing?.waits ? this.sharing.demand() : this.leaving?.done;
		if (n) {
			let e = this.cancels;
			if (this.deferredJoins++, await n, this.deferredJoins--, e !== this.cancels) return z.NO_TICKET;
		}
		let { session: r } = this;
		return r ? (this.wish = {
			...e,
			since: Date.now()
		}, new Promise((n) => {
			r.do((r) => r.queue.join(b(cm, e), (e, r) => {
				let i = p8(e, t);
				i !== z.NO_TICKET && this.notice(i, "queue", i === z.POINTS_LOW ? {
					floor: Number(r?.floor),
					points: Number(r?.points)
				} : {}), n(i);
			}));
		})) : this.sessionless;
	}
	cancel(e) {
		let { session: t } = this, n = t?.engine.queue;
		return this.cancels++, !t || !(n?.ticket || n?.joining) ? Promise.resolve(this.deferredJoins > 0 ? z.OK : z.NO_TICKET) : new Promise((n) => {
			t.do((t) => t.queue.cancel(0n, (t) => {
				let r = p8(t, e);
				this.notice(r, "queue"), n(r);
			}));
		});
	}
	async room(e, t, n) {
		e === "sit" && this.table?.released && this.leave(), this.leaving && e !== "leave" && await this.leaving.done, this.sharing?.waits && await this.sharing.demand();
		let { session: r } = this;
		return r ? new Promise((i) => {
			r.do((r) => r.rooms.ask(e, t, (a) => {
				let o = p8(a, n);
				o === z.IN_ROOM && "code" in t && t.code === r.rooms.room?.code && (o = z.OK);
				let s = o === z.NO_ROOM && e === "leave", c = t.play?.game || r.rooms.room?.play?.game;
				o !== z.NO_TICKET && !s && this.notice(o, "room", o === z.RULES_INVALID ? {
					detail: Y(a),
					game: c
				} : {}), i(o);
			}));
		}) : this.sessionless;
	}
	profile() {
		return this.repeat("account.profile", ph, {}, mh);
	}
	async hands(e, t = 0n) {
		return (await this.repeat("account.hands", hh, {
			limit: e,
			before: t
		}, gh)).hands;
	}
	board(e) {
		return this.repeat("board.show", vh, e, yh);
	}
	async report(e, t) {
		let { table: n } = this;
		if (!n) return z.NOT_SEATED;
		try {
			return await this.repeat("table.report", eh, {
				seat: e,
				hand: n.hand,
				text: t
			}, th, n.id), z.OK;
		} catch (e) {
			return p8(e);
		}
	}
	async ask(e, t, n, r, i = 0n) {
		let a = f8(t, n), o = this.state.player?.id, s = !1;
		for (let c = 1;; c++) {
			if (this.readsOverHTTP(e)) return b0(this.api, e, t, n, r);
			this.sharing?.waits && await this.sharing.demand();
			let l = this.sessionFor(e, o, s);
			try {
				return await new Promise((t, n) => {
					l.do((o) => o.call(e, i, a, r, (e, r) => r && e === void 0 ? t(r) : n(e)));
				});
			} catch (t) {
				let n = fg(R(t));
				if (s ||= n && n_(e), this.replaced(l, o) || this.readsOverHTTP(e)) continue;
				if (!n || c >= i8) throw s ? l8(e, t, l) : t;
			}
		}
	}
	listen(e) {
		return this.ears.add(e), () => this.ears.delete(e);
	}
	async repeat(e, t, n, r, i = 0n, a) {
		let o, s = !1;
		for (;;) {
			if (this.readsOverHTTP(e)) return b0(this.api, e, t, n, r);
			this.sharing?.waits && await this.sharing.demand();
			let c = this.sessionFor(e, o, s);
			o = this.state.player?.id;
			try {
				return await new Promise((o, s) => {
					let l = c.do((a) => a.repeat(e, i, f8(t, n), r, (e, t) => t && e === void 0 ? o(t) : s(e)));
					a?.addEventListener("abort", () => c.do((e) => e.queue.withdraw(l)));
				});
			} catch (t) {
				if (!(this.replaced(c, o) || this.readsOverHTTP(e))) throw s ? l8(e, t, c) : t;
				s ||= fg(R(t)) && n_(e);
			}
		}
	}
	sessionFor(e, t, n) {
		let { session: r } = this, i = t !== void 0 && this.state.player?.id !== t;
		if (n && (!r || i)) throw i_(e, new L(this.sessionless));
		if (!r) throw new L(this.sessionless);
		return r;
	}
	readsOverHTTP(e) {
		return !!this.sharing?.waits && ((e) => Object.hasOwn(y0, e))(e);
	}
	replaced(e, t) {
		return this.session !== void 0 && this.session !== e && this.state.player?.id === t;
	}
	close() {
		this.closed = !0, clearTimeout(this.polling), clearTimeout(this.moving), this.sharing?.close(), this.session?.close(), this.leaving?.finish(z.OUTCOME_UNKNOWN), this.match?.settle(z.NOT_SENT), this.session || this.show({ connection: {
			...this.state.connection,
			stage: "ended"
		} }), queueMicrotask(() => this.runs.clear());
	}
};
function l8(e, t, n) {
	return n.engine.err ? i_(e, t) : r_(e, t);
}
async function u8(e, t) {
	let n;
	await Promise.race([t, new Promise((t) => n = setTimeout(t, e))]), clearTimeout(n);
}
function d8() {
	let e = (e) => e.exec(navigator.userAgent)?.[0] ?? "";
	return [e(/Edg|Firefox|Chrome|Safari/), e(/Android|iPhone|iPad|Windows|Mac|Linux/)].filter(Boolean).join(", ");
}
function f8(e, t) {
	try {
		return x(e, b(e, t));
	} catch (e) {
		throw new L(z.NOT_SENT, Y(e), { cause: e });
	}
}
function Y(e) {
	return e instanceof L ? e.detail.replace(/^(\w+\.[\w.-]+|the login): /, "").replace(`${z[e.code]}: `, "") : e instanceof Error ? e.message : void 0;
}
function p8(e, t) {
	let n = Y(e);
	return n && t?.(n), e === void 0 ? z.OK : R(e) || z.OUTCOME_UNKNOWN;
}
var m8 = 2e3;
function h8(e, t = () => !0) {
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
				return t === e && Number(r) > a - m8 && Number(r) <= i + m8;
			} catch {
				return !1;
			}
		}
	};
}
du(), rl(), E();
var g8 = /*@__PURE__*/ T("Ch9wa2cvd2lyZS93aXJlcGIvaW52ZW50b3J5LnByb3RvEgt0ZWFob3VzZS52MSIgChBJbnZlbnRvcnlSZXF1ZXN0EgwKBGdhbWUYASABKAkiTQoWSW52ZW50b3J5Q2hhbmdlUmVxdWVzdBIMCgRnYW1lGAEgASgJEgwKBGpzb24YAiABKAkSFwoPaWRlbXBvdGVuY3lfa2V5GAMgASgJIh4KDkludmVudG9yeVJlcGx5EgwKBGpzb24YASABKAlCIVofdGVhaG91c2UvcGtnL3dpcmUvd2lyZXBiO3dpcmVwYmIGcHJvdG8z"), _8 = /*@__PURE__*/ S(g8, 0), v8 = /*@__PURE__*/ S(g8, 1), y8 = /*@__PURE__*/ S(g8, 2), b8 = 40n, x8 = 24n, S8 = (e, t) => e >> t === 0n ? e : 0n;
I();
var C8 = { [z.NOT_SEATED]: "the player is not at a table" };
async function X(e, t, n = {}) {
	let r, i = await t((e) => r = e);
	if (i !== z.OK) throw new L(i, r ?? [`${e} was rejected`, n[i] ?? C8[i]].filter(Boolean).join(": "));
}
async function Z(e, t) {
	try {
		return await t;
	} catch (t) {
		throw new L(t instanceof L ? t.code : z.OUTCOME_UNKNOWN, Y(t) || `${e} was rejected`, { cause: t });
	}
}
function Q(e, t) {
	let n = ["table", "match"].includes(e) && function(e) {
		if (/^\d{1,20}$/.test(e)) return S8(BigInt(e), 64n);
		let t = /^(\d{1,8})-(\d{1,13})$/.exec(e);
		if (!t) return 0n;
		let n = S8(BigInt(t[1]), x8), r = S8(BigInt(t[2]), b8);
		return n && r && n << b8 | r;
	}(`${t}`);
	if (n) return n;
	if (!/^[1-9]\d*$/.test(`${t}`)) throw new L(z.NOT_SENT, `"${t}" is not a ${e} id`);
	return BigInt(t);
}
I();
var w8 = (e) => `${e}`.padStart(6, "0"), T8 = [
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
function E8(e) {
	if (typeof e?.game != "string") throw new L(z.NOT_SENT, "the room's settings need the name of a game");
	let t = Object.keys(e).find((e) => !T8.includes(e));
	if (t) throw new L(z.NOT_SENT, `"${t}" is not a room setting; they are ${T8.join(", ")}`);
	let { rules: n, data: r, watchDelayS: i, ...a } = e;
	return {
		...a,
		watchS: i,
		rules: ex("rules", n),
		data: ex("data", r)
	};
}
function ex(e, t) {
	try {
		return t === void 0 ? void 0 : new TextEncoder().encode(JSON.stringify(t));
	} catch (t) {
		throw new L(z.NOT_SENT, `${e} is not JSON: ${t}`, { cause: t });
	}
}
function tx(e) {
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
function nx({ room: e, player: t }) {
	if (e?.play) return {
		code: w8(e.code),
		isHost: e.members[0]?.player === t?.id,
		members: e.members.map(({ player: e, name: t, ready: n, away: r, playing: i, seat: a }) => ({
			player: e,
			name: t,
			ready: n,
			away: r,
			playing: i,
			seat: a
		})),
		settings: tx(e.play),
		queue: e.play.queue || void 0,
		table: e.table || void 0,
		...e.listed && { listed: !0 },
		...e.absentHost && { absentHost: {
			player: e.absentHost.player,
			name: e.absentHost.name
		} }
	};
}
function rx({ rooms: e, total: t, next: n }) {
	return {
		rooms: e.map(({ code: e, host: t, taken: n, play: r, moreOptions: i }) => ({
			code: w8(e),
			host: {
				player: t?.player ?? 0n,
				name: t?.name ?? ""
			},
			title: r?.title || r?.game || "",
			taken: n,
			settings: r ? tx(r) : { game: "" },
			moreOptions: i
		})),
		total: t,
		...n > 0 && { next: n }
	};
}
function ix({ reason: e, code: t, host: n }) {
	return {
		reason: e === z.KICKED ? "kicked" : "away",
		...t > 0 && { code: w8(t) },
		isHost: n
	};
}
I();
var ax = [
	"players",
	"names",
	"linkSeats",
	"settings",
	"queue",
	"rated"
], ox = {
	[p_.WAITING]: "waiting",
	[p_.STARTED]: "started"
}, sx = {
	[_u.DECLINED]: "declined",
	[_u.WITHDRAWN]: "withdrawn",
	[_u.EXPIRED]: "expired"
};
function cx({ id: e, state: t, seats: n, play: r, rated: i, link: a, expiresUnixMs: o, rematch: s, match: c, outcome: l, endedBy: u }) {
	return {
		id: e,
		state: ox[t] ?? "ended",
		seats: n.map(({ player: e, name: t, accepted: n, rating: r }) => ({
			player: e,
			name: t,
			accepted: n,
			rating: Number(r)
		})),
		title: r?.title || r?.game || "",
		settings: r ? tx(r) : { game: "" },
		queue: r?.queue || void 0,
		rated: i,
		link: a || void 0,
		expiresAt: Number(o),
		rematch: s || void 0,
		match: c || void 0,
		outcome: sx[l],
		endedBy: u || void 0
	};
}
var lx = {
	[_u.RECEIVED]: "received",
	[_u.ACCEPTED]: "accepted",
	...sx
};
function ux({ kind: e, id: t, by: n, title: r }) {
	return lx[e] && {
		kind: lx[e],
		id: t,
		by: n && {
			player: n.player,
			name: n.name
		},
		title: r
	};
}
I();
function dx({ key: e, number: t, player: n, name: r, text: i, emote: a, timeMs: o, unheard: s }, c, l) {
	let u = l?.seats.find((e) => e.player === n)?.seat;
	return {
		id: `${n}-${e || t}`,
		place: c,
		player: n,
		name: r,
		text: i,
		time: Number(o),
		...c === "match" && { number: t },
		...u !== void 0 && { seat: u },
		...a && { emote: ou[a]?.toLowerCase() },
		...s && { unheard: s }
	};
}
function fx(e, t, n, r) {
	return Z(t, e.ask(t, lu, n, uu, r));
}
function px(e) {
	if (typeof e != "string" || e === "") throw new L(z.NOT_SENT, "a chat message must be a non-empty string");
}
async function mx(e, t, n, r) {
	return px(n), (await fx(e, t, {
		text: n,
		seen: t === "table.talk" ? e.seen : void 0,
		key: crypto.getRandomValues(/* @__PURE__ */ new BigUint64Array(1))[0]
	}, r)).line;
}
var hx = {
	[Sc.FRIENDS]: "friend",
	[Sc.ASKS]: "incoming"
}, gx = {
	[wc.ONLINE]: "online",
	[wc.WAITING]: "queued",
	[wc.PLAYING]: "playing"
};
function _x({ player: e, name: t, state: n, presence: r, table: i }) {
	return hx[n] && {
		player: e,
		name: t,
		state: hx[n],
		presence: gx[r] ?? "offline",
		...i !== 0n && { table: i }
	};
}
function vx({ by: e, room: t }) {
	return {
		by: {
			player: e?.player ?? 0n,
			name: e?.name ?? ""
		},
		code: `${t}`.padStart(6, "0")
	};
}
t6(), I();
var yx = {
	[_f.RESIGNED]: "resigned",
	[_f.TIMEOUT]: "timeout",
	[_f.FINISHED]: "finished"
}, bx = {
	[x_.OPEN]: "open",
	[x_.PAUSED]: "paused",
	[x_.FINISHED]: "finished"
}, xx = {
	[N.STARTED]: "started",
	[N.YOUR_TURN]: "turn",
	[N.FINISHED]: "finished",
	[N.UNQUEUED]: "unqueued"
}, Sx = (e) => Number(e) || void 0;
function Cx(e) {
	let { id: t, game: n, queue: r, seat: i, hand: a, hands: o } = e, { yourTurn: s, turn: c } = e.state === x_.PAUSED ? {
		yourTurn: !1,
		turn: []
	} : e;
	return {
		id: t,
		state: bx[e.state] ?? "unreachable",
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
			...e.seatResults[a] && E3(e.seatResults[a])
		})),
		drawn: e.drawn || void 0,
		aborted: e.aborted || void 0,
		rated: e.rated || void 0,
		unread: e.unread || void 0,
		out: yx[e.out],
		drawOffered: e.drawOffered || void 0,
		ratingChange: e.ratingChange === void 0 ? void 0 : Number(e.ratingChange),
		deadline: Sx(e.deadlineUnixMs),
		restoredAt: Sx(e.restoredUnixMs),
		ending: e6[e.ending],
		reason: e.reason || void 0,
		endedAt: Sx(e.endedUnixMs),
		...e.lostOnTime.length > 0 && { lostOnTime: e.lostOnTime }
	};
}
function wx({ matches: e, tickets: t, challenges: n, endedChallenges: r, resultsUnavailable: i }) {
	return {
		matches: e.map(Cx),
		challenges: n.map(cx),
		endedChallenges: r.map(cx),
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
function Tx({ kind: e, id: t, deadlineUnixMs: n, ticket: r, code: i }) {
	return xx[e] && {
		kind: xx[e],
		id: t || void 0,
		deadline: Sx(n),
		ticket: r || void 0,
		code: i || void 0
	};
}
function Ex({ id: e, body: t }) {
	if (t.case === "said") return {
		id: e,
		message: dx(t.value, "match")
	};
	if (t.case === "drawOffered") return {
		id: e,
		drawOffered: !0
	};
	let n = t.case === "out" ? yx[t.value] : void 0;
	return n && {
		id: e,
		out: n
	};
}
function e5({ table: e, game: t, title: n, seats: r, seat: i, totals: a, places: o, voided: s, seatResults: c }) {
	let l = c.map(E3), u = o.map((e, t) => ({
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
function t5(e) {
	let { voided: t, aborted: n, drawn: r, reason: i, ending: a, unrated: o, unratedReason: s, lostOnTime: c, finalView: l } = e, u = (e.ended ? e.seats : []).map(({ seat: t, name: n, total: r, team: i }) => ({
		seat: t,
		name: n,
		score: r,
		place: function(e, t) {
			let n = (e) => !e || e.resigned ? -1e400 : e.total + e.score;
			return e.places?.[t] ?? 1 + e.seats.filter((r) => n(r) > n(e.seats[t])).length;
		}(e, t),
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
function n5(e, t, n) {
	if (e?.hand !== t.hand) {
		if (t.from > 0) return;
		e = {
			hand: t.hand,
			items: 0,
			over: !1,
			table: e?.table ?? n6(t.table, -1)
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
		if (e.case === "view") r = tb(r, e.value, t);
		else if (e.case === "event") r = i6(r, e.value, 0n, t);
		else throw new q("an item of no kind");
	}
	return {
		hand: e.hand,
		items: e.items + i.length,
		over: t.over || e.over,
		table: r
	};
}
function r5(e, t, n) {
	let r = e.hand === t.hand ? Math.max(0, e.items - t.from) : 0, i = [];
	for (let a = r; a < t.items.length || i.length === 0; a++) {
		let r = t.items.slice(a, a + 1), o = n5(i.at(-1) ?? e, {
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
t6(), u3(), lb(), I();
var i5 = 1e3, a5 = [
	z.OUTCOME_UNKNOWN,
	z.NOT_SENT,
	z.BUSY,
	z.UNAVAILABLE,
	z.TABLE_UNAVAILABLE,
	z.TOO_OFTEN,
	z.SHUTTING_DOWN
], o5 = /* @__PURE__ */ new WeakMap(), s5 = class e {
	id;
	#e;
	#t = /* @__PURE__ */ new Set();
	#n = /* @__PURE__ */ new Set();
	#r = /* @__PURE__ */ new Map();
	#i = /* @__PURE__ */ new Map();
	#a = [];
	#o = [];
	#s;
	#c = 0;
	#l = !1;
	#u = !1;
	#d = !1;
	#f = !1;
	#p;
	constructor(e, t) {
		this.id = t, this.#e = e;
	}
	static async open(t, n) {
		let r = o5.get(t);
		r && r.#h();
		let i = new e(t, n);
		if (o5.set(t, i), await i.#m(), i.#u) return i;
		i.#g();
		try {
			await i.#_();
		} catch (e) {
			throw i.#h(), e;
		}
		return i.#l = !0, i;
	}
	static noteBlock(e, t, n) {
		let r = o5.get(e);
		r && r.#r.set(t, n);
	}
	async #m() {
		let e = await this.#e.ask("chat.blocked", t2, {}, n2).catch(() => void 0);
		for (let { player: t } of e?.players ?? []) this.#r.has(t) || this.#r.set(t, !0);
	}
	get table() {
		let e = this.#s?.table;
		return e?.seats.length || e?.chairs ? e : void 0;
	}
	get delayMs() {
		return this.#c;
	}
	on(e, t) {
		let n = {
			name: e,
			run: t
		};
		this.#t.add(n), this.#C(void 0, [n]);
		for (let [e, { values: t }] of this.#i) for (let r of t) this.#w("signal", [
			r,
			e,
			!0
		], [n]);
		return () => void this.#t.delete(n);
	}
	async say(e) {
		return this.#S(await mx(this.#e, "table.cheer", e, this.id));
	}
	close() {
		this.#u || (this.#h(), this.#e.ask("table.unwatch", ih, {}, ah, this.id).catch(() => {}));
	}
	#h() {
		this.#u = !0, clearTimeout(this.#p);
		for (let e of this.#o.splice(0)) e();
	}
	#g() {
		let e = !0;
		this.#o = [this.#e.listen((e) => {
			e.case === "watched" && e.value.table === this.id && this.#y(e.value), e.case === "missed" && this.#v();
		}), this.#e.subscribe(({ connection: { stage: t } }) => {
			t === "online" && !e && this.#v(), e = t === "online";
		})];
	}
	async #_() {
		[this.#d, this.#f] = [!0, !1];
		let { watched: e, delayMs: t } = await Z(`watching table ${this.id}`, this.#e.ask("table.watch", nh, {}, rh, this.id)).finally(() => this.#d = !1);
		if (!this.#u) {
			this.#c = t, e && this.#y(e);
			for (let e of this.#a.splice(0)) this.#y(e);
			this.#f && this.#v();
		}
	}
	#v() {
		this.#f = !0, this.#d || this.#u || this.#s?.over || (clearTimeout(this.#p), this.#_().catch((e) => {
			this.#u || (a5.includes(e.code) && this.#e.state.connection.stage !== "ended" ? this.#p = setTimeout(() => this.#v(), i5) : (this.#h(), this.#w("error", [e])));
		}));
	}
	#y(e) {
		if (e.signals.length > 0 && (this.#d || !this.#s)) return void this.#a.push(e);
		if (e.signals.length > 0) return this.#b(e);
		for (let t of e.said) this.#S(t);
		let t;
		try {
			t = this.#s ? r5(this.#s, e, Date.now()) : [n5(void 0, e, Date.now())];
		} catch (e) {
			let t = new L(z.BAD_FRAME, "the table's events cannot be decoded", { cause: e });
			if (!this.#l) throw t;
			return this.close(), this.#w("error", [t]);
		}
		if (!t?.[0]) return this.#v();
		for (let e of t) {
			let t = this.table;
			e?.hand !== this.#s?.hand && this.#x(), this.#s = e, this.#C(t);
		}
	}
	#b({ hand: e, signals: t }) {
		if (e !== this.#s?.hand) return this.#v();
		for (let e of t) {
			let { seat: t, series: n, number: r } = e, { last: i, values: a = [] } = this.#i.get(t) ?? {};
			if (r && i && (n === i.series ? r <= i.number : n < i.series)) continue;
			if (e.clear) {
				this.#i.set(t, {
					last: e,
					values: []
				}), this.#w("signalsCleared", [t]);
				continue;
			}
			let o = JSON.parse(new TextDecoder().decode(e.value));
			r && (a.push(o), this.#i.set(t, {
				last: e,
				values: a
			})), this.#w("signal", [
				o,
				t,
				r > 0n
			]);
		}
	}
	#x() {
		for (let [e, { values: t }] of this.#i) t.length > 0 && this.#w("signalsCleared", [e]);
		this.#i.clear();
	}
	#S(e) {
		let t = dx(e, "spectators");
		return !this.#n.has(t.id) && !this.#r.get(e.player) && this.#w("chat", [t]), this.#n.add(t.id), this.#n.size > 100 && this.#n.delete(this.#n.values().next().value), t;
	}
	#C(e, t = [...this.#t]) {
		let { table: n } = this;
		n && n !== e && (this.#w("table", [n], t), n.view !== e?.view && n.view !== void 0 && this.#w("view", [n.view, n], t), n.ended && !e?.ended && this.#w("end", [t5(n)], t));
	}
	#w(e, t, n = [...this.#t]) {
		for (let { name: r, run: i } of n) r === e && queueMicrotask(() => i(...t));
	}
};
yg(), I();
var c5 = class {
	core;
	#e = /* @__PURE__ */ new Set();
	#t = 0n;
	#n = 0n;
	#r = !1;
	#i = !1;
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
		return e && ix(e);
	}
	get missedResult() {
		let { missedResult: e } = this.core.state;
		return e && e5(e);
	}
	get room() {
		return nx(this.core.state);
	}
	get queueStage() {
		return u5(this.core.state);
	}
	get capacityWait() {
		return d5(this.core.state);
	}
	get inventoryWait() {
		return f5(this.core.state);
	}
	get autoPlay() {
		return p5(this.core.state);
	}
	get standby() {
		return m5(this.core.state);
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
		if (e === "chat") return this.#a(t);
		if (e === "announcement") return function(e, t) {
			let n = /* @__PURE__ */ new Set(), [r, i] = [!1, !1];
			function a({ id: e, en: r, zh: a }) {
				i || n.has(e) || (n.add(e), queueMicrotask(() => t({
					id: e,
					en: r || a,
					zh: a || r
				})));
			}
			async function o() {
				(await e.ask("news.list", _2, {}, v2).catch(() => void 0))?.news.filter(({ atLogin: e }) => e).reverse().forEach(a);
			}
			let s = [e.listen((e) => {
				e.case === "news" && a(e.value);
			}), e.subscribe(({ connection: { stage: e } }) => {
				e === "online" && !r && queueMicrotask(o), r = e === "online";
			})];
			return () => {
				i = !0;
				for (let e of s) e();
			};
		}(this.core, t);
		if (e === "match" && (this.#i = !0), e in h5) return this.#o(h5[e], t);
		if (e in g5) return this.#s(g5[e], t);
		let n = e === "lost" ? v5.lost(this.core.state)[0] : void 0;
		return this.core.subscribe((r) => {
			let [i, ...a] = v5[e](r);
			i === n || this.#r || (n = i, (i !== void 0 || _5.includes(e)) && queueMicrotask(() => t(...a)));
		});
	}
	#a(e) {
		let t = (t) => queueMicrotask(() => e(t));
		this.#e.add(t);
		let n = this.core.listen(({ case: e, value: n }) => {
			if (e !== "said" || !n.line || n.line.player === this.player?.id) return;
			let { place: r, line: i } = n;
			r.case === "room" && t(dx(i, "room")), r.case === "table" && r.value === this.table?.id && (t(dx(i, "table", this.table)), this.table.match && this.core.talkInMatch(this.table.match, { after: i.number }).catch(() => void 0));
		});
		return () => {
			this.#e.delete(t), n();
		};
	}
	#o(e, t) {
		return this.core.listen((n) => {
			let r = e(n);
			r && queueMicrotask(() => t(r));
		});
	}
	#s(e, t) {
		let n = !0, r = this.core.listenToSignals((r) => {
			let i = e(r);
			i && queueMicrotask(() => n && t(...i));
		});
		return () => {
			n = !1, r();
		};
	}
	async queues() {
		return (await Z("listing the queues", this.core.ask("queue.list", gm, {}, _m))).queues.map(l5);
	}
	async matchQueues() {
		return (await Z("listing the queues", this.core.ask("queue.list", gm, {}, _m))).correspondence.map(l5);
	}
	async matches() {
		return this.#i = !0, wx(await Z("listing the matches", this.core.matches()));
	}
	async finishedMatches(e) {
		return (await Z("listing the finished matches", this.core.finishedMatches(e ? Q("match", e) : 0n))).map(Cx);
	}
	joinMatch(e) {
		let t = typeof e == "string" ? { queue: e } : e;
		return Z(`joining the correspondence queue "${t.queue}"`, this.core.joinMatch(t));
	}
	async cancelMatch(e) {
		await Z(`withdrawing ticket ${e}`, this.core.cancelMatch(Q("ticket", e)));
	}
	async sendChallenge(e) {
		return cx(await Z("sending the challenge", this.core.sendChallenge(function(e) {
			let t = Object.keys(e).find((e) => !ax.includes(e));
			if (t) throw new L(z.NOT_SENT, `"${t}" is not part of a challenge, which has ${ax.join(", ")}`);
			let { players: n, names: r, linkSeats: i, settings: a, queue: o, rated: s } = e;
			if (!a == !o) throw new L(z.NOT_SENT, "a challenge needs either settings or a queue");
			let c = typeof o == "string" ? {
				queue: o,
				watchDelayS: void 0
			} : o, l = {
				...c,
				watchS: c?.watchDelayS
			};
			return {
				players: n?.map((e) => Q("player", e)),
				names: r,
				linkSeats: i,
				rated: s,
				play: a ? E8(a) : l
			};
		}(e))));
	}
	async challengeRematch(e) {
		return cx(await Z(`the rematch of match ${e}`, this.core.challengeRematch(Q("match", e))));
	}
	showChallenge(e) {
		return this.#c("show", e);
	}
	acceptChallenge(e) {
		return this.#c("accept", e);
	}
	declineChallenge(e) {
		return this.#c("decline", e);
	}
	withdrawChallenge(e) {
		return this.#c("withdraw", e);
	}
	async dismissChallenge(e) {
		await Z(`dismissing challenge ${e}`, this.core.dismissChallenge(Q("challenge", e)));
	}
	async #c(e, t) {
		return cx(await Z(`${e}Challenge`, this.core.challenge(e, typeof t == "object" ? { link: t.link } : { id: Q("challenge", t) })));
	}
	async sayInMatch(e, t) {
		return px(t), dx((await Z("sayInMatch", this.core.talkInMatch(Q("match", e), { text: t }))).line, "match");
	}
	async matchChat(e, t = 0n) {
		return (await Z("matchChat", this.core.talkInMatch(Q("match", e), { after: t }))).lines.map((e) => dx(e, "match"));
	}
	async openMatch(e) {
		let t = Q("match", e);
		if (this.table?.match !== t && (this.table?.ended || this.table?.released) && this.leave().catch(() => void 0), await X(`opening match ${t}`, (e) => this.core.openMatch(t, e)), this.table?.match !== t) throw new L(z.NOT_SENT, `match ${t} was closed while it was loading`);
		return this.table;
	}
	closeMatch() {
		this.core.closeMatch();
	}
	async dismissMatch(e) {
		await Z(`dismissing match ${e}`, this.core.dismissMatch(Q("match", e)));
	}
	async join(e) {
		let t = typeof e == "string" ? { queue: e } : e, n = { canceled: !1 }, r = async () => {
			if (await this.#d(), n.canceled) throw new L(z.NO_TICKET, `joining the queue "${t.queue}" was canceled`);
			await X(`joining the queue "${t.queue}"`, (e) => this.core.join(t, e));
		};
		this.#l.add(n);
		try {
			await r();
		} catch (e) {
			if (!(e instanceof L && e.code === z.AT_TABLE)) throw e;
			this.closeMatch();
			let n = (await this.queues()).find(({ name: e }) => e === t.queue)?.modes, i = t.mode ? n?.find(({ name: e }) => e === t.mode) : n?.[0], a = await this.#u();
			if (!a || a.ended || a.released) await r();
			else if (a.game !== i?.game) throw new L(z.AT_TABLE, `the player is at a table of ${a.game}; finish that round or resign first`);
		} finally {
			this.#l.delete(n);
		}
	}
	#l = /* @__PURE__ */ new Set();
	get joining() {
		return this.#l.size > 0;
	}
	#u() {
		return new Promise((e) => {
			let t = this.core.subscribe(({ bound: n, table: r, connection: { stage: i } }) => {
				(n === 0n || r?.id === n || i === "ended" || i === "out") && (queueMicrotask(() => t()), e(r));
			});
		});
	}
	async #d() {
		let { table: e } = this;
		(e?.ended || e?.released || e?.seats[e.seat]?.finished) && await this.leave();
	}
	cancel() {
		let { joining: e } = this;
		for (let e of this.#l) e.canceled = !0;
		return X("cancel", async (t) => {
			let n = await this.core.cancel(t);
			return e && n === z.NO_TICKET ? z.OK : n;
		});
	}
	async move(e) {
		try {
			return await this.core.play(e), !0;
		} catch (e) {
			if (e instanceof L && e.code === z.PROMPT_GONE) return !1;
			throw e;
		}
	}
	signal(e, t) {
		return this.core.signal(e, !!t?.keep);
	}
	clearSignals() {
		return this.core.clearSignals();
	}
	setAutoPlay(e) {
		return X("setAutoPlay", () => this.core.autoPlay(e), { [z.NOT_OFFERED]: "this seat has no auto-play now, and a correspondence match never has" });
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
		return this.#f("offerDraw");
	}
	acceptDraw() {
		return this.#f("acceptDraw");
	}
	declineDraw() {
		return this.#f("declineDraw");
	}
	abort() {
		return this.#f("abort");
	}
	sitOut() {
		return this.#f("sitOut");
	}
	sitIn() {
		return this.#f("sitIn");
	}
	changeTable() {
		return this.#f("changeTable");
	}
	#f(e) {
		return X(e, (t) => this.core.act(e, t));
	}
	leave() {
		return this.#t = this.table?.id ?? this.#t, X("leave", (e) => this.core.leave(e));
	}
	createRoom(e) {
		return this.#h("createRoom", (t) => this.core.room("create", { play: this.#p(e) }, t));
	}
	createParty(e) {
		return this.#h("createParty", (t) => this.core.room("create", { play: typeof e == "string" ? { queue: e } : e }, t));
	}
	publishRoom(e = !0) {
		return this.#h("publishRoom", (t) => this.core.room("publish", { listed: e }, t));
	}
	async listRooms(e = {}) {
		return rx(await Z("listing the rooms", this.core.ask("room.list", fl, e, pl)));
	}
	async joinRoom(e) {
		let t = typeof e == "object" && !!e?.host, n = t ? e.code : e;
		if (!/^\d{1,6}$/.test(`${n}`.trim())) throw new L(z.NOT_SENT, "a room code has six digits");
		return this.#h("joinRoom", (e) => this.core.room("enter", {
			code: Number(n),
			listed: t
		}, e));
	}
	async rematch() {
		let e = this.table?.id ?? this.#t;
		if (this.table && !this.table.ended && !this.table.released) throw new L(z.NOT_OVER, "the round is still running");
		if (!this.room && e === 0n) throw new L(z.NOT_SENT, "the player has not been at a table yet");
		return this.#h("rematch", async (t) => {
			let n = !!this.room, r = e === 0n ? z.OK : await this.core.room("rematch", { table: e }, t);
			return n ? z.OK : r;
		});
	}
	takeSeat() {
		return X("takeSeat", (e) => this.core.room("sit", {}, e));
	}
	#p(e) {
		return this.#i ||= !!e?.correspondence, E8(e);
	}
	#m() {
		if (this.core.state.room?.play?.correspondence && !this.#i) throw new L(z.NOT_SENT, "the room starts a correspondence match: first listen for \"match\" events or call matches()");
		return this.#i;
	}
	async #h(e, t) {
		await X(e, t), await this.#d();
		let { room: n } = this;
		if (!n) throw new L(z.NO_ROOM, "the player was removed from the room");
		return n;
	}
	changeRoom(e) {
		return this.#h("changeRoom", (t) => this.core.room("change", { play: "queue" in e ? e : this.#p(e) }, t));
	}
	chooseSeat(e) {
		return X("chooseSeat", (t) => this.core.room("seat", { seat: e }, t));
	}
	async ready(e = !0) {
		let t = this.core.state.room?.playRevision, n = e && this.#m();
		await this.#d(), await X("ready", (r) => this.core.room("ready", {
			playRevision: t,
			not: !e,
			correspondence: n
		}, r));
	}
	async start() {
		let e = this.#m();
		await this.#d(), await X("start", (t) => this.core.room("start", { correspondence: e }, t));
	}
	kick(e) {
		return X("kick", (t) => this.core.room("kick", { player: e }, t));
	}
	leaveRoom() {
		return X("leaveRoom", (e) => this.core.room("leave", {}, e));
	}
	async say(e, t = this.table ? "table" : "room") {
		let n = this.#g(t), r = dx(await mx(this.core, `${t}.talk`, e, n?.id), t, n);
		for (let e of [...this.#e]) e(r);
		return r;
	}
	async chatHistory(e = this.table ? "table" : "room") {
		let t = this.#g(e);
		return (await fx(this.core, `${e}.talk`, {}, t?.id)).lines.map((n) => dx(n, e, t));
	}
	#g(e) {
		if (e === "table" && !this.table) throw new L(z.NOT_SEATED, "the player is at no table");
		return e === "table" ? this.table : void 0;
	}
	async friends() {
		let { friends: e } = await Z("listing the friends", this.core.ask("friend.list", a2, {}, o2));
		return e.flatMap((e) => _x(e) ?? []);
	}
	async addFriend(e) {
		await Z("addFriend", this.core.ask("friend.ask", s2, { player: Q("player", e) }, c2));
	}
	async addFriendByName(e) {
		if (typeof e != "string" || e === "") throw new L(z.NOT_SENT, "an account's name must be a non-empty string");
		await Z("addFriendByName", this.core.ask("friend.ask", s2, { name: e }, c2));
	}
	async removeFriend(e) {
		await Z("removeFriend", this.core.ask("friend.drop", l2, { player: Q("player", e) }, u2));
	}
	async inviteFriend(e) {
		let t = {
			player: Q("player", e),
			room: this.core.state.room?.code
		};
		if (!t.room) throw new L(z.NO_ROOM, "the player is in no room");
		return (await Z("inviteFriend", this.core.ask("friend.invite", d2, t, f2))).there;
	}
	block(e) {
		return this.#_(e, !1);
	}
	unblock(e) {
		return this.#_(e, !0);
	}
	async #_(e, t) {
		let n = Q("player", e);
		await Z(t ? "unblock" : "block", this.core.ask("chat.block", Ey, {
			player: n,
			undo: t
		}, e2)), s5.noteBlock(this.core, n, !t);
	}
	async blocked() {
		let { players: e } = await Z("blocked", this.core.ask("chat.blocked", t2, {}, n2));
		return e.map(({ player: e, name: t }) => ({
			player: e,
			name: t
		}));
	}
	async watch(e) {
		return s5.open(this.core, Q("table", e));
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
		return JSON.parse((await Z("reading the inventory", this.core.ask("inventory.get", _8, { game: e }, y8))).json);
	}
	async changeInventory(e, t, n) {
		let r = n?.idempotencyKey ?? crypto.getRandomValues(/* @__PURE__ */ new BigUint64Array(1)).join(), i = this.core.ask("inventory.change", v8, {
			game: e,
			json: JSON.stringify(t),
			idempotencyKey: r
		}, y8);
		return JSON.parse((await Z("changing the inventory", i)).json);
	}
	app(e, t, n) {
		return this.core.app(e, t, n);
	}
	close() {
		this.#r = !0, this.core.close();
	}
};
function l5({ name: e, stakes: t, hands: n, untimed: r, modes: i, turnMs: a, rated: o, ratedChallenges: s }) {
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
function u5({ joining: e, ticket: t, bound: n, table: r, match: i }) {
	return e ? "joining" : t ? "waiting" : n !== 0n && !r && i === void 0 ? "matched" : void 0;
}
function d5({ ticket: e }) {
	return e?.progress?.full ? { place: e.progress.place } : void 0;
}
var f5 = ({ ticket: e }) => !!e?.progress?.unsettled;
function p5({ table: e }) {
	let t = e?.seats[e.seat];
	return !(e?.ended || e?.released || t?.resigned || t?.left) && !!t?.autoPlay;
}
var m5 = ({ standby: e }) => e && {
	reason: e.reason,
	turns: e.turns
}, h5 = {
	match: (e) => e.case === "matchChanged" && Tx(e.value),
	matchNews: (e) => e.case === "matchNews" && Ex(e.value),
	challenge: (e) => e.case === "challengeChanged" && ux(e.value),
	friend: (e) => e.case === "friend" && _x(e.value),
	invited: (e) => e.case === "invited" && vx(e.value),
	result: (e) => e.case === "roundResult" && e5(e.value),
	rematch: ({ case: e, value: t }) => e === "rematchOffered" && {
		table: t.table,
		player: t.by?.player ?? 0n,
		name: t.by?.name ?? ""
	}
}, g5 = {
	signal: (e) => e.kind === "signal" && [
		e.value,
		e.seat,
		e.kept
	],
	signalsCleared: (e) => e.kind === "cleared" && [e.seat],
	signalsDropped: (e) => e.kind === "dropped" && [e.reason, e.count]
}, _5 = [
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
	"standby",
	"maintenance"
], v5 = {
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
	draw: ({ table: e }) => e && gg(e) ? [`${e.id}/${e.drawOffer[0]}`, e.drawOffer] : [],
	end: ({ table: e }) => e?.ended || e?.released ? [e.id, t5(e)] : [],
	lost: ({ lost: e }) => e ? [e, e] : [],
	room: (e) => [e.room, nx(e)],
	leftRoom: ({ leftRoom: e }) => e ? [`${e.revision}/${e.code}`, ix(e)] : [],
	missedResult: ({ missedResult: e }) => e ? [e.table, e5(e)] : [],
	queue: (e) => [u5(e), u5(e)],
	capacityWait: (e) => [d5(e)?.place, d5(e)],
	inventoryWait: (e) => [f5(e) || void 0, f5(e)],
	autoPlay: (e) => [p5(e) || void 0, p5(e)],
	maintenance: ({ maintenance: e }) => [e, e],
	unqueued: ({ unqueued: e }) => e?.code ? [e.code, e.code] : [],
	standby: (e) => e.standby ? [`${e.standby.reason}/${e.standby.turns}`, m5(e)] : [],
	connection: ({ connection: e }) => [e.stage, e]
};
I();
var y5 = 3e4, b5 = 6e4;
async function x5(e, t, n, r) {
	let i = new AbortController(), a, o;
	try {
		await new Promise((s, c) => {
			let l = (e) => c(new L(z.UNAVAILABLE, r(e)));
			a = setTimeout(() => {
				let { player: t, connection: { stage: r } } = e.state;
				n === void 0 && (t !== void 0 || r === "greeting" || r === "resuming") ? a = setTimeout(() => l(9e4), b5) : l(n ?? y5);
			}, n ?? y5), S5(e, t, i.signal).then((t) => {
				if (t !== z.OK) return c(new L(t, e.state.connection.detail ?? "the login failed"));
				o = e.subscribe(({ connection: { stage: e, code: t, detail: n }, standby: r }) => {
					if (e === "online" || r) return s();
					(e === "out" || e === "ended") && c(new L(t, n || "the login failed"));
				});
			}, c);
		});
	} finally {
		i.abort(), clearTimeout(a), o?.();
	}
}
async function S5(e, t, n) {
	for (let r = 0; !n.aborted; r++) {
		let i = await C5(e, t, n);
		if (i !== z.UNAVAILABLE && i !== z.SERVER_FULL) return i;
		let a = Math.min(500 * 2 ** r, 5e3) * (.5 + Math.random() / 2);
		await new Promise((e) => setTimeout(e, a));
	}
	return z.UNAVAILABLE;
}
async function C5(e, { cookie: t, name: n, token: r, idToken: i, password: a }, o) {
	if (r && !t) return e.resume();
	if (i !== void 0) return e.enter("oidc", { idToken: i });
	if (a !== void 0) return e.enter("login", {
		name: n,
		password: a
	});
	if (!t) return e.guest(n);
	let s = await e.resume();
	return dg(s) && !o.aborted ? e.guest(n) : s;
}
yc(), E();
var w5 = /*@__PURE__*/ T("Chxwa2cvd2lyZS93aXJlcGIvbGFkZGVyLnByb3RvEgt0ZWFob3VzZS52MSIPCg1MYWRkZXJSZXF1ZXN0Ii8KC0xhZGRlclJlcGx5EiAKBXJ1bmdzGAEgAygLMhEudGVhaG91c2UudjEuUnVuZyJPCgRSdW5nEg4KBnBsYXllchgBIAEoBBIMCgRuYW1lGAIgASgJEg0KBWRlYWxzGAMgASgEEgwKBG1lYW4YBCABKAMSDAoEc3VyZRgFIAEoAyIvChFMYWRkZXJQbGF5UmVxdWVzdBIMCgR0dXJuGAEgASgEEgwKBG1vdmUYAiABKAwiegoPTGFkZGVyUGxheVJlcGx5EgwKBHR1cm4YASABKAQSDAoEZ2FtZRgCIAEoCRINCgVydWxlcxgDIAEoDBIMCgR2aWV3GAQgASgMEg4KBnByb21wdBgFIAEoDBIeCgNvd24YBiABKAsyES50ZWFob3VzZS52MS5SdW5nQiFaH3RlYWhvdXNlL3BrZy93aXJlL3dpcmVwYjt3aXJlcGJiBnByb3RvMw"), T5 = /*@__PURE__*/ S(w5, 0), E5 = /*@__PURE__*/ S(w5, 1), e7 = /*@__PURE__*/ S(w5, 2), t7 = /*@__PURE__*/ S(w5, 3), n7 = /*@__PURE__*/ S(w5, 4);
E(), xf();
var $ = /*@__PURE__*/ T("Chxwa2cvd2lyZS93aXJlcGIvcmVwbGF5LnByb3RvEgt0ZWFob3VzZS52MSJsCg1FdmVudHNSZXF1ZXN0Eg0KBXRhYmxlGAEgASgEEgwKBGhhbmQYAiABKA0SDAoEZnJvbRgDIAEoDRITCgZkZWx0YXMYBCABKA1IAIgBARIQCghvd25fc2VhdBgFIAEoCEIJCgdfZGVsdGFzImkKC0V2ZW50c1JlcGx5EiMKBGhhbmQYASABKAsyFS50ZWFob3VzZS52MS5IYW5kSW5mbxINCgV0b3RhbBgCIAEoDRImCgZldmVudHMYAyADKAsyFi50ZWFob3VzZS52MS5IYW5kRXZlbnQirAEKCEhhbmRJbmZvEg0KBXRhYmxlGAEgASgEEgwKBGhhbmQYAiABKA0SIwoGb3BlbmVkGAMgASgLMhMudGVhaG91c2UudjEuT3BlbmVkEg4KBmRlYWxlchgEIAEoDRIOCgZzY29yZXMYBSADKAMSDgoGdG90YWxzGAYgAygDEg8KB3N1bW1hcnkYByABKAwSDAoEc2VhdBgIIAEoDRIPCgdwYXJ0aWFsGAkgASgIIn8KCUhhbmRFdmVudBINCgVhdF9tcxgBIAEoDRIMCgRzdGVwGAIgASgNEiQKBHRvbGQYAyADKAsyFi50ZWFob3VzZS52MS5TZWF0c1RvbGQSLwoJYXV0b19wbGF5GAQgASgLMhwudGVhaG91c2UudjEuQXV0b1BsYXlDaGFuZ2VkIkYKCVNlYXRzVG9sZBINCgVzZWF0cxgBIAMoDRIMCgRnYW1lGAIgASgMEhIKBWRlbHRhGAMgASgMSACIAQFCCAoGX2RlbHRhIisKDFNoYXJlUmVxdWVzdBINCgV0YWJsZRgBIAEoBBIMCgRoYW5kGAIgASgNIkcKClNoYXJlUmVwbHkSDAoEbGluaxgBIAEoCRIOCgZoaWRkZW4YAiABKAgSDAoEZnVsbBgDIAEoCBINCgVlbmRlZBgEIAEoCCIOCgxMaW5rc1JlcXVlc3QiPgoKTGlua3NSZXBseRIgCgVsaW5rcxgBIAMoCzIRLnRlYWhvdXNlLnYxLkxpbmsSDgoGaGlkZGVuGAIgASgIIkIKBExpbmsSDAoEbGluaxgBIAEoCRINCgV0YWJsZRgCIAEoBBIMCgRoYW5kGAMgASgNEg8KB3RpbWVfbXMYBCABKAMiHgoOVW5zaGFyZVJlcXVlc3QSDAoEbGluaxgBIAEoCSIOCgxVbnNoYXJlUmVwbHkiSwoNU2hhcmVkUmVxdWVzdBIMCgRsaW5rGAEgASgJEgwKBGZyb20YAiABKA0SEwoGZGVsdGFzGAMgASgNSACIAQFCCQoHX2RlbHRhcyIdCgtIaWRlUmVxdWVzdBIOCgZoaWRkZW4YASABKAgiCwoJSGlkZVJlcGx5IjsKDkFuYWx5c2VSZXF1ZXN0Eg0KBXRhYmxlGAEgASgEEgwKBGhhbmQYAiABKA0SDAoEc2VhdBgDIAEoDSJdCgxBbmFseXNlUmVwbHkSEAoIYWNjdXJhY3kYASABKA0SDwoHY2hvaWNlcxgCIAEoDRIqCgpqdWRnZW1lbnRzGAMgAygLMhYudGVhaG91c2UudjEuSnVkZ2VtZW50IjYKCUp1ZGdlbWVudBIMCgRzdGVwGAEgASgNEg0KBXdvcnN0GAIgASgNEgwKBGdhbWUYAyABKAwiVgoMQWdhaW5SZXF1ZXN0Eg0KBXRhYmxlGAEgASgEEgwKBGhhbmQYAiABKA0SDAoEc2VhdBgDIAEoDRIMCgRzdGVwGAQgASgNEg0KBW1vdmVzGAUgAygMIm8KCkFnYWluUmVwbHkSDAoEdmlldxgBIAEoDBIOCgZldmVudHMYAiADKAwSDgoGcHJvbXB0GAMgASgMEgwKBGhpbnQYBCABKAwSJQoFZW5kZWQYBSABKAsyFi50ZWFob3VzZS52MS5IYW5kRW5kZWQiHQoNVXBsb2FkUmVxdWVzdBIMCgRmaWxlGAEgASgMIioKC1VwbG9hZFJlcGx5Eg0KBXRhYmxlGAEgASgEEgwKBGhhbmQYAiABKA1CIVofdGVhaG91c2UvcGtnL3dpcmUvd2lyZXBiO3dpcmVwYmIGcHJvdG8z", [M]), r7 = /*@__PURE__*/ S($, 0), i7 = /*@__PURE__*/ S($, 1), a7 = /*@__PURE__*/ S($, 2), o7 = /*@__PURE__*/ S($, 3), s7 = /*@__PURE__*/ S($, 4), c7 = /*@__PURE__*/ S($, 5), l7 = /*@__PURE__*/ S($, 6), u7 = /*@__PURE__*/ S($, 7), d7 = /*@__PURE__*/ S($, 8), f7 = /*@__PURE__*/ S($, 9), p7 = /*@__PURE__*/ S($, 10), m7 = /*@__PURE__*/ S($, 11), h7 = /*@__PURE__*/ S($, 12), g7 = /*@__PURE__*/ S($, 13), _7 = /*@__PURE__*/ S($, 14), v7 = /*@__PURE__*/ S($, 15), y7 = /*@__PURE__*/ S($, 16), b7 = /*@__PURE__*/ S($, 17), x7 = /*@__PURE__*/ S($, 18), S7 = /*@__PURE__*/ S($, 19), C7 = /*@__PURE__*/ S($, 20), w7 = /*@__PURE__*/ S($, 21), T7 = /* @__PURE__ */ t({
	AgainReplySchema: () => S7,
	AgainRequestSchema: () => x7,
	AnalyseReplySchema: () => y7,
	AnalyseRequestSchema: () => v7,
	App: () => eg,
	AppReplySchema: () => cp,
	AppRequestSchema: () => sp,
	ArchiveEntrySchema: () => ag,
	ArchiveEntry_Kind: () => og,
	ArchiveEntry_KindSchema: () => sg,
	AskFriendReplySchema: () => c2,
	AskFriendRequestSchema: () => s2,
	AttachReplySchema: () => Sm,
	AttachRequestSchema: () => xm,
	AuthOptionsReplySchema: () => op,
	AuthOptionsRequestSchema: () => ap,
	AuthorizeReplySchema: () => tp,
	AuthorizeRequestSchema: () => ep,
	AutoPlay: () => wh,
	AutoPlayChangedSchema: () => tf,
	AutoPlayChanged_Reason: () => nf,
	AutoPlayChanged_ReasonSchema: () => rf,
	AutoPlaySchema: () => Th,
	BindingReplySchema: () => hm,
	BindingRequestSchema: () => mm,
	BlockReplySchema: () => e2,
	BlockRequestSchema: () => Ey,
	BlockedReplySchema: () => n2,
	BlockedRequestSchema: () => t2,
	Board: () => Eh,
	BoardLineSchema: () => bh,
	BoardReplySchema: () => yh,
	BoardRequestSchema: () => vh,
	BotSchema: () => tm,
	BotsReplySchema: () => em,
	BotsRequestSchema: () => Ep,
	ByeSchema: () => tc,
	BystanderSchema: () => pd,
	CallSchema: () => gs,
	CancelReplySchema: () => dm,
	CancelRequestSchema: () => um,
	ChallengeChangedSchema: () => gu,
	ChallengeChanged_Kind: () => _u,
	ChallengeChanged_KindSchema: () => vu,
	ChallengeReplySchema: () => y_,
	ChallengeRequestSchema: () => v_,
	ChallengeSchema: () => f_,
	ChallengeSeatSchema: () => h_,
	ChallengeSendRequestSchema: () => g_,
	Challenge_State: () => p_,
	Challenge_StateSchema: () => m_,
	ChatLineSchema: () => au,
	ChatLine_Emote: () => ou,
	ChatLine_EmoteSchema: () => su,
	ClosedSchema: () => _d,
	Code: () => z,
	CodeSchema: () => ic,
	CodesReplySchema: () => xp,
	CodesRequestSchema: () => bp,
	CommittedSchema: () => Cd,
	DailyEventSchema: () => vc,
	DailyFieldSchema: () => hc,
	DailyPlayReplySchema: () => _c,
	DailyPlayRequestSchema: () => gc,
	DailyReplySchema: () => pc,
	DailyRequestSchema: () => fc,
	DailyResultSchema: () => mc,
	DelayedSchema: () => wd,
	DeleteReplySchema: () => Tp,
	DeleteRequestSchema: () => wp,
	DetachReplySchema: () => wm,
	DetachRequestSchema: () => Cm,
	DetachedSchema: () => od,
	DeviceSchema: () => hp,
	DrawOfferSchema: () => hd,
	DropBotReplySchema: () => am,
	DropBotRequestSchema: () => im,
	DropFriendReplySchema: () => u2,
	DropFriendRequestSchema: () => l2,
	EndDelayedSchema: () => Td,
	Ending: () => yf,
	EndingSchema: () => bf,
	EnterChatReplySchema: () => fy,
	EnterChatRequestSchema: () => dy,
	EnvelopeSchema: () => ds,
	EventsReplySchema: () => i7,
	EventsRequestSchema: () => r7,
	ExchangeReplySchema: () => rp,
	ExchangeRequestSchema: () => np,
	FinishedHandSchema: () => mf,
	FormingSchema: () => bm,
	FriendSchema: () => xc,
	Friend_Presence: () => wc,
	Friend_PresenceSchema: () => Tc,
	Friend_State: () => Sc,
	Friend_StateSchema: () => Cc,
	FriendsReplySchema: () => o2,
	FriendsRequestSchema: () => a2,
	GameInventorySchema: () => uh,
	GoingAwaySchema: () => ec,
	GuestRequestSchema: () => Sf,
	HandArchiveSchema: () => rg,
	HandEndedSchema: () => af,
	HandEventSchema: () => o7,
	HandInfoSchema: () => a7,
	HandLineSchema: () => _h,
	HandReplySchema: () => Sh,
	HandRequestSchema: () => xh,
	HandSettledSchema: () => of,
	HandStartedSchema: () => Ed,
	HandsReplySchema: () => gh,
	HandsRequestSchema: () => hh,
	HelloSchema: () => fs,
	HideReplySchema: () => _7,
	HideRequestSchema: () => g7,
	HintsReplySchema: () => yb,
	HintsRequestSchema: () => vb,
	HttpLoginSchema: () => fp,
	HttpOidcSchema: () => Ef,
	HttpRegisterSchema: () => dp,
	HttpResumeSchema: () => up,
	HttpSchema: () => rc,
	InventoryChangeRequestSchema: () => v8,
	InventoryReplySchema: () => y8,
	InventoryRequestSchema: () => _8,
	InviteReplySchema: () => f2,
	InviteRequestSchema: () => d2,
	InvitedSchema: () => Ec,
	JoinReplySchema: () => lm,
	JoinRequestSchema: () => cm,
	JudgementSchema: () => b7,
	LadderPlayReplySchema: () => n7,
	LadderPlayRequestSchema: () => t7,
	LadderReplySchema: () => E5,
	LadderRequestSchema: () => T5,
	LeaveChatReplySchema: () => my,
	LeaveChatRequestSchema: () => py,
	LeaveReplySchema: () => sh,
	LeaveRequestSchema: () => oh,
	LimitSchema: () => ld,
	LinesReplySchema: () => vy,
	LinesRequestSchema: () => _y,
	LinkSchema: () => f7,
	LinksReplySchema: () => d7,
	LinksRequestSchema: () => u7,
	ListReplySchema: () => _m,
	ListRequestSchema: () => gm,
	ListedRoomSchema: () => ml,
	LoginReplySchema: () => lp,
	LoginRequestSchema: () => wf,
	LogoutReplySchema: () => sm,
	LogoutRequestSchema: () => om,
	MaintenanceSchema: () => Tu,
	MakeBotReplySchema: () => rm,
	MakeBotRequestSchema: () => nm,
	MatchCancelReplySchema: () => n1,
	MatchCancelRequestSchema: () => t1,
	MatchChangedSchema: () => pu,
	MatchChanged_Kind: () => N,
	MatchChanged_KindSchema: () => mu,
	MatchJoinReplySchema: () => e1,
	MatchJoinRequestSchema: () => E_,
	MatchListReplySchema: () => T_,
	MatchListRequestSchema: () => w_,
	MatchNewsSchema: () => hu,
	MatchRematchRequestSchema: () => __,
	MatchResultReplySchema: () => i1,
	MatchResultRequestSchema: () => r1,
	MatchSchema: () => b_,
	MatchSeenReplySchema: () => o1,
	MatchSeenRequestSchema: () => a1,
	MatchTalkRequestSchema: () => s1,
	MatchTicketSchema: () => C_,
	Match_State: () => x_,
	Match_StateSchema: () => S_,
	MatchedSchema: () => id,
	Matches: () => c1,
	MissedSchema: () => wu,
	ModeInfoSchema: () => ym,
	ModeRatingSchema: () => dh,
	ModeRecordSchema: () => h2,
	ModeratedSchema: () => nl,
	MoveReplySchema: () => Em,
	MoveRequestSchema: () => Tm,
	MovingSchema: () => td,
	NewsReplySchema: () => v2,
	NewsRequestSchema: () => _2,
	NewsSchema: () => el,
	NoticeSchema: () => fu,
	OidcProviderSchema: () => ip,
	OidcRequestSchema: () => Tf,
	OpenPromptSchema: () => hf,
	OpenedSchema: () => cd,
	Out: () => _f,
	OutSchema: () => vf,
	PasswordReplySchema: () => yp,
	PasswordRequestSchema: () => vp,
	PausedSchema: () => vd,
	PersonReplySchema: () => m2,
	PersonRequestSchema: () => p2,
	PersonSchema: () => bc,
	PingSchema: () => ms,
	PlainHandSchema: () => ig,
	PongSchema: () => hs,
	PreviousHandSchema: () => gf,
	ProfileReplySchema: () => mh,
	ProfileRequestSchema: () => ph,
	ProgressSchema: () => rd,
	ProlongedSchema: () => Sd,
	PromptSchema: () => ef,
	ProviderLoginSchema: () => fh,
	PublicHandSchema: () => g2,
	PushSchema: () => vs,
	Push_Coding: () => xs,
	Push_CodingSchema: () => Ss,
	Push_Kind: () => ys,
	Push_KindSchema: () => bs,
	QueueInfoSchema: () => vm,
	RatingChangeSchema: () => lf,
	ReadTalkReplySchema: () => Ty,
	ReadTalkRequestSchema: () => wy,
	ReadySchema: () => gd,
	RecordsReplySchema: () => lh,
	RecordsRequestSchema: () => ch,
	ReleasedSchema: () => df,
	RematchDeclinedSchema: () => xu,
	RematchOfferedSchema: () => bu,
	RemovedSchema: () => tl,
	RenameReplySchema: () => _p,
	RenameRequestSchema: () => gp,
	RenewedSchema: () => Eu,
	ReplySchema: () => _s,
	ReportLineReplySchema: () => i2,
	ReportLineRequestSchema: () => r2,
	ReportReplySchema: () => th,
	ReportRequestSchema: () => eh,
	ResignedSchema: () => yd,
	ResumeRequestSchema: () => Cf,
	RevealedSchema: () => uf,
	RoomChangeRequestSchema: () => yl,
	RoomCreateRequestSchema: () => ll,
	RoomDeclineReplySchema: () => Tl,
	RoomDeclineRequestSchema: () => wl,
	RoomEnterRequestSchema: () => ul,
	RoomInvitationReplySchema: () => gl,
	RoomInvitationRequestSchema: () => hl,
	RoomKickRequestSchema: () => xl,
	RoomLeaveRequestSchema: () => _l,
	RoomLeftSchema: () => al,
	RoomListReplySchema: () => pl,
	RoomListRequestSchema: () => fl,
	RoomMemberSchema: () => ol,
	RoomPlaySchema: () => sl,
	RoomPublishRequestSchema: () => dl,
	RoomReadyRequestSchema: () => vl,
	RoomRematchRequestSchema: () => Cl,
	RoomReplySchema: () => cl,
	RoomSchema: () => il,
	RoomSeatRequestSchema: () => bl,
	RoomShowRequestSchema: () => eu,
	RoomSitRequestSchema: () => El,
	RoomStartRequestSchema: () => Sl,
	RoundEndedSchema: () => sf,
	RoundResultSchema: () => yu,
	RungSchema: () => e7,
	SaidReplySchema: () => by,
	SaidRequestSchema: () => yy,
	SaidSchema: () => cu,
	SayReplySchema: () => gy,
	SayRequestSchema: () => hy,
	Scope: () => sc,
	ScopeSchema: () => cc,
	ScreenReplySchema: () => ru,
	ScreenRequestSchema: () => nu,
	ScreenSchema: () => tu,
	SeatChangedSchema: () => dd,
	SeatClockSchema: () => xd,
	SeatInfoSchema: () => ud,
	SeatResultSchema: () => cf,
	SeatStatusSchema: () => md,
	SeatingSchema: () => fd,
	SeatsToldSchema: () => s7,
	SettingsReplySchema: () => mp,
	SettingsRequestSchema: () => pp,
	ShareReplySchema: () => l7,
	ShareRequestSchema: () => c7,
	SharedRequestSchema: () => h7,
	SignOutReplySchema: () => Cp,
	SignOutRequestSchema: () => Sp,
	SignalSchema: () => Cs,
	SignalsDroppedSchema: () => ws,
	SignalsDropped_Reason: () => Ts,
	SignalsDropped_ReasonSchema: () => Es,
	TableAction: () => F,
	TableActionSchema: () => Ch,
	TableEventSchema: () => sd,
	TableViewSchema: () => pf,
	TalkReplySchema: () => uu,
	TalkRequestSchema: () => lu,
	TalkSchema: () => Cy,
	TalksReplySchema: () => Sy,
	TalksRequestSchema: () => xy,
	TermsSchema: () => nc,
	TileField: () => lc,
	TileFieldSchema: () => uc,
	TurnSchema: () => bd,
	UnplayableSchema: () => nd,
	UnqueuedSchema: () => ad,
	UnseatedSchema: () => ff,
	UnshareReplySchema: () => m7,
	UnshareRequestSchema: () => p7,
	UnwatchReplySchema: () => ah,
	UnwatchRequestSchema: () => ih,
	UploadReplySchema: () => w7,
	UploadRequestSchema: () => C7,
	WaitingSchema: () => ed,
	WatchReplySchema: () => rh,
	WatchRequestSchema: () => nh,
	WatchedItemSchema: () => Cu,
	WatchedSchema: () => Su,
	WelcomeSchema: () => ps,
	Where: () => ac,
	WhereSchema: () => oc,
	WithdrawReplySchema: () => pm,
	WithdrawRequestSchema: () => fm,
	file_pkg_wire_wirepb_archive: () => ng,
	file_pkg_wire_wirepb_challenge: () => V,
	file_pkg_wire_wirepb_chat: () => j,
	file_pkg_wire_wirepb_correspondence: () => H,
	file_pkg_wire_wirepb_daily: () => O,
	file_pkg_wire_wirepb_envelope: () => D,
	file_pkg_wire_wirepb_hints: () => _b,
	file_pkg_wire_wirepb_inventory: () => g8,
	file_pkg_wire_wirepb_ladder: () => w5,
	file_pkg_wire_wirepb_methods: () => P,
	file_pkg_wire_wirepb_people: () => k,
	file_pkg_wire_wirepb_replay: () => $,
	file_pkg_wire_wirepb_room: () => A,
	file_pkg_wire_wirepb_social: () => W,
	file_pkg_wire_wirepb_table: () => M
});
bb(), I(), yg(), I(), i();
async function E7(e, t = {}) {
	if (!/^(http|ws)s?:\/\//.test(e)) throw TypeError(`"${e}" is not a gateway URL such as http://127.0.0.1:7700`);
	e = new URL(e.replace(/^ws/, "http")).origin;
	let { token: n, idToken: r, name: i = "", password: a, timeout: o, program: s = "teahouse-client" } = t, c = typeof location < "u", l = t.cookie ?? (c && !n), u = t.WebSocket ?? WebSocket, d = s4(`${e.replace(/^http/, "ws")}/ws`, (e, t) => new u(e, t)), f = "", ee = l ? void 0 : (e) => d({
		...e,
		closed: (t) => {
			f = `: ${t.message}`, e.closed(t);
		}
	}), te = t.standby && l && typeof document < "u" ? h8(e, t.needsSession) : void 0, ne = Eb({
		url: e,
		program: s,
		token: n,
		socket: ee,
		tab: te,
		viewDeltas: t.viewDeltas
	}), re = c && location.origin !== e ? `; does the gateway have --origin ${location.origin}?` : "";
	try {
		await x5(ne, {
			cookie: l,
			name: i,
			token: n,
			idToken: r,
			password: a
		}, o, (t) => `no login at ${e} within ${t} ms${f}${re}`);
	} catch (e) {
		throw ne.close(), e;
	}
	return new c5(ne);
}
export { z as Code, c5 as GameClient, L as Refused, E7 as connect, r as mayAbort, gg as mayAcceptDraw, _g as mayLeave, n as mayOfferDraw, Eb as openClient, T7 as protocol, bg as timeLeft, s4 as webSocket };
