package table

import (
	"slices"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/ending"
)

// This file has the rules that only a table created at cluster level 17 follows, so that its log and its records replay as they were
// played. Such a table counts missed moves and rates a quitter's whole side as last, where conduct.go does not. It goes on without
// some failed calls, where failure.go lets a seat forfeit.

// misses mirrors two fields of tablepb.Conduct.
type misses struct {
	surplus int32
	missed  tablepb.Conduct_Missed
}

// countsMisses reports whether missed moves make a player a quitter. A missed move is forgiven if the player moves again: in the same
// round after a bot's move, and in the same hand after an answer by the rules.
func (rs *results) countsMisses() bool { return rs.policy.OwnPlay && !rs.policy.TrueResults }

func (rs *results) countOwnMove(s *seat, phase uint32) {
	if rs.countsMisses() {
		s.part.surplus++
		s.part.missed, s.part.movedIn = tablepb.Conduct_NOTHING, phase
	}
}

// countTimeout is called after a timeout or auto-play has answered a seat's prompt.
func (rs *results) countTimeout(s *seat, h game.Hand) {
	if !rs.countsMisses() {
		return
	}
	result, over := h.Result()
	opaque := !rs.policy.WholeViews && !s.Auto // the Timeout of a game with its own payload format may be anything
	switch {
	case opaque && s.Prompt.Secret && !result.TimedOut: // the player has let a chance pass, such as a claim
	case rs.policy.TimeoutDecides, result.TimedOut, opaque && over && !rs.policy.LegalTimeouts:
		s.miss(tablepb.Conduct_BY_RULES)
	default:
		s.miss(tablepb.Conduct_BY_BOT)
	}
}

// countExpiry is called for each seat whose required prompt a phase ends. A seat that has moved in the phase has missed nothing,
// because the rules may keep it active until the end.
func (rs *results) countExpiry(s *seat, phase uint32) {
	if rs.countsMisses() && s.part.movedIn != phase {
		s.miss(tablepb.Conduct_BY_RULES)
	}
}

func (s *seat) miss(answer tablepb.Conduct_Missed) {
	if !s.Bot {
		s.part.surplus--
		s.part.missed = max(s.part.missed, answer)
	}
}

// judgeMisses takes the place of judgeConduct.
func (rs *results) judgeMisses(o *ending.Outcome, result game.Result, resigners []int) {
	last := rs.hand >= rs.finalHand()
	interrupted := o.Reason == game.ByResignation || o.Reason == game.ByDraw
	for i, s := range rs.seats {
		c := &s.part.conduct
		excused := interrupted && !s.Auto && !s.Gone() // the player had no chance to move again
		if excused && c.missed != tablepb.Conduct_NOTHING {
			c.missed, c.surplus = tablepb.Conduct_NOTHING, c.surplus+1
		}
		unfinished := c.missed == tablepb.Conduct_BY_RULES || slices.Contains(result.Out, i) && !s.Bot
		absent := last && (c.missed != tablepb.Conduct_NOTHING || c.surplus < 0)
		if unfinished || slices.Contains(resigners, i) {
			c.unplaced = c.unplaced || !rs.trails(i)
		}
		c.lapsed = c.lapsed || s.Resigned == 0 && (unfinished || absent)
	}
}

// losesWithQuitter reports whether a seat is rated as last because its side has any quitter.
func (rs *results) losesWithQuitter(i int) bool {
	return rs.countsMisses() && rs.seats.sideHas(i, (*seat).quitter)
}

// ranking returns a copy of the places that the rules have given. A table that counts misses gives teammates the best of theirs.
func (rs *results) ranking(o *ending.Outcome) []int {
	if rs.countsMisses() {
		return rs.seats.sidePlaces(o.Places)
	}
	return slices.Clone(o.Places)
}

// maxStandIns is how many listed moves a table tries in place of a failed timeout.
const maxStandIns = 64

// forgives reports whether the table goes on without a Go game's failed timeout, or its failed reaction to a resignation.
func (t *Table) forgives() bool { return t.survives() && !t.policy.TrueResults }

// forgivesEnding reports whether the table can do without the conclusion of a Go game's hand, because a player has given it up.
func (t *Table) forgivesEnding() bool {
	return t.forgives() && (t.cause.Reason == game.ByResignation || t.cause.Reason == game.ByDeparture)
}

// standIn makes a listed move for a seat whose timeout has failed with cause. It returns cause if none works.
func (t *Table) standIn(i int, cause error) (game.Step, error) {
	listed, _ := listedMoves(t.opened, t.play.Prompt(i).Payload)
	for n := range min(len(listed), maxStandIns) {
		move := listed[(t.cmd.now+uint64(n))%uint64(len(listed))]
		step, err := t.attempt(func() (game.Step, error) { return t.play.Move(i, move) })
		if err == nil {
			return step, nil
		}
	}
	return game.Step{}, cause
}

// dismiss takes a player out of the round after a failed timeout, if no list offers a move in its place. It reports whether it did.
func (t *Table) dismiss(i int) bool {
	_, lists := listedMoves(t.opened, t.play.Prompt(i).Payload)
	s := t.seats[i]
	switch {
	case lists || s.Bot || t.nearlyFull():
		return false
	case !s.Gone():
		t.resignLate([]int{i}, func(int) bool { return true })
	case s.Resigned != 0: // the hand cannot continue without the seat
		t.cutHandShort(game.ByResignation, i)
	default:
		t.cutHandShort(game.ByDeparture, i)
	}
	return true
}
