package state

import (
	"cmp"
	"crypto/sha256"
	"maps"
	"math"
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/game"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/ring"
	"teahouse/pkg/wire/wirepb"
)

// Correspondence matches share only the shards' outboxes with live tables, so no count or limit of live play sees them. A match
// binds its players as soon as its table is in an outbox.

// correspondence holds the matches and their tickets. The maps after matches and matchTickets are derived from those.
type correspondence struct {
	matches      records[game.TableID, openMatch, *openMatch] // by match id
	matchTickets map[uint64]*ticket                           // waiting

	matchQueues   map[queueKey]*queue           // each has a ticket
	matchByTable  map[game.TableID]game.TableID // match ids
	matchByKey    map[keyIndex]game.TableID     // match ids by KeyHash
	matchSeated   map[modeKey]int               // bound players; no entry is 0
	originMatches map[uint64]int                // seats and waiting tickets; no entry is 0
	forfeiting    map[game.TableID]bool         // matches with a seat to resign
	suspended     map[game.TableID]bool         // matches without a table

	matchesFound bool // as in coordpb.Snapshot

	matchChanges, forfeitChanges uint64 // for Agenda; in no snapshot
}

func newCorrespondence() correspondence {
	return correspondence{
		matchTickets: make(map[uint64]*ticket), matchQueues: make(map[queueKey]*queue),
		matchByTable: make(map[game.TableID]game.TableID), matchByKey: make(map[keyIndex]game.TableID),
		matchSeated: make(map[modeKey]int), originMatches: make(map[uint64]int),
		forfeiting: make(map[game.TableID]bool), suspended: make(map[game.TableID]bool),
	}
}

func (m *openMatch) receipt(now uint64) *coordpb.Receipt {
	r := &coordpb.Receipt{Digest: m.Digest, Table: m.Id, Owner: m.owner(), AtMs: now}
	if m.Key != "" {
		r.Key = KeyHash(m.Key)
	}
	return r
}

// KeyHash returns the Order.Key of an idempotency key.
func KeyHash(key string) []byte {
	sum := sha256.Sum256([]byte(key))
	return sum[:16]
}

// matchNotice is a MatchChanged for a player's newest session.
type matchNotice struct {
	to   notice
	news *wirepb.MatchChanged
}

func (e *Effects) notify(p *player, news *wirepb.MatchChanged) {
	e.matchNews = append(e.matchNews, matchNotice{notice{gateway: p.gateway, session: p.session, epoch: p.epoch}, news})
}

// Started describes the correspondence matches that have begun. The caller must not change them.
func (e *Effects) Started() []*linkpb.CreateTable { return e.started }

// held counts the player's correspondence matches, tickets and accepted challenges. A player with any is never forgotten.
func (p *player) held() int { return len(p.matches) + len(p.matchTickets) + len(p.challenges) }

// matchAt returns the match that is played at a table, or nil.
func (s *State) matchAt(table game.TableID) *openMatch { return s.matches.get(s.matchByTable[table]) }

// MatchTable returns the table of an open match; 0 = it waits for a restore.
func (s *State) MatchTable(id game.TableID) (table game.TableID, open bool) {
	if m := s.matches.get(id); m != nil {
		return m.table(), true
	}
	return 0, false
}

// MatchOf returns the id of the open match that is played at a table, or else the table's own id.
func (s *State) MatchOf(table game.TableID) game.TableID {
	return cmp.Or(s.matchByTable[table], table)
}

// MatchPlayers returns the players of an open match.
func (s *State) MatchPlayers(id game.TableID) []game.PlayerID { return s.matches.get(id).players() }

// MatchesOn lists the ids of a shard's matches, sorted. Group 0 has those that wait for a restore.
func (s *State) MatchesOn(group game.GroupID) (ids []game.TableID) {
	if group == game.Coordinator {
		return slices.Sorted(maps.Keys(s.suspended))
	}
	for table, id := range s.matchByTable {
		if table.Shard() == group {
			ids = append(ids, id)
		}
	}
	slices.Sort(ids)
	return ids
}

// matchRoom is how many more matches there may be.
func (s *State) matchRoom() int {
	limit := func(n uint32) int { return int(cmp.Or(n, math.MaxInt32)) }
	onShards, open := 0, false
	for _, sh := range s.shards {
		if sh.state == coordpb.Shard_OPEN {
			onShards, open = onShards+max(0, limit(s.settings.GetMaxShardMatches())-sh.matches), true
		}
	}
	if room := max(0, limit(s.settings.GetMaxMatches())-s.matches.len()); room < onShards || !open {
		return room
	}
	return onShards
}

// shardsFull reports whether every open shard is at its limit of matches, or has just refused one at its limit in bytes.
func (s *State) shardsFull() (full bool) {
	for _, sh := range s.shards {
		if sh.state != coordpb.Shard_OPEN {
			continue
		}
		if s.now >= sh.fullUntil && s.vacancies(sh, math.MaxInt32) > 0 {
			return false
		}
		full = true
	}
	return full
}

// refusedMatch keeps matches off a shard for a while.
func (s *State) refusedMatch(c *coordpb.Created) {
	sh := s.shard(game.TableID(c.GetTable()).Shard())
	sh.matchesRefusedUntil = s.now + uint64(s.settings.GetPassOverMs())
	if c.GetFull() {
		sh.fullUntil = sh.matchesRefusedUntil
	}
}

// placeMatch chooses the shard of a match, by the shards' matches alone; nil = none takes it now. Matches may use only part of an
// outbox's length, so that live tables do not wait behind a burst of them. A restore is not limited by the shards' budgets.
func (s *State) placeMatch(key, now uint64, limited bool) *shard {
	loads, most := make([]ring.Load, len(s.shards)), int(s.settings.GetMaxShardMatches())
	for i, sh := range s.shards {
		full := limited && most > 0 && sh.matches >= most || 2*sh.starting >= int(s.settings.GetMaxPending())
		loads[i] = ring.Load{Shard: uint32(sh.id), Tables: uint32(sh.matches), Refuses: full || !s.accepts(sh, now) || now < sh.matchesRefusedUntil}
	}
	if id, ok := ring.Place(key, loads, s.settings.GetSlackPercent()); ok {
		return s.shard(game.GroupID(id))
	}
	return nil
}

// createMatch gives tickets a match on a shard. The caller removes waiting ones from their queue afterwards.
func (s *State) createMatch(sh *shard, tickets []*ticket, bots int, seed []byte, e *Effects) {
	id, after := s.nextTable(sh)
	first, order := tickets[0], tickets[0].play.GetOrder()
	item := &pending{create: s.describe(id, tickets, bots, seed), sinceMs: s.now}
	item.create.After, item.create.Owner = &after, order.GetOwner()
	if order == nil { // if the shard refuses a backend's match, the leader orders another
		item.tickets = tickets
	}
	played := s.applyChallenge(first, item.create)
	m := openMatchOf(&coordpb.OpenMatch{
		Id: uint64(id), Queue: played.name, Mode: played.mode, Owner: order.GetOwner(), Key: order.GetKeyText(), Digest: order.GetDigest(),
	})
	for _, t := range tickets {
		for _, seat := range t.seats {
			m.Seats = append(m.Seats, matchSeat{Player: seat.Player, Origin: seat.Origin})
		}
	}
	s.addMatch(m)
	s.touchAll(m.players())
	s.sendMatch(m, item, e)
}

// recall remembers a forgotten player again, without a session. The caller binds the player to a match.
func (s *State) recall(id game.PlayerID, name string) {
	if p := s.players.get(id); p == nil {
		s.lastPlayer = max(s.lastPlayer, uint64(id))
		s.players.put(id, &player{id: id, name: name, seen: s.now, newcomer: true})
	} else if p.family != 0 && s.revoked.End(uint64(id), p.family) {
		p.revoked = true // a revocation below LevelPolicy has not set it, and the match may outlast that revocation
	}
}

func (s *State) touchAll(players []game.PlayerID) {
	for _, id := range players {
		if p := s.players.get(id); p != nil { // touching one idle player may forget another
			s.touch(p)
		}
	}
}

// addMatch records a match and binds its players, which the caller then touches.
func (s *State) addMatch(m *openMatch) {
	if s.matches.put(m.id(), m); m.Table == 0 {
		s.suspended[m.id()] = true
	}
	if m.Key != "" {
		s.matchByKey[indexOf(KeyHash(m.Key))] = m.id()
	}
	for _, seat := range m.Seats {
		p := s.players.get(game.PlayerID(seat.Player))
		p.matches = with(p.matches, m.id())
		s.countSeat(m, seat, 1)
		if seat.Forfeit {
			s.forfeiting[m.id()] = true
		}
	}
}

func (s *State) countSeat(m *openMatch, seat matchSeat, n int) {
	count(s.matchSeated, m.mode(), n)
	count(s.originMatches, seat.Origin, n)
}

// sendMatch puts the next table of a match that has none into its shard's outbox.
func (s *State) sendMatch(m *openMatch, item *pending, e *Effects) {
	sh := s.shard(item.table().Shard())
	m.Table, s.matchByTable[item.table()] = item.create.Table, m.id()
	delete(s.suspended, m.id())
	sh.outbox, sh.matches, sh.starting = append(sh.outbox, item), sh.matches+1, sh.starting+1
	if !slices.Contains(e.Outbox, sh.id) {
		e.Outbox = append(e.Outbox, sh.id)
	}
}

// takeStarting removes a match's table from its outbox, or returns nil.
func (s *State) takeStarting(m *openMatch) *pending {
	item := s.takePending(m.table())
	if item != nil {
		s.shard(m.table().Shard()).starting--
	}
	return item
}

// suspendMatch takes a match off its shard. Its players stay bound.
func (s *State) suspendMatch(id game.TableID) {
	m := s.matches.get(id)
	if m == nil || m.Table == 0 {
		return
	}
	if item := s.takeStarting(m); item != nil { // a restore continues or voids the match under its id
		s.settleChallenges(item.tickets, id)
	}
	s.shard(m.table().Shard()).matches--
	delete(s.matchByTable, m.table())
	s.forgetFormer(m)
	m.Table, s.suspended[id] = 0, true
	s.matchChanges++
}

// matchCreated applies a shard's answer to the creation of a match's table.
func (s *State) matchCreated(m *openMatch, c *coordpb.Created, e *Effects) {
	item := s.takeStarting(m)
	switch {
	case item == nil:
		return
	case !c.GetRefused():
		s.announce(m, item, e)
		return
	case m.Table != m.Id: // a restore, whose failure must not keep other matches off the shard
		if s.suspendMatch(m.id()); c.GetPermanent() { // it has finished meanwhile
			s.closeMatch(m.id())
		}
		return
	case !c.GetPermanent():
		s.refusedMatch(c)
	}
	for _, t := range item.tickets {
		s.addTicket(t)
		i := slices.IndexFunc(t.players, func(id game.PlayerID) bool { return m.seatOf(id).forfeits() })
		switch {
		case i >= 0:
			s.dropTicket(t, t.players[i], wirepb.Code_OK, e)
		case c.GetPermanent() || !s.offeredKind(t.key, true):
			s.dropTicket(t, 0, wirepb.Code_QUEUE_CLOSED, e)
		}
	}
	s.free(m, m.players())
	s.forget()
}

// announce notifies the players of a table that its shard has confirmed.
func (s *State) announce(m *openMatch, item *pending, e *Effects) {
	s.forfeitChanges++
	if m.Table == m.Id {
		e.started = append(e.started, item.create)
	}
	s.settleChallenges(item.tickets, m.id())
	for _, id := range m.players() {
		news := &wirepb.MatchChanged{Kind: wirepb.MatchChanged_STARTED, Id: m.Id, Table: m.Table}
		if t := item.ticketOf(id); t != nil && t.play == nil {
			news.Ticket = t.id
		}
		e.notify(s.players.get(id), news)
	}
}

// ticketOf returns a player's ticket, or nil. p may be nil.
func (p *pending) ticketOf(id game.PlayerID) *ticket {
	if p != nil {
		for _, t := range p.tickets {
			if slices.Contains(t.players, id) {
				return t
			}
		}
	}
	return nil
}

// matchEnded frees players whose shard has released them. Like ended, it also confirms the table.
func (s *State) matchEnded(m *openMatch, released []uint64, e *Effects) {
	if item := s.takeStarting(m); item != nil {
		s.announce(m, item, e)
	}
	players := slices.DeleteFunc(m.players(), func(id game.PlayerID) bool { return !slices.Contains(released, uint64(id)) })
	for _, id := range players {
		s.settleIn(s.players.get(id), &roomTable{modeKey: m.mode()})
	}
	if len(players) == len(m.Seats) {
		s.closeMatch(m.id())
		return
	}
	s.free(m, players)
	s.forget()
}

// closeMatch frees all players of a match. Its backend can read the result, and repeat the order, for as long as after a live table.
func (s *State) closeMatch(id game.TableID) {
	m := s.matches.get(id)
	if m == nil {
		return
	}
	if m.owner() != "" {
		s.receipts.expire(s.now)
		s.receipts.add(m.receipt(s.now))
	}
	s.free(m, m.players())
	s.forget()
}

// free unbinds some of a match's players, and removes the match with the last one. The caller calls forget.
func (s *State) free(m *openMatch, players []game.PlayerID) {
	for _, id := range players {
		seat, p := *m.seatOf(id), s.players.get(id)
		m.Seats = slices.DeleteFunc(m.Seats, func(o matchSeat) bool { return o == seat })
		s.countSeat(m, seat, -1)
		p.matches = without(p.matches, m.id())
		s.touch(p)
	}
	if !slices.ContainsFunc(m.Seats, func(seat matchSeat) bool { return seat.Forfeit }) {
		delete(s.forfeiting, m.id())
	}
	if len(m.Seats) == 0 {
		s.suspendMatch(m.id())
		s.matches.delete(m.id())
		delete(s.suspended, m.id())
		delete(s.matchByKey, indexOf(KeyHash(m.Key)))
		s.matchChanges++
	}
}

// resign ends a player's correspondence tickets, and marks the player's seats for the leader to resign. A mark stays until the shard
// releases the seat, so it survives a leader change and a restore from an older checkpoint.
func (s *State) resign(id game.PlayerID, e *Effects) {
	p := s.players.get(id)
	if p == nil || p.held() == 0 {
		return
	}
	for _, match := range p.matches {
		s.matches.get(match).seatOf(id).Forfeit, s.forfeiting[match] = true, true
	}
	s.forfeitChanges++
	for _, ticket := range p.matchTickets {
		s.dropTicket(s.matchTickets[ticket], id, wirepb.Code_OK, e)
	}
	s.forget()
}

// Forfeit is a seat that the leader is to resign, or an open table that it is to close.
type Forfeit struct {
	Table  game.TableID
	Player game.PlayerID
	Stay   uint64 // at an open table: linkpb.Seat.Ticket
	Closes bool
}

// Forfeits lists the marked seats at confirmed tables: those of matches, then the departures from open tables.
func (s *State) Forfeits() (all []Forfeit) {
	for _, id := range slices.Sorted(maps.Keys(s.forfeiting)) {
		m := s.matches.get(id)
		for _, seat := range m.Seats {
			if seat.Forfeit && m.Table != 0 && s.pendingAt(m.table()) == nil {
				all = append(all, Forfeit{Table: m.table(), Player: game.PlayerID(seat.Player)})
			}
		}
	}
	return append(all, s.departures()...)
}

// PlayerMatches lists a player's matches, tickets and challenges. A match is listed once its first table is confirmed, and its ticket until then.
func (s *State) PlayerMatches(id game.PlayerID, unixMs uint64) *linkpb.PlayerMatchesReply {
	out, p := &linkpb.PlayerMatchesReply{Challenges: s.listChallenges(id)}, s.players.get(id)
	if p == nil {
		return out
	}
	for _, match := range p.matches {
		if item := s.pendingAt(match); item == nil {
			out.Matches = append(out.Matches, &wirepb.Match{Id: uint64(match), Table: s.matches.get(match).Table})
		} else if t := item.ticketOf(id); t != nil {
			out.Tickets = append(out.Tickets, s.showTicket(t, unixMs))
		}
	}
	for _, ticket := range p.matchTickets {
		out.Tickets = append(out.Tickets, s.showTicket(s.matchTickets[ticket], unixMs))
	}
	return out
}

// with returns a copy of a sorted list with one more element.
func with[T cmp.Ordered](list []T, v T) []T {
	i, _ := slices.BinarySearch(list, v)
	return slices.Concat(list[:i], []T{v}, list[i:])
}

// without returns a copy of a list without an element; nil if that is empty.
func without[T comparable](list []T, v T) (rest []T) {
	for _, other := range list {
		if other != v {
			rest = append(rest, other)
		}
	}
	return rest
}

// count adds n to an entry, and deletes it at 0.
func count[K comparable](counts map[K]int, key K, n int) {
	if counts[key] += n; counts[key] == 0 {
		delete(counts, key)
	}
}
