package membership

import (
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"teahouse/node/coordinator/placement"
	"teahouse/node/membership/leadership"
	problem "teahouse/pkg/admin/health"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

func TestOperatorsSeeAnImpairedNode(t *testing.T) {
	key := func(key string, wrong bool) []*linkpb.GatewayLoad {
		return []*linkpb.GatewayLoad{{Load: &linkpb.Load{TokenKeys: [][]byte{[]byte(key)}, WrongKey: wrong}}}
	}
	replies := make(map[string]*linkpb.ReplicasReply)
	for name, own := range map[string]*linkpb.Yield{
		"a": {Database: &linkpb.DatabasePath{FailingMs: 1}}, "b": {SigningKey: []byte("own"), Reports: key("other", false)},
		"c": {SigningKey: []byte("own"), Reports: key("other", true)}, "d": {SigningKey: []byte("own"), Reports: key("own", false)},
		"e": {GamesDown: []string{"quiz"}}, "f": {Standing: &linkpb.Standing{FullDisk: true}},
	} {
		replies[name] = &linkpb.ReplicasReply{Impairment: leadership.Failure(own)}
	}
	var h health
	h.noteProblems(replies)
	if _, probation := h.troubled(); len(probation) != 0 {
		t.Errorf("on probation: %v", probation)
	}
	if _, why := h.problems(); len(why) != 4 || !strings.Contains(why["f"], "disk") || !strings.Contains(why["e"], "worker of quiz") || !strings.Contains(why["a"], "database") || !strings.Contains(why["b"], "token key") {
		t.Error(why)
	}
	for name, exported := range map[string]bool{"a": true, "e": true, "f": false} {
		if got := exportedImpairment(replies[name].Impairment); (got != "") != exported {
			t.Errorf("the metric of %s says %q", name, got)
		}
	}
}

func TestNodeOnProbationFindsABetterLeader(t *testing.T) {
	withCluster(t, 3, newestLevel, func(c *cluster) {
		n, shard := c.machines["node-1"], c.ledBy("node-1")[0]
		time.Sleep(2*time.Second + 37*time.Millisecond) // past any cooldown, and between two surveys, which replace the records
		n.health.records.Set([]placement.Record{{Name: "node-1", Probation: "flapping"}})
		n.leaderships.Review(c.Context())
		if c.leader(shard) == n || n.LeadershipTransfers()["probation"] == 0 {
			c.Errorf("transfers: %v", n.LeadershipTransfers())
		}
	})
}

func TestLeaderWithoutTheDatabaseYieldsAndIsRefused(t *testing.T) {
	withCluster(t, 3, newestLevel, func(c *cluster) {
		n, shard := c.machines["node-1"], c.ledBy("node-1")[0]
		c.machines["node-2"].database.Store(&linkpb.DatabasePath{WroteMs: 1})
		n.database.Store(&linkpb.DatabasePath{Impaired: true, FailingMs: 5000})
		c.await("the node that has written leads", func() bool { return c.leader(shard) == c.machines["node-2"] })
		time.Sleep(time.Second)
		c.wantError(n.Call(c.Context(), shard, link.MethodYield, 0, n.leaderships.Describe(shard), new(linkpb.YieldReply)), "not permitted for node-1")
	})
}

func TestLeaderWithoutWorkersYieldsUntilTheyStart(t *testing.T) {
	withCluster(t, 3, newestLevel, func(c *cluster) {
		n, shard := c.machines["node-1"], c.ledBy("node-1")[0]
		var announced atomic.Value
		handler := link.Handler{Announce: func(_ *link.Conn, a *linkpb.Announce) {
			if a.Moving {
				announced.Store(a.Reason)
			}
		}}
		gateway := link.Config{Transport: c.startGateway("gateway")}
		for _, m := range c.machines {
			defer must(link.Dial(c.Context(), gateway, m.process.Addr(7000), peer.Target{Role: peer.RoleNode}, handler)).Close()
		}
		n.gamesDown.Store([]string{"quiz"})
		c.await("another node leads", func() bool { return c.leader(shard) != nil && c.leader(shard) != n })
		var refusal *linkpb.Response
		n.Methods()[link.MethodYield]("node-2", &linkpb.Request{Group: uint32(shard)}, func(r *linkpb.Response) { refusal = r })
		if announced.Load() != "workers" || refusal.GetCode() != wirepb.Code_NOT_LEADER {
			c.Errorf("the gateway has heard the reason %v, and the former leader answers %v", announced.Load(), refusal)
		}
		n.gamesDown.Store([]string{})
		c.await("the preferred node leads again", func() bool { return c.leader(shard) == n })
	})
}

func TestNodeReportsItsWrongClock(t *testing.T) {
	withCluster(t, 1, newestLevel, func(c *cluster) {
		n := c.machines["node-1"]
		n.clocks.Note("node-2", time.Now().Add(-10*time.Minute).UnixMilli(), time.Now())
		n.clocks.Note("node-3", time.Now().Add(-10*time.Minute).UnixMilli(), time.Now())
		var conditions problem.Conditions
		n.Observe(&conditions)
		if !conditions.Has(problem.ClockSkew) {
			c.Error(conditions)
		}
	})
}

func TestNodeThatLacksATablesGameDoesNotReclaimItsShard(t *testing.T) {
	withCluster(t, 3, newestLevel, func(c *cluster) {
		shard := c.ledBy("node-1")[0]
		c.createTable(shard, nil)
		c.stop("node-1")
		successor := c.leader(shard)
		since := successor.ServingSince(shard)
		c.machines["node-1"].games = []*linkpb.GameVersion{{Name: "other", Newest: 1}}
		c.start("node-1")
		time.Sleep(8 * time.Second)
		if !c.machines["node-1"].Shard(shard).LacksScript() {
			c.Fatal("node-1 can play the table")
		}
		defer c.gateway("gateway", newestLevel, "node-1").Close()
		asInRelease8 := &linkpb.Yield{Gateways: []string{"gateway"}}
		c.wantError(c.machines["node-1"].Call(c.Context(), shard, link.MethodYield, 0, asInRelease8, new(linkpb.YieldReply)), "not permitted")
		if successor.ServingSince(shard) != since {
			c.Error("the leadership has moved")
		}
	})
}

func TestPausedMatchDoesNotTieItsShardToAFailedNode(t *testing.T) {
	withCluster(t, 3, newestLevel, func(c *cluster) {
		shard := c.ledBy("node-1")[0]
		c.createTable(shard, &linkpb.Timers{Correspondence: true, TurnMs: 3_600_000})
		time.Sleep(time.Second)
		for name, m := range c.machines {
			c.crash(name)
			m.games = []*linkpb.GameVersion{{Name: "other", Newest: 1}}
			m.database.Store(&linkpb.DatabasePath{WroteMs: 1})
		}
		for name := range c.machines {
			c.start(name)
		}
		n := c.machines["node-1"]
		c.await("the preferred leader has the paused match", func() bool { return c.leader(shard) == n && n.Shard(shard).Status().Paused == 1 })
		n.database.Store(&linkpb.DatabasePath{Impaired: true, FailingMs: 5000})
		time.Sleep(15 * time.Second)
		if leader := c.leader(shard); leader == nil || leader == n {
			c.Error("no other node has taken the shard")
		}
	})
}

func (c *cluster) createTable(shard game.GroupID, timers *linkpb.Timers) {
	table := &linkpb.CreateTable{
		Table: uint64(game.MakeTableID(shard, 1)), Secret: make([]byte, 32), Game: "tiny", GameVersion: 1, Hands: 1, Stake: 1, Queue: "standard",
		Seats: []*linkpb.Seat{{Player: 1, Name: "a"}, {Player: 2, Name: "b"}, {Player: 3, Name: "c"}, {Player: 4, Name: "d"}}, Timers: timers,
	}
	reply := new(linkpb.CreateTableReply)
	err := c.machines["node-2"].Call(c.Context(), shard, link.MethodCreate, 0, table, reply)
	if err != nil || reply.Refused {
		c.Fatal(reply, err)
	}
}

func TestLinkThatHasJustReturnedSpeaksOnlyForALeader(t *testing.T) {
	withCluster(t, 3, newestLevel, func(c *cluster) {
		n, lossy := c.machines["node-1"], c.startGateway("lossy")
		defer c.gateway("steady", newestLevel, "node-1").Close()
		c.link(lossy, newestLevel, "node-1").Close()
		time.Sleep(time.Second)
		defer c.link(lossy, newestLevel, "node-1").Close()
		led, followed := c.ledBy("node-1")[0], c.ledBy("node-2")[0]
		got := []int{len(n.leaderships.Describe(led).Gateways), len(n.leaderships.Describe(followed).Gateways)}
		time.Sleep(2 * time.Second)
		if got = append(got, len(n.leaderships.Describe(followed).Gateways)); !slices.Equal(got, []int{2, 1, 2}) {
			c.Errorf("gateways as a leader, as a follower, and later: %v", got)
		}
	})
}
