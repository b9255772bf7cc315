package gormstore

import (
	"math"
	"slices"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// eraseAtOnce limits the rows of each table that are anonymized in the transaction that deletes an account. CleanUp does the rest.
const eraseAtOnce = 100

// erasure tracks the anonymization of a deleted account. Its name may remain in hands up to SettlementID and in messages up to SayKey.
// When both are math.MinInt64 the erasure is finished, and the row stays as a tombstone against late writes.
type erasure struct {
	Player       int64  `gorm:"primaryKey;autoIncrement:false"`
	Name         string // the placeholder that replaces the name
	SettlementID int64
	SayKey       int64
}

// unfinished selects the erasures that have names left to replace.
func unfinished(db *gorm.DB) *gorm.DB {
	return db.Model(&erasure{}).Where("(settlement_id > ? OR say_key > ?)", int64(math.MinInt64), int64(math.MinInt64))
}

// currentNames holds the current state of some players' names.
type currentNames struct {
	current  map[int64]string // the names of accounts that exist
	deleted  map[int64]string // the placeholder names of deleted ones
	replaced map[int64]string // the names that moderators have given to guests
}

// identify must come before any write that stores a player's name or a row that Delete removes. It takes a shared lock on
// the accounts, so a concurrent deletion either is seen here or waits and then sees the write.
func (s *connection) identify(tx *gorm.DB, players ...game.PlayerID) (currentNames, error) {
	who := currentNames{make(map[int64]string), make(map[int64]string), make(map[int64]string)}
	ids := slices.DeleteFunc(signed(players), func(id int64) bool { return id == 0 })
	if len(ids) == 0 {
		return who, nil
	}
	query := tx.Select("player, name").Where("player IN ?", ids).Order("player")
	if s.dialect.rowLocks {
		query = query.Clauses(clause.Locking{Strength: clause.LockingStrengthShare})
	}
	var accounts []account
	if err := query.Find(&accounts).Error; err != nil {
		return who, err
	}
	for _, a := range accounts {
		who.current[a.Player] = a.Name
	}
	if ids = slices.DeleteFunc(ids, func(id int64) bool { return who.current[id] != "" }); len(ids) == 0 {
		return who, nil
	}
	var rows []struct {
		Player  int64
		Name    string
		Deleted bool
	}
	err := tx.Raw("SELECT player, name, 1 AS deleted FROM erasures WHERE player IN ? UNION ALL SELECT player, name, 0 FROM replaced_names WHERE player IN ?",
		ids, ids).Find(&rows).Error
	for _, r := range rows {
		if r.Deleted {
			who.deleted[r.Player] = r.Name
		} else {
			who.replaced[r.Player] = r.Name
		}
	}
	return who, err
}

// anyDeleted reports whether one of the players' accounts has been deleted. Like identify, it locks the accounts against deletion.
func (s *connection) anyDeleted(tx *gorm.DB, players ...game.PlayerID) (bool, error) {
	who, err := s.identify(tx, players...)
	return len(who.deleted) > 0, err
}

// erase anonymizes a short history, and starts the cleanups of a longer one. Retention later goes over the hands and messages again,
// which also finishes the job under a leader of an earlier release.
func (s *AccountStore) erase(tx *gorm.DB, player int64, anonymous string) error {
	if err := upsert(tx, []erasure{{player, anonymous, math.MaxInt64, math.MaxInt64}}); err != nil {
		return err
	}
	if err := tx.Where("player = ? AND task <> ?", player, deleteMessages).Delete(&cleanup{}).Error; err != nil { // those of a withdrawn name
		return err
	}
	var left []cleanup
	for _, t := range []task{renameInMessages, renameInMatches, renameInHands, renameInOwnReports, renameInOthersReports} {
		c := cleanup{player, t, anonymous, math.MaxInt64}
		if _, err := s.advance(tx, &c, eraseAtOnce); err != nil {
			return err
		}
		if c.UpTo != math.MinInt64 {
			left = append(left, c)
		}
	}
	if len(left) == 0 {
		return nil
	}
	return upsert(tx, left)
}

// expireErasures takes one step of the next erasure, and counts those that are done.
func (s *AccountStore) expireErasures(db *gorm.DB, e store.Expiry) (store.Expired, error) {
	if e.DryRun {
		ids, out, err := page(db, &erasure{}, e)
		if err != nil || len(ids) == 0 {
			return out, err
		}
		err = unfinished(db).Where("player IN ?", ids).Count(&out.Gone).Error
		return out, err
	}
	var next []erasure
	if err := unfinished(db).Where("player > ?", e.After).Order("player").Limit(1).Find(&next).Error; err != nil || len(next) == 0 {
		return store.Expired{}, err
	}
	erased := &next[0]
	hands := cleanup{erased.Player, renameInHands, erased.Name, erased.SettlementID}
	messages := cleanup{erased.Player, renameInMessages, erased.Name, erased.SayKey}
	for _, c := range []*cleanup{&hands, &messages} {
		if _, err := s.advance(db, c, e.Limit); err != nil {
			return store.Expired{}, err
		}
	}
	erased.SettlementID, erased.SayKey = hands.UpTo, messages.UpTo
	if err := upsert(db, next); err != nil || max(hands.UpTo, messages.UpTo) > math.MinInt64 {
		return store.Expired{After: e.After, More: true}, err
	}
	// A node of an earlier release starts no cleanups when it deletes an account, and may leave the name in reports.
	err := startCleanups(db, erased.Player, erased.Name, renameInOwnReports, renameInOthersReports)
	return store.Expired{After: erased.Player, More: true, Gone: 1}, err
}
