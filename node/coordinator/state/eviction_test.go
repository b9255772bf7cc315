package state

import (
	"testing"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/link/linkpb"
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
