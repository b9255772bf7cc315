package admission

import (
	"maps"
	"slices"
	"time"

	"teahouse/pkg/game"
)

const (
	// period is the time between two adjustments of the limits, and backOff the factor of a decrease.
	period, backOff = 100 * time.Millisecond, 0.7
	// maxLimit is as many calls as the coordinator puts into one log entry.
	maxLimit = 1024
	// A limit up to safeLimit is lowered only for slow moves, not for slow admitted calls. Those may be slow or hang because of the
	// database or an identity provider, and admitting fewer would not help.
	safeLimit = 256
	// callTarget is the target latency of admitted calls. Beyond it, admitting more would only lengthen the queues in the cluster.
	callTarget = 500 * time.Millisecond
	// engagedTarget replaces callTarget for the resumes of players with a table, a ticket or a room. Their turn timers run while they wait,
	// so their calls must keep flowing even to a slow cluster. It is well below the timeout of a call.
	engagedTarget = 3 * time.Second
	// The target for moves is tolerance times their usual latency, clamped to the range below. The minimum allows for a node's
	// commit interval.
	tolerance                    = 1.5
	minMoveTarget, maxMoveTarget = 22 * time.Millisecond, 300 * time.Millisecond
	// A limit returns to its initial size after this long without a waiting call, so that the next burst of calls starts slowly too.
	idle = time.Second
	// deserted is the time without a move after which the gate assumes that no player is playing.
	deserted = 10 * time.Second
)

// load is a latency compared with its target.
type load int

const (
	light load = iota // at most a quarter of the target
	moderate
	heavy // above the target
)

func loadOf(latency, target time.Duration) load {
	switch {
	case latency > target:
		return heavy
	case latency > target/4:
		return moderate
	}
	return light
}

// pace limits the unanswered calls of each class as TCP limits its window, by additive increase and multiplicative decrease (AIMD),
// with latency as the sign of congestion. Under light load a limit doubles (slow start). Under moderate load it rises by a step that
// grows with the time since the last decrease, as in H-TCP, so that it is gentle near the capacity and still finds a large one.
//
// It reads no clock: callers pass times as durations since any fixed moment.
type pace struct {
	limits   [classes]limit
	began    time.Duration                  // start of the current period
	slowest  map[game.GroupID]time.Duration // each shard's slowest move in this period
	lastMove time.Duration
	usual    time.Duration // latency of moves outside bursts of arrivals; depends on the disks, the network and the games
}

// limit is the concurrency limit of one class.
type limit struct {
	// immutable
	least, start float64
	target       time.Duration // target latency of the class's calls

	size     float64
	step     float64       // size of the last additive increase
	open     int           // calls admitted and not answered yet
	lastFull time.Duration // when a call last found no room
	// fastest is the lowest latency of a successful call in this period; 0 = none. It is a sign of queueing in the cluster, which
	// delays every call, whereas slow work such as hashing a password delays only some.
	fastest    time.Duration
	overflowed bool // the cluster has had no room for a call in this period
}

func newPace() pace {
	between := func(least, start float64, target time.Duration) limit {
		return limit{least: least, start: start, target: target, size: start, lastFull: -idle}
	}
	return pace{
		limits: [classes]limit{
			engaged: between(safeLimit, safeLimit, engagedTarget), login: between(16, 64, callTarget), join: between(8, 32, callTarget),
		},
		slowest: make(map[game.GroupID]time.Duration), lastMove: -deserted,
	}
}

// hasRoom reports whether another call of a class may be admitted.
func (p *pace) hasRoom(now time.Duration, of class) bool {
	p.adjust(now)
	l := &p.limits[of]
	if l.open < int(l.size) {
		return true
	}
	l.lastFull = now
	return false
}

func (p *pace) admitted(of class) { p.limits[of].open++ }

// answered records the answer to an admitted call. It ignores the latency of a failure, which says nothing about queueing.
func (p *pace) answered(now time.Duration, of class, took time.Duration, succeeded bool) {
	p.adjust(now)
	l := &p.limits[of]
	l.open--
	fastest := l.fastest == 0 || took < l.fastest
	if succeeded && fastest {
		l.fastest = max(took, 1)
	}
}

// overflow records that the cluster has had no room for a call.
func (p *pace) overflow(of class) { p.limits[of].overflowed = true }

// moved records the latency of a move.
func (p *pace) moved(now time.Duration, shard game.GroupID, took time.Duration) {
	p.adjust(now)
	if now-p.lastMove >= deserted {
		p.usual = maxMoveTarget // the cluster was idle, so there is no earlier latency to preserve
	}
	p.lastMove = now
	p.slowest[shard] = max(p.slowest[shard], took)
}

// adjust sets the limits once a period is over.
func (p *pace) adjust(now time.Duration) {
	if now-p.began < period {
		return
	}
	moves := p.judgeMoves(now)
	p.limits[engaged].adjust(p.began, now, light) // ignores slow moves: a locked-out player is worse off than a delayed one
	p.limits[login].adjust(p.began, now, moves)
	p.limits[join].adjust(p.began, now, moves)
	p.began = now
	clear(p.slowest)
}

// judgeMoves classifies this period's move latency. It disregards the slowest third of the shards, because a burst of arrivals
// slows all shards and a failure only some.
func (p *pace) judgeMoves(now time.Duration) load {
	switch {
	case now-p.lastMove >= deserted:
		return light
	case len(p.slowest) == 0:
		return moderate
	}
	shards := slices.Sorted(maps.Values(p.slowest))
	latency := shards[(len(shards)-1)*2/3]
	p.learn(now, latency)
	target := time.Duration(tolerance * float64(p.usual))
	return loadOf(latency, min(max(target, minMoveTarget), maxMoveTarget))
}

// learn updates the usual latency of moves. It skips the sample if calls have recently filled a limit that is above twice its minimum,
// because those calls may be what slows the moves. The estimate falls in about a second and rises in about six, so that a slow disk
// becomes usual and a growing overload does not.
func (p *pace) learn(now, latency time.Duration) {
	for _, l := range p.limits {
		if now-l.lastFull < idle && l.size > 2*l.least {
			return
		}
	}
	change := min(latency, maxMoveTarget) - p.usual
	if change < 0 {
		p.usual += change / 8
	} else {
		p.usual += change / 64
	}
}

// adjust resizes the limit at the end of a period, from the latency of its own calls and that of moves.
func (l *limit) adjust(began, now time.Duration, moves load) {
	answered, calls := l.fastest != 0, loadOf(l.fastest, l.target)
	if l.overflowed {
		calls = heavy
	}
	l.fastest, l.overflowed = 0, false
	switch {
	case answered && moves == heavy:
		l.size, l.step = max(l.size*backOff, l.least), 0
	case calls == heavy && l.size > safeLimit:
		l.size, l.step = max(l.size*backOff, safeLimit), 0
	case now-l.lastFull >= idle:
		l.size, l.step = l.start, 0
	case l.lastFull < began: // the limit was not reached in this period, so do not raise it
	case !answered && l.size >= safeLimit:
	case answered && max(moves, calls) == light:
		l.size = min(2*l.size, maxLimit)
	default:
		l.step++
		l.size = min(l.size+l.step, maxLimit)
	}
}
