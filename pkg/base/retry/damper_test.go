package retry

import (
	"testing"
	"time"
)

func TestDamper(t *testing.T) {
	for name, c := range map[string]struct {
		faults []int // in seconds
		until  int   // the end of the hold; 0 = there is none
	}{
		"two faults":              {[]int{0, 1}, 0},
		"three within a minute":   {[]int{0, 30, 60}, 80},
		"three that are too rare": {[]int{0, 30, 61}, 0},
		"a fault during the hold": {[]int{0, 1, 2, 21}, 41},
		"a relapse":               {[]int{0, 1, 2, 82}, 122},
		"a fault much later":      {[]int{0, 1, 2, 83}, 0},
		"many relapses":           {[]int{0, 1, 2, 22, 62, 142, 302, 602}, 902},
	} {
		var d Damper
		at := func(second int) time.Time { return time.Unix(int64(1e9+second), 0) }
		for _, second := range c.faults {
			d.Fault(at(second))
		}
		end := c.faults[len(c.faults)-1]
		if c.until != 0 {
			end = c.until
		}
		if d.Holds(at(end)) || c.until != 0 && !d.Holds(at(end-1)) {
			t.Errorf("%s: holds until %v, want %v", name, d.until, at(c.until))
		}
	}
}
