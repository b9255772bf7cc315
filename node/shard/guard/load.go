package guard

import (
	"cmp"

	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
)

// Load returns the hand's budget.Load, and a *budget.Exceeded if its snapshot or a view is above the limit.
func (h *hand) Load(seats int) (int, error) {
	if typed, is := h.inner.(interface{ Load() int }); is && h.hung == nil {
		return typed.Load(), nil // a typed hand never exceeds a limit
	}
	state, view := len(h.Snapshot()), 0
	for seat := game.Public; seat < seats; seat++ {
		view = max(view, len(h.View(seat)))
	}
	scaled := int(int64(state) * budget.State / budget.RawState)
	return budget.Load(scaled, view), cmp.Or(budget.Check("the hand's snapshot", state, budget.RawState), budget.Check("a view", view, budget.View))
}
