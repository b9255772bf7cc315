// Package match benchmarks matchmaking.
//
//	rows := match.Spread(match.SpreadConfig{Seed: 1}) // match quality against waiting time
//	sum, err := match.Rush(ctx, match.RushConfig{Tickets: 100_000, Kill: true})
//
// Spread runs the matcher alone, in simulated time. Rush runs three coordinator replicas in one process, each with its own disk
// and connections. There are no gateways or shards: tables are confirmed at once. Players join in a closed loop, and the leader
// is stopped halfway if Kill is set. Rush checks that each ticket has become exactly one table.
//
// Only the command bench imports it.
package match
