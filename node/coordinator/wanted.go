package coordinator

import (
	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/cluster/link/linkpb"
)

// NodesWanted returns the replicated number of nodes that the cluster wants; nil = no leader has decided yet.
func (c *Coordinator) NodesWanted() *coordpb.NodesWanted {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.state.NodesWanted()
}

// SetNodesWanted logs that number. Leader only; done is called exactly once, from any goroutine.
func (c *Coordinator) SetNodesWanted(m *coordpb.NodesWanted, done func(*linkpb.Response)) {
	c.command(&coordpb.Command{Body: &coordpb.Command_NodesWanted{NodesWanted: m}}, done)
}
