package capacity

import (
	"cmp"
	"math"
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/game"
	"teahouse/pkg/ring"
	"teahouse/pkg/versions"
)

// Placer places live tables at one log time. A table counts from the moment at which it is in an outbox, long before its load shows.
type Placer struct {
	*Planner
	now      uint64
	loads    []ring.Load      // of shard i+1 at index i
	byWeight []*coordpb.Share // for games without a budget; nil = all shards are equal
}

// Placer returns a placer that is valid until the topology changes.
func (p *Planner) Placer(now uint64) *Placer {
	pl := &Placer{Planner: p, now: now, loads: make([]ring.Load, len(p.Topology.Shards()))}
	for i, sh := range p.Topology.Shards() {
		pl.loads[i] = p.LiveLoad(sh.ID(), now)
	}
	if p.Env.Allows(versions.Balancing) {
		pl.byWeight = p.Topology.Shares()
	}
	return pl
}

// Added must follow each table that is put into a shard's outbox.
func (p *Placer) Added(shard game.GroupID) { p.loads[shard-1] = p.LiveLoad(shard, p.now) }

// LiveTables counts a shard's live tables of a game, confirmed or not, or with "" all of them.
func (p *Planner) LiveTables(shard game.GroupID, name string) int {
	box := p.Outboxes.Of(shard)
	if name == "" {
		return p.Tables.OnShard(shard) + box.Counts().Live
	}
	return p.Tables.OfGame(shard, name) + box.OfGame(name)
}

func (p *Placer) tablesOf(share *coordpb.Share, name string) (n int) {
	for _, id := range share.Shards {
		n += p.LiveTables(game.GroupID(id), name)
	}
	return n
}

func accepts(l ring.Load) bool { return !l.Refuses }

func (p *Placer) takesTables(share *coordpb.Share, loads []ring.Load) bool {
	return slices.ContainsFunc(share.Shards, func(id uint32) bool { return accepts(loads[id-1]) })
}

// limit returns loads with the shards that a budget closes marked as refusing, and how many more tables it allows. A shard that has
// opened since the budget was made waits for the next one, or all waiting tables would go there.
func (p *Placer) limit(b *coordpb.Budget, loads []ring.Load) (limited []ring.Load, room int) {
	if !slices.ContainsFunc(b.GetShares(), func(s *coordpb.Share) bool { return s.Limit != 0 }) {
		return loads, math.MaxInt32
	}
	limited = slices.Clone(loads)
	for i := range limited {
		limited[i].Refuses = true
	}
	for _, share := range b.Shares {
		free := limit(share.Limit) - p.tablesOf(share, b.Game)
		if free <= 0 || !p.takesTables(share, loads) {
			continue
		}
		room = min(room+free, math.MaxInt32)
		for _, id := range share.Shards {
			limited[id-1] = loads[id-1]
		}
	}
	return limited, room
}

// Room says how many more tables of a game the nodes have headroom for.
type Room struct {
	Tables int    // at most this many; math.MaxInt32 = no limit
	Budget string // with 0 tables: the game of the budget that is full

	loads []ring.Load
}

// Room returns the headroom for a game. If no shard accepts tables at all, a lack of headroom is not the reason, so there is no limit.
func (p *Placer) Room(name string) Room {
	r := Room{Tables: math.MaxInt32, loads: p.loads}
	if !slices.ContainsFunc(p.loads, accepts) {
		return r
	}
	for _, budget := range []string{"", name} {
		loads, room := p.limit(p.Budgets.of(budget), r.loads)
		if room == 0 {
			return Room{Budget: budget}
		}
		r.Tables, r.loads = min(r.Tables, room), loads
	}
	return r
}

// Place chooses the shard of a table by a key; 0 = none takes it. If mayExceed is set, it ignores the limits once they leave no room.
func (p *Placer) Place(key uint64, name string, mayExceed bool) game.GroupID {
	loads := p.Room(name).loads
	if loads == nil && !mayExceed {
		return 0
	}
	if loads == nil {
		loads = p.loads
	}
	b := cmp.Or(p.Budgets.of(name), p.Budgets.of(""), &coordpb.Budget{Shares: p.byWeight})
	return p.place(key, p.belowShare(b, loads))
}

// belowShare returns loads with the shards of the nodes that already have their share of the tables marked as refusing. It leaves at
// least one shard that accepts, if there was one.
func (p *Placer) belowShare(b *coordpb.Budget, loads []ring.Load) []ring.Load {
	if len(b.Shares) == 0 {
		return loads
	}
	var tables, weights uint64
	for _, share := range b.Shares {
		if p.takesTables(share, loads) {
			tables += uint64(p.tablesOf(share, b.Game))
			weights += uint64(share.Weight)
		}
	}
	below := slices.Clone(loads)
	for _, share := range b.Shares {
		if uint64(p.tablesOf(share, b.Game))*weights < (tables+1)*uint64(share.Weight) {
			continue
		}
		for _, id := range share.Shards {
			below[id-1].Refuses = true
		}
	}
	return below
}
