package cli

import (
	"context"
	"io"
	"strings"
	"testing"

	"teahouse/pkg/admin"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/cluster/link/linkpb"
)

// oneDead is a cluster whose node-4 does not respond.
type oneDead struct {
	admin.Cluster
	node operator.Node
}

func (c oneDead) Nodes(context.Context, *linkpb.Nodes) (operator.Nodes, error) {
	return operator.Nodes{Nodes: []operator.Node{c.node}}, nil
}

func (oneDead) LogLevels(context.Context, operator.Verbosity) ([]operator.LogLevel, error) {
	return []operator.LogLevel{{Process: "node-1", Level: "debug"}, {Process: "node-4", Failed: "connection refused"}}, nil
}

func TestLogLevelBesideADeadMember(t *testing.T) {
	for _, c := range []struct {
		line  string
		node  operator.Node
		fails bool
	}{
		{"log-level debug", operator.Node{Name: "node-4", Silent: true}, false},
		{"log-level debug node-1 node-4", operator.Node{Name: "node-4", Silent: true}, true},
		{"log-level debug", operator.Node{Name: "node-4", Silent: true, Keeps: 1}, true},
		{"log-level debug", operator.Node{Name: "node-4"}, true},
	} {
		var out strings.Builder
		cmd := New(func(context.Context) (admin.Cluster, error) { return oneDead{node: c.node}, nil })
		cmd.SetArgs(strings.Fields(c.line))
		cmd.SetOut(&out)
		cmd.SetErr(io.Discard)
		if err := cmd.ExecuteContext(t.Context()); (err != nil) != c.fails || !strings.Contains(out.String(), "connection refused") {
			t.Errorf("%s with %+v: %v, output %q", c.line, c.node, err, &out)
		}
	}
}
