package latency

import (
	"testing"
	"time"
)

func TestHistogram(t *testing.T) {
	for _, c := range []struct {
		took   time.Duration
		bucket int
	}{{-time.Second, 0}, {0, 0}, {63 * time.Microsecond, 0}, {64 * time.Microsecond, 1}, {time.Millisecond, 4}, {time.Minute, 20}, {time.Hour, Buckets - 1}} {
		var h Histogram
		h.Observe(c.took)
		s := h.Snapshot()
		if s.Counts[c.bucket] != 1 || s.SumUS != uint64(max(c.took, 0)/time.Microsecond) {
			t.Errorf("%v is counted as %+v, want it in %d", c.took, s, c.bucket)
		}
		if end := Bound(c.bucket); end != 0 && c.took >= end || c.bucket > 0 && c.took < Bound(c.bucket-1) {
			t.Errorf("%v is in the bucket that ends at %v", c.took, end)
		}
	}
	var h Histogram
	if n := testing.AllocsPerRun(100, func() { h.Observe(time.Millisecond) }); n != 0 {
		t.Errorf("%v allocations", n)
	}
}

func BenchmarkObserve(b *testing.B) {
	var h Histogram
	b.RunParallel(func(p *testing.PB) {
		for p.Next() {
			h.Observe(time.Millisecond)
		}
	})
}
