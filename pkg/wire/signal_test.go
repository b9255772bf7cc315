package wire_test

import (
	"bytes"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

func FuzzSignal(f *testing.F) {
	for _, s := range []*wirepb.Signal{{}, {Value: []byte("[1]"), Keep: true, After: 300}, {Clear: true}, {Value: make([]byte, 200), Seat: 3, Number: 300, Series: 1 << 40}} {
		b, _ := proto.Marshal(&wirepb.Envelope{Body: &wirepb.Envelope_Signal{Signal: s}})
		f.Add(b)
		f.Add(b[:len(b)-1])
		f.Add(append(b, 0x52, 2, 0x20, 7)) // another Signal, which protobuf merges
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		want, input := new(wirepb.Envelope), bytes.Clone(b)
		good := proto.Unmarshal(b, want) == nil && want.Body != nil
		got, err := wire.ParseEnvelope(input)
		if clear(input); good != (err == nil) || good && !proto.Equal(got, want) {
			t.Fatalf("read as %v, %v; want %v", got, err, want)
		}
		if s := got.GetSignal(); s != nil {
			s = &wirepb.Signal{Value: s.Value, Clear: len(s.Value) == 0, Seat: s.Seat, Number: s.Number, Series: s.Series}
			theirs, _ := wire.AppendEnvelope(nil, &wirepb.Envelope{Body: &wirepb.Envelope_Signal{Signal: s}})
			if ours := (wire.Binary{}).AppendSignal(nil, wire.Signal{Value: s.Value, Seat: s.Seat, Number: s.Number, Series: s.Series}); !bytes.Equal(ours, theirs) {
				t.Errorf("written as %x, want %x", ours, theirs)
			}
		}
	})
}
