package cli

import (
	"bytes"
	"context"
	"strings"
	"testing"

	"teahouse/pkg/admin"
	"teahouse/pkg/admin/operator"
)

// counting is a fake cluster whose Retention method returns answers in order.
type counting struct {
	admin.Cluster
	answers []operator.Retention
}

func (c *counting) Retention(context.Context, bool) (operator.Retention, error) {
	next := c.answers[0]
	c.answers = c.answers[1:]
	return next, nil
}

func TestRetentionDryRun(t *testing.T) {
	partial := []operator.Kept{{What: "hands", Due: 200, More: true}, {What: "chat", More: true}}
	whole := []operator.Kept{{What: "hands", Due: 950}, {What: "chat", Due: 31}}
	cluster := &counting{answers: []operator.Retention{{Kinds: partial, Counting: true}, {Kinds: whole}}}
	cmd := New(func(context.Context) (admin.Cluster, error) { return cluster, nil })
	var out, progress bytes.Buffer
	cmd.SetOut(&out)
	cmd.SetErr(&progress)
	cmd.SetArgs([]string{"retention", "--dry-run"})
	err := cmd.ExecuteContext(t.Context())
	table := strings.Join(strings.Fields(out.String()), " ")
	if err != nil || !strings.Contains(table, "0 950 chat until it expires 0 31 last") || progress.String() != "counting hands: 200 so far\n" {
		t.Errorf("%v\n%s%s", err, &progress, &out)
	}
}
