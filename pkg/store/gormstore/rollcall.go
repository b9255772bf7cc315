package gormstore

import (
	"context"
	"time"

	"gorm.io/gorm"

	"teahouse/pkg/base/retry"
	"teahouse/pkg/store"
)

const (
	// rollCallMark is set to 1 by RollCall, and back to 0 by a running node. A restored dump cannot fake that answer.
	rollCallMark = "roll_call"
	// rollCallSchema is the first schema that has marks.
	rollCallSchema = 27
	rollCallPoll   = 100 * time.Millisecond
)

// RollCall reports whether a running node calls Attest within wait.
func (s *HistoryStore) RollCall(ctx context.Context, wait time.Duration) (answered bool, err error) {
	if _, err := s.Born(ctx); err != nil {
		return false, ignore(err, store.ErrNotFound)
	}
	if schema, _, err := s.schema.Version(ctx); err != nil || schema < rollCallSchema {
		return false, err
	}
	if err := s.marks.setMarks(ctx, mark{rollCallMark, 1}); err != nil {
		return false, err
	}
	for end := time.Now().Add(wait); time.Now().Before(end); {
		retry.Sleep(ctx, rollCallPoll) // the read fails once ctx has ended
		var open bool
		// A lagging replica might not have the mark yet, as if a node had reset it.
		err := s.readPrimary(ctx, func(tx *gorm.DB) (err error) {
			open, err = rollCallOpen(tx)
			return err
		})
		if err != nil || !open {
			return err == nil, err
		}
	}
	return false, nil
}

func rollCallOpen(tx *gorm.DB) (bool, error) {
	call := mark{Name: rollCallMark}
	err := ignoreNone(tx.Take(&call).Error)
	return call.Reached != 0, err
}
