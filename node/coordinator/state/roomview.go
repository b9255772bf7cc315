package state

import (
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/state/internal/players"
	"teahouse/node/coordinator/state/internal/rooms"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Room returns a player's room as that player sees it. For a player in none, it has only the latest revision.
func (s *State) Room(id game.PlayerID) *wirepb.Room {
	if p := s.players.Get(id); p != nil && p.Room != nil {
		return s.roomFor(s.roomMessage(p.Room), p)
	}
	return &wirepb.Room{Revision: s.rooms.LastRevision()}
}

// HasRoom reports whether a room has this Circle.Code.
func (s *State) HasRoom(code uint32) bool { return s.rooms.Get(code) != nil }

// roomMessage returns the view of a room that all its members share.
func (s *State) roomMessage(r *rooms.Room) *wirepb.Room {
	m := &wirepb.Room{
		Code: r.Code(), Revision: r.Revision(), PlayRevision: r.PlayRevision(), Ticket: r.Ticket(), Table: uint64(r.Table()), Play: s.config.Show(r.Play()),
		Listed: r.Listed(),
	}
	if host := r.AbsentHost(); host != 0 {
		m.AbsentHost = s.person(host)
	}
	for _, one := range r.Members() {
		p := s.players.Get(one.Player)
		member := &wirepb.RoomMember{Player: uint64(p.ID), Name: p.Name, Ready: one.Ready, Away: one.Away, Playing: p.Table != 0}
		if one.Seat != 0 {
			member.Seat = new(one.Seat - 1)
		}
		m.Members = append(m.Members, member)
	}
	return m
}

// roomFor returns a room's message as one member may see it: with the member's own ticket for the open table, and without an open
// table that the client does not understand, or could mistake for the member's. It returns m itself if nothing differs.
func (s *State) roomFor(m *wirepb.Room, p *players.Player) *wirepb.Room {
	ticket, table := m.Ticket, game.TableID(m.Table)
	t := s.openTableOfRoom(p.Room)
	arrives := t != nil && p.Ticket != 0 && s.openTableOf(p) == t
	if arrives || s.chairTicket(p) != nil {
		ticket = p.Ticket
	}
	elsewhere := p.Table != 0 && p.Table != table
	if hidden := elsewhere || !p.OpenTables; hidden && s.tables.IsOpen(table) {
		table = 0
	}
	if ticket == m.Ticket && uint64(table) == m.Table {
		return m
	}
	own := proto.CloneOf(m)
	own.Ticket, own.Table = ticket, uint64(table)
	return own
}

// Circle is the audience of a room's chat.
type Circle struct {
	Code    uint32 // the room's first code, so that its chat survives a change of code
	Room    any    // identifies the room, because a later room may reuse its code
	Players []game.PlayerID

	others []notice
}

// Circle returns the chat audience of a session's room. It fails if the player is in no room, or has a newer session.
func (s *State) Circle(id game.PlayerID, epoch uint64) (Circle, error) {
	p := s.players.Get(id)
	switch {
	case p == nil || p.Room == nil:
		return Circle{}, game.Errorf(wirepb.Code_NO_ROOM, "the player is in no room")
	case epoch < p.Epoch():
		return Circle{}, game.Errorf(wirepb.Code_SUPERSEDED, "epoch %d, the player is at %d", epoch, p.Epoch())
	}
	c := Circle{Code: p.Room.ID(), Room: p.Room, Players: p.Room.Players()}
	for _, other := range c.Players {
		if other != id {
			c.others = append(c.others, noticeTo(s.players.Get(other)))
		}
	}
	return c, nil
}

// Tell addresses a message to the other members of the room.
func (c Circle) Tell(m *wirepb.Notice) []Push { return pushes(m, c.others...) }

// Omit removes the players for which omit is true.
func (c *Circle) Omit(omit func(game.PlayerID) bool) {
	c.Players = slices.DeleteFunc(slices.Clone(c.Players), omit)
	c.others = slices.DeleteFunc(c.others, func(n notice) bool { return omit(n.player) })
}

// person names a player. The name is empty if the player is forgotten.
func (s *State) person(id game.PlayerID) *wirepb.Person {
	return &wirepb.Person{Player: uint64(id), Name: s.Who(id).Name}
}

// Invitation returns the host and game of the room with this code, or nil if there is no such room.
func (s *State) Invitation(code uint32) *wirepb.RoomInvitationReply {
	r := s.rooms.Find(code)
	if r == nil {
		return nil
	}
	play := s.config.Show(r.Play())
	return &wirepb.RoomInvitationReply{Host: s.Who(seatHolders(r)[0]).Name, Game: play.Game, Title: play.Title}
}
