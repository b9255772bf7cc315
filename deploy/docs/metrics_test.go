package docs

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"teahouse/deploy/cluster"
	"teahouse/gateway/edge"
	"teahouse/node/host"
	"teahouse/pkg/metrics"
)

// Every metric has a help text that names its unit, and the reference page lists them all.
func TestMetrics(t *testing.T) {
	var table strings.Builder
	exported := make(map[string]bool)
	for _, process := range []struct {
		title  string
		status any
	}{{"Node", host.Status{}}, {"Gateway", edge.Status{}}, {"Embedded registry", cluster.RegistryStatus{}}} {
		fmt.Fprintf(&table, "\n## %s\n\n| Metric | Type | Labels | Meaning |\n|---|---|---|---|\n", process.title)
		for _, m := range metrics.Describe(process.status) {
			exported[m.Name] = true
			if !strings.HasSuffix(m.Help, ".") || len(strings.Fields(m.Help)) < 3 {
				t.Errorf("%s needs a one-sentence description: add a help:\"...\" tag to its status field", m.Name)
			}
			for _, unit := range []string{"seconds", "bytes"} {
				if strings.Contains(m.Name, "_"+unit) && !strings.Contains(strings.ToLower(m.Help), unit) {
					t.Errorf("the help of %s does not name its unit, %s: %q", m.Name, unit, m.Help)
				}
			}
			fmt.Fprintf(&table, "| `%s` | %s | %s | %s |\n", m.Name, m.Type, strings.Join(m.Labels, ", "), m.Help)
		}
	}
	described, err := os.ReadFile("../../pkg/metrics/help.txt")
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(described)) {
		if name, _, _ := strings.Cut(line, " "); !exported[name] {
			t.Errorf("no process exports %s any more; released metrics must keep their names", name)
		}
	}

	const file, mark = "en/reference/metrics.md", "-update -->\n"
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	switch head, old, found := strings.Cut(string(text), mark); {
	case !found:
		t.Fatalf("%s has no marker for the table", file)
	case old == table.String():
	case !*update:
		t.Errorf("%s is out of date: go test ./deploy/docs -run TestMetrics -update", file)
	default:
		if err := os.WriteFile(file, []byte(head+mark+table.String()), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}
