package retry

import (
	"context"
	"math"
	"testing"
	"testing/synctest"
	"time"
)

func TestBackoff(t *testing.T) {
	b := Backoff{Min: 10, Max: 75}
	for failures, want := range map[int]time.Duration{0: 0, 1: 10, 2: 20, 3: 40, 4: 75, 5: 75, math.MaxInt: 75} {
		if got := b.After(failures); got != want {
			t.Errorf("after %d failures: %d, want %d", failures, got, want)
		}
	}
	if got := (Backoff{Max: 75}).After(math.MaxInt); got != 0 {
		t.Errorf("without Min: %d", got)
	}
	seen := make(map[time.Duration]bool)
	for range 1000 {
		seen[b.Jittered(1)] = true
	}
	if len(seen) != 6 || !seen[5] || !seen[10] {
		t.Errorf("jittered pauses are %v, want 5 to 10", seen)
	}
}

func TestSleep(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		began := time.Now()
		ctx, cancel := context.WithTimeout(t.Context(), 3*time.Second)
		defer cancel()
		if !Sleep(ctx, 2*time.Second) || Sleep(ctx, 2*time.Second) || time.Since(began) != 3*time.Second {
			t.Errorf("wrong result, or slept for %v", time.Since(began))
		}
	})
}
