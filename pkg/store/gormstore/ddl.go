package gormstore

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"fmt"
	"strings"
	"time"

	"teahouse/pkg/base/retry"
)

// briefLockWait prepares a MySQL session for schema changes. Even an instant one needs an exclusive metadata lock, and while it waits
// for a transaction that has used the table, all other statements on that table wait behind it. MySQL allows no shorter wait.
const briefLockWait = "SET lock_wait_timeout = 1"

// mysqlLockTimeout is the server's error number for a row lock or metadata lock that was not granted in time.
const mysqlLockTimeout = 1205

// blockedPause lets the statements that have queued behind a schema change run before its next attempt.
var blockedPause = retry.Backoff{Min: time.Second, Max: 5 * time.Second}

// untilUnblocked repeats a schema change while it times out on a lock. change must be safe to repeat.
func (s *SchemaStore) untilUnblocked(ctx context.Context, change func() error) error {
	for try := 1; ; try++ {
		err := change()
		if !serverSaid(err, mysqlLockTimeout) {
			return err
		}
		s.cfg.Logger.Warn("another session's lock blocks a schema change; will retry", "oldest_transactions", s.oldestTransactions(ctx), "error", err)
		if !retry.Sleep(ctx, blockedPause.After(try)) {
			return fmt.Errorf("%w: %w", context.Cause(ctx), err)
		}
	}
}

// execDDL runs a MySQL statement that needs an exclusive metadata lock. The migrations get the same limit from statementLock.
func (s *SchemaStore) execDDL(ctx context.Context, statement string) error {
	return s.untilUnblocked(ctx, func() error {
		conn, err := s.sql.Conn(ctx)
		if err != nil {
			return err
		}
		defer discard(conn)
		if _, err := conn.ExecContext(ctx, briefLockWait); err != nil {
			return err
		}
		if _, err := conn.ExecContext(ctx, statement); err != nil {
			return fmt.Errorf("%.80s: %w", statement, err)
		}
		return nil
	})
}

// discard closes a connection instead of returning it to the pool, which ends its session with its locks and settings.
func discard(conn *sql.Conn) {
	conn.Raw(func(any) error { return driver.ErrBadConn })
	conn.Close()
}

// oldestTransactions names the likely holders of a metadata lock. It omits their statements, which may contain secrets.
func (s *SchemaStore) oldestTransactions(ctx context.Context) string {
	ctx, cancel := context.WithTimeout(ctx, s.cfg.Pool.Timeout)
	defer cancel()
	sessions, err := column(ctx, s.sql, "SELECT CONCAT('session ', p.id, ' of ', p.user, '@', p.host, ' since ', t.trx_started) "+
		"FROM information_schema.innodb_trx t JOIN information_schema.processlist p ON p.id = t.trx_mysql_thread_id ORDER BY t.trx_started LIMIT 3")
	switch {
	case forbidden(err):
		return "unknown without the PROCESS privilege; as an administrator, read information_schema.innodb_trx"
	case err != nil:
		return "unknown: " + err.Error()
	case len(sessions) == 0:
		return "none; look for LOCK TABLES or a backup in SHOW PROCESSLIST"
	}
	return strings.Join(sessions, ", ")
}
