package wire

import (
	"bytes"

	"google.golang.org/protobuf/encoding/protowire"

	"teahouse/pkg/wire/flat"
	"teahouse/pkg/wire/wirepb"
)

// Field numbers of Envelope and Signal, which a gateway encodes and decodes without reflection, like pushes.
const (
	envelopeSignal = 10

	signalValue, signalClear, signalKeep, signalAfter = 1, 2, 3, 4
	signalSeat, signalNumber, signalSeries            = 5, 6, 7
)

// parseSignal is the fast path of ParseEnvelope for a client's ordinary Signal. It returns nil for anything else.
func parseSignal(body []byte) *wirepb.Envelope {
	if len(body) == 0 || uint64(body[0]) != protowire.EncodeTag(envelopeSignal, protowire.BytesType) {
		return nil
	}
	inner, n := protowire.ConsumeBytes(body[1:])
	var f flat.Fields
	if n != len(body)-1 || !f.Read(inner, 1<<signalClear|1<<signalKeep|1<<signalAfter, 1<<signalValue) {
		return nil
	}
	all := &struct { // one allocation for all three
		envelope wirepb.Envelope
		body     wirepb.Envelope_Signal
		signal   wirepb.Signal
	}{signal: wirepb.Signal{
		Value: bytes.Clone(f.Bytes[signalValue]), Clear: f.Uint[signalClear] != 0, Keep: f.Uint[signalKeep] != 0, After: f.Uint[signalAfter],
	}}
	all.envelope.Body, all.body.Signal = &all.body, &all.signal
	return &all.envelope
}

// Signal is a gateway's wirepb.Signal as a plain value.
type Signal struct {
	Value          []byte // empty = a clear
	Seat           uint32
	Number, Series uint64
}

func (s *Signal) clear() uint64 { return protowire.EncodeBool(len(s.Value) == 0) }

func (s *Signal) inner() int {
	return flat.SizeBytes(s.Value) + flat.SizeUint(s.clear()) + flat.SizeUint(uint64(s.Seat)) + flat.SizeUint(s.Number) + flat.SizeUint(s.Series)
}

// Size returns the encoded length of an Envelope that holds the signal.
func (s *Signal) Size() int { return flat.SizeMessage(s.inner()) }

// Append appends an Envelope that holds the signal, without a frame header.
func (s *Signal) Append(dst []byte) []byte {
	dst = flat.AppendHead(dst, envelopeSignal, s.inner())
	dst = flat.AppendBytes(dst, signalValue, s.Value)
	dst = flat.AppendUint(dst, signalClear, s.clear())
	dst = flat.AppendUint(dst, signalSeat, uint64(s.Seat))
	dst = flat.AppendUint(dst, signalNumber, s.Number)
	return flat.AppendUint(dst, signalSeries, s.Series)
}
