package swarm

import (
	"os"
	"slices"
	"sync"
	"time"

	"teahouse/bench/report"
)

const (
	probeEvery = 10 * time.Millisecond
	// minStall and maxStalls bound the stalls that are remembered; the oldest go.
	minStall, maxStalls = 100 * time.Millisecond, 4096
	// maxReads bounds the probe's reads that are remembered. They cover many steps of the timeline.
	maxReads = 512
)

// lagMeter measures the delay that the load generator adds to its own figures. It writes a byte to a pipe at fixed times. Like a
// player, the reader must wait for the process to run, for the network poller and for the scheduler. The zero value has no samples.
type lagMeter struct {
	mu       sync.Mutex
	phase    report.Latency
	interval report.Latency  // since the last Swarm.Measure
	step     time.Duration   // longest lag since the last call of recent
	stalls   []report.Period // in order and disjoint
	reads    []report.Period // for each read of the probe pipe, in order: from when its oldest byte was due until the read
	next     time.Time       // when the probe pipe's next byte is due; zero = none has been read
}

// start probes until stop is called.
func (m *lagMeter) start() (stop func(), err error) {
	in, out, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	began, stopped := time.Now(), make(chan struct{})
	tick := time.NewTicker(probeEvery) // right after began, because any offset would count as lag
	var probe sync.WaitGroup
	probe.Go(func() {
		defer out.Close()
		defer tick.Stop()
		for written := 0; ; {
			select {
			case <-stopped:
				return
			case <-tick.C:
			}
			n, _ := out.Write(make([]byte, int(time.Since(began)/probeEvery)-written)) // one byte per elapsed interval; the next tick makes up for a short write
			written += n
		}
	})
	probe.Go(func() {
		defer in.Close()
		buf := make([]byte, 1024)
		for due := began; ; {
			n, err := in.Read(buf)
			if err != nil {
				return
			}
			now := time.Now()
			for range n {
				due = due.Add(probeEvery)
				m.record(due, now)
			}
		}
	})
	return func() {
		close(stopped)
		probe.Wait()
	}, nil
}

func (m *lagMeter) record(due, read time.Time) {
	m.mu.Lock()
	defer m.mu.Unlock()
	lag := read.Sub(due)
	m.phase.Record(lag)
	m.interval.Record(lag)
	m.step = max(m.step, lag)
	m.next = due.Add(probeEvery)
	if n := len(m.reads); n == 0 || m.reads[n-1].To.Before(read) {
		m.reads = append(m.reads[max(0, n+1-maxReads):], report.Period{From: due, To: read})
	}
	switch last := len(m.stalls) - 1; {
	case lag < minStall:
	case last >= 0 && !m.stalls[last].To.Before(due):
		m.stalls[last].To = read
	default:
		m.stalls = append(slices.Delete(m.stalls, 0, max(0, last+2-maxStalls)), report.Period{From: due, To: read})
	}
}

// at returns the load generator's lag at a recent moment: how long a message that it read then may have waited to be read. It
// estimates that from the reads of the probe pipe, from shortly before that moment on.
func (m *lagMeter) at(moment time.Time) (lag time.Duration) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if !m.next.IsZero() {
		lag = max(0, moment.Sub(m.next))
	}
	for _, r := range slices.Backward(m.reads) {
		if moment.Sub(r.To) > probeEvery {
			break
		}
		lag = max(lag, min(r.To.Sub(r.From), moment.Sub(r.From)))
	}
	return lag
}

// end returns the lag in m.phase or m.interval, and starts that period again.
func (m *lagMeter) end(period *report.Latency) report.Millis {
	m.mu.Lock()
	defer m.mu.Unlock()
	lag := period.Millis()
	*period = report.Latency{}
	return lag
}

// recent returns the longest lag since its last call.
func (m *lagMeter) recent() (lag time.Duration) {
	m.mu.Lock()
	defer m.mu.Unlock()
	lag, m.step = m.step, 0
	return lag
}

// out returns for how long a player was held up between from and to: the load generator's stalls, plus the time that the
// callback other returns for each gap outside them.
func (m *lagMeter) out(from, to time.Time, other func(from, to time.Time) time.Duration) time.Duration {
	m.mu.Lock()
	stalls := slices.Clone(m.stalls)
	m.mu.Unlock()
	return heldUp(stalls, from, to, other)
}

// heldUp returns how much of the time between from and to lies in stalls, which must be sorted. For each gap outside the stalls,
// it adds the result of the callback other.
func heldUp(stalls []report.Period, from, to time.Time, other func(from, to time.Time) time.Duration) (d time.Duration) {
	for _, s := range stalls {
		if !s.To.After(from) || !s.From.Before(to) {
			continue
		}
		if s.From.After(from) {
			d += other(from, s.From)
			from = s.From
		}
		d += max(0, min(s.To.Sub(from), to.Sub(from)))
		from = s.To
	}
	if to.After(from) {
		d += other(from, to)
	}
	return d
}
