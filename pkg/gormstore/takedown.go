package gormstore

import (
	"context"
	"errors"
	"fmt"
	"math"

	"gorm.io/gorm"

	"teahouse/pkg/game"
)

// replacedName maps a name that a moderator has withdrawn to its replacement, so that a round which began under the old name
// does not publish it again.
type replacedName struct {
	Player    int64 `gorm:"primaryKey;autoIncrement:false"`
	Name      string
	Withdrawn string
}

// withdrawnName is the until_ms of a name that a moderator has taken from an account. The account still logs in with it, but
// no player can take it.
const withdrawnName = forGood - 1

// ReplaceName replaces a withdrawn name in a player's totals, hands and messages. Reports keep it. An account must have been
// renamed already; keys are those of its withdrawn name.
func (s *Store) ReplaceName(ctx context.Context, player game.PlayerID, withdrawn, replacement string, keys []string) error {
	id := int64(player)
	err := s.write(ctx, func(tx *gorm.DB) error {
		return errors.Join(
			upsert(tx, []replacedName{{id, replacement, withdrawn}}),
			tx.Model(&name{}).Where("player = ? AND name_key IN ?", id, keys).Update("until_ms", int64(withdrawnName)).Error,
			tx.Model(&ban{}).Where("player = ?", id).Update("name", replacement).Error,
			tx.Model(&guest{}).Where("player = ?", id).Update("name", replacement).Error,
			renamePlayer(tx, id, replacement),
			renameInMatches(tx, id, replacement),
		)
	})
	for done, more := (erasure{id, replacement, math.MaxInt64, math.MaxInt64}), true; more && err == nil; {
		from := done
		err = s.write(ctx, func(tx *gorm.DB) (err error) {
			done = from // the transaction may run again
			more, err = done.step(tx, eraseAtOnce)
			return err
		})
	}
	if err != nil {
		return fmt.Errorf("gormstore: replace the name of player %d: %w", player, err)
	}
	return nil
}

// RemoveMessages deletes a player's messages in the lobby and in matches, in batches, and counts them. After an error, another call continues.
func (s *Store) RemoveMessages(ctx context.Context, player game.PlayerID) (removed int, err error) {
	for {
		var keys []int64
		var deleted int64
		err := s.write(ctx, func(tx *gorm.DB) error {
			own := func() *gorm.DB { return tx.Model(&chatLine{}).Where("player = ? AND high <= 0", int64(player)) }
			if err := own().Limit(eraseAtOnce).Pluck("say_key", &keys).Error; err != nil || len(keys) == 0 {
				return err
			}
			done := own().Where("say_key IN ?", keys).Delete(&chatLine{})
			deleted = done.RowsAffected
			return done.Error
		})
		if err != nil {
			return removed, fmt.Errorf("gormstore: remove the messages of player %d: %w", player, err)
		}
		if removed += int(deleted); len(keys) < eraseAtOnce {
			return removed, nil
		}
	}
}

// RemoveMessage deletes a lobby message, or returns game.ErrNotFound.
func (s *Store) RemoveMessage(ctx context.Context, number uint64) error {
	return s.removeOne(ctx, "message", &chatLine{}, "low = 0 AND high = 0 AND number = ?", number)
}

// RemoveAnnouncement deletes an announcement, or returns game.ErrNotFound.
func (s *Store) RemoveAnnouncement(ctx context.Context, id uint64) error {
	return s.removeOne(ctx, "announcement", &announcement{}, "id = ?", id)
}

func (s *Store) removeOne(ctx context.Context, what string, row any, where string, key uint64) error {
	err := s.write(ctx, func(tx *gorm.DB) error {
		deleted := tx.Where(where, int64(key)).Delete(row)
		if deleted.Error == nil && deleted.RowsAffected == 0 {
			return game.ErrNotFound
		}
		return deleted.Error
	})
	if err != nil {
		return fmt.Errorf("gormstore: remove %s %d: %w", what, key, err)
	}
	return nil
}
