// Package scale grows and shrinks a local cluster while a swarm plays, and measures the effect on the
// players:
//
//	s, err := scale.New(scale.Config{State: file, Plan: []int{1, 3, 5, 3, 1}})
//	result, err := s.Run(ctx)
//
// One swarm plays throughout, and one audit covers the whole run. Each step is followed by a quiet period at least
// as long as the step. That is the baseline for the step's effect on players, and the time in which the cost of a
// move at the new size is measured.
//
// It works through the supervisor of deploy/local. Only bench and system tests import it.
package scale

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"slices"
	"time"

	"teahouse/bench/harness/target"
	"teahouse/bench/load/swarm"
	"teahouse/bench/report"
	"teahouse/deploy/cluster"
)

// Config says what to do. State and Plan must be set.
type Config struct {
	State string // state file of the cluster

	// Plan is the sequence of node counts. The cluster is resized to the first before play starts. Repeating a count
	// replaces the oldest node with a new one.
	Plan []int
	For  time.Duration // until this much time has passed, add random sizes within the plan's range
	Kill Victim        // the node to kill and restart during each step; "" = none

	Play    swarm.Play
	Players int           // default 120
	Pace    time.Duration // mean think time; 0 = no delay
	Seed    uint64        // seeds the sizes, victims and think times

	// PlayersPerNode, if not 0, replaces Players and holds the load per node constant. Each size is then measured with its own
	// swarm, and the cluster is resized without load.
	PlayersPerNode int

	Calm time.Duration // minimum quiet period after each step; default 10 s; negative = none, and no baseline
	Heal time.Duration // timeout of each step; default 10 min, since a retiring shard finishes its tables

	Report func(Step)   // called after each step; may be nil
	Logger *slog.Logger // default: none
}

// Check validates all fields but State.
func (c Config) Check() error {
	_, err := c.withDefaults()
	return err
}

func (c Config) withDefaults() (Config, error) {
	if len(c.Plan) == 0 {
		return c, errors.New("scale: the plan is empty")
	}
	for _, n := range c.Plan {
		if n < 1 || n > cluster.MaxNodes {
			return c, fmt.Errorf("scale: %d nodes: a local cluster supports 1 to %d", n, cluster.MaxNodes)
		}
	}
	if err := c.Kill.check(); err != nil {
		return c, err
	}
	if c.For < 0 || c.Players < 0 || c.PlayersPerNode < 0 || c.Pace < 0 || c.Heal < 0 {
		return c, errors.New("scale: values must not be negative")
	}
	if c.PlayersPerNode > 0 && (c.For > 0 || c.Kill != "" || c.Calm < 0) {
		return c, errors.New("scale: --players-per-node cannot be combined with --for, --kill or --calm 0")
	}
	if c.Players == 0 {
		c.Players = 120
	}
	if c.Calm == 0 {
		c.Calm = 10 * time.Second
	}
	if c.Heal == 0 {
		c.Heal = 10 * time.Minute
	}
	if c.Report == nil {
		c.Report = func(Step) {}
	}
	c.Logger = cmp.Or(c.Logger, slog.New(slog.DiscardHandler))
	return c, nil
}

// Result is what scale prints with --json.
type Result struct {
	Steps []Step         `json:"steps"`
	Swarm report.Summary `json:"swarm"` // covers the whole run, or only the last cluster size if PlayersPerNode is set
}

// Held reports whether every guarantee held and no client was disconnected.
func (r Result) Held() bool {
	return r.Swarm.Audit.Clean() && r.Swarm.HandsFinished > 0 && r.Swarm.Disconnects == 0
}

// Unchecked returns an error if the players did not play, or if a requested kill never happened.
func (r Result) Unchecked(kill Victim) error {
	killed := slices.ContainsFunc(r.Steps, func(s Step) bool { return s.Killed != "" })
	switch {
	case r.Swarm.MovesAcked == 0 || r.Swarm.HandsFinished == 0:
		return fmt.Errorf("the players made %d moves and finished %d hands; raise --players or --calm, or choose a --mode that they can play",
			r.Swarm.MovesAcked, r.Swarm.HandsFinished)
	case kill != "" && !killed:
		return errors.New("--kill has killed no node; give --plan more steps, or use --kill=any")
	}
	return nil
}

// Scale is one run.
type Scale struct {
	cfg    Config
	client *cluster.Client
	target target.Target
	rand   *rand.Rand
	stop   chan struct{} // closed by Stop
	swarm  *swarm.Swarm
}

// New validates cfg and opens the cluster's state file.
func New(cfg Config) (*Scale, error) {
	cfg, err := cfg.withDefaults()
	if err != nil {
		return nil, err
	}
	if cfg.State == "" {
		return nil, errors.New("scale: Config.State is empty")
	}
	client, err := cluster.Open(cfg.State)
	if err != nil {
		return nil, err
	}
	client.Force = true // the plan decides, whatever the load is
	s := &Scale{
		cfg: cfg, client: client, target: target.Target{State: cfg.State},
		rand: rand.New(rand.NewPCG(cfg.Seed, 0)), stop: make(chan struct{}),
	}
	s.swarm, err = swarm.New(swarm.Config{
		State: cfg.State, Players: cfg.Players, Pace: cfg.Pace, Hurry: true, Seed: cfg.Seed, Duration: longPlay, Logger: cfg.Logger,
		Queue: cfg.Play.Queue, Mode: cfg.Play.Mode, Binary: cfg.Play.Binary,
	})
	return s, err
}

// longPlay is the duration of the swarm; it is stopped long before.
const longPlay = 1000 * time.Hour

// Stop ends the run after the current step. It may be called once.
func (s *Scale) Stop() { close(s.stop) }

// Run executes the steps. The result is complete even if a guarantee was violated: see Result.Held. An error means that the run
// could not continue.
func (s *Scale) Run(ctx context.Context) (r Result, err error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	if s.cfg.PlayersPerNode > 0 {
		return s.constantLoad(ctx)
	}
	if err := s.bring(ctx, s.cfg.Plan[0]); err != nil {
		return r, err
	}
	if err := s.playedOut(ctx); err != nil {
		return r, err
	}
	played := make(chan error, 1)
	go func() {
		var err error
		r.Swarm, err = s.swarm.Run(ctx)
		played <- err
	}()
	select {
	case <-s.swarm.Playing():
	case err := <-played:
		return r, fmt.Errorf("swarm: %w", err)
	}
	steps, err := s.steps(ctx)
	if err != nil {
		s.cfg.Logger.Error("scaling stopped early", "err", err) // the play so far is still audited
	}
	s.swarm.Stop()
	if failed := <-played; failed != nil {
		err = errors.Join(err, fmt.Errorf("swarm: %w", failed))
	}
	r.Steps = steps
	return r, err
}

// steps executes the steps in order. The first changes nothing and only measures the initial size.
func (s *Scale) steps(ctx context.Context) (steps []Step, err error) {
	began, at := time.Now(), 0
	for i := 0; !s.stopped(); i++ {
		to := between(s.rand, s.cfg.Plan)
		if i < len(s.cfg.Plan) {
			to = s.cfg.Plan[i]
		} else if time.Since(began) >= s.cfg.For {
			return steps, nil
		}
		step, err := s.step(ctx, at, to)
		if err != nil {
			return steps, fmt.Errorf("from %d to %d nodes: %w", at, to, err)
		}
		steps = append(steps, step)
		s.cfg.Report(step)
		at = to
	}
	return steps, nil
}

// between returns a random size between the plan's minimum and maximum.
func between(random *rand.Rand, plan []int) int {
	least := slices.Min(plan)
	return least + random.IntN(slices.Max(plan)-least+1)
}

func (s *Scale) stopped() bool {
	select {
	case <-s.stop:
		return true
	default:
		return false
	}
}
