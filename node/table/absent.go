package table

import (
	"slices"

	"teahouse/node/table/policy"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
)

// Under policy.Behaviour.NoStandIn, no bot moves for an absent player. Only the game's rules act: through their own timeout
// rule, their reaction to the resignation, or the end of a phase.

const (
	privateQueue = policy.PrivateQueue
	// unplayedReason is the reason of a match that abortUnplayed has voided.
	unplayedReason = "The match was aborted, because a player never moved."
)

// lacksTimeout reports whether a player's timed-out prompt must stay unanswered, because the game's timeout would be a bot's move.
func (c *clocks) lacksTimeout() bool {
	return c.policy.NoStandIn && c.policy.Late == tablepb.Clock_LATE_RESIGN
}

// blocked reports whether a seat's prompt has no legal answer. Its timeout is then left to the rules, and is not the player's fault.
func (t *Table) blocked(i int) bool { return t.policy.StrictMoves && t.play.Prompt(i).Blocked }

// resignsLate reports whether a seat that has missed its deadline resigns, instead of getting the game's timeout.
func (t *Table) resignsLate(i int) bool { return t.clock.Resigns(i) && !t.blocked(i) }

// leaveUnanswered stops the clock of a timed-out prompt that must stay unanswered (see lacksTimeout), and reports whether it did.
// A late player has resigned by now, unless the seat has finished.
func (t *Table) leaveUnanswered(i int) bool {
	s := t.seats[i]
	if !t.clock.lacksTimeout() || s.Bot || !s.Gone() && t.blocked(i) {
		return false
	}
	if !s.Gone() {
		t.depart(i, s, game.LeftTimeout)
	}
	t.clock.Close(i, t.cmd.now)
	return true
}

// passAbsent handles a hand that waits for a player who has resigned or departed. A timed phase closes such a prompt, early if no
// other seat has one. Without such a phase the hand cannot continue, and is cut short against the seats that are out.
func (t *Table) passAbsent() {
	if !t.clock.lacksTimeout() || t.phase != tablepb.Phase_PLAYING || t.Waiting() || !slices.ContainsFunc(t.seats, (*seat).Gone) {
		return
	}
	if t.handOver() {
		return
	}
	var lost []int
	reason := game.ByResignation
	blocked, attended := false, false
	for i, s := range t.seats {
		p := t.play.Prompt(i)
		blocks := s.Gone() && p.Serial != 0 && !p.Optional
		attends := !s.Gone() && p.Serial != 0
		blocked, attended = blocked || blocks, attended || attends
		if blocks || s.Resigned != 0 {
			lost = append(lost, i)
		}
		if blocks && s.Resigned == 0 {
			reason = game.ByDeparture
		}
	}
	switch phase := &t.clock.Phase; {
	case !blocked:
	case phase.Due == 0:
		t.cutHandShort(reason, lost...)
	case !attended && !t.policy.HidesPauses:
		phase.Due = min(phase.Due, t.cmd.now+uint64(max(t.policy.AutoDelay, 1)))
	}
}

// abortUnplayed aborts a queue's match if one of the given seats, which are late or expelled, still has the right to abort.
// It reports whether it aborted.
func (t *Table) abortUnplayed(seats ...int) bool {
	if !t.policy.NoStandIn || t.queue == privateQueue || !slices.ContainsFunc(seats, t.mayAbort) {
		return false
	}
	t.abort(0, unplayedReason, slices.DeleteFunc(slices.Clone(seats), func(i int) bool { return !t.mayAbort(i) })...)
	return true
}
