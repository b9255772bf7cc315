package capacity

import (
	"math"
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/ledger"
	"teahouse/pkg/cluster/ring"
	"teahouse/pkg/game"
)

// Want is a table that players wait for.
type Want struct {
	Kind   ledger.Kind // as ledger.Kind.Like takes it
	Ticket uint64      // the oldest of its tickets
}

// Queued is the next table of a queue.
type Queued struct {
	Want
	Pairs func() bool // whether it lacks only room, and no players
}

// book is what the nodes' tables use of one budget. A budget from below level 17 has limits, against which each table costs 1.
type book struct {
	*coordpb.Budget
	prices  ledger.Prices
	counts  bool                // it has limits instead of allowances
	limited bool                // it has either
	kinds   map[ledger.Kind]int // the cluster's tables
	nodes   []node              // indexed like Shares

	// The oldest table that fits nowhere keeps the node with the most room, or cheaper tables would take whatever becomes free.
	kept    *node
	keptFor uint64 // its ticket
}

type node struct {
	*coordpb.Share
	tables          int
	used, allowance int64
}

// fits reports whether a node takes a table. An empty one takes even a table that needs more than it has.
func (n *node) fits(need int64) bool { return n.free() >= min(need, n.allowance) }
func (n *node) free() int64          { return n.allowance - n.used }

// book returns the book of a budget, which may be nil.
func (p *Placer) book(budget *coordpb.Budget) *book {
	if p.books[budget] == nil {
		p.books[budget] = p.newBook(budget)
	}
	return p.books[budget]
}

func (p *Placer) newBook(budget *coordpb.Budget) *book {
	b := &book{Budget: budget, prices: ledger.Read(budget), kinds: make(map[ledger.Kind]int)}
	for _, share := range budget.GetShares() {
		n := node{Share: share, allowance: math.MaxInt64}
		most := max(share.Limit, share.Allowance)
		if most != 0 {
			n.allowance, b.limited, b.counts = int64(most), true, share.Limit != 0
		}
		for _, id := range share.Shards {
			n.tables += p.LiveTables(game.GroupID(id), budget.Game)
		}
		n.used = int64(n.tables)
		b.nodes = append(b.nodes, n)
	}
	if b.limited && !b.counts {
		p.charge(b)
		p.keepNode(b)
	}
	return b
}

// charge sets what each node has used. The tables of a kind share its trial charges.
func (p *Placer) charge(b *book) {
	census := make([]map[ledger.Kind]int, len(p.loads))
	for i := range census {
		census[i] = p.Census(game.GroupID(i + 1))
		for kind, tables := range census[i] {
			if kind.In(b.Game) {
				b.kinds[kind] += tables
			}
		}
	}
	each := make(map[ledger.Kind]int64)
	for kind, tables := range b.kinds {
		each[kind] = int64(b.prices.Charge(kind, tables)) / int64(tables)
	}
	for i := range b.nodes {
		n := &b.nodes[i]
		n.used = 0
		for _, id := range n.Shards {
			for kind, tables := range census[id-1] {
				n.used += int64(tables) * each[kind]
			}
		}
	}
}

func (p *Placer) keepNode(b *book) {
	var roomiest *node
	open := b.open(p.loads)
	for _, n := range open {
		if roomiest == nil || n.free() > roomiest.free() {
			roomiest = n
		}
	}
	for _, w := range p.line() {
		need := b.need(w.Want)
		if w.Kind.In(b.Game) && !slices.ContainsFunc(open, func(n *node) bool { return n.fits(need) }) && w.Pairs() {
			b.kept, b.keptFor = roomiest, w.Ticket
			return
		}
	}
}

// need returns the room that a table needs. Its trial charge does not count, because a large table might never get to show its cost.
func (b *book) need(w Want) int64 { return max(1, int64(b.prices.Need(w.Kind))) }

// open returns the nodes with a shard that accepts tables.
func (b *book) open(loads []ring.Load) (open []*node) {
	for i := range b.nodes {
		if slices.ContainsFunc(b.nodes[i].Shards, func(id uint32) bool { return accepts(loads[id-1]) }) {
			open = append(open, &b.nodes[i])
		}
	}
	return open
}

func (b *book) add(shard game.GroupID, kind ledger.Kind) {
	if !kind.In(b.GetGame()) {
		return
	}
	charge := int64(b.prices.Charge(kind, b.kinds[kind]+1) - b.prices.Charge(kind, b.kinds[kind]))
	if b.counts {
		charge = 1
	}
	b.kinds[kind]++
	for i := range b.nodes {
		n := &b.nodes[i]
		if slices.Contains(n.Shards, uint32(shard)) {
			n.tables++
			n.used += charge
		}
	}
}

// limit returns loads with the shards that the budget closes marked as refusing, and how many more such tables it allows at most. A
// shard that has opened since the budget was made waits for the next one, or all waiting tables would go there.
func (b *book) limit(w Want, loads []ring.Load) (limited []ring.Load, room int) {
	if !b.limited {
		return loads, math.MaxInt32
	}
	limited = slices.Clone(loads)
	for i := range limited {
		limited[i].Refuses = true
	}
	need := b.need(w)
	for _, n := range b.open(loads) {
		yields := n == b.kept && w.Ticket > b.keptFor
		if yields || !n.fits(need) {
			continue
		}
		room = min(room+int(min(max(1, n.free()/need), math.MaxInt32)), math.MaxInt32)
		for _, id := range n.Shards {
			limited[id-1] = loads[id-1]
		}
	}
	return limited, room
}

// belowShare returns loads with the shards of the nodes that already have their share of the tables marked as refusing. It leaves at
// least one shard that accepts, if there was one.
func (b *book) belowShare(loads []ring.Load) []ring.Load {
	var tables, weights uint64
	for _, n := range b.open(loads) {
		tables += uint64(n.tables)
		weights += uint64(n.Weight)
	}
	below := slices.Clone(loads)
	for _, n := range b.nodes {
		if uint64(n.tables)*weights < (tables+1)*uint64(n.Weight) {
			continue
		}
		for _, id := range n.Shards {
			below[id-1].Refuses = true
		}
	}
	return below
}
