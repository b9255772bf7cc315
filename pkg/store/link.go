package store

import (
	"context"
	"time"

	"teahouse/pkg/game"
)

// Link is a share link: any holder of its token can watch a finished hand. The hand is retained as long as the link exists.
type Link struct {
	Token  string
	Key    HandKey
	Player game.PlayerID // its creator, who played in the hand
	Made   time.Time
}

// Links stores share links, and which players hide their names in the links of others.
type Links interface {
	// Share stores l and returns it. If the player already has a link to this hand, it returns that one instead. If the player then has
	// more than most links, the oldest are deleted; had is the count before that, including this link. It fails with ErrNotFound if
	// the player was not in the hand or its record is gone, and with ErrNotOver while the round is running.
	Share(ctx context.Context, l Link, most int) (_ Link, had int, err error)
	// Links lists a player's links, newest first.
	Links(ctx context.Context, player game.PlayerID) ([]Link, error)
	// Linked returns the link with this token, or ErrNotFound.
	Linked(ctx context.Context, token string) (Link, error)
	// Unshare deletes one of the player's links, if it exists.
	Unshare(ctx context.Context, player game.PlayerID, token string) error
	// Hide sets whether the player's name is omitted from hands that others share.
	Hide(ctx context.Context, player game.PlayerID, hide bool) error
	// Hidden returns those of the players whose names are omitted from shared hands.
	Hidden(ctx context.Context, players []game.PlayerID) ([]game.PlayerID, error)
	// Called returns the current names in a hand's scores. Use these: the hand's record still has the names of deleted accounts.
	Called(ctx context.Context, key HandKey) (map[game.PlayerID]string, error)
}
