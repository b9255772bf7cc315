package swarm

import (
	"context"
	"sync"

	"teahouse/bench/harness/target"
	"teahouse/bench/report"
)

// Watch monitors the cluster for load tests other than a swarm. It records leader changes and process restarts in their timeline.
type Watch struct {
	cpu   *cpuMeter
	terms atomicCounter
	stop  context.CancelFunc
	done  sync.WaitGroup
}

// NewWatch starts monitoring; End stops it.
func NewWatch(ctx context.Context, t target.Target, to *report.Recorder) *Watch {
	ctx, stop := context.WithCancel(ctx)
	w := &Watch{cpu: newCPUMeter(t, watchProcesses(to)), stop: stop}
	w.cpu.begin()
	if t.Visible() {
		w.done.Go(func() { leaders(ctx, t, to, w.terms.add) })
	}
	return w
}

// Fill adds the cluster's resource use and the number of new Raft terms to a step.
func (w *Watch) Fill(s *report.Step) {
	s.Terms = w.terms.take()
	s.Cores, s.Memory = w.cpu.now()
}

// End stops monitoring and waits for its goroutines.
func (w *Watch) End() {
	w.stop()
	w.done.Wait()
	w.cpu.end()
}
