package client

import (
	"bytes"
	"encoding/binary"
	"unicode/utf8"

	"google.golang.org/protobuf/encoding/protowire"

	"teahouse/pkg/wire"
	"teahouse/pkg/wire/flat"
	"teahouse/pkg/wire/wirepb"
)

// Field numbers of Envelope. These five messages are nearly all of a client's traffic, so they are coded without reflection.
// The fuzz test compares the results with protobuf's.
const envelopePing, envelopePong, envelopeCall, envelopeReply, envelopePush = 3, 4, 5, 6, 7

// appendEnvelope is wire.AppendEnvelope with a fast path for Ping and Call.
func appendEnvelope(dst []byte, e *wirepb.Envelope) ([]byte, error) {
	if p := e.GetPing(); p != nil {
		return flat.AppendUint(appendHead(dst, envelopePing, flat.SizeUint(p.Nonce)), 1, p.Nonce), nil
	}
	c := e.GetCall()
	if c == nil || !utf8.ValidString(c.Method) {
		return wire.AppendEnvelope(dst, e)
	}
	dst = appendHead(dst, envelopeCall, flat.SizeUint(c.Id)+flat.SizeBytes(c.Method)+flat.SizeUint(c.Table)+flat.SizeBytes(c.Payload))
	dst = flat.AppendUint(dst, 1, c.Id)
	dst = flat.AppendBytes(dst, 2, c.Method)
	dst = flat.AppendUint(dst, 3, c.Table)
	return flat.AppendBytes(dst, 4, c.Payload), nil
}

// appendHead starts a frame whose Envelope holds a message of that size.
func appendHead(dst []byte, field protowire.Number, size int) []byte {
	return flat.AppendHead(binary.BigEndian.AppendUint32(dst, uint32(flat.SizeMessage(size))), field, size)
}

// parseEnvelope is wire.ParseEnvelope with a fast path for the common messages.
func parseEnvelope(body []byte) (*wirepb.Envelope, error) {
	if e := parseCommon(body); e != nil {
		return e, nil
	}
	return wire.ParseEnvelope(body)
}

// parseCommon returns nil for anything but a plain push, a reply without detail, or a pong. Each result is one allocation, besides its payload.
func parseCommon(body []byte) *wirepb.Envelope {
	field, kind, n := protowire.ConsumeTag(body)
	if n < 0 || kind != protowire.BytesType {
		return nil
	}
	inner, m := protowire.ConsumeBytes(body[n:])
	if n+m != len(body) {
		return nil
	}
	var f flat.Fields
	switch {
	case field == envelopePush && f.Read(inner, 1<<1|1<<2|1<<3|1<<5, 1<<4):
		all := new(envelope[wirepb.Envelope_Push, wirepb.Push])
		p := &all.message
		p.Kind, p.Table, p.Number, p.Payload, p.TimeMs = wirepb.Push_Kind(f.Uint[1]), f.Uint[2], f.Uint[3], bytes.Clone(f.Bytes[4]), f.Uint[5]
		all.Body, all.oneof.Push = &all.oneof, p
		return &all.Envelope
	case field == envelopeReply && f.Read(inner, 1<<1|1<<2, 1<<4):
		all := new(envelope[wirepb.Envelope_Reply, wirepb.Reply])
		r := &all.message
		r.Id, r.Code, r.Payload = f.Uint[1], wirepb.Code(f.Uint[2]), bytes.Clone(f.Bytes[4])
		all.Body, all.oneof.Reply = &all.oneof, r
		return &all.Envelope
	case field == envelopePong && f.Read(inner, 1<<1|1<<2, 0):
		all := new(envelope[wirepb.Envelope_Pong, wirepb.Pong])
		all.message.Nonce, all.message.TimeMs = f.Uint[1], f.Uint[2]
		all.Body, all.oneof.Pong = &all.oneof, &all.message
		return &all.Envelope
	}
	return nil
}

// envelope is an Envelope together with the storage for its body.
type envelope[Oneof, Message any] struct {
	wirepb.Envelope
	oneof   Oneof
	message Message
}
