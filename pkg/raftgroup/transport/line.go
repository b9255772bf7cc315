package transport

import (
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"teahouse/pkg/planted"
)

// clock is the time that this process has run. Silence is measured by it: what a peer has sent while this process
// stood still is unread, not missing. It is as coarse as its ticks.
type clock struct {
	ran  atomic.Int64
	late atomic.Uint64 // ticks
}

func (c *clock) now() time.Duration {
	if planted.Is(planted.WallClock) {
		return time.Duration(c.ran.Load()) - planted.SetBack()
	}
	return time.Duration(c.ran.Load())
}

// tick counts one that was due after every, and came after passed.
func (c *clock) tick(passed, every time.Duration) {
	if passed > 2*every {
		c.late.Add(1)
		passed = every
	}
	c.ran.Add(int64(passed))
}

// maxStretch bounds how many times as long as configured timeouts become.
const maxStretch = 4

// Stretch is how many times as long as configured timeouts are between servers with this round trip.
func Stretch(timeout, roundTrip time.Duration) time.Duration {
	return min(maxStretch, 1+roundTrip/(timeout/8))
}

// roundTrips are the newest times that pings to one server took.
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

// extremes returns the shortest and the longest, or zeros. The shortest tells how far away the server is. A mean would also
// rise with lost packets, and a leader that loses them deserves no patience.
func (r *roundTrips) extremes() (shortest, longest time.Duration) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if len(r.times) == 0 {
		return 0, 0
	}
	return slices.Min(r.times), slices.Max(r.times)
}

const (
	// windowTime is how long the entries and snapshots under way may keep a line busy. All else that takes the line waits behind them.
	windowTime = 200 * time.Millisecond
	minShare   = 4 << 10
	// windowGrowth bounds what a quick answer to few bytes says about many.
	windowGrowth = 4
)

// window bounds the bytes of entries and snapshots that are under way to one server, by the rate at which they have arrived.
// Nobody waits for it: each group has one request under way, and cuts that to its share.
type window struct {
	mu        sync.Mutex
	bytes     int
	senders   int
	delivered int64
}

// open returns how many bytes a request may have, and the mark with which it is closed.
func (w *window) open() (share int, mark int64) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.senders++
	return max(minShare, w.bytes/w.senders), w.delivered
}

// close ends a request, of which so many bytes had arrived after took.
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
	if took > allowed || fits > w.bytes { // else there was just little to send
		w.bytes = fits
	}
}
