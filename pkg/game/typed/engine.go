package typed

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"slices"
	"strings"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// engine runs a game's rules. It keeps nothing between calls, and exchanges only JSON and numbers.
type engine interface {
	// setup returns the first state of a hand.
	setup(t Table) (json.RawMessage, error)
	// act returns the state after an action. A rejected move is an error with a code.
	act(t Table, state json.RawMessage, a action) (json.RawMessage, error)
	// show returns all that follows from a state.
	show(seats int, state json.RawMessage) (frame, error)
	// think returns a bot's move.
	think(view json.RawMessage, p prompt) (json.RawMessage, error)
}

// errNoMove means that neither the bot nor a timeout has an answer to a prompt.
var errNoMove = errors.New("typed: the game has no bot for this prompt")

type actionKind int

const (
	moved actionKind = iota
	timedOut
	resigned
)

// action is what a seat does.
type action struct {
	kind   actionKind
	seat   int
	move   json.RawMessage // if moved
	view   json.RawMessage // the seat's
	prompt prompt          // the seat's, unless resigned
}

// frame is a state as seen from outside.
type frame struct {
	public json.RawMessage
	seats  []seatFrame
	stage  int
	over   bool
	scores []int64 // if over
}

type seatFrame struct {
	view   json.RawMessage
	active bool
	moves  []json.RawMessage // if active; empty = not listed
}

// prompt is the payload of a game.Prompt.
type prompt struct {
	Seat   int               `json:"seat"`
	Random uint32            `json:"random"` // seeds the bot, so that other seats cannot predict it
	Moves  []json.RawMessage `json:"moves,omitempty"`
}

// functions is the engine of a Game.
type functions[S, M, V any] struct{ def Game[S, M, V] }

func (f functions[S, M, V]) setup(t Table) (json.RawMessage, error) {
	s := f.def.Setup(t)
	return encode("state", &s)
}

func (f functions[S, M, V]) act(t Table, state json.RawMessage, a action) (json.RawMessage, error) {
	s, err := decode[S]("state", state)
	if err != nil {
		return nil, err
	}
	switch {
	case a.kind == resigned:
		if f.def.Resign != nil {
			f.def.Resign(t, s, a.seat)
		}
	case a.kind == timedOut && f.def.Timeout != nil:
		f.def.Timeout(t, s, a.seat)
	case a.kind == timedOut:
		if a.move, err = f.think(a.view, a.prompt); err != nil {
			return nil, err
		}
		fallthrough
	default:
		if err := f.move(t, s, a); err != nil {
			return nil, err
		}
	}
	return encode("state", s)
}

func (f functions[S, M, V]) move(t Table, s *S, a action) error {
	var move M
	in := json.NewDecoder(bytes.NewReader(a.move))
	in.DisallowUnknownFields()
	if err := in.Decode(&move); err != nil {
		return refusal(wirepb.Code_MOVE_MALFORMED, err)
	}
	if _, err := in.Token(); err != io.EOF || string(bytes.TrimSpace(a.move)) == "null" {
		return game.Errorf(wirepb.Code_MOVE_MALFORMED, "a move is one JSON value other than null")
	}
	if len(a.prompt.Moves) > 0 {
		canonical, err := json.Marshal(&move)
		if err != nil || !slices.ContainsFunc(a.prompt.Moves, func(m json.RawMessage) bool { return bytes.Equal(m, canonical) }) {
			return game.Errorf(wirepb.Code_NOT_OFFERED, "this is not one of the legal moves")
		}
	}
	if err := f.def.Move(t, s, a.seat, move); err != nil {
		return refusal(wirepb.Code_NOT_OFFERED, err)
	}
	return nil
}

// refusal makes an error fit for a player. Its text may quote the player's input.
func refusal(code game.Code, err error) error {
	text := err.Error()
	if e, ok := errors.AsType[*game.Error](err); ok && e.Code != wirepb.Code_OK {
		code, text = e.Code, e.Detail
	}
	return game.Errorf(code, "%.200s", strings.ToValidUTF8(text, "?"))
}

func (f functions[S, M, V]) show(seats int, state json.RawMessage) (frame, error) {
	out := frame{seats: make([]seatFrame, seats)}
	s, err := decode[S]("state", state)
	if err != nil {
		return out, err
	}
	if scores, over := f.def.Result(s); over {
		out.scores, out.over = slices.Clone(scores), true
	} else if f.def.Stage != nil {
		out.stage = f.def.Stage(s)
	}
	for seat := range out.seats {
		at := &out.seats[seat]
		if at.view, err = f.view(state, seat); err != nil {
			return out, err
		}
		if at.active = !out.over && f.def.Active(s, seat); !at.active || f.def.Moves == nil {
			continue
		}
		moves := f.def.Moves(s, seat)
		at.moves = make([]json.RawMessage, len(moves))
		for i := range moves {
			if at.moves[i], err = encode("move", &moves[i]); err != nil {
				return out, err
			}
		}
	}
	out.public, err = f.view(state, game.Public)
	return out, err
}

// view gives View a copy of its own, so that it may redact the state in place.
func (f functions[S, M, V]) view(state json.RawMessage, seat int) (json.RawMessage, error) {
	s, err := decode[S]("state", state)
	if err != nil {
		return nil, err
	}
	v := f.def.View(s, seat)
	return encode("view", &v)
}

func (f functions[S, M, V]) think(view json.RawMessage, p prompt) (json.RawMessage, error) {
	rng := rand.New(rand.NewPCG(uint64(p.Random), uint64(p.Seat)))
	if f.def.Bot == nil {
		if len(p.Moves) == 0 {
			return nil, errNoMove
		}
		return p.Moves[rng.IntN(len(p.Moves))], nil
	}
	v, err := decode[V]("view", view)
	if err != nil {
		return nil, err
	}
	moves, err := decode[[]M]("list of moves", plainJSON(p.Moves))
	if err != nil {
		return nil, err
	}
	move := f.def.Bot(*v, *moves, rng)
	return encode("move", &move)
}

func encode(what string, v any) (json.RawMessage, error) {
	b, err := json.Marshal(v)
	if err != nil {
		return nil, fmt.Errorf("typed: cannot encode the %s: %w", what, err)
	}
	return b, nil
}

func decode[T any](what string, b []byte) (*T, error) {
	v := new(T)
	if err := json.Unmarshal(b, v); err != nil {
		return nil, fmt.Errorf("typed: cannot decode the %s: %w", what, err)
	}
	return v, nil
}
