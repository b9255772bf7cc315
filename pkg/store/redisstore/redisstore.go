// Package redisstore stores leaderboards in Redis: a single server, one behind Sentinels, or a cluster.
//
//	store, err := redisstore.Open(redisstore.Config{URL: "redis://127.0.0.1:6379", PasswordFile: file, Cluster: id})
//	defer store.Close()
//	store.Monitor(log) // follows a switchover, and reports problems in Stats
//	err = store.Write(ctx, was, mark, updates) // store.Boards
//
// Open does not connect. While the server is down, calls fail within their timeout; reconnection is automatic. All keys of one
// Teahouse cluster carry its ID in braces, so they share a hash slot and one transaction can write them. Packages that choose
// technologies (a node's host, tools) may import it; all others use the interfaces of pkg/game.
package redisstore

import (
	"context"
	"crypto/sha256"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/url"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/redis/go-redis/v9/logging"
	"github.com/redis/go-redis/v9/maintnotifications"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

var _ store.Boards = (*Store)(nil)

// quiet disables the library's own logging to standard error. It must run before the first client is created.
var quiet = sync.OnceFunc(logging.Disable)

// Config says where Redis is. URL and Cluster are required.
type Config struct {
	// URL is redis://HOST:PORT, redis-sentinel://MASTER@HOST:PORT,HOST:PORT or redis-cluster://HOST:PORT,HOST:PORT. With /N at its end
	// the first two use that database. Connections beyond loopback use TLS, unless it ends in ?tls=false. With rediss in place of
	// redis, all do. It holds no password.
	URL string
	// PasswordFile has the password, mode 0600; "" = no password.
	PasswordFile string
	Cluster      string        // id of the Teahouse cluster
	Timeout      time.Duration // upper limit per call; default 5 s
	Access       Access
}

// Store is safe for concurrent use.
type Store struct{ commands }

// commands are the methods of connection. The interface keeps the types of go-redis out of this package's exported types. The compiler
// would otherwise instantiate that library's generics again in every package that can reach a Store, at seconds each.
type commands interface {
	Mark(ctx context.Context) (string, error)
	Write(ctx context.Context, was, mark string, updates []store.BoardUpdate) error
	Clear(ctx context.Context, mark string) error
	Page(ctx context.Context, board string, player game.PlayerID, from, limit, around int64) (page store.BoardPage, err error)
	Among(ctx context.Context, board string, players []game.PlayerID) (places []store.Place, err error)
	Entries(ctx context.Context, players []game.PlayerID) (entries []store.BoardUpdate, err error)
	Members(ctx context.Context, cursor string, limit int) (players []game.PlayerID, next string, err error)
	Monitor(log *slog.Logger)
	Close() error
	Stats() Stats
	Take(ctx context.Context, key string, burst int, interval time.Duration) (ok bool, err error)
	Forget(ctx context.Context, key string) error
}

// connection is the client and its health.
type connection struct {
	prefix     string // starts every Redis key: teahouse:{CLUSTER}:
	cfg        Config
	suspect    atomic.Bool // a call may have reached a demoted primary
	stop       context.CancelFunc
	monitoring sync.WaitGroup

	// Owned by the monitor.
	loaded        [sha256.Size]byte // fingerprint of the password and TLS files with which the current client was made
	reloadFailing bool

	mu        sync.Mutex
	current   redis.UniversalClient
	past      struct{ Hits, Misses, Timeouts uint32 } // pool counters of the clients that were replaced
	problem   string
	failovers int64
}

// Open validates cfg and returns a store, without connecting.
func Open(cfg Config) (*Store, error) {
	if cfg.Cluster == "" || strings.ContainsAny(cfg.Cluster, "{}") {
		return nil, fmt.Errorf("redisstore: cluster id %q is empty or contains braces", cfg.Cluster)
	}
	if cfg.Timeout == 0 {
		cfg.Timeout = 5 * time.Second
	}
	loaded := cfg.fingerprint()
	options, err := clientOptions(cfg)
	if err != nil {
		return nil, err
	}
	prefix := "teahouse:{" + cfg.Cluster + "}:"
	return &Store{&connection{prefix: prefix, cfg: cfg, loaded: loaded, current: redis.NewUniversalClient(options), stop: func() {}}}, nil
}

// clientOptions builds the Redis client's options from the URL and from the password and TLS files.
func clientOptions(cfg Config) (*redis.UniversalOptions, error) {
	options, dialer, err := parse(cfg.URL)
	if err != nil {
		return nil, err
	}
	if err := applyAccess(cfg.Access, options, dialer, cfg.PasswordFile); err != nil {
		return nil, fmt.Errorf("redisstore: %w", err)
	}
	dialer.timeout = cfg.Timeout
	options.Dialer = dialer.dial
	options.DialTimeout, options.ReadTimeout, options.WriteTimeout, options.PoolTimeout = cfg.Timeout, cfg.Timeout, cfg.Timeout, cfg.Timeout
	options.DialerRetries, options.MaxRetries = 1, -1 // the caller retries, or gets the error
	options.ContextTimeoutEnabled = true
	options.MaintNotificationsConfig = &maintnotifications.Config{Mode: maintnotifications.ModeDisabled}
	quiet()
	return options, nil
}

func (s *connection) client() redis.UniversalClient {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.current
}

// Close stops the monitor and closes the connections.
func (s *connection) Close() error {
	s.stop()
	err := s.client().Close() // interrupts a probe
	s.monitoring.Wait()
	s.client().Close() // the monitor may have replaced it meanwhile
	return err
}

// Stats describes the connections to Redis. Degraded, Problem and Failovers are maintained only while Monitor runs.
type Stats struct {
	Open      int    `json:"open"`
	Idle      int    `json:"idle"`
	Reused    uint64 `json:"reused"`   // calls that found an idle connection
	Dialled   uint64 `json:"dialled"`  // calls that needed a new connection
	TimedOut  uint64 `json:"timeouts"` // calls that timed out waiting for a connection
	Degraded  bool   `json:"degraded" help:"1 while Redis is unreachable or rejects writes, else 0."`
	Problem   string `json:"problem,omitempty"` // unreachable, read-only, full, denied, tls or rejected
	Failovers int64  `json:"failovers" metric:"counter" help:"Times the node replaced its Redis connections because the server had stopped accepting writes."`
}

// Stats may be called at any time.
func (s *connection) Stats() Stats {
	s.mu.Lock()
	client, past, problem, failovers := s.current, s.past, s.problem, s.failovers
	s.mu.Unlock()
	p := client.PoolStats()
	return Stats{
		Open: int(p.TotalConns), Idle: int(p.IdleConns),
		Reused: uint64(past.Hits + p.Hits), Dialled: uint64(past.Misses + p.Misses), TimedOut: uint64(past.Timeouts + p.Timeouts),
		Degraded: problem != "", Problem: problem, Failovers: failovers,
	}
}

// parse reads a Config.URL.
func parse(text string) (*redis.UniversalOptions, dialer, error) {
	wrong := func(why string) (*redis.UniversalOptions, dialer, error) {
		return nil, dialer{}, errors.New("redisstore: invalid --redis: " + why + "; use redis://HOST:PORT, redis-sentinel://MASTER@HOST:PORT,… or redis-cluster://HOST:PORT,…")
	}
	scheme, rest, found := strings.Cut(text, "://")
	if !found {
		return wrong("no URL")
	}
	user, hosts := "", rest
	if at := strings.LastIndex(rest, "@"); at >= 0 {
		user, hosts = rest[:at], rest[at+1:]
	}
	hosts, query, plaintext := strings.Cut(hosts, "?")
	if plaintext && !strings.EqualFold(query, "tls=false") { // the error does not quote the query, which may hold a password
		return wrong("query parameters other than tls=false are not supported (see the --redis-… flags)")
	}
	alwaysTLS := strings.HasPrefix(scheme, "rediss")
	if plaintext && alwaysTLS {
		return wrong("rediss selects TLS, but tls=false turns it off")
	}
	if strings.Contains(user, ":") {
		return wrong("the URL must not contain a password (put it in --redis-password-file)")
	}
	user, err := url.PathUnescape(user)
	if err != nil {
		return wrong("bad percent-encoding in the name")
	}
	hosts, database, _ := strings.Cut(hosts, "/")
	o := &redis.UniversalOptions{Addrs: strings.Split(hosts, ",")}
	for i, addr := range o.Addrs {
		addr = strings.TrimSpace(addr)
		o.Addrs[i] = addr
		if host, port, err := net.SplitHostPort(addr); err != nil || host == "" || port == "" {
			return wrong(fmt.Sprintf("%q is not HOST:PORT", addr))
		}
	}
	if database != "" {
		if o.DB, err = strconv.Atoi(database); err != nil || o.DB < 0 {
			return wrong(fmt.Sprintf("%q is not a database number", database))
		}
	}
	d := dialer{plainLoopback: !alwaysTLS}
	if !plaintext {
		d.tls = &tls.Config{MinVersion: tls.VersionTLS12}
	}
	switch scheme {
	case "redis", "rediss":
		if o.Username = user; len(o.Addrs) > 1 {
			return wrong("several servers need Sentinel or cluster mode")
		}
	case "redis-sentinel", "rediss-sentinel":
		if o.MasterName = user; user == "" {
			return wrong("the master name is missing")
		}
	case "redis-cluster", "rediss-cluster":
		if o.Username, o.IsClusterMode = user, true; o.DB != 0 {
			return wrong("a cluster has only one database")
		}
	default:
		return wrong(fmt.Sprintf("unknown scheme %q", scheme))
	}
	return o, d, nil
}
