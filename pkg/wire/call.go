package wire

import (
	"bytes"
	"unicode/utf8"

	"teahouse/pkg/wire/flat"
	"teahouse/pkg/wire/wirepb"
)

// Field numbers of Envelope, Call and Reply, which a gateway encodes and decodes without reflection, like pushes.
const (
	envelopeCall, envelopeReply = 5, 6

	callID, callMethod, callTable, callPayload    = 1, 2, 3, 4
	replyID, replyCode, replyDetail, replyPayload = 1, 2, 3, 4
)

// parseCall is the fast path of ParseEnvelope for an ordinary Call. It returns nil for anything else.
func parseCall(body []byte) *wirepb.Envelope {
	var outer, f flat.Fields
	if !outer.Read(body, 0, 1<<envelopeCall) || outer.Bytes[envelopeCall] == nil ||
		!f.Read(outer.Bytes[envelopeCall], 1<<callID|1<<callTable, 1<<callMethod|1<<callPayload) || !utf8.Valid(f.Bytes[callMethod]) {
		return nil
	}
	all := &struct { // one allocation for all three
		envelope wirepb.Envelope
		body     wirepb.Envelope_Call
		call     wirepb.Call
	}{call: wirepb.Call{Id: f.Uint[callID], Method: string(f.Bytes[callMethod]), Table: f.Uint[callTable], Payload: bytes.Clone(f.Bytes[callPayload])}}
	all.envelope.Body, all.body.Call = &all.body, &all.call
	return &all.envelope
}

// Reply is a wirepb.Reply as a plain value. Detail has to be UTF-8.
type Reply struct {
	ID      uint64
	Code    wirepb.Code
	Detail  string
	Payload []byte
}

func (r *Reply) inner() int {
	return flat.SizeUint(r.ID) + flat.SizeUint(uint64(r.Code)) + flat.SizeBytes(r.Detail) + flat.SizeBytes(r.Payload)
}

// Size returns the encoded length of an Envelope that holds the reply.
func (r *Reply) Size() int { return flat.SizeMessage(r.inner()) }

// Append appends an Envelope that holds the reply, without a frame header.
func (r *Reply) Append(dst []byte) []byte {
	dst = flat.AppendHead(dst, envelopeReply, r.inner())
	dst = flat.AppendUint(dst, replyID, r.ID)
	dst = flat.AppendUint(dst, replyCode, uint64(r.Code))
	dst = flat.AppendBytes(dst, replyDetail, r.Detail)
	return flat.AppendBytes(dst, replyPayload, r.Payload)
}
