package admission

import (
	"math"
	"slices"
	"time"
)

// Rates and the burst are in tokens, see costs.
const (
	minRate   = 800  // per second, however slow moves are
	startRate = 3200 // per second, at the start of a crowd
	burst     = 512
	// desertedBurst replaces burst while nobody plays. It is finite because the first joins of a crowd become players a moment later.
	desertedBurst = 1000 * joinCost

	// period is the time between two adjustments of the rate, by one of these factors. It rises slowly beyond startRate, because the work
	// of a join follows its admission by some hundred milliseconds.
	period                   = 100 * time.Millisecond
	regain, speedUp, backOff = 1.06, 1.02, 0.7
	// headroom limits the rate to a multiple of the demand, so that the next crowd starts slowly too.
	headroom = 1.5
	// tolerated is the share of moves that may be slow, beyond the usual share. It is taken of at least minMoves.
	tolerated, minMoves = 0.05, 20
	// stalled is the latency of a move that has waited for a failed shard or worker. A crowd that causes such a wait delays most moves.
	stalled = time.Second
	// deserted is the time without a move after which nobody counts as playing.
	deserted = 10 * time.Second
)

// pace is a token bucket whose rate falls while moves are slower than usual, and rises while they are not. It is pure; times count from
// any fixed moment.
type pace struct {
	rate     float64 // tokens per second
	tokens   float64 // negative after a call that cost more than was left
	refilled time.Duration
	lastMove time.Duration
	usual    baseline

	began       time.Duration // of this period
	spent       float64       // tokens, in this period
	moves, slow int           // since the last verdict on them
	stuck       int           // of slow: those that have stalled
}

func newPace() pace { return pace{rate: startRate, tokens: desertedBurst, lastMove: -deserted} }

// observe records the latency of a move. crowded means that calls are waiting for admission.
func (p *pace) observe(now, took time.Duration, crowded bool) {
	p.adjust(now)
	p.lastMove = now
	var spacing time.Duration
	switch {
	case crowded && p.rate < startRate/2:
		spacing = throttledEvery
	case crowded:
		spacing = crowdedEvery
	}
	p.usual.add(now, took, spacing)
	p.moves++
	if took > p.usual.limit {
		p.slow++
	}
	if took >= stalled {
		p.stuck++
	}
}

// take reports whether a call may pass now, and charges for it. The rate is at least floor. Logins are free while nobody plays.
func (p *pace) take(now time.Duration, of class, cost, floor float64) bool {
	p.adjust(now)
	depth := float64(burst)
	if now-p.lastMove >= deserted {
		if of != join {
			return true
		}
		depth = desertedBurst
	}
	rate := max(p.rate, floor)
	p.tokens = min(p.tokens+rate*(now-p.refilled).Seconds(), max(depth, 2*rate*tick.Seconds()))
	p.refilled = now
	if p.tokens <= 0 {
		return false
	}
	p.tokens -= cost
	p.spent += cost
	return true
}

// adjust sets the rate once a period is over.
func (p *pace) adjust(now time.Duration) {
	elapsed := now - p.began
	if elapsed < period {
		return
	}
	periods := float64(elapsed / period)
	moves := float64(max(p.moves, minMoves))
	expected := p.usual.slowShare * moves
	slow := p.slow
	if 2*p.stuck <= p.moves {
		slow -= p.stuck
	}
	suffering := float64(slow) > expected+math.Sqrt(expected)+tolerated*moves // the root allows for chance
	switch {
	case suffering:
		p.rate = max(minRate, p.rate*backOff)
	case p.rate < startRate:
		p.rate = min(p.rate*math.Pow(regain, periods), startRate)
	default:
		p.rate = min(p.rate*math.Pow(speedUp, periods), max(startRate, headroom*p.spent/elapsed.Seconds()))
	}
	if suffering || p.moves >= minMoves {
		p.moves, p.slow, p.stuck = 0, 0, 0
	}
	p.began, p.spent = now, 0
}

const (
	// A move is slow if it takes slowFactor times the usual 90th percentile, within these bounds.
	slowFactor       = 1.5
	minSlow, maxSlow = 10 * time.Millisecond, 200 * time.Millisecond
	// remembered is the number of latencies that are usual; their percentile is computed again after each batch.
	remembered, batch = 512, 32
	// While calls are waiting, few latencies count as usual, and more of them at a low rate. A slowdown that lasts for seconds then has
	// another cause than the arrivals, and must not hold them back.
	crowdedEvery, throttledEvery = 100 * time.Millisecond, 20 * time.Millisecond
)

// baseline is the usual latency of moves, which depends on the disks, the network and the games.
type baseline struct {
	samples   [remembered]time.Duration
	count     int
	added     time.Duration // when the last sample was
	limit     time.Duration // beyond which a move is slow
	slowShare float64       // of the samples, such as those of a stalled shard or a slow script
}

// add records a latency, unless the previous one is more recent than spacing.
func (b *baseline) add(now, took, spacing time.Duration) {
	if b.count > 0 && now-b.added < spacing {
		return
	}
	b.samples[b.count%remembered], b.added = took, now
	b.count++
	if b.count > batch && b.count%batch != 0 {
		return
	}
	all := b.samples
	sorted := all[:min(b.count, remembered)]
	slices.Sort(sorted)
	p90 := sorted[len(sorted)*9/10]
	b.limit = min(max(minSlow, time.Duration(slowFactor*float64(p90))), maxSlow)
	fast, _ := slices.BinarySearch(sorted, b.limit+1)
	b.slowShare = 1 - float64(fast)/float64(len(sorted))
}
