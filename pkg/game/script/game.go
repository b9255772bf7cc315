package script

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/game/typed"
	"teahouse/pkg/wire/wirepb"
)

const (
	// maxDescription bounds an encoded description without its Declaration. Every table and archive of the game holds one.
	maxDescription = 16 << 10
	// validateWait is the longest that Validate and ChangeInventory wait for a free worker.
	validateWait = 2 * time.Second
)

// Game is the game.Game of one description.
type Game struct {
	game.Game // a typed game without rules, for the settings and options

	description Description
	encoded     []byte
	limit       time.Duration
	worker      Worker // nil in a Game from Decode, such as the copy that a table keeps
}

// New returns the game that a worker currently describes, or an error if the description is invalid.
func New(w Worker) (*Game, error) {
	g, err := build(*w.Describe())
	if err != nil {
		return nil, err
	}
	g.worker = w
	return g, nil
}

// Validate reports why New would reject the description.
func (d *Description) Validate() error {
	_, err := build(*d)
	return err
}

// Decode is the inverse of Game.Encoded. The result has no worker.
func Decode(encoded []byte) (*Game, error) {
	var d Description
	if err := json.Unmarshal(encoded, &d); err != nil {
		return nil, fmt.Errorf("script: description: %w", err)
	}
	return build(d)
}

func build(d Description) (g *Game, err error) {
	const day = 24 * 60 * 60 * 1000
	switch {
	case d.Protocol < 1 || d.Protocol > audienceProtocol:
		return nil, fmt.Errorf("script: the worker speaks protocol %d, and this node speaks 1 to %d", d.Protocol, audienceProtocol)
	case d.Inventory != nil && d.Protocol < inventoryProtocol:
		return nil, fmt.Errorf("script: a worker with an inventory must declare protocol %d", inventoryProtocol)
	case d.hasAudiences() && d.Protocol < audienceProtocol:
		return nil, fmt.Errorf("script: a worker with signal_to or chat_to must declare protocol %d", audienceProtocol)
	case d.LimitMS < 0 || d.LimitMS > day || d.ReserveMS < 0 || d.ReserveMS > day:
		return nil, fmt.Errorf("script: limit_ms is %d and reserve_ms is %d, want at most %d each", d.LimitMS, d.ReserveMS, day)
	case d.IncrementMS < 0 || d.IncrementMS > day:
		return nil, fmt.Errorf("script: increment_ms is %d, want 0 to %d", d.IncrementMS, day)
	}
	if err := validateMoveShape(d.MoveShape); err != nil {
		return nil, fmt.Errorf("script: move_shape: %w", err)
	}
	d.Warnings, d.Checks, d.MoveShape = nil, false, nil
	if !d.hasAudiences() {
		d.Protocol = min(d.Protocol, inventoryProtocol) // a replica of release 0.8.0 must be able to decode the description
	}
	type none = struct{}
	def := typed.Game[none, none, none]{
		Name: d.Name, Version: d.Version, MinSeats: d.MinSeats, MaxSeats: d.MaxSeats, Scoring: d.scoring(),
		Limit: duration(d.LimitMS), Reserve: duration(d.ReserveMS), Increment: duration(d.IncrementMS),
		Title: d.Title, Help: d.Help, Hands: d.Hands, Teams: d.Teams, Absence: game.Absence(d.Absence),
		UntimedRooms: d.UntimedRooms, HiddenClocks: d.HiddenClocks, NoSpectators: d.NoSpectators,
		OpenSeats: d.OpenSeats, DrawOffers: d.DrawOffers, PerfectInformation: d.PerfectInformation, OpenReplays: d.OpenReplays,
		// Never called, because Game has its own Deal, Restore and Think.
		Setup:  func(typed.Table) none { return none{} },
		Active: func(*none, int) bool { return false },
		Move:   func(typed.Table, *none, int, none) error { return nil },
		View:   func(*none, int) none { return none{} },
		Result: func(*none) ([]int64, bool) { return nil, false },
	}
	d.OpenReplays = false
	if d.BotStrength != "" {
		def.BotStrength, err = game.ParseStrength(d.BotStrength)
		if err != nil {
			return nil, fmt.Errorf("script: bot_strength is %.64q, want weak, middle or strong", d.BotStrength)
		}
		d.BotStrength = ""
	}
	if d.Inventory != nil {
		def.Inventory = &typed.Inventory{Initial: d.Inventory.Initial, HostedChanges: d.Inventory.HostedChanges}
		d.Inventory = new(*d.Inventory)
		d.Inventory.Fill = false
	}
	if d.Moves || d.Bot {
		def.Moves = func(*none, int) []none { return nil }
	}
	if d.Timeout {
		def.Timeout = func(typed.Table, *none, int) {}
	}
	if d.hasAudiences() {
		def.ChatTo = func(*none, int) []int { return nil }
	}
	if d.Validates {
		def.Validate = func(typed.Table) error { return nil }
	}
	if d.AfterHand {
		def.AfterHand = func(typed.Table, *none, game.Ending) typed.Outcome { return typed.Outcome{} }
	}
	if d.Carries && !d.AfterHand {
		def.Carry = func(typed.Table, *none) any { return nil }
	}
	if d.EndsRound && !d.AfterHand {
		def.RoundOver = func(typed.Table, *none) bool { return false }
	}
	for _, o := range d.Options {
		option, err := o.build()
		if err != nil {
			return nil, fmt.Errorf("script: option %.64q: %w", o.Key, err)
		}
		def.Options = append(def.Options, option)
	}
	g = &Game{description: d}
	g.encoded, err = json.Marshal(&d)
	if err != nil || len(g.undeclared()) > maxDescription { // the Declaration is not counted here; game.CheckTraits limits its size
		return nil, fmt.Errorf("script: the description must be JSON of at most %d bytes", maxDescription)
	}
	defer func() {
		if p := recover(); p != nil { // how typed.New reports an invalid definition
			g, err = nil, fmt.Errorf("script: %s", bytes.TrimPrefix(fmt.Append(nil, p), []byte("typed: ")))
		}
	}()
	g.Game = typed.New(def)
	g.limit = g.Limits()[0].Limit
	return g, nil
}

func (o Option) build() (out game.Option, err error) {
	var number int64
	var flag bool
	var text string
	switch {
	case o.Key == "" || absent(o.Default):
		return out, errors.New("a key and a default are required")
	case json.Unmarshal(o.Default, &flag) == nil:
		out = typed.Bool(o.Key, flag)
	case json.Unmarshal(o.Default, &number) == nil && o.Min != nil && o.Max != nil:
		out = typed.Number(o.Key, number, *o.Min, *o.Max)
	case json.Unmarshal(o.Default, &text) == nil && slices.Contains(o.Choices, text):
		out = typed.Choice(o.Key, o.Choices[0], o.Choices[1:]...)
		out.Default = out.Values[slices.Index(o.Choices, text)].Value
	default:
		return out, errors.New("the default must be a boolean, a whole number with min and max, or a string among the choices")
	}
	out.Label.English = cmp.Or(o.Label, out.Label.English)
	out.Help.English = out.Label.English + "."
	return out, nil
}

// Traits implements game.Described.
func (g *Game) Traits() game.Traits {
	t := game.TraitsOf(g.Game)
	t.NoTimeout = t.NoTimeout || g.description.BotTimeout
	return t
}

// Current returns the game as its worker describes it now, which differs after a reload.
func (g *Game) Current() *Game {
	if g.worker == nil || g.worker.Describe().Build == g.description.Build {
		return g
	}
	if reloaded, err := New(g.worker); err == nil {
		return reloaded
	}
	return g
}

// Build identifies the script's source. It is empty unless the node reloads saved scripts.
func (g *Game) Build() string { return g.description.Build }

// Encoded returns the description as a table stores it. It must not be modified.
func (g *Game) Encoded() []byte { return g.encoded }

// undeclared is Encoded without the Declaration.
func (g *Game) undeclared() []byte {
	d := g.description
	d.Declaration = Declaration{}
	encoded, _ := json.Marshal(&d) // cannot fail: build has already encoded the description
	return encoded
}

// Validate implements game.Validator. It waits for a worker, so it must not be called while the log is applied.
func (g *Game) Validate(s game.Setup) (err error) {
	if g = g.Current(); !g.description.Validates {
		return game.ErrNoValidation
	}
	if s.Rules, err = g.Rules(s.Rules); err != nil {
		return err
	}
	s.Version = cmp.Or(s.Version, g.Version())
	h, err := g.Deal(s)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(context.Background(), validateWait)
	defer cancel()
	r, err := h.(*Hand).Task("", Action{Op: Validate}, nil).start(ctx, g.worker)
	var reply *Reply
	if err == nil {
		reply, err = r.call(r.request)
	}
	switch {
	case errors.Is(err, ErrUnavailable):
		return game.Errorf(wirepb.Code_TABLE_UNAVAILABLE, "no worker is available for this game")
	case err != nil:
		return errors.New("the game failed on this setup")
	case reply.Reject != nil:
		return errors.New(reply.rejection())
	}
	return nil
}

// Worker returns the worker that New was given.
func (g *Game) Worker() Worker { return g.worker }
