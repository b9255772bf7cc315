// Package operator performs operator actions on a cluster, over links that use a certificate with the admin role:
//
//	links := &operator.Links{Transport: transport, Addresses: addresses}
//	nodes, err := links.Nodes(ctx, &linkpb.Nodes{Drain: "node-2"})
//
// Calls go to the coordinator's leader, each on its own link unless Links.Share is in effect. Package admin offers the same
// actions to programs without such a certificate. This package depends on no role; any program with an operator's certificate
// may import it.
package operator
