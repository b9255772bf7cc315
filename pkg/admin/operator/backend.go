package operator

import (
	"context"
	"encoding/json"
	"fmt"
	"math"
	"time"

	"teahouse/pkg/base/value"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// TableOrder is a backend's request for a table; linkpb.OpenTable describes the fields.
type TableOrder struct {
	Key     string          `json:"idempotency_key"`
	Players []string        `json:"players"`
	Game    string          `json:"game"`
	Rules   json.RawMessage `json:"rules,omitempty"`
	Hands   uint32          `json:"hands,omitempty"`
	Rated   bool            `json:"rated,omitempty"`

	Data       json.RawMessage   `json:"data,omitempty"`
	SeatData   []json.RawMessage `json:"seat_data,omitempty"`
	Untimed    bool              `json:"untimed,omitempty"`
	TurnLimit  string            `json:"turn_limit,omitempty"` // a duration such as "30s", like the next two
	Reserve    string            `json:"reserve,omitempty"`
	Increment  string            `json:"increment,omitempty"`
	AutoPlay   *bool             `json:"auto_play,omitempty"`
	Spectators *bool             `json:"spectators,omitempty"`

	Correspondence bool `json:"correspondence,omitempty"`

	OpenSeats  *bool  `json:"open_seats,omitempty"`
	Seats      uint32 `json:"seats,omitempty"`
	CloseAfter string `json:"close_after,omitempty"` // how long an open table may be without players, as a duration
	Aborts     *bool  `json:"aborts,omitempty"`

	TimeCredit *bool `json:"time_credit,omitempty"`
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
	m := &linkpb.OpenTable{
		Key: o.Key, Players: o.Players, Game: o.Game, Rules: o.Rules, Hands: o.Hands, Rated: o.Rated,
		Data: o.Data, Untimed: o.Untimed, AutoPlay: o.AutoPlay, Spectators: o.Spectators, Owner: ownerOf(ctx), Correspondence: o.Correspondence,
		OpenSeats: o.OpenSeats, Seats: o.Seats, Aborts: o.Aborts, TimeCredit: o.TimeCredit,
	}
	var closeAfter *uint32
	for _, data := range o.SeatData {
		m.SeatData = append(m.SeatData, data)
	}
	for _, f := range []struct {
		name, text string
		to         **uint32
	}{{"turn_limit", o.TurnLimit, &m.TurnMs}, {"reserve", o.Reserve, &m.ReserveMs}, {"increment", o.Increment, &m.IncrementMs}, {"close_after", o.CloseAfter, &closeAfter}} {
		if f.text == "" {
			continue
		}
		d, err := value.Duration(f.text)
		fits := d == 0 || d >= time.Millisecond && d.Milliseconds() <= math.MaxUint32 // the node checks the range
		if err != nil || !fits {
			return OpenedTable{}, Refusal{wirepb.Code_BAD_REQUEST, fmt.Sprintf(`%s is %.64q; want a duration such as "30s", up to 24h, or 14d in a correspondence match`, f.name, f.text)}
		}
		*f.to = new(uint32(d.Milliseconds()))
	}
	if closeAfter != nil {
		m.CloseAfterMs = max(*closeAfter, 1) // 0 would select the default
	}
	return l.order(ctx, m)
}

// Arrival is a backend's request to seat a player at its open table; linkpb.OpenTable describes the fields.
type Arrival struct {
	Key      string          `json:"idempotency_key"`
	Player   string          `json:"player"`
	SeatData json.RawMessage `json:"seat_data,omitempty"`
}

// SeatPlayer seats a player at an open table that OpenTable has created, at most once per key. seated is false if an earlier request
// with the key has done so.
func (l *Links) SeatPlayer(ctx context.Context, table game.TableID, a Arrival) (seated bool, err error) {
	if table == 0 {
		return false, Refusal{wirepb.Code_NOT_FOUND, "this backend has no table 0"}
	}
	done, err := l.order(ctx, &linkpb.OpenTable{Table: uint64(table), Key: a.Key, Players: []string{a.Player}, SeatData: [][]byte{a.SeatData}, Owner: ownerOf(ctx)})
	return done.Created, err
}

// RemovePlayer has a player leave an open table that OpenTable has created. removed is false if the player was not there.
func (l *Links) RemovePlayer(ctx context.Context, table game.TableID, player string) (removed bool, err error) {
	reply := new(linkpb.RemovePlayerReply)
	err = l.Ask(ctx, link.MethodRemovePlayer, &linkpb.RemovePlayer{Table: uint64(table), Owner: ownerOf(ctx), Player: player}, reply)
	return reply.Removed, err
}

func (l *Links) order(ctx context.Context, m *linkpb.OpenTable) (OpenedTable, error) {
	m.TokenName, _ = ctx.Value(tokenNameKey{}).(string)
	reply := new(linkpb.OpenTableReply)
	err := l.insist(ctx, max(l.Insist, Timeout), link.MethodOpen, m, reply)
	return OpenedTable{game.TableID(reply.Table), reply.Created}, err
}

type tokenNameKey struct{}

// WithTokenName returns a context for the calls of a token's holder. Each name has its own idempotency keys.
func WithTokenName(ctx context.Context, name string) context.Context {
	return context.WithValue(ctx, tokenNameKey{}, name)
}

type ownerKey struct{}

// AsOwner returns a context for the calls of a backend that may reach only the tables that it creates under this name.
func AsOwner(ctx context.Context, owner string) context.Context {
	return context.WithValue(ctx, ownerKey{}, owner)
}

func ownerOf(ctx context.Context) string {
	owner, _ := ctx.Value(ownerKey{}).(string)
	return owner
}

// ReadTable describes a table that OpenTable has created, while it runs and for about a day after it.
func (l *Links) ReadTable(ctx context.Context, table game.TableID) (json.RawMessage, error) {
	reply := new(linkpb.ReadTableReply)
	err := l.Ask(ctx, link.MethodReadTable, &linkpb.OwnTable{Table: uint64(table), Owner: ownerOf(ctx)}, reply)
	return reply.Json, err
}

// ReadEvent is ReadTable for any ended table whose last webhook has this id and is still in the outbox.
func (l *Links) ReadEvent(ctx context.Context, table game.TableID, event string) (json.RawMessage, error) {
	reply := new(linkpb.ReadTableReply)
	err := l.Ask(ctx, link.MethodReadTable, &linkpb.OwnTable{Table: uint64(table), Owner: ownerOf(ctx), Event: event}, reply)
	return reply.Json, err
}

// CancelTable voids the round of a table that OpenTable has created. The players see the reason, which may be empty.
func (l *Links) CancelTable(ctx context.Context, table game.TableID, reason string) error {
	return l.Ask(ctx, link.MethodCancelTable, &linkpb.OwnTable{Table: uint64(table), Owner: ownerOf(ctx), Reason: reason}, new(linkpb.EndTableReply))
}

// Outbox is the state of the webhook outbox, with some of its events.
type Outbox struct {
	Enabled bool           `json:"enabled"`
	Pending uint64         `json:"pending"`
	Limit   uint64         `json:"limit"`
	Dropped uint64         `json:"dropped"`
	Oldest  time.Time      `json:"oldest,omitzero"` // when the oldest pending event was created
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
	Next   uint64 `json:"next,omitempty"` // if not 0, more events may match: pass it as Redelivery.After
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
