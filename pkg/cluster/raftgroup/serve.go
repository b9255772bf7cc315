package raftgroup

import (
	"errors"
	"io"
	"sync/atomic"
	"time"

	"teahouse/pkg/cluster/raftgroup/transport"

	"github.com/hashicorp/raft"
)

var (
	errNoGroup = errors.New("this server runs no such group")
	errFull    = errors.New("too many requests are waiting for this group")
)

// inbound is one request that waits for a group.
type inbound struct {
	transport.Request
	stream io.ReadCloser // the data, if the request installs a snapshot
	// barrier, in place of a request, receives the end of the log once all earlier requests have been processed.
	barrier chan<- transport.Position
}

// onRequest runs on the reader of an incoming connection, so it must not block. Requests for raft go
// through the group's queue.
func (h *Host) onRequest(r transport.Request) {
	g, running := h.Group(GroupID(r.Group))
	switch {
	case !running:
		r.Answer(nil, errNoGroup)
		return
	case g.halting.halted():
		r.Answer(nil, errHalted)
		return
	}
	in := inbound{Request: r}
	switch req := r.Command.(type) {
	case transport.Leading:
		if !g.State().Leading || g.withheld.Load() {
			r.Answer(nil, ErrNotLeader)
		} else {
			r.Answer(nil, nil)
		}
		return
	case *transport.Survey:
		g.failover.Answer(r)
		return
	case *transport.Relieve:
		if h.cfg.Disk.StalledLately() > h.cfg.Timings.Stall/2 {
			r.Answer(nil, errStalledToo)
			return
		}
		in.Command = &req.TimeoutNowRequest
	case *raft.AppendEntriesRequest:
		if g.noteLeader(req.Term) {
			g.noteCommit(req)
		}
		if why := g.appendRefusal(req.Entries); why != "" {
			r.Answer(nil, transport.Final(why))
			return
		}
		if len(req.Entries) > 0 {
			h.convoy.expect(g.id, time.Now())
		}
	case *raft.RequestVoteRequest:
		raise(&g.newestTerm, req.Term)
	case *raft.InstallSnapshotRequest:
		g.leaderCommit.Store(0)
		in.stream = h.net.Snapshot(r, g.done)
	}
	select {
	case g.queue <- in:
	default:
		if in.stream != nil {
			in.stream.Close()
		}
		r.Answer(nil, errFull)
	}
}

// noteLeader records that the leader of a term has sent a request or a beat. It returns false if this replica is in a later term.
func (g *Group) noteLeader(term uint64) bool {
	raise(&g.newestTerm, term)
	if term < g.raft.CurrentTerm() {
		return false
	}
	g.failover.Heard()
	return true
}

// noteCommit learns the leader's commit index. The transport caps that index at a request's last entry, so if the two are equal
// the real one may be higher. If such a request also has MaxAppend entries, this replica lags by an unknown amount.
func (g *Group) noteCommit(req *raft.AppendEntriesRequest) {
	switch n := len(req.Entries); {
	case isHeartbeat(req):
	case !g.appended.Swap(true): // ignore the first request, which the leader may have built long before this replica started
	case n == 0 || req.LeaderCommitIndex < transport.End(req):
		raise(&g.leaderCommit, req.LeaderCommitIndex)
	case n == transport.MaxAppend:
		g.leaderCommit.Store(0)
	}
}

// raise sets v to n if that is higher.
func raise(v *atomic.Uint64, n uint64) {
	for {
		old := v.Load()
		if n <= old || v.CompareAndSwap(old, n) {
			return
		}
	}
}

// serveLoop passes requests to raft one at a time, as raft processes them.
func (g *Group) serveLoop() {
	for {
		select {
		case in := <-g.queue:
			if in.barrier != nil {
				in.barrier <- g.position()
				continue
			}
			a := g.process(in)
			if err := g.clearTombstone(); err != nil {
				g.host.cfg.Logger.Warn("removing a tombstone", "group", g.id, "error", err)
			}
			g.answer(in, a)
		case <-g.done:
			return
		}
	}
}

func (g *Group) process(in inbound) raft.RPCResponse {
	if a, refused := g.refuseElection(in.Command); refused {
		return a
	}
	rpc := raft.RPC{Command: in.Command}
	switch req := in.Command.(type) {
	case *raft.TimeoutNowRequest:
		if g.raft.State() == raft.Candidate { // a candidate would not start another election before Timings.Backstop
			g.deliver(raft.RPC{Command: g.endTerm(g.raft.CurrentTerm())})
		}
	case *raft.AppendEntriesRequest:
		if len(req.Entries) > 0 {
			g.following.Store(true)
			defer g.following.Store(false)
			defer g.host.convoy.excuse(g.id) // raft may refuse the entries, or have them already
		}
	}
	if in.stream != nil {
		defer in.stream.Close()
		whole, why, err := g.snapshotRefusal(in.stream)
		switch {
		case err != nil:
			return raft.RPCResponse{Error: err}
		case why != "":
			return raft.RPCResponse{Error: transport.Final(why)}
		}
		rpc.Reader = whole
	}
	return g.deliver(rpc)
}

// deliver passes a request to raft's loop, and waits for the answer.
func (g *Group) deliver(rpc raft.RPC) raft.RPCResponse {
	answer := make(chan raft.RPCResponse, 1)
	rpc.RespChan = answer
	select {
	case g.rpcs <- rpc:
	case <-g.halting.done:
		return raft.RPCResponse{Error: errHalted}
	case <-g.done:
		return raft.RPCResponse{Error: ErrStopped}
	}
	select {
	case a := <-answer:
		return a
	case <-g.halting.done:
		return raft.RPCResponse{Error: errHalted}
	case <-g.done:
		return raft.RPCResponse{Error: ErrStopped}
	}
}

func (g *Group) answer(in inbound, a raft.RPCResponse) {
	if g.halting.halted() { // a halted replica acknowledges nothing, even if raft has processed the request
		a.Error = errHalted
	}
	in.Answer(a.Response, a.Error)
}
