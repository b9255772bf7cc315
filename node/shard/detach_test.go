package shard

import (
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/wire/wirepb"
)

func TestDetachEndsOnlyTheSessionsAttachment(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, 1, nil)
		defer c.close()
		c.lead(0)
		sitDown(t, c, `{"limit_ms":600000}`)
		detach := func(player, epoch uint64) (told bool) {
			before := len(c.pushed(100*player + 1))
			c.want(c.call("table.detach", tableID(1), player, epoch, &wirepb.DetachRequest{}), wirepb.Code_OK)
			var n wirepb.Notice
			got := c.pushed(100*player + 1)[before:]
			return len(got) == 1 && proto.Unmarshal(got[0].Payload, &n) == nil && n.GetDetached() != nil && got[0].Table == uint64(tableID(1))
		}
		all := c.attachedSeats()
		if !detach(11, 1) || !detach(12, 1) || detach(13, 2) {
			t.Error("the wrong sessions are told that their attachment ends")
		}
		time.Sleep(9 * time.Second)
		c.want(c.call("table.attach", tableID(1), 12, 1, &wirepb.AttachRequest{}), wirepb.Code_OK)
		if n := c.attachedSeats(); n != all {
			t.Errorf("%d of %d seats are attached within the grace period", n, all)
		}
		time.Sleep(3 * time.Second)
		if n := c.attachedSeats(); n != all-1 {
			t.Errorf("%d of %d seats are attached, want all but one", n, all)
		}
	})
}
