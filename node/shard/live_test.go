package shard

import (
	"testing"
	"testing/synctest"
)

func TestLiveListsTheNewestOfEachKind(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, 1, func(*Config) {})
		defer c.close()
		c.lead(0)
		for seq := uint64(1); seq <= 20; seq++ {
			spec := matchSpec(seq, 0, 1, 2, 3, 4)
			if seq <= 3 {
				spec.Timers = nil
			}
			c.create(spec, false)
		}
		rows := c.shards[0].Live(2)
		if len(rows) != 4 {
			t.Fatalf("listed %v", rows)
		}
		for i, seq := range []uint64{3, 2, 20, 19} {
			if rows[i].Id != uint64(tableID(seq)) || rows[i].Correspondence != (seq > 3) {
				t.Errorf("row %d is %v, want table %d", i, rows[i], seq)
			}
		}
	})
}
