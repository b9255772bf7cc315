package failover

import (
	"testing"
	"testing/synctest"
	"time"
)

// A graceful shutdown blocks no move, so its try counts even if none is in flight at the first sample. That of a killed leader does not.
func TestInFlightWaitsAfterAGracefulShutdown(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for _, c := range []struct {
			role     Role
			graceful bool
			want     int
		}{{Leader, true, 1}, {Leader, false, 0}, {Follower, false, 1}, {Database, false, 1}} {
			f := &Failover{cfg: Config{Role: c.role, Fault: Fault{Term: c.graceful}, Calm: time.Second}}
			began := time.Now()
			busy := func() int { return int(time.Since(began).Milliseconds()) }
			if got := f.inFlight(t.Context(), busy); got != c.want {
				t.Errorf("%+v: %d moves in flight", c, got)
			}
		}
	})
}
