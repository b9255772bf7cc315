// Package rockets has a game whose hands spend from inventories, in Go, JavaScript and Python, and a player that does so through every
// kind of writer. Only the system tests import it.
//
// Seat 0 makes the only move. "walk" loses and earns a coin, "run" wins 5 coins and a prize card, and "rocket" spends a rocket to win
// 50 coins and a prize card.
package rockets

import (
	_ "embed"
	"encoding/json"
	"errors"

	"teahouse/pkg/game"
	"teahouse/pkg/game/typed"
)

// The game as scripts, with the names "rockets-js" and "rockets-py".
var (
	//go:embed testdata/rockets.js
	JavaScript []byte
	//go:embed testdata/rocket_rules.py
	Python []byte
)

// Wallet is a player's inventory.
type Wallet struct {
	Rockets   int64    `json:"rockets"`
	Coins     int64    `json:"coins"`
	Cards     []string `json:"cards"`
	LastOrder string   `json:"last_order,omitempty"` // only backends write it
}

func initial() Wallet { return Wallet{Rockets: 1, Coins: 10, Cards: []string{}} }

// Action is a move, a request to the shop or a backend's write.
type Action string

// The moves.
const (
	Walk   Action = "walk"
	Run    Action = "run"
	Rocket Action = "rocket"
)

// The requests to the shop.
const (
	Sell  Action = "sell"
	Buy   Action = "buy"
	Bonus Action = "bonus"
)

// The writes of a backend.
const (
	Credit  Action = "credit"
	Deliver Action = "deliver"
	Revoke  Action = "revoke"
)

// effects has what each action adds to a wallet.
var effects = map[Action]Wallet{
	Walk:    {Coins: 1},
	Run:     {Coins: 5, Cards: []string{"prize"}},
	Rocket:  {Rockets: -1, Coins: 50, Cards: []string{"prize"}},
	Sell:    {Rockets: -1, Coins: 7},
	Buy:     {Coins: -4, Cards: []string{"bought"}},
	Bonus:   {Coins: 2},
	Credit:  {Coins: 100},
	Deliver: {Rockets: 1, Cards: []string{"paid"}},
	Revoke:  {Rockets: -1},
}

func (w *Wallet) add(a Action) {
	w.Rockets += effects[a].Rockets
	w.Coins += effects[a].Coins
	w.Cards = append(w.Cards, effects[a].Cards...)
}

func shop(own *Wallet, request Action) error {
	own.add(request)
	if own.Rockets < 0 || own.Coins < 0 {
		return errors.New("you cannot afford that")
	}
	return nil
}

type state struct {
	Own  Wallet
	Move Action
}

// New returns the game in Go, with the name "rockets".
func New() game.Game {
	return typed.New(typed.Game[state, Action, struct{}]{
		Name: "rockets", MinSeats: 2, Hands: 1,
		Inventory: &typed.Inventory{Initial: initial(), Change: typed.ChangeFunc(shop)},
		Setup: func(t typed.Table) (s state) {
			if err := json.Unmarshal(t.Players[0].Inventory, &s.Own); err != nil {
				panic(err) // voids the table
			}
			return s
		},
		Active: func(_ *state, seat int) bool { return seat == 0 },
		Moves: func(s *state, _ int) []Action {
			if s.Own.Rockets > 0 {
				return []Action{Walk, Run, Rocket}
			}
			return []Action{Walk, Run}
		},
		Move: func(_ typed.Table, s *state, _ int, move Action) error {
			s.Move = move
			return nil
		},
		View: func(*state, int) struct{} { return struct{}{} },
		Result: func(s *state) ([]int64, bool) {
			if s.Move == Walk {
				return []int64{0, 1}, true
			}
			return []int64{1, 0}, s.Move != ""
		},
		AfterHand: func(_ typed.Table, s *state, _ game.Ending) typed.Outcome {
			effect := effects[s.Move]
			return typed.Outcome{Changes: []typed.InventoryChange{{
				Add: map[string]int64{"rockets": effect.Rockets, "coins": effect.Coins},
				Set: map[string]any{"cards": append(s.Own.Cards, effect.Cards...)},
			}, {}}}
		},
	})
}
