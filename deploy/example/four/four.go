// Package four is four in a row on chess clocks: a player whose time runs out loses.
package four

import (
	"slices"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/game/typed"
)

const (
	rows, columns = 6, 7
	empty         = '.'
	discs         = "XO" // by seat
	nobody        = -1
)

// state is everything about a hand. Row 0 is at the top.
type state struct {
	Board  [rows][columns]byte
	Turn   int // a seat
	Winner int // a seat, or nobody
}

// view is the same for everybody, apart from a player's own disc.
type view struct {
	Board []string `json:"board"`
	Disc  string   `json:"disc,omitempty"`
}

// New returns the game. A move is a column, from 0.
func New() game.Game {
	return typed.New(typed.Game[state, int, view]{
		Name:     "four",
		Title:    "Four in a row",
		Help:     "Drop discs into columns until four of yours form a line.\nIf your clock runs out, you lose.",
		MinSeats: 2,
		Hands:    2, // each player starts once

		OpenReplays: true, // nothing is hidden, so a replay may show both seats

		Reserve:   3 * time.Minute,
		Increment: 2 * time.Second,
		// A late player also loses where a queue or room replaces the chess clock with a turn limit.
		Timeout: func(t typed.Table, _ *state, _ int) { t.Forfeit() },

		Setup:  setup,
		Active: func(s *state, seat int) bool { return seat == s.Turn },
		Moves:  func(s *state, _ int) []int { return openColumns(s) },
		Move:   drop,
		View:   show,
		Result: result,
	})
}

func setup(t typed.Table) state {
	s := state{Turn: t.Dealer, Winner: nobody}
	for row := range rows {
		for column := range columns {
			s.Board[row][column] = empty
		}
	}
	return s
}

func openColumns(s *state) (open []int) {
	for column, top := range s.Board[0] {
		if top == empty {
			open = append(open, column)
		}
	}
	return open
}

// drop needs no check of the column, because the table accepts only what Moves lists.
func drop(_ typed.Table, s *state, seat, column int) error {
	row := rows - 1
	for s.Board[row][column] != empty {
		row--
	}
	s.Board[row][column] = discs[seat]
	if completesLine(s, row, column) {
		s.Winner = seat
	}
	s.Turn = 1 - seat
	return nil
}

func completesLine(s *state, row, column int) bool {
	// beyond counts the equal discs that follow this one in a direction.
	beyond := func(down, right int) (n int) {
		for r, c := row+down, column+right; r >= 0 && r < rows && c >= 0 && c < columns; r, c = r+down, c+right {
			if s.Board[r][c] != s.Board[row][column] {
				break
			}
			n++
		}
		return n
	}
	return slices.ContainsFunc([][2]int{{0, 1}, {1, 0}, {1, 1}, {1, -1}}, func(d [2]int) bool {
		return 1+beyond(d[0], d[1])+beyond(-d[0], -d[1]) >= 4
	})
}

func show(s *state, seat int) (v view) {
	for _, row := range s.Board {
		v.Board = append(v.Board, string(row[:]))
	}
	if seat != game.Public {
		v.Disc = string(discs[seat])
	}
	return v
}

// result gives the winner a point. A full board is a draw.
func result(s *state) (scores []int64, over bool) {
	scores = make([]int64, 2)
	if s.Winner == nobody {
		return scores, len(openColumns(s)) == 0
	}
	scores[s.Winner] = 1
	return scores, true
}
