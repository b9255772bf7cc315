package find

import (
	"cmp"
	"context"
	"errors"
	"time"

	"teahouse/bench/load/swarm"
	"teahouse/bench/report"
)

const (
	// mostPlayers bounds a search by default. One gateway address has source ports for little more.
	mostPlayers = 25_000
	glanceEvery = 97 * time.Millisecond // not in step with the processes' timers
	// resigning is how long the players get to leave the rounds that outlast Config.Finish.
	resigning = 15 * time.Second
)

// ErrInterrupted is the error of a search whose context has ended.
var ErrInterrupted = errors.New("interrupted")

// Config configures a search.
type Config struct {
	// Swarm says where and what to play. The search sets its players and its duration.
	Swarm   swarm.Config
	Gate    []report.Threshold // without one on the latency of moves, DefaultGate is added
	Most    int                // players; default 25,000, or as many as may have open files
	Confirm time.Duration      // how long the result must hold; default 30 s
	Finish  time.Duration      // time for the last rounds, after which their players resign; default 20 s
	Judged  func(Step)         // called after each step; may be nil
}

// Run searches, and returns the result with the swarm's audit. When ctx ends, it concludes from the steps so far. The result has the
// error too.
func Run(ctx context.Context, cfg Config) (Result, error) {
	g, err := newGate(cfg.Gate)
	if err != nil {
		return Result{}, err
	}
	if cfg.Swarm.Player != "" {
		more, err := signalGate(cfg.Gate)
		if err != nil {
			return Result{}, err
		}
		g = append(g, more...)
	}
	if cfg.Most < 0 || cfg.Confirm < 0 || cfg.Finish < 0 {
		return Result{}, errors.New("swarm: values must not be negative")
	}
	most := cmp.Or(cfg.Most, min(mostPlayers, swarm.MostPlayers()))
	cfg.Swarm.Players, cfg.Swarm.MaxPlayers, cfg.Swarm.UntilStop, cfg.Swarm.Grace = 1, most, true, time.Second
	players, err := swarm.New(cfg.Swarm)
	if err != nil {
		return Result{}, err
	}

	var sum report.Summary
	var swarmErr error
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		sum, swarmErr = players.Run(context.WithoutCancel(ctx))
	}()
	s := search{gate: g, most: most, confirm: cmp.Or(cfg.Confirm, 30*time.Second), judged: cfg.Judged}
	select {
	case <-players.Playing():
		r := &swarmRig{population: players, ended: players.Ending(), survey: survey{state: cfg.Swarm.State, pages: cfg.Swarm.Status, token: cfg.Swarm.StatusToken}}
		s.rig, r.wholeTables = r, len(cfg.Swarm.Mix) < 2
		s.seats, _ = players.Seating()
		err = s.run(ctx)
		r.leave(ctx, cmp.Or(cfg.Finish, 20*time.Second))
	case <-ended:
		return Result{}, swarmErr
	case <-ctx.Done():
		err = ErrInterrupted
	}
	players.Stop()
	<-ended
	if err == errSwarmEnded {
		err = cmp.Or(swarmErr, err)
	}
	result := s.result(err).withSwarm(sum)
	result.PaceS = new(cfg.Swarm.Pace.Seconds())
	return result, cmp.Or(err, swarmErr)
}

var errSwarmEnded = errors.New("the swarm has ended")

// population is the part of a *swarm.Swarm that a search drives.
type population interface {
	Resize(players int)
	Shed()
	Measure() report.Interval
}

// swarmRig implements rig.
type swarmRig struct {
	population
	ended  <-chan struct{} // closed when the swarm's steady play has ended
	survey survey

	wholeTables bool // the players fill their tables, because they are in one queue
}

func (r *swarmRig) resize(players int) { r.Resize(players) }

func (r *swarmRig) play(ctx context.Context, d time.Duration) (Step, error) {
	r.Shed()
	over, tick := time.After(d), time.Tick(glanceEvery)
	for {
		select {
		case <-ctx.Done():
			return Step{}, ErrInterrupted
		case <-r.ended:
			return Step{}, errSwarmEnded
		case <-tick:
			r.survey.glance()
		case <-over:
			interval := r.Measure()
			if r.wholeTables {
				interval.Spare /= 2 // else one more table than fits would hold
			}
			step := stepOf(interval)
			step.Usage = r.survey.usage(ctx)
			return step, nil
		}
	}
}

func stepOf(i report.Interval) Step {
	return Step{
		Players: i.Wanted, Present: i.Players, InLine: i.InLine, DurationS: i.DurationS, MovesPerS: i.MovesPerS, HandsPerS: float64(i.Hands) / i.DurationS,
		MoveLatencyMS: i.MoveLatencyMS, MatchWaitMS: i.MatchWaitMS, GeneratorShare: i.GeneratorShare(), Slowdown: i.Slowdown, Signals: i.Signals,
		deciding: i.Effort.Deciding, script: i.Effort.ScriptLimit(),
		unplayed: i.Unplayed() != nil, starved: i.Starved(), overworked: report.Phase{Effort: i.Effort}.Starved(),
	}
}

// leave logs the players out. Those whose rounds outlast finish or ctx resign, so that no table stays on the cluster.
func (r *swarmRig) leave(ctx context.Context, finish time.Duration) {
	r.Resize(0)
	began := time.Now()
	for r.Measure().Players > 0 && time.Since(began) < finish+resigning {
		if ctx.Err() != nil {
			finish = min(finish, time.Since(began))
		}
		if time.Since(began) >= finish {
			r.Shed()
		}
		select {
		case <-r.ended:
			return
		case <-time.After(250 * time.Millisecond):
		}
	}
}
