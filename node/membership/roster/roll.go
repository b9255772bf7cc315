package roster

import (
	"maps"
	"slices"
	"sync"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
)

// answersFor is how long a node counts as responsive after a fetch.
const answersFor = 3 * fetchEvery

// Roll records which members have fetched from this node while it leads the coordinator. Raft does not know the members that are not
// voters, so their fetches serve as heartbeats. The zero value is ready, and safe for concurrent use.
type Roll struct {
	mu    sync.Mutex
	term  uint64
	calls map[raftgroup.ServerID]call
}

type call struct {
	at     time.Time
	told   uint64 // number of the view that was current at the fetch
	behind bool   // the member had not applied the view from its previous fetch
}

// inTermLocked resets the roll in a new term, so that a new leader starts with no member overdue.
func (r *Roll) inTermLocked(term uint64) {
	if term > r.term {
		r.term, r.calls = term, make(map[raftgroup.ServerID]call)
	}
}

// Note records a member's fetch. follows is the number of the view that the member uses, and told that of the current view.
func (r *Roll) Note(term uint64, server raftgroup.ServerID, follows, told uint64, now time.Time) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.inTermLocked(term); term != r.term {
		return
	}
	before := r.calls[server]
	if follows < before.told && now.Sub(before.at) < fetchEvery/2 { // the member has had no time to apply the view from its last fetch
		return
	}
	r.calls[server] = call{at: now, told: told, behind: follows < before.told}
}

// Complete returns the Raft status of the coordinator's leader, with the members outside its group added as non-voters. linked reports
// whether this node has a link to a member. One that only fetches, and cannot be reached, does not count as up to date.
func (r *Roll) Complete(st raftgroup.Status, list *linkpb.Members, linked func(name string) bool, now time.Time) raftgroup.Status {
	if !st.Leading {
		return st
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.inTermLocked(st.Term)
	calls := make(map[raftgroup.ServerID]call, len(list.GetMembers())) // drops former members
	st.Members, st.Matched, st.Silent = slices.Clone(st.Members), maps.Clone(st.Matched), maps.Clone(st.Silent)
	for _, m := range list.GetMembers() {
		id := raftgroup.ServerID(m.Server)
		last, heard := r.calls[id]
		if !heard { // it may have just joined
			last = call{at: now, behind: true}
		}
		if calls[id] = last; slices.ContainsFunc(st.Members, func(m raftgroup.Member) bool { return m.ID == id }) {
			continue
		}
		st.Members, st.Silent[id] = append(st.Members, raftgroup.Member{ID: id}), now.Sub(last.at)
		if !last.behind && st.Silent[id] < answersFor && linked(m.Name) {
			st.Matched[id] = st.LastIndex
		}
	}
	r.calls = calls
	return st
}
