package plan

import (
	"strings"
	"testing"
	"time"

	"teahouse/node/coordinator/state"
)

func TestPlanOfMatches(t *testing.T) {
	if l := (state.Settings{}).WithDefaults().Limits; l.Matches != clusterMatches || l.ShardMatches != shardMatches {
		t.Errorf("the coordinator's limits are %+v", l)
	}
	for _, c := range []struct {
		load  Load
		nodes int
		says  string
	}{
		{Load{Matches: 200_000}, 3, "within the default"},
		{Load{Matches: 1_000_000}, 7, "raise the nodes' --max-matches"},
		{Load{Matches: 1_000_000, MaxShardMatches: 200_000}, 4, "Their number is EXTRAPOLATED"},
		{Load{Matches: 200_000, StateBytes: 20_000}, 6, "their snapshots"},
	} {
		l := c.load
		l.Players, l.Pace, l.Cores, l.Use = 4, time.Second, 4, 0.5
		p, err := Make(Known(), l)
		if err != nil {
			t.Fatal(err)
		}
		var out strings.Builder
		if err := p.Print(&out); err != nil || p.Nodes != c.nodes || !strings.Contains(out.String(), c.says) {
			t.Errorf("%+v: %v\n%s", c.load, err, &out)
		}
		if held := 3 * float64(l.Matches) * l.matchBytes() / 1e6; p.NodeMB*float64(p.Nodes) < held {
			t.Errorf("%+v: %d nodes of %.0f MB", c.load, p.Nodes, p.NodeMB)
		}
	}
	if _, err := Make(Known(), Load{Players: 4, Pace: time.Second, Cores: 4, Use: 0.5, Matches: -1}); err == nil {
		t.Error("a negative number of matches is accepted")
	}
}
