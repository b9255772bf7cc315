// Package player is for player scripts in Go, which decide what the simulated players of a load test do:
//
//	func main() {
//		player.Serve(func(p *player.Player[view, memory]) player.Action {
//			if p.Prompt == nil {
//				return player.Action{}
//			}
//			return player.Action{Move: p.Prompt.Moves[p.Random.IntN(len(p.Prompt.Moves))]}
//		})
//	}
//
// Run it with: bench swarm --player "go run ./player".
package player

import (
	"encoding/json"
	"math/rand/v2"
)

// Player is a simulated player with the game's view V. The function gets it when the view has changed, when the player has thought
// about a prompt for the swarm's pace, and after Action.WakeMS.
type Player[V, Memory any] struct {
	Place
	ID      int // numbers the swarm's players from 0
	View    V
	Prompt  *Prompt  // nil unless the player may move now
	Signals []Signal // the latest 256 since the previous call
	Memory  Memory   // lasts for the whole run
	Random  *rand.Rand
}

// Place says where a player sits.
type Place struct {
	Game  string `json:"game"`
	Table string `json:"table"`
	Hand  int    `json:"hand"` // from 1
	Seat  int    `json:"seat"`
}

// Prompt asks for a move.
type Prompt struct {
	Moves    []json.RawMessage `json:"moves"` // those that the rules list
	Optional bool              `json:"optional"`
}

// Signal is a signal from another seat.
type Signal struct {
	Seat    int             `json:"seat"`
	Value   json.RawMessage `json:"value"`   // null with Cleared
	Cleared bool            `json:"cleared"` // the seat has cleared its kept signals
}

// Action is what a player does. Its values are sent as JSON.
type Action struct {
	Move    any    `json:"move,omitempty"` // it needs a prompt
	Signals []any  `json:"signals,omitempty"`
	Keep    bool   `json:"keep,omitempty"`  // Signals are kept ones
	Clear   bool   `json:"clear,omitempty"` // clear the earlier kept signals first
	Chat    string `json:"chat,omitempty"`
	// WakeMS asks for another call after so many milliseconds, and at least 10. It replaces the previous call's; 0 = none.
	WakeMS float64 `json:"wakeMs,omitempty"`
}
