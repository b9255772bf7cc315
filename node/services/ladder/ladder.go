// Package ladder compares players' bots by duplicate deals (ladder.play, ladder.show).
//
//	s, err := ladder.New(ladder.Config{Ladder: store, Account: store.Account, Game: mahjong, Pool: pool, Thinkers: thinkers, Names: names})
//	dispatch.Handle("ladder.play", s.Play)
//
// A bot plays a deal against strong bots. Then a strong bot plays the same deal in its seat, and the difference is the score. No two
// bots get the same deal, or an author could use one to preview it for another. The hand is stored in the database between moves, so
// any node can continue it, no move can be taken back, and a bad deal cannot be skipped.
//
// It needs no Redis. Without the database both methods answer UNAVAILABLE. node/host wires the package.
package ladder

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/runtime/home"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

const (
	// beat is the granularity to which response times are padded: the other bots' thinking time would reveal a secret prompt.
	beat = 50 * time.Millisecond
	// maxPlaying limits a node's concurrent ladder calls. Bots call nonstop, and players need the lookup workers and bot compute too.
	maxPlaying = 8
	// maxRungs is how many bots ladder.show lists.
	maxRungs = 100
)

type Config struct {
	Ladder   store.Ladder                                                // required
	Account  func(context.Context, game.PlayerID) (store.Account, error) // required
	Game     game.Game                                                   // played by its default rules; nil = there is no ladder
	Pool     home.Pool                                                   // required
	Thinkers *home.Thinkers                                              // required
	Names    home.Names
	Logger   *slog.Logger // default none
}

// Service is safe for concurrent use.
type Service struct {
	cfg   Config
	rules []byte
	calls *home.Calls

	mu      sync.Mutex
	playing map[game.PlayerID]bool
}

// New validates cfg and returns a Service.
func New(cfg Config) (s *Service, err error) {
	if cfg.Ladder == nil || cfg.Account == nil || cfg.Thinkers == nil {
		return nil, errors.New("ladder: store, accounts and thinkers are required")
	}
	s = &Service{cfg: cfg, playing: make(map[game.PlayerID]bool)}
	if s.calls, err = home.New(home.Config{Pool: cfg.Pool, Logger: cfg.Logger}); err == nil && cfg.Game != nil {
		s.rules, err = cfg.Game.Rules(nil)
	}
	if err != nil {
		return nil, fmt.Errorf("ladder: %w", err)
	}
	return s, nil
}

// Show answers ladder.show.
func (s *Service) Show(_ string, req *linkpb.Request, reply func(*linkpb.Response)) {
	s.calls.Answer(req, new(wirepb.LadderRequest), reply, func(ctx context.Context) (proto.Message, error) {
		all, err := s.cfg.Ladder.Rungs(ctx, maxRungs)
		if err != nil {
			return nil, err
		}
		players := make([]game.PlayerID, len(all))
		for i, r := range all {
			players[i] = r.Player
		}
		names, answer := s.cfg.Names.Of(ctx, players...), new(wirepb.LadderReply)
		for _, r := range all {
			answer.Rungs = append(answer.Rungs, message(r, names[r.Player]))
		}
		return answer, nil
	})
}

func message(r store.Rung, name string) *wirepb.Rung {
	return &wirepb.Rung{Player: uint64(r.Player), Name: name, Deals: r.Deals, Mean: r.Mean, Sure: r.Sure}
}

// Play answers ladder.play.
func (s *Service) Play(_ string, req *linkpb.Request, reply func(*linkpb.Response)) {
	want := new(wirepb.LadderPlayRequest)
	s.calls.Answer(req, want, reply, func(ctx context.Context) (proto.Message, error) {
		player, began := game.PlayerID(req.Player), time.Now()
		if !s.enter(player) {
			return nil, game.Errorf(wirepb.Code_BUSY, "too many concurrent ladder games: retry shortly")
		}
		defer s.leave(player)
		r, err := s.rung(ctx, player)
		if err != nil {
			return nil, err // skip the timing padding below, so that a caller that is not a bot frees its slot at once
		}
		defer func() { time.Sleep(beat - time.Since(began)%beat) }()
		return s.play(ctx, r, want)
	})
}

func (s *Service) enter(player game.PlayerID) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.playing[player] || len(s.playing) == maxPlaying {
		return false
	}
	s.playing[player] = true
	return true
}

func (s *Service) leave(player game.PlayerID) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.playing, player)
}

// rung returns a bot's ladder record. For a bot that has not played yet, it is at turn 0.
func (s *Service) rung(ctx context.Context, player game.PlayerID) (store.Rung, error) {
	if s.cfg.Game == nil {
		return store.Rung{}, game.Errorf(wirepb.Code_NOT_FOUND, "this cluster has no ladder")
	}
	r, err := s.cfg.Ladder.Rung(ctx, player)
	if !errors.Is(err, store.ErrNotFound) {
		return r, err
	}
	a, err := s.cfg.Account(ctx, player)
	if errors.Is(err, store.ErrNotFound) || err == nil && a.Owner == 0 {
		return r, game.Errorf(wirepb.Code_NOT_FOUND, "the ladder is for bots: log in with a bot account")
	}
	return store.Rung{Player: player}, err
}

func (s *Service) play(ctx context.Context, r store.Rung, want *wirepb.LadderPlayRequest) (*wirepb.LadderPlayReply, error) {
	line := &home.Line{Game: s.cfg.Game, Rules: s.rules}
	if r.Turn > 0 {
		hand, err := s.cfg.Game.Restore(r.Hand)
		if err != nil { // from a newer build, or damaged; without a new deal the bot would be stuck
			s.calls.Logger().Error("cannot resume a ladder hand; it does not count", "player", r.Player, "err", err)
		} else {
			line.Hand = hand
		}
	}
	if line.Hand == nil || want.Turn == r.Turn {
		if err := s.advance(ctx, &r, line, want.Move); err != nil {
			return nil, err
		}
		// Store before replying, or a bot could try two moves on two nodes.
		if err := s.cfg.Ladder.Climb(ctx, r); errors.Is(err, store.ErrReplaced) {
			return nil, game.Errorf(wirepb.Code_BUSY, "the prompt was answered from another session: request the state again")
		} else if err != nil {
			return nil, err
		}
	}
	return &wirepb.LadderPlayReply{
		Turn: r.Turn, Game: s.cfg.Game.Name(), Rules: s.rules, View: line.Hand.View(line.Seat), Prompt: line.Hand.Prompt(line.Seat).Payload, Own: message(r, ""),
	}, nil
}
