package state

import (
	"cmp"
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/game"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// An arrival brings the players of one ticket to a running open table: from a queue, a room or a backend. It is an item of the
// shard's outbox, numbered like a creation, so the shard's log accepts or refuses it once. The ticket's table is that number.

// openTerms returns the chairs of a new open table. With bots, it fills its hands up to so many seats.
func (s *State) openTerms(key queueKey, play *coordpb.RoomPlay) *linkpb.OpenSeats {
	terms := &linkpb.OpenSeats{Chairs: play.Seats, MinSeats: cmp.Or(play.MinSeats, play.Seats), CloseAfterMs: play.Timers.GetCloseAfterMs()}
	switch {
	case !play.Bots:
	case play.Order != nil:
		terms.Bots = uint32(len(play.Order.Seats))
	case key.name == ownTables || s.queueSettings(key.name).GetBotsAfterMs() > 0:
		terms.Bots = terms.MinSeats
	}
	return terms
}

// beginStays returns the seats that have players, each with the id of a new stay. A ticket's id would not do, because a refused
// ticket can return to the same table.
func (s *State) beginStays(seats []*linkpb.Seat) []*linkpb.Seat {
	seats = slices.DeleteFunc(seats, func(seat *linkpb.Seat) bool { return seat.Player == 0 })
	for _, seat := range seats {
		s.lastTicket = s.fresh(s.lastTicket)
		seat.Ticket = s.lastTicket
	}
	return seats
}

// destination returns the table that an item creates, or at which its players arrive.
func (p *pending) destination() game.TableID {
	return cmp.Or(game.TableID(p.create.GetArrival().GetTable()), p.table())
}

// destination returns the table that a ticket has got; 0 = it waits.
func (s *State) destination(t *ticket) game.TableID {
	if item := s.pendingAt(t.table); item != nil {
		return item.destination()
	}
	return t.table
}

// arriving counts the arrivals in the outbox, including withdrawn ones.
func (sh *shard) arriving() (n int) {
	for _, item := range sh.outbox {
		if item.create.Arrival != nil {
			n++
		}
	}
	return n
}

// arrivalRoom returns how many more arrivals a shard's outbox takes.
func (s *State) arrivalRoom(sh *shard) int {
	if s.stalled(sh) {
		return 0
	}
	return int(s.settings.GetMaxPending()) - sh.arriving()
}

// refuseArrival says why one more player cannot come to an open table, which is nil if it has ended. After BUSY a retry may succeed.
func (s *State) refuseArrival(t *roomTable) error {
	switch {
	case t == nil || t.chairs.over || s.closing(t.id):
		return game.Errorf(wirepb.Code_TABLE_GONE, "the table has ended or is closing")
	case t.chairs.free() <= 0:
		return game.Errorf(wirepb.Code_TABLE_FULL, "the table has no free seat")
	case s.arrivalRoom(s.shard(t.id.Shard())) <= 0:
		return game.Errorf(wirepb.Code_BUSY, "the table's shard takes no player now; retry shortly")
	}
	return nil
}

// sendArrival reserves chairs for a ticket that is in no queue, and asks the table's shard for them.
func (s *State) sendArrival(tk *ticket, t *roomTable, e *Effects) {
	sh, order := s.shard(t.id.Shard()), tk.play.GetOrder()
	id, after := s.nextTable(sh)
	arrival := &linkpb.Arrival{Table: uint64(t.id), Fresh: order != nil}
	for i, one := range tk.players {
		p := s.players.get(one)
		seat := &linkpb.Seat{Player: uint64(one), Name: p.name, Rating: p.rating}
		if i < len(order.GetSeatData()) {
			seat.Data = order.SeatData[i]
		}
		arrival.Seats = append(arrival.Seats, seat)
	}
	arrival.Seats = s.beginStays(arrival.Seats)
	tk.table = id
	create := &linkpb.CreateTable{Table: uint64(id), After: &after, Arrival: arrival, Key: order.GetKeyText()}
	sh.outbox = append(sh.outbox, &pending{create: create, tickets: []*ticket{tk}, sinceMs: s.now})
	if !slices.Contains(e.Outbox, sh.id) {
		e.Outbox = append(e.Outbox, sh.id)
	}
	t.chairs.reserve(tk, arrival.Seats)
	s.index(t)
}

// arrivalAnswered applies a shard's answer to an arrival, which has left the outbox.
func (s *State) arrivalAnswered(item *pending, c *coordpb.Created, e *Effects) {
	t := s.openAt(item.destination())
	if t != nil && !c.GetRefused() {
		e.notices = append(e.notices, s.bind(item, t, e)...)
		return
	}
	if r := s.receiptOf(item); r != nil && !c.GetRefused() { // the player has come and gone with the table
		s.receipts.add(r)
	}
	code := wirepb.Code_TABLE_FULL
	switch {
	case t == nil || c.GetPermanent():
		code = wirepb.Code_TABLE_GONE
	case s.stalled(s.shard(t.id.Shard())):
		code = wirepb.Code_TABLE_UNAVAILABLE
	}
	for _, tk := range item.tickets {
		if t != nil {
			t.chairs.stays = slices.DeleteFunc(t.chairs.stays, func(st stay) bool { return st.ticket == tk.id })
		}
		if tk.play == nil || tk.play.Order != nil {
			s.requeue(tk, e)
			continue
		}
		if r := s.players.get(tk.players[0]).room; r != nil {
			s.changed(r, e)
		}
		s.lose(tk, 0, code, e)
		s.forget()
	}
	if t != nil {
		t.chairs.over = t.chairs.over || c.GetPermanent()
		t.chairs.refusedUntil = s.now + uint64(s.settings.GetPassOverMs())
		s.index(t)
	}
}

// withdrawnArrival returns what the tombstone of an arrival keeps of it: the stays that the shard is to end. It returns nil for nil.
func withdrawnArrival(a *linkpb.Arrival) *linkpb.Arrival {
	if a == nil {
		return nil
	}
	kept := &linkpb.Arrival{Table: a.Table}
	for _, seat := range a.Seats {
		kept.Seats = append(kept.Seats, &linkpb.Seat{Player: seat.Player, Ticket: seat.Ticket})
	}
	return kept
}

// abandonArrivals refuses the arrivals of a shard that has closed, and so will never answer.
func (s *State) abandonArrivals(sh *shard, e *Effects) {
	for _, item := range slices.Clone(sh.outbox) {
		if item.create.Arrival != nil {
			s.created(&coordpb.Created{Table: item.create.Table, Refused: true}, e)
		}
	}
}

// vacancy is the free chairs of a queue's open table.
type vacancy struct {
	table        game.TableID
	free         int
	refusedUntil uint64
	version      uint32 // of the table's game
}

// filling is a waiting ticket with the open table that it gets.
type filling struct {
	ticket *ticket
	table  game.TableID
}

// planFillings gives a queue's tickets, oldest first, the fullest table with chairs for all their players. Open tables are unrated, so
// ratings do not matter. next is the log time at which another table takes players again; 0 = never.
func (s *State) planFillings(key queueKey, q *queue, now uint64) (plan []filling, next uint64) {
	var tables []vacancy
	room := make(map[game.GroupID]int)
	version := s.gameVersion(mode(s.queueSettings(key.name), key.mode))
	for id, v := range s.open.vacant[key] {
		sh := s.shard(id.Shard())
		if _, known := room[sh.id]; !known {
			room[sh.id] = s.arrivalRoom(sh)
		}
		switch {
		case room[sh.id] <= 0 || !s.accepts(sh, now) || s.closing(id):
		case v.version < version: // a busy table would keep the old version for days
		case now < v.refusedUntil:
			next = earlier(next, v.refusedUntil)
		default:
			tables = append(tables, v)
		}
	}
	slices.SortFunc(tables, func(a, b vacancy) int { return cmp.Or(a.free-b.free, cmp.Compare(a.table, b.table)) })
	for _, t := range q.tickets {
		i := slices.IndexFunc(tables, func(v vacancy) bool { return v.free >= len(t.players) })
		if i < 0 || t.away {
			continue
		}
		plan = append(plan, filling{t, tables[i].table})
		shard := tables[i].table.Shard()
		room[shard]--
		tables[i].free -= len(t.players)
		if tables[i].free == 0 {
			tables = slices.Delete(tables, i, i+1)
		}
		if room[shard] == 0 {
			tables = slices.DeleteFunc(tables, func(v vacancy) bool { return v.table.Shard() == shard })
		}
	}
	return plan, next
}

// fillChairs sends a queue's tickets to its open tables, and takes them out of the queue's list, which may then be empty.
func (s *State) fillChairs(key queueKey, q *queue, e *Effects) {
	if s.open.vacant[key] == nil {
		return
	}
	plan, _ := s.planFillings(key, q, s.now)
	for _, f := range plan {
		s.sendArrival(f.ticket, s.tables.get(f.table), e)
	}
	s.waiting -= len(plan)
	q.tickets = slices.DeleteFunc(q.tickets, func(t *ticket) bool { return t.table != 0 })
}

// fillingDue is MatchDue for the free chairs of open tables.
func (s *State) fillingDue(now uint64) (due bool, next uint64) {
	for key := range s.open.vacant {
		q := s.queues[key]
		if q == nil {
			continue
		}
		plan, at := s.planFillings(key, q, now)
		if len(plan) > 0 {
			return true, 0
		}
		next = earlier(next, at)
	}
	return false, next
}

// earlier returns the earlier of two times, of which 0 means never.
func earlier(a, b uint64) uint64 { return min(cmp.Or(a, b), cmp.Or(b, a)) }

// ownOpenTable returns the private open table of a room while it runs, or else nil.
func (s *State) ownOpenTable(r *room) *roomTable {
	if t := s.openAt(r.table); t != nil && t.chairs.room == r.code {
		return t
	}
	return nil
}

// sit gives a member a ticket for the room's open table.
func (s *State) sit(p *player, r *room, e *Effects) game.Code {
	t := s.ownOpenTable(r)
	switch {
	case t == nil:
		return wirepb.Code_TABLE_GONE
	case !p.openTables:
		return wirepb.Code_VERSION_UNSUPPORTED
	case p.table != 0:
		return wirepb.Code_AT_TABLE
	case p.ticket != 0:
		return wirepb.Code_ALREADY_QUEUED
	case !s.admits(p.id):
		return wirepb.Code_MAINTENANCE
	}
	if err := s.refuseArrival(t); err != nil {
		return game.CodeOf(err, wirepb.Code_INTERNAL)
	}
	s.lastTicket = s.fresh(s.lastTicket)
	tk := &ticket{
		id: s.lastTicket, players: []game.PlayerID{p.id}, joinedMs: s.now, key: t.queueKey(),
		play: &coordpb.RoomPlay{Game: t.chairs.spec.Game, Open: true},
	}
	s.tickets[tk.id] = tk
	p.ticket, p.lost = tk.id, lost{}
	s.rateAll(tk.players, nil)
	s.sendArrival(tk, t, e)
	return wirepb.Code_OK
}

// roomFor returns a room's message as one member may see it: with the member's own ticket for the open table, and without an open
// table that the client does not understand, or could mistake for the member's. It returns m itself if nothing differs.
func (s *State) roomFor(m *wirepb.Room, p *player) *wirepb.Room {
	ticket, table := m.Ticket, game.TableID(m.Table)
	if t := s.ownOpenTable(p.room); t != nil && p.ticket != 0 && s.openTableOf(p) == t {
		ticket = p.ticket
	}
	elsewhere := p.table != 0 && p.table != table
	if hidden := elsewhere || !p.openTables; hidden && s.open.all[table] {
		table = 0
	}
	if ticket == m.Ticket && uint64(table) == m.Table {
		return m
	}
	own := proto.CloneOf(m)
	own.Ticket, own.Table = ticket, uint64(table)
	return own
}

// refuseOpenOrder is the part of RefusePlay about open tables.
func (s *State) refuseOpenOrder(o *coordpb.Order) error {
	for _, id := range o.GetSeats() {
		if id != 0 && s.revoked.BanEnd(id) != 0 {
			return game.Errorf(wirepb.Code_BANNED, "player %d is banned", id)
		}
	}
	empty := !slices.ContainsFunc(o.GetSeats(), func(id uint64) bool { return id != 0 })
	switch {
	case o.GetTable() != 0 && (empty || len(o.GetSeats()) != 1):
		return game.Errorf(wirepb.Code_BAD_REQUEST, "one player who is not a bot is required")
	case o.GetTable() != 0:
		return s.refuseArrival(s.openAt(game.TableID(o.Table)))
	case empty && s.maintenance.GetBegun():
		return game.Errorf(wirepb.Code_MAINTENANCE, "no new tables start during maintenance")
	}
	return nil
}

// Reminder repeats the notice of the open table to which a ticket has led a player. A gateway that has never seen the ticket does not
// poll for it, so the notice would be lost with a leader that fails. A later session has learned of the table by its login.
func (s *State) Reminder(id game.PlayerID, ticket uint64) []Push {
	p := s.players.get(id)
	if p == nil || !s.open.all[s.shownTable(p)] {
		return nil
	}
	if st := s.tables.get(p.table).chairs.stayOf(id); st == nil || st.ticket != ticket || st.epoch != p.epoch {
		return nil
	}
	n := notice{gateway: p.gateway, session: p.session, epoch: p.epoch, ticket: ticket, table: p.table, open: true}
	return pushes(n.matched(), n)
}
