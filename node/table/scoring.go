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

// places returns the places in the round by seat, from 1. The seats of a team share the place of their mean total. Resigned
// seats come last, the first to resign at the very end. It is nil for a zero-sum round without teams or resignations, whose
// events must stay those of earlier cluster levels, and at an open table, whose players have not played the same hands.
func (t *Table) places() []uint32 {
	if t.roster != nil {
		return nil
	}
	if t.scoring == "" && t.resignations() == 0 && t.seats[0].team == 0 {
		return nil
	}
	return t.allPlaces()
}

// allPlaces is places for any round.
func (t *Table) allPlaces() []uint32 {
	all := make([]rank, len(t.seats))
	for i, s := range t.seats {
		all[i] = t.rank(s)
	}
	places := make([]uint32, len(t.seats))
	for i, own := range all {
		places[i] = 1
		for _, other := range all {
			if cmp.Or(cmp.Compare(other.lasted, own.lasted), cmp.Compare(other.total*own.seats, own.total*other.seats)) > 0 {
				places[i]++
			}
		}
	}
	return places
}

// rank orders the seats of a round.
type rank struct {
	lasted       uint32 // rises with the time of a resignation
	total, seats int64  // of the seat's team
}

// rank returns a seat's rank. A team that has resigned as a whole lasted as long as its last seat.
func (t *Table) rank(s *seat) (st rank) {
	const stayed = game.MaxSeats + 1
	for _, mate := range t.seats {
		if mate == s || s.team != 0 && mate.team == s.team {
			st = rank{max(st.lasted, cmp.Or(mate.Resigned, stayed)), st.total + mate.total, st.seats + 1}
		}
	}
	if st.lasted == stayed && s.Resigned != 0 {
		st.lasted = s.Resigned
	}
	return st
}
