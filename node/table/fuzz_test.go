package table_test

import (
	"bytes"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/node/table/tabletest"
	"teahouse/pkg/wire/wirepb"
)

// FuzzRestore restores hostile snapshots, and plays on with those that are accepted: no command makes the table panic or brings it into a
// state that a snapshot cannot restore.
func FuzzRestore(f *testing.F) {
	r := newRig(f, ``, 2)
	f.Add(state(f, r.table))
	r.attachAll()
	f.Add(state(f, r.table))
	r.finishHand()
	f.Add(state(f, r.table))
	f.Add([]byte{})
	f.Fuzz(func(t *testing.T, snapshot []byte) {
		tb, err := table.Restore(snapshot, games)
		if err != nil {
			return
		}
		for i, c := range []*tablepb.Command{
			attachCommand(11, 1, 3), tookOver, moveCommand(11, 1, 1, 3, 1), autoCommand(12, 1, wirepb.AutoPlay_AUTO_ON), freed, settledCommand(1), detachCommand(0, 1),
		} {
			raw, err := proto.Marshal(c)
			if err != nil {
				t.Fatal(err)
			}
			tb.Apply(table.Entry{NowMS: 1000 + 20_000*uint64(i), Term: 1, Room: 1, Command: c, Raw: raw})
			again, err := table.Restore(state(t, tb), games)
			if err != nil || !bytes.Equal(state(t, tb), state(t, again)) {
				t.Fatalf("after %v: %v", c, err)
			}
		}
	})
}

// FuzzReplay replays malformed archives, such as a reader of the database may find.
func FuzzReplay(f *testing.F) {
	r := newRig(f, `{"turns":3}`, 1)
	r.attachAll()
	r.finishHand()
	result, ok := r.table.Result(1)
	if !ok {
		f.Fatal("no result")
	}
	f.Add(result.Archive)
	f.Fuzz(func(t *testing.T, archive []byte) {
		streams, err := table.Replay(archive, tabletest.Game{}, func(_ *wirepb.ArchiveEntry, tb *table.Table) {
			for seat := range tb.Message().GetSeats() {
				tb.Events(seat, 0)
			}
		})
		if (err == nil) != (len(streams) > 0) {
			t.Errorf("%d streams, %v", len(streams), err)
		}
	})
}
