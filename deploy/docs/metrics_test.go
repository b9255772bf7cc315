package docs

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"teahouse/deploy/cluster"
	"teahouse/gateway/edge"
	"teahouse/node/host"
	"teahouse/pkg/process/metrics"
)

var (
	queriedMetric   = regexp.MustCompile(`\bteahouse_[a-z0-9_]+`)
	histogramSeries = regexp.MustCompile(`_(bucket|sum|count)$`)
)

// Every metric has a help text that names its unit, and the reference page lists them all. The alerts and Grafana query no others.
func TestMetrics(t *testing.T) {
	var all []metricRow
	exported := make(map[string]bool)
	for _, process := range []struct {
		title  string
		status any
	}{{"Node", host.Status{}}, {"Gateway", edge.Status{}}, {"Embedded registry", cluster.RegistryStatus{}}} {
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
			if (m.Type == "counter") != strings.HasSuffix(m.Name, "_total") {
				t.Errorf("%s is a %s, but the reference says that exactly the counters end in _total", m.Name, m.Type)
			}
			name := m.Name
			if len(m.Labels) > 0 {
				name += "{" + strings.Join(m.Labels, ", ") + "}"
			}
			name = "`" + name + "`"
			if m.Type == "histogram" {
				name += " (histogram)"
			}
			all = append(all, metricRow{process.title, fmt.Sprintf("- %s: %s\n", name, m.Help)})
		}
	}
	described, err := os.ReadFile("../../pkg/process/metrics/help.txt")
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(described)) {
		if name, _, _ := strings.Cut(line, " "); !exported[name] {
			t.Errorf("no process exports %s any more; released metrics must keep their names", name)
		}
	}
	for _, file := range []string{"../monitoring/alerts.yaml", "../monitoring/dashboard.json"} {
		queries, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, name := range queriedMetric.FindAllString(string(queries), -1) {
			if !exported[name] && !exported[histogramSeries.ReplaceAllString(name, "")] {
				t.Errorf("%s queries %s, which no process exports", file, name)
			}
		}
	}

	lists := metricLists(all)
	const file, mark = "en/reference/metrics.md", "-update -->\n"
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	switch head, old, found := strings.Cut(string(text), mark); {
	case !found:
		t.Fatalf("%s has no marker for the lists", file)
	case old == lists:
	case !*update:
		t.Errorf("%s is out of date: go test ./deploy/docs -run TestMetrics -update", file)
	default:
		if err := os.WriteFile(file, []byte(head+mark+lists), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

// metricRow is a row of the reference, and a process that exports its metric.
type metricRow struct{ process, text string }

// metricLists lists each row once, under a heading that names the processes that export it.
func metricLists(rows []metricRow) string {
	owners := make(map[string]string)
	var texts []string
	for _, row := range rows {
		if owners[row.text] == "" {
			owners[row.text] = row.process
			texts = append(texts, row.text)
		} else {
			owners[row.text] += " and " + strings.ToLower(row.process)
		}
	}
	sections := make(map[string]string)
	var headings []string
	for _, text := range texts {
		if !slices.Contains(headings, owners[text]) {
			headings = append(headings, owners[text])
		}
		sections[owners[text]] += text
	}
	var page strings.Builder
	for _, heading := range headings {
		fmt.Fprintf(&page, "\n## %s\n\n%s", heading, sections[heading])
	}
	return page.String()
}
