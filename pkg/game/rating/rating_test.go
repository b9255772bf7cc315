package rating

import (
	"math"
	"slices"
	"testing"

	"teahouse/pkg/game"
)

// newcomers returns n initial ratings. Their sigma is reduced to cancel the drift (tau), which the published figures omit.
func newcomers(n int) []Rating {
	return slices.Repeat([]Rating{{mu, math.Sqrt(sigma*sigma - tau*tau)}}, n)
}

func wantRatings(t *testing.T, what string, got, want []Rating) {
	t.Helper()
	for i := range want {
		if math.Abs(got[i].Mu-want[i].Mu) > 1e-9 || math.Abs(got[i].Sigma-want[i].Sigma) > 1e-9 {
			t.Errorf("%s, seat %d: %v, want %v", what, i, got[i], want[i])
		}
	}
}

// The figures are those that the implementations of OpenSkill publish for its Plackett-Luce model.
func TestPublishedFigures(t *testing.T) {
	for _, c := range []struct {
		name   string
		totals []int64
		want   []Rating
	}{
		{"alone", []int64{3}, []Rating{{25, 25.0 / 3}}},
		{"two", []int64{2, 1}, []Rating{{27.63523138347365, 8.065506316323548}, {22.36476861652635, 8.065506316323548}}},
		{"three", []int64{9, 0, -9}, []Rating{
			{27.868876552746237, 8.204837030780652}, {25.717219138186557, 8.057829747583874}, {21.413904309067206, 8.057829747583874},
		}},
		{"four, in another order", []int64{-7, 8, -2, 1}, []Rating{
			{20.96265504062538, 8.083731307186588}, {27.795084971874736, 8.263160757613477},
			{24.68943500312503, 8.083731307186588}, {26.552824984374855, 8.179213704945203},
		}},
		{"a shared place", []int64{37, 19, 37, 42}, []Rating{
			{24.68943500312503, 8.179213704945203}, {22.826045021875203, 8.179213704945203},
			{24.68943500312503, 8.179213704945203}, {27.795084971874736, 8.263160757613477},
		}},
	} {
		wantRatings(t, c.name, Round(newcomers(len(c.totals)), c.totals), c.want)
	}
	drift := Round(slices.Repeat([]Rating{Newcomer()}, 4), []int64{4, 3, 2, 1})
	wantRatings(t, "with drift", drift, []Rating{
		{27.795252672501135, 8.263571791259416}, {26.55291815138952, 8.17961798837266},
		{24.689416369722096, 8.084127880168786}, {20.962412806387245, 8.084127880168786},
	})
}

func TestBotsStay(t *testing.T) {
	bots := []Rating{Bot(game.Weak), Bot(game.Middle), Bot(game.Strong), Newcomer()}
	after := Round(bots, []int64{5, 5, -9, -1})
	if !slices.Equal(after[:3], bots[:3]) || after[0].Mu != 20 || after[1].Mu != 25 || after[2].Mu != 30 {
		t.Errorf("bots: %v", after[:3])
	}
	strong := Round([]Rating{Newcomer(), Bot(game.Strong)}, []int64{1, 0})[0]
	weak := Round([]Rating{Newcomer(), Bot(game.Weak)}, []int64{1, 0})[0]
	if strong.Mu <= weak.Mu {
		t.Errorf("a win over a strong bot brings %v, over a weak one %v", strong, weak)
	}
}

func TestShown(t *testing.T) {
	for _, c := range []struct {
		r    Rating
		want int64
	}{{Newcomer(), 1000}, {Rating{30, 2}, 1960}, {Rating{0, 25.0 / 3}, 0}, {Rating{25.02, 25.0 / 3}, 1001}} {
		if got := c.r.Shown(); got != c.want {
			t.Errorf("%v is shown as %d, want %d", c.r, got, c.want)
		}
	}
}

// After many rounds with the same places, the ratings are in that order and finite, and no uncertainty has grown.
func TestLongRun(t *testing.T) {
	table := slices.Repeat([]Rating{Newcomer()}, 4)
	for range 2000 {
		table = Round(table, []int64{3, 2, 1, 0})
	}
	for i, r := range table {
		if math.IsNaN(r.Mu+r.Sigma) || math.IsInf(r.Mu, 0) || r.Sigma <= 0 || r.Sigma > sigma || i > 0 && r.Mu >= table[i-1].Mu {
			t.Errorf("seat %d: %v", i, r)
		}
	}
}
