package swarm

import (
	"context"
	"os"
	"sync"
	"time"

	"teahouse/bench/harness/cpu"
	"teahouse/bench/harness/target"
	"teahouse/bench/report"
)

// cpuMeter sums the CPU time of the cluster's processes and of this one during play.
// A process that dies counts with its last sample.
type cpuMeter struct {
	target  target.Target
	workers func() time.Duration // the CPU time of the player script, which counts as this process's

	mu    sync.Mutex
	spent map[string]*spent // by target.Look.Key
	self  time.Duration
	at    time.Time  // time of the last sample
	used  [3]float64 // CPU seconds at the last sample: gateways, nodes, this process
	cores report.CPU // cores in use between the last two samples
	held  report.CPU // MB of memory
	seen  func([]target.Look)

	stop chan struct{}
	done sync.WaitGroup
}

// spent is one process's CPU time.
type spent struct {
	role        string
	first, last time.Duration
	before      time.Duration // time of earlier processes with the same key
}

// newCPUMeter returns a meter that calls seen with each sample.
func newCPUMeter(t target.Target, seen func([]target.Look)) *cpuMeter {
	return &cpuMeter{target: t, spent: make(map[string]*spent), seen: seen, workers: func() time.Duration { return 0 }}
}

func (m *cpuMeter) generator() time.Duration { return cpu.Self() + m.workers() }

// begin starts counting from zero, and end stops it. They may be called alternately.
func (m *cpuMeter) begin() {
	m.mu.Lock()
	clear(m.spent)
	m.at = time.Time{}
	m.mu.Unlock()
	m.stop = make(chan struct{})
	m.look(true)
	m.self = -m.generator()
	m.done.Go(func() {
		tick := time.NewTicker(step)
		defer tick.Stop()
		for {
			select {
			case <-m.stop:
				return
			case <-tick.C:
				m.look(false)
			}
		}
	})
}

func (m *cpuMeter) end() {
	close(m.stop)
	m.done.Wait()
	m.self = max(0, m.self+m.generator()) // a worker that has died counts no longer
	m.look(false)
}

func (m *cpuMeter) look(first bool) {
	looks := m.target.CPU(context.Background())
	m.seen(looks)
	m.mu.Lock()
	defer m.mu.Unlock()
	defer m.rate(looks, time.Now())
	for _, l := range looks {
		s := m.spent[l.Key]
		if s == nil {
			s = &spent{role: l.Role}
			m.spent[l.Key] = s
			if first { // a process that appears later counts from its start
				s.first = l.CPU
			}
		}
		if l.CPU < s.last { // the process behind this status endpoint has restarted
			s.before += s.last - s.first
			s.first = 0
		}
		s.last = l.CPU
	}
}

// rate updates the cores and memory in use since the previous sample.
func (m *cpuMeter) rate(looks []target.Look, now time.Time) {
	used := [3]float64{2: m.generator().Seconds()}
	for _, s := range m.spent {
		switch took := (s.before + s.last - s.first).Seconds(); s.role {
		case "gateway":
			used[0] += took
		case "node":
			used[1] += took
		}
	}
	seconds := now.Sub(m.at).Seconds()
	if seconds < step.Seconds()/2 {
		return // the final sample: the interval is too short for a rate
	}
	if !m.at.IsZero() {
		m.cores = report.CPU{
			Gateway: max(0, used[0]-m.used[0]) / seconds, Nodes: max(0, used[1]-m.used[1]) / seconds, Swarm: max(0, used[2]-m.used[2]) / seconds,
		}
	}
	m.at, m.used = now, used
	self, _ := cpu.Memory(os.Getpid()) // 0 without /proc
	m.held = report.CPU{Swarm: float64(self) / 1e6}
	for _, l := range looks {
		switch l.Role {
		case "gateway":
			m.held.Gateway += float64(l.Memory) / 1e6
		case "node":
			m.held.Nodes += float64(l.Memory) / 1e6
		}
	}
}

// now returns the cores and the MB of memory in use.
func (m *cpuMeter) now() (cores, memory report.CPU) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.cores, m.held
}

// total returns the CPU seconds at the last sample, and its time. Only differences between two results have a meaning.
func (m *cpuMeter) total() (used report.CPU, at time.Time) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return report.CPU{Gateway: m.used[0], Nodes: m.used[1], Swarm: m.used[2]}, m.at
}

// perMove returns the CPU time per move, in microseconds.
func (m *cpuMeter) perMove(moves int) (c report.CPU) {
	if moves == 0 {
		return c
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	each := func(d time.Duration) float64 { return float64(d.Microseconds()) / float64(moves) }
	for _, s := range m.spent {
		switch s.role {
		case "gateway":
			c.Gateway += each(s.before + s.last - s.first)
		case "node":
			c.Nodes += each(s.before + s.last - s.first)
		}
	}
	c.Swarm = each(m.self)
	return c
}
