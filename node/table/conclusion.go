package table

import (
	"slices"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/wire/wirepb"
)

// voidWithReason voids the round and gives the players a reason. It needs cluster level 11.
func (t *Table) voidWithReason(reason string) {
	t.reason, t.cmd.out.Ended = reason, reason
	t.results.keepFinalView(t.play)
	t.void("")
}

// applyEnd applies an End command. Repeating one succeeds.
func (t *Table) applyEnd(e *tablepb.End) error {
	switch {
	case !t.Over() && len(e.GetFault()) > 0:
		t.reason = e.GetReason()
		t.void(string(e.GetFault()))
	case !t.Over():
		t.voidWithReason(e.GetReason())
	case t.reason != e.GetReason():
		return game.Errorf(wirepb.Code_TABLE_GONE, "the round is already over")
	}
	return nil
}

// keepFinalView stores the public view, because a replica may have to settle the round without its game.
func (rs *results) keepFinalView(h game.Hand) {
	if h == nil || !rs.policy.FullContract {
		return
	}
	if view := h.View(game.Public); len(view) <= budget.View {
		rs.finalView = slices.Clone(view) // copy, so that a script's view does not keep its whole frame in memory
	}
}

// Conclusion returns why the round is over, the game's last public view, and the idempotency key with which a backend created the table.
// The first two are empty until the round is over, and at a table that is not Declared. A round that a fault has voided has no view.
func (t *Table) Conclusion() (ending wirepb.Ending, view []byte, key string) {
	return t.results.conclusion()
}

func (rs *results) conclusion() (ending wirepb.Ending, view []byte, key string) {
	switch {
	case !rs.Over() || !rs.policy.FullContract:
		return wirepb.Ending_ENDING_UNSPECIFIED, nil, rs.key
	case rs.voided:
		return wirepb.Ending_ENDING_VOIDED, rs.finalView, rs.key
	}
	return rs.ending, rs.finalView, rs.key
}

// conclude adds the round's ending, final view, places and rating status to a view, if the table has a policy (see Declared).
func (rs *results) conclude(v *wirepb.TableView) {
	if rs.policy.FullContract {
		v.Ending, v.FinalView, _ = rs.conclusion()
		v.Places, v.LostOnTime, v.SeatResults = rs.places(), rs.lostOnTime(), rs.seatResults()
		v.Unrated, v.UnratedReason = rs.showsUnrated(), rs.shownUnratedReason()
	}
}
