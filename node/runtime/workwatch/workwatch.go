// Package workwatch judges a node by its real work, such as settlements and a script's moves, which may fail while probes succeed.
//
// A failure may be the fault of one table. So after a failure, a Watch repeats the last task of that kind that has succeeded, and the
// work counts as failing only if that fails too. If none has succeeded yet, the tasks of two tables must fail, or a peer must succeed
// at the one that has failed. The Watch keeps repeating a task, so a node that has lost its tables still notices a repair.
package workwatch

import (
	"context"
	"errors"
	"maps"
	"slices"
	"sync"
	"time"

	"teahouse/pkg/base/phase"
	"teahouse/pkg/cluster/link/linkpb"
)

const (
	checkEvery = 500 * time.Millisecond
	// repeatEvery is the pause between two repetitions of one kind of task, and repeatTimeout limits each.
	repeatEvery, repeatTimeout = 5 * time.Second, 30 * time.Second
)

// ErrInconclusive is the result of a task that says nothing about this node, such as one that was canceled.
var ErrInconclusive = errors.New("the task was not carried out")

// Task is one piece of work.
type Task struct {
	Kind   string                      // one of a fixed set
	Table  string                      // the table that may be to blame for a failure; "" = none can be
	Repeat func(context.Context) error // does the same work without any effect
	Sample func() []byte               // encodes it for a peer; nil = it cannot be
}

// Watch is safe for concurrent use. The zero value is ready.
type Watch struct {
	mu    sync.Mutex
	kinds map[string]*history
	peers map[string]*peerTask // by kind
}

type history struct {
	control   Task // the last task that has succeeded, or else the last that has failed
	succeeded time.Time
	err       error     // the last failure; nil = a task has succeeded since
	failing   time.Time // since when this node has been at fault; zero = it is not
	repeated  time.Time
	doubted   time.Time // the first failure since the last success
}

func (h *history) fail(err error) {
	if h.err == nil {
		h.doubted = time.Now()
	}
	h.err = err
}

func (h *history) blameNode() {
	if h.failing.IsZero() {
		h.failing = time.Now()
	}
}

// Record takes in the result of a task.
func (w *Watch) Record(task Task, err error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.kinds == nil {
		w.kinds = make(map[string]*history)
	}
	if w.kinds[task.Kind] == nil {
		w.kinds[task.Kind] = new(history)
	}
	switch h := w.kinds[task.Kind]; {
	case err == ErrInconclusive:
	case err == nil:
		*h = history{control: task, succeeded: time.Now(), repeated: h.repeated}
	case h.succeeded.IsZero():
		secondTable := h.err != nil && task.Table != h.control.Table
		if secondTable || task.Table == "" {
			h.blameNode()
		}
		h.control = task
		h.fail(err)
	default:
		h.fail(err)
	}
}

// Run repeats tasks until ctx ends, and returns nil.
func (w *Watch) Run(ctx context.Context) error {
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-phase.Next(checkEvery):
		}
		for _, task := range w.due() {
			w.repeat(ctx, task)
		}
		w.tryForPeers(ctx)
	}
}

func (w *Watch) due() (tasks []Task) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, h := range w.kinds {
		informative := !h.succeeded.IsZero() || !h.failing.IsZero()
		if h.err != nil && informative && time.Since(h.repeated) >= repeatEvery {
			tasks = append(tasks, h.control)
		}
	}
	return tasks
}

func (w *Watch) repeat(ctx context.Context, task Task) {
	ctx, cancel := context.WithTimeout(ctx, repeatTimeout)
	defer cancel()
	err := task.Repeat(ctx)
	w.mu.Lock()
	defer w.mu.Unlock()
	h := w.kinds[task.Kind]
	h.repeated = time.Now()
	switch {
	case err == ErrInconclusive, h.err == nil:
	case err == nil:
		h.err, h.failing = nil, time.Time{}
	default:
		h.blameNode()
	}
}

// State describes each kind of work, in the order of their names.
func (w *Watch) State() (all []*linkpb.Work) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, kind := range slices.Sorted(maps.Keys(w.kinds)) {
		h := w.kinds[kind]
		work := &linkpb.Work{Kind: kind, FailingMs: Age(h.failing), SucceededMs: Age(h.succeeded)}
		if h.needsPeer() {
			work.Sample, work.SampleId = h.control.Sample(), h.sampleID()
		}
		if p := w.peers[kind]; p != nil {
			work.SolvedId = p.solved
		}
		all = append(all, work)
	}
	return all
}

// Failure returns since when a kind of work has been failing, and its last error. err is nil if it is not failing.
func (w *Watch) Failure(kind string) (since time.Time, err error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if h := w.kinds[kind]; h != nil && !h.failing.IsZero() {
		return h.failing, h.err
	}
	return time.Time{}, nil
}

// Age returns the milliseconds since a time, for a report to a peer. Only the zero time has the age 0.
func Age(t time.Time) uint64 {
	if t.IsZero() {
		return 0
	}
	return uint64(max(1, time.Since(t).Milliseconds()))
}
