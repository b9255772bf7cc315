package membership

import (
	"fmt"
	"slices"
	"time"

	problem "teahouse/pkg/admin/health" // this package has a type named health
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/game"
)

// Observe adds what this node sees of its links, the groups' leaders, the cluster's load, its stop, its disk and its clock.
func (n *Node) Observe(c *problem.Conditions) {
	v := n.View()
	if v.Cluster == "" {
		return
	}
	spared := link.Spared(v.Members)
	for _, m := range v.Members.GetMembers() {
		if m.Name != n.name && !slices.Contains(spared, m.Name) {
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
	n.stop.observe(c)
	if lost := problem.LostZones(v.Members); lost != "" && n.ServesCoordinator() {
		c.Add(problem.ZoneLost, "", "%s", lost)
	}
	if n.slow() {
		c.Add(problem.DiskSlow, "", "writes to its disk keep stalling")
	}
	if skew := n.clocks.problem(time.Now()); skew != "" {
		c.Add(problem.ClockSkew, "", "%s", skew)
	}
}
