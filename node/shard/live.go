package shard

import (
	"slices"
	"strings"

	"teahouse/pkg/link/linkpb"
)

// Live returns what anybody may know of the newest live tables, at most of so many.
func (s *Shard) Live(most int) []*linkpb.LiveTable {
	s.mu.Lock()
	defer s.mu.Unlock()
	ids := s.state.Live()
	slices.Reverse(ids)
	all := make([]*linkpb.LiveTable, 0, min(most, len(ids)))
	for _, id := range ids[:min(most, len(ids))] {
		t := s.state.Table(id)
		opened, hand := t.Opened()
		row := &linkpb.LiveTable{
			Id: uint64(id), Queue: t.Queue(), Game: opened.GetGame(), Version: t.GameVersion(), Hand: hand, Hands: opened.GetHands(), Phase: strings.ToLower(t.Phase().String()),
			Unwatched: t.Open() != nil,
		}
		for _, seat := range opened.GetSeats() {
			row.Seats = append(row.Seats, &linkpb.LiveSeat{Player: seat.Player, Name: seat.Name})
		}
		all = append(all, row)
	}
	return all
}
