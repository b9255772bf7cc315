package whole

import (
	"context"
	"database/sql/driver"
	"errors"
	"io"
	"net"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/go-sql-driver/mysql"

	"teahouse/pkg/store/gormstore"
)

const (
	databaseHost = "database"
	databasePort = 3306
	maxIdle      = 5 * time.Second // as in the store's pool for MySQL
)

// databaseServer echoes. The data stays in the SQLite file that the nodes share; see remoteConn.
func (w *world) databaseServer(_ string, p *process) func(context.Context) error {
	l, err := p.Listen(p.Addr(databasePort))
	w.must(err)
	return func(ctx context.Context) error {
		var echoes sync.WaitGroup
		defer echoes.Wait()
		context.AfterFunc(ctx, p.Kill)
		for {
			conn, err := l.Accept()
			if err != nil {
				return nil
			}
			echoes.Go(func() {
				defer conn.Close()
				io.Copy(conn, conn)
			})
		}
	}
}

// killDatabaseAfterCommit kills the database's host between the commit of the next purchase and its reply.
func (w *world) killDatabaseAfterCommit() {
	committed := make(chan struct{})
	var lost atomic.Bool
	lose := func() bool {
		first := !lost.Swap(true)
		if first {
			close(committed)
		}
		return first
	}
	for _, name := range w.nodes {
		w.flawsOf(name).loseCommit.Store(&lose)
	}
	select {
	case <-committed:
		w.kill(databaseHost)
	case <-time.After(time.Minute):
		w.t.Fatal("no purchase is committed")
	}
}

// overNetwork puts the simulated network between a node and its database.
func (w *world) overNetwork(p *process, f *flaws) func(driver.Connector) driver.Connector {
	server := w.addr(databaseHost, databasePort)
	return func(c driver.Connector) driver.Connector {
		return &remoteDatabase{c, f, func(ctx context.Context) (net.Conn, error) { return p.Dial(ctx, server) }}
	}
}

type remoteDatabase struct {
	driver.Connector
	flaws *flaws
	dial  func(context.Context) (net.Conn, error)
}

func (d *remoteDatabase) Connect(ctx context.Context) (driver.Conn, error) {
	c, err := d.Connector.Connect(ctx)
	if err != nil {
		return nil, err
	}
	return &remoteConn{sqliteConn: c.(sqliteConn), database: d}, nil
}

type sqliteConn interface {
	driver.Conn
	driver.ConnBeginTx
	driver.ConnPrepareContext
	driver.NamedValueChecker
	driver.ExecerContext
}

// remoteConn makes a round trip to the database's host before each transaction, and before each statement outside one. It never waits
// inside a transaction, because SQLite's one write lock would then stop all nodes, which a server's row locks do not.
type remoteConn struct {
	sqliteConn
	database      *remoteDatabase
	socket        net.Conn // nil = not connected
	used          time.Time
	inTransaction bool
	purchases     bool // the transaction writes an inventory for a player or a backend
}

// roundTrip marks its errors as the store does for those of a MySQL server.
func (c *remoteConn) roundTrip(ctx context.Context) error {
	if c.inTransaction {
		return nil
	}
	if err := c.echo(ctx); err != nil {
		return errors.Join(gormstore.ErrUnreachable, err)
	}
	return nil
}

func (c *remoteConn) echo(ctx context.Context) (err error) {
	if c.socket != nil && time.Since(c.used) > maxIdle {
		c.socket.Close()
		c.socket = nil
	}
	c.used = time.Now()
	if c.socket == nil {
		if c.socket, err = c.database.dial(ctx); err != nil {
			return err
		}
	}
	socket, message := c.socket, []byte{0}
	stop := context.AfterFunc(ctx, func() { socket.SetDeadline(time.Now()) })
	if _, err = socket.Write(message); err == nil {
		_, err = socket.Read(message)
	}
	if !stop() || err != nil {
		socket.Close()
		c.socket = nil
	}
	return err
}

func (c *remoteConn) PrepareContext(ctx context.Context, query string) (driver.Stmt, error) {
	if err := c.roundTrip(ctx); err != nil {
		return nil, err
	}
	if strings.HasPrefix(query, "UPDATE") && strings.Contains(query, "inventories") {
		c.purchases = true
	}
	if c.database.flaws.rejected.Load() && strings.HasPrefix(query, "INSERT") && strings.Contains(query, "archives") {
		c.database.flaws.hasRejected.Store(true)
		return nil, &mysql.MySQLError{Number: 1142, Message: "INSERT command denied"}
	}
	return c.sqliteConn.PrepareContext(ctx, query)
}

func (c *remoteConn) ExecContext(ctx context.Context, query string, args []driver.NamedValue) (driver.Result, error) {
	if len(args) > 0 {
		return nil, driver.ErrSkip // SQLite's driver prepares such a statement
	}
	if err := c.roundTrip(ctx); err != nil {
		return nil, err
	}
	return c.sqliteConn.ExecContext(ctx, query, args)
}

func (c *remoteConn) BeginTx(ctx context.Context, opts driver.TxOptions) (driver.Tx, error) {
	if err := c.roundTrip(ctx); err != nil {
		return nil, err
	}
	tx, err := c.sqliteConn.BeginTx(ctx, opts)
	if err != nil {
		return nil, err
	}
	c.inTransaction, c.purchases = true, false
	return remoteTx{tx, c}, nil
}

type remoteTx struct {
	driver.Tx
	conn *remoteConn
}

func (t remoteTx) Commit() error {
	t.conn.inTransaction = false
	err := t.Tx.Commit()
	if lose := t.conn.database.flaws.loseCommit.Load(); err == nil && t.conn.purchases && lose != nil && (*lose)() {
		return errors.Join(gormstore.ErrUnreachable, io.ErrUnexpectedEOF)
	}
	return err
}

func (t remoteTx) Rollback() error {
	t.conn.inTransaction = false
	return t.Tx.Rollback()
}
