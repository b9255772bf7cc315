package survey

import (
	"sync"

	"teahouse/node/coordinator"
	"teahouse/pkg/cluster/link/linkpb"
)

// Gate keeps a node that has just started from being ready until the cluster can lose another one, because an orchestrator stops
// the next node then. It never closes again: otherwise one failure would make every node unready.
type Gate struct {
	newDisk bool // the node has joined on an empty disk; immutable once the node serves

	mu   sync.Mutex
	open bool
	why  string
}

// Start initializes the readiness gate. It opens at once for a founder, a node that bootstraps the cluster.
func (g *Gate) Start(newDisk, founder bool) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.newDisk, g.open = newDisk, founder
}

// Closed returns why the readiness gate is still closed, or "" if it is open.
func (g *Gate) Closed() string {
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

// Update opens the readiness gate if the replies of v's members show no degraded group and no pending change. Otherwise it records
// what the gate waits for.
func (g *Gate) Update(v coordinator.View, replies map[string]*linkpb.ReplicasReply) {
	why := v.Degraded(Reports(replies))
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

// Joining reports whether the node has joined on an empty disk, and is not ready yet.
func (g *Gate) Joining() bool { return g.newDisk && g.Closed() != "" }
