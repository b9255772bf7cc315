package swarm

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"teahouse/bench/harness/greet"
	"teahouse/bench/harness/outage"
	"teahouse/bench/report"
	"teahouse/pkg/base/retry"
)

const (
	maxLogins  = 32 // limit on logins in flight
	spareFiles = 18 // file descriptors for the database, the status endpoints, the lag probe and the output
)

var errStopped = errors.New("stopped before the run started")

// MostPlayers returns the number of players for which this process can open connections.
func MostPlayers() int {
	var limit syscall.Rlimit
	if syscall.Getrlimit(syscall.RLIMIT_NOFILE, &limit) != nil {
		return math.MaxInt32
	}
	return int(min(limit.Cur, math.MaxInt32)) - spareFiles
}

func checkOpenFiles(players int) error {
	if most := MostPlayers(); players > most {
		return fmt.Errorf("%d players need at least %d open files, but the limit is %d: raise ulimit -n", players, players+spareFiles, most+spareFiles)
	}
	return nil
}

// gather logs all players in, for a simultaneous start. The first one checks the queues, so that a wrong name fails at once.
func (s *Swarm) gather(ctx context.Context, prepare func(*player) error) (report.RampUp, error) {
	var checked atomic.Bool
	r, err := s.rampUp(ctx, func(p *player, ctx context.Context) error {
		if err := p.login(ctx); err != nil || checked.Swap(true) {
			return err
		}
		return s.offered(ctx, p.client)
	})
	if err != nil {
		return r, err
	}
	return r, prepare(s.players[0])
}

// arrive lets each player start to play after its login. If the ramp-up ends early, the logged-in players finish their rounds.
func (s *Swarm) arrive(ctx context.Context, prepare func(*player) error) (report.RampUp, error) {
	var once sync.Once
	var unprepared error
	r, err := s.rampUp(ctx, func(p *player, ctx context.Context) error {
		if err := p.login(ctx); err != nil {
			return err
		}
		once.Do(func() { unprepared = prepare(p) })
		if unprepared == nil {
			s.crew.start(p)
		}
		return unprepared
	})
	if err == nil || !closed(s.begun) {
		return r, cmp.Or(unprepared, err)
	}
	s.Stop()
	if errors.Is(err, errStopped) {
		return r, nil
	}
	return r, err
}

// endArrivals returns the figures of the play during the ramp-up, and restarts the measurements for steady play.
func (s *Swarm) endArrivals(now time.Time, seconds float64) report.Phase {
	moves, took := s.meter.endRamp()
	play := report.Phase{
		DurationS: seconds, MovesAcked: moves, MovesPerS: perSecond(moves, seconds), LagMS: s.lag.end(&s.lag.phase),
		MoveLatencyMS: s.meter.keep("phases.ramp_up.play.move_latency_ms", took),
		Outages:       s.keptOutages("phases.ramp_up.play.", now, (*outage.Keeper).Ever),
	}
	s.Lap()
	s.cfg.Timeline.SetZero(now)
	s.cpu.end()
	s.cpu.begin()
	return play
}

// rampUp raises the number of players to Config.Players, at the spawn or arrival rate.
func (s *Swarm) rampUp(ctx context.Context, login func(*player, context.Context) error) (report.RampUp, error) {
	began, rate := time.Now(), cmp.Or(s.cfg.ArrivalRate, s.cfg.SpawnRate)
	var behind time.Duration
	next := func(ctx context.Context) *player {
		n := s.crew.size() + 1
		if n > s.cfg.Players {
			return nil
		}
		if rate > 0 {
			due := began.Add(time.Duration(float64(n) / rate * float64(time.Second)))
			retry.Sleep(ctx, time.Until(due))
			behind = max(behind, time.Since(due))
		}
		s.Resize(n)
		return s.missing(ctx)
	}
	logins, err := s.admit(ctx, next, login)
	r := report.RampUp{DurationS: time.Since(began).Seconds(), Logins: logins, RateLimited: int(s.meter.limited.Load()), BehindS: behind.Seconds()}
	r.LoginMS = s.meter.keep("phases.ramp_up.login_latency_ms", &s.meter.endInterval().logins)
	if err != nil {
		return r, fmt.Errorf("%d of %d players logged in; %w", logins, s.cfg.Players, err)
	}
	return r, nil
}

// replenish logs in the players that Resize asks for, until steady play ends. If a login fails, it ends steady play.
func (s *Swarm) replenish(ctx context.Context) error {
	_, err := s.admit(ctx, s.missing, func(p *player, ctx context.Context) error {
		if err := p.login(ctx); err != nil {
			return err
		}
		s.crew.start(p)
		return nil
	})
	if errors.Is(err, errStopped) || ctx.Err() != nil {
		return nil
	}
	s.Stop()
	return fmt.Errorf("%d of %d players logged in; %w", s.meter.players.Load(), s.crew.size(), err)
}

// admit calls login for each player that next returns, until that is nil, a login fails, or steady play ends. It returns the number
// of logins. They may take any time, as long as some keep succeeding.
func (s *Swarm) admit(ctx context.Context, next func(context.Context) *player, login func(*player, context.Context) error) (int, error) {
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
		free   = make(chan struct{}, maxLogins)
		logins sync.WaitGroup
		done   atomic.Int64
	)
	for {
		free <- struct{}{}
		p := next(ctx)
		if p == nil {
			break
		}
		logins.Go(func() {
			defer func() { <-free }()
			start := time.Now()
			ctx, cancel := whileGrowing(ctx, &done, s.cfg.LoginTimeout)
			defer cancel()
			err := login(p, ctx)
			s.meter.loggedIn(time.Since(start)) // failed and cancelled logins count too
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
	return int(done.Load()), context.Cause(ctx)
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
