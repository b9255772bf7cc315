package pause

import (
	"context"
	"testing"
	"testing/synctest"
	"time"
)

func TestDetector(t *testing.T) {
	const ms = time.Millisecond
	for name, c := range map[string]struct {
		gaps            int
		gap, used, rest time.Duration
		total, slack    time.Duration
	}{
		"one pause":       {1, time.Second, 0, 0, time.Second, 0},
		"two pauses":      {2, 250 * ms, 10 * ms, 0, 500 * ms, 500 * ms},
		"long pauses":     {2, 2 * time.Second, 0, 0, 4 * time.Second, maxSlack},
		"too short":       {1, 249 * ms, 0, 0, 0, 0},
		"busy":            {3, time.Second, 250 * ms, 0, 0, 0},
		"a while ago":     {2, time.Second, 0, slackWindow, 2 * time.Second, 0},
		"a long time ago": {2, time.Second, 0, rememberFor + 1, 0, 0},
	} {
		synctest.Test(t, func(t *testing.T) {
			var d Detector
			used := time.Hour
			d.begin(func() time.Duration { return used })
			for range c.gaps {
				time.Sleep(c.gap)
				used += c.used
				d.Slack() // any query notices the gap
			}
			time.Sleep(c.rest)
			used += c.rest
			if total, slack := d.Within(time.Hour), d.Slack(); total != c.total || slack != c.slack {
				t.Errorf("%s: paused for %v with a slack of %v, want %v and %v", name, total, slack, c.total, c.slack)
			}
		})
	}
}

func TestIdleProcessIsNotPaused(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var d Detector
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		d.Run(ctx, func() time.Duration { return 0 })
		time.Sleep(time.Second)
		if paused := d.Within(time.Hour); paused != 0 {
			t.Errorf("paused for %v", paused)
		}
	})
}
