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

func (h *Host) watches() (all []*failover.Watch) {
	for _, g := range h.all() {
		all = append(all, g.failover)
	}
	return all
}

// watched is a group as package failover sees it.
type watched struct{ g *Group }

func (w watched) Leader() (ServerID, uint64, <-chan struct{}) {
	changed := w.g.changed.next()
	s := w.g.raftState()
	return s.Leader, s.Term, changed
}

func (w watched) Voters() ([]ServerID, bool) {
	others, voting := w.g.otherVoters()
	return others, voting && w.g.mayElect()
}

func (w watched) Campaign()             { w.g.campaign() }
func (w watched) Changed()              { w.g.changed.fire() }
func (w watched) Done() <-chan struct{} { return w.g.done }

func (w watched) StepDown(term uint64) bool {
	select {
	case w.g.queue <- inbound{Request: transport.Request{Command: w.g.endTerm(term)}}:
		return true
	default:
		return false
	}
}

func (w watched) Timings() failover.Timings {
	t := w.g.timings()
	return failover.Timings{Heartbeat: t.Heartbeat, Election: t.Election, Lease: t.Lease, Survey: t.Survey, Stagger: t.Stagger}
}

func (w watched) Position(within time.Duration) (transport.Position, error) {
	if !w.g.mayElect() {
		return transport.Position{}, errNoVote
	}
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
	select {
	case g.queue <- inbound{Request: transport.Request{Command: &raft.TimeoutNowRequest{RPCHeader: g.ownHeader()}}}:
	case <-g.done:
	}
}

// endTerm returns a request to this replica that makes it a follower if it is still in the term. The Raft algorithm has a leader or a
// candidate step down when a request carries a later term, and a later term is always safe. The request asks for a vote on an empty
// log, so raft refuses it, and the replica keeps its vote for the next term.
func (g *Group) endTerm(term uint64) *raft.RequestVoteRequest {
	return &raft.RequestVoteRequest{RPCHeader: g.ownHeader(), Term: term + 1, LeadershipTransfer: true}
}

func (g *Group) ownHeader() raft.RPCHeader {
	self := []byte(g.host.self)
	return raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax, ID: self, Addr: self}
}
