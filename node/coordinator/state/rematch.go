package state

import (
	"cmp"
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/outbox"
	"teahouse/node/coordinator/state/internal/players"
	"teahouse/node/coordinator/state/internal/queueconfig"
	"teahouse/node/coordinator/state/internal/rooms"
	"teahouse/node/table/creation"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// In a rematch, as in any further round of a private room, the first move passes to the next player. The room holds the seating
// (lineup) of its next round.

// lineupOf returns the seating of a new table, or nil if no rematch can follow from it.
func (s *State) lineupOf(item *outbox.Item) *coordpb.Lineup {
	create := item.Create
	if !s.env.Allows(versions.Rounds) || item.Kind() != creation.Table || len(item.Tickets) == 0 || create.Open != nil {
		return nil
	}
	first := item.Tickets[0]
	if first.Order() != nil || s.config.Queue(first.Key.Queue).GetAlone() {
		return nil
	}
	l := &coordpb.Lineup{Table: create.Table, Dealer: create.Dealer, Room: first.PrivateRoom().ID(), Players: make([]uint64, len(create.Seats))}
	for i, seat := range create.Seats {
		l.Players[i] = seat.Player
	}
	return l
}

// teamSeat returns a player's seat at a table with teams, from 1, so that a rematch can keep the teams; 0 = there are none.
func teamSeat(seats []*linkpb.Seat, id game.PlayerID) uint32 {
	return uint32(1 + slices.IndexFunc(seats, func(s *linkpb.Seat) bool { return s.Player == uint64(id) && s.Team != 0 }))
}

// planNextRound plans a room's round after the one with this lineup.
func (s *State) planNextRound(r *rooms.Room, last *coordpb.Lineup) {
	r.PlanNext(last, queueconfig.Teams(s.config.Declaration(r.Play().GetGame()), uint32(len(last.Players))))
}

// rematchPlay returns the settings of a rematch: those of the table's queue, without a stake. It returns nil if the table was not the
// player's last, if its mode is no longer offered, or if its queue seats players alone with bots.
func (s *State) rematchPlay(p *players.Player, table game.TableID) *coordpb.RoomPlay {
	play := s.config.Play(p.Played.Mode)
	if table == 0 || p.Played.Table != table || play == nil || s.config.Queue(p.Played.Mode.Queue).GetAlone() {
		return nil
	}
	play.Hands = p.Played.Hands
	if !s.env.Allows(versions.Policies) {
		play.Untimed, play.Conceal, play.DesertedMs = false, nil, 0
	}
	return play
}

// privateRoomOf returns the room whose last private table was this one, if the player sat at that table and may enter for a rematch.
func (s *State) privateRoomOf(p *players.Player, table game.TableID) *rooms.Room {
	r := s.rooms.Get(p.Played.Lineup.GetRoom())
	if r == nil || p.Played.Table != table || r.Next().GetTable() != uint64(table) || r.RefusesRematch(p.ID) {
		return nil
	}
	return r
}

// lastPlayedAt returns a player whose last table was this one, or else nil.
func (s *State) lastPlayedAt(id game.PlayerID, table game.TableID) *players.Player {
	if p := s.players.Get(id); p != nil && p.Played.Table == table {
		return p
	}
	return nil
}

// RematchPlayers returns the other players of a table, if it was the player's last and allows a rematch.
func (s *State) RematchPlayers(id game.PlayerID, table game.TableID) (others []game.PlayerID) {
	p := s.lastPlayedAt(id, table)
	if p == nil {
		return nil
	}
	for _, other := range p.Played.Lineup.GetPlayers() {
		if other != 0 && other != uint64(id) {
			others = append(others, game.PlayerID(other))
		}
	}
	return others
}

// RematchStrangers returns the players to check for blocks (see Strangers) in the room that a player would enter through room.rematch.
func (s *State) RematchStrangers(id game.PlayerID, table game.TableID) []game.PlayerID {
	p := s.lastPlayedAt(id, table)
	if p == nil || p.Room != nil {
		return nil
	}
	r := cmp.Or(s.privateRoomOf(p, table), s.rooms.PeekRematch(table))
	return s.Strangers(id, r.Code())
}

// hasAvoided reports whether the player that asks to enter has blocked a player of room r, or is blocked by one. r may be nil.
func hasAvoided(r *rooms.Room, a *coordpb.RoomAct) bool {
	return r != nil && slices.ContainsFunc(seatHolders(r), func(id game.PlayerID) bool { return slices.Contains(a.GetAvoids(), uint64(id)) })
}

// offerRematch notifies the other players of p's last table, once, except those separated from p by a block. Players that are already
// in the rematch room see the room instead. p learns which players have gone on to another table.
func (s *State) offerRematch(p *players.Player, a *coordpb.RoomAct, e *Effects) {
	last, r := p.Played, p.Room
	if last.Lineup == nil || last.Offered {
		return
	}
	p.Played.Offered = true
	o := offer{news: &wirepb.RematchOffered{Table: uint64(last.Table), By: &wirepb.Person{Player: uint64(p.ID), Name: p.Name}}}
	for _, id := range s.RematchPlayers(p.ID, last.Table) {
		other := s.lastPlayedAt(id, last.Table)
		if other == nil && s.env.Allows(versions.Returns) {
			e.matchNews = append(e.matchNews, news{noticeTo(p), rematchDeclined(last.Table, id, true)})
		}
		if other == nil || r.RefusesRematch(id) || slices.Contains(a.GetAvoids(), uint64(id)) {
			continue
		}
		if other.Room != r || r.RematchOf() != last.Table {
			o.to = append(o.to, noticeTo(other))
		}
	}
	e.offers = append(e.offers, o)
}

// DeclineRematch returns the pushes that tell others, which are among a player's RematchPlayers, not to wait for that player.
func (s *State) DeclineRematch(id game.PlayerID, table game.TableID, others []game.PlayerID) []Push {
	var to []notice
	for _, otherID := range others {
		if other := s.lastPlayedAt(otherID, table); other != nil {
			to = append(to, noticeTo(other))
		}
	}
	return pushes(rematchDeclined(table, id, false), to...)
}

func rematchDeclined(table game.TableID, id game.PlayerID, left bool) *wirepb.Notice {
	declined := &wirepb.RematchDeclined{Table: uint64(table), Player: uint64(id), Left: left}
	return &wirepb.Notice{Body: &wirepb.Notice_RematchDeclined{RematchDeclined: declined}}
}
