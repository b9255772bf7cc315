package upstream

import (
	"maps"
	"slices"
)

// Calls that find their link full wait in a per-node backlog, in order, and count as parked. This provides backpressure: a
// client may have only a limited number of calls in flight, and when parking space runs low, clients with many parked calls
// are refused first. The gateway still reads from those clients, so they do not conclude that it has failed.

// hold puts a call at the end of a node's backlog.
func (d *Dispatcher) hold(node string, c *call) {
	d.park(c)
	if d.open.has(c) && !c.heldFor(node) {
		d.stats.LinkFull++
		c.held, c.node = true, node
		d.backlogs[node] = append(d.backlogs[node], c)
	}
}

func (c *call) heldFor(node string) bool { return c.held && c.node == node }

// overtakes reports whether other calls wait for the node's link ahead of c.
func (d *Dispatcher) overtakes(node string, c *call) bool {
	backlog := d.backlogs[node]
	return len(backlog) > 0 && backlog[0] != c && !c.relayed
}

// release sends calls from a node's backlog until the link is full.
func (d *Dispatcher) release(node string) {
	for len(d.backlogs[node]) > 0 {
		c := d.backlogs[node][0]
		waits := func() bool { return c.heldFor(node) && d.open.has(c) }
		if waits() {
			if d.send(c); waits() {
				return
			}
		}
		d.backlogs[node][0] = nil
		d.backlogs[node] = d.backlogs[node][1:]
	}
	delete(d.backlogs, node)
}

// releaseAll retries every backlog. It covers links that gained room without delivering an answer, and links that are gone.
func (d *Dispatcher) releaseAll() {
	for _, node := range slices.Sorted(maps.Keys(d.backlogs)) {
		d.release(node)
	}
}
