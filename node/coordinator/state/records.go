package state

import (
	"iter"
	"slices"
)

const pageSize = 256

// records is a map with constant-time snapshots. The records are stored in pages. A snapshot shares the page directory, the
// pages and the records, and the map copies each of them the first time it is accessed after the snapshot.
//
// Every record that the map returns may be modified until the next freeze, so callers need not know about snapshots. In turn,
// reads modify the map and need the same lock as writes, and a pointer to a record must not be stored.
type records[K comparable, V any, P cloner[V]] struct {
	slots map[K]int // position in pages; never shared
	free  []int     // unused slots
	pages []*page[V]

	generation uint64 // number of freezes
	shared     bool   // a snapshot holds the slice pages
}

// cloner is a pointer to a record that can copy itself, including everything that is modified in place.
type cloner[V any] interface {
	*V
	clone() *V
}

type page[V any] struct {
	generation uint64 // an older page belongs to a snapshot
	records    [pageSize]*V
	private    [pageSize]bool // no snapshot holds the record
}

func (r *records[K, V, P]) len() int { return len(r.slots) }

// get returns the record, or nil.
func (r *records[K, V, P]) get(key K) *V {
	slot, ok := r.slots[key]
	if !ok {
		return nil
	}
	p, i := r.writable(slot)
	if !p.private[i] {
		p.records[i], p.private[i] = P(p.records[i]).clone(), true
	}
	return p.records[i]
}

// put stores a new record, or one that get has returned.
func (r *records[K, V, P]) put(key K, v *V) {
	slot, ok := r.slots[key]
	if !ok {
		if slot = len(r.slots); len(r.free) > 0 {
			slot, r.free = r.free[len(r.free)-1], r.free[:len(r.free)-1]
		}
		if r.slots == nil {
			r.slots = make(map[K]int)
		}
		r.slots[key] = slot
	}
	p, i := r.writable(slot)
	p.records[i], p.private[i] = v, true
}

func (r *records[K, V, P]) delete(key K) {
	if slot, ok := r.slots[key]; ok {
		p, i := r.writable(slot)
		p.records[i] = nil
		r.free = append(r.free, slot)
		delete(r.slots, key)
	}
}

// keys yields the keys in no particular order.
func (r *records[K, V, P]) keys() iter.Seq[K] {
	return func(yield func(K) bool) {
		for key := range r.slots {
			if !yield(key) {
				return
			}
		}
	}
}

// all yields the records in no particular order.
func (r *records[K, V, P]) all() iter.Seq2[K, *V] {
	return func(yield func(K, *V) bool) {
		for key := range r.slots {
			if !yield(key, r.get(key)) {
				return
			}
		}
	}
}

// writable returns the page of a slot, which no snapshot holds, and the slot's index in it.
func (r *records[K, V, P]) writable(slot int) (*page[V], int) {
	if r.shared {
		r.pages, r.shared = slices.Clone(r.pages), false
	}
	n := slot / pageSize
	if n == len(r.pages) {
		r.pages = append(r.pages, &page[V]{generation: r.generation})
	}
	if p := r.pages[n]; p.generation != r.generation {
		r.pages[n] = &page[V]{generation: r.generation, records: p.records}
	}
	return r.pages[n], slot % pageSize
}

// frozen is a snapshot of records. Any goroutine may read it without a lock.
type frozen[V any] struct {
	pages []*page[V]
	count int
}

func (r *records[K, V, P]) freeze() frozen[V] {
	r.generation++
	r.shared = true
	return frozen[V]{r.pages, r.len()}
}

// sorted lists the records, which must not be modified.
func (f frozen[V]) sorted(compare func(a, b *V) int) []*V {
	list := make([]*V, 0, f.count)
	for _, p := range f.pages {
		for _, v := range &p.records {
			if v != nil {
				list = append(list, v)
			}
		}
	}
	slices.SortFunc(list, compare)
	return list
}

func (p *player) clone() *player {
	c := *p
	return &c
}

func (t *roomTable) clone() *roomTable {
	c := *t
	c.players = slices.Clone(t.players)
	if t.chairs != nil {
		c.chairs = new(*t.chairs)
		c.chairs.stays = slices.Clone(t.chairs.stays)
	}
	return &c
}
