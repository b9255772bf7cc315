// Package retry has the pause between two attempts: exponential backoff, jitter, a sleep that a context ends, and flap damping.
//
// It imports nothing of Teahouse. The client libraries have their own backoff, which the protocol specifies.
package retry

import (
	"context"
	"math/rand/v2"
	"time"
)

// Backoff is a pause that doubles from Min to Max.
type Backoff struct{ Min, Max time.Duration }

// After returns the pause after a number of consecutive failures: 0 after none, and Min after the first.
func (b Backoff) After(failures int) time.Duration {
	if failures == 0 {
		return 0
	}
	pause := b.Min
	for ; failures > 1 && 0 < pause && pause < b.Max; failures-- {
		pause *= 2
	}
	return min(pause, b.Max)
}

// Jittered returns a random pause between half of After and After, so that many callers do not retry in the same instant.
func (b Backoff) Jittered(failures int) time.Duration {
	pause := b.After(failures)
	return pause - rand.N(pause/2+1)
}

// Sleep waits for d or until ctx ends, and returns false if ctx has ended.
func Sleep(ctx context.Context, d time.Duration) bool {
	select {
	case <-ctx.Done():
	case <-time.After(d):
	}
	return ctx.Err() == nil
}
