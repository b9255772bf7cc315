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

func TestStarvationTakesFrequentPauses(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var d Detector
		d.begin(func() time.Duration { return 0 })
		for i, step := range []struct{ gap, starved time.Duration }{
			{6 * time.Second, 0}, {6 * time.Second, 0}, {6 * time.Second, 0}, // frozen again and again
			{time.Second, 6 * time.Second}, {starvedWindow, 0}, {time.Second, 0},
		} {
			time.Sleep(step.gap)
			if got := d.Starved(); got != step.starved {
				t.Errorf("after pause %d: %v, want %v", i+1, got, step.starved)
			}
		}
	})
}

func TestSlackNeedsAStarvedQuorum(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var n Nodes
		want := func(slack time.Duration, voters ...string) {
			t.Helper()
			if got := n.Slack(voters...); got != slack {
				t.Errorf("for %v: %v, want %v", voters, got, slack)
			}
		}
		want(0)
		for server, starved := range map[string]time.Duration{"a": time.Second, "b": time.Second / 2, "c": 0, "d": 0, "e": 0} {
			n.Hear(server, starved)
		}
		want(0)
		want(0, "a", "c", "unheard")
		want(4*time.Second, "a", "b", "c")
		n.Hear("c", time.Hour)
		want(maxSharedSlack)
		time.Sleep(starvedWindow + 1)
		want(0, "a", "b", "c")
	})
}
