package gormstore

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/spf13/pflag"
	"gorm.io/gorm"

	"teahouse/pkg/base/setting"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Pool configures one process's database connections. Zero fields take their defaults.
type Pool struct {
	// MaxOpen limits the connections (at least 2; default 16, 4 for SQLite), MaxIdle the idle ones
	// (default MaxOpen), and MaxLifetime their age (default 30 min).
	MaxOpen     int
	MaxIdle     int
	MaxLifetime time.Duration

	// Wait is how long a call waits for a connection before it fails with BUSY (default 1 s).
	// A quarter of the connections is reserved for settlement, which waits longer.
	Wait time.Duration
	// LockTimeout limits the wait for another transaction's lock (default 2 s; MySQL counts whole
	// seconds). Timeout limits a whole call (default 5 s).
	LockTimeout time.Duration
	Timeout     time.Duration
}

// AddFlags adds the --db-* flags that set p.
func (p *Pool) AddFlags(f *pflag.FlagSet) {
	f.IntVar(&p.MaxOpen, "db-connections", 0, "maximum `NUMBER` of database connections per node (default 16, with SQLite 4)")
	f.IntVar(&p.MaxIdle, "db-idle", 0, "maximum `NUMBER` of idle database connections; MySQL connections close after 5s without use")
	setting.DescribeDefault(f, "db-idle", "all")
	f.DurationVar(&p.MaxLifetime, "db-lifetime", 0, "maximum age of a database connection (default 30m)")
	f.DurationVar(&p.Wait, "db-wait", 0, "`TIME` a call waits for a database connection before it fails with BUSY (default 1s)")
	f.DurationVar(&p.LockTimeout, "db-lock-timeout", 0, "`TIME` a transaction waits for a lock (default 2s)")
	f.DurationVar(&p.Timeout, "db-timeout", 0, "`TIME` limit for one database call; migrations have none (default 5s)")
	setting.Machine(f, "db-connections", "db-idle", "db-lifetime", "db-wait", "db-lock-timeout", "db-timeout")
}

func (p Pool) withDefaults(d *dialect) (Pool, error) {
	for _, v := range []struct {
		name  string
		value int64
	}{
		{"MaxOpen", int64(p.MaxOpen)}, {"MaxIdle", int64(p.MaxIdle)}, {"MaxLifetime", int64(p.MaxLifetime)},
		{"Wait", int64(p.Wait)}, {"LockTimeout", int64(p.LockTimeout)}, {"Timeout", int64(p.Timeout)},
	} {
		if v.value < 0 {
			return p, fmt.Errorf("gormstore: %s must not be negative", v.name)
		}
	}
	orDefault(&p.MaxOpen, d.maxOpen)
	p.MaxOpen = max(p.MaxOpen, 2) // Migrate needs one for its lock and one to work; later, one is reserved for settlement
	orDefault(&p.MaxIdle, p.MaxOpen)
	orDefault(&p.MaxLifetime, 30*time.Minute)
	orDefault(&p.Wait, time.Second)
	orDefault(&p.LockTimeout, 2*time.Second)
	orDefault(&p.Timeout, 5*time.Second)
	return p, nil
}

func orDefault[T int | time.Duration](v *T, value T) {
	if *v == 0 {
		*v = value
	}
}

// Stats describes this process's use of the database since the store was opened.
type Stats struct {
	Max  int `json:"max"`  // connection limit
	Open int `json:"open"` // open connections
	Used int `json:"used"` // connections in use
	// Waited counts the calls that had to wait for a connection, and WaitedMS their total wait.
	Waited   int64 `json:"waited" metric:"counter"`
	WaitedMS int64 `json:"waited_ms" metric:"counter"`
	Refused  int64 `json:"refused" metric:"counter"` // calls rejected with BUSY
	Queries  int64 `json:"queries" metric:"counter"`

	Degraded bool `json:"degraded" help:"1 while the database is unreachable, read-only, blocks writes, refuses this node or is not proven to be the cluster's and whole, else 0."`
	// Problem says why it is degraded: "unreachable", "read-only", "denied" (no new connection is accepted), "rejected" (settlements fail
	// for good), "blocked" (by a lock or a full disk), or the Guard's verdict: "unproven", "behind" or "diverged". The node sets both.
	Problem   string `json:"problem,omitempty"`
	Failovers int64  `json:"failovers" metric:"counter" help:"Times the node dropped its database connections because their server had become read-only."`
}

// Stats returns the current counters.
func (s *Store) Stats() Stats {
	db := s.sql.Stats()
	var failovers int64
	if p := s.dialect.primary; p != nil {
		failovers = p.failovers.Load()
	}
	return Stats{
		Failovers: failovers,
		Max:       db.MaxOpenConnections, Open: db.OpenConnections, Used: db.InUse,
		Waited: db.WaitCount + s.waited.Load(), WaitedMS: db.WaitDuration.Milliseconds() + s.waitedMS.Load(), Refused: s.refused.Load(), Queries: s.queries.Load(),
	}
}

// count registers gorm callbacks that count statements.
func (s *Store) count() error {
	one := func(*gorm.DB) { s.queries.Add(1) }
	all := s.db.Callback()
	const name = "teahouse:count"
	return errors.Join(
		all.Create().Register(name, one), all.Query().Register(name, one), all.Update().Register(name, one), all.Delete().Register(name, one),
		all.Row().Register(name, one), all.Raw().Register(name, one),
	)
}

// enter takes a slot of the semaphore queue, waiting at most wait, and returns the function that releases it.
func (s *connection) enter(ctx context.Context, queue chan struct{}, wait time.Duration) (leave func(), err error) {
	leave = func() { <-queue }
	select {
	case queue <- struct{}{}:
		return leave, nil
	default:
	}
	began := time.Now()
	defer func() {
		s.waited.Add(1)
		s.waitedMS.Add(time.Since(began).Milliseconds())
	}()
	timer := time.NewTimer(wait)
	defer timer.Stop()
	select {
	case queue <- struct{}{}:
		return leave, nil
	case <-ctx.Done():
		return nil, ctx.Err()
	case <-timer.C:
		s.refused.Add(1)
		return nil, game.Errorf(wirepb.Code_BUSY, "the database is overloaded; retry shortly")
	}
}
