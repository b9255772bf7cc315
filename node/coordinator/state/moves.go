package state

import (
	"cmp"

	"teahouse/node/coordinator/state/internal/players"
	"teahouse/node/coordinator/state/internal/queueconfig"
	"teahouse/node/coordinator/state/internal/rooms"
	"teahouse/node/coordinator/state/internal/tables"
	"teahouse/node/coordinator/state/internal/tickets"
	"teahouse/pkg/game"
)

// An open table with too few players is stranded. A player moves from it through the queue: the shard ends the player's stay at the
// table, and the player gets a ticket.

// regroups returns the moves and offers that the leader must send to the open tables with too few players.
func (s *State) regroups() []tables.Departure {
	queue := func(key queueconfig.Key) (q tables.Queue, offered bool) {
		if !s.config.Offers(key, false) || !s.config.Mode(key.ModeKey).GetOpen() {
			return q, false
		}
		q.Vacancies, _ = s.tables.Vacancies(s.search(key, s.now))
		for _, t := range tickets.Present(s.pairable(key)) {
			q.Waiting += t.People
		}
		return q, true
	}
	return s.tables.PlanRegroups(queue, s.party)
}

// party returns player id and the members of that player's room, who move from table t only together.
func (s *State) party(t *tables.Table, id game.PlayerID) tables.Party {
	party := tables.Party{Members: []game.PlayerID{id}, Queues: true}
	if r := s.players.Get(id).Room; r != nil {
		play, _ := s.config.Complete(r.Play())
		party = tables.Party{Members: r.Players(), Queues: play != nil && queueconfig.KeyOf(play) == t.QueueKey()}
	}
	for _, member := range party.Members {
		p := s.players.Get(member)
		if p.Ticket == 0 && p.Table == 0 && p.Unseated == (players.Unseated{Table: t.ID, Reason: game.LeftMoved}) {
			party.Moved++
		}
	}
	return party
}

// departure is a stay that a shard has ended, with the reason of store.StayEvent.
type departure struct {
	tables.Stay
	reason string
}

// unseated records why an open table has released a player. A moving party gets its ticket when its last member has left.
func (s *State) unseated(t *tables.Table, d departure, e *Effects) {
	p := s.players.Get(d.Player)
	if p == nil || d.reason == game.LeftByChoice {
		return
	}
	if d.reason == game.LeftMoved && d.Leaving { // the player was marked for removal, for example by a ban, before the move
		d.reason = game.LeftRemoved
	}
	p.Unseated = players.Unseated{Table: t.ID, Reason: d.reason}
	party := s.party(t, p.ID)
	if !party.Queues || party.Moved < len(party.Members) {
		return
	}
	ticket := &tickets.Ticket{
		ID: d.ID, Players: party.Members, Rating: cmp.Or(p.Rating, s.config.DefaultRating()), JoinedMs: s.now, Key: t.QueueKey(),
		Room: p.Room, MovedFrom: t.ID,
	}
	if r := p.Room; r != nil {
		s.issue(ticket)
		r.Start(ticket.ID)
		ticket.Away = r.Has(func(m rooms.Member) bool { return m.Away })
		s.roomChanged(r, e)
	} else {
		p.Ticket = ticket.ID // the table has already given the client this ticket id
		s.players.Touch(p)
	}
	s.requeue(ticket, false, e)
}

// ticketOfMove returns the ticket with which a player was moved between a queue's open tables in this session, or 0. A client that
// does not support such moves joins the queue again when its old table releases it, and that join must not be refused.
func (s *State) ticketOfMove(p *players.Player, key queueconfig.Key) uint64 {
	if p.Unseated.Reason != game.LeftMoved {
		return 0
	}
	if t := s.live.Get(p.Ticket); t != nil && t.Key == key {
		return t.ID
	}
	if t := s.tables.GetOpen(p.Table); t != nil && t.QueueKey() == key && t.StayOf(p.ID).Epoch == p.Epoch() {
		return t.StayOf(p.ID).Ticket
	}
	return 0
}
