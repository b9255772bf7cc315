package client

import (
	"context"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/client/engine"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Join asks for a place in a queue and returns the ticket. It fills in the request's number and
// resends until the answer is definite. Refusals carry a code: QUEUE_UNKNOWN, ALREADY_QUEUED,
// AT_TABLE, QUEUE_FULL … With ALREADY_QUEUED the ticket is the one held; after AT_TABLE, see Table.
// Joins and Cancels of one Client wait for each other.
func (c *Client) Join(ctx context.Context, req *wirepb.JoinRequest) (ticket uint64, err error) {
	type joined struct {
		ticket uint64
		err    error
	}
	j, err := wait(ctx, c, func(done func(joined)) *engine.Request {
		return c.engine.Join(req, func(ticket uint64, err error) { done(joined{ticket, err}) })
	})
	if err != nil {
		return 0, err
	}
	return j.ticket, j.err
}

// Cancel gives a ticket back. With 0 it stops a Join that waits for admission, which then fails with NO_TICKET, or else gives back
// the ticket that the player holds. AT_TABLE means that it had already matched: see Table. If the
// connection was lost in between, nil means that the ticket is gone: nearly always cancelled, but
// it may have matched a round that was over before the session was resumed.
func (c *Client) Cancel(ctx context.Context, ticket uint64) error {
	err, waited := wait(ctx, c, func(done func(error)) *engine.Request { return c.engine.CancelTicket(ticket, done) })
	if waited != nil {
		return waited
	}
	return err
}

// WaitMatched blocks until the player is bound to a table. If the ticket is gone, the error says why by
// its code: WAS_AWAY if this client was not connected for too long, QUEUE_CLOSED if such tables are no
// longer offered, NO_TICKET if nobody reported in time which table it became: that round is over. Join
// again.
func (c *Client) WaitMatched(ctx context.Context) (game.TableID, error) {
	var table game.TableID
	var gone bool
	var why wirepb.Code
	err := c.await(ctx, func() bool {
		table, gone, why = c.engine.Bound(), c.engine.Unqueued(), c.engine.WhyUnqueued()
		return table != 0 || gone
	})
	switch {
	case err != nil || table != 0:
	case why == wirepb.Code_OK:
		err = game.Errorf(wirepb.Code_NO_TICKET, "the ticket's round is over")
	default:
		err = game.Errorf(why, "the ticket has ended")
	}
	return table, err
}

// Unseated returns why the player had lost the chair at an open table by the last login, or nil. It must not be modified.
func (c *Client) Unseated() *wirepb.Unseated {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.engine.Unseated()
}

// Room is the player's room, as the cluster said last; nil = he is in none. It must not be modified.
func (c *Client) Room() *wirepb.Room {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.engine.Room()
}

// AskRoom does what a request of the service Rooms says, a *wirepb.RoomCreateRequest and so on. It fills in its number and sends it again
// until the answer is definite. It returns the room as it is then.
//
//	room, err := c.AskRoom(ctx, &wirepb.RoomEnterRequest{Code: 123456})
//
// A RoomEnterRequest leaves the player's other room or queue, unless it is refused.
//
// In a room whose play has Correspondence, set that field of RoomReadyRequest and RoomStartRequest too. The start closes the room, and
// Matches lists the match. In a room whose open table runs, RoomEnterRequest and RoomSitRequest take a seat: call WaitMatched next.
func (c *Client) AskRoom(ctx context.Context, request proto.Message) (*wirepb.Room, error) {
	err, waited := wait(ctx, c, func(done func(error)) *engine.Request { return c.engine.RoomAsk(request, done) })
	if waited != nil {
		return nil, waited
	}
	return c.Room(), err
}

// Rooms returns a page of the listed rooms. To join one, pass AskRoom a RoomEnterRequest with its code and Listed. A host lists a room
// with a RoomPublishRequest.
func (c *Client) Rooms(ctx context.Context, req *wirepb.RoomListRequest) (*wirepb.RoomListReply, error) {
	page := &wirepb.RoomListReply{}
	if err := c.Repeat(ctx, wirepb.MethodRoomList, 0, req, page); err != nil {
		return nil, err
	}
	return page, nil
}

// Missed returns what had happened in the player's absence by the last login: a removal from a room, with the code to enter it again,
// and the result of a round. Either may be nil, and neither must be modified.
func (c *Client) Missed() (*wirepb.RoomLeft, *wirepb.RoundResult) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.engine.Missed()
}

// WaitRoom blocks until the room is another one than seen, or has changed since; nil stands for none.
func (c *Client) WaitRoom(ctx context.Context, seen *wirepb.Room) (room *wirepb.Room, err error) {
	err = c.await(ctx, func() bool {
		room = c.engine.Room()
		return room.GetRevision() != seen.GetRevision()
	})
	return room, err
}

// WaitProgress blocks until the cluster has said something else than seen about the ticket, which is what WaitProgress
// returned before, or nil at first. It returns nil once the player waits no more: see WaitMatched. What is returned
// must not be modified. The cluster says what is new about once a second.
//
// Full means that the servers have no capacity for another table, and Place is then the ticket's place in line. Unsettled means
// that a match, or a table that a player of the ticket has left, holds that player's inventory. The ticket of a room's own table has
// a report only during these waits.
//
//	for p, err := c.WaitProgress(ctx, nil); p != nil; p, err = c.WaitProgress(ctx, p) {
//		fmt.Printf("%d of %d\n", p.People, p.Seats)
//	}
func (c *Client) WaitProgress(ctx context.Context, seen *wirepb.Progress) (p *wirepb.Progress, err error) {
	err = c.await(ctx, func() bool {
		p = c.engine.Progress()
		return p != nil && p != seen || c.engine.Ticket() == 0
	})
	if err != nil {
		return nil, err
	}
	return p, nil
}
