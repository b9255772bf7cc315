// Package account answers a player's calls about their own profile and history: account.profile,
// account.hands and account.records, read from the database.
//
//	s, err := account.New(account.Config{Results: store, Pool: pool, Derive: signer.Derive, Logger: log})
//	dispatch.Handle("account.profile", s.Profile)
//
// All have scope SESSION, so the player's home node executes them. The package caches nothing, and does not check
// that this is the home node: that is done before a call gets here. Without the database the answer is UNAVAILABLE,
// unless the store has it cached; Redis is not needed. node/host wires it.
package account

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync/atomic"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/runtime/home"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/rating"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// Results has settled hands and players' totals; gormstore.ResultStore describes the methods.
type Results interface {
	History(ctx context.Context, player game.PlayerID, before uint64, limit int) ([]*wirepb.HandLine, error)
	Profile(ctx context.Context, player game.PlayerID) (store.Profile, error)
	Points(ctx context.Context, player game.PlayerID, least int64, now time.Time) (int64, error)
}

// Bounds of HandsRequest.limit.
const (
	defaultHands = 20
	maxHands     = 100
)

type Config struct {
	Results Results   // required
	Pool    home.Pool // required
	// Profiles reads the current profiles of several players at once, omitting players who have not played. Default: Lookup asks
	// Results for each.
	Profiles func(context.Context, []game.PlayerID) (map[game.PlayerID]store.Profile, error)
	// Ratings reads the displayed ratings of several players, by mode. Default: LookupIn finds the rating over all modes.
	Ratings func(context.Context, []game.PlayerID) (map[game.PlayerID]map[string]int64, error)
	// Records and Ratings are required for account.records.
	Records Records
	// Derive is token.Signer.Derive: a secret for a purpose, the same on all nodes. Required.
	Derive func(purpose string) [32]byte
	// Remembered supplies the names of players who have no settled hand yet. Default: Profile uses the name in the player's token.
	Remembered home.Remembered
	Timeout    time.Duration // time limit for a call of account.profile or account.hands; default 3 s
	Logger     *slog.Logger  // default none
}

// Service is safe for concurrent use.
type Service struct {
	cfg      Config
	calls    *home.Calls
	lookups  home.Batcher[lookup]
	timeouts atomic.Int32 // number of consecutive lookup queries that have timed out
}

// New returns a Service, or an error if cfg is invalid.
func New(cfg Config) (*Service, error) {
	if cfg.Results == nil || cfg.Derive == nil {
		return nil, errors.New("account: results and secrets are required")
	}
	calls, err := home.New(home.Config{Pool: cfg.Pool, Timeout: cfg.Timeout, Logger: cfg.Logger})
	if err != nil {
		return nil, fmt.Errorf("account: %w", err)
	}
	if cfg.Remembered == nil {
		cfg.Remembered = func(context.Context, ...game.PlayerID) map[game.PlayerID]string { return nil }
	}
	if cfg.Logger == nil {
		cfg.Logger = slog.New(slog.DiscardHandler)
	}
	s := &Service{cfg: cfg, calls: calls}
	s.lookups = home.Batcher[lookup]{Pool: cfg.Pool, Handle: s.lookUpBatch, MaxBatch: maxBatch, MaxQueued: maxQueued, Logger: cfg.Logger}
	return s, nil
}

// Profile answers account.profile. A player without a settled hand has the initial rating and points.
func (s *Service) Profile(_ string, req *linkpb.Request, reply func(*linkpb.Response)) {
	s.calls.Answer(req, &wirepb.ProfileRequest{}, reply, func(ctx context.Context) (proto.Message, error) {
		p, err := s.cfg.Results.Profile(ctx, game.PlayerID(req.Player))
		if errors.Is(err, store.ErrNotFound) {
			p, err = store.Profile{Player: game.PlayerID(req.Player), Rating: rating.Newcomer().Shown(), Points: game.StartPoints}, nil
		}
		if player := game.PlayerID(req.Player); p.Name == "" {
			p.Name = cmp.Or(s.cfg.Remembered(ctx, player)[player], req.Family.GetName())
		}
		return &wirepb.ProfileReply{
			Player: uint64(p.Player), Name: p.Name, Rating: p.Rating, Score: p.Score, Hands: p.Hands, Points: p.Points,
		}, err
	})
}

// Hands answers account.hands.
func (s *Service) Hands(_ string, req *linkpb.Request, reply func(*linkpb.Response)) {
	var want wirepb.HandsRequest
	s.calls.Answer(req, &want, reply, func(ctx context.Context) (proto.Message, error) {
		limit := want.Limit
		if limit == 0 {
			limit = defaultHands
		}
		if limit > maxHands {
			return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "limit %d exceeds the maximum of %d", limit, maxHands)
		}
		cursors, err := s.cursors(req.Player)
		if err != nil {
			return nil, err
		}
		before, ok := cursors.open(want.Before)
		if !ok {
			return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "before is not a current id from this list; start again with 0")
		}
		lines, err := s.cfg.Results.History(ctx, game.PlayerID(req.Player), before, int(limit))
		for _, l := range lines {
			l.Id = cursors.seal(l.Id)
		}
		return &wirepb.HandsReply{Hands: lines}, err
	})
}
