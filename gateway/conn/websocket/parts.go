package websocket

import (
	"bytes"
	"unicode/utf8"

	"teahouse/pkg/wire"
)

// maxPart is the most bytes of an Envelope in one message of a splitting Framer: 2 s at 32 kbit/s.
const maxPart = 8 << 10

// The first byte of a part. No Envelope begins with either, in protobuf or JSON.
const (
	morePart = '+'
	lastPart = '.'
)

// NewSplitting is New for a client that accepts a large Envelope as several messages. A browser reports neither bytes nor
// fragments, so only whole messages can show it that a slow link is alive.
func NewSplitting(protocol string) wire.Framer {
	f := New(protocol).(*framer)
	f.splits = true
	return f
}

// split replaces the frame at dst[start:] with parts if its payload, of size bytes, is too large for one.
func (f *framer) split(dst []byte, start, size int) []byte {
	if !f.splits || size <= maxPart {
		return dst
	}
	rest := bytes.Clone(dst[len(dst)-size:])
	dst = dst[:start]
	for len(rest) > maxPart {
		n := maxPart
		for f.data == text && !utf8.RuneStart(rest[n]) { // each text message must be valid UTF-8
			n--
		}
		dst = f.appendPart(dst, morePart, rest[:n])
		rest = rest[n:]
	}
	return f.appendPart(dst, lastPart, rest)
}

func (f *framer) appendPart(dst []byte, marker byte, part []byte) []byte {
	dst = appendHeader(dst, f.data, 1+len(part))
	return append(append(dst, marker), part...)
}
