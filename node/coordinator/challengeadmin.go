package coordinator

import (
	"fmt"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// listChallenges answers cluster.challenges.
func (c call) listChallenges(f *linkpb.ChallengeFilter) *linkpb.Response {
	c.mu.Lock()
	defer c.mu.Unlock()
	return encoded(c.state.ListChallenges(f))
}

// readWithdrawChallenges reads cluster.withdraw-challenges.
func (c call) readWithdrawChallenges(f *linkpb.ChallengeFilter) (*coordpb.Command, error) {
	if f.Id == 0 && f.Challenger == 0 && f.Network == 0 {
		return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "name a challenge, a challenger or a network")
	}
	known := &linkpb.ChallengeFilter{Id: f.Id, Challenger: f.Challenger, Network: f.Network} // copy only the known fields, because a replica halts at an unknown one
	order := &coordpb.WithdrawChallenges{Filter: known, UnixMs: c.unixMs()}
	return &coordpb.Command{Body: &coordpb.Command_WithdrawChallenges{WithdrawChallenges: order}}, nil
}

func (c *Coordinator) withdrawChallengesReply(to request, r state.Result) *linkpb.Response {
	id := to.command.GetWithdrawChallenges().GetFilter().GetId()
	if r.Code == wirepb.Code_OK && id != 0 && r.Withdrawn() == 0 {
		return &linkpb.Response{Code: wirepb.Code_NOT_FOUND, Detail: fmt.Sprint("found no waiting challenge ", id)}
	}
	from := to.command.GetWithdrawChallenges().GetFilter().GetChallenger()
	if r.Code == wirepb.Code_OK && from != 0 && r.Withdrawn() == 0 && c.Who(game.PlayerID(from)).Name == "" {
		return &linkpb.Response{Code: wirepb.Code_NOT_FOUND, Detail: fmt.Sprintf("found no waiting challenge of player %d, who is unknown or inactive", from)}
	}
	return c.result(r.Code, &linkpb.WithdrawChallengesReply{Withdrawn: r.Withdrawn()})
}
