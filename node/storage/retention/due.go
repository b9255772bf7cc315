package retention

import (
	"context"
	"maps"
	"slices"
	"time"

	"teahouse/pkg/store"
)

// resumeWithin is how long an unfinished count waits for the next call of Due. After that its numbers are too old.
const resumeWithin = 10 * time.Second

// tally is a dry run in progress. It advances only while a call of Due waits for it.
type tally struct {
	turn   chan struct{} // holds a token while a caller runs a batch
	walk   *walk         // guarded by turn
	limits Limits

	// guarded by Keeper.mu
	counts   []Count
	advanced time.Time // end of the latest batch
}

// Due counts until ctx ends, and deletes nothing. If a count has More, a call that follows at once continues where this one
// has stopped. Concurrent calls share the work. It fails if ctx ends before any batch does.
func (k *Keeper) Due(ctx context.Context) ([]Count, error) {
	began := time.Now()
	limits, err := k.cfg.Limits(ctx)
	if err != nil {
		return nil, err
	}
	t := k.currentTally(limits)
	for ended := false; !ended && err == nil; {
		ended, err = k.countBatch(ctx, t)
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	if ctx.Err() != nil && t.advanced.After(began) {
		err = nil
	}
	return slices.Clone(t.counts), err
}

// currentTally returns the count that is in progress under these limits, or begins one.
func (k *Keeper) currentTally(l Limits) *tally {
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.tally != nil && time.Since(k.tally.advanced) < resumeWithin && maps.Equal(k.tally.limits.Days, l.Days) {
		return k.tally
	}
	counts := expiring(l)
	for i := range counts {
		counts[i].More = true
	}
	k.tally = &tally{turn: make(chan struct{}, 1), walk: k.newWalk(store.Expiry{DryRun: true}), limits: l, counts: counts, advanced: time.Now()}
	return k.tally
}

// countBatch adds the next batch to t, unless t has ended.
func (k *Keeper) countBatch(ctx context.Context, t *tally) (ended bool, err error) {
	if err := ctx.Err(); err != nil {
		return false, err
	}
	select {
	case t.turn <- struct{}{}:
		defer func() { <-t.turn }()
	case <-ctx.Done():
		return false, ctx.Err()
	}
	if len(t.walk.kinds) == 0 {
		return true, nil
	}
	out, err := k.advance(ctx, t.walk, t.limits)
	if err != nil {
		return false, err
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	for i := range t.counts {
		count := &t.counts[i]
		if count.What == t.walk.expiry.What {
			count.Due, count.More = count.Due+out.Gone, out.More
		}
	}
	t.advanced = time.Now()
	ended = len(t.walk.kinds) == 0
	if ended && k.tally == t {
		k.tally = nil
	}
	return ended, nil
}
