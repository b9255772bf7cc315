// Package simulation has only tests. They simulate days of a cluster under an autoscaler, second by second, and compare it with an
// oracle that knows the true costs.
//
// The coordinator's state, the planners of placement and load, the rule for stopping and the steps of a Raft group's reconfiguration
// are the real ones. Players, load, elections and the copying of replicas and objects are modelled. A seed draws the game, the
// autoscaler, the zones and the events of each day:
//
//	go test ./node/load/simulation -v -first 101 -seeds 8 -hours 12
package simulation
