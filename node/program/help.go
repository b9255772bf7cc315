package program

import "teahouse/pkg/process"

// flagGroups are the sections of --help.
var flagGroups = []process.FlagGroup{
	{Title: "Common", Flags: "config print-config init join join-token-file data db"},
	{Title: "Cluster", Flags: "name keys certs token-* registry* consul* link advertise expect zone give-up-after shrink-after stop-wait timeout-multiplier idle-after-drain full-at cores overcommit max-tables max-shard-tables shards-per-node commit-interval async-teardown"},
	{Title: "Storage", Flags: "sync min-free archive*"},
	{Title: "Database", Flags: "db-* keep unsettled workers"},
	{Title: "Redis", Flags: "redis*"},
	{Title: "Game", Flags: "game game-* queues bot-* bots-after holds deserted-after watch-delay max-kept-signals hidden-words time-zone disable"},
	{Title: "Account", Flags: "password-* guest* *-names no-*-login oidc-*"},
	{Title: "Backend", Flags: "backend-* webhook-* app-*"},
	{Title: "Monitoring", Flags: "status* log-* trace*"},
	{Title: "Benchmarking", Flags: "echo insecure-peers keep-log"},
}
