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
	"teahouse/pkg/game/internal/turns"
	"teahouse/pkg/wire/wirepb"
)

// engine runs a game's rules. It keeps nothing between calls, and exchanges only JSON and numbers.
type engine interface {
	// setup returns the first state of a hand.
	setup(t Table) (json.RawMessage, error)
	// act returns the state after an action. A rejected move is an error with a code.
	act(t Table, state json.RawMessage, a action) (json.RawMessage, error)
	// show returns the frame of a state: its views, prompts, phase and scores.
	show(seats int, state json.RawMessage) (turns.Frame, error)
	// conclude returns what the last state of a hand means for the round. cutShort is as in turns.Frame.
	conclude(t Table, state json.RawMessage, cutShort bool) (turns.Conclusion, error)
	// afterHand calls Game.AfterHand.
	afterHand(t Table, state json.RawMessage, e game.Ending) (game.Conclusion, error)
	// reencode returns a state after decoding and encoding it, or nil if that fails.
	reencode(state json.RawMessage) json.RawMessage
	// compare compares a state that another build may have encoded with one of this build.
	compare(stored, computed json.RawMessage) turns.Difference
	// lists reports whether a prompt allows a move.
	lists(p prompt, move json.RawMessage) bool
	// think returns a bot's move.
	think(view json.RawMessage, p prompt) (json.RawMessage, error)
}

type actionKind int

const (
	moved actionKind = iota
	timedOut
	resigned
	expired
)

// action is what a seat does, or the end of a phase.
type action struct {
	kind   actionKind
	seat   int
	move   json.RawMessage // set if kind is moved
	view   json.RawMessage // the seat's view
	prompt prompt          // the seat's prompt, if kind is moved or timedOut
}

// prompt is the payload of a game.Prompt.
type prompt struct {
	Seat   int             `json:"seat"`
	Random uint32          `json:"random"`          // seeds the bot, so that other seats cannot predict it
	Moves  json.RawMessage `json:"moves,omitempty"` // an array; nil = any move

	partial bool // moves that are not listed are allowed too
}

// listed returns the entries of Moves.
func (p prompt) listed() (moves []json.RawMessage) {
	_ = json.Unmarshal(p.Moves, &moves) // Moves is a JSON array or empty, and empty lists nothing
	return moves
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
		t.forfeit = new(bool)
		if f.def.Timeout(t, s, a.seat); *t.forfeit {
			return nil, turns.ErrForfeit
		}
	case a.kind == expired:
		f.def.Expire(t, s)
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

// allowed decodes a move, and checks it against the list of a prompt.
func (f functions[S, M, V]) allowed(p prompt, text json.RawMessage) (move M, err error) {
	in := json.NewDecoder(bytes.NewReader(text))
	in.DisallowUnknownFields()
	if err := in.Decode(&move); err != nil {
		return move, refusal(wirepb.Code_MOVE_MALFORMED, err)
	}
	if _, err := in.Token(); err != io.EOF || string(bytes.TrimSpace(text)) == "null" {
		return move, game.Errorf(wirepb.Code_MOVE_MALFORMED, "a move is one JSON value other than null")
	}
	if len(p.Moves) > 0 && !p.partial {
		canonical, err := json.Marshal(&move)
		if err != nil || !slices.ContainsFunc(p.listed(), func(m json.RawMessage) bool { return bytes.Equal(m, canonical) }) {
			return move, game.Errorf(wirepb.Code_NOT_OFFERED, "this is not one of the legal moves")
		}
	}
	return move, nil
}

func (f functions[S, M, V]) lists(p prompt, move json.RawMessage) bool {
	_, err := f.allowed(p, move)
	return err == nil
}

func (f functions[S, M, V]) move(t Table, s *S, a action) error {
	move, err := f.allowed(a.prompt, a.move)
	if err != nil {
		return err
	}
	if err := f.def.Move(t, s, a.seat, move); err != nil {
		return refusal(wirepb.Code_NOT_OFFERED, err)
	}
	return nil
}

// refusal converts an error into one for the player. It truncates and sanitizes the text, which may quote the player's input.
func refusal(code game.Code, err error) error {
	text := err.Error()
	if e, ok := errors.AsType[*game.Error](err); ok && e.Code != wirepb.Code_OK {
		code, text = e.Code, e.Detail
	}
	return game.Errorf(code, "%.200s", strings.ToValidUTF8(text, "?"))
}

func (f functions[S, M, V]) show(seats int, state json.RawMessage) (turns.Frame, error) {
	out := turns.Frame{Seats: make([]turns.Seat, seats)}
	s, err := decode[S]("state", state)
	if err != nil {
		return out, err
	}
	scores, over := f.def.Result(s)
	if over {
		out.Scores, out.Unrated = append([]int64{}, scores...), f.def.Unrated != nil && f.def.Unrated(s)
	}
	if !over && f.def.Stage != nil {
		out.Stage = int64(f.def.Stage(s))
	}
	if !over && f.def.Phase != nil {
		out.Phase = turns.Phase(f.def.Phase(s))
	}
	for seat := range out.Seats {
		at := &out.Seats[seat]
		if at.View, err = f.view(state, seat); err != nil {
			return out, err
		}
		if f.def.Finished != nil && f.def.Finished(s, seat) {
			out.Finished |= turns.SeatsOf(seat)
		}
		if at.Active = !over && f.def.Active(s, seat); at.Active && f.def.Prompt != nil {
			at.Terms = turns.Terms(f.def.Prompt(s, seat))
		}
		if at.Active && f.def.Moves != nil {
			if at.Moves, err = encodeMoves(f.def.Moves(s, seat)); err != nil {
				return out, err
			}
		}
	}
	if out.Public, err = f.view(state, game.Public); err != nil || over {
		return out, err
	}
	if out.Audiences.Signals, err = audiences("SignalTo", f.def.SignalTo, s, seats); err != nil {
		return out, err
	}
	out.Audiences.Chat, err = audiences("ChatTo", f.def.ChatTo, s, seats)
	return out, err
}

// audiences calls the named function, which may be nil, for each seat.
func audiences[S any](name string, list func(*S, int) []int, s *S, seats int) ([]game.Audience, error) {
	if list == nil {
		return nil, nil
	}
	lists := make([][]int, seats)
	for seat := range lists {
		lists[seat] = list(s, seat)
	}
	bySeat, err := turns.ReadAudiences(name, lists, seats)
	if err != nil {
		return nil, fmt.Errorf("typed: %w", err)
	}
	return bySeat, nil
}

// encodeMoves returns a JSON array, which may be empty. It encodes pointers, so that a []byte does not become a base64 string.
func encodeMoves[M any](moves []M) (json.RawMessage, error) {
	each := make([]*M, len(moves))
	for i := range moves {
		each[i] = &moves[i]
	}
	return encode("move", each)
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
	if string(p.Moves) == turns.NoMoves {
		return nil, turns.ErrForfeit
	}
	rng := rand.New(rand.NewPCG(uint64(p.Random), uint64(p.Seat)))
	if f.def.Bot == nil {
		listed := p.listed()
		if len(listed) == 0 {
			return nil, turns.ErrForfeit
		}
		return listed[rng.IntN(len(listed))], nil
	}
	v, err := decode[V]("view", view)
	if err != nil {
		return nil, err
	}
	moves, err := decode[[]M]("list of moves", plainJSON(p.listed()))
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
