package home

import (
	"context"
	"log/slog"
	"slices"

	"teahouse/pkg/game"
)

// Remembered returns the names of players that the cluster has seen recently. It may make a call, which takes at most half a second.
type Remembered func(context.Context, ...game.PlayerID) map[game.PlayerID]string

// Names looks up players' names.
type Names struct {
	Remembered Remembered
	// Stored reads the other players' names from the database.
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

// Each makes a Remembered from a local lookup function, which returns "" for an unknown player.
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
