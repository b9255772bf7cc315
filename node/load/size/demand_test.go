package size

import (
	"fmt"
	"testing"
	"time"

	"teahouse/node/coordinator/placement"
	"teahouse/node/load/price"
	"teahouse/pkg/cluster/link/linkpb"
)

func TestStoredDataSetsAFloor(t *testing.T) {
	type usage = map[string]*linkpb.Usage
	const matches, objects = " its room for correspondence matches", " its room for objects"
	for name, c := range map[string]struct {
		matches, limit int // of each of eight shards
		usage          usage
		want           string
	}{
		"nothing":            {0, 1000, nil, "0.00 "},
		"matches":            {600, 1000, nil, "3.00" + matches},
		"without a limit":    {600, 0, nil, "0.00 "},
		"their memory":       {100, 1000, usage{"b": {MatchMemory: map[uint32]float64{1: 0.9, 2: 0.05}}}, "1.00" + matches},
		"objects":            {100, 1000, usage{"a": {ObjectBytes: 50, ObjectSpace: 100}, "b": {ObjectBytes: 70, ObjectSpace: 200}}, "1.00" + objects},
		"an older release":   {0, 1000, usage{"a": {ObjectBytes: 80, ObjectSpace: 100}, "b": {}}, "1.00" + objects},
		"the scarcer of two": {600, 1000, usage{"a": {ObjectBytes: 80, ObjectSpace: 100}}, "3.00" + matches},
	} {
		cluster := placement.Cluster{Led: 2, Members: []placement.Member{{Name: "a"}, {Name: "b"}}}
		for id := range uint32(8) {
			cluster.Shards = append(cluster.Shards, placement.Shard{ID: id + 1, Replicas: []string{"a", "b"}, Matches: c.matches})
		}
		d := new(Gauge).Measure(time.Unix(0, 0), nil, Use{Facts: price.Facts{Cluster: cluster, Usage: c.usage}, ShardMatches: c.limit})
		if got := fmt.Sprintf("%.2f %s", d.Seated, d.Resource); got != c.want || d.Waiting != 0 {
			t.Errorf("%s: %+v, want %s", name, d, c.want)
		}
	}
}

// A drain goes by Seated alone, so a long line for one resource must not hide the use of another.
func TestSeatedIsOfTheFullestResource(t *testing.T) {
	var d Demand
	d.add(1, 5, func() string { return "workers" })
	d.add(4, 0, func() string { return "objects" })
	if want := (Demand{4, 2, "workers"}); d != want {
		t.Errorf("%+v, want %+v", d, want)
	}
}
