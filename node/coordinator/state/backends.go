package state

import (
	"bytes"
	"cmp"
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/outbox"
	"teahouse/node/coordinator/state/internal/receipts"
	"teahouse/node/coordinator/state/internal/rooms"
	"teahouse/node/coordinator/state/internal/tickets"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// KeyHash returns the Order.Key of an idempotency key.
func KeyHash(key string) []byte {
	hash := receipts.Hash(key)
	return hash[:]
}

// Owner returns the backend that created a table or correspondence match, or "". Owners are recorded from level 11 on. running
// reports whether players are still bound to the table or match.
func (s *State) Owner(id game.TableID) (owner string, running bool) {
	if m := s.matches.Get(id); m != nil {
		return m.Owner(), true
	}
	if t := s.tables.Get(id); t != nil {
		return t.Owner, true
	}
	return s.receipts.ByTable(id).GetOwner(), false
}

// BackendKey returns the idempotency key of a backend's table that has players, or "".
func (s *State) BackendKey(id game.TableID) string {
	if t := s.tables.Get(id); t != nil {
		return t.Key
	}
	if m := cmp.Or(s.matches.At(id), s.matches.Get(id)); m != nil {
		return m.Key()
	}
	return ""
}

// OwnerAt returns the Order.Owner for a new table at a cluster level. A token with full rights may have no name.
func OwnerAt(level uint32, m *linkpb.OpenTable) string {
	switch {
	case m.GetOwner() != "":
		return m.Owner
	case versions.OwnKeys.At(level):
		return receipts.Admin + " " + m.GetTokenName()
	}
	return receipts.Admin
}

// SameBackend reports whether two owners may be the same backend.
func SameBackend(a, b string) bool { return receipts.SameBackend(a, b) }

// Receipt returns the receipt for an owner's idempotency key, or nil, and whether the shard has confirmed the receipt's table. Below
// level 17 all owners share their keys, so the receipt may be another's.
func (s *State) Receipt(key []byte, owner string) (r *coordpb.Receipt, confirmed bool) {
	counts := func(other string) bool { return !s.env.Allows(versions.OwnKeys) || SameBackend(owner, other) }
	for _, id := range s.matches.ByKey(key) {
		if m := s.matches.Get(id); counts(m.Owner()) {
			return m.Receipt(s.now), s.outboxes.Find(id) == nil
		}
	}
	for _, r := range s.receipts.ByKey(key) {
		if counts(r.Owner) {
			return r, true
		}
	}
	for item := range s.outboxes.All {
		if r := receiptOf(item, s.now); r != nil && bytes.Equal(r.Key, key) && counts(r.Owner) {
			return r, false
		}
	}
	return nil, false
}

// receiptOf returns the receipt for a live table or an arrival that a backend has ordered. For other items it returns nil.
func receiptOf(item *outbox.Item, now uint64) *coordpb.Receipt {
	if len(item.Tickets) == 0 || item.Tickets[0].Order() == nil {
		return nil
	}
	t, o := item.Tickets[0], item.Tickets[0].Order()
	return &coordpb.Receipt{Key: o.Key, Digest: o.Digest, Table: uint64(item.Destination()), Ticket: t.ID, AtMs: now, Owner: o.Owner}
}

// orderedName returns the name that the leader has found for a seat of an order, or "".
func orderedName(o *coordpb.Order, seat int) string {
	if seat < len(o.GetNames()) {
		return o.GetNames()[seat]
	}
	return ""
}

var errMaintenance = game.Errorf(wirepb.Code_MAINTENANCE, "no new tables start during maintenance")

// RefusePlay returns why a backend's order must be refused now. nil means that it only needs a shard with room.
func (s *State) RefusePlay(play *coordpb.RoomPlay) error {
	o, correspondence := play.GetOrder(), play.GetTimers().GetCorrespondence()
	refuseSeat := s.refuseLiveSeat
	if correspondence {
		refuseSeat = s.refuseMatchSeat
	}
	var people []game.PlayerID
	for seat, n := range o.GetSeats() {
		id := game.PlayerID(n)
		if id == 0 {
			continue
		}
		if slices.Contains(people, id) {
			return game.Errorf(wirepb.Code_BAD_REQUEST, "player %d is listed twice", n)
		}
		if err := refuseSeat(id, orderedName(o, seat)); err != nil {
			return err
		}
		people = append(people, id)
	}
	if err := s.refuseHeld(play, people); err != nil {
		return err
	}
	switch {
	case play.GetOpen() || o.GetTable() != 0:
		return s.refuseOpenOrder(o, people)
	case len(people) == 0:
		return game.Errorf(wirepb.Code_BAD_REQUEST, "a table needs at least one player who is not a bot")
	case !correspondence:
	case s.capacity.FreeMatches() == 0 || s.capacity.ShardsFull():
		return game.Errorf(wirepb.Code_MATCHES_CLUSTER_FULL, "the cluster has reached its limit of correspondence matches")
	}
	return nil
}

// refuseLiveSeat returns why a backend cannot seat a player at a live table, or nil. name is the player's name in the order.
func (s *State) refuseLiveSeat(id game.PlayerID, name string) error {
	switch p := s.players.Get(id); {
	case p == nil && name == "":
		return game.Errorf(wirepb.Code_NOT_FOUND, "player %d is unknown or has not logged in recently", uint64(id))
	case p != nil && p.Table != 0:
		return game.Errorf(wirepb.Code_AT_TABLE, "player %d is at table %d", uint64(id), uint64(p.Table))
	case p != nil && p.Ticket != 0:
		return game.Errorf(wirepb.Code_ALREADY_QUEUED, "player %d is waiting for another table", uint64(id))
	case !s.admits(id):
		return errMaintenance
	}
	return nil
}

// refuseMatchSeat is refuseLiveSeat for a correspondence match.
func (s *State) refuseMatchSeat(id game.PlayerID, name string) error {
	recallable := name != "" && s.players.Issued(id)
	switch p := s.players.Get(id); {
	case p == nil && !recallable:
		return game.Errorf(wirepb.Code_NOT_FOUND, "player %d is unknown", uint64(id))
	case s.players.Banned(id):
		return game.Errorf(wirepb.Code_BANNED, "player %d is banned", uint64(id))
	case !s.admits(id):
		return errMaintenance
	case p != nil && p.Held() >= game.MaxMatches:
		return game.Errorf(wirepb.Code_MATCHES_FULL, "player %d already has %d correspondence matches and tickets", uint64(id), game.MaxMatches)
	}
	return nil
}

// refuseOpenOrder does RefusePlay's checks for open tables. people are the order's players, without its bots.
func (s *State) refuseOpenOrder(o *coordpb.Order, people []game.PlayerID) error {
	if i := slices.IndexFunc(people, s.players.Banned); i >= 0 {
		return game.Errorf(wirepb.Code_BANNED, "player %d is banned", uint64(people[i]))
	}
	onePerson := len(people) == 1 && len(o.GetSeats()) == 1
	switch {
	case o.GetTable() != 0 && !onePerson:
		return game.Errorf(wirepb.Code_BAD_REQUEST, "one player who is not a bot is required")
	case o.GetTable() != 0:
		return s.refuseArrival(s.tables.GetOpen(game.TableID(o.Table)))
	case len(people) == 0 && s.maintenance.GetBegun():
		return errMaintenance
	}
	return nil
}

// order puts a backend's table or match, or an arrival at an open table, straight into a shard's outbox. Its ticket never waits in a queue.
func (s *State) order(m *coordpb.OpenTable, e *Effects) game.Code {
	play, order := m.GetPlay(), m.GetPlay().GetOrder()
	if !s.env.Allows(versions.OpenGames) || len(m.GetSeed()) != SeedLen || len(order.GetKey()) == 0 || len(order.GetSeats()) >= SeedLen ||
		len(order.GetSeatData()) > len(order.GetSeats()) {
		return wirepb.Code_BAD_REQUEST
	}
	s.receipts.Expire(s.now)
	if r, _ := s.Receipt(order.GetKey(), order.GetOwner()); r != nil {
		return wirepb.Code_ALREADY_DECIDED
	}
	if err := s.RefusePlay(play); err != nil {
		return game.CodeOf(err, wirepb.Code_INTERNAL)
	}
	if play.GetTimers().GetCorrespondence() {
		return s.orderMatch(m, e)
	}
	running := s.tables.GetOpen(game.TableID(order.GetTable()))
	var shard game.GroupID
	if running == nil && s.capacity.FreeTables() > 0 && s.topology.Playable(play.GetGame()) {
		shard = s.placeOrder(play)
	}
	if running == nil && shard == 0 {
		return wirepb.Code_QUEUE_FULL
	}
	t := tickets.Private(play)
	t.ID, t.JoinedMs = s.nextID(), s.now
	for seat, id := range order.GetSeats() {
		if id == 0 {
			continue
		}
		p := s.players.Get(game.PlayerID(id))
		if p == nil {
			p = s.players.Recall(game.PlayerID(id), orderedName(order, seat))
		}
		t.Players = append(t.Players, p.ID)
		p.TakeTicket(t.ID)
		s.players.Touch(p)
	}
	s.showRatings(t.Players, m.GetPurses())
	if running != nil {
		s.sendArrival(t, running, e)
	} else {
		s.sendTable(shard, []*tickets.Ticket{t}, len(order.GetSeats())-len(t.Players), m.GetSeed(), e)
	}
	return wirepb.Code_OK
}

// orderMatch creates a backend's match, which RefusePlay has accepted. The limit per client address does not apply.
func (s *State) orderMatch(m *coordpb.OpenTable, e *Effects) game.Code {
	t, order := tickets.Private(m.GetPlay()), m.GetPlay().GetOrder()
	shard := s.capacity.PlaceMatch(s.env.NextID(s.lastID), s.now)
	if shard == 0 || !s.topology.Playable(t.Play.GetGame()) {
		return wirepb.Code_QUEUE_FULL
	}
	t.ID = s.nextID()
	for seat, id := range order.GetSeats() {
		if id != 0 {
			p := s.players.Recall(game.PlayerID(id), orderedName(order, seat))
			t.AddSeat(&coordpb.MatchSeat{Player: id, Rating: tickets.Purse(m.GetPurses(), p.ID).GetRating()})
		}
	}
	s.createMatch(shard, []*tickets.Ticket{t}, len(order.GetSeats())-len(t.Players), m.GetSeed(), e)
	return wirepb.Code_OK
}

// placeTogether puts players into a new room and starts it. A player's current room is closed if it has no ticket and all of its
// members are being placed.
func (s *State) placeTogether(m *coordpb.PlaceTogether, e *Effects) Result {
	placed := m.GetPlayers()
	play, code := s.config.Complete(m.GetPlay())
	switch {
	case !s.env.Allows(versions.Rooms):
		return Result{Code: wirepb.Code_UNAVAILABLE}
	case code != wirepb.Code_OK:
		return Result{Code: code}
	case len(placed) == 0 || len(placed) > int(play.GetSeats()) || s.rooms.Full():
		return Result{Code: wirepb.Code_ROOM_FULL}
	}
	for i, name := range m.GetNames()[:min(len(m.GetNames()), len(placed))] {
		if id := game.PlayerID(placed[i]); name != "" && s.players.Get(id) == nil {
			s.players.Touch(s.players.Recall(id, name)) // list the player as idle, in case the placement fails
		}
	}
	mayClose := func(r *rooms.Room) bool {
		stays := func(m rooms.Member) bool { return !slices.Contains(placed, uint64(m.Player)) }
		return s.env.Allows(versions.OpenGames) && r.Ticket() == 0 && !r.Has(stays)
	}
	r := s.rooms.Draft(play, m.GetRandom())
	for i, id := range placed {
		p := s.players.Get(game.PlayerID(id))
		switch {
		case p == nil || slices.Contains(placed[:i], id):
			return Result{Code: wirepb.Code_NOT_FOUND}
		case p.Room != nil && !mayClose(p.Room):
			return Result{Code: wirepb.Code_IN_ROOM}
		}
		r.Enter(rooms.Member{Player: p.ID, Ready: true})
	}
	if code := s.startRoom(r, m.GetPurses()); code != wirepb.Code_OK {
		return Result{Code: code}
	}
	s.rooms.Add(r, 0)
	for _, member := range r.Members() {
		p := s.players.Get(member.Player)
		if p.Room != nil {
			s.leaveRoom(p, wirepb.Code_OK, e)
		}
		p.Room = r
		s.players.Touch(p)
	}
	s.roomChanged(r, e)
	return Result{Ticket: r.Ticket(), Room: r.Code()}
}
