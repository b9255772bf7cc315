package state

import (
	"crypto/sha256"
	"fmt"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/players"
	"teahouse/node/coordinator/state/internal/tickets"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// join gives a player a live ticket.
func (s *State) join(j *coordpb.Join) players.Answer {
	hash := sha256.Sum256(fmt.Appendf(nil, "join %q %q %d %d", j.GetQueue(), j.GetMode(), j.GetStake(), j.GetHands()))
	return s.players.Decide(j, hash, func(p *players.Player) players.Answer {
		p.OpenTables = p.OpenTables || j.GetOpenTables()
		key, code := s.config.Resolve(j, j.GetStake(), false)
		switch moved := s.ticketOfMove(p, key); {
		case s.leavesHiddenTable(p):
			return players.Answer{Code: wirepb.Code_BUSY}
		case moved != 0:
			p.Unseated = players.Unseated{}
			return players.Answer{Ticket: moved}
		case p.Table != 0:
			return players.Answer{Code: wirepb.Code_AT_TABLE, Table: p.Table}
		case p.Ticket != 0:
			return players.Answer{Code: wirepb.Code_ALREADY_QUEUED, Ticket: p.Ticket}
		case p.Room != nil:
			return players.Answer{Code: wirepb.Code_IN_ROOM}
		case code != wirepb.Code_OK:
			return players.Answer{Code: code}
		case s.config.ExcludesBot(key.Queue, p.Name):
			return players.Answer{Code: wirepb.Code_QUEUE_UNKNOWN}
		case !p.OpenTables && s.config.Mode(key.ModeKey).GetOpen():
			return players.Answer{Code: wirepb.Code_VERSION_UNSUPPORTED}
		case !s.admits(p.ID):
			return players.Answer{Code: wirepb.Code_MAINTENANCE}
		case s.now < p.BarredUntil() && !s.config.Queue(key.Queue).GetAlone(): // the penalty does not apply to playing alone with bots
			return players.Answer{Code: wirepb.Code_BARRED, WaitMs: p.BarredUntil() - s.now}
		}
		if floor, code := s.config.CheckPoints(key, j.Points); code == wirepb.Code_POINTS_LOW {
			return players.Answer{Code: code, Floor: floor, Points: j.GetPoints()}
		} else if code != wirepb.Code_OK {
			return players.Answer{Code: code}
		}
		t := &tickets.Ticket{Players: []game.PlayerID{p.ID}, Rating: j.GetRating(), Key: key}
		if s.queuesFull(t) || s.players.OriginFull(p) || s.crowdsLive(p) {
			return players.Answer{Code: wirepb.Code_QUEUE_FULL}
		}
		if j.Rating == nil {
			t.Rating = s.config.DefaultRating()
		}
		shown := j.Rating != nil && s.env.Allows(versions.Spectators)
		if shown || s.env.Allows(versions.Policies) { // the previous rating may be of another game
			p.Rating = j.GetRating()
		}
		s.issue(t)
		s.live.Add(t)
		return players.Answer{Ticket: t.ID}
	})
}

// queuesFull reports whether a new live ticket would exceed the limit on tickets, or on the kinds of tables that they wait for.
func (s *State) queuesFull(t *tickets.Ticket) bool {
	limits := s.config.Settings()
	tooManyKinds := s.live.Queues() >= int(limits.GetMaxQueues()) && t.Play == nil && s.live.Queue(t.Key) == nil
	return tooManyKinds || s.live.Waiting() >= int(limits.GetMaxTickets())
}

// issue numbers a new live ticket and gives it to its players. The caller must then queue or pair it.
func (s *State) issue(t *tickets.Ticket) {
	t.ID, t.JoinedMs = s.nextID(), s.now
	for _, id := range t.Players {
		s.players.Get(id).TakeTicket(t.ID)
	}
}

// showRatings records the ratings that are shown for players that start together. From level 11 on, an unknown rating is reset
// to 0, so that the previous game's is not shown.
func (s *State) showRatings(ids []game.PlayerID, purses []*coordpb.Purse) {
	for _, purse := range purses {
		if p := s.players.Get(game.PlayerID(purse.GetPlayer())); p != nil && s.env.Allows(versions.Spectators) {
			p.Rating = purse.GetRating()
		}
	}
	for _, id := range ids {
		if tickets.Purse(purses, id) == nil && s.env.Allows(versions.Policies) {
			s.players.Get(id).Rating = 0
		}
	}
}

// binding returns the player's ticket or table.
func (s *State) binding(b *coordpb.Binding) Result {
	p, code := s.players.Sender(b)
	if code != wirepb.Code_OK {
		return Result{Code: code}
	}
	return Result{Ticket: p.Ticket, Table: s.shownTable(p), Lost: lostBy(p)}
}

// cancel ends a live ticket that is not paired. Any member of a party may do that.
func (s *State) cancel(c *coordpb.Cancel, e *Effects) players.Answer {
	hash := sha256.Sum256(fmt.Appendf(nil, "cancel %d", c.GetTicket()))
	return s.players.Decide(c, hash, func(p *players.Player) players.Answer {
		t := s.live.Get(p.Ticket)
		switch {
		case s.shownTable(p) != 0:
			return players.Answer{Code: wirepb.Code_AT_TABLE, Table: p.Table}
		case t == nil || t.ID != c.GetTicket():
			return players.Answer{Code: wirepb.Code_NO_TICKET}
		case t.Waits():
			s.endTicket(t, p.ID, wirepb.Code_OK, e)
		case s.leadsToOpen(t): // not AT_TABLE, or the client would attach to an open table that does not know the player yet
			return players.Answer{Code: wirepb.Code_BUSY}
		default: // the shard has not confirmed the table yet
			return players.Answer{Code: wirepb.Code_AT_TABLE, Table: t.Item()}
		}
		return players.Answer{}
	})
}

// reasonFor returns the code that player id gets when a ticket ends. by is the player that caused the end, or 0; the other members
// of its party get PARTY_ENDED. OK means that the player has asked for it, and gets no notice.
func reasonFor(id, by game.PlayerID, code game.Code) game.Code {
	if by != 0 && by != id {
		return wirepb.Code_PARTY_ENDED
	}
	return code
}

// endTicket ends a live ticket without a table. reasonFor derives each player's reason from by and code. The caller calls Registry.Evict.
func (s *State) endTicket(t *tickets.Ticket, by game.PlayerID, code game.Code, e *Effects) {
	s.live.Remove(t)
	for _, id := range t.Players {
		p := s.players.Get(id)
		p.Ticket = 0
		if why := reasonFor(id, by, code); why != wirepb.Code_OK {
			p.Lost = players.Lost{Ticket: t.ID, Code: why}
			n := noticeTo(p)
			n.ticket, n.code = t.ID, why
			e.lost = append(e.lost, n)
		}
		if t.WaitsForChair() {
			s.roomChanged(p.Room, e)
		}
		s.players.Touch(p)
	}
	if t.Room != nil {
		t.Room.EndTicket(0)
		s.roomChanged(t.Room, e)
	}
}

// presence applies what the leader has learned about the connections of players that are in a queue or a room. It ignores a report
// about a session that has been superseded since.
func (s *State) presence(m *coordpb.Presence, e *Effects) {
	roomMember := func(h *coordpb.Holder) *players.Player {
		if p := s.players.Get(game.PlayerID(h.GetPlayer())); p != nil && p.Epoch() == h.GetEpoch() && p.Room != nil {
			return p
		}
		return nil
	}
	mark := func(holders []*coordpb.Holder, away bool) {
		for _, h := range holders {
			if p := roomMember(h); p != nil {
				s.setAway(p, away, e)
			} else if t, _ := s.ticketOfSession(h.GetTicket(), h.GetEpoch()); t.Waits() && t.Room == nil {
				t.Away = away
			}
		}
	}
	mark(m.GetAway(), true)
	mark(m.GetBack(), false)
	for _, h := range m.GetEnded() {
		if t, by := s.ticketOfSession(h.GetTicket(), h.GetEpoch()); t.Waits() {
			s.endTicket(t, by, wirepb.Code_WAS_AWAY, e)
		}
	}
	for _, h := range m.GetLeft() {
		if p := roomMember(h); p != nil && !s.seating(p.Room) && !s.inRound(p) {
			s.removeAbsent(p, e)
		}
	}
	s.players.Evict()
}

// ticketOfSession returns a live ticket and its player whose newest session has this epoch. Without such a player it returns nil.
func (s *State) ticketOfSession(ticket, epoch uint64) (*tickets.Ticket, game.PlayerID) {
	if t := s.live.Get(ticket); t != nil {
		for _, id := range t.Players {
			if s.players.Get(id).Epoch() == epoch {
				return t, id
			}
		}
	}
	return nil, 0
}
