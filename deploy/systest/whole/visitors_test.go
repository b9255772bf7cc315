package whole

import (
	"context"
	"fmt"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"teahouse/node/host"
	"teahouse/pkg/client"
	"teahouse/pkg/wire/wirepb"
)

// visitor is a player that stays in the lobby.
type visitor struct {
	*client.Client
	invitations *atomic.Int64 // received
}

// visitors logs in enough players for every node to be the home of one, as a rule.
func (w *world) visitors() (all []visitor) {
	for range 2 * len(w.nodes) {
		invitations := new(atomic.Int64)
		hooks := client.Hooks{Invited: func(*wirepb.Invited) { invitations.Add(1) }}
		c, err := client.Dial(w.t.Context(), client.Config{Addr: w.front.addr, Dial: w.front.dialer(new(atomic.Int64)), Hooks: hooks})
		w.must(err)
		context.AfterFunc(w.front.life, func() { c.Close() })
		all = append(all, visitor{c, invitations})
	}
	return all
}

// serves checks that no visitor's session has ended, and that a call which needs the home node and its database is answered in time.
func serves(visitors []visitor, wait time.Duration) error {
	for _, c := range visitors {
		if err := c.Err(); err != nil {
			return fmt.Errorf("a session has ended: %w", err)
		}
		if wait == 0 {
			continue
		}
		ctx, cancel := context.WithTimeout(context.Background(), wait)
		err := c.Repeat(ctx, wirepb.MethodAccountHands, 0, new(wirepb.HandsRequest), nil)
		cancel()
		if err != nil {
			return fmt.Errorf("a player's call has failed: %w", err)
		}
	}
	return nil
}

func TestInvitationsCrossABrokenLink(t *testing.T) {
	slow(t)
	simulate(t, 1, 3, 1, func(*host.Config) {}, func(w *world) {
		w.front.balance(balancers[0], w.gatewayAddresses())
		visitors := w.visitors()
		leader := w.leaders()[0].node
		others := slices.DeleteFunc(slices.Clone(w.nodes), func(name string) bool { return name == leader })
		defer cut(others[:1], both, others[1:], silent).begin(w)()
		time.Sleep(settleWithin)
		for i, v := range visitors {
			for _, friend := range visitors[:i] {
				w.must(v.AddFriend(w.t.Context(), friend.Player()))
				w.must(friend.AddFriend(w.t.Context(), v.Player()))
				w.must(v.invite(friend, answerWithin))
			}
		}
	})
}

func (v visitor) invite(friend visitor, wait time.Duration) error {
	ctx, cancel := context.WithTimeout(context.Background(), wait)
	defer cancel()
	before := friend.invitations.Load()
	err := v.Repeat(ctx, wirepb.MethodFriendInvite, 0, &wirepb.InviteRequest{Player: uint64(friend.Player()), Room: 1}, nil)
	for err == nil && friend.invitations.Load() == before {
		time.Sleep(10 * time.Millisecond)
		err = ctx.Err()
	}
	if err != nil {
		return fmt.Errorf("an invitation has not arrived: %w", err)
	}
	return nil
}
