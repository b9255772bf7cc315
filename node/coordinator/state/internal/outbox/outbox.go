// Package outbox owns the items that the coordinator has decided and the shards have not answered, and their numbers. The leader
// sends each shard's items in order until an answer is in the log. The package does not know what an answer means for players.
package outbox

import (
	"cmp"
	"fmt"
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/ledger"
	"teahouse/node/coordinator/state/internal/env"
	"teahouse/node/coordinator/state/internal/records"
	"teahouse/node/coordinator/state/internal/tickets"
	"teahouse/node/table/creation"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
)

// Item is one request to a shard. It is never modified once it is in an outbox, because the leader reads Create without the lock.
type Item struct {
	Create  *linkpb.CreateTable
	Tickets []*tickets.Ticket // the paired tickets; requeued or ended if the shard refuses the item
	Match   game.TableID      // the correspondence match whose table the item creates or restores; 0 = none

	kind    creation.Kind
	sinceMs uint64 // log time at which the item entered the outbox
}

func (i *Item) Kind() creation.Kind { return i.kind }

// ID returns the item's number with its shard. It is the id of the table if the item creates one.
func (i *Item) ID() game.TableID { return game.TableID(i.Create.Table) }

// Destination returns the table that the item creates, or at which its players arrive.
func (i *Item) Destination() game.TableID {
	return cmp.Or(game.TableID(i.Create.GetArrival().GetTable()), i.ID())
}

// TableKind returns what the live table that the item creates is charged as.
func (i *Item) TableKind() ledger.Kind {
	c := i.Create
	k := ledger.Kind{Game: c.Game, Queue: c.Queue, Version: c.GameVersion, Seats: uint32(len(c.Seats))}
	if len(i.Tickets) > 0 {
		k.Mode = i.Tickets[0].Key.Mode
	}
	if c.Open != nil { // its players and bots come and go
		k.Seats = c.Open.Chairs
		return k
	}
	for _, seat := range c.Seats {
		if seat.Player == 0 {
			k.Bots++
		}
	}
	return k
}

// TicketOf returns a player's ticket, or nil.
func (i *Item) TicketOf(id game.PlayerID) *tickets.Ticket {
	return records.Find(i.Tickets, func(t *tickets.Ticket) bool { return slices.Contains(t.Players, id) })
}

// Counts divides the items of an outbox by the limit that they count against.
type Counts struct {
	Live     int // live tables, and the tombstones of all tables
	Matches  int // tables of correspondence matches, and table id reservations for transfers
	Arrivals int // requests to seat players at an open table, and their tombstones
}

func (c *Counts) add(item *Item, n int) {
	switch {
	case item.kind.IsArrival():
		c.Arrivals += n
	case item.Match != 0, item.kind == creation.Reservation:
		c.Matches += n
	default:
		c.Live += n
	}
}

// Pauses are the log times until which a shard gets nothing of a kind, because it has refused such an item.
type Pauses struct {
	Live, Matches uint64
	Full          uint64 // like Matches, but set only if the shard refused because it had reached its byte limit
}

// Outbox holds the items of one shard.
type Outbox struct {
	env     *env.Env
	shard   game.GroupID
	lastSeq uint64              // last item number used; numbers only rise, so the shard can detect duplicates
	items   []*Item             // sorted by number
	counts  Counts              // items by category; the sum is len(items)
	kinds   map[ledger.Kind]int // number of items that create a live table; no entry is 0
	pauses  Pauses
}

// Items lists the items by number. The list is valid until the outbox changes.
func (o *Outbox) Items() []*Item { return o.items }
func (o *Outbox) Counts() Counts { return o.counts }
func (o *Outbox) Pauses() Pauses { return o.pauses }

// Kinds counts the items that create a live table. The caller must not change the map.
func (o *Outbox) Kinds() map[ledger.Kind]int { return o.kinds }

func (o *Outbox) count(item *Item, n int) {
	o.counts.add(item, n)
	if item.kind == creation.Table && item.Match == 0 {
		records.Count(o.kinds, item.TableKind(), n)
	}
}

// Stuck reports whether the oldest item has had no answer for too long.
func (o *Outbox) Stuck(now uint64) bool {
	return len(o.items) > 0 && now-o.items[0].sinceMs > uint64(o.env.Settings().GetStuckMs())
}

// Number uses up count numbers. It returns the last of them as a table id, and the number before the first, which the item must
// name so that the shard skips none. From level 3 on, numbers follow log time, so they do not reveal how many tables there are.
func (o *Outbox) Number(count uint32) (id game.TableID, after uint64) {
	after = o.lastSeq
	o.lastSeq++
	if o.env.Allows(versions.Presence) {
		o.lastSeq = max(o.lastSeq, o.env.Now())
	}
	o.lastSeq += uint64(count) - 1
	return game.MakeTableID(o.shard, o.lastSeq), after
}

// Add appends an item that has the latest number.
func (o *Outbox) Add(item *Item) { o.insert(item, o.env.Now()) }

func (o *Outbox) insert(item *Item, sinceMs uint64) {
	item.kind, item.sinceMs = creation.KindOf(item.Create), sinceMs
	i, _ := o.search(item.ID())
	o.items = slices.Insert(o.items, i, item)
	o.count(item, 1)
}

func (o *Outbox) search(id game.TableID) (int, bool) {
	return slices.BinarySearchFunc(o.items, id, func(item *Item, id game.TableID) int { return cmp.Compare(item.ID(), id) })
}

// PauseLive keeps live tables off the shard for a while.
func (o *Outbox) PauseLive() { o.pauses.Live = o.env.Now() + uint64(o.env.Settings().GetPassOverMs()) }

// PauseMatches keeps new correspondence matches off the shard for a while. full means that the shard has reached its byte limit.
func (o *Outbox) PauseMatches(full bool) {
	o.pauses.Matches = o.env.Now() + uint64(o.env.Settings().GetPassOverMs())
	if full {
		o.pauses.Full = o.pauses.Matches
	}
}

// Withdraw replaces the new tables and arrivals by tombstones, because the shard's log may already hold them. refuse must take each
// from the outbox and free its players, as a refusal does.
//
// A restore stays, because voiding its table would end the match. So does a reservation, which binds no player.
func (o *Outbox) Withdraw(refuse func(*Item)) {
	pauses := o.pauses
	for _, item := range slices.Clone(o.items) {
		if item.kind == creation.Table || item.kind == creation.Arrival {
			refuse(item)
			o.insert(&Item{Create: tombstone(item.Create)}, item.sinceMs)
		}
	}
	o.pauses = pauses // undo the pauses that refuse has set, because the shard itself has refused nothing
}

func tombstone(of *linkpb.CreateTable) *linkpb.CreateTable {
	t := &linkpb.CreateTable{Table: of.Table, After: of.After, Timers: of.Timers, Withdrawn: true}
	if of.Arrival != nil {
		t.Arrival = &linkpb.Arrival{Table: of.Arrival.Table}
		for _, seat := range of.Arrival.Seats { // the stays that the shard is to end
			t.Arrival.Seats = append(t.Arrival.Seats, &linkpb.Seat{Player: seat.Player, Ticket: seat.Ticket})
		}
	}
	return t
}

// Set holds the outboxes of all shards.
type Set struct {
	env   *env.Env
	boxes []*Outbox // one outbox per shard of the topology; shard i+1 is at index i
}

// NewSet returns a set without outboxes.
func NewSet(e *env.Env) *Set { return &Set{env: e} }

// Grow adds the outboxes of new shards.
func (s *Set) Grow(shards int) {
	for len(s.boxes) < shards {
		s.boxes = append(s.boxes, &Outbox{env: s.env, shard: game.GroupID(len(s.boxes) + 1), kinds: make(map[ledger.Kind]int)})
	}
}

// Of returns a shard's outbox, or nil if there is no such shard.
func (s *Set) Of(shard game.GroupID) *Outbox {
	if shard < 1 || int64(shard) > int64(len(s.boxes)) {
		return nil
	}
	return s.boxes[shard-1]
}

// All yields the items by shard and number.
func (s *Set) All(yield func(*Item) bool) {
	for _, o := range s.boxes {
		for _, item := range o.items {
			if !yield(item) {
				return
			}
		}
	}
}

// Live returns the sum of Counts.Live over all outboxes.
func (s *Set) Live() (n int) {
	for _, o := range s.boxes {
		n += o.counts.Live
	}
	return n
}

// Find returns the item with this id, or nil.
func (s *Set) Find(id game.TableID) *Item {
	if o := s.Of(id.Shard()); o != nil {
		if i, ok := o.search(id); ok {
			return o.items[i]
		}
	}
	return nil
}

// Take removes and returns the item with this id, or returns nil.
func (s *Set) Take(id game.TableID) *Item {
	item := s.Find(id)
	if item != nil {
		o := s.Of(id.Shard())
		i := slices.Index(o.items, item)
		o.items = slices.Delete(o.items, i, i+1)
		o.count(item, -1)
	}
	return item
}

// Destination returns the table that a live ticket has got; 0 = it waits.
func (s *Set) Destination(t *tickets.Ticket) game.TableID {
	if item := s.Find(t.Item()); item != nil {
		return item.Destination()
	}
	return t.Item()
}

// Save writes the outboxes into the shards of a snapshot.
func (s *Set) Save(out *coordpb.Snapshot) {
	for i, o := range s.boxes {
		m := out.Shards[i]
		m.LastSeq, m.RefusedUntilMs, m.MatchesRefusedUntilMs, m.FullUntilMs = o.lastSeq, o.pauses.Live, o.pauses.Matches, o.pauses.Full
		for _, item := range o.items {
			p := &coordpb.Pending{Create: item.Create, SinceMs: item.sinceMs}
			for _, t := range item.Tickets {
				p.Tickets = append(p.Tickets, t.Message())
			}
			m.Outbox = append(m.Outbox, p)
		}
	}
}

// Load is the inverse of Save. link fills in an item's match, and its tickets from their messages.
func (s *Set) Load(in *coordpb.Snapshot, link func(*Item, []*coordpb.Ticket) error) error {
	s.Grow(len(in.Shards))
	for i, m := range in.Shards {
		o, last := s.boxes[i], uint64(0)
		o.lastSeq, o.pauses = m.LastSeq, Pauses{m.RefusedUntilMs, m.MatchesRefusedUntilMs, m.FullUntilMs}
		for _, p := range m.Outbox {
			item := &Item{Create: p.GetCreate()}
			if item.Create == nil || item.ID().Shard() != o.shard || item.ID().Seq() <= last {
				return fmt.Errorf("outbox of shard %d is out of order", o.shard)
			}
			if err := link(item, p.Tickets); err != nil {
				return err
			}
			last = item.ID().Seq()
			o.insert(item, p.SinceMs)
		}
	}
	return nil
}
