package state

import (
	"maps"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/node/table/tabletest"
	"teahouse/pkg/game"
)

// The deadline heap gives the same results as a scan of all tables.
func TestDeadlinesMatchAWalk(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		d := newDeadlines()
		due := make(map[game.TableID]uint64)
		for range rapid.IntRange(1, 100).Draw(rt, "steps") {
			id := tableID(rapid.Uint64Range(1, 20).Draw(rt, "table"))
			if rapid.IntRange(0, 3).Draw(rt, "remove") == 0 {
				d.remove(id)
				delete(due, id)
			} else {
				tb := tableDueAt(rt, id, rapid.Uint64Range(1, 50).Draw(rt, "due"))
				d.remove(id) // tb may replace a table with the same id
				d.set(tb)
				due[id], _ = tb.NextDeadline()
			}
			now := rapid.Uint64Range(0, 60).Draw(rt, "now")
			var want []game.TableID
			for id, at := range due {
				if at <= now {
					want = append(want, id)
				}
			}
			got := d.due(now, 100)
			slices.Sort(want)
			slices.Sort(got)
			if !slices.Equal(want, got) {
				rt.Fatalf("due at %d: %v, want %v", now, got, want)
			}
			first, ok := d.next()
			if ok != (len(due) > 0) || ok && first != slices.Min(slices.Collect(maps.Values(due))) {
				rt.Fatalf("next is %d, %t of %v", first, ok, due)
			}
		}
	})
}

func tableDueAt(rt *rapid.T, id game.TableID, due uint64) *table.Table {
	spec := createCommand(1, "").GetCreate().GetSpec()
	spec.Table = uint64(id)
	tb, err := table.New(tabletest.Game{}, &tablepb.Create{Spec: spec, Timing: &tablepb.Timing{AttachMs: uint32(due)}}, 0)
	if err != nil {
		rt.Fatal(err)
	}
	return tb
}
