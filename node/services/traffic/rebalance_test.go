package traffic

import (
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

func serving(clients uint32) *linkpb.Load {
	return &linkpb.Load{Clients: clients, Limit: 1000, Rebalance: &linkpb.RebalanceProgress{Sessions: clients}}
}

func limited(clients, limit uint32, refusal string) *linkpb.Load {
	load := serving(clients)
	load.Limit, load.Refusal = limit, refusal
	return load
}

func TestShares(t *testing.T) {
	withHTTP := serving(10)
	withHTTP.Clients = 500
	for name, c := range map[string]struct {
		loads []*linkpb.Load
		want  string // the shares, and the surplus
	}{
		"no gateway":          {nil, "[] 0"},
		"one gateway":         {[]*linkpb.Load{serving(40)}, "[40] 0"},
		"a rolling restart":   {[]*linkpb.Load{serving(40), serving(0)}, "[20 20] 20"},
		"a remainder":         {[]*linkpb.Load{serving(41), serving(0)}, "[21 21] 20"},
		"two clients off":     {[]*linkpb.Load{serving(4), serving(0)}, "[2 2] 0"},
		"three clients off":   {[]*linkpb.Load{serving(6), serving(0)}, "[3 3] 3"},
		"a tenth off":         {[]*linkpb.Load{serving(110), serving(90)}, "[100 100] 0"},
		"more than that":      {[]*linkpb.Load{serving(111), serving(89)}, "[100 100] 11"},
		"only one is far off": {[]*linkpb.Load{serving(110), serving(110), serving(80)}, "[100 100 100] 20"},
		"a small gateway":     {[]*linkpb.Load{serving(300), limited(0, 50, ""), serving(0)}, "[128 45 128] 172"},
		"a full one gives":    {[]*linkpb.Load{limited(100, 100, "full"), serving(0)}, "[50 50] 50"},
		"and does not take":   {[]*linkpb.Load{limited(100, 100, "full"), serving(500)}, "[100 500] 0"},
		"an unready one":      {[]*linkpb.Load{serving(40), limited(0, 100, "starting")}, "[40 0] 0"},
		"a silent one":        {[]*linkpb.Load{serving(40), nil, serving(0)}, "[20 0 20] 20"},
		"HTTP connections":    {[]*linkpb.Load{withHTTP, serving(10)}, "[10 10] 0"},
	} {
		var all fleet
		for _, load := range c.loads {
			all = append(all, &linkpb.GatewayLoad{Load: load})
		}
		shares, surplus := all.shares()
		var numbers []uint32
		for _, s := range shares {
			numbers = append(numbers, s.Share)
		}
		if got := fmt.Sprint(numbers, surplus); got != c.want {
			t.Errorf("%s: %s, want %s", name, got, c.want)
		}
	}
}

// rebalancing is a rig whose gateways a, b and c have 100, 50 and 0 clients.
type rebalancing struct {
	*rig
	t      *testing.T
	loads  map[string]*linkpb.Load
	orders map[string]*linkpb.RebalanceOrder
}

func withRebalancing(t *testing.T, test func(*rebalancing)) {
	synctest.Test(t, func(t *testing.T) {
		r := &rebalancing{newRig(), t, map[string]*linkpb.Load{"a": serving(100), "b": serving(50), "c": serving(0)}, nil}
		r.run(time.Second)
		test(r)
	})
}

// run lets each gateway report once a second.
func (r *rebalancing) run(lasts time.Duration) {
	for range lasts / time.Second {
		time.Sleep(time.Second)
		r.orders = make(map[string]*linkpb.RebalanceOrder)
		for _, name := range r.linked {
			if load := r.loads[name]; load != nil {
				advice := new(linkpb.LoadReply)
				r.decode(r.call(name, link.MethodLoad, load), advice)
				r.orders[name] = advice.Rebalance
			}
		}
	}
}

func (r *rebalancing) decode(resp *linkpb.Response, to proto.Message) {
	r.t.Helper()
	if err := proto.Unmarshal(resp.Payload, to); err != nil || resp.Code != wirepb.Code_OK {
		r.t.Fatal(resp, err)
	}
}

func (r *rebalancing) ask(dryRun bool) *linkpb.RebalanceGatewaysReply {
	r.t.Helper()
	reply := new(linkpb.RebalanceGatewaysReply)
	r.decode(r.call("operator", link.MethodRebalanceGateways, &linkpb.RebalanceGateways{DryRun: dryRun}), reply)
	return reply
}

// expect checks after this long whether the round runs, and how it has failed.
func (r *rebalancing) expect(after time.Duration, running bool, failure string) {
	r.t.Helper()
	r.run(after)
	got := r.ask(true)
	failsAsWanted := strings.Contains(got.Failure, failure) && (got.Failure == "") == (failure == "")
	if got.Running != running || (r.orders["b"] != nil) != running || !failsAsWanted {
		r.t.Fatalf("%v; orders: %v", got, r.orders)
	}
}

func TestRoundMovesTheSurplusAfterATrial(t *testing.T) {
	withRebalancing(t, func(r *rebalancing) {
		if got := r.ask(true); got.Surplus != 50 {
			t.Errorf("dry run: %v", got)
		}
		r.expect(time.Minute, false, "")
		id := r.ask(false).Round
		r.expect(10*time.Second, true, "")
		if again := r.ask(false); again.Round != id {
			t.Error("a second command has restarted the round")
		}
		if a, b := r.orders["a"], r.orders["b"]; a.Quota != trialClients || a.Share != 50 || b.Quota != 0 || r.orders["c"] != nil {
			t.Errorf("orders: %v", r.orders)
		}
		r.loads["c"].Logins++
		r.loads["a"].Rebalance = &linkpb.RebalanceProgress{Sessions: 84, Round: id, Asked: trialClients}
		r.expect(10*time.Second, true, "")
		if r.orders["a"].Quota != 50 {
			t.Errorf("after the trial: %v", r.orders)
		}
		r.loads["a"].Rebalance = &linkpb.RebalanceProgress{Sessions: 51, Round: id, Asked: 50, Moving: 1}
		r.expect(10*time.Second, true, "")
		r.loads["a"].Rebalance = &linkpb.RebalanceProgress{Sessions: 50, Round: id, Asked: 40} // the others have left by themselves
		r.loads["c"] = serving(50)
		r.expect(2*time.Second, true, "")
		r.expect(2*time.Second, false, "")
		if got := r.ask(false); got.Running {
			t.Errorf("a round among even gateways: %v", got)
		}
	})
}

func TestRoundEndsIfClientsOnlyComeBack(t *testing.T) {
	withRebalancing(t, func(r *rebalancing) {
		id := r.ask(false).Round
		r.loads["a"].Logins, r.loads["b"].Logins = 8, 8
		r.loads["a"].Rebalance = &linkpb.RebalanceProgress{Sessions: 100, Round: id, Asked: trialClients}
		r.expect(5*time.Second, false, "")
		r.ask(false)
		r.expect(10*time.Second, true, "") // the progress in the previous round does not count
	})
}

func TestRoundEndsEarly(t *testing.T) {
	for failure, fault := range map[string]func(*rebalancing){
		"c has dropped out (no load report)": func(r *rebalancing) { r.linked = r.linked[:2] },
		"c has dropped out (full)":           func(r *rebalancing) { r.loads["c"] = limited(9, 9, "full") },
		"a has dropped out (leaving)":        func(r *rebalancing) { r.loads["a"].Refusal = "leaving" },
		"a has dropped out (drained)":        func(r *rebalancing) { r.members.DrainedGateways = []*linkpb.DrainedGateway{{Name: "a"}} },
		"within 5m":                          func(r *rebalancing) { r.run(roundLimit) },
		"leader has changed": func(r *rebalancing) {
			leads := r.cfg.Leads
			r.cfg.Leads = func() bool { return false }
			r.run(time.Second)
			if got := r.call("operator", link.MethodRebalanceGateways, new(linkpb.RebalanceGateways)); got.Code != wirepb.Code_NOT_LEADER {
				t.Errorf("a follower: %v", got)
			}
			r.cfg.Leads = leads
		},
	} {
		withRebalancing(t, func(r *rebalancing) {
			r.loads["a"] = limited(100, 100, "full")
			r.run(time.Second)
			r.ask(false)
			r.expect(time.Second, true, "")
			r.loads["a"] = serving(99)
			fault(r)
			r.expect(2*time.Second, false, failure)
		})
	}
}

func TestRebalanceNamesAGatewayOfAnEarlierRelease(t *testing.T) {
	withRebalancing(t, func(r *rebalancing) {
		r.loads["b"].Rebalance = nil
		r.run(time.Second)
		got := r.call("operator", link.MethodRebalanceGateways, new(linkpb.RebalanceGateways))
		if got.Code != wirepb.Code_UNAVAILABLE || !strings.HasPrefix(got.Detail, "b runs release 0.8.0") {
			t.Errorf("got %v", got)
		}
		r.members.DrainedGateways = []*linkpb.DrainedGateway{{Name: "b"}}
		r.ask(false)
		r.run(time.Second)
		if r.orders["a"].GetShare() != 50 || r.orders["b"] != nil {
			t.Errorf("with that gateway drained: %v", r.orders)
		}
	})
}
