// Package host assembles a node: disk, database, registry, cluster bootstrap, Raft groups, coordinator, shards, links
// and home services, in the order in which Run starts them.
//
//	err := host.Run(ctx, host.Config{Certs: "certs/node-1", Expect: 3, Registry: connect.Config{Addr: "127.0.0.1:8500"}, …})
//
// It chooses the technologies and has no rules of the game or of matchmaking. Only programs that run nodes import it:
// node/program, deploy and bench.
package host
