package queue

import (
	"context"
	"sync"
	"time"

	"teahouse/bench/harness/outage"
	"teahouse/bench/load/swarm"
	"teahouse/bench/report"
)

// step is how often the timeline gets a point.
const step = 500 * time.Millisecond

// meter counts what players do, for the timeline.
type meter struct {
	mu       sync.Mutex
	took     *report.Latency // latencies of the commands answered since the last step
	commands int             // commands answered since the last step
	lost     int             // connections lost since the last step
	longest  time.Duration
	matched  int // players notified of a match
	asked    int // commands answered in the whole run
	cut      int // connections lost in the whole run
}

// answered records a command's latency.
func (m *meter) answered(took time.Duration) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.took == nil {
		m.took = report.Coarse()
	}
	m.took.Record(took)
	m.commands++
	m.asked++
	m.longest = max(m.longest, took)
}

func (m *meter) told() {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.matched++
}

func (m *meter) disconnected() {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.lost++
	m.cut++
}

// step fills s with the activity since the previous step.
func (m *meter) step(s *report.Step) {
	m.mu.Lock()
	defer m.mu.Unlock()
	s.Took, s.Moves, s.Disconnects, s.Tables = m.took, m.commands, m.lost, m.matched/seats
	m.took, m.commands, m.lost = nil, 0, 0
}

// observe records the timeline and reports progress about once a second, until end is called.
func (b *Bench) observe(ctx context.Context) (end func()) {
	ctx, cancel := context.WithCancel(ctx)
	watch := swarm.NewWatch(ctx, b.target, &b.timeline)
	var done sync.WaitGroup
	done.Go(func() {
		tick := time.NewTicker(step)
		defer tick.Stop()
		began := time.Now()
		last, said, marked, before := began, began, 0, 0
		longest := time.Duration(0)
		for {
			select {
			case <-ctx.Done():
				return
			case <-tick.C:
			}
			now := time.Now()
			next := report.Step{End: now, Length: now.Sub(last), Players: len(b.players)}
			b.meter.step(&next)
			next.Outage, next.Out = b.out(now)
			watch.Fill(&next)
			b.timeline.Add(next)
			last, longest = now, max(longest, next.Outage)
			if b.cfg.Progress == nil || now.Sub(said) < time.Second-step/2 {
				continue
			}
			p := swarm.Progress{
				Players: len(b.players), Tables: next.Tables, Hands: next.Tables, OutageMS: float64(longest.Microseconds()) / 1000, Out: next.Out,
				Left: max(0, b.cfg.Duration-now.Sub(began)), Playing: true, Over: now.Sub(began) > b.cfg.Duration+tail,
			}
			b.meter.mu.Lock()
			p.MovesPerS, p.GapMS, p.Disconnects = float64(b.meter.asked-before)/now.Sub(said).Seconds(), float64(b.meter.longest.Microseconds())/1000, b.meter.cut
			before = b.meter.asked
			b.meter.mu.Unlock()
			p.Last, p.Marks = b.timeline.Newest(marked)
			marked += len(p.Marks)
			said = now
			b.cfg.Progress(p)
		}
	})
	return sync.OnceFunc(func() {
		cancel()
		done.Wait()
		watch.End()
	})
}

// out returns the longest outage since the last call, and the number of players in an ongoing outage of at least 1 s (felt).
func (b *Bench) out(now time.Time) (longest time.Duration, out int) {
	for _, p := range b.players {
		p.watch(func(k *outage.Keeper, _ time.Time) {
			longest = max(longest, k.Recent(now).Length())
			if open, lasts := k.Open(now); lasts && open.Length() >= felt {
				out++
			}
		})
	}
	return longest, out
}
