package membership

import (
	"fmt"
	"testing"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
)

func TestDirectoryForgetsRetiredServers(t *testing.T) {
	d := newDirectory()
	list := &linkpb.Members{Members: []*linkpb.Member{{Name: "a", Server: "a-disk"}}}
	for i := range 3 * keptRetired {
		name := fmt.Sprint("node-", i)
		d.learn(snapshot("a", name))
		d.learn(snapshot("a"))
		list.Retired = append(list.Retired, name+"-disk")
		d.keep(list)
		if _, known := d.raft(raftgroup.ServerID(name + "-disk")); !known {
			t.Fatalf("%s has no address, although a group may still have it", name)
		}
	}
	if len(d.rafts) != 1+keptRetired || len(d.links) != 1 {
		t.Errorf("%d Raft addresses and %d link addresses remain", len(d.rafts), len(d.links))
	}
}
