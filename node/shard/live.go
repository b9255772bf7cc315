package shard

import (
	"slices"
	"strings"

	"teahouse/node/table"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Live returns the public information about the newest live tables and the newest correspondence matches, up to most of each.
// It omits those that have ended.
func (s *Shard) Live(most int) []*linkpb.LiveTable {
	s.mu.Lock()
	defer s.mu.Unlock()
	ids := slices.DeleteFunc(s.state.Live(), func(id game.TableID) bool { return s.state.Outline(id).Over() })
	ids = append(s.state.NewestMatches(most), ids[max(0, len(ids)-most):]...)
	all := make([]*linkpb.LiveTable, 0, len(ids))
	for _, id := range slices.Backward(ids) {
		t := s.state.Outline(id)
		opened, hand := t.Opened()
		row := &linkpb.LiveTable{
			Id: uint64(id), Queue: t.Queue(), Game: opened.GetGame(), Version: t.GameVersion(), Hand: hand, Hands: opened.GetHands(), Phase: strings.ToLower(t.Phase().String()),
			Unwatched: t.Open() != nil, Correspondence: t.Correspondence(),
		}
		for _, seat := range present(t) {
			row.Seats = append(row.Seats, &linkpb.LiveSeat{Player: seat.Player, Name: seat.Name})
		}
		all = append(all, row)
	}
	return all
}

// present returns a table's seats. At an open table, it returns the bots and the players that hold a chair.
func present(t *table.Table) (all []*wirepb.SeatInfo) {
	opened, _ := t.Opened()
	if !t.ChangesSeats() {
		return opened.GetSeats()
	}
	v := t.Summary()
	for i, seat := range opened.GetSeats() {
		if !slices.ContainsFunc(v.Statuses, func(s *wirepb.SeatStatus) bool { return s.Left && int(s.Seat) == i }) {
			all = append(all, seat)
		}
	}
	for _, b := range v.Seating.Bystanders {
		all = append(all, b.Info)
	}
	return all
}
