package coordinator

import (
	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/ledger"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

// SetHeadroom logs where new live tables go, unless that is in force already. Leader only; done is called exactly once, from any
// goroutine.
func (c *Coordinator) SetHeadroom(h *coordpb.Headroom, done func(*linkpb.Response)) {
	c.mu.Lock()
	current := &coordpb.Headroom{Budgets: c.state.Headroom().GetBudgets()}
	c.mu.Unlock()
	if proto.Equal(h, current) {
		done(&linkpb.Response{})
		return
	}
	c.command(&coordpb.Command{Body: &coordpb.Command_Headroom{Headroom: h}}, done)
}

// SetNodesWanted logs the number of nodes that the cluster wants. Leader only; done is called exactly once, from any goroutine.
func (c *Coordinator) SetNodesWanted(m *coordpb.NodesWanted, done func(*linkpb.Response)) {
	c.command(&coordpb.Command{Body: &coordpb.Command_NodesWanted{NodesWanted: m}}, done)
}

// Admission is what the state says about the cluster's load.
type Admission struct {
	InForce      *coordpb.Headroom    // nil = no leader has logged one
	Wanted       *coordpb.NodesWanted // likewise
	Line         map[ledger.Kind]int  // the players that wait for a live table
	ShardMatches int                  // the most correspondence matches of a shard; 0 = no limit
}

// Admission returns the present figures.
func (c *Coordinator) Admission() Admission {
	c.mu.Lock()
	defer c.mu.Unlock()
	return Admission{c.state.Headroom(), c.state.NodesWanted(), c.state.Line(), c.state.MaxShardMatches()}
}

// Offers reports whether players can still ask for a kind's queue and mode.
func (c *Coordinator) Offers(k ledger.Kind) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.state.OffersKind(k)
}

// Census counts a shard's live tables, confirmed or not.
func (c *Coordinator) Census(shard uint32) map[ledger.Kind]int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.state.Census(game.GroupID(shard))
}

// KindOf returns the kind of a confirmed live table, or false if there is no such table.
func (c *Coordinator) KindOf(table uint64) (ledger.Kind, bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.state.KindOf(game.TableID(table))
}
