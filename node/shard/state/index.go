package state

import (
	"iter"
	"maps"
	"slices"

	"teahouse/node/table"
	"teahouse/pkg/game"
)

// all yields the ids of all tables, in no order.
func (st *State) all(yield func(game.TableID) bool) {
	for id := range st.tables {
		if !yield(id) {
			return
		}
	}
	for id := range st.sleepers {
		if !yield(id) {
			return
		}
	}
}

// AllDecoded yields the tables that Decoded returns, in no order.
func (st *State) AllDecoded() iter.Seq[*table.Table] { return maps.Values(st.tables) }

// Live lists the tables that are not correspondence matches, in order.
func (st *State) Live() []game.TableID { return slices.Sorted(maps.Keys(st.live)) }

// NewestMatches lists up to n running correspondence matches, oldest first. It does not sort the others, of which there may be thousands.
func (st *State) NewestMatches(n int) (ids []game.TableID) {
	for id := range st.all {
		if n == 0 || len(ids) == n && id < ids[0] || st.live[id] || st.endedMatches[id] {
			continue
		}
		at, _ := slices.BinarySearch(ids, id)
		if ids = slices.Insert(ids, at, id); len(ids) > n {
			ids = slices.Delete(ids, 0, 1)
		}
	}
	return ids
}

// Awake lists the correspondence matches that may have work for a new leader, by id. The list may differ between replicas.
func (st *State) Awake() []game.TableID { return slices.Sorted(maps.Keys(st.awake)) }

// insert adds a new or restored table.
func (st *State) insert(t *table.Table) {
	st.tables[t.ID()] = t
	if !t.Correspondence() {
		st.live[t.ID()] = true
	}
	st.came = append(st.came, t.ID())
	st.count(t, 1)
	st.index(t)
	st.noteFault(t)
}

// index updates the deadlines and the other indexes after a table has changed.
func (st *State) index(t *table.Table) {
	if !t.Correspondence() {
		st.deadlines.set(t)
		if t.Over() {
			st.ended[t.ID()] = true
		}
		return
	}
	if t.Over() {
		st.endedMatches[t.ID()] = true
	}
	if st.transfers.Frozen(t.ID()) {
		st.turns.remove(t.ID())
	} else {
		st.turns.set(t)
	}
	st.measure(t)
	if t.Asleep() {
		delete(st.awake, t.ID())
		st.stir(t.ID())
	} else {
		st.awake[t.ID()] = true
	}
}

// remove forgets a table that is gone.
func (st *State) remove(id game.TableID) {
	st.forgetDecoded(id)
	st.takeSleeper(id)
	delete(st.live, id)
	delete(st.ended, id)
	delete(st.endedMatches, id)
	delete(st.awake, id)
	st.deadlines.remove(id)
	st.turns.remove(id)
	st.came = append(st.came, id)
}
