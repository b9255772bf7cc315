package tables

import (
	"bytes"
	"cmp"
	"maps"
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/queueconfig"
	"teahouse/node/coordinator/state/internal/tickets"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

// chairs is the record of an open table, which changes its players between hands.
type chairs struct {
	spec *linkpb.CreateTable // the table's game and settings, copied from its creation; never modified
	// A stay takes a chair from its reservation until the shard releases the player, so there are never more stays than chairs.
	// A stay is confirmed once its player is bound to the table.
	stays        []Stay
	room         uint32 // id of the room whose private table this is; 0 = none
	refusedUntil uint64 // log time before which queues send no player to the table
	over         bool   // the shard has refused an arrival permanently

	attendance *linkpb.Attendance // the shard's newest report about the players, or nil; never modified
}

// Stay is a player's time at an open table. coordpb.Stay describes the fields.
type Stay struct {
	Player            game.PlayerID
	ID, Ticket, Epoch uint64
	Leaving           bool
}

// Open makes a new table an open one, with chairs reserved for the tickets of its creation.
func (t *Table) Open(from *linkpb.CreateTable, paired []*tickets.Ticket) {
	t.chairs = &chairs{spec: &linkpb.CreateTable{
		Game: from.Game, GameVersion: from.GameVersion, Rules: from.Rules, Hands: from.Hands, Timers: from.Timers, Open: from.Open,
	}}
	for _, ticket := range paired {
		if ticket.Order() != nil { // the game needs the setup data to validate the seat data of later arrivals
			t.chairs.spec.Data = from.Data
		}
		t.chairs.room = cmp.Or(ticket.PrivateRoom().ID(), t.chairs.room)
		t.chairs.reserve(ticket, from.Seats)
	}
}

func (c *chairs) reserve(t *tickets.Ticket, seats []*linkpb.Seat) {
	for _, seat := range seats {
		if id := game.PlayerID(seat.Player); slices.Contains(t.Players, id) {
			c.stays = append(c.stays, Stay{Player: id, ID: seat.Ticket, Ticket: t.ID})
		}
	}
}

// find returns a player's stay, or an empty one that belongs to no table.
func (c *chairs) find(id game.PlayerID) *Stay {
	if i := slices.IndexFunc(c.stays, func(st Stay) bool { return st.Player == id }); i >= 0 {
		return &c.stays[i]
	}
	return &Stay{}
}

// IsOpen reports whether the table is open. Except for Open, the other Table methods in this file require an open table.
func (t *Table) IsOpen() bool { return t.chairs != nil }

func (t *Table) Spec() *linkpb.CreateTable { return t.chairs.spec }
func (t *Table) Room() uint32              { return t.chairs.room }
func (t *Table) Over() bool                { return t.chairs.over }
func (t *Table) Stays() []Stay             { return t.chairs.stays }
func (t *Table) FreeChairs() int           { return int(t.Spec().GetOpen().GetChairs()) - len(t.Stays()) }

// StayOf returns a player's stay, whose ID is 0 if there is none.
func (t *Table) StayOf(id game.PlayerID) Stay { return *t.chairs.find(id) }

// QueueKey returns the key of the tickets that the table takes. An open table has no stake.
func (t *Table) QueueKey() queueconfig.Key {
	return queueconfig.Key{ModeKey: t.Mode, Stake: 1, Hands: t.Spec().GetHands()}
}

// ConfirmStay records the session of a player that Directory.Bind is about to bind. A banned player is marked as leaving, because
// the ban may have arrived before the table had a record.
func (t *Table) ConfirmStay(id game.PlayerID, epoch uint64, banned bool) {
	st := t.chairs.find(id)
	st.Epoch, st.Leaving = epoch, st.Leaving || banned
}

// IsOpen reports whether there is an open table with this id.
func (d *Directory) IsOpen(id game.TableID) bool { return d.open[id] }

// GetOpen returns a table if it is open, or else nil.
func (d *Directory) GetOpen(id game.TableID) *Table {
	if !d.open[id] {
		return nil
	}
	return d.Get(id)
}

// Reserve takes a chair for each seat of a ticket's arrival.
func (d *Directory) Reserve(t *Table, ticket *tickets.Ticket, seats []*linkpb.Seat) {
	t.chairs.reserve(ticket, seats)
	d.index(t)
}

// Refused frees the chairs of an arrival that the shard has refused. Queues send the table no player before the log time until,
// or ever again if permanent is set.
func (d *Directory) Refused(t *Table, arrived []*tickets.Ticket, until uint64, permanent bool) {
	c := t.chairs
	for _, ticket := range arrived {
		c.stays = slices.DeleteFunc(c.stays, func(st Stay) bool { return st.Ticket == ticket.ID })
	}
	c.over, c.refusedUntil = c.over || permanent, until
	d.index(t)
}

// Dismiss marks a player's stay for the leader to end, and returns its id; 0 = there is none.
func (d *Directory) Dismiss(t *Table, id game.PlayerID) uint64 {
	st := t.chairs.find(id)
	st.Leaving = true
	d.index(t)
	return st.ID
}

// Vacate frees the chairs of players that the shard has released.
func (d *Directory) Vacate(t *Table, players []game.PlayerID) {
	t.chairs.stays = slices.DeleteFunc(t.chairs.stays, func(st Stay) bool { return slices.Contains(players, st.Player) })
	d.index(t)
}

// QueuesChanged recomputes which open tables the queues fill.
func (d *Directory) QueuesChanged() {
	for _, id := range slices.Collect(maps.Keys(d.open)) {
		d.index(d.Get(id))
	}
}

// index brings the derived maps up to date with an open table.
func (d *Directory) index(t *Table) {
	d.unindex(t)
	c, key := t.chairs, t.QueueKey()
	d.open[t.ID] = true
	if slices.ContainsFunc(c.stays, func(st Stay) bool { return st.Leaving }) {
		d.leaving[t.ID] = true
	}
	if d.leaving[t.ID] || d.closing(t) {
		d.changes++
	}
	if a := c.attendance; a.GetStranded() && (a.Offered || len(c.playing()) > 0) {
		d.stranded[t.ID] = true
	}
	if t.FreeChairs() <= 0 || c.over || !d.queueStillPlays(t) {
		return
	}
	if d.vacant[key] == nil {
		d.vacant[key] = make(map[game.TableID]vacancy)
	}
	d.vacant[key][t.ID] = t.vacancy()
}

func (d *Directory) unindex(t *Table) {
	key := t.QueueKey()
	delete(d.open, t.ID)
	delete(d.leaving, t.ID)
	delete(d.stranded, t.ID)
	delete(d.vacant[key], t.ID)
	if len(d.vacant[key]) == 0 {
		delete(d.vacant, key)
	}
}

// queueStillPlays reports whether a table has the settings that its queue would give a new table. If not, the queue stops filling
// it, because an operator's change reaches players only through new tables.
func (d *Directory) queueStillPlays(t *Table) bool {
	play, spec := d.play(t.Mode), t.Spec()
	return play.GetOpen() && play.Game == spec.Game && play.Seats == spec.Open.GetChairs() &&
		bytes.Equal(play.Rules, spec.Rules) && proto.Equal(play.Timers, spec.Timers)
}

// Departure is a confirmed stay that the leader is to end, or an open table that it is to close or regroup.
type Departure struct {
	Table   game.TableID
	Player  game.PlayerID
	Stay    uint64
	Closes  bool
	Regroup Regroup
}

// Departures lists the pending departures by table and stay. It looks for tables to close only if anyClosing is set.
func (d *Directory) Departures(anyClosing bool) (all []Departure) {
	if anyClosing {
		for id := range d.open {
			if d.closing(d.Get(id)) {
				all = append(all, Departure{Table: id, Closes: true})
			}
		}
	}
	for id := range d.leaving {
		t := d.Get(id)
		for _, st := range t.Stays() {
			if st.Leaving && t.Has(st.Player) {
				all = append(all, Departure{Table: id, Player: st.Player, Stay: st.ID})
			}
		}
	}
	slices.SortFunc(all, func(a, b Departure) int { return cmp.Or(cmp.Compare(a.Table, b.Table), cmp.Compare(a.Stay, b.Stay)) })
	return all
}

// message encodes the chairs for a snapshot. It returns nil for a table that is not open.
func (c *chairs) message() *coordpb.Chairs {
	if c == nil {
		return nil
	}
	m := &coordpb.Chairs{Spec: c.spec, Room: c.room, RefusedUntilMs: c.refusedUntil, Over: c.over, Attendance: c.attendance}
	for _, st := range c.stays {
		m.Stays = append(m.Stays, &coordpb.Stay{Player: uint64(st.Player), Id: st.ID, Ticket: st.Ticket, Epoch: st.Epoch, Leaving: st.Leaving})
	}
	return m
}
