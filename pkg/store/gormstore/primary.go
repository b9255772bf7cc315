package gormstore

import (
	"context"
	"database/sql/driver"
	"errors"
	"fmt"
	"sync/atomic"
	"time"
)

const (
	// checkEvery is how long a pooled connection is used before it asks its server again whether that is still the primary.
	checkEvery = time.Second
	// checkWithin bounds the wait for that answer.
	checkWithin = 3 * time.Second
)

var errReadOnly = errors.New("the server is read-only: its address must lead to the primary")

// primary makes connections that follow the primary. After a switchover the address leads to another server, but open connections still
// reach the old one. So the first connection that finds its server read-only or silent retires all others, and their successors dial again.
// A connection that finds a read-only server from the start serves reads until its next check.
type primary struct {
	credentials atomic.Pointer[credentials]
	session     string // the statement that prepares each connection
	shared      sharedConnections
	guard       atomic.Pointer[Guard] // nil = there is none

	generation atomic.Int64 // connections of earlier generations are not used again
	failovers  atomic.Int64
}

func (p *primary) Driver() driver.Driver { return p.credentials.Load().Driver() }

func (p *primary) Connect(ctx context.Context) (driver.Conn, error) {
	c, err := p.shared.connect(ctx, p.dial)
	if err != nil {
		return nil, err
	}
	return c, nil
}

func (p *primary) dial(ctx context.Context) (*primaryConn, error) {
	generation := p.generation.Load()
	raw, err := p.credentials.Load().Connect(ctx)
	if err != nil {
		return nil, err
	}
	c := &primaryConn{mysqlConn: raw.(mysqlConn), of: p, generation: generation}
	if _, err = c.ExecContext(ctx, p.session, nil); err == nil {
		_, err = c.ExecContext(ctx, mysqlIsolation, nil)
	}
	if err == nil {
		c.readOnly, err = c.askReadOnly(ctx)
	}
	if err != nil {
		raw.Close()
		return nil, err
	}
	return c, nil
}

// retire invalidates all connections of a generation, unless that has already happened. If demoted is set, it counts a failover.
func (p *primary) retire(generation int64, demoted bool) {
	if p.generation.CompareAndSwap(generation, generation+1) && demoted {
		p.failovers.Add(1)
	}
}

// primaryConn is a MySQL connection that checks whether its server is still the primary. It needs no lock: database/sql lets one
// goroutine at a time use a connection.
type primaryConn struct {
	mysqlConn
	of         *primary
	generation int64
	readOnly   bool // the server was read-only when the connection was opened
	checked    time.Time
	returned   bool // no call uses it, and the last one has left it sound
}

// askReadOnly also looks for the guard's beacon, so that costs no round trip. It runs on a new connection, before each transaction,
// and before a read if checkEvery has passed.
func (c *primaryConn) askReadOnly(ctx context.Context) (readOnly bool, err error) {
	// super_read_only implies read_only; Aurora's readers have innodb_read_only.
	const query = "SELECT @@global.read_only, @@global.innodb_read_only"
	var answers []bool
	if g := c.of.guard.Load(); g != nil {
		answers, err = c.askFlags(ctx, query+", "+lacksBeacon(*g))
		if err != nil && !serverSaid(err, mysqlNoSuchTable) && !Denied(err) {
			return false, err
		}
		if err != nil || answers[2] {
			(*g).Doubt()
		}
	}
	if answers == nil {
		answers, err = c.askFlags(ctx, query)
	}
	if err != nil {
		return false, err
	}
	c.checked = time.Now()
	return answers[0] || answers[1], nil
}

// askFlags runs a query for one row of Boolean values.
func (c *primaryConn) askFlags(ctx context.Context, query string) (flags []bool, err error) {
	rows, err := c.QueryContext(ctx, query, nil)
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	values := make([]driver.Value, len(rows.Columns()))
	if err := rows.Next(values); err != nil {
		return nil, err
	}
	for _, v := range values {
		if text, is := v.([]byte); is {
			v = string(text)
		}
		text := fmt.Sprint(v)
		flags = append(flags, text != "0" && text != "OFF")
	}
	return flags, nil
}

// check returns driver.ErrBadConn if the server is no longer the primary. database/sql then repeats the call on another connection.
func (c *primaryConn) check(ctx context.Context) error {
	limited, cancel := context.WithTimeout(ctx, checkWithin)
	defer cancel()
	readOnly, err := c.askReadOnly(limited)
	if err == nil && !readOnly {
		return nil
	}
	if readOnly || limited.Err() != nil && ctx.Err() == nil {
		c.of.retire(c.generation, readOnly)
	}
	return driver.ErrBadConn
}

func (c *primaryConn) usable() bool {
	return c.generation == c.of.generation.Load() && c.mysqlConn.IsValid()
}

// ResetSession runs before database/sql reuses the connection.
func (c *primaryConn) ResetSession(ctx context.Context) error {
	c.returned = false
	if !c.usable() {
		return driver.ErrBadConn
	}
	if err := c.mysqlConn.ResetSession(ctx); err != nil || time.Since(c.checked) < checkEvery {
		return err
	}
	if c.readOnly {
		return driver.ErrBadConn
	}
	return c.check(ctx)
}

// writable fails unless the server is still the primary, and asks it each time. Waiting for a write to be refused would not do,
// because read_only still lets administrators write.
func (c *primaryConn) writable(ctx context.Context) error {
	if c.readOnly {
		return errReadOnly
	}
	return c.check(ctx)
}

func (c *primaryConn) BeginTx(ctx context.Context, opts driver.TxOptions) (driver.Tx, error) {
	if err := c.writable(ctx); err != nil {
		return nil, err
	}
	if _, err := c.mysqlConn.BeginTx(ctx, opts); err != nil {
		return nil, err
	}
	return boundedTx{ctx, c.mysqlConn}, nil
}
