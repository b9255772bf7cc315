package account_test

import (
	"context"
	"errors"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/node/services/account"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// concurrent is a pool without a limit.
type concurrent struct{}

func (concurrent) Submit(task func()) error {
	go task()
	return nil
}

func TestBurstOfLookups(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const players, poor, newcomer = 2000, 7, 8
		queries := 0
		s, err := account.New(account.Config{Results: &results{}, Pool: concurrent{}, Derive: derive,
			Profiles: func(_ context.Context, ids []game.PlayerID) (map[game.PlayerID]store.Profile, error) {
				queries++
				time.Sleep(10 * time.Millisecond)
				all := make(map[game.PlayerID]store.Profile)
				for _, id := range ids {
					all[id] = store.Profile{Points: 100 + int64(id), Rating: int64(id)}
				}
				all[poor] = store.Profile{Points: 49}
				delete(all, newcomer)
				return all, nil
			}})
		if err != nil {
			t.Fatal(err)
		}
		var answered sync.WaitGroup
		for id := range int64(players) {
			answered.Add(1)
			s.Lookup(game.PlayerID(id), 50, func(points, rating int64, err error) {
				defer answered.Done()
				want, special := map[int64][2]int64{poor: {51, 1600}, newcomer: {game.StartPoints, 1000}}[id]
				if !special {
					want = [2]int64{100 + id, id}
				}
				if err != nil || [2]int64{points, rating} != want {
					t.Errorf("player %d: %d points, rating %d, %v", id, points, rating, err)
				}
			})
		}
		if answered.Wait(); queries > players/100 {
			t.Errorf("%d queries", queries)
		}
	})
}

// A slow database counts as busy at first, so that its lookups are retried rather than skipped.
func TestBusyOrDown(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		slow, refused := context.DeadlineExceeded, errors.New("connection refused")
		var next error
		s, err := account.New(account.Config{Results: &results{}, Pool: pool{full: true}, Derive: derive,
			Profiles: func(ctx context.Context, _ []game.PlayerID) (map[game.PlayerID]store.Profile, error) {
				if next == slow {
					<-ctx.Done()
				}
				return nil, next
			}})
		if err != nil {
			t.Fatal(err)
		}
		var got []game.Code
		for _, next = range []error{slow, slow, slow, nil, slow, refused} {
			answer := make(chan error)
			s.Lookup(1, 50, func(_, _ int64, err error) { answer <- err })
			got = append(got, game.CodeOf(<-answer, wirepb.Code_OK))
		}
		const busy, down = wirepb.Code_BUSY, wirepb.Code_UNAVAILABLE
		if want := []game.Code{busy, busy, down, wirepb.Code_OK, busy, down}; !slices.Equal(got, want) {
			t.Errorf("%v, want %v", got, want)
		}
	})
}
