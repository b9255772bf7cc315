package load

import (
	"log/slog"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
)

// sessions is a fake Sessions whose clients leave when the test says so.
type sessions struct {
	count, moving int
	stops         int
}

func (s *sessions) Len() int { return s.count }

func (s *sessions) ShedCounting(more, room int, _ time.Duration) (asked, moving int) {
	asked = max(0, min(more, room-s.moving))
	s.moving += asked
	return asked, s.moving
}

func (s *sessions) StopShedding() {
	s.moving = 0
	s.stops++
}

func TestRebalance(t *testing.T) {
	order := func(round uint64, share, quota uint32) *linkpb.RebalanceOrder {
		return &linkpb.RebalanceOrder{Round: round, Share: share, Quota: quota}
	}
	synctest.Test(t, func(t *testing.T) {
		hub := new(sessions)
		r := &Rebalance{Sessions: hub, Delay: time.Second, Logger: slog.New(slog.DiscardHandler)}
		for _, step := range []struct {
			what          string
			order         *linkpb.RebalanceOrder
			clients, left int
			waiting       uint32
			enough        bool
			asked, moving uint32
			stops         int
		}{
			{what: "no order", clients: 2000},
			{what: "the balancer gets time", order: order(1, 1000, 16), clients: 2000, enough: true},
			{what: "still", order: order(1, 1000, 16), clients: 2000, enough: true},
			{what: "the trial", order: order(1, 1000, 16), clients: 2000, enough: true, asked: 16, moving: 16},
			{what: "its clients come back", order: order(1, 1000, 16), clients: 2000, left: 16, enough: true, asked: 16},
			{what: "the drain's pace", order: order(1, 1000, 1000), clients: 2000, enough: true, asked: 266, moving: 250},
			{what: "logins wait", order: order(1, 1000, 1000), clients: 2000, waiting: 200, enough: true, asked: 316, moving: 300},
			{what: "others have left", order: order(1, 1000, 1000), clients: 1310, enough: true, asked: 326, moving: 310},
			{what: "below its share", order: order(1, 1000, 1000), clients: 900, left: 10, enough: true, asked: 326, moving: 300},
			{what: "a new round, as a receiver", order: order(2, 1000, 0), clients: 999, stops: 1},
			{what: "it has its share", order: order(2, 1000, 0), clients: 1000, enough: true, stops: 1},
			{what: "a receiver moves no client", order: order(2, 1000, 0), clients: 1100, enough: true, stops: 1},
			{what: "the end cancels no drain", clients: 1100, stops: 1},
			{what: "a third round", order: order(3, 10, 5), clients: 20, enough: true, stops: 1},
			{what: "its delay", order: order(3, 10, 5), clients: 20, enough: true, stops: 1},
			{what: "its moves", order: order(3, 10, 5), clients: 20, enough: true, asked: 5, moving: 5, stops: 1},
			{what: "an early end disconnects no client", clients: 20, asked: 5, stops: 2},
		} {
			hub.count = step.clients
			hub.moving -= step.left
			r.Advise(&linkpb.LoadReply{Rebalance: step.order, Room: 9999, Waiting: step.waiting})
			got := r.Progress()
			if r.HasEnough() != step.enough || got.Asked != step.asked || got.Moving != step.moving || hub.stops != step.stops {
				t.Errorf("%s: enough %v, %v, %d stops", step.what, r.HasEnough(), got, hub.stops)
			}
			time.Sleep(500 * time.Millisecond)
		}

		r.Advise(&linkpb.LoadReply{Rebalance: order(4, 10, 5)})
		time.Sleep(orderLifetime)
		if r.HasEnough() {
			t.Error("without a leader, the gateway still fails /acceptz")
		}
	})
}
