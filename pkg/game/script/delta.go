package script

import (
	"teahouse/pkg/game/budget"
	"teahouse/pkg/game/delta"
)

// Frames and states are logged as deltas, so that a small move takes few bytes in a large game.

func diff(old, now []byte) []byte { return delta.Diff(old, now) }

func patch(old, changes []byte) ([]byte, error) { return delta.Patch(old, changes, maxFrame) }

// StateDelta encodes a Result's state as a delta against the state that the task started from.
func (t *Task) StateDelta(state []byte) []byte { return diff(t.request.State, state) }

// NextState is the inverse of Task.StateDelta, for a task of the hand's current revision.
func (h *Hand) NextState(changes []byte) ([]byte, error) {
	return delta.Patch(h.state, changes, budget.State+1+budget.Carry) // a hand's last state may include a newline and the carried value
}
