// Package capacity decides which shard takes a new table or match, and which matches should move. It owns the budgets of live
// tables, and reads the topology, the outboxes and the counts of the other parts.
package capacity

import (
	"cmp"
	"math"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/ledger"
	"teahouse/node/coordinator/state/internal/env"
	"teahouse/node/coordinator/state/internal/outbox"
	"teahouse/node/coordinator/state/internal/topology"
	"teahouse/pkg/cluster/ring"
	"teahouse/pkg/game"
)

// Counter counts tables or matches.
type Counter interface {
	Len() int
	OnShard(game.GroupID) int
}

// Planner reads the load of the shards.
type Planner struct {
	Env      *env.Env
	Topology interface {
		Shards() []*topology.Shard
		Shard(game.GroupID) *topology.Shard
		Stalled(game.GroupID) bool
		Held() bool
		Shares() []*coordpb.Share
	}
	Outboxes interface {
		Of(game.GroupID) *outbox.Outbox
		Live() int
	}
	Tables interface {
		Counter
		Kinds(game.GroupID) map[ledger.Kind]int
	}
	Matches   Counter
	Transfers interface {
		Leveling() bool
		Involves(game.GroupID) bool
	}
	Budgets Budgets
}

// Accepts reports whether a shard is open and responsive. New tables go to other shards while it is stalled, or its oldest outbox
// item has had no answer for too long.
func (p *Planner) Accepts(id game.GroupID, now uint64) bool {
	open := p.Topology.Shard(id).State() == coordpb.Shard_OPEN
	return open && !p.Outboxes.Of(id).Stuck(now) && !p.Topology.Stalled(id)
}

// Load returns how many tables a shard has or is about to get, and how many of them are correspondence matches.
func (p *Planner) Load(id game.GroupID) (tables, matches int) {
	matches = p.Matches.OnShard(id)
	return p.Tables.OnShard(id) + p.Outboxes.Of(id).Counts().Live + matches, matches
}

// LiveLoad counts a shard's live tables, confirmed or not, and says whether it takes another.
func (p *Planner) LiveLoad(id game.GroupID, now uint64) ring.Load {
	box := p.Outboxes.Of(id)
	pending := box.Counts().Live
	refuses := !p.Accepts(id, now) || now < box.Pauses().Live || pending >= int(p.Env.Settings().GetMaxPending())
	return ring.Load{Shard: uint32(id), Tables: uint32(p.Tables.OnShard(id) + pending), Refuses: refuses}
}

// place chooses a shard by a key and the loads; 0 = none takes a table.
func (p *Planner) place(key uint64, loads []ring.Load) game.GroupID {
	if id, ok := ring.Place(key, loads, p.Env.Settings().GetSlackPercent()); ok {
		return game.GroupID(id)
	}
	return 0
}

// TakesTable reports whether any shard takes a live table. If not, next is the log time at which a pause ends; 0 = never.
func (p *Planner) TakesTable(now uint64) (takes bool, next uint64) {
	for _, sh := range p.Topology.Shards() {
		if !p.LiveLoad(sh.ID(), now).Refuses {
			return true, 0
		}
		if until := p.Outboxes.Of(sh.ID()).Pauses().Live; until > now {
			next = env.Earlier(next, until)
		}
	}
	return false, next
}

// FreeTables returns how many more live tables the cluster may have.
func (p *Planner) FreeTables() int {
	most := int(p.Env.Settings().GetMaxTables())
	if most == 0 { // there is no limit below cluster level 3
		return math.MaxInt
	}
	return max(0, most-p.Tables.Len()-p.Outboxes.Live())
}

// FreeArrivals returns how many more arrivals a shard's outbox takes.
func (p *Planner) FreeArrivals(id game.GroupID) int {
	if p.Topology.Stalled(id) {
		return 0
	}
	return int(p.Env.Settings().GetMaxPending()) - p.Outboxes.Of(id).Counts().Arrivals
}

// limit converts a configured limit on matches, where 0 means unlimited.
func limit(n uint32) int { return int(cmp.Or(n, math.MaxInt32)) }

// FreeMatches returns how many more correspondence matches the cluster may have.
func (p *Planner) FreeMatches() int {
	onShards, anyOpen := 0, false
	for _, sh := range p.Topology.Shards() {
		if sh.State() == coordpb.Shard_OPEN {
			onShards, anyOpen = onShards+p.vacancies(sh, math.MaxInt32), true
		}
	}
	inCluster := max(0, limit(p.Env.Settings().GetMaxMatches())-p.Matches.Len())
	if !anyOpen {
		return inCluster
	}
	return min(inCluster, onShards)
}

// ShardsFull reports whether every open shard is at its limit of matches, or has just refused one at its limit in bytes.
func (p *Planner) ShardsFull() (full bool) {
	for _, sh := range p.Topology.Shards() {
		if sh.State() != coordpb.Shard_OPEN {
			continue
		}
		if p.Env.Now() >= p.Outboxes.Of(sh.ID()).Pauses().Full && p.vacancies(sh, math.MaxInt32) > 0 {
			return false
		}
		full = true
	}
	return full
}

// PlaceMatch chooses the shard of a new match, by the shards' matches alone; 0 = none takes it now.
func (p *Planner) PlaceMatch(key, now uint64) game.GroupID {
	return p.placeMatch(key, now, limit(p.Env.Settings().GetMaxShardMatches()))
}

// PlaceRestore is PlaceMatch without the shards' limit on matches.
func (p *Planner) PlaceRestore(key, now uint64) game.GroupID {
	return p.placeMatch(key, now, math.MaxInt)
}

func (p *Planner) placeMatch(key, now uint64, most int) game.GroupID {
	loads := make([]ring.Load, len(p.Topology.Shards()))
	for i, sh := range p.Topology.Shards() {
		id := sh.ID()
		matches := p.Matches.OnShard(id)
		// Matches may use only part of an outbox's length, so that live tables do not wait behind a burst of them.
		crowded := 2*p.Outboxes.Of(id).Counts().Matches >= int(p.Env.Settings().GetMaxPending())
		loads[i] = ring.Load{Shard: uint32(id), Tables: uint32(matches), Refuses: matches >= most || crowded || !p.acceptsMatches(id, now)}
	}
	return p.place(key, loads)
}

func (p *Planner) acceptsMatches(id game.GroupID, now uint64) bool {
	return p.Accepts(id, now) && now >= p.Outboxes.Of(id).Pauses().Matches
}
