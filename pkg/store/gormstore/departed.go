package gormstore

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"teahouse/pkg/game"
)

// Departed returns the deleted and the banned players among these.
func (s *AccountStore) Departed(ctx context.Context, players []game.PlayerID) (gone []game.PlayerID, err error) {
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

// Suspended returns those among these players that have a ban with an end, or whose owner has one.
func (s *AccountStore) Suspended(ctx context.Context, players []game.PlayerID) (suspended []game.PlayerID, err error) {
	for ids := range slices.Chunk(signed(players), 1000) {
		var found []game.PlayerID
		err := s.read(ctx, func(db *gorm.DB) error {
			return db.Raw("SELECT player FROM bans WHERE player IN ? AND until_ms + 0 < ? UNION ALL "+
				"SELECT a.player FROM accounts a JOIN bans b ON b.player = a.owner WHERE a.player IN ? AND b.until_ms + 0 < ?",
				ids, int64(forGood), ids, int64(forGood)).Scan(&found).Error
		})
		if err != nil {
			return nil, fmt.Errorf("gormstore: players with a timed ban: %w", s.unavailable(err))
		}
		suspended = append(suspended, found...)
	}
	return suspended, nil
}
