package table

import (
	"cmp"
	"slices"

	"teahouse/node/table/internal/clock"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// An open table sits out and removes idle players, waits while it has too few, and closes. All of that is derived from its state
// after each command, and never changes an open hand.

// In milliseconds.
const (
	// removeAfter is how long a player keeps a chair without being dealt in.
	removeAfter = 5 * 60_000
	// stallAfter is how long a table waits with too few players before it closes. OpenSeats.close_after_ms applies if it is longer.
	stallAfter = 60 * 60_000
)

// tendRoster updates an open table's idle players, attendance and timers, and may close it. A replay skips it and follows its record.
func (t *Table) tendRoster() {
	r := t.roster
	if r == nil || t.secret == nil || t.Over() {
		return
	}
	playing, wasTooFew, offered := t.phase == tablepb.Phase_PLAYING, r.state.TooFew, r.offersMove()
	for i, s := range t.members {
		if inHand := playing && i != noSeat; !inHand && !s.Bot {
			t.review(i, s)
		}
	}
	r.sweep()
	if !playing {
		t.awaitPlayers()
	}
	t.roster.updateAttendance()
	t.showBystanders(r.state.TooFew != wasTooFew || r.offersMove() != offered)
	if t.cmd.passed(clock.Sooner(r.state.EmptyDueMs, r.state.StallDueMs)) {
		t.closeOpenTable()
	}
}

// review decides whether a player that is in no open hand keeps playing, and keeps the chair.
func (t *Table) review(i int, s *seat) {
	switch {
	case s.Departed:
	case s.Finished != 0:
		t.depart(i, s, game.LeftFinished)
	case s.stay.Misses >= t.policy.AutoAfter:
		t.roster.setSitsOut(i, s, true)
	case !t.roster.dealsIn(s) && t.cmd.passed(s.stay.IdleDueMs):
		t.depart(i, s, game.LeftAbsent)
	}
	if s.Departed || !s.expected() || t.cmd.passed(s.stay.ExpectedDueMs) {
		s.stay.ExpectedDueMs = 0
	}
	t.cmd.runWhile(!s.Departed && t.roster.idles(s), &s.stay.IdleDueMs, removeAfter)
	if s.Departed {
		t.roster.closeStay(s)
	}
}

// idles reports whether a player's idle timer runs. It is reset only when the player is dealt in, or is ready to play while the
// table has too few players. Without policy.TracksPresence, being ready is enough.
func (r *roster) idles(s *seat) bool {
	if !r.dealsIn(s) {
		return true
	}
	return r.policy.TracksPresence && r.nextSize() >= int(r.policy.Open.GetMinSeats())
}

// awaitPlayers tracks the number of players between hands. When it becomes sufficient, the deal waits for the other newcomers
// to attach, and then for their nonces.
func (t *Table) awaitPlayers() {
	state, holders, open := t.roster.state, t.roster.holders(), t.policy.Open
	tooFew := t.roster.nextSize() < int(open.GetMinSeats())
	if state.TooFew && !tooFew {
		state.GatherDueMs = t.cmd.now + uint64(max(t.timing.GetAttachMs(), 1))
	}
	state.TooFew = tooFew
	gathered := tooFew || t.cmd.passed(state.GatherDueMs) || !slices.ContainsFunc(holders, (*seat).expected)
	if state.GatherDueMs != 0 && gathered {
		state.GatherDueMs = 0
		if nonces := t.timing.GetNonceMs(); t.clock.timerDue < t.cmd.now+uint64(nonces) {
			t.clock.arm(nonces)
		}
	}
	t.cmd.runWhile(len(holders) == 0, &state.EmptyDueMs, open.GetCloseAfterMs())
	t.cmd.runWhile(tooFew, &state.StallDueMs, max(open.GetCloseAfterMs(), stallAfter))
	t.clock.Deserted, t.clock.DesertedDue = false, 0 // an open table counts as deserted only during a hand, not between hands
	for _, s := range t.seats {
		s.comings = 0 // reset the limit on presence events: the wait may be long, and it adds to no record
	}
}

// runWhile keeps a deadline running for as long as its condition holds.
func (cmd *command) runWhile(condition bool, due *uint64, ms uint32) {
	if condition {
		*due = cmp.Or(*due, cmd.now+uint64(ms))
	} else {
		*due = 0
	}
}

func (cmd *command) passed(due uint64) bool { return due != 0 && due <= cmd.now }

// holdsDeal reports whether the next hand waits for players.
func (r *roster) holdsDeal() bool {
	if r == nil {
		return false
	}
	return r.state.TooFew || r.state.GatherDueMs != 0
}

// due returns when tendRoster has to run next; 0 = never.
func (r *roster) due() (due uint64) {
	if r == nil || r.Over() {
		return 0
	}
	for _, s := range r.members {
		if !r.dealsIn(s) {
			due = clock.Sooner(due, clock.Sooner(s.stay.IdleDueMs, s.stay.ExpectedDueMs))
		}
	}
	state := r.state
	if !state.GetAttendance().GetStranded() {
		due = clock.Sooner(due, state.StrandedDueMs)
	}
	return clock.Sooner(clock.Sooner(due, state.GatherDueMs), clock.Sooner(state.EmptyDueMs, state.StallDueMs))
}

// sitOut applies a player's request to skip the next hands, or to play again.
func (t *Table) sitOut(i int, s *seat, out bool) error {
	switch {
	case s.stay == nil:
		return game.Errorf(wirepb.Code_NOT_OFFERED, "only an open table lets a player sit out")
	case t.phase != tablepb.Phase_PLAYING:
	case s.switches >= maxSwitches: // every request goes into the hand's record
		return game.Errorf(wirepb.Code_NOT_OFFERED, "the player has switched %d times in this hand", s.switches)
	default:
		s.switches++
	}
	t.roster.setSitsOut(i, s, out)
	if i != noSeat && !out {
		t.clock.switchTo(i, false, wirepb.AutoPlayChanged_ASKED)
	}
	return nil
}

func (r *roster) setSitsOut(i int, s *seat, out bool) {
	changed := s.stay.SitsOut != out
	s.stay.SitsOut, s.stay.Misses = out, 0
	if changed && i != noSeat {
		r.events.tellStatus(i)
	}
}

// countMiss counts a timed-out public prompt at an open table. It ignores those under auto-play that began without a timeout.
func (s *seat) countMiss() {
	if asked := s.Auto && s.stay.GetMisses() == 0; s.stay != nil && !s.Bot && !asked {
		s.stay.Misses++
	}
}

// attend notes that the player has acted.
func (s *seat) attend() {
	if s.stay != nil {
		s.stay.Misses = 0
	}
}

// closeAfterHand closes an open table after the open hand, or at once if there is none.
func (t *Table) closeAfterHand() {
	switch {
	case t.roster == nil || t.Over():
	case t.phase == tablepb.Phase_PLAYING:
		t.lastHand = t.hand
	default:
		t.closeOpenTable()
	}
}

// closeOpenTable closes an open table between hands.
func (t *Table) closeOpenTable() {
	t.phase, t.clock.timerDue, t.results.ending = tablepb.Phase_SETTLING, 0, wirepb.Ending_ENDING_PLAYED
	t.results.keepFinalView(t.play)
	t.endRound()
}
