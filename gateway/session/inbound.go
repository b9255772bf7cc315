package session

import (
	"bytes"
	"errors"
	"io"
	"sync"
	"time"

	"teahouse/gateway/conn/slowlink"
	"teahouse/pkg/game"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// readBuffer is the size of a pooled input buffer, many times that of a usual call.
const readBuffer = 2 << 10

// uploadPing is the interval of Pings to a client that is sending a large message. Its own Pings wait behind that message, so it
// would otherwise take the connection for dead.
const uploadPing = 2 * time.Second

// inbound buffers a client's input that has been read but not handled. It does no I/O: the session's driver reads into
// room. The memory for an incomplete frame follows the bytes received, not the length that the header announces.
type inbound struct {
	buffers *sync.Pool // pool of *[]byte, each readBuffer bytes long
	owner   keeper

	pooled *[]byte // backs buf; nil if buf outgrew it, or is a copy of an incomplete frame
	buf    []byte  // buf[r:w] is read but not handled; nil while empty
	r, w   int
	need   int  // minimum length that buf[r:w] must reach; 0 = unknown
	kept   bool // owner has been asked to reserve memory for the incomplete frame
}

// keeper accounts for the memory of an incomplete frame. keep sets the total in bytes, and returns false if that is too much.
type keeper interface{ keep(bytes int) bool }

// next returns the next frame, valid until the following call. After wire.ErrPartial more has to be read.
func (in *inbound) next(framer wire.Framer, longest int) (wire.Frame, error) {
	f, err := framer.Next(in.buf[in.r:in.w], longest)
	if err != nil {
		in.need = f.Len
		return wire.Frame{}, err
	}
	in.r += f.Len
	if !f.More {
		in.whole()
	}
	return f, nil
}

// room returns the space for the next read. The buffer is a pooled one, or grows to at most twice the bytes received of the
// current frame. The caller then reports the byte count with inbound.read.
func (in *inbound) room() []byte {
	if in.r == in.w && in.pooled != nil {
		in.r, in.w = 0, 0
	}
	if in.w < len(in.buf) {
		return in.buf[in.w:]
	}
	had, pooled := in.buf[in.r:in.w], in.pooled
	switch {
	case in.r > 0 && pooled != nil: // move the rest to the front
		in.r, in.w = 0, copy(in.buf, had)
		return in.buf[in.w:]
	case len(had) < readBuffer: // nothing buffered, or a short copy made by pause
		in.pooled = in.buffers.Get().(*[]byte)
		in.buf = *in.pooled
	default:
		size := 2 * len(had)
		if in.need > len(had) {
			size = min(size, in.need)
		}
		in.pooled, in.buf = nil, make([]byte, size)
	}
	in.r, in.w = 0, copy(in.buf, had)
	if pooled != nil {
		in.buffers.Put(pooled)
	}
	return in.buf[in.w:]
}

func (in *inbound) read(n int) { in.w += n }

// pause is called when a frame is incomplete and no more input is available. It shrinks the buffer to fit the bytes
// received, and returns false if the owner has no memory even for those.
func (in *inbound) pause() bool {
	if in.pooled != nil || 2*(in.w-in.r) < len(in.buf) {
		had := bytes.Clone(in.buf[in.r:in.w])
		if in.pooled != nil {
			in.buffers.Put(in.pooled)
		}
		in.pooled, in.buf, in.r, in.w = nil, had, 0, len(had)
	}
	return in.keeps()
}

func (in *inbound) keeps() bool {
	in.kept = true
	return in.owner.keep(len(in.buf))
}

// whole releases the memory reserved for an incomplete frame.
func (in *inbound) whole() {
	if in.kept {
		in.kept = false
		in.owner.keep(0)
	}
}

// partial reports whether part of a frame has been read.
func (in *inbound) partial() bool { return in.r < in.w }

// release returns the buffer to the pool; its contents are lost.
func (in *inbound) release() {
	in.whole()
	if in.pooled != nil {
		in.buffers.Put(in.pooled)
	}
	in.pooled, in.buf, in.r, in.w, in.need = nil, nil, 0, 0, 0
}

// input returns the session's input buffer, taking one from the pool if needed.
func (s *session) input() *inbound {
	if s.in == nil {
		s.in = s.hub.inbounds.Get().(*inbound)
		s.in.owner = s
	}
	return s.in
}

// emptied returns the input buffer to the pool and discards its contents.
func (s *session) emptied() {
	if s.in != nil {
		s.in.release()
		s.in.owner = nil
		s.hub.inbounds.Put(s.in)
		s.in = nil
	}
}

// handle processes the buffered frames. It drops them if the session is closing, and leaves them buffered while a handover
// waits for a call in flight.
func (s *session) handle() {
	for s.in != nil {
		closing, waits := s.isOver()
		if closing {
			break
		}
		if waits {
			return
		}
		f, err := s.in.next(s.framer, s.longest())
		if errors.Is(err, wire.ErrPartial) {
			return
		}
		if err != nil {
			var fault *game.Error
			if !errors.As(err, &fault) {
				fault = &game.Error{Code: wirepb.Code_BAD_FRAME, Detail: err.Error()}
			}
			s.bye(fault.Code, fault.Detail)
			break
		}
		s.frame(f)
	}
	s.emptied()
}

// longest returns the maximum frame size in bytes, which depends on whether the client has logged in.
func (s *session) longest() int {
	if s.epoch.Load() == 0 {
		return s.hub.cfg.Limits.MaxEarlyFrame
	}
	return s.hub.cfg.Limits.MaxFrame
}

// pause is called when no more input is available. It releases or shrinks the input buffer.
func (s *session) pause() {
	switch {
	case s.in == nil:
	case !s.in.partial():
		s.emptied()
	case !s.in.pause():
		s.full()
	}
}

// progressed handles n more bytes of a large incomplete frame. They postpone a logged-in client's deadlines by the time that they take on
// a slow link. No time can be saved up, so a frame that stalls or trickles still times out.
func (s *session) progressed(n int) {
	now := s.hub.cfg.Now()
	at := s.hub.moment(now)
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.state != open || s.begun == 0 {
		return
	}
	s.begun.later(slowlink.Time(n), at)
	s.heard.later(slowlink.Time(n), at)
	if s.out.said.since(at) >= uploadPing {
		s.pingLocked(0, now)
	}
}

// full closes the session because there is no memory for its incomplete frame.
func (s *session) full() {
	s.bye(wirepb.Code_SERVER_FULL, "too much memory is held by incomplete messages")
	s.emptied()
}

// unread handles a failed read.
func (s *session) unread(err error) {
	s.mu.Lock()
	s.recordErrorLocked(err)
	s.mu.Unlock()
	if errors.Is(err, io.ErrUnexpectedEOF) || s.in != nil && s.in.partial() {
		s.hub.stats.cut.Add(1)
	}
	s.emptied()
}
