package coordinator

import (
	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/game"
	"teahouse/pkg/link/linkpb"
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

// LiveTables counts a shard's live tables of a game, confirmed or not, or with "" all of them.
func (c *Coordinator) LiveTables(shard game.GroupID, name string) int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.state.LiveTables(shard, name)
}
