package state

import (
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/queueconfig"
	"teahouse/node/coordinator/state/internal/tables"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

// A player cannot escape a bad position by aborting: a rematch repeats the aborted seating, and a queue assigns that position again.
// A position is both a seat and a distance from the dealer, because only the game knows which of the two decides who moves first.

// noteAborters remembers the positions that players have aborted in a queue's mode. The players are still bound to the table.
func (s *State) noteAborters(mode queueconfig.ModeKey, aborters []*linkpb.Position) {
	if s.config.Mode(mode) == nil {
		return
	}
	for _, at := range aborters {
		if p := s.players.Get(game.PlayerID(at.GetPlayer())); p != nil {
			kept := p.Aborted[max(0, len(p.Aborted)+1-game.MaxMatches):]
			p.Aborted = append(slices.Clone(kept), &coordpb.AbortedRound{Queue: mode.Queue, Mode: mode.Mode, Position: at})
		}
	}
}

// keepLineup makes the rematch of an aborted live table repeat its seating. The players are still bound to the table.
func (s *State) keepLineup(t *tables.Table) {
	for _, id := range t.Players() {
		p := s.players.Get(id)
		if p.Played.Lineup.GetTable() != uint64(t.ID) {
			continue
		}
		p.Played.Lineup = proto.CloneOf(p.Played.Lineup)
		p.Played.Lineup.Aborted = true
		if r := s.rooms.Get(p.Played.Lineup.Room); r != nil && r.Next().GetTable() == uint64(t.ID) {
			s.planNextRound(r, p.Played.Lineup)
		}
	}
}

// repeatAborted gives one player of a new table the oldest position that the player has aborted in the mode. If the seats are fixed,
// it moves no player. The aborted position is then forgotten for each player that has it at this table.
func (s *State) repeatAborted(create *linkpb.CreateTable, mode queueconfig.ModeKey, fixed bool) {
	seats := uint32(len(create.Seats))
	for _, seat := range slices.Clone(create.Seats) {
		p := s.players.Get(game.PlayerID(seat.Player))
		if p == nil || create.Open != nil {
			continue
		}
		i := slices.IndexFunc(p.Aborted, func(a *coordpb.AbortedRound) bool { return a.Queue == mode.Queue && a.Mode == mode.Mode })
		if i < 0 {
			continue
		}
		has := uint32(slices.Index(create.Seats, seat))
		want, afterDealer := min(p.Aborted[i].Position.GetSeat(), seats-1), min(p.Aborted[i].Position.GetAfterDealer(), seats-1)
		if seat.Team != 0 { // another seat would break up the teams
			want = has
		}
		dealer := (want + seats - afterDealer) % seats
		if !fixed {
			create.Seats[has], create.Seats[want] = create.Seats[want], seat
			has, create.Dealer, fixed = want, dealer, true
		}
		if has == want && create.Dealer == dealer {
			p.Aborted = slices.Concat(p.Aborted[:i], p.Aborted[i+1:])
		}
	}
}
