package state

import (
	"teahouse/node/table"
	"teahouse/pkg/game"
)

// Fault is a problem that this replica has found at a table. It is not replicated.
type Fault struct {
	Table game.TableID
	Game  string
	table.Fault
}

// Faults returns the faults that were found since the last call.
func (st *State) Faults() []Fault {
	faults := st.faults
	st.faults = nil
	return faults
}

// Inspect runs f, which may call t's game. If the game panics or hangs, it quarantines t, records the fault and returns false. t may
// have been removed from the state.
func (st *State) Inspect(t *table.Table, f func()) (ok bool) {
	if t.Inspect(f) {
		return true
	}
	if st.tables[t.ID()] == t {
		st.index(t)
		st.came = append(st.came, t.ID())
	}
	st.noteFault(t)
	return false
}

// Dispute quarantines a table because the followers have not confirmed a hand, and records the fault.
func (st *State) Dispute(t *table.Table, hand uint32) {
	t.Dispute(hand)
	st.index(t)
	st.came = append(st.came, t.ID())
	st.noteFault(t)
}

func (st *State) noteFault(t *table.Table) {
	if f := t.TakeFault(); f != nil {
		st.faults = append(st.faults, Fault{t.ID(), t.Game().Name(), *f})
	}
}
