package page

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"teahouse/bench/report"
)

const hostile = `</script><script>alert("x")</script><img src=http://example.com/x onerror=alert(1)>`

// played returns a summary with hostile text in fields that come from outside this program.
func played() report.Summary {
	var r report.Recorder
	at := time.Unix(0, 0)
	for i := range 20 {
		at = at.Add(time.Second)
		took := report.Coarse()
		took.Record(time.Duration(139+50*i) * time.Millisecond)
		r.Add(report.Step{End: at, Length: time.Second, Took: took, Moves: 10 * i, Players: 8, Outage: time.Duration(i) * time.Millisecond, Cores: report.CPU{Nodes: 1}, Memory: report.CPU{Nodes: 2}})
		r.Mark(at, report.Fault, hostile)
	}
	return report.Summary{
		Players: 8, HandsFinished: 1, Errors: map[string]int{hostile: 1}, NotAudited: []string{hostile},
		Queues: []report.Queue{{Name: hostile}},
		Run:    &report.Run{Command: hostile, Version: hostile, Machine: hostile}, Timeline: r.Timeline(),
	}
}

func written(t *testing.T, p Page) string {
	t.Helper()
	var out bytes.Buffer
	if err := Write(&out, p); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

// Markup in names is escaped, and the page loads no external resources.
func TestEscaped(t *testing.T) {
	text := written(t, Swarm(played()))
	if strings.Contains(text, "<img") || strings.Contains(text, "</script><script>alert") {
		t.Error("a text has become part of the page")
	}
	if got := strings.Count(text, "<script"); got != 3 {
		t.Errorf("%d scripts", got)
	}
	if !strings.Contains(text, `content="default-src 'none';`) {
		t.Error("the page may ask others for something")
	}
	if found := regexp.MustCompile(`(?i)<[a-z][^<>]*\s(src|href|action)\s*=`).FindString(text); found != "" {
		t.Errorf("%s", found)
	}
	_, rest, _ := strings.Cut(text, `id="data">`)
	rest, _, _ = strings.Cut(rest, "</script>")
	var d data
	if err := json.Unmarshal([]byte(rest), &d); err != nil || len(d.Columns["p99_ms"]) != 20 || d.Marks[0].Text != hostile {
		t.Errorf("%v: %d points", err, len(d.Columns["p99_ms"]))
	}
}

// A run in which nothing happened, or that an old version has written, has a page without charts.
func TestWithoutTimeline(t *testing.T) {
	for _, s := range []report.Summary{{}, {Timeline: &report.Timeline{}}, {Audit: report.Audit{LostMoves: 2}}} {
		text := written(t, Swarm(s))
		if strings.Contains(text, "<script") || !strings.Contains(text, "broken") {
			t.Errorf("%.300s", text)
		}
	}
}

// The vendored uPlot has the version that uplot.sh names, and the page includes its licence.
func TestCopy(t *testing.T) {
	tool, err := os.ReadFile("uplot.sh")
	if err != nil {
		t.Fatal(err)
	}
	version := regexp.MustCompile(`(?m)^version=(.+)$`).FindSubmatch(tool)
	if version == nil || !strings.Contains(plotScript, "(v"+string(version[1])+")") {
		t.Errorf("uplot holds another version than uplot.sh takes (%s): run it", version)
	}
	if text := written(t, Swarm(played())); !strings.Contains(text, "Copyright (c) 2022 Leon Sorokin") {
		t.Error("the page has uPlot without its licence")
	}
}

// A real browser draws all charts.
func TestBrowser(t *testing.T) {
	if os.Getenv("TEAHOUSE_SLOW") == "" {
		t.Skip("TEAHOUSE_SLOW is not set")
	}
	chromium := os.Getenv("CHROMIUM")
	if chromium == "" {
		chromium = "/usr/bin/chromium"
	}
	file := filepath.Join(t.TempDir(), "report.html")
	// The spy collects the labels that are drawn on each canvas.
	const spy = `<script>CanvasRenderingContext2D.prototype.fillText = function (text) { this.canvas.title += "|" + text };</script><script`
	if err := os.WriteFile(file, []byte(strings.Replace(written(t, Swarm(played())), "<script", spy, 1)), 0o600); err != nil {
		t.Fatal(err)
	}
	cmd := exec.CommandContext(t.Context(), chromium, "--headless", "--no-sandbox", "--disable-gpu", "--user-data-dir="+t.TempDir(), "--dump-dom", "file://"+file)
	var errors bytes.Buffer
	cmd.Stderr = &errors
	page, err := cmd.Output()
	if err != nil {
		t.Fatalf("%v\n%s", err, errors.String())
	}
	// One chart each for players, moves, latency, outages, CPU and memory.
	if got := bytes.Count(page, []byte("<canvas")); got != 6 {
		t.Errorf("%d charts\n%s", got, errors.String())
	}
	if !bytes.Contains(page, []byte("|100|200|500|1,000|2,000")) {
		t.Errorf("the latency axis lacks round ticks: %s", regexp.MustCompile(`<canvas[^>]*>`).FindAll(page, -1))
	}
}

func TestVerdict(t *testing.T) {
	passed := report.Summary{HandsFinished: 1}
	unmet := fmt.Errorf("threshold %s not met", "hands=2")
	for want, p := range map[string]Page{
		`held">All checks passed<`:                        Swarm(passed).WithFailure(nil),
		`broken">threshold hands=2 not met<`:              Swarm(passed).WithFailure(unmet),
		`broken">No hand was finished; threshold hands=2`: Swarm(report.Summary{}).WithFailure(unmet),
		`warned">Passed with warnings<`:                   Swarm(report.Summary{HandsFinished: 1, GeneratorShort: true}),
		`held">Passed, but some checks were not made<`:    Swarm(report.Summary{HandsFinished: 1, NotAudited: []string{"events"}}),
	} {
		if !strings.Contains(written(t, p), `"verdict `+want) {
			t.Errorf("the page lacks %s; its verdict is %q", want, p.Verdict)
		}
	}
}

func TestRunWithoutMarks(t *testing.T) {
	s := played()
	s.Timeline.Marks = nil
	if !strings.Contains(written(t, Swarm(s)), `"marks":[]`) {
		t.Error("the script gets no list of marks")
	}
}

func TestMergedSwarmsShowTheirOverlap(t *testing.T) {
	var s report.Summary
	if err := json.Unmarshal([]byte(`{"players": 8, "duration_s": 20, "overlap": {"duration_s": 5, "swarms": [{}, {}]}}`), &s); err != nil {
		t.Fatal(err)
	}
	var out strings.Builder
	if err := Write(&out, Swarm(s)); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"overlap for only 25 %", "2 swarms for 5.00 s"} {
		if !strings.Contains(out.String(), want) {
			t.Errorf("the page lacks %q", want)
		}
	}
}

func TestCountsExplainEachOther(t *testing.T) {
	ramp := &report.Phases{RampUp: report.RampUp{Logins: 1}}
	overloaded := report.Summary{Unseated: report.Unseated{Players: 350}, Turnout: report.Turnout{Asked: 400, InLineAtEnd: 344}}
	for want, s := range map[string]report.Summary{
		"0 resumed; also 74 dropped on purpose, 73 resumed": {Drops: &report.Drops{Count: 74, Resumed: 73}},
		"344 of them in line":                               overloaded,
		"1 logins":                                          {Players: 1, DurationS: 30, Phases: ramp},
	} {
		if !strings.Contains(written(t, Swarm(s)), want) {
			t.Errorf("the page lacks %q", want)
		}
	}
	search := written(t, Swarm(report.Summary{Players: 160, DurationS: 30, Phases: ramp}))
	if strings.Contains(search, "1 logins") || strings.Contains(search, "Login latency") {
		t.Error("the first login of a search stands for all")
	}
}

func TestPageShowsSignals(t *testing.T) {
	s := played()
	without := Swarm(s)
	s.Signals = report.Signals{Sent: 100, Received: 300, Missed: 2, DelayMS: report.Millis{P99: 12}}
	p := Swarm(s)
	tile := p.Tiles[len(p.Tiles)-1]
	if len(p.Tiles) != len(without.Tiles)+1 || !strings.Contains(fmt.Sprint(tile), "2.00 % lost") || p.Tables[0].Title != "Signals" {
		t.Errorf("%v, %v", tile, p.Tables[0])
	}
}
