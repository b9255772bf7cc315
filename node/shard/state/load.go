package state

import (
	"teahouse/node/table"
	"teahouse/node/table/tablepb"
)

// The numbers of unsettled hands and deserted tables affect every table of the shard. A replica cannot count them at a table that it has
// quarantined. So each entry carries the leader's counts for the pinned tables: those that a replica may follow without their game.

// load counts the unsettled hands and the deserted tables in a set of tables.
type load struct {
	unsettled int // unsettled hands; a large record counts as several
	deserted  int
}

// count adds a table to the sums (sign 1) or removes it (sign -1).
func (st *State) count(t *table.Table, sign int) {
	st.hands += sign * t.Unsettled()
	st.add(t, sign)
	if t.Pinned() {
		st.pinned.add(t, sign)
	}
}

func (sum *load) add(t *table.Table, sign int) {
	sum.unsettled += sign * t.Backlog()
	if t.Deserted() {
		sum.deserted += sign
	}
}

// shared returns the load on which all replicas agree.
func (st *State) shared() load {
	return load{st.unsettled - st.pinned.unsettled + st.declared.unsettled, st.deserted - st.pinned.deserted + st.declared.deserted}
}

// Declare writes into the leader's next entry how many unsettled hands the pinned tables have, and how many of them are deserted.
func (st *State) Declare(b *tablepb.Batch) {
	b.PinnedUnsettled, b.PinnedDeserted = uint32(st.pinned.unsettled), uint32(st.pinned.deserted)
}

// Begin applies a log entry's header: its elapsed time, counts and executable. Call it before applying the entry's commands.
func (st *State) Begin(b *tablepb.Batch) {
	st.Advance(b.GetAdvanceMs())
	st.noteLeader(b.GetExecutable())
	st.stopped += min(b.GetStoppedMs(), b.GetAdvanceMs(), MaxAdvanceMS)
	st.declared = load{int(b.GetPinnedUnsettled()), int(b.GetPinnedDeserted())}
}
