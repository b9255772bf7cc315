package table

import (
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
)

// Matches that began before a game's first spending hand may share an inventory, so a hand can spend an item that is gone. Its player
// then loses the round: a void would let that player escape a loss, and would cost the opponents their win.

// overdraw handles a pending hand that the database has refused because of a seat's change to its inventory. The hand is settled again.
// The round is voided instead if it can have no winner: at an open table, or after all opponents have resigned.
func (t *Table) overdraw(hand uint32, seat int) {
	if t.roster != nil || t.voided || t.results.decided() && !t.seats[seat].Gone() {
		t.discardAfter(hand - 1)
		t.voidWithReason("A player has used an item that was already spent or sold.")
		t.endRound()
		return
	}
	t.pending.dropChanges(hand, seat)
	if t.Over() {
		t.results.placeLast(seat)
		return
	}
	forfeit := &linkpb.Forfeit{Player: uint64(t.seats[seat].player)}
	t.expel(forfeit)
	t.note(&tablepb.Command{Body: &tablepb.Command_Forfeit{Forfeit: forfeit}}) // a replay has no pending hands
}

// dropChanges removes a hand's changes to the inventories of a seat and of those that have not beaten it.
func (pd *pending) dropChanges(hand uint32, seat int) {
	at := slices.Index(pd.list, pd.find(hand))
	p := proto.CloneOf(pd.list[at])
	for i := range p.InventoryChanges {
		if p.Scores[i] <= p.Scores[seat] {
			p.InventoryChanges[i] = nil
		}
	}
	pd.list = slices.Clone(pd.list)
	pd.list[at] = p
}

// placeLast makes a seat forfeit a round that is over, and puts its side behind all others.
func (rs *results) placeLast(seat int) {
	for i, s := range rs.seats {
		s.part.defeated = s.part.defeated || rs.seats.sameSide(i, seat)
	}
	rs.seats[seat].part.forfeited = rs.seats[seat].Resigned == 0
	rs.fixedPlaces = rs.seats.defeatedLast(convert[int](rs.allPlaces()))
	for i, s := range rs.seats {
		s.part.place = rs.fixedPlaces[i]
	}
}
