package main

import "teahouse/pkg/process"

// flagGroups are the sections of --help.
var flagGroups = []process.FlagGroup{
	{Title: "Cluster", Flags: "nodes gateways data state binary build respawn give-up-after max-tables max-shard-tables shards-per-node commit-interval"},
	{Title: "Gateway", Flags: "listen web origin tls drain engine gateway-flag"},
	{Title: "Game", Flags: "game game-* queues bot-* bots-after holds deserted-after watch-delay hidden-words time-zone disable"},
	{Title: "Account", Flags: "password-* guest* *-names no-*-login oidc-*"},
	{Title: "Backend", Flags: "backend-* webhook-* app-*"},
	{Title: "Database", Flags: "db db-* keep unsettled"},
	{Title: "Redis and registry", Flags: "redis* registry* consul*"},
	{Title: "Storage", Flags: "sync min-free archive*"},
	{Title: "Logging", Flags: "log-*"},
	{Title: "Benchmarking", Flags: "cpuprofile echo insecure-peers keep-log"},
}
