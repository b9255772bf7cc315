// Package headroom balances the nodes by their measured load. From their reports it derives each node's share of new tables, the
// limit at which newcomers wait, and the shards that should get another leader:
//
//	var p headroom.Planner
//	p.Observe(now, facts) // once a second
//	publish(p.Headroom())
//	if move := p.Move(now, cluster, atRest); move != nil && propose(move.Step) == nil {
//		p.Moved(now, move)
//	}
//
// The package is pure. It runs on the coordinator's leader alone, and only its integer results enter the log. Only
// node/internal/membership imports it.
package headroom

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"time"

	"teahouse/node/placement"
	"teahouse/pkg/link/linkpb"
)

const (
	// memory is the time constant of the averages, as in the nodes' reports.
	memory = 8 * time.Second
	// warmUp is how many observations a new planner needs. Until then its predecessor's limits stay in force.
	warmUp = 6
	// lag is for how many observations a new table does not count toward the average, because its load shows later. The cost of a
	// table is therefore overestimated while the cluster fills, and the limits rise gradually.
	lag = 2
	// costLasts is for how long a node without work counts as slow or fast.
	costLasts = time.Hour
)

// Facts is the cluster at one moment.
type Facts struct {
	Cluster placement.Cluster
	Leaders map[uint32]string        // by shard; "" = none
	Usage   map[string]*linkpb.Usage // by member; nil = no current report
	// Failed has the members that leave leaderships to others by themselves.
	Failed map[string]string
	// Tables counts a shard's live tables of a game, or with "" all of them. The planner also calls it between observations.
	Tables func(shard uint32, game string) int
}

// Planner holds the averages of one leader of the coordinator. The zero value is ready.
type Planner struct {
	facts    Facts
	observed int
	at       time.Time
	demands  map[shardGame]*demand
	costs    map[nodeGame]measuredCost
	pools    []*pool // by game; only those with work

	limits   map[nodeGame][]int   // the latest estimates, oldest first
	astray   map[uint32]time.Time // since when a shard's preferred leader could lead it, but does not
	hotSince map[nodeGame]time.Time
	moves    []moved // of the last shardRests, oldest first
}

type shardGame struct {
	shard uint32
	game  string
}

type nodeGame struct{ node, game string }

// demand is the work of one game, or of all games, on a shard. It stays with the shard when its leader changes.
type demand struct {
	rate, tables float64      // averages: operations per second, and the tables that cause them
	counts       [lag + 1]int // the tables at the latest observations, newest first
}

// Observe updates the averages.
func (p *Planner) Observe(now time.Time, f Facts) {
	p.observed++
	weight := max(1/float64(p.observed), 1-math.Exp(-now.Sub(p.at).Seconds()/memory.Seconds()))
	p.facts, p.at = f, now
	demands := make(map[shardGame]*demand)
	for _, game := range f.games() {
		behind := p.behind(game)
		for _, s := range f.Cluster.Shards {
			key := shardGame{s.ID, game}
			demands[key] = p.observeShard(key, weight, behind[f.Leaders[s.ID]])
		}
	}
	p.demands = demands
	p.moves = slices.DeleteFunc(p.moves, func(m moved) bool { return now.Sub(m.at) >= shardRests })
	p.observeCosts(now)
	p.noteAstray(now)
	p.model(now)
	p.noteLimits()
	p.noteHot(now)
}

// behind returns the saturated nodes that serve less than their shards have asked for so far, as after another node's failure.
func (p *Planner) behind(game string) map[string]bool {
	asked := make(map[string]float64)
	for _, s := range p.facts.Cluster.Shards {
		if d := p.demands[shardGame{s.ID, game}]; d != nil {
			asked[p.facts.Leaders[s.ID]] += d.rate
		}
	}
	behind := make(map[string]bool)
	for _, m := range p.facts.Cluster.Members {
		r := resource(p.facts.Usage[m.Name], game)
		behind[m.Name] = r.GetBusy() >= saturated && asked[m.Name] > (1+tolerance)*r.Rate
	}
	return behind
}

// observeShard returns a shard's updated demand. Its averages stand still while its leader does not report. If the leader is behind,
// its tables keep their earlier pace, or they would seem cheap once the cluster has recovered.
func (p *Planner) observeShard(key shardGame, weight float64, behind bool) *demand {
	tables := p.facts.Tables(key.shard, key.game)
	d := cmp.Or(p.demands[key], new(demand))
	copy(d.counts[1:], d.counts[:])
	d.counts[0] = tables
	if resource(p.facts.Usage[p.facts.Leaders[key.shard]], key.game) == nil {
		return d
	}
	rate := 0.0
	for _, m := range p.facts.Cluster.Members { // the shard may have had two leaders in this period
		rate += resource(p.facts.Usage[m.Name], key.game).GetShards()[key.shard]
	}
	settled := slices.Min(d.counts[:min(p.observed, len(d.counts))])
	if behind && d.tables >= 1 {
		rate = float64(settled) * d.perTable()
	}
	d.rate += weight * (rate - d.rate)
	d.tables += weight * (float64(settled) - d.tables)
	return d
}

// measuredCost is a node's load for each operation per second, in the latest period in which it had enough work to tell.
type measuredCost struct {
	cost         float64
	since, until time.Time
}

// proven reports whether the period is long enough. A node's first operations set tables up, and may cost far less than moves.
func (c measuredCost) proven() bool { return c.until.Sub(c.since) >= memory }

// observeCosts remembers the costs, because nothing shows that a node is slow once it has handed over its work.
func (p *Planner) observeCosts(now time.Time) {
	costs := make(map[nodeGame]measuredCost)
	for _, m := range p.facts.Cluster.Members {
		for _, r := range p.facts.Usage[m.Name].GetResources() {
			key := nodeGame{m.Name, r.Game}
			c := p.costs[key]
			if overstated := r.Game == "" && r.Busy < sharedFrom; working(r) && !overstated {
				if now.Sub(c.until) > memory {
					c.since = now
				}
				c.cost, c.until = r.Busy/r.Rate, now
			}
			if now.Sub(c.until) < costLasts {
				costs[key] = c
			}
		}
	}
	p.costs = costs
}

// Ready reports whether the planner has seen enough for its results to count.
func (p *Planner) Ready() bool { return p.observed >= warmUp }

// games returns the games of the reported resources, sorted.
func (f Facts) games() []string {
	games := make(map[string]bool)
	for _, m := range f.Cluster.Members {
		for _, r := range f.Usage[m.Name].GetResources() {
			games[r.Game] = true
		}
	}
	return slices.Sorted(maps.Keys(games))
}

// resource returns the resource that a node reports for a game, or nil.
func resource(u *linkpb.Usage, game string) *linkpb.Resource {
	for _, r := range u.GetResources() {
		if r.Game == game {
			return r
		}
	}
	return nil
}
