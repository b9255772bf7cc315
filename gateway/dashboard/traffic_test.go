package dashboard

import (
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/link/linkpb"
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
		}})
		b.ask()
		c.contacts[2].Linked = false
		v := b.View()
		if n := v.Nodes[1]; n.Load != 0.9 || n.LoadResource != "workers" || n.LoadGame != "quiz" || len(v.Full) != 1 {
			t.Errorf("%+v", v)
		}
		if v.Nodes[0].Load != -1 || v.Nodes[2].Load != -1 {
			t.Errorf("without a report or a link: %+v", v.Nodes)
		}
		time.Sleep(2 * idle)
		v = b.View()
		if v.Nodes[1].Load != -1 || len(v.Full) != 0 {
			t.Errorf("without a leader of the coordinator: %+v", v)
		}
	})
}
