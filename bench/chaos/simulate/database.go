package simulate

import (
	"bytes"
	"context"
	"errors"

	"teahouse/pkg/store"
)

// database stores what is settled. It may fail before or after writing.
type database struct {
	w     *world
	hands map[store.HandKey]store.HandResult
}

var errDatabase = errors.New("the database does not answer")

// Settle implements store.Results.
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

// VoidRound implements store.Results.
func (d *database) VoidRound(context.Context, store.VoidedRound) error { return nil }

// RatingChanges implements store.Results.
func (d *database) RatingChanges(context.Context, store.HandKey) ([]*store.RatingChange, error) {
	return nil, nil
}

// RecordStays implements store.Results.
func (d *database) RecordStays(context.Context, string, []store.StayEvent) error { return nil }

// Report implements store.Reports.
func (d *database) Report(context.Context, store.Report) error { return nil }
