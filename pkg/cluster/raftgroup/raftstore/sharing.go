package raftstore

import (
	"sync"

	"github.com/cockroachdb/pebble/v2"
)

// Wait delays the sync of a write. synced is closed once the sync of another write has covered it. Wait must return soon in any case.
type Wait func(synced <-chan struct{})

// sharing lets a write wait for the sync of a later one. The write-ahead log is sequential, so a sync covers every write that was
// committed before it began.
type sharing struct {
	mu   sync.Mutex
	next chan struct{} // closed when the next sync to begin has ended; nil = no write waits for it
}

// commit returns once the batch is durable or the engine has failed.
func (s *engine) commit(b batch, wait Wait) {
	h := &s.sharing
	if wait == nil {
		h.mu.Lock()
		s.syncAndUnlock(b)
		return
	}
	if err := b.Commit(pebble.NoSync); err != nil {
		s.fail(err)
		return
	}
	h.mu.Lock()
	if h.next == nil {
		h.next = make(chan struct{})
	}
	synced := h.next
	h.mu.Unlock()

	wait(synced)
	h.mu.Lock()
	if h.next != synced { // the awaited sync has already begun, so wait for its end
		h.mu.Unlock()
		<-synced
		return
	}
	marker := s.db.newBatch()
	defer marker.Close()
	_ = marker.LogData(nil, nil) // Pebble does not sync an empty batch; this call cannot fail
	s.syncAndUnlock(marker)
}

// syncAndUnlock commits a batch with a sync, and then releases the writes that were waiting for one. The caller holds sharing.mu.
func (s *engine) syncAndUnlock(b batch) {
	var waiting chan struct{}
	syncs := !b.Empty()
	if syncs {
		waiting, s.sharing.next = s.sharing.next, nil
	}
	s.sharing.mu.Unlock()
	if err := b.Commit(pebble.Sync); err != nil {
		s.fail(err)
	}
	if syncs && s.slow != nil {
		s.slow.AwaitSync()
	}
	if waiting != nil {
		close(waiting)
	}
}
