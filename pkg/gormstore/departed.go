package gormstore

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"teahouse/pkg/game"
)

// Departed returns the deleted and the banned players among these.
func (s *Store) Departed(ctx context.Context, players []game.PlayerID) (gone []game.PlayerID, err error) {
	for ids := range slices.Chunk(signed(players), 1000) {
		var banned, deleted []int64
		err := s.read(ctx, func(db *gorm.DB) (err error) {
			if banned, err = bannedAmong(db, ids); err != nil {
				return err
			}
			return db.Raw("SELECT player FROM erasures WHERE player IN ? AND player NOT IN (SELECT player FROM accounts WHERE player IN ?)", ids, ids).Scan(&deleted).Error
		})
		if err != nil {
			return nil, fmt.Errorf("gormstore: deleted and banned players: %w", s.unavailable(err))
		}
		for _, id := range slices.Concat(banned, deleted) {
			gone = append(gone, game.PlayerID(id))
		}
	}
	return gone, nil
}
