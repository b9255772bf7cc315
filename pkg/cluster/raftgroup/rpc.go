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

var errRewound = errors.New("raftgroup: the member's log ends before what it has acknowledged")

func (t sender) Consumer() <-chan raft.RPC { return t.g.rpcs }

func (t sender) LocalAddr() raft.ServerAddress { return raft.ServerAddress(t.g.host.self) }

func (t sender) EncodePeer(_ raft.ServerID, addr raft.ServerAddress) []byte { return []byte(addr) }

func (t sender) DecodePeer(b []byte) raft.ServerAddress { return raft.ServerAddress(b) }

// AppendEntriesPipeline is not supported: raft's pipeline can wedge (hashicorp/raft #612).
func (t sender) AppendEntriesPipeline(raft.ServerID, raft.ServerAddress) (raft.AppendPipeline, error) {
	return nil, raft.ErrPipelineReplicationNotSupported
}

func (t sender) SetHeartbeatHandler(f func(raft.RPC)) { t.g.setHeartbeat(f) }

// peer returns the transport's client for a server, or an error if this group is halted.
func (t sender) peer(to raft.ServerID) (*transport.Peer, error) {
	if t.g.halting.halted() {
		return nil, errEnded
	}
	return t.g.host.net.Peer(ServerID(to)), nil
}

func (t sender) AppendEntries(to raft.ServerID, _ raft.ServerAddress, req *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) error {
	resp.RPCHeader = raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax, ID: []byte(to), Addr: []byte(to)}
	if isHeartbeat(req) {
		return t.heartbeat(to, req.Term, resp)
	}
	if err := t.awaitPeer(ServerID(to), req.Term); err != nil {
		return err
	}
	p, err := t.peer(to)
	if err != nil {
		return err
	}
	t.g.trailing.keep(ServerID(to), need{req.Term, req.PrevLogEntry})
	if t.g.answerEarly(ServerID(to), req, resp) || t.g.answerIdle(ServerID(to), req, resp) {
		return nil
	}
	t.g.deferAppend(ServerID(to), req)
	if t.g.halting.halted() {
		return errEnded
	}
	_, next := p.Ready()
	sent := time.Now()
	if err := p.Append(uint32(t.g.id), req, resp, t.g.done); err != nil {
		t.g.deferral.suspend()
		return t.refused(ServerID(to), req.Term, next, err)
	}
	if !resp.Success && resp.Term <= req.Term && resp.LastLog < t.g.matchOf(ServerID(to), req.Term).index {
		t.g.host.rewound(ServerID(to), t.g.id, resp.LastLog)
		return errRewound
	}
	if resp.Success {
		t.g.noteMatched(ServerID(to), req.Term, req.PrevLogEntry+uint64(len(req.Entries)), sent)
	}
	return nil
}

// refused returns err. If err is a transport.Final, it first waits for the next connection to the peer, because the current
// process there would refuse the request again, but a restarted one may not.
func (t sender) refused(to ServerID, term uint64, next <-chan struct{}, err error) error {
	if err != nil {
		t.g.trailing.release(to)
	}
	if _, is := err.(transport.Final); !is {
		return err
	}
	t.g.host.cfg.Logger.Warn("a member rejects entries and snapshots until it runs a newer binary",
		"group", t.g.id, "member", to, "says", err.Error())
	for {
		changed := t.g.watch()
		if t.g.raft.State() != raft.Leader || t.g.raft.CurrentTerm() != term {
			return err
		}
		if _, ok := t.g.member(to); !ok {
			return err
		}
		select {
		case <-next:
			return err
		case <-changed:
		case <-t.g.done:
			return err
		}
	}
}

// awaitPeer waits until the peer is connected, as long as this replica leads in the given term and the peer
// is a member. Otherwise raft would retry with pauses that grow up to ten seconds, and notice late
// that the peer is back.
func (t sender) awaitPeer(to ServerID, term uint64) error {
	<-t.g.started // a leader may be elected before Start has finished
	p := t.g.host.net.Peer(to)
	for {
		changed := t.g.watch()
		now, next := p.Ready()
		if t.g.withheld.Load() {
			now, next = false, nil
		}
		if now {
			return nil
		}
		if t.g.raft.State() != raft.Leader || t.g.raft.CurrentTerm() != term {
			return ErrNotLeader
		}
		if _, ok := t.g.member(to); !ok {
			return ErrNotMember
		}
		t.g.deferral.suspend()
		p.Kick()
		select {
		case <-next:
		case <-changed:
		case <-t.g.done:
			return ErrStopped
		case <-time.After(t.g.host.cfg.Timings.Heartbeat / 2): // dial again
		}
	}
}

func (t sender) RequestVote(to raft.ServerID, _ raft.ServerAddress, req *raft.RequestVoteRequest, resp *raft.RequestVoteResponse) error {
	p, err := t.peer(to)
	if err != nil {
		return err
	}
	return p.Vote(uint32(t.g.id), req, resp, t.g.timings().Election, t.g.done)
}

func (t sender) RequestPreVote(to raft.ServerID, _ raft.ServerAddress, req *raft.RequestPreVoteRequest, resp *raft.RequestPreVoteResponse) error {
	p, err := t.peer(to)
	if err != nil {
		return err
	}
	return p.PreVote(uint32(t.g.id), req, resp, t.g.timings().Election, t.g.done)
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
	return t.refused(ServerID(to), req.Term, next, p.Install(uint32(t.g.id), req, resp, data, t.g.done))
}
