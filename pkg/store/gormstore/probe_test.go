package gormstore

import (
	"context"
	"database/sql/driver"
	"os"
	"path/filepath"
	"testing"
)

// narrowPath loses the statements that exceed a packet.
type narrowPath struct{ driver.Connector }

func (p narrowPath) Connect(ctx context.Context) (driver.Conn, error) {
	c, err := p.Connector.Connect(ctx)
	return narrowConn{c}, err
}

type narrowConn struct{ driver.Conn }

func (c narrowConn) Prepare(query string) (driver.Stmt, error) {
	if len(query) > 1500 {
		return nil, os.ErrDeadlineExceeded
	}
	return c.Conn.Prepare(query)
}

func TestLostLargePacketsDegradeTheStore(t *testing.T) {
	s, err := Open(t.Context(), Config{
		DSN: "sqlite:" + filepath.Join(t.TempDir(), "db"), Driver: func(c driver.Connector) driver.Connector { return narrowPath{c} },
	})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	if _, err := s.Probe(t.Context()); !transient(err) {
		t.Error(err)
	}
}
