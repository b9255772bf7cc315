package typed_test

import (
	"fmt"
	"strings"
	"testing"

	"teahouse/pkg/game"
	"teahouse/pkg/game/typed"
)

func TestSpectatorsAreNoSeat(t *testing.T) {
	type cards struct{ Hands []string }
	g := typed.New(typed.Game[cards, int, cards]{
		Name: "peek", MinSeats: 2,
		Setup:  func(typed.Table) cards { return cards{[]string{"ace", "king"}} },
		Active: func(*cards, int) bool { return true },
		Move:   func(typed.Table, *cards, int, int) error { return nil },
		View:   func(s *cards, seat int) cards { return cards{[]string{s.Hands[seat]}} },
		Result: func(*cards) ([]int64, bool) { return nil, false },
	})
	defer func() {
		got := fmt.Sprint(recover())
		if !strings.Contains(got, "index out of range [-1]") {
			t.Errorf("the deal gives %s", got)
		}
	}()
	g.Deal(game.Setup{Seats: 2})
}
