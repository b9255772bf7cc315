package admit

import (
	"strings"
	"testing"

	"teahouse/node/coordinator/placement"
	"teahouse/node/load/price"
	"teahouse/pkg/cluster/link/linkpb"
)

func TestCopyKeepsZonesApart(t *testing.T) {
	s := placement.Shard{ID: 1, Replicas: []string{"a", "b", "c"}}
	c := placement.Cluster{
		Members: []placement.Member{{Name: "a", Zone: "1"}, {Name: "b", Zone: "2"}, {Name: "c"}},
		Shards:  []placement.Shard{s, {ID: 2, Replicas: []string{"a", "c"}}},
	}
	for zone, want := range map[string]string{"1": "d b c", "2": "d a c", "3": "d a b", "": "d a b"} {
		if got := strings.Join(ledBy(c, s, "a", placement.Member{Name: "d", Zone: zone}), " "); got != want {
			t.Errorf("zone %q: %s, want %s", zone, got, want)
		}
	}
}

func TestPreferredLeaderIsNotGivenItsOwnShard(t *testing.T) {
	var p Planner
	p.facts.Usage = map[string]*linkpb.Usage{"a": {}, "b": {}}
	s := placement.Shard{Replicas: []string{"a", "b"}}
	for name, want := range map[string]bool{"a": false, "b": true} {
		if got := p.mayLead(placement.Member{Name: name, Fit: true}, s); got != want {
			t.Errorf("%s may get it: %t", name, got)
		}
	}
}

// A node whose workers for one game are busy may still take a shard that has hardly any tables of that game.
func TestShardWithoutWorkRaisesNoLoad(t *testing.T) {
	n := &node{Node: &price.Node{Name: "a", Cost: 1}}
	pl := &pool{Pool: &price.Pool{Shards: map[uint32]*price.Shard{1: {Work: 0.001}, 2: {Work: 0.25}}}, nodes: []*node{n}}
	for shard, want := range map[uint32]float64{1: 0, 2: 1} {
		if got := pl.after(map[*node]float64{n: 0.75}, shard, "a"); got != want {
			t.Errorf("shard %d raises the load to %v, want %v", shard, got, want)
		}
	}
}
