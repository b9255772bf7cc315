package gormstore

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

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
		return errors.Join(withdrawName(tx, row, keys), recordTakedown(tx, store.NameTakenDown, uint64(player)))
	})
	if err != nil {
		return fmt.Errorf("gormstore: replace the name of player %d: %w", player, err)
	}
	return nil
}

func withdrawName(tx *gorm.DB, r replacedName, keys []string) error {
	return errors.Join(
		upsert(tx, []replacedName{r}),
		tx.Model(&name{}).Where("player = ? AND name_key IN ?", r.Player, keys).Update("until_ms", int64(withdrawnName)).Error,
		tx.Model(&ban{}).Where("player = ?", r.Player).Update("name", r.Name).Error,
		tx.Model(&guest{}).Where("player = ?", r.Player).Update("name", r.Name).Error,
		startCleanups(tx, r.Player, r.Name, renameInMessages, renameInMatches, renameInHands),
		renamePlayer(tx, r.Player, r.Name),
	)
}

// WithdrawMessages has CleanUp delete a player's messages in the lobby and in matches. It is safe to repeat.
func (s *ChatStore) WithdrawMessages(ctx context.Context, player game.PlayerID) error {
	err := s.write(ctx, func(tx *gorm.DB) error {
		if err := startCleanups(tx, int64(player), "", deleteMessages); err != nil {
			return err
		}
		return recordTakedown(tx, store.MessagesTakenDown, uint64(player))
	})
	if err != nil {
		return fmt.Errorf("gormstore: remove the messages of player %d: %w", player, err)
	}
	return nil
}

// RemoveMessage deletes a lobby message, or returns store.ErrNotFound.
func (s *ChatStore) RemoveMessage(ctx context.Context, number uint64) error {
	return s.removeOne(ctx, "message", store.LobbyMessageTakenDown, &chatLine{}, "low = 0 AND high = 0 AND number = ?", number)
}

// RemoveAnnouncement deletes an announcement, or returns store.ErrNotFound.
func (s *PeopleStore) RemoveAnnouncement(ctx context.Context, id uint64) error {
	return s.removeOne(ctx, "announcement", store.AnnouncementTakenDown, &announcement{}, "id = ?", id)
}

func (s *connection) removeOne(ctx context.Context, what string, kind store.TakedownKind, row any, where string, key uint64) error {
	err := s.write(ctx, func(tx *gorm.DB) error {
		deleted := tx.Where(where, int64(key)).Delete(row)
		if deleted.Error != nil {
			return deleted.Error
		}
		if deleted.RowsAffected == 0 {
			return store.ErrNotFound
		}
		return recordTakedown(tx, kind, key)
	})
	if err != nil {
		return fmt.Errorf("gormstore: remove %s %d: %w", what, key, err)
	}
	return nil
}

// takedownPrefix begins the name of a takedown's row in marks: "takedown:MILLISECONDS:KIND:ID". The time has a fixed width, so the
// recent takedowns are a range of the index.
const takedownPrefix = "takedown:"

func takedownsAt(at time.Time) string {
	return fmt.Sprintf("%s%015d:", takedownPrefix, max(at.UnixMilli(), 0))
}

func recordTakedown(tx *gorm.DB, kind store.TakedownKind, id uint64) error {
	now := time.Now()
	return replaceMarks(tx, mark{fmt.Sprintf("%s%s:%d", takedownsAt(now), kind, id), now.UnixMilli()})
}

// Takedowns returns the takedowns from a time on, oldest first.
func (s *ModerationStore) Takedowns(ctx context.Context, since time.Time) (all []store.Takedown, err error) {
	var rows []mark
	err = s.read(ctx, func(db *gorm.DB) error {
		return db.Where("name > ? AND name < ?", takedownsAt(since), pastPrefix(takedownPrefix)).Order("name").Find(&rows).Error
	})
	if err != nil {
		return nil, fmt.Errorf("gormstore: list takedowns: %w", err)
	}
	for _, row := range rows {
		t, err := takedownOf(row)
		if err != nil {
			return nil, err
		}
		all = append(all, t)
	}
	return all, nil
}

func takedownOf(row mark) (t store.Takedown, err error) {
	t.At = time.UnixMilli(row.Reached).UTC()
	kind, id, _ := strings.Cut(strings.TrimPrefix(row.Name, takedownsAt(t.At)), ":")
	t.Kind = store.TakedownKind(kind)
	if t.ID, err = strconv.ParseUint(id, 10, 64); err != nil {
		return t, fmt.Errorf("gormstore: read the mark %q: %w", row.Name, err)
	}
	return t, nil
}
