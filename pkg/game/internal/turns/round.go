package turns

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"

	"teahouse/pkg/base/utf8json"
	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
)

// Round is what a hand knows of its round. It is zero at a table that was created below cluster level 12.
type Round struct {
	Number    int             `json:"hand,omitempty"`
	Totals    []int64         `json:"totals,omitempty"` // by seat, before the hand; nil = all 0
	Carried   json.RawMessage `json:"carried,omitempty"`
	OpenSeats bool            `json:"open_seats,omitempty"`
	Endings   bool            `json:"endings,omitempty"` // the table was created at cluster level 13 or later; see game.Setup.Endings

	StrictMoves bool `json:"strict_moves,omitempty"` // as in game.Setup
}

func newRound(s game.Setup, seats int) (Round, error) {
	if s.Hand == 0 {
		return Round{OpenSeats: s.OpenSeats}, nil // a setup without a hand number, such as the one that Validate gets
	}
	r := Round{Number: s.Hand, Totals: s.Totals, Carried: s.Carried, OpenSeats: s.OpenSeats, Endings: s.Endings, StrictMoves: s.StrictMoves}
	if !r.Fits(seats) {
		return r, fmt.Errorf("%d totals for %d seats", len(s.Totals), seats)
	}
	return r, nil
}

// Fits reports whether the round can belong to a hand with so many seats.
func (r Round) Fits(seats int) bool { return r.Totals == nil || len(r.Totals) == seats }

// Remembers reports whether the table supports totals, finished seats, turns and moves without an increment, as it does from
// cluster level 12 on.
func (r Round) Remembers() bool { return r.Number > 0 }

// TotalsBefore returns a copy of the totals, with a value for each seat.
func (r Round) TotalsBefore(seats int) []int64 {
	totals := make([]int64, seats)
	copy(totals, r.Totals)
	return totals
}

// NewTurns returns Hand.Turns for a new hand.
func (r Round) NewTurns(seats int) []uint32 {
	if !r.Remembers() {
		return nil
	}
	return make([]uint32, seats)
}

// Conclusion is what a hand that is over means for its round.
type Conclusion struct {
	Carry     []byte // JSON; nil = none
	EndsRound bool
}

// Conclude sets the Conclusion of a frame from Settle that has scores. It calls ask with the round's totals, including those scores. If
// the frame is CutShort, the previous carried value stays, whatever ask returns.
func (r Referee) Conclude(f *Frame, ask func(totals []int64) (Conclusion, error)) error {
	if f.Scores == nil || !r.Lineup.Remembers() {
		return nil
	}
	totals, err := r.Scoring.Earned(f.Scores)
	if err != nil {
		return err
	}
	for seat, before := range r.Lineup.Totals {
		totals[seat] += before
	}
	c, err := ask(totals)
	if err != nil {
		return err
	}
	if f.CutShort {
		c.Carry = r.Lineup.Carried
	}
	c.Carry = StoredCarry(c.Carry)
	f.Conclusion = c
	return CheckCarry(c.Carry)
}

// StoredCarry returns a carried value in the form that a table keeps.
func StoredCarry(carry []byte) []byte {
	if len(carry) == 0 || bytes.Equal(carry, []byte("null")) {
		return nil
	}
	return utf8json.Unescape(carry)
}

// AsksAfter reports whether the roundOver function of a game without afterHand must still be called after this ending. The hand
// has already called it if the rules ended the hand. Of the endings that the table imposes, only a draw lets the round continue.
func (r Round) AsksAfter(e game.Ending) bool { return r.Endings && e.Reason == game.ByDraw }

// CheckCarry checks the size of a carried value.
func CheckCarry(carry []byte) error {
	return budget.Check("the carried value", len(carry), budget.Carry)
}

// Finished implements game.Finisher.
func (h *Hand) Finished(seat int) bool { return seat >= 0 && h.Frame.Finished.Has(seat) }

// FinishedInFrame equals Finished. Its presence tells the node that the answer runs no game code, so the call after every step needs
// no time limit.
func (h *Hand) FinishedInFrame(seat int) bool { return h.Finished(seat) }

// Clone returns a hand that Advance can change without affecting h.
func (h *Hand) Clone() Hand {
	clone := *h
	clone.Serials, clone.Turns = slices.Clone(h.Serials), slices.Clone(h.Turns)
	return clone
}
