package gormstore

import (
	"context"
	"encoding/json"
	"fmt"
	"math"
	"regexp"

	"gorm.io/gorm"

	"teahouse/pkg/game"
)

// cleanup is unfinished work on a player's history, which may be too long for one transaction. It moves down through the keys of
// the player's rows, and is deleted at the end. Starting it again is harmless.
type cleanup struct {
	Player int64 `gorm:"primaryKey;autoIncrement:false"`
	Task   task  `gorm:"primaryKey;autoIncrement:false"`
	Name   string
	UpTo   int64 // the rows with higher keys are done; math.MinInt64 = all are
}

// task is what a cleanup does. The numbers are stored, and a player's tasks run in their order.
type task int

const (
	deleteMessages task = iota + 1
	renameInMessages
	renameInMatches
	renameInHands
	renameInOwnReports
	renameInOthersReports
)

// cleanupBatch is how many rows a transaction of CleanUp changes.
const cleanupBatch = 500

// history returns the table that a task works on, and the column with the player. An index has that column and then the key.
func (t task) history() (rows numbered, owner string) {
	switch t {
	case deleteMessages, renameInMessages:
		return numbered{&chatLine{}, "say_key"}, "player"
	case renameInMatches:
		return numbered{&matchSeat{}, "ended_ms"}, "player"
	case renameInHands:
		return numbered{&score{}, "settlement_id"}, "player"
	case renameInOwnReports:
		return numbered{&chatReport{}, "at_ms"}, "player"
	}
	return numbered{&chatReport{}, "at_ms"}, "about"
}

// pendingName is SQL for the name that a task has yet to write into a row of table, or NULL. Reads prefer it to the stored name, so
// that players see a cleanup's result from its start.
func pendingName(t task, table string) string {
	return fmt.Sprintf("(SELECT c.name FROM cleanups c WHERE c.player = %s.player AND c.task = %d)", table, t)
}

// startCleanups begins tasks for a player, or begins them again.
func startCleanups(tx *gorm.DB, player int64, name string, tasks ...task) error {
	var rows []cleanup
	for _, t := range tasks {
		rows = append(rows, cleanup{player, t, name, math.MaxInt64})
	}
	return upsert(tx, rows)
}

// advance works on about limit rows, moves UpTo past them, and returns how many it has deleted. The caller stores the cursor.
func (s *AccountStore) advance(tx *gorm.DB, c *cleanup, limit int) (deleted int64, err error) {
	table, owner := c.Task.history()
	own := func() *gorm.DB { return tx.Model(table.row).Where(owner+" = ?", c.Player) }
	var next []int64
	if err := own().Where(table.key+" < ?", c.UpTo).Order(table.key+" DESC").Offset(limit).Limit(1).Pluck(table.key, &next).Error; err != nil {
		return 0, err
	}
	rows := own().Where(table.key+" <= ?", c.UpTo)
	c.UpTo = math.MinInt64
	if len(next) > 0 && next[0] > math.MinInt64 { // the lowest key cannot be a cursor, so it belongs to this batch
		rows, c.UpTo = rows.Where(table.key+" > ?", next[0]), next[0]
	}
	switch c.Task {
	case deleteMessages:
		done := rows.Where("high <= 0").Delete(table.row)
		return done.RowsAffected, done.Error
	case renameInOwnReports, renameInOthersReports:
		return 0, c.renameInReports(tx, s.held(rows))
	}
	return 0, rows.Update("name", c.Name).Error
}

// renameInReports replaces the name in the messages that some chat reports quote. fileReport keeps an account's name out of the
// reports that are neither by nor about it.
func (c *cleanup) renameInReports(tx, reports *gorm.DB) error {
	name, err := json.Marshal(c.Name)
	if err != nil {
		return err
	}
	// The start of a store.Line's name as JSON. A message's text cannot imitate it, because its quotes are escaped.
	field := fmt.Sprintf(`"Player":%d,"Name":`, uint64(c.Player))
	named, renamed := regexp.MustCompile(field+`"(?:[^"\\]|\\.)*"`), field+string(name)
	var rows []chatReport
	if err := reports.Where("INSTR(around, ?) > 0", field+`"`).Find(&rows).Error; err != nil {
		return err
	}
	for i, r := range rows {
		rows[i].Around = named.ReplaceAllLiteralString(r.Around, renamed)
	}
	return upsertSized(tx, rows, func(r chatReport) int { return len(r.Around) })
}

// Cleanups lists up to limit players whose history CleanUp has yet to finish. A player may appear several times.
func (s *AccountStore) Cleanups(ctx context.Context, limit int) (players []game.PlayerID, err error) {
	err = s.read(ctx, func(db *gorm.DB) error {
		return db.Model(&cleanup{}).Order("player").Limit(limit).Pluck("player", &players).Error
	})
	if err != nil {
		return nil, fmt.Errorf("gormstore: list unfinished cleanups: %w", err)
	}
	return players, nil
}

// CleanUp does one batch of the work that WithdrawName, WithdrawMessages and Delete have left in a player's history, and counts the
// messages that it deletes. more reports whether work remains. Several processes may call it at once.
func (s *AccountStore) CleanUp(ctx context.Context, player game.PlayerID) (deleted int, more bool, err error) {
	err = s.write(ctx, func(tx *gorm.DB) error {
		deleted, more = 0, false // the transaction may run again
		var pending []cleanup
		if err := s.held(tx).Where("player = ?", int64(player)).Order("task").Find(&pending).Error; err != nil || len(pending) == 0 {
			return err
		}
		c := &pending[0]
		rows, err := s.advance(tx, c, cleanupBatch)
		if err != nil {
			return err
		}
		deleted, more = int(rows), true
		if c.UpTo != math.MinInt64 {
			return upsert(tx, pending[:1])
		}
		more = len(pending) > 1
		return tx.Where("player = ? AND task = ?", c.Player, c.Task).Delete(&cleanup{}).Error
	})
	if err != nil {
		return 0, true, fmt.Errorf("gormstore: clean up the history of player %d: %w", player, err)
	}
	return deleted, more, nil
}
