package capacity

import (
	"cmp"
	"maps"
	"math"
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/ledger"
	"teahouse/pkg/cluster/ring"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
)

// Placer places live tables at one log time. A table counts from the moment at which it is in an outbox, long before its load shows.
type Placer struct {
	*Planner
	now      uint64
	line     func() []Queued
	loads    []ring.Load     // of shard i+1 at index i
	byWeight *coordpb.Budget // for games without a budget; without shares, all shards are equal
	books    map[*coordpb.Budget]*book
}

// Placer returns a placer that is valid until the topology changes. line returns the next table of each queue, oldest first.
func (p *Planner) Placer(now uint64, line func() []Queued) *Placer {
	pl := &Placer{
		Planner: p, now: now, line: line, loads: make([]ring.Load, len(p.Topology.Shards())),
		byWeight: new(coordpb.Budget), books: make(map[*coordpb.Budget]*book),
	}
	for i, sh := range p.Topology.Shards() {
		pl.loads[i] = p.LiveLoad(sh.ID(), now)
	}
	if p.Env.Allows(versions.Balancing) {
		pl.byWeight.Shares = p.Topology.Shares()
	}
	return pl
}

// Added must follow each table that is put into a shard's outbox.
func (p *Placer) Added(shard game.GroupID, kind ledger.Kind) {
	p.loads[shard-1] = p.LiveLoad(shard, p.now)
	for _, b := range p.books {
		b.add(shard, kind)
	}
}

// Census returns a new map of a shard's live tables, confirmed or not.
func (p *Planner) Census(shard game.GroupID) map[ledger.Kind]int {
	census := make(map[ledger.Kind]int)
	maps.Copy(census, p.Tables.Kinds(shard))
	for kind, tables := range p.Outboxes.Of(shard).Kinds() {
		census[kind] += tables
	}
	return census
}

// LiveTables counts a shard's live tables of a game, confirmed or not, or with "" all of them.
func (p *Planner) LiveTables(shard game.GroupID, name string) (n int) {
	if name == "" {
		return p.Tables.OnShard(shard) + p.Outboxes.Of(shard).Counts().Live
	}
	for kind, tables := range p.Census(shard) {
		if kind.Game == name {
			n += tables
		}
	}
	return n
}

func accepts(l ring.Load) bool { return !l.Refuses }

// Room says how many more tables the nodes have headroom for.
type Room struct {
	Tables int    // at most this many; math.MaxInt32 = no limit
	Budget string // with 0 tables: the game of the budget that is full

	loads []ring.Load
}

// Room returns the headroom for a table. If no shard accepts tables at all, a lack of headroom is not the reason, so there is no limit.
func (p *Placer) Room(w Want) Room {
	r := Room{Tables: math.MaxInt32, loads: p.loads}
	if !slices.ContainsFunc(p.loads, accepts) {
		return r
	}
	for _, budget := range []string{"", w.Kind.Game} {
		loads, room := p.book(p.Budgets.of(budget)).limit(w, r.loads)
		if room == 0 {
			return Room{Budget: budget}
		}
		r.Tables, r.loads = min(r.Tables, room), loads
	}
	return r
}

// Keeps reports whether a node is kept for an older table, so that a queue's younger tickets may have less room than its oldest.
func (p *Placer) Keeps(name string) bool {
	return p.book(p.Budgets.of("")).kept != nil || p.book(p.Budgets.of(name)).kept != nil
}

// Place chooses the shard of a table by a key; 0 = none takes it. If mayExceed is set, it ignores the limits once they leave no room.
func (p *Placer) Place(key uint64, w Want, mayExceed bool) game.GroupID {
	loads := p.Room(w).loads
	if loads == nil && !mayExceed {
		return 0
	}
	if loads == nil {
		loads = p.loads
	}
	b := p.book(cmp.Or(p.Budgets.of(w.Kind.Game), p.Budgets.of(""), p.byWeight))
	return p.place(key, b.belowShare(loads))
}
