package gormstore_test

import (
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
)

// workers is how many goroutines use a store at once.
const workers = 16

// together runs f in all workers, which share two handles, and waits.
func together(open handles, f func(worker int, s *gormstore.Store)) {
	handles := []*gormstore.Store{open(), open()}
	start := make(chan struct{})
	var wg sync.WaitGroup
	for w := range workers {
		wg.Go(func() {
			<-start
			f(w, handles[w%len(handles)])
		})
	}
	close(start)
	wg.Wait()
}

func testSameHandAtOnce(t *testing.T, open handles) {
	r := result(game.MakeTableID(1, 1), 1, 1, 2, 3, 4)
	together(open, func(w int, s *gormstore.Store) {
		if err := s.Results.Settle(t.Context(), r); err != nil {
			t.Errorf("worker %d: %v", w, err)
		}
	})
	for seat, p := range r.Players {
		wantProfile(t, open(), store.Profile{Player: p, Score: r.Scores[seat], Hands: 1})
	}
}

// testSettleAndVoidAtOnce voids tables whose hands are being settled. Once Void has returned, no more of their hands are settled.
func testSettleAndVoidAtOnce(t *testing.T, open handles) {
	const tables = 8
	hands := func(s *gormstore.Store) (at [tables + 1]int) {
		lines, err := s.Results.Hands(t.Context(), 1, 0, 1000)
		if err != nil {
			t.Error(err)
		}
		for _, l := range lines {
			at[l.Table.Seq()]++
		}
		return at
	}
	var settled [tables + 1]int // hands of each table that were settled when Void returned
	together(open, func(w int, s *gormstore.Store) {
		for n := 1; n <= tables; n++ {
			id := game.MakeTableID(1, uint64(n))
			if w != n {
				s.Results.Settle(t.Context(), result(id, uint32(w+1), 1, 2, 3, 4)) // fails if the table has already been voided
				continue
			}
			if err := s.Results.Void(t.Context(), "c1", id); err != nil {
				t.Errorf("table %d: %v", n, err)
			}
			settled[n] = hands(s)[n]
		}
	})
	if now := hands(open()); now != settled {
		t.Errorf("hands of each table: %v, and %v when it became void", now, settled)
	}
}

func testTwoResultsAtOnce(t *testing.T, open handles) {
	results := [2]store.HandResult{}
	for i := range results {
		results[i] = result(game.MakeTableID(1, 1), 1, 1, 2, 3, 4)
		results[i].Hash[0] = byte(i)
	}
	var settled, refused [2]atomic.Int32
	together(open, func(w int, s *gormstore.Store) {
		which := w / 2 % 2
		switch err := s.Results.Settle(t.Context(), results[which]); {
		case err == nil:
			settled[which].Add(1)
		case errors.Is(err, store.ErrResultConflict):
			refused[which].Add(1)
		default:
			t.Errorf("worker %d: %v", w, err)
		}
	})
	winner := 0
	if settled[1].Load() > 0 {
		winner = 1
	}
	if settled[winner].Load() != workers/2 || refused[1-winner].Load() != workers/2 {
		t.Errorf("settled %d and %d, refused %d and %d; want one result everywhere",
			settled[0].Load(), settled[1].Load(), refused[0].Load(), refused[1].Load())
	}
	wantProfile(t, open(), store.Profile{Player: 1, Score: 6, Hands: 1})
}

// testOverlappingHands settles hands of few players in many seatings, each by two workers: a lost
// update would show in the totals, a wrong lock order as a deadlock.
func testOverlappingHands(t *testing.T, open handles) {
	const players, rounds = 6, 8
	seating := func(n int) []game.PlayerID {
		seats := make([]game.PlayerID, 4)
		for i := range seats {
			seats[i] = game.PlayerID((n*5+i*(1+4*(n%2)))%players + 1) // even and odd n seat the players in opposite orders
		}
		return seats
	}
	together(open, func(w int, s *gormstore.Store) {
		for round := range rounds {
			n := w/2*rounds + round
			if err := s.Results.Settle(t.Context(), result(game.MakeTableID(1, uint64(n+1)), 1, seating(n)...)); err != nil {
				t.Errorf("worker %d, hand %d: %v", w, n, err)
			}
		}
	})
	want := make(map[game.PlayerID]*store.Profile)
	for n := range workers / 2 * rounds {
		r := result(1, 1, seating(n)...)
		for seat, p := range r.Players {
			if want[p] == nil {
				want[p] = &store.Profile{Player: p}
			}
			want[p].Score += r.Scores[seat]
			want[p].Hands++
		}
	}
	s := open()
	for _, p := range want {
		wantProfile(t, s, *p)
	}
}

func testBirthAtOnce(t *testing.T, open handles) {
	var inForce [workers]store.Birth
	together(open, func(w int, s *gormstore.Store) {
		var err error
		proposal := store.Birth{Cluster: fmt.Sprintf("cluster %d", w), Created: finished}
		if inForce[w], err = s.History.Bear(t.Context(), proposal); err != nil {
			t.Errorf("worker %d: %v", w, err)
		}
	})
	for w := range inForce {
		if inForce[w].Cluster == "" || inForce[w].Cluster != inForce[0].Cluster {
			t.Errorf("worker %d was told %q, worker 0 %q", w, inForce[w].Cluster, inForce[0].Cluster)
		}
	}
}
