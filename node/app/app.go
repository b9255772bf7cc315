// Package app is the API for custom RPCs: Go functions in your own module that logged-in players call as app.NAME.
//
//	rpcs := app.Handlers{"app.greet": app.Func(func(ctx context.Context, c app.Caller, in struct{ Word string }) (string, error) {
//		return fmt.Sprint(in.Word, ", player ", c.Player), nil
//	})}
//	process.Main(program.CommandWith(rpcs))
//
// A handler runs on the player's home node, concurrently with other calls, and outside the replicated state.
// node/services/backend runs the handlers. Any package may import this one.
package app

import (
	"context"
	"encoding/json"
	"fmt"

	"teahouse/pkg/base/jsonint"
	"teahouse/pkg/game"
)

// Caller is the authenticated player who makes a call.
type Caller struct {
	Player  game.PlayerID
	Guest   bool   // the player has no account
	Subject string // the player's id at the OIDC provider; "" = the player has none
	Issuer  string // the OIDC provider that issued Subject
	// ObjectID is Microsoft Entra's oid, which unlike Subject is the same in all app registrations; "" = the player has none.
	ObjectID string

	// IdempotencyKey is the same in a call and its retries; "" = the client sent none. The client chooses it, so store
	// it together with Player.
	IdempotencyKey string
}

// Handler answers one call. The request is valid JSON, and the result is encoded as JSON. It must return when ctx
// ends. The client sees the message of an error from Refuse; any other error is logged. A panic, a timeout, a broken
// connection and an error that wraps game.ErrOutcomeUnknown are reported as OUTCOME_UNKNOWN, and the rest as INTERNAL.
type Handler func(ctx context.Context, caller Caller, request json.RawMessage) (result any, err error)

// Handlers maps method names, such as "app.inventory", to their handlers.
type Handlers map[string]Handler

// Func makes a Handler that decodes the request. A request that does not fit Request gets BAD_REQUEST.
func Func[Request, Result any](f func(context.Context, Caller, Request) (Result, error)) Handler {
	return func(ctx context.Context, caller Caller, raw json.RawMessage) (any, error) {
		var request Request
		if err := jsonint.Unmarshal(raw, &request); err != nil {
			return nil, &Refusal{Message: err.Error(), BadRequest: true}
		}
		return f(ctx, caller, request)
	}
}

// Refusal is an error that the client may see.
type Refusal struct {
	Message    string
	BadRequest bool // the code is BAD_REQUEST instead of APP_REFUSED
}

func (r *Refusal) Error() string { return r.Message }

// Refuse returns an error that reaches the client as APP_REFUSED, with the message as its detail.
func Refuse(format string, args ...any) error {
	return &Refusal{Message: fmt.Sprintf(format, args...)}
}
