package whole

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"teahouse/pkg/admin/operator"
	"teahouse/pkg/cluster/simnet"
)

// Only the link between the coordinator's leader and a shard's leader fails, and then a follower of that shard dies.
func TestRepairBehindABrokenLink(t *testing.T) {
	slow(t)
	simulate(t, 1, 6, 1, nil, func(w *world) {
		now := w.rest()
		coordinator := now.Shards[0]
		var cutOff, dead string
		for _, s := range now.Shards {
			for _, follower := range s.Replicas[1:] {
				losesQuorum := func(g operator.Shard) bool {
					return slices.Contains(g.Replicas, coordinator.Leader) && slices.Contains(g.Replicas, s.Leader) && slices.Contains(g.Replicas, follower)
				}
				if !slices.Contains(coordinator.Replicas, s.Leader) && !slices.ContainsFunc(now.Shards, losesQuorum) && follower != coordinator.Leader {
					cutOff, dead = s.Leader, follower
				}
			}
		}
		if dead == "" {
			w.t.Fatalf("every such fault costs a quorum: %+v", now.Shards)
		}
		w.net.Between(coordinator.Leader, cutOff, simnet.Line{Break: simnet.Vanish})
		time.Sleep(time.Second)
		w.kill(dead)
		w.await(func() error {
			for _, s := range w.ask(nil).Shards {
				if s.Moving || len(s.Replicas) != 3 || slices.Contains(s.Replicas, dead) || slices.Contains(s.Replicas, cutOff) {
					return fmt.Errorf("%s is dead and %s is cut off from %s: %+v", dead, cutOff, coordinator.Leader, s)
				}
			}
			return nil
		})
		w.net.Mend()
		w.await(func() error {
			if node, _ := w.ask(nil).Find(cutOff); node.Leads == 0 {
				return fmt.Errorf("after its link has returned: %+v", node)
			}
			return nil
		})
	})
}
