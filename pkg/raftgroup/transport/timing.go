package transport

import (
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"teahouse/pkg/planted"
)

// clock counts the time for which this process has been running, without pauses. A peer's silence is measured by it, because
// messages that arrived during a pause are unread, not missing. Its resolution is one tick.
type clock struct {
	ran  atomic.Int64
	late atomic.Uint64 // number of late ticks
}

func (c *clock) now() time.Duration {
	if planted.Is(planted.WallClock) {
		return time.Duration(c.ran.Load()) - planted.SetBack()
	}
	return time.Duration(c.ran.Load())
}

// tick advances the clock by passed. If that is more than twice the intended interval, every, it advances only by every.
func (c *clock) tick(passed, every time.Duration) {
	if passed > 2*every {
		c.late.Add(1)
		passed = every
	}
	c.ran.Add(int64(passed))
}

// maxStretch is the largest factor by which configured timeouts are stretched.
const maxStretch = 4

// Stretch returns the factor by which configured timeouts are multiplied between servers with this round-trip time.
func Stretch(timeout, roundTrip time.Duration) time.Duration {
	return min(maxStretch, 1+roundTrip/(timeout/8))
}

// roundTrips holds the latest ping times to one server.
type roundTrips struct {
	mu    sync.Mutex
	times []time.Duration // oldest first
}

const keptRoundTrips = 8

func (r *roundTrips) add(d time.Duration) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if len(r.times) == keptRoundTrips {
		r.times = slices.Delete(r.times, 0, 1)
	}
	r.times = append(r.times, d)
}

// extremes returns the shortest and the longest time, or zeros. The shortest measures the distance to the server. A mean would
// also rise with packet loss, and a leader that loses packets should not get longer timeouts.
func (r *roundTrips) extremes() (shortest, longest time.Duration) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if len(r.times) == 0 {
		return 0, 0
	}
	return slices.Min(r.times), slices.Max(r.times)
}

const (
	// windowTime is how long the entries and snapshots in flight may occupy the network. All other traffic on that path
	// waits behind them.
	windowTime = 200 * time.Millisecond
	minShare   = 4 << 10
	// windowGrowth limits how far the window grows from one fast transfer, which says little about much larger ones.
	windowGrowth = 4
)

// window limits the bytes of entries and snapshots in flight to one server, according to the measured throughput. No sender
// blocks on it: each group has one request in flight, and cuts that to its share.
type window struct {
	mu        sync.Mutex
	bytes     int
	senders   int
	delivered int64
}

// open starts a request. It returns how many bytes the request may have, and a mark to pass to close.
func (w *window) open() (share int, mark int64) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.senders++
	return max(minShare, w.bytes/w.senders), w.delivered
}

// close ends a request and resizes the window. mark comes from open; arrived is the number of bytes delivered (0 = not measured),
// and took is the time that they needed.
func (w *window) close(mark int64, arrived int, took, roundTrip time.Duration) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.senders--
	if arrived == 0 {
		return
	}
	w.delivered += int64(arrived)
	allowed := windowTime + roundTrip
	fits := int(min(maxAppendBytes, float64(w.delivered-mark)*min(windowGrowth, allowed.Seconds()/took.Seconds())))
	if took > allowed || fits > w.bytes { // a small request that arrived in time is no reason to shrink the window
		w.bytes = fits
	}
}
