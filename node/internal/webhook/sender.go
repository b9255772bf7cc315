package webhook

import (
	"context"
	"fmt"
	"io"
	"log/slog"
	"math/rand/v2"
	"net/http"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"teahouse/pkg/game"
)

const (
	pollEvery     = 250 * time.Millisecond
	batch         = 256
	atOnce        = 16
	deliverWithin = 15 * time.Second
	recordWithin  = 2 * time.Second

	// An event's backoff doubles from firstRetry to lastRetry. While no delivery succeeds, the sender also pauses
	// between attempts, up to longestPause, so the load on a dead receiver does not grow with the backlog.
	firstRetry, lastRetry = time.Second, time.Hour
	longestPause          = 30 * time.Second

	tidyEvery = 5 * time.Second
	// keepFinished is how long a delivered or dropped event can be redelivered.
	keepFinished = 7 * 24 * time.Hour
)

// Config describes a Sender. All fields are required.
type Config struct {
	Outbox   game.Webhooks
	Endpoint Endpoint
	Subjects func(context.Context, []game.PlayerID) (map[game.PlayerID]string, error)
	// Leads reports whether this node is the one that sends. Two senders at once only cause duplicates.
	Leads   func() bool
	Backlog int // limit of pending events
	Logger  *slog.Logger
}

// Stats describes one node's sender. Only the coordinator's leader reports a backlog.
type Stats struct {
	Pending       int64  `json:"pending" help:"Webhook events waiting for delivery, as the coordinator's leader counts them."`
	OldestSeconds int64  `json:"oldest_seconds" help:"Age in seconds of the oldest webhook event that waits for delivery."`
	Delivered     uint64 `json:"delivered" help:"Webhook events that the receiver acknowledged."`
	Failed        uint64 `json:"failed" help:"Webhook delivery attempts that failed."`
	Dropped       uint64 `json:"dropped" help:"Webhook events dropped because the backlog exceeded --webhook-backlog."`
}

// Sender delivers the outbox at least once, in no guaranteed order.
type Sender struct {
	cfg                        Config
	backlog                    atomic.Pointer[game.WebhookBacklog] // nil = this node does not send
	delivered, failed, dropped atomic.Uint64
}

// NewSender sends nothing until Run.
func NewSender(cfg Config) *Sender { return &Sender{cfg: cfg} }

// Stats may be called at any time.
func (s *Sender) Stats() Stats {
	out := Stats{Delivered: s.delivered.Load(), Failed: s.failed.Load(), Dropped: s.dropped.Load()}
	if b := s.backlog.Load(); b != nil && b.Pending > 0 {
		out.Pending, out.OldestSeconds = b.Pending, max(0, int64(time.Since(b.Oldest).Seconds()))
	}
	return out
}

// Run delivers events and enforces the outbox's limits until ctx ends.
func (s *Sender) Run(ctx context.Context) {
	var tidying sync.WaitGroup
	defer tidying.Wait()
	tidying.Go(func() {
		for sleep(ctx, tidyEvery) {
			if err := s.tidy(ctx); err != nil && ctx.Err() == nil {
				s.cfg.Logger.Warn("cannot trim the webhook outbox", "error", err)
			}
		}
	})
	for failures, pause := 0, pollEvery; sleep(ctx, pause); {
		if pause = pollEvery; !s.cfg.Leads() {
			continue
		}
		switch sent, err := s.sendBatch(ctx); {
		case err != nil && ctx.Err() == nil:
			if failures == 0 {
				s.cfg.Logger.Warn("webhook delivery failed; will retry", "error", err)
			}
			pause = backoff(failures, longestPause)
			failures++
		case sent > 0:
			if failures > 0 {
				s.cfg.Logger.Info("webhook delivery recovered")
			}
			failures, pause = 0, 0
		}
	}
}

// backoff is between half of and the whole doubled delay.
func backoff(failures int, longest time.Duration) time.Duration {
	d := min(firstRetry<<min(failures, 20), longest)
	return d/2 + rand.N(d/2)
}

// sendBatch attempts the events that are due. It returns an error if it delivered none of them.
func (s *Sender) sendBatch(ctx context.Context) (sent int, err error) {
	events, err := s.cfg.Outbox.DueWebhooks(ctx, time.Now(), batch)
	if err != nil || len(events) == 0 {
		return 0, err
	}
	var players []game.PlayerID
	for _, e := range events {
		players = append(players, e.Result.Players...)
	}
	subjects, err := s.cfg.Subjects(ctx, players)
	if err != nil {
		return 0, err
	}
	var mu sync.Mutex
	var attempts []game.Webhook
	var running errgroup.Group
	running.SetLimit(atOnce)
	for _, e := range events {
		running.Go(func() error {
			mu.Lock()
			down := sent == 0 && len(attempts) >= atOnce
			mu.Unlock()
			if down {
				return nil
			}
			wait, err := s.deliver(ctx, e, subjects)
			if err != nil && ctx.Err() != nil { // the node is stopping, which is not the event's failure
				return err
			}
			mu.Lock()
			defer mu.Unlock()
			if e.Failure = ""; err == nil {
				sent++
			} else {
				e.Failure, e.Due = err.Error(), time.Now().Add(max(wait, backoff(int(e.Attempts), lastRetry)))
			}
			attempts = append(attempts, e)
			return err
		})
	}
	failure := running.Wait()
	s.delivered.Add(uint64(sent))
	s.failed.Add(uint64(len(attempts) - sent))
	// Also during shutdown, so that the next leader does not repeat what was delivered.
	recording, cancel := context.WithTimeout(context.WithoutCancel(ctx), recordWithin)
	defer cancel()
	if err := s.cfg.Outbox.RecordWebhooks(recording, time.Now(), attempts); err != nil || sent > 0 {
		return sent, err
	}
	return 0, failure
}

// deliver makes one attempt. wait is the receiver's Retry-After.
func (s *Sender) deliver(ctx context.Context, e game.Webhook, subjects map[game.PlayerID]string) (wait time.Duration, err error) {
	ctx, cancel := context.WithTimeout(ctx, deliverWithin)
	defer cancel()
	resp, err := s.cfg.Endpoint.Post(ctx, e.ID, messageOf(e, subjects))
	if err != nil {
		return 0, err
	}
	defer resp.Body.Close()
	io.CopyN(io.Discard, resp.Body, 4<<10) // so that the connection can be reused
	if resp.StatusCode/100 == 2 {
		return 0, nil
	}
	after := resp.Header.Get("Retry-After")
	if seconds, err := strconv.ParseUint(after, 10, 31); err == nil {
		wait = time.Duration(seconds) * time.Second
	} else if at, err := http.ParseTime(after); err == nil {
		wait = time.Until(at)
	}
	return min(wait, lastRetry), fmt.Errorf("HTTP %d", resp.StatusCode)
}

// tidy counts the backlog, drops what exceeds its limit, and deletes old events.
func (s *Sender) tidy(ctx context.Context) error {
	if !s.cfg.Leads() {
		s.backlog.Store(nil)
		return nil
	}
	b, err := s.cfg.Outbox.WebhookBacklog(ctx)
	if err != nil {
		return err
	}
	defer s.backlog.Store(&b)
	if b.Pending > int64(s.cfg.Backlog) {
		s.cfg.Logger.Error("the webhook backlog is full; dropping the oldest events", "events", b.Pending-int64(s.cfg.Backlog), "limit", s.cfg.Backlog)
	}
	for b.Pending > int64(s.cfg.Backlog) {
		n, err := s.cfg.Outbox.DropWebhooks(ctx, time.Now(), int(b.Pending)-s.cfg.Backlog)
		if err != nil || n == 0 {
			return err
		}
		b.Pending -= int64(n)
		s.dropped.Add(uint64(n))
	}
	for {
		if n, err := s.cfg.Outbox.ExpireWebhooks(ctx, time.Now().Add(-keepFinished), 2*s.cfg.Backlog); err != nil || n == 0 {
			return err
		}
	}
}
