package websocket

import (
	"encoding/binary"
	"fmt"
	"sync/atomic"
	"unicode/utf8"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/game"
	"teahouse/pkg/game/delta"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// framer is the wire.Framer of one connection.
type framer struct {
	data   opcode // the opcode of all data messages
	splits bool   // see NewSplitting

	// Owned by the caller of Next. During a fragmented message, the input begins with the payload received so far.
	begun bool
	have  int // bytes of that payload
	valid int // how many bytes of that payload are known to be valid UTF-8

	// Unused in the binary subprotocol.
	calls jsonCalls
	views delta.Stream // owned by the writer

	fault atomic.Uint32 // the close status after a WebSocket protocol violation; 0 = none
}

// New returns the Framer for a connection with a subprotocol that Choose has returned.
func New(protocol string) wire.Framer {
	if protocol == JSON {
		return &framer{data: text}
	}
	return &framer{data: binaryData}
}

func (f *framer) Next(buf []byte, longest int) (wire.Frame, error) {
	h, err := readHeader(buf[min(f.have, len(buf)):])
	if err != nil && h.len == 0 {
		return wire.Frame{}, err
	}
	// Most violations show in the first two bytes, so report them without waiting for the rest.
	if fault := f.check(h); fault != nil {
		return wire.Frame{}, fault
	}
	if err != nil {
		return wire.Frame{Len: f.have + h.len}, err
	}
	if !h.op.control() && h.size > uint64(max(0, longest-f.have)) {
		return wire.Frame{}, f.refuse(tooBig, wirepb.Code_FRAME_TOO_LONG, "a message of more than %d bytes", longest)
	}
	end := f.have + h.len + int(h.size)
	if len(buf) < end {
		return wire.Frame{Len: end}, wire.ErrPartial
	}
	payload := buf[f.have+h.len : end]
	unmask(payload, h.mask)
	if h.op.control() {
		return f.control(h.op, payload, buf[:end])
	}
	return f.part(h, buf[:end])
}

// check validates the first two bytes of a frame.
func (f *framer) check(h header) error {
	switch {
	case h.odd:
		return f.refuse(protocolError, wirepb.Code_BAD_FRAME, "a frame with reserved bits: there are no extensions")
	case !h.masked:
		return f.refuse(protocolError, wirepb.Code_BAD_FRAME, "a frame without a mask")
	case h.op.control() && (!h.final || h.long):
		return f.refuse(protocolError, wirepb.Code_BAD_FRAME, "a control frame in fragments, or of more than %d bytes", maxControl)
	}
	switch h.op {
	case closing, ping, pong:
	case continuation:
		if !f.begun {
			return f.refuse(protocolError, wirepb.Code_BAD_FRAME, "a continuation frame outside a message")
		}
	case text, binaryData:
		if f.begun {
			return f.refuse(protocolError, wirepb.Code_BAD_FRAME, "a message within another one")
		}
		if h.op != f.data {
			return f.refuse(unsupportedData, wirepb.Code_BAD_FRAME, "a %s message: the subprotocol has %s ones", h.op, f.data)
		}
	default:
		return f.refuse(protocolError, wirepb.Code_BAD_FRAME, "a frame with an unknown opcode")
	}
	return nil
}

func (op opcode) String() string {
	return map[opcode]string{text: "text", binaryData: "binary"}[op]
}

// part handles the data frame at the end of buf. The payload of the message's earlier fragments precedes it.
func (f *framer) part(h header, buf []byte) (wire.Frame, error) {
	copy(buf[h.len:], buf[:f.have]) // overwrite the header, so that the payloads are contiguous
	message := buf[h.len:len(buf):len(buf)]
	if f.data == text {
		valid, ok := validUTF8(message, f.valid, h.final)
		if !ok {
			return wire.Frame{}, f.refuse(invalidData, wirepb.Code_BAD_FRAME, "a text that is not UTF-8")
		}
		f.valid = valid
	}
	if !h.final {
		f.begun, f.have = true, len(message)
		return wire.Frame{Len: h.len, Kind: wire.Part, More: true}, nil
	}
	f.begun, f.have, f.valid = false, 0, 0
	return wire.Frame{Len: len(buf), Body: message}, nil
}

// validUTF8 validates b[from:], and returns the offset from which the next check must start. Unless b is the whole text, its
// last character may be incomplete.
func validUTF8(b []byte, from int, whole bool) (valid int, ok bool) {
	valid = len(b)
	if !whole {
		for i := len(b) - 1; i >= max(from, len(b)-utf8.UTFMax+1); i-- {
			if utf8.RuneStart(b[i]) {
				if !utf8.FullRune(b[i:]) {
					valid = i
				}
				break
			}
		}
	}
	return valid, utf8.Valid(b[from:valid])
}

// control handles the control frame at the end of buf, which may follow fragments of a message.
func (f *framer) control(op opcode, payload, buf []byte) (wire.Frame, error) {
	frame := wire.Frame{Len: len(buf) - f.have, Kind: wire.Control, More: f.begun}
	switch op {
	case ping:
		frame.Body = append(appendHeader(make([]byte, 0, 2+len(payload)), pong, len(payload)), payload...)
	case closing:
		if len(payload) == 1 || len(payload) > 1 && !mayBeSent(binary.BigEndian.Uint16(payload)) {
			return wire.Frame{}, f.refuse(protocolError, wirepb.Code_BAD_FRAME, "closed with an invalid status code")
		}
		if len(payload) > 2 && !utf8.Valid(payload[2:]) {
			return wire.Frame{}, f.refuse(invalidData, wirepb.Code_BAD_FRAME, "closed with a reason that is not UTF-8")
		}
		status := payload[:min(2, len(payload))]
		frame.Kind = wire.Last
		frame.Body = append(appendHeader(nil, closing, len(status)), status...)
	}
	copy(buf[frame.Len:], buf[:f.have]) // move the fragments over the control frame
	return frame, nil
}

func (f *framer) Parse(message []byte) (*wirepb.Envelope, error) {
	if f.data != text {
		return wire.ParseEnvelope(message)
	}
	e, err := f.calls.parse(message)
	if hello := e.GetHello(); hello != nil {
		hello.ViewDeltas = hello.JsonDeltas // the session knows one kind of deltas
	}
	return e, err
}

func (f *framer) Append(dst []byte, e *wirepb.Envelope) ([]byte, error) {
	if f.data == text {
		b, err := f.calls.marshal(e)
		if err != nil {
			return dst, fmt.Errorf("websocket: %w", err)
		}
		return f.split(append(appendHeader(dst, text, len(b)), b...), len(dst), len(b)), nil
	}
	size := proto.Size(e)
	out, err := proto.MarshalOptions{UseCachedSize: true}.MarshalAppend(appendHeader(dst, binaryData, size), e)
	if err != nil {
		return dst, fmt.Errorf("websocket: %w", err)
	}
	return f.split(out, len(dst), size), nil
}

func (f *framer) AppendPush(dst []byte, p wire.Push) ([]byte, error) {
	if f.data == text {
		return f.appendJSONPush(dst, p)
	}
	size := p.Size()
	return f.split(p.Append(appendHeader(dst, binaryData, size)), len(dst), size), nil
}

func (f *framer) AppendReply(dst []byte, r wire.Reply) ([]byte, error) {
	if f.data == text {
		return f.Append(dst, &wirepb.Envelope{Body: &wirepb.Envelope_Reply{Reply: &wirepb.Reply{Id: r.ID, Code: r.Code, Detail: r.Detail, Payload: r.Payload}}})
	}
	size := r.Size()
	return f.split(r.Append(appendHeader(dst, binaryData, size)), len(dst), size), nil
}

func (f *framer) AppendSignal(dst []byte, s wire.Signal) []byte {
	if f.data == text {
		var scratch [256]byte
		b := f.calls.appendSignal(scratch[:0], s)
		return f.split(append(appendHeader(dst, text, len(b)), b...), len(dst), len(b))
	}
	size := s.Size()
	return f.split(s.Append(appendHeader(dst, binaryData, size)), len(dst), size)
}

// AppendEnd appends a close frame, with the name of the Bye's code as the reason.
func (f *framer) AppendEnd(dst []byte, bye *wirepb.Bye) []byte {
	status := uint16(f.fault.Load())
	if status == 0 {
		status = statusOf(bye.Code)
	}
	reason := bye.Code.String()
	dst = binary.BigEndian.AppendUint16(appendHeader(dst, closing, 2+len(reason)), status)
	return append(dst, reason...)
}

// refuse records the close status, and returns the error that ends the connection.
func (f *framer) refuse(status uint16, code wirepb.Code, format string, args ...any) error {
	f.fault.Store(uint32(status))
	return game.Errorf(code, format, args...)
}
