package queue

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"teahouse/bench/audit/history"
	"teahouse/pkg/base/retry"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// binding is a player's final state.
type binding struct {
	ticket uint64
	table  game.TableID
}

// settle reads all bindings from the coordinator until they are stable and no queue holds enough players
// for a table. It returns the number of players still in such queues if ctx is done first.
func (b *Bench) settle(ctx context.Context) (stuck int, err error) {
	var before []binding
	for {
		now := make([]binding, len(b.players))
		if err := b.each(func(p *player) error {
			o := p.read(ctx)
			now[p.index] = binding{o.Got, o.Table}
			if o.Code != wirepb.Code_OK || o.Return == history.Open {
				return fmt.Errorf("cannot audit tickets: the cluster did not report whether player %d is queued or seated (%v)", p.id, o)
			}
			return nil
		}); err != nil {
			return 0, errors.Join(err, ctx.Err())
		}
		stuck = b.stuck(now)
		if stuck == 0 && slices.Equal(before, now) {
			return 0, nil
		}
		before = now
		retry.Sleep(ctx, settleEvery)
		if ctx.Err() != nil {
			return stuck, nil
		}
	}
}

// settleEvery is the pause between two reads of all bindings.
const settleEvery = 100 * time.Millisecond

// stuck counts the tickets in queues that hold enough players for a table.
func (b *Bench) stuck(now []binding) (n int) {
	waiting := make(map[string]int)
	for i, p := range b.players {
		if now[i].ticket != 0 {
			waiting[p.queueOf(now[i].ticket)]++
		}
	}
	for _, k := range waiting {
		if k >= seats {
			n += k
		}
	}
	return n
}

// queueOf returns the queue of the join that obtained a ticket, or else that of the player's last join.
func (p *player) queueOf(ticket uint64) (queue string) {
	for _, o := range p.history() {
		if o.Kind == history.Join {
			queue = o.Queue
			if o.Got == ticket && o.Code == wirepb.Code_OK {
				break
			}
		}
	}
	return queue
}

// over returns the finished tables of each player without a table, from the player's settled hands.
func (b *Bench) over(ctx context.Context) (map[game.PlayerID][]game.TableID, error) {
	lists := make([][]game.TableID, len(b.players))
	err := b.each(func(p *player) error {
		ops := p.history()
		if ops[len(ops)-1].Table != 0 {
			return nil // still seated: assume no finished table; if there was an earlier one, the audit reports a violation
		}
		reply := &wirepb.HandsReply{}
		if err := p.client.Repeat(ctx, "account.hands", 0, &wirepb.HandsRequest{Limit: 100}, reply); err != nil {
			return fmt.Errorf("cannot read the hands of player %d: %w", p.id, err)
		}
		for _, line := range reply.Hands {
			lists[p.index] = append(lists[p.index], game.TableID(line.Table))
		}
		return nil
	})
	over := make(map[game.PlayerID][]game.TableID)
	for i, p := range b.players {
		if len(lists[i]) > 0 {
			over[p.id] = lists[i]
		}
	}
	return over, err
}

// leave cancels the remaining tickets, so that none outlives the run.
func (b *Bench) leave(ctx context.Context) {
	b.each(func(p *player) error {
		if o := p.read(ctx); o.Got != 0 {
			p.cancel(ctx, o.Got)
		}
		return nil
	})
}
