package store

import (
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// MatchLine is a chat message in a correspondence match.
type MatchLine struct {
	Line
	Match   game.TableID
	Players []game.PlayerID // by seat; 0 = a bot
	Hearers []game.PlayerID // the players that the rules allow to receive it; see Leaver
	// NumberByTime numbers the message by its time, so that no gap between numbers reveals a message that a player has not received.
	NumberByTime bool
}

// MatchExit is a player's departure from a correspondence match that continues.
type MatchExit struct {
	StayEvent // Type is PlayerLeft, Table is the match's id, and the scores are those so far
	Seat      int
	Out       wirepb.Out
}
