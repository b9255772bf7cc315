package raftgroup

import (
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/base/phase"
)

func TestConvoyWaitsOnlyForWritesThatAreDue(t *testing.T) {
	for name, test := range map[string]struct {
		due, comes, want time.Duration // relative to the start of the wait; comes 0 = never
	}{
		"on its way":   {0, gatherWithin / 4, gatherWithin / 4},
		"stuck":        {0, 0, gatherWithin},
		"a bit late":   {-lateAfter + 1, 0, gatherWithin},
		"given up":     {-lateAfter, 0, 0},
		"a later tick": {1, 0, 0},
	} {
		synctest.Test(t, func(t *testing.T) {
			var c convoy
			began := time.Now()
			c.expect(1, began)
			c.expect(2, began.Add(test.due))
			if test.comes > 0 {
				c.expect(3, began)
				time.AfterFunc(test.comes/2, func() { c.excuse(3) })
				time.AfterFunc(test.comes, func() { c.expect(2, began.Add(time.Second)) })
			}
			if c.gather(1); time.Since(began) != test.want {
				t.Errorf("%s: waited %v, want %v", name, time.Since(began), test.want)
			}
		})
	}
}

func TestConvoyAwaitsLeadersThatCameOnTheLastTick(t *testing.T) {
	const interval = DefaultCommitInterval
	for since, want := range map[time.Duration]bool{time.Millisecond: false, interval: true, 2 * interval: false} {
		synctest.Test(t, func(t *testing.T) {
			var c convoy
			c.follow(1)
			if time.Sleep(since); c.awaitsLeaders(interval) != want {
				t.Errorf("%v after a follower's write: %v", since, !want)
			}
		})
	}
}

// Every node leads two groups, which propose at different moments of each tick. A node still syncs once per tick.
func TestOneSyncPerTick(t *testing.T) {
	const ticks = 100
	simulated(t, 1, withGroupCommit, func(t *testing.T, c *cluster, nodes []*node) {
		for i, nd := range nodes {
			c.startLedBy(nd, GroupID(10+2*i), GroupID(11+2*i))
			nd.syncsTake(300 * time.Microsecond)
		}
		run := func() {
			var groups sync.WaitGroup
			for i := range 2 * len(nodes) {
				groups.Go(func() {
					host, id := nodes[i/2].host, GroupID(10+i)
					for range ticks {
						for table := range uint64(busySources) {
							host.Pacer().Note(id, table, time.Now())
						}
						host.Pacer().Expect(id, host.Pacer().Tick(time.Now()))
						<-phase.Next(DefaultCommitInterval)
						time.Sleep(time.Duration(i) * 100 * time.Microsecond)
						if _, err := nodes[i/2].group(id).Propose([]byte("moves")).Wait(t.Context()); err != nil {
							t.Error(err)
						}
					}
				})
			}
			groups.Wait()
		}
		run() // until each leader has chosen its fast follower
		before := nodes[0].host.Counters()
		run()
		after := nodes[0].host.Counters()
		if syncs := after.Syncs - before.Syncs; syncs < ticks || syncs > ticks*5/4 {
			t.Errorf("%d syncs in %d ticks", syncs, ticks)
		}
	})
}
