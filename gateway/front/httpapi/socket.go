package httpapi

import (
	"bytes"
	"cmp"
	"io"
	"net/http"
	"strings"
	"time"

	"teahouse/gateway/conn/access"
	"teahouse/gateway/conn/websocket"
	"teahouse/gateway/session"
	"teahouse/pkg/cluster/token"
)

// socket upgrades the connection to a WebSocket, which then carries the client protocol.
func (s *Server) socket(a *ask) {
	h := a.r.Header
	protocol, accept := websocket.Choose(h.Values("Sec-WebSocket-Protocol")), websocket.Accept(h.Get("Sec-WebSocket-Key"))
	// Only Origin is checked: browsers differ in what else they send with an upgrade. A script cannot read why an upgrade failed, so
	// the page asks again with a plain GET, which has no Origin, and names its origin in the query.
	origin := cmp.Or(h.Get("Origin"), a.r.URL.Query().Get("origin"))
	switch {
	case s.crossOrigin(a, http.Header{"Origin": {origin}}):
		s.rejectOrigin(a, origin)
		return
	case !names(h, "Connection", "upgrade") || !names(h, "Upgrade", "websocket") || h.Get("Sec-WebSocket-Version") != "13":
		a.w.Header().Set("Connection", "Upgrade")
		a.w.Header().Set("Upgrade", "websocket")
		a.w.Header().Set("Sec-WebSocket-Version", "13")
		a.problem(http.StatusUpgradeRequired, "this path needs a WebSocket upgrade, version 13; a proxy must use HTTP/1.1 and pass the Upgrade and Connection headers")
		return
	case accept == "":
		a.problem(http.StatusBadRequest, "Sec-WebSocket-Key is missing or malformed")
		return
	case protocol == "":
		a.problem(http.StatusBadRequest, "offer the subprotocol "+websocket.Protobuf+" or "+websocket.JSON)
		return
	}
	via := session.Via{Framer: websocket.New(protocol), Client: a.addr}
	if a.r.URL.Query().Get("parts") == "1" {
		via.Framer = websocket.NewSplitting(protocol)
	}
	if c, err := a.r.Cookie(a.cookie()); err == nil {
		if len(c.Value) > token.MaxLen {
			a.problem(http.StatusBadRequest, "the cookie holds no token")
			return
		}
		via.Token = strings.Clone(c.Value) // the session verifies it on resume; the clone lets the header be freed
	}
	conn, read, err := http.NewResponseController(a.w).Hijack()
	if err != nil {
		panic(err) // net/http can hijack every HTTP/1.1 connection
	}
	if early, _ := read.Reader.Peek(read.Reader.Buffered()); len(early) > 0 {
		via.Input = bytes.Clone(early)
	}
	conn.SetWriteDeadline(time.Now().Add(patience))
	_, err = io.WriteString(conn, "HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Accept: "+accept+
		"\r\nSec-WebSocket-Protocol: "+protocol+"\r\nX-Request-Id: "+a.id+"\r\n\r\n")
	if err != nil || conn.SetDeadline(time.Time{}) != nil {
		conn.Close()
		return
	}
	s.stats.answers[http.StatusSwitchingProtocols].Add(1)
	s.stats.sockets.Add(1)
	c := a.from
	c.record.SetTransport(access.WS, a.https)
	c.then = func() { s.cfg.Socket(c.Conn, c.from, via) }
	c.end()
}

// names reports whether a comma-separated header contains name, ignoring case.
func names(h http.Header, header, name string) bool {
	for _, line := range h.Values(header) {
		for one := range strings.SplitSeq(line, ",") {
			if strings.EqualFold(strings.TrimSpace(one), name) {
				return true
			}
		}
	}
	return false
}
