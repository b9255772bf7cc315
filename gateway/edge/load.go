package edge

import (
	"context"
	"errors"
	"net/netip"
	"strings"
	"time"

	"teahouse/gateway/internal/availability"
	"teahouse/gateway/internal/load"
	"teahouse/pkg/link/linkpb"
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
		Clients: e.hub, Delay: max(minDrainDelay, e.cfg.DrainDelay), Grace: max(0, e.cfg.Drain), Logger: e.cfg.Logger,
	}
}

func (e *Edge) drained() bool { return e.drain.InEffect() }

// refusesClients reports whether new clients are refused, because the gateway is drained or answers only health checks.
// It implements session.Config.Drained.
func (e *Edge) refusesClients() bool { return e.checksOnly.Load() || e.drained() }

func (e *Edge) advise(advice *linkpb.LoadReply) { e.drain.Advise(advice, e.door.Stats().Conns) }

// currentLoad returns the load report that the gateway sends to the nodes.
func (e *Edge) currentLoad() *linkpb.Load {
	door, failures := e.door.Stats(), availability.Accepting.Failures(e.door.Availability())
	return &linkpb.Load{
		Clients: uint32(door.Conns), Limit: uint32(door.MaxConns), Waiting: uint32(e.gate.Stats().Waiting),
		Refusal: strings.Join((failures &^ availability.Drained).Reasons(), ", "),
		Drained: failures.Has(availability.Drained), Suspended: e.drain.Suspended(),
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
