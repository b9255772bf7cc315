package gormstore

import (
	"cmp"
	"context"
	"database/sql"
	"errors"

	"gorm.io/gorm"
)

// strictly returns the body of a transaction that ends with its first failed statement: later statements are not sent, and the
// result is that statement's error, whatever f returns. A server may roll a transaction back when it reports an error, as MySQL does
// after a deadlock and SQLite on a full disk, and would then commit each further statement on its own.
//
// So f cannot continue after an error, not even a duplicate key; it uses ON CONFLICT instead. A query without rows is no error.
func strictly(f func(tx *gorm.DB) error) func(tx *gorm.DB) error {
	return func(tx *gorm.DB) error {
		strict := &strictTx{tx: tx.Statement.ConnPool.(*sql.Tx)}
		tx.Statement.ConnPool = strict
		err := f(tx)
		return cmp.Or(strict.failure(), err)
	}
}

// strictTx is a transaction that refuses every statement, and the commit, after its first error. One goroutine at a time may use it.
type strictTx struct {
	tx   *sql.Tx
	rows *sql.Rows // of the last query, whose error may come with any row; nil = there was none
	err  error
}

// failure returns the first error, or nil.
func (t *strictTx) failure() error {
	if t.err == nil && t.rows != nil {
		t.err = t.rows.Err()
	}
	return t.err
}

func (t *strictTx) ExecContext(ctx context.Context, query string, args ...any) (result sql.Result, err error) {
	if t.failure() == nil {
		result, t.err = t.tx.ExecContext(ctx, query, args...)
	}
	return result, t.err
}

func (t *strictTx) QueryContext(ctx context.Context, query string, args ...any) (*sql.Rows, error) {
	if err := t.failure(); err != nil {
		return nil, err
	}
	t.rows, t.err = t.tx.QueryContext(ctx, query, args...)
	return t.rows, t.err
}

// errUnobservable refuses the two kinds of statement whose errors only their caller would see.
var errUnobservable = errors.New("a transaction cannot use Row or a prepared statement; use Scan or Exec")

func (t *strictTx) PrepareContext(context.Context, string) (*sql.Stmt, error) {
	t.err = cmp.Or(t.failure(), errUnobservable)
	return nil, t.err
}

func (t *strictTx) QueryRowContext(ctx context.Context, query string, args ...any) *sql.Row {
	t.err = cmp.Or(t.failure(), errUnobservable)
	ended, cancel := context.WithCancel(ctx) // the only way to get a Row that has an error
	cancel()
	return t.tx.QueryRowContext(ended, query, args...)
}

func (t *strictTx) Commit() error {
	if err := t.failure(); err != nil {
		return err
	}
	return t.tx.Commit()
}

func (t *strictTx) Rollback() error { return t.tx.Rollback() }
