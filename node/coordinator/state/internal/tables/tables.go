// Package tables owns the confirmed live tables, and the chairs of those that are open. It knows players only by id. A table's record
// lasts until its shard has released all its players. That of an open table, or of one with leavers, lasts until its round ends.
package tables

import (
	"fmt"
	"iter"
	"maps"
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/ledger"
	"teahouse/node/coordinator/state/internal/queueconfig"
	"teahouse/node/coordinator/state/internal/records"
	"teahouse/pkg/game"
)

// Table is a confirmed live table. Its exported fields never change after Directory.Add. A pointer to one is valid until the next
// snapshot.
type Table struct {
	ID                  game.TableID
	Mode                queueconfig.ModeKey // empty for a table that was confirmed at level 1
	Owner, Key          string              // from level 11 on: the backend that ordered the table, and its idempotency key
	Unwatched           bool                // from level 11 on: the table admits no spectators
	Game                string              // empty for a table that was confirmed below level 16
	Version, Size, Bots uint32              // as in ledger.Kind, where Size is Seats

	players []game.PlayerID // the players bound to the table, sorted
	chairs  *chairs         // nil unless the table is open
	leavers []Leaver        // in the order of their release
}

// Kind returns what the table is charged as.
func (t *Table) Kind() ledger.Kind {
	return ledger.Kind{Game: t.Game, Queue: t.Mode.Queue, Mode: t.Mode.Mode, Version: t.Version, Seats: t.Size, Bots: t.Bots}
}

// Players lists the seated players. The list is valid until the table changes.
func (t *Table) Players() []game.PlayerID { return t.players }

// Has reports whether a player is bound to the table.
func (t *Table) Has(id game.PlayerID) bool { return slices.Contains(t.players, id) }

// Clone copies the table for records.Map.
func (t *Table) Clone() *Table {
	c := *t
	c.players, c.leavers = slices.Clone(t.players), slices.Clone(t.leavers)
	if t.chairs != nil {
		c.chairs = new(*t.chairs)
		c.chairs.stays = slices.Clone(t.chairs.stays)
	}
	return &c
}

// Directory holds the tables. Everything but the records is derived from them and from the queues.
type Directory struct {
	play    func(queueconfig.ModeKey) *coordpb.RoomPlay
	closing func(*Table) bool

	all     records.Map[game.TableID, Table, *Table]
	onShard map[game.GroupID]int                 // number of tables by shard; no entry is 0
	kinds   map[game.GroupID]map[ledger.Kind]int // the same by shard and kind
	seated  map[queueconfig.ModeKey]int          // number of seated players by mode; no entry is 0

	unsettled map[game.PlayerID][]leftTable // an entry for each of the tables' leavers; no list is empty

	open     map[game.TableID]bool
	leaving  map[game.TableID]bool                        // open tables with a stay that the leader must end
	stranded map[game.TableID]bool                        // open tables whose players wait in vain for others, or are offered another table
	vacant   map[queueconfig.Key]map[game.TableID]vacancy // open tables that a queue fills; no inner map is empty
	changes  uint64                                       // rises whenever Departures may list more
}

// NewDirectory returns a directory without tables. play returns what a queue's new tables play, and closing reports whether an open
// table has to end.
func NewDirectory(play func(queueconfig.ModeKey) *coordpb.RoomPlay, closing func(*Table) bool) *Directory {
	return &Directory{
		play: play, closing: closing, onShard: make(map[game.GroupID]int), kinds: make(map[game.GroupID]map[ledger.Kind]int),
		seated: make(map[queueconfig.ModeKey]int),
		open:   make(map[game.TableID]bool), leaving: make(map[game.TableID]bool), stranded: make(map[game.TableID]bool),
		vacant: make(map[queueconfig.Key]map[game.TableID]vacancy), unsettled: make(map[game.PlayerID][]leftTable),
	}
}

// Get returns a table, or nil.
func (d *Directory) Get(id game.TableID) *Table  { return d.all.Get(id) }
func (d *Directory) Len() int                    { return d.all.Len() }
func (d *Directory) OnShard(id game.GroupID) int { return d.onShard[id] }
func (d *Directory) Changes() uint64             { return d.changes }

// Kinds counts a shard's tables. The caller must not change the map.
func (d *Directory) Kinds(shard game.GroupID) map[ledger.Kind]int { return d.kinds[shard] }

// IDs yields the tables' ids in no particular order.
func (d *Directory) IDs() iter.Seq[game.TableID] { return d.all.Keys() }

// Seated returns a new map of the number of seated players by mode.
func (d *Directory) Seated() map[queueconfig.ModeKey]int { return maps.Clone(d.seated) }

// Add records a table without players. Bind must follow.
func (d *Directory) Add(t *Table) {
	d.all.Put(t.ID, t)
	d.onShard[t.ID.Shard()]++
	if d.kinds[t.ID.Shard()] == nil {
		d.kinds[t.ID.Shard()] = make(map[ledger.Kind]int)
	}
	d.kinds[t.ID.Shard()][t.Kind()]++
}

// Bind records players as seated at a table ("bound" to it).
func (d *Directory) Bind(t *Table, players []game.PlayerID) {
	t.players = append(t.players, players...)
	slices.Sort(t.players)
	records.Count(d.seated, t.Mode, len(players))
	if t.IsOpen() {
		d.index(t)
	}
}

// Release removes a player from a table, and reports whether the player was seated there.
func (d *Directory) Release(t *Table, id game.PlayerID) bool {
	i := slices.Index(t.players, id)
	if i >= 0 {
		t.players = slices.Delete(t.players, i, i+1)
		records.Count(d.seated, t.Mode, -1)
	}
	return i >= 0
}

// Remove forgets a table whose players are released and settled.
func (d *Directory) Remove(t *Table) {
	if t.IsOpen() {
		d.unindex(t)
	}
	d.all.Delete(t.ID)
	records.Count(d.onShard, t.ID.Shard(), -1)
	records.Count(d.kinds[t.ID.Shard()], t.Kind(), -1)
	if len(d.kinds[t.ID.Shard()]) == 0 {
		delete(d.kinds, t.ID.Shard())
	}
}

// Freeze takes a snapshot in constant time. It yields the tables by id, on any goroutine. Each message is valid until the next.
func (d *Directory) Freeze() iter.Seq[proto.Message] {
	frozen := d.all.Freeze()
	return func(yield func(proto.Message) bool) {
		var m coordpb.Table
		for _, t := range frozen.Sorted(func(t *Table) uint64 { return uint64(t.ID) }) {
			m = coordpb.Table{
				Id: uint64(t.ID), Queue: t.Mode.Queue, Mode: t.Mode.Mode, Players: m.Players[:0],
				Owner: t.Owner, Key: t.Key, Unwatched: t.Unwatched, Game: t.Game, Chairs: t.chairs.message(),
				Version: t.Version, Seats: t.Size, Bots: t.Bots,
			}
			for _, p := range t.players {
				m.Players = append(m.Players, uint64(p))
			}
			for _, l := range t.leavers {
				m.Leavers = append(m.Leavers, &coordpb.Leaver{Player: uint64(l.Player), Stay: l.Stay})
			}
			if !yield(&m) {
				return
			}
		}
	}
}

// Load reads one table of a snapshot. arrives reports whether a ticket's arrival at it is in an outbox.
func (d *Directory) Load(m *coordpb.Table, arrives func(ticket uint64) bool) error {
	t := &Table{ID: game.TableID(m.Id), Mode: queueconfig.ModeKey{Queue: m.Queue, Mode: m.Mode}, Owner: m.Owner, Key: m.Key, Unwatched: m.Unwatched, Game: m.Game}
	t.Version, t.Size, t.Bots = m.Version, m.Seats, m.Bots
	if d.Get(t.ID) != nil {
		return fmt.Errorf("table %v is listed twice", t.ID)
	}
	if c := m.Chairs; c != nil {
		if c.GetSpec().GetOpen() == nil {
			return fmt.Errorf("open table %v has no chairs", t.ID)
		}
		t.chairs = &chairs{spec: c.Spec, room: c.Room, refusedUntil: c.RefusedUntilMs, over: c.Over, attendance: c.Attendance}
		for _, st := range c.Stays {
			if !arrives(st.Ticket) && !slices.Contains(m.Players, st.Player) {
				return fmt.Errorf("player %d cannot stay at table %v", st.Player, t.ID)
			}
			t.chairs.stays = append(t.chairs.stays, Stay{game.PlayerID(st.Player), st.Id, st.Ticket, st.Epoch, st.Leaving})
		}
	}
	var players []game.PlayerID
	for _, id := range m.Players {
		players = append(players, game.PlayerID(id))
	}
	d.Add(t)
	d.Bind(t, players)
	for _, l := range m.Leavers {
		d.AddLeaver(t, Leaver{game.PlayerID(l.Player), l.Stay})
	}
	return nil
}
