// Package decide is the one pure function from the facts about a cluster's load to the decisions about it:
//
//	p := decide.New(settings) // one for each term of the coordinator's leader
//	d := p.Decide(now, facts) // once a second
//
// It prices the tables, admits new ones by those prices, and sizes the cluster. The same facts in the same order give the same decisions.
package decide

import (
	"time"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/ledger"
	"teahouse/node/load/admit"
	"teahouse/node/load/price"
	"teahouse/node/load/size"
)

// Settings are the operator's.
type Settings struct {
	Full        float64       // the utilization from which a node takes no new tables
	Overcommit  bool          // new tables do not wait for headroom
	ShrinkAfter time.Duration // how long the demand must stay lower before fewer nodes are wanted
}

// Facts is the cluster at one moment. The fields are those of admit.Facts, size.Use and size.Facts.
type Facts struct {
	price.Facts
	Failed       map[string]string
	Waiting      map[ledger.Kind]int
	Counting     bool // the log then has no number of nodes wanted either
	ShardMatches int
	Nodes        size.Nodes
	Wanted       size.State // the replicated one
}

// Decisions are what the leader logs and tells the operator.
type Decisions struct {
	Headroom  *coordpb.Headroom
	Shortages []admit.Shortage
	Demand    size.Demand // it counts only if Known
	Known     bool
	Wanted    size.State // zero while Facts.Counting
	Reason    size.Reason
}

// Planner holds what one leader of the coordinator has seen.
type Planner struct {
	// Shards also moves busy shards, between the decisions and in turn with the steps of package placement.
	Shards admit.Planner

	settings Settings
	book     price.Book
	gauge    size.Gauge
	count    size.Planner
}

// New returns a planner that has seen nothing.
func New(s Settings) *Planner {
	return &Planner{settings: s, count: size.Planner{ShrinkAfter: s.ShrinkAfter}}
}

// Decide takes in the facts.
func (p *Planner) Decide(now time.Time, f Facts) (d Decisions) {
	p.book.Learn(now, f.Facts)

	p.Shards.Observe(now, &p.book, admit.Facts{
		Facts: f.Facts, Failed: f.Failed, Waiting: f.Waiting, Counting: f.Counting, Full: p.settings.Full, Overcommit: p.settings.Overcommit,
	})
	d.Headroom, d.Shortages = p.Shards.Headroom(), p.Shards.Shortages()

	d.Known = p.book.Ready()
	if d.Known {
		d.Demand = p.gauge.Measure(now, p.book.Pools, size.Use{Facts: f.Facts, Waiting: f.Waiting, Full: p.settings.Full, ShardMatches: f.ShardMatches})
	}
	if !f.Counting {
		d.Wanted, d.Reason = p.count.Decide(now, f.Wanted, size.Facts{Demand: d.Demand.Seated + d.Demand.Waiting, Known: d.Known, Nodes: f.Nodes})
	}
	return d
}
