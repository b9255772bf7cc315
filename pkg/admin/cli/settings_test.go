package cli

import (
	"context"
	"os"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/admin"
	"teahouse/pkg/cluster/link/linkpb"
)

// settled is a cluster that records the last request about its settings.
type settled struct {
	admin.Cluster
	nodes []*linkpb.NodeSettings
	last  *linkpb.Settings
}

func (c *settled) Ask(_ context.Context, _ string, req, reply proto.Message) error {
	c.last = req.(*linkpb.Settings)
	proto.Reset(reply)
	proto.Merge(reply, &linkpb.SettingsReply{Nodes: c.nodes, Settings: []*linkpb.ShownSetting{
		{Name: "db", Value: "(secret)", Source: "cluster", Form: linkpb.Setting_DSN, Secret: true},
		{Name: "holds", Value: "short", Source: "cluster"},
		{Name: "words", Source: "default", Form: linkpb.Setting_FILES},
	}})
	return nil
}

func (c *settled) run(t *testing.T, line string) (string, error) {
	var out strings.Builder
	cmd := New(func(context.Context) (admin.Cluster, error) { return c, nil })
	cmd.SetArgs(strings.Fields("settings " + line))
	cmd.SetOut(&out)
	cmd.SilenceErrors, cmd.SilenceUsage = true, true
	err := cmd.ExecuteContext(t.Context())
	return strings.Join(strings.Fields(out.String()), " "), err
}

func TestSettingsRequests(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.WriteFile("w.txt", []byte("turnip"), 0o600); err != nil {
		t.Fatal(err)
	}
	for line, want := range map[string][]*linkpb.Setting{
		"":                         nil,
		"set keep chat=3 hands=0":  {{Name: "keep", Values: []string{"chat=3", "hands=0"}}},
		"set a=1 b=x=y a=2 words=": {{Name: "a", Values: []string{"1", "2"}}, {Name: "b", Values: []string{"x=y"}}, {Name: "words", Form: linkpb.Setting_FILES}},
		"set words w.txt":          {{Name: "words", Form: linkpb.Setting_FILES, Values: []string{""}, Files: [][]byte{[]byte("turnip")}}},
		"set holds mysql:x":        {{Name: "holds", Values: []string{"mysql:x"}}},
		"set db sqlite:/t.db":      {{Name: "db", Form: linkpb.Setting_DSN, Values: []string{"sqlite:/t.db"}}},
		"reset a holds":            {{Name: "a"}, {Name: "holds"}},
	} {
		c := new(settled)
		if _, err := c.run(t, line); err != nil || !proto.Equal(c.last, &linkpb.Settings{Change: want}) {
			t.Errorf("%q sends %v: %v", line, c.last, err)
		}
	}
	for line, want := range map[string]string{
		"set":                      "expected no arguments",
		"set holds":                "expected no arguments",
		"reset":                    "expected no arguments",
		"get holds x":              "expected no arguments",
		"get a=1":                  "expected no arguments",
		"set a=1 b":                "every argument",
		"set words none.txt":       "no such file",
		"set db mysql://u:p@db/th": "file:FILE",
	} {
		c := new(settled)
		if _, err := c.run(t, line); err == nil || !strings.Contains(err.Error(), want) || len(c.last.GetChange()) > 0 {
			t.Errorf("%q: %v, after sending %v", line, err, c.last)
		}
	}
}

func TestSettingsOutput(t *testing.T) {
	const head = "setting value from own flag wins on "
	troubled := []*linkpb.NodeSettings{
		{Name: "a", Own: []string{"db", "holds"}, Overriding: []string{"holds"}},
		{Name: "b", Restart: []string{"holds", "words"}},
		{Name: "c", Restart: []string{"holds"}, Invalid: "no way to log in"},
		{Name: "d", Failure: "no link"},
	}
	const notes = "b needs a restart to apply: holds, words c could not start with these settings: no way to log in " +
		"d did not answer, and gets the settings when it does: no link"
	for _, c := range []struct {
		line  string
		nodes []*linkpb.NodeSettings
		want  string
	}{
		{"", troubled, head + "db (secret) cluster a holds short cluster a (differs) words - default - " + notes},
		{"set holds short", troubled, head + "holds short cluster a (differs) " + notes},
		{"reset words", troubled[:1], head + "words - default - no node needs a restart"},
		{"--dry-run", nil, head + "db (secret) cluster - holds short cluster - words - default - no node needs a restart"},
		{"set holds short --dry-run", troubled, "the change is valid; nothing was changed"},
	} {
		cluster := &settled{nodes: c.nodes}
		got, err := cluster.run(t, c.line)
		if err != nil || got != c.want || cluster.last.DryRun != strings.HasSuffix(c.line, "short --dry-run") {
			t.Errorf("%q sends %v and prints %q: %v", c.line, cluster.last, got, err)
		}
	}
	got, err := (&settled{nodes: troubled[:1]}).run(t, "reset words --json")
	if err != nil || !strings.Contains(got, `"own": []`) || !strings.Contains(got, `"words"`) || strings.Contains(got, "holds") {
		t.Errorf("--json prints %s: %v", got, err)
	}
}
