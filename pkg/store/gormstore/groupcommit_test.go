package gormstore

import (
	"context"
	"errors"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"testing"

	"gorm.io/gorm"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

func openSettling(t *testing.T, path string) *Store {
	t.Helper()
	s, err := Open(t.Context(), Config{DSN: "sqlite:" + path})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { s.Close() })
	if err := s.Schema.Migrate(t.Context()); err != nil {
		t.Fatal(err)
	}
	return s
}

func handAt(table uint64, hand uint32) store.HandResult {
	return store.HandResult{
		Key: store.HandKey{Cluster: "c", Table: game.MakeTableID(1, table), Hand: hand}, Hash: [32]byte{byte(hand)}, Mode: "m",
		Players: []game.PlayerID{1, game.PlayerID(10 + table), 0}, Names: []string{"a", "b", ""}, Scores: []int64{2, -3, 1}, Archive: []byte{1},
	}
}

// waits blocks until n hands are queued for the next transaction.
func (s *Store) waits(n int) {
	for {
		s.Results.unsettled.mu.Lock()
		now := len(s.Results.unsettled.hands)
		s.Results.unsettled.mu.Unlock()
		if now == n {
			return
		}
		runtime.Gosched()
	}
}

// Queued hands are settled as a batch, and each caller gets its own outcome. A duplicate, a conflicting result or a voided
// table does not fail the other hands.
func TestSettledTogether(t *testing.T) {
	s := openSettling(t, filepath.Join(t.TempDir(), "t.db"))
	if err := s.Results.Settle(t.Context(), handAt(1, 1)); err != nil {
		t.Fatal(err)
	}
	alone := s.Stats().Queries
	if err := s.Results.Settle(t.Context(), handAt(1, 2)); err != nil {
		t.Fatal(err)
	}
	alone = s.Stats().Queries - alone

	together := func(hands ...store.HandResult) []error {
		errs := make([]error, len(hands))
		var callers sync.WaitGroup
		s.Results.settling <- struct{}{}
		for i, r := range hands {
			callers.Go(func() { errs[i] = s.Results.Settle(t.Context(), r) })
		}
		s.waits(len(hands))
		<-s.Results.settling
		callers.Wait()
		return errs
	}
	other, last := handAt(1, 1), handAt(3, 2)
	other.Hash = [32]byte{9}
	last.Last, last.Totals = true, []int64{5, -5, 0}
	before := s.Stats().Queries
	for i, err := range together(handAt(2, 1), handAt(1, 2), other, last, handAt(3, 1), handAt(4, 1), handAt(5, 1), handAt(6, 1)) {
		if errors.Is(err, store.ErrResultConflict) != (i == 2) || err != nil && i != 2 {
			t.Errorf("hand %d: %v", i, err)
		}
	}
	if all := s.Stats().Queries - before; all > 3*alone {
		t.Errorf("%d statements for eight hands, %d for one", all, alone)
	}
	if err := s.Results.Void(t.Context(), "c", game.MakeTableID(1, 8)); err != nil {
		t.Fatal(err)
	}
	for i, err := range together(handAt(7, 1), handAt(8, 1), handAt(8, 2), handAt(8, 3), handAt(9, 1)) {
		if void := i > 0 && i < 4; errors.Is(err, errVoid) != void || err != nil && !void {
			t.Errorf("beside a void table, hand %d: %v", i, err)
		}
	}
	p, err := s.Results.Profile(t.Context(), 1)
	if err != nil || p.Score != 20 || p.Hands != 10 || p.Rating == 0 {
		t.Errorf("%+v, %v; want 20 points of 10 hands", p, err)
	}
	var total gain
	if err := s.db.Where("player = 1 AND day = 0 AND mode = 'm'").Take(&total).Error; err != nil || total.Score != 20 {
		t.Errorf("%+v, %v", total, err)
	}
	if p, err = s.Results.Profile(t.Context(), 18); !errors.Is(err, store.ErrNotFound) {
		t.Errorf("a player of a void table has %+v, %v", p, err)
	}
}

// If the caller that runs a batch is canceled, another takes over. If a queued caller is canceled, its hand leaves the queue.
func TestWhoSettlesGoes(t *testing.T) {
	path := filepath.Join(t.TempDir(), "t.db")
	s, other := openSettling(t, path), openSettling(t, path)
	busy := other.db.Begin()
	if busy.Error != nil {
		t.Fatal(busy.Error)
	}
	var callers sync.WaitGroup
	var gone, left, stays error
	first, end := context.WithCancel(t.Context())
	second, leave := context.WithCancel(t.Context())
	callers.Go(func() { gone = s.Results.Settle(first, handAt(1, 1)) })
	for len(s.Results.settling) == 0 {
		runtime.Gosched()
	}
	s.waits(0)
	callers.Go(func() { left = s.Results.Settle(second, handAt(2, 1)) })
	callers.Go(func() { stays = s.Results.Settle(t.Context(), handAt(3, 1)) })
	s.waits(2)
	leave()
	s.waits(1)
	end()
	if err := busy.Rollback().Error; err != nil {
		t.Fatal(err)
	}
	callers.Wait()
	if !errors.Is(left, context.Canceled) || stays != nil {
		t.Errorf("who left: %v, who stayed: %v", left, stays)
	}
	// The first call may or may not have committed before it was canceled. A retry must succeed either way.
	if err := s.Results.Settle(t.Context(), handAt(1, 1)); err != nil {
		t.Errorf("once more: %v (at first: %v)", err, gone)
	}
	if p, err := s.Results.Profile(t.Context(), 1); err != nil || p.Hands != 2 {
		t.Errorf("%+v, %v; want 2 hands", p, err)
	}
}

// refuse calls bad with the first byte of each archive that is inserted. bad can fail the insert, or panic.
func refuse(t *testing.T, s *Store, bad func(data byte) error) {
	t.Helper()
	err := s.db.Callback().Create().Before("gorm:create").Register("refuse", func(db *gorm.DB) {
		if archives, is := db.Statement.Dest.(*[]archive); is {
			for _, a := range *archives {
				if err := bad(a.Data[0]); err != nil {
					db.AddError(err)
				}
			}
		}
	})
	if err != nil {
		t.Fatal(err)
	}
}

// settleTogether settles hands at tables of their own, whose archives are the numbers of the tables.
func (s *Store) settleTogether(ctx context.Context, tables ...uint64) []error {
	errs := make([]error, len(tables))
	var callers sync.WaitGroup
	s.Results.settling <- struct{}{}
	for i, table := range tables {
		r := handAt(table, 1)
		r.Archive = []byte{byte(table)}
		callers.Go(func() { errs[i] = s.Results.Settle(ctx, r) })
	}
	s.waits(len(tables))
	<-s.Results.settling
	callers.Wait()
	return errs
}

// A panic while one hand is stored must not leave the batch's other callers blocked.
func TestSettledBesideAPanic(t *testing.T) {
	s := openSettling(t, filepath.Join(t.TempDir(), "t.db"))
	refuse(t, s, func(data byte) error {
		if data == 2 {
			panic("hidden tiles")
		}
		return nil
	})
	for i, err := range s.settleTogether(t.Context(), 1, 2, 3) {
		if (err != nil) != (i == 1) || err != nil && strings.Contains(err.Error(), "hidden") {
			t.Errorf("hand %d: %v", i, err)
		}
	}
}

// Hands that always fail must not starve the good hands that are retried in the same batches.
func TestSettledBesideBadOnes(t *testing.T) {
	s := openSettling(t, filepath.Join(t.TempDir(), "t.db"))
	refuse(t, s, func(data byte) error {
		if data < 3 {
			return errors.New("too large")
		}
		return nil
	})
	for range 100 {
		if errs := s.settleTogether(t.Context(), 1, 2, 3); errs[2] == nil {
			return
		}
	}
	t.Error("a good hand never was settled")
}

// The caller that runs a batch has waited longest, and so has the least time left. If its deadline aborted the transaction, a slow database
// with enough callers would never complete one.
func TestTransactionOutlastsItsCaller(t *testing.T) {
	s := openSettling(t, filepath.Join(t.TempDir(), "t.db"))
	ctx, expire := context.WithCancelCause(t.Context())
	refuse(t, s, func(byte) error {
		expire(context.DeadlineExceeded)
		return nil
	})
	s.settleTogether(ctx, 1, 2, 3)
	if p, err := s.Results.Profile(t.Context(), 1); err != nil || p.Hands != 3 {
		t.Errorf("%+v, %v; want 3 hands", p, err)
	}
}

// A caller that has given up retries with the same hand. During a long outage the copies must not pile up in the queue.
func TestNoHandWaitsWithoutItsCaller(t *testing.T) {
	var q queue
	gone, stays := new(unsettled), new(unsettled)
	q.add(gone, stays)
	taken := q.take()
	q.drop(gone)
	q.add(taken...)
	if left := q.take(); len(left) != 1 || left[0] != stays {
		t.Errorf("%d hands wait, want only the one whose caller does", len(left))
	}
}

func TestResultNeedsAnInventoryChangeForEverySeatOrNone(t *testing.T) {
	for changes, want := range []bool{true, false, true, false} {
		r := store.HandResult{Players: []game.PlayerID{1, 2}, Names: []string{"a", "b"}, Scores: []int64{1, -1}, InventoryChanges: make([][]byte, changes)}
		if err := valid(r); (err == nil) != want {
			t.Errorf("%d changes for 2 seats: %v", changes, err)
		}
	}
}
