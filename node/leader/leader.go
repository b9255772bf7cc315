// Package leader is what the leaders of all groups have in common: requests wait in a mailbox, one entry at a time is on its way, and what
// has come meanwhile becomes the next one. A group says what goes into its entries (Work).
//
//	rt := leader.New(leader.Config[request]{Mailbox: 8192, Begin: begin, Refuse: refuse, …})
//	go rt.Run(ctx, propose)
//	rt.Lead(term)      // from Raft
//	code := rt.Put(r)  // from anybody
//
// A reign is a time in which a replica leads and all that it has proposed has been applied, or may still be. It ends with the term, or with an entry
// that fails; then the next one begins from the applied state, as another replica's would.
//
// The package knows no command and no state. node/shard and node/coordinator may import it, and whoever gives them their log.
package leader

import (
	"context"
	"log/slog"
	"sync"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Propose hands an entry to a group's log. It never blocks; the Future's errors are raftgroup's.
type Propose func(data []byte) Future

// Future is the outcome of a proposal; *raftgroup.Future is one.
type Future interface {
	Done() <-chan struct{}
	Result() (result any, index, term uint64, err error)
}

// Config describes a Runtime, whose requests are of type R. All of it is required, and none of its functions may block.
type Config[R any] struct {
	Mailbox int           // requests that may wait; more are BUSY
	Pause   time.Duration // after an entry was not taken, or has failed

	// Begin begins a reign's work. ctx ends with it.
	Begin func(ctx context.Context, r *Reign) Work
	// Refuse answers a request that waited when the term ended, and is in no log.
	Refuse func(R)
	// Announce says that this node leads in a term, or no longer does. It must not call the Runtime.
	Announce func(term uint64, leading bool)

	Now    func() time.Time // monotonic
	Logger *slog.Logger
}

// Runtime does the leader's work whenever its replica leads. Its methods are safe for concurrent use.
type Runtime[R any] struct {
	cfg  Config[R]
	wake chan struct{} // capacity 1

	mu        sync.Mutex
	term      uint64 // in which this replica leads; 0 = it does not
	announced uint64 // term; 0 = none
	closed    bool   // Run has ended
	waiting   []R
	wakeAt    int // see WakeAt
	busy      uint64
}

// New makes one whose replica does not lead.
func New[R any](cfg Config[R]) *Runtime[R] {
	return &Runtime[R]{cfg: cfg, wake: make(chan struct{}, 1)}
}

func (rt *Runtime[R]) notify() {
	select {
	case rt.wake <- struct{}{}:
	default: // the loop has not got the last one yet
	}
}

// Lead records in which term this replica leads; 0 = it does not, and all requests that wait are refused.
func (rt *Runtime[R]) Lead(term uint64) {
	var unsent []R
	rt.mu.Lock()
	if rt.closed {
		term = 0
	}
	if rt.announced != term {
		rt.withdrawLocked(rt.announced)
	}
	if rt.term = term; term == 0 {
		unsent, rt.waiting = rt.waiting, nil
	}
	rt.mu.Unlock()
	rt.notify()
	for _, r := range unsent {
		rt.cfg.Refuse(r)
	}
}

// Term is that in which this replica leads; 0 = it does not.
func (rt *Runtime[R]) Term() uint64 {
	rt.mu.Lock()
	defer rt.mu.Unlock()
	return rt.term
}

// Announce announces that this replica leads in a term, once, and reports whether it still does. The end of the reign withdraws it.
func (rt *Runtime[R]) Announce(term uint64) bool {
	rt.mu.Lock()
	defer rt.mu.Unlock()
	if rt.term == term && rt.announced != term {
		rt.announced = term
		rt.cfg.Announce(term, true)
	}
	return rt.term == term
}

func (rt *Runtime[R]) withdrawLocked(term uint64) {
	if term != 0 && rt.announced == term {
		rt.announced = 0
		rt.cfg.Announce(term, false)
	}
}

// Put queues a request. The code is OK, NOT_LEADER or BUSY.
func (rt *Runtime[R]) Put(r R) game.Code { return rt.put(r, true, true) }

// PutLazy is Put for a request that need not cause a turn of its own, see WakeAt.
func (rt *Runtime[R]) PutLazy(r R) game.Code { return rt.put(r, true, false) }

// WakeAt makes PutLazy cause a turn only once n requests are waiting, until the next call or the end of the Work. A Work that sets
// n above 1 must schedule its next turn itself.
func (rt *Runtime[R]) WakeAt(n int) {
	rt.mu.Lock()
	defer rt.mu.Unlock()
	rt.wakeAt = n
}

// Note is Put without the bound, for what must not get lost and is bounded by its sender.
func (rt *Runtime[R]) Note(r R) game.Code { return rt.put(r, false, true) }

func (rt *Runtime[R]) put(r R, bounded, urgent bool) game.Code {
	rt.mu.Lock()
	defer rt.mu.Unlock()
	switch {
	case rt.term == 0:
		return wirepb.Code_NOT_LEADER
	case bounded && len(rt.waiting) >= rt.cfg.Mailbox:
		rt.busy++
		return wirepb.Code_BUSY
	}
	rt.waiting = append(rt.waiting, r)
	if urgent || len(rt.waiting) >= rt.wakeAt {
		rt.notify()
	}
	return wirepb.Code_OK
}

// Take shows take the requests that wait, oldest first. It returns those that are to wait on, and must not call the Runtime.
func (rt *Runtime[R]) Take(take func(waiting []R) (left []R)) {
	rt.mu.Lock()
	defer rt.mu.Unlock()
	rt.waiting = take(rt.waiting)
}

// Status describes a Runtime.
type Status struct {
	Announced uint64 // term; 0 = none
	Waiting   int    // requests in the mailbox
	Busy      uint64 // requests that were refused because it was full
}

// Status returns the current one.
func (rt *Runtime[R]) Status() Status {
	rt.mu.Lock()
	defer rt.mu.Unlock()
	return Status{rt.announced, len(rt.waiting), rt.busy}
}
