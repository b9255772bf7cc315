package session

import "time"

const (
	// lagSamples is how many round trips are remembered.
	lagSamples = 4
	// lagFirst is the minimum interval between measurements until there are lagSamples of them; lagEvery applies after that.
	lagFirst = 2 * time.Second
	lagEvery = 10 * time.Second
	// A lag is rounded to lagStep and capped at maxLag before it is sent to a table. Both are in milliseconds.
	lagStep = 10
	maxLag  = 500
)

// lag measures the round-trip time to a client with Pings that accompany other output. It uses the minimum of the last few
// samples, so one slow Pong has no effect. It does no I/O. The zero value has no samples, and a resumed session starts so.
//
// Only the first Pong to the outstanding Ping counts. A client that fakes lag must delay every Pong, and gains at most maxLag.
type lag struct {
	asked    uint64 // nonce of the newest Ping; 0 = none yet
	out      bool   // the newest Ping is unanswered, so no other is sent
	sent     time.Time
	trips    [lagSamples]time.Duration
	measured uint64 // round trips so far
}

// ask reports whether to send a Ping now, and its nonce. The nonce is never 0, which heartbeats use.
func (l *lag) ask(now time.Time) (nonce uint64, ok bool) {
	pause := lagEvery
	if l.measured < lagSamples {
		pause = lagFirst
	}
	if l.out || l.asked > 0 && now.Sub(l.sent) < pause {
		return 0, false
	}
	l.asked++
	l.out, l.sent = true, now
	return l.asked, true
}

// answered records a Pong, and reports whether it answers the outstanding Ping.
func (l *lag) answered(nonce uint64, now time.Time) bool {
	if !l.out || nonce != l.asked {
		return false
	}
	l.out = false
	l.trips[l.measured%lagSamples] = max(0, now.Sub(l.sent))
	l.measured++
	return true
}

// last is the newest round trip; there must be one.
func (l *lag) last() time.Duration { return l.trips[(l.measured-1)%lagSamples] }

// ms returns the lag in milliseconds to send to a table; 0 = unknown or negligible.
func (l *lag) ms() uint32 {
	if l.measured == 0 {
		return 0
	}
	shortest := l.trips[0]
	for _, trip := range l.trips[1:min(l.measured, lagSamples)] {
		shortest = min(shortest, trip)
	}
	return uint32(min(shortest.Round(lagStep*time.Millisecond)/time.Millisecond, maxLag))
}
