package commands

import (
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"teahouse/bench/load/find"
	"teahouse/bench/report"
)

func TestInterruptedSearchReplacesAFileOnlyAfterAStep(t *testing.T) {
	cmd := new(cobra.Command)
	cmd.SetOut(io.Discard)
	cmd.SetErr(io.Discard)
	for steps, kept := range []bool{true, false} {
		file := writeFile(t, "keep.json", "earlier")
		r := find.Result{Steps: make([]find.Step, steps), Swarm: report.Summary{DurationS: 2}}
		_, err := showSearch(cmd, r, find.ErrInterrupted, outputs{json: file})
		if text, _ := os.ReadFile(file); (string(text) == "earlier") != kept || !errors.Is(err, find.ErrInterrupted) {
			t.Errorf("after %d steps: %v, %.40q", steps, err, text)
		}
	}
}

func TestPlanTakesTheSwarmsPace(t *testing.T) {
	// Two players share a table, and each moves every 2.5 s.
	searched := func(pace string) string {
		return writeFile(t, "capacity.json", fmt.Sprintf(`{"players": 100, "moves_per_s": 40, %s "limit": {"resource": "workers"}, "swarm": {},
			"held": {"move_latency_ms": {"p50": 50}, "usage": {"nodes": 3, "tables": 50}}}`, pace))
	}
	second, none, unknown := searched(`"pace_s": 1,`), searched(`"pace_s": 0,`), searched("")
	for _, c := range []struct{ costs, flags, want string }{
		{second, "", "every 2.5s"},
		{second, "--pace 1s", "every 2.5s"},
		{second, "--pace 10s", "every 20.5s"},
		{second, "--pace 10s", "think time (--pace) plus the other players' turns"},
		{searched(`"warning": "repeat it",`), "", "WARNING: repeat it"},
		{second, "--pace 0", "every 500ms"},
		{second, "--pace -1ms", "must not be negative"},
		{searched(`"pace_s": 2.45,`), "--pace 10s", "every 10.05s"}, // they think at the same time
		{none, "--pace 0", "every 2.5s"},
		{unknown, "--pace 1s", "lacks its --pace"},
		{"", "--pace 1s", "every 1s"},
		{"", "--pace 0", "must be positive"},
		{"", "--use 0.9", "the nodes take no new tables above 0.8"},
		{"", "--use 0.9 --full-at 0.9", "999 players at"},
		{second, "", "at 100 % of their measured capacity, and with all up at 97 %. For headroom, give --use"},
		{second, "--use 0.5", "at 50 % of their measured capacity"},
		{second, "--help", "that the nodes may use (default 1)"},
	} {
		text, err := runBench(append([]string{"plan", "--players", "999", "--costs", c.costs}, strings.Fields(c.flags)...)...)
		if !strings.Contains(strings.Join(strings.Fields(fmt.Sprint(text, err)), " "), c.want) {
			t.Errorf("%s: want %q, got %v\n%.120s", c.flags, c.want, err, text)
		}
	}
}

func TestReportOfASearchListsItsSteps(t *testing.T) {
	file := writeFile(t, "capacity.json", `{"players": 8, "limit": {}, "swarm": {}, "steps": [{"players": 8}, {"players": 24, "failure": "p99 was 2 s"}]}`)
	text, err := runBench("report", file)
	if err != nil || !strings.Contains(text, "FAILED: p99 was 2 s") {
		t.Errorf("%v\n%s", err, text)
	}
}

func TestSearchNamesTheFlagThatItExcludes(t *testing.T) {
	if _, err := runBench("swarm", "--find", "--stages", "3s:8"); err == nil || !strings.HasSuffix(err.Error(), "cannot be combined with --stages") {
		t.Error(err)
	}
}
