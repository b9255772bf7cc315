package membership

import (
	"context"
	"fmt"
	"sync/atomic"
	"time"

	"teahouse/pkg/base/phase"
	"teahouse/pkg/cluster/raftgroup"
)

const (
	// watchDiskEvery is how often the disk is checked. The log store remembers a stall for twice as long.
	watchDiskEvery = 500 * time.Millisecond
	// probeDiskEvery is the number of checks between two probes of a disk that is not under suspicion.
	probeDiskEvery = 20
	// slowFor is how long after a stall the disk counts as slow.
	slowFor = 4 * time.Second
)

// slowDisk records when a write of this node's log last took so long that a leader would transfer its leadership.
type slowDisk struct {
	last atomic.Pointer[time.Time]
}

func (s *slowDisk) recent() bool {
	last := s.last.Load()
	return last != nil && time.Since(*last) < slowFor
}

// watchDisk keeps n.slowDisk current. It also probes the disk, because a node that is idle or has lost its replicas writes nothing, and
// would seem healthy. After a recent stall or during probation, it probes at every check.
func (n *Node) watchDisk(ctx context.Context) error {
	for check := 1; ; check++ {
		select {
		case <-ctx.Done():
			return nil
		case <-phase.Next(watchDiskEvery):
		}
		stalled := n.disk.StalledLately()
		paused := n.transport.Pauses().Within(stalled + 2*watchDiskEvery)
		if stalled-paused > n.stallLimit() {
			n.slowDisk.last.Store(new(time.Now()))
			continue
		}
		suspect := n.slowDisk.recent() || n.onProbation(n.name)
		if !suspect && check%probeDiskEvery != 0 {
			continue
		}
		if err := n.disk.Probe(); err != nil {
			return fmt.Errorf("host: probing the log store: %w", err)
		}
	}
}

// slow reports whether a write to the Raft log has stalled in the last seconds, or is stalled now. It checks the latter itself, because
// the stall may be blocking watchDisk.
func (n *Node) slow() bool {
	return n.slowDisk.recent() || n.stalledFor() > n.stallLimit()
}

func (n *Node) stallLimit() time.Duration {
	return n.transport.Stretch(raftgroup.DefaultTimings().Stall)
}

// stalledFor returns for how long the log store has finished no write, without the pauses of this process.
func (n *Node) stalledFor() time.Duration {
	stalled := n.disk.StalledFor()
	return stalled - n.transport.Pauses().Within(stalled)
}
