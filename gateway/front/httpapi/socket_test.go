package httpapi

import (
	"bufio"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"
	"time"

	"teahouse/gateway/conn/websocket"
	"teahouse/gateway/session"
	"teahouse/pkg/wire"
)

// opened holds the arguments of a call of Config.Socket.
type opened struct {
	conn net.Conn
	from Visitor
	via  session.Via
}

// upgrade returns a valid WebSocket upgrade request. changes alternates header names and values; "" removes the header.
func (w *world) upgrade(changes ...string) string {
	headers := map[string]string{
		"Host": w.addr, "Connection": "keep-alive, Upgrade", "Upgrade": "WebSocket", "Sec-WebSocket-Version": "13",
		"Sec-WebSocket-Key": "dGhlIHNhbXBsZSBub25jZQ==", "Sec-WebSocket-Protocol": "teahouse.v1.json, teahouse.v1", "Origin": "http://" + w.addr,
	}
	for i := 0; i < len(changes); i += 2 {
		headers[changes[i]] = changes[i+1]
	}
	text := "GET /ws HTTP/1.1\r\n"
	for name, value := range headers {
		if value != "" {
			text += name + ": " + value + "\r\n"
		}
	}
	return text + "\r\n"
}

func TestSocket(t *testing.T) {
	sockets := make(chan opened, 1)
	w := newWorld(t, func(c *Config) {
		c.Origins = []string{"https://play.example"}
		c.Socket = func(conn net.Conn, from Visitor, via session.Via) {
			defer from.Leave()
			defer conn.Close()
			sockets <- opened{conn, from, via}
			io.Copy(conn, conn)
		}
	})
	cookie := w.login()
	for name, c := range map[string]struct{ changes []string }{
		"a page":                   {[]string{"Cookie", cookie}},
		"a page of a friend":       {[]string{"Cookie", cookie, "Origin", "https://play.example"}},
		"a program":                {[]string{"Origin", ""}},
		"a browser's opinion":      {[]string{"Sec-Fetch-Site", "cross-site"}}, // ignored, because browsers differ in what they send for WebSockets
		"a program that is hasty":  {[]string{"Origin", "", "X", "hasty"}},
		"a page with other tokens": {[]string{"Cookie", "a=b; " + cookie, "Authorization", "Bearer x"}},
	} {
		conn, err := net.Dial("tcp", w.addr)
		if err != nil {
			t.Fatal(err)
		}
		conn.SetDeadline(time.Now().Add(time.Minute))
		hasty := strings.Contains(name, "hasty")
		text := w.upgrade(c.changes...)
		if hasty {
			text = strings.Replace(text, "/ws", "/ws?parts=1", 1) + "early"
		}
		io.WriteString(conn, text)
		read := bufio.NewReader(conn)
		r, err := http.ReadResponse(read, nil)
		if err != nil {
			t.Fatal(err)
		}
		h := r.Header
		if r.StatusCode != 101 || h.Get("Sec-WebSocket-Accept") != "s3pPLMBiTxaQ9kYGzzhZRbK+xOo=" || h.Get("Sec-WebSocket-Protocol") != websocket.JSON {
			t.Fatalf("%s: %d %v", name, r.StatusCode, h)
		}
		s := <-sockets
		want := ""
		if strings.Contains(fmt.Sprint(c.changes), cookie) {
			_, want, _ = strings.Cut(cookie, "=")
		}
		if s.via.Token != want || s.via.Framer == nil || hasty != (string(s.via.Input) == "early") {
			t.Errorf("%s: token %q, want %q; input %q", name, s.via.Token, want, s.via.Input)
		}
		large, _ := s.via.Framer.AppendPush(nil, wire.Push{Payload: make([]byte, 9000)})
		if split := large[4] == '+'; split != hasty {
			t.Errorf("%s: a large message is split: %v", name, split)
		}
		io.WriteString(conn, "echo")
		echo := make([]byte, 4)
		if _, err := io.ReadFull(read, echo); err != nil || string(echo) != "echo" {
			t.Errorf("%s: heard %q, %v", name, echo, err)
		}
		conn.Close()
	}
	if s := w.api.Stats(); s.Sockets != 6 || s.Answers[101] != 6 {
		t.Errorf("counted %+v", s)
	}

	for name, c := range map[string]struct {
		want    int
		changes []string
	}{
		"a page elsewhere":       {403, []string{"Origin", "https://evil.example"}},
		"another port":           {403, []string{"Origin", "http://127.0.0.1:1"}},
		"a sandboxed frame":      {403, []string{"Origin", "null", "Sec-Fetch-Site", "same-origin"}},
		"no upgrade":             {426, []string{"Upgrade", ""}},
		"no connection":          {426, []string{"Connection", "close"}},
		"an old version":         {426, []string{"Sec-WebSocket-Version", "8"}},
		"no key":                 {400, []string{"Sec-WebSocket-Key", ""}},
		"a short key":            {400, []string{"Sec-WebSocket-Key", "YQ=="}},
		"no subprotocol":         {400, []string{"Sec-WebSocket-Protocol", ""}},
		"another subprotocol":    {400, []string{"Sec-WebSocket-Protocol", "chat"}},
		"a cookie beyond bounds": {400, []string{"Cookie", plainCookie + "=" + strings.Repeat("a", 4000)}},
	} {
		if r := w.raw("GET", w.upgrade(c.changes...)); r.status != c.want {
			t.Errorf("%s: %d %s, want %d", name, r.status, r.body, c.want)
		}
	}
	if len(sockets) != 0 {
		t.Error("a socket came to be")
	}
}

// WebSockets stay open after the HTTP server stops, so that the gateway can drain them.
func TestSocketsOutliveTheFarewell(t *testing.T) {
	sockets := make(chan opened, 1)
	w := newWorld(t, func(c *Config) {
		c.Socket = func(conn net.Conn, from Visitor, via session.Via) {
			defer from.Leave()
			defer conn.Close()
			sockets <- opened{conn, from, via}
			io.Copy(conn, conn)
		}
	})
	conn, err := net.Dial("tcp", w.addr)
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	io.WriteString(conn, w.upgrade())
	read := bufio.NewReader(conn)
	if r, err := http.ReadResponse(read, nil); err != nil || r.StatusCode != 101 {
		t.Fatal(r, err)
	}
	<-sockets
	w.visit.set(func(v *visit) {
		if v.held != 0 {
			t.Errorf("a socket holds %d bytes as HTTP does", v.held)
		}
	})
	w.end()
	<-w.ended
	io.WriteString(conn, "still")
	echo := make([]byte, 5)
	if _, err := io.ReadFull(read, echo); err != nil {
		t.Error(err)
	}
}
