package shard

import (
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/store/storetest"
	"teahouse/pkg/wire/wirepb"
)

// A script's changes of the views count toward the share of the seat whose move causes them.
func TestShareOfAScriptedMatchOutlastsItsLeader(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newTally(1)
		w.noise = 200 << 10
		c := shardOn(t, storetest.NewMatches(), scriptOf(t, w), scriptOf(t, w))
		defer c.close()
		c.beginMatch(scriptOf(t, w), 1, 2, 3, 4)
		padded := func() *wirepb.MoveRequest {
			v := c.viewAt(1, 1)
			return &wirepb.MoveRequest{Number: v.NextNumber, Prompt: v.Prompt.GetNumber(), Move: []byte(" 1 \n")}
		}
		var last *wirepb.MoveRequest
		for range 9 { // of 800 KiB each
			last = padded()
			c.want(c.call("table.move", tableID(1), 1, 1, last), wirepb.Code_OK)
		}
		c.lead(1)
		time.Sleep(time.Second)
		c.want(c.call("table.move", tableID(1), 1, 1, last), wirepb.Code_OK)
		c.want(c.call("table.move", tableID(1), 1, 1, padded()), wirepb.Code_NOT_OFFERED)
		c.moveAt(1, 2, 3, 4)
		if v := c.viewAt(1, 1); v.NextNumber != 10 || v.Paused || v.Voided {
			t.Errorf("next number %d, paused %t, voided %t", v.NextNumber, v.Paused, v.Voided)
		}
		c.equal()
	})
}
