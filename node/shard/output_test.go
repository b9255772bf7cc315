package shard

import (
	"testing"
	"testing/synctest"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

func TestAnEntrysOutputLeavesInOneBurst(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, 1, nil)
		defer c.close()
		c.lead(0)
		c.create(createTable(1, "bench", ``, 1, 11, 12, 13, 14), false)
		attached := 0
		c.onPush[1101] = func(*linkpb.Push) { // inside Apply
			if attached == 0 {
				attached = len(c.shards[0].state.Table(tableID(1)).Attachments())
			}
		}
		c.send(0, "table.leave", tableID(1), 11, 1, &wirepb.LeaveRequest{})
		synctest.Wait() // its entry is in flight, so the attaches share the next one
		c.send(0, "table.attach", tableID(1), 11, 1, &wirepb.AttachRequest{})
		c.want(c.call("table.attach", tableID(1), 12, 1, &wirepb.AttachRequest{}), wirepb.Code_OK)
		if attached != 2 {
			t.Errorf("the first push left after %d of the entry's 2 commands", attached)
		}
	})
}
