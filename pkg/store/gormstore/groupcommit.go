package gormstore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"

	"teahouse/pkg/base/panics"
	"teahouse/pkg/store"
)

// maxBatch limits the hands in one transaction, and so how long it holds its locks.
const maxBatch = 32

// unsettled is a hand that is to be settled.
type unsettled struct {
	store.HandResult
	row  int64         // ID of the settlement row, once written
	done chan struct{} // closed once err is known
	err  error
	gone bool // its caller has stopped waiting; guarded by queue.mu

	ratings []*store.RatingChange // by seat, once its round is rated; nil for a bot
}

// queue has the hands that wait for the next transaction.
type queue struct {
	mu    sync.Mutex
	hands []*unsettled
}

// add appends the hands whose callers still wait.
func (q *queue) add(hands ...*unsettled) {
	q.mu.Lock()
	defer q.mu.Unlock()
	for _, h := range hands {
		if !h.gone {
			q.hands = append(q.hands, h)
		}
	}
}

// take removes and returns the next batch, oldest first.
func (q *queue) take() []*unsettled {
	q.mu.Lock()
	defer q.mu.Unlock()
	n := min(len(q.hands), maxBatch)
	taken := slices.Clone(q.hands[:n])
	q.hands = slices.Delete(q.hands, 0, n)
	return taken
}

// drop removes a hand whose caller has stopped waiting. If it is in a running batch, it will not be queued again.
func (q *queue) drop(h *unsettled) {
	q.mu.Lock()
	defer q.mu.Unlock()
	h.gone = true
	q.hands = slices.DeleteFunc(q.hands, func(other *unsettled) bool { return other == h })
}

// Settle implements store.Results with group commit. Hands that arrive during a transaction wait for it to finish. One of
// their callers then settles them all in the next one, which costs little more than a single hand. That caller may return
// up to Pool.Timeout after its ctx's deadline.
func (s *ResultStore) Settle(ctx context.Context, r store.HandResult) error {
	if err := valid(r); err != nil {
		return fmt.Errorf("gormstore: settle %v: %w", r.Key, err)
	}
	h := &unsettled{HandResult: r, done: make(chan struct{})}
	s.unsettled.add(h)
	for ctx.Err() == nil {
		select {
		case <-h.done:
			return h.err
		case s.settling <- struct{}{}:
			s.settleWaiting(ctx)
		case <-ctx.Done():
		}
	}
	s.unsettled.drop(h)
	select {
	case <-h.done:
		return h.err
	default:
		return fmt.Errorf("gormstore: settle %v: %w", r.Key, ctx.Err())
	}
}

// settleWaiting settles one batch, then releases s.settling, which the caller has acquired.
func (s *ResultStore) settleWaiting(ctx context.Context) {
	defer func() { <-s.settling }()
	if hands := s.unsettled.take(); len(hands) > 0 {
		s.settleAll(ctx, hands)
	}
}

// errApart means that one hand of a batch must be settled separately.
var errApart = errors.New("one of the hands needs a transaction of its own")

// maxFailures is how many hands in a row may fail individually before the rest of the batch is failed without a try.
const maxFailures = 2

// settleAll settles hands on behalf of their callers. If ctx is done, it queues the remaining hands for another caller.
func (s *ResultStore) settleAll(ctx context.Context, hands []*unsettled) {
	// Sorting makes all transactions lock the same hands in the same order.
	slices.SortFunc(hands, func(a, b *unsettled) int { return compareKeys(a.Key, b.Key) })
	try := func(hands []*unsettled) error {
		ctx, cancel := withoutDeadline(ctx)
		defer cancel()
		return panics.Try(func() error { return s.settleIn(ctx, hands) })
	}
	err := try(hands)
	if err == nil || len(hands) == 1 && ctx.Err() == nil {
		finish(hands, err)
		return
	}
	// Retry each hand alone, so that a bad one does not fail the others, but stop early if the database is at fault. Shuffle,
	// because bad hands are retried together and must not always come first.
	rand.Shuffle(len(hands), func(i, j int) { hands[i], hands[j] = hands[j], hands[i] })
	failures := 0
	for i, h := range hands {
		if ctx.Err() != nil {
			s.unsettled.add(hands[i:]...)
			return
		}
		if failures < maxFailures {
			err = try(hands[i : i+1])
		}
		if ctx.Err() != nil && err != nil {
			s.unsettled.add(hands[i:]...)
			return
		}
		switch {
		case err == nil:
			failures = 0
		case !errors.Is(err, errVoid) && !errors.Is(err, store.ErrOverdrawn):
			failures++
		}
		finish([]*unsettled{h}, err)
	}
}

// withoutDeadline returns a context that follows ctx's cancellation but not its deadline. The caller that runs a batch is
// the one with the least time left; under its deadline, a slow database would abort every transaction.
func withoutDeadline(ctx context.Context) (context.Context, context.CancelFunc) {
	own, cancel := context.WithCancel(context.WithoutCancel(ctx))
	stop := context.AfterFunc(ctx, func() {
		if !errors.Is(context.Cause(ctx), context.DeadlineExceeded) {
			cancel()
		}
	})
	return own, func() {
		stop()
		cancel()
	}
}

// finish reports the transaction's result to the hands' callers.
func finish(hands []*unsettled, err error) {
	for _, h := range hands {
		if err := cmp.Or(err, h.err); err != nil {
			h.err = fmt.Errorf("gormstore: settle %v: %w", h.Key, err)
		}
		close(h.done)
	}
}

func compareKeys(a, b store.HandKey) int {
	return cmp.Or(cmp.Compare(a.Cluster, b.Cluster), cmp.Compare(a.Table, b.Table), cmp.Compare(a.Hand, b.Hand))
}
