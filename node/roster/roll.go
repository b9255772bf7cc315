package roster

import (
	"maps"
	"slices"
	"sync"
	"time"

	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/raftgroup"
)

// answersFor is how long a node counts as answering after it has fetched.
const answersFor = 3 * fetchEvery

// Roll is who has fetched from this node while it leads the coordinator. Raft does not know the members without a vote, so it is by this that they are fit, or
// silent. The zero value is ready, and safe for concurrent use.
type Roll struct {
	mu    sync.Mutex
	term  uint64
	calls map[raftgroup.ServerID]call
}

type call struct {
	at     time.Time
	told   uint64 // number of the view that there was then
	behind bool   // it did not follow what it had been told the time before
}

// inTermLocked begins anew in a new term: nobody has been silent towards a new leader.
func (r *Roll) inTermLocked(term uint64) {
	if term > r.term {
		r.term, r.calls = term, make(map[raftgroup.ServerID]call)
	}
}

// Note notes that a member has fetched, which follows the view with one number, and is told of that with another.
func (r *Roll) Note(term uint64, server raftgroup.ServerID, follows, told uint64, now time.Time) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.inTermLocked(term); term != r.term {
		return
	}
	before := r.calls[server]
	if follows < before.told && now.Sub(before.at) < fetchEvery/2 { // it has had no time for that
		return
	}
	r.calls[server] = call{at: now, told: told, behind: follows < before.told}
}

// Complete returns the status of the coordinator's leader as if the members that are not in its group were there without a vote. linked reports
// whether this node reaches one: who only calls it cannot be given anything.
func (r *Roll) Complete(st raftgroup.Status, list *linkpb.Members, linked func(name string) bool, now time.Time) raftgroup.Status {
	if !st.Leading {
		return st
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.inTermLocked(st.Term)
	calls := make(map[raftgroup.ServerID]call, len(list.GetMembers())) // without those who have gone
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
