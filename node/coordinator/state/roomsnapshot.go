package state

import (
	"fmt"
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/game"
)

func (r *room) message() *coordpb.Room {
	m := &coordpb.Room{
		Code: r.code, Revision: r.revision, Play: r.play, PlayRevision: r.seen, Ticket: r.ticket, Table: uint64(r.table),
		Rematch: uint64(r.rematch), RematchUntilMs: r.until, Next: r.next, Rotates: r.rotates,
	}
	for _, one := range r.members {
		m.Members = append(m.Members, &coordpb.RoomMember{Player: uint64(one.player), Ready: one.ready, Away: one.away, Seat: one.seat})
	}
	for _, id := range r.kicked {
		m.Kicked = append(m.Kicked, uint64(id))
	}
	return m
}

// restoreRooms comes after the players, and before who is idle is counted.
func (s *State) restoreRooms(in *coordpb.Snapshot) error {
	for _, m := range in.GetRooms() {
		r := &room{
			code: m.GetCode(), revision: m.GetRevision(), play: m.GetPlay(), seen: m.GetPlayRevision(), ticket: m.GetTicket(),
			table: game.TableID(m.GetTable()), rematch: game.TableID(m.GetRematch()), until: m.GetRematchUntilMs(), next: m.GetNext(), rotates: m.GetRotates(),
		}
		if r.play == nil || len(m.GetMembers()) == 0 || r.code == 0 || s.rooms[r.code] != nil {
			return fmt.Errorf("room %d is empty, or is listed twice", r.code)
		}
		for _, one := range m.GetMembers() {
			p := s.players.get(game.PlayerID(one.GetPlayer()))
			if p == nil || p.room != nil {
				return fmt.Errorf("player %d cannot be in room %d", one.GetPlayer(), r.code)
			}
			p.room = r
			r.members = append(r.members, roomMember{p.id, one.GetReady(), one.GetAway(), one.GetSeat()})
		}
		for _, id := range m.GetKicked() {
			r.kicked = append(r.kicked, game.PlayerID(id))
		}
		s.rooms[r.code] = r
		if other := s.rematches[r.rematch]; r.rematch != 0 && (other == nil || other.until < r.until) {
			s.rematches[r.rematch] = r
		}
	}
	return nil
}

// sortedRooms are all rooms by code.
func (s *State) sortedRooms() []*room {
	all := make([]*room, 0, len(s.rooms))
	for _, r := range s.rooms {
		all = append(all, r)
	}
	slices.SortFunc(all, func(a, b *room) int { return int(a.code) - int(b.code) })
	return all
}
