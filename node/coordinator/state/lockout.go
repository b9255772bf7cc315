package state

import (
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// lockOut resigns a banned or deleted player. A timed ban ends only the tickets, because the shards know the deadlines.
func (s *State) lockOut(id game.PlayerID, keepsMatches bool, e *Effects) {
	if !keepsMatches {
		s.resign(id, e)
		return
	}
	if p := s.players.get(id); p != nil {
		for _, ticket := range p.matchTickets {
			s.dropTicket(s.matchTickets[ticket], id, wirepb.Code_OK, e)
		}
		s.forget()
	}
}
