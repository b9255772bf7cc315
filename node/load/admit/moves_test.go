package admit

import (
	"strings"
	"testing"

	"teahouse/node/coordinator/placement"
)

func TestCopyKeepsZonesApart(t *testing.T) {
	s := placement.Shard{ID: 1, Replicas: []string{"a", "b", "c"}}
	c := placement.Cluster{
		Members: []placement.Member{{Name: "a", Zone: "1"}, {Name: "b", Zone: "2"}, {Name: "c"}},
		Shards:  []placement.Shard{s, {ID: 2, Replicas: []string{"a", "c"}}},
	}
	for zone, want := range map[string]string{"1": "d b c", "2": "d a c", "3": "d a b", "": "d a b"} {
		if got := strings.Join(ledBy(c, s, "a", placement.Member{Name: "d", Zone: zone}), " "); got != want {
			t.Errorf("zone %q: %s, want %s", zone, got, want)
		}
	}
}
