// Package quiz is a party game: all players guess a hidden number at once, and the closest score a point.
package quiz

import (
	"slices"

	"teahouse/pkg/game"
	"teahouse/pkg/game/typed"
)

// noGuess marks a seat that has not answered the current question.
const noGuess = 0

// numbers are the legal guesses, and the possible answers.
var numbers = []int{1, 2, 3, 4, 5, 6, 7, 8, 9, 10}

// state is everything about a hand. It stays on the server.
type state struct {
	Left    int     // questions that remain
	Guesses []int   // by seat
	Points  []int64 // by seat
	Answer  int     // the previous question's answer
}

// view is what players and spectators see. It leaves out the guesses.
type view struct {
	Answer int     `json:"answer"`
	Left   int     `json:"left"`
	Points []int64 `json:"points"`
}

// New returns the game. A move is the number that a seat guesses.
func New() game.Game {
	return typed.New(typed.Game[state, int, view]{
		Name:     "quiz",
		MinSeats: 2,
		MaxSeats: 12,
		Options:  []game.Option{typed.Number("questions", 3, 1, 20)},

		Setup:  setup,
		Active: mustGuess,
		Moves:  func(*state, int) []int { return numbers },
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

// guess records a seat's number. The last guess ends the question.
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

// rewardClosest gives a point to each seat whose guess is nearest to the answer.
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

func show(s *state, _ int) view {
	return view{Answer: s.Answer, Left: s.Left, Points: s.Points}
}

func result(s *state) (scores []int64, over bool) {
	return s.Points, s.Left == 0
}
