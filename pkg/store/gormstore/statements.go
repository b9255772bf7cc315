package gormstore

import (
	"context"
	"database/sql/driver"
	"errors"
	"slices"
)

// maxStatements is the size of each SQLite connection's LRU cache of prepared statements.
const maxStatements = 64

// keepingConnector creates SQLite connections that cache prepared statements, because compiling costs more than running most
// of them. gorm's cache is shared by all connections, and needs a second pooled connection to prepare a statement.
type keepingConnector struct{ driver.Connector }

// sqliteConn and sqliteStmt list the database/sql interfaces that the SQLite driver implements.
type (
	sqliteConn interface {
		driver.Conn
		driver.ConnBeginTx
		driver.ConnPrepareContext
		driver.ExecerContext
		driver.NamedValueChecker
	}
	sqliteStmt interface {
		driver.Stmt
		driver.StmtExecContext
		driver.StmtQueryContext
		driver.NamedValueChecker
	}
)

func (k keepingConnector) Connect(ctx context.Context) (driver.Conn, error) {
	c, err := k.Connector.Connect(ctx)
	if err != nil {
		return nil, err
	}
	return &keepingConn{sqliteConn: c.(sqliteConn)}, nil
}

// keepingConn is a SQLite connection with a cache of prepared statements. It needs no lock: database/sql lets one goroutine at a time
// use a connection and its statements.
type keepingConn struct {
	sqliteConn
	idle []*keptStmt // the least recently used first; one that is in use is not among them
}

func (c *keepingConn) PrepareContext(ctx context.Context, query string) (driver.Stmt, error) {
	if i := slices.IndexFunc(c.idle, func(s *keptStmt) bool { return s.query == query }); i >= 0 {
		s := c.idle[i]
		c.idle = slices.Delete(c.idle, i, i+1)
		return s, nil
	}
	s, err := c.sqliteConn.PrepareContext(ctx, query)
	if err != nil {
		return nil, err
	}
	return &keptStmt{s.(sqliteStmt), c, query}, nil
}

func (c *keepingConn) Close() (err error) {
	for _, s := range c.idle {
		err = errors.Join(err, s.sqliteStmt.Close())
	}
	c.idle = nil
	return errors.Join(err, c.sqliteConn.Close())
}

type keptStmt struct {
	sqliteStmt
	conn  *keepingConn
	query string
}

// Close returns the statement to the cache. It holds no lock or bound value, because the driver resets it after each use.
func (s *keptStmt) Close() error {
	c := s.conn
	if c.idle = append(c.idle, s); len(c.idle) <= maxStatements {
		return nil
	}
	oldest := c.idle[0]
	c.idle = slices.Delete(c.idle, 0, 1)
	return oldest.sqliteStmt.Close()
}
