package cli

import (
	"context"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/admin"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

func TestMembersNamesTheSlowNode(t *testing.T) {
	nodes := operator.Nodes{Nodes: []operator.Node{
		{Name: "a", Calls: operator.Calls{Count: 90, MeanUS: 45_100, P99US: 120_000, Errors: 2, InFlight: 7, Outlier: true}}, {Name: "b"},
	}}
	var out strings.Builder
	printMembers(&out, nodes, new(linkpb.ListGamesReply))
	for _, want := range []string{"\thigh latency\n", "to a\t90\t45.1 ms\t120.0 ms\t2\t7\n", "to b\t0\t-\t-\t0\t0\n", "\ndegraded: a answers"} {
		if !strings.Contains(out.String(), want) {
			t.Errorf("no %q in:\n%s", want, &out)
		}
	}
	if missing := nodes.Missing(); missing != "" {
		t.Errorf("--wait would wait for %q", missing)
	}
}

func TestGatewayStates(t *testing.T) {
	for _, c := range []struct {
		gateway    operator.Gateway
		row, waits string
	}{
		{operator.Gateway{Reported: true, Clients: 3, Limit: 9}, "3\t9\tup", ""},
		{operator.Gateway{Reported: true, Refusal: "full"}, "full", ""},
		{operator.Gateway{Drained: true}, "-\t-\tdrained, no report", "g does not report its load"},
		{operator.Gateway{Drained: true, Reported: true}, "drained", "g has yet to confirm the drain"},
		{operator.Gateway{Drained: true, Reported: true, Suspended: true}, "suspended: no other gateway has room", "suspended: no other gateway is in service and has room"},
		{operator.Gateway{Drained: true, Reported: true, Suspended: true, Stranded: true}, "suspended: its clients arrive at no other gateway", ""},
		{operator.Gateway{Drained: true, Reported: true, Confirmed: true, Clients: 1}, "draining", "g has 1 client"},
		{operator.Gateway{Drained: true, Reported: true, Confirmed: true, Forced: true}, "drained, forced", ""},
	} {
		c.gateway.Name = "g"
		nodes := operator.Nodes{Gateways: []operator.Gateway{c.gateway}}
		var out strings.Builder
		printGateways(&out, nodes)
		waits, err := drainProgress(nodes, "g")
		fails := !c.gateway.Drained || c.gateway.Stranded
		if !strings.HasSuffix(out.String(), c.row+"\n") || waits != c.waits || (err != nil) != fails {
			t.Errorf("%+v: %q, waits for %q, %v", c.gateway, &out, waits, err)
		}
	}
}

// fixedGateways is a cluster that accepts every request and never changes.
type fixedGateways struct {
	admin.Cluster
	list []operator.Gateway
}

func (f fixedGateways) Nodes(context.Context, *linkpb.Nodes) (operator.Nodes, error) {
	return operator.Nodes{Gateways: f.list}, nil
}

func (fixedGateways) Ask(context.Context, string, proto.Message, proto.Message) error { return nil }

func (fixedGateways) Why(context.Context, game.PlayerID) (operator.Whereabouts, error) {
	return operator.Whereabouts{Connections: new(operator.Connections)}, nil
}

func TestGatewayMessages(t *testing.T) {
	for _, c := range []struct {
		line, want string
		other      operator.Gateway
		outage     bool
	}{
		{"gateway drain", "want the name of one gateway", operator.Gateway{}, false},
		{"gateway drain --force a", "is draining", operator.Gateway{}, false},
		{"gateway drain --force a", "is draining", operator.Gateway{Refusal: "full"}, true},
		{"gateway undrain a", "not drained now", operator.Gateway{}, false},
		{"gateway undrain b", "nothing changed", operator.Gateway{Name: "b"}, false},
		{"why 7", "clears its history", operator.Gateway{Drained: true}, true},
		{"why 7", "clears its history", operator.Gateway{Drained: true, Suspended: true}, false},
	} {
		cluster := fixedGateways{list: []operator.Gateway{{Name: "a", Drained: true, Forced: true}, c.other}}
		cmd := New(func(context.Context) (admin.Cluster, error) { return cluster, nil })
		var out strings.Builder
		cmd.SetArgs(strings.Fields(c.line))
		cmd.SetOut(&out)
		cmd.SetErr(&out)
		err := cmd.ExecuteContext(t.Context())
		if !strings.Contains(out.String(), c.want) || strings.Contains(out.String(), "no client can connect") != c.outage {
			t.Errorf("%+v: %q, %v", c, &out, err)
		}
	}
}
