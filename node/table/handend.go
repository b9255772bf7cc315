package table

import (
	"errors"
	"slices"
	"time"

	"teahouse/node/table/internal/clock"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/game/ending"
	"teahouse/pkg/game/script"
	"teahouse/pkg/wire/wirepb"
)

// Code that ends a hand only records the cause. endHand then has package ending compute the outcome, and applies it.

// handOver reports whether the open hand has a result or has been cut short.
func (t *Table) handOver() bool {
	_, over := t.play.Result()
	return over
}

// noteCause is called after a step of the game. If the step has ended the hand, it records the cause.
func (t *Table) noteCause(reason game.EndReason, seats ...int) {
	if t.handOver() {
		t.cause = ending.Cause{Reason: reason, Seats: seats}
	}
}

// cutHandShort cuts the open hand short: it ends without a result from the rules.
func (t *Table) cutHandShort(reason game.EndReason, seats ...int) {
	t.cause = ending.Cause{Reason: reason, Seats: seats}
	t.play, t.clock.Turn = cutShort{Hand: t.play}, clock.Turn{}
}

// cutShort wraps a hand that was cut short. endHand sets its result, which only a replay reads, so snapshots omit it.
type cutShort struct {
	game.Hand
	result game.Result
}

func (c cutShort) Result() (game.Result, bool) { return c.result, true }
func (cutShort) Prompt(int) game.Prompt        { return game.Prompt{} }
func (cutShort) Hold() time.Duration           { return 0 }

// ownHand returns the game's current hand, without the cutShort wrapper.
func (t *Table) ownHand() game.Hand {
	if c, is := t.play.(cutShort); is {
		return c.Hand
	}
	return t.play
}

// endHand scores the open hand if it has a result or was cut short. It does nothing while the hand's script has yet to answer.
func (t *Table) endHand() {
	if t.phase != tablepb.Phase_PLAYING || !t.handOver() {
		return
	}
	round := t.results.standing()
	if g, risky := t.game.(game.Risky); risky && t.cause.Seats != nil {
		round.Penalty = int64(g.Risk(t.rules))
	}
	o, result, err := t.conclusion(round)
	if errors.Is(err, script.ErrPending) {
		t.clock.Stop()
		return
	}
	if err != nil {
		t.meter.voidIfExceeded(err)
		broken("result: %v", game.Errorf(wirepb.Code_INTERNAL, "%v", err))
	}
	t.cause = ending.Cause{}
	if o.Reason == game.ByAbort {
		t.results.keepFinalView(t.play)
		t.void("") // no fault, so there is nothing to report
		return
	}
	if o.Cut {
		if t.opened.GetJson() {
			o.Result.Summary = t.play.View(game.Public)
		}
		t.play = cutShort{t.ownHand(), o.Result}
	}
	t.meter.limit("the summary", len(o.Result.Summary), budget.View)
	t.clock.Stop()
	t.resume()
	t.noteEnding(&o, result)
	t.offers.reset()
	t.settleHand(&o)
	t.next, t.clock.timerDue = o.Result.NextDealer, 0
	if t.hand < t.finalHand() {
		t.phase = tablepb.Phase_BETWEEN
		t.clock.arm(t.timing.GetIntermissionMs())
		return
	}
	t.results.judgeQuitters(&o, result)
	t.results.placeForRatings(&o, result)
	t.phase = tablepb.Phase_SETTLING
}

// noteEnding records what an ended hand contributes to the next hand, or to the round's conclusion.
func (t *Table) noteEnding(o *ending.Outcome, result game.Result) {
	if o.Conceded {
		t.lastHand = t.hand
	}
	if !t.policy.FullContract {
		return
	}
	t.results.ending = wirepb.Ending_ENDING_PLAYED
	if o.Result.TimedOut {
		t.results.ending = wirepb.Ending_ENDING_TIMEOUT
	}
	for _, i := range o.Resigned { // in a game without a bot, a resigned seat loses by timing out; report that as a resignation
		forfeited := o.Result.TimedOut && o.Earned[i] == slices.Min(o.Earned)
		if o.Conceded || forfeited {
			t.results.ending = wirepb.Ending_ENDING_RESIGNATION
		}
	}
	if t.remember(o.Result) {
		t.lastHand = t.hand
	}
	t.results.judgeConduct(o, result)
	for _, s := range t.seats {
		s.part.movedIn, s.part.overdue = 0, false
	}
	t.results.unrated = t.results.unrated || o.Result.Unrated && !t.results.staysRated()
	if t.hand >= t.finalHand() {
		t.results.keepFinalView(t.play)
	}
	if !t.policy.FairResults {
		return
	}
	for i, s := range t.seats {
		s.fined = s.fined || o.Fines(i)
	}
	t.results.judgeLate(o)
}

// settleHand adds a hand to the totals and announces it. Its result and its record become a pending settlement.
func (t *Table) settleHand(o *ending.Outcome) {
	scores := t.results.staked(o.Earned)
	for i, s := range t.seats {
		s.total += scores[i]
	}
	t.results.fixPlaces(o)
	ended := &wirepb.HandEnded{Hand: t.hand, Scores: scores, Totals: t.seats.totals(), Game: o.Result.Summary, Ranks: t.results.ranks(o.Result), Drawn: t.offers.drawn}
	t.events.broadcast(&wirepb.TableEvent{Body: &wirepb.TableEvent_HandEnded{HandEnded: ended}})
	t.match.keepPrevious(ended, t.play)
	for _, s := range t.members {
		s.stream.handEnd = s.stream.last()
	}
	t.pending.list = append(t.pending.list, t.newPending(scores, t.inventories.changes(o.Result)))
	t.inventories.update(o.Result)
	t.cmd.room--
}
