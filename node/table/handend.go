package table

import (
	"errors"
	"slices"
	"time"

	"teahouse/node/table/internal/clock"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/base/planted"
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

// cutHandShortAgain repeats cutHandShort for a hand that has been restored from a snapshot.
func (t *Table) cutHandShortAgain() {
	if t.cause.Reason != "" && t.Waiting() && !t.handOver() {
		t.play = cutShort{Hand: t.play}
	}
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

// standing describes the round to package ending. It calls no code of the game.
func (t *Table) standing() ending.Round {
	r := ending.Round{
		Scoring: game.Scoring(t.scoring), Seats: make([]ending.Seat, len(t.seats)), Dealer: t.dealer, Carried: t.memory.carried,
		Resumes: t.memory.resignedIn == t.hand, Legacy: !t.policy.Endings, Ranking: convert[int](t.fixedPlaces),
	}
	for i, s := range t.seats {
		inOpenHand := s.Finished == t.hand && t.phase == tablepb.Phase_PLAYING
		r.Seats[i] = ending.Seat{
			Team: int(s.team), Total: s.total / int64(max(t.stake, 1)),
			Resigned: int(s.Resigned), Finished: int(s.finishedOrder), Retired: s.Finished != 0 && !inOpenHand, Fined: s.fined,
		}
	}
	return r
}

// decided reports whether at most one seat or team is left in the round.
func (t *Table) decided() bool { return t.standing().Decided() }

// endHand scores the open hand if it has a result or was cut short. It does nothing while the hand's script has yet to answer.
func (t *Table) endHand() {
	if t.phase != tablepb.Phase_PLAYING || !t.handOver() {
		return
	}
	round := t.standing()
	if g, risky := t.game.(game.Risky); risky && t.cause.Seats != nil {
		round.Penalty = int64(g.Risk(t.rules))
	}
	o, err := t.conclusion(round)
	if errors.Is(err, script.ErrPending) {
		t.clock.Stop()
		return
	}
	if err != nil {
		t.voidIfExceeded(err)
		broken("result: %v", game.Errorf(wirepb.Code_INTERNAL, "%v", err))
	}
	t.cause = ending.Cause{}
	if o.Reason == game.ByAbort {
		t.voidAborted()
		return
	}
	if o.Cut {
		if t.opened.GetJson() {
			o.Result.Summary = t.play.View(game.Public)
		}
		t.play = cutShort{t.ownHand(), o.Result}
	}
	t.limit("the summary", len(o.Result.Summary), budget.View)
	t.clock.Stop()
	t.resume()
	t.noteEnding(&o)
	t.resetOffers()
	t.settleHand(&o)
	t.next, t.timerDue = o.Result.NextDealer, 0
	cutShortByPlant := t.clock.Deserted && planted.Is(planted.DesertedCutShort)
	if t.hand < t.finalHand() && !cutShortByPlant {
		t.phase = tablepb.Phase_BETWEEN
		t.arm(t.timing.GetIntermissionMs())
		return
	}
	t.judgeQuitters(&o)
	t.placeForRatings(&o)
	t.phase = tablepb.Phase_SETTLING
}

// noteEnding records what an ended hand contributes to the next hand, or to the round's conclusion.
func (t *Table) noteEnding(o *ending.Outcome) {
	if o.Conceded {
		t.lastHand = t.hand
	}
	if !t.policy.FullContract {
		return
	}
	t.ending = wirepb.Ending_ENDING_PLAYED
	if o.Result.TimedOut {
		t.ending = wirepb.Ending_ENDING_TIMEOUT
	}
	for _, i := range o.Resigned { // in a game without a bot, a resigned seat loses by timing out; report that as a resignation
		forfeited := o.Result.TimedOut && o.Earned[i] == slices.Min(o.Earned)
		if o.Conceded || forfeited {
			t.ending = wirepb.Ending_ENDING_RESIGNATION
		}
	}
	if t.remember(o.Result) {
		t.lastHand = t.hand
	}
	t.judgeConduct(o)
	t.unrated = t.unrated || o.Result.Unrated && !t.staysRated()
	if t.hand >= t.finalHand() {
		t.keepFinalView()
	}
	if !t.policy.FairResults {
		return
	}
	for i, s := range t.seats {
		s.fined = s.fined || o.Fines(i)
	}
	t.judgeLate(o)
}

// settleHand adds a hand to the totals and announces it. Its result and its record become a pending settlement.
func (t *Table) settleHand(o *ending.Outcome) {
	scores := t.staked(o.Earned)
	for i, s := range t.seats {
		s.total += scores[i]
	}
	t.fixPlaces(o)
	ended := &wirepb.HandEnded{Hand: t.hand, Scores: scores, Totals: t.totals(), Game: o.Result.Summary, Ranks: t.ranks(o.Result), Drawn: t.offers.drawn}
	t.broadcast(&wirepb.TableEvent{Body: &wirepb.TableEvent_HandEnded{HandEnded: ended}})
	t.keepPrevious(ended)
	for _, s := range t.members {
		s.stream.handEnd = s.stream.last()
	}
	t.pending = append(t.pending, t.newPending(scores, t.inventoryChanges(o.Result)))
	t.updateInventories(o.Result)
	t.cmd.room--
}

// fixPlaces keeps the places of an outcome if the totals alone may not give them. An open table changes its seats, so it keeps only
// those that the rules give after its last hand.
func (t *Table) fixPlaces(o *ending.Outcome) {
	ignoresScores := o.Conceded && t.policy.Endings
	fixed := o.Ranked || ignoresScores
	if t.roster != nil {
		fixed = o.Ranked && t.hand >= t.finalHand()
	}
	t.fixedPlaces = nil
	if fixed {
		t.fixedPlaces = convert[uint32](o.Places)
	}
}
