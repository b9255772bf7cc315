// Package raftstore is the data directory of a Raft server: its identity, and the logs, votes and snapshots of all its groups. The
// logs share one Pebble database, so that one sync serves many groups.
//
//	disk, err := store.Open("/var/lib/teahouse", store.Config{Sync: true})
//	log, snapshots, err := disk.Replica(7) // for hashicorp/raft
//
// A failed write or sync ends the process, because the contents of the store are no longer known (Config.Fatal). A disk that may
// have lost acknowledged data gets a new id, and starts empty. Builds with the tag "faults" can make a disk fail or stall
// (Disk.Inject); other builds do not contain that code.
//
// The package uses no network and runs no group. It may be imported by pkg/cluster/raftgroup, by code that opens a disk for that package,
// and by tools that read logs.
package raftstore
