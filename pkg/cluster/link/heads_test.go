package link

import (
	"bytes"
	"testing"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
)

// FuzzHeads compares the hand-written codec with package proto. The seeds try each field number alone, including unused ones.
func FuzzHeads(f *testing.F) {
	for number := protowire.Number(1); number < 24; number++ {
		for _, field := range [][]byte{
			protowire.AppendVarint(protowire.AppendTag(nil, number, protowire.VarintType), 1<<63|1<<31|5),
			protowire.AppendFixed64(protowire.AppendTag(nil, number, protowire.Fixed64Type), 7),
			protowire.AppendString(protowire.AppendTag(nil, number, protowire.BytesType), "\x08\x01"), // valid both as a string and as a message
			protowire.AppendString(protowire.AppendTag(nil, number, protowire.BytesType), "\xff"),
		} {
			f.Add(field)
			f.Add(protowire.AppendBytes(protowire.AppendTag(nil, 12, protowire.BytesType), field)) // nested in Request.Family
		}
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		for _, want := range []proto.Message{new(linkpb.Request), new(linkpb.Response), new(linkpb.Push)} {
			got, input := proto.Clone(want), bytes.Clone(b)
			good, err := proto.Unmarshal(b, want) == nil, unmarshal(input, got)
			if clear(input); good != (err == nil) || good && !proto.Equal(got, want) {
				t.Fatalf("%T is read as %v, %v; want %v", want, got, err, want)
			}
			if (proto.UnmarshalOptions{DiscardUnknown: true}).Unmarshal(b, want) != nil {
				continue
			}
			theirs, _ := proto.Marshal(want)
			if ours, err := marshal(nil, want); err != nil || !bytes.Equal(ours, theirs) {
				t.Fatalf("%T is written as %x, %v; want %x", want, ours, err, theirs)
			}
		}
	})
}
