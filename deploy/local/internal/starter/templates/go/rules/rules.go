// Package rules is a quiz: all players guess a hidden number at once, and the closest score a point.
//
// Every replica runs these functions and must get the same result. Use no clock, goroutine or map order,
// and take all randomness from Table.Rand.
package rules

import (
	"slices"

	"teahouse/pkg/game"
	"teahouse/pkg/game/typed"
)

const noGuess = 0

var numbers = []int{1, 2, 3, 4, 5, 6, 7, 8, 9, 10}

// state is everything about a hand. It stays on the server, as JSON, so its fields must be exported.
type state struct {
	Left    int     // the questions that remain
	Guesses []int   // by seat
	Points  []int64 // by seat
	Answer  int     // the previous question's answer
}

// view is what one seat knows. It has no other seat's guess.
type view struct {
	Left   int     `json:"left"`
	Points []int64 `json:"points"`
	Answer int     `json:"answer"`
	Guess  int     `json:"guess"`
}

// New returns the game. A move is the number that a seat guesses.
func New() game.Game {
	return typed.New(typed.Game[state, int, view]{
		Name:     "quiz",
		MinSeats: 2,
		MaxSeats: 12,
		Options:  []game.Option{typed.Number("questions", 3, 1, 20)}, // queues and rooms can set these

		Setup:  setup,
		Active: mustGuess,
		Moves:  legalGuesses,
		Move:   guess,
		View:   show,
		Result: result,
	})
}

func setup(t typed.Table) state {
	return state{
		Left:    t.Int("questions"),
		Guesses: make([]int, t.Seats),
		Points:  make([]int64, t.Seats),
	}
}

func mustGuess(s *state, seat int) bool {
	return s.Guesses[seat] == noGuess
}

// legalGuesses lists a seat's moves. The table rejects any other move, and bots choose one of these.
func legalGuesses(*state, int) []int {
	return numbers
}

// guess changes the state in place. The last guess ends the question.
func guess(t typed.Table, s *state, seat, number int) error {
	s.Guesses[seat] = number
	if slices.Contains(s.Guesses, noGuess) {
		return nil
	}
	s.Answer = numbers[t.Rand.IntN(len(numbers))]
	rewardClosest(s)
	clear(s.Guesses)
	s.Left--
	return nil
}

func rewardClosest(s *state) {
	misses := make([]int, len(s.Guesses))
	for seat, number := range s.Guesses {
		misses[seat] = max(number-s.Answer, s.Answer-number)
	}
	closest := slices.Min(misses)
	for seat, miss := range misses {
		if miss == closest {
			s.Points[seat]++
		}
	}
}

func show(s *state, seat int) view {
	v := view{Left: s.Left, Points: s.Points, Answer: s.Answer}
	if seat != game.Public {
		v.Guess = s.Guesses[seat]
	}
	return v
}

func result(s *state) (scores []int64, over bool) {
	return s.Points, s.Left == 0
}
