package load

import (
	"context"
	"fmt"
	"log/slog"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/gateway/conn/availability"
	"teahouse/gateway/upstream"
	"teahouse/gateway/upstream/route"
	"teahouse/pkg/base/latency"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
)

type clients struct{ did string }

func (c *clients) Shed(more, room int, _ time.Duration) { c.did = fmt.Sprint(more, " into ", room) }
func (c *clients) StopShedding()                        { c.did = "stop" }

type others struct {
	room   int
	logins uint64
}

func (o *others) Room() int { return o.room }
func (o *others) Logins() (map[string]uint64, bool) {
	return map[string]uint64{"other": o.logins}, true
}

func TestDrainStopsWhileRefusedClientsArriveNowhere(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		hub, other, order := new(clients), &others{room: 900, logins: 5}, new(linkpb.DrainedGateway)
		d := &Drain{
			Order: func() *linkpb.DrainedGateway { return order }, Clients: hub, Others: other, State: new(availability.Tracker), Logger: slog.New(slog.DiscardHandler),
		}
		for i, step := range []struct {
			seconds           int
			refused, admitted uint64 // in each second
			forced            bool
			inEffect, moves   bool
		}{
			{60, 0, 0, false, true, true},
			{60, 1, 1, false, true, true},                               // as on a shared port
			{1, 1, 0, false, true, false}, {8, 0, 0, false, true, true}, // one client has given up
			{3, 1, 0, false, true, false}, {1, 1, 0, false, false, false}, {600, 0, 0, false, false, false},
			{1, 0, 1, false, true, true},
			{1, 4, 0, false, true, false}, {3, 0, 0, false, false, false}, // a client has tried to move, and has stayed
			{15, 0, 1, false, false, false}, {1, 0, 0, false, true, true}, // the second suspension lasts twice as long
			{3, 1, 0, false, true, false}, {1, 1, 0, false, false, false},
			{60, 1, 0, true, true, true},
		} {
			order.Forced = step.forced
			for range step.seconds {
				time.Sleep(time.Second)
				hub.did = ""
				d.State.Refused.Add(step.refused)
				other.logins += step.admitted
				d.Advise(&linkpb.LoadReply{Drained: true}, 9)
			}
			stranded := d.State.Load().Has(availability.Stranded)
			if d.InEffect() != step.inEffect || stranded == step.inEffect || strings.Contains(hub.did, "into") != step.moves {
				t.Errorf("step %d: in effect %v, stranded %v, did %q", i, d.InEffect(), stranded, hub.did)
			}
		}
	})
}

func TestDrain(t *testing.T) {
	plain, forced := &linkpb.DrainedGateway{}, &linkpb.DrainedGateway{Forced: true}
	synctest.Test(t, func(t *testing.T) {
		hub := new(clients)
		d := &Drain{Clients: hub, State: new(availability.Tracker), Delay: time.Second, Logger: slog.New(slog.DiscardHandler)}
		for i, step := range []struct {
			order         *linkpb.DrainedGateway
			room, waiting uint32
			inEffect      bool
			does          string
		}{
			{plain, 0, 0, false, ""}, // the gateway starts as the only one, so its drain is suspended
			{nil, 0, 0, false, ""},
			{plain, 900, 0, true, ""}, // no client moves until Drain.Delay has passed
			{plain, 900, 0, true, ""},
			{plain, 900, 0, true, "500 into 900"},
			{plain, 400, 100, true, "150 into 400"},
			{plain, 0, 0, true, ""}, // the other gateways die
			{plain, 0, 0, false, "stop"},
			{plain, 1, 0, false, ""}, // too little room elsewhere for this gateway's 9 clients
			{plain, 8, 0, false, ""},
			{plain, 9, 0, true, ""},
			{plain, 1, 0, true, ""}, // a drain that is in effect continues, however little room the other gateways have
			{plain, 1, 0, true, "500 into 1"},
			{forced, 0, 0, true, "250 into 2147483647"},
			{forced, 0, 0, true, "250 into 2147483647"},
			{nil, 0, 0, false, "stop"},
		} {
			hub.did, d.Others = "", &others{room: int(step.room)}
			d.Order = func() *linkpb.DrainedGateway { return step.order }
			d.Advise(&linkpb.LoadReply{Drained: step.order != nil, Room: step.room, Waiting: step.waiting}, 9)
			if d.InEffect() != step.inEffect || hub.did != step.does {
				t.Errorf("step %d: in effect %v, did %q", i, d.InEffect(), hub.did)
			}
			time.Sleep(500 * time.Millisecond)
		}
	})
}

// nodes is a fake Nodes that records the load reports by node. A node's name selects how it responds.
type nodes map[string][]*linkpb.Load

func (nodes) Routes() *route.Snapshot {
	s, _ := new(route.Snapshot).Announced("leader", &linkpb.Announce{Term: 1})
	return s
}

func (nodes) NodeStats() []upstream.NodeStats {
	return []upstream.NodeStats{{Node: "follower"}, {Node: "leader"}, {Node: "frozen"}, {Node: "unlinked"}}
}

func (n nodes) Probe(node string, req *linkpb.Request, done func(*linkpb.Response, error)) error {
	load := new(linkpb.Load)
	n[node] = append(n[node], load)
	switch node {
	case "unlinked":
		return link.ErrClosed
	case "leader", "follower":
		payload, _ := proto.Marshal(&linkpb.LoadReply{Drained: node == "leader"})
		done(&linkpb.Response{Payload: payload}, nil)
	}
	return proto.Unmarshal(req.Payload, load)
}

func TestReport(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		got, advised := nodes{}, map[bool]int{}
		Report(ctx, got, func() *linkpb.Load { return new(linkpb.Load) }, func(_ string, leads bool, r *linkpb.LoadReply) { advised[leads && r.Drained]++ })
		sent := len(got["leader"])
		if sent < 48 || sent > 85 || advised[true] != sent || len(got["unlinked"]) != sent || len(got["frozen"]) != 1 {
			t.Errorf("%d to the leader, %d to the unlinked node, %d to the frozen one; advice: %v", sent, len(got["unlinked"]), len(got["frozen"]), advised)
		}
		if len(got["leader"][0].Nodes) != 4 || len(got["frozen"][0].Nodes) != 0 || !got["leader"][0].WantsOthers || got["frozen"][0].WantsOthers {
			t.Error("only the leader should get the nodes' figures, and be asked about the other gateways")
		}
	})
}

func TestFarewellOutlastsNoFrozenNode(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		got, began := nodes{}, time.Now()
		Farewell(t.Context(), got, &linkpb.Load{Clients: 1})
		if time.Since(began) != farewellWithin || len(got) != 4 || got["follower"][0].Clients != 1 {
			t.Errorf("after %v: %v", time.Since(began), got)
		}
	})
}

func TestRecentCalls(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := &reporter{rotated: time.Now()}
		for i, c := range []struct{ total, want uint64 }{{1, 1}, {2, 2}, {4, 4}, {8, 8}, {16, 12}, {32, 28}, {32, 16}, {3, 3}} {
			took := latency.Snapshot{Counts: [latency.Buckets]uint64{c.total}, SumUS: c.total}
			got := r.recent([]upstream.NodeStats{{Took: took, Errors: c.total}})[0]
			if got.SumUs != c.want || got.Buckets[0] != c.want || got.Errors != c.want {
				t.Errorf("step %d: %v, want %d", i, got, c.want)
			}
			time.Sleep(window / 2)
		}
	})
}

func TestDrainResumesOnlyWhenAClientHasArrivedElsewhere(t *testing.T) {
	type counters = map[string]uint64
	for name, c := range map[string]struct {
		reports  []counters // after the clients were stranded, while gateway "old" counted 5 logins
		stranded bool
	}{
		"a new gateway's first report has logins":       {[]counters{{"old": 5, "new": 2}}, false},
		"a new gateway has none":                        {[]counters{{"old": 5, "new": 0}}, true},
		"a restarted gateway's first report has logins": {[]counters{{"old": 2}}, false},
		"a restarted gateway has none":                  {[]counters{{"old": 0}}, true},
		"a gateway had logins while it was not heard":   {[]counters{{}, {"old": 6}}, false},
		"a gateway had none while it was not heard":     {[]counters{{}, {"old": 5}}, true},
	} {
		var r refusals
		now, stranded := time.Unix(0, 0), false
		for refused := range uint64(10) {
			now = now.Add(time.Second)
			stranded = r.observe(now, refused, counters{"old": 5}, true)
		}
		if !stranded {
			t.Fatal("the clients are not stranded")
		}
		for _, logins := range c.reports {
			now = now.Add(time.Minute)
			stranded = r.observe(now, 9, logins, true)
		}
		if stranded != c.stranded {
			t.Errorf("%s: stranded is %v", name, stranded)
		}
	}
}

// The other gateway dies during a drain, and returns. Its clients have all come here, so it admits none by itself.
func TestDrainContinuesAfterTheOtherGatewayRestarts(t *testing.T) {
	for _, noticedAfter := range []int{1, 5} { // seconds; before and after the refused clients count as stranded
		synctest.Test(t, func(t *testing.T) {
			other := new(others)
			d := &Drain{
				Order: func() *linkpb.DrainedGateway { return new(linkpb.DrainedGateway) }, Clients: new(clients), Others: other,
				State: new(availability.Tracker), Logger: slog.New(slog.DiscardHandler),
			}
			run := func(seconds, room int, refusals uint64) {
				other.room = room
				for range seconds {
					time.Sleep(time.Second)
					if d.InEffect() {
						d.State.Refused.Add(refusals)
					}
					d.Advise(&linkpb.LoadReply{Drained: true}, 9)
				}
			}
			run(1, 900, 0)
			run(noticedAfter, 900, 4)
			run(5, 0, 4)
			if d.InEffect() || d.State.Load().Has(availability.Stranded) {
				t.Errorf("noticed after %d s: the drain is not suspended for lack of room alone", noticedAfter)
			}
			run(1, 900, 0)
			if !d.InEffect() {
				t.Errorf("noticed after %d s: the drain has not continued", noticedAfter)
			}
			run(5, 900, 4)
			run(1, 0, 0) // one late load report
			run(1, 900, 0)
			run(3, 5, 0) // room for some of the clients
			run(1, 900, 0)
			if d.InEffect() {
				t.Errorf("noticed after %d s: the drain continues although its clients are stranded", noticedAfter)
			}
			d.Advise(new(linkpb.LoadReply), 9)
			if d.State.Load().Has(availability.Stranded) {
				t.Errorf("noticed after %d s: clients count as stranded after the drain was withdrawn", noticedAfter)
			}
		})
	}
}
