package front

import (
	"context"
	"errors"
	"io"
	"net"
	"net/netip"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/goleak"

	"teahouse/bench/harness/origin"
	"teahouse/gateway/conn/access"
	"teahouse/gateway/conn/limit"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// open starts a Door that keeps each connection until the client closes it. in receives the address of each admitted client.
func open(t *testing.T, cfg Config) (d *Door, addr string, in chan net.Addr) {
	t.Helper()
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	in = make(chan net.Addr, 1000)
	cfg.Listener = ln
	cfg.Serve = func(c net.Conn, v *Visit) {
		in <- c.RemoteAddr()
		io.Copy(io.Discard, c)
		c.Close()
		v.Leave()
	}
	if d, err = New(cfg); err != nil {
		t.Fatal(err)
	}
	var running sync.WaitGroup
	running.Go(func() { d.Run(t.Context()) })
	t.Cleanup(func() {
		ln.Close()
		running.Wait()
	})
	return d, ln.Addr().String(), in
}

func dial(t *testing.T, from, addr string) net.Conn {
	t.Helper()
	c, err := tryDial(t, from, addr)
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// tryDial is dial without failing the test: the Door may reset a refused connection before the dial has returned.
func tryDial(t *testing.T, from, addr string) (net.Conn, error) {
	t.Helper()
	var a origin.Addresses
	if err := a.Set(from); err != nil {
		t.Fatal(err)
	}
	c, err := a.Dialer()(t.Context(), addr)
	if errors.Is(err, syscall.EADDRNOTAVAIL) {
		t.Skip("this system has not all of 127.0.0.0/8: ", err)
	}
	if err != nil {
		return nil, err
	}
	t.Cleanup(func() { c.Close() })
	c.SetDeadline(time.Now().Add(time.Minute))
	c.Write([]byte{0}) // first byte of a frame; the error is ignored, because a refused connection may already be closed
	return c, nil
}

func code(t *testing.T, c net.Conn) wirepb.Code {
	t.Helper()
	body, err := wire.NewReader(c, 1<<10, 0).Next()
	if err != nil {
		t.Fatal(err)
	}
	e, err := wire.ParseEnvelope(body)
	if err != nil || !e.GetBye().GetReconnect() || e.GetBye().AfterMs == 0 {
		t.Fatalf("%v, %v", e, err)
	}
	return e.GetBye().Code
}

// When one address has reached its limits, other addresses are still admitted.
func TestAddressesShareADoor(t *testing.T) {
	now := time.Unix(1000, 0)
	d, addr, in := open(t, Config{
		MaxConns: 100, Limits: limit.Limits{Conns: 3, New: limit.Rate{PerSecond: 1, Burst: 5}},
		Trust: []netip.Prefix{netip.MustParsePrefix("127.9.0.0/16")}, Now: func() time.Time { return now },
	})
	var greedy []net.Conn
	for range 3 {
		greedy = append(greedy, dial(t, "127.1.0.1", addr))
		<-in
	}
	if c := code(t, dial(t, "127.1.0.1", addr)); c != wirepb.Code_TOO_OFTEN {
		t.Errorf("a fourth connection is told %v", c)
	}
	dial(t, "127.1.0.2", addr)
	<-in
	for range 10 {
		dial(t, "127.9.3.4", addr) // a trusted address, which is exempt from the limit
		<-in
	}
	if s := d.Stats(); s.Conns != 14 || s.AddressFull != 1 || s.Accepted != 14 || s.Addresses != 2 {
		t.Errorf("%+v", s)
	}
	for len(greedy) > 0 {
		greedy[0].Close()
		greedy = greedy[1:]
	}
	for d.Stats().Conns > 11 { // wait until the Door has seen the closed connections
		time.Sleep(time.Millisecond)
	}
	for range 2 {
		dial(t, "127.1.0.1", addr)
		<-in
	}
	if c := code(t, dial(t, "127.1.0.1", addr)); c != wirepb.Code_TOO_OFTEN {
		t.Errorf("a sixth one at once is told %v", c)
	}
	if s := d.Stats(); s.AddressTooOften != 1 || s.Full != 0 || s.Untold != 0 {
		t.Errorf("%+v", s)
	}
}

func TestFull(t *testing.T) {
	d, addr, in := open(t, Config{MaxConns: 1})
	dial(t, "127.1.0.1", addr)
	<-in
	if c := code(t, dial(t, "127.1.0.2", addr)); c != wirepb.Code_SERVER_FULL {
		t.Errorf("told %v", c)
	}
	if s := d.Stats(); s.Full != 1 || s.Conns != 1 {
		t.Errorf("%+v", s)
	}
}

// At most maxRefusals refused connections stay open for a response. Any more are closed without one.
func TestRefusalsAreBounded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) { // the fake clock does not advance, so no pending refusal times out
		const told, untold = 256, 20
		ln := make(pipeListener)
		records := new(access.Recorder)
		d, err := New(Config{Listener: ln, MaxConns: 1, Access: records, Serve: func(net.Conn, *Visit) {}})
		if err != nil {
			t.Fatal(err)
		}
		var running sync.WaitGroup
		running.Go(func() { d.Run(t.Context()) })
		var closed atomic.Int64
		for range 1 + told + untold {
			ours, theirs := net.Pipe()
			ln <- theirs
			running.Go(func() {
				io.Copy(io.Discard, ours)
				closed.Add(1)
				ours.Close()
			})
		}
		synctest.Wait()
		if s := d.Stats(); closed.Load() != untold || s.Untold != untold || s.Full != told+untold {
			t.Errorf("%d connections were closed at once, want %d: %+v", closed.Load(), untold, s)
		}
		ln.Close()
		running.Wait()
		if got := records.Stats().Closed; got["full"] != told+untold || got["handshake_timeout"] != 1 {
			t.Errorf("close reasons: %v", got)
		}
	})
}

// pipeListener accepts the connections that are sent to it.
type pipeListener chan net.Conn

func (l pipeListener) Accept() (net.Conn, error) {
	if c, ok := <-l; ok {
		return c, nil
	}
	return nil, net.ErrClosed
}

func (l pipeListener) Close() error { close(l); return nil }
func (pipeListener) Addr() net.Addr { return &net.TCPAddr{} }

func TestRoom(t *testing.T) {
	for _, c := range []struct {
		limit   uint64
		wanted  int
		clients int // expected limit on clients; 0 = an error, because too few open files are allowed
	}{
		{1 << 63, 0, usual}, {1 << 63, 200_000, 200_000}, {20_000, 0, 20_000 - inner - maxRefusals},
		{20_000, 100, 100}, {1024, 0, 1024 - inner - maxRefusals}, {500, 0, 0},
	} {
		r, err := room(c.limit, c.wanted)
		if (err != nil) != (c.clients == 0) || r.Clients != c.clients {
			t.Errorf("%d files, %d wanted: %+v, %v", c.limit, c.wanted, r, err)
		}
	}
}

// brokenListener fails until it is closed, as when file descriptors run out.
type brokenListener struct {
	net.Listener
	accepts chan struct{}
}

func (l *brokenListener) Accept() (net.Conn, error) {
	select {
	case l.accepts <- struct{}{}:
	default:
	}
	return nil, errors.New("out of file descriptors")
}

func TestFailedAcceptsArePaused(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ln := &brokenListener{accepts: make(chan struct{}, 16)}
		d, err := New(Config{Listener: ln, MaxConns: 1, Serve: func(net.Conn, *Visit) {}})
		if err != nil {
			t.Fatal(err)
		}
		ctx, cancel := context.WithCancel(t.Context())
		ended := make(chan struct{})
		go func() {
			defer close(ended)
			d.Run(ctx)
		}()
		began := time.Now()
		<-ln.accepts
		<-ln.accepts
		if rest := time.Since(began); rest != acceptPause {
			t.Errorf("the second try came after %v", rest)
		}
		cancel()
		<-ended
	})
}

// New limits from SetLimits apply to later connections.
func TestLimitsChange(t *testing.T) {
	d, addr, in := open(t, Config{MaxConns: 100, Limits: limit.Limits{Conns: 1}})
	dial(t, "127.1.0.1", addr)
	<-in
	if c := code(t, dial(t, "127.1.0.1", addr)); c != wirepb.Code_TOO_OFTEN {
		t.Fatalf("a second connection is told %v", c)
	}
	if err := d.SetLimits(limit.Limits{Conns: -1}, nil); err == nil {
		t.Error("less than nobody may come")
	}
	if err := d.SetLimits(limit.Limits{Conns: 2}, []netip.Prefix{netip.MustParsePrefix("127.2.0.1/32")}); err != nil {
		t.Fatal(err)
	}
	dial(t, "127.1.0.1", addr)
	<-in
	if c := code(t, dial(t, "127.1.0.1", addr)); c != wirepb.Code_TOO_OFTEN {
		t.Errorf("a third connection is told %v", c)
	}
	for range 3 {
		dial(t, "127.2.0.1", addr)
		<-in
	}
}
