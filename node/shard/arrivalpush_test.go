package shard

import (
	"slices"
	"testing"
	"testing/synctest"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/wire/wirepb"
)

// The table applies an arrival and its withdrawal as commands that the shard derives from a logged one.
func TestSeatedPlayerSeesArrivalsAndWithdrawals(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, _ := openCluster(t)
		defer c.close()
		c.create(openTable(11, 12), false)
		c.attachTo1(11, wirepb.Code_OK)
		c.attachTo1(12, wirepb.Code_OK)

		// shown returns the bystanders in the last Seating that player 11 has received.
		shown := func() (players []uint64) {
			synctest.Wait()
			c.pushMu.Lock()
			defer c.pushMu.Unlock()
			for _, p := range c.pushes[11*100+1] {
				var e wirepb.TableEvent
				if p.Kind != wirepb.Push_EVENT || proto.Unmarshal(p.Payload, &e) != nil || e.GetSeating() == nil {
					continue
				}
				players = nil
				for _, b := range e.GetSeating().GetBystanders() {
					players = append(players, b.GetInfo().GetPlayer())
				}
			}
			return players
		}

		newcomer := arrival(2, 14, 14)
		c.create(newcomer, false)
		if got := shown(); !slices.Equal(got, []uint64{14}) {
			t.Fatalf("after the arrival, the player sees the bystanders %v", got)
		}
		newcomer.Withdrawn = true
		c.create(newcomer, true)
		if got := shown(); got != nil {
			t.Errorf("after the withdrawal, the player sees the bystanders %v", got)
		}
	})
}
