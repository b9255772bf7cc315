package store

import (
	"context"

	"teahouse/pkg/game"
)

// Rung is the record of one player-owned bot on the ladder, which ranks such bots: its results, and the hand that it is playing.
type Rung struct {
	Player game.PlayerID
	Turn   uint64   // number of the bot's open prompt, counted from 1 over all deals
	Seed   [32]byte // seed of the current deal; secret
	Hand   []byte   // the current hand, as Hand.Snapshot returns it
	Leads  []int64  // for each of its latest deals, its points minus the strong bot's on the same deal; newest last
	Deals  uint64   // total number of deals that the bot has completed
	// Mean is its average lead per hundred deals, and Sure is the lower end of Mean's confidence interval.
	Mean, Sure int64
	Ranked     bool // the bot has played enough deals to be listed
}

// Ladder stores one Rung per bot, for as long as the bot's account exists.
type Ladder interface {
	// Rung returns a bot's record, or ErrNotFound if the bot has not started.
	Rung(ctx context.Context, player game.PlayerID) (Rung, error)
	// Climb stores r as the bot's record. It fails with ErrReplaced unless the stored record has the turn r.Turn-1 or, for turn 1,
	// there is none yet.
	Climb(ctx context.Context, r Rung) error
	// Rungs lists the best limit ranked bots, highest Sure first, and then omits the banned ones. Seed, Hand and Leads are not set.
	Rungs(ctx context.Context, limit int) ([]Rung, error)
}
