package duty

import (
	"cmp"
	"context"
	"slices"
	"time"
)

// Sender makes a leader's calls, brings their outcomes back to its loop, and paces the retries. It holds no message: what is left to
// send follows from the replicated state, so a duty asks Ready and sends again, as the next leader would.
//
// Calls with the same key share a backoff. Only the loop may use a Sender, and only in one leadership term.
type Sender[K comparable] struct {
	Post  func(func())                // runs a function on the loop; called from any goroutine
	After func(time.Duration, func()) // runs a function on the loop after a pause

	Timeout time.Duration                           // limit for one call; 0 = none
	Pause   func(key K, failures int) time.Duration // returns the backoff after this many consecutive failures
	Retry   func(K)                                 // runs when a key's pause ends; optional

	keys   map[K]calls // has a key only while it has open calls or failures
	open   int         // calls without an outcome, over all keys
	pauses uint64      // counter that gives each pause a unique number
}

type calls struct {
	open, failures int
	pause          uint64 // the number of the key's current pause; 0 = none
}

// Ready reports whether the key has fewer than limit open calls and is not paused.
func (s *Sender[K]) Ready(key K, limit int) bool {
	c := s.keys[key]
	return c.open < limit && c.pause == 0
}

// Open counts the calls of all keys that have no outcome yet.
func (s *Sender[K]) Open() int { return s.open }

// Send starts a call, which must not block and must call done exactly once, from any goroutine. outcome then runs on the loop, unless
// the term has ended. If it asks for a retry, the key's pause begins, or begins again.
func (s *Sender[K]) Send(ctx context.Context, key K, call func(ctx context.Context, done func(error)), outcome func(error) (retry bool)) {
	if s.keys == nil {
		s.keys = make(map[K]calls)
	}
	c := s.keys[key]
	c.open++
	s.keys[key] = c
	s.open++
	cancel := func() {}
	if s.Timeout > 0 {
		ctx, cancel = context.WithTimeout(ctx, s.Timeout)
	}
	call(ctx, func(err error) {
		cancel()
		s.Post(func() { s.finish(key, outcome(err)) })
	})
}

func (s *Sender[K]) finish(key K, retry bool) {
	c := s.keys[key]
	c.open--
	s.open--
	if retry {
		s.pauses++
		c.failures, c.pause = c.failures+1, s.pauses
		pause := c.pause
		s.After(s.Pause(key, c.failures), func() { s.resume(key, pause) })
	} else if c.pause == 0 {
		c.failures = 0
	}
	s.keys[key] = c
	if c == (calls{}) {
		delete(s.keys, key)
	}
}

// resume ends a pause, unless it has ended early or a later one has replaced it.
func (s *Sender[K]) resume(key K, pause uint64) {
	c := s.keys[key]
	if c.pause != pause {
		return
	}
	c.pause = 0
	s.keys[key] = c
	if s.Retry != nil {
		s.Retry(key)
	}
}

// Resume ends the pauses of the matching keys early, oldest first.
func (s *Sender[K]) Resume(match func(K) bool) {
	var paused []K
	for key, c := range s.keys {
		if c.pause != 0 && match(key) {
			paused = append(paused, key)
		}
	}
	slices.SortFunc(paused, func(a, b K) int { return cmp.Compare(s.keys[a].pause, s.keys[b].pause) })
	for _, key := range paused {
		s.resume(key, s.keys[key].pause)
	}
}
