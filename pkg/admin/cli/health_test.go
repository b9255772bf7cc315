package cli

import (
	"context"
	"regexp"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/admin"
	"teahouse/pkg/admin/health"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/cluster/link/linkpb"
)

type examined struct {
	fixedGateways
	result health.Result
}

func (e examined) Health(context.Context) (health.Result, error) { return e.result, nil }

func (examined) Check(_ context.Context, name string) (operator.Check, error) {
	if name == "gateway/expired" {
		return operator.Check{Stops: []string{"its certificate"}}, nil
	}
	return operator.Check{}, nil
}

// frozen is a gateway that never answers.
type frozen struct{ admin.Cluster }

func (frozen) Health(ctx context.Context) (health.Result, error) {
	<-ctx.Done()
	return health.Result{}, ctx.Err()
}

func TestHealthThroughAFrozenGateway(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		cmd := New(func(context.Context) (admin.Cluster, error) { return frozen{}, nil })
		cmd.SilenceErrors, cmd.SilenceUsage = true, true
		cmd.SetArgs([]string{"health"})
		began := time.Now()
		err := cmd.Execute()
		if took := time.Since(began); took != 5*time.Second || !strings.Contains(err.Error(), "another gateway") {
			t.Errorf("after %v: %v", took, err)
		}
	})
}

func TestHealth(t *testing.T) {
	down := health.Problem{Severity: "page", Where: []string{"a", "b"}, What: "two\nlines", Since: time.Unix(60, 0), Runbook: "ProcessDown"}
	unchecked := []health.Unchecked{{Where: "c", Why: "it is old"}}
	for _, c := range []struct {
		line   string
		result health.Result
		want   string
		fails  bool
	}{
		{"health", health.Result{Healthy: true}, `^healthy\n$`, false},
		{"health", health.Result{Unchecked: unchecked}, `^unchecked  c: it is old\n$`, false},
		{"health", health.Result{Problems: []health.Problem{down}, Unchecked: unchecked},
			`^page +a, b: two.lines \(since 1970-01-01 00:01:00 UTC, \d+h\w+ ago; runbook ProcessDown\)\nunchecked .*\n$`, true},
		{"health --json", health.Result{Problems: []health.Problem{down}}, `(?s)"healthy": false.*"runbook": "ProcessDown"`, true},
		{"gateway check expired", health.Result{}, `^$`, true},
		{"gateway check other", health.Result{}, `is safe to drain`, false},
	} {
		cmd := New(func(context.Context) (admin.Cluster, error) { return examined{result: c.result}, nil })
		var out strings.Builder
		cmd.SilenceErrors, cmd.SilenceUsage = true, true
		cmd.SetArgs(strings.Fields(c.line))
		cmd.SetOut(&out)
		if err := cmd.ExecuteContext(t.Context()); (err != nil) != c.fails || !regexp.MustCompile(c.want).MatchString(out.String()) {
			t.Errorf("%s: %q, %v; want %s", c.line, &out, err, c.want)
		}
	}
}

func TestMembersAndGatewaysShowTheirTrouble(t *testing.T) {
	n := operator.Nodes{
		Nodes: []operator.Node{{Name: "a", Impairment: "its path fails", Calls: operator.Calls{Outlier: true}}, {Name: "b", LeadsCoordinator: true}},
		Gateways: []operator.Gateway{
			{Name: "g", Lost: true, LastClients: 7}, {Name: "h", Reported: true, Problems: "has no link to a"}, {Name: "i", Reported: true},
		},
	}
	var out strings.Builder
	printMembers(&out, n, new(linkpb.ListGamesReply))
	printGateways(&out, n)
	for _, want := range []string{
		"impaired\n", "leader is b\nthe gateway g: lost", "gateway h: has no link to a\ndegraded: a is impaired: its path fails (see admin health); a gateway has a problem",
		"g\t-\t-\tlost: the coordinator's leader does not hear it; its last report: 7 clients\n", "h\t0\t0\thas no link to a\n", "i\t0\t0\tup\n",
	} {
		if !strings.Contains(out.String(), want) {
			t.Errorf("no %q in:\n%s", want, &out)
		}
	}
	n.Gateways = []operator.Gateway{{Drained: true}, {Lost: true}}
	if n.Missing() != "" || outageHint(t.Context(), fixedGateways{list: n.Gateways}) == "" {
		t.Errorf("--wait waits for %q, or a lost gateway counts as taking clients", n.Missing())
	}
}

func TestMembersBlamesADeadNodeAndNotTheGatewaysThatMissIt(t *testing.T) {
	for stopped, want := range map[bool]string{false: "b is unreachable (see admin health)", true: "a gateway has a problem (see admin health)"} {
		n := operator.Nodes{
			Nodes:    []operator.Node{{Name: "a"}, {Name: "b", Silent: true, Stopped: stopped}},
			Gateways: []operator.Gateway{{Name: "g", Reported: true, Problems: "has no link to b"}},
		}
		if got := degraded(n); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
