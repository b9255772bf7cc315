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
	Out      Seats `json:"out,omitempty"`      // seats that have forfeited by a timeout
	Last     Seats `json:"last,omitempty"`     // the seats in Out that forfeited in the latest step
	Resigned Seats `json:"resigned,omitempty"` // seats whose resignation has been passed to the rules
	Spared   Seats `json:"spared,omitempty"`   // auto-play would have forfeited for these seats since their last move; see Timeouts
	Exempt   Seats `json:"exempt,omitempty"`   // seats that had finished before the first forfeit, and so gain nothing from one
}

// AfterMove returns f as it is after a seat's move, which lets auto-play spare that seat again.
func (f Forfeits) AfterMove(seat int) Forfeits {
	f.Spared &^= SeatsOf(seat)
	return f.Later()
}

// Later returns f as it is after a step in which no seat has forfeited.
func (f Forfeits) Later() Forfeits {
	f.Last = 0
	return f
}

// AfterResigning returns f as it is after the rules have been told of a seat's resignation.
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
	ResignFunc  bool          // the game has a resign function
	Limit       time.Duration // the game's default time limit for a prompt
}

// defers reports whether forfeits are left to the game's resign function. At an open table each player has a separate stake and
// there are no places, so the referee must neither end the hand early nor change its scores.
func (r Referee) defers() bool { return r.Lineup.Endings && r.Lineup.OpenSeats && r.ResignFunc }

// losesOnTime reports whether a seat forfeits at the deadline of an ordinary prompt, one with zero Terms. Lineup.Late decides. If that
// is empty, the seat forfeits in a game that declares a chess clock and no timeout function.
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
// function, is then spared once: it stays in the hand and is recorded in Forfeits.Spared.
func (r Referee) Timeouts(f Frame, late []int, early bool, timeout, resign Call) (Frame, error) {
	forfeits, open := f.Forfeits, SeatsOf(late...)
	declared := r.Lineup.Players != nil
	var out Seats
	for _, seat := range late {
		if !open.Has(seat) { // an earlier timeout has replaced its prompt
			continue
		}
		blocked := f.Seats[seat].Blocked()
		if !early && blocked && !r.TimeoutFunc {
			return f, ErrBlocked
		}
		if !early && !blocked && r.losesOnTime() && f.Seats[seat].Terms == (Terms{}) {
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
	if out != 0 && forfeits.Out == 0 && r.Lineup.Endings {
		forfeits.Exempt = f.Finished &^ out
	}
	if out != 0 {
		forfeits.Out, forfeits.Last = forfeits.Out|out, out
	}
	playsOn := r.defers() || !r.decided(forfeits.Out)
	for _, seat := range late {
		if resign == nil || !(out &^ forfeits.Resigned).Has(seat) || f.Scores != nil || !playsOn {
			continue
		}
		var err error
		if f, err = resign(&f, seat); err != nil {
			return f, err
		}
	}
	return r.Settle(f, forfeits), nil
}

// Spares reports whether Timeouts has waived a seat's forfeit between the frames before and f. The caller must then keep the earlier state.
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

// decided reports whether the forfeits of the seats in out have eliminated all teams, or all but one of several.
func (r Referee) decided(out Seats) bool {
	left := r.all() &^ r.beaten(out)
	return left == 0 || left != r.all() && r.Lineup.teammates(left&-left) == left
}

// Settle applies the forfeits so far to a frame that the rules have returned. Seats that are out get no prompts and are
// placed last. The hand ends early if no opponents are left, or if it cannot continue without those seats. Where the game's resign
// function handles forfeits (see defers), the rules' scores stand, and the hand ends early only if it cannot continue.
func (r Referee) Settle(f Frame, forfeits Forfeits) Frame {
	if !r.Lineup.Remembers() {
		f.Finished, f.NoIncrement = 0, false
	}
	f.skipBlocked()
	out := forfeits.Out
	if f.Forfeits = forfeits; out == 0 {
		return f
	}
	if f.Scores != nil {
		others := r.all() &^ out &^ forfeits.Exempt
		wholeTeams := r.Lineup.teammates(out) == out // if only part of a team is out, the rules' scores stand
		if wholeTeams && others != 0 && !r.defers() {
			f.Scores = r.placeBehind(f.Scores, out, others)
		}
		return f
	}
	f.Seats = slices.Clone(f.Seats)
	for _, seat := range out.List() {
		f.Seats[seat] = Seat{View: f.Seats[seat].View}
	}
	switch earlier := r.beaten(out &^ forfeits.Last); {
	case r.defers() && f.hasDeadline():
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

// end cuts the hand short, and scores it as a forfeit by the seats in lost.
func (r Referee) end(f *Frame, lost Seats) {
	marks := make([]bool, len(f.Seats))
	for seat, s := range f.Seats {
		marks[seat], f.Seats[seat] = lost.Has(seat), Seat{View: s.View}
	}
	f.Phase, f.Scores, f.Last = Phase{}, r.Scoring.Forfeit(marks, 1), cmp.Or(f.Last, f.Out)
	f.CutShort = true
}

// placeBehind returns scores in which the seats in out are behind those in ahead, which keep their order.
func (r Referee) placeBehind(scores []int64, out, ahead Seats) []int64 {
	if r.Scoring == game.Ranks {
		return rankBehind(scores, out, ahead)
	}
	gone, others := out.List(), ahead.List()
	worstGone, bestGone := scoreRange(scores, out)
	worstOther, _ := scoreRange(scores, ahead)
	penalty := (bestGone-worstOther)/int64(len(gone)+len(others)) + 1 // what each seat in out pays to each seat in ahead
	pays := r.Scoring == game.ZeroSum && bestGone >= worstOther
	placed := slices.Clone(scores)
	for seat := range scores {
		switch {
		case r.Scoring == game.Points && out.Has(seat):
			placed[seat] = max(min(worstGone, worstOther-1), -game.MaxPoints)
		case pays && out.Has(seat):
			placed[seat] -= penalty * int64(len(others))
		case pays && ahead.Has(seat):
			placed[seat] += penalty * int64(len(gone))
		}
	}
	return placed
}

// rankBehind is placeBehind for ranks. The seats in out share one.
func rankBehind(ranks []int64, out, ahead Seats) []int64 {
	_, lastGone := scoreRange(ranks, out)
	_, lastOther := scoreRange(ranks, ahead)
	doubled := make([]int64, len(ranks)) // doubling leaves room to insert a rank between two others
	for seat, rank := range ranks {
		doubled[seat] = 2 * rank
		if out.Has(seat) {
			doubled[seat] = max(2*lastGone, 2*lastOther+1)
		}
	}
	placed := make([]int64, len(ranks))
	sorted := slices.Sorted(slices.Values(doubled))
	for seat, own := range doubled {
		placed[seat] = int64(slices.Index(sorted, own) + 1)
	}
	return placed
}

// scoreRange returns the lowest and the highest score of some seats.
func scoreRange(scores []int64, of Seats) (lowest, highest int64) {
	lowest, highest = math.MaxInt64, math.MinInt64
	for _, seat := range of.List() {
		lowest, highest = min(lowest, scores[seat]), max(highest, scores[seat])
	}
	return lowest, highest
}
