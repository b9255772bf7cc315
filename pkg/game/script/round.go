package script

import (
	"bytes"
	"encoding/json"
	"errors"
	"slices"

	"teahouse/pkg/game"
	"teahouse/pkg/game/internal/turns"
)

// withCarry appends the value that a hand passes to the next to its last state, after a newline, which no JSON value from a worker
// contains. The value is as private as the state, so it must not be in the frame, which archives hold.

func withCarry(state, carry []byte) []byte {
	if carry == nil {
		return state
	}
	return slices.Concat(state, []byte("\n"), carry)
}

// splitState is the inverse of withCarry.
func (h *Hand) splitState() (state, carry []byte) {
	if h.turn.Frame.Scores == nil || !h.g.description.Carries {
		return h.state, nil
	}
	state, carry, _ = bytes.Cut(h.state, []byte("\n"))
	return state, carry
}

// State returns the script's state, or nil in a replay. It must not be modified.
func (h *Hand) State() []byte {
	state, _ := h.splitState()
	return state
}

// Finished implements game.Finisher. No seat is finished before the setup is installed.
func (h *Hand) Finished(seat int) bool { return h.turn.Finished(seat) }

// ErrPending is the error of Hand.Conclude until the worker's answer is installed.
var ErrPending = errors.New("script: the conclusion is pending")

// Conclude implements game.Concluder. If the script has to be asked, that replaces all other pending actions, and the caller repeats
// the call after Install.
func (h *Hand) Conclude(e game.Ending) (game.Conclusion, error) {
	d := &h.g.description
	asksRoundOver := d.EndsRound && h.lineup.AsksAfter(e)
	if asks := d.AfterHand || asksRoundOver; !asks || h.raw == nil {
		return game.Conclusion{}, errors.ErrUnsupported
	}
	if h.concluding() {
		return game.Conclusion{}, ErrPending
	}
	ending, _ := json.Marshal(e)                              // cannot fail: it holds only numbers and a constant
	if h.conclusion != nil && bytes.Equal(ending, h.ending) { // the ending differs if a player has resigned meanwhile
		return *h.conclusion, nil
	}
	h.ending, h.conclusion, h.pending = ending, nil, []pending{{Action: Action{Op: Conclude}}}
	h.revision++ // invalidate the results of earlier tasks
	return game.Conclusion{}, ErrPending
}

func (h *Hand) concluding() bool { return len(h.pending) > 0 && h.pending[0].Op == Conclude }

// verdict is the public part of a conclusion, as the log and archives hold it.
type verdict struct {
	EndsRound bool    `json:"ends_round,omitempty"`
	Places    []int64 `json:"places,omitempty"`
}

// answerEnding runs a Conclude action. The result's Delta is a verdict, and its State has the carried value and the inventory changes.
func (r *run) answerEnding() (Result, error) {
	var e game.Ending
	if err := json.Unmarshal(r.request.Ending, &e); err != nil {
		return Result{}, errDamaged
	}
	request := r.request
	request.Totals, request.CutShort = encodeTotals(e.Totals), r.frame.Scores == nil
	reply, err := r.call(request)
	// Without afterHand, this call is roundOver after a draw. A script written for release 0.5.0 may fail there because the hand has
	// no result, so ignore the failure and continue the round.
	afterDraw := errors.Is(err, ErrFailed) && !r.description.AfterHand
	if afterDraw || r.skipsEnding(e, err) {
		reply, err = &Reply{}, nil
	}
	if err != nil {
		return Result{}, err
	}
	v := verdict{EndsRound: reply.EndsRound}
	var carry []byte
	if r.description.AfterHand {
		v.Places, carry = reply.Places, turns.StoredCarry(reply.Carry)
	}
	if r.description.Inventory == nil { // the script may have gained inventories since the table began
		reply.Changes = nil
	}
	encoded, err := json.Marshal(v)
	return Result{Delta: encoded, State: withChanges(carry, reply.Changes)}, err
}

func (h *Hand) installConclusion(encoded, private []byte) error {
	var v verdict
	carry, changes, err := splitChanges(private)
	if err != nil || json.Unmarshal(encoded, &v) != nil {
		return errDamaged
	}
	h.conclusion = &game.Conclusion{Carry: turns.StoredCarry(carry), EndsRound: v.EndsRound, Places: v.Places, InventoryChanges: changes}
	h.pending = nil
	h.revision++
	return nil
}

// conclude calls the script's carry and roundOver functions for a frame with scores. It uses only the answers that the table's stored
// description declares, even if the script now has more, because the table's policy was derived from that description.
func (r *run) conclude(f *turns.Frame) error {
	d := r.description
	if asks := d.Carries || d.EndsRound; !asks || d.AfterHand {
		return nil
	}
	return r.referee.Conclude(f, func(totals []int64) (c turns.Conclusion, err error) {
		request := r.request
		request.Op, request.Move, request.Late, request.ElapsedMS = Conclude, nil, nil, 0
		request.Totals, request.CutShort = encodeTotals(totals), f.CutShort
		reply, err := r.call(request)
		if err != nil {
			return c, err
		}
		if d.Carries {
			c.Carry = reply.Carry
		}
		if r.d.AfterHand && turns.StoredCarry(c.Carry) == nil { // the script has gained afterHand since the table began
			c.Carry = request.Carried
		}
		c.EndsRound = d.EndsRound && reply.EndsRound
		return c, nil
	})
}

func encodeTotals(totals []int64) json.RawMessage {
	if totals == nil {
		return nil
	}
	encoded, _ := json.Marshal(totals) // cannot fail for numbers
	return encoded
}
