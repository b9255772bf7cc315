package raftgroup

import (
	"time"

	"github.com/hashicorp/raft"

	"teahouse/pkg/cluster/raftgroup/transport"
)

// match is what a leader knows of one follower in its term.
type match struct {
	index  uint64                     // the follower's log agrees with the leader's up to here
	answer raft.AppendEntriesResponse // the follower's answer that has shown it; zero after the follower has refused a request
	sent   time.Time                  // when the follower last showed that it has that log
	took   time.Duration              // time that the follower took to acknowledge the last request with new entries
	early  *early                     // the latest early append; nil = none

	progress transport.Progress // the follower's answer to the latest beat
}

// reach returns the highest index that the follower may have stored, counting an early append.
func (m match) reach() uint64 {
	if m.early != nil {
		return max(m.index, m.early.last)
	}
	return m.index
}

// noteAnswer records a follower's answer to an append request. It also chooses the fast follower, which is never deferred.
func (g *Group) noteAnswer(id ServerID, req *raft.AppendEntriesRequest, resp raft.AppendEntriesResponse, sent time.Time) {
	if resp.Term == req.Term {
		g.failover.Answered(id)
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	if resp.Success && req.Term > g.matchedTerm {
		g.matchedTerm, g.matchedSince, g.matched, g.added = req.Term, time.Now(), make(map[ServerID]match), make(map[ServerID]time.Time)
	}
	m, known := g.matched[id]
	if req.Term != g.matchedTerm || !known && !resp.Success {
		return
	}
	switch index, fast := transport.End(req), g.matched[g.fastest]; {
	case !resp.Success:
		m.answer = raft.AppendEntriesResponse{}
	case index > m.index:
		m.index, m.answer, m.sent, m.took = index, resp, sent, time.Since(sent)
		tied := index == fast.index && m.took <= fast.took+gatherWithin
		winsTie := tied && comesFirst(g.host.self, id, g.fastest)
		if index > fast.index || winsTie {
			g.fastest = id
		}
		defer g.progressed.fire()
	default:
		m.sent = sent
	}
	g.matched[id] = m
}

// noteProgress records the answer to a beat, if the follower has accepted a request in the term. A follower that has the whole log
// counts as answering, although it gets no request.
func (g *Group) noteProgress(id ServerID, term uint64, progress transport.Progress) {
	last := g.raft.LastIndex()
	g.mu.Lock()
	defer g.mu.Unlock()
	m, known := g.matched[id]
	if !known || term != g.matchedTerm {
		return
	}
	if progress != m.progress {
		defer g.progressed.fire()
	}
	if progress.LastIndex == last && m.index == last {
		m.sent = time.Now()
	}
	m.progress = progress
	g.matched[id] = m
}

// noteWriting records that this leader has begun to write entries.
func (g *Group) noteWriting(entries []*raft.Log) {
	g.writing.Store(entries[len(entries)-1].Index)
	g.unwritten.Add(-int32(commands(entries)))
	g.progressed.fire()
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

// matchOf is zero for a follower that has accepted nothing in the term.
func (g *Group) matchOf(id ServerID, term uint64) match {
	g.mu.Lock()
	defer g.mu.Unlock()
	if term != g.matchedTerm {
		return match{}
	}
	return g.matched[id]
}
