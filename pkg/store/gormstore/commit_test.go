package gormstore_test

import (
	"bytes"
	"context"
	"errors"
	"net"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	mysqldriver "github.com/go-sql-driver/mysql"

	"teahouse/pkg/game"
	"teahouse/pkg/store/gormstore"
)

// fading is a connection to the server that silently drops all writes from a given statement on.
type fading struct {
	net.Conn
	at   *atomic.Pointer[string] // the statement that triggers the fault; cleared by the first connection that sends it
	gone bool
}

func (f *fading) Write(p []byte) (int, error) {
	if at := f.at.Load(); at != nil && bytes.HasSuffix(p, []byte(*at)) {
		f.gone = f.at.CompareAndSwap(at, nil)
	}
	if f.gone {
		return len(p), nil
	}
	return f.Conn.Write(p)
}

// testUnanswered checks that a call returns even if its COMMIT or ROLLBACK is never answered, and that later calls work.
func testUnanswered(t *testing.T, dsn string) {
	var at atomic.Pointer[string]
	mysqldriver.RegisterDialContext("fading", func(ctx context.Context, socket string) (net.Conn, error) {
		c, err := new(net.Dialer).DialContext(ctx, "unix", socket)
		return &fading{Conn: c, at: &at}, err
	})
	defer mysqldriver.DeregisterDialContext("fading")
	if err := open(t, dsn).Schema.Migrate(t.Context()); err != nil {
		t.Fatal(err)
	}
	s, err := gormstore.Open(t.Context(), gormstore.Config{DSN: strings.Replace(dsn, "@unix(", "@fading(", 1) + "?ssl-mode=DISABLED", Pool: gormstore.Pool{Timeout: 2 * time.Second}})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	void := handOf(1)
	void.Key.Table++
	if err := open(t, dsn).Results.Void(t.Context(), void.Key.Cluster, void.Key.Table); err != nil {
		t.Fatal(err)
	}
	for i, statement := range []string{"COMMIT", "ROLLBACK"} {
		good := handOf(uint32(1 + i))
		hand := good
		if statement == "ROLLBACK" {
			hand = void
		}
		for at.Store(&statement); at.Load() != nil; { // repeat, because on a slow machine the call may time out before it sends the statement
			if s.Results.Settle(t.Context(), hand) == nil {
				t.Fatalf("settled without an answer to %s", statement)
			}
		}
		for try := 1; ; try++ { // the server may need a while to learn that a connection is gone
			if err := s.Results.Settle(t.Context(), good); err == nil {
				break
			} else if try == 10 {
				t.Fatalf("after %s: %v", statement, err)
			}
		}
	}
	for at.Store(new("COMMIT")); at.Load() != nil; {
		if err := s.Results.Void(t.Context(), void.Key.Cluster, void.Key.Table+1); err == nil || at.Load() == nil && !errors.Is(err, game.ErrOutcomeUnknown) {
			t.Fatalf("without an answer to COMMIT: got %v, want an unknown outcome", err)
		}
	}
	var hands int
	if err := look(t, dsn).QueryRow("SELECT COUNT(*) FROM settlements").Scan(&hands); err != nil || hands != 2 {
		t.Errorf("%d hands are settled, want 2; %v", hands, err)
	}
}
