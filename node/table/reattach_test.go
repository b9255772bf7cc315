package table_test

import (
	"testing"
	"time"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/wire/wirepb"
)

// Most attaches of an attached seat are not in the hand's record. These tests check that a replay does not miss them.

func TestReplayAfterAnUnrecordedEpoch(t *testing.T) {
	for name, c := range map[string]struct {
		epoch    uint64
		wantAuto bool
	}{"the same session": {2, true}, "a new session": {3, false}} {
		t.Run(name, func(t *testing.T) {
			turn := asks(10*time.Second, 0)
			g := staged{stages: []stage{turn, asks(time.Minute, 1), turn}}
			p := modern(t, g, 2, 0, 1, &tablepb.Rounds{TracksPresence: true, Leavers: true}, &tablepb.Clock{TimeCredit: true, AutoAfter: 1})
			p.apply(attachCommand(1, 2, uint64(len(p.events[0]))))
			p.wait(10_000)
			p.displace(0, 0)
			p.apply(attachCommand(1, c.epoch, uint64(len(p.events[0]))))
			if got := newest(p, 1, (*wirepb.TableEvent).GetAutoPlay); got == nil || got.GetOn() != c.wantAuto {
				t.Errorf("the opponent was last told %v", got)
			}
			p.replays()
		})
	}
}

// A player who has resigned stays attached until released, and can then interrupt a desertion by attaching again.
func TestReplayAfterAnInterruptedDesertion(t *testing.T) {
	g := staged{stages: []stage{asks(day, 0), asks(day, 1)}}
	p := declare(t, g, 3, &tablepb.Clock{}, func(c *tablepb.Create) { c.Timing.Rounds = &tablepb.Rounds{Leavers: true} })
	p.resign(2)
	p.apply(detachCommand(0, 0))
	p.apply(detachCommand(1, 0))
	desert := func() {
		p.now += 120_000
		p.expire(&tablepb.Deadline{Deserted: true})
		if !p.table.Deserted() {
			t.Fatal("the table is not deserted")
		}
	}
	desert()
	p.apply(attachCommand(3, 1, uint64(len(p.events[2]))))
	desert()
	p.comeBack(0)
	p.move(0, 1, 0)
	p.replays()
}
