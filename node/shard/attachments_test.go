package shard

import (
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/wire/wirepb"
)

func TestDisplacedCrowdGetsLongerToReturn(t *testing.T) {
	for name, fault := range map[string]func(c *cluster){
		"lost gateway":            func(c *cluster) { c.shards[0].GatewayDown("gw") },
		"lost gateway and leader": func(c *cluster) { c.lead(1) },
	} {
		// One player of the first table returns at once and watches the other three. The second one's return leaves less than a crowd.
		for _, want := range []struct {
			secondReturns, autoPlay time.Duration
			absent                  int
		}{
			{5 * time.Second, 10 * time.Second, 2},
			{15 * time.Second, 20 * time.Second, 2},
			{time.Hour, 30 * time.Second, 3},
		} {
			t.Run(name+"/"+want.secondReturns.String(), func(t *testing.T) {
				synctest.Test(t, func(t *testing.T) {
					c := newCluster(t, 2, takeTwo)
					defer c.close()
					c.lead(0)
					seatMany(c, crowdSeats/4+1, `{"limit_ms":600000}`)
					fault(c)
					began := time.Now()
					sleepUntil := func(d time.Duration) { time.Sleep(time.Until(began.Add(d))) }
					attach := func(players ...uint64) {
						for _, p := range players {
							c.want(c.call("table.attach", tableID(p/10), p, 1, &wirepb.AttachRequest{}), wirepb.Code_OK)
						}
					}
					sleepUntil(time.Second)
					attach(11, 21, 22, 23)
					if want.secondReturns < want.autoPlay {
						sleepUntil(want.secondReturns)
						attach(12)
					}
					sleepUntil(want.autoPlay - time.Second)
					if n := count[*wirepb.TableEvent_AutoPlay](c, 1101); n != 0 {
						t.Errorf("%d seats went to auto-play before %v", n, want.autoPlay)
					}
					sleepUntil(want.autoPlay + 2*time.Second)
					if n := count[*wirepb.TableEvent_AutoPlay](c, 1101); n != want.absent {
						t.Errorf("%d seats went to auto-play at %v, want %d", n, want.autoPlay, want.absent)
					}
				})
			})
		}
	}
}
