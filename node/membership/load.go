package membership

import (
	"context"
	"sync"
	"time"

	"teahouse/node/coordinator/placement"
	"teahouse/node/coordinator/state"
	"teahouse/node/membership/headroom"
	"teahouse/node/runtime/duty"
	"teahouse/node/runtime/usage"
	problem "teahouse/pkg/admin/health"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
)

// loadLogTimeout bounds the wait for one log entry about the load.
const loadLogTimeout = 5 * time.Second

// load is what this node knows about the members' load while it leads the coordinator. The zero value is ready.
type load struct {
	full float64 // as headroom.Facts.Full; immutable

	mu      sync.Mutex
	reports map[string]*linkpb.Usage // of the latest survey, by member; replaced, never modified
	planner headroom.Planner
}

func (l *load) reported(replies map[string]*linkpb.ReplicasReply) {
	reports := make(map[string]*linkpb.Usage)
	for name, r := range replies {
		if r.Usage != nil {
			reports[name] = r.Usage
		}
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.reports = reports
}

func (l *load) forget() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.reports, l.planner = nil, headroom.Planner{}
}

func (l *load) markOverloads(c placement.Cluster) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.planner.MarkOverloads(c)
}

func (l *load) move(c placement.Cluster, mayCopy bool) *headroom.Move {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.planner.Move(time.Now(), c, mayCopy)
}

// describe adds the members' usage and the full resources to a reply.
func (l *load) describe(out *linkpb.NodesReply) {
	l.mu.Lock()
	defer l.mu.Unlock()
	out.Usage = make(map[string]*linkpb.Usage)
	for name, u := range l.reports {
		brief := new(linkpb.Usage)
		for _, r := range u.Resources {
			brief.Resources = append(brief.Resources, &linkpb.Resource{Game: r.Game, Name: r.Name, Busy: r.Busy})
		}
		out.Usage[name] = brief
	}
	for _, s := range l.planner.Shortages() {
		if s.Full {
			out.Full = append(out.Full, "the cluster "+s.Text)
		}
	}
}

// observe adds the cluster's shortages. A full cluster also lacks spare capacity, so that condition lasts while it comes and goes.
func (l *load) observe(c *problem.Conditions) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, s := range l.planner.Shortages() {
		if s.Full {
			c.Add(problem.ClusterFull, s.Game, "%s", s.Text)
		}
		c.Add(problem.NoSpareCapacity, s.Game, "%s", s.Text)
	}
}

// shareTables keeps the nodes' shares of new tables current while this node leads the coordinator.
func (n *Node) shareTables(ctx context.Context) error {
	return duty.Poll{Every: usage.Period, Leads: n.ServesCoordinator, Step: n.updateHeadroom, Idle: n.load.forget}.Run(ctx)
}

func (n *Node) updateHeadroom(ctx context.Context) error {
	level := state.Level(n.coord.View().Members)
	facts := headroom.Facts{
		Leaders: make(map[uint32]string), Tables: n.coord.Census, KindOf: n.coord.KindOf, Counting: !versions.Ledger.At(level), Full: n.load.full,
	}
	facts.InForce, facts.Waiting = n.coord.Admission()
	facts.Cluster, _ = n.coord.Planned()
	_, facts.Failed = n.health.problems()
	for _, s := range facts.Cluster.Shards {
		facts.Leaders[s.ID] = n.peers.Leader(game.GroupID(s.ID))
	}

	n.load.mu.Lock()
	facts.Usage = n.load.reports
	n.load.planner.Observe(time.Now(), facts)
	shares, ready := n.load.planner.Headroom(n.cfg.Overcommit), n.load.planner.Ready()
	n.load.mu.Unlock()
	if !ready {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, loadLogTimeout)
	defer cancel()
	return logged(ctx, func(done func(*linkpb.Response)) { n.coord.SetHeadroom(shares, done) })
}

// moveShard proposes a move for the member list with this number. It waits for the outcome, because the next move depends on it.
func (n *Node) moveShard(ctx context.Context, m *headroom.Move, number uint64) {
	ctx, cancel := context.WithTimeout(ctx, loadLogTimeout)
	defer cancel()
	if logged(ctx, func(done func(*linkpb.Response)) { n.coord.Arrange(m.Step, number, done) }) != nil {
		return // the next step is planned from the current list
	}
	n.log.Info("balancing by load", "step", m.Step.Why)
	n.load.mu.Lock()
	defer n.load.mu.Unlock()
	n.load.planner.Moved(time.Now(), m)
}
