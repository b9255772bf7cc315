package price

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
	// keptLaps is how many laps of its own size it takes to replace a lap. A few tables therefore need very many.
	keptLaps = 12
	// The price is the highest that one in dearLaps of the kept laps has reached.
	dearLaps = 3
	// outgrown is the growth of a kind after which the lap in progress says too little about it.
	outgrown = 4
	// patience is the longest lap, and so the longest break or opening through which tables keep their whole charge.
	patience = 5 * time.Minute
	// caution multiplies an inherited price until the heir's own moves have been measured.
	caution = 2
)

// account learns what a kind of table costs. It measures in laps, each of which lasts until the tables have moved about once, and
// counts as much as it has tables. A break of any length is therefore only one cheap lap, and a short rush or the last few tables of
// an evening are too light to set the price. The price at most halves in a lap, because the tables that a lull lets in may stay for an
// hour.
type account struct {
	kind    ledger.Kind
	laps    []lap   // oldest first
	price   float64 // of a table
	proven  int     // the tables that have shown it
	move    float64 // the cost of one move per second; 0 = unknown
	untried bool    // all of these are a predecessor's
	open    sample  // the lap in progress
	used    time.Time

	tables  int                // in the cluster
	shards  map[uint32]int     // tables by shard
	average map[uint32]float64 // of shards, to compare with the measured work
}

// lap is the cost of a table, with the tables and the moves or signals that have shown it.
type lap struct {
	price     float64
	tables    int
	acts      float64 // at least 1
	later     int     // the tables of all later laps
	inherited bool
}

// sample is what the present players of a kind have done in some time. Work is a load times seconds.
type sample struct {
	seconds, moves, signals float64
	work, moveWork          float64 // what the tables pay for, and what their moves have really cost
	laterWork               float64 // the part of work that has followed a table's first move
	exposure                float64 // tables times seconds
	playExposure            float64 // the same for the tables that have begun to play
	playing                 int     // the tables that have begun to play; of a lap, at its start
}

func (s *sample) add(o sample) {
	s.seconds += o.seconds
	s.moves += o.moves
	s.signals += o.signals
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

// learn adds an observation. charge is what a table is charged now. If the nodes are behind, players move more slowly than they want
// to, so the price does not fall.
func (a *account) learn(s sample, charge float64, behind bool) {
	if a.acts() < lapMoves && s.playing > outgrown*a.open.playing {
		a.open = sample{playing: s.playing}
	}
	a.open.add(s)
	open := a.open
	complete := open.seconds >= Memory.Seconds() && a.acts() >= float64(max(lapMoves, min(a.tables, a.proven)))
	next := lap{price: open.price(), tables: s.playing, acts: max(1, a.acts())}
	if open.moves >= lapMoves && (complete || a.move == 0 || a.laps == nil || a.untried) {
		a.setMove(open.moveWork / open.moves)
	}
	switch {
	case complete:
	case open.seconds >= patience.Seconds(): // the tables may be abandoned
		a.laps, next.price, next.tables = nil, max(next.price, charge/2), a.tables
	default:
		return
	}
	if behind {
		next.price = max(next.price, a.price)
	}
	a.record(next)
	price, proven := a.known()
	if price < a.price { // the tables that this lets in must fit even at the old price
		price = a.price / (2 - price/a.price)
	}
	a.price, a.proven, a.untried = price, proven, false
	a.open = sample{playing: s.playing}
}

// acts counts what shows that the players of the lap in progress play. That is their moves, because signals go on during a break. Only
// a kind without a known move goes by its signals.
func (a *account) acts() float64 {
	if a.move == 0 {
		return a.open.moves + a.open.signals
	}
	return a.open.moves
}

// record adds a lap, and forgets those that enough tables have replaced.
func (a *account) record(next lap) {
	next.tables = max(1, next.tables)
	for i := range a.laps {
		a.laps[i].later += next.tables
	}
	a.laps = slices.DeleteFunc(a.laps, func(l lap) bool { return l.later >= keptLaps*l.tables })
	a.laps = append(a.laps, next)
}

// known returns the price, and the most tables of a kept lap. A lap is dear partly by chance, so the price is the mean of the laps
// within two standard errors of the one that sets it.
func (a *account) known() (price float64, proven int) {
	sets := a.dearLap()
	var acts float64
	for _, l := range a.laps {
		proven = max(proven, l.tables)
		if math.Abs(l.price-sets.price) <= 2*sets.price*math.Sqrt(1/l.acts+1/sets.acts) {
			price += l.price * l.acts
			acts += l.acts
		}
	}
	return price / acts, proven
}

// dearLap returns the dearest lap that, with those above it, has one in dearLaps of all the laps' tables.
func (a *account) dearLap() lap {
	laps := slices.SortedStableFunc(slices.Values(a.laps), func(x, y lap) int { return cmp.Compare(y.price, x.price) })
	all := 0
	for _, l := range laps {
		all += l.tables
	}
	i := 0
	for above := laps[0].tables; dearLaps*above < all; above += laps[i].tables {
		i++
	}
	return laps[i]
}

// adopt starts from a price that this account has not measured itself. It stands against cheaper laps for as long as a measured one.
func (a *account) adopt(price, move float64, proven int, inherited bool) {
	a.price, a.move, a.proven, a.untried = price, move, proven, inherited
	if proven > 0 {
		one := lap{price: price, tables: proven, acts: float64(max(lapMoves, proven)), inherited: inherited}
		a.laps = slices.Repeat([]lap{one}, keptLaps/dearLaps)
	}
}

// setMove records the cost of a move. An heir's players keep their pace, so the price that it has inherited follows that cost.
func (a *account) setMove(move float64) {
	for i, l := range a.laps {
		if l.inherited && a.move > 0 {
			a.laps[i].price *= move / a.move
		}
	}
	if a.untried {
		a.price = a.laps[0].price
	}
	a.move, a.untried = move, false
}

// message returns the account for the log. An untried one vouches for no table, so all pay the trial charge, which Move sets.
func (a *account) message() *coordpb.Account {
	m := a.kind.Account()
	m.Price, m.Move, m.Proven = Units(a.price), Units(a.move), uint32(a.proven)
	if a.untried {
		m.Move, m.Proven = max(1, Units(caution*a.price/float64(a.kind.Brisk()))), 0
	}
	return m
}
