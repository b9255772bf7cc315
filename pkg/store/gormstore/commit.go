package gormstore

import (
	"context"
	"database/sql/driver"
	"errors"
	"fmt"

	mysqldriver "github.com/go-sql-driver/mysql"

	"teahouse/pkg/game"
)

// mysqlConn lists the database/sql interfaces that the MySQL driver's connection implements.
type mysqlConn interface {
	driver.Conn
	driver.ConnBeginTx
	driver.ConnPrepareContext
	driver.ExecerContext
	driver.QueryerContext
	driver.NamedValueChecker
	driver.Pinger
	driver.SessionResetter
	driver.Validator
}

// boundedTx is a MySQL transaction whose COMMIT and ROLLBACK respect its context. The driver's versions wait until TCP times
// out, which would block all settlements of a node.
type boundedTx struct {
	ctx  context.Context
	conn mysqlConn
}

// Commit wraps game.ErrOutcomeUnknown if the statement was sent and the server's answer is missing.
func (t boundedTx) Commit() error {
	err := t.end("COMMIT")
	if _, answered := errors.AsType[*mysqldriver.MySQLError](err); err != nil && !answered && !errors.Is(err, driver.ErrBadConn) {
		return fmt.Errorf("%w; %w", err, game.ErrOutcomeUnknown)
	}
	return err
}

func (t boundedTx) Rollback() error { return t.end("ROLLBACK") }

func (t boundedTx) end(statement string) error {
	_, err := t.conn.ExecContext(t.ctx, statement, nil)
	if err != nil {
		t.conn.Close() // the transaction may still be open; closing rolls it back, so the next caller cannot inherit it
	}
	return err
}
