package turns

import (
	"errors"
	"slices"
)

// NoMoves is the list of a seat that has no legal move.
const NoMoves = "[]"

// ErrBlocked is the failure of rules that wait only for seats which cannot move. A forfeit would blame a player for it.
var ErrBlocked = errors.New("the hand waits for a seat that has no legal move; list one, such as a pass, or for free input declare partial moves")

// Blocked reports whether the seat is active and has no legal move.
func (s Seat) Blocked() bool { return string(s.Moves) == NoMoves }

// ReadEmptyLists removes the empty lists from a frame that the rules have returned, if they allow any move: in a game that declares
// free input, and at a table without StrictMoves.
func (r Round) ReadEmptyLists(f *Frame, freeInput bool) {
	for seat, s := range f.Seats {
		if s.Blocked() && (freeInput || !r.StrictMoves) {
			f.Seats[seat].Moves = nil
		}
	}
}

// skipBlocked closes the required prompts that cannot be answered, so that their clocks do not run, unless the hand would then have no
// deadline. An optional prompt stays, because it costs nothing and its absence would show that the seat cannot move.
func (f *Frame) skipBlocked() {
	waits := func(s Seat) bool { return s.Blocked() && !s.Optional }
	if !slices.ContainsFunc(f.Seats, waits) {
		return
	}
	rest := Frame{Seats: slices.Clone(f.Seats), Phase: f.Phase}
	for seat, s := range rest.Seats {
		if waits(s) {
			rest.Seats[seat] = Seat{View: s.View}
		}
	}
	if rest.hasDeadline() {
		f.Seats = rest.Seats
	}
}
