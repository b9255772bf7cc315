package state

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/game"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// An open table changes its players between hands. The coordinator counts its chairs: a stay takes one from its reservation until
// the shard releases the player. arrivals.go reserves chairs; this file keeps the record and frees them.

// chairs is coordpb.Chairs, which describes the fields.
type chairs struct {
	spec         *linkpb.CreateTable // never modified
	stays        []stay              // a stay is confirmed once its player is in roomTable.players
	room         uint32
	refusedUntil uint64
	over         bool
}

// stay is coordpb.Stay.
type stay struct {
	player            game.PlayerID
	id, ticket, epoch uint64
	leaving           bool
}

// openTables indexes the confirmed open tables. It is derived from their records and from the queues.
type openTables struct {
	all     map[game.TableID]bool
	leaving map[game.TableID]bool                 // with a stay that the leader is to end
	vacant  map[queueKey]map[game.TableID]vacancy // that a queue fills; no inner map is empty
}

func newOpenTables() openTables {
	return openTables{make(map[game.TableID]bool), make(map[game.TableID]bool), make(map[queueKey]map[game.TableID]vacancy)}
}

// newChairs returns the record of an open table whose creation is confirmed.
func newChairs(item *pending) *chairs {
	from := item.create
	c := &chairs{spec: &linkpb.CreateTable{
		Game: from.Game, GameVersion: from.GameVersion, Rules: from.Rules, Hands: from.Hands, Timers: from.Timers, Open: from.Open,
	}}
	for _, t := range item.tickets {
		if t.play.GetOrder() != nil { // the game validates the seat data of later arrivals with it
			c.spec.Data = from.Data
		}
		if t.play != nil && t.room != nil {
			c.room = t.room.code
		}
		c.reserve(t, from.Seats)
	}
	return c
}

// reserve takes a chair for each seat whose player has this ticket.
func (c *chairs) reserve(t *ticket, seats []*linkpb.Seat) {
	for _, seat := range seats {
		if id := game.PlayerID(seat.Player); slices.Contains(t.players, id) {
			c.stays = append(c.stays, stay{player: id, id: seat.Ticket, ticket: t.id})
		}
	}
}

func (c *chairs) free() int { return int(c.spec.GetOpen().GetChairs()) - len(c.stays) }

// stayOf returns a player's stay, or nil. The pointer is valid until the stays change.
func (c *chairs) stayOf(id game.PlayerID) *stay {
	if i := slices.IndexFunc(c.stays, func(st stay) bool { return st.player == id }); i >= 0 {
		return &c.stays[i]
	}
	return nil
}

func (c *chairs) vacate(id game.PlayerID) {
	c.stays = slices.DeleteFunc(c.stays, func(st stay) bool { return st.player == id })
}

// confirmStay notes that a player has been bound to an open table. A ban may have come before the table had a record.
func (s *State) confirmStay(t *roomTable, p *player, e *Effects) {
	if st := t.chairs.stayOf(p.id); st != nil {
		st.epoch = p.epoch
		st.leaving = st.leaving || s.revoked.BanEnd(uint64(p.id)) != 0
	}
	if p.room != nil {
		s.changed(p.room, e)
	}
}

// openAt returns a confirmed table if it is open, or else nil.
func (s *State) openAt(id game.TableID) *roomTable {
	if !s.open.all[id] {
		return nil
	}
	return s.tables.get(id)
}

// openTableOf returns the open table at which a player has a stay, or nil.
func (s *State) openTableOf(p *player) *roomTable {
	if t := s.tickets[p.ticket]; t != nil {
		return s.openAt(s.destination(t))
	}
	return s.openAt(p.table)
}

// queueKey returns the kind of an open table, which has no stake.
func (t *roomTable) queueKey() queueKey { return queueKey{t.modeKey, 1, t.chairs.spec.GetHands()} }

// index brings State.open up to date with an open table.
func (s *State) index(t *roomTable) {
	s.unindex(t)
	c, key := t.chairs, t.queueKey()
	s.open.all[t.id] = true
	if slices.ContainsFunc(c.stays, func(st stay) bool { return st.leaving }) {
		s.open.leaving[t.id] = true
	}
	if s.open.leaving[t.id] || s.closing(t.id) {
		s.forfeitChanges++
	}
	if c.free() <= 0 || c.over || !s.queueStillPlays(t) {
		return
	}
	if s.open.vacant[key] == nil {
		s.open.vacant[key] = make(map[game.TableID]vacancy)
	}
	s.open.vacant[key][t.id] = vacancy{t.id, c.free(), c.refusedUntil, c.spec.GameVersion}
}

func (s *State) unindex(t *roomTable) {
	key := t.queueKey()
	delete(s.open.all, t.id)
	delete(s.open.leaving, t.id)
	delete(s.open.vacant[key], t.id)
	if len(s.open.vacant[key]) == 0 {
		delete(s.open.vacant, key)
	}
}

// indexAll follows a change of the queues.
func (s *State) indexAll() {
	for _, id := range slices.Collect(maps.Keys(s.open.all)) {
		s.index(s.tables.get(id))
	}
}

// queueStillPlays reports whether a table is what its queue would start now. An operator's change reaches players only through new tables.
func (s *State) queueStillPlays(t *roomTable) bool {
	play, spec := s.queuePlay(t.modeKey), t.chairs.spec
	return play.GetOpen() && play.Game == spec.Game && play.Seats == spec.Open.GetChairs() &&
		bytes.Equal(play.Rules, spec.Rules) && proto.Equal(play.Timers, spec.Timers)
}

// closing reports whether an open table has to end, because it would otherwise hold up a retiring shard or a maintenance.
func (s *State) closing(id game.TableID) bool {
	if s.shard(id.Shard()).state != coordpb.Shard_OPEN {
		return true
	}
	if !s.maintenance.GetBegun() {
		return false
	}
	stays := s.tables.get(id).chairs.stays
	return len(stays) == 0 || slices.ContainsFunc(stays, func(st stay) bool { return !s.admits(st.player) })
}

// departures lists the open tables that the leader is to close, and the confirmed stays that it is to end.
func (s *State) departures() (all []Forfeit) {
	retiring := func(sh *shard) bool { return sh.state == coordpb.Shard_RETIRING }
	if s.maintenance.GetBegun() || slices.ContainsFunc(s.shards, retiring) {
		for id := range s.open.all {
			if s.closing(id) {
				all = append(all, Forfeit{Table: id, Closes: true})
			}
		}
	}
	for id := range s.open.leaving {
		t := s.tables.get(id)
		for _, st := range t.chairs.stays {
			if st.leaving && slices.Contains(t.players, st.player) {
				all = append(all, Forfeit{Table: id, Player: st.player, Stay: st.id})
			}
		}
	}
	slices.SortFunc(all, func(a, b Forfeit) int { return cmp.Or(cmp.Compare(a.Table, b.Table), cmp.Compare(a.Stay, b.Stay)) })
	return all
}

// dismiss marks a player's stay, if there is one, for the leader to end, and returns its id. p may be nil.
func (s *State) dismiss(p *player) uint64 {
	if p == nil {
		return 0
	}
	t := s.openTableOf(p)
	if t == nil {
		return 0
	}
	st := cmp.Or(t.chairs.stayOf(p.id), &stay{})
	st.leaving = true
	s.index(t)
	return st.id
}

// unseat is dismiss for a backend. The result's ticket is the id of the stay; 0 = the player is not at that table.
func (s *State) unseat(m *coordpb.Unseat) Result {
	t, p := s.openAt(game.TableID(m.GetTable())), s.players.get(game.PlayerID(m.GetPlayer()))
	if t == nil || p == nil || s.openTableOf(p) != t {
		return Result{}
	}
	return Result{Ticket: s.dismiss(p)}
}

// OpenSpec returns what an open table plays (see coordpb.Chairs), or nil, and the id of a player's stay there, or 0. The caller must
// not change the spec.
func (s *State) OpenSpec(table game.TableID, player game.PlayerID) (spec *linkpb.CreateTable, stayID uint64) {
	t := s.openAt(table)
	if t == nil {
		return nil, 0
	}
	return t.chairs.spec, cmp.Or(t.chairs.stayOf(player), &stay{}).id
}

// staysEnded is ended for an open table. It confirms the arrivals that the message has overtaken, and ignores a stay that is not the
// player's current one. news are the notices of a creation that the message has confirmed.
func (s *State) staysEnded(t *roomTable, c *coordpb.Ended, news []notice, e *Effects) {
	var leavers []game.PlayerID
	for i, id := range c.GetTickets()[:min(len(c.GetTickets()), len(c.GetPlayers()))] {
		st := t.chairs.stayOf(game.PlayerID(c.GetPlayers()[i]))
		if st == nil || st.id != id {
			continue
		}
		leavers = append(leavers, st.player)
		if !slices.Contains(t.players, st.player) {
			arrival := s.takePending(s.tickets[st.ticket].table)
			news = append(news, s.bind(arrival, t, e)...)
		}
	}
	if !c.GetContinues() {
		leavers = slices.Clone(t.players)
	}
	for _, id := range leavers {
		t.chairs.vacate(id)
		s.release(t, id, e)
	}
	for _, n := range news {
		if slices.Contains(t.players, n.player) {
			e.notices = append(e.notices, n)
		}
	}
	if c.GetContinues() {
		s.index(t)
		return
	}
	if r := s.rooms[t.chairs.room]; r != nil && r.table == t.id {
		r.table = 0
		s.changed(r, e)
	}
	s.unindex(t)
	s.removeTable(t)
}

// shownTable returns the player's table, unless it is open and the player's client does not understand that.
func (s *State) shownTable(p *player) game.TableID {
	if s.open.all[p.table] && !p.openTables {
		return 0
	}
	return p.table
}

// makesWay removes a player from a table that shownTable hides, because the player's client asks to play elsewhere. It reports
// whether the client has to wait for that.
func (s *State) makesWay(p *player) bool {
	if s.shownTable(p) == p.table {
		return false
	}
	s.dismiss(p)
	return true
}

// leadsToOpen reports whether a ticket is for an open table.
func (s *State) leadsToOpen(t *ticket) bool {
	if item := s.pendingAt(t.table); item != nil {
		return item.create.Open != nil || item.create.Arrival != nil
	}
	return t.play.GetOpen() || mode(s.queueSettings(t.key.name), t.key.mode).GetOpen()
}

// loseIfUnsupported ends a waiting ticket for an open table if a player's client does not understand such tables.
func (s *State) loseIfUnsupported(t *ticket, e *Effects) {
	i := slices.IndexFunc(t.players, func(id game.PlayerID) bool { return !s.players.get(id).openTables })
	if i >= 0 && s.leadsToOpen(t) {
		s.lose(t, t.players[i], wirepb.Code_VERSION_UNSUPPORTED, e)
	}
}

// message returns nil for a table that is not open.
func (c *chairs) message() *coordpb.Chairs {
	if c == nil {
		return nil
	}
	m := &coordpb.Chairs{Spec: c.spec, Room: c.room, RefusedUntilMs: c.refusedUntil, Over: c.over}
	for _, st := range c.stays {
		m.Stays = append(m.Stays, &coordpb.Stay{Player: uint64(st.player), Id: st.id, Ticket: st.ticket, Epoch: st.epoch, Leaving: st.leaving})
	}
	return m
}

// restoreChairs comes after the players and the outboxes.
func (s *State) restoreChairs(t *roomTable, m *coordpb.Chairs) error {
	if m.GetSpec().GetOpen() == nil {
		return fmt.Errorf("open table %v has no chairs", t.id)
	}
	t.chairs = &chairs{spec: m.Spec, room: m.Room, refusedUntil: m.RefusedUntilMs, over: m.Over}
	for _, st := range m.GetStays() {
		id, tk := game.PlayerID(st.Player), s.tickets[st.Ticket]
		reserved := tk != nil && s.destination(tk) == t.id && tk.table != t.id
		if !reserved && !slices.Contains(t.players, id) {
			return fmt.Errorf("player %d cannot stay at table %v", id, t.id)
		}
		t.chairs.stays = append(t.chairs.stays, stay{id, st.Id, st.Ticket, st.Epoch, st.Leaving})
	}
	s.index(t)
	return nil
}
