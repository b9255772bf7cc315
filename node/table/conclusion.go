package table

import (
	"slices"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/wire/wirepb"
)

// Over reports whether the round will deal no further hand: it has played its last one, was voided, or has closed.
func (t *Table) Over() bool { return t.phase >= tablepb.Phase_SETTLING }

// voidWithReason voids the round and gives the players a reason. It needs cluster level 11.
func (t *Table) voidWithReason(reason string) {
	t.reason, t.cmd.out.Ended = reason, reason
	t.keepFinalView()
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
func (t *Table) keepFinalView() {
	if t.play == nil || !t.policy.FullContract {
		return
	}
	if view := t.play.View(game.Public); len(view) <= budget.View {
		t.finalView = slices.Clone(view) // copy, so that a script's view does not keep its whole frame in memory
	}
}

// Conclusion returns why the round is over, the game's last public view, and the idempotency key with which a backend created the table.
// The first two are empty until the round is over, and at a table that is not Declared. A round that a fault has voided has no view.
func (t *Table) Conclusion() (ending wirepb.Ending, view []byte, key string) {
	switch {
	case !t.Over() || !t.policy.FullContract:
		return wirepb.Ending_ENDING_UNSPECIFIED, nil, t.key
	case t.voided:
		return wirepb.Ending_ENDING_VOIDED, t.finalView, t.key
	}
	return t.ending, t.finalView, t.key
}

// conclude adds the round's ending, final view, places and rating status to a view, if the table has a policy (see Declared).
func (t *Table) conclude(v *wirepb.TableView) {
	if t.policy.FullContract {
		v.Ending, v.FinalView, _ = t.Conclusion()
		v.Places, v.LostOnTime, v.SeatResults = t.places(), t.lostOnTime(), t.seatResults()
		v.Unrated, v.UnratedReason = t.showsUnrated(), t.shownUnratedReason()
	}
}
