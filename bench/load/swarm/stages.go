package swarm

import (
	"context"
	"fmt"
	"math"
	"time"

	"teahouse/bench/report"
)

// resizeEvery is how often a ramp adjusts the number of players.
const resizeEvery = 20 * time.Millisecond

// await conducts steady play, which began at s.steadySince, until its end. It returns the results of Config.Stages.
func (s *Swarm) await(ctx context.Context) (results []report.Stage) {
	if s.cfg.Stages == nil {
		length := s.cfg.Duration
		if s.cfg.UntilStop {
			length = math.MaxInt64
		}
		s.pause(ctx, length)
		return nil
	}
	from, began, planned := 0, s.steadySince, plannedStages(s.cfg.Stages)
	for i, stage := range s.cfg.Stages {
		forgetLine := s.turnout.excusing()
		whole := s.ramp(ctx, from, stage, began)
		if report.IsRamp(planned, i) {
			forgetLine()
		}
		figures, samples := s.measure()
		path := fmt.Sprintf("stages.%d.", i)
		s.meter.keep(path+"move_latency_ms", &samples.took)
		s.meter.keep(path+"match_wait_ms", &samples.waits)
		s.meter.keep(path+"login_latency_ms", &samples.logins)
		results = append(results, report.Stage{From: from, To: stage.Players, Interval: figures})
		if !whole {
			break
		}
		from, began = stage.Players, began.Add(stage.Length)
	}
	return results
}

// plannedStages returns stages as their results will describe them.
func plannedStages(stages []Stage) (all []report.Stage) {
	from := 0
	for _, stage := range stages {
		all = append(all, report.Stage{From: from, To: stage.Players, Interval: report.Interval{DurationS: stage.Length.Seconds()}})
		from = stage.Players
	}
	return all
}

// ramp changes the number of players linearly during a stage, and reports whether it has reached the stage's end.
func (s *Swarm) ramp(ctx context.Context, from int, stage Stage, began time.Time) bool {
	for passed := time.Since(began); passed < stage.Length; passed = time.Since(began) {
		change := float64(stage.Players-from) * float64(passed) / float64(stage.Length)
		s.Resize(from + int(math.Round(change)))
		if !s.pause(ctx, min(resizeEvery, stage.Length-passed)) {
			return false
		}
	}
	s.Resize(stage.Players)
	return true
}

// stageAt returns the number of the stage to which a time belongs, from 1, or 0 without stages.
func (s *Swarm) stageAt(at time.Time) int {
	if !closed(s.playing) {
		return 0
	}
	end := s.steadySince
	for i, stage := range s.cfg.Stages {
		end = end.Add(stage.Length)
		if at.Before(end) {
			return i + 1
		}
	}
	return len(s.cfg.Stages)
}

// pause waits for d, and reports whether steady play goes on.
func (s *Swarm) pause(ctx context.Context, d time.Duration) bool {
	select {
	case <-time.After(d):
		return true
	case <-s.ended:
	case <-ctx.Done():
	}
	return false
}
