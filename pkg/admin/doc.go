// Package admin serves the operator API, as JSON over HTTP on a separate listener:
//
//	server, err := admin.New(ctx, admin.Config{Listen: "127.0.0.1:7710", TokenFile: file, Cluster: links})
//	err = server.Run(ctx)
//
// Client is its client. Under /admin/api/v1/, the routes include GET for nodes, shards, moves, plan, check/NODE, level, queues,
// audit, retention, why/PLAYER and bundle; POST for drain, undrain, replace, transfer, lost, weigh, hold, level/raise and ban;
// and PUT for queues. Each of these changes except ban accepts dry_run. Errors follow RFC 9457.
//
// The gateway's dashboard package serves the routes below GET /admin/api/v1/dashboard/.
//
// Every request needs a token, also on loopback, which all users and programs of a machine can reach. The server also
// rejects cross-origin requests, and unknown host names to prevent DNS rebinding.
//
// The package reaches the cluster through an interface and knows nothing of game clients. Package edge runs the server,
// and package cli calls it.
package admin
