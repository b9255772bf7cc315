package shard

import (
	"maps"
	"slices"
	"sync"
	"time"

	"teahouse/node/shard/state"
	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
)

// unsavedMatches indexes the correspondence matches that have unsaved changes. Followers keep it too, so a new leader need not
// visit sleeping tables, and an age survives a leader change.
type unsavedMatches struct {
	mu     sync.Mutex
	tables map[game.TableID]unsavedMatch
}

type unsavedMatch struct {
	saved uint64
	// since is when this replica saw the first change after saved. For a change during a write, it is the end of that write.
	since time.Time
}

// update updates the index after a command for a table.
func (u *unsavedMatches) update(t *table.Table, now func() time.Time) {
	if !t.Correspondence() {
		return
	}
	u.mu.Lock()
	defer u.mu.Unlock()
	_, saved := t.Changes()
	switch old, known := u.tables[t.ID()]; {
	case !t.Unsaved() || t.Phase() >= tablepb.Phase_RELEASED:
		delete(u.tables, t.ID())
	case !known || old.saved != saved:
		if u.tables == nil {
			u.tables = make(map[game.TableID]unsavedMatch)
		}
		u.tables[t.ID()] = unsavedMatch{saved, now()}
	}
}

// restore updates the index after a snapshot is restored.
func (u *unsavedMatches) restore(st *state.State, now func() time.Time) {
	for t := range st.AllDecoded() {
		u.update(t, now)
	}
	u.mu.Lock()
	defer u.mu.Unlock()
	maps.DeleteFunc(u.tables, func(id game.TableID, _ unsavedMatch) bool { return st.Decoded(id) == nil })
}

func (u *unsavedMatches) count() int {
	u.mu.Lock()
	defer u.mu.Unlock()
	return len(u.tables)
}

func (u *unsavedMatches) ids() []game.TableID {
	u.mu.Lock()
	defer u.mu.Unlock()
	return slices.Sorted(maps.Keys(u.tables))
}

// backlog returns the number of unsaved matches, and the age of the oldest.
func (u *unsavedMatches) backlog(now time.Time) (n int, age time.Duration) {
	u.mu.Lock()
	defer u.mu.Unlock()
	for _, m := range u.tables {
		age = max(age, now.Sub(m.since))
	}
	return len(u.tables), age
}
