package retry

import "time"

const (
	// A hold begins at the third fault within flapWindow.
	flapWindow = time.Minute
	// A fault within flapWindow after a hold begins another, which is twice as long.
	firstHold, longestHold = 20 * time.Second, 5 * time.Minute
)

// Damper keeps something that fails again and again out of use until it has worked for a while, so that one good moment does not
// bring it back. It reads no clock, and is not safe for concurrent use. The zero value is ready.
type Damper struct {
	last, beforeLast time.Time     // the two latest faults
	hold             time.Duration // the time without a fault that ends the current or previous hold
	until            time.Time     // the end of that hold
}

// Fault records a fault.
func (d *Damper) Fault(now time.Time) {
	begins := now.Sub(d.beforeLast) <= flapWindow
	d.last, d.beforeLast = now, d.last
	switch {
	case d.Holds(now):
	case now.Sub(d.until) <= flapWindow:
		d.hold = min(2*d.hold, longestHold)
	case begins:
		d.hold = firstHold
	default:
		return
	}
	d.until = now.Add(d.hold)
}

// Holds reports whether the thing should stay out of use.
func (d *Damper) Holds(now time.Time) bool { return now.Before(d.until) }
