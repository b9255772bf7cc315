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
// Package raftstore is the data directory, transport the connections to other servers, and failover decides when a group needs a new leader.
//
// # How it uses hashicorp/raft
//
// Each replica is a raft.Raft with a log store, a transport and an FSM from this package. It uses only exported names, and only
// configurations that raft.ValidateConfig accepts. These things differ from a plain setup:
//
//   - Raft's heartbeat timeout, election timeout and lease are all Timings.Backstop, which is long. So an idle group is cheap, and raft
//     itself deposes no leader when a whole host is short of CPU. Package failover detects failures much sooner, from beats: one ping per
//     pair of servers (beats.go). Below, "timeouts" and "lease" mean its values, Timings.Heartbeat, Election and Lease.
//   - Package failover acts through requests that a replica sends to its own raft (watched.go). TimeoutNow starts an election, and a
//     RequestVote with the next term ends a leadership or a failed candidacy. Transfer sends TimeoutNow too.
//   - Every request, also a heartbeat, goes through Transport.Consumer, so only raft's loop changes the term and the state. The store
//     refuses a lower term, and the replica then halts.
//   - The transport never modifies a request of raft's, and each success that it returns is a follower's answer that covers all of the
//     request's entries. It may send entries early (ahead.go), late (deferred.go) or in parts (transport.Peer.Append), so one answer can
//     serve several requests. A request with no news waits until there is some (append.go).
//     Each message to a follower carries a commit index of at most its last entry, because raft would commit the follower's later entries too.
//   - The log writes of several groups share a sync (convoy.go). If a write takes longer than Timings.Stall, the host gives its leaderships
//     away (stall.go).
//
// # Limits
//
// Unknown data: entries and snapshots carry the cluster's level, and one with a level outside
// Config.Levels is refused before it is stored. If a Machine meets something unknown nevertheless, its
// replica halts, see Halt.
//
// No lease permits a read: see Group.Confirm. The package leaves it to pkg/cluster/peer
// who its peers are, does not batch proposals (its
// callers do), and does not decide who is a member.
//
// The packages that assemble or run replicated state (node/shard,
// node/coordinator, node/host) may import it.
//
// # Unreliable networks
//
//   - Pauses. Apart from the backstop, timeouts count only time in which this process ran. They also grow while the other voters keep
//     being paused (Config.Slack).
//   - Low bandwidth. Beats and votes have their own connection. While the connection for entries is silent they use that one
//     instead, so a leader whose entries do not arrive is replaced. While it is idle, every second beat tests it.
//   - High latency. A group's timeouts and lease are 1 to 4 times 500 ms, depending on the round trip to its farthest voter. The
//     time between beats stays fixed, so nodes need not agree on the values.
//   - Packet loss extends no timeout, so the leader loses its lease. It does not reclaim leadership until its pings have been
//     timely for 2 s (Group.Steady).
package raftgroup
