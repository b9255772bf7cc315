package simulate

import (
	"bytes"
	"context"
	"errors"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// database stores what is settled. It may fail before or after writing.
type database struct {
	w     *world
	hands map[store.HandKey]store.HandResult
}

var errDatabase = errors.New("the database does not answer")

// Settle implements game.Results.
func (d *database) Settle(_ context.Context, r store.HandResult) error {
	w := d.w
	if g := w.groups[r.Key.Table.Shard()]; w.fault(w.plan.aim) && g.leader() != nil {
		w.moment(g.leader())
	}
	if w.fault(w.plan.database) {
		return errDatabase
	}
	old, ok := d.hands[r.Key]
	if w.reach("a hand is settled that the database has", ok); ok {
		if !bytes.Equal(old.Hash[:], r.Hash[:]) {
			w.book.violate("table %v hand %d is settled with two results", r.Key.Table, r.Key.Hand)
			return store.ErrResultConflict
		}
	} else {
		sum := int64(0)
		for _, s := range r.Scores {
			sum += s
		}
		if sum != 0 && !r.Unstaked {
			w.book.violate("table %v hand %d: scores sum to %d", r.Key.Table, r.Key.Hand, sum)
		}
		w.tracef("table %v hand %d is settled", r.Key.Table, r.Key.Hand)
	}
	d.hands[r.Key] = r
	if w.fault(w.plan.database) {
		return errDatabase
	}
	return nil
}

// Void implements game.Results.
func (d *database) Void(context.Context, string, game.TableID) error { return nil }

// Archive implements game.Results.
func (d *database) Archive(context.Context, store.HandKey, game.PlayerID) ([]byte, error) {
	return nil, store.ErrNotFound
}

// Hands implements game.Results.
func (d *database) Hands(context.Context, game.PlayerID, uint64, int) ([]store.HandLine, error) {
	return nil, nil
}

// Profile implements game.Results.
func (d *database) Profile(context.Context, game.PlayerID) (store.Profile, error) {
	return store.Profile{}, store.ErrNotFound
}

// Report implements game.Reports.
func (d *database) Report(context.Context, store.Report) error { return nil }
