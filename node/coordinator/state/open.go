package state

import (
	"bytes"
	"cmp"
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/match"
	"teahouse/pkg/game"
	"teahouse/pkg/ring"
	"teahouse/pkg/versions"
	"teahouse/pkg/wire/wirepb"
)

// An idempotency key is remembered for receiptsLast of log time, while it is among the newest maxReceipts.
const (
	receiptsLast = 24 * 3600 * 1000 // ms
	maxReceipts  = 100_000
	renewAfter   = 3600 * 1000 // ms
)

// receipts are the confirmed tables of backends.
type receipts struct {
	list    []*coordpb.Receipt // oldest first; no element is ever overwritten, so snapshots share it
	byKey   map[string]*coordpb.Receipt
	byTable map[game.TableID]*coordpb.Receipt
}

func (r *receipts) add(m *coordpb.Receipt) {
	if r.byKey == nil {
		r.byKey, r.byTable = make(map[string]*coordpb.Receipt), make(map[game.TableID]*coordpb.Receipt)
	}
	r.list, r.byTable[game.TableID(m.GetTable())] = append(r.list, m), m
	if len(m.GetKey()) > 0 {
		r.byKey[string(m.GetKey())] = m
	}
}

func (r *receipts) expire(now uint64) {
	for len(r.list) > maxReceipts || len(r.list) > 0 && now-r.list[0].GetAtMs() > receiptsLast {
		if id := game.TableID(r.list[0].GetTable()); r.byTable[id] == r.list[0] {
			delete(r.byTable, id)
		}
		delete(r.byKey, string(r.list[0].GetKey()))
		r.list = r.list[1:]
	}
}

// renew keeps the owner of a table that has ended after a long round, so that its backend can still read the result.
func (r *receipts) renew(t *roomTable, now uint64) {
	if old := r.byTable[t.id]; t.owner != "" && (old == nil || now-old.GetAtMs() > renewAfter) {
		r.add(&coordpb.Receipt{Table: uint64(t.id), Owner: t.owner, AtMs: now})
	}
}

// Owner returns the backend that created a table or correspondence match from level 11 on, or "", and whether players are still
// bound to it.
func (s *State) Owner(id game.TableID) (owner string, running bool) {
	if m := s.matches.get(id); m != nil {
		return m.owner(), true
	}
	if t := s.tables.get(id); t != nil {
		return t.owner, true
	}
	return s.receipts.byTable[id].GetOwner(), false
}

// BackendKey returns the idempotency key of a backend's table that has players, or "".
func (s *State) BackendKey(id game.TableID) string {
	if t := s.tables.get(id); t != nil {
		return t.key
	}
	if m := cmp.Or(s.matchAt(id), s.matches.get(id)); m != nil {
		return m.Key
	}
	return ""
}

// Receipt returns the table of an idempotency key, or nil, and whether its shard has confirmed it.
func (s *State) Receipt(key []byte) (r *coordpb.Receipt, confirmed bool) {
	if m := s.matches.get(s.matchByKey[indexOf(key)]); m != nil {
		return m.receipt(s.now), s.pendingAt(m.id()) == nil
	}
	if r := s.receipts.byKey[string(key)]; r != nil {
		return r, true
	}
	for _, sh := range s.shards {
		for _, item := range sh.outbox {
			if r := s.receiptOf(item); r != nil && bytes.Equal(r.GetKey(), key) {
				return r, false
			}
		}
	}
	return nil, false
}

// receiptOf returns nil unless a backend has ordered the table or arrival.
func (s *State) receiptOf(item *pending) *coordpb.Receipt {
	if len(item.tickets) == 0 || item.tickets[0].play.GetOrder() == nil {
		return nil
	}
	t := item.tickets[0]
	return &coordpb.Receipt{Key: t.play.Order.GetKey(), Digest: t.play.Order.GetDigest(), Table: uint64(item.destination()), Ticket: t.id, AtMs: s.now, Owner: t.play.Order.GetOwner()}
}

// RefuseOrder says why an order for a live table cannot be seated now; nil = it can, if a shard has room.
func (s *State) RefuseOrder(o *coordpb.Order) error {
	return s.RefusePlay(&coordpb.RoomPlay{Order: o})
}

// RefusePlay is RefuseOrder for play.Order, which may also ask for a correspondence match.
func (s *State) RefusePlay(play *coordpb.RoomPlay) error {
	o, correspondence := play.GetOrder(), play.GetTimers().GetCorrespondence()
	for seat, id := range o.GetSeats() {
		switch p := s.players.get(game.PlayerID(id)); {
		case id == 0:
		case slices.Contains(o.GetSeats()[:seat], id):
			return game.Errorf(wirepb.Code_BAD_REQUEST, "player %d is listed twice", id)
		case correspondence:
			if err := s.refuseSeat(game.PlayerID(id), orderedName(o, seat)); err != nil {
				return err
			}
		case p == nil && orderedName(o, seat) == "":
			return game.Errorf(wirepb.Code_NOT_FOUND, "player %d is unknown or has not logged in recently", id)
		case p != nil && p.table != 0:
			return game.Errorf(wirepb.Code_AT_TABLE, "player %d is at table %d", id, uint64(p.table))
		case p != nil && p.ticket != 0:
			return game.Errorf(wirepb.Code_ALREADY_QUEUED, "player %d is waiting for another table", id)
		case !s.admits(game.PlayerID(id)):
			return game.Errorf(wirepb.Code_MAINTENANCE, "no new tables start during maintenance")
		}
	}
	if play.GetOpen() || o.GetTable() != 0 {
		return s.refuseOpenOrder(o)
	}
	if !slices.ContainsFunc(o.GetSeats(), func(id uint64) bool { return id != 0 }) {
		return game.Errorf(wirepb.Code_BAD_REQUEST, "a table needs at least one player who is not a bot")
	}
	if full := s.matchRoom() == 0 || s.shardsFull(); correspondence && full {
		return game.Errorf(wirepb.Code_MATCHES_CLUSTER_FULL, "the cluster has reached its limit of correspondence matches")
	}
	return nil
}

// openTable puts a backend's table, or an arrival at one, straight into a shard's outbox. Its ticket never waits in a queue.
func (s *State) openTable(m *coordpb.OpenTable, e *Effects) Result {
	play, order := m.GetPlay(), m.GetPlay().GetOrder()
	if !s.allows(versions.OpenGames) || len(m.GetSeed()) != SeedLen || len(order.GetKey()) == 0 || len(order.GetSeats()) >= SeedLen ||
		len(order.GetSeatData()) > len(order.GetSeats()) {
		return Result{Code: wirepb.Code_BAD_REQUEST}
	}
	s.receipts.expire(s.now)
	if r, _ := s.Receipt(order.GetKey()); r != nil {
		return Result{Code: wirepb.Code_ALREADY_DECIDED}
	}
	if err := s.RefusePlay(play); err != nil {
		return Result{Code: game.CodeOf(err, wirepb.Code_INTERNAL)}
	}
	if play.GetTimers().GetCorrespondence() {
		return Result{Code: s.orderMatch(m, e)}
	}
	t := &ticket{
		id: s.fresh(s.lastTicket), joinedMs: s.now, play: play,
		key: queueKey{modeKey: modeKey{ownTables, play.GetGame()}, stake: 1, hands: play.GetHands()},
	}
	if table := s.openAt(game.TableID(order.GetTable())); table != nil {
		s.issueOrdered(t, m)
		s.sendArrival(t, table, e)
		return Result{}
	}
	id, ok := ring.Place(t.id, s.loads(s.now), s.settings.GetSlackPercent())
	if !ok || s.room() == 0 || !s.playable(play.GetGame()) {
		return Result{Code: wirepb.Code_QUEUE_FULL}
	}
	s.issueOrdered(t, m)
	sh := s.shard(game.GroupID(id))
	s.waiting++ // create takes the ticket out of this count
	s.create(sh, match.Table{Tickets: []uint64{t.id}, Bots: len(order.GetSeats()) - len(t.players)}, m.GetSeed())
	if !slices.Contains(e.Outbox, sh.id) {
		e.Outbox = append(e.Outbox, sh.id)
	}
	return Result{}
}

// issueOrdered gives the players of a backend's order its ticket.
func (s *State) issueOrdered(t *ticket, m *coordpb.OpenTable) {
	order := m.GetPlay().GetOrder()
	s.lastTicket, s.tickets[t.id] = t.id, t
	for seat, id := range order.GetSeats() {
		if id != 0 && s.players.get(game.PlayerID(id)) == nil {
			s.recall(game.PlayerID(id), orderedName(order, seat))
		}
		if p := s.players.get(game.PlayerID(id)); id != 0 {
			t.players, p.ticket, p.lost = append(t.players, p.id), t.id, lost{}
			s.touch(p)
		}
	}
	s.rateAll(t.players, m.GetPurses())
}

// Reminders repeats the notice of a backend's table for the players who are at it. Nothing polls for a player without a
// ticket, so the notice would be lost with a leader that fails.
func (s *State) Reminders(r *coordpb.Receipt) (all []Push) {
	if t := s.openAt(game.TableID(r.GetTable())); t != nil {
		for _, id := range t.players {
			all = append(all, s.Reminder(id, r.GetTicket())...)
		}
		return all
	}
	var e Effects
	if t := s.tables.get(game.TableID(r.GetTable())); t != nil {
		for _, id := range t.players {
			p := s.players.get(id)
			e.notices = append(e.notices, notice{gateway: p.gateway, session: p.session, epoch: p.epoch, ticket: r.GetTicket(), table: t.id})
		}
	}
	return s.Pushes(&e)
}

// vacates reports whether placing these players may close a room: it waits for nothing, and has no other member.
func (s *State) vacates(r *room, players []uint64) bool {
	return s.allows(versions.OpenGames) && r.ticket == 0 &&
		!slices.ContainsFunc(r.members, func(m roomMember) bool { return !slices.Contains(players, uint64(m.player)) })
}
