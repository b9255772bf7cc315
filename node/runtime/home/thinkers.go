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
	// mostThinkers limits the calls that run bots or wait to. It is half of a node's default lookup workers, so other lookups continue.
	mostThinkers = 16
	// mostOfOne limits one player's calls that run bots or wait to, so that one player cannot take all slots.
	mostOfOne = 2
)

// Thinkers is the bot compute limit. The calls that run bots share a quarter of the CPUs, because play needs the rest. A call beyond
// mostThinkers or mostOfOne gets BUSY at once.
// It is safe for concurrent use.
type Thinkers struct {
	turns *semaphore.Weighted

	mu  sync.Mutex
	all int
	of  map[game.PlayerID]int // number of running or waiting calls by player; no entry is 0
}

// NewThinkers returns a limit sized for this machine's CPUs.
func NewThinkers() *Thinkers {
	return &Thinkers{turns: semaphore.NewWeighted(int64(max(1, runtime.GOMAXPROCS(0)/4))), of: make(map[game.PlayerID]int)}
}

// Enter waits for a CPU slot for a player's call. The caller must call leave to release it.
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

// count adds (n = 1) or removes (n = -1) a player's call. It returns false if a limit forbids one more.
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
