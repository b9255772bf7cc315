// Package dbpath watches a node's path to the database. A leader without one settles no hand, and its tables stop once its backlog
// is full, so another replica should lead. Only node/host imports this package.
package dbpath

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"time"

	"teahouse/node/internal/workwatch"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/phase"
	"teahouse/pkg/retry"
)

const (
	// After a recent fault, probes are twice as frequent.
	probeEvery   = time.Second
	probeTimeout = 2 * time.Second
	// A probe is late if it takes lateFactor times as long as the fastest recent one, plus lateAfter. A lost packet costs 200 ms.
	lateFactor, lateAfter = 4, 150 * time.Millisecond
	// lastsFor is how long after the last of several failed or late probes the path counts as failing or late.
	lastsFor = 10 * time.Second
	// recentFor is how long a probe counts. It exceeds lastsFor, so a fault that all nodes share never looks like that of one.
	recentFor = 20 * time.Second
)

// Config connects a Monitor to its node. All fields are required.
type Config struct {
	Probe       func(context.Context) (committed time.Time, err error) // gormstore.Store.Probe
	Settlements func() (failingSince time.Time, err error)             // why they fail although probes may succeed
	Paused      func(within time.Duration) time.Duration               // for how long this process was paused
	Logger      *slog.Logger
}

// Monitor is safe for concurrent use.
type Monitor struct {
	cfg     Config
	started time.Time

	mu        sync.Mutex
	samples   []sample     // the recent probes that succeeded or timed out
	faults    retry.Damper // failed and late probes
	failures  retry.Damper // failed ones
	began     time.Time    // the first failure since there was no recent one
	failed    time.Time    // the last failure
	err       error        // its cause
	late      time.Time    // the last late probe
	committed time.Time
}

type sample struct {
	at   time.Time
	took time.Duration
}

// New returns a Monitor that has found no fault.
func New(cfg Config) *Monitor { return &Monitor{cfg: cfg, started: time.Now()} }

// Run probes until ctx ends, and returns nil.
func (m *Monitor) Run(ctx context.Context) error {
	for pause, impaired := probeEvery, false; ; {
		select {
		case <-ctx.Done():
			return nil
		case <-phase.Next(pause):
		}
		m.measure(ctx)
		pause = probeEvery
		if time.Since(m.LastFault()) < recentFor {
			pause /= 2
		}
		state := m.State()
		switch {
		case state.Impaired == impaired, ctx.Err() != nil:
		case state.Impaired:
			m.cfg.Logger.Warn("this node's path to the database fails, or the database refuses its work; nodes that can use it take over its leaderships", "error", state.Error)
		default:
			m.cfg.Logger.Info("this node's path to the database works again")
		}
		impaired = state.Impaired
	}
}

func (m *Monitor) measure(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	sent := time.Now()
	committed, err := m.cfg.Probe(ctx)
	now := time.Now()
	paused := m.cfg.Paused(now.Sub(sent))
	took := max(0, now.Sub(sent)-paused)
	timedOut := err != nil && now.Sub(sent) >= probeTimeout
	m.mu.Lock()
	defer m.mu.Unlock()
	m.committed = committed
	m.samples = slices.DeleteFunc(m.samples, func(s sample) bool { return now.Sub(s.at) >= recentFor })
	switch {
	case timedOut && took < probeTimeout/2: // this process has used up the time
	case timedOut:
		m.samples = append(m.samples, sample{now, took})
		m.failLocked(sent, fmt.Errorf("no answer within %v", probeTimeout))
	case err != nil:
		m.failLocked(sent, err)
	default:
		m.samples = append(m.samples, sample{now, took})
		if took >= lateFactor*slices.Min(append(m.timesLocked(recentFor), took))+lateAfter {
			m.late = now
			m.faults.Fault(now)
		}
	}
}

func (m *Monitor) failLocked(sent time.Time, err error) {
	now := time.Now()
	if now.Sub(m.failed) >= recentFor {
		m.began = sent
	}
	m.failed, m.err = now, err
	m.faults.Fault(now)
	m.failures.Fault(now)
}

// timesLocked returns the durations of the probes within a period before now, the shortest first.
func (m *Monitor) timesLocked(period time.Duration) (times []time.Duration) {
	for _, s := range m.samples {
		if time.Since(s.at) < period {
			times = append(times, s.took)
		}
	}
	slices.Sort(times)
	return times
}

// LastFault returns the time of the last probe that failed or was late.
func (m *Monitor) LastFault() time.Time {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.late.After(m.failed) {
		return m.late
	}
	return m.failed
}

// State describes the path now.
func (m *Monitor) State() *linkpb.DatabasePath {
	rejectedSince, rejection := m.cfg.Settlements()
	m.mu.Lock()
	defer m.mu.Unlock()
	now := time.Now()
	state := &linkpb.DatabasePath{Impaired: m.faults.Holds(now) || rejection != nil}
	state.Late = state.Impaired && now.Sub(m.late) < lastsFor
	if times := m.timesLocked(recentFor); len(times) >= 3 {
		lately := slices.Max(append(m.timesLocked(lastsFor/2), 0)) // slowness that has ended moves nothing
		state.SlowMs = uint64(min(times[len(times)-3], lately).Milliseconds())
		state.SlowestMs = uint64(max(1, times[len(times)-1].Milliseconds()))
	}
	switch {
	case m.failures.Holds(now) && now.Sub(m.failed) < lastsFor:
		state.FailingMs, state.Error = workwatch.Age(m.began), describe(m.err)
	case rejection != nil:
		state.FailingMs, state.Error = workwatch.Age(rejectedSince), describe(rejection)
	case now.Sub(m.failed) >= recentFor && now.Sub(m.started) >= lastsFor:
		state.WroteMs = workwatch.Age(m.committed)
	}
	return state
}

// describe returns an error's text on one line, fit for a protobuf string.
func describe(err error) string {
	line := strings.ReplaceAll(err.Error(), "\n", ": ")
	return strings.ToValidUTF8(fmt.Sprintf("%.250s", line), "")
}
