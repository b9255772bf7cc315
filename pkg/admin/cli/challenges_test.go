package cli

import (
	"context"
	"fmt"
	"io"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/admin"
	"teahouse/pkg/link/linkpb"
)

// oneChallenge is a cluster in which only challenge 1 waits.
type oneChallenge struct{ admin.Cluster }

func (oneChallenge) Ask(_ context.Context, _ string, req, reply proto.Message) error {
	if req.(*linkpb.ChallengeFilter).Id == 1 {
		reply.(*linkpb.WithdrawChallengesReply).Withdrawn = 1
	}
	return nil
}

func TestWithdrawChallenges(t *testing.T) {
	for args, want := range map[string]string{
		"1": "<nil>", "--from 7": "<nil>", "--network 7": "<nil>",
		"999": "found no waiting challenge 999", "": "name a challenge, or use --from or --network",
	} {
		cmd := New(func(context.Context) (admin.Cluster, error) { return oneChallenge{}, nil })
		cmd.SetArgs(strings.Fields("challenges withdraw " + args))
		cmd.SetOut(io.Discard)
		cmd.SetErr(io.Discard)
		if got := fmt.Sprint(cmd.ExecuteContext(t.Context())); got != want {
			t.Errorf("%q: %s, want %s", args, got, want)
		}
	}
}
