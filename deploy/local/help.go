package main

import (
	"fmt"

	"teahouse/pkg/base/invocation"
	"teahouse/pkg/process"
)

func examples() string {
	return fmt.Sprintf(`  %[1]s                    # three nodes and a gateway
  %[1]s --data .teahouse   # keep the data between runs
  %[1]s ps                 # from another terminal
  %[1]s kill node-2        # watch a failover
  %[1]s add --wait         # add a node`, invocation.Local())
}

// flagGroups are the sections of --help.
var flagGroups = []process.FlagGroup{
	{Title: "Common", Flags: "nodes gateways listen data project game build playground tls"},
	{Title: "Cluster", Flags: "state binary respawn autoscale shrink-after give-up-after stop-wait timeout-multiplier full-at cores overcommit max-tables max-shard-tables shards-per-node commit-interval"},
	{Title: "Gateway", Flags: "web origin drain engine gateway-flag"},
	{Title: "Game", Flags: "game-* cases queues bot-* bots-after holds deserted-after watch-delay max-kept-signals hidden-words time-zone disable"},
	{Title: "Account", Flags: "password-* guest* *-names no-*-login oidc-*"},
	{Title: "Backend", Flags: "backend-* webhook-* app-*"},
	{Title: "Database", Flags: "db db-* keep unsettled"},
	{Title: "Redis and registry", Flags: "redis* registry* consul*"},
	{Title: "Storage", Flags: "sync min-free archive*"},
	{Title: "Logging", Flags: "log-*"},
	{Title: "Benchmarking", Flags: "cpuprofile echo insecure-peers keep-log"},
}
