package engine

import (
	"time"

	"teahouse/pkg/wire/wirepb"
)

// Clock estimates a gateway's clock from its Pongs, so that a client can tell how long ago an event
// happened even if its own clock is wrong.
//
//	send(&wirepb.Ping{Nonce: c.Ping(now)})
//	c.Pong(pong, later)
//	at, ok := c.Local(push.TimeMs) // by the client's own clock
//
// A Clock belongs to one connection, because each gateway has its own clock. It uses the recent
// exchange with the shortest round trip, whose error is at most half of that round trip. The zero
// value has no estimate yet.
type Clock struct {
	fastest trip   // the fastest of trips, cached because every event needs it
	filled  int    // number of valid entries in trips
	next    int    // index in trips to overwrite next
	last    uint64 // nonce of the newest Ping
	asked   [4]ask // the newest unanswered Pings
	trips   [8]trip
}

// ask is an unanswered Ping. Nonce 0 marks an empty slot.
type ask struct {
	nonce uint64
	sent  time.Time
}

// trip is one exchange of Ping and Pong.
type trip struct {
	sent, back time.Time // by the client's clock
	time       int64     // by the gateway's clock, Unix time in milliseconds
}

func (t trip) took() time.Duration { return t.back.Sub(t.sent) }

// middle estimates when the gateway answered, assuming equal latency in both directions.
func (t trip) middle() time.Time { return t.sent.Add(t.took() / 2) }

const (
	// stepped is how far two exchanges may disagree before one of the clocks is assumed to have been
	// set. It allows for drift, and for times in whole milliseconds.
	stepped = 10 * time.Millisecond
	// farOff and oldest are how far a valid time may lie in the future and in the past. A correspondence match replays weeks-old events.
	farOff = 24 * time.Hour
	oldest = (1 << 32) * time.Millisecond
	// maxTime is the latest time accepted from a gateway, in the year 2248. In nanoseconds it still fits a
	// time.Duration.
	maxTime = 1 << 43
)

// Ping returns the nonce of a Ping that is sent now.
func (c *Clock) Ping(now time.Time) (nonce uint64) {
	c.last++
	c.asked[c.last%uint64(len(c.asked))] = ask{c.last, now}
	return c.last
}

// Asked returns when the newest Ping was sent; zero = never.
func (c *Clock) Asked() time.Time { return c.asked[c.last%uint64(len(c.asked))].sent }

// Pong records an answer. It ignores one that matches no Ping or carries no time.
func (c *Clock) Pong(p *wirepb.Pong, now time.Time) {
	q := &c.asked[p.Nonce%uint64(len(c.asked))]
	if p.Nonce == 0 || q.nonce != p.Nonce || now.Before(q.sent) {
		return
	}
	q.nonce = 0
	if p.TimeMs == 0 || p.TimeMs > maxTime {
		return
	}
	t := trip{q.sent, now, int64(p.TimeMs)}
	if best, ok := c.best(); ok && contradict(best, t) {
		c.filled, c.next = 0, 0
	}
	c.trips[c.next] = t
	c.next = (c.next + 1) % len(c.trips)
	c.filled = min(c.filled+1, len(c.trips))
	c.fastest = c.findFastest()
}

// contradict reports whether two exchanges imply incompatible offsets between the clocks.
func contradict(a, b trip) bool {
	apart := b.middle().Sub(a.middle()) - time.Duration(b.time-a.time)*time.Millisecond
	return apart.Abs() > (a.took()+b.took())/2+stepped
}

func (c *Clock) best() (best trip, ok bool) { return c.fastest, c.filled > 0 }

// findFastest returns the exchange with the shortest round trip, and the newest in a tie.
func (c *Clock) findFastest() (best trip) {
	for i := range c.filled {
		t := c.trips[(c.next+len(c.trips)-c.filled+i)%len(c.trips)]
		if i == 0 || t.took() <= best.took() {
			best = t
		}
	}
	return best
}

// RoundTrip returns the shortest recent round trip. ok is false before the first exchange.
func (c *Clock) RoundTrip() (took time.Duration, ok bool) {
	best, ok := c.best()
	return best.took(), ok
}

// Local converts a time of the gateway's clock to the client's. ok is false if the gateway's clock is
// unknown or ms is out of range.
func (c *Clock) Local(ms uint64) (at time.Time, ok bool) {
	best, ok := c.best()
	if !ok || ms == 0 || ms > maxTime {
		return time.Time{}, false
	}
	off := time.Duration(int64(ms)-best.time) * time.Millisecond
	if off > farOff || off < -oldest {
		return time.Time{}, false
	}
	return best.middle().Add(off), true
}
