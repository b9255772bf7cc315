package redisstore

import (
	"context"
	"crypto/sha256"
	"log/slog"

	"github.com/redis/go-redis/v9"

	"teahouse/pkg/base/keyfile"
)

func (cfg Config) fingerprint() [sha256.Size]byte {
	a := cfg.Access
	return keyfile.Fingerprint(cfg.PasswordFile, a.SentinelPasswordFile, a.CAFile, a.CertFile, a.KeyFile)
}

// newClient creates a Redis client, reading the password and TLS files again.
func (s *connection) newClient(ctx context.Context) (redis.UniversalClient, error) {
	options, err := clientOptions(s.cfg)
	if err != nil {
		return nil, err
	}
	dropSilent(ctx, options)
	return redis.NewUniversalClient(options), nil
}

// reload returns a new client if the password or TLS files have changed and the server accepts them, otherwise nil. The probe alone
// would miss a new password: its open connection stays authenticated while every new connection fails.
func (s *connection) reload(ctx context.Context, log *slog.Logger) redis.UniversalClient {
	files := s.cfg.fingerprint()
	if files == s.loaded {
		s.reloadFailing = false
		return nil
	}
	next, err := s.newClient(ctx)
	if err == nil {
		if err = s.probe(ctx, next); err == nil {
			s.loaded, s.reloadFailing = files, false
			log.Info("credentials reloaded", "what", "Redis")
			return next
		}
		next.Close()
	}
	if !s.reloadFailing && ctx.Err() == nil {
		log.Error("cannot use the changed credentials; keeping the current ones", "what", "Redis", "error", err)
	}
	s.reloadFailing = true
	return nil
}
