package gormstore

import (
	"encoding/json"
	"fmt"
	"math"
	"regexp"
	"slices"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"teahouse/pkg/game"
)

// eraseAtOnce limits the hands, and the messages, that are anonymized in the transaction that deletes an account.
// Doing all of them could exceed the transaction's timeout.
const eraseAtOnce = 1000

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

// identities holds the current state of some players' names.
type identities struct {
	current  map[int64]string // the names of accounts that exist
	deleted  map[int64]string // the placeholder names of deleted ones
	replaced map[int64]string // the names that moderators have given to guests
}

// identify must come before any write that stores a player's name or a row that Delete removes. It takes a shared lock on
// the accounts, so a concurrent deletion either is seen here or waits and then sees the write.
func (s *Store) identify(tx *gorm.DB, players ...game.PlayerID) (identities, error) {
	who := identities{make(map[int64]string), make(map[int64]string), make(map[int64]string)}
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
func (s *Store) anyDeleted(tx *gorm.DB, players ...game.PlayerID) (bool, error) {
	who, err := s.identify(tx, players...)
	return len(who.deleted) > 0, err
}

// erase starts to anonymize a player's records. Retention later goes over all of them again and finishes the job.
func erase(tx *gorm.DB, player int64, anonymous string) error {
	e := erasure{player, anonymous, math.MaxInt64, math.MaxInt64}
	if err := upsert(tx, []erasure{e}); err != nil {
		return err
	}
	if _, err := e.step(tx, eraseAtOnce); err != nil {
		return err
	}
	_, err := e.renameInReports(tx)
	return err
}

// reportsAtOnce is how many chat reports by the player, and how many about the player, one transaction rewrites.
const reportsAtOnce = 100

// renameInReports replaces the name in chat reports by and about the player. fileReport keeps the name out of all other reports.
func (e *erasure) renameInReports(tx *gorm.DB) (more bool, err error) {
	name, err := json.Marshal(e.Name)
	if err != nil {
		return false, err
	}
	// The start of a game.Line's name as JSON. A message's text cannot imitate it, because its quotes are escaped.
	field := fmt.Sprintf(`"Player":%d,"Name":`, uint64(e.Player))
	named, renamed := regexp.MustCompile(field+`"(?:[^"\\]|\\.)*"`), field+string(name)
	for _, role := range []string{"player", "about"} {
		var rows []chatReport
		err := tx.Where(role+" = ? AND INSTR(around, ?) > 0 AND INSTR(around, ?) = 0", e.Player, field+`"`, renamed).Limit(reportsAtOnce).Find(&rows).Error
		if err != nil {
			return false, err
		}
		for _, r := range rows {
			err := tx.Model(&chatReport{}).Where("player = ? AND other = ? AND number = ?", r.Player, r.Other, r.Number).
				Update("around", named.ReplaceAllLiteralString(r.Around, renamed)).Error
			if err != nil {
				return false, err
			}
		}
		more = more || len(rows) == reportsAtOnce
	}
	return more, nil
}

// step replaces the name in about limit hands and limit messages, and moves the cursors SettlementID and SayKey down past them.
func (e *erasure) step(tx *gorm.DB, limit int) (more bool, err error) {
	for _, of := range []struct {
		numbered
		upTo *int64
	}{{numbered{&score{}, "settlement_id"}, &e.SettlementID}, {numbered{&chatLine{}, "say_key"}, &e.SayKey}} {
		var next []int64
		err := tx.Model(of.row).Where("player = ? AND "+of.key+" < ?", e.Player, *of.upTo).Order(of.key+" DESC").Offset(limit).Limit(1).Pluck(of.key, &next).Error
		if err != nil {
			return false, err
		}
		rows := tx.Model(of.row).Where("player = ? AND "+of.key+" <= ?", e.Player, *of.upTo)
		*of.upTo = math.MinInt64
		if len(next) > 0 {
			rows, *of.upTo, more = rows.Where(of.key+" > ?", next[0]), next[0], true
		}
		if err := rows.Update("name", e.Name).Error; err != nil {
			return false, err
		}
	}
	return more, nil
}

// expireErasures takes one step of the next erasure, and counts those that are done.
func expireErasures(db *gorm.DB, e game.Expiry) (game.Expired, error) {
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
		return game.Expired{}, err
	}
	if more, err := next[0].renameInReports(db); err != nil || more {
		return game.Expired{After: e.After, More: more}, err
	}
	switch more, err := next[0].step(db, e.Limit); {
	case err != nil:
		return game.Expired{}, err
	case more:
		return game.Expired{After: e.After, More: true}, upsert(db, next)
	}
	return game.Expired{After: next[0].Player, More: true, Gone: 1}, upsert(db, next)
}
