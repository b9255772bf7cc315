// Package phase aligns periodic work to multiples of its period on the wall clock, so that unrelated timers, also those of other
// processes, share wake-ups and disk syncs. The wall clock sets only the phase: a wait never exceeds the period, however it jumps.
package phase

import "time"

// Until returns the time from now to the next multiple of period, in (0, period].
func Until(now time.Time, period time.Duration) time.Duration {
	return period - now.Sub(now.Truncate(period))
}

// Next returns a channel that receives the time at the next multiple of period.
func Next(period time.Duration) <-chan time.Time { return time.After(Until(time.Now(), period)) }
