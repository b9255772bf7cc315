package raftgroup

import (
	"teahouse/pkg/base/latency"
)

// Counters count the work of a host since it was opened, for all groups together. To compare two builds,
// divide them by the number of moves.
type Counters struct {
	Appends    uint64 // append requests sent, without heartbeats
	Ahead      uint64 // those of Appends that were sent before the leader's own write ended, and succeeded
	Heartbeats uint64 // beats sent for the groups that this host leads, and raft's heartbeats
	SentBytes  uint64 // written to connections with other servers, including frame heads and answers
	LogEntries uint64 // entries given to the log store
	LogBytes   uint64 // written to the log store's files, including tables and manifests
	// Syncs counts syncs of the log store's files and directories that reach the file system. With the policy nosync, those
	// are only the syncs of the coordinator's log.
	Syncs       uint64
	Snapshots   uint64 // snapshots sent to followers
	LeftBehind  uint64 // times that compaction deleted entries that a follower still needed; see Config.TrailingBytes
	SilentLinks uint64 // connections closed because the peer stopped answering
	LateTicks   uint64 // pauses of this process of a tenth of Timings.Heartbeat or more, which do not count as a peer's silence
	// DamagedSnapshots counts the attempts to replace a snapshot that is missing or corrupt.
	DamagedSnapshots uint64
	// Synced is the duration of syncs. Committed is the time from a proposal on this server until it was applied here.
	Synced, Committed latency.Snapshot
}

// Counters returns the host's counters. It may be called at any time, also after Close.
func (h *Host) Counters() Counters {
	d, n := h.cfg.Disk.Counters(), h.net.Counters()
	return Counters{
		Appends: n.Appends, Ahead: h.ahead.Load(), Heartbeats: n.Heartbeats, SentBytes: n.SentBytes, DamagedSnapshots: h.damagedSnapshots.Load(),
		Snapshots: n.Snapshots, LeftBehind: h.leftBehind.Load(), SilentLinks: n.SilentLinks, LateTicks: n.LateTicks,
		LogEntries: d.Entries, LogBytes: d.Bytes, Syncs: d.Syncs, Synced: d.Synced, Committed: h.committed.Snapshot(),
	}
}
