package cache

import (
	"context"
	"errors"
	"math/rand/v2"
	"sync"
	"testing"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// source is a fake Source that counts its reads.
type source struct {
	mu     sync.Mutex
	score  map[game.PlayerID]int64
	asked  int
	fails  error
	during func()
}

func (s *source) Profile(_ context.Context, p game.PlayerID) (store.Profile, error) {
	s.mu.Lock()
	s.asked++
	score, known := s.score[p]
	err, during := s.fails, s.during
	s.during = nil
	s.mu.Unlock()
	if during != nil {
		during()
	}
	if err == nil && !known {
		err = store.ErrNotFound
	}
	return store.Profile{Player: p, Score: score}, err
}

func (s *source) Names(_ context.Context, players []game.PlayerID) (map[game.PlayerID]string, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.asked++
	names := make(map[game.PlayerID]string)
	for _, p := range players {
		if _, known := s.score[p]; known {
			names[p] = string(rune('a' + s.score[p]))
		}
	}
	return names, s.fails
}

func (s *source) set(p game.PlayerID, score int64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.score[p] = score
}

func TestCache(t *testing.T) {
	ctx := t.Context()
	s := &source{score: map[game.PlayerID]int64{1: 1, 2: 2}}
	var told []game.PlayerID
	c, err := New(Config{Profile: s.Profile, Names: s.Names, Tell: func(p []game.PlayerID) { told = append(told, p...) }})
	if err != nil {
		t.Fatal(err)
	}
	wants := func(what string, score int64, asked int) {
		t.Helper()
		p, err := c.Profile(ctx, 1)
		if err != nil || p.Score != score || s.asked != asked {
			t.Errorf("%s: %+v, %v after %d questions; want %d after %d", what, p, err, s.asked, score, asked)
		}
	}
	wants("the first time", 1, 1)
	s.set(1, 3)
	wants("again", 1, 1)
	c.Changed(1, 2)
	wants("after a hand", 3, 2)
	if len(told) != 2 {
		t.Errorf("the others hear of %v", told)
	}
	c.Forget(1)
	// The profile changes while the cache is loading it.
	s.during = func() { s.set(1, 4); c.Forget(1) }
	wants("what was read before it changed counts no more", 4, 4)
	c.Clear()
	wants("after all was forgotten", 4, 5)

	for range 2 {
		if _, err := c.Profile(ctx, 9); !errors.Is(err, store.ErrNotFound) {
			t.Errorf("a newcomer: %v", err)
		}
	}
	s.set(9, 5)
	c.Forget(9)
	if p, err := c.Profile(ctx, 9); err != nil || p.Score != 5 || s.asked != 7 {
		t.Errorf("after his first hand: %+v, %v, %d", p, err, s.asked)
	}
	for range 2 {
		if names, err := c.Names(ctx, []game.PlayerID{1, 2}); err != nil || len(names) != 2 || names[1] != "e" || s.asked != 8 {
			t.Errorf("names %v, %v after %d questions", names, err, s.asked)
		}
	}
	s.fails = errors.New("away")
	wants("without the database", 4, 8)
	if _, err := c.Profile(ctx, 2); !errors.Is(err, s.fails) {
		t.Errorf("what is not known: %v", err)
	}
	s.fails = nil
	if _, err := c.Profile(ctx, 2); err != nil {
		t.Errorf("a failure is kept: %v", err)
	}
}

// BenchmarkProfiles reads 100,000 players with a Zipf distribution. It compares a cache that holds a tenth of them with an unbounded
// sync.Map.
func BenchmarkProfiles(b *testing.B) {
	const players = 100_000
	s := &source{score: make(map[game.PlayerID]int64)}
	for p := range players {
		s.score[game.PlayerID(p)] = 1
	}
	each := func(b *testing.B, get func(game.PlayerID)) {
		b.RunParallel(func(pb *testing.PB) {
			zipf := rand.NewZipf(rand.New(rand.NewPCG(1, rand.Uint64())), 1.1, 8, players-1)
			for pb.Next() {
				get(game.PlayerID(zipf.Uint64()))
			}
		})
	}
	b.Run("otter", func(b *testing.B) {
		c, err := New(Config{Profile: s.Profile, Names: s.Names, Tell: func([]game.PlayerID) {}, Size: players / 10, Lifetime: time.Hour})
		if err != nil {
			b.Fatal(err)
		}
		each(b, func(p game.PlayerID) { c.Profile(b.Context(), p) })
		st := c.Stats()
		b.ReportMetric(100*float64(st.Hits)/float64(st.Hits+st.Misses), "%hits")
	})
	b.Run("sync.Map", func(b *testing.B) {
		var all sync.Map
		each(b, func(p game.PlayerID) {
			if _, ok := all.Load(p); !ok {
				profile, _ := s.Profile(b.Context(), p)
				all.Store(p, profile)
			}
		})
	})
}
