package transport

import (
	"slices"
	"sync"
	"sync/atomic"
	"time"
)

// clock counts the time for which this process has been running, without pauses. A peer's silence is measured by it, because
// messages that arrived during a pause are unread, not missing.
type clock struct {
	grace time.Duration // how late a tick may be before the process counts as paused
	late  atomic.Uint64 // number of late ticks

	mu     sync.Mutex
	ran    time.Duration // until the last tick
	ticked time.Time
	every  time.Duration // the intended interval until the next tick
}

func (c *clock) now() time.Duration {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.ran + min(time.Since(c.ticked), c.every)
}

// tick advances the clock by passed, or by grace if the tick is late. The next tick is due within every.
func (c *clock) tick(passed, every time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if passed > c.every+c.grace {
		c.late.Add(1)
		passed = min(c.every, c.grace)
	}
	c.ran, c.ticked, c.every = c.ran+passed, time.Now(), every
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

const keptRoundTrips = 10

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
	// A transfer that takes less than promptly lets the window grow by all of that, so its exact time does not matter.
	promptly = windowTime / windowGrowth / 2
)

// window limits the bytes of entries and snapshots in flight to one server, according to the measured throughput. No sender
// blocks on it: each group has one request in flight, and cuts that to its share.
type window struct {
	mu        sync.Mutex
	bytes     int
	senders   int
	delivered int64
	took      time.Duration // the last measured request
}

// slot is one request's part of the window.
type slot struct {
	share  int  // how many bytes the request may have
	prompt bool // the last one has arrived promptly
	mark   int64
	began  time.Time
}

// open starts a request.
func (w *window) open() slot {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.senders++
	return slot{share: max(minShare, w.bytes/w.senders), prompt: w.took < promptly, mark: w.delivered, began: time.Now()}
}

// close ends a request and resizes the window. arrived is the number of bytes that have been delivered now; 0 = not measured.
func (w *window) close(s slot, arrived int, roundTrip time.Duration) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.senders--
	if arrived == 0 {
		return
	}
	w.delivered += int64(arrived)
	w.took = time.Since(s.began)
	allowed := windowTime + roundTrip
	fits := int(min(maxAppendBytes, float64(w.delivered-s.mark)*min(windowGrowth, allowed.Seconds()/w.took.Seconds())))
	if w.took > allowed || fits > w.bytes { // a small request that arrived in time is no reason to shrink the window
		w.bytes = fits
	}
}
