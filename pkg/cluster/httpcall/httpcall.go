// Package httpcall tells an HTTP request that was never sent from one whose answer was lost.
//
//	ctx, classify := httpcall.Track(ctx)
//	resp, err := client.Do(req.WithContext(ctx))
//	if errors.Is(classify(err), game.ErrOutcomeUnknown) { … }
//
// Any package that changes something over HTTP may import it.
package httpcall

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptrace"
	"sync/atomic"

	"teahouse/pkg/game"
)

// Track returns the context for one request. classify wraps the request's error in game.ErrOutcomeUnknown if the
// request had a connection, and so may have reached the server.
func Track(ctx context.Context) (_ context.Context, classify func(error) error) {
	var connected atomic.Bool
	ctx = httptrace.WithClientTrace(ctx, &httptrace.ClientTrace{GotConn: func(httptrace.GotConnInfo) { connected.Store(true) }})
	return ctx, func(err error) error {
		if err != nil && connected.Load() {
			return Lost(err)
		}
		return err
	}
}

// TrackMethod is Track for a client that also reads: the errors of a GET stay as they are.
func TrackMethod(ctx context.Context, method string) (_ context.Context, classify func(error) error) {
	if method == http.MethodGet {
		return ctx, func(err error) error { return err }
	}
	return Track(ctx)
}

// Lost wraps the error of a request that was sent in game.ErrOutcomeUnknown.
func Lost(err error) error { return fmt.Errorf("%w: %w", game.ErrOutcomeUnknown, err) }
