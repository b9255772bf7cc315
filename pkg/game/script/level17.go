package script

import (
	"errors"

	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/game/internal/turns"
)

// A table created below cluster level 18 does not know Result.Forfeits, so its tasks handle the failures for which a seat is to blame.

// skipsEnding reports whether the task goes on without the failed conclusion of a hand that a player has given up.
func (r *run) skipsEnding(e game.Ending, err error) bool {
	return r.Level17 && (e.Reason == game.ByResignation || e.Reason == game.ByDeparture) && r.survives(err)
}

// resign returns the frame after the script's reaction to a resignation. That is at if an old table goes on without the reaction.
func (r *run) resign(at *turns.Frame) (turns.Frame, error) {
	f, err := r.position(Resign, nil)
	if r.Level17 && r.survives(err) {
		return *at, nil
	}
	return f, err
}

// forfeitsAtOldTable reports whether a seat loses on time because its timeout has failed with err.
func (r *run) forfeitsAtOldTable(err error) bool {
	_, large := errors.AsType[*budget.Exceeded](err)
	return r.Level17 && !large && r.survives(err)
}
