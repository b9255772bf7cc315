package membership

import (
	"context"
	"fmt"
	"math"
	"slices"
	"sync"
	"time"

	"teahouse/node/coordinator"
	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/node/membership/autoscale"
	"teahouse/node/membership/headroom"
	"teahouse/node/runtime/duty"
	"teahouse/node/runtime/usage"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
)

// wantedLease keeps the highest count that any node exports right, and leaves no gap during an election or a loss of quorum. A node
// keeps its copy for this long after it has lost both the coordinator's leader and the registry. The leader, in turn, lowers the count
// only once every member that it cannot reach has been absent from the registry for as long.
const wantedLease = 30 * time.Second

// wanted is this node's copy of the number of nodes that the cluster wants, which travels with each survey. It is not read from the
// node's own replica or disk, which are out of date after a restart. The zero value is ready.
type wanted struct {
	mu      sync.Mutex
	told    *linkpb.Wanted // never modified; nil = none yet
	renewed time.Time
	replies map[string]*linkpb.ReplicasReply // of the latest survey; replaced, never modified
}

// tell stores what the coordinator's leader says.
func (w *wanted) tell(m *linkpb.Wanted) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if m != nil { // a leader that has just started has nothing to say
		w.told, w.renewed = m, time.Now()
	}
}

// renew extends a lease that has not run out.
func (w *wanted) renew() {
	w.mu.Lock()
	defer w.mu.Unlock()
	if time.Since(w.renewed) < wantedLease {
		w.renewed = time.Now()
	}
}

// current returns the copy, or nil if the cluster may have lowered the count without this node.
func (w *wanted) current() *linkpb.Wanted {
	w.mu.Lock()
	defer w.mu.Unlock()
	if time.Since(w.renewed) >= wantedLease {
		return nil
	}
	return w.told
}

func (w *wanted) reported(replies map[string]*linkpb.ReplicasReply) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.replies = replies
}

func (w *wanted) reports() map[string]*linkpb.ReplicasReply {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.replies
}

// NodesWanted returns the number of nodes that the cluster wants, or nil if this node does not know it.
func (n *Node) NodesWanted() *uint32 {
	m := n.wanted.current()
	if m == nil {
		return nil
	}
	return new(m.Count)
}

// countNodes decides the number of nodes wanted while this node leads the coordinator, and otherwise keeps its copy.
func (n *Node) countNodes(ctx context.Context) error {
	fresh := autoscale.Planner{ShrinkAfter: n.cfg.ShrinkAfter}
	planner := fresh
	step := func(ctx context.Context) error { return n.decideWanted(ctx, &planner) }
	idle := func() {
		planner = fresh
		if n.inRegistry() {
			n.wanted.renew()
		}
	}
	return duty.Poll{Every: usage.Period, Leads: n.ServesCoordinator, Step: step, Idle: idle}.Run(ctx)
}

func (n *Node) decideWanted(ctx context.Context, planner *autoscale.Planner) error {
	v := n.coord.View()
	if !versions.Autoscaling.At(state.Level(v.Members)) {
		return nil
	}
	demand, known := n.demand()
	facts := scalingFacts(v, n.wanted.reports(), n.health.goneFor)
	facts.Demand, facts.Known = demand.Seated+demand.Waiting, known

	stored := n.coord.NodesWanted()
	before := autoscale.State{Count: int(stored.GetCount()), Floor: int(stored.GetFloor())}
	next, reason := planner.Decide(time.Now(), before, facts)
	if next != before {
		ctx, cancel := context.WithTimeout(ctx, loadLogTimeout)
		defer cancel()
		m := &coordpb.NodesWanted{Count: uint32(next.Count), Floor: uint32(next.Floor)}
		if err := logged(ctx, func(done func(*linkpb.Response)) { n.coord.SetNodesWanted(m, done) }); err != nil {
			return err
		}
	}
	why := explainWanted(reason, demand, n.cfg.ShrinkAfter)
	if next.Count != before.Count {
		n.log.Info("the number of nodes wanted has changed", "nodes", next.Count, "reason", why)
	}
	n.wanted.tell(&linkpb.Wanted{Count: uint32(next.Count), Reason: string(reason), Why: why, Seated: demand.Seated, Waiting: demand.Waiting})
	return nil
}

// demand returns what the players need. While a new leader does not know that, it returns the previous leader's last figures.
func (n *Node) demand() (d headroom.Demand, known bool) {
	n.load.mu.Lock()
	d, known = n.load.planner.Demand()
	n.load.mu.Unlock()
	if !known {
		last := n.wanted.current()
		d = headroom.Demand{Seated: last.GetSeated(), Waiting: last.GetWaiting()}
	}
	return d, known
}

// scalingFacts describes the members of v by their replies to a survey. goneFor is as placement.Health.Gone.
func scalingFacts(v coordinator.View, replies map[string]*linkpb.ReplicasReply, goneFor func(name string) time.Duration) autoscale.Facts {
	f := autoscale.Facts{Replicated: v.Degraded(reportsOf(replies)) == ""}
	for _, m := range v.Members.GetMembers() {
		r := replies[m.Name]
		switch {
		case r != nil:
			f.Running++
			f.CatchingUp = f.CatchingUp || len(r.CatchingUp) > 0
			f.Replicated = f.Replicated && !r.CopyingObjects && r.Members >= v.Members.Number
		case !m.Stopped && goneFor(m.Name) < wantedLease: // it may only be cut off
			f.Running++
			f.Replicated = false
		}
	}
	return f
}

func (h *health) goneFor(name string) time.Duration {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.seen.Gone(time.Now(), name)
}

// explainWanted puts a reason into words for the operator.
func explainWanted(reason autoscale.Reason, d headroom.Demand, shrinkAfter time.Duration) string {
	need := fmt.Sprintf("the players need %.1f nodes", d.Seated+d.Waiting)
	if d.Waiting >= 0.05 {
		need += fmt.Sprintf(", %.1f of them for those who wait", d.Waiting)
	}
	switch reason {
	case autoscale.Measuring:
		return "the load is being measured"
	case autoscale.AtMinimum:
		return "the minimum; " + need
	case autoscale.Recent:
		return fmt.Sprintf("%s; it falls once they have needed clearly fewer for %v", need, shrinkAfter)
	case autoscale.Surplus:
		return need + "; it falls further once no more nodes run than are wanted"
	case autoscale.Replicating:
		return need + "; it falls once every node answers and all replicas and objects are in place"
	case autoscale.Falling:
		return need + "; it falls by one at a time"
	}
	return fmt.Sprintf("%s, and one is spare; the scarcest resource is %s", need, d.Resource)
}

// refuseOverload says why the other members cannot carry the players of a node that is to be drained, or returns "".
func (n *Node) refuseOverload(drain string, members *linkpb.Members, silent []string) string {
	if slices.Contains(silent, drain) { // the others carry them already
		return ""
	}
	remain := 0
	for _, m := range members.GetMembers() {
		remain += truth(m.Name != drain && !m.Draining && !m.Stopped && !slices.Contains(silent, m.Name))
	}
	d, _ := n.demand()
	if d.Seated <= float64(remain) {
		return ""
	}
	return fmt.Sprintf("the other nodes lack the capacity: the seated players need %.1f nodes, and %d would remain; add a node first, or use --force", math.Ceil(10*d.Seated)/10, remain)
}
