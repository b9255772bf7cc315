package client

import (
	"context"
	"math"
	"math/rand/v2"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// findMatchEvery is how often OpenMatch looks for a match that is starting or being restored.
const findMatchEvery = time.Second

// newKey returns an idempotency key, which is never 0.
func newKey() uint64 { return 1 + rand.Uint64N(math.MaxUint64) }

// Matches lists the player's correspondence matches, unseen results, tickets and challenges. Call it again after Hooks.Resumed, and
// when Hooks.Noticed gets MatchChanged, MatchNews, ChallengeChanged or Missed.
func (c *Client) Matches(ctx context.Context) (*wirepb.MatchListReply, error) {
	list := &wirepb.MatchListReply{}
	if err := c.Repeat(ctx, "match.list", 0, &wirepb.MatchListRequest{}, list); err != nil {
		return nil, err
	}
	return list, nil
}

// JoinMatch enters a correspondence queue and returns the ticket, which outlives the client. It picks a key unless the request has
// one, so retries yield one ticket. With ALREADY_QUEUED the ticket is the one that already waits.
func (c *Client) JoinMatch(ctx context.Context, req *wirepb.MatchJoinRequest) (ticket uint64, err error) {
	keyed := &wirepb.MatchJoinRequest{Key: newKey()}
	proto.Merge(keyed, req)
	reply := &wirepb.MatchJoinReply{}
	err = c.Repeat(ctx, "match.join", 0, keyed, reply)
	return reply.GetTicket(), err
}

// CancelMatchTicket withdraws a ticket. NO_TICKET means that it has matched or ended, possibly by an attempt of this call whose
// reply was lost; Matches tells which.
func (c *Client) CancelMatchTicket(ctx context.Context, ticket uint64) error {
	return c.Repeat(ctx, "match.cancel", 0, &wirepb.MatchCancelRequest{Ticket: ticket}, nil)
}

// OpenMatch attaches to the current table of a match, which differs from the match's id after a restore. It waits while the match is
// unreachable. TABLE_GONE means that the match has finished or that a restore has lost it, and NOT_FOUND that Matches does not list it.
//
// If the Table later fails with TABLE_GONE, call OpenMatch again. After a restore, TableView.restored_unix_ms then gives the time of
// the restored position.
func (c *Client) OpenMatch(ctx context.Context, id uint64) (*Table, error) {
	for {
		list, err := c.Matches(ctx)
		if err != nil {
			return nil, err
		}
		i := slices.IndexFunc(list.GetMatches(), func(m *wirepb.Match) bool { return m.GetId() == id })
		if i < 0 && list.GetRestoredUnixMs() != 0 {
			if _, err := c.MatchResult(ctx, id); game.CodeOf(err, wirepb.Code_OK) == wirepb.Code_TABLE_GONE {
				return nil, err
			}
		}
		if i < 0 {
			return nil, game.Errorf(wirepb.Code_NOT_FOUND, "the player has no open match %v", game.TableID(id))
		}
		switch m := list.GetMatches()[i]; {
		case m.GetState() == wirepb.Match_FINISHED:
			return nil, game.Errorf(wirepb.Code_TABLE_GONE, "match %v has finished", game.TableID(id))
		case m.GetState() != wirepb.Match_UNREACHABLE:
			return c.Attach(ctx, game.TableID(m.GetTable()))
		}
		if err := c.sleep(ctx, findMatchEvery); err != nil {
			return nil, err
		}
	}
}

// FinishedMatches returns a page of the player's finished matches, seen or not, from the newest. before is 0, or the id of the last
// match on the previous page. An empty page is the last.
func (c *Client) FinishedMatches(ctx context.Context, before uint64) ([]*wirepb.Match, error) {
	list := &wirepb.MatchListReply{}
	if err := c.Repeat(ctx, "match.list", 0, &wirepb.MatchListRequest{Finished: true, Before: before}, list); err != nil {
		return nil, err
	}
	return list.Matches, nil
}

// MatchResult returns the final view of a finished match, seen or not.
func (c *Client) MatchResult(ctx context.Context, id uint64) (*wirepb.TableView, error) {
	reply := &wirepb.MatchResultReply{}
	err := c.Repeat(ctx, "match.result", 0, &wirepb.MatchResultRequest{Id: id}, reply)
	return reply.GetView(), err
}

// SeeMatch removes a finished match from Matches. FinishedMatches still lists it.
func (c *Client) SeeMatch(ctx context.Context, id uint64) error {
	return c.Repeat(ctx, "match.seen", 0, &wirepb.MatchSeenRequest{Id: id}, nil)
}

// SayInMatch posts a chat message, once, to a match that is open or finished. It returns the message as the others see it.
func (c *Client) SayInMatch(ctx context.Context, id uint64, text string) (*wirepb.ChatLine, error) {
	if text == "" { // the cluster treats a call without text as a request to read the chat
		return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "a chat message needs text")
	}
	reply, err := c.talkInMatch(ctx, id, &wirepb.TalkRequest{Text: text, Key: newKey()})
	return reply.GetLine(), err
}

// MatchChat returns a match's chat messages that follow the number after, and marks them as read.
func (c *Client) MatchChat(ctx context.Context, id, after uint64) ([]*wirepb.ChatLine, error) {
	reply, err := c.talkInMatch(ctx, id, &wirepb.TalkRequest{After: after})
	return reply.GetLines(), err
}

func (c *Client) talkInMatch(ctx context.Context, id uint64, talk *wirepb.TalkRequest) (*wirepb.TalkReply, error) {
	reply := &wirepb.TalkReply{}
	err := c.Repeat(ctx, "match.talk", 0, &wirepb.MatchTalkRequest{Id: id, Talk: talk}, reply)
	return reply, err
}
