package edge

import (
	"context"
	"errors"
	"net/netip"
	"strings"
	"time"

	"teahouse/gateway/conn/availability"
	"teahouse/gateway/fleet/load"
	"teahouse/pkg/admin/health"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/registry/consul"
	"teahouse/registry/signed"
)

// minDrainDelay lets a balancer that checks once a second notice a drain before the first client moves.
const minDrainDelay = 2 * time.Second

// errSucceeded means that another process now reports under this gateway's name.
var errSucceeded = errors.New("edge: another process has taken over")

func (e *Edge) newDrain() *load.Drain {
	return &load.Drain{
		Order:   func() *linkpb.DrainedGateway { return e.up.Routes().Drain(e.name) },
		Clients: e.hub, Others: &e.others, State: &e.state, Delay: max(minDrainDelay, e.cfg.DrainDelay), Grace: max(0, e.cfg.Drain), Logger: e.cfg.Logger,
	}
}

func (e *Edge) newRebalance() *load.Rebalance {
	return &load.Rebalance{Sessions: e.hub, Delay: e.drain.Delay, Grace: e.drain.Grace, Logger: e.cfg.Logger}
}

func (e *Edge) drained() bool { return e.drain.InEffect() }

// advise takes in a node's answer to a load report.
func (e *Edge) advise(node string, leads bool, advice *linkpb.LoadReply) {
	e.others.Answered(node, leads, advice)
	e.up.Avoid(e.others.ImpairedNodes())
	if leads {
		e.compareKeys()
		e.rebalance.Advise(advice) // first, because its end would cancel the moves of a drain
		e.drain.Advise(advice, e.door.Stats().Conns)
	}
}

// currentLoad returns the load report that the gateway sends to the nodes.
func (e *Edge) currentLoad() *linkpb.Load {
	door, state := e.door.Stats(), e.door.Availability()
	unlinked, _ := e.up.Lacks()
	report := e.healthReport()
	const ordered = availability.Drained | availability.Rebalancing
	refusal := strings.Join(availability.Accepting.Failures(state&^ordered).Reasons(), ", ")
	if state.Has(availability.Surpassed) && health.Conditions(report.Conditions).Has(health.ProcessPausing) {
		refusal = "it sends its clients to other gateways" // the cause is not its reach
	}
	return &linkpb.Load{
		Clients: uint32(door.Conns), Limit: uint32(door.MaxConns), Waiting: uint32(e.gate.Stats().Waiting), Logins: e.state.Admitted.Load(),
		Signals: e.signals.Sample(e.hub.Signals(), time.Now()),
		Refusal: refusal, Health: report, Rebalance: e.rebalance.Progress(),
		Drained: state.Has(availability.Drained), Suspended: state.Has(availability.Suspended), Stranded: state.Has(availability.Stranded),
		Entry: e.others.Own(), Unlinked: unlinked, Unsteady: e.up.Suspects(),
		TokenKeys: e.cfg.Verifier.PublicKeys(), WrongKey: state.Has(availability.WrongKey),
	}
}

// publish lists the address for clients in Consul, with a check that follows /readyz, until ctx ends. It then withdraws the address,
// unless a hot-restart successor has taken over (the cause is errSucceeded). With any other registry it does nothing.
func (e *Edge) publish(ctx context.Context) {
	backend := e.cfg.Registry
	if wrapper, ok := backend.(*signed.Registry); ok {
		backend = wrapper.Registry
	}
	agent, ok := backend.(*consul.Registry)
	listen, err := netip.ParseAddrPort(e.Addr())
	if !ok || err != nil { // a Unix socket has no address to publish
		return
	}
	withdraw := agent.Publish(ctx, e.name, listen, func() string { return strings.Join(e.missing(), "; ") })
	if context.Cause(ctx) == errSucceeded {
		return
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), farewell)
	defer cancel()
	withdraw(ctx)
}
