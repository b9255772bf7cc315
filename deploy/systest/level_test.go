package systest

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"teahouse/bench/audit/logs"
	"teahouse/deploy/cluster"
	"teahouse/node/host"
	"teahouse/pkg/cluster/raftgroup/raftstore"
	"teahouse/pkg/cluster/versions"
)

// TestTwoBuilds runs a cluster in which one node supports a lower cluster version than the others. A lower maximum level on the same
// binary stands in for an older build.
func TestTwoBuilds(t *testing.T) {
	slow(t)
	t.Parallel()
	newest := versions.Levels().Max
	older := newest - 1
	l := lossy{T: t, data: t.TempDir()}
	state := filepath.Join(t.TempDir(), "state.json")
	l.Client = start(t, cluster.Config{
		Nodes: 3, Data: l.data, State: state, KeepLog: 1 << 20,
		MaxLevels: map[string]uint32{"node-3": older},
	})
	crowd := startCrowd(t, state)
	eventually(t, "what all members know", func() bool {
		members := l.status("node-1").Members
		return len(members) == 3 && members[0].MaxLevel == newest && members[1].MaxLevel == newest && members[2].MaxLevel == older
	})
	refused := func(level uint32, without []string, says ...string) {
		t.Helper()
		eventually(t, "the refusal of level", func() bool {
			_, err := operate(t, l.state()).Level(t.Context(), level, without, false)
			if err == nil {
				t.Fatalf("level %d without %v: raised", level, without)
			}
			for _, part := range says {
				if !strings.Contains(err.Error(), part) {
					t.Logf("%v", err)
					return false
				}
			}
			return true
		})
	}
	raised := func(level uint32, without ...string) {
		t.Helper()
		eventually(t, "the raise", func() bool {
			_, err := operate(t, l.state()).Level(t.Context(), level, without, false)
			if err != nil {
				t.Logf("level %d: %v", level, err)
			}
			return err == nil
		})
	}

	t.Log("an older build blocks, alive and dead, and is named")
	refused(newest, nil, "node-3 supports")
	l.kill("node-3")
	refused(newest, nil, "node-3 supports", "node-3 is unreachable")
	refused(newest, []string{"node-4"}, "BAD_REQUEST")
	l.start("node-3")
	l.whole()

	t.Log("raised without it: it halts, the others go on")
	raised(newest, "node-3")
	var pid int
	halted := func(s host.Status) bool {
		for _, g := range s.Replicas {
			if !strings.Contains(g.Halted, fmt.Sprint("level ", newest)) || g.Leading {
				return false
			}
		}
		return len(s.Replicas) > 0
	}
	eventually(t, "the halt of all its groups", func() bool {
		s := l.status("node-3")
		return len(s.Replicas) > 1 && halted(s)
	})
	pid = l.pid("node-3")
	crowd.plays(t)
	if l.pid("node-3") != pid {
		t.Error("its process has ended")
	}
	if n := strings.Count(l.log("node-3"), "halted: this replica takes"); n == 0 || n > len(l.status("node-3").Replicas) {
		t.Errorf("its log says %d times that a replica halts", n)
	}

	t.Log("nor does it take part after a restart, and it stores nothing of what it does not know")
	other := l.pid("node-1")
	if err := l.Upgrade(t.Context(), "", func(string) {}); err == nil || !strings.Contains(err.Error(), "node-3 is halted") {
		t.Fatalf("a rollout of the same builds: %v", err)
	}
	if l.pid("node-3") == pid || l.pid("node-1") != other {
		t.Error("the rollout must restart the halted node, and no other")
	}
	// The node might start only its coordinator replica, which halts before the node learns of its other groups from it.
	eventually(t, "the halt of all that it runs", func() bool { return halted(l.status("node-3")) })
	crowd.plays(t)
	l.kill("node-3")
	if got := highest(t, filepath.Join(l.data, "node-3")); got != older {
		t.Errorf("node-3 has stored entries of level %d", got)
	}

	t.Log("a newer build in its place goes on from its log")
	if err := l.SetMaxLevel(t.Context(), "node-3", newest); err != nil {
		t.Fatal(err)
	}
	l.start("node-3")
	l.whole()
	crowd.plays(t)
	eventually(t, "the new level on all nodes", func() bool {
		for _, s := range l.statuses() {
			if s.Level != newest {
				return false
			}
		}
		return len(l.statuses()) == 3
	})
	if sum := crowd.audited(t); sum.Disconnects != 0 {
		t.Errorf("%d disconnects", sum.Disconnects)
	}
	if err := l.Stop(t.Context()); err != nil {
		t.Fatal(err)
	}
	report, err := logs.Check(t.Context(), logs.Config{Data: l.data})
	if err != nil || !report.Clean() {
		t.Errorf("the logs differ: %+v, %v", report, err)
	}
	for _, n := range []string{"node-1", "node-2", "node-3"} {
		if got := highest(t, filepath.Join(l.data, n)); got != newest {
			t.Errorf("%s holds entries up to level %d", n, got)
		}
	}
}

// highest returns the highest cluster version among the log entries in a data directory.
func highest(t *testing.T, folder string) (level uint32) {
	t.Helper()
	l, err := raftstore.OpenLogs(folder)
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	for e, err := range l.Entries() {
		if err != nil {
			t.Fatal(err)
		}
		level = max(level, e.Level)
	}
	return level
}
