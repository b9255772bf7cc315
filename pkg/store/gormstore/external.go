package gormstore

import (
	"context"
	"crypto/sha256"
	"fmt"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// externalLogin maps a user of an OIDC provider to an account, or an anonymous one to a guest.
type externalLogin struct {
	LoginKey        []byte `gorm:"primaryKey"`
	Player          int64
	Issuer, Subject string
}

func externalKey(l store.ExternalLogin) []byte {
	sum := sha256.Sum256(fmt.Appendf(nil, "%d:%s%s", len(l.Issuer), l.Issuer, l.Subject))
	return sum[:]
}

// External implements store.ExternalLogins.
func (s *AccountStore) External(ctx context.Context, l store.ExternalLogin) (store.Account, error) {
	var a account
	err := s.read(ctx, func(db *gorm.DB) error {
		return db.Joins("JOIN external_logins ON external_logins.player = accounts.player").
			Where("external_logins.login_key = ?", externalKey(l)).Take(&a).Error
	})
	return a.value(), accountError("look up", 0, err)
}

// RegisterExternal implements store.ExternalLogins. l replaces any anonymous user of the same issuer that was mapped to the guest.
func (s *AccountStore) RegisterExternal(ctx context.Context, a store.Account, l store.ExternalLogin) error {
	return accountError("register", a.Player, s.write(ctx, func(tx *gorm.DB) error {
		var former []externalLogin // read first: deleting an empty range would lock its gap against other registrations
		if err := tx.Where("player = ? AND issuer = ?", int64(a.Player), l.Issuer).Find(&former).Error; err != nil {
			return err
		}
		for _, row := range former { // if the player already has an account, register fails and these deletions are rolled back
			if err := tx.Where("login_key = ?", row.LoginKey).Delete(&externalLogin{}).Error; err != nil {
				return err
			}
		}
		if err := linkExternal(tx, a.Player, l); err != nil {
			return err
		}
		return s.register(tx, a)
	}))
}

// LinkExternal implements store.ExternalLogins.
func (s *AccountStore) LinkExternal(ctx context.Context, player game.PlayerID, l store.ExternalLogin) error {
	return accountError("link", player, s.write(ctx, func(tx *gorm.DB) error {
		if err := s.lockAccount(tx, player, new(account)); err != nil { // the lock blocks a concurrent deletion of the account
			return err
		}
		return linkExternal(tx, player, l)
	}))
}

// LinkGuest maps an anonymous user to a guest. The error is store.ErrLinked if either is mapped already.
func (s *AccountStore) LinkGuest(ctx context.Context, player game.PlayerID, l store.ExternalLogin) error {
	return accountError("link", player, s.write(ctx, func(tx *gorm.DB) error { return linkExternal(tx, player, l) }))
}

// ExternalGuest returns the guest that an OIDC user is mapped to, or store.ErrNotFound. It sets only Player, Banned and, if that is
// still stored, Name.
func (s *AccountStore) ExternalGuest(ctx context.Context, l store.ExternalLogin) (store.Account, error) {
	var row externalLogin
	err := s.read(ctx, func(db *gorm.DB) error {
		return db.Where("login_key = ?", externalKey(l)).
			Where("NOT EXISTS (SELECT 1 FROM accounts WHERE accounts.player = external_logins.player)").Take(&row).Error
	})
	if err != nil {
		return store.Account{}, accountError("look up", 0, err)
	}
	player := game.PlayerID(row.Player)
	names, banned, err := s.Identities(ctx, []game.PlayerID{player})
	return store.Account{Player: player, Name: names[player], Banned: banned[player]}, err
}

func linkExternal(tx *gorm.DB, player game.PlayerID, l store.ExternalLogin) error {
	inserted := tx.Clauses(clause.OnConflict{DoNothing: true}).Create(&externalLogin{externalKey(l), int64(player), l.Issuer, l.Subject})
	if inserted.Error == nil && inserted.RowsAffected == 0 {
		return store.ErrLinked
	}
	return inserted.Error
}

// Subjects implements store.ExternalLogins.
func (s *AccountStore) Subjects(ctx context.Context, issuer string, players []game.PlayerID) (map[game.PlayerID]string, error) {
	if len(players) == 0 {
		return nil, nil
	}
	var rows []externalLogin
	err := s.read(ctx, func(db *gorm.DB) error {
		return db.Where("player IN ? AND issuer = ?", signed(players), issuer).Find(&rows).Error
	})
	if err != nil {
		return nil, fmt.Errorf("gormstore: look up subjects: %w", err)
	}
	subjects := make(map[game.PlayerID]string, len(rows))
	for _, r := range rows {
		subjects[game.PlayerID(r.Player)] = r.Subject
	}
	return subjects, nil
}

// LoginsOf returns the users of OIDC providers who log in as a player, by issuer.
func (s *AccountStore) LoginsOf(ctx context.Context, player game.PlayerID) (all []store.ExternalLogin, err error) {
	var rows []externalLogin
	err = s.read(ctx, func(db *gorm.DB) error {
		return db.Where("player = ?", int64(player)).Order("issuer").Find(&rows).Error
	})
	if err != nil {
		return nil, fmt.Errorf("gormstore: list the external logins of player %d: %w", player, err)
	}
	for _, r := range rows {
		all = append(all, store.ExternalLogin{Issuer: r.Issuer, Subject: r.Subject})
	}
	return all, nil
}

// Issuers lists the issuers that have linked accounts or guests. The error wraps ErrUnreachable if a later call may succeed.
func (s *AccountStore) Issuers(ctx context.Context) (issuers []string, err error) {
	if issuers, err = s.distinctTexts(ctx, &externalLogin{}, "issuer"); err != nil {
		return nil, fmt.Errorf("gormstore: list issuers: %w", s.unavailable(err))
	}
	return issuers, nil
}
