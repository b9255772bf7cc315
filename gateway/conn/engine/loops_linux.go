package engine

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"golang.org/x/sys/unix"

	"teahouse/pkg/base/rawio"
)

// batch is how many events a loop takes at once.
const batch = 128

// flushInline is the most connections per loop for which Flush writes on the caller's goroutine.
const flushInline = 16

// Loops is a set of event loops, over which connections are spread round-robin.
type Loops struct {
	all     []*loop
	next    atomic.Uint32
	holders atomic.Int32 // number of Hold calls without a Flush yet
	pace    pace
}

// New makes n loops; 0 = GOMAXPROCS. The caller must then call Run, exactly once.
func New(n int) (*Loops, error) {
	if n <= 0 {
		n = runtime.GOMAXPROCS(0)
	}
	l := &Loops{pace: pace{credits: make(chan struct{}, newPerBatch)}}
	for range n {
		one, err := newLoop()
		if err != nil {
			for _, made := range l.all {
				made.epoll.Close()
			}
			return nil, fmt.Errorf("engine: %w", err)
		}
		one.holders, one.pace = &l.holders, &l.pace
		l.all = append(l.all, one)
	}
	return l, nil
}

// Around sets two hooks that each loop calls before and after it handles a batch of several connections, so that the clients'
// calls can be forwarded together. Call it before Run.
func (l *Loops) Around(before, after func()) {
	for _, one := range l.all {
		one.before, one.after = before, after
	}
}

// Run drives the connections until ctx ends. It then refuses new connections, aborts the existing ones, and returns when
// their Clients have closed them.
func (l *Loops) Run(ctx context.Context) {
	var running sync.WaitGroup
	for _, one := range l.all {
		running.Go(func() { one.run(ctx) })
	}
	running.Wait()
}

// Take moves a connection to a loop: it duplicates the descriptor and closes the original. The connection must have its own
// descriptor and no buffered input, or be Layered over such a connection. Otherwise Take returns errors.ErrUnsupported and
// leaves the connection unchanged.
func (l *Loops) Take(from net.Conn, client Client) (Conn, error) {
	top, layered := from.(Layered)
	if layered {
		from = top.Beneath()
	}
	fd, err := descriptor(from)
	if err != nil {
		return nil, err
	}
	from.Close()
	if !layered {
		return l.Own(fd, client), nil
	}
	c := &layer{top: top, client: client}
	c.Conn = l.Own(fd, c)
	top.Over((*socket)(c))
	return c, nil
}

// Hold starts a batch of Wake calls. The caller must call Flush without blocking in between. Several goroutines may hold at once.
func (l *Loops) Hold() { l.holders.Add(1) }

// Flush ends a Hold and has Output called for all woken connections. If there are few, it makes the calls itself, which is
// faster than waking another goroutine.
func (l *Loops) Flush() {
	l.holders.Add(-1)
	for _, one := range l.all {
		var few [flushInline]*conn
		n := 0
		one.mu.Lock()
		if len(one.woken) > len(few) {
			one.signalLocked()
		} else {
			n = copy(few[:], one.woken)
			clear(one.woken)
			one.woken = one.woken[:0]
		}
		one.mu.Unlock()
		output(few[:n])
	}
}

// Own is like Take, for a non-blocking descriptor whose ownership the caller gives up.
func (l *Loops) Own(fd int, client Client) Conn {
	one := l.all[int(l.next.Add(1))%len(l.all)]
	return &conn{loop: one, client: client, fd: int32(fd)}
}

// descriptor returns a duplicate of the connection's descriptor, which is not registered with Go's poller.
func descriptor(of net.Conn) (fd int, err error) {
	c, ok := of.(syscall.Conn)
	if !ok {
		return 0, errors.ErrUnsupported
	}
	raw, err := c.SyscallConn()
	if err != nil {
		return 0, err
	}
	var failed error
	err = raw.Control(func(theirs uintptr) {
		if fd, failed = unix.FcntlInt(theirs, unix.F_DUPFD_CLOEXEC, 0); failed == nil {
			failed = unix.SetNonblock(fd, true) // usually so already, but os.File.Fd makes a socket blocking
		}
	})
	return fd, errors.Join(err, failed)
}

// Stats returns the totals of all loops. It may be called at any time.
func (l *Loops) Stats() Stats {
	var s Stats
	for _, one := range l.all {
		one.mu.Lock()
		s.Conns += one.open
		one.mu.Unlock()
		s.Waits += one.waits.Load()
		s.Events += one.events.Load()
	}
	return s
}

type loop struct {
	before, after func() // called around a batch of several events; nil = not set; see Loops.Around

	// immutable
	epoll   *os.File // a File, so that Go's poller waits for it
	fd      int
	raw     syscall.RawConn
	flush   chan struct{} // wakes the flusher
	holders *atomic.Int32
	pace    *pace

	behind        bool // owned by run; the last poll filled a batch
	waits, events atomic.Uint64

	mu    sync.Mutex // only a conn's lock may be taken under it
	table []*conn    // by conn.place; nil = free
	free  []uint32   // free indexes of table
	tag   uint32     // the last tag assigned; tags tell a connection's events from stale ones for the same table slot
	open  int
	woken []*conn // connections with output, for the flusher
	turns []*conn // connections that have called Turn
	ended bool    // new connections are refused
	done  bool    // all connections are closed, and the flusher is stopped
}

func newLoop() (*loop, error) {
	fd, err := unix.EpollCreate1(unix.EPOLL_CLOEXEC)
	if err != nil {
		return nil, err
	}
	if err := unix.SetNonblock(fd, true); err != nil { // NewFile registers only non-blocking descriptors with Go's poller
		unix.Close(fd)
		return nil, err
	}
	l := &loop{epoll: os.NewFile(uintptr(fd), "epoll"), fd: fd, flush: make(chan struct{}, 1)}
	if l.raw, err = l.epoll.SyscallConn(); err == nil {
		err = l.epoll.SetReadDeadline(time.Time{}) // fails if Go's poller does not watch it
	}
	if err != nil {
		l.epoll.Close()
		return nil, err
	}
	return l, nil
}

func (l *loop) run(ctx context.Context) {
	defer l.epoll.Close()
	defer l.polled(0)
	defer context.AfterFunc(ctx, l.end)()
	var flusher sync.WaitGroup
	defer flusher.Wait()
	flusher.Go(l.flushes)
	var events [batch]unix.EpollEvent
	var ready [batch]*conn
	for !l.over() {
		for _, c := range l.wanted() {
			c.turn(unix.EPOLLIN)
		}
		n, err := l.wait(events[:])
		if err != nil {
			continue // end or Turn has interrupted the wait
		}
		l.waits.Add(1)
		if l.events.Add(uint64(n))%batch < uint64(n) {
			runtime.Gosched() // a busy loop never blocks, so yield the CPU to the goroutines of the node links
		}
		l.find(events[:n], ready[:n])
		l.serve(events[:n], ready[:n])
		clear(ready[:n])
	}
}

func (l *loop) serve(events []unix.EpollEvent, whose []*conn) {
	if len(events) > 1 && l.before != nil {
		l.before()
		defer l.after()
	}
	for i, c := range whose {
		if c != nil {
			c.turn(events[i].Events)
		}
	}
}

// wait waits until there are events.
func (l *loop) wait(into []unix.EpollEvent) (n int, err error) {
	var failed error
	err = l.raw.Read(func(fd uintptr) bool {
		for {
			if n, failed = rawio.Events(int(fd), into); !errors.Is(failed, unix.EINTR) {
				l.polled(n)
				return n != 0 || failed != nil
			}
		}
	})
	if err == nil && failed != nil {
		panic(fmt.Sprint("engine: epoll_wait: ", failed)) // only a bug in this package can cause this
	}
	return n, err
}

// find looks up the connection of each event. It leaves nil for connections that have been closed.
func (l *loop) find(events []unix.EpollEvent, whose []*conn) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for i, e := range events {
		if c := l.table[e.Fd]; c != nil && c.tag == uint32(e.Pad) {
			whose[i] = c
		}
	}
}

// wanted returns the open connections that have called Turn.
func (l *loop) wanted() []*conn {
	l.mu.Lock()
	defer l.mu.Unlock()
	if len(l.turns) == 0 {
		return nil
	}
	turns := slices.DeleteFunc(l.turns, func(c *conn) bool { return int(c.place) >= len(l.table) || l.table[c.place] != c })
	l.turns = nil
	l.epoll.SetReadDeadline(time.Time{})
	return turns
}

// end starts the loop's shutdown by aborting all connections.
func (l *loop) end() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.ended = true
	for _, c := range l.table {
		if c != nil {
			c.Abort()
		}
	}
	l.epoll.SetReadDeadline(time.Unix(1, 0)) // wakes the loop even if it has no connections
}

// over reports whether the loop has finished: end was called, and all connections are closed.
func (l *loop) over() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	switch {
	case !l.ended:
	case l.open > 0:
		l.epoll.SetReadDeadline(time.Time{})
	default:
		l.done = true
		close(l.flush)
	}
	return l.done
}

// flushes calls Output for the connections that were woken outside their turn.
func (l *loop) flushes() {
	var woken []*conn
	for range l.flush {
		l.mu.Lock()
		woken, l.woken = l.woken, woken[:0]
		l.mu.Unlock()
		output(woken)
		clear(woken)
		if cap(woken) > keepWoken {
			woken = nil
		}
	}
}

func (l *loop) signalLocked() {
	if len(l.flush) == 0 && !l.done {
		l.flush <- struct{}{}
	}
}

func output(woken []*conn) {
	for _, c := range woken {
		c.state.And(^isWoken)
		c.client.Output(c)
	}
}

// keepWoken is the largest capacity at which the list of woken connections is reused.
const keepWoken = 1 << 10
