package script

import (
	"teahouse/pkg/game"
	"teahouse/pkg/game/internal/turns"
)

// A table created below cluster level 18 cannot make a seat forfeit for a failure of its script, so its tasks go on without two more calls.

// forgivesEnding is forgives for the conclusion of a hand, which must have been ended by a player who has given up.
func (r *run) forgivesEnding(e game.Ending, err error) bool {
	return r.Level17 && (e.Reason == game.ByResignation || e.Reason == game.ByDeparture) && r.forgives(err)
}

// withStandIn returns a timeout that calls standIn after a failure.
func (r *run) withStandIn(timeout turns.Call) turns.Call {
	return func(at *turns.Frame, seat int) (turns.Frame, error) {
		f, err := timeout(at, seat)
		if r.Level17 && r.forgives(err) {
			f, _, err = r.standIn(err)
		}
		return f, err
	}
}
