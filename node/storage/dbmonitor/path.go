package dbmonitor

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"teahouse/node/runtime/workwatch"
	"teahouse/pkg/base/phase"
	"teahouse/pkg/base/retry"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/store/gormstore"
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

// path is what the probes show. A leader without a path to the database settles no hand, so another replica should lead.
type path struct {
	started time.Time

	mu        sync.Mutex
	samples   []sample     // the recent probes that succeeded or timed out
	faults    retry.Damper // failed and late probes
	failures  retry.Damper // failed ones
	began     time.Time    // the first failure since there was no recent one
	failed    time.Time    // the last failure
	err       error        // its cause
	failing   bool         // it was the last probe
	late      time.Time    // the last late probe
	committed time.Time
}

type sample struct {
	at   time.Time
	took time.Duration
}

// watchPath probes until ctx ends, so that an idle node also notices a problem and its end.
func (m *Monitor) watchPath(ctx context.Context) {
	for pause, before, impaired := probeEvery, "", false; ; {
		select {
		case <-ctx.Done():
			return
		case <-phase.Next(pause):
		}
		m.path.measure(ctx, m.cfg)
		if ctx.Err() != nil {
			return
		}
		pause = probeEvery
		if time.Since(m.LastFault()) < recentFor {
			pause /= 2
		}
		problem, cause := m.diagnose()
		switch problem {
		case before:
		case "":
			m.cfg.Logger.Info("database recovered")
		case gormstore.ProblemDenied, gormstore.ProblemRejected:
			m.cfg.Logger.Error("database refuses this node; check its account, privileges and schema", "problem", problem, "error", cause)
		default:
			m.cfg.Logger.Warn("database degraded; retrying", "problem", problem, "error", cause)
		}
		state := m.Path()
		switch state.Impaired {
		case impaired:
		case true:
			m.cfg.Logger.Warn("this node's path to the database fails, or the database refuses its work; nodes that can use it take over its leaderships", "error", state.Error)
		default:
			m.cfg.Logger.Info("this node's path to the database works again")
		}
		before, impaired = problem, state.Impaired
	}
}

func (m *Monitor) diagnose() (problem string, cause error) {
	m.path.mu.Lock()
	if m.path.failing {
		cause = m.path.err
	}
	m.path.mu.Unlock()
	return m.cfg.Store.Diagnose(cause)
}

// Problem says in a word why the node cannot use its database, or returns ""; see gormstore.Stats.
func (m *Monitor) Problem() string {
	verdict := m.fault().problem
	diagnosis, _ := m.diagnose()
	if verdict == unproven { // the diagnosis says why no proof arrives
		return cmp.Or(diagnosis, verdict)
	}
	return cmp.Or(verdict, diagnosis)
}

func (p *path) measure(ctx context.Context, cfg Config) {
	ctx, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	sent := time.Now()
	committed, err := cfg.Store.Probe(ctx)
	now := time.Now()
	paused := cfg.Paused(now.Sub(sent))
	took := max(0, now.Sub(sent)-paused)
	timedOut := err != nil && now.Sub(sent) >= probeTimeout
	p.mu.Lock()
	defer p.mu.Unlock()
	p.committed = committed
	p.samples = slices.DeleteFunc(p.samples, func(s sample) bool { return now.Sub(s.at) >= recentFor })
	switch {
	case timedOut && took < probeTimeout/2: // this process has used up the time
	case timedOut:
		p.samples = append(p.samples, sample{now, took})
		p.failLocked(sent, fmt.Errorf("no answer within %v: %w", probeTimeout, context.DeadlineExceeded))
	case err != nil:
		p.failLocked(sent, err)
	default:
		p.samples, p.failing = append(p.samples, sample{now, took}), false
		if took >= lateFactor*slices.Min(append(p.timesLocked(recentFor), took))+lateAfter {
			p.late = now
			p.faults.Fault(now)
		}
	}
}

func (p *path) failLocked(sent time.Time, err error) {
	now := time.Now()
	if now.Sub(p.failed) >= recentFor {
		p.began = sent
	}
	p.failed, p.err, p.failing = now, err, true
	p.faults.Fault(now)
	p.failures.Fault(now)
}

// timesLocked returns the durations of the probes within a period before now, the shortest first.
func (p *path) timesLocked(period time.Duration) (times []time.Duration) {
	for _, s := range p.samples {
		if time.Since(s.at) < period {
			times = append(times, s.took)
		}
	}
	slices.Sort(times)
	return times
}

// LastFault returns the time of the last probe that failed or was late.
func (m *Monitor) LastFault() time.Time {
	p := &m.path
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.late.After(p.failed) {
		return p.late
	}
	return p.failed
}

// rejection returns since when and why this node cannot settle hands, whatever its probes say.
func (m *Monitor) rejection() (since time.Time, err error) {
	if v := m.fault(); v.reason != nil {
		return v.since, v.reason
	}
	since, err = m.cfg.Store.Unwritable()
	if err != nil {
		return since, err
	}
	return m.cfg.Settlements()
}

// Path describes the path now.
func (m *Monitor) Path() *linkpb.DatabasePath {
	rejectedSince, rejection := m.rejection()
	p := &m.path
	p.mu.Lock()
	defer p.mu.Unlock()
	now := time.Now()
	state := &linkpb.DatabasePath{Impaired: p.faults.Holds(now) || rejection != nil}
	state.Late = state.Impaired && now.Sub(p.late) < lastsFor
	if times := p.timesLocked(recentFor); len(times) >= 3 {
		lately := slices.Max(append(p.timesLocked(lastsFor/2), 0)) // slowness that has ended moves nothing
		state.SlowMs = uint64(min(times[len(times)-3], lately).Milliseconds())
		state.SlowestMs = uint64(max(1, times[len(times)-1].Milliseconds()))
	}
	switch {
	case p.failures.Holds(now) && now.Sub(p.failed) < lastsFor:
		state.FailingMs, state.Error = workwatch.Age(p.began), describe(p.err)
	case rejection != nil:
		state.FailingMs, state.Error = workwatch.Age(rejectedSince), describe(rejection)
	case now.Sub(p.failed) >= recentFor && now.Sub(p.started) >= lastsFor:
		state.WroteMs = workwatch.Age(p.committed)
	}
	return state
}

// describe returns an error's text on one line, fit for a protobuf string.
func describe(err error) string {
	line := strings.ReplaceAll(err.Error(), "\n", ": ")
	return strings.ToValidUTF8(fmt.Sprintf("%.250s", line), "")
}
