package state

import (
	"testing"

	"teahouse/node/coordinator/coordpb"
)

func TestAnOrderedTableShowsTheRatingsOfItsGame(t *testing.T) {
	w := newWorld(t, nil)
	rated, unknown := w.one(guest("")).Player, w.one(guest("")).Player
	w.players.Get(unknown).Rating = 1800 // from another game
	c := order("key", rated, unknown)
	c.GetOpen().Purses = []*coordpb.Purse{{Player: uint64(rated), Rating: 1234}}
	w.one(c)
	if seats := w.unconfirmed()[0].Create.Seats; seats[0].Rating != 1234 || seats[1].Rating != 0 {
		t.Errorf("the seats are %v", seats)
	}
}
