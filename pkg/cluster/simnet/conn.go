package simnet

import (
	"bytes"
	"io"
	"net"
	"net/netip"
	"os"
	"syscall"
	"time"
)

const (
	packet = 4 << 10   // maximum bytes per segment on a rate-limited or lossy link
	window = 256 << 10 // maximum bytes written but not yet read
)

// stream is one direction of a connection. Its fields are guarded by the network's lock.
type stream struct {
	net      *Net
	line     *line
	segments []segment
	unread   int
	changed  chan struct{} // closed and replaced at each change; nil = no waiter
}

// segment is all or part of the data of one write, or the end of the stream if data is nil.
type segment struct {
	data    []byte
	sent    time.Time
	arrives time.Time // zero = not until the link is repaired
}

func (n *Net) newStreamLocked(from, to netip.Addr) *stream {
	return &stream{net: n, line: n.lineLocked(route{from, to})}
}

func (s *stream) sendLocked(data []byte) {
	next := segment{data: data, sent: time.Now()}
	if s.line.Break == 0 {
		next.arrives = s.net.travelLocked(s.line, next.sent, len(data), resend)
	} else {
		s.line.streams[s] = true
	}
	s.segments, s.unread = append(s.segments, next), s.unread+len(data)
	if len(s.segments) == 1 { // otherwise the reader is waiting for an earlier segment
		s.wakeLocked()
	}
}

// resendLocked schedules the segments lost during a break, at the time when TCP would next retransmit the oldest.
func (s *stream) resendLocked() {
	var again time.Time
	for i := range s.segments {
		lost := &s.segments[i]
		if !lost.arrives.IsZero() {
			continue
		}
		if again.IsZero() {
			again = lost.sent
			for pause := resend; !again.After(time.Now()); pause *= 2 {
				again = again.Add(pause)
			}
		}
		lost.arrives = s.net.travelLocked(s.line, again, len(lost.data), resend)
	}
	s.wakeLocked()
}

func (s *stream) wakeLocked() {
	if s.changed != nil {
		close(s.changed)
		s.changed = nil
	}
}

// awaitLocked releases the lock until the stream changes or the earlier of the two times comes. A zero time is ignored.
func (s *stream) awaitLocked(until, or time.Time) {
	if until.IsZero() || !or.IsZero() && or.Before(until) {
		until = or
	}
	var expired <-chan time.Time
	if !until.IsZero() {
		timer := time.NewTimer(time.Until(until))
		defer timer.Stop()
		expired = timer.C
	}
	if s.changed == nil {
		s.changed = make(chan struct{})
	}
	changed := s.changed
	s.net.mu.Unlock()
	defer s.net.mu.Lock()
	select {
	case <-changed:
	case <-expired:
	}
}

// passed reports whether a time has come; the zero one never does.
func passed(t time.Time) bool { return !t.IsZero() && !time.Now().Before(t) }

type conn struct {
	process       *Process
	local, remote netip.AddrPort
	in, out       *stream

	// guarded by the network's lock
	ended               error
	readUntil, outUntil time.Time
}

func (p *Process) newConnLocked(local, remote netip.AddrPort, in, out *stream) *conn {
	c := &conn{process: p, local: local, remote: remote, in: in, out: out}
	p.open[c] = true
	return c
}

func (c *conn) Read(b []byte) (n int, err error) {
	c.in.net.mu.Lock()
	defer c.in.net.mu.Unlock()
	for s := c.in; ; {
		var next time.Time
		switch {
		case c.ended != nil:
			return 0, failure("read", c.ended)
		case passed(c.readUntil):
			return 0, failure("read", os.ErrDeadlineExceeded)
		case len(s.segments) > 0:
			next = s.segments[0].arrives
		}
		if passed(next) || len(b) == 0 {
			return s.readLocked(b)
		}
		s.awaitLocked(next, c.readUntil)
	}
}

func (s *stream) readLocked(b []byte) (n int, err error) {
	for n < len(b) && len(s.segments) > 0 && passed(s.segments[0].arrives) {
		first := &s.segments[0]
		if first.data == nil {
			if n == 0 {
				return 0, io.EOF
			}
			break
		}
		took := copy(b[n:], first.data)
		if n, first.data = n+took, first.data[took:]; len(first.data) == 0 {
			s.segments = s.segments[1:]
		}
	}
	s.unread -= n
	s.wakeLocked()
	return n, nil
}

// hungUp returns when the peer's close arrives here; zero = it has not closed, or the link is broken.
func (c *conn) hungUp() time.Time {
	if n := len(c.in.segments); n > 0 && c.in.segments[n-1].data == nil {
		return c.in.segments[n-1].arrives
	}
	return time.Time{}
}

func (c *conn) Write(b []byte) (n int, err error) {
	s := c.out
	s.net.mu.Lock()
	defer s.net.mu.Unlock()
	for n < len(b) {
		if s.line.Break == Reset {
			c.endLocked(syscall.ECONNRESET)
		}
		size := min(len(b)-n, window-s.unread)
		switch {
		case c.ended != nil:
			return n, failure("write", c.ended)
		case passed(c.hungUp()):
			return n, failure("write", syscall.EPIPE)
		case passed(c.outUntil):
			return n, failure("write", os.ErrDeadlineExceeded)
		case size == 0:
			s.awaitLocked(c.hungUp(), c.outUntil)
			continue
		case s.line.Rate > 0 || s.line.Loss > 0:
			size = min(size, packet)
		}
		s.sendLocked(bytes.Clone(b[n : n+size]))
		n += size
	}
	return n, nil
}

func (c *conn) Close() error {
	c.in.net.mu.Lock()
	defer c.in.net.mu.Unlock()
	c.closeLocked()
	return nil
}

func (c *conn) closeLocked() { c.endLocked(net.ErrClosed) }

func (c *conn) endLocked(why error) {
	if c.ended != nil {
		return
	}
	c.ended = why
	delete(c.process.open, c)
	c.out.sendLocked(nil)
	c.in.wakeLocked()
	c.out.wakeLocked()
}

func (c *conn) LocalAddr() net.Addr  { return net.TCPAddrFromAddrPort(c.local) }
func (c *conn) RemoteAddr() net.Addr { return net.TCPAddrFromAddrPort(c.remote) }

func (c *conn) SetDeadline(t time.Time) error {
	_ = c.SetReadDeadline(t) // it cannot fail
	return c.SetWriteDeadline(t)
}

func (c *conn) SetReadDeadline(t time.Time) error  { return c.in.setDeadline(&c.readUntil, t) }
func (c *conn) SetWriteDeadline(t time.Time) error { return c.out.setDeadline(&c.outUntil, t) }

func (s *stream) setDeadline(of *time.Time, t time.Time) error {
	s.net.mu.Lock()
	defer s.net.mu.Unlock()
	*of = t
	s.wakeLocked()
	return nil
}
