package dashboard

import (
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
)

func TestTrafficIsShownWhileRecent(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, b := three()
		c.answers["node-1"] = says(&linkpb.LiveReply{Nodes: &linkpb.NodesReply{
			Members: &linkpb.Members{DrainedGateways: []*linkpb.DrainedGateway{{Name: "gateway-1"}}},
			Traffic: &linkpb.Traffic{Nodes: []*linkpb.NodeLatency{{Node: "node-2", Calls: 1, MeanUs: 2, P99Us: 3, Errors: 4, InFlight: 5, Outlier: true}}},
		}})
		b.ask()
		v := b.View()
		n := v.Nodes[1]
		figures := [...]uint64{n.Calls, n.MeanUS, n.P99US, n.Errors, uint64(n.InFlight)}
		if figures != [...]uint64{1, 2, 3, 4, 5} || !n.Outlier || v.Nodes[0].Calls != 0 || !v.Gateways[0].Drained {
			t.Errorf("%+v", v)
		}
		time.Sleep(2 * idle)
		if n := b.View().Nodes[1]; n.Calls != 0 {
			t.Errorf("without a leader of the coordinator: %+v", n)
		}
	})
}

func TestNodeWithoutLinkHasNoCurrentFigures(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, b := three()
		c.answers["node-1"] = says(&linkpb.LiveReply{Nodes: &linkpb.NodesReply{
			Traffic: &linkpb.Traffic{Nodes: []*linkpb.NodeLatency{{Node: "node-2", Calls: 1, MeanUs: 2, P99Us: 3, Errors: 4, Outlier: true}}},
		}})
		for i := range uint64(2) {
			c.answers["node-2"] = says(&linkpb.LiveReply{HeapBytes: 5, FreeBytes: 6, CpuMs: 500 * i, Syncs: i, SyncedUs: 7 * i})
			time.Sleep(idle)
			b.ask()
		}
		if n := b.View().Nodes[1]; n.MeanUS == 0 || n.CPU == 0 || n.SyncUS == 0 {
			t.Fatalf("with a link: %+v", n)
		}
		c.contacts[1].Linked = false
		n := b.View().Nodes[1]
		if n.MeanUS+n.P99US+n.SyncUS+n.Heap+n.Free != 0 || n.CPU != 0 || n.Outlier || n.Errors != 4 {
			t.Errorf("without a link: %+v", n)
		}
	})
}

func TestLoadIsShownWhileReported(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, b := three()
		usage := &linkpb.Usage{Resources: []*linkpb.Resource{{Name: "CPU", Busy: 0.2}, {Name: "workers", Game: "quiz", Busy: 0.9}}}
		c.answers["node-1"] = says(&linkpb.LiveReply{Nodes: &linkpb.NodesReply{
			Usage: map[string]*linkpb.Usage{"node-2": usage, "node-3": usage}, Full: []string{"no node has workers for quiz"},
			Wanted: &linkpb.Wanted{Count: 7},
		}})
		b.ask()
		c.contacts[2].Linked = false
		v := b.View()
		if n := v.Nodes[1]; n.Load != 0.9 || n.LoadResource != "workers" || n.LoadGame != "quiz" || len(v.Full) != 1 || v.Wanted.Count != 7 {
			t.Errorf("%+v", v)
		}
		if v.Nodes[0].Load != -1 || v.Nodes[2].Load != -1 {
			t.Errorf("without a report or a link: %+v", v.Nodes)
		}
		time.Sleep(2 * idle)
		v = b.View()
		if v.Nodes[1].Load != -1 || len(v.Full) != 0 || v.Wanted != nil {
			t.Errorf("without a leader of the coordinator: %+v", v)
		}
	})
}

// The last reply of a node that hangs or fails must not keep a gateway's earlier count in the sum.
func TestClientsComeFromCurrentReplies(t *testing.T) {
	counting := func(clients uint32) func() (*linkpb.Response, error) {
		return says(&linkpb.LiveReply{Gateways: []*linkpb.LiveGateway{{Name: "gateway-2", Clients: &clients}}})
	}
	for _, fault := range []func() (*linkpb.Response, error){nil, func() (*linkpb.Response, error) { return nil, errors.New("busy") }} {
		run(t, func(c *cluster, b *Board) {
			look(b)
			c.change(func() { c.answers["node-3"] = counting(26) })
			after(every)
			c.change(func() { c.answers["node-1"], c.answers["node-3"] = counting(9), fault })
			after(every)
			if got := b.View().Gateways[1].Clients; got != 9 {
				t.Errorf("%d clients, want the newest count", got)
			}
			c.change(func() { c.answers["node-1"] = says(new(linkpb.LiveReply)) })
			after(3 * every)
			if all := b.after(0); all[len(all)-1].Clients != 0 {
				t.Errorf("after the gateway has left: %+v", all[len(all)-1])
			}
		})
	}
}

// A gateway's links come up after its first poll. Its first sample must not read as an empty cluster.
func TestFirstSampleWaitsForTheFirstPoll(t *testing.T) {
	c, b := three()
	c.answers["node-1"] = says(&linkpb.LiveReply{Gateways: []*linkpb.LiveGateway{{Name: "gateway-2", Clients: new(uint32(60))}}})
	b.tick()
	b.tick()
	if all := b.after(0); len(all) != 1 || all[0].Clients != 60 {
		t.Errorf("the samples are %+v, want one with 60 clients", all)
	}
}

// A client that has moved to this gateway since the reports must not count twice.
func TestClientsOfAllGatewaysHaveOneAge(t *testing.T) {
	reports := []*linkpb.LiveGateway{{Name: "gateway-1", Clients: new(uint32(34))}, {Name: "gateway-2", Clients: new(uint32(26))}}
	for gateways, want := range map[int]int{1: 50, 2: 60} {
		c, b := three()
		c.answers["node-1"] = says(&linkpb.LiveReply{Gateways: reports[:gateways]})
		b.ask()
		c.own.Clients = 50
		b.sample()
		if got := b.after(0)[0].Clients; got != want {
			t.Errorf("%d clients on %d gateways, want %d", got, gateways, want)
		}
	}
}

func TestTotalsAreMarkedWhileALeaderDoesNotReport(t *testing.T) {
	for name, fault := range map[string]func(*cluster){
		"a shard's leader is dead":       func(c *cluster) { c.contacts[1].Linked = false },
		"the coordinator's leader hangs": func(c *cluster) { c.answers["node-1"] = nil },
		"no node serves a shard":         func(c *cluster) { c.answers["node-2"] = says(new(linkpb.LiveReply)) },
	} {
		run(t, func(c *cluster, b *Board) {
			look(b)
			after(every)
			c.change(func() { fault(c) })
			after(4 * every)
			if all := b.after(0); all[0].Stale || !all[len(all)-1].Stale {
				t.Errorf("%s: %+v", name, all)
			}
		})
	}
}

func TestWeightIsShown(t *testing.T) {
	c, b := three()
	c.answers["node-1"] = says(&linkpb.LiveReply{Nodes: &linkpb.NodesReply{
		Members: &linkpb.Members{Members: []*linkpb.Member{{Name: "node-1"}, {Name: "node-2", Weight: 3}}},
	}})
	b.ask()
	if nodes := b.View().Nodes; nodes[0].Weight != 1 || nodes[1].Weight != 3 {
		t.Errorf("%+v", nodes)
	}
}
