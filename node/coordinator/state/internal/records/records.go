// Package records has the containers that the parts of the coordinator's state share with snapshots.
package records

import (
	"cmp"
	"iter"
	"maps"
	"slices"
)

const pageSize = 256

// Map is a map with constant-time snapshots. The records are stored in pages. A snapshot shares the page directory, the
// pages and the records, and the map copies each of them the first time it is accessed after the snapshot.
//
// Every record that the map returns may be modified until the next freeze, so callers need not know about snapshots. In turn,
// reads modify the map and need the same lock as writes, and a pointer to a record must not be stored.
type Map[K comparable, V any, P cloner[V]] struct {
	slots map[K]int // each key's position in pages; never shared with a snapshot
	free  []int     // unused slots
	pages []*page[V]

	generation uint64 // number of freezes
	shared     bool   // a snapshot holds the slice pages
}

// cloner is a pointer to a record that can copy itself, including everything that is modified in place.
type cloner[V any] interface {
	*V
	Clone() *V
}

type page[V any] struct {
	generation uint64 // Map.generation when the page was made; a page of an older generation belongs to a snapshot
	records    [pageSize]*V
	private    [pageSize]bool // no snapshot holds the record
}

func (r *Map[K, V, P]) Len() int { return len(r.slots) }

// Get returns the record, or nil.
func (r *Map[K, V, P]) Get(key K) *V {
	slot, ok := r.slots[key]
	if !ok {
		return nil
	}
	return r.at(slot)
}

// at returns the record in a used slot, after copying it if a snapshot holds it.
func (r *Map[K, V, P]) at(slot int) *V {
	p, i := r.writable(slot)
	if !p.private[i] {
		p.records[i], p.private[i] = P(p.records[i]).Clone(), true
	}
	return p.records[i]
}

// Put stores a new record, or one that Get has returned.
func (r *Map[K, V, P]) Put(key K, v *V) {
	slot, ok := r.slots[key]
	if !ok {
		slot = len(r.slots)
		if len(r.free) > 0 {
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

func (r *Map[K, V, P]) Delete(key K) {
	if slot, ok := r.slots[key]; ok {
		p, i := r.writable(slot)
		p.records[i] = nil
		r.free = append(r.free, slot)
		delete(r.slots, key)
	}
}

// Keys yields the keys in no particular order.
func (r *Map[K, V, P]) Keys() iter.Seq[K] { return maps.Keys(r.slots) }

// All yields the records in the order of their slots, which spares a hash lookup for each. The order may differ between replicas.
func (r *Map[K, V, P]) All(yield func(*V) bool) {
	for slot := range len(r.pages) * pageSize {
		used := r.pages[slot/pageSize].records[slot%pageSize] != nil
		if used && !yield(r.at(slot)) {
			return
		}
	}
}

// writable returns the page of a slot, which no snapshot holds, and the slot's index in it.
func (r *Map[K, V, P]) writable(slot int) (*page[V], int) {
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

// Frozen is a snapshot of a Map. Any goroutine may read it without a lock.
type Frozen[V any] struct {
	pages []*page[V]
	count int
}

// Freeze takes a snapshot.
func (r *Map[K, V, P]) Freeze() Frozen[V] {
	r.generation++
	r.shared = true
	return Frozen[V]{r.pages, r.Len()}
}

// All yields the records, which must not be modified, in no particular order.
func (f Frozen[V]) All(yield func(*V) bool) {
	for _, p := range f.pages {
		for _, v := range &p.records {
			if v != nil && !yield(v) {
				return
			}
		}
	}
}

// Sorted lists the records, which must not be modified, by a unique key. It reads each record once: among a million, every read
// misses the CPU's caches.
func (f Frozen[V]) Sorted(key func(*V) uint64) []*V {
	type keyed struct {
		key    uint64
		record *V
	}
	all := make([]keyed, 0, f.count)
	for v := range f.All {
		all = append(all, keyed{key(v), v})
	}
	slices.SortFunc(all, func(a, b keyed) int { return cmp.Compare(a.key, b.key) })
	list := make([]*V, len(all))
	for i, k := range all {
		list[i] = k.record
	}
	return list
}

// Find returns the first element that meets a condition, or nil.
func Find[T any](list []*T, meets func(*T) bool) *T {
	if i := slices.IndexFunc(list, meets); i >= 0 {
		return list[i]
	}
	return nil
}

// With returns a copy of a sorted list with one more element.
func With[T cmp.Ordered](list []T, v T) []T {
	i, _ := slices.BinarySearch(list, v)
	return slices.Concat(list[:i], []T{v}, list[i:])
}

// Without returns a copy of a list without an element; nil if that is empty.
func Without[T comparable](list []T, v T) (rest []T) {
	for _, other := range list {
		if other != v {
			rest = append(rest, other)
		}
	}
	return rest
}

// Count adds n to an entry of a map, and deletes the entry at 0.
func Count[K comparable](counts map[K]int, key K, n int) {
	n += counts[key]
	if n == 0 {
		delete(counts, key)
	} else {
		counts[key] = n
	}
}
