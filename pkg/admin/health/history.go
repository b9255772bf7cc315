package health

import (
	"slices"
	"time"

	"teahouse/pkg/base/retry"
	"teahouse/pkg/cluster/link/linkpb"
)

// recursWithin is how long a condition that has ended is remembered, in case it returns.
const recursWithin = 2 * time.Minute

// history knows since when each condition has held.
type history struct {
	observed time.Time
	episodes []*episode
}

type episode struct {
	condition   *linkpb.Condition
	since, seen time.Time
	returns     retry.Damper // an outside service that keeps failing counts as failed in between
}

func (h *history) update(conditions Conditions, now time.Time) {
	for _, c := range conditions {
		e := h.find(c)
		begins := e.seen.Before(h.observed)
		if begins && !e.returns.Holds(now) {
			e.since = now.Add(-ms(c.AgeMs))
		}
		if begins && kindOf(c.Name).service != "" {
			e.returns.Fault(now)
		}
		e.condition, e.seen = c, now
	}
	h.observed = now
	h.episodes = slices.DeleteFunc(h.episodes, func(e *episode) bool { return now.Sub(e.seen) > recursWithin })
}

// find returns a condition's episode, and adds one if there is none.
func (h *history) find(c *linkpb.Condition) *episode {
	for _, e := range h.episodes {
		if e.condition.Name == c.Name && e.condition.About == c.About {
			return e
		}
	}
	e := &episode{condition: c}
	h.episodes = append(h.episodes, e)
	return e
}

// current returns the conditions of the last update, with their ages then.
func (h *history) current() (all Conditions) {
	for _, e := range h.episodes {
		if e.seen.Equal(h.observed) || e.returns.Holds(h.observed) {
			age := uint64(h.observed.Sub(e.since).Milliseconds())
			all = append(all, &linkpb.Condition{Name: e.condition.Name, About: e.condition.About, Text: e.condition.Text, AgeMs: age})
		}
	}
	return all
}
