package whole

import (
	"testing"
	"time"

	"teahouse/pkg/game"
)

// TestOutageIsSeen takes the only gateway down while no move is in flight. Move latency does not show that, but the longest outage must,
// both while it lasts and in the summary.
func TestOutageIsSeen(t *testing.T) {
	slow(t)
	const away = 3 * time.Second
	simulate(t, 1, 3, 1, nil, func(w *world) {
		w.players, w.pace = 8, time.Second
		sum := w.play(func() {
			for w.swarm.Busy(func(game.TableID, string) bool { return true }) > 0 {
				time.Sleep(time.Millisecond)
			}
			w.kill("gateway-1")
			time.Sleep(away)
			if live := w.swarm.LongestOutage(); live < away/2 {
				w.t.Errorf("after %v without a gateway the outage that lasts is %v", away, live)
			}
			w.start("gateway-1")
		})
		lasted := float64(away.Milliseconds())
		if sum.LongestOutageMS < lasted || sum.Outages.Felt == 0 || sum.LongestGapMS >= lasted {
			w.t.Errorf("%v without a gateway: %+v, and the slowest move took %v ms", away, sum.Outages, sum.LongestGapMS)
		}
	})
}
