// Package leader is the loop that the leaders of all Raft groups share. Requests wait in a mailbox, one entry at a time is in
// flight, and the requests that arrive meanwhile become the next entry. Each group supplies the content of its entries (Work).
//
//	rt := leader.New(leader.Config[request]{Mailbox: 8192, Begin: begin, Refuse: refuse, …})
//	go rt.Run(ctx, propose)
//	rt.Lead(term)      // from Raft
//	code := rt.Put(r) // from any goroutine
//
// A reign is a period in which a replica leads and none of its proposals has failed. It ends with the Raft term, or when an entry
// fails. The next reign then starts from the applied state, as another replica's would.
//
// The package knows no command and no state. node/shard and node/coordinator may import it, as may code that supplies their log.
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

// Config describes a Runtime whose requests have type R. All fields are required, and none of the functions may block.
type Config[R any] struct {
	Mailbox int           // requests that may wait; more are BUSY
	Pause   time.Duration // wait after an entry was rejected or has failed

	// Begin creates the Work for a new reign. ctx ends with the reign.
	Begin func(ctx context.Context, r *Reign) Work
	// Refuse answers a request that was still in the mailbox when the leadership ended, and so is in no log.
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
	term      uint64 // the Raft term in which this replica leads; 0 = it does not
	announced uint64 // the term for which this replica has announced its leadership; 0 = none
	closed    bool   // Run has ended
	waiting   []R
	wakeAt    int // number of waiting requests from which PutLazy wakes the loop
	busy      uint64
}

// New returns a Runtime whose replica does not lead yet.
func New[R any](cfg Config[R]) *Runtime[R] {
	return &Runtime[R]{cfg: cfg, wake: make(chan struct{}, 1)}
}

func (rt *Runtime[R]) notify() {
	select {
	case rt.wake <- struct{}{}:
	default: // a wake-up is already pending
	}
}

// Lead records the term in which this replica leads. 0 means that it does not lead, and refuses all waiting requests.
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

// Term returns the term in which this replica leads; 0 = it does not.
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

// PutLazy is Put for a request that can wait: it wakes the loop only once as many requests are waiting as WakeAt has set.
func (rt *Runtime[R]) PutLazy(r R) game.Code { return rt.put(r, true, false) }

// WakeAt makes PutLazy cause a turn only once n requests are waiting, until the next call or the end of the Work. A Work that sets
// n above 1 must schedule its next turn itself.
func (rt *Runtime[R]) WakeAt(n int) {
	rt.mu.Lock()
	defer rt.mu.Unlock()
	rt.wakeAt = n
}

// Note is Put without the mailbox limit, for requests that must not be lost and whose sender limits their number.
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

// Take calls take with the waiting requests, oldest first. take returns those that keep waiting, and must not call the Runtime.
func (rt *Runtime[R]) Take(take func(waiting []R) (left []R)) {
	rt.mu.Lock()
	defer rt.mu.Unlock()
	rt.waiting = take(rt.waiting)
}

// Status describes a Runtime.
type Status struct {
	Announced uint64 // the term for which this replica has announced its leadership; 0 = none
	Waiting   int    // requests in the mailbox
	Busy      uint64 // requests refused because the mailbox was full
}

// Status returns the Runtime's current status.
func (rt *Runtime[R]) Status() Status {
	rt.mu.Lock()
	defer rt.mu.Unlock()
	return Status{rt.announced, len(rt.waiting), rt.busy}
}
