// Package dashboard serves operators a live view of the cluster, as one gateway sees it:
//
//	board := dashboard.New(dashboard.Config{Gateway: "gateway-1", Own: own, Nodes: upstream})
//	board.Routes(mux) // GET /admin/api/v1/dashboard/…
//	board.Run(ctx)
//
// It samples the gateway once a second and keeps 15 minutes of history. It polls each node once a second while an operator is
// watching, and otherwise every ten seconds, with at most one request in flight per node. A node that does not answer is shown as
// down, with its last known state. Without any node, the gateway's own figures remain available.
//
// Each panel is a GET endpoint that returns JSON, or CSV with the suffix .csv. GET …/stream sends a numbered update of all panels
// whenever there is new data. A client that reconnects with its last number receives what it missed. The number of streams is
// limited; further ones get 429.
//
// It reveals nothing about a table that spectators may not see. Package edge serves it behind the access checks of package admin.
package dashboard
