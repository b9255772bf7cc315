package shard

import (
	"slices"
	"sync"
	"time"

	"teahouse/node/shard/state"
	"teahouse/node/table"
	"teahouse/pkg/game"
)

// unsettledHands records when this replica first saw each unsettled hand. Followers do so too, so an age survives a leader change.
// It uses the local clock, because log time stands still in an idle shard.
type unsettledHands struct {
	mu     sync.Mutex
	tables map[game.TableID][]unsettledHand // oldest first, never empty
}

type unsettledHand struct {
	hand  uint32
	since time.Time
}

// update updates the index after a command for a table.
func (u *unsettledHands) update(t *table.Table, now func() time.Time) {
	u.mu.Lock()
	defer u.mu.Unlock()
	if t.Unsettled() == 0 {
		delete(u.tables, t.ID())
		return
	}
	pending := t.PendingHands()
	hands := slices.DeleteFunc(u.tables[t.ID()], func(h unsettledHand) bool { return !slices.Contains(pending, h.hand) })
	for _, hand := range pending[len(hands):] { // a table appends new hands
		hands = append(hands, unsettledHand{hand, now()})
	}
	if u.tables == nil {
		u.tables = make(map[game.TableID][]unsettledHand)
	}
	u.tables[t.ID()] = hands
}

// restore updates the index after a snapshot is restored.
func (u *unsettledHands) restore(st *state.State, now func() time.Time) {
	for t := range st.AllDecoded() {
		u.update(t, now)
	}
	u.mu.Lock()
	defer u.mu.Unlock()
	for id := range u.tables {
		if st.Decoded(id) == nil {
			delete(u.tables, id)
		}
	}
}

// oldest returns the age of the oldest unsettled hand, or 0 if there is none.
func (u *unsettledHands) oldest(now time.Time) (age time.Duration) {
	u.mu.Lock()
	defer u.mu.Unlock()
	for _, hands := range u.tables {
		age = max(age, now.Sub(hands[0].since))
	}
	return age
}
