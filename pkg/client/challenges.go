package client

import (
	"context"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/wire/wirepb"
)

// SendChallenge challenges players to a correspondence match, or creates a link for the request's LinkSeats. It picks a key unless
// the request has one, so retries yield one challenge. Matches lists the challenges that wait, and Hooks.Noticed gets ChallengeChanged.
func (c *Client) SendChallenge(ctx context.Context, req *wirepb.ChallengeSendRequest) (*wirepb.Challenge, error) {
	keyed := &wirepb.ChallengeSendRequest{Key: newKey()}
	proto.Merge(keyed, req)
	return c.challenge(ctx, "challenge.send", keyed)
}

// ChallengeRematch challenges the players of a finished match. If one of them has already done so, it accepts that challenge.
func (c *Client) ChallengeRematch(ctx context.Context, match uint64) (*wirepb.Challenge, error) {
	return c.challenge(ctx, "match.rematch", &wirepb.MatchRematchRequest{Key: newKey(), Id: match})
}

// ShowChallenge returns the challenge with the request's id or link.
func (c *Client) ShowChallenge(ctx context.Context, req *wirepb.ChallengeRequest) (*wirepb.Challenge, error) {
	return c.challenge(ctx, "challenge.show", req)
}

// AcceptChallenge takes a seat in the challenge with the request's id or link. The last seat starts the match.
func (c *Client) AcceptChallenge(ctx context.Context, req *wirepb.ChallengeRequest) (*wirepb.Challenge, error) {
	return c.challenge(ctx, "challenge.accept", req)
}

// DeclineChallenge ends a challenge that names the player, or gives back a seat that was taken with the link. The state STARTED
// means that it came too late.
func (c *Client) DeclineChallenge(ctx context.Context, id uint64) (*wirepb.Challenge, error) {
	return c.challenge(ctx, "challenge.decline", &wirepb.ChallengeRequest{Id: id})
}

// WithdrawChallenge ends the player's own challenge. The state STARTED means that it came too late.
func (c *Client) WithdrawChallenge(ctx context.Context, id uint64) (*wirepb.Challenge, error) {
	return c.challenge(ctx, "challenge.withdraw", &wirepb.ChallengeRequest{Id: id})
}

// DismissChallenge removes a challenge from the EndedChallenges that Matches lists.
func (c *Client) DismissChallenge(ctx context.Context, id uint64) error {
	return c.Repeat(ctx, wirepb.MethodChallengeDismiss, 0, &wirepb.ChallengeRequest{Id: id}, nil)
}

func (c *Client) challenge(ctx context.Context, method string, req proto.Message) (*wirepb.Challenge, error) {
	reply := &wirepb.ChallengeReply{}
	if err := c.Repeat(ctx, method, 0, req, reply); err != nil {
		return nil, err
	}
	return reply.GetChallenge(), nil
}
