package membership

import (
	"context"
	"slices"
	"time"

	"teahouse/node/coordinator"
	"teahouse/pkg/base/phase"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/game"
)

const (
	// balanceEvery is how often a node checks whether it should lead.
	balanceEvery = 500 * time.Millisecond
	// balanceChecks is how many checks in a row must find this node ready before it requests a leadership: gateways need a moment
	// to find a node that has just started, and a failed attempt must not be repeated at once.
	balanceChecks = 4
	// yieldTimeout bounds one request for a leadership.
	yieldTimeout = 2 * time.Second
	// maxLag is how many entries a replica may be behind and still count as up to date.
	maxLag = 64
)

// balance is the loop that applies the leadership policy. It reviews the groups that this node leads, and requests the shards whose
// preferred leader it is. The node that wants to lead asks, because only it knows whether its connections lose packets.
func (n *Node) balance(ctx context.Context) error {
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-phase.Next(balanceEvery):
		}
		n.reviewLeaderships(ctx)
		for _, id := range n.catchUp.check(n.replicaStatuses()) {
			n.reclaim(ctx, game.GroupID(id))
		}
	}
}

// replicaStatuses describes the replicas that this node runs, and reports whether it has yet to start one.
func (n *Node) replicaStatuses() (all []replicaStatus, starting bool) {
	if group, ok := n.raft.Group(raftgroup.Coordinator); ok {
		all = append(all, replicaStatus{Status: group.Status()})
	}
	for _, r := range n.Replicas() {
		id, st := game.GroupID(r.Group.ID()), r.Group.Status()
		preferred := n.Preferred(id) == n.name
		if preferred {
			n.tenures.observe(id, st.Leading, r.Group.Steady())
		} else {
			n.tenures.forget(id)
		}
		wanted := preferred && !st.Leading && n.asks(r.Group, "")
		all = append(all, replicaStatus{st, wanted})
	}
	starting = slices.ContainsFunc(n.View().Shards, func(s coordinator.Shard) bool { return s.KeptBy(n.name, false) && n.shard(s.ID) == nil })
	return all, starting
}

// incompatible reports whether this node's build has failed to continue a table of any shard.
func (n *Node) incompatible() bool {
	return slices.ContainsFunc(n.Replicas(), func(r *Replica) bool { return r.Shard.Incompatible() > 0 })
}

// reclaim requests a shard's leadership and waits until this node serves it, so that it takes over one shard at a time.
func (n *Node) reclaim(ctx context.Context, id game.GroupID) {
	if n.ask(ctx, id) {
		ctx, cancel := context.WithTimeout(ctx, n.transport.Stretch(yieldTimeout))
		defer cancel()
		_ = n.peers.Await(ctx, id, n.name) // after a failure, a later check asks again
	}
}

// upToDate reports whether a replica is up to date: it has applied nearly all entries.
func upToDate(st raftgroup.Status) bool {
	return st.Commit > 0 && st.Commit+maxLag >= st.LastIndex && st.Applied+maxLag >= st.Commit
}

// Votes reports whether a server is a voter, and so may lead.
func Votes(st raftgroup.Status, server raftgroup.ServerID) bool {
	return slices.Contains(st.Members, raftgroup.Member{ID: server, Voter: true})
}
