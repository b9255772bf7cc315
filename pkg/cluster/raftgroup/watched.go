package raftgroup

import (
	"fmt"
	"time"

	"github.com/hashicorp/raft"

	"teahouse/pkg/cluster/raftgroup/failover"
	"teahouse/pkg/cluster/raftgroup/transport"
)

// PeerLost is a hint that a server has died. The host dials the server at once, and looks for new leaders only if the
// connection is refused. The host does the same on its own when one of its connections breaks.
func (h *Host) PeerLost(id ServerID) { h.detector.Lost(id) }

// watched is a group as package failover sees it.
type watched struct{ g *Group }

func (w watched) Leader() (ServerID, uint64, <-chan struct{}) {
	changed := w.g.watch()
	s := w.g.State()
	return s.Leader, s.Term, changed
}

func (w watched) Voters() ([]ServerID, bool) { return w.g.otherVoters() }
func (w watched) Campaign()                  { w.g.campaign() }
func (w watched) Done() <-chan struct{}      { return w.g.done }

func (w watched) Timings() failover.Timings {
	t := w.g.timings()
	return failover.Timings{Heartbeat: t.Heartbeat, Survey: t.Survey, Stagger: t.Stagger}
}

func (w watched) Position(within time.Duration) (transport.Position, error) {
	answer := make(chan transport.Position, 1)
	queue, expired := w.g.queue, time.After(within)
	for {
		select {
		case queue <- inbound{barrier: answer}:
			queue = nil
		case p := <-answer:
			return p, nil
		case <-expired:
			return transport.Position{}, transport.ErrTimeout
		case <-w.g.done:
			return transport.Position{}, ErrStopped
		}
	}
}

// position returns the end of the log.
func (g *Group) position() transport.Position {
	p := transport.Position{Term: g.raft.CurrentTerm(), LastIndex: g.raft.LastIndex()}
	var last raft.Log
	if err := g.log.GetLog(p.LastIndex, &last); err == nil {
		p.LastTerm = last.Term
		return p
	}
	// The log is empty after a snapshot, and raft shows the snapshot's term only in Stats.
	fmt.Sscan(g.raft.Stats()["last_snapshot_term"], &p.LastTerm)
	return p
}

// campaign makes this replica a candidate at once, by a TimeoutNow request to itself.
func (g *Group) campaign() {
	self := []byte(g.host.self)
	// Raft silently drops a request without a complete header.
	head := raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax, ID: self, Addr: self}
	select {
	case g.queue <- inbound{Request: transport.Request{Command: &raft.TimeoutNowRequest{RPCHeader: head}}}:
	case <-g.done:
	}
}
