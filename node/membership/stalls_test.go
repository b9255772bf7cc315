package membership

import (
	"slices"
	"testing"

	"teahouse/node/coordinator"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

func TestWhichShardsAreStalled(t *testing.T) {
	v := coordinator.View{
		Members: &linkpb.Members{Opening: []uint32{3}, Stalled: []uint32{4, 9}},
		Shards:  []coordinator.Shard{{ID: 1}, {ID: 2}, {ID: 3}, {ID: 4}},
	}
	var counts leaderless
	for _, step := range []struct {
		name   string
		checks int
		led    map[game.GroupID]string
		want   []uint32
	}{
		{"a new leader keeps what is declared, except closed shards", 1, nil, []uint32{4}},
		{"an election", stalledAfter - 2, nil, []uint32{4}},
		{"one election ends", 1, map[game.GroupID]string{1: "node-1"}, []uint32{2, 4}},
		{"another begins, and two shards recover", 1, map[game.GroupID]string{2: "node-1", 4: "node-1"}, nil},
	} {
		var got []uint32
		for range step.checks {
			counts, got = counts.check(v, func(id game.GroupID) string { return step.led[id] })
		}
		if !slices.Equal(got, step.want) {
			t.Errorf("%s: %v, want %v", step.name, got, step.want)
		}
	}
}
