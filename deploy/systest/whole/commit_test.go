package whole

import (
	"fmt"
	"testing"
	"time"

	"teahouse/node/host"
)

// Under group commit, each shard's leader delays its appends to one of its two followers. Every node leads some shards and follows the
// others, so cutting the power of each node, and of each pair, hits leaders, undelayed followers, and both at once.
func TestPowerCutsUnderGroupCommit(t *testing.T) {
	slow(t)
	simulate(t, 1, 3, 1, nil, func(w *world) {
		w.players, w.pace = 300, 200*time.Millisecond
		counts := func() (appends, entries uint64) {
			for _, name := range w.nodes {
				var s host.Status
				w.await(func() (err error) { s, err = w.status(name); return err })
				appends += s.Raft.Appends
				for _, r := range s.Replicas {
					if r.Leading {
						entries += r.Last
					}
				}
			}
			return appends, entries
		}
		awaitDeferral := func() {
			w.await(func() error {
				appends, entries := counts()
				time.Sleep(time.Second)
				a, e := counts()
				if a, e = a-appends, e-entries; e < 50 || 2*a > 3*e {
					return fmt.Errorf("%d appends for %d entries: no follower is deferred", a, e)
				}
				return nil
			})
		}
		w.play(func() {
			for i, name := range w.nodes {
				for _, dead := range [][]string{{name}, {name, w.nodes[(i+1)%len(w.nodes)]}} {
					awaitDeferral()
					time.Sleep(time.Duration(w.rand.Int64N(int64(200 * time.Millisecond))))
					w.crash(0, dead...)
					for _, name := range dead {
						time.Sleep(time.Second)
						w.start(name)
					}
					w.rest()
				}
			}
		})
	})
}
