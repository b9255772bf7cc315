// Package find finds a cluster's capacity: the most players that it serves within a latency gate, and without a waiting line.
//
//	result, err := find.Run(ctx, find.Config{Swarm: swarm.Config{State: file, Pace: time.Second}})
//
// The search (search.go) and the diagnosis of the limit (limit.go) are pure; run.go connects them to a swarm. Only bench and
// bench/load/plan import the package.
package find

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"time"

	"teahouse/bench/report"
)

const (
	firstPlayers = 8
	// resolution is the gap between a load that held and one that failed at which the search stops narrowing.
	resolution = 0.08
	// leastRise is the growth of a step that is expected to reach the limit. It doubles whenever such a step holds, but only
	// once while a resource is full.
	leastRise = 0.15
	// A step at most triples the players while its latency is below calm of the gate, and otherwise at most doubles them.
	calm = 0.1
	// The latency is extrapolated from strained of the gate. From marginal, a step that held would often fail a longer measurement.
	strained, marginal = 0.25, 0.9
)

const (
	settle = 2 * time.Second
	// A step is measured for glance while it is far from a limit, and otherwise for look.
	glance, look = 5 * time.Second, 10 * time.Second
	// recovering is for how long a step is measured again while it improves, as it does when a backlog drains or admission widens.
	recovering = time.Minute
	// stalledLogins is the time without a login after which the remaining players count as locked out.
	stalledLogins = 15 * time.Second
	// patience bounds the waits for the first move, and for the next player to leave.
	patience = 3 * time.Minute
)

var (
	errNoMoves = fmt.Errorf("%w; or try a shorter --pace", report.ErrIdle)
	errStuck   = errors.New("the load could not be lowered, because the rounds did not end")
)

// rig is a swarm on a cluster.
type rig interface {
	// resize sets the number of players that should play. They log in or leave during the following calls of play.
	resize(players int)
	// play lets the time pass, and returns its measurements. An error ends the search.
	play(ctx context.Context, d time.Duration) (Step, error)
}

// search raises the load until it fails, narrows the range, and confirms the highest load that held.
type search struct {
	rig     rig
	gate    gate
	seats   int // the players are a multiple of it
	most    int
	confirm time.Duration
	judged  func(Step)

	steps  []Step
	held   []Step // by rising players; all below failed
	failed []Step // by falling players
}

// run searches until the last of s.held is confirmed, or even one table has failed.
func (s *search) run(ctx context.Context) error {
	if s.most < s.seats {
		return fmt.Errorf("--players must be at least %d, to fill a table", s.seats)
	}
	rise, doubted := leastRise, false
	for {
		var err error
		switch best := s.best(); {
		case len(s.steps) == 0:
			err = s.try(ctx, firstPlayers, glance)
		case len(s.failed) == 0 && best.Players < s.round(math.MaxInt32):
			limit, least := s.expectedLimit(), float64(best.Players)*(1+rise)
			most, length := 2*float64(best.Players), glance
			if s.gate.strain(best) < calm {
				most = 3 * float64(best.Players)
			}
			if limit < most {
				length = look
			}
			if limit < least && (rise == leastRise || best.Usage.busy() < best.Usage.fullAt()) {
				rise *= 2
			}
			err = s.try(ctx, max(best.Players+s.seats, int(min(max(limit, least), most))), length)
		case len(s.failed) > 0 && s.between() > 0:
			err = s.try(ctx, s.between(), look)
		case best.Players == 0:
			return nil
		case len(s.failed) > 0 && !doubted && !s.ceilingIsSure():
			// Nothing announced the failure, so it may have been a passing fault.
			doubted = true
			again := s.ceiling().Players
			s.failed = s.failed[:len(s.failed)-1]
			err = s.try(ctx, again, look)
		case len(s.failed) > 0 && s.gate.strain(best) >= marginal && float64(s.seats) <= resolution*float64(best.Players):
			return s.confirmFrom(ctx, s.round(int(float64(best.Players)*(1-resolution/2))))
		default:
			return s.confirmFrom(ctx, best.Players)
		}
		if err != nil {
			return err
		}
	}
}

// confirmFrom holds a load for s.confirm. Each time that this fails, it retreats further than the last time.
func (s *search) confirmFrom(ctx context.Context, players int) error {
	for retreat := resolution; ; retreat = min(0.5, 1.5*retreat) {
		if last(s.steps).Players != players || last(s.steps).Failure != "" {
			if err := s.try(ctx, players, glance); err != nil {
				return err
			}
		}
		if last(s.steps).Failure == "" {
			step, err := s.measure(ctx, s.confirm)
			if err != nil {
				return err
			}
			step.Confirms = true
			s.note(step)
			if step.Failure == "" {
				return nil
			}
		}
		if players == s.seats {
			return nil
		}
		players = s.round(int(float64(players) * (1 - retreat)))
	}
}

// try brings the swarm to a size, and judges it. A step fails when a second measurement is no better than the first, or at once if it
// is far beyond the gate with a full resource.
func (s *search) try(ctx context.Context, players int, length time.Duration) error {
	players = s.round(players)
	overloaded := s.gate.strain(last(s.steps)) > 3
	if err := s.reach(ctx, players); err != nil {
		return err
	}
	var before Step
	for spent := length; ; spent += length {
		step, err := s.measure(ctx, length)
		if err != nil {
			return err
		}
		improves := s.gate.strain(step) < 0.85*s.gate.strain(before) || step.InLine < 0.85*before.InLine
		draining := overloaded && spent <= 2*look // a backlog's oldest moves are answered last
		explained := !overloaded && s.gate.strain(step) > 1.5 && step.Usage.busy() >= step.Usage.fullAt()
		hopeful := !explained && (spent == length || improves || draining)
		if step.Failure == "" || !hopeful || spent >= recovering {
			s.note(step)
			return nil
		}
		before = step
	}
}

// reach waits until the swarm has a size, or its logins have stalled.
func (s *search) reach(ctx context.Context, players int) error {
	s.rig.resize(players)
	for nearest, stalled := math.MaxInt, time.Duration(0); ; stalled += time.Second {
		step, err := s.rig.play(ctx, time.Second)
		if err != nil {
			return err
		}
		surplus := step.Present - players
		if off := max(surplus, -surplus); off < nearest {
			nearest, stalled = off, 0
		}
		switch {
		case surplus == 0, surplus < 0 && stalled >= stalledLogins:
			_, err := s.rig.play(ctx, settle)
			return err
		case stalled >= patience:
			return errStuck
		}
	}
}

// measure judges the first period of a length with a move or a signal, or something failed.
func (s *search) measure(ctx context.Context, length time.Duration) (Step, error) {
	for spent := time.Duration(0); spent < patience; spent += length {
		step, err := s.rig.play(ctx, length)
		if err != nil {
			return step, err
		}
		step.Failure, step.generator = s.gate.judge(step)
		if step.Failure != "" || step.MovesPerS > 0 || step.Signals.Received > 0 {
			return step, nil
		}
	}
	return Step{}, errNoMoves
}

// note records a judged step. It overrides the earlier steps that it contradicts.
func (s *search) note(step Step) {
	s.steps = append(s.steps, step)
	s.held = slices.DeleteFunc(s.held, func(h Step) bool { return h.Players >= step.Players })
	s.failed = slices.DeleteFunc(s.failed, func(f Step) bool { return f.Players <= step.Players })
	if step.Failure == "" {
		s.held = append(s.held, step)
	} else {
		s.failed = append(s.failed, step)
	}
	if s.judged != nil {
		s.judged(step)
	}
}

// best returns the highest load that held, and ceiling the lowest that failed; zero = none.
func (s *search) best() Step    { return last(s.held) }
func (s *search) ceiling() Step { return last(s.failed) }

func last(steps []Step) Step {
	if len(steps) == 0 {
		return Step{}
	}
	return steps[len(steps)-1]
}

// round returns the whole tables within a number of players and within s.most, but at least one table.
func (s *search) round(players int) int { return max(1, min(players, s.most)/s.seats) * s.seats }

// between returns the next load between the best one and the ceiling, or 0 if the range is narrow enough. A cluster that kept players
// out has shown how many it takes; otherwise the range is halved.
func (s *search) between() int {
	low, ceiling := float64(s.best().Players), s.ceiling()
	high := float64(ceiling.Players)
	next := (low + high) / 2
	if ceiling.unplayed || ceiling.Present < ceiling.Players {
		next = min(float64(ceiling.Present), high-ceiling.InLine)
	}
	progresses := func() bool {
		return float64(s.round(int(next))) > (1+resolution/2)*low && s.round(int(next)) < ceiling.Players
	}
	if !progresses() && high > (1+leastRise)*low { // a long line may hide that there is more room
		next = max(low+float64(s.seats), (1+1.5*resolution)*low)
	}
	if !progresses() {
		return 0
	}
	return s.round(int(next))
}

// expectedLimit extrapolates the last two steps to the players at which a resource is full or the gate fails. In a queueing system,
// the utilization and the reciprocal of the latency are both linear in the load.
func (s *search) expectedLimit() float64 {
	limit := math.Inf(1)
	if len(s.held) < 2 {
		return limit
	}
	a, b := s.held[len(s.held)-2], s.best()
	reaches := func(from, to, goal float64) {
		if to > from {
			limit = min(limit, float64(b.Players)+(goal-to)/(to-from)*float64(b.Players-a.Players))
		}
	}
	reaches(a.Usage.busy(), b.Usage.busy(), b.Usage.fullAt())
	if s.gate.strain(b) >= strained {
		reaches(-1/s.gate.strain(a), -1/s.gate.strain(b), -1)
	}
	return limit
}

// ceilingIsSure reports whether the best step shows signs of the ceiling, another step has failed too, or the cluster has named a limit.
func (s *search) ceilingIsSure() bool {
	announced := s.gate.strain(s.best()) >= 0.5 || s.best().Usage.busy() >= s.best().Usage.saturated()
	return announced || len(s.failed) > 1 || diagnose(s.ceiling()).Resource == Configured
}
