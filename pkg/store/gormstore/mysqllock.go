package gormstore

import (
	"context"
	"crypto/sha1"
	"database/sql"
	"fmt"
	"time"
)

// lockName is that of the migration lock. Names are server-wide and at most 64 characters long. All releases must agree on it.
func lockName(database string) string { return fmt.Sprintf("teahouse-%x", sha1.Sum([]byte(database))) }

// mysqlLocked runs f under the migration lock. The server frees the lock when its connection breaks or is silent for abandonAfter.
func mysqlLocked(ctx context.Context, db *sql.DB, f func(context.Context) error) error {
	conn, err := db.Conn(ctx)
	if err != nil {
		return err
	}
	defer discard(conn) // frees the lock
	if err := takeLock(ctx, conn, ""); err != nil {
		return err
	}
	// An idle connection would be closed by wait_timeout or a proxy, and a second process would then migrate too.
	locked, lose := context.WithCancelCause(ctx)
	defer lose(nil)
	defer every(lockPoll, func() {
		if err := queryValue(locked, conn, new(int), "SELECT 1"); err != nil {
			lose(fmt.Errorf("lost the migration lock: %w", err))
		}
	})()
	if err = f(locked); err != nil && locked.Err() != nil {
		return context.Cause(locked)
	}
	return err
}

// statementLock is a second lock, held by the connection that runs the migrations. The server finishes an ALTER TABLE even after its
// client and the migration lock are gone, and the next process must not inspect the schema before that.
// It also limits that connection's waits for metadata locks.
type statementLock struct {
	session string // the statement that restores the usual limit
}

func (statementLock) SessionLock(ctx context.Context, conn *sql.Conn) error {
	if err := takeLock(ctx, conn, "-statements"); err != nil {
		return err
	}
	_, err := conn.ExecContext(ctx, briefLockWait)
	return err
}

func (l statementLock) SessionUnlock(ctx context.Context, conn *sql.Conn) error {
	ctx, cancel := context.WithTimeout(ctx, connectWithin)
	defer cancel()
	if err := queryValue(ctx, conn, new(sql.NullInt64), "SELECT RELEASE_ALL_LOCKS()"); err != nil {
		return err
	}
	_, err := conn.ExecContext(ctx, l.session)
	return err
}

// takeLock waits for a named lock of the connection's database.
func takeLock(ctx context.Context, conn *sql.Conn, suffix string) error {
	var database string
	err := queryValue(ctx, conn, &database, "SELECT DATABASE()")
	for got := (sql.NullInt64{}); err == nil && got.Int64 != 1; {
		err = queryValue(ctx, conn, &got, "SELECT GET_LOCK(?, ?)", lockName(database)+suffix, int(lockPoll/time.Second))
	}
	return err
}

// queryValue has its own timeout, so that a silent server is noticed however long the migration takes.
func queryValue(ctx context.Context, conn *sql.Conn, into any, query string, args ...any) error {
	ctx, cancel := context.WithTimeout(ctx, connectWithin)
	defer cancel()
	return conn.QueryRowContext(ctx, query, args...).Scan(into)
}
