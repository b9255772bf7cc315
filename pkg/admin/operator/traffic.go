package operator

import (
	"context"
	"errors"
	"strings"

	"teahouse/pkg/admin/health"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/wire/wirepb"
)

// Calls describes the calls of all gateways to one node in the last 15 to 30 seconds.
type Calls struct {
	Count    uint64 `json:"count"` // 0 = the latency is unknown
	MeanUS   uint64 `json:"mean_us"`
	P99US    uint64 `json:"p99_us"`
	Errors   uint64 `json:"errors"`
	InFlight uint32 `json:"in_flight"` // calls that await a reply now
	Outlier  bool   `json:"outlier"`   // the node is much slower than its peers
}

// Gateway is a gateway that is linked to the coordinator's leader, drained or lost.
type Gateway struct {
	Name      string `json:"name"`
	Drained   bool   `json:"drained"`
	Forced    bool   `json:"forced"`   // its drain is never suspended
	Reported  bool   `json:"reported"` // false = the fields below are unknown
	Clients   uint32 `json:"clients"`
	Limit     uint32 `json:"limit"`
	Signals   uint32 `json:"signals,omitempty"` // received from clients and delivered to them, per second
	Refusal   string `json:"refusal"`           // why it takes no new clients, apart from a drain
	Confirmed bool   `json:"confirmed"`         // it reports that its drain is in effect
	Suspended bool   `json:"suspended"`         // it is drained, but serves because no other gateway has room, or as Stranded says
	Stranded  bool   `json:"stranded"`          // the clients that it refused have arrived at no other gateway

	Lost        bool   `json:"lost,omitempty"`         // the coordinator's leader no longer hears it, although it has not shut down gracefully
	LastClients uint32 `json:"last_clients,omitempty"` // of a lost gateway, in its last report
	Problems    string `json:"problems,omitempty"`     // those in its last report
}

func (n *Nodes) addTraffic(t *linkpb.Traffic) {
	calls := make(map[string]Calls)
	for _, c := range t.GetNodes() {
		calls[c.Node] = Calls{Count: c.Calls, MeanUS: c.MeanUs, P99US: c.P99Us, Errors: c.Errors, InFlight: c.InFlight, Outlier: c.Outlier}
	}
	for i, node := range n.Nodes {
		n.Nodes[i].Calls = calls[node.Name]
	}
	for _, g := range t.GetGateways() {
		n.Gateways = append(n.Gateways, Gateway{
			Name: g.Gateway, Drained: g.Drained, Forced: g.Forced, Reported: g.Load != nil,
			Clients: g.Load.GetClients(), Limit: g.Load.GetLimit(), Signals: g.Load.GetSignals(), Refusal: g.Load.GetRefusal(),
			Confirmed: g.Load.GetDrained(), Suspended: g.Drained && g.Load.GetSuspended(), Stranded: g.Drained && g.Load.GetStranded(),
			Lost: g.Lost, LastClients: g.LastClients, Problems: strings.Join(g.Problems, "; "),
		})
	}
}

// checkGateway asks whether the other gateways have room for the clients of one.
func (l *Links) checkGateway(ctx context.Context, name string, found health.Findings) (Check, error) {
	c := Check{Node: name, Gateway: true, Stops: append([]string{}, found.Obstacles(peer.RoleGateway, name)...)}
	err := l.Ask(ctx, link.MethodDrainGateway, &linkpb.DrainGateway{Gateway: name, DryRun: true}, new(linkpb.DrainGatewayReply))
	if refusal, _ := errors.AsType[Refusal](err); refusal.Code == wirepb.Code_UNAVAILABLE {
		c.Stops = append(c.Stops, refusal.Detail)
		return c, nil
	}
	return c, err
}
