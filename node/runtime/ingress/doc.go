// Package ingress accepts the links of gateways and of other nodes on one port, and passes each request to its handler.
//
//	in, err := ingress.New(ingress.Config{Link: cfg, Methods: wire.NewMethods(), Services: services})
//	in.SetGroup(game.Coordinator, coordinator)
//	in.SetGroup(7, shard)
//	err = in.Serve(ctx, listener)
//
// A method's scope in the protocol selects its handler: TABLE is the group in the table id, CLUSTER the coordinator's group,
// and SESSION the service of that name. Internal calls (cluster.proto) are routed similarly, and each is accepted only from
// peers with the role that it declares. A group that does not run here answers NOT_LEADER.
//
// For outgoing messages it keeps the links by peer name. Pushes go to one gateway. Leader announcements and the member list go
// to all peers, and are the first messages on each new link.
//
// If a peer does not read and its link's queue is full, the link is closed: a gap in the pushes or a lost response would be
// worse than a new link, on which the peer requests everything again.
//
// It executes nothing itself and retries nothing. Only node/host and node/membership import it.
package ingress
