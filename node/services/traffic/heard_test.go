package traffic

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/admin/health"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

func (r *rig) hear(name string, report *linkpb.ProcessReport) {
	r.call(name, link.MethodLoad, &linkpb.Load{Clients: 7, Limit: 20, Health: report})
}

func (r *rig) list() (text string) {
	for _, g := range r.Summary().Gateways {
		text += fmt.Sprintf("%s %v %d %q; ", g.Gateway, g.Lost, g.LastClients, g.Problems)
	}
	return text
}

func TestLostGatewaysAreListedForAnHour(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRig()
		r.linked = []string{"a"}
		r.hear("crashed", &linkpb.ProcessReport{Conditions: []*linkpb.Condition{{Name: health.ProcessPausing, Text: "pauses"}, {Name: health.GatewayFull}}})
		if g := r.Summary().Gateways[1]; g.Lost || g.Load.Clients != 7 {
			t.Errorf("during a pause: %v", g)
		}
		r.hear("old", nil)
		r.hear("stopped", &linkpb.ProcessReport{Run: 1, Stopped: true})
		r.hear("stopped", &linkpb.ProcessReport{Run: 1}) // overtaken by the farewell
		r.hear("restarted", &linkpb.ProcessReport{Run: 1, Stopped: true})
		r.hear("restarted", &linkpb.ProcessReport{Run: 2})
		time.Sleep(heardFor)
		r.hear("a", &linkpb.ProcessReport{Registered: []string{"stopped", "unheard"}})
		if got, want := r.list(), `a false 0 []; crashed true 7 ["pauses"]; restarted true 7 []; unheard true 0 []; `; got != want {
			t.Errorf("%s\nwant %s", got, want)
		}
		if got := fmt.Sprint(r.Status()); got != "[{a false} {crashed true} {restarted true} {stopped false}]" {
			t.Errorf("the metric: %s", got)
		}
		if load := r.Reports()[0].Load; load.Health != nil || len(r.Heard()) != 5 {
			t.Errorf("the node passes on %v, and remembers %v", load, r.Heard())
		}
		for name, want := range map[string]wirepb.Code{"crashed": wirepb.Code_OK, "stopped": wirepb.Code_NOT_FOUND} {
			if got := r.call("operator", link.MethodDrainGateway, &linkpb.DrainGateway{Gateway: name, DryRun: true}); got.Code != want {
				t.Errorf("drain %s: %v", name, got)
			}
		}
		r.call("a", link.MethodLoad, &linkpb.Load{Limit: 6})
		if got := r.call("operator", link.MethodDrainGateway, &linkpb.DrainGateway{Gateway: "crashed"}); got.Code != wirepb.Code_UNAVAILABLE {
			t.Errorf("without room for its last clients: %v", got)
		}
		time.Sleep(time.Second)
		if got := r.list(); got != "a false 0 []; " {
			t.Errorf("after an hour: %s", got)
		}
	})
}

func TestInherit(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		peer, r := newRig(), newRig()
		peer.linked, r.linked = []string{"linked", "unreporting"}, nil
		peer.hear("crashed", new(linkpb.ProcessReport))
		peer.hear("returned", &linkpb.ProcessReport{Run: 1, Stopped: true})
		peer.hear("stopped", &linkpb.ProcessReport{Run: 1, Stopped: true})
		peer.hear("linked", new(linkpb.ProcessReport))
		time.Sleep(time.Second)
		r.hear("returned", &linkpb.ProcessReport{Run: 2})
		r.hear("stopped", &linkpb.ProcessReport{Run: 1})
		time.Sleep(time.Minute)
		r.Inherit(peer.Heard())
		if got := r.list(); got != "crashed true 7 []; returned true 7 []; " || r.Heard()[0].AgeMs != 61_000 || len(peer.Heard()) != 5 {
			t.Errorf("%s\n%v", got, r.Heard())
		}
	})
}

func TestLostGatewaysOutliveARestart(t *testing.T) {
	file := filepath.Join(t.TempDir(), "gateways.pb")
	synctest.Test(t, func(t *testing.T) {
		// run starts a node, and returns its list of gateways after act.
		run := func(act func(*rig)) string {
			r := newRig()
			r.linked = nil
			ctx, stop := context.WithCancel(t.Context())
			defer synctest.Wait()
			defer stop()
			go r.KeepLost(ctx, file)
			synctest.Wait()
			act(r)
			time.Sleep(time.Minute)
			return r.list()
		}
		run(func(r *rig) {
			r.hear("crashed", &linkpb.ProcessReport{Run: 1})
			r.hear("returns", &linkpb.ProcessReport{Run: 2})
			r.hear("stopped", &linkpb.ProcessReport{Run: 3, Stopped: true})
		})
		run(func(r *rig) { r.hear("returns", &linkpb.ProcessReport{Run: 4, Stopped: true}) })
		if got := run(func(*rig) {}); got != "crashed true 7 []; " {
			t.Errorf("after two restarts: %s", got)
		}
		time.Sleep(heardFor)
		if got := run(func(*rig) {}); got != "" {
			t.Errorf("after an hour: %s", got)
		}
	})
}

func TestGatewayThatCrashesWithAllNodesIsLost(t *testing.T) {
	file := filepath.Join(t.TempDir(), "gateways.pb")
	synctest.Test(t, func(t *testing.T) {
		afterRestart := func() string {
			next := newRig()
			next.linked = nil
			next.Inherit(readLost(file))
			return next.list()
		}
		r := newRig()
		ctx, stop := context.WithCancel(t.Context())
		go r.KeepLost(ctx, file)
		for _, runs := range []time.Duration{saveEvery, heardFor + time.Minute} {
			for range runs / time.Second {
				r.hear("a", &linkpb.ProcessReport{Run: 1})
				time.Sleep(time.Second)
			}
			synctest.Wait()
			if got := afterRestart(); got != "a true 7 []; " {
				t.Errorf("after %v and a crash: %s", runs, got)
			}
		}
		stop()
		synctest.Wait()
		if got := afterRestart(); got != "" {
			t.Errorf("after a graceful shutdown: %s", got)
		}
	})
}

func TestUnchangedGatewaysAreSavedOnceAMinute(t *testing.T) {
	file := filepath.Join(t.TempDir(), "gateways.pb")
	synctest.Test(t, func(t *testing.T) {
		r, writes := newRig(), 0
		r.hear("a", new(linkpb.ProcessReport))
		go r.KeepLost(t.Context(), file)
		for range 2 * refreshEvery / saveEvery {
			time.Sleep(saveEvery)
			synctest.Wait()
			if os.Remove(file) == nil {
				writes++
			}
		}
		if writes != 2 {
			t.Errorf("%d writes in two minutes", writes)
		}
	})
}

func TestAdviceIsPartialWhileAGatewayWithTheKeyMayReturn(t *testing.T) {
	own, other := [][]byte{[]byte("own")}, [][]byte{[]byte("other")}
	for name, c := range map[string]struct {
		absent *linkpb.ProcessReport
		after  time.Duration
		want   bool
	}{
		"the cluster is starting":   {nil, 25 * time.Second, true},
		"it has started":            {nil, time.Minute, false},
		"one with the key crashed":  {&linkpb.ProcessReport{TokenKeys: own}, time.Minute, true},
		"one without it crashed":    {&linkpb.ProcessReport{TokenKeys: other}, time.Minute, false},
		"one with the key has left": {&linkpb.ProcessReport{TokenKeys: own, Stopped: true}, time.Minute, false},
	} {
		synctest.Test(t, func(t *testing.T) {
			r := newRig()
			r.hear("absent", c.absent)
			for range c.after / time.Second {
				time.Sleep(time.Second)
				r.hear("a", nil)
			}
			var advice linkpb.LoadReply
			err := proto.Unmarshal(r.call("a", link.MethodLoad, &linkpb.Load{TokenKeys: other}).Payload, &advice)
			if err != nil || advice.Partial != c.want {
				t.Errorf("%s: %v, %v", name, &advice, err)
			}
		})
	}
}

func TestListDoesNotRepeatTheLoadReport(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRig()
		r.linked = []string{"a"}
		r.hear("a", &linkpb.ProcessReport{Conditions: []*linkpb.Condition{
			{Name: health.TokenKeyMismatch, Text: "key", AgeMs: 60_000}, {Name: health.DrainSuspended, Text: "drain", AgeMs: 60_000},
			{Name: health.ClockSkew, Text: "clock", AgeMs: 60_000},
			{Name: health.NodeUnlinked, About: "node-1", Text: "no link"}, {Name: health.LinkUnsteady, About: "node-1", Text: "lossy", AgeMs: 60_000},
		}})
		got := r.list()
		time.Sleep(time.Minute)
		got += r.list()
		if got != `a false 0 ["clock"]; a true 7 ["key" "drain" "clock"]; ` {
			t.Error(got)
		}
	})
}

func TestHeardGatewaysAreBounded(t *testing.T) {
	r := newRig()
	r.linked = nil
	for i := range maxHeard + 1 {
		r.storeLocked(fmt.Sprint(i), report{at: time.Now().Add(time.Duration(i) * time.Second)})
	}
	if all := r.Heard(); len(all) != maxHeard || all[0].Name != "1" {
		t.Errorf("%d gateways, from %s", len(all), all[0].Name)
	}
}
