package hosting

import (
	"context"
	"fmt"
	"sync/atomic"
	"time"

	"teahouse/pkg/base/phase"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/cluster/raftgroup/raftstore"
)

const (
	// watchDiskEvery is how often the disk is checked. The log store remembers a stall for twice as long.
	watchDiskEvery = 500 * time.Millisecond
	// probeDiskEvery is the number of checks between two probes of a disk that is not under suspicion.
	probeDiskEvery = 20
	// slowFor is how long after a stall the disk counts as slow.
	slowFor = 4 * time.Second
)

// DiskWatch notices when a write of this node's log takes so long that a leader should transfer its leadership.
type DiskWatch struct {
	disk      *raftstore.Disk
	transport *peer.Transport
	last      atomic.Pointer[time.Time] // the latest stall
}

// NewDiskWatch returns a DiskWatch that takes the pauses of this process from transport.
func NewDiskWatch(disk *raftstore.Disk, transport *peer.Transport) *DiskWatch {
	return &DiskWatch{disk: disk, transport: transport}
}

// NoteStall records that a write has just stalled.
func (w *DiskWatch) NoteStall() { w.last.Store(new(time.Now())) }

func (w *DiskWatch) recent() bool {
	last := w.last.Load()
	return last != nil && time.Since(*last) < slowFor
}

// Run looks for stalls. It also probes the disk, because a node that is idle or has lost its replicas writes nothing, and
// would seem healthy. After a recent stall or during probation, it probes at every check.
func (w *DiskWatch) Run(ctx context.Context, onProbation func() bool) error {
	for check := 1; ; check++ {
		select {
		case <-ctx.Done():
			return nil
		case <-phase.Next(watchDiskEvery):
		}
		stalled := w.disk.StalledLately()
		paused := w.transport.Pauses().Within(stalled + 2*watchDiskEvery)
		if stalled-paused > w.stallLimit() {
			w.NoteStall()
			continue
		}
		suspect := w.recent() || onProbation()
		if !suspect && check%probeDiskEvery != 0 {
			continue
		}
		if err := w.disk.Probe(); err != nil {
			return fmt.Errorf("host: probing the log store: %w", err)
		}
	}
}

// Slow reports whether a write to the Raft log has stalled in the last seconds, or is stalled now. It checks the latter itself, because
// the stall may be blocking Run.
func (w *DiskWatch) Slow() bool {
	return w.recent() || w.StalledFor() > w.stallLimit()
}

func (w *DiskWatch) stallLimit() time.Duration {
	return w.transport.Stretch(raftgroup.DefaultTimings().Stall)
}

// StalledFor returns for how long the log store has finished no write, without the pauses of this process.
func (w *DiskWatch) StalledFor() time.Duration {
	stalled := w.disk.StalledFor()
	return stalled - w.transport.Pauses().Within(stalled)
}
