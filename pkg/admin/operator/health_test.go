package operator

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/peer/peertest"
	"teahouse/pkg/cluster/simnet"
	"teahouse/pkg/wire/wirepb"
)

// The operator reaches node-1, which reaches node-3 and not node-4. node-2 refuses to answer. No node leads the coordinator.
func TestHealthThroughOneNode(t *testing.T) { synctest.Test(t, testHealthThroughOneNode) }

func testHealthThroughOneNode(t *testing.T) {
	members := new(linkpb.Members)
	for i := range 4 {
		members.Number, members.Members = 1, append(members.Members, &linkpb.Member{Name: fmt.Sprint("node-", i+1)})
	}
	process := func(obstacles ...string) *linkpb.ProcessReport {
		return &linkpb.ProcessReport{NowUnixMs: time.Now().UnixMilli(), UptimeMs: 60_000, RestartObstacles: obstacles}
	}
	answer := func(req *linkpb.Request) *linkpb.Response {
		query, reply := new(linkpb.HealthQuery), new(linkpb.HealthReply)
		switch {
		case req.Method == link.MethodDrainGateway:
			return &linkpb.Response{}
		case req.Method != link.MethodHealth, proto.Unmarshal(req.Payload, query) != nil:
			return &linkpb.Response{Code: wirepb.Code_BUSY}
		case query.Relay == nil:
			reply.Nodes = []*linkpb.NodeReport{{Name: "node-1", Process: process(), Members: members}}
		case slices.Equal(query.Relay, []string{"node-2", "node-3", "node-4"}):
			reply.Nodes = []*linkpb.NodeReport{{Name: "node-3", Process: process("has lost its key")}, {Name: "node-4", Failure: "no link"}}
		}
		payload, _ := proto.Marshal(reply)
		return &linkpb.Response{Payload: payload}
	}
	network, addresses := simnet.New(1), make(map[string]string)
	for name, answer := range map[string]func(*linkpb.Request) *linkpb.Response{
		"node-1": answer, "node-2": func(*linkpb.Request) *linkpb.Response { return &linkpb.Response{Code: wirepb.Code_BUSY} },
	} {
		host, transport, served := network.Start(name), peertest.Transport(t, peer.RoleNode, name), make(chan error, 1)
		addresses[name] = host.Addr(7800)
		ln, err := host.Listen(addresses[name])
		if err != nil {
			t.Fatal(err)
		}
		handle := func(c *link.Conn, req *linkpb.Request) { c.Respond(req.Id, answer(req)) }
		go func() {
			served <- peertest.Serve(t.Context(), transport, ln, func(ctx context.Context, port *peer.Port) error {
				return link.Serve(ctx, port, link.Config{Transport: transport}, link.Handler{Request: handle})
			})
		}()
		t.Cleanup(func() { <-served })
	}
	addresses["node-4"] = addresses["node-1"] // a stale address
	transport, err := peer.New(peer.Config{
		Claim: peer.Identity{Cluster: peertest.Cluster, Role: peer.RoleAdmin, Name: "operator"}, Connect: network.Start("operator").Dial,
	})
	if err != nil {
		t.Fatal(err)
	}
	l := &Links{
		Transport: transport, Addresses: func() map[string]string { return addresses },
		Own: func() *linkpb.HeardGateway {
			return &linkpb.HeardGateway{Name: "node-1", Process: process("has lost its CA")}
		},
	}
	r, err := l.Health(t.Context())
	if err != nil || len(r.Problems) != 1 || r.Problems[0].Where[0] != "node-4" || len(r.Unchecked) != 1 || r.Unchecked[0].Where != "node-2" {
		t.Errorf("%+v, %v", r, err)
	}
	if len(addresses) != 3 {
		t.Errorf("the caller's addresses have become %v", addresses)
	}
	for name, want := range map[string]string{"node-3": "node-3 has lost its key", "gateway/node-1": "gateway node-1 has lost its CA"} {
		if c, err := l.Check(t.Context(), name); err != nil || strings.Join(c.Stops, "; ") != want {
			t.Errorf("check %s: %+v, %v", name, c, err)
		}
	}
}
