package rating

import (
	"math/rand/v2"
	"slices"
	"testing"
)

func TestLastIsNoBetterThanAnyOrder(t *testing.T) {
	const rounding = 1e-9
	rng := rand.New(rand.NewPCG(1, 2))
	for range 2000 {
		seats := 2 + rng.IntN(7)
		var before []Rating
		var teams []int
		for range seats {
			before, teams = append(before, Rating{50 * rng.Float64(), sigma * rng.Float64()}), append(teams, rng.IntN(4))
		}
		byTeam, bySeat, order := make([]int64, seats), make([]int64, seats), rng.Perm(4)
		for seat, merit := range rng.Perm(seats) {
			bySeat[seat] = int64(merit + 1)
			if teams[seat] != teams[0] {
				byTeam[seat] = int64(order[teams[seat]] + 1)
			}
		}
		bySeat[0] = 0
		apart := slices.Clone(byTeam)
		apart[0] = -1
		quit, teamLast := Quit(before, teams, 0), TeamRound(before, byTeam, teams)[0]
		for _, c := range [][2]Rating{
			{Last(before, teams, 0), teamLast}, {quit, teamLast}, {quit, TeamRound(before, apart, teams)[0]}, {quit, Round(before, bySeat)[0]},
		} {
			if got, limit := c[0], c[1]; got.Mu > limit.Mu+rounding || got.Sigma < limit.Sigma-rounding {
				t.Fatalf("%v in the teams %v: %v is better than %v", before, teams, got, limit)
			}
		}
	}
}

func TestQuittingADuelIsAnOrdinaryLoss(t *testing.T) {
	before := []Rating{{31, 3}, Newcomer()}
	if got, want := Quit(before, nil, 0), Round(before, []int64{0, 1})[0]; got.Shown() != want.Shown() {
		t.Errorf("got %v, want %v", got, want)
	}
}
