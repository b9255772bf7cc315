package admission

import (
	"testing"
	"time"
)

// Seated players that reconnect lose their turns while they wait, so slow moves must not hold them to the lowest rate.
func TestTheFloorOverridesSlowMoves(t *testing.T) {
	const floor = 10 * minRate
	admitted := func(floor float64) (calls int) {
		p := newPace()
		p.rate, p.tokens = minRate, 0
		for now := time.Duration(0); now < time.Second; now += tick {
			p.lastMove, p.rate = now, minRate
			for p.take(now, engaged, resumeCost, floor) {
				calls++
			}
		}
		return calls
	}
	if without, with := admitted(0), admitted(floor); without > 2*minRate || with < floor*9/10 {
		t.Errorf("%d resumes pass in a second, and %d with a floor of %d", without, with, floor)
	}
}
