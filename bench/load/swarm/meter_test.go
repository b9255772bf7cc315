package swarm

import (
	"fmt"
	"io"
	"maps"
	"net"
	"os"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/bench/report"
	"teahouse/pkg/client/engine"
	"teahouse/pkg/wire/wirepb"
)

// Latencies cover the moves sent during steady play, whenever they were answered. Gaps and counts include the wind-down.
func TestPlayingOutIsNoLatency(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var m meter
		m.move(0, wirepb.Code_OK, time.Millisecond)
		m.freeze()
		time.Sleep(time.Second)
		m.move(1, wirepb.Code_OK, 2*time.Second)
		time.Sleep(time.Minute)
		m.move(2, wirepb.Code_OK, 30*time.Second)
		sum := report.Summary{DurationS: 2, Phases: &report.Phases{WindDown: report.Phase{DurationS: 8}}}
		m.into(&sum)
		if s, w := sum.Phases.Steady, sum.Phases.WindDown; s.MovesAcked != 1 || s.MovesPerS != 0.5 || w.MovesAcked != 2 || w.MovesPerS != 0.25 || w.MoveLatencyMS.P50 != sum.LongestGapMS {
			t.Errorf("%#v", sum.Phases)
		}
		if longest := sum.MoveLatencyMS.Max; longest < 1900 || longest > 2100 || sum.LongestGapMS != 30_000 || sum.MovesAcked != 3 {
			t.Errorf("latency %v, gap %v, %d moves", sum.MoveLatencyMS, sum.LongestGapMS, sum.MovesAcked)
		}
	})
}

func TestLossesByCause(t *testing.T) {
	var m meter
	for port := range 3 {
		m.lost(&net.OpError{Op: "read", Net: "tcp", Addr: &net.TCPAddr{Port: port}, Err: os.NewSyscallError("read", syscall.ECONNRESET)})
		m.lost(&engine.ByeError{Bye: &wirepb.Bye{Code: wirepb.Code_SHUTTING_DOWN, Detail: fmt.Sprint(port)}})
	}
	m.lost(io.EOF)
	m.lost(&engine.ByeError{Bye: &wirepb.Bye{Code: wirepb.Code_UNAVAILABLE}})
	var sum report.Summary
	m.into(&sum)
	want := map[string]int{syscall.ECONNRESET.Error(): 3, "Bye SHUTTING_DOWN": 3, "EOF": 1}
	if !maps.Equal(sum.LostBy, want) || m.disconnects.Load() != 7 || m.diverted.Load() != 1 {
		t.Errorf("%v, want %v; %d lost, %d diverted", sum.LostBy, want, m.disconnects.Load(), m.diverted.Load())
	}
}
