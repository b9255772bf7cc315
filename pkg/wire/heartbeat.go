package wire

import (
	"encoding/binary"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	"teahouse/pkg/wire/flat"
	"teahouse/pkg/wire/wirepb"
)

// Field numbers of Envelope, Ping and Pong. At a human pace most of a client's messages are heartbeats, so they bypass reflection.
const (
	envelopePing, envelopePong = 3, 4

	heartbeatNonce, heartbeatTime = 1, 2
)

// parseHeartbeat is the fast path of ParseEnvelope for an ordinary Ping or Pong. It returns nil for anything else.
func parseHeartbeat(body []byte) *wirepb.Envelope {
	if len(body) < 2 || body[1] >= 0x80 || int(body[1]) != len(body)-2 {
		return nil
	}
	var f flat.Fields
	switch tag := uint64(body[0]); {
	case tag == protowire.EncodeTag(envelopePing, protowire.BytesType) && f.Read(body[2:], 1<<heartbeatNonce, 0):
		all := &struct { // one allocation for all three
			envelope wirepb.Envelope
			body     wirepb.Envelope_Ping
			ping     wirepb.Ping
		}{ping: wirepb.Ping{Nonce: f.Uint[heartbeatNonce]}}
		all.envelope.Body, all.body.Ping = &all.body, &all.ping
		return &all.envelope
	case tag == protowire.EncodeTag(envelopePong, protowire.BytesType) && f.Read(body[2:], 1<<heartbeatNonce|1<<heartbeatTime, 0):
		all := &struct {
			envelope wirepb.Envelope
			body     wirepb.Envelope_Pong
			pong     wirepb.Pong
		}{pong: wirepb.Pong{Nonce: f.Uint[heartbeatNonce], TimeMs: f.Uint[heartbeatTime]}}
		all.envelope.Body, all.body.Pong = &all.body, &all.pong
		return &all.envelope
	}
	return nil
}

// allKnown reports whether an envelope and its heartbeat have no field of a later release, which appendHeartbeat would drop.
func allKnown(e *wirepb.Envelope, heartbeat proto.Message) bool {
	return len(e.ProtoReflect().GetUnknown()) == 0 && len(heartbeat.ProtoReflect().GetUnknown()) == 0
}

// appendHeartbeat appends the frame of a Ping or Pong; field is its number in the Envelope.
func appendHeartbeat(dst []byte, field protowire.Number, nonce, timeMs uint64) []byte {
	size := flat.SizeUint(nonce) + flat.SizeUint(timeMs)
	dst = binary.BigEndian.AppendUint32(dst, uint32(flat.SizeMessage(size)))
	dst = flat.AppendHead(dst, field, size)
	dst = flat.AppendUint(dst, heartbeatNonce, nonce)
	return flat.AppendUint(dst, heartbeatTime, timeMs)
}
