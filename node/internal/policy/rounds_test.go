package policy

import (
	"testing"

	"teahouse/pkg/game"
)

func TestNextRoundPassesTheFirstMoveOn(t *testing.T) {
	for name, c := range map[string]struct {
		seats      string
		teams      []uint32
		chosen     bool
		want       string
		wantDealer uint32
	}{
		"two players":       {"ab", nil, false, "ba", 1},
		"chosen seats":      {"ab", nil, true, "ab", 0},
		"partners opposite": {"abcd", []uint32{1, 2, 1, 2}, false, "bcda", 1},
		"partners adjacent": {"abcd", []uint32{1, 1, 2, 2}, false, "cdab", 1},
		"one against three": {"abcd", []uint32{1, 2, 2, 2}, false, "abcd", 2},
	} {
		seats, dealer := NextRound([]byte(c.seats), c.teams, 1, c.chosen)
		if string(seats) != c.want || dealer != c.wantDealer {
			t.Errorf("%s: %s with dealer %d, want %s with %d", name, seats, dealer, c.want, c.wantDealer)
		}
	}
}

func TestRoundHands(t *testing.T) {
	for name, c := range map[string]struct {
		declared    *game.Policy
		open        bool
		asked, want uint32 // 0 = refused
	}{
		"fallback":               {nil, false, 0, 4},
		"declared":               {&game.Policy{Hands: 3}, false, 0, 3},
		"longest ordinary":       {nil, false, 16, 16},
		"too long":               {&game.Policy{Carries: true}, false, 17, 0},
		"ended by the rules":     {&game.Policy{EndsRound: true}, false, 0, game.MaxRoundHands},
		"with a declared limit":  {&game.Policy{EndsRound: true, Hands: 50}, false, 0, 50},
		"open":                   {&game.Policy{Hands: 3}, true, 0, game.MaxRoundHands},
		"open with a limit":      {nil, true, 200, 200},
		"too long even for that": {nil, true, game.MaxRoundHands + 1, 0},
	} {
		if got, err := RoundHands(c.declared, c.open, c.asked, 4); got != c.want || (err != nil) != (c.want == 0) {
			t.Errorf("%s: %d hands, %v; want %d", name, got, err, c.want)
		}
	}
}
