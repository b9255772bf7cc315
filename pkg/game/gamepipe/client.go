package gamepipe

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"sync"
	"time"

	"teahouse/pkg/game"
)

type conn struct {
	mu        sync.Mutex
	requests  *json.Encoder
	responses *json.Decoder
}

// Connect returns the games of the server at the other end. Closing the pipes ends any call that is waiting.
func Connect(in io.Reader, out io.Writer) ([]game.Game, error) {
	c := &conn{requests: json.NewEncoder(out), responses: json.NewDecoder(in)}
	r, err := c.call(request{Method: "Games"})
	var games []game.Game
	for _, d := range r.Games {
		games = append(games, &remote{c, d})
	}
	return games, err
}

func (c *conn) call(req request) (r response, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if err = c.requests.Encode(&req); err == nil {
		err = c.responses.Decode(&r)
	}
	if err == nil && r.Refusal != nil {
		return response{}, r.Refusal
	}
	if err == nil && r.Unsupported {
		err = errors.ErrUnsupported
	} else if err == nil && r.Error != "" {
		err = errors.New(r.Error)
	}
	if err != nil {
		return response{}, fmt.Errorf("gamepipe: %w", err)
	}
	return r, nil
}

// remote is a game of the server.
type remote struct {
	c *conn
	d description
}

func (g *remote) Name() string         { return g.d.Name }
func (g *remote) Version() uint32      { return g.d.Version }
func (g *remote) Seats() int           { return g.d.Seats }
func (g *remote) Limits() []game.Limit { return slices.Clone(g.d.Limits) }
func (g *remote) Traits() game.Traits  { return g.d.Traits }

// Options is empty: the catalogue is for user interfaces.
func (g *remote) Options() game.Catalogue { return game.Catalogue{} }

func (g *remote) call(req request) (response, error) {
	req.Game = g.d.Name
	return g.c.call(req)
}

func (g *remote) Rules(overrides []byte) ([]byte, error) {
	r, err := g.call(request{Method: "Rules", Payload: overrides})
	return r.Payload, err
}

func (g *remote) Think(rules, view, prompt []byte, strength game.Strength) ([]byte, error) {
	r, err := g.call(request{Method: "Think", Rules: rules, View: view, Payload: prompt, Strength: strength})
	return r.Payload, err
}

// Validate implements game.Validator. A game that validates nothing accepts every setup.
func (g *remote) Validate(s game.Setup) error {
	_, err := g.call(request{Method: "Validate", Setup: &s})
	return err
}

func (g *remote) Deal(s game.Setup) (game.Hand, error) {
	return g.open(request{Method: "Deal", Setup: &s})
}

func (g *remote) Restore(snapshot []byte) (game.Hand, error) {
	return g.open(request{Method: "Restore", Snapshot: snapshot})
}

// open returns the hand that a request deals or restores.
func (g *remote) open(req request) (game.Hand, error) {
	r, err := g.call(req)
	if err != nil {
		return nil, err
	}
	h := &hand{g: g, opening: r.Step.Events, now: r.Hand}
	switch {
	case r.Hand.Conceals != nil:
		return concealer{h}, nil
	case r.Hand.Phase != nil:
		return typed{h}, nil
	}
	return h, nil
}

func (g *remote) Follow(seat int, rules, view []byte) (game.Follower, error) {
	return &follower{g: g, seat: seat, rules: rules, view: slices.Clone(view)}, nil
}

// follower collects events and sends them when the view is needed. If the game rejects one, the view is nil.
type follower struct {
	g           *remote
	seat        int
	rules, view []byte
	events      [][]byte
}

func (f *follower) Told(event []byte) error {
	f.events = append(f.events, slices.Clone(event))
	return nil
}

func (f *follower) View() []byte {
	if len(f.events) > 0 {
		r, _ := f.g.call(request{Method: "Follow", Seat: f.seat, Rules: f.rules, View: f.view, Events: f.events})
		f.view, f.events = r.Payload, nil
	}
	return f.view
}

type hand struct {
	g       *remote
	opening []game.Event
	now     *observation
	elapsed time.Duration // thinking time to send with the next step
}

func (h *hand) step(method string, seat int, move []byte, late ...int) (game.Step, error) {
	r, err := h.g.call(request{
		Method: method, Snapshot: h.now.Snapshot, Seats: len(h.now.Prompts), Seat: seat, Payload: move, Late: late, Elapsed: h.elapsed,
	})
	h.elapsed = 0
	if err == nil {
		h.now = r.Hand
	}
	return r.Step, err
}

func (h *hand) Move(seat int, move []byte) (game.Step, error) { return h.step("Move", seat, move) }
func (h *hand) Timeout(seat int) (game.Step, error)           { return h.step("Timeout", seat, nil) }
func (h *hand) Auto(seat int) (game.Step, error)              { return h.step("Auto", seat, nil) }
func (h *hand) Release() (game.Step, error)                   { return h.step("Release", 0, nil) }

func (h *hand) Prompt(seat int) game.Prompt  { return h.now.Prompts[seat] }
func (h *hand) View(seat int) []byte         { return h.now.Views[seat-game.Public] }
func (h *hand) Hold() time.Duration          { return h.now.Hold }
func (h *hand) Opening() []game.Event        { return h.opening }
func (h *hand) Result() (game.Result, bool)  { return h.now.Result, h.now.Over }
func (h *hand) Snapshot() []byte             { return h.now.Snapshot }
func (h *hand) Audiences(int) game.Audiences { return h.now.Audiences }
func (h *hand) Finished(seat int) bool       { return slices.Contains(h.now.Finished, seat) }

// Lists implements game.Lister. It is false if the call fails.
func (h *hand) Lists(prompt, move []byte) bool {
	r, _ := h.g.call(request{Method: "Lists", Snapshot: h.now.Snapshot, Prompt: prompt, Payload: move})
	return r.Listed
}

// Conclude implements game.Concluder.
func (h *hand) Conclude(e game.Ending) (game.Conclusion, error) {
	r, err := h.g.call(request{Method: "Conclude", Snapshot: h.now.Snapshot, Ending: e})
	return r.Conclusion, err
}

// typed adds the methods of typedHand to a remote hand.
type typed struct{ *hand }

func (h typed) Elapsed(d time.Duration)                 { h.elapsed = d }
func (h typed) Phase() game.Phase                       { return *h.now.Phase }
func (h typed) Expire() (game.Step, error)              { return h.step("Expire", 0, nil) }
func (h typed) Resign(seat int) (game.Step, error)      { return h.step("Resign", seat, nil) }
func (h typed) Timeouts(seats []int) (game.Step, error) { return h.step("Timeouts", 0, nil, seats...) }

type concealer struct{ *hand }

func (c concealer) Conceals(seat int) uint32 { return c.now.Conceals[seat] }
