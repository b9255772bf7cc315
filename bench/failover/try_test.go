package failover

import (
	"testing"
	"testing/synctest"
	"time"
)

// A graceful shutdown blocks no move, so its try counts even if none is in flight at the first sample. That of a kill does not.
func TestInFlightWaitsAfterAGracefulShutdown(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for graceful, want := range map[bool]int{true: 1, false: 0} {
			f := &Failover{cfg: Config{Role: Leader, Fault: Fault{Term: graceful}, Calm: time.Second}}
			began := time.Now()
			busy := func() int { return int(time.Since(began).Milliseconds()) }
			if got := f.inFlight(t.Context(), busy); got != want {
				t.Errorf("graceful %t: %d moves in flight, want %d", graceful, got, want)
			}
		}
	})
}
