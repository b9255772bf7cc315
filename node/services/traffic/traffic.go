// Package traffic keeps the gateways' load reports. From them it tells operators how fast each node answers, decides whether a gateway
// may be drained, directs the rebalancing of clients, and tells each gateway about the others.
//
// Every node receives the reports, so a new leader of the coordinator knows the gateways at once. Placement never reads them: load
// follows leadership, so moving it off an overloaded node would overload the next. Only node/host imports this package.
package traffic

import (
	"log/slog"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/runtime/service"
	"teahouse/pkg/admin/health"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/wire/wirepb"
)

const (
	// reportLifetime is how long a report counts. A gateway sends one about every second.
	reportLifetime = 4 * time.Second
	// rememberFor is how long Reports keeps it. A gateway whose link has just returned must not look as if it had never failed.
	rememberFor = 5 * time.Minute
	// startWithin is how long after the first gateway the others may start, when a whole cluster does.
	startWithin = 30 * time.Second
)

// Config connects the service to its node. All fields are required.
type Config struct {
	Leads   func() bool            // whether this node serves as the coordinator's leader
	Members func() *linkpb.Members // in this node's replica of the coordinator
	Linked  func() []string        // the gateways that have a working link to this node
	Propose func(*coordpb.GatewayDrain, service.Reply)

	SigningKey func() []byte    // the public half of the key with which this node signs session tokens
	Fault      func() time.Time // when this node last lacked what a player's home needs, apart from its key; zero = it is healthy
	Logger     *slog.Logger

	InheritedKeys func() (keys [][]byte, known bool) // the public token keys that a restore has brought back
}

// Service is safe for concurrent use.
type Service struct {
	cfg Config

	keyRejected atomic.Bool // as of the last report
	rebalancer  rebalancer

	mu      sync.Mutex
	reports map[string]report // by gateway
	since   time.Time         // when reports began to arrive, after the start or an interruption
}

type report struct {
	load   *linkpb.Load          // without its Nodes and Health; never modified
	health *linkpb.ProcessReport // may be nil; never modified
	calls  []*linkpb.NodeCalls
	at     time.Time
}

// New returns a service without reports.
func New(cfg Config) *Service { return &Service{cfg: cfg, reports: make(map[string]report)} }

// Methods returns the handlers.
func (s *Service) Methods() service.Methods {
	return service.Methods{
		link.MethodLoad:              service.Typed(s.report),
		link.MethodDrainGateway:      service.Typed(func(c service.Call[linkpb.DrainGateway]) { s.drain(c, drainAttempts) }),
		link.MethodRebalanceGateways: service.Typed(s.rebalance),
	}
}

// Summary describes the nodes and gateways for an operator. Only the coordinator's leader has the nodes' figures.
func (s *Service) Summary() *linkpb.Traffic {
	loads, gateways := make(map[string]*linkpb.Load), s.listed(s.cfg.Members())
	for name, r := range s.recent() {
		loads[name] = &linkpb.Load{Nodes: r.calls}
		if g := gateways.find(name); g != nil && health.Conditions(r.health.GetConditions()).Intermittent() {
			g.Load, g.Lost, g.LastClients = r.load, false, 0
		}
	}
	return &linkpb.Traffic{Nodes: latencies(loads), Gateways: gateways}
}

// Reports returns the last reports of the linked gateways. The caller must not modify them.
func (s *Service) Reports() (all []*linkpb.GatewayLoad) {
	linked := s.cfg.Linked()
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, name := range linked {
		if r, known := s.reports[name]; known && time.Since(r.at) <= rememberFor {
			all = append(all, &linkpb.GatewayLoad{Gateway: name, Load: r.load, SentUnixMs: r.health.GetNowUnixMs()})
		}
	}
	return all
}

// Live lists the linked gateways for a dashboard. One without a recent report of its sessions has no count.
func (s *Service) Live() (all []*linkpb.LiveGateway) {
	for _, g := range s.gateways(nil) {
		live := &linkpb.LiveGateway{Name: g.Gateway}
		if g.Load.GetRebalance() != nil {
			live.Clients = new(sessions(g))
		}
		all = append(all, live)
	}
	return all
}

// Signs reports whether this node may sign session tokens. It may not if the gateways would refuse them all.
func (s *Service) Signs() bool { return !s.keyRejected.Load() }

// report stores a gateway's load and advises it. A node that has just started or been cut off may not have heard from the other
// gateways yet. It gives no advice instead of "no room", which would suspend a drain.
func (s *Service) report(c service.Call[linkpb.Load]) {
	first := len(s.recent()) == 0
	load := proto.CloneOf(c.Body)
	load.Nodes, load.Health = nil, nil
	s.mu.Lock()
	if first {
		s.since = time.Now()
	}
	listened := time.Since(s.since)
	s.storeLocked(c.From, report{load, c.Body.Health, c.Body.Nodes, time.Now()})
	s.mu.Unlock()
	all, key := s.gateways(s.cfg.Members()), s.cfg.SigningKey()
	rejected := all.rejects(key)
	if !s.keyRejected.Swap(rejected) && rejected {
		s.cfg.Logger.Error("no gateway accepts this node's token key, so it signs no tokens; compare its --token-key-file with the gateways' --token-public-file")
	}
	advice := all.advice(c.From)
	advice.Rebalance = s.rebalancer.order(c.From, all, s.cfg.Leads())
	now := time.Now()
	fault := s.cfg.Fault()
	if rejected {
		fault = now
	}
	advice.SigningKey, advice.Impaired = key, !fault.IsZero()
	if advice.Impaired {
		advice.RecoveredMs = uint64(max(0, now.Sub(fault).Milliseconds()))
	}
	keyMayReturn := !token.HasKey(load.TokenKeys, key) && s.lostWithKey(key)
	advice.Partial = listened < startWithin || keyMayReturn
	inherited, known := s.cfg.InheritedKeys()
	advice.InheritedKeys, advice.InheritedUnknown = inherited, !known
	advice.NowUnixMs = time.Now().UnixMilli()
	if load.WantsOthers {
		advice.Others = all.reporting(c.From)
	}
	if listened < reportLifetime && advice.Drained && advice.Room == 0 {
		c.Reply(service.Refuse(wirepb.Code_NOT_FOUND, "the other gateways may not have reported yet"))
		return
	}
	c.Reply(service.OK(advice))
}

// reporting returns the gateways that have a report, except one.
func (f fleet) reporting(except string) fleet {
	return slices.DeleteFunc(slices.Clone(f), func(g *linkpb.GatewayLoad) bool { return g.Load == nil || g.Gateway == except })
}

// rejects reports whether it is known that no gateway in service accepts tokens of this key.
func (f fleet) rejects(key []byte) (rejected bool) {
	for _, g := range f {
		keys := g.Load.GetTokenKeys()
		gone := g.Drained && g.Load == nil
		switch {
		case gone, g.Load.GetWrongKey():
		case len(keys) == 0, token.HasKey(keys, key):
			return false
		default:
			rejected = true
		}
	}
	return rejected
}

// recent returns the reports that count, by gateway.
func (s *Service) recent() map[string]report {
	recent := s.remembered()
	maps.DeleteFunc(recent, func(_ string, r report) bool { return time.Since(r.at) > reportLifetime })
	return recent
}

// gateways lists the gateways that are linked to this node or drained, sorted by name.
func (s *Service) gateways(members *linkpb.Members) (sorted fleet) {
	reports := s.recent()
	all := make(map[string]*linkpb.GatewayLoad)
	for _, d := range members.GetDrainedGateways() {
		all[d.Name] = &linkpb.GatewayLoad{Gateway: d.Name, Drained: true, Forced: d.Forced}
	}
	for _, name := range s.cfg.Linked() {
		if all[name] == nil {
			all[name] = &linkpb.GatewayLoad{Gateway: name}
		}
		all[name].Load = reports[name].load
	}
	for _, name := range slices.Sorted(maps.Keys(all)) {
		sorted = append(sorted, all[name])
	}
	return sorted
}
