package session

import (
	"math"
	"time"

	"teahouse/pkg/game/budget"
	"teahouse/pkg/wire/wirepb"
)

const (
	// keepWriteBuffer is the largest output buffer that is returned to the pool.
	keepWriteBuffer = 64 << 10
	// usualPayload is the largest payload in bytes of a call, and of a message that gets no room beyond MaxOutbound.
	usualPayload = 64 << 10
	// linger bounds the farewell: writing what is pending, then reading until the client closes,
	// because closing with unread input would destroy the Bye in transit.
	linger = time.Second
)

// line is the connection as a session uses it, however it is driven. No method blocks: they are called under the session's
// lock, which what they cause has to wait for.
type line interface {
	// Wake means that there is output, or that there will be no more: see nextLocked.
	Wake()
	// Linger ends the connection after a while.
	Linger(time.Duration)
	// Abort ends it now.
	Abort()
}

// outbound is what is pending for a client, guarded by the session's lock.
type outbound struct {
	buf     *[]byte // encoded messages; nil = none
	begun   *[]byte // those before, which are being written; nil = none
	said    moment  // when something was last added
	sent    int32   // bytes of begun that are written
	extra   int32   // bytes that large messages may take beyond MaxOutbound, until all is written
	skipped uint8   // large views since the last write
	lazy    bool    // the message being added causes no write
	closing bool    // nothing more will be added
}

func (o *outbound) size() (bytes int) {
	if o.begun != nil {
		bytes = len(*o.begun) - int(o.sent)
	}
	if o.buf != nil {
		bytes += len(*o.buf)
	}
	return bytes
}

// widen makes room for a backlog of large messages.
func (o *outbound) widen(bytes int) { o.extra = max(o.extra, int32(bytes)) }

// admit makes room for a payload that is larger than usual.
func (o *outbound) admit(bytes int) {
	if bytes > usualPayload {
		o.widen(bytes)
	}
}

// sayLocked queues what more appends. A client that is too slow to take it gets a Bye instead.
func (s *session) sayLocked(now time.Time, more func([]byte) ([]byte, error)) {
	most := s.hub.cfg.MaxOutbound
	if s.out.extra > 0 {
		most += int(s.out.extra) + 2*budget.Frame // the backlog, and one more message in base64
	}
	if !s.out.closing && !s.queueLocked(now, most, more) {
		s.byeLocked(wirepb.Code_TOO_SLOW, "the client reads too slowly", now)
	}
}

// queueLocked reports false if more would be pending than most.
func (s *session) queueLocked(now time.Time, most int, more func([]byte) ([]byte, error)) bool {
	o := &s.out
	if o.buf == nil {
		o.buf = s.hub.output.Get().(*[]byte)
	}
	had := len(*o.buf)
	buf, err := more(*o.buf)
	if err != nil || o.size()-had+len(buf) > most {
		return false
	}
	*o.buf = buf
	s.hub.stats.framesOut.Add(1)
	s.hub.stats.bytesOut.Add(uint64(len(buf) - had))
	if !o.lazy {
		o.said = s.hub.moment(now)
		s.line.Wake()
	}
	return true
}

// endLocked adds the last message, if any; behind it the connection is closed. With drop, pending output is discarded
// first.
func (s *session) endLocked(bye *wirepb.Bye, drop bool, now time.Time) {
	if s.out.closing {
		return
	}
	s.line.Linger(linger)
	if drop {
		s.dropLocked()
	}
	if bye != nil {
		s.queueLocked(now, math.MaxInt, func(buf []byte) ([]byte, error) {
			buf, err := s.framer.Append(buf, &wirepb.Envelope{Body: &wirepb.Envelope_Bye{Bye: bye}})
			return s.framer.AppendEnd(buf, bye), err
		})
	}
	s.out.closing = true
	s.line.Wake()
}

// nextLocked is what to write now. Nothing means that the sending side is to be closed if the session is closing.
func (s *session) nextLocked() []byte {
	o := &s.out
	if o.begun == nil {
		if o.buf == nil || len(*o.buf) == 0 {
			return nil
		}
		o.begun, o.buf = o.buf, nil
	}
	return (*o.begun)[o.sent:]
}

// wroteLocked takes in how much of that was written.
func (s *session) wroteLocked(n int) {
	o := &s.out
	s.hub.stats.writes.Add(1)
	if n > 0 {
		o.skipped = 0
	}
	if o.sent += int32(n); int(o.sent) == len(*o.begun) {
		s.recycle(o.begun)
		o.begun, o.sent = nil, 0
		if o.size() == 0 {
			o.extra = 0
		}
	}
}

// brokenLocked handles a failed write. The reader then fails too, and ends the session.
func (s *session) brokenLocked(err error) {
	s.recordErrorLocked(err)
	s.out.closing = true
	s.dropLocked()
	s.line.Abort()
}

func (s *session) dropLocked() {
	if s.out.buf != nil {
		s.recycle(s.out.buf)
		s.out.buf = nil
	}
}

func (s *session) recycle(buf *[]byte) {
	if cap(*buf) <= keepWriteBuffer {
		*buf = (*buf)[:0]
		s.hub.output.Put(buf)
	}
}
