package store

import (
	"context"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// MatchLine is a chat message in a correspondence match.
type MatchLine struct {
	Line
	Match   game.TableID
	Players []game.PlayerID // by seat; 0 = a bot
	Hearers []game.PlayerID // the players that the rules allow to receive it; see Leaver
}

// MatchExit is a player's departure from a correspondence match that continues.
type MatchExit struct {
	StayEvent // Type is PlayerLeft, Table is the match's id, and the scores are those so far
	Seat      int
	Out       wirepb.Out
}

// MatchExits is a Checkpoints that records departures from running matches, so that a match stays in the departed player's match list.
type MatchExits interface {
	// LeaveMatch stores a departure and its webhook, unless the match has finished. A repetition has no effect.
	LeaveMatch(ctx context.Context, cluster string, e MatchExit) error
}
