// Package whole runs whole clusters in one process and in simulated time: the nodes, gateways, registry and players of the product, with Raft, links and TLS,
// on pkg/simnet and on disks that forget what was not synced.
//
//	go test ./deploy/systest/whole -run Seeds -seeds 200
//
// Times mean something here, since no machine's speed is in them. But goroutines run in any order, so a seed repeats the faults and not the run: bench simulate
// does that, for the parts that decide. The package has tests only.
package whole
