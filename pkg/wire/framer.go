package wire

import (
	"encoding/binary"

	"teahouse/pkg/wire/wirepb"
)

// Framer splits a connection's bytes into messages, and encodes messages. It does no I/O. It may have state, so each
// connection has its own. The reader calls Next and Parse while the writer concurrently calls the other methods.
type Framer interface {
	// Next returns the first frame in buf, and may move bytes within buf. After ErrPartial, append more input to buf
	// and try again; Frame.Len is then the minimum length that buf needs, or 0 if that is not known yet. Any other
	// error carries a code, and the connection must be closed. A message may have up to longest bytes.
	Next(buf []byte, longest int) (Frame, error)
	// Parse decodes a message. The result shares no memory with it. An error carries BAD_FRAME.
	Parse(message []byte) (*wirepb.Envelope, error)
	// Append appends e to dst as one message. On an error it returns dst unchanged.
	Append(dst []byte, e *wirepb.Envelope) ([]byte, error)
	// AppendPush is Append for a push.
	AppendPush(dst []byte, p Push) ([]byte, error)
	// AppendReply is Append for a reply that fits into a frame.
	AppendReply(dst []byte, r Reply) ([]byte, error)
	// AppendSignal is Append for a signal to a client. Its value must be valid JSON.
	AppendSignal(dst []byte, s Signal) []byte
	// AppendEnd appends any bytes that the framing requires after the Bye.
	AppendEnd(dst []byte, bye *wirepb.Bye) []byte
}

// Frame is the frame that a Framer has found at the start of its input. It is small enough to be returned in registers.
type Frame struct {
	Len  int // bytes of the input that were consumed
	Kind Kind
	Body []byte // valid until the input changes; its meaning depends on Kind
	More bool   // a message is incomplete, and its bytes so far are at the start of the remaining input
}

// Kind says what a frame is.
type Kind uint8

const (
	Message Kind = iota // a complete message; pass Body to Parse
	Part                // a fragment of a message that continues; no Body
	Control             // a control frame of the framing itself; Body is the answer to send, if any
	Last                // as Control, but the client neither sends nor receives anything after it
)

// Binary is the Framer for length-prefixed frames. It has no state.
type Binary struct{}

func (Binary) Next(buf []byte, longest int) (Frame, error) {
	n, err := FrameLen(buf, longest)
	if err != nil {
		return Frame{}, err
	}
	if len(buf) < n {
		return Frame{Len: n}, ErrPartial
	}
	return Frame{Len: n, Body: buf[HeaderLen:n:n]}, nil
}

func (Binary) Parse(message []byte) (*wirepb.Envelope, error) { return ParseEnvelope(message) }

func (Binary) Append(dst []byte, e *wirepb.Envelope) ([]byte, error) { return AppendEnvelope(dst, e) }

func (Binary) AppendPush(dst []byte, p Push) ([]byte, error) { return AppendPush(dst, p) }

func (Binary) AppendReply(dst []byte, r Reply) ([]byte, error) {
	return r.Append(binary.BigEndian.AppendUint32(dst, uint32(r.Size()))), nil
}

func (Binary) AppendSignal(dst []byte, s Signal) []byte {
	return s.Append(binary.BigEndian.AppendUint32(dst, uint32(s.Size())))
}

func (Binary) AppendEnd(dst []byte, _ *wirepb.Bye) []byte { return dst }
