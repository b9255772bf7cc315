package membership

import (
	"fmt"
	"slices"
	"time"

	problem "teahouse/pkg/admin/health"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/game"
)

// Observe adds what this node sees of its links, the groups' leaders, the cluster's load, its stop, its disk and its clock.
func (n *Node) Observe(c *problem.Conditions) {
	v := n.View()
	if v.Cluster == "" {
		return
	}
	stopped := link.Spared(v.Members)
	for _, m := range v.Members.GetMembers() {
		if m.Name != n.cfg.Name && !slices.Contains(stopped, m.Name) {
			c.AddLink(m.Name, n.peers.Linked(m.Name), !n.contacts.Unsteady(m.Name))
		}
	}
	for _, name := range n.contacts.DuplicateGateways() {
		c.Add(problem.DuplicateName, name, "two gateways use this name, and displace each other's links; give each its own certificate")
	}
	checkLeader := func(id game.GroupID, group string) {
		if n.peers.Leader(id) == "" {
			c.Add(problem.ShardWithoutLeader, group, "knows no leader of %s", group)
		}
	}
	checkLeader(game.Coordinator, "the coordinator")
	for _, s := range v.Shards {
		if !slices.Contains(v.Members.GetOpening(), uint32(s.ID)) {
			checkLeader(s.ID, fmt.Sprint("shard ", s.ID))
		}
	}
	n.stop.Observe(c)
	if lost := problem.LostZones(v.Members); lost != "" && n.ServesCoordinator() {
		c.Add(problem.ZoneLost, "", "%s", lost)
	}
	if n.diskWatch.Slow() {
		c.Add(problem.DiskSlow, "", "writes to its disk keep stalling")
	}
	if skew := n.clocks.Problem(time.Now()); skew != "" {
		c.Add(problem.ClockSkew, "", "%s", skew)
	}
}

// Unready returns the reasons why this node is not ready, other than the state of its running replicas.
func (n *Node) Unready() (reasons []string) {
	if n.keeper.HasHalted() {
		reasons = append(reasons, "a replica halted and was rebuilt elsewhere: see the log, and restart this node with a build that can apply it")
	}
	if why := n.gate.Closed(); why != "" {
		reasons = append(reasons, why)
	}
	return reasons
}

// WithClock prepends any clock skew to the reasons why the node is not ready. Skew alone does not make a node unready.
func (n *Node) WithClock(reasons ...string) []string {
	if len(reasons) == 0 || reasons[0] == "" {
		return reasons
	}
	if problem := n.clocks.Problem(time.Now()); problem != "" {
		return append([]string{problem}, reasons...)
	}
	return reasons
}

// Leaving reports whether the node is shutting down.
func (n *Node) Leaving() bool { return n.leaderships.Leaving() }

// Going reports whether this node is deciding whether to stop now, or has decided to.
func (n *Node) Going() bool { return n.stop.Going() }

// ContactFault returns when this node's contact with the coordinator's leader last failed, or zero if it is healthy.
func (n *Node) ContactFault() time.Time { return n.contact.Fault() }

// LeadershipTransfers counts the leaderships that this node has transferred, by reason.
func (n *Node) LeadershipTransfers() map[string]uint64 { return n.leaderships.Transfers() }

// Placed returns the placement and the members' health, as the coordinator's leader knows them.
func (n *Node) Placed(group *raftgroup.Group) *linkpb.NodesReply { return n.operations.placed(group) }

// Stats returns the cluster's health if this node leads the coordinator.
func (n *Node) Stats() Stats { return n.operations.stats() }
