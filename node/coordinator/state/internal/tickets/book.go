package tickets

import (
	"cmp"
	"maps"
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/match"
	"teahouse/node/coordinator/state/internal/env"
	"teahouse/node/coordinator/state/internal/queueconfig"
	"teahouse/node/coordinator/state/internal/records"
	"teahouse/pkg/game"
)

// Book holds the tickets that wait, and those that are paired until they are returned or removed.
type Book struct {
	byID    map[uint64]*Ticket
	queues  map[queueconfig.Key]*queue // waiting tickets by key; no queue is empty
	waiting int                        // number of tickets in queues
	origins map[uint64]int             // number of Seats in waiting tickets, by address and by network; no entry is 0
	changes uint64                     // rises whenever a ticket starts or stops waiting; not in snapshots
}

type queue struct {
	tickets []*Ticket // sorted by id
}

// NewBook returns an empty book.
func NewBook() *Book {
	return &Book{byID: make(map[uint64]*Ticket), queues: make(map[queueconfig.Key]*queue), origins: make(map[uint64]int)}
}

// Get returns a ticket, or nil.
func (b *Book) Get(id uint64) *Ticket { return b.byID[id] }
func (b *Book) Len() int              { return len(b.byID) }
func (b *Book) Waiting() int          { return b.waiting }
func (b *Book) Queues() int           { return len(b.queues) }
func (b *Book) Changes() uint64       { return b.changes }

// SeatsFrom counts the seats of waiting correspondence tickets that players at one address have asked for.
func (b *Book) SeatsFrom(origin uint64) int { return b.origins[origin] }

// Keys lists the keys that have a waiting ticket, sorted.
func (b *Book) Keys() []queueconfig.Key {
	return slices.SortedFunc(maps.Keys(b.queues), queueconfig.Key.Compare)
}

// Queue lists the waiting tickets with a key, oldest first. The list is valid until the book changes.
func (b *Book) Queue(key queueconfig.Key) []*Ticket {
	if q := b.queues[key]; q != nil {
		return q.tickets
	}
	return nil
}

// ByQueue returns a new list of all waiting tickets, by key and then oldest first.
func (b *Book) ByQueue() []*Ticket {
	all := make([]*Ticket, 0, b.waiting)
	for _, key := range b.Keys() {
		all = append(all, b.queues[key].tickets...)
	}
	return all
}

// WaitingPrivate counts the waiting tickets for private tables.
func (b *Book) WaitingPrivate() (n int) {
	for key, q := range b.queues {
		if key.Queue == queueconfig.Private {
			n += len(q.tickets)
		}
	}
	return n
}

// OldestFirst returns a new list of the waiting tickets that meet a condition.
func (b *Book) OldestFirst(meets func(*Ticket) bool) (list []*Ticket) {
	for _, t := range b.byID {
		if t.Waits() && meets(t) {
			list = append(list, t)
		}
	}
	slices.SortFunc(list, func(a, b *Ticket) int { return byID(a, b.ID) })
	return list
}

// FirstExpiry returns the earliest time at which a ticket reaches the age lastsMs; 0 = there are no tickets.
func (b *Book) FirstExpiry(lastsMs uint64) (at uint64) {
	for _, t := range b.byID {
		at = env.Earlier(at, t.JoinedMs+lastsMs)
	}
	return at
}

func byID(t *Ticket, id uint64) int { return cmp.Compare(t.ID, id) }

// Add lets a ticket wait: a new one at the end of its queue, and one that returns from an outbox at its old place.
func (b *Book) Add(t *Ticket) {
	q := b.queues[t.Key]
	if q == nil {
		q = &queue{}
		b.queues[t.Key] = q
	}
	i, _ := slices.BinarySearchFunc(q.tickets, t.ID, byID)
	q.tickets = slices.Insert(q.tickets, i, t)
	t.item, b.byID[t.ID] = 0, t
	b.countWaiting(t, 1)
}

func (b *Book) countWaiting(t *Ticket, n int) {
	b.waiting += n
	b.changes++
	for _, seat := range t.Seats {
		records.CountOrigin(b.origins, seat.Origin, n)
	}
}

// Pair records the outbox item of a ticket, which need not have waited. If it has, the caller must call Sweep after the last pairing
// in that queue, so that many pairings cost one pass over it.
func (b *Book) Pair(t *Ticket, item game.TableID) { t.item, b.byID[t.ID] = item, t }

// Sweep takes the paired tickets out of a queue.
func (b *Book) Sweep(key queueconfig.Key) {
	q := b.queues[key]
	if q == nil {
		return
	}
	q.tickets = slices.DeleteFunc(q.tickets, func(t *Ticket) bool {
		if !t.Waits() {
			b.countWaiting(t, -1)
		}
		return !t.Waits()
	})
	if len(q.tickets) == 0 {
		delete(b.queues, key)
	}
}

// Remove ends a ticket, whether it waits or is paired.
func (b *Book) Remove(t *Ticket) {
	delete(b.byID, t.ID)
	if !t.Waits() {
		return
	}
	q := b.queues[t.Key]
	i, _ := slices.BinarySearchFunc(q.tickets, t.ID, byID)
	q.tickets = slices.Delete(q.tickets, i, i+1)
	if len(q.tickets) == 0 {
		delete(b.queues, t.Key)
	}
	b.countWaiting(t, -1)
}

// Due reports whether plan pairs tickets in any queue. If not, next is the time at which it would although nothing else has
// changed; 0 = never.
func (b *Book) Due(plan func(queueconfig.Key) match.Plan) (due bool, next uint64) {
	for key := range b.queues {
		p := plan(key)
		if len(p.Tables) > 0 {
			return true, 0
		}
		next = env.Earlier(next, p.NextMs)
	}
	return false, next
}

// Plan pairs tickets that have one key. Each private ticket gets a table of its own.
func Plan(key queueconfig.Key, list []*Ticket, now uint64, settings match.Settings) (plan match.Plan) {
	if key.Queue != queueconfig.Private {
		return match.Run(Present(list), now, settings)
	}
	for _, t := range list {
		if !t.Away {
			plan.Tables = append(plan.Tables, match.Table{Tickets: []uint64{t.ID}, Bots: t.Bots()})
		}
	}
	return plan
}

// Present returns the tickets whose players are connected, for the matcher.
func Present(list []*Ticket) []match.Ticket {
	present := make([]match.Ticket, 0, len(list))
	for _, t := range list {
		if !t.Away {
			present = append(present, match.Ticket{ID: t.ID, Rating: t.Rating, JoinedMs: t.JoinedMs, People: len(t.Players)})
		}
	}
	return present
}

// Planned returns the tickets of a table that the matcher has planned.
func (b *Book) Planned(table match.Table) []*Ticket {
	list := make([]*Ticket, len(table.Tickets))
	for i, id := range table.Tickets {
		list[i] = b.byID[id]
	}
	return list
}

// Freeze copies the waiting tickets. The function that it returns encodes them by id, on any goroutine.
func (b *Book) Freeze() func() []*coordpb.Ticket {
	copies := make([]Ticket, 0, b.waiting)
	for _, q := range b.queues {
		for _, t := range q.tickets {
			copies = append(copies, *t)
		}
	}
	return func() (all []*coordpb.Ticket) {
		for i := range copies {
			all = append(all, copies[i].Message())
		}
		slices.SortFunc(all, func(a, b *coordpb.Ticket) int { return cmp.Compare(a.Id, b.Id) })
		return all
	}
}
