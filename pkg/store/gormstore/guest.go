package gormstore

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"teahouse/pkg/game"
)

// guest is a player without an account who may still return, whether or not a hand of the player has been settled.
type guest struct {
	Player int64 `gorm:"primaryKey;autoIncrement:false"`
	Name   string
	SeenMs int64
}

// SaveVisits records that guests, given with their names, were present at a time. It skips players who have or had an account,
// and changes no stored name.
func (s *AccountStore) SaveVisits(ctx context.Context, names map[game.PlayerID]string, at time.Time) error {
	players := slices.Sorted(maps.Keys(names))
	err := s.write(ctx, func(tx *gorm.DB) error {
		who, err := s.identify(tx, players...)
		if err != nil {
			return err
		}
		var rows []guest
		for _, player := range players {
			if id := int64(player); who.current[id] == "" && who.deleted[id] == "" {
				rows = append(rows, guest{id, cmp.Or(who.replaced[id], names[player]), at.UnixMilli()})
			}
		}
		if len(rows) == 0 {
			return nil
		}
		return tx.Clauses(clause.OnConflict{Columns: []clause.Column{{Name: "player"}}, DoUpdates: clause.AssignmentColumns([]string{"seen_ms"})}).Create(&rows).Error
	})
	if err != nil {
		return fmt.Errorf("gormstore: save the visits of guests: %w", err)
	}
	return nil
}

// dropGuest deletes the row of a guest who has registered.
func dropGuest(tx *gorm.DB, player int64) error {
	return tx.Where("player = ?", player).Delete(&guest{}).Error
}

// latest returns the name that a player's totals get from a hand. A coordinator of release 0.4.0 or earlier seats a forgotten
// guest under a generated name, which must not replace the chosen one.
func (p player) latest(seated string) string {
	if seated == fmt.Sprint("guest-", p.Player) {
		return p.Name
	}
	return seated
}
