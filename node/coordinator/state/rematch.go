package state

import (
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/internal/policy"
	"teahouse/pkg/game"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/versions"
	"teahouse/pkg/wire/wirepb"
)

// A rematch, like any further round of a private room, passes the first move on. The room holds the lineup of its next round.

// offer is a RematchOffered with the sessions that get it.
type offer struct {
	to   []notice
	news *wirepb.RematchOffered
}

// lineupOf returns the seating of a new table, or nil if no rematch can follow from it.
func (s *State) lineupOf(item *pending) *coordpb.Lineup {
	create := item.create
	if !s.allows(versions.Rounds) || len(item.tickets) == 0 || create.Open != nil || create.Arrival != nil {
		return nil
	}
	first, l := item.tickets[0], &coordpb.Lineup{Table: create.Table, Dealer: create.Dealer}
	if first.play.GetOrder() != nil || s.queueSettings(first.key.name).GetAlone() {
		return nil
	}
	if first.play != nil && first.room != nil {
		l.Room = first.room.code
	}
	for _, seat := range create.Seats {
		l.Players = append(l.Players, seat.Player)
	}
	return l
}

// seatIn returns a player's seat in a lineup, from 1; 0 = none.
func seatIn(l *coordpb.Lineup, id game.PlayerID) int {
	return slices.Index(l.GetPlayers(), uint64(id)) + 1
}

// passOn plans a room's next round after the one with this lineup.
func (s *State) passOn(r *room, last *coordpb.Lineup) {
	teams := teamsAt(declaration(s.settings, r.play.GetGame()), uint32(len(last.Players)))
	chosen := !r.rotates && slices.ContainsFunc(r.members, func(m roomMember) bool { return m.seat != 0 })
	r.next = &coordpb.Lineup{Table: last.Table}
	r.next.Players, r.next.Dealer = policy.NextRound(last.Players, teams, last.Dealer, chosen)
	for i, member := range r.members {
		if r.rotates && member.seat != 0 {
			r.mark(i, func(m *roomMember) { m.seat = uint32(seatIn(r.next, m.player)) })
		}
	}
}

// plannedFor returns the lineup that a private ticket's room has planned for a table of this size, or nil.
func (t *ticket) plannedFor(seats int) *coordpb.Lineup {
	if t.play == nil || t.room == nil || seats == 0 || len(t.room.next.GetPlayers()) != seats {
		return nil
	}
	return t.room.next
}

// firstDealer returns the seat that deals first: that of the planned player, who may have chosen another seat since, or a random one.
func firstDealer(t *ticket, seats []*linkpb.Seat, random byte) uint32 {
	next := t.plannedFor(len(seats))
	if next == nil {
		return uint32(random) % uint32(max(len(seats), 1))
	}
	dealer := next.Dealer % uint32(len(seats))
	if i := slices.IndexFunc(seats, func(s *linkpb.Seat) bool { return s.Player != 0 && s.Player == next.Players[dealer] }); i >= 0 {
		return uint32(i)
	}
	return dealer
}

// rematchSeat returns the seat that keeps a player's team in a rematch, from 1; 0 = the game has no teams.
func (r *room) rematchSeat(p *player) uint32 {
	if p.played.seat == 0 || r.next == nil {
		return p.played.seat
	}
	return uint32(seatIn(r.next, p.id))
}

// privateRoomOf returns the room whose last private table was this one, if the player has sat there and may still come.
func (s *State) privateRoomOf(p *player, table game.TableID) *room {
	r := s.rooms[p.played.lineup.GetRoom()]
	if r == nil || p.played.table != table || r.next.GetTable() != uint64(table) || slices.Contains(r.kicked, p.id) {
		return nil
	}
	return r
}

// offerRematch notifies the other players of a player's last table, once. Those who have come to its rematch see the room instead.
func (s *State) offerRematch(p *player, r *room, e *Effects) {
	last := p.played
	if last.lineup == nil || last.offered {
		return
	}
	p.played.offered = true
	o := offer{news: &wirepb.RematchOffered{Table: uint64(last.table), By: &wirepb.Person{Player: uint64(p.id), Name: p.name}}}
	for _, id := range last.lineup.Players {
		other := s.players.get(game.PlayerID(id))
		if other == nil || other == p || other.played.table != last.table || slices.Contains(r.kicked, other.id) {
			continue
		}
		if other.room != r || r.rematch != last.table {
			o.to = append(o.to, notice{gateway: other.gateway, session: other.session, epoch: other.epoch})
		}
	}
	e.offers = append(e.offers, o)
}
