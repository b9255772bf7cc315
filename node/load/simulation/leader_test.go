package simulation

import (
	"maps"
	"slices"
	"time"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/ledger"
	"teahouse/node/coordinator/placement"
	"teahouse/node/coordinator/state"
	"teahouse/node/load"
	"teahouse/node/load/decide"
	"teahouse/node/load/price"
	"teahouse/node/load/size"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/game"
)

const (
	giveUpAfter = 10 * time.Minute
	// restingPlans is the time after a plan without a step while nobody waits. The real leader plans more often, which would take most of the test.
	restingPlans = 5
)

// leader is one term of the coordinator's leader. It calls the planners as the packages membership and load do.
type leader struct {
	server  raftgroup.ServerID
	health  placement.Health
	plansAt int
	load    *decide.Planner
}

func (w *world) lead() {
	elected := w.groups[game.Coordinator].leader
	if elected == "" {
		w.leader = nil
		return
	}
	if w.leader == nil || w.leader.server != elected {
		next := &leader{server: elected, load: decide.New(decide.Settings{Full: load.DefaultFull, ShrinkAfter: size.DefaultShrinkAfter})}
		if w.leader != nil {
			next.health.Inherited = w.leader.health.Records()
		}
		w.leader = next
	}
	w.arrange()
	reports := w.reports()
	w.decide(reports)
	for steps := 0; steps < 3 && w.now >= w.leader.plansAt; steps++ {
		if w.plan(reports) {
			continue
		}
		w.leader.plansAt = w.now + restingPlans
		if len(w.line) > 0 {
			w.leader.plansAt = w.now + 1
		}
	}
}

func (w *world) decide(reports map[string]*placement.Report) {
	stored := w.state.NodesWanted()
	f := decide.Facts{
		Facts: price.Facts{
			Cluster: w.state.Planned(), Leaders: make(map[uint32]string), Usage: make(map[string]*linkpb.Usage),
			Tables: func(shard uint32) map[ledger.Kind]int { return w.state.Census(game.GroupID(shard)) },
			KindOf: func(table uint64) (ledger.Kind, bool) { return w.state.KindOf(game.TableID(table)) },
			Offers: w.state.OffersKind, InForce: w.state.Headroom(),
		},
		Waiting: w.state.Line(),
		Nodes:   size.Nodes{Members: len(w.view.Members.Members), Running: len(reports), Replicated: w.view.Degraded(reports) == "" && w.thinObjects() == 0},
		Wanted:  size.State{Count: int(stored.GetCount()), Floor: int(stored.GetFloor()), Lost: int(stored.GetLost())},
	}
	for _, s := range w.view.Shards {
		if m := w.leaderOf(s.ID); m != nil {
			f.Leaders[uint32(s.ID)] = m.name
		}
	}
	for _, member := range w.view.Members.Members {
		if id := raftgroup.ServerID(member.Server); w.up(id) {
			f.Usage[member.Name] = w.servers[id].usage
		}
	}
	for _, r := range reports {
		f.Nodes.CatchingUp = f.Nodes.CatchingUp || slices.Contains(slices.Collect(maps.Values(r.Replicas)), placement.CatchingUp)
	}
	d := w.leader.load.Decide(w.time(), f)
	w.try(&coordpb.Command{Body: &coordpb.Command_Headroom{Headroom: d.Headroom}})
	if d.Wanted != f.Wanted {
		wanted := &coordpb.NodesWanted{Count: uint32(d.Wanted.Count), Floor: uint32(d.Wanted.Floor), Lost: uint32(d.Wanted.Lost)}
		w.must(&coordpb.Command{Body: &coordpb.Command_NodesWanted{NodesWanted: wanted}})
	}
}

// plan takes a step of the placement, and reports whether there was one.
func (w *world) plan(reports map[string]*placement.Report) bool {
	l, now, c := w.leader, w.time(), w.state.Planned()
	for i, s := range c.Shards {
		g := w.groups[game.GroupID(s.ID)]
		c.Shards[i].Leaderless = g != nil && g.leader == ""
	}
	var sights []placement.Sight
	for _, m := range w.view.Members.Members {
		r := reports[m.Name]
		sights = append(sights, placement.Sight{Name: m.Name, Draining: m.Draining, Stopped: m.Stopped, Report: r, Answers: r != nil, Gone: r == nil})
	}
	l.health.Look(now, sights)
	l.health.Assess(&c, giveUpAfter)
	if !l.health.Knows(now) {
		return false
	}
	if lost := l.health.Lost(now, giveUpAfter); lost != "" {
		w.try(tend(&coordpb.Tend{Node: lost, Drain: new(true), Evict: true}))
		return true
	}
	l.load.Shards.MarkOverloads(c)
	step := placement.Next(c)
	if step.Empty() {
		move := l.load.Shards.Move(now, c, step.Why == "")
		if move == nil {
			return false
		}
		step = move.Step
		defer l.load.Shards.Moved(now, move)
	}
	w.must(state.Arrangement(step, w.view.Members.Number))
	if step.Close != 0 {
		delete(w.groups, game.GroupID(step.Close))
	}
	return true
}
