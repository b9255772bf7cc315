package coordinator

import (
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/pkg/cluster/link/linkpb"
)

// SetQueues replaces the queues through the log. Players waiting for a table that is no longer offered lose their
// ticket with QUEUE_CLOSED; seated players continue. If the queues are invalid, it returns an error, changes nothing
// and does not call done. Otherwise done is called exactly once, from any goroutine. Leader only.
func (c *Coordinator) SetQueues(queues []state.Queue, done func(*linkpb.Response)) error {
	if err := c.CheckQueues(queues); err != nil {
		return err
	}
	r := request{reply: done, command: &coordpb.Command{Body: &coordpb.Command_Queues{
		Queues: &coordpb.Queues{Queues: state.QueueMessages(queues, c.level())},
	}}}
	c.put(r)
	return nil
}

// CheckQueues returns an error if the queues are invalid.
func (c *Coordinator) CheckQueues(queues []state.Queue) error {
	s := c.cfg.settings()
	s.Queues = queues
	return s.Validate()
}

// QueuesFile returns the current queues in the format of queues.json, as this replica knows them.
func (c *Coordinator) QueuesFile() ([]byte, error) {
	c.mu.Lock()
	queues := c.state.Queues(c.cfg.Queues)
	c.mu.Unlock()
	return state.QueuesFile(queues)
}

// Unqueued returns the games, of the given ones, that no queue offers. known is false if this replica has no queues yet.
func (c *Coordinator) Unqueued(games []string) (unqueued []string, known bool) {
	queued := c.QueuedGames()
	unqueued = slices.DeleteFunc(slices.Clone(games), func(name string) bool { return slices.Contains(queued, name) })
	return unqueued, len(queued) > 0
}

// QueuedGames returns the sorted names of the games that this replica's queues offer.
func (c *Coordinator) QueuedGames() (games []string) {
	c.mu.Lock()
	queues := c.state.Queues(nil)
	c.mu.Unlock()
	for _, q := range queues {
		for _, m := range q.GetModes() {
			games = append(games, m.GetGame())
		}
	}
	slices.Sort(games)
	return slices.Compact(games)
}
