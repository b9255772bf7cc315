package typedtest

import (
	"slices"

	"teahouse/pkg/game"
	"teahouse/pkg/game/typed"
)

type state struct {
	Left    int     // questions left
	Guesses []int   // by seat; 0 = none yet
	Points  []int64 // by seat
	Answer  int     // the answer to the previous question
}

// Quiz returns the game of deploy/example/quiz, for tests in this module: 2 to 12 seats guess a number from 1 to 10.
func Quiz() game.Game {
	return typed.New(typed.Game[state, int, any]{
		Name: "quiz", MinSeats: 2, MaxSeats: 12,
		Options: []game.Option{typed.Number("questions", 3, 1, 20)},
		Setup: func(t typed.Table) state {
			return state{Left: t.Int("questions"), Guesses: make([]int, t.Seats), Points: make([]int64, t.Seats)}
		},
		Active: func(s *state, seat int) bool { return s.Guesses[seat] == 0 },
		Moves:  func(*state, int) []int { return []int{1, 2, 3, 4, 5, 6, 7, 8, 9, 10} },
		Move: func(t typed.Table, s *state, seat, guess int) error {
			if s.Guesses[seat] = guess; slices.Contains(s.Guesses, 0) {
				return nil
			}
			s.Answer, s.Left = 1+t.Rand.IntN(10), s.Left-1
			miss := func(guess int) int { return max(guess-s.Answer, s.Answer-guess) }
			best := slices.MinFunc(s.Guesses, func(a, b int) int { return miss(a) - miss(b) })
			for seat, guess := range s.Guesses {
				if s.Guesses[seat] = 0; miss(guess) == miss(best) {
					s.Points[seat]++
				}
			}
			return nil
		},
		View: func(s *state, _ int) any {
			return map[string]any{"left": s.Left, "points": s.Points, "answer": s.Answer}
		},
		Result: func(s *state) ([]int64, bool) { return s.Points, s.Left == 0 },
	})
}
