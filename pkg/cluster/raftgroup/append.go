package raftgroup

import (
	"errors"
	"time"

	"github.com/hashicorp/raft"

	"teahouse/pkg/cluster/raftgroup/transport"
)

var errRewound = errors.New("raftgroup: the member's log ends before what it has acknowledged")

// replicate carries out raft's append request, and returns the follower's answer. It does not modify the request.
//
// It may wait before it sends (holdIdle, deferAppend), and it does not send entries again that the follower has acknowledged in this
// term (sendAhead, deferAppend). A success is always an answer of the follower's raft that covers all entries of the request.
func (g *Group) replicate(to ServerID, req *raft.AppendEntriesRequest) (raft.AppendEntriesResponse, error) {
	g.holdIdle(to, req)
	m := g.awaitEarly(to, req)
	if m.answer.Success && m.index > req.PrevLogEntry {
		if m.index >= transport.End(req) {
			return m.answer, nil
		}
		req = transport.After(req, m.index)
	}
	req = g.deferAppend(to, req)
	if g.halting.halted() {
		return raft.AppendEntriesResponse{}, errEnded
	}
	var resp raft.AppendEntriesResponse
	p := g.host.net.Peer(to)
	_, next := p.Ready()
	sent := time.Now()
	if err := p.Append(uint32(g.id), req, &resp, g.done); err != nil {
		g.deferral.suspend()
		return resp, g.refused(to, req.Term, next, err)
	}
	if !resp.Success && resp.Term <= req.Term && resp.LastLog < g.matchOf(to, req.Term).index {
		g.host.rewound(to, g.id, resp.LastLog)
		return resp, errRewound
	}
	g.noteAnswer(to, req, resp, sent)
	return resp, nil
}

// holdIdle delays a request that would tell the follower nothing new. Raft makes one after every Timings.Commit of silence, to pass on
// the commit index. The wait ends when the log grows, or when a beat shows that the follower lacks something.
func (g *Group) holdIdle(to ServerID, req *raft.AppendEntriesRequest) {
	if len(req.Entries) > 0 || req.LeaderCommitIndex != req.PrevLogEntry { // the commit index may yet advance without a write
		return
	}
	level := transport.Progress{Follows: true, LastIndex: req.PrevLogEntry, Commit: req.LeaderCommitIndex}
	for {
		changed, progressed := g.changed.next(), g.progressed.next()
		m := g.matchOf(to, req.Term)
		if m.progress != level || m.index != req.PrevLogEntry || g.writing.Load() > req.PrevLogEntry || !g.leads(req.Term) {
			return
		}
		select {
		case <-progressed:
		case <-changed:
		case <-g.done:
			return
		}
	}
}

// leads reports whether this replica leads in a term.
func (g *Group) leads(term uint64) bool {
	s := g.State()
	return s.Leading && s.Term == term
}
