package membership

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"teahouse/node/coordinator"
	"teahouse/node/membership/admission"
	"teahouse/node/membership/roster"
	"teahouse/node/membership/survey"
	problem "teahouse/pkg/admin/health"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/simnet"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
)

// term asks nodes to stop, as SIGTERM does.
func (c *cluster) term(names ...string) {
	for _, name := range names {
		m := c.machines[name]
		node, cancel, life := m.Node, m.cancel, m.life
		m.stopping.Go(func() {
			node.AwaitSafeStop(life, 4*time.Minute)
			cancel()
		})
	}
}

func (c *cluster) running(names ...string) []string {
	return slices.DeleteFunc(slices.Clone(names), func(name string) bool { return !c.machines[name].runs() })
}

// awaitExit waits until the nodes have ended, and returns how long that took. No group may be without a leader for longer than an election.
func (c *cluster) awaitExit(names ...string) time.Duration {
	c.Helper()
	began, led := time.Now(), time.Now()
	var ended time.Time
	c.await(fmt.Sprint(names, " end"), func() bool {
		v := c.view()
		if v.Cluster != "" && !slices.ContainsFunc(v.Shards, func(s coordinator.Shard) bool { return c.leader(s.ID) == nil }) {
			led = time.Now()
		}
		if time.Since(led) > 3*time.Second {
			c.Fatalf("a group has no leader while %v run: %v", c.running(names...), v.Shards)
		}
		if ended.IsZero() && len(c.running(names...)) == 0 {
			ended = time.Now()
		}
		return !ended.IsZero() && time.Since(ended) > 4*time.Second
	})
	return ended.Sub(began)
}

// settle waits until every group is fully replicated, and nothing is left to move.
func (c *cluster) settle() {
	c.Helper()
	c.await("the cluster is at rest", func() bool {
		m := c.leader(game.Coordinator)
		if m == nil || m.health.says(m.View().Members.GetNumber()) != "" {
			return false
		}
		return m.View().Degraded(survey.Reports(m.surveyor.Ask(c.Context(), m.View(), m.View().Members.GetMembers()))) == ""
	})
}

func (c *cluster) isMember(name string) bool { return roster.Servers(c.view().Members)[name] != "" }

func TestNodesStopTogether(t *testing.T) {
	for name, test := range map[string]struct {
		nodes, stopped int
		level          uint32
		before         func(*cluster)
	}{
		"two of five":     {5, 2, newestLevel, func(*cluster) {}},
		"three of five":   {5, 3, newestLevel, func(*cluster) {}},
		"four of seven":   {7, 4, newestLevel, func(*cluster) {}},
		"before level 17": {5, 2, versions.Stops.Level() - 1, func(*cluster) {}},
		"on hold":         {4, 2, newestLevel, func(c *cluster) { c.nodes(&linkpb.Nodes{Hold: new(true)}) }},
		"after a crash":   {4, 1, newestLevel, func(c *cluster) { c.crash("node-3") }},
	} {
		t.Run(name, func(t *testing.T) {
			withCluster(t, test.nodes, test.level, func(c *cluster) {
				c.settle()
				test.before(c)
				names := []string{"node-1", "node-2", "node-3", "node-4"}[:test.stopped]
				c.term(names...)
				if took := c.awaitExit(names...); took > time.Minute {
					c.Errorf("the stops took %v", took)
				}
			})
		})
	}
}

func TestRestartMovesNothing(t *testing.T) {
	withCluster(t, 4, newestLevel, func(c *cluster) {
		c.settle()
		before := fmt.Sprint(c.view().Shards, c.view().Voters)
		for _, name := range []string{c.leader(game.Coordinator).cfg.Name, "node-4"} {
			c.term(name)
			if took := c.awaitExit(name); took > time.Second {
				c.Errorf("the stop of %s took %v", name, took)
			}
			if got := c.leader(game.Coordinator).Stats().Groups; slices.ContainsFunc(got, func(g GroupHealth) bool { return g.Degraded }) {
				c.Errorf("the groups are %v", got)
			}
			c.start(name)
			c.settle()
		}
		v := c.view()
		if after := fmt.Sprint(v.Shards, v.Voters); after != before || slices.ContainsFunc(v.Members.Members, (*linkpb.Member).GetStopped) {
			c.Errorf("%s has become %s, with %v", before, after, v.Members)
		}
	})
}

// The second of three nodes waits for the limit, unless the third stops too.
func TestLastNodesStop(t *testing.T) {
	withCluster(t, 3, newestLevel, func(c *cluster) {
		c.settle()
		c.term("node-1")
		c.awaitExit("node-1")
		c.term("node-2")
		time.Sleep(5 * time.Second)
		var seen problem.Conditions
		if c.machines["node-2"].stop.Observe(&seen); len(seen) > 0 {
			c.Errorf("a short wait is a problem: %v", seen)
		}
		time.Sleep(10 * time.Second)
		c.machines["node-2"].Observe(&seen)
		if got := fmt.Sprint(seen.Lasting()); !strings.Contains(got, "on node-1, which is unreachable, and too few nodes stay") {
			c.Errorf("the problems are %s", got)
		}
		if got := c.nodes(&linkpb.Nodes{}); !slices.Equal(got.Stopping, []string{"node-2"}) || !strings.Contains(got.Next, "is stopping") {
			c.Errorf("%v are stopping, and next is %q", got.Stopping, got.Next)
		}
		if !c.machines["node-2"].runs() || !c.isMember("node-1") {
			c.Fatal("the cluster has given up its quorum, or a member")
		}
		c.term("node-3")
		time.Sleep(2 * time.Second)
		if left := c.running("node-2", "node-3"); len(left) > 0 {
			c.Fatalf("%v still wait", left)
		}

		c.start("node-2")
		c.start("node-3")
		c.await("there is a quorum", func() bool { return c.leader(game.Coordinator) != nil })
		began := time.Now()
		c.machines["node-2"].AwaitSafeStop(c.Context(), 8*time.Second)
		if took := time.Since(began); took.Round(time.Second) != 8*time.Second {
			c.Errorf("it waits for %v", took)
		}
	})
}

// A node that is going confirms no object, and the two that remain of three must both confirm each.
func TestWaitingNodeIsNotGoing(t *testing.T) {
	withCluster(t, 3, newestLevel, func(c *cluster) {
		c.settle()
		c.term("node-1")
		c.awaitExit("node-1")
		c.net.Between("node-2", "node-3", simnet.Line{Delay: 2 * time.Millisecond})
		c.term("node-2")
		time.Sleep(time.Second)
		for range 1000 {
			time.Sleep(time.Millisecond)
			if c.machines["node-2"].Going() {
				c.Fatal("it is going, although its groups need it")
			}
		}
	})
}

func TestStoppedNodeIsMissedOnlyBelowThree(t *testing.T) {
	for nodes, missed := range map[int]bool{3: true, 4: false} {
		withCluster(t, nodes, newestLevel, func(c *cluster) {
			c.settle()
			c.term("node-1")
			c.awaitExit("node-1")
			var seen problem.Conditions
			c.machines["node-2"].Observe(&seen)
			if seen.Has(problem.NodeUnlinked) != missed {
				c.Errorf("%d nodes: the conditions are %v", nodes, seen)
			}
		})
	}
}

func TestStoppedNodeIsForgottenAndReturns(t *testing.T) {
	withCluster(t, 4, newestLevel, func(c *cluster) {
		m := c.machines["node-4"]
		for _, turn := range []struct{ forgotten, emptyDisk bool }{{true, false}, {true, true}, {false, true}} {
			c.settle()
			c.term("node-4")
			c.awaitExit("node-4")
			if turn.forgotten {
				c.await("node-4 is forgotten", func() bool { return roster.Forgotten(c.view().Members, "node-4") })
			}
			if turn.emptyDisk {
				m.dir = c.TempDir()
			} else if c.start("node-4"); !admission.RestartsEmpty(c.exit("node-4")) {
				c.Fatalf("%+v: it ends with %v", turn, m.err)
			}
			m.logs = vfs.NewMem()
			c.start("node-4")
			c.await("node-4 leads a shard", func() bool {
				if got := c.nodes(&linkpb.Nodes{}).Probation; len(got) > 0 {
					c.Fatalf("%+v: %v are on probation", turn, got)
				}
				return c.ledBy("node-4") != nil
			})
			c.nodes(&linkpb.Nodes{Manual: new(true)}) // a name needs its approval only once
		}
	})
}

func TestNodeStopsWhileItJoins(t *testing.T) {
	withCluster(t, 3, newestLevel, func(c *cluster) {
		c.start("node-4")
		for !c.machines["node-4"].started.Load() {
			time.Sleep(time.Millisecond)
		}
		c.term("node-4")
		c.awaitExit("node-4")
		c.await("node-4 is forgotten", func() bool { return roster.Forgotten(c.view().Members, "node-4") })
	})
}
