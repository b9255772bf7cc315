package raftgroup

import (
	"time"

	"github.com/hashicorp/raft"

	"teahouse/pkg/cluster/raftgroup/transport"
)

// Early appends. hashicorp/raft sends entries only after the leader has stored them, so a proposal would wait for two syncs in
// a row. This file sends the entries to an up-to-date follower while the leader is still writing (Ongaro's thesis, 10.2.1), as
// an ordinary append. Raft gets the follower's answer only when it sends the same entries itself, so nothing commits that the
// leader has not synced. A leader that dies in between leaves entries on followers that its own log lacks. It never leads in
// that term again, and its successor commits or overwrites them like any others.

// early is an append that was sent before raft asked for it.
type early struct {
	term, prev uint64 // the request's term, and the index of the entry before its first
	offered    int    // number of entries sent
	sent       time.Time

	done   chan struct{} // closed once stored is set
	stored int           // entries that the follower has stored; 0 = none, for whatever reason
}

// sendAhead queues the entries that this leader is about to write for the voters that have all earlier entries. The caller must flush
// the requests. It does nothing on a follower.
func (g *Group) sendAhead(entries []*raft.Log) (queued []*transport.Sending) {
	for _, e := range entries {
		if e.Type != raft.LogCommand { // send only commands early: the previous entry is then of this term too, and the members are unchanged
			return nil
		}
	}
	if len(entries) == 0 || !g.leadsFollowers(entries[0].Term) || g.withheld.Load() || g.halting.halted() {
		return nil
	}
	term, prev := entries[0].Term, entries[0].Index-1
	voters, _ := g.otherVoters()
	for _, id := range voters {
		if g.defers(id, term) {
			continue
		}
		e := &early{term: term, prev: prev, offered: len(entries), sent: time.Now(), done: make(chan struct{})}
		if !g.noteEarly(id, e) {
			continue
		}
		req := &raft.AppendEntriesRequest{Term: term, PrevLogEntry: prev, PrevLogTerm: term, LeaderCommitIndex: g.raft.CommitIndex(), Entries: entries}
		resp := new(raft.AppendEntriesResponse)
		sending, err := g.host.net.Peer(id).QueueAppend(uint32(g.id), req, resp)
		if err != nil {
			close(e.done)
			continue
		}
		queued = append(queued, sending)
		if !g.host.net.Go(func() {
			defer close(e.done)
			if sending.Wait(g.done) == nil && resp.Success {
				e.stored = len(req.Entries)
			}
		}) {
			close(e.done)
		}
	}
	return queued
}

// answerEarly answers raft's request with the follower's reply to an early append, and cuts the request to the entries that
// the early append covered. It returns false if the request must be sent.
func (g *Group) answerEarly(to ServerID, req *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) bool {
	if len(req.Entries) == 0 { // such a request carries only the commit index, while the leader is still writing
		return false
	}
	e := g.takeEarly(to, req.Term)
	if e == nil || e.prev != req.PrevLogEntry {
		return false
	}
	if <-e.done; e.stored == 0 {
		return false
	}
	req.Entries = req.Entries[:min(e.stored, len(req.Entries))]
	last := req.PrevLogEntry + uint64(len(req.Entries))
	resp.Term, resp.LastLog, resp.Success, resp.NoRetryBackoff = req.Term, last, true, false
	g.noteMatched(to, req.Term, last, e.sent)
	g.host.ahead.Add(1)
	return true
}

// leadsFollowers reports whether this replica leads in the term, and a follower has accepted a request in it.
func (g *Group) leadsFollowers(term uint64) bool {
	g.mu.Lock()
	answered := g.matchedTerm == term // this implies that g.raft is set
	g.mu.Unlock()
	return answered && g.raft.State() == raft.Leader && g.raft.CurrentTerm() == term
}

// noteEarly records an early append that is about to be sent. It returns false if the follower is behind or already has one.
func (g *Group) noteEarly(id ServerID, e *early) bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	m := g.matched[id]
	if g.matchedTerm != e.term || m.index != e.prev || m.early != nil {
		return false
	}
	m.early = e
	g.matched[id] = m
	return true
}

func (g *Group) takeEarly(id ServerID, term uint64) *early {
	g.mu.Lock()
	defer g.mu.Unlock()
	m := g.matched[id]
	if g.matchedTerm != term || m.early == nil {
		return nil
	}
	e := m.early
	m.early = nil
	g.matched[id] = m
	return e
}
