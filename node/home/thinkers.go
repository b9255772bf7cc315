package home

import (
	"context"
	"runtime"
	"sync"

	"golang.org/x/sync/semaphore"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

const (
	// mostThinkers bounds the calls that think or wait for it: half of the look-ups that a node has at a time, so that the others go on.
	mostThinkers = 16
	// mostOfOne is the same for one player, who could take all of them otherwise.
	mostOfOne = 2
)

// Thinkers share a quarter of the processors among the calls that have bots think, since play needs the others. Who is one too many is told BUSY at once.
// It is safe for concurrent use.
type Thinkers struct {
	turns *semaphore.Weighted

	mu  sync.Mutex
	all int
	of  map[game.PlayerID]int // only those who have some
}

// NewThinkers makes Thinkers for this machine.
func NewThinkers() *Thinkers {
	return &Thinkers{turns: semaphore.NewWeighted(int64(max(1, runtime.GOMAXPROCS(0)/4))), of: make(map[game.PlayerID]int)}
}

// Enter waits for a player's turn. He has it until leave.
func (t *Thinkers) Enter(ctx context.Context, player game.PlayerID) (leave func(), err error) {
	if !t.count(player, 1) {
		return nil, game.Errorf(wirepb.Code_BUSY, "too many concurrent bot requests: retry shortly")
	}
	if t.turns.Acquire(ctx, 1) != nil {
		t.count(player, -1)
		return nil, game.Errorf(wirepb.Code_BUSY, "the bot compute limit is reached: retry shortly")
	}
	return func() {
		t.turns.Release(1)
		t.count(player, -1)
	}, nil
}

// count adds a call of a player, or takes it away. It reports false if there is no room for one more.
func (t *Thinkers) count(player game.PlayerID, n int) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	if n > 0 && (t.all == mostThinkers || t.of[player] == mostOfOne) {
		return false
	}
	t.all += n
	if t.of[player] += n; t.of[player] == 0 {
		delete(t.of, player)
	}
	return true
}
