package edge

import (
	"slices"
	"strings"
	"time"

	"teahouse/gateway/conn/availability"
	"teahouse/gateway/front"
	"teahouse/gateway/front/certs"
	"teahouse/pkg/admin/health"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/registry/signed"
)

func (e *Edge) newMonitor() *health.Monitor {
	var losses lossWatch
	observe := func(c *health.Conditions) {
		e.observe(c)
		losses.observe(c, e.access.Stats().LogLinesLost, time.Now())
	}
	return health.NewMonitor(health.Config{
		Transport: e.cfg.Transport, Observe: observe, Certificates: e.certificates, Files: e.cfg.TLS.AuthorityFiles, Logger: e.cfg.Logger,
	})
}

// observe implements health.Config.Observe.
func (e *Edge) observe(c *health.Conditions) {
	unlinked, unsteady := e.up.Lacks()
	routes := e.up.Routes()
	members := routes.Names()
	for _, node := range members {
		if !routes.Spared(node) {
			c.AddLink(node, !slices.Contains(unlinked, node), !slices.Contains(unsteady, node))
		}
	}
	if len(members) == 0 {
		c.Add(health.NodeUnlinked, "", "has not reached any node yet")
	}
	c.AddClock(e.others.ClockAhead())
	if r, ok := e.cfg.Registry.(*signed.Registry); ok {
		c.AddRegistry(r.Stats().Problem)
		if r.ClockSkewed() && !c.Has(health.ClockSkew) {
			c.Add(health.ClockSkew, "", "ignores the nodes' registry entries, because its clock differs from theirs by over 5 minutes")
		}
	}
	observeDoor(c, e.door.Availability(), e.door.Stats())
	if e.cfg.TLS != nil {
		observeTLS(c, e.cfg.TLS.Status())
	}
}

// lossWatch notices that the access log keeps losing lines.
type lossWatch struct {
	lost uint64
	grew time.Time
}

func (w *lossWatch) observe(c *health.Conditions, lost uint64, now time.Time) {
	const recent = 50 * time.Second // less than JobFailing must last, so one loss is no problem
	if lost > w.lost {
		w.lost, w.grew = lost, now
	}
	if now.Sub(w.grew) < recent {
		c.Add(health.JobFailing, "access log", `its background job "access log" keeps losing lines`)
	}
}

func observeDoor(c *health.Conditions, state availability.State, door front.Stats) {
	const nearlyFull = 0.9 // as in the alert
	switch {
	case state.Has(availability.OutOfDescriptors):
		c.Add(health.GatewayFull, "", "is out of file descriptors")
	case float64(door.Conns) > nearlyFull*float64(door.MaxConns):
		c.Add(health.GatewayFull, "", "uses %d of its %d connections", door.Conns, door.MaxConns)
	case state.Has(availability.Full):
		c.Add(health.GatewayFull, "", "has used up --max-unread")
	}
	if state.Has(availability.WrongKey) {
		c.Add(health.TokenKeyMismatch, "", "lacks the nodes' signing key")
	}
	switch {
	case state.Has(availability.Stranded):
		c.Add(health.DrainSuspended, "", "has suspended its drain, because the clients that it refuses arrive at no other gateway")
	case state.Has(availability.Suspended):
		c.Add(health.DrainSuspended, "", "has suspended its drain, because no other gateway has room")
	}
}

func observeTLS(c *health.Conditions, s certs.Status) {
	faults := strings.Join(s.Faults, "; ")
	if len(s.Missing) > 0 {
		why := strings.TrimSuffix(": "+faults, ": ")
		c.Add(health.PublicCertificateMissing, "", "has no TLS certificate for %s%s", strings.Join(s.Missing, ", "), why)
	}
	if faults != "" {
		c.Add(health.CertificateNotLoaded, "", "cannot get, load or use a TLS certificate: %s", faults)
	}
}

// certificates implements health.Config.Certificates.
func (e *Edge) certificates() (all []health.Certificate) {
	if e.cfg.Admin.Transport != nil {
		for _, c := range health.ClusterCertificates(e.cfg.Admin.Transport.CertificateStatus()) {
			c.Use = strings.Replace(c.Use, "cluster", "admin-cert", 1)
			all = append(all, c)
		}
	}
	if e.cfg.TLS == nil {
		return all
	}
	for _, c := range e.cfg.TLS.Status().Certificates {
		use := strings.ToValidUTF8(c.File, "?")
		listed := slices.ContainsFunc(all, func(other health.Certificate) bool { return other.Use == use })
		if !listed { // a second series with the same labels would fail the whole scrape
			all = append(all, health.Certificate{Use: use, Public: true, Until: c.Until})
		}
	}
	return all
}

// healthReport returns the part of the load report that admin health reads.
func (e *Edge) healthReport() *linkpb.ProcessReport {
	r := e.monitor.Report()
	r.MaxLevel, r.TokenKeys, r.Stopped = versions.Levels().Max, e.cfg.Verifier.PublicKeys(), e.stopped.Load()
	r.Settings = map[string]string{"timeout-multiplier": e.cfg.Transport.Multiplier().String()}
	if domains := e.cfg.TLS.Domains(); len(domains) > 0 {
		r.Settings["domain"] = strings.Join(domains, ",")
	}
	if !health.Conditions(r.Conditions).Has(health.RegistryDegraded) { // otherwise its list may be out of date
		r.Registered = e.others.Registered()
	}
	return r
}

// ownHealth implements operator.Links.Own.
func (e *Edge) ownHealth() *linkpb.HeardGateway {
	return &linkpb.HeardGateway{Name: e.name, Process: e.healthReport(), Clients: uint32(e.door.Stats().Conns), Drained: e.drained()}
}

// cutOff implements reach.Config.CutOff.
func (e *Edge) cutOff() bool {
	r, ok := e.cfg.Registry.(*signed.Registry)
	unlinked, _ := e.up.Lacks()
	return ok && len(unlinked) == len(e.up.Routes().Names()) && r.Stats().Degraded
}
