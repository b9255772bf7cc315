package cluster

import (
	"bufio"
	"errors"
	"io"
	"log/slog"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/process/daemon"
	"teahouse/pkg/store/gormstore"
)

// A child is waited for as long as it reports a migration, and no longer.
func TestStartWaitsForMigration(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const lasts = time.Hour
		r := &run{ready: make(chan struct{})}
		stdout, child := io.Pipe()
		defer child.Close()
		go r.readReadiness("node-1", bufio.NewReader(stdout), "")
		go func() {
			for range lasts / (10 * time.Second) {
				io.WriteString(child, `{"migrating":true}`+"\n")
				time.Sleep(10 * time.Second)
			}
		}()
		began := time.Now()
		if err, waited := r.awaitReady(t.Context()), time.Since(began); err == nil || waited < lasts || waited > lasts+2*readyTimeout {
			t.Errorf("after %v: %v", waited, err)
		}
	})
}

// supervisorFunc answers a Client without a network, so that fake time can pass.
type supervisorFunc func(*http.Request) (time.Duration, bool)

func (f supervisorFunc) RoundTrip(r *http.Request) (*http.Response, error) {
	var answered <-chan time.Time
	if after, answers := f(r); answers {
		answered = time.After(after)
	}
	select {
	case <-answered:
		return &http.Response{StatusCode: http.StatusOK, Body: io.NopCloser(strings.NewReader("{}"))}, nil
	case <-r.Context().Done():
		return nil, r.Context().Err()
	}
}

// The client waits for a start as long as the supervisor responds, and no longer.
func TestClientWaitsForMigration(t *testing.T) {
	file := filepath.Join(t.TempDir(), "state.json")
	if err := os.WriteFile(file, []byte(`{"control":"127.0.0.1:1"}`), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, responds := range []bool{true, false} {
		synctest.Test(t, func(t *testing.T) {
			c, err := Open(file)
			if err != nil {
				t.Fatal(err)
			}
			c.http.Transport = supervisorFunc(func(r *http.Request) (time.Duration, bool) {
				if r.URL.Path == "/start" {
					return time.Hour, true
				}
				return 0, responds
			})
			if err := c.Start(t.Context(), "node-1"); (err == nil) != responds {
				t.Errorf("the supervisor responds: %v, but the error is %v", responds, err)
			}
		})
	}
}

// In an upgrade the database keeps running, and a node's own account may not change the schema.
func TestANodeMigratesTheClustersMariaDB(t *testing.T) {
	t.Parallel()
	ctx, node := t.Context(), roleSpec{Data: t.TempDir()}
	node.Database = node.account(gormstore.Service)
	db, err := daemon.StartMariaDB(ctx, filepath.Join(node.Data, MariaDB))
	if errors.Is(err, daemon.ErrNotInstalled) {
		t.Skip(err)
	}
	if err != nil {
		t.Fatal(err)
	}
	defer db.Stop()
	with := func(dsn string, f func(*gormstore.Store) error) error {
		store, err := gormstore.Open(ctx, gormstore.Config{DSN: dsn})
		if err != nil {
			return err
		}
		return errors.Join(f(store), store.Close())
	}
	err = errors.Join(db.CreateDatabase(ctx, database), makeAccounts(ctx, db.DSN(database), node.accounts()),
		with(db.DSN(database), func(s *gormstore.Store) error { return s.Schema.MigrateTo(ctx, 33) }))
	if err != nil {
		t.Fatal(err)
	}
	start := func(s *gormstore.Store) error { return s.Schema.Migrate(ctx) }
	if with(node.Database, start) == nil {
		t.Fatal("the node's account has migrated the schema")
	}
	if err := errors.Join(node.migrate(ctx, slog.New(slog.DiscardHandler)), with(node.Database, start)); err != nil {
		t.Error(err)
	}
}
