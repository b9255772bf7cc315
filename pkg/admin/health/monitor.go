package health

import (
	"cmp"
	"context"
	"log/slog"
	"strings"
	"sync"
	"time"

	"teahouse/pkg/base/phase"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/process"
)

const (
	observeEvery   = time.Second
	readFilesEvery = 10 * time.Second
	// stuckAfter is the age at which the last observation no longer vouches for the process.
	stuckAfter = 10 * time.Second
)

// Config connects a Monitor to its process. Only Certificates and Logger may be nil.
type Config struct {
	Transport *peer.Transport
	// Observe adds the process's conditions, apart from its pauses and the ends of its certificates. Only Run calls it.
	Observe func(*Conditions)
	// Certificates returns the certificates that the process holds in memory, apart from that of Transport.
	Certificates func() []Certificate
	// Files returns the PEM files with further certificates, by use; "" = there is none.
	Files  func() map[string]string
	Logger *slog.Logger
}

// Monitor tracks a process's conditions. It is safe for concurrent use.
type Monitor struct {
	cfg     Config
	release string

	// owned by Run
	files     []Certificate
	filesRead time.Time
	pausing   bool

	mu           sync.Mutex
	started      time.Time
	history      history
	certificates []Certificate
}

// NewMonitor returns a Monitor that has observed nothing.
func NewMonitor(cfg Config) *Monitor {
	cfg.Logger = cmp.Or(cfg.Logger, slog.New(slog.DiscardHandler))
	release, _, _ := strings.Cut(process.Version(), "\n")
	return &Monitor{cfg: cfg, release: release, started: time.Now(), history: history{observed: time.Now()}}
}

// Run observes until ctx ends, and returns nil.
func (m *Monitor) Run(ctx context.Context) error {
	m.mu.Lock()
	m.started = time.Now()
	m.mu.Unlock()
	var detecting sync.WaitGroup
	defer detecting.Wait()
	detecting.Go(func() { m.cfg.Transport.Pauses().Run(ctx, link.ProcessCPU) })
	for {
		m.observe(time.Now())
		select {
		case <-ctx.Done():
			return nil
		case <-phase.Next(observeEvery):
		}
	}
}

func (m *Monitor) observe(now time.Time) {
	if now.Sub(m.filesRead) >= readFilesEvery {
		m.files, m.filesRead = readCertificates(m.cfg.Files()), now
	}
	certificate := m.cfg.Transport.CertificateStatus()
	certificates := append(ClusterCertificates(certificate), m.files...)
	if m.cfg.Certificates != nil {
		certificates = append(certificates, m.cfg.Certificates()...)
	}
	m.notePauses(m.cfg.Transport.Pauses().Since(now.Add(-pauseWindow)))
	var c Conditions
	c.When(m.pausing, ProcessPausing, keepsPausing)
	for _, cert := range certificates {
		c.addCertificate(cert, now)
	}
	if certificate.Fault != nil {
		c.Add(CertificateNotLoaded, useCluster, "%s", unusableFiles(certificate.Fault))
	}
	m.cfg.Observe(&c)
	m.mu.Lock()
	defer m.mu.Unlock()
	m.history.update(c, now)
	m.certificates = certificates
}

func unusableFiles(fault error) string {
	return strings.ToValidUTF8("cannot load the files in --certs: "+fault.Error(), "")
}

// conditionsLocked returns the last observation. The caller holds mu.
func (m *Monitor) conditionsLocked(now time.Time) Conditions {
	c := m.history.current().withoutEffects()
	if stuck := now.Sub(m.history.observed); stuck > stuckAfter && !c.Has(ProcessPausing) {
		c.Add(ProcessPausing, "", "it has been unable to check itself for %v", stuck.Round(time.Second))
	}
	return c
}

// Report returns the part of the process's report that does not depend on its role. It does not block.
func (m *Monitor) Report() *linkpb.ProcessReport {
	certificate, now := m.cfg.Transport.CertificateStatus(), time.Now()
	r := &linkpb.ProcessReport{Run: m.cfg.Transport.Run(), NowUnixMs: now.UnixMilli(), Release: m.release}
	r.Pauses = uint32(len(m.cfg.Transport.Pauses().Since(now.Add(-time.Minute))))
	if !certificate.Until.IsZero() {
		until := min(certificate.Until.UnixMilli(), certificate.IssuersUntil.UnixMilli())
		r.Certificate = &linkpb.ClusterCertificate{Serial: certificate.Serial, UntilUnixMs: until, Issuers: certificate.Issuers, Trusted: certificate.Trusted}
	}
	if certificate.Fault != nil {
		r.RestartObstacles = append(r.RestartObstacles, unusableFiles(certificate.Fault))
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	r.UptimeMs, r.Conditions = uint64(now.Sub(m.started).Milliseconds()), m.conditionsLocked(now)
	return r
}

// Status is a process's health in its /status and /metrics.
type Status struct {
	Own          []Problem       `json:"problems" metric:"-"`
	Problems     map[string]bool `json:"-" metric:"label=problem" help:"1 while the process observes the problem, else 0. The label names its runbook."`
	Certificates []Certificate   `json:"certificates"`
}

// Status returns the problems that the process observes by itself.
func (m *Monitor) Status() Status {
	self := m.cfg.Transport.Self()
	m.mu.Lock()
	defer m.mu.Unlock()
	s := Status{Own: []Problem{}, Problems: make(map[string]bool), Certificates: m.certificates}
	for name, exported := range Names() {
		if exported {
			s.Problems[name] = false
		}
	}
	for _, c := range m.conditionsLocked(time.Now()).Lasting() {
		s.Problems[c.Name] = true
		s.Own = append(s.Own, newProblem(c.Name, m.history.observed.Add(-ms(c.AgeMs)), c.Text, subjectOf(c, label(self.Role, self.Name))))
	}
	return s
}
