package table

import (
	"bytes"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/wire/wirepb"
)

// FuzzStored compares the handling of encoded entries with the generated code.
func FuzzStored(f *testing.F) {
	newer := new(wirepb.ArchiveEntry)
	newer.ProtoReflect().SetUnknown([]byte{8 << 3, 1})
	for _, last := range []*wirepb.ArchiveEntry{{}, {Kind: wirepb.ArchiveEntry_RESTORED}, {Kind: 99}, newer} {
		first := &wirepb.ArchiveEntry{Kind: wirepb.ArchiveEntry_MOVE, LogMs: 1 << 40, Term: 2, Seat: 1, Number: 3, Prompt: 4, Command: make([]byte, 200)}
		data := encode(&tablepb.Table{
			Id: 1, Seed: []byte{1}, Entries: []*wirepb.ArchiveEntry{first, last}, NextDealer: 1, Correspondence: &tablepb.Correspondence{Match: 1},
		})
		f.Add(data)
		f.Add(data[:100])
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		want := new(tablepb.Table)
		refusal := proto.Unmarshal(data, want)
		s, err := ReadStored(data)
		if (err == nil) != (refusal == nil) {
			t.Fatalf("%v, want %v", err, refusal)
		}
		if err != nil {
			return
		}
		if !proto.Equal(s.Message(), want) || (versions.Unknown(s.Head) == "") != (versions.Unknown(want) == "") {
			t.Fatalf("%v, want %v", s.Message(), want)
		}
		if s.record.count() == 0 {
			return
		}
		if whole := (record{entries: want.Entries}); s.record.size() != whole.size() || s.record.count() != whole.count() {
			t.Errorf("a record of %d bytes, want %d", s.record.size(), whole.size())
		}
		canonical := versions.Unknown(want) == "" && bytes.Equal(encode(want), data)
		if canonical && !bytes.Equal(encodeWithRecord(s.Head, &s.record), data) {
			t.Error("the encoding differs")
		}
	})
}
