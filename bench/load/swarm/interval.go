package swarm

import (
	"sync"
	"time"

	"teahouse/bench/report"
)

// tally holds the measurements of a part of a run: an interval, or a lane.
type tally struct {
	moves, refused      int
	took, waits, logins report.Latency
}

// stopwatch is the start of the current interval.
type stopwatch struct {
	mu      sync.Mutex
	since   time.Time
	hands   int
	used    report.CPU // CPU seconds
	sampled time.Time  // when used was read
}

// Measure returns the figures since its last call, or since steady play began. A swarm with Config.Stages calls it itself.
func (s *Swarm) Measure() report.Interval {
	figures, _ := s.measure()
	return figures
}

func (s *Swarm) measure() (report.Interval, *tally) {
	w := &s.stopwatch
	w.mu.Lock()
	defer w.mu.Unlock()
	now, hands, t := time.Now(), s.handsSeen(), s.meter.endInterval()
	r := report.Interval{
		DurationS: now.Sub(w.since).Seconds(), Wanted: s.crew.size(), Players: int(s.meter.players.Load()),
		MovesAcked: t.moves, Hands: hands - w.hands, Refused: t.refused, LagMS: s.lag.end(&s.lag.interval), LoginMS: t.logins.Millis(),
	}
	r.Playing, _ = s.seats()
	for _, p := range s.players {
		if waited, waiting := p.seating.waited(now); waiting {
			r.Waiting++
			t.waits.Record(waited)
		}
		if p.moving.Load() != 0 {
			t.took.Record(max(0, now.Sub(s.made)-time.Duration(p.movedAt.Load())))
		}
	}
	r.MovesPerS, r.MoveLatencyMS, r.MatchWaitMS = perSecond(t.moves, r.DurationS), t.took.Millis(), t.waits.Millis()
	used, sampled := s.cpu.total()
	if seconds := sampled.Sub(w.sampled).Seconds(); seconds > 0 {
		cores := func(after, before float64) float64 { return max(0, after-before) / seconds }
		r.Cores = report.CPU{Gateway: cores(used.Gateway, w.used.Gateway), Nodes: cores(used.Nodes, w.used.Nodes), Swarm: cores(used.Swarm, w.used.Swarm)}
	}
	s.effort.interval.sampleScript(s.script)
	r.Signals, r.Slowdown = s.signals.endInterval(r.DurationS), s.effort.interval.moves.end()
	r.InLine, r.Spare, r.Effort = s.turnout.endInterval(), s.spare(r.Wanted), s.effort.interval.end(r.Cores.Swarm)
	w.since, w.hands, w.used, w.sampled = now, hands, used, sampled
	return r, t
}

// waiting counts the players who wait for a table.
func (s *Swarm) waiting(now time.Time) (n int) {
	for _, p := range s.players {
		if _, waits := p.seating.waited(now); waits {
			n++
		}
	}
	return n
}
