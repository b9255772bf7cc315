package shard

import (
	"testing"
	"testing/synctest"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// TestSeat: an operator can look up the gateway through which a player is attached. Only the leader answers.
func TestSeat(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, 2, nil)
		defer c.close()
		c.lead(0)
		c.create(createTable(1, "bench", ``, 1, 11, 12, 13, 14), false)
		newClient(c, tableID(1), 11).attach()
		before := c.entryCount()
		for player, gateway := range map[uint64]string{11: "gw", 12: "", 99: ""} {
			r := c.call(link.MethodSeat, tableID(1), 0, 0, &linkpb.Seated{Player: player})
			var seat linkpb.SeatedReply
			if err := proto.Unmarshal(r.Payload, &seat); err != nil || r.Code != wirepb.Code_OK || seat.Gateway != gateway || seat.Phase == "" {
				t.Errorf("player %d: %v %v, %v", player, r.Code, &seat, err)
			}
		}
		c.want(c.call(link.MethodSeat, tableID(2), 0, 0, &linkpb.Seated{Player: 11}), wirepb.Code_TABLE_GONE)
		c.want(<-c.send(1, link.MethodSeat, tableID(1), 0, 0, &linkpb.Seated{Player: 11}), wirepb.Code_NOT_LEADER)
		if n := c.entryCount(); n != before {
			t.Errorf("%d entries", n-before)
		}
	})
}
