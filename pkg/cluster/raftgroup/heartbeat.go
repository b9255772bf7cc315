package raftgroup

import (
	"errors"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"teahouse/pkg/base/phase"
	"teahouse/pkg/cluster/raftgroup/transport"
)

// Heartbeats. Raft calls the transport for each group and follower, and each call waits for the next beat to that server, which
// carries all of them. The answer also shows how far the follower is, so an idle group needs no request of its own.

// unpaced is a leader's heartbeat timeout. Raft uses it only for a random pause before each heartbeat, whose end would wake the
// process once for each group and follower. The beats set the pace instead.
const unpaced = 10 * time.Nanosecond

var errWithheld = errors.New("raftgroup: the log store is stalled, heartbeats are withheld")

// isHeartbeat reports whether an append request is a heartbeat, in which raft sets nothing but the term.
// Heartbeats must not wait for a disk.
func isHeartbeat(req *raft.AppendEntriesRequest) bool {
	return req.PrevLogEntry == 0 && req.PrevLogTerm == 0 && len(req.Entries) == 0 && req.LeaderCommitIndex == 0
}

// heartbeat tells a follower that the leader is alive. Raft renews its lease when this returns nil.
func (t sender) heartbeat(to raft.ServerID, term uint64, resp *raft.AppendEntriesResponse) error {
	g := t.g
	<-g.started // a leader may be elected before Start has finished
	claim := transport.Claim{Group: uint32(g.id), Term: term}
	p := g.host.net.Peer(ServerID(to))
	progress := p.Beat(claim, func() bool { return g.leads(term) && !g.withheld.Load() }, g.done)
	switch {
	case !g.leads(term): // there is no lease to renew, and raft would log an error
		return nil
	case g.withheld.Load():
		return errWithheld
	case !progress.Follows:
		return p.Heartbeat(claim.Group, term, resp, g.timings().Heartbeat, g.done)
	}
	g.noteProgress(ServerID(to), term, progress)
	resp.Term, resp.Success = term, true
	return nil
}

// leads reports whether this replica runs, and leads in a term.
func (g *Group) leads(term uint64) bool {
	select {
	case <-g.done:
		return false
	default:
		s := g.State()
		return s.Leading && s.Term == term
	}
}

// answerIdle keeps a request without entries for as long as the beats show that the follower has all that it would tell. Raft makes
// one after every Timings.Commit of silence. Once there are new entries, it answers in the follower's place, so that raft sends them.
// That renews the lease as of now, not as of the beat, which is safe: no read relies on the lease, and raft's VerifyLeader is not used.
// It returns false if the request must be sent.
func (g *Group) answerIdle(to ServerID, req *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) bool {
	for len(req.Entries) == 0 && g.showsLevel(to, req) {
		select {
		case <-g.growth.beyond(req.PrevLogEntry):
		case <-g.done:
		case <-phase.Next(2 * g.host.cfg.Timings.Commit):
			continue
		}
		if !g.showsLevel(to, req) {
			break
		}
		resp.Term, resp.LastLog, resp.Success, resp.NoRetryBackoff = req.Term, req.PrevLogEntry, true, false
		return true
	}
	return false
}

// showsLevel reports whether a recent beat has shown that a follower has the request's log and commit index. That counts as its answer.
func (g *Group) showsLevel(id ServerID, req *raft.AppendEntriesRequest) bool {
	m := g.matchOf(id, req.Term)
	level := transport.Progress{Follows: true, LastIndex: req.PrevLogEntry, Commit: req.LeaderCommitIndex}
	recent := time.Since(m.progressAt) < g.host.cfg.Timings.beat()*3/2
	if !recent || m.progress != level || m.index != req.PrevLogEntry {
		return false
	}
	g.noteMatched(id, req.Term, req.PrevLogEntry, m.progressAt)
	return true
}

// growth tells idle requests that the log grows. The zero value is ready.
type growth struct {
	mu   sync.Mutex
	last uint64        // the last index of the latest write, which may not have ended
	grew chan struct{} // closed by the next write; nil = no request waits
}

func (g *growth) writing(last uint64) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.last = last
	if g.grew != nil {
		close(g.grew)
		g.grew = nil
	}
}

// beyond returns a channel that is closed once an entry after index is being written.
func (g *growth) beyond(index uint64) <-chan struct{} {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.last > index {
		grown := make(chan struct{})
		close(grown)
		return grown
	}
	if g.grew == nil {
		g.grew = make(chan struct{})
	}
	return g.grew
}

// onBeat handles one group's part of a beat.
func (h *Host) onBeat(id uint32, req *raft.AppendEntriesRequest) transport.Progress {
	g, running := h.Group(GroupID(id))
	if !running || g.halting.halted() {
		return transport.Progress{}
	}
	g.noteLeader(req)
	if !g.fastHeartbeat(req) {
		return transport.Progress{}
	}
	return transport.Progress{Follows: true, LastIndex: g.raft.LastIndex(), Commit: min(g.raft.CommitIndex(), g.leaderCommit.Load())}
}

// fastHeartbeat passes a heartbeat to raft without raft's loop, which may be waiting for the disk, and reports whether raft has
// accepted it. It does so only if the heartbeat changes nothing in raft's state, which two goroutines must not change at the same time.
func (g *Group) fastHeartbeat(req *raft.AppendEntriesRequest) bool {
	g.beat.RLock()
	defer g.beat.RUnlock()
	if g.heartbeat == nil || g.raft.State() != raft.Follower || g.raft.CurrentTerm() != req.Term {
		return false
	}
	answer := make(chan raft.RPCResponse, 1)
	g.heartbeat(raft.RPC{Command: req, RespChan: answer})
	select {
	case a := <-answer:
		return a.Error == nil
	default: // raft is shutting down
		return false
	}
}

// setHeartbeat sets raft's fast path for heartbeats. When it returns, the previous one is not running.
func (g *Group) setHeartbeat(f func(raft.RPC)) {
	g.beat.Lock()
	defer g.beat.Unlock()
	g.heartbeat = f
}
