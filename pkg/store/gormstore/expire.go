package gormstore

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// RetentionStore deletes expired rows of all subjects.
type RetentionStore struct {
	*connection
	accounts *AccountStore
}

// retention has one row: the highest Raft term of a leader that has deleted expired data.
type retention struct {
	One  int `gorm:"primaryKey;autoIncrement:false"`
	Term int64
}

func (retention) TableName() string { return "retention" }

// Reign implements store.Retention.
func (s *RetentionStore) Reign(ctx context.Context, term uint64) error {
	err := s.write(ctx, func(tx *gorm.DB) error { return s.fenceTerm(tx, term) })
	if err != nil {
		return fmt.Errorf("gormstore: retention: %w", err)
	}
	return nil
}

// fenceTerm fences out leaders of older terms. It locks the row until the transaction ends, so two processes never delete at once.
func (s *connection) fenceTerm(tx *gorm.DB, term uint64) error {
	if err := tx.Clauses(clause.OnConflict{DoNothing: true}).Create(&retention{1, int64(term)}).Error; err != nil {
		return err
	}
	query := tx
	if s.dialect.rowLocks {
		query = tx.Clauses(clause.Locking{Strength: clause.LockingStrengthUpdate})
	}
	var row retention
	switch err := query.Take(&row).Error; {
	case err != nil:
		return err
	case row.Term > int64(term):
		return store.ErrReplaced
	case row.Term == int64(term):
		return nil
	}
	return tx.Model(&row).Update("term", int64(term)).Error
}

// Expire implements store.Retention.
func (s *RetentionStore) Expire(ctx context.Context, e store.Expiry) (out store.Expired, err error) {
	find := map[string]func(*gorm.DB, store.Expiry) (store.Expired, error){
		store.OldGuests:        s.expireGuests,
		store.OldArchives:      byNumber("finished_ms", "JOIN settlements ON id = settlement_id", unneeded, numbered{&archive{}, "settlement_id"}),
		store.OldHands:         byNumber("finished_ms", "", unlinked, handTables...),
		store.OldDailies:       byNumber("at_ms", "", undailied, numbered{&attempt{}, "id"}),
		store.OldDays:          expireDays,
		store.OldLogins:        s.expireLogins,
		store.OldNames:         byTime(&name{}, "until_ms"),
		store.OldDeeds:         byNumber("at_ms", "", nil, numbered{&auditEntry{}, "id"}),
		store.OldReports:       byTime(&report{}, "at_ms"),
		store.OldLines:         byTime(&chatLine{}, "at_ms"),
		store.OldTalks:         s.expireTalks,
		store.OldAccounts:      s.accounts.expireErasures,
		store.OldComplaints:    byTime(&chatReport{}, "at_ms"),
		store.OldMatches:       expireMatches,
		store.OldRevocations:   byTime(&revocation{}, "until_ms", exceptCreditedGuests("revocations")),
		store.OldVisits:        byTime(&guest{}, "seen_ms", exceptCreditedGuests("guests")),
		store.OldMutes:         byTime(&mute{}, "until_ms"),
		store.OldAnnouncements: byTime(&announcement{}, "until_ms"),
	}[e.What]
	switch {
	case find == nil:
		err = errors.New("this kind of data has no retention period")
	case e.DryRun:
		err = s.read(ctx, func(db *gorm.DB) error {
			out, err = find(db, e)
			return err
		})
	default:
		err = s.write(ctx, func(tx *gorm.DB) error {
			if err := s.fenceTerm(tx, e.Term); err != nil {
				return err
			}
			out, err = find(tx, e)
			return err
		})
	}
	if err != nil {
		return store.Expired{}, fmt.Errorf("gormstore: delete expired %s: %w", e.What, err)
	}
	return out, nil
}

// byTime expires the rows of a table by an indexed time column. Rows that fail a condition stay, and are examined again each day.
func byTime(row any, column string, conditions ...string) func(*gorm.DB, store.Expiry) (store.Expired, error) {
	return func(db *gorm.DB, e store.Expiry) (out store.Expired, err error) {
		var times []int64
		err = db.Model(row).Where(column+" > ? AND "+column+" < ?", e.After, e.Before.UnixMilli()).Order(column).Limit(e.Limit).Pluck(column, &times).Error
		if err != nil || len(times) == 0 {
			return out, err
		}
		out.After, out.More = times[len(times)-1], len(times) == e.Limit
		old := db.Where(column+" > ? AND "+column+" <= ?", e.After, out.After) // include all rows of the last millisecond, so that the next batch can start after it
		for _, condition := range conditions {
			old = old.Where(condition)
		}
		if e.DryRun {
			return out, old.Model(row).Count(&out.Gone).Error
		}
		deleted := old.Delete(row)
		out.Gone = deleted.RowsAffected
		return out, deleted.Error
	}
}

// exceptCreditedGuests is a condition on a table with players. A guest whom a backend has credited may return after any absence, so
// the name and the revoked logins stay too.
func exceptCreditedGuests(table string) string {
	return "NOT EXISTS (SELECT 1 FROM inventories i WHERE i.player = " + table + ".player AND i.uncredited <> i.revision" +
		" AND NOT EXISTS (SELECT 1 FROM accounts a WHERE a.player = i.player))"
}

// numbered names a table and the column that holds its sequence numbers.
type numbered struct {
	row any
	key string
}

// byNumber expires rows whose numbers rise with time, oldest first. It scans the last of tables, with join supplying the time
// column, and deletes the matching numbers from all tables. spare, if not nil, filters out the rows that must stay; they are
// examined again each day.
func byNumber(column, join string, spare func(*gorm.DB, []int64) ([]int64, error), tables ...numbered) func(*gorm.DB, store.Expiry) (store.Expired, error) {
	return func(db *gorm.DB, e store.Expiry) (out store.Expired, err error) {
		type line struct{ Number, Time int64 }
		var first []line
		last := tables[len(tables)-1]
		err = db.Model(last.row).Joins(join).Select(last.key+" AS number, "+column+" AS time").
			Where(last.key+" > ?", e.After).Order(last.key).Limit(e.Limit).Find(&first).Error
		if err != nil {
			return out, err
		}
		old := slices.IndexFunc(first, func(l line) bool { return l.Time >= e.Before.UnixMilli() })
		if old < 0 {
			old, out.More = len(first), len(first) == e.Limit
		}
		if old == 0 {
			return out, nil
		}
		numbers := make([]int64, old)
		for i := range numbers {
			numbers[i] = first[i].Number
		}
		out.After = numbers[old-1]
		if spare != nil {
			if numbers, err = spare(db, numbers); err != nil {
				return out, err
			}
		}
		if out.Gone = int64(len(numbers)); e.DryRun || len(numbers) == 0 {
			return out, nil
		}
		return out, dropAll(db, numbers, tables)
	}
}

// page returns the next batch of a table's player IDs after e.After.
func page(db *gorm.DB, row any, e store.Expiry) (ids []int64, out store.Expired, err error) {
	err = db.Model(row).Where("player > ?", e.After).Order("player").Limit(e.Limit).Pluck("player", &ids).Error
	if len(ids) > 0 {
		out.After, out.More = ids[len(ids)-1], len(ids) == e.Limit
	}
	return ids, out, err
}

// pageOfGuests is page for the players who have totals or an inventory.
func pageOfGuests(db *gorm.DB, e store.Expiry) (ids []int64, out store.Expired, err error) {
	ranked, _, err := page(db, &player{}, e)
	if err != nil {
		return nil, out, err
	}
	owners, _, err := page(db, &inventory{}, e)
	ids = slices.Sorted(slices.Values(slices.Concat(ranked, owners)))
	out.More = len(ids) >= e.Limit
	ids = slices.Compact(ids[:min(len(ids), e.Limit)]) // beyond the limit, one of the two lists may have gaps
	if len(ids) > 0 {
		out.After = ids[len(ids)-1]
	}
	return ids, out, err
}

// expireGuests deletes the data of guests who cannot return because their tokens expired long ago, and marks their
// leaderboard entries as changed. It keeps those whom a backend has credited.
func (s *RetentionStore) expireGuests(db *gorm.DB, e store.Expiry) (store.Expired, error) {
	ids, out, err := pageOfGuests(db, e)
	if err != nil || len(ids) == 0 {
		return out, err
	}
	locking := func() *gorm.DB { // a concurrent settlement or credit either commits first or recreates its row
		if e.DryRun {
			return db
		}
		return s.held(db)
	}
	var gone []int64
	err = locking().Model(&player{}).Where("player IN ?", ids).
		Where("NOT EXISTS (SELECT 1 FROM accounts WHERE accounts.player = players.player)").
		Where("NOT EXISTS (SELECT 1 FROM guests WHERE guests.player = players.player)").
		Where("NOT EXISTS (SELECT 1 FROM gains WHERE gains.player = players.player AND gains.day >= ?)", dayOf(e.Before)).
		Order("player").Pluck("player", &gone).Error
	if err != nil {
		return out, err
	}
	var unranked []int64 // guests with an inventory, but no hand that counts
	err = db.Model(&inventory{}).Where("player IN ?", ids).
		Where("NOT EXISTS (SELECT 1 FROM players WHERE players.player = inventories.player)").
		Where("NOT EXISTS (SELECT 1 FROM accounts WHERE accounts.player = inventories.player)").
		Where("NOT EXISTS (SELECT 1 FROM guests WHERE guests.player = inventories.player)").
		Group("player").Having("MAX(changed_ms) < ?", e.Before.UnixMilli()).Pluck("player", &unranked).Error
	if err != nil {
		return out, err
	}
	gone = slices.DeleteFunc(slices.Concat(gone, unranked), func(id int64) bool { return e.Known != nil && e.Known(game.PlayerID(id)) })
	if len(gone) == 0 {
		return out, nil
	}
	credited, err := creditedAmong(locking(), gone)
	if err != nil {
		return out, err
	}
	gone = slices.DeleteFunc(gone, func(id int64) bool { return slices.Contains(credited, id) })
	out.Gone = int64(len(gone))
	if e.DryRun || len(gone) == 0 {
		return out, nil
	}
	// The condition spares a first credit that has arrived meanwhile, because a missing row cannot be locked.
	if err := db.Where("player IN ? AND uncredited = revision", gone).Delete(&inventory{}).Error; err != nil {
		return out, err
	}
	for _, row := range []any{&gain{}, &skill{}, &refill{}, &friend{}, &block{}, &link{}, &attempt{}, &replacedName{}, &externalLogin{}, &player{}} {
		if err := db.Where("player IN ?", gone).Delete(row).Error; err != nil {
			return out, err
		}
	}
	for _, row := range []any{&friend{}, &block{}} {
		if err := db.Where("other IN ?", gone).Delete(row).Error; err != nil {
			return out, err
		}
	}
	// The coordinator has forgotten these players too, so no late write can arrive, and their finished erasures (tombstones) can go.
	done := int64(math.MinInt64)
	if err := db.Where("player IN ? AND settlement_id = ? AND say_key = ?", gone, done, done).Delete(&erasure{}).Error; err != nil {
		return out, err
	}
	return out, markChanged(db, gone, nil)
}

// expireDays deletes the players' winnings on days before the cutoff. Day 0 holds the all-time totals and stays.
func expireDays(db *gorm.DB, e store.Expiry) (store.Expired, error) {
	ids, out, err := page(db, &player{}, e)
	if err != nil || len(ids) == 0 {
		return out, err
	}
	old := db.Where("player IN ? AND day > 0 AND day < ?", ids, dayOf(e.Before))
	if e.DryRun {
		return out, old.Model(&gain{}).Count(&out.Gone).Error
	}
	deleted := old.Delete(&gain{})
	out.Gone = deleted.RowsAffected
	return out, deleted.Error
}

// expireLogins removes the logins that began before the cutoff from a batch of accounts.
func (s *RetentionStore) expireLogins(db *gorm.DB, e store.Expiry) (store.Expired, error) {
	ids, out, err := page(db, &account{}, e)
	if err != nil || len(ids) == 0 {
		return out, err
	}
	query := db.Where("player IN ?", ids).Order("player")
	if s.dialect.rowLocks && !e.DryRun {
		query = query.Clauses(clause.Locking{Strength: clause.LockingStrengthUpdate})
	}
	var rows []account
	if err := query.Find(&rows).Error; err != nil {
		return out, err
	}
	var changed []account
	for _, a := range rows {
		had := len(a.Logins)
		a.Logins = slices.DeleteFunc(a.Logins, func(l store.Login) bool { return l.Since.Before(e.Before) })
		if len(a.Logins) < had {
			out.Gone += int64(had - len(a.Logins))
			changed = append(changed, a)
		}
	}
	if e.DryRun || len(changed) == 0 {
		return out, nil
	}
	onlyLogins := clause.OnConflict{Columns: []clause.Column{{Name: "player"}}, DoUpdates: clause.AssignmentColumns([]string{"logins"})}
	return out, db.Clauses(onlyLogins).CreateInBatches(&changed, statementRows).Error // the rows exist and are locked
}

// expireTalks deletes old private conversations that have no messages left; each has one row per player. The lobby's row stays.
func (s *RetentionStore) expireTalks(db *gorm.DB, e store.Expiry) (out store.Expired, err error) {
	before := e.Before.UnixMilli()
	var times []int64
	err = db.Model(&chatTalk{}).Where("at_ms > ? AND at_ms < ?", e.After, before).Order("at_ms").Limit(e.Limit).Pluck("at_ms", &times).Error
	if err != nil || len(times) == 0 {
		return out, err
	}
	out.After, out.More = times[len(times)-1], len(times) == e.Limit
	var old []chatTalk
	if err := db.Where("at_ms > ? AND at_ms <= ? AND player < other", e.After, out.After).Find(&old).Error; err != nil {
		return out, err
	}
	for some := range slices.Chunk(old, statementRows) {
		idle, err := s.idleTalks(db, some, e)
		if err != nil {
			return out, err
		}
		out.Gone += int64(len(idle))
		if e.DryRun || len(idle) == 0 {
			continue
		}
		if err := db.Where(bothSides(idle)).Delete(&chatTalk{}).Error; err != nil {
			return out, err
		}
	}
	return out, nil
}

// bothSides selects the two rows of each conversation.
func bothSides(talks []chatTalk) clause.Expr {
	return anyOf("player = ? AND other = ? OR player = ? AND other = ?", talks, func(t chatTalk) []any { return []any{t.Player, t.Other, t.Other, t.Player} })
}

// idleTalks returns those of some conversations that have no messages, and no activity since the cutoff on either side.
func (s *RetentionStore) idleTalks(db *gorm.DB, talks []chatTalk, e store.Expiry) ([]chatTalk, error) {
	query := db
	if !e.DryRun { // a concurrent message either commits first or restarts the conversation
		query = s.held(db)
	}
	var sides, active []chatTalk
	if err := query.Where(bothSides(talks)).Find(&sides).Error; err != nil {
		return nil, err
	}
	err := db.Where(bothSides(talks)).
		Where("(SELECT 1 FROM chat_lines l WHERE l.low = chat_talks.player AND l.high = chat_talks.other LIMIT 1) IS NOT NULL").Find(&active).Error
	if err != nil {
		return nil, err
	}
	active = append(active, slices.DeleteFunc(sides, func(t chatTalk) bool { return t.AtMs < e.Before.UnixMilli() })...)
	return slices.DeleteFunc(talks, func(t chatTalk) bool {
		return slices.ContainsFunc(active, func(a chatTalk) bool { return min(a.Player, a.Other) == t.Player && max(a.Player, a.Other) == t.Other })
	}), nil
}
