package live

import (
	"errors"
	"flag"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/x/ansi"

	"teahouse/bench/load/swarm"
	"teahouse/bench/report"
)

var update = flag.Bool("update", false, "write the expected screens")

// second returns a run's progress after n of 40 seconds; a node dies at 10 and is back at 16.
func second(n int) swarm.Progress {
	p := swarm.Progress{
		Players: 200, Tables: 49, MovesPerS: 240 + float64(n%7)*9, Hands: 3 * n, OutageMS: 218, Left: time.Duration(40-n) * time.Second, Playing: true,
		Last: report.Point{P50: 6.2, P99: 30 + float64(n%5)*11, OutageMS: 20, NodesCPU: 0.41, GatewayCPU: 0.09, SwarmCPU: 0.14, NodesMB: 370, GatewayMB: 65, SwarmMB: 90},
	}
	switch n {
	case 10:
		p.Last.OutageMS = 218
		p.Marks = []report.Mark{{At: 9.5, Kind: report.Fault, Text: "node-2 has gone"}, {At: 9.8, Kind: report.Term, Text: "node-3 leads shards 2, 5"}}
	case 16:
		p.Marks = []report.Mark{{At: 15.9, Kind: report.Back, Text: "node-2 \x1b[2Jruns again"}}
	}
	return p
}

func played(seconds, width, height int) *model {
	m := &model{title: "200 players for 40s", width: width, height: height, stop: func() {}}
	for n := range seconds {
		m.Update(second(n + 1))
	}
	return m
}

func TestScreens(t *testing.T) {
	for name, m := range map[string]*model{
		"80x24": played(25, 80, 24), "132x40": played(25, 132, 40), "login": {title: "200 players for 40s", width: 80, height: 24, now: swarm.Progress{Players: 57}},
	} {
		var lines []string
		for line := range strings.Lines(ansi.Strip(m.render())) {
			lines = append(lines, strings.TrimRight(line, " \n"))
		}
		got, file := strings.Join(lines, "\n")+"\n", filepath.Join("testdata", name+".txt")
		if *update {
			if err := os.WriteFile(file, []byte(got), 0o644); err != nil {
				t.Fatal(err)
			}
		}
		want, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		if got != string(want) {
			t.Errorf("%s is different; if that is right: go test ./bench/load/live -update\n%s", name, got)
		}
	}
}

// The view fits a window of any size, and control characters in external text do not reach the terminal.
func TestFits(t *testing.T) {
	for _, size := range [][2]int{{1, 1}, {0, 0}, {20, 5}, {26, 24}, {79, 23}, {500, 100}} {
		for _, seconds := range []int{0, 1, 30, 2 * maxPoints} {
			m := played(seconds, size[0], size[1])
			for range 2 * maxEvents {
				m.Update(said("\x1b]0;x\a" + strings.Repeat("long ", 50)))
			}
			text := m.render()
			lines := strings.Split(text, "\n")
			if len(lines) > max(1, size[1]) || len(m.points) > maxPoints || len(m.events) > maxEvents {
				t.Fatalf("%v after %d s: %d lines, %d points, %d events", size, seconds, len(lines), len(m.points), len(m.events))
			}
			for _, line := range lines {
				if w := ansi.StringWidth(line); w > size[0] {
					t.Fatalf("%v: a line of %d: %q", size, w, line)
				}
			}
			if strings.Contains(text, "\x1b]") || strings.Contains(text, "\x1b[2J") || strings.Contains(text, "\a") {
				t.Fatalf("%v: a command for the terminal", size)
			}
		}
	}
}

func TestKeys(t *testing.T) {
	stops := 0
	m := played(3, 80, 24)
	m.stop = func() { stops++ }
	interrupt := tea.KeyPressMsg{Code: 'c', Mod: tea.ModCtrl}
	_, cmd := m.Update(interrupt)
	if cmd == nil || cmd() != nil || stops != 1 || m.abandoned || !strings.Contains(m.render(), "finishing open hands") {
		t.Errorf("the first Ctrl-C: %d stops\n%s", stops, m.render())
	}
	_, cmd = m.Update(interrupt)
	if cmd == nil || cmd() != tea.Quit() || stops != 1 || !m.abandoned {
		t.Errorf("the second Ctrl-C: %d stops", stops)
	}
	if _, cmd = m.Update(over{}); cmd == nil || cmd() != tea.Quit() {
		t.Error("the end of the play does not end the view")
	}
}

// Without a terminal, the nil View still runs the load test.
func TestNoTerminal(t *testing.T) {
	var view *View // New returns nil without a terminal
	failed := errors.New("x")
	if err := view.Run(nil, func() error { return failed }); err != failed || view.Lines(os.Stderr) != io.Writer(os.Stderr) {
		t.Errorf("%v", err)
	}
}

const childEnv = "TEAHOUSE_LIVE_CHILD"

func TestShortWaitsAreNotRed(t *testing.T) {
	red, _, _ := strings.Cut(coloured(ansi.Red, "x"), "x")
	for longest, want := range map[float64]bool{999: false, 1000: true} {
		m := played(5, 80, 24)
		m.now.OutageMS = longest
		if got := strings.Contains(strings.Join(m.charts(), ""), red); got != want {
			t.Errorf("a longest wait of %v ms: red is %v", longest, got)
		}
	}
}
