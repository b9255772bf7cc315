package clock

import (
	"cmp"
	"slices"

	"teahouse/node/table/policy"
	"teahouse/node/table/tablepb"
)

// SetAuto switches a seat's auto-play, and reports whether it has changed.
func (c *Clock) SetAuto(seat int, on bool, now uint64) bool {
	s := c.Seats[seat]
	if s.Auto == on {
		return false
	}
	s.Auto, s.Timeouts = on, 0
	s.AutoChosen = s.AutoChosen && on
	if s.Prompt.Number != 0 {
		c.setDue(s, now)
	}
	return true
}

// ShowAuto sets what the other seats know of a seat's auto-play, and reports whether it has changed.
func (c *Clock) ShowAuto(seat int, on bool) bool {
	s := c.Seats[seat]
	changed := s.AutoShown != on
	s.AutoShown, s.Unattended = on, 0
	return changed
}

// Missed counts a prompt that a seat has not answered. It reports whether auto-play starts, and whether the others learn that.
func (c *Clock) Missed(seat int, secret bool) (auto, shown bool) {
	s := c.Seats[seat]
	if s.Bot { // auto-play would replace the bot's own play
		return false, false
	}
	enough := func(n uint32) bool { return c.Policy.AutoPlay == policy.WhenAbsent && n >= c.Policy.AutoAfter }
	if !secret || c.Policy.MaxMissed != 0 {
		s.Unattended++
		shown = enough(s.Unattended)
	}
	if c.Policy.HidesPrompts {
		return shown, shown
	}
	if !s.Auto {
		s.Timeouts++
	}
	return enough(s.Timeouts), shown
}

// Absent reports whether a seat has missed as many turns in a row as the table allows.
func (c *Clock) Absent(seat int) bool {
	return c.Policy.MaxMissed != 0 && uint64(c.Seats[seat].Unattended) >= c.Policy.MaxMissed
}

// Resigns reports whether a seat that has missed its deadline resigns, instead of getting the game's timeout.
func (c *Clock) Resigns(seat int) bool {
	s := c.Seats[seat]
	if s.Bot || s.Gone() || s.Finished != 0 {
		return false
	}
	onBank := !s.Prompt.Secret && s.Prompt.Limit <= 1
	onTableTime := onBank || c.Policy.Scope == policy.AllPrompts
	ruledOut := onTableTime && c.Policy.Late == tablepb.Clock_LATE_RESIGN
	return ruledOut || c.Absent(seat)
}

// Gone reports whether the seat's player has resigned or departed.
func (s *Seat) Gone() bool { return s.Resigned != 0 || s.Departed }

// People counts the seats that are not bots.
func (c *Clock) People() (n int) {
	for _, s := range c.Seats {
		if !s.Bot {
			n++
		}
	}
	return n
}

// Present reports whether any player who has not resigned or departed is attached.
func (c *Clock) Present() bool {
	return slices.ContainsFunc(c.Seats, func(s *Seat) bool { return s.Attached && !s.Gone() })
}

// Complete reports whether all players who have not resigned or departed are attached.
func (c *Clock) Complete() bool {
	return !slices.ContainsFunc(c.Seats, func(s *Seat) bool { return !s.Bot && !s.Attached && !s.Gone() })
}

// Forsaken reports whether the table has players, and all have resigned or departed.
func (c *Clock) Forsaken() bool {
	return !slices.ContainsFunc(c.Seats, func(s *Seat) bool { return !s.Bot && !s.Gone() }) && c.People() > 0
}

// Visit resets the countdown to desertion, which runs only while no player is present. A Forsaken table is deserted at once.
func (c *Clock) Visit(now uint64) {
	if c.Forsaken() {
		if !c.Deserted {
			c.Deserted, c.DesertedDue = true, 0
		}
		return
	}
	c.Deserted, c.DesertedDue = false, 0
	if after := c.Policy.DesertAfter; after != 0 && !c.Present() && c.People() > 0 {
		c.DesertedDue = now + uint64(after)
	}
}

// Awaited returns the players' seats that must answer a prompt, except those for which auto-play may not answer early (answersEarly).
func (c *Clock) Awaited() (seats []int) {
	for i, s := range c.Seats {
		if !s.Bot && s.Prompt.Required() && s.answersEarly(false) {
			seats = append(seats, i)
		}
	}
	return seats
}

// Thinks reports whether the seat is a bot with a prompt to answer. A bot answers only one optional prompt per wait or phase,
// because the game may offer it the next one at once.
func (s *Seat) Thinks() bool { return s.Bot && s.Prompt.Number != 0 && !(s.Prompt.Optional && s.Rests) }

// botTime is the limit by which a bot paces itself if its prompt has none.
const botTime = 15_000

// BotLimit returns the limit, in ms, by which a bot paces its answer. If the prompt has only a time bank, it is a small part of the
// bank. It fits into the phase, and is at most botTime in a correspondence match.
func (c *Clock) BotLimit(seat int) uint32 {
	p := &c.Seats[seat].Prompt
	limit := p.Limit
	if limit <= 1 && c.Policy.HasBank(true) {
		limit = min(botTime, cmp.Or(p.Reserve/10, botTime))
	}
	if c.Policy.Sleeps {
		limit = min(limit, botTime)
	}
	if left, _ := c.Phase.Left(p.Opened); left != 0 {
		limit = min(limit, left)
	}
	return limit
}
