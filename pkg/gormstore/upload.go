package gormstore

import (
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"

	"teahouse/pkg/game"
)

var _ game.Uploads = (*Store)(nil)

// Upload implements game.Uploads. Two concurrent calls may both take the last free place; the next call removes the excess.
func (s *Store) Upload(ctx context.Context, r game.HandResult, often, most int) error {
	player := int64(r.Players[0])
	uploaded := func(db *gorm.DB) *gorm.DB {
		return db.Table("scores").Joins("JOIN settlements ON settlements.id = scores.settlement_id").
			Where("scores.player = ? AND table_id BETWEEN ? AND ?", player, int64(game.UploadedTable(0)), int64(game.LastUploaded))
	}
	var known, lately int64
	err := s.read(ctx, func(db *gorm.DB) error {
		if err := byKey(db.Model(&settlement{}), r.Key).Count(&known).Error; err != nil {
			return err
		}
		return uploaded(db).Where("finished_ms > ?", r.Finished.Add(-time.Hour).UnixMilli()).Count(&lately).Error
	})
	switch {
	case err != nil:
		return fmt.Errorf("gormstore: uploads of player %d: %w", player, err)
	case known == 0 && lately >= int64(often):
		return game.ErrTooOften
	}
	r.Practice, r.Totals, r.Last = true, nil, true
	if err := s.Settle(ctx, r); err != nil || known > 0 {
		return err
	}
	err = s.write(ctx, func(tx *gorm.DB) error {
		if err := s.lockRetention(tx); err != nil {
			return err
		}
		var hands []int64
		if err := uploaded(tx).Order("settlement_id DESC").Pluck("settlement_id", &hands).Error; err != nil {
			return err
		}
		old, err := unlinked(tx, hands[min(most, len(hands)):])
		if err != nil || len(old) == 0 {
			return err
		}
		return dropAll(tx, old, handTables)
	})
	if err != nil {
		return fmt.Errorf("gormstore: old uploads of player %d: %w", player, err)
	}
	return nil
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
