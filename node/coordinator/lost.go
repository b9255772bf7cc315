package coordinator

import (
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

// Tables lists the ids of a shard's live tables, including those that it has not confirmed yet.
func (c *Coordinator) Tables(group game.GroupID) []game.TableID {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.state.Tables(group)
}

// GiveUp logs that a table's shard will not continue it. Its players are released, and those not yet notified of the table keep
// their place in the queue. The table must already be void in the database. Leader only; done is called exactly once, from any
// goroutine.
func (c *Coordinator) GiveUp(id game.TableID, done func(*linkpb.Response)) {
	c.mu.Lock()
	command := c.state.Ending(id)
	c.mu.Unlock()
	c.command(command, done)
}
