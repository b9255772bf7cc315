package shard

import (
	"context"
	"errors"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/typed"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// outboxes records what a shard tells the database, the coordinator and the players about arrivals and departures.
type outboxes struct {
	*fakeResults
	stays   []store.StayEvent
	rounds  []store.VoidedRound
	freed   []*linkpb.TableEnded
	notices map[game.PlayerID]*wirepb.Notice
	down    bool // the coordinator is unreachable
	noStays bool // the database refuses arrivals and departures
}

func (o *outboxes) locked(f func()) {
	o.mu.Lock()
	defer o.mu.Unlock()
	f()
}

func (o *outboxes) RecordStays(_ context.Context, _ string, events []store.StayEvent) (err error) {
	o.locked(func() {
		if o.noStays {
			err = errors.New("a lock has timed out")
			return
		}
		for _, e := range events {
			if err = o.err; err == nil && !slices.Contains(o.stays, e) {
				o.stays = append(o.stays, e)
			}
		}
	})
	return err
}

func (o *outboxes) VoidRound(_ context.Context, r store.VoidedRound) error {
	o.locked(func() { o.rounds = append(o.rounds, r) })
	return nil
}

func (o *outboxes) ended(_ context.Context, e *linkpb.TableEnded) (err error) {
	o.locked(func() {
		if o.down {
			err = errors.New("no coordinator")
		} else {
			o.freed = append(o.freed, e)
		}
	})
	return err
}

func openCluster(t *testing.T, games ...game.Game) (*cluster, *outboxes) {
	o := &outboxes{notices: make(map[game.PlayerID]*wirepb.Notice)}
	c := newCluster(t, 2, func(cfg *Config) {
		o.fakeResults = cfg.Results.(*fakeResults)
		cfg.Results, cfg.Inventories, cfg.Ended = o, o, o.ended
		cfg.Tell = func(p game.PlayerID, n *wirepb.Notice) { o.locked(func() { o.notices[p] = n }) }
		for _, g := range games {
			cfg.Games[g.Name()] = g
		}
	})
	c.lead(0)
	time.Sleep(time.Second)
	return c, o
}

// openTable creates table 1, whose players have their ids as tickets.
func openTable(players ...uint64) *linkpb.CreateTable {
	m := createTable(1, "slow", ``, game.MaxRoundHands, players...)
	m.Open, m.Unrated = &linkpb.OpenSeats{Chairs: 4, Bots: 4}, true
	for _, s := range m.Seats {
		s.Ticket = s.Player
	}
	return m
}

func arrival(seq, player, ticket uint64) *linkpb.CreateTable {
	return &linkpb.CreateTable{Table: uint64(tableID(seq)), Arrival: &linkpb.Arrival{
		Table: uint64(tableID(1)), Seats: []*linkpb.Seat{{Player: player, Ticket: ticket}},
	}}
}

func (c *cluster) attachTo1(player uint64, want game.Code) {
	c.t.Helper()
	c.want(c.call("table.attach", tableID(1), player, 1, &wirepb.AttachRequest{}), want)
}

func TestRaceForTheLastChair(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, o := openCluster(t)
		defer c.close()
		c.create(openTable(11, 12, 13), false)
		c.attachTo1(14, wirepb.Code_NOT_SEATED)
		c.want(c.call("cluster.create", 0, 0, 0, arrival(3, 15, 15)), wirepb.Code_NUMBER_GAP)
		c.mu.Lock()
		c.fates = []fate{late} // the leader does not learn the outcome
		c.mu.Unlock()
		first, second := c.send(0, "cluster.create", 0, 0, 0, arrival(2, 14, 14)), c.send(0, "cluster.create", 0, 0, 0, arrival(3, 15, 15))
		<-first
		<-second
		c.lead(1)
		time.Sleep(time.Second)
		c.create(arrival(2, 14, 14), false)
		c.create(arrival(3, 15, 15), true)
		c.attachTo1(14, wirepb.Code_OK)
		c.attachTo1(15, wirepb.Code_NOT_SEATED)

		c.want(c.call("table.leave", tableID(1), 11, 1, &wirepb.LeaveRequest{}), wirepb.Code_OK)
		c.create(arrival(3, 15, 15), true) // refused, although a chair is free now
		withdrawn := arrival(2, 14, 14)
		withdrawn.Withdrawn = true
		c.create(withdrawn, true)
		c.create(arrival(4, 14, 24), false)
		c.create(withdrawn, true)
		time.Sleep(time.Second)
		if seats := c.shards[1].Live(1)[0].Seats; !slices.ContainsFunc(seats, func(s *linkpb.LiveSeat) bool { return s.Player == 14 }) {
			t.Errorf("the table has %v", seats)
		}
		o.locked(func() {
			if len(o.stays) != 7 {
				t.Errorf("the webhooks are %+v, want 5 arrivals and 2 departures", o.stays)
			}
		})
		c.equal()
	})
}

func TestOpenTablePlaysAcrossLeadersAndCloses(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, o := openCluster(t)
		defer c.close()
		c.create(openTable(), false)
		for i := range uint64(6) {
			c.create(arrival(2+i, 11+i%3, 100+i), false)
			c.attachTo1(11+i%3, wirepb.Code_OK)
			time.Sleep(5 * time.Second)
			c.lead(int(i+1) % 2)
			time.Sleep(time.Second)
			if i > 0 {
				c.want(c.call("table.leave", tableID(1), 11+(i-1)%3, 1, &wirepb.LeaveRequest{}), wirepb.Code_OK)
			}
		}
		o.fail(errors.New("no database"))
		c.want(c.call(link.MethodForfeit, tableID(1), 0, 0, &linkpb.Forfeit{Closes: true}), wirepb.Code_OK)
		var reply linkpb.CreateTableReply
		if err := proto.Unmarshal(c.call("cluster.create", 0, 0, 0, arrival(8, 20, 200)).Payload, &reply); err != nil || !reply.Refused || !reply.Permanent {
			t.Errorf("an arrival at a closing table gets %v, %v", &reply, err)
		}
		time.Sleep(time.Minute)
		o.fail(nil)
		time.Sleep(10 * time.Minute)
		c.create(arrival(9, 20, 201), true)
		won := make(map[game.PlayerID]int64)
		for _, r := range o.all() {
			for seat, p := range r.Players {
				won[p] += r.Scores[seat]
			}
		}
		o.locked(func() {
			for _, e := range o.stays {
				won[e.Player] -= e.Stay.Score
			}
			last := o.freed[len(o.freed)-1]
			if len(o.settled) < 2 || len(o.stays) != 12 || won[11] != 0 || won[12] != 0 || won[13] != 0 {
				t.Errorf("%d hands, the webhooks %+v, and unreported scores %v", len(o.settled), o.stays, won)
			}
			if len(o.rounds) != 1 || o.rounds[0].Closed == nil || last.Continues || !slices.Equal(last.Tickets, []uint64{105}) {
				t.Errorf("the database gets %+v, and the coordinator %v", o.rounds, last)
			}
		})
		if n := c.shards[0].Status().Tables; n != 0 {
			t.Errorf("%d tables are left", n)
		}
	})
}

func TestHandSettlesAfterItsArrivals(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, o := openCluster(t)
		defer c.close()
		o.locked(func() { o.noStays = true })
		c.create(openTable(11), false)
		c.attachTo1(11, wirepb.Code_OK)
		time.Sleep(time.Minute)
		if waiting, settled := c.shards[0].Status().Unsettled, len(o.all()); waiting == 0 || settled != 0 {
			t.Errorf("without the arrival, %d hands wait and %d are settled", waiting, settled)
		}
		o.locked(func() { o.noStays = false })
		time.Sleep(time.Minute)
		if len(o.all()) == 0 {
			t.Error("no hand is settled after the arrival")
		}
	})
}

func TestFinishedPlayerIsFreedAndGetsTheResult(t *testing.T) {
	knockout := typed.New(typed.Game[int, int, struct{}]{
		Name: "knockout", MinSeats: 3, Scoring: game.Ranks, Limit: time.Minute,
		Setup:    func(typed.Table) int { return 1 },
		Active:   func(out *int, seat int) bool { return seat == *out },
		Moves:    func(*int, int) []int { return []int{1} },
		Move:     func(_ typed.Table, out *int, _, _ int) error { *out++; return nil },
		View:     func(*int, int) struct{} { return struct{}{} },
		Result:   func(out *int) ([]int64, bool) { return []int64{3, 2, 1}, *out == 2 },
		Finished: func(out *int, seat int) bool { return seat < *out },
	})
	synctest.Test(t, func(t *testing.T) {
		c, o := openCluster(t, knockout)
		defer c.close()
		spec := createTable(1, "bench", ``, 1, 11, 12, 13)
		spec.Game = "knockout"
		c.create(spec, false)
		for _, s := range spec.Seats {
			c.attachTo1(s.Player, wirepb.Code_OK)
		}
		leave := func() *linkpb.Response { return c.call("table.leave", tableID(1), 11, 1, &wirepb.LeaveRequest{}) }
		o.locked(func() { o.down = true })
		c.want(leave(), wirepb.Code_BUSY)
		held := c.send(0, "table.leave", tableID(1), 11, 1, &wirepb.LeaveRequest{})
		time.Sleep(time.Second)
		c.lead(1)
		c.want(<-held, wirepb.Code_NOT_LEADER)
		time.Sleep(10 * time.Millisecond)
		o.locked(func() { o.down = false })
		c.want(leave(), wirepb.Code_OK)
		o.locked(func() {
			if len(o.freed) != 1 || o.freed[0].Players[0] != 11 || o.freed[0].Abandoned != nil {
				t.Errorf("before the reply, the coordinator has got %v", o.freed)
			}
		})
		time.Sleep(5 * time.Minute)
		o.locked(func() {
			if r := o.notices[11].GetRoundResult(); len(o.notices) != 1 || !slices.Equal(r.GetPlaces(), []uint32{3, 2, 1}) {
				t.Errorf("the notices are %v", o.notices)
			}
		})
	})
}

func TestQueueAvoidsTableOfReloadedScript(t *testing.T) {
	for _, tc := range []struct {
		queue            string
		backend, refused bool
	}{{"bench", false, true}, {"bench", true, false}, {"private", false, false}} {
		synctest.Test(t, func(t *testing.T) {
			w := newTally(1)
			c := scriptCluster(t, w)
			defer c.close()
			save := func(build string) {
				d := *w.Describe()
				d.Build = build
				w.d.Store(&d)
			}
			save("first")
			m := openTable()
			m.Queue, m.Open = tc.queue, &linkpb.OpenSeats{Chairs: 2, MinSeats: 2, CloseAfterMs: 60_000}
			c.create(m, false)
			c.create(arrival(2, 11, 11), false)
			save("second")
			late := arrival(3, 12, 12)
			late.Arrival.Fresh = tc.backend
			reply := c.createReply(c.call("cluster.create", 0, 0, 0, late))
			if reply.GetRefused() != tc.refused || reply.GetPermanent() != tc.refused {
				t.Errorf("%+v: the arrival gets %v", tc, reply)
			}
			c.attachTo1(11, wirepb.Code_OK)
		})
	}
}
