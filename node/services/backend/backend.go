package backend

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"slices"
	"sync"
	"time"

	"teahouse/node/app"
	"teahouse/node/runtime/home"
	"teahouse/node/services/idp"
	"teahouse/node/services/inventory"
	"teahouse/node/services/login"
	"teahouse/node/services/webhook"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// maxIdle is how long an unused connection to the backend is kept. A call that is sent just as the backend closes an idle connection
// fails and cannot be retried safely, so the node closes first. Common servers wait only 2 to 5 seconds.
const maxIdle = time.Second

// Node is what the service needs from its node. RPCs is optional, and so are Owns and CallShard, without which no table can be read.
type Node struct {
	Users   store.ExternalLogins
	Outbox  store.Webhooks
	History store.History
	RPCs    app.Handlers
	// Inventories serves a backend's calls about inventories. Optional.
	Inventories *inventory.Service
	// Leads reports whether this node leads the coordinator.
	Leads func() bool
	// Backlog returns the cluster's limit of pending webhook events, to which Config.WebhookBacklog contributes.
	Backlog func(context.Context) (int, error)
	// OpenTable seats players at a new or open table. This function and the next four are methods of coordinator.Coordinator.
	OpenTable func(ctx context.Context, m *linkpb.OpenTable, players []uint64) (*linkpb.OpenTableReply, error)
	// RemovePlayer removes a player from a backend's open table. Optional.
	RemovePlayer func(ctx context.Context, owner string, table game.TableID, player game.PlayerID) (bool, error)
	// Owns reports whether a backend has created a table, and whether the table still has players.
	Owns func(owner string, table game.TableID) (owns, running bool)
	// MatchTable returns the current table of an open correspondence match. Optional.
	MatchTable func(id game.TableID) (table game.TableID, open bool)
	// Searching reports whether a restored cluster is still looking for correspondence matches in its database. Optional.
	Searching func() bool
	// CallShard sends a request to a shard's leader until it has a definite answer.
	CallShard func(context.Context, game.GroupID, *linkpb.Request) (*linkpb.Response, error)
	Logger    *slog.Logger
}

// Service is safe for concurrent use.
type Service struct {
	cfg       Config
	node      Node
	client    *http.Client
	admin     *home.Calls
	rpcs      *rpcs
	providers []provider
	secrets   *webhook.Secrets // nil = nothing is signed
	sender    *webhook.Sender  // nil = no webhooks
}

// New creates the service, and contacts no server. It must run before the node settles a hand, because it enables the webhook outbox.
func New(cfg Config, node Node) (s *Service, err error) {
	if err := cmp.Or(cfg.Validate(), cfg.CheckSecrets()); err != nil {
		return nil, err
	}
	transport := http.DefaultTransport.(*http.Transport).Clone()
	transport.MaxIdleConnsPerHost, transport.MaxResponseHeaderBytes = 64, 64<<10
	transport.IdleConnTimeout = maxIdle
	s = &Service{cfg: cfg.withDefaults(), node: node, client: &http.Client{
		Transport: transport,
		// Do not follow redirects: only the operator chooses where requests go.
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}}
	if s.admin, err = home.New(home.Config{Pool: make(slots, maxAdminCalls), Timeout: adminWithin, Logger: node.Logger}); err != nil {
		return nil, err
	}
	if err := s.addProviders(); err != nil {
		return nil, err
	}
	if cfg.SecretFile != "" {
		if s.secrets, err = webhook.LoadSecrets(cfg.SecretFile, node.Logger); err != nil {
			return nil, fmt.Errorf("--backend-secret-file: %w", err)
		}
	}
	if s.rpcs, err = newRPCs(s); err != nil {
		return nil, err
	}
	if cfg.WebhookURL != "" {
		node.Outbox.EnableWebhooks()
		s.sender = webhook.NewSender(webhook.Config{
			Outbox: node.Outbox, Endpoint: s.endpoint(cfg.WebhookURL), Subjects: s.subjects, Leads: node.Leads, Backlog: node.Backlog, Logger: node.Logger,
		})
	}
	return s, nil
}

func (s *Service) endpoint(url string) webhook.Endpoint {
	return webhook.Endpoint{URL: url, Secrets: s.secrets, Client: s.client}
}

// Handlers returns the service's handlers, by method name.
func (s *Service) Handlers() map[string]login.Handler {
	return map[string]login.Handler{
		wire.MethodApp:             func(_ string, req *linkpb.Request, reply func(*linkpb.Response)) { s.rpcs.handle(req, reply) },
		wirepb.MethodAuthAuthorize: flowCall(s, (*idp.Provider).Authorize),
		wirepb.MethodAuthExchange:  flowCall(s, (*idp.Provider).Exchange),
		link.MethodOpen:            adminCall(s, s.openTable),
		link.MethodReadTable:       adminCall(s, s.readTable),
		link.MethodRemovePlayer:    adminCall(s, s.removePlayer),
		link.MethodReadInventory:   adminCall(s, s.readInventory),
		link.MethodWriteInventory:  adminCall(s, s.writeInventory),
		link.MethodWebhooks:        adminCall(s, s.webhooks),
		link.MethodRedeliver:       adminCall(s, s.redeliver),
	}
}

// Run refreshes keys and delivers webhooks until ctx ends.
func (s *Service) Run(ctx context.Context) error {
	defer s.client.CloseIdleConnections()
	var running sync.WaitGroup
	for _, p := range s.providers {
		running.Go(func() { p.Run(ctx) })
	}
	if s.secrets != nil {
		running.Go(func() { s.secrets.Run(ctx) })
	}
	if s.sender != nil {
		running.Go(func() { s.sender.Run(ctx) })
	} else {
		running.Go(func() { s.expireResults(ctx) })
	}
	running.Wait()
	<-ctx.Done()
	return nil
}

// Stats describes the service on one node since its start.
type Stats struct {
	ProviderDown bool          `json:"provider_down" help:"1 if the last attempt to fetch an OIDC provider's keys failed."`
	AppCalls     uint64        `json:"app_calls" help:"Custom RPCs passed to a handler or to --app-url."`
	AppFailures  uint64        `json:"app_failures" help:"Custom RPCs that timed out, panicked or failed, not counting refusals by their handler."`
	Webhooks     webhook.Stats `json:"webhooks"`
}

// Stats may be called at any time.
func (s *Service) Stats() Stats {
	out := Stats{AppCalls: s.rpcs.calls.Load(), AppFailures: s.rpcs.failures.Load()}
	out.ProviderDown = slices.ContainsFunc(s.providers, func(p provider) bool { return !p.Reachable() })
	if s.sender != nil {
		out.Webhooks = s.sender.Stats()
	}
	return out
}

// slots runs a limited number of tasks at once and queues none, so slow calls take no worker from players.
type slots chan struct{}

func (s slots) Submit(task func()) error {
	select {
	case s <- struct{}{}:
	default:
		return errors.New("backend: too many calls in flight")
	}
	go func() { // the goroutine ends at the task's timeout at the latest
		defer func() { <-s }()
		task()
	}()
	return nil
}
