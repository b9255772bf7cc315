package topology

import (
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// maxDrainedGateways limits the list of drained gateways, which keeps a name after its gateway has stopped.
const maxDrainedGateways = 1024

// DrainGateway takes a gateway out of service, or puts it back.
func (t *Topology) DrainGateway(m *coordpb.GatewayDrain) game.Code {
	drained := slices.DeleteFunc(slices.Clone(t.members.DrainedGateways), func(d *linkpb.DrainedGateway) bool { return d.Name == m.GetName() })
	if !m.GetUndo() {
		drained = append(drained, &linkpb.DrainedGateway{Name: m.GetName(), Forced: m.GetForced()})
	}
	switch {
	case !t.allows(versions.Resilience):
		return wirepb.Code_LEVEL_LOW
	case m.GetMembers() != t.members.Number:
		return wirepb.Code_BUSY
	case len(drained) > maxDrainedGateways:
		return wirepb.Code_BAD_REQUEST
	}
	t.editMembers().DrainedGateways = drained
	return wirepb.Code_OK
}
