package coordinator

import (
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/table/creation"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

// SetStalled replaces the list of shards without a leader, through the log. Players who wait for one of them to create their
// table get another. Leader only; done is called exactly once, from any goroutine.
func (c *Coordinator) SetStalled(shards []uint32, done func(*linkpb.Response)) {
	c.command(&coordpb.Command{Body: &coordpb.Command_Stalled{Stalled: &coordpb.Stalled{Shards: shards}}}, done)
}

// Withdrawn lists the tombstones of tables in a shard's outbox. The caller must not change them.
func (c *Coordinator) Withdrawn(shard game.GroupID) []*linkpb.CreateTable {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.DeleteFunc(c.state.Outbox(shard), func(t *linkpb.CreateTable) bool { return creation.KindOf(t) != creation.Tombstone })
}
