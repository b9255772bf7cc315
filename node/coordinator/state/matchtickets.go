package state

import (
	"cmp"
	"maps"
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/match"
	"teahouse/pkg/game"
	"teahouse/pkg/versions"
	"teahouse/pkg/wire/wirepb"
)

// Three of the ways to a correspondence match: a queue, a room and a backend's order. Tickets wait by the leader's wall clock, which
// commands carry, because log time passes only while the leader keeps waking up.

const (
	ticketLastsMs = 14 * 24 * 3600 * 1000
	// placeAgainMs is the pause before the next attempt if no shard takes a match. It is leader.TickEvery, so that log time passes.
	placeAgainMs = 100
)

func liveJoin(j *coordpb.MatchJoin) *coordpb.Join {
	return &coordpb.Join{Player: j.GetPlayer(), Queue: j.GetQueue(), Mode: j.GetMode(), Hands: j.GetHands()}
}

// joinMatch gives the player a ticket, or the one that the key already has.
func (s *State) joinMatch(j *coordpb.MatchJoin) Result {
	p, code := s.session(j.GetPlayer(), j.GetEpoch())
	if code != wirepb.Code_OK {
		return Result{Code: code}
	}
	for _, k := range p.matchKeys {
		if k.GetKey() == j.GetKey() && k.GetChallenge() == 0 {
			return Result{Ticket: k.GetTicket()}
		}
	}
	key, code := s.keyOfKind(liveJoin(j), true)
	if code != wirepb.Code_OK {
		return Result{Code: code}
	}
	if s.keepsOut(key.name, p) {
		return Result{Code: wirepb.Code_QUEUE_UNKNOWN}
	}
	for _, id := range p.matchTickets {
		if s.matchTickets[id].key == key {
			return Result{Code: wirepb.Code_ALREADY_QUEUED, Ticket: id}
		}
	}
	t := &ticket{
		players: []game.PlayerID{p.id}, rating: cmp.Or(j.GetRating(), s.unrated()), joinedMs: j.GetUnixMs(), key: key,
		seats: []*coordpb.MatchSeat{{Player: uint64(p.id), Origin: p.origin, Rating: j.GetRating()}},
	}
	if code := s.issue(t); code != wirepb.Code_OK {
		return Result{Code: code}
	}
	p.remember(&coordpb.MatchKey{Key: j.GetKey(), Ticket: t.id})
	return Result{Ticket: t.id}
}

// remember adds a key to the player's latest ones.
func (p *player) remember(key *coordpb.MatchKey) {
	kept := p.matchKeys[max(0, len(p.matchKeys)+1-game.MaxMatches):]
	p.matchKeys = append(slices.Clone(kept), key)
}

// issue numbers a new ticket and lets it wait, unless a limit forbids that.
func (s *State) issue(t *ticket) game.Code {
	if code := s.refuseSeats(t.seats); code != wirepb.Code_OK {
		return code
	}
	s.lastTicket = s.fresh(s.lastTicket)
	t.id = s.lastTicket
	s.addTicket(t)
	s.touchAll(t.players)
	return wirepb.Code_OK
}

// refuseSeats returns the code of a limit that forbids these players one more match, or OK.
func (s *State) refuseSeats(seats []*coordpb.MatchSeat) game.Code {
	asked, most := make(map[uint64]int), int(s.settings.GetMaxOriginMatches())
	for _, seat := range seats {
		asked[seat.Origin]++
		switch p := s.players.get(game.PlayerID(seat.Player)); {
		case !s.admits(p.id):
			return wirepb.Code_MAINTENANCE
		case p.held() >= game.MaxMatches:
			return wirepb.Code_MATCHES_FULL
		case seat.Origin != 0 && most > 0 && s.originMatches[seat.Origin]+asked[seat.Origin] > most:
			return wirepb.Code_MATCHES_ADDRESS_FULL
		}
	}
	room := s.matchRoom()
	for key, q := range s.matchQueues {
		if key.name == ownTables { // each of these is about to be a match
			room -= len(q.tickets)
		}
	}
	if room <= 0 || s.shardsFull() || len(s.matchTickets) >= int(s.settings.GetMaxTickets()) {
		return wirepb.Code_MATCHES_CLUSTER_FULL
	}
	return wirepb.Code_OK
}

// addTicket lets a ticket wait, at the place of its id.
func (s *State) addTicket(t *ticket) {
	q := s.matchQueues[t.key]
	if q == nil {
		q = &queue{}
		s.matchQueues[t.key] = q
	}
	i, _ := slices.BinarySearchFunc(q.tickets, t.id, byTicket)
	q.tickets, s.matchTickets[t.id] = slices.Insert(q.tickets, i, t), t
	for _, seat := range t.seats {
		p := s.players.get(game.PlayerID(seat.Player))
		p.matchTickets = with(p.matchTickets, t.id)
		count(s.originMatches, seat.Origin, 1)
	}
	s.matchChanges++
}

// removeTicket is the inverse of addTicket.
func (s *State) removeTicket(t *ticket) {
	q := s.matchQueues[t.key]
	i, _ := slices.BinarySearchFunc(q.tickets, t.id, byTicket)
	if q.tickets = slices.Delete(q.tickets, i, i+1); len(q.tickets) == 0 {
		delete(s.matchQueues, t.key)
	}
	delete(s.matchTickets, t.id)
	for _, seat := range t.seats {
		p := s.players.get(game.PlayerID(seat.Player))
		p.matchTickets = without(p.matchTickets, t.id)
		count(s.originMatches, seat.Origin, -1)
	}
	s.matchChanges++
}

// dropTicket is lose for a waiting correspondence ticket.
func (s *State) dropTicket(t *ticket, by game.PlayerID, code game.Code, e *Effects) {
	s.removeTicket(t)
	s.settleChallenges([]*ticket{t}, 0)
	for _, id := range t.players {
		why := code
		if by != 0 && by != id {
			why = wirepb.Code_PARTY_ENDED
		}
		if why != wirepb.Code_OK {
			e.notify(s.players.get(id), &wirepb.MatchChanged{Kind: wirepb.MatchChanged_UNQUEUED, Ticket: t.id, Code: why})
		}
	}
	s.touchAll(t.players)
}

// dropTickets ends some of the waiting tickets, oldest first. The caller calls forget.
func (s *State) dropTickets(ends func(*ticket) bool, code game.Code, e *Effects) {
	var ids []uint64
	for id, t := range s.matchTickets {
		if ends(t) {
			ids = append(ids, id)
		}
	}
	slices.Sort(ids)
	for _, id := range ids {
		s.dropTicket(s.matchTickets[id], 0, code, e)
	}
}

// cancelMatch withdraws a ticket that has not matched. That of a challenge has: its players were told that the match starts.
func (s *State) cancelMatch(c *coordpb.MatchCancel, e *Effects) Result {
	p, code := s.session(c.GetPlayer(), c.GetEpoch())
	switch {
	case code != wirepb.Code_OK:
		return Result{Code: code}
	case !slices.Contains(p.matchTickets, c.GetTicket()), s.challenges.byID[c.GetTicket()] != nil:
		return Result{Code: wirepb.Code_NO_TICKET}
	}
	s.dropTicket(s.matchTickets[c.GetTicket()], p.id, wirepb.Code_OK, e)
	s.forget()
	return Result{}
}

// startMatches ends the tickets that have expired, and makes matches of the others while shards take them.
func (s *State) startMatches(m *coordpb.MatchTickets, e *Effects) Result {
	if len(m.GetSeed()) != SeedLen {
		return Result{Code: wirepb.Code_BAD_REQUEST}
	}
	s.dropTickets(func(t *ticket) bool { return t.joinedMs+ticketLastsMs <= m.GetUnixMs() }, wirepb.Code_WAS_AWAY, e)
	for _, key := range slices.SortedFunc(maps.Keys(s.matchQueues), queueKey.compare) {
		for _, table := range s.planMatches(key, m.GetUnixMs()).Tables {
			sh := s.placeMatch(table.Tickets[0], s.now, true)
			if sh == nil || s.matchRoom() == 0 {
				break
			}
			var tickets []*ticket
			for _, id := range table.Tickets {
				tickets = append(tickets, s.matchTickets[id])
			}
			s.createMatch(sh, tickets, table.Bots, m.GetSeed(), e)
			for _, t := range tickets {
				s.removeTicket(t)
			}
		}
	}
	s.forget()
	return Result{}
}

// planMatches runs the matcher on one queue. It sees only a player's oldest ticket, because a shard's refusal can return a second
// one to the queue. During maintenance it sees only the testers' tickets, and the others wait.
func (s *State) planMatches(key queueKey, unixMs uint64) match.Plan {
	eligible, seen := &queue{}, make(map[game.PlayerID]bool)
	for _, t := range s.matchQueues[key].tickets {
		if s.admitsAll(t) && (t.play != nil || !seen[t.players[0]]) {
			eligible.tickets, seen[t.players[0]] = append(eligible.tickets, t), true
		}
	}
	if key.name != ownTables && s.allows(versions.Challenges) {
		return s.planOpponents(key, eligible, unixMs)
	}
	return s.plan(key, eligible, unixMs)
}

// TicketsDue reports whether a MatchTickets would have an effect at this log time and Unix time. If not, next is the Unix time at
// which to ask again although Agenda.Revision is the same; 0 = never.
func (s *State) TicketsDue(now, unixMs uint64) (due bool, next uint64) {
	sooner := func(at uint64) {
		if at != 0 && (next == 0 || at < next) {
			next = at
		}
	}
	for _, t := range s.matchTickets {
		sooner(t.joinedMs + ticketLastsMs)
	}
	if next != 0 && next <= unixMs {
		return true, 0
	}
	if s.matchRoom() == 0 {
		return false, next
	}
	for key := range s.matchQueues {
		switch plan := s.planMatches(key, unixMs); {
		case len(plan.Tables) == 0:
			sooner(plan.NextMs)
		case s.placeMatch(0, now, true) != nil:
			return true, 0
		default:
			return false, unixMs + placeAgainMs
		}
	}
	return false, next
}

func (s *State) showTicket(t *ticket, unixMs uint64) *wirepb.MatchTicket {
	return &wirepb.MatchTicket{
		Ticket: t.id, Queue: t.key.name, Mode: t.key.mode, Hands: t.key.hands, WaitedMs: uint32(min(unixMs-min(unixMs, t.joinedMs), ticketLastsMs)),
		Game: cmp.Or(t.play.GetGame(), mode(s.queueSettings(t.key.name), t.key.mode).GetGame()),
	}
}

// privateTicket returns a ticket without players for a match with these settings.
func privateTicket(play *coordpb.RoomPlay) *ticket {
	return &ticket{play: play, key: queueKey{modeKey{ownTables, play.GetGame()}, 1, play.GetHands()}}
}

func (t *ticket) add(seat *coordpb.MatchSeat) {
	t.players, t.seats = append(t.players, game.PlayerID(seat.Player)), append(t.seats, seat)
}

// seatOf returns the seat that a player of a room's correspondence ticket has chosen, from 1; 0 = none.
func (t *ticket) seatOf(id game.PlayerID) int {
	if i := slices.Index(t.players, id); i >= 0 {
		return int(t.seats[i].GetChosen())
	}
	return 0
}

func (r *room) correspondence() bool { return r.play.GetTimers().GetCorrespondence() }

// startRoomMatch gives a room's members one ticket and closes the room. A ready member may be disconnected or at a live table.
func (s *State) startRoomMatch(r *room, a *coordpb.RoomAct, e *Effects) game.Code {
	t := privateTicket(proto.CloneOf(r.play))
	t.joinedMs, t.play.Seats = a.GetUnixMs(), uint32(r.tableSize())
	for _, m := range r.members {
		t.add(&coordpb.MatchSeat{
			Player: uint64(m.player), Origin: s.players.get(m.player).origin, Rating: purse(a.GetPurses(), m.player).GetRating(), Chosen: m.seat,
		})
	}
	switch {
	case !a.GetCorrespondence():
		return wirepb.Code_BAD_REQUEST
	case slices.ContainsFunc(r.members[1:], func(m roomMember) bool { return !m.ready }), t.bots() > 0 && !r.play.GetBots():
		return wirepb.Code_ROOM_UNREADY
	case !s.playable(r.play.GetGame()):
		return wirepb.Code_QUEUE_FULL
	}
	if code := s.issue(t); code != wirepb.Code_OK {
		return code
	}
	for _, id := range t.players {
		s.exit(s.players.get(id), wirepb.Code_OK, e)
	}
	return wirepb.Code_OK
}

// orderedName returns the name that the leader has found for a seat of an order, or "".
func orderedName(o *coordpb.Order, seat int) string {
	if seat < len(o.GetNames()) {
		return o.GetNames()[seat]
	}
	return ""
}

// refuseSeat says why a backend cannot seat a player in a correspondence match. name is the one in its order.
func (s *State) refuseSeat(id game.PlayerID, name string) error {
	switch p := s.players.get(id); {
	case p == nil && (name == "" || uint64(id) > s.lastPlayer):
		return game.Errorf(wirepb.Code_NOT_FOUND, "player %d is unknown", uint64(id))
	case s.revoked.BanEnd(uint64(id)) != 0:
		return game.Errorf(wirepb.Code_BANNED, "player %d is banned", uint64(id))
	case !s.admits(id):
		return game.Errorf(wirepb.Code_MAINTENANCE, "no new tables start during maintenance")
	case p != nil && p.held() >= game.MaxMatches:
		return game.Errorf(wirepb.Code_MATCHES_FULL, "player %d already has %d correspondence matches and tickets", uint64(id), game.MaxMatches)
	}
	return nil
}

// orderMatch creates a backend's match, which RefusePlay has accepted. It counts against no address.
func (s *State) orderMatch(m *coordpb.OpenTable, e *Effects) game.Code {
	t, order := privateTicket(m.GetPlay()), m.GetPlay().GetOrder()
	t.id = s.fresh(s.lastTicket)
	sh := s.placeMatch(t.id, s.now, true)
	if sh == nil || !s.playable(t.play.GetGame()) {
		return wirepb.Code_QUEUE_FULL
	}
	s.lastTicket = t.id
	for seat, id := range order.GetSeats() {
		if id != 0 {
			s.recall(game.PlayerID(id), orderedName(order, seat))
			t.add(&coordpb.MatchSeat{Player: id, Rating: purse(m.GetPurses(), game.PlayerID(id)).GetRating()})
		}
	}
	s.createMatch(sh, []*ticket{t}, len(order.GetSeats())-len(t.players), m.GetSeed(), e)
	return wirepb.Code_OK
}
