package commands

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"teahouse/bench/load/swarm"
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

func TestThresholdNeedsARecordedFigure(t *testing.T) {
	const (
		swarm    = `"duration_s": 30, "hands_finished": 5, "moves_acked": 9, "longest_gap_ms": 3, "audit": {}, "prompts_unreachable": 0, "disconnects": 0`
		queue    = `"duration_s": 30, "commands": 9, "tickets": {"tickets": 4}, "disconnects": 0`
		release7 = `"timeline": {"points": [{"cluster_wait_ms": 0}]}` // from that release on, a result omits some figures of zero
	)
	for _, c := range []struct{ saved, holds, fails string }{
		{swarm, "disconnects=0 longest_gap<5", "players_waiting=0 turns_lost=0 refused=0 players_out=0 longest_outage<5"},
		{swarm + "," + release7, "players_waiting=0 turns_lost=0", "refused=0"},
		{swarm + `, "still_waiting": {"players": 1}, "prompts_auto_played": 2, "errors": null`, "players_waiting=1 turns_lost=2 refused=0", ""},
		{`"plan": "p", "sections": [], "summary": {` + swarm + `}`, "disconnects=0", "players_waiting=0 turns_lost=0"},
		{queue, "disconnects=0 moves=9", "players_waiting=0"},
		{queue + "," + release7, "players_waiting=0", ""},
		{`"duration_s": 30, "moves_acked": 0, "longest_gap_ms": 0, "audit": {}`, "", "longest_gap<5"},
		{`"fault": "kill", "tries": [{"moves_acked": 5}]`, "moves=5", "signals_lost<1"},
		{`"players": 8, "limit": {}, "swarm": {}, "held": {"signals": {"sent": 9, "sent_per_s": 3}}`, "peak_players=8 signals_per_second=3", "signal_p99<5"},
		{`"duration_s": 0, "moves_acked": 0, "audit": {}, "disconnects": 0, "error": "no gateway"`, "", "disconnects=0"},
		{`"fault": "kill", "tries": null`, "", "disconnects=0 longest_outage<5"},
	} {
		saved, copied := writeFile(t, "run.json", "{"+c.saved+"}"), filepath.Join(t.TempDir(), "copy.json")
		if _, err := runBench("report", saved, "--json", copied); err != nil {
			t.Fatal(err)
		}
		for _, file := range []string{saved, copied} {
			for threshold := range strings.FieldsSeq(c.holds) {
				if _, err := runBench("report", file, "--threshold", threshold); err != nil {
					t.Errorf("%s of {%s}: %v", filepath.Base(file), c.saved, err)
				}
			}
			for threshold := range strings.FieldsSeq(c.fails) {
				if _, err := runBench("report", file, "--threshold", threshold); err == nil || !strings.Contains(err.Error(), "did not measure") {
					t.Errorf("%s of {%s}: %s gives %v", filepath.Base(file), c.saved, threshold, err)
				}
			}
		}
	}
}

// The saved result is that of a swarm without the database and the status endpoints, which left its seats to auto-play.
func TestReportsSayWhatWasNotAudited(t *testing.T) {
	saved := writeFile(t, "run.json", `{"duration_s": 30, "hands_finished": 5, "moves_acked": 9, "prompts_auto_played": 0, "disconnects": 0,
		"audit": {"lost_moves": 0, "hands_settled_twice": 0, "events_wrong": 0, "prompts_timed_out": 0}, "timeline": {"points": [{"t": 1}]},
		"not_audited": ["that each hand is in the database once, with its scores (needs --db DSN)", "`+report.NoStatus+`",
			"moves and timeouts of seats left to auto-play (needs prompts that list their moves, or --binary FILE with a bot)"]}`)
	t.Chdir(t.TempDir())
	for _, file := range []string{saved, "first.json"} {
		out := map[string]string{saved: "first", "first.json": "second"}[file]
		_, err := runBench("report", file, "--json", out+".json", "--html", out+".html", "--csv", out+".csv", "--threshold", "turns_lost=0")
		if err == nil || !strings.Contains(err.Error(), "turns_lost=0") {
			t.Errorf("%s: the threshold gives %v", file, err)
		}
		for kind, wanted := range map[string][]string{
			".json": {`"hands_settled_twice": null`, `"lost_moves": null`, `"events_wrong": 0`, `"nodes": null`},
			".html": {"Hands settled twice not audited", "Prompts that timed out not audited", "Events that differ from the replay 0"},
			".csv":  {"0,not audited,not audited,not audited,0"},
		} {
			text, _ := os.ReadFile(out + kind)
			words := strings.Join(strings.Fields(regexp.MustCompile(`</?t[dhr]\b[^>]*>`).ReplaceAllString(string(text), " ")), " ")
			for _, want := range wanted {
				if !strings.Contains(words, want) {
					t.Errorf("%s has no %q", out+kind, want)
				}
			}
		}
	}
	audited := writeFile(t, "audited.json", `{"duration_s": 30, "hands_finished": 5, "moves_acked": 9, "prompts_auto_played": 0, "audit": {}}`)
	text, err := runBench("compare", saved, audited, "--threshold", "turns_lost<=1")
	if err == nil || !strings.Contains(strings.Join(strings.Fields(text), " "), "turns_lost not audited 0") {
		t.Errorf("%v\n%s", err, text)
	}
}

func TestThresholdsNeedThePlayersToPlay(t *testing.T) {
	const run = `{"duration_s": 30, "hands_finished": 5, "moves_acked": 9, "audit": {}, "move_latency_ms": {"p99": 5}`
	failover := writeFile(t, "failover.json", `{"fault": "kill", "tries": [{"turnout": {"asked": 400, "never_seated": 248}}]}`)
	if _, err := runBench("report", failover, "--threshold", "disconnects=0"); err == nil || !strings.Contains(err.Error(), "248 were never seated") {
		t.Errorf("failover: %v", err)
	}
	good := writeFile(t, "good.json", run+"}")
	for doubt, want := range map[string]string{`"turnout": {"asked": 400, "in_line": 248}`: "248 were waiting", `"generator_short_of_cpu": true`: "short of CPU"} {
		bad := writeFile(t, "bad.json", run+","+doubt+"}")
		for _, args := range [][]string{{"report", bad}, {"compare", good, bad}, {"compare", bad, good}} {
			if _, err := runBench(append(args, "--threshold", "p99<50")...); err == nil || !strings.Contains(err.Error(), want) {
				t.Errorf("%v: %v", args, err)
			}
		}
	}
}

// A generator's lag only adds to a latency, so a limit that is met is met, unless the lag has also lowered the load.
func TestGeneratorsLagFailsOnlyWhatItCouldHaveDistorted(t *testing.T) {
	const run = `{"duration_s": 30, "hands_finished": 5, "moves_acked": 9, "audit": {}, "move_latency_ms": {"p99": 35}, `
	kept := writeFile(t, "kept.json", run+`"generator_short_of_cpu": true, "load_kept": true}`)
	if text, err := runBench("report", kept, "--threshold", "p99<1s"); err != nil || !strings.Contains(text, "short of CPU") {
		t.Errorf("%v\n%s", err, text)
	}
	if _, err := runBench("compare", kept, kept, "--threshold", "p99<1.2"); err == nil || !strings.Contains(err.Error(), "short of CPU") {
		t.Errorf("a ratio: %v", err)
	}
	earlier := writeFile(t, "earlier.json", run+`"phases": {"steady": {"move_latency_ms": {"p50": 12, "p90": 22, "p99": 35}, "generator_lag_ms": {"p50": 10}}}}`)
	if _, err := runBench("report", earlier, "--threshold", "p99<1s"); err == nil || !strings.Contains(err.Error(), "short of CPU") {
		t.Errorf("a result of 0.9.0: %v", err)
	}
}

func TestTextNamesEventsAndMetThresholds(t *testing.T) {
	file := writeFile(t, "run.json", `{"players": 2, "duration_s": 30, "moves_acked": 9, "move_latency_ms": {}, "hands_finished": 3, "audit": {}, "timeline": {"marks": [
		{"t": 17, "kind": "fault", "text": "node-2 is down"}, {"t": 18, "kind": "term", "text": "node-1 leads shard 1"},
		{"t": 21, "kind": "back", "text": "node-2 is up again"}, {"t": 25, "kind": "fault", "text": "node-2 is down"}]}}`)
	text, _ := runBench("report", file, "--threshold", "hands>2", "--threshold", "hands>5")
	for part, want := range map[string]bool{
		"node-2 is down at 17 s (2 times in all)": true, "node-2 is up again at 21 s": true, "leads": false, "hands>2 met: measured 3": true, "hands>5 met": false,
	} {
		if strings.Contains(text, part) != want {
			t.Errorf("%q: want %v in\n%s", part, want, text)
		}
	}
}

func TestProgressLeavesOutPlayersWhoAreCutOff(t *testing.T) {
	out, err := os.Create(filepath.Join(t.TempDir(), "progress"))
	if err != nil {
		t.Fatal(err)
	}
	defer out.Close()
	progress(out)(swarm.Progress{Players: 24, Out: 20})
	if text, _ := os.ReadFile(out.Name()); !strings.Contains(string(text), " 4 of 24 players") {
		t.Errorf("%s", text)
	}
}

func TestIncompleteRunPassesNoGate(t *testing.T) {
	const played = `"duration_s": 30, "hands_finished": 5, "audit": {}, "moves_acked": `
	for saved, want := range map[string]string{
		played + `0`:                        "made no move",
		played + `9, "stopped_early": true`: "stopped before its end",
		`"fault": "kill", "tries": [{"moves_acked": 5}], "interrupted": true`:            "nterrupted",
		`"plan": "p", "sections": [], "interrupted": true, "summary": {` + played + `9}`: "nterrupted",
		`"players": 8, "limit": {}, "swarm": {` + played + `9}, "error": "interrupted"`:  "ended early",
	} {
		file := writeFile(t, "run.json", "{"+saved+"}")
		_, err := runBench("report", file, "--threshold", "moves>=0")
		r, _, _ := readResult(file)
		if err == nil || !strings.Contains(err.Error(), want) || !strings.Contains(r.page.Failure(), want) {
			t.Errorf("{%s}: %v; the page says %q", saved, err, r.page.Failure())
		}
	}
}

func TestSignalsAreOnEveryPage(t *testing.T) {
	const signals = `"signals": {"sent": 40, "received": 80, "missed": 2}`
	for _, saved := range []string{`"duration_s": 30, "moves_acked": 0, "audit": {}, `, `"fault": "kill", "tries": [{}], `} {
		html := filepath.Join(t.TempDir(), "run.html")
		out, err := runBench("report", writeFile(t, "run.json", "{"+saved+signals+"}"), "--threshold", "signals_lost=5%", "--html", html)
		page, _ := os.ReadFile(html)
		if err != nil || !strings.Contains(out, "2 missed by") || !strings.Contains(string(page), "2 missed by") {
			t.Errorf("{%s}: %v\n%s", saved, err, out)
		}
	}
	if _, err := runBench("swarm", "--threshold", "signal_p99<1s"); err == nil || !strings.Contains(err.Error(), "--player only") {
		t.Error(err)
	}
}
