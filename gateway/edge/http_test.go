package edge

import (
	"bufio"
	"context"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/peer/peertest"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// HTTP clients use the same port as other clients, reach the nodes, and do not delay shutdown.
func TestHTTP(t *testing.T) {
	signer, reg := newSigner(t), newFakeRegistry()
	reg.show(startNode(t, "node-a", 1, signer))
	ready := make(chan map[string]string, 1)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	ended := make(chan error, 1)
	go func() {
		ended <- Run(ctx, Config{
			Transport: peertest.Transport(t, peer.RoleGateway, "gateway-1"), Listen: "127.0.0.1:0", Registry: reg, Verifier: signer.Verifier(),
			Drain: time.Millisecond, Ready: func(a map[string]string) { ready <- a },
		})
	}()
	addr := receive(t, ready)["client"]
	receive(t, reg.registered)
	conn, err := net.Dial("tcp", addr)
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	answers := bufio.NewReader(conn)
	cookie := ""
	for _, c := range []struct{ ask, want string }{
		{"GET /livez HTTP/1.1\r\nHost: x\r\n\r\n", "live"},
		{"GET /table HTTP/1.1\r\nHost: x\r\n\r\n", "<html"}, // a page of the browser client
		{"POST /api/v1/auth/guest HTTP/1.1\r\nHost: x\r\nContent-Length: 0\r\n\r\n", `"42"`},
	} {
		if _, err := io.WriteString(conn, c.ask); err != nil {
			t.Fatal(err)
		}
		r, err := http.ReadResponse(answers, nil)
		if err != nil {
			t.Fatal(err)
		}
		if body, err := io.ReadAll(r.Body); err != nil || r.StatusCode != http.StatusOK || !strings.Contains(string(body), c.want) {
			t.Errorf("%d %s, %v", r.StatusCode, body, err)
		}
		for _, c := range r.Cookies() {
			cookie = c.Name + "=" + c.Value
		}
	}
	page := openSocket(t, addr, cookie)
	page.say(t, &wirepb.Envelope{Body: &wirepb.Envelope_Hello{Hello: &wirepb.Hello{Version: wire.Version}}})
	if e := page.hear(t); e.GetWelcome().GetGateway() != "gateway-1" {
		t.Fatalf("heard %v", e)
	}
	page.say(t, &wirepb.Envelope{Body: &wirepb.Envelope_Call{Call: &wirepb.Call{Id: 1, Method: "auth.resume"}}})
	login := &wirepb.LoginReply{}
	if r := page.hear(t).GetReply(); r.GetCode() != wirepb.Code_OK || proto.Unmarshal(r.GetPayload(), login) != nil || login.Player != 42 || login.Token != "" {
		t.Fatalf("heard %v: %v", r, login)
	}
	cancel()
	for e := page.hear(t); e.GetBye() == nil; e = page.hear(t) {
	}
	if err := receive(t, ended); err != nil {
		t.Error(err)
	}
}

// socket is a minimal WebSocket client.
type socket struct {
	net.Conn
	read *bufio.Reader
}

func openSocket(t *testing.T, addr, cookie string) socket {
	t.Helper()
	conn, err := net.Dial("tcp", addr)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { conn.Close() })
	s := socket{conn, bufio.NewReader(conn)}
	io.WriteString(s, "GET /ws HTTP/1.1\r\nHost: "+addr+"\r\nOrigin: http://"+addr+"\r\nCookie: "+cookie+"\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n"+
		"Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\nSec-WebSocket-Protocol: teahouse.v1\r\n\r\n")
	if r, err := http.ReadResponse(s.read, nil); err != nil || r.StatusCode != http.StatusSwitchingProtocols {
		t.Fatalf("%v, %v", r, err)
	}
	return s
}

// say sends a short message in one WebSocket frame, with a masking key of zero.
func (s socket) say(t *testing.T, e *wirepb.Envelope) {
	t.Helper()
	body, err := proto.Marshal(e)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := s.Write(append([]byte{0x82, 0x80 | byte(len(body)), 0, 0, 0, 0}, body...)); err != nil {
		t.Fatal(err)
	}
}

func (s socket) hear(t *testing.T) *wirepb.Envelope {
	t.Helper()
	s.SetReadDeadline(time.Now().Add(time.Minute))
	head := make([]byte, 2)
	if _, err := io.ReadFull(s.read, head); err != nil || head[0] != 0x82 || head[1] > 125 {
		t.Fatalf("heard % x, %v", head, err)
	}
	body, e := make([]byte, head[1]), &wirepb.Envelope{}
	if _, err := io.ReadFull(s.read, body); err != nil || proto.Unmarshal(body, e) != nil {
		t.Fatalf("heard % x, %v", body, err)
	}
	return e
}
