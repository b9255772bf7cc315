package store

import "teahouse/pkg/game"

// The types of the Webhooks about a challenge.
const (
	ChallengeCreated = "challenge.created"
	ChallengeEnded   = "challenge.ended"
)

// ChallengeEvent describes a challenge for a Webhook. It has no names and no link, and is stored as JSON.
type ChallengeEvent struct {
	ID            uint64
	Game, Queue   string
	Rated         bool
	Hands, TurnMs uint32
	Players       []game.PlayerID // the challenger, then the opponents that can see the challenge
	FreeSeats     int             // number of seats that any player with the challenge's link may take
	Rematch       game.TableID    // the match that it repeats; 0 = none
	ExpiresMs     int64           // Unix time

	Outcome string        // started, declined, withdrawn, expired or failed; "" = the challenge has been created
	By      game.PlayerID // the player that has declined or withdrawn it; 0 = none
	Match   game.TableID  // the match that the challenge has started, if any
}
