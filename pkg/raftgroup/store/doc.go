// Package store is the data folder of a Raft server: its identity, and the logs, votes and snapshots of all its groups. The logs share
// one Pebble database, so that one sync serves many groups.
//
//	disk, err := store.Open("/var/lib/teahouse", store.Config{Sync: true})
//	log, snapshots, err := disk.Replica(7) // for hashicorp/raft
//
// A write or sync that fails ends the process, because the contents of the store are no longer known (Config.Fatal). A disk that may have
// lost what it acknowledged gets a new id, and begins empty. Builds with the tag "faults" can make a disk fail or stall (Disk.Inject); other
// builds do not contain that code.
//
// It knows no network and runs no group. pkg/raftgroup may import it, whoever opens a disk for that, and tools that read logs.
package store
