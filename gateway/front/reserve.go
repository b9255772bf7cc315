package front

import (
	"context"
	"errors"
	"log/slog"
	"os"
	"sync"
	"sync/atomic"
	"syscall"
	"time"
)

const (
	// reserved is the number of descriptors in the reserve. They count among those that Room withholds from clients.
	reserved = 32
	// reserveEvery is the interval at which the reserve tests whether descriptors are available.
	reserveEvery = time.Second
)

// reserve holds file descriptors for the case that the process runs out in spite of Room, for example after its limit was lowered.
// Releasing them lets the gateway answer health checks and refuse clients, which would otherwise wait in the listener's backlog.
type reserve struct {
	log   *slog.Logger
	spent atomic.Bool // the reserve has been released; no client is admitted until it is refilled

	mu    sync.Mutex
	files []*os.File
}

func outOfDescriptors(err error) bool {
	return errors.Is(err, syscall.EMFILE) || errors.Is(err, syscall.ENFILE)
}

// run maintains the reserve until ctx ends.
func (r *reserve) run(ctx context.Context) {
	tick := time.NewTicker(reserveEvery)
	defer tick.Stop()
	for {
		r.refill()
		select {
		case <-tick.C:
		case <-ctx.Done():
			r.mu.Lock()
			defer r.mu.Unlock()
			r.shrinkLocked(0)
			return
		}
	}
}

// refill fills the reserve, or releases all of it if no other descriptor is free.
func (r *reserve) refill() {
	r.mu.Lock()
	defer r.mu.Unlock()
	want := reserved + 1
	if r.spent.Load() {
		want = 2 * reserved // with less, the next few clients would exhaust the descriptors again
	}
	for len(r.files) < want {
		file, err := os.Open(os.DevNull)
		if outOfDescriptors(err) {
			r.spendLocked(err)
			return
		}
		if err != nil {
			break // a sandbox without the null device has no reserve
		}
		r.files = append(r.files, file)
	}
	r.shrinkLocked(reserved)
	if r.spent.Swap(false) {
		r.log.Info("file descriptors are available again")
	}
}

func (r *reserve) spend(cause error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.spendLocked(cause)
}

func (r *reserve) spendLocked(cause error) {
	r.shrinkLocked(0)
	if !r.spent.Swap(true) {
		r.log.Error("out of file descriptors; refusing new clients until the limit of open files is raised or clients leave", "err", cause)
	}
}

func (r *reserve) shrinkLocked(size int) {
	for len(r.files) > size {
		last := len(r.files) - 1
		r.files[last].Close()
		r.files = r.files[:last]
	}
}
