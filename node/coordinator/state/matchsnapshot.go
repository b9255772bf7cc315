package state

import (
	"fmt"
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/game"
)

// restoreMatches reads a snapshot's correspondence matches, tickets and challenges. It comes after the players, and before the idle lists.
func (s *State) restoreMatches(in *coordpb.Snapshot) error {
	for _, message := range in.GetMatches() {
		m := openMatchOf(message)
		if m.Id == 0 || s.matches.get(m.id()) != nil || !s.knowsEach(m.players()) {
			return fmt.Errorf("match %v is listed twice, or its players do not match", m.id())
		}
		s.addMatch(m)
	}
	for _, m := range in.GetMatchTickets() {
		if len(m.GetSeats()) == 0 {
			return fmt.Errorf("correspondence ticket %d has no seats", m.GetId())
		}
		t, err := s.restoreTicket(m)
		if err != nil {
			return err
		}
		s.addTicket(t)
	}
	return s.restoreChallenges(in.GetChallenges())
}

// knowsEach reports whether each player is remembered and listed once.
func (s *State) knowsEach(players []game.PlayerID) bool {
	for i, id := range players {
		if s.players.get(id) == nil || slices.Contains(players[:i], id) {
			return false
		}
	}
	return true
}

func (s *State) checkMatchTicket(t *ticket) error {
	same := slices.EqualFunc(t.players, t.seats, func(id game.PlayerID, seat *coordpb.MatchSeat) bool { return uint64(id) == seat.GetPlayer() })
	if !same || !s.knowsEach(t.players) || s.matchTickets[t.id] != nil {
		return fmt.Errorf("ticket %d and its players do not match", t.id)
	}
	return nil
}

// countMatches puts the restored matches on their shards.
func (s *State) countMatches() error {
	for id, m := range s.matches.all() {
		if m.Table == 0 {
			continue
		}
		sh := s.shard(m.table().Shard())
		if sh == nil || s.matchByTable[m.table()] != 0 {
			return fmt.Errorf("match %v has no shard, or shares its table", id)
		}
		s.matchByTable[m.table()] = id
		if sh.matches++; s.pendingAt(m.table()) != nil {
			sh.starting++
		}
	}
	return nil
}
