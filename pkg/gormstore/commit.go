package gormstore

import (
	"context"
	"database/sql/driver"
)

// mysqlConn is what the driver's has of database/sql's interfaces.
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

// boundedTx is a MySQL transaction whose COMMIT and ROLLBACK end with its context. The driver's own wait for the answer until TCP gives up,
// and all settlements of a node would wait behind one of them.
type boundedTx struct {
	ctx  context.Context
	conn mysqlConn
}

func (t boundedTx) Commit() error   { return t.end("COMMIT") }
func (t boundedTx) Rollback() error { return t.end("ROLLBACK") }

func (t boundedTx) end(statement string) error {
	_, err := t.conn.ExecContext(t.ctx, statement, nil)
	if err != nil {
		t.conn.Close() // the transaction may still be open: so the server rolls it back, and the next caller does not inherit it
	}
	return err
}
