package coordinator

import (
	"context"
	"fmt"
	"slices"
	"time"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// longestNotice limits how far ahead a maintenance can be planned, in seconds.
const longestNotice = 7 * 24 * 3600

// maintenance shows, plans or ends a maintenance for an operator.
func (c call) maintenance() error {
	m := &linkpb.Maintain{}
	err := decode(c.req, m)
	contradictory := m.InS != nil && m.GetEnd()
	answer := func(r *linkpb.Response) {
		if r.GetCode() == wirepb.Code_OK {
			r = encoded(c.maintained())
		}
		c.reply(r)
	}
	switch {
	case err != nil || contradictory || m.GetInS() > longestNotice || len(m.GetTesters()) > state.MaxTesters:
		c.reply(&linkpb.Response{Code: wirepb.Code_BAD_REQUEST, Detail: "the time must be within a week, with at most 1000 testers"})
	case m.InS != nil || m.GetEnd():
		plan := &coordpb.Maintenance{}
		if !m.GetEnd() {
			plan.FromUnixMs, plan.Testers = c.cfg.Now().UnixMilli()+int64(m.GetInS())*1000, m.GetTesters()
			if before := c.maintained(); before.GetBegun() && m.GetInS() == 0 { // only the testers change, and no table starts meanwhile
				plan.FromUnixMs, plan.Begun = before.GetFromUnixMs(), true
			}
		}
		before := c.maintained().GetTesters()
		added := slices.DeleteFunc(slices.Clone(plan.Testers), func(id uint64) bool { return slices.Contains(before, id) })
		c.withPlayers(added, c.reply, func([]string) {
			c.put(request{command: &coordpb.Command{Body: &coordpb.Command_Maintenance{Maintenance: plan}}, reply: answer})
		})
	default:
		c.whenCurrent(func() { answer(&linkpb.Response{}) }, c.reply)
	}
	return nil
}

func (c *Coordinator) maintained() *linkpb.MaintainReply {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.state.Maintenance()
}

// place gives one ticket to players that a backend has brought together.
func (c call) place() error {
	m, reply := &linkpb.Place{}, c.reply
	if err := decode(c.req, m); err != nil || len(m.GetPlayers()) == 0 || len(m.GetPlayers()) > game.MaxSeats || m.GetQueue() == "" ||
		len(m.GetQueue()) > state.MaxQueueName || len(m.GetMode()) > state.MaxQueueName {
		reply(&linkpb.Response{Code: wirepb.Code_BAD_REQUEST, Detail: fmt.Sprintf("a queue and 1 to %d players are required", game.MaxSeats)})
		return nil
	}
	random, err := c.random()
	if err != nil {
		return err
	}
	together := &coordpb.PlaceTogether{
		Players: m.GetPlayers(), Random: random,
		Play: &coordpb.RoomPlay{Queue: m.GetQueue(), Mode: m.GetMode(), Stake: m.GetStake(), Hands: m.GetHands()},
	}
	c.withPlayers(together.Players, reply, func(names []string) {
		together.Names = names
		c.placeTogether(together, reply)
	})
	return nil
}

// withPlayers refuses an operator's request that names an unknown player. Otherwise it calls proceed, with all names if the
// coordinator has forgotten a player.
func (c *Coordinator) withPlayers(players []uint64, reply func(*linkpb.Response), proceed func(names []string)) {
	if !c.leads() || !slices.ContainsFunc(players, func(id uint64) bool { return c.Who(game.PlayerID(id)).Name == "" }) {
		proceed(nil) // a follower's proposal is refused
		return
	}
	go func() { // the goroutine ends within recallWithin
		ctx, cancel := context.WithTimeout(context.Background(), recallWithin)
		defer cancel()
		names, err := c.namesToRecall(ctx, players)
		unknown := slices.Index(names, "")
		switch {
		case err != nil:
			reply(refusalOr(wirepb.Code_UNAVAILABLE, err))
		case unknown >= 0:
			reply(&linkpb.Response{Code: wirepb.Code_NOT_FOUND, Detail: fmt.Sprint("no player has the ID ", players[unknown])})
		default:
			proceed(names)
		}
	}()
}

// recallWithin limits how long a request waits for the names of forgotten players.
const recallWithin = 2 * time.Second

func (c *Coordinator) placeTogether(together *coordpb.PlaceTogether, reply func(*linkpb.Response)) {
	command := &coordpb.Command{Body: &coordpb.Command_Place{Place: together}}
	c.purses(c.start(command), func(purses []*coordpb.Purse, busy bool) {
		if busy {
			reply(&linkpb.Response{Code: wirepb.Code_BUSY, Detail: "too many players are joining; retry shortly"})
			return
		}
		together.Purses = purses
		c.put(request{command: command, encode: (*Coordinator).placeReply, reply: reply})
	})
}
