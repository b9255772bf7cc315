package engine

import (
	"bytes"
	"context"
	"crypto/tls"
	"errors"
	"io"
	"net"
	"os"
	"sync"
	"testing"
	"time"

	"go.uber.org/goleak"
	"golang.org/x/sys/unix"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// client implements Client with functions that the test supplies.
type client struct {
	input, output func(Conn)
}

func (c *client) Input(conn Conn) { c.input(conn) }

func (c *client) Output(conn Conn) {
	if c.output != nil {
		c.output(conn)
	}
}

// until returns an Input function that reads once per call, and closes the connection when it has ended.
func until(closed chan<- struct{}, read func([]byte)) func(Conn) {
	return func(c Conn) {
		b := make([]byte, 1000)
		n, err := c.Read(b)
		switch {
		case errors.Is(err, ErrNothing):
		case err != nil:
			c.Close()
			close(closed)
		default:
			read(b[:n])
		}
	}
}

// run runs one loop until the test ends, or end is called.
func run(t *testing.T) (l *Loops, end func()) {
	t.Helper()
	l, err := New(1)
	if err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(t.Context())
	var running sync.WaitGroup
	running.Go(func() { l.Run(ctx) })
	end = func() { stop(); running.Wait() }
	t.Cleanup(end)
	return l, end
}

// pair returns both ends of a TCP connection.
func pair(t *testing.T) (ours, theirs net.Conn) {
	t.Helper()
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer ln.Close()
	if ours, err = net.Dial("tcp", ln.Addr().String()); err != nil {
		t.Fatal(err)
	}
	if theirs, err = ln.Accept(); err != nil {
		t.Fatal(err)
	}
	ours.SetDeadline(time.Now().Add(time.Minute))
	t.Cleanup(func() { ours.Close() })
	return ours, theirs
}

func take(t *testing.T, l *Loops, theirs net.Conn, c Client) *conn {
	t.Helper()
	taken, err := l.Take(theirs, c)
	if err != nil {
		t.Fatal(err)
	}
	if err := taken.Watch(); err != nil {
		t.Fatal(err)
	}
	return taken.(*conn)
}

// A write to a full socket does not block, and Output is called again when there is room.
func TestOutputGoesOnWhenThereIsRoom(t *testing.T) {
	l, _ := run(t)
	ours, theirs := pair(t)
	want := bytes.Repeat([]byte("0123456789abcdef"), 1<<18)
	theirs.(*net.TCPConn).SetWriteBuffer(64 << 10) // a larger buffer might take all the data in one write
	rest, short, closed := want, 0, make(chan struct{})
	var mu sync.Mutex // guards rest and short
	c := take(t, l, theirs, &client{until(closed, func([]byte) {}), func(c Conn) {
		mu.Lock()
		defer mu.Unlock()
		for len(rest) > 0 {
			n, err := c.Write(rest)
			if err != nil {
				t.Error(err)
				return
			}
			if rest = rest[n:]; n == 0 {
				short++
				return
			}
		}
		c.CloseWrite()
	}})
	c.Wake()
	got, err := io.ReadAll(ours)
	if err != nil || !bytes.Equal(got, want) {
		t.Fatalf("%d bytes came, want %d: %v", len(got), len(want), err)
	}
	ours.Close()
	<-closed
	mu.Lock()
	defer mu.Unlock()
	if short == 0 {
		t.Error("it all fitted at once, so this has tested nothing")
	}
}

// A client that sends continuously does not starve the other connections of its loop.
func TestEverybodyGetsHisTurn(t *testing.T) {
	l, _ := run(t)
	greedy, one := pair(t)
	modest, two := pair(t)
	turns, begun, wait, done := 0, make(chan struct{}), make(chan struct{}), make(chan int, 1)
	closed := []chan struct{}{make(chan struct{}), make(chan struct{})}
	take(t, l, one, &client{until(closed[0], func([]byte) {
		if turns++; turns == 1 {
			close(begun)
			<-wait // block the loop, which real code must not do, until both connections have input
		}
	}), nil})
	other := take(t, l, two, &client{until(closed[1], func([]byte) { done <- turns }), nil})
	if _, err := greedy.Write(make([]byte, 100_000)); err != nil {
		t.Fatal(err)
	}
	<-begun
	modest.Write([]byte("me too"))
	for n := 0; n <= 0; { // spin until the second client's bytes have arrived
		n, _, _ = unix.Recvfrom(int(other.fd), make([]byte, 1), unix.MSG_PEEK)
	}
	close(wait)
	if n := <-done; n > 3 {
		t.Errorf("one had %d turns before the other had his", n)
	}
	greedy.Close()
	modest.Close()
	<-closed[0]
	<-closed[1]
}

// When a slot of the loop's table is reused, stale events of the closed connection do not reach the new one.
func TestEventsOfTheGoneAreNobodys(t *testing.T) {
	l, _ := run(t)
	one := l.all[0]
	var stale unix.EpollEvent
	for i := range 3 {
		ours, theirs := pair(t)
		closed := make(chan struct{})
		c := take(t, l, theirs, &client{until(closed, func([]byte) {}), nil})
		found := make([]*conn, 2)
		now := unix.EpollEvent{Fd: int32(c.place), Pad: int32(c.tag)}
		one.find([]unix.EpollEvent{stale, now}, found)
		if i > 0 && (stale.Fd != now.Fd || found[0] != nil) || found[1] != c {
			t.Errorf("connection %d: found %p and %p, want nobody and %p", i, found[0], found[1], c)
		}
		stale = now
		ours.Close()
		<-closed
	}
}

// Linger aborts a connection whose client never closes it.
func TestLingeringEnds(t *testing.T) {
	l, _ := run(t)
	ours, theirs := pair(t)
	closed := make(chan struct{})
	c := take(t, l, theirs, &client{until(closed, func([]byte) {}), nil})
	c.CloseWrite()
	if n, err := ours.Read(make([]byte, 1)); !errors.Is(err, io.EOF) {
		t.Fatal(n, err)
	}
	c.Linger(time.Millisecond)
	<-closed
	c.Abort() // must do nothing after Close, because the descriptor may have been reused
	c.Wake()
	if n, err := c.Write([]byte("x")); !errors.Is(err, net.ErrClosed) {
		t.Error(n, err)
	}
}

// At shutdown every Client sees its connection end, no descriptor leaks, and new connections are refused.
func TestTheEnd(t *testing.T) {
	open := func() int {
		all, err := os.ReadDir("/proc/self/fd")
		if err != nil {
			t.Fatal(err)
		}
		return len(all)
	}
	before := open()
	l, end := run(t)
	var all []chan struct{}
	var ours []net.Conn
	for range 300 {
		our, theirs := pair(t)
		closed := make(chan struct{})
		take(t, l, theirs, &client{until(closed, func([]byte) {}), nil})
		all, ours = append(all, closed), append(ours, our)
	}
	our, theirs := pair(t)
	late, err := l.Take(theirs, &client{})
	if err != nil {
		t.Fatal(err)
	}
	if n := l.Stats().Conns; n != len(all) {
		t.Errorf("%d connections, want %d", n, len(all))
	}
	end()
	for _, closed := range all {
		<-closed
	}
	if err := late.Watch(); !errors.Is(err, net.ErrClosed) {
		t.Errorf("watched after the end: %v", err)
	}
	late.Wake()
	late.Close()
	for _, c := range append(ours, our) {
		if _, err := c.Read(make([]byte, 1)); !errors.Is(err, io.EOF) {
			t.Fatal(err)
		}
		c.Close()
	}
	if after := open(); after > before {
		t.Errorf("%d descriptors are left", after-before)
	}
}

// Take leaves a connection unchanged if a loop cannot drive it.
func TestOnlyPlainConnectionsAreTaken(t *testing.T) {
	l, _ := run(t)
	pipe, other := net.Pipe()
	defer other.Close()
	_, plain := pair(t)
	for name, c := range map[string]net.Conn{"a pipe": pipe, "TLS": tls.Server(plain, &tls.Config{})} {
		if _, err := l.Take(c, &client{}); !errors.Is(err, errors.ErrUnsupported) {
			t.Errorf("%s: %v", name, err)
		}
		if err := c.SetDeadline(time.Now()); err != nil {
			t.Errorf("%s: closed: %v", name, err)
		}
		c.Close()
	}
}

// Every Wake is followed by a call of Output, whether or not Input is running at that moment.
func TestNoWakeIsLost(t *testing.T) {
	l, _ := run(t)
	ours, theirs := pair(t)
	inside, leave, closed := make(chan struct{}), make(chan struct{}), make(chan struct{})
	asked := make(chan struct{}, 10)
	c := take(t, l, theirs, &client{until(closed, func([]byte) {
		inside <- struct{}{}
		<-leave
	}), func(Conn) { asked <- struct{}{} }})
	for range 100 {
		c.Wake()
		<-asked
		ours.Write([]byte("x"))
		<-inside
		c.Wake()
		c.Wake()
		if len(asked) > 0 {
			t.Error("asked for output in the midst of a turn")
		}
		leave <- struct{}{}
		<-asked
	}
	ours.Close()
	<-closed
	if len(asked) > 0 {
		t.Error("asked again without a reason")
	}
}

// Release and Own move a connection to another loop, which then reads the remaining input.
func TestReleaseAndOwn(t *testing.T) {
	from, _ := run(t)
	to, _ := run(t)
	ours, theirs := pair(t)
	released := make(chan int, 1)
	first := make(chan struct{})
	turns := 0
	c := take(t, from, theirs, &client{input: func(c Conn) {
		switch turns++; turns {
		case 1: // the first call of Input requests two more
			c.Turn()
			c.Turn()
			close(first)
		case 2:
			released <- c.Release()
			if fd := c.Release(); fd >= 0 {
				t.Errorf("released again, as %d", fd)
			}
		default:
			t.Error("a turn after the end")
		}
	}})
	c.Turn() // Input must be called even though there is nothing to read
	<-first
	fd := <-released
	if n := from.Stats().Conns; n != 0 {
		t.Errorf("%d connections stay", n)
	}
	c.CloseWrite() // has no effect after Release
	if _, err := ours.Write([]byte("hello")); err != nil {
		t.Fatal(err)
	}
	closed, heard := make(chan struct{}), make(chan string, 1)
	next := to.Own(fd, &client{input: until(closed, func(b []byte) { heard <- string(b) })})
	if err := next.Watch(); err != nil {
		t.Fatal(err)
	}
	if got := <-heard; got != "hello" {
		t.Errorf("%q was read", got)
	}
	if _, err := next.Write([]byte("you")); err != nil {
		t.Fatal(err)
	}
	if _, err := io.ReadFull(ours, make([]byte, 3)); err != nil {
		t.Error(err)
	}
	ours.Close()
	<-closed
}
