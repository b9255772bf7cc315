package coordinator

import (
	"teahouse/pkg/game"
	"teahouse/pkg/link/linkpb"
)

// Tables lists the tables that a shard has or is to get, by id.
func (c *Coordinator) Tables(group game.GroupID) []game.TableID {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.state.Tables(group)
}

// GiveUp puts into the log that a table's shard will not go on with it: its players are free, and who has not been told of it yet keeps his place in
// the queue. The database must have it as void. Leader only; done is called exactly once, from any goroutine.
func (c *Coordinator) GiveUp(id game.TableID, done func(*linkpb.Response)) {
	c.mu.Lock()
	command := c.state.Ending(id)
	c.mu.Unlock()
	c.command(command, done)
}
