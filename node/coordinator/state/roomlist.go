package state

import (
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/players"
	"teahouse/node/coordinator/state/internal/rooms"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// maxOpenRooms limits the list that players see.
const maxOpenRooms = 1000

// publish lists the host's room, or unlists it.
func (s *State) publish(host *players.Player, listed bool, random uint64) game.Code {
	switch r := host.Room; {
	case r.AbsentHost() != 0:
		return wirepb.Code_NOT_HOST
	case listed == r.Listed():
	case !listed:
		s.rooms.Unlist(r, random)
	case r.Play().GetQueue() != "": // strangers must not get into a rated round by way of the list
		return wirepb.Code_RULES_INVALID
	default:
		return s.rooms.Publish(r, host.Origin())
	}
	return wirepb.Code_OK
}

// refuseStranger returns why a published room is currently left out of the public room list, or OK if it is shown.
func (s *State) refuseStranger(r *rooms.Room) game.Code {
	open := s.openTableOfRoom(r)
	started := r.Ticket() != 0 || open == nil && s.tables.Get(r.Table()) != nil
	switch {
	case r.AbsentHost() != 0, r.Away(r.Host()), started:
		return wirepb.Code_ROOM_GONE
	case !r.HasSeatFor(0), open != nil && open.FreeChairs() <= 0:
		return wirepb.Code_ROOM_FULL
	}
	return wirepb.Code_OK
}

// refuseEntry checks a player's room.enter against the room with its code, which may be nil. A blocked player learns no more than
// one with a wrong code.
func (s *State) refuseEntry(p *players.Player, r *rooms.Room, a *coordpb.RoomAct) game.Code {
	excluded := r == nil || r.Kicked(p.ID) || hasAvoided(r, a)
	unchecked := func(id game.PlayerID) bool { return !slices.Contains(a.GetChecked(), uint64(id)) }
	if a.GetListed() {
		if excluded || !r.Listed() {
			return wirepb.Code_ROOM_GONE
		}
		if code := s.refuseStranger(r); code != wirepb.Code_OK {
			return code
		}
	}
	switch {
	case r != nil && r.Kicked(p.ID) && s.env.Allows(versions.RoomSwitches):
		return wirepb.Code_KICKED
	case excluded:
		return wirepb.Code_ROOM_UNKNOWN
	case !r.Listed(), r.AbsentHost() == p.ID:
	case s.now < p.BarredUntil():
		return wirepb.Code_BARRED
	case slices.ContainsFunc(seatHolders(r), unchecked): // the room has changed since the leader's lookup
		return wirepb.Code_BUSY
	}
	return wirepb.Code_OK
}

// seatHolders returns a new list of a room's absent host, if it has one, and its members.
func seatHolders(r *rooms.Room) []game.PlayerID {
	if host := r.AbsentHost(); host != 0 {
		return append([]game.PlayerID{host}, r.Players()...)
	}
	return r.Players()
}

// Strangers returns the players to check for blocks before a player enters the room with this code: its members and its absent host.
// There are none if the room is unlisted, or if the entering player is that absent host.
func (s *State) Strangers(id game.PlayerID, code uint32) []game.PlayerID {
	r := s.rooms.Find(code)
	if r == nil || !r.Listed() || r.AbsentHost() == id {
		return nil
	}
	return seatHolders(r)
}

// OpenRooms returns the rooms of room.list in order, with their complete rules. Its time depends on the listed rooms only.
func (s *State) OpenRooms() (all []*wirepb.ListedRoom) {
	open := s.rooms.Open(func(r *rooms.Room) bool { return s.refuseStranger(r) == wirepb.Code_OK })
	for _, r := range open[:min(len(open), maxOpenRooms)] {
		all = append(all, &wirepb.ListedRoom{Code: r.Code(), Host: s.person(r.Host()), Taken: uint32(len(r.Members())), Play: s.config.Show(r.Play())})
	}
	return all
}
