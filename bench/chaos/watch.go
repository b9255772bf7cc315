package chaos

import (
	"context"
	"sync"
	"time"

	"teahouse/bench/harness/target"
)

// Replicas summarizes the Raft groups, as reported by the reachable nodes.
type Replicas struct {
	Terms  int `json:"terms"`  // new terms in all groups since the run began; each is an election or a leadership transfer
	Behind int `json:"behind"` // entries that the slowest replica has not applied
}

// watch polls the nodes in the background, so that slow responses do not delay the plan.
type watch struct {
	mu  sync.Mutex
	now Replicas
}

func (w *watch) latest() Replicas {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.now
}

// run polls once a second until ctx is done.
func (w *watch) run(ctx context.Context, t target.Target) {
	tick := time.NewTicker(time.Second)
	defer tick.Stop()
	first := make(map[uint32]uint64) // first term seen, by group
	for {
		terms, applied := make(map[uint32]uint64), make(map[uint32]uint64)
		var now Replicas
		statuses := t.Statuses(ctx)
		for _, s := range statuses {
			for _, g := range s.Replicas {
				terms[g.Group], applied[g.Group] = max(terms[g.Group], g.Term), max(applied[g.Group], g.Applied)
			}
		}
		for _, s := range statuses {
			for _, g := range s.Replicas {
				now.Behind = max(now.Behind, int(applied[g.Group]-g.Applied))
			}
		}
		for group, term := range terms {
			if _, known := first[group]; !known {
				first[group] = term
			}
			now.Terms += int(term - first[group])
		}
		w.mu.Lock()
		w.now = now
		w.mu.Unlock()
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		}
	}
}
