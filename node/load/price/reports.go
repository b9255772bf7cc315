package price

import (
	"cmp"
	"slices"
	"time"

	"teahouse/node/coordinator/ledger"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

// outlier is the most that a node counts in the mean cost of a move, relative to the median node. A sick one must not make tables dear.
const outlier = 2

// table is a live table whose players have moved or sent a signal.
type table struct {
	kind   ledger.Kind
	pace   float64   // average moves per second
	since  time.Time // when it began to play
	paced  time.Time
	exists time.Time // when that was last checked
}

// reading is the work in one report of each node.
type reading struct {
	samples       map[ledger.Kind]sample // of the tables whose players are present
	live, matches map[uint32]float64     // by shard
}

func newReading() reading {
	return reading{make(map[ledger.Kind]sample), make(map[uint32]float64), make(map[uint32]float64)}
}

// read divides a node's report among the kinds, the shards and the node's other load. Setting a table up counts as other load, because
// it says nothing about play.
func (p *Pool) read(t tick, f Facts, n *Node, seen reading) {
	if n.Report == nil {
		return
	}
	other, each := n.Report.GetLatest(), max(1, n.Report.Each)
	var took, expected, moves float64
	for _, use := range n.Report.Tables {
		busy, moved := each*float64(use.Busy), each*float64(use.Moves)
		shard := uint32(game.TableID(use.Table).Shard())
		tb, first := p.table(t.now, f, use)
		if tb == nil && !acted(use) {
			continue
		}
		other -= busy
		if tb == nil {
			seen.matches[shard] += busy / n.Cost
			continue
		}
		work := busy / n.Cost * tb.paidPart(t, float64(use.Moves))
		seen.live[shard] += work
		if use.Unattended { // auto-play has a pace of its own
			continue
		}
		if first && p.Game == "" { // the same second may have set the table up, which costs a Go game more than many moves
			moved = 0
		}
		s := sample{work: work * t.seconds, moves: moved * t.seconds}
		if !first {
			s.laterWork = s.work
		}
		if moved > 0 {
			s.moveWork = busy / n.Cost * t.seconds
		}
		move := p.account(tb.kind).move
		if moved > 0 && move > 0 {
			took, expected, moves = took+busy, expected+moved*move, moves+moved
		}
		seen.add(tb.kind, s)
	}
	p.readSignals(t, f, resource(f.Usage[n.Name], ""), seen)
	t.average(&n.Other, other)
	if moves > 0 { // else they stay, because nothing shows that a node is slow once it has handed over its work
		kept := 1 - t.weight
		n.took, n.expected, n.moves = kept*n.took+took, kept*n.expected+expected, kept*n.moves+moves
	}
}

// readSignals counts the signals in the report on a node's shared resources. They cost workers nothing, but show that a table plays.
func (p *Pool) readSignals(t tick, f Facts, shared *linkpb.Resource, seen reading) {
	for _, use := range shared.GetTables() {
		if use.Signals == 0 || use.Unattended {
			continue
		}
		if tb, _ := p.table(t.now, f, use); tb != nil {
			seen.add(tb.kind, sample{signals: max(1, shared.Each) * float64(use.Signals) * t.seconds})
		}
	}
}

func (r reading) add(k ledger.Kind, s sample) {
	s.add(r.samples[k])
	r.samples[k] = s
}

func acted(use *linkpb.TableUse) bool { return use.Moves > 0 || use.Signals > 0 }

// table returns the live table of a report and whether it begins to play with it, or nil if it has not begun or is not live.
func (p *Pool) table(now time.Time, f Facts, use *linkpb.TableUse) (tb *table, first bool) {
	tb = p.played[use.Table]
	if tb != nil || !acted(use) {
		return tb, false
	}
	kind, live := f.KindOf(use.Table)
	if !live || !kind.In(p.Game) {
		return nil, false
	}
	p.played[use.Table] = &table{kind: kind, since: now, paced: now, exists: now}
	return p.played[use.Table], true
}

// paidPart records a table's moves per second, and returns the part of its work that it pays for.
func (tb *table) paidPart(t tick, moves float64) float64 {
	window := min(Memory.Seconds(), t.now.Sub(tb.since).Seconds()+t.seconds)
	fading := func(seconds float64) float64 { return max(0, 1-seconds/window) }
	tb.pace = tb.pace*fading(t.now.Sub(tb.paced).Seconds()) + moves*(1-fading(t.seconds))
	tb.paced = t.now
	return 1 / max(1, tb.pace/float64(tb.kind.Brisk()))
}

// countPlaying counts the tables that have begun to play.
func (p *Pool) countPlaying(now time.Time, f Facts) map[ledger.Kind]int {
	playing := make(map[ledger.Kind]int)
	for id, tb := range p.played {
		playing[tb.kind]++
		if now.Sub(tb.exists) < patience {
			continue
		}
		tb.exists = now
		if _, live := f.KindOf(id); !live {
			delete(p.played, id)
		}
	}
	return playing
}

// compareNodes sets each node's cost, relative to the mean of all moves. The shards' work then adds up to the nodes' load, whichever node
// leads them, so that a price keeps its meaning. The fewer moves a node has served, the more it counts as typical.
func (p *Pool) compareNodes(f Facts) {
	tables := make(map[string]int) // by leader
	for id, s := range p.Shards {
		tables[f.Leaders[id]] += s.Tables
	}
	measured := slices.DeleteFunc(slices.Clone(p.Nodes), func(n *Node) bool { return n.took == 0 })
	slowness := func(n *Node) float64 { return n.took / n.expected }
	slices.SortStableFunc(measured, func(a, b *Node) int { return cmp.Compare(slowness(a), slowness(b)) })
	var took, expected float64
	for _, n := range measured {
		if n.Report != nil && tables[n.Name] > 0 {
			took += n.expected * min(slowness(n), outlier*slowness(measured[(len(measured)-1)/2]))
			expected += n.expected
		}
	}
	if expected == 0 {
		return
	}
	for _, n := range measured {
		relative := slowness(n) / (took / expected)
		n.Cost = 1 + (relative-1)*min(1, n.moves/lapMoves)
	}
}
