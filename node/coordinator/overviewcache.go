package coordinator

import (
	"cmp"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/state"
	"teahouse/pkg/base/latency"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// overviews caches the latest overview, and lets one goroutine at a time compute the next.
type overviews struct {
	mu     sync.Mutex
	latest atomic.Pointer[cachedOverview]
	made   atomic.Uint64
}

// cachedOverview is an overview with its queue list, which is encoded once for all callers.
type cachedOverview struct {
	*state.Overview
	list func() ([]byte, error)
}

// currentOverview returns an overview of the queues that is at most a second old.
func (c *Coordinator) currentOverview(now time.Time) *cachedOverview {
	fresh := func() *cachedOverview {
		if o := c.seen.latest.Load(); o != nil && o.Fresh(now) {
			return o
		}
		return nil
	}
	if o := fresh(); o != nil {
		return o
	}
	c.seen.mu.Lock()
	defer c.seen.mu.Unlock()
	if o := fresh(); o != nil {
		return o
	}
	c.mu.Lock()
	o := &cachedOverview{Overview: c.state.Overview(c.cfg.Queues, now, now.Sub(cmp.Or(c.applied, now)))}
	c.mu.Unlock()
	o.Count()
	o.list = sync.OnceValues(func() ([]byte, error) {
		list := o.Reply()
		for _, q := range slices.Concat(list.Queues, list.Correspondence) {
			if c.cfg.alwaysSeatsUnratedBots(q) {
				q.Rated = false
			}
			for _, m := range q.Modes {
				if mode := c.cfg.Mode(m.Game, m.Rules); mode != m.Game && m.RatingMode == "" {
					m.RatingMode = mode
				}
			}
		}
		return proto.Marshal(list)
	})
	c.seen.latest.Store(o)
	c.seen.made.Add(1)
	return o
}

// alwaysSeatsUnratedBots reports whether every table of a queue has a bot whose game declares no strength.
func (c Config) alwaysSeatsUnratedBots(q *wirepb.QueueInfo) bool {
	if !q.Alone {
		return false
	}
	for _, m := range q.Modes {
		if cmp.Or(m.MinSeats, m.Seats) == 1 || !slices.Contains(c.Games, m.Game) {
			return false
		}
		if policy := c.Traits(m.Game).Policy; policy != nil && len(policy.BotStrengths) > 0 {
			return false
		}
	}
	return true
}

// progress returns a ticket's progress, or nil if the overview does not show it waiting.
func (c *Coordinator) progress(ticket uint64, now time.Time) *wirepb.Progress {
	if ticket == 0 {
		return nil
	}
	return c.currentOverview(now).Progress(ticket, now)
}

// list shows the queues. Its counts may be a second old, because one reply is encoded for all callers within that second.
func (c call) list(*wirepb.ListRequest) *linkpb.Response {
	c.lists.Add(1)
	payload, err := c.currentOverview(c.cfg.Now()).list()
	if err != nil { // only a name with invalid UTF-8 can cause this
		return &linkpb.Response{Code: wirepb.Code_INTERNAL, Detail: err.Error()}
	}
	return &linkpb.Response{Code: wirepb.Code_OK, Payload: payload}
}

// Waited returns the distribution of waiting times in live queues, over the entries that this process has applied.
func (c *Coordinator) Waited() latency.Snapshot { return c.waited.Snapshot() }
