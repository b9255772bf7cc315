// Command bench load-tests a cluster, injects faults, runs benchmarks, and checks the rules engine
// against recorded hands. "bench --help" lists its commands by task. For example:
//
//	go run ./bench swarm       200 simulated players, a summary and an audit
//	go run ./bench failover    kill a node repeatedly under load
//	go run ./bench play        play in this terminal
//
// The exit status is 0 only if the command ran to its end and every check passed.
package main

import (
	"teahouse/bench/commands"
	"teahouse/deploy/cluster"
)

func main() { cluster.Main(commands.Root) }
