package topology

import (
	"testing"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

func TestDrainGateway(t *testing.T) {
	s := New()
	s.members = &linkpb.Members{Number: 7, Level: 13}
	apply := func(m *coordpb.GatewayDrain, want wirepb.Code, drained int) {
		t.Helper()
		if code := s.DrainGateway(m); code != want || len(s.members.DrainedGateways) != drained {
			t.Fatalf("%v: %v, with %d drained", m, code, len(s.members.DrainedGateways))
		}
	}
	apply(&coordpb.GatewayDrain{Name: "a", Members: 7}, wirepb.Code_LEVEL_LOW, 0)
	s.members.Level = 14
	apply(&coordpb.GatewayDrain{Name: "a", Members: 7}, wirepb.Code_OK, 1)
	apply(&coordpb.GatewayDrain{Name: "b", Members: 7}, wirepb.Code_BUSY, 1) // the member list has changed since number 7
	shared := s.members
	apply(&coordpb.GatewayDrain{Name: "a", Members: 8, Forced: true}, wirepb.Code_OK, 1)
	if shared.DrainedGateways[0].Forced || !s.members.DrainedGateways[0].Forced {
		t.Errorf("before: %v, after: %v", shared, s.members)
	}
	for range maxDrainedGateways - 2 {
		s.members.DrainedGateways = append(s.members.DrainedGateways, &linkpb.DrainedGateway{})
	}
	apply(&coordpb.GatewayDrain{Name: "b", Members: 9}, wirepb.Code_OK, maxDrainedGateways)
	apply(&coordpb.GatewayDrain{Name: "c", Members: 10}, wirepb.Code_BAD_REQUEST, maxDrainedGateways)
	apply(&coordpb.GatewayDrain{Name: "a", Members: 10, Undo: true}, wirepb.Code_OK, maxDrainedGateways-1)
}
