package headroom

import (
	"cmp"
	"math"
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/ledger"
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

// measure derives a node's load and limits from its shards. Other processes cannot close a node that has little work of its own: that
// would keep players out without relieving the host.
func (n *node) measure(full, perTable float64) {
	other := max(0, n.other)
	n.load = n.cost*n.work + other + n.report.GetWaiting()
	if !n.report.GetContended() {
		other += n.report.GetWaiting()
	}
	n.capacity = max(reserved*full, full-other) / n.cost
	allowance := n.capacity - max(0, n.work-n.charged) + min(perTable, noise*n.capacity)/2 // rounds to the nearest table
	if math.Abs(allowance-n.allowance) > noise*(allowance-n.charged) {                     // an idle cluster logs nothing
		n.allowance = allowance
	}
}

// Headroom returns the prices, and each node's share of new tables. With overcommit, no share has a limit.
func (p *Planner) Headroom(overcommit bool) *coordpb.Headroom {
	h := new(coordpb.Headroom)
	for _, pl := range p.pools {
		if pl.budget.UnknownMove == 0 && pl.budget.Accounts == nil {
			continue
		}
		b, weights := &coordpb.Budget{Game: pl.game}, pl.weights(p.facts.Full)
		if !p.facts.Counting {
			b.Accounts, b.UnknownMove = pl.budget.Accounts, pl.budget.UnknownMove
		}
		for _, n := range pl.open() {
			share := &coordpb.Share{Shards: n.shards, Weight: weights[n]}
			switch {
			case overcommit:
			case p.facts.Counting:
				share.Limit = pl.tableLimit(n)
			default:
				share.Allowance = max(1, units(max(0, n.allowance)))
			}
			b.Shares = append(b.Shares, share)
		}
		h.Budgets = append(h.Budgets, b)
	}
	return h
}

// tableLimit converts a node's allowance to tables of the commonest kind.
func (pl *pool) tableLimit(n *node) uint32 {
	common := &account{kind: ledger.Kind{Game: pl.game}}
	if len(pl.accounts) > 0 {
		common = slices.MaxFunc(pl.accounts, func(a, b *account) int { return a.tables - b.tables })
	}
	price, trial := loadOf(max(1, pl.prices.Price(common.kind))), loadOf(max(1, pl.prices.Trial(common.kind)))
	room := n.allowance - n.charged
	vouched := min(room/price, float64(max(0, pl.prices.Vouched(common.kind)-common.tables))/float64(len(pl.nodes)))
	tables := float64(n.tables) + vouched + (room-vouched*price)/trial
	return uint32(max(1, min(tables, math.MaxInt32)))
}

// weights divides the tables by the operator's weights. What would make a node too busy goes to the others.
func (pl *pool) weights(full float64) map[*node]uint32 {
	nodes, perTable := pl.open(), pl.perTable()
	tables, weight := 1.0, 0 // with the next table
	var work, speed float64
	for _, n := range nodes {
		tables += float64(n.tables)
		weight += n.weight
		speed += 1 / n.cost
		work += n.load / n.cost
	}
	level := max(comfortable*full, work/speed+tolerance*full)
	holds := func(n *node) float64 { // the tables with which it would have that load
		each := n.cost * perTable
		return max(reserved*full/each, float64(n.tables)+(level-n.load)/each)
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
