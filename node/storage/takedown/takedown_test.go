package takedown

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

// Each takedown is applied once: also one from a clock that is behind, and one from an outage that lasts longer than the overlap.
func TestFollow(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var mu sync.Mutex
		var stored []store.Takedown
		var applied []uint64
		var fault func(context.Context) error
		var lastRead int
		list := func(ctx context.Context, since time.Time) ([]store.Takedown, error) {
			mu.Lock()
			fail, recent := fault, slices.DeleteFunc(slices.Clone(stored), func(t store.Takedown) bool { return t.At.Before(since) })
			lastRead = len(recent)
			mu.Unlock()
			if fail != nil {
				return nil, fail(ctx)
			}
			return recent, nil
		}
		go Follow(t.Context(), list, func(t store.Takedown) {
			mu.Lock()
			defer mu.Unlock()
			applied = append(applied, t.ID)
		})
		// pass stores a takedown unless id is 0, and lets time pass while the database has a fault, or none.
		pass := func(id uint64, age time.Duration, with func(context.Context) error, lasts time.Duration, want ...uint64) {
			t.Helper()
			mu.Lock()
			fault = with
			if id != 0 {
				stored = append(stored, store.Takedown{ID: id, At: time.Now().Add(-age)})
			}
			mu.Unlock()
			time.Sleep(lasts)
			synctest.Wait()
			mu.Lock()
			defer mu.Unlock()
			if !slices.Equal(applied, want) {
				t.Fatalf("applied %v, want %v", applied, want)
			}
		}
		refuse := func(context.Context) error { return errors.New("refused") }
		hang := func(ctx context.Context) error { <-ctx.Done(); return ctx.Err() }
		pass(1, 0, nil, 2*time.Second, 1)
		pass(2, 5*time.Minute, nil, 2*time.Second, 1, 2)
		pass(3, 0, refuse, time.Hour, 1, 2)
		pass(4, 0, hang, time.Minute, 1, 2)
		pass(0, 0, nil, 4*time.Second, 1, 2, 3, 4)
		pass(0, 0, nil, time.Hour, 1, 2, 3, 4)
		mu.Lock()
		defer mu.Unlock()
		if lastRead != 0 {
			t.Errorf("%d old takedowns are still read", lastRead)
		}
	})
}
