package state

import (
	"cmp"
	"slices"

	"teahouse/node/table"
	"teahouse/node/table/creation"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// An arrival (players who join an open table) takes a number from the same sequence as table creations, so the log confirms or refuses
// it exactly once. A replica that has quarantined the table cannot decide, and confirms: as leader it ends the round, which frees every
// player.

// arrive applies a Create command that adds players to an existing open table.
func (st *State) arrive(term uint64, id game.TableID, c *tablepb.Create) (*table.Table, table.Output) {
	spec := c.GetSpec()
	out, fresh := st.takeNumber(id, spec)
	var t *table.Table
	if target := game.TableID(spec.GetArrival().GetTable()); st.live[target] {
		t = st.tables[target]
	}
	switch {
	case !fresh && out.Reply.Code != wirepb.Code_OK:
		return nil, out
	case creation.KindOf(spec).IsTombstone():
		if fresh {
			st.refuse(id, "withdrawn", false)
		}
		return t, st.withdraw(term, t, spec.GetArrival())
	case !fresh:
		return nil, out
	case t == nil:
		return nil, st.refuse(id, "the table is over", true)
	case c.GetRefuse() != "":
		return nil, st.refuse(id, c.GetRefuse(), c.GetPermanent())
	}
	arrival := &tablepb.Arrive{Arrival: spec.GetArrival(), Key: spec.GetKey()}
	out = st.applyDerived(t, term, &tablepb.Command{Body: &tablepb.Command_Arrive{Arrive: arrival}})
	st.came = append(st.came, t.ID())
	if r := out.Reply; r != nil && r.Code != wirepb.Code_OK {
		out.Reply = st.refuse(id, r.Detail, r.Code == wirepb.Code_TABLE_GONE).Reply
	} else {
		out.Reply = created(false, "", false).Reply
	}
	return t, out
}

// withdraw removes an arrival's players from the table, because the coordinator has freed them. t may be nil.
func (st *State) withdraw(term uint64, t *table.Table, a *linkpb.Arrival) table.Output {
	all := created(true, "withdrawn", false)
	if t == nil || !t.ChangesSeats() {
		return all
	}
	for _, s := range a.GetSeats() {
		forfeit := &linkpb.Forfeit{Player: s.GetPlayer(), Ticket: s.GetTicket()}
		out := st.applyDerived(t, term, &tablepb.Command{Body: &tablepb.Command_Forfeit{Forfeit: forfeit}})
		all.Pushes, all.Void = append(all.Pushes, out.Pushes...), cmp.Or(all.Void, out.Void)
	}
	return all
}

// applyDerived applies a command that is derived from a logged one. Every replica computes the reply, not only the leader.
func (st *State) applyDerived(t *table.Table, term uint64, c *tablepb.Command) (out table.Output) {
	c.Table = uint64(t.ID())
	st.applyTable(t, term, c, nil, false, func(_ *table.Table, o table.Output) {
		out = o
		out.Pushes = slices.Clone(o.Pushes) // applyTable takes its buffer back
	})
	return out
}
