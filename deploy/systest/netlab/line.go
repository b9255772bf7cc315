package netlab

import (
	"math/rand/v2"
	"time"
)

// Line describes the faults of a one-way link between two hosts. The zero value delivers every packet immediately.
type Line struct {
	Delay     time.Duration // one-way delay of each packet
	Jitter    time.Duration // varies Delay uniformly by up to this much either way, without reordering
	Loss      float64       // fraction of packets dropped, 0 to 1
	Duplicate float64       // fraction delivered twice
	Reorder   float64       // fraction held back by another Delay, at least 1 ms, so that others overtake it
	Rate      int           // bytes per second; 0 = no limit. Packets that would queue longer than queueTime are dropped
	MaxLen    int           // drop packets longer than this, in bytes including the IP header; 0 = no limit
	Answer    Answer        // unless it is Carry, all packets are dropped
}

// Answer is how a broken link responds.
type Answer int

const (
	Carry  Answer = iota // not broken: packets are delivered
	Vanish               // packets are dropped silently
	Reset                // TCP packets get a reset, as if from the receiver
	Reject               // ICMP "port unreachable"
)

// queueTime is the longest queueing delay on a rate-limited link.
const queueTime = 200 * time.Millisecond

// Counts holds the counters of a link.
type Counts struct {
	Packets    int // packets sent, including lost ones
	Lost       int // packets dropped for any reason
	Duplicated int
	Reordered  int
	Bytes      int           // size of the packets that were not lost
	Taken      time.Duration // total delay of the delivered packets
}

// wire is the state of one link. It reads no clock; the caller supplies the time.
type wire struct {
	Line
	Counts
	random *rand.Rand
	free   time.Duration // when the sender's queue will be empty
	last   time.Duration // when the newest packet arrives
}

// pass sends a packet of size bytes, and returns the arrival times of its copies: none if it is lost.
func (w *wire) pass(now time.Duration, size int) (arrivals []time.Duration) {
	w.Packets++
	lost := w.random.Float64() < w.Loss || w.Answer != Carry || w.MaxLen > 0 && size > w.MaxLen
	begin := max(w.free, now)
	if lost || w.Rate > 0 && begin-now > queueTime {
		w.Lost++
		return nil
	}
	w.free = begin
	if w.Rate > 0 {
		w.free += time.Duration(float64(size) / float64(w.Rate) * float64(time.Second))
	}
	at := w.free + w.Delay
	if w.Jitter > 0 {
		at += time.Duration((2*w.random.Float64() - 1) * float64(w.Jitter))
	}
	at = max(at, now, w.last)
	if w.Reorder > 0 && w.random.Float64() < w.Reorder {
		w.Reordered++
		at += max(w.Delay, time.Millisecond)
	} else {
		w.last = at
	}
	w.Bytes += size
	w.Taken += at - now
	arrivals = append(arrivals, at)
	if w.Duplicate > 0 && w.random.Float64() < w.Duplicate {
		w.Duplicated++
		arrivals = append(arrivals, at)
	}
	return arrivals
}
