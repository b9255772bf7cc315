package cli

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/admin"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/cluster/link/linkpb"
)

const controls = "\x1b\a\r\u009b\u202e"

// garbled is a cluster whose answers contain control characters.
type garbled struct{ admin.Cluster }

func (garbled) Audit(context.Context, uint64, int) ([]operator.Deed, error) {
	const text = "a" + controls + "\nb"
	return []operator.Deed{{Who: text, From: text, What: text, Outcome: text}}, nil
}

func (garbled) Nodes(context.Context, *linkpb.Nodes) (operator.Nodes, error) {
	return operator.Nodes{Nodes: []operator.Node{{Name: controls}}, RedisProblem: controls}, nil
}

func (garbled) Ask(context.Context, string, proto.Message, proto.Message) error { return nil }

func (garbled) Check(context.Context, string) (operator.Check, error) {
	return operator.Check{}, errors.New(controls)
}

func (garbled) Bundle(_ context.Context, w io.Writer) error {
	_, err := io.WriteString(w, controls+"\xff")
	return err
}

func TestOutputHasNoTerminalEscapes(t *testing.T) {
	run := func(args ...string) string {
		var out strings.Builder
		cmd := New(func(context.Context) (admin.Cluster, error) { return garbled{}, nil })
		cmd.SilenceUsage = true
		cmd.SetArgs(args)
		cmd.SetOut(&out)
		cmd.SetErr(io.Discard)
		if err := cmd.Execute(); err != nil {
			return err.Error()
		}
		return out.String()
	}
	for _, line := range []string{"audit", "audit --json", "members", "check node-1"} {
		if got := run(strings.Fields(line)...); got == "" || strings.ContainsAny(got, controls) {
			t.Errorf("%s prints %q", line, got)
		}
	}
	if got := run("audit"); strings.Count(got, "\n") != 2 {
		t.Errorf("one entry and the header are %q", got)
	}
	var deeds []operator.Deed
	if err := json.Unmarshal([]byte(run("audit", "--json")), &deeds); err != nil || !strings.Contains(deeds[0].What, controls) {
		t.Errorf("the JSON has become %+v, %v", deeds, err)
	}
	if got := run("bundle", "-"); got != controls+"\xff" {
		t.Errorf("an archive has become %q", got)
	}
}
