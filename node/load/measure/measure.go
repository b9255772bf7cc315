// Package measure measures how busy and how full a node is:
//
//	meter := measure.New(measure.Config{CPU: measure.ProcessCPU(workers), Paused: paused, Scripts: scripts})
//	go meter.Run(ctx)
//	report := meter.Report()
//
// It decides nothing. It leaves out the database, because more nodes do not relieve that.
package measure

import (
	"cmp"
	"context"
	"maps"
	"math"
	"slices"
	"sync"
	"time"

	"teahouse/node/runtime/duty"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

const (
	// Period is the time between two samples.
	Period = time.Second
	// Memory is the time constant of the averages.
	Memory = 8 * time.Second
	// staleAfter is the age from which a report is withheld.
	staleAfter = 5 * Period
)

const (
	// A node has little work of its own if it uses less than littleCores, and less than littleShare of each resource.
	littleCores, littleShare = 0.5, 0.4
	// rulesShare is the part of the CPU time that the games' rules must take for the load to count as the tables'.
	rulesShare = 0.25
)

// Config describes a Meter.
type Config struct {
	// CPU returns the node's CPU time and its wait for a CPU so far, and the cores that it may use.
	CPU func() (used, waited time.Duration, cores float64)
	// Paused returns for how long the process was paused within a period before now.
	Paused  func(within time.Duration) time.Duration
	Scripts map[string]Workers // by game
	// Waits return how long a scripted game's workers have waited for a CPU so far, by game; optional.
	Waits map[string]func() time.Duration
	// Stored returns what the node stores; optional.
	Stored func() Stored
}

// Stored has the fields of linkpb.Usage that say how full a node is.
type Stored struct {
	MatchMemory              map[uint32]float64
	ObjectBytes, ObjectSpace uint64
}

// Workers are the workers of a scripted game.
type Workers interface {
	// Worked returns the time that all workers have spent on requests so far, and their number.
	Worked() (total time.Duration, workers int)
}

// Meter measures one node. Its methods are safe for concurrent use.
type Meter struct {
	cfg Config

	mu       sync.Mutex
	work     work // since sampled
	sampled  time.Time
	report   *linkpb.Usage // never modified
	previous totals

	// Averages, in seconds per second.
	used, waited, pipeline float64
}

// totals are the sums since the start of the process.
type totals struct {
	used, waited    time.Duration
	worked, stalled map[string]time.Duration // by game: the workers' time, and the part in which they waited for a CPU
}

// work is what the shards have done in one period.
type work struct {
	applying, committing map[game.GroupID]time.Duration
	tables               map[string]map[game.TableID]tableWork // by linkpb.Resource.game
	unattended           map[game.TableID]bool
}

func newWork() work {
	return work{
		make(map[game.GroupID]time.Duration), make(map[game.GroupID]time.Duration),
		make(map[string]map[game.TableID]tableWork), make(map[game.TableID]bool),
	}
}

// New returns a meter that has no report yet.
func New(cfg Config) *Meter {
	return &Meter{cfg: cfg, work: newWork()}
}

// Applied records that a replica has spent time on a log entry.
func (m *Meter) Applied(shard game.GroupID, took time.Duration) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.work.applying[shard] += took
}

// Committed records an entry of a shard's leader, with its commands and the most that an entry holds. A slow disk or network uses up
// the pipeline only as far as the entries are full, because a longer commit just makes the next entry larger.
func (m *Meter) Committed(shard game.GroupID, commands, limit int, took time.Duration) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.work.committing[shard] += took * time.Duration(min(commands, limit)) / time.Duration(limit)
}

// Report returns the latest figures, which the caller must not change, or nil if there are no current ones.
func (m *Meter) Report() *linkpb.Usage {
	m.mu.Lock()
	defer m.mu.Unlock()
	if time.Since(m.sampled) > staleAfter {
		return nil
	}
	return m.report
}

// Run samples until ctx ends.
func (m *Meter) Run(ctx context.Context) error {
	m.sample()
	return duty.Poll{Every: Period, Step: func(context.Context) error { m.sample(); return nil }}.Run(ctx)
}

func (m *Meter) sample() {
	now := totals{worked: make(map[string]time.Duration), stalled: make(map[string]time.Duration)}
	workers := make(map[string]int)
	var cores float64
	now.used, now.waited, cores = m.cfg.CPU()
	for name, script := range m.cfg.Scripts {
		now.worked[name], workers[name] = script.Worked()
	}
	for name, waited := range m.cfg.Waits {
		now.stalled[name] = waited()
	}
	var stored Stored
	if m.cfg.Stored != nil {
		stored = m.cfg.Stored()
	}

	m.mu.Lock()
	defer m.mu.Unlock()
	first := m.sampled.IsZero()
	p := period{work: m.work, length: time.Since(m.sampled)}
	before := m.previous
	m.work, m.previous, m.sampled = newWork(), now, time.Now()
	if first || p.length <= 0 {
		return
	}
	p.paused = m.cfg.Paused(p.length)
	p.used, p.waited = p.share(now.used-before.used), p.share(now.waited-before.waited)
	m.used, m.waited = p.average(m.used, p.used), p.average(m.waited, p.waited)
	resources := []*linkpb.Resource{m.shared(p, cores)}
	for _, name := range slices.Sorted(maps.Keys(workers)) {
		count, last := time.Duration(max(1, workers[name])), m.last(name)
		busy := p.share((now.worked[name]-before.worked[name])/count - p.paused)
		waiting := min(busy, p.share((now.stalled[name]-before.stalled[name])/count))
		r := &linkpb.Resource{
			Game: name, Name: "workers", Workers: uint32(count), Latest: new(busy - waiting),
			Busy: min(1, p.average(last.GetBusy(), busy)), Waiting: p.average(last.GetWaiting(), waiting),
		}
		p.addTables(r, r.GetLatest())
		resources = append(resources, r)
	}
	m.report = &linkpb.Usage{Resources: resources, MatchMemory: stored.MatchMemory, ObjectBytes: stored.ObjectBytes, ObjectSpace: stored.ObjectSpace}
}

// averageShards updates the use of the busiest shard's pipeline, which it returns for this period.
// Each shard applies one entry at a time.
func (m *Meter) averageShards(p period) (pipeline float64) {
	var busiest time.Duration
	for _, took := range p.applying {
		busiest = max(busiest, took)
	}
	for _, took := range p.committing {
		busiest = max(busiest, took)
	}
	pipeline = p.share(busiest - p.paused)
	m.pipeline = p.average(m.pipeline, pipeline)
	return pipeline
}

// shared returns the busiest of the resources that all games use. On a CPU that processes share, the part of its time that a runnable
// thread waits is an estimate of that CPU's utilization. It counts only as far as some thread is waiting at all: a node that mostly
// sleeps loses little by it.
func (m *Meter) shared(p period, cores float64) *linkpb.Resource {
	latest := max(p.used/cores, m.averageShards(p))
	cpu := &linkpb.Resource{Name: "CPU", Busy: m.used / cores}
	pipeline := &linkpb.Resource{Name: "commit pipeline", Busy: m.pipeline}
	wait := &linkpb.Resource{Name: "CPU wait"}
	if m.used > 0 {
		wait.Busy = min(m.waited/(m.waited+m.used), m.waited)
		wait.Contended = m.used < littleCores && max(cpu.Busy, pipeline.Busy) < littleShare
	}
	busiest := slices.MaxFunc([]*linkpb.Resource{cpu, pipeline, wait}, func(a, b *linkpb.Resource) int { return cmp.Compare(a.Busy, b.Busy) })
	busiest.Busy = min(1, busiest.Busy)
	own := max(cpu.Busy, m.pipeline)
	busiest.Latest, busiest.Waiting = &latest, max(0, wait.Busy-own)
	p.addTables(busiest, p.tablesPart(latest, own, cores))
	return busiest
}

// last returns a resource of the previous report, or nil.
func (m *Meter) last(name string) *linkpb.Resource {
	for _, r := range m.report.GetResources() {
		if r.Game == name {
			return r
		}
	}
	return nil
}

// period is the time between two samples. Work that was in progress during a pause of the process seems to take that much longer.
type period struct {
	work
	length, paused time.Duration
	used, waited   float64 // seconds of CPU time and of waits for it, per second
}

// share returns which part of the period a time is.
func (p period) share(d time.Duration) float64 { return max(0, d.Seconds()/p.length.Seconds()) }

// average returns an exponential moving average after this period.
func (p period) average(before, value float64) float64 {
	return value + (before-value)*math.Exp(-p.length.Seconds()/Memory.Seconds())
}
