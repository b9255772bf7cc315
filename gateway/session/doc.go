// Package session is the gateway's side of the client connections.
//
//	hub, err := session.NewHub(session.Config{…}, up)
//	go hub.Run(ctx)
//	go hub.Serve(conn, from, session.Via{}) // for each accepted connection; calls from.Leave once it is closed
//
// A session starts with Hello and opens with a login. It checks what it can without a node (frames, methods, tokens,
// limits), adds the player and epoch to each call, and passes the call to the Upstream. Every call ends in a Reply with
// a code or in a Bye. The wire.Framer in Via decides the framing: length-prefixed, or WebSocket (gateway/conn/websocket).
//
// A session forwards a table's events in order, each once (see stream). It reattaches on its own after a gap, or if it
// has missed events when the table's group gets a leader (see reattachAll). If the table refuses, the client gets the
// notice Detached. Two more notices concern the table: Waiting, when it has had no leader for longer than a moment and
// again when that is over, and Moving, when it moves to another node.
//
// Every two seconds the gateway reports to the coordinator, in batches, which clients with a queue ticket are connected.
// It then reads the bindings that have changed, so a lost push cannot lose a match (see binding). If the ticket is gone
// because its round is already over, the client gets the notice Unqueued. Progress is forwarded only for the client's
// own ticket. A client that logs in with a ticket gets its Progress from the first read.
//
// A session follows one table: that of the client's latest successful attach, until table.detach. The previous table is
// notified and treats the player as disconnected (see tellDetached). Correspondence matches use the same stream, and never
// the binding.
//
// For a client at a table, the session measures the round-trip time with Pings that accompany other output. It passes
// the result to the table with each attach and move, and the table gives the seat that much extra time (see lag). A
// client's lag is not sent anywhere else and is not logged.
//
// The session passes signals between its client and the table's leader, as its gateway/relay.Session decides (see port). They use only
// the spare room of the client's output, and have limits of their own.
//
// # Drivers
//
// A session does no I/O itself. Its driver reads into the session's input, has the frames handled, and writes the pending
// output. There are three drivers, and the same tests run on the first two:
//
//   - The event loops of gateway/conn/engine (Config.Loops) serve TCP, including TLS, WebSocket and the PROXY protocol. An idle
//     connection has no goroutine, and no buffers except those of TLS.
//   - Goroutines serve all other connections, and all connections if Config.Loops is nil. One waits for input, without
//     a buffer where the platform allows it. Another runs while there is output to write.
//   - A simulation drives the session through Steps.
//
// Buffers are taken from pools only while there is input or output. A client's pending messages share a write,
// and a slow client blocks no other. Heartbeats and deadlines are timestamps; a periodic sweep visits the sessions that
// are due (see schedule).
//
// The gateway never stops reading from a client because of other clients' load. Instead, a client's calls are limited by
// MaxCalls and by the number of replies that it has not read (see reading). A client whose pending output exceeds
// MaxOutbound is disconnected.
//
// # Hot restart
//
// A session on an event loop can be removed from its Hub whenever its client has no call in flight (Leavers). Its state is
// serialized as an image (imagepb), from which the next process's Hub continues (Hub.Adopt). This is the only way in which
// a session starts mid-connection. The client receives the same bytes as it would without a restart. The session keeps
// its id, so nodes can still push to it under the gateway's name.
//
// # Limits
//
// gateway/front decides earlier which connections to accept. A Visitor holds the limits that a client shares with others
// from the same address. This package limits each client as follows, and counts each case in Stats:
//
//   - Limits.MaxCalls calls in flight, and the number of unread replies: BUSY.
//   - Config.Calls, Attaches and Hints: TOO_OFTEN.
//   - Config.Frames: Bye TOO_OFTEN.
//   - Config.Signals: the signal is dropped, and the client gets SignalsDropped.
//   - Limits.MaxFrame bytes per frame: Bye FRAME_TOO_LONG. A longer reply is replaced by INTERNAL.
//   - MaxOutbound pending bytes: Bye TOO_SLOW.
//
// The package does not listen and knows nothing of links. Only gateway/edge, gateway/front/httpapi and simulations may import it.
package session
