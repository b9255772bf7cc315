package dbmonitor

import (
	"context"
	"errors"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/base/retry"
)

// probed is a Store that can only be probed.
type probed struct {
	*node
	probe func(context.Context) (time.Time, error)
}

func (p probed) Probe(ctx context.Context) (time.Time, error) { return p.probe(ctx) }

func config(probe func(context.Context) (time.Time, error)) Config {
	n := &node{db: new(database)}
	return n.config(probed{n, probe})
}

func watch(t *testing.T, cfg Config) *Monitor {
	m := &Monitor{cfg: cfg, path: path{started: time.Now()}, verdict: new(verdict)}
	go m.watchPath(t.Context())
	return m
}

func TestPath(t *testing.T) {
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
			m := watch(t, cfg)
			time.Sleep(100 * time.Millisecond) // so that no step ends at the moment of a probe
			for i, s := range steps {
				takes.Store(int64(s.probeTakes))
				time.Sleep(s.seconds * time.Second)
				got := m.Path()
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
			m := watch(t, cfg)
			time.Sleep(time.Minute)
			if got := m.Path(); !got.Impaired || got.FailingMs == 0 || got.WroteMs != 0 || got.Error != "access: denied" {
				t.Error(got)
			}
		})
	}
}

func TestSuspectPathIsProbedTwiceAsOften(t *testing.T) {
	for failure, want := range map[error]int64{nil: 10, context.DeadlineExceeded: 19} {
		synctest.Test(t, func(t *testing.T) {
			var probes atomic.Int64
			watch(t, config(func(context.Context) (time.Time, error) {
				probes.Add(1)
				return time.Now(), failure
			}))
			time.Sleep(10*time.Second + time.Millisecond)
			if probes.Load() != want {
				t.Errorf("%v: %d probes in 10 s, want %d", failure, probes.Load(), want)
			}
		})
	}
}
