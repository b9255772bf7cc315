package audit

import (
	"encoding/binary"
	"slices"
	"sync"
)

// packEvery is the number of events in a packed chunk.
const packEvery = 16

var packBuffers = sync.Pool{New: func() any { return new([]byte) }}

// Pack stores the newest events with about 6 bytes of overhead each instead of 24, and without spare capacity. Their arrival times
// are truncated to microseconds. A caller with many long-lived streams should call it after each event; Check unpacks them.
func (s *Stream) Pack() {
	if len(s.events) < packEvery {
		return
	}
	buffer := packBuffers.Get().(*[]byte)
	defer packBuffers.Put(buffer)
	chunk := (*buffer)[:0]
	var number uint64
	var micros int64
	for i, e := range s.events {
		payload := s.payload(i)
		chunk = binary.AppendUvarint(chunk, e.number-number)
		chunk = binary.AppendVarint(chunk, e.at/1000-micros)
		chunk = binary.AppendUvarint(chunk, uint64(len(payload)))
		chunk = append(chunk, payload...)
		number, micros = e.number, e.at/1000
	}
	s.packed = append(s.packed, slices.Clone(chunk))
	*buffer = chunk
	s.data, s.events = s.data[:0], s.events[:0]
	if cap(s.data) > 32*packEvery || cap(s.events) > packEvery { // grown by large events, or by unpack
		s.data, s.events = nil, nil
	}
}

// unpack puts the packed events back in front of the others.
func (s *Stream) unpack() {
	if len(s.packed) == 0 {
		return
	}
	var data []byte
	events := make([]span, 0, (len(s.packed)+1)*packEvery)
	for _, chunk := range s.packed {
		var number uint64
		var micros int64
		for len(chunk) > 0 {
			step, a := binary.Uvarint(chunk)
			passed, b := binary.Varint(chunk[a:])
			size, c := binary.Uvarint(chunk[a+b:])
			chunk = chunk[a+b+c:]
			number, micros = number+step, micros+passed
			data = append(data, chunk[:size]...)
			events = append(events, span{number, len(data), micros * 1000})
			chunk = chunk[size:]
		}
	}
	for _, e := range s.events {
		events = append(events, span{e.number, len(data) + e.end, e.at})
	}
	s.packed, s.data, s.events = nil, slices.Concat(data, s.data), events
}
