package shard

import (
	"slices"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/raftgroup"
)

// holding reports whether the next entry waits for the node's commit tick. It does so only while the node is busy, the batch is not
// full, and every waiting item may be delayed.
func (l *reign) holding() (hold bool) {
	full := 0
	if l.tookOver && !l.takeover.due {
		full = l.s.cfg.Pacer.Batch(raftgroup.GroupID(l.s.cfg.Group), l.Now())
	}
	l.s.runtime.WakeAt(full - len(l.commands))
	switch {
	case full == 0:
		l.tick = time.Time{}
		return false
	case !l.Now().Before(l.tick):
		l.tick = l.s.cfg.Pacer.Tick(l.Now())
		return false
	}
	urgent := func(it item) bool { return it.source == 0 }
	l.s.runtime.Take(func(waiting []item) []item {
		hold = len(waiting)+len(l.commands) < full && !slices.ContainsFunc(waiting, urgent) && !slices.ContainsFunc(l.commands, urgent)
		return waiting
	})
	return hold
}

// noteLoad tells the Pacer which live tables a batch comes from.
func (l *reign) noteLoad(batch []item) {
	matches := l.s.matches.Load() > 0
	for _, it := range batch {
		if it.source != 0 && !(matches && l.s.known.isMatch(game.TableID(it.source))) {
			l.s.cfg.Pacer.Note(raftgroup.GroupID(l.s.cfg.Group), it.source, l.Now())
		}
	}
}
