package headroom

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"teahouse/node/coordinator/ledger"
)

// Demand is how many average nodes, each filled to the full utilization, the players need of the scarcest resource.
type Demand struct {
	Seated, Waiting float64
	Resource        string // for the operator, such as `the workers of the game "quiz"`; "" = nothing has a load
}

// Demand returns what the players need, by the ledger's prices. It leaves out what more nodes cannot cure: the database, and the wait
// for CPUs that other processes use. It is unknown until the planner is ready.
func (p *Planner) Demand() (d Demand, known bool) {
	if !p.Ready() {
		return Demand{}, false
	}
	for _, pl := range p.pools {
		var seated, waiting float64
		var others []float64
		for _, n := range pl.nodes {
			seated += n.work
			if n.tables > 0 && n.report != nil && n.report.Latest != nil {
				others = append(others, max(0, n.other))
			}
		}
		for _, wanted := range slices.SortedFunc(maps.Keys(p.facts.Waiting), ledger.Kind.Compare) {
			waiting += float64(p.facts.Waiting[wanted]) * pl.perPlayer(wanted)
		}
		if others != nil { // what only some nodes do, such as catching up, is not for the players
			seated += slices.Min(others) * float64(len(others))
		}
		seated, waiting = seated/p.facts.Full, waiting/p.facts.Full
		if seated+waiting > d.Seated+d.Waiting {
			d = Demand{seated, waiting, pl.resource()}
		}
	}
	return d, true
}

// perPlayer returns the work that a waiting player will cause; 0 = unknown.
func (pl *pool) perPlayer(wanted ledger.Kind) float64 {
	wanted.Version = 0 // a new one has no price yet
	var work, players float64
	for _, a := range pl.accounts {
		if a.kind.Like(wanted) && a.proven > 0 {
			tables := float64(a.tables) + noise // without any tables, all its kinds count alike
			work += tables * a.price
			players += tables * float64(max(1, cmp.Or(a.kind.Seats, a.kind.Brisk())-a.kind.Bots))
		}
	}
	if players == 0 {
		return 0
	}
	return work / players
}

// Shortage is a resource that the cluster lacks, or would lack without one of its nodes.
type Shortage struct {
	Game string // "" = all games
	Full bool   // it is lacking now
	Text string // for the operator; it follows the words "the cluster"
}

// Shortages returns what the cluster is short of, by game. Trial charges do not count, because they pass.
func (p *Planner) Shortages() (all []Shortage) {
	if !p.Ready() {
		return nil
	}
	for _, pl := range p.pools {
		next := pl.perTable()
		for wanted := range p.facts.Waiting {
			next = max(next, loadOf(pl.prices.Need(wanted)))
		}
		nodes := pl.open()
		var work, capacity, room, largest float64
		for _, n := range nodes {
			work, capacity, largest = work+n.work, capacity+n.capacity, max(largest, n.capacity)
			free := n.capacity - max(n.work, n.booked)
			if free >= min(next, n.capacity) {
				room += free
			}
		}
		switch {
		case work == 0:
		case room <= noise*capacity:
			all = append(all, Shortage{pl.game, true, "is full: no node has headroom in " + pl.resource()})
		case len(nodes) > 1 && work > capacity-largest:
			all = append(all, Shortage{pl.game, false, "would be full after losing a node, for lack of headroom in " + pl.resource()})
		}
	}
	return all
}

// resource names what is short on the busiest node.
func (pl *pool) resource() string {
	if pl.game != "" {
		return fmt.Sprintf("the workers of the game %q", pl.game)
	}
	busiest := slices.MaxFunc(pl.nodes, func(a, b *node) int { return cmp.Compare(a.report.GetBusy(), b.report.GetBusy()) })
	return "its " + busiest.report.GetName()
}
