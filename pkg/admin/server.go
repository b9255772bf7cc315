package admin

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"slices"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/admin/health"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/process/status"
)

// Cluster performs the operator's requests. operator.Links implements it and documents the methods.
type Cluster interface {
	Nodes(ctx context.Context, change *linkpb.Nodes) (operator.Nodes, error)
	Check(ctx context.Context, node string) (operator.Check, error)
	Level(ctx context.Context, raise uint32, without []string, dryRun bool) (operator.Level, error)
	Queues(ctx context.Context, file []byte, dryRun bool) ([]byte, error)
	Ban(ctx context.Context, player game.PlayerID, what linkpb.Ban_What) (code string, err error)
	BanFor(ctx context.Context, player game.PlayerID, lasts time.Duration) (resigned, kept int, err error)
	Mute(ctx context.Context, player game.PlayerID, lasts time.Duration) error
	Announce(ctx context.Context, what *linkpb.Announcement) (id uint64, err error)
	Rebuild(ctx context.Context) error
	Why(ctx context.Context, player game.PlayerID) (operator.Whereabouts, error)
	Bundle(ctx context.Context, w io.Writer) error
	Audit(ctx context.Context, before uint64, limit int) ([]operator.Deed, error)
	Retention(ctx context.Context, due bool) (operator.Retention, error)
	Maintenance(ctx context.Context, p operator.Works) (operator.Maintenance, error)
	Place(ctx context.Context, p operator.Placement) (operator.Placed, error)
	Revoke(ctx context.Context, serial string, until time.Time) error
	LogLevels(ctx context.Context, w operator.Verbosity) ([]operator.LogLevel, error)
	Objects(*http.Request) (*http.Response, error)
	Health(ctx context.Context) (health.Result, error)
	// Ask calls a cluster method by name. Client reaches only the methods that link.Method publishes.
	Ask(ctx context.Context, method string, req, reply proto.Message) error
	Backend
}

// Config is what a Server needs.
type Config struct {
	Listen string // host:port
	// Listener, if set, is used instead of Listen, for a socket inherited from another process.
	Listener net.Listener
	// TokenFile holds one token per operator; see tokens. Required.
	TokenFile string
	// Names are the allowed Host names, besides localhost and IP addresses.
	Names   []string
	Cluster Cluster
	// Restart hot-restarts this gateway and returns the new process ID.
	Restart func(context.Context) (pid int, err error)
	// Also registers more routes under Prefix, behind the same authentication. May be nil.
	Also func(*http.ServeMux)
	// Page serves the browser UI beside the API. It is served without authentication, even through a link from another site,
	// so it must hold no secrets. Other sites cannot embed it. May be nil.
	Page   http.Handler
	Logger *slog.Logger
}

// Server serves the operator API.
type Server struct {
	cfg  Config
	ln   net.Listener
	port status.Port
}

// New opens the port.
func New(ctx context.Context, cfg Config) (*Server, error) {
	if cfg.TokenFile == "" {
		return nil, errors.New("admin: the admin port requires a token: set --admin-token-file FILE")
	}
	if _, err := tokens(cfg.TokenFile); err != nil {
		return nil, err
	}
	ln := cfg.Listener
	if ln == nil {
		var err error
		if ln, err = new(net.ListenConfig).Listen(ctx, "tcp", cfg.Listen); err != nil {
			return nil, fmt.Errorf("admin: %w", err)
		}
	}
	return &Server{cfg: cfg, ln: ln}, nil
}

// Listener returns the listener, to hand over in a hot restart.
func (s *Server) Listener() net.Listener { return s.ln }

// Addr is the bound address.
func (s *Server) Addr() string { return s.ln.Addr().String() }

// Stats returns the port's counters.
func (s *Server) Stats() status.Stats { return s.port.Stats() }

// Close closes the port if Run has not done so.
func (s *Server) Close() error {
	if err := s.ln.Close(); !errors.Is(err, net.ErrClosed) {
		return err
	}
	return nil
}

// Run serves until ctx is done, then closes the port.
func (s *Server) Run(ctx context.Context) error {
	mux := s.routes()
	return s.port.Serve(ctx, s.ln, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		h := w.Header()
		h.Set("Cache-Control", "no-store")
		h.Set("X-Content-Type-Options", "nosniff")
		h.Set("Cross-Origin-Resource-Policy", "same-origin")
		if s.cfg.Page != nil && !strings.HasPrefix(r.URL.Path, "/admin/") && s.isName(r.Host) {
			h.Set("Content-Security-Policy", "default-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; object-src 'none'; media-src blob:")
			h.Set("Referrer-Policy", "no-referrer")
			s.port.Stranger(r.Context())
			s.cfg.Page.ServeHTTP(w, r)
			return
		}
		who, p := s.admit(r)
		if p.Status != 0 {
			s.port.Stranger(r.Context())
			s.port.Refused()
			if p.Status == http.StatusUnauthorized {
				h.Set("WWW-Authenticate", "Bearer")
			}
			p.write(w)
			return
		}
		if who.scope != "" {
			h.Set(scopeHeader, strings.TrimPrefix(who.scope, "scope="))
		}
		ctx := operator.WithTokenName(operator.As(r.Context(), who.name), who.tokenName)
		ctx = context.WithValue(ctx, admitKey{}, s)
		r = r.WithContext(operator.AsOwner(ctx, who.backend))
		if strings.HasPrefix(r.URL.Path, forObjects+"/") {
			s.objects(w, r)
			return
		}
		if strings.HasPrefix(r.URL.Path, forClips) {
			s.clip(w, r)
			return
		}
		http.NewResponseController(w).SetWriteDeadline(time.Now().Add(timeoutOf(r.URL.Path)))
		mux.ServeHTTP(w, r)
	}))
}

// admitKey is the context key of the Server that has admitted a request.
type admitKey struct{}

// StillAdmitted reports whether a request's token is valid now. A handler of Config.Also that streams must stop when it is not.
func StillAdmitted(r *http.Request) bool {
	s, served := r.Context().Value(admitKey{}).(*Server)
	if !served {
		return false
	}
	_, p := s.admit(r)
	return p.Status == 0
}

// requestTimeout is the timeout of a request, covering the cluster's reply and the client's read of the response.
const requestTimeout = 2 * operator.Timeout

// timeoutOf returns the timeout that both Server and Client apply to a request for a URL path.
func timeoutOf(path string) time.Duration {
	if path == prefix+restartPath {
		return restartWithin
	}
	return requestTimeout
}

// admit authorizes a request, and names its sender for the audit log. The problem is zero if the request may proceed.
func (s *Server) admit(r *http.Request) (who holder, p problem) {
	who.name = r.RemoteAddr
	switch {
	case !s.isName(r.Host):
		return who, problem{Status: http.StatusMisdirectedRequest, Detail: "host name not allowed: use localhost, an IP address, or a name listed in --admin-name"}
	case !sameOrigin(r):
		return who, problem{Status: http.StatusForbidden, Detail: "cross-origin requests are not allowed"}
	}
	all, err := tokens(s.cfg.TokenFile)
	if err != nil {
		s.cfg.Logger.Error("admin: cannot read token file; rejecting requests", "error", err)
		return who, problem{Status: http.StatusServiceUnavailable, Detail: "the gateway cannot read its --admin-token-file; check its log"}
	}
	owner, ok := all.owner(r.Header.Get("Authorization"))
	if !ok {
		why := "an admin token is required: use --token-file FILE, or the header Authorization: Bearer TOKEN"
		if strings.HasPrefix(r.Header.Get("Authorization"), "Bearer ") {
			why = "the gateway did not accept this admin token"
		}
		return who, problem{Status: http.StatusUnauthorized, Detail: why + "; the tokens are in the gateway's --admin-token-file, by default " + TokenFile + " in its --admin-cert directory"}
	}
	if why := outOfScope(owner.scope, r); why != "" {
		return who, problem{Status: http.StatusForbidden, Detail: why}
	}
	who.tokenName = owner.name
	if owner.name != "" {
		who.name = owner.name + " at " + who.name
	}
	if who.scope = owner.scope; owner.scope == scopeTables {
		who.backend = "token " + owner.name
	}
	return who, p
}

// isName reports whether a request's Host is allowed. This prevents DNS rebinding: a website can point its own name at this
// address, but cannot send a Host that it does not own.
func (s *Server) isName(host string) bool {
	if name, _, err := net.SplitHostPort(host); err == nil {
		host = name
	}
	_, err := netip.ParseAddr(strings.Trim(host, "[]"))
	return err == nil || strings.EqualFold(host, "localhost") ||
		slices.ContainsFunc(s.cfg.Names, func(name string) bool { return strings.EqualFold(host, name) })
}

// sameOrigin reports whether a request comes from a non-browser client or from this server's own page. Reads are checked too.
func sameOrigin(r *http.Request) bool {
	if site := r.Header.Get("Sec-Fetch-Site"); site != "" && site != "same-origin" && site != "none" {
		return false
	}
	origins := r.Header.Values("Origin")
	if len(origins) == 0 {
		return true
	}
	origin, err := url.Parse(origins[0])
	return err == nil && len(origins) == 1 && origin.Host != "" && strings.EqualFold(origin.Host, r.Host)
}
