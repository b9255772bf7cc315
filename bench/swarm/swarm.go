// Package swarm runs a load test. Simulated clients log in as guests through one address, queue,
// play their rounds to the end and queue again. Afterwards, everything that they
// received is audited.
//
//	s, err := swarm.New(swarm.Config{State: file, Players: 200, Duration: 30 * time.Second})
//	summary, err := s.Run(ctx)
//
// A run has three phases: the ramp-up logs the players in, steady play applies the configured load, and the wind-down
// finishes the open rounds. With Config.ArrivalRate the players already play during the ramp-up.
//
// What a seat receives stays in memory until its table is audited. A short run audits at its
// end, so that auditing does not disturb the measurement; a long one audits its oldest tables as it goes.
//
// It neither starts a cluster (see deploy/local) nor injects faults (see bench/failover).
// Only bench and the system tests import it.
package swarm

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"math/rand/v2"
	"net"
	"runtime/pprof"
	"sync"
	"sync/atomic"
	"time"

	"teahouse/bench/audit"
	"teahouse/bench/greet"
	"teahouse/bench/openloop"
	"teahouse/bench/origin"
	"teahouse/bench/outage"
	"teahouse/bench/proof"
	"teahouse/bench/report"
	"teahouse/bench/target"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Swarm is one run.
type Swarm struct {
	// immutable
	run     uint16 // distinguishes this swarm's player names from those of other swarms
	cfg     Config
	target  target.Target
	addr    string
	made    time.Time // origin of the moves' timestamps
	players []*player
	builtIn func(name string) game.Game
	mode    *wirepb.ModeInfo // what is played; set before begun is closed
	begun   chan struct{}    // closed before the first player queues
	playing chan struct{}    // closed when steady play begins
	ended   chan struct{}    // closed when steady play ends and the wind-down begins

	steadySince time.Time // set before playing is closed

	ours roster
	lag  lagMeter
	lap  struct {
		sync.Mutex
		longest time.Duration // longest outage that Swarm.standing has found in the current lap (see Swarm.Lap)
	}
	endOnce     sync.Once
	meter       meter
	pacer       pacer
	warnBacklog sync.Once
	book        *book
	cpu         *cpuMeter
	hearing     hearing
	rate        *openloop.Schedule // schedule of moves in an open loop; nil = players use think times
	unscored    bool               // no access to the database: archives come from the gateways
	sittings    atomic.Uint64      // number of sittings in seat 0
	deaf        atomic.Bool        // set when received messages are no longer recorded

	own        atomic.Pointer[game.Game] // a third-party game; nil = its rules are not available
	autoPlayed atomic.Bool               // some player could not choose a move
	tableSize  atomic.Int64              // the mode's maximum number of seats

	// owned by play
	terms     map[uint32]uint64 // Raft terms by group when steady play began
	elections *int              // elections during steady play; nil = unknown
}

// New checks cfg and finds the cluster.
func New(cfg Config) (*Swarm, error) {
	cfg, err := cfg.withDefaults()
	if err != nil {
		return nil, err
	}
	t := target.Target{State: cfg.State, Addr: cfg.Addr, DB: cfg.DB, Status: cfg.Status, StatusToken: cfg.StatusToken}
	addr, _, err := t.Find()
	if err != nil {
		return nil, err
	}
	known, err := games()
	if err != nil {
		return nil, err
	}
	seen := func([]target.Look) {}
	if cfg.Timeline == nil {
		cfg.Timeline = new(report.Recorder)
		seen = watchProcesses(cfg.Timeline)
	}
	s := &Swarm{
		run: uint16(rand.Uint32()), cfg: cfg, target: t, builtIn: known, addr: addr, made: time.Now(),
		begun: make(chan struct{}), playing: make(chan struct{}), ended: make(chan struct{}), cpu: newCPUMeter(t, seen),
	}
	s.pacer.permits = make(chan struct{}, cfg.Players)
	if cfg.Rate > 0 {
		s.rate = openloop.New(cfg.Rate)
	}
	for i := range cfg.Players {
		s.players = append(s.players, newPlayer(s, i))
	}
	return s, nil
}

// Playing is closed when all players are logged in and steady play begins.
func (s *Swarm) Playing() <-chan struct{} { return s.playing }

// Stop ends steady play early. The open rounds are finished, and Run returns
// the summary and the audit.
func (s *Swarm) Stop() { s.endOnce.Do(func() { close(s.ended) }) }

// Run plays, and may be called once. It returns a summary even with an error; Summary.Error then repeats it.
func (s *Swarm) Run(ctx context.Context) (sum report.Summary, err error) {
	sum = report.Summary{Players: len(s.players), Phases: new(report.Phases)}
	defer func() {
		if err != nil {
			sum.Error = err.Error()
		}
	}()
	if s.cfg.Dial == nil {
		if err := checkOpenFiles(s.cfg.Players); err != nil {
			return sum, err
		}
		if err := greet.Await(ctx, s.addr); err != nil {
			return sum, err
		}
	}
	if err := s.target.Unanswered(ctx); err != nil {
		return sum, err
	}
	records, done, err := s.records(ctx)
	if err != nil {
		return sum, err
	}
	defer done()
	s.book = newBook(records, s.cfg.Memory)
	s.book.games, s.book.lost = s.games, s.cfg.LostTurn
	stopFollowing := s.followRecords(ctx)
	defer stopFollowing()
	auditing := s.book.start(ctx, s.cfg.Auditors)
	defer auditing.Wait()
	defer s.book.finish() // so that the auditors end, whatever happens below

	defer s.closeAll()
	observed := s.observe(ctx)
	defer observed()
	crew, graced := s.newCrew(ctx)
	defer crew.abort()
	release := func() {}
	defer func() { release() }()
	prepare := func(first *player) (err error) {
		release, err = s.prepare(ctx, first)
		return err
	}
	var rampErr error
	if s.cfg.ArrivalRate > 0 {
		sum.Phases.RampUp, rampErr = s.arrive(ctx, prepare, crew)
	} else {
		sum.Phases.RampUp, rampErr = s.gather(ctx, prepare)
	}
	if !closed(s.begun) {
		return sum, rampErr
	}
	s.play(ctx, graced, crew, sum.Phases)
	observed()
	sum = s.summary(sum.Phases)
	// The clients stay connected to download archives, but their messages are no longer recorded.
	s.deaf.Store(true)
	for _, p := range s.players {
		p.cutOff()
	}
	s.cfg.Logger.Info("auditing the remaining tables")
	s.book.finish()
	auditing.Wait()
	s.judge(&sum)
	if ctx.Err() == nil && s.book.err != nil {
		return sum, fmt.Errorf("%d tables could not be audited: %w", s.book.skipped, s.book.err)
	}
	return sum, cmp.Or(rampErr, ctx.Err())
}

// prepare finds out what is played, through the connection of one player, and starts the measurements. release is never nil.
func (s *Swarm) prepare(ctx context.Context, first *player) (release func(), err error) {
	if err := s.offered(ctx, first.client); err != nil {
		return func() {}, err
	}
	stopGame, err := s.findGame(ctx)
	if err != nil {
		return func() {}, err
	}
	stopProbe := func() {}
	if s.cfg.Dial == nil { // a simulation (Dial is set) runs on fake time, in which lag cannot be measured
		if stopProbe, err = s.lag.start(); err != nil {
			return stopGame, err
		}
	}
	s.cpu.begin()
	s.terms = s.target.Terms(ctx)
	close(s.begun)
	return func() {
		stopProbe()
		stopGame()
	}, nil
}

// play runs steady play and the wind-down, and records their durations and outages. graced is the context of the wind-down,
// which crew.abort cancels.
func (s *Swarm) play(ctx, graced context.Context, crew *crew, phases *report.Phases) {
	if s.cfg.Profile != nil {
		if err := pprof.StartCPUProfile(s.cfg.Profile); err != nil {
			s.cfg.Logger.Warn("cannot write the CPU profile", "err", err)
		}
	}
	began, inSteadyPlay := s.beginSteady(ctx, crew, &phases.RampUp)
	s.await(ctx)
	s.meter.freeze()
	ended := time.Now()
	if s.rate != nil {
		s.meter.missed(s.rate.Missing(ended), s.cfg.Rate)
	}
	s.Stop()
	crew.stopQueueing()
	if s.churns() {
		s.wakeAll() // parked players must leave now, and a table that waits for players sends no event to wake them
	}
	phases.Steady.DurationS, phases.Steady.Outages = ended.Sub(began).Seconds(), s.keptOutages("phases.steady.", ended, inSteadyPlay)
	phases.Steady.LagMS = s.lag.endPhase()
	s.endTimeline(ended)
	var winding sync.WaitGroup
	winding.Go(func() {
		defer crew.abort()
		steady, _ := s.meter.latencies()
		s.windDown(graced, perSecond(s.meter.inPlay(), phases.Steady.DurationS), fromMillis(steady.P90))
	})
	s.cpu.end()
	s.elections = target.Elections(s.terms, s.target.Terms(ctx))
	if s.cfg.Profile != nil {
		pprof.StopCPUProfile()
	}
	crew.players.Wait()
	crew.abort()
	winding.Wait()
	s.countOpenWaits(ended)
	phases.WindDown.LagMS = s.lag.endPhase()
	phases.WindDown.DurationS, phases.WindDown.Outages = time.Since(ended).Seconds(), s.windDownOutages(time.Now())
}

// beginSteady starts the clock. It returns that time, and how to read the outages of steady play at its end.
func (s *Swarm) beginSteady(ctx context.Context, crew *crew, rampUp *report.RampUp) (time.Time, reading) {
	defer close(s.playing)
	if s.cfg.ArrivalRate > 0 {
		s.terms = s.target.Terms(ctx)
		s.steadySince = time.Now()
		rampUp.Play = s.endArrivals(s.steadySince, rampUp.DurationS)
		return s.steadySince, (*outage.Keeper).Longest
	}
	s.steadySince = time.Now()
	s.forget(s.steadySince) // outages during the logins do not count
	for _, p := range s.players {
		crew.start(p)
	}
	return s.steadySince, (*outage.Keeper).Ever
}

// await waits for the end of the play.
func (s *Swarm) await(ctx context.Context) {
	var over <-chan time.Time
	if !s.cfg.UntilStop {
		over = time.After(s.cfg.Duration)
	}
	select {
	case <-over:
	case <-s.ended:
	case <-ctx.Done():
	}
}

// Busy returns the number of unanswered moves for which match is true. gateway is the
// gateway that the player is connected to.
func (s *Swarm) Busy(match func(table game.TableID, gateway string) bool) (n int) {
	for _, p := range s.players {
		if table := game.TableID(p.moving.Load()); table != 0 && match(table, p.gatewayName()) {
			n++
		}
	}
	return n
}

// Moves returns the number of acknowledged moves so far.
func (s *Swarm) Moves() int { return s.meter.acked() }

// LongestGap is the longest time so far from a move's first attempt to its answer.
func (s *Swarm) LongestGap() time.Duration { return time.Duration(s.meter.gap.Load()) }

// ForgetGap resets LongestGap and LongestOutage, and the same figures of the summary.
func (s *Swarm) ForgetGap() {
	s.meter.gap.Store(0)
	s.meter.earlierGap.Store(0)
	s.forget(time.Now())
}

// Lap resets LongestGap and LongestOutage, while the summary still covers the whole run. Only one goroutine may call it.
func (s *Swarm) Lap() {
	s.meter.earlierGap.Store(max(s.meter.earlierGap.Load(), s.meter.gap.Swap(0)))
	s.newLap((*outage.Keeper).Lap)
}

func (s *Swarm) forget(now time.Time) {
	s.newLap(func(k *outage.Keeper) { k.Forget(now) })
}

// closeAll ends all clients. It may be called again.
func (s *Swarm) closeAll() {
	var wg sync.WaitGroup
	for _, p := range s.players {
		if p.client != nil {
			wg.Go(func() { p.client.Close() })
		}
	}
	wg.Wait()
}

// Config configures a swarm. Only State or Addr must be set.
type Config struct {
	State       string   // the cluster's state file; optional if Addr is set
	Addr        string   // gateway address; overrides that of the state file
	DB          string   // DSN of the database; overrides that of the state file
	Status      []string // status endpoints of nodes and gateways, for use without a state file
	StatusToken string   // token for the status endpoints, if they need one

	From *origin.Addresses // source addresses, one per player; nil = chosen by the system
	// Dial replaces From for all connections, for a simulation. Run then does not check first that a gateway answers.
	Dial func(ctx context.Context, addr string) (net.Conn, error)

	Players     int           // default 200
	Duration    time.Duration // length of steady play, from when all are logged in; default 30 s
	UntilStop   bool          // steady play lasts until Stop is called; Duration is then used only for progress reports
	Queue       string        // default "bench"
	Mode        string        // mode of the queue; "" = its first
	Binary      string        // node binary with the mode's game, if that is not built in; default: that of the state file
	Hands       uint32        // hands per round; default 1, which in an open-ended mode selects the mode's own number
	Stay        float64       // mean number of hands after which a player leaves an open table; default 5
	Vanish      float64       // share of departures from open tables in which the player disconnects and keeps the chair, from 0 to 1
	Pace        time.Duration // mean thinking time, exponential; 0 = at once
	Rate        float64       // moves a second of all players together, instead of Pace: an open loop; 0 = none
	SpawnRate   float64       // logins per second; 0 = unlimited
	ArrivalRate float64       // players a second who log in and play without waiting for the others, instead of SpawnRate; 0 = none
	Seed        uint64        // seed for think times and the players' random choices
	Grace       time.Duration // limit of the wind-down; default 60 s plus the time for which it holds moves back or a timed phase runs, 30 min at most

	// Ranked lets the players appear on the leaderboards like any other guests.
	Ranked bool

	LoginTimeout time.Duration // the ramp-up fails when no login succeeds for this long; default 60 s
	Memory       int           // bytes of received messages that wait for their audit; default 256 MiB
	Auditors     int           // number of audit workers; default 2

	// Acknowledged is called, from any goroutine, for each acknowledged move, once its
	// player has left the table. May be nil.
	Acknowledged func(game.TableID, game.PlayerID, audit.Move)

	// LostTurn is called, from any goroutine, for each lost turn that the audit finds. May be nil.
	LostTurn func(audit.LostTurn)

	// Answered is called, from any goroutine, with a move's latency and whether its player has ever lost its connection. May be nil.
	Answered func(took time.Duration, cut bool)

	// Proof is called, from any goroutine, for each hand that a player has played. If it is set,
	// players answer commitments with nonces. May be nil.
	Proof func(*proof.Record)

	// Timeline records the run, and appears in the summary. Several swarms may share it in sequence; the caller then marks the faults.
	// If it is nil, the swarm makes its own, and marks the processes that stop and return.
	Timeline *report.Recorder

	Profile  io.Writer      // gets a CPU profile of the play; nil = none
	Progress func(Progress) // called about once a second; may be nil
	Logger   *slog.Logger   // default: none
}

func (c Config) withDefaults() (Config, error) {
	if err := (target.Target{State: c.State, Addr: c.Addr}).Check("swarm"); err != nil {
		return c, err
	}
	if c.Players < 0 || c.Duration < 0 || c.Pace < 0 || !(c.Rate >= 0) || !(c.Stay >= 0) || !(c.SpawnRate >= 0) || !(c.ArrivalRate >= 0) || c.Grace < 0 || c.LoginTimeout < 0 || c.Memory < 0 || c.Auditors < 0 {
		return c, errors.New("swarm: values must not be negative")
	}
	if !(c.Vanish >= 0 && c.Vanish <= 1) {
		return c, errors.New("swarm: --vanish is a share from 0 to 1")
	}
	if c.ArrivalRate > 0 && c.SpawnRate > 0 {
		return c, errors.New("swarm: --arrival-rate and --spawn-rate are two kinds of ramp-up; choose one")
	}
	if c.ArrivalRate > 0 && c.Rate > 0 {
		return c, errors.New("swarm: --rate needs all players from the start; with --arrival-rate, use --pace")
	}
	if c.Queue == "" {
		c.Queue = game.LoadTestQueue
	}
	if c.Ranked && c.Queue == game.LoadTestQueue {
		return c, errors.New("swarm: rounds in the queue bench reach no leaderboard; with --ranked, choose another with --queue")
	}
	setDefault(&c.Players, 200)
	setDefault(&c.Duration, 30*time.Second)
	setDefault(&c.Hands, 1)
	setDefault(&c.Stay, 5)
	setDefault(&c.LoginTimeout, 60*time.Second)
	setDefault(&c.Memory, 256<<20)
	setDefault(&c.Auditors, 2)
	if c.Acknowledged == nil {
		c.Acknowledged = func(game.TableID, game.PlayerID, audit.Move) {}
	}
	if c.Logger == nil {
		c.Logger = slog.New(slog.DiscardHandler)
	}
	return c, nil
}

func setDefault[T comparable](v *T, value T) {
	if *v == *new(T) {
		*v = value
	}
}
