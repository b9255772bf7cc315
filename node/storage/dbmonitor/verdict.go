package dbmonitor

import (
	"context"
	"errors"
	"time"
)

// waitWithin is how long calls wait for a verdict after the start or a doubt, before they fail.
const waitWithin = 4 * time.Second

// The reasons not to use a database, as values of Problem.
const (
	unproven = "unproven"
	behind   = "behind"
	diverged = "diverged"
)

// verdict says whether the node may use its database. It is guarded by Monitor.mu.
type verdict struct {
	problem string
	reason  error // nil = it may
	since   time.Time
	until   time.Time     // calls wait for the next verdict until then
	ended   chan struct{} // closed when there is one
}

// decideLocked is the only place where the verdict changes.
func (m *Monitor) decideLocked(problem string, reason error) {
	before := m.verdict
	if problem != before.problem || problem == behind || problem == diverged {
		m.cfg.Store.Redial() // the address may lead to another server than the open connections
	}
	if problem == before.problem {
		before.reason = reason
		return
	}
	m.verdict = &verdict{problem: problem, reason: reason, since: time.Now(), ended: make(chan struct{})}
	close(before.ended)
	switch {
	case problem == unproven:
		if before.reason == nil {
			m.verdict.until = time.Now().Add(waitWithin)
		}
	case problem == diverged:
		m.cfg.Logger.Error("the nodes use different databases; this node has stopped using its own", "problem", reason)
	case errors.Is(reason, errRenewed):
		m.cfg.Logger.Error("the database was renewed while this node was running", "problem", reason)
	case problem == behind:
		m.cfg.Logger.Error("the database has lost writes; this node has stopped using it", "problem", reason)
	default:
		m.cfg.Logger.Info("this node uses its database", "database", m.cfg.Store.Location())
		signal(m.wrote) // a stamp may be due
	}
}

func (m *Monitor) prolongWait() {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.verdict.problem == unproven {
		m.verdict.until = time.Now().Add(waitWithin)
	}
}

func signal(c chan struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}

// Admit implements gormstore.Guard.
func (m *Monitor) Admit(ctx context.Context) (still func() error, err error) {
	for {
		m.mu.Lock()
		v := *m.verdict
		m.mu.Unlock()
		if v.reason == nil {
			return v.stands, nil
		}
		if !time.Now().Before(v.until) {
			return nil, v.reason
		}
		select {
		case <-v.ended:
		case <-time.After(time.Until(v.until)):
		case <-ctx.Done():
			return nil, errors.Join(v.reason, ctx.Err())
		}
	}
}

func (v verdict) stands() error {
	select {
	case <-v.ended:
		return errUnproven
	default:
		return nil
	}
}

// Beacon implements gormstore.Guard.
func (m *Monitor) Beacon() (node string, value int64) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.cfg.Node, m.beacon
}

// Doubt implements gormstore.Guard.
func (m *Monitor) Doubt() {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.doubtLocked()
}

func (m *Monitor) doubtLocked() {
	m.doubts++
	m.needsVote = true
	if m.verdict.reason == nil {
		m.judge = judge{}
		m.decideLocked(unproven, errUnproven)
		signal(m.doubted)
	}
}

// Wrote implements gormstore.Guard.
func (m *Monitor) Wrote() {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.unstamped = true
	signal(m.wrote)
}

// Refusal returns why the node does not use its database now, or nil.
func (m *Monitor) Refusal() error {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.verdict.reason
}

// fault is the verdict, once calls no longer wait for a better one.
func (m *Monitor) fault() verdict {
	m.mu.Lock()
	defer m.mu.Unlock()
	if time.Now().Before(m.verdict.until) {
		return verdict{}
	}
	return *m.verdict
}

// Behind says what the database has lost and what to do, or returns "".
func (m *Monitor) Behind() string {
	if v := m.fault(); v.problem == behind {
		return v.reason.Error()
	}
	return ""
}
