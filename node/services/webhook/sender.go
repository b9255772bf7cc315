package webhook

import (
	"context"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"teahouse/node/runtime/duty"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

const (
	tidyEvery   = 5 * time.Second
	maxRequeued = 10_000 // dropped events per tidyEvery
	// keepFinished is how long a delivered event can be redelivered.
	keepFinished = 7 * 24 * time.Hour
)

// Config describes a Sender. All fields are required.
type Config struct {
	Outbox   store.Webhooks
	Endpoint Endpoint
	Subjects func(context.Context, []game.PlayerID) (subjects, error)
	// Leads reports whether this node is the one that sends. Two senders at once only cause duplicates.
	Leads   func() bool
	Backlog func(context.Context) (int, error) // returns the cluster's limit of pending events
	Logger  *slog.Logger
}

// Stats describes one node's sender. Only the coordinator's leader reports a backlog.
type Stats struct {
	Usage         float64 `json:"usage" help:"Undelivered webhook events, pending or dropped, as a fraction of --webhook-backlog."`
	Pending       int64   `json:"pending" help:"Webhook events waiting for delivery, as the coordinator's leader counts them."`
	OldestSeconds int64   `json:"oldest_seconds" help:"Age in seconds of the oldest webhook event that waits for delivery."`
	Delivered     uint64  `json:"delivered" help:"Webhook events that the receiver acknowledged."`
	Failed        uint64  `json:"failed" help:"Webhook delivery attempts that failed."`
	Dropped       uint64  `json:"dropped" help:"Webhook events dropped because the backlog exceeded --webhook-backlog. They are queued again once it has room."`
}

// Sender delivers the outbox at least once, in no guaranteed order.
type Sender struct {
	cfg                        Config
	backlog                    atomic.Pointer[store.WebhookBacklog] // nil = this node does not send
	delivered, failed, dropped atomic.Uint64
	limit                      atomic.Int64 // as last read; set before backlog
}

// NewSender sends nothing until Run.
func NewSender(cfg Config) *Sender { return &Sender{cfg: cfg} }

// Stats may be called at any time.
func (s *Sender) Stats() Stats {
	out := Stats{Delivered: s.delivered.Load(), Failed: s.failed.Load(), Dropped: s.dropped.Load()}
	b := s.backlog.Load()
	if b == nil {
		return out
	}
	out.Usage = float64(b.Pending+b.Dropped) / float64(s.limit.Load())
	if b.Pending > 0 {
		out.Pending, out.OldestSeconds = b.Pending, max(0, int64(time.Since(b.Oldest).Seconds()))
	}
	return out
}

// Run delivers events and enforces the outbox's limits until ctx ends.
func (s *Sender) Run(ctx context.Context) {
	var tidying sync.WaitGroup
	defer tidying.Wait()
	tidying.Go(func() {
		duty.Poll{
			Job: duty.WebhookExpiry, Every: tidyEvery, Leads: s.cfg.Leads, Step: s.tidy, Idle: func() { s.backlog.Store(nil) },
			Failed: func(err error) { s.cfg.Logger.Warn("cannot trim the webhook outbox", "error", err) },
		}.Run(ctx)
	})
	s.dispatch(ctx)
}

// tidy counts the backlog, drops what exceeds its limit, takes dropped events back once it has room, and deletes old events.
func (s *Sender) tidy(ctx context.Context) error {
	limit, err := s.cfg.Backlog(ctx)
	if err != nil {
		return err
	}
	s.limit.Store(int64(limit))
	b, err := s.cfg.Outbox.WebhookBacklog(ctx)
	if err != nil {
		return err
	}
	defer s.backlog.Store(&b)
	if b.Pending > int64(limit) {
		s.cfg.Logger.Error("the webhook backlog is full; dropping the oldest events", "events", b.Pending-int64(limit), "limit", limit)
	}
	for b.Pending > int64(limit) {
		n, err := s.cfg.Outbox.DropWebhooks(ctx, time.Now(), int(b.Pending)-limit)
		if err != nil || n == 0 {
			return err
		}
		b.Pending -= int64(n)
		b.Dropped += int64(n)
		s.dropped.Add(uint64(n))
	}
	if err := s.requeue(ctx, b, limit); err != nil {
		return err
	}
	return Expire(ctx, s.cfg.Outbox, limit)
}

// requeue makes the oldest dropped events pending. It leaves a quarter of the backlog to new events, so that those drop none again,
// and limits the work of one call.
func (s *Sender) requeue(ctx context.Context, b store.WebhookBacklog, limit int) error {
	free := int64(limit-limit/4) - b.Pending
	for room := int(min(free, b.Dropped, maxRequeued)); room > 0; {
		n, _, err := s.cfg.Outbox.RedeliverWebhooks(ctx, time.Now(), store.WebhookFilter{State: store.WebhookDropped, Limit: room}, 0)
		if err != nil || n == 0 {
			return err
		}
		room -= n
	}
	return nil
}

// Expire deletes the events that need no delivery and are too old or too many.
func Expire(ctx context.Context, outbox store.Webhooks, backlog int) error {
	for {
		if n, err := outbox.ExpireWebhooks(ctx, time.Now().Add(-keepFinished), 2*backlog); err != nil || n == 0 {
			return err
		}
	}
}
