package topology

import (
	"fmt"
	"slices"
	"testing"

	"teahouse/pkg/cluster/link/linkpb"
)

func TestPlacement(t *testing.T) {
	for _, nodes := range []int{1, 2, 3, 5, 12} {
		for _, led := range []int{1, 2, 8} {
			var names []string
			var members []*linkpb.Member
			for i := range nodes {
				names = append(names, fmt.Sprintf("node-%d", i))
				members = append(members, &linkpb.Member{Name: names[i], Server: names[i]})
			}
			shards, err := placeShards(members, led, 3)
			if err != nil {
				t.Fatal(err)
			}
			leads, keeps := map[string]int{}, map[string]int{}
			for i, sh := range shards {
				if int(sh.ID()) != i+1 {
					t.Errorf("shard %d at place %d", sh.ID(), i)
				}
				if len(sh.replicas) != min(3, nodes) {
					t.Errorf("%d nodes, %d led: shard %d has replicas %v", nodes, led, sh.ID(), sh.replicas)
				}
				leads[sh.replicas[0]]++
				for _, r := range sh.replicas {
					keeps[r]++
				}
				if sorted := slices.Sorted(slices.Values(sh.replicas)); len(slices.Compact(sorted)) != len(sh.replicas) {
					t.Errorf("shard %d has a replica twice: %v", sh.ID(), sh.replicas)
				}
			}
			for _, n := range names {
				bound := maxHosted
				if led*3 == maxHosted { // all members are full, so the ring has no choice
					bound++
				}
				if leads[n] != led || keeps[n] > bound {
					t.Errorf("%d nodes: %s leads %d and keeps %d", nodes, n, leads[n], keeps[n])
				}
			}
		}
	}
}
