package backend

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/time/rate"
	"google.golang.org/protobuf/proto"

	"teahouse/node/app"
	"teahouse/node/runtime/memo"
	"teahouse/node/services/webhook"
	"teahouse/pkg/base/panics"
	"teahouse/pkg/base/utf8json"
	"teahouse/pkg/cluster/httpcall"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

const (
	maxJSON   = 32 << 10 // bytes of a request or a reply, without optional escapes
	maxDetail = 500      // characters of a refusal

	// Limits of calls in flight. Each Go handler has its own, so one that hangs does not take the others down.
	perPlayer, perHandler, perBackend = 8, 256, 1024

	maxCallers = 100_000 // players whose limits are remembered
)

// unavailable marks the failure of a call that no handler has seen.
type unavailable struct{ error }

// rpcs runs the custom RPCs.
type rpcs struct {
	s               *Service
	routes          map[string]route
	backend         slots // limits the calls in flight to Config.AppURL; nil = no URL is set
	callers         *memo.Cache[game.PlayerID, *caller]
	calls, failures atomic.Uint64
	warnings        *rate.Limiter // limits failure logs: players choose the method names, so the log cannot merge repeats
}

type route struct {
	handler app.Handler
	slots   slots
}

// caller is a player's state on its home node.
type caller struct {
	rate *rate.Limiter
	open atomic.Int32
	user atomic.Pointer[identity] // nil = not looked up yet
}

// identity is a player's user at an OIDC provider, or the lack of one. Only a new login changes it.
type identity struct {
	webhook.User
	family uint64 // the token family (login) for which the user was looked up
}

func newRPCs(s *Service) (*rpcs, error) {
	r := &rpcs{s: s, warnings: rate.NewLimiter(rate.Every(time.Second), 100), routes: make(map[string]route), callers: memo.New(memo.Options[game.PlayerID, *caller]{MaximumSize: maxCallers})}
	for name, handler := range s.node.RPCs {
		if !wire.IsApp(name) || handler == nil {
			return nil, fmt.Errorf("custom RPC %q needs a handler, and a name of app. followed by 1 to 60 of a-z, 0-9, _, - and the dot", name)
		}
		r.routes[name] = route{handler, make(slots, perHandler)}
	}
	if s.cfg.AppURL != "" {
		r.backend = make(slots, perBackend)
	}
	return r, nil
}

// handle answers a call at its timeout at the latest, even if the handler never returns.
func (r *rpcs) handle(req *linkpb.Request, reply func(*linkpb.Response)) {
	refuse := func(code wirepb.Code, detail string) { reply(&linkpb.Response{Code: code, Detail: detail}) }
	to, known := r.routes[req.Method]
	if !known && r.backend != nil && wire.IsApp(req.Method) {
		to, known = route{r.forward(req.Method), r.backend}, true
	}
	if !known {
		refuse(wirepb.Code_UNKNOWN_METHOD, "no such custom RPC")
		return
	}
	cfg := r.s.cfg
	c := r.callers.GetOrCreate(game.PlayerID(req.Player), func() *caller { return &caller{rate: rate.NewLimiter(rate.Limit(cfg.AppRate), 2*cfg.AppRate)} })
	if !c.rate.Allow() {
		refuse(wirepb.Code_TOO_OFTEN, "too many custom RPCs: wait a moment")
		return
	}
	want := new(wirepb.AppRequest)
	err := proto.Unmarshal(req.Payload, want)
	request := json.RawMessage(cmp.Or(want.Json, "null"))
	valid := err == nil && json.Valid(request)
	if request = utf8json.Unescape(request); !valid || len(request) > maxJSON {
		refuse(wirepb.Code_BAD_REQUEST, "the request must be valid JSON of at most 32 KiB")
		return
	}
	key := want.IdempotencyKey
	if len(key) > maxKey || strings.ContainsFunc(key, func(r rune) bool { return r < ' ' || r > '~' }) {
		refuse(wirepb.Code_BAD_REQUEST, "an idempotency key has at most 255 printable ASCII characters")
		return
	}
	if c.open.Add(1) > perPlayer || to.slots.Submit(func() { r.run(to.handler, c, req, key, request, reply) }) != nil {
		c.open.Add(-1)
		refuse(wirepb.Code_BUSY, "too many custom RPCs in flight")
	}
}

func (r *rpcs) run(handler app.Handler, c *caller, req *linkpb.Request, key string, request json.RawMessage, reply func(*linkpb.Response)) {
	r.calls.Add(1)
	var once sync.Once
	finish := func(payload []byte, err error) {
		once.Do(func() {
			c.open.Add(-1)
			reply(r.response(req, payload, err))
		})
	}
	defer finish(nil, httpcall.Lost(errors.New("the handler exited its goroutine")))
	ctx, cancel := context.WithTimeout(context.Background(), r.s.cfg.AppTimeout)
	defer cancel()
	defer context.AfterFunc(ctx, func() { finish(nil, ctx.Err()) })()
	var payload []byte
	err := panics.Try(func() error {
		who, err := r.identify(ctx, c, req)
		if err != nil {
			return unavailable{err}
		}
		who.IdempotencyKey = key
		result, err := handler(ctx, who, request)
		if err != nil {
			return err
		}
		text, err := utf8json.Marshal(result)
		if len(text) > maxJSON {
			return errTooLong
		}
		if err == nil {
			payload, err = proto.Marshal(&wirepb.AppReply{Json: string(text)})
		}
		if err != nil {
			return httpcall.Lost(err)
		}
		return nil
	})
	finish(payload, err)
}

var errTooLong = errors.New("the reply exceeds 32 KiB")

// guestLookupWithin limits the lookup of a guest's subject. Most guests have none, so their calls continue without the database.
const guestLookupWithin = 500 * time.Millisecond

func (r *rpcs) identify(ctx context.Context, c *caller, req *linkpb.Request) (app.Caller, error) {
	who := app.Caller{Player: game.PlayerID(req.Player), Guest: req.Family.GetEndsUnix() == 0}
	user := c.user.Load()
	if user == nil || user.family != req.Family.GetNumber() {
		limit := r.s.cfg.AppTimeout
		if who.Guest {
			limit = guestLookupWithin
		}
		ctx, cancel := context.WithTimeout(ctx, limit)
		defer cancel()
		switch users, err := r.s.subjects(ctx, []game.PlayerID{who.Player}); {
		case err == nil:
			user = &identity{users[who.Player], req.Family.GetNumber()}
			c.user.Store(user)
		case user != nil && user.Subject != "": // the lookup failed, but the cached subject still identifies the player
		case who.Guest:
			return who, nil
		default:
			return who, err
		}
	}
	who.Issuer, who.Subject, who.ObjectID = user.Issuer, user.Subject, user.ObjectID
	return who, nil
}

// response shows the client only what a handler has meant for it. A handler cannot choose a code that ends the session.
func (r *rpcs) response(req *linkpb.Request, payload []byte, err error) *linkpb.Response {
	if err == nil {
		return &linkpb.Response{Payload: payload}
	}
	if refusal, ok := errors.AsType[*app.Refusal](err); ok && refusal != nil {
		out := &linkpb.Response{Code: wirepb.Code_APP_REFUSED, Detail: fmt.Sprintf("%.*s", maxDetail, strings.ToValidUTF8(refusal.Message, "?"))}
		if refusal.BadRequest {
			out.Code = wirepb.Code_BAD_REQUEST
		}
		return out
	}
	if r.failures.Add(1); r.warnings.Allow() {
		r.s.node.Logger.Warn("a custom RPC failed", "method", req.Method, "player", req.Player, "error", err)
	}
	switch _, unseen := errors.AsType[unavailable](err); {
	case unseen:
		return &linkpb.Response{Code: wirepb.Code_UNAVAILABLE, Detail: "the backend is unavailable"}
	case errors.Is(err, errNoSuchRPC):
		return &linkpb.Response{Code: wirepb.Code_UNKNOWN_METHOD, Detail: "the backend has no such custom RPC"}
	case errors.Is(err, context.DeadlineExceeded):
		return &linkpb.Response{Code: wirepb.Code_OUTCOME_UNKNOWN, Detail: "the custom RPC timed out"}
	case errors.Is(err, errTooLong):
		return &linkpb.Response{Code: wirepb.Code_OUTCOME_UNKNOWN, Detail: "the custom RPC ran, but " + errTooLong.Error()}
	case interrupted(err):
		return &linkpb.Response{Code: wirepb.Code_OUTCOME_UNKNOWN, Detail: "the custom RPC gave no usable answer and may have taken effect"}
	}
	return &linkpb.Response{Code: wirepb.Code_INTERNAL, Detail: "the custom RPC failed"}
}

// interrupted reports whether a handler stopped halfway or lost the answer to a request of its own.
func interrupted(err error) bool {
	_, panicked := errors.AsType[*panics.Panic](err)
	_, broken := errors.AsType[net.Error](err)
	return panicked || broken || errors.Is(err, io.ErrUnexpectedEOF) || errors.Is(err, game.ErrOutcomeUnknown)
}
