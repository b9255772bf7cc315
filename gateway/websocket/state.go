package websocket

import (
	"encoding/binary"
	"errors"

	"teahouse/pkg/wire"
)

// MarshalBinary returns where the connection stands, so that Restore can go on from there in another process. Call it between two
// calls of Next.
func (f *framer) MarshalBinary() ([]byte, error) {
	b := []byte{byte(f.data), 0}
	if f.begun {
		b[1] = 1
	}
	b = binary.AppendUvarint(b, uint64(f.have))
	return f.calls.appendState(binary.AppendUvarint(b, uint64(f.valid)))
}

var errState = errors.New("websocket: not the state of a connection")

// Restore makes the Framer of a connection that another one has served so far, from its MarshalBinary.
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
	if !f.calls.restore(state[2+n+m:]) {
		return nil, errState
	}
	return f, nil
}

// maxRestored is beyond any message that a gateway may allow.
const maxRestored = 1 << 30
