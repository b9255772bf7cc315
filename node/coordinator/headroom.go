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

// Admission returns the headroom in force, which may be nil, and the players that wait for a live table.
func (c *Coordinator) Admission() (inForce *coordpb.Headroom, line map[ledger.Kind]int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.state.Headroom(), c.state.Line()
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
