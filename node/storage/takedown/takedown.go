// Package takedown follows the takedowns in the database, so that a node drops removed content from its memory even if it was paused or
// cut off when the removal was broadcast.
//
//	err := takedown.Follow(ctx, db.Moderation.Takedowns, func(t store.Takedown) { … })
//
// It knows no cache. node/host wires it.
package takedown

import (
	"context"
	"time"

	"teahouse/node/runtime/duty"
	"teahouse/pkg/store"
)

const (
	readEvery  = 2 * time.Second
	readWithin = 2 * time.Second
	// overlap is how far each read goes back before the last successful one. A takedown gets its time from another node's clock, and
	// before it is committed.
	overlap = 10 * time.Minute
)

// List returns the takedowns from a time on.
type List func(ctx context.Context, since time.Time) ([]store.Takedown, error)

// Follow calls apply once for each takedown, until ctx ends. It begins with those shortly before the call.
func Follow(ctx context.Context, list List, apply func(store.Takedown)) error {
	lastRead := time.Now()
	var applied map[store.Takedown]bool // the result of the last successful read
	step := func(ctx context.Context) error {
		ctx, cancel := context.WithTimeout(ctx, readWithin)
		defer cancel()
		began := time.Now()
		recent, err := list(ctx, lastRead.Add(-overlap))
		if err != nil {
			return err
		}
		found := make(map[store.Takedown]bool, len(recent))
		for _, t := range recent {
			if !applied[t] {
				apply(t)
			}
			found[t] = true
		}
		lastRead, applied = began, found
		return nil
	}
	return duty.Poll{Job: duty.Takedowns, Every: readEvery, Step: step}.Run(ctx)
}
