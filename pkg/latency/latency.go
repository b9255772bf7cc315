// Package latency counts how long something took:
//
//	var calls latency.Histogram
//	calls.Observe(time.Since(began))
//	status.Calls = calls.Snapshot()
//
// It is made for what happens 10,000 times a second: no lock, no allocation, two atomic additions. It has no names and shows nothing; package metrics does.
// Everybody may import it.
package latency

import (
	"math/bits"
	"sync/atomic"
	"time"
)

// Each bucket is twice as wide as the one before; the first ends at 64 µs and the last that ends at 67 s.
const (
	first   = 6 // log2 of µs
	Buckets = 22
)

// Histogram is ready to use, from any goroutine.
type Histogram struct {
	counts [Buckets]atomic.Uint64
	us     atomic.Uint64
}

// Observe counts one.
func (h *Histogram) Observe(d time.Duration) {
	us := uint64(max(d.Microseconds(), 0))
	h.counts[min(max(bits.Len64(us), first)-first, Buckets-1)].Add(1)
	h.us.Add(us)
}

// Snapshot is what was counted: how many took less than Bound(i) and no less than the bucket before, and their sum.
type Snapshot struct {
	Counts [Buckets]uint64 `json:"counts"`
	SumUS  uint64          `json:"sum_us"`
}

// Snapshot may miss part of what is counted right now.
func (h *Histogram) Snapshot() (s Snapshot) {
	for i := range h.counts {
		s.Counts[i] = h.counts[i].Load()
	}
	s.SumUS = h.us.Load()
	return s
}

// Bound is where a bucket ends; the last one never does, which is 0.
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
