package swarm

import (
	"runtime"
	"sync/atomic"
	"time"

	"teahouse/bench/report"
)

// turnTimes sums the time that players spend on their moves.
type turnTimes struct{ deciding, whole atomic.Int64 }

// effortMeter measures the load generator's part in the players' time.
type effortMeter struct{ steady, interval turnTimes }

// add records a move: the time to choose it, and the time from its prompt to its reply.
func (m *effortMeter) add(deciding, whole time.Duration) {
	for _, t := range [...]*turnTimes{&m.steady, &m.interval} {
		t.deciding.Add(int64(deciding))
		t.whole.Add(int64(whole))
	}
}

// end returns the effort since its last call, given the cores that the load generator has used.
func (t *turnTimes) end(cores float64) report.Effort {
	deciding, whole := t.deciding.Swap(0), t.whole.Swap(0)
	return report.Effort{Busy: min(1, cores/float64(runtime.GOMAXPROCS(0))), Deciding: min(1, float64(deciding)/float64(max(1, whole)))}
}

// judgeGenerator adds the load generator's share to a summary that has its rate and CPU times. A stage counts by itself, because a peak
// is a small part of the run.
func (s *Swarm) judgeGenerator(sum *report.Summary) {
	if s.cfg.Dial != nil { // a simulation runs on fake time
		return
	}
	steady := &sum.Phases.Steady
	steady.Effort = s.effort.steady.end(sum.CPUPerMove.Swarm * sum.MovesPerS / 1e6)
	parts := []report.Phase{*steady}
	for _, stage := range sum.Stages {
		parts = append(parts, report.Phase{MoveLatencyMS: stage.MoveLatencyMS, LagMS: stage.LagMS, Effort: stage.Effort})
	}
	pace := s.cfg.Pace
	if s.cfg.Rate > 0 {
		pace = 0 // it has no think time to compare the lag with
	}
	sum.LoadKept = true
	for _, part := range parts {
		sum.GeneratorShare = max(sum.GeneratorShare, part.GeneratorShare())
		sum.GeneratorShort = sum.GeneratorShort || part.Starved()
		sum.LoadKept = sum.LoadKept && !part.HeldBack(pace)
	}
}
