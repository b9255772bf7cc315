package clock

import (
	"slices"
	"time"

	"teahouse/node/table/policy"
	"teahouse/pkg/game"
)

// stretch sets a phase of a correspondence match to the turn limit if it starts with a prompt. Any other phase keeps its own limit,
// unless the clocks are hidden: the phase's length would then reveal whether any seat has a secret prompt.
func (c *Clock) stretch(phase game.Phase, prompts []game.Prompt) game.Phase {
	prompted := func(p game.Prompt) bool { return p.Serial != 0 }
	isTurn := c.Policy.Scope == policy.AllPrompts && slices.ContainsFunc(prompts, prompted)
	if isTurn || c.Policy.HidesPauses {
		phase.Limit = time.Duration(c.Policy.Turn) * time.Millisecond
	}
	return phase
}

// Deadline returns when a seat's required prompt ends, or for game.Public the public turn, or the phase if that ends earlier. It
// includes no grace period; 0 = there is none.
func (c *Clock) Deadline(seat int) (end uint64) {
	switch {
	case seat == game.Public && len(c.Turn.Seats) > 0:
		end = c.Turn.end()
	case seat == game.Public:
	case c.Seats[seat].Prompt.Required():
		end = c.Seats[seat].Prompt.end()
	default:
		return 0
	}
	if c.Phase.Due != 0 {
		end = Sooner(end, c.Phase.end())
	}
	return end
}

// Postpone delays all running timers by ms.
func (c *Clock) Postpone(ms uint64) {
	times := []*uint64{&c.Turn.Opened, &c.Phase.Opened, &c.Phase.Due, &c.DesertedDue}
	for i := range c.Turn.Clocks {
		times = append(times, &c.Turn.Clocks[i].Opened)
	}
	for _, s := range c.Seats {
		times = append(times, &s.Prompt.Opened, &s.Prompt.Ends, &s.Prompt.Due)
	}
	for _, at := range times {
		if *at != 0 {
			*at += ms
		}
	}
}

// Add adds ms to the limits of the required prompts, and of a phase that counts as a turn (see stretch). No limit grows beyond 30 days.
func (c *Clock) Add(ms uint64) {
	lengthen := func(t *Timer) uint64 {
		added := min(ms, uint64(maxReserve-min(t.Limit, maxReserve)))
		t.Limit += uint32(added)
		return added
	}
	prompted := false
	for _, s := range c.Seats {
		p := &s.Prompt
		prompted = prompted || p.Number != 0
		if p.Required() && !p.Early() {
			added := lengthen(&p.Timer)
			p.Ends, p.Due = p.Ends+added, p.Due+added
		}
	}
	if len(c.Turn.Seats) > 0 {
		lengthen(&c.Turn.Timer)
	}
	for _, seat := range c.Turn.Seats {
		if c.Turn.Clocks != nil {
			lengthen(&c.Turn.Clocks[seat])
		}
	}
	if isTurn := prompted || c.Policy.HidesPauses; isTurn && c.Phase.Due != 0 {
		c.Phase.Due += lengthen(&c.Phase.Timer)
	}
}
