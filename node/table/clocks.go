package table

import (
	"teahouse/node/table/internal/clock"
	"teahouse/node/table/policy"
	"teahouse/pkg/wire/wirepb"
)

// clocks runs the seats' clocks and the table's own timer, and tells the seats about times, auto-play (presence.go) and time credits
// (credit.go). Package clock computes the deadlines.
type clocks struct {
	clock.Clock
	facts
	cmd    *command // gives the time, and learns whether the command is to be recorded
	events *events

	timer    uint64 // number of the newest timer
	timerDue uint64 // 0 = not running
}

// arm starts the table's timer; 0 ms stops it.
func (c *clocks) arm(ms uint32) {
	c.timerDue = 0
	if ms > 0 {
		c.timer++
		c.timerDue = c.cmd.now + uint64(ms)
	}
}

// awaited returns an id for a player's turn, and its end in the match's own time. Both are 0 if the table does not wait for the player.
// An optional prompt counts as a turn only during a timed phase, and all optional prompts of one phase share an id.
func (c *clocks) awaited(seat int) (turn, ends uint64) {
	switch s, phase := c.seats[seat], &c.Phase; {
	case s.Bot || s.Gone() || s.Prompt.Number == 0:
	case s.Prompt.Required():
		return s.Prompt.Number, c.Deadline(seat)
	case phase.Due != 0:
		return 1<<63 | uint64(phase.Serial), phase.Opened + uint64(phase.Limit)
	}
	return 0, 0
}

// tookOver applies a TookOver command, at the start of a leader's term. The policy says how much time the seats get back.
func (c *clocks) tookOver() {
	if c.policy.Takeover == policy.NothingBack {
		return
	}
	giveBack := c.Extend
	if c.policy.Takeover == policy.FullTime {
		giveBack = c.Refill
	}
	e := giveBack(c.cmd.now)
	c.cmd.out.changed = e.Changed
	c.tellExtension(e)
}

// tellExtension sends the times that an extension has changed.
func (c *clocks) tellExtension(e clock.Extension) {
	for _, i := range e.Seats {
		p := &c.seats[i].Prompt
		c.events.emit(i, encode(c.prolonged(p.Number, p.Timer)))
	}
	switch {
	case !e.Turn:
	case c.policy.Takeover == policy.FullTime:
		c.events.broadcast(c.prolonged(0, c.Turn.Timer))
	default:
		c.broadcastTurn()
	}
}

// tellTimes broadcasts an event with the public turn, unless both are empty, and then sends each player the prompt's remaining time.
func (c *clocks) tellTimes(e *wirepb.TableEvent) {
	e.Turn = c.Message(c.cmd.now)
	if e.Turn != nil || e.Body != nil {
		c.events.broadcast(e)
	}
	for i, s := range c.seats {
		if p := &s.Prompt; p.Required() && !s.Bot {
			c.events.emit(i, encode(c.prolonged(p.Number, p.Timer)))
		}
	}
}

func (c *clocks) broadcastTurn() { c.events.broadcast(&wirepb.TableEvent{Turn: c.Message(c.cmd.now)}) }

// prolonged returns the event that states the remaining time of a prompt, or of the turn if prompt is 0.
func (c *clocks) prolonged(prompt uint64, timer clock.Timer) *wirepb.TableEvent {
	limit, reserve := timer.Left(c.cmd.now)
	return &wirepb.TableEvent{Body: &wirepb.TableEvent_Prolonged{Prolonged: &wirepb.Prolonged{Prompt: prompt, LimitMs: limit, ReserveMs: reserve}}}
}
