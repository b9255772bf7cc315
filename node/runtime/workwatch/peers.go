package workwatch

import (
	"context"
	"maps"
	"slices"
	"time"
)

// A node tries the task that fails on a peer. That tells a bad table from a bad node, and lets a node without tables show that it works.

// doubtLasts is for how long peers are asked about a failure that may be one table's fault.
const doubtLasts = 30 * time.Second

// peerTask is the latest task of a kind that has failed on a peer. The ids are those of samples.
type peerTask struct {
	task              Task
	id, tried, solved uint64
	at                time.Time // of the last try
}

func (h *history) sampleID() uint64 { return uint64(h.doubted.UnixNano()) }

func (h *history) needsPeer() bool {
	if h.err == nil || h.control.Sample == nil {
		return false
	}
	undecided := h.succeeded.IsZero() && time.Since(h.doubted) < doubtLasts
	return undecided || !h.failing.IsZero()
}

// Try has a peer's task run once. Only a success counts, because the task's table may be to blame.
func (w *Watch) Try(task Task, id uint64) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.peers == nil {
		w.peers = make(map[string]*peerTask)
	}
	if w.peers[task.Kind] == nil {
		w.peers[task.Kind] = new(peerTask)
	}
	p := w.peers[task.Kind]
	p.task, p.id = task, id
}

// Solved takes in that a peer has succeeded at a sample. If that is this node's, the node is at fault.
func (w *Watch) Solved(kind string, id uint64) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if h := w.kinds[kind]; h != nil && h.needsPeer() && h.sampleID() == id {
		h.failing = h.doubted
	}
}

func (w *Watch) tryForPeers(ctx context.Context) {
	w.mu.Lock()
	all := slices.Collect(maps.Values(w.peers))
	w.mu.Unlock()
	for _, p := range all {
		w.mu.Lock()
		next := *p
		w.mu.Unlock()
		if next.id == next.tried || time.Since(next.at) < repeatEvery {
			continue
		}
		ctx, cancel := context.WithTimeout(ctx, repeatTimeout)
		err := next.task.Repeat(ctx)
		cancel()
		if err == nil {
			w.Record(next.task, nil)
		}
		w.mu.Lock()
		p.note(next.id, err)
		w.mu.Unlock()
	}
}

func (p *peerTask) note(id uint64, err error) {
	p.at = time.Now()
	if err != ErrInconclusive {
		p.tried = id
	}
	if err == nil {
		p.solved = id
	}
}
