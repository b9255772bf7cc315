// Package typedtest runs the gametest suite on a game of package typed:
//
//	func TestGame(t *testing.T) { typedtest.Run(t, quiz.New()) }
//	func TestCompatible(t *testing.T) { typedtest.Compatible(t, quiz.New(), "testdata") }
//
// Only tests and their fixtures import it.
package typedtest

import (
	"encoding/json"
	"math/rand/v2"
	"strings"
	"testing"

	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/game/gametest"
)

// Run plays many seeded hands at the smallest, a middle and the largest table, and checks that the game is
// deterministic, survives snapshots, accepts its legal moves and ends. It tries every ending, and at an open table
// arrivals and departures. Warnings go to standard error. It cannot check that a view hides what it must.
//
// Moves come from Game.Moves or Game.Bot. A game with neither needs examples: values of its move type that are legal
// whenever a seat is active. An example of the type Data supplies setup data instead.
//
// Run also replays the game's cases, which the playground saves as testdata/NAME.case.json. It looks for them in the
// package's directory and its parents, up to the root of the module.
func Run(t *testing.T, g game.Game, examples ...any) {
	replayCases(t, g)
	cfg := config(t, g, examples)
	t.Run("endings", func(t *testing.T) { runTrial(t, g, cfg) })
	for _, p := range gametest.Promises() {
		if p.Name == "secrets" || p.Name == "public" { // these need gametest.Config.Twins
			continue
		}
		var err error
		t.Run(p.Name, func(t *testing.T) {
			err = p.Check(g, cfg)
			if lacksMove(err) {
				t.Errorf("%s: an active seat may make any move, and the test knows none. Write a Bot, or pass examples to typedtest.Run", g.Name())
			} else if err != nil {
				t.Errorf("%s: broken: %s\n%v", g.Name(), p.Says, err)
			}
		})
		if lacksMove(err) {
			return
		}
	}
}

// lacksMove reports whether an error comes from a prompt with neither listed moves nor a bot. It matches the error's text, because
// gametest does not preserve the error value.
func lacksMove(err error) bool {
	return err != nil && strings.Contains(err.Error(), "no bot for this prompt")
}

// Data is setup data for the hands of a test. Its values are encoded as JSON, and nil means none.
type Data struct {
	Table any
	Seats []any // by seat; the list repeats if there are more seats
	// Inventories is like Seats. Its nil stands for the initial inventory.
	Inventories []any
}

// config describes a typed game to gametest.
func config(t *testing.T, g game.Game, examples []any) gametest.Config {
	cfg := gametest.Config{
		Bounds: gametest.Bounds{Prompt: budget.Prompt, Event: budget.View, View: budget.View, Snapshot: budget.RawState, Move: budget.Move},
	}
	encode := func(value any) []byte {
		encoded, err := json.Marshal(value)
		if err != nil {
			t.Fatal(err)
		}
		return encoded
	}
	var moves [][]byte
	for _, example := range examples {
		data, isData := example.(Data)
		if !isData {
			moves = append(moves, encode(example))
			continue
		}
		cfg.Setup = func(s *game.Setup, _ *rand.Rand) {
			if data.Table != nil {
				s.Data = encode(data.Table)
			}
			for seat := range s.Players {
				if n := len(data.Seats); n > 0 && data.Seats[seat%n] != nil {
					s.Players[seat].Data = encode(data.Seats[seat%n])
				}
				if n := len(data.Inventories); n > 0 && data.Inventories[seat%n] != nil {
					s.Players[seat].Inventory = encode(data.Inventories[seat%n])
				}
			}
		}
	}
	cfg.Legal = func(rules, view, prompt []byte, _ *rand.Rand) (legal [][]byte, err error) {
		var p struct{ Moves []json.RawMessage }
		if err := json.Unmarshal(prompt, &p); err != nil {
			return nil, err
		}
		for _, move := range p.Moves {
			legal = append(legal, move)
		}
		if len(legal) > 0 {
			return legal, nil
		}
		if len(moves) > 0 {
			return append(legal, moves...), nil
		}
		move, err := g.Think(rules, view, prompt, game.Middle)
		if err != nil {
			return nil, err
		}
		return [][]byte{move}, nil
	}
	return cfg
}
