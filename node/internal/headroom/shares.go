package headroom

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"teahouse/node/coordinator/coordpb"
)

const (
	// full is the load from which a node takes no new tables. Above it, waits grow quickly.
	full = 0.8
	// Tables follow the operator's weights as long as that leaves every node below comfortable, or within tolerance of the load that all
	// nodes would have if it were even.
	comfortable, tolerance = 0.5, 0.1
	// allWeights is the sum of a budget's weights, apart from rounding.
	allWeights = 1000
	// maxLimit is more tables than any node holds.
	maxLimit = 1 << 24
	// risesAfter is for how many observations a higher limit must hold. Tables that a moment's noise lets in may stay for an hour.
	risesAfter = 4
	// While a cluster fills, its limits are cautious. Below these mean loads that is no reason to tell an operator that it is full, or
	// would be without a node.
	lowestFull, lowestShortage = 0.7, 0.4
	// nearlyFull is the part of its limits from which a pool counts as full, because tables keep ending.
	nearlyFull = 0.95
)

// Headroom returns each node's share of new tables. With overcommit, no share has a limit.
func (p *Planner) Headroom(overcommit bool) *coordpb.Headroom {
	h := new(coordpb.Headroom)
	for _, pl := range p.balanced() {
		b, weights := &coordpb.Budget{Game: pl.game}, pl.weights()
		for _, n := range pl.open() {
			share := &coordpb.Share{Shards: n.shards, Weight: weights[n]}
			if !overcommit {
				share.Limit = uint32(p.limit(pl, n))
			}
			b.Shares = append(b.Shares, share)
		}
		h.Budgets = append(h.Budgets, b)
	}
	return h
}

// noteLimits records how many tables would make each node full.
func (p *Planner) noteLimits() {
	limits := make(map[nodeGame][]int)
	for _, pl := range p.balanced() {
		for _, n := range pl.nodes {
			key := nodeGame{n.name, pl.game}
			all := append(p.limits[key], int(min(pl.capacity(n, full)+0.1, maxLimit)))
			limits[key] = all[max(0, len(all)-risesAfter):]
		}
	}
	p.limits = limits
}

// limit returns the most tables that a node should have. Other processes cannot close a node: that would keep players out without
// relieving the host.
func (p *Planner) limit(pl *pool, n *node) int {
	if n.report.GetContended() {
		return maxLimit
	}
	return slices.Min(p.limits[nodeGame{n.name, pl.game}])
}

// weights divides the tables by the operator's weights. What would make a node too busy goes to the others.
func (pl *pool) weights() map[*node]uint32 {
	nodes := pl.open()
	tables, weight := 1.0, 0 // with the next table
	var missing, perLoad float64
	for _, n := range nodes {
		tables += float64(n.tables)
		weight += n.weight
		perLoad += 1 / (n.cost * pl.perTable)
		missing += float64(n.tables) - n.average + n.load/(n.cost*pl.perTable)
	}
	level := max(comfortable, missing/perLoad+tolerance)
	perWeight := func(n *node) float64 { return pl.capacity(n, level) / float64(n.weight) }
	slices.SortStableFunc(nodes, func(a, b *node) int { return cmp.Compare(perWeight(a), perWeight(b)) })
	weights, left := make(map[*node]uint32), tables
	for _, n := range nodes {
		share := min(pl.capacity(n, level), left*float64(n.weight)/float64(weight))
		weights[n] = uint32(max(1, math.Round(allWeights*share/tables)))
		left -= share
		weight -= n.weight
	}
	return weights
}

// Shortage is a resource that the cluster lacks, or would lack without one of its nodes.
type Shortage struct {
	Game string // "" = all games
	Full bool   // it is lacking now
	Text string // for the operator; it follows the words "the cluster"
}

// Shortages returns what the cluster is short of, by game.
func (p *Planner) Shortages() (all []Shortage) {
	if !p.Ready() {
		return nil
	}
	for _, pl := range p.balanced() {
		nodes := pl.open()
		var tables, limits, room, largest int
		load := 0.0
		for _, n := range nodes {
			limit := p.limit(pl, n)
			tables, limits, largest = tables+n.tables, limits+limit, max(largest, limit)
			room += max(0, limit-n.tables)
			load += n.load / float64(len(nodes))
		}
		switch {
		case tables == 0, load < lowestShortage:
		case load >= lowestFull && float64(room) <= (1-nearlyFull)*float64(limits):
			all = append(all, Shortage{pl.game, true, "is full: no node has headroom in " + pl.resource()})
		case len(nodes) > 1 && tables > limits-largest:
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
