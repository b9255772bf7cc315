package websocket

import (
	"encoding/binary"
	"math"

	"teahouse/pkg/wire"
)

// opcode is the type of a frame.
type opcode byte

const (
	continuation opcode = 0
	text         opcode = 1
	binaryData   opcode = 2
	closing      opcode = 8
	ping         opcode = 9
	pong         opcode = 10
)

func (op opcode) control() bool { return op >= closing }

// Bits of a frame's first two bytes.
const (
	final    = 0x80
	reserved = 0x70
	masked   = 0x80
)

// maxControl is the longest payload of a control frame.
const maxControl = 125

// header is the start of a frame from a client.
type header struct {
	len    int // length of the header in bytes
	op     opcode
	final  bool
	masked bool
	odd    bool // a reserved bit is set
	long   bool // the frame has an extended payload length
	size   uint64
	mask   [4]byte
}

// readHeader parses the header at the start of b. If it is incomplete, readHeader returns wire.ErrPartial, along with the
// fields from the first two bytes if those are present.
func readHeader(b []byte) (h header, err error) {
	if len(b) < 2 {
		return h, wire.ErrPartial
	}
	h = header{len: 2, op: opcode(b[0] & 0x0f), final: b[0]&final != 0, odd: b[0]&reserved != 0, masked: b[1]&masked != 0}
	h.size = uint64(b[1] &^ masked)
	long := 0
	switch h.size {
	case 126:
		long = 2
	case 127:
		long = 8
	}
	h.long = long > 0
	h.len += long
	if h.masked {
		h.len += len(h.mask)
	}
	if len(b) < h.len {
		return h, wire.ErrPartial
	}
	switch long {
	case 2:
		h.size = uint64(binary.BigEndian.Uint16(b[2:]))
	case 8:
		h.size = binary.BigEndian.Uint64(b[2:])
	}
	if h.masked {
		copy(h.mask[:], b[2+long:])
	}
	return h, nil
}

// unmask takes the mask off b, eight bytes at a time.
func unmask(b []byte, mask [4]byte) {
	m := binary.LittleEndian.Uint32(mask[:])
	wide := uint64(m)<<32 | uint64(m)
	for len(b) >= 8 {
		binary.LittleEndian.PutUint64(b, binary.LittleEndian.Uint64(b)^wide)
		b = b[8:]
	}
	for i := range b {
		b[i] ^= mask[i%4]
	}
}

// appendHeader appends the header of a server frame, which is always final and unmasked.
func appendHeader(dst []byte, op opcode, size int) []byte {
	dst = append(dst, final|byte(op))
	switch {
	case size < 126:
		return append(dst, byte(size))
	case size <= math.MaxUint16:
		return binary.BigEndian.AppendUint16(append(dst, 126), uint16(size))
	default:
		return binary.BigEndian.AppendUint64(append(dst, 127), uint64(size))
	}
}
