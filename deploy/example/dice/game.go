// Package dice is liar's dice (吹牛). Each of three players sees only their own five dice, and bids that all fifteen show a
// face at least so many times. The next player bids higher or calls the bid a lie. After a call, all dice are shown, and
// the bidder or the caller pays.
//
// It is an example of a game that implements game.Game directly. It imports only package game, the error codes, and rulebook
// for its options. Its messages are JSON, which is easy to read in a browser; protobuf would be smaller.
package dice

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/game/rulebook"
)

const (
	seats = 3
	limit = 20 * time.Second
)

// liar implements game.Game. It is stateless, so one value serves all tables.
type liar struct{}

// New returns the game.
func New() game.Game { return liar{} }

func (liar) Name() string         { return "dice" }
func (liar) Version() uint32      { return 1 }
func (liar) Seats() int           { return seats }
func (liar) Limits() []game.Limit { return []game.Limit{{Question: "turn", Limit: limit}} }

// Traits declares that Timeout only plays like a bot, so a seat that is late in a correspondence match resigns instead.
func (liar) Traits() game.Traits { return game.Traits{NoTimeout: true} }

// rules holds the values of the options, in the order of Options.
type rules struct {
	Dice int   `json:"dice"`
	Wild bool  `json:"wild"`
	Base int64 `json:"base"`
}

// Options describes the rules, with labels for players. Clients build their rule editor from it.
func (liar) Options() game.Catalogue {
	say := func(english, chinese string) game.Text { return game.Text{English: english, Chinese: chinese} }
	number := func(key, standard string, least, most int64, label, help game.Text) game.Option {
		return game.Option{Key: key, Kind: game.OptionNumber, Default: json.RawMessage(standard), Range: game.Range{Min: least, Max: most}, Label: label, Help: help}
	}
	return game.Catalogue{Groups: []game.OptionGroup{{Name: "dice", Label: say("Dice", "骰子"), Options: []game.Option{
		number("dice", "5", 1, 6, say("Dice", "骰子数"), say("How many dice each player has.", "每人几颗骰子。")),
		{
			Key: "wild", Kind: game.OptionBool, Default: json.RawMessage("true"), Label: say("Wild ones", "一点百搭"),
			Help: say("A one counts as whatever was said.", "一点可以当任何点数。"),
		},
		number("base", "1", 1, 1000, say("Points", "底分"), say("What the loser pays each of the others.", "输家付给其他每人多少分。")),
	}}}}
}

func (g liar) Rules(overrides []byte) ([]byte, error) {
	return rulebook.Complete(g.Options(), overrides)
}

// Deal rolls the dice. The seed is the hand's only source of randomness, so every replica gets the same dice.
func (g liar) Deal(s game.Setup) (game.Hand, error) {
	if s.Version > g.Version() {
		return nil, fmt.Errorf("dice: version %d", s.Version)
	}
	thrown, rng := [seats][]int{}, rand.New(rand.NewChaCha8(s.Seed))
	h, err := g.begin(state{Rules: s.Rules, Dealer: s.Dealer})
	if err != nil {
		return nil, err
	}
	for seat := range thrown {
		for range h.rules.Dice {
			thrown[seat] = append(thrown[seat], 1+rng.IntN(6))
		}
	}
	h.state.Dice = thrown
	return h, nil
}

// state is the replicated part of a hand. Everything else is derived from it.
type state struct {
	Rules  json.RawMessage `json:"rules"`
	Dealer int             `json:"dealer"` // the seat that bids first
	Dice   [seats][]int    `json:"dice"`
	Bids   []Bid           `json:"bids"`
	Called bool            `json:"called"`
}

func (g liar) begin(s state) (*hand, error) {
	whole, err := g.Rules(s.Rules)
	if err != nil {
		return nil, fmt.Errorf("dice: %w", err)
	}
	if s.Dealer < 0 || s.Dealer >= seats {
		return nil, fmt.Errorf("dice: no seat %d", s.Dealer)
	}
	s.Rules = whole
	h := &hand{state: s}
	return h, json.Unmarshal(whole, &h.rules)
}

// Restore replays every bid, so that a corrupt snapshot cannot produce an illegal position.
func (g liar) Restore(snapshot []byte) (game.Hand, error) {
	var s state
	if err := json.Unmarshal(snapshot, &s); err != nil {
		return nil, fmt.Errorf("dice: snapshot: %w", err)
	}
	bids, called := s.Bids, s.Called
	s.Bids, s.Called = nil, false
	h, err := g.begin(s)
	if err != nil {
		return nil, err
	}
	for seat, dice := range s.Dice {
		if len(dice) != h.rules.Dice {
			return nil, fmt.Errorf("dice: snapshot: seat %d has %d dice", seat, len(dice))
		}
		for _, pips := range dice {
			if pips < 1 || pips > 6 {
				return nil, fmt.Errorf("dice: snapshot: a die shows %d", pips)
			}
		}
	}
	for _, b := range bids {
		if _, err := h.say(b); err != nil {
			return nil, fmt.Errorf("dice: snapshot: %w", err)
		}
	}
	if called {
		if _, err := h.call(); err != nil {
			return nil, fmt.Errorf("dice: snapshot: %w", err)
		}
	}
	return h, nil
}

// encode returns v as JSON. The types here have only plain fields, so it cannot fail and its output is deterministic.
func encode(v any) []byte {
	text, err := json.Marshal(v)
	if err != nil {
		panic(err)
	}
	return text
}
