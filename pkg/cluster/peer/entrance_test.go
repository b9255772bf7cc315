package peer

import (
	"context"
	"crypto/tls"
	"io"
	"net"
	"sync"
	"testing"
	"time"
)

func TestEntrance(t *testing.T) {
	root := authority(t, "c")
	issuer := issuerOf(t, root)
	node := transport(t, as(t, root, RoleNode, "node-1"))
	stranger := as(t, authority(t, "other"), RoleNode, "x").Credentials.current().cert
	for name, c := range map[string]struct {
		hasEntrance bool
		offers      []string
		served      bool
	}{
		"a joiner":                     {true, []string{EnrollProtocol}, true},
		"a stranger":                   {true, nil, false},
		"another protocol":             {true, []string{"h2"}, false},
		"a joiner without an entrance": {false, []string{EnrollProtocol}, false},
	} {
		ln, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}
		port := node.Port(ln)
		if c.hasEntrance {
			port.SetEntrance(Entrance{issued(t, issuer, RoleNode, "node-1").Credentials, func(_ context.Context, conn *tls.Conn) {
				io.WriteString(conn, "!")
				conn.SetDeadline(farFuture)
				io.Copy(io.Discard, conn) // only the end of Run stops this
			}})
		}
		ctx, cancel := context.WithCancel(t.Context())
		var running sync.WaitGroup
		running.Go(func() { port.Run(ctx) })
		for _, leaves := range []bool{true, false} {
			conn, err := tls.Dial("tcp", ln.Addr().String(), &tls.Config{InsecureSkipVerify: true, NextProtos: c.offers, Certificates: []tls.Certificate{stranger}})
			if err != nil {
				t.Fatal(err)
			}
			defer conn.Close()
			first := make([]byte, 1)
			conn.Read(first)
			_, err = VerifyPinned(conn.ConnectionState().PeerCertificates, issuer.Pin())
			if (first[0] == '!') != c.served || (err == nil) != c.served {
				t.Errorf("%s: got %q, from a node with %v", name, first, err)
			}
			if leaves {
				conn.CloseWrite()
				io.Copy(io.Discard, conn)
			}
		}
		if c.served {
			port.strangers.awaitWaiting(1)
		}
		cancel()
		running.Wait()
		if stats := port.Stats(); c.served && stats != (PortStats{}) || len(port.strangers.proven) > 0 {
			t.Errorf("%s: %+v, and %d addresses count as proven", name, stats, len(port.strangers.proven))
		}
	}
}

var farFuture = time.Now().AddDate(1, 0, 0)

// awaitWaiting returns once only n connections are in their handshake.
func (l *pendingHandshakes) awaitWaiting(n int) {
	for ; ; time.Sleep(time.Millisecond) {
		l.mu.Lock()
		waiting := len(l.waiting)
		l.mu.Unlock()
		if waiting <= n {
			return
		}
	}
}

func TestProbeProvesAnAddressUnlessItIsRevoked(t *testing.T) {
	root := authority(t, "c")
	node := issued(t, issuerOf(t, root), RoleNode, "node-1")
	own := transport(t, node)
	port := serve(t, own)
	prober := transport(t, as(t, root, RoleGateway, "gateway-1"))
	if _, presence := prober.Probe(t.Context(), port.Addr().String()); presence != Answered {
		t.Fatal(presence)
	}
	port.strangers.awaitWaiting(0)
	port.strangers.mu.Lock()
	proven := len(port.strangers.proven)
	port.strangers.mu.Unlock()
	if proven != 1 || port.Stats() != (PortStats{}) {
		t.Errorf("%d proven addresses, %+v", proven, port.Stats())
	}
	prober.Revoke([]string{own.IssuerSerial()})
	if _, presence := prober.Probe(t.Context(), port.Addr().String()); presence != Absent {
		t.Errorf("a node of a revoked issuer: %v", presence)
	}
	if !prober.IsRevoked(own.IssuerSerial()) || prober.IsRevoked("1") || prober.IssuerSerial() != "" || transport(t, Config{Claim: prober.Self()}).IssuerSerial() != "" {
		t.Error("wrong serial numbers")
	}
}
