package shard

import (
	"testing"
	"testing/synctest"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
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
		for _, seq := range []uint64{3, 20} {
			c.want(c.call(link.MethodAbort, tableID(seq), 0, 0, &linkpb.EndTable{Reason: "why"}), wirepb.Code_OK)
		}
		if rows = c.shards[0].Live(1); len(rows) != 2 || rows[0].Id != uint64(tableID(2)) || rows[1].Id != uint64(tableID(19)) {
			t.Errorf("after the newest have ended, listed %v", rows)
		}
		if s := c.shards[0].Status(); s.Tables-s.Ended != 2 || s.Matches-s.EndedMatches != 16 {
			t.Errorf("after a table and a match have ended: %+v", s)
		}
	})
}
