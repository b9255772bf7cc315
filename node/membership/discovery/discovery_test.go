package discovery

import (
	"fmt"
	"testing"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/registry"
)

func snapshot(names ...string) registry.Snapshot {
	var s registry.Snapshot
	for _, n := range names {
		s.Instances = append(s.Instances, registry.Instance{
			Name: n, LinkAddr: n + ":1", Server: n + "-disk",
		})
	}
	return s
}

// TestDirectoryRemembers: nodes that disappear from the registry stay known.
func TestDirectoryRemembers(t *testing.T) {
	d := NewDirectory("self", "self-disk", func(map[string]string) {})
	d.Learn(snapshot("a", "b"))
	d.Learn(snapshot("b"))
	links := d.Addresses()
	if links["a"] != "a:1" || links["b"] != "b:1" {
		t.Errorf("links %v", links)
	}
	d.Learn(registry.Snapshot{})
	if addr, ok := d.Resolve("a-disk"); !ok || addr != "a:1" {
		t.Errorf("raft address %q, %v", addr, ok)
	}
}

func TestDirectoryUsesUnlistedMembers(t *testing.T) {
	d := NewDirectory("self", "self-disk", func(map[string]string) {})
	s := snapshot("a")
	s.Unlisted = snapshot("b", "left").Instances
	d.Learn(s)
	if addr, _ := d.Resolve("b-disk"); addr != "b:1" || d.Shows("b") {
		t.Errorf("b is at %q, listed: %v", addr, d.Shows("b"))
	}
	a, b := &linkpb.Member{Name: "a", Server: "a-disk"}, &linkpb.Member{Name: "b", Server: "b-disk"}
	d.Keep(&linkpb.Members{Members: []*linkpb.Member{a}}) // from before b joined
	d.Keep(&linkpb.Members{Members: []*linkpb.Member{a, b}})
	if links := d.Addresses(); len(links) != 2 || links["b"] != "b:1" {
		t.Errorf("links %v, want a and b", links)
	}
}

func TestDisplaced(t *testing.T) {
	s := snapshot("a", "b") // with the server ids a-disk and b-disk
	for _, test := range []struct {
		name   string
		server raftgroup.ServerID
		want   bool
	}{{"a", "a-disk", false}, {"a", "a-other", true}, {"c", "c-disk", false}} {
		if got := displaced(s, test.name, test.server); got != test.want {
			t.Errorf("%+v: %v", test, got)
		}
	}
}

func TestDirectoryForgetsRetiredServers(t *testing.T) {
	d := NewDirectory("self", "self-disk", func(map[string]string) {})
	list := &linkpb.Members{Members: []*linkpb.Member{{Name: "a", Server: "a-disk"}}}
	for i := range 3 * keptRetired {
		name := fmt.Sprint("node-", i)
		d.Learn(snapshot("a", name))
		d.Learn(snapshot("a"))
		list.Retired = append(list.Retired, name+"-disk")
		d.Keep(list)
		if _, known := d.Resolve(raftgroup.ServerID(name + "-disk")); !known {
			t.Fatalf("%s has no address, although a group may still have it", name)
		}
	}
	if len(d.rafts) != 1+keptRetired || len(d.links) != 1 {
		t.Errorf("%d Raft addresses and %d link addresses remain", len(d.rafts), len(d.links))
	}
}
