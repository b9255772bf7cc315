package cli

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/admin"
	"teahouse/pkg/cluster/link/linkpb"
)

// askedMethod is a cluster that records the last call.
type askedMethod struct {
	admin.Cluster
	call string
}

func (c *askedMethod) Ask(_ context.Context, method string, req, _ proto.Message) error {
	f := req.(*linkpb.ChallengeFilter)
	c.call = fmt.Sprint(method, " ", f.Id, f.Challenger, f.Network)
	return nil
}

func TestWithdrawChallenges(t *testing.T) {
	for args, want := range map[string]string{
		"1":                         "cluster.withdraw-challenges 1 0 0: challenges withdrawn: 0",
		"--from 7":                  "cluster.withdraw-challenges 0 7 0",
		"--network 7":               "cluster.withdraw-challenges 0 0 7",
		"1 --dry-run":               "cluster.challenges 1 0 0: dry run: 0 would be withdrawn\nno challenges",
		"--from 7 --dry-run --json": "cluster.challenges 0 7 0: {",
		"":                          ": Error: name a challenge, or use --from or --network",
	} {
		var cluster askedMethod
		var out strings.Builder
		cmd := New(func(context.Context) (admin.Cluster, error) { return &cluster, nil })
		cmd.SetArgs(strings.Fields("challenges withdraw " + args))
		cmd.SetOut(&out)
		cmd.SetErr(&out)
		cmd.ExecuteContext(t.Context())
		if got := cluster.call + ": " + out.String(); !strings.HasPrefix(got, want) {
			t.Errorf("%q: %s, want %s", args, got, want)
		}
	}
}
