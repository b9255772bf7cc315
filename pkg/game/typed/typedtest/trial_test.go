package typedtest

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"teahouse/pkg/game/typed"
)

func TestTrialFindsAValueCarriedBySeat(t *testing.T) {
	type chips struct {
		Stacks []int64
		Over   bool
	}
	g := typed.New(typed.Game[chips, int, chips]{
		Name: "chips", MinSeats: 1, MaxSeats: 3, OpenSeats: true,
		Setup: func(t typed.Table) chips {
			s := chips{Stacks: make([]int64, t.Seats)}
			_ = json.Unmarshal(t.Carried, &s.Stacks)
			return s
		},
		Active: func(_ *chips, seat int) bool { return seat == 0 },
		Moves:  func(s *chips, _ int) []int { return []int{1}[:1-s.Stacks[0]%2] },
		Move:   func(_ typed.Table, s *chips, _, _ int) error { s.Stacks[0]++; s.Over = s.Stacks[0]%2 == 0; return nil },
		View:   func(s *chips, _ int) chips { return *s },
		Result: func(s *chips) ([]int64, bool) { return s.Stacks, s.Over },
		Carry:  func(_ typed.Table, s *chips) any { return s.Stacks },
	})
	var warnings strings.Builder
	err := trial(g, config(t, g, []any{1}), &warnings)
	if want := "hand 2 of a round with 2 seats, after players have come or gone"; !strings.Contains(fmt.Sprint(err), want) {
		t.Errorf("got %v, want %q", err, want)
	}
	if !strings.Contains(warnings.String(), "chips: warning: the list of moves is sometimes empty") {
		t.Errorf("the warnings are %q", &warnings)
	}
}
