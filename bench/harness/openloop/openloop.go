// Package openloop schedules operations at a fixed rate, regardless of how long each takes:
//
//	due := schedule.Take(time.Now()) // wait until then, do it, and
//	latency.Record(time.Since(due)) // measure from the scheduled time
//
// A late operation does not shift later ones, so the delay that a slow reply causes to other requests counts as latency.
// A closed loop, which sends each request after the previous reply, omits that delay (coordinated omission).
//
// The package never sleeps or reads a clock. Only bench imports it.
package openloop

import (
	"sync"
	"time"
)

// Schedule is safe for concurrent use. It begins with the first Take.
type Schedule struct {
	rate float64

	mu    sync.Mutex
	began time.Time
	begun int
}

// New returns a schedule of rate operations per second; rate must be above 0.
func New(rate float64) *Schedule { return &Schedule{rate: rate} }

// Take claims the next operation and returns its scheduled time, which may be in the past. The caller must perform it.
func (s *Schedule) Take(now time.Time) time.Time {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.begun == 0 {
		s.began = now
	}
	due := s.began.Add(time.Duration(float64(s.begun) / s.rate * float64(time.Second)))
	s.begun++
	return due
}

// Missing returns how many operations were due by now but not taken, because no worker was free.
func (s *Schedule) Missing(now time.Time) int {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.begun == 0 {
		return 0
	}
	return max(0, int(now.Sub(s.began).Seconds()*s.rate)+1-s.begun)
}
