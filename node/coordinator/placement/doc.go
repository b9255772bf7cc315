// Package placement is the planner: it decides which nodes host which shards as nodes join and leave.
//
//	step := placement.Next(placement.Cluster{Members: members, Voters: voters, Shards: shards, Led: 2, Replicas: 3})
//	if !step.Empty() {
//		// put it into the coordinator's log, and ask again once that is applied
//	}
//	status.Next = step.Why // also says what it waits for
//
// Each call returns at most one step, the most urgent: it replaces failed replicas, empties draining nodes and completes shards
// that lack a replica. Only while all replicas are healthy does it adjust the number of shards and even out the load. A move in
// progress counts as done. Every balancing step lowers a potential function (replicas of a shard that share a zone, then the sum
// of squares of the nodes' replica counts, then that of their leadership counts), so the planner converges.
//
// It counts replicas and leaderships; node/load moves them by measured load. New shards are empty. Replicas go to the node that hosts the fewest
// for its weight, not to successors on a hash ring, which would leave some nodes with twice the load of others.
//
// Health decides which members are fit (healthy and caught up), which have failed, which are on probation for their Record of
// recent trouble, and which can be evicted. Stop decides whether the cluster can spare a node that is asked to stop. Progress describes
// the moves to the operator.
//
// The package is pure: no clock, no network, no randomness, and equal clusters give equal steps. It moves nothing
// itself. Only node/coordinator with its state, node/membership, node/load and simulations import it.
package placement
