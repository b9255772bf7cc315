// Package rank shows leaderboards to players (board.show), and keeps them up to date.
//
//	s, err := rank.New(rank.Config{Standings: store, Boards: redis, Pool: pool, Leads: leads, Logger: log})
//	dispatch.Handle("board.show", s.Show)
//	err = s.Keeper.Run(ctx) // on every node; only the coordinator's leader does the work
//
// The database has the players' standings, written by the transaction that settles a hand. The leaderboards are only a sorted index,
// which play never reads. So without Redis, players still play, are rated and see their own standing, and only board.show answers
// UNAVAILABLE. When Redis returns, the changes are written, or everything if it has lost data. Without the database, leaderboards are
// served as they are, without names.
//
// The keeper also compares both sides continuously (see audit.go), so the boards converge after either side loses data or goes
// back in time.
//
// The package reaches Redis and the database only through interfaces. node/host wires it.
package rank

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"sync/atomic"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/runtime/home"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// Bounds of a BoardRequest.
const (
	defaultLines = 20
	maxLines     = 100
	maxAround    = 49
)

// amongFriends is the value of BoardRequest.among that restricts a board to the player and the player's friends.
const amongFriends = "friends"

type Config struct {
	Standings store.Standings // required
	Boards    store.Boards    // nil = there are none
	// Friends returns a player's friendships. Default: none.
	Friends func(context.Context, game.PlayerID) ([]store.Friendship, error)
	Pool    home.Pool // required; used for nothing else, so that a hanging Redis delays no other service
	// Leads reports whether this node leads the coordinator, and in which term. Required.
	Leads    func() (term uint64, leading bool)
	TimeZone *time.Location   // in which weeks and months begin; nil = UTC
	Days     func() int       // retention of the daily gains in Standings, which limits the closed weeks and months; 0 or nil = forever
	Timeout  time.Duration    // limit for one call; default 2 s
	Now      func() time.Time // default time.Now
	Logger   *slog.Logger     // default none
}

// Stats counts since the start of the process.
type Stats struct {
	Shown    uint64 `json:"shown"`
	Busy     uint64 `json:"busy"` // requests refused because the pool was full
	Failed   uint64 `json:"failed"`
	Written  uint64 `json:"written"` // standings that this node has put onto boards
	Repaired uint64 `json:"repaired" metric:"counter" help:"Players whose leaderboard entries differed from the database and were corrected."`
}

// Service is safe for concurrent use.
type Service struct {
	Keeper *Keeper // nil without boards

	cfg                 Config
	calls               *home.Calls
	shown, busy, failed atomic.Uint64
}

// New validates cfg and returns a Service.
func New(cfg Config) (*Service, error) {
	if cfg.Standings == nil || cfg.Pool == nil || cfg.Leads == nil {
		return nil, errors.New("rank: standings, pool and leads are required")
	}
	if cfg.Friends == nil {
		cfg.Friends = func(context.Context, game.PlayerID) ([]store.Friendship, error) { return nil, nil }
	}
	if cfg.Timeout == 0 {
		cfg.Timeout = 2 * time.Second
	}
	if cfg.Now == nil {
		cfg.Now = time.Now
	}
	if cfg.Logger == nil {
		cfg.Logger = slog.New(slog.DiscardHandler)
	}
	if cfg.Days == nil {
		cfg.Days = func() int { return 0 }
	}
	s := &Service{cfg: cfg}
	var err error
	if s.calls, err = home.New(home.Config{Pool: counted{s}, Timeout: cfg.Timeout, Logger: cfg.Logger}); err != nil {
		return nil, fmt.Errorf("rank: %w", err)
	}
	if cfg.Boards != nil {
		s.Keeper = &Keeper{standings: cfg.Standings, boards: cfg.Boards, leads: cfg.Leads, kept: s.kept, now: func() time.Time { return store.DayClock(cfg.Now(), cfg.TimeZone) }, log: cfg.Logger}
	}
	return s, nil
}

func (s *Service) kept() seasons { return seasonsWithin(s.cfg.Days()) }

// counted wraps the pool, and counts the tasks that it refuses.
type counted struct{ s *Service }

func (c counted) Submit(task func()) error {
	err := c.s.cfg.Pool.Submit(task)
	if err != nil {
		c.s.busy.Add(1)
	}
	return err
}

// Stats returns the counters.
func (s *Service) Stats() Stats {
	all := Stats{Shown: s.shown.Load(), Busy: s.busy.Load(), Failed: s.failed.Load()}
	if s.Keeper != nil {
		all.Written, all.Repaired = s.Keeper.written.Load(), s.Keeper.repaired.Load()
	}
	return all
}

// Show answers board.show.
func (s *Service) Show(_ string, req *linkpb.Request, reply func(*linkpb.Response)) {
	want := new(wirepb.BoardRequest)
	s.calls.Answer(req, want, reply, func(ctx context.Context) (proto.Message, error) {
		if want.Limit > maxLines || want.Around > maxAround {
			return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "limit must be at most %d, and around at most %d", maxLines, maxAround)
		}
		if want.Among != "" && want.Among != amongFriends {
			return nil, game.Errorf(wirepb.Code_BAD_REQUEST, `among must be empty or "friends"`)
		}
		board, earlier, known := s.kept().shown(want.Board, int(min(want.Before, maxSeasons+1)), store.DayClock(s.cfg.Now(), s.cfg.TimeZone))
		if !known {
			return nil, game.Errorf(wirepb.Code_NOT_FOUND, "unknown leaderboard or period; the leaderboards are rating, points, week, month, last-week and last-month; %d closed weeks and %d months are kept", s.kept().weeks, s.kept().months)
		}
		if s.cfg.Boards == nil {
			return nil, game.Errorf(wirepb.Code_UNAVAILABLE, "leaderboards are disabled on this server")
		}
		answer, err := s.page(ctx, want, boardName(board.name, want.Mode), game.PlayerID(req.Player))
		if err != nil {
			return nil, err
		}
		if board.end != 0 {
			answer.Earlier, answer.FirstDay = uint32(earlier), uint32(board.from)
			until, zone := startOf(board.end), s.cfg.TimeZone
			if zone == nil {
				zone = time.UTC
			}
			answer.UntilUnixMs = time.Date(until.Year(), until.Month(), until.Day(), 0, 0, 0, 0, zone).UnixMilli()
		}
		s.shown.Add(1)
		return answer, nil
	})
}

// friends returns the places of a player and of the player's friends.
func (s *Service) friends(ctx context.Context, board string, player game.PlayerID) ([]store.Place, error) {
	all, err := s.cfg.Friends(ctx, player)
	if err != nil {
		return nil, err
	}
	players := []game.PlayerID{player}
	for _, f := range all {
		if f.State == store.Friends {
			players = append(players, f.Player)
		}
	}
	return s.cfg.Boards.Among(ctx, board, players)
}

func (s *Service) page(ctx context.Context, want *wirepb.BoardRequest, board string, player game.PlayerID) (*wirepb.BoardReply, error) {
	limit := int64(want.Limit)
	if limit == 0 {
		limit = defaultLines
	}
	page, err := s.cfg.Boards.Page(ctx, board, player, int64(max(want.From, 1)), limit, int64(want.Around))
	if err == nil && want.Among != "" {
		page.Places, err = s.friends(ctx, board, player)
	}
	if err != nil {
		s.failed.Add(1)
		s.cfg.Logger.Warn("cannot read a leaderboard", "error", err)
		return nil, game.Errorf(wirepb.Code_UNAVAILABLE, "leaderboards are temporarily unavailable; try again later")
	}
	answer := &wirepb.BoardReply{Players: uint64(page.Players), Partial: !parseMark(page.Mark).whole}
	for _, name := range page.Boards {
		if mode := modeOf(name); mode != "" && !slices.Contains(answer.Modes, mode) {
			answer.Modes = append(answer.Modes, mode)
		}
	}
	slices.Sort(answer.Modes)
	if want.Mode != "" && !answer.Partial && !slices.Contains(answer.Modes, want.Mode) { // a rebuild may not have reached the mode yet
		return nil, game.Errorf(wirepb.Code_NOT_FOUND, "no leaderboard exists for this mode yet")
	}
	ids := []game.PlayerID{player}
	for _, p := range page.Places {
		ids = append(ids, p.Player)
	}
	names, err := s.cfg.Standings.Names(ctx, ids)
	if err != nil {
		s.cfg.Logger.Warn("cannot read player names; serving a leaderboard without them", "error", err)
	}
	line := func(p store.Place) *wirepb.BoardLine {
		return &wirepb.BoardLine{Place: uint64(p.Number), Player: uint64(p.Player), Name: names[p.Player], Value: p.Value}
	}
	for _, p := range page.Places {
		answer.Lines = append(answer.Lines, line(p))
	}
	if page.Own.Number > 0 {
		answer.Own = line(page.Own)
	}
	return answer, nil
}
