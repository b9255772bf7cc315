package host

import (
	"teahouse/node/runtime/service"
	"teahouse/pkg/cluster/link/linkpb"
)

// listConnections relays an operator's query to the gateways, which accept no links themselves.
func (n *node) listConnections(c service.Call[linkpb.ListConnections]) {
	n.contacts.ListConnections(c.Request.Payload, func(reply *linkpb.ListConnectionsReply) { c.Reply(service.OK(reply)) })
}
