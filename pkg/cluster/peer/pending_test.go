package peer

import (
	"fmt"
	"net"
	"net/netip"
	"testing"
	"time"
)

// caller is a connection from an address.
type caller struct {
	net.Conn
	from   string
	closed bool
}

func (c *caller) RemoteAddr() net.Addr {
	return net.TCPAddrFromAddrPort(netip.AddrPortFrom(netip.MustParseAddr(c.from), 1))
}
func (c *caller) Close() error { c.closed = true; return nil }

// At the limit of pending handshakes, any new connection evicts one from the address that has the most.
func TestLobbyMakesRoom(t *testing.T) {
	l, now := newPendingHandshakes(), time.Unix(1000, 0)
	known := func(addr string) {
		leave, ok := l.enter(&caller{from: addr}, now)
		if !ok {
			t.Fatal("nobody is there, and there is no room")
		}
		leave(true)
	}
	known("10.0.0.1")
	known("10.0.0.2")
	quiet := &caller{from: "10.0.0.2"} // first, so the oldest of all
	if _, ok := l.enter(quiet, now); !ok {
		t.Fatal("no room")
	}
	var crowd []*caller
	for range maxUnproven + 10 {
		c := &caller{from: "10.0.0.1"}
		if _, ok := l.enter(c, now); !ok {
			t.Fatal("a known address is refused")
		}
		crowd = append(crowd, c)
	}
	if quiet.closed {
		t.Error("one connection from a quiet address had to make room for many from another one")
	}
	for i, c := range crowd {
		if want := i < 11; c.closed != want {
			t.Errorf("connection %d of the crowd: closed is %v", i, c.closed)
		}
	}
	if l.crowded.Load() != 11 || len(l.waiting) != maxUnproven {
		t.Errorf("%d closed, %d wait", l.crowded.Load(), len(l.waiting))
	}
}

// New connections per second are limited, except from addresses at which a peer has authenticated.
func TestLobbyCountsStrangers(t *testing.T) {
	l, now := newPendingHandshakes(), time.Unix(1000, 0)
	try := func(addr string, times int) (in int) {
		for range times {
			if leave, ok := l.enter(&caller{from: addr}, now); ok {
				leave(addr == "10.0.0.1")
				in++
			}
		}
		return in
	}
	if got := try("10.0.0.1", 1000); got != 1000 {
		t.Errorf("a peer's address gets %d of 1000", got)
	}
	if got := try("10.0.0.9", 1000); got != maxFromStranger {
		t.Errorf("a stranger gets %d", got)
	}
	network := 0
	for i := range 1000 {
		network += try(fmt.Sprintf("2001:db8::%x", i+1), 1)
	}
	if network != maxFromStranger {
		t.Errorf("a stranger with a whole network gets %d", network)
	}
	all := 0
	for i := range 1000 {
		all += try(fmt.Sprintf("2001:db8:1:%x::1", i+1), 1)
	}
	if all != maxFromStrangers-2*maxFromStranger-1 { // -1: the first connection from 10.0.0.1 counted as unknown too
		t.Errorf("strangers at many addresses get %d", all)
	}
	if len(l.fresh) > maxFromStrangers {
		t.Errorf("%d addresses are remembered", len(l.fresh))
	}
	if got := try("10.0.0.1", 10); got != 10 {
		t.Errorf("then a peer gets %d of 10", got)
	}
	now = now.Add(time.Second)
	if got := try("10.0.0.9", 1000); got != maxFromStranger {
		t.Errorf("a second later the stranger gets %d", got)
	}
	for i := range maxProven + 100 {
		now = now.Add(time.Second)
		leave, _ := l.enter(&caller{from: fmt.Sprintf("10.1.%d.%d", i>>8, i&255)}, now)
		leave(true)
	}
	if len(l.proven) != maxProven {
		t.Errorf("%d addresses are remembered, want %d", len(l.proven), maxProven)
	}
}

// Beyond maxProven, only the most recently authenticated addresses are remembered.
func TestLobbyForgetsTheOldest(t *testing.T) {
	l, now := newPendingHandshakes(), time.Unix(1000, 0)
	addr := func(i int) string { return fmt.Sprintf("10.1.%d.%d", i/256, i%256) }
	for i := range maxProven + 2 {
		now = now.Add(time.Second)
		leave, ok := l.enter(&caller{from: addr(i)}, now)
		if !ok {
			t.Fatal("refused")
		}
		leave(true)
	}
	for i := range maxProven + 2 {
		if _, known := l.proven[netip.MustParseAddr(addr(i))]; known != (i >= 2) {
			t.Errorf("address %d of %d: known is %v", i, maxProven+2, known)
		}
	}
}
