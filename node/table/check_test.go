package table_test

import (
	"testing"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game/typed"
)

// The replicas differ only in a hidden part of the game's state.
func TestChecksumCoversTheState(t *testing.T) {
	replica := func(hidden int) *table.Table {
		g := typed.New(typed.Game[int, int, struct{}]{
			Name: "hidden", MinSeats: 1,
			Setup:  func(typed.Table) int { return hidden },
			Active: func(*int, int) bool { return true },
			Move:   func(typed.Table, *int, int, int) error { return nil },
			View:   func(*int, int) struct{} { return struct{}{} },
			Result: func(*int) ([]int64, bool) { return nil, false },
		})
		spec := &linkpb.CreateTable{Table: 1, Secret: make([]byte, 32), Hands: 1, Seats: []*linkpb.Seat{{Player: 1}}}
		tb, err := table.New(g, &tablepb.Create{Spec: spec, Timing: &tablepb.Timing{Checked: true}}, 0)
		if err != nil {
			t.Fatal(err)
		}
		tb.Apply(table.Entry{Term: 1, Room: 1, Command: &tablepb.Command{Body: &tablepb.Command_Attach{Attach: &tablepb.Attach{Player: 1}}}})
		return tb
	}
	for hidden, differs := range []bool{false, true} {
		follower := replica(hidden)
		follower.Apply(table.Entry{Term: 1, Command: replica(0).Checking()})
		if follower.Quarantined() != differs {
			t.Errorf("state %d: quarantined is %t", hidden, !differs)
		}
	}
}
