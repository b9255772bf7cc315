// Package swarm plays: many guests made of code log in through one address, queue,
// sit down, play their hands to the end and queue again, and afterwards everything
// that they were told is audited.
//
//	s, err := swarm.New(swarm.Config{State: file, Players: 200, Duration: 30 * time.Second})
//	summary, err := s.Run(ctx)
//
// A player knows what its prompts say and nothing else. What a seat receives is
// kept in memory until its table is audited, after the play, so that auditing does
// not disturb what is measured; beyond Config.Memory the oldest tables are audited
// at once.
//
// It starts no cluster and breaks none: deploy/local does the one, bench/failover
// the other. Only bench imports it.
package swarm

import (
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
	run     uint16 // tells this swarm's player names from those of others
	cfg     Config
	target  target.Target
	addr    string
	made    time.Time // from which the times of moves count
	players []*player
	builtIn func(name string) game.Game
	mode    *wirepb.ModeInfo       // what is played; set before playing is closed
	ours    map[game.PlayerID]bool // set before playing is closed
	playing chan struct{}          // closed when the clock starts
	ended   chan struct{}          // closed when the play is over and hands are played out

	endOnce  sync.Once
	meter    meter
	book     *book
	cpu      *cpuMeter
	hearing  hearing
	rate     *openloop.Schedule // of moves; nil = everybody thinks for itself
	unscored bool               // nobody can ask the database: archives come from the gateways
	sittings atomic.Uint64      // at a first seat
	deaf     atomic.Bool        // set when nothing that is said counts any more

	own        atomic.Pointer[game.Game] // a third-party game; nil = its rules are not available
	autoPlayed atomic.Bool               // some player could not choose a move
	tableSize  atomic.Int64              // the most seats of mode

	// owned by play
	terms     map[uint32]uint64 // when the clock started
	elections *int              // since then; nil = unknown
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
		run: uint16(rand.Uint32()), cfg: cfg, target: t, builtIn: known, addr: addr, made: time.Now(), ours: make(map[game.PlayerID]bool),
		playing: make(chan struct{}), ended: make(chan struct{}), cpu: newCPUMeter(t, seen),
	}
	if cfg.Rate > 0 {
		s.rate = openloop.New(cfg.Rate)
	}
	for i := range cfg.Players {
		s.players = append(s.players, newPlayer(s, i))
	}
	return s, nil
}

// Playing is closed when everybody is logged in and the clock starts.
func (s *Swarm) Playing() <-chan struct{} { return s.playing }

// Stop ends the play before its time. The open hands are played out, and Run returns
// the summary and the audit.
func (s *Swarm) Stop() { s.endOnce.Do(func() { close(s.ended) }) }

// Run plays. It may be called once. If ctx ends, there is no summary.
func (s *Swarm) Run(ctx context.Context) (report.Summary, error) {
	if s.cfg.Dial == nil {
		if err := greet.Await(ctx, s.addr); err != nil {
			return report.Summary{}, err
		}
	}
	if err := s.target.Unanswered(ctx); err != nil {
		return report.Summary{}, err
	}
	records, done, err := s.records(ctx)
	if err != nil {
		return report.Summary{}, err
	}
	defer done()
	s.book = newBook(records, s.cfg.Memory)
	s.book.games = s.games
	auditing := s.book.start(ctx, s.cfg.Auditors)
	defer auditing.Wait()
	defer s.book.finish() // so that the auditors end, whatever happens below

	defer s.closeAll()
	observed := s.observe(ctx)
	defer observed()
	if err := s.login(ctx); err != nil {
		return report.Summary{}, err
	}
	stopGame, err := s.findGame(ctx)
	if err != nil {
		return report.Summary{}, err
	}
	defer stopGame()
	played := s.play(ctx)
	observed()
	if err := ctx.Err(); err != nil {
		return report.Summary{}, err
	}
	summary := s.summary(played)
	// What is said to a player from here on nobody notes, so it is no finding either.
	s.deaf.Store(true)
	for _, p := range s.players {
		p.cutOff()
	}
	if !s.unscored {
		s.closeAll()
	}
	s.book.finish()
	auditing.Wait()
	if err := errors.Join(ctx.Err(), s.book.err); err != nil {
		return summary, err
	}
	s.judge(&summary, s.book.result)
	return summary, nil
}

// play lasts until the duration is over and the open hands are played out.
func (s *Swarm) play(ctx context.Context) (played time.Duration) {
	if s.cfg.Profile != nil {
		if err := pprof.StartCPUProfile(s.cfg.Profile); err != nil {
			s.cfg.Logger.Warn("cannot write the CPU profile", "err", err)
		}
	}
	s.cpu.begin()
	s.terms = s.target.Terms(ctx)
	began := time.Now()
	s.forget(began) // the logins are no part of the play
	close(s.playing)
	graced, abort := context.WithCancel(ctx)
	defer abort()
	var players sync.WaitGroup
	for _, p := range s.players {
		players.Go(func() { p.run(graced) })
	}
	s.await(ctx)
	s.meter.freeze()
	if s.rate != nil {
		s.meter.missing.Store(int64(s.rate.Missing(time.Now())))
	}
	s.cpu.end()
	played = time.Since(began)
	s.elections = target.Elections(s.terms, s.target.Terms(ctx))
	if s.cfg.Profile != nil {
		pprof.StopCPUProfile()
	}
	s.Stop()
	grace := time.AfterFunc(s.cfg.Grace, abort)
	defer grace.Stop()
	players.Wait()
	return played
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

// summary is what the players lived through. Their clients still run.
func (s *Swarm) summary(played time.Duration) report.Summary {
	now := time.Now()
	s.cfg.Timeline.PlayedOut(s.unsampled(now))
	sum := report.Summary{Players: len(s.players), DurationS: played.Seconds(), Elections: s.elections, Timeline: s.cfg.Timeline.Timeline()}
	s.meter.into(&sum)
	if s.rate != nil {
		sum.Open = s.meter.open(s.cfg.Rate)
	}
	sum.Outages = s.outages(now, (*outage.Keeper).Ever)
	sum.LongestOutageMS = sum.Outages.LongestMS
	for _, p := range s.players {
		stats := p.client.Stats()
		sum.Disconnects += int(stats.Disconnects)
		sum.Resumes += int(stats.Resumes)
		sum.Departures += int(stats.Departures)
	}
	sum.Diverted = int(s.meter.diverted.Load())
	sum.Disconnects -= sum.Diverted
	sum.CPUPerMove = s.cpu.perMove(s.meter.inPlay())
	return sum
}

// judge adds the audit.
func (s *Swarm) judge(sum *report.Summary, r audit.Result) {
	sum.Audit, sum.NotAudited = r.Audit, s.notAudited(r.Scripted)
	sum.HandsFinished, sum.HandsUnfinished, sum.PromptsUnreachable = r.HandsFinished, r.HandsUnfinished, len(r.Unreachable)
	sum.Unreachable = r.Unreachable
	for _, note := range r.Notes {
		s.cfg.Logger.Warn("audit", "found", note)
	}
}

// Busy is how many moves are unanswered now, of those that match. gateway is the
// one that the player is connected to.
func (s *Swarm) Busy(match func(table game.TableID, gateway string) bool) (n int) {
	for _, p := range s.players {
		if table := game.TableID(p.moving.Load()); table != 0 && match(table, p.gatewayName()) {
			n++
		}
	}
	return n
}

// Moves is how many are acknowledged so far.
func (s *Swarm) Moves() int { return s.meter.acked() }

// LongestGap is the longest time so far from a move's first attempt to its answer.
func (s *Swarm) LongestGap() time.Duration { return time.Duration(s.meter.gap.Load()) }

// ForgetGap lets LongestGap and LongestOutage, and the summary's, begin anew.
func (s *Swarm) ForgetGap() {
	s.meter.gap.Store(0)
	s.meter.earlierGap.Store(0)
	s.forget(time.Now())
}

// Lap lets LongestGap and LongestOutage begin anew, while the summary's stay those of the whole play. One goroutine calls it.
func (s *Swarm) Lap() {
	s.meter.earlierGap.Store(max(s.meter.earlierGap.Load(), s.meter.gap.Swap(0)))
	for _, p := range s.players {
		p.watch.do((*outage.Keeper).Lap)
	}
}

func (s *Swarm) forget(now time.Time) {
	for _, p := range s.players {
		p.watch.do(func(k *outage.Keeper) { k.Forget(now) })
	}
}

// login brings everybody in.
func (s *Swarm) login(ctx context.Context) error {
	ctx, cancel := context.WithTimeoutCause(ctx, s.cfg.LoginTimeout,
		fmt.Errorf("some players could not log in within %v", s.cfg.LoginTimeout))
	defer cancel()
	// Ended is a reason to give up too: somebody pressed Ctrl-C.
	ctx, giveUp := context.WithCancelCause(ctx)
	defer giveUp(nil)
	go func() {
		select {
		case <-s.ended:
			giveUp(errors.New("stopped before the run started"))
		case <-ctx.Done():
		}
	}()

	var pause <-chan time.Time
	if s.cfg.SpawnRate > 0 {
		tick := time.NewTicker(time.Duration(float64(time.Second) / s.cfg.SpawnRate))
		defer tick.Stop()
		pause = tick.C
	}
	free := make(chan struct{}, maxLogins)
	var wg sync.WaitGroup
	for _, p := range s.players {
		if pause != nil {
			select {
			case <-pause:
			case <-ctx.Done():
			}
		}
		free <- struct{}{}
		wg.Go(func() {
			defer func() { <-free }()
			if err := p.login(ctx); err != nil {
				s.meter.failed(err)
				giveUp(fmt.Errorf("login: %w", err))
			}
		})
	}
	wg.Wait()
	if ctx.Err() != nil {
		return context.Cause(ctx)
	}
	for _, p := range s.players {
		s.ours[p.id] = true
	}
	return s.offered(ctx, s.players[0].client)
}

// maxLogins bounds the logins on their way.
const maxLogins = 32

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

// Config is what a swarm does. Only State or Addr must be set.
type Config struct {
	State       string   // state file of the cluster; "" = it has none
	Addr        string   // of a gateway; overrides that of the state file
	DB          string   // DSN of the database; overrides that of the state file
	Status      []string // status pages of nodes and gateways, without a state file
	StatusToken string   // what these want to see, if anything

	From *origin.Addresses // where players come from, each from one address; nil = as the system chooses
	// Dial connects all players in place of From, for a simulation. Its gateways are there, or it waits for them.
	Dial func(ctx context.Context, addr string) (net.Conn, error)

	Players   int           // default 200
	Duration  time.Duration // of the play, from when all are logged in; default 30 s
	UntilStop bool          // the play lasts until Stop, and Duration is only what Progress expects
	Queue     string        // default "bench"
	Mode      string        // of the queue; "" = its first
	Binary    string        // node binary with the mode's game, if that is not built in; default: that of the state file
	Hands     uint32        // a round; default 1
	Pace      time.Duration // mean thinking time, exponential; 0 = at once
	Rate      float64       // moves a second of all players together, instead of Pace: an open loop; 0 = none
	SpawnRate float64       // logins a second; 0 = as fast as it goes
	Seed      uint64        // of thinking times and of what players leave to chance
	Grace     time.Duration // to play the open hands out; players then answer at once; default 60 s

	// Ranked lets the players appear on the leaderboards like any other guests.
	Ranked bool

	LoginTimeout time.Duration // for all together; default 60 s
	Memory       int           // bytes of received messages that wait for their audit; default 1 GiB
	Auditors     int           // workers; default 2

	// Acknowledged is called, from any goroutine, for each move that was
	// acknowledged, when its player has left the table; nil = nobody.
	Acknowledged func(game.TableID, game.PlayerID, audit.Move)

	// Answered is called, from any goroutine, with the time that a move took, and whether its player has ever lost his connection; nil = nobody.
	Answered func(took time.Duration, cut bool)

	// Proof is called, from any goroutine, for each hand that a player has played:
	// players then answer commitments with nonces. nil = nobody wants proofs.
	Proof func(*proof.Record)

	// Timeline records the play, for several swarms after each other, and whoever breaks something marks it there; nil = one of its own, where
	// it marks which processes go and come. It is in the summary.
	Timeline *report.Recorder

	Profile  io.Writer      // gets a CPU profile of the play; nil = none
	Progress func(Progress) // called about once a second; nil = nobody
	Logger   *slog.Logger   // default: none
}

func (c Config) withDefaults() (Config, error) {
	if err := (target.Target{State: c.State, Addr: c.Addr}).Check("swarm"); err != nil {
		return c, err
	}
	if c.Players < 0 || c.Duration < 0 || c.Pace < 0 || !(c.Rate >= 0) || c.SpawnRate < 0 || c.Grace < 0 || c.LoginTimeout < 0 || c.Memory < 0 || c.Auditors < 0 {
		return c, errors.New("swarm: values must not be negative")
	}
	if c.Queue == "" {
		c.Queue = "bench"
	}
	setDefault(&c.Players, 200)
	setDefault(&c.Duration, 30*time.Second)
	setDefault(&c.Hands, 1)
	setDefault(&c.Grace, 60*time.Second)
	setDefault(&c.LoginTimeout, 60*time.Second)
	setDefault(&c.Memory, 1<<30)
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
