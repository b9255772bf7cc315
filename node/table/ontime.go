package table

import (
	"slices"

	"teahouse/pkg/game/ending"
)

// A seat loses on time if a missed deadline resigns it (see resignSeats), or if its timeout ends the last hand and loses it both that
// hand and the round.

// noteLate is called after the rules have handled the timeout of some seats. If that has ended the hand, it provisionally marks
// them as lost on time; judgeLate decides.
func (t *Table) noteLate(seats ...int) {
	if !t.policy.FairResults || t.roster != nil || !t.handOver() {
		return
	}
	for _, i := range seats {
		if s := t.seats[i]; !s.Gone() {
			s.lostOnTime = true
		}
	}
}

// judgeLate clears the marks of noteLate, except for the seats that have lost both the hand and the round by their timeout.
func (t *Table) judgeLate(o *ending.Outcome) {
	byRule := o.Result.TimedOut || t.policy.TimeoutDecides
	decisive := byRule && t.hand >= t.finalHand()
	for i, s := range t.seats {
		lost := decisive && o.Earned[i] < slices.Max(o.Earned) && o.Places[i] > 1
		if s.Resigned == 0 && !lost {
			s.lostOnTime = false
		}
	}
}

// lostOnTime returns the seats that have lost the round by running out of time. It is nil until the round is over, and if it was voided.
func (t *Table) lostOnTime() (seats []uint32) {
	if !t.Over() || t.voided {
		return nil
	}
	for i, s := range t.seats {
		if s.lostOnTime {
			seats = append(seats, uint32(i))
		}
	}
	return seats
}
