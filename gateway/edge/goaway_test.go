package edge

import (
	"bufio"
	"context"
	"io"
	"net"
	"net/http"
	"net/netip"
	"strings"
	"testing"
	"time"

	"teahouse/pkg/client"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/peer/peertest"
	"teahouse/pkg/process/status"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// Gateways are shut down one after another while a client plays. The client is never disconnected, because it moves to the next gateway
// before the Bye.
func TestGatewaysTakeTurns(t *testing.T) {
	signer := newSigner(t)
	reg := newFakeRegistry()
	a := startNode(t, "node-a", 1, signer)
	reg.show(a)
	addr := "127.0.0.1:0"
	type running struct {
		name   string
		status string
		end    context.CancelFunc
		ended  chan error
	}
	start := func(name string) running {
		t.Helper()
		ready := make(chan map[string]string, 1)
		ctx, cancel := context.WithCancel(t.Context())
		t.Cleanup(cancel)
		g := running{name: name, end: cancel, ended: make(chan error, 1)}
		go func() {
			g.ended <- Run(ctx, Config{
				Transport: peertest.Transport(t, peer.RoleGateway, name), Listen: addr, ReusePort: true, Registry: reg, Verifier: signer.Verifier(),
				Trust: []netip.Prefix{netip.MustParsePrefix("127.0.0.1/32")}, // the client's moves would exceed the rate limits
				Drain: time.Minute, Status: status.Config{Listen: "127.0.0.1:0"}, Ready: func(a map[string]string) { ready <- a },
			})
		}()
		addresses := receive(t, ready)
		addr, g.status = addresses["client"], addresses["status"]
		receive(t, reg.registered)
		return g
	}
	first := start("gateway-1")
	patience, enough := context.WithTimeout(context.Background(), time.Minute)
	defer enough()
	departed := make(chan bool, 8)
	c, err := client.Dial(patience, client.Config{Addr: addr, Hooks: client.Hooks{
		Departed: func() { departed <- true },
		Received: func(e *wirepb.Envelope) {
			if g := e.GetGoingAway(); g != nil {
				if g.InMs == 0 || g.InMs > 60_000 {
					t.Errorf("told %v", g)
				}
				g.InMs = 300 // shorten the announced drain time, so that the client moves soon
			}
		},
	}})
	if err != nil {
		t.Fatal(err)
	}
	tab, err := c.Attach(patience, table)
	if err != nil {
		t.Fatal(err)
	}
	number := uint64(0)
	play := func() {
		t.Helper()
		number++
		if n, err := tab.Move(patience, number, []byte("move")); err != nil || n != number {
			t.Fatalf("move %d: %v", n, err)
		}
		if e, err := tab.Receive(patience); err != nil || e.Number != number || time.Since(e.At) > time.Minute {
			t.Fatalf("received %v %v", e, err)
		}
	}
	for _, name := range []string{"gateway-2", "gateway-3"} {
		play()
		next := start(name)
		first.end()
		if id := receive(t, reg.left); id != first.name {
			t.Errorf("%s has left", id)
		}
		resp, err := http.Get("http://" + first.status + "/readyz")
		if err == nil {
			if resp.Body.Close(); resp.StatusCode == http.StatusOK {
				t.Errorf("%s is ready for more", first.name)
			}
		}
		http.DefaultClient.CloseIdleConnections()
		for len(departed) == 0 {
			play()
		}
		<-departed
		if err := receive(t, first.ended); err != nil { // Run returns before the drain time is over, because no client is left
			t.Error(err)
		}
		first = next
	}
	play()
	if s := c.Stats(); s.Departures != 2 || s.Disconnects != 0 || s.Resends != 0 || s.Gaps != 0 {
		t.Errorf("%+v", s)
	}
	c.Close()
	first.end()
	if err := receive(t, first.ended); err != nil {
		t.Error(err)
	}
}

// Shutdown does not wait for clients if Config.Hurry is closed or Config.Drain is negative.
func TestHurry(t *testing.T) {
	signer := newSigner(t)
	for name, change := range map[string]func(*Config, chan struct{}){
		"hurry":    func(c *Config, hurry chan struct{}) { c.Drain, c.Hurry = time.Hour, hurry },
		"no drain": func(c *Config, _ chan struct{}) { c.Drain = -1 },
	} {
		t.Run(name, func(t *testing.T) {
			reg := newFakeRegistry()
			reg.show(startNode(t, "node-a", 1, signer))
			ready, hurry := make(chan map[string]string, 1), make(chan struct{})
			cfg := Config{
				Transport: peertest.Transport(t, peer.RoleGateway, "gateway-1"), Listen: "127.0.0.1:0", Registry: reg, Verifier: signer.Verifier(),
				Ready: func(a map[string]string) { ready <- a },
			}
			change(&cfg, hurry)
			ctx, cancel := context.WithCancel(t.Context())
			defer cancel()
			ended := make(chan error, 1)
			go func() { ended <- Run(ctx, cfg) }()
			bye := make(chan wirepb.Code, 1)
			c, err := client.Dial(t.Context(), client.Config{Addr: receive(t, ready)["client"], BackoffMin: time.Minute, BackoffMax: time.Minute,
				Hooks: client.Hooks{Received: func(e *wirepb.Envelope) {
					if e.GetBye() != nil {
						bye <- e.GetBye().Code
					}
				}}})
			if err != nil {
				t.Fatal(err)
			}
			defer c.Close()
			cancel()
			close(hurry)
			if code := receive(t, bye); code != wirepb.Code_SHUTTING_DOWN {
				t.Errorf("sent away with %v", code)
			}
			if err := receive(t, ended); err != nil {
				t.Error(err)
			}
		})
	}
}

// During DrainDelay the gateway reports that it is not ready, but still accepts new clients.
func TestDrainDelay(t *testing.T) {
	signer := newSigner(t)
	reg := newFakeRegistry()
	reg.show(startNode(t, "node-a", 1, signer))
	ready, hurry := make(chan map[string]string, 1), make(chan struct{})
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	ended := make(chan error, 1)
	go func() {
		ended <- Run(ctx, Config{
			Transport: peertest.Transport(t, peer.RoleGateway, "gateway-1"), Listen: "127.0.0.1:0", Registry: reg, Verifier: signer.Verifier(),
			DrainDelay: time.Hour, Hurry: hurry, Status: status.Config{Listen: "127.0.0.1:0"}, Ready: func(a map[string]string) { ready <- a },
		})
	}()
	addresses := receive(t, ready)
	receive(t, reg.registered)
	cancel()
	for code := http.StatusOK; code != http.StatusServiceUnavailable; {
		resp, err := http.Get("http://" + addresses["status"] + "/readyz")
		if err != nil {
			t.Fatal(err)
		}
		resp.Body.Close()
		code = resp.StatusCode
	}
	http.DefaultClient.CloseIdleConnections()
	c, err := client.Dial(t.Context(), client.Config{Addr: addresses["client"]})
	if err != nil {
		t.Fatal("nobody is let in any more:", err)
	}
	c.Close()
	select {
	case err := <-ended:
		t.Fatal("it has ended:", err)
	default:
	}
	close(hurry)
	if err := receive(t, ended); err != nil {
		t.Error(err)
	}
}

// A draining gateway still serves the connections that it has accepted, even if their first message is incomplete.
func TestWhatIsUnderWayEnds(t *testing.T) {
	signer := newSigner(t)
	reg := newFakeRegistry()
	reg.show(startNode(t, "node-a", 1, signer))
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	e, err := New(ctx, Config{
		Transport: peertest.Transport(t, peer.RoleGateway, "gateway-1"), Listen: "127.0.0.1:0", Registry: reg, Verifier: signer.Verifier(), Drain: time.Hour,
		Limits: wire.Limits{Handshake: time.Minute, Login: 2 * time.Minute},
	})
	if err != nil {
		t.Fatal(err)
	}
	ended := make(chan error, 1)
	go func() { ended <- e.Run(ctx) }()
	receive(t, reg.registered)

	const request = "GET /livez HTTP/1.1\r\nHost: x\r\n\r\n"
	begin := func(with string) net.Conn {
		conn, err := net.Dial("tcp", e.Addr())
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { conn.Close() })
		io.WriteString(conn, with)
		return conn
	}
	answer := func(from io.Reader) *http.Response {
		t.Helper()
		r, err := http.ReadResponse(bufio.NewReader(from), nil)
		if err != nil || r.StatusCode != http.StatusOK {
			t.Fatal(r, err)
		}
		return r
	}
	cuts := []int{0, 2, len(request) - 2}
	var begun []net.Conn
	for _, cut := range cuts {
		begun = append(begun, begin(request[:cut]))
	}
	silent, idle := begin(""), begin(request)
	answer(idle) // proves that the earlier connections have been accepted too

	cancel()
	receive(t, reg.left)
	if _, err := io.ReadAll(idle); err != nil {
		t.Error("who has nothing under way is to go at once:", err)
	}
	for i, conn := range begun {
		io.WriteString(conn, request[cuts[i]:])
		if !answer(conn).Close {
			t.Errorf("after %d bytes: he may ask for more", cuts[i])
		}
	}
	hello, err := wire.AppendEnvelope(nil, &wirepb.Envelope{Body: &wirepb.Envelope_Hello{Hello: &wirepb.Hello{Version: wire.Version}}})
	if err != nil {
		t.Fatal(err)
	}
	silent.Write(hello)
	from := wire.NewReader(silent, 1<<10, 1<<10)
	for _, want := range []string{"welcome", "going_away"} {
		body, err := from.Next()
		if m, _ := wire.ParseEnvelope(body); err != nil || !strings.HasPrefix(m.String(), want) {
			t.Fatalf("%v, %v; want %s", m, err, want)
		}
	}
	silent.Close()
	if err := receive(t, ended); err != nil { // Run must not wait for the whole drain time
		t.Error(err)
	}
}
