package retention

import (
	"context"
	"errors"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/store"
)

func dueWithin(ctx context.Context, k *Keeper, limit time.Duration) (due map[string]int64, more bool, err error) {
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	counts, err := k.Due(ctx)
	due = make(map[string]int64)
	for _, c := range counts {
		due[c.What] = c.Due
	}
	return due, slices.ContainsFunc(counts, func(c Count) bool { return c.More }), err
}

func TestDryRunContinuesAcrossCalls(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const hands, lines = 1000*batch + 1, 500 * batch // 15 s of batches
		k := keeper(t, &shelf{old: map[string]int64{store.OldHands: hands, store.OldLines: lines}}, func() (uint64, bool) { return 1, true })
		var operators sync.WaitGroup
		for range 3 {
			operators.Go(func() {
				for range 30 {
					due, more, err := dueWithin(t.Context(), k, 2*time.Second)
					if more && err == nil {
						continue
					}
					if err != nil || due[store.OldHands] != hands || due[store.OldLines] != lines {
						t.Errorf("%v, %v", due, err)
					}
					return
				}
				t.Error("the count does not end")
			})
		}
		operators.Wait()
	})
}

func TestAbandonedDryRunIsNotContinued(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := &shelf{old: map[string]int64{store.OldHands: 1000 * batch}}
		k := keeper(t, s, func() (uint64, bool) { return 1, true })
		if _, more, err := dueWithin(t.Context(), k, time.Second); !more || err != nil {
			t.Fatal(more, err)
		}
		time.Sleep(resumeWithin)
		for _, hands := range []int64{7, 8} { // the second round shows that a finished dry run is not continued either
			s.set(func() { s.old[store.OldHands] = hands })
			if due, more, err := dueWithin(t.Context(), k, time.Second); more || err != nil || due[store.OldHands] != hands {
				t.Errorf("%v, %t, %v; want %d hands", due, more, err, hands)
			}
		}
	})
}

// stalled is a database that never answers.
type stalled struct{ store.Retention }

func (stalled) Expire(ctx context.Context, _ store.Expiry) (store.Expired, error) {
	<-ctx.Done()
	return store.Expired{}, ctx.Err()
}

func TestDryRunWithoutProgressFails(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		k := keeper(t, stalled{}, func() (uint64, bool) { return 1, true })
		if _, _, err := dueWithin(t.Context(), k, time.Second); !errors.Is(err, context.DeadlineExceeded) {
			t.Error(err)
		}
	})
}
