package state

import (
	"testing"
	"time"

	"teahouse/node/coordinator/coordpb"
)

// The table limit reaches replicas through the log and snapshots. Lowering it ends no table, and raising it seats those who wait.
func TestTableLimitChanges(t *testing.T) {
	limit := func(n uint32) func(*coordpb.Settings) { return func(s *coordpb.Settings) { s.MaxTables = n } }
	w := newWorld(t, limit(2))
	w.queued(16, "bench")
	for _, step := range []struct{ limit, tables int }{{2, 2}, {1, 2}, {3, 3}, {250_000, 4}} {
		w.one(tookOver(limit(uint32(step.limit))))
		replica, err := Restore(w.bytes())
		if err != nil {
			t.Fatal(err)
		}
		w.State = replica
		w.one(matchWith(1))
		if c := w.Counts(); c.MaxTables != step.limit || c.Pending != step.tables || c.Waiting != 16-4*step.tables {
			t.Errorf("limit %d: %+v, want %d tables", step.limit, c, step.tables)
		}
		o := w.Overview(nil, time.Time{}, 0)
		for i, waiter := range o.waiters {
			if told := o.Progress(waiter.ticket, time.Time{}); !told.Full || int(told.Place) != i+1 {
				t.Errorf("limit %d: player %d in line is told %v", step.limit, i+1, told)
			}
		}
	}
}
