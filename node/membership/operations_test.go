package membership

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator"
	"teahouse/node/coordinator/placement"
	"teahouse/node/membership/admission"
	"teahouse/node/membership/roster"
	"teahouse/node/membership/survey"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/simnet"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
)

var newestLevel = versions.Levels().Max

func (c *cluster) wantError(err error, text string) {
	c.Helper()
	if !strings.Contains(fmt.Sprint(err), text) {
		c.Errorf("the error is %v, want %q", err, text)
	}
}

func TestOperatorRaisesTheLevel(t *testing.T) {
	withCluster(t, 3, newestLevel-1, func(c *cluster) {
		reply := new(linkpb.LevelReply)
		raise := func(m *linkpb.Level) error { return c.call(game.Coordinator, link.MethodLevel, m, reply) }
		leader := c.leader(game.Coordinator)
		if reachable, _ := leader.Site(); reachable {
			c.Error("players can reach a node without a gateway")
		}
		defer c.gateway("old", 0, leader.cfg.Name).Close()
		if reachable, _ := leader.Site(); !reachable {
			c.Error("players cannot reach a node with a gateway")
		}
		if got := leader.Stats().Gateways; !slices.Equal(got, []GatewayHealth{{"old", true}}) {
			c.Errorf("the gateways' metrics are %v", got)
		}
		c.wantError(raise(&linkpb.Level{Raise: newestLevel + 1}), "is the highest level of this release")
		c.wantError(raise(&linkpb.Level{Raise: newestLevel}), "the gateway old supports levels up to")
		c.wantError(raise(&linkpb.Level{Raise: newestLevel, Without: []string{"typo"}}), `unknown node or gateway "typo"`)

		other := "node-1"
		if leader.cfg.Name == other {
			other = "node-2"
		}
		if got := c.machines[other].Stats(); got.Nodes != nil {
			c.Errorf("a follower exports %v", got)
		}
		c.stop(other)
		time.Sleep(2 * admission.LostAfter)
		c.wantError(raise(&linkpb.Level{Raise: newestLevel, Without: []string{"old"}}), other+" is unreachable")
		for _, step := range []struct {
			ask  *linkpb.Level
			want uint32
		}{
			{&linkpb.Level{}, newestLevel - 1},
			{&linkpb.Level{Raise: newestLevel, Without: []string{"old", other}, DryRun: true}, newestLevel - 1},
			{&linkpb.Level{Raise: newestLevel, Without: []string{"old", other}}, newestLevel},
		} {
			if err := raise(step.ask); err != nil || reply.Members.Level != step.want || !slices.Equal(reply.Silent, []string{other}) {
				c.Errorf("%v: %v, %v", step.ask, reply, err)
			}
		}
	})
}

func TestRollingRestart(t *testing.T) {
	withCluster(t, 3, newestLevel, func(c *cluster) {
		own := c.ledBy("node-3")[0]
		lacks := func(without string) string {
			reply := new(linkpb.SpareReply)
			if err := c.call(own, link.MethodSpare, &linkpb.Spare{Node: without}, reply); err != nil {
				c.Fatal(err)
			}
			return reply.Lacks
		}
		degraded := func() bool {
			groups := c.leader(game.Coordinator).Stats().Groups
			return groups == nil || slices.ContainsFunc(groups, func(g GroupHealth) bool { return g.Degraded })
		}
		c.await("node-3 is safe to stop", func() bool { return lacks("node-3") == "" && !degraded() })
		c.stop("node-3")
		if c.leader(own) == nil || c.leader(game.Coordinator) == nil {
			c.Fatal("a graceful shutdown has left a group without a leader")
		}
		c.await("the groups are degraded", degraded)
		if got := lacks("node-2"); got != "only 1 of 3 replicas would remain up to date" {
			c.Errorf("a second node lacks %q", got)
		}
		c.start("node-3")
		c.await("node-3 leads its shard again", c.balanced)
	})
}

func TestLeadershipFollowsTheGateways(t *testing.T) {
	withCluster(t, 3, newestLevel, func(c *cluster) {
		shard := c.ledBy("node-1")[0]
		yield := new(linkpb.Yield)
		c.wantError(c.machines["node-2"].Call(c.Context(), shard, link.MethodYield, 0, yield, new(linkpb.YieldReply)), "not permitted for node-2")

		gateway := c.gateway("gateway", newestLevel, "node-2")
		unled := &linkpb.Request{Method: link.MethodUnled, Payload: must(proto.Marshal(&linkpb.Unled{Groups: []uint32{uint32(shard)}}))}
		c.await("the only node that the gateway reaches leads", func() bool {
			must(gateway.Call(c.Context(), unled))
			return c.leader(shard) == c.machines["node-2"]
		})
		time.Sleep(4 * time.Second)
		if c.balanced() {
			c.Error("the preferred leader has taken the shard out of the gateway's reach")
		}
		gateway.Close()
		c.await("the preferred leader leads again", c.balanced)
	})
}

// flap breaks the links between a node and some peers three times, too briefly for an eviction.
func (c *cluster) flap(node string, peers ...string) {
	for _, line := range slices.Repeat([]simnet.Line{{Break: simnet.Reset}, {}}, 3) {
		for _, name := range peers {
			c.net.Set(node, name, line)
		}
		time.Sleep(time.Second)
	}
}

func TestPreferredLeaderWaitsUntilItsLinksHold(t *testing.T) {
	withCluster(t, 3, newestLevel, func(c *cluster) {
		c.await("node-2 loses its shard", func() bool {
			c.flap("node-2", "node-1", "node-3") // it may win the election that follows a break
			return len(c.ledBy("node-2")) == 0
		})
		repaired := time.Now()
		c.await("node-2 leads its shard again", c.balanced)
		if took := time.Since(repaired); took < survey.ProvenAfter-time.Second || took > survey.ProvenAfter+5*time.Second {
			c.Errorf("after %v", took)
		}
	})
}

func TestLeadershipMovesOnlyForLinksThatHaveHeld(t *testing.T) {
	for fault, waits := range map[string]bool{
		"none": false, "link broke": true, "link replaced": true, "gateway restarted": false, "only gateway's link broke": false,
		"one peer flaps": false, "quorum flaps": true,
	} {
		withCluster(t, 3, newestLevel, func(c *cluster) {
			shard, process := c.ledBy("node-1")[0], c.startGateway("gateway")
			if fault != "only gateway's link broke" {
				defer c.gateway("other", newestLevel, "node-2").Close()
			}
			switch fault {
			case "link broke", "only gateway's link broke":
				c.link(process, newestLevel, "node-2").Close()
			case "link replaced":
				defer c.link(process, newestLevel, "node-2").Close()
			case "gateway restarted":
				c.gateway("gateway", newestLevel, "node-2").Close()
			case "one peer flaps":
				c.flap("node-2", "node-3")
			case "quorum flaps":
				c.flap("node-2", "node-1", "node-3")
			}
			time.Sleep(time.Second)
			gateway, began := c.link(process, newestLevel, "node-2"), time.Now()
			defer gateway.Close()
			unled := &linkpb.Request{Method: link.MethodUnled, Payload: must(proto.Marshal(&linkpb.Unled{Groups: []uint32{uint32(shard)}}))}
			c.await("the node that the gateway reaches leads", func() bool {
				must(gateway.Call(c.Context(), unled))
				return c.leader(shard) == c.machines["node-2"]
			})
			if took := time.Since(began); waits != (took > survey.ProvenAfter*2/3) {
				c.Errorf("%s: the leadership moved after %v", fault, took)
			}
		})
	}
}

func TestEvictedNodeRejoinsOnProbation(t *testing.T) {
	withCluster(t, 4, newestLevel, func(c *cluster) {
		isMember := func() bool { return roster.Servers(c.view().Members)["node-4"] != "" }
		c.stop("node-4")
		c.await("node-4 is evicted", func() bool { return roster.Evicted(c.view().Members, "node-4") != "" && !isMember() })
		c.start("node-4")
		if err := c.exit("node-4"); !admission.RestartsEmpty(err) {
			c.Fatalf("the evicted node ends with %v", err)
		}
		c.machines["node-4"].logs = vfs.NewMem() // the Raft logs are in memory, so moving the data directory aside does not clear them
		c.start("node-4")
		c.await("node-4 is on probation", func() bool { return c.nodes(&linkpb.Nodes{}).Probation["node-4"] == "rejoined after eviction" })
		if got := c.leader(game.Coordinator).Stats().Nodes; !slices.Contains(got, NodeHealth{"node-4", "rejoined after eviction", ""}) {
			c.Errorf("the nodes' metrics are %v", got)
		}

		leader := c.leader(game.Coordinator).cfg.Name
		c.stop(leader)
		c.start(leader)
		time.Sleep(3 * time.Second)
		if got := c.nodes(&linkpb.Nodes{}).Probation; got["node-4"] == "" || c.ledBy("node-4") != nil {
			c.Errorf("under the next leader, %v are on probation, and node-4 leads %v", got, c.ledBy("node-4"))
		}
	})
}

func TestNodeWithASlowDiskLeadsNothing(t *testing.T) {
	withCluster(t, 3, newestLevel, func(c *cluster) {
		c.await("node-3 is slow, and on probation", func() bool {
			c.machines["node-3"].diskWatch.NoteStall() // a real stall holds a mutex, which stops simulated time
			got := c.nodes(&linkpb.Nodes{})
			return slices.Equal(got.Slow, []string{"node-3"}) && got.Probation["node-3"] == "slow disk"
		})
		time.Sleep(14 * time.Second)
		if got := c.nodes(&linkpb.Nodes{}); got.Slow != nil || got.Probation["node-3"] == "" || c.ledBy("node-3") != nil {
			c.Errorf("the slow nodes are %v, %v are on probation, and node-3 leads %v", got.Slow, got.Probation, c.ledBy("node-3"))
		}
	})
}

func TestShardWithoutAQuorumIsStalled(t *testing.T) {
	withCluster(t, 4, newestLevel, func(c *cluster) {
		v := c.view()
		if slices.Contains(v.Voters, "node-4") {
			c.Fatalf("the voters are %v", v.Voters)
		}
		shard := v.Shards[slices.IndexFunc(v.Shards, func(s coordinator.Shard) bool { return s.Replicas[0] == "node-4" })]
		c.nodes(&linkpb.Nodes{Hold: new(true)})
		c.crash("node-4")
		c.crash(shard.Replicas[1])
		c.await("the shard is stalled", func() bool { return slices.Contains(c.view().Members.GetStalled(), uint32(shard.ID)) })
		c.start(shard.Replicas[1])
		c.await("no shard is stalled", func() bool { return c.view().Members != nil && c.view().Members.Stalled == nil })
	})
}

func TestOperatorReplacesANode(t *testing.T) {
	withCluster(t, 3, newestLevel, func(c *cluster) {
		c.machine("node-5").games = nil
		c.start("node-5")
		c.wantError(c.exit("node-5"), "node-5 lacks games that all members have: tiny")

		c.nodes(&linkpb.Nodes{Hold: new(true)})
		c.start("node-4")
		c.await("node-4 has joined", func() bool { return roster.Servers(c.view().Members)["node-4"] != "" })
		c.wantError(c.call(game.Coordinator, link.MethodNodes, &linkpb.Nodes{Drain: "node-9"}, new(linkpb.NodesReply)), `unknown node "node-9"`)
		c.nodes(&linkpb.Nodes{Weigh: "node-3", Weight: 2})
		if got := c.nodes(&linkpb.Nodes{Drain: "node-3", Successor: "node-4", DryRun: true}); isDraining(got.Members, "node-3") {
			c.Fatal("a dry run drains the node")
		}
		replace := &linkpb.Nodes{Drain: "node-3", Successor: "node-4"}
		c.nodes(replace)
		c.nodes(&linkpb.Nodes{Hold: new(false)})
		c.wantError(c.exit("node-3"), admission.ErrLetGo.Error())
		var weights []string
		for _, m := range c.nodes(replace).Members.Members { // repeating the command succeeds
			weights = append(weights, fmt.Sprint(m.Name, ":", m.Weight))
		}
		if !slices.Equal(weights, []string{"node-1:1", "node-2:1", "node-4:2"}) {
			c.Errorf("the members are %v", weights)
		}
	})
}

func TestSurplusShardIsAnnouncedOnlyIfThePlannerCanRetireIt(t *testing.T) {
	withCluster(t, 1, newestLevel, func(c *cluster) {
		surplus := placement.Cluster{Led: 1, Members: make([]placement.Member, 1), Shards: []placement.Shard{{Matches: 1}, {}}}
		members := c.view().Members
		for out, want := range map[*linkpb.NodesReply]string{
			{Members: members}:                             "choosing the shards to retire",
			{Members: members, Next: "opening shard 3"}:    "opening shard 3",
			{Members: members, Slow: []string{"node-2"}}:   "choosing the shards to retire",
			{Members: members, Hold: true}:                 "",
			{Members: members, Silent: []string{"node-2"}}: "",
		} {
			if c.machines["node-1"].operations.reportTransfers(out, surplus); out.Next != want {
				c.Errorf("the operator reads %v, want %q", out, want)
			}
		}
	})
}

func TestNotBalancedUntilThePreferredLeadersLead(t *testing.T) {
	withCluster(t, 3, newestLevel, func(c *cluster) {
		c.start("node-4")
		c.await("node-4 is a preferred leader", func() bool {
			return slices.ContainsFunc(c.view().Shards, func(s coordinator.Shard) bool { return s.Replicas[0] == "node-4" })
		})
		for _, change := range []*linkpb.Nodes{{}, {Weigh: "node-2", Weight: 3}} {
			c.nodes(change)
			c.await("no step is left", func() bool { return c.nodes(new(linkpb.Nodes)).Next == "" })
			for _, s := range c.nodes(new(linkpb.Nodes)).Shards[1:] {
				if s.Leader != s.Replicas[0] {
					c.Errorf("after {%v}, %q leads shard %d instead of %s", change, s.Leader, s.Group, s.Replicas[0])
				}
			}
		}
	})
}
