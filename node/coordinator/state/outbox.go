package state

import (
	"cmp"
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/game"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/versions"
	"teahouse/pkg/wire/wirepb"
)

// created applies a shard's answer to an item of its outbox. An item that is no longer there was
// answered before.
func (s *State) created(c *coordpb.Created, e *Effects) Result {
	if m := s.matchAt(game.TableID(c.GetTable())); m != nil {
		s.matchCreated(m, c, e)
		return Result{}
	}
	if s.reserved(c) {
		return Result{}
	}
	if item := s.pendingAt(game.TableID(c.GetTable())); item != nil && item.create.GetWithdrawn() {
		return s.tombstoneAnswered(c)
	}
	item := s.takePending(game.TableID(c.GetTable()))
	switch {
	case item == nil:
	case item.create.Arrival != nil:
		s.arrivalAnswered(item, c, e)
	case c.GetRefused() && c.GetPermanent(): // the shard is not at fault, and another attempt would fail too
		for _, t := range item.tickets {
			t.table = 0
			s.enqueue(t)
			if t.play.GetOrder() != nil { // its players never queued
				s.lose(t, 0, wirepb.Code_OK, e)
			} else {
				s.lose(t, 0, wirepb.Code_QUEUE_CLOSED, e)
			}
			s.forget()
		}
	case c.GetRefused():
		for _, t := range item.tickets {
			s.requeue(t, e)
		}
		s.shard(item.table().Shard()).refusedUntil = s.now + uint64(s.settings.GetPassOverMs())
	default:
		e.notices = append(e.notices, s.seat(item, e)...)
	}
	return Result{}
}

// requeue returns a refused ticket to its place in the queue, or ends it if it could not be issued now.
func (s *State) requeue(t *ticket, e *Effects) {
	t.table = 0
	s.enqueue(t)
	switch {
	case t.play.GetOrder() != nil: // the leader orders again while the backend waits
		s.lose(t, 0, wirepb.Code_OK, e)
	case s.allows(versions.Presence) && !s.offered(t.key):
		s.lose(t, 0, wirepb.Code_QUEUE_CLOSED, e)
	case !s.admitsAll(t):
		s.lose(t, 0, wirepb.Code_MAINTENANCE, e)
	default:
		s.loseIfUnsupported(t, e)
	}
	s.forget()
}

// seat records a confirmed table, and binds its players.
func (s *State) seat(item *pending, e *Effects) []notice {
	id := item.table()
	t := &roomTable{id: id}
	if len(item.tickets) > 0 && s.allows(versions.Choices) {
		t.modeKey = item.tickets[0].key.modeKey
	}
	if s.allows(versions.Policies) {
		t.unwatched = s.closed(&coordpb.RoomPlay{Game: item.create.Game, Unwatched: item.create.Unwatched, Timers: item.create.Timers})
	}
	if r := s.receiptOf(item); r != nil {
		t.owner, t.key = r.GetOwner(), item.create.GetKey()
	}
	if item.create.Open != nil {
		t.chairs = newChairs(item)
	}
	s.tables.put(id, t)
	s.shard(id.Shard()).open++
	return s.bind(item, t, e)
}

// bind binds the players of a confirmed creation or arrival to their table, and returns their notices.
func (s *State) bind(item *pending, t *roomTable, e *Effects) (notices []notice) {
	if r := s.receiptOf(item); r != nil {
		s.receipts.add(r)
	}
	id, before, lineup := t.id, len(t.players), s.lineupOf(item)
	for _, tk := range item.tickets {
		delete(s.tickets, tk.id)
		if tk.play == nil {
			e.waits = append(e.waits, wait{waitKind{tk.key, len(tk.players)}, s.now - min(s.now, tk.joinedMs)})
		}
		for _, one := range tk.players {
			p := s.players.get(one)
			if p == nil || p.ticket != tk.id {
				continue
			}
			p.ticket, p.table = 0, id
			if s.allows(versions.Rooms) {
				p.played = played{table: id, modeKey: tk.key.modeKey, hands: tk.key.hands, lineup: lineup}
			}
			// A rematch keeps the teams.
			p.played.seat = uint32(1 + slices.IndexFunc(item.create.Seats, func(s *linkpb.Seat) bool { return s.Player == uint64(one) && s.Team != 0 }))
			t.players = append(t.players, p.id)
			if t.chairs != nil {
				s.confirmStay(t, p, e)
			}
			if t.chairs == nil || p.openTables {
				notices = append(notices, notice{player: p.id, gateway: p.gateway, session: p.session, epoch: p.epoch, ticket: tk.id, table: id, open: t.chairs != nil})
			}
		}
		if r := tk.room; r != nil && r.ticket == tk.id {
			r.ticket, r.table = 0, id
			if lineup.GetRoom() != 0 {
				s.passOn(r, lineup)
			}
			s.changed(r, e)
		}
	}
	slices.Sort(t.players)
	s.countSeated(t, len(t.players)-before)
	if t.chairs != nil {
		s.index(t)
	}
	return notices
}

// takePending removes an unconfirmed table from its outbox; nil if there is none.
func (s *State) takePending(id game.TableID) *pending {
	item := s.pendingAt(id)
	if item != nil {
		sh := s.shard(id.Shard())
		sh.outbox = slices.DeleteFunc(sh.outbox, func(p *pending) bool { return p == item })
	}
	return item
}

// pendingAt finds an unconfirmed table, or returns nil.
func (s *State) pendingAt(id game.TableID) *pending {
	sh := s.shard(id.Shard())
	if sh == nil {
		return nil
	}
	i, ok := slices.BinarySearchFunc(sh.outbox, id, func(p *pending, id game.TableID) int {
		return cmp.Compare(p.table(), id)
	})
	if !ok {
		return nil
	}
	return sh.outbox[i]
}

// countSeated records that n players were bound to a confirmed table, or freed from it if n is negative.
func (s *State) countSeated(t *roomTable, n int) {
	if s.seated[t.modeKey] += n; s.seated[t.modeKey] == 0 {
		delete(s.seated, t.modeKey)
	}
}
