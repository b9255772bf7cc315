package table

import "teahouse/pkg/game"

// staked converts what the seats have earned into points.
func (t *Table) staked(earned []int64) []int64 {
	points := make([]int64, len(earned))
	for i, e := range earned {
		points[i] = e * int64(t.stake)
	}
	return points
}

// ranks returns the ranks in a valid result; nil unless the game is scored by ranks.
func (t *Table) ranks(r game.Result) []uint32 {
	if game.Scoring(t.scoring) != game.Ranks {
		return nil
	}
	return convert[uint32](r.Scores)
}

// places returns the places in the round by seat, from 1. Unless the rules have given them, it is nil for a zero-sum round without
// teams or resignations, whose events must stay those of earlier cluster levels, and at an open table, whose players have not played
// the same hands.
func (t *Table) places() []uint32 {
	if t.fixedPlaces != nil || t.roster != nil {
		return t.fixedPlaces
	}
	if t.scoring == "" && t.resignations() == 0 && t.seats[0].team == 0 {
		return nil
	}
	return t.allPlaces()
}

// allPlaces is like places, but never returns nil for a round with seats.
func (t *Table) allPlaces() []uint32 {
	if t.fixedPlaces != nil {
		return t.fixedPlaces
	}
	return convert[uint32](t.standing().Places())
}

// convert converts a slice to another integer type. The values must fit.
func convert[To, From int | int64 | uint32](from []From) (to []To) {
	for _, n := range from {
		to = append(to, To(n))
	}
	return to
}
