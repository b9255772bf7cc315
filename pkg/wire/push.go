package wire

import (
	"encoding/binary"
	"math"

	"google.golang.org/protobuf/encoding/protowire"

	"teahouse/pkg/wire/flat"
	"teahouse/pkg/wire/wirepb"
)

// Field numbers of Envelope and Push. A gateway writes more pushes than anything else, so it encodes them
// without reflection, which takes a quarter of the time and allocates nothing.
const (
	envelopePush protowire.Number = 7

	pushKind    protowire.Number = 1
	pushTable   protowire.Number = 2
	pushNumber  protowire.Number = 3
	pushPayload protowire.Number = 4
	pushTime    protowire.Number = 5
	pushCoding  protowire.Number = 6
)

// Push is a wirepb.Push as a plain value.
type Push struct {
	Kind          wirepb.Push_Kind
	Table, Number uint64
	Payload       []byte
	TimeMs        uint64
	Coding        wirepb.Push_Coding
}

func (p *Push) inner() int {
	return flat.SizeUint(uint64(p.Kind)) + flat.SizeUint(p.Table) + flat.SizeUint(p.Number) + flat.SizeBytes(p.Payload) + flat.SizeUint(p.TimeMs) +
		flat.SizeUint(uint64(p.Coding))
}

// Size returns the encoded length of an Envelope that holds the push.
func (p *Push) Size() int { return flat.SizeMessage(p.inner()) }

// Append appends an Envelope that holds the push, without a frame header.
func (p *Push) Append(dst []byte) []byte {
	dst = flat.AppendHead(dst, envelopePush, p.inner())
	dst = flat.AppendUint(dst, pushKind, uint64(p.Kind))
	dst = flat.AppendUint(dst, pushTable, p.Table)
	dst = flat.AppendUint(dst, pushNumber, p.Number)
	dst = flat.AppendBytes(dst, pushPayload, p.Payload)
	dst = flat.AppendUint(dst, pushTime, p.TimeMs)
	return flat.AppendUint(dst, pushCoding, uint64(p.Coding))
}

// AppendPush is AppendEnvelope for a push. It appends the same bytes.
func AppendPush(dst []byte, p Push) ([]byte, error) {
	size := p.Size()
	if uint64(size) > math.MaxUint32 {
		return dst, &FrameTooLong{Announced: math.MaxUint32, Max: math.MaxUint32}
	}
	return p.Append(binary.BigEndian.AppendUint32(dst, uint32(size))), nil
}
