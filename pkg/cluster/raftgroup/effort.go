package raftgroup

import (
	"context"
	"sync/atomic"
	"time"
)

// Bytes do not say how long a log takes to replay: a command of ten bytes may run a game's rules for 30 ms. This file limits the log
// by the time that this replica has spent on it, so that catching up depends on the state and not on its history.
const (
	// replayFloor is the replay time below which no snapshot is worth its syncs.
	replayFloor = time.Second
	// replayFactor is how many times longer than a snapshot the log may take, so snapshots add at most a tenth to applying it.
	replayFactor = 10
)

// effort measures a replica's log and its snapshots in time.
type effort struct {
	entries  atomic.Int64 // applied since the last snapshot
	replay   atomic.Int64 // nanoseconds that they took
	snapshot atomic.Int64 // nanoseconds that the last snapshot took to write or to restore
}

// span is a run of entries, and the time that they took to apply.
type span struct {
	entries int64
	took    time.Duration
}

func (e *effort) applied(took time.Duration) {
	e.entries.Add(1)
	e.replay.Add(int64(took))
}

// cut returns the entries since the last snapshot, and starts a new count.
func (e *effort) cut() span {
	return span{e.entries.Swap(0), time.Duration(e.replay.Swap(0))}
}

// due reports whether the log takes so long to replay that a snapshot should replace it.
func (e *effort) due() bool {
	return e.replay.Load() >= max(int64(replayFloor), replayFactor*e.snapshot.Load())
}

// worthKeeping returns how many entries like those of s, up to limit, a follower applies sooner than it would get a snapshot, which
// must be both sent and restored.
func (e *effort) worthKeeping(s span, limit uint64) uint64 {
	allowed := max(replayFloor/2, 2*time.Duration(e.snapshot.Load()))
	if s.took <= allowed {
		return limit
	}
	each := s.took / time.Duration(s.entries)
	return min(limit, max(1, uint64(allowed/each)))
}

// snapshotForNewMember spares a new member the log that a large state lets grow between two snapshots.
func (g *Group) snapshotForNewMember() {
	e := &g.fsm.effort
	if e.replay.Load() >= max(int64(replayFloor), e.snapshot.Load()) {
		_ = g.Snapshot(context.Background()) // Raft logs a failure, and the member then gets the log
	}
}
