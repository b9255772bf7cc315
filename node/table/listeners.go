package table

import "iter"

// Listener is a player whose session gets the table's events now.
type Listener struct {
	Seat    int // game.Public = the player has no seat in this hand
	Gateway string
	Session uint64
	Event   uint64 // the number of the player's latest event
}

// Listeners yields the players who can send and receive signals.
func (t *Table) Listeners() iter.Seq[Listener] {
	return func(yield func(Listener) bool) {
		for i, s := range t.members {
			listens := s.Attached && !s.Displaced() && !s.left && s.released == 0 && !s.vacated()
			if listens && !yield(Listener{Seat: i, Gateway: s.gateway, Session: s.session, Event: s.stream.last()}) {
				return
			}
		}
	}
}
