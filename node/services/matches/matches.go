// Package matches is the players' side of correspondence matches: it answers match.list, match.result, match.seen and match.talk
// on a player's home node, stores the chat of matches, and delivers the shards' notices.
//
//	s, err := matches.New(matches.Config{Results: db.Matches, History: db.History, Pool: pool, Call: call, …})
//	dispatch.Handle("match.list", s.List)
//
// It keeps only rate limits, and its store cannot read a checkpoint. node/host wires it.
//
// match.list asks the coordinator for the player's tables, their shards' leaders for the turns, and the
// database for unseen results. It writes no log entry.
package matches

import (
	"cmp"
	"context"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"time"

	"golang.org/x/time/rate"
	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/state"
	"teahouse/node/runtime/home"
	"teahouse/node/runtime/memo"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

const (
	// maxResults bounds the finished matches in a list.
	maxResults = 100
	// stepWithin bounds the wait for the coordinator, then for the shards, then for the database.
	stepWithin = time.Second
)

// Store has the chat of matches, the players that have left them, and all their results; see gormstore.MatchStore.
type Store interface {
	PastMatches(ctx context.Context, player game.PlayerID, before game.TableID, limit int) ([]store.MatchResult, error)
	PastMatch(context.Context, game.PlayerID, game.TableID) (store.MatchResult, error)
	SayInMatch(context.Context, store.MatchLine) (said store.Line, told []game.PlayerID, err error)
	ReadMatchLines(ctx context.Context, player game.PlayerID, match game.TableID, after uint64, limit int) ([]store.Line, error)
	UnreadInMatches(context.Context, game.PlayerID, []game.TableID) (map[game.TableID]uint32, error)
	MatchPlayers(context.Context, game.TableID) ([]*wirepb.Person, error)
	LeftMatches(ctx context.Context, player game.PlayerID, limit int) (map[game.TableID]wirepb.Out, error)
}

// Config describes a Service. All fields are required, but the list of open matches works without Store and Chat.
type Config struct {
	Results store.MatchResults
	Store   Store
	History store.History
	Chat    Chat
	Pool    home.Pool
	// Call asks the leader of a group, and retries until ctx ends.
	Call func(ctx context.Context, group game.GroupID, method string, req, reply proto.Message) error
	// Online returns the connected ones among players, and Tell sends a notice to them.
	Online func(ctx context.Context, players []game.PlayerID) map[game.PlayerID]linkpb.Doing
	Tell   func(ctx context.Context, players []game.PlayerID, n *wirepb.Notice) []game.PlayerID
	Logger *slog.Logger
}

// Service answers players' calls about correspondence matches. It is safe for concurrent use.
type Service struct {
	cfg      Config
	calls    *home.Calls
	notices  home.Batcher[notice]
	speakers *memo.Cache[speaker, *rate.Limiter]
}

// New validates cfg and returns the service.
func New(cfg Config) (*Service, error) {
	calls, err := home.New(home.Config{Pool: cfg.Pool, Logger: cfg.Logger})
	if err != nil {
		return nil, fmt.Errorf("matches: %w", err)
	}
	s := &Service{cfg: cfg, calls: calls, speakers: memo.New(memo.Options[speaker, *rate.Limiter]{MaximumSize: maxSpeakers})}
	s.notices = home.Batcher[notice]{Pool: cfg.Pool, Handle: s.deliver, MaxBatch: noticesAtOnce, MaxQueued: maxNotices, Logger: calls.Logger()}
	return s, nil
}

// List answers match.list. It reads the database last: a match that ends meanwhile is there before the coordinator drops it.
func (s *Service) List(_ string, req *linkpb.Request, reply func(*linkpb.Response)) {
	var want wirepb.MatchListRequest
	s.calls.Answer(req, &want, reply, func(ctx context.Context) (proto.Message, error) {
		player := game.PlayerID(req.GetPlayer())
		if want.GetFinished() {
			return s.listFinished(ctx, player, game.TableID(want.GetBefore()))
		}
		var bound linkpb.PlayerMatchesReply
		if err := s.call(ctx, game.Coordinator, link.MethodPlayerMatches, &linkpb.PlayerMatches{Player: uint64(player)}, &bound); err != nil {
			return nil, game.Errorf(wirepb.Code_UNAVAILABLE, "the coordinator did not answer")
		}
		open := s.rereadMoved(ctx, player, s.readOpen(ctx, player, bound.GetMatches()))
		left, results, err := s.readStored(ctx, player)
		if err != nil {
			s.calls.Logger().Debug("listing matches without results", "player", player, "error", err)
		}
		open = slices.DeleteFunc(open, func(m *wirepb.Match) bool {
			return slices.ContainsFunc(results, func(r *wirepb.Match) bool { return r.GetId() == m.GetId() })
		})
		all := slices.Concat(open, s.readLeft(ctx, player, left, slices.Concat(open, results)), results)
		if err == nil {
			s.markUnread(ctx, player, all)
		}
		return &wirepb.MatchListReply{
			Matches: all, Tickets: bound.GetTickets(), Challenges: bound.GetChallenges(), EndedChallenges: bound.GetEndedChallenges(),
			ResultsUnavailable: err != nil, RestoredUnixMs: s.restoredTo(player),
		}, nil
	})
}

// restoredTo returns the Unix time, in ms, to which a recent restore has rolled the cluster's data back. It returns 0 if there was no
// such restore, or if the player was created after it.
func (s *Service) restoredTo(player game.PlayerID) int64 {
	if r, recent := s.cfg.History.Restores().Recent(time.Now()); recent && state.CreatedBefore(player, r.Generation) {
		return r.To.UnixMilli()
	}
	return 0
}

func (s *Service) call(ctx context.Context, group game.GroupID, method string, req, reply proto.Message) error {
	ctx, cancel := context.WithTimeout(ctx, stepWithin)
	defer cancel()
	return s.cfg.Call(ctx, group, method, req, reply)
}

// readOpen asks all shards at once about a player's matches, and sorts them.
func (s *Service) readOpen(ctx context.Context, player game.PlayerID, bound []*wirepb.Match) []*wirepb.Match {
	byID := make(map[uint64]*wirepb.Match)
	tables := make(map[game.GroupID][]uint64)
	for _, m := range bound {
		byID[m.GetId()] = &wirepb.Match{Id: m.GetId(), Table: m.GetTable(), State: wirepb.Match_UNREACHABLE}
		if shard := game.TableID(m.GetTable()).Shard(); m.GetTable() != 0 {
			tables[shard] = append(tables[shard], m.GetTable())
		}
	}
	var mu sync.Mutex
	var asking sync.WaitGroup
	for shard, ids := range tables {
		asking.Go(func() {
			var read linkpb.ReadMatchesReply
			if s.call(ctx, shard, link.MethodReadMatches, &linkpb.ReadMatches{Player: uint64(player), Tables: ids}, &read) != nil {
				return
			}
			mu.Lock()
			defer mu.Unlock()
			for _, m := range read.GetMatches() {
				byID[m.GetId()] = m
			}
		})
	}
	asking.Wait()
	return slices.SortedFunc(maps.Values(byID), byUrgency)
}

// rereadMoved completes a list in which a match is unreachable because a transfer has taken it since the coordinator's answer.
func (s *Service) rereadMoved(ctx context.Context, player game.PlayerID, open []*wirepb.Match) []*wirepb.Match {
	missing := make(map[uint64]uint64) // match id → table id
	for _, m := range open {
		if m.GetState() == wirepb.Match_UNREACHABLE && m.GetTable() != 0 {
			missing[m.GetId()] = m.GetTable()
		}
	}
	var bound linkpb.PlayerMatchesReply
	if len(missing) == 0 || s.call(ctx, game.Coordinator, link.MethodPlayerMatches, &linkpb.PlayerMatches{Player: uint64(player)}, &bound) != nil {
		return open
	}
	stayed := func(m *wirepb.Match) bool { return missing[m.GetId()] == 0 || missing[m.GetId()] == m.GetTable() }
	for _, moved := range s.readOpen(ctx, player, slices.DeleteFunc(bound.Matches, stayed)) {
		open[slices.IndexFunc(open, func(m *wirepb.Match) bool { return m.GetId() == moved.GetId() })] = moved
	}
	slices.SortFunc(open, byUrgency)
	return open
}

// byUrgency puts the player's own turns first, and each group in the order of its deadlines.
func byUrgency(a, b *wirepb.Match) int {
	if a.GetYourTurn() != b.GetYourTurn() {
		if a.GetYourTurn() {
			return -1
		}
		return 1
	}
	// Subtracting 1 wraps a missing deadline (0) around, so that it sorts last.
	return cmp.Or(cmp.Compare(uint64(a.GetDeadlineUnixMs()-1), uint64(b.GetDeadlineUnixMs()-1)), cmp.Compare(a.GetId(), b.GetId()))
}

// readStored returns the running matches that the player is out of, and the player's unseen results. A match that finishes meanwhile
// is in both.
func (s *Service) readStored(ctx context.Context, player game.PlayerID) (left map[game.TableID]wirepb.Out, results []*wirepb.Match, err error) {
	ctx, cancel := context.WithTimeout(ctx, stepWithin)
	defer cancel()
	if s.cfg.Store != nil {
		if left, err = s.cfg.Store.LeftMatches(ctx, player, maxLeft); err != nil {
			return nil, nil, err
		}
	}
	unseen, err := s.cfg.Results.UnseenMatches(ctx, player, maxResults)
	if err != nil {
		return left, nil, err
	}
	results, err = summariesOf(unseen, player)
	return left, results, err
}
