package gormstore

import (
	"context"
	"time"

	"teahouse/pkg/retry"
)

// undecidedPoll is how often a waiting call looks for the verdict.
const undecidedPoll = 10 * time.Millisecond

// suspension keeps a node from using a database that may not be the cluster's. It is immutable.
type suspension struct {
	reason error // nil = there is no verdict yet
	since  time.Time
	until  time.Time // without a verdict, calls wait until then
}

// AwaitVerdict makes calls wait for the first call of Suspend, but only within a period from now.
func (s *Store) AwaitVerdict(period time.Duration) {
	s.suspended.Store(&suspension{until: time.Now().Add(period)})
}

// Suspend makes all calls for players, settlement and background work fail with a reason, until it is called with nil. It also drops
// the connections, because the address may already lead to the right server. Only one goroutine may call it.
func (s *Store) Suspend(reason error) {
	if reason == nil {
		s.suspended.Store(nil)
		return
	}
	next := &suspension{reason: reason, since: time.Now()}
	if before := s.suspended.Load(); before != nil && before.reason != nil {
		next.since = before.since
	}
	s.suspended.Store(next)
	if p := s.dialect.primary; p != nil {
		p.retire(p.generation.Load(), false)
	}
}

// admit returns nil if a call may use the database.
func (s *Store) admit(ctx context.Context) error {
	for {
		switch now := s.suspended.Load(); {
		case now == nil:
			return nil
		case now.reason != nil:
			return &unavailableError{now.reason}
		case time.Now().After(now.until):
			return nil
		case !retry.Sleep(ctx, undecidedPoll):
			return ctx.Err()
		}
	}
}

// Unwritable returns since when and why this process can write nothing although the database may answer: the store is suspended, or
// RaiseBeacon keeps failing. Otherwise err is nil.
func (s *Store) Unwritable() (since time.Time, err error) {
	if now := s.suspended.Load(); now != nil && now.reason != nil {
		return now.since, now.reason
	}
	return s.health.beacons.failure()
}
