package state

import (
	"slices"

	"teahouse/pkg/wire/wirepb"
)

// tooPoor refuses a stake that the player's points do not cover. If these are not known, because the database was away, he
// may play for the lowest stake.
func (s *State) tooPoor(key queueKey, points *int64) (Result, bool) {
	lowest := s.floor(key)
	if lowest == 0 {
		return Result{}, false
	}
	q := s.queueSettings(key.name)
	floor := uint64(mode(q, key.mode).GetFloor()) * uint64(key.stake)
	switch {
	case points == nil:
		return Result{Code: wirepb.Code_UNAVAILABLE}, floor > lowest
	case *points < int64(floor):
		return Result{Code: wirepb.Code_POINTS_LOW, Floor: floor, Points: *points}, true
	}
	return Result{}, false
}

// floor is what the lowest stake of such tables takes; 0 = nothing.
func (s *State) floor(key queueKey) uint64 {
	q := s.queueSettings(key.name)
	if len(q.GetStakes()) == 0 {
		return 0
	}
	return uint64(mode(q, key.mode).GetFloor()) * uint64(slices.Min(q.GetStakes()))
}
