package table

import (
	"cmp"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// scores converts a result's base units, or ranks, into points.
func (t *Table) scores(r game.Result) ([]int64, error) {
	if len(r.Scores) != len(t.seats) || r.NextDealer < 0 || r.NextDealer >= len(t.seats) {
		return nil, game.Errorf(wirepb.Code_INTERNAL, "%d scores, next dealer %d", len(r.Scores), r.NextDealer)
	}
	scores, err := game.Scoring(t.scoring).Earned(r.Scores)
	if err != nil {
		return nil, game.Errorf(wirepb.Code_INTERNAL, "%v", err)
	}
	for i := range scores {
		scores[i] *= int64(t.stake)
	}
	return scores, nil
}

// ranks returns those of a valid result; nil unless the game is scored by ranks.
func (t *Table) ranks(r game.Result) (ranks []uint32) {
	if game.Scoring(t.scoring) == game.Ranks {
		for _, rank := range r.Scores {
			ranks = append(ranks, uint32(rank))
		}
	}
	return ranks
}

// places returns the places in the round by seat, from 1. Resigned seats come last, the first to resign at the very end.
// It is nil for a zero-sum round without resignations, whose events must stay those of earlier cluster levels.
func (t *Table) places() []uint32 {
	if t.scoring == "" && t.resignations() == 0 {
		return nil
	}
	lasted := func(s *seat) uint32 { return cmp.Or(s.resigned, game.MaxSeats+1) }
	places := make([]uint32, len(t.seats))
	for i, s := range t.seats {
		places[i] = 1
		for _, other := range t.seats {
			if cmp.Or(cmp.Compare(lasted(other), lasted(s)), cmp.Compare(other.total, s.total)) > 0 {
				places[i]++
			}
		}
	}
	return places
}
