// Package diskspace watches the free space of a node's data directory. A full disk ends the process in the middle of hands, so
// before that the node gives its shards up, and those that no other node takes refuse new tables.
package diskspace

import (
	"context"
	"fmt"
	"log/slog"
	"sync/atomic"
	"time"

	"teahouse/node/runtime/duty"
	"teahouse/pkg/base/phase"
)

// Monitor is safe for concurrent use.
type Monitor struct {
	free func() (uint64, error) // bytes
	min  uint64                 // bytes
	log  *slog.Logger

	last    atomic.Uint64 // free bytes at the last measurement
	low     atomic.Bool
	failing bool // the last measurement failed; used by measure only
}

// New measures once. free returns the free bytes.
func New(free func() (uint64, error), minFree int64, log *slog.Logger) *Monitor {
	s := &Monitor{free: free, min: uint64(minFree), log: log}
	s.measure()
	return s
}

// Run measures every second until ctx ends.
func (s *Monitor) Run(ctx context.Context) error {
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-phase.Next(time.Second):
			duty.DiskCheck.End(ctx, s.measure())
		}
	}
}

// measure measures the free space. If that fails, no table is refused: if the disk is broken, the log store
// ends the process anyway.
func (s *Monitor) measure() error {
	free, err := s.free()
	if err != nil {
		if !s.failing {
			s.log.Warn("cannot measure the free disk space", "error", err)
		}
		s.failing = true
		s.low.Store(false)
		return err
	}
	s.failing = false
	s.last.Store(free)
	low := free < s.wanted()
	if s.low.Swap(low) == low {
		return nil
	}
	if low {
		s.log.Warn("the disk is nearly full: this node's shards accept no new tables", "free", free, "min", s.min)
	} else {
		s.log.Info("the disk has enough free space again", "free", free)
	}
	return nil
}

// wanted returns the free bytes below which the disk is nearly full. One that is so already needs a quarter more, or its shards would
// leave and return whenever a log is compacted.
func (s *Monitor) wanted() uint64 {
	if s.low.Load() {
		return s.min + s.min/4
	}
	return s.min
}

// Refuse returns the reason to refuse new tables, "" = none.
func (s *Monitor) Refuse() string {
	if !s.low.Load() {
		return ""
	}
	return fmt.Sprintf("the disk is nearly full: %d bytes free, want %d", s.last.Load(), s.wanted())
}

// Free returns the free bytes at the last measurement.
func (s *Monitor) Free() uint64 { return s.last.Load() }
