package coordinator

import (
	"slices"
	"sync"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Blocks between players are stored in the database. The leader looks them up for each challenge, rematch and listed room, and
// learns of a new block through cluster.block. If a lookup fails, rooms and links keep working by the last known blocks, which
// Config.Challenges returns with the error.

var errBlocksUnknown = game.Errorf(wirepb.Code_UNAVAILABLE, "the database is needed to check blocks and does not answer; retry later")

// maxRecentBlocks limits the blocks that recentBlocks keeps. It is far more than can arrive during one database lookup.
const maxRecentBlocks = 1024

// recentBlocks closes the gap between a database lookup and the log entry that depends on it. A block that arrives in between is
// missing from the lookup, and precedes the entry in the log, so it would otherwise have no effect on that entry.
type recentBlocks struct {
	mu    sync.Mutex
	count int
	last  []*coordpb.Block // the most recent blocks, oldest first
}

func (b *recentBlocks) add(block *coordpb.Block) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.count++
	b.last = append(b.last[max(0, len(b.last)+1-maxRecentBlocks):], block)
}

// mark returns the number of blocks so far. Take it before a lookup.
func (b *recentBlocks) mark() int {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.count
}

// putAfterLookup adds to parties the blocks between them and the caller that have arrived since mark. It then queues the request
// that build returns. Any later block follows that request in the log.
func (c call) putAfterLookup(mark int, parties []*coordpb.ChallengeParty, build func() request) {
	b, caller := &c.blocks, c.req.GetPlayer()
	b.mu.Lock()
	for _, block := range b.last[max(0, len(b.last)-(b.count-mark)):] {
		for _, party := range parties {
			party.Blocks = party.Blocks || block.Player == party.Player && block.Other == caller
			party.Blocked = party.Blocked || block.Player == caller && block.Other == party.Player
		}
	}
	r := build()
	code := c.runtime.Put(r)
	b.mu.Unlock()
	if code != wirepb.Code_OK {
		r.refuse(code)
	}
}

// readBlock reads cluster.block.
func (c call) readBlock(m *linkpb.Block) (*coordpb.Command, error) {
	if m.GetOther() == 0 || m.GetOther() == c.req.GetPlayer() {
		return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "want another player")
	}
	block := &coordpb.Block{Player: c.req.GetPlayer(), Other: m.GetOther(), UnixMs: c.unixMs()}
	c.blocks.add(block)
	return &coordpb.Command{Body: &coordpb.Command_Block{Block: block}}, nil
}

// putRematch queues room.rematch, and adds the players that have blocked the caller or that the caller has blocked: those of the last
// table, and the members of a listed room.
func (c call) putRematch(r request) {
	act := r.command.GetRoom()
	id, table := game.PlayerID(act.Player), game.TableID(act.GetRematch())
	c.mu.Lock()
	others := c.state.RematchPlayers(id, table)
	for _, member := range c.state.RematchStrangers(id, table) {
		if !slices.Contains(others, member) {
			others = append(others, member)
		}
	}
	c.mu.Unlock()
	c.putWithAvoids(r, others)
}

// enterLookups is the most block lookups for one room.enter. After that the client gets BUSY and has to retry.
const enterLookups = 4

// putEnter queues room.enter. For a listed room it adds the members that have blocked the caller or that the caller has blocked.
// If another player enters during the lookup, the state answers BUSY and the lookup is repeated.
func (c call) putEnter(r request, lookups int) {
	strangers := func() []game.PlayerID {
		c.mu.Lock()
		defer c.mu.Unlock()
		return c.state.Strangers(game.PlayerID(c.req.GetPlayer()), r.command.GetRoom().GetEnter())
	}
	others, attempt := strangers(), r
	attempt.command = proto.CloneOf(r.command)
	act := attempt.command.GetRoom()
	for _, id := range others {
		act.Checked = append(act.Checked, uint64(id))
	}
	attempt.reply = func(answer *linkpb.Response) {
		if answer.Code == wirepb.Code_BUSY && lookups > 1 && !slices.Equal(strangers(), others) {
			r.span = nil // the first attempt has ended the span
			c.putEnter(r, lookups-1)
			return
		}
		r.reply(answer)
	}
	c.putWithAvoids(attempt, others)
}

// putWithAvoids queues a room command, with Avoids set to those of others that have blocked the caller or that the caller has
// blocked.
func (c call) putWithAvoids(r request, others []game.PlayerID) {
	act := r.command.GetRoom()
	if len(others) == 0 || c.cfg.Challenges == nil || !c.leads() {
		c.put(r)
		return
	}
	mark := c.blocks.mark()
	c.cfg.Challenges.Parties(game.PlayerID(act.Player), others, nil, func(parties []*coordpb.ChallengeParty, err error) {
		if err != nil && parties == nil {
			r.answer(refusal(errBlocksUnknown))
			return
		}
		c.putAfterLookup(mark, parties, func() request {
			for _, party := range parties {
				if party.Blocks || party.Blocked {
					act.Avoids = append(act.Avoids, party.Player)
				}
			}
			return r
		})
	})
}

// declineRematch answers room.decline without a log entry. A player that has blocked the caller gets no notice.
func (c call) declineRematch(m *wirepb.RoomDeclineRequest) error {
	id, table := game.PlayerID(c.req.GetPlayer()), game.TableID(m.GetTable())
	c.mu.Lock()
	code := c.state.CheckSession(id, c.req.GetEpoch())
	others := c.state.RematchPlayers(id, table)
	if code == wirepb.Code_OK && len(others) > 0 {
		c.offers.drop(table)
	}
	c.mu.Unlock()
	if code != wirepb.Code_OK {
		c.reply(&linkpb.Response{Code: code})
		return nil
	}
	notify := func(parties []*coordpb.ChallengeParty, err error) {
		if err != nil && parties == nil {
			c.reply(refusal(errBlocksUnknown))
			return
		}
		for _, party := range parties {
			if party.Blocks {
				others = slices.DeleteFunc(others, func(other game.PlayerID) bool { return uint64(other) == party.Player })
			}
		}
		c.mu.Lock()
		c.push(c.state.DeclineRematch(id, table, others))
		c.mu.Unlock()
		c.reply(encoded(&wirepb.RoomDeclineReply{}))
	}
	if len(others) == 0 || c.cfg.Challenges == nil {
		notify(nil, nil)
		return nil
	}
	c.cfg.Challenges.Parties(id, slices.Clone(others), nil, notify)
	return nil
}

// showUnlessBlocked answers challenge.show for a challenge shared by link. If one of its players has blocked the caller, the
// caller gets the same refusal as from challenge.accept.
func (c *challengeCall) showUnlessBlocked(shown *wirepb.Challenge) {
	var others []game.PlayerID
	for _, seat := range shown.Seats {
		if seat.Player != 0 {
			others = append(others, game.PlayerID(seat.Player))
		}
	}
	answer := encoded(&wirepb.ChallengeReply{Challenge: shown})
	if slices.Contains(others, c.player()) {
		c.reply(answer)
		return
	}
	c.cfg.Challenges.Parties(c.player(), others, nil, func(parties []*coordpb.ChallengeParty, err error) {
		switch {
		case err != nil && parties == nil:
			c.refuse(errBlocksUnknown)
		case slices.ContainsFunc(parties, (*coordpb.ChallengeParty).GetBlocks):
			c.refuse(errChallengeGone)
		default:
			c.reply(answer)
		}
	})
}
