package headroom

import (
	"cmp"
	"math"
	"slices"
	"time"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/ledger"
)

const (
	// lapMoves is the number of moves from which their cost counts as known.
	lapMoves = 16
	// keptLaps is for how many laps a price stands.
	keptLaps = 8
	// outgrown is the growth of a kind after which its earlier tables say too little about it.
	outgrown = 4
	// patience is the longest lap, and so the longest break or opening through which tables keep their whole charge.
	patience = 5 * time.Minute
)

// account learns what a kind of table costs. It measures in laps, each of which lasts until the tables have moved about once. Its
// price is that of the dearest recent lap. A break of any length is therefore only one cheap lap, whereas slower play makes all of
// them cheap. It at most halves in a lap, because the tables that a lull lets in may stay for an hour.
type account struct {
	kind   ledger.Kind
	laps   []lap   // oldest first
	price  float64 // of a table
	proven int     // the tables that have shown it
	move   float64 // the cost of one move per second; 0 = unknown
	open   sample  // the lap in progress
	used   time.Time

	tables  int                // in the cluster
	shards  map[uint32]int     // tables by shard
	average map[uint32]float64 // of shards, to compare with the measured work
}

// lap is the cost of a table, with the tables and moves that have shown it.
type lap struct {
	price  float64
	tables int
	moves  float64 // at least 1
}

// sample is what a kind's tables have done in some time. Work is a load times seconds.
type sample struct {
	seconds, moves float64
	work, moveWork float64 // what the tables pay for, and what their moves have really cost
	laterWork      float64 // the part of work that has followed a table's first move
	exposure       float64 // tables times seconds
	playExposure   float64 // the same for the tables that have moved
	playing        int     // the tables that have moved; of a lap, at its start
}

func (s *sample) add(o sample) {
	s.seconds += o.seconds
	s.moves += o.moves
	s.work += o.work
	s.moveWork += o.moveWork
	s.laterWork += o.laterWork
	s.exposure += o.exposure
	s.playExposure += o.playExposure
}

// price returns the cost of a table. Tables that are still in their opening do not lower it.
func (s sample) price() float64 {
	return max(s.work/max(1, s.exposure), s.laterWork/max(1, s.playExposure))
}

// known returns the price, and the most tables of a recent lap. The dearest lap is dearest partly by chance, so the price is the mean
// of the laps within two standard errors of it.
func (a *account) known() (price float64, proven int) {
	dearest := slices.MaxFunc(a.laps, func(x, y lap) int { return cmp.Compare(x.price, y.price) })
	var moves float64
	for _, l := range a.laps {
		proven = max(proven, l.tables)
		if l.price >= dearest.price*(1-2*math.Sqrt(1/l.moves+1/dearest.moves)) {
			price += l.price * l.moves
			moves += l.moves
		}
	}
	return price / moves, proven
}

// learn adds an observation. charge is what a table is charged now. If the nodes are behind, players move more slowly than they want
// to, so the price does not fall.
func (a *account) learn(s sample, charge float64, behind bool) {
	if a.open.moves < lapMoves && s.playing > outgrown*a.open.playing {
		a.open = sample{playing: s.playing}
	}
	a.open.add(s)
	open := a.open
	complete := open.seconds >= memory.Seconds() && open.moves >= float64(max(lapMoves, min(a.tables, a.proven)))
	if open.moves >= lapMoves && (complete || a.laps == nil) {
		a.move = open.moveWork / open.moves
	}
	next := lap{open.price(), s.playing, max(1, open.moves)}
	switch {
	case complete:
		a.laps = slices.DeleteFunc(a.laps, func(l lap) bool { return outgrown*l.tables < next.tables })
	case open.seconds >= patience.Seconds(): // the tables may be abandoned
		a.laps, next = nil, lap{max(next.price, charge/2), a.tables, next.moves}
	default:
		return
	}
	if behind {
		next.price = max(next.price, a.price)
	}
	a.laps = append(a.laps[max(0, len(a.laps)+1-keptLaps):], next)
	price, proven := a.known()
	if price < a.price { // the tables that this lets in must fit even at the old price
		price = a.price / (2 - price/a.price)
	}
	a.price, a.proven = price, proven
	a.open = sample{playing: s.playing}
}

func (a *account) message() *coordpb.Account {
	m := a.kind.Account()
	m.Price, m.Move, m.Proven = units(a.price), units(a.move), uint32(a.proven)
	return m
}

// units converts a load for the log.
func units(load float64) uint32 { return uint32(min(math.Ceil(load*ledger.Node), math.MaxUint32)) }

// loadOf is the inverse of units.
func loadOf[T uint32 | uint64](units T) float64 { return float64(units) / ledger.Node }
