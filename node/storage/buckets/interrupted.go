package buckets

import (
	"context"
	"io"
	"net/http"
	"sync/atomic"
	"time"

	"teahouse/pkg/base/retry"
	"teahouse/pkg/store"
)

// An interrupted upload gives its quota back as soon as a node knows of it. The receiving node notices a client or gateway that
// fails. If that node fails itself, or loses the database, the upload's lease expires and Sweep removes it.

const (
	// leaseFor is how long an upload outlives its last renewal, and renewEvery how often its node renews it.
	leaseFor, renewEvery = 20 * time.Second, 4 * time.Second
	// mostSkew is the largest difference between two nodes' clocks at which uploads still work.
	mostSkew = 5 * time.Minute
	// mostSilence is how long a gateway may send nothing of a body. It is longer than the gateway's own limit for a client.
	mostSilence = 35 * time.Second
)

var errExpired = fault{http.StatusServiceUnavailable, "ServiceUnavailable", "the upload has stalled for too long; send it again"}

// lease keeps an upload from expiring while a request receives it.
type lease struct {
	object atomic.Uint64 // 0 = not created yet
	stop   func()        // ends the renewals, and waits for a running one
}

func (s *Server) newLease(ctx context.Context, object uint64) *lease {
	ctx, cancel := context.WithCancel(ctx)
	stopped := make(chan struct{})
	l := &lease{stop: func() {
		cancel()
		<-stopped
	}}
	l.object.Store(object)
	go func() {
		defer close(stopped)
		for retry.Sleep(ctx, renewEvery) {
			id := l.object.Load()
			if id == 0 {
				continue
			}
			if err := s.cfg.Names.RenewUpload(ctx, id, s.cfg.Now().Add(leaseFor)); err != nil {
				s.cfg.Logger.Debug("cannot renew an upload", "object", id, "error", err)
			}
		}
	}()
	return l
}

// detached returns the context for a write that must finish although the client has gone, because its result says what to clean up.
// The store applies its own timeout.
func (a *request) detached() context.Context { return context.WithoutCancel(a.r.Context()) }

// abandon removes a failed upload. Its pieces are deleted when no write of one can still be under way.
func (s *Server) abandon(a *request, o store.Object) {
	defer s.broken.Add(1)
	if o.ID == 0 {
		return
	}
	if err := s.cfg.Names.Remove(a.detached(), o, s.cfg.Now().Add(keepWithin)); err != nil {
		s.cfg.Logger.Debug("cannot delete an interrupted upload yet", "object", o.ID, "error", err) // its lease expires
	}
}

// expireUploads removes the uploads that have expired. One may only seem so because its node's clock is behind, so it is spared until
// the next call finds that it has not been renewed.
func (s *Server) expireUploads(ctx context.Context) error {
	s.sweeping.Lock()
	defer s.sweeping.Unlock()
	now := s.cfg.Now()
	ended, err := s.cfg.Names.EndedUploads(ctx, now, page)
	if err != nil {
		return err
	}
	spared := make(map[uint64]time.Time)
	for _, o := range ended {
		if now.Sub(o.Ends) < mostSkew && !s.spared[o.ID].Equal(o.Ends) {
			spared[o.ID] = o.Ends
		} else if err := s.cfg.Names.Remove(ctx, o, now.Add(keepWithin)); err != nil {
			return err
		}
	}
	s.spared = spared
	return nil
}

// limitSilence returns r with a body whose reads fail if the gateway freezes or is cut off.
func limitSilence(w http.ResponseWriter, r *http.Request) *http.Request {
	r = r.WithContext(r.Context()) // a copy, because net/http still uses the original's Body
	r.Body = watchedBody{r.Body, http.NewResponseController(w)}
	return r
}

type watchedBody struct {
	io.ReadCloser
	conn *http.ResponseController
}

// Read uses a timer, so that a deadline for the whole body stays in force.
func (b watchedBody) Read(p []byte) (int, error) {
	silent := time.AfterFunc(mostSilence, func() { b.conn.SetReadDeadline(time.Now()) })
	defer silent.Stop()
	return b.ReadCloser.Read(p)
}
