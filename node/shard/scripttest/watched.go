package scripttest

import (
	"context"

	"teahouse/node/shard/scriptpool"
	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
)

// Watched is a script that is reloaded when it is saved, for the playground.
type Watched struct{ pool *scriptpool.Pool }

// Watch starts one worker. The caller must call Close.
func Watch(ctx context.Context, cfg scriptpool.Config) (*Watched, error) {
	cfg.Workers, cfg.Watch = 1, true
	pool, err := scriptpool.Start(ctx, cfg)
	if err != nil {
		return nil, err
	}
	return &Watched{pool}, nil
}

// Games returns the script's game as it was last loaded. Its hands call the worker synchronously, and work until ctx ends.
func (w *Watched) Games(ctx context.Context) ([]game.Game, error) {
	g, err := script.New(w.pool)
	if err != nil {
		return nil, err
	}
	return []game.Game{direct{g, ctx}}, nil
}

// Build changes with each reload.
func (w *Watched) Build() string { return w.pool.Describe().Build }

// Close stops the workers.
func (w *Watched) Close() error { return w.pool.Close() }
