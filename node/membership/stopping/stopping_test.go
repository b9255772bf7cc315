package stopping

import (
	"strings"
	"testing"
	"time"

	"teahouse/pkg/admin/health"
)

func stopProblem(s *Procedure) string {
	var c health.Conditions
	s.Observe(&c)
	if !c.Lasting().Has(health.StopDelayed) {
		return ""
	}
	return c[0].Text
}

func TestLongWaitIsAProblem(t *testing.T) {
	for waited, want := range map[time.Duration]bool{longWaitAlone: false, longWait: true} {
		var s Procedure
		s.wait.Store(&wait{"shard 1 is catching up on b", time.Now().Add(-waited), time.Minute})
		if got := stopProblem(&s); strings.Contains(got, "because shard 1 is catching up on b;") != want {
			t.Errorf("after %v: %q", waited, got)
		}
	}
}
