package turns

import (
	"cmp"
	"errors"
	"math"
	"slices"
	"time"

	"teahouse/pkg/game"
)

// ErrForfeit means that the rules have no answer for a seat that has run out of time.
var ErrForfeit = errors.New("the game has no bot for this prompt")

// Forfeits records the seats that have left a hand. The JSON tags are those of a typed game's snapshot.
type Forfeits struct {
	Out      Seats `json:"out,omitempty"`      // have forfeited by a timeout
	Last     Seats `json:"last,omitempty"`     // of those, the ones that did so in the latest step
	Resigned Seats `json:"resigned,omitempty"` // the rules have been told of their resignation
	Spared   Seats `json:"spared,omitempty"`   // auto-play has had no answer for them since their last move
}

// AfterMove returns the record after a seat's move.
func (f Forfeits) AfterMove(seat int) Forfeits {
	f.Spared &^= SeatsOf(seat)
	return f.Later()
}

// Later returns the record after any step without a forfeit.
func (f Forfeits) Later() Forfeits {
	f.Last = 0
	return f
}

// AfterResigning returns the record after the rules have been told of a seat's resignation.
func (f Forfeits) AfterResigning(seat int) Forfeits {
	f.Resigned |= SeatsOf(seat)
	return f.Later()
}

// Call applies an action of a seat to the state behind a frame, and returns the checked frame of the new state.
type Call func(at *Frame, seat int) (Frame, error)

// Referee decides the timeouts and forfeits of one hand.
type Referee struct {
	Scoring     game.Scoring
	Lineup      Lineup
	TimeoutFunc bool          // the game has a timeout function
	Limit       time.Duration // the game's own, for a prompt
}

// losesOnTime reports whether a seat forfeits at the deadline of a prompt without terms. If the table has given no rule, that is so
// in a game that declares a chess clock and no timeout function.
func (r Referee) losesOnTime() bool {
	if r.Lineup.Late != "" {
		return r.Lineup.Late == game.LateForfeit
	}
	return r.Lineup.Players != nil && r.Limit == 0 && !r.TimeoutFunc
}

// Timeouts returns the frame after several seats have run out of time together. The caller shuffles late, so that the
// order of seats decides nothing. timeout may return ErrForfeit. resign is nil if the game has no such function.
//
// early is set for auto-play, which acts before the deadline. A seat that would forfeit, or lose the hand by the timeout
// function, is then spared once; see Spares.
func (r Referee) Timeouts(f Frame, late []int, early bool, timeout, resign Call) (Frame, error) {
	forfeits, open := f.Forfeits, SeatsOf(late...)
	declared := r.Lineup.Players != nil
	var out Seats
	for _, seat := range late {
		if !open.Has(seat) { // an earlier timeout has replaced its prompt
			continue
		}
		if !early && r.losesOnTime() && f.Seats[seat].Terms == (Terms{}) {
			out |= SeatsOf(seat)
			continue
		}
		next, err := timeout(&f, seat)
		if err == nil && declared && early && r.TimeoutFunc && !forfeits.Spared.Has(seat) && r.loses(next.Scores, seat) {
			err = ErrForfeit
		}
		if errors.Is(err, ErrForfeit) {
			out |= SeatsOf(seat)
			continue
		} else if err != nil {
			return f, err
		}
		open &= next.unchanged(&f)
		f, forfeits = next, forfeits.AfterMove(seat)
	}
	if early && declared {
		out, forfeits.Spared = out&forfeits.Spared, forfeits.Spared|out
	}
	if out != 0 {
		forfeits.Out, forfeits.Last = forfeits.Out|out, out
	}
	for _, seat := range late {
		if resign == nil || !(out &^ forfeits.Resigned).Has(seat) || f.Scores != nil || r.decided(forfeits.Out) {
			continue
		}
		var err error
		if f, err = resign(&f, seat); err != nil {
			return f, err
		}
	}
	return r.Settle(f, forfeits), nil
}

// Spares reports whether Timeouts has spared a seat in the step from before. The caller must then keep the earlier state.
func (f *Frame) Spares(before *Frame) bool { return f.Spared&^before.Spared != 0 }

// loses reports whether there is a result, and it has another seat ahead of this one.
func (r Referee) loses(scores []int64, seat int) bool {
	if scores == nil {
		return false
	}
	earned, err := r.Scoring.Earned(scores)
	return err == nil && earned[seat] < slices.Max(earned)
}

func (r Referee) all() Seats { return 1<<len(r.Lineup.Players) - 1 }

// beaten returns the seats of the teams that have no seat left.
func (r Referee) beaten(out Seats) Seats { return r.all() &^ r.Lineup.teammates(r.all()&^out) }

// decided reports whether forfeits have left no contest. Below cluster level 11 the first forfeit ends the hand.
func (r Referee) decided(out Seats) bool {
	left := r.all() &^ r.beaten(out)
	return left == 0 || left != r.all() && r.Lineup.teammates(left&-left) == left
}

// Settle applies the forfeits so far to a frame that the rules have returned. Seats that are out get no prompts and are
// placed last. The hand ends early if no contest is left, or if it cannot continue without them.
func (r Referee) Settle(f Frame, forfeits Forfeits) Frame {
	if !r.Lineup.Remembers() {
		f.Finished, f.NoIncrement = 0, false
	}
	out := forfeits.Out
	if f.Forfeits = forfeits; out == 0 {
		return f
	}
	if f.Scores != nil {
		if r.Lineup.teammates(out) == out && out != r.all() { // otherwise the result of the team stands
			f.Scores = r.placeLast(f.Scores, out)
		}
		return f
	}
	f.Seats = slices.Clone(f.Seats)
	for _, seat := range out.List() {
		f.Seats[seat] = Seat{View: f.Seats[seat].View}
	}
	switch earlier := r.beaten(out &^ forfeits.Last); {
	case r.Lineup.Players == nil:
		r.end(&f, out)
	case out == r.all() && earlier != 0:
		r.end(&f, earlier)
	case r.decided(out):
		r.end(&f, r.beaten(out))
	case !f.hasDeadline():
		r.end(&f, r.Lineup.teammates(out))
	}
	return f
}

// end ends the hand against the seats in lost.
func (r Referee) end(f *Frame, lost Seats) {
	marks := make([]bool, len(f.Seats))
	for seat, s := range f.Seats {
		marks[seat], f.Seats[seat] = lost.Has(seat), Seat{View: s.View}
	}
	f.Phase, f.Scores, f.Last = Phase{}, r.Scoring.Forfeit(marks, 1), cmp.Or(f.Last, f.Out)
	f.CutShort = true
}

// placeLast returns scores in which the seats in out are behind all others, which keep their order.
func (r Referee) placeLast(scores []int64, out Seats) []int64 {
	gone, others := out.List(), (r.all() &^ out).List()
	bestGone, worstGone, worstOther := int64(math.MinInt64), int64(math.MaxInt64), int64(math.MaxInt64)
	for _, seat := range gone {
		bestGone, worstGone = max(bestGone, scores[seat]), min(worstGone, scores[seat])
	}
	for _, seat := range others {
		worstOther = min(worstOther, scores[seat])
	}
	placed := slices.Clone(scores)
	for seat, score := range scores {
		switch {
		case r.Scoring == game.Ranks:
			placed[seat] = 1
			for _, other := range others {
				if out.Has(seat) || scores[other] < score {
					placed[seat]++
				}
			}
		case r.Scoring == game.Points && out.Has(seat):
			placed[seat] = max(min(worstGone, worstOther-1), -game.MaxPoints)
		case r.Scoring == game.ZeroSum && bestGone >= worstOther:
			penalty := (bestGone-worstOther)/int64(len(scores)) + 1 // that each seat in out pays to each other
			if placed[seat] += penalty * int64(len(gone)); out.Has(seat) {
				placed[seat] = score - penalty*int64(len(others))
			}
		}
	}
	return placed
}
