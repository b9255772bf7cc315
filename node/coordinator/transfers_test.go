package coordinator

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"teahouse/node/placement"
	"teahouse/pkg/game"
	"teahouse/pkg/link/linkpb"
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
