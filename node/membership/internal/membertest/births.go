// Package membertest has a fake that the tests of several parts of node/membership share.
package membertest

import (
	"context"
	"sync"

	"teahouse/pkg/store"
)

// Births is a store.Births in memory. It keeps the first record that is proposed.
type Births struct {
	mu      sync.Mutex
	Birth   *store.Birth
	Renewed bool // the database waits for a restored cluster with the id "k"
}

type renewedError struct{ error }

func (e renewedError) Unwrap() error { return e.error }

func (renewedError) Renewed() string { return "k" }

func (b *Births) Bear(_ context.Context, proposal store.Birth) (store.Birth, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.Birth == nil {
		b.Birth = &proposal
	}
	return *b.Birth, nil
}

func (b *Births) Born(context.Context) (store.Birth, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.Birth == nil && b.Renewed {
		return store.Birth{}, renewedError{store.ErrNotFound}
	}
	if b.Birth == nil {
		return store.Birth{}, store.ErrNotFound
	}
	return *b.Birth, nil
}
