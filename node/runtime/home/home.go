// Package home runs the calls of the services on a player's home node. They block on the database or need much CPU, so they run in a
// pool, and no link's reader waits for them.
//
//	calls, err := home.New(home.Config{Pool: pool, Logger: log})
//	calls.Answer(req, &want, reply, func(ctx context.Context) (proto.Message, error) { … })
//
// It decodes the request, limits the time and sends the reply, and knows no particular method. An error from game.Errorf goes to the
// player. Any other counts as the store's failure, and its text is only logged. Services such as node/services/account, node/services/archive,
// node/services/login and node/services/rank import it.
package home

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/base/panics"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Pool runs blocking functions. Submit must not wait: it queues the task, or refuses it.
type Pool interface {
	Submit(task func()) error
}

// MaxWait is how long a request may wait for a worker. After that it is answered BUSY without being run, so that a backlog drains at once.
const MaxWait = time.Second

type Config struct {
	Pool    Pool          // required
	Timeout time.Duration // limit for one call; default 3 s
	Logger  *slog.Logger  // default none
}

// Calls is safe for concurrent use.
type Calls struct {
	cfg Config
}

// New validates cfg and returns a Calls.
func New(cfg Config) (*Calls, error) {
	if cfg.Pool == nil {
		return nil, errors.New("home: a pool is required")
	}
	if cfg.Timeout < 0 {
		return nil, fmt.Errorf("home: timeout %v is below zero", cfg.Timeout)
	}
	if cfg.Timeout == 0 {
		cfg.Timeout = 3 * time.Second
	}
	if cfg.Logger == nil {
		cfg.Logger = slog.New(slog.DiscardHandler)
	}
	return &Calls{cfg}, nil
}

// Logger returns the configured logger.
func (c *Calls) Logger() *slog.Logger { return c.cfg.Logger }

// Answer reads the request into want, runs look in the pool and replies once.
func (c *Calls) Answer(req *linkpb.Request, want proto.Message, reply func(*linkpb.Response), look func(context.Context) (proto.Message, error)) {
	if req.Player == 0 {
		refuse(reply, wirepb.Code_NOT_LOGGED_IN, "")
		return
	}
	c.Login(req, want, reply, look)
}

// Login is Answer for calls that need no logged-in player.
func (c *Calls) Login(req *linkpb.Request, want proto.Message, reply func(*linkpb.Response), look func(context.Context) (proto.Message, error)) {
	if err := proto.Unmarshal(req.Payload, want); err != nil {
		refuse(reply, wirepb.Code_BAD_REQUEST, "the payload is not a valid request for this method")
		return
	}
	const busy = "the node is overloaded; retry in a second"
	queued := time.Now()
	err := c.cfg.Pool.Submit(func() {
		if time.Since(queued) > MaxWait {
			refuse(reply, wirepb.Code_BUSY, busy)
			return
		}
		c.run(req, reply, look)
	})
	if err != nil {
		refuse(reply, wirepb.Code_BUSY, busy)
	}
}

func (c *Calls) run(req *linkpb.Request, reply func(*linkpb.Response), look func(context.Context) (proto.Message, error)) {
	ctx, cancel := context.WithTimeout(context.Background(), c.cfg.Timeout)
	defer cancel()
	var payload []byte
	err := panics.Try(func() error {
		message, err := look(ctx)
		if err == nil {
			payload, err = proto.Marshal(message)
		}
		return err
	})
	refusal, told := errors.AsType[*game.Error](err)
	_, panicked := errors.AsType[*panics.Panic](err)
	switch {
	case err == nil:
		reply(&linkpb.Response{Payload: payload})
	case told:
		refuse(reply, refusal.Code, refusal.Detail)
	case panicked:
		c.cfg.Logger.Error("database lookup failed", "method", req.Method, "session", req.Session, "player", req.Player, "err", err)
		refuse(reply, wirepb.Code_INTERNAL, "")
	default:
		c.cfg.Logger.Warn("database lookup failed", "method", req.Method, "session", req.Session, "player", req.Player, "err", err)
		if errors.Is(err, game.ErrOutcomeUnknown) {
			refuse(reply, wirepb.Code_OUTCOME_UNKNOWN, "the change was sent but not confirmed")
			return
		}
		refuse(reply, wirepb.Code_UNAVAILABLE, "the database is unavailable")
	}
}

func refuse(reply func(*linkpb.Response), code wirepb.Code, detail string) {
	reply(&linkpb.Response{Code: code, Detail: detail})
}
