package home

import (
	"errors"
	"log/slog"
	"slices"
	"sync"

	"teahouse/pkg/base/panics"
)

// ErrBacklog means that a Batcher's queue is full.
var ErrBacklog = errors.New("too many jobs are waiting")

// Batcher queues small jobs and hands them to Handle in order, one batch at a time, so that a burst occupies one worker of Pool. An item
// that finds it idle does not wait for others. It is safe for concurrent use; set all fields first.
type Batcher[T any] struct {
	Pool      Pool
	Handle    func(batch []T)
	MaxBatch  int
	MaxQueued int
	Logger    *slog.Logger

	mu      sync.Mutex
	queue   []T
	running bool
}

// Add queues an item, or returns ErrBacklog. It does not wait.
func (b *Batcher[T]) Add(item T) error {
	b.mu.Lock()
	if len(b.queue) >= b.MaxQueued {
		b.mu.Unlock()
		return ErrBacklog
	}
	b.queue = append(b.queue, item)
	idle := !b.running
	b.running = true
	b.mu.Unlock()
	if idle {
		b.schedule()
	}
	return nil
}

// schedule submits each batch by itself, so that the pool's other jobs get their turn.
func (b *Batcher[T]) schedule() {
	if b.Pool.Submit(b.run) != nil {
		go b.run() // accepted items are never dropped; there is at most one such goroutine, and it ends with its batch
	}
}

func (b *Batcher[T]) run() {
	if batch := b.Take(b.MaxBatch); len(batch) > 0 {
		if err := panics.Try(func() error { b.Handle(batch); return nil }); err != nil {
			b.Logger.Error("a job panicked", "with", err)
		}
	}
	b.mu.Lock()
	more := len(b.queue) > 0
	b.running = more
	b.mu.Unlock()
	if more {
		b.schedule()
	}
}

// Take removes up to n of the oldest items, which Handle then never sees.
func (b *Batcher[T]) Take(n int) []T {
	b.mu.Lock()
	defer b.mu.Unlock()
	n = min(n, len(b.queue))
	taken := slices.Clone(b.queue[:n])
	clear(b.queue[:n])
	b.queue = b.queue[n:]
	return taken
}
