// Package scale grows and shrinks a cluster of this machine while a swarm plays, and measures what the players
// noticed:
//
//	s, err := scale.New(scale.Config{State: file, Plan: []int{1, 3, 5, 3, 1}})
//	result, err := s.Run(ctx)
//
// One swarm plays all the time, and one audit judges all of it. After each step nothing is changed for as long as
// the step took: what players noticed then is what the step is compared with, and what moves cost at that size is
// measured then.
//
// It works through the supervisor of deploy/local. Only bench and system tests import it.
package scale

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"slices"
	"time"

	"teahouse/bench/report"
	"teahouse/bench/swarm"
	"teahouse/bench/target"
	"teahouse/deploy/cluster"
	"teahouse/pkg/retry"
)

// Config says what to do. State and Plan must be set.
type Config struct {
	State string // state file of the cluster

	// Plan are numbers of nodes, one after the other. The cluster is brought to the first before the play. The same number again
	// puts a new node into the place of the oldest.
	Plan []int
	For  time.Duration // so long random numbers between the plan's least and most follow; 0 = none do
	Kill Victim        // who is killed during each step, and started again; "" = nobody

	Play    swarm.Play
	Players int           // default 120
	Pace    time.Duration // mean thinking time; 0 = at once
	Seed    uint64        // chooses numbers, victims and thinking times

	// PlayersPerNode, if not 0, replaces Players and holds the load per node constant. Each size is then measured with its own
	// swarm, and the cluster is resized while nobody plays.
	PlayersPerNode int

	Calm time.Duration // least time without a change after each step; default 10 s; below zero = none, and nothing is measured then
	Heal time.Duration // bounds each step; default 10 min, since tables of a shard that ends are played out

	Report func(Step)   // called after each step; nil = nobody
	Logger *slog.Logger // default: none
}

// Check says what is wrong with all but State.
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
	if c.Logger == nil {
		c.Logger = slog.New(slog.DiscardHandler)
	}
	return c, nil
}

// Result is what scale prints with --json.
type Result struct {
	Steps []Step         `json:"steps"`
	Swarm report.Summary `json:"swarm"` // of the whole play; its longest gap and outage are those since the last step. With PlayersPerNode, of the last size
}

// Held says whether every promise held and nobody lost his connection.
func (r Result) Held() bool {
	return r.Swarm.Audit.Clean() && r.Swarm.HandsFinished > 0 && r.Swarm.Disconnects == 0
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

// New finds the cluster.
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
	s := &Scale{
		cfg: cfg, client: client, target: target.Target{State: cfg.State},
		rand: rand.New(rand.NewPCG(cfg.Seed, 0)), stop: make(chan struct{}),
	}
	s.swarm, err = swarm.New(swarm.Config{
		State: cfg.State, Players: cfg.Players, Pace: cfg.Pace, Seed: cfg.Seed, Duration: longPlay, Logger: cfg.Logger,
		Queue: cfg.Play.Queue, Mode: cfg.Play.Mode, Binary: cfg.Play.Binary,
	})
	return s, err
}

// longPlay is the duration of the swarm; it is stopped long before.
const longPlay = 1000 * time.Hour

// Stop ends the run after the step that is under way. It may be called once.
func (s *Scale) Stop() { close(s.stop) }

// Run takes the steps. The result is whole even if a promise was broken: see Result.Held. An error says that the run could not go on.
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
		s.cfg.Logger.Error("scaling stopped early", "err", err) // what was played until then is judged all the same
	}
	s.swarm.Stop()
	if failed := <-played; failed != nil {
		err = errors.Join(err, fmt.Errorf("swarm: %w", failed))
	}
	r.Steps = steps
	return r, err
}

// steps takes one after the other. The first changes nothing, to see what that size costs.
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

// between is a random number from the plan's least to its most.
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

func sleep(ctx context.Context, d time.Duration) error {
	retry.Sleep(ctx, d)
	return ctx.Err()
}
