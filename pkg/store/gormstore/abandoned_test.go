package gormstore_test

import (
	"bytes"
	"context"
	"crypto/rand"
	"net"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	mysqldriver "github.com/go-sql-driver/mysql"

	"teahouse/pkg/store/gormstore"
)

// doomed is a connection of a machine that loses power while it sends a statement. From then on nothing reaches the server, not even a close.
type doomed struct {
	net.Conn
	at   string
	sent int // bytes of that statement's packet that still arrive
	lost *atomic.Bool
}

func (d doomed) Write(p []byte) (int, error) {
	if bytes.Contains(p, []byte(d.at)) && !d.lost.Swap(true) {
		d.Conn.Write(p[:min(d.sent, len(p))])
	}
	if d.lost.Load() {
		return 0, net.ErrClosed
	}
	return d.Conn.Write(p)
}

func (d doomed) Close() error { return nil }

// abandon leaves two transactions and a migration behind, in two empty databases. The returned test requires that the server has ended
// them; other tests can run meanwhile.
func abandon(t *testing.T, settled, migrated string) func(*testing.T) {
	lose := func(dsn, at string, sent int, work func(*gormstore.Store) error) {
		network, lost := rand.Text(), new(atomic.Bool)
		mysqldriver.RegisterDialContext(network, func(ctx context.Context, socket string) (net.Conn, error) {
			c, err := new(net.Dialer).DialContext(ctx, "unix", socket)
			if err == nil {
				t.Cleanup(func() { c.Close() })
			}
			return doomed{c, at, sent, lost}, err
		})
		s := open(t, strings.Replace(dsn, "@unix(", "@"+network+"(", 1)+"?ssl-mode=DISABLED&wait_timeout=9999&net_read_timeout=9999")
		defer s.Close()
		if err := work(s); err == nil || !lost.Load() {
			t.Fatalf("the machine was not lost at %s: %v", at, err)
		}
	}
	survivor, hand := open(t, settled), handOf(1)
	must(t, survivor.Schema.Migrate(t.Context()))
	settle := func(s *gormstore.Store) error { return s.Results.Settle(t.Context(), hand) }
	void := func(s *gormstore.Store) error { return s.Results.Void(t.Context(), hand.Key.Cluster, hand.Key.Table+1) }
	lose(settled, "\x03COMMIT", 6, void)
	lose(settled, "\x03COMMIT", 0, settle)
	lose(migrated, "CREATE TABLE IF NOT EXISTS", 1<<20, func(s *gormstore.Store) error { return s.Schema.Migrate(t.Context()) })
	return func(t *testing.T) {
		defer survivor.Close()
		eventually(t, "the hand is settled", func() bool { return settle(survivor) == nil })
		eventually(t, "the table is voided", func() bool { return void(survivor) == nil })
		if got := look(t, settled).strings(t, "SELECT MAX(hands) FROM players")[0][0]; got != "1" {
			t.Errorf("the hand counts %s times", got)
		}
		ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
		defer cancel()
		must(t, open(t, migrated).Schema.MigrateTo(ctx, 2))
	}
}

// testStatementLock requires that a migration waits for a session that outlived its process, and frees the lock afterwards.
func testStatementLock(t *testing.T, dsn string) {
	const name = "CONCAT('teahouse-', SHA1(DATABASE()), '-statements')"
	orphan, db, s, done := look(t, dsn), look(t, dsn), open(t, dsn), make(chan error, 1)
	orphan.strings(t, "SELECT GET_LOCK("+name+", 60)")
	go func() { done <- s.Schema.MigrateTo(t.Context(), 1) }()
	eventually(t, "the migration waits", func() bool {
		return len(db.strings(t, "SELECT id FROM information_schema.processlist WHERE db = DATABASE() AND state = 'User lock'")) > 0
	})
	orphan.Close()
	must(t, <-done)
	if db.strings(t, "SELECT IS_FREE_LOCK("+name+")")[0][0] != "1" {
		t.Error("a pooled connection keeps the lock")
	}
}

func eventually(t *testing.T, what string, holds func() bool) {
	t.Helper()
	for end := time.Now().Add(time.Minute); !holds(); time.Sleep(50 * time.Millisecond) {
		if time.Now().After(end) {
			t.Fatalf("timed out waiting until %s", what)
		}
	}
}
