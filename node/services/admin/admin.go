// Package admin handles the operator's methods for players, stored data and diagnostics, and keeps the audit log. The methods that
// change nodes and shards are in node/membership. It needs no cluster: node/host supplies everything through Config.
package admin

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/state"
	"teahouse/node/runtime/home"
	"teahouse/node/runtime/service"
	"teahouse/node/runtime/workers"
	"teahouse/node/storage/retention"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/process/bundle"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// queryTimeout bounds the database work of one call. A database that is down must not keep a node from being drained.
const queryTimeout = 2 * time.Second

// sanctionTimeout replaces it for calls that need several transactions, and so many round trips. An operator's client waits 5 s.
const sanctionTimeout = 4 * time.Second

// Config holds the handlers' dependencies.
type Config struct {
	Cluster, Node   string
	Leads           func() bool   // whether this node serves as the coordinator's leader
	Lookups, Writes *workers.Pool // Lookups runs queries, and Writes stores audit entries
	Log             AuditLog
	Spool           string // directory of the audit entries that wait for the database
	Accounts        Accounts
	Moderation      Moderation
	Enforcement     Enforcement
	Replay          service.Handler // answers like archive.events, with every seat
	Mute            func(ctx context.Context, player game.PlayerID, until time.Time) error
	EndLogins       func(*linkpb.Request, service.Reply)       // passes cluster.ban to the coordinator
	RevokeIDTokens  func(context.Context, game.PlayerID) error // optional
	DeleteAccount   func(context.Context, game.PlayerID) error
	Announce        func(context.Context, store.Announcement) (store.Announcement, error)
	RebuildBoards   func() // nil = there are no leaderboards
	Queues          Queues
	CompleteMode    func(*state.Mode) error // fills in a mode from its game
	Shards          Shards
	Clocks          Clocks
	Retention       *retention.Keeper
	Report          func() bundle.Process
	Root            *slog.Logger // the process's logger, whose level cluster.verbose changes
	Logger          *slog.Logger
}

// Service is safe for concurrent use.
type Service struct {
	cfg  Config
	bans sync.Mutex // held while a ban changes, so that the database and the coordinator agree
	// renaming is read-locked until an account has lost its withdrawn name, under which it could post messages that a cleanup misses.
	renaming sync.RWMutex

	frequent *home.Batcher[pendingEntry] // audit entries of frequent methods
	spool    spool
}

// New returns the service.
func New(cfg Config) *Service {
	s := &Service{cfg: cfg, spool: spool{dir: cfg.Spool}}
	s.frequent = &home.Batcher[pendingEntry]{Pool: cfg.Writes, Handle: s.storeBatch, MaxBatch: maxPendingEntries, MaxQueued: maxPendingEntries, Logger: cfg.Logger}
	s.cfg.EndLogins = s.withIDTokens(cfg.EndLogins)
	return s
}

// Methods returns the handlers.
func (s *Service) Methods() service.Methods {
	return service.Methods{
		link.MethodAudit:       s.atLeader(service.Typed(s.audit)),
		link.MethodBan:         s.atLeader(service.Typed(s.ban)),
		link.MethodAnnounce:    s.atLeader(service.Typed(s.announce)),
		link.MethodBoards:      s.atLeader(service.Typed(s.rebuildBoards)),
		link.MethodOld:         s.atLeader(service.Typed(s.retention)),
		link.MethodQueues:      s.atLeader(service.Typed(s.setQueues)),
		link.MethodGames:       s.atLeader(service.Typed(s.listGames)),
		link.MethodMatchClocks: s.atLeader(service.Typed(s.matchClocks)),
		link.MethodEndTable:    s.atLeader(service.Typed(s.endTable)),
		link.MethodCancelTable: s.atLeader(service.Typed(s.cancelTable)),
		link.MethodCollect:     service.Typed(s.collect),
		link.MethodVerbose:     service.Typed(s.verbose),

		link.MethodSearch:     s.atLeader(service.Typed(s.search)),
		link.MethodPlayer:     s.atLeader(service.Typed(s.showPlayer)),
		link.MethodReports:    s.atLeader(service.Typed(s.listReports)),
		link.MethodResolve:    s.atLeader(service.Typed(s.resolveReport)),
		link.MethodClips:      s.atLeader(service.Typed(s.listClips)),
		link.MethodRemoveClip: s.atLeader(service.Typed(s.removeClip)),

		link.MethodMessages:           s.atLeader(service.Typed(s.listMessages)),
		link.MethodRemoveMessages:     s.atLeader(service.Typed(s.removeMessages)),
		link.MethodDeleteAccount:      s.atLeader(service.Typed(s.deleteAccount)),
		link.MethodRemoveName:         s.atLeader(service.Typed(s.removeName)),
		link.MethodAnnouncements:      s.atLeader(service.Typed(s.listAnnouncements)),
		link.MethodRemoveAnnouncement: s.atLeader(service.Typed(s.removeAnnouncement)),
		link.MethodPublicChat:         s.atLeader(service.Typed(s.publicChat)),
		link.MethodEvidence:           s.atLeader(service.Typed(s.evidence)),
	}
}

// atLeader wraps a handler so that it answers NOT_LEADER unless this node leads the coordinator.
func (s *Service) atLeader(handle service.Handler) service.Handler {
	return func(from string, req *linkpb.Request, reply service.Reply) {
		if !s.cfg.Leads() {
			reply(&linkpb.Response{Code: wirepb.Code_NOT_LEADER})
			return
		}
		handle(from, req, reply)
	}
}

// query answers with the result of a blocking function. The operator sees a *game.Error; any other error goes to the log.
func (s *Service) query(reply service.Reply, run func(context.Context) (proto.Message, error)) {
	s.queryWithin(queryTimeout, reply, run)
}

func (s *Service) queryWithin(timeout time.Duration, reply service.Reply, run func(context.Context) (proto.Message, error)) {
	s.work(timeout, reply, func(ctx context.Context, reply service.Reply) { reply(s.response(run(ctx))) })
}

func (s *Service) work(timeout time.Duration, reply service.Reply, job func(context.Context, service.Reply)) {
	err := s.cfg.Lookups.Answer(reply, func(reply service.Reply) {
		ctx, cancel := context.WithTimeout(context.Background(), timeout)
		defer cancel()
		job(ctx, reply)
	})
	if err != nil {
		reply(service.Refuse(wirepb.Code_BUSY, "too many lookups in progress: retry shortly"))
	}
}

func (s *Service) response(out proto.Message, err error) *linkpb.Response {
	if refused, ok := errors.AsType[*game.Error](err); ok {
		return &linkpb.Response{Code: refused.Code, Detail: refused.Detail}
	}
	if err != nil {
		s.cfg.Logger.Warn("an operator's request failed in the database", "error", err)
		return service.Refuse(wirepb.Code_UNAVAILABLE, "the database is unavailable")
	}
	return service.OK(out)
}
