package membership

import (
	"sync"

	"teahouse/node/coordinator"
	"teahouse/pkg/cluster/link/linkpb"
)

// gate keeps a node that has just started from being ready until the cluster can lose another one, because an orchestrator stops
// the next node then. It never closes again: otherwise one failure would make every node unready.
type gate struct {
	newDisk bool // the node has joined on an empty disk; immutable once the node serves

	mu   sync.Mutex
	open bool
	why  string
}

// start initializes the readiness gate. It opens at once for a founder, a node that bootstraps the cluster.
func (g *gate) start(newDisk, founder bool) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.newDisk, g.open = newDisk, founder
}

// closed returns why the readiness gate is still closed, or "" if it is open.
func (g *gate) closed() string {
	g.mu.Lock()
	defer g.mu.Unlock()
	switch {
	case g.open:
		return ""
	case g.why == "":
		return "the other nodes have not been checked yet"
	}
	return "waiting for full replication: " + g.why
}

// update opens the readiness gate if the replies of v's members show no degraded group and no pending change. Otherwise it records
// what the gate waits for.
func (g *gate) update(v coordinator.View, replies map[string]*linkpb.ReplicasReply) {
	why := v.Degraded(reportsOf(replies))
	for _, m := range v.Members.GetMembers() {
		switch r := replies[m.Name]; {
		case why != "":
		case r.GetMembers() > v.Members.GetNumber():
			why = m.Name + " has a newer member list"
		case g.newDisk && r.GetCopyingObjects():
			why = m.Name + " is copying objects"
		default:
			why = r.GetRebalancing()
		}
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	g.open, g.why = g.open || why == "", why
}

// Unready returns the reasons why this node is not ready, other than the state of its running replicas.
func (n *Node) Unready() (reasons []string) {
	if n.hasHalted.Load() {
		reasons = append(reasons, "a replica halted and was rebuilt elsewhere: see the log, and restart this node with a build that can apply it")
	}
	if why := n.gate.closed(); why != "" {
		reasons = append(reasons, why)
	}
	return reasons
}
