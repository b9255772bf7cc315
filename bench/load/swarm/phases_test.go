package swarm

import (
	"context"
	"errors"
	"fmt"
	"math"
	"strings"
	"sync"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/bench/report"
	"teahouse/pkg/client/engine"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

func unconnected(t *testing.T, cfg Config) *Swarm {
	cfg.Addr = "127.0.0.1:1"
	s, err := New(cfg)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// The cluster is modelled as one queue with a fixed capacity. Each of 3,000 players stands for a table, where one seat thinks at a time.
func TestWindDownBacksOff(t *testing.T) {
	const tables, movesLeft, steady = 3000, 15, 750
	for name, c := range map[string]struct {
		cfg      Config
		capacity time.Duration // moves a second
		within   time.Duration
	}{
		"little headroom": {Config{Pace: 4 * time.Second}, 1000, 65 * time.Second},
		"much headroom":   {Config{Pace: 4 * time.Second}, 3500, 35 * time.Second},
		"open loop":       {Config{Rate: steady}, 3500, 35 * time.Second},
	} {
		synctest.Test(t, func(t *testing.T) {
			c.cfg.Players, c.cfg.Hurry = tables, true
			s := unconnected(t, c.cfg)
			s.Stop()
			var mu sync.Mutex
			var free, longest time.Duration
			var players sync.WaitGroup
			for _, p := range s.players {
				players.Go(func() {
					for range movesLeft {
						p.think(t.Context(), time.Minute)
						mu.Lock()
						now := time.Since(s.made)
						free = max(free, now) + time.Second/c.capacity
						took := free - now + 10*time.Millisecond
						longest = max(longest, took)
						mu.Unlock()
						p.movedAt.Store(int64(now))
						p.moving.Store(1)
						time.Sleep(took)
						p.moving.Store(0)
						s.pacer.observe(took)
					}
				})
			}
			ctx, finished := context.WithCancel(t.Context())
			go func() { players.Wait(); finished() }()
			s.windDown(ctx, steady, 15*time.Millisecond)
			report := t.Logf
			if ctx.Err() == nil || longest > 250*time.Millisecond || time.Since(s.made) > c.within {
				report = t.Errorf
			}
			report("%s: finished %v after %v; the slowest move took %v", name, ctx.Err() != nil, time.Since(s.made), longest)
			<-ctx.Done()
		})
	}
}

func TestGrace(t *testing.T) {
	for _, c := range []struct{ grace, heldBack, phase, want time.Duration }{
		{0, 0, 0, time.Minute}, {0, time.Minute, 0, 2 * time.Minute}, {5 * time.Second, time.Minute, 0, 5 * time.Second}, {90 * time.Second, 0, 0, 90 * time.Second},
		{0, 0, 2 * time.Minute, 3 * time.Minute}, {5 * time.Second, 0, time.Minute, 5 * time.Second},
	} {
		synctest.Test(t, func(t *testing.T) {
			s := unconnected(t, Config{Players: 1, Grace: c.grace})
			s.players[0].phaseEnd.Store(int64(c.phase))
			s.pacer.thinking.Store(1)
			defer time.AfterFunc(c.heldBack, func() { s.pacer.thinking.Store(0) }).Stop()
			if s.windDown(t.Context(), 1, 0); time.Since(s.made).Round(time.Second) != c.want {
				t.Errorf("%+v: ended after %v", c, time.Since(s.made))
			}
		})
	}
}

// On a saturated machine some players are always thinking, which must not extend the default grace.
func TestGraceRunsWhileSaturated(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := unconnected(t, Config{Players: 1})
		s.pacer.thinking.Store(1)
		s.players[0].moving.Store(1)
		s.windDown(t.Context(), 1, 0)
		if took := time.Since(s.made); took.Round(time.Second) != defaultGrace+felt {
			t.Errorf("ended after %v", took)
		}
	})
}

func TestSlowRampUp(t *testing.T) {
	for _, rate := range []float64{1, 0.01, 0} {
		synctest.Test(t, func(t *testing.T) {
			s := unconnected(t, Config{Players: 72, SpawnRate: rate})
			admitted := time.NewTicker(3 * time.Second) // a rate limit, behind which a login waits for over a minute
			defer admitted.Stop()
			r, err := s.rampUp(t.Context(), func(_ *player, ctx context.Context) error {
				if rate == 0 {
					<-admitted.C
				}
				return ctx.Err()
			})
			if err != nil || r.Logins != 72 || rate > 0 && math.Round(r.DurationS) != 72/rate {
				t.Errorf("%v logins a second: %v, %v", rate, r, err)
			}
		})
	}
}

// With maxLogins logins in flight, each taking 100 ms, a swarm manages at most 320 a second. A higher ArrivalRate must cause a warning.
func TestMissedArrivalRateWarns(t *testing.T) {
	for rate, missed := range map[float64]bool{0: false, 300: false, 1000: true} {
		synctest.Test(t, func(t *testing.T) {
			r, err := unconnected(t, Config{Players: 320, ArrivalRate: rate}).rampUp(t.Context(), func(*player, context.Context) error {
				time.Sleep(100 * time.Millisecond)
				return nil
			})
			warnings := report.Summary{Phases: &report.Phases{RampUp: r}}.Warnings()
			if err != nil || (len(warnings) == 1) != missed {
				t.Errorf("%v a second: %q, %v", rate, warnings, err)
			}
		})
	}
}

func TestOpenTablesCountHandsWithoutADatabase(t *testing.T) {
	for open, want := range map[bool]int{true: 8, false: 0} {
		s := unconnected(t, Config{Players: 4})
		s.lanes[0].mode, s.book = &wirepb.ModeInfo{OpenSeats: open}, newBook(asked{s}, 1)
		s.lanes[0].handsSeen.Store(8)
		var sum report.Summary
		if s.judge(&sum); sum.HandsFinished != want {
			t.Errorf("open seats %v: %d hands, want %d", open, sum.HandsFinished, want)
		}
	}
}

func TestSummaryWithoutALogin(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	sum, err := unconnected(t, Config{Players: 4}).Run(ctx)
	var out strings.Builder
	if printed := sum.Print(&out); err == nil || printed != nil || sum.Error != err.Error() || !strings.Contains(out.String(), "play did not start") {
		t.Errorf("%v, %v:\n%s", err, printed, &out)
	}
}

func TestRampUpNamesTheCause(t *testing.T) {
	for want, last := range map[string]error{
		"ulimit -n":       fmt.Errorf("socket: %w", syscall.EMFILE),
		"rate limit":      game.Errorf(wirepb.Code_TOO_OFTEN, "slow down"),
		"--address-conns": &engine.ByeError{Bye: &wirepb.Bye{Code: wirepb.Code_TOO_OFTEN}},
		"did not reply":   nil,
	} {
		synctest.Test(t, func(t *testing.T) {
			r, err := unconnected(t, Config{Players: 100}).rampUp(t.Context(), func(p *player, ctx context.Context) error {
				if p.index < 5 {
					return nil
				}
				<-ctx.Done()
				return errors.Join(ctx.Err(), last)
			})
			if text := fmt.Sprint(err); !strings.Contains(text, want) || !strings.HasPrefix(text, "5 of 100 players logged in") {
				t.Errorf("%v, want %q", err, want)
			}
			if r.LoginMS.P50 < 60_000 {
				t.Errorf("the latency omits the open logins: %v", r.LoginMS)
			}
		})
	}
}
