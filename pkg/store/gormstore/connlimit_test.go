package gormstore

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"log/slog"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	mysqldriver "github.com/go-sql-driver/mysql"
)

// smallServer accepts a limited number of connections, and takes 10 ms to answer a dial.
type smallServer struct {
	primary
	limit, open, dials atomic.Int32
}

type smallConn struct {
	mysqlConn
	server *smallServer
}

func (smallConn) IsValid() bool                      { return true }
func (smallConn) ResetSession(context.Context) error { return nil }
func (c smallConn) Close() error                     { c.server.open.Add(-1); return nil }

func (s *smallServer) Connect(ctx context.Context) (driver.Conn, error) {
	return s.shared.connect(ctx, func(context.Context) (*primaryConn, error) {
		s.dials.Add(1)
		time.Sleep(10 * time.Millisecond)
		if s.open.Add(1) > s.limit.Load() {
			s.open.Add(-1)
			return nil, &mysqldriver.MySQLError{Number: 1040}
		}
		return &primaryConn{mysqlConn: smallConn{server: s}, of: &s.primary, checked: time.Now().Add(time.Hour)}, nil
	})
}

func TestCallsShareTheConnectionsThatTheServerAllows(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		server := new(smallServer)
		db := sql.OpenDB(server)
		defer db.Close()
		db.SetMaxIdleConns(16)
		server.shared.db, server.shared.maxIdle, server.shared.log = db, 16, slog.New(slog.DiscardHandler)
		use := func(calls int, each time.Duration) time.Duration {
			began := time.Now()
			var all sync.WaitGroup
			for range calls {
				all.Go(func() {
					conn, err := db.Conn(t.Context())
					if err != nil {
						t.Error(err)
						return
					}
					time.Sleep(each)
					conn.Close()
				})
			}
			all.Wait()
			return time.Since(began)
		}
		if _, err := db.Conn(t.Context()); err == nil || !strings.Contains(err.Error(), "max_connections") {
			t.Fatalf("without any connection: %v", err)
		}

		server.limit.Store(1)
		use(1, 0)
		time.Sleep(redialAfter)
		if took := use(2, time.Millisecond); took != 11*time.Millisecond {
			t.Errorf("with a connection that became idle during the refused dial, two calls took %v", took)
		}
		dials := server.dials.Load()
		if took := use(10, 50*time.Millisecond); took != 500*time.Millisecond || server.dials.Load() != dials {
			t.Errorf("ten calls on one connection took %v and %d dials", took, server.dials.Load()-dials)
		}

		held, err := db.Conn(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		brief, cancel := context.WithTimeout(t.Context(), 3*redialAfter)
		defer cancel()
		if _, err := db.Conn(brief); !errors.Is(err, context.DeadlineExceeded) || !serverSaid(err, 1040) {
			t.Errorf("a call whose time ends: %v", err)
		}
		time.AfterFunc(time.Millisecond, func() { discard(held) })
		dials = server.dials.Load()
		use(1, 0)
		if server.dials.Load() == dials {
			t.Error("a call has got a discarded connection")
		}

		server.limit.Store(16)
		time.Sleep(limitedFor)
		if took := use(10, time.Second); took > time.Second+10*time.Millisecond || server.shared.refusalWithin(limitedFor) != nil {
			t.Errorf("after the limit was raised, ten calls took %v", took)
		}
		db.Close()
		if held, open := server.shared.count(0), server.open.Load(); held != 0 || open != 0 {
			t.Errorf("after Close, the pool counts %d connections and the server %d", held, open)
		}
	})
}

// After a failover, a node whose connections still reach the old primary must dial the address again.
func TestRedialDropsTheConnections(t *testing.T) {
	p := new(primary)
	conn := &primaryConn{mysqlConn: smallConn{}, of: p}
	before := conn.IsValid()
	newStore(&connection{dialect: &dialect{primary: p}}).Redial()
	if after := conn.IsValid(); !before || after {
		t.Errorf("the connection is valid before: %t, and after: %t", before, after)
	}
}
