// Package budget defines how large a game may become, and derives from that the limits of everything that carries or
// stores a game. The same limits apply to Go and scripted games from cluster level 11 on.
//
//	err := budget.Check("the state", len(state), budget.State)
package budget

import (
	"fmt"

	"teahouse/pkg/game"
)

// Limits on a game, in encoded bytes.
const (
	State  = 256 << 10
	View   = State    // also limits one event, and a hand's summary
	Prompt = 24 << 10 // one seat's list of legal moves
	Move   = 16 << 10
	// Setup limits the setup data of a table and of all its seats together.
	Setup = 64 << 10
	// Carry limits the value that a hand passes to the next.
	Carry = 16 << 10
	// Record limits the archive of one hand. It must fit a MEDIUMBLOB and MariaDB's default packet, which have 16 MiB each.
	Record = 15 << 20
)

// Limits on the length of one hand. A step is a move, a timeout or the end of a pause.
const (
	// Events limits the game's events. A step without events counts as one.
	Events = 100_000
	// IdleSteps limits the consecutive steps in which no player moves.
	IdleSteps = 5000
)

// Derived limits, in bytes.
const (
	// envelope is room for what accompanies a game's bytes, such as rules, seats and numbers.
	envelope = 64 << 10

	// RawPrompt limits the payload of a game.Prompt in any encoding.
	RawPrompt = View / 4
	// RawState limits the result of game.Hand.Snapshot. JSON escaping can turn one byte of the state into six.
	RawState = 6*State + envelope
	// Position limits the views and prompts of all seats and the spectators together.
	Position = (game.MaxSeats+1)*(View+Prompt) + 1<<10
	// Command limits one command in a shard's log, or a worker's reply without JSON escapes.
	Command = Position + State + Move + envelope
	// Frame limits one message to a client: a view with a prompt.
	Frame = View + RawPrompt + envelope
)

// Exceeded is the error for a game beyond a limit. Its text holds no hidden state, so players may read it.
type Exceeded struct {
	What        string // such as "the state"
	Size, Limit int    // bytes
}

func (e *Exceeded) Error() string {
	return fmt.Sprintf("%s has %d bytes, and the limit is %d", e.What, e.Size, e.Limit)
}

// Check returns an *Exceeded if size is above limit.
func Check(what string, size, limit int) error {
	if size > limit {
		return &Exceeded{what, size, limit}
	}
	return nil
}
