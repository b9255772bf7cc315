package gamecase

import (
	"cmp"
	"fmt"
	"slices"

	"teahouse/pkg/game"
)

// Guest is a player that is or has been at an open table. A newcomer has no chair until Round.Reseat.
type Guest struct {
	game.Player
	Total         int64
	SitsOut, Left bool
}

// Guests are all players of an open table, in the order of their first arrival.
type Guests []Guest

// player returns the player with an id, under the name that it has in cases and tests.
func player(id game.PlayerID) game.Player {
	return game.Player{ID: id, Name: fmt.Sprint("Player ", uint64(id-1))}
}

// Add adds a newcomer with some seat data.
func (all *Guests) Add(data []byte) {
	var last game.PlayerID
	for _, g := range *all {
		last = max(last, g.ID)
	}
	newcomer := Guest{Player: player(last + 1)}
	newcomer.Data = data
	*all = append(*all, newcomer)
}

// Find returns a guest, or nil. The pointer is valid until Add.
func (all Guests) Find(id game.PlayerID) *Guest {
	if i := slices.IndexFunc(all, func(g Guest) bool { return g.ID == id }); i >= 0 {
		return &all[i]
	}
	return nil
}

// those returns the guests that meet a condition.
func (all Guests) those(meets func(*Guest) bool) (found []*Guest) {
	for i := range all {
		if meets(&all[i]) {
			found = append(found, &all[i])
		}
	}
	return found
}

func (g *Guest) present() bool { return !g.Left }
func (g *Guest) plays() bool   { return !g.Left && !g.SitsOut }

// closeStay passes a seat's total to its guest. A finished player loses the chair, and would return with a total of 0.
func (r *Round) closeStay(seat int) {
	g := r.Guests.Find(r.Setup.Players[seat].ID)
	g.Total, g.Inventory = r.total(seat), r.Setup.Players[seat].Inventory
	g.Left = g.Left || r.hand.departed[seat]
	if r.seats[seat].Retired {
		g.Total, g.Left = 0, true
	}
}

// Reseat gives newcomers the free chairs, and seats the guests that play in the order of their chairs. If the dealer's chair is not in
// play, the next chair that is gets the deal.
func (r *Round) Reseat() error {
	var taken [game.MaxSeats + 1]bool
	present := r.Guests.those((*Guest).present)
	for _, g := range present {
		taken[g.Chair] = true
	}
	for _, g := range present {
		if g.Chair == 0 {
			g.Chair = 1 + slices.Index(taken[1:1+r.most], false) // 0 if the table is full
			taken[g.Chair] = true
		}
	}
	seated := r.Guests.those(func(g *Guest) bool { return g.plays() && g.Chair != 0 })
	if len(seated) < r.least {
		return fmt.Errorf("a hand needs %d players, and %d would play; let a player arrive or return", r.least, len(seated))
	}
	slices.SortFunc(seated, func(a, b *Guest) int { return cmp.Compare(a.Chair, b.Chair) })
	s := &r.Setup
	dealer := s.Players[s.Dealer].Chair
	s.Dealer = max(0, slices.IndexFunc(seated, func(g *Guest) bool { return g.Chair >= dealer }))
	s.Seats, s.Players, s.Totals = len(seated), nil, nil
	for _, g := range seated {
		s.Players, s.Totals = append(s.Players, g.Player), append(s.Totals, g.Total)
	}
	clear(r.seats[:])
	return nil
}
