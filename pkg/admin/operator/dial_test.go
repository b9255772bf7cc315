package operator

import (
	"fmt"
	"net"
	"testing"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/peer/peertest"
)

// A request reaches the leader past three unresponsive members, although their handshake timeouts add up to more than Timeout.
func TestFrozenMembersDoNotHideTheLeader(t *testing.T) {
	addresses := make(map[string]string)
	for i := range 3 {
		frozen, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}
		defer frozen.Close()
		addresses[fmt.Sprint("node-", i+1)] = frozen.Addr().String()
	}
	transport := peertest.Transport(t, peer.RoleNode, "node-4")
	port, served := peertest.Port(t, transport, "127.0.0.1:0"), make(chan error, 1)
	addresses["node-4"] = port.Addr().String()
	go func() {
		served <- link.Serve(t.Context(), port, link.Config{Transport: transport}, link.Handler{
			Request: func(c *link.Conn, req *linkpb.Request) { c.Respond(req.Id, new(linkpb.Response)) },
		})
	}()
	t.Cleanup(func() { <-served })
	l := &Links{Transport: peertest.Transport(t, peer.RoleAdmin, "operator"), Addresses: func() map[string]string { return addresses }}
	if err := l.Rebuild(t.Context()); err != nil {
		t.Error(err)
	}
}
