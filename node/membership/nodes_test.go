package membership

import (
	"strings"
	"testing"

	"teahouse/node/coordinator/placement"
	"teahouse/pkg/cluster/link/linkpb"
)

func TestReplaced(t *testing.T) {
	list := &linkpb.Members{Members: []*linkpb.Member{{Name: "node-1", Server: "node-1-b"}}, Retired: []string{"node-1-a", "node-2-a"}}
	for name, want := range map[string]bool{"node-1": false, "node-2": true, "node": false, "node-3": false, "": false} {
		if replaced(list, name) != want {
			t.Errorf("%q: %v", name, !want)
		}
	}
}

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
