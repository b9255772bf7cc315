package gormstore

import (
	"context"
	"errors"
	"fmt"

	"gorm.io/gorm"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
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

// seatName is SQL for the column name of scores, as players see it.
func seatName() string {
	const replacement = "(SELECT r.name FROM replaced_names r WHERE r.player = scores.player AND r.withdrawn = scores.name)"
	return "COALESCE(" + pendingName(renameInHands, "scores") + ", " + replacement + ", scores.name) AS name"
}

// WithdrawName replaces a player's name in all that players read, and leaves it to CleanUp to rewrite the player's hands, matches
// and messages. Reports keep the name. keys are those of an account's withdrawn name; the caller renames the account. It is safe
// to repeat.
func (s *AccountStore) WithdrawName(ctx context.Context, player game.PlayerID, withdrawn, replacement string, keys []string) error {
	id := int64(player)
	err := s.write(ctx, func(tx *gorm.DB) error {
		var earlier replacedName
		if err := ignoreNone(tx.Where("player = ?", id).Take(&earlier).Error); err != nil {
			return err
		}
		row := replacedName{id, replacement, withdrawn}
		if earlier.Name == withdrawn { // a repetition: a running round may still have the original name
			row.Withdrawn = earlier.Withdrawn
		}
		return errors.Join(
			upsert(tx, []replacedName{row}),
			tx.Model(&name{}).Where("player = ? AND name_key IN ?", id, keys).Update("until_ms", int64(withdrawnName)).Error,
			tx.Model(&ban{}).Where("player = ?", id).Update("name", replacement).Error,
			tx.Model(&guest{}).Where("player = ?", id).Update("name", replacement).Error,
			startCleanups(tx, id, replacement, renameInMessages, renameInMatches, renameInHands),
			renamePlayer(tx, id, replacement),
		)
	})
	if err != nil {
		return fmt.Errorf("gormstore: replace the name of player %d: %w", player, err)
	}
	return nil
}

// WithdrawMessages has CleanUp delete a player's messages in the lobby and in matches. It is safe to repeat.
func (s *ChatStore) WithdrawMessages(ctx context.Context, player game.PlayerID) error {
	if err := s.write(ctx, func(tx *gorm.DB) error { return startCleanups(tx, int64(player), "", deleteMessages) }); err != nil {
		return fmt.Errorf("gormstore: remove the messages of player %d: %w", player, err)
	}
	return nil
}

// RemoveMessage deletes a lobby message, or returns store.ErrNotFound.
func (s *ChatStore) RemoveMessage(ctx context.Context, number uint64) error {
	return s.removeOne(ctx, "message", &chatLine{}, "low = 0 AND high = 0 AND number = ?", number)
}

// RemoveAnnouncement deletes an announcement, or returns store.ErrNotFound.
func (s *PeopleStore) RemoveAnnouncement(ctx context.Context, id uint64) error {
	return s.removeOne(ctx, "announcement", &announcement{}, "id = ?", id)
}

func (s *connection) removeOne(ctx context.Context, what string, row any, where string, key uint64) error {
	err := s.write(ctx, func(tx *gorm.DB) error {
		deleted := tx.Where(where, int64(key)).Delete(row)
		if deleted.Error == nil && deleted.RowsAffected == 0 {
			return store.ErrNotFound
		}
		return deleted.Error
	})
	if err != nil {
		return fmt.Errorf("gormstore: remove %s %d: %w", what, key, err)
	}
	return nil
}
