package scale

import (
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"teahouse/bench/report"
	"teahouse/deploy/cluster"
	"teahouse/pkg/admin/operator"
)

func TestCheck(t *testing.T) {
	for name, c := range map[string]struct {
		cfg  Config
		fine bool
	}{
		"a plan":                 {Config{Plan: []int{1, 3}}, true},
		"with a victim":          {Config{Plan: []int{3}, Kill: Mover}, true},
		"constant load":          {Config{Plan: []int{3, 9}, PlayersPerNode: 8}, true},
		"kills at constant load": {Config{Plan: []int{3, 9}, PlayersPerNode: 8, Kill: Any}, false},
		"no plan":                {Config{}, false},
		"no nodes":               {Config{Plan: []int{3, 0}}, false},
		"too many nodes":         {Config{Plan: []int{cluster.MaxNodes + 1}}, false},
		"unknown victim":         {Config{Plan: []int{3}, Kill: "gateway"}, false},
		"negative length":        {Config{Plan: []int{3}, For: -1}, false},
	} {
		if err := c.cfg.Check(); (err == nil) != c.fine {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// between can return every size from the plan's minimum to its maximum.
func TestBetween(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 0))
	for seen := make(map[int]bool); len(seen) < 4; {
		n := between(random, []int{5, 3, 6})
		if n < 3 || n > 6 {
			t.Fatalf("%d nodes", n)
		}
		seen[n] = true
	}
}

func TestUnevenness(t *testing.T) {
	tables := func(n operator.Node) int { return n.Tables }
	for name, c := range map[string]struct {
		nodes []operator.Node
		want  float64
	}{
		"nothing":   {[]operator.Node{{}, {}}, 1},
		"even":      {[]operator.Node{{Tables: 4}, {Tables: 4}}, 1},
		"one has":   {[]operator.Node{{Tables: 4}, {}}, 2},
		"by weight": {[]operator.Node{{Tables: 8, Weight: 2}, {Tables: 4, Weight: 1}}, 1},
	} {
		if got, _ := unevenness(c.nodes, tables); got != c.want {
			t.Errorf("%s: %v, want %v", name, got, c.want)
		}
	}
}

func TestHeld(t *testing.T) {
	fine := report.Summary{HandsFinished: 1}
	lost, broken := fine, fine
	lost.Disconnects, broken.Audit.LostMoves = 1, 1
	for name, c := range map[string]struct {
		sum  report.Summary
		want bool
	}{"fine": {fine, true}, "a lost connection": {lost, false}, "a lost move": {broken, false}, "no hand": {report.Summary{}, false}} {
		if got := (Result{Swarm: c.sum}).Held(); got != c.want {
			t.Errorf("%s: %v", name, got)
		}
	}
}

func TestPrint(t *testing.T) {
	steps := []Step{
		{To: 3, Usage: Usage{Goroutines: 100}},
		{From: 3, To: 5, Killed: "node-4", During: Felt{123, 456}, Usage: Usage{Goroutines: 200}},
		{From: 5, To: 3, Usage: Usage{Goroutines: 250}},
		{From: 3, To: 3, Usage: Usage{Goroutines: 300}, Tables: 1.5, TablesMean: 4, Elections: 2},
	}
	if line := steps[1].String(); !strings.HasPrefix(line, "3 → 5 ") || !strings.Contains(line, "123   456") || !strings.Contains(line, "node-4 was killed") {
		t.Errorf("%q", line)
	}
	if line := steps[3].String(); !strings.Contains(line, " 6/4.0 ") || !strings.HasSuffix(line, "quiet period: 2") {
		t.Errorf("%q", line)
	}
	var out strings.Builder
	if err := (Result{Steps: steps}).Print(&out); err != nil {
		t.Fatal(err)
	}
	at := 0
	for _, want := range []string{"100 goroutines", "midway", "250 goroutines", "last time", "300 goroutines", "200 goroutines", "audit"} {
		next := strings.Index(out.String()[at:], want)
		if next < 0 {
			t.Fatalf("no %q after %d in\n%s", want, at, &out)
		}
		at += next
	}
}

func TestDiskUsage(t *testing.T) {
	dir := t.TempDir()
	if err := os.Mkdir(filepath.Join(dir, "log"), 0o700); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"a", "log/b"} {
		if err := os.WriteFile(filepath.Join(dir, name), make([]byte, 1000), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if n, err := diskUsage(dir); n != 2000 || err != nil {
		t.Errorf("%d bytes, %v", n, err)
	}
	if n, err := diskUsage(filepath.Join(dir, "gone")); n != 0 || err != nil {
		t.Errorf("%d bytes, %v", n, err)
	}
}
