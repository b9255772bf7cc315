package gormstore

import (
	"cmp"
	"context"
	"fmt"

	"gorm.io/gorm"
)

// Guard keeps a node from using a database that it has not proven to be its own. All calls for players, settlement and background
// work pass it, in read, write and settle. Only the methods that gather its evidence do not.
type Guard interface {
	// Admit returns why a call may not use the database; it may wait for a verdict. still fails once the admission is withdrawn.
	Admit(ctx context.Context) (still func() error, err error)
	// Beacon returns the last beacon that the node has written.
	Beacon() (node string, value int64)
	// Doubt reports that a connection has not found that beacon. It withdraws all admissions.
	Doubt()
	// Wrote reports that a transaction may have committed.
	Wrote()
}

// SetGuard makes all later calls pass g.
func (s *Store) SetGuard(g Guard) {
	s.guard.Store(&g)
	if p := s.dialect.primary; p != nil {
		p.guard.Store(&g)
	}
}

// Redial drops the connections to a server, so that later calls resolve its address again.
func (s *Store) Redial() {
	if p := s.dialect.primary; p != nil {
		p.retire(p.generation.Load(), false)
	}
}

// lacksBeacon returns a SQL condition that holds in a database without the guard's beacon.
func lacksBeacon(g Guard) string {
	node, value := g.Beacon()
	return fmt.Sprintf("COALESCE((SELECT reached FROM marks WHERE name = '%s'), 0) < %d", beaconMark(node), value)
}

// guarded runs a call once the guard admits it. The call gets a function that says whether that still holds. It must ask after it has
// got its connection, because that may turn out to lead elsewhere.
func (s *connection) guarded(ctx context.Context, call func(still func() error) error) error {
	g := s.guard.Load()
	if g == nil {
		return call(func() error { return nil })
	}
	ctx, cancel := context.WithTimeout(ctx, s.cfg.Pool.Timeout)
	defer cancel()
	still, err := (*g).Admit(ctx)
	if err != nil {
		return &unavailableError{err}
	}
	return call(func() error {
		if err := still(); err != nil {
			return &unavailableError{err}
		}
		return nil
	})
}

// guardedWrite has run execute f in a transaction, which does nothing in a database that the guard does not admit.
func (s *connection) guardedWrite(ctx context.Context, f func(tx *gorm.DB) error, run func(func(tx *gorm.DB) error) error) error {
	g := s.guard.Load()
	if g == nil {
		return run(f)
	}
	return s.guarded(ctx, func(still func() error) error {
		defer (*g).Wrote()
		return run(func(tx *gorm.DB) error {
			if err := cmp.Or(s.findBeacon(tx, *g), still()); err != nil {
				return err
			}
			return f(tx)
		})
	})
}

// findBeacon does for SQLite what a MySQL connection does before each transaction.
func (s *connection) findBeacon(tx *gorm.DB, g Guard) error {
	if s.dialect.primary != nil {
		return nil
	}
	node, value := g.Beacon()
	row := mark{Name: beaconMark(node)}
	err := ignoreNone(tx.Take(&row).Error)
	if err == nil && row.Reached < value {
		g.Doubt()
	}
	return err
}
