package raftgroup

import (
	"context"

	"github.com/hashicorp/raft"

	"teahouse/pkg/cluster/raftgroup/raftstore"
)

// hashicorp/raft limits its log by time and by the number of entries. This file adds limits in bytes, as multiples of
// Config.SnapshotBytes.
const (
	retainedFactor = 8  // limit on the log that is kept after a snapshot
	urgentFactor   = 16 // log size that causes a snapshot before Raft's next periodic check
)

// limitRetention tells Raft how many entries to keep behind the snapshot that has just been written.
func (g *Group) limitRetention(replaced span) error {
	keep, room := g.host.cfg.TrailingEntries, g.host.cfg.retainedBytes
	if room == 0 {
		return nil
	}
	keep = g.fsm.effort.worthKeeping(replaced, keep)
	<-g.started
	last := g.raft.LastIndex()
	for n := range keep {
		var e raft.Log
		if g.cache.GetLog(last-n, &e) != nil { // the log is shorter than both limits
			break
		}
		if room -= int64(raftstore.Size(&e)); room < 0 {
			keep = max(n, 1)
			break
		}
	}
	return g.reconfigure(func(c *raft.ReloadableConfig) { c.TrailingLogs = keep })
}

// snapshotIfUrgent starts a snapshot if the log is slow to replay, or has grown fast. Growth must reach the last snapshot's size,
// so that those snapshots write no more than the log does.
// Otherwise it only tells raft whether its next periodic check should take one.
func (g *Group) snapshotIfUrgent() {
	if err := g.reconfigure(func(c *raft.ReloadableConfig) { c.SnapshotThreshold = g.fsm.threshold() }); err != nil {
		g.host.cfg.Logger.Error("cannot set the snapshot threshold", "group", g.id, "error", err)
	}
	grown := g.fsm.logged.Load() >= max(urgentFactor*g.host.cfg.SnapshotBytes, g.fsm.snapshotSize.Load())
	urgent := grown || g.fsm.effort.due()
	if !urgent || g.snapshotting.Swap(true) {
		return
	}
	g.host.net.Go(func() {
		defer g.snapshotting.Store(false)
		_ = g.Snapshot(context.Background()) // Raft logs a failure, and ends the wait when the group stops
	})
}
