package game

import "context"

// Rung is a player-owned bot's standing on the ladder, and the hand that it is playing there.
type Rung struct {
	Player PlayerID
	Turn   uint64   // number of its open prompt, counted from 1 over all deals
	Seed   [32]byte // of the deal; secret
	Hand   []byte   // Hand.Snapshot
	Leads  []int64  // for each of its latest deals, its points minus the strong bot's on the same deal; newest last
	Deals  uint64   // total number of deals that it has completed
	// Mean is its average lead per hundred deals, and Sure is the lower end of Mean's confidence interval.
	Mean, Sure int64
	Ranked     bool // it has played enough deals to be listed
}

// Ladder stores one Rung per bot, for as long as the bot's account exists.
type Ladder interface {
	// Rung returns a bot's rung, or ErrNotFound if the bot has not started.
	Rung(ctx context.Context, player PlayerID) (Rung, error)
	// Climb stores r in place of the rung of the previous turn. It fails with ErrReplaced if that is no longer the stored one.
	Climb(ctx context.Context, r Rung) error
	// Rungs lists the best limit ranked bots, highest Sure first, and then omits the banned ones. Seed, Hand and Leads are not set.
	Rungs(ctx context.Context, limit int) ([]Rung, error)
}
