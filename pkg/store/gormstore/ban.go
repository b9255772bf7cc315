package gormstore

import (
	"context"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// ban records a guest's ban, or the expiry time of an account's ban. Whether an account is banned is decided by
// accounts.banned, because earlier releases know only that column.
type ban struct {
	Player  int64 `gorm:"primaryKey;autoIncrement:false"`
	Name    string
	Guest   bool
	UntilMs int64
}

// bannedAmong returns the banned guests, accounts and bots among ids.
func bannedAmong(db *gorm.DB, ids []int64) (banned []int64, err error) {
	err = db.Raw("SELECT player FROM accounts WHERE player IN ? AND banned = ? UNION ALL SELECT player FROM bans WHERE player IN ? AND guest = ?",
		ids, true, ids, true).Scan(&banned).Error
	return banned, err
}

// Ban records or replaces a ban and has the leaderboards updated. For an account, set store.Account.Banned first.
func (s *AccountStore) Ban(ctx context.Context, b store.Ban) error {
	row := ban{int64(b.Player), b.Name, b.Guest, forGood}
	if !b.Until.IsZero() {
		row.UntilMs = b.Until.UnixMilli()
	}
	return s.changeBan(ctx, row.Player, banMark, func(tx *gorm.DB) error { return upsert(tx, []ban{row}) })
}

// Unban reverses Ban. For an account, clear store.Account.Banned first.
func (s *AccountStore) Unban(ctx context.Context, player game.PlayerID) error {
	return s.changeBan(ctx, int64(player), unbanMark, func(tx *gorm.DB) error { return tx.Where("player = ?", int64(player)).Delete(&ban{}).Error })
}

// The marks of changeBan.
const banMark, unbanMark = -1, -2

// changeBan runs change, and queues the player and the player's bots for a leaderboard update. mark is stored in place of a
// settlement's ID. It differs between Ban and Unban, so that a running update for one does not dequeue the other.
func (s *AccountStore) changeBan(ctx context.Context, player, mark int64, change func(*gorm.DB) error) error {
	err := s.write(ctx, func(tx *gorm.DB) error {
		if err := change(tx); err != nil {
			return err
		}
		return markWithBots(tx, player, mark)
	})
	if err != nil {
		return fmt.Errorf("gormstore: ban of player %d: %w", player, err)
	}
	return nil
}

func markWithBots(tx *gorm.DB, player, mark int64) error {
	var ids []int64
	if err := tx.Model(&account{}).Where("owner = ?", player).Pluck("player", &ids).Error; err != nil {
		return err
	}
	ids = append(ids, player)
	slices.Sort(ids)
	marks := make(map[int64]int64)
	for _, id := range ids {
		marks[id] = mark
	}
	return markChanged(tx, ids, marks)
}

// BanOf returns what Ban has recorded, or the zero value.
func (s *AccountStore) BanOf(ctx context.Context, player game.PlayerID) (store.Ban, error) {
	var row ban
	err := s.read(ctx, func(db *gorm.DB) error { return ignoreNone(db.Where("player = ?", int64(player)).Take(&row).Error) })
	if err != nil {
		return store.Ban{}, fmt.Errorf("gormstore: ban of player %d: %w", player, err)
	}
	b := store.Ban{Player: game.PlayerID(row.Player), Name: row.Name, Guest: row.Guest}
	if row.UntilMs != 0 && row.UntilMs != forGood {
		b.Until = time.UnixMilli(row.UntilMs).UTC()
	}
	return b, nil
}

// ExpiredBans lists players whose ban is due to be lifted, earliest first.
func (s *AccountStore) ExpiredBans(ctx context.Context, now time.Time, limit int) (players []game.PlayerID, err error) {
	err = s.read(ctx, func(db *gorm.DB) error {
		return db.Model(&ban{}).Where("until_ms <= ?", now.UnixMilli()).Order("until_ms").Limit(limit).Pluck("player", &players).Error
	})
	if err != nil {
		return nil, fmt.Errorf("gormstore: expired bans: %w", err)
	}
	return players, nil
}
