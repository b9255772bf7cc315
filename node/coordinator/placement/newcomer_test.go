package placement

import (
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
