package state

import (
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/cluster/versions/versionstest"
)

// The fast path for frequent commands gives the same answer as versions.Unknown.
func TestUnknownCommands(t *testing.T) {
	tried := 0
	for where, m := range versionstest.Newer(&tablepb.Command{Table: uint64(tableID(1))}) {
		tried++
		cmd := m.(*tablepb.Command)
		if create := cmd.GetCreate(); create != nil {
			create.Refuse = "so that its game does not matter"
		}
		if got, want := Games(nil).unknown(cmd) != "", versions.Unknown(cmd) != ""; got != want || !got {
			t.Errorf("%s: unknown %v, as a whole %v", where, got, want)
		}
	}
	if tried < 12 {
		t.Errorf("only %d places", tried)
	}
	// The fast path does not descend into these messages, so they must have no message or enum
	// fields other than those that it checks explicitly.
	for _, m := range []proto.Message{&tablepb.Batch{}, &tablepb.Move{}, &tablepb.Bot{}, &tablepb.Deadline{}, &tablepb.Attach{}} {
		fields := m.ProtoReflect().Descriptor().Fields()
		for i := range fields.Len() {
			f := fields.Get(i)
			checked := f.Name() == "auto_play" || f.Name() == "action"
			if nested := f.Message() != nil || f.Enum() != nil; nested && !checked {
				t.Errorf("%s: the fast path does not check this field", f.FullName())
			}
		}
	}
}
