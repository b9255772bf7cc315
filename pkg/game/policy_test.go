package game

import (
	"slices"
	"strings"
	"testing"
	"time"
)

func TestPolicyIsChecked(t *testing.T) {
	good := &Policy{Title: strings.Repeat("茶", maxTitle), Help: strings.Repeat("x", maxHelp), Hands: 16, Teams: [][]int{{3, 1}, {0, 2}}}
	if err := good.check(4); err != nil || !slices.Equal(good.SeatTeams(), []uint32{2, 1, 2, 1}) {
		t.Errorf("%v, teams %v", err, good.SeatTeams())
	}
	for _, bad := range []Policy{
		{Title: good.Title + "x"}, {Help: good.Help + "x"}, {Help: "\xff"}, {Hands: 17}, {Hands: -1}, {Increment: -1}, {Increment: 25 * time.Hour}, {Absence: "bot"},
		{BotStrengths: []Strength{Weak, 0}},
		{Teams: [][]int{{0, 1}, {2}}}, {Teams: [][]int{{0, 1}, {1, 3}}}, {Teams: [][]int{{1, 2}, {3, 4}}}, {Teams: [][]int{{0, 1, 2, 3}, {}}},
	} {
		if bad.check(4) == nil {
			t.Errorf("%.80v is accepted", bad)
		}
	}
}
