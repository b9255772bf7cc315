package dbpath

import (
	"context"
	"errors"
	"log/slog"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/retry"
)

func config(probe func(context.Context) (time.Time, error)) Config {
	return Config{
		Probe: probe, Logger: slog.New(slog.DiscardHandler),
		Settlements: func() (time.Time, error) { return time.Time{}, nil }, Paused: func(time.Duration) time.Duration { return 0 },
	}
}

func TestMonitor(t *testing.T) {
	const near, far, silent = time.Millisecond, 300 * time.Millisecond, time.Hour
	type step struct {
		probeTakes, seconds time.Duration
		want                string
	}
	for name, steps := range map[string][]step{
		"a start":            {{near, 5, ""}, {near, 6, "wrote"}},
		"an outage":          {{near, 11, "wrote"}, {silent, 4, ""}, {silent, 6, "impaired failing slow"}, {near, 13, "impaired"}, {near, 12, "wrote"}},
		"a slower database":  {{near, 11, "wrote"}, {far, 5, "impaired late slow wrote"}, {far, 40, "slow wrote"}, {near, 21, "wrote"}},
		"a distant database": {{far, 11, "slow wrote"}},
		"own pauses":         {{near, 11, "wrote"}, {far, 5, "wrote"}, {silent, 10, "wrote"}},
	} {
		synctest.Test(t, func(t *testing.T) {
			var takes atomic.Int64
			cfg := config(func(ctx context.Context) (time.Time, error) {
				retry.Sleep(ctx, time.Duration(takes.Load()))
				return time.Now(), ctx.Err()
			})
			if name == "own pauses" {
				cfg.Paused = func(within time.Duration) time.Duration { return within - near }
			}
			m := New(cfg)
			go m.Run(t.Context())
			time.Sleep(100 * time.Millisecond) // so that no step ends at the moment of a probe
			for i, s := range steps {
				takes.Store(int64(s.probeTakes))
				time.Sleep(s.seconds * time.Second)
				got := m.State()
				for word, holds := range map[string]bool{"impaired": got.Impaired, "failing": got.FailingMs > 5000, "late": got.Late, "slow": got.SlowMs > 1, "wrote": got.WroteMs > 0} {
					if holds != strings.Contains(s.want, word) || got.FailingMs > 11_000 || got.SlowestMs < max(1, got.SlowMs) {
						t.Errorf("%s, step %d: %v, want %q", name, i, got, s.want)
					}
				}
			}
		})
	}
}

func TestFailureHasItsError(t *testing.T) {
	works := func(context.Context) (time.Time, error) { return time.Now(), nil }
	denied := func(context.Context) (time.Time, error) { return time.Now(), errors.New("access\ndenied\xff") }
	rejected := config(works)
	rejected.Settlements = func() (time.Time, error) { return denied(t.Context()) }
	for _, cfg := range []Config{config(denied), rejected} {
		synctest.Test(t, func(t *testing.T) {
			m := New(cfg)
			go m.Run(t.Context())
			time.Sleep(time.Minute)
			if got := m.State(); !got.Impaired || got.FailingMs == 0 || got.WroteMs != 0 || got.Error != "access: denied" {
				t.Error(got)
			}
		})
	}
}

func TestSuspectPathIsProbedTwiceAsOften(t *testing.T) {
	for failure, want := range map[error]int64{nil: 10, context.DeadlineExceeded: 19} {
		synctest.Test(t, func(t *testing.T) {
			var probes atomic.Int64
			go New(config(func(context.Context) (time.Time, error) {
				probes.Add(1)
				return time.Now(), failure
			})).Run(t.Context())
			time.Sleep(10*time.Second + time.Millisecond)
			if probes.Load() != want {
				t.Errorf("%v: %d probes in 10 s, want %d", failure, probes.Load(), want)
			}
		})
	}
}
