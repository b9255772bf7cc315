package membership

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"teahouse/node/coordinator"
	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/node/placement"
	"teahouse/pkg/game"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/raftgroup"
	"teahouse/pkg/wire/wirepb"
)

// health is how the members have answered while this node leads the coordinator, and what the planner does about it.
type health struct {
	mu   sync.Mutex
	seen placement.Health
	led  placement.Health // the same of the shards: one without a leader is gone
	next string           // what the planner does or waits for
}

func (h *health) forget() {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.seen, h.led, h.next = placement.Health{}, placement.Health{}, ""
}

// look takes notice of a group's status and of whom the registry shows. It returns a member that can be given up, or "", and whether this node has
// led for long enough to know who is fit.
func (h *health) look(st raftgroup.Status, members *linkpb.Members, shown func(name string) bool, after time.Duration) (lost string, knows bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	now := time.Now()
	var seen []placement.Sight
	for _, m := range members.GetMembers() {
		id := raftgroup.ServerID(m.Server)
		matched, answers := st.Matched[id]
		seen = append(seen, placement.Sight{
			Name: m.Name, Draining: m.Draining, Answers: id == st.Leader || answers && matched+maxLag >= st.LastIndex, Gone: !answers && !shown(m.Name),
		})
	}
	h.seen.Look(now, seen)
	return h.seen.Lost(now, after), h.seen.Knows(now)
}

// lookAt takes notice of who leads the shards.
func (h *health) lookAt(shards []coordinator.Shard, leader func(game.GroupID) string) {
	h.mu.Lock()
	defer h.mu.Unlock()
	var seen []placement.Sight
	for _, s := range shards {
		led := leader(s.ID) != ""
		seen = append(seen, placement.Sight{Name: fmt.Sprint(s.ID), Answers: led, Gone: !led})
	}
	h.led.Look(time.Now(), seen)
}

// unled is for how long nobody has led a shard.
func (h *health) unled(id game.GroupID) time.Duration {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.led.Gone(time.Now(), fmt.Sprint(id))
}

// isFit reports whether a member may be given something.
func (h *health) isFit(name string) bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.seen.Fit(time.Now(), name)
}

func (h *health) say(next string) (changed bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	changed, h.next = h.next != next, next
	return changed
}

func (h *health) says() string {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.next
}

// plan asks the planner for one step and puts that into the log.
func (n *Node) plan(ctx context.Context, v coordinator.View) {
	group, ok := n.raft.Group(raftgroup.Coordinator)
	if !ok || state.Level(v.Members) < state.LevelNodes {
		return
	}
	n.health.lookAt(v.Shards, n.peers.Leader)
	lost, knows := n.health.look(n.answering(group), v.Members, n.directory.shows, n.cfg.GiveUpAfter)
	switch {
	case v.Hold:
		n.health.say("nothing: rebalancing is on hold")
		return
	case !knows:
		n.health.say("the coordinator's new leader is checking the nodes' health")
		return
	case v.Replacing != nil && !isDraining(v.Members, v.Replacing.Node):
		n.health.say(v.Replacing.Node + " has a new disk, which is receiving its replicas")
		return
	}
	if lost != "" {
		// Refused if shards would have fewer replicas.
		n.coord.Tend(&coordpb.Tend{Node: lost, Drain: new(true)}, func(r *linkpb.Response) {
			if r.Code == 0 {
				n.log.Warn("evicting a node that has been unreachable for too long", "node", lost, "after", n.cfg.GiveUpAfter)
			}
		})
	}
	cluster, number := n.planned()
	for i, s := range cluster.Shards {
		if s.Retiring && s.Tables == 0 && !n.isIdle(ctx, game.GroupID(s.ID), v) {
			cluster.Shards[i].Tables = 1
		}
	}
	step := placement.Next(cluster)
	if n.cfg.KeepsObjects(ctx, step.Dismiss) {
		step = placement.Step{Why: step.Dismiss + " is moving its objects to other nodes"}
	}
	if n.health.say(step.Why) && step.Why != "" {
		n.log.Info("nodes and shards", "next", step.Why)
	}
	if !step.Empty() {
		n.coord.Arrange(step, number, func(r *linkpb.Response) { // the outcome shows in the next view
			if r.Code == wirepb.Code_BAD_REQUEST {
				n.log.Error("the planner's step is invalid for the current cluster", "step", step.Why)
			}
		})
	}
}

// planned returns the cluster for the planner, and the number of the member list that it is true for.
func (n *Node) planned() (placement.Cluster, uint64) {
	cluster, number := n.coord.Planned()
	for i, m := range cluster.Members {
		cluster.Members[i].Fit = n.health.isFit(m.Name)
	}
	return cluster, number
}

func isDraining(members *linkpb.Members, name string) bool {
	return slices.ContainsFunc(members.GetMembers(), func(m *linkpb.Member) bool { return m.Name == name && m.Draining })
}

// isIdle reports whether a shard has nothing left to do: the coordinator hears of a table's end before its players do.
func (n *Node) isIdle(ctx context.Context, id game.GroupID, v coordinator.View) bool {
	reply, err := n.stepped(ctx, id, v)
	return err == nil && reply.Done && !reply.Busy
}
