package movecodec

import (
	"bytes"
	"testing"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/wire/wirepb"
)

func marshal(t testing.TB, m proto.Message) []byte {
	t.Helper()
	b, err := proto.MarshalOptions{Deterministic: true}.Marshal(m)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func command(m *tablepb.Move) *tablepb.Command {
	return &tablepb.Command{Table: 1 << 50, Body: &tablepb.Command_Move{Move: m}}
}

// growing returns an empty message, and copies with one more field set each, so a field that is added to the type is tested too.
func growing[M proto.Message](m M) []M {
	all := []M{proto.CloneOf(m)}
	fields := m.ProtoReflect().Descriptor().Fields()
	for i := range fields.Len() {
		f := fields.Get(i)
		values := map[protoreflect.Kind]any{
			protoreflect.Uint64Kind: 1<<63 + uint64(i), protoreflect.Uint32Kind: 1<<31 + uint32(i), protoreflect.BoolKind: true,
			protoreflect.EnumKind: protoreflect.EnumNumber(-1), protoreflect.BytesKind: bytes.Repeat([]byte{byte(i)}, 200),
		}
		m.ProtoReflect().Set(f, protoreflect.ValueOf(values[f.Kind()]))
		all = append(all, proto.CloneOf(m))
	}
	return all
}

func TestEncodeHasTheBytesOfProtobuf(t *testing.T) {
	for _, m := range growing(new(tablepb.Move)) {
		if got, want := Encode(1<<50, m), marshal(t, command(m)); !bytes.Equal(got, want) {
			t.Errorf("%v: %x, want %x", m, got, want)
		}
		got := EncodeWithoutLag(1<<50, m)
		m.LagMs = 0
		if want := marshal(t, command(m)); !bytes.Equal(got, want) {
			t.Errorf("%v without lag: %x, want %x", m, got, want)
		}
	}
	for _, m := range growing(new(wirepb.MoveReply)) {
		if got, want := EncodeReply(m.NextNumber), marshal(t, m); !bytes.Equal(got, want) {
			t.Errorf("%v: %x, want %x", m, got, want)
		}
	}
}

func FuzzDecode(f *testing.F) {
	usual := marshal(f, command(&tablepb.Move{Player: 1, Epoch: 2, Number: 3, Prompt: 4, Move: []byte{5}, Nonce: []byte{7}, Hand: 8, Ready: 9, LagMs: 10}))
	if !Decode(usual, new(tablepb.Command)) {
		f.Error("a usual move is left to protobuf")
	}
	f.Add(usual)
	f.Add(usual[:len(usual)-1])
	f.Add(bytes.Repeat(usual, 2))
	for _, m := range growing(new(tablepb.Move)) {
		f.Add(marshal(f, command(m)))
	}
	for _, d := range growing(new(tablepb.Deadline)) {
		deadline := marshal(f, &tablepb.Command{Table: 1, Body: &tablepb.Command_Deadline{Deadline: d}})
		f.Add(deadline)
		f.Add(append(deadline, usual...))
	}
	for _, m := range growing(new(wirepb.MoveRequest)) {
		f.Add(marshal(f, m))
	}
	f.Fuzz(func(t *testing.T, raw []byte) {
		compare(t, raw, Decode, new(tablepb.Command), new(tablepb.Command))
		compare(t, raw, DecodeRequest, new(wirepb.MoveRequest), new(wirepb.MoveRequest))
	})
}

// compare checks that decode either gives the same message as protobuf or declines the input.
func compare[M proto.Message](t *testing.T, raw []byte, decode func([]byte, M) bool, got, want M) {
	scratch := bytes.Clone(raw)
	if decode(scratch, got) {
		if err := proto.Unmarshal(raw, want); err != nil || versions.Unknown(want) != "" {
			t.Fatalf("%x is accepted: %v %s", raw, err, versions.Unknown(want))
		}
	}
	clear(scratch)
	if !proto.Equal(got, want) {
		t.Errorf("%x is read as %v, want %v", raw, got, want)
	}
}
