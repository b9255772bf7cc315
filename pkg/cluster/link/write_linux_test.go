package link

import (
	"crypto/ed25519"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"net"
	"testing"
	"time"

	"teahouse/pkg/base/rawio"
	"teahouse/pkg/cluster/link/linkpb"
)

// securedEnds makes a link over TLS on loopback, as package peer does, without starting it. Its processes are idle.
func securedEnds(t *testing.T, gateway, node Config, nodeH Handler) (g, n *Conn) {
	public, key, _ := ed25519.GenerateKey(nil)
	cert, err := x509.CreateCertificate(rand.Reader, &x509.Certificate{}, &x509.Certificate{}, public, key)
	if err != nil {
		t.Fatal(err)
	}
	cfg := &tls.Config{Certificates: []tls.Certificate{{Certificate: [][]byte{cert}, PrivateKey: key}}, InsecureSkipVerify: true, SessionTicketsDisabled: true}
	dialed, accepted := tcpPair(t)
	dialed.(*net.TCPConn).SetWriteBuffer(16 << 10)
	client, server := tls.Client(rawio.Conn(dialed), cfg), tls.Server(rawio.Conn(accepted), cfg)
	shaken := make(chan error)
	go func() { shaken <- server.Handshake() }()
	if err := errors.Join(client.Handshake(), <-shaken); err != nil {
		t.Fatal(err)
	}
	g, n = ends(gateway, node, client, server, Handler{}, nodeH)
	for _, c := range []*Conn{g, n} {
		c.cpu = func() time.Duration { return 0 }
		c.output.process = load{cpu: c.cpu, cores: 1}
		t.Cleanup(c.Close)
	}
	return g, n
}

func within[T any](t *testing.T, from <-chan T) (v T) {
	t.Helper()
	select {
	case v = <-from:
	case <-time.After(time.Minute):
		t.Fatal("timed out")
	}
	return v
}

func sendHeld(c *Conn, payload []byte, done func(*linkpb.Response, error)) error {
	c.Hold()
	defer c.Flush()
	_, err := c.Go(&linkpb.Request{Payload: payload}, done)
	return err
}

func TestALoneCallNeedsNoWriter(t *testing.T) {
	g, n := securedEnds(t, gatewayConfig(), nodeConfig(), Handler{Request: echo})
	go g.read()
	go n.read()
	answers := make(chan *linkpb.Response, 1)
	for range 3 {
		if err := sendHeld(g, []byte("tea"), func(r *linkpb.Response, _ error) { answers <- r }); err != nil {
			t.Fatal(err)
		}
		if r := within(t, answers); string(r.GetPayload()) != "tea" {
			t.Errorf("got %v", r)
		}
	}
	if len(g.out.wake)+len(n.out.wake) > 0 {
		t.Error("a writer was woken")
	}
	g.SendStopping()
	if len(g.out.wake) == 0 {
		t.Error("the hold has outlasted Flush")
	}
}

func TestBatchesAreLeftToTheWriter(t *testing.T) {
	for name, c := range map[string]struct {
		frames, bytes int
		busy          bool
	}{"many frames": {batchFrames, 1, false}, "a long frame": {1, writePiece, false}, "a busy process": {1, 1, true}} {
		g, _ := securedEnds(t, gatewayConfig(), nodeConfig(), Handler{})
		g.output.process.high, g.output.process.at = c.busy, time.Hour
		g.Hold()
		for range c.frames {
			g.SendPush(&linkpb.Push{Payload: make([]byte, c.bytes)})
		}
		if early := len(g.out.wake) > 0; early != (c.frames == batchFrames) {
			t.Errorf("%s: the writer is woken before Flush: %v", name, early)
		}
		g.Flush()
		if pending, _ := g.out.pending(); pending != c.frames || len(g.out.wake) == 0 {
			t.Errorf("%s: %d frames are pending, and the writer has %d signals", name, pending, len(g.out.wake))
		}
	}
}

// A frozen peer fills the socket and then the queue, and no sender waits. The peer then gets everything in order, or Close ends the link.
func TestFlushNeverBlocksOnAFrozenPeer(t *testing.T) {
	for _, thaws := range []bool{true, false} {
		gateway := gatewayConfig()
		gateway.QueueFrames, gateway.PingEvery, gateway.DeadAfter = 8, time.Hour, 2*time.Hour
		got := make(chan uint64, 1<<14)
		g, n := securedEnds(t, gateway, nodeConfig(), Handler{Request: func(_ *Conn, r *linkpb.Request) { got <- r.Id }})
		var sent uint64
		send := func() error {
			err := sendHeld(g, make([]byte, 20_000), func(*linkpb.Response, error) {})
			if err == nil {
				sent++
			}
			return err
		}
		for g.output.spool.Empty() { // without a writer, so that Flush itself meets the full socket
			if err := send(); err != nil {
				t.Fatal(err)
			}
		}
		if send(); len(g.out.wake) == 0 || g.Stats().Out.Writes != sent-1 {
			t.Errorf("behind a full socket: %d signals, %+v", len(g.out.wake), g.Stats().Out)
		}
		g.start()
		for send() == nil {
		}
		if thaws {
			n.start()
			var last uint64
			for range sent {
				id := within(t, got)
				if id <= last {
					t.Fatalf("request %d follows %d", id, last)
				}
				last = id
			}
		}
		if err := g.Err(); err != nil {
			t.Errorf("the link has ended: %v", err)
		}
		g.Close()
		within(t, g.Done())
	}
}

func TestPingsDoNotWaitForFlush(t *testing.T) {
	g, n := securedEnds(t, gatewayConfig(), nodeConfig(), Handler{Request: echo})
	g.Hold()
	answered := make(chan error, 1)
	g.Go(&linkpb.Request{}, func(_ *linkpb.Response, err error) { answered <- err })
	g.start()
	n.start()
	if err := within(t, answered); err != nil {
		t.Error(err)
	}
}

// The node's reader holds its answers, and stops for room in the queue that they fill.
func TestHeldAnswersDoNotStallTheReader(t *testing.T) {
	node := nodeConfig()
	node.QueueFrames, node.PingEvery, node.DeadAfter = 2, time.Hour, 2*time.Hour
	g, n := securedEnds(t, gatewayConfig(), node, Handler{Request: echo})
	answered := make(chan error, 8)
	for range cap(answered) {
		g.Go(&linkpb.Request{}, func(_ *linkpb.Response, err error) { answered <- err })
	}
	g.start()
	n.start()
	for range cap(answered) {
		if err := within(t, answered); err != nil {
			t.Error(err)
		}
	}
}
