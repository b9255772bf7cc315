package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"teahouse/bench/report"
)

func TestSavedResultKeepsItsFailedThresholds(t *testing.T) {
	dir := t.TempDir()
	run, failed, html := filepath.Join(dir, "run.json"), filepath.Join(dir, "failed.json"), filepath.Join(dir, "run.html")
	if err := report.WriteJSON(run, report.Summary{HandsFinished: 1}); err != nil {
		t.Fatal(err)
	}
	for _, step := range []struct {
		args                 []string
		fails, warns, passed bool
	}{
		{args: []string{run, "--threshold", "hands=2", "--json", failed}, fails: true},
		{args: []string{failed}, warns: true},
		{args: []string{failed, "--threshold", "hands=1"}, warns: true, passed: true},
	} {
		var out strings.Builder
		cmd := reportCommand()
		cmd.SetOut(&out)
		cmd.SetErr(&out)
		cmd.SetArgs(append(step.args, "--html", html))
		if err := cmd.Execute(); (err != nil) != step.fails || strings.Contains(out.String(), "failed its thresholds") != step.warns {
			t.Errorf("%v: %v\n%s", step.args, err, &out)
		}
		page, err := os.ReadFile(html)
		if err != nil || strings.Contains(string(page), "All checks passed") != step.passed {
			t.Errorf("%v: the page has the wrong verdict: %v", step.args, err)
		}
	}
}
