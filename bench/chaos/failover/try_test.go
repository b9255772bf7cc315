package failover

import (
	"testing"
	"testing/synctest"
	"time"

	"teahouse/bench/report"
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

func TestSignalsOfAllTries(t *testing.T) {
	try := func(perS, p99 float64) []Try {
		return []Try{{Signals: report.Signals{Sent: 5, SentPerS: perS, ReceivedPerS: 2 * perS, DelayMS: report.Millis{P99: p99}}}}
	}
	r := Result{Tries: try(10, 90), Repeated: try(20, 3)}
	r.sumSignals()
	if s := r.Signals; s.Sent != 10 || s.SentPerS != 15 || s.ReceivedPerS != 30 || s.DelayMS.P99 != 90 {
		t.Errorf("%+v", s)
	}
}
