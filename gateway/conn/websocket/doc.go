// Package websocket is the server side of RFC 6455, without I/O. It provides the headers for an upgrade response, and
// a wire.Framer for the connection's messages.
//
//	protocol := websocket.Choose(r.Header.Values("Sec-WebSocket-Protocol")) // "" = refuse
//	accept := websocket.Accept(r.Header.Get("Sec-WebSocket-Key"))          // "" = refuse
//	hub.Serve(conn, visit, session.Via{Framer: websocket.New(protocol)})    // once 101 is written
//
// A message may arrive in fragments, with control frames between them. The fragments stay in the session's input buffer, so
// they are limited and accounted like any incomplete frame, and each frame counts against the client's rate limit.
// Extensions are not supported: game messages are too short to gain from compression.
//
// The package checks neither Origin nor cookies; gateway/front/httpapi does. It sends no WebSocket pings, because the client
// protocol has its own heartbeats. Only the gateway and the playground (deploy/internal/playground) may import it.
package websocket
