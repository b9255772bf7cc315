package membership

import (
	"context"
	"slices"

	"teahouse/node/coordinator"
	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/placement"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// plan asks the planner for one step and proposes it. It reports whether the planner has nothing to do or to wait for.
func (n *Node) plan(ctx context.Context, v coordinator.View) (atRest bool) {
	group, ok := n.raft.Group(raftgroup.Coordinator)
	if !ok {
		return true
	}
	cluster, number := n.coord.Planned()
	n.health.lookAtShards(&cluster, n.peers.Leader)
	lost, knows := n.health.lookAtMembers(&cluster, n.answering(group), v.Members, n.directory.shows, n.cfg.GiveUpAfter)
	switch {
	case v.Hold && !n.health.stopWaits(): // the stop would cost a quorum when its wait ends
		n.health.say("nothing: rebalancing is on hold")
		return true
	case !knows:
		n.health.say("the coordinator's new leader is checking the nodes' health")
		return false
	}
	if lost != "" && !v.Hold {
		evict := &coordpb.Tend{Node: lost, Drain: new(true), Evict: true}
		stopped := slices.ContainsFunc(v.Members.GetMembers(), func(m *linkpb.Member) bool { return m.Name == lost && m.Stopped })
		if stopped {
			evict.Members = v.Members.GetNumber() // it may be returning
		}
		n.coord.Tend(evict, func(r *linkpb.Response) {
			switch {
			case r.Code != wirepb.Code_OK:
			case stopped:
				n.log.Info("forgetting a node that has stopped gracefully", "node", lost)
			default:
				n.log.Warn("evicting a node that has been unreachable for too long", "node", lost, "after", n.cfg.GiveUpAfter)
			}
		})
	}
	for i, s := range cluster.Shards {
		if s.Retiring && s.Tables == 0 && !n.isIdle(ctx, game.GroupID(s.ID), v) {
			cluster.Shards[i].Tables = 1
		}
	}
	n.load.MarkOverloads(cluster)
	step := placement.Next(cluster)
	if step.Empty() && !v.Hold { // a leadership may also move while the planner waits, as for a dead node
		if move := n.load.Relieve(ctx, cluster, number, step.Why == ""); !move.Empty() {
			n.health.planned(cluster, move, number)
			return false
		}
	}
	if n.cfg.KeepsObjects(ctx, step.Dismiss) {
		step = placement.Step{Why: step.Dismiss + " is moving its objects to other nodes"}
	}
	step.Why = n.health.orTransfer(step.Why, cluster, n.peers.Leader)
	if news := n.health.planned(cluster, step, number); news != "" {
		n.log.Info("nodes and shards", "next", news, "step", step.Why)
	}
	if !step.Empty() {
		n.coord.Arrange(step, number, func(r *linkpb.Response) { // the outcome shows in the next view
			if r.Code == wirepb.Code_BAD_REQUEST {
				n.log.Error("the planner's step is invalid for the current cluster", "step", step.Why)
			}
		})
	}
	return step.Empty() && step.Why == ""
}

// planned returns the planner's input, and the number of the member list that it is based on.
func (n *Node) planned() (placement.Cluster, uint64) {
	cluster, number := n.coord.Planned()
	for i, m := range cluster.Members {
		cluster.Members[i].Fit, cluster.Members[i].Probation = n.health.isFit(m.Name), n.health.records.probation(m.Name)
	}
	n.load.MarkOverloads(cluster)
	return cluster, number
}

func isDraining(members *linkpb.Members, name string) bool {
	return slices.ContainsFunc(members.GetMembers(), func(m *linkpb.Member) bool { return m.Name == name && m.Draining })
}

// isIdle reports whether a shard has no work left. The coordinator learns of a table's end before its players do, so its count of
// tables is not enough.
func (n *Node) isIdle(ctx context.Context, id game.GroupID, v coordinator.View) bool {
	reply, err := n.stepped(ctx, id, v)
	return err == nil && reply.Done && !reply.Busy
}
