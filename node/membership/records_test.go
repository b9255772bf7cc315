package membership

import (
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/node/coordinator"
	"teahouse/node/coordinator/placement"
)

func TestTransferProgress(t *testing.T) {
	for left, want := range map[int]string{100: "about 100 ", 101: "about 110 ", 12_345: "about 13000 "} {
		if got := describeTransfers(left); !strings.Contains(got, want) {
			t.Errorf("%d matches: %s", left, got)
		}
	}
	for name, c := range map[string]struct {
		shards []placement.Shard
		want   bool
	}{
		"a shard too many":   {[]placement.Shard{{Matches: 1}, {}}, true},
		"without any match":  {[]placement.Shard{{}, {}}, false},
		"it retires already": {[]placement.Shard{{Matches: 1}, {Retiring: true}}, false},
	} {
		if hasSurplusMatches(placement.Cluster{Led: 1, Members: make([]placement.Member, 1), Shards: c.shards}) != c.want {
			t.Errorf("%s: want %t", name, c.want)
		}
	}
}

func TestSlowDiskAndRejoinAreReportedForAWhile(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := &Node{cfg: Config{Data: t.TempDir()}}
		n.slowDisk.last.Store(new(time.Now()))
		if err := n.rejoin(); err != nil || !n.justRejoined() || !n.slowDisk.recent() || !n.slow() {
			t.Errorf("the trouble is not reported: %v", err)
		}
		if time.Sleep(rejoinedFor); n.justRejoined() || n.slowDisk.recent() {
			t.Error("the trouble is reported forever")
		}
	})
}

func TestSilentNodeBlocksALevelOnlyWithAReplica(t *testing.T) {
	v := coordinator.View{
		Voters: []string{"voter"}, Shards: []coordinator.Shard{{Replicas: []string{"host"}}},
	}
	got := slices.DeleteFunc([]string{"voter", "host", "spare"}, func(name string) bool { return !hostsReplica(v, name) })
	if !slices.Equal(got, []string{"voter", "host"}) {
		t.Errorf("%v host a replica", got)
	}
}
