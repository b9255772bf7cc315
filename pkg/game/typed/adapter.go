package typed

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"teahouse/pkg/base/utf8json"
	"teahouse/pkg/game"
	"teahouse/pkg/game/internal/turns"
	"teahouse/pkg/game/rulebook"
)

// adapter is the game.Game of an engine.
type adapter struct {
	engine             engine
	name               string
	version            uint32
	minSeats, maxSeats int
	scoring            game.Scoring
	limit, reserve     time.Duration
	bots, partialMoves bool
	options            game.Catalogue
	policy             game.Policy

	timeouts, resigns, phases bool // which optional functions the game has
	validate                  func(Table) error
	changeInventory           func(inventory, request json.RawMessage) (json.RawMessage, error)
}

func (g *adapter) Name() string    { return g.name }
func (g *adapter) Version() uint32 { return g.version }
func (g *adapter) Seats() int      { return g.maxSeats }

func (g *adapter) Traits() game.Traits {
	return game.Traits{
		MinSeats: g.minSeats, Scoring: g.scoring, JSON: true, NoBots: !g.bots, Forfeits: !g.bots && !g.timeouts,
		NoTimeout: !g.timeouts, Reserve: new(g.reserve), Policy: &g.policy,
	}
}

func (g *adapter) Limits() []game.Limit { return []game.Limit{{Question: "turn", Limit: g.limit}} }

func (g *adapter) Rules(overrides []byte) ([]byte, error) {
	return rulebook.Complete(g.options, overrides)
}

func (g *adapter) Options() (c game.Catalogue) {
	if err := json.Unmarshal(plainJSON(g.options), &c); err != nil {
		panic(err) // cannot happen: build has already encoded the options
	}
	return c
}

func (g *adapter) Deal(s game.Setup) (game.Hand, error) {
	h, err := g.newHand(s)
	if err != nil {
		return nil, err
	}
	if s.OldLimits && g.phases {
		return nil, errors.New("typed: phases need cluster level 11")
	}
	state, err := g.engine.setup(h.table(0))
	if err != nil {
		return nil, err
	}
	if _, err := h.advance(state, h.Forfeits, 0, false); err != nil {
		return nil, err
	}
	if h.Frame.Scores != nil && !h.Endings {
		return nil, errors.New("typed: the hand is over before its first move")
	}
	return h, nil
}

// newHand returns a hand without a state.
func (g *adapter) newHand(s game.Setup) (*hand, error) {
	rules, err := g.Rules(s.Rules)
	if err != nil {
		return nil, err
	}
	seats := cmp.Or(s.Seats, g.maxSeats)
	if err := g.fits(seats, s.Dealer, s.Version); err != nil {
		return nil, err
	}
	lineup, err := turns.NewLineup(s, seats, g.policy.Teams)
	return g.handOf(saved{
		Rules: rules, Seed: s.Seed[:], Dealer: s.Dealer, Version: max(s.Version, 1),
		Hand: turns.Hand{Serials: make([]uint32, seats), Turns: lineup.NewTurns(seats)}, Asked: make([]uint32, seats),
		Budgeted: !s.OldLimits, Lineup: lineup,
	}), err
}

func (g *adapter) handOf(s saved) *hand {
	s.Limit, s.NextDealer = g.limit, (s.Dealer+1)%len(s.Serials)
	return &hand{g: g, saved: s, prompts: make([][]byte, len(s.Serials))}
}

// Validate implements game.Validator.
func (g *adapter) Validate(s game.Setup) (err error) {
	if g.validate == nil {
		return game.ErrNoValidation
	}
	s.Version = cmp.Or(s.Version, g.version)
	h, err := g.newHand(s)
	if err != nil {
		return err
	}
	defer func() {
		if recover() != nil { // contain the panic, because any player can host a room and choose its data
			err = errors.New("the game failed on this setup")
		}
	}()
	return g.validate(h.table(0))
}

// fits checks that the game supports a hand's number of seats, dealer and rules version.
func (g *adapter) fits(seats, dealer int, version uint32) error {
	switch {
	case seats < g.minSeats || seats > g.maxSeats:
		return fmt.Errorf("typed: %d seats, want %d to %d", seats, g.minSeats, g.maxSeats)
	case dealer < 0 || dealer >= seats:
		return fmt.Errorf("typed: dealer %d of %d seats", dealer, seats)
	case version > g.version:
		return fmt.Errorf("typed: version %d, this binary knows up to %d", version, g.version)
	}
	return nil
}

func (g *adapter) Think(_, view, payload []byte, _ game.Strength) ([]byte, error) {
	p, err := decode[prompt]("prompt", payload)
	if err != nil {
		return nil, err
	}
	move, err := g.engine.think(view, *p)
	return utf8json.Unescape(move), err
}

func (g *adapter) Follow(seat int, _, view []byte) (game.Follower, error) {
	if seat < game.Public || seat >= g.maxSeats {
		return nil, fmt.Errorf("typed: there is no seat %d", seat)
	}
	return &follower{view: bytes.Clone(view)}, nil
}

// follower keeps the latest event, which is a whole view.
type follower struct{ view []byte }

func (f *follower) View() []byte { return f.view }

func (f *follower) Told(event []byte) error {
	if !json.Valid(event) {
		return errors.New("typed: the event is not JSON")
	}
	f.view = bytes.Clone(event)
	return nil
}
