package gormstore

import (
	"context"
	"errors"
	"fmt"
	"time"

	"gorm.io/gorm"

	"teahouse/pkg/game"
	"teahouse/pkg/retry"
)

const (
	// rollCallMark is set to 1 by RollCall, and back to 0 by a running node. No content of a dump can look like that answer.
	rollCallMark = "roll_call"
	// rollCallSchema is the first schema whose nodes answer.
	rollCallSchema = 30
	rollCallPoll   = 100 * time.Millisecond
)

// RollCall reports whether a running node calls Attend within wait.
func (s *Store) RollCall(ctx context.Context, wait time.Duration) (answered bool, err error) {
	if _, err := s.Born(ctx); err != nil {
		return false, ignore(err, game.ErrNotFound)
	}
	if schema, _, err := s.Version(ctx); err != nil || schema < rollCallSchema {
		return false, err
	}
	if err := s.setMarks(ctx, mark{rollCallMark, 1}); err != nil {
		return false, err
	}
	for end := time.Now().Add(wait); time.Now().Before(end); {
		retry.Sleep(ctx, rollCallPoll) // the read fails once ctx has ended
		var open int64
		// A transaction runs on the primary. A replica that lags would look like an answer.
		err := s.transact(ctx, s.cfg.Pool.Wait, func(tx *gorm.DB) error {
			return tx.Model(&mark{}).Where("name = ?", rollCallMark).Select("reached").Scan(&open).Error
		})
		if err != nil || open == 0 {
			return err == nil, err
		}
	}
	return false, nil
}

// Attend answers a roll call, if there is one. It reports whether the database has been renewed since the bootstrap whose
// game.Birth has this Log.
func (s *Store) Attend(ctx context.Context, log uint64) (renewed bool, err error) {
	var row birth
	read := s.read(ctx, func(db *gorm.DB) error { return ignoreNone(db.Select("log_ms").Take(&row).Error) })
	open, err := s.Mark(ctx, rollCallMark)
	if open != 0 {
		err = s.setMarks(ctx, mark{rollCallMark, 0})
	}
	if err := errors.Join(read, err); err != nil {
		return false, fmt.Errorf("gormstore: roll call: %w", err)
	}
	return row.LogMs > log, nil
}
