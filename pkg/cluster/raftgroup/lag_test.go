package raftgroup

import (
	"runtime"
	"testing"
	"time"

	"teahouse/pkg/cluster/raftgroup/transport"
)

// An append request caps its commit index at its last entry. A follower that catches up must not report that as Status.LeaderCommit.
func TestLeaderCommitWhileCatchingUp(t *testing.T) {
	const missed = 6 * transport.MaxAppend
	c := newCluster(t, 3, false, func(cfg *Config) { cfg.Timings = SlowTimings() })
	c.startAll(1)
	c.propose(1, "first")
	follower := c.nodes[0]
	if follower == c.leader(1) {
		follower = c.nodes[1]
	}
	follower.machines[1].awaitEntry(t, "first")
	follower.close()
	c.fill(1, "a", missed)

	follower.open()
	g := follower.start(1, nil)
	for deadline := time.Now().Add(testTimeout); time.Now().Before(deadline); runtime.Gosched() {
		if known := g.Status().LeaderCommit; known > missed {
			return
		} else if known != 0 {
			t.Fatalf("the follower reports %d as the leader's commit index, which is above %d", known, missed)
		}
	}
	t.Fatal("the follower never learned the leader's commit index")
}
