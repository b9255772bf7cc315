package main

import "teahouse/pkg/process"

// flagGroups are the sections of --help.
var flagGroups = []process.FlagGroup{
	{Title: "Common", Flags: "config print-config join join-token-file data listen"},
	{Title: "Cluster", Flags: "name certs token-* registry* consul* known-nodes timeout-multiplier insecure-peers"},
	{Title: "Client listener", Flags: "web origin reuseport proxy-* trusted-proxy *forwarded* engine flush-window"},
	{Title: "TLS", Flags: "tls-* domain acme-*"},
	{Title: "Rate limit and timeout", Flags: "address-* client-* max-* trust *-timeout"},
	{Title: "Shutdown", Flags: "drain*"},
	{Title: "Admin API", Flags: "admin*"},
	{Title: "Monitoring", Flags: "status* log-* access-log trace*"},
}
