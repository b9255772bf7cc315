package rating

import (
	"cmp"
	"slices"
)

// A last place has no fixed cost. Behind a tie it loses one contest, behind distinct places one for each, and the most if the
// strongest side wins. A player that quits could choose among these, so quitting is rated as the worst of them.

// Last returns the rating of player i if its side is last. Neither the estimate of skill nor the certainty is higher than after any
// order of the other sides in distinct places. With one opposing side, it is an ordinary loss. teams is as in TeamRound.
func Last(before []Rating, teams []int, i int) Rating {
	f := newField(before, make([]int64, len(before)), teams)
	own := f.sides[f.sideOf[i]].weight
	others := slices.Delete(slices.Clone(f.sides), f.sideOf[i], f.sideOf[i]+1)
	slices.SortFunc(others, func(a, b side) int { return cmp.Compare(a.weight, b.weight) })
	var gain, certainty, weakest, strongest float64
	for n := range others { // the contest with n+1 opponents left, which are at least the weakest ones and at most the strongest
		weakest += others[n].weight
		strongest += others[len(others)-1-n].weight
		high, low := own/(own+weakest), own/(own+strongest)
		gain -= high
		certainty += min(high*(1-high), low*(1-low))
	}
	return f.update(i, gain, certainty)
}

// Quit returns the rating of player i after quitting a round. It is the worst of Last with the whole team, without the teammates,
// and with every player alone.
func Quit(before []Rating, teams []int, i int) Rating {
	worst := Last(before, nil, i)
	if teams == nil {
		return worst
	}
	apart := slices.Clone(teams)
	apart[i] = slices.Max(teams) + 1
	for _, r := range []Rating{Last(before, teams, i), Last(before, apart, i)} {
		worst = Rating{Mu: min(worst.Mu, r.Mu), Sigma: max(worst.Sigma, r.Sigma)}
	}
	return worst
}
