package swarm

import (
	"testing"
	"testing/synctest"
	"time"

	"teahouse/bench/report"
	"teahouse/pkg/wire/wirepb"
)

// Latencies are those of the moves that were made during the play, whenever they were answered. Gaps and counts are of all.
func TestPlayingOutIsNoLatency(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var m meter
		m.move(0, wirepb.Code_OK, time.Millisecond)
		m.freeze()
		time.Sleep(time.Second)
		m.move(1, wirepb.Code_OK, 2*time.Second)
		time.Sleep(time.Minute)
		m.move(2, wirepb.Code_OK, 30*time.Second)
		var sum report.Summary
		m.into(&sum)
		if longest := sum.MoveLatencyMS.Max; longest < 1900 || longest > 2100 || sum.LongestGapMS != 30_000 || sum.MovesAcked != 3 {
			t.Errorf("latency %v, gap %v, %d moves", sum.MoveLatencyMS, sum.LongestGapMS, sum.MovesAcked)
		}
	})
}
