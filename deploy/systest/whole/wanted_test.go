package whole

import (
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	"teahouse/node/host"
	"teahouse/pkg/cluster/simnet"
)

// wanted is the highest count that a running node exports, as an autoscaler reads it.
func (w *world) wanted() (most int) {
	for _, name := range w.nodes {
		if w.running[name] == nil {
			continue
		}
		if s, err := w.status(name); err == nil && s.NodesWanted != nil {
			most = max(most, int(*s.NodesWanted))
		}
	}
	return most
}

// readWanted returns the counts that an autoscaler reads during a time, without repetitions.
func (w *world) readWanted(lasts time.Duration) (counts []int) {
	for end := time.Now().Add(lasts); time.Now().Before(end); time.Sleep(500 * time.Millisecond) {
		counts = append(counts, w.wanted())
	}
	return slices.Compact(counts)
}

func (w *world) demandWanted(least, most int) {
	w.t.Helper()
	if count := w.wanted(); count < least || count > most {
		w.t.Errorf("%d nodes are wanted, want %d to %d: %+v", count, least, most, w.ask(nil).Wanted)
	}
}

// The count has neither a gap while the quorum is lost, nor a stale value while the former leader is cut off.
func TestNodesWantedAcrossFaults(t *testing.T) {
	slow(t)
	simulate(t, 1, 5, 1, func(cfg *host.Config) { cfg.ShrinkAfter = time.Second }, func(w *world) {
		time.Sleep(15 * time.Second)
		now := w.ask(nil)
		if said := now.Wanted; said.Count != 4 || said.Reason != "surplus" {
			w.t.Errorf("five idle nodes want %+v", said)
		}

		coordinator := now.Shards[0]
		lost := []string{coordinator.Leader, coordinator.Replicas[0]}
		if lost[0] == lost[1] {
			lost[1] = coordinator.Replicas[1]
		}
		w.kill(lost...)
		counts := w.readWanted(35 * time.Second)
		w.start(lost[0])
		w.start(lost[1])
		counts = slices.Compact(append(counts, w.readWanted(5*time.Second)...))
		if !slices.Equal(counts, []int{4}) {
			w.t.Errorf("counts %v across a loss of quorum, want 4", counts)
		}

		leader := w.rest().Shards[0].Leader
		others := slices.DeleteFunc(slices.Sorted(maps.Keys(w.running)), func(name string) bool { return name == leader })
		w.between([]string{leader}, others, simnet.Line{Break: simnet.Vanish})
		w.await(func() error {
			if said := w.ask(nil).Wanted; said == nil || said.Count != 3 {
				return fmt.Errorf("four idle nodes want %+v", said)
			}
			return nil
		})
		time.Sleep(time.Second) // one survey
		w.demandWanted(3, 3)
		w.net.Mend()
		w.rest()
	})
}
