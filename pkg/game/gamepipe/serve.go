// Package gamepipe lets a load test or the playground use the games that are compiled into another program.
//
//	err := gamepipe.Serve(os.Stdin, os.Stdout, games) // in the author's binary
//	games, err := gamepipe.Connect(stdout, stdin)     // in the load generator
//
// Requests and responses are JSON values, one at a time. The server keeps no state: a hand travels as its snapshot. The
// client's games can deal, restore, replay, follow and think, and the hands of typed games keep their optional methods.
package gamepipe

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"teahouse/pkg/base/panics"
	"teahouse/pkg/game"
)

type request struct {
	Method string // "Games", or a method of game.Game, game.Hand or their optional interfaces
	Game   string

	Setup    *game.Setup `json:",omitempty"`
	Snapshot []byte
	Seats    int // number of seats in the hand
	Seat     int
	Late     []int         `json:",omitempty"` // the seats of Timeouts
	Elapsed  time.Duration `json:",omitempty"` // for Move
	Ending   game.Ending   `json:",omitzero"`  // for Conclude

	Rules, View, Payload []byte // Payload is a move, a prompt or rule overrides
	Prompt               []byte `json:",omitempty"` // for Lists
	Events               [][]byte
	Strength             game.Strength
}

type response struct {
	Error       string
	Refusal     *game.Error `json:",omitempty"` // the error, if it has a code
	Unsupported bool        `json:",omitempty"` // the error is errors.ErrUnsupported
	Games       []description
	Payload     []byte
	Step        game.Step
	Hand        *observation
	Listed      bool            `json:",omitempty"`
	Conclusion  game.Conclusion `json:",omitzero"`
}

// description holds a game's constant properties.
type description struct {
	Name    string
	Version uint32
	Seats   int
	Limits  []game.Limit
	Traits  game.Traits
}

// observation is all that can be asked of a hand until its next step.
type observation struct {
	Snapshot  []byte
	Prompts   []game.Prompt  // by seat
	Views     [][]byte       // the game.Public view first, then one for each seat
	Conceals  []uint32       // by seat; nil = the hand is not a game.Concealer
	Finished  []int          `json:",omitempty"` // the seats that have finished
	Audiences game.Audiences `json:",omitzero"`
	Hold      time.Duration
	Result    game.Result
	Over      bool
	Phase     *game.Phase `json:",omitempty"` // nil = the hand is not a typedHand
}

// typedHand has the optional methods of a typed game's hand.
type typedHand interface {
	game.Timed
	game.Phased
	game.Forfeiter
	game.Resigner
}

// Serve answers requests until in ends.
func Serve(in io.Reader, out io.Writer, games []game.Game) error {
	requests, responses := json.NewDecoder(in), json.NewEncoder(out)
	for {
		var req request
		if err := requests.Decode(&req); errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
		var r response
		if err := answer(games, &req, &r); err != nil {
			r = response{Error: fmt.Sprintf("%s: %v", req.Method, err)}
			r.Refusal, _ = errors.AsType[*game.Error](err)
			r.Unsupported = errors.Is(err, errors.ErrUnsupported)
		}
		if err := responses.Encode(&r); err != nil {
			return err
		}
	}
}

// answer handles one request. A panic becomes an error that includes its value: logs omit that, but this client is the author's own tool.
func answer(games []game.Game, req *request, r *response) (err error) {
	defer func() {
		if value := recover(); value != nil {
			_, stack, _ := strings.Cut(panics.Describe(value), "\n")
			err = fmt.Errorf("panic: %v\n%s", value, stack)
		}
	}()
	for _, g := range games {
		if req.Method == "Games" {
			r.Games = append(r.Games, description{g.Name(), g.Version(), g.Seats(), g.Limits(), game.TraitsOf(g)})
		} else if g.Name() == req.Game {
			return call(g, req, r)
		}
	}
	if req.Method != "Games" {
		return fmt.Errorf("no game %q", req.Game)
	}
	return nil
}

func call(g game.Game, req *request, r *response) (err error) {
	switch req.Method {
	case "Rules":
		r.Payload, err = g.Rules(req.Payload)
	case "Think":
		r.Payload, err = g.Think(req.Rules, req.View, req.Payload, req.Strength)
	case "Validate":
		if v, validates := g.(game.Validator); validates {
			err = v.Validate(*req.Setup)
		}
		if errors.Is(err, game.ErrNoValidation) {
			return nil
		}
	case "Follow":
		r.Payload, err = follow(g, req)
	case "Deal":
		h, err := g.Deal(*req.Setup)
		if err != nil {
			return err
		}
		r.Step.Events, r.Hand = h.Opening(), observe(h, cmp.Or(req.Setup.Seats, g.Seats()))
	case "Restore":
		h, err := g.Restore(req.Snapshot)
		if err != nil {
			return err
		}
		r.Hand = observe(h, seatsOf(h, g.Seats()))
	case "Lists":
		h, err := g.Restore(req.Snapshot)
		if err != nil {
			return err
		}
		lister, lists := h.(game.Lister)
		r.Listed = lists && lister.Lists(req.Prompt, req.Payload)
	case "Conclude":
		h, err := g.Restore(req.Snapshot)
		if err != nil {
			return err
		}
		r.Conclusion, err = game.Conclude(h, req.Ending)
		return err
	default:
		h, err := g.Restore(req.Snapshot)
		if err != nil {
			return err
		}
		if r.Step, err = step(h, req); err != nil {
			return err
		}
		r.Hand = observe(h, req.Seats)
	}
	return err
}

func follow(g game.Game, req *request) ([]byte, error) {
	f, err := g.Follow(req.Seat, req.Rules, req.View)
	if err != nil {
		return nil, err
	}
	for _, e := range req.Events {
		if err := f.Told(e); err != nil {
			return nil, err
		}
	}
	return f.View(), nil
}

func step(h game.Hand, req *request) (game.Step, error) {
	if typed, is := h.(typedHand); is {
		switch req.Method {
		case "Move":
			typed.Elapsed(req.Elapsed)
		case "Timeouts":
			return typed.Timeouts(req.Late)
		case "Resign":
			return typed.Resign(req.Seat)
		case "Expire":
			return typed.Expire()
		}
	}
	switch req.Method {
	case "Move":
		return h.Move(req.Seat, req.Payload)
	case "Timeout":
		return h.Timeout(req.Seat)
	case "Auto":
		return h.Auto(req.Seat)
	case "Release":
		return h.Release()
	}
	return game.Step{}, errors.ErrUnsupported
}

// seatsOf returns for how many seats a restored hand answers, because game.Hand does not tell their number.
func seatsOf(h game.Hand, most int) int {
	for seat := range most {
		err := panics.Try(func() error {
			h.Prompt(seat)
			h.View(seat)
			return nil
		})
		if err != nil {
			return seat
		}
	}
	return most
}

func observe(h game.Hand, seats int) *observation {
	o := &observation{Snapshot: h.Snapshot(), Views: [][]byte{h.View(game.Public)}, Hold: h.Hold()}
	o.Result, o.Over = h.Result()
	if !o.Over {
		o.Audiences = game.AudiencesOf(h, seats)
	}
	if typed, is := h.(typedHand); is {
		o.Phase = new(typed.Phase())
	}
	concealer, conceals := h.(game.Concealer)
	if conceals {
		o.Conceals = make([]uint32, seats)
	}
	for seat := range seats {
		o.Prompts, o.Views = append(o.Prompts, h.Prompt(seat)), append(o.Views, h.View(seat))
		if f, is := h.(game.Finisher); is && f.Finished(seat) {
			o.Finished = append(o.Finished, seat)
		}
		if conceals && o.Hold > 0 {
			o.Conceals[seat] = concealer.Conceals(seat)
		}
	}
	return o
}
