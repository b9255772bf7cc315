package whole

import (
	"fmt"
	"testing"
	"time"

	"teahouse/pkg/cluster/simnet"
)

// A drain that follows an add at once waits for no timeout. Simulated time leaves out CPU and disk contention, so only round
// trips and timers count.
func TestAddThenDrain(t *testing.T) {
	slow(t)
	simulate(t, 1, 3, 1, nil, func(w *world) {
		w.players, w.pace = 32, 20*time.Millisecond
		sum := w.play(func() {
			w.between(everybody(), everybody(), simnet.Line{Delay: time.Millisecond})
			added := w.add()
			w.await(func() error {
				if _, member := w.ask(nil).Find(added); !member {
					return fmt.Errorf("%s has not joined", added)
				}
				return nil
			})
			w.drain(w.nodes[0])
			w.rest()
			w.staysHealthy(0)
		})
		if sum.LongestOutageMS >= 100 || sum.Disconnects != 0 {
			t.Errorf("longest outage %.0f ms, %d connections lost", sum.LongestOutageMS, sum.Disconnects)
		}
	})
}
