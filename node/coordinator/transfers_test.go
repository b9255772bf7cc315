package coordinator

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"teahouse/node/coordinator/placement"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

// A match leaves a retiring shard. It is frozen only once the target has reserved its table, and a decision that is lost is sent again.
func TestTransferSteps(t *testing.T) {
	const reserveTakes = 500 * time.Millisecond
	var mu sync.Mutex
	var steps []string
	var from, to game.TableID
	var began time.Time
	lost := false
	transfer := func(_ context.Context, shard game.GroupID, m *linkpb.Transfer, done func(*linkpb.TransferReply, error)) {
		mu.Lock()
		defer mu.Unlock()
		step := strings.TrimPrefix(fmt.Sprintf("%T", m.Step), "*linkpb.Transfer_")
		reply := &linkpb.TransferReply{Tables: []uint64{uint64(from)}, Cargo: &linkpb.Cargo{Last: true}}
		if shard != from.Shard() {
			step, reply.Tables = "target:"+step, []uint64{uint64(to)}
		}
		steps = append(steps, fmt.Sprint(step, "@", time.Since(began).Truncate(25*time.Millisecond)))
		if step == "Finish" && !lost {
			lost = true
			done(nil, errTest)
			return
		}
		done(reply, nil)
	}
	matchBubble(t, 1, func(c *Config) {
		create := c.Create
		c.Transfer = transfer
		c.Create = func(ctx context.Context, item *linkpb.CreateTable, done func(*linkpb.CreateTableReply, error)) {
			if item.GetReserves() == nil {
				create(ctx, item, done)
				return
			}
			mu.Lock()
			defer mu.Unlock()
			to = game.TableID(item.Table)
			time.AfterFunc(reserveTakes, func() { create(ctx, item, done) })
		}
	}, func(t *testing.T, cl *cluster) {
		r := cl.nodes[0]
		cl.log.lead(r)
		pass(time.Second)
		p := r.guest(t)
		r.joinMatch(t, p, 1)
		r.joinMatch(t, r.guest(t), 1)
		pass(time.Second)
		from, began = game.TableID(r.matches(t, p).Matches[0].Table), time.Now()
		r.c.Arrange(placement.Step{Retire: uint32(from.Shard())}, r.c.View().Members.GetNumber(), func(*linkpb.Response) {})
		pass(time.Minute)
		const want = "Offer@0s Freeze@500ms Read@500ms target:Load@500ms Finish@500ms target:Finish@500ms Finish@525ms"
		if got := strings.Join(steps, " "); got != want {
			t.Errorf("steps are\n%s, want\n%s", got, want)
		}
		if got := r.matches(t, p).Matches[0].Table; got != uint64(to) || r.c.TransferStats() != (TransferStats{Moved: 1}) {
			t.Errorf("the match is at %d, want %d: %+v", got, to, r.c.TransferStats())
		}
	})
}

// A batch that fails is cancelled, and its shards back off before the next one.
func TestTransferAfterAFailure(t *testing.T) {
	const twoParts = "Offer Freeze Read0 Load Read1 Load Finish Finish"
	for fault, want := range map[string]string{
		"none":             "0s: " + twoParts,
		"nothing sleeps":   "0s: Offer 1s: " + twoParts,
		"the source fails": "0s: Offer Freeze Finish Finish 1s: " + twoParts,
		"the bytes change": "0s: Offer Freeze Read0 Load Read1 Finish Finish 1s: " + twoParts,
	} {
		var mu sync.Mutex
		var steps []string
		var began time.Time
		var from uint64
		var targets []game.TableID
		first := func() bool { return time.Since(began) < sourceRest }
		transfer := func(_ context.Context, _ game.GroupID, m *linkpb.Transfer, done func(*linkpb.TransferReply, error)) {
			mu.Lock()
			defer mu.Unlock()
			step := strings.TrimPrefix(fmt.Sprintf("%T", m.Step), "*linkpb.Transfer_")
			reply, err := &linkpb.TransferReply{Tables: []uint64{from}}, error(nil)
			switch step {
			case "Offer":
				step = fmt.Sprint(time.Since(began).Truncate(time.Second), ": Offer")
				if first() && fault == "nothing sleeps" {
					reply.Tables = nil
				}
			case "Freeze":
				if first() && fault == "the source fails" {
					err = errTest
				}
			case "Read":
				step, reply.Cargo = fmt.Sprint(step, m.GetRead()), &linkpb.Cargo{Data: []byte{0}, Last: m.GetRead() == 1}
				if first() && fault == "the bytes change" {
					reply.Cargo.Sum = m.GetRead()
				}
			case "Load":
				reply.Tables = []uint64{uint64(targets[len(targets)-1]), 1} // one more than the source has sent
			}
			steps = append(steps, step)
			done(reply, err)
		}
		studioBubble(t, func(_ *studio, c *Config) {
			create := c.Create
			c.Transfer = transfer
			c.Create = func(ctx context.Context, item *linkpb.CreateTable, done func(*linkpb.CreateTableReply, error)) {
				mu.Lock()
				defer mu.Unlock()
				if item.Reserves != nil {
					targets = append(targets, game.TableID(item.Table))
				}
				create(ctx, item, done)
			}
		}, func(t *testing.T, s *studio) {
			id := s.open(&linkpb.OpenTable{Key: "k", Correspondence: true}, accepted, s.guest(t).Player, 0)
			from, began = uint64(id), time.Now()
			s.retire(id.Shard())
			pass(time.Minute)
			if got := strings.Join(steps, " "); got != want {
				t.Errorf("%s: the steps are\n%s, want\n%s", fault, got, want)
			}
			last := targets[len(targets)-1]
			if table, _ := s.c.MatchTable(id); table != last || len(targets) > 1 && last.Shard() == targets[0].Shard() {
				t.Errorf("%s: the match is at %v after the reservations %v", fault, table, targets)
			}
		})
	}
}

func (s *studio) retire(shard game.GroupID) {
	s.c.Arrange(placement.Step{Retire: uint32(shard)}, s.c.View().Members.GetNumber(), func(*linkpb.Response) {})
}

// A match can be transferred only while it is idle. An operator's command must not wait forever for one that never is.
func TestMatchThatCannotMoveStopsCounting(t *testing.T) {
	studioBubble(t, func(_ *studio, c *Config) {
		c.Transfer = func(_ context.Context, _ game.GroupID, _ *linkpb.Transfer, done func(*linkpb.TransferReply, error)) {
			done(new(linkpb.TransferReply), nil)
		}
	}, func(t *testing.T, s *studio) {
		s.retire(s.open(&linkpb.OpenTable{Key: "k", Correspondence: true}, accepted, s.guest(t).Player, 0).Shard())
		for _, want := range []int{1, 0} {
			if pass(exhaustedAfter - time.Second); s.c.TransfersLeft() != want {
				t.Errorf("%d matches are left, want %d", s.c.TransfersLeft(), want)
			}
		}
	})
}
