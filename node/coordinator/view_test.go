package coordinator

import (
	"slices"
	"testing"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/game"
)

// TestWanted: the member list says which servers should be in a group, and their roles do not depend
// on the nodes' disks.
func TestWanted(t *testing.T) {
	v := View{Members: &linkpb.Members{}, Voters: []string{"c", "a", "b"}, Shards: []Shard{
		{ID: 1, Replicas: []string{"b", "c", "d"}}, {ID: 2, Replicas: []string{"e", "a", "b"}},
	}}
	for _, name := range []string{"a", "b", "c", "d", "e"} {
		v.Members.Members = append(v.Members.Members, &linkpb.Member{Name: name, Server: name + "-1"})
	}
	v.Members.Members[1].Server = "b-2"
	for id, want := range map[game.GroupID][]raftgroup.Member{
		0: {{ID: "a-1", Voter: true}, {ID: "b-2", Voter: true}, {ID: "c-1", Voter: true}},
		1: {{ID: "b-2", Voter: true}, {ID: "c-1", Voter: true}, {ID: "d-1", Voter: true}},
		3: nil, // a closed shard
		2: {{ID: "e-1", Voter: true}, {ID: "a-1", Voter: true}, {ID: "b-2", Voter: true}},
	} {
		if got := v.Wanted(id); !slices.Equal(got, want) {
			t.Errorf("group %d: %v, want %v", id, got, want)
		}
	}
}

// A node deletes a replica that is no longer assigned to it once the group has moved, and deletes nothing before it knows the cluster.
func TestSurplus(t *testing.T) {
	disk := []raftgroup.GroupID{0, 1, 2, 3, 4}
	v := View{Cluster: "c", Voters: []string{"a"}, Shards: []Shard{
		{ID: 1, Replicas: []string{"a", "b"}}, {ID: 2, Replicas: []string{"b", "c"}}, {ID: 3, Replicas: []string{"b", "c"}, Arranging: 7},
	}}
	if got, want := v.Surplus(disk, "a"), []raftgroup.GroupID{2, 4}; !slices.Equal(got, want) {
		t.Errorf("%v, want %v: 2 is kept by others, 4 has ended", got, want)
	}
	for _, s := range v.Shards {
		if got, want := s.KeptBy("a", false), s.ID == 1; got != want {
			t.Errorf("without one on its disk it runs shard %d: %v", s.ID, got)
		}
		if got, want := s.KeptBy("a", true), s.ID != 2; got != want {
			t.Errorf("with one on its disk it runs shard %d: %v", s.ID, got)
		}
	}
	v.Cluster = ""
	if got := v.Surplus(disk, "a"); len(got) > 0 {
		t.Errorf("before it knows the cluster: %v", got)
	}
}

func TestUnused(t *testing.T) {
	v := View{Members: &linkpb.Members{}, Voters: []string{"a"}, Shards: []Shard{{ID: 1, Replicas: []string{"b"}}}}
	for _, name := range []string{"a", "b", "c"} {
		v.Members.Members = append(v.Members.Members, &linkpb.Member{Name: name})
	}
	if got := v.Unused(); !slices.Equal(got, []string{"c"}) {
		t.Errorf("%v, want the node without a replica", got)
	}
	v.Shards[0].Arranging = 7
	if got := v.Unused(); got != nil {
		t.Errorf("%v while a shard may still need any node", got)
	}
}
