package raftgroup

import (
	"errors"
	"io"
	"time"

	"teahouse/pkg/cluster/raftgroup/transport"

	"github.com/hashicorp/raft"
)

// sender is one group's view of the network: raft.Transport.
type sender struct{ g *Group }

var (
	_ raft.Transport   = sender{}
	_ raft.WithPreVote = sender{}
)

var errWithheld = errors.New("raftgroup: the log store is stalled, heartbeats are withheld")

func (t sender) Consumer() <-chan raft.RPC { return t.g.rpcs }

func (t sender) LocalAddr() raft.ServerAddress { return raft.ServerAddress(t.g.host.self) }

func (t sender) EncodePeer(_ raft.ServerID, addr raft.ServerAddress) []byte { return []byte(addr) }

func (t sender) DecodePeer(b []byte) raft.ServerAddress { return raft.ServerAddress(b) }

// AppendEntriesPipeline is not supported: raft's pipeline can wedge (hashicorp/raft #612).
func (t sender) AppendEntriesPipeline(raft.ServerID, raft.ServerAddress) (raft.AppendPipeline, error) {
	return nil, raft.ErrPipelineReplicationNotSupported
}

// SetHeartbeatHandler ignores raft's fast path, which would change the term and the state outside raft's loop.
func (t sender) SetHeartbeatHandler(func(raft.RPC)) {}

// peer returns the transport's client for a server, or an error if this group is halted.
func (t sender) peer(to raft.ServerID) (*transport.Peer, error) {
	if t.g.halting.halted() {
		return nil, errEnded
	}
	return t.g.host.net.Peer(ServerID(to)), nil
}

// isHeartbeat reports whether an append request is a heartbeat, in which raft sets nothing but the term.
func isHeartbeat(req *raft.AppendEntriesRequest) bool {
	return req.PrevLogEntry == 0 && req.PrevLogTerm == 0 && len(req.Entries) == 0 && req.LeaderCommitIndex == 0
}

func (t sender) AppendEntries(to raft.ServerID, _ raft.ServerAddress, req *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) (err error) {
	<-t.g.started // a leader may be elected before Start has finished
	if isHeartbeat(req) {
		err = t.heartbeat(to, req.Term, resp)
	} else if err = t.g.awaitPeer(ServerID(to), req.Term, nil); err == nil {
		t.g.trailing.keep(ServerID(to), need{req.Term, req.PrevLogEntry})
		*resp, err = t.g.replicate(ServerID(to), req)
	}
	resp.RPCHeader = raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax, ID: []byte(to), Addr: []byte(to)}
	return err
}

func (t sender) heartbeat(to raft.ServerID, term uint64, resp *raft.AppendEntriesResponse) error {
	p, err := t.peer(to)
	if err != nil {
		return err
	}
	if t.g.withheld.Load() {
		return errWithheld
	}
	return p.Heartbeat(uint32(t.g.id), term, resp, t.g.host.cfg.Timings.Backstop, t.g.done)
}

// refused returns err. If err is a transport.Final, it first waits for the next connection to the peer, because the current
// process there would refuse the request again, but a restarted one may not.
func (g *Group) refused(to ServerID, term uint64, next <-chan struct{}, err error) error {
	if err != nil {
		g.trailing.release(to)
	}
	if _, is := err.(transport.Final); !is {
		return err
	}
	g.host.cfg.Logger.Warn("a member rejects entries and snapshots until it runs a newer binary",
		"group", g.id, "member", to, "says", err.Error())
	_ = g.awaitPeer(to, term, next) // raft gets the refusal in any case
	return err
}

// awaitPeer waits until the peer is connected, as long as this replica leads in the given term and the peer is a member. Otherwise
// raft would retry with pauses that grow up to ten seconds, and notice late that the peer is back. If reconnected is not nil, it is
// from an earlier call of Peer.Ready, and the connection of that time does not count.
func (g *Group) awaitPeer(to ServerID, term uint64, reconnected <-chan struct{}) error {
	p := g.host.net.Peer(to)
	for {
		changed := g.changed.next()
		now, next := p.Ready()
		if now && next != reconnected && !g.withheld.Load() {
			return nil
		}
		if _, member := g.member(to); !member || !g.leads(term) {
			return ErrNotLeader
		}
		g.deferral.suspend()
		p.Kick()
		select {
		case <-next:
		case <-changed:
		case <-g.done:
			return ErrStopped
		case <-time.After(g.host.cfg.Timings.Heartbeat / 2): // dial again
		}
	}
}

func (t sender) RequestVote(to raft.ServerID, _ raft.ServerAddress, req *raft.RequestVoteRequest, resp *raft.RequestVoteResponse) error {
	p, err := t.peer(to)
	if err != nil {
		return err
	}
	return p.Vote(uint32(t.g.id), req, resp, t.g.host.cfg.Timings.Backstop, t.g.done)
}

func (t sender) RequestPreVote(to raft.ServerID, _ raft.ServerAddress, req *raft.RequestPreVoteRequest, resp *raft.RequestPreVoteResponse) error {
	p, err := t.peer(to)
	if err != nil {
		return err
	}
	return p.PreVote(uint32(t.g.id), req, resp, t.g.host.cfg.Timings.Backstop, t.g.done)
}

func (t sender) TimeoutNow(to raft.ServerID, _ raft.ServerAddress, _ *raft.TimeoutNowRequest, _ *raft.TimeoutNowResponse) error {
	p, err := t.peer(to)
	if err != nil {
		return err
	}
	return p.TimeoutNow(uint32(t.g.id), t.g.timings().Election, t.g.done)
}

func (t sender) InstallSnapshot(to raft.ServerID, _ raft.ServerAddress, req *raft.InstallSnapshotRequest, resp *raft.InstallSnapshotResponse, data io.Reader) error {
	resp.RPCHeader = raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax, ID: []byte(to), Addr: []byte(to)}
	p, err := t.peer(to)
	if err != nil {
		return err
	}
	_, next := p.Ready()
	t.g.trailing.keep(ServerID(to), need{req.Term, req.LastLogIndex})
	return t.g.refused(ServerID(to), req.Term, next, p.Install(uint32(t.g.id), req, resp, data, t.g.done))
}
