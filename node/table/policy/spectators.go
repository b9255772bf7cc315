package policy

import (
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

// Private reports whether a new table admits no spectators, whatever its game and its queue allow. A host opens the table of a room or
// a challenge by naming a delay, and a backend opens its own with an override.
func Private(spec *linkpb.CreateTable) bool {
	switch origin := originOf(spec); {
	case origin == game.FromQueue, spec.GetRestores() != 0: // a restored match keeps its policy
		return false
	case origin == game.FromBackend:
		return !spec.GetTimers().Admits(false)
	}
	return spec.GetWatchS() == 0
}
