package swarm

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"teahouse/bench/greet"
	"teahouse/bench/outage"
	"teahouse/bench/report"
	"teahouse/pkg/retry"
)

const (
	maxLogins  = 32 // limit on logins in flight
	spareFiles = 18 // file descriptors for the database, the status endpoints, the lag probe and the output
)

var errStopped = errors.New("stopped before the run started")

// checkOpenFiles fails if this process cannot open a connection for each player.
func checkOpenFiles(players int) error {
	var limit syscall.Rlimit
	if need := uint64(players) + spareFiles; syscall.Getrlimit(syscall.RLIMIT_NOFILE, &limit) == nil && uint64(limit.Cur) < need {
		return fmt.Errorf("%d players need at least %d open files, but the limit is %d: raise ulimit -n", players, need, limit.Cur)
	}
	return nil
}

// gather logs all players in, for a simultaneous start.
func (s *Swarm) gather(ctx context.Context, prepare func(*player) error) (report.RampUp, error) {
	r, err := s.rampUp(ctx, (*player).login)
	if err != nil {
		return r, err
	}
	return r, prepare(s.players[0])
}

// arrive lets each player start to play after its login. If the ramp-up ends early, the logged-in players finish their rounds.
func (s *Swarm) arrive(ctx context.Context, prepare func(*player) error, crew *crew) (report.RampUp, error) {
	var once sync.Once
	var unprepared error
	r, err := s.rampUp(ctx, func(p *player, ctx context.Context) error {
		if err := p.login(ctx); err != nil {
			return err
		}
		once.Do(func() { unprepared = prepare(p) })
		if unprepared == nil {
			crew.start(p)
		}
		return unprepared
	})
	if err == nil || !closed(s.begun) {
		return r, cmp.Or(unprepared, err)
	}
	s.Stop()
	for _, p := range s.players {
		p.absent.Store(p.client == nil)
	}
	if errors.Is(err, errStopped) {
		return r, nil
	}
	return r, err
}

// endArrivals returns the figures of the play during the ramp-up, and restarts the measurements for steady play.
func (s *Swarm) endArrivals(now time.Time, seconds float64) report.Phase {
	moves, took := s.meter.endRamp()
	play := report.Phase{
		DurationS: seconds, MovesAcked: moves, MovesPerS: perSecond(moves, seconds), LagMS: s.lag.endPhase(),
		MoveLatencyMS: s.meter.keep("phases.ramp_up.play.move_latency_ms", took),
		Outages:       s.keptOutages("phases.ramp_up.play.", now, (*outage.Keeper).Ever),
	}
	s.Lap()
	s.cfg.Timeline.SetZero(now)
	s.cpu.end()
	s.cpu.begin()
	return play
}

// rampUp calls login for every player, at the spawn or arrival rate. It may take any time, as long as logins keep succeeding.
func (s *Swarm) rampUp(ctx context.Context, login func(*player, context.Context) error) (report.RampUp, error) {
	ctx, giveUp := context.WithCancelCause(ctx)
	defer giveUp(nil)
	go func() {
		select {
		case <-s.ended:
			giveUp(errStopped)
		case <-ctx.Done():
		}
	}()
	var (
		began  = time.Now()
		free   = make(chan struct{}, maxLogins)
		behind time.Duration
		logins sync.WaitGroup
		done   atomic.Int64
		mu     sync.Mutex
		took   report.Latency // guarded by mu
	)
	for i, p := range s.players {
		var due time.Time
		if rate := cmp.Or(s.cfg.ArrivalRate, s.cfg.SpawnRate); rate > 0 {
			due = began.Add(time.Duration(float64(i+1) / rate * float64(time.Second)))
			retry.Sleep(ctx, time.Until(due))
		}
		if free <- struct{}{}; ctx.Err() != nil {
			break
		}
		if !due.IsZero() {
			behind = max(behind, time.Since(due))
		}
		logins.Go(func() {
			defer func() { <-free }()
			start := time.Now()
			ctx, cancel := whileGrowing(ctx, &done, s.cfg.LoginTimeout)
			defer cancel()
			err := login(p, ctx)
			mu.Lock()
			took.Record(time.Since(start)) // failed and cancelled logins count too
			mu.Unlock()
			if err != nil {
				if ctx.Err() != nil {
					err = fmt.Errorf("no login succeeded for %v: %w", s.cfg.LoginTimeout, lastAttempt(err))
				}
				giveUp(greet.Explain(err))
				return
			}
			done.Add(1)
		})
	}
	logins.Wait()
	r := report.RampUp{DurationS: time.Since(began).Seconds(), Logins: int(done.Load()), RateLimited: int(s.meter.limited.Load()), BehindS: behind.Seconds()}
	r.LoginMS = s.meter.keep("phases.ramp_up.login_latency_ms", &took)
	if ctx.Err() != nil {
		return r, fmt.Errorf("%d of %d players logged in; %w", r.Logins, len(s.players), context.Cause(ctx))
	}
	return r, nil
}

// whileGrowing returns a context that ends once count has not changed for the timeout.
func whileGrowing(ctx context.Context, count *atomic.Int64, timeout time.Duration) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancel(ctx)
	go func() {
		defer cancel()
		for seen, since := count.Load(), time.Now(); ctx.Err() == nil && time.Since(since) < timeout; {
			retry.Sleep(ctx, timeout/20)
			if now := count.Load(); now != seen {
				seen, since = now, time.Now()
			}
		}
	}()
	return ctx, cancel
}

// lastAttempt extracts the last connection attempt's error from the error of a cancelled client.Dial.
func lastAttempt(err error) error {
	if joined, is := err.(interface{ Unwrap() []error }); is {
		all := joined.Unwrap()
		err = all[len(all)-1]
	}
	if errors.Is(err, context.Canceled) {
		return errors.New("the gateway did not reply")
	}
	return err
}
