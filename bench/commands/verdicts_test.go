package commands

import (
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"teahouse/bench/audit/logs"
	"teahouse/bench/load/echo"
	"teahouse/bench/load/scale"
	"teahouse/bench/report"
)

// wantError checks that err contains want, or is nil if want is empty.
func wantError(t *testing.T, what string, err error, want string) {
	t.Helper()
	if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
		t.Errorf("%s: got %v, want %q", what, err, want)
	}
}

func TestCommandThatChecksNothingFails(t *testing.T) {
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	go echo.Serve(t.Context(), ln)
	t.Chdir(t.TempDir())
	for line, want := range map[string]string{
		"echo --plain --connections 1 --warmup 1ms --duration 1ns --addr " + ln.Addr().String(): "no message was echoed",
		"idle --duration 1s":                  "at least 10s",
		"objects --size 0":                    "greater than zero",
		`rules --json a --rules {"cap":6}`:    "",
		`rules --json b --rules {"nosuch":6}`: "nosuch",
	} {
		_, err := runBench(strings.Fields(line)...)
		wantError(t, line, err, want)
	}
}

func TestIncompleteQueueRunMeetsNoThreshold(t *testing.T) {
	for saved, want := range map[string]string{
		`"tickets": {"tickets": 4}`:                        "",
		`"tickets": {}`:                                    "no player got a ticket",
		`"tickets": {"tickets": 4}, "stopped_early": true`: "stopped before",
	} {
		file := writeFile(t, "run.json", `{"duration_s": 5, "commands": 9, "disconnects": 0, `+saved+"}")
		html := filepath.Join(t.TempDir(), "run.html")
		_, err := runBench("report", file, "--threshold", "disconnects=0")
		wantError(t, saved, err, want)
		text, _ := runBench("report", file, "--html", html)
		page, _ := os.ReadFile(html)
		if passes := want == ""; strings.Contains(text, "clean") != passes || strings.Contains(string(page), "All guarantees held") != passes {
			t.Errorf("%s: the text or the page has the wrong verdict:\n%s", saved, text)
		}
	}
}

func TestLogsNeedSomethingToCheck(t *testing.T) {
	alone, replicated := []logs.Group{{Entries: 9}}, []logs.Group{{Entries: 9, Compared: 9}}
	wantError(t, "one node", logs.Report{Groups: alone}.Unchecked(), "nothing was compared")
	wantError(t, "one node with moves", logs.Report{Groups: alone, Moves: logs.Moves{Acknowledged: 2, Found: 1, Unseen: 1}}.Unchecked(), "")
	wantError(t, "replicas", logs.Report{Groups: replicated}.Unchecked(), "")
	wantError(t, "compacted", logs.Report{Groups: replicated, Moves: logs.Moves{Acknowledged: 2, Unseen: 2}}.Unchecked(), "no move was checked")
}

func TestScaleNeedsPlayAndItsKill(t *testing.T) {
	played := report.Summary{MovesAcked: 9, HandsFinished: 1}
	wantError(t, "auto-play", scale.Result{Swarm: report.Summary{HandsFinished: 1}}.Unchecked(""), "made 0 moves")
	wantError(t, "no hand", scale.Result{Swarm: report.Summary{MovesAcked: 9}}.Unchecked(""), "finished 0 hands")
	wantError(t, "play", scale.Result{Swarm: played}.Unchecked(""), "")
	wantError(t, "no kill", scale.Result{Swarm: played, Steps: []scale.Step{{}}}.Unchecked(scale.Any), "killed no node")
	wantError(t, "a kill", scale.Result{Swarm: played, Steps: []scale.Step{{}, {Killed: "node-1"}}}.Unchecked(scale.Any), "")
}

func TestChaosTakesAScriptedGameAndItsPlayer(t *testing.T) {
	_, err := runBench("chaos", "--game", "node main.js", "--player", "node player.js", "--threshold", "overlap>1")
	wantError(t, "the flags are accepted, so the threshold is checked", err, "overlap")
}
