package client

import (
	"errors"
	"net"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"teahouse/pkg/client/engine"
	"teahouse/pkg/game"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// conn is one connection. Its heartbeat needs neither a goroutine nor a timer: the read deadline
// triggers it, and reading continues afterwards.
type conn struct {
	// immutable
	nc   net.Conn
	stop func() bool // what closes it when the client ends

	// owned by run, and before that by who logs in
	welcome  *wirepb.Welcome
	away     time.Time // when the gateway will end the connection; zero = it has not said so
	frames   *wire.Reader
	base     []byte                 // of view deltas
	every    time.Duration          // longest time without sending
	quiet    time.Duration          // longest time without reading, before a Ping
	beaten   time.Time              // of the last heartbeat check
	idle     time.Duration          // silence after which the gateway is considered gone
	heard    time.Time              // when something was last read
	probed   time.Time              // when the gateway was asked for a sign of life; zero = it need not give one
	received func(*wirepb.Envelope) // nil = nobody watches
	now      func() time.Time
	clock    engine.Clock // the gateway's

	sending func(*wirepb.Envelope) // immutable; nil = nobody watches
	begun   time.Time              // immutable
	open    atomic.Int64           // ns from begun to the first send, other than a Pong, since something was read; 0 = there was none
	sent    atomic.Int64           // ns from begun to the last write
	due     atomic.Int64           // ns from begun to the next heartbeat check
	watched atomic.Bool            // the handshake is over

	hearing  sync.Mutex // held while received is called
	replaced bool       // guarded by hearing: another connection has taken over

	windowMu sync.Mutex
	window   engine.Window // guarded by windowMu

	mu  sync.Mutex // serialises writes
	buf []byte     // reused between writes

	longest int // guarded by mu: longest frame body that the gateway accepts, in bytes
}

// errIdle means that the gateway has been silent for too long.
var errIdle = errors.New("client: heartbeat timeout: the gateway stopped responding")

func newConn(nc net.Conn, cfg Config) *conn {
	now, timeout := time.Now(), cfg.ConnectTimeout
	c := &conn{
		nc: nc, every: timeout, quiet: timeout, idle: timeout, heard: now, begun: now, now: cfg.Now,
		received: cfg.Hooks.Received, sending: cfg.Hooks.Sent, longest: handshakeFrame,
	}
	c.frames = wire.NewReader(c, handshakeFrame, readAhead)
	nc.SetDeadline(now.Add(timeout))
	return c
}

// handshakeFrame bounds frames until Welcome announces the limit.
const handshakeFrame = 16 << 10

// readAhead holds the events of a usual step. The buffer grows for a longer frame.
const readAhead = 512

// close ends the connection for both sides.
func (c *conn) close() {
	if c.stop != nil {
		c.stop()
	}
	c.nc.Close()
}

// welcomed takes over the heartbeats and limits of Welcome.
func (c *conn) welcomed() {
	w := c.welcome
	limits, err := wire.Limits{
		MaxFrame:  int(w.MaxFrame),
		Heartbeat: time.Duration(w.HeartbeatMs) * time.Millisecond,
		Idle:      time.Duration(w.IdleMs) * time.Millisecond,
	}.WithDefaults()
	if err != nil {
		limits, _ = wire.Limits{}.WithDefaults()
	}
	c.frames.SetMaxFrame(limits.MaxFrame)
	c.mu.Lock()
	c.longest = limits.MaxFrame
	c.mu.Unlock()
	c.every = min(limits.Heartbeat, limits.Idle/2) // a late Ping still arrives in time
	c.quiet, c.idle = limits.Heartbeat/2+headStart, limits.Idle
	c.window = engine.NewWindow(&c.clock)
	c.watched.Store(true)
}

// A line that is dead says nothing: a router has forgotten the connection, or a network is gone. So who has sent something and hears nothing
// at all asks for a sign of life, and leaves if there is none.
const (
	doubtAfter = 3 * time.Second
	// answerWithin is how long that may take if the system says that not even the other machine answers,
	answerWithin = 2 * time.Second
	// and busyWithin if it does, or the system cannot tell: all clients of a busy gateway must not come anew at once.
	busyWithin = 12 * time.Second
)

// errDead means that a sign of life was asked for in vain.
var errDead = errors.New("client: the connection is dead")

// doubt looks whether what was sent should have had an echo by now. It returns when to look again; 0 = there is no need.
//
// late says that this check comes late: then this process did not run, and what has arrived meanwhile is unread.
func (c *conn) doubt(now time.Time, late bool) (again time.Duration, err error) {
	if c.heard.After(c.probed) {
		c.probed = time.Time{}
	}
	open := c.open.Load()
	if open == 0 || !c.watched.Load() {
		return 0, nil
	}
	switch since := now.Sub(c.begun) - time.Duration(open); {
	case since < doubtAfter:
		return doubtAfter - since, nil
	case c.probed.IsZero() || late:
		c.probed = now
		return answerWithin, c.send(c.ping())
	case now.Sub(c.probed) < answerWithin:
		return answerWithin - now.Sub(c.probed), nil
	case now.Sub(c.probed) < busyWithin && !pathDead(c.nc, answerWithin):
		return min(answerWithin, busyWithin-now.Sub(c.probed)), nil
	}
	return 0, errDead
}

// Read implements io.Reader for the framing; each passed deadline triggers a heartbeat check.
func (c *conn) Read(p []byte) (int, error) {
	for {
		n, err := c.nc.Read(p)
		if n > 0 {
			c.heard = time.Now()
			c.answered()
		}
		if n > 0 || !errors.Is(err, os.ErrDeadlineExceeded) {
			return n, err
		}
		c.notePartialRead()
		if err := c.beat(); err != nil {
			return 0, err
		}
	}
}

// notePartialRead counts the bytes of an incomplete WebSocket message as a sign of life.
func (c *conn) notePartialRead() {
	socket, ok := c.nc.(interface{ LastPartialRead() time.Time })
	if !ok || !socket.LastPartialRead().After(c.heard) {
		return
	}
	c.heard = socket.LastPartialRead()
	if open := c.open.Load(); open <= int64(c.heard.Sub(c.begun)) {
		c.open.CompareAndSwap(open, 0)
	}
}

// answered postpones the next check after a read, so that the reader does not wake for nothing.
func (c *conn) answered() {
	c.open.Store(0)
	if !c.watched.Load() {
		return
	}
	c.checkIn(c.heard, c.untilPing(c.heard))
	if open := c.open.Load(); open != 0 { // a concurrent send, whose deadline may just have been overwritten
		c.nc.SetReadDeadline(c.begun.Add(min(time.Duration(c.due.Load()), time.Duration(open)+doubtAfter)))
	}
}

const (
	// askEvery is how often the gateway is asked for its time even if there is no need for a heartbeat:
	// two clocks may drift apart by some milliseconds in that time.
	askEvery = 30 * time.Second
	// headStart is by how much a Ping that breaks a silence counts as sent earlier. The client waits that much longer before the Ping,
	// which other traffic then often makes unnecessary, and still finds a dead connection at the same time.
	headStart = 2 * time.Second
)

// untilPing returns the time until a heartbeat may be due. It is limited, because beat also renews the write deadline.
func (c *conn) untilPing(now time.Time) time.Duration {
	next := min(c.every-c.sinceSent(now), c.beaten.Add(min(c.idle, askEvery)).Sub(now))
	if silence := now.Sub(c.heard); silence < c.quiet {
		next = min(next, c.quiet-silence)
	}
	return next
}

func (c *conn) sinceSent(now time.Time) time.Duration {
	return now.Sub(c.begun) - time.Duration(c.sent.Load())
}

// breaksSilence reports whether nothing has arrived for too long, with no earlier send unanswered. It then starts the wait for an answer.
func (c *conn) breaksSilence(now time.Time) bool {
	from := int64(c.heard.Sub(c.begun) + c.quiet - headStart)
	open := c.open.Load()
	awaited := open != 0 && open <= from
	if awaited || now.Sub(c.heard) < c.quiet {
		return false
	}
	c.open.Store(from)
	return true
}

// beat sends a Ping if either direction has been silent for a while, or the gateway's time is due to be asked for. It returns an error
// for a connection that is dead.
func (c *conn) beat() error {
	now := time.Now()
	if now.Sub(c.heard) >= c.idle {
		return errIdle
	}
	c.beaten = now
	// This one deadline holds for all writes until the next check: a gateway that does not read
	// must not block the callers forever.
	c.nc.SetWriteDeadline(now.Add(c.every + c.idle))
	late := now.Sub(c.begun)-time.Duration(c.due.Load()) > time.Second
	if c.breaksSilence(now) || c.sinceSent(now) >= c.every || c.now().Sub(c.clock.Asked()) >= askEvery {
		if err := c.send(c.ping()); err != nil {
			return err
		}
	}
	next := c.untilPing(now)
	c.checkIn(now, next)
	again, err := c.doubt(now, late)
	if again > 0 && again < next {
		c.checkIn(now, again)
	}
	return err
}

// checkIn sets the time of the next check.
func (c *conn) checkIn(now time.Time, d time.Duration) {
	c.due.Store(int64(now.Sub(c.begun) + d))
	c.nc.SetReadDeadline(now.Add(d))
}

// ping asks for a sign of life, and for the time. It is sent at once.
func (c *conn) ping() *wirepb.Envelope {
	return &wirepb.Envelope{Body: &wirepb.Envelope_Ping{Ping: &wirepb.Ping{Nonce: c.clock.Ping(c.now())}}}
}

// localize tells a push's time by this client's clock: what the gateway's said, or, while that is
// not known, that of its arrival. It is never later than that.
func (c *conn) localize(p *wirepb.Push) {
	at := c.now()
	if then, ok := c.clock.Local(p.TimeMs); ok && then.Before(at) {
		at = then
	}
	p.TimeMs = uint64(at.UnixMilli())
}

// send writes messages, in one go. One that no gateway would accept is not written, nor are the
// others, and the error carries a code; any other error closes the connection, so that the read loop
// ends too. It may be called from any goroutine.
func (c *conn) send(messages ...*wirepb.Envelope) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	buf := c.buf[:0]
	for _, e := range messages {
		before := len(buf)
		var err error
		if buf, err = appendEnvelope(buf, e); err != nil {
			return game.Errorf(wirepb.Code_BAD_REQUEST, "%v", err)
		}
		if n := len(buf) - before - wire.HeaderLen; n > c.longest {
			return game.Errorf(wirepb.Code_FRAME_TOO_LONG, "%d bytes, at most %d", n, c.longest)
		}
	}
	c.buf = buf
	if c.sending != nil {
		for _, e := range messages {
			c.sending(e)
		}
	}
	// Before it is written: the answer may be read before Write returns.
	awaitsAnswer := c.watched.Load() && messages[0].GetPong() == nil
	if now := time.Now(); awaitsAnswer && c.open.CompareAndSwap(0, max(1, int64(now.Sub(c.begun)))) {
		if check := now.Sub(c.begun) + doubtAfter; int64(check) < c.due.Load() { // never later: who always sends something has to be checked too
			c.nc.SetReadDeadline(now.Add(doubtAfter))
		}
	}
	if _, err := c.nc.Write(buf); err != nil {
		c.nc.Close()
		return err
	}
	c.sent.Store(int64(time.Since(c.begun)))
	return nil
}

// goesAway takes the news that the gateway will end the connection.
func (c *conn) goesAway(g *wirepb.GoingAway) {
	if c.away.IsZero() {
		c.away = time.Now().Add(time.Duration(g.InMs) * time.Millisecond)
	}
}

// answer is next for the handshake, during which nobody can go anywhere yet.
func (c *conn) answer() (*wirepb.Envelope, error) {
	for {
		e, err := c.next()
		if err != nil || e.GetGoingAway() == nil {
			return e, err
		}
		c.goesAway(e.GetGoingAway())
	}
}

// tell shows a message to who watches. What still comes after another connection has taken over is told there again.
func (c *conn) tell(e *wirepb.Envelope) {
	c.hearing.Lock()
	defer c.hearing.Unlock()
	if c.received != nil && !c.replaced {
		c.received(e)
	}
}

// replace is called before anything is asked for on the connection that takes over.
func (c *conn) replace() {
	c.hearing.Lock()
	defer c.hearing.Unlock()
	c.replaced = true
}

// next returns the next message that is not about the connection itself.
func (c *conn) next() (*wirepb.Envelope, error) {
	for {
		body, err := c.frames.Next()
		if err != nil {
			return nil, err
		}
		e, err := parseEnvelope(body)
		if err != nil {
			return nil, err
		}
		if err := c.expand(e.GetPush()); err != nil {
			return nil, err
		}
		c.tell(e)
		switch b := e.Body.(type) {
		case *wirepb.Envelope_Ping:
			pong := &wirepb.Pong{Nonce: b.Ping.Nonce}
			if err := c.send(&wirepb.Envelope{Body: &wirepb.Envelope_Pong{Pong: pong}}); err != nil {
				return nil, err
			}
		case *wirepb.Envelope_Pong:
			c.clock.Pong(b.Pong, c.now())
			if b.Pong.Nonce == engine.ProbeNonce {
				c.useWindow(func(w *engine.Window) { w.Confirm(c.now()) })
			}
		case *wirepb.Envelope_Bye:
			return nil, &engine.ByeError{Bye: b.Bye}
		default:
			return e, nil
		}
	}
}
