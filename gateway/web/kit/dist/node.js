import WebSocket$1 from "ws";
import dns from "node:dns";
var __defProp = Object.defineProperty;
var __esmMin = (fn, res, err) => () => {
	if (err) throw err[0];
	try {
		return fn && (res = fn(fn = 0)), res;
	} catch (e) {
		throw err = [e], e;
	}
};
var __exportAll = (all, flags) => {
	let target = Object.setPrototypeOf({}, null);
	for (var name in all) __defProp(target, name, {
		get: all[name],
		enumerable: true
	});
	if (!(flags & 1)) __defProp(target, Symbol.toStringTag, { value: "Module" });
	return flags & 2 ? target : Object.preventExtensions(target);
};
var Code;
var init_code = __esmMin((() => {
	Code = /* @__PURE__ */ function(Code) {
		Code[Code["OK"] = 0] = "OK";
		Code[Code["INTERNAL"] = 1] = "INTERNAL";
		Code[Code["BAD_FRAME"] = 2] = "BAD_FRAME";
		Code[Code["FRAME_TOO_LONG"] = 3] = "FRAME_TOO_LONG";
		Code[Code["VERSION_UNSUPPORTED"] = 4] = "VERSION_UNSUPPORTED";
		Code[Code["HANDSHAKE_TIMEOUT"] = 5] = "HANDSHAKE_TIMEOUT";
		Code[Code["IDLE_TIMEOUT"] = 6] = "IDLE_TIMEOUT";
		Code[Code["TOO_SLOW"] = 7] = "TOO_SLOW";
		Code[Code["SHUTTING_DOWN"] = 8] = "SHUTTING_DOWN";
		Code[Code["SERVER_FULL"] = 9] = "SERVER_FULL";
		Code[Code["BAD_REQUEST"] = 20] = "BAD_REQUEST";
		Code[Code["UNKNOWN_METHOD"] = 21] = "UNKNOWN_METHOD";
		Code[Code["NOT_LOGGED_IN"] = 22] = "NOT_LOGGED_IN";
		Code[Code["ALREADY_LOGGED_IN"] = 23] = "ALREADY_LOGGED_IN";
		Code[Code["TOKEN_INVALID"] = 24] = "TOKEN_INVALID";
		Code[Code["TOKEN_EXPIRED"] = 25] = "TOKEN_EXPIRED";
		Code[Code["SUPERSEDED"] = 26] = "SUPERSEDED";
		Code[Code["BUSY"] = 27] = "BUSY";
		Code[Code["OUTCOME_UNKNOWN"] = 28] = "OUTCOME_UNKNOWN";
		Code[Code["NOT_SENT"] = 29] = "NOT_SENT";
		Code[Code["NOT_LEADER"] = 30] = "NOT_LEADER";
		Code[Code["MOVED"] = 31] = "MOVED";
		Code[Code["NOT_FOUND"] = 32] = "NOT_FOUND";
		Code[Code["UNAVAILABLE"] = 33] = "UNAVAILABLE";
		Code[Code["SESSION_FORGOTTEN"] = 34] = "SESSION_FORGOTTEN";
		Code[Code["TOO_OFTEN"] = 35] = "TOO_OFTEN";
		Code[Code["LOGGED_OUT"] = 36] = "LOGGED_OUT";
		Code[Code["LEVEL_LOW"] = 37] = "LEVEL_LOW";
		Code[Code["QUEUE_UNKNOWN"] = 40] = "QUEUE_UNKNOWN";
		Code[Code["ALREADY_QUEUED"] = 41] = "ALREADY_QUEUED";
		Code[Code["AT_TABLE"] = 42] = "AT_TABLE";
		Code[Code["NO_TICKET"] = 43] = "NO_TICKET";
		Code[Code["QUEUE_FULL"] = 44] = "QUEUE_FULL";
		Code[Code["STAKE_UNKNOWN"] = 45] = "STAKE_UNKNOWN";
		Code[Code["HANDS_UNKNOWN"] = 46] = "HANDS_UNKNOWN";
		Code[Code["WAS_AWAY"] = 47] = "WAS_AWAY";
		Code[Code["QUEUE_CLOSED"] = 48] = "QUEUE_CLOSED";
		Code[Code["POINTS_LOW"] = 49] = "POINTS_LOW";
		Code[Code["ROOM_UNKNOWN"] = 80] = "ROOM_UNKNOWN";
		Code[Code["ROOM_FULL"] = 81] = "ROOM_FULL";
		Code[Code["IN_ROOM"] = 82] = "IN_ROOM";
		Code[Code["NO_ROOM"] = 83] = "NO_ROOM";
		Code[Code["NOT_HOST"] = 84] = "NOT_HOST";
		Code[Code["ROOM_UNREADY"] = 85] = "ROOM_UNREADY";
		Code[Code["ROOM_CHANGED"] = 86] = "ROOM_CHANGED";
		Code[Code["ROOM_TRIES"] = 87] = "ROOM_TRIES";
		Code[Code["KICKED"] = 88] = "KICKED";
		Code[Code["PARTY_ENDED"] = 89] = "PARTY_ENDED";
		Code[Code["ROOM_GONE"] = 140] = "ROOM_GONE";
		Code[Code["ROOM_LIST_FULL"] = 141] = "ROOM_LIST_FULL";
		Code[Code["MAINTENANCE"] = 110] = "MAINTENANCE";
		Code[Code["BARRED"] = 111] = "BARRED";
		Code[Code["NAME_TAKEN"] = 50] = "NAME_TAKEN";
		Code[Code["NAME_INVALID"] = 51] = "NAME_INVALID";
		Code[Code["PASSWORD_WEAK"] = 52] = "PASSWORD_WEAK";
		Code[Code["LOGIN_WRONG"] = 53] = "LOGIN_WRONG";
		Code[Code["HAS_ACCOUNT"] = 54] = "HAS_ACCOUNT";
		Code[Code["NO_ACCOUNT"] = 55] = "NO_ACCOUNT";
		Code[Code["BANNED"] = 56] = "BANNED";
		Code[Code["BOTS_FULL"] = 57] = "BOTS_FULL";
		Code[Code["TABLE_GONE"] = 60] = "TABLE_GONE";
		Code[Code["TABLE_UNAVAILABLE"] = 61] = "TABLE_UNAVAILABLE";
		Code[Code["NOT_SEATED"] = 62] = "NOT_SEATED";
		Code[Code["NUMBER_REUSED"] = 63] = "NUMBER_REUSED";
		Code[Code["ALREADY_DECIDED"] = 64] = "ALREADY_DECIDED";
		Code[Code["NUMBER_GAP"] = 65] = "NUMBER_GAP";
		Code[Code["PROMPT_UNKNOWN"] = 66] = "PROMPT_UNKNOWN";
		Code[Code["PROMPT_GONE"] = 67] = "PROMPT_GONE";
		Code[Code["RESUME_INVALID"] = 68] = "RESUME_INVALID";
		Code[Code["MOVE_IN_FLIGHT"] = 69] = "MOVE_IN_FLIGHT";
		Code[Code["MOVE_MALFORMED"] = 70] = "MOVE_MALFORMED";
		Code[Code["NOT_OFFERED"] = 71] = "NOT_OFFERED";
		Code[Code["TILE_NOT_HELD"] = 72] = "TILE_NOT_HELD";
		Code[Code["MUST_DISCARD_VOID"] = 73] = "MUST_DISCARD_VOID";
		Code[Code["SETTLEMENT_DELAYED"] = 74] = "SETTLEMENT_DELAYED";
		Code[Code["RULES_INVALID"] = 75] = "RULES_INVALID";
		Code[Code["NOT_OVER"] = 76] = "NOT_OVER";
		Code[Code["NOT_PRACTICE"] = 77] = "NOT_PRACTICE";
		Code[Code["RECORD_INVALID"] = 78] = "RECORD_INVALID";
		Code[Code["TABLE_FULL"] = 79] = "TABLE_FULL";
		Code[Code["MUTED"] = 90] = "MUTED";
		Code[Code["FRIENDS_FULL"] = 91] = "FRIENDS_FULL";
		Code[Code["MATCHES_FULL"] = 130] = "MATCHES_FULL";
		Code[Code["MATCHES_ADDRESS_FULL"] = 131] = "MATCHES_ADDRESS_FULL";
		Code[Code["MATCHES_CLUSTER_FULL"] = 132] = "MATCHES_CLUSTER_FULL";
		Code[Code["CHALLENGE_GONE"] = 133] = "CHALLENGE_GONE";
		Code[Code["CHALLENGES_FULL"] = 134] = "CHALLENGES_FULL";
		Code[Code["APP_REFUSED"] = 120] = "APP_REFUSED";
		Code[Code["INVENTORY_CHANGED"] = 121] = "INVENTORY_CHANGED";
		return Code;
	}({});
}));
/**
* Converts snake_case to protoCamelCase according to the convention
* used by protoc to convert a field name to a JSON name.
*
* See https://protobuf.com/docs/language-spec#default-json-names
*
* The function protoSnakeCase provides the reverse.
*/
function protoCamelCase(snakeCase) {
	let capNext = false;
	const b = [];
	for (let i = 0; i < snakeCase.length; i++) {
		let c = snakeCase.charAt(i);
		switch (c) {
			case "_":
				capNext = true;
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
				b.push(c);
				capNext = false;
				break;
			default:
				if (capNext) {
					capNext = false;
					c = c.toUpperCase();
				}
				b.push(c);
		}
	}
	return b.join("");
}
/**
* Escapes names that are reserved for ECMAScript built-in object properties.
*
* Also see safeIdentifier() from @bufbuild/protoplugin.
*/
function safeObjectProperty(name) {
	return reservedObjectProperties.has(name) ? name + "$" : name;
}
var reservedObjectProperties;
var init_names = __esmMin((() => {
	/**
	* Names that cannot be used for object properties because they are reserved
	* by built-in JavaScript properties.
	*/
	reservedObjectProperties = /* @__PURE__ */ new Set([
		"constructor",
		"toString",
		"toJSON",
		"valueOf"
	]);
}));
/**
* Read a 64 bit varint as two JS numbers.
*
* Stores the low and high words on the reader.
*
* Copyright 2008 Google Inc.  All rights reserved.
*
* See https://github.com/protocolbuffers/protobuf/blob/8a71927d74a4ce34efe2d8769fda198f52d20d12/js/experimental/runtime/kernel/buffer_decoder.js#L175
*/
function varint64read() {
	const buf = this.buf;
	let pos = this.pos;
	let lo = 0;
	let hi = 0;
	for (let shift = 0; shift < 28; shift += 7) {
		const b = buf[pos++];
		lo |= (b & 127) << shift;
		if ((b & 128) == 0) {
			this.pos = pos;
			this.assertBounds();
			this.varint64Lo = lo;
			this.varint64Hi = hi;
			return;
		}
	}
	const middleByte = buf[pos++];
	lo |= (middleByte & 15) << 28;
	hi = (middleByte & 112) >> 4;
	if ((middleByte & 128) == 0) {
		this.pos = pos;
		this.assertBounds();
		this.varint64Lo = lo;
		this.varint64Hi = hi;
		return;
	}
	for (let shift = 3; shift <= 31; shift += 7) {
		const b = buf[pos++];
		hi |= (b & 127) << shift;
		if ((b & 128) == 0) {
			this.pos = pos;
			this.assertBounds();
			this.varint64Lo = lo;
			this.varint64Hi = hi;
			return;
		}
	}
	throw new Error("invalid varint");
}
/**
* Parse decimal string of 64 bit integer value as two JS numbers.
*
* Copyright 2008 Google Inc.  All rights reserved.
*
* See https://github.com/protocolbuffers/protobuf-javascript/blob/a428c58273abad07c66071d9753bc4d1289de426/experimental/runtime/int64.js#L10
*/
function int64FromString(dec) {
	const minus = dec[0] === "-";
	if (minus) dec = dec.slice(1);
	const base = 1e6;
	let lowBits = 0;
	let highBits = 0;
	function add1e6digit(begin, end) {
		const digit1e6 = Number(dec.slice(begin, end));
		highBits *= base;
		lowBits = lowBits * base + digit1e6;
		if (lowBits >= TWO_PWR_32_DBL) {
			highBits = highBits + (lowBits / TWO_PWR_32_DBL | 0);
			lowBits = lowBits % TWO_PWR_32_DBL;
		}
	}
	add1e6digit(-24, -18);
	add1e6digit(-18, -12);
	add1e6digit(-12, -6);
	add1e6digit(-6);
	return minus ? negate(lowBits, highBits) : newBits(lowBits, highBits);
}
/**
* Losslessly converts a 64-bit signed integer in 32:32 split representation
* into a decimal string.
*
* Copyright 2008 Google Inc.  All rights reserved.
*
* See https://github.com/protocolbuffers/protobuf-javascript/blob/a428c58273abad07c66071d9753bc4d1289de426/experimental/runtime/int64.js#L10
*/
function int64ToString(lo, hi) {
	let bits = newBits(lo, hi);
	const negative = bits.hi & 0x80000000;
	if (negative) bits = negate(bits.lo, bits.hi);
	const result = uInt64ToString(bits.lo, bits.hi);
	return negative ? "-" + result : result;
}
/**
* Losslessly converts a 64-bit unsigned integer in 32:32 split representation
* into a decimal string.
*
* Copyright 2008 Google Inc.  All rights reserved.
*
* See https://github.com/protocolbuffers/protobuf-javascript/blob/a428c58273abad07c66071d9753bc4d1289de426/experimental/runtime/int64.js#L10
*/
function uInt64ToString(lo, hi) {
	({lo, hi} = toUnsigned(lo, hi));
	if (hi <= 2097151) return String(TWO_PWR_32_DBL * hi + lo);
	const low = lo & 0xffffff;
	const mid = (lo >>> 24 | hi << 8) & 0xffffff;
	const high = hi >> 16 & 65535;
	let digitA = low + mid * 6777216 + high * 6710656;
	let digitB = mid + high * 8147497;
	let digitC = high * 2;
	const base = 1e7;
	if (digitA >= base) {
		digitB += Math.floor(digitA / base);
		digitA %= base;
	}
	if (digitB >= base) {
		digitC += Math.floor(digitB / base);
		digitB %= base;
	}
	return digitC.toString() + decimalFrom1e7WithLeadingZeros(digitB) + decimalFrom1e7WithLeadingZeros(digitA);
}
function toUnsigned(lo, hi) {
	return {
		lo: lo >>> 0,
		hi: hi >>> 0
	};
}
function newBits(lo, hi) {
	return {
		lo: lo | 0,
		hi: hi | 0
	};
}
/**
* Returns two's compliment negation of input.
* @see https://developer.mozilla.org/en-US/docs/Web/JavaScript/Reference/Operators/Bitwise_Operators#Signed_32-bit_integers
*/
function negate(lowBits, highBits) {
	highBits = ~highBits;
	if (lowBits) lowBits = ~lowBits + 1;
	else highBits += 1;
	return newBits(lowBits, highBits);
}
/**
* Write a 32 bit varint, signed or unsigned. Same as `varint64write(0, value, bytes)`
*
* Copyright 2008 Google Inc.  All rights reserved.
*
* See https://github.com/protocolbuffers/protobuf/blob/1b18833f4f2a2f681f4e4a25cdf3b0a43115ec26/js/binary/encoder.js#L144
*/
function varint32write(value, bytes) {
	if (value >>> 0 < 128) {
		bytes.push(value);
		return;
	}
	if (value >= 0) {
		while (value > 127) {
			bytes.push(value & 127 | 128);
			value = value >>> 7;
		}
		bytes.push(value);
	} else {
		for (let i = 0; i < 9; i++) {
			bytes.push(value & 127 | 128);
			value = value >> 7;
		}
		bytes.push(1);
	}
}
/**
* Read an unsigned 32 bit varint.
*
* See https://github.com/protocolbuffers/protobuf/blob/8a71927d74a4ce34efe2d8769fda198f52d20d12/js/experimental/runtime/kernel/buffer_decoder.js#L220
*/
function varint32read() {
	let b = this.buf[this.pos++];
	if ((b & 128) === 0) {
		this.assertBounds();
		return b;
	}
	let result = b & 127;
	b = this.buf[this.pos++];
	result |= (b & 127) << 7;
	if ((b & 128) === 0) {
		this.assertBounds();
		return result;
	}
	b = this.buf[this.pos++];
	result |= (b & 127) << 14;
	if ((b & 128) === 0) {
		this.assertBounds();
		return result;
	}
	b = this.buf[this.pos++];
	result |= (b & 127) << 21;
	if ((b & 128) === 0) {
		this.assertBounds();
		return result;
	}
	b = this.buf[this.pos++];
	result |= (b & 15) << 28;
	for (let readBytes = 5; (b & 128) !== 0 && readBytes < 10; readBytes++) b = this.buf[this.pos++];
	if ((b & 128) !== 0) throw new Error("invalid varint");
	this.assertBounds();
	return result >>> 0;
}
var TWO_PWR_32_DBL, decimalFrom1e7WithLeadingZeros;
var init_varint = __esmMin((() => {
	TWO_PWR_32_DBL = 4294967296;
	/**
	* Returns decimal representation of digit1e7 with leading zeros.
	*/
	decimalFrom1e7WithLeadingZeros = (digit1e7) => {
		const partial = String(digit1e7);
		return "0000000".slice(partial.length) + partial;
	};
}));
function makeInt64Support() {
	const dv = /* @__PURE__ */ new DataView(/* @__PURE__ */ new ArrayBuffer(8));
	if (typeof BigInt === "function" && typeof dv.getBigInt64 === "function" && typeof dv.getBigUint64 === "function" && typeof dv.setBigInt64 === "function" && typeof dv.setBigUint64 === "function" && (!!globalThis.Deno || !!globalThis.Bun || typeof process != "object" || typeof process.env != "object" || process.env.BUF_BIGINT_DISABLE !== "1")) {
		const MIN = BigInt("-9223372036854775808");
		const MAX = BigInt("9223372036854775807");
		const UMIN = BigInt("0");
		const UMAX = BigInt("18446744073709551615");
		return {
			zero: BigInt(0),
			supported: true,
			parse(value) {
				const bi = typeof value == "bigint" ? value : BigInt(value);
				if (bi > MAX || bi < MIN) throw new Error(`invalid int64: ${value}`);
				return bi;
			},
			uParse(value) {
				const bi = typeof value == "bigint" ? value : BigInt(value);
				if (bi > UMAX || bi < UMIN) throw new Error(`invalid uint64: ${value}`);
				return bi;
			},
			enc(value) {
				dv.setBigInt64(0, this.parse(value), true);
				return {
					lo: dv.getInt32(0, true),
					hi: dv.getInt32(4, true)
				};
			},
			uEnc(value) {
				dv.setBigInt64(0, this.uParse(value), true);
				return {
					lo: dv.getInt32(0, true),
					hi: dv.getInt32(4, true)
				};
			},
			dec(lo, hi) {
				dv.setInt32(0, lo, true);
				dv.setInt32(4, hi, true);
				return dv.getBigInt64(0, true);
			},
			uDec(lo, hi) {
				dv.setInt32(0, lo, true);
				dv.setInt32(4, hi, true);
				return dv.getBigUint64(0, true);
			}
		};
	}
	return {
		zero: "0",
		supported: false,
		parse(value) {
			if (typeof value != "string") value = value.toString();
			assertInt64String(value);
			return value;
		},
		uParse(value) {
			if (typeof value != "string") value = value.toString();
			assertUInt64String(value);
			return value;
		},
		enc(value) {
			if (typeof value != "string") value = value.toString();
			assertInt64String(value);
			return int64FromString(value);
		},
		uEnc(value) {
			if (typeof value != "string") value = value.toString();
			assertUInt64String(value);
			return int64FromString(value);
		},
		dec(lo, hi) {
			return int64ToString(lo, hi);
		},
		uDec(lo, hi) {
			return uInt64ToString(lo, hi);
		}
	};
}
function assertInt64String(value) {
	if (!/^-?[0-9]+$/.test(value)) throw new Error("invalid int64: " + value);
}
function assertUInt64String(value) {
	if (!/^[0-9]+$/.test(value)) throw new Error("invalid uint64: " + value);
}
var protoInt64;
var init_proto_int64 = __esmMin((() => {
	init_varint();
	/**
	* Int64Support for the current environment.
	*/
	protoInt64 = /*@__PURE__*/ makeInt64Support();
}));
var ScalarType;
var init_descriptors = __esmMin((() => {
	(function(ScalarType) {
		ScalarType[ScalarType["DOUBLE"] = 1] = "DOUBLE";
		ScalarType[ScalarType["FLOAT"] = 2] = "FLOAT";
		ScalarType[ScalarType["INT64"] = 3] = "INT64";
		ScalarType[ScalarType["UINT64"] = 4] = "UINT64";
		ScalarType[ScalarType["INT32"] = 5] = "INT32";
		ScalarType[ScalarType["FIXED64"] = 6] = "FIXED64";
		ScalarType[ScalarType["FIXED32"] = 7] = "FIXED32";
		ScalarType[ScalarType["BOOL"] = 8] = "BOOL";
		ScalarType[ScalarType["STRING"] = 9] = "STRING";
		ScalarType[ScalarType["BYTES"] = 12] = "BYTES";
		ScalarType[ScalarType["UINT32"] = 13] = "UINT32";
		ScalarType[ScalarType["SFIXED32"] = 15] = "SFIXED32";
		ScalarType[ScalarType["SFIXED64"] = 16] = "SFIXED64";
		ScalarType[ScalarType["SINT32"] = 17] = "SINT32";
		ScalarType[ScalarType["SINT64"] = 18] = "SINT64";
	})(ScalarType || (ScalarType = {}));
}));
/**
* Returns the zero value for the given scalar type, the value a field of this
* type has when unset: 0 for numeric types, "" for strings, false for
* booleans, and an empty Uint8Array for bytes. For 64-bit integer types, the
* result is "0" when longAsString is true, otherwise 0n.
*
* This is the type's zero value, not a proto2 custom field default. For float
* and double it is +0; isScalarZeroValue treats only +0, not -0, as this value.
*/
function scalarZeroValue(type, longAsString) {
	switch (type) {
		case ScalarType.STRING: return "";
		case ScalarType.BOOL: return false;
		case ScalarType.DOUBLE:
		case ScalarType.FLOAT: return 0;
		case ScalarType.INT64:
		case ScalarType.UINT64:
		case ScalarType.SFIXED64:
		case ScalarType.FIXED64:
		case ScalarType.SINT64: return longAsString ? "0" : protoInt64.zero;
		case ScalarType.BYTES: return /* @__PURE__ */ new Uint8Array(0);
		default: return 0;
	}
}
/**
* Returns true if the value is the zero value for the given scalar type: `0`
* for numeric types, `false` for booleans, `""` for strings, and an empty
* Uint8Array for bytes.
*
* This is the implicit-presence default check. A singular field with implicit
* presence is treated as unset, and omitted from the wire, when its value is
* the zero value. With explicit presence, or in repeated and map fields,
* presence is structural and this function does not apply.
*
* Note that -0 is NOT a zero value for float and double: under implicit
* presence, +0 is omitted from the wire but -0 is written, following the
* proto3 specification. As a result this can disagree with scalarEquals, which
* compares by value and treats -0 as equal to 0.
*/
function isScalarZeroValue(type, value) {
	switch (type) {
		case ScalarType.BOOL: return value === false;
		case ScalarType.STRING: return value === "";
		case ScalarType.BYTES: return value instanceof Uint8Array && !value.byteLength;
		case ScalarType.DOUBLE:
		case ScalarType.FLOAT: return Object.is(value, 0);
		default: return value == 0;
	}
}
var init_scalar$1 = __esmMin((() => {
	init_proto_int64();
	init_descriptors();
}));
/**
* Return the selected field of a oneof group.
*
* @private
*/
function unsafeOneofCase(target, oneof) {
	const c = target[oneof.localName].case;
	if (c === void 0) return c;
	return oneof.fields.find((f) => f.localName === c);
}
/**
* Returns true if the field is set.
*
* @private
*/
function unsafeIsSet(target, field) {
	const name = field.localName;
	if (field.oneof) return target[field.oneof.localName].case === name;
	if (field.presence != IMPLICIT$3) return target[name] !== void 0 && Object.prototype.hasOwnProperty.call(target, name);
	switch (field.fieldKind) {
		case "list": return target[name].length > 0;
		case "map": return Object.keys(target[name]).length > 0;
		case "scalar": return !isScalarZeroValue(field.scalar, target[name]);
		case "enum": return target[name] !== field.enum.values[0].number;
	}
	throw new Error("message field with implicit presence");
}
/**
* Returns true if the field is set, but only for singular fields with explicit
* presence (proto2).
*
* @private
*/
function unsafeIsSetExplicit(target, localName) {
	return Object.prototype.hasOwnProperty.call(target, localName) && target[localName] !== void 0;
}
/**
* Return a field value, respecting oneof groups.
*
* @private
*/
function unsafeGet(target, field) {
	if (field.oneof) {
		const oneof = target[field.oneof.localName];
		if (oneof.case === field.localName) return oneof.value;
		return;
	}
	return target[field.localName];
}
/**
* Set a field value, respecting oneof groups.
*
* @private
*/
function unsafeSet(target, field, value) {
	if (field.oneof) target[field.oneof.localName] = {
		case: field.localName,
		value
	};
	else target[field.localName] = value;
}
/**
* Set a property, treating __proto__ as an own data property.
*
* @private
*/
function setOwn(obj, key, value) {
	if (key === "__proto__") Object.defineProperty(obj, "__proto__", {
		value,
		writable: true,
		enumerable: true,
		configurable: true
	});
	else obj[key] = value;
}
/**
* Get a property, disregarding inherited members.
*
* @private
*/
function getOwn(obj, key) {
	return Object.prototype.hasOwnProperty.call(obj, key) ? obj[key] : void 0;
}
/**
* Resets the field, so that unsafeIsSet() will return false.
*
* @private
*/
function unsafeClear(target, field) {
	const name = field.localName;
	if (field.oneof) {
		const oneofLocalName = field.oneof.localName;
		if (target[oneofLocalName].case === name) target[oneofLocalName] = { case: void 0 };
	} else if (field.presence != IMPLICIT$3) delete target[name];
	else switch (field.fieldKind) {
		case "map":
			target[name] = {};
			break;
		case "list":
			target[name] = [];
			break;
		case "enum":
			target[name] = field.enum.values[0].number;
			break;
		case "scalar": target[name] = scalarZeroValue(field.scalar, field.longAsString);
	}
}
var IMPLICIT$3, unsafeLocal;
var init_unsafe = __esmMin((() => {
	init_scalar$1();
	IMPLICIT$3 = 2;
	unsafeLocal = Symbol.for("reflect unsafe local");
}));
/**
* @private
*/
function restoreJsonNames(message) {
	for (const f of message.field) if (!unsafeIsSetExplicit(f, "jsonName")) f.jsonName = protoCamelCase(f.name);
	message.nestedType.forEach(restoreJsonNames);
}
var init_restore_json_names = __esmMin((() => {
	init_names();
	init_unsafe();
}));
/**
* Parse an enum value from the Protobuf text format.
*
* @private
*/
function parseTextFormatEnumValue(descEnum, value) {
	const enumValue = descEnum.values.find((v) => v.name === value);
	if (!enumValue) throw new Error(`cannot parse ${descEnum} default value: ${value}`);
	return enumValue.number;
}
/**
* Parse a scalar value from the Protobuf text format.
*
* @private
*/
function parseTextFormatScalarValue(type, value) {
	switch (type) {
		case ScalarType.STRING: return value;
		case ScalarType.BYTES: {
			const u = unescapeBytesDefaultValue(value);
			if (u === false) throw new Error(`cannot parse ${ScalarType[type]} default value: ${value}`);
			return u;
		}
		case ScalarType.INT64:
		case ScalarType.SFIXED64:
		case ScalarType.SINT64: return protoInt64.parse(value);
		case ScalarType.UINT64:
		case ScalarType.FIXED64: return protoInt64.uParse(value);
		case ScalarType.DOUBLE:
		case ScalarType.FLOAT: switch (value) {
			case "inf": return Number.POSITIVE_INFINITY;
			case "-inf": return Number.NEGATIVE_INFINITY;
			case "nan": return NaN;
			default: return parseFloat(value);
		}
		case ScalarType.BOOL: return value === "true";
		case ScalarType.INT32:
		case ScalarType.UINT32:
		case ScalarType.SINT32:
		case ScalarType.FIXED32:
		case ScalarType.SFIXED32: return parseInt(value, 10);
	}
}
/**
* Parses a text-encoded default value (proto2) of a BYTES field.
*/
function unescapeBytesDefaultValue(str) {
	const b = [];
	const input = {
		tail: str,
		c: "",
		next() {
			if (this.tail.length == 0) return false;
			this.c = this.tail[0];
			this.tail = this.tail.substring(1);
			return true;
		},
		take(n) {
			if (this.tail.length >= n) {
				const r = this.tail.substring(0, n);
				this.tail = this.tail.substring(n);
				return r;
			}
			return false;
		}
	};
	while (input.next()) switch (input.c) {
		case "\\":
			if (input.next()) switch (input.c) {
				case "\\":
					b.push(input.c.charCodeAt(0));
					break;
				case "b":
					b.push(8);
					break;
				case "f":
					b.push(12);
					break;
				case "n":
					b.push(10);
					break;
				case "r":
					b.push(13);
					break;
				case "t":
					b.push(9);
					break;
				case "v":
					b.push(11);
					break;
				case "0":
				case "1":
				case "2":
				case "3":
				case "4":
				case "5":
				case "6":
				case "7": {
					const s = input.c;
					const t = input.take(2);
					if (t === false) return false;
					const n = parseInt(s + t, 8);
					if (Number.isNaN(n)) return false;
					b.push(n);
					break;
				}
				case "x": {
					const s = input.c;
					const t = input.take(2);
					if (t === false) return false;
					const n = parseInt(s + t, 16);
					if (Number.isNaN(n)) return false;
					b.push(n);
					break;
				}
				case "u": {
					const s = input.c;
					const t = input.take(4);
					if (t === false) return false;
					const n = parseInt(s + t, 16);
					if (Number.isNaN(n)) return false;
					const chunk = /* @__PURE__ */ new Uint8Array(4);
					new DataView(chunk.buffer).setInt32(0, n, true);
					b.push(chunk[0], chunk[1], chunk[2], chunk[3]);
					break;
				}
				case "U": {
					const s = input.c;
					const t = input.take(8);
					if (t === false) return false;
					const tc = protoInt64.uEnc(s + t);
					const chunk = /* @__PURE__ */ new Uint8Array(8);
					const view = new DataView(chunk.buffer);
					view.setInt32(0, tc.lo, true);
					view.setInt32(4, tc.hi, true);
					b.push(chunk[0], chunk[1], chunk[2], chunk[3], chunk[4], chunk[5], chunk[6], chunk[7]);
					break;
				}
			}
			break;
		default: b.push(input.c.charCodeAt(0));
	}
	return new Uint8Array(b);
}
var init_text_format = __esmMin((() => {
	init_descriptors();
	init_proto_int64();
}));
/**
* Iterate over all types - enumerations, extensions, services, messages -
* and enumerations, extensions and messages nested in messages.
*/
function* nestedTypes(desc) {
	switch (desc.kind) {
		case "file":
			for (const message of desc.messages) {
				yield message;
				yield* nestedTypes(message);
			}
			yield* desc.enums;
			yield* desc.services;
			yield* desc.extensions;
			break;
		case "message":
			for (const message of desc.nestedMessages) {
				yield message;
				yield* nestedTypes(message);
			}
			yield* desc.nestedEnums;
			yield* desc.nestedExtensions;
	}
}
/**
* Protobuf-ES requires the Text Encoding API to convert UTF-8 from and to
* binary. This WHATWG API is widely available, but it is not part of the
* ECMAScript standard. This function used to be the way to supply an
* implementation on runtimes that do not provide one.
*
* It only configures the copy of the library it is imported from. To provide
* the encoding API for every copy of Protobuf-ES in an isolate, install
* `TextEncoder` (with the methods `encode` and optionally `encodeInto`) and
* `TextDecoder` (with the `fatal: true` and `ignoreBOM: true` constructor
* arguments and the `decode` method) on `globalThis`.
*
* Providing `encodeUtf8Into` is optional for backwards compatibility. If it
* is omitted, we emulate it with a wrapper that calls `encodeUtf8`.
*
* Note that the Text Encoding API does not provide a way to validate UTF-8.
* Our implementation uses String.prototype.isWellFormed, and falls back
* to use encodeURIComponent().
*
* @deprecated Install `TextEncoder` and `TextDecoder` on `globalThis` instead.
*/
function configureTextEncoding(textEncoding) {
	var _a;
	te = Object.assign(Object.assign({}, textEncoding), { encodeUtf8Into: (_a = textEncoding.encodeUtf8Into) !== null && _a !== void 0 ? _a : emulateEncodeInto(textEncoding.encodeUtf8.bind(textEncoding)) });
}
function getTextEncoding() {
	if (!te) {
		const globals = globalThis;
		if (!globals.TextEncoder || !globals.TextDecoder) throw new Error("encoding API missing: install TextEncoder and TextDecoder on globalThis");
		const textEncoder = new globals.TextEncoder();
		const textDecoder = new globals.TextDecoder("utf-8", { ignoreBOM: true });
		let textDecoderStrict;
		const config = {
			encodeUtf8(text) {
				return textEncoder.encode(text);
			},
			decodeUtf8(bytes, strict) {
				if (strict) {
					if (!textDecoderStrict) textDecoderStrict = new globals.TextDecoder("utf-8", {
						fatal: true,
						ignoreBOM: true
					});
					return textDecoderStrict.decode(bytes);
				}
				return textDecoder.decode(bytes);
			},
			checkUtf8(text) {
				try {
					encodeURIComponent(text);
					return true;
				} catch (_) {
					return false;
				}
			}
		};
		if (textEncoder.encodeInto) config.encodeUtf8Into = textEncoder.encodeInto.bind(textEncoder);
		const nativeStringIsWellFormed = String.prototype.isWellFormed;
		if (nativeStringIsWellFormed) config.checkUtf8 = (text) => {
			return nativeStringIsWellFormed.call(text);
		};
		configureTextEncoding(config);
	}
	return te;
}
/**
* Simplistic polyfill for encodeUtf8Into.
*
* @private
*/
function emulateEncodeInto(encodeUtf8) {
	return (text, dest) => {
		const bytes = encodeUtf8(text);
		dest.set(bytes);
		return { written: bytes.byteLength };
	};
}
var te;
var init_text_encoding = __esmMin((() => {}));
/**
* Number of bytes needed to encode `value` as an unsigned 32-bit varint.
*/
function varint32Size(value) {
	if (value < 128) return 1;
	if (value < 16384) return 2;
	if (value < 2097152) return 3;
	if (value < 268435456) return 4;
	return 5;
}
/**
* Assert a valid signed protobuf 32-bit integer as a number or string.
*/
function assertInt32(arg) {
	if (typeof arg == "string") arg = Number(arg);
	else if (typeof arg != "number") throw new Error("invalid int32: " + typeof arg);
	if (!Number.isInteger(arg) || arg > 0x7fffffff || arg < -0x80000000) throw new Error("invalid int32: " + arg);
}
/**
* Assert a valid unsigned protobuf 32-bit integer as a number or string.
*/
function assertUInt32(arg) {
	if (typeof arg == "string") arg = Number(arg);
	else if (typeof arg != "number") throw new Error("invalid uint32: " + typeof arg);
	if (!Number.isInteger(arg) || arg > 0xffffffff || arg < 0) throw new Error("invalid uint32: " + arg);
}
/**
* Assert a valid protobuf float32 value as a number or string.
*/
function assertFloat32(arg) {
	if (typeof arg == "string") {
		const o = arg;
		arg = Number(arg);
		if (Number.isNaN(arg) && o !== "NaN") throw new Error("invalid float32: " + o);
	} else if (typeof arg != "number") throw new Error("invalid float32: " + typeof arg);
	if (!Number.isFinite(Math.fround(arg)) && Number.isFinite(arg)) throw new Error("invalid float32: " + arg);
}
var WireType, BinaryWriter, INITIAL_SIZE, DEFAULT_LEN_PREFIX_SIZE, EMPTY_BUFFER, EMPTY_VIEW, ASCII_MAX_LENGTH, BinaryReader;
var init_binary_encoding = __esmMin((() => {
	init_varint();
	init_proto_int64();
	init_text_encoding();
	(function(WireType) {
		/**
		* Used for int32, int64, uint32, uint64, sint32, sint64, bool, enum
		*/
		WireType[WireType["Varint"] = 0] = "Varint";
		/**
		* Used for fixed64, sfixed64, double.
		* Always 8 bytes with little-endian byte order.
		*/
		WireType[WireType["Bit64"] = 1] = "Bit64";
		/**
		* Used for string, bytes, embedded messages, packed repeated fields
		*
		* Only repeated numeric types (types which use the varint, 32-bit,
		* or 64-bit wire types) can be packed. In proto3, such fields are
		* packed by default.
		*/
		WireType[WireType["LengthDelimited"] = 2] = "LengthDelimited";
		/**
		* Start of a tag-delimited aggregate, such as a proto2 group, or a message
		* in editions with message_encoding = DELIMITED.
		*/
		WireType[WireType["StartGroup"] = 3] = "StartGroup";
		/**
		* End of a tag-delimited aggregate.
		*/
		WireType[WireType["EndGroup"] = 4] = "EndGroup";
		/**
		* Used for fixed32, sfixed32, float.
		* Always 4 bytes with little-endian byte order.
		*/
		WireType[WireType["Bit32"] = 5] = "Bit32";
	})(WireType || (WireType = {}));
	BinaryWriter = class {
		constructor(encodeUtf8) {
			/**
			* Previous fork positions (the write position at the time
			* `fork()` was called).
			*/
			this.stackPos = [];
			this.encodeUtf8Into = encodeUtf8 ? emulateEncodeInto(encodeUtf8) : getTextEncoding().encodeUtf8Into;
			this.buffer = EMPTY_BUFFER;
			this.viewCache = EMPTY_VIEW;
			this.pos = 0;
		}
		ensureCapacity(size) {
			const required = this.pos + size;
			if (required > this.buffer.length) {
				let newLen = this.buffer.length || INITIAL_SIZE;
				while (newLen < required) newLen *= 2;
				const newBuf = new Uint8Array(newLen);
				if (this.pos > 0) newBuf.set(this.buffer);
				this.buffer = newBuf;
			}
		}
		/**
		* The DataView over `buffer`, rebuilt only if the buffer has grown since it
		* was last used.
		*/
		view() {
			const bytes = this.buffer;
			const view = this.viewCache;
			if (view.byteLength === bytes.byteLength) return view;
			const newView = new DataView(bytes.buffer);
			this.viewCache = newView;
			return newView;
		}
		/**
		* Return all bytes written and reset this writer.
		*/
		finish() {
			const result = this.buffer.slice(0, this.pos);
			this.pos = 0;
			this.stackPos = [];
			return result;
		}
		/**
		* Start a new fork for length-delimited data like a message
		* or a packed repeated field.
		*
		* Must be joined later with `join()`.
		*/
		fork() {
			this.stackPos.push(this.pos);
			this.ensureCapacity(DEFAULT_LEN_PREFIX_SIZE);
			this.buffer[this.pos++] = 0;
			return this;
		}
		/**
		* Join the last fork. Write its length and bytes, then
		* return to the previous state.
		*/
		join() {
			const forkPos = this.stackPos.pop();
			if (forkPos === void 0) throw new Error("invalid state, fork stack empty");
			const len = this.pos - forkPos - DEFAULT_LEN_PREFIX_SIZE;
			const lenPrefixSize = varint32Size(len);
			if (lenPrefixSize > DEFAULT_LEN_PREFIX_SIZE) {
				this.ensureCapacity(lenPrefixSize - DEFAULT_LEN_PREFIX_SIZE);
				this.buffer.copyWithin(forkPos + lenPrefixSize, forkPos + DEFAULT_LEN_PREFIX_SIZE, this.pos);
			}
			this.pos = forkPos;
			this.uint32(len);
			this.pos += len;
			return this;
		}
		/**
		* Writes a tag (field number and wire type).
		*
		* Equivalent to `uint32( (fieldNo << 3 | type) >>> 0 )`.
		*
		* Generated code should compute the tag ahead of time and call `uint32()`.
		*/
		tag(fieldNo, type) {
			return this.uint32((fieldNo << 3 | type) >>> 0);
		}
		/**
		* Write a chunk of raw bytes.
		*/
		raw(chunk) {
			this.ensureCapacity(chunk.length);
			this.buffer.set(chunk, this.pos);
			this.pos += chunk.length;
			return this;
		}
		/**
		* Write a `uint32` value, an unsigned 32 bit varint.
		*/
		uint32(value) {
			assertUInt32(value);
			this.ensureCapacity(5);
			if (value < 128) {
				this.buffer[this.pos++] = value;
				return this;
			}
			while (value > 127) {
				this.buffer[this.pos++] = value & 127 | 128;
				value >>>= 7;
			}
			this.buffer[this.pos++] = value;
			return this;
		}
		/**
		* Write a `int32` value, a signed 32 bit varint.
		*/
		int32(value) {
			assertInt32(value);
			if (value >= 0) return this.uint32(value);
			this.ensureCapacity(10);
			for (let i = 0; i < 9; i++) {
				this.buffer[this.pos++] = value & 127 | 128;
				value >>= 7;
			}
			this.buffer[this.pos++] = 1;
			return this;
		}
		/**
		* Write a `bool` value, a varint.
		*/
		bool(value) {
			this.ensureCapacity(1);
			this.buffer[this.pos++] = value ? 1 : 0;
			return this;
		}
		/**
		* Write a `bytes` value, length-delimited arbitrary data.
		*/
		bytes(value) {
			this.uint32(value.byteLength);
			return this.raw(value);
		}
		/**
		* Write a `string` value, length-delimited data converted to UTF-8 text.
		*/
		string(value) {
			if (typeof value !== "string") value = String(value);
			const len = value.length;
			if (len <= ASCII_MAX_LENGTH) {
				this.ensureCapacity(len + 1);
				const ascii = this.buffer;
				let pos = this.pos;
				ascii[pos++] = len;
				let i = 0;
				for (; i < len; i++) {
					const code = value.charCodeAt(i);
					if (code > 127) break;
					ascii[pos++] = code;
				}
				if (i == len) {
					this.pos = pos;
					return this;
				}
			}
			this.ensureCapacity(len * 3 + 5);
			const lenPrefixSizeGuess = varint32Size(len);
			const buf = this.buffer;
			const start = this.pos;
			const { written } = this.encodeUtf8Into(value, buf.subarray(start + lenPrefixSizeGuess));
			const lenPrefixSize = varint32Size(written);
			if (lenPrefixSize != lenPrefixSizeGuess) buf.copyWithin(start + lenPrefixSize, start + lenPrefixSizeGuess, start + lenPrefixSizeGuess + written);
			this.uint32(written);
			this.pos += written;
			return this;
		}
		/**
		* Write a `float` value, 32-bit floating point number.
		*/
		float(value) {
			assertFloat32(value);
			this.ensureCapacity(4);
			this.view().setFloat32(this.pos, value, true);
			this.pos += 4;
			return this;
		}
		/**
		* Write a `double` value, a 64-bit floating point number.
		*/
		double(value) {
			this.ensureCapacity(8);
			this.view().setFloat64(this.pos, value, true);
			this.pos += 8;
			return this;
		}
		/**
		* Write a `fixed32` value, an unsigned, fixed-length 32-bit integer.
		*/
		fixed32(value) {
			assertUInt32(value);
			this.ensureCapacity(4);
			this.view().setUint32(this.pos, value, true);
			this.pos += 4;
			return this;
		}
		/**
		* Write a `sfixed32` value, a signed, fixed-length 32-bit integer.
		*/
		sfixed32(value) {
			assertInt32(value);
			this.ensureCapacity(4);
			this.view().setInt32(this.pos, value, true);
			this.pos += 4;
			return this;
		}
		/**
		* Write a `sint32` value, a signed, zigzag-encoded 32-bit varint.
		*/
		sint32(value) {
			assertInt32(value);
			return this.uint32((value << 1 ^ value >> 31) >>> 0);
		}
		/**
		* Write a `sfixed64` value, a signed, fixed-length 64-bit integer.
		*/
		sfixed64(value) {
			const tc = protoInt64.enc(value);
			this.ensureCapacity(8);
			const view = this.view();
			view.setInt32(this.pos, tc.lo, true);
			view.setInt32(this.pos + 4, tc.hi, true);
			this.pos += 8;
			return this;
		}
		/**
		* Write a `fixed64` value, an unsigned, fixed-length 64 bit integer.
		*/
		fixed64(value) {
			const tc = protoInt64.uEnc(value);
			this.ensureCapacity(8);
			const view = this.view();
			view.setInt32(this.pos, tc.lo, true);
			view.setInt32(this.pos + 4, tc.hi, true);
			this.pos += 8;
			return this;
		}
		/**
		* Write a `int64` value, a signed 64-bit varint.
		*/
		int64(value) {
			const tc = protoInt64.enc(value);
			return this.writeVarint64(tc.lo, tc.hi);
		}
		/**
		* Write a `sint64` value, a signed, zig-zag-encoded 64-bit varint.
		*/
		sint64(value) {
			const tc = protoInt64.enc(value), sign = tc.hi >> 31, lo = tc.lo << 1 ^ sign, hi = (tc.hi << 1 | tc.lo >>> 31) ^ sign;
			return this.writeVarint64(lo, hi);
		}
		/**
		* Write a `uint64` value, an unsigned 64-bit varint.
		*/
		uint64(value) {
			const tc = protoInt64.uEnc(value);
			return this.writeVarint64(tc.lo, tc.hi);
		}
		/**
		* Write a 64-bit varint directly into the buffer. Accepts the value as
		* split low/high 32-bit words.
		*
		* Ported from varint64write() to avoid the intermediate number[] buffer.
		* See https://github.com/protocolbuffers/protobuf/blob/8a71927d74a4ce34efe2d8769fda198f52d20d12/js/experimental/runtime/kernel/writer.js#L344
		*/
		writeVarint64(lo, hi) {
			this.ensureCapacity(10);
			const buf = this.buffer;
			let pos = this.pos;
			for (let i = 0; i < 28; i = i + 7) {
				const shift = lo >>> i;
				const hasNext = !(shift >>> 7 == 0 && hi == 0);
				buf[pos++] = (hasNext ? shift | 128 : shift) & 255;
				if (!hasNext) {
					this.pos = pos;
					return this;
				}
			}
			const splitBits = lo >>> 28 & 15 | (hi & 7) << 4;
			const hasMoreBits = !(hi >> 3 == 0);
			buf[pos++] = (hasMoreBits ? splitBits | 128 : splitBits) & 255;
			if (!hasMoreBits) {
				this.pos = pos;
				return this;
			}
			for (let i = 3; i < 31; i = i + 7) {
				const shift = hi >>> i;
				const hasNext = !(shift >>> 7 == 0);
				buf[pos++] = (hasNext ? shift | 128 : shift) & 255;
				if (!hasNext) {
					this.pos = pos;
					return this;
				}
			}
			buf[pos++] = hi >>> 31 & 1;
			this.pos = pos;
			return this;
		}
	};
	/**
	* Capacity of the buffer allocated by the first write..
	*/
	INITIAL_SIZE = 128;
	/**
	* Bytes `fork()` reserves for the length prefix, betting that the payload will
	* be under 128 bytes. `join()` fills them in, and widens them if the bet was
	* wrong.
	*/
	DEFAULT_LEN_PREFIX_SIZE = 1;
	/**
	* Shared empty buffer used as the initial value before the first write.
	* Avoids allocating and zeroing `INITIAL_SIZE` bytes per BinaryWriter when a
	* writer is only used for a tiny message (or not used at all).
	*/
	EMPTY_BUFFER = /* @__PURE__ */ new Uint8Array(0);
	/**
	* Shared empty view, paired with `EMPTY_BUFFER`. Never written to: any
	* fixed-width write first grows the buffer, which replaces this view.
	*/
	EMPTY_VIEW = new DataView(EMPTY_BUFFER.buffer);
	/**
	* Longest string on the ASCII fast paths. Must stay below 0x80, so
	* that the writer's length prefix always fits a single varint byte.
	*/
	ASCII_MAX_LENGTH = 32;
	BinaryReader = class {
		constructor(buf, decodeUtf8 = getTextEncoding().decodeUtf8) {
			this.decodeUtf8 = decodeUtf8;
			this.varint64Lo = 0;
			this.varint64Hi = 0;
			this.varint64 = varint64read;
			/**
			* Read a `uint32` field, an unsigned 32 bit varint.
			*/
			this.uint32 = varint32read;
			this.buf = buf;
			this.len = buf.length;
			this.pos = 0;
			this.view = new DataView(buf.buffer, buf.byteOffset, buf.byteLength);
		}
		/**
		* Reads a tag - field number and wire type. Tags are uint32 varints; values
		* that do not fit in uint32 are rejected.
		*/
		tag() {
			const start = this.pos;
			const tag = this.uint32();
			const bytesRead = this.pos - start;
			if (bytesRead > 5 || bytesRead == 5 && this.buf[this.pos - 1] > 15) throw new Error("illegal tag: varint overflows uint32");
			const fieldNo = tag >>> 3;
			const wireType = tag & 7;
			if (fieldNo <= 0 || wireType > 5) throw new Error("illegal tag: field no " + fieldNo + " wire type " + wireType);
			return [fieldNo, wireType];
		}
		/**
		* Skip one element and return the skipped data.
		*
		* When skipping StartGroup, provide the tags field number to check for
		* matching field number in the EndGroup tag. Recursion into nested groups
		* is guarded by the `recursionLimit` argument: When the limit is reached,
		* this method throws.
		*/
		skip(wireType, fieldNo, recursionLimit = 100) {
			let start = this.pos;
			switch (wireType) {
				case WireType.Varint:
					while (this.buf[this.pos++] & 128);
					break;
				case WireType.Bit64: this.pos += 4;
				case WireType.Bit32:
					this.pos += 4;
					break;
				case WireType.LengthDelimited:
					let len = this.uint32();
					this.pos += len;
					break;
				case WireType.StartGroup:
					if (recursionLimit <= 0) throw new Error("maximum recursion depth reached");
					for (;;) {
						const [fn, wt] = this.tag();
						if (wt === WireType.EndGroup) {
							if (fieldNo !== void 0 && fn !== fieldNo) throw new Error("invalid end group tag");
							break;
						}
						this.skip(wt, fn, recursionLimit - 1);
					}
					break;
				default: throw new Error("cant skip wire type " + wireType);
			}
			this.assertBounds();
			return this.buf.subarray(start, this.pos);
		}
		/**
		* Throws error if position in byte array is out of range.
		*/
		assertBounds() {
			if (this.pos > this.len) throw new RangeError("premature EOF");
		}
		/**
		* Read a `int32` field, a signed 32 bit varint.
		*/
		int32() {
			return this.uint32() | 0;
		}
		/**
		* Read a `sint32` field, a signed, zigzag-encoded 32-bit varint.
		*/
		sint32() {
			let zze = this.uint32();
			return zze >>> 1 ^ -(zze & 1);
		}
		/**
		* Read a `int64` field, a signed 64-bit varint.
		*/
		int64() {
			this.varint64();
			return protoInt64.dec(this.varint64Lo, this.varint64Hi);
		}
		/**
		* Read a `uint64` field, an unsigned 64-bit varint.
		*/
		uint64() {
			this.varint64();
			return protoInt64.uDec(this.varint64Lo, this.varint64Hi);
		}
		/**
		* Read a `sint64` field, a signed, zig-zag-encoded 64-bit varint.
		*/
		sint64() {
			this.varint64();
			let lo = this.varint64Lo;
			let hi = this.varint64Hi;
			let s = -(lo & 1);
			lo = (lo >>> 1 | (hi & 1) << 31) ^ s;
			hi = hi >>> 1 ^ s;
			return protoInt64.dec(lo, hi);
		}
		/**
		* Read a `bool` field, a variant.
		*/
		bool() {
			const b = this.buf[this.pos];
			if (b < 128) {
				this.pos++;
				return b !== 0;
			}
			this.varint64();
			return this.varint64Lo !== 0 || this.varint64Hi !== 0;
		}
		/**
		* Read a `fixed32` field, an unsigned, fixed-length 32-bit integer.
		*/
		fixed32() {
			return this.view.getUint32((this.pos += 4) - 4, true);
		}
		/**
		* Read a `sfixed32` field, a signed, fixed-length 32-bit integer.
		*/
		sfixed32() {
			return this.view.getInt32((this.pos += 4) - 4, true);
		}
		/**
		* Read a `fixed64` field, an unsigned, fixed-length 64 bit integer.
		*/
		fixed64() {
			return protoInt64.uDec(this.sfixed32(), this.sfixed32());
		}
		/**
		* Read a `fixed64` field, a signed, fixed-length 64-bit integer.
		*/
		sfixed64() {
			return protoInt64.dec(this.sfixed32(), this.sfixed32());
		}
		/**
		* Read a `float` field, 32-bit floating point number.
		*/
		float() {
			return this.view.getFloat32((this.pos += 4) - 4, true);
		}
		/**
		* Read a `double` field, a 64-bit floating point number.
		*/
		double() {
			return this.view.getFloat64((this.pos += 8) - 8, true);
		}
		/**
		* Read a `bytes` field, length-delimited arbitrary data.
		*/
		bytes() {
			let len = this.uint32(), start = this.pos;
			this.pos += len;
			this.assertBounds();
			return this.buf.subarray(start, start + len);
		}
		/**
		* Read a `string` field, length-delimited data converted to UTF-8 text. If
		* `strict` is true, throw on invalid UTF-8 instead of substituting U+FFFD.
		*/
		string(strict) {
			const len = this.uint32();
			const start = this.pos;
			this.pos += len;
			this.assertBounds();
			const buf = this.buf;
			if (len <= ASCII_MAX_LENGTH) {
				const codes = new Array(len);
				for (let i = 0; i < len; i++) {
					const byte = buf[start + i];
					if (byte > 127) return this.decodeUtf8(buf.subarray(start, this.pos), strict);
					codes[i] = byte;
				}
				return String.fromCharCode.apply(String, codes);
			}
			return this.decodeUtf8(buf.subarray(start, this.pos), strict);
		}
	};
}));
/**
* Create a registry from an embedded file descriptor without validating it.
* Embedded descriptors are validated when they are generated, so they are
* trusted at runtime.
*
* @private
*/
function createEmbeddedFileRegistry(fileDescriptorProto, resolve) {
	return buildFileRegistry([fileDescriptorProto, resolve]);
}
function buildFileRegistry(args, check) {
	const registry = createBaseRegistry();
	if (!args.length) return registry;
	if ("$typeName" in args[0] && args[0].$typeName == "google.protobuf.FileDescriptorSet") {
		for (const file of args[0].file) {
			check === null || check === void 0 || check(file);
			addFile(file, registry);
		}
		return registry;
	}
	if ("$typeName" in args[0]) {
		const input = args[0];
		const resolve = args[1];
		const seen = /* @__PURE__ */ new Set();
		function recurseDeps(file) {
			const deps = [];
			for (const protoFileName of file.dependency) {
				if (registry.getFile(protoFileName) != void 0) continue;
				if (seen.has(protoFileName)) continue;
				const dep = resolve(protoFileName);
				if (!dep) throw new Error(`Unable to resolve ${protoFileName}, imported by ${file.name}`);
				if ("kind" in dep) registry.addFile(dep, false, true);
				else {
					seen.add(dep.name);
					deps.push(dep);
				}
			}
			return deps.concat(...deps.map(recurseDeps));
		}
		for (const file of [input, ...recurseDeps(input)].reverse()) {
			check === null || check === void 0 || check(file);
			addFile(file, registry);
		}
	} else for (const fileReg of args) for (const file of fileReg.files) registry.addFile(file);
	return registry;
}
/**
* @private
*/
function createBaseRegistry() {
	const types = /* @__PURE__ */ new Map();
	const extendees = /* @__PURE__ */ new Map();
	const files = /* @__PURE__ */ new Map();
	return {
		kind: "registry",
		types,
		extendees,
		[Symbol.iterator]() {
			return types.values();
		},
		get files() {
			return files.values();
		},
		addFile(file, skipTypes, withDeps) {
			files.set(file.proto.name, file);
			if (!skipTypes) for (const type of nestedTypes(file)) this.add(type);
			if (withDeps) for (const f of file.dependencies) this.addFile(f, skipTypes, withDeps);
		},
		add(desc) {
			if (desc.kind == "extension") {
				let numberToExt = extendees.get(desc.extendee.typeName);
				if (!numberToExt) extendees.set(desc.extendee.typeName, numberToExt = /* @__PURE__ */ new Map());
				numberToExt.set(desc.number, desc);
			}
			types.set(desc.typeName, desc);
		},
		get(typeName) {
			return types.get(typeName);
		},
		getFile(fileName) {
			return files.get(fileName);
		},
		getMessage(typeName) {
			const t = types.get(typeName);
			return (t === null || t === void 0 ? void 0 : t.kind) == "message" ? t : void 0;
		},
		getEnum(typeName) {
			const t = types.get(typeName);
			return (t === null || t === void 0 ? void 0 : t.kind) == "enum" ? t : void 0;
		},
		getExtension(typeName) {
			const t = types.get(typeName);
			return (t === null || t === void 0 ? void 0 : t.kind) == "extension" ? t : void 0;
		},
		getExtensionFor(extendee, no) {
			var _a;
			return (_a = extendees.get(extendee.typeName)) === null || _a === void 0 ? void 0 : _a.get(no);
		},
		getService(typeName) {
			const t = types.get(typeName);
			return (t === null || t === void 0 ? void 0 : t.kind) == "service" ? t : void 0;
		}
	};
}
/**
* Create a descriptor for a file, add it to the registry.
*/
function addFile(proto, reg) {
	var _a, _b;
	const file = {
		kind: "file",
		proto,
		deprecated: (_b = (_a = proto.options) === null || _a === void 0 ? void 0 : _a.deprecated) !== null && _b !== void 0 ? _b : false,
		edition: getFileEdition(proto),
		name: proto.name.replace(/\.proto$/, ""),
		dependencies: findFileDependencies(proto, reg),
		enums: [],
		messages: [],
		extensions: [],
		services: [],
		toString() {
			return `file ${proto.name}`;
		}
	};
	const mapEntriesStore = /* @__PURE__ */ new Map();
	const mapEntries = {
		get(typeName) {
			return mapEntriesStore.get(typeName);
		},
		add(desc) {
			var _a;
			assert(((_a = desc.proto.options) === null || _a === void 0 ? void 0 : _a.mapEntry) === true);
			mapEntriesStore.set(desc.typeName, desc);
		}
	};
	for (const enumProto of proto.enumType) addEnum(enumProto, file, void 0, reg);
	for (const messageProto of proto.messageType) addMessage(messageProto, file, void 0, reg, mapEntries);
	for (const serviceProto of proto.service) addService(serviceProto, file, reg);
	addExtensions(file, reg);
	for (const mapEntry of mapEntriesStore.values()) addFields(mapEntry, reg, mapEntries);
	for (const message of file.messages) {
		addFields(message, reg, mapEntries);
		addExtensions(message, reg);
	}
	reg.addFile(file, true);
}
/**
* Create descriptors for extensions, and add them to the message / file,
* and to our cart.
* Recurses into nested types.
*/
function addExtensions(desc, reg) {
	switch (desc.kind) {
		case "file":
			for (const proto of desc.proto.extension) {
				const ext = newField(proto, desc, reg);
				desc.extensions.push(ext);
				reg.add(ext);
			}
			break;
		case "message":
			for (const proto of desc.proto.extension) {
				const ext = newField(proto, desc, reg);
				desc.nestedExtensions.push(ext);
				reg.add(ext);
			}
			for (const message of desc.nestedMessages) addExtensions(message, reg);
	}
}
/**
* Create descriptors for fields and oneof groups, and add them to the message.
* Recurses into nested types.
*/
function addFields(message, reg, mapEntries) {
	const allOneofs = message.proto.oneofDecl.map((proto) => newOneof(proto, message));
	const oneofsSeen = /* @__PURE__ */ new Set();
	for (const proto of message.proto.field) {
		const oneof = findOneof(proto, allOneofs);
		const field = newField(proto, message, reg, oneof, mapEntries);
		message.fields.push(field);
		message.field[field.localName] = field;
		if (oneof === void 0) message.members.push(field);
		else {
			oneof.fields.push(field);
			if (!oneofsSeen.has(oneof)) {
				oneofsSeen.add(oneof);
				message.members.push(oneof);
			}
		}
	}
	for (const oneof of allOneofs.filter((o) => oneofsSeen.has(o))) message.oneofs.push(oneof);
	for (const child of message.nestedMessages) addFields(child, reg, mapEntries);
}
/**
* Create a descriptor for an enumeration, and add it our cart and to the
* parent type, if any.
*/
function addEnum(proto, file, parent, reg) {
	var _a, _b, _c, _d, _e, _f, _g;
	var _h, _j;
	const sharedPrefix = findEnumSharedPrefix(proto.name, proto.value);
	const desc = {
		kind: "enum",
		proto,
		deprecated: (_b = (_a = proto.options) === null || _a === void 0 ? void 0 : _a.deprecated) !== null && _b !== void 0 ? _b : false,
		file,
		parent,
		open: true,
		name: proto.name,
		typeName: makeTypeName(proto, parent, file),
		value: {},
		values: [],
		sharedPrefix,
		toString() {
			return `enum ${this.typeName}`;
		}
	};
	desc.open = isEnumOpen(desc);
	reg.add(desc);
	for (const p of proto.value) {
		const name = p.name;
		const value = {
			kind: "enum_value",
			proto: p,
			deprecated: (_d = (_c = p.options) === null || _c === void 0 ? void 0 : _c.deprecated) !== null && _d !== void 0 ? _d : false,
			parent: desc,
			name,
			localName: safeObjectProperty(sharedPrefix == void 0 ? name : name.substring(sharedPrefix.length)),
			number: p.number,
			jsonName: (_e = findEnumValueJsonName(p)) !== null && _e !== void 0 ? _e : name,
			toString() {
				return `enum value ${desc.typeName}.${name}`;
			}
		};
		desc.values.push(value);
		(_f = (_h = desc.value)[_j = p.number]) !== null && _f !== void 0 || (_h[_j] = value);
	}
	((_g = parent === null || parent === void 0 ? void 0 : parent.nestedEnums) !== null && _g !== void 0 ? _g : file.enums).push(desc);
}
/**
* Create a descriptor for a message, including nested types, and add it to our
* cart. Note that this does not create descriptors fields.
*/
function addMessage(proto, file, parent, reg, mapEntries) {
	var _a, _b, _c, _d;
	const desc = {
		kind: "message",
		proto,
		deprecated: (_b = (_a = proto.options) === null || _a === void 0 ? void 0 : _a.deprecated) !== null && _b !== void 0 ? _b : false,
		file,
		parent,
		name: proto.name,
		typeName: makeTypeName(proto, parent, file),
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
	if (((_c = proto.options) === null || _c === void 0 ? void 0 : _c.mapEntry) === true) mapEntries.add(desc);
	else {
		((_d = parent === null || parent === void 0 ? void 0 : parent.nestedMessages) !== null && _d !== void 0 ? _d : file.messages).push(desc);
		reg.add(desc);
	}
	for (const enumProto of proto.enumType) addEnum(enumProto, file, desc, reg);
	for (const messageProto of proto.nestedType) addMessage(messageProto, file, desc, reg, mapEntries);
}
/**
* Create a descriptor for a service, including methods, and add it to our
* cart.
*/
function addService(proto, file, reg) {
	var _a, _b;
	const desc = {
		kind: "service",
		proto,
		deprecated: (_b = (_a = proto.options) === null || _a === void 0 ? void 0 : _a.deprecated) !== null && _b !== void 0 ? _b : false,
		file,
		name: proto.name,
		typeName: makeTypeName(proto, void 0, file),
		methods: [],
		method: {},
		toString() {
			return `service ${this.typeName}`;
		}
	};
	file.services.push(desc);
	reg.add(desc);
	for (const methodProto of proto.method) {
		const method = newMethod(methodProto, desc, reg);
		desc.methods.push(method);
		desc.method[method.localName] = method;
	}
}
/**
* Create a descriptor for a method.
*/
function newMethod(proto, parent, reg) {
	var _a, _b, _c, _d;
	let methodKind;
	if (proto.clientStreaming && proto.serverStreaming) methodKind = "bidi_streaming";
	else if (proto.clientStreaming) methodKind = "client_streaming";
	else if (proto.serverStreaming) methodKind = "server_streaming";
	else methodKind = "unary";
	const input = reg.getMessage(trimLeadingDot(proto.inputType));
	const output = reg.getMessage(trimLeadingDot(proto.outputType));
	assert(input, `invalid MethodDescriptorProto: input_type ${proto.inputType} not found`);
	assert(output, `invalid MethodDescriptorProto: output_type ${proto.inputType} not found`);
	const name = proto.name;
	return {
		kind: "rpc",
		proto,
		deprecated: (_b = (_a = proto.options) === null || _a === void 0 ? void 0 : _a.deprecated) !== null && _b !== void 0 ? _b : false,
		parent,
		name,
		localName: safeObjectProperty(name.length ? safeObjectProperty(name[0].toLowerCase() + name.substring(1)) : name),
		methodKind,
		input,
		output,
		idempotency: (_d = (_c = proto.options) === null || _c === void 0 ? void 0 : _c.idempotencyLevel) !== null && _d !== void 0 ? _d : IDEMPOTENCY_UNKNOWN,
		toString() {
			return `rpc ${parent.typeName}.${name}`;
		}
	};
}
/**
* Create a descriptor for a oneof group.
*/
function newOneof(proto, parent) {
	return {
		kind: "oneof",
		proto,
		deprecated: false,
		parent,
		fields: [],
		name: proto.name,
		localName: safeObjectProperty(protoCamelCase(proto.name)),
		toString() {
			return `oneof ${parent.typeName}.${this.name}`;
		}
	};
}
function newField(proto, parentOrFile, reg, oneof, mapEntries) {
	var _a, _b, _c;
	const isExtension = mapEntries === void 0;
	const field = {
		kind: "field",
		proto,
		deprecated: (_b = (_a = proto.options) === null || _a === void 0 ? void 0 : _a.deprecated) !== null && _b !== void 0 ? _b : false,
		name: proto.name,
		number: proto.number,
		scalar: void 0,
		message: void 0,
		enum: void 0,
		presence: getFieldPresence(proto, oneof, isExtension, parentOrFile),
		utf8Validation: isUtf8Validated(proto, parentOrFile),
		listKind: void 0,
		mapKind: void 0,
		mapKey: void 0,
		delimitedEncoding: void 0,
		packed: void 0,
		longAsString: false,
		getDefaultValue: void 0
	};
	let toStr;
	if (isExtension) {
		const file = parentOrFile.kind == "file" ? parentOrFile : parentOrFile.file;
		const parent = parentOrFile.kind == "file" ? void 0 : parentOrFile;
		const typeName = makeTypeName(proto, parent, file);
		field.kind = "extension";
		field.file = file;
		field.parent = parent;
		field.oneof = void 0;
		field.typeName = typeName;
		field.jsonName = `[${typeName}]`;
		toStr = () => `extension ${typeName}`;
		const extendee = reg.getMessage(trimLeadingDot(proto.extendee));
		assert(extendee, `invalid FieldDescriptorProto: extendee ${proto.extendee} not found`);
		field.extendee = extendee;
	} else {
		const parent = parentOrFile;
		assert(parent.kind == "message");
		field.parent = parent;
		field.oneof = oneof;
		field.localName = oneof ? protoCamelCase(proto.name) : safeObjectProperty(protoCamelCase(proto.name));
		field.jsonName = proto.jsonName;
		toStr = () => `field ${parent.typeName}.${proto.name}`;
	}
	Object.defineProperty(field, "toString", {
		value: toStr,
		writable: true,
		enumerable: true,
		configurable: true
	});
	const label = proto.label;
	const type = proto.type;
	const jstype = (_c = proto.options) === null || _c === void 0 ? void 0 : _c.jstype;
	if (label === LABEL_REPEATED) {
		const mapEntry = type == TYPE_MESSAGE ? mapEntries === null || mapEntries === void 0 ? void 0 : mapEntries.get(trimLeadingDot(proto.typeName)) : void 0;
		if (mapEntry) {
			field.fieldKind = "map";
			const { key, value } = findMapEntryFields(mapEntry);
			field.mapKey = key.scalar;
			field.mapKind = value.fieldKind;
			field.message = value.message;
			field.delimitedEncoding = false;
			field.enum = value.enum;
			field.scalar = value.scalar;
			return field;
		}
		field.fieldKind = "list";
		switch (type) {
			case TYPE_MESSAGE:
			case TYPE_GROUP:
				field.listKind = "message";
				field.message = reg.getMessage(trimLeadingDot(proto.typeName));
				assert(field.message);
				field.delimitedEncoding = isDelimitedEncoding(proto, parentOrFile);
				break;
			case TYPE_ENUM:
				field.listKind = "enum";
				field.enum = reg.getEnum(trimLeadingDot(proto.typeName));
				assert(field.enum);
				break;
			default:
				field.listKind = "scalar";
				field.scalar = type;
				field.longAsString = jstype == JS_STRING;
		}
		field.packed = isPackedField(proto, parentOrFile);
		return field;
	}
	switch (type) {
		case TYPE_MESSAGE:
		case TYPE_GROUP:
			field.fieldKind = "message";
			field.message = reg.getMessage(trimLeadingDot(proto.typeName));
			assert(field.message, `invalid FieldDescriptorProto: type_name ${proto.typeName} not found`);
			field.delimitedEncoding = isDelimitedEncoding(proto, parentOrFile);
			field.getDefaultValue = () => void 0;
			break;
		case TYPE_ENUM: {
			const enumeration = reg.getEnum(trimLeadingDot(proto.typeName));
			assert(enumeration !== void 0, `invalid FieldDescriptorProto: type_name ${proto.typeName} not found`);
			field.fieldKind = "enum";
			field.enum = reg.getEnum(trimLeadingDot(proto.typeName));
			field.getDefaultValue = () => {
				return unsafeIsSetExplicit(proto, "defaultValue") ? parseTextFormatEnumValue(enumeration, proto.defaultValue) : void 0;
			};
			break;
		}
		default:
			field.fieldKind = "scalar";
			field.scalar = type;
			field.longAsString = jstype == JS_STRING;
			field.getDefaultValue = () => {
				return unsafeIsSetExplicit(proto, "defaultValue") ? parseTextFormatScalarValue(type, proto.defaultValue) : void 0;
			};
	}
	return field;
}
/**
* Parse the "syntax" and "edition" fields, returning one of the supported
* editions.
*/
function getFileEdition(proto) {
	switch (proto.syntax) {
		case "":
		case "proto2": return EDITION_PROTO2$1;
		case "proto3": return EDITION_PROTO3$1;
		case "editions":
			if (proto.edition === EDITION_UNSTABLE) return maximumEdition;
			if (proto.edition in featureDefaults) return proto.edition;
			throw new Error(`${proto.name}: unsupported edition`);
		default: throw new Error(`${proto.name}: unsupported syntax "${proto.syntax}"`);
	}
}
/**
* Resolve dependencies of FileDescriptorProto to DescFile.
*/
function findFileDependencies(proto, reg) {
	return proto.dependency.map((wantName) => {
		const dep = reg.getFile(wantName);
		if (!dep) throw new Error(`Cannot find ${wantName}, imported by ${proto.name}`);
		return dep;
	});
}
/**
* Finds a prefix shared by enum values, for example `my_enum_` for
* `enum MyEnum {MY_ENUM_A=0; MY_ENUM_B=1;}`.
*/
function findEnumSharedPrefix(enumName, values) {
	const prefix = camelToSnakeCase(enumName) + "_";
	for (const value of values) {
		if (!value.name.toLowerCase().startsWith(prefix)) return;
		const shortName = value.name.substring(prefix.length);
		if (shortName.length == 0) return;
		if (/^\d/.test(shortName)) return;
	}
	return prefix;
}
/**
* Finds the custom JSON name of an enum value, set with the option
* `(pb.enumvalue.json).string` from google/protobuf/json_enumvalue_options.proto.
*
* Extensions are stored as unknown fields, so we read the option from the
* wire format instead of importing the extension, which depends on this file.
*/
function findEnumValueJsonName(proto) {
	var _a, _b;
	const extensionNumber = 998;
	const fieldNumber = 1;
	let jsonName;
	for (const uf of (_b = (_a = proto.options) === null || _a === void 0 ? void 0 : _a.$unknown) !== null && _b !== void 0 ? _b : []) {
		if (uf.no !== extensionNumber || uf.wireType !== WireType.LengthDelimited) continue;
		const reader = new BinaryReader(new BinaryReader(uf.data).bytes());
		while (reader.pos < reader.len) {
			const [no, wireType] = reader.tag();
			if (no === fieldNumber && wireType === WireType.LengthDelimited) jsonName = reader.string();
			else reader.skip(wireType, no);
		}
	}
	return jsonName;
}
/**
* Converts lowerCamelCase or UpperCamelCase into lower_snake_case.
* This is used to find shared prefixes in an enum.
*/
function camelToSnakeCase(camel) {
	return (camel.substring(0, 1) + camel.substring(1).replace(/[A-Z]/g, (c) => "_" + c)).toLowerCase();
}
/**
* Create a fully qualified name for a protobuf type or extension field.
*
* The fully qualified name for messages, enumerations, and services is
* constructed by concatenating the package name (if present), parent
* message names (for nested types), and the type name. We omit the leading
* dot added by protobuf compilers. Examples:
* - mypackage.MyMessage
* - mypackage.MyMessage.NestedMessage
*
* The fully qualified name for extension fields is constructed by
* concatenating the package name (if present), parent message names (for
* extensions declared within a message), and the field name. Examples:
* - mypackage.extfield
* - mypackage.MyMessage.extfield
*/
function makeTypeName(proto, parent, file) {
	let typeName;
	if (parent) typeName = `${parent.typeName}.${proto.name}`;
	else if (file.proto.package.length > 0) typeName = `${file.proto.package}.${proto.name}`;
	else typeName = `${proto.name}`;
	return typeName;
}
/**
* Remove the leading dot from a fully qualified type name.
*/
function trimLeadingDot(typeName) {
	return typeName.startsWith(".") ? typeName.substring(1) : typeName;
}
/**
* Did the user put the field in a oneof group?
* Synthetic oneofs for proto3 optionals are ignored.
*/
function findOneof(proto, allOneofs) {
	if (!unsafeIsSetExplicit(proto, "oneofIndex")) return;
	if (proto.proto3Optional) return;
	const oneof = allOneofs[proto.oneofIndex];
	assert(oneof, `invalid FieldDescriptorProto: oneof #${proto.oneofIndex} for field #${proto.number} not found`);
	return oneof;
}
/**
* Presence of the field.
* See https://protobuf.dev/programming-guides/field_presence/
*/
function getFieldPresence(proto, oneof, isExtension, parent) {
	if (proto.label == LABEL_REQUIRED) return LEGACY_REQUIRED$1;
	if (proto.label == LABEL_REPEATED) return IMPLICIT$2;
	if (!!oneof || proto.proto3Optional) return EXPLICIT;
	if (isExtension) return EXPLICIT;
	const resolved = resolveFeature("fieldPresence", {
		proto,
		parent
	});
	if (resolved == IMPLICIT$2 && (proto.type == TYPE_MESSAGE || proto.type == TYPE_GROUP)) return EXPLICIT;
	return resolved;
}
/**
* Pack this repeated field?
*/
function isPackedField(proto, parent) {
	if (proto.label != LABEL_REPEATED) return false;
	switch (proto.type) {
		case TYPE_STRING:
		case TYPE_BYTES:
		case TYPE_GROUP:
		case TYPE_MESSAGE: return false;
	}
	const o = proto.options;
	if (o && unsafeIsSetExplicit(o, "packed")) return o.packed;
	return PACKED == resolveFeature("repeatedFieldEncoding", {
		proto,
		parent
	});
}
/**
* Find the key and value fields of a synthetic map entry message.
*/
function findMapEntryFields(mapEntry) {
	const key = mapEntry.fields.find((f) => f.number === 1);
	const value = mapEntry.fields.find((f) => f.number === 2);
	assert(key && key.fieldKind == "scalar" && key.scalar != ScalarType.BYTES && key.scalar != ScalarType.FLOAT && key.scalar != ScalarType.DOUBLE && value && value.fieldKind != "list" && value.fieldKind != "map");
	return {
		key,
		value
	};
}
/**
* Enumerations can be open or closed.
* See https://protobuf.dev/programming-guides/enum/
*/
function isEnumOpen(desc) {
	var _a;
	return OPEN == resolveFeature("enumType", {
		proto: desc.proto,
		parent: (_a = desc.parent) !== null && _a !== void 0 ? _a : desc.file
	});
}
/**
* Encode the message delimited (a.k.a. proto2 group encoding), or
* length-prefixed?
*/
function isDelimitedEncoding(proto, parent) {
	if (proto.type == TYPE_GROUP) return true;
	return DELIMITED == resolveFeature("messageEncoding", {
		proto,
		parent
	});
}
/**
* Reject invalid UTF-8 when reading string fields from the binary wire format?
* Driven by the resolved `utf8_validation` feature: VERIFY (proto3 / editions
* 2023+ default) enforces; NONE (proto2 default) does not.
*/
function isUtf8Validated(proto, parent) {
	return VERIFY == resolveFeature("utf8Validation", {
		proto,
		parent
	});
}
function resolveFeature(name, ref) {
	var _a, _b;
	const featureSet = (_a = ref.proto.options) === null || _a === void 0 ? void 0 : _a.features;
	if (featureSet) {
		const val = featureSet[name];
		if (val != 0) return val;
	}
	if ("kind" in ref) {
		if (ref.kind == "message") return resolveFeature(name, (_b = ref.parent) !== null && _b !== void 0 ? _b : ref.file);
		const editionDefaults = featureDefaults[ref.edition];
		if (!editionDefaults) throw new Error(`feature default for edition ${ref.edition} not found`);
		return editionDefaults[name];
	}
	return resolveFeature(name, ref.parent);
}
/**
* Assert that condition is truthy or throw error (with message)
*/
function assert(condition, msg) {
	if (!condition) throw new Error(msg);
}
var EDITION_PROTO2$1, EDITION_PROTO3$1, EDITION_UNSTABLE, TYPE_STRING, TYPE_GROUP, TYPE_MESSAGE, TYPE_BYTES, TYPE_ENUM, LABEL_REPEATED, LABEL_REQUIRED, JS_STRING, IDEMPOTENCY_UNKNOWN, EXPLICIT, IMPLICIT$2, LEGACY_REQUIRED$1, PACKED, DELIMITED, OPEN, VERIFY, maximumEdition, featureDefaults;
var init_registry = __esmMin((() => {
	init_descriptors();
	init_text_format();
	init_unsafe();
	init_names();
	init_binary_encoding();
	EDITION_PROTO2$1 = 998;
	EDITION_PROTO3$1 = 999;
	EDITION_UNSTABLE = 9999;
	TYPE_STRING = 9;
	TYPE_GROUP = 10;
	TYPE_MESSAGE = 11;
	TYPE_BYTES = 12;
	TYPE_ENUM = 14;
	LABEL_REPEATED = 3;
	LABEL_REQUIRED = 2;
	JS_STRING = 1;
	IDEMPOTENCY_UNKNOWN = 0;
	EXPLICIT = 1;
	IMPLICIT$2 = 2;
	LEGACY_REQUIRED$1 = 3;
	PACKED = 1;
	DELIMITED = 2;
	OPEN = 1;
	VERIFY = 2;
	maximumEdition = 1002;
	featureDefaults = {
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
/**
* Hydrate a file descriptor for google/protobuf/descriptor.proto from a plain
* object.
*
* See createFileDescriptorProtoBoot() for details.
*
* @private
*/
function boot(boot) {
	const root = bootFileDescriptorProto(boot);
	root.messageType.forEach(restoreJsonNames);
	return createEmbeddedFileRegistry(root, () => void 0).getFile(root.name);
}
/**
* Creates the message google.protobuf.FileDescriptorProto from an object literal.
*
* See createFileDescriptorProtoBoot() for details.
*
* @private
*/
function bootFileDescriptorProto(init) {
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
	}, init), {
		messageType: init.messageType.map(bootDescriptorProto),
		enumType: init.enumType.map(bootEnumDescriptorProto)
	}));
}
function bootDescriptorProto(init) {
	var _a, _b, _c, _d, _e, _f, _g, _h;
	return Object.assign(Object.create({ visibility: 0 }), {
		$typeName: "google.protobuf.DescriptorProto",
		name: init.name,
		field: (_b = (_a = init.field) === null || _a === void 0 ? void 0 : _a.map(bootFieldDescriptorProto)) !== null && _b !== void 0 ? _b : [],
		extension: [],
		nestedType: (_d = (_c = init.nestedType) === null || _c === void 0 ? void 0 : _c.map(bootDescriptorProto)) !== null && _d !== void 0 ? _d : [],
		enumType: (_f = (_e = init.enumType) === null || _e === void 0 ? void 0 : _e.map(bootEnumDescriptorProto)) !== null && _f !== void 0 ? _f : [],
		extensionRange: (_h = (_g = init.extensionRange) === null || _g === void 0 ? void 0 : _g.map((e) => Object.assign({ $typeName: "google.protobuf.DescriptorProto.ExtensionRange" }, e))) !== null && _h !== void 0 ? _h : [],
		oneofDecl: [],
		reservedRange: [],
		reservedName: []
	});
}
function bootFieldDescriptorProto(init) {
	return Object.assign(Object.create({
		label: 1,
		typeName: "",
		extendee: "",
		defaultValue: "",
		oneofIndex: 0,
		jsonName: "",
		proto3Optional: false
	}), Object.assign(Object.assign({ $typeName: "google.protobuf.FieldDescriptorProto" }, init), { options: init.options ? bootFieldOptions(init.options) : void 0 }));
}
function bootFieldOptions(init) {
	var _a, _b, _c;
	return Object.assign(Object.create({
		ctype: 0,
		packed: false,
		jstype: 0,
		lazy: false,
		unverifiedLazy: false,
		deprecated: false,
		weak: false,
		debugRedact: false,
		retention: 0
	}), Object.assign(Object.assign({ $typeName: "google.protobuf.FieldOptions" }, init), {
		targets: (_a = init.targets) !== null && _a !== void 0 ? _a : [],
		editionDefaults: (_c = (_b = init.editionDefaults) === null || _b === void 0 ? void 0 : _b.map((e) => Object.assign({ $typeName: "google.protobuf.FieldOptions.EditionDefault" }, e))) !== null && _c !== void 0 ? _c : [],
		uninterpretedOption: []
	}));
}
function bootEnumDescriptorProto(init) {
	return Object.assign(Object.create({ visibility: 0 }), {
		$typeName: "google.protobuf.EnumDescriptorProto",
		name: init.name,
		reservedName: [],
		reservedRange: [],
		value: init.value.map((e) => Object.assign({ $typeName: "google.protobuf.EnumValueDescriptorProto" }, e))
	});
}
var init_boot = __esmMin((() => {
	init_restore_json_names();
	init_registry();
}));
/**
* Returns true if the field is set.
*
* - Scalar and enum fields with implicit presence (proto3):
*   Set if not a zero value.
*
* - Scalar and enum fields with explicit presence (proto2, oneof):
*   Set if a value was set when creating or parsing the message, or when a
*   value was assigned to the field's property.
*
* - Message fields:
*   Set if the property is not undefined.
*
* - List and map fields:
*   Set if not empty.
*/
function isFieldSet(message, field) {
	return field.parent.typeName == message.$typeName && unsafeIsSet(message, field);
}
var init_fields = __esmMin((() => {
	init_unsafe();
}));
/**
* Decodes a base64 string to a byte array.
*
* - ignores white-space, including line breaks and tabs
* - allows inner padding (can decode concatenated base64 strings)
* - does not require padding
* - understands base64url encoding:
*   "-" instead of "+",
*   "_" instead of "/",
*   no padding
*/
function base64Decode(base64Str) {
	const len = base64Str.length;
	let size = len - (len + 3 >> 2);
	if ((len & 3) == 0 && base64Str[len - 1] == "=") size -= base64Str[len - 2] == "=" ? 2 : 1;
	const bytes = new Uint8Array(size);
	let written = -1;
	if (nativeSetFromBase64) try {
		const result = nativeSetFromBase64.call(bytes, base64Str);
		if (result.read == len) written = result.written;
	} catch (_a) {}
	if (written < 0) written = setFromBase64(bytes, base64Str);
	return written == size ? bytes : bytes.subarray(0, written);
}
/** Writes into `bytes` from index 0 and returns the number of bytes written. */
function setFromBase64(bytes, base64Str) {
	const table = getDecodeTable();
	let bytePos = 0, groupPos = 0, b, p = 0;
	for (let i = 0; i < base64Str.length; i++) {
		b = table[base64Str.charCodeAt(i)];
		if (b === void 0) switch (base64Str[i]) {
			case "=": groupPos = 0;
			case "\n":
			case "\r":
			case "	":
			case " ": continue;
			default: throw Error("invalid base64 string");
		}
		switch (groupPos) {
			case 0:
				p = b;
				groupPos = 1;
				break;
			case 1:
				bytes[bytePos++] = p << 2 | (b & 48) >> 4;
				p = b;
				groupPos = 2;
				break;
			case 2:
				bytes[bytePos++] = (p & 15) << 4 | (b & 60) >> 2;
				p = b;
				groupPos = 3;
				break;
			case 3:
				bytes[bytePos++] = (p & 3) << 6 | b;
				groupPos = 0;
		}
	}
	if (groupPos == 1) throw Error("invalid base64 string");
	return bytePos;
}
function getEncodeTable(encoding) {
	if (!encodeTableStd) {
		encodeTableStd = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/".split("");
		encodeTableUrl = encodeTableStd.slice(0, -2).concat("-", "_");
	}
	return encoding == "url" ? encodeTableUrl : encodeTableStd;
}
function getDecodeTable() {
	if (!decodeTable) {
		decodeTable = [];
		const encodeTable = getEncodeTable("std");
		for (let i = 0; i < encodeTable.length; i++) decodeTable[encodeTable[i].charCodeAt(0)] = i;
		decodeTable["-".charCodeAt(0)] = encodeTable.indexOf("+");
		decodeTable["_".charCodeAt(0)] = encodeTable.indexOf("/");
	}
	return decodeTable;
}
var nativeSetFromBase64, encodeTableStd, encodeTableUrl, decodeTable;
var init_base64_encoding = __esmMin((() => {
	nativeSetFromBase64 = Uint8Array.prototype.setFromBase64;
}));
var FieldError;
var init_error = __esmMin((() => {
	FieldError = class extends Error {
		constructor(fieldOrOneof, message, name = "FieldValueInvalidError") {
			super(message);
			this.name = name;
			this.field = () => fieldOrOneof;
		}
	};
}));
/**
* Determine whether the given `arg` is a message.
* If `desc` is set, determine whether `arg` is this specific message.
*/
function isMessage(arg, schema) {
	if (!(arg !== null && typeof arg == "object" && "$typeName" in arg && typeof arg.$typeName == "string")) return false;
	if (schema === void 0) return true;
	return schema.typeName === arg.$typeName;
}
function isObject(arg) {
	return arg !== null && typeof arg == "object" && !Array.isArray(arg);
}
function isReflectList(arg, field) {
	var _a, _b, _c, _d;
	if (isObject(arg) && unsafeLocal in arg && "add" in arg && "field" in arg && typeof arg.field == "function") {
		if (field !== void 0) {
			const a = field;
			const b = arg.field();
			return a.listKind == b.listKind && a.scalar === b.scalar && ((_a = a.message) === null || _a === void 0 ? void 0 : _a.typeName) === ((_b = b.message) === null || _b === void 0 ? void 0 : _b.typeName) && ((_c = a.enum) === null || _c === void 0 ? void 0 : _c.typeName) === ((_d = b.enum) === null || _d === void 0 ? void 0 : _d.typeName);
		}
		return true;
	}
	return false;
}
function isReflectMap(arg, field) {
	var _a, _b, _c, _d;
	if (isObject(arg) && unsafeLocal in arg && "has" in arg && "field" in arg && typeof arg.field == "function") {
		if (field !== void 0) {
			const a = field, b = arg.field();
			return a.mapKey === b.mapKey && a.mapKind == b.mapKind && a.scalar === b.scalar && ((_a = a.message) === null || _a === void 0 ? void 0 : _a.typeName) === ((_b = b.message) === null || _b === void 0 ? void 0 : _b.typeName) && ((_c = a.enum) === null || _c === void 0 ? void 0 : _c.typeName) === ((_d = b.enum) === null || _d === void 0 ? void 0 : _d.typeName);
		}
		return true;
	}
	return false;
}
function isReflectMessage(arg, messageDesc) {
	return isObject(arg) && unsafeLocal in arg && "desc" in arg && isObject(arg.desc) && arg.desc.kind === "message" && (messageDesc === void 0 || arg.desc.typeName == messageDesc.typeName);
}
var init_guard = __esmMin((() => {
	init_unsafe();
}));
function isWrapper(arg) {
	return isWrapperTypeName(arg.$typeName);
}
function isWrapperDesc(messageDesc) {
	const f = messageDesc.fields[0];
	return isWrapperTypeName(messageDesc.typeName) && f !== void 0 && f.fieldKind == "scalar" && f.name == "value" && f.number == 1;
}
function isWrapperTypeName(name) {
	return wrapperTypeNames.has(name);
}
var wrapperTypeNames;
var init_wrappers = __esmMin((() => {
	wrapperTypeNames = /*@__PURE__*/ new Set([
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
/**
* Create a new message instance.
*
* The second argument is an optional initializer object, where all fields are
* optional.
*/
function create(schema, init) {
	if (isMessage(init, schema)) return init;
	return compiledCreate(schema)(init);
}
/**
* Return the compiled create function for a message, compiling it on first use. */
function compiledCreate(desc) {
	let compiled = compiledCreates.get(desc);
	if (compiled === void 0) {
		compiled = compileCreate(desc);
		compiledCreates.set(desc, compiled);
	}
	return compiled;
}
function compileCreate(desc) {
	const typeName = desc.typeName;
	const { properties, prototype } = compileInitMessage(desc);
	return (init) => {
		let message;
		if (prototype !== void 0) {
			message = Object.create(prototype);
			message.$typeName = typeName;
		} else message = { $typeName: typeName };
		for (let i = 0; i < properties.length; i++) {
			const property = properties[i];
			const name = property.name;
			const initValue = init === null || init === void 0 ? void 0 : init[name];
			switch (property.kind) {
				case INIT_SINGULAR:
					if (initValue != null) message[name] = property.convert !== void 0 ? property.convert(initValue) : initValue;
					else if (property.constant !== void 0) message[name] = property.constant;
					break;
				case INIT_LIST:
					message[name] = property.convert !== void 0 && Array.isArray(initValue) ? initValue.map(property.convert) : initValue !== null && initValue !== void 0 ? initValue : [];
					break;
				case INIT_MAP:
					if (property.convert === void 0 || !isObject(initValue)) message[name] = initValue !== null && initValue !== void 0 ? initValue : {};
					else {
						const converted = {};
						const keys = Object.keys(initValue);
						for (let k = 0; k < keys.length; k++) setOwn(converted, keys[k], property.convert(initValue[keys[k]]));
						message[name] = converted;
					}
					break;
				case INIT_ONEOF: {
					const oneofValue = initValue;
					if ((oneofValue === null || oneofValue === void 0 ? void 0 : oneofValue.case) != null) {
						const convert = property.convert.get(oneofValue.case);
						if (convert !== void 0) {
							message[name] = {
								case: oneofValue.case,
								value: convert(oneofValue.value)
							};
							break;
						}
					}
					message[name] = { case: void 0 };
					break;
				}
			}
		}
		return message;
	};
}
/**
* Classify every member once, so that creating a message is a walk over a
* compact list instead of a walk over the descriptor.
*/
function compileInitMessage(desc) {
	var _a, _b;
	const properties = [];
	const prototype = {};
	const usePrototype = needsPrototypeChain(desc);
	for (const member of desc.members) {
		const name = member.localName;
		if (member.kind == "oneof") {
			properties.push({
				name,
				kind: INIT_ONEOF,
				constant: void 0,
				convert: compileConvertOneof(member)
			});
			continue;
		}
		switch (member.fieldKind) {
			case "message":
				properties.push({
					name,
					kind: INIT_SINGULAR,
					constant: void 0,
					convert: compileConvertMessage(member)
				});
				break;
			case "list":
				properties.push({
					name,
					kind: INIT_LIST,
					constant: void 0,
					convert: member.listKind == "message" ? (_a = compileConvertMessage(member)) !== null && _a !== void 0 ? _a : ((value) => value) : member.scalar == ScalarType.BYTES ? toU8Arr : void 0
				});
				break;
			case "map":
				properties.push({
					name,
					kind: INIT_MAP,
					constant: void 0,
					convert: member.mapKind == "message" ? (_b = compileConvertMessage(member)) !== null && _b !== void 0 ? _b : ((value) => value) : member.scalar == ScalarType.BYTES ? toU8Arr : void 0
				});
				break;
			default: {
				const zeroValue = createZeroValue(member);
				properties.push({
					name,
					kind: INIT_SINGULAR,
					constant: member.presence == IMPLICIT$1 ? zeroValue : void 0,
					convert: member.fieldKind == "scalar" && member.scalar == ScalarType.BYTES ? toU8Arr : void 0
				});
				if (usePrototype) prototype[name] = zeroValue;
				break;
			}
		}
	}
	return {
		properties,
		prototype: usePrototype ? prototype : void 0
	};
}
/**
* Compile the conversion of each case of a oneof group, keyed by case name.
*/
function compileConvertOneof(oneof) {
	const converters = /* @__PURE__ */ new Map();
	for (const field of oneof.fields) {
		let convert;
		if (field.fieldKind == "message") convert = compileConvertMessage(field);
		else if (field.fieldKind == "scalar" && field.scalar == ScalarType.BYTES) convert = toU8Arr;
		converters.set(field.localName, convert !== null && convert !== void 0 ? convert : ((value) => value));
	}
	return converters;
}
/**
* Compile the conversion of an init value for a message field, a message
* list item, or a message map value. Returns undefined if values are used
* as-is.
*/
function compileConvertMessage(field) {
	if (field.fieldKind == "message" && !field.oneof && isWrapperDesc(field.message)) return field.message.fields[0].scalar == ScalarType.BYTES ? toU8Arr : void 0;
	if (field.message.typeName == "google.protobuf.Struct" && field.parent.typeName !== "google.protobuf.Value") return;
	const messageDesc = field.message;
	let compiled;
	return (value) => {
		if (!isObject(value) || isMessage(value, messageDesc)) return value;
		compiled !== null && compiled !== void 0 || (compiled = compiledCreate(messageDesc));
		return compiled(value);
	};
}
function toU8Arr(value) {
	return Array.isArray(value) ? new Uint8Array(value) : value;
}
/**
* Do we need the prototype chain to track field presence?
*/
function needsPrototypeChain(desc) {
	switch (desc.file.edition) {
		case EDITION_PROTO3: return false;
		case EDITION_PROTO2: return true;
		default: return desc.fields.some((f) => f.presence != IMPLICIT$1 && f.fieldKind != "message" && !f.oneof);
	}
}
/**
* Returns the zero value for a scalar or enum field. Scalar and enum fields
* can have default values.
*/
function createZeroValue(field) {
	const defaultValue = field.getDefaultValue();
	if (defaultValue !== void 0) return field.fieldKind == "scalar" && field.longAsString ? defaultValue.toString() : defaultValue;
	return field.fieldKind == "scalar" ? scalarZeroValue(field.scalar, field.longAsString) : field.enum.values[0].number;
}
var EDITION_PROTO3, EDITION_PROTO2, IMPLICIT$1, compiledCreates, INIT_SINGULAR, INIT_LIST, INIT_MAP, INIT_ONEOF;
var init_create = __esmMin((() => {
	init_descriptors();
	init_scalar$1();
	init_guard();
	init_unsafe();
	init_wrappers();
	EDITION_PROTO3 = 999;
	EDITION_PROTO2 = 998;
	IMPLICIT$1 = 2;
	compiledCreates = /* @__PURE__ */ new WeakMap();
	/** Singular field: scalar, enum, or message. */
	INIT_SINGULAR = 0;
	/** List field: a zero message has a fresh empty array. */
	INIT_LIST = 1;
	/** Map field: a zero message has a fresh empty object. */
	INIT_MAP = 2;
	/** Oneof group: the ADT is always stored, cases convert by case name. */
	INIT_ONEOF = 3;
}));
/**
* Return the conversions between the local representation of the field
* value and the message it represents.
*
* @private
*/
function localMessageMapper(field) {
	if (usesJsonRepresentation(field)) return {
		toMessage: (local) => wktStructToReflect(local),
		toLocal: (message) => wktStructToLocal(message)
	};
	if (field.fieldKind == "message" && !field.oneof && isWrapperDesc(field.message)) {
		const wrapperDesc = field.message;
		const valueLocalName = wrapperDesc.fields[0].localName;
		return {
			toMessage: (local) => {
				const message = create(wrapperDesc);
				if (local !== void 0) message[valueLocalName] = local;
				return message;
			},
			toLocal: (message) => message[valueLocalName]
		};
	}
	const childDesc = field.message;
	return {
		toMessage: (local) => local === void 0 ? create(childDesc) : local,
		toLocal: (message) => message
	};
}
/**
* Returns true if values of this field are stored as JsonValue instead of
* a message: google.protobuf.Struct is represented with JsonObject when
* used in a field, except when used in google.protobuf.Value.
*/
function usesJsonRepresentation(field) {
	return field.message.typeName == "google.protobuf.Struct" && field.parent.typeName != "google.protobuf.Value";
}
/**
* Convert the JsonValue representation of a google.protobuf.Struct to the
* message representation.
*
* @private
*/
function wktStructToReflect(json) {
	const struct = {
		$typeName: "google.protobuf.Struct",
		fields: {}
	};
	if (isObject(json)) for (const k of Object.keys(json)) setOwn(struct.fields, k, wktValueToReflect(json[k]));
	return struct;
}
/**
* Convert a google.protobuf.Struct message to its JsonValue representation.
*
* @private
*/
function wktStructToLocal(val) {
	const json = {};
	for (const k of Object.keys(val.fields)) setOwn(json, k, wktValueToLocal(val.fields[k]));
	return json;
}
function wktValueToLocal(val) {
	switch (val.kind.case) {
		case "structValue": return wktStructToLocal(val.kind.value);
		case "listValue": return val.kind.value.values.map(wktValueToLocal);
		case "nullValue":
		case void 0: return null;
		default: return val.kind.value;
	}
}
function wktValueToReflect(json) {
	const value = {
		$typeName: "google.protobuf.Value",
		kind: { case: void 0 }
	};
	switch (typeof json) {
		case "number":
			value.kind = {
				case: "numberValue",
				value: json
			};
			break;
		case "string":
			value.kind = {
				case: "stringValue",
				value: json
			};
			break;
		case "boolean":
			value.kind = {
				case: "boolValue",
				value: json
			};
			break;
		case "object": if (json === null) value.kind = {
			case: "nullValue",
			value: NULL_VALUE
		};
		else if (Array.isArray(json)) {
			const listValue = {
				$typeName: "google.protobuf.ListValue",
				values: []
			};
			if (Array.isArray(json)) for (const e of json) listValue.values.push(wktValueToReflect(e));
			value.kind = {
				case: "listValue",
				value: listValue
			};
		} else value.kind = {
			case: "structValue",
			value: wktStructToReflect(json)
		};
	}
	return value;
}
var NULL_VALUE;
var init_message$1 = __esmMin((() => {
	init_create();
	init_guard();
	init_unsafe();
	init_wrappers();
	NULL_VALUE = 0;
}));
function makeWriteOptions(options) {
	return options ? Object.assign(Object.assign({}, writeDefaults), options) : writeDefaults;
}
function toBinary(schema, message, options) {
	const writer = new BinaryWriter();
	compiledWriter(schema)(writer, makeWriteOptions(options), message);
	return writer.finish();
}
/**
* Return the compiled encoder for a message, compiling it on first use.
*/
function compiledWriter(desc) {
	let compiled = compiledWriters.get(desc);
	if (compiled === void 0) compiled = compileMessage$1(desc);
	return compiled;
}
function compileMessage$1(desc) {
	const typeName = desc.typeName;
	const sortedFields = desc.fields.concat().sort((a, b) => a.number - b.number);
	const foreignField = sortedFields[0];
	const fieldWriters = [];
	const compiled = (writer, opts, message) => {
		if (message.$typeName !== typeName && foreignField !== void 0) throw new FieldError(foreignField, `cannot use ${foreignField} with message ${message.$typeName}`, "ForeignFieldError");
		for (let i = 0; i < fieldWriters.length; i++) fieldWriters[i](writer, opts, message);
		const unknown = message.$unknown;
		if (unknown !== void 0 && opts.writeUnknownFields) for (let i = 0; i < unknown.length; i++) {
			const { no, wireType, data } = unknown[i];
			writer.tag(no, wireType).raw(data);
		}
	};
	compiledWriters.set(desc, compiled);
	for (const field of sortedFields) fieldWriters.push(compileField(field));
	return compiled;
}
function compileField(field) {
	switch (field.fieldKind) {
		case "message":
		case "scalar":
		case "enum": return compileSingularField(field);
		case "list": return compileListField(field);
		case "map": return compileMapField(field);
	}
}
/**
* Compile an encoder for a singular field: the presence check, and the
* value encoder.
*/
function compileSingularField(field) {
	const writeValue = compileSingularValue(field);
	const localName = field.localName;
	if (field.oneof) {
		const oneofLocalName = field.oneof.localName;
		return (writer, opts, message) => {
			const oneof = message[oneofLocalName];
			if (oneof.case === localName) writeValue(writer, opts, oneof.value);
		};
	}
	if (field.presence != IMPLICIT) {
		const requiredError = field.presence == LEGACY_REQUIRED ? `cannot encode ${field} to binary: required field not set` : void 0;
		return (writer, opts, message) => {
			const value = message[localName];
			if (value !== void 0 && Object.prototype.hasOwnProperty.call(message, localName)) writeValue(writer, opts, value);
			else if (requiredError !== void 0) throw new Error(requiredError);
		};
	}
	if (field.fieldKind == "enum") {
		const zero = field.enum.values[0].number;
		return (writer, opts, message) => {
			const value = message[localName];
			if (value !== zero) writeValue(writer, opts, value);
		};
	}
	switch (field.scalar) {
		case ScalarType.BOOL: return (writer, opts, message) => {
			const value = message[localName];
			if (value !== false) writeValue(writer, opts, value);
		};
		case ScalarType.STRING: return (writer, opts, message) => {
			const value = message[localName];
			if (value !== "") writeValue(writer, opts, value);
		};
		case ScalarType.BYTES: return (writer, opts, message) => {
			const value = message[localName];
			if (!(value instanceof Uint8Array) || value.byteLength > 0) writeValue(writer, opts, value);
		};
		case ScalarType.DOUBLE:
		case ScalarType.FLOAT: return (writer, opts, message) => {
			const value = message[localName];
			if (!Object.is(value, 0)) writeValue(writer, opts, value);
		};
		default: return (writer, opts, message) => {
			const value = message[localName];
			if (value != 0) writeValue(writer, opts, value);
		};
	}
}
/**
* Compile an encoder for the value of a singular field, including the tag.
*/
function compileSingularValue(field) {
	switch (field.fieldKind) {
		case "message": {
			const { toMessage } = localMessageMapper(field);
			const writeChild = compileChildWriter(field);
			return (writer, opts, value) => {
				writeChild(writer, opts, toMessage(value));
			};
		}
		case "scalar":
		case "enum": {
			const scalarType = field.fieldKind == "enum" ? ScalarType.INT32 : field.scalar;
			const fieldNo = field.number;
			const wireType = writeTypeOfScalar(scalarType);
			const writeScalar = compileScalarValue(scalarType, field.parent.typeName, field.name);
			return (writer, opts, value) => {
				writer.tag(fieldNo, wireType);
				writeScalar(writer, value);
			};
		}
	}
}
function compileListField(field) {
	const localName = field.localName;
	const fieldNo = field.number;
	switch (field.listKind) {
		case "message": {
			const { toMessage } = localMessageMapper(field);
			const writeChild = compileChildWriter(field);
			return (writer, opts, message) => {
				const items = message[localName];
				for (let i = 0; i < items.length; i++) writeChild(writer, opts, toMessage(items[i]));
			};
		}
		case "scalar":
		case "enum": {
			const scalarType = field.listKind == "enum" ? ScalarType.INT32 : field.scalar;
			const writeScalar = compileScalarValue(scalarType, field.parent.typeName, field.name);
			if (field.packed) return (writer, opts, message) => {
				const items = message[localName];
				if (items.length == 0) return;
				writer.tag(fieldNo, WireType.LengthDelimited).fork();
				for (let i = 0; i < items.length; i++) writeScalar(writer, items[i]);
				writer.join();
			};
			const wireType = writeTypeOfScalar(scalarType);
			return (writer, opts, message) => {
				const items = message[localName];
				for (let i = 0; i < items.length; i++) {
					writer.tag(fieldNo, wireType);
					writeScalar(writer, items[i]);
				}
			};
		}
	}
}
function compileMapField(field) {
	const localName = field.localName;
	const fieldNo = field.number;
	const writeKey = compileMapKey(field);
	if (field.mapKind == "message") {
		const { toMessage } = localMessageMapper(field);
		const writeMessage = compiledWriter(field.message);
		return (writer, opts, message) => {
			const record = message[localName];
			const keys = Object.keys(record);
			for (let i = 0; i < keys.length; i++) {
				const key = keys[i];
				writer.tag(fieldNo, WireType.LengthDelimited).fork();
				writeKey(writer, key);
				writer.tag(2, WireType.LengthDelimited).fork();
				writeMessage(writer, opts, toMessage(record[key]));
				writer.join();
				writer.join();
			}
		};
	}
	const scalarType = field.mapKind == "enum" ? ScalarType.INT32 : field.scalar;
	const valueWireType = writeTypeOfScalar(scalarType);
	const writeScalar = compileScalarValue(scalarType, field.parent.typeName, field.name);
	return (writer, opts, message) => {
		const record = message[localName];
		const keys = Object.keys(record);
		for (let i = 0; i < keys.length; i++) {
			const key = keys[i];
			writer.tag(fieldNo, WireType.LengthDelimited).fork();
			writeKey(writer, key);
			writer.tag(2, valueWireType);
			writeScalar(writer, record[key]);
			writer.join();
		}
	};
}
/**
* Compile an encoder for a map key. Map keys are stored as object keys and
* are always strings locally. Convert them to their scalar type before
* writing, like the reflect API does when iterating map entries.
*/
function compileMapKey(field) {
	const wireType = writeTypeOfScalar(field.mapKey);
	const writeScalar = compileScalarValue(field.mapKey, field.parent.typeName, field.name);
	const convertKey = compileMapKeyConverter(field.mapKey);
	return (writer, key) => {
		writer.tag(1, wireType);
		writeScalar(writer, convertKey(key));
	};
}
/**
* Returns a converter from an object key (always a string) to the closest
* possible type for the map key type. Invalid keys are passed through to
* the scalar writer, which raises an error for them.
*/
function compileMapKeyConverter(type) {
	switch (type) {
		case ScalarType.STRING: return (key) => key;
		case ScalarType.BOOL: return (key) => key === "true" ? true : key === "false" ? false : key;
		case ScalarType.UINT64:
		case ScalarType.FIXED64: return (key) => {
			try {
				return protoInt64.uParse(key);
			} catch (_a) {
				return key;
			}
		};
		case ScalarType.INT64:
		case ScalarType.SFIXED64:
		case ScalarType.SINT64: return (key) => {
			try {
				return protoInt64.parse(key);
			} catch (_a) {
				return key;
			}
		};
		default: return (key) => {
			const n = Number.parseInt(key);
			return Number.isFinite(n) ? n : key;
		};
	}
}
/**
* Compile an encoder for a bare scalar value (no tag), wrapping errors from
* the writer with the message and field name.
*/
function compileScalarValue(type, messageName, fieldName) {
	const writeScalar = compileScalarWrite(type);
	return (writer, value) => {
		try {
			writeScalar(writer, value);
		} catch (e) {
			if (e instanceof Error) throw new Error(`cannot encode field ${messageName}.${fieldName} to binary: ${e.message}`);
			throw e;
		}
	};
}
function compileScalarWrite(type) {
	switch (type) {
		case ScalarType.STRING: return (writer, value) => writer.string(value);
		case ScalarType.BOOL: return (writer, value) => writer.bool(value);
		case ScalarType.DOUBLE: return (writer, value) => writer.double(value);
		case ScalarType.FLOAT: return (writer, value) => writer.float(value);
		case ScalarType.INT32: return (writer, value) => writer.int32(value);
		case ScalarType.INT64: return (writer, value) => writer.int64(value);
		case ScalarType.UINT64: return (writer, value) => writer.uint64(value);
		case ScalarType.FIXED64: return (writer, value) => writer.fixed64(value);
		case ScalarType.BYTES: return (writer, value) => writer.bytes(value);
		case ScalarType.FIXED32: return (writer, value) => writer.fixed32(value);
		case ScalarType.SFIXED32: return (writer, value) => writer.sfixed32(value);
		case ScalarType.SFIXED64: return (writer, value) => writer.sfixed64(value);
		case ScalarType.SINT64: return (writer, value) => writer.sint64(value);
		case ScalarType.UINT32: return (writer, value) => writer.uint32(value);
		case ScalarType.SINT32: return (writer, value) => writer.sint32(value);
	}
}
/**
* Compile an encoder for the wire format of a message field, honoring the
* delimited encoding of the field. The tag is written by the encoder.
*/
function compileChildWriter(field) {
	const fieldNo = field.number;
	const writeMessage = compiledWriter(field.message);
	if (field.delimitedEncoding) return (writer, opts, child) => {
		writer.tag(fieldNo, WireType.StartGroup);
		writeMessage(writer, opts, child);
		writer.tag(fieldNo, WireType.EndGroup);
	};
	return (writer, opts, child) => {
		writer.tag(fieldNo, WireType.LengthDelimited).fork();
		writeMessage(writer, opts, child);
		writer.join();
	};
}
function writeTypeOfScalar(type) {
	switch (type) {
		case ScalarType.BYTES:
		case ScalarType.STRING: return WireType.LengthDelimited;
		case ScalarType.DOUBLE:
		case ScalarType.FIXED64:
		case ScalarType.SFIXED64: return WireType.Bit64;
		case ScalarType.FIXED32:
		case ScalarType.SFIXED32:
		case ScalarType.FLOAT: return WireType.Bit32;
		default: return WireType.Varint;
	}
}
var IMPLICIT, LEGACY_REQUIRED, writeDefaults, compiledWriters;
var init_to_binary = __esmMin((() => {
	init_binary_encoding();
	init_descriptors();
	init_error();
	init_message$1();
	init_proto_int64();
	IMPLICIT = 2;
	LEGACY_REQUIRED = 3;
	writeDefaults = { writeUnknownFields: true };
	compiledWriters = /* @__PURE__ */ new WeakMap();
}));
/**
* Check whether the given field value is valid for the reflect API.
*/
function checkField(field, value) {
	const check = field.fieldKind == "list" ? isReflectList(value, field) : field.fieldKind == "map" ? isReflectMap(value, field) : checkSingular(field, value);
	if (check === true) return;
	let reason;
	switch (field.fieldKind) {
		case "list":
			reason = `expected ${formatReflectList(field)}, got ${formatVal(value)}`;
			break;
		case "map":
			reason = `expected ${formatReflectMap(field)}, got ${formatVal(value)}`;
			break;
		default: reason = reasonSingular(field, value, check);
	}
	return new FieldError(field, reason);
}
/**
* Check whether the given list item is valid for the reflect API.
*/
function checkListItem(field, index, value) {
	const check = checkSingular(field, value);
	if (check !== true) return new FieldError(field, `list item #${index + 1}: ${reasonSingular(field, value, check)}`);
}
/**
* Check whether the given map key and value are valid for the reflect API.
*/
function checkMapEntry(field, key, value) {
	const checkKey = checkScalarValue(field.mapKey)(key);
	if (checkKey !== true) return new FieldError(field, `invalid map key: ${reasonSingular({ scalar: field.mapKey }, key, checkKey)}`);
	const checkVal = checkSingular(field, value);
	if (checkVal !== true) return new FieldError(field, `map entry ${formatVal(key)}: ${reasonSingular(field, value, checkVal)}`);
}
function checkSingular(field, value) {
	if (field.scalar !== void 0) return checkScalarValue(field.scalar)(value);
	if (field.enum !== void 0) {
		if (field.enum.open) return checkScalarValue(ScalarType.INT32)(value);
		return field.enum.values.some((v) => v.number === value);
	}
	return isReflectMessage(value, field.message);
}
/**
* Return the check for values of the given scalar type.
*
* @private
*/
function checkScalarValue(scalar) {
	switch (scalar) {
		case ScalarType.DOUBLE: return (value) => typeof value == "number";
		case ScalarType.FLOAT: return (value) => {
			if (typeof value != "number") return false;
			if (!Number.isFinite(Math.fround(value)) && Number.isFinite(value)) return `${value.toFixed()} out of range`;
			return true;
		};
		case ScalarType.INT32:
		case ScalarType.SFIXED32:
		case ScalarType.SINT32: return (value) => {
			if (typeof value !== "number" || !Number.isInteger(value)) return false;
			if (value > 0x7fffffff || value < -0x80000000) return `${value.toFixed()} out of range`;
			return true;
		};
		case ScalarType.FIXED32:
		case ScalarType.UINT32: return (value) => {
			if (typeof value !== "number" || !Number.isInteger(value)) return false;
			if (value > 0xffffffff || value < 0) return `${value.toFixed()} out of range`;
			return true;
		};
		case ScalarType.BOOL: return (value) => typeof value == "boolean";
		case ScalarType.STRING: return (value) => {
			if (typeof value != "string") return false;
			return getTextEncoding().checkUtf8(value) || "invalid UTF8";
		};
		case ScalarType.BYTES: return (value) => value instanceof Uint8Array;
		case ScalarType.INT64:
		case ScalarType.SFIXED64:
		case ScalarType.SINT64: return (value) => {
			if (typeof value == "bigint" || typeof value == "number" || typeof value == "string" && value.length > 0) try {
				protoInt64.parse(value);
				return true;
			} catch (_) {
				return `${value} out of range`;
			}
			return false;
		};
		case ScalarType.FIXED64:
		case ScalarType.UINT64: return (value) => {
			if (typeof value == "bigint" || typeof value == "number" || typeof value == "string" && value.length > 0) try {
				protoInt64.uParse(value);
				return true;
			} catch (_) {
				return `${value} out of range`;
			}
			return false;
		};
	}
}
/**
* Format the reason why a value is invalid for a singular field.
*
* @private
*/
function reasonSingular(field, val, details) {
	details = typeof details == "string" ? `: ${details}` : `, got ${formatVal(val)}`;
	if (field.scalar !== void 0) return `expected ${scalarTypeDescription(field.scalar)}` + details;
	if (field.enum !== void 0) return `expected ${field.enum.toString()}` + details;
	return `expected ${formatReflectMessage(field.message)}` + details;
}
function formatVal(val) {
	switch (typeof val) {
		case "object":
			if (val === null) return "null";
			if (val instanceof Uint8Array) return `Uint8Array(${val.length})`;
			if (Array.isArray(val)) return `Array(${val.length})`;
			if (isReflectList(val)) return formatReflectList(val.field());
			if (isReflectMap(val)) return formatReflectMap(val.field());
			if (isReflectMessage(val)) return formatReflectMessage(val.desc);
			if (isMessage(val)) return `message ${val.$typeName}`;
			return "object";
		case "string": return val.length > 30 ? "string" : `"${val.split("\"").join("\\\"")}"`;
		case "boolean": return String(val);
		case "number": return String(val);
		case "bigint": return String(val) + "n";
		default: return typeof val;
	}
}
function formatReflectMessage(desc) {
	return `ReflectMessage (${desc.typeName})`;
}
function formatReflectList(field) {
	switch (field.listKind) {
		case "message": return `ReflectList (${field.message.toString()})`;
		case "enum": return `ReflectList (${field.enum.toString()})`;
		case "scalar": return `ReflectList (${ScalarType[field.scalar]})`;
	}
}
function formatReflectMap(field) {
	switch (field.mapKind) {
		case "message": return `ReflectMap (${ScalarType[field.mapKey]}, ${field.message.toString()})`;
		case "enum": return `ReflectMap (${ScalarType[field.mapKey]}, ${field.enum.toString()})`;
		case "scalar": return `ReflectMap (${ScalarType[field.mapKey]}, ${ScalarType[field.scalar]})`;
	}
}
function scalarTypeDescription(scalar) {
	switch (scalar) {
		case ScalarType.STRING: return "string";
		case ScalarType.BOOL: return "boolean";
		case ScalarType.INT64:
		case ScalarType.SINT64:
		case ScalarType.SFIXED64: return "bigint (int64)";
		case ScalarType.UINT64:
		case ScalarType.FIXED64: return "bigint (uint64)";
		case ScalarType.BYTES: return "Uint8Array";
		case ScalarType.DOUBLE: return "number (float64)";
		case ScalarType.FLOAT: return "number (float32)";
		case ScalarType.FIXED32:
		case ScalarType.UINT32: return "number (uint32)";
		case ScalarType.INT32:
		case ScalarType.SFIXED32:
		case ScalarType.SINT32: return "number (int32)";
	}
}
var init_reflect_check = __esmMin((() => {
	init_descriptors();
	init_error();
	init_guard();
	init_binary_encoding();
	init_text_encoding();
	init_proto_int64();
}));
/**
* Create a ReflectMessage.
*/
function reflect(messageDesc, message, 
/**
* By default, field values are validated when setting them. For example,
* a value for an uint32 field must be a ECMAScript Number >= 0.
*
* When field values are trusted, performance can be improved by disabling
* checks.
*/
check = true) {
	return new ReflectMessageImpl(messageDesc, message, check);
}
function assertOwn(owner, member) {
	if (member.parent.typeName !== owner.$typeName) throw new FieldError(member, `cannot use ${member.toString()} with message ${owner.$typeName}`, "ForeignFieldError");
}
function messageToLocal(field, value) {
	if (!isReflectMessage(value)) return value;
	if (isWrapper(value.message) && !field.oneof && field.fieldKind == "message") return value.message.value;
	if (value.desc.typeName == "google.protobuf.Struct" && field.parent.typeName != "google.protobuf.Value") return wktStructToLocal(value.message);
	return value.message;
}
function messageToReflect(field, value, check) {
	if (value !== void 0) {
		if (isWrapperDesc(field.message) && !field.oneof && field.fieldKind == "message") value = {
			$typeName: field.message.typeName,
			value: longToReflect(field.message.fields[0], value)
		};
		else if (field.message.typeName == "google.protobuf.Struct" && field.parent.typeName != "google.protobuf.Value" && isObject(value)) value = wktStructToReflect(value);
	}
	return new ReflectMessageImpl(field.message, value, check);
}
function listItemToLocal(field, value) {
	if (field.listKind == "message") return messageToLocal(field, value);
	return longToLocal(field, value);
}
function listItemToReflect(field, value, check) {
	if (field.listKind == "message") return messageToReflect(field, value, check);
	return longToReflect(field, value);
}
function mapValueToLocal(field, value) {
	if (field.mapKind == "message") return messageToLocal(field, value);
	return longToLocal(field, value);
}
function mapValueToReflect(field, value, check) {
	if (field.mapKind == "message") return messageToReflect(field, value, check);
	return value;
}
function mapKeyToLocal(key) {
	return typeof key == "string" || typeof key == "number" ? key : String(key);
}
/**
* Converts a map key (any scalar value except float, double, or bytes) from its
* representation in a message (string or number, the only possible object key
* types) to the closest possible type in ECMAScript.
*/
function mapKeyToReflect(key, type) {
	switch (type) {
		case ScalarType.STRING: return key;
		case ScalarType.INT32:
		case ScalarType.FIXED32:
		case ScalarType.UINT32:
		case ScalarType.SFIXED32:
		case ScalarType.SINT32: {
			const n = Number.parseInt(key);
			if (Number.isFinite(n)) return n;
			break;
		}
		case ScalarType.BOOL:
			switch (key) {
				case "true": return true;
				case "false": return false;
			}
			break;
		case ScalarType.UINT64:
		case ScalarType.FIXED64:
			try {
				return protoInt64.uParse(key);
			} catch (_a) {}
			break;
		default: try {
			return protoInt64.parse(key);
		} catch (_b) {}
	}
	return key;
}
function longToReflect(field, value) {
	switch (field.scalar) {
		case ScalarType.INT64:
		case ScalarType.SFIXED64:
		case ScalarType.SINT64:
			if ("longAsString" in field && field.longAsString && typeof value == "string") value = protoInt64.parse(value);
			break;
		case ScalarType.FIXED64:
		case ScalarType.UINT64: if ("longAsString" in field && field.longAsString && typeof value == "string") value = protoInt64.uParse(value);
	}
	return value;
}
function longToLocal(field, value) {
	switch (field.scalar) {
		case ScalarType.INT64:
		case ScalarType.SFIXED64:
		case ScalarType.SINT64:
			if ("longAsString" in field && field.longAsString) value = String(value);
			else if (typeof value == "string" || typeof value == "number") value = protoInt64.parse(value);
			break;
		case ScalarType.FIXED64:
		case ScalarType.UINT64: if ("longAsString" in field && field.longAsString) value = String(value);
		else if (typeof value == "string" || typeof value == "number") value = protoInt64.uParse(value);
	}
	return value;
}
var messageSortedFields, ReflectMessageImpl, ReflectListImpl, ReflectMapImpl;
var init_reflect = __esmMin((() => {
	init_descriptors();
	init_reflect_check();
	init_error();
	init_unsafe();
	init_create();
	init_wrappers();
	init_scalar$1();
	init_proto_int64();
	init_guard();
	init_message$1();
	messageSortedFields = /* @__PURE__ */ new WeakMap();
	ReflectMessageImpl = class {
		get sortedFields() {
			const cached = messageSortedFields.get(this.desc);
			if (cached) return cached;
			const sortedFields = this.desc.fields.concat().sort((a, b) => a.number - b.number);
			messageSortedFields.set(this.desc, sortedFields);
			return sortedFields;
		}
		constructor(messageDesc, message, check = true) {
			this.lists = /* @__PURE__ */ new Map();
			this.maps = /* @__PURE__ */ new Map();
			this.check = check;
			this.desc = messageDesc;
			this.message = this[unsafeLocal] = message !== null && message !== void 0 ? message : create(messageDesc);
			this.fields = messageDesc.fields;
			this.oneofs = messageDesc.oneofs;
			this.members = messageDesc.members;
		}
		findNumber(number) {
			if (!this._fieldsByNumber) this._fieldsByNumber = new Map(this.desc.fields.map((f) => [f.number, f]));
			return this._fieldsByNumber.get(number);
		}
		oneofCase(oneof) {
			assertOwn(this.message, oneof);
			return unsafeOneofCase(this.message, oneof);
		}
		isSet(field) {
			assertOwn(this.message, field);
			return unsafeIsSet(this.message, field);
		}
		clear(field) {
			assertOwn(this.message, field);
			unsafeClear(this.message, field);
		}
		get(field) {
			assertOwn(this.message, field);
			const value = unsafeGet(this.message, field);
			switch (field.fieldKind) {
				case "list":
					let list = this.lists.get(field);
					if (!list || list[unsafeLocal] !== value) this.lists.set(field, list = new ReflectListImpl(field, value, this.check));
					return list;
				case "map":
					let map = this.maps.get(field);
					if (!map || map[unsafeLocal] !== value) this.maps.set(field, map = new ReflectMapImpl(field, value, this.check));
					return map;
				case "message": return messageToReflect(field, value, this.check);
				case "scalar": return value === void 0 ? scalarZeroValue(field.scalar, false) : longToReflect(field, value);
				case "enum": return value !== null && value !== void 0 ? value : field.enum.values[0].number;
			}
		}
		set(field, value) {
			assertOwn(this.message, field);
			if (this.check) {
				const err = checkField(field, value);
				if (err) throw err;
			}
			let local;
			if (field.fieldKind == "message") local = messageToLocal(field, value);
			else if (isReflectMap(value) || isReflectList(value)) local = value[unsafeLocal];
			else local = longToLocal(field, value);
			unsafeSet(this.message, field, local);
		}
		getUnknown() {
			return this.message.$unknown;
		}
		setUnknown(value) {
			this.message.$unknown = value;
		}
	};
	ReflectListImpl = class {
		field() {
			return this._field;
		}
		get size() {
			return this._arr.length;
		}
		constructor(field, unsafeInput, check) {
			this._field = field;
			this._arr = this[unsafeLocal] = unsafeInput;
			this.check = check;
		}
		get(index) {
			const item = this._arr[index];
			return item === void 0 ? void 0 : listItemToReflect(this._field, item, this.check);
		}
		set(index, item) {
			if (index < 0 || index >= this._arr.length) throw new FieldError(this._field, `list item #${index + 1}: out of range`);
			if (this.check) {
				const err = checkListItem(this._field, index, item);
				if (err) throw err;
			}
			this._arr[index] = listItemToLocal(this._field, item);
		}
		add(item) {
			if (this.check) {
				const err = checkListItem(this._field, this._arr.length, item);
				if (err) throw err;
			}
			this._arr.push(listItemToLocal(this._field, item));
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
			for (const item of this._arr) yield listItemToReflect(this._field, item, this.check);
		}
		*entries() {
			for (let i = 0; i < this._arr.length; i++) yield [i, listItemToReflect(this._field, this._arr[i], this.check)];
		}
	};
	ReflectMapImpl = class {
		constructor(field, unsafeInput, check = true) {
			this.obj = this[unsafeLocal] = unsafeInput !== null && unsafeInput !== void 0 ? unsafeInput : {};
			this.check = check;
			this._field = field;
		}
		field() {
			return this._field;
		}
		set(key, value) {
			if (this.check) {
				const err = checkMapEntry(this._field, key, value);
				if (err) throw err;
			}
			setOwn(this.obj, mapKeyToLocal(key), mapValueToLocal(this._field, value));
			return this;
		}
		delete(key) {
			const k = mapKeyToLocal(key);
			const has = Object.prototype.hasOwnProperty.call(this.obj, k);
			if (has) delete this.obj[k];
			return has;
		}
		clear() {
			for (const key of Object.keys(this.obj)) delete this.obj[key];
		}
		get(key) {
			let val = getOwn(this.obj, mapKeyToLocal(key));
			if (val !== void 0) val = mapValueToReflect(this._field, val, this.check);
			return val;
		}
		has(key) {
			return Object.prototype.hasOwnProperty.call(this.obj, mapKeyToLocal(key));
		}
		*keys() {
			for (const objKey of Object.keys(this.obj)) yield mapKeyToReflect(objKey, this._field.mapKey);
		}
		*entries() {
			for (const objEntry of Object.entries(this.obj)) yield [mapKeyToReflect(objEntry[0], this._field.mapKey), mapValueToReflect(this._field, objEntry[1], this.check)];
		}
		[Symbol.iterator]() {
			return this.entries();
		}
		get size() {
			return Object.keys(this.obj).length;
		}
		*values() {
			for (const val of Object.values(this.obj)) yield mapValueToReflect(this._field, val, this.check);
		}
		forEach(callbackfn, thisArg) {
			for (const mapEntry of this.entries()) callbackfn.call(thisArg, mapEntry[1], mapEntry[0], this);
		}
	};
}));
/**
* Create a deep copy of a message, including extensions and unknown fields.
*/
function clone(schema, message) {
	return cloneReflect(reflect(schema, message)).message;
}
function cloneReflect(i) {
	const o = reflect(i.desc);
	for (const f of i.fields) {
		if (!i.isSet(f)) continue;
		switch (f.fieldKind) {
			case "list":
				const list = o.get(f);
				for (const item of i.get(f)) list.add(cloneSingular(f, item));
				break;
			case "map":
				const map = o.get(f);
				for (const entry of i.get(f).entries()) map.set(entry[0], cloneSingular(f, entry[1]));
				break;
			default: o.set(f, cloneSingular(f, i.get(f)));
		}
	}
	const unknown = i.getUnknown();
	if (unknown && unknown.length > 0) o.setUnknown([...unknown]);
	return o;
}
function cloneSingular(field, value) {
	if (field.message !== void 0 && isReflectMessage(value)) return cloneReflect(value);
	if (field.scalar == ScalarType.BYTES && value instanceof Uint8Array) return value.slice();
	return value;
}
var init_clone = __esmMin((() => {
	init_descriptors();
	init_reflect();
	init_guard();
}));
/**
* Hydrate a message descriptor.
*
* @private
*/
function messageDesc(file, path, ...paths) {
	return paths.reduce((acc, cur) => acc.nestedMessages[cur], file.messages[path]);
}
/**
* Hydrate an enum descriptor.
*
* @private
*/
function enumDesc(file, path, ...paths) {
	if (paths.length == 0) return file.enums[path];
	const e = paths.pop();
	return paths.reduce((acc, cur) => acc.nestedMessages[cur], file.messages[path]).nestedEnums[e];
}
var file_google_protobuf_descriptor, FileDescriptorProtoSchema, ExtensionRangeOptions_VerificationState, FieldDescriptorProto_Type, FieldDescriptorProto_Label, FileOptions_OptimizeMode, FieldOptions_CType, FieldOptions_JSType, FieldOptions_OptionRetention, FieldOptions_OptionTargetType, MethodOptions_IdempotencyLevel, FeatureSet_VisibilityFeature_DefaultSymbolVisibility, FeatureSet_ProtoLimitsFeature_EnforceProtoLimits, FeatureSet_FieldPresence, FeatureSet_EnumType, FeatureSet_RepeatedFieldEncoding, FeatureSet_Utf8Validation, FeatureSet_MessageEncoding, FeatureSet_JsonFormat, FeatureSet_EnforceNamingStyle, GeneratedCodeInfo_Annotation_Semantic, Edition, SymbolVisibility;
var init_descriptor_pb = __esmMin((() => {
	init_boot();
	/**
	* Describes the file google/protobuf/descriptor.proto.
	*/
	file_google_protobuf_descriptor = /*@__PURE__*/ boot({
		"name": "google/protobuf/descriptor.proto",
		"package": "google.protobuf",
		"messageType": [
			{
				"name": "FileDescriptorSet",
				"field": [{
					"name": "file",
					"number": 1,
					"type": 11,
					"label": 3,
					"typeName": ".google.protobuf.FileDescriptorProto"
				}],
				"extensionRange": [{
					"start": 536e6,
					"end": 536000001
				}]
			},
			{
				"name": "FileDescriptorProto",
				"field": [
					{
						"name": "name",
						"number": 1,
						"type": 9,
						"label": 1
					},
					{
						"name": "package",
						"number": 2,
						"type": 9,
						"label": 1
					},
					{
						"name": "dependency",
						"number": 3,
						"type": 9,
						"label": 3
					},
					{
						"name": "public_dependency",
						"number": 10,
						"type": 5,
						"label": 3
					},
					{
						"name": "weak_dependency",
						"number": 11,
						"type": 5,
						"label": 3
					},
					{
						"name": "option_dependency",
						"number": 15,
						"type": 9,
						"label": 3
					},
					{
						"name": "message_type",
						"number": 4,
						"type": 11,
						"label": 3,
						"typeName": ".google.protobuf.DescriptorProto"
					},
					{
						"name": "enum_type",
						"number": 5,
						"type": 11,
						"label": 3,
						"typeName": ".google.protobuf.EnumDescriptorProto"
					},
					{
						"name": "service",
						"number": 6,
						"type": 11,
						"label": 3,
						"typeName": ".google.protobuf.ServiceDescriptorProto"
					},
					{
						"name": "extension",
						"number": 7,
						"type": 11,
						"label": 3,
						"typeName": ".google.protobuf.FieldDescriptorProto"
					},
					{
						"name": "options",
						"number": 8,
						"type": 11,
						"label": 1,
						"typeName": ".google.protobuf.FileOptions"
					},
					{
						"name": "source_code_info",
						"number": 9,
						"type": 11,
						"label": 1,
						"typeName": ".google.protobuf.SourceCodeInfo"
					},
					{
						"name": "syntax",
						"number": 12,
						"type": 9,
						"label": 1
					},
					{
						"name": "edition",
						"number": 14,
						"type": 14,
						"label": 1,
						"typeName": ".google.protobuf.Edition"
					}
				]
			},
			{
				"name": "DescriptorProto",
				"field": [
					{
						"name": "name",
						"number": 1,
						"type": 9,
						"label": 1
					},
					{
						"name": "field",
						"number": 2,
						"type": 11,
						"label": 3,
						"typeName": ".google.protobuf.FieldDescriptorProto"
					},
					{
						"name": "extension",
						"number": 6,
						"type": 11,
						"label": 3,
						"typeName": ".google.protobuf.FieldDescriptorProto"
					},
					{
						"name": "nested_type",
						"number": 3,
						"type": 11,
						"label": 3,
						"typeName": ".google.protobuf.DescriptorProto"
					},
					{
						"name": "enum_type",
						"number": 4,
						"type": 11,
						"label": 3,
						"typeName": ".google.protobuf.EnumDescriptorProto"
					},
					{
						"name": "extension_range",
						"number": 5,
						"type": 11,
						"label": 3,
						"typeName": ".google.protobuf.DescriptorProto.ExtensionRange"
					},
					{
						"name": "oneof_decl",
						"number": 8,
						"type": 11,
						"label": 3,
						"typeName": ".google.protobuf.OneofDescriptorProto"
					},
					{
						"name": "options",
						"number": 7,
						"type": 11,
						"label": 1,
						"typeName": ".google.protobuf.MessageOptions"
					},
					{
						"name": "reserved_range",
						"number": 9,
						"type": 11,
						"label": 3,
						"typeName": ".google.protobuf.DescriptorProto.ReservedRange"
					},
					{
						"name": "reserved_name",
						"number": 10,
						"type": 9,
						"label": 3
					},
					{
						"name": "visibility",
						"number": 11,
						"type": 14,
						"label": 1,
						"typeName": ".google.protobuf.SymbolVisibility"
					}
				],
				"nestedType": [{
					"name": "ExtensionRange",
					"field": [
						{
							"name": "start",
							"number": 1,
							"type": 5,
							"label": 1
						},
						{
							"name": "end",
							"number": 2,
							"type": 5,
							"label": 1
						},
						{
							"name": "options",
							"number": 3,
							"type": 11,
							"label": 1,
							"typeName": ".google.protobuf.ExtensionRangeOptions"
						}
					]
				}, {
					"name": "ReservedRange",
					"field": [{
						"name": "start",
						"number": 1,
						"type": 5,
						"label": 1
					}, {
						"name": "end",
						"number": 2,
						"type": 5,
						"label": 1
					}]
				}]
			},
			{
				"name": "ExtensionRangeOptions",
				"field": [
					{
						"name": "uninterpreted_option",
						"number": 999,
						"type": 11,
						"label": 3,
						"typeName": ".google.protobuf.UninterpretedOption"
					},
					{
						"name": "declaration",
						"number": 2,
						"type": 11,
						"label": 3,
						"typeName": ".google.protobuf.ExtensionRangeOptions.Declaration",
						"options": { "retention": 2 }
					},
					{
						"name": "features",
						"number": 50,
						"type": 11,
						"label": 1,
						"typeName": ".google.protobuf.FeatureSet"
					},
					{
						"name": "verification",
						"number": 3,
						"type": 14,
						"label": 1,
						"typeName": ".google.protobuf.ExtensionRangeOptions.VerificationState",
						"defaultValue": "UNVERIFIED",
						"options": { "retention": 2 }
					}
				],
				"nestedType": [{
					"name": "Declaration",
					"field": [
						{
							"name": "number",
							"number": 1,
							"type": 5,
							"label": 1
						},
						{
							"name": "full_name",
							"number": 2,
							"type": 9,
							"label": 1
						},
						{
							"name": "type",
							"number": 3,
							"type": 9,
							"label": 1
						},
						{
							"name": "reserved",
							"number": 5,
							"type": 8,
							"label": 1
						},
						{
							"name": "repeated",
							"number": 6,
							"type": 8,
							"label": 1
						}
					]
				}],
				"enumType": [{
					"name": "VerificationState",
					"value": [{
						"name": "DECLARATION",
						"number": 0
					}, {
						"name": "UNVERIFIED",
						"number": 1
					}]
				}],
				"extensionRange": [{
					"start": 990,
					"end": 999
				}, {
					"start": 1e3,
					"end": 536870912
				}]
			},
			{
				"name": "FieldDescriptorProto",
				"field": [
					{
						"name": "name",
						"number": 1,
						"type": 9,
						"label": 1
					},
					{
						"name": "number",
						"number": 3,
						"type": 5,
						"label": 1
					},
					{
						"name": "label",
						"number": 4,
						"type": 14,
						"label": 1,
						"typeName": ".google.protobuf.FieldDescriptorProto.Label"
					},
					{
						"name": "type",
						"number": 5,
						"type": 14,
						"label": 1,
						"typeName": ".google.protobuf.FieldDescriptorProto.Type"
					},
					{
						"name": "type_name",
						"number": 6,
						"type": 9,
						"label": 1
					},
					{
						"name": "extendee",
						"number": 2,
						"type": 9,
						"label": 1
					},
					{
						"name": "default_value",
						"number": 7,
						"type": 9,
						"label": 1
					},
					{
						"name": "oneof_index",
						"number": 9,
						"type": 5,
						"label": 1
					},
					{
						"name": "json_name",
						"number": 10,
						"type": 9,
						"label": 1
					},
					{
						"name": "options",
						"number": 8,
						"type": 11,
						"label": 1,
						"typeName": ".google.protobuf.FieldOptions"
					},
					{
						"name": "proto3_optional",
						"number": 17,
						"type": 8,
						"label": 1
					}
				],
				"enumType": [{
					"name": "Type",
					"value": [
						{
							"name": "TYPE_DOUBLE",
							"number": 1
						},
						{
							"name": "TYPE_FLOAT",
							"number": 2
						},
						{
							"name": "TYPE_INT64",
							"number": 3
						},
						{
							"name": "TYPE_UINT64",
							"number": 4
						},
						{
							"name": "TYPE_INT32",
							"number": 5
						},
						{
							"name": "TYPE_FIXED64",
							"number": 6
						},
						{
							"name": "TYPE_FIXED32",
							"number": 7
						},
						{
							"name": "TYPE_BOOL",
							"number": 8
						},
						{
							"name": "TYPE_STRING",
							"number": 9
						},
						{
							"name": "TYPE_GROUP",
							"number": 10
						},
						{
							"name": "TYPE_MESSAGE",
							"number": 11
						},
						{
							"name": "TYPE_BYTES",
							"number": 12
						},
						{
							"name": "TYPE_UINT32",
							"number": 13
						},
						{
							"name": "TYPE_ENUM",
							"number": 14
						},
						{
							"name": "TYPE_SFIXED32",
							"number": 15
						},
						{
							"name": "TYPE_SFIXED64",
							"number": 16
						},
						{
							"name": "TYPE_SINT32",
							"number": 17
						},
						{
							"name": "TYPE_SINT64",
							"number": 18
						}
					]
				}, {
					"name": "Label",
					"value": [
						{
							"name": "LABEL_OPTIONAL",
							"number": 1
						},
						{
							"name": "LABEL_REPEATED",
							"number": 3
						},
						{
							"name": "LABEL_REQUIRED",
							"number": 2
						}
					]
				}]
			},
			{
				"name": "OneofDescriptorProto",
				"field": [{
					"name": "name",
					"number": 1,
					"type": 9,
					"label": 1
				}, {
					"name": "options",
					"number": 2,
					"type": 11,
					"label": 1,
					"typeName": ".google.protobuf.OneofOptions"
				}]
			},
			{
				"name": "EnumDescriptorProto",
				"field": [
					{
						"name": "name",
						"number": 1,
						"type": 9,
						"label": 1
					},
					{
						"name": "value",
						"number": 2,
						"type": 11,
						"label": 3,
						"typeName": ".google.protobuf.EnumValueDescriptorProto"
					},
					{
						"name": "options",
						"number": 3,
						"type": 11,
						"label": 1,
						"typeName": ".google.protobuf.EnumOptions"
					},
					{
						"name": "reserved_range",
						"number": 4,
						"type": 11,
						"label": 3,
						"typeName": ".google.protobuf.EnumDescriptorProto.EnumReservedRange"
					},
					{
						"name": "reserved_name",
						"number": 5,
						"type": 9,
						"label": 3
					},
					{
						"name": "visibility",
						"number": 6,
						"type": 14,
						"label": 1,
						"typeName": ".google.protobuf.SymbolVisibility"
					}
				],
				"nestedType": [{
					"name": "EnumReservedRange",
					"field": [{
						"name": "start",
						"number": 1,
						"type": 5,
						"label": 1
					}, {
						"name": "end",
						"number": 2,
						"type": 5,
						"label": 1
					}]
				}]
			},
			{
				"name": "EnumValueDescriptorProto",
				"field": [
					{
						"name": "name",
						"number": 1,
						"type": 9,
						"label": 1
					},
					{
						"name": "number",
						"number": 2,
						"type": 5,
						"label": 1
					},
					{
						"name": "options",
						"number": 3,
						"type": 11,
						"label": 1,
						"typeName": ".google.protobuf.EnumValueOptions"
					}
				]
			},
			{
				"name": "ServiceDescriptorProto",
				"field": [
					{
						"name": "name",
						"number": 1,
						"type": 9,
						"label": 1
					},
					{
						"name": "method",
						"number": 2,
						"type": 11,
						"label": 3,
						"typeName": ".google.protobuf.MethodDescriptorProto"
					},
					{
						"name": "options",
						"number": 3,
						"type": 11,
						"label": 1,
						"typeName": ".google.protobuf.ServiceOptions"
					}
				]
			},
			{
				"name": "MethodDescriptorProto",
				"field": [
					{
						"name": "name",
						"number": 1,
						"type": 9,
						"label": 1
					},
					{
						"name": "input_type",
						"number": 2,
						"type": 9,
						"label": 1
					},
					{
						"name": "output_type",
						"number": 3,
						"type": 9,
						"label": 1
					},
					{
						"name": "options",
						"number": 4,
						"type": 11,
						"label": 1,
						"typeName": ".google.protobuf.MethodOptions"
					},
					{
						"name": "client_streaming",
						"number": 5,
						"type": 8,
						"label": 1,
						"defaultValue": "false"
					},
					{
						"name": "server_streaming",
						"number": 6,
						"type": 8,
						"label": 1,
						"defaultValue": "false"
					}
				]
			},
			{
				"name": "FileOptions",
				"field": [
					{
						"name": "java_package",
						"number": 1,
						"type": 9,
						"label": 1
					},
					{
						"name": "java_outer_classname",
						"number": 8,
						"type": 9,
						"label": 1
					},
					{
						"name": "java_multiple_files",
						"number": 10,
						"type": 8,
						"label": 1,
						"defaultValue": "false",
						"options": {}
					},
					{
						"name": "java_generate_equals_and_hash",
						"number": 20,
						"type": 8,
						"label": 1,
						"options": { "deprecated": true }
					},
					{
						"name": "java_string_check_utf8",
						"number": 27,
						"type": 8,
						"label": 1,
						"defaultValue": "false"
					},
					{
						"name": "optimize_for",
						"number": 9,
						"type": 14,
						"label": 1,
						"typeName": ".google.protobuf.FileOptions.OptimizeMode",
						"defaultValue": "SPEED"
					},
					{
						"name": "go_package",
						"number": 11,
						"type": 9,
						"label": 1
					},
					{
						"name": "cc_generic_services",
						"number": 16,
						"type": 8,
						"label": 1,
						"defaultValue": "false"
					},
					{
						"name": "java_generic_services",
						"number": 17,
						"type": 8,
						"label": 1,
						"defaultValue": "false"
					},
					{
						"name": "py_generic_services",
						"number": 18,
						"type": 8,
						"label": 1,
						"defaultValue": "false"
					},
					{
						"name": "deprecated",
						"number": 23,
						"type": 8,
						"label": 1,
						"defaultValue": "false"
					},
					{
						"name": "cc_enable_arenas",
						"number": 31,
						"type": 8,
						"label": 1,
						"defaultValue": "true",
						"options": {}
					},
					{
						"name": "objc_class_prefix",
						"number": 36,
						"type": 9,
						"label": 1
					},
					{
						"name": "csharp_namespace",
						"number": 37,
						"type": 9,
						"label": 1
					},
					{
						"name": "swift_prefix",
						"number": 39,
						"type": 9,
						"label": 1
					},
					{
						"name": "php_class_prefix",
						"number": 40,
						"type": 9,
						"label": 1
					},
					{
						"name": "php_namespace",
						"number": 41,
						"type": 9,
						"label": 1
					},
					{
						"name": "php_metadata_namespace",
						"number": 44,
						"type": 9,
						"label": 1
					},
					{
						"name": "ruby_package",
						"number": 45,
						"type": 9,
						"label": 1
					},
					{
						"name": "features",
						"number": 50,
						"type": 11,
						"label": 1,
						"typeName": ".google.protobuf.FeatureSet"
					},
					{
						"name": "uninterpreted_option",
						"number": 999,
						"type": 11,
						"label": 3,
						"typeName": ".google.protobuf.UninterpretedOption"
					}
				],
				"enumType": [{
					"name": "OptimizeMode",
					"value": [
						{
							"name": "SPEED",
							"number": 1
						},
						{
							"name": "CODE_SIZE",
							"number": 2
						},
						{
							"name": "LITE_RUNTIME",
							"number": 3
						}
					]
				}],
				"extensionRange": [{
					"start": 990,
					"end": 999
				}, {
					"start": 1e3,
					"end": 536870912
				}]
			},
			{
				"name": "MessageOptions",
				"field": [
					{
						"name": "message_set_wire_format",
						"number": 1,
						"type": 8,
						"label": 1,
						"defaultValue": "false"
					},
					{
						"name": "no_standard_descriptor_accessor",
						"number": 2,
						"type": 8,
						"label": 1,
						"defaultValue": "false"
					},
					{
						"name": "deprecated",
						"number": 3,
						"type": 8,
						"label": 1,
						"defaultValue": "false"
					},
					{
						"name": "map_entry",
						"number": 7,
						"type": 8,
						"label": 1
					},
					{
						"name": "deprecated_legacy_json_field_conflicts",
						"number": 11,
						"type": 8,
						"label": 1,
						"options": { "deprecated": true }
					},
					{
						"name": "features",
						"number": 12,
						"type": 11,
						"label": 1,
						"typeName": ".google.protobuf.FeatureSet"
					},
					{
						"name": "uninterpreted_option",
						"number": 999,
						"type": 11,
						"label": 3,
						"typeName": ".google.protobuf.UninterpretedOption"
					}
				],
				"extensionRange": [{
					"start": 990,
					"end": 999
				}, {
					"start": 1e3,
					"end": 536870912
				}]
			},
			{
				"name": "FieldOptions",
				"field": [
					{
						"name": "ctype",
						"number": 1,
						"type": 14,
						"label": 1,
						"typeName": ".google.protobuf.FieldOptions.CType",
						"defaultValue": "STRING"
					},
					{
						"name": "packed",
						"number": 2,
						"type": 8,
						"label": 1
					},
					{
						"name": "jstype",
						"number": 6,
						"type": 14,
						"label": 1,
						"typeName": ".google.protobuf.FieldOptions.JSType",
						"defaultValue": "JS_NORMAL"
					},
					{
						"name": "lazy",
						"number": 5,
						"type": 8,
						"label": 1,
						"defaultValue": "false"
					},
					{
						"name": "unverified_lazy",
						"number": 15,
						"type": 8,
						"label": 1,
						"defaultValue": "false"
					},
					{
						"name": "deprecated",
						"number": 3,
						"type": 8,
						"label": 1,
						"defaultValue": "false"
					},
					{
						"name": "weak",
						"number": 10,
						"type": 8,
						"label": 1,
						"defaultValue": "false",
						"options": { "deprecated": true }
					},
					{
						"name": "debug_redact",
						"number": 16,
						"type": 8,
						"label": 1,
						"defaultValue": "false"
					},
					{
						"name": "retention",
						"number": 17,
						"type": 14,
						"label": 1,
						"typeName": ".google.protobuf.FieldOptions.OptionRetention"
					},
					{
						"name": "targets",
						"number": 19,
						"type": 14,
						"label": 3,
						"typeName": ".google.protobuf.FieldOptions.OptionTargetType"
					},
					{
						"name": "edition_defaults",
						"number": 20,
						"type": 11,
						"label": 3,
						"typeName": ".google.protobuf.FieldOptions.EditionDefault"
					},
					{
						"name": "features",
						"number": 21,
						"type": 11,
						"label": 1,
						"typeName": ".google.protobuf.FeatureSet"
					},
					{
						"name": "feature_support",
						"number": 22,
						"type": 11,
						"label": 1,
						"typeName": ".google.protobuf.FieldOptions.FeatureSupport"
					},
					{
						"name": "uninterpreted_option",
						"number": 999,
						"type": 11,
						"label": 3,
						"typeName": ".google.protobuf.UninterpretedOption"
					}
				],
				"nestedType": [{
					"name": "EditionDefault",
					"field": [{
						"name": "edition",
						"number": 3,
						"type": 14,
						"label": 1,
						"typeName": ".google.protobuf.Edition"
					}, {
						"name": "value",
						"number": 2,
						"type": 9,
						"label": 1
					}]
				}, {
					"name": "FeatureSupport",
					"field": [
						{
							"name": "edition_introduced",
							"number": 1,
							"type": 14,
							"label": 1,
							"typeName": ".google.protobuf.Edition"
						},
						{
							"name": "edition_deprecated",
							"number": 2,
							"type": 14,
							"label": 1,
							"typeName": ".google.protobuf.Edition"
						},
						{
							"name": "deprecation_warning",
							"number": 3,
							"type": 9,
							"label": 1
						},
						{
							"name": "edition_removed",
							"number": 4,
							"type": 14,
							"label": 1,
							"typeName": ".google.protobuf.Edition"
						},
						{
							"name": "removal_error",
							"number": 5,
							"type": 9,
							"label": 1
						}
					]
				}],
				"enumType": [
					{
						"name": "CType",
						"value": [
							{
								"name": "STRING",
								"number": 0
							},
							{
								"name": "CORD",
								"number": 1
							},
							{
								"name": "STRING_PIECE",
								"number": 2
							}
						]
					},
					{
						"name": "JSType",
						"value": [
							{
								"name": "JS_NORMAL",
								"number": 0
							},
							{
								"name": "JS_STRING",
								"number": 1
							},
							{
								"name": "JS_NUMBER",
								"number": 2
							}
						]
					},
					{
						"name": "OptionRetention",
						"value": [
							{
								"name": "RETENTION_UNKNOWN",
								"number": 0
							},
							{
								"name": "RETENTION_RUNTIME",
								"number": 1
							},
							{
								"name": "RETENTION_SOURCE",
								"number": 2
							}
						]
					},
					{
						"name": "OptionTargetType",
						"value": [
							{
								"name": "TARGET_TYPE_UNKNOWN",
								"number": 0
							},
							{
								"name": "TARGET_TYPE_FILE",
								"number": 1
							},
							{
								"name": "TARGET_TYPE_EXTENSION_RANGE",
								"number": 2
							},
							{
								"name": "TARGET_TYPE_MESSAGE",
								"number": 3
							},
							{
								"name": "TARGET_TYPE_FIELD",
								"number": 4
							},
							{
								"name": "TARGET_TYPE_ONEOF",
								"number": 5
							},
							{
								"name": "TARGET_TYPE_ENUM",
								"number": 6
							},
							{
								"name": "TARGET_TYPE_ENUM_ENTRY",
								"number": 7
							},
							{
								"name": "TARGET_TYPE_SERVICE",
								"number": 8
							},
							{
								"name": "TARGET_TYPE_METHOD",
								"number": 9
							}
						]
					}
				],
				"extensionRange": [{
					"start": 990,
					"end": 999
				}, {
					"start": 1e3,
					"end": 536870912
				}]
			},
			{
				"name": "OneofOptions",
				"field": [{
					"name": "features",
					"number": 1,
					"type": 11,
					"label": 1,
					"typeName": ".google.protobuf.FeatureSet"
				}, {
					"name": "uninterpreted_option",
					"number": 999,
					"type": 11,
					"label": 3,
					"typeName": ".google.protobuf.UninterpretedOption"
				}],
				"extensionRange": [{
					"start": 990,
					"end": 999
				}, {
					"start": 1e3,
					"end": 536870912
				}]
			},
			{
				"name": "EnumOptions",
				"field": [
					{
						"name": "allow_alias",
						"number": 2,
						"type": 8,
						"label": 1
					},
					{
						"name": "deprecated",
						"number": 3,
						"type": 8,
						"label": 1,
						"defaultValue": "false"
					},
					{
						"name": "deprecated_legacy_json_field_conflicts",
						"number": 6,
						"type": 8,
						"label": 1,
						"options": { "deprecated": true }
					},
					{
						"name": "features",
						"number": 7,
						"type": 11,
						"label": 1,
						"typeName": ".google.protobuf.FeatureSet"
					},
					{
						"name": "uninterpreted_option",
						"number": 999,
						"type": 11,
						"label": 3,
						"typeName": ".google.protobuf.UninterpretedOption"
					}
				],
				"extensionRange": [{
					"start": 990,
					"end": 999
				}, {
					"start": 1e3,
					"end": 536870912
				}]
			},
			{
				"name": "EnumValueOptions",
				"field": [
					{
						"name": "deprecated",
						"number": 1,
						"type": 8,
						"label": 1,
						"defaultValue": "false"
					},
					{
						"name": "features",
						"number": 2,
						"type": 11,
						"label": 1,
						"typeName": ".google.protobuf.FeatureSet"
					},
					{
						"name": "debug_redact",
						"number": 3,
						"type": 8,
						"label": 1,
						"defaultValue": "false"
					},
					{
						"name": "feature_support",
						"number": 4,
						"type": 11,
						"label": 1,
						"typeName": ".google.protobuf.FieldOptions.FeatureSupport"
					},
					{
						"name": "uninterpreted_option",
						"number": 999,
						"type": 11,
						"label": 3,
						"typeName": ".google.protobuf.UninterpretedOption"
					}
				],
				"extensionRange": [{
					"start": 990,
					"end": 999
				}, {
					"start": 1e3,
					"end": 536870912
				}]
			},
			{
				"name": "ServiceOptions",
				"field": [
					{
						"name": "features",
						"number": 34,
						"type": 11,
						"label": 1,
						"typeName": ".google.protobuf.FeatureSet"
					},
					{
						"name": "deprecated",
						"number": 33,
						"type": 8,
						"label": 1,
						"defaultValue": "false"
					},
					{
						"name": "uninterpreted_option",
						"number": 999,
						"type": 11,
						"label": 3,
						"typeName": ".google.protobuf.UninterpretedOption"
					}
				],
				"extensionRange": [{
					"start": 990,
					"end": 999
				}, {
					"start": 1e3,
					"end": 536870912
				}]
			},
			{
				"name": "MethodOptions",
				"field": [
					{
						"name": "deprecated",
						"number": 33,
						"type": 8,
						"label": 1,
						"defaultValue": "false"
					},
					{
						"name": "idempotency_level",
						"number": 34,
						"type": 14,
						"label": 1,
						"typeName": ".google.protobuf.MethodOptions.IdempotencyLevel",
						"defaultValue": "IDEMPOTENCY_UNKNOWN"
					},
					{
						"name": "features",
						"number": 35,
						"type": 11,
						"label": 1,
						"typeName": ".google.protobuf.FeatureSet"
					},
					{
						"name": "uninterpreted_option",
						"number": 999,
						"type": 11,
						"label": 3,
						"typeName": ".google.protobuf.UninterpretedOption"
					}
				],
				"enumType": [{
					"name": "IdempotencyLevel",
					"value": [
						{
							"name": "IDEMPOTENCY_UNKNOWN",
							"number": 0
						},
						{
							"name": "NO_SIDE_EFFECTS",
							"number": 1
						},
						{
							"name": "IDEMPOTENT",
							"number": 2
						}
					]
				}],
				"extensionRange": [{
					"start": 990,
					"end": 999
				}, {
					"start": 1e3,
					"end": 536870912
				}]
			},
			{
				"name": "UninterpretedOption",
				"field": [
					{
						"name": "name",
						"number": 2,
						"type": 11,
						"label": 3,
						"typeName": ".google.protobuf.UninterpretedOption.NamePart"
					},
					{
						"name": "identifier_value",
						"number": 3,
						"type": 9,
						"label": 1
					},
					{
						"name": "positive_int_value",
						"number": 4,
						"type": 4,
						"label": 1
					},
					{
						"name": "negative_int_value",
						"number": 5,
						"type": 3,
						"label": 1
					},
					{
						"name": "double_value",
						"number": 6,
						"type": 1,
						"label": 1
					},
					{
						"name": "string_value",
						"number": 7,
						"type": 12,
						"label": 1
					},
					{
						"name": "aggregate_value",
						"number": 8,
						"type": 9,
						"label": 1
					}
				],
				"nestedType": [{
					"name": "NamePart",
					"field": [{
						"name": "name_part",
						"number": 1,
						"type": 9,
						"label": 2
					}, {
						"name": "is_extension",
						"number": 2,
						"type": 8,
						"label": 2
					}]
				}]
			},
			{
				"name": "FeatureSet",
				"field": [
					{
						"name": "field_presence",
						"number": 1,
						"type": 14,
						"label": 1,
						"typeName": ".google.protobuf.FeatureSet.FieldPresence",
						"options": {
							"retention": 1,
							"targets": [4, 1],
							"editionDefaults": [
								{
									"value": "EXPLICIT",
									"edition": 900
								},
								{
									"value": "IMPLICIT",
									"edition": 999
								},
								{
									"value": "EXPLICIT",
									"edition": 1e3
								}
							]
						}
					},
					{
						"name": "enum_type",
						"number": 2,
						"type": 14,
						"label": 1,
						"typeName": ".google.protobuf.FeatureSet.EnumType",
						"options": {
							"retention": 1,
							"targets": [6, 1],
							"editionDefaults": [{
								"value": "CLOSED",
								"edition": 900
							}, {
								"value": "OPEN",
								"edition": 999
							}]
						}
					},
					{
						"name": "repeated_field_encoding",
						"number": 3,
						"type": 14,
						"label": 1,
						"typeName": ".google.protobuf.FeatureSet.RepeatedFieldEncoding",
						"options": {
							"retention": 1,
							"targets": [4, 1],
							"editionDefaults": [{
								"value": "EXPANDED",
								"edition": 900
							}, {
								"value": "PACKED",
								"edition": 999
							}]
						}
					},
					{
						"name": "utf8_validation",
						"number": 4,
						"type": 14,
						"label": 1,
						"typeName": ".google.protobuf.FeatureSet.Utf8Validation",
						"options": {
							"retention": 1,
							"targets": [4, 1],
							"editionDefaults": [{
								"value": "NONE",
								"edition": 900
							}, {
								"value": "VERIFY",
								"edition": 999
							}]
						}
					},
					{
						"name": "message_encoding",
						"number": 5,
						"type": 14,
						"label": 1,
						"typeName": ".google.protobuf.FeatureSet.MessageEncoding",
						"options": {
							"retention": 1,
							"targets": [4, 1],
							"editionDefaults": [{
								"value": "LENGTH_PREFIXED",
								"edition": 900
							}]
						}
					},
					{
						"name": "json_format",
						"number": 6,
						"type": 14,
						"label": 1,
						"typeName": ".google.protobuf.FeatureSet.JsonFormat",
						"options": {
							"retention": 1,
							"targets": [
								3,
								6,
								1
							],
							"editionDefaults": [{
								"value": "LEGACY_BEST_EFFORT",
								"edition": 900
							}, {
								"value": "ALLOW",
								"edition": 999
							}]
						}
					},
					{
						"name": "enforce_naming_style",
						"number": 7,
						"type": 14,
						"label": 1,
						"typeName": ".google.protobuf.FeatureSet.EnforceNamingStyle",
						"options": {
							"retention": 2,
							"targets": [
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
							"editionDefaults": [
								{
									"value": "STYLE_LEGACY",
									"edition": 900
								},
								{
									"value": "STYLE2024",
									"edition": 1001
								},
								{
									"value": "STYLE2026",
									"edition": 1002
								}
							]
						}
					},
					{
						"name": "default_symbol_visibility",
						"number": 8,
						"type": 14,
						"label": 1,
						"typeName": ".google.protobuf.FeatureSet.VisibilityFeature.DefaultSymbolVisibility",
						"options": {
							"retention": 2,
							"targets": [1],
							"editionDefaults": [
								{
									"value": "EXPORT_ALL",
									"edition": 900
								},
								{
									"value": "EXPORT_TOP_LEVEL",
									"edition": 1001
								},
								{
									"value": "STRICT",
									"edition": 1002
								}
							]
						}
					},
					{
						"name": "enforce_proto_limits",
						"number": 9,
						"type": 14,
						"label": 1,
						"typeName": ".google.protobuf.FeatureSet.ProtoLimitsFeature.EnforceProtoLimits",
						"options": {
							"retention": 2,
							"targets": [
								6,
								3,
								4,
								5
							],
							"editionDefaults": [{
								"value": "LEGACY_NO_EXPLICIT_LIMITS",
								"edition": 900
							}, {
								"value": "PROTO_LIMITS2026",
								"edition": 1002
							}]
						}
					}
				],
				"nestedType": [{
					"name": "VisibilityFeature",
					"enumType": [{
						"name": "DefaultSymbolVisibility",
						"value": [
							{
								"name": "DEFAULT_SYMBOL_VISIBILITY_UNKNOWN",
								"number": 0
							},
							{
								"name": "EXPORT_ALL",
								"number": 1
							},
							{
								"name": "EXPORT_TOP_LEVEL",
								"number": 2
							},
							{
								"name": "LOCAL_ALL",
								"number": 3
							},
							{
								"name": "STRICT",
								"number": 4
							}
						]
					}]
				}, {
					"name": "ProtoLimitsFeature",
					"enumType": [{
						"name": "EnforceProtoLimits",
						"value": [
							{
								"name": "PROTO_LIMITS_UNKNOWN",
								"number": 0
							},
							{
								"name": "LEGACY_NO_EXPLICIT_LIMITS",
								"number": 1
							},
							{
								"name": "PROTO_LIMITS2026",
								"number": 2
							}
						]
					}]
				}],
				"enumType": [
					{
						"name": "FieldPresence",
						"value": [
							{
								"name": "FIELD_PRESENCE_UNKNOWN",
								"number": 0
							},
							{
								"name": "EXPLICIT",
								"number": 1
							},
							{
								"name": "IMPLICIT",
								"number": 2
							},
							{
								"name": "LEGACY_REQUIRED",
								"number": 3
							}
						]
					},
					{
						"name": "EnumType",
						"value": [
							{
								"name": "ENUM_TYPE_UNKNOWN",
								"number": 0
							},
							{
								"name": "OPEN",
								"number": 1
							},
							{
								"name": "CLOSED",
								"number": 2
							}
						]
					},
					{
						"name": "RepeatedFieldEncoding",
						"value": [
							{
								"name": "REPEATED_FIELD_ENCODING_UNKNOWN",
								"number": 0
							},
							{
								"name": "PACKED",
								"number": 1
							},
							{
								"name": "EXPANDED",
								"number": 2
							}
						]
					},
					{
						"name": "Utf8Validation",
						"value": [
							{
								"name": "UTF8_VALIDATION_UNKNOWN",
								"number": 0
							},
							{
								"name": "VERIFY",
								"number": 2
							},
							{
								"name": "NONE",
								"number": 3
							}
						]
					},
					{
						"name": "MessageEncoding",
						"value": [
							{
								"name": "MESSAGE_ENCODING_UNKNOWN",
								"number": 0
							},
							{
								"name": "LENGTH_PREFIXED",
								"number": 1
							},
							{
								"name": "DELIMITED",
								"number": 2
							}
						]
					},
					{
						"name": "JsonFormat",
						"value": [
							{
								"name": "JSON_FORMAT_UNKNOWN",
								"number": 0
							},
							{
								"name": "ALLOW",
								"number": 1
							},
							{
								"name": "LEGACY_BEST_EFFORT",
								"number": 2
							}
						]
					},
					{
						"name": "EnforceNamingStyle",
						"value": [
							{
								"name": "ENFORCE_NAMING_STYLE_UNKNOWN",
								"number": 0
							},
							{
								"name": "STYLE2024",
								"number": 1
							},
							{
								"name": "STYLE_LEGACY",
								"number": 2
							},
							{
								"name": "STYLE2026",
								"number": 3
							}
						]
					}
				],
				"extensionRange": [
					{
						"start": 1e3,
						"end": 9995
					},
					{
						"start": 9995,
						"end": 1e4
					},
					{
						"start": 1e4,
						"end": 10001
					}
				]
			},
			{
				"name": "FeatureSetDefaults",
				"field": [
					{
						"name": "defaults",
						"number": 1,
						"type": 11,
						"label": 3,
						"typeName": ".google.protobuf.FeatureSetDefaults.FeatureSetEditionDefault"
					},
					{
						"name": "minimum_edition",
						"number": 4,
						"type": 14,
						"label": 1,
						"typeName": ".google.protobuf.Edition"
					},
					{
						"name": "maximum_edition",
						"number": 5,
						"type": 14,
						"label": 1,
						"typeName": ".google.protobuf.Edition"
					}
				],
				"nestedType": [{
					"name": "FeatureSetEditionDefault",
					"field": [
						{
							"name": "edition",
							"number": 3,
							"type": 14,
							"label": 1,
							"typeName": ".google.protobuf.Edition"
						},
						{
							"name": "overridable_features",
							"number": 4,
							"type": 11,
							"label": 1,
							"typeName": ".google.protobuf.FeatureSet"
						},
						{
							"name": "fixed_features",
							"number": 5,
							"type": 11,
							"label": 1,
							"typeName": ".google.protobuf.FeatureSet"
						}
					]
				}]
			},
			{
				"name": "SourceCodeInfo",
				"field": [{
					"name": "location",
					"number": 1,
					"type": 11,
					"label": 3,
					"typeName": ".google.protobuf.SourceCodeInfo.Location"
				}],
				"nestedType": [{
					"name": "Location",
					"field": [
						{
							"name": "path",
							"number": 1,
							"type": 5,
							"label": 3,
							"options": { "packed": true }
						},
						{
							"name": "span",
							"number": 2,
							"type": 5,
							"label": 3,
							"options": { "packed": true }
						},
						{
							"name": "leading_comments",
							"number": 3,
							"type": 9,
							"label": 1
						},
						{
							"name": "trailing_comments",
							"number": 4,
							"type": 9,
							"label": 1
						},
						{
							"name": "leading_detached_comments",
							"number": 6,
							"type": 9,
							"label": 3
						}
					]
				}],
				"extensionRange": [{
					"start": 536e6,
					"end": 536000001
				}]
			},
			{
				"name": "GeneratedCodeInfo",
				"field": [{
					"name": "annotation",
					"number": 1,
					"type": 11,
					"label": 3,
					"typeName": ".google.protobuf.GeneratedCodeInfo.Annotation"
				}],
				"nestedType": [{
					"name": "Annotation",
					"field": [
						{
							"name": "path",
							"number": 1,
							"type": 5,
							"label": 3,
							"options": { "packed": true }
						},
						{
							"name": "source_file",
							"number": 2,
							"type": 9,
							"label": 1
						},
						{
							"name": "begin",
							"number": 3,
							"type": 5,
							"label": 1
						},
						{
							"name": "end",
							"number": 4,
							"type": 5,
							"label": 1
						},
						{
							"name": "semantic",
							"number": 5,
							"type": 14,
							"label": 1,
							"typeName": ".google.protobuf.GeneratedCodeInfo.Annotation.Semantic"
						}
					],
					"enumType": [{
						"name": "Semantic",
						"value": [
							{
								"name": "NONE",
								"number": 0
							},
							{
								"name": "SET",
								"number": 1
							},
							{
								"name": "ALIAS",
								"number": 2
							}
						]
					}]
				}]
			}
		],
		"enumType": [{
			"name": "Edition",
			"value": [
				{
					"name": "EDITION_UNKNOWN",
					"number": 0
				},
				{
					"name": "EDITION_LEGACY",
					"number": 900
				},
				{
					"name": "EDITION_PROTO2",
					"number": 998
				},
				{
					"name": "EDITION_PROTO3",
					"number": 999
				},
				{
					"name": "EDITION_2023",
					"number": 1e3
				},
				{
					"name": "EDITION_2024",
					"number": 1001
				},
				{
					"name": "EDITION_2026",
					"number": 1002
				},
				{
					"name": "EDITION_UNSTABLE",
					"number": 9999
				},
				{
					"name": "EDITION_1_TEST_ONLY",
					"number": 1
				},
				{
					"name": "EDITION_2_TEST_ONLY",
					"number": 2
				},
				{
					"name": "EDITION_99997_TEST_ONLY",
					"number": 99997
				},
				{
					"name": "EDITION_99998_TEST_ONLY",
					"number": 99998
				},
				{
					"name": "EDITION_99999_TEST_ONLY",
					"number": 99999
				},
				{
					"name": "EDITION_MAX",
					"number": 0x7fffffff
				}
			]
		}, {
			"name": "SymbolVisibility",
			"value": [
				{
					"name": "VISIBILITY_UNSET",
					"number": 0
				},
				{
					"name": "VISIBILITY_LOCAL",
					"number": 1
				},
				{
					"name": "VISIBILITY_EXPORT",
					"number": 2
				}
			]
		}]
	});
	/**
	* Describes the message google.protobuf.FileDescriptorProto.
	* Use `create(FileDescriptorProtoSchema)` to create a new message.
	*/
	FileDescriptorProtoSchema = /*@__PURE__*/ messageDesc(file_google_protobuf_descriptor, 1);
	(function(ExtensionRangeOptions_VerificationState) {
		/**
		* All the extensions of the range must be declared.
		*
		* @generated from enum value: DECLARATION = 0;
		*/
		ExtensionRangeOptions_VerificationState[ExtensionRangeOptions_VerificationState["DECLARATION"] = 0] = "DECLARATION";
		/**
		* @generated from enum value: UNVERIFIED = 1;
		*/
		ExtensionRangeOptions_VerificationState[ExtensionRangeOptions_VerificationState["UNVERIFIED"] = 1] = "UNVERIFIED";
	})(ExtensionRangeOptions_VerificationState || (ExtensionRangeOptions_VerificationState = {}));
	(function(FieldDescriptorProto_Type) {
		/**
		* 0 is reserved for errors.
		* Order is weird for historical reasons.
		*
		* @generated from enum value: TYPE_DOUBLE = 1;
		*/
		FieldDescriptorProto_Type[FieldDescriptorProto_Type["DOUBLE"] = 1] = "DOUBLE";
		/**
		* @generated from enum value: TYPE_FLOAT = 2;
		*/
		FieldDescriptorProto_Type[FieldDescriptorProto_Type["FLOAT"] = 2] = "FLOAT";
		/**
		* Not ZigZag encoded.  Negative numbers take 10 bytes.  Use TYPE_SINT64 if
		* negative values are likely.
		*
		* @generated from enum value: TYPE_INT64 = 3;
		*/
		FieldDescriptorProto_Type[FieldDescriptorProto_Type["INT64"] = 3] = "INT64";
		/**
		* @generated from enum value: TYPE_UINT64 = 4;
		*/
		FieldDescriptorProto_Type[FieldDescriptorProto_Type["UINT64"] = 4] = "UINT64";
		/**
		* Not ZigZag encoded.  Negative numbers take 10 bytes.  Use TYPE_SINT32 if
		* negative values are likely.
		*
		* @generated from enum value: TYPE_INT32 = 5;
		*/
		FieldDescriptorProto_Type[FieldDescriptorProto_Type["INT32"] = 5] = "INT32";
		/**
		* @generated from enum value: TYPE_FIXED64 = 6;
		*/
		FieldDescriptorProto_Type[FieldDescriptorProto_Type["FIXED64"] = 6] = "FIXED64";
		/**
		* @generated from enum value: TYPE_FIXED32 = 7;
		*/
		FieldDescriptorProto_Type[FieldDescriptorProto_Type["FIXED32"] = 7] = "FIXED32";
		/**
		* @generated from enum value: TYPE_BOOL = 8;
		*/
		FieldDescriptorProto_Type[FieldDescriptorProto_Type["BOOL"] = 8] = "BOOL";
		/**
		* @generated from enum value: TYPE_STRING = 9;
		*/
		FieldDescriptorProto_Type[FieldDescriptorProto_Type["STRING"] = 9] = "STRING";
		/**
		* Tag-delimited aggregate.
		* Group type is deprecated and not supported after google.protobuf. However, Proto3
		* implementations should still be able to parse the group wire format and
		* treat group fields as unknown fields.  In Editions, the group wire format
		* can be enabled via the `message_encoding` feature.
		*
		* @generated from enum value: TYPE_GROUP = 10;
		*/
		FieldDescriptorProto_Type[FieldDescriptorProto_Type["GROUP"] = 10] = "GROUP";
		/**
		* Length-delimited aggregate.
		*
		* @generated from enum value: TYPE_MESSAGE = 11;
		*/
		FieldDescriptorProto_Type[FieldDescriptorProto_Type["MESSAGE"] = 11] = "MESSAGE";
		/**
		* New in version 2.
		*
		* @generated from enum value: TYPE_BYTES = 12;
		*/
		FieldDescriptorProto_Type[FieldDescriptorProto_Type["BYTES"] = 12] = "BYTES";
		/**
		* @generated from enum value: TYPE_UINT32 = 13;
		*/
		FieldDescriptorProto_Type[FieldDescriptorProto_Type["UINT32"] = 13] = "UINT32";
		/**
		* @generated from enum value: TYPE_ENUM = 14;
		*/
		FieldDescriptorProto_Type[FieldDescriptorProto_Type["ENUM"] = 14] = "ENUM";
		/**
		* @generated from enum value: TYPE_SFIXED32 = 15;
		*/
		FieldDescriptorProto_Type[FieldDescriptorProto_Type["SFIXED32"] = 15] = "SFIXED32";
		/**
		* @generated from enum value: TYPE_SFIXED64 = 16;
		*/
		FieldDescriptorProto_Type[FieldDescriptorProto_Type["SFIXED64"] = 16] = "SFIXED64";
		/**
		* Uses ZigZag encoding.
		*
		* @generated from enum value: TYPE_SINT32 = 17;
		*/
		FieldDescriptorProto_Type[FieldDescriptorProto_Type["SINT32"] = 17] = "SINT32";
		/**
		* Uses ZigZag encoding.
		*
		* @generated from enum value: TYPE_SINT64 = 18;
		*/
		FieldDescriptorProto_Type[FieldDescriptorProto_Type["SINT64"] = 18] = "SINT64";
	})(FieldDescriptorProto_Type || (FieldDescriptorProto_Type = {}));
	(function(FieldDescriptorProto_Label) {
		/**
		* 0 is reserved for errors
		*
		* @generated from enum value: LABEL_OPTIONAL = 1;
		*/
		FieldDescriptorProto_Label[FieldDescriptorProto_Label["OPTIONAL"] = 1] = "OPTIONAL";
		/**
		* @generated from enum value: LABEL_REPEATED = 3;
		*/
		FieldDescriptorProto_Label[FieldDescriptorProto_Label["REPEATED"] = 3] = "REPEATED";
		/**
		* The required label is only allowed in google.protobuf.  In proto3 and Editions
		* it's explicitly prohibited.  In Editions, the `field_presence` feature
		* can be used to get this behavior.
		*
		* @generated from enum value: LABEL_REQUIRED = 2;
		*/
		FieldDescriptorProto_Label[FieldDescriptorProto_Label["REQUIRED"] = 2] = "REQUIRED";
	})(FieldDescriptorProto_Label || (FieldDescriptorProto_Label = {}));
	(function(FileOptions_OptimizeMode) {
		/**
		* Generate complete code for parsing, serialization,
		*
		* @generated from enum value: SPEED = 1;
		*/
		FileOptions_OptimizeMode[FileOptions_OptimizeMode["SPEED"] = 1] = "SPEED";
		/**
		* etc.
		*
		* Use ReflectionOps to implement these methods.
		*
		* @generated from enum value: CODE_SIZE = 2;
		*/
		FileOptions_OptimizeMode[FileOptions_OptimizeMode["CODE_SIZE"] = 2] = "CODE_SIZE";
		/**
		* Generate code using MessageLite and the lite runtime.
		*
		* @generated from enum value: LITE_RUNTIME = 3;
		*/
		FileOptions_OptimizeMode[FileOptions_OptimizeMode["LITE_RUNTIME"] = 3] = "LITE_RUNTIME";
	})(FileOptions_OptimizeMode || (FileOptions_OptimizeMode = {}));
	(function(FieldOptions_CType) {
		/**
		* Default mode.
		*
		* @generated from enum value: STRING = 0;
		*/
		FieldOptions_CType[FieldOptions_CType["STRING"] = 0] = "STRING";
		/**
		* The option [ctype=CORD] may be applied to a non-repeated field of type
		* "bytes". It indicates that in C++, the data should be stored in a Cord
		* instead of a string.  For very large strings, this may reduce memory
		* fragmentation. It may also allow better performance when parsing from a
		* Cord, or when parsing with aliasing enabled, as the parsed Cord may then
		* alias the original buffer.
		*
		* @generated from enum value: CORD = 1;
		*/
		FieldOptions_CType[FieldOptions_CType["CORD"] = 1] = "CORD";
		/**
		* @generated from enum value: STRING_PIECE = 2;
		*/
		FieldOptions_CType[FieldOptions_CType["STRING_PIECE"] = 2] = "STRING_PIECE";
	})(FieldOptions_CType || (FieldOptions_CType = {}));
	(function(FieldOptions_JSType) {
		/**
		* Use the default type.
		*
		* @generated from enum value: JS_NORMAL = 0;
		*/
		FieldOptions_JSType[FieldOptions_JSType["JS_NORMAL"] = 0] = "JS_NORMAL";
		/**
		* Use JavaScript strings.
		*
		* @generated from enum value: JS_STRING = 1;
		*/
		FieldOptions_JSType[FieldOptions_JSType["JS_STRING"] = 1] = "JS_STRING";
		/**
		* Use JavaScript numbers.
		*
		* @generated from enum value: JS_NUMBER = 2;
		*/
		FieldOptions_JSType[FieldOptions_JSType["JS_NUMBER"] = 2] = "JS_NUMBER";
	})(FieldOptions_JSType || (FieldOptions_JSType = {}));
	(function(FieldOptions_OptionRetention) {
		/**
		* @generated from enum value: RETENTION_UNKNOWN = 0;
		*/
		FieldOptions_OptionRetention[FieldOptions_OptionRetention["RETENTION_UNKNOWN"] = 0] = "RETENTION_UNKNOWN";
		/**
		* @generated from enum value: RETENTION_RUNTIME = 1;
		*/
		FieldOptions_OptionRetention[FieldOptions_OptionRetention["RETENTION_RUNTIME"] = 1] = "RETENTION_RUNTIME";
		/**
		* @generated from enum value: RETENTION_SOURCE = 2;
		*/
		FieldOptions_OptionRetention[FieldOptions_OptionRetention["RETENTION_SOURCE"] = 2] = "RETENTION_SOURCE";
	})(FieldOptions_OptionRetention || (FieldOptions_OptionRetention = {}));
	(function(FieldOptions_OptionTargetType) {
		/**
		* @generated from enum value: TARGET_TYPE_UNKNOWN = 0;
		*/
		FieldOptions_OptionTargetType[FieldOptions_OptionTargetType["TARGET_TYPE_UNKNOWN"] = 0] = "TARGET_TYPE_UNKNOWN";
		/**
		* @generated from enum value: TARGET_TYPE_FILE = 1;
		*/
		FieldOptions_OptionTargetType[FieldOptions_OptionTargetType["TARGET_TYPE_FILE"] = 1] = "TARGET_TYPE_FILE";
		/**
		* @generated from enum value: TARGET_TYPE_EXTENSION_RANGE = 2;
		*/
		FieldOptions_OptionTargetType[FieldOptions_OptionTargetType["TARGET_TYPE_EXTENSION_RANGE"] = 2] = "TARGET_TYPE_EXTENSION_RANGE";
		/**
		* @generated from enum value: TARGET_TYPE_MESSAGE = 3;
		*/
		FieldOptions_OptionTargetType[FieldOptions_OptionTargetType["TARGET_TYPE_MESSAGE"] = 3] = "TARGET_TYPE_MESSAGE";
		/**
		* @generated from enum value: TARGET_TYPE_FIELD = 4;
		*/
		FieldOptions_OptionTargetType[FieldOptions_OptionTargetType["TARGET_TYPE_FIELD"] = 4] = "TARGET_TYPE_FIELD";
		/**
		* @generated from enum value: TARGET_TYPE_ONEOF = 5;
		*/
		FieldOptions_OptionTargetType[FieldOptions_OptionTargetType["TARGET_TYPE_ONEOF"] = 5] = "TARGET_TYPE_ONEOF";
		/**
		* @generated from enum value: TARGET_TYPE_ENUM = 6;
		*/
		FieldOptions_OptionTargetType[FieldOptions_OptionTargetType["TARGET_TYPE_ENUM"] = 6] = "TARGET_TYPE_ENUM";
		/**
		* @generated from enum value: TARGET_TYPE_ENUM_ENTRY = 7;
		*/
		FieldOptions_OptionTargetType[FieldOptions_OptionTargetType["TARGET_TYPE_ENUM_ENTRY"] = 7] = "TARGET_TYPE_ENUM_ENTRY";
		/**
		* @generated from enum value: TARGET_TYPE_SERVICE = 8;
		*/
		FieldOptions_OptionTargetType[FieldOptions_OptionTargetType["TARGET_TYPE_SERVICE"] = 8] = "TARGET_TYPE_SERVICE";
		/**
		* @generated from enum value: TARGET_TYPE_METHOD = 9;
		*/
		FieldOptions_OptionTargetType[FieldOptions_OptionTargetType["TARGET_TYPE_METHOD"] = 9] = "TARGET_TYPE_METHOD";
	})(FieldOptions_OptionTargetType || (FieldOptions_OptionTargetType = {}));
	(function(MethodOptions_IdempotencyLevel) {
		/**
		* @generated from enum value: IDEMPOTENCY_UNKNOWN = 0;
		*/
		MethodOptions_IdempotencyLevel[MethodOptions_IdempotencyLevel["IDEMPOTENCY_UNKNOWN"] = 0] = "IDEMPOTENCY_UNKNOWN";
		/**
		* implies idempotent
		*
		* @generated from enum value: NO_SIDE_EFFECTS = 1;
		*/
		MethodOptions_IdempotencyLevel[MethodOptions_IdempotencyLevel["NO_SIDE_EFFECTS"] = 1] = "NO_SIDE_EFFECTS";
		/**
		* idempotent, but may have side effects
		*
		* @generated from enum value: IDEMPOTENT = 2;
		*/
		MethodOptions_IdempotencyLevel[MethodOptions_IdempotencyLevel["IDEMPOTENT"] = 2] = "IDEMPOTENT";
	})(MethodOptions_IdempotencyLevel || (MethodOptions_IdempotencyLevel = {}));
	(function(FeatureSet_VisibilityFeature_DefaultSymbolVisibility) {
		/**
		* @generated from enum value: DEFAULT_SYMBOL_VISIBILITY_UNKNOWN = 0;
		*/
		FeatureSet_VisibilityFeature_DefaultSymbolVisibility[FeatureSet_VisibilityFeature_DefaultSymbolVisibility["DEFAULT_SYMBOL_VISIBILITY_UNKNOWN"] = 0] = "DEFAULT_SYMBOL_VISIBILITY_UNKNOWN";
		/**
		* Default pre-EDITION_2024, all UNSET visibility are export.
		*
		* @generated from enum value: EXPORT_ALL = 1;
		*/
		FeatureSet_VisibilityFeature_DefaultSymbolVisibility[FeatureSet_VisibilityFeature_DefaultSymbolVisibility["EXPORT_ALL"] = 1] = "EXPORT_ALL";
		/**
		* All top-level symbols default to export, nested default to local.
		*
		* @generated from enum value: EXPORT_TOP_LEVEL = 2;
		*/
		FeatureSet_VisibilityFeature_DefaultSymbolVisibility[FeatureSet_VisibilityFeature_DefaultSymbolVisibility["EXPORT_TOP_LEVEL"] = 2] = "EXPORT_TOP_LEVEL";
		/**
		* All symbols default to local.
		*
		* @generated from enum value: LOCAL_ALL = 3;
		*/
		FeatureSet_VisibilityFeature_DefaultSymbolVisibility[FeatureSet_VisibilityFeature_DefaultSymbolVisibility["LOCAL_ALL"] = 3] = "LOCAL_ALL";
		/**
		* All symbols local by default. Nested types cannot be exported.
		* With special case caveat for message { enum {} reserved 1 to max; }
		* This is the recommended setting for new protos.
		*
		* @generated from enum value: STRICT = 4;
		*/
		FeatureSet_VisibilityFeature_DefaultSymbolVisibility[FeatureSet_VisibilityFeature_DefaultSymbolVisibility["STRICT"] = 4] = "STRICT";
	})(FeatureSet_VisibilityFeature_DefaultSymbolVisibility || (FeatureSet_VisibilityFeature_DefaultSymbolVisibility = {}));
	(function(FeatureSet_ProtoLimitsFeature_EnforceProtoLimits) {
		/**
		* @generated from enum value: PROTO_LIMITS_UNKNOWN = 0;
		*/
		FeatureSet_ProtoLimitsFeature_EnforceProtoLimits[FeatureSet_ProtoLimitsFeature_EnforceProtoLimits["PROTO_LIMITS_UNKNOWN"] = 0] = "PROTO_LIMITS_UNKNOWN";
		/**
		* Default pre-EDITION_2026: there are no limit enforcement at the protoc
		* level. Practical limits still exist, but they will tend to fail while
		* compiling protoc-generated code, and these limits tend to be language
		* or toolchain specific.
		*
		* @generated from enum value: LEGACY_NO_EXPLICIT_LIMITS = 1;
		*/
		FeatureSet_ProtoLimitsFeature_EnforceProtoLimits[FeatureSet_ProtoLimitsFeature_EnforceProtoLimits["LEGACY_NO_EXPLICIT_LIMITS"] = 1] = "LEGACY_NO_EXPLICIT_LIMITS";
		/**
		* A set of limits enforced by Edition 2026 by default. For a detailed
		* list of all the limits please consult the Edition 2026 documentation.
		*
		* @generated from enum value: PROTO_LIMITS2026 = 2;
		*/
		FeatureSet_ProtoLimitsFeature_EnforceProtoLimits[FeatureSet_ProtoLimitsFeature_EnforceProtoLimits["PROTO_LIMITS2026"] = 2] = "PROTO_LIMITS2026";
	})(FeatureSet_ProtoLimitsFeature_EnforceProtoLimits || (FeatureSet_ProtoLimitsFeature_EnforceProtoLimits = {}));
	(function(FeatureSet_FieldPresence) {
		/**
		* @generated from enum value: FIELD_PRESENCE_UNKNOWN = 0;
		*/
		FeatureSet_FieldPresence[FeatureSet_FieldPresence["FIELD_PRESENCE_UNKNOWN"] = 0] = "FIELD_PRESENCE_UNKNOWN";
		/**
		* @generated from enum value: EXPLICIT = 1;
		*/
		FeatureSet_FieldPresence[FeatureSet_FieldPresence["EXPLICIT"] = 1] = "EXPLICIT";
		/**
		* @generated from enum value: IMPLICIT = 2;
		*/
		FeatureSet_FieldPresence[FeatureSet_FieldPresence["IMPLICIT"] = 2] = "IMPLICIT";
		/**
		* @generated from enum value: LEGACY_REQUIRED = 3;
		*/
		FeatureSet_FieldPresence[FeatureSet_FieldPresence["LEGACY_REQUIRED"] = 3] = "LEGACY_REQUIRED";
	})(FeatureSet_FieldPresence || (FeatureSet_FieldPresence = {}));
	(function(FeatureSet_EnumType) {
		/**
		* @generated from enum value: ENUM_TYPE_UNKNOWN = 0;
		*/
		FeatureSet_EnumType[FeatureSet_EnumType["ENUM_TYPE_UNKNOWN"] = 0] = "ENUM_TYPE_UNKNOWN";
		/**
		* @generated from enum value: OPEN = 1;
		*/
		FeatureSet_EnumType[FeatureSet_EnumType["OPEN"] = 1] = "OPEN";
		/**
		* @generated from enum value: CLOSED = 2;
		*/
		FeatureSet_EnumType[FeatureSet_EnumType["CLOSED"] = 2] = "CLOSED";
	})(FeatureSet_EnumType || (FeatureSet_EnumType = {}));
	(function(FeatureSet_RepeatedFieldEncoding) {
		/**
		* @generated from enum value: REPEATED_FIELD_ENCODING_UNKNOWN = 0;
		*/
		FeatureSet_RepeatedFieldEncoding[FeatureSet_RepeatedFieldEncoding["REPEATED_FIELD_ENCODING_UNKNOWN"] = 0] = "REPEATED_FIELD_ENCODING_UNKNOWN";
		/**
		* @generated from enum value: PACKED = 1;
		*/
		FeatureSet_RepeatedFieldEncoding[FeatureSet_RepeatedFieldEncoding["PACKED"] = 1] = "PACKED";
		/**
		* @generated from enum value: EXPANDED = 2;
		*/
		FeatureSet_RepeatedFieldEncoding[FeatureSet_RepeatedFieldEncoding["EXPANDED"] = 2] = "EXPANDED";
	})(FeatureSet_RepeatedFieldEncoding || (FeatureSet_RepeatedFieldEncoding = {}));
	(function(FeatureSet_Utf8Validation) {
		/**
		* @generated from enum value: UTF8_VALIDATION_UNKNOWN = 0;
		*/
		FeatureSet_Utf8Validation[FeatureSet_Utf8Validation["UTF8_VALIDATION_UNKNOWN"] = 0] = "UTF8_VALIDATION_UNKNOWN";
		/**
		* @generated from enum value: VERIFY = 2;
		*/
		FeatureSet_Utf8Validation[FeatureSet_Utf8Validation["VERIFY"] = 2] = "VERIFY";
		/**
		* @generated from enum value: NONE = 3;
		*/
		FeatureSet_Utf8Validation[FeatureSet_Utf8Validation["NONE"] = 3] = "NONE";
	})(FeatureSet_Utf8Validation || (FeatureSet_Utf8Validation = {}));
	(function(FeatureSet_MessageEncoding) {
		/**
		* @generated from enum value: MESSAGE_ENCODING_UNKNOWN = 0;
		*/
		FeatureSet_MessageEncoding[FeatureSet_MessageEncoding["MESSAGE_ENCODING_UNKNOWN"] = 0] = "MESSAGE_ENCODING_UNKNOWN";
		/**
		* @generated from enum value: LENGTH_PREFIXED = 1;
		*/
		FeatureSet_MessageEncoding[FeatureSet_MessageEncoding["LENGTH_PREFIXED"] = 1] = "LENGTH_PREFIXED";
		/**
		* @generated from enum value: DELIMITED = 2;
		*/
		FeatureSet_MessageEncoding[FeatureSet_MessageEncoding["DELIMITED"] = 2] = "DELIMITED";
	})(FeatureSet_MessageEncoding || (FeatureSet_MessageEncoding = {}));
	(function(FeatureSet_JsonFormat) {
		/**
		* @generated from enum value: JSON_FORMAT_UNKNOWN = 0;
		*/
		FeatureSet_JsonFormat[FeatureSet_JsonFormat["JSON_FORMAT_UNKNOWN"] = 0] = "JSON_FORMAT_UNKNOWN";
		/**
		* @generated from enum value: ALLOW = 1;
		*/
		FeatureSet_JsonFormat[FeatureSet_JsonFormat["ALLOW"] = 1] = "ALLOW";
		/**
		* @generated from enum value: LEGACY_BEST_EFFORT = 2;
		*/
		FeatureSet_JsonFormat[FeatureSet_JsonFormat["LEGACY_BEST_EFFORT"] = 2] = "LEGACY_BEST_EFFORT";
	})(FeatureSet_JsonFormat || (FeatureSet_JsonFormat = {}));
	(function(FeatureSet_EnforceNamingStyle) {
		/**
		* @generated from enum value: ENFORCE_NAMING_STYLE_UNKNOWN = 0;
		*/
		FeatureSet_EnforceNamingStyle[FeatureSet_EnforceNamingStyle["ENFORCE_NAMING_STYLE_UNKNOWN"] = 0] = "ENFORCE_NAMING_STYLE_UNKNOWN";
		/**
		* @generated from enum value: STYLE2024 = 1;
		*/
		FeatureSet_EnforceNamingStyle[FeatureSet_EnforceNamingStyle["STYLE2024"] = 1] = "STYLE2024";
		/**
		* @generated from enum value: STYLE_LEGACY = 2;
		*/
		FeatureSet_EnforceNamingStyle[FeatureSet_EnforceNamingStyle["STYLE_LEGACY"] = 2] = "STYLE_LEGACY";
		/**
		* @generated from enum value: STYLE2026 = 3;
		*/
		FeatureSet_EnforceNamingStyle[FeatureSet_EnforceNamingStyle["STYLE2026"] = 3] = "STYLE2026";
	})(FeatureSet_EnforceNamingStyle || (FeatureSet_EnforceNamingStyle = {}));
	(function(GeneratedCodeInfo_Annotation_Semantic) {
		/**
		* There is no effect or the effect is indescribable.
		*
		* @generated from enum value: NONE = 0;
		*/
		GeneratedCodeInfo_Annotation_Semantic[GeneratedCodeInfo_Annotation_Semantic["NONE"] = 0] = "NONE";
		/**
		* The element is set or otherwise mutated.
		*
		* @generated from enum value: SET = 1;
		*/
		GeneratedCodeInfo_Annotation_Semantic[GeneratedCodeInfo_Annotation_Semantic["SET"] = 1] = "SET";
		/**
		* An alias to the element is returned.
		*
		* @generated from enum value: ALIAS = 2;
		*/
		GeneratedCodeInfo_Annotation_Semantic[GeneratedCodeInfo_Annotation_Semantic["ALIAS"] = 2] = "ALIAS";
	})(GeneratedCodeInfo_Annotation_Semantic || (GeneratedCodeInfo_Annotation_Semantic = {}));
	(function(Edition) {
		/**
		* A placeholder for an unknown edition value.
		*
		* @generated from enum value: EDITION_UNKNOWN = 0;
		*/
		Edition[Edition["EDITION_UNKNOWN"] = 0] = "EDITION_UNKNOWN";
		/**
		* A placeholder edition for specifying default behaviors *before* a feature
		* was first introduced.  This is effectively an "infinite past".
		*
		* @generated from enum value: EDITION_LEGACY = 900;
		*/
		Edition[Edition["EDITION_LEGACY"] = 900] = "EDITION_LEGACY";
		/**
		* Legacy syntax "editions".  These pre-date editions, but behave much like
		* distinct editions.  These can't be used to specify the edition of proto
		* files, but feature definitions must supply proto2/proto3 defaults for
		* backwards compatibility.
		*
		* @generated from enum value: EDITION_PROTO2 = 998;
		*/
		Edition[Edition["EDITION_PROTO2"] = 998] = "EDITION_PROTO2";
		/**
		* @generated from enum value: EDITION_PROTO3 = 999;
		*/
		Edition[Edition["EDITION_PROTO3"] = 999] = "EDITION_PROTO3";
		/**
		* Editions that have been released.  The specific values are arbitrary and
		* should not be depended on, but they will always be time-ordered for easy
		* comparison.
		*
		* @generated from enum value: EDITION_2023 = 1000;
		*/
		Edition[Edition["EDITION_2023"] = 1e3] = "EDITION_2023";
		/**
		* @generated from enum value: EDITION_2024 = 1001;
		*/
		Edition[Edition["EDITION_2024"] = 1001] = "EDITION_2024";
		/**
		* @generated from enum value: EDITION_2026 = 1002;
		*/
		Edition[Edition["EDITION_2026"] = 1002] = "EDITION_2026";
		/**
		* A placeholder edition for developing and testing unscheduled features.
		*
		* @generated from enum value: EDITION_UNSTABLE = 9999;
		*/
		Edition[Edition["EDITION_UNSTABLE"] = 9999] = "EDITION_UNSTABLE";
		/**
		* Placeholder editions for testing feature resolution.  These should not be
		* used or relied on outside of tests.
		*
		* @generated from enum value: EDITION_1_TEST_ONLY = 1;
		*/
		Edition[Edition["EDITION_1_TEST_ONLY"] = 1] = "EDITION_1_TEST_ONLY";
		/**
		* @generated from enum value: EDITION_2_TEST_ONLY = 2;
		*/
		Edition[Edition["EDITION_2_TEST_ONLY"] = 2] = "EDITION_2_TEST_ONLY";
		/**
		* @generated from enum value: EDITION_99997_TEST_ONLY = 99997;
		*/
		Edition[Edition["EDITION_99997_TEST_ONLY"] = 99997] = "EDITION_99997_TEST_ONLY";
		/**
		* @generated from enum value: EDITION_99998_TEST_ONLY = 99998;
		*/
		Edition[Edition["EDITION_99998_TEST_ONLY"] = 99998] = "EDITION_99998_TEST_ONLY";
		/**
		* @generated from enum value: EDITION_99999_TEST_ONLY = 99999;
		*/
		Edition[Edition["EDITION_99999_TEST_ONLY"] = 99999] = "EDITION_99999_TEST_ONLY";
		/**
		* Placeholder for specifying unbounded edition support.  This should only
		* ever be used by plugins that can expect to never require any changes to
		* support a new edition.
		*
		* @generated from enum value: EDITION_MAX = 2147483647;
		*/
		Edition[Edition["EDITION_MAX"] = 0x7fffffff] = "EDITION_MAX";
	})(Edition || (Edition = {}));
	(function(SymbolVisibility) {
		/**
		* @generated from enum value: VISIBILITY_UNSET = 0;
		*/
		SymbolVisibility[SymbolVisibility["VISIBILITY_UNSET"] = 0] = "VISIBILITY_UNSET";
		/**
		* @generated from enum value: VISIBILITY_LOCAL = 1;
		*/
		SymbolVisibility[SymbolVisibility["VISIBILITY_LOCAL"] = 1] = "VISIBILITY_LOCAL";
		/**
		* @generated from enum value: VISIBILITY_EXPORT = 2;
		*/
		SymbolVisibility[SymbolVisibility["VISIBILITY_EXPORT"] = 2] = "VISIBILITY_EXPORT";
	})(SymbolVisibility || (SymbolVisibility = {}));
}));
var init_embed = __esmMin((() => {}));
/**
* @private Only exported for getExtension()
*/
function makeReadContext(options) {
	return Object.assign(Object.assign({
		readUnknownFields: true,
		recursionLimit: 100
	}, options), { depth: 0 });
}
/**
* Parse serialized binary data.
*/
function fromBinary(schema, bytes, options) {
	const message = create(schema);
	compiledReader(schema).read(message, new BinaryReader(bytes), makeReadContext(options), bytes.byteLength);
	return message;
}
/**
* Return the compiled decoder for a message, compiling it on first use.
*/
function compiledReader(desc) {
	let compiled = compiledReaders.get(desc);
	if (compiled === void 0) compiled = compileMessage(desc);
	return compiled;
}
function compileMessage(desc) {
	const descString = String(desc);
	const fieldReaders = /* @__PURE__ */ new Map();
	const compiled = {
		read: compileMessageReader(descString, fieldReaders),
		readGroup: compileGroupReader(descString, fieldReaders)
	};
	compiledReaders.set(desc, compiled);
	for (const field of desc.fields) fieldReaders.set(field.number, compileFieldReader(field));
	return compiled;
}
/**
* Create a decoder for a length-prefixed message body, dispatching wire
* records to the compiled field decoders by field number.
*/
function compileMessageReader(descString, fieldReaders) {
	return (message, reader, ctx, length) => {
		var _a;
		if (++ctx.depth > ctx.recursionLimit) throw new Error(`cannot decode ${descString} from binary: maximum recursion depth of ${ctx.recursionLimit} reached`);
		const end = reader.pos + length;
		const unknownFields = (_a = message.$unknown) !== null && _a !== void 0 ? _a : [];
		while (reader.pos < end) {
			const [fieldNo, wireType] = reader.tag();
			const fieldReader = fieldReaders.get(fieldNo);
			if (fieldReader === void 0) {
				const data = reader.skip(wireType, fieldNo, ctx.recursionLimit - ctx.depth);
				if (ctx.readUnknownFields) unknownFields.push({
					no: fieldNo,
					wireType,
					data
				});
				continue;
			}
			fieldReader(message, reader, ctx, wireType);
		}
		if (unknownFields.length > 0) message.$unknown = unknownFields;
		ctx.depth--;
	};
}
/**
* Create a decoder for a message with the delimited encoding (group),
* reading until the EndGroup tag, like compileMessageReader.
*/
function compileGroupReader(descString, fieldReaders) {
	return (message, reader, ctx, fieldNo) => {
		var _a;
		if (++ctx.depth > ctx.recursionLimit) throw new Error(`cannot decode ${descString} from binary: maximum recursion depth of ${ctx.recursionLimit} reached`);
		let recordFieldNo;
		let wireType;
		const unknownFields = (_a = message.$unknown) !== null && _a !== void 0 ? _a : [];
		while (reader.pos < reader.len) {
			[recordFieldNo, wireType] = reader.tag();
			if (wireType == WireType.EndGroup) break;
			const fieldReader = fieldReaders.get(recordFieldNo);
			if (fieldReader === void 0) {
				const data = reader.skip(wireType, recordFieldNo, ctx.recursionLimit - ctx.depth);
				if (ctx.readUnknownFields) unknownFields.push({
					no: recordFieldNo,
					wireType,
					data
				});
				continue;
			}
			fieldReader(message, reader, ctx, wireType);
		}
		if (wireType != WireType.EndGroup || recordFieldNo !== fieldNo) throw new Error("invalid end group tag");
		if (unknownFields.length > 0) message.$unknown = unknownFields;
		ctx.depth--;
	};
}
function compileFieldReader(field) {
	switch (field.fieldKind) {
		case "scalar": return compileScalarFieldReader(field);
		case "enum": return compileEnumFieldReader(field);
		case "message": return compileMessageFieldReader(field);
		case "list": return compileListFieldReader(field);
		case "map": return compileMapFieldReader(field);
	}
}
function compileScalarFieldReader(field) {
	const readScalar = compileScalarReader(field.scalar, field.utf8Validation, field.longAsString);
	const localName = field.localName;
	if (field.oneof) {
		const oneofLocalName = field.oneof.localName;
		return (message, reader) => {
			message[oneofLocalName] = {
				case: localName,
				value: readScalar(reader)
			};
		};
	}
	return (message, reader) => {
		message[localName] = readScalar(reader);
	};
}
function compileEnumFieldReader(field) {
	var _a;
	const localName = field.localName;
	const oneofLocalName = (_a = field.oneof) === null || _a === void 0 ? void 0 : _a.localName;
	if (field.enum.open) {
		if (oneofLocalName !== void 0) return (message, reader) => {
			message[oneofLocalName] = {
				case: localName,
				value: reader.int32()
			};
		};
		return (message, reader) => {
			message[localName] = reader.int32();
		};
	}
	const values = field.enum.values;
	const fieldNo = field.number;
	return (message, reader, ctx, wireType) => {
		var _a;
		const val = reader.int32();
		if (values.some((v) => v.number === val)) {
			if (oneofLocalName !== void 0) message[oneofLocalName] = {
				case: localName,
				value: val
			};
			else message[localName] = val;
		} else if (ctx.readUnknownFields) {
			const bytes = [];
			varint32write(val, bytes);
			const unknownFields = (_a = message.$unknown) !== null && _a !== void 0 ? _a : [];
			unknownFields.push({
				no: fieldNo,
				wireType,
				data: new Uint8Array(bytes)
			});
			message.$unknown = unknownFields;
		}
	};
}
function compileMessageFieldReader(field) {
	const localName = field.localName;
	const { toMessage, toLocal } = localMessageMapper(field);
	const readChild = compileChildReader(field);
	if (field.oneof) {
		const oneofLocalName = field.oneof.localName;
		return (message, reader, ctx) => {
			const oneof = message[oneofLocalName];
			const child = toMessage(oneof.case === localName ? oneof.value : void 0);
			readChild(child, reader, ctx);
			message[oneofLocalName] = {
				case: localName,
				value: toLocal(child)
			};
		};
	}
	return (message, reader, ctx) => {
		const child = toMessage(message[localName]);
		readChild(child, reader, ctx);
		message[localName] = toLocal(child);
	};
}
/**
* Compile a decoder for the wire format of a message field, honoring the
* delimited encoding of the field.
*/
function compileChildReader(field) {
	const compiledChild = compiledReader(field.message);
	if (field.delimitedEncoding) {
		const fieldNo = field.number;
		return (child, reader, ctx) => compiledChild.readGroup(child, reader, ctx, fieldNo);
	}
	return (child, reader, ctx) => compiledChild.read(child, reader, ctx, reader.uint32());
}
function compileListFieldReader(field) {
	const localName = field.localName;
	if (field.listKind == "message") {
		const { toMessage, toLocal } = localMessageMapper(field);
		const readChild = compileChildReader(field);
		return (message, reader, ctx) => {
			const child = toMessage(void 0);
			readChild(child, reader, ctx);
			message[localName].push(toLocal(child));
		};
	}
	const scalarType = field.listKind == "enum" ? ScalarType.INT32 : field.scalar;
	const longAsString = field.listKind == "scalar" ? field.longAsString : false;
	const readScalar = compileScalarReader(scalarType, field.utf8Validation, longAsString);
	const packedPossible = scalarType != ScalarType.STRING && scalarType != ScalarType.BYTES;
	return (message, reader, ctx, wireType) => {
		const items = message[localName];
		if (wireType == WireType.LengthDelimited && packedPossible) {
			const end = reader.uint32() + reader.pos;
			while (reader.pos < end) items.push(readScalar(reader));
		} else items.push(readScalar(reader));
	};
}
function compileMapFieldReader(field) {
	const localName = field.localName;
	const readKey = compileScalarReader(field.mapKey, field.utf8Validation, false);
	const keyZero = scalarZeroValue(field.mapKey, false);
	let readValue;
	let valueDefault;
	switch (field.mapKind) {
		case "scalar": {
			const scalar = field.scalar;
			const readScalar = compileScalarReader(scalar, field.utf8Validation, false);
			readValue = (reader) => readScalar(reader);
			if (scalar == ScalarType.BYTES) valueDefault = () => /* @__PURE__ */ new Uint8Array(0);
			else {
				const zero = scalarZeroValue(scalar, false);
				valueDefault = () => zero;
			}
			break;
		}
		case "enum": {
			const zero = field.enum.values[0].number;
			readValue = (reader) => reader.int32();
			valueDefault = () => zero;
			break;
		}
		case "message": {
			const { toMessage, toLocal } = localMessageMapper(field);
			const readChild = compiledReader(field.message).read;
			readValue = (reader, ctx, existing) => {
				const child = toMessage(existing);
				readChild(child, reader, ctx, reader.uint32());
				return toLocal(child);
			};
			valueDefault = () => toLocal(toMessage(void 0));
			break;
		}
	}
	return (message, reader, ctx) => {
		const record = message[localName];
		let key;
		let val;
		const len = reader.uint32();
		const end = reader.pos + len;
		while (reader.pos < end) {
			const [fieldNo, wireType] = reader.tag();
			switch (fieldNo) {
				case 1:
					key = readKey(reader);
					break;
				case 2:
					val = readValue(reader, ctx, val);
					break;
				default: reader.skip(wireType, fieldNo, ctx.recursionLimit - ctx.depth);
			}
		}
		if (key === void 0) key = keyZero;
		if (val === void 0) val = valueDefault();
		setOwn(record, key, val);
	};
}
/**
* Returns a reader for a scalar value. For 64-bit integers, BinaryReader
* already returns the local representation (bigint or string), so, unlike in
* the reflection layer, no validation is needed here.
*/
function compileScalarReader(type, utf8Validation, longAsString) {
	switch (type) {
		case ScalarType.STRING: return (reader) => reader.string(utf8Validation);
		case ScalarType.BOOL: return (reader) => reader.bool();
		case ScalarType.DOUBLE: return (reader) => reader.double();
		case ScalarType.FLOAT: return (reader) => reader.float();
		case ScalarType.INT32: return (reader) => reader.int32();
		case ScalarType.INT64:
			if (longAsString) return (reader) => String(reader.int64());
			return (reader) => reader.int64();
		case ScalarType.UINT64:
			if (longAsString) return (reader) => String(reader.uint64());
			return (reader) => reader.uint64();
		case ScalarType.FIXED64:
			if (longAsString) return (reader) => String(reader.fixed64());
			return (reader) => reader.fixed64();
		case ScalarType.BYTES: return (reader) => reader.bytes();
		case ScalarType.FIXED32: return (reader) => reader.fixed32();
		case ScalarType.SFIXED32: return (reader) => reader.sfixed32();
		case ScalarType.SFIXED64:
			if (longAsString) return (reader) => String(reader.sfixed64());
			return (reader) => reader.sfixed64();
		case ScalarType.SINT64:
			if (longAsString) return (reader) => String(reader.sint64());
			return (reader) => reader.sint64();
		case ScalarType.UINT32: return (reader) => reader.uint32();
		case ScalarType.SINT32: return (reader) => reader.sint32();
	}
}
var compiledReaders;
var init_from_binary = __esmMin((() => {
	init_descriptors();
	init_scalar$1();
	init_unsafe();
	init_message$1();
	init_create();
	init_binary_encoding();
	init_varint();
	compiledReaders = /* @__PURE__ */ new WeakMap();
}));
/**
* Hydrate a file descriptor.
*
* @private
*/
function fileDesc(b64, imports) {
	var _a;
	const root = fromBinary(FileDescriptorProtoSchema, base64Decode(b64));
	root.messageType.forEach(restoreJsonNames);
	root.dependency = (_a = imports === null || imports === void 0 ? void 0 : imports.map((f) => f.proto.name)) !== null && _a !== void 0 ? _a : [];
	return createEmbeddedFileRegistry(root, (protoFileName) => imports === null || imports === void 0 ? void 0 : imports.find((f) => f.proto.name === protoFileName)).getFile(root.name);
}
var init_file = __esmMin((() => {
	init_base64_encoding();
	init_descriptor_pb();
	init_registry();
	init_restore_json_names();
	init_from_binary();
}));
/**
* Hydrate a service descriptor.
*
* @private
*/
function serviceDesc(file, path, ...paths) {
	if (paths.length > 0) throw new Error();
	return file.services[path];
}
var init_symbols = __esmMin((() => {}));
var init_scalar = __esmMin((() => {}));
var init_codegenv2 = __esmMin((() => {
	init_boot();
	init_embed();
	init_file();
	init_symbols();
	init_scalar();
	init_registry();
}));
var file_pkg_wire_wirepb_envelope, EnvelopeSchema, HelloSchema, WelcomeSchema, PingSchema, PongSchema, CallSchema, ReplySchema, PushSchema, Push_Kind, Push_KindSchema, Push_Coding, Push_CodingSchema, SignalSchema, SignalsDroppedSchema, SignalsDropped_Reason, SignalsDropped_ReasonSchema, GoingAwaySchema, ByeSchema, TermsSchema, HttpSchema, CodeSchema, Where, WhereSchema, Scope, ScopeSchema, TileField, TileFieldSchema;
var init_envelope_pb = __esmMin((() => {
	init_codegenv2();
	/**
	* Describes the file pkg/wire/wirepb/envelope.proto.
	*/
	file_pkg_wire_wirepb_envelope = /*@__PURE__*/ fileDesc("Ch5wa2cvd2lyZS93aXJlcGIvZW52ZWxvcGUucHJvdG8SC3RlYWhvdXNlLnYxIr8DCghFbnZlbG9wZRIjCgVoZWxsbxgBIAEoCzISLnRlYWhvdXNlLnYxLkhlbGxvSAASJwoHd2VsY29tZRgCIAEoCzIULnRlYWhvdXNlLnYxLldlbGNvbWVIABIhCgRwaW5nGAMgASgLMhEudGVhaG91c2UudjEuUGluZ0gAEiEKBHBvbmcYBCABKAsyES50ZWFob3VzZS52MS5Qb25nSAASIQoEY2FsbBgFIAEoCzIRLnRlYWhvdXNlLnYxLkNhbGxIABIjCgVyZXBseRgGIAEoCzISLnRlYWhvdXNlLnYxLlJlcGx5SAASIQoEcHVzaBgHIAEoCzIRLnRlYWhvdXNlLnYxLlB1c2hIABIfCgNieWUYCCABKAsyEC50ZWFob3VzZS52MS5CeWVIABIsCgpnb2luZ19hd2F5GAkgASgLMhYudGVhaG91c2UudjEuR29pbmdBd2F5SAASJQoGc2lnbmFsGAogASgLMhMudGVhaG91c2UudjEuU2lnbmFsSAASNgoPc2lnbmFsc19kcm9wcGVkGAsgASgLMhsudGVhaG91c2UudjEuU2lnbmFsc0Ryb3BwZWRIAEIGCgRib2R5IpoCCgVIZWxsbxIPCgd2ZXJzaW9uGAEgASgNEg4KBmNsaWVudBgCIAEoCRIYCgt2aWV3X2RlbHRhcxgDIAEoCEgAiAEBEhcKCmpzb25fdmlld3MYBCABKAhIAYgBARIYCgtvcGVuX3RhYmxlcxgFIAEoCEgCiAEBEhgKC3RhYmxlX21vdmVzGAYgASgISAOIAQESFAoHc2lnbmFscxgHIAEoCEgEiAEBEhgKC2pzb25fZGVsdGFzGAggASgISAWIAQFCDgoMX3ZpZXdfZGVsdGFzQg0KC19qc29uX3ZpZXdzQg4KDF9vcGVuX3RhYmxlc0IOCgxfdGFibGVfbW92ZXNCCgoIX3NpZ25hbHNCDgoMX2pzb25fZGVsdGFzIo0BCgdXZWxjb21lEg8KB3ZlcnNpb24YASABKA0SDwoHZ2F0ZXdheRgCIAEoCRIUCgxoZWFydGJlYXRfbXMYAyABKA0SDwoHaWRsZV9tcxgEIAEoDRIRCgltYXhfZnJhbWUYBSABKA0SFwoKbWF4X3NpZ25hbBgGIAEoDUgAiAEBQg0KC19tYXhfc2lnbmFsIhUKBFBpbmcSDQoFbm9uY2UYASABKAQiJgoEUG9uZxINCgVub25jZRgBIAEoBBIPCgd0aW1lX21zGAIgASgEIkIKBENhbGwSCgoCaWQYASABKAQSDgoGbWV0aG9kGAIgASgJEg0KBXRhYmxlGAMgASgEEg8KB3BheWxvYWQYBCABKAwiVQoFUmVwbHkSCgoCaWQYASABKAQSHwoEY29kZRgCIAEoDjIRLnRlYWhvdXNlLnYxLkNvZGUSDgoGZGV0YWlsGAMgASgJEg8KB3BheWxvYWQYBCABKAwilAIKBFB1c2gSJAoEa2luZBgBIAEoDjIWLnRlYWhvdXNlLnYxLlB1c2guS2luZBINCgV0YWJsZRgCIAEoBBIOCgZudW1iZXIYAyABKAQSDwoHcGF5bG9hZBgEIAEoDBIPCgd0aW1lX21zGAUgASgEEi0KBmNvZGluZxgGIAEoDjIYLnRlYWhvdXNlLnYxLlB1c2guQ29kaW5nSACIAQEiQQoES2luZBIUChBLSU5EX1VOU1BFQ0lGSUVEEAASCQoFRVZFTlQQARIMCghTTkFQU0hPVBACEgoKBk5PVElDRRADIigKBkNvZGluZxIJCgVQTEFJThAAEggKBEJBU0UQARIJCgVERUxUQRACQgkKB19jb2RpbmcicQoGU2lnbmFsEg0KBXZhbHVlGAEgASgMEg0KBWNsZWFyGAIgASgIEgwKBGtlZXAYAyABKAgSDQoFYWZ0ZXIYBCABKAQSDAoEc2VhdBgFIAEoDRIOCgZudW1iZXIYBiABKAQSDgoGc2VyaWVzGAcgASgEItsBCg5TaWduYWxzRHJvcHBlZBIyCgZyZWFzb24YASABKA4yIi50ZWFob3VzZS52MS5TaWduYWxzRHJvcHBlZC5SZWFzb24SDQoFY291bnQYAiABKA0ihQEKBlJlYXNvbhIWChJSRUFTT05fVU5TUEVDSUZJRUQQABIICgRSQVRFEAESCAoEU0laRRACEg0KCU1BTEZPUk1FRBADEg0KCUtFUFRfRlVMTBAEEg8KC05PVF9BTExPV0VEEAUSDwoLVU5SRUFDSEFCTEUQBhIPCgtTTE9XX1JFQURFUhAHIhoKCUdvaW5nQXdheRINCgVpbl9tcxgBIAEoDSJbCgNCeWUSHwoEY29kZRgBIAEoDjIRLnRlYWhvdXNlLnYxLkNvZGUSDgoGZGV0YWlsGAIgASgJEhEKCXJlY29ubmVjdBgDIAEoCBIQCghhZnRlcl9tcxgEIAEoDSI6CgVUZXJtcxIhCgZlcnJvcnMYASADKA4yES50ZWFob3VzZS52MS5Db2RlEg4KBmxpbWl0cxgCIAEoCSJeCgRIdHRwEg0KA2dldBgBIAEoCUgAEg4KBHBvc3QYAiABKAlIABIPCgdyZXF1ZXN0GAMgASgJEg0KBXJlcGx5GAQgASgJEg8KB2FueWJvZHkYBSABKAhCBgoEdmVyYiqgDAoEQ29kZRIGCgJPSxAAEgwKCElOVEVSTkFMEAESDQoJQkFEX0ZSQU1FEAISEgoORlJBTUVfVE9PX0xPTkcQAxIXChNWRVJTSU9OX1VOU1VQUE9SVEVEEAQSFQoRSEFORFNIQUtFX1RJTUVPVVQQBRIQCgxJRExFX1RJTUVPVVQQBhIMCghUT09fU0xPVxAHEhEKDVNIVVRUSU5HX0RPV04QCBIPCgtTRVJWRVJfRlVMTBAJEg8KC0JBRF9SRVFVRVNUEBQSEgoOVU5LTk9XTl9NRVRIT0QQFRIRCg1OT1RfTE9HR0VEX0lOEBYSFQoRQUxSRUFEWV9MT0dHRURfSU4QFxIRCg1UT0tFTl9JTlZBTElEEBgSEQoNVE9LRU5fRVhQSVJFRBAZEg4KClNVUEVSU0VERUQQGhIICgRCVVNZEBsSEwoPT1VUQ09NRV9VTktOT1dOEBwSDAoITk9UX1NFTlQQHRIOCgpOT1RfTEVBREVSEB4SCQoFTU9WRUQQHxINCglOT1RfRk9VTkQQIBIPCgtVTkFWQUlMQUJMRRAhEhUKEVNFU1NJT05fRk9SR09UVEVOECISDQoJVE9PX09GVEVOECMSDgoKTE9HR0VEX09VVBAkEg0KCUxFVkVMX0xPVxAlEhEKDVFVRVVFX1VOS05PV04QKBISCg5BTFJFQURZX1FVRVVFRBApEgwKCEFUX1RBQkxFECoSDQoJTk9fVElDS0VUECsSDgoKUVVFVUVfRlVMTBAsEhEKDVNUQUtFX1VOS05PV04QLRIRCg1IQU5EU19VTktOT1dOEC4SDAoIV0FTX0FXQVkQLxIQCgxRVUVVRV9DTE9TRUQQMBIOCgpQT0lOVFNfTE9XEDESEAoMUk9PTV9VTktOT1dOEFASDQoJUk9PTV9GVUxMEFESCwoHSU5fUk9PTRBSEgsKB05PX1JPT00QUxIMCghOT1RfSE9TVBBUEhAKDFJPT01fVU5SRUFEWRBVEhAKDFJPT01fQ0hBTkdFRBBWEg4KClJPT01fVFJJRVMQVxIKCgZLSUNLRUQQWBIPCgtQQVJUWV9FTkRFRBBZEg4KCVJPT01fR09ORRCMARITCg5ST09NX0xJU1RfRlVMTBCNARIPCgtNQUlOVEVOQU5DRRBuEgoKBkJBUlJFRBBvEg4KCk5BTUVfVEFLRU4QMhIQCgxOQU1FX0lOVkFMSUQQMxIRCg1QQVNTV09SRF9XRUFLEDQSDwoLTE9HSU5fV1JPTkcQNRIPCgtIQVNfQUNDT1VOVBA2Eg4KCk5PX0FDQ09VTlQQNxIKCgZCQU5ORUQQOBINCglCT1RTX0ZVTEwQORIOCgpUQUJMRV9HT05FEDwSFQoRVEFCTEVfVU5BVkFJTEFCTEUQPRIOCgpOT1RfU0VBVEVEED4SEQoNTlVNQkVSX1JFVVNFRBA/EhMKD0FMUkVBRFlfREVDSURFRBBAEg4KCk5VTUJFUl9HQVAQQRISCg5QUk9NUFRfVU5LTk9XThBCEg8KC1BST01QVF9HT05FEEMSEgoOUkVTVU1FX0lOVkFMSUQQRBISCg5NT1ZFX0lOX0ZMSUdIVBBFEhIKDk1PVkVfTUFMRk9STUVEEEYSDwoLTk9UX09GRkVSRUQQRxIRCg1USUxFX05PVF9IRUxEEEgSFQoRTVVTVF9ESVNDQVJEX1ZPSUQQSRIWChJTRVRUTEVNRU5UX0RFTEFZRUQQShIRCg1SVUxFU19JTlZBTElEEEsSDAoITk9UX09WRVIQTBIQCgxOT1RfUFJBQ1RJQ0UQTRISCg5SRUNPUkRfSU5WQUxJRBBOEg4KClRBQkxFX0ZVTEwQTxIJCgVNVVRFRBBaEhAKDEZSSUVORFNfRlVMTBBbEhEKDE1BVENIRVNfRlVMTBCCARIZChRNQVRDSEVTX0FERFJFU1NfRlVMTBCDARIZChRNQVRDSEVTX0NMVVNURVJfRlVMTBCEARITCg5DSEFMTEVOR0VfR09ORRCFARIUCg9DSEFMTEVOR0VTX0ZVTEwQhgESDwoLQVBQX1JFRlVTRUQQeBIVChFJTlZFTlRPUllfQ0hBTkdFRBB5KnYKBVdoZXJlEhUKEVdIRVJFX1VOU1BFQ0lGSUVEEAASCgoGSU5fQllFEAESDAoISU5fUkVQTFkQAhIMCghJTl9MT0dJThADEg4KCklOX1NFU1NJT04QBBILCgdJTl9QVVNIEAUSEQoNQkVUV0VFTl9OT0RFUxAGKkMKBVNjb3BlEhUKEVNDT1BFX1VOU1BFQ0lGSUVEEAASCwoHU0VTU0lPThABEgkKBVRBQkxFEAISCwoHQ0xVU1RFUhADKjQKCVRpbGVGaWVsZBILCgdOT19USUxFEAASCwoHVElMRV9JRBABEg0KCVRJTEVfS0lORBACQiFaH3RlYWhvdXNlL3BrZy93aXJlL3dpcmVwYjt3aXJlcGJiBnByb3RvMw");
	/**
	* Describes the message teahouse.v1.Envelope.
	* Use `create(EnvelopeSchema)` to create a new message.
	*/
	EnvelopeSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_envelope, 0);
	/**
	* Describes the message teahouse.v1.Hello.
	* Use `create(HelloSchema)` to create a new message.
	*/
	HelloSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_envelope, 1);
	/**
	* Describes the message teahouse.v1.Welcome.
	* Use `create(WelcomeSchema)` to create a new message.
	*/
	WelcomeSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_envelope, 2);
	/**
	* Describes the message teahouse.v1.Ping.
	* Use `create(PingSchema)` to create a new message.
	*/
	PingSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_envelope, 3);
	/**
	* Describes the message teahouse.v1.Pong.
	* Use `create(PongSchema)` to create a new message.
	*/
	PongSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_envelope, 4);
	/**
	* Describes the message teahouse.v1.Call.
	* Use `create(CallSchema)` to create a new message.
	*/
	CallSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_envelope, 5);
	/**
	* Describes the message teahouse.v1.Reply.
	* Use `create(ReplySchema)` to create a new message.
	*/
	ReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_envelope, 6);
	/**
	* Describes the message teahouse.v1.Push.
	* Use `create(PushSchema)` to create a new message.
	*/
	PushSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_envelope, 7);
	Push_Kind = /* @__PURE__ */ function(Push_Kind) {
		Push_Kind[Push_Kind["KIND_UNSPECIFIED"] = 0] = "KIND_UNSPECIFIED";
		Push_Kind[Push_Kind["EVENT"] = 1] = "EVENT";
		Push_Kind[Push_Kind["SNAPSHOT"] = 2] = "SNAPSHOT";
		Push_Kind[Push_Kind["NOTICE"] = 3] = "NOTICE";
		return Push_Kind;
	}({});
	/**
	* Describes the enum teahouse.v1.Push.Kind.
	*/
	Push_KindSchema = /*@__PURE__*/ enumDesc(file_pkg_wire_wirepb_envelope, 7, 0);
	Push_Coding = /* @__PURE__ */ function(Push_Coding) {
		Push_Coding[Push_Coding["PLAIN"] = 0] = "PLAIN";
		Push_Coding[Push_Coding["BASE"] = 1] = "BASE";
		Push_Coding[Push_Coding["DELTA"] = 2] = "DELTA";
		return Push_Coding;
	}({});
	/**
	* Describes the enum teahouse.v1.Push.Coding.
	*/
	Push_CodingSchema = /*@__PURE__*/ enumDesc(file_pkg_wire_wirepb_envelope, 7, 1);
	/**
	* Describes the message teahouse.v1.Signal.
	* Use `create(SignalSchema)` to create a new message.
	*/
	SignalSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_envelope, 8);
	/**
	* Describes the message teahouse.v1.SignalsDropped.
	* Use `create(SignalsDroppedSchema)` to create a new message.
	*/
	SignalsDroppedSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_envelope, 9);
	SignalsDropped_Reason = /* @__PURE__ */ function(SignalsDropped_Reason) {
		SignalsDropped_Reason[SignalsDropped_Reason["REASON_UNSPECIFIED"] = 0] = "REASON_UNSPECIFIED";
		SignalsDropped_Reason[SignalsDropped_Reason["RATE"] = 1] = "RATE";
		SignalsDropped_Reason[SignalsDropped_Reason["SIZE"] = 2] = "SIZE";
		SignalsDropped_Reason[SignalsDropped_Reason["MALFORMED"] = 3] = "MALFORMED";
		SignalsDropped_Reason[SignalsDropped_Reason["KEPT_FULL"] = 4] = "KEPT_FULL";
		SignalsDropped_Reason[SignalsDropped_Reason["NOT_ALLOWED"] = 5] = "NOT_ALLOWED";
		SignalsDropped_Reason[SignalsDropped_Reason["UNREACHABLE"] = 6] = "UNREACHABLE";
		SignalsDropped_Reason[SignalsDropped_Reason["SLOW_READER"] = 7] = "SLOW_READER";
		return SignalsDropped_Reason;
	}({});
	/**
	* Describes the enum teahouse.v1.SignalsDropped.Reason.
	*/
	SignalsDropped_ReasonSchema = /*@__PURE__*/ enumDesc(file_pkg_wire_wirepb_envelope, 9, 0);
	/**
	* Describes the message teahouse.v1.GoingAway.
	* Use `create(GoingAwaySchema)` to create a new message.
	*/
	GoingAwaySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_envelope, 10);
	/**
	* Describes the message teahouse.v1.Bye.
	* Use `create(ByeSchema)` to create a new message.
	*/
	ByeSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_envelope, 11);
	/**
	* Describes the message teahouse.v1.Terms.
	* Use `create(TermsSchema)` to create a new message.
	*/
	TermsSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_envelope, 12);
	/**
	* Describes the message teahouse.v1.Http.
	* Use `create(HttpSchema)` to create a new message.
	*/
	HttpSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_envelope, 13);
	/**
	* Describes the enum teahouse.v1.Code.
	*/
	CodeSchema = /*@__PURE__*/ enumDesc(file_pkg_wire_wirepb_envelope, 0);
	Where = /* @__PURE__ */ function(Where) {
		Where[Where["WHERE_UNSPECIFIED"] = 0] = "WHERE_UNSPECIFIED";
		Where[Where["IN_BYE"] = 1] = "IN_BYE";
		Where[Where["IN_REPLY"] = 2] = "IN_REPLY";
		Where[Where["IN_LOGIN"] = 3] = "IN_LOGIN";
		Where[Where["IN_SESSION"] = 4] = "IN_SESSION";
		Where[Where["IN_PUSH"] = 5] = "IN_PUSH";
		Where[Where["BETWEEN_NODES"] = 6] = "BETWEEN_NODES";
		return Where;
	}({});
	/**
	* Describes the enum teahouse.v1.Where.
	*/
	WhereSchema = /*@__PURE__*/ enumDesc(file_pkg_wire_wirepb_envelope, 1);
	Scope = /* @__PURE__ */ function(Scope) {
		Scope[Scope["SCOPE_UNSPECIFIED"] = 0] = "SCOPE_UNSPECIFIED";
		Scope[Scope["SESSION"] = 1] = "SESSION";
		Scope[Scope["TABLE"] = 2] = "TABLE";
		Scope[Scope["CLUSTER"] = 3] = "CLUSTER";
		return Scope;
	}({});
	/**
	* Describes the enum teahouse.v1.Scope.
	*/
	ScopeSchema = /*@__PURE__*/ enumDesc(file_pkg_wire_wirepb_envelope, 2);
	TileField = /* @__PURE__ */ function(TileField) {
		TileField[TileField["NO_TILE"] = 0] = "NO_TILE";
		TileField[TileField["TILE_ID"] = 1] = "TILE_ID";
		TileField[TileField["TILE_KIND"] = 2] = "TILE_KIND";
		return TileField;
	}({});
	/**
	* Describes the enum teahouse.v1.TileField.
	*/
	TileFieldSchema = /*@__PURE__*/ enumDesc(file_pkg_wire_wirepb_envelope, 3);
}));
var file_pkg_wire_wirepb_daily, DailyRequestSchema, DailyReplySchema, DailyResultSchema, DailyFieldSchema, DailyPlayRequestSchema, DailyPlayReplySchema, DailyEventSchema;
var init_daily_pb = __esmMin((() => {
	init_codegenv2();
	/**
	* Describes the file pkg/wire/wirepb/daily.proto.
	*/
	file_pkg_wire_wirepb_daily = /*@__PURE__*/ fileDesc("Chtwa2cvd2lyZS93aXJlcGIvZGFpbHkucHJvdG8SC3RlYWhvdXNlLnYxIhsKDERhaWx5UmVxdWVzdBILCgNkYXkYASABKA0inQIKCkRhaWx5UmVwbHkSCwoDZGF5GAEgASgNEg0KBXRvZGF5GAIgASgNEg8KB2VuZHNfbXMYAyABKAQSEAoIb3BlbnNfbXMYBCABKAQSEgoKY29tbWl0bWVudBgFIAEoDBIXCg9uZXh0X2NvbW1pdG1lbnQYBiABKAwSDAoEc2VlZBgHIAEoDBImCgRtaW5lGAggASgLMhgudGVhaG91c2UudjEuRGFpbHlSZXN1bHQSJgoFZmllbGQYCSABKAsyFy50ZWFob3VzZS52MS5EYWlseUZpZWxkEigKBnJlY2VudBgKIAMoCzIYLnRlYWhvdXNlLnYxLkRhaWx5UmVzdWx0EgwKBGdhbWUYCyABKAkSDQoFcnVsZXMYDCABKAwiSAoLRGFpbHlSZXN1bHQSCwoDZGF5GAEgASgNEgwKBGRvbmUYAiABKAgSDgoGcG9pbnRzGAMgASgDEg4KBnN0cmVhaxgEIAEoDSJcCgpEYWlseUZpZWxkEg8KB3BsYXllcnMYASABKA0SDQoFYmVsb3cYAiABKA0SDAoEc2FtZRgDIAEoDRISCgptZWFuX2NlbnRzGAQgASgDEgwKBGJlc3QYBSABKAMiWwoQRGFpbHlQbGF5UmVxdWVzdBILCgNkYXkYASABKA0SDAoEbGFzdBgCIAEoBBIOCgZudW1iZXIYAyABKAQSDgoGcHJvbXB0GAQgASgEEgwKBG1vdmUYBSABKAwiTgoORGFpbHlQbGF5UmVwbHkSJwoGZXZlbnRzGAEgAygLMhcudGVhaG91c2UudjEuRGFpbHlFdmVudBITCgtuZXh0X251bWJlchgCIAEoBCIrCgpEYWlseUV2ZW50Eg4KBm51bWJlchgBIAEoBBINCgVldmVudBgCIAEoDEIhWh90ZWFob3VzZS9wa2cvd2lyZS93aXJlcGI7d2lyZXBiYgZwcm90bzM");
	/**
	* Describes the message teahouse.v1.DailyRequest.
	* Use `create(DailyRequestSchema)` to create a new message.
	*/
	DailyRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_daily, 0);
	/**
	* Describes the message teahouse.v1.DailyReply.
	* Use `create(DailyReplySchema)` to create a new message.
	*/
	DailyReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_daily, 1);
	/**
	* Describes the message teahouse.v1.DailyResult.
	* Use `create(DailyResultSchema)` to create a new message.
	*/
	DailyResultSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_daily, 2);
	/**
	* Describes the message teahouse.v1.DailyField.
	* Use `create(DailyFieldSchema)` to create a new message.
	*/
	DailyFieldSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_daily, 3);
	/**
	* Describes the message teahouse.v1.DailyPlayRequest.
	* Use `create(DailyPlayRequestSchema)` to create a new message.
	*/
	DailyPlayRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_daily, 4);
	/**
	* Describes the message teahouse.v1.DailyPlayReply.
	* Use `create(DailyPlayReplySchema)` to create a new message.
	*/
	DailyPlayReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_daily, 5);
	/**
	* Describes the message teahouse.v1.DailyEvent.
	* Use `create(DailyEventSchema)` to create a new message.
	*/
	DailyEventSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_daily, 6);
}));
var file_pkg_wire_wirepb_people, PersonSchema, FriendSchema, Friend_State, Friend_StateSchema, Friend_Presence, Friend_PresenceSchema, InvitedSchema, NewsSchema, RemovedSchema, ModeratedSchema;
var init_people_pb = __esmMin((() => {
	init_codegenv2();
	/**
	* Describes the file pkg/wire/wirepb/people.proto.
	*/
	file_pkg_wire_wirepb_people = /*@__PURE__*/ fileDesc("Chxwa2cvd2lyZS93aXJlcGIvcGVvcGxlLnByb3RvEgt0ZWFob3VzZS52MSImCgZQZXJzb24SDgoGcGxheWVyGAEgASgEEgwKBG5hbWUYAiABKAkigAIKBkZyaWVuZBIOCgZwbGF5ZXIYASABKAQSDAoEbmFtZRgCIAEoCRIoCgVzdGF0ZRgDIAEoDjIZLnRlYWhvdXNlLnYxLkZyaWVuZC5TdGF0ZRIuCghwcmVzZW5jZRgEIAEoDjIcLnRlYWhvdXNlLnYxLkZyaWVuZC5QcmVzZW5jZRINCgV0YWJsZRgFIAEoBCIzCgVTdGF0ZRIICgROT05FEAASCQoFQVNLRUQQARIICgRBU0tTEAISCwoHRlJJRU5EUxADIjoKCFByZXNlbmNlEggKBEFXQVkQABIKCgZPTkxJTkUQARILCgdXQUlUSU5HEAISCwoHUExBWUlORxADIjgKB0ludml0ZWQSHwoCYnkYASABKAsyEy50ZWFob3VzZS52MS5QZXJzb24SDAoEcm9vbRgCIAEoDSJfCgROZXdzEgoKAmlkGAEgASgEEgoKAmVuGAIgASgJEgoKAnpoGAMgASgJEg8KB3RpbWVfbXMYBCABKAMSEAoIdW50aWxfbXMYBSABKAMSEAoIYXRfbG9naW4YBiABKAgiNgoHUmVtb3ZlZBIOCgZwbGF5ZXIYASABKAQSDQoFbG9iYnkYAiABKAQSDAoEbmV3cxgDIAEoBCJXCglNb2RlcmF0ZWQSGAoObXV0ZWRfdW50aWxfbXMYASABKANIABImCgdyZW5hbWVkGAIgASgLMhMudGVhaG91c2UudjEuUGVyc29uSABCCAoGYWN0aW9uQiFaH3RlYWhvdXNlL3BrZy93aXJlL3dpcmVwYjt3aXJlcGJiBnByb3RvMw");
	/**
	* Describes the message teahouse.v1.Person.
	* Use `create(PersonSchema)` to create a new message.
	*/
	PersonSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_people, 0);
	/**
	* Describes the message teahouse.v1.Friend.
	* Use `create(FriendSchema)` to create a new message.
	*/
	FriendSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_people, 1);
	Friend_State = /* @__PURE__ */ function(Friend_State) {
		Friend_State[Friend_State["NONE"] = 0] = "NONE";
		Friend_State[Friend_State["ASKED"] = 1] = "ASKED";
		Friend_State[Friend_State["ASKS"] = 2] = "ASKS";
		Friend_State[Friend_State["FRIENDS"] = 3] = "FRIENDS";
		return Friend_State;
	}({});
	/**
	* Describes the enum teahouse.v1.Friend.State.
	*/
	Friend_StateSchema = /*@__PURE__*/ enumDesc(file_pkg_wire_wirepb_people, 1, 0);
	Friend_Presence = /* @__PURE__ */ function(Friend_Presence) {
		Friend_Presence[Friend_Presence["AWAY"] = 0] = "AWAY";
		Friend_Presence[Friend_Presence["ONLINE"] = 1] = "ONLINE";
		Friend_Presence[Friend_Presence["WAITING"] = 2] = "WAITING";
		Friend_Presence[Friend_Presence["PLAYING"] = 3] = "PLAYING";
		return Friend_Presence;
	}({});
	/**
	* Describes the enum teahouse.v1.Friend.Presence.
	*/
	Friend_PresenceSchema = /*@__PURE__*/ enumDesc(file_pkg_wire_wirepb_people, 1, 1);
	/**
	* Describes the message teahouse.v1.Invited.
	* Use `create(InvitedSchema)` to create a new message.
	*/
	InvitedSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_people, 2);
	/**
	* Describes the message teahouse.v1.News.
	* Use `create(NewsSchema)` to create a new message.
	*/
	NewsSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_people, 3);
	/**
	* Describes the message teahouse.v1.Removed.
	* Use `create(RemovedSchema)` to create a new message.
	*/
	RemovedSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_people, 4);
	/**
	* Describes the message teahouse.v1.Moderated.
	* Use `create(ModeratedSchema)` to create a new message.
	*/
	ModeratedSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_people, 5);
}));
var file_pkg_wire_wirepb_room, RoomSchema, RoomLeftSchema, RoomMemberSchema, RoomPlaySchema, RoomReplySchema, RoomCreateRequestSchema, RoomEnterRequestSchema, RoomPublishRequestSchema, RoomListRequestSchema, RoomListReplySchema, ListedRoomSchema, RoomInvitationRequestSchema, RoomInvitationReplySchema, RoomLeaveRequestSchema, RoomReadyRequestSchema, RoomChangeRequestSchema, RoomSeatRequestSchema, RoomKickRequestSchema, RoomStartRequestSchema, RoomRematchRequestSchema, RoomDeclineRequestSchema, RoomDeclineReplySchema, RoomSitRequestSchema, RoomShowRequestSchema, ScreenSchema, ScreenRequestSchema, ScreenReplySchema;
var init_room_pb = __esmMin((() => {
	init_codegenv2();
	init_envelope_pb();
	init_people_pb();
	/**
	* Describes the file pkg/wire/wirepb/room.proto.
	*/
	file_pkg_wire_wirepb_room = /*@__PURE__*/ fileDesc("Chpwa2cvd2lyZS93aXJlcGIvcm9vbS5wcm90bxILdGVhaG91c2UudjEihgIKBFJvb20SDAoEY29kZRgBIAEoDRIQCghyZXZpc2lvbhgCIAEoBBIoCgdtZW1iZXJzGAMgAygLMhcudGVhaG91c2UudjEuUm9vbU1lbWJlchIjCgRwbGF5GAQgASgLMhUudGVhaG91c2UudjEuUm9vbVBsYXkSFQoNcGxheV9yZXZpc2lvbhgFIAEoBBIOCgZ0aWNrZXQYBiABKAQSDQoFdGFibGUYCCABKAQSHwoEbGVmdBgHIAEoDjIRLnRlYWhvdXNlLnYxLkNvZGUSDgoGbGlzdGVkGAkgASgIEigKC2Fic2VudF9ob3N0GAogASgLMhMudGVhaG91c2UudjEuUGVyc29uIlsKCFJvb21MZWZ0EiEKBnJlYXNvbhgBIAEoDjIRLnRlYWhvdXNlLnYxLkNvZGUSDAoEY29kZRgCIAEoDRIMCgRob3N0GAMgASgIEhAKCHJldmlzaW9uGAQgASgEInQKClJvb21NZW1iZXISDgoGcGxheWVyGAEgASgEEgwKBG5hbWUYAiABKAkSDQoFcmVhZHkYAyABKAgSDAoEYXdheRgEIAEoCBIPCgdwbGF5aW5nGAUgASgIEhEKBHNlYXQYBiABKA1IAIgBAUIHCgVfc2VhdCLaAwoIUm9vbVBsYXkSDAoEZ2FtZRgBIAEoCRINCgVydWxlcxgCIAEoDBINCgVoYW5kcxgDIAEoDRIMCgRib3RzGAQgASgIEg0KBXNlYXRzGAUgASgNEg0KBXF1ZXVlGAYgASgJEgwKBG1vZGUYByABKAkSDQoFc3Rha2UYCCABKA0SDwoHd2F0Y2hfcxgJIAEoDRIRCgl1bndhdGNoZWQYCiABKAgSEQoJbWluX3NlYXRzGAsgASgNEhQKB3VudGltZWQYDCABKAhIAIgBARIUCgd0dXJuX21zGA0gASgNSAGIAQESFwoKcmVzZXJ2ZV9tcxgOIAEoDUgCiAEBEhkKDGluY3JlbWVudF9tcxgPIAEoDUgDiAEBEgwKBGRhdGEYECABKAwSDQoFdGVhbXMYESADKA0SDQoFdGl0bGUYEiABKAkSDAoEaGVscBgTIAEoCRIQCghoYXNfZGF0YRgUIAEoCBIWCg5jb3JyZXNwb25kZW5jZRgVIAEoCBIXCgpvcGVuX3NlYXRzGBYgASgISASIAQFCCgoIX3VudGltZWRCCgoIX3R1cm5fbXNCDQoLX3Jlc2VydmVfbXNCDwoNX2luY3JlbWVudF9tc0INCgtfb3Blbl9zZWF0cyIsCglSb29tUmVwbHkSHwoEcm9vbRgBIAEoCzIRLnRlYWhvdXNlLnYxLlJvb20iSAoRUm9vbUNyZWF0ZVJlcXVlc3QSDgoGbnVtYmVyGAEgASgEEiMKBHBsYXkYAiABKAsyFS50ZWFob3VzZS52MS5Sb29tUGxheSJAChBSb29tRW50ZXJSZXF1ZXN0Eg4KBm51bWJlchgBIAEoBBIMCgRjb2RlGAIgASgNEg4KBmxpc3RlZBgDIAEoCCI0ChJSb29tUHVibGlzaFJlcXVlc3QSDgoGbnVtYmVyGAEgASgEEg4KBmxpc3RlZBgCIAEoCCI+Cg9Sb29tTGlzdFJlcXVlc3QSDAoEZ2FtZRgBIAEoCRIOCgZvZmZzZXQYAiABKA0SDQoFbGltaXQYAyABKA0iVAoNUm9vbUxpc3RSZXBseRImCgVyb29tcxgBIAMoCzIXLnRlYWhvdXNlLnYxLkxpc3RlZFJvb20SDQoFdG90YWwYAiABKA0SDAoEbmV4dBgDIAEoDSKHAQoKTGlzdGVkUm9vbRIMCgRjb2RlGAEgASgNEiEKBGhvc3QYAiABKAsyEy50ZWFob3VzZS52MS5QZXJzb24SDQoFdGFrZW4YAyABKA0SIwoEcGxheRgEIAEoCzIVLnRlYWhvdXNlLnYxLlJvb21QbGF5EhQKDG1vcmVfb3B0aW9ucxgFIAEoCCIlChVSb29tSW52aXRhdGlvblJlcXVlc3QSDAoEY29kZRgBIAEoDSJAChNSb29tSW52aXRhdGlvblJlcGx5EgwKBGhvc3QYASABKAkSDAoEZ2FtZRgCIAEoCRINCgV0aXRsZRgDIAEoCSIiChBSb29tTGVhdmVSZXF1ZXN0Eg4KBm51bWJlchgBIAEoBCJeChBSb29tUmVhZHlSZXF1ZXN0Eg4KBm51bWJlchgBIAEoBBIVCg1wbGF5X3JldmlzaW9uGAIgASgEEgsKA25vdBgDIAEoCBIWCg5jb3JyZXNwb25kZW5jZRgEIAEoCCJIChFSb29tQ2hhbmdlUmVxdWVzdBIOCgZudW1iZXIYASABKAQSIwoEcGxheRgCIAEoCzIVLnRlYWhvdXNlLnYxLlJvb21QbGF5Ij0KD1Jvb21TZWF0UmVxdWVzdBIOCgZudW1iZXIYASABKAQSEQoEc2VhdBgCIAEoDUgAiAEBQgcKBV9zZWF0IjEKD1Jvb21LaWNrUmVxdWVzdBIOCgZudW1iZXIYASABKAQSDgoGcGxheWVyGAIgASgEIk8KEFJvb21TdGFydFJlcXVlc3QSDgoGbnVtYmVyGAEgASgEEhYKDmNvcnJlc3BvbmRlbmNlGAIgASgIEhMKC21pbl9tZW1iZXJzGAMgASgNIjMKElJvb21SZW1hdGNoUmVxdWVzdBIOCgZudW1iZXIYASABKAQSDQoFdGFibGUYAiABKAQiIwoSUm9vbURlY2xpbmVSZXF1ZXN0Eg0KBXRhYmxlGAEgASgEIhIKEFJvb21EZWNsaW5lUmVwbHkiIAoOUm9vbVNpdFJlcXVlc3QSDgoGbnVtYmVyGAEgASgEIhEKD1Jvb21TaG93UmVxdWVzdCJjCgZTY3JlZW4SDAoEbGluaxgBIAEoCRIMCgRzdGVwGAIgASgNEg0KBXNwZWVkGAMgASgNEg4KBnBsYXllchgEIAEoBBIQCghzaW5jZV9tcxgFIAEoDRIMCgRjbGlwGAYgASgJIjQKDVNjcmVlblJlcXVlc3QSIwoGc2NyZWVuGAEgASgLMhMudGVhaG91c2UudjEuU2NyZWVuIjIKC1NjcmVlblJlcGx5EiMKBnNjcmVlbhgBIAEoCzITLnRlYWhvdXNlLnYxLlNjcmVlbkIhWh90ZWFob3VzZS9wa2cvd2lyZS93aXJlcGI7d2lyZXBiYgZwcm90bzM", [file_pkg_wire_wirepb_envelope, file_pkg_wire_wirepb_people]);
	/**
	* Describes the message teahouse.v1.Room.
	* Use `create(RoomSchema)` to create a new message.
	*/
	RoomSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_room, 0);
	/**
	* Describes the message teahouse.v1.RoomLeft.
	* Use `create(RoomLeftSchema)` to create a new message.
	*/
	RoomLeftSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_room, 1);
	/**
	* Describes the message teahouse.v1.RoomMember.
	* Use `create(RoomMemberSchema)` to create a new message.
	*/
	RoomMemberSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_room, 2);
	/**
	* Describes the message teahouse.v1.RoomPlay.
	* Use `create(RoomPlaySchema)` to create a new message.
	*/
	RoomPlaySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_room, 3);
	/**
	* Describes the message teahouse.v1.RoomReply.
	* Use `create(RoomReplySchema)` to create a new message.
	*/
	RoomReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_room, 4);
	/**
	* Describes the message teahouse.v1.RoomCreateRequest.
	* Use `create(RoomCreateRequestSchema)` to create a new message.
	*/
	RoomCreateRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_room, 5);
	/**
	* Describes the message teahouse.v1.RoomEnterRequest.
	* Use `create(RoomEnterRequestSchema)` to create a new message.
	*/
	RoomEnterRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_room, 6);
	/**
	* Describes the message teahouse.v1.RoomPublishRequest.
	* Use `create(RoomPublishRequestSchema)` to create a new message.
	*/
	RoomPublishRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_room, 7);
	/**
	* Describes the message teahouse.v1.RoomListRequest.
	* Use `create(RoomListRequestSchema)` to create a new message.
	*/
	RoomListRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_room, 8);
	/**
	* Describes the message teahouse.v1.RoomListReply.
	* Use `create(RoomListReplySchema)` to create a new message.
	*/
	RoomListReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_room, 9);
	/**
	* Describes the message teahouse.v1.ListedRoom.
	* Use `create(ListedRoomSchema)` to create a new message.
	*/
	ListedRoomSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_room, 10);
	/**
	* Describes the message teahouse.v1.RoomInvitationRequest.
	* Use `create(RoomInvitationRequestSchema)` to create a new message.
	*/
	RoomInvitationRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_room, 11);
	/**
	* Describes the message teahouse.v1.RoomInvitationReply.
	* Use `create(RoomInvitationReplySchema)` to create a new message.
	*/
	RoomInvitationReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_room, 12);
	/**
	* Describes the message teahouse.v1.RoomLeaveRequest.
	* Use `create(RoomLeaveRequestSchema)` to create a new message.
	*/
	RoomLeaveRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_room, 13);
	/**
	* Describes the message teahouse.v1.RoomReadyRequest.
	* Use `create(RoomReadyRequestSchema)` to create a new message.
	*/
	RoomReadyRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_room, 14);
	/**
	* Describes the message teahouse.v1.RoomChangeRequest.
	* Use `create(RoomChangeRequestSchema)` to create a new message.
	*/
	RoomChangeRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_room, 15);
	/**
	* Describes the message teahouse.v1.RoomSeatRequest.
	* Use `create(RoomSeatRequestSchema)` to create a new message.
	*/
	RoomSeatRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_room, 16);
	/**
	* Describes the message teahouse.v1.RoomKickRequest.
	* Use `create(RoomKickRequestSchema)` to create a new message.
	*/
	RoomKickRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_room, 17);
	/**
	* Describes the message teahouse.v1.RoomStartRequest.
	* Use `create(RoomStartRequestSchema)` to create a new message.
	*/
	RoomStartRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_room, 18);
	/**
	* Describes the message teahouse.v1.RoomRematchRequest.
	* Use `create(RoomRematchRequestSchema)` to create a new message.
	*/
	RoomRematchRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_room, 19);
	/**
	* Describes the message teahouse.v1.RoomDeclineRequest.
	* Use `create(RoomDeclineRequestSchema)` to create a new message.
	*/
	RoomDeclineRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_room, 20);
	/**
	* Describes the message teahouse.v1.RoomDeclineReply.
	* Use `create(RoomDeclineReplySchema)` to create a new message.
	*/
	RoomDeclineReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_room, 21);
	/**
	* Describes the message teahouse.v1.RoomSitRequest.
	* Use `create(RoomSitRequestSchema)` to create a new message.
	*/
	RoomSitRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_room, 22);
	/**
	* Describes the message teahouse.v1.RoomShowRequest.
	* Use `create(RoomShowRequestSchema)` to create a new message.
	*/
	RoomShowRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_room, 23);
	/**
	* Describes the message teahouse.v1.Screen.
	* Use `create(ScreenSchema)` to create a new message.
	*/
	ScreenSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_room, 24);
	/**
	* Describes the message teahouse.v1.ScreenRequest.
	* Use `create(ScreenRequestSchema)` to create a new message.
	*/
	ScreenRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_room, 25);
	/**
	* Describes the message teahouse.v1.ScreenReply.
	* Use `create(ScreenReplySchema)` to create a new message.
	*/
	ScreenReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_room, 26);
}));
var file_pkg_wire_wirepb_chat, ChatLineSchema, ChatLine_Emote, ChatLine_EmoteSchema, SaidSchema, TalkRequestSchema, TalkReplySchema;
var init_chat_pb = __esmMin((() => {
	init_codegenv2();
	/**
	* Describes the file pkg/wire/wirepb/chat.proto.
	*/
	file_pkg_wire_wirepb_chat = /*@__PURE__*/ fileDesc("Chpwa2cvd2lyZS93aXJlcGIvY2hhdC5wcm90bxILdGVhaG91c2UudjEiggIKCENoYXRMaW5lEg4KBm51bWJlchgBIAEoBBIOCgZwbGF5ZXIYAiABKAQSDAoEbmFtZRgDIAEoCRIMCgR0ZXh0GAQgASgJEioKBWVtb3RlGAUgASgOMhsudGVhaG91c2UudjEuQ2hhdExpbmUuRW1vdGUSDwoHdGltZV9tcxgGIAEoAxILCgNrZXkYByABKAYSDwoHdW5oZWFyZBgIIAEoCCJfCgVFbW90ZRIVChFFTU9URV9VTlNQRUNJRklFRBAAEgoKBlBSQUlTRRABEgoKBlRIQU5LUxACEgkKBUhVUlJZEAMSBwoDVEVBEAQSCQoFTEFVR0gQBRIICgRQSVRZEAYieQoEU2FpZBIjCgRsaW5lGAEgASgLMhUudGVhaG91c2UudjEuQ2hhdExpbmUSDwoFbG9iYnkYAiABKAhIABIRCgdwcml2YXRlGAMgASgESAASDwoFdGFibGUYBCABKARIABIOCgRyb29tGAUgASgNSABCBwoFcGxhY2UikQEKC1RhbGtSZXF1ZXN0EgwKBHRleHQYASABKAkSKgoFZW1vdGUYAiABKA4yGy50ZWFob3VzZS52MS5DaGF0TGluZS5FbW90ZRILCgNrZXkYAyABKAYSDQoFYWZ0ZXIYBCABKAQSDgoGcmVwb3J0GAUgASgEEg4KBnJlYXNvbhgGIAEoCRIMCgRzZWVuGAcgASgEImgKCVRhbGtSZXBseRIjCgRsaW5lGAEgASgLMhUudGVhaG91c2UudjEuQ2hhdExpbmUSJAoFbGluZXMYAiADKAsyFS50ZWFob3VzZS52MS5DaGF0TGluZRIQCghyZXBvcnRlZBgDIAEoCEIhWh90ZWFob3VzZS9wa2cvd2lyZS93aXJlcGI7d2lyZXBiYgZwcm90bzM");
	/**
	* Describes the message teahouse.v1.ChatLine.
	* Use `create(ChatLineSchema)` to create a new message.
	*/
	ChatLineSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_chat, 0);
	ChatLine_Emote = /* @__PURE__ */ function(ChatLine_Emote) {
		ChatLine_Emote[ChatLine_Emote["EMOTE_UNSPECIFIED"] = 0] = "EMOTE_UNSPECIFIED";
		ChatLine_Emote[ChatLine_Emote["PRAISE"] = 1] = "PRAISE";
		ChatLine_Emote[ChatLine_Emote["THANKS"] = 2] = "THANKS";
		ChatLine_Emote[ChatLine_Emote["HURRY"] = 3] = "HURRY";
		ChatLine_Emote[ChatLine_Emote["TEA"] = 4] = "TEA";
		ChatLine_Emote[ChatLine_Emote["LAUGH"] = 5] = "LAUGH";
		ChatLine_Emote[ChatLine_Emote["PITY"] = 6] = "PITY";
		return ChatLine_Emote;
	}({});
	/**
	* Describes the enum teahouse.v1.ChatLine.Emote.
	*/
	ChatLine_EmoteSchema = /*@__PURE__*/ enumDesc(file_pkg_wire_wirepb_chat, 0, 0);
	/**
	* Describes the message teahouse.v1.Said.
	* Use `create(SaidSchema)` to create a new message.
	*/
	SaidSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_chat, 1);
	/**
	* Describes the message teahouse.v1.TalkRequest.
	* Use `create(TalkRequestSchema)` to create a new message.
	*/
	TalkRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_chat, 2);
	/**
	* Describes the message teahouse.v1.TalkReply.
	* Use `create(TalkReplySchema)` to create a new message.
	*/
	TalkReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_chat, 3);
}));
var file_pkg_wire_wirepb_table, NoticeSchema, MatchChangedSchema, MatchChanged_Kind, MatchChanged_KindSchema, MatchNewsSchema, ChallengeChangedSchema, ChallengeChanged_Kind, ChallengeChanged_KindSchema, RoundResultSchema, RematchOfferedSchema, RematchDeclinedSchema, WatchedSchema, WatchedItemSchema, MissedSchema, MaintenanceSchema, RenewedSchema, WaitingSchema, MovingSchema, UnplayableSchema, ProgressSchema, MatchedSchema, UnqueuedSchema, DetachedSchema, TableEventSchema, OpenedSchema, LimitSchema, SeatInfoSchema, SeatChangedSchema, SeatingSchema, BystanderSchema, SeatStatusSchema, DrawOfferSchema, ReadySchema, ClosedSchema, PausedSchema, ResignedSchema, TurnSchema, SeatClockSchema, ProlongedSchema, CommittedSchema, DelayedSchema, EndDelayedSchema, HandStartedSchema, PromptSchema$1, AutoPlayChangedSchema, AutoPlayChanged_Reason, AutoPlayChanged_ReasonSchema, HandEndedSchema, HandSettledSchema, RoundEndedSchema, SeatResultSchema, RatingChangeSchema, RevealedSchema, ReleasedSchema, UnseatedSchema, TableViewSchema, FinishedHandSchema, OpenPromptSchema, PreviousHandSchema, Out, OutSchema, Ending, EndingSchema;
var init_table_pb = __esmMin((() => {
	init_codegenv2();
	init_chat_pb();
	init_envelope_pb();
	init_people_pb();
	init_room_pb();
	/**
	* Describes the file pkg/wire/wirepb/table.proto.
	*/
	file_pkg_wire_wirepb_table = /*@__PURE__*/ fileDesc("Chtwa2cvd2lyZS93aXJlcGIvdGFibGUucHJvdG8SC3RlYWhvdXNlLnYxItsICgZOb3RpY2USJwoHbWF0Y2hlZBgBIAEoCzIULnRlYWhvdXNlLnYxLk1hdGNoZWRIABIpCghkZXRhY2hlZBgCIAEoCzIVLnRlYWhvdXNlLnYxLkRldGFjaGVkSAASKQoIdW5xdWV1ZWQYAyABKAsyFS50ZWFob3VzZS52MS5VbnF1ZXVlZEgAEicKB3dhaXRpbmcYBCABKAsyFC50ZWFob3VzZS52MS5XYWl0aW5nSAASJQoGbW92aW5nGAUgASgLMhMudGVhaG91c2UudjEuTW92aW5nSAASKQoIcHJvZ3Jlc3MYBiABKAsyFS50ZWFob3VzZS52MS5Qcm9ncmVzc0gAEicKB3JlbmV3ZWQYByABKAsyFC50ZWFob3VzZS52MS5SZW5ld2VkSAASIQoEc2FpZBgIIAEoCzIRLnRlYWhvdXNlLnYxLlNhaWRIABIlCgZtaXNzZWQYCSABKAsyEy50ZWFob3VzZS52MS5NaXNzZWRIABIhCgRyb29tGAogASgLMhEudGVhaG91c2UudjEuUm9vbUgAEiUKBmZyaWVuZBgLIAEoCzITLnRlYWhvdXNlLnYxLkZyaWVuZEgAEicKB2ludml0ZWQYDCABKAsyFC50ZWFob3VzZS52MS5JbnZpdGVkSAASIQoEbmV3cxgNIAEoCzIRLnRlYWhvdXNlLnYxLk5ld3NIABIvCgttYWludGVuYW5jZRgOIAEoCzIYLnRlYWhvdXNlLnYxLk1haW50ZW5hbmNlSAASJwoHd2F0Y2hlZBgPIAEoCzIULnRlYWhvdXNlLnYxLldhdGNoZWRIABIlCgZzY3JlZW4YECABKAsyEy50ZWFob3VzZS52MS5TY3JlZW5IABInCgdyZW1vdmVkGBQgASgLMhQudGVhaG91c2UudjEuUmVtb3ZlZEgAEisKCW1vZGVyYXRlZBgVIAEoCzIWLnRlYWhvdXNlLnYxLk1vZGVyYXRlZEgAEjIKDW1hdGNoX2NoYW5nZWQYFiABKAsyGS50ZWFob3VzZS52MS5NYXRjaENoYW5nZWRIABIwCgxyb3VuZF9yZXN1bHQYFyABKAsyGC50ZWFob3VzZS52MS5Sb3VuZFJlc3VsdEgAEjYKD3JlbWF0Y2hfb2ZmZXJlZBgYIAEoCzIbLnRlYWhvdXNlLnYxLlJlbWF0Y2hPZmZlcmVkSAASOgoRY2hhbGxlbmdlX2NoYW5nZWQYGSABKAsyHS50ZWFob3VzZS52MS5DaGFsbGVuZ2VDaGFuZ2VkSAASLAoKbWF0Y2hfbmV3cxgaIAEoCzIWLnRlYWhvdXNlLnYxLk1hdGNoTmV3c0gAEjgKEHJlbWF0Y2hfZGVjbGluZWQYGyABKAsyHC50ZWFob3VzZS52MS5SZW1hdGNoRGVjbGluZWRIABItCgp1bnBsYXlhYmxlGBwgASgLMhcudGVhaG91c2UudjEuVW5wbGF5YWJsZUgAQgYKBGJvZHki+AEKDE1hdGNoQ2hhbmdlZBIsCgRraW5kGAEgASgOMh4udGVhaG91c2UudjEuTWF0Y2hDaGFuZ2VkLktpbmQSCgoCaWQYAiABKAQSDQoFdGFibGUYAyABKAQSGAoQZGVhZGxpbmVfdW5peF9tcxgEIAEoAxIOCgZ0aWNrZXQYBSABKAQSHwoEY29kZRgGIAEoDjIRLnRlYWhvdXNlLnYxLkNvZGUiVAoES2luZBIUChBLSU5EX1VOU1BFQ0lGSUVEEAASCwoHU1RBUlRFRBABEg0KCVlPVVJfVFVSThACEgwKCEZJTklTSEVEEAMSDAoIVU5RVUVVRUQQBCJ/CglNYXRjaE5ld3MSCgoCaWQYASABKAQSJQoEc2FpZBgCIAEoCzIVLnRlYWhvdXNlLnYxLkNoYXRMaW5lSAASHwoDb3V0GAMgASgOMhAudGVhaG91c2UudjEuT3V0SAASFgoMZHJhd19vZmZlcmVkGAQgASgISABCBgoEYm9keSLkAQoQQ2hhbGxlbmdlQ2hhbmdlZBIwCgRraW5kGAEgASgOMiIudGVhaG91c2UudjEuQ2hhbGxlbmdlQ2hhbmdlZC5LaW5kEgoKAmlkGAIgASgEEh8KAmJ5GAMgASgLMhMudGVhaG91c2UudjEuUGVyc29uEg0KBXRpdGxlGAQgASgJImIKBEtpbmQSFAoQS0lORF9VTlNQRUNJRklFRBAAEgwKCFJFQ0VJVkVEEAESDAoIQUNDRVBURUQQAhIMCghERUNMSU5FRBADEg0KCVdJVEhEUkFXThAEEgsKB0VYUElSRUQQBSLMAQoLUm91bmRSZXN1bHQSDQoFdGFibGUYASABKAQSDAoEZ2FtZRgCIAEoCRINCgV0aXRsZRgDIAEoCRIkCgVzZWF0cxgEIAMoCzIVLnRlYWhvdXNlLnYxLlNlYXRJbmZvEgwKBHNlYXQYBSABKA0SDgoGdG90YWxzGAYgAygDEg4KBnBsYWNlcxgHIAMoDRIOCgZ2b2lkZWQYCCABKAgSLQoMc2VhdF9yZXN1bHRzGAkgAygLMhcudGVhaG91c2UudjEuU2VhdFJlc3VsdCJACg5SZW1hdGNoT2ZmZXJlZBINCgV0YWJsZRgBIAEoBBIfCgJieRgCIAEoCzITLnRlYWhvdXNlLnYxLlBlcnNvbiI+Cg9SZW1hdGNoRGVjbGluZWQSDQoFdGFibGUYASABKAQSDgoGcGxheWVyGAIgASgEEgwKBGxlZnQYAyABKAgiywEKB1dhdGNoZWQSDQoFdGFibGUYASABKAQSDAoEaGFuZBgCIAEoDRIMCgRmcm9tGAMgASgNEicKBWl0ZW1zGAQgAygLMhgudGVhaG91c2UudjEuV2F0Y2hlZEl0ZW0SDAoEb3ZlchgFIAEoCBIjCgRzYWlkGAYgAygLMhUudGVhaG91c2UudjEuQ2hhdExpbmUSEwoLdHVybl9hZ2VfbXMYByABKA0SJAoHc2lnbmFscxgIIAMoCzITLnRlYWhvdXNlLnYxLlNpZ25hbCJnCgtXYXRjaGVkSXRlbRImCgR2aWV3GAEgASgLMhYudGVhaG91c2UudjEuVGFibGVWaWV3SAASKAoFZXZlbnQYAiABKAsyFy50ZWFob3VzZS52MS5UYWJsZUV2ZW50SABCBgoEYm9keSIICgZNaXNzZWQiKgoLTWFpbnRlbmFuY2USDQoFaW5fbXMYASABKA0SDAoEb3ZlchgCIAEoCCIYCgdSZW5ld2VkEg0KBXRva2VuGAEgASgJIiYKB1dhaXRpbmcSDQoFdGFibGUYASABKAQSDAoEb3ZlchgCIAEoCCIXCgZNb3ZpbmcSDQoFdGFibGUYASABKAQiGwoKVW5wbGF5YWJsZRINCgV0YWJsZRgBIAEoBCLKAQoIUHJvZ3Jlc3MSDgoGdGlja2V0GAEgASgEEhEKCXdhaXRlZF9tcxgCIAEoDRIOCgZwZW9wbGUYAyABKA0SDQoFc2VhdHMYBCABKA0SEgoKYm90c19pbl9tcxgFIAEoDRIPCgd3YWl0X21zGAYgASgNEhEKCW1pbl9zZWF0cxgHIAEoDRIUCgxzdGFydHNfaW5fbXMYCCABKA0SDAoEZnVsbBgJIAEoCBINCgVwbGFjZRgKIAEoDRIRCgl1bnNldHRsZWQYCyABKAgiNgoHTWF0Y2hlZBIOCgZ0aWNrZXQYASABKAQSDQoFdGFibGUYAiABKAQSDAoEb3BlbhgDIAEoCCI7CghVbnF1ZXVlZBIOCgZ0aWNrZXQYASABKAQSHwoEY29kZRgCIAEoDjIRLnRlYWhvdXNlLnYxLkNvZGUiOgoIRGV0YWNoZWQSDQoFdGFibGUYASABKAQSHwoEY29kZRgCIAEoDjIRLnRlYWhvdXNlLnYxLkNvZGUivQcKClRhYmxlRXZlbnQSJQoGb3BlbmVkGAEgASgLMhMudGVhaG91c2UudjEuT3BlbmVkSAASMAoMaGFuZF9zdGFydGVkGAIgASgLMhgudGVhaG91c2UudjEuSGFuZFN0YXJ0ZWRIABIOCgRnYW1lGAMgASgMSAASJQoGcHJvbXB0GAQgASgLMhMudGVhaG91c2UudjEuUHJvbXB0SAASMQoJYXV0b19wbGF5GAUgASgLMhwudGVhaG91c2UudjEuQXV0b1BsYXlDaGFuZ2VkSAASLAoKaGFuZF9lbmRlZBgGIAEoCzIWLnRlYWhvdXNlLnYxLkhhbmRFbmRlZEgAEjAKDGhhbmRfc2V0dGxlZBgHIAEoCzIYLnRlYWhvdXNlLnYxLkhhbmRTZXR0bGVkSAASLgoLcm91bmRfZW5kZWQYCCABKAsyFy50ZWFob3VzZS52MS5Sb3VuZEVuZGVkSAASKQoIcmVsZWFzZWQYCSABKAsyFS50ZWFob3VzZS52MS5SZWxlYXNlZEgAEisKCWNvbW1pdHRlZBgKIAEoCzIWLnRlYWhvdXNlLnYxLkNvbW1pdHRlZEgAEicKB2RlbGF5ZWQYCyABKAsyFC50ZWFob3VzZS52MS5EZWxheWVkSAASMAoMc2VhdF9jaGFuZ2VkGAwgASgLMhgudGVhaG91c2UudjEuU2VhdENoYW5nZWRIABIjCgVyZWFkeRgNIAEoCzISLnRlYWhvdXNlLnYxLlJlYWR5SAASKwoJcHJvbG9uZ2VkGA4gASgLMhYudGVhaG91c2UudjEuUHJvbG9uZ2VkSAASKQoIcmVzaWduZWQYECABKAsyFS50ZWFob3VzZS52MS5SZXNpZ25lZEgAEiUKBmNsb3NlZBgRIAEoCzITLnRlYWhvdXNlLnYxLkNsb3NlZEgAEiUKBnBhdXNlZBgSIAEoCzITLnRlYWhvdXNlLnYxLlBhdXNlZEgAEicKB3NlYXRpbmcYEyABKAsyFC50ZWFob3VzZS52MS5TZWF0aW5nSAASLgoLc2VhdF9zdGF0dXMYFCABKAsyFy50ZWFob3VzZS52MS5TZWF0U3RhdHVzSAASLAoKZHJhd19vZmZlchgVIAEoCzIWLnRlYWhvdXNlLnYxLkRyYXdPZmZlckgAEi4KC2VuZF9kZWxheWVkGBYgASgLMhcudGVhaG91c2UudjEuRW5kRGVsYXllZEgAEh8KBHR1cm4YDyABKAsyES50ZWFob3VzZS52MS5UdXJuQgYKBGJvZHki8gIKBk9wZW5lZBIMCgRnYW1lGAEgASgJEg0KBXJ1bGVzGAIgASgMEiQKBXNlYXRzGAMgAygLMhUudGVhaG91c2UudjEuU2VhdEluZm8SDQoFaGFuZHMYBCABKA0SDQoFc3Rha2UYBSABKA0SIgoGbGltaXRzGAYgAygLMhIudGVhaG91c2UudjEuTGltaXQSEgoKcmVzZXJ2ZV9tcxgHIAEoDRIMCgRqc29uGAggASgIEg8KB3Njb3JpbmcYCSABKAkSFAoMaW5jcmVtZW50X21zGAogASgNEg0KBXRpdGxlGAsgASgJEg0KBXdhaXRzGAwgASgIEg0KBW1hdGNoGA0gASgEEhMKC2RyYXdfb2ZmZXJzGA4gASgIEg4KBmFib3J0cxgPIAEoCBISCgpvcGVuX2VuZGVkGBAgASgIEg4KBmNoYWlycxgRIAEoDRIRCgltaW5fc2VhdHMYEiABKA0SEQoJdW53YXRjaGVkGBogASgIIjsKBUxpbWl0EhAKCHF1ZXN0aW9uGAEgASgJEhAKCGxpbWl0X21zGAIgASgNEg4KBnNlY3JldBgDIAEoCCJnCghTZWF0SW5mbxIOCgZwbGF5ZXIYASABKAQSDAoEbmFtZRgCIAEoCRIQCghzdHJlbmd0aBgDIAEoDRIOCgZyYXRpbmcYBCABKAMSDAoEdGVhbRgFIAEoDRINCgVjaGFpchgGIAEoDSIpCgtTZWF0Q2hhbmdlZBIMCgRzZWF0GAEgASgNEgwKBGhlcmUYAiABKAgiwAEKB1NlYXRpbmcSJAoFc2VhdHMYASADKAsyFS50ZWFob3VzZS52MS5TZWF0SW5mbxIOCgZ0b3RhbHMYAiADKAMSEQoEc2VhdBgDIAEoDUgAiAEBEhAKCHJlc2VhdGVkGAQgASgIEioKCmJ5c3RhbmRlcnMYBSADKAsyFi50ZWFob3VzZS52MS5CeXN0YW5kZXISDwoHdG9vX2ZldxgGIAEoCBIUCgxtb3ZlX29mZmVyZWQYByABKAhCBwoFX3NlYXQiUQoJQnlzdGFuZGVyEiMKBGluZm8YASABKAsyFS50ZWFob3VzZS52MS5TZWF0SW5mbxINCgV0b3RhbBgCIAEoAxIQCghzaXRzX291dBgDIAEoCCJbCgpTZWF0U3RhdHVzEgwKBHNlYXQYASABKA0SEAoIZmluaXNoZWQYAiABKAgSDAoEbGVmdBgDIAEoCBIQCghzaXRzX291dBgEIAEoCBINCgVtb3ZlZBgFIAEoCCJECglEcmF3T2ZmZXISDQoFc2VhdHMYASADKA0SGAoLZGVjbGluZWRfYnkYAiABKA1IAIgBAUIOCgxfZGVjbGluZWRfYnkiIwoFUmVhZHkSDAoEc2VhdBgBIAEoDRIMCgRoYW5kGAIgASgNIhgKBkNsb3NlZBIOCgZwcm9tcHQYASABKAQiFgoGUGF1c2VkEgwKBG92ZXIYASABKAgiGAoIUmVzaWduZWQSDAoEc2VhdBgBIAEoDSKLAQoEVHVybhINCgVzZWF0cxgBIAMoDRIQCghsaW1pdF9tcxgCIAEoDRISCgpyZXNlcnZlX21zGAMgASgNEiYKBmNsb2NrcxgEIAMoCzIWLnRlYWhvdXNlLnYxLlNlYXRDbG9jaxIQCghwaGFzZV9tcxgFIAEoDRIUCgxyZWNvbm5lY3RpbmcYBiADKA0iQgoJU2VhdENsb2NrEhAKCGxpbWl0X21zGAEgASgNEhIKCnJlc2VydmVfbXMYAiABKA0SDwoHcnVubmluZxgDIAEoCCJBCglQcm9sb25nZWQSDgoGcHJvbXB0GAEgASgEEhAKCGxpbWl0X21zGAIgASgNEhIKCnJlc2VydmVfbXMYAyABKA0iPgoJQ29tbWl0dGVkEgwKBGhhbmQYASABKA0SEgoKY29tbWl0bWVudBgCIAEoDBIPCgd3YWl0X21zGAMgASgNIioKB0RlbGF5ZWQSHwoEY29kZRgBIAEoDjIRLnRlYWhvdXNlLnYxLkNvZGUiDAoKRW5kRGVsYXllZCIrCgtIYW5kU3RhcnRlZBIMCgRoYW5kGAEgASgNEg4KBmRlYWxlchgCIAEoDSJOCgZQcm9tcHQSEAoIbGltaXRfbXMYASABKA0SDAoEZ2FtZRgCIAEoDBISCgpyZXNlcnZlX21zGAMgASgNEhAKCG9wdGlvbmFsGAQgASgIIrMBCg9BdXRvUGxheUNoYW5nZWQSDAoEc2VhdBgBIAEoDRIKCgJvbhgCIAEoCBIzCgZyZWFzb24YAyABKA4yIy50ZWFob3VzZS52MS5BdXRvUGxheUNoYW5nZWQuUmVhc29uIlEKBlJlYXNvbhIWChJSRUFTT05fVU5TUEVDSUZJRUQQABIJCgVBU0tFRBABEggKBEFXQVkQAhIMCghUSU1FT1VUUxADEgwKCEFOU1dFUkVEEAQiZQoJSGFuZEVuZGVkEgwKBGhhbmQYASABKA0SDgoGc2NvcmVzGAIgAygDEg4KBnRvdGFscxgDIAMoAxIMCgRnYW1lGAQgASgMEg0KBXJhbmtzGAUgAygNEg0KBWRyYXduGAYgASgIIhsKC0hhbmRTZXR0bGVkEgwKBGhhbmQYASABKA0itgIKClJvdW5kRW5kZWQSDgoGdG90YWxzGAEgAygDEg4KBnZvaWRlZBgCIAEoCBInCghyZXZlYWxlZBgDIAMoCzIVLnRlYWhvdXNlLnYxLlJldmVhbGVkEg4KBnBsYWNlcxgEIAMoDRIOCgZyZWFzb24YBSABKAkSIwoGZW5kaW5nGAYgASgOMhMudGVhaG91c2UudjEuRW5kaW5nEgwKBHZpZXcYByABKAwSDwoHdW5yYXRlZBgIIAEoCBINCgVkcmF3bhgJIAEoCBIPCgdhYm9ydGVkGAogASgIEhYKDnVucmF0ZWRfcmVhc29uGAsgASgJEhQKDGxvc3Rfb25fdGltZRgMIAMoDRItCgxzZWF0X3Jlc3VsdHMYDSADKAsyFy50ZWFob3VzZS52MS5TZWF0UmVzdWx0In8KClNlYXRSZXN1bHQSEAoIcmVzaWduZWQYASABKAgSEQoJZm9yZmVpdGVkGAIgASgIEg0KBW1vdmVzGAMgASgNEhIKCmF1dG9fbW92ZXMYBCABKA0SKQoGcmF0aW5nGAUgASgLMhkudGVhaG91c2UudjEuUmF0aW5nQ2hhbmdlIi0KDFJhdGluZ0NoYW5nZRIOCgZiZWZvcmUYASABKAMSDQoFYWZ0ZXIYAiABKAMiRgoIUmV2ZWFsZWQSDAoEaGFuZBgBIAEoDRIMCgRzZWVkGAIgASgMEg4KBm5vbmNlcxgDIAMoDBIOCgZkZWFsZXIYBCABKA0iKgoIUmVsZWFzZWQSDgoGcmVhc29uGAEgASgJEg4KBnRpY2tldBgCIAEoBCIpCghVbnNlYXRlZBINCgV0YWJsZRgBIAEoBBIOCgZyZWFzb24YAiABKAki8wcKCVRhYmxlVmlldxIjCgZvcGVuZWQYASABKAsyEy50ZWFob3VzZS52MS5PcGVuZWQSDAoEaGFuZBgCIAEoDRIOCgZkZWFsZXIYAyABKA0SDgoGdG90YWxzGAQgAygDEhEKCWF1dG9fcGxheRgFIAMoCBIMCgRnYW1lGAYgASgMEicKBnByb21wdBgHIAEoCzIXLnRlYWhvdXNlLnYxLk9wZW5Qcm9tcHQSEwoLcm91bmRfZW5kZWQYCCABKAgSEAoIcmVsZWFzZWQYCSABKAgSDAoEc2VhdBgKIAEoDRITCgtuZXh0X251bWJlchgLIAEoBBIOCgZ2b2lkZWQYDCABKAgSKQoJY29tbWl0dGVkGA0gASgLMhYudGVhaG91c2UudjEuQ29tbWl0dGVkEicKCHJldmVhbGVkGA4gAygLMhUudGVhaG91c2UudjEuUmV2ZWFsZWQSJQoHZGVsYXllZBgPIAEoCzIULnRlYWhvdXNlLnYxLkRlbGF5ZWQSDAoEaGVyZRgQIAMoCBINCgVyZWFkeRgRIAMoCBIfCgR0dXJuGBIgASgLMhEudGVhaG91c2UudjEuVHVybhIQCghyZXNpZ25lZBgTIAMoCBIOCgZyZWFzb24YFCABKAkSIwoGZW5kaW5nGBUgASgOMhMudGVhaG91c2UudjEuRW5kaW5nEg4KBnBsYWNlcxgWIAMoDRISCgpmaW5hbF92aWV3GBcgASgMEg8KB3VucmF0ZWQYGCABKAgSGAoQcmVzdG9yZWRfdW5peF9tcxgZIAEoAxIOCgZwYXVzZWQYGiABKAgSJQoHc2VhdGluZxgbIAEoCzIULnRlYWhvdXNlLnYxLlNlYXRpbmcSKQoIc3RhdHVzZXMYHCADKAsyFy50ZWFob3VzZS52MS5TZWF0U3RhdHVzEioKCmRyYXdfb2ZmZXIYHSABKAsyFi50ZWFob3VzZS52MS5EcmF3T2ZmZXISDQoFZHJhd24YHiABKAgSDwoHYWJvcnRlZBgfIAEoCBIrCghwcmV2aW91cxggIAEoCzIZLnRlYWhvdXNlLnYxLlByZXZpb3VzSGFuZBImCgdyZWxlYXNlGCEgASgLMhUudGVhaG91c2UudjEuUmVsZWFzZWQSFgoOdW5yYXRlZF9yZWFzb24YIiABKAkSFAoMbG9zdF9vbl90aW1lGCMgAygNEisKCGZpbmlzaGVkGCQgASgLMhkudGVhaG91c2UudjEuRmluaXNoZWRIYW5kEi0KDHNlYXRfcmVzdWx0cxglIAMoCzIXLnRlYWhvdXNlLnYxLlNlYXRSZXN1bHQSEwoLZW5kX2RlbGF5ZWQYJiABKAgiRgoMRmluaXNoZWRIYW5kEiUKBWVuZGVkGAEgASgLMhYudGVhaG91c2UudjEuSGFuZEVuZGVkEg8KB3NldHRsZWQYAiABKAgiQQoKT3BlblByb21wdBIOCgZudW1iZXIYASABKAQSIwoGcHJvbXB0GAIgASgLMhMudGVhaG91c2UudjEuUHJvbXB0IkMKDFByZXZpb3VzSGFuZBIlCgVlbmRlZBgBIAEoCzIWLnRlYWhvdXNlLnYxLkhhbmRFbmRlZBIMCgR2aWV3GAIgASgMKk8KA091dBITCg9PVVRfVU5TUEVDSUZJRUQQABIQCgxPVVRfUkVTSUdORUQQARIPCgtPVVRfVElNRU9VVBACEhAKDE9VVF9GSU5JU0hFRBADKnIKBkVuZGluZxIWChJFTkRJTkdfVU5TUEVDSUZJRUQQABIRCg1FTkRJTkdfUExBWUVEEAESEgoORU5ESU5HX1RJTUVPVVQQAhIWChJFTkRJTkdfUkVTSUdOQVRJT04QAxIRCg1FTkRJTkdfVk9JREVEEARCIVofdGVhaG91c2UvcGtnL3dpcmUvd2lyZXBiO3dpcmVwYmIGcHJvdG8z", [
		file_pkg_wire_wirepb_chat,
		file_pkg_wire_wirepb_envelope,
		file_pkg_wire_wirepb_people,
		file_pkg_wire_wirepb_room
	]);
	/**
	* Describes the message teahouse.v1.Notice.
	* Use `create(NoticeSchema)` to create a new message.
	*/
	NoticeSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 0);
	/**
	* Describes the message teahouse.v1.MatchChanged.
	* Use `create(MatchChangedSchema)` to create a new message.
	*/
	MatchChangedSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 1);
	MatchChanged_Kind = /* @__PURE__ */ function(MatchChanged_Kind) {
		MatchChanged_Kind[MatchChanged_Kind["KIND_UNSPECIFIED"] = 0] = "KIND_UNSPECIFIED";
		MatchChanged_Kind[MatchChanged_Kind["STARTED"] = 1] = "STARTED";
		MatchChanged_Kind[MatchChanged_Kind["YOUR_TURN"] = 2] = "YOUR_TURN";
		MatchChanged_Kind[MatchChanged_Kind["FINISHED"] = 3] = "FINISHED";
		MatchChanged_Kind[MatchChanged_Kind["UNQUEUED"] = 4] = "UNQUEUED";
		return MatchChanged_Kind;
	}({});
	/**
	* Describes the enum teahouse.v1.MatchChanged.Kind.
	*/
	MatchChanged_KindSchema = /*@__PURE__*/ enumDesc(file_pkg_wire_wirepb_table, 1, 0);
	/**
	* Describes the message teahouse.v1.MatchNews.
	* Use `create(MatchNewsSchema)` to create a new message.
	*/
	MatchNewsSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 2);
	/**
	* Describes the message teahouse.v1.ChallengeChanged.
	* Use `create(ChallengeChangedSchema)` to create a new message.
	*/
	ChallengeChangedSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 3);
	ChallengeChanged_Kind = /* @__PURE__ */ function(ChallengeChanged_Kind) {
		ChallengeChanged_Kind[ChallengeChanged_Kind["KIND_UNSPECIFIED"] = 0] = "KIND_UNSPECIFIED";
		ChallengeChanged_Kind[ChallengeChanged_Kind["RECEIVED"] = 1] = "RECEIVED";
		ChallengeChanged_Kind[ChallengeChanged_Kind["ACCEPTED"] = 2] = "ACCEPTED";
		ChallengeChanged_Kind[ChallengeChanged_Kind["DECLINED"] = 3] = "DECLINED";
		ChallengeChanged_Kind[ChallengeChanged_Kind["WITHDRAWN"] = 4] = "WITHDRAWN";
		ChallengeChanged_Kind[ChallengeChanged_Kind["EXPIRED"] = 5] = "EXPIRED";
		return ChallengeChanged_Kind;
	}({});
	/**
	* Describes the enum teahouse.v1.ChallengeChanged.Kind.
	*/
	ChallengeChanged_KindSchema = /*@__PURE__*/ enumDesc(file_pkg_wire_wirepb_table, 3, 0);
	/**
	* Describes the message teahouse.v1.RoundResult.
	* Use `create(RoundResultSchema)` to create a new message.
	*/
	RoundResultSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 4);
	/**
	* Describes the message teahouse.v1.RematchOffered.
	* Use `create(RematchOfferedSchema)` to create a new message.
	*/
	RematchOfferedSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 5);
	/**
	* Describes the message teahouse.v1.RematchDeclined.
	* Use `create(RematchDeclinedSchema)` to create a new message.
	*/
	RematchDeclinedSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 6);
	/**
	* Describes the message teahouse.v1.Watched.
	* Use `create(WatchedSchema)` to create a new message.
	*/
	WatchedSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 7);
	/**
	* Describes the message teahouse.v1.WatchedItem.
	* Use `create(WatchedItemSchema)` to create a new message.
	*/
	WatchedItemSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 8);
	/**
	* Describes the message teahouse.v1.Missed.
	* Use `create(MissedSchema)` to create a new message.
	*/
	MissedSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 9);
	/**
	* Describes the message teahouse.v1.Maintenance.
	* Use `create(MaintenanceSchema)` to create a new message.
	*/
	MaintenanceSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 10);
	/**
	* Describes the message teahouse.v1.Renewed.
	* Use `create(RenewedSchema)` to create a new message.
	*/
	RenewedSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 11);
	/**
	* Describes the message teahouse.v1.Waiting.
	* Use `create(WaitingSchema)` to create a new message.
	*/
	WaitingSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 12);
	/**
	* Describes the message teahouse.v1.Moving.
	* Use `create(MovingSchema)` to create a new message.
	*/
	MovingSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 13);
	/**
	* Describes the message teahouse.v1.Unplayable.
	* Use `create(UnplayableSchema)` to create a new message.
	*/
	UnplayableSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 14);
	/**
	* Describes the message teahouse.v1.Progress.
	* Use `create(ProgressSchema)` to create a new message.
	*/
	ProgressSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 15);
	/**
	* Describes the message teahouse.v1.Matched.
	* Use `create(MatchedSchema)` to create a new message.
	*/
	MatchedSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 16);
	/**
	* Describes the message teahouse.v1.Unqueued.
	* Use `create(UnqueuedSchema)` to create a new message.
	*/
	UnqueuedSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 17);
	/**
	* Describes the message teahouse.v1.Detached.
	* Use `create(DetachedSchema)` to create a new message.
	*/
	DetachedSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 18);
	/**
	* Describes the message teahouse.v1.TableEvent.
	* Use `create(TableEventSchema)` to create a new message.
	*/
	TableEventSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 19);
	/**
	* Describes the message teahouse.v1.Opened.
	* Use `create(OpenedSchema)` to create a new message.
	*/
	OpenedSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 20);
	/**
	* Describes the message teahouse.v1.Limit.
	* Use `create(LimitSchema)` to create a new message.
	*/
	LimitSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 21);
	/**
	* Describes the message teahouse.v1.SeatInfo.
	* Use `create(SeatInfoSchema)` to create a new message.
	*/
	SeatInfoSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 22);
	/**
	* Describes the message teahouse.v1.SeatChanged.
	* Use `create(SeatChangedSchema)` to create a new message.
	*/
	SeatChangedSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 23);
	/**
	* Describes the message teahouse.v1.Seating.
	* Use `create(SeatingSchema)` to create a new message.
	*/
	SeatingSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 24);
	/**
	* Describes the message teahouse.v1.Bystander.
	* Use `create(BystanderSchema)` to create a new message.
	*/
	BystanderSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 25);
	/**
	* Describes the message teahouse.v1.SeatStatus.
	* Use `create(SeatStatusSchema)` to create a new message.
	*/
	SeatStatusSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 26);
	/**
	* Describes the message teahouse.v1.DrawOffer.
	* Use `create(DrawOfferSchema)` to create a new message.
	*/
	DrawOfferSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 27);
	/**
	* Describes the message teahouse.v1.Ready.
	* Use `create(ReadySchema)` to create a new message.
	*/
	ReadySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 28);
	/**
	* Describes the message teahouse.v1.Closed.
	* Use `create(ClosedSchema)` to create a new message.
	*/
	ClosedSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 29);
	/**
	* Describes the message teahouse.v1.Paused.
	* Use `create(PausedSchema)` to create a new message.
	*/
	PausedSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 30);
	/**
	* Describes the message teahouse.v1.Resigned.
	* Use `create(ResignedSchema)` to create a new message.
	*/
	ResignedSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 31);
	/**
	* Describes the message teahouse.v1.Turn.
	* Use `create(TurnSchema)` to create a new message.
	*/
	TurnSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 32);
	/**
	* Describes the message teahouse.v1.SeatClock.
	* Use `create(SeatClockSchema)` to create a new message.
	*/
	SeatClockSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 33);
	/**
	* Describes the message teahouse.v1.Prolonged.
	* Use `create(ProlongedSchema)` to create a new message.
	*/
	ProlongedSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 34);
	/**
	* Describes the message teahouse.v1.Committed.
	* Use `create(CommittedSchema)` to create a new message.
	*/
	CommittedSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 35);
	/**
	* Describes the message teahouse.v1.Delayed.
	* Use `create(DelayedSchema)` to create a new message.
	*/
	DelayedSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 36);
	/**
	* Describes the message teahouse.v1.EndDelayed.
	* Use `create(EndDelayedSchema)` to create a new message.
	*/
	EndDelayedSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 37);
	/**
	* Describes the message teahouse.v1.HandStarted.
	* Use `create(HandStartedSchema)` to create a new message.
	*/
	HandStartedSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 38);
	/**
	* Describes the message teahouse.v1.Prompt.
	* Use `create(PromptSchema)` to create a new message.
	*/
	PromptSchema$1 = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 39);
	/**
	* Describes the message teahouse.v1.AutoPlayChanged.
	* Use `create(AutoPlayChangedSchema)` to create a new message.
	*/
	AutoPlayChangedSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 40);
	AutoPlayChanged_Reason = /* @__PURE__ */ function(AutoPlayChanged_Reason) {
		AutoPlayChanged_Reason[AutoPlayChanged_Reason["REASON_UNSPECIFIED"] = 0] = "REASON_UNSPECIFIED";
		AutoPlayChanged_Reason[AutoPlayChanged_Reason["ASKED"] = 1] = "ASKED";
		AutoPlayChanged_Reason[AutoPlayChanged_Reason["AWAY"] = 2] = "AWAY";
		AutoPlayChanged_Reason[AutoPlayChanged_Reason["TIMEOUTS"] = 3] = "TIMEOUTS";
		AutoPlayChanged_Reason[AutoPlayChanged_Reason["ANSWERED"] = 4] = "ANSWERED";
		return AutoPlayChanged_Reason;
	}({});
	/**
	* Describes the enum teahouse.v1.AutoPlayChanged.Reason.
	*/
	AutoPlayChanged_ReasonSchema = /*@__PURE__*/ enumDesc(file_pkg_wire_wirepb_table, 40, 0);
	/**
	* Describes the message teahouse.v1.HandEnded.
	* Use `create(HandEndedSchema)` to create a new message.
	*/
	HandEndedSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 41);
	/**
	* Describes the message teahouse.v1.HandSettled.
	* Use `create(HandSettledSchema)` to create a new message.
	*/
	HandSettledSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 42);
	/**
	* Describes the message teahouse.v1.RoundEnded.
	* Use `create(RoundEndedSchema)` to create a new message.
	*/
	RoundEndedSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 43);
	/**
	* Describes the message teahouse.v1.SeatResult.
	* Use `create(SeatResultSchema)` to create a new message.
	*/
	SeatResultSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 44);
	/**
	* Describes the message teahouse.v1.RatingChange.
	* Use `create(RatingChangeSchema)` to create a new message.
	*/
	RatingChangeSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 45);
	/**
	* Describes the message teahouse.v1.Revealed.
	* Use `create(RevealedSchema)` to create a new message.
	*/
	RevealedSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 46);
	/**
	* Describes the message teahouse.v1.Released.
	* Use `create(ReleasedSchema)` to create a new message.
	*/
	ReleasedSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 47);
	/**
	* Describes the message teahouse.v1.Unseated.
	* Use `create(UnseatedSchema)` to create a new message.
	*/
	UnseatedSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 48);
	/**
	* Describes the message teahouse.v1.TableView.
	* Use `create(TableViewSchema)` to create a new message.
	*/
	TableViewSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 49);
	/**
	* Describes the message teahouse.v1.FinishedHand.
	* Use `create(FinishedHandSchema)` to create a new message.
	*/
	FinishedHandSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 50);
	/**
	* Describes the message teahouse.v1.OpenPrompt.
	* Use `create(OpenPromptSchema)` to create a new message.
	*/
	OpenPromptSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 51);
	/**
	* Describes the message teahouse.v1.PreviousHand.
	* Use `create(PreviousHandSchema)` to create a new message.
	*/
	PreviousHandSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_table, 52);
	Out = /* @__PURE__ */ function(Out) {
		Out[Out["UNSPECIFIED"] = 0] = "UNSPECIFIED";
		Out[Out["RESIGNED"] = 1] = "RESIGNED";
		Out[Out["TIMEOUT"] = 2] = "TIMEOUT";
		Out[Out["FINISHED"] = 3] = "FINISHED";
		return Out;
	}({});
	/**
	* Describes the enum teahouse.v1.Out.
	*/
	OutSchema = /*@__PURE__*/ enumDesc(file_pkg_wire_wirepb_table, 0);
	Ending = /* @__PURE__ */ function(Ending) {
		Ending[Ending["UNSPECIFIED"] = 0] = "UNSPECIFIED";
		Ending[Ending["PLAYED"] = 1] = "PLAYED";
		Ending[Ending["TIMEOUT"] = 2] = "TIMEOUT";
		Ending[Ending["RESIGNATION"] = 3] = "RESIGNATION";
		Ending[Ending["VOIDED"] = 4] = "VOIDED";
		return Ending;
	}({});
	/**
	* Describes the enum teahouse.v1.Ending.
	*/
	EndingSchema = /*@__PURE__*/ enumDesc(file_pkg_wire_wirepb_table, 1);
}));
var file_pkg_wire_wirepb_methods, GuestRequestSchema, ResumeRequestSchema, LoginRequestSchema, OidcRequestSchema, HttpOidcSchema, AuthorizeRequestSchema, AuthorizeReplySchema, ExchangeRequestSchema, ExchangeReplySchema, OidcProviderSchema, AuthOptionsRequestSchema, AuthOptionsReplySchema, AppRequestSchema, AppReplySchema, LoginReplySchema, HttpResumeSchema, HttpRegisterSchema, HttpLoginSchema, SettingsRequestSchema, SettingsReplySchema, DeviceSchema, RenameRequestSchema, RenameReplySchema, PasswordRequestSchema, PasswordReplySchema, CodesRequestSchema, CodesReplySchema, SignOutRequestSchema, SignOutReplySchema, DeleteRequestSchema, DeleteReplySchema, BotsRequestSchema, BotsReplySchema, BotSchema, MakeBotRequestSchema, MakeBotReplySchema, DropBotRequestSchema, DropBotReplySchema, LogoutRequestSchema, LogoutReplySchema, JoinRequestSchema, JoinReplySchema, CancelRequestSchema, CancelReplySchema, WithdrawRequestSchema, WithdrawReplySchema, BindingRequestSchema, BindingReplySchema, ListRequestSchema, ListReplySchema, QueueInfoSchema, ModeInfoSchema, FormingSchema, AttachRequestSchema, AttachReplySchema, DetachRequestSchema, DetachReplySchema, MoveRequestSchema, MoveReplySchema, ReportRequestSchema, ReportReplySchema, WatchRequestSchema, WatchReplySchema, UnwatchRequestSchema, UnwatchReplySchema, LeaveRequestSchema, LeaveReplySchema, RecordsRequestSchema, RecordsReplySchema, GameInventorySchema, ModeRatingSchema, ProviderLoginSchema, ProfileRequestSchema, ProfileReplySchema, HandsRequestSchema, HandsReplySchema, HandLineSchema, BoardRequestSchema, BoardReplySchema, BoardLineSchema, HandRequestSchema, HandReplySchema, TableAction, TableActionSchema, AutoPlay, AutoPlaySchema, Board, App;
var init_methods_pb = __esmMin((() => {
	init_codegenv2();
	init_daily_pb();
	init_people_pb();
	init_room_pb();
	init_table_pb();
	/**
	* Describes the file pkg/wire/wirepb/methods.proto.
	*/
	file_pkg_wire_wirepb_methods = /*@__PURE__*/ fileDesc("Ch1wa2cvd2lyZS93aXJlcGIvbWV0aG9kcy5wcm90bxILdGVhaG91c2UudjEiHAoMR3Vlc3RSZXF1ZXN0EgwKBG5hbWUYASABKAkiTgoNUmVzdW1lUmVxdWVzdBINCgV0b2tlbhgBIAEoCRIOCgZkZXZpY2UYAiABKAYSDwoHYXR0ZW1wdBgDIAEoBBINCgVlcG9jaBgEIAEoBCI+CgxMb2dpblJlcXVlc3QSDAoEbmFtZRgBIAEoCRIQCghwYXNzd29yZBgCIAEoCRIOCgZkZXZpY2UYAyABKAkiTAoLT2lkY1JlcXVlc3QSEAoIaWRfdG9rZW4YASABKAkSDgoGZGV2aWNlGAIgASgJEg0KBXRva2VuGAMgASgJEgwKBG5hbWUYBSABKAkiSAoISHR0cE9pZGMSEAoIaWRfdG9rZW4YASABKAkSDgoGZGV2aWNlGAIgASgJEgwKBGxpbmsYBCABKAgSDAoEbmFtZRgFIAEoCSJQChBBdXRob3JpemVSZXF1ZXN0Eg4KBmlzc3VlchgBIAEoCRIUCgxyZWRpcmVjdF91cmkYAiABKAkSFgoOcmVhdXRoZW50aWNhdGUYAyABKAgiLwoOQXV0aG9yaXplUmVwbHkSCwoDdXJsGAEgASgJEhAKCHZlcmlmaWVyGAIgASgJIlsKD0V4Y2hhbmdlUmVxdWVzdBIOCgZpc3N1ZXIYASABKAkSFAoMcmVkaXJlY3RfdXJpGAIgASgJEhAKCHZlcmlmaWVyGAMgASgJEhAKCHJlc3BvbnNlGAQgASgJIi8KDUV4Y2hhbmdlUmVwbHkSEAoIaWRfdG9rZW4YASABKAkSDAoEbmFtZRgCIAEoCSJACgxPaWRjUHJvdmlkZXISDgoGaXNzdWVyGAEgASgJEg0KBWxhYmVsGAIgASgJEhEKCWxvZ2luX3VybBgDIAEoCSIUChJBdXRoT3B0aW9uc1JlcXVlc3QirQEKEEF1dGhPcHRpb25zUmVwbHkSDQoFZ3Vlc3QYASABKAgSEAoIcGFzc3dvcmQYAiABKAgSDAoEb2lkYxgDIAEoCBISCgpvaWRjX2xhYmVsGAQgASgJEhYKDm9pZGNfbG9naW5fdXJsGAUgASgJEhAKCGRpc2FibGVkGAYgAygJEiwKCXByb3ZpZGVycxgKIAMoCzIZLnRlYWhvdXNlLnYxLk9pZGNQcm92aWRlciIzCgpBcHBSZXF1ZXN0EgwKBGpzb24YASABKAkSFwoPaWRlbXBvdGVuY3lfa2V5GAIgASgJIhgKCEFwcFJlcGx5EgwKBGpzb24YASABKAki6gIKCkxvZ2luUmVwbHkSDgoGcGxheWVyGAEgASgEEgwKBG5hbWUYAiABKAkSDQoFdG9rZW4YAyABKAkSDQoFZXBvY2gYBCABKAQSDgoGdGlja2V0GAUgASgEEg0KBXRhYmxlGAYgASgEEicKCHVucXVldWVkGAkgASgLMhUudGVhaG91c2UudjEuVW5xdWV1ZWQSDAoEcm9vbRgLIAEoDRIRCgllbmRzX3VuaXgYCiABKAMSJwoIdW5zZWF0ZWQYDCABKAsyFS50ZWFob3VzZS52MS5VbnNlYXRlZBIoCglsZWZ0X3Jvb20YDSABKAsyFS50ZWFob3VzZS52MS5Sb29tTGVmdBIvCg1taXNzZWRfcmVzdWx0GA4gASgLMhgudGVhaG91c2UudjEuUm91bmRSZXN1bHQSMwoOcmVtYXRjaF9vZmZlcnMYDyADKAsyGy50ZWFob3VzZS52MS5SZW1hdGNoT2ZmZXJlZCIMCgpIdHRwUmVzdW1lIj4KDEh0dHBSZWdpc3RlchIMCgRuYW1lGAEgASgJEhAKCHBhc3N3b3JkGAIgASgJEg4KBmRldmljZRgDIAEoCSKIAQoJSHR0cExvZ2luEg4KBnBsYXllchgBIAEoBBIMCgRuYW1lGAIgASgJEhMKBmFjY2VzcxgDIAEoCUgAiAEBEhsKDmFjY2Vzc19zZWNvbmRzGAQgASgNSAGIAQESDQoFZ3Vlc3QYBSABKAhCCQoHX2FjY2Vzc0IRCg9fYWNjZXNzX3NlY29uZHMiEQoPU2V0dGluZ3NSZXF1ZXN0InoKDVNldHRpbmdzUmVwbHkSDAoEbmFtZRgBIAEoCRIUCgxjcmVhdGVkX3VuaXgYAiABKAMSDQoFY29kZXMYAyABKA0SJAoHZGV2aWNlcxgEIAMoCzITLnRlYWhvdXNlLnYxLkRldmljZRIQCghleHRlcm5hbBgFIAEoCCJECgZEZXZpY2USCgoCaWQYASABKAQSDAoEbmFtZRgCIAEoCRISCgpzaW5jZV91bml4GAMgASgDEgwKBGhlcmUYBCABKAgiLwoNUmVuYW1lUmVxdWVzdBIMCgRuYW1lGAEgASgJEhAKCHBhc3N3b3JkGAIgASgJIhsKC1JlbmFtZVJlcGx5EgwKBG5hbWUYASABKAkiMQoPUGFzc3dvcmRSZXF1ZXN0EhAKCHBhc3N3b3JkGAEgASgJEgwKBG5leHQYAiABKAkiDwoNUGFzc3dvcmRSZXBseSIgCgxDb2Rlc1JlcXVlc3QSEAoIcGFzc3dvcmQYASABKAkiGwoKQ29kZXNSZXBseRINCgVjb2RlcxgBIAMoCSIgCg5TaWduT3V0UmVxdWVzdBIOCgZkZXZpY2UYASABKAQiDgoMU2lnbk91dFJlcGx5IiEKDURlbGV0ZVJlcXVlc3QSEAoIcGFzc3dvcmQYASABKAkiDQoLRGVsZXRlUmVwbHkiDQoLQm90c1JlcXVlc3QiKwoJQm90c1JlcGx5Eh4KBGJvdHMYASADKAsyEC50ZWFob3VzZS52MS5Cb3QiSwoDQm90Eg4KBnBsYXllchgBIAEoBBIMCgRuYW1lGAIgASgJEhQKDGNyZWF0ZWRfdW5peBgDIAEoAxIQCghwcm9ncmFtcxgEIAEoDSIeCg5NYWtlQm90UmVxdWVzdBIMCgRuYW1lGAEgASgJIikKDE1ha2VCb3RSZXBseRIMCgRuYW1lGAEgASgJEgsKA2tleRgCIAEoCSIgCg5Ecm9wQm90UmVxdWVzdBIOCgZwbGF5ZXIYASABKAQiDgoMRHJvcEJvdFJlcGx5Ig8KDUxvZ291dFJlcXVlc3QiDQoLTG9nb3V0UmVwbHkiWAoLSm9pblJlcXVlc3QSDgoGbnVtYmVyGAEgASgEEg0KBXF1ZXVlGAIgASgJEgwKBG1vZGUYAyABKAkSDQoFc3Rha2UYBCABKA0SDQoFaGFuZHMYBSABKA0iWgoJSm9pblJlcGx5Eg4KBnRpY2tldBgBIAEoBBINCgV0YWJsZRgCIAEoBBINCgVmbG9vchgDIAEoBBIOCgZwb2ludHMYBCABKAMSDwoHd2FpdF9tcxgFIAEoDSIvCg1DYW5jZWxSZXF1ZXN0Eg4KBm51bWJlchgBIAEoBBIOCgZ0aWNrZXQYAiABKAQiHAoLQ2FuY2VsUmVwbHkSDQoFdGFibGUYASABKAQiEQoPV2l0aGRyYXdSZXF1ZXN0Ig8KDVdpdGhkcmF3UmVwbHkiEAoOQmluZGluZ1JlcXVlc3QifwoMQmluZGluZ1JlcGx5Eg4KBnRpY2tldBgBIAEoBBINCgV0YWJsZRgCIAEoBBInCghwcm9ncmVzcxgDIAEoCzIVLnRlYWhvdXNlLnYxLlByb2dyZXNzEicKCHVucXVldWVkGAQgASgLMhUudGVhaG91c2UudjEuVW5xdWV1ZWQiDQoLTGlzdFJlcXVlc3QiYwoJTGlzdFJlcGx5EiYKBnF1ZXVlcxgBIAMoCzIWLnRlYWhvdXNlLnYxLlF1ZXVlSW5mbxIuCg5jb3JyZXNwb25kZW5jZRgCIAMoCzIWLnRlYWhvdXNlLnYxLlF1ZXVlSW5mbyKJAgoJUXVldWVJbmZvEgwKBG5hbWUYASABKAkSJAoFbW9kZXMYAiADKAsyFS50ZWFob3VzZS52MS5Nb2RlSW5mbxIVCg1ib3RzX2FmdGVyX21zGAUgASgNEg4KBnN0YWtlcxgGIAMoDRINCgVoYW5kcxgHIAMoDRINCgVhbG9uZRgIIAEoCBIPCgd1bnRpbWVkGAkgASgIEhQKDG9wZW5fdG9fYm90cxgKIAEoCBIWCg5zdGFydF9hZnRlcl9tcxgLIAEoDRIPCgd0dXJuX21zGAwgASgNEg0KBXJhdGVkGA0gASgIEhgKEHJhdGVkX2NoYWxsZW5nZXMYDiABKAhKBAgDEARKBAgEEAUiggMKCE1vZGVJbmZvEgwKBG5hbWUYASABKAkSDAoEZ2FtZRgCIAEoCRINCgVzZWF0cxgDIAEoDRINCgVydWxlcxgEIAEoDBIPCgd3YWl0aW5nGAUgASgNEg8KB3BsYXlpbmcYBiABKA0SJQoHZm9ybWluZxgHIAMoCzIULnRlYWhvdXNlLnYxLkZvcm1pbmcSDQoFZmxvb3IYCCABKA0SEQoJbWluX3NlYXRzGAkgASgNEgwKBGpzb24YCiABKAgSDwoHc2NvcmluZxgLIAEoCRIPCgdub19ib3RzGAwgASgIEg0KBXRpdGxlGA0gASgJEgwKBGhlbHAYDiABKAkSDQoFaGFuZHMYDyABKA0SDQoFdGVhbXMYECADKA0SFQoNdW50aW1lZF9yb29tcxgRIAEoCBISCgp0YWtlc19kYXRhGBIgASgIEhMKC3JhdGluZ19tb2RlGBMgASgJEhIKCm9wZW5fc2VhdHMYFCABKAgSEgoKb3Blbl9lbmRlZBgVIAEoCCJZCgdGb3JtaW5nEg0KBXN0YWtlGAEgASgNEg0KBWhhbmRzGAIgASgNEg8KB3dhaXRpbmcYAyABKA0SDgoGcGVvcGxlGAQgASgNEg8KB3dhaXRfbXMYBSABKA0iIwoNQXR0YWNoUmVxdWVzdBISCgpsYXN0X2V2ZW50GAEgASgEImUKC0F0dGFjaFJlcGx5EgwKBHNlYXQYASABKA0SEwoLbmV4dF9udW1iZXIYAiABKAQSEgoKbGFzdF9ldmVudBgDIAEoBBINCgVtYXRjaBgEIAEoBBIQCgh3YXRjaGluZxgFIAEoCCIPCg1EZXRhY2hSZXF1ZXN0Ig0KC0RldGFjaFJlcGx5IssBCgtNb3ZlUmVxdWVzdBIOCgZudW1iZXIYASABKAQSDgoGcHJvbXB0GAIgASgEEgwKBG1vdmUYAyABKAwSKAoJYXV0b19wbGF5GAQgASgOMhUudGVhaG91c2UudjEuQXV0b1BsYXkSDQoFbm9uY2UYBSABKAwSDAoEaGFuZBgGIAEoDRINCgVyZWFkeRgHIAEoDRIOCgZyZXNpZ24YCCABKAgSKAoGYWN0aW9uGAkgASgOMhgudGVhaG91c2UudjEuVGFibGVBY3Rpb24iIAoJTW92ZVJlcGx5EhMKC25leHRfbnVtYmVyGAEgASgEIjkKDVJlcG9ydFJlcXVlc3QSDAoEc2VhdBgBIAEoDRIMCgRoYW5kGAIgASgNEgwKBHRleHQYAyABKAkiDQoLUmVwb3J0UmVwbHkiDgoMV2F0Y2hSZXF1ZXN0IkUKCldhdGNoUmVwbHkSJQoHd2F0Y2hlZBgBIAEoCzIULnRlYWhvdXNlLnYxLldhdGNoZWQSEAoIZGVsYXlfbXMYAiABKA0iEAoOVW53YXRjaFJlcXVlc3QiDgoMVW53YXRjaFJlcGx5Ig4KDExlYXZlUmVxdWVzdCIMCgpMZWF2ZVJlcGx5IhAKDlJlY29yZHNSZXF1ZXN0Ir4BCgxSZWNvcmRzUmVwbHkSLwoLaW52ZW50b3JpZXMYASADKAsyGi50ZWFob3VzZS52MS5HYW1lSW52ZW50b3J5EigKB3JhdGluZ3MYAiADKAsyFy50ZWFob3VzZS52MS5Nb2RlUmF0aW5nEicKBWRhaWx5GAMgAygLMhgudGVhaG91c2UudjEuRGFpbHlSZXN1bHQSKgoGbG9naW5zGAQgAygLMhoudGVhaG91c2UudjEuUHJvdmlkZXJMb2dpbiIrCg1HYW1lSW52ZW50b3J5EgwKBGdhbWUYASABKAkSDAoEanNvbhgCIAEoCSIqCgpNb2RlUmF0aW5nEgwKBG1vZGUYASABKAkSDgoGcmF0aW5nGAIgASgDIjAKDVByb3ZpZGVyTG9naW4SDgoGaXNzdWVyGAEgASgJEg8KB3N1YmplY3QYAiABKAkiEAoOUHJvZmlsZVJlcXVlc3QiagoMUHJvZmlsZVJlcGx5Eg4KBnBsYXllchgBIAEoBBIMCgRuYW1lGAIgASgJEg4KBnJhdGluZxgDIAEoAxINCgVzY29yZRgEIAEoAxINCgVoYW5kcxgFIAEoBBIOCgZwb2ludHMYBiABKAMiLQoMSGFuZHNSZXF1ZXN0Eg0KBWxpbWl0GAEgASgNEg4KBmJlZm9yZRgCIAEoBCIyCgpIYW5kc1JlcGx5EiQKBWhhbmRzGAEgAygLMhUudGVhaG91c2UudjEuSGFuZExpbmUiiwIKCEhhbmRMaW5lEgoKAmlkGAEgASgEEg0KBXRhYmxlGAIgASgEEgwKBGhhbmQYAyABKA0SDAoEc2VhdBgEIAEoDRINCgVzY29yZRgFIAEoAxIYChBmaW5pc2hlZF91bml4X21zGAYgASgDEg0KBXF1ZXVlGAcgASgJEgwKBGdhbWUYCCABKAkSJgoJb3Bwb25lbnRzGAkgAygLMhMudGVhaG91c2UudjEuUGVyc29uEg0KBXBsYWNlGAogASgNEhoKDXJhdGluZ19jaGFuZ2UYCyABKBJIAIgBARIOCgZwbGFjZXMYDSADKA0SDQoFbWF0Y2gYDCABKARCEAoOX3JhdGluZ19jaGFuZ2UidwoMQm9hcmRSZXF1ZXN0Eg0KBWJvYXJkGAEgASgJEgwKBG1vZGUYAiABKAkSDAoEZnJvbRgDIAEoDRINCgVsaW1pdBgEIAEoDRIOCgZhcm91bmQYBSABKA0SDQoFYW1vbmcYBiABKAkSDgoGYmVmb3JlGAcgASgNIsQBCgpCb2FyZFJlcGx5EiUKBWxpbmVzGAEgAygLMhYudGVhaG91c2UudjEuQm9hcmRMaW5lEg8KB3BsYXllcnMYAiABKAQSIwoDb3duGAMgASgLMhYudGVhaG91c2UudjEuQm9hcmRMaW5lEg0KBW1vZGVzGAQgAygJEhUKDXVudGlsX3VuaXhfbXMYBSABKAMSDwoHcGFydGlhbBgGIAEoCBIPCgdlYXJsaWVyGAcgASgNEhEKCWZpcnN0X2RheRgIIAEoDSJHCglCb2FyZExpbmUSDQoFcGxhY2UYASABKAQSDgoGcGxheWVyGAIgASgEEgwKBG5hbWUYAyABKAkSDQoFdmFsdWUYBCABKAMiSgoLSGFuZFJlcXVlc3QSDQoFdGFibGUYASABKAQSDAoEaGFuZBgCIAEoDRITCgZvZmZzZXQYAyABKA1IAIgBAUIJCgdfb2Zmc2V0IjoKCUhhbmRSZXBseRIPCgdhcmNoaXZlGAEgASgMEgwKBHNpemUYAiABKA0SDgoGc2hhMjU2GAMgASgMKowBCgtUYWJsZUFjdGlvbhIWChJBQ1RJT05fVU5TUEVDSUZJRUQQABIOCgpPRkZFUl9EUkFXEAESDwoLQUNDRVBUX0RSQVcQAhIQCgxERUNMSU5FX0RSQVcQAxIJCgVBQk9SVBAEEgsKB1NJVF9PVVQQBRIKCgZTSVRfSU4QBhIOCgpNT1ZFX1RBQkxFEAcqOQoIQXV0b1BsYXkSEgoOQVVUT19VTkNIQU5HRUQQABILCgdBVVRPX09OEAESDAoIQVVUT19PRkYQAjJICgVCb2FyZBI/CgRTaG93EhkudGVhaG91c2UudjEuQm9hcmRSZXF1ZXN0GhcudGVhaG91c2UudjEuQm9hcmRSZXBseSIDkAIBMj0KA0FwcBI2CgRDYWxsEhcudGVhaG91c2UudjEuQXBwUmVxdWVzdBoVLnRlYWhvdXNlLnYxLkFwcFJlcGx5QiFaH3RlYWhvdXNlL3BrZy93aXJlL3dpcmVwYjt3aXJlcGJiBnByb3RvMw", [
		file_pkg_wire_wirepb_daily,
		file_pkg_wire_wirepb_people,
		file_pkg_wire_wirepb_room,
		file_pkg_wire_wirepb_table
	]);
	/**
	* Describes the message teahouse.v1.GuestRequest.
	* Use `create(GuestRequestSchema)` to create a new message.
	*/
	GuestRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 0);
	/**
	* Describes the message teahouse.v1.ResumeRequest.
	* Use `create(ResumeRequestSchema)` to create a new message.
	*/
	ResumeRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 1);
	/**
	* Describes the message teahouse.v1.LoginRequest.
	* Use `create(LoginRequestSchema)` to create a new message.
	*/
	LoginRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 2);
	/**
	* Describes the message teahouse.v1.OidcRequest.
	* Use `create(OidcRequestSchema)` to create a new message.
	*/
	OidcRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 3);
	/**
	* Describes the message teahouse.v1.HttpOidc.
	* Use `create(HttpOidcSchema)` to create a new message.
	*/
	HttpOidcSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 4);
	/**
	* Describes the message teahouse.v1.AuthorizeRequest.
	* Use `create(AuthorizeRequestSchema)` to create a new message.
	*/
	AuthorizeRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 5);
	/**
	* Describes the message teahouse.v1.AuthorizeReply.
	* Use `create(AuthorizeReplySchema)` to create a new message.
	*/
	AuthorizeReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 6);
	/**
	* Describes the message teahouse.v1.ExchangeRequest.
	* Use `create(ExchangeRequestSchema)` to create a new message.
	*/
	ExchangeRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 7);
	/**
	* Describes the message teahouse.v1.ExchangeReply.
	* Use `create(ExchangeReplySchema)` to create a new message.
	*/
	ExchangeReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 8);
	/**
	* Describes the message teahouse.v1.OidcProvider.
	* Use `create(OidcProviderSchema)` to create a new message.
	*/
	OidcProviderSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 9);
	/**
	* Describes the message teahouse.v1.AuthOptionsRequest.
	* Use `create(AuthOptionsRequestSchema)` to create a new message.
	*/
	AuthOptionsRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 10);
	/**
	* Describes the message teahouse.v1.AuthOptionsReply.
	* Use `create(AuthOptionsReplySchema)` to create a new message.
	*/
	AuthOptionsReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 11);
	/**
	* Describes the message teahouse.v1.AppRequest.
	* Use `create(AppRequestSchema)` to create a new message.
	*/
	AppRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 12);
	/**
	* Describes the message teahouse.v1.AppReply.
	* Use `create(AppReplySchema)` to create a new message.
	*/
	AppReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 13);
	/**
	* Describes the message teahouse.v1.LoginReply.
	* Use `create(LoginReplySchema)` to create a new message.
	*/
	LoginReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 14);
	/**
	* Describes the message teahouse.v1.HttpResume.
	* Use `create(HttpResumeSchema)` to create a new message.
	*/
	HttpResumeSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 15);
	/**
	* Describes the message teahouse.v1.HttpRegister.
	* Use `create(HttpRegisterSchema)` to create a new message.
	*/
	HttpRegisterSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 16);
	/**
	* Describes the message teahouse.v1.HttpLogin.
	* Use `create(HttpLoginSchema)` to create a new message.
	*/
	HttpLoginSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 17);
	/**
	* Describes the message teahouse.v1.SettingsRequest.
	* Use `create(SettingsRequestSchema)` to create a new message.
	*/
	SettingsRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 18);
	/**
	* Describes the message teahouse.v1.SettingsReply.
	* Use `create(SettingsReplySchema)` to create a new message.
	*/
	SettingsReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 19);
	/**
	* Describes the message teahouse.v1.Device.
	* Use `create(DeviceSchema)` to create a new message.
	*/
	DeviceSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 20);
	/**
	* Describes the message teahouse.v1.RenameRequest.
	* Use `create(RenameRequestSchema)` to create a new message.
	*/
	RenameRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 21);
	/**
	* Describes the message teahouse.v1.RenameReply.
	* Use `create(RenameReplySchema)` to create a new message.
	*/
	RenameReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 22);
	/**
	* Describes the message teahouse.v1.PasswordRequest.
	* Use `create(PasswordRequestSchema)` to create a new message.
	*/
	PasswordRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 23);
	/**
	* Describes the message teahouse.v1.PasswordReply.
	* Use `create(PasswordReplySchema)` to create a new message.
	*/
	PasswordReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 24);
	/**
	* Describes the message teahouse.v1.CodesRequest.
	* Use `create(CodesRequestSchema)` to create a new message.
	*/
	CodesRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 25);
	/**
	* Describes the message teahouse.v1.CodesReply.
	* Use `create(CodesReplySchema)` to create a new message.
	*/
	CodesReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 26);
	/**
	* Describes the message teahouse.v1.SignOutRequest.
	* Use `create(SignOutRequestSchema)` to create a new message.
	*/
	SignOutRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 27);
	/**
	* Describes the message teahouse.v1.SignOutReply.
	* Use `create(SignOutReplySchema)` to create a new message.
	*/
	SignOutReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 28);
	/**
	* Describes the message teahouse.v1.DeleteRequest.
	* Use `create(DeleteRequestSchema)` to create a new message.
	*/
	DeleteRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 29);
	/**
	* Describes the message teahouse.v1.DeleteReply.
	* Use `create(DeleteReplySchema)` to create a new message.
	*/
	DeleteReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 30);
	/**
	* Describes the message teahouse.v1.BotsRequest.
	* Use `create(BotsRequestSchema)` to create a new message.
	*/
	BotsRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 31);
	/**
	* Describes the message teahouse.v1.BotsReply.
	* Use `create(BotsReplySchema)` to create a new message.
	*/
	BotsReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 32);
	/**
	* Describes the message teahouse.v1.Bot.
	* Use `create(BotSchema)` to create a new message.
	*/
	BotSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 33);
	/**
	* Describes the message teahouse.v1.MakeBotRequest.
	* Use `create(MakeBotRequestSchema)` to create a new message.
	*/
	MakeBotRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 34);
	/**
	* Describes the message teahouse.v1.MakeBotReply.
	* Use `create(MakeBotReplySchema)` to create a new message.
	*/
	MakeBotReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 35);
	/**
	* Describes the message teahouse.v1.DropBotRequest.
	* Use `create(DropBotRequestSchema)` to create a new message.
	*/
	DropBotRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 36);
	/**
	* Describes the message teahouse.v1.DropBotReply.
	* Use `create(DropBotReplySchema)` to create a new message.
	*/
	DropBotReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 37);
	/**
	* Describes the message teahouse.v1.LogoutRequest.
	* Use `create(LogoutRequestSchema)` to create a new message.
	*/
	LogoutRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 38);
	/**
	* Describes the message teahouse.v1.LogoutReply.
	* Use `create(LogoutReplySchema)` to create a new message.
	*/
	LogoutReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 39);
	/**
	* Describes the message teahouse.v1.JoinRequest.
	* Use `create(JoinRequestSchema)` to create a new message.
	*/
	JoinRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 40);
	/**
	* Describes the message teahouse.v1.JoinReply.
	* Use `create(JoinReplySchema)` to create a new message.
	*/
	JoinReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 41);
	/**
	* Describes the message teahouse.v1.CancelRequest.
	* Use `create(CancelRequestSchema)` to create a new message.
	*/
	CancelRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 42);
	/**
	* Describes the message teahouse.v1.CancelReply.
	* Use `create(CancelReplySchema)` to create a new message.
	*/
	CancelReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 43);
	/**
	* Describes the message teahouse.v1.WithdrawRequest.
	* Use `create(WithdrawRequestSchema)` to create a new message.
	*/
	WithdrawRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 44);
	/**
	* Describes the message teahouse.v1.WithdrawReply.
	* Use `create(WithdrawReplySchema)` to create a new message.
	*/
	WithdrawReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 45);
	/**
	* Describes the message teahouse.v1.BindingRequest.
	* Use `create(BindingRequestSchema)` to create a new message.
	*/
	BindingRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 46);
	/**
	* Describes the message teahouse.v1.BindingReply.
	* Use `create(BindingReplySchema)` to create a new message.
	*/
	BindingReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 47);
	/**
	* Describes the message teahouse.v1.ListRequest.
	* Use `create(ListRequestSchema)` to create a new message.
	*/
	ListRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 48);
	/**
	* Describes the message teahouse.v1.ListReply.
	* Use `create(ListReplySchema)` to create a new message.
	*/
	ListReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 49);
	/**
	* Describes the message teahouse.v1.QueueInfo.
	* Use `create(QueueInfoSchema)` to create a new message.
	*/
	QueueInfoSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 50);
	/**
	* Describes the message teahouse.v1.ModeInfo.
	* Use `create(ModeInfoSchema)` to create a new message.
	*/
	ModeInfoSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 51);
	/**
	* Describes the message teahouse.v1.Forming.
	* Use `create(FormingSchema)` to create a new message.
	*/
	FormingSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 52);
	/**
	* Describes the message teahouse.v1.AttachRequest.
	* Use `create(AttachRequestSchema)` to create a new message.
	*/
	AttachRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 53);
	/**
	* Describes the message teahouse.v1.AttachReply.
	* Use `create(AttachReplySchema)` to create a new message.
	*/
	AttachReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 54);
	/**
	* Describes the message teahouse.v1.DetachRequest.
	* Use `create(DetachRequestSchema)` to create a new message.
	*/
	DetachRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 55);
	/**
	* Describes the message teahouse.v1.DetachReply.
	* Use `create(DetachReplySchema)` to create a new message.
	*/
	DetachReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 56);
	/**
	* Describes the message teahouse.v1.MoveRequest.
	* Use `create(MoveRequestSchema)` to create a new message.
	*/
	MoveRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 57);
	/**
	* Describes the message teahouse.v1.MoveReply.
	* Use `create(MoveReplySchema)` to create a new message.
	*/
	MoveReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 58);
	/**
	* Describes the message teahouse.v1.ReportRequest.
	* Use `create(ReportRequestSchema)` to create a new message.
	*/
	ReportRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 59);
	/**
	* Describes the message teahouse.v1.ReportReply.
	* Use `create(ReportReplySchema)` to create a new message.
	*/
	ReportReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 60);
	/**
	* Describes the message teahouse.v1.WatchRequest.
	* Use `create(WatchRequestSchema)` to create a new message.
	*/
	WatchRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 61);
	/**
	* Describes the message teahouse.v1.WatchReply.
	* Use `create(WatchReplySchema)` to create a new message.
	*/
	WatchReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 62);
	/**
	* Describes the message teahouse.v1.UnwatchRequest.
	* Use `create(UnwatchRequestSchema)` to create a new message.
	*/
	UnwatchRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 63);
	/**
	* Describes the message teahouse.v1.UnwatchReply.
	* Use `create(UnwatchReplySchema)` to create a new message.
	*/
	UnwatchReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 64);
	/**
	* Describes the message teahouse.v1.LeaveRequest.
	* Use `create(LeaveRequestSchema)` to create a new message.
	*/
	LeaveRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 65);
	/**
	* Describes the message teahouse.v1.LeaveReply.
	* Use `create(LeaveReplySchema)` to create a new message.
	*/
	LeaveReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 66);
	/**
	* Describes the message teahouse.v1.RecordsRequest.
	* Use `create(RecordsRequestSchema)` to create a new message.
	*/
	RecordsRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 67);
	/**
	* Describes the message teahouse.v1.RecordsReply.
	* Use `create(RecordsReplySchema)` to create a new message.
	*/
	RecordsReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 68);
	/**
	* Describes the message teahouse.v1.GameInventory.
	* Use `create(GameInventorySchema)` to create a new message.
	*/
	GameInventorySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 69);
	/**
	* Describes the message teahouse.v1.ModeRating.
	* Use `create(ModeRatingSchema)` to create a new message.
	*/
	ModeRatingSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 70);
	/**
	* Describes the message teahouse.v1.ProviderLogin.
	* Use `create(ProviderLoginSchema)` to create a new message.
	*/
	ProviderLoginSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 71);
	/**
	* Describes the message teahouse.v1.ProfileRequest.
	* Use `create(ProfileRequestSchema)` to create a new message.
	*/
	ProfileRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 72);
	/**
	* Describes the message teahouse.v1.ProfileReply.
	* Use `create(ProfileReplySchema)` to create a new message.
	*/
	ProfileReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 73);
	/**
	* Describes the message teahouse.v1.HandsRequest.
	* Use `create(HandsRequestSchema)` to create a new message.
	*/
	HandsRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 74);
	/**
	* Describes the message teahouse.v1.HandsReply.
	* Use `create(HandsReplySchema)` to create a new message.
	*/
	HandsReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 75);
	/**
	* Describes the message teahouse.v1.HandLine.
	* Use `create(HandLineSchema)` to create a new message.
	*/
	HandLineSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 76);
	/**
	* Describes the message teahouse.v1.BoardRequest.
	* Use `create(BoardRequestSchema)` to create a new message.
	*/
	BoardRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 77);
	/**
	* Describes the message teahouse.v1.BoardReply.
	* Use `create(BoardReplySchema)` to create a new message.
	*/
	BoardReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 78);
	/**
	* Describes the message teahouse.v1.BoardLine.
	* Use `create(BoardLineSchema)` to create a new message.
	*/
	BoardLineSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 79);
	/**
	* Describes the message teahouse.v1.HandRequest.
	* Use `create(HandRequestSchema)` to create a new message.
	*/
	HandRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 80);
	/**
	* Describes the message teahouse.v1.HandReply.
	* Use `create(HandReplySchema)` to create a new message.
	*/
	HandReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_methods, 81);
	TableAction = /* @__PURE__ */ function(TableAction) {
		TableAction[TableAction["ACTION_UNSPECIFIED"] = 0] = "ACTION_UNSPECIFIED";
		TableAction[TableAction["OFFER_DRAW"] = 1] = "OFFER_DRAW";
		TableAction[TableAction["ACCEPT_DRAW"] = 2] = "ACCEPT_DRAW";
		TableAction[TableAction["DECLINE_DRAW"] = 3] = "DECLINE_DRAW";
		TableAction[TableAction["ABORT"] = 4] = "ABORT";
		TableAction[TableAction["SIT_OUT"] = 5] = "SIT_OUT";
		TableAction[TableAction["SIT_IN"] = 6] = "SIT_IN";
		TableAction[TableAction["MOVE_TABLE"] = 7] = "MOVE_TABLE";
		return TableAction;
	}({});
	/**
	* Describes the enum teahouse.v1.TableAction.
	*/
	TableActionSchema = /*@__PURE__*/ enumDesc(file_pkg_wire_wirepb_methods, 0);
	AutoPlay = /* @__PURE__ */ function(AutoPlay) {
		AutoPlay[AutoPlay["AUTO_UNCHANGED"] = 0] = "AUTO_UNCHANGED";
		AutoPlay[AutoPlay["AUTO_ON"] = 1] = "AUTO_ON";
		AutoPlay[AutoPlay["AUTO_OFF"] = 2] = "AUTO_OFF";
		return AutoPlay;
	}({});
	/**
	* Describes the enum teahouse.v1.AutoPlay.
	*/
	AutoPlaySchema = /*@__PURE__*/ enumDesc(file_pkg_wire_wirepb_methods, 1);
	/**
	* @generated from service teahouse.v1.Board
	*/
	Board = /*@__PURE__*/ serviceDesc(file_pkg_wire_wirepb_methods, 0);
	/**
	* App carries the operator's own calls.
	*
	* @generated from service teahouse.v1.App
	*/
	App = /*@__PURE__*/ serviceDesc(file_pkg_wire_wirepb_methods, 1);
}));
var file_pkg_wire_wirepb_archive, HandArchiveSchema, PlainHandSchema, ArchiveEntrySchema, ArchiveEntry_Kind, ArchiveEntry_KindSchema;
var init_archive_pb = __esmMin((() => {
	init_codegenv2();
	/**
	* Describes the file pkg/wire/wirepb/archive.proto.
	*/
	file_pkg_wire_wirepb_archive = /*@__PURE__*/ fileDesc("Ch1wa2cvd2lyZS93aXJlcGIvYXJjaGl2ZS5wcm90bxILdGVhaG91c2UudjEi6gEKC0hhbmRBcmNoaXZlEg8KB3ZlcnNpb24YASABKA0SDQoFdGFibGUYAiABKAQSDAoEaGFuZBgDIAEoDRIQCghzbmFwc2hvdBgEIAEoDBIMCgRzZWVkGAUgASgMEioKB2VudHJpZXMYBiADKAsyGS50ZWFob3VzZS52MS5BcmNoaXZlRW50cnkSJQoFcGxhaW4YByABKAsyFi50ZWFob3VzZS52MS5QbGFpbkhhbmQSEgoKdHJhbnNjcmlwdBgIIAEoDBIWCg5jb21taXR0ZWRfc2VlZBgJIAEoDBIOCgZub25jZXMYCiADKAwiigEKCVBsYWluSGFuZBIMCgRnYW1lGAEgASgJEhQKDGdhbWVfdmVyc2lvbhgCIAEoDRINCgVydWxlcxgDIAEoDBIOCgZkZWFsZXIYBCABKA0SDQoFc3Rha2UYBSABKA0SDgoGdG90YWxzGAYgAygDEgwKBHdhbGwYByABKAwSDQoFc2VhdHMYCCABKA0ilQIKDEFyY2hpdmVFbnRyeRIsCgRraW5kGAEgASgOMh4udGVhaG91c2UudjEuQXJjaGl2ZUVudHJ5LktpbmQSDgoGbG9nX21zGAIgASgEEgwKBHRlcm0YAyABKAQSDAoEc2VhdBgEIAEoDRIOCgZudW1iZXIYBSABKAQSDgoGcHJvbXB0GAYgASgEEg8KB2NvbW1hbmQYByABKAwiegoES2luZBIUChBLSU5EX1VOU1BFQ0lGSUVEEAASCAoETU9WRRABEgkKBVRJTUVSEAISBwoDQk9UEAMSCgoGQVRUQUNIEAQSCgoGREVUQUNIEAUSDQoJVE9PS19PVkVSEAYSCQoFT1RIRVIQBxIMCghSRVNUT1JFRBAIQiFaH3RlYWhvdXNlL3BrZy93aXJlL3dpcmVwYjt3aXJlcGJiBnByb3RvMw");
	/**
	* Describes the message teahouse.v1.HandArchive.
	* Use `create(HandArchiveSchema)` to create a new message.
	*/
	HandArchiveSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_archive, 0);
	/**
	* Describes the message teahouse.v1.PlainHand.
	* Use `create(PlainHandSchema)` to create a new message.
	*/
	PlainHandSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_archive, 1);
	/**
	* Describes the message teahouse.v1.ArchiveEntry.
	* Use `create(ArchiveEntrySchema)` to create a new message.
	*/
	ArchiveEntrySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_archive, 2);
	ArchiveEntry_Kind = /* @__PURE__ */ function(ArchiveEntry_Kind) {
		ArchiveEntry_Kind[ArchiveEntry_Kind["KIND_UNSPECIFIED"] = 0] = "KIND_UNSPECIFIED";
		ArchiveEntry_Kind[ArchiveEntry_Kind["MOVE"] = 1] = "MOVE";
		ArchiveEntry_Kind[ArchiveEntry_Kind["TIMER"] = 2] = "TIMER";
		ArchiveEntry_Kind[ArchiveEntry_Kind["BOT"] = 3] = "BOT";
		ArchiveEntry_Kind[ArchiveEntry_Kind["ATTACH"] = 4] = "ATTACH";
		ArchiveEntry_Kind[ArchiveEntry_Kind["DETACH"] = 5] = "DETACH";
		ArchiveEntry_Kind[ArchiveEntry_Kind["TOOK_OVER"] = 6] = "TOOK_OVER";
		ArchiveEntry_Kind[ArchiveEntry_Kind["OTHER"] = 7] = "OTHER";
		ArchiveEntry_Kind[ArchiveEntry_Kind["RESTORED"] = 8] = "RESTORED";
		return ArchiveEntry_Kind;
	}({});
	/**
	* Describes the enum teahouse.v1.ArchiveEntry.Kind.
	*/
	ArchiveEntry_KindSchema = /*@__PURE__*/ enumDesc(file_pkg_wire_wirepb_archive, 2, 0);
}));
var init_wire = __esmMin((() => {
	init_code();
	init_envelope_pb();
	init_methods_pb();
	init_room_pb();
	init_table_pb();
	init_archive_pb();
}));
init_wire();
/** An answer of the cluster, or why there is none, by its code. */
var Refused = class extends Error {
	code;
	detail;
	constructor(code, detail = "", options) {
		super(`${Code[code] ?? code}: ${detail}`, options);
		this.code = code;
		this.detail = detail;
	}
};
/** A message that cannot be decoded, which ends its connection. */
var Undecodable = class extends Error {};
/** The code that an error carries; OK = none. */
function codeOf(err) {
	return err instanceof Refused ? err.code : Code.OK;
}
var withoutEffect = /* @__PURE__ */ new Set([
	Code.NOT_SENT,
	Code.BUSY,
	Code.MOVE_IN_FLIGHT,
	Code.NOT_LEADER,
	Code.MOVED,
	Code.NOT_LOGGED_IN,
	Code.SHUTTING_DOWN,
	Code.SERVER_FULL,
	Code.UNAVAILABLE,
	Code.TABLE_UNAVAILABLE,
	Code.SESSION_FORGOTTEN,
	Code.TOO_OFTEN
]);
/** Whether a refusal says that the login is good for nothing any more. */
function isNobody(code) {
	return [
		Code.NOT_LOGGED_IN,
		Code.TOKEN_INVALID,
		Code.TOKEN_EXPIRED,
		Code.LOGGED_OUT
	].includes(code);
}
/** The outcome is unknown: the same call must be sent again. */
var inDoubt = (code) => code === Code.OUTCOME_UNKNOWN;
/** Whether the same request should be sent again. Codes that this version does not know are refusals, so that nobody asks forever. */
function again(err) {
	const code = codeOf(err);
	return inDoubt(code) || withoutEffect.has(code);
}
/** The own seat, while it has a part in a round that runs. */
function active(t) {
	const own = t.seats[t.seat];
	return own && playing(own) && !t.ended && !t.released ? own : void 0;
}
/** Whether the player can offer a draw. None is offered against a bot, or while an offer is open. */
function mayOfferDraw(t) {
	const againstBot = t.seats.some((s) => s.player === 0n && playing(s));
	return !!t.drawOffers && !!active(t) && !t.between && !t.drawOffer && !againstBot;
}
/** Whether an open draw offer waits for this player's answer. */
function mayAcceptDraw(t) {
	return !!active(t) && !!t.drawOffer && !t.drawOffer.includes(t.seat);
}
function mayAbort(t) {
	const own = active(t);
	return !!t.aborts && !!own && !own.moved && t.hand <= 1;
}
/** Whether the player can leave without resigning: after the round, from a finished seat, or from an open table. */
function mayLeave(t) {
	return t.ended || t.released || !!t.chairs || !!t.seats[t.seat]?.finished;
}
var playing;
var init_offers = __esmMin((() => {
	playing = (s) => !s.resigned && !s.finished && !s.left;
}));
init_offers();
/** What is left of a clock at `now`, a value of Date.now(). A running clock uses up its limit first, then its reserve. */
function timeLeft(clock, now) {
	const used = clock.running ? Math.max(0, now - clock.at) : 0;
	const beyondLimit = Math.max(0, used - clock.limitMs);
	return {
		limitMs: Math.max(0, clock.limitMs - used),
		reserveMs: Math.max(0, clock.reserveMs - beyondLimit)
	};
}
/** Moves by `step` the countdowns that `t` still shares with `stale`, a state from before the clock was set. */
function shifted(t, stale, step) {
	const move = (time) => time && time + step;
	const { question: q, turn, committed } = t;
	if (q && q === stale.question) t = {
		...t,
		question: {
			...q,
			askedAt: move(q.askedAt),
			deadline: move(q.deadline),
			reserveUntil: move(q.reserveUntil)
		}
	};
	if (committed && committed === stale.committed) t = {
		...t,
		committed: {
			...committed,
			dealBy: move(committed.dealBy)
		}
	};
	if (!turn || turn !== stale.turn) return t;
	const moved = {
		...turn,
		since: move(turn.since),
		deadline: move(turn.deadline),
		reserveUntil: move(turn.reserveUntil)
	};
	if (turn.phaseEnds) moved.phaseEnds = move(turn.phaseEnds);
	if (turn.clocks) moved.clocks = turn.clocks.map((clock) => ({
		...clock,
		at: move(clock.at)
	}));
	return {
		...t,
		turn: moved
	};
}
var init_equals = __esmMin((() => {}));
var init_to_json = __esmMin((() => {}));
var init_from_json = __esmMin((() => {}));
var init_merge = __esmMin((() => {}));
var init_esm = __esmMin((() => {
	init_create();
	init_clone();
	init_descriptors();
	init_equals();
	init_fields();
	init_registry();
	init_to_binary();
	init_from_binary();
	init_to_json();
	init_from_json();
	init_merge();
	init_reflect();
	init_scalar$1();
	init_binary_encoding();
	init_wrappers();
	init_proto_int64();
}));
init_esm();
init_wire();
/** What the client knows about its place in a queue. */
var Queue = class {
	e;
	next = 0n;
	lane = [];
	news;
	table = 0n;
	newest = 0n;
	ticket = 0n;
	announced = 0n;
	early = 0n;
	lost = false;
	why = Code.OK;
	unseated;
	missed;
	constructor(e) {
		this.e = e;
	}
	/** Starts the numbering of the new epoch and takes over the cluster's state. */
	loggedIn(l) {
		this.next = 1n;
		this.table = l.table;
		if (this.ticket !== 0n && l.ticket !== this.ticket && l.table === 0n) this.lose(l.unqueued);
		this.ticket = l.ticket;
		this.unseated = l.unseated;
		this.missed = l.missedResult;
		this.newest = l.table || this.newest;
	}
	/** Takes in the ticket and the table of the player's room, 0 = none. */
	ofRoom(ticket, table) {
		if (ticket !== 0n && this.ticket === 0n && this.table === 0n) {
			this.ticket = ticket;
			this.lost = false;
		}
		if (table === 0n || table === this.newest) return;
		this.early = table;
		this.bound(table);
	}
	/** The ticket is gone; m says why if it is about this one. */
	lose(m) {
		this.lost = true;
		this.why = m?.ticket === this.ticket ? m.code : Code.OK;
	}
	unqueued(m) {
		if (m.ticket !== this.ticket || this.table !== 0n) return;
		this.lose(m);
		this.ticket = 0n;
		this.e.changed();
	}
	progressed(m) {
		if (this.ticket === 0n || m.ticket !== this.ticket) return;
		this.news = m;
		this.e.changed();
	}
	/** How far the ticket that is held has come, as the cluster said last. */
	get progress() {
		return this.ticket !== 0n && this.news?.ticket === this.ticket ? this.news : void 0;
	}
	/** Binds the player to a table. At an open table that the client knows, a new ticket starts a new stay. */
	matched({ ticket, table }) {
		if (ticket !== this.announced && table !== this.early) this.e.endStay(table);
		this.early = 0n;
		this.announced = ticket;
		this.bound(table);
	}
	/** The player sits at a table. */
	bound(table) {
		this.table = this.newest = table;
		this.ticket = 0n;
		this.lost = false;
		this.unseated = this.missed = this.e.rooms.removal = void 0;
		this.e.changed();
	}
	/** Exchanges an open table for the ticket with which it has released the player, unless a login or Matched was faster. */
	moved(table, ticket) {
		if (this.table !== table) return;
		this.table = 0n;
		this.ticket = ticket;
		this.e.changed();
	}
	/** Asks for a place in a queue. done gets the reply, with POINTS_LOW too. */
	join(request, done) {
		const q = clone(JoinRequestSchema, request);
		const before = this.table;
		this.lost = false;
		this.unseated = void 0;
		this.e.out.changed = true;
		const build = (n) => {
			q.number = n;
			return toBinary(JoinRequestSchema, q);
		};
		return this.command("queue.join", build, JoinReplySchema, (doubt, err, reply) => {
			const code = codeOf(err);
			if (err === void 0 || code === Code.ALREADY_QUEUED) {
				if (!(this.table !== before || this.announced === reply?.ticket) || this.table === 0n) {
					this.table = 0n;
					this.ticket = reply?.ticket ?? 0n;
					this.lost = false;
				}
			} else if (code === Code.AT_TABLE) this.bound(reply?.table ?? 0n);
			if (doubt && (code === Code.ALREADY_QUEUED || code === Code.AT_TABLE)) err = void 0;
			this.e.out.changed = true;
			this.e.later(() => done(err, reply));
		});
	}
	/** Whether a join or a room's start is unanswered, as while it waits for admission. */
	get joining() {
		return this.lane.some((r) => r.joins);
	}
	/** Stops a call that may be waiting for admission. It ends with NO_TICKET, unless it has been admitted. */
	withdraw(join) {
		if (join.withdraw()) this.e.call("queue.withdraw", 0n, /* @__PURE__ */ new Uint8Array(), WithdrawReplySchema, () => {});
	}
	/** Gives a ticket back; 0 = stops an unanswered join, or gives back the ticket that is held then. AT_TABLE means that it had already matched: see table. */
	cancel(ticket, done) {
		const joins = ticket === 0n ? this.lane.filter((r) => r.joins).reverse() : [];
		for (const join of joins) this.withdraw(join);
		let chosen;
		const build = (number) => toBinary(CancelRequestSchema, create(CancelRequestSchema, {
			number,
			ticket: chosen ??= ticket || this.ticket
		}));
		return this.command("queue.cancel", build, CancelReplySchema, (doubt, err, reply) => {
			const code = codeOf(err);
			if (code === Code.AT_TABLE) this.bound(reply?.table ?? 0n);
			else if (err === void 0 || code === Code.NO_TICKET) this.ticket = 0n;
			if ((doubt || joins.some((r) => r.withdrawn)) && code === Code.NO_TICKET) err = void 0;
			this.e.out.changed = true;
			this.e.later(() => done(err));
		});
	}
	/**
	* Sends a numbered command until the answer is definite: under the same number within one login, renumbered after a
	* resume. Doubt means that an attempt under an earlier login may have had an effect that this answer does not show.
	*
	* One command is in flight at a time. The cluster remembers only a player's last one, so if one overtook another, the
	* slower would be refused as old, whether done or not.
	*/
	command(method, build, reply, done) {
		let gen = 0;
		let number = 0n;
		let doubt = false;
		let open = false;
		this.early = 0n;
		return this.e.ask({
			method,
			table: 0n,
			reply,
			lane: this.lane,
			ready: () => this.e.online,
			payload: () => {
				if (gen !== this.e.gen) {
					gen = this.e.gen;
					number = this.next++;
					doubt ||= open;
					open = false;
				}
				return build(number);
			},
			open: (err) => {
				open ||= inDoubt(codeOf(err));
			},
			done: (err, reply) => done(doubt, err, reply)
		});
	}
};
/** The methods without side effects. */
var reads = [
	"challenge.show",
	"match.list",
	"match.result",
	"inventory.get",
	"auth.options",
	"queue.binding",
	"queue.list",
	"table.hints",
	"account.profile",
	"account.hands",
	"account.records",
	"board.show",
	"chat.lines",
	"chat.said",
	"chat.talks",
	"chat.blocked",
	"friend.list",
	"player.profile",
	"news.list",
	"account.settings",
	"bot.list",
	"archive.hand",
	"archive.events",
	"archive.analyse",
	"archive.again",
	"archive.links",
	"archive.shared",
	"daily.get",
	"ladder.show",
	"bench.echo",
	"room.list",
	"room.invitation",
	"room.show"
];
init_wire();
/** The server has not looked at the request. */
var unexamined = [
	Code.INTERNAL,
	Code.UNKNOWN_METHOD,
	Code.LEVEL_LOW,
	Code.SUPERSEDED,
	Code.LOGGED_OUT,
	Code.TABLE_GONE,
	Code.NOT_SEATED
];
/** These may have become true since an earlier attempt, or through it. */
var changeable = [
	Code.NOT_FOUND,
	Code.NO_ACCOUNT,
	Code.LOGIN_WRONG,
	Code.MUTED,
	Code.AT_TABLE,
	Code.NO_TICKET,
	Code.NO_ROOM,
	Code.CHALLENGE_GONE,
	Code.QUEUE_UNKNOWN,
	Code.HANDS_UNKNOWN,
	Code.RULES_INVALID
];
/** Whether a method has an effect that outlasts the connection. */
var writes = (method) => !reads.includes(method) && method !== "table.attach" && method !== "table.watch";
/** Returns what to report for a call that has ended with err after an attempt in doubt. The server recognizes a numbered call's repeat first. */
function afterDoubt(method, err, numbered = false) {
	const code = codeOf(err);
	const hasLeft = method === "table.leave" && code === Code.TABLE_GONE;
	if (!writes(method) || inDoubt(code) || hasLeft) return err;
	const overtaken = !numbered && changeable.includes(code);
	return again(err) || unexamined.includes(code) || overtaken ? stillUnknown(method, err) : err;
}
/** The error for a call in doubt that has ended for another reason. */
function stillUnknown(method, cause) {
	return new Refused(Code.OUTCOME_UNKNOWN, `${method} was given up, and may have taken effect`, { cause });
}
init_esm();
init_wire();
var firstPause = 5;
var longestPause$2 = 500;
var oftenPause = 250;
/** One request until its answer is definite. */
var Request = class {
	e;
	q;
	id = 0n;
	flying = false;
	pausing = false;
	ended = false;
	unknown = false;
	tries = 0;
	withdrawing = false;
	withdrawn = false;
	sent = false;
	replied = false;
	constructor(e, q) {
		this.e = e;
		this.q = q;
	}
	start() {
		this.e.open.push(this);
		this.q.lane?.push(this);
		this.advance();
		return this;
	}
	/** Sends the request if it is time to. */
	advance() {
		const { e, q } = this;
		if (this.ended || this.flying || this.pausing || q.lane && q.lane[0] !== this) return;
		let payload;
		try {
			const ready = q.ready();
			if (e.err) throw e.err;
			if (!ready || e.held && !this.sent) return;
			payload = q.payload();
		} catch (cause) {
			if (this.unknown) this.end(stillUnknown(q.method, cause));
			else this.end(cause instanceof Refused ? cause : new Refused(Code.NOT_SENT, `${q.method}: ${cause instanceof Error ? cause.message : cause}`, { cause }));
			return;
		}
		this.id = e.nextID();
		this.flying = this.sent = true;
		e.calls.set(this.id, this);
		e.out.calls.push(create(CallSchema, {
			id: this.id,
			method: q.method,
			table: q.table,
			payload
		}));
	}
	/** Whether it was sent and nobody knows yet what became of it. */
	get unsure() {
		return this.tries > 0 && !this.ended;
	}
	/** Ends the request because the engine has ended, also if an attempt is in flight. */
	abandon() {
		this.unknown ||= this.flying && writes(this.q.method);
		this.e.calls.delete(this.id);
		this.flying = this.pausing = false;
		this.advance();
	}
	/** Whether the attempt in flight is this call. */
	isOf(calls) {
		return this.flying && calls.get(this.id) === this;
	}
	answered(reply) {
		let resp;
		let err;
		try {
			if (reply.code === Code.OK || reply.payload.length > 0) resp = fromBinary(this.q.reply, reply.payload);
			if (reply.code !== Code.OK) err = new Refused(reply.code, `${this.q.method}: ${reply.detail}`);
		} catch (cause) {
			err = new Error(`reply to ${this.q.method}`, { cause });
		}
		this.outcome(err, resp, true);
	}
	/** The connection broke first. */
	lost(err) {
		this.outcome(err, void 0, false);
	}
	outcome(err, resp, replied) {
		this.flying = false;
		if (this.q.once || !again(err)) {
			this.replied = replied && (err === void 0 || codeOf(err) !== Code.OK);
			const numbered = !!this.q.lane;
			this.end(this.unknown ? afterDoubt(this.q.method, err, numbered) : err, resp);
			return;
		}
		this.unknown ||= inDoubt(codeOf(err));
		this.q.open?.(err);
		if (this.endIfWithdrawn()) return;
		let pause = Math.min(firstPause * 2 ** Math.min(this.tries, 10), longestPause$2);
		this.tries++;
		this.e.out.changed = true;
		if (codeOf(err) === Code.TOO_OFTEN) pause = Math.max(pause, oftenPause);
		else if (this.tries === 1) {
			this.advance();
			return;
		}
		this.pausing = true;
		this.e.out.timers.push({
			after: pause,
			fire: () => {
				this.pausing = false;
				this.advance();
			}
		});
	}
	end(err, resp) {
		if (this.ended) return;
		this.leave();
		this.q.done(err, resp);
		this.q.lane?.[0]?.advance();
	}
	/** Whether the gateway may make it wait for admission before it yields a ticket. */
	get joins() {
		return this.q.method === "queue.join" || this.q.method === "room.start";
	}
	/** Ends the request with NO_TICKET as soon as it is known to have had no effect. It returns whether an attempt is in flight. */
	withdraw() {
		this.withdrawing = true;
		this.endIfWithdrawn();
		return this.flying;
	}
	endIfWithdrawn() {
		this.withdrawn = this.withdrawing && !this.flying && !this.unknown;
		if (this.withdrawn) this.end(new Refused(Code.NO_TICKET, `${this.q.method}: canceled before it had a ticket`));
		return this.withdrawn;
	}
	/** Gives the request up unless it has ended: it may still take effect without anyone learning of it. */
	cancel() {
		if (this.ended) return;
		this.leave();
		if (this.sent) this.q.doubt?.();
		this.q.lane?.[0]?.advance();
	}
	leave() {
		this.ended = true;
		if (this.flying) this.e.calls.delete(this.id);
		this.flying = false;
		remove(this.e.open, this);
		if (this.e.held) this.e.out.changed = true;
		if (this.q.lane) remove(this.q.lane, this);
		this.q.ended?.();
	}
};
function remove(list, r) {
	const at = list.indexOf(r);
	if (at >= 0) list.splice(at, 1);
}
init_esm();
init_wire();
/** What can be asked about rooms, each with its request and the refusals by which one that was lost has been done before. */
var asks = {
	create: [RoomCreateRequestSchema, [Code.IN_ROOM]],
	enter: [RoomEnterRequestSchema, [Code.IN_ROOM]],
	rematch: [RoomRematchRequestSchema, [Code.IN_ROOM]],
	leave: [RoomLeaveRequestSchema, [Code.NO_ROOM]],
	ready: [RoomReadyRequestSchema, []],
	seat: [RoomSeatRequestSchema, []],
	change: [RoomChangeRequestSchema, []],
	publish: [RoomPublishRequestSchema, []],
	kick: [RoomKickRequestSchema, [Code.NOT_FOUND]],
	start: [RoomStartRequestSchema, [Code.ALREADY_QUEUED, Code.AT_TABLE]],
	sit: [RoomSitRequestSchema, [Code.ALREADY_QUEUED, Code.AT_TABLE]]
};
/** What the client knows of its player's room. */
var Rooms = class {
	e;
	known;
	removal;
	constructor(e) {
		this.e = e;
	}
	/** As the cluster said last; undefined = he is in none. */
	get room() {
		return this.known?.code ? this.known : void 0;
	}
	/** Why he is out of the last one: KICKED, WAS_AWAY; OK = by his own will. */
	get left() {
		return this.known?.left ?? Code.OK;
	}
	loggedIn({ room, leftRoom }) {
		if (room === 0 && this.known) this.known = {
			...this.known,
			code: 0
		};
		this.removal = leftRoom;
	}
	/** Takes in a room, unless a newer one is known. It may bring a ticket, or a table, whose own notice was lost. */
	take(room) {
		if (this.known && room.revision < this.known.revision) return;
		this.known = room;
		if (room.code !== 0) this.removal = void 0;
		const own = room.members.find((m) => m.player === this.e.player.id);
		this.e.queue.ofRoom(room.play?.correspondence ? 0n : room.ticket, own?.playing ? room.table : 0n);
		this.e.changed();
	}
	ask(what, words, done) {
		const [schema, before] = asks[what];
		const request = create(schema, words);
		const build = (n) => {
			request.number = n;
			return toBinary(schema, request);
		};
		const dissolves = what === "start" && !!this.room?.play?.correspondence;
		const { queue } = this.e;
		const { announced } = queue;
		this.e.out.changed = true;
		return queue.command(`room.${what}`, build, RoomReplySchema, (doubt, err, reply) => {
			if (what === "sit" && err === void 0 && queue.announced === announced) queue.table = 0n;
			if (what === "enter" && err === void 0 && reply?.room?.ticket !== queue.ticket) queue.ticket = 0n;
			if (reply?.room) this.take(reply.room);
			if (codeOf(err) === Code.ROOM_UNKNOWN && this.removal?.code === request.code && this.removal) this.removal = {
				...this.removal,
				code: 0,
				host: false
			};
			const same = what !== "enter" || reply?.room?.code === request.code;
			if (doubt && same && before.includes(codeOf(err))) err = void 0;
			if (doubt && dissolves && codeOf(err) === Code.NO_ROOM) err = new Refused(Code.OUTCOME_UNKNOWN, "the room has closed: the list of matches shows whether its match has started");
			this.e.out.changed = true;
			this.e.later(() => done(err));
		});
	}
};
init_codegenv2();
init_room_pb();
init_table_pb();
/**
* Describes the file pkg/wire/wirepb/challenge.proto.
*/
var file_pkg_wire_wirepb_challenge = /*@__PURE__*/ fileDesc("Ch9wa2cvd2lyZS93aXJlcGIvY2hhbGxlbmdlLnByb3RvEgt0ZWFob3VzZS52MSL2AgoJQ2hhbGxlbmdlEgoKAmlkGAEgASgEEisKBXN0YXRlGAIgASgOMhwudGVhaG91c2UudjEuQ2hhbGxlbmdlLlN0YXRlEikKBXNlYXRzGAMgAygLMhoudGVhaG91c2UudjEuQ2hhbGxlbmdlU2VhdBIjCgRwbGF5GAQgASgLMhUudGVhaG91c2UudjEuUm9vbVBsYXkSDQoFcmF0ZWQYBSABKAgSDAoEbGluaxgGIAEoCRIXCg9leHBpcmVzX3VuaXhfbXMYByABKAMSDwoHcmVtYXRjaBgIIAEoBBINCgVtYXRjaBgJIAEoBBIzCgdvdXRjb21lGAogASgOMiIudGVhaG91c2UudjEuQ2hhbGxlbmdlQ2hhbmdlZC5LaW5kEhAKCGVuZGVkX2J5GAsgASgEIkMKBVN0YXRlEhUKEVNUQVRFX1VOU1BFQ0lGSUVEEAASCwoHV0FJVElORxABEgsKB1NUQVJURUQQAhIJCgVFTkRFRBADIk8KDUNoYWxsZW5nZVNlYXQSDgoGcGxheWVyGAEgASgEEgwKBG5hbWUYAiABKAkSEAoIYWNjZXB0ZWQYAyABKAgSDgoGcmF0aW5nGAQgASgDIosBChRDaGFsbGVuZ2VTZW5kUmVxdWVzdBILCgNrZXkYASABKAYSDwoHcGxheWVycxgCIAMoBBINCgVuYW1lcxgDIAMoCRISCgpsaW5rX3NlYXRzGAQgASgNEiMKBHBsYXkYBSABKAsyFS50ZWFob3VzZS52MS5Sb29tUGxheRINCgVyYXRlZBgGIAEoCCIuChNNYXRjaFJlbWF0Y2hSZXF1ZXN0EgsKA2tleRgBIAEoBhIKCgJpZBgCIAEoBCIsChBDaGFsbGVuZ2VSZXF1ZXN0EgoKAmlkGAEgASgEEgwKBGxpbmsYAiABKAkiOwoOQ2hhbGxlbmdlUmVwbHkSKQoJY2hhbGxlbmdlGAEgASgLMhYudGVhaG91c2UudjEuQ2hhbGxlbmdlQiFaH3RlYWhvdXNlL3BrZy93aXJlL3dpcmVwYjt3aXJlcGJiBnByb3RvMw", [file_pkg_wire_wirepb_room, file_pkg_wire_wirepb_table]);
/**
* Describes the message teahouse.v1.Challenge.
* Use `create(ChallengeSchema)` to create a new message.
*/
var ChallengeSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_challenge, 0);
var Challenge_State = /* @__PURE__ */ function(Challenge_State) {
	Challenge_State[Challenge_State["STATE_UNSPECIFIED"] = 0] = "STATE_UNSPECIFIED";
	Challenge_State[Challenge_State["WAITING"] = 1] = "WAITING";
	Challenge_State[Challenge_State["STARTED"] = 2] = "STARTED";
	Challenge_State[Challenge_State["ENDED"] = 3] = "ENDED";
	return Challenge_State;
}({});
/**
* Describes the enum teahouse.v1.Challenge.State.
*/
var Challenge_StateSchema = /*@__PURE__*/ enumDesc(file_pkg_wire_wirepb_challenge, 0, 0);
/**
* Describes the message teahouse.v1.ChallengeSeat.
* Use `create(ChallengeSeatSchema)` to create a new message.
*/
var ChallengeSeatSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_challenge, 1);
/**
* Describes the message teahouse.v1.ChallengeSendRequest.
* Use `create(ChallengeSendRequestSchema)` to create a new message.
*/
var ChallengeSendRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_challenge, 2);
/**
* Describes the message teahouse.v1.MatchRematchRequest.
* Use `create(MatchRematchRequestSchema)` to create a new message.
*/
var MatchRematchRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_challenge, 3);
/**
* Describes the message teahouse.v1.ChallengeRequest.
* Use `create(ChallengeRequestSchema)` to create a new message.
*/
var ChallengeRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_challenge, 4);
/**
* Describes the message teahouse.v1.ChallengeReply.
* Use `create(ChallengeReplySchema)` to create a new message.
*/
var ChallengeReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_challenge, 5);
init_codegenv2();
init_chat_pb();
init_table_pb();
/**
* Describes the file pkg/wire/wirepb/correspondence.proto.
*/
var file_pkg_wire_wirepb_correspondence = /*@__PURE__*/ fileDesc("CiRwa2cvd2lyZS93aXJlcGIvY29ycmVzcG9uZGVuY2UucHJvdG8SC3RlYWhvdXNlLnYxIsUFCgVNYXRjaBIKCgJpZBgBIAEoBBINCgV0YWJsZRgCIAEoBBInCgVzdGF0ZRgDIAEoDjIYLnRlYWhvdXNlLnYxLk1hdGNoLlN0YXRlEgwKBGdhbWUYBCABKAkSDQoFdGl0bGUYBSABKAkSDQoFcXVldWUYBiABKAkSJAoFc2VhdHMYByADKAsyFS50ZWFob3VzZS52MS5TZWF0SW5mbxIMCgRzZWF0GAggASgNEgwKBGhhbmQYCSABKA0SDQoFaGFuZHMYCiABKA0SDgoGdG90YWxzGAsgAygDEhEKCXlvdXJfdHVybhgMIAEoCBIMCgR0dXJuGA0gAygNEhgKEGRlYWRsaW5lX3VuaXhfbXMYDiABKAMSGAoQcmVzdG9yZWRfdW5peF9tcxgPIAEoAxIOCgZwbGFjZXMYECADKA0SIwoGZW5kaW5nGBEgASgOMhMudGVhaG91c2UudjEuRW5kaW5nEg4KBnJlYXNvbhgSIAEoCRIVCg1lbmRlZF91bml4X21zGBMgASgDEg0KBWRyYXduGBQgASgIEg8KB2Fib3J0ZWQYFSABKAgSGgoNcmF0aW5nX2NoYW5nZRgWIAEoEkgAiAEBEhQKDGxvc3Rfb25fdGltZRgbIAMoDRItCgxzZWF0X3Jlc3VsdHMYHCADKAsyFy50ZWFob3VzZS52MS5TZWF0UmVzdWx0Eg0KBXJhdGVkGBcgASgIEg4KBnVucmVhZBgYIAEoDRIdCgNvdXQYGSABKA4yEC50ZWFob3VzZS52MS5PdXQSFAoMZHJhd19vZmZlcmVkGBogASgIIlMKBVN0YXRlEhUKEVNUQVRFX1VOU1BFQ0lGSUVEEAASCAoET1BFThABEgoKBlBBVVNFRBACEg8KC1VOUkVBQ0hBQkxFEAMSDAoIRklOSVNIRUQQBEIQCg5fcmF0aW5nX2NoYW5nZSJqCgtNYXRjaFRpY2tldBIOCgZ0aWNrZXQYASABKAQSDQoFcXVldWUYAiABKAkSDAoEbW9kZRgDIAEoCRIMCgRnYW1lGAQgASgJEg0KBWhhbmRzGAUgASgNEhEKCXdhaXRlZF9tcxgGIAEoDSI0ChBNYXRjaExpc3RSZXF1ZXN0EhAKCGZpbmlzaGVkGAEgASgIEg4KBmJlZm9yZRgCIAEoBCL1AQoOTWF0Y2hMaXN0UmVwbHkSIwoHbWF0Y2hlcxgBIAMoCzISLnRlYWhvdXNlLnYxLk1hdGNoEikKB3RpY2tldHMYAiADKAsyGC50ZWFob3VzZS52MS5NYXRjaFRpY2tldBIbChNyZXN1bHRzX3VuYXZhaWxhYmxlGAMgASgIEhgKEHJlc3RvcmVkX3VuaXhfbXMYBCABKAMSKgoKY2hhbGxlbmdlcxgFIAMoCzIWLnRlYWhvdXNlLnYxLkNoYWxsZW5nZRIwChBlbmRlZF9jaGFsbGVuZ2VzGAYgAygLMhYudGVhaG91c2UudjEuQ2hhbGxlbmdlIksKEE1hdGNoSm9pblJlcXVlc3QSCwoDa2V5GAEgASgGEg0KBXF1ZXVlGAIgASgJEgwKBG1vZGUYAyABKAkSDQoFaGFuZHMYBCABKA0iIAoOTWF0Y2hKb2luUmVwbHkSDgoGdGlja2V0GAEgASgEIiQKEk1hdGNoQ2FuY2VsUmVxdWVzdBIOCgZ0aWNrZXQYASABKAQiEgoQTWF0Y2hDYW5jZWxSZXBseSIgChJNYXRjaFJlc3VsdFJlcXVlc3QSCgoCaWQYASABKAQiWwoQTWF0Y2hSZXN1bHRSZXBseRIkCgR2aWV3GAEgASgLMhYudGVhaG91c2UudjEuVGFibGVWaWV3EiEKBW1hdGNoGAIgASgLMhIudGVhaG91c2UudjEuTWF0Y2giHgoQTWF0Y2hTZWVuUmVxdWVzdBIKCgJpZBgBIAEoBCIQCg5NYXRjaFNlZW5SZXBseSJGChBNYXRjaFRhbGtSZXF1ZXN0EgoKAmlkGAEgASgEEiYKBHRhbGsYAiABKAsyGC50ZWFob3VzZS52MS5UYWxrUmVxdWVzdDLGAwoHTWF0Y2hlcxJHCgRMaXN0Eh0udGVhaG91c2UudjEuTWF0Y2hMaXN0UmVxdWVzdBobLnRlYWhvdXNlLnYxLk1hdGNoTGlzdFJlcGx5IgOQAgESRwoESm9pbhIdLnRlYWhvdXNlLnYxLk1hdGNoSm9pblJlcXVlc3QaGy50ZWFob3VzZS52MS5NYXRjaEpvaW5SZXBseSIDkAICEk0KBkNhbmNlbBIfLnRlYWhvdXNlLnYxLk1hdGNoQ2FuY2VsUmVxdWVzdBodLnRlYWhvdXNlLnYxLk1hdGNoQ2FuY2VsUmVwbHkiA5ACAhJNCgZSZXN1bHQSHy50ZWFob3VzZS52MS5NYXRjaFJlc3VsdFJlcXVlc3QaHS50ZWFob3VzZS52MS5NYXRjaFJlc3VsdFJlcGx5IgOQAgESQgoEVGFsaxIdLnRlYWhvdXNlLnYxLk1hdGNoVGFsa1JlcXVlc3QaFi50ZWFob3VzZS52MS5UYWxrUmVwbHkiA5ACAhJHCgRTZWVuEh0udGVhaG91c2UudjEuTWF0Y2hTZWVuUmVxdWVzdBobLnRlYWhvdXNlLnYxLk1hdGNoU2VlblJlcGx5IgOQAgJCIVofdGVhaG91c2UvcGtnL3dpcmUvd2lyZXBiO3dpcmVwYmIGcHJvdG8z", [
	file_pkg_wire_wirepb_challenge,
	file_pkg_wire_wirepb_chat,
	file_pkg_wire_wirepb_table
]);
/**
* Describes the message teahouse.v1.Match.
* Use `create(MatchSchema)` to create a new message.
*/
var MatchSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_correspondence, 0);
var Match_State = /* @__PURE__ */ function(Match_State) {
	Match_State[Match_State["STATE_UNSPECIFIED"] = 0] = "STATE_UNSPECIFIED";
	Match_State[Match_State["OPEN"] = 1] = "OPEN";
	Match_State[Match_State["PAUSED"] = 2] = "PAUSED";
	Match_State[Match_State["UNREACHABLE"] = 3] = "UNREACHABLE";
	Match_State[Match_State["FINISHED"] = 4] = "FINISHED";
	return Match_State;
}({});
/**
* Describes the enum teahouse.v1.Match.State.
*/
var Match_StateSchema = /*@__PURE__*/ enumDesc(file_pkg_wire_wirepb_correspondence, 0, 0);
/**
* Describes the message teahouse.v1.MatchTicket.
* Use `create(MatchTicketSchema)` to create a new message.
*/
var MatchTicketSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_correspondence, 1);
/**
* Describes the message teahouse.v1.MatchListRequest.
* Use `create(MatchListRequestSchema)` to create a new message.
*/
var MatchListRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_correspondence, 2);
/**
* Describes the message teahouse.v1.MatchListReply.
* Use `create(MatchListReplySchema)` to create a new message.
*/
var MatchListReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_correspondence, 3);
/**
* Describes the message teahouse.v1.MatchJoinRequest.
* Use `create(MatchJoinRequestSchema)` to create a new message.
*/
var MatchJoinRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_correspondence, 4);
/**
* Describes the message teahouse.v1.MatchJoinReply.
* Use `create(MatchJoinReplySchema)` to create a new message.
*/
var MatchJoinReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_correspondence, 5);
/**
* Describes the message teahouse.v1.MatchCancelRequest.
* Use `create(MatchCancelRequestSchema)` to create a new message.
*/
var MatchCancelRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_correspondence, 6);
/**
* Describes the message teahouse.v1.MatchCancelReply.
* Use `create(MatchCancelReplySchema)` to create a new message.
*/
var MatchCancelReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_correspondence, 7);
/**
* Describes the message teahouse.v1.MatchResultRequest.
* Use `create(MatchResultRequestSchema)` to create a new message.
*/
var MatchResultRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_correspondence, 8);
/**
* Describes the message teahouse.v1.MatchResultReply.
* Use `create(MatchResultReplySchema)` to create a new message.
*/
var MatchResultReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_correspondence, 9);
/**
* Describes the message teahouse.v1.MatchSeenRequest.
* Use `create(MatchSeenRequestSchema)` to create a new message.
*/
var MatchSeenRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_correspondence, 10);
/**
* Describes the message teahouse.v1.MatchSeenReply.
* Use `create(MatchSeenReplySchema)` to create a new message.
*/
var MatchSeenReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_correspondence, 11);
/**
* Describes the message teahouse.v1.MatchTalkRequest.
* Use `create(MatchTalkRequestSchema)` to create a new message.
*/
var MatchTalkRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_correspondence, 12);
/**
* A player has up to 32 correspondence matches and tickets besides one live table. No login, binding or Matched notice names
* them. Find them with match.list, and play one with table.attach and table.move.
*
* @generated from service teahouse.v1.Matches
*/
var Matches$1 = /*@__PURE__*/ serviceDesc(file_pkg_wire_wirepb_correspondence, 0);
var maxUnread = 1 << 20;
/** What a signal that waits in memory costs, in bytes. */
var costOf = (bytes) => bytes + 64;
/** Skips the kept signals that the client has, and holds the others until the events before them have been read. */
var Heard = class {
	hand = 0;
	marks = /* @__PURE__ */ new Map();
	unread = [];
	bytes = 0;
	/** Follows an event or a snapshot that names its hand. */
	follow(hand, started) {
		if (started || hand !== this.hand) this.marks.clear();
		this.hand = hand;
	}
	/** Takes a signal that has its series, and follows `position` events. Returns false if there is no room for it. */
	add(signal, position) {
		const kept = signal.number !== 0n;
		const last = this.marks.get(signal.seat);
		if (kept && last && !isLater(signal, last)) return true;
		const cost = costOf(signal.value.length);
		if (this.bytes + cost > (kept ? maxUnread : maxUnread / 2)) return false;
		if (kept) this.marks.set(signal.seat, signal);
		this.unread.push({
			signal,
			position
		});
		this.bytes += cost;
		return true;
	}
	get empty() {
		return this.unread.length === 0;
	}
	/** Removes the oldest signal, unless it follows more events than have been read. */
	next(read) {
		const first = this.unread[0];
		if (!first || first.position > read) return void 0;
		this.unread.shift();
		this.bytes -= costOf(first.signal.value.length);
		return first.signal;
	}
};
var isLater = (a, b) => a.series === b.series ? a.number > b.number : a.series > b.series;
init_esm();
init_wire();
/** Why a seat that was left tells nothing more. It also ends an open table to which the player has returned. */
var Left = class extends Error {};
/** Why a seat that was detached tells nothing more, and why its unsent moves fail. */
var Detached = class extends Refused {
	constructor() {
		super(Code.BAD_REQUEST, "the client has detached from the table");
	}
};
/** Whether a move for this prompt would only hold up the next one for a round trip. */
var outdated = ({ spent, asked = 0n }, prompt) => prompt !== 0n && (prompt === spent || prompt < asked);
var watching = -1;
/** What an event or a snapshot says about the hand, and about a stay at an open table. The model reports a payload that cannot be decoded. */
function stayIn({ kind, payload }) {
	try {
		if (kind === Push_Kind.SNAPSHOT) return fromBinary(TableViewSchema, payload);
		const { body } = fromBinary(TableEventSchema, payload);
		if (body.case === "handStarted") return { hand: body.value.hand };
		if (body.case === "released") return { release: body.value };
		return body.case === "seating" ? { seating: body.value } : {};
	} catch {
		return {};
	}
}
var retryAttach = 100;
var [snapshotAfter, giveUpAfter] = [2, 4];
var beyondStream = 2n ** 63n;
/** A refusal that says that this client's count of its moves differs from the table's. */
var miscounted = /* @__PURE__ */ new Set([
	Code.NUMBER_REUSED,
	Code.ALREADY_DECIDED,
	Code.NUMBER_GAP
]);
/** A seat at a table: its stream of events, and its moves. */
var SeatAt = class {
	e;
	id;
	wakeUp;
	match;
	last = 0n;
	events = [];
	behind = false;
	attached = 0;
	pending = 0;
	doubtful = false;
	faults = 0;
	reseats = false;
	heard = new Heard();
	buffered = 0;
	deaf = false;
	lacks = false;
	read = 0n;
	moves;
	err;
	seat = 0;
	newest = 0n;
	waiting = false;
	constructor(e, id, wakeUp, match) {
		this.e = e;
		this.id = id;
		this.wakeUp = wakeUp;
		this.match = match;
		this.moves = e.moves.get(id) ?? {
			lane: [],
			next: 0n
		};
	}
	/** Whether the table is attached on the current connection. Throws why it has ended. */
	ready() {
		if (this.err) throw this.err;
		return this.e.online && this.attached === this.e.gen;
	}
	/** Whether the table has neither ended nor been attached on the current connection. */
	unattached() {
		return !this.err && this.attached !== this.e.gen;
	}
	/** Whether an attach is in flight, whose reply will say more than the gateway's guess. */
	asks() {
		return this.pending === this.e.gen;
	}
	/** Asks for the stream after the last event, unless that is in flight or done on the current connection. */
	attach() {
		const e = this.e;
		const complete = this.attached === e.gen && !this.behind && !this.lacks;
		if (!e.online || e.held || this.pending === e.gen || complete || e.current !== this) return;
		const gen = e.gen;
		const payload = toBinary(AttachRequestSchema, create(AttachRequestSchema, { lastEvent: this.last }));
		this.pending = gen;
		this.behind = this.lacks = this.doubtful = false;
		e.ask({
			method: "table.attach",
			table: this.id,
			reply: AttachReplySchema,
			once: true,
			payload: () => payload,
			ready: () => e.online,
			done: (err, reply) => this.answered(gen, err, reply)
		});
	}
	/** The outcome of an attach: an answer, or a broken connection. */
	answered(gen, err, reply) {
		const e = this.e;
		if (this.pending === gen) this.pending = 0;
		if (gen !== e.gen || !e.online) return;
		if (e.seats.get(this.id) !== this) return;
		if (err === void 0 || codeOf(err) === Code.RESUME_INVALID) {
			if (!this.reseats) this.seat = reply?.watching ? watching : reply?.seat ?? 0;
			e.listener = this;
			this.deaf = this.behind;
			this.lacks = false;
			this.moves.spent = void 0;
			this.match = reply?.match || this.match;
			this.newest = reply?.lastEvent ?? 0n;
			if (this.waiting) {
				this.waiting = false;
				e.out.notices.push(create(NoticeSchema, { body: {
					case: "waiting",
					value: {
						table: this.id,
						over: true
					}
				} }));
			}
			if (reply && reply.nextNumber > this.moves.next) this.moves.next = reply.nextNumber;
			if (this.doubtful) {
				this.attach();
				return;
			}
			this.attached = gen;
			if (e.current === this) {
				for (const other of [...e.seats.values()]) if (other !== this) other.close(new Detached());
			}
			if (this.behind) this.wake();
			e.changed();
		} else if (again(err)) {
			this.behind ||= this.attached === gen;
			if (this.match !== 0n && codeOf(err) === Code.TABLE_UNAVAILABLE) this.findMatch();
			else this.attachLater();
		} else this.end(err);
	}
	attachLater() {
		this.e.out.timers.push({
			after: retryAttach,
			fire: () => this.attach()
		});
	}
	/** Checks that the match still has this table. A restored cluster has never had it, and would answer TABLE_UNAVAILABLE forever. */
	findMatch() {
		this.e.ask({
			method: "match.list",
			table: 0n,
			reply: MatchListReplySchema,
			once: true,
			payload: () => /* @__PURE__ */ new Uint8Array(),
			ready: () => this.e.online,
			done: (err, list) => err === void 0 && !list?.matches.some((m) => m.table === this.id) ? this.lost() : this.attachLater()
		});
	}
	/** Ends the table if its match has been restored at another one. */
	matchChanged({ kind, id, table }) {
		if (kind === MatchChanged_Kind.STARTED && id !== 0n && id === this.match && table !== 0n && table !== this.id) this.lost();
	}
	lost() {
		this.end(new Refused(Code.TABLE_GONE, `match ${this.match} is no longer played at table ${this.id}`));
	}
	/** Accepts exactly the next event, or a snapshot. */
	push(p) {
		const { stats } = this.e;
		const event = p.kind === Push_Kind.EVENT;
		if (this.behind) return;
		if (event && p.number <= this.last) {
			stats.duplicates++;
			return;
		}
		if (event && p.number > this.last + 1n) {
			if (this.pending === this.e.gen) return;
			stats.gaps++;
			this.behind = this.deaf = true;
		} else if (!event && p.kind !== Push_Kind.SNAPSHOT) return;
		else if (this.events.length >= this.e.cfg.maxEvents) {
			stats.overflows++;
			this.behind = this.deaf = true;
		} else this.accept(p);
		this.wake();
	}
	accept(p) {
		this.events.push(p);
		this.buffered++;
		this.last = p.number;
		this.faults = 0;
		const { hand, seating, release } = stayIn(p);
		if (hand !== void 0) this.heard.follow(hand, p.kind === Push_Kind.EVENT);
		if (release?.ticket) this.e.queue.moved(this.id, release.ticket);
		if (!seating) return;
		this.seat = seating.seat ?? watching;
		this.reseats = this.moves.open = true;
	}
	/** Removes the oldest event; undefined if there is none now. Throws why there will be no more. */
	receive() {
		const p = this.events.shift();
		if (p) {
			this.read = p.number;
			return p;
		}
		if (this.err) throw this.err;
		if (this.e.err) throw this.e.err;
		if (this.behind) this.attach();
	}
	/** Buffers a signal, unless the client has it already. */
	hear(s) {
		const { stats, firstEpoch } = this.e;
		const kept = s.number !== 0n;
		if (kept && s.seat === this.seat && s.series >= firstEpoch || this.deaf || this.err) return;
		if (!this.heard.add(s, this.buffered)) {
			if (kept) this.deaf = this.lacks = true;
			else stats.missedSignals = (stats.missedSignals ?? 0) + 1;
		}
		this.wake();
	}
	/** Removes the oldest signal if it arrived before the event that receive would return. */
	receiveSignal() {
		if (this.lacks && this.heard.empty) this.attach();
		return this.heard.next(this.buffered - this.events.length);
	}
	/** The value for Signal.after; undefined if the current connection cannot carry a signal for this table. */
	get signalAfter() {
		const { e } = this;
		return e.online && !e.held && e.listener === this && !this.err && e.current === this ? this.read : void 0;
	}
	/** An undecodable message has ended the connection. If it was this table's next event, the gateway would resend it for ever. */
	fault(cause) {
		this.faults++;
		if (this.faults >= giveUpAfter) this.end(new Refused(Code.BAD_FRAME, "the table's events cannot be decoded", { cause }));
		else if (this.faults >= snapshotAfter) this.last = beyondStream;
	}
	/** Asks for everything anew, because what was told does not fit together. */
	startOver() {
		this.events = [];
		this.last = beyondStream;
		this.behind = this.deaf = true;
		this.attach();
	}
	/**
	* Sends a move, or a switch of auto-play, under the seat's next number until its answer is definite, also after the table
	* is detached. Moves wait for each other, and one that is outdated by then fails with PROMPT_GONE without being sent.
	* done gets the number that it was sent under, 0 if it never was.
	*/
	move(request, done) {
		const q = clone(MoveRequestSchema, request);
		let payload;
		const { e, moves } = this;
		const doubt = () => void (moves.over || e.seats.get(this.id)?.doubt());
		const ended = () => void (moves.lane.length === 0 && e.moves.get(this.id) === moves && e.moves.delete(this.id));
		moves.asked = q.prompt || moves.asked;
		if (!this.err) e.moves.set(this.id, moves);
		const r = new Request(e, {
			method: "table.move",
			table: this.id,
			reply: MoveReplySchema,
			lane: moves.lane,
			ended,
			ready: () => {
				if (moves.over) throw new Detached();
				if (!r.sent && outdated(moves, q.prompt)) throw new Refused(Code.PROMPT_GONE, `prompt ${q.prompt} is closed`);
				return r.sent && this.err instanceof Detached ? e.online : this.ready();
			},
			payload: () => {
				if (!payload) {
					q.number = moves.next;
					payload = toBinary(MoveRequestSchema, q);
				}
				return payload;
			},
			doubt,
			done: (err) => {
				if ((err === void 0 || codeOf(err) === Code.PROMPT_GONE) && r.replied) moves.spent = q.prompt || moves.spent;
				if (err === void 0) {
					if (q.number >= moves.next) moves.next = q.number + 1n;
				} else if (r.replied ? miscounted.has(codeOf(err)) : r.sent && !this.err && !this.e.err) doubt();
				this.e.later(() => done(q.number, err));
			}
		});
		return r.start();
	}
	/** Attaches again when it is unknown whether a move counts, or which stream the gateway has. Moves wait for the reply. */
	doubt() {
		this.attached = 0;
		this.doubtful = this.asks();
		this.attach();
	}
	/** Gives up a finished seat or an open table, or confirms to an ended table that nothing more is needed of it. It forgets the table. */
	leave(done) {
		const payload = toBinary(LeaveRequestSchema, create(LeaveRequestSchema));
		this.e.leaving.add(this);
		return this.e.ask({
			method: "table.leave",
			table: this.id,
			reply: LeaveReplySchema,
			payload: () => payload,
			ended: () => this.e.leaving.delete(this),
			ready: () => {
				if (this.moves.over) throw new Detached();
				return this.e.online;
			},
			done: (err) => {
				this.end(new Left("the table was left"));
				this.e.later(() => done(this.moves.over || codeOf(err) === Code.TABLE_GONE ? void 0 : err));
			}
		});
	}
	/** Ends the stream and forgets the table. The player keeps the seat, and a move that has been sent is still resent. */
	detach() {
		const { e } = this;
		const { gen } = e;
		if (e.seats.get(this.id) !== this) return;
		this.close(new Detached());
		e.ask({
			method: "table.detach",
			table: this.id,
			reply: DetachReplySchema,
			payload: () => /* @__PURE__ */ new Uint8Array(),
			done: () => void 0,
			ready: () => {
				if (!e.online || e.gen !== gen || e.seats.size > 0) throw new Detached();
				return true;
			}
		});
	}
	/** Closes the stream and forgets the table and the binding to it, unless that is a later stay's. */
	end(err) {
		if (!this.moves.over) this.e.unbind(this.id);
		this.close(err);
	}
	/** Is end, but keeps the binding. If the table was the current one, the previous one takes its place. */
	close(err) {
		const { e } = this;
		this.err ??= err;
		const wasCurrent = e.current === this;
		if (e.seats.get(this.id) === this) e.seats.delete(this.id);
		if (wasCurrent) e.current?.doubt();
		this.wake();
		this.e.changed();
	}
	/** Requests are held no longer. */
	released() {
		if (this.attached !== this.e.gen) this.attach();
		if (this.behind || this.lacks) this.wake();
	}
	wake() {
		this.e.later(this.wakeUp);
	}
};
init_esm();
init_wire();
var nothing = () => ({
	calls: [],
	timers: [],
	done: [],
	changed: false,
	notices: []
});
/** The gateway's Bye, as the reason why a connection ended. */
var Farewell = class extends Error {
	bye;
	constructor(bye) {
		super(`the gateway said goodbye: ${Code[bye.code] ?? bye.code} ${bye.detail}`);
		this.bye = bye;
	}
	/** Whether the cause is a fault of one connection, such as a frame that a proxy has damaged. */
	get rejected() {
		return [
			Code.BAD_FRAME,
			Code.FRAME_TOO_LONG,
			Code.INTERNAL
		].includes(this.bye.code);
	}
};
/** One player's session across all its connections. */
var Engine = class {
	cfg;
	stats = {
		disconnects: 0,
		resumes: 0,
		departures: 0,
		duplicates: 0,
		gaps: 0,
		overflows: 0
	};
	queue = new Queue(this);
	rooms = new Rooms(this);
	err;
	online = false;
	held = false;
	gen = 0;
	calls = /* @__PURE__ */ new Map();
	open = [];
	seats = /* @__PURE__ */ new Map();
	moves = /* @__PURE__ */ new Map();
	leaving = /* @__PURE__ */ new Set();
	listener;
	firstEpoch = 0n;
	out = nothing();
	late = false;
	login;
	logins = 0n;
	lastID = 0n;
	series = /* @__PURE__ */ new Map();
	constructor(cfg) {
		this.cfg = cfg;
		this.login = create(LoginReplySchema, { token: cfg.token });
	}
	/** What has to be done since the last take. */
	take() {
		const out = this.out;
		this.out = nothing();
		return out;
	}
	/** The call that logs in on a new connection. Its answer comes before all others. */
	loginCall() {
		this.logins++;
		const { name, password, idToken } = this.cfg;
		if (this.login.token === "" && idToken !== void 0) return create(CallSchema, {
			method: "auth.oidc",
			payload: toBinary(OidcRequestSchema, create(OidcRequestSchema, { idToken }))
		});
		if (this.login.token === "" && password !== void 0) return create(CallSchema, {
			method: "auth.login",
			payload: toBinary(LoginRequestSchema, create(LoginRequestSchema, {
				name,
				password
			}))
		});
		if (!this.cfg.cookie && this.login.token === "") {
			const payload = toBinary(GuestRequestSchema, create(GuestRequestSchema, { name }));
			return create(CallSchema, {
				method: "auth.guest",
				payload
			});
		}
		const request = create(ResumeRequestSchema, {
			token: this.login.token,
			device: this.cfg.device,
			attempt: this.logins,
			epoch: this.login.epoch
		});
		return create(CallSchema, {
			method: this.late ? "auth.return" : "auth.resume",
			payload: toBinary(ResumeRequestSchema, request)
		});
	}
	/** Reads the answer to loginCall. What it throws says whether to come back: see comeBack. */
	static loggedIn(r) {
		if (r.code !== Code.OK) throw new Refused(r.code, `the login: ${r.detail}`);
		return fromBinary(LoginReplySchema, r.payload);
	}
	/**
	* Takes in a new connection, on which login was the answer, and attaches the current table on it. It takes the place of the
	* present one, if there is one: see hold.
	*/
	up(login) {
		if (this.online) {
			this.stats.departures++;
			this.lose("another one has taken its place");
		} else if (this.gen > 0) this.stats.resumes++;
		if (this.gen === 0) this.firstEpoch = login.epoch;
		this.gen++;
		this.online = true;
		this.late = false;
		this.login = {
			...login,
			token: login.token || this.login.token
		};
		this.queue.loggedIn(login);
		this.rooms.loggedIn(login);
		for (const s of [...this.seats.values()]) s.attach();
		this.changed();
	}
	/** Removes the connection. What was sent over it has an unknown outcome. */
	down(why) {
		this.stats.disconnects++;
		this.lose(why);
		this.changed();
	}
	lose(why) {
		this.online = this.held = false;
		this.listener = void 0;
		this.series.clear();
		this.out.calls = [];
		const calls = this.calls;
		this.calls = /* @__PURE__ */ new Map();
		const lost = new Refused(Code.OUTCOME_UNKNOWN, `connection lost: ${why}`);
		for (const r of this.open.filter((r) => r.isOf(calls))) r.lost(lost);
	}
	/**
	* Begins no request until the next up, down or release, so that the connection can be changed between two of them:
	* what has been sent is still sent again until it is definite, and once quiet is true nothing is in doubt. It does
	* nothing without a connection.
	*/
	hold() {
		this.held = this.online;
	}
	/** Whether nothing that was sent waits for its definite answer. Output.changed says that this may have become so. */
	quiet() {
		return !this.open.some((r) => r.sent);
	}
	/** Undoes hold. */
	release() {
		if (!this.held) return;
		this.held = false;
		for (const s of [...this.seats.values()]) s.released();
		this.changed();
	}
	/** There will be no other connection. */
	end(err) {
		this.online = false;
		this.err = err;
		for (const r of [...this.open]) r.abandon();
		for (const s of [...this.seats.values()]) s.wake();
		this.changed();
	}
	/** Takes an answer from the gateway. */
	reply(r) {
		const call = this.calls.get(r.id);
		this.calls.delete(r.id);
		call?.answered(r);
	}
	/** Takes an unsolicited message from the gateway. */
	push(p) {
		if (p.kind === Push_Kind.NOTICE) this.notice(p);
		else this.seats.get(p.table)?.push(p);
	}
	/** Takes a signal from the gateway, and fills in its series. */
	signal(s) {
		if (s.series === 0n) s.series = this.series.get(s.seat) ?? 0n;
		else this.series.set(s.seat, s.series);
		this.listener?.hear(s);
	}
	notice(p) {
		let n;
		try {
			n = fromBinary(NoticeSchema, p.payload);
		} catch {
			return;
		}
		const b = n.body;
		switch (b.case) {
			case "matched": return this.queue.matched(b.value);
			case "progress": return this.queue.progressed(b.value);
			case "unqueued": return this.queue.unqueued(b.value);
			case "room": return this.rooms.take(b.value);
			case "renewed":
				if (b.value.token) this.login.token = b.value.token;
				else if (this.cfg.cookie) this.out.notices.push(n);
				return;
			case "waiting": {
				const s = this.seats.get(b.value.table);
				if (s && s.waiting === b.value.over) {
					s.waiting = !b.value.over;
					this.out.notices.push(n);
				}
				return;
			}
			case "matchChanged":
				for (const s of [...this.seats.values()]) s.matchChanged(b.value);
				this.out.notices.push(n);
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
				this.out.notices.push(n);
				return;
			case "moving":
			case "unplayable":
				if (this.seats.has(b.value.table)) this.out.notices.push(n);
				return;
			case "detached": {
				const s = this.seats.get(b.value.table);
				if (s && !s.asks()) s.end(new Refused(b.value.code, `the gateway could not attach to table ${s.id} again`));
			}
		}
	}
	/**
	* Whether to reconnect after a connection, or the attempt to get one, ended with err, and how long to wait at least.
	* final is the reason not to. A resume that comes too late is none: the next login says so.
	*/
	comeBack(err) {
		if (err instanceof Farewell) {
			const { code, detail, reconnect, afterMs } = err.bye;
			const curable = this.gen > 0 && err.rejected;
			return reconnect || curable ? { wait: afterMs } : {
				wait: 0,
				final: new Refused(code, `the gateway ended the session: ${detail}`)
			};
		}
		switch (codeOf(err)) {
			case Code.TOO_OFTEN: return { wait: 1e3 };
			case Code.TOKEN_EXPIRED:
				if (this.late || this.login.token === "" && !this.cfg.cookie) return {
					wait: 0,
					final: err
				};
				this.late = true;
				return { wait: 0 };
			case Code.TOKEN_INVALID:
			case Code.BAD_REQUEST:
			case Code.SUPERSEDED:
			case Code.LOGGED_OUT:
			case Code.LOGIN_WRONG:
			case Code.BANNED:
			case Code.HAS_ACCOUNT:
			case Code.NAME_TAKEN:
			case Code.NAME_INVALID:
			case Code.VERSION_UNSUPPORTED:
			case Code.UNKNOWN_METHOD: return {
				wait: 0,
				final: err
			};
		}
		return { wait: 0 };
	}
	/** The code of the room in which the last login has found the player; 0 = none. */
	get roomAtLogin() {
		return this.login.room;
	}
	/** The logged-in player; 0 = none yet. */
	get player() {
		return {
			id: this.login.player,
			name: this.login.name
		};
	}
	/** Records a name that the player got after logging in. */
	rename(name) {
		this.login.name = name;
	}
	/** Resumes this session elsewhere. It is the newest one, and a secret; empty with a cookie. */
	get token() {
		return this.login.token;
	}
	/**
	* Points the seat's stream at this client, starting with the first event. wakeUp is called when there is something to receive.
	* Once the table is attached, the others end with Detached. match is its correspondence match, if the caller knows it.
	*/
	use(id, wakeUp, match = 0n) {
		const s = this.seats.get(id) ?? new SeatAt(this, id, wakeUp, match);
		const switches = this.current !== s;
		this.seats.delete(id);
		this.seats.set(id, s);
		if (switches) s.doubt();
		else s.attach();
		return s;
	}
	/** The table that was used last. A connection has one stream, so only this one attaches. */
	get current() {
		return [...this.seats.values()].at(-1);
	}
	/** Sends one request when there is a connection. OUTCOME_UNKNOWN means that the connection broke first. */
	call(method, table, payload, reply, done) {
		return this.plain(method, table, payload, reply, done, true);
	}
	/** Is call for idempotent requests: it sends again until the answer is definite. */
	repeat(method, table, payload, reply, done) {
		return this.plain(method, table, payload, reply, done, false);
	}
	plain(method, table, payload, reply, done, once) {
		return this.ask({
			method,
			table,
			reply,
			once,
			payload: () => payload,
			ready: () => this.online,
			done: (err, r) => this.later(() => done(err, r))
		});
	}
	ask(q) {
		return new Request(this, q).start();
	}
	nextID() {
		return ++this.lastID;
	}
	/** Forgets an open table to which the player returns. Its calls that are in flight may still be answered, but none is sent again. */
	endStay(table) {
		const seat = this.seats.get(table);
		const leaving = [...this.leaving].filter(({ id }) => id === table).map(({ moves }) => moves);
		const stays = [
			seat?.moves,
			this.moves.get(table),
			...leaving
		].filter((moves) => moves?.open);
		if (stays.length === 0) return;
		for (const moves of stays) moves.over = true;
		this.moves.delete(table);
		seat?.close(new Left("the player has returned to the table"));
	}
	unbind(table) {
		if (this.queue.table === table) this.queue.table = 0n;
	}
	/** Tells everything that waits, open requests first. */
	changed() {
		this.out.changed = true;
		for (const r of [...this.open]) r.advance();
	}
	later(f) {
		this.out.done.push(f);
	}
};
/** Reads a gateway's error response; undefined = it is somebody else's. Other servers use `code` and `detail` too, but not `request`. */
async function problemOf(r) {
	const body = await r.json().catch(() => void 0);
	return body?.status === r.status && typeof body.request === "string" && /^[A-Z2-7]{26}$/.test(body.request) ? body : void 0;
}
var origin = Date.now();
var leastJump = 1e3;
/** Milliseconds on a clock that is never set. It may stand still while the machine sleeps. */
var monotonic = () => origin + Math.round(performance.now());
/** Converts a time of `monotonic` to one of Date.now(). */
var toWall = (time) => time + Date.now() - monotonic();
/** Notices that Date.now() was set. A sleep looks the same, except that the gateway's clock has advanced too. */
var ClockSteps = class {
	jumped;
	lead = toWall(0);
	offset;
	jump;
	/** `jumped` is called at a jump, and its result once that has proved to be a step. */
	constructor(jumped) {
		this.jumped = jumped;
	}
	/** Reports whether Date.now() has jumped since the last check. */
	check() {
		const by = toWall(0) - this.lead;
		this.lead += by;
		if (Math.abs(by) < leastJump) return false;
		this.jump ??= {
			by: 0,
			correct: this.jumped()
		};
		this.jump.by += by;
		return true;
	}
	/** Takes a new measurement of `monotonic` minus the gateway's clock. */
	measured(offset) {
		const { jump } = this;
		const missed = offset === void 0 ? 0 : (this.offset ?? offset) - offset;
		this.offset = offset;
		this.jump = void 0;
		if (!jump) return;
		if (!(jump.by > 0 && missed > jump.by / 2)) jump.correct(jump.by);
	}
};
/** Wraps a socket opener. Scripts cannot read why an upgrade failed, so after a failure it asks the same path with a plain GET. */
function diagnosed(url, open) {
	return (ears) => {
		return open({
			opened: () => {
				ears.opened();
			},
			received: (data) => ears.received(data),
			progressed: () => ears.progressed?.(),
			closed: (why) => {
				ears.closed(why);
			}
		});
	};
}
init_wire();
var Api = class {
	base;
	timeouts = 0;
	/** base is an origin such as https://teahouse.example. */
	constructor(base) {
		this.base = base;
	}
	guest(name) {
		return this.login("guest", { name });
	}
	/** live: the player has a live seat or ticket. */
	async enter(how, request) {
		const reply = await this.ask(`auth/${how}`, post(request));
		return {
			player: await playerOf(reply),
			live: reply.headers.has("Teahouse-Live")
		};
	}
	/** Without a request it only reads. */
	async mine(what, request) {
		return (await this.ask(`me/${what}`, request ? post(request) : {})).json();
	}
	/** Renews the cookie. Without one it asks for 204 instead of 401, which a browser would log as an error. */
	async resume() {
		const reply = await this.ask("auth/resume", {
			method: "POST",
			headers: { Accept: "application/json; login=optional" }
		});
		if (reply.status !== 204) return playerOf(reply);
		if (hasRequestId(reply)) throw new Refused(Code.NOT_LOGGED_IN, "log in first");
		return playerOf(await this.ask("auth/resume", { method: "POST" }));
	}
	async logout() {
		await this.ask("auth/logout", post({}));
	}
	/** A ListReply. */
	queues() {
		return this.read("queues");
	}
	/** What stands at a path, as a message of the protocol. */
	async read(path) {
		const reply = await this.ask(path, { headers: { Accept: protobuf } });
		return new Uint8Array(await reply.arrayBuffer());
	}
	/** What stands at a path, as JSON. */
	async json(path) {
		return (await this.ask(path, {})).json();
	}
	/** Has something done at a path; a Refused says why not. */
	async change(path, request) {
		return (await this.ask(path, post(request))).json();
	}
	async login(how, request) {
		return playerOf(await this.ask(`auth/${how}`, post(request)));
	}
	/**
	* Throws Refused. Without an answer, a change is OUTCOME_UNKNOWN, and a read or a login, which are safe to repeat, UNAVAILABLE. The answer
	* of a proxy or a captive portal counts as none, whatever it says.
	*/
	async ask(path, request) {
		const lost = request.method === "POST" && (!path.startsWith("auth/") || path === "auth/recover") ? Code.OUTCOME_UNKNOWN : Code.UNAVAILABLE;
		const silence = this.timeouts % 2 === 0 ? longestSilence : 3 * longestSilence;
		const failed = (cause) => {
			if (cause instanceof DOMException && cause.name === "TimeoutError") this.timeouts++;
			throw new Refused(lost, path, { cause });
		};
		const r = await download(`${this.base}/api/v1/${path}`, {
			...request,
			credentials: "include",
			cache: "no-store"
		}, silence).catch(failed);
		this.timeouts = 0;
		if (hasRequestId(r)) withRequestIds.add(this.base);
		if (r.status === 204 && path === "auth/resume") return r;
		if (r.ok) {
			const type = new Headers(request.headers).get("Accept") === protobuf ? protobuf : "application/json";
			return r.headers.get("Content-Type")?.startsWith(type) && (hasRequestId(r) || !withRequestIds.has(this.base)) ? r : failed(/* @__PURE__ */ new Error("the answer is not the gateway's"));
		}
		const problem = await problemOf(r);
		const code = Code[problem?.code];
		if (code) throw new Refused(code, problem?.detail);
		if (r.status === 403 && problem?.detail) problem.detail;
		throw new Refused(r.status >= 500 ? lost : Code.UNAVAILABLE, `${path}: ${r.status}`);
	}
};
var protobuf = "application/protobuf";
/** Whether a response has a gateway's request id, which is 26 characters of base32. A proxy may remove or replace it. */
var hasRequestId = (r) => /\b[A-Z2-7]{26}\b/.test(r.headers.get("X-Request-Id") ?? "");
/** The origins from which request ids arrive. There, a success without one is somebody else's. */
var withRequestIds = /* @__PURE__ */ new Set();
var longestSilence = 15e3;
var slowLink$1 = 3;
/** Fetches a whole response, however long that takes while bytes keep arriving. An upload shows no progress, so it gets a slow link's time. */
async function download(url, request, firstSilence) {
	const abort = new AbortController();
	let timer;
	const expectWithin = (ms) => {
		clearTimeout(timer);
		timer = setTimeout(() => abort.abort(new DOMException("the gateway is silent", "TimeoutError")), ms);
	};
	try {
		expectWithin(firstSilence + new Blob([request.body ?? ""]).size / slowLink$1);
		const r = await fetch(url, {
			...request,
			signal: abort.signal
		});
		if (r.status === 204 || !r.body) return r;
		const reader = r.body.getReader();
		const chunks = [];
		for (;;) {
			expectWithin(longestSilence);
			const { done, value } = await reader.read();
			if (done) return new Response(new Blob(chunks), {
				status: r.status,
				headers: r.headers
			});
			chunks.push(value);
		}
	} finally {
		clearTimeout(timer);
	}
}
async function playerOf(reply) {
	const known = await reply.json().catch(() => void 0);
	if (!known || !/^\d+$/.test(known.player)) throw new Refused(Code.UNAVAILABLE, "the answer is not the gateway's");
	return {
		...known,
		id: BigInt(known.player)
	};
}
var post = (body) => ({
	method: "POST",
	headers: { "Content-Type": "application/json" },
	body: JSON.stringify(body)
});
/** Passes a value to each listener. An exception reaches the runtime in a task of its own, and so disturbs neither the caller nor other listeners. */
function notify(listeners, value) {
	for (const listener of [...listeners]) try {
		listener(value);
	} catch (err) {
		queueMicrotask(() => {
			throw err;
		});
	}
}
init_wire();
var starting = () => ({
	connection: {
		stage: "starting",
		since: Date.now(),
		tries: 0,
		nextTry: 0,
		code: Code.OK,
		ping: 0
	},
	queues: [],
	bound: 0n,
	notices: []
});
init_chat_pb();
init_wire();
/** An idempotency key, which is never 0. */
var newKey = () => crypto.getRandomValues(/* @__PURE__ */ new BigUint64Array(1))[0] | 1n;
var Matches = class {
	repeat;
	dismissed = /* @__PURE__ */ new Set();
	constructor(repeat) {
		this.repeat = repeat;
	}
	async list() {
		const dismissed = new Set(this.dismissed);
		const reply = await this.repeat("match.list", MatchListRequestSchema, {}, MatchListReplySchema);
		return {
			...reply,
			matches: reply.matches.filter((m) => !dismissed.has(m.id) && !this.dismissed.has(m.id))
		};
	}
	async finished(before) {
		const { matches } = await this.repeat("match.list", MatchListRequestSchema, {
			finished: true,
			before
		}, MatchListReplySchema);
		return matches;
	}
	async summary(id) {
		return (await this.repeat("match.result", MatchResultRequestSchema, { id }, MatchResultReplySchema)).match;
	}
	/** Every retry has the same key, so a lost reply cannot lead to a second ticket. */
	async join({ queue, mode, hands }, signal) {
		const { ticket } = await this.repeat("match.join", MatchJoinRequestSchema, {
			key: newKey(),
			queue,
			mode,
			hands
		}, MatchJoinReplySchema, signal);
		if (!signal?.aborted) return ticket;
		await this.cancel(ticket);
		throw new Refused(Code.NO_TICKET, "match.join: canceled");
	}
	async cancel(ticket) {
		await this.repeat("match.cancel", MatchCancelRequestSchema, { ticket }, MatchCancelReplySchema);
	}
	sendChallenge(wish) {
		return this.challengeCall("challenge.send", ChallengeSendRequestSchema, {
			...wish,
			key: newKey()
		});
	}
	challengeRematch(id) {
		return this.challengeCall("match.rematch", MatchRematchRequestSchema, {
			id,
			key: newKey()
		});
	}
	challenge(what, which) {
		return this.challengeCall(`challenge.${what}`, ChallengeRequestSchema, which);
	}
	async dismissChallenge(id) {
		await this.repeat("challenge.dismiss", ChallengeRequestSchema, { id }, ChallengeReplySchema);
	}
	async challengeCall(method, request, about) {
		const { challenge } = await this.repeat(method, request, about, ChallengeReplySchema);
		if (!challenge) throw new Refused(Code.BAD_FRAME, "the reply has no challenge");
		return challenge;
	}
	talk(id, talk) {
		const posts = !!(talk.text || talk.emote);
		return this.repeat("match.talk", MatchTalkRequestSchema, {
			id,
			talk: {
				...talk,
				key: talk.key || (posts ? newKey() : 0n)
			}
		}, TalkReplySchema);
	}
	/** Hides a result at once, and marks it as seen when `left` resolves to OK. */
	async dismiss(id, left = Promise.resolve(Code.OK)) {
		this.dismissed.add(id);
		try {
			if (await left === Code.OK) await this.repeat("match.seen", MatchSeenRequestSchema, { id }, MatchSeenReplySchema);
		} finally {
			this.dismissed.delete(id);
		}
	}
	/** Returns the table of an open match, 0 if it has none at the moment, or the final view of a finished match. */
	async locate(id) {
		const match = (await this.list()).matches.find((m) => m.id === id);
		if (match && match.state !== Match_State.FINISHED) return match.table;
		const { view } = await this.repeat("match.result", MatchResultRequestSchema, { id }, MatchResultReplySchema);
		if (!view?.opened) throw new Refused(Code.BAD_FRAME, "the result has no view");
		return {
			...view,
			opened: {
				...view.opened,
				match: id
			},
			game: view.game.length > 0 ? view.game : view.finalView,
			roundEnded: true,
			released: true
		};
	}
};
var longestPause$1 = 5e3;
/** The match that the client shows. Its table can change, because a restore continues it at a new one. */
var OpenMatch = class {
	id;
	bound;
	on;
	/** The table to attach to; 0 = none, undefined = the live table stays until the match is found. */
	table;
	/** Resolves once the match is shown, or with the reason why it will not be. */
	opened;
	settled = false;
	resolve;
	searches = 0;
	misses = 0;
	timer;
	constructor(id, 
	/** The live table that the player had when opening the match; 0 = none. */
	bound, on) {
		this.id = id;
		this.bound = bound;
		this.on = on;
		this.opened = new Promise((done) => this.resolve = done);
	}
	/** Looks for the match, after a pause that grows while the searches lead nowhere. */
	search() {
		const search = this.stop();
		const run = () => this.on.locate().then((at) => {
			if (search !== this.searches) return;
			if (at === 0n) this.search();
			else this.on.found(at);
		}).catch((err) => {
			if (search === this.searches) this.on.failed(err);
		});
		if (this.misses++ === 0) run();
		else this.timer = setTimeout(run, Math.min(100 * 2 ** this.misses, longestPause$1));
	}
	/** Ends the search, and resolves `opened` unless it has been resolved. */
	settle(code) {
		this.stop();
		this.misses = 0;
		this.settled = true;
		this.resolve(code);
	}
	stop() {
		clearTimeout(this.timer);
		return ++this.searches;
	}
};
init_esm();
var paths = {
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
var isRead = (method) => Object.hasOwn(paths, method);
/** Calls a method that isRead accepts. Their requests have only numbers, strings and booleans. */
async function read$2(api, method, request, about, reply) {
	const message = create(request, about);
	const given = request.fields.filter((field) => isFieldSet(message, field));
	const query = new URLSearchParams(given.map((field) => [field.jsonName, String(message[field.localName])]));
	return fromBinary(reply, await api.read(given.length > 0 ? `${paths[method]}?${query}` : paths[method]));
}
init_wire();
var quietFor = 1e3;
/**
* Takes a session to another gateway at a random moment before the end that was announced, and between two calls. The old
* connection is read until the new one has taken over, so no event waits for it. If there is no other gateway, the old one's Bye
* ends the connection as always.
*/
var Departure = class {
	s;
	old;
	line;
	timer;
	stage = "waiting";
	failures = 0;
	lost;
	doubt = false;
	constructor(s, old) {
		this.s = s;
		this.old = old;
		this.after(s.cfg.random() * Math.max(0, old.away - monotonic()) * .75);
	}
	after(ms) {
		this.timer = setTimeout(() => this.try(), ms);
	}
	try() {
		this.stage = "greeting";
		this.line = this.s.dial({
			welcomed: (line) => this.welcomed(line),
			answered: (line, reply) => {
				let login;
				try {
					login = Engine.loggedIn(reply);
				} catch (err) {
					line.close();
					this.failed(err);
					return;
				}
				this.stage = "over";
				this.s.moved(line, login);
			},
			ended: (_, why) => this.failed(why)
		});
	}
	welcomed(line) {
		const name = line.welcome?.gateway;
		if (name && name === this.old.welcome?.gateway) {
			line.close();
			this.failed(/* @__PURE__ */ new Error("it is the same gateway"));
			return;
		}
		this.stage = "quieting";
		this.s.engine.hold();
		this.s.settle();
		this.timer = setTimeout(() => {
			line.close();
			this.failed(/* @__PURE__ */ new Error("calls are unanswered"));
		}, quietFor);
		this.changed();
	}
	/** Looks whether nothing is in doubt any more. */
	changed() {
		if (this.stage !== "quieting" || !this.s.engine.quiet()) return;
		clearTimeout(this.timer);
		this.stage = "resuming";
		this.line.login(this.s.engine.loginCall());
	}
	failed(why) {
		const resumed = this.stage === "resuming";
		if (this.stage === "over") return;
		clearTimeout(this.timer);
		this.doubt ||= resumed && (codeOf(why) === Code.OK || inDoubt(codeOf(why)));
		this.line = void 0;
		this.stage = "waiting";
		if (this.lost !== void 0) {
			this.stage = "over";
			this.s.lost(this.old, this.reason(this.lost));
			return;
		}
		this.s.engine.release();
		this.s.settle();
		if (monotonic() < this.old.away) this.after(this.s.pause(this.failures++));
		else this.stage = "over";
	}
	/** The old connection has ended. Returns why the session is without one, or undefined if that is not known yet. */
	ended(why) {
		if (this.stage === "resuming") {
			this.lost = why;
			return;
		}
		this.stop();
		return this.reason(why);
	}
	/** The client's own resume may have superseded its old connection, so that is no reason to end. */
	reason(why) {
		return this.doubt && why instanceof Farewell && !why.bye.reconnect ? new Error("lost while it changed gateways", { cause: why }) : why;
	}
	stop() {
		this.stage = "over";
		clearTimeout(this.timer);
		this.line?.close();
	}
};
var took = (t) => t.back - t.sent;
/** When the gateway answered if its answer took as long as the question. */
var middle = (t) => t.sent + took(t) / 2;
var stepped = 10;
var farOff = 864e5;
var oldest = 2 ** 32;
var maxTime = 2 ** 43;
/**
* Estimates a gateway's clock from its answers to Pings, so that a client can tell how long ago something happened,
* whatever its own clock says. It is of one connection, since each gateway has a clock of its own. Of the last eight exchanges
* it believes the one with the shortest round trip, which errs by half of that at most. All times are milliseconds.
*/
var Clock = class {
	last = 0n;
	asked = /* @__PURE__ */ new Map();
	trips = [];
	/** When the newest Ping was sent; -Infinity = none was. */
	askedAt = -1e400;
	/** The nonce of a Ping that is sent now. */
	ping(now) {
		this.askedAt = now;
		this.asked.set(++this.last, now);
		this.asked.delete(this.last - 4n);
		return this.last;
	}
	/** Takes an answer. One that was not asked for, or tells no time, says nothing. */
	pong(p, now) {
		const sent = this.asked.get(p.nonce);
		if (sent === void 0 || now < sent) return;
		this.asked.delete(p.nonce);
		const time = Number(p.timeMs);
		if (time === 0 || time > maxTime) return;
		const trip = {
			sent,
			back: now,
			time
		};
		const best = this.best();
		if (best && contradict(best, trip)) this.trips = [];
		this.trips = [...this.trips.slice(-7), trip];
	}
	best() {
		return this.trips.reduce((best, t) => !best || took(t) <= took(best) ? t : best, void 0);
	}
	/** The shortest round trip of the last exchanges; undefined before the first. */
	roundTrip() {
		const best = this.best();
		return best && took(best);
	}
	/** The client's clock minus the gateway's; undefined before the first exchange. */
	offset() {
		const best = this.best();
		return best && middle(best) - best.time;
	}
	/** When the gateway's clock was at ms, by the client's own; undefined if nothing is known of the gateway's, or ms is nonsense. */
	local(ms) {
		const best = this.best();
		const time = Number(ms);
		if (!best || time === 0 || time > maxTime || time - best.time > farOff || best.time - time > oldest) return void 0;
		return middle(best) + time - best.time;
	}
};
/** Whether two exchanges cannot both be true of the same two clocks. */
function contradict(a, b) {
	return Math.abs(middle(b) - middle(a) - (b.time - a.time)) > (took(a) + took(b)) / 2 + stepped;
}
var maxResult = 16 << 20;
/** Applies a delta to its base. Throws if the delta is damaged. */
function patch(base, delta) {
	const damaged = () => /* @__PURE__ */ new Error("a damaged view delta");
	let at = 0;
	function number(most) {
		for (let value = 0, scale = 1; at < delta.length; scale *= 128) {
			const byte = delta[at++];
			value += (byte & 127) * scale;
			if (!(value <= most)) break;
			if (byte < 128) return value;
		}
		throw damaged();
	}
	const result = new Uint8Array(number(maxResult));
	let size = 0;
	function add(bytes) {
		result.set(bytes, size);
		size += bytes.length;
		return bytes.length;
	}
	for (;;) {
		const literal = number(result.length - size);
		add(delta.subarray(at, at += literal));
		const length = number(result.length - size);
		if (length === 0) break;
		const end = size + length;
		let from = number(base.length + size - 1);
		from += add(base.subarray(from, from + length)) - base.length;
		while (size < end) add(result.subarray(from, Math.min(size, from + end - size)));
	}
	if (size !== result.length || at !== delta.length) throw damaged();
	return result;
}
/** The nonce of a SignalWindow's Pings. A Clock never uses it. */
var probeNonce = 0n;
var [signalOverhead, probeFrom, minWindow, maxWindow] = [
	32,
	2048,
	4096,
	65536
];
var tolerated = 250;
/**
* A move waits behind the signals before it on a slow link. No socket shows what the system and the network have buffered, so a Ping
* follows the signals, and its Pong confirms them. A late Pong narrows the window.
*/
var SignalWindow = class {
	fastest;
	size = maxWindow;
	unconfirmed = 0;
	probed = 0;
	probing = false;
	sent = 0;
	/** `fastest` is the shortest known round trip. */
	constructor(fastest) {
		this.fastest = fastest;
	}
	/** Whether a signal whose value has so many bytes may be sent now. If so, it is counted. */
	admit(bytes) {
		if (this.unconfirmed >= this.size) return false;
		this.unconfirmed += bytes + signalOverhead;
		return true;
	}
	/** Returns true, once, if the owner must wait for probePause, call probe and send a Ping. Ask after admit and confirm. */
	wantsProbe() {
		if (this.probing || this.unconfirmed < probeFrom) return false;
		this.probing = true;
		return true;
	}
	/** Records that the Ping is sent now. */
	probe(now) {
		this.probed = this.unconfirmed;
		this.sent = now;
	}
	/** Records that its Pong has arrived. */
	confirm(now) {
		if (this.probed === 0) return;
		const took = now - this.sent;
		this.fastest = Math.min(this.fastest, took);
		const factor = Math.min((this.fastest + tolerated) / took, 1.25);
		this.size = Math.min(Math.max(factor * this.size, minWindow), maxWindow);
		this.unconfirmed -= this.probed;
		this.probed = 0;
		this.probing = false;
	}
};
init_esm();
init_wire();
var version = 2;
var earlyFrame = 16384;
var greetWithin = 8e3;
var doubtAfter = 3e3;
var answerWithin = 5e3;
var headStart = 2e3;
var askEvery = 3e4;
var Line = class {
	owner;
	clock = new Clock();
	welcome;
	away = 0;
	socket;
	timer;
	base = /* @__PURE__ */ new Uint8Array();
	allowance;
	probeTimer;
	over = false;
	heard = monotonic();
	sent = monotonic();
	open = 0;
	probed = 0;
	watched = false;
	due = 0;
	every;
	quiet;
	idle;
	constructor(open, owner, program, timeout, viewDeltas = true) {
		this.owner = owner;
		this.every = this.quiet = this.idle = timeout;
		this.socket = open({
			opened: () => {
				if (this.over) return;
				this.timer = setTimeout(() => this.end(/* @__PURE__ */ new Error("the gateway does not answer")), Math.min(greetWithin, timeout));
				this.send({
					case: "hello",
					value: {
						$typeName: "teahouse.v1.Hello",
						version,
						client: program,
						openTables: true,
						tableMoves: true,
						signals: true,
						...viewDeltas && { viewDeltas }
					}
				});
				owner.opened?.(this);
			},
			received: (data) => this.received(data),
			progressed: () => this.hear(),
			closed: (why) => this.end(why)
		});
	}
	/** Sends the call that logs in. */
	login(call) {
		this.ping();
		this.call(call);
	}
	/** Begins to watch the connection, once it is logged in. */
	watch() {
		clearTimeout(this.timer);
		const heartbeat = this.welcome?.heartbeatMs || 1e4;
		this.idle = this.welcome?.idleMs || 3e4;
		this.every = Math.min(heartbeat, this.idle / 2);
		this.quiet = heartbeat / 2 + headStart;
		this.watched = true;
		this.due = monotonic();
		this.beat();
	}
	/** Looks whether the gateway is there; also after the machine has slept. */
	beat() {
		if (this.over) return;
		clearTimeout(this.timer);
		this.timer = void 0;
		const now = monotonic();
		if (now - this.heard >= this.idle) {
			this.end(/* @__PURE__ */ new Error("the gateway is silent"));
			return;
		}
		const late = now - this.due > 1e3;
		if (this.heard > this.probed) this.probed = 0;
		let ask = now - this.sent >= this.every || now - this.clock.askedAt >= askEvery;
		const quietAt = this.heard + this.quiet;
		const doubted = this.open > 0 && this.open <= quietAt - headStart;
		if (now >= quietAt && !doubted) {
			this.open = quietAt - headStart;
			ask = true;
		}
		const since = this.open ? now - this.open : 0;
		if (since >= doubtAfter && (!this.probed || late)) {
			this.probed = now;
			ask = true;
			this.owner.doubted?.();
		} else if (since >= doubtAfter && now - this.probed >= answerWithin) {
			this.end(/* @__PURE__ */ new Error("the line is dead"));
			return;
		}
		if (ask) this.ping();
		this.lookIn(this.every - Math.min(now - this.sent, this.every));
		if (now < quietAt) this.lookIn(quietAt - now);
		if (this.probed) this.lookIn(this.probed + answerWithin - now);
		else if (this.open) this.lookIn(this.open + doubtAfter - now);
	}
	/** Whether the gateway has been asked for a sign of life and has not given one. */
	get doubtful() {
		return this.probed > 0 && this.open > 0;
	}
	/** Asks for a sign of life now, as when the machine's network has changed. */
	probe() {
		this.open ||= monotonic() - doubtAfter;
		this.beat();
	}
	/** Looks again after so many milliseconds, unless that is to be earlier. */
	lookIn(ms) {
		const due = monotonic() + Math.max(ms, 0);
		if (this.timer !== void 0 && this.due > monotonic() && this.due <= due) return;
		clearTimeout(this.timer);
		this.due = due;
		this.timer = setTimeout(() => {
			this.timer = void 0;
			this.beat();
		}, due - monotonic());
	}
	/** False: the message is longer than the gateway accepts, and was not sent. */
	call(call) {
		return this.send({
			case: "call",
			value: call
		});
	}
	/** False: the connection is congested, or the gateway has no signals. Throws if the value is too long. */
	signal(signal) {
		const [size, longest] = [signal.value.length, this.welcome?.maxSignal];
		if (longest === void 0) return false;
		if (size > longest) throw new Refused(Code.BAD_REQUEST, `the signal has ${size} bytes, but the gateway allows ${longest}`);
		this.allowance ??= new SignalWindow(this.clock.roundTrip() ?? 0);
		if (!this.allowance.admit(size)) return false;
		this.probeLater(this.allowance);
		return this.send({
			case: "signal",
			value: signal
		});
	}
	probeLater(allowance) {
		if (!allowance.wantsProbe()) return;
		this.probeTimer = setTimeout(() => {
			allowance.probe(monotonic());
			this.send({
				case: "ping",
				value: {
					$typeName: "teahouse.v1.Ping",
					nonce: probeNonce
				}
			});
		}, 100);
	}
	close() {
		this.over = true;
		clearTimeout(this.probeTimer);
		clearTimeout(this.timer);
		this.socket.close();
	}
	end(why) {
		if (this.over) return;
		this.close();
		this.owner.ended(this, why);
	}
	ping() {
		this.send({
			case: "ping",
			value: {
				$typeName: "teahouse.v1.Ping",
				nonce: this.clock.ping(monotonic())
			}
		});
	}
	send(body) {
		const data = toBinary(EnvelopeSchema, create(EnvelopeSchema, { body }));
		if (data.length > (this.welcome?.maxFrame || earlyFrame)) return false;
		this.sent = monotonic();
		const awaitsAnswer = body.case !== "pong";
		if (this.watched && !this.open && awaitsAnswer) {
			this.open = this.sent;
			this.lookIn(doubtAfter);
		}
		this.socket.send(data);
		return true;
	}
	hear() {
		const { doubtful } = this;
		this.heard = monotonic();
		this.open = this.probed = 0;
		if (doubtful) this.owner.doubted?.();
	}
	received(data) {
		if (this.over) return;
		this.hear();
		let body;
		try {
			({body} = fromBinary(EnvelopeSchema, data));
			if (body.case === "push") this.expand(body.value);
		} catch (cause) {
			this.end(new Undecodable("the gateway sent a message that cannot be decoded", { cause }));
			return;
		}
		switch (body.case) {
			case "ping":
				this.send({
					case: "pong",
					value: {
						$typeName: "teahouse.v1.Pong",
						nonce: body.value.nonce,
						timeMs: 0n
					}
				});
				return;
			case "pong":
				if (body.value.nonce === 0n && this.allowance) {
					this.allowance.confirm(this.heard);
					this.probeLater(this.allowance);
					return;
				}
				this.clock.pong(body.value, this.heard);
				this.owner.measured?.(this);
				return;
			case "bye":
				this.end(new Farewell(body.value));
				return;
			case "goingAway":
				if (this.away === 0) {
					this.away = this.heard + body.value.inMs;
					this.owner.goingAway(this);
				}
				return;
			case "welcome":
				if (this.welcome) break;
				this.welcome = body.value;
				clearTimeout(this.timer);
				this.timer = setTimeout(() => this.end(/* @__PURE__ */ new Error("the gateway does not let anybody in")), this.idle);
				this.owner.welcomed(this);
				return;
			case "reply":
				if (!this.welcome) break;
				this.owner.answered(this, body.value);
				return;
			case "push":
				if (!this.welcome) break;
				this.owner.pushed(this, body.value);
				return;
			case "signal":
				this.owner.signaled?.(this, body.value);
				return;
			case "signalsDropped":
				this.owner.signalsDropped?.(body.value);
				return;
		}
		this.end(/* @__PURE__ */ new Error(`the gateway sent an unexpected ${body.case ?? "message"}`));
	}
	/** Replaces a view delta with the whole payload. */
	expand(p) {
		if (p.coding === Push_Coding.DELTA) p.payload = patch(this.base, p.payload);
		if (p.coding) this.base = p.payload;
	}
	/** Returns a function that says when a push happened, by the monotonic clock: by the latest estimate of the gateway's, or else now. */
	when(p) {
		const { heard } = this;
		return () => Math.min(this.clock.local(p.timeMs) ?? heard, heard);
	}
};
var usually = 8e3;
var atMost = 4e4;
var mostOverdue = 2;
var measureAfter = 2e3;
var timedOut = () => /* @__PURE__ */ new Error("the gateway does not answer");
/** Opens another socket whenever the newest is overdue, and takes the first that opens. The oldest go on, because they have come furthest. */
function overlapping(open) {
	return (ears) => {
		const pending = /* @__PURE__ */ new Set();
		let newest;
		let next;
		let pause = 50;
		const stops = /* @__PURE__ */ new Map();
		const forget = (socket) => {
			clearTimeout(stops.get(socket));
			stops.delete(socket);
			pending.delete(socket);
		};
		const drop = (socket) => {
			forget(socket);
			socket.close();
		};
		const settle = () => {
			clearTimeout(next);
			pending.forEach(drop);
		};
		let winner;
		const failed = (socket, why) => {
			if (!pending.has(socket)) return;
			drop(socket);
			if (pending.size === 0) {
				settle();
				ears.closed(why);
			} else if (socket === newest) {
				clearTimeout(next);
				next = setTimeout(start, pause);
				pause = Math.min(2 * pause, usually);
			}
		};
		const start = () => {
			const socket = open({
				...ears,
				opened: () => {
					if (!pending.has(socket)) return;
					winner = socket;
					forget(socket);
					settle();
					ears.opened();
				},
				closed: (why) => socket === winner ? ears.closed(why) : failed(socket, why)
			});
			newest = socket;
			pending.add(socket);
			stops.set(socket, setTimeout(() => failed(socket, timedOut()), atMost));
			next = setTimeout(() => {
				if (pending.size > mostOverdue) drop(socket);
				start();
			}, usually);
		};
		start();
		return {
			send: (data) => (winner ?? newest).send(data),
			close: () => {
				settle();
				winner?.close();
			}
		};
	};
}
/**
* Opens one socket at a time, because a browser holds back a second one to the same server until the first has opened. An HTTP request
* to the site at `url` measures the link meanwhile, and a slow answer gives the socket more time.
*/
function measuring(url, open) {
	let limit = usually;
	let asking = false;
	const measure = async () => {
		if (asking) return;
		asking = true;
		const began = monotonic();
		const reply = await fetch(`${url}/version`, {
			cache: "no-store",
			credentials: "include",
			signal: AbortSignal.timeout(atMost)
		}).catch(() => void 0);
		asking = false;
		if (reply?.ok) limit = Math.min(Math.max(usually, 5 * (monotonic() - began)), atMost);
	};
	return (ears) => {
		const began = monotonic();
		const check = () => {
			if (monotonic() - began < limit) {
				timer = setTimeout(check, Math.min(measureAfter, began + limit - monotonic()));
				return;
			}
			socket.close();
			ears.closed(timedOut());
		};
		let timer = setTimeout(() => {
			measure();
			check();
		}, measureAfter);
		const socket = open({
			...ears,
			opened: () => {
				clearTimeout(timer);
				ears.opened();
			},
			closed: (why) => {
				clearTimeout(timer);
				ears.closed(why);
			}
		});
		return {
			send: (data) => socket.send(data),
			close: () => {
				clearTimeout(timer);
				socket.close();
			}
		};
	};
}
init_esm();
init_wire();
var shortestPause = 50;
var longestPause = 5e3;
var forgetRejectionsAfter = 3e4;
var checkClockEvery = 1e3;
var longestDoubt = 1500;
var Session = class {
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
	settling = false;
	faults = 0;
	rejections = 0;
	lastRejection = -1e400;
	times = /* @__PURE__ */ new WeakMap();
	doubtTimer;
	shownPing = 0;
	steps = new ClockSteps(() => this.cfg.clockJumped?.() ?? (() => void 0));
	clockTimer;
	constructor(cfg) {
		this.cfg = {
			connectTimeout: 2e4,
			random: Math.random,
			...cfg
		};
		this.open = cfg.site === void 0 ? overlapping(cfg.open) : measuring(cfg.site, cfg.open);
		const device = BigInt(Math.floor(this.cfg.random() * 2 ** 52)) + 1n;
		this.engine = new Engine({
			name: cfg.name,
			password: cfg.password,
			idToken: cfg.idToken,
			token: cfg.token,
			cookie: cfg.cookie,
			device,
			maxEvents: cfg.maxEvents ?? 1024
		});
		this.connect();
		this.clockTimer = setInterval(() => this.checkClock(), checkClockEvery);
	}
	/** Asks something of the engine and carries out what follows. */
	do(ask) {
		const result = ask(this.engine);
		this.settle();
		return result;
	}
	/** Sends a signal at a seat, as Line.signal does. It also returns false while the seat is not attached. */
	signal(seat, signal) {
		const after = seat.signalAfter;
		return after !== void 0 && !!this.line?.signal(create(SignalSchema, {
			...signal,
			after
		}));
	}
	/** When a push that was received happened: Date.now() of then. */
	when(p) {
		return toWall(this.times.get(p)?.() ?? monotonic());
	}
	/** Whether the clock has just jumped. After a sleep, `when` is wrong until a Pong has measured the gateway's clock again. */
	get timesInDoubt() {
		return this.doubtTimer !== void 0;
	}
	/** The shortest round trip lately in ms; 0 = not known. */
	get ping() {
		return this.line?.clock.roundTrip() ?? 0;
	}
	/** Whether it is logged in and the gateway answers. */
	get responsive() {
		return this.stage === "online" && this.line?.doubtful === false;
	}
	/** Connects at once if it waits, or looks whether the gateway is still there. */
	now() {
		if (this.nextTry > 0) this.connect();
		else if (this.stage === "online") this.line?.probe();
	}
	close() {
		this.stop(/* @__PURE__ */ new Error("the client was closed"));
	}
	/** After a jump, the Pong tells a step from a sleep, and shows that the connection has survived. */
	checkClock() {
		if (!this.steps.check() || this.stage !== "online") return;
		this.doubtTimer ??= setTimeout(() => this.endDoubt(), longestDoubt);
		this.line?.probe();
	}
	endDoubt() {
		if (!this.timesInDoubt) return;
		clearTimeout(this.doubtTimer);
		this.doubtTimer = void 0;
		this.cfg.timesKnown?.();
	}
	measured(line) {
		if (line !== this.line) return;
		this.steps.check();
		this.steps.measured(line.clock.offset());
		this.endDoubt();
		if (this.ping === this.shownPing) return;
		this.shownPing = this.ping;
		this.cfg.changed();
	}
	stop(why) {
		clearInterval(this.clockTimer);
		clearTimeout(this.doubtTimer);
		clearTimeout(this.timer);
		this.departure?.stop();
		this.line?.close();
		this.line = this.departure = void 0;
		this.nextTry = 0;
		this.stage = "ended";
		this.engine.end(why);
		this.settle();
	}
	connect() {
		clearTimeout(this.timer);
		this.nextTry = 0;
		this.stage = "connecting";
		this.line = this.dial({
			opened: () => {
				this.stage = "greeting";
				this.cfg.changed();
			},
			welcomed: (line) => {
				this.stage = "resuming";
				line.login(this.engine.loginCall());
				this.cfg.changed();
			},
			answered: (line, reply) => {
				let login;
				try {
					login = Engine.loggedIn(reply);
				} catch (err) {
					line.close();
					this.lost(line, err);
					return;
				}
				this.up(line, login);
			},
			ended: (line, why) => this.lost(line, why)
		});
		this.cfg.changed();
	}
	/** Opens a connection; what comes over it counts once it is the session's. */
	dial(owner) {
		return new Line(this.open, {
			...owner,
			answered: (line, reply) => line === this.line && this.stage === "online" ? this.do((e) => e.reply(reply)) : owner.answered(line, reply),
			ended: (line, why) => line === this.line ? this.lost(line, why) : owner.ended(line, why),
			pushed: (line, push) => {
				this.checkClock();
				if (line !== this.line) return;
				this.times.set(push, line.when(push));
				this.do((e) => e.push(push));
			},
			signaled: (line, signal) => {
				if (line === this.line) this.do((e) => e.signal(signal));
			},
			signalsDropped: this.cfg.signalsDropped,
			doubted: () => this.cfg.changed(),
			measured: (line) => this.measured(line),
			goingAway: (line) => {
				if (line === this.line && this.stage === "online") this.departure ??= new Departure(this, line);
			}
		}, this.cfg.program, this.cfg.connectTimeout, this.cfg.viewDeltas);
	}
	up(line, login) {
		this.line = line;
		this.stage = "online";
		this.failures = 0;
		this.since = Date.now();
		this.lastEnd = void 0;
		line.watch();
		this.do((e) => e.up(login));
		if (line.away > 0) this.departure = new Departure(this, line);
	}
	/** Another gateway has taken over. */
	moved(line, login) {
		const old = this.line;
		this.departure = void 0;
		this.up(line, login);
		old?.close();
	}
	/** A connection, or the attempt to get one, has ended. */
	lost(line, why) {
		if (line !== this.line) return;
		if (this.departure) {
			why = this.departure.ended(why);
			if (why === void 0) return;
			this.departure = void 0;
		}
		this.line = void 0;
		this.lastEnd = why;
		if (this.stage === "online") {
			this.since = Date.now();
			this.engine.down(why instanceof Error ? why.message : String(why));
			if (why instanceof Undecodable) {
				this.engine.current?.fault(why);
				this.failures = this.faults++;
			} else this.faults = 0;
		}
		const { wait, final } = this.engine.comeBack(why);
		if (final) {
			this.stop(final);
			return;
		}
		const least = why instanceof Farewell && why.rejected ? this.afterRejection() : 0;
		const pause = Math.max(wait, least) + this.pause(this.failures++);
		this.stage = "connecting";
		this.nextTry = Date.now() + pause;
		this.timer = setTimeout(() => this.connect(), pause);
		this.settle();
		this.cfg.changed();
	}
	/** Counts one more rejection, and returns the minimum wait before reconnecting. */
	afterRejection() {
		if (monotonic() - this.lastRejection > forgetRejectionsAfter) this.rejections = 0;
		this.lastRejection = monotonic();
		this.rejections++;
		return Math.min(125 * 2 ** this.rejections, longestPause);
	}
	/** A random part of a span that doubles with each failure. */
	pause(failures) {
		return this.cfg.random() * Math.min(shortestPause * 2 ** Math.min(failures, 20), longestPause);
	}
	/** Carries out what the engine wants. */
	settle() {
		if (this.settling) return;
		this.settling = true;
		let changed = false;
		try {
			for (;;) {
				const out = this.engine.take();
				changed ||= out.changed;
				if (out.calls.length + out.timers.length + out.done.length + out.notices.length === 0) break;
				for (const call of out.calls) if (this.line?.call(call) === false) this.engine.reply(create(ReplySchema, {
					id: call.id,
					code: Code.FRAME_TOO_LONG,
					detail: "longer than the gateway accepts"
				}));
				for (const t of out.timers) setTimeout(() => {
					t.fire();
					this.settle();
				}, t.after);
				for (const done of out.done) done();
				for (const n of out.notices) this.cfg.told?.(n);
			}
		} finally {
			this.settling = false;
		}
		if (changed) {
			this.departure?.changed();
			this.cfg.changed();
		}
	}
};
init_wire();
var maxKept = 4 << 20;
var decoder = new TextDecoder();
var Signals = class {
	announce;
	listeners = /* @__PURE__ */ new Set();
	kept = [];
	bytes = 0;
	/** `announce` runs before listeners get a message from the gateway. */
	constructor(announce) {
		this.announce = announce;
	}
	/** Adds a listener, and first passes it the kept signals so far. */
	listen(run) {
		for (const { seat, text } of this.kept) notify([run], {
			kind: "signal",
			value: JSON.parse(text),
			seat,
			kept: true
		});
		this.listeners.add(run);
		return () => this.listeners.delete(run);
	}
	received({ seat, value, clear, number }) {
		if (clear) {
			this.forget(seat);
			this.tell({
				kind: "cleared",
				seat
			});
			return;
		}
		const [text, kept] = [decoder.decode(value), number !== 0n];
		let parsed;
		try {
			parsed = JSON.parse(text);
		} catch {
			return;
		}
		this.announce();
		if (kept) this.keep(seat, text);
		notify(this.listeners, {
			kind: "signal",
			value: parsed,
			seat,
			kept
		});
	}
	dropped({ reason, count }) {
		this.tell({
			kind: "dropped",
			reason: SignalsDropped_Reason[reason] ?? "UNREACHABLE",
			count
		});
	}
	keep(seat, text) {
		if (this.bytes > maxKept) return;
		this.kept.push({
			seat,
			text
		});
		this.bytes += costOf(text.length);
	}
	forget(seat) {
		this.kept = this.kept.filter((signal) => signal.seat !== seat);
		this.bytes = this.kept.reduce((sum, { text }) => sum + costOf(text.length), 0);
	}
	/** Voids the kept signals of all seats, because another hand or table is shown. Listeners learn it before they see that. */
	end() {
		const seats = new Set(this.kept.map(({ seat }) => seat));
		[this.kept, this.bytes] = [[], 0];
		for (const seat of seats) notify(this.listeners, {
			kind: "cleared",
			seat
		});
	}
	tell(news) {
		this.announce();
		notify(this.listeners, news);
	}
};
/** The least time between two checks of the holder. The cluster's report of it lags by less. */
var CHECK_EVERY_MS = 1e3;
var CHECKS = 3;
var RELOAD_MS$1 = 2e3;
var MISSED_MS = 6e4;
var Claim = class {
	holds = false;
	lost;
	attended = false;
	returnedAt = -1e400;
	notBefore = -1e400;
	wish;
	/** When to check the holder and call `checked`; undefined = there is no cause. */
	get due() {
		return this.wish?.at;
	}
	/** The page has loaded or come into view. A page that loads in the background takes only a free session. */
	opened(now, visible) {
		this.attended ||= visible;
		if (this.holds) this.returnedAt = now;
		else this.want(now, CHECKS, visible);
	}
	/** The player has clicked, typed or focused the page. */
	touched(now) {
		this.attended = true;
		this.needed(now);
	}
	/** The page has a new use for the session. A program can cause that, so it counts only after an action of the player. */
	needed(now) {
		if (this.attended) this.want(now, 1, true);
	}
	/** The tab that held the session has closed or crashed. The jitter, from 0 to 1, keeps several tabs from all taking over. */
	abandoned(now, visible, jitter) {
		if (!this.wish?.displaces) this.wish = void 0;
		this.want(now + RELOAD_MS$1 + (visible ? 0 : 1e3) + jitter * 1e3, CHECKS, false);
	}
	/** Takes the result of a check, and returns whether to take the session now. */
	checked(now, holder, page) {
		const { wish } = this;
		if (!wish) return false;
		const playerIsHere = wish.displaces && page.visible;
		if (holder === "nobody" || playerIsHere && this.mayDisplace(holder, page.needsSession)) return true;
		this.notBefore = now + CHECK_EVERY_MS;
		const mayBeLeaving = holder === "live" && this.lost === "live";
		const undecided = holder === "unknown" || mayBeLeaving;
		this.wish = wish.checks > 1 ? {
			at: this.notBefore,
			checks: wish.checks - 1,
			displaces: wish.displaces && undecided
		} : void 0;
		return false;
	}
	/** A seat follows the player between two tabs that have both had it. Any other page must ask for it. */
	mayDisplace(holder, needsSession) {
		if (holder === "idle") return needsSession || this.lost !== void 0;
		return holder === "hidden" && needsSession && this.lost === "live";
	}
	/** The page has started a session, after `checked` or at the player's request. */
	took() {
		this.holds = true;
		this.wish = void 0;
	}
	/**
	* Another page has taken the session, or a login has ended it and left it free. A page that was frozen or offline learns that only
	* after the player has returned to it, and that return still counts.
	*/
	superseded(now, stake, onReconnect) {
		this.lost = stake;
		const returned = now - this.returnedAt < (onReconnect ? MISSED_MS : CHECK_EVERY_MS);
		const { attended } = this;
		this.holds = this.attended = false;
		this.returnedAt = -1e400;
		this.notBefore = onReconnect ? now : now + CHECK_EVERY_MS;
		if (returned) this.opened(now, true);
		else if (attended) this.want(now + CHECK_EVERY_MS, CHECKS, false);
	}
	want(at, checks, displaces) {
		if (this.holds) return;
		const { wish } = this;
		this.wish = {
			at: Math.max(Math.min(at, wish?.at ?? at), this.notBefore),
			checks: Math.max(checks, wish?.checks ?? 0),
			displaces: displaces || !!wish?.displaces
		};
	}
};
init_codegenv2();
init_chat_pb();
init_people_pb();
/**
* Describes the file pkg/wire/wirepb/social.proto.
*/
var file_pkg_wire_wirepb_social = /*@__PURE__*/ fileDesc("Chxwa2cvd2lyZS93aXJlcGIvc29jaWFsLnByb3RvEgt0ZWFob3VzZS52MSIhChBFbnRlckNoYXRSZXF1ZXN0Eg0KBWxpbWl0GAEgASgNIlcKDkVudGVyQ2hhdFJlcGx5EiQKBWxpbmVzGAEgAygLMhUudGVhaG91c2UudjEuQ2hhdExpbmUSDAoEbGFzdBgCIAEoBBIRCglmb3JnZXRmdWwYAyABKAgiEgoQTGVhdmVDaGF0UmVxdWVzdCIQCg5MZWF2ZUNoYXRSZXBseSJfCgpTYXlSZXF1ZXN0EgoKAnRvGAEgASgEEgwKBHRleHQYAiABKAkSKgoFZW1vdGUYAyABKA4yGy50ZWFob3VzZS52MS5DaGF0TGluZS5FbW90ZRILCgNrZXkYBCABKAYiLwoIU2F5UmVwbHkSIwoEbGluZRgBIAEoCzIVLnRlYWhvdXNlLnYxLkNoYXRMaW5lIkoKDExpbmVzUmVxdWVzdBIMCgR3aXRoGAEgASgEEg0KBWFmdGVyGAIgASgEEg4KBmJlZm9yZRgDIAEoBBINCgVsaW1pdBgEIAEoDSJPCgpMaW5lc1JlcGx5EiQKBWxpbmVzGAEgAygLMhUudGVhaG91c2UudjEuQ2hhdExpbmUSDQoFdW50aWwYAiABKAQSDAoEbGFzdBgDIAEoBCIvCgtTYWlkUmVxdWVzdBIMCgRmcm9tGAEgASgGEhIKCmluX21hdGNoZXMYAiABKAgiUAoJU2FpZFJlcGx5EiQKBWxpbmVzGAEgAygLMhUudGVhaG91c2UudjEuQ2hhdExpbmUSDAoEbmV4dBgCIAEoBhIPCgdtYXRjaGVzGAMgAygEIi0KDFRhbGtzUmVxdWVzdBIPCgd0aW1lX21zGAEgASgDEgwKBHdpdGgYAiABKAQiRgoKVGFsa3NSZXBseRIgCgV0YWxrcxgBIAMoCzIRLnRlYWhvdXNlLnYxLlRhbGsSFgoObXV0ZWRfdW50aWxfbXMYAiABKAMiUQoEVGFsaxIMCgR3aXRoGAEgASgEEgwKBG5hbWUYAiABKAkSDAoEbGFzdBgDIAEoBBIOCgZ1bnJlYWQYBCABKA0SDwoHdGltZV9tcxgFIAEoAyIfCg9SZWFkVGFsa1JlcXVlc3QSDAoEd2l0aBgBIAEoBCIPCg1SZWFkVGFsa1JlcGx5IiwKDEJsb2NrUmVxdWVzdBIOCgZwbGF5ZXIYASABKAQSDAoEdW5kbxgCIAEoCCIMCgpCbG9ja1JlcGx5IhAKDkJsb2NrZWRSZXF1ZXN0IjQKDEJsb2NrZWRSZXBseRIkCgdwbGF5ZXJzGAEgAygLMhMudGVhaG91c2UudjEuUGVyc29uIj8KEVJlcG9ydExpbmVSZXF1ZXN0EgwKBHdpdGgYASABKAQSDgoGbnVtYmVyGAIgASgEEgwKBHRleHQYAyABKAkiEQoPUmVwb3J0TGluZVJlcGx5IhAKDkZyaWVuZHNSZXF1ZXN0IjQKDEZyaWVuZHNSZXBseRIkCgdmcmllbmRzGAEgAygLMhMudGVhaG91c2UudjEuRnJpZW5kIjAKEEFza0ZyaWVuZFJlcXVlc3QSDgoGcGxheWVyGAEgASgEEgwKBG5hbWUYAiABKAkiEAoOQXNrRnJpZW5kUmVwbHkiIwoRRHJvcEZyaWVuZFJlcXVlc3QSDgoGcGxheWVyGAEgASgEIhEKD0Ryb3BGcmllbmRSZXBseSItCg1JbnZpdGVSZXF1ZXN0Eg4KBnBsYXllchgBIAEoBBIMCgRyb29tGAIgASgNIhwKC0ludml0ZVJlcGx5Eg0KBXRoZXJlGAEgASgIIh8KDVBlcnNvblJlcXVlc3QSDgoGcGxheWVyGAEgASgEIuABCgtQZXJzb25SZXBseRIOCgZwbGF5ZXIYASABKAQSDAoEbmFtZRgCIAEoCRIOCgZyYXRpbmcYAyABKAMSDQoFc2NvcmUYBCABKAMSDQoFaGFuZHMYBSABKAQSJgoFbW9kZXMYBiADKAsyFy50ZWFob3VzZS52MS5Nb2RlUmVjb3JkEicKBnJlY2VudBgHIAMoCzIXLnRlYWhvdXNlLnYxLlB1YmxpY0hhbmQSIwoGZnJpZW5kGAggASgLMhMudGVhaG91c2UudjEuRnJpZW5kEg8KB2Jsb2NrZWQYCSABKAgiOQoKTW9kZVJlY29yZBIMCgRtb2RlGAEgASgJEg4KBnJhdGluZxgCIAEoAxINCgVzY29yZRgDIAEoAyJECgpQdWJsaWNIYW5kEg0KBXF1ZXVlGAEgASgJEg0KBXNjb3JlGAIgASgDEhgKEGZpbmlzaGVkX3VuaXhfbXMYAyABKAMiDQoLTmV3c1JlcXVlc3QiLAoJTmV3c1JlcGx5Eh8KBG5ld3MYASADKAsyES50ZWFob3VzZS52MS5OZXdzQiFaH3RlYWhvdXNlL3BrZy93aXJlL3dpcmVwYjt3aXJlcGJiBnByb3RvMw", [file_pkg_wire_wirepb_chat, file_pkg_wire_wirepb_people]);
/**
* Describes the message teahouse.v1.EnterChatRequest.
* Use `create(EnterChatRequestSchema)` to create a new message.
*/
var EnterChatRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_social, 0);
/**
* Describes the message teahouse.v1.EnterChatReply.
* Use `create(EnterChatReplySchema)` to create a new message.
*/
var EnterChatReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_social, 1);
/**
* Describes the message teahouse.v1.LeaveChatRequest.
* Use `create(LeaveChatRequestSchema)` to create a new message.
*/
var LeaveChatRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_social, 2);
/**
* Describes the message teahouse.v1.LeaveChatReply.
* Use `create(LeaveChatReplySchema)` to create a new message.
*/
var LeaveChatReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_social, 3);
/**
* Describes the message teahouse.v1.SayRequest.
* Use `create(SayRequestSchema)` to create a new message.
*/
var SayRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_social, 4);
/**
* Describes the message teahouse.v1.SayReply.
* Use `create(SayReplySchema)` to create a new message.
*/
var SayReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_social, 5);
/**
* Describes the message teahouse.v1.LinesRequest.
* Use `create(LinesRequestSchema)` to create a new message.
*/
var LinesRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_social, 6);
/**
* Describes the message teahouse.v1.LinesReply.
* Use `create(LinesReplySchema)` to create a new message.
*/
var LinesReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_social, 7);
/**
* Describes the message teahouse.v1.SaidRequest.
* Use `create(SaidRequestSchema)` to create a new message.
*/
var SaidRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_social, 8);
/**
* Describes the message teahouse.v1.SaidReply.
* Use `create(SaidReplySchema)` to create a new message.
*/
var SaidReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_social, 9);
/**
* Describes the message teahouse.v1.TalksRequest.
* Use `create(TalksRequestSchema)` to create a new message.
*/
var TalksRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_social, 10);
/**
* Describes the message teahouse.v1.TalksReply.
* Use `create(TalksReplySchema)` to create a new message.
*/
var TalksReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_social, 11);
/**
* Describes the message teahouse.v1.Talk.
* Use `create(TalkSchema)` to create a new message.
*/
var TalkSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_social, 12);
/**
* Describes the message teahouse.v1.ReadTalkRequest.
* Use `create(ReadTalkRequestSchema)` to create a new message.
*/
var ReadTalkRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_social, 13);
/**
* Describes the message teahouse.v1.ReadTalkReply.
* Use `create(ReadTalkReplySchema)` to create a new message.
*/
var ReadTalkReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_social, 14);
/**
* Describes the message teahouse.v1.BlockRequest.
* Use `create(BlockRequestSchema)` to create a new message.
*/
var BlockRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_social, 15);
/**
* Describes the message teahouse.v1.BlockReply.
* Use `create(BlockReplySchema)` to create a new message.
*/
var BlockReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_social, 16);
/**
* Describes the message teahouse.v1.BlockedRequest.
* Use `create(BlockedRequestSchema)` to create a new message.
*/
var BlockedRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_social, 17);
/**
* Describes the message teahouse.v1.BlockedReply.
* Use `create(BlockedReplySchema)` to create a new message.
*/
var BlockedReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_social, 18);
/**
* Describes the message teahouse.v1.ReportLineRequest.
* Use `create(ReportLineRequestSchema)` to create a new message.
*/
var ReportLineRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_social, 19);
/**
* Describes the message teahouse.v1.ReportLineReply.
* Use `create(ReportLineReplySchema)` to create a new message.
*/
var ReportLineReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_social, 20);
/**
* Describes the message teahouse.v1.FriendsRequest.
* Use `create(FriendsRequestSchema)` to create a new message.
*/
var FriendsRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_social, 21);
/**
* Describes the message teahouse.v1.FriendsReply.
* Use `create(FriendsReplySchema)` to create a new message.
*/
var FriendsReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_social, 22);
/**
* Describes the message teahouse.v1.AskFriendRequest.
* Use `create(AskFriendRequestSchema)` to create a new message.
*/
var AskFriendRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_social, 23);
/**
* Describes the message teahouse.v1.AskFriendReply.
* Use `create(AskFriendReplySchema)` to create a new message.
*/
var AskFriendReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_social, 24);
/**
* Describes the message teahouse.v1.DropFriendRequest.
* Use `create(DropFriendRequestSchema)` to create a new message.
*/
var DropFriendRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_social, 25);
/**
* Describes the message teahouse.v1.DropFriendReply.
* Use `create(DropFriendReplySchema)` to create a new message.
*/
var DropFriendReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_social, 26);
/**
* Describes the message teahouse.v1.InviteRequest.
* Use `create(InviteRequestSchema)` to create a new message.
*/
var InviteRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_social, 27);
/**
* Describes the message teahouse.v1.InviteReply.
* Use `create(InviteReplySchema)` to create a new message.
*/
var InviteReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_social, 28);
/**
* Describes the message teahouse.v1.PersonRequest.
* Use `create(PersonRequestSchema)` to create a new message.
*/
var PersonRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_social, 29);
/**
* Describes the message teahouse.v1.PersonReply.
* Use `create(PersonReplySchema)` to create a new message.
*/
var PersonReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_social, 30);
/**
* Describes the message teahouse.v1.ModeRecord.
* Use `create(ModeRecordSchema)` to create a new message.
*/
var ModeRecordSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_social, 31);
/**
* Describes the message teahouse.v1.PublicHand.
* Use `create(PublicHandSchema)` to create a new message.
*/
var PublicHandSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_social, 32);
/**
* Describes the message teahouse.v1.NewsRequest.
* Use `create(NewsRequestSchema)` to create a new message.
*/
var NewsRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_social, 33);
/**
* Describes the message teahouse.v1.NewsReply.
* Use `create(NewsReplySchema)` to create a new message.
*/
var NewsReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_social, 34);
init_esm();
init_people_pb();
init_wire();
var ANSWER_MS = 150;
var PRESENCE_MS = 3e3;
var ROLL_CALL_MS = 3e3;
var GIVE_WAY_MS = 5e3;
var READ_EVERY_MS = 15e3;
var sleep = (ms) => new Promise((done) => setTimeout(done, ms));
var Sharing = class {
	tab;
	api;
	owner;
	claim = new Claim();
	player = 0n;
	standby;
	sibling;
	reports = 0;
	checking = false;
	waiting = [];
	loginChanged = false;
	givesWayUntil = 0;
	checkTimer;
	timers = [];
	deafen;
	constructor(tab, api, owner) {
		this.tab = tab;
		this.api = api;
		this.owner = owner;
		this.deafen = tab.listen((event) => this.happened(event), (message) => this.received(message));
	}
	/** Whether a player is logged in whose session this page does not hold. */
	get waits() {
		return this.player !== 0n && !this.claim.holds;
	}
	/** Starts the session of a page that has learned its player, or puts the page on standby. `loaded` is false after a login in another tab. */
	async begin(player, loaded) {
		if (player === this.player) return;
		this.reset(player);
		this.claim.opened(monotonic(), loaded && this.tab.visible());
		if (monotonic() < this.givesWayUntil) {
			this.show("live");
			return this.schedule();
		}
		if (this.tab.inherits(`${player}`)) return this.owner.start();
		await this.nextCheck();
	}
	/** Stands by after a login that found a live seat or ticket. The login has superseded their page, which gets time to resume. */
	giveWay(player) {
		this.givesWayUntil = monotonic() + GIVE_WAY_MS;
		this.reset(0n);
		this.begin(player, true);
		this.announce("wait");
	}
	/** Tries to get the session for a call, without taking a live seat. */
	async demand() {
		this.claim.needed(monotonic());
		if (this.claim.due !== void 0) await this.nextCheck();
	}
	/** Records that the page has started a session. */
	took(player) {
		this.player = player;
		this.givesWayUntil = 0;
		this.claim.took();
		this.stop();
		this.report();
	}
	superseded(stake, onReconnect) {
		this.claim.superseded(monotonic(), stake, onReconnect);
		this.show(stake);
		this.schedule();
		if (this.loginChanged) this.owner.identify();
		this.loginChanged = false;
	}
	/** Records that nobody is logged in on this page any more. */
	loggedOut() {
		const { loginChanged } = this;
		this.reset(0n);
		if (loginChanged) this.owner.identify();
	}
	announce(kind) {
		this.tab.post({
			kind,
			player: `${this.player}`
		});
	}
	close() {
		if (this.claim.holds) this.announce("closed");
		this.reset(0n);
		this.deafen();
	}
	reset(player) {
		this.stop();
		this.player = player;
		this.claim = new Claim();
		this.loginChanged = false;
	}
	stop() {
		clearTimeout(this.checkTimer);
		for (const timer of this.timers.splice(0)) clearInterval(timer);
		this.standby = this.sibling = void 0;
		this.wake();
	}
	wake() {
		for (const done of this.waiting.splice(0)) done();
	}
	happened(event) {
		if (this.player === 0n) return;
		if (event === "closing") return this.release();
		if (event === "shown") this.claim.opened(monotonic(), true);
		if (event === "touched") this.claim.touched(monotonic());
		if (event === "navigated") this.claim.needed(monotonic());
		this.schedule();
	}
	release() {
		if (!this.claim.holds) return;
		if (this.owner.stake() !== "unknown") this.tab.bequeath(`${this.player}`);
		this.announce("closed");
	}
	received(message) {
		if (message.kind === "wait" && !this.claim.holds) {
			this.givesWayUntil = monotonic() + GIVE_WAY_MS + CHECK_EVERY_MS / 2;
			this.schedule();
		}
		if (message.kind === "login") {
			this.loginChanged = this.claim.holds;
			if (!this.claim.holds) this.owner.identify();
		}
		if (message.player !== `${this.player}`) return;
		if (message.kind === "who" && this.claim.holds) this.report();
		if (message.kind === "holds") {
			this.sibling = message.holder;
			this.reports++;
		}
		if (message.kind === "closed") this.abandoned();
		if (message.kind === "news" && this.standby) this.list();
	}
	report() {
		const stake = this.owner.stake();
		const holder = stake === "live" && !this.tab.visible() ? "hidden" : stake;
		this.tab.post({
			kind: "holds",
			player: `${this.player}`,
			holder
		});
	}
	abandoned() {
		this.sibling = void 0;
		this.claim.abandoned(monotonic(), this.tab.visible(), Math.random());
		this.schedule();
	}
	nextCheck() {
		this.schedule();
		return new Promise((done) => this.waiting.push(done));
	}
	schedule() {
		clearTimeout(this.checkTimer);
		const { due } = this.claim;
		if (due !== void 0 && !this.checking) this.checkTimer = setTimeout(() => void this.check(), Math.max(due, this.givesWayUntil) - monotonic());
	}
	async check() {
		const { claim } = this;
		this.checking = true;
		const holder = await this.findHolder();
		this.checking = false;
		if (claim === this.claim && this.waits) {
			const demanded = this.waiting.length > 0 && !!this.standby;
			const page = {
				visible: this.tab.visible(),
				needsSession: demanded || this.tab.needsSession()
			};
			if (claim.checked(monotonic(), holder, page)) this.owner.start();
			else this.show(holder);
			this.wake();
		}
		this.schedule();
	}
	/** Another tab knows more than the cluster, which sees neither a room nor whether a page is in view. */
	async findHolder() {
		const { reports } = this;
		const early = this.sibling ? void 0 : this.askCluster();
		const presence = await this.askTabs() ? "unknown" : await (early ?? this.askCluster());
		return this.reports === reports ? presence : this.sibling ?? "unknown";
	}
	/** Returns whether a tab answers that it holds the session. */
	async askTabs() {
		const { reports } = this;
		this.announce("who");
		await sleep(ANSWER_MS);
		return this.reports !== reports;
	}
	/** Notices a crashed tab. */
	async rollCall() {
		if (!this.sibling) return;
		if (await this.askTabs()) await this.updateReason();
		else this.abandoned();
	}
	/** Keeps the standby's reason current. A device that is gone may be reconnecting, so it keeps its seat. */
	async updateReason() {
		const { timers } = this;
		if (!this.tab.visible() || monotonic() < this.givesWayUntil) return;
		const holder = this.sibling ?? await this.askCluster("unknown");
		if (this.standby && timers === this.timers && this.standby.reason !== reasons[holder]) this.show(holder);
	}
	/** Reads the player's presence. A reply without one counts as `unreported`: by default, the page connects. */
	askCluster(unreported = "nobody") {
		const asked = read$2(this.api, "player.profile", PersonRequestSchema, { player: this.player }, PersonReplySchema).then(({ friend }) => friend ? holders[friend.presence] ?? "live" : unreported, (err) => {
			const code = codeOf(err);
			if (isNobody(code)) this.owner.identify();
			return code === Code.NOT_FOUND || code === Code.UNKNOWN_METHOD ? unreported : "unknown";
		});
		return new Promise((done) => {
			const timer = setTimeout(() => done("unknown"), PRESENCE_MS);
			asked.then(done).finally(() => clearTimeout(timer));
		});
	}
	show(holder) {
		const first = !this.standby;
		this.standby = {
			turns: 0,
			...this.standby,
			reason: reasons[holder]
		};
		this.owner.show(this.standby);
		if (!first) return;
		this.timers = [setInterval(() => void Promise.all([this.list(), this.updateReason()]), READ_EVERY_MS), setInterval(() => void this.rollCall(), ROLL_CALL_MS)];
		this.list();
	}
	/** Reads the player's matches, and reports what the session's notices would have. */
	async list() {
		const { timers } = this;
		let list;
		try {
			list = await read$2(this.api, "match.list", MatchListRequestSchema, {}, MatchListReplySchema);
		} catch (err) {
			if (isNobody(codeOf(err))) this.owner.identify();
			return;
		}
		if (!this.standby || timers !== this.timers) return;
		const before = this.standby.list;
		this.standby = {
			...this.standby,
			list,
			turns: list.matches.filter(isTurn).length
		};
		this.owner.show(this.standby);
		for (const told of before ? changes(before, list) : []) this.owner.tell(told);
	}
};
var holders = {
	[Friend_Presence.AWAY]: "nobody",
	[Friend_Presence.ONLINE]: "idle"
};
var reasons = {
	nobody: "closed",
	idle: "elsewhere",
	hidden: "playing",
	live: "playing",
	unknown: "unknown"
};
var isTurn = (m) => m.state === Match_State.OPEN && m.yourTurn;
/** The notices for the matches that have started, finished or reached the player's turn between two lists. */
function changes(before, after) {
	return after.matches.flatMap((match) => {
		const old = before.matches.find(({ id }) => id === match.id);
		const notice = (kind) => [{
			case: "matchChanged",
			value: create(MatchChangedSchema, {
				kind,
				id: match.id,
				deadlineUnixMs: match.deadlineUnixMs
			})
		}];
		if (match.state === Match_State.FINISHED) return old && old.state !== Match_State.FINISHED ? notice(MatchChanged_Kind.FINISHED) : [];
		const newTurn = isTurn(match) && !(old && isTurn(old));
		return [...old ? [] : notice(MatchChanged_Kind.STARTED), ...newTurn ? notice(MatchChanged_Kind.YOUR_TURN) : []];
	});
}
var subprotocol = "teahouse.v1";
var closeWithin = 500;
var morePart = 43;
var lastPart = 46;
var longestEnvelope = 16 << 20;
/** Returns the handler of one socket's messages, which joins parts. It returns false if they exceed any Envelope. */
function joiner(ears) {
	let parts = [];
	let size = 0;
	return (message) => {
		if (message[0] !== morePart && message[0] !== lastPart) {
			ears.received(message);
			return true;
		}
		size += message.length - 1;
		if (size > longestEnvelope) return false;
		parts.push(message.subarray(1));
		if (message[0] === morePart) {
			ears.progressed?.();
			return true;
		}
		const envelope = new Uint8Array(size);
		let offset = 0;
		for (const part of parts) {
			envelope.set(part, offset);
			offset += part.length;
		}
		[parts, size] = [[], 0];
		ears.received(envelope);
		return true;
	};
}
/** Opens sockets at an address such as wss://teahouse.example/ws. */
function webSocket$1(url, make = (u, p) => new WebSocket(u, p)) {
	return (ears) => {
		const ws = make(`${url}${url.includes("?") ? "&" : "?"}parts=1`, subprotocol);
		const take = joiner(ears);
		const close = () => {
			ws.close();
			if (!ws.terminate) return;
			setTimeout(() => ws.terminate?.(), closeWithin).unref?.();
		};
		ws.binaryType = "arraybuffer";
		ws.onopen = () => ears.opened();
		ws.onmessage = (e) => {
			if (e.data instanceof ArrayBuffer && take(new Uint8Array(e.data))) return;
			end("the gateway sent a message that cannot be decoded");
			close();
		};
		const end = (why) => {
			if (!ws.onclose) return;
			ws.onopen = ws.onmessage = ws.onclose = null;
			ears.closed(new Error(why || "the connection broke"));
		};
		ws.onclose = (e) => end(e.reason);
		ws.onerror = (e) => end(e.message);
		return {
			send: (data) => {
				if (ws.readyState === 1) ws.send(data);
			},
			close: () => {
				ws.onopen = ws.onmessage = ws.onclose = null;
				close();
			}
		};
	};
}
var file_pkg_gomoku_gomokupb_gomoku, MoveSchema$1, EventSchema$1, ViewSchema$1;
var init_gomoku_pb = __esmMin((() => {
	init_codegenv2();
	/**
	* Describes the file pkg/gomoku/gomokupb/gomoku.proto.
	*/
	file_pkg_gomoku_gomokupb_gomoku = /*@__PURE__*/ fileDesc("CiBwa2cvZ29tb2t1L2dvbW9rdXBiL2dvbW9rdS5wcm90bxISdGVhaG91c2UuZ29tb2t1LnYxImoKBE1vdmUSKgoFcGxhY2UYASABKAsyGS50ZWFob3VzZS5nb21va3UudjEuUG9pbnRIABIsCgZyZXNpZ24YAiABKAsyGi50ZWFob3VzZS5nb21va3UudjEuUmVzaWduSABCCAoGYW5zd2VyIh0KBVBvaW50EgkKAXgYASABKA0SCQoBeRgCIAEoDSIICgZSZXNpZ24ikwEKBUV2ZW50EioKBWJlZ3VuGAEgASgLMhkudGVhaG91c2UuZ29tb2t1LnYxLkJlZ3VuSAASLAoGcGxhY2VkGAIgASgLMhoudGVhaG91c2UuZ29tb2t1LnYxLlBsYWNlZEgAEigKBG92ZXIYAyABKAsyGC50ZWFob3VzZS5nb21va3UudjEuT3ZlckgAQgYKBGJvZHkiJAoFQmVndW4SDAoEc2l6ZRgBIAEoDRINCgVibGFjaxgCIAEoDSJACgZQbGFjZWQSDAoEc2VhdBgBIAEoDRIoCgVwb2ludBgCIAEoCzIZLnRlYWhvdXNlLmdvbW9rdS52MS5Qb2ludCLSAQoET3ZlchIvCgZyZWFzb24YASABKA4yHy50ZWFob3VzZS5nb21va3UudjEuT3Zlci5SZWFzb24SEwoGd2lubmVyGAIgASgNSACIAQESJwoEbGluZRgDIAMoCzIZLnRlYWhvdXNlLmdvbW9rdS52MS5Qb2ludCJQCgZSZWFzb24SFgoSUkVBU09OX1VOU1BFQ0lGSUVEEAASBwoDUk9XEAESCAoERlVMTBACEgwKCFJFU0lHTkVEEAMSDQoJVElNRURfT1VUEARCCQoHX3dpbm5lciIOCgZQcm9tcHRKBAgBEAIioQEKBFZpZXcSDAoEc2l6ZRgBIAEoDRINCgVibGFjaxgCIAEoDRIpCgZzdG9uZXMYAyADKAsyGS50ZWFob3VzZS5nb21va3UudjEuUG9pbnQSEQoEdHVybhgEIAEoDUgAiAEBEg0KBWV4YWN0GAUgASgIEiYKBG92ZXIYBiABKAsyGC50ZWFob3VzZS5nb21va3UudjEuT3ZlckIHCgVfdHVybiJpCgVTdGF0ZRINCgVydWxlcxgBIAEoCRIOCgZkZWFsZXIYAiABKA0SDgoGc3RvbmVzGAMgAygNEjEKCGdpdmVuX3VwGAQgASgOMh8udGVhaG91c2UuZ29tb2t1LnYxLk92ZXIuUmVhc29uQidaJXRlYWhvdXNlL3BrZy9nb21va3UvZ29tb2t1cGI7Z29tb2t1cGJiBnByb3RvMw");
	/**
	* Describes the message teahouse.gomoku.v1.Move.
	* Use `create(MoveSchema)` to create a new message.
	*/
	MoveSchema$1 = /*@__PURE__*/ messageDesc(file_pkg_gomoku_gomokupb_gomoku, 0);
	/**
	* Describes the message teahouse.gomoku.v1.Event.
	* Use `create(EventSchema)` to create a new message.
	*/
	EventSchema$1 = /*@__PURE__*/ messageDesc(file_pkg_gomoku_gomokupb_gomoku, 3);
	/**
	* Describes the message teahouse.gomoku.v1.View.
	* Use `create(ViewSchema)` to create a new message.
	*/
	ViewSchema$1 = /*@__PURE__*/ messageDesc(file_pkg_gomoku_gomokupb_gomoku, 8);
}));
var init_gomoku$1 = __esmMin((() => {
	init_gomoku_pb();
}));
var file_pkg_mahjong_tablegame_mahjongpb_mahjong, MoveSchema, EventSchema, Meld_Type, Win_How, PromptSchema, ViewSchema, View_Phase, SeatViewSchema, SummarySchema;
var init_mahjong_pb = __esmMin((() => {
	init_codegenv2();
	/**
	* Describes the file pkg/mahjong/tablegame/mahjongpb/mahjong.proto.
	*/
	file_pkg_mahjong_tablegame_mahjongpb_mahjong = /*@__PURE__*/ fileDesc("Ci1wa2cvbWFoam9uZy90YWJsZWdhbWUvbWFoam9uZ3BiL21haGpvbmcucHJvdG8SE3RlYWhvdXNlLm1haGpvbmcudjEixQEKBE1vdmUSKQoEc3dhcBgBIAEoCzIZLnRlYWhvdXNlLm1haGpvbmcudjEuU3dhcEgAEg4KBHZvaWQYAiABKA1IABIUCgpkaXNjYXJkX2lkGAMgASgNSAASEQoHYW5fZ2FuZxgEIAEoDUgAEhEKB2J1X2dhbmcYBSABKA1IABIpCgRjYWxsGAYgASgOMhkudGVhaG91c2UubWFoam9uZy52MS5DYWxsSAASEQoHZGlzY2FyZBgHIAEoDUgAQggKBmFuc3dlciIiCgRTd2FwEgsKA2lkcxgBIAMoDRINCgV0aWxlcxgCIAMoDSLwBAoFRXZlbnQSKQoEZGVhbBgBIAEoCzIZLnRlYWhvdXNlLm1haGpvbmcudjEuRGVhbEgAEjEKCGFuc3dlcmVkGAIgASgLMh0udGVhaG91c2UubWFoam9uZy52MS5BbnN3ZXJlZEgAEi8KB3N3YXBwZWQYAyABKAsyHC50ZWFob3VzZS5tYWhqb25nLnYxLlN3YXBwZWRIABIrCgV2b2lkcxgEIAEoCzIaLnRlYWhvdXNlLm1haGpvbmcudjEuVm9pZHNIABIpCgRkcmF3GAUgASgLMhkudGVhaG91c2UubWFoam9uZy52MS5EcmF3SAASLwoHZGlzY2FyZBgGIAEoCzIcLnRlYWhvdXNlLm1haGpvbmcudjEuRGlzY2FyZEgAEikKBHBlbmcYByABKAsyGS50ZWFob3VzZS5tYWhqb25nLnYxLlBlbmdIABI/ChBidV9nYW5nX2RlY2xhcmVkGAggASgLMiMudGVhaG91c2UubWFoam9uZy52MS5CdUdhbmdEZWNsYXJlZEgAEikKBGdhbmcYCSABKAsyGS50ZWFob3VzZS5tYWhqb25nLnYxLkdhbmdIABInCgN3aW4YCiABKAsyGC50ZWFob3VzZS5tYWhqb25nLnYxLldpbkgAEjIKCWhhbmRfb3ZlchgLIAEoCzIdLnRlYWhvdXNlLm1haGpvbmcudjEuSGFuZE92ZXJIABIpCgRsZWZ0GAwgASgLMhkudGVhaG91c2UubWFoam9uZy52MS5MZWZ0SAASKAoFaXRlbXMYDyADKAsyGS50ZWFob3VzZS5tYWhqb25nLnYxLkl0ZW1CBgoEYm9keSIkCgREZWFsEg4KBmRlYWxlchgBIAEoDRIMCgRoYW5kGAIgAygNIjMKCEFuc3dlcmVkEicKBG1vdmUYASABKAsyGS50ZWFob3VzZS5tYWhqb25nLnYxLk1vdmUiSwoHU3dhcHBlZBIRCglkaXJlY3Rpb24YASABKA0SDQoFZ2l2ZW4YAiADKA0SEAoIcmVjZWl2ZWQYAyADKA0SDAoEaGFuZBgEIAMoDSIWCgVWb2lkcxINCgVzdWl0cxgBIAMoDSJTCgREcmF3EgwKBHNlYXQYASABKA0SEQoEdGlsZRgCIAEoDUgAiAEBEhMKC3JlcGxhY2VtZW50GAMgASgIEgwKBHdhbGwYBCABKA1CBwoFX3RpbGUiMwoHRGlzY2FyZBIMCgRzZWF0GAEgASgNEhEKBHRpbGUYAiABKA1IAIgBAUIHCgVfdGlsZSJZCgRQZW5nEgwKBHNlYXQYASABKA0SJwoEbWVsZBgCIAEoCzIZLnRlYWhvdXNlLm1haGpvbmcudjEuTWVsZBIRCgR0aWxlGAMgASgNSACIAQFCBwoFX3RpbGUiOgoOQnVHYW5nRGVjbGFyZWQSDAoEc2VhdBgBIAEoDRIRCgR0aWxlGAIgASgNSACIAQFCBwoFX3RpbGUiPQoER2FuZxIMCgRzZWF0GAEgASgNEicKBG1lbGQYAiABKAsyGS50ZWFob3VzZS5tYWhqb25nLnYxLk1lbGQijwEKCEhhbmRPdmVyEiUKA2VuZBgBIAEoCzIYLnRlYWhvdXNlLm1haGpvbmcudjEuRW5kEi0KBWhhbmRzGAIgAygLMh4udGVhaG91c2UubWFoam9uZy52MS5TaG93bkhhbmQSLQoFbWVsZHMYAyADKAsyHi50ZWFob3VzZS5tYWhqb25nLnYxLlNlYXRNZWxkcyIUCgRMZWZ0EgwKBHNlYXQYASABKA0iGgoJU2hvd25IYW5kEg0KBXRpbGVzGAEgAygNIsIBCgRNZWxkEiwKBHR5cGUYASABKA4yHi50ZWFob3VzZS5tYWhqb25nLnYxLk1lbGQuVHlwZRIRCgRraW5kGAIgASgNSACIAQESEQoEZnJvbRgDIAEoDUgBiAEBIk4KBFR5cGUSFAoQVFlQRV9VTlNQRUNJRklFRBAAEggKBFBFTkcQARIMCghaSElfR0FORxACEgsKB0JVX0dBTkcQAxILCgdBTl9HQU5HEARCBwoFX2tpbmRCBwoFX2Zyb21KBAgEEAUinQIKA1dpbhIMCgRzZWF0GAEgASgNEgwKBGZyb20YAiABKA0SEQoEdGlsZRgDIAEoDUgAiAEBEikKA2hvdxgEIAEoDjIcLnRlYWhvdXNlLm1haGpvbmcudjEuV2luLkhvdxIqCgRmYW5zGAUgAygLMhwudGVhaG91c2UubWFoam9uZy52MS5GYW5JdGVtEgsKA3JhdxgGIAEoBRILCgNmYW4YByABKAUSDgoGcG9pbnRzGAggASgDEgwKBGhhbmQYCSADKA0SDQoFdGl0bGUYCiABKAkiQAoDSG93EhMKD0hPV19VTlNQRUNJRklFRBAAEggKBFpJTU8QARILCgdESUFOUEFPEAISDQoJUUlBTkdHQU5HEANCBwoFX3RpbGUiPAoHRmFuSXRlbRIkCgJpZBgBIAEoDjIYLnRlYWhvdXNlLm1haGpvbmcudjEuRmFuEgsKA2ZhbhgCIAEoBSLvAQoESXRlbRIqCgN3aHkYASABKA4yHS50ZWFob3VzZS5tYWhqb25nLnYxLkl0ZW0uV2h5EgwKBGZyb20YAiABKA0SCgoCdG8YAyABKA0SDgoGcG9pbnRzGAQgASgDEg0KBWV2ZW50GAUgASgNIoEBCgNXaHkSEwoPV0hZX1VOU1BFQ0lGSUVEEAASBwoDV0lOEAESDAoIWkhJX0dBTkcQAhILCgdCVV9HQU5HEAMSCwoHQU5fR0FORxAEEgwKCFRSQU5TRkVSEAUSCwoHSFVBX1pIVRAGEgwKCFRVSV9TSFVJEAcSCwoHREFfSklBTxAIIqsCCgNFbmQSLwoGcmVhc29uGAEgASgOMh8udGVhaG91c2UubWFoam9uZy52MS5FbmQuUmVhc29uEi8KBnN0YXR1cxgCIAMoDjIfLnRlYWhvdXNlLm1haGpvbmcudjEuRW5kLlN0YXR1cxIOCgZzY29yZXMYAyADKAMSEwoLbmV4dF9kZWFsZXIYBCABKA0iTQoGUmVhc29uEhYKElJFQVNPTl9VTlNQRUNJRklFRBAAEg0KCVRIUkVFX1dPThABEg4KCldBTExfRU1QVFkQAhIMCghPTkVfTEVGVBADIk4KBlN0YXR1cxIPCgtOT1RfQ0hFQ0tFRBAAEgcKA1dPThABEgcKA1BJRxACEgkKBVJFQURZEAMSDQoJTk9UX1JFQURZEAQSBwoDT1VUEAUi1wIKBlByb21wdBIuCgRraW5kGAEgASgOMiAudGVhaG91c2UubWFoam9uZy52MS5Qcm9tcHQuS2luZBIKCgJodRgCIAEoCBIPCgdhbl9nYW5nGAMgAygNEg8KB2J1X2dhbmcYBCADKA0SDwoHZGlzY2FyZBgFIAMoDRIMCgRnYW5nGAYgASgIEgwKBHBlbmcYByABKAgSEQoEdGlsZRgIIAEoDUgAiAEBEhEKBGZyb20YCSABKA1IAYgBARIuCghwcmV2aWV3cxgMIAMoCzIcLnRlYWhvdXNlLm1haGpvbmcudjEuUHJldmlldyJOCgRLaW5kEhQKEEtJTkRfVU5TUEVDSUZJRUQQABIICgRTV0FQEAESCAoEVk9JRBACEggKBFRVUk4QAxIJCgVDTEFJTRAEEgcKA1JPQhAFQgcKBV90aWxlQgcKBV9mcm9tSgQIChALSgQICxAMIqsCCgdQcmV2aWV3EjMKBmFuc3dlchgBIAEoDjIjLnRlYWhvdXNlLm1haGpvbmcudjEuUHJldmlldy5BbnN3ZXISEQoEa2luZBgCIAEoDUgAiAEBEioKBGZhbnMYAyADKAsyHC50ZWFob3VzZS5tYWhqb25nLnYxLkZhbkl0ZW0SCwoDZmFuGAQgASgFEg0KBXRpdGxlGAUgASgJEioKBnBheWVycxgGIAMoCzIaLnRlYWhvdXNlLm1haGpvbmcudjEuUGF5ZXISDQoFbGF0ZXIYByABKAgiTAoGQW5zd2VyEhYKEkFOU1dFUl9VTlNQRUNJRklFRBAAEgYKAkhVEAESCAoER0FORxACEgsKB0FOX0dBTkcQAxILCgdCVV9HQU5HEARCBwoFX2tpbmQiJQoFUGF5ZXISDAoEc2VhdBgBIAEoDRIOCgZwb2ludHMYAiABKAMi2QMKBFZpZXcSEQoEc2VhdBgBIAEoDUgAiAEBEg4KBmRlYWxlchgCIAEoDRIuCgVwaGFzZRgDIAEoDjIfLnRlYWhvdXNlLm1haGpvbmcudjEuVmlldy5QaGFzZRIRCgR0dXJuGAQgASgNSAGIAQESEQoEb3BlbhgFIAEoDUgCiAEBEgwKBHdhbGwYBiABKA0SFgoOc3dhcF9kaXJlY3Rpb24YByABKA0SDAoEaGFuZBgIIAMoDRISCgVkcmF3bhgJIAEoDUgDiAEBEg0KBWdpdmVuGAogAygNEhAKCHJlY2VpdmVkGAsgAygNEhEKBHZvaWQYDCABKA1IBIgBARIsCgVzZWF0cxgNIAMoCzIdLnRlYWhvdXNlLm1haGpvbmcudjEuU2VhdFZpZXcSJQoDZW5kGA4gASgLMhgudGVhaG91c2UubWFoam9uZy52MS5FbmQiWQoFUGhhc2USFQoRUEhBU0VfVU5TUEVDSUZJRUQQABIICgRTV0FQEAESCAoEVk9JRBACEggKBFRVUk4QAxIJCgVDTEFJTRAEEgcKA1JPQhAFEgcKA0VORBAGQgcKBV9zZWF0QgcKBV90dXJuQgcKBV9vcGVuQggKBl9kcmF3bkIHCgVfdm9pZCLoAQoIU2VhdFZpZXcSEQoJY29uY2VhbGVkGAEgASgNEigKBW1lbGRzGAIgAygLMhkudGVhaG91c2UubWFoam9uZy52MS5NZWxkEg0KBXJpdmVyGAMgAygNEhIKCmNsYWltZWRfYnkYBCADKA0SEQoEdm9pZBgFIAEoDUgAiAEBEgsKA291dBgGIAEoCBIOCgZsb2NrZWQYByABKAgSJgoEd2lucxgIIAMoCzIYLnRlYWhvdXNlLm1haGpvbmcudjEuV2luEg0KBXNjb3JlGAkgASgDEgwKBGhhbmQYCiADKA1CBwoFX3ZvaWQi4AEKB1N1bW1hcnkSJQoDZW5kGAEgASgLMhgudGVhaG91c2UubWFoam9uZy52MS5FbmQSKAoFaXRlbXMYAiADKAsyGS50ZWFob3VzZS5tYWhqb25nLnYxLkl0ZW0SJgoEd2lucxgDIAMoCzIYLnRlYWhvdXNlLm1haGpvbmcudjEuV2luEi0KBWhhbmRzGAQgAygLMh4udGVhaG91c2UubWFoam9uZy52MS5TaG93bkhhbmQSLQoFbWVsZHMYBSADKAsyHi50ZWFob3VzZS5tYWhqb25nLnYxLlNlYXRNZWxkcyI1CglTZWF0TWVsZHMSKAoFbWVsZHMYASADKAsyGS50ZWFob3VzZS5tYWhqb25nLnYxLk1lbGQqQgoEQ2FsbBIUChBDQUxMX1VOU1BFQ0lGSUVEEAASBgoCSFUQARIICgRHQU5HEAISCAoEUEVORxADEggKBFBBU1MQBCqyAgoDRmFuEhMKD0ZBTl9VTlNQRUNJRklFRBAAEgsKB1BJTkdfSFUQARIOCgpEVUlfRFVJX0hVEAISCgoGUUlfRFVJEAMSDwoLREFJX1lBT19KSVUQBBINCglKSUFOR19EVUkQBRIQCgxKSU5fR09VX0RJQU8QBhIOCgpRSU5HX1lJX1NFEAcSBwoDR0VOEAgSDAoITUVOX1FJTkcQCRIPCgtaSE9OR19aSEFORxAKEgwKCFpJTU9fRkFOEAsSEgoOR0FOR19TSEFOR19IVUEQDBISCg5HQU5HX1NIQU5HX1BBTxANEhEKDVFJQU5HX0dBTkdfSFUQDhISCg5IQUlfRElfTEFPX1lVRRAPEg4KCkhBSV9ESV9QQU8QEBILCgdUSUFOX0hVEBESCQoFRElfSFUQEkI0WjJ0ZWFob3VzZS9wa2cvbWFoam9uZy90YWJsZWdhbWUvbWFoam9uZ3BiO21haGpvbmdwYmIGcHJvdG8z");
	/**
	* Describes the message teahouse.mahjong.v1.Move.
	* Use `create(MoveSchema)` to create a new message.
	*/
	MoveSchema = /*@__PURE__*/ messageDesc(file_pkg_mahjong_tablegame_mahjongpb_mahjong, 0);
	/**
	* Describes the message teahouse.mahjong.v1.Event.
	* Use `create(EventSchema)` to create a new message.
	*/
	EventSchema = /*@__PURE__*/ messageDesc(file_pkg_mahjong_tablegame_mahjongpb_mahjong, 2);
	Meld_Type = /* @__PURE__ */ function(Meld_Type) {
		Meld_Type[Meld_Type["TYPE_UNSPECIFIED"] = 0] = "TYPE_UNSPECIFIED";
		Meld_Type[Meld_Type["PENG"] = 1] = "PENG";
		Meld_Type[Meld_Type["ZHI_GANG"] = 2] = "ZHI_GANG";
		Meld_Type[Meld_Type["BU_GANG"] = 3] = "BU_GANG";
		Meld_Type[Meld_Type["AN_GANG"] = 4] = "AN_GANG";
		return Meld_Type;
	}({});
	Win_How = /* @__PURE__ */ function(Win_How) {
		Win_How[Win_How["HOW_UNSPECIFIED"] = 0] = "HOW_UNSPECIFIED";
		Win_How[Win_How["ZIMO"] = 1] = "ZIMO";
		Win_How[Win_How["DIANPAO"] = 2] = "DIANPAO";
		Win_How[Win_How["QIANGGANG"] = 3] = "QIANGGANG";
		return Win_How;
	}({});
	/**
	* Describes the message teahouse.mahjong.v1.Prompt.
	* Use `create(PromptSchema)` to create a new message.
	*/
	PromptSchema = /*@__PURE__*/ messageDesc(file_pkg_mahjong_tablegame_mahjongpb_mahjong, 20);
	/**
	* Describes the message teahouse.mahjong.v1.View.
	* Use `create(ViewSchema)` to create a new message.
	*/
	ViewSchema = /*@__PURE__*/ messageDesc(file_pkg_mahjong_tablegame_mahjongpb_mahjong, 23);
	View_Phase = /* @__PURE__ */ function(View_Phase) {
		View_Phase[View_Phase["PHASE_UNSPECIFIED"] = 0] = "PHASE_UNSPECIFIED";
		View_Phase[View_Phase["SWAP"] = 1] = "SWAP";
		View_Phase[View_Phase["VOID"] = 2] = "VOID";
		View_Phase[View_Phase["TURN"] = 3] = "TURN";
		View_Phase[View_Phase["CLAIM"] = 4] = "CLAIM";
		View_Phase[View_Phase["ROB"] = 5] = "ROB";
		View_Phase[View_Phase["END"] = 6] = "END";
		return View_Phase;
	}({});
	/**
	* Describes the message teahouse.mahjong.v1.SeatView.
	* Use `create(SeatViewSchema)` to create a new message.
	*/
	SeatViewSchema = /*@__PURE__*/ messageDesc(file_pkg_mahjong_tablegame_mahjongpb_mahjong, 24);
	/**
	* Describes the message teahouse.mahjong.v1.Summary.
	* Use `create(SummarySchema)` to create a new message.
	*/
	SummarySchema = /*@__PURE__*/ messageDesc(file_pkg_mahjong_tablegame_mahjongpb_mahjong, 25);
}));
var init_mahjong$1 = __esmMin((() => {
	init_mahjong_pb();
}));
function told$1(view, e, own, rules) {
	if (e.body.case === "deal") return begun(e.body.value, own, rules);
	if (view?.seats.length !== 4) throw new Nonsense("an event before the deal");
	const v = happened$1(view, e, own, rules);
	if (e.items.length === 0) return v;
	const scores = v.seats.map((s) => s.score);
	for (const i of e.items) {
		scores[seat(i.from)] -= i.points;
		scores[seat(i.to)] += i.points;
	}
	return {
		...v,
		seats: v.seats.map((s, i) => s.score === scores[i] ? s : {
			...s,
			score: scores[i]
		})
	};
}
function seat(n) {
	if (n >= 4) throw new Nonsense(`no seat ${n}`);
	return n;
}
function begun(d, own, rules) {
	return create(ViewSchema, {
		seat: own < 0 ? void 0 : own,
		dealer: seat(d.dealer),
		phase: rules.swap === false ? View_Phase.VOID : View_Phase.SWAP,
		wall: 55,
		hand: d.hand,
		seats: Array.from({ length: 4 }, (_, i) => create(SeatViewSchema, { concealed: i === d.dealer ? 14 : 13 }))
	});
}
function happened$1(v, e, own, rules) {
	const b = e.body;
	switch (b.case) {
		case "answered": {
			const a = b.value.move?.answer;
			if (a?.case === "swap") return {
				...v,
				given: sorted(a.value.tiles)
			};
			if (a?.case === "void") return {
				...v,
				void: a.value
			};
			return v;
		}
		case "swapped": return {
			...v,
			phase: View_Phase.VOID,
			swapDirection: b.value.direction,
			given: b.value.given,
			received: b.value.received,
			hand: b.value.hand
		};
		case "voids": {
			const suits = b.value.suits;
			if (suits.length !== 4) throw new Nonsense(`${suits.length} void suits`);
			return turn({
				...v,
				seats: v.seats.map((s, i) => ({
					...s,
					void: suits[i]
				}))
			}, v.dealer);
		}
		case "draw": return drew(v, b.value, own);
		case "discard": return discarded(v, b.value, own);
		case "buGangDeclared": return open(v, View_Phase.ROB, seat(b.value.seat), b.value.tile);
		case "peng":
		case "gang": return turn(melded(v, b.value.seat, b.value.meld, own), b.value.seat);
		case "win": return won(v, b.value, own, rules.mode === "xueliu");
		case "left": return change(v, b.value.seat, () => ({ out: true }));
		case "handOver": return over(v, b.value);
	}
	throw new Nonsense("an event of no kind");
}
/** The view with something else in what is public of one seat. */
function change(v, at, how) {
	seat(at);
	return {
		...v,
		seats: v.seats.map((s, i) => i === at ? {
			...s,
			...how(s)
		} : s)
	};
}
function turn(v, of) {
	return {
		...v,
		phase: View_Phase.TURN,
		turn: of,
		open: void 0,
		drawn: void 0
	};
}
/** Others may claim a tile of this seat now. */
function open(v, phase, of, tile) {
	return {
		...v,
		phase,
		turn: of,
		open: tile,
		drawn: void 0
	};
}
function drew(v, d, own) {
	v = turn(change(v, d.seat, (s) => ({ concealed: s.concealed + 1 })), d.seat);
	v.wall = d.wall;
	if (d.seat !== own) return v;
	if (d.tile === void 0) throw new Nonsense("an own draw without a tile");
	return {
		...v,
		drawn: d.tile,
		hand: sorted([...v.hand, d.tile])
	};
}
function discarded(v, d, own) {
	const tile = d.tile;
	if (tile === void 0) throw new Nonsense("a discard without a tile");
	v = change(lose(v, d.seat, tile, 1, own), d.seat, (s) => ({
		river: [...s.river, tile],
		claimedBy: [...s.claimedBy, 0]
	}));
	return open(v, View_Phase.CLAIM, d.seat, tile);
}
/** Takes tiles of a kind out of a seat's hand. */
function lose(v, of, kind, n, own) {
	v = change(v, of, (s) => {
		if (s.concealed < n) throw new Nonsense(`seat ${of} has no ${n} tiles`);
		return { concealed: s.concealed - n };
	});
	if (of !== own) return v;
	const hand = without(v.hand, kind, n);
	if (hand.length !== v.hand.length - n) throw new Nonsense(`the hand has no ${n} of kind ${kind}`);
	return {
		...v,
		hand
	};
}
/** The list without up to n of a kind. */
function without(hand, kind, n) {
	return hand.filter((k) => k !== kind || n-- <= 0);
}
function melded(v, by, m, own) {
	const fromHand = {
		[Meld_Type.TYPE_UNSPECIFIED]: 0,
		[Meld_Type.PENG]: 2,
		[Meld_Type.ZHI_GANG]: 3,
		[Meld_Type.BU_GANG]: 1,
		[Meld_Type.AN_GANG]: 4
	};
	const n = m && fromHand[m.type];
	if (!m || !n || m.kind === void 0 && m.type !== Meld_Type.AN_GANG) throw new Nonsense("a meld of nothing");
	const kind = m.kind ?? 0;
	v = lose(v, by, kind, n, own);
	if (m.type === Meld_Type.ZHI_GANG || m.type === Meld_Type.AN_GANG) v = change(v, by, (s) => ({ hand: without(s.hand, kind, 3) }));
	if (m.type === Meld_Type.PENG || m.type === Meld_Type.ZHI_GANG) v = claimed(v, m.from ?? 0, by);
	return change(v, by, (s) => {
		if (m.type !== Meld_Type.BU_GANG) return { melds: [...s.melds, m] };
		const at = s.melds.findIndex((old) => old.type === Meld_Type.PENG && old.kind === kind);
		if (at < 0) throw new Nonsense("a bu-gang without its peng");
		return { melds: s.melds.with(at, m) };
	});
}
/** Takes the newest discard of a seat out of its river, unless the first of several winners has. */
function claimed(v, from, by) {
	return change(v, from, (s) => {
		const last = s.claimedBy.length - 1;
		if (last < 0) throw new Nonsense(`seat ${from} has discarded nothing`);
		return s.claimedBy[last] === 0 ? { claimedBy: s.claimedBy.with(last, by + 1) } : {};
	});
}
function won(v, w, own, xueliu) {
	if (w.tile === void 0) throw new Nonsense("a win without a tile");
	if (v.turn === void 0) throw new Nonsense("a win before the first turn");
	if (w.how === Win_How.DIANPAO) v = claimed(v, w.from, w.seat);
	if (w.how === Win_How.QIANGGANG && v.phase === View_Phase.ROB) v = lose(v, w.from, w.tile, 1, own);
	if (w.how === Win_How.ZIMO && xueliu) v = lose(v, w.seat, w.tile, 1, own);
	return change(turn(v, v.turn), w.seat, (s) => ({
		out: !xueliu || s.out,
		locked: xueliu,
		hand: w.hand,
		wins: [...s.wins, {
			...w,
			hand: []
		}]
	}));
}
function over(v, o) {
	if (o.hands.length !== 4 || o.melds.length !== 4) throw new Nonsense("an end without all hands");
	return {
		...v,
		phase: View_Phase.END,
		turn: void 0,
		open: void 0,
		drawn: void 0,
		end: o.end,
		seats: v.seats.map((s, i) => ({
			...s,
			hand: o.hands[i].tiles,
			melds: o.melds[i].melds
		}))
	};
}
function sorted(list) {
	return list.toSorted((a, b) => a - b);
}
var Nonsense;
var init_mahjong = __esmMin((() => {
	init_esm();
	init_mahjong$1();
	/** An event that no hand would tell. Whoever gets it asks for a snapshot. */
	Nonsense = class extends Error {};
}));
/** Checks the revealed deals of a round against what this seat was told. */
function verify(t) {
	return Promise.all(t.revealed.map((r) => judge(t, r, t.deals.find((d) => d.hand === r.hand))));
}
async function judge(t, r, told) {
	const v = {
		hand: r.hand,
		committed: false,
		mixed: false,
		tiles: false,
		whole: false
	};
	if (told?.commitment) {
		if (!same(await commitment(r.seed, t.match ?? t.id, r.hand), told.commitment)) return {
			...v,
			wrong: "commitment"
		};
		v.committed = true;
	}
	const seat = t.chairs ? told?.seat ?? -1 : t.seat;
	if (seat < 0) return {
		...v,
		mixed: r.nonces.some((nonce) => !!told?.nonce && same(nonce, told.nonce))
	};
	if (told?.nonce) {
		if (!same(r.nonces[seat] ?? /* @__PURE__ */ new Uint8Array(), told.nonce)) return {
			...v,
			wrong: "nonce"
		};
		v.mixed = true;
	}
	if (told?.tiles && t.game === "mahjong") {
		const { wall, direction } = shuffled(await mix(r.seed, r.nonces));
		if (dealt$1(wall, r.dealer, seat).join() !== told.tiles.join()) return {
			...v,
			wrong: "tiles"
		};
		if (!t.rules["swap_dir"] && told.direction !== 0 && told.direction !== direction) return {
			...v,
			wrong: "direction"
		};
		return {
			...v,
			tiles: true,
			...follows(wall, r.dealer, seat, t.rules["mode"] === "xueliu", told.events ?? [])
		};
	}
	return v;
}
/** Whether a hand was played with this wall: each seat must have laid down or shown what the wall has given it, and nothing else. */
function follows(wall, dealer, own, xueliu, events) {
	const deal = Array.from({ length: 4 }, (_, seat) => dealt$1(wall, dealer, seat));
	const got = deal.map((tiles) => [...tiles]);
	const seen = deal.map(() => []);
	let next = got.flat().length;
	let swap, over;
	for (const { body: b } of events) if (b.case === "draw") {
		const kind = Math.floor(wall[next++] / 4);
		if ((b.value.tile ?? kind) !== kind) return {
			whole: false,
			wrong: "draws"
		};
		got[b.value.seat].push(kind);
	} else if (b.case === "discard" || b.case === "buGangDeclared" || b.case === "win" && xueliu && b.value.how === Win_How.ZIMO) seen[b.value.seat].push(b.value.tile);
	else if (b.case === "swapped") swap = b.value;
	else if (b.case === "handOver") over = b.value;
	if (!over) return { whole: false };
	for (const [seat, tiles] of seen.entries()) {
		tiles.push(...over.hands[seat].tiles);
		for (const { type, kind } of over.melds[seat].melds) tiles.push(...Array(type === Meld_Type.AN_GANG ? 4 : type === Meld_Type.ZHI_GANG ? 3 : 2).fill(kind));
	}
	/** What a seat has passed on, if it has received that; undefined = it cannot be. */
	const passed = (seat, received) => {
		const rest = received && less([...got[seat], ...received], seen[seat]);
		return rest && rest.length === received.length && less(deal[seat], rest) ? rest : void 0;
	};
	/** Whether tiles that a seat has received come round to it again. */
	const circles = (first, received) => {
		let [seat, tiles] = [first, received];
		do {
			tiles = passed(seat, tiles);
			seat = (seat + (swap?.direction ?? 1)) % 4;
		} while (seat !== first);
		return tiles?.join() === sorted(received).join();
	};
	return (swap?.direction !== 2 || threes(deal[(own + 3) % 4]).some((tiles) => circles((own + 1) % 4, tiles))) && circles(own, swap?.received ?? []) ? { whole: true } : {
		whole: false,
		wrong: "hands"
	};
}
/** The tiles without some, in ascending order; undefined = they are not among them. */
function less(tiles, some) {
	const rest = some.reduce((left, kind) => without(left, kind, 1), sorted(tiles));
	return rest.length === tiles.length - some.length ? rest : void 0;
}
/** SHA-256 over the seed, the table's id and the hand's number. */
async function commitment(seed, table, hand) {
	const data = new Uint8Array(seed.length + 12);
	data.set(seed);
	const view = new DataView(data.buffer, seed.length);
	view.setBigUint64(0, table);
	view.setUint32(8, hand);
	return new Uint8Array(await crypto.subtle.digest("SHA-256", data));
}
/** HMAC-SHA256 with the seed as key over the nonces of all seats, each behind its length. */
async function mix(seed, nonces) {
	const key = await crypto.subtle.importKey("raw", new Uint8Array(seed), {
		name: "HMAC",
		hash: "SHA-256"
	}, false, ["sign"]);
	const data = Uint8Array.from(nonces.flatMap((n) => [n.length, ...n]));
	return new Uint8Array(await crypto.subtle.sign("HMAC", key, data));
}
/** The wall of 108 tiles in the order in which they are drawn, and the direction of the swap. */
function shuffled(mixed) {
	const stream = chacha8(mixed);
	const below = (n) => {
		const limit = 2n ** 64n % BigInt(n);
		for (;;) {
			const v = stream.next().value;
			if (v >= limit) return Number(v % BigInt(n));
		}
	};
	const wall = Array.from({ length: 108 }, (_, i) => i);
	for (let i = 107; i > 0; i--) {
		const j = below(i + 1);
		[wall[i], wall[j]] = [wall[j], wall[i]];
	}
	return {
		wall,
		direction: 1 + below(3)
	};
}
/** The kinds that a seat is dealt: three times four, one, and one more for the dealer. */
function dealt$1(wall, dealer, seat) {
	const turn = (seat - dealer + 4) % 4;
	const at = [
		0,
		1,
		2
	].flatMap((round) => [
		0,
		1,
		2,
		3
	].map((i) => round * 16 + turn * 4 + i));
	at.push(48 + turn);
	if (turn === 0) at.push(52);
	return sorted(at.map((i) => Math.floor(wall[i] / 4)));
}
function same(a, b) {
	return a.length === b.length && a.every((x, i) => x === b[i]);
}
/** 64-bit numbers as https://c2sp.org/chacha8rand has them. */
function* chacha8(seed) {
	const from = new DataView(seed.buffer, seed.byteOffset);
	let key = Uint32Array.from({ length: 8 }, (_, i) => from.getUint32(4 * i, true));
	for (;;) {
		const out = /* @__PURE__ */ new Uint32Array(256);
		for (let counter = 0; counter < 16; counter++) {
			const words = chachaBlock(key, counter);
			const group = Math.floor(counter / lanes) * block;
			for (let i = 0; i < 16; i++) out[group + i * lanes + counter % lanes] = words[i];
		}
		for (let i = 0; i < out.length - reseed; i += 2) yield BigInt(out[i]) | BigInt(out[i + 1]) << 32n;
		key = out.slice(-8);
	}
}
/** Eight rounds of ChaCha, in which only the key is added at the end. */
function chachaBlock(key, counter) {
	const x = /* @__PURE__ */ new Uint32Array(16);
	x.set([
		0x61707865,
		857760878,
		0x79622d32,
		0x6b206574
	]);
	x.set(key, 4);
	x[12] = counter;
	const step = (a, b, d, by) => {
		x[a] = x[a] + x[b];
		const v = x[d] ^ x[a];
		x[d] = v << by | v >>> 32 - by;
	};
	const quarter = (a, b, c, d) => {
		step(a, b, d, 16);
		step(c, d, b, 12);
		step(a, b, d, 8);
		step(c, d, b, 7);
	};
	for (let round = 0; round < 4; round++) {
		for (let i = 0; i < 4; i++) quarter(i, 4 + i, 8 + i, 12 + i);
		for (let i = 0; i < 4; i++) quarter(i, 4 + (i + 1) % 4, 8 + (i + 2) % 4, 12 + (i + 3) % 4);
	}
	for (let i = 0; i < 8; i++) x[4 + i] = x[4 + i] + key[i];
	return x;
}
var threes, lanes, block, reseed;
var init_fair = __esmMin((() => {
	init_mahjong$1();
	init_mahjong();
	threes = (tiles) => tiles.flatMap((a, i) => tiles.slice(0, i).flatMap((b, j) => tiles.slice(0, j).map((c) => [
		a,
		b,
		c
	])));
	lanes = 4;
	block = 64;
	reseed = 8;
}));
function told(view, e, exact) {
	const b = e.body;
	if (b.case === "begun") return create(ViewSchema$1, {
		size: b.value.size,
		black: b.value.black,
		turn: b.value.black,
		exact
	});
	if (!view) throw new Nonsense("an event before the game");
	if (b.case === "placed" && b.value.point && b.value.seat < 2) return {
		...view,
		stones: [...view.stones, b.value.point],
		turn: 1 - b.value.seat
	};
	if (b.case === "over") return {
		...view,
		over: b.value,
		turn: void 0
	};
	throw new Nonsense("an event of no kind");
}
var init_gomoku = __esmMin((() => {
	init_esm();
	init_gomoku$1();
	init_mahjong();
}));
/** A seat's final place; 1 is best, and ties share a place. If the table has sent no places, totals and resignations decide. */
function placeOf(table, seat) {
	const score = (s) => !s || s.resigned ? -1e400 : s.total + s.score;
	return table.places?.[seat] ?? 1 + table.seats.filter((other) => score(other) > score(table.seats[seat])).length;
}
function seatResultOf({ resigned, forfeited, moves, autoMoves, rating }) {
	return {
		moves,
		autoMoves,
		...resigned && { resigned },
		...forfeited && { forfeited },
		...rating && {
			ratingBefore: Number(rating.before),
			ratingAfter: Number(rating.after)
		}
	};
}
var endings;
var init_standings = __esmMin((() => {
	init_wire();
	endings = {
		[Ending.PLAYED]: "played",
		[Ending.TIMEOUT]: "timeout",
		[Ending.RESIGNATION]: "resignation",
		[Ending.VOIDED]: "voided"
	};
}));
function sitDown(id, seat) {
	return {
		id,
		seat,
		game: "",
		rules: {},
		stake: 1,
		hands: 0,
		reserveMs: 0,
		seats: [],
		hand: 0,
		dealer: 0,
		between: true,
		log: [],
		results: [],
		deals: [],
		revealed: [],
		waiting: false,
		moving: false,
		ended: false,
		voided: false,
		released: false
	};
}
function take(t, push, when) {
	if (push.kind === Push_Kind.SNAPSHOT) return shown(t, fromBinary(TableViewSchema, push.payload), when);
	if (push.kind !== Push_Kind.EVENT) return t;
	return heard(t, fromBinary(TableEventSchema, push.payload), push.number, when);
}
/** Takes one event, and whom the table waits for from then on. */
function heard(t, e, number, when) {
	t = happened(t, e, number, when);
	return e.turn ? {
		...t,
		turn: waitsFor(e.turn, when.at)
	} : t;
}
function opened(t, o) {
	const rules = o.rules.length > 0 ? parse(o.rules) : {};
	return {
		...t,
		game: o.game,
		rules,
		hands: o.hands,
		stake: o.stake,
		reserveMs: o.reserveMs,
		untimed: o.reserveMs === 0 && o.limits.length > 0 && o.limits.every((l) => l.limitMs === 0),
		...o.match !== 0n && { match: o.match },
		...o.json && { json: true },
		...o.scoring && { scoring: o.scoring },
		...o.title && { title: o.title },
		...o.incrementMs > 0 && { incrementMs: o.incrementMs },
		...o.waits && { waits: true },
		...o.drawOffers && { drawOffers: true },
		...o.aborts && { aborts: true },
		...o.openEnded && { openEnded: true },
		...o.chairs > 0 && {
			chairs: o.chairs,
			minSeats: o.minSeats
		},
		...o.unwatched && { unwatched: true },
		seats: o.seats.map(newSeat)
	};
}
function newSeat(s, seat) {
	return {
		seat,
		player: s.player,
		name: s.name,
		strength: s.strength,
		rating: Number(s.rating),
		here: s.player === 0n,
		ready: false,
		autoPlay: false,
		autoPlayWhy: AutoPlayChanged_Reason.REASON_UNSPECIFIED,
		total: 0,
		score: 0,
		...s.team > 0 && { team: s.team },
		...s.chair > 0 && { chair: s.chair }
	};
}
/** Takes the players of an open table. */
function withSeating(t, s) {
	const seat = (info, i) => {
		const known = t.seats[i];
		return {
			...!s.reseated && known?.player === info.player ? known : newSeat(info, i),
			total: Number(s.totals[i] ?? 0n)
		};
	};
	return {
		...t,
		seat: s.seat ?? -1,
		seats: s.seats.map(seat),
		tooFew: s.tooFew || void 0,
		moveOffered: s.moveOffered || void 0,
		bystanders: s.bystanders.flatMap(({ info, total, sitsOut }) => info ? [{
			player: info.player,
			name: info.name,
			chair: info.chair,
			total: Number(total),
			sitsOut
		}] : [])
	};
}
function seatingChanged(t, s, when) {
	const before = t;
	t = withSeating(t, s);
	if (s.reseated) {
		t = logged(t, when, { kind: "reseated" });
		t = {
			...t,
			log: t.log.slice(-1),
			view: void 0,
			mahjong: void 0,
			gomoku: void 0,
			lastDiscard: void 0,
			question: void 0,
			turn: void 0,
			drawOffer: void 0
		};
	}
	return before.bystanders ? cameAndWent(before, t, when) : t;
}
/** Logs the players who have come to an open table, or have left it, between two states. */
function cameAndWent(before, t, when) {
	const present = ({ seats, bystanders = [] }) => [...seats.filter((s) => s.player !== 0n && !s.left), ...bystanders];
	const [old, now] = [present(before), present(t)];
	for (const [kind, these, others] of [[
		"departed",
		old,
		now
	], [
		"arrived",
		now,
		old
	]]) for (const { player, name } of these) if (!others.some((other) => other.player === player)) t = logged(t, when, {
		kind,
		player,
		name
	});
	return t;
}
function withStatus(t, { seat, finished, left, sitsOut, moved }) {
	return seated(t, seat, {
		finished: finished || void 0,
		left: left || void 0,
		sitsOut: sitsOut || void 0,
		moved: moved || void 0
	});
}
function statusChanged(t, status, when) {
	const before = t;
	t = withStatus(t, status);
	if (status.left && status.seat === t.seat) t = {
		...t,
		question: void 0
	};
	if (status.finished && !before.seats[status.seat].finished) t = logged(t, when, {
		kind: "finished",
		seat: status.seat
	});
	return t.chairs ? cameAndWent(before, t, when) : t;
}
function offerChanged(t, offer, when) {
	const offered = t.drawOffer ? void 0 : offer.seats[0];
	t = {
		...t,
		drawOffer: agreed(offer)
	};
	if (offer.declinedBy !== void 0) return logged(t, when, {
		kind: "draw-declined",
		seat: offer.declinedBy
	});
	return offered === void 0 ? t : logged(t, when, {
		kind: "draw-offered",
		seat: offered
	});
}
function resultOf$1(t, { hand, scores, totals, game, drawn }) {
	return {
		hand,
		scores: scores.map(Number),
		totals: totals.map(Number),
		settled: false,
		mahjong: t.game === "mahjong" ? fromBinary(SummarySchema, game) : void 0,
		...drawn && { drawn },
		...t.chairs && { seats: t.seats }
	};
}
function previousOf(t, { ended, view }) {
	if (!ended) return void 0;
	const previous = resultOf$1(t, ended);
	if (view.length > 0 && t.json) previous.view = parse(view);
	if (view.length > 0 && t.game === "gomoku") previous.gomoku = fromBinary(ViewSchema$1, view);
	return previous;
}
function handStarted(t, hand, dealer) {
	const last = t.results.at(-1);
	const previous = t.match && last?.hand === hand - 1 ? {
		...last,
		view: t.view,
		gomoku: t.gomoku
	} : void 0;
	if (t.chairs) t = dealt(t, hand, () => ({ seat: t.seat }));
	return {
		...t,
		hand,
		dealer,
		between: false,
		delayed: void 0,
		question: void 0,
		lastDiscard: void 0,
		drawn: void 0,
		previous,
		gapAfter: void 0,
		mahjong: void 0,
		gomoku: void 0,
		seats: t.seats.map((s) => ({
			...s,
			ready: false,
			score: 0
		})),
		log: t.log.filter((l) => l.hand >= hand - 1)
	};
}
/** What an event of a table changes but for its turn. */
function happened(t, e, number, when) {
	const b = e.body;
	switch (b.case) {
		case "opened": return opened(t, b.value);
		case "handStarted": return handStarted(t, b.value.hand, b.value.dealer);
		case "seating": return seatingChanged(t, b.value, when);
		case "seatStatus": return statusChanged(t, b.value, when);
		case "drawOffer": return offerChanged(t, b.value, when);
		case "game": return played(t, b.value, when);
		case "prompt": return {
			...t,
			question: asked(t, number, b.value, when.at)
		};
		case "closed": return t.question?.number === b.value.prompt ? unasked(t) : t;
		case "resigned": {
			const { seat } = b.value;
			t = seated(seat === t.seat ? {
				...t,
				question: void 0
			} : t, seat, { resigned: true });
			return logged(t, when, {
				kind: "resigned",
				seat
			});
		}
		case "autoPlay": {
			const { seat, on, reason } = b.value;
			t = seated(t, seat, {
				autoPlay: on,
				autoPlayWhy: reason
			});
			return logged(t, when, {
				kind: "auto-play",
				seat,
				on,
				why: reason
			});
		}
		case "handEnded": {
			const result = resultOf$1(t, b.value);
			return {
				...t,
				between: true,
				question: void 0,
				turn: void 0,
				results: [...t.results, result].slice(-16),
				drawOffer: void 0,
				drawn: result.drawn,
				previous: void 0,
				seats: t.seats.map((s, i) => ({
					...s,
					total: result.totals[i] ?? s.total,
					score: 0
				}))
			};
		}
		case "handSettled": {
			const hand = b.value.hand;
			t = {
				...t,
				results: t.results.map((r) => r.hand === hand ? {
					...r,
					settled: true
				} : r)
			};
			return logged(t, when, {
				kind: "settled",
				hand
			});
		}
		case "roundEnded": return roundEnded(t, b.value, when);
		case "paused": return {
			...t,
			paused: b.value.over ? void 0 : true
		};
		case "released": return {
			...t,
			released: true,
			...unseated(b.value)
		};
		case "committed": {
			const { hand, commitment, waitMs } = b.value;
			t = {
				...t,
				committed: {
					hand,
					commitment,
					dealBy: when.at + waitMs
				}
			};
			t = dealt(t, hand, (d) => d.commitment ? {} : { commitment });
			return logged(t, when, { kind: "committed" });
		}
		case "delayed": return logged({
			...t,
			delayed: b.value.code
		}, when, {
			kind: "delayed",
			code: b.value.code
		});
		case "endDelayed": return {
			...t,
			...lateEnd
		};
		case "seatChanged": {
			const { seat, here } = b.value;
			t = seated(here ? t : creditEnded(t, seat), seat, { here });
			return logged(t, when, {
				kind: "here",
				seat,
				here
			});
		}
		case "ready": return logged(seated(t, b.value.seat, { ready: true }), when, {
			kind: "ready",
			seat: b.value.seat,
			hand: b.value.hand
		});
		case "prolonged": {
			const { prompt, limitMs, reserveMs } = b.value;
			const time = until(when.at, limitMs, reserveMs);
			if (prompt === 0n) return t.turn ? {
				...t,
				turn: {
					...t.turn,
					since: when.at,
					...time
				}
			} : t;
			return t.question?.number === prompt ? {
				...t,
				question: {
					...t.question,
					askedAt: when.at,
					...time
				}
			} : t;
		}
	}
	return e.turn ? t : logged(t, when, { kind: "unknown" });
}
/** A time credit that runs out brings no new Turn: the table only reports the player as absent. */
function creditEnded(t, seat) {
	if (!t.turn?.reconnecting?.includes(seat)) return t;
	const others = t.turn.reconnecting.filter((s) => s !== seat);
	return {
		...t,
		turn: {
			...t.turn,
			reconnecting: others.length > 0 ? others : void 0
		}
	};
}
function seated(t, at, how) {
	if (at >= t.seats.length) throw new Nonsense(`no seat ${at}`);
	return {
		...t,
		seats: t.seats.map((s, i) => i === at ? {
			...s,
			...how
		} : s)
	};
}
/** Adds to what is known of a deal. */
function dealt(t, hand, how) {
	const known = t.deals.find((d) => d.hand === hand);
	if (known) return {
		...t,
		deals: t.deals.map((d) => d === known ? {
			...d,
			...how(d)
		} : d)
	};
	const d = {
		hand,
		dealer: 0,
		direction: 0
	};
	return {
		...t,
		deals: [...t.deals.slice(-16), {
			...d,
			...how(d)
		}]
	};
}
function logged(t, when, what, items = []) {
	const line = {
		id: (t.log.at(-1)?.id ?? 0) + 1,
		...when,
		hand: t.hand,
		what,
		items
	};
	return {
		...t,
		log: [...t.log.length < logLines ? t.log : t.log.slice(-399), line]
	};
}
function until(at, limitMs, reserveMs) {
	if (limitMs === 0 && reserveMs === 0) return {
		deadline: 0,
		reserveUntil: 0
	};
	return {
		deadline: at + limitMs,
		reserveUntil: at + limitMs + reserveMs
	};
}
function waitsFor(m, at) {
	const turn = {
		seats: m.seats,
		since: at,
		...until(at, m.limitMs, m.reserveMs)
	};
	if (m.clocks.length > 0) turn.clocks = m.clocks.map(({ limitMs, reserveMs, running }) => ({
		at,
		limitMs,
		reserveMs,
		running
	}));
	if (m.phaseMs > 0) turn.phaseEnds = at + m.phaseMs;
	if (m.reconnecting.length > 0) turn.reconnecting = m.reconnecting;
	return turn;
}
function asked({ game, json }, number, p, at) {
	const q = {
		number,
		askedAt: at,
		...until(at, p.limitMs, p.reserveMs)
	};
	if (p.optional) q.optional = true;
	if (game === "mahjong") q.mahjong = fromBinary(PromptSchema, p.game);
	if (game === "gomoku") q.gomoku = true;
	if (json) q.moves = parse(p.game).moves;
	return q;
}
/** What both the last event and a snapshot say about the end of a round. */
function outcome$1(t, { ending, places, unrated, unratedReason, lostOnTime, seatResults, drawn, aborted }, view) {
	return {
		...endings[ending] && { ending: endings[ending] },
		...places.length > 0 && { places },
		...unrated && { unrated },
		...unratedReason && { unratedReason },
		...lostOnTime.length > 0 && { lostOnTime },
		...seatResults.length > 0 && { seatResults: seatResults.map(seatResultOf) },
		...drawn && { drawn },
		...aborted && { aborted },
		...t.json && view.length > 0 && { finalView: parse(view) }
	};
}
function roundEnded(t, r, when) {
	const totals = r.totals.map(Number);
	t = {
		...t,
		ended: true,
		voided: r.voided,
		...r.reason && { reason: r.reason },
		between: true,
		revealed: r.revealed,
		question: void 0,
		turn: void 0,
		delayed: void 0,
		endDelayed: void 0,
		drawOffer: void 0,
		drawn: void 0,
		previous: void 0,
		...outcome$1(t, r, r.view),
		...r.voided && !t.between && { unfinished: true },
		seats: t.seats.map((s, i) => ({
			...s,
			total: totals[i] ?? s.total,
			score: 0
		}))
	};
	return logged(t, when, {
		kind: "ended",
		totals,
		voided: r.voided
	});
}
/** An event of the game. It ends the question, and the turn but for secret answers, of which the others do not learn. */
function played(t, payload, when) {
	if (t.json) return logged({
		...t,
		view: parse(payload)
	}, when, { kind: "view" });
	if (t.game === "gomoku") {
		const event = fromBinary(EventSchema$1, payload);
		const view = told(t.gomoku, event, t.rules["exact"] === true);
		return logged({
			...unasked(t),
			gomoku: view,
			turn: void 0
		}, when, {
			kind: "gomoku",
			event
		});
	}
	if (t.game !== "mahjong") return logged({
		...t,
		question: void 0,
		turn: void 0
	}, when, { kind: "unknown" });
	const event = fromBinary(EventSchema, payload);
	const view = told$1(t.mahjong, event, t.seat, t.rules);
	t = scored({
		...unasked(t),
		mahjong: view
	});
	if (event.body.case !== "answered") t.turn = void 0;
	t.lastDiscard = discard(t.lastDiscard, view, event);
	if (event.body.case === "deal") {
		const { dealer, hand: tiles } = event.body.value;
		t = dealt(t, t.hand, () => ({
			dealer,
			tiles,
			events: [],
			gap: false
		}));
	} else if (t.deals.some((d) => d.hand === t.hand && d.events && !d.gap)) t = dealt(t, t.hand, (d) => ({ events: [...d.events, event] }));
	if (event.body.case === "swapped") {
		const { direction } = event.body.value;
		t = dealt(t, t.hand, () => ({ direction }));
	}
	return logged(t, when, said(event), event.items);
}
/** Shows the scores of the hand with the stake, as the totals are. */
function scored(t) {
	const of = (i) => t.between ? 0 : Number(t.mahjong?.seats[i]?.score ?? 0n) * t.stake;
	if (t.seats.every((s, i) => s.score === of(i))) return t;
	return {
		...t,
		seats: t.seats.map((s, i) => s.score === of(i) ? s : {
			...s,
			score: of(i)
		})
	};
}
function discard(last, v, e) {
	if (e.body.case === "discard") return newest(v);
	if (!last || v.seats[last.seat]?.claimedBy[last.index] !== 0) return void 0;
	return last.open && e.body.case !== "answered" ? {
		...last,
		open: false
	} : last;
}
/** The discard that may be claimed. */
function newest(v) {
	const river = v.turn === void 0 ? void 0 : v.seats[v.turn]?.river;
	if (v.phase !== View_Phase.CLAIM || !river?.length) return void 0;
	return {
		seat: v.turn,
		tile: river.at(-1),
		index: river.length - 1,
		open: true
	};
}
/** An event as a line of the log. */
function said(e) {
	const b = e.body;
	switch (b.case) {
		case "deal": return {
			kind: "dealt",
			dealer: b.value.dealer
		};
		case "answered": return { kind: "answered" };
		case "swapped": return {
			kind: "swapped",
			direction: b.value.direction,
			given: b.value.given,
			received: b.value.received
		};
		case "voids": return {
			kind: "voids",
			suits: b.value.suits
		};
		case "draw": return {
			kind: "drew",
			seat: b.value.seat,
			tile: b.value.tile,
			replacement: b.value.replacement,
			wall: b.value.wall
		};
		case "discard": return {
			kind: "discarded",
			seat: b.value.seat,
			tile: b.value.tile
		};
		case "peng": return {
			kind: "peng",
			seat: b.value.seat,
			tile: b.value.meld.kind,
			from: b.value.meld.from ?? 0
		};
		case "buGangDeclared": return {
			kind: "declared",
			seat: b.value.seat,
			tile: b.value.tile ?? 0
		};
		case "gang": return {
			kind: "gang",
			seat: b.value.seat,
			meld: b.value.meld
		};
		case "win": return {
			kind: "won",
			win: b.value
		};
		case "left": return {
			kind: "left",
			seat: b.value.seat
		};
		case "handOver": return b.value.end ? {
			kind: "over",
			end: b.value.end
		} : { kind: "unknown" };
	}
	return {
		kind: "unknown",
		event: e
	};
}
/** The results after a snapshot: those that were known before, and the one that it reports. */
function resultsShown(t, known, { finished, roundEnded }) {
	const isOver = (r) => r.hand < t.hand || r.hand === t.hand && t.between;
	const results = known.filter(isOver).map((r) => r.settled ? r : {
		...r,
		settled: roundEnded,
		stale: !roundEnded
	});
	if (!finished?.ended) return results;
	const last = {
		...resultOf$1(t, finished.ended),
		settled: finished.settled
	};
	return [...results.filter((r) => r.hand !== last.hand), last].slice(-16);
}
/** The log after a snapshot. Its lines name seats, so they are dropped if an open table has renumbered those. */
function logShown(t, old) {
	const log = old.seats.every((s, i) => s.player === t.seats[i]?.player) ? old.log : [];
	return {
		log,
		gapAfter: t.hand === 0 || old.hand === t.hand && old.between ? old.gapAfter : log.at(-1)?.id ?? 0
	};
}
/** Replaces the state with a snapshot. It keeps what only events report, such as the log and earlier results. */
function shown(t, v, when) {
	if (!v.opened) throw new Nonsense("a view of no table");
	const old = t;
	t = opened(sitDown(t.id, t.seat === -1 ? -1 : v.seat), v.opened);
	if (v.seating) t = withSeating(t, v.seating);
	t = v.statuses.reduce(withStatus, t);
	t = {
		...t,
		hand: v.hand,
		dealer: v.dealer,
		waiting: old.waiting,
		moving: old.moving,
		...v.paused && { paused: true },
		...v.restoredUnixMs > 0n && { restoredAt: Number(v.restoredUnixMs) },
		drawOffer: agreed(v.drawOffer),
		previous: v.previous && previousOf(t, v.previous),
		...old.places && { places: old.places },
		...outcome$1(t, v, v.finalView),
		deals: old.deals.map((d) => d.events ? {
			...d,
			gap: true
		} : d),
		ended: v.roundEnded,
		voided: v.voided,
		...v.reason && { reason: v.reason },
		released: v.released,
		...unseated(v.release),
		revealed: v.revealed,
		delayed: v.delayed?.code,
		...v.endDelayed && lateEnd,
		seats: t.seats.map((s, i) => ({
			...s,
			total: Number(v.totals[i] ?? s.total),
			autoPlay: v.autoPlay[i] ?? false,
			here: v.here[i] ?? true,
			ready: v.ready[i] ?? false,
			...v.resigned[i] && { resigned: true },
			autoPlayWhy: v.autoPlay[i] && old.seats[i]?.autoPlay ? old.seats[i].autoPlayWhy : AutoPlayChanged_Reason.REASON_UNSPECIFIED
		}))
	};
	if (v.committed) {
		const { hand, commitment, waitMs } = v.committed;
		t.committed = {
			hand,
			commitment,
			dealBy: when.at + waitMs
		};
		if (hand > v.hand) t = dealt(t, hand, (d) => d.commitment ? {} : { commitment });
	}
	t.between = v.hand === 0 || v.roundEnded || v.finished !== void 0 || (v.committed?.hand ?? 0) > v.hand;
	if (v.game.length > 0 && t.game === "mahjong") {
		t.mahjong = fromBinary(ViewSchema, v.game);
		t.between ||= t.mahjong.phase === View_Phase.END;
		t.lastDiscard = newest(t.mahjong);
		t = scored(t);
	} else if (v.game.length > 0 && t.game === "gomoku") {
		t.gomoku = fromBinary(ViewSchema$1, v.game);
		t.between ||= t.gomoku.over !== void 0;
	} else if (v.game.length > 0 && t.json) t.view = parse(v.game);
	t = {
		...t,
		...logShown(t, old),
		results: resultsShown(t, old.results, v)
	};
	const isComplete = v.hand === 0 || v.finished !== void 0 || t.results.at(-1)?.hand === v.hand;
	if (v.voided && !isComplete) t.unfinished = true;
	if (v.prompt?.prompt) t.question = asked(t, v.prompt.number, v.prompt.prompt, when.at);
	if (v.turn) t.turn = waitsFor(v.turn, when.at);
	return t;
}
/** What the notices Waiting and Moving say. */
function paused(t, how) {
	return {
		...t,
		...how
	};
}
var logLines, lateEnd, parse, unseated, agreed, unasked;
var init_table = __esmMin((() => {
	init_esm();
	init_gomoku$1();
	init_mahjong$1();
	init_wire();
	init_gomoku();
	init_mahjong();
	init_standings();
	logLines = 400;
	lateEnd = {
		delayed: Code.SETTLEMENT_DELAYED,
		endDelayed: true
	};
	parse = (text) => JSON.parse(new TextDecoder().decode(text));
	unseated = (r) => r?.reason ? {
		unseated: r.reason,
		moveOffered: void 0
	} : {};
	agreed = (offer) => offer?.seats.length ? offer.seats : void 0;
	/** Closes the own prompt. In a match that means that the seat has moved, so the previous hand is no news any more. */
	unasked = (t) => t.question ? {
		...t,
		question: void 0,
		previous: void 0
	} : t;
}));
var games_exports = /* @__PURE__ */ __exportAll({
	answered: () => answered,
	dealt: () => dealt,
	mayLeave: () => mayLeave,
	paused: () => paused,
	placed: () => placed,
	shown: () => shown,
	sitDown: () => sitDown,
	take: () => take,
	verify: () => verify
});
var answered, placed;
var init_games = __esmMin((() => {
	init_esm();
	init_gomoku$1();
	init_mahjong$1();
	init_fair();
	init_table();
	answered = (answer) => toBinary(MoveSchema, create(MoveSchema, { answer }));
	placed = (point) => toBinary(MoveSchema$1, create(MoveSchema$1, { answer: point ? {
		case: "place",
		value: point
	} : {
		case: "resign",
		value: {}
	} }));
}));
var file_pkg_mahjong_tablegame_mahjongpb_hint, HintSchema;
var init_hint_pb = __esmMin((() => {
	init_codegenv2();
	init_mahjong_pb();
	/**
	* Describes the file pkg/mahjong/tablegame/mahjongpb/hint.proto.
	*/
	file_pkg_mahjong_tablegame_mahjongpb_hint = /*@__PURE__*/ fileDesc("Cipwa2cvbWFoam9uZy90YWJsZWdhbWUvbWFoam9uZ3BiL2hpbnQucHJvdG8SE3RlYWhvdXNlLm1haGpvbmcudjEi5wMKBEhpbnQSJwoEbW92ZRgBIAEoCzIZLnRlYWhvdXNlLm1haGpvbmcudjEuTW92ZRItCgN3aHkYAiABKA4yIC50ZWFob3VzZS5tYWhqb25nLnYxLkhpbnQuUmVhc29uEhEKBHN1aXQYAyABKA1IAIgBARIUCgdpbnN0ZWFkGAQgASgNSAGIAQESDQoFd2FpdHMYBSADKA0SDQoFdGlsZXMYBiABKA0SDAoEYXdheRgHIAEoDRIlCgNhaW0YCCADKA4yGC50ZWFob3VzZS5tYWhqb25nLnYxLkZhbhILCgNub3cYCSABKAMSDQoFbGF0ZXIYCiABKAMi2QEKBlJlYXNvbhIWChJSRUFTT05fVU5TUEVDSUZJRUQQABINCglQUk9NSVNJTkcQARIKCgZGT1JDRUQQAhIKCgZMT0NLRUQQAxIOCgpMRUFTVF9TVUlUEAQSDgoKVk9JRF9GSVJTVBAFEgkKBVNBRkVSEAYSCQoFUkVBRFkQBxIKCgZORUFSRVIQCBIKCgZISUdIRVIQCRILCgdXSU5fTk9XEAoSCwoHUExBWV9PThALEg0KCUZSRUVfR0FORxAMEg0KCVBBSURfR0FORxANEgoKBkNMT1NFRBAOQgcKBV9zdWl0QgoKCF9pbnN0ZWFkIooBCgZSZXZpZXcSJwoEaGludBgBIAEoCzIZLnRlYWhvdXNlLm1haGpvbmcudjEuSGludBIpCgZwbGF5ZWQYAiABKAsyGS50ZWFob3VzZS5tYWhqb25nLnYxLk1vdmUSLAoHb3B0aW9ucxgDIAMoCzIbLnRlYWhvdXNlLm1haGpvbmcudjEuT3B0aW9uIl8KBk9wdGlvbhInCgRtb3ZlGAEgASgLMhkudGVhaG91c2UubWFoam9uZy52MS5Nb3ZlEg0KBXZhbHVlGAIgASgDEg0KBXNoYXJlGAMgASgNEg4KBmRhbmdlchgEIAEoA0I0WjJ0ZWFob3VzZS9wa2cvbWFoam9uZy90YWJsZWdhbWUvbWFoam9uZ3BiO21haGpvbmdwYmIGcHJvdG8z", [file_pkg_mahjong_tablegame_mahjongpb_mahjong]);
	/**
	* Describes the message teahouse.mahjong.v1.Hint.
	* Use `create(HintSchema)` to create a new message.
	*/
	HintSchema = /*@__PURE__*/ messageDesc(file_pkg_mahjong_tablegame_mahjongpb_hint, 0);
}));
var file_pkg_wire_wirepb_hints, HintsRequestSchema, HintsReplySchema;
var init_hints_pb = __esmMin((() => {
	init_codegenv2();
	/**
	* Describes the file pkg/wire/wirepb/hints.proto.
	*/
	file_pkg_wire_wirepb_hints = /*@__PURE__*/ fileDesc("Chtwa2cvd2lyZS93aXJlcGIvaGludHMucHJvdG8SC3RlYWhvdXNlLnYxIh4KDEhpbnRzUmVxdWVzdBIOCgZwcm9tcHQYASABKAQiGgoKSGludHNSZXBseRIMCgRoaW50GAEgASgMQiFaH3RlYWhvdXNlL3BrZy93aXJlL3dpcmVwYjt3aXJlcGJiBnByb3RvMw");
	/**
	* Describes the message teahouse.v1.HintsRequest.
	* Use `create(HintsRequestSchema)` to create a new message.
	*/
	HintsRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_hints, 0);
	/**
	* Describes the message teahouse.v1.HintsReply.
	* Use `create(HintsReplySchema)` to create a new message.
	*/
	HintsReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_hints, 1);
}));
var init_hints = __esmMin((() => {
	init_hint_pb();
	init_hints_pb();
}));
var hint_exports = /* @__PURE__ */ __exportAll({
	HintsReplySchema: () => HintsReplySchema,
	HintsRequestSchema: () => HintsRequestSchema,
	read: () => read$1
});
var read$1;
var init_hint = __esmMin((() => {
	init_esm();
	init_hints();
	read$1 = (payload) => fromBinary(HintSchema, payload);
}));
init_esm();
init_wire();
/** How long a resignation at a paused match waits for the table to release the player. */
var PAUSED_RELEASE_MS = 1e3;
/** Makes a client. It does nothing until it is asked to resume, or for a guest. */
function openClient(options) {
	return new Playing(options);
}
var lateAfter = 1500;
var movingFor = 1e3;
var leaveWithin = 3e3;
var queuesEvery = 2e3;
var mostTries = 5;
var mostNonsense = 3;
/** Refusals that are nobody's fault, or that the screen shows in another way. */
var silent = /* @__PURE__ */ new Set([
	Code.OK,
	Code.PROMPT_GONE,
	Code.SUPERSEDED,
	Code.LOGGED_OUT
]);
var actions = {
	offerDraw: TableAction.OFFER_DRAW,
	acceptDraw: TableAction.ACCEPT_DRAW,
	declineDraw: TableAction.DECLINE_DRAW,
	abort: TableAction.ABORT,
	sitOut: TableAction.SIT_OUT,
	sitIn: TableAction.SIT_IN,
	changeTable: TableAction.MOVE_TABLE
};
var Playing = class {
	options;
	api;
	runs = /* @__PURE__ */ new Set();
	ears = /* @__PURE__ */ new Set();
	correspondence = new Matches((method, request, about, reply, signal) => this.repeat(method, request, about, reply, 0n, signal));
	sharing;
	signals = new Signals(() => this.publish());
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
	entering = false;
	wish;
	deferredJoins = 0;
	cancels = 0;
	nonces = 0;
	watching = 0;
	polling;
	moving;
	noticed = 0;
	logins = 0;
	returning = false;
	nonsense = 0;
	undecodable = 0n;
	published = false;
	closed = false;
	state = starting();
	constructor(options) {
		this.options = options;
		this.api = new Api(options.url);
		if (!options.tab || options.socket) return;
		this.sharing = new Sharing(options.tab, this.api, {
			stake: () => this.session?.stage === "online" ? this.stake(this.session) : "unknown",
			start: () => this.start(),
			show: (standby) => this.showStandby(standby),
			tell: (told) => this.hear(told),
			identify: () => void this.identify()
		});
	}
	get token() {
		return this.session?.engine.token ?? this.options.token ?? "";
	}
	subscribe(run) {
		this.runs.add(run);
		run(this.state);
		return () => this.runs.delete(run);
	}
	/** Changes the state, and tells everybody once for all that happens at once. */
	show(change) {
		this.state = {
			...this.state,
			...change
		};
		if (this.published) return;
		this.published = true;
		queueMicrotask(() => {
			this.followHand();
			this.publish();
		});
	}
	/** Tells the subscribers of a change that they have not been told of. */
	publish() {
		if (!this.published) return;
		this.published = false;
		for (const run of [...this.runs]) notify([run], this.state);
	}
	notice(code, about, more = {}) {
		if (silent.has(code) || inDoubt(code)) return;
		const others = this.state.notices.filter((n) => n.code !== code || n.about !== about);
		this.show({ notices: [...others, {
			id: ++this.noticed,
			code,
			about,
			at: Date.now(),
			...more
		}].slice(-8) });
	}
	dismiss(id) {
		this.show({ notices: this.state.notices.filter((n) => n.id !== id) });
	}
	dismissRoundResult() {
		this.show({ roundResult: void 0 });
	}
	async guest(name) {
		if (this.options.socket) {
			this.start({ name });
			return Code.OK;
		}
		try {
			this.show({ player: await this.api.guest(name) });
			this.start();
			this.sharing?.announce("login");
			return Code.OK;
		} catch (err) {
			const code = this.loginFailed(err);
			this.notice(code, "login");
			return code;
		}
	}
	loginFailed(err) {
		this.show({ connection: {
			...this.state.connection,
			detail: detailOf(err)
		} });
		return codeOf(err) || Code.UNAVAILABLE;
	}
	async enter(how, request) {
		if (this.options.socket) {
			if (how !== "login" && how !== "oidc") return Code.UNKNOWN_METHOD;
			this.start(request);
			return Code.OK;
		}
		let player, live;
		this.entering = true;
		try {
			({player, live} = await this.api.enter(how, {
				...request,
				device: thisDevice()
			}));
		} catch (err) {
			this.entering = false;
			if (this.session?.stage === "ended") this.start();
			return this.loginFailed(err);
		}
		this.entering = false;
		if (player.id !== this.state.player?.id) this.out(Code.OK);
		this.show({ player });
		const keepsOtherLogins = how === "login" || how === "oidc";
		if (this.sharing && live && keepsOtherLogins && !this.session) this.sharing.giveWay(player.id);
		else this.start();
		this.sharing?.announce("login");
		return Code.OK;
	}
	async mine(what, request) {
		const answer = await this.api.mine(what, request);
		if (what === "name") this.show({ player: {
			...this.state.player,
			...answer
		} });
		return answer;
	}
	async resume() {
		if (this.options.socket) {
			if (!this.token) return this.out(Code.OK);
			this.start();
			return Code.OK;
		}
		for (let tries = 0; !this.closed; tries++) try {
			const asked = this.options.known ?? this.api.resume();
			this.options.known = void 0;
			await this.continueAs(await asked, true);
			return Code.OK;
		} catch (err) {
			const code = codeOf(err);
			if (isNobody(code)) return this.out(code === Code.NOT_LOGGED_IN ? Code.OK : code, code === Code.LOGGED_OUT ? detailOf(err) : void 0);
			const pause = Math.min(500 * 2 ** tries, 5e3) * (.5 + Math.random() / 2);
			this.show({ connection: {
				...this.state.connection,
				stage: "connecting",
				tries: tries + 1,
				nextTry: Date.now() + pause
			} });
			await new Promise((done) => setTimeout(done, pause));
		}
		return Code.UNAVAILABLE;
	}
	async continueAs(player, loaded) {
		if (this.sharing && this.state.player && this.state.player.id !== player.id) this.out(Code.OK);
		this.show({ player });
		if (!this.sharing) this.start();
		else if (!this.closed) await this.sharing.begin(player.id, loaded);
	}
	/** Makes a page without a session follow the cookie, which another tab may have changed. */
	async identify() {
		try {
			const player = await this.api.resume();
			if (!this.session && !this.closed) await this.continueAs(player, false);
		} catch (err) {
			const code = codeOf(err);
			if (isNobody(code) && this.sharing?.waits) this.out(code === Code.NOT_LOGGED_IN ? Code.OK : code, detailOf(err));
		}
	}
	/** Nobody is logged in any more. */
	out(code, detail) {
		this.drop();
		this.sharing?.loggedOut();
		this.endMatch(Code.NOT_LOGGED_IN);
		this.table = this.wish = void 0;
		this.show({
			connection: {
				stage: "out",
				since: Date.now(),
				tries: 0,
				nextTry: 0,
				code,
				detail,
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
		});
		return code === Code.OK ? Code.TOKEN_INVALID : code;
	}
	/** Closes the session. It is forgotten first, because closing runs its callbacks. */
	drop() {
		const { session } = this;
		this.session = this.seat = this.sending = void 0;
		this.leaving?.finish(Code.OUTCOME_UNKNOWN);
		session?.close();
	}
	async logout() {
		try {
			if (this.options.socket) await this.repeat("auth.logout", LogoutRequestSchema, {}, LogoutReplySchema);
			else await this.api.logout();
		} catch (err) {
			if (!isNobody(codeOf(err))) {
				const code = codeOf(err) || Code.UNAVAILABLE;
				this.notice(code, "login");
				return code;
			}
		}
		this.out(Code.OK);
		this.sharing?.announce("login");
		return Code.OK;
	}
	takeOver() {
		if (this.session?.stage === "ended" || this.sharing?.waits) this.start();
	}
	/** Whether the player would miss live play if the session moved to another page. */
	stake({ engine: { queue, rooms } }) {
		const over = this.table?.id === queue.table && this.table.ended;
		return queue.table !== 0n && !over || queue.ticket !== 0n || queue.joining || rooms.room ? "live" : "idle";
	}
	/** Gives up a superseded session. An open match stays open, and loads again with the next session. */
	standBy(session, sharing) {
		const stake = this.stake(session);
		this.drop();
		this.table = void 0;
		this.show({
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
		});
		sharing.superseded(stake, !(session.lastEnd instanceof Farewell));
	}
	showStandby(standby) {
		if (!this.state.standby) this.show({ connection: {
			stage: "ended",
			since: Date.now(),
			tries: 0,
			nextTry: 0,
			code: Code.SUPERSEDED,
			ping: 0
		} });
		this.show({ standby });
	}
	/** Why a call finds no session. */
	get sessionless() {
		return this.sharing?.waits ? Code.SUPERSEDED : Code.NOT_LOGGED_IN;
	}
	now() {
		this.session?.now();
	}
	start(login) {
		if (this.closed) return;
		const { token, state: { standby } } = this;
		this.drop();
		this.logins = 0;
		this.undecodable = 0n;
		this.show({
			sending: void 0,
			standby: void 0
		});
		this.session = new Session({
			viewDeltas: this.options.viewDeltas,
			program: this.options.program ?? "teahouse-web",
			name: login?.name,
			password: login?.password,
			idToken: login?.idToken,
			token: login ? "" : token,
			cookie: !this.options.socket,
			open: this.options.socket ?? diagnosed(this.options.url, webSocket$1(`${this.options.url.replace(/^http/, "ws")}/ws`)),
			site: typeof location === "undefined" ? void 0 : this.options.url,
			changed: () => {
				if (this.session) this.changed();
			},
			told: (n) => this.told(n),
			signalsDropped: (dropped) => this.signals.dropped(dropped),
			clockJumped: () => this.correction(),
			timesKnown: () => this.seat && this.read()
		});
		this.sharing?.took(this.state.player.id);
		if (standby && this.match?.settled && !this.match.table) this.match.search();
		this.changed();
	}
	/** Returns the correction for the times that the state has now. Those that have changed by then are already right. */
	correction() {
		const { table: stale, state: { ticket, maintenance } } = this;
		return (step) => {
			const { table, state } = this;
			const corrected = table && stale && shifted(table, stale, step);
			if (corrected && corrected !== table) this.update(corrected);
			if (ticket && state.ticket?.since === ticket.since) this.show({ ticket: {
				...state.ticket,
				since: ticket.since + step
			} });
			if (maintenance && state.maintenance === maintenance) this.show({ maintenance: maintenance + step });
		};
	}
	changed() {
		const s = this.session;
		const { engine } = s;
		const { queue } = engine;
		if (s.stage === "ended" && this.entering) {
			this.show({ connection: {
				...this.state.connection,
				stage: "connecting",
				since: Date.now(),
				ping: 0
			} });
			return;
		}
		if (s.stage === "ended") {
			const code = codeOf(engine.err);
			if (isNobody(code)) {
				this.out(code, detailOf(engine.err));
				return;
			}
			this.match?.settle(code || Code.NOT_SENT);
			if (code === Code.SUPERSEDED && this.sharing) return this.standBy(s, this.sharing);
		}
		if (this.logins !== engine.gen) {
			this.logins = engine.gen;
			this.returning = true;
			this.sharing?.took(engine.player.id);
			this.show({ maintenance: void 0 });
		}
		const sent = this.sending;
		if (sent?.request && sent.request.unsure !== sent.about.unsure) sent.about = {
			...sent.about,
			unsure: sent.request.unsure
		};
		const party = engine.rooms.room?.play;
		const w = this.wish ?? (party?.queue ? {
			...party,
			since: Date.now()
		} : void 0);
		const before = this.state.room;
		const live = queue.table === this.undecodable ? 0n : queue.table;
		this.show({ connection: {
			stage: s.stage,
			since: s.since,
			tries: s.failures,
			nextTry: s.nextTry,
			code: ending(s.stage === "ended" ? engine.err : s.lastEnd),
			detail: detailOf(engine.err),
			ping: s.responsive ? Math.max(1, Math.round(s.ping)) : 0
		} });
		if (engine.gen === 0) return;
		if (this.match && queue.table !== 0n && queue.table !== this.match.bound) this.endMatch(Code.AT_TABLE);
		if (engine.online && queue.table === 0n && !this.seat && !this.match && this.state.table) {
			this.table = void 0;
			this.show({ table: void 0 });
		}
		this.show({
			player: engine.player.id ? {
				...this.state.player,
				...engine.player
			} : this.state.player,
			unseated: queue.unseated,
			joining: queue.joining || void 0,
			ticket: queue.ticket === 0n ? void 0 : {
				id: queue.ticket,
				queue: w?.queue ?? "",
				mode: w?.mode ?? "",
				stake: w?.stake ?? 0,
				hands: w?.hands ?? 0,
				since: queue.progress ? Math.min(this.state.ticket?.since ?? 1e400, Date.now() - queue.progress.waitedMs) : this.state.ticket?.since ?? w?.since ?? Date.now(),
				progress: queue.progress
			},
			unqueued: queue.lost ? { code: queue.why } : void 0,
			bound: live === this.leaving?.id ? 0n : live,
			sending: sent?.about,
			room: engine.rooms.room,
			leftRoom: engine.rooms.removal,
			missedResult: this.missedResult()
		});
		if (!before && !!engine.rooms.room && engine.rooms.room.code !== engine.roomAtLogin && this.state.rematchOffer) this.show({ rematchOffer: void 0 });
		if (before && !engine.rooms.room) this.notice(engine.rooms.left, "room");
		if (engine.online) this.load();
		const wanted = this.match?.table ?? live;
		if (engine.online && wanted !== 0n && wanted !== this.seat?.id && wanted !== this.leaving?.id) this.sit(wanted);
		this.returning &&= engine.online && !!this.seat?.unattached();
		if (this.returning) this.show({ connection: {
			...this.state.connection,
			returning: true
		} });
	}
	/** The login's missed result, unless its table has shown the end or may still do so. */
	missedResult() {
		const { missed, table } = this.session.engine.queue;
		return missed && [
			this.state.lastEnded,
			this.seat?.id,
			table
		].includes(missed.table) ? void 0 : missed;
	}
	hear(told) {
		notify(this.ears, told);
	}
	told({ body }) {
		this.hear(body);
		if (body.case === "matchChanged" || body.case === "challengeChanged") this.sharing?.announce("news");
		if (body.case === "renewed") this.api.resume().catch(() => void 0);
		if (body.case === "moderated" && body.value.action.case === "renamed") this.renamed(body.value.action.value);
		if (body.case === "maintenance") this.show({ maintenance: body.value.over ? void 0 : Date.now() + body.value.inMs });
		if (body.case === "roundResult") {
			this.show({ lastEnded: body.value.table });
			this.show({
				roundResult: body.value,
				missedResult: this.missedResult()
			});
		}
		if (body.case === "rematchOffered") this.show({ rematchOffer: body.value });
		if (!this.table) return;
		if (body.case === "waiting" && body.value.table === this.table.id) this.update(this.games.paused(this.table, {
			waiting: !body.value.over,
			moving: false
		}));
		if (body.case === "moving" && body.value.table === this.table.id) this.showMoving(this.table);
	}
	/** Shows a planned transfer for a moment. No message reports its end, and the next event may wait for this player's move. */
	showMoving(table) {
		this.update(this.games.paused(table, { moving: true }));
		clearTimeout(this.moving);
		this.moving = setTimeout(() => {
			if (this.table?.moving) this.update(this.games.paused(this.table, { moving: false }));
		}, movingFor);
	}
	/** Adopts the name that a moderator has assigned, if it is this player's. */
	renamed({ player, name }) {
		if (player !== this.state.player?.id) return;
		this.session?.engine.rename(name);
		this.show({ player: {
			...this.state.player,
			name
		} });
		if (!this.options.socket) this.api.resume().catch(() => void 0);
	}
	matches() {
		return this.correspondence.list();
	}
	finishedMatches(before = 0n) {
		return this.correspondence.finished(before);
	}
	finishedMatch(id) {
		return this.correspondence.summary(id);
	}
	joinMatch(wish, signal) {
		return this.correspondence.join(wish, signal);
	}
	dismissChallenge(id) {
		return this.correspondence.dismissChallenge(id);
	}
	cancelMatch(ticket) {
		return this.correspondence.cancel(ticket);
	}
	sendChallenge(wish) {
		return this.correspondence.sendChallenge(wish);
	}
	challengeRematch(match) {
		return this.correspondence.challengeRematch(match);
	}
	challenge(what, which) {
		return this.correspondence.challenge(what, which);
	}
	talkInMatch(match, talk) {
		return this.correspondence.talk(match, talk);
	}
	dismissMatch(id) {
		return this.correspondence.dismiss(id);
	}
	openMatch(id, explain) {
		if (this.sharing?.waits) return this.sharing.demand().then(() => this.session ? this.openMatch(id, explain) : this.sessionless);
		if (!this.session) return Promise.resolve(Code.NOT_LOGGED_IN);
		if (this.match?.id === id && this.state.match === id) return this.match.opened;
		const previous = this.match;
		if (!previous && (this.table?.ended || this.table?.released)) this.leave();
		const left = this.leaving?.done;
		const match = new OpenMatch(id, this.session.engine.queue.table, {
			locate: async () => (await Promise.all([
				this.correspondence.locate(id),
				this.load(),
				left && within$1(leaveWithin, left)
			]))[0],
			found: (at) => this.showMatch(match, at),
			failed: (err) => {
				const code = outcome(err, explain);
				if (match.settled) this.tableLost(code, this.table);
				this.endMatch(code);
				if (this.session) this.changed();
			}
		});
		this.match = match;
		previous?.settle(Code.NOT_SENT);
		if (previous?.table !== void 0) {
			match.table = 0n;
			if (!this.leaving) this.detach();
		}
		this.show({ match: id });
		match.search();
		return match.opened;
	}
	closeMatch() {
		if (this.state.match === void 0) return;
		this.endMatch(Code.NOT_SENT);
		if (this.session) this.changed();
	}
	/** Switches to the match's table, or shows its result. */
	showMatch(match, at) {
		match.table = typeof at === "bigint" ? at : 0n;
		this.stopLeaving();
		this.detach();
		if (typeof at !== "bigint") {
			this.update(this.games.shown(this.games.sitDown(match.id, at.seat), at, {
				at: Date.now(),
				late: true
			}));
			match.settle(Code.OK);
		}
		if (this.session) this.changed();
	}
	endMatch(code) {
		const { match } = this;
		if (!match) return;
		this.match = void 0;
		match.settle(code);
		this.show({ match: void 0 });
		if (match.table !== void 0 && !this.leaving) this.detach();
	}
	/** Handles the end of the open match's stream. A result that is on the screen stays there. */
	matchLost(match, code, table) {
		match.table = 0n;
		if (table?.ended || table?.released) this.update({
			...table,
			released: true
		});
		else if (code === Code.TABLE_GONE || code === Code.NOT_SEATED) match.search();
		else {
			if (match.settled) this.tableLost(code, table);
			this.endMatch(code || Code.OUTCOME_UNKNOWN);
		}
	}
	/** Reports that a table's stream has ended against the player's will. */
	tableLost(code, table) {
		this.notice(code, "table");
		if (!table?.ended && !table?.released) this.show({ lost: new Refused(code, "the table's events have stopped") });
	}
	/** Takes the table off the screen and ends its stream. The player keeps the seat. */
	detach() {
		const { seat, session } = this;
		this.seat = this.table = this.sending = void 0;
		this.show({
			table: void 0,
			sending: void 0
		});
		if (seat) session?.do(() => seat.detach());
	}
	/** Stops waiting for a table to release the player, because another table needs the stream. */
	stopLeaving() {
		this.leaving?.finish(this.leaving.send ? Code.OUTCOME_UNKNOWN : Code.OK);
	}
	sit(id) {
		const old = this.table;
		if (!!old?.chairs && !old.ended && !old.released && !this.leaving && old.id !== id && !this.match) this.countMove();
		this.table = void 0;
		this.nonces = 0;
		if (!this.match) this.wish = void 0;
		if (!this.match && this.state.rematchOffer?.table !== id) this.show({ rematchOffer: void 0 });
		this.session.do((e) => {
			this.stopLeaving();
			this.seat?.close(new Detached());
			this.seat = e.use(id, () => this.read(), this.match?.table === id ? this.match.id : 0n);
		});
	}
	update(t) {
		this.table = t;
		const lastEnded = t.ended && !t.match ? t.id : this.state.lastEnded;
		const known = t.seats.length > 0 || !!t.bystanders;
		this.show({
			table: known && this.leaving?.id !== t.id ? t : void 0,
			lastEnded
		});
	}
	/** Loads the games. It begins with the first connection, since later the page's gateway may be gone, and goes on until it has them. */
	load() {
		return this.loading ??= this.importGames();
	}
	async importGames() {
		while (!this.games && !this.closed) try {
			this.games = await Promise.resolve().then(() => (init_games(), games_exports));
		} catch {
			await new Promise((done) => setTimeout(done, 1e3));
		}
		this.read();
	}
	/** Takes what the table has told. */
	read() {
		const { seat, games } = this;
		if (!games) {
			this.load();
			return;
		}
		while (seat && seat === this.seat && !this.session?.timesInDoubt) {
			const signal = seat.receiveSignal();
			if (signal) {
				this.followHand();
				this.signals.received(signal);
				continue;
			}
			let push;
			try {
				push = seat.receive();
			} catch (err) {
				if (this.session.engine.err) return this.leaving?.finish(Code.OUTCOME_UNKNOWN);
				const { table, match } = this;
				if (err instanceof Refused && err.cause instanceof Undecodable) this.undecodable = seat.id;
				this.seat = this.table = this.sending = void 0;
				this.show({
					table: void 0,
					sending: void 0,
					missedResult: this.missedResult()
				});
				if (match?.table === seat.id && !this.leaving) this.matchLost(match, codeOf(err), table);
				else if (!(err instanceof Left) && !this.leaving) this.tableLost(codeOf(err), table);
				this.leaving?.finish(Code.OK);
				return;
			}
			if (!push) return;
			const at = this.session.when(push);
			try {
				const before = this.table?.id === seat.id ? this.table : games.sitDown(seat.id, seat.seat);
				const when = {
					at,
					late: Date.now() - at > lateAfter,
					replayed: push.number <= seat.newest
				};
				this.table = {
					...games.take(before, push, when),
					moving: false
				};
				if (this.table.unseated === "moved" && !this.leaving) return this.followMove(seat.id);
				if (push.number < seat.newest) continue;
				this.seen = push.number;
				this.update(this.table);
			} catch (err) {
				console.error("teahouse: the table does not make sense", err);
				if (++this.nonsense < mostNonsense) seat.startOver();
				else seat.end(new Refused(Code.BAD_FRAME, "the table does not make sense", { cause: err }));
				continue;
			}
			this.nonsense = 0;
			if (this.match?.table === seat.id && this.state.table === this.table) this.match.settle(Code.OK);
			this.mix();
			if (this.table?.released) this.leaving?.send?.();
		}
	}
	/** Gives up an open table that has returned the player to the queue. */
	followMove(table) {
		this.session.do((e) => e.queue.moved(table, 0n));
		this.countMove();
		this.detach();
	}
	countMove() {
		this.show({ tableMoves: (this.state.tableMoves ?? 0) + 1 });
	}
	/** Adds the seat's own nonce to the next deal, so that the table alone cannot have chosen it. */
	mix() {
		const t = this.table;
		const hand = t.committed?.hand ?? 0;
		if (hand <= t.hand || hand <= this.nonces || t.ended) return;
		this.nonces = hand;
		const nonce = crypto.getRandomValues(/* @__PURE__ */ new Uint8Array(16));
		this.move({
			hand,
			nonce
		}).then(({ code }) => {
			if (code === Code.OK && this.table?.id === t.id) this.update(this.games.dealt(this.table, hand, () => ({ nonce })));
		});
	}
	move(m) {
		const { seat, session } = this;
		if (!seat || !session) return Promise.resolve({ code: Code.NOT_SEATED });
		return new Promise((done) => {
			session.do((e) => {
				const request = seat.move(create(MoveRequestSchema, m), (_, err) => done({
					code: err instanceof Detached ? Code.NOT_SENT : outcome(err),
					detail: detailOf(err)
				}));
				if (this.sending && !this.sending.request && !m.nonce) this.sending.request = request;
				return e;
			});
		});
	}
	/** Sends a move that the player has made. He makes one at a time. */
	async send(m, about) {
		if (this.sending) return Code.MOVE_IN_FLIGHT;
		const { code } = await this.submit(m, about);
		this.notice(code, "move");
		return code;
	}
	/** Sends a move and shows it in state.sending until it is answered. */
	async submit(m, about) {
		const sending = { about: {
			since: Date.now(),
			unsure: false,
			...about
		} };
		this.sending = sending;
		this.show({ sending: sending.about });
		const previous = this.table?.previous;
		const result = await this.move(m);
		if (this.sending === sending) {
			this.sending = void 0;
			this.show({ sending: void 0 });
			if (result.code === Code.OK && this.match) this.sharing?.announce("news");
			if (result.code === Code.OK && this.table?.restoredAt) this.update({
				...this.table,
				restoredAt: void 0
			});
			if (result.code === Code.OK && m.prompt && previous && this.table?.previous === previous) this.update({
				...this.table,
				previous: void 0
			});
		}
		return result;
	}
	async play(move) {
		const text = JSON.stringify(move);
		if (text === void 0) throw new Refused(Code.MOVE_MALFORMED, "a move must be a JSON value");
		const question = this.table?.question;
		if (!question) throw new Refused(Code.PROMPT_GONE, "no prompt is open");
		const { code, detail } = await this.submit({
			prompt: question.number,
			move: new TextEncoder().encode(text)
		}, {});
		if (code !== Code.OK) throw new Refused(code, detail);
	}
	signal(value, keep = false) {
		const text = JSON.stringify(value);
		if (text === void 0) throw new Refused(Code.BAD_REQUEST, "a signal must be a JSON value");
		const { seat, session, table } = this;
		if (!seat || !table || !session?.signal(seat, {
			value: new TextEncoder().encode(text),
			keep
		})) return false;
		this.followHand();
		if (keep) this.signals.keep(table.seat, text);
		return true;
	}
	clearSignals() {
		const { seat, session, table } = this;
		if (!seat || !table || !session?.signal(seat, { clear: true })) return false;
		this.signals.forget(table.seat);
		return true;
	}
	listenToSignals(run) {
		this.followHand();
		return this.signals.listen(run);
	}
	/** Voids the kept signals if another hand is shown, or if another stream will deliver them again. */
	followHand() {
		const [seat, hand] = [this.seat, this.table?.hand];
		if (this.signalsAt.seat === seat && this.signalsAt.hand === hand) return;
		this.signalsAt = {
			seat,
			hand
		};
		this.signals.end();
	}
	async app(name, argument, { idempotencyKey } = {}) {
		if (this.sharing?.waits) await this.sharing.demand();
		const { session } = this;
		if (!session) throw new Refused(this.sessionless);
		const payload = toBinary(AppRequestSchema, create(AppRequestSchema, {
			json: JSON.stringify(argument),
			idempotencyKey
		}));
		const json = await new Promise((done, refused) => {
			session.do((e) => e.call(`app.${name}`, 0n, payload, AppReplySchema, (err, reply) => reply && err === void 0 ? done(reply.json) : refused(new Refused(outcome(err), detailOf(err), { cause: err }))));
		});
		return JSON.parse(json || "null");
	}
	answer(answer) {
		const question = this.table?.question;
		if (!question) return Promise.resolve(Code.PROMPT_GONE);
		return this.send({
			prompt: question.number,
			move: this.games.answered(answer)
		}, { answer });
	}
	place(point) {
		const question = this.table?.question;
		if (!question) return Promise.resolve(Code.PROMPT_GONE);
		return this.send({
			prompt: question.number,
			move: this.games.placed(point)
		}, {});
	}
	async hint() {
		const { id, question } = this.table ?? {};
		if (!question?.mahjong) return void 0;
		try {
			const hints = await Promise.resolve().then(() => (init_hint(), hint_exports));
			const reply = await this.repeat("table.hints", hints.HintsRequestSchema, { prompt: question.number }, hints.HintsReplySchema, id);
			return hints.read(reply.hint);
		} catch {
			return;
		}
	}
	autoPlay(on) {
		return this.send({ autoPlay: on ? AutoPlay.AUTO_ON : AutoPlay.AUTO_OFF }, { autoPlay: on });
	}
	async ready() {
		if (!this.table) return Code.NOT_SEATED;
		const { code } = await this.move({ ready: this.table.hand + 1 });
		return code === Code.NOT_OFFERED ? Code.OK : code;
	}
	async act(what, explain) {
		const { code, detail } = await this.move(what === "resign" ? { resign: true } : { action: actions[what] });
		if (detail) explain?.(detail);
		this.notice(code, "move");
		return code;
	}
	leave(explain) {
		const { seat, session, table } = this;
		if (this.leaving) return this.leaving.done;
		if (table?.match && table.released && !seat) {
			if (table.ended) this.correspondence.dismiss(table.match).catch(() => void 0);
			this.closeMatch();
		}
		if (!seat || !session || !table) return Promise.resolve(Code.OK);
		if (!this.games.mayLeave(table)) {
			this.notice(Code.NOT_OVER, "table");
			return Promise.resolve(Code.NOT_OVER);
		}
		const leaving = this.depart(seat, session, table, explain);
		if (!table.ended) leaving.send?.();
		return leaving.done;
	}
	async resign(explain) {
		const { seat, session, table } = this;
		if (!seat || !session || !table || this.games.mayLeave(table) || table.id === this.leaving?.id) return this.leave(explain);
		const leaving = this.depart(seat, session, table, explain);
		const { code, detail } = await this.move({ resign: true });
		if (code !== Code.OK && this.leaving === leaving && this.table && !this.table.ended) {
			if (detail) explain?.(detail);
			leaving.finish(code, true);
			this.update(this.table);
			this.changed();
			this.notice(code, "table");
		} else if (code === Code.OK && this.table?.paused) setTimeout(() => leaving.send && leaving.finish(Code.OK), PAUSED_RELEASE_MS);
		return leaving.done;
	}
	/** Takes the table off the screen now, and leaves it once it has released the player. */
	depart(seat, session, table, explain) {
		const match = table.match ? this.match : void 0;
		let resolve;
		const leaving = {
			id: seat.id,
			done: new Promise((done) => resolve = done),
			finish: (code, stillSeated) => {
				resolve(code);
				if (this.leaving !== leaving) return;
				this.leaving = void 0;
				if (!match || this.match !== match) return;
				if (stillSeated) this.show({ match: match.id });
				else this.endMatch(code);
			},
			send: () => {
				leaving.send = void 0;
				session.do(() => seat.leave((err) => leaving.finish(outcome(err, explain))));
			}
		};
		this.leaving = leaving;
		this.show(match ? {
			table: void 0,
			match: void 0
		} : {
			table: void 0,
			bound: 0n
		});
		if (match && table.ended) this.correspondence.dismiss(match.id, leaving.done).catch(() => void 0);
		if (table.released) leaving.send?.();
		return leaving;
	}
	verify() {
		return this.table ? this.games.verify(this.table) : Promise.resolve([]);
	}
	watchQueues() {
		let watches = true;
		if (this.watching++ === 0) this.poll();
		return () => {
			if (watches && --this.watching === 0) clearTimeout(this.polling);
			watches = false;
		};
	}
	async poll() {
		clearTimeout(this.polling);
		try {
			const { queues, correspondence } = this.session || this.options.socket ? await this.repeat("queue.list", ListRequestSchema, {}, ListReplySchema) : fromBinary(ListReplySchema, await this.api.queues());
			this.show({
				queues,
				correspondence
			});
		} catch {}
		this.pollLater();
	}
	/** A hidden page without a session skips its reads. */
	pollLater() {
		clearTimeout(this.polling);
		if (this.watching === 0 || this.closed) return;
		this.polling = setTimeout(() => {
			if (!this.session && this.options.tab?.visible() === false) this.pollLater();
			else this.poll();
		}, queuesEvery);
	}
	async join(wish, explain) {
		const obstacle = this.sharing?.waits ? this.sharing.demand() : this.leaving?.done;
		if (obstacle) {
			const cancels = this.cancels;
			this.deferredJoins++;
			await obstacle;
			this.deferredJoins--;
			if (cancels !== this.cancels) return Code.NO_TICKET;
		}
		const { session } = this;
		if (!session) return this.sessionless;
		this.wish = {
			...wish,
			since: Date.now()
		};
		return new Promise((done) => {
			session.do((e) => e.queue.join(create(JoinRequestSchema, wish), (err, reply) => {
				const code = outcome(err, explain);
				if (code !== Code.NO_TICKET) this.notice(code, "queue", code === Code.POINTS_LOW ? {
					floor: Number(reply?.floor),
					points: Number(reply?.points)
				} : {});
				done(code);
			}));
		});
	}
	cancel(explain) {
		const { session } = this;
		const queue = session?.engine.queue;
		this.cancels++;
		if (!session || !(queue?.ticket || queue?.joining)) return Promise.resolve(this.deferredJoins > 0 ? Code.OK : Code.NO_TICKET);
		return new Promise((done) => {
			session.do((e) => e.queue.cancel(0n, (err) => {
				const code = outcome(err, explain);
				this.notice(code, "queue");
				done(code);
			}));
		});
	}
	async room(what, words, explain) {
		if (what === "sit" && this.table?.released) this.leave();
		if (this.leaving && what !== "leave") await this.leaving.done;
		if (this.sharing?.waits) await this.sharing.demand();
		const { session } = this;
		if (!session) return this.sessionless;
		return new Promise((done) => {
			session.do((e) => e.rooms.ask(what, words, (err) => {
				let code = outcome(err, explain);
				if (code === Code.IN_ROOM && "code" in words && words.code === e.rooms.room?.code) code = Code.OK;
				const hadLeft = code === Code.NO_ROOM && what === "leave";
				const game = words.play?.game || e.rooms.room?.play?.game;
				if (code !== Code.NO_TICKET && !hadLeft) this.notice(code, "room", code === Code.RULES_INVALID ? {
					detail: detailOf(err),
					game
				} : {});
				done(code);
			}));
		});
	}
	profile() {
		return this.repeat("account.profile", ProfileRequestSchema, {}, ProfileReplySchema);
	}
	async hands(limit, before = 0n) {
		return (await this.repeat("account.hands", HandsRequestSchema, {
			limit,
			before
		}, HandsReplySchema)).hands;
	}
	board(about) {
		return this.repeat("board.show", BoardRequestSchema, about, BoardReplySchema);
	}
	async report(seat, text) {
		const { table } = this;
		if (!table) return Code.NOT_SEATED;
		try {
			await this.repeat("table.report", ReportRequestSchema, {
				seat,
				hand: table.hand,
				text
			}, ReportReplySchema, table.id);
			return Code.OK;
		} catch (err) {
			return outcome(err);
		}
	}
	async ask(method, request, about, reply, table = 0n) {
		const payload = encoded(request, about);
		const player = this.state.player?.id;
		let doubt = false;
		for (let tries = 1;; tries++) {
			if (this.readsOverHTTP(method)) return read$2(this.api, method, request, about, reply);
			if (this.sharing?.waits) await this.sharing.demand();
			const session = this.sessionFor(method, player, doubt);
			try {
				return await new Promise((done, refused) => {
					session.do((e) => e.call(method, table, payload, reply, (err, r) => r && err === void 0 ? done(r) : refused(err)));
				});
			} catch (err) {
				const lost = inDoubt(codeOf(err));
				doubt ||= lost && writes(method);
				if (this.replaced(session, player) || this.readsOverHTTP(method)) continue;
				if (!lost || tries >= mostTries) throw doubt ? failureInDoubt(method, err, session) : err;
			}
		}
	}
	listen(run) {
		this.ears.add(run);
		return () => this.ears.delete(run);
	}
	/** Asks until the answer is definite. */
	async repeat(method, request, about, reply, table = 0n, signal) {
		let player;
		let doubt = false;
		for (;;) {
			if (this.readsOverHTTP(method)) return read$2(this.api, method, request, about, reply);
			if (this.sharing?.waits) await this.sharing.demand();
			const session = this.sessionFor(method, player, doubt);
			player = this.state.player?.id;
			try {
				return await new Promise((done, refused) => {
					const call = session.do((e) => e.repeat(method, table, encoded(request, about), reply, (err, r) => r && err === void 0 ? done(r) : refused(err)));
					signal?.addEventListener("abort", () => session.do((e) => e.queue.withdraw(call)));
				});
			} catch (err) {
				if (!(this.replaced(session, player) || this.readsOverHTTP(method))) throw doubt ? failureInDoubt(method, err, session) : err;
				doubt ||= inDoubt(codeOf(err)) && writes(method);
			}
		}
	}
	/** Returns the session for a call's next attempt, or throws. A call in doubt continues only as the same player. */
	sessionFor(method, player, doubt) {
		const { session } = this;
		const otherPlayer = player !== void 0 && this.state.player?.id !== player;
		if (doubt && (!session || otherPlayer)) throw stillUnknown(method, new Refused(this.sessionless));
		if (!session) throw new Refused(this.sessionless);
		return session;
	}
	readsOverHTTP(method) {
		return !!this.sharing?.waits && isRead(method);
	}
	/** Whether the same player continues in a newer session, as after registering. */
	replaced(session, player) {
		return this.session !== void 0 && this.session !== session && this.state.player?.id === player;
	}
	close() {
		this.closed = true;
		clearTimeout(this.polling);
		clearTimeout(this.moving);
		this.sharing?.close();
		this.session?.close();
		this.leaving?.finish(Code.OUTCOME_UNKNOWN);
		this.match?.settle(Code.NOT_SENT);
		if (!this.session) this.show({ connection: {
			...this.state.connection,
			stage: "ended"
		} });
		queueMicrotask(() => this.runs.clear());
	}
};
/** Returns what to throw for a write in doubt. The end of its session is no answer, whatever code that has. */
function failureInDoubt(method, err, session) {
	return session.engine.err ? stillUnknown(method, err) : afterDoubt(method, err);
}
/** Waits for work, but at most for ms. */
async function within$1(ms, work) {
	let timer;
	await Promise.race([work, new Promise((done) => timer = setTimeout(done, ms))]);
	clearTimeout(timer);
}
/** What the list of log-ins calls this one, such as "Firefox, Linux". */
function thisDevice() {
	const of = (names) => names.exec(navigator.userAgent)?.[0] ?? "";
	return [of(/Edg|Firefox|Chrome|Safari/), of(/Android|iPhone|iPad|Windows|Mac|Linux/)].filter(Boolean).join(", ");
}
/** Encodes a request, or throws NOT_SENT if a field has the wrong type. */
function encoded(request, about) {
	try {
		return toBinary(request, create(request, about));
	} catch (cause) {
		throw new Refused(Code.NOT_SENT, detailOf(cause), { cause });
	}
}
/** The explanation in an error, without the call's name and the code that precede it. */
function detailOf(err) {
	if (err instanceof Refused) return err.detail.replace(/^(\w+\.[\w.-]+|the login): /, "").replace(`${Code[err.code]}: `, "");
	return err instanceof Error ? err.message : void 0;
}
/** The result of a call. An error without a code arose in this client, so it is not reported as a server fault. */
function outcome(err, explain) {
	const detail = detailOf(err);
	if (detail) explain?.(detail);
	return err === void 0 ? Code.OK : codeOf(err) || Code.OUTCOME_UNKNOWN;
}
/** The code by which a connection has ended. */
function ending(err) {
	return err instanceof Farewell ? err.bye.code : codeOf(err);
}
var RELOAD_MS = 2e3;
/** Returns the current tab. Tabs share a session if they use the same gateway. */
function browserTab(gateway, needsSession = () => true) {
	const name = `teahouse.session ${gateway}`;
	const visible = () => document.visibilityState === "visible";
	let channel;
	return {
		visible,
		needsSession,
		listen(event, message) {
			const listening = new AbortController();
			const options = {
				capture: true,
				signal: listening.signal
			};
			for (const [type, meaning] of Object.entries({
				click: "touched",
				keydown: "touched",
				popstate: "navigated",
				pagehide: "closing"
			})) addEventListener(type, () => event(meaning), options);
			addEventListener("focus", () => event("touched"), { signal: listening.signal });
			document.addEventListener("visibilitychange", () => visible() && event("shown"), options);
			if ("BroadcastChannel" in globalThis) channel = new BroadcastChannel(name);
			channel?.addEventListener("message", ({ data }) => message(data));
			return () => {
				listening.abort();
				channel?.close();
				channel = void 0;
			};
		},
		post: (message) => channel?.postMessage(message),
		bequeath(player) {
			try {
				sessionStorage.setItem(name, `${player} ${Date.now()}`);
			} catch {}
		},
		inherits(player) {
			try {
				const [heir, at] = sessionStorage.getItem(name)?.split(" ") ?? [];
				sessionStorage.removeItem(name);
				const now = Date.now();
				const navigated = now - performance.now();
				return heir === player && Number(at) > navigated - RELOAD_MS && Number(at) <= now + RELOAD_MS;
			} catch {
				return false;
			}
		}
	};
}
init_chat_pb();
init_people_pb();
init_codegenv2();
/**
* Describes the file pkg/wire/wirepb/inventory.proto.
*/
var file_pkg_wire_wirepb_inventory = /*@__PURE__*/ fileDesc("Ch9wa2cvd2lyZS93aXJlcGIvaW52ZW50b3J5LnByb3RvEgt0ZWFob3VzZS52MSIgChBJbnZlbnRvcnlSZXF1ZXN0EgwKBGdhbWUYASABKAkiTQoWSW52ZW50b3J5Q2hhbmdlUmVxdWVzdBIMCgRnYW1lGAEgASgJEgwKBGpzb24YAiABKAkSFwoPaWRlbXBvdGVuY3lfa2V5GAMgASgJIh4KDkludmVudG9yeVJlcGx5EgwKBGpzb24YASABKAlCIVofdGVhaG91c2UvcGtnL3dpcmUvd2lyZXBiO3dpcmVwYmIGcHJvdG8z");
/**
* Describes the message teahouse.v1.InventoryRequest.
* Use `create(InventoryRequestSchema)` to create a new message.
*/
var InventoryRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_inventory, 0);
/**
* Describes the message teahouse.v1.InventoryChangeRequest.
* Use `create(InventoryChangeRequestSchema)` to create a new message.
*/
var InventoryChangeRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_inventory, 1);
/**
* Describes the message teahouse.v1.InventoryReply.
* Use `create(InventoryReplySchema)` to create a new message.
*/
var InventoryReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_inventory, 2);
/** Reports each announcement once: a new one at once, and those for players who log in after each login. Returns the function that stops it. */
function followAnnouncements(core, listener) {
	const reported = /* @__PURE__ */ new Set();
	let [online, stopped] = [false, false];
	function report({ id, en, zh }) {
		if (stopped || reported.has(id)) return;
		reported.add(id);
		queueMicrotask(() => listener({
			id,
			en: en || zh,
			zh: zh || en
		}));
	}
	async function list() {
		(await core.ask("news.list", NewsRequestSchema, {}, NewsReplySchema).catch(() => void 0))?.news.filter(({ atLogin }) => atLogin).reverse().forEach(report);
	}
	const stops = [core.listen((told) => {
		if (told.case === "news") report(told.value);
	}), core.subscribe(({ connection: { stage } }) => {
		if (stage === "online" && !online) queueMicrotask(list);
		online = stage === "online";
	})];
	return () => {
		stopped = true;
		for (const stop of stops) stop();
	};
}
var numberBits = 40n;
var shardBits = 24n;
/** Reads a table's id in either form; 0 = the text is no id. */
function tableID(text) {
	if (/^\d{1,20}$/.test(text)) return within(BigInt(text), 64n);
	const parts = /^(\d{1,8})-(\d{1,13})$/.exec(text);
	if (!parts) return 0n;
	const shard = within(BigInt(parts[1]), shardBits);
	const number = within(BigInt(parts[2]), numberBits);
	return shard && number && shard << numberBits | number;
}
var within = (n, bits) => n >> bits === 0n ? n : 0n;
init_wire();
var commonReasons = { [Code.NOT_SEATED]: "the player is not at a table" };
/** Makes a call that returns a code, and throws Refused with the server's reason unless the code is OK. `reasons` stand in where the server gives none. */
async function checked(what, call, reasons = {}) {
	let reason;
	const code = await call((detail) => reason = detail);
	if (code !== Code.OK) throw new Refused(code, reason ?? [`${what} was rejected`, reasons[code] ?? commonReasons[code]].filter(Boolean).join(": "));
}
/** Awaits a call that throws, and reduces the detail of its error to the server's reason. Without one, the detail names the call. */
async function explained(what, call) {
	try {
		return await call;
	} catch (cause) {
		throw new Refused(cause instanceof Refused ? cause.code : Code.OUTCOME_UNKNOWN, detailOf(cause) || `${what} was rejected`, { cause });
	}
}
/** Reads an id that may be given as text. That of a table or a match may also be SHARD-NUMBER. */
function idOf(what, id) {
	const table = ["table", "match"].includes(what) && tableID(`${id}`);
	if (table) return table;
	if (!/^[1-9]\d*$/.test(`${id}`)) throw new Refused(Code.NOT_SENT, `"${id}" is not a ${what} id`);
	return BigInt(id);
}
init_wire();
var codeText = (code) => `${code}`.padStart(6, "0");
var KEYS$1 = [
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
function playOf(settings) {
	if (typeof settings?.game !== "string") throw new Refused(Code.NOT_SENT, "the room's settings need the name of a game");
	const unknown = Object.keys(settings).find((key) => !KEYS$1.includes(key));
	if (unknown) throw new Refused(Code.NOT_SENT, `"${unknown}" is not a room setting; they are ${KEYS$1.join(", ")}`);
	const { rules, data, watchDelayS, ...rest } = settings;
	return {
		...rest,
		watchS: watchDelayS,
		rules: json("rules", rules),
		data: json("data", data)
	};
}
function json(name, value) {
	try {
		return value === void 0 ? void 0 : new TextEncoder().encode(JSON.stringify(value));
	} catch (cause) {
		throw new Refused(Code.NOT_SENT, `${name} is not JSON: ${cause}`, { cause });
	}
}
function settingsOf(play) {
	const { game, rules, seats, minSeats, hands, bots, untimed, turnMs, reserveMs, incrementMs, unwatched, watchS, correspondence, openSeats } = play;
	return {
		game,
		rules: JSON.parse(new TextDecoder().decode(rules) || "{}"),
		seats,
		minSeats: minSeats || seats,
		hands,
		bots,
		untimed,
		turnMs,
		reserveMs,
		incrementMs,
		unwatched,
		watchDelayS: watchS || void 0,
		...correspondence && { correspondence },
		...openSeats !== void 0 && { openSeats }
	};
}
function roomOf({ room, player }) {
	if (!room?.play) return void 0;
	return {
		code: codeText(room.code),
		isHost: room.members[0]?.player === player?.id,
		members: room.members.map(({ player, name, ready, away, playing, seat }) => ({
			player,
			name,
			ready,
			away,
			playing,
			seat
		})),
		settings: settingsOf(room.play),
		queue: room.play.queue || void 0,
		table: room.table || void 0,
		...room.listed && { listed: true },
		...room.absentHost && { absentHost: {
			player: room.absentHost.player,
			name: room.absentHost.name
		} }
	};
}
function roomListOf({ rooms, total, next }) {
	return {
		rooms: rooms.map(({ code, host, taken, play, moreOptions }) => ({
			code: codeText(code),
			host: {
				player: host?.player ?? 0n,
				name: host?.name ?? ""
			},
			title: play?.title || play?.game || "",
			taken,
			settings: play ? settingsOf(play) : { game: "" },
			moreOptions
		})),
		total,
		...next > 0 && { next }
	};
}
function leftRoomOf({ reason, code, host }) {
	return {
		reason: reason === Code.KICKED ? "kicked" : "away",
		...code > 0 && { code: codeText(code) },
		isHost: host
	};
}
init_wire();
var KEYS = [
	"players",
	"names",
	"linkSeats",
	"settings",
	"queue",
	"rated"
];
function wishOf(request) {
	const unknown = Object.keys(request).find((key) => !KEYS.includes(key));
	if (unknown) throw new Refused(Code.NOT_SENT, `"${unknown}" is not part of a challenge, which has ${KEYS.join(", ")}`);
	const { players, names, linkSeats, settings, queue, rated } = request;
	if (!settings === !queue) throw new Refused(Code.NOT_SENT, "a challenge needs either settings or a queue");
	const wish = typeof queue === "string" ? {
		queue,
		watchDelayS: void 0
	} : queue;
	const fromQueue = {
		...wish,
		watchS: wish?.watchDelayS
	};
	return {
		players: players?.map((id) => idOf("player", id)),
		names,
		linkSeats,
		rated,
		play: settings ? playOf(settings) : fromQueue
	};
}
var refOf = (which) => typeof which === "object" ? { link: which.link } : { id: idOf("challenge", which) };
var states$2 = {
	[Challenge_State.WAITING]: "waiting",
	[Challenge_State.STARTED]: "started"
};
var outcomes = {
	[ChallengeChanged_Kind.DECLINED]: "declined",
	[ChallengeChanged_Kind.WITHDRAWN]: "withdrawn",
	[ChallengeChanged_Kind.EXPIRED]: "expired"
};
function challengeOf({ id, state, seats, play, rated, link, expiresUnixMs, rematch, match, outcome, endedBy }) {
	return {
		id,
		state: states$2[state] ?? "ended",
		seats: seats.map(({ player, name, accepted, rating }) => ({
			player,
			name,
			accepted,
			rating: Number(rating)
		})),
		title: play?.title || play?.game || "",
		settings: play ? settingsOf(play) : { game: "" },
		queue: play?.queue || void 0,
		rated,
		link: link || void 0,
		expiresAt: Number(expiresUnixMs),
		rematch: rematch || void 0,
		match: match || void 0,
		outcome: outcomes[outcome],
		endedBy: endedBy || void 0
	};
}
var kinds$1 = {
	[ChallengeChanged_Kind.RECEIVED]: "received",
	[ChallengeChanged_Kind.ACCEPTED]: "accepted",
	...outcomes
};
/** Returns undefined for a kind of notice that this version does not know. */
function challengeNoticeOf({ kind, id, by, title }) {
	return kinds$1[kind] && {
		kind: kinds$1[kind],
		id,
		by: by && {
			player: by.player,
			name: by.name
		},
		title
	};
}
init_wire();
function messageOf({ key, number, player, name, text, emote, timeMs, unheard }, place, table) {
	const seat = table?.seats.find((s) => s.player === player)?.seat;
	return {
		id: `${player}-${key || number}`,
		place,
		player,
		name,
		text,
		time: Number(timeMs),
		...place === "match" && { number },
		...seat !== void 0 && { seat },
		...emote && { emote: ChatLine_Emote[emote]?.toLowerCase() },
		...unheard && { unheard }
	};
}
function talk(core, method, request, table) {
	return explained(method, core.ask(method, TalkRequestSchema, request, TalkReplySchema, table));
}
/** Rejects what the cluster would take for a request to fetch messages. */
function checkText(text) {
	if (typeof text !== "string" || text === "") throw new Refused(Code.NOT_SENT, "a chat message must be a non-empty string");
}
/** Posts a message once, even if the call is repeated after a reconnect. */
async function say(core, method, text, table) {
	checkText(text);
	return (await talk(core, method, {
		text,
		seen: method === "table.talk" ? core.seen : void 0,
		key: crypto.getRandomValues(/* @__PURE__ */ new BigUint64Array(1))[0]
	}, table)).line;
}
var states$1 = {
	[Friend_State.FRIENDS]: "friend",
	[Friend_State.ASKS]: "incoming"
};
var presences = {
	[Friend_Presence.ONLINE]: "online",
	[Friend_Presence.WAITING]: "queued",
	[Friend_Presence.PLAYING]: "playing"
};
/** Returns undefined for a state that lists and notices do not have in this version. */
function friendOf({ player, name, state, presence, table }) {
	return states$1[state] && {
		player,
		name,
		state: states$1[state],
		presence: presences[presence] ?? "offline",
		...table !== 0n && { table }
	};
}
function invitationOf({ by, room }) {
	return {
		by: {
			player: by?.player ?? 0n,
			name: by?.name ?? ""
		},
		code: `${room}`.padStart(6, "0")
	};
}
init_standings();
init_wire();
var outs = {
	[Out.RESIGNED]: "resigned",
	[Out.TIMEOUT]: "timeout",
	[Out.FINISHED]: "finished"
};
var states = {
	[Match_State.OPEN]: "open",
	[Match_State.PAUSED]: "paused",
	[Match_State.FINISHED]: "finished"
};
var kinds = {
	[MatchChanged_Kind.STARTED]: "started",
	[MatchChanged_Kind.YOUR_TURN]: "turn",
	[MatchChanged_Kind.FINISHED]: "finished",
	[MatchChanged_Kind.UNQUEUED]: "unqueued"
};
var time = (unixMs) => Number(unixMs) || void 0;
function matchOf(m) {
	const { id, game, queue, seat, hand, hands } = m;
	const { yourTurn, turn } = m.state === Match_State.PAUSED ? {
		yourTurn: false,
		turn: []
	} : m;
	return {
		id,
		state: states[m.state] ?? "unreachable",
		game,
		title: m.title || game,
		queue,
		seat,
		hand,
		hands,
		yourTurn,
		turn,
		seats: m.seats.map(({ player, name, team, rating }, i) => ({
			seat: i,
			player,
			name,
			score: Number(m.totals[i] ?? 0n),
			place: m.places[i],
			team: team || void 0,
			rating: Number(rating) || void 0,
			...m.seatResults[i] && seatResultOf(m.seatResults[i])
		})),
		drawn: m.drawn || void 0,
		aborted: m.aborted || void 0,
		rated: m.rated || void 0,
		unread: m.unread || void 0,
		out: outs[m.out],
		drawOffered: m.drawOffered || void 0,
		ratingChange: m.ratingChange === void 0 ? void 0 : Number(m.ratingChange),
		deadline: time(m.deadlineUnixMs),
		restoredAt: time(m.restoredUnixMs),
		ending: endings[m.ending],
		reason: m.reason || void 0,
		endedAt: time(m.endedUnixMs),
		...m.lostOnTime.length > 0 && { lostOnTime: m.lostOnTime }
	};
}
function listOf({ matches, tickets, challenges, endedChallenges, resultsUnavailable }) {
	return {
		matches: matches.map(matchOf),
		challenges: challenges.map(challengeOf),
		endedChallenges: endedChallenges.map(challengeOf),
		resultsUnavailable,
		tickets: tickets.map(({ ticket, queue, mode, game, hands, waitedMs }) => ({
			ticket,
			queue,
			mode,
			game,
			hands,
			waitedMs
		}))
	};
}
/** Returns undefined for a kind of notice that this version does not know. */
function noticeOf({ kind, id, deadlineUnixMs, ticket, code }) {
	return kinds[kind] && {
		kind: kinds[kind],
		id: id || void 0,
		deadline: time(deadlineUnixMs),
		ticket: ticket || void 0,
		code: code || void 0
	};
}
/** Returns undefined for news that this version does not know. */
function newsOf({ id, body }) {
	if (body.case === "said") return {
		id,
		message: messageOf(body.value, "match")
	};
	if (body.case === "drawOffered") return {
		id,
		drawOffered: true
	};
	const out = body.case === "out" ? outs[body.value] : void 0;
	return out && {
		id,
		out
	};
}
init_standings();
/** A voided round has no standings. */
function lateResultOf({ table, game, title, seats, seat, totals, places, voided, seatResults }) {
	const results = seatResults.map(seatResultOf);
	const standings = places.map((place, i) => ({
		seat: i,
		name: seats[i]?.name ?? "",
		score: Number(totals[i] ?? 0n),
		place,
		...seats[i]?.team && { team: seats[i].team },
		...results[i]
	}));
	return {
		table,
		game,
		title: title || game,
		seat,
		standings: standings.sort((a, b) => a.place - b.place),
		voided
	};
}
function resultOf(table) {
	const { voided, aborted, drawn, reason, ending, unrated, unratedReason, lostOnTime, finalView: view } = table;
	const standings = (table.ended ? table.seats : []).map(({ seat, name, total, team }) => ({
		seat,
		name,
		score: total,
		place: placeOf(table, seat),
		...team && { team },
		...table.seatResults?.[seat]
	}));
	return {
		seat: table.seat,
		standings: standings.sort((a, b) => a.place - b.place),
		voided,
		...reason && { reason },
		...ending && { ending },
		...view !== void 0 && { view },
		...unrated && { unrated },
		...unratedReason && { unratedReason },
		...lostOnTime && { lostOnTime },
		...aborted && { aborted },
		...drawn && table.ended && { drawn },
		...table.unseated && { unseated: table.unseated }
	};
}
init_mahjong();
init_table();
/** Takes the next part. undefined: something is missing before it, so the table is to be watched anew. What is known already changes nothing. */
function watch(seen, part, now) {
	if (seen?.hand !== part.hand) {
		if (part.from > 0) return void 0;
		seen = {
			hand: part.hand,
			items: 0,
			over: false,
			table: seen?.table ?? sitDown(part.table, -1)
		};
	}
	if (part.from > seen.items) return void 0;
	let table = seen.table;
	const news = part.items.slice(seen.items - part.from);
	const when = {
		at: now,
		late: news.length > 8
	};
	const turnStart = {
		...when,
		at: now - part.turnAgeMs
	};
	for (const { body } of news) {
		const time = body.value?.turn ? turnStart : when;
		if (body.case === "view") table = shown(table, body.value, time);
		else if (body.case === "event") table = heard(table, body.value, 0n, time);
		else throw new Nonsense("an item of no kind");
	}
	return {
		hand: seen.hand,
		items: seen.items + news.length,
		over: part.over || seen.over,
		table
	};
}
/** The same, item by item: all states through which a part leads, at least one. */
function stepwise(seen, part, now) {
	const known = seen.hand === part.hand ? Math.max(0, seen.items - part.from) : 0;
	const states = [];
	for (let i = known; i < part.items.length || states.length === 0; i++) {
		const items = part.items.slice(i, i + 1);
		const next = watch(states.at(-1) ?? seen, {
			...part,
			from: part.from + i,
			items,
			over: part.over && i >= part.items.length - 1
		}, now);
		if (!next) return void 0;
		states.push(next);
	}
	return states;
}
init_wire();
var RETRY_MS = 1e3;
var TRANSIENT = [
	Code.OUTCOME_UNKNOWN,
	Code.NOT_SENT,
	Code.BUSY,
	Code.UNAVAILABLE,
	Code.TABLE_UNAVAILABLE,
	Code.TOO_OFTEN,
	Code.SHUTTING_DOWN
];
/** A connection watches one table at a time. */
var current = /* @__PURE__ */ new WeakMap();
/** A watched table, from GameClient.watch. It continues across reconnects and failovers. */
var Spectator = class Spectator {
	id;
	#core;
	#listeners = /* @__PURE__ */ new Set();
	#said = /* @__PURE__ */ new Set();
	#blocks = /* @__PURE__ */ new Map();
	#kept = /* @__PURE__ */ new Map();
	#early = [];
	#stops = [];
	#seen;
	#delayMs = 0;
	#opened = false;
	#closed = false;
	#asking = false;
	#missed = false;
	#retry;
	constructor(core, id) {
		this.id = id;
		this.#core = core;
	}
	static async open(core, id) {
		const previous = current.get(core);
		if (previous) previous.#stop();
		const spectator = new Spectator(core, id);
		current.set(core, spectator);
		await spectator.#loadBlocks();
		if (spectator.#closed) return spectator;
		spectator.#listen();
		try {
			await spectator.#ask();
		} catch (err) {
			spectator.#stop();
			throw err;
		}
		spectator.#opened = true;
		return spectator;
	}
	/** @internal Applies a change of the player's blocks to the table that is being watched. */
	static noteBlock(core, player, blocked) {
		const spectator = current.get(core);
		if (spectator) spectator.#blocks.set(player, blocked);
	}
	/** The cluster sends every message to all spectators. Watching works without the list, so a failure is ignored. */
	async #loadBlocks() {
		const reply = await this.#core.ask("chat.blocked", BlockedRequestSchema, {}, BlockedReplySchema).catch(() => void 0);
		for (const { player } of reply?.players ?? []) if (!this.#blocks.has(player)) this.#blocks.set(player, true);
	}
	/** Undefined until the delay has passed for the table's start. */
	get table() {
		const table = this.#seen?.table;
		return table?.seats.length || table?.chairs ? table : void 0;
	}
	/** How far the spectator may lag behind the players. */
	get delayMs() {
		return this.#delayMs;
	}
	/** Adds a listener and returns the function that removes it. A current view, table or result is reported at once. */
	on(name, listener) {
		const entry = {
			name,
			run: listener
		};
		this.#listeners.add(entry);
		this.#report(void 0, [entry]);
		for (const [seat, { values }] of this.#kept) for (const value of values) this.#emit("signal", [
			value,
			seat,
			true
		], [entry]);
		return () => void this.#listeners.delete(entry);
	}
	/** Sends up to 200 characters to the other spectators. The players do not get them. */
	async say(text) {
		return this.#hear(await say(this.#core, "table.cheer", text, this.id));
	}
	close() {
		if (this.#closed) return;
		this.#stop();
		this.#core.ask("table.unwatch", UnwatchRequestSchema, {}, UnwatchReplySchema, this.id).catch(() => {});
	}
	#stop() {
		this.#closed = true;
		clearTimeout(this.#retry);
		for (const stop of this.#stops.splice(0)) stop();
	}
	#listen() {
		let online = true;
		this.#stops = [this.#core.listen((told) => {
			if (told.case === "watched" && told.value.table === this.id) this.#take(told.value);
			if (told.case === "missed") this.#renew();
		}), this.#core.subscribe(({ connection: { stage } }) => {
			if (stage === "online" && !online) this.#renew();
			online = stage === "online";
		})];
	}
	async #ask() {
		[this.#asking, this.#missed] = [true, false];
		const { watched, delayMs } = await explained(`watching table ${this.id}`, this.#core.ask("table.watch", WatchRequestSchema, {}, WatchReplySchema, this.id)).finally(() => this.#asking = false);
		if (this.#closed) return;
		this.#delayMs = delayMs;
		if (watched) this.#take(watched);
		for (const part of this.#early.splice(0)) this.#take(part);
		if (this.#missed) this.#renew();
	}
	/** Fetches the hand again after a gap. */
	#renew() {
		this.#missed = true;
		if (this.#asking || this.#closed || this.#seen?.over) return;
		clearTimeout(this.#retry);
		this.#ask().catch((err) => {
			if (this.#closed) return;
			if (TRANSIENT.includes(err.code) && this.#core.state.connection.stage !== "ended") {
				this.#retry = setTimeout(() => this.#renew(), RETRY_MS);
				return;
			}
			this.#stop();
			this.#emit("error", [err]);
		});
	}
	#take(part) {
		if (part.signals.length > 0 && (this.#asking || !this.#seen)) return void this.#early.push(part);
		if (part.signals.length > 0) return this.#takeSignals(part);
		for (const line of part.said) this.#hear(line);
		let states;
		try {
			states = this.#seen ? stepwise(this.#seen, part, Date.now()) : [watch(void 0, part, Date.now())];
		} catch (cause) {
			const err = new Refused(Code.BAD_FRAME, "the table's events cannot be decoded", { cause });
			if (!this.#opened) throw err;
			this.close();
			return this.#emit("error", [err]);
		}
		if (!states?.[0]) return this.#renew();
		for (const seen of states) {
			const before = this.table;
			if (seen?.hand !== this.#seen?.hand) this.#forgetSignals();
			this.#seen = seen;
			this.#report(before);
		}
	}
	/** The gateway sends signals without items, and repeats the kept ones after each table.watch. */
	#takeSignals({ hand, signals }) {
		if (hand !== this.#seen?.hand) return this.#renew();
		for (const signal of signals) {
			const { seat, series, number } = signal;
			const { last, values = [] } = this.#kept.get(seat) ?? {};
			if (number && last && (series === last.series ? number <= last.number : series < last.series)) continue;
			if (signal.clear) {
				this.#kept.set(seat, {
					last: signal,
					values: []
				});
				this.#emit("signalsCleared", [seat]);
				continue;
			}
			const value = JSON.parse(new TextDecoder().decode(signal.value));
			if (number) {
				values.push(value);
				this.#kept.set(seat, {
					last: signal,
					values
				});
			}
			this.#emit("signal", [
				value,
				seat,
				number > 0n
			]);
		}
	}
	#forgetSignals() {
		for (const [seat, { values }] of this.#kept) if (values.length > 0) this.#emit("signalsCleared", [seat]);
		this.#kept.clear();
	}
	#hear(line) {
		const message = messageOf(line, "spectators");
		if (!this.#said.has(message.id) && !this.#blocks.get(line.player)) this.#emit("chat", [message]);
		this.#said.add(message.id);
		if (this.#said.size > 100) this.#said.delete(this.#said.values().next().value);
		return message;
	}
	#report(before, listeners = [...this.#listeners]) {
		const { table } = this;
		if (!table || table === before) return;
		this.#emit("table", [table], listeners);
		if (table.view !== before?.view && table.view !== void 0) this.#emit("view", [table.view, table], listeners);
		if (table.ended && !before?.ended) this.#emit("end", [resultOf(table)], listeners);
	}
	/** Runs each listener in a task of its own, so that one that throws does not keep the others from running. */
	#emit(event, values, listeners = [...this.#listeners]) {
		for (const { name, run } of listeners) if (name === event) queueMicrotask(() => run(...values));
	}
};
init_offers();
init_wire();
/** A logged-in player. Methods wait through reconnects and failovers, and throw Refused if the cluster rejects them. */
var GameClient = class {
	core;
	#chatListeners = /* @__PURE__ */ new Set();
	#lastTable = 0n;
	#resigned = 0n;
	#closed = false;
	#playsMatches = false;
	/** `core` is the full client, with accounts, the complete state, and `ask` for any other method. */
	constructor(core) {
		this.core = core;
	}
	get player() {
		return this.core.state.player;
	}
	/** The table at which the player sits. */
	get table() {
		return this.core.state.table;
	}
	/** Why the player lost the chair at an open table before this login, until the next join. The reasons are those of `Result.unseated`. */
	get unseated() {
		const { unseated } = this.core.state;
		return unseated && {
			table: unseated.table,
			reason: unseated.reason
		};
	}
	/** The player's removal from a room while disconnected, until the next room or table. */
	get leftRoom() {
		const { leftRoom } = this.core.state;
		return leftRoom && leftRoomOf(leftRoom);
	}
	/** The result of the last live round, if it ended while the player was away and this client has not reported it; until the next table. */
	get missedResult() {
		const { missedResult } = this.core.state;
		return missedResult && lateResultOf(missedResult);
	}
	/** The player's room or party. */
	get room() {
		return roomOf(this.core.state);
	}
	get queueStage() {
		return queueStageOf(this.core.state);
	}
	/** Set while the ticket of a queue, room or rematch waits because the servers are full. `queueStage` is then "waiting". */
	get capacityWait() {
		return capacityWaitOf(this.core.state);
	}
	/** Whether the ticket waits because a match, or a table that one of its players has left, holds that player's inventory. */
	get inventoryWait() {
		return awaitsInventory(this.core.state);
	}
	/** Whether auto-play moves for the player, as it does after timeouts or a disconnection. */
	get autoPlay() {
		return autoPlays(this.core.state);
	}
	/**
	* Set while another tab or device holds the session; it needs the option `standby`. The client then has no table, ticket or room. It still
	* lists matches, queues and leaderboards and reports `match` events. Other calls first try to get the session, and else throw SUPERSEDED.
	*/
	get standby() {
		return standbyOf(this.core.state);
	}
	/** Takes the session, with its live seat, from another tab or device. Call it only when the player asks. */
	takeOver() {
		this.core.takeOver();
	}
	/** The id of the table that this client has last resigned from, or 0. */
	get resignedFrom() {
		return this.#resigned;
	}
	/** Pass it to connect to continue as the same player. It is a secret, and empty with a cookie login. */
	get token() {
		return this.core.token;
	}
	/** Adds a listener and returns the function that removes it. A current view, prompt, turn, result or room is reported at once. */
	on(name, listener) {
		if (name === "chat") return this.#onChat(listener);
		if (name === "announcement") return followAnnouncements(this.core, listener);
		if (name === "match") this.#playsMatches = true;
		if (name in noticed) return this.#onNotice(noticed[name], listener);
		if (name in signaled) return this.#onSignals(signaled[name], listener);
		let last = name === "lost" ? read.lost(this.core.state)[0] : void 0;
		return this.core.subscribe((state) => {
			const [key, ...values] = read[name](state);
			if (key === last || this.#closed) return;
			last = key;
			if (key !== void 0 || mayBeAbsent.includes(name)) queueMicrotask(() => listener(...values));
		});
	}
	#onChat(listener) {
		const report = (message) => queueMicrotask(() => listener(message));
		this.#chatListeners.add(report);
		const stop = this.core.listen(({ case: kind, value }) => {
			if (kind !== "said" || !value.line || value.line.player === this.player?.id) return;
			const { place, line } = value;
			if (place.case === "room") report(messageOf(line, "room"));
			if (place.case !== "table" || place.value !== this.table?.id) return;
			report(messageOf(line, "table", this.table));
			if (this.table.match) this.core.talkInMatch(this.table.match, { after: line.number }).catch(() => void 0);
		});
		return () => {
			this.#chatListeners.delete(report);
			stop();
		};
	}
	#onNotice(convert, listener) {
		return this.core.listen((told) => {
			const notice = convert(told);
			if (notice) queueMicrotask(() => listener(notice));
		});
	}
	#onSignals(convert, listener) {
		let listens = true;
		const stop = this.core.listenToSignals((news) => {
			const values = convert(news);
			if (values) queueMicrotask(() => listens && listener(...values));
		});
		return () => {
			listens = false;
			stop();
		};
	}
	/** Lists the queues for live tables. */
	async queues() {
		return (await explained("listing the queues", this.core.ask("queue.list", ListRequestSchema, {}, ListReplySchema))).queues.map(queueOf);
	}
	/** Lists the queues for correspondence matches. */
	async matchQueues() {
		return (await explained("listing the queues", this.core.ask("queue.list", ListRequestSchema, {}, ListReplySchema))).correspondence.map(queueOf);
	}
	/** Lists the player's correspondence matches, unseen results, tickets and challenges. */
	async matches() {
		this.#playsMatches = true;
		return listOf(await explained("listing the matches", this.core.matches()));
	}
	/** Lists a page of finished matches, seen or not, from the newest. `before` is the id of the last one on the previous page. */
	async finishedMatches(before) {
		return (await explained("listing the finished matches", this.core.finishedMatches(before ? idOf("match", before) : 0n))).map(matchOf);
	}
	/** Enters a correspondence queue and returns the ticket. It waits there also while the player is offline. */
	joinMatch(queue) {
		const wish = typeof queue === "string" ? { queue } : queue;
		return explained(`joining the correspondence queue "${wish.queue}"`, this.core.joinMatch(wish));
	}
	/** Withdraws a ticket. NO_TICKET means that it has matched or ended. */
	async cancelMatch(ticket) {
		await explained(`withdrawing ticket ${ticket}`, this.core.cancelMatch(idOf("ticket", ticket)));
	}
	/** Challenges players to a correspondence match, or creates a link. The match starts when the last of them accepts. */
	async sendChallenge(request) {
		return challengeOf(await explained("sending the challenge", this.core.sendChallenge(wishOf(request))));
	}
	/** Challenges the players of a finished match. If one of them has already done so, it accepts that challenge. */
	async challengeRematch(match) {
		return challengeOf(await explained(`the rematch of match ${match}`, this.core.challengeRematch(idOf("match", match))));
	}
	/** Returns a challenge by its id or link. */
	showChallenge(which) {
		return this.#challenge("show", which);
	}
	/** Takes a seat in a challenge. The last seat starts the match. */
	acceptChallenge(which) {
		return this.#challenge("accept", which);
	}
	/** Ends a challenge that names the player, or gives back a seat that was taken with the link. The state "started" means that it came too late. */
	declineChallenge(id) {
		return this.#challenge("decline", id);
	}
	/** Ends the player's own challenge. The state "started" means that it came too late. */
	withdrawChallenge(id) {
		return this.#challenge("withdraw", id);
	}
	/** Removes a challenge from `endedChallenges`. */
	async dismissChallenge(id) {
		await explained(`dismissing challenge ${id}`, this.core.dismissChallenge(idOf("challenge", id)));
	}
	async #challenge(what, which) {
		return challengeOf(await explained(`${what}Challenge`, this.core.challenge(what, refOf(which))));
	}
	/** Sends up to 200 characters to a match that is open or finished. The message is stored with the match. */
	async sayInMatch(match, text) {
		checkText(text);
		return messageOf((await explained("sayInMatch", this.core.talkInMatch(idOf("match", match), { text }))).line, "match");
	}
	/** Returns a match's messages, oldest first, and marks them as read. `after` is the number of the last one that the program has. */
	async matchChat(match, after = 0n) {
		return (await explained("matchChat", this.core.talkInMatch(idOf("match", match), { after }))).lines.map((line) => messageOf(line, "match"));
	}
	/**
	* Makes a match the client's table, so that the events, move and resign apply to it. A finished match reports its final view and `end`.
	* The client first leaves a table whose round is over, and closes any other match.
	*/
	async openMatch(id) {
		const match = idOf("match", id);
		if (this.table?.match !== match && (this.table?.ended || this.table?.released)) this.leave().catch(() => void 0);
		await checked(`opening match ${match}`, (explain) => this.core.openMatch(match, explain));
		if (this.table?.match !== match) throw new Refused(Code.NOT_SENT, `match ${match} was closed while it was loading`);
		return this.table;
	}
	/** Closes the open match without resigning. The client returns to the player's live table, if there is one. */
	closeMatch() {
		this.core.closeMatch();
	}
	/** Removes a finished match from the list without opening it. */
	async dismissMatch(id) {
		await explained(`dismissing match ${id}`, this.core.dismissMatch(idOf("match", id)));
	}
	/**
	* Joins a queue, after leaving a table whose round is over or a finished seat. The client attaches to the next table by itself. A player who is
	* still playing the queue's game, as after a page reload, returns to that table. At another game it throws AT_TABLE.
	*/
	async join(queue) {
		const wish = typeof queue === "string" ? { queue } : queue;
		const attempt = { canceled: false };
		const send = async () => {
			await this.#leaveFinished();
			if (attempt.canceled) throw new Refused(Code.NO_TICKET, `joining the queue "${wish.queue}" was canceled`);
			await checked(`joining the queue "${wish.queue}"`, (explain) => this.core.join(wish, explain));
		};
		this.#joins.add(attempt);
		try {
			await send();
		} catch (err) {
			if (!(err instanceof Refused && err.code === Code.AT_TABLE)) throw err;
			this.closeMatch();
			const modes = (await this.queues()).find(({ name }) => name === wish.queue)?.modes;
			const wanted = wish.mode ? modes?.find(({ name }) => name === wish.mode) : modes?.[0];
			const table = await this.#attached();
			if (!table || table.ended || table.released) await send();
			else if (table.game !== wanted?.game) throw new Refused(Code.AT_TABLE, `the player is at a table of ${table.game}; finish that round or resign first`);
		} finally {
			this.#joins.delete(attempt);
		}
	}
	#joins = /* @__PURE__ */ new Set();
	/** Whether a call of `join` is unanswered. In a crowd, it can wait many seconds for admission. */
	get joining() {
		return this.#joins.size > 0;
	}
	/** Waits for the state of the table that the player is bound to. It is undefined without one, or once the session has ended. */
	#attached() {
		return new Promise((done) => {
			const stop = this.core.subscribe(({ bound, table, connection: { stage } }) => {
				if (bound !== 0n && table?.id !== bound && stage !== "ended" && stage !== "out") return;
				queueMicrotask(() => stop());
				done(table);
			});
		});
	}
	async #leaveFinished() {
		const { table } = this;
		if (table?.ended || table?.released || table?.seats[table.seat]?.finished) await this.leave();
	}
	/** Leaves the queue, in a party with the whole party. A `join` that has no ticket yet throws NO_TICKET. */
	cancel() {
		const { joining } = this;
		for (const attempt of this.#joins) attempt.canceled = true;
		return checked("cancel", async (explain) => {
			const code = await this.core.cancel(explain);
			return joining && code === Code.NO_TICKET ? Code.OK : code;
		});
	}
	/**
	* Answers the open prompt. The move is resent until its outcome is known, and is applied at most once.
	* Returns false if the prompt has closed first, also through an earlier move. After an illegal move, which throws, the prompt stays open.
	*/
	async move(move) {
		try {
			await this.core.play(move);
			return true;
		} catch (err) {
			if (err instanceof Refused && err.code === Code.PROMPT_GONE) return false;
			throw err;
		}
	}
	/**
	* Sends a JSON value to the seats that the game's signalTo names. There is no reply, and it arrives at most once. With `keep`, a client
	* that attaches later in the hand gets it too. Returns false while the table is not attached or the connection is congested, and if the
	* gateway has no signals. Throws if the value is not JSON or too long.
	*/
	signal(value, options) {
		return this.core.signal(value, !!options?.keep);
	}
	/** Voids the player's kept signals. Returns what `signal` does. */
	clearSignals() {
		return this.core.clearSignals();
	}
	/** Stops auto-play, or starts it. A table without auto-play throws NOT_OFFERED. */
	setAutoPlay(on) {
		return checked("setAutoPlay", () => this.core.autoPlay(on), { [Code.NOT_OFFERED]: "this seat has no auto-play now, and a correspondence match never has" });
	}
	/** Gives up the round and leaves the table, without an `end` event. The result of a correspondence match follows in matches(). */
	async resign() {
		if (this.table && !this.table.ended) this.#resigned = this.table.id;
		this.#lastTable = this.table?.id ?? this.#lastTable;
		try {
			await checked("resign", (explain) => this.core.resign(explain));
		} catch (err) {
			this.#resigned = 0n;
			throw err;
		}
	}
	/** Offers to end the hand with equal scores, or accepts an open offer. Like the next five, it affects no clock or prompt, and throws NOT_OFFERED if it is not possible now. */
	offerDraw() {
		return this.#act("offerDraw");
	}
	acceptDraw() {
		return this.#act("acceptDraw");
	}
	/** Declines the open offer, or withdraws the player's own. */
	declineDraw() {
		return this.#act("declineDraw");
	}
	/** Voids the round before the player's first move. */
	abort() {
		return this.#act("abort");
	}
	/** Keeps the player's chair at an open table, but skips the next hands. */
	sitOut() {
		return this.#act("sitOut");
	}
	sitIn() {
		return this.#act("sitIn");
	}
	/** Takes the offer in `table.moveOffered`: gives up the chair and its total. The client attaches to the next table by itself. */
	changeTable() {
		return this.#act("changeTable");
	}
	#act(what) {
		return checked(what, (explain) => this.core.act(what, explain));
	}
	/**
	* Leaves a table whose round is over; a correspondence match then disappears from matches(). It also leaves an open table, or a
	* finished seat, whose place follows as a `result` event.
	*/
	leave() {
		this.#lastTable = this.table?.id ?? this.#lastTable;
		return checked("leave", (explain) => this.core.leave(explain));
	}
	/** Opens a private room with the player as its host. Other players need its code. */
	createRoom(settings) {
		return this.#enter("createRoom", (explain) => this.core.room("create", { play: this.#playOf(settings) }, explain));
	}
	/** Opens a party: a room whose members join a queue together when its host starts. */
	createParty(queue) {
		return this.#enter("createParty", (explain) => this.core.room("create", { play: typeof queue === "string" ? { queue } : queue }, explain));
	}
	/** Adds the room to listRooms, or removes it, which renews its code. Host only. */
	publishRoom(listed = true) {
		return this.#enter("publishRoom", (explain) => this.core.room("publish", { listed }, explain));
	}
	/** Lists a page of the published rooms that have a free seat and a connected host. It throws UNKNOWN_METHOD or LEVEL_LOW if the cluster has no list. */
	async listRooms(query = {}) {
		return roomListOf(await explained("listing the rooms", this.core.ask("room.list", RoomListRequestSchema, query, RoomListReplySchema)));
	}
	/** Joins the room or party with this code, or a room from listRooms. If the latter is no longer open, it throws ROOM_FULL or ROOM_GONE. */
	async joinRoom(room) {
		const listed = typeof room === "object" && !!room?.host;
		const code = listed ? room.code : room;
		if (!/^\d{1,6}$/.test(`${code}`.trim())) throw new Refused(Code.NOT_SENT, "a room code has six digits");
		return this.#enter("joinRoom", (explain) => this.core.room("enter", {
			code: Number(code),
			listed
		}, explain));
	}
	/**
	* Joins the room in which the players of the last table meet again, and leaves that table. The first caller becomes its host.
	* Members of a room stay in it. As in any room, the others then call ready and the host calls start.
	*/
	async rematch() {
		const table = this.table?.id ?? this.#lastTable;
		if (this.table && !this.table.ended && !this.table.released) throw new Refused(Code.NOT_OVER, "the round is still running");
		if (!this.room && table === 0n) throw new Refused(Code.NOT_SENT, "the player has not been at a table yet");
		return this.#enter("rematch", async (explain) => {
			const stays = !!this.room;
			const code = table === 0n ? Code.OK : await this.core.room("rematch", { table }, explain);
			return stays ? Code.OK : code;
		});
	}
	/** Returns to the room's running open table, after leaving it or finding it full. */
	takeSeat() {
		return checked("takeSeat", (explain) => this.core.room("sit", {}, explain));
	}
	#playOf(settings) {
		this.#playsMatches ||= !!settings?.correspondence;
		return playOf(settings);
	}
	/** Whether to accept a correspondence match from the room. A program that only follows live tables would never see it. */
	#acceptsMatch() {
		if (this.core.state.room?.play?.correspondence && !this.#playsMatches) throw new Refused(Code.NOT_SENT, "the room starts a correspondence match: first listen for \"match\" events or call matches()");
		return this.#playsMatches;
	}
	async #enter(what, call) {
		await checked(what, call);
		await this.#leaveFinished();
		const { room } = this;
		if (!room) throw new Refused(Code.NO_ROOM, "the player was removed from the room");
		return room;
	}
	/** Replaces all settings of the room, including its data, and withdraws the members' readiness. Host only. */
	changeRoom(settings) {
		return this.#enter("changeRoom", (explain) => this.core.room("change", { play: "queue" in settings ? settings : this.#playOf(settings) }, explain));
	}
	/** Reserves a seat at the room's next table, counted from 0. Without an argument the player takes any free seat. */
	chooseSeat(seat) {
		return checked("chooseSeat", (explain) => this.core.room("seat", { seat }, explain));
	}
	/** Accepts the room's current settings, after leaving a table whose round is over. */
	async ready(ready = true) {
		const playRevision = this.core.state.room?.playRevision;
		const correspondence = ready && this.#acceptsMatch();
		await this.#leaveFinished();
		await checked("ready", (explain) => this.core.room("ready", {
			playRevision,
			not: !ready,
			correspondence
		}, explain));
	}
	/** Starts the room's table, or puts the party into its queue. Host only, once the other members are ready. */
	async start() {
		const correspondence = this.#acceptsMatch();
		await this.#leaveFinished();
		await checked("start", (explain) => this.core.room("start", { correspondence }, explain));
	}
	/** Removes a member from the room for good. Host only. */
	kick(player) {
		return checked("kick", (explain) => this.core.room("kick", { player }, explain));
	}
	/** Leaves the room or party, but not its running table. */
	leaveRoom() {
		return checked("leaveRoom", (explain) => this.core.room("leave", {}, explain));
	}
	/** Sends up to 200 characters to the player's table, or without one to the room. Returns the message as the others get it. */
	async say(text, place = this.table ? "table" : "room") {
		const table = this.#chatTable(place);
		const message = messageOf(await say(this.core, `${place}.talk`, text, table?.id), place, table);
		for (const report of [...this.#chatListeners]) report(message);
		return message;
	}
	/** Returns the last messages of the player's table or room, oldest first. */
	async chatHistory(place = this.table ? "table" : "room") {
		const table = this.#chatTable(place);
		return (await talk(this.core, `${place}.talk`, {}, table?.id)).lines.map((line) => messageOf(line, place, table));
	}
	#chatTable(place) {
		if (place === "table" && !this.table) throw new Refused(Code.NOT_SEATED, "the player is at no table");
		return place === "table" ? this.table : void 0;
	}
	/** Lists the player's friends, and the requests that wait for the player's answer. */
	async friends() {
		const { friends } = await explained("listing the friends", this.core.ask("friend.list", FriendsRequestSchema, {}, FriendsReplySchema));
		return friends.flatMap((friend) => friendOf(friend) ?? []);
	}
	/** Sends a friend request, or accepts that player's. Success does not mean that the player exists. */
	async addFriend(player) {
		await explained("addFriend", this.core.ask("friend.ask", AskFriendRequestSchema, { player: idOf("player", player) }, AskFriendReplySchema));
	}
	/** Like addFriend, for the name of an account. It resolves before the request is stored. */
	async addFriendByName(name) {
		if (typeof name !== "string" || name === "") throw new Refused(Code.NOT_SENT, "an account's name must be a non-empty string");
		await explained("addFriendByName", this.core.ask("friend.ask", AskFriendRequestSchema, { name }, AskFriendReplySchema));
	}
	/** Ends a friendship, or withdraws or declines a request. The other player is not notified. */
	async removeFriend(player) {
		await explained("removeFriend", this.core.ask("friend.drop", DropFriendRequestSchema, { player: idOf("player", player) }, DropFriendReplySchema));
	}
	/** Sends the code of the player's room to a friend, and resolves to whether the friend was connected to receive it. */
	async inviteFriend(player) {
		const request = {
			player: idOf("player", player),
			room: this.core.state.room?.code
		};
		if (!request.room) throw new Refused(Code.NO_ROOM, "the player is in no room");
		return (await explained("inviteFriend", this.core.ask("friend.invite", InviteRequestSchema, request, InviteReplySchema))).there;
	}
	/** Blocks messages, requests and challenges in both directions. The other player is not told. */
	block(player) {
		return this.#block(player, false);
	}
	unblock(player) {
		return this.#block(player, true);
	}
	async #block(player, undo) {
		const id = idOf("player", player);
		await explained(undo ? "unblock" : "block", this.core.ask("chat.block", BlockRequestSchema, {
			player: id,
			undo
		}, BlockReplySchema));
		Spectator.noteBlock(this.core, id, !undo);
	}
	/** Lists the players whom this one has blocked. */
	async blocked() {
		const { players } = await explained("blocked", this.core.ask("chat.blocked", BlockedRequestSchema, {}, BlockedReplySchema));
		return players.map(({ player, name }) => ({
			player,
			name
		}));
	}
	/** Starts spectating a table, and stops spectating any other. */
	async watch(table) {
		return Spectator.open(this.core, idOf("table", table));
	}
	async leaderboard(query = {}) {
		const { lines, own, players, modes, partial } = await explained("reading the leaderboard", this.core.board(query));
		const line = ({ place, player, name, value }) => ({
			place: Number(place),
			player,
			name,
			value: Number(value)
		});
		return {
			lines: lines.map(line),
			...own && { own: line(own) },
			players: Number(players),
			modes,
			partial
		};
	}
	/** Returns the player's inventory in a game. */
	async inventory(game) {
		return JSON.parse((await explained("reading the inventory", this.core.ask("inventory.get", InventoryRequestSchema, { game }, InventoryReplySchema))).json);
	}
	/**
	* Sends a request, such as a purchase, to the game's change function, and returns the new inventory. The game's rejection has the code
	* APP_REFUSED. The request takes effect at most once. After OUTCOME_UNKNOWN, repeat it with the same idempotencyKey until it succeeds
	* or is rejected.
	*/
	async changeInventory(game, request, options) {
		const idempotencyKey = options?.idempotencyKey ?? crypto.getRandomValues(/* @__PURE__ */ new BigUint64Array(1)).join();
		const asked = this.core.ask("inventory.change", InventoryChangeRequestSchema, {
			game,
			json: JSON.stringify(request),
			idempotencyKey
		}, InventoryReplySchema);
		return JSON.parse((await explained("changing the inventory", asked)).json);
	}
	/** Calls the custom RPC app.NAME. It is sent once: after OUTCOME_UNKNOWN the handler may have run, so retry only with the same idempotencyKey. */
	app(name, argument, options) {
		return this.core.app(name, argument, options);
	}
	/** Closes the connection. Open calls throw, with OUTCOME_UNKNOWN if they may have taken effect. */
	close() {
		this.#closed = true;
		this.core.close();
	}
};
function queueOf({ name, stakes, hands, untimed, modes, turnMs, rated, ratedChallenges }) {
	return {
		name,
		stakes,
		hands,
		untimed,
		...turnMs > 0 && { turnMs },
		...rated && { rated },
		...ratedChallenges && { ratedChallenges },
		modes: modes.map(({ name, game, minSeats, seats, waiting, playing, openSeats, openEnded, ratingMode }) => ({
			name,
			game,
			minSeats: minSeats || seats,
			maxSeats: seats,
			waiting,
			playing,
			...openSeats && { openSeats },
			...openEnded && { openEnded },
			...ratingMode && { ratingMode }
		}))
	};
}
function queueStageOf({ joining, ticket, bound, table, match }) {
	if (joining) return "joining";
	if (ticket) return "waiting";
	return bound !== 0n && !table && match === void 0 ? "matched" : void 0;
}
function capacityWaitOf({ ticket }) {
	return ticket?.progress?.full ? { place: ticket.progress.place } : void 0;
}
var awaitsInventory = ({ ticket }) => !!ticket?.progress?.unsettled;
function autoPlays({ table }) {
	const seat = table?.seats[table.seat];
	return !(table?.ended || table?.released || seat?.resigned || seat?.left) && !!seat?.autoPlay;
}
var standbyOf = ({ standby }) => standby && {
	reason: standby.reason,
	turns: standby.turns
};
/** For each event that follows from a notice: its argument, or nothing for another notice. */
var noticed = {
	match: (told) => told.case === "matchChanged" && noticeOf(told.value),
	matchNews: (told) => told.case === "matchNews" && newsOf(told.value),
	challenge: (told) => told.case === "challengeChanged" && challengeNoticeOf(told.value),
	friend: (told) => told.case === "friend" && friendOf(told.value),
	invited: (told) => told.case === "invited" && invitationOf(told.value),
	result: (told) => told.case === "roundResult" && lateResultOf(told.value),
	rematch: ({ case: kind, value }) => kind === "rematchOffered" && {
		table: value.table,
		player: value.by?.player ?? 0n,
		name: value.by?.name ?? ""
	}
};
/** For each event about signals: the listener's arguments, or false for other news. */
var signaled = {
	signal: (news) => news.kind === "signal" && [
		news.value,
		news.seat,
		news.kept
	],
	signalsCleared: (news) => news.kind === "cleared" && [news.seat],
	signalsDropped: (news) => news.kind === "dropped" && [news.reason, news.count]
};
/** The events whose listeners also get undefined. */
var mayBeAbsent = [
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
];
/** For each other event: a key that changes when it must be reported, then the listener's arguments. */
var read = {
	view: ({ table }) => [
		table?.view,
		table?.view,
		table
	],
	prompt: ({ table }) => {
		const q = table?.question;
		return q && !table.paused ? [`${table.id}/${q.number}`, {
			view: table.view,
			moves: q.moves,
			deadline: q.reserveUntil,
			...q.optional && { optional: true }
		}] : [];
	},
	turn: ({ table }) => table?.paused ? [] : [table?.turn, table?.turn],
	table: ({ table }) => [table, table],
	draw: ({ table }) => table && mayAcceptDraw(table) ? [`${table.id}/${table.drawOffer[0]}`, table.drawOffer] : [],
	end: ({ table }) => table?.ended || table?.released ? [table.id, resultOf(table)] : [],
	lost: ({ lost }) => lost ? [lost, lost] : [],
	room: (state) => [state.room, roomOf(state)],
	leftRoom: ({ leftRoom }) => leftRoom ? [`${leftRoom.revision}/${leftRoom.code}`, leftRoomOf(leftRoom)] : [],
	missedResult: ({ missedResult }) => missedResult ? [missedResult.table, lateResultOf(missedResult)] : [],
	queue: (state) => [queueStageOf(state), queueStageOf(state)],
	capacityWait: (state) => [capacityWaitOf(state)?.place, capacityWaitOf(state)],
	inventoryWait: (state) => [awaitsInventory(state) || void 0, awaitsInventory(state)],
	autoPlay: (state) => [autoPlays(state) || void 0, autoPlays(state)],
	maintenance: ({ maintenance }) => [maintenance, maintenance],
	unqueued: ({ unqueued }) => unqueued?.code ? [unqueued.code, unqueued.code] : [],
	standby: (state) => state.standby ? [`${state.standby.reason}/${state.standby.turns}`, standbyOf(state)] : [],
	connection: ({ connection }) => [connection.stage, connection]
};
init_wire();
var usualTimeout = 3e4;
var slowLink = 6e4;
/** Resolves once the client is online or on standby. `timedOut` words the error of a timeout. */
async function logIn(core, who, timeout, timedOut) {
	const over = new AbortController();
	let timer;
	let unsubscribe;
	try {
		await new Promise((online, failed) => {
			const giveUp = (ms) => failed(new Refused(Code.UNAVAILABLE, timedOut(ms)));
			timer = setTimeout(() => {
				const { player, connection: { stage } } = core.state;
				if (timeout === void 0 && (player !== void 0 || stage === "greeting" || stage === "resuming")) timer = setTimeout(() => giveUp(9e4), slowLink);
				else giveUp(timeout ?? usualTimeout);
			}, timeout ?? usualTimeout);
			persist(core, who, over.signal).then((code) => {
				if (code !== Code.OK) return failed(new Refused(code, core.state.connection.detail ?? "the login failed"));
				unsubscribe = core.subscribe(({ connection: { stage, code, detail }, standby }) => {
					if (stage === "online" || standby) return online();
					if (stage === "out" || stage === "ended") failed(new Refused(code, detail || "the login failed"));
				});
			}, failed);
		});
	} finally {
		over.abort();
		clearTimeout(timer);
		unsubscribe?.();
	}
}
/** Repeats a login over HTTP after passing faults. */
async function persist(core, who, over) {
	for (let tries = 0; !over.aborted; tries++) {
		const code = await attempt(core, who, over);
		if (code !== Code.UNAVAILABLE && code !== Code.SERVER_FULL) return code;
		const pause = Math.min(500 * 2 ** tries, 5e3) * (.5 + Math.random() / 2);
		await new Promise((done) => setTimeout(done, pause));
	}
	return Code.UNAVAILABLE;
}
async function attempt(core, { cookie, name, token, idToken, password }, over) {
	if (token && !cookie) return core.resume();
	if (idToken !== void 0) return core.enter("oidc", { idToken });
	if (password !== void 0) return core.enter("login", {
		name,
		password
	});
	if (!cookie) return core.guest(name);
	const code = await core.resume();
	return isNobody(code) && !over.aborted ? core.guest(name) : code;
}
init_daily_pb();
init_codegenv2();
/**
* Describes the file pkg/wire/wirepb/ladder.proto.
*/
var file_pkg_wire_wirepb_ladder = /*@__PURE__*/ fileDesc("Chxwa2cvd2lyZS93aXJlcGIvbGFkZGVyLnByb3RvEgt0ZWFob3VzZS52MSIPCg1MYWRkZXJSZXF1ZXN0Ii8KC0xhZGRlclJlcGx5EiAKBXJ1bmdzGAEgAygLMhEudGVhaG91c2UudjEuUnVuZyJPCgRSdW5nEg4KBnBsYXllchgBIAEoBBIMCgRuYW1lGAIgASgJEg0KBWRlYWxzGAMgASgEEgwKBG1lYW4YBCABKAMSDAoEc3VyZRgFIAEoAyIvChFMYWRkZXJQbGF5UmVxdWVzdBIMCgR0dXJuGAEgASgEEgwKBG1vdmUYAiABKAwiegoPTGFkZGVyUGxheVJlcGx5EgwKBHR1cm4YASABKAQSDAoEZ2FtZRgCIAEoCRINCgVydWxlcxgDIAEoDBIMCgR2aWV3GAQgASgMEg4KBnByb21wdBgFIAEoDBIeCgNvd24YBiABKAsyES50ZWFob3VzZS52MS5SdW5nQiFaH3RlYWhvdXNlL3BrZy93aXJlL3dpcmVwYjt3aXJlcGJiBnByb3RvMw");
/**
* Describes the message teahouse.v1.LadderRequest.
* Use `create(LadderRequestSchema)` to create a new message.
*/
var LadderRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_ladder, 0);
/**
* Describes the message teahouse.v1.LadderReply.
* Use `create(LadderReplySchema)` to create a new message.
*/
var LadderReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_ladder, 1);
/**
* Describes the message teahouse.v1.Rung.
* Use `create(RungSchema)` to create a new message.
*/
var RungSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_ladder, 2);
/**
* Describes the message teahouse.v1.LadderPlayRequest.
* Use `create(LadderPlayRequestSchema)` to create a new message.
*/
var LadderPlayRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_ladder, 3);
/**
* Describes the message teahouse.v1.LadderPlayReply.
* Use `create(LadderPlayReplySchema)` to create a new message.
*/
var LadderPlayReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_ladder, 4);
init_codegenv2();
init_table_pb();
/**
* Describes the file pkg/wire/wirepb/replay.proto.
*/
var file_pkg_wire_wirepb_replay = /*@__PURE__*/ fileDesc("Chxwa2cvd2lyZS93aXJlcGIvcmVwbGF5LnByb3RvEgt0ZWFob3VzZS52MSJsCg1FdmVudHNSZXF1ZXN0Eg0KBXRhYmxlGAEgASgEEgwKBGhhbmQYAiABKA0SDAoEZnJvbRgDIAEoDRITCgZkZWx0YXMYBCABKA1IAIgBARIQCghvd25fc2VhdBgFIAEoCEIJCgdfZGVsdGFzImkKC0V2ZW50c1JlcGx5EiMKBGhhbmQYASABKAsyFS50ZWFob3VzZS52MS5IYW5kSW5mbxINCgV0b3RhbBgCIAEoDRImCgZldmVudHMYAyADKAsyFi50ZWFob3VzZS52MS5IYW5kRXZlbnQirAEKCEhhbmRJbmZvEg0KBXRhYmxlGAEgASgEEgwKBGhhbmQYAiABKA0SIwoGb3BlbmVkGAMgASgLMhMudGVhaG91c2UudjEuT3BlbmVkEg4KBmRlYWxlchgEIAEoDRIOCgZzY29yZXMYBSADKAMSDgoGdG90YWxzGAYgAygDEg8KB3N1bW1hcnkYByABKAwSDAoEc2VhdBgIIAEoDRIPCgdwYXJ0aWFsGAkgASgIIn8KCUhhbmRFdmVudBINCgVhdF9tcxgBIAEoDRIMCgRzdGVwGAIgASgNEiQKBHRvbGQYAyADKAsyFi50ZWFob3VzZS52MS5TZWF0c1RvbGQSLwoJYXV0b19wbGF5GAQgASgLMhwudGVhaG91c2UudjEuQXV0b1BsYXlDaGFuZ2VkIkYKCVNlYXRzVG9sZBINCgVzZWF0cxgBIAMoDRIMCgRnYW1lGAIgASgMEhIKBWRlbHRhGAMgASgMSACIAQFCCAoGX2RlbHRhIisKDFNoYXJlUmVxdWVzdBINCgV0YWJsZRgBIAEoBBIMCgRoYW5kGAIgASgNIkcKClNoYXJlUmVwbHkSDAoEbGluaxgBIAEoCRIOCgZoaWRkZW4YAiABKAgSDAoEZnVsbBgDIAEoCBINCgVlbmRlZBgEIAEoCCIOCgxMaW5rc1JlcXVlc3QiPgoKTGlua3NSZXBseRIgCgVsaW5rcxgBIAMoCzIRLnRlYWhvdXNlLnYxLkxpbmsSDgoGaGlkZGVuGAIgASgIIkIKBExpbmsSDAoEbGluaxgBIAEoCRINCgV0YWJsZRgCIAEoBBIMCgRoYW5kGAMgASgNEg8KB3RpbWVfbXMYBCABKAMiHgoOVW5zaGFyZVJlcXVlc3QSDAoEbGluaxgBIAEoCSIOCgxVbnNoYXJlUmVwbHkiSwoNU2hhcmVkUmVxdWVzdBIMCgRsaW5rGAEgASgJEgwKBGZyb20YAiABKA0SEwoGZGVsdGFzGAMgASgNSACIAQFCCQoHX2RlbHRhcyIdCgtIaWRlUmVxdWVzdBIOCgZoaWRkZW4YASABKAgiCwoJSGlkZVJlcGx5IjsKDkFuYWx5c2VSZXF1ZXN0Eg0KBXRhYmxlGAEgASgEEgwKBGhhbmQYAiABKA0SDAoEc2VhdBgDIAEoDSJdCgxBbmFseXNlUmVwbHkSEAoIYWNjdXJhY3kYASABKA0SDwoHY2hvaWNlcxgCIAEoDRIqCgpqdWRnZW1lbnRzGAMgAygLMhYudGVhaG91c2UudjEuSnVkZ2VtZW50IjYKCUp1ZGdlbWVudBIMCgRzdGVwGAEgASgNEg0KBXdvcnN0GAIgASgNEgwKBGdhbWUYAyABKAwiVgoMQWdhaW5SZXF1ZXN0Eg0KBXRhYmxlGAEgASgEEgwKBGhhbmQYAiABKA0SDAoEc2VhdBgDIAEoDRIMCgRzdGVwGAQgASgNEg0KBW1vdmVzGAUgAygMIm8KCkFnYWluUmVwbHkSDAoEdmlldxgBIAEoDBIOCgZldmVudHMYAiADKAwSDgoGcHJvbXB0GAMgASgMEgwKBGhpbnQYBCABKAwSJQoFZW5kZWQYBSABKAsyFi50ZWFob3VzZS52MS5IYW5kRW5kZWQiHQoNVXBsb2FkUmVxdWVzdBIMCgRmaWxlGAEgASgMIioKC1VwbG9hZFJlcGx5Eg0KBXRhYmxlGAEgASgEEgwKBGhhbmQYAiABKA1CIVofdGVhaG91c2UvcGtnL3dpcmUvd2lyZXBiO3dpcmVwYmIGcHJvdG8z", [file_pkg_wire_wirepb_table]);
/**
* Describes the message teahouse.v1.EventsRequest.
* Use `create(EventsRequestSchema)` to create a new message.
*/
var EventsRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_replay, 0);
/**
* Describes the message teahouse.v1.EventsReply.
* Use `create(EventsReplySchema)` to create a new message.
*/
var EventsReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_replay, 1);
/**
* Describes the message teahouse.v1.HandInfo.
* Use `create(HandInfoSchema)` to create a new message.
*/
var HandInfoSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_replay, 2);
/**
* Describes the message teahouse.v1.HandEvent.
* Use `create(HandEventSchema)` to create a new message.
*/
var HandEventSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_replay, 3);
/**
* Describes the message teahouse.v1.SeatsTold.
* Use `create(SeatsToldSchema)` to create a new message.
*/
var SeatsToldSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_replay, 4);
/**
* Describes the message teahouse.v1.ShareRequest.
* Use `create(ShareRequestSchema)` to create a new message.
*/
var ShareRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_replay, 5);
/**
* Describes the message teahouse.v1.ShareReply.
* Use `create(ShareReplySchema)` to create a new message.
*/
var ShareReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_replay, 6);
/**
* Describes the message teahouse.v1.LinksRequest.
* Use `create(LinksRequestSchema)` to create a new message.
*/
var LinksRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_replay, 7);
/**
* Describes the message teahouse.v1.LinksReply.
* Use `create(LinksReplySchema)` to create a new message.
*/
var LinksReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_replay, 8);
/**
* Describes the message teahouse.v1.Link.
* Use `create(LinkSchema)` to create a new message.
*/
var LinkSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_replay, 9);
/**
* Describes the message teahouse.v1.UnshareRequest.
* Use `create(UnshareRequestSchema)` to create a new message.
*/
var UnshareRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_replay, 10);
/**
* Describes the message teahouse.v1.UnshareReply.
* Use `create(UnshareReplySchema)` to create a new message.
*/
var UnshareReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_replay, 11);
/**
* Describes the message teahouse.v1.SharedRequest.
* Use `create(SharedRequestSchema)` to create a new message.
*/
var SharedRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_replay, 12);
/**
* Describes the message teahouse.v1.HideRequest.
* Use `create(HideRequestSchema)` to create a new message.
*/
var HideRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_replay, 13);
/**
* Describes the message teahouse.v1.HideReply.
* Use `create(HideReplySchema)` to create a new message.
*/
var HideReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_replay, 14);
/**
* Describes the message teahouse.v1.AnalyseRequest.
* Use `create(AnalyseRequestSchema)` to create a new message.
*/
var AnalyseRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_replay, 15);
/**
* Describes the message teahouse.v1.AnalyseReply.
* Use `create(AnalyseReplySchema)` to create a new message.
*/
var AnalyseReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_replay, 16);
/**
* Describes the message teahouse.v1.Judgement.
* Use `create(JudgementSchema)` to create a new message.
*/
var JudgementSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_replay, 17);
/**
* Describes the message teahouse.v1.AgainRequest.
* Use `create(AgainRequestSchema)` to create a new message.
*/
var AgainRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_replay, 18);
/**
* Describes the message teahouse.v1.AgainReply.
* Use `create(AgainReplySchema)` to create a new message.
*/
var AgainReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_replay, 19);
/**
* Describes the message teahouse.v1.UploadRequest.
* Use `create(UploadRequestSchema)` to create a new message.
*/
var UploadRequestSchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_replay, 20);
/**
* Describes the message teahouse.v1.UploadReply.
* Use `create(UploadReplySchema)` to create a new message.
*/
var UploadReplySchema = /*@__PURE__*/ messageDesc(file_pkg_wire_wirepb_replay, 21);
var protocol_exports = /* @__PURE__ */ __exportAll({
	AgainReplySchema: () => AgainReplySchema,
	AgainRequestSchema: () => AgainRequestSchema,
	AnalyseReplySchema: () => AnalyseReplySchema,
	AnalyseRequestSchema: () => AnalyseRequestSchema,
	App: () => App,
	AppReplySchema: () => AppReplySchema,
	AppRequestSchema: () => AppRequestSchema,
	ArchiveEntrySchema: () => ArchiveEntrySchema,
	ArchiveEntry_Kind: () => ArchiveEntry_Kind,
	ArchiveEntry_KindSchema: () => ArchiveEntry_KindSchema,
	AskFriendReplySchema: () => AskFriendReplySchema,
	AskFriendRequestSchema: () => AskFriendRequestSchema,
	AttachReplySchema: () => AttachReplySchema,
	AttachRequestSchema: () => AttachRequestSchema,
	AuthOptionsReplySchema: () => AuthOptionsReplySchema,
	AuthOptionsRequestSchema: () => AuthOptionsRequestSchema,
	AuthorizeReplySchema: () => AuthorizeReplySchema,
	AuthorizeRequestSchema: () => AuthorizeRequestSchema,
	AutoPlay: () => AutoPlay,
	AutoPlayChangedSchema: () => AutoPlayChangedSchema,
	AutoPlayChanged_Reason: () => AutoPlayChanged_Reason,
	AutoPlayChanged_ReasonSchema: () => AutoPlayChanged_ReasonSchema,
	AutoPlaySchema: () => AutoPlaySchema,
	BindingReplySchema: () => BindingReplySchema,
	BindingRequestSchema: () => BindingRequestSchema,
	BlockReplySchema: () => BlockReplySchema,
	BlockRequestSchema: () => BlockRequestSchema,
	BlockedReplySchema: () => BlockedReplySchema,
	BlockedRequestSchema: () => BlockedRequestSchema,
	Board: () => Board,
	BoardLineSchema: () => BoardLineSchema,
	BoardReplySchema: () => BoardReplySchema,
	BoardRequestSchema: () => BoardRequestSchema,
	BotSchema: () => BotSchema,
	BotsReplySchema: () => BotsReplySchema,
	BotsRequestSchema: () => BotsRequestSchema,
	ByeSchema: () => ByeSchema,
	BystanderSchema: () => BystanderSchema,
	CallSchema: () => CallSchema,
	CancelReplySchema: () => CancelReplySchema,
	CancelRequestSchema: () => CancelRequestSchema,
	ChallengeChangedSchema: () => ChallengeChangedSchema,
	ChallengeChanged_Kind: () => ChallengeChanged_Kind,
	ChallengeChanged_KindSchema: () => ChallengeChanged_KindSchema,
	ChallengeReplySchema: () => ChallengeReplySchema,
	ChallengeRequestSchema: () => ChallengeRequestSchema,
	ChallengeSchema: () => ChallengeSchema,
	ChallengeSeatSchema: () => ChallengeSeatSchema,
	ChallengeSendRequestSchema: () => ChallengeSendRequestSchema,
	Challenge_State: () => Challenge_State,
	Challenge_StateSchema: () => Challenge_StateSchema,
	ChatLineSchema: () => ChatLineSchema,
	ChatLine_Emote: () => ChatLine_Emote,
	ChatLine_EmoteSchema: () => ChatLine_EmoteSchema,
	ClosedSchema: () => ClosedSchema,
	Code: () => Code,
	CodeSchema: () => CodeSchema,
	CodesReplySchema: () => CodesReplySchema,
	CodesRequestSchema: () => CodesRequestSchema,
	CommittedSchema: () => CommittedSchema,
	DailyEventSchema: () => DailyEventSchema,
	DailyFieldSchema: () => DailyFieldSchema,
	DailyPlayReplySchema: () => DailyPlayReplySchema,
	DailyPlayRequestSchema: () => DailyPlayRequestSchema,
	DailyReplySchema: () => DailyReplySchema,
	DailyRequestSchema: () => DailyRequestSchema,
	DailyResultSchema: () => DailyResultSchema,
	DelayedSchema: () => DelayedSchema,
	DeleteReplySchema: () => DeleteReplySchema,
	DeleteRequestSchema: () => DeleteRequestSchema,
	DetachReplySchema: () => DetachReplySchema,
	DetachRequestSchema: () => DetachRequestSchema,
	DetachedSchema: () => DetachedSchema,
	DeviceSchema: () => DeviceSchema,
	DrawOfferSchema: () => DrawOfferSchema,
	DropBotReplySchema: () => DropBotReplySchema,
	DropBotRequestSchema: () => DropBotRequestSchema,
	DropFriendReplySchema: () => DropFriendReplySchema,
	DropFriendRequestSchema: () => DropFriendRequestSchema,
	EndDelayedSchema: () => EndDelayedSchema,
	Ending: () => Ending,
	EndingSchema: () => EndingSchema,
	EnterChatReplySchema: () => EnterChatReplySchema,
	EnterChatRequestSchema: () => EnterChatRequestSchema,
	EnvelopeSchema: () => EnvelopeSchema,
	EventsReplySchema: () => EventsReplySchema,
	EventsRequestSchema: () => EventsRequestSchema,
	ExchangeReplySchema: () => ExchangeReplySchema,
	ExchangeRequestSchema: () => ExchangeRequestSchema,
	FinishedHandSchema: () => FinishedHandSchema,
	FormingSchema: () => FormingSchema,
	FriendSchema: () => FriendSchema,
	Friend_Presence: () => Friend_Presence,
	Friend_PresenceSchema: () => Friend_PresenceSchema,
	Friend_State: () => Friend_State,
	Friend_StateSchema: () => Friend_StateSchema,
	FriendsReplySchema: () => FriendsReplySchema,
	FriendsRequestSchema: () => FriendsRequestSchema,
	GameInventorySchema: () => GameInventorySchema,
	GoingAwaySchema: () => GoingAwaySchema,
	GuestRequestSchema: () => GuestRequestSchema,
	HandArchiveSchema: () => HandArchiveSchema,
	HandEndedSchema: () => HandEndedSchema,
	HandEventSchema: () => HandEventSchema,
	HandInfoSchema: () => HandInfoSchema,
	HandLineSchema: () => HandLineSchema,
	HandReplySchema: () => HandReplySchema,
	HandRequestSchema: () => HandRequestSchema,
	HandSettledSchema: () => HandSettledSchema,
	HandStartedSchema: () => HandStartedSchema,
	HandsReplySchema: () => HandsReplySchema,
	HandsRequestSchema: () => HandsRequestSchema,
	HelloSchema: () => HelloSchema,
	HideReplySchema: () => HideReplySchema,
	HideRequestSchema: () => HideRequestSchema,
	HintsReplySchema: () => HintsReplySchema,
	HintsRequestSchema: () => HintsRequestSchema,
	HttpLoginSchema: () => HttpLoginSchema,
	HttpOidcSchema: () => HttpOidcSchema,
	HttpRegisterSchema: () => HttpRegisterSchema,
	HttpResumeSchema: () => HttpResumeSchema,
	HttpSchema: () => HttpSchema,
	InventoryChangeRequestSchema: () => InventoryChangeRequestSchema,
	InventoryReplySchema: () => InventoryReplySchema,
	InventoryRequestSchema: () => InventoryRequestSchema,
	InviteReplySchema: () => InviteReplySchema,
	InviteRequestSchema: () => InviteRequestSchema,
	InvitedSchema: () => InvitedSchema,
	JoinReplySchema: () => JoinReplySchema,
	JoinRequestSchema: () => JoinRequestSchema,
	JudgementSchema: () => JudgementSchema,
	LadderPlayReplySchema: () => LadderPlayReplySchema,
	LadderPlayRequestSchema: () => LadderPlayRequestSchema,
	LadderReplySchema: () => LadderReplySchema,
	LadderRequestSchema: () => LadderRequestSchema,
	LeaveChatReplySchema: () => LeaveChatReplySchema,
	LeaveChatRequestSchema: () => LeaveChatRequestSchema,
	LeaveReplySchema: () => LeaveReplySchema,
	LeaveRequestSchema: () => LeaveRequestSchema,
	LimitSchema: () => LimitSchema,
	LinesReplySchema: () => LinesReplySchema,
	LinesRequestSchema: () => LinesRequestSchema,
	LinkSchema: () => LinkSchema,
	LinksReplySchema: () => LinksReplySchema,
	LinksRequestSchema: () => LinksRequestSchema,
	ListReplySchema: () => ListReplySchema,
	ListRequestSchema: () => ListRequestSchema,
	ListedRoomSchema: () => ListedRoomSchema,
	LoginReplySchema: () => LoginReplySchema,
	LoginRequestSchema: () => LoginRequestSchema,
	LogoutReplySchema: () => LogoutReplySchema,
	LogoutRequestSchema: () => LogoutRequestSchema,
	MaintenanceSchema: () => MaintenanceSchema,
	MakeBotReplySchema: () => MakeBotReplySchema,
	MakeBotRequestSchema: () => MakeBotRequestSchema,
	MatchCancelReplySchema: () => MatchCancelReplySchema,
	MatchCancelRequestSchema: () => MatchCancelRequestSchema,
	MatchChangedSchema: () => MatchChangedSchema,
	MatchChanged_Kind: () => MatchChanged_Kind,
	MatchChanged_KindSchema: () => MatchChanged_KindSchema,
	MatchJoinReplySchema: () => MatchJoinReplySchema,
	MatchJoinRequestSchema: () => MatchJoinRequestSchema,
	MatchListReplySchema: () => MatchListReplySchema,
	MatchListRequestSchema: () => MatchListRequestSchema,
	MatchNewsSchema: () => MatchNewsSchema,
	MatchRematchRequestSchema: () => MatchRematchRequestSchema,
	MatchResultReplySchema: () => MatchResultReplySchema,
	MatchResultRequestSchema: () => MatchResultRequestSchema,
	MatchSchema: () => MatchSchema,
	MatchSeenReplySchema: () => MatchSeenReplySchema,
	MatchSeenRequestSchema: () => MatchSeenRequestSchema,
	MatchTalkRequestSchema: () => MatchTalkRequestSchema,
	MatchTicketSchema: () => MatchTicketSchema,
	Match_State: () => Match_State,
	Match_StateSchema: () => Match_StateSchema,
	MatchedSchema: () => MatchedSchema,
	Matches: () => Matches$1,
	MissedSchema: () => MissedSchema,
	ModeInfoSchema: () => ModeInfoSchema,
	ModeRatingSchema: () => ModeRatingSchema,
	ModeRecordSchema: () => ModeRecordSchema,
	ModeratedSchema: () => ModeratedSchema,
	MoveReplySchema: () => MoveReplySchema,
	MoveRequestSchema: () => MoveRequestSchema,
	MovingSchema: () => MovingSchema,
	NewsReplySchema: () => NewsReplySchema,
	NewsRequestSchema: () => NewsRequestSchema,
	NewsSchema: () => NewsSchema,
	NoticeSchema: () => NoticeSchema,
	OidcProviderSchema: () => OidcProviderSchema,
	OidcRequestSchema: () => OidcRequestSchema,
	OpenPromptSchema: () => OpenPromptSchema,
	OpenedSchema: () => OpenedSchema,
	Out: () => Out,
	OutSchema: () => OutSchema,
	PasswordReplySchema: () => PasswordReplySchema,
	PasswordRequestSchema: () => PasswordRequestSchema,
	PausedSchema: () => PausedSchema,
	PersonReplySchema: () => PersonReplySchema,
	PersonRequestSchema: () => PersonRequestSchema,
	PersonSchema: () => PersonSchema,
	PingSchema: () => PingSchema,
	PlainHandSchema: () => PlainHandSchema,
	PongSchema: () => PongSchema,
	PreviousHandSchema: () => PreviousHandSchema,
	ProfileReplySchema: () => ProfileReplySchema,
	ProfileRequestSchema: () => ProfileRequestSchema,
	ProgressSchema: () => ProgressSchema,
	ProlongedSchema: () => ProlongedSchema,
	PromptSchema: () => PromptSchema$1,
	ProviderLoginSchema: () => ProviderLoginSchema,
	PublicHandSchema: () => PublicHandSchema,
	PushSchema: () => PushSchema,
	Push_Coding: () => Push_Coding,
	Push_CodingSchema: () => Push_CodingSchema,
	Push_Kind: () => Push_Kind,
	Push_KindSchema: () => Push_KindSchema,
	QueueInfoSchema: () => QueueInfoSchema,
	RatingChangeSchema: () => RatingChangeSchema,
	ReadTalkReplySchema: () => ReadTalkReplySchema,
	ReadTalkRequestSchema: () => ReadTalkRequestSchema,
	ReadySchema: () => ReadySchema,
	RecordsReplySchema: () => RecordsReplySchema,
	RecordsRequestSchema: () => RecordsRequestSchema,
	ReleasedSchema: () => ReleasedSchema,
	RematchDeclinedSchema: () => RematchDeclinedSchema,
	RematchOfferedSchema: () => RematchOfferedSchema,
	RemovedSchema: () => RemovedSchema,
	RenameReplySchema: () => RenameReplySchema,
	RenameRequestSchema: () => RenameRequestSchema,
	RenewedSchema: () => RenewedSchema,
	ReplySchema: () => ReplySchema,
	ReportLineReplySchema: () => ReportLineReplySchema,
	ReportLineRequestSchema: () => ReportLineRequestSchema,
	ReportReplySchema: () => ReportReplySchema,
	ReportRequestSchema: () => ReportRequestSchema,
	ResignedSchema: () => ResignedSchema,
	ResumeRequestSchema: () => ResumeRequestSchema,
	RevealedSchema: () => RevealedSchema,
	RoomChangeRequestSchema: () => RoomChangeRequestSchema,
	RoomCreateRequestSchema: () => RoomCreateRequestSchema,
	RoomDeclineReplySchema: () => RoomDeclineReplySchema,
	RoomDeclineRequestSchema: () => RoomDeclineRequestSchema,
	RoomEnterRequestSchema: () => RoomEnterRequestSchema,
	RoomInvitationReplySchema: () => RoomInvitationReplySchema,
	RoomInvitationRequestSchema: () => RoomInvitationRequestSchema,
	RoomKickRequestSchema: () => RoomKickRequestSchema,
	RoomLeaveRequestSchema: () => RoomLeaveRequestSchema,
	RoomLeftSchema: () => RoomLeftSchema,
	RoomListReplySchema: () => RoomListReplySchema,
	RoomListRequestSchema: () => RoomListRequestSchema,
	RoomMemberSchema: () => RoomMemberSchema,
	RoomPlaySchema: () => RoomPlaySchema,
	RoomPublishRequestSchema: () => RoomPublishRequestSchema,
	RoomReadyRequestSchema: () => RoomReadyRequestSchema,
	RoomRematchRequestSchema: () => RoomRematchRequestSchema,
	RoomReplySchema: () => RoomReplySchema,
	RoomSchema: () => RoomSchema,
	RoomSeatRequestSchema: () => RoomSeatRequestSchema,
	RoomShowRequestSchema: () => RoomShowRequestSchema,
	RoomSitRequestSchema: () => RoomSitRequestSchema,
	RoomStartRequestSchema: () => RoomStartRequestSchema,
	RoundEndedSchema: () => RoundEndedSchema,
	RoundResultSchema: () => RoundResultSchema,
	RungSchema: () => RungSchema,
	SaidReplySchema: () => SaidReplySchema,
	SaidRequestSchema: () => SaidRequestSchema,
	SaidSchema: () => SaidSchema,
	SayReplySchema: () => SayReplySchema,
	SayRequestSchema: () => SayRequestSchema,
	Scope: () => Scope,
	ScopeSchema: () => ScopeSchema,
	ScreenReplySchema: () => ScreenReplySchema,
	ScreenRequestSchema: () => ScreenRequestSchema,
	ScreenSchema: () => ScreenSchema,
	SeatChangedSchema: () => SeatChangedSchema,
	SeatClockSchema: () => SeatClockSchema,
	SeatInfoSchema: () => SeatInfoSchema,
	SeatResultSchema: () => SeatResultSchema,
	SeatStatusSchema: () => SeatStatusSchema,
	SeatingSchema: () => SeatingSchema,
	SeatsToldSchema: () => SeatsToldSchema,
	SettingsReplySchema: () => SettingsReplySchema,
	SettingsRequestSchema: () => SettingsRequestSchema,
	ShareReplySchema: () => ShareReplySchema,
	ShareRequestSchema: () => ShareRequestSchema,
	SharedRequestSchema: () => SharedRequestSchema,
	SignOutReplySchema: () => SignOutReplySchema,
	SignOutRequestSchema: () => SignOutRequestSchema,
	SignalSchema: () => SignalSchema,
	SignalsDroppedSchema: () => SignalsDroppedSchema,
	SignalsDropped_Reason: () => SignalsDropped_Reason,
	SignalsDropped_ReasonSchema: () => SignalsDropped_ReasonSchema,
	TableAction: () => TableAction,
	TableActionSchema: () => TableActionSchema,
	TableEventSchema: () => TableEventSchema,
	TableViewSchema: () => TableViewSchema,
	TalkReplySchema: () => TalkReplySchema,
	TalkRequestSchema: () => TalkRequestSchema,
	TalkSchema: () => TalkSchema,
	TalksReplySchema: () => TalksReplySchema,
	TalksRequestSchema: () => TalksRequestSchema,
	TermsSchema: () => TermsSchema,
	TileField: () => TileField,
	TileFieldSchema: () => TileFieldSchema,
	TurnSchema: () => TurnSchema,
	UnplayableSchema: () => UnplayableSchema,
	UnqueuedSchema: () => UnqueuedSchema,
	UnseatedSchema: () => UnseatedSchema,
	UnshareReplySchema: () => UnshareReplySchema,
	UnshareRequestSchema: () => UnshareRequestSchema,
	UnwatchReplySchema: () => UnwatchReplySchema,
	UnwatchRequestSchema: () => UnwatchRequestSchema,
	UploadReplySchema: () => UploadReplySchema,
	UploadRequestSchema: () => UploadRequestSchema,
	WaitingSchema: () => WaitingSchema,
	WatchReplySchema: () => WatchReplySchema,
	WatchRequestSchema: () => WatchRequestSchema,
	WatchedItemSchema: () => WatchedItemSchema,
	WatchedSchema: () => WatchedSchema,
	WelcomeSchema: () => WelcomeSchema,
	Where: () => Where,
	WhereSchema: () => WhereSchema,
	WithdrawReplySchema: () => WithdrawReplySchema,
	WithdrawRequestSchema: () => WithdrawRequestSchema,
	file_pkg_wire_wirepb_archive: () => file_pkg_wire_wirepb_archive,
	file_pkg_wire_wirepb_challenge: () => file_pkg_wire_wirepb_challenge,
	file_pkg_wire_wirepb_chat: () => file_pkg_wire_wirepb_chat,
	file_pkg_wire_wirepb_correspondence: () => file_pkg_wire_wirepb_correspondence,
	file_pkg_wire_wirepb_daily: () => file_pkg_wire_wirepb_daily,
	file_pkg_wire_wirepb_envelope: () => file_pkg_wire_wirepb_envelope,
	file_pkg_wire_wirepb_hints: () => file_pkg_wire_wirepb_hints,
	file_pkg_wire_wirepb_inventory: () => file_pkg_wire_wirepb_inventory,
	file_pkg_wire_wirepb_ladder: () => file_pkg_wire_wirepb_ladder,
	file_pkg_wire_wirepb_methods: () => file_pkg_wire_wirepb_methods,
	file_pkg_wire_wirepb_people: () => file_pkg_wire_wirepb_people,
	file_pkg_wire_wirepb_replay: () => file_pkg_wire_wirepb_replay,
	file_pkg_wire_wirepb_room: () => file_pkg_wire_wirepb_room,
	file_pkg_wire_wirepb_social: () => file_pkg_wire_wirepb_social,
	file_pkg_wire_wirepb_table: () => file_pkg_wire_wirepb_table
});
init_hints_pb();
init_wire();
init_offers();
init_wire();
/** Connects to a gateway, such as http://127.0.0.1:7700, and logs in. Throws Refused if the login fails or times out. */
async function connect$1(url, options = {}) {
	if (!/^(http|ws)s?:\/\//.test(url)) throw new TypeError(`"${url}" is not a gateway URL such as http://127.0.0.1:7700`);
	url = new URL(url.replace(/^ws/, "http")).origin;
	const { token, idToken, name = "", password, timeout, program = "teahouse-client" } = options;
	const inPage = typeof location !== "undefined";
	const cookie = options.cookie ?? (inPage && !token);
	const Socket = options.WebSocket ?? WebSocket;
	const open = webSocket$1(`${url.replace(/^http/, "ws")}/ws`, (u, protocol) => new Socket(u, protocol));
	let lastFailure = "";
	const socket = cookie ? void 0 : (ears) => open({
		...ears,
		closed: (why) => {
			lastFailure = `: ${why.message}`;
			ears.closed(why);
		}
	});
	const tab = options.standby && cookie && typeof document !== "undefined" ? browserTab(url, options.needsSession) : void 0;
	const core = openClient({
		url,
		program,
		token,
		socket,
		tab,
		viewDeltas: options.viewDeltas
	});
	const hint = inPage && location.origin !== url ? `; does the gateway have --origin ${location.origin}?` : "";
	try {
		await logIn(core, {
			cookie,
			name,
			token,
			idToken,
			password
		}, timeout, (ms) => `no login at ${url} within ${ms} ms${lastFailure}${hint}`);
	} catch (err) {
		core.close();
		throw err;
	}
	return new GameClient(core);
}
/** Milliseconds for a TCP connection before the next address is tried. Node.js then abandons it, so this must exceed any round trip. */
var connectWithin = 1e3;
/**
* Returns a WebSocket class for one client, whose connections start with the least recently used address. A client connects again
* only after a failure, and a gateway that is frozen, full or cut off still accepts TCP connections. TLS verifies the URL's name.
*/
function rotatingWebSocket() {
	let used = [];
	const use = (address) => {
		used = [...used.filter((other) => other !== address), address].slice(-64);
	};
	const lookup = (host, wanted, done) => dns.lookup(host, {
		...wanted,
		all: true
	}, (err, found) => {
		if (err) return done(err, []);
		const ordered = found.toSorted((a, b) => used.indexOf(a.address) - used.indexOf(b.address));
		if (ordered[0]) use(ordered[0].address);
		done(null, ordered);
	});
	const options = {
		lookup,
		autoSelectFamily: true,
		autoSelectFamilyAttemptTimeout: connectWithin,
		finishRequest(request) {
			request.once("socket", (socket) => socket.once("connect", () => socket.remoteAddress && use(socket.remoteAddress)));
			request.end();
		}
	};
	return class extends WebSocket$1 {
		constructor(url, protocol) {
			super(url, protocol, options);
		}
	};
}
init_code();
init_offers();
function connect(url, options = {}) {
	return connect$1(url, options.WebSocket !== void 0 && options.WebSocket !== WebSocket$1 ? options : {
		...options,
		WebSocket: rotatingWebSocket()
	});
}
var webSocket = (url, make) => {
	const Socket = rotatingWebSocket();
	return webSocket$1(url, make ?? ((address, protocol) => new Socket(address, protocol)));
};
export { Code, GameClient, Refused, connect, mayAbort, mayAcceptDraw, mayLeave, mayOfferDraw, openClient, protocol_exports as protocol, timeLeft, webSocket };
