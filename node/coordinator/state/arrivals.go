package state

import (
	"cmp"
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/match"
	"teahouse/node/coordinator/state/internal/env"
	"teahouse/node/coordinator/state/internal/outbox"
	"teahouse/node/coordinator/state/internal/players"
	"teahouse/node/coordinator/state/internal/queueconfig"
	"teahouse/node/coordinator/state/internal/rooms"
	"teahouse/node/coordinator/state/internal/tables"
	"teahouse/node/coordinator/state/internal/tickets"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// An arrival brings the players of one ticket to a running open table: from a queue, a room or a backend. Like a request to create a
// table, it gets a sequence number in the shard's outbox, so the shard detects a resend and accepts or refuses the arrival only once.

// openSeats returns the seating rules of a new open table. q is its queue, or nil for a private table. Bots in the result is the
// number of seats up to which bots fill each hand.
func openSeats(play *coordpb.RoomPlay, q *coordpb.Queue) *linkpb.OpenSeats {
	seats := &linkpb.OpenSeats{Chairs: play.Seats, MinSeats: cmp.Or(play.MinSeats, play.Seats), CloseAfterMs: play.Timers.GetCloseAfterMs()}
	switch {
	case !play.Bots:
	case play.Order != nil:
		seats.Bots = uint32(len(play.Order.Seats))
	case q == nil || q.GetBotsAfterMs() > 0:
		seats.Bots = seats.MinSeats
	}
	return seats
}

// beginStays returns the seats that have players, each with the id of a new stay (a player's time at an open table). The ticket's
// id would not be unique, because a refused ticket can return to the same table.
func (s *State) beginStays(seats []*linkpb.Seat) []*linkpb.Seat {
	seats = slices.DeleteFunc(seats, func(seat *linkpb.Seat) bool { return seat.Player == 0 })
	for _, seat := range seats {
		seat.Ticket = s.nextID()
	}
	return seats
}

// planArrivals plans which open tables the waiting live tickets with this key join, using tables.Directory.PlanArrivals.
func (s *State) planArrivals(key queueconfig.Key, now uint64) (plan []tables.Arrival, next uint64) {
	if !s.tables.HasVacancy(key) || s.live.Queue(key) == nil {
		return nil, 0
	}
	waiting, released := s.unreserved(key, now)
	plan, next = s.tables.PlanArrivals(s.search(key, now), waiting)
	return plan, env.Earlier(next, released)
}

// unreserved returns the tickets that may join open tables, and when the first of the others is released; 0 = never. Single players
// take each chair as it becomes free, so a party that needs a new table would never find company without its reservations.
func (s *State) unreserved(key queueconfig.Key, now uint64) (free []*tickets.Ticket, released uint64) {
	waiting := s.pairable(key)
	if !slices.ContainsFunc(waiting, func(t *tickets.Ticket) bool { return len(t.Players) > 1 }) {
		return waiting, 0
	}
	reserved := match.Reserved(tickets.Present(waiting), now, s.config.Matcher(key.ModeKey))
	for _, t := range waiting {
		if until, ok := reserved[t.ID]; ok {
			released = env.Earlier(released, until)
		} else {
			free = append(free, t)
		}
	}
	return free, released
}

// search describes the open tables that take the tickets with a key at a log time.
func (s *State) search(key queueconfig.Key, now uint64) tables.Search {
	room := make(map[game.GroupID]int)
	shardRoom := func(shard game.GroupID) int {
		if _, known := room[shard]; !known {
			room[shard] = 0
			if s.capacity.Accepts(shard, now) {
				room[shard] = s.capacity.FreeArrivals(shard)
			}
		}
		return room[shard]
	}
	version := s.topology.GameVersion(s.config.Mode(key.ModeKey))
	return tables.Search{Key: key, Now: now, Version: version, ShardRoom: shardRoom, ByChair: !s.env.Allows(versions.Returns)}
}

// refuseArrival returns why one more player cannot join an open table, or nil. t is nil if the table has ended. After BUSY a retry
// may succeed.
func (s *State) refuseArrival(t *tables.Table) error {
	switch {
	case t == nil || t.Over() || s.closing(t):
		return game.Errorf(wirepb.Code_TABLE_GONE, "the table has ended or is closing")
	case t.FreeChairs() <= 0:
		return game.Errorf(wirepb.Code_TABLE_FULL, "the table has no free seat")
	case s.capacity.FreeArrivals(t.ID.Shard()) <= 0:
		return game.Errorf(wirepb.Code_BUSY, "the table's shard takes no player now; retry shortly")
	}
	return nil
}

// sendArrival assigns a live ticket to an open table, reserves chairs for its players, and asks the table's shard to seat them.
func (s *State) sendArrival(ticket *tickets.Ticket, t *tables.Table, e *Effects) {
	id, after := s.outboxes.Of(t.ID.Shard()).Number(1)
	order := ticket.Order()
	arrival := &linkpb.Arrival{Table: uint64(t.ID), Fresh: order != nil}
	for i, player := range ticket.Players {
		seat := s.newSeat(player)
		if i < len(order.GetSeatData()) {
			seat.Data = order.SeatData[i]
		}
		arrival.Seats = append(arrival.Seats, seat)
	}
	arrival.Seats = s.beginStays(arrival.Seats)
	create := &linkpb.CreateTable{Table: uint64(id), After: &after, Arrival: arrival, Key: order.GetKeyText()}
	s.live.Pair(ticket, id)
	s.tables.Reserve(t, ticket, arrival.Seats)
	s.send(&outbox.Item{Create: create, Tickets: []*tickets.Ticket{ticket}}, e)
}

// arrivalAnswered applies a shard's answer to an arrival, which has left the outbox.
func (s *State) arrivalAnswered(item *outbox.Item, c *coordpb.Created, e *Effects) {
	t := s.tables.GetOpen(item.Destination())
	switch {
	case t != nil && !c.GetRefused():
		e.notices = append(e.notices, s.bind(item, t, e)...)
		return
	case t != nil:
		s.tables.Refused(t, item.Tickets, s.now+uint64(s.config.Settings().GetPassOverMs()), c.GetPermanent())
	case !c.GetRefused(): // the shard accepted the arrival, but the table has ended since
		s.receipts.Add(receiptOf(item, s.now))
	}
	code := wirepb.Code_TABLE_FULL
	switch {
	case t == nil || c.GetPermanent():
		code = wirepb.Code_TABLE_GONE
	case s.topology.Stalled(t.ID.Shard()):
		code = wirepb.Code_TABLE_UNAVAILABLE
	}
	for _, ticket := range item.Tickets {
		if ticket.Play == nil || ticket.Order() != nil {
			s.requeue(ticket, false, e)
			continue
		}
		if r := s.players.Get(ticket.Players[0]).Room; r != nil { // the ticket was issued by State.sit
			s.roomChanged(r, e)
		}
		s.endTicket(ticket, 0, code, e)
		s.players.Evict()
	}
}

// openTableOfRoom returns the private open table of a room while it runs, or else nil.
func (s *State) openTableOfRoom(r *rooms.Room) *tables.Table {
	if t := s.tables.GetOpen(r.Table()); t != nil && t.Room() == r.ID() {
		return t
	}
	return nil
}

// sit gives a member a ticket for the room's open table.
func (s *State) sit(p *players.Player, e *Effects) game.Code {
	t := s.openTableOfRoom(p.Room)
	switch {
	case t == nil:
		return wirepb.Code_TABLE_GONE
	case !p.OpenTables:
		return wirepb.Code_VERSION_UNSUPPORTED
	case p.Table != 0:
		return wirepb.Code_AT_TABLE
	case p.Ticket != 0:
		return wirepb.Code_ALREADY_QUEUED
	case !s.admits(p.ID):
		return wirepb.Code_MAINTENANCE
	}
	if err := s.refuseArrival(t); err != nil {
		return game.CodeOf(err, wirepb.Code_INTERNAL)
	}
	ticket := &tickets.Ticket{Players: []game.PlayerID{p.ID}, Key: t.QueueKey(), Play: &coordpb.RoomPlay{Game: t.Spec().Game, Open: true}}
	s.issue(ticket)
	s.showRatings(ticket.Players, nil)
	if s.absentHolder(p.ID, t.Spec().Game, t.ID) != 0 {
		s.live.Add(ticket) // see seatSettled
	} else {
		s.sendArrival(ticket, t, e)
	}
	return wirepb.Code_OK
}
