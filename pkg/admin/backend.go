package admin

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"strconv"
	"strings"

	"teahouse/pkg/admin/operator"
	"teahouse/pkg/game"
)

// Backend is the part of a Cluster that serves an operator's backend; operator.Links describes the methods.
type Backend interface {
	OpenTable(context.Context, operator.TableOrder) (operator.OpenedTable, error)
	ReadTable(context.Context, game.TableID) (json.RawMessage, error)
	ReadEvent(ctx context.Context, table game.TableID, event string) (json.RawMessage, error)
	CancelTable(ctx context.Context, table game.TableID, reason string) error
	SeatPlayer(context.Context, game.TableID, operator.Arrival) (bool, error)
	RemovePlayer(ctx context.Context, table game.TableID, player string) (bool, error)
	Webhooks(ctx context.Context, state string, before uint64, limit int) (operator.Outbox, error)
	Redeliver(context.Context, operator.Redelivery) (operator.Redelivered, error)
}

type seated struct {
	Seated bool `json:"seated"`
}

type removed struct {
	Removed bool `json:"removed"`
}

type cancellation struct {
	Reason string `json:"reason,omitempty"`
}

func tableRoutes(mux *http.ServeMux, cluster Cluster) {
	handle := func(verb, path string, do func(http.ResponseWriter, *http.Request, game.TableID) (any, error)) {
		mux.HandleFunc(verb+" "+prefix+path, func(w http.ResponseWriter, r *http.Request) {
			id, err := strconv.ParseUint(r.PathValue("table"), 10, 64)
			if err != nil {
				answer(w, nil, badRequest("the table must be the number that POST tables has returned"))
				return
			}
			out, err := do(w, r, game.TableID(id))
			answer(w, out, err)
		})
	}
	handle(http.MethodGet, "tables/{table}", func(_ http.ResponseWriter, r *http.Request, id game.TableID) (any, error) {
		event := strings.ToValidUTF8(r.URL.Query().Get("event"), "?")
		if event != "" {
			return cluster.ReadEvent(r.Context(), id, event)
		}
		return cluster.ReadTable(r.Context(), id)
	})
	handle(http.MethodPost, "tables/{table}/cancel", func(w http.ResponseWriter, r *http.Request, id game.TableID) (any, error) {
		var c cancellation
		if err := decodeBody(w, r, &c); err != nil {
			return nil, err
		}
		return struct{}{}, cluster.CancelTable(r.Context(), id, c.Reason)
	})
	handle(http.MethodGet, "tables/{table}/hands/{hand}", func(_ http.ResponseWriter, r *http.Request, id game.TableID) (any, error) {
		return readHand(r, cluster, id)
	})
	handle(http.MethodPost, "tables/{table}/players", func(w http.ResponseWriter, r *http.Request, id game.TableID) (any, error) {
		var a operator.Arrival
		if err := decodeBody(w, r, &a); err != nil {
			return nil, err
		}
		done, err := cluster.SeatPlayer(r.Context(), id, a)
		return seated{done}, err
	})
	handle(http.MethodPost, "tables/{table}/players/{player}/remove", func(w http.ResponseWriter, r *http.Request, id game.TableID) (any, error) {
		if err := decodeBody(w, r, &struct{}{}); err != nil {
			return nil, err
		}
		done, err := cluster.RemovePlayer(r.Context(), id, strings.ToValidUTF8(r.PathValue("player"), "?"))
		return removed{done}, err
	})
}

func decodeBody(w http.ResponseWriter, r *http.Request, to any) error {
	text, err := body(w, r)
	if err != nil {
		return err
	}
	return decode(text, to)
}

// SeatPlayer is as in operator.Links.
func (c Client) SeatPlayer(ctx context.Context, table game.TableID, a operator.Arrival) (bool, error) {
	var out seated
	err := c.post(ctx, fmt.Sprintf("tables/%d/players", uint64(table)), a, &out)
	return out.Seated, err
}

// RemovePlayer is as in operator.Links.
func (c Client) RemovePlayer(ctx context.Context, table game.TableID, player string) (bool, error) {
	var out removed
	err := c.post(ctx, fmt.Sprintf("tables/%d/players/%s/remove", uint64(table), url.PathEscape(player)), struct{}{}, &out)
	return out.Removed, err
}

// ReadTable is as in operator.Links.
func (c Client) ReadTable(ctx context.Context, table game.TableID) (out json.RawMessage, err error) {
	err = c.do(ctx, http.MethodGet, fmt.Sprintf("tables/%d", uint64(table)), nil, &out)
	return out, err
}

// ReadEvent is as in operator.Links.
func (c Client) ReadEvent(ctx context.Context, table game.TableID, event string) (out json.RawMessage, err error) {
	err = c.do(ctx, http.MethodGet, fmt.Sprintf("tables/%d?event=%s", uint64(table), url.QueryEscape(event)), nil, &out)
	return out, err
}

// CancelTable is as in operator.Links.
func (c Client) CancelTable(ctx context.Context, table game.TableID, reason string) error {
	return c.post(ctx, fmt.Sprintf("tables/%d/cancel", uint64(table)), cancellation{reason}, &struct{}{})
}

func backendRoutes(mux *http.ServeMux, cluster Cluster) {
	inventoryRoutes(mux, cluster)
	tableRoutes(mux, cluster)
	post(mux, "tables", func(ctx context.Context, o operator.TableOrder) (any, error) { return cluster.OpenTable(ctx, o) })
	post(mux, "webhooks/redeliver", func(ctx context.Context, r operator.Redelivery) (any, error) { return cluster.Redeliver(ctx, r) })
	mux.HandleFunc("GET "+prefix+"webhooks", func(w http.ResponseWriter, r *http.Request) {
		before, limit, err := page(r.URL.Query())
		var out operator.Outbox
		if err == nil {
			out, err = cluster.Webhooks(r.Context(), r.URL.Query().Get("state"), before, limit)
		}
		answer(w, out, err)
	})
}

// OpenTable is as in operator.Links.
func (c Client) OpenTable(ctx context.Context, o operator.TableOrder) (out operator.OpenedTable, err error) {
	err = c.post(ctx, "tables", o, &out)
	return out, err
}

// Webhooks is as in operator.Links.
func (c Client) Webhooks(ctx context.Context, state string, before uint64, limit int) (out operator.Outbox, err error) {
	err = c.do(ctx, http.MethodGet, fmt.Sprintf("webhooks?state=%s&before=%d&limit=%d", url.QueryEscape(state), before, limit), nil, &out)
	return out, err
}

// Redeliver is as in operator.Links.
func (c Client) Redeliver(ctx context.Context, r operator.Redelivery) (out operator.Redelivered, err error) {
	err = c.post(ctx, "webhooks/redeliver", r, &out)
	return out, err
}
