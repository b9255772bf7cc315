package shard

import (
	"slices"
	"time"

	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/game"
)

// holding reports whether the next entry waits for the node's commit tick. It does so only while the node is busy and the batch is
// not full. An urgent item ends the wait if the Pacer allows it.
func (l *leadership) holding() bool {
	group, full := raftgroup.GroupID(l.s.cfg.Group), 0
	if l.tookOver && !l.takeover.due {
		full = l.s.cfg.Pacer.Batch(group, l.Now())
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
	items, pressing := len(l.commands), slices.ContainsFunc(l.commands, urgent)
	l.s.runtime.Take(func(waiting []item) []item {
		items += len(waiting)
		pressing = pressing || slices.ContainsFunc(waiting, urgent)
		return waiting
	})
	if items >= full {
		return false
	}
	return !pressing || !l.s.cfg.Pacer.Hurry(group, l.Now())
}

// noteLoad tells the Pacer which live tables a batch comes from.
func (l *leadership) noteLoad(batch []item) {
	matches := l.s.matches.Load() > 0
	for _, it := range batch {
		if it.source != 0 && !(matches && l.s.known.isMatch(game.TableID(it.source))) {
			l.s.cfg.Pacer.Note(raftgroup.GroupID(l.s.cfg.Group), it.source, l.Now())
		}
	}
}
