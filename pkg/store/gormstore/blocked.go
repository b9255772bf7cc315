package gormstore

import (
	"errors"
	"sync"
	"time"

	"github.com/ncruces/go-sqlite3"
)

const (
	// blockedAfter is how long writes must keep failing before that is a problem. It takes more than one call.
	blockedAfter = 7 * time.Second
	// blockedFor is how long after the last failure the problem lasts if nothing is written. Shards retry within that time.
	blockedFor = 15 * time.Second
)

// lockedOrFull reports whether the database has answered that a lock or a full disk prevents a write.
func lockedOrFull(err error) bool {
	return serverSaid(err, mysqlLockTimeout, 3, 1021, 1026, 1114) || errors.Is(err, sqlite3.BUSY) || errors.Is(err, sqlite3.FULL) ||
		errors.Is(err, sqlite3.IOERR)
}

// streak tracks the failures of one kind of write since its last success. The zero value is ready.
type streak struct {
	mu          sync.Mutex
	first, last time.Time
	err         error // the last failure; nil = there is none
}

// note takes in the result of a write. It ignores an error for which counts is false.
func (s *streak) note(err error, counts bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch {
	case err == nil:
		s.err = nil
	case counts:
		if s.err == nil || time.Since(s.last) >= blockedFor {
			s.first = time.Now()
		}
		s.last, s.err = time.Now(), err
	}
}

// failure returns since when the writes have been failing and their last error, or a nil error if they are not blocked.
func (s *streak) failure() (since time.Time, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.last.Sub(s.first) < blockedAfter || time.Since(s.last) >= blockedFor {
		return time.Time{}, nil
	}
	return s.first, s.err
}

// blocked returns the error of a kind of write that keeps failing, or nil.
func (h *health) blocked() error {
	for _, s := range []*streak{&h.beacons, &h.settlements, &h.writes} {
		if _, err := s.failure(); err != nil {
			return err
		}
	}
	return nil
}
