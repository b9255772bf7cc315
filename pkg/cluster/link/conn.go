package link

import (
	"context"
	"errors"
	"fmt"
	"io"
	"runtime"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/base/phase"
	"teahouse/pkg/base/rawio"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/wire"
)

// Handler is what a link calls for the frames it receives. All functions are called on the link's
// one reader goroutine, in the order of the frames: Up first, Down last. They must not block.
// Frames without a function are dropped and counted, except that a Request is answered with
// UNKNOWN_METHOD.
type Handler struct {
	Up            func(*Conn)
	Request       func(*Conn, *linkpb.Request) // answer with Conn.Respond, from anywhere
	Push          func(*Conn, *linkpb.Push)
	Announce      func(*Conn, *linkpb.Announce)
	Members       func(*Conn, *linkpb.Members)
	SessionClosed func(*Conn, *linkpb.SessionClosed)
	Signal        func(*Conn, *linkpb.Signal) // the message and its slices are valid only during the call
	SignalNotice  func(*Conn, *linkpb.SignalNotice)
	Down          func(*Conn, error) // why the link ended; its open calls have already failed
	// Filled and Drained are called before and after the frames of one read, so that their effects can be flushed together.
	// Set both or neither.
	Filled  func()
	Drained func(*Conn)
}

// Conn is one link. Its methods are safe for concurrent use and do not block,
// except Call.
type Conn struct {
	// Immutable.
	cfg     Config
	nc      *peer.Conn
	peer    peer.Peer
	handler Handler
	dialed  bool          // this end dialed the connection
	born    time.Time     // when the handshake completed
	in      *wire.Reader  // owned by read
	filled  bool          // owned by read; the frames of a read are being handled
	signal  linkpb.Signal // owned by read; reused for each signal
	relayed []*Conn       // owned by read; the links that hold frames for Relay
	out     *queue
	calls   *calls

	output output

	received  atomic.Uint64 // reads that returned data, plus writes that succeeded while reading was stalled
	heard     atomic.Int64  // when data last arrived, in nanoseconds since born, so that it is monotonic
	ignored   atomic.Uint64
	overdue   atomic.Bool   // the peer has been silent for Config.DeadAfter
	stopping  atomic.Bool   // the peer has announced its graceful shutdown
	starvedMS atomic.Uint32 // the last Ping.StarvedMs
	lapses    lapses
	level     atomic.Uint32        // the dialing peer's Config.Level, from its first ping
	window    atomic.Int64         // Config.FlushWindow, or the value that the dialing end has sent
	cpu       func() time.Duration // CPU time of this process

	ending  sync.Once
	err     error          // written before closing is closed
	closing chan struct{}  // closed by end
	done    chan struct{}  // closed when all goroutines are gone
	writers sync.WaitGroup // the write and keepAlive goroutines
}

// Stats counts what happened on a link.
type Stats struct {
	Out     QueueStats
	Reads   uint64 // reads that returned data, plus writes that succeeded while reading was stalled
	Ignored uint64 // frames that were dropped: no handler, unknown kind, late response
}

// Dial connects to addr, where the target must answer. The link is usable when Dial returns, and is closed by Close, not by
// ctx. For errors see peer.Transport.Dial.
func Dial(ctx context.Context, cfg Config, addr string, want peer.Target, h Handler) (*Conn, error) {
	cfg, err := cfg.WithDefaults()
	if err != nil {
		return nil, err
	}
	nc, err := cfg.Transport.Dial(ctx, cfg.protocol(), addr, want)
	if err != nil {
		return nil, fmt.Errorf("link: %w", err)
	}
	c := newConn(cfg, nc, h)
	c.dialed = true
	c.start()
	return c, nil
}

// newConn makes a link that is not started yet. cfg must come from WithDefaults.
func newConn(cfg Config, nc *peer.Conn, h Handler) *Conn {
	c := &Conn{
		cfg: cfg, nc: nc, peer: nc.Peer, handler: h, born: time.Now(),
		out: newQueue(cfg), calls: newCalls(cfg.MaxCalls),
		closing: make(chan struct{}), done: make(chan struct{}),
	}
	c.cpu = ProcessCPU
	c.output.spool = rawio.NewSpool(nc.Conn)
	c.window.Store(int64(cfg.FlushWindow))
	c.in = wire.NewReader(source{c}, cfg.MaxFrame, readBuffer)
	return c
}

// start runs the link's goroutines; they end with the link.
func (c *Conn) start() {
	first := &linkpb.Ping{StarvedMs: c.ownStarvedMS()} // the peer may time out before the next ping
	if c.dialed {
		first.Level = c.cfg.Level
	}
	if c.dialed && c.cfg.FlushWindow != DefaultFlushWindow {
		first.FlushWindowNs = int64(c.cfg.FlushWindow)
	}
	if proto.Size(first) > 0 {
		_ = c.out.add(kindPing, first, 0) // the queue is open and empty
	}
	c.output.process = load{cpu: c.cpu, used: c.cpu(), cores: runtime.GOMAXPROCS(0)}
	c.writers.Go(c.write)
	c.writers.Go(c.keepAlive)
	go c.read()
}

func (c *Conn) ownStarvedMS() uint32 {
	return uint32(c.cfg.Transport.Pauses().Starved().Milliseconds())
}

func (c *Conn) pinged(p *linkpb.Ping) {
	c.starvedMS.Store(p.StarvedMs)
	c.lapses.reported(p.Lapses)
	if p.Stopping {
		c.stopping.Store(true)
	}
	if c.dialed { // only the dialing end sets the level and the flush window
		return
	}
	if p.Level != 0 {
		c.level.Store(p.Level)
	}
	if p.FlushWindowNs != 0 {
		c.window.Store(min(p.FlushWindowNs, int64(MaxFlushWindow)))
	}
}

// Peer identifies the other end.
func (c *Conn) Peer() peer.Peer { return c.peer }

// Heard returns when anything was last received from the peer, including pings.
func (c *Conn) Heard() time.Time { return c.born.Add(time.Duration(c.heard.Load())) }

// Overdue reports whether the peer has been silent for Config.DeadAfter. Links that wait longer than that are still open then.
func (c *Conn) Overdue() bool { return c.overdue.Load() }

// SendStopping tells the peer that this process has begun a graceful shutdown.
func (c *Conn) SendStopping() error { return c.out.add(kindPing, &linkpb.Ping{Stopping: true}, 0) }

// Stopping reports whether the peer has called SendStopping.
func (c *Conn) Stopping() bool { return c.stopping.Load() }

// Done is closed when the link has ended, its calls have failed and Handler.Down has been called.
func (c *Conn) Done() <-chan struct{} { return c.done }

// Err returns why the link ended, or nil while it is open.
func (c *Conn) Err() error {
	select {
	case <-c.closing:
		return c.err
	default:
		return nil
	}
}

// Close ends the link at once, without writing what is queued. It may be called from a Handler,
// which must not wait for Done.
func (c *Conn) Close() { c.end(ErrClosed) }

// Abort is Close with a reason for Err and Handler.Down.
func (c *Conn) Abort(err error) { c.end(err) }

// Stats returns the link's counters.
func (c *Conn) Stats() Stats {
	return Stats{Out: c.out.stats(), Reads: c.received.Load(), Ignored: c.ignored.Load()}
}

func (c *Conn) SendAnnounce(m *linkpb.Announce) error { return c.out.add(kindAnnounce, m, 0) }

func (c *Conn) SendMembers(m *linkpb.Members) error { return c.out.add(kindMembers, m, 0) }

func (c *Conn) SendSessionClosed(m *linkpb.SessionClosed) error {
	return c.out.add(kindSessionClosed, m, 0)
}

// Respond answers the request with this id; m's own id is ignored.
func (c *Conn) Respond(id uint64, m *linkpb.Response) error {
	return c.out.add(kindResponse, m, id)
}

// Go sends a request; its own id is ignored. On an error nothing was sent and done is never called.
// Otherwise done is called exactly once on the link's reader goroutine and must not block: with the
// response, or with ErrBroken if the link ended first, unless Forget comes before. The id is for
// Forget.
func (c *Conn) Go(req *linkpb.Request, done func(*linkpb.Response, error)) (id uint64, err error) {
	id, err = c.calls.add(done)
	if err != nil {
		return 0, err
	}
	if err := c.out.add(kindRequest, req, id); err != nil && c.calls.remove(id) != nil {
		return 0, err
	}
	return id, nil // sent, or already failed because the link ended
}

// Forget drops an open call: true means that its done will never be called. The request may still
// take effect.
func (c *Conn) Forget(id uint64) bool { return c.calls.remove(id) != nil }

// Call sends a request and waits for its response. ErrFull, ErrBusy, ErrClosed
// and ErrTooLong mean that nothing was sent; after ErrBroken or ctx's error the
// outcome is unknown.
func (c *Conn) Call(ctx context.Context, req *linkpb.Request) (*linkpb.Response, error) {
	type result struct {
		response *linkpb.Response
		err      error
	}
	got := make(chan result, 1)
	id, err := c.Go(req, func(r *linkpb.Response, err error) { got <- result{r, err} })
	if err != nil {
		return nil, err
	}
	select {
	case r := <-got:
		return r.response, r.err
	case <-ctx.Done():
		c.Forget(id)
		return nil, ctx.Err()
	}
}

// end closes the link; the first reason counts.
func (c *Conn) end(err error) {
	c.ending.Do(func() {
		c.err = err
		close(c.closing)
		c.out.close()
		c.nc.Close() // wakes reader and writer
	})
}

// keepAlive sends pings and enforces the heartbeat timeout. It is separate from write, which blocks in a system call if the
// peer hangs.
func (c *Conn) keepAlive() {
	every, deadAfter := c.cfg.PingEvery, c.cfg.Transport.Multiplier().Times(c.cfg.DeadAfter)
	own, other := c.cfg.Transport.Self().Role, c.peer.Role
	betweenNodes := own == peer.RoleNode && other == peer.RoleNode
	switch {
	case betweenNodes:
		every, deadAfter = nodePace*every, nodePace*deadAfter
	case own == peer.RoleAdmin || other == peer.RoleAdmin:
		deadAfter *= operatorPace
	case own == peer.RoleNode && other == peer.RoleGateway:
		deadAfter *= gatewayPace
	}
	sender := quiet{every: every, deadAfter: deadAfter, last: time.Now()}
	ping := new(linkpb.Ping)
	var pinged time.Time
	late := false // another node has been silent for half its timeout
	for {
		wait := every
		calm := sender.silence+2*every < c.cfg.DeadAfter // no timeout can end before the next ping
		if calm {
			wait = 2 * every
		}
		select {
		case <-phase.Next(wait):
		case <-c.closing:
			return
		}
		now := time.Now()
		c.lapses.tick(now, now.Sub(sender.last) > wait+every)
		received := c.received.Load()
		if received != sender.heard {
			c.cfg.Transport.Hear(c.peer.Server, time.Duration(c.starvedMS.Load())*time.Millisecond)
		}
		slack := c.cfg.Transport.Slack()
		sender.deadAfter = deadAfter + slack
		if _, stalled := c.out.pending(); stalled { // this end is not reading, so it cannot receive pings
			sender.deadAfter *= stalledPace
		} else if !calm && sender.silence > every && rawio.Readable(c.nc.Conn) { // the peer has sent something, and the reader is waiting for a CPU
			sender.silence = 0
		}
		if sender.silent(now, received, c.Heard()) {
			c.end(ErrSilent)
			return
		}
		wasLate := late
		late = betweenNodes && sender.silence >= slack+deadAfter/2-every/2 // the ticks vary in length
		if late && !wasLate && c.cfg.Contacts != nil {
			c.cfg.Contacts.late(c)
		}
		overdue := sender.silence >= c.cfg.Transport.Stretch(c.cfg.DeadAfter)
		if !c.overdue.Swap(overdue) && overdue && c.peer.Role == peer.RoleGateway {
			ping.Lapses++
		}
		told := ping.StarvedMs
		ping.StarvedMs = c.ownStarvedMS()
		if ping.StarvedMs != told {
			_ = c.out.add(kindPing, ping, 0) // a busy link skips the regular pings; if it is full, a later one has the news
		}
		// Every second tick, aligned so that the pings of all links share wake-ups.
		if period := now.Truncate(2 * every); !period.Equal(pinged) {
			pinged = period
			c.out.ping(kindPing, ping)
		}
	}
}

// hear records a sign of life.
func (c *Conn) hear() {
	c.heard.Store(int64(time.Since(c.born)))
	c.received.Add(1)
}

// quiet measures how long a peer has been silent, excluding pauses of this process.
type quiet struct {
	every, deadAfter time.Duration
	last             time.Time // time of the last tick
	heard            uint64    // value of Conn.received at the last tick
	silence          time.Duration
}

// silent handles a tick and reports whether the peer has timed out. A late tick means that this process was paused. The peer's
// messages from that time are still unread, so the delay counts as two ticks at most.
func (q *quiet) silent(now time.Time, received uint64, heard time.Time) bool {
	step := min(now.Sub(q.last), 2*q.every)
	q.last = now
	if received != q.heard {
		q.heard, q.silence = received, max(0, min(now.Sub(heard), step))
		return false
	}
	q.silence += step
	return q.silence >= q.deadAfter
}

// read passes the peer's frames to the handler until the link ends. It then fails the open calls and calls Handler.Down.
func (c *Conn) read() {
	defer close(c.done)
	if c.cfg.Contacts != nil {
		c.cfg.Contacts.up(c)
	}
	if c.handler.Up != nil {
		c.handler.Up(c)
	}
	for c.Err() == nil {
		body, err := c.in.Next()
		if err == nil {
			err = c.dispatch(body)
		}
		if err != nil {
			c.end(readError(err))
		}
	}
	c.drained()
	broken := c.err
	if !errors.Is(broken, ErrBroken) {
		broken = fmt.Errorf("%w: %v", ErrBroken, c.err) // %v, not %w: a wrapped ErrClosed would mean that nothing was sent
	}
	c.calls.fail(broken)
	c.writers.Wait()
	if c.cfg.Contacts != nil {
		c.cfg.Contacts.down(c)
	}
	if c.handler.Down != nil {
		c.handler.Down(c, c.err)
	}
}

func readError(err error) error {
	if errors.Is(err, io.EOF) {
		return fmt.Errorf("%w: closed by the peer", ErrBroken)
	}
	return fmt.Errorf("%w: %w", ErrBroken, err)
}

// source is the reader beneath a link's frames. It is read only after all complete frames have been handled.
type source struct{ *Conn }

func (s source) Read(p []byte) (int, error) {
	s.drained()
	n, err := s.nc.Read(p)
	if n > 0 {
		s.hear()
		s.fill()
	}
	return n, err
}

// fill is called before the frames of one read, and drained after them.
func (c *Conn) fill() {
	c.filled = true
	if !c.dialed { // the reader writes the answers that its handler gives at once
		c.Hold()
	}
	if c.handler.Filled != nil {
		c.handler.Filled()
	}
}

func (c *Conn) drained() {
	if !c.filled {
		return
	}
	c.filled = false
	c.flushRelayed()
	if c.handler.Filled != nil {
		c.handler.Drained(c)
	}
	if !c.dialed {
		c.Flush()
	}
}
