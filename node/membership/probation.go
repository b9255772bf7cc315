package membership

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

// records is this node's copy of the members' health records, as the coordinator's leader last sent them. Nodes use it to keep leadership
// away from members on probation, and the coordinator's next leader continues from it. The zero value is ready.
type records struct {
	newest atomic.Pointer[linkpb.Records]
}

// message returns this node's copy of the health records, which must not be modified; nil = there is none.
func (r *records) message() *linkpb.Records { return r.newest.Load() }

func (r *records) receive(m *linkpb.Records) { r.newest.Store(m) }

// set replaces the copy with the maxRecords worst of the given records.
func (r *records) set(all []placement.Record) {
	slices.SortStableFunc(all, func(a, b placement.Record) int {
		return cmp.Or(truth(b.Probation != "")-truth(a.Probation != ""), cmp.Compare(b.Trouble, a.Trouble))
	})
	m := new(linkpb.Records)
	for _, one := range all[:min(len(all), maxRecords)] {
		m.Records = append(m.Records, &linkpb.Records_Record{
			Name: one.Name, Probation: string(one.Probation), TroubleMs: one.Trouble.Milliseconds(), ExcusedMs: one.Excused.Milliseconds(),
			OutageMs: one.Outage.Milliseconds(), HealthyMs: one.Healthy.Milliseconds(), TermMs: one.Term.Milliseconds(),
		})
	}
	r.receive(m)
}

func (r *records) all() (all []placement.Record) {
	ms := func(n int64) time.Duration { return time.Duration(n) * time.Millisecond }
	for _, m := range r.message().GetRecords() {
		all = append(all, placement.Record{
			Name: m.Name, Probation: placement.Cause(m.Probation), Trouble: ms(m.TroubleMs), Excused: ms(m.ExcusedMs),
			Outage: ms(m.OutageMs), Healthy: ms(m.HealthyMs), Term: ms(m.TermMs),
		})
	}
	return all
}

// probation says why a member is on probation, or returns "".
func (r *records) probation(name string) placement.Cause {
	for _, m := range r.message().GetRecords() {
		if m.Name == name {
			return placement.Cause(m.Probation)
		}
	}
	return ""
}

func (n *Node) onProbation(name string) bool { return n.health.records.probation(name) != "" }

func truth(b bool) int {
	if b {
		return 1
	}
	return 0
}
