package upstream

import (
	"maps"
	"slices"
	"time"

	"teahouse/pkg/base/latency"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// NodeStats describes the calls to one node. A call that is resent counts at each node that it was sent to.
type NodeStats struct {
	Node     string           `json:"node" metric:"label=node"`
	Took     latency.Snapshot `json:"took" help:"Seconds from sending a call to the node until its answer, or until the gateway stopped waiting. Includes one load report a second, and no long polls."`
	Errors   uint64           `json:"errors" help:"Calls to the node that timed out, lost their link, or were answered with INTERNAL, BUSY, UNAVAILABLE or OUTCOME_UNKNOWN."`
	InFlight int              `json:"in_flight" help:"Calls that the node has not answered yet, without long polls."`
}

// meter collects the NodeStats of one node. It belongs to the Dispatcher.
type meter struct {
	took     latency.Histogram
	errors   uint64
	inFlight int
}

func (m *meter) end(took time.Duration, failed bool) {
	m.inFlight--
	m.took.Observe(took)
	if failed {
		m.errors++
	}
}

// nodeFailed reports whether an outcome is the node's failure, as opposed to a success, a redirect or the caller's mistake.
func nodeFailed(r *linkpb.Response, err error) bool {
	switch r.GetCode() {
	case wirepb.Code_INTERNAL, wirepb.Code_BUSY, wirepb.Code_UNAVAILABLE, wirepb.Code_OUTCOME_UNKNOWN:
		return true
	}
	return err != nil
}

func (d *Dispatcher) meterOf(node string) *meter {
	m := d.meters[node]
	if m == nil {
		m = new(meter)
		d.meters[node] = m
	}
	return m
}

// beginAttempt records that the call has been sent to a node.
func (d *Dispatcher) beginAttempt(c *call, node string) {
	c.inFlight, c.node = true, node
	c.left = c.deadline.Sub(d.now)
	if !c.longPoll() {
		d.meterOf(node).inFlight++
	}
}

// endAttempt records that the call's node has answered, or that the gateway no longer waits for it.
func (d *Dispatcher) endAttempt(c *call, failed bool) {
	if c.inFlight && !c.longPoll() { // inFlight prevents counting twice if an answer races with the gateway giving up
		d.meterOf(c.node).end(c.left-c.deadline.Sub(d.now), failed)
	}
	c.inFlight = false
}

// longPoll reports whether the node holds the call until it has news.
func (c *call) longPoll() bool { return c.req.Method == link.MethodWatch }

// NodeStats returns the figures of the nodes that links are kept to, by name, and forgets those of other nodes.
func (u *Upstream) NodeStats() []NodeStats {
	u.mu.Lock()
	defer u.mu.Unlock()
	maps.DeleteFunc(u.dispatcher.meters, func(node string, m *meter) bool { return u.known[node] == "" && m.inFlight == 0 })
	all := make([]NodeStats, 0, len(u.known))
	for _, node := range slices.Sorted(maps.Keys(u.known)) {
		m := u.dispatcher.meterOf(node)
		all = append(all, NodeStats{node, m.took.Snapshot(), m.errors, m.inFlight})
	}
	return all
}

// Probe is Ask for a request that counts in the node's NodeStats.
func (u *Upstream) Probe(node string, req *linkpb.Request, done func(*linkpb.Response, error)) error {
	u.mu.Lock()
	defer u.mu.Unlock()
	m, began := u.dispatcher.meterOf(node), time.Now()
	err := u.Ask(node, req, func(r *linkpb.Response, err error) {
		u.mu.Lock()
		m.end(time.Since(began), nodeFailed(r, err))
		u.mu.Unlock()
		done(r, err)
	})
	if err == nil {
		m.inFlight++
	}
	return err
}
