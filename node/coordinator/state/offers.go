package state

import (
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Offer is a rematch offer with the players that it is meant for, whether or not they are connected.
type Offer struct {
	News *wirepb.RematchOffered
	To   []game.PlayerID
}

// Offers returns the batch's rematch offers.
func (e *Effects) Offers() (all []Offer) {
	for _, o := range e.offers {
		one := Offer{News: o.news}
		for _, n := range o.to {
			one.To = append(one.To, n.player)
		}
		all = append(all, one)
	}
	return all
}

// UnansweredRematch returns the player's last table, unless the player has asked for its rematch; 0 = none.
func (s *State) UnansweredRematch(id game.PlayerID) game.TableID {
	p := s.players.Get(id)
	if p == nil || p.Played.Offered {
		return 0
	}
	return p.Played.Table
}

// Awaits reports whether the player that has made an offer is still in a room, and has not played since.
func (s *State) Awaits(o Offer) bool {
	p := s.lastPlayedAt(game.PlayerID(o.News.By.Player), game.TableID(o.News.Table))
	return p != nil && p.Room != nil
}
