// Package headroom balances the nodes by their load. From their reports it learns what each kind of table costs, and derives each
// node's share of new tables, the allowance at which newcomers wait, and the shards that should get another leader:
//
//	var p headroom.Planner
//	p.Observe(now, facts) // once a second
//	publish(p.Headroom())
//	if move := p.Move(now, cluster, atRest); move != nil && propose(move.Step) == nil {
//		p.Moved(now, move)
//	}
//
// The package is pure. It runs on the coordinator's leader alone, and only its integer results enter the log. Only
// node/membership and simulations import it.
package headroom

import (
	"cmp"
	"math"
	"slices"
	"time"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/ledger"
	"teahouse/node/coordinator/placement"
	"teahouse/pkg/cluster/link/linkpb"
)

const (
	// DefaultFull is the utilization from which a node takes no new tables. Above it, waits grow quickly.
	DefaultFull = 0.8
	// memory is the time constant of the averages, as in the nodes' reports, and the shortest lap.
	memory = 8 * time.Second
	// warmUp is how many observations a new planner needs to compare the nodes. Until then its predecessor's limits stay in force.
	warmUp = 6
)

// Facts is the cluster at one moment.
type Facts struct {
	Cluster placement.Cluster
	Leaders map[uint32]string        // by shard; "" = none
	Usage   map[string]*linkpb.Usage // by member; nil = no current report
	// Failed has the members that leave leaderships to others by themselves.
	Failed map[string]string
	// Tables counts a shard's live tables, confirmed or not. The planner also calls it between observations.
	Tables func(shard uint32) map[ledger.Kind]int
	// KindOf returns the kind of a live table, or false if there is no such table.
	KindOf func(table uint64) (ledger.Kind, bool)
	// Waiting counts the waiting players by the kind that they want, as ledger.Kind.Like takes it.
	Waiting map[ledger.Kind]int
	// InForce is the headroom in the coordinator's state. A new planner continues its accounts.
	InForce *coordpb.Headroom
	// Counting is set below cluster level 17, where the log has no prices and a limit is a number of tables.
	Counting bool
	// Full is the utilization that counts as full; 0 = DefaultFull.
	Full float64
}

// Planner holds what one leader of the coordinator knows. The zero value is ready.
type Planner struct {
	facts    Facts
	observed int
	succeeds bool // another planner has logged a headroom
	at       time.Time
	pools    []*pool // by game

	astray   map[uint32]time.Time // since when a shard's preferred leader could lead it, but does not
	hotSince map[nodeGame]time.Time
	moves    []moved // of the last shardRests, oldest first
}

type nodeGame struct{ node, game string }

// tick is one observation.
type tick struct {
	now     time.Time
	seconds float64 // since the previous one
	weight  float64 // in an average
}

func (t tick) average(mean *float64, value float64) { *mean += t.weight * (value - *mean) }

// Observe learns from the latest reports.
func (p *Planner) Observe(now time.Time, f Facts) {
	if p.observed == 0 {
		p.at, p.succeeds = now.Add(-time.Second), f.InForce != nil
		for _, b := range f.InForce.GetBudgets() {
			p.pool(b.Game).restore(b)
		}
	}
	p.observed++
	t := tick{now: now, seconds: min(now.Sub(p.at), memory).Seconds()}
	t.weight = max(1/float64(p.observed), 1-math.Exp(-t.seconds/memory.Seconds()))
	f.Full = cmp.Or(f.Full, DefaultFull)
	p.facts, p.at = f, now
	for _, m := range f.Cluster.Members {
		for _, r := range f.Usage[m.Name].GetResources() {
			p.pool(r.Game)
		}
	}
	p.pools = slices.DeleteFunc(p.pools, func(pl *pool) bool { return f.lacks(pl.game) })
	census := make(map[uint32]map[ledger.Kind]int)
	for _, s := range f.Cluster.Shards {
		census[s.ID] = f.Tables(s.ID)
	}
	p.moves = slices.DeleteFunc(p.moves, func(m moved) bool { return now.Sub(m.at) >= shardRests })
	p.noteAstray(now)
	for _, pl := range p.pools {
		pl.observe(t, f, census)
	}
	p.assign(now)
	p.noteHot(now)
}

// pool returns the pool of a game, which may be new.
func (p *Planner) pool(game string) *pool {
	i, found := slices.BinarySearchFunc(p.pools, game, func(pl *pool, game string) int { return cmp.Compare(pl.game, game) })
	if !found {
		p.pools = slices.Insert(p.pools, i, &pool{game: game, played: make(map[uint64]*table)})
	}
	return p.pools[i]
}

// Ready reports whether the planner's results count. Without a predecessor they do at once, because a crowd may be waiting.
func (p *Planner) Ready() bool {
	return p.observed >= warmUp || p.observed > 0 && !p.succeeds
}

// lacks reports whether all members say that they have no resource for a game.
func (f Facts) lacks(game string) bool {
	return !slices.ContainsFunc(f.Cluster.Members, func(m placement.Member) bool {
		return f.Usage[m.Name] == nil || resource(f.Usage[m.Name], game) != nil
	})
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
