// Package movecodec encodes and decodes the messages of a move without reflection, because every replica handles each of them.
// It decodes only the usual forms and leaves any other to protobuf, which alone says what is malformed or unknown. Its tests compare
// it with the generated code. Only node/shard, node/shard/state and node/table import it.
package movecodec

import (
	"google.golang.org/protobuf/encoding/protowire"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/wire/flat"
	"teahouse/pkg/wire/wirepb"
)

// Field numbers of tablepb.Command.
const fieldTable, fieldMove, fieldDeadline = 1, 6, 8

// Encode returns the tablepb.Command of a move at a table.
func Encode(table uint64, m *tablepb.Move) []byte { return encode(table, m, m.LagMs) }

// EncodeWithoutLag is Encode, but leaves out LagMs.
func EncodeWithoutLag(table uint64, m *tablepb.Move) []byte { return encode(table, m, 0) }

func encode(table uint64, m *tablepb.Move, lag uint32) []byte {
	b := flat.AppendUint(make([]byte, 0, 128), 1, m.Player)
	b = flat.AppendUint(b, 2, m.Epoch)
	b = flat.AppendUint(b, 3, m.Number)
	b = flat.AppendUint(b, 4, m.Prompt)
	b = flat.AppendBytes(b, 5, m.Move)
	b = flat.AppendUint(b, 6, uint64(m.AutoPlay))
	b = flat.AppendBytes(b, 7, m.Nonce)
	b = flat.AppendUint(b, 8, uint64(m.Hand))
	b = flat.AppendUint(b, 9, uint64(m.Ready))
	b = flat.AppendUint(b, 10, uint64(lag))
	b = flat.AppendUint(b, 11, protowire.EncodeBool(m.Resign))
	b = flat.AppendUint(b, 12, uint64(m.Action))
	command := make([]byte, 0, flat.SizeUint(table)+flat.SizeMessage(len(b)))
	command = flat.AppendHead(flat.AppendUint(command, fieldTable, table), fieldMove, len(b))
	return append(command, b...)
}

// EncodeReply returns a wirepb.MoveReply.
func EncodeReply(nextNumber uint64) []byte { return flat.AppendUint(nil, 1, nextNumber) }

// Decode reads a usual move or deadline into an empty command, and reports whether it has. Such a command holds nothing unknown,
// and shares no memory with raw.
func Decode(raw []byte, c *tablepb.Command) bool {
	var outer, f flat.Fields
	if !outer.Read(raw, 1<<fieldTable, 1<<fieldMove|1<<fieldDeadline) {
		return false
	}
	switch move, deadline := outer.Bytes[fieldMove], outer.Bytes[fieldDeadline]; {
	case move != nil && deadline == nil && f.Read(move, 1<<1|1<<2|1<<3|1<<4|1<<8|1<<9|1<<10, 1<<5|1<<7):
		c.Body = &tablepb.Command_Move{Move: &tablepb.Move{
			Player: f.Uint[1], Epoch: f.Uint[2], Number: f.Uint[3], Prompt: f.Uint[4], Move: clone(f.Bytes[5]), Nonce: clone(f.Bytes[7]),
			Hand: uint32(f.Uint[8]), Ready: uint32(f.Uint[9]), LagMs: uint32(f.Uint[10]),
		}}
	case deadline != nil && move == nil && f.Read(deadline, 1<<1|1<<2|1<<3, 0):
		c.Body = &tablepb.Command_Deadline{Deadline: &tablepb.Deadline{Seat: uint32(f.Uint[1]), Prompt: f.Uint[2], Timer: f.Uint[3]}}
	default:
		return false
	}
	c.Table = outer.Uint[fieldTable]
	return true
}

// DecodeRequest is Decode for a client's answer to a prompt.
func DecodeRequest(payload []byte, m *wirepb.MoveRequest) bool {
	var f flat.Fields
	if !f.Read(payload, 1<<1|1<<2, 1<<3) {
		return false
	}
	m.Number, m.Prompt, m.Move = f.Uint[1], f.Uint[2], clone(f.Bytes[3])
	return true
}

// clone returns nil for an empty field, as protobuf does.
func clone(b []byte) []byte { return append([]byte(nil), b...) }
