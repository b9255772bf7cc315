package placement

import (
	"slices"
	"strings"
	"testing"
	"time"
)

func TestNewcomerGetsARunningShardOnce(t *testing.T) {
	for nodes := 1; nodes <= 8; nodes++ {
		w := watch(t, nodes)
		for i := range w.Shards {
			w.Shards[i].Tables = 2
		}
		w.Members = append(w.Members, Member{Name: "new"})
		w.pass(time.Minute)
		p := newPlanner(w.Cluster)
		for _, m := range w.Members {
			if p.playedOn(m.Name) == 0 || p.leads[m.Name].count != w.Led {
				t.Errorf("%d nodes and a new one: %s leads %d shards, %d with tables", nodes, m.Name, p.leads[m.Name].count, p.playedOn(m.Name))
			}
		}
		for i, s := range w.Shards {
			if s.Replicas[0] == "new" {
				w.Shards[i].Tables = 0
			}
		}
		if w.pass(time.Minute); newPlanner(w.Cluster).playedOn("new") != 0 {
			t.Errorf("%d nodes: the new one gets another shard when its rounds end", nodes)
		}
	}
}

// Copying all of a node's replicas takes several seconds, in which players may be waiting in line.
func TestNewcomerLeadsBeforeItHasAllReplicas(t *testing.T) {
	w := watch(t, 4)
	for i := range w.Shards {
		w.Shards[i].Tables = 2
	}
	w.Members = append(w.Members, Member{Name: "new", Fit: true, Newcomer: true})
	w.Last += uint32(w.Led)
	for i := range w.Led { // spare shards, so that none opens on the new node
		w.Shards = append(w.Shards, Shard{ID: w.Last - uint32(i), Replicas: slices.Clone(w.Shards[i].Replicas), Tables: 2})
	}
	w.Shards[0].Replicas[2] = "new"
	if step := Next(w.Cluster); !strings.Contains(step.Why, "new is new, and is to lead") {
		t.Errorf("next: %s", step.Why)
	}
}
