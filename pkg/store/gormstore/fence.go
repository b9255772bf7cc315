package gormstore

import (
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// FenceTable is VoidRound for a table that no player or backend was given. It sends no webhook. If a shard runs the table
// nevertheless, the database accepts no hand of it and, of a correspondence match, no checkpoint, turn or result. It is idempotent.
func (s *MatchStore) FenceTable(ctx context.Context, cluster string, table game.TableID, correspondence bool) error {
	err := s.write(ctx, func(tx *gorm.DB) error {
		err := tx.Clauses(clause.OnConflict{DoNothing: true}).Create(&voidedTable{cluster, int64(table)}).Error
		if err != nil || !correspondence {
			return err
		}
		return s.finishMatch(tx, cluster, store.MatchResult{Match: table, Ended: time.Now()}, nil)
	})
	if err != nil {
		return fmt.Errorf("gormstore: fence table %v: %w", table, err)
	}
	return nil
}
