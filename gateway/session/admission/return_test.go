package admission

import (
	"math"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// A killed gateway's seated players resume on the others. Neither slow moves nor a slow coordinator with CPU time to spare may keep
// them out until their turns time out.
func TestSeatedPlayersReturnAtTheClustersPace(t *testing.T) {
	const displaced = 7500
	for name, tc := range map[string]struct {
		gates                 int
		resume, moves, within time.Duration // resume and moves are added latencies
	}{
		"a fast cluster":                  {3, 0, 0, 1000 * ms},
		"slow moves":                      {3, 0, 400 * ms, 1000 * ms},
		"a slower host":                   {3, 300 * ms, 0, 2500 * ms},
		"a slow coordinator":              {3, 600 * ms, 0, 4000 * ms},
		"a slow coordinator, one gateway": {1, 600 * ms, 0, 7000 * ms},
	} {
		t.Run(name, func(t *testing.T) {
			run(t, func(t *testing.T, c *cluster) {
				c.engaged = func(uint64) bool { return true }
				c.addGates(tc.gates - 1)
				c.play(3*time.Second, never)
				c.stall(game.Coordinator, tc.resume)
				for id := range game.GroupID(shards) {
					c.stall(1+id, tc.moves)
				}
				c.arrive(wirepb.MethodAuthResume, 1, displaced)
				took := c.play(time.Minute, c.drained)
				p99 := c.p99()
				if back := c.count(1, displaced, wirepb.Code_OK); back != displaced || took > tc.within || p99 > tc.moves+400*ms {
					t.Errorf("%d are back after %v; the p99 of moves is %v", back, took, p99)
				}
			})
		})
	}
}

// Many gateways together can fill the coordinator's mailbox, and each BUSY costs a player its connection.
func TestResumesBackOffFromAFullCoordinator(t *testing.T) {
	for code, want := range map[wirepb.Code]float64{wirepb.Code_BUSY: maxLimit * backOff, wirepb.Code_TOKEN_INVALID: maxLimit} {
		synctest.Test(t, func(t *testing.T) {
			g := New(refusing(code))
			l := &g.pace.limits[engaged]
			l.size, l.lastFull = maxLimit, 0
			g.pace.admitted(engaged)
			g.send(&call{class: engaged, done: func(*linkpb.Response) {}})
			g.pace.adjust(period)
			g.pace.adjust(2 * period)
			if math.Abs(l.size-want) > 1 {
				t.Errorf("after %v the limit is %v, want %v", code, l.size, want)
			}
		})
	}
}

// refusing answers every call with its code.
type refusing wirepb.Code

func (r refusing) Call(_ *linkpb.Request, _ wirepb.Scope, done func(*linkpb.Response)) {
	done(&linkpb.Response{Code: wirepb.Code(r)})
}
