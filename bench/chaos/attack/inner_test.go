package attack

import (
	"context"
	"crypto/tls"
	"net"
	"strings"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/peer/peerpb"
)

// enough returns a Target.Enough that stops the attack once seen returns true, or after a minute.
func enough(t *testing.T, seen func(Seen) bool) func(Seen) bool {
	late := time.Now().Add(time.Minute)
	return func(s Seen) bool {
		if time.Now().After(late) {
			t.Errorf("after a minute: %+v", s)
			return true
		}
		return seen(s)
	}
}

// startNode runs the internal port of a fake node-1, which accepts every call on a link.
func startNode(t *testing.T) (addr string, a *peer.Authority) {
	t.Helper()
	a, err := peer.NewAuthority("ours")
	if err != nil {
		t.Fatal(err)
	}
	bundle, err := a.Issue(peer.RoleNode, "node-1", time.Hour)
	if err != nil {
		t.Fatal(err)
	}
	creds, err := bundle.Credentials()
	if err != nil {
		t.Fatal(err)
	}
	transport, err := peer.New(peer.Config{Credentials: creds})
	if err != nil {
		t.Fatal(err)
	}
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	port := transport.Port(ln)
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() { port.Run(ctx) })
	running.Go(func() {
		link.Serve(ctx, port, link.Config{Transport: transport}, link.Handler{
			Request: func(c *link.Conn, r *linkpb.Request) { c.Respond(r.Id, &linkpb.Response{}) },
		})
	})
	t.Cleanup(func() {
		cancel()
		running.Wait()
	})
	return ln.Addr().String(), a
}

// Attacks with a cluster certificate connect and report their successful calls. The node's port refuses attacks without one.
func TestAttacksOnANode(t *testing.T) {
	t.Parallel()
	addr, authority := startNode(t)
	for _, a := range Inner() {
		t.Run(a.Name, func(t *testing.T) {
			rogue := a.Name == "rogue-gateway" || a.Name == "rogue-node"
			seen, err := a.Run(t.Context(), Target{Addr: addr, Size: 3, Authority: authority, Enough: enough(t, func(s Seen) bool {
				if a.Name == "forgers" {
					return s.Refused["STRANGER"] >= 3
				}
				return s.Answered >= 3 || !rogue && s.Ends["closed"] >= 3
			})})
			if err != nil || (seen.Answered > 0) != rogue || (seen.Refused["STRANGER"] > 0) != (a.Name == "forgers") {
				t.Errorf("%+v, %v", seen, err)
			}
		})
	}
}

// TestForgersGetIn shows that an accepted forgery would be reported, by using a port that accepts every certificate.
func TestForgersGetIn(t *testing.T) {
	cert, err := forged("ours", "node-1")
	if err != nil {
		t.Fatal(err)
	}
	ln, err := tls.Listen("tcp", "127.0.0.1:0", &tls.Config{Certificates: []tls.Certificate{cert}, ClientAuth: tls.RequireAnyClientCert})
	if err != nil {
		t.Fatal(err)
	}
	var serving sync.WaitGroup
	names := make(chan string, 1)
	serving.Go(func() {
		for {
			conn, err := ln.Accept()
			if err != nil {
				return
			}
			serving.Go(func() {
				defer conn.Close()
				buf := make([]byte, 1<<10)
				n, err := conn.Read(buf)
				if err != nil {
					return
				}
				hello := new(peerpb.Hello)
				if err := proto.Unmarshal(buf[2:n], hello); err != nil {
					t.Error(err)
				}
				select {
				case names <- conn.(*tls.Conn).ConnectionState().PeerCertificates[0].URIs[0].String() + " " + hello.Protocol + " " + hello.Server:
				default:
				}
				conn.Write([]byte{0, 0})
				conn.Read(buf)
			})
		}
	})
	defer serving.Wait()
	defer ln.Close()
	seen, err := forgers("link")(t.Context(), Target{Addr: ln.Addr().String(), Size: 3, Enough: enough(t, func(s Seen) bool { return s.Answered >= 3 })})
	if err != nil || seen.Answered < 3 {
		t.Errorf("%+v, %v", seen, err)
	}
	if got := <-names; got != "teahouse://ours/node/node-2 link node-2-disk" {
		t.Errorf("the forger is %s", got)
	}
}

func TestOnlyThisMachine(t *testing.T) {
	authority, err := peer.NewAuthority("ours")
	if err != nil {
		t.Fatal(err)
	}
	for _, addr := range []string{"10.0.0.7:7700", "example.com:80", "[2001:db8::1]:7700", "0.0.0.0:1", ""} {
		for _, attacks := range [][]Attack{Client(), Player(), Inner(), Registry(), Status()} {
			for _, a := range attacks {
				if seen, err := a.Run(t.Context(), Target{Addr: addr, Size: 1, Authority: authority}); err == nil || !strings.Contains(err.Error(), "only this machine") {
					t.Errorf("%s attacks %q: %+v, %v", a.Name, addr, seen, err)
				}
			}
		}
	}
}
