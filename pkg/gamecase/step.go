package gamecase

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"teahouse/pkg/game"
)

// Hand is a hand of a typed or scripted game that runs its rules during each call.
type Hand interface {
	game.Hand
	game.Timed
	game.Phased
	game.Forfeiter
	game.Resigner
}

// Deal starts a hand of a typed or scripted game.
func Deal(g game.Game, s game.Setup) (Hand, error) {
	dealt, err := g.Deal(s)
	if err != nil {
		return nil, err
	}
	h, is := dealt.(Hand)
	if !is || State(h) == nil {
		return nil, fmt.Errorf("%s is neither a typed nor a scripted game", g.Name())
	}
	return h, nil
}

// State returns the state that the game's author has defined, as JSON.
func State(h Hand) json.RawMessage {
	if scripted, is := h.(interface{ State() []byte }); is {
		return scripted.State()
	}
	var typed struct{ State json.RawMessage }
	_ = json.NewDecoder(bytes.NewReader(h.Snapshot())).Decode(&typed) // a checksum follows the JSON
	return typed.State
}

// Op is the kind of a step.
type Op string

// The kinds of steps.
const (
	Move    Op = "move"    // Seat makes a move
	Timeout Op = "timeout" // Seats run out of time together
	Auto    Op = "auto"    // auto-play answers for Seat, which has resigned
	Resign  Op = "resign"  // Seat resigns
	Expire  Op = "expire"  // the phase ends
)

// maxElapsed is longer than the limit and reserve of any prompt.
const maxElapsed = 365 * 24 * time.Hour

// Step is one call of the rules.
type Step struct {
	Op        Op              `json:"op"`
	Seat      *int            `json:"seat,omitempty"`
	Seats     []int           `json:"seats,omitempty"`
	Move      json.RawMessage `json:"move,omitempty"`
	ElapsedMS int64           `json:"elapsed_ms,omitempty"` // from the prompt to the move
}

// fields lists the fields that each kind of step must have.
var fields = map[Op]string{Move: "op, seat, move", Timeout: "op, seats", Auto: "op, seat", Resign: "op, seat", Expire: "op"}

func (s Step) check(seats int) error {
	want, known := fields[s.Op]
	if !known {
		return fmt.Errorf("op is %.40q, want move, timeout, auto, resign or expire", s.Op)
	}
	has, named := "op", slices.Clone(s.Seats)
	if s.Seat != nil {
		has, named = has+", seat", append(named, *s.Seat)
	}
	if len(s.Seats) > 0 {
		has += ", seats"
	}
	if given(s.Move) != nil {
		has += ", move"
	}
	if s.ElapsedMS != 0 && s.Op != Move {
		has += ", elapsed_ms"
	}
	if has != want {
		return fmt.Errorf("%q takes the fields [%s], and this step has [%s]", s.Op, want, has)
	}
	if s.ElapsedMS < 0 || s.ElapsedMS > maxElapsed.Milliseconds() {
		return fmt.Errorf("elapsed_ms is %d, want 0 to %d", s.ElapsedMS, maxElapsed.Milliseconds())
	}
	return checkSeats(named, seats)
}

func checkSeats(named []int, seats int) error {
	for i, seat := range named {
		if seat < 0 || seat >= seats {
			return fmt.Errorf("there is no seat %d; the seats are 0 to %d", seat, seats-1)
		}
		if slices.Contains(named[:i], seat) {
			return fmt.Errorf("seat %d is given twice", seat)
		}
	}
	return nil
}

// Apply passes the step to a hand.
func (s Step) Apply(h Hand) (game.Step, error) {
	if _, over := h.Result(); over {
		return game.Step{}, errors.New("the hand is already over")
	}
	switch s.Op {
	case Move:
		h.Elapsed(time.Duration(s.ElapsedMS) * time.Millisecond)
		return h.Move(*s.Seat, s.Move)
	case Timeout:
		return h.Timeouts(s.Seats)
	case Auto:
		return h.Auto(*s.Seat)
	case Resign:
		return h.Resign(*s.Seat)
	}
	return h.Expire()
}

// String describes the step on one line.
func (s Step) String() string {
	switch {
	case s.Op == Move:
		return fmt.Sprintf("seat %d plays %.200s", *s.Seat, strings.Join(strings.Fields(string(s.Move)), " "))
	case s.Op == Timeout && len(s.Seats) == 1:
		return fmt.Sprintf("seat %d times out", s.Seats[0])
	case s.Op == Timeout:
		return fmt.Sprintf("seats %v time out", s.Seats)
	case s.Op == Auto:
		return fmt.Sprintf("auto-play answers for seat %d", *s.Seat)
	case s.Op == Resign:
		return fmt.Sprintf("seat %d resigns", *s.Seat)
	}
	return "the phase ends"
}
