package challenges

import (
	"slices"

	"teahouse/pkg/game"
)

// Refund stops counting the rated challenge of an aborted match, which was accepted at a Unix time.
func (b *Book) Refund(queue string, players []game.PlayerID, unixMs uint64) {
	stranger := func(id uint64) bool { return !slices.Contains(players, game.PlayerID(id)) }
	for i, r := range slices.Backward(b.rated) {
		if r.UnixMs == unixMs && r.Queue == queue && !slices.ContainsFunc(r.Players, stranger) {
			b.countRated(r, -1)
			b.rated = slices.Concat(b.rated[:i], b.rated[i+1:]) // snapshots share the old list
			return
		}
	}
}
