package client

import (
	"bytes"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

func FuzzCodecAgreesWithProtobuf(f *testing.F) {
	for _, e := range []*wirepb.Envelope{
		{Body: &wirepb.Envelope_Push{Push: &wirepb.Push{Kind: wirepb.Push_EVENT, Table: 1 << 40, Number: 300, Payload: []byte("event"), TimeMs: 1 << 41}}},
		{Body: &wirepb.Envelope_Push{Push: &wirepb.Push{Coding: wirepb.Push_BASE.Enum()}}},
		{Body: &wirepb.Envelope_Reply{Reply: &wirepb.Reply{Id: 9, Code: wirepb.Code_AT_TABLE, Payload: []byte("reply")}}},
		{Body: &wirepb.Envelope_Reply{Reply: &wirepb.Reply{Id: 9, Detail: "why"}}},
		{Body: &wirepb.Envelope_Pong{Pong: &wirepb.Pong{Nonce: 3, TimeMs: 4}}},
		{Body: &wirepb.Envelope_Ping{Ping: &wirepb.Ping{Nonce: 200}}},
		{Body: &wirepb.Envelope_Ping{Ping: &wirepb.Ping{}}},
		{Body: &wirepb.Envelope_Call{Call: &wirepb.Call{Id: 1, Method: "table.move", Table: 2, Payload: make([]byte, 200)}}},
	} {
		body, err := proto.Marshal(e)
		if err != nil {
			f.Fatal(err)
		}
		f.Add(body)
		f.Add(body[:len(body)-1])
		f.Add(append(bytes.Clone(body), body...))
	}
	f.Fuzz(func(t *testing.T, body []byte) {
		want, wantErr := wire.ParseEnvelope(body)
		input := bytes.Clone(body)
		got, err := parseEnvelope(input)
		clear(input) // the result must not alias the input
		if (err == nil) != (wantErr == nil) || !proto.Equal(got, want) {
			t.Fatalf("parsed %v, %v; want %v, %v", got, err, want, wantErr)
		}
		known := new(wirepb.Envelope)
		if (proto.UnmarshalOptions{DiscardUnknown: true}).Unmarshal(body, known) != nil {
			return
		}
		frame, _ := appendEnvelope([]byte("before"), known)
		if wantFrame, _ := wire.AppendEnvelope([]byte("before"), known); !bytes.Equal(frame, wantFrame) {
			t.Fatalf("encoded %x, want %x", frame, wantFrame)
		}
	})
}
