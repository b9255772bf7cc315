package raftgroup

import (
	"teahouse/pkg/latency"
)

// Counters count the work of a host since it was opened, for all groups together. To compare two builds,
// divide them by the number of moves.
type Counters struct {
	Appends    uint64 // append requests sent, without heartbeats
	Ahead      uint64 // of these, those that were sent while the leader wrote, and whose answer counted
	Heartbeats uint64 // heartbeats sent, without those that were unnecessary after an append request
	SentBytes  uint64 // written to connections with other servers, including frame heads and answers
	LogEntries uint64 // entries given to the log store
	LogBytes   uint64 // written to the log store's files, including tables and manifests
	// Syncs counts syncs of the log store's files and folders that reach the file system: with the
	// policy nosync only those of the coordinator's log.
	Syncs       uint64
	Snapshots   uint64 // sent to followers
	LeftBehind  uint64 // times that entries were deleted which a follower was about to get, see Config.TrailingBytes
	SilentLinks uint64 // closed because nothing came back
	LateTicks   uint64 // times that this process did not run for a tenth of Timings.Heartbeat or longer, which is nobody's silence
	// DamagedSnapshots counts the attempts to replace a snapshot that is missing or corrupt.
	DamagedSnapshots uint64
	// Synced is how long syncs took, Committed how long an entry of this server's groups was on its way until it was applied here.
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
