// Package pause detects the pauses of this process, as by a hypervisor, swapping or a CPU quota. A process must not take the time for
// which it was paused for slowness of its peers, its disk or the database. Its one Detector belongs to its peer.Transport, and its
// health.Monitor runs it.
package pause

import (
	"context"
	"slices"
	"sync"
	"time"

	"teahouse/pkg/base/phase"
)

const (
	tickEvery = 100 * time.Millisecond
	// shortest is the shortest gap between two ticks that counts as a pause.
	shortest    = 250 * time.Millisecond
	rememberFor = time.Minute

	slackWindow, maxSlack = 30 * time.Second, time.Second
)

// Detector finds pauses in the gaps between its ticks. A process that was merely busy has used CPU time in the gap. It is safe for
// concurrent use. The zero value is ready, and finds nothing unless Run is running.
type Detector struct {
	mu     sync.Mutex
	cpu    func() time.Duration // nil = Run is not running
	ticked time.Time
	used   time.Duration // the process's CPU time until then
	recent []gap
}

type gap struct {
	ended  time.Time
	length time.Duration
}

// Run ticks until ctx ends. cpu returns the CPU time that the process has used.
func (d *Detector) Run(ctx context.Context, cpu func() time.Duration) {
	d.begin(cpu)
	for {
		select {
		case <-ctx.Done():
			d.mu.Lock()
			defer d.mu.Unlock()
			d.cpu = nil
			return
		case <-phase.Next(tickEvery):
			d.mu.Lock()
			d.tickLocked()
			d.mu.Unlock()
		}
	}
}

func (d *Detector) begin(cpu func() time.Duration) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.cpu, d.ticked, d.used = cpu, time.Now(), cpu()
}

func (d *Detector) tickLocked() {
	now, used := time.Now(), d.cpu()
	length := now.Sub(d.ticked)
	if length >= shortest && used-d.used < length/4 {
		d.recent = append(d.recent, gap{now, length})
	}
	d.ticked, d.used = now, used
	d.recent = slices.DeleteFunc(d.recent, func(g gap) bool { return now.Sub(g.ended) > rememberFor })
}

// Since returns the lengths of the pauses that have ended after a time in the last minute.
func (d *Detector) Since(t time.Time) (lengths []time.Duration) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.cpu != nil && time.Since(d.ticked) >= shortest { // the caller has resumed before Run
		d.tickLocked()
	}
	for _, g := range d.recent {
		if g.ended.After(t) {
			lengths = append(lengths, g.length)
		}
	}
	return lengths
}

// Within returns the total length of the pauses that have ended within a period before now.
func (d *Detector) Within(period time.Duration) (total time.Duration) {
	for _, length := range d.Since(time.Now().Add(-period)) {
		total += length
	}
	return total
}

// Slack returns how much longer this process should wait for a silent peer. If it keeps being paused, its peers probably are too.
// A process that runs steadily has no slack, so it notices a frozen peer as early as possible.
func (d *Detector) Slack() time.Duration {
	lengths := d.Since(time.Now().Add(-slackWindow))
	if len(lengths) < 2 {
		return 0
	}
	return min(2*slices.Max(lengths), maxSlack)
}
