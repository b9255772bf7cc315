package whole

import (
	"context"
	"fmt"
	"sync/atomic"
	"time"

	"teahouse/pkg/client"
	"teahouse/pkg/wire/wirepb"
)

// visitor is a player that stays in the lobby.
type visitor struct {
	*client.Client
	invitations *atomic.Int64 // received
}

// visitors logs in enough players for every node to be the home of one, as a rule. Each is a friend of the next.
func (w *world) visitors() (all []visitor) {
	for range 2 * len(w.nodes) {
		invitations := new(atomic.Int64)
		hooks := client.Hooks{Invited: func(*wirepb.Invited) { invitations.Add(1) }}
		c, err := client.Dial(w.t.Context(), client.Config{Addr: w.front.addr, Dial: w.front.dialer(new(atomic.Int64)), Hooks: hooks})
		w.must(err)
		context.AfterFunc(w.front.life, func() { c.Close() })
		all = append(all, visitor{c, invitations})
	}
	for i, v := range all {
		next := all[(i+1)%len(all)]
		w.must(v.AddFriend(w.t.Context(), next.Player()))
		w.must(next.AddFriend(w.t.Context(), v.Player()))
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

// invitationsArrive checks that each visitor can invite both of its friends.
func invitationsArrive(visitors []visitor, wait time.Duration) error {
	for i, v := range visitors {
		next := visitors[(i+1)%len(visitors)]
		if err := v.invite(next, wait); err != nil {
			return err
		}
		if err := next.invite(v, wait); err != nil {
			return err
		}
	}
	return nil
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
