package typed_test

import (
	"testing"

	"teahouse/pkg/game"
	"teahouse/pkg/game/ending"
	"teahouse/pkg/game/typed"
)

func TestRoundOverAfterADraw(t *testing.T) {
	for ends, roundOver := range map[bool]func(typed.Table, *climb) bool{
		true:  func(typed.Table, *climb) bool { return true },
		false: func(t typed.Table, s *climb) bool { return t.Totals[s.Turn-6] >= 0 }, // panics without a result
	} {
		g := remembering(1, func(d *climbing) { d.RoundOver, d.DrawOffers = roundOver, true })
		round := ending.Round{Seats: make([]ending.Seat, 2), Carried: []byte("7")}
		h, err := g.Deal(game.Setup{Rules: []byte("{}"), Players: make([]game.Player, 2), Hand: 1, Endings: true})
		if err != nil {
			t.Fatal(err)
		}
		o, err := round.End(h, ending.Cause{Reason: game.ByDraw})
		if err != nil || o.Over != ends || string(o.Carried) != "7" {
			t.Errorf("want Over to be %t: %+v, %v", ends, o, err)
		}
	}
}
