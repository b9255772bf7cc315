package membership

import (
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/cluster/versions"
)

// Below level 9, all nodes replicate the coordinator.
func TestClusterOfLevel8IsRaised(t *testing.T) {
	withCluster(t, 4, 8, func(c *cluster) {
		c.await("only the voters replicate the coordinator", func() bool {
			_, runs := c.machines["node-4"].raft.Group(raftgroup.Coordinator)
			return !runs && c.view().Arranging == 0
		})
		c.start("node-5") // its bootstrap record says level 8
		c.await("node-5 leads a shard", func() bool { return c.ledBy("node-5") != nil })
		for name, m := range c.machines {
			if m.raft.Level() != versions.BaseLevel {
				c.Errorf("%s is at level %d", name, m.raft.Level())
			}
		}
	})
}

func TestEarlierReleaseCountsOnlyBelowTheBaseLevel(t *testing.T) {
	withCluster(t, 3, versions.BaseLevel-1, func(c *cluster) {
		stale := &linkpb.Members{Number: 1, Level: versions.BaseLevel - 1}
		raised := c.machines["node-1"]
		raised.OnMembers(stale)
		time.Sleep(4 * time.Second)
		if err := raised.err; err != nil {
			c.Errorf("at the base level: %v", err)
		}

		for _, name := range []string{"node-1", "node-2", "node-3"} {
			c.crash(name)
		}
		c.start("node-4") // it knows only the level in the bootstrap record
		time.Sleep(time.Second)
		synctest.Wait()
		alone := c.machines["node-4"]
		alone.OnMembers(stale)
		<-alone.ended
		c.wantError(alone.err, "run this cluster at level 15")
	})
}
