// Package guardtest lets tests outside node run a game as a node runs a third-party one. Only tests import it.
package guardtest

import (
	"time"

	"teahouse/node/shard/guard"
	"teahouse/pkg/game"
)

// Game wraps g, so that its tables are pinned to a version and the replicas compare their checksums.
func Game(g game.Game) (game.Game, error) { return guard.WrapWithin(g, time.Hour) }
