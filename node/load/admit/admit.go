// Package admit decides where new tables and busy shards go. From the prices it derives each node's share of new tables, the
// allowance at which newcomers wait, and the shards that should get another leader:
//
//	var p admit.Planner // one for each term of the coordinator's leader
//	p.Observe(now, book, facts) // after each book.Learn
//	publish(p.Headroom())
//	if move := p.Move(now, cluster, atRest); move != nil && propose(move.Step) == nil {
//		p.Moved(now, move)
//	}
//
// The package is pure. Only its integer results enter the log, and the coordinator's state seats the line by them.
package admit

import (
	"cmp"
	"slices"
	"time"

	"teahouse/node/coordinator/ledger"
	"teahouse/node/load/price"
)

// Facts is the cluster at one moment. The planner also calls Tables between observations.
type Facts struct {
	price.Facts
	// Failed has the members that leave leaderships to others by themselves.
	Failed map[string]string
	// Waiting counts the waiting players by the kind that they want, as ledger.Kind.Like takes it.
	Waiting map[ledger.Kind]int
	// Counting is set below cluster level 17, where the log has no prices and a limit is a number of tables.
	Counting bool
	// Full is the utilization from which a node takes no new tables.
	Full float64
	// Overcommit lets no table wait for headroom.
	Overcommit bool
}

// Planner holds what one leader of the coordinator knows. The zero value is ready.
type Planner struct {
	facts Facts
	ready bool    // as price.Book.Ready
	pools []*pool // by game

	astray   map[uint32]time.Time // since when a shard's preferred leader could lead it, but does not
	hotSince map[nodeGame]time.Time
	moves    []moved // of the last shardRests, oldest first
}

type nodeGame struct{ node, game string }

// pool divides the shards of a price.Pool among its nodes.
type pool struct {
	*price.Pool
	nodes  []*node          // by name
	owners map[uint32]*node // by shard: its leader, or the node that is about to be
}

// node is one node's part of a pool.
type node struct {
	*price.Node
	price.Shard // the sum of its shards

	weight    int
	shards    []uint32
	open      bool    // one of its shards takes new tables
	load      float64 // may exceed 1
	allowance float64 // the charges of live tables with which it is full
}

// Observe takes in the book's latest figures.
func (p *Planner) Observe(now time.Time, book *price.Book, f Facts) {
	allowances := make(map[nodeGame]float64)
	for _, pl := range p.pools {
		for _, n := range pl.nodes {
			allowances[nodeGame{n.Name, pl.Game}] = n.allowance
		}
	}
	weights := make(map[string]int)
	for _, m := range f.Cluster.Members {
		weights[m.Name] = max(1, m.Weight)
	}
	p.facts, p.ready, p.pools = f, book.Ready(), nil
	for _, priced := range book.Pools {
		pl := &pool{Pool: priced}
		for _, n := range priced.Nodes {
			pl.nodes = append(pl.nodes, &node{Node: n, weight: weights[n.Name], allowance: allowances[nodeGame{n.Name, pl.Game}]})
		}
		p.pools = append(p.pools, pl)
	}
	p.moves = slices.DeleteFunc(p.moves, func(m moved) bool { return now.Sub(m.at) >= shardRests })
	p.noteAstray(now)
	p.assign(now)
	p.noteHot(now)
}

// assign gives the shards to their owners. Unlike a node's report, the resulting load follows a shard at once.
func (p *Planner) assign(now time.Time) {
	for _, pl := range p.pools {
		pl.owners = make(map[uint32]*node)
		for _, n := range pl.nodes {
			n.Shard, n.shards, n.open = price.Shard{}, nil, false
		}
		for _, s := range p.facts.Cluster.Shards {
			n := cmp.Or(pl.node(p.owner(now, s)), pl.node(s.Replicas[0])) // the leader may no longer be a member
			pl.owners[s.ID] = n
			n.shards, n.open = append(n.shards, s.ID), n.open || !s.Retiring
			n.Add(pl.Shards[s.ID])
		}
		perTable := pl.perTable()
		for _, n := range pl.nodes {
			n.measure(p.facts.Full, perTable)
		}
	}
}

func (pl *pool) node(name string) *node {
	if i := slices.IndexFunc(pl.nodes, func(n *node) bool { return n.Name == name }); i >= 0 {
		return pl.nodes[i]
	}
	return nil
}

// open returns the nodes that take new tables.
func (pl *pool) open() []*node {
	return slices.DeleteFunc(slices.Clone(pl.nodes), func(n *node) bool { return !n.open })
}

// perTable returns the work of a typical table, which is positive.
func (pl *pool) perTable() float64 {
	all := pl.Total()
	return (all.Work + price.Load(uint32(1))) / float64(max(1, all.Tables))
}
