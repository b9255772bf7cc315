package script

import (
	"bytes"
	"encoding/json"
	"slices"

	"teahouse/pkg/game/internal/turns"
)

// The value that a hand carries to the next is as private as its state, and archives hold frames but no state. So the value
// follows the last state in Result.State, after a newline, which no JSON value from a worker contains.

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

// conclude asks the worker what a frame with scores means for the round. The table's description decides what counts, because the
// table's policy follows from it.
func (r *run) conclude(f *turns.Frame) error {
	d := r.description
	if !d.Carries && !d.EndsRound {
		return nil
	}
	return r.referee.Conclude(f, func(totals []int64) (c turns.Conclusion, err error) {
		request := r.request
		request.Op, request.Move, request.Late, request.ElapsedMS = conclude, nil, nil, 0
		request.Totals, request.CutShort = encodeTotals(totals), f.CutShort
		reply, err := r.call(request)
		if err != nil {
			return c, err
		}
		if d.Carries {
			c.Carry = reply.Carry
		}
		c.EndsRound = d.EndsRound && reply.EndsRound
		return c, nil
	})
}

func encodeTotals(totals []int64) json.RawMessage {
	if totals == nil {
		return nil
	}
	encoded, _ := json.Marshal(totals) // numbers
	return encoded
}
