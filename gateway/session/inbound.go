package session

import (
	"bytes"
	"errors"
	"io"
	"sync"

	"teahouse/pkg/game"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// readBuffer is the size of a pooled input buffer, many times that of a usual call.
const readBuffer = 2 << 10

// inbound is what has been read of a client's input and not been handled. It does no I/O: whoever drives the session reads
// into room. Of a frame whose rest is missing it keeps what has come, whatever the header announces.
type inbound struct {
	buffers *sync.Pool // of *[]byte with readBuffer bytes
	owner   keeper

	pooled *[]byte // backs buf; nil if buf outgrew it, or keeps the beginning of a frame
	buf    []byte  // buf[r:w] is read but not handled; nil while empty
	r, w   int
	need   int  // how long buf[r:w] has to become at least; 0 = not known
	kept   bool // owner was told of it
}

// keeper takes in how many bytes of an unfinished frame are kept from now on; false = there is no room.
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

// room is where to read more into: at most as much again as there is of a frame, or a pooled buffer. Tell read how much it
// was.
func (in *inbound) room() []byte {
	if in.r == in.w && in.pooled != nil {
		in.r, in.w = 0, 0
	}
	if in.w < len(in.buf) {
		return in.buf[in.w:]
	}
	had, pooled := in.buf[in.r:in.w], in.pooled
	switch {
	case in.r > 0 && pooled != nil: // behind other frames
		in.r, in.w = 0, copy(in.buf, had)
		return in.buf[in.w:]
	case len(had) < readBuffer: // packed, or none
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

// pause means that nothing more of a frame is there for now, so nothing more is kept than has come. It reports false if there
// is no room even for that.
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

// whole means that no beginning of a frame waits for its rest any more.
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

// input is where to read into.
func (s *session) input() *inbound {
	if s.in == nil {
		s.in = s.hub.inbounds.Get().(*inbound)
		s.in.owner = s
	}
	return s.in
}

// emptied means that nothing has to be kept.
func (s *session) emptied() {
	if s.in != nil {
		s.in.release()
		s.in.owner = nil
		s.hub.inbounds.Put(s.in)
		s.in = nil
	}
}

// handle takes the frames that have been read. Once the session is over it drops them. They wait while it is about to leave.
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

// longest is how many bytes a message may have.
func (s *session) longest() int {
	if s.epoch.Load() == 0 {
		return s.hub.cfg.Limits.MaxEarlyFrame
	}
	return s.hub.cfg.Limits.MaxFrame
}

// pause means that nothing more is there to be read for now.
func (s *session) pause() {
	switch {
	case s.in == nil:
	case !s.in.partial():
		s.emptied()
	case !s.in.pause():
		s.full()
	}
}

// full ends the session because nothing more of an unfinished frame may be kept.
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
