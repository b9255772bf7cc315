package gormstore

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"time"
)

const (
	// redialAfter is how long after a refusal calls wait for the pool's own connections before they ask the server again.
	redialAfter = time.Second
	// limitedFor is how long a refusal is reported.
	limitedFor = 30 * time.Second
)

// atLimit adds the name of the limit to the error of a connection that the server has refused for one. For other errors it returns nil.
func atLimit(err error) error {
	switch {
	case serverSaid(err, 1040):
		return fmt.Errorf("the server has reached max_connections: %w", err)
	case serverSaid(err, 1203, 1226):
		return fmt.Errorf("the account has reached max_user_connections or another quota: %w", err)
	}
	return nil
}

// sharedConnections makes a pool work with fewer connections than it may open. database/sql dials whenever it has no idle connection and
// is below its own limit, and fails the call if the server refuses. Here such a dial waits for a connection that another call returns.
type sharedConnections struct {
	db      *sql.DB
	maxIdle int
	log     *slog.Logger

	evicting sync.Mutex // guards the change of db's limit in evictIdle

	mu      sync.Mutex
	held    int                 // connections that are open or being dialed
	waiting []chan *primaryConn // the oldest first; each has room for one
	refusal error               // the last one
	refused time.Time
}

// connect returns a new connection or, if the server is at its limit, a used one. It returns the server's refusal if the pool has no
// connection to wait for.
func (s *sharedConnections) connect(ctx context.Context, dial func(context.Context) (*primaryConn, error)) (*primaryConn, error) {
	for {
		if c := s.await(ctx); c != nil {
			if c.ResetSession(ctx) == nil {
				return c, nil
			}
			c.Close()
		}
		if refusal := s.refusalWithin(limitedFor); refusal != nil && ctx.Err() != nil {
			return nil, fmt.Errorf("%w: %w", ctx.Err(), refusal)
		}
		s.count(1)
		c, err := dial(ctx)
		if err == nil {
			return c, nil
		}
		others := s.count(-1)
		refusal := atLimit(err)
		if refusal == nil {
			return nil, err
		}
		s.noteRefusal(refusal)
		if others == 0 {
			return nil, refusal
		}
	}
}

// count changes the number of held connections, and returns it.
func (s *sharedConnections) count(change int) int {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.held += change
	return s.held
}

func (s *sharedConnections) noteRefusal(refusal error) {
	if s.refusalWithin(limitedFor) == nil {
		s.log.Warn("the database refuses more connections; raise its limit or lower --db-connections", "error", refusal)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.refusal, s.refused = refusal, time.Now()
}

func (s *sharedConnections) refusalWithin(period time.Duration) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if time.Since(s.refused) >= period {
		return nil
	}
	return s.refusal
}

// await returns the next connection that a call has finished with, or nil when it is time to dial.
func (s *sharedConnections) await(ctx context.Context) *primaryConn {
	s.mu.Lock()
	left := redialAfter - time.Since(s.refused)
	if left <= 0 || s.held == 0 {
		s.mu.Unlock()
		return nil
	}
	turn := make(chan *primaryConn, 1)
	s.waiting = append(s.waiting, turn)
	s.mu.Unlock()
	s.evictIdle()
	select {
	case c := <-turn:
		return c
	case <-time.After(left):
	case <-ctx.Done():
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.waiting = slices.DeleteFunc(s.waiting, func(other chan *primaryConn) bool { return other == turn })
	close(turn)
	return <-turn // a connection may have arrived meanwhile
}

// evictIdle has the pool close one connection that became idle during a refused dial, which passes it to a waiting call.
func (s *sharedConnections) evictIdle() {
	s.evicting.Lock()
	defer s.evicting.Unlock()
	if idle := s.db.Stats().Idle; idle > 0 {
		s.db.SetMaxIdleConns(idle - 1)
		s.db.SetMaxIdleConns(s.maxIdle)
	}
}

func (s *sharedConnections) wanted() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return len(s.waiting) > 0
}

// pass gives a connection to the call that has waited longest, and reports whether there is one.
func (s *sharedConnections) pass(c *primaryConn) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.waiting) == 0 {
		return false
	}
	s.waiting[0] <- c
	s.waiting = s.waiting[1:]
	return true
}

var _ driver.Validator = (*primaryConn)(nil)

// IsValid runs when a call returns the connection without having discarded it. If it reports false, the pool calls Close.
func (c *primaryConn) IsValid() bool {
	c.returned = c.usable()
	return c.returned && !c.of.shared.wanted()
}

// Close ends the session, unless it is sound and a call waits for one.
func (c *primaryConn) Close() error {
	if c.returned && c.of.shared.pass(c) {
		return nil
	}
	c.of.shared.count(-1)
	return c.mysqlConn.Close()
}

// ConnectionLimit returns the error with which the server has refused a connection for a limit in the last 30 s, or nil.
func (s *Store) ConnectionLimit() error {
	if s.dialect.primary == nil {
		return nil
	}
	return s.dialect.primary.shared.refusalWithin(limitedFor)
}
