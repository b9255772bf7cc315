package table_test

import (
	"testing"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/wire/wirepb"
)

func TestDelayEndIsIgnoredWhileTheRoundRuns(t *testing.T) {
	r := newRig(t, ``, 1)
	r.attachAll()
	r.apply(&tablepb.Command{Body: &tablepb.Command_DelayEnd{DelayEnd: &tablepb.DelayEnd{}}})
	if n := has[*wirepb.TableEvent_EndDelayed](r, 0); n != 0 || r.table.Message().GetEndDelayed() {
		t.Errorf("%d events announce a late end", n)
	}
}
