package gormstore

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// A process waits for another one's migration beyond one attempt to take the lock.
func TestSQLiteWaitsForMigration(t *testing.T) {
	t.Parallel()
	path, opened := filepath.Join(t.TempDir(), "t.db"), make(chan error, 1)
	err := sqliteLocked(t.Context(), path+".lock", func(ctx context.Context) error {
		go func() {
			s, err := Open(ctx, Config{DSN: "sqlite:" + path})
			if err == nil {
				err = s.Close()
			}
			opened <- err
		}()
		time.Sleep(lockPoll + lockPoll/4)
		if len(opened) > 0 {
			t.Error("Open did not wait")
		}
		return nil
	})
	if err := errors.Join(err, <-opened); err != nil {
		t.Fatal(err)
	}
}

// TestSQLiteBeginsImmediate holds a transaction that has done nothing yet: it must keep another
// handle from settling, for the lock timeout and no longer.
func TestSQLiteBeginsImmediate(t *testing.T) {
	path := filepath.Join(t.TempDir(), "t.db")
	var handles [2]*Store
	for i := range handles {
		s, err := Open(t.Context(), Config{DSN: "sqlite:" + path, Pool: Pool{LockTimeout: 100 * time.Millisecond}})
		if err != nil {
			t.Fatal(err)
		}
		defer s.Close()
		handles[i] = s
	}
	if err := handles[0].Schema.Migrate(t.Context()); err != nil {
		t.Fatal(err)
	}
	hand := store.HandResult{
		Key:     store.HandKey{Cluster: "c", Table: game.MakeTableID(1, 1), Hand: 1},
		Players: []game.PlayerID{1}, Names: []string{"a"}, Scores: []int64{0},
	}

	idle := handles[0].db.Begin()
	if idle.Error != nil {
		t.Fatal(idle.Error)
	}
	began := time.Now()
	err := handles[1].Results.Settle(t.Context(), hand)
	if err == nil || !strings.Contains(err.Error(), "locked") {
		t.Errorf("settled while another transaction was open: %v", err)
	}
	if waited := time.Since(began); waited < 50*time.Millisecond {
		t.Errorf("gave up after %v, without waiting for the lock", waited)
	}
	if _, err := handles[1].Results.Hands(t.Context(), 1, 0, 1); err != nil {
		t.Errorf("a reader had to wait for a writer: %v", err)
	}
	if err := idle.Rollback().Error; err != nil {
		t.Fatal(err)
	}
	if err := handles[1].Results.Settle(t.Context(), hand); err != nil {
		t.Errorf("after the other transaction: %v", err)
	}

	for _, name := range []string{path, path + "-wal", path + "-shm", path + ".lock"} {
		info, err := os.Stat(name)
		if err != nil || info.Mode().Perm() != 0o600 {
			t.Errorf("%s: %v, %v; want mode 0600", filepath.Base(name), info.Mode(), err)
		}
	}
}

func TestSQLiteCopyBecomesPrivate(t *testing.T) {
	dir := t.TempDir()
	s, err := Open(t.Context(), Config{DSN: "sqlite:" + dir + "/t.db"})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	_, err = s.sql.Exec("CREATE TABLE kept (x); VACUUM INTO '" + dir + "/copy.db'")
	if err := errors.Join(err, os.WriteFile(dir+"/copy.db.lock", nil, 0o644), os.WriteFile(dir+"/notes", []byte("no database"), 0o644)); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		name       string
		mode, want os.FileMode
	}{{"copy.db", 0o644, 0o600}, {"copy.db", 0o640, 0o600}, {"copy.db", 0o666, 0o666}, {"notes", 0o644, 0o644}} {
		path := filepath.Join(dir, c.name)
		if err := os.Chmod(path, c.mode); err != nil {
			t.Fatal(err)
		}
		restored, err := Open(t.Context(), Config{DSN: "sqlite:" + path, Existing: true})
		if err == nil {
			_, err = restored.sql.Exec("INSERT INTO kept VALUES (1)")
			restored.Close()
		}
		if info, _ := os.Stat(path); info.Mode() != c.want || (err == nil) != (c.want == 0o600) {
			t.Errorf("%+v: mode %v, %v", c, info.Mode(), err)
		}
	}
}

// Each step of a start outlasts another process's lock on the file, or says that waiting will help.
func TestStartOnLockedSQLite(t *testing.T) {
	t.Parallel()
	ctx, path := t.Context(), filepath.Join(t.TempDir(), "t.db")
	holder, err := openSQLite(path, time.Minute)
	if err != nil {
		t.Fatal(err)
	}
	defer holder.Close()
	// locked runs step under the lock, which it frees when step first says that it waits.
	waits := make(signalWriter, 1)
	locked := func(step func() error) error {
		tx, err := holder.BeginTx(ctx, nil)
		if err != nil {
			t.Fatal(err)
		}
		defer tx.Rollback()
		done := make(chan error, 1)
		go func() { done <- step() }()
		select {
		case <-waits:
			return errors.Join(tx.Rollback(), <-done)
		case err := <-done:
			return fmt.Errorf("did not wait: %w", err)
		}
	}
	var s *Store
	err = locked(func() (err error) {
		log := slog.New(slog.NewTextHandler(waits, &slog.HandlerOptions{Level: slog.LevelWarn}))
		s, err = Open(ctx, Config{DSN: "sqlite:" + path, Pool: Pool{LockTimeout: time.Millisecond}, Logger: log})
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	bear := func() error {
		_, err := s.History.Bear(ctx, store.Birth{Cluster: "c"})
		return err
	}
	if err := locked(func() error { return s.Schema.MigrateTo(ctx, 1) }); err != nil {
		t.Fatalf("the first migration: %v", err)
	}
	if err := locked(func() error { return s.Schema.Migrate(ctx) }); err != nil {
		t.Fatalf("the later migrations: %v", err)
	}
	if err := locked(bear); !errors.Is(err, ErrUnreachable) {
		t.Errorf("a node's bootstrap: %v", err)
	}
	if err := locked(func() error { return s.Schema.UntilUnlocked(ctx, bear) }); err != nil {
		t.Errorf("a command: %v", err)
	}
}

type signalWriter chan struct{}

func (w signalWriter) Write(line []byte) (int, error) {
	w <- struct{}{}
	return len(line), nil
}
