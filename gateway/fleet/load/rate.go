package load

import (
	"sync"
	"time"
)

// Rate turns a counter into events per second. It is safe for concurrent use, and the zero value is ready.
type Rate struct {
	mu    sync.Mutex
	total uint64
	at    time.Time
}

// Sample returns the rate since the previous sample, or 0 if there is none.
func (r *Rate) Sample(total uint64, now time.Time) (perSecond uint32) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if !r.at.IsZero() && now.After(r.at) && total > r.total {
		perSecond = uint32(float64(total-r.total) / now.Sub(r.at).Seconds())
	}
	r.total, r.at = total, now
	return perSecond
}
