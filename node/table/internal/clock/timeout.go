package clock

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"slices"

	"teahouse/node/table/policy"
	"teahouse/node/table/tablepb"
)

// Due returns the commands for the prompts and the phase that are due. Under policy.SharedGrace the earliest comes first.
func (c *Clock) Due(now uint64) (due []*tablepb.Deadline) {
	if c.Phase.Due != 0 && c.Phase.Due <= now {
		due = append(due, &tablepb.Deadline{Phase: c.Phase.Serial})
	}
	for i, s := range c.Seats {
		if s.Prompt.Required() && s.Prompt.Due <= now {
			due = append(due, &tablepb.Deadline{Seat: uint32(i), Prompt: s.Prompt.Number})
		}
	}
	slices.SortStableFunc(due, func(a, b *tablepb.Deadline) int { return cmp.Compare(c.ends(a), c.ends(b)) })
	return due
}

func (c *Clock) ends(d *tablepb.Deadline) uint64 {
	if d.GetPhase() != 0 {
		return c.Phase.end()
	}
	return c.Seats[d.GetSeat()].Prompt.Ends
}

// IsDue reports whether a command names an open prompt or phase that is due. Since the leader proposed it, a move may have
// closed the prompt, or a takeover may have extended it.
func (c *Clock) IsDue(d *tablepb.Deadline, now uint64) bool {
	if d.GetPhase() != 0 {
		return d.GetPhase() == c.Phase.Serial && c.Phase.Due != 0 && c.Phase.Due <= now
	}
	if int(d.GetSeat()) >= len(c.Seats) {
		return false
	}
	p := &c.Seats[d.GetSeat()].Prompt
	return p.Required() && p.Number == d.GetPrompt() && p.Due <= now
}

// Late returns what must time out next for a due command: the seats whose time ended first and at the same moment, or nil
// for the phase, which wins a tie. So neither the order of commands nor latency decides between seats. Early means that
// auto-play answers for them, which hurries no other seat.
func (c *Clock) Late(d *tablepb.Deadline) (seats []int, early bool) {
	first := c.ends(d)
	early = d.GetPhase() == 0 && c.Seats[d.GetSeat()].Prompt.Early()
	if c.Policy.Grace != policy.SharedGrace {
		return []int{int(d.GetSeat())}, true
	}
	for i, s := range c.Seats {
		if p := &s.Prompt; p.Required() && p.Early() == early && p.Ends <= first {
			if p.Ends < first {
				first, seats = p.Ends, nil
			}
			seats = append(seats, i)
		}
	}
	if !early && c.Phase.Due != 0 && c.Phase.end() <= first {
		return nil, false
	}
	return seats, early
}

// Shuffle puts seats into an order that follows from a hand's seed and the time. The order of two seats does not depend on
// the others, whose prompts may be secret.
func Shuffle(seats []int, seed []byte, now uint64) {
	key := func(seat int) uint64 {
		sum := sha256.Sum256(append(binary.BigEndian.AppendUint64(slices.Clip(seed), now), byte(seat)))
		return binary.BigEndian.Uint64(sum[:])
	}
	slices.SortFunc(seats, func(a, b int) int { return cmp.Compare(key(a), key(b)) })
}

const (
	// TakeoverGrace is the least time that a deadline has left after a leader change, for gateways to
	// find the new leader. The outage itself needs no refund, because log time stands still without a leader.
	TakeoverGrace = 3000
	// prolongedAfter is the age in ms above which a prompt gets a Prolonged event when Refill restarts it. It keeps frequent leader
	// changes from filling the streams.
	prolongedAfter = 1000
)

// extend postpones a timer that expires at end until TakeoverGrace is left, or its full time if that is less. It reports whether it did.
func (t *Timer) extend(end, now uint64) bool {
	if end >= now+TakeoverGrace || t.Opened >= now {
		return false
	}
	t.Opened = min(t.Opened+now+TakeoverGrace-end, now)
	return true
}

// Extension is the effect of a leader change, or of a displaced seat's return.
type Extension struct {
	Changed bool
	Seats   []int // the seats that must be sent their remaining time
	Turn    bool  // the turn's remaining time must be broadcast
}

// Extend leaves every running timer at least TakeoverGrace, or its full time if that is less.
func (c *Clock) Extend(now uint64) (e Extension) {
	for i, s := range c.Seats {
		if p := &s.Prompt; p.Required() && p.extend(p.end(), now) {
			c.setDue(s, now)
			e.Changed = true
			if !s.Bot && p.Wait == 0 {
				e.Seats = append(e.Seats, i)
			}
			if !p.Secret && p.Wait == 0 && c.Turn.extend(now) {
				e.Turn = true
			}
		}
	}
	if c.Phase.Due != 0 && c.Phase.extend(c.Phase.end(), now) {
		c.Phase.Due, e.Changed, e.Turn = c.Phase.end()+c.longestGrace(), true, true
	}
	if !c.Deserted && c.DesertedDue != 0 && c.DesertedDue < now+TakeoverGrace {
		c.DesertedDue, e.Changed = now+TakeoverGrace, true
	}
	return e
}

// Refill gives every open prompt all of its time back.
func (c *Clock) Refill(now uint64) Extension {
	e := Extension{Changed: true}
	for i, s := range c.Seats {
		if p := &s.Prompt; p.Number != 0 {
			if c.Policy.Announces && now-p.Opened > prolongedAfter && !s.Bot && p.Limit != 0 {
				e.Seats = append(e.Seats, i)
			}
			p.Opened = now
			c.setDue(s, now)
		}
	}
	if len(c.Turn.Seats) > 0 {
		e.Turn, c.Turn.Opened = now-c.Turn.Opened > prolongedAfter && c.Turn.Limit != 0, now
	}
	if !c.Present() {
		c.Visit(now)
	}
	return e
}
