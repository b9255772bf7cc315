package turns

import "teahouse/pkg/game/budget"

// Load returns the budget.Load of the frame together with a state of the given size.
func (f *Frame) Load(state int) int {
	view := len(f.Public)
	for _, s := range f.Seats {
		view = max(view, len(s.View))
	}
	return budget.Load(state, view)
}
