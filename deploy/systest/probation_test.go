package systest

import (
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"teahouse/deploy/cluster"
	"teahouse/node/host"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
)

// member returns a node as the coordinator's leader sees it; its name is "" if it is not a member.
func (l lossy) member(name string) operator.Node {
	l.Helper()
	now, err := l.Nodes(l.Context(), nil)
	if err != nil {
		l.Fatal(err)
	}
	node, _ := now.Find(name)
	return node
}

// A node in a crash loop loses its leaderships, even without a spare node and after the coordinator's leader has changed.
func TestCrashLoop(t *testing.T) {
	slow(t)
	t.Parallel()
	l := lossy{T: t, Client: start(t, cluster.Config{Nodes: 3})}
	nodes := []string{"node-1", "node-2", "node-3"}
	leader := l.leads(0)
	bad := nodes[(slices.Index(nodes, leader)+1)%3]
	eventually(t, "a probation", func() bool {
		l.kill(bad)
		l.start(bad)
		eventually(t, bad+" to be ready", func() bool { return l.isReady(bad) })
		return l.member(bad).Probation == "flapping"
	})
	l.kill(leader)
	l.start(leader)
	l.whole()
	eventually(t, bad+" to lead nothing while on probation", func() bool {
		leads := slices.ContainsFunc(l.status(bad).Replicas, func(g host.GroupStatus) bool { return g.Leading })
		return !leads && l.member(bad).Probation == "flapping"
	})
}

// An evicted node rejoins by itself. Once an operator has removed it, it stays out.
func TestEvictedNodeRejoins(t *testing.T) {
	slow(t)
	t.Parallel()
	data := t.TempDir()
	// Below the level of graceful stops, SIGTERM leads to an eviction too, and the registry drops the node at once.
	levels := map[string]uint32{"node-4": versions.Stops.Level() - 1}
	l := lossy{T: t, data: data, Client: start(t, cluster.Config{Nodes: 4, Data: data, GiveUpAfter: 2 * time.Second, MaxLevels: levels})}
	evict := func() {
		if err := l.Kill(t.Context(), "node-4", syscall.SIGTERM); err != nil {
			t.Fatal(err)
		}
		eventually(t, "the eviction", func() bool { return l.member("node-4").Name == "" })
	}
	for range 2 {
		evict()
		l.start("node-4")
		eventually(t, "node-4 to be ready", func() bool { return l.isReady("node-4") })
		if m := l.member("node-4"); m.Probation == "" || m.Keeps > 0 {
			t.Fatalf("after the eviction: %+v", m)
		}
		if aside, _ := filepath.Glob(filepath.Join(data, "node-4", "lost-*")); len(aside) != 1 {
			t.Fatalf("set aside: %v", aside)
		}
	}
	evict()
	l.change(&linkpb.Nodes{Drain: "node-4"})
	_ = l.Start(t.Context(), "node-4") // it may end before it reports its addresses
	eventually(t, "the advice", func() bool { return strings.Contains(l.log("node-4"), "start it with an empty data directory") })
	if m := l.member("node-4"); m.Name != "" {
		t.Errorf("after its removal: %+v", m)
	}
}
