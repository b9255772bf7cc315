package state

import (
	"bytes"
	"testing"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/wire/wirepb"
)

func TestNodesWantedSurviveASnapshot(t *testing.T) {
	wanted := func(count, floor uint32) *coordpb.Command {
		return &coordpb.Command{Body: &coordpb.Command_NodesWanted{NodesWanted: &coordpb.NodesWanted{Count: count, Floor: floor}}}
	}
	newWorldAt(t, versions.Autoscaling.Level()-1, nil).expect(wanted(7, 5), wirepb.Code_LEVEL_LOW)
	lost := wanted(7, 5)
	lost.GetNodesWanted().Lost = 2
	newWorldAt(t, versions.LostNodes.Level()-1, nil).expect(lost, wirepb.Code_LEVEL_LOW)
	w := newWorld(t, nil)
	w.expect(lost, wirepb.Code_OK)
	w.expect(wanted(0, 0), wirepb.Code_BAD_REQUEST)
	w.expect(wanted(4, 5), wirepb.Code_BAD_REQUEST)
	var snapshot bytes.Buffer
	if _, err := w.Snapshot().WriteTo(&snapshot); err != nil {
		t.Fatal(err)
	}
	restored, err := Restore(snapshot.Bytes())
	if err != nil {
		t.Fatal(err)
	}
	if m := restored.NodesWanted(); m.GetCount() != 7 || m.GetFloor() != 5 || m.GetLost() != 2 {
		t.Errorf("%v, want 7, 5 and 2", m)
	}
}
