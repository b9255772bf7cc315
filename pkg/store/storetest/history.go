package storetest

import (
	"context"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// NoRestores is the store.History of a database that has never been restored.
type NoRestores struct{}

func (NoRestores) Restores() store.Restores { return nil }

func (NoRestores) Lost(context.Context, game.TableID) (store.Restore, error) {
	return store.Restore{}, store.ErrNotFound
}

func (NoRestores) LossAccepted(context.Context) (time.Time, error) { return time.Time{}, nil }
