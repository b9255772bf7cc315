package game

import "fmt"

// Scoring says what the scores of a Result mean. Ratings follow from the places in a round under every scoring.
type Scoring string

const (
	// ZeroSum scores are won from the other seats, and change the players' balances.
	ZeroSum Scoring = "zero_sum"
	// Points are any numbers, and more is better. They leave balances alone.
	Points Scoring = "points"
	// Ranks are places from 1 (best) to the number of seats, and seats may share one. A seat earns a point for each
	// seat that is ranked lower.
	Ranks Scoring = "ranks"
)

// Wire returns the scoring's name in the client protocol, where ZeroSum is empty.
func (s Scoring) Wire() string {
	if s == ZeroSum {
		return ""
	}
	return string(s)
}

// MaxPoints bounds the magnitude of a score under Points, so that totals cannot overflow.
const MaxPoints = 1_000_000_000

// Earned checks the scores of a Result and returns the points that they earn, by seat.
func (s Scoring) Earned(scores []int64) ([]int64, error) {
	earned := make([]int64, len(scores))
	var sum int64
	for seat, score := range scores {
		earned[seat] = score
		sum += score
		switch {
		case s == Points && (score < -MaxPoints || score > MaxPoints):
			return nil, fmt.Errorf("seat %d scores %d points, and the limit is ±%d", seat, score, MaxPoints)
		case s == Ranks && (score < 1 || score > int64(len(scores))):
			return nil, fmt.Errorf("seat %d has rank %d, want 1 to %d", seat, score, len(scores))
		case s == Ranks:
			earned[seat] = 0
			for _, other := range scores {
				if other > score {
					earned[seat]++
				}
			}
		}
	}
	if s != Points && s != Ranks && sum != 0 {
		return nil, fmt.Errorf("the scores %v sum to %d", scores, sum)
	}
	return earned, nil
}

// Forfeit returns the scores of a hand that is cut short because the seats marked in lost gave it up. Under ZeroSum
// each of them pays penalty to every other seat; under Points the others get one point.
func (s Scoring) Forfeit(lost []bool, penalty int64) []int64 {
	var losers int64
	for _, l := range lost {
		if l {
			losers++
		}
	}
	winners := int64(len(lost)) - losers
	win, lose := penalty*losers, -penalty*winners
	switch s {
	case Points:
		win, lose = 1, 0
	case Ranks:
		win, lose = 1, winners+1
	}
	scores := make([]int64, len(lost))
	for seat, l := range lost {
		if scores[seat] = win; l {
			scores[seat] = lose
		}
	}
	return scores
}
