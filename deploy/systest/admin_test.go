package systest

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"teahouse/deploy/cluster"
	"teahouse/node/host"
	"teahouse/pkg/admin"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/client"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// TestOperators administers a cluster through its gateway, and checks that the audit log attributes each action to its operator.
func TestOperators(t *testing.T) {
	slow(t)
	t.Parallel()
	data, tokens := t.TempDir(), filepath.Join(t.TempDir(), "tokens")
	if err := os.WriteFile(tokens, []byte("alice 0123456789abcdef\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	l := lossy{T: t, data: data}
	l.Client = start(t, cluster.Config{Nodes: 3, Data: data, GatewayFlags: []string{
		"--admin=127.0.0.1:0", "--admin-cert=" + cluster.Keys(data).Certs("operator"), "--admin-token-file=" + tokens,
	}})
	now := l.state()
	i := slices.IndexFunc(now.Processes, func(p cluster.Process) bool { return p.Role == "gateway" })
	asked := admin.Client{Addr: now.Processes[i].Addresses["admin"], Token: "0123456789abcdef"}
	ctx := t.Context()

	if _, err := operate(t, now).Nodes(ctx, &linkpb.Nodes{Weigh: "node-1", Weight: 2}); err != nil {
		t.Fatal(err)
	}
	if _, err := asked.Nodes(ctx, &linkpb.Nodes{Drain: "node-3", Shrink: true, DryRun: true}); err != nil {
		t.Fatal(err)
	}
	_, err := asked.Nodes(ctx, &linkpb.Nodes{Drain: "node-3"})
	if no, ok := errors.AsType[operator.Refusal](err); !ok || no.Code != wirepb.Code_UNAVAILABLE {
		t.Fatalf("two nodes cannot keep three copies: %v", err)
	}
	if _, err := asked.Ban(ctx, 1<<40, linkpb.Ban_BAN); err == nil {
		t.Error("somebody who never was here is banned")
	}
	deeds, err := asked.Audit(ctx, 0, 10)
	if err != nil || len(deeds) != 3 {
		t.Fatalf("%+v, %v", deeds, err)
	}
	for i, want := range []operator.Deed{
		{What: "ban 1099511627776", Outcome: "NOT_FOUND", From: "alice at 127.0.0.1:"},
		{What: "drain node-3", Outcome: "UNAVAILABLE", From: "alice at 127.0.0.1:"},
		{What: "weigh node-1 2", Outcome: "OK", From: "127.0.0.1:"},
	} {
		if d := deeds[i]; d.What != want.What || d.Outcome != want.Outcome || d.Who != "operator" || !strings.HasPrefix(d.From, want.From) || d.At.IsZero() {
			t.Errorf("%+v, want %+v", d, want)
		}
	}
	if older, err := asked.Audit(ctx, deeds[1].ID, 10); err != nil || len(older) != 1 || older[0] != deeds[2] {
		t.Errorf("%+v, %v", older, err)
	}

	c, err := client.Dial(ctx, client.Config{Addr: now.Address})
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	says := func(want string) {
		t.Helper()
		eventually(t, want, func() bool {
			w, err := asked.Why(ctx, c.Player())
			if err != nil {
				t.Fatal(err)
			}
			return strings.Contains(w.Says, want)
		})
	}
	says("neither a ticket nor a table")
	ticket, err := c.Join(ctx, &wirepb.JoinRequest{Queue: "standard"})
	if err != nil {
		t.Fatal(err)
	}
	says("waits in standard/")
	if err := c.Cancel(ctx, ticket); err != nil {
		t.Fatal(err)
	}
	room, err := c.AskRoom(ctx, &wirepb.RoomCreateRequest{Play: &wirepb.RoomPlay{Game: "gomoku", Hands: 1}})
	if err != nil {
		t.Fatal(err)
	}
	says(fmt.Sprintf("; is in room %06d", room.Code))
	if _, err := c.AskRoom(ctx, &wirepb.RoomLeaveRequest{}); err != nil {
		t.Fatal(err)
	}
	if _, err := c.Join(ctx, &wirepb.JoinRequest{Queue: "practice"}); err != nil {
		t.Fatal(err)
	}
	table, err := c.WaitMatched(ctx)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := c.Attach(ctx, table); err != nil {
		t.Fatal(err)
	}
	says(", by gateway-1")
	if _, err := asked.Why(ctx, 1<<40); err == nil {
		t.Error("somebody is known who never was here")
	}

	for who, from := range map[string]admin.Cluster{"gateway": asked, "operator": operate(t, l.state())} {
		bundled(t, who, from, "0123456789abcdef", now.Token, now.StatusToken, c.Token())
	}
}

// TestTakingNodesDown follows a maintenance procedure: check that a node is safe to stop, transfer a leadership, and replace a dead node
// with a new one.
func TestTakingNodesDown(t *testing.T) {
	slow(t)
	t.Parallel()
	l := lossy{T: t, data: t.TempDir()}
	l.Client = start(t, cluster.Config{Nodes: 3, Data: l.data})
	ctx := t.Context()
	links := func() *operator.Links { return operate(t, l.state()) } // the nodes and their addresses change during the test
	check := func(node string) []string {
		t.Helper()
		c, err := links().Check(ctx, node)
		if err != nil {
			t.Fatal(err)
		}
		return c.Stops
	}
	eventually(t, "any node may go down", func() bool {
		return len(check("node-1"))+len(check("node-2"))+len(check("node-3")) == 0
	})
	change := func(c *linkpb.Nodes) { l.change(c) }
	if err := l.Client.AwaitRest(ctx, nil); err != nil {
		t.Fatal(err)
	}
	now, err := links().Nodes(ctx, nil)
	if err != nil {
		t.Fatal(err)
	}
	change(&linkpb.Nodes{Transfer: 1, Leader: now.Shards[1].Replicas[1]})

	if err := l.Client.Kill(ctx, "node-2", syscall.SIGKILL); err != nil {
		t.Fatal(err)
	}
	eventually(t, "the others are needed", func() bool { return len(check("node-1")) > 0 && len(check("node-3")) > 0 })
	// A follower lags for a moment after each election that the kill has caused.
	eventually(t, "the dead node may go down", func() bool { return len(check("node-2")) == 0 })
	if _, err := links().Nodes(ctx, &linkpb.Nodes{Drain: "node-2", Successor: "node-4"}); err == nil {
		t.Error("somebody comes in its place who is not there")
	}
	if _, err := l.Client.Add(ctx, 1, ""); err != nil {
		t.Fatal(err)
	}
	replace := &linkpb.Nodes{Drain: "node-2", Successor: "node-4"}
	change(replace)
	change(replace) // the request is idempotent
	eventually(t, "any node may go down", func() bool {
		return len(check("node-1"))+len(check("node-3"))+len(check("node-4")) == 0
	})
}

// change sends an operator's membership or placement request, and waits until it has been carried out.
func (l lossy) change(c *linkpb.Nodes) {
	l.Helper()
	if _, err := operate(l.T, l.state()).Nodes(l.Context(), c); err != nil {
		l.Fatal(err)
	}
	if err := operator.Await(l.Context(), nil, func(ctx context.Context) (string, error) {
		now, err := operate(l.T, l.state()).Nodes(ctx, nil)
		if err != nil {
			return "", err
		}
		return now.Undone(c)
	}); err != nil {
		l.Fatalf("%v: %v", c, err)
	}
}

// TestWishes checks the operator's overrides: node admission, shard placement, shard retirement and logging.
func TestWishes(t *testing.T) {
	slow(t)
	t.Parallel()
	l := lossy{T: t, data: t.TempDir()}
	l.Client = start(t, cluster.Config{Nodes: 3, Data: l.data, Commit: host.Commit{ShardsPerNode: 2}})
	now := func() operator.Nodes {
		t.Helper()
		n, err := operate(t, l.state()).Nodes(t.Context(), nil)
		if err != nil {
			t.Fatal(err)
		}
		return n
	}
	l.change(&linkpb.Nodes{Manual: new(true)})
	if _, err := l.Client.Add(t.Context(), 1, "a"); err != nil {
		t.Fatal(err)
	}
	if deeds, err := operate(t, l.state()).Audit(t.Context(), 0, 1); err != nil || len(deeds) != 1 || deeds[0].What != "admit node-4" || deeds[0].Outcome != "OK" {
		t.Fatalf("node-4 joins by itself: %+v, %v", deeds, err)
	}
	if err := l.Client.AwaitRest(t.Context(), nil); err != nil {
		t.Fatal(err)
	}
	n := now()
	if len(n.Nodes) != 4 || len(n.Joins) != 0 || len(n.Shards) != 1+8 {
		t.Fatalf("%+v", n)
	}

	l.change(&linkpb.Nodes{Move: &linkpb.Nodes_Move{From: "node-1", To: "node-4"}})
	i := slices.IndexFunc(n.Shards, func(s operator.Shard) bool { return s.Group > 0 && !slices.Contains(s.Replicas, "node-4") })
	l.change(&linkpb.Nodes{Move: &linkpb.Nodes_Move{Shard: n.Shards[i].Group, From: n.Shards[i].Replicas[0], To: "node-4"}})
	if got := now(); !slices.Contains(got.Shards[0].Replicas, "node-4") || !slices.Contains(got.Shards[i].Replicas, "node-4") {
		t.Errorf("%+v", got.Shards)
	}
	l.change(&linkpb.Nodes{Retire: 1})
	if err := l.Client.AwaitRest(t.Context(), nil); err != nil {
		t.Fatal(err)
	}
	if got := now(); len(got.Shards) != 1+8 || got.Shards[1].Group == 1 {
		t.Errorf("shard 1 has not made room for another one: %+v", got.Shards)
	}
	l.change(&linkpb.Nodes{Zone: &linkpb.Nodes_Zone{Node: "node-1", Name: "a"}})
	for _, s := range now().Shards[1:] {
		if slices.Contains(s.Replicas, "node-1") && slices.Contains(s.Replicas, "node-4") {
			t.Errorf("shard %d has two replicas in zone a: %v", s.Group, s.Replicas)
		}
	}

	levels, err := operate(t, l.state()).LogLevels(t.Context(), operator.Verbosity{Level: "debug", Lasts: time.Hour, Processes: []string{"node-2"}})
	if err != nil || len(levels) != 1 || levels[0].Level != "debug" || levels[0].LeftMS == 0 {
		t.Errorf("%+v, %v", levels, err)
	}
	if levels, err = operate(t, l.state()).LogLevels(t.Context(), operator.Verbosity{}); err != nil || len(levels) != 4 || levels[0].Level == "debug" {
		t.Errorf("%+v, %v", levels, err)
	}
}

// bundled checks that a support bundle has the expected files and none of the secrets.
func bundled(t *testing.T, who string, from admin.Cluster, secrets ...string) {
	t.Helper()
	var out bytes.Buffer
	if err := from.Bundle(t.Context(), &out); err != nil {
		t.Fatal(err)
	}
	unzipped, err := gzip.NewReader(&out)
	if err != nil {
		t.Fatal(err)
	}
	files := make(map[string]string)
	for archive := tar.NewReader(unzipped); ; {
		h, err := archive.Next()
		if err == io.EOF {
			break
		}
		text, err := io.ReadAll(archive)
		if err != nil {
			t.Fatal(err)
		}
		files[strings.TrimPrefix(h.Name, "teahouse/")] = string(text)
		for _, secret := range secrets {
			if strings.Contains(string(text), secret) {
				t.Errorf("%s: %s shows %s", who, h.Name, secret)
			}
		}
	}
	for name, want := range map[string]string{
		"cluster/nodes.json": `"node-3"`, "cluster/level.json": `"level"`, "cluster/queues.json": `"standard"`, "cluster/audit.json": `"ban 1099511627776"`,
		"node-1/log.txt": "msg=listening", "node-2/status.json": `"replicas"`, "node-3/settings.json": `"Certs"`,
	} {
		if !strings.Contains(files[name], want) {
			t.Errorf("%s: %s is %.300q; %s", who, name, files[name], files["node-1/node.failed.txt"])
		}
	}
	if files["gateway-1/settings.json"]+files["local/gateway-1.log"] == "" {
		t.Errorf("%s: nothing is there of the gateway", who)
	}
}
