package gormstore

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// Upload implements store.Uploads. Two concurrent calls may both take the last free place; the next call removes the excess.
func (s *ResultStore) Upload(ctx context.Context, r store.HandResult, often, most int) error {
	earlier, err := s.uploads(ctx, r.Players[0])
	if err != nil {
		return err
	}
	var known int64
	if err := s.read(ctx, func(db *gorm.DB) error { return byKey(db.Model(&settlement{}), r.Key).Count(&known).Error }); err != nil {
		return fmt.Errorf("gormstore: uploads of player %d: %w", r.Players[0], err)
	}
	var lately int
	var surplus []int64
	for i, hand := range earlier {
		if hand.FinishedMs > r.Finished.Add(-time.Hour).UnixMilli() {
			lately++
		}
		if i+1 >= most {
			surplus = append(surplus, hand.ID)
		}
	}
	if known == 0 && lately >= often {
		return store.ErrTooOften
	}
	r.Practice, r.Totals, r.Last = true, nil, true
	if known > 0 || len(surplus) == 0 {
		return s.Settle(ctx, r)
	}
	if err := s.settleOver(ctx, r, surplus); err != nil {
		return fmt.Errorf("gormstore: upload of player %d: %w", r.Players[0], err)
	}
	return nil
}

// settleOver settles a hand, and in the same transaction deletes those of the older hands that have no share link.
func (s *ResultStore) settleOver(ctx context.Context, r store.HandResult, older []int64) error {
	if err := valid(r); err != nil {
		return err
	}
	hand := &unsettled{HandResult: r}
	return s.write(ctx, func(tx *gorm.DB) error {
		if err := s.lockRetention(tx); err != nil {
			return err
		}
		if err := s.settlementOf([]*unsettled{hand})(tx); err != nil || hand.err != nil {
			return cmp.Or(err, hand.err)
		}
		old, err := unlinked(tx, slices.Clone(older))
		if err != nil || len(old) == 0 {
			return err
		}
		return dropAll(tx, old, handTables)
	})
}

// uploads returns a player's uploaded hands, newest first. No index has them, so it pages through the player's history.
func (s *ResultStore) uploads(ctx context.Context, player game.PlayerID) (all []playedHand, err error) {
	const pageRows = 1000
	for before := uint64(0); ; {
		hands, err := s.playedHands(ctx, player, before, pageRows)
		for _, h := range hands {
			if h.TableID >= int64(game.UploadedTable(0)) && h.TableID <= int64(game.LastUploaded) {
				all = append(all, h)
			}
			before = uint64(h.ID)
		}
		if err != nil || len(hands) < pageRows {
			return all, err
		}
	}
}

// dropAll deletes the rows with these numbers.
func dropAll(tx *gorm.DB, numbers []int64, tables []numbered) error {
	for _, t := range tables {
		if err := tx.Where(t.key+" IN ?", numbers).Delete(t.row).Error; err != nil {
			return err
		}
	}
	return nil
}

// handTables lists the tables that store a hand, with its settlement row last.
var handTables = []numbered{{&archive{}, "settlement_id"}, {&score{}, "settlement_id"}, {&settlement{}, "id"}}
