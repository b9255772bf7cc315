// Package enrollment gives certificates and keys to the processes that join with a token, and renews the certificates of gateways.
// Package pkg/cluster/enroll describes the protocol, and has the other side.
//
// Any node that holds the issuer answers a process (entrance.go). The coordinator's leader decides whether a token is good and a name is
// free (decide.go), and manages the tokens for operators (tokens.go).
package enrollment

import (
	"context"
	"log/slog"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/runtime/service"
	"teahouse/pkg/cluster/enroll"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
	"teahouse/pkg/wire/wirepb"
)

// databaseTimeout limits the database work of one call.
const databaseTimeout = 3 * time.Second

// Store keeps the tokens. gormstore.MarkStore documents the methods.
type Store interface {
	JoinTokens(context.Context) ([]gormstore.JoinToken, error)
	SaveJoinToken(context.Context, gormstore.JoinToken) error
	Uptime(ctx context.Context, from, to time.Time) (time.Duration, error)
}

// Cluster is this node's view of its cluster.
type Cluster interface {
	Level() uint32
	// Leads reports whether this node serves as the coordinator's leader, and AskLeader calls the node that does.
	Leads() bool
	AskLeader(ctx context.Context, method string, req, reply proto.Message) error
	// Holder returns the role of the member or linked gateway with this name, or "", and whether that process is running.
	Holder(name string) (role string, running bool)
	// Approved reports whether a node may join as far as admin admission goes. If not, it lists the node for an operator's approval.
	Approved(name, key string) bool
	IsRevoked(serial string) bool
	// Grant returns what a process of the role needs, apart from that which comes from the issuer.
	Grant(role string) (enroll.Grant, error)
	// Audit writes an entry to the audit log, and may block.
	Audit(store.Deed)
}

// Pool runs the calls that block. workers.Pool implements it.
type Pool interface {
	Answer(reply service.Reply, job func(service.Reply)) error
}

// Config holds the service's dependencies.
type Config struct {
	Issuer  *peer.Issuer // nil = this node answers no process and creates no token, but still decides as the leader
	Store   Store
	Cluster Cluster
	Pool    Pool
	Logger  *slog.Logger
}

// Service is safe for concurrent use.
type Service struct {
	cfg      Config
	attempts attempts
	names    reservations
}

// New returns the service.
func New(cfg Config) *Service { return &Service{cfg: cfg} }

// Methods returns the handlers of the coordinator's leader.
func (s *Service) Methods() service.Methods {
	return service.Methods{
		link.MethodEnroll: service.Typed(func(c service.Call[linkpb.Enroll]) {
			s.atLeader(c.Reply, func(ctx context.Context) *linkpb.Response { return service.OK(s.decide(ctx, c.Body)) })
		}),
		link.MethodJoinTokens: service.Typed(func(c service.Call[linkpb.JoinTokens]) {
			s.atLeader(c.Reply, func(ctx context.Context) *linkpb.Response { return s.manageTokens(ctx, c.Body) })
		}),
	}
}

// atLeader answers with the result of a function that uses the database.
func (s *Service) atLeader(reply service.Reply, run func(context.Context) *linkpb.Response) {
	if !s.cfg.Cluster.Leads() {
		reply(&linkpb.Response{Code: wirepb.Code_NOT_LEADER})
		return
	}
	err := s.cfg.Pool.Answer(reply, func(reply service.Reply) {
		ctx, cancel := context.WithTimeout(context.Background(), databaseTimeout)
		defer cancel()
		reply(run(ctx))
	})
	if err != nil {
		reply(service.Refuse(wirepb.Code_BUSY, "too many lookups in progress: retry shortly"))
	}
}
