package store

import (
	"context"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// TurnStarted is the type of the Webhook that announces a turn in a correspondence match.
const TurnStarted = "turn.started"

// DrawOffered is the type of the Webhook that announces a draw offer in a correspondence match to a player that can accept it.
const DrawOffered = "draw.offered"

// Checkpoint is the saved state of an open correspondence match.
type Checkpoint struct {
	Match   game.TableID // the id of its first table
	Table   game.TableID // the table that wrote it
	Changes uint64       // rises with each checkpoint of the match, also across a restore
	Saved   time.Time
	Spec    []byte // a linkpb.CreateTable without secrets, from which the coordinator binds the players again
	State   []byte // contains hidden state, and must reach no player
}

// Turn is a prompt in a correspondence match, or a draw offer that waits for a player.
type Turn struct {
	Match, Table            game.TableID
	Game, Queue, BackendKey string
	Hand                    uint32
	Seat                    int
	Player                  game.PlayerID
	Prompt                  uint64 // with Table and Seat, it determines the webhook's id
	Deadline                time.Time
	OfferedBy               game.PlayerID // the player that offers a draw, in which case there is no Deadline; 0 = the turn is a prompt
}

// MatchResult is a finished correspondence match. Apart from Settings, it holds only what all seats may see.
type MatchResult struct {
	Match   game.TableID
	Ended   time.Time
	Players []game.PlayerID // by seat; 0 = a bot
	Summary []byte          // a wirepb.Match
	View    []byte          // a wirepb.TableView
	Outs    []wirepb.Out    // by seat, for Checkpoints.FinishMatch; may be nil

	Settings []byte // a linkpb.CreateTable for a rematch, with private setup data; MatchResults does not read it
}

// Checkpoints stores open correspondence matches, for shards, restores and offline checks. Implementations are safe for concurrent use.
type Checkpoints interface {
	// SaveMatches stores checkpoints, and the webhooks of turns, in one transaction. It skips a checkpoint that is older than the stored
	// one or whose match is finished, and a turn that it already has. It returns the tables whose match another table has continued or
	// finished, and skips their turns.
	SaveMatches(ctx context.Context, cluster string, checkpoints []Checkpoint, turns []Turn) (superseded []game.TableID, err error)
	// FinishMatch replaces a match's checkpoint with its result, unseen by all players. A repetition has no effect.
	FinishMatch(ctx context.Context, cluster string, result MatchResult) error
	// LeaveMatch stores a departure and its webhook, unless the match has finished, so that the match stays in the departed player's
	// match list. A repetition has no effect.
	LeaveMatch(ctx context.Context, cluster string, e MatchExit) error
	// OpenMatches lists the checkpoints of matches with ids above after, by id and without State.
	OpenMatches(ctx context.Context, cluster string, after game.TableID, limit int) ([]Checkpoint, error)
	// Checkpoint returns the checkpoint of an open match, or ErrNotFound.
	Checkpoint(ctx context.Context, cluster string, match game.TableID) (Checkpoint, error)
}

// MatchResults is the players' side of finished correspondence matches. It cannot read a checkpoint.
type MatchResults interface {
	// UnseenMatches lists a player's unseen results, newest first and without View.
	UnseenMatches(ctx context.Context, player game.PlayerID, limit int) ([]MatchResult, error)
	// SeeMatch removes a result from the player's list, if it is there.
	SeeMatch(ctx context.Context, player game.PlayerID, match game.TableID) error
}
