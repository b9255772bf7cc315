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
	last uint64        // index of the last entry that was offered
	done chan struct{} // closed once its answer is recorded, or it has failed
}

// sendAhead queues the entries that this leader is about to write for the voters that have all earlier entries. The caller must flush
// the requests.
func (g *Group) sendAhead(entries []*raft.Log) (queued []*transport.Sending) {
	if commands(entries) < len(entries) { // with only commands, the previous entry is of this term too, and the members are unchanged
		return nil
	}
	if g.withheld.Load() || g.halting.halted() {
		return nil
	}
	term := entries[0].Term
	req := &raft.AppendEntriesRequest{Term: term, PrevLogEntry: entries[0].Index - 1, PrevLogTerm: term, LeaderCommitIndex: g.raft.CommitIndex(), Entries: entries}
	voters, _ := g.otherVoters()
	for _, id := range voters {
		e := &early{last: transport.End(req), done: make(chan struct{})}
		if g.defers(id, term) || !g.noteEarly(id, req, e) {
			continue
		}
		sent, resp := time.Now(), new(raft.AppendEntriesResponse)
		sending, part, err := g.host.net.Peer(id).QueueAppend(uint32(g.id), req, resp)
		wait := func() {
			defer close(e.done)
			if sending.Wait(g.done) == nil && resp.Success {
				g.host.ahead.Add(1)
				g.noteAnswer(id, part, *resp, sent)
			}
		}
		if err != nil || !g.host.net.Go(wait) {
			close(e.done)
			continue
		}
		queued = append(queued, sending)
	}
	return queued
}

// commands counts the entries that were proposed, as opposed to raft's own.
func commands(entries []*raft.Log) (n int) {
	for _, e := range entries {
		if e.Type == raft.LogCommand {
			n++
		}
	}
	return n
}

// noteEarly records an early append that is about to be sent. It returns false if the follower lacks the entry before it.
func (g *Group) noteEarly(id ServerID, req *raft.AppendEntriesRequest, e *early) bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	m := g.matched[id]
	if g.matchedTerm != req.Term || m.index != req.PrevLogEntry {
		return false
	}
	m.early = e
	g.matched[id] = m
	return true
}

// awaitEarly returns what a follower has acknowledged. If the entries that raft wants to send are on their way already, it first waits
// for the answer to them.
func (g *Group) awaitEarly(id ServerID, req *raft.AppendEntriesRequest) match {
	m := g.matchOf(id, req.Term)
	if m.early == nil || m.index > req.PrevLogEntry {
		return m
	}
	<-m.early.done
	return g.matchOf(id, req.Term)
}
