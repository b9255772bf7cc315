package table

import (
	"slices"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

// A player who leaves early is freed at once, but is unsettled while the table may still change the player's inventory. The
// coordinator gives an unsettled player no other live table of the game. The table's last message ends that wait, because a seat is
// dealt into every hand of its round. An open table ends it earlier, once the stay's last hand is settled.

// leavesUnsettled reports whether a player that is being freed has to wait. A correspondence match may take weeks, so it delays no
// live table.
func (t *Table) leavesUnsettled(s *seat) bool {
	if !t.policy.BindingChanges || t.Correspondence() {
		return false
	}
	return t.roster == nil || t.mayChange(s.player)
}

// mayChange reports whether the open hand or an unsettled one may change a player's inventory.
func (t *Table) mayChange(player game.PlayerID) bool {
	_, _, err := t.seatOf(uint64(player))
	dealtIn := err == nil && t.phase == tablepb.Phase_PLAYING
	return dealtIn || t.awaitsChange(player)
}

// settledStays returns a message to the coordinator for each stay whose player need wait no longer.
func (t *Table) settledStays() (all []*linkpb.TableEnded) {
	if t.roster == nil {
		return nil
	}
	for _, f := range t.roster.state.Unsettled {
		if !t.mayChange(game.PlayerID(f.Player)) {
			all = append(all, &linkpb.TableEnded{Table: uint64(t.id), Continues: true, Players: []uint64{f.Player}, Tickets: []uint64{f.Ticket}})
		}
	}
	return all
}

// noteFreed records whether the coordinator regards the player of a stay as unsettled.
func (r *roster) noteFreed(f *tablepb.Freed) {
	if r == nil {
		return
	}
	sameStay := func(old *tablepb.Freed) bool { return old.Player == f.GetPlayer() && old.Ticket == f.GetTicket() }
	r.state.Unsettled = slices.DeleteFunc(r.state.Unsettled, sameStay)
	if f.GetUnsettled() {
		r.state.Unsettled = append(r.state.Unsettled, f)
	}
}
