package gormstore

import (
	"context"
	"fmt"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// LeaveMatch implements store.Checkpoints.
func (s *MatchStore) LeaveMatch(ctx context.Context, cluster string, e store.MatchExit) error {
	err := s.write(ctx, func(tx *gorm.DB) error {
		id := int64(e.Table)
		stored, err := s.lockMatches(tx, cluster, []int64{id})
		if err != nil || stored[id].EndedMs != 0 {
			return err
		}
		if s.webhooks.enabled.Load() {
			if err := s.webhooks.enqueueStays(tx, cluster, []store.StayEvent{e.StayEvent}); err != nil {
				return err
			}
		}
		return tx.Clauses(clause.OnConflict{
			Columns:   []clause.Column{{Name: "match_id"}, {Name: "player"}},
			DoUpdates: clause.Assignments(map[string]any{"departure": int32(e.Out)}),
		}).Create(&matchMember{MatchID: id, Player: int64(e.Player), Seat: e.Seat, Departure: e.Out}).Error
	})
	if err != nil {
		return fmt.Errorf("gormstore: player %d leaves match %v: %w", e.Player, e.Table, err)
	}
	return nil
}

// LeftMatches returns up to limit matches that continue without a player, and why the player is out.
func (s *MatchStore) LeftMatches(ctx context.Context, player game.PlayerID, limit int) (map[game.TableID]wirepb.Out, error) {
	var rows []matchMember
	err := s.read(ctx, func(db *gorm.DB) error {
		return db.Where("player = ? AND departure > 0", int64(player)).Order("match_id DESC").Limit(limit).Find(&rows).Error
	})
	if err != nil {
		return nil, fmt.Errorf("gormstore: matches that player %d has left: %w", player, err)
	}
	left := make(map[game.TableID]wirepb.Out, len(rows))
	for _, r := range rows {
		left[game.TableID(r.MatchID)] = r.Departure
	}
	return left, nil
}
