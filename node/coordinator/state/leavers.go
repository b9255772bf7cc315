package state

import (
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/players"
	"teahouse/node/coordinator/state/internal/queueconfig"
	"teahouse/node/coordinator/state/internal/tables"
	"teahouse/node/coordinator/state/internal/tickets"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// A player who has left a live table early is unsettled while that table may still change the player's inventory. A ticket of that
// player for the same game keeps its place, but gets no table. A return to the same open table through a room or a backend does not
// wait here, because that table knows when to read the inventory.

// unsettled reports whether a live ticket has a player whose inventory in its game is held by a match, or by a table that the player
// has left.
func (s *State) unsettled(t *tickets.Ticket) bool {
	if !s.tables.AnyUnsettled() && s.spending == nil {
		return false
	}
	name := s.gameOf(t.Key)
	return slices.ContainsFunc(t.Players, func(id game.PlayerID) bool { return s.absentHolder(id, name, 0) != 0 })
}

// pairable lists the waiting live tickets with a key that are not unsettled, oldest first. The list is valid until the tickets change.
func (s *State) pairable(key queueconfig.Key) []*tickets.Ticket {
	waiting := s.live.Queue(key)
	if !slices.ContainsFunc(waiting, s.unsettled) {
		return waiting
	}
	return slices.DeleteFunc(slices.Clone(waiting), s.unsettled)
}

// trackLeavers updates a table's leavers from its shard's message, before the players are released. It returns the players that
// have been settled.
func (s *State) trackLeavers(t *tables.Table, c *coordpb.Ended) (settled []game.PlayerID) {
	var named []tables.Leaver
	for i, id := range c.GetPlayers() {
		l := tables.Leaver{Player: game.PlayerID(id)}
		if i < len(c.GetTickets()) {
			l.Stay = c.Tickets[i]
		}
		named = append(named, l)
	}
	if c.GetUnsettled() {
		for _, l := range named {
			if t.Seats(l) { // otherwise the message is a late duplicate
				s.tables.AddLeaver(t, l)
			}
		}
		return nil
	}
	if !c.GetContinues() {
		named = t.Leavers()
	}
	for _, l := range named {
		if s.tables.Settle(t, l) {
			settled = append(settled, l.Player)
		}
	}
	return settled
}

// chairTicket returns the ticket with which an unsettled player waits for a chair at the room's open table, or nil. p may be nil.
func (s *State) chairTicket(p *players.Player) *tickets.Ticket {
	if p == nil {
		return nil
	}
	if t := s.live.Get(p.Ticket); t.WaitsForChair() {
		return t
	}
	return nil
}

// seatSettled continues the room.sit of a player who has been settled, if there is one. The caller calls Evict.
func (s *State) seatSettled(id game.PlayerID, e *Effects) {
	p := s.players.Get(id)
	ticket := s.chairTicket(p)
	if ticket == nil || s.unsettled(ticket) {
		return
	}
	t := s.openTableOfRoom(p.Room)
	switch code := game.CodeOf(s.refuseArrival(t), wirepb.Code_OK); code {
	case wirepb.Code_OK:
		s.sendArrival(ticket, t, e)
		s.live.Sweep(ticket.Key)
	case wirepb.Code_BUSY:
		s.endTicket(ticket, 0, wirepb.Code_TABLE_UNAVAILABLE, e)
	default:
		s.endTicket(ticket, 0, code, e)
	}
}
