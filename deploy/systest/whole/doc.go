// Package whole runs entire clusters in one process and in simulated time: the real nodes, gateways, registry and clients,
// with Raft, links and TLS, on pkg/cluster/simnet and on disks that lose unsynced writes.
//
//	go test ./deploy/systest/whole -run Seeds -seeds 200
//
// Timings are meaningful here, because they do not depend on the machine's speed. But goroutines run in any order, so a seed
// reproduces the faults and not the exact run; bench simulate does that for the core logic. The package has only tests.
package whole
