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
	// usualPayload is the maximum payload of a call, in bytes. An outgoing message that is larger gets room beyond MaxOutbound.
	usualPayload = 64 << 10
	// linger limits a graceful close: writing the pending output, then reading until the client closes. Closing with unread
	// input would reset the connection and destroy the Bye in transit.
	linger = time.Second
)

// driver is a session's view of its connection, whichever driver serves it. Its methods are called under the session's lock.
// They must not block, because the work that they trigger needs that lock.
type driver interface {
	// Wake signals that there is output, or that the session is closing; see nextLocked.
	Wake()
	// Linger closes the connection after the duration.
	Linger(time.Duration)
	// Abort closes the connection at once.
	Abort()
}

// outbound holds a client's pending output. The session's lock guards it.
type outbound struct {
	buf     *[]byte // encoded messages; nil = none
	begun   *[]byte // earlier messages, which are being written; nil = none
	said    moment  // when something was last added
	sent    int32   // bytes of begun that are written
	extra   int32   // bytes that large messages may take beyond MaxOutbound, until all is written
	skipped uint8   // large views skipped since the last write
	lazy    bool    // the message being added waits for the next write instead of causing one
	blocked bool    // the socket is full, as far as the driver can tell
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

// admit raises the output limit for a payload that exceeds usualPayload.
func (o *outbound) admit(bytes int) {
	if bytes > usualPayload {
		o.widen(bytes)
	}
}

// enqueueLocked queues the bytes that more appends. If that would exceed the client's output limit, it sends Bye TOO_SLOW instead.
func (s *session) enqueueLocked(now time.Time, more func([]byte) ([]byte, error)) {
	most := s.hub.cfg.MaxOutbound
	if s.out.extra > 0 {
		most += int(s.out.extra) + 2*budget.Frame // room for the backlog, and for one more frame that base64 has enlarged
	}
	if !s.out.closing && !s.queueLocked(now, most, more) {
		s.byeLocked(wirepb.Code_TOO_SLOW, "the client reads too slowly", now)
	}
}

// queueLocked queues the bytes that more appends. It returns false if more fails or the pending output would exceed most bytes.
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

// endLocked queues the Bye, if any, and closes the connection after it. With drop, pending output is discarded first.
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

// nextLocked returns the bytes to write next. If there are none and the session is closing, the driver must close the sending side.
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

// wroteLocked records that n of the bytes from nextLocked were written.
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
			o.extra, o.blocked = 0, false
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
