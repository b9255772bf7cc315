package state

import (
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/game"
	"teahouse/pkg/versions"
	"teahouse/pkg/wire/wirepb"
)

// lost is a ticket that has ended although its player did not ask for it.
type lost struct {
	ticket uint64
	code   game.Code
}

func (l lost) Message() *wirepb.Unqueued {
	if l.ticket == 0 {
		return nil
	}
	return &wirepb.Unqueued{Ticket: l.ticket, Code: l.code}
}

// presence applies what the leader has heard of players who wait.
func (s *State) presence(m *coordpb.Presence, e *Effects) Result {
	note := func(holders []*coordpb.Holder, away bool) {
		for _, h := range holders {
			if p := s.roommate(h); p != nil {
				s.attend(p, away, e)
			} else if t, _ := s.held(h); t != nil && t.room == nil {
				t.away = away
			}
		}
	}
	note(m.GetAway(), true)
	note(m.GetBack(), false)
	for _, h := range m.GetEnded() {
		if t, by := s.held(h); t != nil {
			s.lose(t, by, wirepb.Code_WAS_AWAY, e)
		}
	}
	for _, h := range m.GetLeft() {
		if p := s.roommate(h); p != nil && !s.seating(p.room) {
			s.exit(p, wirepb.Code_WAS_AWAY, e)
		}
	}
	s.forget()
	return Result{}
}

// held returns the waiting ticket of a session with its player, nil if he has a newer one: the leader heard nothing of that.
func (s *State) held(h *coordpb.Holder) (*ticket, game.PlayerID) {
	t := s.tickets[h.GetTicket()]
	if t == nil || t.table != 0 {
		return nil, 0
	}
	i := slices.IndexFunc(t.players, func(id game.PlayerID) bool { return s.players.get(id).epoch == h.GetEpoch() })
	if i < 0 {
		return nil, 0
	}
	return t, t.players[i]
}

// roommate returns the player of a session that is about his room; nil if he has a newer one, or has left.
func (s *State) roommate(h *coordpb.Holder) *player {
	if p := s.players.get(game.PlayerID(h.GetPlayer())); p != nil && p.epoch == h.GetEpoch() && p.room != nil {
		return p
	}
	return nil
}

// replaceQueues puts other queues into force. Tickets for what is no longer offered end, and tables continue.
func (s *State) replaceQueues(m *coordpb.Queues, e *Effects) Result {
	next := &coordpb.Settings{Seats: s.settings.GetSeats(), Queues: m.GetQueues()}
	if !s.allows(versions.Presence) || len(m.GetQueues()) == 0 || !validSettings(next) {
		return Result{Code: wirepb.Code_BAD_REQUEST}
	}
	s.settings = withQueues(s.settings, m.GetQueues())
	for _, key := range s.sortedQueues() {
		offered := s.offered(key)
		for _, t := range slices.Clone(s.queues[key].tickets) {
			if offered {
				s.loseIfUnsupported(t, e)
			} else {
				s.lose(t, 0, wirepb.Code_QUEUE_CLOSED, e)
			}
		}
	}
	s.indexAll()
	s.dropTickets(func(t *ticket) bool { return !s.offeredKind(t.key, true) }, wirepb.Code_QUEUE_CLOSED, e)
	s.forget()
	return Result{}
}

// offered reports whether players may ask for such a live table.
func (s *State) offered(k queueKey) bool { return s.offeredKind(k, false) }

// offeredKind is offered for either kind of table.
func (s *State) offeredKind(k queueKey, correspondence bool) bool {
	if k.name == ownTables {
		return true
	}
	q := s.queueSettings(k.name)
	return mode(q, k.mode) != nil && q.GetTimers().GetCorrespondence() == correspondence &&
		slices.Contains(q.GetStakes(), k.stake) && offersHands(q, mode(q, k.mode), k.hands)
}
