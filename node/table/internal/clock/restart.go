package clock

// Restart restarts the prompts, the turn and the phase with their full time. Unlike Refill it reads no earlier time, so now may be
// the log time of another shard.
func (c *Clock) Restart(now uint64) {
	for _, s := range c.Seats {
		if s.Grace = 0; s.Prompt != (Prompt{}) {
			s.Prompt.Opened = now
		}
	}
	for _, s := range c.Seats {
		if s.Prompt.Number != 0 {
			c.setDue(s, now)
		}
	}
	if len(c.Turn.Seats) > 0 {
		c.Turn.Opened = now
	}
	for _, seat := range c.Turn.Seats {
		if c.Turn.Clocks != nil {
			c.Turn.Clocks[seat].Opened = now
		}
	}
	if c.Phase.Serial != 0 {
		c.Phase.Opened = now
	}
	if c.Phase.Due != 0 {
		c.Phase.Due = c.Phase.end()
	}
	if c.DesertedDue != 0 {
		c.DesertedDue = now + 1
	}
}
