package upstream

import (
	"maps"
	"slices"
)

// Calls that find their link full wait for it in a backlog, in order, and count as parked. That is how a full link stops those who
// fill it: a client may have only so many calls unanswered, and when parking gets crowded, the greedy are refused first. His
// connection is still read, so he does not take the gateway for dead.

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

// overtakes reports whether others wait for the node's link before the call.
func (d *Dispatcher) overtakes(node string, c *call) bool {
	backlog := d.backlogs[node]
	return len(backlog) > 0 && backlog[0] != c && !c.relayed
}

// release sends of a node's backlog what there is room for.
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

// releaseAll is for links that have room although they have answered nothing, and for those that are gone.
func (d *Dispatcher) releaseAll() {
	for _, node := range slices.Sorted(maps.Keys(d.backlogs)) {
		d.release(node)
	}
}
