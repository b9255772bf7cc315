package edge

import (
	"testing"
	"time"

	"teahouse/pkg/admin/health"
)

func TestLostAccessLogLinesAreACondition(t *testing.T) {
	var w lossWatch
	began := time.Now()
	for _, step := range []struct {
		second int
		lost   uint64
		want   bool
	}{{0, 0, false}, {1, 3, true}, {50, 3, true}, {51, 3, false}, {52, 4, true}} {
		var c health.Conditions
		w.observe(&c, step.lost, began.Add(time.Duration(step.second)*time.Second))
		if c.Has(health.JobFailing) != step.want {
			t.Errorf("%+v: %v", step, c)
		}
	}
}
