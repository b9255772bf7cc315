package probation

import (
	"testing"
	"time"

	"teahouse/node/coordinator/placement"
)

func TestRecordsTravelWhole(t *testing.T) {
	all := make([]placement.Record, 2*maxRecords)
	worst := placement.Record{
		Name: "a", Probation: "flapping", Trouble: time.Second, Excused: 2 * time.Second, Outage: 3 * time.Second, Healthy: 4 * time.Second, Term: 5 * time.Second,
	}
	var sender, receiver Records
	sender.Set(append(all, worst))
	receiver.Receive(sender.Message())
	if got := receiver.All(); len(got) != maxRecords || got[0] != worst || receiver.Cause("a") != "flapping" {
		t.Errorf("%d records, the first is %+v", len(got), got[0])
	}
}
