package gormstore

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"gorm.io/gorm"

	"teahouse/pkg/game"
	"teahouse/pkg/process/daemon"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

func TestFullPool(t *testing.T) {
	t.Run("SQLite", func(t *testing.T) { testFullPool(t, "sqlite:"+filepath.Join(t.TempDir(), "t.db")) })
	t.Run("MariaDB", func(t *testing.T) {
		server, err := daemon.StartMariaDB(t.Context(), t.TempDir())
		if errors.Is(err, daemon.ErrNotInstalled) {
			t.Skipf("SKIPPED: MySQL is NOT tested: %v", err)
		}
		if err != nil {
			t.Fatal(err)
		}
		defer server.Stop()
		if err := server.CreateDatabase(t.Context(), "teahouse"); err != nil {
			t.Fatal(err)
		}
		testFullPool(t, server.DSN("teahouse"))
	})
}

// testFullPool fills the pool's share for queries. Further ones fail promptly with BUSY, hands are still settled, and the store recovers.
func testFullPool(t *testing.T, dsn string) {
	ctx := t.Context()
	s, err := Open(ctx, Config{DSN: dsn, Pool: Pool{MaxOpen: 4, Wait: 20 * time.Millisecond}})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	if err := s.Schema.Migrate(ctx); err != nil {
		t.Fatal(err)
	}
	settle := func(table uint64) error {
		return s.Results.Settle(ctx, store.HandResult{
			Key:     store.HandKey{Cluster: "c", Table: game.MakeTableID(1, table), Hand: 1},
			Players: []game.PlayerID{1, 2}, Names: []string{"", ""}, Scores: []int64{1, -1}, Archive: []byte{1},
		})
	}
	if err := settle(1); err != nil {
		t.Fatal(err)
	}
	var holding, working sync.WaitGroup
	over := make(chan struct{})
	for range cap(s.visitors) {
		inside := make(chan struct{})
		holding.Go(func() {
			err := s.read(ctx, func(db *gorm.DB) error {
				return db.Connection(func(*gorm.DB) error { close(inside); <-over; return nil })
			})
			if err != nil {
				t.Error(err)
			}
		})
		<-inside
	}
	for i := range 20 {
		working.Go(func() {
			var err error
			if i%2 == 0 {
				_, err = s.Results.Profile(ctx, 1)
			} else {
				err = s.Audit.Note(ctx, store.Deed{})
			}
			if game.CodeOf(err, wirepb.Code_OK) != wirepb.Code_BUSY {
				t.Errorf("with a full pool, a call ends with %v", err)
			}
		})
		working.Go(func() {
			if err := settle(uint64(2 + i)); err != nil {
				t.Errorf("with a full pool, a hand is not settled: %v", err)
			}
		})
	}
	working.Wait()
	if st := s.Stats(); st.Refused != 20 || st.Waited < 20 || st.Max != 4 || st.Open > 4 || st.Used < cap(s.visitors) {
		t.Errorf("the pool shows %+v", st)
	}
	close(over)
	holding.Wait()

	// Under many short concurrent calls, some may get BUSY, but none hangs and every hand is settled.
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	for i := range 100 {
		working.Go(func() {
			for _, err := range []error{
				s.Accounts.Register(ctx, store.Account{Player: game.PlayerID(i + 1), Name: fmt.Sprint(i), Key: fmt.Sprint(i % 90)}),
				s.Moderation.Report(ctx, store.Report{Cluster: "c", By: 1, About: game.PlayerID(i)}),
			} {
				if err != nil && !errors.Is(err, store.ErrNameTaken) && game.CodeOf(err, wirepb.Code_OK) != wirepb.Code_BUSY {
					t.Errorf("in a crowd: %v", err)
				}
			}
		})
		if i%4 == 0 {
			working.Go(func() {
				if err := settle(uint64(100 + i)); err != nil {
					t.Errorf("in a crowd, a hand is not settled: %v", err)
				}
			})
		}
	}
	working.Wait()
	if p, err := s.Results.Profile(ctx, 1); err != nil || p.Hands != 46 {
		t.Errorf("%+v, %v; want 46 hands", p, err)
	}
}
