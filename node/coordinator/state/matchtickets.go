package state

import (
	"cmp"
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/match"
	"teahouse/node/coordinator/state/internal/env"
	"teahouse/node/coordinator/state/internal/queueconfig"
	"teahouse/node/coordinator/state/internal/records"
	"teahouse/node/coordinator/state/internal/rooms"
	"teahouse/node/coordinator/state/internal/tickets"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// The waits of correspondence tickets are measured by the leader's wall clock, which commands carry. Log time would not do, because it
// advances only while the leader keeps waking up.

const (
	ticketLastsMs = 14 * 24 * 3600 * 1000
	// placeAgainMs is the pause before the next attempt if no shard takes a match. It is leader.TickEvery, so that log time passes.
	placeAgainMs = 100
)

// joinMatch gives the player a correspondence ticket. A retry with the same idempotency key gets the first ticket again.
func (s *State) joinMatch(j *coordpb.MatchJoin) (ticket uint64, code game.Code) {
	p, code := s.players.Sender(j)
	if code != wirepb.Code_OK {
		return 0, code
	}
	for _, k := range p.Keys() {
		if k.GetKey() == j.GetKey() && k.GetChallenge() == 0 {
			return k.GetTicket(), wirepb.Code_OK
		}
	}
	key, code := s.config.Resolve(j, 0, true)
	if code != wirepb.Code_OK {
		return 0, code
	}
	if s.config.ExcludesBot(key.Queue, p.Name) {
		return 0, wirepb.Code_QUEUE_UNKNOWN
	}
	for _, id := range p.MatchTickets {
		if s.matchTickets.Get(id).Key == key {
			return id, wirepb.Code_ALREADY_QUEUED
		}
	}
	t := &tickets.Ticket{Rating: cmp.Or(j.GetRating(), s.config.DefaultRating()), JoinedMs: j.GetUnixMs(), Key: key}
	t.AddSeat(&coordpb.MatchSeat{Player: uint64(p.ID), Origin: p.Origin(), Rating: j.GetRating()})
	if code := s.issueMatchTicket(t); code != wirepb.Code_OK {
		return 0, code
	}
	p.AddKey(&coordpb.MatchKey{Key: j.GetKey(), Ticket: t.ID})
	return t.ID, wirepb.Code_OK
}

// startRoomMatch gives a room's members one ticket and closes the room. A ready member may be disconnected or at a live table.
func (s *State) startRoomMatch(r *rooms.Room, a *coordpb.RoomAct, e *Effects) game.Code {
	t := tickets.Private(proto.CloneOf(r.Play()))
	t.JoinedMs, t.Play.Seats = a.GetUnixMs(), uint32(r.TableSize())
	for _, m := range r.Members() {
		t.AddSeat(&coordpb.MatchSeat{
			Player: uint64(m.Player), Origin: s.players.Get(m.Player).Origin(), Rating: tickets.Purse(a.GetPurses(), m.Player).GetRating(), Chosen: m.Seat,
		})
	}
	switch {
	case !a.GetCorrespondence():
		return wirepb.Code_BAD_REQUEST
	case r.Has(func(m rooms.Member) bool { return !m.Ready && m.Player != r.Host() }), t.Bots() > 0 && !t.Play.GetBots():
		return wirepb.Code_ROOM_UNREADY
	case !s.topology.Playable(t.Play.GetGame()):
		return wirepb.Code_QUEUE_FULL
	}
	if code := s.issueMatchTicket(t); code != wirepb.Code_OK {
		return code
	}
	for _, id := range t.Players {
		s.leaveRoom(s.players.Get(id), wirepb.Code_OK, e)
	}
	return wirepb.Code_OK
}

// issueMatchTicket numbers a new ticket and lets it wait, unless a limit forbids that.
func (s *State) issueMatchTicket(t *tickets.Ticket) game.Code {
	if code := s.checkMatchLimits(t.Seats); code != wirepb.Code_OK {
		return code
	}
	t.ID = s.nextID()
	s.addMatchTicket(t)
	s.players.TouchAll(t.Players...)
	return wirepb.Code_OK
}

// checkMatchLimits returns the code of a limit that forbids these players one more match, or OK.
func (s *State) checkMatchLimits(seats []*coordpb.MatchSeat) game.Code {
	limits, asked := s.config.Settings(), make(map[uint64]int)
	most := int(limits.GetMaxOriginMatches())
	free := s.capacity.FreeMatches() - s.matchTickets.WaitingPrivate() // each waiting private ticket is about to become a match
	for _, seat := range seats {
		p, origin := s.players.Get(game.PlayerID(seat.Player)), seat.Origin
		records.CountOrigin(asked, origin, 1)
		switch {
		case !s.admits(p.ID):
			return wirepb.Code_MAINTENANCE
		case p.Held() >= game.MaxMatches:
			return wirepb.Code_MATCHES_FULL
		case origin != 0 && most > 0 && s.seatsFrom(origin)+asked[origin] > most, s.crowdsMatches(origin, asked, free):
			return wirepb.Code_MATCHES_ADDRESS_FULL
		}
	}
	if free <= 0 || s.capacity.ShardsFull() || s.matchTickets.Len() >= int(limits.GetMaxTickets()) {
		return wirepb.Code_MATCHES_CLUSTER_FULL
	}
	return wirepb.Code_OK
}

// addMatchTicket lets a ticket wait, and records it with its players.
func (s *State) addMatchTicket(t *tickets.Ticket) {
	s.matchTickets.Add(t)
	for _, id := range t.Players {
		p := s.players.Get(id)
		p.MatchTickets = records.With(p.MatchTickets, t.ID)
	}
}

// removeMatchTicket is the inverse of addMatchTicket.
func (s *State) removeMatchTicket(t *tickets.Ticket) {
	s.matchTickets.Remove(t)
	for _, id := range t.Players {
		p := s.players.Get(id)
		p.MatchTickets = records.Without(p.MatchTickets, t.ID)
	}
}

// endMatchTicket ends a waiting ticket without a match. reasonFor derives each player's reason from by and code. The caller calls
// Registry.Evict.
func (s *State) endMatchTicket(t *tickets.Ticket, by game.PlayerID, code game.Code, e *Effects) {
	s.removeMatchTicket(t)
	s.challenges.Fail(t.ID, s.env.Allows(versions.Returns))
	for _, id := range t.Players {
		if why := reasonFor(id, by, code); why != wirepb.Code_OK {
			e.matchChanged(s.players.Get(id), &wirepb.MatchChanged{Kind: wirepb.MatchChanged_UNQUEUED, Ticket: t.ID, Code: why})
		}
	}
	s.players.TouchAll(t.Players...)
}

// cancelMatch withdraws a waiting ticket. A challenge's ticket cannot be withdrawn, because its players already know that the match starts.
func (s *State) cancelMatch(c *coordpb.MatchCancel, e *Effects) game.Code {
	p, code := s.players.Sender(c)
	switch {
	case code != wirepb.Code_OK:
		return code
	case !slices.Contains(p.MatchTickets, c.GetTicket()), s.challenges.Get(c.GetTicket()) != nil:
		return wirepb.Code_NO_TICKET
	}
	s.endMatchTicket(s.matchTickets.Get(c.GetTicket()), p.ID, wirepb.Code_OK, e)
	s.players.Evict()
	return wirepb.Code_OK
}

// pairMatches ends the expired correspondence tickets, and pairs the others for as long as a shard has room for the new match.
func (s *State) pairMatches(m *coordpb.MatchTickets, e *Effects) game.Code {
	if len(m.GetSeed()) != SeedLen {
		return wirepb.Code_BAD_REQUEST
	}
	for _, t := range s.matchTickets.OldestFirst(func(t *tickets.Ticket) bool { return t.JoinedMs+ticketLastsMs <= m.GetUnixMs() }) {
		s.endMatchTicket(t, 0, wirepb.Code_WAS_AWAY, e)
	}
	for _, key := range s.matchTickets.Keys() {
		for _, table := range s.planMatches(key, m.GetUnixMs()).Tables {
			shard := s.capacity.PlaceMatch(table.Tickets[0], s.now)
			if shard == 0 || s.capacity.FreeMatches() == 0 {
				break
			}
			paired := s.matchTickets.Planned(table)
			s.createMatch(shard, paired, table.Bots, m.GetSeed(), e)
			for _, t := range paired {
				s.removeMatchTicket(t)
			}
		}
	}
	s.players.Evict()
	return wirepb.Code_OK
}

// planMatches runs the matcher on one queue. It sees only a player's oldest ticket, because a shard's refusal can return a second
// one to the queue. During maintenance it sees only the testers' tickets, and the others wait.
func (s *State) planMatches(key queueconfig.Key, unixMs uint64) match.Plan {
	var eligible []*tickets.Ticket
	seen := make(map[game.PlayerID]bool)
	for _, t := range s.matchTickets.Queue(key) {
		second := t.Play == nil && seen[t.Players[0]]
		if s.admits(t.Players...) && !second {
			eligible, seen[t.Players[0]] = append(eligible, t), true
		}
	}
	eligible = s.withFreeInventories(eligible, s.gameOf(key))
	settings := s.config.Matcher(key.ModeKey)
	if key.Queue == queueconfig.Private || !s.env.Allows(versions.Challenges) {
		return tickets.Plan(key, eligible, unixMs, settings)
	}
	return s.planApart(key, eligible, func(list []*tickets.Ticket) match.Plan {
		return tickets.PlanOpponents(list, unixMs, settings, func(id game.PlayerID) []game.TableID { return s.players.Get(id).Matches })
	})
}

// TicketsDue reports whether a MatchTickets would have an effect at this log time and Unix time. If not, next is the Unix time at
// which to ask again although Agenda.Revision is the same; 0 = never.
func (s *State) TicketsDue(now, unixMs uint64) (due bool, next uint64) {
	expiry := s.matchTickets.FirstExpiry(ticketLastsMs)
	if expiry != 0 && expiry <= unixMs {
		return true, 0
	}
	if s.capacity.FreeMatches() == 0 {
		return false, expiry
	}
	due, next = s.matchTickets.Due(func(key queueconfig.Key) match.Plan { return s.planMatches(key, unixMs) })
	if due && s.capacity.PlaceMatch(0, now) == 0 {
		return false, unixMs + placeAgainMs
	}
	if due {
		return true, 0
	}
	return false, env.Earlier(expiry, next)
}

// MatchPlay returns what a correspondence queue plays, with its name and the defaults of mode and hands filled in.
func (s *State) MatchPlay(queue, mode string, hands uint32) (*coordpb.RoomPlay, game.Code) {
	key, code := s.config.Resolve(&coordpb.MatchJoin{Queue: queue, Mode: mode, Hands: hands}, 0, true)
	if code != wirepb.Code_OK {
		return nil, code
	}
	play := s.config.Play(key.ModeKey)
	play.Queue, play.Mode, play.Hands = key.Queue, key.Mode, key.Hands
	return play, wirepb.Code_OK
}
