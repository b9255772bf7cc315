package state

import (
	"testing"

	"pgregory.net/rapid"

	"teahouse/node/table/tablepb"
)

// When many tables lose their players at once, only a few advance at a time, so that they do not delay other tables. All of them finish.
func TestDesertedTablesTakeTurns(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		r := newReplica()
		r.apply(t, 0, &tablepb.Command{Body: &tablepb.Command_TookOver{TookOver: &tablepb.TookOver{UnsettledBound: 1 << 20}}})
		tables := rapid.Uint64Range(1, 80).Draw(t, "tables")
		for seq := uint64(1); seq <= tables; seq++ {
			c := createCommand(seq, "")
			spec := c.GetCreate().GetSpec()
			for i, s := range spec.Seats {
				s.Player = seq*10 + uint64(i)
			}
			spec.Game, c.GetCreate().GetTiming().DesertedMs = "tiny", 3
			r.apply(t, 0, c)
		}
		played, began := 0, uint64(0)
		for {
			due, ok := r.deadlines.next()
			if !ok {
				break
			}
			var commands []*tablepb.Command
			steps, was := 0, r.deserted
			for _, id := range r.deadlines.due(due, 1000) {
				tb := r.Table(id)
				for _, d := range tb.Due(due) {
					if d.GetDeserted() {
						steps++
					}
					commands = append(commands, &tablepb.Command{Table: uint64(tb.ID()), Body: &tablepb.Command_Deadline{Deadline: d}})
				}
			}
			if was == int(tables) {
				if began == 0 {
					began = r.Now()
				}
				if played += steps; played > 2*int(tables)+int(due-began)/4 {
					t.Fatalf("%d steps of %d tables in %d ms", played, tables, due-began)
				}
			}
			r.apply(t, due-r.Now(), commands...)
		}
		if r.deserted != 0 || r.unsettled != 3*int(tables) {
			t.Fatalf("%d tables are still played, %d hands are over", r.deserted, r.unsettled)
		}
	})
}
