package shard

import (
	"context"
	"time"

	"teahouse/node/table"
	"teahouse/pkg/base/panics"
)

// transcribeTimeout limits how long a transcript may delay a settlement.
const transcribeTimeout = time.Minute

// transcribe adds a transcript to the job's archive, once. If that fails, the hand is settled without one.
func (s *Shard) transcribe(ctx context.Context, one *job) {
	g := one.transcribe
	if g == nil {
		return
	}
	one.transcribe = nil
	limited, cancel := context.WithTimeout(ctx, transcribeTimeout)
	defer cancel()
	err := panics.Try(func() (err error) {
		one.transcribed, err = table.Transcribe(one.result.Archive, g, limited.Err)
		return err
	})
	if err != nil && ctx.Err() == nil {
		s.cfg.Logger.Warn("the hand gets no transcript, so its replay needs this version of the game",
			"table", one.key.table.String(), "hand", one.key.hand, "error", err)
	}
}
