package shard

import (
	"time"

	"teahouse/node/runtime/leader"
)

const (
	// A leader whose shard has only correspondence matches sleeps for 1/dozeShare of the time until the next deadline, and at most for
	// Config.MaxDoze. That is also the most that a leader change adds to their clocks, and that a pause of the process takes from them.
	dozeShare = 100
	maxDoze   = 10 * time.Second // default of Config.MaxDoze
)

// doze returns the longest wait between two turns while log time must pass.
func (l *leadership) doze() time.Duration {
	if !l.tookOver || l.s.tables.Load() > 0 || l.s.matches.Load() == 0 {
		return leader.TickEvery
	}
	l.s.mu.Lock()
	due, some := l.s.state.NextDeadline()
	l.s.mu.Unlock()
	if !some {
		return l.s.cfg.MaxDoze
	}
	left := time.Duration(due-min(due, l.now())) * time.Millisecond
	return min(max(left/dozeShare, leader.TickEvery), l.s.cfg.MaxDoze)
}
