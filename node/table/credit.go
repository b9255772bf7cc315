package table

import (
	"slices"

	"teahouse/node/table/internal/clock"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/wire/wirepb"
)

// A seat is displaced when a server failure has disconnected its player. It stays attached, so no auto-play starts, and its time
// stands still until the player attaches again or the credit runs out. It gets no pushes meanwhile, so the table knows which prompts
// the player cannot have seen. The shard's leader finds these seats (node/shard/credit.go), and internal/clock computes their times.

// In milliseconds.
const (
	creditPerLoss   = 30_000
	creditPerPeriod = 60_000
	creditPeriod    = 3_600_000
	// leastCharge is what a short absence uses of creditPerPeriod. It covers the time that a returning player is given to answer, and
	// bounds a seat's credits and their entries in the hand's record.
	leastCharge = clock.TakeoverGrace
)

// credits are a seat's recent time credits, oldest first. The list and its elements are replaced, never modified. They depend on no
// prompt, because the length of the next credit is public.
type credits []*tablepb.CreditSpan

// recent returns the credits that count against one that begins at from.
func (c credits) recent(from uint64) credits {
	expired := func(span *tablepb.CreditSpan) bool { return span.GetUntilMs()+creditPeriod <= from }
	return slices.DeleteFunc(slices.Clone(c), expired)
}

// next returns the credit for a loss at from. It may be empty.
func (c credits) next(from uint64) *tablepb.CreditSpan {
	var spent uint64
	for _, span := range c.recent(from) {
		spent += max(span.GetUntilMs()-span.GetFromMs(), leastCharge)
		from = max(from, span.GetUntilMs())
	}
	left := creditPerPeriod - min(spent, creditPerPeriod)
	return &tablepb.CreditSpan{FromMs: from, UntilMs: from + min(left, creditPerLoss)}
}

// endedAt returns the credits with the last one cut off at now.
func (c credits) endedAt(now uint64) credits {
	if len(c) == 0 { // a replay does not know them
		return c
	}
	last := c[len(c)-1]
	ended := &tablepb.CreditSpan{FromMs: last.GetFromMs(), UntilMs: min(last.GetUntilMs(), now)}
	return append(slices.Clone(c[:len(c)-1]), ended)
}

// Displaceable reports whether a Displace command for an attachment would start a credit from the given log time.
func (t *Table) Displaceable(a Attachment, fromMS uint64) bool {
	_, s := t.events.attached(uint32(a.Seat), a.Number)
	return s != nil && t.clock.creditFor(s, fromMS) != nil
}

// creditFor returns the credit of a seat that is displaced at from; nil = it gets none.
func (c *clocks) creditFor(s *seat, from uint64) *tablepb.CreditSpan {
	if !c.policy.TimeCredit || c.Over() || !s.Attached || s.Displaced() || s.Gone() {
		return nil
	}
	span := s.credits.next(from)
	if span.FromMs == span.UntilMs {
		return nil
	}
	return span
}

// displace applies a Displace command. The record gets the resulting credit instead of the command, so that a replay needs no
// earlier ones.
func (t *Table) displace(d *tablepb.Displace) {
	i, s := t.events.attached(d.GetSeat(), d.GetAttachment())
	if s == nil {
		return
	}
	span := d.GetSpan()
	if archived := d.GetAttachment() == 0; !archived {
		span = t.clock.creditFor(s, min(span.GetFromMs(), t.cmd.now))
	}
	if span == nil {
		return
	}
	s.credits = append(s.credits.recent(span.FromMs), span)
	// A gateway that still has the session attaches it again on this notice.
	t.events.push(i, s, wirepb.Push_NOTICE, 0, DetachedNotice(t.id))
	if i == noSeat {
		s.CreditEnd = span.UntilMs
		return
	}
	t.note(&tablepb.Command{Body: &tablepb.Command_Displace{Displace: &tablepb.Displace{Seat: uint32(i), Span: span}}})
	if t.clock.Displace(i, span.FromMs, span.UntilMs, t.cmd.now) {
		t.clock.broadcastTurn()
	}
}

// endCredit ends the displacement of a seat, if it has one, and returns the times that the seats must be told.
func (c *clocks) endCredit(i int, s *seat) (e clock.Extension) {
	if !s.Displaced() {
		return e
	}
	s.credits = s.credits.endedAt(c.cmd.now)
	if i == noSeat {
		s.CreditEnd = 0
		return e
	}
	c.cmd.out.changed = true
	return c.Return(i, c.cmd.now)
}
