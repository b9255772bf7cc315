package gormstore

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"teahouse/pkg/cluster/token"
	"teahouse/pkg/game"
)

// revocation is a revoked token family. With Earlier, it also revokes the player's families with lower numbers.
type revocation struct {
	Player  int64 `gorm:"primaryKey;autoIncrement:false"`
	Family  int64 `gorm:"primaryKey;autoIncrement:false"`
	Earlier bool  `gorm:"primaryKey"`
	UntilMs int64
}

// SaveRevocations stores revocations whose Until is Unix time, and raises the named mark to the number of the last one. It is
// idempotent. It skips what can be undone, namely a guest's ban and the end of a ban: Ban and Unban record those.
func (s *AccountStore) SaveRevocations(ctx context.Context, markName string, list []token.Revocation) error {
	if len(list) == 0 {
		return nil
	}
	var rows []revocation
	for _, r := range list {
		if !r.Ban.Restorable && !r.Ban.Lift {
			rows = append(rows, revocation{int64(r.Player), int64(r.Family), r.All, int64(r.Until)})
		}
	}
	err := s.write(ctx, func(tx *gorm.DB) error {
		// The mark comes first: its lock keeps two leaders from inserting the same rows at once.
		if err := raise(tx, mark{markName, int64(list[len(list)-1].Number)}); err != nil || len(rows) == 0 {
			return err
		}
		return tx.Clauses(clause.OnConflict{DoNothing: true}).Create(&rows).Error
	})
	if err != nil {
		return fmt.Errorf("gormstore: save revocations: %w", err)
	}
	return nil
}

// RevokedFamilies returns those of a player's token families that a saved revocation covers.
func (s *AccountStore) RevokedFamilies(ctx context.Context, player game.PlayerID, families []uint64) ([]uint64, error) {
	if len(families) == 0 {
		return nil, nil
	}
	var rows []revocation
	err := s.read(ctx, func(db *gorm.DB) error {
		return db.Where("player = ? AND family >= ? AND (earlier = ? OR family IN ?)", int64(player), int64(slices.Min(families)), true, signed(families)).
			Find(&rows).Error
	})
	if err != nil {
		return nil, fmt.Errorf("gormstore: revocations of player %d: %w", player, err)
	}
	var saved token.Revocations
	for i, r := range rows {
		saved.Add(token.Revocation{Number: uint64(i + 1), Player: uint64(player), Family: uint64(r.Family), All: r.Earlier})
	}
	return slices.DeleteFunc(slices.Clone(families), func(family uint64) bool { return !saved.End(uint64(player), family) }), nil
}
