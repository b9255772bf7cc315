package poker

import (
	"math/rand/v2"
	"slices"
)

// choose raises with strong cards, calls with fair ones and now and then with any, and otherwise checks or folds.
func choose(v view, moves []string, rng *rand.Rand) string {
	stay := 0 // the index of check or call; raises follow it
	if moves[0] == fold {
		stay = 1
	}
	raises := moves[stay+1:]
	switch gain := advantage(v); {
	case gain >= 2 && len(raises) > 0 && rng.IntN(2) == 0:
		return raises[rng.IntN(min(len(raises), 3))]
	case gain >= 1 || rng.IntN(4) == 0:
		return moves[stay]
	}
	return moves[0]
}

// advantage rates a seat's own cards: 0 is weak, and 2 or more is strong.
func advantage(v view) int {
	own := best(slices.Concat(v.Cards, v.Board))
	switch {
	case len(v.Board) > 0:
		return own[0] - best(v.Board)[0]
	case own[0] == pair:
		return 2
	case own[1] >= ten:
		return 1
	}
	return 0
}
