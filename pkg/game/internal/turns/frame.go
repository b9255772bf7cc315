// Package turns is the turn logic that typed and scripted games share: prompts, phases, events, timeouts and forfeits.
// It sees a game only as a series of frames:
//
//	step, renewed := hand.Advance(frame, turns.SeatsOf(mover), false)
//
// The package is pure.
package turns

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"time"

	"teahouse/pkg/game"
)

// Limits on what the rules may return.
const (
	MaxLimit    = 24 * time.Hour
	MaxPhaseKey = 64 // bytes
)

// Frame is everything that the rules derive from a state: views, prompts, phase and scores. Its byte slices are never modified,
// because callers share them.
type Frame struct {
	Public  []byte
	Seats   []Seat
	Stage   int64
	Phase   Phase
	Scores  []int64 // nil until the hand is over
	Unrated bool
	Forfeits

	Audiences game.Audiences

	Finished    Seats
	NoIncrement bool // the move that has led to this frame earns no time
	CutShort    bool // forfeits have ended the hand, so the rules have no result for its state
	Conclusion

	Release uint64 // checksum of the files of the script that computed the frame; 0 = unknown
}

// Seat is one seat's part of a frame. An inactive seat has only a view.
type Seat struct {
	View   []byte
	Active bool
	Moves  []byte // a JSON array; nil = any move, and NoMoves = none
	Terms
}

// Terms are the conditions of a prompt.
type Terms struct {
	Limit            time.Duration // time to answer; 0 = the game's default
	Optional, Secret bool
}

// Phase is a period with one deadline for the table. The zero value means that there is none.
type Phase struct {
	Key         string
	Limit       time.Duration
	KeepPrompts bool // the start of this phase leaves the open prompts unchanged
}

// Check reports why a hand could not continue from, or end with, a frame that the rules have returned.
func (f *Frame) Check(scoring game.Scoring) error {
	if f.Scores != nil {
		if len(f.Scores) != len(f.Seats) {
			return fmt.Errorf("the result has %d scores for %d seats", len(f.Scores), len(f.Seats))
		}
		_, err := scoring.Earned(f.Scores)
		return err
	}
	for seat, s := range f.Seats {
		if s.Limit != 0 && (s.Limit < time.Millisecond || s.Limit > MaxLimit) {
			return fmt.Errorf("the prompt of seat %d has a limit of %v, want 1ms to 24h", seat, s.Limit)
		}
	}
	switch p := f.Phase; {
	case p != Phase{} && (p.Limit < time.Millisecond || p.Limit > MaxLimit):
		return fmt.Errorf("the phase has a limit of %v, want 1ms to 24h", p.Limit)
	case len(p.Key) > MaxPhaseKey:
		return fmt.Errorf("the phase's key has %d bytes, and the limit is %d", len(p.Key), MaxPhaseKey)
	case f.hasDeadline():
		return nil
	case slices.ContainsFunc(f.Seats, func(s Seat) bool { return s.Active }):
		return errors.New("all prompts are optional and there is no phase, so the hand might never end")
	}
	return errors.New("the hand is not over, and no seat is active")
}

// hasDeadline reports whether the hand continues even if no seat moves.
func (f *Frame) hasDeadline() bool {
	return f.Phase.Limit > 0 || slices.ContainsFunc(f.Seats, func(s Seat) bool { return s.Active && !s.Optional })
}

func (f *Frame) samePhase(before *Frame) bool {
	return f.Phase.Key == before.Phase.Key && (f.Phase.Limit > 0) == (before.Phase.Limit > 0)
}

// continues reports whether the seats' turns in the previous frame continue in f, because no new stage or phase has ended them.
func (f *Frame) continues(before *Frame) bool {
	phaseKeeps := f.samePhase(before) || f.Phase.KeepPrompts
	return phaseKeeps && f.Stage == before.Stage
}

// unchanged returns the seats whose prompt in before still applies.
func (f *Frame) unchanged(before *Frame) (seats Seats) {
	if !f.continues(before) {
		return 0
	}
	for seat, was := range before.Seats {
		if now := f.Seats[seat]; was.Active && now.Active && was.Terms == now.Terms && bytes.Equal(was.Moves, now.Moves) {
			seats |= SeatsOf(seat)
		}
	}
	return seats
}

// Events returns at most one event, with the views that have changed since the frame before, which is empty at the deal. A seat whose
// view is unchanged receives nothing, unless the spectators' view has changed.
func (f *Frame) Events(before *Frame) []game.Event {
	e := game.Event{Seats: make([][]byte, len(f.Seats))}
	if !bytes.Equal(f.Public, before.Public) {
		e.Public = f.Public
	}
	changed := false
	for seat, s := range f.Seats {
		if e.Public != nil || before.Seats == nil || !bytes.Equal(s.View, before.Seats[seat].View) {
			e.Seats[seat], changed = s.View, true
		}
	}
	if !changed {
		return nil
	}
	return []game.Event{e}
}
