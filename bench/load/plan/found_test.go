package plan

import (
	"math"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"teahouse/bench/load/find"
	"teahouse/bench/report"
)

// searched returns the result of a search on some nodes, which held 120 players. Each has a table with bots, and moves every 2 s.
func searched(nodes int, limit find.Resource) find.Result {
	usage := &find.Usage{Nodes: nodes, Gateways: 1, Tables: 118, NodeCores: 2.4, GatewayCores: 0.1, Queries: 30, LogBytes: 60e3}
	return find.Result{Players: 120, MovesPerS: 60, Limit: find.Limit{Resource: limit}, Held: find.Step{Players: 120, HandsPerS: 3, Confirms: true, Usage: usage}}
}

func planFrom(t *testing.T, r find.Result, nodes int, l Load) (Plan, string, error) {
	t.Helper()
	file := filepath.Join(t.TempDir(), "found.json")
	if err := report.WriteJSON(file, r); err != nil {
		t.Fatal(err)
	}
	c, err := Read(file, nodes)
	if err != nil {
		return Plan{}, "", err
	}
	l.Cores, l.Use = 4, 0.5
	if l.Pace == 0 {
		l.Pace = c.FoundPace()
	}
	p, err := Make(c, l)
	if err != nil {
		t.Fatal(err)
	}
	var text strings.Builder
	p.Print(&text)
	return p, text.String(), nil
}

func TestPlanFromASearch(t *testing.T) {
	blind := searched(3, find.Unknown)
	blind.Held.Usage = nil
	for name, c := range map[string]struct {
		find.Result
		measured        int
		load            Load
		nodes, gateways int
		says            string
	}{
		"few players":         {searched(3, find.NodeCPU), 0, Load{Players: 10}, 3, 2, "for failover"},
		"the measured load":   {searched(3, find.NodeCPU), 0, Load{Players: 120}, 4, 2, "3 nodes hold 120 players, and all 4 hold 160"},
		"one more":            {searched(3, find.NodeCPU), 0, Load{Players: 121}, 5, 2, "121 players at 121 tables"},
		"twice":               {searched(3, find.Workers), 0, Load{Players: 240}, 7, 2, "EXTRAPOLATED to 2"},
		"from six nodes":      {searched(6, find.NodeCPU), 0, Load{Players: 240}, 13, 2, "on 6 nodes"},
		"slower players":      {searched(3, find.NodeCPU), 0, Load{Players: 240, Pace: 4e9}, 4, 2, "60.0 moves per second\n"},
		"half full":           {searched(3, find.NodeCPU), 0, Load{Players: 120, Fill: 0.5}, 7, 2, "6 nodes hold 120"},
		"no replicas":         {searched(1, find.NodeCPU), 0, Load{Players: 240}, 7, 2, "lacked replicas"},
		"workers of one node": {searched(1, find.Workers), 0, Load{Players: 480}, 5, 2, "4 nodes hold 480"},
		"gateway":             {searched(3, find.Gateway), 0, Load{Players: 480}, 13, 5, "fewer may do"},
		"generator":           {searched(3, find.Generator), 0, Load{Players: 240}, 7, 2, "fewer may do"},
		"database":            {searched(3, find.Database), 0, Load{Players: 240}, 7, 2, "do NOT relieve the database"},
		"no status":           {blind, 3, Load{Players: 240}, 7, 2, "ASSUMES that the nodes were the limit"},
	} {
		p, text, err := planFrom(t, c.Result, c.measured, c.load)
		if err != nil || p.Nodes != c.nodes || p.Gateways != c.gateways || !strings.Contains(text, c.says) || p.HoldsWithSpare < c.load.Players {
			t.Errorf("%s: %v\n%s", name, err, text)
		}
	}

	p, text, _ := planFrom(t, searched(3, find.NodeCPU), 0, Load{Players: 240})
	if math.Abs(p.NodeCores-4.8/7) > 0.01 || p.QueriesS != 60 || math.Abs(p.LogMB-0.12/7) > 1e-6 {
		t.Errorf("the costs are not twice the measured ones on 7 nodes: %v cores\n%s", p.NodeCores, text)
	}
}

func TestPlanRefusesAFailedSearch(t *testing.T) {
	blind, broken, none := searched(3, find.Unknown), searched(3, find.Workers), searched(3, find.Workers)
	blind.Held.Usage, broken.Swarm.Audit.LostMoves, none.Players = nil, 1, 0
	for says, r := range map[string]find.Result{"--measured-nodes": blind, "the audit failed": broken, "no capacity was found": none} {
		if _, _, err := planFrom(t, r, 0, Load{Players: 100}); err == nil || !strings.Contains(err.Error(), says) {
			t.Errorf("want %q, got %v", says, err)
		}
	}
}

func TestPlanUsesWhatWasMeasuredAndMarksTheRest(t *testing.T) {
	r := searched(3, find.Workers)
	guessed, text, _ := planFrom(t, r, 0, Load{Players: 120})
	if !slices.Contains(guessed.Unmeasured, "hand archives") || !strings.Contains(text, "GB per day *") || !strings.Contains(text, "give it --db") {
		t.Errorf("the archives of mahjong are not marked:\n%s", text)
	}

	r.Swarm.Records = report.Records{Hands: 10, Moves: 300, Bytes: 1e6, StateBytes: 1e5}
	r.Held.Usage.ClientBytes, r.Held.Usage.KeptBytes = 1e6, 118*40e3
	p, text, _ := planFrom(t, r, 0, Load{Players: 120})
	unmeasured := "memory per node, coordinator, failover pause, memory per gateway, database, database size, total gateway network"
	near := func(a, b float64) bool { return math.Abs(a-b) < 0.01 }
	if !near(p.ArchiveGB, 2*1e5*86400/1e9) || !near(p.ClientsOnlyMbit, 8) || !near(p.QueriesS, 30) || !near(p.NodeMB-guessed.NodeMB, 120*(60+40)/3/1e3) ||
		strings.Join(p.Unmeasured, ", ") != unmeasured || strings.Count(text, "*") != len(p.Unmeasured)+1 {
		t.Errorf("%q\n%s", p.Unmeasured, text)
	}

	r.Held.Usage.Nodes = 1
	if p, _, _ := planFrom(t, r, 0, Load{Players: 120}); !slices.Contains(p.Unmeasured, "network between nodes") {
		t.Errorf("one node has measured replication: %q", p.Unmeasured)
	}
	r.Held.Usage.Nodes, r.Held.Usage.Unseen = 3, []string{"node-2"}
	if p, _, _ := planFrom(t, r, 0, Load{Players: 120}); len(p.Unmeasured) != 11 {
		t.Errorf("without a node's status: %q", p.Unmeasured)
	}
	r.Held.Signals.Sent, r.PaceS = 1, new(1.0)
	c, _ := Found(r, 0)
	if _, err := c.PaceFor(time.Second); err == nil {
		t.Error("another pace scales the signals")
	}
}
