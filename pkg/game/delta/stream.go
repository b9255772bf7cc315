package delta

import "bytes"

// maxRests is the most messages in a row that a Stream lets pass.
const maxRests = 31

// Stream is the sender's side of a series of messages, each of which may be sent as a delta from the one before. While deltas save
// nothing, it tries them less and less often. The zero value is ready to use.
type Stream struct {
	base   []byte // the receiver has it too; nil = none
	rests  uint8  // messages that pass before the next attempt
	length uint8  // of the rest that follows the next failure
}

// Rests reports whether the next message should be sent as it is, without a call of Next. Call it once for each message.
func (s *Stream) Rests() bool {
	if s.rests == 0 {
		return false
	}
	s.rests--
	return true
}

// Next makes a message the base, which the receiver must do too. It returns the delta from the previous base, or nil if there is none
// of at most limit bytes.
func (s *Stream) Next(message []byte, limit int) []byte {
	if s.base == nil {
		s.base = bytes.Clone(message)
		return nil
	}
	d := Diff(s.base, message)
	if len(d) <= limit {
		s.length = 0
	} else {
		d, s.rests, s.length = nil, s.length, min(2*s.length+1, maxRests)
	}
	switch {
	case s.rests > 0:
		s.base = nil
	case cap(s.base) > 2*len(message):
		s.base = bytes.Clone(message)
	default:
		s.base = append(s.base[:0], message...)
	}
	return d
}
