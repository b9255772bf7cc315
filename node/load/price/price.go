// Package price learns from the nodes' reports what each kind of table costs, and how much work each shard holds:
//
//	var book price.Book // one for each term of the coordinator's leader
//	book.Learn(now, facts) // once a second
//	for _, pool := range book.Pools { ... }
//
// A price is what a table costs while its players are present. All other work is measured too, but sets no price. The package is pure.
package price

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
	// Memory is the time constant of the averages, as in the nodes' reports, and the shortest lap.
	Memory = 8 * time.Second
	// WarmUp is how many observations a new book needs to compare the nodes.
	WarmUp = 6
)

// Facts is the cluster at one moment.
type Facts struct {
	Cluster placement.Cluster
	Leaders map[uint32]string        // by shard; "" = none
	Usage   map[string]*linkpb.Usage // by member; nil = no current report
	// Tables counts a shard's live tables, confirmed or not.
	Tables func(shard uint32) map[ledger.Kind]int
	// KindOf returns the kind of a live table, or false if there is no such table.
	KindOf func(table uint64) (ledger.Kind, bool)
	// Offers reports whether players can still ask for a kind's queue and mode.
	Offers func(ledger.Kind) bool
	// InForce is the headroom in the coordinator's state. A new book continues its accounts.
	InForce *coordpb.Headroom
}

// Book holds what one leader of the coordinator has learned. The zero value is ready.
type Book struct {
	Pools []*Pool // by game

	observed int
	succeeds bool // another leader has logged a headroom
	at       time.Time
}

// tick is one observation.
type tick struct {
	now     time.Time
	seconds float64 // since the previous one
	weight  float64 // in an average
}

func (t tick) average(mean *float64, value float64) { *mean += t.weight * (value - *mean) }

// Learn takes in the latest reports.
func (b *Book) Learn(now time.Time, f Facts) {
	if b.observed == 0 {
		b.at, b.succeeds = now.Add(-time.Second), f.InForce != nil
		for _, budget := range f.InForce.GetBudgets() {
			b.pool(budget.Game).restore(now, budget)
		}
	}
	b.observed++
	t := tick{now: now, seconds: min(now.Sub(b.at), Memory).Seconds()}
	t.weight = max(1/float64(b.observed), 1-math.Exp(-t.seconds/Memory.Seconds()))
	b.at = now
	for _, m := range f.Cluster.Members {
		for _, r := range f.Usage[m.Name].GetResources() {
			b.pool(r.Game)
		}
	}
	b.Pools = slices.DeleteFunc(b.Pools, func(p *Pool) bool { return f.lacks(p.Game) })
	census := make(map[uint32]map[ledger.Kind]int)
	for _, s := range f.Cluster.Shards {
		census[s.ID] = f.Tables(s.ID)
	}
	for _, p := range b.Pools {
		p.observe(t, f, census)
	}
}

// pool returns the pool of a game, which may be new.
func (b *Book) pool(game string) *Pool {
	i, found := slices.BinarySearchFunc(b.Pools, game, func(p *Pool, game string) int { return cmp.Compare(p.Game, game) })
	if !found {
		b.Pools = slices.Insert(b.Pools, i, &Pool{Game: game, played: make(map[uint64]*table)})
	}
	return b.Pools[i]
}

// Ready reports whether the figures for nodes and shards count. Without a predecessor they do at once, because a crowd may be waiting.
func (b *Book) Ready() bool {
	return b.observed >= WarmUp || b.observed > 0 && !b.succeeds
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

// Units converts a load for the log.
func Units(load float64) uint32 { return uint32(min(math.Ceil(load*ledger.Node), math.MaxUint32)) }

// Load is the inverse of Units.
func Load[T uint32 | uint64](units T) float64 { return float64(units) / ledger.Node }
