package cli

import (
	"context"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/admin"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/cluster/link/linkpb"
)

// rebalancingGateways answers with its replies in turn, and repeats the last. Without any it fails.
type rebalancingGateways struct {
	fixedGateways
	replies []*linkpb.RebalanceGatewaysReply
	starts  int
}

func (g *rebalancingGateways) Ask(_ context.Context, _ string, req, reply proto.Message) error {
	if len(g.replies) == 0 {
		return operator.ErrNoLeader
	}
	if !req.(*linkpb.RebalanceGateways).DryRun {
		g.starts++
	}
	proto.Merge(reply, g.replies[0])
	if len(g.replies) > 1 {
		g.replies = g.replies[1:]
	}
	return nil
}

func TestRebalanceMessages(t *testing.T) {
	type replies = []*linkpb.RebalanceGatewaysReply
	running := func(round uint64, surplus uint32) *linkpb.RebalanceGatewaysReply {
		return &linkpb.RebalanceGatewaysReply{Round: round, Running: true, Surplus: surplus}
	}
	ended := func(round uint64, surplus uint32) *linkpb.RebalanceGatewaysReply {
		return &linkpb.RebalanceGatewaysReply{Round: round, Surplus: surplus}
	}
	shares := []*linkpb.GatewayShare{{Gateway: "a", Clients: 3, Share: 4}, {Gateway: "b", Excluded: "drained"}}
	amongThree := running(1, 20)
	amongThree.Gateways = []*linkpb.GatewayShare{{}, {}, {}}
	for _, c := range []struct {
		line    string
		replies replies
		want    string
		starts  int
		fails   bool
	}{
		{"rebalance", replies{{Gateways: shares, Failure: "earlier"}}, "a        3        4\nb        -        none: drained\nnothing to move", 1, false},
		{"rebalance --dry-run", replies{running(1, 20)}, "20 clients would move", 0, false},
		{"rebalance --dry-run", replies{running(1, 0)}, "nothing to move", 0, false},
		{"rebalance", replies{running(1, 20), running(1, 9), running(1, 0), ended(1, 0)}, "9 clients to move\n… waiting for the last clients\n", 1, false},
		{"rebalance", replies{running(1, 20), ended(1, 15), running(2, 15), ended(2, 0)}, "the gateways are even", 2, false},
		{"rebalance", replies{running(1, 20), ended(1, 16)}, "only come back to gateways that have enough, and the surplus is still 16", 1, true},
		{"rebalance", slices.Repeat(replies{amongThree, ended(1, 20)}, 9), "only come back", 1 + detourRounds, true},
		{"rebalance", replies{running(1, 20), {Round: 1, Failure: "b has dropped out"}}, "stopped: b has dropped out", 1, true},
		{"rebalance", replies{running(1, 20), ended(0, 0)}, "leader has changed", 1, true},
		{"rebalance", replies{running(1, 20)}, "deadline exceeded", 1, true},
		{"list", replies{{Surplus: 10, Gateways: []*linkpb.GatewayShare{{Clients: 40, Share: 30}, {Clients: 20, Share: 30}}}}, "run admin gateway rebalance to move 10 clients", 0, false},
		{"list", replies{{Surplus: 4, Gateways: []*linkpb.GatewayShare{{Clients: 34, Share: 30}, {Clients: 26, Share: 30}}}}, "up\n", 0, false},
		{"list", replies{running(1, 20)}, "hint: admin gateway rebalance is moving clients", 0, false},
		{"list", replies{ended(0, 0)}, "up\n", 0, false},
		{"list", nil, "up\n", 0, false},
		{"list --json", replies{ended(0, 20)}, `"name": "a"`, 0, false},
	} {
		synctest.Test(t, func(t *testing.T) {
			cluster := &rebalancingGateways{fixedGateways: fixedGateways{list: []operator.Gateway{{Name: "a", Reported: true}}}, replies: c.replies}
			cmd := New(func(context.Context) (admin.Cluster, error) { return cluster, nil })
			var out strings.Builder
			cmd.SetArgs(strings.Fields("gateway " + c.line))
			cmd.SetOut(&out)
			cmd.SetErr(&out)
			err := cmd.ExecuteContext(t.Context())
			strayHint := strings.Contains(out.String(), "hint:") && !strings.Contains(c.want, "admin gateway rebalance")
			if !strings.Contains(out.String(), c.want) || strayHint || cluster.starts != c.starts || (err != nil) != c.fails {
				t.Errorf("%s with %v: %q, %d rounds, %v", c.line, c.replies, &out, cluster.starts, err)
			}
		})
	}
}
