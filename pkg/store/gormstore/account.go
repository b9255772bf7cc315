package gormstore

import (
	"context"
	"errors"
	"fmt"
	"math"
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// AccountStore has accounts, guests, external logins, bans and revoked logins, and cleans up after deletions and takedowns.
type AccountStore struct{ *connection }

// account is a registered player.
type account struct {
	Player    int64 `gorm:"primaryKey;autoIncrement:false"`
	Name      string
	NameKey   string
	LookKey   string
	Password  string
	CreatedMs int64
	RenamedMs int64 // 0 = never
	RevokedMs int64 // ID tokens issued until then no longer log in; 0 = none is revoked
	Banned    bool
	Owner     int64         // owner of a bot account; 0 = a person
	Logins    []store.Login `gorm:"serializer:json"`
	Codes     [][]byte      `gorm:"serializer:json"`
	ResetCode store.Reset   `gorm:"serializer:json"`
	Origins   []uint64      `gorm:"serializer:json"`
}

// name records which player holds a name, and until when.
type name struct {
	NameKey string `gorm:"primaryKey"`
	Player  int64
	UntilMs int64
}

const forGood = math.MaxInt64

func (a account) value() store.Account {
	v := store.Account{
		Player: game.PlayerID(a.Player), Name: a.Name, Key: a.NameKey, Password: a.Password, Created: time.UnixMilli(a.CreatedMs).UTC(),
		Banned: a.Banned, Owner: game.PlayerID(a.Owner), Logins: a.Logins, Codes: a.Codes, Look: a.LookKey, Reset: a.ResetCode, Origins: a.Origins,
	}
	if a.RenamedMs != 0 {
		v.Renamed = time.UnixMilli(a.RenamedMs).UTC()
	}
	if a.RevokedMs != 0 {
		v.Revoked = time.UnixMilli(a.RevokedMs).UTC()
	}
	return v
}

func accountOf(v store.Account) account {
	a := account{
		Player: int64(v.Player), Name: v.Name, NameKey: v.Key, Password: v.Password, CreatedMs: v.Created.UnixMilli(),
		Banned: v.Banned, Owner: int64(v.Owner), Logins: v.Logins, Codes: v.Codes, LookKey: v.Look, ResetCode: v.Reset, Origins: v.Origins,
	}
	if !v.Renamed.IsZero() {
		a.RenamedMs = v.Renamed.UnixMilli()
	}
	if !v.Revoked.IsZero() {
		a.RevokedMs = v.Revoked.UnixMilli()
	}
	return a
}

// Register implements store.Accounts.
func (s *AccountStore) Register(ctx context.Context, a store.Account) error {
	return accountError("register", a.Player, s.write(ctx, func(tx *gorm.DB) error { return s.register(tx, a) }))
}

func (s *AccountStore) register(tx *gorm.DB, a store.Account) error {
	if a.Owner != 0 {
		if err := s.roomForBot(tx, a.Owner); err != nil {
			return err
		}
	}
	row := accountOf(a)
	inserted := tx.Clauses(clause.OnConflict{DoNothing: true}).Create(&row)
	if inserted.Error != nil {
		return inserted.Error
	}
	var erased int64 // read after the insert, which waits for a concurrent deletion of the account
	if err := tx.Model(&erasure{}).Where("player = ?", row.Player).Count(&erased).Error; err != nil {
		return err
	}
	if inserted.RowsAffected == 0 || erased > 0 {
		return store.ErrHasAccount
	}
	return errors.Join(s.takeKeys(tx, a, row.CreatedMs), renamePlayer(tx, row.Player, row.Name), dropGuest(tx, row.Player))
}

// roomForBot checks the owner's bot limit. It locks the owner's row to serialize the creation of bots.
func (s *AccountStore) roomForBot(tx *gorm.DB, owner game.PlayerID) error {
	if err := s.lockAccount(tx, owner, new(account)); err != nil {
		return err
	}
	var bots int64
	err := tx.Model(&account{}).Where("owner = ?", int64(owner)).Count(&bots).Error
	if err == nil && bots >= store.MaxBots {
		return store.ErrBotsFull
	}
	return err
}

func (s *AccountStore) takeKeys(tx *gorm.DB, a store.Account, now int64) error {
	if err := s.take(tx, a.Key, int64(a.Player), now); err != nil || a.Look == "" || a.Look == a.Key {
		return err
	}
	return s.take(tx, a.Look, int64(a.Player), now)
}

// take gives a name to a player, unless another player holds it or a moderator has withdrawn it.
func (s *AccountStore) take(tx *gorm.DB, key string, player, now int64) error {
	// The insert waits for any concurrent transaction that takes the same name.
	row := name{key, player, forGood}
	inserted := tx.Clauses(clause.OnConflict{DoNothing: true}).Create(&row)
	if inserted.Error != nil || inserted.RowsAffected > 0 {
		return inserted.Error
	}
	taken := tx.Model(&name{}).Where("name_key = ? AND (player = ? OR until_ms <= ?) AND until_ms <> ?", key, player, now, int64(withdrawnName)).
		Updates(map[string]any{"player": player, "until_ms": int64(forGood)})
	if taken.Error == nil && taken.RowsAffected == 0 {
		return store.ErrNameTaken
	}
	return taken.Error
}

// Named implements store.Accounts.
func (s *AccountStore) Named(ctx context.Context, key string) (store.Account, error) {
	var a account
	err := s.read(ctx, func(db *gorm.DB) error {
		return db.Joins("JOIN names ON names.player = accounts.player AND (names.name_key = accounts.name_key OR names.until_ms = ?)", int64(withdrawnName)).
			Where("names.name_key = ?", key).Take(&a).Error
	})
	return a.value(), accountError("look up", 0, notFound(err))
}

// NameHeld reports whether an account holds one of the name keys, for its current name or for a recent one.
func (s *AccountStore) NameHeld(ctx context.Context, keys []string, now time.Time) (bool, error) {
	var held int64
	err := s.read(ctx, func(db *gorm.DB) error {
		return db.Model(&name{}).Where("name_key IN ? AND until_ms > ?", keys, now.UnixMilli()).Count(&held).Error
	})
	if err != nil {
		return false, fmt.Errorf("gormstore: look up a name: %w", err)
	}
	return held > 0, nil
}

// Account implements store.Accounts.
func (s *AccountStore) Account(ctx context.Context, player game.PlayerID) (store.Account, error) {
	var a account
	err := s.read(ctx, func(db *gorm.DB) error { return db.Where("player = ?", int64(player)).Take(&a).Error })
	return a.value(), accountError("read", player, notFound(err))
}

// Owned implements store.Accounts.
func (s *AccountStore) Owned(ctx context.Context, owner game.PlayerID) (bots []store.Account, err error) {
	var rows []account
	err = s.read(ctx, func(db *gorm.DB) error {
		return db.Where("owner = ?", int64(owner)).Order("created_ms, player").Find(&rows).Error
	})
	for _, row := range rows {
		bots = append(bots, row.value())
	}
	return bots, accountError("list the bots of", owner, err)
}

// Change implements store.Accounts.
func (s *AccountStore) Change(ctx context.Context, player game.PlayerID, now time.Time, f func(*store.Account) error) (v store.Account, err error) {
	err = s.write(ctx, func(tx *gorm.DB) error {
		var a account
		if err := s.lockAccount(tx, player, &a); err != nil {
			return err
		}
		v = a.value()
		if err := f(&v); err != nil {
			return err
		}
		if v.Key != a.NameKey || v.Look != a.LookKey {
			err := tx.Model(&name{}).Where("name_key IN ? AND until_ms <> ?", []string{a.NameKey, a.LookKey}, int64(withdrawnName)).
				Update("until_ms", now.Add(store.NameKept).UnixMilli()).Error
			if err != nil {
				return err
			}
			if err := s.takeKeys(tx, v, now.UnixMilli()); err != nil {
				return err
			}
		}
		row := accountOf(v)
		return errors.Join(tx.Save(&row).Error, renamePlayer(tx, a.Player, v.Name))
	})
	return v, accountError("change", player, err)
}

// renamePlayer updates the name in a player's totals, which leaderboards show.
func renamePlayer(tx *gorm.DB, id int64, name string) error {
	return tx.Model(&player{}).Where("player = ? AND name <> ?", id, name).Update("name", name).Error
}

func (s *connection) lockAccount(tx *gorm.DB, player game.PlayerID, a *account) error {
	query := tx
	if s.dialect.rowLocks {
		query = tx.Clauses(clause.Locking{Strength: clause.LockingStrengthUpdate})
	}
	return query.Where("player = ?", int64(player)).Take(a).Error
}

// Delete implements store.Accounts.
func (s *AccountStore) Delete(ctx context.Context, id game.PlayerID, anonymous string) error {
	err := s.write(ctx, func(tx *gorm.DB) error {
		var a account
		if err := s.lockAccount(tx, id, &a); err != nil {
			return err
		}
		return s.remove(tx, a.Player, anonymous)
	})
	return accountError("delete", id, err)
}

// remove deletes what there is of a player, and leaves a tombstone.
func (s *AccountStore) remove(tx *gorm.DB, player int64, anonymous string) error {
	return errors.Join(
		tx.Where("player = ?", player).Delete(&account{}).Error,
		tx.Where("player = ?", player).Delete(&name{}).Error,
		tx.Where("player = ?", player).Delete(&externalLogin{}).Error,
		tx.Where("player = ?", player).Delete(&replacedName{}).Error,
		tx.Where("player = ?", player).Delete(&inventory{}).Error,
		s.erase(tx, player, anonymous),
		renamePlayer(tx, player, anonymous),
		forget(tx, player),
		dropGuest(tx, player), // an earlier release may have left the guest's row behind when it registered the account
		endClips(tx, game.PlayerID(player)),
	)
}

func accountError(what string, player game.PlayerID, err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("gormstore: %s account of player %d: %w", what, player, notFound(err))
}
