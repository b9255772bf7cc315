// Package queue load-tests the coordinator. Many players join queues and some cancel, including
// duplicate, late and stale cancels. Meanwhile its leader may be killed, and a proxy may inject faults
// into the commands. Afterwards every binding is read from the coordinator, and the whole
// history is checked.
//
//	b, err := queue.New(queue.Config{State: file, Players: 1000, Cancel: 0.5, Kill: true})
//	summary, err := b.Run(ctx)
//
// Matched players never attach to their tables, so that the load stays on the queues. The tables wait
// ten seconds for them and then auto-play slowly, possibly beyond the end of the run. Each run spreads over
// table kinds (mode, stake and number of hands) that have no waiting players when it begins. Two concurrent
// runs on one cluster may pick the same kind, and their players are then matched together.
//
// It starts no cluster. Only bench and tests import it.
package queue

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"time"

	"teahouse/bench/audit/history"
	"teahouse/bench/harness/greet"
	"teahouse/bench/harness/openloop"
	"teahouse/bench/harness/target"
	"teahouse/bench/load/proxy"
	"teahouse/bench/load/swarm"
	"teahouse/bench/report"
	"teahouse/deploy/cluster"
	"teahouse/pkg/base/retry"
)

// Config describes a run. Only State or Addr must be set.
type Config struct {
	State       string   // state file of the cluster; "" = it has none
	Addr        string   // gateway address; overrides the state file's
	Status      []string // nodes' status endpoints, if there is no state file
	StatusToken string   // their token, if they need one

	Players   int           // default 1000
	Cancel    float64       // fraction of tickets that are cancelled
	Absent    float64       // fraction of ticket holders that disconnect, some until the ticket expires
	Duration  time.Duration // period over which players join; 0 = all at once
	Queues    int           // number of table kinds to use; default 8; that many must be free
	MinHands  uint32        // skip kinds with shorter rounds
	Rate      float64       // joins a second, in an open loop, instead of at random; 0 = none
	SpawnRate float64       // logins a second; 0 = all at once
	Kill      bool          // kill the coordinator's leader halfway, and restart it
	Faults    bool          // send the commands through a fault-injecting proxy
	Seed      uint64        // seeds the players' behaviour and the injected faults

	Grace  time.Duration // timeout for the work after Duration; default 60 s
	Logger *slog.Logger  // default: none
	// Progress, if not nil, is called about once a second while players join. It reports commands as moves and tables as hands.
	Progress func(swarm.Progress)
}

func (c Config) withDefaults() (Config, error) {
	if err := (target.Target{State: c.State, Addr: c.Addr}).Check("queue"); err != nil {
		return c, err
	}
	if c.Kill && c.State == "" {
		return c, errors.New("queue: --kill requires the state file of a local cluster")
	}
	if c.Players < 0 || !(c.Cancel >= 0 && c.Cancel <= 1) || !(c.Absent >= 0 && c.Absent <= 1) || c.Duration < 0 || c.Queues < 0 || c.SpawnRate < 0 || !(c.Rate >= 0) || c.Grace < 0 {
		return c, errors.New("queue: values must not be negative, and --cancel and --absent must be between 0 and 1")
	}
	if c.Players == 0 {
		c.Players = 1000
	}
	if c.Queues == 0 {
		c.Queues = 8
	}
	if c.Grace == 0 {
		c.Grace = time.Minute
	}
	c.Logger = cmp.Or(c.Logger, slog.New(slog.DiscardHandler))
	return c, nil
}

const (
	seats     = 4       // players per table
	queueName = "bench" // has no bots, so a player without opponents keeps waiting
)

// Bench is one run.
type Bench struct {
	cfg     Config
	cluster *cluster.Client // nil without a state file
	target  target.Target
	rate    *openloop.Schedule // the open-loop schedule of joins; nil = players join at random times
	addr    string
	kinds   []kind // the table kinds of this run
	players []*player
	began   time.Time // all times of the history count from here

	proxy *proxy.Proxy // nil = none

	meter    meter
	timeline report.Recorder

	mu  sync.Mutex
	due report.Latency // join latency from the scheduled time

	stopped chan struct{} // closed by Stop
	once    sync.Once
}

// New checks cfg and finds the cluster.
func New(cfg Config) (*Bench, error) {
	cfg, err := cfg.withDefaults()
	if err != nil {
		return nil, err
	}
	b := &Bench{
		cfg: cfg, target: target.Target{State: cfg.State, Addr: cfg.Addr, Status: cfg.Status, StatusToken: cfg.StatusToken}, stopped: make(chan struct{}),
	}
	if b.addr, _, err = b.target.Find(); err != nil {
		return nil, err
	}
	if cfg.State != "" {
		if b.cluster, err = cluster.Open(cfg.State); err != nil {
			return nil, err
		}
	}
	if cfg.Rate > 0 {
		b.rate = openloop.New(cfg.Rate)
	}
	for i := range cfg.Players {
		b.players = append(b.players, newPlayer(b, i))
	}
	return b, nil
}

// Stop ends the joining early; the audit still runs.
func (b *Bench) Stop() { b.once.Do(func() { close(b.stopped) }) }

// Run executes the test, and may be called once. The summary is complete even if a guarantee was violated: see Held.
func (b *Bench) Run(ctx context.Context) (s Summary, err error) {
	b.began = time.Now()
	if err := greet.Await(ctx, b.addr); err != nil {
		return s, err
	}
	if err := b.target.Unanswered(ctx); err != nil {
		return s, err
	}
	if b.cfg.Faults {
		b.proxy, err = proxy.Listen(proxy.Config{
			Target: b.addr, Seed: b.cfg.Seed, Delay: 0.1, Reorder: 0.1, Repeat: 0.2, Cut: 0.03,
		})
		if err != nil {
			return s, err
		}
		defer b.proxy.Close()
		b.addr = b.proxy.Addr()
	}
	defer b.closeAll()
	if err := b.login(ctx, &s); err != nil {
		return s, err
	}
	if err := b.play(ctx, &s); err != nil {
		return s, err
	}
	graced, cancel := context.WithTimeout(ctx, b.cfg.Grace)
	defer cancel()
	if s.Stuck, err = b.settle(graced); err != nil {
		return s, err
	}
	over, err := b.over(graced)
	if err != nil {
		return s, err
	}
	b.summarize(&s, history.Config{Seats: seats, Over: over})
	b.leave(graced)
	return s, nil
}

// login logs all players in, within the time that the spawn rate needs plus the grace.
func (b *Bench) login(ctx context.Context, s *Summary) error {
	began, limit := time.Now(), b.cfg.Grace
	if b.cfg.SpawnRate > 0 {
		limit += time.Duration(float64(len(b.players)) / b.cfg.SpawnRate * float64(time.Second))
	}
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	err := b.each(func(p *player) error {
		if b.cfg.SpawnRate > 0 {
			retry.Sleep(ctx, time.Until(began.Add(time.Duration(float64(p.index)/b.cfg.SpawnRate*float64(time.Second)))))
		}
		return p.login(ctx)
	})
	if err != nil {
		return fmt.Errorf("login: %w", greet.Explain(err))
	}
	s.LoginsPerS = float64(len(b.players)) / time.Since(began).Seconds()
	return b.offered(ctx)
}

// tail is how long tickets keep waiting after the last join.
const tail = time.Second

// play has the players join and cancel until the time is up, and kills the leader if configured.
func (b *Bench) play(ctx context.Context, s *Summary) error {
	ctx, cancel := context.WithTimeout(ctx, b.cfg.Duration+b.cfg.Grace)
	defer cancel()
	open, end := context.WithTimeout(ctx, b.cfg.Duration+tail)
	defer end()
	go func() {
		select {
		case <-b.stopped:
			end()
		case <-open.Done():
		}
	}()

	began := time.Now()
	load := func() float64 { return 0 }
	if b.target.Visible() {
		leader, err := b.leader(ctx)
		if err != nil {
			return err
		}
		load = b.measure(ctx, leader)
	}
	b.each(func(p *player) error { p.forget(began); return nil }) // exclude the logins from the outages
	killed := make(chan error, 1)
	go func() {
		if b.cfg.Kill {
			retry.Sleep(open, b.cfg.Duration/2)
		} else {
			retry.Sleep(open, b.cfg.Duration+tail)
		}
		s.LeaderCPU = load()
		if !b.cfg.Kill {
			killed <- nil
			return
		}
		var err error
		s.Kill, err = b.kill(ctx)
		killed <- err
	}()
	observed := b.observe(ctx)
	b.each(func(p *player) error { p.run(ctx, open); return nil })
	observed()
	s.Timeline = b.timeline.Timeline()
	b.outages(s, time.Now())
	s.Open = b.openLoop(began, time.Now())
	s.DurationS, s.played = time.Since(began).Seconds(), b.now()
	end()
	if err := <-killed; err != nil {
		return err
	}
	if ctx.Err() != nil {
		return fmt.Errorf("some players got no reply within %v: %w", b.cfg.Grace, ctx.Err())
	}
	return nil
}

// each calls do for all players concurrently. It returns the first error.
func (b *Bench) each(do func(*player) error) error {
	var wg sync.WaitGroup
	var once sync.Once
	var first error
	for _, p := range b.players {
		wg.Go(func() {
			if err := do(p); err != nil {
				once.Do(func() { first = err })
			}
		})
	}
	wg.Wait()
	return first
}

func (b *Bench) closeAll() {
	b.each(func(p *player) error {
		if p.client != nil {
			p.client.Close()
		}
		return nil
	})
}

// now returns the history's clock: nanoseconds since the run began.
func (b *Bench) now() int64 { return int64(time.Since(b.began)) }
