package state

import (
	"maps"
	"slices"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

// Correspondence matches run on match time: log time without the periods in which their players could not reach the cluster, or an
// operator had paused them. Stopping it costs nothing per match.

// MatchClocks returns how far match time is behind log time, in milliseconds, and the operators' newest orders to pause or extend the
// match clocks, which may be nil.
func (st *State) MatchClocks() (behind uint64, orders *linkpb.MatchClocks) {
	return st.stopped, st.orders
}

// matchTime returns the current time for correspondence matches: log time minus the time that their clocks were stopped.
func (st *State) matchTime() uint64 { return st.now - st.stopped }

// timeFor returns the current match time if match is set, otherwise the log time.
func (st *State) timeFor(match bool) uint64 {
	if match {
		return st.matchTime()
	}
	return st.now
}

// adoptOrders stores the operators' clock orders if they are newer. The leader then passes them to each match in a separate command.
// A match that is frozen for a transfer gets them when the transfer ends.
func (st *State) adoptOrders(orders *linkpb.MatchClocks) {
	if orders.GetRevision() > st.orders.GetRevision() {
		st.orders = orders
	}
}

// Lags reports whether a table is a running match that has not applied the operators' newest clock orders.
func (st *State) Lags(id game.TableID) bool {
	if s := st.sleepers[id]; s != nil {
		return s.revision < st.orders.GetRevision()
	}
	t := st.tables[id]
	return t != nil && t.Correspondence() && !t.Over() && t.Revision() < st.orders.GetRevision()
}

// Lagging lists the matches for which Lags is true, the decoded ones first. It scans the sleeping matches only if one of them lags.
func (st *State) Lagging() []game.TableID {
	var decoded, encoded []game.TableID
	for id := range st.sizes {
		if st.Lags(id) {
			decoded = append(decoded, id)
		}
	}
	lags := func(revision uint64) bool { return revision < st.orders.GetRevision() }
	if slices.ContainsFunc(slices.Collect(maps.Keys(st.revisions)), lags) {
		for id, s := range st.sleepers {
			if lags(s.revision) {
				encoded = append(encoded, id)
			}
		}
	}
	slices.Sort(decoded)
	slices.Sort(encoded)
	return append(decoded, encoded...)
}

// catchUp applies the operators' clock orders to a match that is new (fresh) or may have missed them. It ignores live tables.
func (st *State) catchUp(t *table.Table, term uint64, fresh bool) {
	if st.orders != nil && t.Correspondence() {
		c := &tablepb.Command{Table: uint64(t.ID()), Body: &tablepb.Command_Clocks{Clocks: &tablepb.Clocks{Orders: st.orders, Fresh: fresh}}}
		st.applyTable(t, term, c, nil, true, func(*table.Table, table.Output) {})
	}
}
