package retention

import (
	"context"
	"errors"
	"maps"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
)

// shelf is a store.Retention that holds only a count of expired rows for each kind.
type shelf struct {
	mu    sync.Mutex
	term  uint64
	old   map[string]int64
	asked []time.Time // start time of each batch
	fails error
	// replaced simulates another leader that starts deleting during the next batch.
	replaced bool
}

func (s *shelf) set(f func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	f()
}

func (s *shelf) Reign(_ context.Context, term uint64) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if term < s.term {
		return store.ErrReplaced
	}
	s.term = term
	return nil
}

func (s *shelf) Expire(ctx context.Context, e store.Expiry) (store.Expired, error) {
	if !e.DryRun {
		if err := s.Reign(ctx, e.Term); err != nil {
			return store.Expired{}, err
		}
	}
	time.Sleep(10 * time.Millisecond) // simulated time
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.replaced {
		s.term++
		s.replaced = false
	}
	s.asked = append(s.asked, time.Now())
	left := s.old[e.What] - e.After
	n := min(left, int64(e.Limit))
	out := store.Expired{Gone: n, More: left > n, After: e.After + n}
	if !e.DryRun && s.fails == nil {
		s.old[e.What] -= n
		out.After = 0
	}
	return out, s.fails
}

func (s *shelf) left(what string) int64 {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.old[what]
}

func keeper(t *testing.T, s store.Retention, leads func() (uint64, bool)) *Keeper {
	t.Helper()
	k, err := New(Config{Store: s, Leads: leads, Known: func(game.PlayerID) bool { return false }})
	if err != nil {
		t.Fatal(err)
	}
	return k
}

func TestPasses(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := &shelf{old: map[string]int64{store.OldLines: 3*batch + 1, store.OldNames: 2}}
		var mu sync.Mutex
		term := uint64(0)
		lead := func(n uint64) {
			mu.Lock()
			defer mu.Unlock()
			term = n
		}
		k := keeper(t, s, func() (uint64, bool) {
			mu.Lock()
			defer mu.Unlock()
			return term, term > 0
		})
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		go k.Run(ctx)
		wants := func(what string, lines int64, passes uint64) {
			t.Helper()
			synctest.Wait()
			if st := k.Stats(); s.left(store.OldLines) != lines || st.Passes != passes {
				t.Errorf("%s: %d lines are left, %+v; want %d after %d passes", what, s.left(store.OldLines), st, lines, passes)
			}
		}
		time.Sleep(time.Hour)
		wants("somebody else leads", 3*batch+1, 0)
		lead(7)
		time.Sleep(5 * time.Minute)
		wants("it has just begun to lead", 3*batch+1, 0)
		if counts, err := k.Due(ctx); err != nil || len(counts) != len(kinds()) {
			t.Errorf("%+v, %v", counts, err)
		} else {
			for _, c := range counts {
				if c.More || c.Due != s.left(c.What) {
					t.Errorf("%+v would go", c)
				}
			}
		}
		s.set(func() { s.asked = nil })
		time.Sleep(10 * time.Minute)
		wants("the first pass", 0, 1)
		if gone := k.Stats().Gone; gone[store.OldLines] != 3*batch+1 || gone[store.OldNames] != 2 {
			t.Errorf("gone: %v", gone)
		}
		s.set(func() {
			for i, at := range s.asked[1:] { // deleting takes at most a tenth of the time
				if pause := at.Sub(s.asked[i]); pause < 100*time.Millisecond {
					t.Errorf("two batches within %v", pause)
				}
			}
		})
		s.set(func() { s.old[store.OldLines] = 5 })
		time.Sleep(20 * time.Hour)
		wants("on the same day", 5, 1)
		time.Sleep(5 * time.Hour)
		wants("the next day", 0, 2)

		// A leader that is replaced during a pass stops, even if it has not noticed.
		s.set(func() { s.old[store.OldArchives], s.replaced = 2*batch, true })
		time.Sleep(25 * time.Hour)
		synctest.Wait()
		if left := s.left(store.OldArchives); left != batch {
			t.Errorf("%d archives are left, want the batch that came after the new leader", left)
		}
		lead(9)
		s.set(func() { s.fails = errors.New("away") })
		time.Sleep(11 * time.Minute)
		s.set(func() { s.fails = nil })
		time.Sleep(11 * time.Minute)
		synctest.Wait()
		if left := s.left(store.OldArchives); left != 0 {
			t.Errorf("after a failure, %d archives are left", left)
		}
		cancel()
		synctest.Wait()
	})
}

func TestDays(t *testing.T) {
	for text, c := range map[string]struct {
		keep Days
		want string // text expected in the error; "" = no error
	}{
		"usual":        {nil, ""},
		"for good":     {Days{store.OldHands: 0, store.OldGuests: 0, store.OldDays: 70}, ""},
		"too short":    {Days{store.OldGuests: 30}, "31 or more"},
		"too long":     {Days{store.OldLines: 1 << 30}, "0 to keep it forever"},
		"days too few": {Days{store.OldDays: 80}, "as long as guests"},
		"unknown":      {Days{"scores": 5}, "archives, hands, dailies, days"},
		"until it end": {Days{store.OldNames: 5}, "expires"},
	} {
		err := CheckKeep(c.keep)
		if (err == nil) != (c.want == "") || err != nil && !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: %v, want %q", text, err, c.want)
		}
	}
}

// TestYears lets two years pass over a real database.
func TestYears(t *testing.T) {
	ctx := t.Context()
	db, err := gormstore.Open(ctx, gormstore.Config{DSN: "sqlite:" + filepath.Join(t.TempDir(), "t.db")})
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	if err := db.Schema.Migrate(ctx); err != nil {
		t.Fatal(err)
	}
	now := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	k := keeper(t, db.Retention, func() (uint64, bool) { return 1, true })
	k.cfg.Now = func() time.Time { return now }
	for n := range uint64(batch + 5) {
		err := db.Results.Settle(ctx, store.HandResult{
			Key:     store.HandKey{Cluster: "c", Table: game.MakeTableID(1, n+1), Hand: 1},
			Players: []game.PlayerID{1, 2}, Names: []string{"a", "b"}, Scores: []int64{2, -2}, Archive: []byte{1}, Last: true, Finished: now,
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	if err := db.Accounts.Register(ctx, store.Account{Player: 1, Name: "a", Key: "a", Created: now}); err != nil {
		t.Fatal(err)
	}
	before, err := db.Results.Profile(ctx, 1)
	if err != nil {
		t.Fatal(err)
	}

	for _, step := range []struct {
		days int
		want map[string]int64 // deleted rows, by kind
	}{
		{89, map[string]int64{}},
		{91, map[string]int64{store.OldArchives: batch + 5, store.OldGuests: 1}},
		{401, map[string]int64{store.OldArchives: batch + 5, store.OldGuests: 1, store.OldHands: batch + 5, store.OldDays: 1}},
		{730, map[string]int64{store.OldArchives: batch + 5, store.OldGuests: 1, store.OldHands: batch + 5, store.OldDays: 1}},
	} {
		now = time.Date(2026, 1, 1+step.days, 0, 0, 1, 0, time.UTC)
		if err := k.pass(ctx, 1); err != nil {
			t.Fatal(err)
		}
		gone := k.Stats().Gone
		maps.DeleteFunc(gone, func(_ string, n int64) bool { return n == 0 })
		if !maps.Equal(gone, step.want) {
			t.Errorf("after %d days %v is gone, want %v", step.days, gone, step.want)
		}
		if p, err := db.Results.Profile(ctx, 1); err != nil || p != before {
			t.Errorf("after %d days he has %+v, %v; had %+v", step.days, p, err, before)
		}
	}
	if _, err := db.Results.Profile(ctx, 2); !errors.Is(err, store.ErrNotFound) {
		t.Errorf("a guest is there: %v", err)
	}
}
