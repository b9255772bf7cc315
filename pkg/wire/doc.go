// Package wire is the one home of the protocol between clients and the gateway: framing, limits,
// methods, meanings of codes, version history.
//
//	body, rest, err := wire.Split(buf, limits.MaxFrame) // or (*Reader).Next on a stream
//	env, err := wire.ParseEnvelope(body)
//	out, err = wire.AppendEnvelope(out, reply)
//
// The package starts nothing, does no I/O beyond Reader, and knows nothing of links (pkg/cluster/link uses
// its framing). Any package may import it. PROTOCOL.md introduces the protocol for client authors;
// deploy/protocol generates it and the reference, which includes the sections below.
//
// # Frame
//
//	| 4 bytes: length of the body, big-endian | body: a protobuf Envelope |
//
// The length excludes its own four bytes. A length above Limits.MaxFrame is rejected with Bye
// FRAME_TOO_LONG before the body is read. A body that is not an Envelope, or is not allowed at this
// point, is rejected with Bye BAD_FRAME.
//
// A gateway accepts this protocol in plaintext or, if it has a certificate, over TLS 1.2 or 1.3. Its operator
// can allow both on one port. The ALPN name is teahouse. A client that starts with an unsupported protocol gets an error
// in that protocol.
//
// # WebSocket
//
// The same port accepts a WebSocket at /ws. The client must offer one of two subprotocols. No
// extensions are supported.
//
//	teahouse.v1       each binary message is an Envelope, without the length prefix
//	teahouse.v1.json  each text message is an Envelope in ProtoJSON
//
// In JSON, 64-bit integers are strings ("table": "2199023255553") but may be sent as numbers. Enums
// are names, default values are omitted, and unknown fields are ignored. MaxFrame applies to the text
// that a client sends, and to the protobuf payload size of what the gateway sends.
//
// A payload is either a protobuf message in base64 or a ProtoJSON object. Both of these log in Ann:
//
//	{"call": {"id": "1", "method": "auth.guest", "payload": "CgNBbm4="}}
//	{"call": {"id": "1", "method": "auth.guest", "payload": {"name": "Ann"}}}
//
// The gateway sends base64 until the connection's first call with an object. From then on, replies and
// pushes have objects too and include default values. In an object, rules, the payloads of a JSON game
// (game, summary, move) and the json field of a custom RPC are JSON values, or null if empty. A protobuf
// game's payloads stay base64 strings, and its move is sent as moveBase64. RoomPlay.data may be a JSON
// object or array; a string there is base64.
//
// A final view (RoundEnded.view, TableView.final_view, PreviousHand.view) is omitted if empty. It is a
// base64 string unless the Hello has "jsonViews": true, which makes it a JSON value like game. Gateways up
// to release 0.4.0 ignore that option, and send an empty view as "".
//
// Messages may be fragmented. Every frame counts against the client's rate limit, including control
// frames. The gateway answers WebSocket pings. The client must still answer the protocol's own Pings.
//
// If the upgrade request had a login cookie, the client calls auth.resume with an empty token, and no
// other login is possible. LoginReply and Renewed then carry no token; Renewed means that the cookie
// must be renewed over HTTP.
//
// A close frame follows the Bye. Its reason is the name of the Bye's code, and its status is:
//
//	1001  SHUTTING_DOWN
//	1002  BAD_FRAME; 1003 for text instead of binary or the reverse, 1007 for invalid UTF-8
//	1009  FRAME_TOO_LONG
//	1011  INTERNAL
//	1013  SERVER_FULL, TOO_OFTEN, UNAVAILABLE
//	4000  plus the number of any other code, such as 4026 for SUPERSEDED
//
// # Flow
//
//	client                         gateway
//	Hello{version}         →
//	                       ←       Welcome{version, limits}     or Bye VERSION_UNSUPPORTED
//	Call{id, auth.guest}   →
//	                       ←       Reply{id, LoginReply}
//	Call{id, table.attach} →
//	                       ←       Reply{id}, then Push{number n+1}, Push{number n+2} …
//	Ping                   ←→      Pong, from either side at any time
//	                       ←       GoingAway{in_ms}, before a planned Bye
//	                       ←       Bye{code, reconnect, after_ms}, then the connection closes
//
// Hello is the client's first message and must arrive within Limits.Handshake. Each Call gets
// exactly one Reply with its id, and replies may arrive out of order. A side that has sent nothing for
// Limits.Heartbeat sends a Ping; one that has received nothing for Limits.Idle closes. A table's pushes
// are numbered per seat, without gaps.
//
// # Limits
//
// These are the defaults, which an operator can change:
//
//   - Hello must arrive within 10 seconds and a login within 20, not counting the time in which one is
//     in flight. Until the login, a frame has at most 4 KiB.
//   - A frame must be complete within 10 seconds. After the login, sending 3,000 bytes a second suffices.
//   - A client may send a burst of 200 messages, then 50 a second. Beyond that the connection closes
//     with TOO_OFTEN.
//   - A client may make a burst of 100 calls, then 20 a second, with at most 32 unanswered. Further
//     calls get TOO_OFTEN or BUSY. So do the calls of a client that does not answer the Pings between
//     its replies, because it is evidently not reading them.
//   - One address (a /64 in IPv6) may have 1,024 connections, and open a burst of 500, then 50 a second.
//     A rejected connection gets Bye TOO_OFTEN or is just closed. A resume with a valid token is not
//     counted, so all clients of a failed gateway can return at once.
//
// When a crowd arrives, a login may wait 12 seconds for admission, and queue.join, match.join,
// match.rematch, challenge.send, challenge.accept and room.start 30 seconds. After that the login gets Bye
// SERVER_FULL instead of a reply, and the others get BUSY; a retry on the same connection keeps its place. A connection has at most one call waiting.
//
// # Outcomes
//
// A reply's code gives one of three outcomes:
//
//   - Definite: the call was executed (OK) or rejected. A retry would get the same answer or be
//     rejected as stale. Treat an unknown code as a rejection.
//   - Unknown (OUTCOME_UNKNOWN, or the connection broke before the reply): the call may have taken
//     effect or may still do so. Retry it until the outcome is definite.
//   - No effect (BUSY, NOT_SENT, UNAVAILABLE and others, see the list of codes): this attempt changed
//     nothing. It says nothing about earlier attempts, so a call in doubt stays in doubt.
//
// A write in doubt also stays in doubt after a rejection that is not about that request; the client
// rules list those codes.
//
// # Signals
//
// A client that sets Hello.signals may send a Signal to its table if Welcome has max_signal. The comments
// of Signal and SignalsDropped have the rules. Signals do not count toward the limits on messages and
// calls: by default a client may send a burst of 600, then 120 a second, and the excess is dropped.
//
// Set Signal.after to the number of the last event or snapshot that the application has seen. With 0,
// the gateway takes the last one that it has sent, so a signal may reach an audience that the player
// did not know of yet.
//
// In JSON, value is the JSON value itself once the connection's payloads are objects, and base64 before:
//
//	{"signal": {"value": {"x": 3, "y": 4}, "keep": true, "after": "12"}}
//	{"signal": {"seat": 0, "value": {"x": 3, "y": 4}, "number": "1", "series": "7"}}
//
// A spectator gets the public signals in Watched.signals. The kept ones follow the reply to table.watch
// and may be repeated later, so skip a numbered signal that is not later than its seat's last in that hand.
//
// # View deltas
//
// A client that sets Hello.view_deltas may get events and snapshots as deltas. Each connection
// has one base, which is empty at first; Push.coding says how a push uses and replaces it. Decode every
// push, even one that is then dropped. If a delta does not apply, reconnect.
//
// A delta is the length of the result, followed by pairs of a literal (length, bytes) and a copy
// (length, offset). Numbers are unsigned varints. An offset points into the base followed by the result
// so far, and a copy may overlap its own output. A copy of length 0 has no offset and ends the delta.
//
// In the JSON subprotocol a client sets Hello.json_deltas instead, and the base is a whole message: the UTF-8 text of the
// last Envelope whose push has the coding BASE. A push with the coding DELTA has only a payload, in base64. Applying it
// yields the text of such an Envelope, which the client handles as if it had arrived.
//
// # Time
//
// A gateway's Pong carries its wall clock. Each Push carries the time of its event on the same clock,
// even when it is delivered later, after a resume. Gateways have separate clocks, so discard the
// estimate when the connection closes. A prompt's limits count from the prompt's time.
//
// # Versions
//
//	1  the first version
//	2  mahjong: tiles are kinds, not ids; melds do not list their tiles; prompts omit the view;
//	   pongs and pushes carry the gateway's time; a planned shutdown is announced
//
// A gateway uses min(Hello.version, Version) and rejects versions below MinVersion, so it supports only
// version 2. Within a version, fields and methods may be added, and numbers are never reused.
package wire

// ALPN is the name of this protocol where a TLS handshake asks for one.
const ALPN = "teahouse"

// Version is the newest protocol version, MinVersion the oldest one still spoken.
const (
	Version    = 2
	MinVersion = 2
)
