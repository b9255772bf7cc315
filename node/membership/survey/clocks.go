package survey

import (
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"teahouse/registry"
)

const (
	// maxSkew is the clock difference at which processes ignore each other's registry entries, minus the time that a survey may take.
	maxSkew = 5*time.Minute - Timeout
	// offsetFor is how long a measurement of another node's clock counts.
	offsetFor = 10 * time.Second
)

// Clocks compares this node's clock with those of the other nodes. A node that is ahead still reaches them, although they ignore its
// registry entry, so it reads their clocks in its surveys. A node that is behind ignores their entries and reaches none, so it relies on
// the registry's ClockSkewed. The zero value is ready.
type Clocks struct {
	mu       sync.Mutex
	registry interface{ ClockSkewed() bool } // nil = the registry cannot report clock skew
	offsets  map[string]offset               // by node
}

type offset struct {
	ahead    time.Duration // how far this node's clock is ahead
	measured time.Time
}

// Follow makes the registry a source, if it can report clock skew.
func (c *Clocks) Follow(reg registry.Registry) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.registry, _ = reg.(interface{ ClockSkewed() bool })
}

// Note records another node's clock; 0 = its release does not report it.
func (c *Clocks) Note(name string, unixMS int64, now time.Time) {
	if unixMS == 0 {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if _, known := c.offsets[name]; !known {
		c.expireLocked(now)
	}
	if c.offsets == nil {
		c.offsets = make(map[string]offset)
	}
	c.offsets[name] = offset{now.Sub(time.UnixMilli(unixMS)), now}
}

func (c *Clocks) expireLocked(now time.Time) {
	maps.DeleteFunc(c.offsets, func(_ string, o offset) bool { return now.Sub(o.measured) > offsetFor })
}

// Problem says how this node's clock disagrees with most others, or returns "".
func (c *Clocks) Problem(now time.Time) string {
	const advice = ", and processes ignore each other's registry entries beyond 5 minutes: synchronize the clocks"
	c.mu.Lock()
	defer c.mu.Unlock()
	c.expireLocked(now)
	var skews []time.Duration
	for _, o := range c.offsets {
		if o.ahead.Abs() > maxSkew {
			skews = append(skews, o.ahead.Round(time.Second))
		}
	}
	most := 2*len(skews) > len(c.offsets)
	switch {
	case most && slices.Min(skews) > 0:
		return fmt.Sprintf("this node's clock is %v ahead of the other nodes%s", slices.Min(skews), advice)
	case most && slices.Max(skews) < 0:
		return fmt.Sprintf("this node's clock is %v behind the other nodes%s", -slices.Max(skews), advice)
	case most, c.registry != nil && c.registry.ClockSkewed():
		return "this node's clock differs from those of the other nodes" + advice
	}
	return ""
}
