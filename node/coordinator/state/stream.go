package state

import (
	"io"
	"iter"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"
)

// streamChunk is how many bytes a stream collects for one write.
const streamChunk = 64 << 10

// stream merges repeated fields into an encoded message, in field order. It does nothing after its first error.
type stream struct {
	w       io.Writer
	rest    []byte // fields of the message that are not written yet
	pending []byte
	element []byte // reused by add
	written int64
	err     error
}

// copyBefore flushes the pending output, and then writes the fields of s.rest whose numbers are lower than field.
func (s *stream) copyBefore(field protowire.Number) {
	end := 0
	for end < len(s.rest) {
		number, _, size := protowire.ConsumeField(s.rest[end:])
		if size < 0 || number >= field {
			break
		}
		end += size
	}
	s.write(s.pending)
	s.write(s.rest[:end])
	s.pending, s.rest = s.pending[:0], s.rest[end:]
}

// merge writes the fields of s.rest whose numbers are lower than field, and then elements as that repeated field.
func (s *stream) merge(field protowire.Number, elements iter.Seq[proto.Message]) {
	s.copyBefore(field)
	for m := range elements {
		s.add(field, m)
	}
}

// add writes one element of a repeated field.
func (s *stream) add(field protowire.Number, m proto.Message) {
	if s.err != nil {
		return
	}
	s.element, s.err = proto.MarshalOptions{Deterministic: true}.MarshalAppend(s.element[:0], m)
	s.pending = protowire.AppendBytes(protowire.AppendTag(s.pending, field, protowire.BytesType), s.element)
	if len(s.pending) >= streamChunk {
		s.write(s.pending)
		s.pending = s.pending[:0]
	}
}

func (s *stream) write(data []byte) {
	if s.err == nil && len(data) > 0 {
		var n int
		n, s.err = s.w.Write(data)
		s.written += int64(n)
	}
}

// split separates the elements of a repeated message field, which are parts of data, from a copy of the other fields.
func split(data []byte, field protowire.Number) (elements [][]byte, rest []byte, err error) {
	for len(data) > 0 {
		number, kind, size := protowire.ConsumeField(data)
		if size < 0 {
			return nil, nil, protowire.ParseError(size)
		}
		if number == field && kind == protowire.BytesType {
			_, _, tagSize := protowire.ConsumeTag(data)
			element, _ := protowire.ConsumeBytes(data[tagSize:])
			elements = append(elements, element)
		} else {
			rest = append(rest, data[:size]...)
		}
		data = data[size:]
	}
	return elements, rest, nil
}
