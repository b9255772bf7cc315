package engine

import "time"

const (
	// ProbeNonce is the nonce of a Window's Pings. A Clock never uses it.
	ProbeNonce = 0
	// ProbePause is the wait before such a Ping, which keeps them far below the gateway's limit on frames.
	ProbePause = 100 * time.Millisecond

	// In bytes.
	signalOverhead       = 32
	probeFrom            = 2 << 10
	minWindow, maxWindow = 4 << 10, 64 << 10

	// tolerated is how long signals may hold up the messages behind them.
	tolerated = 250 * time.Millisecond
)

// Window limits the signals that are on their way to the gateway, because a move waits behind them on a slow link. No socket shows what
// the system and the network have buffered, so a Ping follows the signals, and its Pong confirms them. A late Pong narrows the window.
//
// A Window belongs to one connection. Use NewWindow.
type Window struct {
	size        int // in bytes, like the next two
	unconfirmed int
	probed      int  // the part of unconfirmed that precedes the Ping
	probing     bool // a Ping is due or unanswered
	sent        time.Time
	fastest     time.Duration // the shortest round trip
}

// NewWindow returns the Window of a connection that has this Clock and has sent no signal.
func NewWindow(c *Clock) Window {
	fastest, _ := c.RoundTrip() // 0 if it is not known, which only narrows the window sooner
	return Window{size: maxWindow, fastest: fastest}
}

// Admit reports whether a signal whose value has n bytes may be sent now, and counts it if so.
func (w *Window) Admit(n int) bool {
	if w.unconfirmed >= w.size {
		return false
	}
	w.unconfirmed += n + signalOverhead
	return true
}

// WantsProbe reports, once, that the owner must wait for ProbePause, call Probe and send a Ping. Ask after Admit and Confirm.
func (w *Window) WantsProbe() bool {
	if w.probing || w.unconfirmed < probeFrom {
		return false
	}
	w.probing = true
	return true
}

// Probe records that the Ping is sent now.
func (w *Window) Probe(now time.Time) { w.probed, w.sent = w.unconfirmed, now }

// Confirm records that its Pong has arrived.
func (w *Window) Confirm(now time.Time) {
	if w.probed == 0 {
		return
	}
	took := now.Sub(w.sent)
	w.fastest = min(w.fastest, took)
	factor := min(float64(w.fastest+tolerated)/float64(max(took, 1)), 1.25)
	w.size = min(max(int(factor*float64(w.size)), minWindow), maxWindow)
	w.unconfirmed -= w.probed
	w.probed, w.probing = 0, false
}
