package queue

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"teahouse/pkg/base/retry"
	"teahouse/pkg/wire/wirepb"
)

// kind is a table type. Only players waiting for the same kind are matched.
type kind struct {
	mode         string
	stake, hands uint32
}

// request returns the join request for this kind.
func (k kind) request() *wirepb.JoinRequest {
	return &wirepb.JoinRequest{Queue: queueName, Mode: k.mode, Stake: k.stake, Hands: k.hands}
}

// ErrNotOffered means that the cluster has no queue that this test can use.
var ErrNotOffered = fmt.Errorf("the cluster has no queue %q with a mode of exactly %d seats and long enough rounds", queueName, seats)

func fourSeats(m *wirepb.ModeInfo) bool {
	return m.Seats == seats && cmp.Or(m.MinSeats, seats) == seats
}

// listEvery is the maximum age of the cluster's cached queue list.
const listEvery = time.Second

// offered picks table kinds for which no other players are waiting. It retries, because the list may still show
// the players of a run that has just ended.
func (b *Bench) offered(ctx context.Context) error {
	var free []kind
	offered := false
	for range 3 {
		list := &wirepb.ListReply{}
		if err := b.players[0].client.Repeat(ctx, "queue.list", 0, &wirepb.ListRequest{}, list); err != nil {
			return fmt.Errorf("cannot list the queues: %w", err)
		}
		free = slices.DeleteFunc(freeKinds(list), func(k kind) bool { return k.hands < b.cfg.MinHands })
		for _, q := range list.Queues {
			offered = offered || q.Name == queueName && slices.ContainsFunc(q.Modes, fourSeats) &&
				slices.ContainsFunc(q.Hands, func(hands uint32) bool { return hands >= b.cfg.MinHands })
		}
		if !offered {
			return ErrNotOffered
		}
		if len(free) >= b.cfg.Queues {
			break
		}
		retry.Sleep(ctx, listEvery)
	}
	if len(free) < b.cfg.Queues {
		return fmt.Errorf("queue %q has %d table types with no waiting players, but %d are needed: lower --queues", queueName, len(free), b.cfg.Queues)
	}
	// Prefer short rounds, because the tables keep playing after the run. Choose at random, so that concurrent runs
	// seldom pick the same kinds.
	slices.SortStableFunc(free, func(a, b kind) int { return cmp.Compare(a.hands, b.hands) })
	free = free[:min(len(free), 2*b.cfg.Queues)]
	rand.Shuffle(len(free), func(i, j int) { free[i], free[j] = free[j], free[i] })
	b.kinds = free[:b.cfg.Queues]
	return nil
}

// freeKinds returns the kinds without waiting players.
func freeKinds(list *wirepb.ListReply) (free []kind) {
	for _, q := range list.Queues {
		if q.Name != queueName {
			continue
		}
		for _, m := range q.Modes {
			if !fourSeats(m) {
				continue
			}
			for _, stake := range q.Stakes {
				for _, hands := range q.Hands {
					if !slices.ContainsFunc(m.Forming, func(f *wirepb.Forming) bool {
						return f.Stake == stake && f.Hands == hands && f.Waiting > 0
					}) {
						free = append(free, kind{m.Name, stake, hands})
					}
				}
			}
		}
	}
	return free
}
