package plan

import (
	"slices"
	"strings"
	"testing"
	"time"
)

func TestPlanUpToTheCeiling(t *testing.T) {
	const raised, connections = "every node: --max-tables 312500", "MySQL or MariaDB: max_connections = 800"
	for name, c := range map[string]struct {
		load     Load
		clusters int
		settings []string
		says     string
	}{
		"small":             {Load{Players: 200_000}, 1, nil, "The default limits suffice."},
		"the default limit": {Load{Players: 400_000}, 1, []string{"every node: --max-tables 125000", "MySQL or MariaDB: max_connections = 340"}, "for --max-shard-tables"},
		"a million":         {Load{Players: 1_000_000}, 1, []string{raised, connections}, "1000000 players at 250000 tables"},
		"two million":       {Load{Players: 2_000_000}, 2, []string{raised, connections}, "measured with up to 250000 tables"},
		"a low limit":       {Load{Players: 1_000_000, MaxTables: 50_000}, 5, []string{"every node: --max-tables 50000"}, "At 50000 tables per cluster"},
		"beyond the ceiling": {
			Load{Players: 2_000_000, MaxTables: 500_000, MaxShardTables: 400_000}, 1,
			[]string{"every node: --max-tables 500000", "every node: --max-shard-tables 400000"}, "Its load is EXTRAPOLATED to 2.00 times",
		},
		"matches": {
			Load{Players: 4, Matches: 400_000, MaxShardMatches: 150_000}, 1,
			[]string{"every node: --max-matches 500000", "every node: --max-shard-matches 150000"}, "Settings that this plan needs:",
		},
	} {
		t.Run(name, func(t *testing.T) {
			c.load.Pace, c.load.Cores, c.load.Use, c.load.RaiseLimits = time.Hour, 4, 0.5, true
			p, err := Make(Known(), c.load)
			if err != nil || p.Clusters != c.clusters || !slices.Equal(p.settings(), c.settings) {
				t.Fatalf("%v: %d clusters with the settings %q", err, p.Clusters, p.settings())
			}
			var out strings.Builder
			if err := p.Print(&out); err != nil {
				t.Fatal(err)
			}
			for _, want := range append(c.settings, c.says) {
				if !strings.Contains(out.String(), want) {
					t.Errorf("the plan lacks %q:\n%s", want, &out)
				}
			}
			if beyond := strings.Contains(out.String(), "Its load is EXTRAPOLATED"); beyond != (p.Tables > 250_000) {
				t.Errorf("%d tables:\n%s", p.Tables, &out)
			}
		})
	}
}

func TestCoordinatorIsPricedPerCluster(t *testing.T) {
	if c := knownCeiling(); c.LeaderCores <= 0 || c.PeakMiB <= 0 {
		t.Errorf("figures.json has %+v", c)
	}
	p := Plan{Clusters: 2, Load: Load{Players: 1000}, ceiling: ceiling{Players: 1000, LeaderCores: 0.5, PeakMiB: 2000}}
	if got, want := p.coordinatorRow()[1], "0.250 cores, 1049 MB"; got != want {
		t.Errorf("%s, want %s", got, want)
	}
	p.NodeCores, p.NodeMB, p.Load.Use = 0.5, 1000, 0.5
	for cores, want := range map[int]string{1: "increase --cores", 2: "0.750 cores and 2049 MB in all"} {
		p.Load.Cores = cores
		if got := p.coordinatorRow()[2]; !strings.HasSuffix(got, want) {
			t.Errorf("%d cores: %s", cores, got)
		}
	}
}
