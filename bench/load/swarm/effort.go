package swarm

import (
	"cmp"
	"runtime"
	"sync/atomic"
	"time"

	"teahouse/bench/report"
)

// unnoticed is the part of each move's wait that does not count against the pace, because even an idle cluster needs it.
const unnoticed = 10 * time.Millisecond

// turnTimes sums the time that players spend on their moves, and between the calls that a script asks for.
type turnTimes struct {
	deciding, whole atomic.Int64
	moves, wakes    paceSums

	// Owned by the goroutine that calls sampleScript.
	since  time.Time
	busy   time.Duration // playerScript.Busy at since
	script float64       // the workers' busy share of the period before since
	stack  string
}

// paceSums has the time that players were asked to wait, and the time that they waited beyond it.
type paceSums struct{ waits, asked, extra atomic.Int64 }

func (p *paceSums) add(asked, extra time.Duration) {
	p.waits.Add(1)
	p.asked.Add(int64(asked))
	p.extra.Add(int64(max(0, extra)))
}

// end returns the share of the asked pace that was lost since its last call, or 0 if there were too few waits to tell.
func (p *paceSums) end() float64 {
	const enough = 20
	asked, extra := p.asked.Swap(0), p.extra.Swap(0)
	if p.waits.Swap(0) < enough {
		return 0
	}
	return float64(extra) / float64(max(1, asked+extra))
}

// effortMeter measures the load generator's part in the players' time.
type effortMeter struct{ steady, interval turnTimes }

// moved records a move.
func (m *effortMeter) moved(t turn, sent, answered time.Time) {
	for _, sums := range [...]*turnTimes{&m.steady, &m.interval} {
		wanted := t.thought
		if wanted.Before(t.began) { // the call was due before the prompt came
			wanted = t.began
		}
		sums.deciding.Add(int64(sent.Sub(wanted)))
		sums.whole.Add(int64(answered.Sub(t.began)))
		if t.pace > 0 {
			sums.moves.add(t.pace, answered.Sub(wanted)-unnoticed)
		}
	}
}

// slept records the time after which a script has asked to be called, and by how much that could not be kept.
func (m *effortMeter) slept(asked, late time.Duration) {
	m.steady.wakes.add(asked, late)
	m.interval.wakes.add(asked, late)
}

// sampleScript ends a period of the player script's workers, and begins the next. pool may be nil.
func (t *turnTimes) sampleScript(pool playerScript) {
	if pool == nil {
		return
	}
	now, busy := time.Now(), pool.Busy()
	t.script, t.stack = min(1, float64(busy-t.busy)/float64(max(1, now.Sub(t.since)))), pool.Stack(t.since)
	t.since, t.busy = now, busy
}

// end returns the effort since its last call, given the cores that the load generator has used.
func (t *turnTimes) end(cores float64) report.Effort {
	deciding, whole := t.deciding.Swap(0), t.whole.Swap(0)
	return report.Effort{
		Busy: min(1, cores/float64(runtime.GOMAXPROCS(0))), Deciding: min(1, float64(deciding)/float64(max(1, whole))),
		Script: t.script, Stack: t.stack, Late: t.wakes.end(),
	}
}

// judgeGenerator adds the load generator's share to a summary that has its rate and CPU times. A stage counts by itself, because a peak
// is a small part of the run.
func (s *Swarm) judgeGenerator(sum *report.Summary) {
	if s.cfg.Dial != nil { // a simulation runs on fake time
		return
	}
	steady := &sum.Phases.Steady
	steady.Effort = s.effort.steady.end(s.cpu.self.Seconds() / max(sum.DurationS, 1e-3))
	sum.Slowdown = s.effort.steady.moves.end()
	parts := []report.Phase{sum.Signals.Slowest(*steady)}
	for _, stage := range sum.Stages {
		parts = append(parts, stage.Phase())
	}
	pace := s.cfg.Pace
	if s.cfg.Rate > 0 {
		pace = 0 // it has no think time to compare the lag with
	}
	sum.LoadKept = true
	for _, part := range parts {
		sum.GeneratorShare = max(sum.GeneratorShare, part.GeneratorShare())
		sum.GeneratorShort = sum.GeneratorShort || part.Starved()
		sum.ScriptLimit = cmp.Or(sum.ScriptLimit, part.Effort.ScriptLimit())
		sum.LoadKept = sum.LoadKept && !part.HeldBack(pace)
	}
}
