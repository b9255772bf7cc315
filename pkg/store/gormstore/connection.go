package gormstore

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"io/fs"
	"sync/atomic"
	"time"

	"github.com/pressly/goose/v3"
	"gorm.io/gorm"

	"teahouse/pkg/base/retry"
)

// dialect is what differs between the databases.
type dialect struct {
	shared     bool     // several hosts may use one database
	primary    *primary // nil = there is no server
	maxOpen    int
	goose      goose.Dialect
	migrations fs.FS
	tx         *sql.TxOptions
	rowLocks   bool
	// writers, if not nil, has one token: the database allows one writer at a time, and queueing
	// here is cheaper and fairer than polling its file lock.
	writers chan struct{}
	// retryable reports whether the database rolled the transaction back and it may succeed when
	// run again.
	retryable func(error) bool
	// transient reports whether an error may go away without a change of configuration or data.
	transient func(error) bool
	connect   func(Config) (*sql.DB, error)
	gorm      func(*sql.DB) gorm.Dialector
	// locked runs f while no other process does so. It may use a connection of db besides those
	// that f uses.
	locked func(ctx context.Context, db *sql.DB, f func(context.Context) error) error
	// grant, if not nil, passes on the rights to what a migration has made.
	grant func(context.Context, *sql.DB) error
}

// connection is the pool that the subject stores share. It runs their reads and transactions.
type connection struct {
	cfg     Config
	dialect *dialect
	db      *gorm.DB
	sql     *sql.DB

	// visitors has a token for each call that is no settlement: the connections beyond its capacity are settlement's.
	visitors                           chan struct{}
	waited, waitedMS, refused, queries atomic.Int64
	health                             health
	guard                              atomic.Pointer[Guard] // nil = all calls may use the database
}

// Shared reports whether processes on several hosts may use this database.
func (s *connection) Shared() bool { return s.dialect.shared }

// read runs f outside a transaction.
func (s *connection) read(ctx context.Context, f func(db *gorm.DB) error) error {
	ctx, cancel := context.WithTimeout(ctx, s.cfg.Pool.Timeout)
	defer cancel()
	return s.guarded(ctx, func(still func() error) error {
		leave, err := s.enter(ctx, s.visitors, s.cfg.Pool.Wait)
		if err != nil {
			return err
		}
		defer leave()
		err = f(s.db.WithContext(ctx))
		return cmp.Or(still(), err)
	})
}

// maxTries bounds the attempts for a deadlock's victim.
const maxTries = 8

// deadlockPause lets the other transactions finish. A victim that retries at once tends to lose again.
var deadlockPause = retry.Backoff{Min: 5 * time.Millisecond, Max: 50 * time.Millisecond}

// write runs f in a transaction that takes effect as a whole or not at all (see strictly). f runs again after a deadlock, so it must
// not read what an earlier run has assigned.
func (s *connection) write(ctx context.Context, f func(tx *gorm.DB) error) error {
	return s.guardedWrite(ctx, f, func(f func(tx *gorm.DB) error) error {
		leave, err := s.enter(ctx, s.visitors, s.cfg.Pool.Wait)
		if err != nil {
			return err
		}
		defer leave()
		err = s.transact(ctx, s.cfg.Pool.Wait, f)
		s.health.writes.note(err, lockedOrFull(err))
		return err
	})
}

// settle is write for what play waits for: it has connections of its own, and is not refused while there is time.
func (s *connection) settle(ctx context.Context, f func(tx *gorm.DB) error) error {
	return s.guardedWrite(ctx, f, func(f func(tx *gorm.DB) error) error {
		err := s.transact(ctx, s.cfg.Pool.Timeout, f)
		s.health.noteSettlement(err)
		return err
	})
}

// transact runs a transaction that writes.
func (s *connection) transact(ctx context.Context, wait time.Duration, f func(tx *gorm.DB) error) error {
	began := time.Now()
	err := s.inTransaction(ctx, wait, f)
	if err == nil {
		s.health.committed.Store(&began)
	}
	return err
}

// readPrimary runs f in a transaction, because a read outside one could reach a replica that lags. It does not wait behind clients'
// queries, and its success is no proof that writes work.
func (s *connection) readPrimary(ctx context.Context, f func(tx *gorm.DB) error) error {
	return s.inTransaction(ctx, s.cfg.Pool.Wait, f)
}

func (s *connection) inTransaction(ctx context.Context, wait time.Duration, f func(tx *gorm.DB) error) error {
	ctx, cancel := context.WithTimeout(ctx, s.cfg.Pool.Timeout)
	defer cancel()
	if w := s.dialect.writers; w != nil {
		leave, err := s.enter(ctx, w, wait)
		if err != nil {
			return err
		}
		defer leave()
	}
	for try := 1; ; try++ {
		err := s.db.WithContext(ctx).Transaction(strictly(f), s.dialect.tx)
		// The server was demoted during the transaction, or stands behind a proxy that hides that.
		demoted := try == 1 && refusedAsReadOnly(err) && !errors.Is(err, errReadOnly)
		stale := demoted || Denied(err) // a session keeps its privileges on the database even after a GRANT
		if p := s.dialect.primary; stale && p != nil {
			p.retire(p.generation.Load(), demoted)
		}
		if err == nil || try == maxTries || !demoted && !s.dialect.retryable(err) || ctx.Err() != nil {
			return err
		}
		s.cfg.Logger.DebugContext(ctx, "retrying transaction", "try", try, "err", err)
		if !retry.Sleep(ctx, deadlockPause.Jittered(try)) {
			return err
		}
	}
}
