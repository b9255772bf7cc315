package state

import (
	"testing"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// The log remembers an eviction only while no operator has removed the node and no other node has taken its name.
func TestEvictionIsRecorded(t *testing.T) {
	evict := tend(&coordpb.Tend{Node: "node-4", Drain: new(true), Evict: true})
	drain := draining("node-4", false)
	successor := joining("node-4")
	successor.GetReplace().Server = "node-4.other"
	for name, c := range map[string]struct {
		before, after []*coordpb.Command // commands applied before and after the node's dismissal
		recorded      bool
	}{
		"evicted":               {before: []*coordpb.Command{evict, evict}, recorded: true},
		"drained":               {before: []*coordpb.Command{drain}},
		"drained, then evicted": {before: []*coordpb.Command{drain, evict}},
		"evicted, then drained": {before: []*coordpb.Command{evict, drain}},
		"drained afterwards":    {before: []*coordpb.Command{evict}, after: []*coordpb.Command{drain}},
		"its name is taken":     {before: []*coordpb.Command{evict}, after: []*coordpb.Command{successor}},
	} {
		w := newWorld(t, nil)
		apply := func(commands ...*coordpb.Command) {
			for _, command := range commands {
				if code := w.one(command).Code; code != wirepb.Code_OK {
					t.Fatalf("%s: %v: %v", name, command, code)
				}
			}
		}
		apply(joining("node-4"))
		apply(w.arrive()...)
		apply(c.before...)
		apply(Arrangement(w.nextStep(), w.topology.Members().GetNumber()))
		if w.server("node-4") != "" {
			t.Fatalf("%s: node-4 is still a member", name)
		}
		apply(c.after...)
		var got *linkpb.Eviction
		for _, e := range w.View().GetMembers().GetEvicted() {
			got = e
		}
		if recorded := got.GetName() == "node-4" && got.GetServer() == "node-4.disk"; recorded != c.recorded {
			t.Errorf("%s: %v", name, got)
		}
	}
}

// Of two stops that were decided for one member list, the second is refused. A forgotten node returns with its weight and zone.
func TestGracefulStop(t *testing.T) {
	w := newWorld(t, nil)
	w.expect(joining("node-4"), wirepb.Code_OK)
	for _, command := range w.arrive() {
		w.expect(command, wirepb.Code_OK)
	}
	w.expect(tend(&coordpb.Tend{Node: "node-4", Weight: 3, Zone: new("b")}), wirepb.Code_OK)
	number := w.topology.Members().GetNumber()
	w.expect(tend(&coordpb.Tend{Node: "node-4", Stopped: new(true), Members: number}), wirepb.Code_OK)
	w.expect(tend(&coordpb.Tend{Node: "node-1", Stopped: new(true), Members: number}), wirepb.Code_SUPERSEDED)
	w.expect(tend(&coordpb.Tend{Node: "node-4", Drain: new(true), Evict: true}), wirepb.Code_OK)
	w.expect(Arrangement(w.nextStep(), w.topology.Members().GetNumber()), wirepb.Code_OK)
	if got := w.topology.Members().GetEvicted(); len(got) != 1 || !got[0].Stopped {
		t.Fatalf("the evictions are %v", got)
	}
	w.expect(&coordpb.Command{Body: &coordpb.Command_Replace{Replace: &coordpb.Replace{
		Name: "node-4", Server: "node-4.other", Fresh: true, Versions: joining("node-4").GetReplace().GetVersions(),
	}}}, wirepb.Code_OK)
	if m := w.topology.Members().GetMembers()[3]; m.Stopped || m.Weight != 3 || m.Zone != "b" {
		t.Errorf("it returns as %v", m)
	}
}
