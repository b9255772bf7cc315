// Package latency records durations in a histogram:
//
//	var calls latency.Histogram
//	calls.Observe(time.Since(began))
//	status.Calls = calls.Snapshot()
//
// It is cheap enough for 10,000 events a second: two atomic additions, with no lock or allocation. Naming and exporting a
// histogram is left to package metrics. Any package may import this one.
package latency

import (
	"math/bits"
	"sync/atomic"
	"time"
)

// Bucket limits double from 64 µs to 67 s. The last bucket has no limit.
const (
	first   = 6 // the first bucket's limit is 1<<first µs
	Buckets = 22
)

// Histogram counts durations. The zero value is ready to use, and it is safe for concurrent use.
type Histogram struct {
	counts [Buckets]atomic.Uint64
	us     atomic.Uint64
}

// Observe records one duration.
func (h *Histogram) Observe(d time.Duration) {
	us := uint64(max(d.Microseconds(), 0))
	h.counts[min(max(bits.Len64(us), first)-first, Buckets-1)].Add(1)
	h.us.Add(us)
}

// Snapshot is a copy of a histogram. Counts[i] counts the durations from Bound(i-1) to below Bound(i); SumUS is their total in µs.
type Snapshot struct {
	Counts [Buckets]uint64 `json:"counts"`
	SumUS  uint64          `json:"sum_us"`
}

// Snapshot copies the counts. It may include only part of a concurrent Observe.
func (h *Histogram) Snapshot() (s Snapshot) {
	for i := range h.counts {
		s.Counts[i] = h.counts[i].Load()
	}
	s.SumUS = h.us.Load()
	return s
}

// Bound returns the upper limit of bucket i, or 0 for the unlimited last bucket.
func Bound(i int) time.Duration {
	if i == Buckets-1 {
		return 0
	}
	return time.Microsecond << (first + i)
}

// Since returns what was counted after an earlier snapshot.
func (s Snapshot) Since(was Snapshot) Snapshot {
	for i := range s.Counts {
		s.Counts[i] -= was.Counts[i]
	}
	s.SumUS -= was.SumUS
	return s
}

// Quantile estimates a quantile by interpolating within its bucket; 0 = nothing was counted.
func (s Snapshot) Quantile(q float64) time.Duration {
	all := uint64(0)
	for _, n := range s.Counts {
		all += n
	}
	want := q * float64(all)
	for i, n := range s.Counts {
		if n == 0 || want > float64(n) {
			want -= float64(n)
			continue
		}
		from, to := time.Duration(0), Bound(i)
		if i > 0 {
			from = Bound(i - 1)
		}
		if to == 0 {
			return from
		}
		return from + time.Duration(want/float64(n)*float64(to-from))
	}
	return 0
}
