package membership

import (
	"context"
	"fmt"
	"slices"
	"time"

	"teahouse/node/coordinator/state"
	"teahouse/pkg/base/phase"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
)

const (
	// releaseEvery is how often a node looks for replicas that are no longer assigned to it.
	releaseEvery = time.Second
	// releaseChecks is how many consecutive checks must agree before a replica is deleted.
	releaseChecks = 3
)

// release stops and deletes the replicas that are no longer assigned to this node.
func (n *Node) release(ctx context.Context) error {
	seen := make(map[raftgroup.GroupID]int)
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-phase.Next(releaseEvery):
		}
		if state.Level(n.View().Members) < versions.BaseLevel { // such a view may be from the middle of the log
			continue
		}
		surplus := n.View().Surplus(n.disk.Groups(), n.name)
		for id := range seen {
			if !slices.Contains(surplus, id) {
				delete(seen, id)
			}
		}
		for _, id := range surplus {
			if seen[id]++; seen[id] < releaseChecks {
				continue
			}
			delete(seen, id)
			if err := n.forget(id); err != nil {
				return err
			}
		}
	}
}

// forget stops and deletes a replica, unless the newest member list assigns it to this node again.
func (n *Node) forget(id raftgroup.GroupID) error {
	n.keeping <- struct{}{}
	defer func() { <-n.keeping }()
	n.mu.Lock()
	if len(n.view.Surplus([]raftgroup.GroupID{id}, n.name)) == 0 {
		n.mu.Unlock()
		return nil
	}
	r := n.shards[game.GroupID(id)]
	delete(n.shards, game.GroupID(id))
	n.mu.Unlock()
	if group, ok := n.raft.Group(id); ok && group.Status().Halted != "" {
		n.hasHalted.Store(true)
	}
	if id == raftgroup.Coordinator {
		n.log.Info("coordinator replica deleted: this node is no longer a voter")
		defer n.coord.Forget()
		return n.raft.Forget(id)
	}
	n.in.SetGroup(game.GroupID(id), nil)
	if r != nil {
		r.stop()
	}
	n.log.Info("replica deleted: other nodes host the shard", "shard", id)
	return n.raft.Forget(id)
}

// keeps returns why this node cannot yet receive a replica that the member list with this number assigns to it, or "". The node must
// have read that list, and must not be about to delete its earlier copy of the shard. Otherwise the shard's leader would rely on
// entries that are about to be deleted.
func (n *Node) keeps(id game.GroupID, members uint64) string {
	n.mu.Lock()
	defer n.mu.Unlock()
	runs := n.shards[id] != nil
	if id == game.Coordinator {
		_, runs = n.raft.Group(raftgroup.Coordinator)
	}
	switch {
	case n.view.Members.GetNumber() < members:
		return "it has not read that list yet"
	case !runs || len(n.view.Surplus([]raftgroup.GroupID{raftgroup.GroupID(id)}, n.name)) > 0:
		return "it does not run the group"
	}
	return ""
}

// awaited names a wanted member that cannot be added to the group yet, with the reason; "" = there is none.
func (n *Node) awaited(ctx context.Context, group *raftgroup.Group, want []raftgroup.Member, members *linkpb.Members) string {
	st := group.Status()
	if !st.Leading {
		return "" // Group.Align will report that this node does not lead
	}
	for name, server := range servers(members) {
		wanted := slices.ContainsFunc(want, func(m raftgroup.Member) bool { return m.ID == server })
		if !wanted || slices.ContainsFunc(st.Members, func(m raftgroup.Member) bool { return m.ID == server }) {
			continue
		}
		if err := n.offer(ctx, name, game.GroupID(group.ID()), &linkpb.Yield{Members: members.GetNumber()}, new(linkpb.Yield)); err != nil {
			return fmt.Sprintf("%s: %v", name, err)
		}
	}
	return ""
}
