package wire_test

import (
	"bytes"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// FuzzHeads checks the hand-written codec of calls and replies against protobuf.
func FuzzHeads(f *testing.F) {
	for _, e := range []*wirepb.Envelope{
		{Body: &wirepb.Envelope_Call{Call: &wirepb.Call{Id: 1 << 40, Method: "table.move", Table: 7, Payload: []byte("tea")}}},
		{Body: &wirepb.Envelope_Call{Call: &wirepb.Call{}}},
		{Body: &wirepb.Envelope_Reply{Reply: &wirepb.Reply{Id: 300, Code: -1, Detail: "茶", Payload: make([]byte, 200)}}},
		{Body: &wirepb.Envelope_Reply{Reply: &wirepb.Reply{}}},
	} {
		b, err := proto.Marshal(e)
		if err != nil {
			f.Fatal(err)
		}
		f.Add(b)
		f.Add(append(b, 0x2a, 0)) // another Call, which protobuf merges
		f.Add(bytes.Replace(b, []byte("."), []byte{0xff}, 1))
	}
	if n := new(wirepb.Reply).ProtoReflect().Descriptor().Fields().Len(); n != 4 {
		f.Fatalf("a Reply has %d fields, and wire.Reply four", n)
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		want, input := new(wirepb.Envelope), bytes.Clone(b)
		good := proto.Unmarshal(b, want) == nil && want.Body != nil
		got, err := wire.ParseEnvelope(input)
		if clear(input); good != (err == nil) || good && !proto.Equal(got, want) {
			t.Fatalf("read as %v, %v; want %v", got, err, want)
		}
		if r := got.GetReply(); r != nil {
			r.ProtoReflect().SetUnknown(nil)
			theirs, _ := wire.AppendEnvelope(nil, &wirepb.Envelope{Body: got.Body})
			if ours, err := (wire.Binary{}).AppendReply(nil, wire.Reply{ID: r.Id, Code: r.Code, Detail: r.Detail, Payload: r.Payload}); err != nil || !bytes.Equal(ours, theirs) {
				t.Errorf("written as %x, %v; want %x", ours, err, theirs)
			}
		}
	})
}
