// Package peer authenticates the processes of a cluster to each other. It provides certificates from the cluster's own CA,
// connections with mutual TLS, and signatures for data that third parties relay.
//
//	creds, err := peer.Load("certs/node-1", logger)
//	t, err := peer.New(peer.Config{Credentials: creds})
//	conn, err := t.Dial(ctx, protocol, "10.0.0.7:7710", peer.Target{Role: peer.RoleNode, Name: "node-2"})
//	conn.Peer // the authenticated identity; authorize by this, never by what the peer sends
//
// # Handshake
//
//	TLS 1.3, both sides with a certificate whose URI is teahouse://CLUSTER/ROLE/NAME
//	dialer   Hello{protocol, versions, server, boot, expected peer} →
//	acceptor                                                         ← Hello{versions, server, boot} or Hello{refused}
//
// Everything after that belongs to the chosen protocol. All protocols of a process share one Port.
//
// A process that has no certificate yet asks for one at the Port's Entrance, behind which a node holds the cluster's Issuer.
//
// Unauthenticated connections have their own limits (pending.go). At most 128 may be in their handshake; a further one evicts
// the oldest from the address that has the most. An address from which no peer has authenticated may open 20 per second.
//
// The package knows neither the member list nor the registry; see Config.Admit. Any package that talks to other processes of
// the cluster may import it.
package peer
