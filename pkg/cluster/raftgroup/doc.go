// Package raftgroup runs many Raft groups in one process. All groups of a
// process share their connections to each peer and one log
// store, so that one fsync, one packet and one heartbeat serve many groups. The consensus
// itself is hashicorp/raft.
//
//	disk, err := store.Open("/var/lib/teahouse", store.Config{Sync: true})
//	host, err := raftgroup.Open(raftgroup.Config{Disk: disk, Peers: peers})
//	group, err := host.Start(raftgroup.GroupConfig{ID: 7, Machine: m, Bootstrap: members})
//	result, err := group.Propose(data).Wait(ctx)
//
// Outcomes: an entry whose Future resolved without an error is in the log of a majority and was applied
// here. ErrNotLeader and ErrBusy mean that the entry is in no log and never will be. ErrUnknown means
// that it may or may not be committed later; only the state machine can tell.
//
// Its rooms: store is the data folder, transport the connections to other servers, and failover finds the next leader without waiting for raft's
// timeouts. Here they are put together around hashicorp/raft. If a write takes longer than Timings.Stall, this host gives its leaderships away.
//
// Unknown data: entries and snapshots carry the cluster's level, and one with a level outside
// Config.Levels is refused before it is stored. If a Machine meets something unknown nevertheless, its
// replica halts, see Halt.
//
// The package serves no reads (a lease does not permit that), leaves it to pkg/cluster/peer
// who its peers are, does not batch proposals (its
// callers do), and does not decide who is a member.
//
// The packages that assemble or run replicated state (node/shard,
// node/coordinator, node/host) may import it.
//
// # Unreliable networks
//
//   - Pauses. Timeouts count only time in which this process ran. Raft's own timeouts and its lease are the exception,
//     so they grow while processes keep being paused (Config.Slack).
//   - Low bandwidth. Heartbeats and votes have their own connection. While the connection for entries is silent they use that one
//     instead, so a leader whose entries do not arrive is replaced. While it is idle, every second heartbeat tests it.
//   - High latency. A group's timeouts and lease are 1 to 4 times 500 ms, depending on the round trip to its farthest voter. The
//     heartbeat interval stays fixed, so nodes need not agree on the values.
//   - Packet loss extends no timeout, so the leader loses its lease. It does not reclaim leadership until its pings have been
//     timely for 2 s (Group.Steady).
package raftgroup
