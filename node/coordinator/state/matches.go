package state

import (
	"cmp"
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/challenges"
	"teahouse/node/coordinator/state/internal/matches"
	"teahouse/node/coordinator/state/internal/outbox"
	"teahouse/node/coordinator/state/internal/queueconfig"
	"teahouse/node/coordinator/state/internal/records"
	"teahouse/node/coordinator/state/internal/tables"
	"teahouse/node/coordinator/state/internal/tickets"
	"teahouse/node/coordinator/state/internal/topology"
	"teahouse/node/table/creation"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Correspondence matches share only the shards' outboxes with live tables. A match binds its players as soon as its table is in an outbox.

// createMatch gives correspondence tickets a match on a shard. The caller removes waiting ones from their book afterwards, so that
// their players never count as idle and cannot be evicted.
func (s *State) createMatch(shard game.GroupID, paired []*tickets.Ticket, bots int, seed []byte, e *Effects) {
	create := s.describe(shard, paired, bots, seed)
	order, mode := paired[0].Order(), paired[0].Key.ModeKey
	create.Owner = order.GetOwner()
	challenge := s.challenges.Get(paired[0].ID)
	create.Challenge = challenge != nil && s.env.Allows(versions.Inventories)
	if challenge.GetRematch() != 0 {
		create.Dealer = challenge.Dealer
	}
	if challenge.GetRated() {
		create.Queue, create.Unrated, create.RatingPool = challenge.Queue, false, s.RatingPool(challenge.Queue, challenge.Mode)
		mode = queueconfig.ModeKey{Queue: challenge.Queue, Mode: challenge.Mode}
	}
	s.repeatAborted(create, mode, challenge.GetRematch() != 0)
	record := &coordpb.OpenMatch{
		Id: create.Table, Table: create.Table, Queue: mode.Queue, Mode: mode.Mode, Owner: order.GetOwner(), Key: order.GetKeyText(), Digest: order.GetDigest(),
	}
	if challenge.GetRated() && s.env.Allows(versions.Returns) {
		record.RatedUnixMs = challenge.ChangedUnixMs
	}
	for _, t := range paired {
		record.Seats = append(record.Seats, t.Seats...)
	}
	m := s.addMatch(record)
	s.players.TouchAll(m.Players()...)
	item := &outbox.Item{Create: create, Match: m.ID()}
	if order == nil { // a backend's tickets are not requeued after a refusal, because the leader retries the order
		item.Tickets = paired
	}
	s.send(item, e)
}

// addMatch records a match and adds it to its players' records. The caller must then call Registry.Touch for them.
func (s *State) addMatch(record *coordpb.OpenMatch) *matches.Match {
	m := s.matches.Add(record)
	for _, seat := range record.Seats {
		p := s.players.Get(game.PlayerID(seat.Player))
		p.Matches = records.With(p.Matches, m.ID())
	}
	return m
}

// matchAnswered applies a shard's answer to the table of a match, which has left the outbox.
func (s *State) matchAnswered(item *outbox.Item, c *coordpb.Created, e *Effects) {
	m := s.matches.Get(item.Match)
	switch {
	case !c.GetRefused():
		s.confirmMatch(m, item, e)
		return
	case item.Kind() == creation.Restore: // a failed restore must not keep other matches off the shard
		s.strandMatch(m)
		if c.GetPermanent() { // the match has finished meanwhile
			s.closeMatch(m, e)
		}
		return
	case !c.GetPermanent():
		s.outboxes.Of(item.ID().Shard()).PauseMatches(c.GetFull())
	}
	for _, t := range item.Tickets {
		s.addMatchTicket(t)
		if i := slices.IndexFunc(t.Players, m.Forfeits); i >= 0 {
			s.endMatchTicket(t, t.Players[i], wirepb.Code_OK, e)
		} else if c.GetPermanent() || !s.config.Offers(t.Key, true) {
			s.endMatchTicket(t, 0, wirepb.Code_QUEUE_CLOSED, e)
		}
	}
	s.releaseFromMatch(m, m.Players(), e)
}

// confirmMatch notifies the players of a match whose table its shard has confirmed.
func (s *State) confirmMatch(m *matches.Match, item *outbox.Item, e *Effects) {
	s.forfeitChanges++
	if item.Kind() != creation.Restore {
		e.started = append(e.started, item.Create)
	}
	for _, t := range item.Tickets {
		s.challenges.Settle(t.ID, m.ID())
	}
	for _, id := range m.Players() {
		started := &wirepb.MatchChanged{Kind: wirepb.MatchChanged_STARTED, Id: uint64(m.ID()), Table: uint64(m.Table())}
		if t := item.TicketOf(id); t != nil && t.Play == nil {
			started.Ticket = t.ID
		}
		e.matchChanged(s.players.Get(id), started)
	}
}

// strandMatch takes a match off its shard, if it has one. Its players stay in the match.
func (s *State) strandMatch(m *matches.Match) {
	if m.Table() == 0 {
		return
	}
	if item := s.outboxes.Take(m.Table()); item != nil {
		for _, t := range item.Tickets { // their challenges count as started, because a restore continues or voids the match under the same id
			s.challenges.Settle(t.ID, m.ID())
		}
	}
	s.matches.Strand(m)
}

// matchEnded frees the players that a match's shard has released. Like ended, it also confirms the table.
func (s *State) matchEnded(m *matches.Match, released []uint64, e *Effects) {
	if item := s.outboxes.Take(m.Table()); item != nil {
		s.confirmMatch(m, item, e)
	}
	leavers := slices.DeleteFunc(m.Players(), func(id game.PlayerID) bool { return !slices.Contains(released, uint64(id)) })
	if !s.config.ForPractice(m.Mode().Queue) {
		for _, id := range leavers {
			s.players.Promote(s.players.Get(id))
		}
	}
	if len(leavers) == len(m.Players()) {
		s.closeMatch(m, e)
		return
	}
	if s.spends(s.gameOfMatch(m)) { // the open hand may still change their inventories
		s.matches.AddLeavers(m, leavers)
	}
	s.releaseFromMatch(m, leavers, e)
}

// closeMatch frees all players of a match. A backend's match leaves a receipt, so the backend can read the result and retry its
// request for as long as it could after a live table.
func (s *State) closeMatch(m *matches.Match, e *Effects) {
	if m.Owner() != "" {
		s.receipts.Expire(s.now)
		s.receipts.Add(m.Receipt(s.now))
	}
	s.releaseFromMatch(m, m.Players(), e)
}

// releaseFromMatch unbinds some of a match's players, and removes the match with the last one.
func (s *State) releaseFromMatch(m *matches.Match, leavers []game.PlayerID, e *Effects) {
	for _, id := range leavers {
		s.matches.Release(m, id)
		p := s.players.Get(id)
		p.Matches = records.Without(p.Matches, m.ID())
		s.players.Touch(p)
	}
	if len(m.Players()) == 0 {
		s.strandMatch(m)
		held := slices.Concat(leavers, m.Leavers())
		s.matches.Remove(m)
		for _, id := range held {
			s.seatSettled(id, e)
		}
	}
	s.players.Evict()
}

// lockOut ends the correspondence tickets of a banned or deleted player, and marks the player's seats for the leader to resign. With
// keepsMatches (a temporary ban) it marks none, and leaves the matches to the deadlines that their shards enforce.
func (s *State) lockOut(id game.PlayerID, keepsMatches bool, e *Effects) {
	p := s.players.Get(id)
	switch {
	case p == nil, !keepsMatches && p.Held() == 0:
		return
	case !keepsMatches:
		for _, match := range p.Matches {
			s.matches.Resign(s.matches.Get(match), id)
		}
		s.forfeitChanges++
	}
	for _, ticket := range p.MatchTickets {
		s.endMatchTicket(s.matchTickets.Get(ticket), id, wirepb.Code_OK, e)
	}
	s.players.Evict()
}

// gameOfMatch returns the name of a match's game. The mode of a private match has that name.
func (s *State) gameOfMatch(m *matches.Match) string {
	return cmp.Or(s.config.Mode(m.Mode()).GetGame(), m.Mode().Mode)
}

// MatchTable returns the table of an open match; 0 = it waits for a restore.
func (s *State) MatchTable(id game.TableID) (table game.TableID, open bool) {
	if m := s.matches.Get(id); m != nil {
		return m.Table(), true
	}
	return 0, false
}

// MatchOf returns the id of the open match that is played at a table, or else the table's own id.
func (s *State) MatchOf(table game.TableID) game.TableID {
	if m := s.matches.At(table); m != nil {
		return m.ID()
	}
	return table
}

// MatchPlayers returns the players of an open match.
func (s *State) MatchPlayers(id game.TableID) []game.PlayerID { return s.matches.Get(id).Players() }

// MatchesOn lists the ids of a shard's matches, sorted. Group 0 has those that wait for a restore.
func (s *State) MatchesOn(group game.GroupID) []game.TableID { return s.matches.List(group) }

// Forfeit is a seat that the leader is to resign, or an open table that it is to close or regroup.
type Forfeit struct {
	Table   game.TableID
	Player  game.PlayerID
	Stay    uint64 // id of the player's stay at an open table (linkpb.Seat.Ticket)
	Closes  bool
	Regroup tables.Regroup
}

// Forfeits lists what the leader must ask of confirmed tables: first the resignations in correspondence matches, then the removals,
// closures and regroupings at open tables.
func (s *State) Forfeits() (all []Forfeit) {
	for _, id := range s.matches.Forfeiting() {
		m := s.matches.Get(id)
		for _, player := range m.Players() {
			if m.Forfeits(player) && m.Table() != 0 && s.outboxes.Find(m.Table()) == nil {
				all = append(all, Forfeit{Table: m.Table(), Player: player})
			}
		}
	}
	retiring := slices.ContainsFunc(s.topology.Shards(), func(sh *topology.Shard) bool { return sh.State() == coordpb.Shard_RETIRING })
	for _, d := range slices.Concat(s.tables.Departures(retiring || s.maintenance.GetBegun()), s.regroups()) {
		all = append(all, Forfeit(d))
	}
	return all
}

// PlayerMatches lists a player's matches, tickets and challenges. A match is listed once its first table is confirmed, and its ticket until then.
func (s *State) PlayerMatches(id game.PlayerID, unixMs uint64) *linkpb.PlayerMatchesReply {
	out, p := &linkpb.PlayerMatchesReply{EndedChallenges: s.endedChallenges(id)}, s.players.Get(id)
	for _, c := range slices.Backward(s.challengesOf(id)) {
		if !challenges.Seat(c, id).Hidden {
			out.Challenges = append(out.Challenges, s.ShowChallenge(c.Id, id))
		}
	}
	if p == nil {
		return out
	}
	list := func(t *tickets.Ticket) {
		out.Tickets = append(out.Tickets, &wirepb.MatchTicket{
			Ticket: t.ID, Queue: t.Key.Queue, Mode: t.Key.Mode, Hands: t.Key.Hands, WaitedMs: uint32(min(unixMs-min(unixMs, t.JoinedMs), ticketLastsMs)),
			Game: cmp.Or(t.Play.GetGame(), s.config.Mode(t.Key.ModeKey).GetGame()),
		})
	}
	for _, match := range p.Matches {
		if item := s.outboxes.Find(match); item == nil {
			out.Matches = append(out.Matches, &wirepb.Match{Id: uint64(match), Table: uint64(s.matches.Get(match).Table())})
		} else if t := item.TicketOf(id); t != nil {
			list(t)
		}
	}
	for _, ticket := range p.MatchTickets {
		list(s.matchTickets.Get(ticket))
	}
	return out
}
