package swarm

import (
	"context"
	"math"
	"slices"
	"sync"
	"sync/atomic"
	"time"
)

const (
	releaseEvery = 10 * time.Millisecond
	adjustEvery  = 100 * time.Millisecond
	// slack is the latency above steady play's p90 that still counts as normal. It exceeds the delay of group commit.
	slack = 50 * time.Millisecond

	defaultGrace = time.Minute
	maxWindDown  = 30 * time.Minute // time limit if Config.Grace is 0
)

// throttle finds the move rate of a wind-down with Config.Hurry, in the manner of congestion control: it starts at the rate of steady play,
// grows while latency stays normal, and halves when it does not.
type throttle struct {
	floor, rate float64 // moves a second
	backedOff   bool
}

// adjust takes one interval's moves, how many of them were slow, and whether players were waiting for the throttle.
func (t *throttle) adjust(moves, slow int64, limiting bool) {
	switch {
	case slow*5 > moves:
		t.rate, t.backedOff = max(t.floor, t.rate/2), true
	case !limiting: // no player waited for the throttle, so nothing shows that the current rate is safe
	case t.backedOff:
		t.rate += 10
	default:
		t.rate += 20 + t.rate/25
	}
}

// pacer keeps the move rate up during the wind-down: as tables finish, it lets the remaining players cut their think time short.
type pacer struct {
	permits  chan struct{} // one for each move that may be made now
	thinking atomic.Int64  // number of players that are thinking now
	unpaced  atomic.Int64  // moves made without a permit, because their think time was over

	slowAbove      atomic.Int64 // latency above which a move counts as slow, in nanoseconds
	answered, slow atomic.Int64 // moves since the last adjustment

	mu             sync.Mutex
	moves, seconds float64 // decaying sums over steady play; see note
}

// memory is the time constant of the recent move rate.
const memory = 3 * time.Second

// note adds a step of steady play to the recent move rate.
func (p *pacer) note(moves int, length time.Duration) {
	p.mu.Lock()
	defer p.mu.Unlock()
	kept := math.Exp(-length.Seconds() / memory.Seconds())
	p.moves, p.seconds = p.moves*kept+float64(moves), p.seconds*kept+length.Seconds()
}

// atMostRecent limits a move rate to the recent one, which is lower if players have left.
func (p *pacer) atMostRecent(rate float64) float64 {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.seconds == 0 {
		return rate
	}
	return min(rate, p.moves/p.seconds)
}

// wait sleeps for the think time d, unless a permit to move early arrives first. It reports whether all of d has passed.
func (p *pacer) wait(ctx context.Context, d time.Duration) bool {
	p.thinking.Add(1)
	defer p.thinking.Add(-1)
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-timer.C:
		p.unpaced.Add(1)
		return true
	case <-p.permits:
	case <-ctx.Done():
	}
	return false
}

func (p *pacer) observe(took time.Duration) {
	p.answered.Add(1)
	if int64(took) > p.slowAbove.Load() {
		p.slow.Add(1)
	}
}

// release tops the unused permits up to n. It does not add n, because unused permits would then build up into a burst.
func (p *pacer) release(n int) {
	for range min(n, cap(p.permits)) - len(p.permits) {
		p.permits <- struct{}{}
	}
}

// windDown paces the players who finish their rounds, given the move rate and p90 latency of steady play. It returns when ctx
// ends or the grace is used up. The default grace does not run while the swarm itself holds moves back, or while a table
// is in a timed phase, which no player can shorten. It always runs while a move has been unanswered for a second, so that it
// also ends the wind-down on a saturated machine.
func (s *Swarm) windDown(ctx context.Context, rate float64, p90 time.Duration) {
	limit := s.cfg.Grace
	if limit == 0 {
		limit = maxWindDown
	}
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	p, debt := &s.pacer, adjustEvery // debt is for how long moves beyond the rate are made up for
	if !s.cfg.Hurry {
		rate, debt = p.atMostRecent(rate), memory
	}
	t := throttle{floor: rate, rate: rate}
	p.slowAbove.Store(int64(p90 + slack))
	p.unpaced.Store(0)
	p.answered.Store(0)
	p.slow.Store(0)
	release, adjust := time.NewTicker(releaseEvery), time.NewTicker(adjustEvery)
	defer release.Stop()
	defer adjust.Stop()
	credit, adjusted := 0.0, time.Now()
	for waited := time.Duration(0); s.cfg.Grace > 0 || waited < defaultGrace; {
		select {
		case <-ctx.Done():
			return
		case <-release.C:
			credit = max(credit+t.rate*releaseEvery.Seconds()-float64(p.unpaced.Swap(0)), -t.rate*debt.Seconds())
			if n := int(credit); n > 0 {
				p.release(n)
				credit -= float64(n)
			}
		case <-adjust.C:
			limiting := p.thinking.Load() > 0
			if s.cfg.Hurry {
				overdue := s.overdue(p90 + slack)
				t.adjust(p.answered.Swap(0)+overdue, p.slow.Swap(0)+overdue, limiting)
			}
			now := time.Now()
			saturated := s.overdue(felt) > 0
			excused := !saturated && (limiting || s.inPhase())
			if !excused {
				waited += now.Sub(adjusted)
			}
			adjusted = now
		}
	}
}

func (s *Swarm) inPhase() bool {
	now := int64(time.Since(s.made))
	return slices.ContainsFunc(s.players, func(p *player) bool { return p.phaseEnd.Load() > now })
}

// overdue counts the moves that have been unanswered for longer than d.
func (s *Swarm) overdue(d time.Duration) (n int64) {
	before := int64(time.Since(s.made) - d)
	for _, p := range s.players {
		if p.moving.Load() != 0 && p.movedAt.Load() < before {
			n++
		}
	}
	return n
}
