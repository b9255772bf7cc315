package plan

import (
	"math"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"testing/quick"
	"time"

	"teahouse/bench/report"
)

// The costs that come with the program are those of a measurement, whole.
func TestKnown(t *testing.T) {
	file := filepath.Join(t.TempDir(), "costs.json")
	if err := os.WriteFile(file, known, 0o600); err != nil {
		t.Fatal(err)
	}
	c, err := Read(file, 0)
	all := Known()
	if all.Small.PauseMS <= 0 || all.Large.PauseMS <= 0 || all.Large.NodesMoveUS <= 0 || all.Large.GatewayMoveUS <= 0 || all.Large.MovesPerS <= 0 {
		t.Errorf("figures.json has %+v and %+v", all.Small, all.Large)
	}
	c.Small, c.Large, c.crowd = all.Small, all.Large, all.crowd
	if err != nil || c != all {
		t.Fatal(err)
	}
	if c.Rounds < 3 || !strings.HasPrefix(c.Run.Command, "bench plan --measure") || c.DatabaseMoveUS <= 0 || c.TableKB <= 0 || c.ClientKB <= 0 || c.RaftBytes <= 0 || c.ArchiveBytes <= 0 || c.QueriesPerHand <= 0 {
		t.Errorf("%+v", c)
	}
}

func TestPlan(t *testing.T) {
	c := Costs{
		Players: 100, MovesPerS: 100, NodesMoveUS: 1000, GatewayMoveUS: 200, DatabaseMoveUS: 100, NodeIdle: 0.1, GatewayIdle: 0.1,
		NodeMB: 100, GatewayMB: 50, ClientKB: 10, TableKB: 300, MovesPerHand: 50, QueriesPerHand: 20, GatewayBytes: 1000, RaftBytes: 500, LogBytes: 600, Syncs: 1, ArchiveBytes: 1000,
	}
	for _, w := range []struct {
		load                    Load
		nodes, shards, gateways int
		beyond                  float64
	}{
		{Load{Players: 4, Pace: 10 * time.Second, Cores: 4, Use: 0.5}, 3, 6, 2, 0.004},
		{Load{Players: 1000, Pace: 10 * time.Second, Cores: 4, Use: 0.5}, 3, 6, 2, 1},
		// 10 processors for nodes, of which each machine gives 1.9; 2 for gateways; and one more of each.
		{Load{Players: 100_000, Pace: 10 * time.Second, Cores: 4, Use: 0.5}, 7, 14, 4, 100},
		// As many tables as the shards of all but one can take.
		{Load{Players: 100_000, Pace: time.Hour, Cores: 4, Use: 0.5}, 5, 10, 4, 0.2777777777777778},
	} {
		p, err := Make(c, w.load)
		if err != nil || p.Nodes != w.nodes || p.Shards != w.shards || p.Gateways != w.gateways || p.Beyond != w.beyond {
			t.Errorf("%+v: %v, %d nodes, %d shards, %d gateways, %v times what was measured", w.load, err, p.Nodes, p.Shards, p.Gateways, p.Beyond)
		}
		if said := strings.Contains(p.Basis(), "EXTRAPOLATED"); said != (w.beyond > 1) {
			t.Errorf("%+v: %s", w.load, p.Basis())
		}
	}
	for _, l := range []Load{{}, {Players: 4, Pace: time.Second, Cores: 1}, {Players: 4, Pace: time.Second, Cores: 1, Use: 0.05}} {
		if _, err := Make(c, l); err == nil {
			t.Errorf("%+v is planned", l)
		}
	}
}

func TestSeveralClusters(t *testing.T) {
	for players, clusters := range map[int]int{1: 1, 4 * ClusterTables: 1, 4*ClusterTables + 1: 2, 1_000_000: 3, math.MaxInt: math.MaxInt/(4*ClusterTables) + 1} {
		p, err := Make(Known(), Load{Players: players, Pace: time.Second, Cores: 16, Use: 0.5})
		if err != nil || p.Clusters != clusters || p.Tables > ClusterTables || float64(p.Clusters)*float64(4*p.Tables) < float64(players) {
			t.Errorf("%d players: %d clusters of %d tables, %v", players, p.Clusters, p.Tables, err)
		}
		var out strings.Builder
		if err := p.Print(&out); err != nil || strings.Contains(out.String(), " clusters") != (clusters > 1) {
			t.Errorf("%d players: %v\n%s", players, err, &out)
		}
	}
}

// While one machine of a kind is away the others stay below the share, and more players never take less.
func TestOneAway(t *testing.T) {
	c := Known()
	check := func(players uint16, seconds, cores uint8) bool {
		l := Load{Players: int(players) + 1, Pace: time.Duration(seconds%60+1) * time.Second, Cores: int(cores%16) + 1, Use: 0.5}
		p, err := Make(c, l)
		if err != nil {
			return false
		}
		room := float64(l.Cores)*l.Use + 1e-9
		nodes := c.nodeCPU().at(p.MovesPerS/float64(p.Nodes-1)) + c.NodeIdle
		gateways := (p.GateCores-c.GatewayIdle)*float64(p.Gateways)/float64(p.Gateways-1) + c.GatewayIdle
		l.Players *= 2
		more, err := Make(c, l)
		return err == nil && nodes <= room && gateways <= room && p.Tables <= (p.Nodes-1)*ShardsPerNode*ShardTables && more.Nodes >= p.Nodes && more.Gateways >= p.Gateways
	}
	if err := quick.Check(check, nil); err != nil {
		t.Error(err)
	}
}

// The bounds are those of the programs.
func TestBounds(t *testing.T) {
	for _, b := range []struct {
		file, pattern string
		want          int
	}{
		{"node/shard/config.go", `&c\.MaxTables, ([0-9_]+)`, ShardTables},
		{"node/coordinator/state/internal/queueconfig/settings.go", `&c\.LedShards: ([0-9_]+)`, ShardsPerNode},
		{"node/coordinator/state/internal/queueconfig/settings.go", `&l\.Tables: ([0-9_]+)`, ClusterTables},
		{"gateway/edge/flags.go", `"max-conns", 0, "[^"]*\(default ([0-9]+)\)`, GatewayClients},
	} {
		text, err := os.ReadFile(filepath.Join("../../..", b.file))
		if err != nil {
			t.Fatal(err)
		}
		found := regexp.MustCompile(b.pattern).FindSubmatch(text)
		if found == nil {
			t.Errorf("%s does not say %s any more", b.file, b.pattern)
			continue
		}
		if got, _ := strconv.Atoi(strings.ReplaceAll(string(found[1]), "_", "")); got != b.want {
			t.Errorf("%s: %d, and plans count with %d", b.file, got, b.want)
		}
	}
}

func TestRead(t *testing.T) {
	for _, text := range []string{"", "{", "{}", `{"nodes_us_per_move": "x"}`, `[]`} {
		file := filepath.Join(t.TempDir(), "costs.json")
		if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		if _, err := Read(file, 0); err == nil || !strings.Contains(err.Error(), "costs.json") {
			t.Errorf("%q: %v", text, err)
		}
	}
}

func TestBatching(t *testing.T) {
	// Each node spends 0.05 cores and 50 fsyncs a second on batches, and 100 µs on each move of its share.
	c := Costs{
		MovesPerS: 300, NodesMoveUS: 600, Syncs: 0.5, GatewayMoveUS: 1, MovesPerHand: 50,
		Batched: Batched{MovesPerS: 3000, NodesMoveUS: 150, Syncs: 0.05},
	}
	load := Load{Players: 1000, Pace: 10 * time.Millisecond, Cores: 4, Use: 0.5}
	p, err := Make(c, load)
	if want := 0.05 + 10.0/7; err != nil || p.Nodes != 7 || math.Abs(p.NodeCores-want) > 1e-9 || math.Abs(p.Syncs-50) > 1e-6 {
		t.Errorf("%v: %d nodes with %v cores and %v fsyncs, want 7 with %v and 50", err, p.Nodes, p.NodeCores, p.Syncs, want)
	}
	c.Batched.NodesMoveUS = 50 // noise: more moves seem to take less CPU time in total
	if got := c.nodeCPU().marginal; math.Abs(got-25e-6) > 1e-12 {
		t.Errorf("marginal cost %v", got)
	}
	c.Batched = Batched{} // costs saved by an older release
	if p, err := Make(c, load); err != nil || p.Nodes < 31 || p.Nodes > 32 {
		t.Errorf("%v: %d nodes at a linear cost of 60 cores", err, p.Nodes)
	}
}

func TestRaisedLimits(t *testing.T) {
	p, err := Make(Known(), Load{Players: 1_000_000, Pace: time.Hour, Cores: 16, Use: 0.5, MaxTables: 250_000, MaxShardTables: 200_000})
	if err != nil || p.Clusters != 1 || p.Tables != 250_000 || p.Nodes != 3 {
		t.Errorf("%v: %d clusters with %d tables on %d nodes", err, p.Clusters, p.Tables, p.Nodes)
	}
}

func TestLargeRunSetsCPUAndPause(t *testing.T) {
	c := Costs{
		MovesPerS: 300, NodesMoveUS: 600, GatewayMoveUS: 400, MovesPerHand: 50,
		Batched: Batched{MovesPerS: 600, NodesMoveUS: 590},
		Small:   Trial{Players: 1000, PauseMS: 20},
		Large:   Trial{Players: 10_000, MovesPerS: 2000, NodesMoveUS: 300, GatewayMoveUS: 100, PauseMS: 50},
	}
	load := Load{Players: 10_000, Pace: 5 * time.Second, Cores: 16, Use: 0.5}
	p, err := Make(c, load)
	if err != nil || math.Abs(p.NodeCores-0.2) > 1e-9 || math.Abs(p.GateCores-0.1) > 1e-9 || p.Beyond != 1 {
		t.Errorf("%v: the measured load is planned as %+v", err, p)
	}
	for players, want := range map[int]float64{100: 20, 1000: 20, 5500: 35, 10_000: 50, 19_000: 80} {
		load.Players = players
		if p, err := Make(c, load); err != nil || math.Abs(p.PauseMS-want) > 1e-9 {
			t.Errorf("%d players: %v, a pause of %v ms, want %v", players, err, p.PauseMS, want)
		}
	}
}

func TestSizes(t *testing.T) {
	c := Costs{MovesPerS: 300, NodesMoveUS: 600, GatewayMoveUS: 400, MovesPerHand: 100}
	load := Load{Players: 4000, Pace: 4 * time.Second, Cores: 16, Use: 0.5, StateBytes: 160_000, ViewBytes: 10_000}
	p, err := Make(c, load)
	// 1,000 tables of 240 KB, six times, on two nodes. 1,000 moves a second with 80 KB of views and 2 KB of log each.
	if err != nil || p.NodeMB != 720 || p.ClientMbit != 640 || math.Abs(p.RaftMbit-32) > 1e-9 || math.Abs(p.LogMB-2) > 1e-9 {
		t.Errorf("%v: %+v", err, p)
	}
	for _, bad := range [][2]int{{-1, 0}, {0, -1}, {1 << 30, 0}, {0, 1 << 30}} {
		load.StateBytes, load.ViewBytes = bad[0], bad[1]
		if _, err := Make(c, load); err == nil {
			t.Errorf("sizes %v are accepted", bad)
		}
	}
}

func TestDatabaseCostsLeaveOutTheIdleLoad(t *testing.T) {
	c := Costs{DatabaseIdle: 0.25, idleQueries: 5}
	first := counted{at: time.Unix(0, 0), cpu: map[string]float64{"database": 1}, queries: 100}
	last := counted{at: time.Unix(60, 0), cpu: map[string]float64{"database": 17}, queries: 2400}
	if us, queries := c.databaseCosts(first, last, report.Summary{MovesAcked: 8000, HandsFinished: 100}); us != 125 || queries != 20 {
		t.Errorf("%v µs per move, %v queries per hand", us, queries)
	}
}
