// Package traffic keeps the gateways' load reports. From them it tells operators how fast each node answers, decides whether a gateway
// may be drained, and tells a drained gateway how much room the others have.
//
// Every node receives the reports, so a new leader of the coordinator knows the gateways at once. Placement never reads them: load
// follows leadership, so moving it off an overloaded node would overload the next. Only node/host imports this package.
package traffic

import (
	"maps"
	"slices"
	"sync"
	"time"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/internal/service"
	"teahouse/pkg/link"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// reportLifetime is how long a report counts. A gateway sends one about every second.
const reportLifetime = 4 * time.Second

// Config connects the service to its node. All fields are required.
type Config struct {
	Leads   func() bool            // whether this node serves as the coordinator's leader
	Members func() *linkpb.Members // in this node's replica of the coordinator
	Linked  func() []string        // the gateways that have a working link to this node
	Propose func(*coordpb.GatewayDrain, service.Reply)
}

// Service is safe for concurrent use.
type Service struct {
	cfg Config

	mu      sync.Mutex
	reports map[string]report // by gateway
	since   time.Time         // when reports began to arrive, after the start or an interruption
}

type report struct {
	load *linkpb.Load
	at   time.Time
}

// New returns a service without reports.
func New(cfg Config) *Service { return &Service{cfg: cfg, reports: make(map[string]report)} }

// Methods returns the handlers.
func (s *Service) Methods() service.Methods {
	return service.Methods{
		link.MethodLoad:         service.Typed(s.report),
		link.MethodDrainGateway: service.Typed(func(c service.Call[linkpb.DrainGateway]) { s.drain(c, drainAttempts) }),
	}
}

// Summary describes the nodes and gateways for an operator. Only the coordinator's leader has the nodes' figures.
func (s *Service) Summary() *linkpb.Traffic {
	return &linkpb.Traffic{Nodes: latencies(s.recent()), Gateways: s.gateways(s.cfg.Members())}
}

// report stores a gateway's load and advises it. A node that has just started or been cut off may not have heard from the other
// gateways yet. It gives no advice instead of "no room", which would suspend a drain.
func (s *Service) report(c service.Call[linkpb.Load]) {
	first := len(s.recent()) == 0
	s.mu.Lock()
	if first {
		s.since = time.Now()
	}
	incomplete := time.Since(s.since) < reportLifetime
	s.reports[c.From] = report{c.Body, time.Now()}
	s.mu.Unlock()
	advice := s.gateways(s.cfg.Members()).advice(c.From)
	if incomplete && advice.Drained && advice.Room == 0 {
		c.Reply(service.Refuse(wirepb.Code_NOT_FOUND, "the other gateways may not have reported yet"))
		return
	}
	c.Reply(service.OK(advice))
}

// recent drops the expired reports and returns the others by gateway.
func (s *Service) recent() map[string]*linkpb.Load {
	s.mu.Lock()
	defer s.mu.Unlock()
	maps.DeleteFunc(s.reports, func(_ string, r report) bool { return time.Since(r.at) > reportLifetime })
	loads := make(map[string]*linkpb.Load, len(s.reports))
	for name, r := range s.reports {
		loads[name] = r.load
	}
	return loads
}

// gateways lists the gateways that are linked to this node or drained, sorted by name.
func (s *Service) gateways(members *linkpb.Members) (sorted fleet) {
	loads := s.recent()
	all := make(map[string]*linkpb.GatewayLoad)
	for _, d := range members.GetDrainedGateways() {
		all[d.Name] = &linkpb.GatewayLoad{Gateway: d.Name, Drained: true, Forced: d.Forced}
	}
	for _, name := range s.cfg.Linked() {
		if all[name] == nil {
			all[name] = &linkpb.GatewayLoad{Gateway: name}
		}
		if l := loads[name]; l != nil {
			all[name].Load = &linkpb.Load{Clients: l.Clients, Limit: l.Limit, Waiting: l.Waiting, Refusal: l.Refusal, Drained: l.Drained, Suspended: l.Suspended}
		}
	}
	for _, name := range slices.Sorted(maps.Keys(all)) {
		sorted = append(sorted, all[name])
	}
	return sorted
}
