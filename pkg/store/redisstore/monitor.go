package redisstore

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/redis/go-redis/v9/maintnotifications"
)

const (
	probeKey     = "probe"
	probeEvery   = time.Second
	probeTimeout = 2 * time.Second
	// permanentEvery is the probe interval after an error that only an operator can fix.
	permanentEvery = 5 * time.Second
)

// Values of Stats.Problem.
const (
	unreachable = "unreachable" // down, loading or overloaded
	readOnly    = "read-only"   // a replica, or a primary that has stopped accepting writes
	full        = "full"        // maxmemory is reached
	denied      = "denied"      // password or ACL
	badTLS      = "tls"         // a certificate is rejected, or the server does not speak TLS
	rejected    = "rejected"    // any other error reply, such as a database number that does not exist
)

// classify names the problem behind err. A permanent one lasts until an operator changes a setting.
func classify(err error) (problem string, permanent bool) {
	if err == nil {
		return "", false
	}
	says := func(texts ...string) bool { // the error may join the replies of several Sentinels
		return slices.ContainsFunc(texts, func(text string) bool { return strings.Contains(err.Error(), text) })
	}
	_, badCertificate := errors.AsType[*tls.CertificateVerificationError](err)
	_, reply := errors.AsType[redis.Error](err)
	switch {
	case says("READONLY ", "NOREPLICAS ", "MISCONF "):
		return readOnly, false
	case says("OOM "):
		return full, false
	case says("NOAUTH ", "WRONGPASS ", "NOPERM ", "DENIED ", "ERR AUTH ", "ERR invalid password"):
		return denied, true
	case badCertificate, says(errNoTLS.Error(), "remote error: tls: "):
		return badTLS, true
	case reply && !says("LOADING ", "BUSY ", "MASTERDOWN ", "CLUSTERDOWN ", "TRYAGAIN ", "MOVED ", "ASK ", "UNBLOCKED ", "REDIRECT ", "max number of clients"):
		return rejected, true
	}
	return unreachable, false
}

// failed wraps the error of a call. If it suggests a demoted primary, the monitor replaces all connections:
// the pool may hold both old and new ones, so a successful probe proves nothing about the others.
func (s *connection) failed(err error) error {
	if redis.IsReadOnlyError(err) || redis.IsExecAbortError(err) { // in a transaction, READONLY shows only as EXECABORT
		s.suspect.Store(true)
	}
	return fmt.Errorf("redisstore: %w", err)
}

// Monitor probes Redis with a write every second until Close. It keeps Stats current, logs each change, and replaces
// all connections after a failure, so that names are resolved, Sentinels are asked and files are read again.
// It also replaces them when a password or certificate file changes. Call it at most once, before the store is shared.
func (s *connection) Monitor(log *slog.Logger) {
	ctx, cancel := context.WithCancel(context.Background())
	s.stop = cancel
	s.monitoring.Go(func() {
		for ctx.Err() == nil {
			wait, retired := s.check(ctx, log)
			select { // calls in flight finish on the retired client meanwhile
			case <-ctx.Done():
			case <-time.After(wait):
			}
			if retired != nil {
				retired.Close()
			}
		}
	})
}

// dropSilent removes the Sentinels or cluster seeds that do not answer, unless none does. The library waits for
// each of them, so a single frozen one would make every probe time out.
func dropSilent(ctx context.Context, o *redis.UniversalOptions) {
	if len(o.Addrs) < 2 {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, probeEvery)
	defer cancel()
	answering := make([]string, len(o.Addrs))
	var pings sync.WaitGroup
	for i, addr := range o.Addrs {
		pings.Go(func() {
			server := redis.NewClient(&redis.Options{
				Addr: addr, Dialer: o.Dialer, ContextTimeoutEnabled: true, DialTimeout: probeEvery, DialerRetries: 1, MaxRetries: -1,
				MaintNotificationsConfig: &maintnotifications.Config{Mode: maintnotifications.ModeDisabled},
			})
			defer server.Close()
			err := server.Ping(ctx).Err()
			if _, reply := errors.AsType[redis.Error](err); err == nil || reply { // NOAUTH is an answer
				answering[i] = addr
			}
		})
	}
	pings.Wait()
	if answering = slices.DeleteFunc(answering, func(addr string) bool { return addr == "" }); len(answering) > 0 {
		o.Addrs = answering
	}
}

func (s *connection) probe(ctx context.Context, client redis.UniversalClient) error {
	ctx, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	return client.Set(ctx, s.prefix+probeKey, 1, time.Minute).Err()
}

// check probes once. It returns the time until the next probe, and the previous client if it has replaced it.
func (s *connection) check(ctx context.Context, log *slog.Logger) (wait time.Duration, retired redis.UniversalClient) {
	err := s.probe(ctx, s.client())
	if ctx.Err() != nil {
		return 0, nil
	}
	problem, permanent := classify(err)
	suspect := s.suspect.Swap(false)
	var next redis.UniversalClient
	if suspect || problem != "" {
		files := s.cfg.fingerprint()
		var unreadable error
		if next, unreadable = s.newClient(ctx); unreadable == nil {
			s.loaded = files
		}
		err = errors.Join(err, unreadable)
	} else {
		next = s.reload(ctx, log)
	}

	s.mu.Lock()
	before := s.problem
	s.problem = problem
	if before != readOnly && (problem == readOnly || problem == "" && suspect) {
		s.failovers++
	}
	if next != nil {
		last := s.current.PoolStats()
		s.past.Hits, s.past.Misses, s.past.Timeouts = s.past.Hits+last.Hits, s.past.Misses+last.Misses, s.past.Timeouts+last.Timeouts
		retired, s.current = s.current, next
	}
	s.mu.Unlock()

	switch {
	case problem == before:
	case problem == "":
		log.Info("Redis is available again")
	case problem == badTLS:
		log.Error("TLS to Redis fails; check --redis, --redis-ca-file and, if Redis requires a client certificate, --redis-cert-file and --redis-key-file", "problem", problem, "error", err)
	case permanent:
		log.Error("Redis rejects this node; check the --redis settings and the server's ACL", "problem", problem, "error", err)
	default:
		log.Warn("Redis is degraded; reconnecting", "problem", problem, "error", err)
	}
	if permanent {
		return permanentEvery, retired
	}
	return probeEvery, retired
}
