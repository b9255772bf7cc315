package cli

import (
	"bytes"
	"context"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/admin"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/cluster/link/linkpb"
)

// small is a fake cluster in which node-2 is not safe to stop and shard 3 gets another leader. Methods that it does not define panic.
type small struct {
	admin.Cluster
	asked []*linkpb.Nodes
}

func (s *small) Nodes(_ context.Context, change *linkpb.Nodes) (operator.Nodes, error) {
	n := operator.Nodes{
		Nodes: []operator.Node{{Name: "node-1", Weight: 1, Leads: 2}, {Name: "node-2", Weight: 1, Unheard: true}},
		Shards: []operator.Shard{
			{Replicas: []string{"node-1"}, Leader: "node-1"},
			{Group: 3, Replicas: []string{"node-2", "node-1"}, Leader: "node-1", Filling: []string{"node-2"}, Moving: true},
		},
		Plan: operator.Plan{Next: "a move"}, RedisProblem: "full",
	}
	if change != nil {
		s.asked = append(s.asked, change)
	} else if len(s.asked) > 0 { // report the requested change as complete
		n.Shards[1].Leader, n.Nodes = "node-2", n.Nodes[1:]
	}
	return n, nil
}

func (*small) Ask(context.Context, string, proto.Message, proto.Message) error { return nil }

func (s *small) Check(_ context.Context, node string) (operator.Check, error) {
	if node == "node-2" {
		return operator.Check{Node: node, Stops: []string{"shard 3: 1 of 3 would be left"}}, nil
	}
	return operator.Check{Node: node, Stops: []string{}}, nil
}

func TestCommands(t *testing.T) {
	for _, c := range []struct {
		line  string
		asks  string // the change that the cluster must receive
		says  string
		fails string
	}{
		{line: "members", says: "node-2  -     1       0      0         0       not seen yet\nRedis is degraded on the coordinator's leader: full\nnext: a move"},
		{line: "members --json", says: `"unheard": true`},
		{line: "shards", says: "coordinator  0       node-1  node-1"},
		{line: "moves", says: "shard 3 is being copied to node-2"},
		{line: "plan", says: "next: a move"},
		{line: "check node-1", says: "node-1 is safe to stop"},
		{line: "check node-2", fails: "shard 3: 1 of 3"},
		{line: "check node-2 --json", says: `"stops": [`, fails: "is not safe to stop"},
		{line: "drain node-1 --shrink --wait", asks: `drain:"node-1" shrink:true`, says: "node-2"},
		{line: "replace node-1 node-4 --dry-run", asks: `drain:"node-1" dry_run:true successor:"node-4"`, says: "nothing was changed"},
		{line: "transfer 3 node-2 --wait", asks: `transfer:3 leader:"node-2"`},
		{line: "transfer three node-2", fails: "admin shards"},
		{line: "lost 3", asks: "lost:3"},
		{line: "lost 0", fails: "not a shard number"},
		{line: "weigh node-1 2", asks: `weigh:"node-1" weight:2`},
		{line: "weigh node-1 0", fails: "from 1 to 100"},
		{line: "weigh node-1 -1", fails: "from 1 to 100"},
		{line: "weigh node-1 2 --wiat", fails: "unknown flag"},
		{line: "hold on --wait", asks: "hold:true"}, // must not wait: a paused cluster would never converge
		{line: "hold perhaps", fails: "invalid argument"},
		{line: "ban alice", fails: "no player is named"},
		{line: "ban 0", fails: "not a player ID"},
		{line: "mute 7 --for -1h", fails: "a positive duration"},
		{line: "announce tea --until yesterday", fails: "--until yesterday"},
		{line: "member", fails: "did you mean members"},
		{line: "members node-1", fails: "unexpected argument"},
		{line: "", says: "transfer"},
	} {
		cluster, out := new(small), new(bytes.Buffer)
		cmd := New(func(context.Context) (admin.Cluster, error) { return cluster, nil })
		cmd.SilenceErrors, cmd.SilenceUsage = true, true
		cmd.SetArgs(strings.Fields(c.line))
		cmd.SetOut(out)
		cmd.SetErr(new(bytes.Buffer))
		err := cmd.ExecuteContext(t.Context())
		if (err == nil) != (c.fails == "") || err != nil && !strings.Contains(err.Error(), c.fails) {
			t.Errorf("%s: %v, want %q", c.line, err, c.fails)
		}
		if !strings.Contains(out.String(), c.says) {
			t.Errorf("%s says %q, want %q", c.line, out, c.says)
		}
		asks := ""
		for _, change := range cluster.asked {
			asks += strings.Join(strings.Fields(change.String()), " ")
		}
		if asks != c.asks {
			t.Errorf("%s asks for %q, want %q", c.line, asks, c.asks)
		}
	}
	cmd := New(nil)
	cmd.SilenceErrors, cmd.SilenceUsage = true, true
	cmd.SetArgs([]string{"members"})
	if err := cmd.ExecuteContext(t.Context()); err == nil || !strings.Contains(err.Error(), "--server") {
		t.Errorf("no cluster is named: %v", err)
	}
}
