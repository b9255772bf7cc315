package admit

import (
	"cmp"
	"math"
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/load/price"
)

// These are parts of the full utilization.
const (
	// Tables follow the operator's weights as long as that leaves every node below comfortable, or within tolerance of the load that all
	// nodes would have if it were even.
	comfortable, tolerance = 0.625, 0.125
	// reserved is kept for tables, whatever else a node does. Keeping out so few would not relieve it.
	reserved = 0.125
	// noise is a difference that does not count.
	noise = 0.05
)

// allWeights is the sum of a budget's weights, apart from rounding.
const allWeights = 1000

// played returns the work of a node's live tables and matches.
func (n *node) played() float64 { return n.Work + n.Matches }

// space returns the work with which a node is full. Other processes cannot close a node that has little work of its own: that would
// keep players out without relieving the host.
func (n *node) space(full float64) float64 {
	other := max(0, n.Other)
	if !n.Report.GetContended() {
		other += n.Report.GetWaiting()
	}
	return max(reserved*full, full-other) / n.Cost
}

// measure derives a node's load and allowance from its shards.
func (n *node) measure(full, perTable float64) {
	n.load = n.Cost*n.played() + max(0, n.Other) + n.Report.GetWaiting()
	capacity := max(reserved*full/n.Cost, n.space(full)-n.Matches)
	allowance := capacity - max(0, n.Work-n.Charged) + min(perTable, noise*capacity)/2 // rounds to the nearest table
	if math.Abs(allowance-n.allowance) > noise*(allowance-n.Charged) {                 // an idle cluster logs nothing
		n.allowance = allowance
	}
}

// Headroom returns the prices, and each node's share of new tables. Until a new leader can compare the nodes, its predecessor's shares
// stay in force.
func (p *Planner) Headroom() *coordpb.Headroom {
	h := new(coordpb.Headroom)
	for _, pl := range p.pools {
		b := &coordpb.Budget{Game: pl.Game}
		switch {
		case !p.ready:
			b.Shares = p.sharesInForce(pl.Game)
		case pl.Budget.UnknownMove != 0 || pl.Budget.Accounts != nil:
			b.Shares = p.shares(pl)
		}
		if !p.facts.Counting {
			b.Accounts, b.UnknownMove = pl.Budget.Accounts, pl.Budget.UnknownMove
		}
		if b.Shares != nil {
			h.Budgets = append(h.Budgets, b)
		}
	}
	return h
}

func (p *Planner) sharesInForce(game string) []*coordpb.Share {
	for _, b := range p.facts.InForce.GetBudgets() {
		if b.Game == game {
			return b.Shares
		}
	}
	return nil
}

func (p *Planner) shares(pl *pool) (all []*coordpb.Share) {
	weights := pl.weights(p.facts.Full)
	for _, n := range pl.open() {
		share := &coordpb.Share{Shards: n.shards, Weight: weights[n]}
		switch {
		case p.facts.Overcommit:
		case p.facts.Counting:
			share.Limit = pl.tableLimit(n)
		default:
			share.Allowance = max(1, price.Units(max(0, n.allowance)))
		}
		all = append(all, share)
	}
	return all
}

// tableLimit converts a node's allowance to tables of the commonest kind.
func (pl *pool) tableLimit(n *node) uint32 {
	kind, running := pl.Commonest()
	each, trial := price.Load(max(1, pl.Prices.Price(kind))), price.Load(max(1, pl.Prices.Trial(kind)))
	room := n.allowance - n.Charged
	vouched := min(room/each, float64(max(0, pl.Prices.Vouched(kind)-running))/float64(len(pl.nodes)))
	tables := float64(n.Tables) + vouched + (room-vouched*each)/trial
	return uint32(max(1, min(tables, math.MaxInt32)))
}

// weights divides the tables by the operator's weights. What would make a node too busy goes to the others.
func (pl *pool) weights(full float64) map[*node]uint32 {
	nodes, perTable := pl.open(), pl.perTable()
	tables, weight := 1.0, 0 // with the next table
	var work, speed float64
	for _, n := range nodes {
		tables += float64(n.Tables)
		weight += n.weight
		speed += 1 / n.Cost
		work += n.load / n.Cost
	}
	level := max(comfortable*full, work/speed+tolerance*full)
	holds := func(n *node) float64 { // the tables with which it would have that load
		each := n.Cost * perTable
		return max(reserved*full/each, float64(n.Tables)+(level-n.load)/each)
	}
	slices.SortStableFunc(nodes, func(a, b *node) int { return cmp.Compare(holds(a)/float64(a.weight), holds(b)/float64(b.weight)) })
	weights, left := make(map[*node]uint32), tables
	for _, n := range nodes {
		share := min(holds(n), left*float64(n.weight)/float64(weight))
		weights[n] = uint32(max(1, math.Round(allWeights*share/tables)))
		left -= share
		weight -= n.weight
	}
	return weights
}
