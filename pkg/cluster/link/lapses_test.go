package link

import (
	"testing"
	"time"
)

func TestOnlyLapsesOfTheNetworkAreLosses(t *testing.T) {
	c, now := new(Conn), time.Now()
	for i, step := range []struct {
		after  time.Duration
		late   bool
		lapses uint32
		want   uint64
	}{
		{0, false, 0, 0}, {0, false, 1, 1}, {0, false, 0, 1}, {0, false, 1, 1},
		{0, true, 2, 1}, {ownFaultFor, false, 3, 1}, {1, false, 3, 1}, {0, false, 4, 2},
	} {
		now = now.Add(step.after)
		c.lapses.reported(step.lapses)
		c.lapses.tick(now, step.late)
		if got := c.Losses(); got != step.want {
			t.Errorf("step %d: %d losses, want %d", i, got, step.want)
		}
	}
}
