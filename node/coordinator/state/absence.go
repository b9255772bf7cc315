package state

import (
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/state/internal/players"
	"teahouse/node/coordinator/state/internal/rooms"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// A player whose connection closes has not left: a room waits for its absent host, and a returning player learns what has happened.

// inRound reports whether the round of a member's room runs. An open table may run for days, so it counts only while the member has a chair.
func (s *State) inRound(p *players.Player) bool {
	t := s.tables.Get(p.Room.Table())
	if t == nil || !s.env.Allows(versions.OpenRooms) {
		return false
	}
	return !t.IsOpen() || p.Table == t.ID
}

// removeAbsent takes a member that has been disconnected for too long out of the room. If that is the host and no connected member can
// take over, the room is kept for the host. The caller calls Evict.
func (s *State) removeAbsent(p *players.Player, e *Effects) {
	if r := p.Room; s.env.Allows(versions.OpenRooms) {
		s.rooms.Await(r, p.ID)
		hosts := r.Host() == p.ID && r.AbsentHost() == 0 && !p.Revoked()
		if hosts && !r.Has(func(m rooms.Member) bool { return !m.Away && m.Player != p.ID }) {
			s.endClaim(s.rooms.ClaimedBy(p.ID), e)
			s.rooms.Claim(r, p.ID, p.Origin())
		}
	}
	s.leaveRoom(p, wirepb.Code_WAS_AWAY, e)
}

// endClaim stops keeping room r for its absent host. r may be nil.
func (s *State) endClaim(r *rooms.Room, e *Effects) {
	if r == nil {
		return
	}
	s.rooms.Unclaim(r)
	if len(r.Members()) > 0 {
		s.roomChanged(r, e)
	}
}

func (s *State) expireClaims(e *Effects) {
	for r := s.rooms.Expired(); r != nil; r = s.rooms.Expired() {
		s.endClaim(r, e)
	}
}

// Missed returns what has happened to a player's room and last round during an absence. Either may be nil.
func (s *State) Missed(id game.PlayerID) (left *wirepb.RoomLeft, result *wirepb.RoundResult) {
	p := s.players.Get(id)
	if p == nil {
		return nil, nil
	}
	if removal := p.Removal; removal.GetKicked() {
		left = &wirepb.RoomLeft{Reason: wirepb.Code_KICKED, Revision: removal.Revision}
	} else if removal != nil {
		left = &wirepb.RoomLeft{Reason: wirepb.Code_WAS_AWAY, Revision: removal.Revision}
		if r := s.rooms.Get(removal.Room); r != nil && r.Awaits(id) {
			left.Code, left.Host = r.Code(), r.AbsentHost() == id
		}
	}
	return left, ResultFor(id, p.MissedResult)
}

// ResultFor returns a copy of a round's result with the player's seat, or nil if the player had none.
func ResultFor(id game.PlayerID, shared *wirepb.RoundResult) *wirepb.RoundResult {
	seat := slices.IndexFunc(shared.GetSeats(), func(s *wirepb.SeatInfo) bool { return s.Player == uint64(id) })
	if seat < 0 {
		return nil
	}
	result := proto.CloneOf(shared)
	result.Seat = uint32(seat)
	return result
}

// FamilyAt returns the token family of a player's newest login, if the player is bound to the table.
func (s *State) FamilyAt(id game.PlayerID, table game.TableID) (family uint64, ok bool) {
	p := s.players.Get(id)
	if p == nil || p.Table != table {
		return 0, false
	}
	return p.Family(), true
}

// IdleSince reports whether a table was the player's last, and the player has neither a table nor a ticket now.
func (s *State) IdleSince(id game.PlayerID, table game.TableID) bool {
	p := s.players.Get(id)
	return p != nil && p.Played.Table == table && p.Table == 0 && p.Ticket == 0
}
