package home

import (
	"context"
	"log/slog"
	"slices"

	"teahouse/pkg/game"
)

// Remembered returns the names of those whom the cluster has seen lately. It may have to ask, for half a second at most.
type Remembered func(context.Context, ...game.PlayerID) map[game.PlayerID]string

// Names says what players are called.
type Names struct {
	Remembered Remembered
	// Stored are those of others.
	Stored func(context.Context, []game.PlayerID) (map[game.PlayerID]string, error)
	Logger *slog.Logger
}

// Of returns the names that are known. Without the database some are missing.
func (n Names) Of(ctx context.Context, players ...game.PlayerID) map[game.PlayerID]string {
	names := n.Remembered(ctx, players...)
	others := slices.DeleteFunc(slices.Clone(players), func(p game.PlayerID) bool { return names[p] != "" })
	if len(others) == 0 {
		return names
	}
	stored, err := n.Stored(ctx, others)
	if err != nil {
		n.Logger.Warn("cannot load player names; showing players without them", "error", err)
	}
	for p, name := range stored {
		names[p] = name
	}
	return names
}

// Each makes a Remembered of what knows names without asking; "" = it does not know one.
func Each(name func(game.PlayerID) string) Remembered {
	return func(_ context.Context, players ...game.PlayerID) map[game.PlayerID]string {
		names := make(map[game.PlayerID]string, len(players))
		for _, p := range players {
			if known := name(p); known != "" {
				names[p] = known
			}
		}
		return names
	}
}
