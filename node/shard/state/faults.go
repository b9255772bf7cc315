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

// Inspect is table.Table.Inspect for a table of this state, or one that has left it.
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

// Dispute is table.Table.Dispute for a table of this state.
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
