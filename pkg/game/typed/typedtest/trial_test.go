package typedtest

import (
	"encoding/json"
	"fmt"
	"io"
	"math/rand/v2"
	"strings"
	"testing"

	"teahouse/pkg/game"
	"teahouse/pkg/game/gametest"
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
		Move:   func(_ typed.Table, s *chips, _, _ int) error { s.Stacks[0]++; s.Over = s.Stacks[0]%2 == 0; return nil },
		View:   func(s *chips, _ int) chips { return *s },
		Result: func(s *chips) ([]int64, bool) { return s.Stacks, s.Over },
		Carry:  func(_ typed.Table, s *chips) any { return s.Stacks },
	})
	err := trial(g, config(t, g, []any{1}), io.Discard)
	if want := "hand 2 of a round with 2 seats, after players have come or gone"; !strings.Contains(fmt.Sprint(err), want) {
		t.Errorf("got %v, want %q", err, want)
	}
}

// counting is a game in which seat 0 counts to 2.
func counting() typed.Game[int, int, any] {
	return typed.Game[int, int, any]{
		Name: "count", MinSeats: 2, MaxSeats: 2,
		Setup:  func(typed.Table) int { return 0 },
		Active: func(_ *int, seat int) bool { return seat == 0 },
		Moves:  func(*int, int) []int { return []int{1} },
		Move:   func(_ typed.Table, s *int, _, _ int) error { *s++; return nil },
		View:   func(s *int, _ int) any { return map[string]int{"n": *s} },
		Result: func(s *int) ([]int64, bool) { return []int64{0, 0}, *s == 2 },
	}
}

func TestTrialFindsACarryThatJSONWouldLose(t *testing.T) {
	def := counting()
	def.AfterHand = func(typed.Table, *int, game.Ending) typed.Outcome {
		return typed.Outcome{Carry: &struct{ deck int }{1}}
	}
	g := typed.New(def)
	if err := trial(g, config(t, g, nil), io.Discard); !strings.Contains(fmt.Sprint(err), "the field deck") {
		t.Errorf("got %v", err)
	}
}

func TestAnEmptyList(t *testing.T) {
	def := counting()
	def.Moves = func(s *int, seat int) []int { return []int{1}[:(1-*s%2)*(1-seat)] }
	def.Active = func(*int, int) bool { return true }
	def.Bot = func(_ any, moves []int, _ *rand.Rand) int { return moves[0] }
	g := typed.New(def)
	if err := trial(g, config(t, g, nil), io.Discard); !strings.Contains(fmt.Sprint(err), "no legal move") {
		t.Errorf("got %v", err)
	}

	def.Timeout = func(_ typed.Table, s *int, _ int) { *s++ }
	def.Prompt = func(_ *int, seat int) typed.Prompt { return typed.Prompt{Optional: seat == 1} }
	Run(t, typed.New(def))

	def.PartialMoves, def.Bot = true, nil
	g = typed.New(def)
	cfg := config(t, g, nil)
	explained := 0
	for _, p := range gametest.Promises() {
		if lacksMove(p.Check(g, cfg)) {
			explained++
		}
	}
	if explained == 0 {
		t.Error("no failure is recognized as a lack of moves")
	}
}
