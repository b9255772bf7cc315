package gormstore

import (
	"context"
	"database/sql/driver"
)

// boundingConnector makes connections to MySQL whose COMMIT and ROLLBACK end with their transaction's context. The driver's own wait
// for the answer until TCP gives up, and all settlements of a node would wait behind one of them.
type boundingConnector struct{ driver.Connector }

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

func (b boundingConnector) Connect(ctx context.Context) (driver.Conn, error) {
	c, err := b.Connector.Connect(ctx)
	if err != nil {
		return nil, err
	}
	return boundingConn{c.(mysqlConn)}, nil
}

type boundingConn struct{ mysqlConn }

func (c boundingConn) BeginTx(ctx context.Context, opts driver.TxOptions) (driver.Tx, error) {
	if _, err := c.mysqlConn.BeginTx(ctx, opts); err != nil {
		return nil, err
	}
	return boundedTx{ctx, c.mysqlConn}, nil
}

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
