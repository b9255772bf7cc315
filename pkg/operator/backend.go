package operator

import (
	"context"
	"encoding/json"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/link"
	"teahouse/pkg/link/linkpb"
)

// TableOrder is a backend's request for a table; linkpb.OpenTable describes the fields.
type TableOrder struct {
	Key     string          `json:"idempotency_key"`
	Players []string        `json:"players"`
	Game    string          `json:"game"`
	Rules   json.RawMessage `json:"rules,omitempty"`
	Hands   uint32          `json:"hands,omitempty"`
	Rated   bool            `json:"rated,omitempty"`
}

// OpenedTable is the table of a TableOrder.
type OpenedTable struct {
	Table   game.TableID `json:"table,string"`
	Created bool         `json:"created"` // false = an earlier request with this key created it
}

// OpenTable creates a table, at most once per key. It waits a few seconds for a leader.
func (l *Links) OpenTable(ctx context.Context, o TableOrder) (OpenedTable, error) {
	if string(o.Rules) == "null" {
		o.Rules = nil
	}
	reply := new(linkpb.OpenTableReply)
	err := l.insist(ctx, max(l.Insist, Timeout), link.MethodOpen,
		&linkpb.OpenTable{Key: o.Key, Players: o.Players, Game: o.Game, Rules: o.Rules, Hands: o.Hands, Rated: o.Rated}, reply)
	return OpenedTable{game.TableID(reply.Table), reply.Created}, err
}

// Outbox is the state of the webhook outbox, with some of its events.
type Outbox struct {
	Enabled bool           `json:"enabled"`
	Pending uint64         `json:"pending"`
	Limit   uint64         `json:"limit"`
	Dropped uint64         `json:"dropped"`
	Oldest  time.Time      `json:"oldest,omitzero"` // of the pending events
	Events  []WebhookEvent `json:"events"`
}

// WebhookEvent is one event of the outbox.
type WebhookEvent struct {
	Number   uint64       `json:"number"`
	ID       string       `json:"id"`
	Type     string       `json:"type"`
	Table    game.TableID `json:"table,string"`
	Created  time.Time    `json:"created"`
	Attempts uint32       `json:"attempts"`
	Due      time.Time    `json:"due"` // the next attempt if it is pending; otherwise when it was delivered or dropped
	Error    string       `json:"error,omitempty"`
}

// Webhooks lists up to limit events in a state ("" = pending) with numbers below before (0 = all), newest first.
func (l *Links) Webhooks(ctx context.Context, state string, before uint64, limit int) (Outbox, error) {
	r := new(linkpb.WebhooksReply)
	err := l.Ask(ctx, link.MethodWebhooks, &linkpb.Webhooks{State: state, Before: before, Limit: uint32(limit)}, r)
	out := Outbox{Enabled: r.Enabled, Pending: r.Pending, Limit: r.Limit, Dropped: r.Dropped, Events: []WebhookEvent{}}
	if r.OldestUnixMs != 0 {
		out.Oldest = time.UnixMilli(r.OldestUnixMs).UTC()
	}
	for _, e := range r.Events {
		out.Events = append(out.Events, WebhookEvent{
			e.Number, e.Id, e.Type, game.TableID(e.Table), time.UnixMilli(e.CreatedUnixMs).UTC(), e.Attempts, time.UnixMilli(e.DueUnixMs).UTC(), e.Error,
		})
	}
	return out, err
}

// Redelivery selects webhook events by exactly one of its first four fields.
type Redelivery struct {
	ID    string       `json:"id,omitempty"`
	Table game.TableID `json:"table,string,omitempty"`
	Since time.Time    `json:"since,omitzero"`
	State string       `json:"state,omitempty"` // pending or dropped
	After uint64       `json:"after,omitempty"` // Redelivered.Next of the previous call
}

// Redelivered counts the events that were queued.
type Redelivered struct {
	Events uint64 `json:"events"`
	Next   uint64 `json:"next,omitempty"` // not 0 = there may be more
}

// Redeliver queues stored webhook events for delivery now.
func (l *Links) Redeliver(ctx context.Context, r Redelivery) (Redelivered, error) {
	m := &linkpb.Redeliver{Id: r.ID, Table: uint64(r.Table), State: r.State, After: r.After}
	if !r.Since.IsZero() {
		m.SinceUnixMs = max(1, r.Since.UnixMilli())
	}
	reply := new(linkpb.RedeliverReply)
	err := l.Ask(ctx, link.MethodRedeliver, m, reply)
	return Redelivered{reply.Events, reply.Next}, err
}
