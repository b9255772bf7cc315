// Package swarm runs a load test. Simulated clients log in as guests through one address, queue,
// play their rounds to the end and queue again. Afterwards, everything that they
// received is audited.
//
//	s, err := swarm.New(swarm.Config{State: file, Players: 200, Duration: 30 * time.Second})
//	summary, err := s.Run(ctx)
//
// A run has three phases: the ramp-up logs the players in, steady play applies the configured load, and the wind-down
// finishes the open rounds. With Config.ArrivalRate the players already play during the ramp-up. During steady play, Config.Stages or
// a caller of Swarm.Resize may change the number of players.
//
// What a seat receives stays in memory until its table is audited. A short run audits at its
// end, so that auditing does not disturb the measurement; a long one audits its oldest tables as it goes.
//
// It neither starts a cluster (see deploy/local) nor injects faults (see bench/chaos/failover).
// Only bench and the system tests import it.
package swarm

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"runtime/pprof"
	"sync"
	"sync/atomic"
	"time"

	"teahouse/bench/audit"
	"teahouse/bench/harness/greet"
	"teahouse/bench/harness/openloop"
	"teahouse/bench/harness/outage"
	"teahouse/bench/harness/target"
	"teahouse/bench/report"
	"teahouse/pkg/game"
)

// Swarm is one run.
type Swarm struct {
	// immutable
	run     uint16 // distinguishes this swarm's player names from those of other swarms
	cfg     Config
	target  target.Target
	addr    string
	made    time.Time // origin of the moves' timestamps
	players []*player // Config.MaxPlayers of them, logged in or not
	lanes   []*lane
	builtIn func(name string) game.Game
	begun   chan struct{} // closed before the first player queues
	playing chan struct{} // closed when steady play begins
	ended   chan struct{} // closed when steady play ends and the wind-down begins

	steadySince time.Time // set before playing is closed

	crew      crew
	stopwatch stopwatch
	ours      roster
	lag       lagMeter
	lap       struct {
		sync.Mutex
		longest time.Duration // longest outage that Swarm.standing has found in the current lap (see Swarm.Lap)
	}
	endOnce     sync.Once
	meter       meter
	turnout     turnoutMeter
	effort      effortMeter
	pacer       pacer
	warnBacklog sync.Once
	warnMove    sync.Once
	warnChat    sync.Once
	signals     signalMeter
	logs        signalLogs
	script      playerScript                // nil = no player script plays; set before the first login
	failure     atomic.Pointer[ScriptError] // nil = no script has failed
	book        *book
	cpu         *cpuMeter
	hearing     hearing
	rate        *openloop.Schedule // schedule of moves in an open loop; nil = players use think times
	unscored    bool               // no access to the database: archives come from the gateways
	sittings    atomic.Uint64      // number of sittings in seat 0
	deaf        atomic.Bool        // set when received messages are no longer recorded

	own map[string]game.Game // the third-party games whose rules are available; set before begun is closed

	// owned by play
	terms     map[uint32]uint64 // Raft terms by group when steady play began
	stages    []report.Stage
	elections *int // elections during steady play; nil = unknown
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
	s.pacer.permits = make(chan struct{}, cfg.MaxPlayers)
	s.crew.changed = make(chan struct{}, 1)
	if cfg.Rate > 0 {
		s.rate = openloop.New(cfg.Rate)
	}
	s.populate()
	return s, nil
}

// Playing is closed when all players are logged in and steady play begins.
func (s *Swarm) Playing() <-chan struct{} { return s.playing }

// Ending is closed when steady play ends.
func (s *Swarm) Ending() <-chan struct{} { return s.ended }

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
		sum.MarkUnaudited()
	}()
	if s.cfg.Dial == nil {
		if err := checkOpenFiles(len(s.players)); err != nil {
			return sum, err
		}
		if err := greet.Await(ctx, s.addr); err != nil {
			return sum, err
		}
	}
	if err := s.target.Unanswered(ctx); err != nil {
		return sum, err
	}
	stopScript, err := s.startScript(ctx)
	defer stopScript()
	if err != nil {
		return sum, err
	}
	records, done, err := s.records(ctx)
	if err != nil {
		return sum, err
	}
	defer done()
	s.book = newBook(records, s.cfg.Memory)
	s.book.games, s.book.lost = s.games, s.cfg.LostTurn
	s.book.audited = func(id game.PlayerID, r audit.Result) {
		s.ours.get(id).lane.audited.Add(audit.Result{Audit: r.Audit, HandsFinished: r.HandsFinished, HandsShared: r.HandsShared, Scripted: r.Scripted, WithheldTables: r.WithheldTables})
	}
	stopFollowing := s.followRecords(ctx)
	defer stopFollowing()
	auditing := s.book.start(ctx, s.cfg.Auditors)
	defer auditing.Wait()
	defer s.book.finish() // so that the auditors end, whatever happens below

	defer s.closeAll()
	observed := s.observe(ctx)
	defer observed()
	graced := s.muster(ctx)
	defer s.crew.abort()
	release := func() {}
	defer func() { release() }()
	prepare := func(first *player) (err error) {
		release, err = s.prepare(ctx, first)
		return err
	}
	var rampErr error
	if s.cfg.ArrivalRate > 0 {
		sum.Phases.RampUp, rampErr = s.arrive(ctx, prepare)
	} else {
		sum.Phases.RampUp, rampErr = s.gather(ctx, prepare)
	}
	if !closed(s.begun) {
		return sum, rampErr
	}
	loginErr := s.play(ctx, graced, sum.Phases)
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
	if failure := s.failure.Load(); failure != nil {
		return sum, failure
	}
	if ctx.Err() == nil && s.book.err != nil {
		return sum, fmt.Errorf("%d tables could not be audited: %w", s.book.skipped, s.book.err)
	}
	return sum, cmp.Or(rampErr, loginErr, ctx.Err())
}

// prepare finds out what is played, through the connection of one player, and starts the measurements. release is never nil.
func (s *Swarm) prepare(ctx context.Context, first *player) (release func(), err error) {
	if err := s.offered(ctx, first.client); err != nil {
		return func() {}, err
	}
	stopRules, err := s.findGames(ctx)
	if err != nil {
		return func() {}, err
	}
	stopBots, err := s.startBots(ctx)
	stopGame := func() {
		stopBots()
		stopRules()
	}
	if err != nil {
		return stopGame, err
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
// which crew.abort cancels. An error means that a login has failed, which ended steady play.
func (s *Swarm) play(ctx, graced context.Context, phases *report.Phases) (loginErr error) {
	crew := &s.crew
	if s.cfg.Profile != nil {
		if err := pprof.StartCPUProfile(s.cfg.Profile); err != nil {
			s.cfg.Logger.Warn("cannot write the CPU profile", "err", err)
		}
	}
	began, inSteadyPlay := s.beginSteady(ctx, &phases.RampUp)
	crew.players.Go(func() { loginErr = s.replenish(graced) })
	dropping, stopDropping := context.WithCancel(ctx)
	crew.players.Go(func() { s.dropConnections(dropping) })
	s.stages = s.await(ctx)
	stopDropping()
	s.meter.freeze()
	s.signals.freeze()
	s.effort.steady.sampleScript(s.script)
	ended := time.Now()
	s.turnout.end(s.line(ended))
	if s.rate != nil {
		s.meter.missed(s.rate.Missing(ended), s.cfg.Rate)
	}
	s.Stop()
	crew.stopQueueing()
	if s.churns() {
		s.wakeAll() // parked players must leave now, and a table that waits for players sends no event to wake them
	}
	phases.Steady.DurationS, phases.Steady.Outages = ended.Sub(began).Seconds(), s.keptOutages("phases.steady.", ended, inSteadyPlay)
	phases.Steady.LagMS = s.lag.end(&s.lag.phase)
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
	phases.WindDown.LagMS = s.lag.end(&s.lag.phase)
	phases.WindDown.DurationS, phases.WindDown.Outages = time.Since(ended).Seconds(), s.windDownOutages(time.Now())
	return loginErr
}

// beginSteady starts the clock. It returns that time, and how to read the outages of steady play at its end.
func (s *Swarm) beginSteady(ctx context.Context, rampUp *report.RampUp) (time.Time, reading) {
	defer close(s.playing)
	s.signals.beginSteady()
	s.effort.steady.sampleScript(s.script)
	if s.cfg.ArrivalRate > 0 {
		s.terms = s.target.Terms(ctx)
		s.steadySince = time.Now()
		rampUp.Play = s.endArrivals(s.steadySince, rampUp.DurationS)
		s.measure()
		return s.steadySince, (*outage.Keeper).Longest
	}
	s.steadySince = time.Now()
	s.forget(s.steadySince) // outages during the logins do not count
	if s.cfg.Stages != nil {
		s.Resize(0) // the ramp-up's only player has fetched the list of queues
	}
	s.measure()
	for _, p := range s.players {
		if !p.absent.Load() {
			s.crew.start(p)
		}
	}
	return s.steadySince, (*outage.Keeper).Ever
}

// signalling is for how long after a signal its sender counts as busy.
const signalling = 100 * time.Millisecond

// Busy returns the number of players who await a move's reply or have just sent a signal, and for whom match is true. gateway is the
// gateway that the player is connected to.
func (s *Swarm) Busy(match func(table game.TableID, gateway string) bool) (n int) {
	for _, p := range s.players {
		table := game.TableID(p.moving.Load())
		if at, seat := time.Duration(p.signalledAt.Load()), p.seat.Load(); at != 0 && seat != nil && time.Since(s.made)-at < signalling {
			table = seat.id()
		}
		if table != 0 && match(table, p.gatewayName()) {
			n++
		}
	}
	return n
}

// Moves returns the number of acknowledged moves so far.
func (s *Swarm) Moves() int { return s.meter.acked() }

// Actions returns the number of acknowledged moves and received signals so far.
func (s *Swarm) Actions() int { return s.meter.acked() + s.signals.received() }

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
		if !p.absent.Load() {
			wg.Go(p.close)
		}
	}
	wg.Wait()
}
