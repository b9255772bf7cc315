// Package probation tells every node which members are on probation. Package placement decides that, on the coordinator's leader.
package probation

import (
	"cmp"
	"slices"
	"sync/atomic"
	"time"

	"teahouse/node/coordinator/placement"
	"teahouse/pkg/cluster/link/linkpb"
)

// maxRecords limits the records that travel with each survey.
const maxRecords = 64

// Records is this node's copy of the members' health records, as the coordinator's leader last sent them. Nodes use it to keep leadership
// away from members on probation, and the coordinator's next leader continues from it. The zero value is ready.
type Records struct {
	newest atomic.Pointer[linkpb.Records]
}

// Message returns this node's copy of the health records, which must not be modified; nil = there is none.
func (r *Records) Message() *linkpb.Records { return r.newest.Load() }

// Receive replaces the copy.
func (r *Records) Receive(m *linkpb.Records) { r.newest.Store(m) }

// Set replaces the copy with the maxRecords worst of the given records.
func (r *Records) Set(all []placement.Record) {
	slices.SortStableFunc(all, func(a, b placement.Record) int {
		switch {
		case a.Probation != "" && b.Probation == "":
			return -1
		case a.Probation == "" && b.Probation != "":
			return 1
		}
		return cmp.Compare(b.Trouble, a.Trouble)
	})
	m := new(linkpb.Records)
	for _, one := range all[:min(len(all), maxRecords)] {
		m.Records = append(m.Records, &linkpb.Records_Record{
			Name: one.Name, Probation: string(one.Probation), TroubleMs: one.Trouble.Milliseconds(), ExcusedMs: one.Excused.Milliseconds(),
			OutageMs: one.Outage.Milliseconds(), HealthyMs: one.Healthy.Milliseconds(), TermMs: one.Term.Milliseconds(),
		})
	}
	r.Receive(m)
}

// All returns the records.
func (r *Records) All() (all []placement.Record) {
	ms := func(n int64) time.Duration { return time.Duration(n) * time.Millisecond }
	for _, m := range r.Message().GetRecords() {
		all = append(all, placement.Record{
			Name: m.Name, Probation: placement.Cause(m.Probation), Trouble: ms(m.TroubleMs), Excused: ms(m.ExcusedMs),
			Outage: ms(m.OutageMs), Healthy: ms(m.HealthyMs), Term: ms(m.TermMs),
		})
	}
	return all
}

// Cause says why a member is on probation, or returns "".
func (r *Records) Cause(name string) placement.Cause {
	for _, m := range r.Message().GetRecords() {
		if m.Name == name {
			return placement.Cause(m.Probation)
		}
	}
	return ""
}

// Has reports whether a member is on probation.
func (r *Records) Has(name string) bool { return r.Cause(name) != "" }
