package traffic

import (
	"fmt"
	"log/slog"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/runtime/service"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// rig is a leader with links to the gateways a, b and c, whose log the test commits.
type rig struct {
	*Service
	members *linkpb.Members
	linked  []string
	pending []func()
}

func newRig() *rig {
	r := &rig{members: &linkpb.Members{}, linked: []string{"a", "b", "c"}}
	r.Service = New(Config{
		Leads: func() bool { return true }, Members: func() *linkpb.Members { return r.members }, Linked: func() []string { return r.linked },
		InheritedKeys: func() ([][]byte, bool) { return nil, true },

		SigningKey: func() []byte { return []byte("own") }, Fault: func() time.Time { return time.Time{} }, Logger: slog.New(slog.DiscardHandler),
		Propose: func(m *coordpb.GatewayDrain, reply service.Reply) {
			r.pending = append(r.pending, func() {
				if m.Members != r.members.Number {
					reply(&linkpb.Response{Code: wirepb.Code_BUSY})
					return
				}
				r.members.Number++
				r.members.DrainedGateways = append(r.members.DrainedGateways, &linkpb.DrainedGateway{Name: m.Name})
				reply(&linkpb.Response{})
			})
		},
	})
	return r
}

func (r *rig) call(from, method string, m proto.Message) *linkpb.Response {
	out := &linkpb.Response{Code: wirepb.Code_NOT_SENT}
	r.Methods()[method](from, &linkpb.Request{Payload: service.OK(m).Payload}, func(got *linkpb.Response) {
		out.Code, out.Detail, out.Payload = got.Code, got.Detail, got.Payload
	})
	return out
}

func (r *rig) commit() {
	for ; len(r.pending) > 0; r.pending = r.pending[1:] {
		r.pending[0]()
	}
}

func TestCheckForRoom(t *testing.T) {
	reports := func(l *linkpb.Load) func(*rig) { return func(r *rig) { r.call("b", link.MethodLoad, l) } }
	type request = linkpb.DrainGateway
	for name, c := range map[string]struct {
		change  func(*rig)
		req     *request
		want    string
		entries uint64
	}{
		"exact fit":     {nil, &request{Gateway: "a"}, "OK", 1},
		"one short":     {reports(&linkpb.Load{Clients: 61, Limit: 100}), &request{Gateway: "a"}, "UNAVAILABLE a has 40 clients, and the other gateways have room for 39; c: no load report", 0},
		"overfull":      {reports(&linkpb.Load{Clients: 101, Limit: 100}), &request{Gateway: "a"}, "UNAVAILABLE no gateway other than a", 0},
		"other unready": {reports(&linkpb.Load{Limit: 100, Refusal: "leaving"}), &request{Gateway: "a"}, "b: leaving", 0},
		"other dead":    {func(r *rig) { r.linked = r.linked[:1] }, &request{Gateway: "a"}, "UNAVAILABLE no gateway other than a", 0},
		"forced":        {func(r *rig) { r.linked = r.linked[:1] }, &request{Gateway: "a", Force: true}, "OK", 1},
		"stale reports": {func(*rig) { time.Sleep(reportLifetime + 1) }, &request{Gateway: "a"}, "UNAVAILABLE a does not report", 0},
		"unknown":       {nil, &request{Gateway: "d", Force: true}, "NOT_FOUND", 0},
		"check only":    {func(r *rig) {}, &request{Gateway: "a", DryRun: true}, "OK", 0},
		"follower":      {func(r *rig) { r.cfg.Leads = func() bool { return false } }, &request{Gateway: "a"}, "NOT_LEADER", 0},
		"repeated":      {func(r *rig) { r.members.DrainedGateways = []*linkpb.DrainedGateway{{Name: "d"}} }, &request{Gateway: "d"}, "OK", 1},
		"drops force":   {func(r *rig) { r.members.DrainedGateways = []*linkpb.DrainedGateway{{Name: "a", Forced: true}} }, &request{Gateway: "a"}, "BAD_REQUEST a is already drained with --force", 0},
		"drained check": {func(r *rig) { r.members.DrainedGateways = []*linkpb.DrainedGateway{{Name: "d"}} }, &request{Gateway: "d", DryRun: true}, "UNAVAILABLE", 0},
	} {
		synctest.Test(t, func(t *testing.T) {
			r := newRig()
			r.call("a", link.MethodLoad, &linkpb.Load{Clients: 40, Limit: 100})
			r.call("b", link.MethodLoad, &linkpb.Load{Clients: 60, Limit: 100})
			if c.change != nil {
				c.change(r)
			}
			resp := r.call("operator", link.MethodDrainGateway, c.req)
			r.commit()
			if got := fmt.Sprint(resp.Code, " ", resp.Detail); !strings.Contains(got, c.want) || r.members.Number != c.entries {
				t.Errorf("%s: %q after %d entries, want %q", name, got, r.members.Number, c.want)
			}
		})
	}
}

// Three drains race. The third is refused, and so is the second unless the last gateway has room for all clients.
func TestRacingDrains(t *testing.T) {
	for clients, want := range map[uint32]string{33: "OK OK UNAVAILABLE 34 5", 34: "OK UNAVAILABLE UNAVAILABLE 132 10"} {
		synctest.Test(t, func(t *testing.T) {
			r, load := newRig(), &linkpb.Load{Clients: clients, Limit: 100, Waiting: 5}
			var all []*linkpb.Response
			for _, name := range r.linked {
				r.call(name, link.MethodLoad, load)
			}
			for _, name := range r.linked {
				all = append(all, r.call("operator", link.MethodDrainGateway, &linkpb.DrainGateway{Gateway: name}))
			}
			r.commit()
			advice := new(linkpb.LoadReply)
			err := proto.Unmarshal(r.call("a", link.MethodLoad, load).Payload, advice)
			if got := fmt.Sprint(all[0].Code, all[1].Code, all[2].Code, advice.Room, advice.Waiting); got != want || !advice.Drained || err != nil {
				t.Errorf("%d clients each: %s, %v, want %s", clients, got, err, want)
			}
		})
	}
}

func TestOutliers(t *testing.T) {
	for _, c := range []struct {
		meansMS []uint64 // 0 = no calls
		want    string
	}{
		{[]uint64{2, 21, 3}, "1"}, {[]uint64{2, 20, 3}, ""}, {[]uint64{2, 50}, "1"}, {[]uint64{500}, ""}, {[]uint64{0}, ""},
		{[]uint64{90, 100, 400}, ""}, {[]uint64{90, 100, 401}, "2"}, {[]uint64{80, 2, 2, 2, 90}, "04"}, {[]uint64{0, 0, 50, 50}, ""},
	} {
		load := new(linkpb.Load)
		for i, ms := range c.meansMS {
			load.Nodes = append(load.Nodes, &linkpb.NodeCalls{Node: fmt.Sprint(i), Buckets: []uint64{0, 5 * min(1, ms)}, SumUs: 5000 * ms, Errors: 1, InFlight: 2})
		}
		got := ""
		for i, n := range latencies(map[string]*linkpb.Load{"a": load, "b": load}) {
			if n.MeanUs != 1000*c.meansMS[i] || n.P99Us != 127*min(1, n.Calls) || n.Errors != 2 || n.InFlight != 4 {
				t.Errorf("%v: %v", c.meansMS, n)
			}
			if n.Outlier {
				got += n.Node
			}
		}
		if got != c.want {
			t.Errorf("%v: outliers %q, want %q", c.meansMS, got, c.want)
		}
	}
}

func TestNoRoomIsAdvisedOnlyAfterAllCouldReport(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRig()
		r.members.DrainedGateways = []*linkpb.DrainedGateway{{Name: "a"}}
		for _, after := range []string{"the start", "an interruption"} {
			for second := range 6 {
				resp := r.call("a", link.MethodLoad, new(linkpb.Load))
				if advised := resp.Code == wirepb.Code_OK; advised != (second >= 4) {
					t.Errorf("%d s after %s: %v", second, after, resp.Code)
				}
				time.Sleep(time.Second)
			}
			time.Sleep(reportLifetime)
		}
	})
}

func TestNodeSignsUnlessNoGatewayAcceptsItsKey(t *testing.T) {
	keys := func(key string) *linkpb.Load { return &linkpb.Load{TokenKeys: [][]byte{[]byte(key)}} }
	outOfService := keys("own")
	outOfService.WrongKey = true
	for name, c := range map[string]struct {
		b    *linkpb.Load
		want bool
	}{
		"one accepts it": {keys("own"), true}, "none does": {keys("other"), false}, "one of an earlier release": {new(linkpb.Load), true},
		"only one that takes no clients": {outOfService, false},
	} {
		r, advice := newRig(), new(linkpb.LoadReply)
		r.linked, r.members.DrainedGateways = r.linked[:2], []*linkpb.DrainedGateway{{Name: "gone"}}
		r.call("b", link.MethodLoad, c.b)
		asking := keys("other")
		asking.WantsOthers = true
		err := proto.Unmarshal(r.call("a", link.MethodLoad, asking).Payload, advice)
		if err != nil || r.Signs() != c.want || advice.Impaired == c.want || len(advice.Others) != 1 || !proto.Equal(advice.Others[0].Load, c.b) {
			t.Errorf("%s: signs = %v; %v, %v", name, r.Signs(), advice, err)
		}
	}
}

func TestReportsOutlastABrokenLink(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRig()
		r.call("a", link.MethodLoad, &linkpb.Load{Unsteady: []string{"node"}})
		time.Sleep(time.Minute)
		if r.Summary().Gateways[0].Load != nil || len(r.Reports()) != 1 {
			t.Errorf("operators see %v, and leaders %v", r.Summary(), r.Reports())
		}
		time.Sleep(rememberFor)
		if len(r.Reports()) != 0 {
			t.Errorf("leaders still see %v", r.Reports())
		}
	})
}

func TestDashboardsGetTheSessionsOfRecentReports(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRig()
		r.call("a", link.MethodLoad, serving(26))
		time.Sleep(reportLifetime + time.Second)
		r.call("b", link.MethodLoad, &linkpb.Load{Clients: 70, Rebalance: &linkpb.RebalanceProgress{Sessions: 60}})
		r.call("c", link.MethodLoad, &linkpb.Load{Clients: 5}) // release 0.8.0 reports only its connections
		want := []*linkpb.LiveGateway{{Name: "a"}, {Name: "b", Clients: new(uint32(60))}, {Name: "c"}}
		if got := r.Live(); !proto.Equal(&linkpb.LiveReply{Gateways: got}, &linkpb.LiveReply{Gateways: want}) {
			t.Errorf("%v, want %v", got, want)
		}
	})
}
