// Package workers has the bounded pools in which a node runs what blocks or needs much CPU.
package workers

import (
	"cmp"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/panjf2000/ants/v2"

	"teahouse/node/runtime/home"
	"teahouse/pkg/base/panics"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// usualWorkers returns the default size of each pool. Each kind of work has its own pool, so that if the database hangs and lookups
// fill theirs, bots still run.
func usualWorkers() map[string]int {
	return map[string]int{
		"tables":  64, // settlements (a few for each led shard), outbox calls, bots
		"lookups": 32, // players' queries to the database
		"boards":  32, // leaderboard reads
		"talks":   32, // chat, friends and players' profiles
		"logins":  64, // password logins, most of which wait for a hashing slot
		"setups":  4,  // games that validate the setup of private tables
		"objects": 32, // other nodes' object requests
	}
}

const (
	// queuePerWorker times a pool's size is the length of its queue.
	queuePerWorker = 64
	// stalledAfter is how long the oldest job may have waited until the queue accepts no more.
	stalledAfter = 2 * time.Second
)

// Pool queues the jobs beyond its size and runs them in order. It refuses a job only if it is closed, or its queue is full or has
// stalled; the player then gets BUSY. An accepted job always runs. If a caller waits for a job's result, the submitter must turn a
// panic into a failure, as Answer does. Any other panic ends only the job, and is logged.
type Pool struct {
	pool              *ants.Pool
	log               *slog.Logger
	accepted, refused atomic.Uint64

	mu    sync.Mutex
	busy  int // number of running workers; each checks the queue before it ends
	queue []queuedJob
}

type queuedJob struct {
	run   func()
	since time.Time
}

func (w *Pool) Submit(job func()) error {
	start, err := w.admit(job)
	if start {
		// admit has reserved a worker, so this blocks only until one that has just found the queue empty has ended.
		if w.pool.Submit(func() { w.work(job) }) != nil {
			go w.work(job) // the pool was closed meanwhile, and others may have queued behind this job
		}
	}
	if err != nil {
		w.refused.Add(1)
		return err
	}
	w.accepted.Add(1)
	return nil
}

// admit reserves a worker for the job, or else queues it.
func (w *Pool) admit(job func()) (start bool, err error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	switch size := w.pool.Cap(); {
	case w.pool.IsClosed():
		return false, ants.ErrPoolClosed
	case w.busy < size:
		w.busy++
		return true, nil
	case len(w.queue) >= size*queuePerWorker || len(w.queue) > 0 && time.Since(w.queue[0].since) > stalledAfter:
		return false, ants.ErrPoolOverload
	}
	w.queue = append(w.queue, queuedJob{job, time.Now()})
	return false, nil
}

func (w *Pool) work(job func()) {
	for ; job != nil; job = w.next() {
		w.run(job)
	}
}

func (w *Pool) run(job func()) {
	defer func() {
		if value := recover(); value != nil {
			w.log.Error("a job panicked", "with", panics.Describe(value))
		}
	}()
	job()
}

// next returns the oldest queued job, or nil, which frees the caller's worker.
func (w *Pool) next() (job func()) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if len(w.queue) == 0 {
		w.busy--
		return nil
	}
	job, w.queue[0] = w.queue[0].run, queuedJob{}
	w.queue = w.queue[1:]
	return job
}

// Answer submits a job that answers a request through the function passed to it. If the job panics first, the answer is INTERNAL.
// If it has waited too long for a worker, it does not run and the answer is BUSY.
func (w *Pool) Answer(reply func(*linkpb.Response), job func(reply func(*linkpb.Response))) error {
	var answered atomic.Bool
	once := func(r *linkpb.Response) {
		if !answered.Swap(true) {
			reply(r)
		}
	}
	queued := time.Now()
	return w.Submit(func() {
		if time.Since(queued) > home.MaxWait {
			once(&linkpb.Response{Code: wirepb.Code_BUSY, Detail: "the node is overloaded; retry in a second"})
			return
		}
		returned := false
		defer func() {
			if !returned { // the job is panicking; Pool.run recovers and logs it
				once(&linkpb.Response{Code: wirepb.Code_INTERNAL})
			}
		}()
		job(once)
		returned = true
	})
}

// Go is Submit, for shard.Pool.
func (w *Pool) Go(job func()) error { return w.Submit(job) }

// Pools holds the pools by name.
type Pools map[string]*Pool

// New creates the pools. sizes overrides the defaults, as in host.Config.Workers.
func New(sizes map[string]int, log *slog.Logger) (Pools, error) {
	if err := Check(sizes); err != nil {
		return nil, err
	}
	all := make(Pools)
	for name, size := range usualWorkers() {
		p, err := ants.NewPool(cmp.Or(sizes[name], size))
		if err != nil {
			all.Close()
			return nil, err
		}
		all[name] = &Pool{pool: p, log: log}
	}
	return all, nil
}

func (p Pools) Close() error {
	for _, w := range p {
		w.pool.Release()
	}
	return nil
}

// Status describes a pool. host.PoolStatus is its published form.
type Status struct {
	Name          string
	Size, Workers int
	Jobs, Refused uint64
	Queued        int
}

// Status lists the pools by name.
func (p Pools) Status() (all []Status) {
	for _, name := range slices.Sorted(maps.Keys(p)) {
		w := p[name]
		w.mu.Lock()
		queued := len(w.queue)
		w.mu.Unlock()
		all = append(all, Status{name, w.pool.Cap(), w.pool.Running(), w.accepted.Load(), w.refused.Load(), queued})
	}
	return all
}

// Check validates the sizes for New.
func Check(sizes map[string]int) error {
	usual := usualWorkers()
	for name, size := range sizes {
		if usual[name] == 0 || size < 1 {
			return fmt.Errorf("host: --workers %s=%d: the size must be positive and the pool one of %s", name, size, strings.Join(slices.Sorted(maps.Keys(usual)), ", "))
		}
	}
	return nil
}
