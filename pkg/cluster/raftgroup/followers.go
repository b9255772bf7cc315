package raftgroup

import (
	"maps"
	"time"

	"teahouse/pkg/cluster/raftgroup/transport"
)

// match records how far a follower's log agrees with this leader's, and when the newest append request that it accepted was sent.
type match struct {
	index uint64
	sent  time.Time
	early *early        // nil = no early append is outstanding
	took  time.Duration // time that the follower took to acknowledge the last request with new entries

	progress   transport.Progress // its answer to the latest beat
	progressAt time.Time
}

// reach returns the highest index that the follower may have stored, counting an early append.
func (m match) reach() uint64 {
	if m.early != nil {
		return m.early.prev + uint64(m.early.offered)
	}
	return m.index
}

// noteMatched records that a follower has accepted a request. It also chooses the fast follower, which is never deferred.
func (g *Group) noteMatched(id ServerID, term, index uint64, sent time.Time) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if term > g.matchedTerm {
		g.matchedTerm, g.matchedSince, g.matched, g.added = term, time.Now(), make(map[ServerID]match), make(map[ServerID]time.Time)
	}
	if term != g.matchedTerm {
		return
	}
	m, fast := g.matched[id], g.matched[g.fastest]
	m.sent = sent
	if index > m.index {
		m.index, m.took = index, time.Since(sent)
		tied := index == fast.index && m.took <= fast.took+gatherWithin
		winsTie := tied && comesFirst(g.host.self, id, g.fastest)
		if index > fast.index || winsTie {
			g.fastest = id
		}
	}
	g.matched[id] = m
}

// noteProgress records the answer to a beat, if the follower has accepted a request in the term.
func (g *Group) noteProgress(id ServerID, term uint64, progress transport.Progress) {
	g.mu.Lock()
	defer g.mu.Unlock()
	m, known := g.matched[id]
	if known && term == g.matchedTerm {
		m.progress, m.progressAt = progress, time.Now()
		g.matched[id] = m
	}
}

// comesFirst reports whether a precedes b in the cyclic order of server ids that begins after self. It breaks ties between equally
// fast followers. With three nodes, each is then the fast follower of exactly one other, so each node receives entries on every
// tick, and its writes as a leader can share a disk sync with them.
func comesFirst(self, a, b ServerID) bool {
	if (a > self) != (b > self) {
		return a > self
	}
	return a < b
}

// expect resets the state of a member that is about to be added. It may have been a member before, with a log that is now deleted.
func (g *Group) expect(id ServerID) {
	g.mu.Lock()
	defer g.mu.Unlock()
	delete(g.matched, id)
	if g.added != nil { // nil until a member answers, and until then silence is not counted
		g.added[id] = time.Now()
	}
}

func (g *Group) matchedIn(term uint64) map[ServerID]match {
	g.mu.Lock()
	defer g.mu.Unlock()
	if term != g.matchedTerm {
		return nil
	}
	return maps.Clone(g.matched)
}

// matchOf is zero for a follower that has accepted nothing in the term.
func (g *Group) matchOf(id ServerID, term uint64) match {
	g.mu.Lock()
	defer g.mu.Unlock()
	if term != g.matchedTerm {
		return match{}
	}
	return g.matched[id]
}

// offer records an attempt to transfer leadership to a follower: the term, and the leader's last index when the attempt ended.
type offer struct{ term, index uint64 }

// settledAfter is how many more entries a follower must accept before raft has surely discarded a failed leadership transfer.
const settledAfter = 32

func (g *Group) noteOffer(id ServerID, term uint64) {
	g.mu.Lock()
	defer g.mu.Unlock()
	maps.DeleteFunc(g.offered, func(_ ServerID, o offer) bool { return o.term < term })
	g.offered[id] = offer{term, g.raft.LastIndex()}
}

// mayOffer reports whether a transfer to the follower may be attempted. It works around a bug in hashicorp/raft 1.8: a transfer
// that times out leaves a request queued for the follower's replication goroutine, and the next transfer blocks until that is
// consumed. If the term ends first, this replica refuses all proposals whenever it leads again.
func (g *Group) mayOffer(id ServerID, term uint64) bool {
	has := g.matchOf(id, term).index
	g.mu.Lock()
	defer g.mu.Unlock()
	before := g.offered[id]
	return before.term != term || has >= min(before.index+settledAfter, g.raft.LastIndex())
}
