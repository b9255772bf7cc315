package gormstore_test

import (
	"context"
	"database/sql/driver"
	"errors"

	mysqldriver "github.com/go-sql-driver/mysql"
)

var errInjected = errors.New("injected")

// faults makes a SQLite database fail as MySQL does after a deadlock: the transaction is rolled back, and later statements would
// commit one by one. One goroutine at a time may use its store.
type faults struct {
	// countdown is the number of the operation that fails with errInjected: a BEGIN, a statement, a row or a COMMIT. 0 = none does.
	countdown int
	// deadlocks makes the first run of every transaction a deadlock's victim, when it has done all its work.
	deadlocks, victim bool
}

func (f *faults) wrap(c driver.Connector) driver.Connector { return faultyConnector{c, f} }

type faultyConnector struct {
	driver.Connector
	faults *faults
}

func (c faultyConnector) Connect(ctx context.Context) (driver.Conn, error) {
	conn, err := c.Connector.Connect(ctx)
	if err != nil {
		return nil, err
	}
	return &faultyConn{preparingConn: conn.(preparingConn), faults: c.faults}, nil
}

// preparingConn omits driver.ExecerContext, so that every statement is prepared.
type preparingConn interface {
	driver.Conn
	driver.ConnBeginTx
	driver.ConnPrepareContext
	driver.NamedValueChecker
}

type faultyConn struct {
	preparingConn
	*faults
	tx driver.Tx // nil = no transaction is open
}

// operate counts an operation, and fails it if its number has come.
func (c *faultyConn) operate() error {
	if c.countdown == 0 {
		return nil
	}
	c.countdown--
	if c.countdown > 0 {
		return nil
	}
	return errors.Join(errInjected, c.Rollback())
}

func (c *faultyConn) BeginTx(ctx context.Context, opts driver.TxOptions) (_ driver.Tx, err error) {
	if err := c.operate(); err != nil {
		return nil, err
	}
	c.tx, err = c.preparingConn.BeginTx(ctx, opts)
	return c, err
}

func (c *faultyConn) Commit() error {
	c.victim = c.deadlocks && !c.victim
	if c.victim {
		return errors.Join(&mysqldriver.MySQLError{Number: 1213}, c.Rollback())
	}
	if err := c.operate(); err != nil {
		return err
	}
	return c.end(driver.Tx.Commit)
}

func (c *faultyConn) Rollback() error { return c.end(driver.Tx.Rollback) }

func (c *faultyConn) end(how func(driver.Tx) error) error {
	tx := c.tx
	if tx == nil {
		return nil
	}
	c.tx = nil
	return how(tx)
}

func (c *faultyConn) PrepareContext(ctx context.Context, query string) (driver.Stmt, error) {
	if err := c.operate(); err != nil {
		return nil, err
	}
	s, err := c.preparingConn.PrepareContext(ctx, query)
	if err != nil {
		return nil, err
	}
	return faultyStmt{s.(contextStmt), c}, nil
}

type contextStmt interface {
	driver.Stmt
	driver.StmtExecContext
	driver.StmtQueryContext
	driver.NamedValueChecker
}

type faultyStmt struct {
	contextStmt
	conn *faultyConn
}

func (s faultyStmt) QueryContext(ctx context.Context, args []driver.NamedValue) (driver.Rows, error) {
	rows, err := s.contextStmt.QueryContext(ctx, args)
	return faultyRows{rows, s.conn}, err
}

type faultyRows struct {
	driver.Rows
	conn *faultyConn
}

func (r faultyRows) Next(row []driver.Value) error {
	if err := r.conn.operate(); err != nil {
		return err
	}
	return r.Rows.Next(row)
}
