package duty

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"
)

// Ledger records how the jobs of one process fare. The zero value is ready, and it is safe for concurrent use.
//
// It travels in the context that the jobs run with, as a trace does, so a job reports without any wiring.
type Ledger struct {
	mu      sync.Mutex
	records map[Job]*record
}

// record is the state of one job. A zero time means that the state does not apply.
type record struct {
	began   time.Time // the attempt that is running
	backlog time.Time // since when every attempt has left work that was due

	failures int       // in a row
	failing  time.Time // the first of them
	err      error     // the last of them; nil once Excuse has explained it
}

type ledgerKey struct{}

// Attach returns a context whose jobs report to l.
func (l *Ledger) Attach(ctx context.Context) context.Context {
	return context.WithValue(ctx, ledgerKey{}, l)
}

// update changes the job's record, if ctx has a ledger.
func (j Job) update(ctx context.Context, change func(*record)) {
	l, attached := ctx.Value(ledgerKey{}).(*Ledger)
	if !attached || j.Name == "" {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.records == nil {
		l.records = make(map[Job]*record)
	}
	if l.records[j] == nil {
		l.records[j] = new(record)
	}
	change(l.records[j])
}

// Begin records the start of an attempt. Call End after it.
func (j Job) Begin(ctx context.Context) {
	j.update(ctx, func(r *record) { r.began = time.Now() })
}

// End records the outcome of an attempt. Work that cannot take long needs no Begin.
func (j Job) End(ctx context.Context, err error) {
	j.update(ctx, func(r *record) {
		r.began, r.err = time.Time{}, err
		if err == nil {
			r.failures = 0
			return
		}
		if r.failures == 0 {
			r.failing = time.Now()
		}
		r.failures++
	})
}

// Do runs one attempt, and returns its error.
func (j Job) Do(ctx context.Context, attempt func(context.Context) error) error {
	j.Begin(ctx)
	err := attempt(ctx)
	j.End(ctx, err)
	return err
}

// Backlog records whether more work is due than an attempt takes on.
func (j Job) Backlog(ctx context.Context, more bool) {
	j.update(ctx, func(r *record) {
		if !more {
			r.backlog = time.Time{}
		} else if r.backlog.IsZero() {
			r.backlog = time.Now()
		}
	})
}

// Forget clears the job's record, because the work has passed to another node.
func (j Job) Forget(ctx context.Context) {
	j.update(ctx, func(r *record) { *r = record{} })
}

// Excuse attributes the failures so far of the jobs that need the database to its outage, which is reported by itself. Such a job is in
// trouble again only after its next failure, so one that retries rarely does not prolong the outage.
func (l *Ledger) Excuse() {
	l.mu.Lock()
	defer l.mu.Unlock()
	for j, r := range l.records {
		if j.Database {
			r.err, r.backlog = nil, time.Time{}
		}
	}
}

// Trouble is a job that has failed repeatedly or is behind.
type Trouble struct {
	Job   Job
	What  string // follows the job's name
	Since time.Time
}

// Troubles returns the jobs in trouble, by name.
func (l *Ledger) Troubles() (all []Trouble) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for j, r := range l.records {
		overdue := func(since time.Time) bool { return j.Within > 0 && !since.IsZero() && time.Since(since) > j.Within }
		switch {
		case r.failures > 1 && r.err != nil:
			all = append(all, Trouble{j, fmt.Sprintf("keeps failing: %v", r.err), r.failing})
		case overdue(r.began):
			all = append(all, Trouble{j, "is behind: its current run has not finished", r.began})
		case overdue(r.backlog):
			all = append(all, Trouble{j, "is behind: it has not cleared its backlog", r.backlog})
		}
	}
	slices.SortFunc(all, func(a, b Trouble) int { return strings.Compare(a.Job.Name, b.Job.Name) })
	return all
}
