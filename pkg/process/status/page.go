package status

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"net/http/pprof"
	"runtime"
	"strings"
	"sync"
	"time"

	"github.com/spf13/pflag"

	"teahouse/pkg/base/durable"
	"teahouse/pkg/base/keyfile"
	"teahouse/pkg/base/loopback"
	"teahouse/pkg/base/setting"
	"teahouse/pkg/process/metrics"
)

// Config sets the address of a status endpoint and its access control.
type Config struct {
	// Listen is the host:port to listen on; empty = no endpoint. Without a token it must be a loopback address.
	Listen string
	// TokenFile holds the bearer token for everything but the probes, mode 0600; at least 16 characters.
	TokenFile string
	// Listener, if set, is used instead of Listen, for a socket inherited from another process. The Page closes it.
	Listener net.Listener `json:"-"`
	// Pprof adds Go's profiles at /debug/pprof/. They need a token.
	Pprof bool
	// Logger reports reloads of TokenFile. Default: no logging.
	Logger *slog.Logger `json:"-"`
}

// AddFlags adds the --status flags. c.Listen is the default address.
func (c *Config) AddFlags(f *pflag.FlagSet) {
	f.StringVar(&c.Listen, "status", c.Listen, "`HOST:PORT` for /status, /metrics, /livez and /readyz; an address other than loopback requires --status-token-file")
	f.StringVar(&c.TokenFile, "status-token-file", "", "`FILE` with the bearer token for /status and /metrics, mode 0600, at least 16 characters; reloaded when it changes")
	setting.DescribeDefault(f, "status-token-file", "none")
	f.BoolVar(&c.Pprof, "status-pprof", false, "also serve Go profiles at /debug/pprof/; requires --status-token-file")
	setting.Machine(f, "status", "status-token-file", "status-pprof")
}

const (
	minToken     = 16
	maxTokenFile = 4096
)

// MakeToken writes a new token to a file that must not exist yet; else the error wraps fs.ErrExist.
func MakeToken(file string) error { return durable.Create(file, []byte(rand.Text()+"\n"), 0o600) }

// LoadToken reads a token.
func LoadToken(file string) (string, error) {
	token, err := keyfile.ReadSecret(file, maxTokenFile)
	if err != nil {
		return "", fmt.Errorf("status: token: %w", err)
	}
	if len(token) < minToken || strings.ContainsFunc(token, func(r rune) bool { return r <= ' ' || r > '~' }) {
		return "", fmt.Errorf("status: token in %s: need at least %d characters and no spaces", file, minToken)
	}
	return token, nil
}

// Page is a status endpoint with an open port.
type Page struct {
	listener net.Listener
	token    *keyfile.Watched[string] // nil = none
	pprof    bool
	port     Port
}

// Open opens the port. It returns nil if the config has none.
func Open(ctx context.Context, cfg Config) (*Page, error) {
	if cfg.Pprof && cfg.TokenFile == "" {
		return nil, errors.New("status: --status-pprof requires a token: set --status-token-file FILE")
	}
	if cfg.Listen == "" {
		return nil, nil
	}
	p := &Page{pprof: cfg.Pprof}
	var err error
	if cfg.TokenFile != "" {
		if p.token, err = keyfile.Watch(cfg.Logger, "status token", func() (string, error) { return LoadToken(cfg.TokenFile) }, cfg.TokenFile); err != nil {
			return nil, err
		}
	}
	if p.listener = cfg.Listener; p.listener == nil {
		if p.listener, err = new(net.ListenConfig).Listen(ctx, "tcp", cfg.Listen); err != nil {
			return nil, fmt.Errorf("status: %w", err)
		}
	}
	if addr := p.listener.Addr().(*net.TCPAddr); p.token == nil && !addr.IP.IsLoopback() {
		p.listener.Close()
		return nil, fmt.Errorf("status: %s is reachable from other hosts: set a token with --status-token-file FILE, or listen on 127.0.0.1", addr)
	}
	return p, nil
}

// Addr returns the bound address, host:port.
func (p *Page) Addr() string { return p.listener.Addr().String() }

// Listener returns the listener, to hand over in a hot restart.
func (p *Page) Listener() net.Listener { return p.listener }

// Close closes the port if Serve has not done so.
func (p *Page) Close() error {
	if err := p.listener.Close(); !errors.Is(err, net.ErrClosed) {
		return err
	}
	return nil
}

// Stats counts the endpoint's connections and rejected requests.
type Stats struct {
	Conns   int    `json:"conns"`   // open now, at most 64
	Dropped uint64 `json:"dropped"` // connections closed to make room for a newer one
	Refused uint64 `json:"refused"` // requests without the token, or with a disallowed Host
}

// Stats returns the counters. It may be called on a nil Page.
func (p *Page) Stats() Stats {
	if p == nil {
		return Stats{}
	}
	return p.port.Stats()
}

// Source supplies the content of a status endpoint.
type Source struct {
	Status  func() any      // the process's status, to be encoded as JSON
	Missing func() []string // reasons why the process is not ready; empty = ready
	// Starting returns what the process is waiting for during startup; "" or nil = it has started. Until then it is live
	// but not ready, and no other field of the Source is called.
	Starting func() string
	// Probes are further health checks, by http.ServeMux's patterns. They need no token.
	Probes map[string]http.HandlerFunc
	// More are extra routes that need the token, by http.ServeMux's patterns.
	More map[string]http.HandlerFunc
}

// started is h once the process has started, and 503 before.
func (s Source) started(h http.HandlerFunc) http.HandlerFunc {
	if s.Starting == nil {
		return h
	}
	return func(w http.ResponseWriter, r *http.Request) {
		if what := s.Starting(); what != "" {
			http.Error(w, "starting: "+what, http.StatusServiceUnavailable)
			return
		}
		h(w, r)
	}
}

// Serve answers as Port.Serve does, and closes the port. Call it once.
func (p *Page) Serve(ctx context.Context, s Source) error {
	return p.port.Serve(ctx, p.listener, p.handler(s))
}

func (p *Page) handler(s Source) http.Handler {
	open, closed := http.NewServeMux(), http.NewServeMux()
	open.HandleFunc("GET /livez", func(w http.ResponseWriter, _ *http.Request) { io.WriteString(w, "live\n") })
	open.HandleFunc("GET /readyz", s.started(func(w http.ResponseWriter, _ *http.Request) { ready(w, s.Missing) }))
	for pattern, h := range s.Probes {
		open.HandleFunc(pattern, s.started(h))
	}
	say := func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		json.NewEncoder(w).Encode(s.Status())
	}
	closed.HandleFunc("GET /status", s.started(say))
	closed.HandleFunc("GET /metrics", s.started(metrics.Handler(s.Status).ServeHTTP))
	if p.token != nil { // without a token, the endpoint is read-only
		closed.HandleFunc("POST /gc", s.started(func(w http.ResponseWriter, r *http.Request) {
			runtime.GC()
			runtime.GC() // the second collection empties sync.Pools
			say(w, r)
		}))
		for pattern, h := range s.More {
			closed.HandleFunc(pattern, s.started(h))
		}
	}
	if p.pprof {
		closed.HandleFunc("GET /debug/pprof/", pprof.Index)
		closed.HandleFunc("GET /debug/pprof/profile", pprof.Profile)
		closed.HandleFunc("GET /debug/pprof/symbol", pprof.Symbol)
		closed.HandleFunc("GET /debug/pprof/trace", pprof.Trace)
	}
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		proven := p.token != nil && p.hasToken(r.Header.Get("Authorization"))
		if !proven {
			p.port.Stranger(r.Context())
		}
		switch _, probe := open.Handler(r); {
		case probe != "":
			open.ServeHTTP(w, r)
		case proven, p.token == nil && loopback.Is(r.Host):
			closed.ServeHTTP(w, r)
		case p.token == nil:
			// Refuse other host names, to prevent DNS rebinding.
			p.port.Refused()
			http.Error(w, "without a token, the Host header must be localhost or a loopback address", http.StatusMisdirectedRequest)
		default:
			p.port.Refused()
			w.Header().Set("WWW-Authenticate", "Bearer")
			http.Error(w, "send the token from --status-token-file in the header Authorization: Bearer", http.StatusUnauthorized)
		}
	})
}

// hasToken checks the bearer token. It compares hashes, so that timing reveals neither the token's content nor its length.
func (p *Page) hasToken(authorization string) bool {
	scheme, token, _ := strings.Cut(authorization, " ")
	sum, want := sha256.Sum256([]byte(token)), sha256.Sum256([]byte(p.token.Get()))
	return subtle.ConstantTimeCompare(sum[:], want[:]) == 1 && strings.EqualFold(scheme, "Bearer")
}

func ready(w http.ResponseWriter, missing func() []string) {
	var reasons []string
	if missing != nil {
		reasons = missing()
	}
	if len(reasons) == 0 {
		io.WriteString(w, "ready\n")
		return
	}
	w.Header().Set("Content-Type", "text/plain; charset=utf-8")
	w.WriteHeader(http.StatusServiceUnavailable)
	io.WriteString(w, strings.Join(reasons, "\n")+"\n")
}

// pace lets callers through one at a time, at a fixed rate.
type pace struct {
	mu   sync.Mutex
	next time.Time
}

// answerEvery is the interval between responses to unauthenticated clients. With 64 connections, none
// waits longer than 320 ms.
const answerEvery = 5 * time.Millisecond

func (p *pace) wait(ctx context.Context) {
	p.mu.Lock()
	now := time.Now()
	at := p.next
	if at.Before(now) {
		at = now
	}
	p.next = at.Add(answerEvery)
	p.mu.Unlock()
	if at.Equal(now) {
		return
	}
	t := time.NewTimer(at.Sub(now))
	defer t.Stop()
	select {
	case <-t.C:
	case <-ctx.Done():
	}
}
