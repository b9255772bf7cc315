// Command player is the simulated players of a load test: teahouse-bench swarm --player "go run ./player".
package main

import "teahouse/pkg/game/player"

// view is the part of a seat's view that the players look at.
type view struct {
	Answer int `json:"answer"`
}

// memory is what each player keeps between its calls.
type memory struct{}

// decide gets a prompt once the player has thought for --pace. An action can also have signals, chat and WakeMS.
func decide(p *player.Player[view, memory]) player.Action {
	switch {
	case p.Prompt == nil:
		return player.Action{}
	case p.View.Answer > 0 && p.Random.Float64() < 0.2:
		return player.Action{Move: p.View.Answer}
	}
	return player.Action{Move: p.Prompt.Moves[p.Random.IntN(len(p.Prompt.Moves))]}
}

func main() { player.Serve(decide) }
