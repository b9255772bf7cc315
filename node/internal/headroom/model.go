package headroom

import (
	"cmp"
	"math"
	"slices"
	"time"

	"teahouse/pkg/link/linkpb"
)

// Loads are utilizations: 1 is saturated.
const (
	// A resource is balanced once a node's use of it reaches these loads. The CPU time of a move falls steeply with the load, because of
	// group commit, so a light load says little about a node's capacity. A worker's time per call does not.
	sharedFrom, workersFrom = 0.5, 0.02
	// saturated is the load above which a node's players wait so much that its rate understates their demand.
	saturated = 0.9
)

const (
	// minRate is the operations per second from which a node's own cost of an operation counts.
	minRate = 0.2
	// harmlessWait gives the tables that a node always takes: so few that an operation would wait at most this long, even if all tables
	// had one outstanding. Players that answer at once saturate a node with any number of tables, and need not wait for that reason.
	harmlessWait = 400 * time.Millisecond
	// A node also always takes minTables, or minIncidental if its load is mostly not that of its tables.
	minTables, minIncidental = 2, 64
)

// pool is one kind of resource on all nodes: a scripted game's workers, or what all games share.
type pool struct {
	game     string
	balanced bool               // its load is high enough for a budget
	tables   map[uint32]int     // by shard
	nodes    []*node            // by name
	owners   map[uint32]*node   // by shard: its leader, or the node that is about to be
	demand   map[uint32]float64 // by shard: operations per second
	perTable float64            // operations per second of a typical table
}

// node is one node's part of a pool.
type node struct {
	name   string
	weight int
	report *linkpb.Resource // nil = none: it is taken for an average node, so its tables count
	shards []uint32
	open   bool // one of its shards takes new tables

	tables  int
	average float64 // of tables, to compare with load
	load    float64 // may exceed 1
	cost    float64 // load for each operation per second
}

// model derives the pools from the latest facts and the averages.
func (p *Planner) model(now time.Time) {
	p.pools = nil
	for _, game := range p.facts.games() {
		pl := p.newPool(now, game)
		if p.estimateCosts(pl) {
			p.estimateLoads(pl)
			p.pools = append(p.pools, pl)
		}
	}
}

func (p *Planner) newPool(now time.Time, game string) *pool {
	pl := &pool{game: game, owners: make(map[uint32]*node), demand: make(map[uint32]float64), tables: make(map[uint32]int)}
	for _, m := range p.facts.Cluster.Members {
		pl.nodes = append(pl.nodes, &node{name: m.Name, weight: max(1, m.Weight), report: resource(p.facts.Usage[m.Name], game)})
	}
	slices.SortFunc(pl.nodes, func(a, b *node) int { return cmp.Compare(a.name, b.name) })
	for _, s := range p.facts.Cluster.Shards {
		n := cmp.Or(pl.node(p.owner(now, s)), pl.node(s.Replicas[0])) // the leader may no longer be a member
		d := p.demands[shardGame{s.ID, game}]
		pl.owners[s.ID], pl.tables[s.ID] = n, d.counts[0]
		n.shards = append(n.shards, s.ID)
		n.open = n.open || !s.Retiring
		n.tables += d.counts[0]
		n.average += d.tables
	}
	return pl
}

func (pl *pool) node(name string) *node {
	if i := slices.IndexFunc(pl.nodes, func(n *node) bool { return n.name == name }); i >= 0 {
		return pl.nodes[i]
	}
	return nil
}

// working reports whether a resource has enough work to tell the cost of an operation.
func working(r *linkpb.Resource) bool { return r.GetRate() >= minRate && r.Busy > 0 }

// estimateCosts sets each node's cost, and reports whether any node has work. A node counts as no faster than the average until it has
// proved otherwise.
func (p *Planner) estimateCosts(pl *pool) bool {
	from := workersFrom
	if pl.game == "" {
		from = sharedFrom
	}
	var busy, rate float64
	for _, n := range pl.nodes {
		if working(n.report) {
			busy += n.report.Busy
			rate += n.report.Rate
			pl.balanced = pl.balanced || n.report.Busy >= from
		}
	}
	if rate == 0 {
		return false
	}
	for _, n := range pl.nodes {
		measured := p.costs[nodeGame{n.name, pl.game}]
		n.cost = measured.cost
		if !measured.proven() {
			n.cost = max(n.cost, busy/rate)
		} else if working(n.report) { // the measured cost may stem from a burst of other work
			n.cost = min(n.cost, n.report.Busy/n.report.Rate)
		}
	}
	return true
}

// balanced returns the pools that have a budget.
func (p *Planner) balanced() []*pool {
	return slices.DeleteFunc(slices.Clone(p.pools), func(pl *pool) bool { return !pl.balanced })
}

// estimateLoads sets the demand of the shards, and the load that it gives their owners. Unlike a node's report, that load follows a
// shard at once.
func (p *Planner) estimateLoads(pl *pool) {
	var all, unhindered demand
	for _, n := range pl.nodes {
		for _, id := range n.shards {
			d := p.demands[shardGame{id, pl.game}]
			all.add(d)
			if n.report.GetBusy() < saturated {
				unhindered.add(d)
			}
		}
	}
	pl.perTable = all.perTable()
	if representative := unhindered.tables >= all.tables/4; representative {
		pl.perTable = max(pl.perTable, unhindered.perTable())
	}
	for _, n := range pl.nodes {
		n.load = n.report.GetBusy() - n.cost*n.report.GetRate()
		for _, id := range n.shards {
			d := p.demands[shardGame{id, pl.game}]
			pl.demand[id] = d.rate
			if n.report.GetBusy() >= saturated {
				pl.demand[id] = max(d.rate, d.tables*pl.perTable)
			}
			n.load += n.cost * pl.demand[id]
		}
	}
}

func (d *demand) add(other *demand) {
	d.rate += other.rate
	d.tables += other.tables
}

// perTable is positive and finite. Before any table counts it is large, which leaves each node its harmless tables.
func (d *demand) perTable() float64 { return max(d.rate, 1e-3) / max(d.tables, 1e-2) }

// harmless returns how many tables a node takes whatever its load is.
func (n *node) harmless() float64 {
	least := minTables
	if n.report.GetIncidental() {
		least = minIncidental
	}
	return max(float64(least), math.Ceil(harmlessWait.Seconds()/n.cost))
}

// capacity returns the number of tables with which a node would have a load.
func (pl *pool) capacity(n *node, load float64) float64 {
	return max(n.harmless(), n.average+(load-n.load)/(n.cost*pl.perTable))
}

// open returns the nodes that take new tables.
func (pl *pool) open() []*node {
	return slices.DeleteFunc(slices.Clone(pl.nodes), func(n *node) bool { return !n.open })
}
