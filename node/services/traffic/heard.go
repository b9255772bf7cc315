package traffic

import (
	"maps"
	"slices"
	"strings"
	"time"

	"teahouse/pkg/admin/health"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/token"
)

const (
	// heardFor is how long a gateway is remembered after its last report.
	heardFor = time.Hour
	// maxHeard limits the remembered gateways. Beyond it, the one that has been silent longest is forgotten.
	maxHeard = 512
)

// storeLocked keeps a report. A process that has announced its shutdown stays stopped. The caller holds mu.
func (s *Service) storeLocked(gateway string, r report) {
	if last := s.reports[gateway].health; last.GetStopped() && last.Run == r.health.GetRun() {
		r.health = last
	}
	s.reports[gateway] = r
	if len(s.reports) > maxHeard {
		names := slices.Collect(maps.Keys(s.reports))
		delete(s.reports, slices.MinFunc(names, func(a, b string) int { return s.reports[a].at.Compare(s.reports[b].at) }))
	}
}

// remembered returns the last reports of the last hour, by gateway.
func (s *Service) remembered() map[string]report {
	s.mu.Lock()
	defer s.mu.Unlock()
	maps.DeleteFunc(s.reports, func(_ string, r report) bool { return time.Since(r.at) > heardFor })
	return maps.Clone(s.reports)
}

// Heard describes the gateways that are linked or remembered, by name. The caller must not modify their reports.
func (s *Service) Heard() (all []*linkpb.HeardGateway) {
	reports, linked := s.remembered(), s.cfg.Linked()
	for _, name := range linked {
		if _, known := reports[name]; !known { // its first report has not arrived
			reports[name] = report{at: time.Now()}
		}
	}
	for _, name := range slices.Sorted(maps.Keys(reports)) {
		r := reports[name]
		all = append(all, &linkpb.HeardGateway{
			Name: name, Process: r.health, AgeMs: uint64(time.Since(r.at).Milliseconds()), Linked: slices.Contains(linked, name),
			Clients: r.load.GetClients(), Drained: r.load.GetDrained(),
		})
	}
	return all
}

// Inherit adopts what another node remembers of the gateways that it no longer hears, unless this node knows better.
func (s *Service) Inherit(heard []*linkpb.HeardGateway) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, g := range heard {
		age := time.Duration(g.AgeMs) * time.Millisecond
		r := report{load: &linkpb.Load{Clients: g.Clients, Drained: g.Drained}, health: g.Process, at: time.Now().Add(-age)}
		own := s.reports[g.Name]
		missedShutdown := g.Process.GetStopped() && g.Process.Run == own.health.GetRun()
		isNews := r.at.After(own.at) || missedShutdown
		if !g.Linked && isNews {
			s.storeLocked(g.Name, r)
		}
	}
}

// listed is gateways for an operator. It adds their problems, and the gateways that this node does not hear although they have not
// shut down gracefully.
func (s *Service) listed(members *linkpb.Members) fleet {
	all, reports := s.gateways(members), s.remembered()
	include := func(name string) *linkpb.GatewayLoad {
		if all.find(name) == nil {
			all = append(all, &linkpb.GatewayLoad{Gateway: name})
		}
		return all.find(name)
	}
	for name, r := range reports {
		if r.health == nil || r.health.Stopped {
			continue
		}
		g := include(name)
		if g.Load == nil {
			g.Lost, g.LastClients = true, r.load.Clients
		}
		for _, c := range health.Conditions(r.health.Conditions).Lasting() {
			inLoadReport := c.Name == health.TokenKeyMismatch || c.Name == health.DrainSuspended
			if c.Name == health.LinkUnsteady && lacksLink(r.health, c.About) { // the node may be down
				continue
			}
			if g.Lost || !inLoadReport {
				g.Problems = append(g.Problems, c.Text)
			}
		}
	}
	for _, r := range s.recent() {
		for _, name := range r.health.GetRegistered() {
			if all.find(name) == nil && !reports[name].health.GetStopped() {
				include(name).Lost = true
			}
		}
	}
	slices.SortFunc(all, func(a, b *linkpb.GatewayLoad) int { return strings.Compare(a.Gateway, b.Gateway) })
	return all
}

// expected reports whether a gateway would announce its shutdown, and has not.
func expected(g *linkpb.HeardGateway) bool { return g.Process != nil && !g.Process.Stopped }

// lost reports whether a gateway has fallen silent without a graceful shutdown.
func lost(g *linkpb.HeardGateway) bool {
	return expected(g) && g.AgeMs > uint64(reportLifetime.Milliseconds())
}

// lostWithKey reports whether a lost gateway accepted the tokens of a key.
func (s *Service) lostWithKey(key []byte) bool {
	return slices.ContainsFunc(s.Heard(), func(g *linkpb.HeardGateway) bool { return lost(g) && token.HasKey(g.Process.TokenKeys, key) })
}

// GatewayStatus says whether a node has lost a gateway.
type GatewayStatus struct {
	Gateway string `json:"gateway" metric:"label=gateway"`
	Lost    bool   `json:"lost" help:"1 while the node does not hear a gateway that it has heard in the last hour and that has not shut down gracefully, else 0."`
}

// Status lists the remembered gateways, except those whose release does not announce its shutdown.
func (s *Service) Status() (all []GatewayStatus) {
	for _, g := range s.Heard() {
		if g.Process != nil {
			all = append(all, GatewayStatus{g.Name, lost(g)})
		}
	}
	return all
}

func lacksLink(r *linkpb.ProcessReport, node string) bool {
	return slices.ContainsFunc(r.Conditions, func(c *linkpb.Condition) bool { return c.Name == health.NodeUnlinked && c.About == node })
}
