package gormstore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"

	"teahouse/pkg/game"
	"teahouse/pkg/panics"
)

// maxTogether bounds the hands of one transaction, and with them for how long it holds its locks.
const maxTogether = 32

// unsettled is a hand that is to be settled.
type unsettled struct {
	game.HandResult
	row  int64         // of settlement, once it is written
	done chan struct{} // closed once err is known
	err  error
	gone bool // its caller has; guarded by queue.mu

	ratingChanges map[int64]int64 // by player, once its round is rated
}

// queue has the hands that wait for the next transaction.
type queue struct {
	mu    sync.Mutex
	hands []*unsettled
}

// add appends those whose callers still wait.
func (q *queue) add(hands ...*unsettled) {
	q.mu.Lock()
	defer q.mu.Unlock()
	for _, h := range hands {
		if !h.gone {
			q.hands = append(q.hands, h)
		}
	}
}

// take removes those that have waited longest.
func (q *queue) take() []*unsettled {
	q.mu.Lock()
	defer q.mu.Unlock()
	n := min(len(q.hands), maxTogether)
	taken := slices.Clone(q.hands[:n])
	q.hands = slices.Delete(q.hands, 0, n)
	return taken
}

// drop removes one whose caller has gone. If somebody has taken it, it does not come back.
func (q *queue) drop(h *unsettled) {
	q.mu.Lock()
	defer q.mu.Unlock()
	h.gone = true
	q.hands = slices.DeleteFunc(q.hands, func(other *unsettled) bool { return other == h })
}

// Settle implements game.Results. Hands that come while a transaction runs wait for its end, and then one of their
// callers settles them all in the next one, which costs hardly more than that of a single hand. That caller may return
// up to Pool.Timeout after the deadline of his ctx.
func (s *Store) Settle(ctx context.Context, r game.HandResult) error {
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

// settleWaiting settles hands that wait, by the token that the caller has taken from s.settling.
func (s *Store) settleWaiting(ctx context.Context) {
	defer func() { <-s.settling }()
	if hands := s.unsettled.take(); len(hands) > 0 {
		s.settleAll(ctx, hands)
	}
}

// errApart means that a transaction with several hands cannot have one of them.
var errApart = errors.New("one of the hands needs a transaction of its own")

// maxFailures is how many hands in a row may fail by themselves until the others are not even tried.
const maxFailures = 2

// settleAll settles hands for their callers. The caller whose ctx it is may go: then the others do it.
func (s *Store) settleAll(ctx context.Context, hands []*unsettled) {
	// Whoever settles the same hands locks them in the same order.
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
	// If one of them is to blame, the others are not to suffer for it. If it is the database, not each of them is to
	// wait for that. Bad ones come again together, and must not always be the first.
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
		case !errors.Is(err, errVoid):
			failures++
		}
		finish([]*unsettled{h}, err)
	}
}

// withoutDeadline ends if ctx is cancelled, but not when its time is up. The turn goes to the caller who has the least time left: with his
// deadline, a slow database would see one transaction after the other broken off, and complete none.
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

// finish tells the callers of hands what has become of their transaction.
func finish(hands []*unsettled, err error) {
	for _, h := range hands {
		if err := cmp.Or(err, h.err); err != nil {
			h.err = fmt.Errorf("gormstore: settle %v: %w", h.Key, err)
		}
		close(h.done)
	}
}

func compareKeys(a, b game.HandKey) int {
	return cmp.Or(cmp.Compare(a.Cluster, b.Cluster), cmp.Compare(a.Table, b.Table), cmp.Compare(a.Hand, b.Hand))
}
