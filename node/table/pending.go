package table

import (
	"slices"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
)

// pending holds the finished hands that are not settled.
type pending struct {
	facts
	list []*tablepb.Pending // oldest first; snapshots share the array, so existing elements are never modified
}

// find returns an unsettled hand, or nil.
func (pd *pending) find(hand uint32) *tablepb.Pending {
	for _, p := range pd.list {
		if p.GetHand() == hand {
			return p
		}
	}
	return nil
}

// remove removes a hand that has been settled.
func (pd *pending) remove(hand uint32) {
	pd.list = slices.DeleteFunc(slices.Clone(pd.list), func(p *tablepb.Pending) bool { return p.GetHand() == hand })
}

// size returns the bytes of the hands' archives.
func (pd *pending) size() (bytes int) {
	for _, p := range pd.list {
		bytes += len(p.GetArchive())
	}
	return bytes
}

// last returns the newest unsettled hand; 0 = there is none.
func (pd *pending) last() uint32 {
	if len(pd.list) == 0 {
		return 0
	}
	return pd.list[len(pd.list)-1].GetHand()
}

// mayDeal reports whether the shard and the table have room for another unsettled hand. room is Entry.Room.
func (pd *pending) mayDeal(room int) bool {
	exempt := pd.policy.Sleeps && pd.secret != nil
	shardHasRoom := room > 0 || exempt
	tableHasRoom := pd.size() < budget.Record || !pd.enforced()
	return shardHasRoom && tableHasRoom
}

// awaitsChange reports whether an unsettled hand changes a player's inventory. The player is not freed before that, so that the next
// table reads the change.
func (pd *pending) awaitsChange(player game.PlayerID) bool {
	for _, p := range pd.list {
		for i, change := range p.GetInventoryChanges() {
			if len(change) > 0 && pd.playerIn(p, i) == player {
				return true
			}
		}
	}
	return false
}

// playerIn returns the player of a seat in an unsettled hand.
func (pd *pending) playerIn(p *tablepb.Pending, seat int) game.PlayerID {
	if pd.roster != nil {
		return game.PlayerID(p.GetSeats()[seat].GetPlayer())
	}
	return pd.seats[seat].player
}

// A player who leaves early is freed at once, but is unsettled while the table may still change the player's inventory. The
// coordinator gives an unsettled player no other live table of the game. The table's last message ends that wait, because a seat is
// dealt into every hand of its round. An open table ends it earlier, once the stay's last hand is settled.

// leavesUnsettled reports whether a player that is being freed has to wait. For a correspondence match the coordinator decides that,
// because only it knows whether the match holds inventories.
func (pd *pending) leavesUnsettled(s *seat) bool {
	if !pd.policy.BindingChanges || pd.Correspondence() {
		return false
	}
	return pd.roster == nil || pd.mayChange(s.player)
}

// mayChange reports whether the open hand or an unsettled one may change a player's inventory.
func (pd *pending) mayChange(player game.PlayerID) bool {
	dealtIn := pd.seats.index(player) >= 0 && pd.phase == tablepb.Phase_PLAYING
	return dealtIn || pd.awaitsChange(player)
}

// settledStays returns a message to the coordinator for each stay whose player need wait no longer.
func (pd *pending) settledStays() (all []*linkpb.TableEnded) {
	if pd.roster == nil {
		return nil
	}
	for _, f := range pd.roster.state.Unsettled {
		if !pd.mayChange(game.PlayerID(f.Player)) {
			all = append(all, &linkpb.TableEnded{Table: uint64(pd.id), Continues: true, Players: []uint64{f.Player}, Tickets: []uint64{f.Ticket}})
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

// returnsUnsettled reports whether a player's earlier stay at this table may still change the inventory that the new stay is to read.
func (pd *pending) returnsUnsettled(s *seat) bool {
	return pd.policy.BindingChanges && pd.mayChange(s.player)
}
