package websocket

import (
	"encoding/binary"
	"errors"

	"teahouse/pkg/wire"
)

// MarshalBinary returns the framer's state, from which Restore continues in another process. Call it between calls of Next.
func (f *framer) MarshalBinary() ([]byte, error) {
	b := []byte{byte(f.data), 0}
	if f.begun {
		b[1] = 1
	}
	b = binary.AppendUvarint(b, uint64(f.have))
	return f.appendState(binary.AppendUvarint(b, uint64(f.valid)))
}

var errState = errors.New("websocket: not the state of a connection")

// Restore rebuilds a Framer from the state that MarshalBinary returned.
func Restore(state []byte) (wire.Framer, error) {
	if len(state) < 2 || state[1] > 1 || opcode(state[0]) != text && opcode(state[0]) != binaryData {
		return nil, errState
	}
	have, n := binary.Uvarint(state[2:])
	if n <= 0 {
		return nil, errState
	}
	valid, m := binary.Uvarint(state[2+n:])
	if m <= 0 || valid > have || have > maxRestored || have > 0 && state[1] == 0 {
		return nil, errState
	}
	f := &framer{data: opcode(state[0]), begun: state[1] == 1, have: int(have), valid: int(valid)}
	if !f.restore(state[2+n+m:]) {
		return nil, errState
	}
	return f, nil
}

// maxRestored is a sanity limit, larger than any message that a gateway can allow.
const maxRestored = 1 << 30
